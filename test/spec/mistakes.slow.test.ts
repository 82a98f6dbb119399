/** Mistakes that TypeScript lets through, or that nobody asked it about: each is told with its line and what to do. */
import { readFileSync } from "node:fs";
import { afterAll, describe, expect, test } from "vitest";
import { dscheck, Scratch, specText } from "../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

/** A spec whose model is given; the wrong line ends with `// wrong`. */
function specWith(model: string): { readonly path: string; readonly line: number } {
  const text = `import { anyOf, assert, defineSpec, integer, restarted, value } from "dscheck";
import { List, Map, Record, Set } from "immutable";
const Server = Record({ term: 0, log: List() }, "Server");
export default defineSpec({ name: "mistake", parameters: { limit: integer({ default: 3, meaning: "a limit" }) }, model(m, p) {
  const nodes = m.scalarset("node", 2);
  const x = m.cell("x", 0);
  const server = m.perNode("server", nodes, Server());
  const net = m.network("net", nodes, { kind: "bag" });
  const sends = m.budget("sends", 2);
  m.final("End", () => true);
${model}
} });
`;
  const line = text.split("\n").findIndex((one) => one.endsWith("// wrong")) + 1;
  return { path: scratch.write("mistake.ts", text), line };
}

function check(model: string) {
  const { path, line } = specWith(model);
  const { code, stdout } = dscheck([path, "--format", "json", "--workers", "1"]);
  const report = JSON.parse(stdout);
  return { code, line: `${path}:${line}`, report, error: report.error?.message ?? null };
}

const THROWN_AWAY =
  "creates a new state and discards it; states are immutable, so return the result of s.set(), s.send() and similar calls, or chain the calls, as in s.set(...).send(...). To drop a state on purpose, write void before it";

describe("a state that is thrown away is an error", () => {
  test.each<[string, string]>([
    [
      "an action without return",
      `m.action("A", {}, (s) => {
        s.set(x, (s.get(x) + 1) % 3); // wrong
      });`,
    ],
    [
      "an action that forgets it on one way",
      `m.action("A", {}, (s) => {
        if (s.get(x) === 0) return s.set(x, 1);
        if (s.get(x) === 1) return;
        s.set(x, 0); // wrong
      });
      m.action("B", {}, (s) => (s.get(x) === 1 ? s.set(x, 2) : undefined));`,
    ],
    [
      "one change among others",
      `m.action("A", { i: nodes }, (s, { i }) => {
        s.spend(sends) // wrong
          .set(server, i, Server({ term: 1 }));
        return s.set(x, 1);
      });`,
    ],
    [
      "a constant that is named nowhere",
      `m.action("A", {}, (s) => {
        const next = s.set(x, 1); // wrong
        return s;
      });`,
    ],
    [
      "what a function given to forEach returns",
      `m.action("A", {}, (s) => {
        List([1, 2]).forEach((n) => s.set(x, n)); // wrong
        return s;
      });`,
    ],
    [
      "a helper's change, in a branch",
      `const count = (s) => {
        if (s.get(x) < 3)
          s.update(x, (n) => { // wrong
            return n + 1;
          });
        return s;
      };
      m.action("A", {}, count);`,
    ],
  ])("%s", (_, model) => {
    const { code, error, line } = check(model);
    expect(error).toBe(`${line}: action A: ${THROWN_AWAY}`);
    expect(code).toBe(78);
  });

  test("in m.initial", () => {
    const { error, line } = check(`m.initial((s) => {
      s.set(x, 1); // wrong
      return s;
    });`);
    expect(error).toBe(`${line}: initial state: ${THROWN_AWAY}`);
  });

  test("an unused state is accepted if it may be intended", () => {
    const { error, report } = check(`m.action("Early", {}, (s) => {
      const next = s.set(x, s.get(x) + 1);
      if (s.get(x) > 2) return;
      return next;
    });
    const tried = (s) => s.set(x, 9).get(x) === 9;
    m.action("Try", { i: nodes }, (s, { i }) => (tried(s) ? s.set(server, i, Server({ term: 1 })) : undefined));
    m.action("Some", {}, (s) => [1, 2].map((n) => s.set(x, n)).filter((next) => next.get(x) > 1));
    m.action("All", {}, (s) => {
      const all = List([1, 2]).map((n) => s.set(x, n));
      void all;
      return s.get(x) === 0 ? all.first() : undefined;
    });
    m.invariant("Low", (s) => s.get(x) < 9);`);
    expect(error).toBeNull();
    expect(report.verdict).toBe("holds");
  });
});

