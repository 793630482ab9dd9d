//! Input that can be read in two ways is read as intended, or gets a message that names the cause.

use paxoscope::check::VoteTable;
use paxoscope::lesson::{examine, parse, warnings};
use paxoscope::scene::reach_view;

const CLUSTER: &str = "proposers: A wants foo\nacceptors: x y z";

fn source(settings: &str, body: &str) -> String {
    format!("---\ntitle: T\n{settings}\n---\n\n## Part\n\n{body}\n")
}

fn script(lines: &str) -> String {
    source(CLUSTER, &format!("```run\n{}\n```", lines.replace("; ", "\n")))
}

fn failures(source: &str) -> Vec<String> {
    let errors = parse("case", source).map_or_else(|error| vec![error], |lesson| examine(&lesson).1);
    errors.into_iter().map(|error| error.message).collect()
}

fn warned(source: &str) -> Vec<String> {
    warnings(source).into_iter().map(|warning| warning.message).collect()
}

#[track_caller]
fn assert_one(messages: &[String], cause: &str) {
    assert!(matches!(messages, [only] if only.contains(cause)), "{cause}: {messages:?}");
}

#[test]
fn absent_message_must_be_one_that_could_be_sent() {
    for (pattern, cause) in [
        ("prepare from A to x", "expected no prepare"),
        ("prepare(1) A -> x", "expected no prepare(1)"),
        ("accept(1, fooo) A -> x", "\"accept(1, fooo)\" is no value or message label"),
        ("prepare message A -> x", "\"message\" is no value"),
        ("accept fooo A -> x", "\"fooo\" is no value"),
        ("promise A -> x", "A sends no promise to x"),
        ("accepted x -> y", "x sends no accepted to y"),
    ] {
        assert_one(&failures(&script(&format!("A prepares; expect no {pattern}"))), cause);
    }
    let possible =
        "A prepares; expect no accept foo A -> x; expect no promise x -> A; expect no prepare 2 A -> x";
    assert_eq!(failures(&script(possible)), [""; 0]);
    let reversed = source("protocol: pmmc", "```run\nL0 prepares\nexpect no p1a a1 -> L0\n```");
    assert_one(&failures(&reversed), "a1 sends no");
}

#[test]
fn stored_lesson_with_a_vacuous_expectation_opens_with_a_warning() {
    let mut state = crate::common::student::at("#/");
    state.handle(app::Transfer::Import(script("A prepares; expect no prepare(1) A -> x").into()));
    assert_eq!(crate::common::student::page(&state).played.last_stop(), 1);
}

#[test]
fn common_spellings_hold() {
    let lines = "expect chosen = ⊥; expect chosen == none; expect x: accepted = ⊥; expect x: promised == nil, accepted == none; \
                 A prepares; deliver prepare from A to x, y; deliver promise (1,A) from x, y to A; A sends accept; \
                 deliver accept foo from A to x, y; expect chosen == foo";
    assert_eq!(failures(&script(lines)), [""; 0]);
    assert_one(&failures(&script(&format!("{lines}; expect chosen = ⊥"))), "found chosen = foo");
    assert_one(&failures(&script(&format!("{lines}; expect x: accepted = ⊥"))), "found voted");
}

#[test]
fn asks_does_not_silently_set_a_value() {
    for object in ["for promises", "the acceptors", "x and y", "everyone"] {
        assert_one(&failures(&script(&format!("A asks {object}"))), "is not a command");
    }
    assert_one(&warned(&script("A asks bar")), "is read as \"wants bar\"");
}

#[test]
fn extra_words_in_a_value_get_a_warning() {
    let proposer = |entry| source(&format!("proposers: A wants {entry}\nacceptors: x y z"), "");
    for entry in ["foo with ballot 8", "bar, from 9", "\"baz\"", "tea, E", "foo (round 2)", "foo and B"] {
        assert_one(&warned(&proposer(entry)), "is read as one value");
    }
    for entry in ["pizza from Rome", "1,000", "Withdraw $20 from 8", "ballot"] {
        assert_eq!(warned(&proposer(entry)), [""; 0]);
    }
    assert_one(&warned(&script("A wants milk // changed")), "\"milk // changed\" is read as one value");
}

