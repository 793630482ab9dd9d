//! The public names of the released library. This file only has to compile, and no name may be removed from it.
#![allow(deprecated, unused_imports, reason = "each name is only imported")]

mod app {
    pub use paxoscope::app::{
        Action, Announcement, ApartDraft, AppState, AskedOfHall, AudienceQuestion, Author, AuthorAction,
        Backup, CHALLENGES, Challenge, ChallengeOutcome, ChallengeView, Chapter, CheckAction, Checker,
        Command, Course, CourseAction, CoursePart, DeckView, DialogKind, Draft, EditorAction, EditorView,
        Errands, ExamProblem, ExportFormat, FIRST_LESSON, Fate, Finding, FindingView, Finished, Focus,
        GOAL_STEPS_MAX, Goal, Guess, Hall, HallAction, HallView, Heard, Home, HomeEntry, Intent, Jump, Kept,
        KeyPress, LabAction, LabRecord, LabTab, LabView, LaneChange, Later, Layout, LayoutChange, Leap,
        LessonCache, LessonPage, Locale, LocaleSource, Location, Navigation, Page, Parcel, PathLesson,
        Playback, Pointer, PreferenceChange, Preferences, PresentationAction, PresentationState,
        PresentationView, Problem, Progress, Quiz, Reading, Report, Request, RequestQueue, Rest, RulesTexts,
        RunsAction, Sandbox, Saved, Score, Scores, Section, Selection, Session, Sheet, Shelf, Simulation,
        Sitting, Speech, StartGroup, StoryPlace, SyllabusView, TakenUp, TaskAction, TaskStatus, TaskView,
        Theme, TimeChange, TimeTab, TimeView, ToolsAction, TourStop, Transfer, VerdictsView, ViewChange,
        Waiting, Wisher, WordsDraft, address_of_contents, command_for, commands, deck_lessons, deck_progress,
        exam, first_sandbox, goals, home, intent_for, is_enabled, learning_path, loopless,
        merge_changed, merge_drafts, merge_fields, merge_progress, numbered, outcome,
        preset_words, random_failure_words, random_pass_words, random_search_words, request_for,
        scenario_groups, stage_title, storage_scope, syllabus_view, unsplit, warnings_of,
    };
}

mod check {
    pub use paxoscope::check::{
        Bounds, BoundsError, Breach, BriefSearch, Choosable, Counterexample, Coverage, Damage, EXPERIMENTS,
        Experiment, Finder, Goal, Idle, Impossibility, Invariant, LOG_EXPERIMENTS, Lack, LastVote, Limit,
        Natural, Obstacle, Outcome, Preset, Progress, Property, Prospect, QuorumPair, RandomProgress,
        RandomSearch, ReachError, Reachability, ReducedSearch, Search, SpecMessage, SpecState, Spent,
        StandardCheck, Taken, Trouble, Verdict, Violation, Vote, VoteTable, canonical_fingerprint, choosable,
        enabled_actions, explain, idle_actions, judge, lack, missing_rule, natural, problem_sheet,
        properties, quorum_pairs, reach, renumbered_print,
    };
}

mod check_lab {
    pub use paxoscope::check::lab::{
        CodeCheck, Diagnosis, Exhaustive, Grade, Mistake, Report, Requirement, Status, diagnose, first_error,
    };
}

mod check_spec {
    pub use paxoscope::check::spec::{
        Action, Broken, Constants, ConstantsError, SPECIFICATION, SpecOptions, SpecReport, Steps, TlcFile,
        explore_spec, explore_spec_with_progress,
    };
}

mod lesson {
    pub use paxoscope::lesson::{
        AcceptorStates, BUILT_IN, BUILT_IN_STARTS, Block, CONTENTS_FINGERPRINT, CONTENTS_TEXT, Choice,
        Command, Comparison, Consequence, DeadEnd, Deck, Entry, Exercise, Expectation, FieldWish, Figure,
        Inline, Item, Judgement, Lesson, LessonError, Line, Markup, Number, Order, Part, Pattern, Place,
        PracticeAnswer, PracticeRole, Predicate, Question, Reference, Run, Scene, SceneKind, Stop, Syllabus,
        TRANSLATIONS, Task, Trial, Tried, Verb, Verdict, Wish, decks, examine, exercise, index, is_lesson,
        learn_contents, library, mathml, parse, record, references, run, scenes, start_library, starts,
        warnings,
    };
}

