/** An action and a property may have one name. The failure of one says nothing about the other. */
import { readFileSync } from "node:fs";
import { afterAll, expect, test } from "vitest";
import type { CheckReport } from "../../src/report/formats/json.ts";
import { dscheck, Scratch } from "../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const spec = scratch.write(
  "shared.ts",
  `import { assert, defineSpec, integer } from "dscheck";
export default defineSpec({
  name: "shared",
  parameters: { limit: integer({ default: 9, meaning: "messages" }) },
  model(m, p) {
    const nodes = m.scalarset("node", 2);
    const got = m.perNode("got", nodes, 0);
    const net = m.network("net", nodes, { kind: "bag" });
    const sends = m.budget("sends", 3);
    m.action("Send", { i: nodes }, (s, { i }) =>
      s.spend(sends).send(net, nodes.others(i).map((to) => ({ type: "Go", from: i, to }))));
    m.receive("Hear", net, "Go", (s, { to }) => s.update(got, to, (n) => n + 1));
    m.action("Commit", { i: nodes }, (s, { i }) => { assert(s.get(got, i) !== 1, "too early"); return s; });
    m.invariant("Commit", { i: nodes }, (s, { i }) => s.get(got, i) < p.limit, { meaning: "few messages" });
  },
});`,
);

const checked = (...words: string[]): CheckReport =>
  JSON.parse(
    dscheck([spec, "--continue", "--workers", "1", "--types", "off", "--format", "json", ...words]).stdout,
  );

const MODES = [[[]], [["--reduce"]], [["--simulate", "--max-states", "300"]]];

test.each(MODES)("with %j, an action's assertion does not violate the invariant of its name", (mode) => {
  const junit = scratch.write("junit.xml", "");
  const report = checked(...mode, "--expect", "violated:Commit", "--report", `junit=${junit}`);
  expect(report.properties).toMatchObject([{ name: "Commit", verdict: "holds" }]);
  expect(report.violations).toMatchObject([{ kind: "assertion", meaning: "" }]);
  expect(report.exitCode).toBe(1);
  expect(readFileSync(junit, "utf8").match(/<failure [^>]*type="assertion"/g)).toHaveLength(1);
});

test.each(MODES)("with %j, an action's assertion does not hide the invariant of its name", (mode) => {
  const { properties, violations } = checked(...mode, "--set", "limit=3");
  expect(properties).toMatchObject([{ name: "Commit", verdict: "violated" }]);
  expect(violations.map(({ kind }) => kind)).toEqual(["assertion", "invariant"]);
});