#[test]
fn front_matter_is_read_as_intended() {
    let setup = |settings: &str| parse("case", &source(settings, "")).expect(settings).setup;
    let two = setup("acceptors: x y z\nproposers: A wants foo; B from 9");
    for list in [
        "\n  A wants foo\n  B from 9",
        " |\n  A wants foo\n  B from 9",
        " A wants foo\n  B from 9",
        "\n  A wants\n  foo;\n  B from 9",
    ] {
        assert_eq!(setup(&format!("acceptors: x y z\nproposers:{list}")), two, "{list}");
    }
    assert_eq!(setup(&format!("{CLUSTER}\nquorums: 3")), setup(&format!("{CLUSTER}\nquorums: 3 3")));
    let nested = format!("{CLUSTER}\nbook:\n  chapter: Seven\n  adoption: own");
    assert_eq!(setup(&nested), setup(CLUSTER));
    assert_one(&warned(&source(&nested, "")), "\"book\"");
    let lifted = source("cluster:\n  proposers: A wants foo\n  acceptors: x y z", "```run\nA prepares\n```");
    assert_eq!(parse("case", &lifted).expect("version 1 reads it").setup, setup(CLUSTER));
    assert_one(&warned(&lifted), "Move them to the top level");
    let names = warned(&source("proposers: A\nacceptors: A1 to A5\nlearners: no", ""));
    assert!(
        matches!(&names[..], [to, no] if to.starts_with("\"to\"") && no.starts_with("\"no\"")),
        "{names:?}"
    );
}

#[test]
fn tables_keep_their_cells_or_warn() {
    let table = |cell| source(CLUSTER, &format!("| Size | Safe |\n|---|---|\n| {cell} | yes |"));
    assert_one(&warned(&table("$|Q| > n/2$")), "more cells than");
    assert_eq!(warned(&table(r"$\|Q\| > n/2$")), [""; 0]);
    assert_eq!(failures(&crate::common::cases::case("table-panic.md")), [""; 0]);
}

#[test]
fn tables_of_votes_are_read_cell_by_cell() {
    for (text, table) in [
        ("1:x,1:x,,,2:y", "1:x 1:x - - 2:y"),
        ("1:x\t1:x\t\t\t2:y", "1:x 1:x - - 2:y"),
        (";1:x;;", "- 1:x - -"),
        ("1:x|-|-", "1:x - -"),
        ("| 1:x |  | 3 : y |", "1:x - 3:y"),
        ("(1,x) (2, y) -", "1:x 2:y -"),
        ("⟨1, x⟩, None, ⊥", "1:x - -"),
        ("1:f(x) - -", "1:f(x) - -"),
        ("3.4:x 3.1:y -", "12:x 9:y -"),
        ("0.2:x 1.1:y -", "2:x 4:y -"),
    ] {
        assert_eq!(text.parse::<VoteTable>().map(|it| it.to_string()).as_deref(), Ok(table), "{text}");
    }
    for (text, cause) in [
        ("1:x 1:x 2:x.", "\"2:x.\""),
        ("1:x 2:\"x\" -", "without quotes"),
        ("1:x,2:y,", "ends with a separator"),
        ("3.4:x 3:y -", "all ballots as round.server"),
    ] {
        assert!(reach_view(text).err().is_some_and(|error| error.contains(cause)), "{text}");
    }
    assert!(reach_view("3.4:x 3.1:y -").unwrap().explanation[0].ends_with("3.1 = 9, 3.4 = 12."));
    let cells = ["1:x", "-", "3:y"].map(str::to_owned).to_vec();
    assert_eq!(
        crate::common::student::at("#/reach/1:x,,%203:y").page.section(),
        Some(&app::Section::Reach(cells))
    );
}

