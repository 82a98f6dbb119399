/** Rows with made-up results, and a source that returns them in place of searches. */
import { checkOptions } from "../../../src/check/options/options.ts";
import { valuesOf } from "../../../src/check/sizes/row.ts";

const FAULTS = ["restart", "pause", "crash"];
const ACTIONS = ["Vote", "Recover"];

/** The model has 3 nodes, a bound `terms` that is hit, a bound `spare` that is not, and one invariant. */
export function recordedRow({
  options = checkOptions({}, "program"),
  parameters: given = valuesOf(options.parameters),
  states = 1000,
  stop,
  fails,
  error,
  idle = [],
  checksDeadlocks = options.search.deadlock,
  ...planned
}) {
  const parameters = { nodes: 3, terms: 2, preVote: false, ...given };
  const faults = FAULTS.filter((name) => parameters[name]).map((name) => ({ name, kind: "fault", limit: 1 }));
  const properties = [{ name: "Safe", kind: "invariant" }];
  const actions = ACTIONS.map((name) => ({ name, location: null }));
  const run = {
    parameters,
    command: "",
    selected: null,
    deadlockChecked: checksDeadlocks,
    declared: { properties, actions, variables: [], idSets: [] },
  };
  const result = {
    verdict: "holds-within",
    states: { distinct: states, generated: states, queued: stop ? 1 : 0 },
    bounds: [
      { name: "terms", kind: "bound", limit: 2, hit: true },
      { name: "spare", kind: "bound", limit: 2 },
      ...faults,
    ],
    properties: [{ ...properties[0], verdict: fails ? "violated" : "holds" }],
    coverage: {
      actions: Object.fromEntries(ACTIONS.map((name) => [name, { enabled: idle.includes(name) ? 0 : 1 }])),
    },
    violations: fails ? [{ kind: "invariant", property: "Safe", trace: [] }] : [],
    stopped: stop ? { by: stop } : null,
    failure: error ? { kind: error } : null,
    specWarnings: [],
  };
  return { role: "main", options, run, result, work: 0.5, ...planned };
}

/** Such as `larger nodes=4`. */
export function wordsOf({ role, options }) {
  return [role, ...options.parameters.map(({ name, value }) => `${name}=${value}`).sort()].join(" ");
}

/** `results` has the rows that do not simply hold, by their words. */
export function sourceOf(command, profile, results) {
  const begun = [];
  return {
    begun,
    asked: { ...checkOptions(command, "program"), sizes: "several" },
    profileOf: async () => profile,
    announce: () => {},
    attempt: async (row) => {
      begun.push(row);
      return recordedRow({ ...row, states: 2000, ...results[wordsOf(row)] });
    },
  };
}
