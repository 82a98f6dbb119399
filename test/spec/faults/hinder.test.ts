/** Which steps do not happen while a node is down or a link is cut, however an action names the node. */
import { List, Map, Record, Set } from "immutable";
import { describe, expect, test } from "vitest";
import type { Environment } from "../../../src/spec/faults/environment.ts";
import type { Model } from "../../../src/spec/model/model.ts";
import type { State } from "../../../src/spec/state/state.ts";
import type { Cell, PerNode } from "../../../src/spec/state/variables.ts";
import type { Id, IdSet, ModelValue } from "../../../src/spec/values/ids.ts";
import { value } from "../../../src/spec/values/value.ts";
import { explore, modelOf } from "../../support/engine.ts";

type Node = ModelValue<"node">;
type Client = ModelValue<"client">;
const Job = Record<{ node: Node | null; size: number }>({ node: null, size: 1 }, "Job");

interface Given {
  readonly nodes: IdSet<Node>;
  readonly clients: IdSet<Client>;
  readonly done: PerNode<Node, boolean>;
  readonly total: Cell<number>;
  readonly environment: Environment;
  /** Node i works, if it has not. */
  readonly work: (s: State, i: Node) => State | undefined;
}

/** Whether "Work" is done by a node that is down; or why the spec is refused. */
function whileDown(declare: (m: Model, given: Given) => void): string {
  const model = modelOf((m) => {
    const nodes = m.scalarset("node", 2);
    const clients = m.scalarset("client", 1);
    const done = m.perNode("done", nodes, false);
    const total = m.cell("total", 0);
    m.network<{ from: Client; to: Node }>("net", nodes, { kind: "bag", from: clients });
    const environment = m.faults(nodes, { crash: 1 });
    const work = (s: State, i: Node) => (s.get(done, i) ? undefined : s.set(done, i, true));
    declare(m, { nodes, clients, done, total, environment, work });
    m.stepProperty(
      "TheDownDoNothing",
      { i: nodes },
      (before, after, { i }) =>
        !environment.isDown(before, i) ||
        (before.get(done, i) === after.get(done, i) && before.get(total) === after.get(total)),
    );
    m.final("End", () => true);
  });
  try {
    const { violations, actions } = explore(model);
    expect(actions.Work!.enabled).toBeGreaterThan(0);
    return violations.length === 0 ? "is not taken" : "is taken";
  } catch (error) {
    return (error as Error).message;
  }
}

describe("an action is not taken while its node is down, if that node is", () => {
  test.each<[string, (m: Model, given: Given) => void]>([
    ["a parameter", (m, { nodes, work }) => m.action("Work", { i: nodes }, (s, { i }) => work(s, i))],
    [
      "a parameter after a value",
      (m, { nodes, work }) => m.action("Work", { n: [1, 2], i: nodes }, (s, { i }) => work(s, i)),
    ],
    [
      "a parameter that may also be null",
      (m, { nodes, work }) =>
        m.action("Work", { i: Set<Node | null>([null]).union(nodes.toSet()) }, (s, { i }) =>
          i === null ? undefined : work(s, i),
        ),
    ],
    [
      "one of a computed range",
      (m, { nodes, done, work }) =>
        m.action("Work", {}, { i: (s) => nodes.filter((i) => !s.get(done, i)) }, (s, { i }) => work(s, i)),
    ],
    [
      "the first of a pair",
      (m, { nodes, work }) =>
        m.action("Work", {}, { pair: () => nodes.map((i) => List([i, i])) }, (s, { pair }) =>
          work(s, pair.first()!),
        ),
    ],
    [
      "the first of an array",
      (m, { nodes, work }) =>
        m.action("Work", { pair: nodes.map((i) => [i, "now"] as const) }, (s, { pair }) => work(s, pair[0])),
    ],
    [
      "the parameter that is named",
      (m, { nodes, work }) => m.action("Work", { i: nodes, j: nodes }, (s, { j }) => work(s, j), { by: "j" }),
    ],
  ])("%s", (_, declare) => expect(whileDown(declare)).toBe("is not taken"));
});

