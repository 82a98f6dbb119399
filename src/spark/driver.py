"""
The Spark driver of a search. It executes the requests that `dscheck spark` sends through a socket, until the socket is
closed. All decisions are made by dscheck.

A level is a directory of pickled rows, each with a partition and a block of states. Expanding a level reads it and all
earlier levels, and writes the next. A level is valid once it is listed in `committed`; writing it again is harmless.

Each level is one Spark job on RDDs. Spark SQL would take longer to plan a level than most levels take to expand.
"""

from __future__ import annotations

import math
import os
import socket
import sys
import tarfile
import tempfile
import threading
import time
import uuid
from collections.abc import Iterable, Sequence

from pyspark import RDD, SparkConf, SparkContext, SparkFiles
from pyspark.sql import SparkSession

import expanding
import storage_claim
import storage_files
from expanding import Frame, Json, Marked, ShuffledRow, StoredRow
from storage_claim import Claim
from storage_files import JavaObject, StorageFiles

# A task expands at least this many states, if the level has them.
EXPANDED_MIN = 256

# A task shuffles at least this many known states, if there are that many.
SHUFFLED_MIN = 2**20

# This many runs of known levels are joined into a longer run.
RUNS_JOINED = 8

# An idle task outlasts the counting of executors (setup/executors.ts).
IDLE_SECONDS = 120

PARQUET_SCHEMA = "partition int, block binary"

# The driver tests this often whether dscheck still runs.
WATCH_SECONDS = 1

# The property by which Spark cancels the jobs of a thread.
JOB_GROUP = "spark.jobGroup.id"


def partition_of(key: int) -> int:
    """Spark treats two RDDs as partitioned alike only if they were given the same function object."""
    return key


def runs_of(level_count: int) -> list[range]:
    """Divides the first levels into a few ranges. Most of the ranges stay the same when a level is added."""
    runs, end, length = [], level_count, 1
    while end > 0:
        if end % (length * RUNS_JOINED) == 0:
            length *= RUNS_JOINED
        else:
            runs.append(range(end - length, end))
            end -= length
    return runs


def commit_file(depth: int) -> str:
    return f"committed/{depth:06d}"


def last_commit(storage: StorageFiles) -> Json | None:
    """Returns the commit of the deepest level, or None."""
    depths = [int(name) for name in storage.times_in("committed") if name.isdigit()]
    return storage.read(commit_file(max(depths))) if depths else None


def is_closed(connection: socket.socket) -> bool:
    """Returns whether the other side has ended. It neither waits nor takes any bytes."""
    try:
        return connection.recv(1, socket.MSG_PEEK | socket.MSG_DONTWAIT) == b""
    except BlockingIOError:
        return False
    except ConnectionError:
        return True


