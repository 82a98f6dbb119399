"""PySyncObj's transport without sockets. Like its TCP transport, it has connections only to the members that it knows."""
from pysyncobj.transport import Transport


class Links(Transport):
    def __init__(self, on_send):
        super().__init__(None, None, None)
        self.on_send = on_send
        self.members = set()
        self.closed = set()

    def is_open(self, node):
        return node in self.members and node not in self.closed

    def send(self, node, message):
        if self.is_open(node):
            self.on_send(node, message)
        return self.is_open(node)

    def receive(self, node, message):
        if self.is_open(node):
            self._onMessageReceived(node, message)

    def addNode(self, node):
        self.members.add(node)
        self.report(node)

    def dropNode(self, node):
        self.members.discard(node)
        self.report(node)

    def connect(self, node):
        self.closed.discard(node)
        self.report(node)

    def disconnect(self, node):
        self.closed.add(node)
        self.report(node)

    def report(self, node):
        if self.is_open(node):
            self._onNodeConnected(node)
        else:
            self._onNodeDisconnected(node)
