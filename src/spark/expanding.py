"""
The Spark tasks of a search. Each Python worker passes opaque blocks to one Node.js process, which expands and merges
them. That process exits at the end of its input, so it also exits when Spark kills the worker.

Both sides write frames: two little-endian lengths, JSON, and bytes. The Node.js process requests each input frame, so
that neither side blocks on a full pipe.
"""

from __future__ import annotations

import gc
import json
import os
import socket
import struct
import subprocess
import sys
import zipimport
from collections.abc import Iterable, Iterator
from io import BufferedIOBase
from typing import IO, Any

from pyspark import Accumulator, AccumulatorParam, SparkFiles

# A JSON object. The TypeScript files in this folder declare its fields.
Json = dict[str, Any]

# The head and the bytes of a message.
Frame = tuple[Json, bytes]

# A partition, and a block of its states.
StoredRow = tuple[int, bytes]

# A partition, the kind of the row, and its bytes.
ShuffledRow = tuple[int, tuple[int, bytes]]

# The marks of a block's states, and the block.
Marked = tuple[bytes, bytes]

# The directory into which Spark unpacks dscheck. The files of each search are in a directory next to it.
PACKAGE = "dscheck-package"

# The exit code of shells and of the Linux loader if a program or one of its libraries is missing.
NOT_STARTED = 127

# The stack size of a worker thread, in KiB. With less, a recursive operator could work in memory and overflow here.
STACK = "--stack-size=3904"

# The kinds of rows. A row is (partition, (kind, bytes)). Each partition receives its KNOWN rows last.
REPORT, FAILED, FOUND, KNOWN = range(4)

LENGTHS = struct.Struct("<II")

# The state count and the marker of a block; see state-block.ts. The marker is negative, except in format 1.
BLOCK_HEAD = struct.Struct("<Ii")


class ByPartition(AccumulatorParam):
    """Collects one value for each partition. A repeated task replaces its value, so nothing is counted twice."""

    def zero(self, value: dict[int, Json]) -> dict[int, Json]:
        return {}

    def addInPlace(self, collected: dict[int, Json], more: dict[int, Json]) -> dict[int, Json]:
        collected.update(more)
        return collected


def write_frame(stream: IO[bytes] | BufferedIOBase, head: Json, data: bytes = b"") -> None:
    text = json.dumps(head).encode()
    stream.write(LENGTHS.pack(len(text), len(data)))
    stream.write(text)
    stream.write(data)
    stream.flush()


def read_frame(stream: IO[bytes] | BufferedIOBase) -> Frame | None:
    """Returns the head and the bytes of the next frame, or None if the other side has ended."""
    lengths = stream.read(LENGTHS.size)
    if len(lengths) < LENGTHS.size:
        return None
    text, data = LENGTHS.unpack(lengths)
    return json.loads(stream.read(text)), stream.read(data)


_process: subprocess.Popen[bytes] | None = None
_search: str | None = None


def _end() -> None:
    global _process
    if _process is not None:
        _process.kill()
        _process.wait()
        _process = None


def _forget_archives() -> None:
    """
    Before each task Python looks for new modules and rereads the index of Spark's own archives, which takes longer than
    many tasks. An archive that is dropped from the cache is reopened only for an import. Archives that the user added
    to the session stay in the cache, because they may have changed.
    """
    added = SparkFiles.getRootDirectory()
    for path, finder in list(sys.path_importer_cache.items()):
        if isinstance(finder, zipimport.zipimporter) and not path.startswith(added):
            del sys.path_importer_cache[path]


def _started(search: str) -> subprocess.Popen[bytes]:
    global _process, _search
    _forget_archives()
    has_ended = _process is not None and _process.poll() is not None
    if _search != search or has_ended:
        _end()
    if _process is None:
        root = SparkFiles.getRootDirectory()
        package = os.path.join(root, PACKAGE)
        program = os.path.join(package, "dist", "spark", "expanding-program.js")
        node = os.path.join(package, "node")
        # Spark unpacks files without their permissions.
        os.chmod(node, 0o755)
        command = [node, STACK, program, os.path.join(root, search)]
        _process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        _search = search
        # Spark collects Python's garbage after each task. Exempt the loaded modules, which take most of that time.
        gc.freeze()
    return _process


