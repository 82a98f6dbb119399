//! One node: the library's `RawNode`, and a disk that is synced only when the library asks for it.
//! A restart is a loss of power, so it loses every write since the last sync.

use crate::api;
use crate::message::{encode, number_in, shown};
use crate::store::{Disk, Store, START_INDEX};
use json::{object, JsonValue};
use protobuf::Message as _;
use raft::eraftpb::{ConfChange, Entry, EntryType, HardState, Message, MessageType, Snapshot};
use raft::{Config, Progress, RawNode, ReadState, SnapshotStatus, StateRole, NO_LIMIT};
use std::collections::{hash_map::DefaultHasher, BTreeMap, BTreeSet};
use std::hash::{Hash, Hasher};
use std::mem;

#[derive(Clone, Copy, Default)]
pub struct Options {
    pub pre_vote: bool,
    pub check_quorum: bool,
}

#[derive(Clone, Copy)]
pub struct Setup {
    pub id: u64,
    pub node_count: u64,
    pub options: Options,
}

/// The messages and outputs of one command.
#[derive(Default)]
pub struct Effects {
    pub sent: Vec<JsonValue>,
    pub outputs: Vec<JsonValue>,
}

pub struct Node {
    pub raw: RawNode<Store>,
    setup: Setup,
    synced: Disk,
    /// Reads that have an index, and wait until this node has committed it.
    pub reads: Vec<ReadState>,
    /// The writes and syncs until a crash. At 0 the library runs on, but its work is discarded.
    pub writes_left: Option<u64>,
    /// The peers that were sent a snapshot, until the driver reports that to the library.
    snapshot_receivers: Vec<u64>,
    effects: Effects,
}

impl Node {
    pub fn start(setup: Setup, disk: Disk) -> Node {
        let Options { pre_vote, check_quorum } = setup.options;
        let config =
            Config { id: setup.id, pre_vote, check_quorum, max_size_per_msg: NO_LIMIT, ..Config::default() };
        let raw = api::start(&config, Store::new(disk.clone()));
        Node {
            raw,
            setup,
            synced: disk,
            reads: vec![],
            writes_left: None,
            snapshot_receivers: vec![],
            effects: Effects::default(),
        }
    }

    pub fn restart(&mut self) {
        *self = Node::start(self.setup, self.synced.clone());
    }

    fn store(&self) -> &Store {
        &self.raw.raft.raft_log.store
    }

    fn has_crashed(&self) -> bool {
        self.writes_left == Some(0)
    }

    /// Does all the work that the library has ready.
    pub fn settle(&mut self) -> Effects {
        while self.raw.has_ready() {
            api::handle_ready(self);
            for peer in mem::take(&mut self.snapshot_receivers) {
                self.raw.report_snapshot(peer, SnapshotStatus::Finish);
            }
        }
        let mut effects = mem::take(&mut self.effects);
        if self.has_crashed() {
            self.restart();
            self.settle();
            effects.outputs = vec![object! { restarted: true }];
        }
        effects.outputs.extend(self.take_reads());
        effects
    }

    pub fn send(&mut self, messages: Vec<Message>) {
        if self.has_crashed() {
            return;
        }
        for message in messages {
            if message.get_msg_type() == MessageType::MsgSnapshot {
                self.snapshot_receivers.push(message.get_to());
            }
            self.effects.sent.push(encode(&message));
        }
    }

    /// Writes one atomic batch. Each part may be empty.
    pub fn write(&mut self, snapshot: &Snapshot, entries: &[Entry], hard_state: Option<&HardState>) {
        let store = self.raw.mut_store();
        let has_snapshot = snapshot.get_metadata().get_index() > 0;
        if has_snapshot {
            store.install(snapshot);
            self.effects.outputs.push(object! { installed: store.applied - START_INDEX });
        }
        store.append(entries);
        if let Some(hard_state) = hard_state {
            store.disk.hard_state = hard_state.clone();
        }
        if has_snapshot || !entries.is_empty() || hard_state.is_some() {
            self.count_write();
        }
    }

