//! The interpreter behind the lab: its interface, its limits and its errors.

use crate::common::lab::{cluster, edited};
use crate::common::parsers;
use paxoscope::check::lab::first_error;
use paxoscope::protocol::script::{LabStage, limits};
use paxoscope::protocol::{Act, NodeId};
use paxoscope::scene::{View, description, lab::lines_run};
use paxoscope::sim::{Event, History, Schedule, World};
use paxoscope::text::{Terms, misspelling, script_error, script_warnings};

const A1: NodeId = NodeId(2);

/// Delivers messages in order, up to the first error.
fn play(source: &str, stage: LabStage, steps: usize) -> History {
    let mut history = History::new(cluster(source, stage).into());
    while history.position() < steps && first_error(history.world()).is_none() {
        let Some(event) = Schedule::InOrder.next(history.world()) else { break };
        history.act(&event).unwrap();
    }
    history
}

fn error_of(source: &str, stage: LabStage) -> String {
    first_error(play(source, stage, 30).world()).map_or_default(|(_, error)| script_error(error))
}

/// Returns the reference with these statements in line 8, in `on_prepare`.
fn in_line_8(statements: &str) -> String {
    edited(&[("this.disk.promised = ballot;", statements)])
}

fn variables(world: &World, node: NodeId) -> String {
    world.variables(node).iter().map(|it| format!("{}={}", it.name, it.value)).collect::<Vec<_>>().join(" ")
}

#[test]
fn every_stage_solution_behaves_as_the_reference() {
    let sent = |history: &History| {
        let steps = history.line().iter().filter_map(|&id| history.moment(id).step.clone());
        steps.map(|step| step.sent.clone()).collect::<Vec<_>>()
    };
    let reference = play(&LabStage::Whole.solution(), LabStage::Whole, 26);
    assert_eq!(variables(reference.world(), A1), "disk.promised=2 disk.voted=2 disk.value=\"x\"");
    for stage in LabStage::all() {
        let run = play(&stage.solution(), stage, 26);
        assert_eq!(sent(&run), sent(&reference), "{stage:?}");
        assert!(
            [NodeId(0), A1]
                .iter()
                .all(|&node| variables(run.world(), node) == variables(reference.world(), node)),
            "{stage:?}"
        );
    }
    assert!(
        !LabStage::Promise.solution().contains("on_accept")
            && !LabStage::Choose.solution().contains("on_accepted")
    );
}

#[test]
fn missing_token_is_reported_in_the_line_that_lacks_it() {
    const SEND: &str = "send(from, promise(ballot, this.disk.voted, this.disk.value));";
    for (edit, expected) in [
        ((SEND, "send(from, promise(ballot, 0, ())\n\n// done"), "Line 9: A `)` is missing."),
        (("fn on_prepare(from, ballot) {", "fn on_prepare(from, ballot {"), "Line 6: A `)` is missing."),
        (("#{ ballot: 0, value", "#{ ballot: 0\n\nvalue"), "Line 21: A `,` is missing."),
        ((SEND, "let all = [1\n2];"), "Line 9: A `,` is missing."),
        (("voted: 0, value: () } }", "voted: 0, value: () }"), "Line 4: A `{` is still open here."),
    ] {
        let error = error_of(&edited(&[edit]), LabStage::Whole);
        assert!(error.starts_with(expected), "{edit:?}: {error}");
    }
    let whole = edited(&[]);
    let error = error_of(whole.trim_end().trim_end_matches('}'), LabStage::Whole);
    assert!(error.contains("is still open"), "{error}");
}

#[test]
fn only_the_disk_survives_a_crash() {
    let source = edited(&[
        ("#{ disk: #{ promised: 0", "#{ seen: 0, disk: #{ promised: 0"),
        ("this.disk.promised = ballot;", "this.disk.promised = ballot; this.seen += 1; this.extra = 1;"),
    ]);
    let mut world = World::clone(play(&source, LabStage::Whole, 2).world());
    assert_eq!(variables(&world, A1), "seen=1 disk.promised=1 disk.voted=0 disk.value=() extra=1");
    world.apply(&Event::Crash(A1)).unwrap();
    assert_eq!(variables(&world, A1), "seen=0 disk.promised=1 disk.voted=0 disk.value=()");
}

