//! Browsers share storage among all pages of a host. Each site therefore adds its own name to the keys.

/// Returns the name of the site at a URL's path. A site on a host is known by its folder, so it keeps its data when its title
/// changes. A file on disk is known by its course's title, so it keeps its data when it is moved or downloaded again.
pub fn storage_scope(is_file: bool, path: &str, title: &str) -> String {
    if is_file {
        return format!("file:{title}");
    }
    match path.rsplit_once('/') {
        Some((folder, "index.html" | "paxoscope.html")) => format!("{folder}/"),
        _ => path.to_owned(),
    }
}

/// Merges two JSON objects field by field. A field is this tab's if it differs from `base`, which the tab saved last.
pub fn merge_fields(here: &str, base: &str, stored: &str) -> String {
    let [here, base, mut stored] = [here, base, stored]
        .map(|json| serde_json::from_str::<serde_json::Map<_, _>>(json).unwrap_or_default());
    for (key, value) in here {
        if base.get(&key) != Some(&value) || !stored.contains_key(&key) {
            stored.insert(key, value);
        }
    }
    serde_json::Value::Object(stored).to_string()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn all_addresses_of_a_site_share_one_scope() {
        for path in ["/a/", "/a/index.html", "/a/paxoscope.html"] {
            assert_eq!(storage_scope(false, path, path), "/a/");
        }
        assert_eq!(storage_scope(false, "/a/other.html", ""), "/a/other.html");
        assert_eq!(storage_scope(true, "/a.html", "T"), storage_scope(true, "/b/a (1).html", "T"));
        assert_ne!(storage_scope(true, "/a.html", "T"), storage_scope(true, "/a.html", "U"));
    }

    #[test]
    fn each_tab_keeps_the_field_that_it_changed() {
        assert_eq!(
            merge_fields(r#"{"a":1,"b":0}"#, r#"{"a":0,"b":0}"#, r#"{"a":0,"b":1}"#),
            r#"{"a":1,"b":1}"#
        );
    }
}