#[test]
fn address_of_a_table_keeps_its_capitals_and_brackets() {
    use app::Section;
    let rows = |rows: [&str; 2]| rows.map(str::to_owned).to_vec();
    for section in [
        Section::Reach(rows(["none", "((1,B),X)"])),
        Section::Logs(rows(["1:X 1:x", "((2, A), y) ((2,A),Y)"])),
        Section::RaftLogs(rows(["1 1", "[1 12]"])),
    ] {
        let address = section.address();
        for pasted in [address.clone(), format!("{address})."), format!("{address}%29")] {
            assert_eq!(Section::parse(&pasted).as_ref(), Some(&section), "{pasted}");
        }
    }
}

#[test]
fn misspelt_version_of_a_run_file_is_named() {
    for version in ["\"1\"", "1.0", "-1"] {
        let error = paxoscope::share::parse_file(&format!("{{\"paxoscope\": {version}}}")).unwrap_err();
        assert!(error.to_string().starts_with(&format!("The field \"paxoscope\" is {version},")), "{error}");
    }
}

#[test]
fn formulas_keep_their_meaning_or_stay_source() {
    use paxoscope::lesson::{MathStyle, typeset};
    let shown = |tex| {
        let xml = typeset(tex, MathStyle::Inline)?;
        let document = roxmltree::Document::parse(&xml).expect(tex);
        let text: String =
            document.descendants().filter(roxmltree::Node::is_text).filter_map(|node| node.text()).collect();
        Some(text.replace(['\u{a0}', '\u{2061}'], " "))
    };
    for (tex, text) in [
        (r"a \not{=} b", "a=\u{338}b"),
        (r"v \not{\in} S", "v∈\u{338}S"),
        (r"\text{max\_bal}", "max_bal"),
        (r"\operatorname{max\_bal}", "max_bal"),
        (r"x_\text{5\% \{a\}}", "x5% {a}"),
        (r"\text{if $b>0$}", "if b>0"),
        (r"\big(x\Big)", "(x)"),
    ] {
        assert_eq!(shown(tex).as_deref(), Some(text), "{tex}");
    }
    assert_eq!([r"\text{\emph{a}}", r"\text{a $b}"].map(shown), [None, None]);
}

#[test]
fn searches_of_a_lesson_share_one_budget() {
    let votes: Vec<String> =
        (1..).zip("abcdefg".chars()).map(|(n, it)| format!("{it}: accepted = ({n}0, {it})")).collect();
    let lines = format!("expect reachable: {}\n", votes.join("; ")).repeat(30);
    let found = failures(&source(
        "proposers: A wants foo\nnumbers: plain\nacceptors: a b c d e f g",
        &format!("```run\n{lines}```"),
    ));
    let searched = found.iter().filter(|message| !message.contains("this lesson’s searches")).count();
    assert_eq!((found.len(), searched), (30, 2));
}

#[test]
fn dense_json_is_refused_before_it_is_parsed() {
    for cell in ["[0],", "0,0,0,", "{\"\":{}},"] {
        let text = format!("{{\"paxoscope\":1,\"states\":[{}0]}}", cell.repeat(15_000_000 / cell.len()));
        let error = tools::read_run(&text).expect_err(cell).words();
        assert!(error.contains("more JSON values"), "{cell}: {error}");
    }
}

#[test]
fn picture_or_link_that_markdown_reads_as_text_gets_a_warning() {
    for (text, cause) in [
        ("![shot](pictures/Screen Shot 1.PNG)", "(<pictures/Screen Shot 1.PNG>)"),
        ("- See [*this*](Übung 1.md).", "(<Übung 1.md>)"),
        ("A <mark>key</mark>", "<mark> and its content are shown as text"),
    ] {
        assert_one(&warned(&source(CLUSTER, text)), cause);
    }
    for text in ["![a](<b c.png>)", "log[i](the entry)", "`[a](b c.md)`", "<!-- <img src=\"a.png\"> -->"] {
        assert_eq!(warned(&source(CLUSTER, text)), [""; 0], "{text}");
    }
}