describe("no crash stops an action that is taken by", () => {
  test.each<[string, (m: Model, given: Given) => void]>([
    [
      "nobody, as the spec says",
      (m, { nodes, work }) => m.action("Work", { i: nodes }, (s, { i }) => work(s, i), { by: null }),
    ],
    [
      "a client, which is named first",
      (m, { nodes, clients, total }) =>
        m.action("Work", { c: clients, i: nodes }, (s) =>
          s.get(total) > 1 ? undefined : s.set(total, s.get(total) + 1),
        ),
    ],
    [
      "a function that asks which nodes are down",
      (m, { nodes, environment, work }) =>
        m.action("Work", (s) => nodes.filter((i) => environment.isDown(s, i)).map((i) => work(s, i))),
    ],
    [
      "the whole system",
      (m, { total }) =>
        m.action("Work", (s) => (s.get(total) > 1 ? undefined : s.set(total, s.get(total) + 1))),
    ],
  ])("%s", (_, declare) => expect(whileDown(declare)).toBe("is taken"));
});

describe("a spec is refused if the node of a step is ambiguous:", () => {
  const within = "does not declare which of these nodes takes the step";
  test.each<[string, (m: Model, given: Given) => void, string]>([
    [
      "a set of nodes",
      (m, { nodes, work }) =>
        m.action("Work", { some: nodes.subsets(1) }, (s, { some }) =>
          nodes.filter((i) => some.has(i)).map((i) => work(s, i)),
        ),
      within,
    ],
    [
      "a node in a message",
      (m, { nodes, work }) =>
        m.action(
          "Work",
          {},
          { message: () => nodes.map((to) => value({ from: to, to })) },
          (s, { message }) => work(s, message.to),
        ),
      within,
    ],
    [
      "a node in a record",
      (m, { nodes, work }) =>
        m.action("Work", {}, { job: () => nodes.map((node) => Job({ node })) }, (s, { job }) =>
          work(s, job.node!),
        ),
      within,
    ],
    [
      "a node in a Map",
      (m, { nodes, work }) =>
        m.action("Work", {}, { jobs: () => nodes.map((i) => Map([[i, 1]])) }, (s, { jobs }) =>
          jobs
            .keySeq()
            .toArray()
            .map((i) => work(s, i)),
        ),
      within,
    ],
    [
      "a state for each node",
      (m, { nodes, work }) => m.action("Work", (s) => nodes.map((i) => work(s, i))),
      "changes done of a node that is down, and that node is not a parameter of the action",
    ],
    [
      "a client that changes what a node has",
      (m, { nodes, clients, work }) => m.action("Work", { c: clients, i: nodes }, (s, { i }) => work(s, i)),
      'changes done of the node in its parameter "i" while that node is down. The action does not declare whether that node takes part in the step',
    ],
  ])("%s", (_, declare, message) => expect(whileDown(declare)).toContain(message));

  test("the option by must name an existing parameter", () => {
    expect(() =>
      modelOf((m) => m.action("Work", { i: m.scalarset("node", 2) }, (s) => s, { by: "j" })),
    ).toThrow('Work: the option "by" names the unknown parameter j');
  });
});

describe("a step of two nodes", () => {
  type Options = NonNullable<Parameters<Model["receive"]>[3]>;
  const take = (fault: "crash" | "partition", options?: Pick<Options, "by">): string => {
    const model = modelOf((m) => {
      const nodes = m.scalarset("node", 2);
      const peer = m.perNode("peer", nodes, false);
      m.network<{ from: Node; to: Node }>("net", nodes, { kind: "bag" });
      const environment = m.faults(nodes, { [fault]: 1 });
      m.action(
        "Meet",
        { i: nodes, j: nodes },
        (s, { i, j }) => (i === j || s.get(peer, i) ? undefined : s.set(peer, i, true).set(peer, j, true)),
        options,
      );
      m.stepProperty(
        "Possible",
        { i: nodes, j: nodes },
        (s, _, { i, j }) => !environment.isDown(s, i) && !environment.isCut(s, i, j),
        { only: ["Meet"] },
      );
      m.final("End", () => true);
    });
    try {
      return explore(model).violations.length === 0 ? "is not taken" : "is taken";
    } catch (error) {
      return (error as Error).message;
    }
  };

  test.each(["crash", "partition"] as const)("during a %s", (fault) => {
    expect(take(fault, { by: ["i", "j"] })).toBe("is not taken");
    expect(take(fault, { by: null })).toBe("is taken");
    expect(take(fault)).toContain('changes peer of the node in its parameter "j" while that node');
  });
});