class Driver:
    def __init__(self, asked: Json) -> None:
        # Under this condition, PySpark refuses to create a SparkContext, but only after it has started Java.
        if "SPARK_CONNECT_MODE_ENABLED" in os.environ and "SPARK_LOCAL_REMOTE" not in os.environ:
            raise RuntimeError("this session uses Spark Connect, which has no RDDs; use a classic session")
        # SparkConf has the settings of spark-submit only once Python is connected to Java.
        SparkContext._ensure_initialized()
        settings = SparkConf().setAppName(asked["name"])
        # One host may hold a whole run of known levels. Spark would make all tasks that read the run wait for that host.
        settings.setIfMissing("spark.shuffle.reduceLocality.enabled", "false")
        self.context = SparkContext.getOrCreate(settings)
        self.context.setLogLevel("ERROR")
        self.idle_job: JavaObject | None = None
        self.claim: Claim | None = None
        self.send_package(asked)
        self.job_group = f"dscheck-{uuid.uuid4()}"
        self.job_group_before = self.context.getLocalProperty(JOB_GROUP)
        self.context.setLocalProperty(JOB_GROUP, self.job_group)

    def watch(self, connection: socket.socket, ended: threading.Event) -> None:
        """
        Runs in its own thread, because a level may take hours. Renews the claim while dscheck runs. Once dscheck has
        ended, it cancels the level, which would otherwise write into the storage of the command that continues.
        """
        while not ended.wait(WATCH_SECONDS):
            claim = self.claim
            if is_closed(connection):
                self.context.cancelJobGroup(self.job_group)
            elif claim is not None:
                claim.renew()

    def close(self) -> None:
        """Leaves nothing behind in the user's session, even after an interrupted command."""
        self.context.setLocalProperty(JOB_GROUP, self.job_group_before)
        self.demand(0)
        self.unlock()

    def send_package(self, asked: Json) -> None:
        """Sends dscheck, unless an earlier command in this session has. Executors cannot replace it."""
        archive = f"{expanding.PACKAGE}-{asked['build']}"
        sent = self.context._jsc.sc().listArchives().mkString(" ")
        if archive in sent:
            return
        if "/" + expanding.PACKAGE in sent:
            raise RuntimeError("this session has run another build of dscheck or Node.js; restart the session")
        for module in (expanding.__file__, storage_files.__file__, storage_claim.__file__, os.path.abspath(__file__)):
            self.context.addPyFile(module)
        self.send(archive, expanding.PACKAGE, asked["files"])

    def send(self, name: str, directory: str, files: Iterable[tuple[str, str]]) -> None:
        """Sends files as an archive. Every new executor fetches it, so it must exist until the session ends."""
        archive = os.path.join(tempfile.mkdtemp(dir=SparkFiles.getRootDirectory()), name + ".tar")
        with tarfile.open(archive, "w", format=tarfile.GNU_FORMAT) as tar:
            for file, name_there in files:
                tar.add(os.path.realpath(file), name_there)
        self.context.addArchive(archive + "#" + directory)

    def lock(self, asked: Json) -> None:
        """Adds a claim to the storage, which all later requests use."""
        self.storage = StorageFiles(self.context, asked["storage"])
        content = {"holder": asked["holder"], "application": self.context.applicationId}
        self.claim = Claim(self.storage, asked["name"], content)

    def held_claim(self) -> Claim:
        """Raises an error if another command has taken the storage."""
        assert self.claim is not None
        self.claim.expect_held()
        return self.claim

    def unlock(self) -> None:
        claim, self.claim = self.claim, None
        if claim is not None:
            claim.release()

    def open(self, asked: Json) -> Json:
        """Starts or resumes a search."""
        self.search = asked["search"]
        self.send(self.search, self.search, asked["files"])
        self.runs: dict[range, RDD[ShuffledRow]] = {}
        last = last_commit(self.storage)
        # The first levels are in Parquet if the search began in format 1 (src/base/formats.ts).
        self.parquet_levels: int = last.get("parquetLevels", last["depth"] + 1) if last else 0
        # Hadoop cannot read pickled rows from a path with one of these characters, so such a search stays in Parquet.
        self.needs_parquet = any(character in self.storage.path("").toUri().getPath() for character in ":,")
        if self.needs_parquet and last and self.parquet_levels <= last["depth"]:
            raise RuntimeError(f"cannot read the search in {self.storage.url}; move it to a path without : or ,")
        settings = {name: value for name, value in self.context.getConf().getAll() if name in asked["settings"]}
        application = {"id": self.context.applicationId, "webUi": self.context.uiWebUrl}
        return {"committed": last, "settings": settings, "application": application}

    def list_executors(self) -> list[Json]:
        """Returns the executors of the application. Spark keeps only the last 100 removed ones, by default."""
        summaries = self.context._jsc.sc().statusStore().executorList(False).iterator()
        executors = []
        while summaries.hasNext():
            summary = summaries.next()
            removal = summary.removeReason()
            reason = removal.get() if removal.isDefined() else None
            executors.append({"id": summary.id(), "host": summary.hostPort().rpartition(":")[0], "reason": reason})
        return executors

    def test_storage(self) -> list[Json]:
        """Lets the executors read this driver's claim, with one task for each free core. Returns their failures."""
        claim = self.held_claim()
        path = self.storage.local_path(claim.file)
        if path is None:
            return []
        tasks = max(1, self.count_tasks())
        return self.context.parallelize([path] * tasks, tasks).flatMap(expanding.try_reading).collect()

    def count_tasks(self) -> int:
        """Returns how many tasks the registered executors can run at a time. `defaultParallelism` is 2 without any."""
        context = self.context._jsc.sc()
        if context.isStopped():
            raise RuntimeError("the application has stopped; see the logs of the cluster")
        return context.maxNumConcurrentTasks(context.resourceProfileManager().defaultResourceProfile())

    def demand(self, tasks: int) -> None:
        """Keeps this many idle tasks submitted, so that dynamic allocation starts executors for them."""
        if self.idle_job is not None:
            self.idle_job.cancel(True)
            self.idle_job = None
        if tasks > 0:
            self.idle_job = self.context.parallelize([IDLE_SECONDS] * tasks, tasks).map(time.sleep)._jrdd.countAsync()

    def path(self, depth: int) -> str:
        return f"{self.storage.url}/levels/{depth:06d}"

    def rows(self, depths: Sequence[int]) -> RDD[StoredRow]:
        """Returns the rows of some levels, as (partition, block)."""
        parquet = [self.path(depth) for depth in depths if depth < self.parquet_levels]
        pickled = [f"{depth:06d}" for depth in depths if depth >= self.parquet_levels]
        found = []
        if parquet:
            table = SparkSession.builder.getOrCreate().read.schema(PARQUET_SCHEMA).parquet(*parquet)
            found.append(table.where("partition >= 0").rdd.map(lambda row: (row.partition, bytes(row.block))))
        if pickled:
            found.append(self.context.pickleFile(self.storage.url + "/levels/{" + ",".join(pickled) + "}", 1))
        return found[0] if len(found) == 1 else self.context.union(found)

    def write(self, rows: RDD[StoredRow], depth: int) -> None:
        self.held_claim()
        self.storage.delete(f"levels/{depth:06d}")
        if self.needs_parquet:
            SparkSession.builder.getOrCreate().createDataFrame(rows, PARQUET_SCHEMA).write.parquet(self.path(depth))
            self.parquet_levels = depth + 1
        else:
            rows.saveAsPickleFile(self.path(depth), 1)

    def commit(self, what: Json) -> None:
        self.held_claim()
        self.storage.add(commit_file(what["depth"]), {**what, "parquetLevels": self.parquet_levels})

    def begin(self, blocks: Iterable[StoredRow]) -> None:
        rows = list(blocks)
        self.write(self.context.parallelize(rows, max(1, len(rows))), 0)

    def known(self, widths: list[int], partitions: int, read: dict[range, RDD[StoredRow]]) -> list[RDD[ShuffledRow]]:
        """
        Returns the known states as a few partitioned RDDs. Spark keeps the shuffled rows of an RDD that is used again,
        and reads them from the storage again if their executor is lost. `read` has the rows of the runs already open.
        """
        search = self.search

        def shuffled(run: range) -> RDD[ShuffledRow]:
            rows = read[run] if run in read else self.rows(run)
            tasks = math.ceil(sum(widths[depth] for depth in run) / SHUFFLED_MIN)
            known = rows.coalesce(max(1, tasks)).mapPartitions(lambda some: expanding.as_known(search, some))
            return known.partitionBy(partitions, partition_of)

        self.runs = {run: self.runs[run] if run in self.runs else shuffled(run) for run in runs_of(len(widths))}
        return list(self.runs.values())

    def expand(self, level: Json, widths: list[int], partitions: int, stores: bool) -> Json:
        """Counts the successors of `level` that are in no level of `widths`. If `stores`, they become the next level."""
        depth, search = level["depth"], self.search
        run = range(depth, depth + 1)
        rows = self.rows(run)
        found = (
            rows.coalesce(math.ceil(widths[depth] / EXPANDED_MIN))
            .values()
            .mapPartitions(lambda blocks: expanding.expand(search, blocks, level, partitions))
            .partitionBy(partitions, partition_of)
        )
        # The union of RDDs that are partitioned alike concatenates their partitions, without another shuffle.
        together = self.context.union([found, *self.known(widths, partitions, {run: rows})])
        if together.getNumPartitions() != partitions:
            raise RuntimeError("this version of Spark does not keep the partitions of a union")
        summaries = self.context.accumulator({}, expanding.ByPartition())
        merged = together.mapPartitionsWithIndex(lambda index, some: expanding.merge(search, index, some, summaries))
        if stores:
            self.write(merged, len(widths))
        else:
            merged.count()
        # Spark never frees an accumulator.
        collected, summaries.value = summaries.value, {}
        return expanding.totals(collected, partitions)

    def mark(self, level: Json, target: int, above: list[Marked]) -> list[Marked]:
        search = self.search
        shared = self.context.broadcast(above)
        blocks = self.rows([level["depth"]]).values()
        return blocks.mapPartitions(lambda some: expanding.mark(search, some, level, target, shared.value)).collect()


