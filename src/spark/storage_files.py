"""The small files that the driver keeps in `--storage`. It reaches them through the file systems of Hadoop."""

from __future__ import annotations

import json
from typing import Any

from pyspark import SparkContext

from expanding import Json

# An object in the Java process of Spark, which has no Python type.
JavaObject = Any


class StorageFiles:
    """Each method takes a name that is relative to the storage."""

    def __init__(self, context: SparkContext, url: str) -> None:
        self.url = url.rstrip("/")
        self.hadoop_path = context._jvm.org.apache.hadoop.fs.Path
        self.hadoop_io = context._jvm.org.apache.hadoop.io.IOUtils
        self.file_system = self.path("").getFileSystem(context._jsc.hadoopConfiguration())

    def path(self, name: str) -> JavaObject:
        return self.hadoop_path(self.url + "/" + name)

    def local_path(self, name: str) -> str | None:
        """Returns the path by which each machine opens the file itself, or None if a server has the storage."""
        return self.path(name).toUri().getPath() if self.file_system.getUri().getScheme() == "file" else None

    def exists(self, name: str) -> bool:
        return self.file_system.exists(self.path(name))

    def delete(self, name: str) -> None:
        self.file_system.delete(self.path(name), True)

    def times_in(self, directory: str) -> dict[str, int]:
        """Returns the names in a directory, each with the time of its last change, in ms by the storage's clock."""
        if not self.exists(directory):
            return {}
        statuses = self.file_system.listStatus(self.path(directory))
        return {status.getPath().getName(): status.getModificationTime() for status in statuses}

    def read(self, name: str) -> Json:
        stream = self.file_system.open(self.path(name))
        try:
            return json.loads(self.hadoop_io.readFullyToByteArray(stream))
        finally:
            stream.close()

    def overwrite(self, name: str, content: Json) -> None:
        stream = self.file_system.create(self.path(name), True)
        stream.write(json.dumps(content).encode())
        stream.close()

    def add(self, name: str, content: Json) -> None:
        """Writes a new file atomically."""
        file = self.path(name)
        unfinished = "unfinished-" + file.getName()
        self.overwrite(unfinished, content)
        self.file_system.mkdirs(file.getParent())
        if not self.file_system.rename(self.path(unfinished), file):
            raise RuntimeError(f"{file.toString()} cannot be written")
