//! The library's `Storage`. It hides compacted entries from the library, but keeps them as the state machine.

use protobuf::Message as _;
use raft::eraftpb::{ConfState, Entry, HardState, Message, Snapshot};
use raft::{RaftState, Result, Storage, StorageError};

/// Every node starts from a snapshot at this index, in term 1, which lists the members. (With an empty log, version
/// 0.4.3 would take each restart for a first start.) Views and outputs count entries from here; messages do not.
pub const START_INDEX: u64 = 1;

#[derive(Clone)]
pub struct Disk {
    pub hard_state: HardState,
    /// All entries after `START_INDEX`.
    pub entries: Vec<Entry>,
    /// The index of the last compacted entry.
    pub compacted: u64,
    /// The configuration at `compacted`.
    pub members: ConfState,
}

impl Disk {
    pub fn new(members: ConfState) -> Disk {
        let mut hard_state = HardState::new();
        hard_state.set_term(1);
        hard_state.set_commit(START_INDEX);
        Disk { hard_state, entries: vec![], compacted: START_INDEX, members }
    }
}

pub struct Store {
    /// All writes, including those that are not synced.
    pub disk: Disk,
    pub applied: u64,
    /// The configuration at `applied`.
    pub members: ConfState,
}

fn position(index: u64) -> usize {
    (index - START_INDEX - 1) as usize
}

impl Store {
    pub fn new(disk: Disk) -> Store {
        Store { applied: disk.compacted, members: disk.members.clone(), disk }
    }

    pub fn append(&mut self, entries: &[Entry]) {
        if let Some(first) = entries.first() {
            self.disk.entries.splice(position(first.get_index()).., entries.iter().cloned());
        }
    }

    pub fn compact(&mut self) {
        self.disk.compacted = self.applied;
        self.disk.members = self.members.clone();
    }

    pub fn install(&mut self, snapshot: &Snapshot) {
        let mut content = Message::new();
        content.merge_from_bytes(snapshot.get_data()).unwrap();
        self.disk.entries = content.take_entries().into_vec();
        self.applied = snapshot.get_metadata().get_index();
        self.members = snapshot.get_metadata().get_conf_state().clone();
        self.compact();
    }
}

impl Storage for Store {
    fn initial_state(&self) -> Result<RaftState> {
        Ok(RaftState { hard_state: self.disk.hard_state.clone(), conf_state: self.disk.members.clone() })
    }

    /// The driver configures no limit of size.
    fn entries(
        &self,
        low: u64,
        high: u64,
        #[cfg(feature = "v04")] _max_size: u64,
        #[cfg(not(feature = "v04"))] _max_size: impl Into<Option<u64>>,
        #[cfg(feature = "v07")] _context: raft::GetEntriesContext,
    ) -> Result<Vec<Entry>> {
        if low <= self.disk.compacted {
            return Err(StorageError::Compacted.into());
        }
        Ok(self.disk.entries[position(low)..position(high)].to_vec())
    }

    fn term(&self, index: u64) -> Result<u64> {
        if index < self.disk.compacted {
            return Err(StorageError::Compacted.into());
        }
        if index == START_INDEX {
            return Ok(1);
        }
        Ok(self.disk.entries.get(position(index)).ok_or(StorageError::Unavailable)?.get_term())
    }

    fn first_index(&self) -> Result<u64> {
        Ok(self.disk.compacted + 1)
    }

    fn last_index(&self) -> Result<u64> {
        Ok(START_INDEX + self.disk.entries.len() as u64)
    }

    /// Takes a new snapshot, because a new member refuses an older one that does not list it.
    fn snapshot(
        &self,
        #[cfg(not(feature = "v04"))] _request_index: u64,
        #[cfg(feature = "v07")] _to: u64,
    ) -> Result<Snapshot> {
        // A message serves as the encoding of a list of entries.
        let mut content = Message::new();
        content.set_entries(self.disk.entries[..position(self.applied + 1)].to_vec().into());
        let mut snapshot = Snapshot::new();
        snapshot.set_data(content.write_to_bytes()?.into());
        snapshot.mut_metadata().set_index(self.applied);
        snapshot.mut_metadata().set_term(self.term(self.applied)?);
        snapshot.mut_metadata().set_conf_state(self.members.clone());
        Ok(snapshot)
    }
}
