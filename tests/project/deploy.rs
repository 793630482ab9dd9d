//! What the document on hosts says is said everywhere in the same way.

const DEPLOY: &str = include_str!("../../docs/deploy.md");

/// The headers in the block that the browser tests' server sends, each with its name and value.
fn headers() -> Vec<(&'static str, &'static str)> {
    let (_, rest) = DEPLOY.split_once("```http\n").expect("a block of headers");
    let (block, _) = rest.split_once("```").expect("its end");
    block.lines().map(|line| line.split_once(": ").expect("a header")).collect()
}

/// The configuration of a server: the block in its language.
fn configuration(server: &str) -> &'static str {
    let (_, rest) = DEPLOY.split_once(&format!("```{server}\n")).expect(server);
    rest.split_once("```").expect("its end").0
}

#[test]
fn every_server_is_told_to_send_the_headers_that_are_tested() {
    assert_eq!(headers().len(), 3);
    for server in ["apache", "nginx", "caddy"] {
        let configuration = configuration(server);
        for (name, value) in headers() {
            let line = format!("{name} \"{value}\"");
            assert!(configuration.contains(&line), "{server} does not say {line}");
        }
    }
}

#[test]
fn the_policy_lets_nobody_else_in_and_runs_no_script_within_a_page() {
    let (_, policy) = headers()[0];
    let of = |name: &str| {
        policy.split("; ").find_map(|part| part.strip_prefix(name)).unwrap_or_else(|| panic!("no {name}"))
    };
    assert_eq!(of("default-src "), "'self'");
    assert_eq!(of("script-src "), "'self' 'wasm-unsafe-eval'");
    assert_eq!(of("style-src "), "'self'");
}