describe("an invalid state value is reported with its source line and a remedy", () => {
  test.each<[string, string, string]>([
    [
      "an array in a cell",
      `m.cell("c", []); // wrong`,
      'initial state: c is an array; use an Immutable.js List. Write line 11 as `m.cell("c", List([]));`',
    ],
    [
      "a native Set",
      `m.perNode("c", nodes, new globalThis.Set()); // wrong`,
      "initial state: c[n1] is a Set object, which cannot be part of a state; use an Immutable.js Set",
    ],
    [
      "an array in a record",
      `const logged = (s, i) =>
         s.update(server, i, (it) => it.set("log", [1])); // wrong
       m.action("A", { i: nodes }, (s, { i }) => logged(s.set(x, 1), i));`,
      'action A: server[n1] at log: is an array; use an Immutable.js List. Write line 12 as `s.update(server, i, (it) => it.set("log", List([1])));`',
    ],
    [
      "a native Map, in m.initial",
      `m.initial((s) => {
        const next = s.set(x, 1);
        return next.set(x, new globalThis.Map()); // wrong
      });`,
      "initial state: x is a Map object, which cannot be part of a state; use an Immutable.js Map",
    ],
  ])("%s", (_, model, message) => {
    const { error, line } = check(model);
    expect(error).toBe(`${line}: ${message}`);
  });
});

describe("a broken rule is reported with the line that broke it", () => {
  test.each<[string, string, string]>([
    [
      "order among interchangeable ids",
      `m.action("A", { i: nodes, j: nodes }, (s, { i, j }) => {
        const next = s.set(x, 1);
        return i < j ? next : undefined; // wrong
      });`,
      "action A: uses a model value of node as a number or with <",
    ],
    [
      "a change of the state in an invariant",
      `m.invariant("I", (s) =>
        s.set(x, 1).get(x) === 1, // wrong
      );`,
      "I: changes x, but a property may only read the state",
    ],
    [
      "a field that a record does not have",
      `m.action("A", { i: nodes }, (s, { i }) =>
        s.update(server, i, (it) => it.set("trem", 1))); // wrong`,
      "action A: sets the unknown field trem of the record Server; did you mean term?",
    ],
    [
      "the first of interchangeable ids",
      `m.action("A", {}, (s) => // wrong
        s.set(x, nodes.members[0]));`,
      "action A is not symmetric: it treats n1 and n2 differently",
    ],
    [
      "a field that is merged, and that a record does not have",
      `m.action("A", { i: nodes }, (s, { i }) =>
        s.update(server, i, (it) => it.merge({ trem: 1 }))); // wrong`,
      "action A: sets the unknown field trem of the record Server; did you mean term?",
    ],
    [
      "a field that is read, and nearly one that a record has",
      `m.invariant("I", (s) => nodes.every((i) =>
        s.get(server, i).trem !== 1)); // wrong`,
      "I: reads the unknown field trem of the record Server; did you mean term?",
    ],
    [
      "an update without return",
      `m.action("A", { i: nodes }, (s, { i }) =>
        s.update(server, i, (it) => { it.term + 1; })); // wrong`,
      "action A: the update function for server returns nothing; did you forget return?",
    ],
    [
      "the text of an interchangeable id",
      `m.action("A", { i: nodes }, (s, { i }) =>
        s.set(x, \`\${i}\`)); // wrong`,
      "action A: uses a model value of node as a string; members of a scalarset are interchangeable. Use the id itself",
    ],
    [
      "an arrangement of ids that have an order",
      `const ranks = m.orderedIds("rank", 3);
      m.initial((s, arrange) =>
        s.set(x, arrange(ranks)[0])); // wrong`,
      "initial state: calls arrange() on rank, but arrange() requires a scalarset, not ordered ids; return one state for each of rank.permutations()",
    ],
    [
      "a variable that is declared in an action",
      `m.action("A", {}, (s) =>
        s.set(m.cell("late", 0), 1)); // wrong`,
      "action A: declares the variable late inside an action or property; declare it in model(m, p)",
    ],
    [
      "an action that is declared in a property",
      `m.invariant("I", () => {
        m.action("Late", {}, () => undefined); // wrong
        return true;
      });`,
      "I: declares the action Late inside an action or property",
    ],
  ])("%s", (_, model, message) => {
    const { error, line } = check(model);
    expect(error).toContain(`${line}: ${message}`);
  });
});

