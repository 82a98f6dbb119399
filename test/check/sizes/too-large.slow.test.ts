/** A main size that does not end gets smaller sizes, the bug finder and --reduce. */
import { expect, test } from "vitest";
import { rowsOf, scratch } from "./sized-spec.ts";

/** Each client sends up to `pings` messages to itself. The states multiply with the clients. */
function writeClients(safe: string, fields = "") {
  scratch.write(
    "clients.ts",
    `import { defineSpec, integer } from "dscheck";
export default defineSpec({
  name: "clients",
  parameters: { nodes: integer({ default: 24, min: 1, meaning: "clients" }) },
  ${fields}
  model(m, p) {
    const nodes = m.orderedIds("node", p.nodes);
    const phase = m.perNode("phase", nodes, 0);
    const net = m.network("net", nodes, { kind: "bag" });
    m.action("Ping", { i: nodes }, (s, { i }) => s.get(phase, i) === 0 && s.set(phase, i, 1).send(net, { type: "Ping", from: i, to: i }));
    m.receive("Hear", net, (s, { to }) => s.set(phase, to, 2));
    ${safe}
    m.final("Done", () => true);
  },
});`,
  );
}

const HEARD = "nodes.count((i) => s.get(phase, i) === 2)";
const LIMIT = ["--max-seconds", "120"];

test("--reduce gives the verdict on safety, and a smaller size covers deadlocks", () => {
  writeClients('m.invariant("Small", { i: nodes }, (s, { i }) => s.get(phase, i) < 3);');
  const { code, report } = rowsOf("clients.ts");
  expect([code, report.reduce?.applied, report.parameters.nodes]).toEqual([0, true, 24]);
  expect(report.sizes).toContainEqual(
    expect.objectContaining({ role: "smaller", label: "nodes=3", outcome: "holds" }),
  );
  expect(report.sizes).toContainEqual(expect.objectContaining({ role: "main", outcome: "unfinished" }));
});

test("a violation in a smaller size fails the command with a shortest trace", () => {
  writeClients(`m.invariant("Few", (s) => ${HEARD} < p.nodes);`);
  const { code, report } = rowsOf("clients.ts", ...LIMIT, "--no-deadlock");
  expect([code, report.parameters.nodes, report.violations[0].steps]).toEqual([12, 3, 6]);
});

test("a violation that only the bug finder reaches fails the command", { tags: ["costly"] }, () => {
  const steps = 'const all = m.cell("all", 0); m.action("Sum", (s) => s.set(all, HEARD));'.replace(
    "HEARD",
    HEARD,
  );
  writeClients(`${steps} m.invariant("Few", (s) => s.get(all) < 24);`);
  const { code, report } = rowsOf("clients.ts", "--max-seconds", "150");
  expect([code, report.parameters.nodes]).toEqual([12, 24]);
});

test("a failure of a later entry does not wait for a large main size", () => {
  writeClients(
    'm.invariant("Many", () => p.nodes > 1);',
    "checks: [{ parameters: { nodes: 24 } }, { parameters: { nodes: 1 } }],",
  );
  const { code, report } = rowsOf("clients.ts", ...LIMIT);
  expect([code, report.sizes!.some(({ role }) => role === "reduced")]).toEqual([12, false]);
});

test("a stop names the largest size that holds", () => {
  scratch.write(
    "wide.ts",
    `import { defineSpec, integer } from "dscheck";
export default defineSpec({
  name: "wide",
  parameters: { top: integer({ default: 500, meaning: "the highest count" }) },
  model(m, p) {
    const top = m.bound("top", p.top);
    const cells = ["a", "b", "c", "d", "e", "f"].map((name) => m.cell(name, 0));
    for (const [at, cell] of cells.entries())
      m.action("Count" + at, (s) => s.within(top, s.get(cell) + 1) && s.set(cell, s.get(cell) + 1));
    m.invariant("Positive", (s) => s.get(cells[0]) >= 0);
  },
});`,
  );
  const { code, report } = rowsOf("wide.ts", "--max-memory", "600MiB");
  const largest = report.sizes!.findLast(({ outcome }) => outcome === "holds")!;
  expect([code, report.parameters.top, largest.role]).toEqual([152, 500, "smaller"]);
  expect(largest.size!.count).toBe((Number(largest.parameters.top) + 1) ** 6);
  expect(report.summary!.at(-1)!.text[1]).toBe(
    `The largest size that holds is ${largest.label} (safety; deadlocks unchecked).`,
  );
});
