"""Replaces PySyncObj's clock, random numbers and files. The library's own FileJournal runs on the files in memory."""
import gzip
import pickle
from types import SimpleNamespace

from pysyncobj import journal, serializer, syncobj
from pysyncobj.node import Node


def make_deterministic():
    syncobj.monotonicTime = lambda: 1000.0
    syncobj.random = SimpleNamespace(random=lambda: 0.5)
    syncobj.createPoller = lambda kind: SimpleNamespace(poll=lambda seconds: None)
    gzip.time = SimpleNamespace(time=lambda: 0)  # A snapshot has a timestamp.
    Node.__hash__ = lambda node: int(node.id)  # The library iterates over sets of nodes.
    serializer.pickle.dump = dump_without_sharing


def dump_without_sharing(value, file):
    """Pickle writes a shared object only once, so equal snapshots would have different bytes."""
    pickler = pickle.Pickler(file, protocol=2)
    pickler.fast = True
    pickler.dump(value)


class Disk:
    """Every finished write survives, as when a process is killed. The library does not sync its writes."""

    def __init__(self, files):
        self.files = files
        self.writes_until_crash = None
        self.files_at_crash = None

    def write(self, name, content):
        self.files[name] = content
        if self.writes_until_crash is not None:
            self.writes_until_crash -= 1
            if self.writes_until_crash == 0:
                self.files_at_crash = dict(self.files)

    def mount(self):
        """Gives this disk to the next SyncObj that is created."""
        journal.ResizableFile = lambda name, defaultContent: JournalFile(self, defaultContent)
        journal.MetaStorer = lambda name: MetaFile(self)
        syncobj.Serializer = lambda *options: DumpFile(self, options)


class JournalFile:
    def __init__(self, disk, header):
        self.disk = disk
        self.content = disk.files.get("journal", header)

    def read(self, offset, size):
        return self.content[offset : offset + size]

    def write(self, offset, data):
        self.content = self.content[:offset] + data + self.content[offset + len(data) :]
        # A record counts only when the header points past it, so a crash between the two writes shows nothing new.
        if offset == journal.LAST_RECORD_OFFSET_OFFSET:
            self.content = self.content[: int.from_bytes(data, "little")]
            self.disk.write("journal", self.content)


class MetaFile:
    def __init__(self, disk):
        self.disk = disk

    def getMeta(self):
        return dict(self.disk.files.get("meta", {}))

    def storeMeta(self, meta):
        self.disk.write("meta", dict(meta))


class DumpFile(serializer.Serializer):
    """Without a file name, the library keeps its snapshot in a private field. Here that field is on the disk."""

    def __init__(self, disk, options):
        self.disk = disk
        super().__init__(*options)

    @property
    def _Serializer__inMemorySerializedData(self):
        return self.disk.files.get("dump")

    @_Serializer__inMemorySerializedData.setter
    def _Serializer__inMemorySerializedData(self, data):
        if data is not None:
            self.disk.write("dump", data)
