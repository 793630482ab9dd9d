//! The ways in which people type and paste tables.

use crate::common::seeds;
use paxoscope::scene::{ReachView, raft_reach_view, reach_view};

fn as_read(view: Result<ReachView, String>) -> String {
    let rows = |view: ReachView| view.table.iter().map(|(_, cells)| cells.join(" ")).collect::<Vec<_>>();
    view.map_or_else(|error| error, |view| rows(view).join(" / "))
}

#[test]
fn paxos_logs_are_read_as_meant() {
    for text in [
        "1:x 1:y; 1:x; - 2:z",
        "1:x 1:y, 1:x, - 2:z",
        "1:x,1:y 1:x,- -,2:z",
        "1:x, 1:y; 1:x; , 2:z",
        "1:x 1:y\n1:x\n- 2:z",
        "  1:x 1:y\n  1:x\n  -   2:z",
        "\u{feff}1:x\t1:y\r\n1:x\t\r\n\t2:z\r\n",
        "1:x | 1:y\n1:x |\n | 2:z",
        "| 1:x 1:y | 1:x | - 2:z |",
        "S1: 1:x 1:y S2: 1:x S3: - 2:z",
        "S₃: - (2, z)\nS₁: (1, x) (1, y)\nS₂: (1, x)",
        "S1: accepted = {1:(1,x), 2:(1,y)}; S2: accepted = {1:(1,x)}; S3: accepted = {2:(2,z)}",
        "| | slot 1 | slot 2 |\n|---|---|---|\n| **S1** | 1:x | 1:y |\n| S2 | 1:x | |\n| S3 | | 2:z |",
        "| S1 | S2 | S3 |\n|-|-|-|\n| 1:x | 1:x | - |\n| 1:y | - | 2:z |",
        "| 1 | 2 |\n|-|-|\n| 1:x | 1:y |\n| 1:x | - |\n| - | 2:z |",
        "Server,1,2\nS1,\"(1,x)\",\"(1,y)\"\nS2,\"(1,x)\",\nS3,,\"(2,z)\"",
        "slot,S1,S2,S3\n1,1:x,1:x,\n2,1:y,,2:z",
    ] {
        assert_eq!(as_read(reach_view(text)), "1:x 1:y / 1:x - / - 2:z", "{text}");
    }
}

#[test]
fn single_votes_stay_a_vote_table() {
    for text in [
        "1:x,,3:y",
        "A1: 1:x, A2: -, A3: 3:y",
        "1:x\n-\n3:y",
        ",A1,A2,A3\naccepted,1:x,,3:y",
        "A1 accepted: 1:x\nA2 (crashed): -\nA3 accepted: 3:y",
        "- Acceptor A: 1:x\n- Acceptor B: -\n- Acceptor C: 3:y",
        "| A1 | A2 | A3 |\n| - | - | - |\n| 1:x | | 3:y |",
        "| A1 | A2 | A3 |\n|--|--|--|\n| 1:x | | 3:y |",
    ] {
        assert_eq!(as_read(reach_view(text)), "1:x / - / 3:y", "{text}");
        assert_eq!(reach_view(text).map(|view| view.quorums.len()), Ok(3), "{text}");
    }
}

#[test]
fn raft_logs_are_read_as_meant() {
    for text in [
        "1 1 1, 1 1 2 2 2, 1 1 3",
        "| 111 | 11222 | 113 |",
        "111,11222,113",
        "S1: 111 S2: 11222 S3: 113",
        "(a) 1 1 1\n(b) 1 1 2 2 2\n(c) 1 1 3",
        "1\t1\t1\t\t\n1\t1\t2\t2\t2\n1\t1\t3\t\t",
        "| |1|2|3|4|5|\n|-|-|-|-|-|-|\n|S1|1|1|1|||\n|S2|1|1|2|2|2|\n|S3|1|1|3|||",
        "S1 (follower): 111; S2 log: 11222; S3 leader: 113",
        "Leader: 111\nFollower 1: 11222\nFollower 2: 113",
        "idx: 1 2 3 4 5\nS1: 1 1 1\nS2: 1 1 2 2 2\nS3: 1 1 3",
        "Server;Log\n1;111\n2;11222\n3;113",
    ] {
        assert_eq!(as_read(raft_reach_view(text)), "1 1 1 / 1 1 2 2 2 / 1 1 3", "{text}");
    }
    assert_eq!(as_read(raft_reach_view("1 1 2;")), "1 1 2");
}

