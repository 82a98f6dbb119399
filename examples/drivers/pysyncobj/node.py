"""One PySyncObj node. The clock stands still, so a timer input moves the timer's deadline into the past.

The library's log starts with a fixed entry at index 1. The view omits that entry, so its indexes are lower by one.
"""
import marshal
import pickle
import sys

from pysyncobj import FAIL_REASON, SyncObj, SyncObjConf, replicated
from pysyncobj.node import Node
from pysyncobj.syncobj import _COMMAND_TYPE

from environment import Disk
from links import Links

PRIVATE = "_SyncObj__"
ROLES = ["follower", "candidate", "leader"]
MARSHAL_VERSION = 2  # Later versions encode equal messages differently if they share objects.
# These fields never change. RaftNode.state() adds the changing fields of the transport.
NOT_IN_DIGEST = {"_poller", "_methodToID", "_idToMethod"} | {
    PRIVATE + name for name in ("conf", "transport", "nodeClass", "properies")
}


def peer(number):
    return Node(str(number))


def shown_entry(entry):
    command, _, term = entry
    if command[0] != _COMMAND_TYPE.REGULAR:
        return {"term": term, "value": None}
    _, (value,) = pickle.loads(command[1:])
    return {"term": term, "value": value}


class Replica(SyncObj):
    """The state machine lists all applied entries, so that the view can show them after a compaction."""

    def __init__(self, me, others, links):
        conf = SyncObjConf(autoTick=False, dynamicMembershipChange=True, journalFile="journal")
        super().__init__(me, others, conf, nodeClass=Node, transport=links)
        self.applied = []

    @replicated
    def write(self, value):
        """The method below records the value, because it also sees the library's own entries."""

    def _SyncObj__doApplyCommand(self, command):
        entry = shown_entry(self._SyncObj__getEntries(self.raftLastApplied + 1, 1)[0])
        self.applied.append((entry["term"], entry["value"]))
        return super()._SyncObj__doApplyCommand(command)


