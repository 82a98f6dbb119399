/**
 * An upgrade also replaces the packaged specs. A changed file restarts a stored search, unless the change is listed here.
 * List a change only if every search that it affects is also affected by a correction (corrections.ts).
 */
import type { SearchedSpec } from "../checkpoints/same-spec.ts";
import { isPackaged } from "../packaged.ts";

interface Revision {
  /** The path in `specs`. A file is recognized by its hashes, wherever dscheck is installed. */
  readonly file: string;
  /** The first digits of the file's SHA-256 in an earlier release, and now. `before` is null for a new module. */
  readonly before: string | null;
  readonly after: string;
}

export const REVISIONS: readonly Revision[] = [
  { file: "raft-modules.ts", before: "215c95f3db9077dc", after: "e8fdd162e8b11526" },
  { file: "raft.ts", before: "dff724a829f1b365", after: "5d108f25f16ecd67" },
  { file: "raft/bugs.ts", before: "73d06fa7006e1daf", after: "661dd9bc2986d4cb" },
  { file: "raft/cluster.ts", before: "4b94cfe2b567731f", after: "6286bd9924bb7296" },
  { file: "raft/cluster/context.ts", before: null, after: "fbbc2db009422b8a" },
  { file: "raft/cluster/later-actions.ts", before: null, after: "18e554bdeac04703" },
  { file: "raft/cluster/options.ts", before: null, after: "afd34416b845f6d0" },
  { file: "raft/cluster/plan.ts", before: null, after: "4d85c3861fd8a412" },
  { file: "raft/cluster/steps.ts", before: null, after: "f91b94906c4e8494" },
  { file: "raft/compacted.ts", before: null, after: "b4ffa517501a50db" },
  { file: "raft/define.ts", before: "0867fe594970c200", after: "4006b2e44376aed1" },
  { file: "raft/feature.ts", before: "d99ac8efd4430b57", after: "803b93c2dc0b168f" },
  { file: "raft/handlers.ts", before: null, after: "55f69250b9c0e6eb" },
  { file: "raft/library.ts", before: "31857d542d1ed491", after: "5b63a4321d8f32d6" },
  { file: "raft/library/clients.ts", before: null, after: "9229635b1183b2e7" },
  { file: "raft/library/early.ts", before: null, after: "f03d8703794896ff" },
  { file: "raft/library/faults.ts", before: null, after: "0a7159451d24b3fb" },
  { file: "raft/library/goals.ts", before: null, after: "4970bbac4aefbbda" },
  { file: "raft/library/inputs.ts", before: null, after: "59fef2f25158af4a" },
  { file: "raft/library/observer.ts", before: null, after: "9029627d54f620c9" },
  { file: "raft/library/parameters.ts", before: null, after: "c84bef1a15291970" },
  { file: "raft/library/plan.ts", before: null, after: "d2a2e8b3edf46357" },
  { file: "raft/library/progress.ts", before: null, after: "64540b47d1fb1e47" },
  { file: "raft/library/recovery.ts", before: null, after: "705363feb5ba07bd" },
  { file: "raft/library/safety.ts", before: null, after: "cabb0220b0b06c9f" },
  { file: "raft/library/system.ts", before: null, after: "d217327cc5a8ee75" },
  { file: "raft/library/view.ts", before: null, after: "ea75801b160b0eb4" },
  { file: "raft/modules/catch-up.ts", before: null, after: "110ee23cb8d05797" },
  { file: "raft/modules/check-quorum.ts", before: "e15c274880c16210", after: "137c119a54d70696" },
  { file: "raft/modules/chunks.ts", before: null, after: "ad369346e0bd76a5" },
  { file: "raft/modules/compaction.ts", before: null, after: "f50cfe1d20cbc1ea" },
  { file: "raft/modules/configurations.ts", before: "cc5dd112fd64eda3", after: "456f619d96da3759" },
  { file: "raft/modules/conflict-hints.ts", before: "da6734a62ba70579", after: "a8ef7a1d90a6e2e5" },
  { file: "raft/modules/hiding.ts", before: null, after: "6bec6de37ba9016f" },
  { file: "raft/modules/index.ts", before: "981b432040efd56c", after: "b6778e42b890e4e0" },
  { file: "raft/modules/pre-vote.ts", before: "64607cab12c939c4", after: "2cd9d9ae727eef04" },
  { file: "raft/modules/sessions.ts", before: "5c5132ebf058d488", after: "24eaee80794632ea" },
  { file: "raft/modules/snapshots.ts", before: "c199833ede6efcc4", after: "677969546d757647" },
  { file: "raft/modules/storage.ts", before: null, after: "40713684e2798ceb" },
  { file: "raft/modules/torn-writes.ts", before: null, after: "8caa5ae7a7072b5f" },
  { file: "raft/properties.ts", before: "8cbeb8b164ade812", after: "e3a3f898e866300a" },
  { file: "raft/protocol.ts", before: "fb3d85c9445206ab", after: "7895979a0860ddba" },
  { file: "raft/reductions.ts", before: "e173e97055cca929", after: "4d85b58ee834b4df" },
  { file: "raft/sending.ts", before: null, after: "39ed4c8d4fe3c828" },
  { file: "raft/server.ts", before: "28cca9ae6bf7d94b", after: "b6028c8f14bcff96" },
  { file: "raft/starts.ts", before: "045688825524ba0b", after: "f4915eb676d45ecc" },
  { file: "variant/parameters.ts", before: null, after: "befea550d449f2c3" },
  { file: "zab.ts", before: "04e7175cabeff21f", after: "df5f6cd7061b1df8" },
  { file: "zab/bugs.ts", before: "a444281dfa09aea4", after: "729cf568555f214a" },
  { file: "zab/change.ts", before: null, after: "0f26603dc45580b4" },
  { file: "zab/connections.ts", before: "ddbb6c7f3f84d869", after: "1bc4b8f5bb456174" },
  { file: "zab/ensemble.ts", before: "2f3d20f03e91f060", after: "8d5c365b9bbe3d55" },
  { file: "zab/properties.ts", before: "228533db2f5844e3", after: "4307038ef3b6cf2b" },
  { file: "zab/protocol.ts", before: "4abe180ef77b0f5a", after: "941f6ec3fd96b8d6" },
  { file: "zab/reductions.ts", before: "54c50f646625ddf9", after: "68bac0df595fa3b4" },
  { file: "zookeeper.ts", before: "0851824b4c82d9ec", after: "ab0b72e6187691a6" },
];

/** Returns a checkpoint of an earlier engine as if it had been written with the revised files of `now`. */
export function withRevisions<Found extends { readonly about: SearchedSpec }>(
  found: Found,
  now: SearchedSpec,
): Found {
  // The corrections are consulted only for an earlier engine.
  if (found.about.engine >= now.engine) return found;
  const stored = new Map(found.about.files);
  const revised = now.files.filter(([name, hash]) => isRevision(stored.get(name) ?? null, hash));
  if (revised.length === 0) return found;
  const files = [...new Map([...stored, ...revised])];
  // In a clone of dscheck, `settings` also covers the imports between packaged files, which a revision may change.
  const settings = isPackaged(now.path) ? now.settings : found.about.settings;
  return { ...found, about: { ...found.about, files, settings } };
}

function isRevision(stored: string | null, present: string): boolean {
  return REVISIONS.some(
    ({ before, after }) =>
      present.startsWith(after) && (before === null ? stored === null : stored?.startsWith(before)),
  );
}