#[test]
fn ballots_stay_unique_across_a_crash() {
    let (p1, p2) = (NodeId(0), NodeId(1));
    let mut world = World::clone(play(&LabStage::Whole.solution(), LabStage::Whole, 1).world());
    for event in [Event::Crash(p1), Event::Restart(p1)] {
        world.apply(&event).unwrap();
    }
    assert_eq!(
        [world.acts(p1), world.acts(p2), world.acts(A1)],
        [vec![Act::Prepare { round: 3 }], vec![Act::Prepare { round: 2 }], vec![]]
    );
    for round in [0, 1, 2, 4] {
        assert!(world.check(&Event::Act(p1, Act::Prepare { round })).is_err(), "{round}");
    }
}

#[test]
fn step_reports_its_lines_and_what_it_printed() {
    let history = play(&in_line_8("print(`from ${from}`);"), LabStage::Whole, 2);
    let view = View::of(&history, Terms::Standard);
    assert_eq!(lines_run(view.before.unwrap(), view.step.unwrap()), [6, 7, 8, 9]);
    assert!(
        description(&view).contains("A₁ prints “from 1”. A₁ promises ballot 1"),
        "{}",
        description(&view)
    );
    let supplied = play(&LabStage::Promise.solution(), LabStage::Promise, 1);
    let view = View::of(&supplied, Terms::Standard);
    assert_eq!(lines_run(view.before.unwrap(), view.step.unwrap()), [0; 0]);
}

#[test]
fn mistakes_are_explained_with_their_line() {
    for (statements, expected) in [
        ("let n = this.disk.promsed;", "There is no field `promsed`. Did you mean `promised`?"),
        ("let n = this.promised;", "Did you mean `this.disk.promised`?"),
        ("let n = promised;", "There is no variable `promised`. Did you mean `this.disk.promised`?"),
        ("let n = self.disk;", "Did you mean `this`?"),
        ("let n = null;", "Did you mean `()`?"),
        ("if 1 > () {}", "`1 > ()` has no answer"),
        ("if this.disk.value <= ballot {}", "`() <= 1` has no answer"),
        ("try { [1] >= 1 } catch {}", "`[1] >= 1` has no answer"),
        ("if ballot {}", "A condition must be `true` or `false`"),
        ("this.disk[from] = 1;", "The keys of a map are strings"),
        ("[1][3];", "The index 3 is outside an array of length 1."),
        ("sned(from, prepare(1));", "Did you mean `send(to, message)`?"),
        ("promise(ballot);", "Did you mean `promise(ballot, voted, value)`?"),
        ("send(9, accepted(1, 1));", "`9` is not the number of a node"),
        ("send(from, promise((), 0, ()));", "`()` is not a ballot"),
        ("broadcast(prepare(1));", "Only proposers send `prepare`"),
        ("let n = 1.5;", "Numbers must be integers"),
        ("let n = 1 === 1;", "Did you mean `==`?"),
        ("this.disk.promised = ballot", "A `;` is missing."),
        ("if true or false {}", "Did you mean `||`?"),
        ("if from not in [] {}", "Write `x !in list`."),
        ("if true {} elif false {}", "Did you mean `else if`?"),
        ("if this.disk.value is None {}", "Write `x == ()`"),
        ("let b = from is not None;", "Write `x == ()`"),
        ("[].push((from, ballot));", "no tuples"),
        ("let (a, b) = [1, 2];", "no tuples"),
        ("for (k, v) in this.disk.items() {}", "no `.items()`"),
        ("for k, v in this.disk.items() {}", "no `.items()`"),
        ("let s = set();", "no sets"),
        ("let s = {1, 2};", "no sets"),
        ("let n = global::N;", "no global variables"),
        ("let a = [x for x in [1]];", "no comprehensions"),
        ("let n = 1 if true else 2;", "conditional value"),
        ("[1].map(lambda x: x);", "Write a lambda"),
        ("print(f\"a\");", "no f-strings"),
        ("if true: return", "instead of a colon"),
        ("let a = [1][0:1];", "no slices"),
        ("this.disk.get(\"a\", 0);", "?? default"),
        ("for i in range(3) {}", "`0..n`"),
        ("max([1, 2]);", "does not take an array"),
        ("send(from, nack(ballot));", "Did you mean `reject(ballot, promised)`?"),
        ("if 'x' < 1 {}", "`'x' < 1` has no answer"),
        ("if (0..1) >= 1 {}", "has no answer"),
        ("if not true {}", "Did you mean `!`?"),
        ("if from = 1 {}", "Did you mean `==`?"),
        ("let n = [].length;", "A value of the type `array` has no field `length`. Did you mean `len()`?"),
        ("[].append(1);", "Did you mean `push`?"),
        ("let n = acceptor_count;", "Did you mean `acceptor_count()`?"),
        ("let m = { a: 1 };", "A map starts with `#{`."),
        ("print(max(1, 2);", "A `)` is missing."),
        ("let m = {}; m[\"a\"] = 1;", "An empty map is `#{}`"),
        ("for x in this {}", "For a map, use `.keys()`"),
        ("send(from, \"nack\");", "send `reject(ballot, promised)` or nothing."),
        ("if 1 > 3 // 2 {", "`//` starts a comment."),
        ("print('got it');", "A string needs double quotes"),
        ("# note", "Did you mean `//`?"),
        ("from++;", "Did you mean `+= 1`?"),
        ("n = 1;", "Declare it with `let`"),
        ("let\u{a0}n = 1 / 0;", "Division by zero"),
        ("[2, 1].sort(|a| a);", "wrong number of parameters"),
        ("throw \"no\";", "no"),
    ] {
        let error = error_of(&in_line_8(statements), LabStage::Whole);
        assert!(error.starts_with("Line 8: ") && error.contains(expected), "{statements}: {error}");
    }
}

