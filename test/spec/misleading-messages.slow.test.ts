/** Messages that must be true of the spec at hand, and whose remedy must work when an author applies it. */
import { Map as ImmutableMap, Set as ImmutableSet, List, Record } from "immutable";
import { afterAll, expect, test } from "vitest";
import { toItf } from "../../src/engine/itf.ts";
import { format } from "../../src/report/itf.ts";
import { show } from "../../src/spec/values/show.ts";
import { value } from "../../src/spec/values/value.ts";
import { dscheck, Scratch, specText } from "../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

function check(model: string, ...options: string[]): { code: number | null; text: string } {
  const before = 'import { Record, Set } from "immutable";';
  const file = scratch.write("spec.ts", specText({ model, before }));
  const { code, stdout, stderr } = dscheck([file, "--workers", "1", ...options]);
  return { code, text: `${stdout} ${stderr}`.replaceAll(/\s+/g, " ") };
}

test("a refused m.ignore prints values as traces do, and says that the pair may be unreachable", () => {
  const ignoring = (operator: string): string => `
    const clients = m.scalarset("client", 1);
    const Request = Record({ id: 0, got: Set() }, "Request");
    const request = m.perNode("request", clients, Request());
    const net = m.network("net", clients, { kind: "bag" });
    m.action("Ask", { c: clients }, (s, { c }) => {
      const id = s.get(request, c).id + 1;
      return id <= 2 && s.set(request, c, Request({ id })).send(net, { type: "Answer", to: c, id });
    });
    m.receive("Learn", net, (s, { to, id }) =>
      id === s.get(request, to).id ? s.set(request, to, Request({ id, got: Set([to]) })) : s);
    m.ignore(net, request, (me, message) => message.id ${operator} me.id);`;
  const { code, text } = check(ignoring("!=="));
  expect(code).toBe(78);
  expect(text).toContain("ignores the message {id: 1, to: c1, type: Answer} forever");
  expect(text).toContain(
    "the m.ignore() test is true when request[c1] is {id: 0, got: {}}, and false after Ask",
  );
  expect(text).toContain("even if this message and this value never occur in the same reachable state");
  expect(text).toContain("with < instead of !==");
  expect(check(ignoring("<"), "--no-properties").code).toBe(0);
});

test("messages and traces print a value alike", () => {
  const all = Record({
    words: List(["a", "two words", "true", "", null, undefined, 5n]),
    votes: ImmutableSet([value({ term: 2 }), value({ term: 1 })]),
    next: ImmutableMap({ b: ImmutableSet(), a: List([1.5, false]) }),
  })();
  expect(show(all)).toBe(format(toItf(all)));
  const encoded = { all: toItf(all), link: { "#tup": ["n1", "n2"] } };
  expect(show(encoded)).toBe(format(encoded));
});

test("a collection that is used as a node is printed as in a trace", () => {
  const { text } = check(`
    const nodes = m.scalarset("node", 1);
    const term = m.perNode("term", nodes, 0);
    m.action("Raise", (s) => s.set(term, nodes.toMap(() => 1), 1));`);
  expect(text).toContain("term must be indexed by a member of node, got {n1 => 1}");
});

test("a power loss is said to lose the persistent values that were not synced", () => {
  const { code, text } = check(
    `const nodes = m.scalarset("node", 1);
    const view = m.perNode("view", nodes, 0, { persistent: true, synced: true });
    const opened = m.cell("opened", 0);
    m.action("Open", { i: nodes }, (s, { i }) =>
      s.get(view, i) === 0 && s.set(view, i, 1).update(opened, (n) => n + 1));
    m.invariant("Once", (s) => s.get(opened) <= 1);`,
    "--faults",
    "powerLoss=1",
    "--verbose",
  );
  expect(code).toBe(12);
  expect(text).toContain("loses its volatile data and the persistent values that were not synced");
});

const streaming = (action: string): string => `
  const nodes = m.scalarset("node", 2);
  const lsn = m.perNode("lsn", nodes, 0);
  const faults = m.faults(nodes, { crash: 1 });
  m.action("Stream", ${action});`;

test("a step that changes a crashed node is refused with its own parameters, and both remedies work", () => {
  const stream = "{ from: nodes, to: nodes }, (s, { from, to }) => from !== to && s.set(lsn, to, 1)";
  const { code, text } = check(streaming(stream));
  expect(code).toBe(78);
  expect(text).toContain('changes lsn of the node in its parameter "to" while that node is down');
  for (const remedy of ['{ by: ["from", "to"] }', '{ by: "from" }']) {
    expect(text).toContain(remedy);
    expect(check(streaming(`${stream}, ${remedy}`), "--no-properties").code).toBe(0);
  }
});

test("if the crashed node is not a parameter, the remedy is isDown()", () => {
  const stream = (guard: string): string =>
    streaming(
      `{ from: nodes }, (s, { from }) => nodes.others(from).map((to) => ${guard} && s.set(lsn, to, 1))`,
    );
  expect(check(stream("true")).text).toContain(
    'To disable the step in this case, test the node first with isDown() of m.faults(). To allow the step, add the action option { by: "from" }',
  );
  expect(check(stream("!faults.isDown(s, to)"), "--no-properties").code).toBe(0);
});

test("a search that stops at --max-depth says that it kept no checkpoint", () => {
  const directory = `${scratch.directory}/kept`;
  const { code, stderr } = dscheck([
    "specs/first/lock-service.ts",
    "--max-depth",
    "2",
    "--checkpoint",
    directory,
  ]);
  expect(code).toBe(152);
  expect(stderr).toContain(
    "no checkpoint was kept, because a search that reached --max-depth cannot be resumed",
  );
});