describe("an exception is reported with the line that threw", () => {
  const TICK = 'm.action("Tick", {}, (s) => (s.get(x) < 2 ? s.set(x, s.get(x) + 1) : undefined));';

  test.each<[string, string, string]>([
    [
      "an action",
      `m.action("A", {}, (s) => {
        const none = s.get(x) === 1 ? null : { term: 1 };
        return none.term === 0 ? s.set(x, 5) : undefined; // wrong
      });`,
      "Action A threw after 1 step",
    ],
    [
      "an assertion in a helper",
      `const small = (n) =>
        assert(n < 1, "it is small"); // wrong
      m.action("A", {}, (s) => small(s.get(x)));`,
      "An assertion in action A failed after 1 step",
    ],
    [
      "an invariant",
      `m.invariant("I", (s) =>
        s.get(x) === 1 ? null.term : true); // wrong`,
      "Property I threw after 1 step",
    ],
    [
      "the premise of an invariant",
      `m.invariant("I", () => true, { premise: (s) =>
        s.get(x) === 1 ? null.term : false }); // wrong`,
      "The premise of I threw after 1 step",
    ],
    [
      "a constraint",
      `m.constraint("C", (s) =>
        s.get(x) === 1 ? null.term : true); // wrong`,
      "Constraint C threw after 1 step",
    ],
  ])("%s", (_, model, headline) => {
    const { path, line } = specWith(`${TICK}\n${model}`);
    expect(dscheck([path, "--verbose"]).stdout.replaceAll(/\s+/g, " ")).toContain(
      `${headline} (${path}:${line})`,
    );
  });

  test.each<[string, string, string]>([
    [
      "what appends to a history",
      `const log = m.history("log", 0, (n, event) =>
        event.term.size); // wrong
      m.action("A", {}, (s) => s.record(log, { at: 1 }));`,
      "history log: append threw",
    ],
    [
      "a history whose function forgets return",
      `const log = m.history("log", 0, (n, more) => { n + more; }); // wrong
      m.action("A", {}, (s) => s.record(log, 1));
      m.invariant("I", (s) => !(s.get(log) > 1));`,
      "history log: append returns nothing; did you forget return?",
    ],
    [
      "a declared change that forgets return",
      `const grow = m.change(x, (n, more) => { n + more; }); // wrong
      m.action("A", {}, (s) => s.apply(grow, 1));
      m.invariant("I", (s) => !(s.get(x) > 1));`,
      "m.change(x): the function returns nothing; did you forget return?",
    ],
    [
      "a declared change whose result the action reads",
      `const grow = m.change(x, (n, more) => { n + more; });
      m.action("A", {}, (s) => (
        s.apply(grow, 1).get(x) > 1 ? s : undefined)); // wrong`,
      "action A: reads x after applying an m.change() function that returns nothing; did you forget return?",
    ],
    [
      "a variable that is set to what a function without return gives",
      `const next = (n) => { n + 1; };
      m.action("A", {}, (s) =>
        s.set(x, next(s.get(x)))); // wrong`,
      'action A: sets x to undefined, but no initial value of that variable is undefined; did you forget return in a function? To store "no value", use null',
    ],
    [
      "a field that is updated by a function without return",
      `m.action("A", { i: nodes }, (s, { i }) =>
        s.update(server, i, (me) => me.update("log", (log) => { log.size + 1; }))); // wrong`,
      "action A: sets the field log of the record Server to undefined; did you forget return in a function?",
    ],
    [
      "a declared change",
      `const grow = m.change(x, (n) =>
        null.term); // wrong
      m.action("A", {}, (s) => s.apply(grow, 1));`,
      "m.change(x) threw",
    ],
  ])("%s", (_, model, message) => {
    const { error, line } = check(`${TICK}\n${model}`);
    expect(error).toContain(`${line}: ${message}`);
  });
});

