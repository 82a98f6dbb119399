/** Small specs as files, and the built package, for the tests of `passingTraces` and `assertFollows`. */
import { createRequire } from "node:module";
import { join } from "node:path";
import { afterAll } from "vitest";
import { ROOT, Scratch } from "../../cli/binary.ts";

export const built: typeof import("../../../src/index.ts") = createRequire(import.meta.url)(
  "../../../dist/index.js",
);
export const { assertFollows, passingTraces, replay } = built;

export const BACKUP = join(ROOT, "examples/backup/spec.ts");

export const scratch = new Scratch();
afterAll(() => scratch.remove());

let specCount = 0;

/** Writes a spec with this body of `model`, and returns its path. */
export function specWith(model: string): string {
  const text = `import { defineSpec } from "dscheck";
import { List, Map, Record, Set } from "immutable";
export default defineSpec({ name: "small", model(m) {\n${model}\n} });\n`;
  return scratch.write(`spec-${++specCount}.ts`, text);
}

/** A count from 0 to 9. */
export const COUNTER = `
  const count = m.cell("count", 0);
  m.action("Up", (s) => s.get(count) < 9 && s.set(count, s.get(count) + 1));
  m.action("Down", (s) => s.get(count) > 0 && s.set(count, s.get(count) - 1));`;

/** Each of two ordered nodes may vote for the first. The network repeats its messages. */
export const VOTES = `
  const nodes = m.orderedIds("node", 2);
  const votes = m.perNode("votes", nodes, Set());
  const net = m.network("net", nodes, { kind: "set" });
  m.action("Vote", { i: nodes }, (s, { i }) => s.send(net, { from: i, to: [...nodes][0], weight: 1 }));
  m.receive("Count", net, (s, { from, to }) => s.set(votes, to, s.get(votes, to).add(from)), { keep: true });`;