class RaftNode:
    def __init__(self, reset, flags):
        if reset.get("learners"):
            sys.exit("this driver has no learners; remove --set learners")
        self.flags = flags
        self.me = reset["node"]
        self.all = range(1, reset["nodes"] + 1)
        self.first_voters = reset.get("voters", self.all)
        self.sent, self.outputs = [], []
        self.start_from({})

    def get(self, field):
        return getattr(self.raft, PRIVATE + field)

    def expire(self, deadline):
        setattr(self.raft, PRIVATE + deadline, 0)

    def start_from(self, files):
        self.disk = Disk(files)
        self.disk.mount()
        self.links = Links(self.send)
        others = [peer(number) for number in self.first_voters if number != self.me]
        self.raft = Replica(peer(self.me), others, self.links)
        for node in others:
            self.links.addNode(node)
        if "dump" in files:
            self.get("loadDumpFile")(clearJournal=False)
        self.raft.doTick()

    def input(self, name, argument):
        INPUTS[name](self, argument)
        self.finish_step()

    def deliver(self, sender, shown):
        message = marshal.loads(bytes.fromhex(shown["wire"]))
        if self.flags.drop_old_answers and shown.get("sentInTerm") not in (None, self.raft._getTerm()):
            return
        if self.flags.skip_old_snapshots and shown.get("snapshot") == "end" and self.has_entry(*shown["last"]):
            return
        if self.flags.no_commit_in_chunks and shown.get("snapshot") == "chunk":
            message["commit_index"] = 0
        old_dump = self.disk.files.get("dump")
        self.links.receive(peer(sender), message)
        if self.disk.files.get("dump") is not old_dump:
            self.output({"installed": self.raft.raftLastApplied - 1})
        self.finish_step()

    def has_entry(self, index, term):
        return index <= self.raft.raftLastApplied or any(entry[1:] == (index, term) for entry in self.get("raftLog")[:])

    def finish_step(self):
        # A compaction takes two ticks.
        self.raft.doTick()
        self.raft.doTick()
        if self.disk.files_at_crash is not None:
            self.start_from(self.disk.files_at_crash)
            self.output({"restarted": True})

    def send(self, node, message):
        if self.disk.files_at_crash is not None:
            return
        shown = {name: value for name, value in message.items() if isinstance(value, (int, str))}
        if "entries" in message:
            shown["entries"] = [shown_entry(entry) for entry in message["entries"]]
        if message.get("serialized"):
            _, _, is_last = message["serialized"]
            shown["snapshot"] = "end" if is_last else "chunk"
            shown["last"] = self.get("raftLog")[1][1:]  # The index and term of the snapshot's last entry.
        if message["type"] == "next_node_idx":
            shown["sentInTerm"] = self.raft._getTerm()
        self.sent.append({**shown, "to": int(node.id), "wire": marshal.dumps(message, MARSHAL_VERSION).hex()})

    def output(self, output):
        if self.disk.files_at_crash is None:
            self.outputs.append(output)

    def propose(self, value):
        def on_result(_, error):
            if error == FAIL_REASON.SUCCESS:
                self.output({"write": value})

        on_result.value = value  # The digest sees a function's attributes, but not its closure.
        self.raft.write(value, callback=on_result)
        self.replicate()

    def change_members(self, change, number):
        unapplied = self.get("getEntries")(self.raft.raftLastApplied + 1)
        if self.flags.one_change and any(command[0] == _COMMAND_TYPE.MEMBERSHIP for command, _, _ in unapplied):
            return
        change(peer(number))
        self.replicate()

    def replicate(self):
        """The library appends a command at the next tick, and sends it with the next heartbeat."""
        self.raft.doTick()
        self.expire("newAppendEntriesTime")

    def time_out(self, _):
        # Without a connection the library would start the election later, in the step of another input.
        if self.get("connectedToAnyone")():
            self.expire("raftElectionDeadline")

    def step_down(self, _):
        times = self.get("lastResponseTime")
        times.update(dict.fromkeys(times, 0))

    def crash_after(self, writes):
        self.disk.writes_until_crash = writes

    def view(self):
        journal = self.get("raftLog")[:]
        _, first_index, _ = journal[0]
        compacted = [{"term": term, "value": value} for term, value in self.raft.applied[: first_index - 1]]
        log = compacted + [shown_entry(entry) for entry in journal[1:]]
        voters = [int(node.id) for node in self.get("otherNodes")]
        if self.me in self.first_voters or log:  # A new node waits until a leader contacts it.
            voters.append(self.me)
        return {
            "term": self.raft._getTerm(),
            "role": ROLES[self.get("raftState")],
            "commit": self.raft.raftCommitIndex - 1,
            "log": log,
            "snapshot": len(compacted),
            "voters": sorted(voters),
            "match": self.shown_indexes("raftMatchIndex"),
            "next": self.shown_indexes("raftNextIndex"),
        }

    def shown_indexes(self, field):
        if not self.raft._isLeader():
            return None
        indexes = {int(node.id): max(0, index - 1) for node, index in self.get(field).items()}
        return [indexes.get(number) for number in self.all]

    def state(self):
        fields = {name: value for name, value in vars(self.raft).items() if name not in NOT_IN_DIGEST}
        return fields, self.disk, self.links.members, self.links.closed


INPUTS = {
    "timeout": RaftNode.time_out,
    "heartbeat": lambda node, _: node.expire("newAppendEntriesTime"),
    "stepDown": RaftNode.step_down,
    "saveCommit": lambda node, _: node.get("raftLog").onOneSecondTimer(),
    "propose": RaftNode.propose,
    "snapshot": lambda node, _: node.raft.forceLogCompaction(),
    "add": lambda node, number: node.change_members(node.raft.addNodeToCluster, number),
    "remove": lambda node, number: node.change_members(node.raft.removeNodeFromCluster, number),
    "disconnect": lambda node, number: node.links.disconnect(peer(number)),
    "connect": lambda node, number: node.links.connect(peer(number)),
    "restart": lambda node, _: node.start_from(node.disk.files),
    "crashAfter": RaftNode.crash_after,
}
if hasattr(SyncObj, "transferLeadership"):
    INPUTS["transfer"] = lambda node, number: node.raft.transferLeadership(peer(number))