mod lesson_report {
    pub use paxoscope::lesson::report::{Report, check, check_starts, coverage};
}

mod picture {
    pub use paxoscope::picture::{
        FONTS, Fit, Form, Motif, Palette, STAGE_SIZE, Subject, Theme, Wanted, decimal, export, export_grid,
        latex, mermaid, number, svg, tikz,
    };
}

mod protocol {
    pub use paxoscope::protocol::{
        Act, Actor, Ballot, Chunks, Cited, Cluster, ConfigError, ConfigWarning, Content, Context, Count,
        Effects, Fact, Field, FieldKey, FieldValue, Input, LearnEntry, Letter, Link, Map, Member, Message,
        MessageKind, Node, NodeId, NodeSet, NodeState, Numbering, Observation, Out, Outcome, Phase, Proposal,
        ProtocolMessage, Quorums, Replica, Role, Rule, Sequence, Set, SettingError, Setup, SlotEntry, Slots,
        Standing, Timer, TimerChange, Value, is_letter, is_letter_or_digit, is_plain, sort_by,
    };
}

mod protocol_attempts {
    pub use paxoscope::protocol::attempts::{Attempt, Config, Message, Rule, Server};
}

mod protocol_bank {
    pub use paxoscope::protocol::bank::{Command, Config, Message, Order, Replica, Rule};
}

mod protocol_commit {
    pub use paxoscope::protocol::commit::{
        Config, Coordinator, Message, Node, Participant, Phases, Rule, Site, Terminating,
    };
}

mod protocol_election {
    pub use paxoscope::protocol::election::{
        Config, Drives, ElectionRule, Message, Process, Rule, SILENCE_MAX,
    };
}

mod protocol_ladder {
    pub use paxoscope::protocol::ladder::{
        Accepted, Client, Config, Context, Executes, Gaps, Leaders, Learned, Message, Node, Request, Rule,
        Rung, Server, Takeover,
    };
}

mod protocol_pmmc {
    pub use paxoscope::protocol::pmmc::{
        Acceptor, Answers, Client, Command, Commander, Config, Context, ElectionPolicy, Guard, Keeps, Leader,
        Logged, Message, Node, Office, Proposal, Pvalues, Replica, Rival, Rule, Scout, Snapshot, Vote,
    };
}

mod protocol_script {
    pub use paxoscope::protocol::script::{
        Cause, Config, Data, Handler, Message, Misspelling, Node, Program, Rule, ScriptError, Stage, Variable,
    };
}

mod protocol_script_limits {
    pub use paxoscope::protocol::script::limits::{
        CALL_DEPTH, DATA_DEPTH, EXPRESSION_DEPTH, ITEMS, MESSAGES, OPERATIONS, PRINTS, SOURCE, TEXT,
        VARIABLES,
    };
}

mod protocol_store {
    pub use paxoscope::protocol::store::{Application, Operation, Store, command_name, operation, written};
}

mod protocol_synod {
    pub use paxoscope::protocol::synod::{
        Acceptor, Adoption, Config, Context, Layout, Learner, Learning, Message, Node, Out, Proposer,
        ProposerConfig, Rejections, Rule, Server, Switch, Switches,
    };
}