#[test]
fn structural_mistakes_are_explained() {
    for (edit, expected) in [
        (
            ("fn on_prepare", "fn on_prepar"),
            "Line 6: There is no function `on_prepare`. Is `on_prepar` misspelt?",
        ),
        (
            ("on_prepare(from, ballot)", "on_prepare(ballot)"),
            "Line 6: This function must have the parameters of `on_prepare(from, ballot)`.",
        ),
        (("fn proposer", "let x = 1;\nfn proposer"), "Line 20: Code outside a function never runs"),
        (("value: () } }\n", "value: () } }; 1\n"), "Line 3: A node’s state must be a map."),
        (("value));\n    }\n}", "value));\n    }"), "Line 10: A `{` is still open"),
        (("nodes.len() >", "this.votes.len() >"), "Line 46: This function has no `this`."),
        (("    #{ disk", "    decide(1); #{ disk"), "Line 3: This function only returns the initial state."),
    ] {
        let error = error_of(&edited(&[edit]), LabStage::Whole);
        assert!(error.starts_with(expected), "{edit:?}: {error}");
    }
    assert!(error_of(&in_line_8("this.f = || 1;"), LabStage::Whole).contains("not `Fn`"));
    let swapped = LabStage::Promise
        .solution()
        .replace("this.disk.voted, this.disk.value", "this.disk.value, this.disk.voted");
    assert!(
        error_of(&swapped, LabStage::Promise).contains("Check the order in `promise(ballot, voted, value)`")
    );
    let renamed = LabStage::Promise.solution().replace("promised", "floor");
    assert!(
        error_of(&renamed, LabStage::Promise).starts_with(
            "The supplied `on_accept` cannot work with your code. There is no field `promised`."
        )
    );
}

#[test]
fn misspelt_assignment_is_a_warning() {
    let warnings = |source: &str| {
        cluster(source, LabStage::Whole)
            .script()
            .unwrap()
            .program()
            .misspellings()
            .iter()
            .map(misspelling)
            .collect::<Vec<_>>()
    };
    assert_eq!(
        warnings(&in_line_8("this.disk.promsed = ballot;")),
        ["Line 8: The field `promsed` is set but never read. Did you mean `promised`?"]
    );
    assert!(
        warnings(&in_line_8("this.promised = ballot;"))[0]
            .ends_with("`this.promised` is set but never read. Did you mean `this.disk.promised`?")
    );
    assert_eq!(warnings(&in_line_8("this.count = 1; this.vote = 1; let n = this.vote;")), [""; 0]);
}

