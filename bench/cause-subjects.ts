/** The bugs that causes.js measures: each is a run that violates a property, with the parameters that repair it. */
import published from "../specs/bugs/index.ts";
import manifest from "../specs/manifest.ts";
import patterns from "../specs/patterns/index.ts";
import type { Spec } from "../src/spec/define-spec.ts";
import type { ParameterValue } from "../src/spec/parameters.ts";

export type Parameters = Readonly<Record<string, ParameterValue>>;

export interface Subject {
  readonly name: string;
  readonly set: "tuned" | "held out: seeded" | "held out: published";
  readonly family: string;
  /** The path in specs/. */
  readonly spec: string;
  readonly parameters: Parameters;
  readonly properties: readonly string[];
  /** The parameters that switch the bug off. */
  readonly repair: Parameters;
  /** The recorded time of the search; 0 if it is unknown. */
  readonly seconds: number;
}

interface Run {
  readonly spec: string;
  readonly parameters?: Parameters;
  readonly properties?: readonly string[];
  readonly expect?: string;
  readonly seconds?: number;
}

/** The parameters that select a seeded bug. Their default is the correct spec. */
const SWITCHES = ["bug", "defect", "version"];
const SLOW = 10;

export async function specAt(path: string): Promise<Spec> {
  return (await import(`../specs/${path.replace(/\.ts$/, "")}.ts`)).default;
}

/** Returns one subject for each distinct bug. Of several runs, it takes the longest trace that is quick to find. */
export async function subjects(): Promise<Subject[]> {
  const timed = published.flatMap(({ runs }) => runs);
  const secondsOf = ({ spec, parameters = {} }: Run): number =>
    timed.find((run) => run.spec === spec && isSame(run.parameters ?? {}, parameters))?.seconds ?? 0;
  const all = [
    ...manifest.map((run) => ({ run, steps: run.counts?.traceLength, others: [] as readonly Run[] })),
    ...[
      ...published,
      ...patterns.map(({ spec, runs }) => ({ runs: runs.map((run) => ({ ...run, spec })) })),
    ].flatMap(({ runs }) => runs.map((run) => ({ run, steps: run.steps, others: runs as readonly Run[] }))),
  ]
    .filter(({ run }) => run.expect?.startsWith("violated") && !("simulate" in run || "reduce" in run))
    .map((one) => ({ ...one, seconds: secondsOf(one.run) }))
    .sort((a, b) => Number(a.seconds > SLOW) - Number(b.seconds > SLOW) || (b.steps ?? 0) - (a.steps ?? 0));
  const found = new Map<string, Subject>();
  for (const { run, others, seconds } of all) {
    const { spec, parameters = {}, properties = [] }: Run = run;
    const loaded = await specAt(spec);
    const seeded = SWITCHES.find((name) => name in parameters);
    const repair =
      seeded === undefined ? repairAmong(loaded, run, others) : { [seeded]: loaded.resolve({})[seeded] };
    if (repair === null) continue;
    const values = loaded.resolve(parameters);
    const name = [spec, ...Object.keys(repair).map((key) => `${key}=${values[key]}`)].join(" ");
    const set =
      seeded === undefined ? "held out: published" : spec.startsWith("raft") ? "tuned" : "held out: seeded";
    const family = seeded !== undefined ? spec : spec.startsWith("patterns/") ? "patterns" : "reports";
    if (!found.has(name))
      found.set(name, { name, set, family, spec, parameters, properties, repair, seconds });
  }
  const order = ({ set, name }: Subject): string =>
    `${["tuned", "held out: seeded"].indexOf(set) >>> 0} ${name}`;
  return [...found.values()].sort((a, b) => (order(a) < order(b) ? -1 : 1));
}

/** Returns the flags and choices in which the nearest repaired run differs. Numbers are bounds, so they stay. */
function repairAmong(spec: Spec, broken: Run, others: readonly Run[]): Parameters | null {
  const values = spec.resolve(broken.parameters ?? {});
  const [nearest] = others
    .filter((run) => run.spec === broken.spec && run.expect === "holds")
    .map((run) =>
      Object.entries(spec.resolve(run.parameters ?? {})).filter(
        ([name, value]) => typeof value !== "number" && value !== values[name],
      ),
    )
    .filter((changes) => changes.length > 0)
    .sort((a, b) => a.length - b.length);
  return nearest === undefined ? null : Object.fromEntries(nearest);
}

function isSame(a: Parameters, b: Parameters): boolean {
  return Object.keys({ ...a, ...b }).every((name) => a[name] === b[name]);
}
