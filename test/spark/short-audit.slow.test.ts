/** A cluster cannot audit, so `dscheck spark` first audits a short search in memory. */
import { afterAll, expect, test } from "vitest";
import { EXIT } from "../../src/base/errors.ts";
import { Scratch } from "../cli/binary.ts";
import { onMockSpark, type Storage } from "../support/mock-spark.ts";
import { NO_SPARK } from "../support/platform.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const spec = (declarations: string): string => `import { defineSpec } from "dscheck";
export default defineSpec({
  name: "audited",
  model(m) {
    const nodes = m.scalarset("node", 2);
    const up = m.perNode("up", nodes, false);
    const done = m.cell("done", 0);
    m.action("Start", { i: nodes }, (s, { i }) => !nodes.some((n) => s.get(up, n)) && s.set(up, i, true));
    m.invariant("NotTwo", (s) => s.get(done) !== 2);
    m.final("Any", () => true);
    ${declarations}
  },
});`;

async function onSpark(text: string, ...words: string[]) {
  scratch.write("audited.ts", text);
  const machine = { directory: scratch.directory, environment: {} };
  const storage: Storage = { levels: [], commits: [] };
  const ran = await onMockSpark(["audited.ts", ...words], storage, { user: machine, executor: machine });
  return { ...ran, text: ran.stdout.replaceAll(/\s+/g, " "), storage };
}

test.skipIf(NO_SPARK)("an asymmetric spec is refused before Spark stores a state", async () => {
  const { code, text, storage } = await onSpark(
    spec(`const [first, second] = nodes;
    m.action("A", (s) => s.get(up, first) && s.set(done, 1));
    m.action("B", (s) => s.get(up, second) && s.set(done, 2));`),
  );
  expect(text).toContain("action A is not symmetric");
  expect([code, storage.commits]).toEqual([EXIT.rule, []]);
});

test.skipIf(NO_SPARK)("a pass says that the whole model was audited, and names no --no-audit", async () => {
  const { code, text } = await onSpark(spec(""), "--allow-note", "unwritten:done");
  expect(text).toMatch(/HOLDS: .* has audited purity and symmetry in the whole model \(2 states\)/);
  expect(text).not.toContain("--no-audit");
  expect(code).toBe(EXIT.ok);
});

test.skipIf(NO_SPARK)("a larger model rests on an assumption", { tags: "costly" }, async () => {
  const digits = `for (const name of "abcdefghijklmnopq") {
      const bit = m.cell(name, false);
      m.action(name.toUpperCase(), (s) => !s.get(bit) && s.set(bit, true));
    }`;
  expect((await onSpark(spec(digits))).text).toContain("[not-checked:final-states]");
  const allowed = ["--allow-note", "not-checked:final-states"];
  const { code, stdout } = await onSpark(spec(digits), "--format", "json", ...allowed);
  const { states, shortAudit, conclusion } = JSON.parse(stdout);
  expect([code, states.distinct, shortAudit.isComplete]).toEqual([EXIT.ok, 2 ** 18, false]);
  expect(shortAudit.states).toBeLessThan(states.distinct);
  expect(conclusion.assumed).toEqual([expect.stringContaining("states that were not audited")]);
});