#[test]
fn runaway_code_is_stopped_at_its_line() {
    let nested = format!("let n = {}1{};", "(".repeat(2000), ")".repeat(2000));
    let (sum, chain) =
        (format!("let n = {}1;", "1 + ".repeat(4000)), format!("let n = this{};", ".a".repeat(8000)));
    for statements in [
        "loop {}",
        "while true { try { loop {} } catch {} }",
        "for i in 0..9223372036854775807 {}",
        "let a = [1]; loop { a += a; }",
        "let a = [1]; loop { a = [a, a]; }",
        "let a = []; a.pad(1000000000, 0);",
        "let s = \"x\"; loop { s += s; }",
        "let s = \"x\"; s.pad(1000000000, \"x\");",
        "let s = \"x\"; loop { s = `${s}${s}`; }",
        "let a = []; a.pad(490, 0); let b = []; b.pad(490, accept(1, a));",
        "let a = []; a.pad(400, 0); let m = accept(1, a); let b = a.map(|x| m); let c = b;",
        "let s = \"x\"; s.pad(1900, 'x'); let b = []; b.pad(490, s.chars());",
        "let a = [1, 2]; a.pad(9223372036854775807, [1]);",
        "let a = []; a.pad(400, 0); let m = #{}; for i in 0..100 { m[`${i}`] = a; }",
        "let s = \"x\"; s.pad(1900, 'x'); let m = #{}; for i in 0..100 { m[s + i] = 1; }",
        "let s = \"x\"; s.pad(1900, 'x'); [1, 2, 3, 4].dedup(|a, b| { let t = s + \"\"; s.replace(\"x\", t); false }); s.len();",
        "let a = []; for i in 0..400 { a = [a]; } print(a);",
        "let f; f = || f; switch f { 1 => 1, _ => 2 };",
        "let m = #{}; let i = 0; loop { i += 1; m[`${i}`] = m; }",
        "let m = #{ a: #{} }; let i = 0; loop { i += 1; m.a[`${i}`] = m; }",
        "let a = [[]]; loop { a[0].push(a); }",
        "let i = 0; loop { i += 1; this[`${i}`] = this; }",
        "let f = || 1; loop { let g = f; f = || [g, g]; }",
        "let f = Fn(\"on_prepare\"); loop { f = f.curry(f); }",
        "this.on_prepare(from, ballot);",
        "let a = []; a.pad(400, 1); a.sort(|x, y| 1);",
        "[1, 2].map(|x| { loop {} });",
        "loop { send(from, accepted(1, 1)); }",
        "let a = []; for i in 0..20 { a = [a]; } send(from, accepted(1, a));",
        "let n = 9223372036854775807 + 1;",
        &nested,
        &format!("{}true;", "!".repeat(limits::EXPRESSION_DEPTH)),
        &format!("loop {{ break {}true; }}", "!".repeat(limits::EXPRESSION_DEPTH)),
        &sum,
        &chain,
    ] {
        let error = error_of(&in_line_8(statements), LabStage::Whole);
        assert!(error.starts_with("Line 8: "), "{statements:.80}: {error}");
    }
    assert!(error_of(&" ".repeat(limits::SOURCE + 1), LabStage::Whole).contains("longer than 20,000 bytes"));
}

#[test]
fn padding_works_and_empty_padding_adds_nothing() {
    let padded = r#"let s = "a"; s.pad(5, ""); s.pad(4, "xy"); s.pad(5, '!'); let a = [1]; a.pad(2, 7); a.pad(-1, 0); throw `${s}${a}`;"#;
    let error = error_of(&in_line_8(padded), LabStage::Whole);
    assert!(error.contains("axyx![1, 7]"), "{error}");
}

#[test]
fn state_that_grows_from_step_to_step_is_stopped() {
    let source =
        in_line_8("this.list.pad(this.list.len() + 300, 0);").replace("#{ disk", "#{ list: [], disk");
    assert!(first_error(play(&source, LabStage::Whole, 13).world()).is_none());
    assert!(error_of(&source, LabStage::Whole).starts_with("Line 8: A value has grown too large"));
}

