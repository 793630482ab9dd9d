//! Tests of the problem sheet and the table format.

use super::{TermTable, raft_problems};

#[test]
fn sheet_has_two_reachable_tables_of_four() {
    for seed in 0..20 {
        let is_reachable = |table: &TermTable| table.plan(&mut { u32::MAX }).expect("no limit").is_ok();
        let mut verdicts: Vec<bool> = raft_problems(seed).iter().map(is_reachable).collect();
        verdicts.sort_unstable();
        assert_eq!(verdicts, [false, false, true, true], "seed {seed}");
    }
}

#[test]
fn spellings_of_a_table_give_the_same_logs() {
    for text in [
        "[1,1,12] 11 -",
        "[1, 1, 12], [1, 1], []",
        "[1,1,12][1,1][]",
        "[[1,1,12],[1,1],[]]",
        "1,1,12 1,1 -",
        "1 1 12 / 11 / -",
        "1 1 12\r\n1 1\r\n-\r\n",
    ] {
        assert_eq!(
            TermTable::parse(text).map(|table| table.logs),
            Ok(vec![vec![1, 1, 12], vec![1, 1], vec![]]),
            "{text}"
        );
    }
    for text in ["[1,1 1", "1,1] 1", "[[1],[1]", "[1,[1]]"] {
        assert!(TermTable::parse(text).is_err(), "{text}");
    }
}

#[test]
fn unused_terms_pass_without_a_leader() {
    let plan = TermTable::parse("[1,1,12] 11 -").expect("a table").plan(&mut { u32::MAX });
    assert_eq!(plan.ok().and_then(Result::ok).map(|reigns| reigns.len()), Some(2));
}