test("a variable may be undefined if that is one of its initial values", () => {
  const { report } = check(`const one = m.cell("one", undefined);
    const other = m.perNode("other", nodes, (i) => anyOf([undefined, 1]));
    const last = m.history("last", undefined, (_, event) => event);
    const forget = m.change(one, () => undefined);
    m.action("A", {}, (s) => s.set(one, 1).record(last, undefined));
    m.action("B", {}, (s) => s.apply(forget, 0));
    m.action("C", { i: nodes }, (s, { i }) => s.set(other, i, undefined));`);
  // one is 1 or undefined; two nodes that are alike have 1 or undefined each.
  expect(report).toMatchObject({ verdict: "in-doubt", states: { distinct: 6 } });
});

test.each<[string, string]>([
  [
    "a history",
    `const log = m.history("log", 0, () => assert(false, "no more")); m.action("A", {}, (s) => s.record(log, 1));`,
  ],
  [
    "a declared change",
    `const grow = m.change(x, () => assert(false, "no more")); m.action("A", {}, (s) => s.apply(grow, 1));`,
  ],
  ["m.initial", `m.initial((s) => { assert(false, "no more"); return s; });`],
])("an assertion that fails in the function of %s has the exit code of one in an action", (_, model) => {
  const { code, error } = check(model);
  expect(error).toContain("no more");
  expect(code).toBe(14);
});

test("a state that only a fault can leave is a deadlock, and the report says why", () => {
  const { path } = specWith(`const crashes = m.faultBudget("crashes", 1);
    m.action("Crash", {}, (s) => s.spend(crashes).set(x, s.get(x) + 1), { fault: true });
    m.action("Work", {}, (s) => (s.get(x) === 1 ? s.spend(sends) : undefined));`);
  const text = readFileSync(path, "utf8").replace('m.final("End", () => true);', "");
  const { code, stdout } = dscheck([scratch.write("stuck.ts", text)]);
  const said = stdout.replaceAll(/\s+/g, " ");
  expect(said).toContain(
    "DEADLOCK: the protocol is stuck after 0 steps: Crash is a fault, which need not happen.",
  );
  expect(said).toContain("declare that with m.final(), or use --no-deadlock");
  expect(code).toBe(11);
});

test("several messages may be given as an array, a List or a Set; a mailbox is there on every network", () => {
  const { report } = check(`const fifo = m.network("fifo", nodes, { kind: "fifo" });
    m.action("Ask", {}, (s) => (s.get(x) === 0
      ? s.set(x, 1).send(net, [...[1, 2]].map((n) => ({ type: "A", to: nodes.filter(() => true).toSet().first(), n })).slice(0, 0))
          .send(fifo, nodes.toSet().map((i) => ({ type: "B", from: i, to: i })))
      : undefined));
    m.invariant("Asked", (s) => s.get(x) === 0 || nodes.every((i) => s.mailbox(fifo, i).size === 1));`);
  expect(report).toMatchObject({ verdict: "in-doubt", states: { distinct: 2 } });
  expect(report.notes.map(({ message }: { message: string }) => message)).toEqual([
    "Messages are sent on fifo, but no action receives them",
  ]);
});

test("console.log shows the names of ids and the contents of collections and records, but the spec sees no names", () => {
  const { path } = specWith(`const seen = m.cell("seen", "");
    m.action("A", { i: nodes }, (s, { i }) => {
      console.log(i, { i }, Map([[i, 1]]), Set([i]), s.get(server, i), nodes, s);
      return s.set(seen, inspect(i));
    });`);
  const text = `import { inspect } from "node:util";\n${readFileSync(path, "utf8")}`;
  const { code, stderr, stdout } = dscheck([
    scratch.write("prints.ts", text),
    "--no-properties",
    "--workers",
    "1",
  ]);
  expect(stderr.split("\n")[0]).toBe(
    "n1 { i: n1 } immutable Map(1) { n1 => 1 } immutable Set(1) { n1 } Server { term: 0, log: List [] } " +
      "Set(2) { n1, n2 } (a state cannot be printed; print its variables instead, such as s.get(variable))",
  );
  expect({ code, stdout }).toMatchObject({ code: 0, stdout: expect.stringContaining("2 distinct") });
});