def parts_of(data: bytes, lengths: Iterable[int]) -> list[bytes]:
    """Splits `data` into consecutive pieces of these lengths."""
    parts = []
    for length in lengths:
        parts.append(data[:length])
        data = data[length:]
    return parts


def answer(driver: Driver, asked: Json, data: bytes) -> Frame:
    """Executes a request. Returns the head and the bytes of the answer."""
    do = asked["do"]
    if do == "open":
        return driver.open(asked), b""
    if do == "last-commit":
        return {"committed": last_commit(StorageFiles(driver.context, asked["storage"]))}, b""
    if do == "lock":
        driver.lock(asked)
        return {}, b""
    if do == "list-claims":
        return {"claims": storage_claim.claims_in(driver.storage)}, b""
    if do == "remove-claim":
        storage_claim.remove(driver.storage, asked["name"])
        return {}, b""
    if do == "unlock":
        driver.unlock()
        return {}, b""
    if do == "test-storage":
        return {"failures": driver.test_storage()}, b""
    if do == "list-executors":
        return {"executors": driver.list_executors()}, b""
    if do == "count-tasks":
        return {"tasks": driver.count_tasks()}, b""
    if do == "demand":
        driver.demand(asked["tasks"])
        return {}, b""
    if do == "commit":
        driver.commit(asked["committed"])
        return {}, b""
    if do == "read-commit":
        return driver.storage.read(commit_file(asked["depth"])), b""
    if do == "read-initial":
        rows = driver.rows([0]).collect()
        head = {"partitions": [partition for partition, _ in rows], "lengths": [len(block) for _, block in rows]}
        return head, b"".join(block for _, block in rows)
    if do == "begin":
        driver.begin(zip(asked["partitions"], parts_of(data, asked["lengths"]), strict=True))
        return {}, b""
    if do == "expand":
        return driver.expand(asked["level"], asked["widths"], asked["partitions"], asked["stores"]), b""
    parts = parts_of(data, asked["lengths"])
    marked = driver.mark(asked["level"], asked["target"], list(zip(parts[::2], parts[1::2], strict=True)))
    parts = [part for pair in marked for part in pair]
    return {"lengths": [len(part) for part in parts]}, b"".join(parts)


def serve(path: str) -> None:
    """Serves requests from the socket at `path`, in the current Spark session or a new one."""
    connection = socket.socket(socket.AF_UNIX)
    connection.connect(path)
    stream = connection.makefile("rwb")
    driver = None
    ended = threading.Event()
    head: Json
    try:
        for asked, data in iter(lambda: expanding.read_frame(stream), None):
            try:
                if driver is None:
                    driver = Driver(asked)
                    threading.Thread(target=driver.watch, args=(connection, ended), daemon=True).start()
                    head, data = {}, b""
                else:
                    head, data = answer(driver, asked, data)
            except Exception as error:  # noqa: BLE001 - dscheck reports it to the user.
                head, data = {"error": str(error)}, b""
            expanding.write_frame(stream, head, data)
    except ConnectionError:
        # dscheck has ended during a request, and needs no answer.
        pass
    finally:
        ended.set()
        if driver is not None:
            driver.close()


if __name__ == "__main__":
    serve(sys.argv[1])
    SparkContext.getOrCreate().stop()
