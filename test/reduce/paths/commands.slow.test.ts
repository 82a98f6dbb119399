/** The search by paths in a check: when the plan chooses it, its workers, its limits and its reports. */
import { afterAll, expect, test } from "vitest";
import { EXIT } from "../../../src/base/errors.ts";
import { dscheck, Scratch, specText } from "../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

// Each greeting is a global step, so the sets multiply. A node needs a token to win, and then tells the first node.
const spec = scratch.write(
  "tokens.ts",
  specText({
    parameters: `tokens: integer({ default: 2, max: 20, meaning: "wins" }),
      most: integer({ default: 99, max: 99, meaning: "the winners that the first node may hear of" }),
      counts: integer({ default: 0, max: 1, meaning: "whether the first node counts messages, and not winners" })`,
    model: `const nodes = m.orderedIds("node", 10);
    const [first] = nodes.members;
    const greetings = m.perNode("greetings", nodes, 0);
    const hasWon = m.perNode("hasWon", nodes, false);
    const heard = m.perNode("heard", nodes, 0);
    const net = m.network("net", nodes, { kind: "bag" });
    const tokens = m.budget("tokens", p.tokens);
    m.action("Greet", { i: nodes }, (s, { i }) =>
      s.get(greetings, i) < 3 && s.update(greetings, i, (n) => n + 1).send(net, { type: "Hello", from: i, to: i }));
    m.receive("OnHello", net, "Hello", (s) => s);
    m.action("Win", { i: nodes }, (s, { i }) =>
      s.get(greetings, i) === 3 && !s.get(hasWon, i) &&
      s.spend(tokens).set(hasWon, i, true).send(net, { type: "Won", from: i, to: first }));
    m.receive("OnWon", net, "Won", (s, { from }) =>
      s.update(heard, first, (bits) => (p.counts ? (2 * bits + 1) % 64 : bits | (1 << nodes.members.indexOf(from)))));
    m.invariant("Few", (s) => s.get(heard, first).toString(2).replaceAll("0", "").length <= p.most);`,
  }),
);

const check = (...words: string[]) =>
  dscheck([spec, "--reduce", "--no-deadlock", ...words], scratch.directory);
const reportOf = (...words: string[]) => JSON.parse(check(...words, "--format", "json").stdout);
const inOneLine = (text: string): string => text.replaceAll(/\s+/g, " ");
const reasonsOf = ({ attempts }: { attempts: { objection?: { reason: string } }[] }) =>
  attempts.map(({ objection }) => objection?.reason);

test("a search of sets that grows fast gives way to the search by paths", () => {
  const { code, stdout } = check();
  expect(code).toBe(EXIT.ok);
  // No token, one of 10 nodes, or two of them.
  expect(inOneLine(stdout)).toMatch(/Search by paths, in 56 cases with [\d,]+ local states/);
  expect(stdout).toContain("Sets      56 generated, 56 stored, 0 queued; each is a case");
  expect(stdout).toContain("tokens=2");
  expect(stdout).toContain("Deadlocks were NOT CHECKED (--reduce).");
});

test.for([
  ["holds-within", "most=2"],
  ["violated", "most=1"],
])("the verdict %s, its counts and its trace do not depend on the workers", ([verdict, setting]) => {
  const [one, three] = ["1", "3"].map((workers) => {
    const { verdict, attempts, reduce, violations, bounds, coverage } = reportOf(
      "--set",
      setting,
      "--workers",
      workers,
    );
    return { verdict, attempts, reduce, violations, bounds, coverage };
  });
  expect(one).toMatchObject({ verdict, reduce: { paths: { done: expect.any(Number) } } });
  expect(three).toEqual(one);
});

test("paths that no behaviour has are no pass and no violation, and the search of sets continues", () => {
  const report = reportOf("--set", "counts=1", "--set", "most=2", "--max-states", "20000");
  expect(report).toMatchObject({ verdict: "stopped", violations: [] });
  expect(reasonsOf(report).filter((reason) => reason?.endsWith("-paths"))).toEqual(["unfit-paths"]);
});

test("--max-states limits the local states, and the report says how far the search is complete", () => {
  const { code, stdout } = check("--set", "tokens=10", "--max-states", "20000");
  expect(code).toBe(EXIT.stopped);
  expect(inOneLine(stdout)).toMatch(
    /complete up to \d spends: no behaviour with at most \d steps that spend/,
  );
});
