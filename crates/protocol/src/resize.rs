//! Changes the number of a cluster's acceptors or servers. The remaining nodes keep their names and values.

use super::{Member, Role, Setup};

impl Setup {
    /// The role whose number a student would ask about.
    pub fn replicated_role(&self) -> Role {
        let roles = self.cluster().roles();
        [Role::Acceptor, Role::Participant, Role::Replica]
            .into_iter()
            .find(|role| roles.contains(role))
            .unwrap_or(Role::Server)
    }

    /// Returns the cluster with `count` nodes of its [`Setup::replicated_role`], without validating it.
    pub fn resized(&self, count: u8) -> Option<Setup> {
        let role = self.replicated_role();
        let names = self.names_for(role, count.into());
        if let Some(config) = self.apart() {
            let mut config = config.clone();
            config.acceptors = names;
            return Some(Setup::Synod(config));
        }
        let (key, old) = self.cluster().settings().into_iter().find(|(key, _)| *key == role.plural())?;
        let value = if old.parse::<u8>().is_ok() {
            count.to_string()
        } else {
            let mut conditions = Member::parse_list(&old).ok()?.into_iter().map(|member| member.wants);
            let members: Vec<Member> =
                names.into_iter().map(|name| Member { name, wants: conditions.next().flatten() }).collect();
            Member::write_list(&members)
        };
        let mut setup = self.clone();
        setup.cluster_mut().set(key, &value).ok()?;
        Some(setup.ranked())
    }

    /// Gives the nodes the names that they have in an earlier cluster, if both have separate roles. The settings form
    /// knows only how many there are.
    #[must_use]
    pub fn named_like(self, earlier: &Setup) -> Setup {
        let Some(mut config) = earlier.apart().and(self.apart()).cloned() else { return self };
        config.acceptors = earlier.names_for(Role::Acceptor, config.acceptors.len());
        config.learners = earlier.names_for(Role::Learner, config.learners.len());
        for (proposer, node) in config.proposers.iter_mut().zip(earlier.with_role(Role::Proposer)) {
            earlier.name(node).clone_into(&mut proposer.name);
        }
        if config.validate().is_ok() { Setup::Synod(config).ranked() } else { self }
    }

    /// Returns `count` names for a role: the present ones, and then unused ones that continue their numbering.
    fn names_for(&self, role: Role, count: usize) -> Vec<String> {
        let present: Vec<String> = self.with_role(role).map(|node| self.name(node).to_owned()).collect();
        let last = present.last().map_or("", String::as_str);
        let stem = last.trim_end_matches(|c: char| c.is_ascii_digit());
        let stem = if stem == last { role.key()[..1].to_uppercase() } else { stem.to_owned() };
        let numbered = (present.len() + 1..usize::MAX).map(|number| format!("{stem}{number}"));
        present
            .into_iter()
            .chain(numbered.filter(|name| self.node_named(name).is_none()))
            .take(count)
            .collect()
    }
}