test("the report says if a received message stays in its network", () => {
  const { path } = specWith(`const posted = m.network("posted", nodes, { kind: "sent-set" });
    m.action("Post", { i: nodes }, (s, { i }) => s.sendOnce(posted, { type: "A", to: i }));
    m.receive("Read", posted, "A", (s) => (s.get(x) < 2 ? s.set(x, s.get(x) + 1) : undefined));
    m.action("Ask", { i: nodes }, (s, { i }) => s.spend(sends).send(net, { type: "B", to: i }));
    m.receive("Answer", net, "B", (s) => (s.get(x) === 2 ? s.set(x, 3) : undefined));
    m.invariant("Small", (s) => s.get(x) < 3);`);
  const { stdout } = dscheck([path]);
  expect(stdout.match(/received {2}.*/g)).toEqual([
    "received  posted ->n1  A  (stays in the network)",
    "received  posted ->n1  A  (stays in the network)",
    "received  net ->n1  B",
  ]);
});

test("a message is found by its content, also when it is looked for with a literal", () => {
  const { report } = check(`const fifo = m.network("fifo", nodes, { kind: "fifo" });
    m.action("Send", { i: nodes }, (s, { i }) =>
      s.mailbox(net, i).has({ type: "A", to: i }) ? undefined : s.send(net, { type: "A", to: i }));
    m.action("Queue", { i: nodes }, (s, { i }) =>
      s.channel(fifo, i, i).includes({ type: "B", from: i, to: i })
        ? undefined
        : s.send(fifo, { type: "B", from: i, to: i }));`);
  // Each of the four is sent or not; two nodes that are alike.
  expect(report.states).toMatchObject({ distinct: 10, depth: 4 });
});

test("replay names the line too", () => {
  const { path, line } = specWith(`m.action("A", {}, (s) => {
      s.set(x, 1); // wrong
    });`);
  const scenario = scratch.write("steps.yaml", `spec: ${path}\nsteps:\n  - A\n`);
  const { code, stderr } = dscheck(["replay", scenario]);
  expect(stderr).toBe(`dscheck: ${path}:${line}: action A: ${THROWN_AWAY}\n`);
  expect(code).toBe(78);
});

test.each([[[]], [["--reduce"]], [["--simulate", "--max-states", "100"]]])(
  "a check with the options %j names the line of a mistake in a value",
  (options) => {
    const { path, line } = specWith(`m.action("A", { i: nodes }, (s, { i }) =>
      s.update(server, i, (me) => me.set("term", me.log.last() < 1 ? 1 : 2))); // wrong
      m.invariant("Small", { i: nodes }, (s, { i }) => s.get(server, i).term < 3);`);
    const { code, stdout } = dscheck([path, "--workers", "1", ...options]);
    expect(stdout).toMatch(new RegExp(`mistake\\.ts:${line}\\b`));
    expect(code).toBe(75);
  },
);

test("replay refuses a field that a record does not have, as a check does", () => {
  const { path, line } = specWith(`m.action("A", { i: nodes }, (s, { i }) =>
      s.update(server, i, (it) => it.set("trem", 1))); // wrong`);
  const scenario = scratch.write("slip.yaml", `spec: ${path}\nsteps:\n  - A(n1)\n`);
  const { code, stderr } = dscheck(["replay", scenario]);
  expect(stderr).toBe(
    `dscheck: ${path}:${line}: action A: sets the unknown field trem of the record Server; did you mean term?\n`,
  );
  expect(code).toBe(78);
});

test("undefined is printed as undefined, not as null", () => {
  const { report } = check(`const owner = m.cell("owner", null);
    m.action("Take", {}, (s) => (s.get(owner) === null ? s.set(owner, undefined) : undefined));
    m.invariant("Owned", (s) => s.get(owner) !== undefined);`);
  const [{ trace, reads }] = report.violations;
  const undefinedItf = { "#unserializable": "undefined" };
  expect(trace[1].changed).toEqual({ owner: { before: null, after: undefinedItf } });
  expect(reads[0].value).toEqual(undefinedItf);
});

