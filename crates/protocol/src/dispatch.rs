//! The macro behind the registry.

/// Takes `Variant: module::NodeType` for each protocol. The module must also export `Config`, `Message` and `Rule`.
/// `+ Variant(Message)` adds the messages of a protocol that extends another.
macro_rules! protocols {
    ($($(#[$doc:meta])* $variant:ident: $module:ident::$node:ident $(+ $extra:ident($message:ty))?,)*) => {
        /// A cluster: a protocol with its nodes and options.
        #[derive(Clone, Debug, PartialEq, Eq, Hash)]
        pub enum Setup { $($(#[$doc])* $variant($module::Config),)* }

        /// A node of any protocol.
        #[derive(Clone, Debug, PartialEq, Eq, Hash)]
        pub enum Node { $($(#[$doc])* $variant($module::$node),)* }

        /// A message of any protocol.
        #[derive(Clone, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
        pub enum Message { $($(#[$doc])* $variant($module::Message),)*
            $($($extra($message),)?)* }

        /// A rule that a handler applied.
        #[derive(Clone, Debug, PartialEq, Eq, Hash)]
        pub enum Rule { $($(#[$doc])* $variant($module::Rule),)* }

        $(
            conversions!(Message::$variant($module::Message));
            conversions!(Rule::$variant($module::Rule));
            $(conversions!(Message::$extra($message));)?
        )*

        impl Setup {
            /// The default cluster for one of [`Setup::KEYS`].
            pub fn usual(key: &str) -> Option<Setup> {
                $(
                    if let Some(config) = $module::Config::usual(key) {
                        return Some(Setup::$variant(config));
                    }
                )*
                None
            }

            /// The cluster's nodes, quorums and settings.
            pub fn cluster(&self) -> &dyn Cluster {
                match self { $(Setup::$variant(config) => config,)* }
            }

            /// The cluster, for changing its settings.
            pub fn cluster_mut(&mut self) -> &mut dyn Cluster {
                match self { $(Setup::$variant(config) => config,)* }
            }

            /// The initial state of each node, by id.
            pub fn start(&self) -> Vec<Node> {
                match self {
                    $(Setup::$variant(config) => $module::$node::start(config).into_iter().map(Node::$variant).collect(),)*
                }
            }
        }

        impl Message {
            pub(super) fn inner(&self) -> &dyn ProtocolMessage {
                match self {
                    $(Message::$variant(message) => message,)*
                    $($(Message::$extra(message) => message,)?)*
                }
            }
        }

        impl Rule {
            pub(super) fn inner(&self) -> &dyn Cited {
                match self { $(Rule::$variant(rule) => rule,)* }
            }

            /// The keys of every protocol's rules.
            pub fn keys() -> impl Iterator<Item = &'static str> {
                [$($module::Rule::KEYS),*].into_iter().flatten().copied()
            }
        }

        /// Evaluates an expression on the protocol's own node type.
        macro_rules! with_node {
            ($any:expr, |$inner:ident| $body:expr) => {
                match $any {
                    $(Node::$variant($inner) => $body,)*
                }
            };
        }

        /// Like `with_node!`, and also binds the node's context.
        macro_rules! with_context {
            ($any:expr, $setup:expr, $me:expr, |$inner:ident, $context:ident| $body:expr) => {
                match ($any, $setup) {
                    $((Node::$variant($inner), Setup::$variant(config)) => {
                        let $context = Context { config, me: $me };
                        $body
                    })*
                    _ => unreachable!("a node runs in a cluster of its own protocol"),
                }
            };
        }
    };
}

/// Converts between an enum and the type that one of its variants wraps.
macro_rules! conversions {
    ($outer:ident::$variant:ident($inner:ty)) => {
        impl From<$inner> for $outer {
            fn from(inner: $inner) -> Self {
                $outer::$variant(inner)
            }
        }

        impl<'a> TryFrom<&'a $outer> for &'a $inner {
            type Error = ();

            fn try_from(outer: &'a $outer) -> Result<Self, ()> {
                if let $outer::$variant(inner) = outer { Ok(inner) } else { Err(()) }
            }
        }
    };
}