#[test]
fn table_that_is_nearly_all_padding_is_shown_as_source() {
    let table = format!("{}|\n{}|\n{}", "|a".repeat(100), "|-".repeat(100), "b\n".repeat(100));
    let lesson = parse("case", &source(CLUSTER, &table)).expect("a lesson");
    assert_eq!(
        lesson.parts[0].items,
        [paxoscope::lesson::Item::Prose(paxoscope::lesson::Block::Code(table))]
    );
}

#[test]
fn keys_under_an_unknown_key_are_not_ours() {
    for nested in [
        "author:\n  title: Dr\n  protocol: pmmc",
        "author:\n- title: Dr",
        "author: {title: Dr}",
        "author:\n  title: Dr: x",
        "author: |\n  title: Dr",
    ] {
        let source = format!("---\n{CLUSTER}\n{nested}\n---\n\n# Week 3\n");
        let lesson = parse("case", &source).expect(nested);
        assert_eq!((&*lesson.title, lesson.setup.key()), ("Week 3", "synod"), "{nested}");
        assert_one(&warned(&source), "\"author\"");
    }
}

#[test]
fn structured_settings_are_read_or_refused() {
    let setup = |list: &str| {
        parse("case", &source(&format!("acceptors: [{{name: x}}, y]\n{list}"), "")).expect(list).setup
    };
    for list in [
        "proposers: [{name: A, value: foo, ballot: 8}, B]",
        "proposers:\n- Name: A\n  wants: foo\n  from: 8\n- id: B",
        "proposers:\n  A: {value: foo, from: 8}\n  B:",
        "cast: &all [A wants foo from 8, B]\nproposers: *all",
    ] {
        assert_eq!(setup(list), setup("proposers: A wants foo from 8; B"), "{list}");
    }
    for settings in [
        "acceptors: x\nproposers: [{name: A, likes: foo}]",
        "acceptors: x\nproposers: [[A, foo], [B, bar]]",
        "acceptors: x\nproposers: {count: 2}",
        "proposers: A\nacceptors: {count: 3}",
        "proposers: A\nacceptors: x\nlearners: {l: far}",
        "proposers: A\nacceptors: x\nquorums: {promise: 1, accept: 1}",
        "protocol: pmmc\noperations: [{Put: k}]",
    ] {
        assert_one(&failures(&source(settings, "")), "have no meaning");
    }
    for (settings, cause) in [
        ("protocol: pmmc\noperations: Put a 1, Get a", "is read as one command"),
        ("acceptors: x\nproposers: A wants foo,B", "is read as one value"),
        ("protocol: attempt-1\nservers: [{name: S1, value: x, from: 3}, S2, S3]", "no first ballot"),
    ] {
        assert_one(&warned(&source(settings, "")), cause);
    }
}

#[test]
fn refused_event_must_be_one_that_the_cluster_has() {
    for (settings, events) in [
        (
            CLUSTER,
            "A executes foo; A sends commit; x prepares; A asks; fire heartbeat A; fire retry x; x wants foo; cut x - y",
        ),
        ("protocol: raft", "S1 prepares; S1 sends accept; S1 proposes a; fire retransmit S1"),
        ("protocol: pmmc", "a1 prepares; L0 sends accept; R1 executes A"),
        ("protocol: attempt-1", "S1 prepares 2; S1 sends check"),
    ] {
        for event in events.split("; ") {
            let lesson = source(settings, &format!("```run\nexpect cannot: {event}\n```"));
            assert_one(&failures(&lesson), &format!("has no event \"{event}\""));
        }
    }
    assert_eq!(
        failures(&script(
            "expect cannot: A sends accept; expect cannot: fire retry A; expect cannot: restart x"
        )),
        [""; 0]
    );
    assert_one(
        &failures(&source("protocol: raft", "```run\nexpect no pre-commit S1 -> S2\n```")),
        "can never fail",
    );
}