#[test]
fn doubtful_tables_are_refused_with_advice() {
    for (text, advice) in [
        ("1 1 3 2 2", "\"[1,1,3,2,2]\" for one log, or \"1 / 1 / 3 / 2 / 2\""),
        ("1 2,1 2,2 2", "\"1 2 / 1 2 / 2 2\" or"),
        ("11\n\n12", "\"11 / 12\" or \"11 / - / 12\""),
        ("1 12 / 12 / 1", "\"[12]\" or \"[1, 2]\""),
        ("1\t2\t3\n1\t1\t1\n1\t2\t2\n1\t1\t3", "two ways"),
        ("S1: 22 23\nS2: 22 23\nS3: 21", "\"[21]\" or \"[2, 1]\""),
        ("[22,23] [22,23] 24", "\"[24]\" or"),
        ("8 9 / 8 9 / 11", "\"[11]\" or"),
        ("S1, S2: 11\nS3: 12", "several servers one row"),
        ("S1: 11; S3: 12", "Label every server"),
        ("Index,S1,S2,S3\n1,1,1,1\ncurrentTerm,3,3,2", "row \"currentTerm\""),
        ("Index,S1,S2,S3\n2,2,2,2\n1,1,1,1", "row \"2\""),
        ("Term,S1,S2,S3\n1,1,1,1\n2,2,2,2", "row \"Term\""),
        ("Logs: S1: 11, S2: 12, S3: 1", "Label every server"),
        ("A: 11\nB: 12\nC: 1\nterm: 3", "Label every server"),
        ("|1|2|3|\n|-|-|-|\n|1|1|1|\n|1|2||\n|1|||", "\"1 1 1 / 1 2 - / 1 - -\" or"),
        ("1,1,1\n2,1,2\n3,1,3", "\"1 1 / 1 2 / 1 3\" or"),
        ("|Server|Term|Log|\n|---|---|---|\n|S1|1|1 1|\n|S2|2|1 2|", "column \"Term\""),
    ] {
        assert!(raft_reach_view(text).is_err_and(|error| error.contains(advice)), "{text}");
    }
    for (text, advice) in [
        ("(2, none) (2, none) (3, y)", "no value"),
        ("1:x 2:NULL / 1:x / -", "no value"),
        ("A1, A2: (1,x)\nA3: (2,y)", "several servers one row"),
        ("A1 = A2 = 1:x; A3 = 2:y", "several servers one row"),
        ("A1 - A2: 1:x\nA3: 2:y", "several servers one row"),
        ("1:x, - 3:y", "\"1:x - 3:y\" or"),
        ("S1: 1:x 1:y\nS2: 1:x\nS3:     2:z", "empty slot"),
        ("A1 - 1:x, A2 - 1:x, A3 - 2:y", "\"1:x / 1:x / 2:y\" or"),
        ("- 1:x\n- 1:x\n- 2:y", "\"1:x / 1:x / 2:y\" or"),
        ("1:x 1:x 2:'x'", "without quotes"),
    ] {
        assert!(reach_view(text).is_err_and(|error| error.contains(advice)), "{text}");
    }
}

/// Apart from the first, these are among the hardest of 7,000 random tables.
#[test]
fn five_servers_and_eight_terms_get_a_verdict_in_ci() {
    assert!(raft_reach_view("2 14 22 36 335").is_ok());
    let hard = vec![
        ("2333 2 116 11666 11447", true),
        ("112288 11225 112244 113 1133", false),
        ("13333 13333 224444 2 11188", true),
        ("122 122 1114 1133356 1133355555", false),
    ];
    for (table, is_reachable) in seeds::one_in(2, hard) {
        assert_eq!(raft_reach_view(table).map(|view| view.run.is_some()), Ok(is_reachable), "{table}");
    }
}