def _answers(search: str, task: Json, given: Iterator[Frame]) -> Iterator[Frame]:
    """Yields the answers to a task. `search` names the search's directory; `given` yields the input frames."""
    process = _started(search)
    assert process.stdin is not None and process.stdout is not None
    is_done = False
    try:
        write_frame(process.stdin, task)
        while not is_done:
            frame = read_frame(process.stdout)
            if frame is None:
                code = process.wait()
                why = "Node.js cannot start there; see --node" if code == NOT_STARTED else "no error message"
                raise RuntimeError(f"the dscheck process on a Spark executor exited with code {code}: {why}")
            head, data = frame
            if "next" in head:
                write_frame(process.stdin, *next(given, ({"end": True}, b"")))
                continue
            if "error" in head:
                raise RuntimeError(head["error"])
            is_done = "done" in head
            yield head, data
    finally:
        # If the task was abandoned, end the Node.js process, because it is still in the middle of the protocol.
        if not is_done:
            _end()


def expand(search: str, blocks: Iterable[bytes], level: Json, partitions: int) -> Iterator[ShuffledRow]:
    """Yields blocks of successors keyed by partition, and a report with the counts."""
    task = {"do": "expand", "level": level, "partitions": partitions}
    for head, data in _answers(search, task, (({}, block) for block in blocks)):
        if "done" in head:
            yield 0, (REPORT, json.dumps(head["done"]).encode())
            if head["done"]["failure"] is not None:
                yield from ((partition, (FAILED, b"")) for partition in range(partitions))
        else:
            yield head["partition"], (FOUND, data)


def try_reading(path: str) -> list[Json]:
    """Returns this machine's failure to read a file, if any. After an error, Spark would try another machine."""
    try:
        with open(path, "rb") as file:
            file.read()
    except OSError as error:
        return [{"host": socket.gethostname(), "why": error.strerror}]
    return []


def as_known(search: str, rows: Iterable[StoredRow]) -> Iterator[ShuffledRow]:
    """Yields the rows of a stored level as input for `merge`."""
    _forget_archives()
    for partition, block in rows:
        _, marker = BLOCK_HEAD.unpack_from(block)
        if marker >= 0:
            [(_, block), _] = _answers(search, {"do": "convert"}, iter([({}, block)]))
        yield partition, (KNOWN, block)


def merge(
    search: str, partition: int, rows: Iterable[ShuffledRow], summaries: Accumulator[dict[int, Json]]
) -> Iterator[StoredRow]:
    """Yields a partition's rows of the next level: the successors not seen before. Adds its counts to `summaries`."""
    summary: Json = {"states": 0, "known": 0, "counted": [], "failed": False}

    def given() -> Iterator[Frame]:
        for _, (kind, data) in rows:
            if kind == REPORT:
                summary["counted"].append(json.loads(data))
                continue
            if kind == FAILED:
                summary["failed"] = True
                continue
            if kind == KNOWN:
                summary["known"] += BLOCK_HEAD.unpack_from(data)[0]
            yield {"known": kind == KNOWN}, data

    for head, data in _answers(search, {"do": "merge"}, given()):
        if "done" not in head:
            summary["states"] += head["states"]
            yield partition, data
    summaries.add({partition: summary})


def totals(summaries: dict[int, Json], partitions: int) -> Json:
    """Returns the counts of a level, given the summaries of `merge` by partition."""
    if len(summaries) != partitions:
        raise RuntimeError("the counts of a task were lost; run the same command again to resume")
    # Partitions may read different attempts of a task. If only one attempt failed, its readers lack successors.
    if not summaries[0]["failed"] and any(summary["failed"] for summary in summaries.values()):
        raise RuntimeError("one attempt of a repeated task failed, probably at --max-memory; run again to resume")
    return {
        "states": sum(summary["states"] for summary in summaries.values()),
        "known": sum(summary["known"] for summary in summaries.values()),
        "counted": summaries[0]["counted"],
    }


def mark(search: str, blocks: Iterable[bytes], level: Json, target: int, above: list[Marked]) -> Iterator[Marked]:
    """Yields a level's marks and states on shortest paths to a finding. `above` is the result for the next level."""

    def given() -> Iterator[Frame]:
        for marks, block in above:
            yield {"marks": len(marks)}, marks + block
        yield {"end": True}, b""
        for block in blocks:
            yield {}, block

    task = {"do": "mark", "level": level, "target": target}
    for head, data in _answers(search, task, given()):
        if "done" not in head:
            yield data[: head["marks"]], data[head["marks"] :]
