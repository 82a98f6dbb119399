/**
 * An upgrade also replaces the packaged specs. A changed file restarts a stored search, unless the change is listed here.
 * List a change only if every search that it affects is also affected by a correction (corrections.ts).
 */
import type { FoundCheckpoint } from "../checkpoints/checkpoints.ts";
import type { SearchedSpec } from "../checkpoints/same-spec.ts";

interface Revision {
  /** The path in `specs`. A file is recognized by its hashes, wherever dscheck is installed. */
  readonly file: string;
  /** The first digits of the file's SHA-256 in an earlier release, and now. */
  readonly before: string;
  readonly after: string;
}

export const REVISIONS: readonly Revision[] = [
  { file: "raft.ts", before: "dff724a829f1b365", after: "79f35cf32b5fdcb6" },
  { file: "raft/cluster.ts", before: "4b94cfe2b567731f", after: "17cd81254eed07ec" },
  { file: "raft/modules/index.ts", before: "981b432040efd56c", after: "2c78b14b95b8935c" },
  { file: "raft/properties.ts", before: "8cbeb8b164ade812", after: "e74b30219859f34b" },
  { file: "zab/connections.ts", before: "ddbb6c7f3f84d869", after: "1bc4b8f5bb456174" },
  { file: "zab/ensemble.ts", before: "2f3d20f03e91f060", after: "cbcf69926926b4c8" },
  { file: "zab/properties.ts", before: "228533db2f5844e3", after: "ca8f5dcae7e9d422" },
  { file: "zookeeper.ts", before: "0851824b4c82d9ec", after: "be9f69498cd90e4a" },
];

/** Returns a checkpoint of an earlier engine as if it had been written with the revised files of `now`. */
export function withRevisions(found: FoundCheckpoint, now: SearchedSpec): FoundCheckpoint {
  // The corrections are consulted only for an earlier engine.
  if (found.about.engine >= now.engine) return found;
  const hashes = new Map(now.files);
  const files = found.about.files.map(([name, stored]) => {
    const present = hashes.get(name) ?? "";
    const isRevised = REVISIONS.some(
      ({ before, after }) => stored.startsWith(before) && present.startsWith(after),
    );
    return [name, isRevised ? present : stored] as const;
  });
  return { ...found, about: { ...found.about, files } };
}
