/** The packaged Raft names the claims that it cannot check, and applies the options that it is given. */
import { value } from "dscheck";
import { expect, test } from "vitest";
import { declareCluster } from "../../specs/raft/cluster.ts";
import { defineRaft } from "../../specs/raft/define.ts";
import { paperRules } from "../../specs/raft/protocol.ts";
import raft from "../../specs/raft.ts";
import { explore, modelOf } from "../support/engine.ts";

test("the reductions that a feature keeps are an assumption", () => {
  const assumed = (change: object): readonly string[] => {
    const spec = defineRaft({ name: "mine", change });
    return spec.instantiate(spec.resolve({})).assumed;
  };
  expect(assumed({})).toEqual([]);
  expect(assumed({ keeps: { ignored: [], steps: [] } })).toEqual([
    `the feature "mine" keeps the shortcut "steps" sound`,
  ]);
});

test("entryFor applies without the reduction of entries", () => {
  const model = modelOf((m) => {
    const nodes = m.scalarset("node", 1);
    const options = { rules: paperRules(nodes), faults: {}, maxElections: 1, requests: 1 };
    const entry = value({ term: 1, command: "put" });
    const { server } = declareCluster(m, nodes, { ...options, unreduced: "entries", entryFor: () => entry });
    m.invariant("NoPut", { i: nodes }, (s, { i }) => !s.get(server, i).log.includes(entry));
  });
  expect(explore(model).violations.map(({ property }) => property)).toEqual(["NoPut"]);
});

test("its own lemmas about messages leave m.ignore on", () => {
  const model = raft.instantiate(raft.resolve({ nodes: 2, requests: 1 }));
  explore(model, { audit: false, crossCheck: false });
  expect(model.ignoreOff).toEqual([]);
});