#[test]
fn every_keyword_ignores_letter_case() {
    use paxoscope::protocol::Setup;
    use paxoscope::share::parse_cluster;
    for setup in Setup::KEYS.into_iter().filter_map(Setup::usual) {
        let cluster = setup.cluster();
        for (key, _) in cluster.settings().into_iter().chain(cluster.rules()) {
            for option in cluster.options(key).iter().chain(key.ends_with("quorum").then_some(&"majority")) {
                let read = |protocol: &str, value: &str| {
                    parse_cluster(&format!("protocol={protocol}&{key}={value}")).ok()
                };
                assert_eq!(
                    read(&setup.key().to_uppercase(), &option.to_uppercase()),
                    read(setup.key(), option),
                    "{key}={option}"
                );
            }
        }
    }
    for settings in [
        "protocol: pmmc\npromise-quorum: Majority",
        "protocol: textbook-multi-paxos\noperations: put k v; GET k",
        "protocol: two-phase-commit\nparticipants: P1 Wants No; P2",
        "proposers: A\nacceptors: x y z\nquorums: Majority 3",
    ] {
        assert_eq!(failures(&source(settings, "```figure\nMajorities 5\n```")), [""; 0], "{settings}");
    }
    let lines =
        "A prepares; expect A: state = Preparing; deliver 1ST prepare A -> x; expect rule Promise-Fresh at x";
    assert_eq!(failures(&script(lines)), [""; 0]);
    for sizes in ["1 2", "1%202", "1, 2", "1;2"] {
        assert_eq!(
            parse_cluster(&format!("quorums={sizes}")),
            Ok(parse_cluster("quorums=1,2").expect("a cluster"))
        );
    }
}

fn script_on(settings: &str, lines: &str) -> String {
    source(settings, &format!("```run\n{}\n```", lines.replace("; ", "\n")))
}

const TEXTBOOK: &str = "protocol: textbook-multi-paxos";

#[test]
fn lines_are_read_as_people_write_them() {
    let reads = format!("{TEXTBOOK}\nclients: 1\nreads: local\noperations: Get k");
    let writes = format!("{TEXTBOOK}\noperations: Put k v");
    for (settings, lines) in [
        (
            &*reads,
            "C1 asks to S2; expect no request C1 -> S1; deliver request C1 -> S2; deliver reply S2 -> C1",
        ),
        (CLUSTER, "deliver all until quiet; expect in flight: 0"),
        (&*reads, "C1 asks to S1; deliver request C1 -> S1"),
        ("protocol: raft\nbegins: first", "C1 asks to S3; deliver all until quiet; expect S1: log = 1"),
        (&*writes, "C1 asks; C2 asks; deliver all; S1 proposes 2nd Put k v; deliver accept B S1 -> S2"),
        (TEXTBOOK, "S1 wants x; S1 proposes x to S2; expect no accept S1 -> S3; deliver accept S1 -> S2"),
        (TEXTBOOK, "S1 wants pay to C1; S1 proposes pay to C1; deliver accept S1 -> S2, S3"),
        (
            CLUSTER,
            "A prepares; hold prepare A -> z; deliver until quiet; A sends accept; release prepare A -> z",
        ),
        (
            "proposers: P wants x; R\nacceptors: A B C",
            "P prepares; deliver until quiet; P sends accept; deliver until quiet; R prepares; deliver until quiet; \
             R sends accept; deliver accept x R -> A",
        ),
    ] {
        let source = script_on(settings, lines);
        assert_eq!([failures(&source), warned(&source)].concat(), [""; 0], "{lines}");
    }
}

#[test]
fn request_to_a_follower_survives_a_link_and_a_file() {
    use paxoscope::share::{Run, parse_file, parse_link, write_file, write_link};
    for settings in [TEXTBOOK, "protocol: raft"] {
        let history = crate::common::lessons::played(settings, "C1 asks to S3; deliver request C1 -> S3");
        let run = Run::of_line(&history, paxoscope::text::Terms::Standard, None);
        assert_eq!(history.position(), 2);
        assert_eq!(parse_file(&write_file(&run)).expect("a file").events, run.events);
        assert_eq!(parse_link(&write_link(&run).expect("a link")).expect("a link").events, run.events);
    }
}