test("a possible typo or omission is a doubt, with its line, in every report", () => {
  const { path } =
    specWith(`m.action("Ask", { i: nodes }, (s, { i }) => s.spend(sends).send(net, { type: "Ask", to: i }));
  m.receive("HandleAsk", net, "Aks", (s) => s.set(x, 1)); // wrong`);
  const { code, stdout } = dscheck([path, "--report", "markdown=-", "--quiet"]);
  expect(code).toBe(150);
  expect(stdout).toContain("Messages of type Ask are sent on net, but no action receives them");
  const { report, line } = check(`m.action("Ask", { i: nodes }, (s, { i }) =>
    s.spend(sends).send(net, { type: "Ask", to: i })); // wrong
  m.receive("HandleAsk", net, "Aks", (s) => s.set(x, 1));`);
  const place = ({ file, line }: { file: string; line: number }): string => `${file}:${line}`;
  expect(report.notes.map((one: { message: string }) => one.message)).toEqual([
    "Messages of type Ask are sent on net, but no action receives them; did you mean Aks?",
    "The check tested no property",
    "Action HandleAsk is never enabled: no message of type Aks is ever sent on net",
  ]);
  expect(place(report.notes[0].location)).toBe(line);
});

describe("mistakes that escape the type check and make a property hold", () => {
  const ZXID = `const zxid = m.perNode("zxid", nodes, value({ epoch: 2 }));
    m.action("Forget", { i: nodes }, (s, { i }) => s.set(zxid, i, value({ epoch: 1 })));`;
  const LEAD =
    'm.action("Lead", { i: nodes }, (s, { i }) => s.update(server, i, (me) => me.set("term", 1)));';

  test.each<[string, string, string]>([
    [
      "value objects compared with <",
      `${ZXID}
      m.stepProperty("I", { i: nodes }, (before, after, { i }) =>
        !(after.get(zxid, i) < before.get(zxid, i))); // wrong`,
      "I: uses a value({ ... }) object with <, or as a number; use one of its fields",
    ],
    [
      "the text of a value object",
      `${ZXID}
      m.invariant("I", { i: nodes }, (s, { i }) =>
        \`\${s.get(zxid, i)}\` !== "1"); // wrong`,
      "I: uses a value({ ... }) object as a string; use one of its fields",
    ],
    [
      "the greatest of value objects",
      `${ZXID}
      m.invariant("I", { i: nodes }, (s, { i }) => // wrong
        List([value({ epoch: 3 }), s.get(zxid, i)]).max().epoch === 3);`,
      "I: uses a value({ ... }) object with <, or as a number; use one of its fields",
    ],
    [
      "records compared with <",
      `${LEAD}
      m.stepProperty("I", { i: nodes }, (before, after, { i }) =>
        !(after.get(server, i) < before.get(server, i))); // wrong`,
      "I: compares collections or records with <, which compares them as strings; compare a field",
    ],
    [
      "a literal that is looked for in a List",
      `const log = m.perNode<ModelValue, List<any>>("log", nodes, List([value({ term: 1 })]));
      m.invariant("I", { i: nodes }, (s, { i }) =>
        !s.get(log, i).includes({ term: 1 })); // wrong`,
      "I: calls includes() with an object or array literal",
    ],
    [
      "a literal that is looked for in a Set",
      `const log = m.perNode<ModelValue, any>("log", nodes, List([List([1])]).toSet());
      m.invariant("I", { i: nodes }, (s, { i }) =>
        !s.get(log, i).has([1])); // wrong`,
      "I: compares a value with an object or array literal; the comparison is false even though the contents are equal",
    ],
    [
      "a change of a record that is thrown away",
      `m.action("A", { i: nodes }, (s, { i }) => s.update(server, i, (me) => {
        me.set("term", 1); // wrong
        return me;
      }));`,
      "action A: updates a collection or record and discards the result",
    ],
    [
      "a change of a List that is thrown away, under a condition",
      `m.action("A", { i: nodes }, (s, { i }) => {
        const { log } = s.get(server, i);
        if (log.size < 3) log.push(1); // wrong
        return s.update(server, i, (me) => me.set("log", log));
      });`,
      "action A: updates a collection or record and discards the result",
    ],
    [
      "a parameter that is not declared",
      `m.action("A", (s) => (s.get(x) < 3 ? s.set(x, s.get(x) + 1) : undefined));
      m.invariant("I", (s) => !(s.get(x) >
        p.limt)); // wrong`,
      "I: reads the parameter limt, which mistake does not have; did you mean limit?",
    ],
    [
      "a field that no record has",
      `${LEAD}
      m.invariant("I", { i: nodes }, (s, { i }) =>
        !s.get(server, i).isLeader); // wrong`,
      "I: reads the unknown field isLeader of the record Server; available: term, log",
    ],
    [
      "an argument that is not there",
      `${LEAD}
      m.invariant("I", { i: nodes }, (s,
        { j }) => // wrong
          j !== 1);`,
      "I: reads j, which is not one of its parameters; available: i",
    ],
    [
      "a quorum that is no whole number",
      `m.invariant("I", () =>
        nodes.subsets(nodes.size / 2 + 0.5).every(() => false)); // wrong`,
      "I: calls subsets() with the size 1.5; the size must be an integer",
    ],
    [
      "quorums that there are none of",
      `m.invariant("I", () =>
        nodes.subsets(3).every(() => false)); // wrong`,
      "I: calls every() on node.subsets(3), which is empty: node.size is 2",
    ],
    [
      "a named test that forgets return",
      `const leads = () => { nodes.size; };
      m.invariant("I", () =>
        nodes.count(leads) < 2); // wrong`,
      "I: calls count() with a function that returns nothing; did you forget return?",
    ],
    [
      "a sum that forgets return",
      `m.invariant("I", () =>
        !(nodes.reduce((sum) => { sum + 1; }, 0) > 1)); // wrong`,
      "I: calls reduce() with a function that returns nothing; did you forget return?",
    ],
    [
      "a look-up without a field that is undefined",
      `m.action("A", { to: nodes }, (s, { to }) => s.spend(sends).send(net, { type: "A", to, term: undefined }));
      m.invariant("I", { i: nodes }, (s, { i }) =>
        !s.mailbox(net, i).has({ type: "A", to: i })); // wrong`,
      "I: searches the network for a message, and finds only a near match: one of the two messages sets the field term to undefined",
    ],
  ])("%s is refused", (_, model, message) => {
    const { error, line } = check(model);
    expect(error).toContain(`${line}: ${message}`);
  });

  test("a false assertion that the spec catches ends the search all the same", () => {
    const { code } = check(`m.action("A", (s) => {
      try {
        assert(s.get(x) === 0, "once");
        return s.set(x, 1);
      } catch {
        return;
      }
    });`);
    expect(code).toBe(14);
  });

  test("a property fails on a field that a value object lacks", () => {
    const { code, report } = check(`${ZXID}
      m.invariant("I", { i: nodes }, (s, { i }) => {
        const { leads } = s.get(zxid, i);
        return !leads;
      });`);
    expect(report.violations[0].message).toContain("reads the unknown field leads");
    expect(code).toBe(76);
  });

  test("a state in which nothing changes is a deadlock", () => {
    const { path } = specWith('m.action("Count", (s) => (s.get(x) < 2 ? s.set(x, s.get(x) + 1) : s));');
    const text = readFileSync(path, "utf8").replace('m.final("End", () => true);', "");
    expect(dscheck([scratch.write("idle.ts", text)]).stdout.replaceAll(/\s+/g, " ")).toContain(
      "DEADLOCK: the protocol is stuck after 2 steps: Count changes nothing.",
    );
  });

  test("intended code is not refused", () => {
    const { error, report } = check(`const counts = m.cell("counts", Map([["a", 1]]));
      const all = [];
      nodes.reduce((_, i) => { all.push(i); return _; }, 0);
      m.action("A", { i: nodes }, (s, { i }) => {
        const seen = new globalThis.Set();
        seen.add(i);
        const next = s.get(counts).withMutations((now) => { now.set("b", 2); });
        const { log } = s.get(server, i);
        return log.isEmpty() && all.length === 2 ? s.set(counts, next).update(server, i, (me) => me.set("log", List([seen.size]))) : undefined;
      });
      m.invariant("I", { i: nodes }, (s, given) => JSON.stringify(p) === '{"limit":3}' && s.get(server, given.i).log.size < 2);`);
    expect({ error, verdict: report.verdict }).toEqual({ error: null, verdict: "holds" });
  });

  test("code that only looks like a mistake is not refused", () => {
    const { error, report } = check(`const lists = [List([1]), List([2])];
      lists.pop();
      const names = { all: Set(), add(name) { return (this.all = this.all.add(name)); } };
      names.add("a");
      const shared = (options: { slow?: boolean }) => {
        const { rounds = 2 } = options as { rounds?: number };
        return (options as { retries?: number }).retries ?? (options.slow ? 9 : rounds);
      };
      const held = m.cell("held", Map());
      m.accept("unwritten:held", "the Map stays empty, so that get() finds nothing");
      m.action("A", { i: nodes }, (s, { i }) => s.get(server, i).term === 0
        ? s.update(server, i, (me) => me.merge({ term: shared(p), log: undefined })) : undefined);
      m.action("B", { i: nodes }, (s, { i }) => s.get(server, i).term > 0
        ? s.update(server, i, (me) => me.set("term", undefined)) : undefined);
      const move = (s, { i, j = i }) => s.get(server, i).term > 0 && s.get(server, j).log.isEmpty() ? s : undefined;
      m.action("Same", { i: nodes }, move);
      m.action("Other", { i: nodes, j: nodes }, move);
      m.action("New", { i: nodes, term: [0] }, (s, given) => s.get(server, given.i).term > 0
        ? s.set(server, given.i, Server(given)) : undefined);
      m.invariant("I", (s) => lists.length === 1 && names.all.size === 1 && !nodes.some((i) => s.get(held).get(i)?.by));
      const one = m.scalarset("one", 1);
      m.invariant("Pairs", () => one.subsets(2).every((pair) => pair.size === 2));`);
    // Two nodes that are alike have the term 0 or 2 each.
    expect({ error, verdict: report.verdict, distinct: report.states?.distinct }).toEqual({
      error: null,
      verdict: "holds",
      distinct: 3,
    });
  });
});

