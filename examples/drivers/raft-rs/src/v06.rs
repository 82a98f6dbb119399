//! The calls that differ between versions of the library, for versions 0.6 and 0.7.

use crate::{node::Node, store::Store};
use raft::eraftpb::{ConfChange, ConfState, Snapshot};
use raft::{Config, Raft, RawNode};
use std::collections::BTreeMap;

pub fn conf_state(voters: Vec<u64>, learners: Vec<u64>) -> ConfState {
    ConfState::from((voters, learners))
}

/// Returns the voters and the learners.
pub fn members(state: &ConfState) -> (&[u64], &[u64]) {
    (state.get_voters(), state.get_learners())
}

/// Returns nothing if the library refuses the change, such as the removal of the last voter.
pub fn apply_conf_change(raw: &mut RawNode<Store>, change: &ConfChange) -> Option<ConfState> {
    let mut state = raw.apply_conf_change(change).ok()?;
    state.voters.sort();
    state.learners.sort();
    Some(state)
}

pub fn start(config: &Config, store: Store) -> RawNode<Store> {
    RawNode::new(config, store, &slog::Logger::root(slog::Discard, slog::o!())).unwrap()
}

pub fn handle_ready(node: &mut Node) {
    let mut ready = node.raw.ready();
    // A leader may send entries before it has written them.
    node.send(ready.take_messages());
    node.write(ready.snapshot(), ready.entries(), ready.hs());
    if ready.must_sync() {
        node.sync();
    }
    node.reads.extend(ready.take_read_states());
    node.send(ready.take_persisted_messages());
    node.apply(ready.take_committed_entries());
    let mut rest = node.raw.advance(ready);
    if rest.commit_index().is_some() {
        // The library does not require a sync for a new commit index.
        node.write(&Snapshot::new(), &[], Some(&node.raw.raft.hard_state()));
    }
    node.send(rest.take_messages());
    node.apply(rest.take_committed_entries());
    node.raw.advance_apply();
}

pub fn votes(raft: &Raft<Store>) -> BTreeMap<&u64, &bool> {
    raft.prs().votes().iter().collect()
}