#[test]
fn refused_step_names_its_condition_and_the_lines_that_would_meet_it() {
    let lease = format!("{TEXTBOOK}\nreads: lease\noperations: Put k x");
    for (settings, lines, message) in [
        (TEXTBOOK, "S1 proposes x", "S1 has no pending request x. Before this line, add: S1 wants x"),
        (TEXTBOOK, "S2 wants x; S2 proposes x", "S2 does not lead. It needs \"S2 prepares\""),
        ("protocol: paxos", "S1 wants x; S1 proposes x", "It needs \"fire detector S1\""),
        ("protocol: raft", "S2 proposes x", "S2 has no such step"),
        (TEXTBOOK, "S1 proposes x to S4", "S4\""),
        (TEXTBOOK, "C1 asks to S2, S3", "one server at a time"),
        ("protocol: pmmc\neager: no", "C1 asks; R1 proposes A", "R1 has no pending request A. Before"),
        (&*lease, "expect impossible: chosen slot 1 = Put k x", "Write the command’s name, such as A"),
        (TEXTBOOK, "C1 asks; S1 proposes m1", "Before this line, add: deliver request C1 -> S1"),
        (
            &*lease,
            "C1 asks; deliver all; deliver every lease; S2 prepares",
            "S2 must wait until its grant to S1 ends. Before this line, add: fire",
        ),
        (
            CLUSTER,
            "A prepares; deliver all; A sends accept",
            "add: deliver promise x -> A; deliver promise y -> A",
        ),
        (CLUSTER, "crash A; A prepares", "Before this line, add: restart A"),
    ] {
        assert_one(&failures(&script_on(settings, lines)), message);
    }
    assert!(failures(&script_on(TEXTBOOK, "S1 proposes x to S2"))[0].ends_with("add: S1 wants x"));
}

#[test]
fn reconfiguration_that_cannot_take_effect_is_refused() {
    assert_one(&failures(&script_on(TEXTBOOK, "S1 wants reconfig")), "new-servers");
    assert_one(&failures(&script_on(TEXTBOOK, "S1 wants Reconfigure 2")), "Only PMMC");
    let cluster = format!("{TEXTBOOK}\nservers: 4\nnew-servers: 1");
    let first = "S1 wants reconfig; S1 proposes reconfig; deliver every accept";
    assert_eq!(failures(&script_on(&cluster, first)), [""; 0]);
    assert_one(&failures(&script_on(&cluster, &format!("{first}; S1 wants reconfig"))), "only once");
}

#[test]
fn other_bullets_and_no_break_spaces_are_read_as_marks() {
    let body = "##\u{a0}Second\n\n```ask\nChosen?\n* Maybe\n+No\n– Yes\n•\u{a0}Never,\n-10 is text\n◦Later\no\tSoon\n= Not yet.\n```";
    let lesson = parse("case", &source(CLUSTER, body)).expect("a lesson");
    assert_eq!(lesson.parts[1].title, "Second");
    let [paxoscope::lesson::Item::Ask(question)] = &lesson.parts[1].items[..] else {
        panic!("expected a question")
    };
    let choices: Vec<_> =
        question.choices.iter().map(|choice| paxoscope::lesson::Inline::plain(&choice.text)).collect();
    assert_eq!(choices, ["Maybe", "No", "Yes", "Never, -10 is text", "Later", "Soon"]);
}

#[test]
fn near_misses_of_headings_and_answers_are_read_or_reported() {
    assert_one(&warned(&source(CLUSTER, "##Second")), "needs a space");
    let body = "\u{200b}##\u{3000}Second\n\n```ask\nGiven:\n* A is down\n\nWho leads?\n*A\n>No.\n+ B\n= It is up.\n```";
    let lesson = parse("case", &source(CLUSTER, body)).expect("a lesson");
    let [paxoscope::lesson::Item::Ask(question)] = &lesson.parts[1].items[..] else {
        panic!("expected a question")
    };
    let plain = paxoscope::lesson::Inline::plain;
    assert_eq!(plain(&question.text), "Given: * A is down Who leads?");
    assert_eq!(question.choices.iter().map(|choice| plain(&choice.text)).collect::<Vec<_>>(), ["A", "B"]);
}
