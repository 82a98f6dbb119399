"""
The files of the lock on `--storage`. setup/storage-lock.ts has the protocol, and makes its decisions.

A claim is the file `locks/NAME`, which is written once. Its holder rewrites `locks/NAME.renewed` as a sign of life.
With a single file, a renewal could bring back a claim that another command has removed.
"""

from __future__ import annotations

import threading
import time

from py4j.protocol import Py4JError

from expanding import Json
from storage_files import StorageFiles

LOCKS = "locks"
RENEWED = ".renewed"

# This must be far less than SILENT_MS_MAX in setup/storage-lock.ts.
RENEWAL_SECONDS = 5


class Claim:
    """The claim of this driver. `renew` may be called by another thread."""

    def __init__(self, files: StorageFiles, name: str, content: Json) -> None:
        self.files = files
        self.name = name
        self.file = f"{LOCKS}/{name}"
        self.guard = threading.Lock()
        self.is_released = False
        self.renewed_at = time.monotonic()
        files.add(self.file, content)

    def renew(self) -> None:
        with self.guard:
            if self.is_released or time.monotonic() < self.renewed_at + RENEWAL_SECONDS:
                return
            try:
                self.files.overwrite(self.file + RENEWED, {})
                self.renewed_at = time.monotonic()
            except Py4JError:
                # The next call tries again. If the storage stays unreachable, the search itself reports that.
                pass

    def expect_held(self) -> None:
        if not self.files.exists(self.file):
            raise RuntimeError(
                f"the lock on {self.files.url} was removed, probably by another command while this one was suspended; "
                "when no other command uses that storage, run this one again"
            )

    def release(self) -> None:
        with self.guard:
            self.is_released = True
            remove(self.files, self.name)


def remove(files: StorageFiles, name: str) -> None:
    files.delete(f"{LOCKS}/{name}")
    files.delete(f"{LOCKS}/{name}{RENEWED}")


def claims_in(files: StorageFiles) -> list[Json]:
    times = files.times_in(LOCKS)
    claims = []
    for name in times:
        if name.startswith(".") or name.endswith(RENEWED):
            continue
        try:
            content = files.read(f"{LOCKS}/{name}")
        except Py4JError:
            if files.exists(f"{LOCKS}/{name}"):
                raise
            # Its holder has just released it.
            continue
        claims.append({**content, "name": name, "renewedMs": times.get(name + RENEWED, times[name])})
    return claims
