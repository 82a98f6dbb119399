/** Small specs whose failures depend on their size, and the plain command to check them. */
import { afterAll } from "vitest";
import type { CheckReport } from "../../../src/index.ts";
import { dscheck, Scratch } from "../../cli/binary.ts";

export const scratch = new Scratch();
afterAll(() => scratch.remove());

interface Parts {
  /** The invariant, over `sum`, the number of `busy` nodes, and `p`. */
  readonly safe?: string;
  /** Further fields of defineSpec. */
  readonly fields?: string;
  readonly parameters?: string;
  readonly model?: string;
  readonly persistent?: boolean;
  /** The test of m.final. */
  readonly final?: string;
}

/** Each node works once, and a counter rises to `steps`. With the defaults it has 3 * 4 states. */
export function writeSpec({
  safe = "true",
  fields = "",
  parameters = "",
  model = "",
  persistent,
  final = "true",
}: Parts = {}) {
  scratch.write(
    "sized.ts",
    `import { defineSpec, faultBudget, flag, integer } from "dscheck";
export default defineSpec({
  name: "sized",
  parameters: {
    nodes: integer({ default: 3, min: 1, max: 4, meaning: "nodes" }),
    steps: integer({ default: 2, max: 3, meaning: "steps" }),
    bug: flag({ default: false, meaning: "a mistake" }),
    ${parameters}
  },
  ${fields}
  model(m, p) {
    const nodes = m.scalarset("node", p.nodes);
    const done = m.perNode("done", nodes, false${persistent ? ", { persistent: false }" : ""});
    const count = m.cell("count", 0);
    const steps = m.budget("steps", p.steps);
    m.action("Work", { i: nodes }, (s, { i }) => !s.get(done, i) && s.set(done, i, true));
    m.action("Count", (s) => s.spend(steps).set(count, s.get(count) + 1));
    m.invariant("Safe", (s) => {
      const [sum, busy] = [s.get(count), nodes.count((i) => s.get(done, i))];
      return sum + busy >= 0 && (${safe});
    });
    m.final("Done", (s) => ${final});
    ${model}
  },
});`,
  );
}

export function plain(...words: string[]) {
  const file = words[0]?.endsWith(".ts") ? [] : ["sized.ts"];
  return dscheck([...file, ...words], scratch.directory, { DSCHECK_ONE_MODEL: undefined });
}

/** Returns the report, and each row as `outcome label`. */
export function rowsOf(...words: string[]) {
  const report: CheckReport = JSON.parse(plain(...words, "--format", "json").stdout);
  const rows = (report.sizes ?? []).map(({ outcome, label }) => `${outcome} ${label}`);
  return { report, rows, code: report.exitCode };
}

export function prose(text: string) {
  return text.replaceAll(/\s+/g, " ");
}
