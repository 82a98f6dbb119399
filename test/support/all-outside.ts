/** Random specs whose constraints exclude every initial state. A search refuses them, unless an initial state has a violation. */
import { declareTable, type Table } from "../fixtures/random-spec.ts";
import { modelOf } from "./engine.ts";
import { type Expected, Oracle } from "./oracle.ts";
import { table } from "./tables.ts";

export const REFUSAL = "no state is explored: every initial state is outside the constraint";

/** Such specs are too rare to occur in a short run. */
export const ALL_OUTSIDE: Table = {
  nodes: 2,
  values: 1,
  clients: 1,
  orderedNodes: false,
  orderedValues: false,
  server: 0,
  history: null,
  networks: [],
  budgets: [],
  bounds: [],
  oneApart: false,
  initial: [],
  actions: [
    {
      receive: null,
      ranges: ["i"],
      computed: null,
      fault: false,
      tree: { leaf: { a: "go", shape: 0, outcomes: [[{ e: "count", to: 0 }]] } },
    },
  ],
  properties: [],
  constraints: [{ leaf: false }],
  finals: [],
};

export const isRefused = ({ distinct, violations }: Expected): boolean =>
  distinct === 0 && violations.length === 0;

/** The random specs that are not refused, for tests that compare two kinds of search. */
export const searchableTable = table.filter((made) => {
  const oracle = new Oracle(
    modelOf((m) => declareTable(m, made)),
    { depthMax: 0, statesMax: Number.POSITIVE_INFINITY },
  );
  return !isRefused(oracle.expected({ symmetry: false, keepGoing: true, deadlock: false, depthMax: 0 }));
});