#[test]
fn scripts_have_no_clock_modules_or_eval() {
    for statements in [
        "timestamp();",
        "sleep(1);",
        "import \"x\";",
        "eval(\"1\");",
        "Fn(\"eval\").call(\"1\");",
        "rand();",
        "exit();",
    ] {
        assert!(error_of(&in_line_8(statements), LabStage::Whole).starts_with("Line 8: "), "{statements}");
    }
}

#[test]
fn unusual_values_never_panic() {
    for statements in [
        "let a = []; for i in 0..30 { a.push(i * 7 % 11); } let n = 0; a.sort(|x, y| { n += 1; n % 3 - 1 });",
        "let f; f = || f; print(f); debug(f); switch f { 1 => 1, _ => 2 };",
        "let a = [1]; let f = || a; a.push(f); print(a); this.a = a;",
        "let f = || this; this.f = f;",
        "switch prepare(1) { 1 => 1, _ => 2 }; switch [prepare(1)] { [1] => 1, _ => 2 };",
        "decide(#{ \"a\\nb\": [1, 'c', \"\\u0000\"] }); send(from, accepted(1000000000, \"\"));",
        "let n = -9223372036854775807 - 1; n = -n;",
    ] {
        assert!(parsers::code(&in_line_8(statements)), "{statements}");
    }
}

#[test]
fn python_advice_is_valid_rhai() {
    let statements = "let m = #{ \"9\": 1 }; let a = [1]; let n = 0; n.set_bit(2, true); \
        if 2 !in a && n.get_bit(2) && (m.get(\"k\") ?? 0) == 0 && parse_int(m.keys()[0]) == 9 && 'a' < \"b\" \
        && a.reduce(|x, y| max(x, y), 0) == 1 && a.extract(0..1) == a.filter(|x| x > 0) { throw \"works\"; }";
    assert!(error_of(&in_line_8(statements), LabStage::Whole).contains("works"));
}

#[test]
fn change_to_a_copy_is_a_warning_unless_it_is_stored() {
    for (statements, helper, is_lost) in [
        ("let d = this.disk; d.promised = ballot;", "", true),
        ("let d = this.disk; d[\"promised\"] = ballot; print(d);", "", true),
        ("let p = this.disk.promised; p = ballot;", "", true),
        ("let a = this.list; a.push(from); is_quorum(a);", "", true),
        ("for e in this.list { e.n = 1; }", "", true),
        ("save(this.disk, ballot);", "fn save(disk, n) { disk.promised = n; }", true),
        ("let d = this.disk; d.promised = ballot; this.disk = d;", "", false),
        ("let d = this.disk; d.promised = ballot; this.save(d);", "fn save(d) { this.disk = d; }", false),
        ("this.disk = raised(this.disk);", "fn raised(d) { d.promised = 1; d }", false),
        ("let p = this.disk.promised; p = ballot; print(p);", "", false),
        ("let a = []; a.push(1);", "", false),
        ("this.add(\"a\");", "fn add(key) { this.lists[key].push(1); this.maps[key].n = 1; }", false),
    ] {
        let setup = cluster(&(in_line_8(statements) + helper), LabStage::Whole);
        let program = setup.script().unwrap().program();
        assert_eq!(program.error(), None, "{statements}");
        assert_eq!(
            script_warnings(program).iter().any(|it| it.contains("is a copy")),
            is_lost,
            "{statements}"
        );
    }
}

#[test]
fn rejection_reaches_the_optional_handler() {
    let source = edited(&[("if ballot > this.disk.promised {", "send(from, reject(ballot, 7)); if false {")]);
    assert_eq!(error_of(&source, LabStage::Whole), "");
    let handled =
        source.clone() + "fn on_reject(from, ballot, promised) { throw `${from} ${ballot} ${promised}`; }";
    assert!(error_of(&handled, LabStage::Whole).contains("1 1 7"));
    assert!(
        error_of(&(source + "fn on_reject(n) {}"), LabStage::Whole)
            .contains("on_reject(from, ballot, promised)")
    );
    assert_eq!(
        error_of(&(LabStage::Whole.solution() + "fn on_reject(n) {} fn reject() {}"), LabStage::Whole),
        ""
    );
}