mod scene {
    pub use paxoscope::scene::{
        Anchor, Arrow, Band, Caption, Card, CellState, Choosing, CodeChange, Column, Course, Diagram, Dots,
        Drawing, ELECTION_BOUNDS, ELECTION_COUNTS, Effect, Emphasis, End, FieldRow, Flag, Flight, Fork, Grid,
        GridCell, GridKind, GridRow, GridWindow, Happening, Illustration, InFlight, Ink, JournalRow,
        Knowledge, Label, LabelRow, Lane, Lanes, Line, Marks, Medium, Meeting, MessageLine, MessagePanel,
        MessageRow, Metrics, MotionPhase, NamedMoment, Neighbour, NodeGroup, NodeLayout, NodeLine, NodePanel,
        OFFICE_BOUNDS, OFFICE_COUNTS, Offer, PairRow, Paired, Part, PhaseKind, Piece, Pill, PillState,
        PlacedCard, Point, PredictedAnswer, Prediction, PropertyRow, ProspectRow, ReachView, Reason, Rect,
        RefusalTag, Region, ReportLine, Round, Route, RuleRow, RuleSheet, RunRow, RungRow, Runs,
        SCHEDULE_MAX, Safety, Severity, Shape, SideBySide, Sign, Size, Span, SpanKind, SpecLine, SpecSheet,
        Stage, StageLayout, Standstill, StepGroup, StepPanel, Stretch, Table, Target, Tick, Timeline,
        TimerRow, Token, TokenState, Transition, ValuePill, Verb, View, Wire, beside, bounded, card_offers,
        changed_rules, consequence, costs, coverage_words, diagram, election_chart, erratum_notice,
        event_words, failures, figure, flag_words, grid, has_routine_steps, in_flight, invitation, journal,
        last_refusal, majorities, message_panel, message_slot, neighbour, neighbour_setup, next_action,
        no_prospects, node_panel, node_slot, offers, office_chart, outcome_slot, owner_slot, paired, pieces,
        prediction, prospects, reach_view, roles, rounds, rule_name, rule_sheet, rungs, runs, safety,
        side_by_side, sketch, spec_sheet, spoken, stage, stage_sketch, step_offers, step_panel, summary,
        table, timeline, untried_faults, value_slot,
    };
}

mod scene_lab {
    pub use paxoscope::scene::lab::{FailureView, coverage, failure_view, lines_run, requirement_text};
}

mod share {
    pub use paxoscope::share::{
        BadMember, ClusterError, EVENTS_MAX, EncodingError, FILE_MAX, FileError, LINK_MAX, LinkError,
        LinkTooLong, MOMENT_NAME_MAX, NAME_MAX, NAMES_MAX, NotJson, OWN, OWN_LINK, OwnPlace, PACKED_VERSION,
        Qr, Route, RouteError, Run, RunError, STATES_MAX, Signs, TraceError, can_reopen_itf, decode,
        decode_text, default_cluster, encode, escaped, file_warning, ignored_settings, is_of_others,
        is_same_place, itf_warning, language_of, pack_lesson, pack_own_lesson, parse_cluster, parse_file,
        parse_itf, parse_link, parse_own_link, parse_packed, parse_route, shortened, stream_itf,
        too_large_words, unpack_lesson, unpack_own_lesson, with_language, write_cluster, write_events,
        write_file, write_itf, write_link, write_own_link, write_packed, write_route, write_shiviz,
        write_shiviz_file,
    };
}

mod sim {
    pub use paxoscope::sim::{
        Branch, BrokenPromise, Call, Causality, Choice, Comparison, Costs, Decision, Difference, Event,
        Glance, History, Issued, Latency, Learning, Ledger, Mark, Moment, MomentId, MsgId, NAME_LENGTH_MAX,
        NotEnabled, Notice, NumberBreach, Packet, Parts, PendingTimer, RandomSchedule, Restrictions,
        Schedule, Sight, SlotBook, SlotBreach, SlotPage, Step, Transposed, Vote, World, compare,
        cuts_fingerprint, fingerprint_of, ledger_fingerprint, node_fingerprint, packet_fingerprint, print_of,
        print_of_cuts, print_of_ledger, print_of_node, print_of_packet, print_of_world, transpose,
        world_fingerprint,
    };
}

mod text {
    pub use paxoscope::text::{
        Arg, Chapter, ENGLISH, LANGUAGE_TEXTS, Language, Met, Notation, Piece, Term, Terms, code_lines,
        direction, grouped, has, in_english, is_in_page, keys, know_all, languages, learn_language, mentions,
        misspelling, node_label, say, say_as, script_error, speak, spoken, state_word, tenths, terms,
        text_spoken, words_of,
    };
}

mod tools {
    pub use paxoscope::tools::{
        BUILD, Begun, Check, Errand, Job, Picture, Reply, Report, STOP, SearchState, Unreadable,
        WorkerRequest, Writing, answer, apply_locale, begin, heed_speech, parse_reply, parse_report,
        parse_request, read_run, without_errors, words_of_bounds, write_locale, write_reply, write_report,
        write_request, write_speech,
    };
}