    pub fn sync(&mut self) {
        if !self.has_crashed() {
            self.synced = self.store().disk.clone();
            self.count_write();
        }
    }

    fn count_write(&mut self) {
        self.writes_left = self.writes_left.map(|left| left.saturating_sub(1));
    }

    pub fn apply(&mut self, committed: Vec<Entry>) {
        for entry in committed {
            if entry.get_entry_type() == EntryType::EntryConfChange {
                // The commit index must be durable, or a restart would bring back an earlier configuration.
                self.sync();
                let mut change = ConfChange::new();
                change.merge_from_bytes(entry.get_data()).unwrap();
                if let Some(members) = api::apply_conf_change(&mut self.raw, &change) {
                    self.raw.mut_store().members = members;
                }
            }
            self.raw.mut_store().applied = entry.get_index();
        }
    }

    /// Removes the reads whose index is committed, and returns them as outputs.
    fn take_reads(&mut self) -> Vec<JsonValue> {
        let committed = self.raw.raft.raft_log.committed;
        let (done, waiting): (Vec<_>, _) = self.reads.drain(..).partition(|read| read.index <= committed);
        self.reads = waiting;
        done.iter()
            .map(|read| object! { read: number_in(&read.request_ctx), index: read.index - START_INDEX })
            .collect()
    }

    pub fn view(&self) -> JsonValue {
        let raft = &self.raw.raft;
        let (voters, learners) = api::members(&self.store().members);
        let mut view = object! {
            term: raft.term,
            role: format!("{:?}", raft.state).to_lowercase(),
            commit: raft.raft_log.committed - START_INDEX,
            log: shown(&self.store().disk.entries),
            snapshot: self.store().disk.compacted - START_INDEX,
            voters: voters,
            learners: learners,
        };
        if raft.state == StateRole::Leader {
            view["match"] = self.by_peer(|peer| peer.matched.saturating_sub(START_INDEX));
            view["next"] = self.by_peer(|peer| peer.next_idx.saturating_sub(START_INDEX).max(1));
        }
        view
    }

    fn by_peer(&self, index_of: fn(&Progress) -> u64) -> JsonValue {
        let one = |id| self.raw.raft.prs().get(id).filter(|_| id != self.setup.id).map(index_of).into();
        JsonValue::Array((1..=self.setup.node_count).map(one).collect())
    }

    /// Rust has no reflection, so this lists the library's fields by hand. The other fields are of three kinds:
    /// - settings, and state for joint consensus and requested snapshots, which this driver never changes;
    /// - the heartbeat timer and the random election timeout, which matter only to `tick`, and the driver never ticks;
    /// - the queues and bookkeeping of `Ready`, which hold no pending work after `settle`.
    pub fn digest(&self) -> String {
        let raft = &self.raw.raft;
        let mut hasher = DefaultHasher::new();
        for disk in [&self.store().disk, &self.synced] {
            let entries: Vec<_> = disk.entries.iter().map(|entry| entry.write_to_bytes().unwrap()).collect();
            (disk.hard_state.write_to_bytes().unwrap(), entries).hash(&mut hasher);
            (disk.compacted, api::members(&disk.members)).hash(&mut hasher);
        }
        (api::members(&self.store().members), self.writes_left).hash(&mut hasher);
        (raft.lead_transferee, raft.election_elapsed, raft.promotable()).hash(&mut hasher);
        let progress: BTreeMap<_, _> = raft.prs().iter().collect();
        let unconfirmed_reads: Vec<_> = (raft.read_only.read_index_queue.iter())
            .map(|context| &raft.read_only.pending_read_index[context])
            .map(|read| (read.req.write_to_bytes().unwrap(), read.index, BTreeSet::from_iter(&read.acks)))
            .collect();
        let election = (raft.term, raft.vote, raft.state, raft.leader_id, api::votes(raft));
        let log = (raft.raft_log.committed, raft.raft_log.applied, raft.pending_conf_index);
        format!("{:?}", (election, log, progress, unconfirmed_reads, &self.reads)).hash(&mut hasher);
        format!("{:x}", hasher.finish())
    }
}
