/** Right specs on which the cross-check must agree with the search. They are bundled, as it loads its own copy of a module. */
import { expect, test } from "vitest";
import { bundledText } from "../../support/engine.ts";

const ignoring = (fault: string) => `
  const nodes = m.scalarset("node", 2), done = m.perNode("done", nodes, false), sent = m.cell("sent", false);
  const net = m.network("net", nodes, { kind: "bag", ${fault}: m.faultBudget("${fault}", 1) });
  m.action("Done", { i: nodes }, (s, { i }) => !s.get(done, i) && s.set(done, i, true));
  m.action("Send", { from: nodes, to: nodes }, (s, { from, to }) =>
    from !== to && !s.get(sent) && s.get(done, to) && s.set(sent, true).send(net, { type: "A", from, to }));
  m.receive("Get", net, "A", (s, { to }) => (s.get(done, to) ? s : s.set(done, to, true)));
  m.ignore(net, done, (isDone) => isDone);`;

test.each([
  { name: "an ignored message on a network that loses", model: ignoring("loss"), distinct: 5 },
  { name: "an ignored message on a network that doubles", model: ignoring("duplication"), distinct: 5 },
  {
    name: "a restart that would only empty a channel of ignored messages",
    model: `
      const nodes = m.scalarset("node", 2), done = m.perNode("done", nodes, true, { persistent: true }), sent = m.cell("sent", false);
      const net = m.network("net", nodes, { kind: "fifo" });
      m.action("Send", { from: nodes, to: nodes }, (s, { from, to }) =>
        from !== to && !s.get(sent) && s.set(sent, true).send(net, { type: "A", from, to }));
      m.faults(nodes, { restart: 1 });
      m.receive("Get", net, "A", (s) => s);
      m.ignore(net, done, (isDone) => isDone);`,
    distinct: 2,
  },
  {
    name: "a type of records that an action makes",
    model: `
      const nodes = m.scalarset("node", 2), x = m.cell("x", null);
      m.action("Go", (s) => s.set(x, Record({ waiting: nodes.toSet() }, "R")()));`,
    distinct: 2,
  },
  {
    name: "an invariant that throws after it was violated",
    model: `
      const log = m.cell("log", List([value({ term: 1 }), value({ term: 0 })]));
      m.action("Drop", (s) => s.get(log).size > 0 && s.update(log, (all) => all.shift()));
      m.invariant("Head", (s) => s.get(log).first().term === 1);`,
    options: { keepGoing: true },
    violated: ["Head"],
    distinct: 3,
  },
  {
    name: "a broken property that is not selected",
    model: `
      const x = m.cell("x", 0);
      m.action("Go", (s) => s.update(x, (n) => (n + 1) % 3));
      m.invariant("Good", (s) => s.get(x) < 3);
      m.invariant("Draft", (s) => s.get(x));`,
    options: { properties: ["Good"] },
    distinct: 3,
  },
  {
    name: "instanceof with a type of records",
    model: `
      const A = Record({ n: 0 }, "A"), B = Record({ k: 0 }, "B"), x = m.cell("x", A());
      m.action("Go", (s) => s.set(x, s.get(x) instanceof A ? B() : A()));`,
    distinct: 2,
  },
  {
    name: "ids in the default value of a field",
    model: `
      const nodes = m.scalarset("node", 2), x = m.perNode("x", nodes, Record({ waiting: nodes.toSet() }, "S")());
      m.action("Reset", { i: nodes }, (s, { i }) =>
        s.update(x, i, (me) => me.remove("waiting").update("waiting", (all) => all.delete(i))));`,
    distinct: 3,
  },
  {
    name: "steps of m.startAfter that pass an ignored message",
    model: `
      const nodes = m.orderedIds("node", 2), [from, to] = nodes.members, x = m.perNode("x", nodes, 0);
      const net = m.network("net", nodes, { kind: "fifo" });
      m.action("Send", (s) => s.get(x, from) === 0 && s.set(x, from, 1).send(net, [1, 1, 2].map((n) => ({ type: "A", from, to, n }))));
      m.receive("Get", net, "A", (s, got) => (got.n <= s.get(x, got.to) ? s : s.set(x, got.to, got.n)));
      m.ignore(net, x, (mine, { n }) => n <= mine);
      m.startAfter(["Send", "Get(n1->n2)", "Get(n1->n2)"]);`,
    distinct: 1,
  },
])("$name", async ({ model, options = {}, violated = [], distinct }) => {
  const spec = await bundledText(`
    import { defineSpec, value } from "dscheck";
    import { List, Record } from "immutable";
    export default defineSpec({ name: "right", parameters: {}, model(m) { ${model} } });`);
  const result = await spec.search({ deadlock: false, ...options }).finally(spec.dispose);
  expect(result).toMatchObject({ failure: null, states: { distinct }, crossCheck: { states: distinct } });
  expect(result.violations.map(({ property }) => property)).toEqual(violated);
});