describe("a step that reads the data of another of its nodes", () => {
  const catchUp = (fault: "crash" | "partition", options?: { readonly by: null | string | string[] }) => {
    const model = modelOf((m) => {
      const nodes = m.scalarset("node", 2);
      const knows = m.perNode("knows", nodes, false);
      m.network<{ from: Node; to: Node }>("net", nodes, { kind: "bag" });
      const environment = m.faults(nodes, { [fault]: 1 });
      const isTold = m.cell("isTold", false);
      m.action("Learn", { i: nodes }, (s, { i }) =>
        s.get(isTold) ? undefined : s.set(isTold, true).set(knows, i, true),
      );
      m.action(
        "CatchUp",
        { i: nodes, from: nodes },
        (s, { i, from }) => (s.get(knows, from) && !s.get(knows, i) ? s.set(knows, i, true) : undefined),
        options,
      );
      m.stepProperty(
        "Possible",
        (s) =>
          nodes.every((i) => !environment.isDown(s, i) && nodes.every((j) => !environment.isCut(s, i, j))),
        { only: ["CatchUp"] },
      );
      m.final("End", () => true);
    });
    try {
      return explore(model).violations.length === 0 ? "is not taken" : "is taken";
    } catch (error) {
      return (error as Error).message;
    }
  };

  test.each(["crash", "partition"] as const)("during a %s", (fault) => {
    expect(catchUp(fault, { by: ["i", "from"] })).toBe("is not taken");
    expect(catchUp(fault, { by: "i" })).toBe("is taken");
    expect(catchUp(fault)).toContain(
      'CatchUp: reads knows of the node in its parameter "from" while that node',
    );
  });
});

test("disconnects, losses and partitions can happen while nodes are down", () => {
  const { reached } = explore(
    modelOf((m) => {
      const nodes = m.scalarset("node", 2);
      const isBroken = m.cell("isBroken", false);
      m.network("net", nodes, { kind: "bag" });
      const environment = m.faults(nodes, { crash: 2 });
      m.action(
        "Break",
        { i: nodes, j: nodes },
        (s) =>
          s.get(isBroken) || !nodes.every((k) => environment.isDown(s, k))
            ? undefined
            : s.set(isBroken, true),
        { fault: "disconnect" },
      );
      m.reachable("Broken", (s) => s.get(isBroken));
      m.final("End", () => true);
    }),
  );
  expect(reached).toEqual([{ property: "Broken", steps: 3 }]);
});

describe("a partition", () => {
  type News = { readonly to: Node; readonly from?: Id; readonly by?: string };
  const refusal = (declare: (m: Model, nodes: IdSet<Node>, clients: IdSet<Client>) => void): string => {
    try {
      explore(
        modelOf((m) => {
          const nodes = m.scalarset("node", 2);
          const clients = m.scalarset("client", 1);
          m.faults(nodes, { partition: 1 });
          declare(m, nodes, clients);
          m.final("End", () => true);
        }),
      );
      return "";
    } catch (error) {
      return (error as Error).message;
    }
  };

  test.each<[string, (i: Node, c: Client) => Id | undefined]>([
    ["no sender", () => undefined],
    ["a sender that is no end of the network", (_, c) => c],
  ])("cannot tell whether a message with %s gets through", (_, senderOf) => {
    const told = refusal((m, nodes, clients) => {
      const isTold = m.cell("isTold", false);
      const net = m.network<News>("net", nodes, { kind: "bag" });
      m.action("Tell", { i: nodes, c: clients }, (s, { i, c }) => {
        const from = senderOf(i, c);
        return s.get(isTold)
          ? undefined
          : s.set(isTold, true).send(net, from === undefined ? { to: i } : { to: i, from });
      });
      m.receive("Hear", net, (s) => s);
    });
    expect(told).toContain('action Hear: receives a message whose "from" is missing or is not a node');
  });

  test("does not let a message through that an action takes by itself", () => {
    const told = refusal((m, nodes) => {
      const isTold = m.cell("isTold", false);
      const net = m.network<{ from: Node; to: Node }>("net", nodes, { kind: "bag" });
      m.action("Tell", { i: nodes, j: nodes }, (s, { i, j }) =>
        i === j || s.get(isTold) ? undefined : s.set(isTold, true).send(net, { from: i, to: j }),
      );
      m.action(
        "Take",
        { i: nodes },
        { message: (s, { i }) => s.mailbox(net, i).keySeq() },
        (s, { message }) => s.discard(net, message),
      );
    });
    expect(told).toContain("action Take: discards a message from net while a partition blocks that message");
  });
});