describe("a clock or a random number while a spec is loaded", () => {
  const loading = (before: string, model = "") =>
    dscheck([scratch.write("chance.ts", specText({ before, model })), "--no-properties"]);

  test.each([
    ["Math.random()", "const x = Math.random() < 0.5;"],
    ["Date.now()", "const x = Date.now() % 2;"],
    ["new Date()", "const x = new Date().getDay();"],
    ["performance.now()", "const x = performance.now() < 100;"],
    ["process.hrtime.bigint()", "const x = process.hrtime.bigint() % 2n;"],
    ["crypto.randomUUID()", 'import { randomUUID } from "node:crypto"; const x = randomUUID();'],
    ["Math.random()", "let x = false; try { x = Math.random() < 0.5; } catch {}"],
  ])("is refused with its line: %s", (asked, before) => {
    const { code, stderr } = loading(before, 'm.cell("drawn", String(x));');
    expect(stderr).toContain(`chance.ts:2: calls ${asked} while the spec is loading`);
    expect(code).toBe(150);
  });

  test("is refused in model(), too", () => {
    expect(loading("", 'm.cell("first", [1, 2][Math.floor(Math.random() * 2)]);').stderr).toContain(
      "calls Math.random() while the spec is loading",
    );
  });

  test("may be read by a package, and by functions that are not called", () => {
    scratch.write("node_modules/timed/package.json", '{ "name": "timed", "main": "index.js" }');
    scratch.write(
      "node_modules/timed/index.js",
      "exports.begun = Date.now(); exports.roll = () => Math.random();",
    );
    const { code, stderr } = loading(`import { begun, roll } from "timed";
      export const said = [begun, roll, () => Math.random(), new Date(0), Date.UTC(2020, 1)];`);
    expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
  });
});
