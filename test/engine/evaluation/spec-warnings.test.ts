/** What looks like a warning in the values of a model, and what does not. */
import { describe, expect, test } from "vitest";
import { specWarningsIn } from "../../../src/engine/evaluation/spec-warnings.ts";
import { type Model, type ModelValue, type Network, type State, value } from "../../../src/index.ts";
import { notesMade } from "../../support/doubts.ts";
import { explore, modelOf } from "../../support/engine.ts";

type Node = ModelValue<"node">;

describe("messages", () => {
  const specWarnings = (
    declare: (m: Model, send: (name: string, message: object) => void) => void,
  ): string[] => {
    const model = modelOf((m) => {
      const nodes = m.scalarset("node", 2);
      const net = m.network<{ readonly to: Node; readonly type?: string }>("net", nodes, { kind: "set" });
      declare(m, (name, message) =>
        m.action(name, { to: nodes }, (s, { to }) => s.send(net, { ...message, to })),
      );
      for (const type of m.actions.length === 0 ? [] : ["Ask", "Stop"])
        m.receive(`Handle${type}`, net, type as never, (s) => s);
    });
    return explore(model).specWarnings.map(({ kind, message }) => `${kind}: ${message}`);
  };

  test("that no action receives, and handlers that get no message", () => {
    expect(specWarnings((_, send) => send("A", { type: "Aks" }))).toEqual([
      "unsent: Action HandleAsk is never enabled: no message of type Ask is ever sent on net",
      "unsent: Action HandleStop is never enabled: no message of type Stop is ever sent on net",
      "unreceived: Messages of type Aks are sent on net, but no action receives them; did you mean Ask?",
    ]);
  });

  test("without a type where every receiver names one", () => {
    expect(
      specWarnings((_, send) => {
        send("A", { type: "Ask" });
        send("B", { type: "Stop" });
        send("C", {});
      }),
    ).toEqual([
      "unreceived: A message without a type is sent on net, but no action receives it: every m.receive() on net requires a type",
    ]);
  });

  test.each(["bag", "fifo"] as const)(
    "of a type without a handler, unless an action reads the %s network",
    (kind) => {
      const slipsWhen = (isRead: boolean): string[] =>
        explore(
          modelOf((m) => {
            const nodes = m.scalarset("node", 2);
            const net = m.network<{ from: Node; to: Node; type: "Ask" | "Reply" }>("net", nodes, { kind });
            const asks = m.budget("asks", 1);
            m.action("Ask", { from: nodes, to: nodes }, (s, ends) =>
              s.spend(asks).send(net, { type: "Ask", ...ends }),
            );
            m.receive("Answer", net, "Ask", (s, { from, to }) =>
              s.send(net, { type: "Reply", from: to, to: from }),
            );
            m.action("Count", { to: nodes }, (s, { to }) => isRead && s.mailbox(net, to).size > 1 && s);
            m.faults(nodes, { loss: 1 });
          }),
          { deadlock: false },
        ).specWarnings.map(({ message }) => message);
      expect(slipsWhen(false)).toEqual([
        "Messages of type Reply are sent on net, but no action receives them",
      ]);
      expect(slipsWhen(true)).toEqual([]);
    },
  );

  test("on a network that no action receives from or looks into", () => {
    const slipsWhen = (isRead: boolean) =>
      explore(
        modelOf((m) => {
          const nodes = m.scalarset("node", 2);
          const net = m.network<{ readonly to: Node; readonly type: "Ask" }>("net", nodes, {
            kind: "sent-set",
          });
          m.action("Ask", { to: nodes }, (s, { to }) => s.sendOnce(net, { type: "Ask", to }));
          m.action("Look", { to: nodes }, (s, { to }) => {
            if (isRead) s.mailbox(net, to);
            return undefined;
          });
          m.final("End", () => true);
        }),
      ).specWarnings.map(({ message }) => message);
    expect(slipsWhen(false)).toEqual(["Messages are sent on net, but no action receives them"]);
    expect(slipsWhen(true)).toEqual([]);
  });
});

describe("a receiver that looks into its own mailbox", () => {
  type Message = { readonly type: "Go" | "Stop"; readonly to: Node };
  const notesOf = (kind: "bag" | "fifo", look: (s: State, net: Network<Message>, to: Node) => boolean) => {
    const { specWarnings } = explore(
      modelOf((m) => {
        const nodes = m.scalarset("node", 2);
        const seen = m.cell("seen", false);
        const sent = m.budget("sent", 2);
        const net = m.network<Message & { readonly from: Node }>("net", nodes, { kind });
        m.action("Send", { from: nodes, to: nodes, type: ["Go", "Stop"] as const }, (s, { from, to, type }) =>
          s.spend(sent).send(net, { type, from, to }),
        );
        m.receive("Take", net, "Go", (s, { to }) => s.set(seen, look(s, net as never, to)));
        m.receive("Drop", net, "Stop", (s) => s);
      }),
    );
    expect(specWarnings).toEqual([]);
    return notesMade();
  };
  const note = "mailbox:Take";

  test("for the type that it handles gets a note", () => {
    expect(notesOf("bag", (s, net, to) => s.mailbox(net, to).isEmpty())).toEqual([note]);
    expect(notesOf("bag", (s, net, to) => s.mailbox(net, to).some((_, { type }) => type === "Go"))).toEqual([
      note,
    ]);
  });

  test("gets none on a FIFO link, where it sees the next message", () => {
    expect(notesOf("fifo", (s, net, to) => s.mailbox(net, to).isEmpty())).toEqual([]);
  });

  test("for something else gets none", () => {
    expect(notesOf("bag", (s, net, to) => s.mailbox(net, to).some((_, { type }) => type === "Stop"))).toEqual(
      [],
    );
    expect(notesOf("bag", (s, net, to) => s.mailbox(net, to).size > 9)).toEqual([]);
    expect(notesOf("bag", () => true)).toEqual([]);
  });
});

test("a network with many messages is not inspected", () => {
  const model = modelOf((m) => void m.network("net", m.scalarset("node", 1), { kind: "bag" }));
  const warningsFor = (messages: readonly object[] | null) =>
    specWarningsIn(
      model,
      () => messages,
      () => false,
    );
  expect([warningsFor([value({ type: "Ask" })]).length, warningsFor(null).length]).toEqual([1, 0]);
});
