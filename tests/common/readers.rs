//! Checks that other tools can read an ITF trace. The rules come from Apalache's `ItfJsonToTla`, which `apalache-mc
//! tracee` uses to evaluate expressions on a trace; from the `itf` crate, which allows only strings in `#meta`; and
//! from Python's `itf-py`, which turns every record field into an identifier.

use serde_json::Value;

const PYTHON_KEYWORDS: &[&str] =
    &["as", "class", "del", "from", "global", "import", "in", "is", "pass", "return", "with"];

/// Checks every state of a trace against the declared types.
pub fn check(trace: &str) {
    let trace: Value = serde_json::from_str(trace).expect("JSON");
    let meta = trace["#meta"].as_object().expect("metadata");
    assert!(meta.iter().all(|(key, value)| key == "varTypes" || value.is_string()), "{meta:?}");
    let types = meta["varTypes"].as_object().expect("types");
    let names = trace["vars"].as_array().expect("variables");
    assert_eq!(types.len(), names.len(), "{types:?}");
    let states = trace["states"].as_array().expect("states");
    assert!(states.iter().all(|state| state.as_object().is_some_and(|all| all.len() == names.len() + 1)));
    for (index, state) in states.iter().enumerate() {
        assert_eq!(state["#meta"], serde_json::json!({ "index": index }));
    }
    for name in names.iter().filter_map(Value::as_str) {
        let declared = types[name].as_str().expect("a type is a string");
        let mut text = declared;
        check_type(&mut text, &states.iter().map(|state| &state[name]).collect::<Vec<_>>());
        assert_eq!(text, "", "{name}: {declared}");
    }
}

/// Parses one type from `text` and asserts that all `values` have that type.
fn check_type(text: &mut &str, values: &[&Value]) {
    let all_of = |key: &str| -> Vec<&Vec<Value>> {
        values.iter().map(|value| only(value, key).as_array().expect("a list")).collect()
    };
    if eat(text, "Int") {
        let is_number =
            |value: &&Value| only(value, "#bigint").as_str().is_some_and(|text| text.parse::<i128>().is_ok());
        assert!(values.iter().all(is_number), "{values:?}");
    } else if eat(text, "Str") {
        assert!(values.iter().all(|value| value.is_string()), "{values:?}");
    } else if eat(text, "Bool") {
        assert!(values.iter().all(|value| value.is_boolean()), "{values:?}");
    } else if eat(text, "Seq(") {
        check_type(
            text,
            &values.iter().flat_map(|value| value.as_array().expect("a list")).collect::<Vec<_>>(),
        );
        expect(text, ")");
    } else if eat(text, "Set(") {
        check_type(text, &all_of("#set").into_iter().flatten().collect::<Vec<_>>());
        expect(text, ")");
    } else if eat(text, "<<") {
        let tuples = all_of("#tup");
        let mut length = 0;
        while length == 0 || eat(text, ", ") {
            check_type(text, &tuples.iter().map(|tuple| &tuple[length]).collect::<Vec<_>>());
            length += 1;
        }
        expect(text, ">>");
        assert!(tuples.iter().all(|tuple| tuple.len() == length));
    } else if eat(text, "(") {
        let pairs: Vec<&Value> = all_of("#map").into_iter().flatten().collect();
        assert!(pairs.iter().all(|pair| pair.as_array().is_some_and(|pair| pair.len() == 2)));
        check_type(text, &pairs.iter().map(|pair| &pair[0]).collect::<Vec<_>>());
        expect(text, " -> ");
        check_type(text, &pairs.iter().map(|pair| &pair[1]).collect::<Vec<_>>());
        expect(text, ")");
    } else {
        expect(text, "{");
        record(text, values);
    }
}

fn record(text: &mut &str, values: &[&Value]) {
    let mut length = 0;
    while length == 0 || eat(text, ", ") {
        let (key, rest) = text.split_once(": ").expect("a field has a type");
        let is_word = |c: char| c.is_ascii_alphanumeric() || c == '_';
        assert!(key.starts_with(|c: char| c.is_ascii_alphabetic()) && key.chars().all(is_word), "{key}");
        assert!(!PYTHON_KEYWORDS.contains(&key), "{key}");
        *text = rest;
        check_type(text, &values.iter().map(|value| value.get(key).expect(key)).collect::<Vec<_>>());
        length += 1;
    }
    expect(text, "}");
    assert!(values.iter().all(|value| value.as_object().is_some_and(|all| all.len() == length)));
}

fn only<'a>(value: &'a Value, key: &str) -> &'a Value {
    let members = value.as_object().filter(|members| members.len() == 1);
    members.and_then(|members| members.get(key)).unwrap_or_else(|| panic!("{value} is not a {key}"))
}

fn eat(text: &mut &str, start: &str) -> bool {
    text.strip_prefix(start).map(|rest| *text = rest).is_some()
}

fn expect(text: &mut &str, start: &str) {
    assert!(eat(text, start), "{start} expected: {text}");
}
