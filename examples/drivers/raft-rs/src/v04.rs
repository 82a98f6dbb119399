//! The calls that differ between versions of the library, for version 0.4.

use crate::{node::Node, store::Store};
use raft::eraftpb::{ConfChange, ConfState};
use raft::{Config, Raft, RawNode};
use std::collections::BTreeMap;
use std::mem;

pub fn conf_state(voters: Vec<u64>, learners: Vec<u64>) -> ConfState {
    let mut state = ConfState::new();
    state.set_nodes(voters);
    state.set_learners(learners);
    state
}

/// Returns the voters and the learners.
pub fn members(state: &ConfState) -> (&[u64], &[u64]) {
    (state.get_nodes(), state.get_learners())
}

pub fn apply_conf_change(raw: &mut RawNode<Store>, change: &ConfChange) -> Option<ConfState> {
    Some(raw.apply_conf_change(change))
}

pub fn start(config: &Config, store: Store) -> RawNode<Store> {
    RawNode::new(config, store, vec![]).unwrap()
}

pub fn handle_ready(node: &mut Node) {
    let mut ready = node.raw.ready();
    node.write(&ready.snapshot, &ready.entries, ready.hs.as_ref());
    if ready.must_sync {
        node.sync();
    }
    node.reads.extend_from_slice(&ready.read_states);
    node.send(mem::take(&mut ready.messages));
    node.apply(ready.committed_entries.take().unwrap_or_default());
    node.raw.advance(ready);
}

pub fn votes(raft: &Raft<Store>) -> BTreeMap<&u64, &bool> {
    raft.votes.iter().collect()
}
