/** An independent checker verifies every learned clause and every refutation behind two passes of the search by paths. */
import { expect, test } from "vitest";
import raft from "../../examples/paper/raft-thesis.ts";
import { byPaths } from "../reduce/paths/by-paths.ts";
import { withCheckedProofs } from "../reduce/paths/sat/proof-checker.ts";
import { memoryFor } from "../support/engine.ts";

const MEMORY_BYTES = 2 ** 30;

test.for([{ changes: 0 }, { nodes: 4, maxTerm: 3, requests: 1, snapshots: 0 }])(
  "the thesis's Raft with %j",
  (parameters) => {
    const model = raft.instantiate(raft.resolve(parameters));
    const { result, learned, refuted } = withCheckedProofs(() =>
      byPaths(model, {}, memoryFor(model, MEMORY_BYTES)),
    );
    expect(result).toMatchObject({ violations: [], paths: { waiting: 0 } });
    expect(learned).toBeGreaterThan(100);
    expect(refuted).toBeGreaterThan(10);
  },
);
