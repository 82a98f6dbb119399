"""Unchanged PySyncObj nodes with real files and the real clock. Links are ordered queues, and the caller ticks the nodes."""
import collections
import tempfile
import time

from pysyncobj import FAIL_REASON, SyncObj, SyncObjConf, replicated
from pysyncobj.node import Node
from pysyncobj.transport import Transport

HEARTBEAT_SECONDS = 0.05
ELECTION_SECONDS = 0.2


class Link(Transport):
    def __init__(self, name, queues):
        super().__init__(None, None, None)
        self.name, self.queues = name, queues

    def send(self, node, message):
        self.queues[self.name, node.id].append(message)
        return True


class Values(SyncObj):
    def __init__(self, me, others, conf, link):
        super().__init__(me, others, conf, nodeClass=Node, transport=link)
        self.values = []

    @replicated
    def add(self, value):
        self.values.append(value)


class Cluster:
    """A node's name is one letter, so a string names several nodes."""

    def __init__(self, names):
        self.names = names
        self.directory = tempfile.TemporaryDirectory()
        self.queues = collections.defaultdict(collections.deque)
        self.nodes, self.links, self.acknowledged = {}, {}, []
        for name in names:
            self.start(name)

    def start(self, name):
        """Starts a node from its files."""
        conf = SyncObjConf(
            autoTick=False,
            useFork=False,
            dynamicMembershipChange=True,
            appendEntriesPeriod=HEARTBEAT_SECONDS,
            raftMinTimeout=ELECTION_SECONDS - 0.01,
            raftMaxTimeout=ELECTION_SECONDS,
            journalFile=f"{self.directory.name}/{name}.journal",
            fullDumpFile=f"{self.directory.name}/{name}.dump",
        )
        others = [Node(other) for other in self.names if other != name]
        self.links[name] = Link(name, self.queues)
        self.nodes[name] = Values(Node(name), others, conf, self.links[name])
        self.nodes[name].doTick()
        for other in others:
            self.links[name]._onNodeConnected(other)

    def deliver(self, sender, receiver, count=None):
        queue = self.queues[sender, receiver]
        for _ in range(len(queue) if count is None else count):
            message = queue.popleft()
            if Node(sender) in self.nodes[receiver].otherNodes:  # The TCP transport disconnects a removed node.
                self.links[receiver]._onMessageReceived(Node(sender), message)

    def lose_messages(self):
        """All connections close, and open again."""
        self.queues.clear()

    def heartbeat(self, leader):
        time.sleep(HEARTBEAT_SECONDS)
        self.nodes[leader].doTick()

    def exchange(self, name, peers):
        for peer in peers:
            self.deliver(name, peer)
            self.deliver(peer, name)

    def replicate(self, leader, followers):
        for _ in range(5):
            self.exchange(leader, followers)
            self.heartbeat(leader)

    def campaign(self, candidate, voters):
        time.sleep(ELECTION_SECONDS)
        self.nodes[candidate].doTick()
        self.exchange(candidate, voters)
        assert self.nodes[candidate]._isLeader()

    def elect(self, candidate, voters):
        self.campaign(candidate, voters)
        self.replicate(candidate, voters)

    def write(self, leader, value):
        def on_result(_, error):
            if error == FAIL_REASON.SUCCESS:
                self.acknowledged.append(value)

        self.nodes[leader].add(value, callback=on_result)
        self.nodes[leader].doTick()

    def compact(self, name, ticks=2):
        self.nodes[name].forceLogCompaction()
        for _ in range(ticks):
            self.nodes[name].doTick()

    def lost_writes(self, leader, followers):
        """Commits one more write, and returns the acknowledged writes that the leader then lacks."""
        self.write(leader, "last")
        self.replicate(leader, followers)
        assert "last" in self.acknowledged
        return [value for value in self.acknowledged if value not in self.nodes[leader].values]
