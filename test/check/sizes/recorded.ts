/** Rows with made-up results, and a source that returns them in place of searches. */
import { checkOptions, type RawOptions } from "../../../src/check/options/options.ts";
import type { Profile } from "../../../src/check/questions/profile.ts";
import { type EndedRow, type PlannedRow, type SearchedRow, valuesOf } from "../../../src/check/sizes/row.ts";
import type { RowSource } from "../../../src/check/sizes/row-runner.ts";

const FAULTS = ["restart", "pause", "crash"];
const ACTIONS = ["Vote", "Recover"];

export interface Recorded extends Partial<PlannedRow> {
  readonly parameters?: Record<string, number | string | boolean>;
  readonly states?: number;
  readonly stop?: string;
  readonly fails?: boolean;
  readonly error?: string;
  /** The actions that are never enabled. */
  readonly idle?: readonly string[];
  readonly checksDeadlocks?: boolean;
  /** Why the search by paths has refused the spec. */
  readonly noPaths?: string;
}

/** The model has 3 nodes, a bound `terms` that is hit, a bound `spare` that is not, and one invariant. */
export function recordedRow({
  options = checkOptions({}, "program"),
  parameters: given = valuesOf(options.parameters),
  states = 1000,
  stop,
  fails,
  error,
  idle = [],
  noPaths,
  checksDeadlocks = options.search.deadlock,
  ...planned
}: Recorded): SearchedRow {
  const parameters: Record<string, unknown> = { nodes: 3, terms: 2, preVote: false, ...given };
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
    stopped: stop ? { by: stop, undecided: [{ property: "Ends", bounds: ["terms"] }] } : null,
    failure: error ? { kind: error } : null,
    specWarnings: [],
  };
  const last = { plan: { paths: { advice: noPaths } } };
  return { role: "main", options, run, result, last, work: 0.5, ...planned } as unknown as SearchedRow;
}

/** Such as `larger nodes=4`. */
export function wordsOf(row: EndedRow | PlannedRow): string {
  if (!("options" in row)) return "skipped";
  const { role, options } = row;
  return [role, ...options.parameters.map(({ name, value }) => `${name}=${value}`).sort()].join(" ");
}

/** `results` has the rows that do not simply hold, by their words. */
export function sourceOf(
  command: RawOptions,
  profile: object,
  results: Record<string, Recorded>,
): RowSource & { begun: PlannedRow[] } {
  const begun: PlannedRow[] = [];
  return {
    begun,
    asked: { ...checkOptions(command, "program"), sizes: "several" },
    profileOf: async () => profile as Profile,
    announce: () => {},
    attempt: async (row) => {
      begun.push(row);
      return recordedRow({ ...row, states: 2000, ...results[wordsOf(row)] });
    },
  };
}
