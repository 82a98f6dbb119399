/** The guessed nodes and networks of TLA+ specs, and the messages that traces then show. */
import { expect, test } from "vitest";
import { changesBesideMessages } from "../../../src/report/changes.ts";
import { MESSAGE_WORDS } from "../../../src/report/itf.ts";
import { fateOf, followMessages } from "../../../src/report/messages.ts";
import type { TraceStep } from "../../../src/step/trace.ts";
import { explore } from "../../support/engine.ts";
import type { TlaCase } from "../models.ts";
import { modelOf } from "../support.ts";
import { BAG, QUEUES, setOfMessages, WRAPPED } from "./specs.ts";

const { raw } = String;

function traceOf(one: TlaCase, invariant: string): readonly TraceStep[] {
  const checked = { text: `${one.text}\nInv == ${invariant}`, config: `${one.config ?? ""} INVARIANT Inv` };
  return explore(modelOf(checked)).violations[0].trace;
}

function eventsOf(trace: readonly TraceStep[]): string[] {
  return trace.flatMap((step) =>
    MESSAGE_WORDS.flatMap((word) =>
      step[word].map(
        ({ from, to, message, stays }) =>
          `${step.step} ${word} ${from}->${to} ${Object.values(message!).join(" ")}${stays ? ", stays" : ""}`,
      ),
    ),
  );
}

const arrowsOf = (trace: readonly TraceStep[]): string[] =>
  followMessages(trace, { networks: [], budgets: [] }).map(
    (copy) =>
      `${copy.from}->${copy.to} ${copy.sentAt}..${copy.receivedAt ?? copy.lostAt ?? ""} ${fateOf(copy)}`,
  );

test("the guesses for a bag, a set, queues, and a spec without messages", () => {
  const guessesOf = (one: TlaCase) => modelOf(one).frontEnd!.guesses();
  expect(guessesOf(BAG)).toEqual({
    nodes: ["1", "2"],
    networks: [{ name: "net", form: "bag", from: "msource", to: "mdest" }],
    faults: ["DropMessage"],
    budgeted: ["Ask", "Replace"],
  });
  expect(guessesOf(setOfMessages("src", "dst"))).toMatchObject({
    nodes: ["x", "y"],
    networks: [{ name: "msgs", form: "set", from: "src", to: "dst" }],
  });
  expect(guessesOf(QUEUES).networks).toEqual([{ name: "link", form: "queue", from: null, to: null }]);
  expect(guessesOf(WRAPPED)).toMatchObject({
    nodes: ["a", "b", "c"],
    networks: [],
    faults: ["Next > Crash"],
  });
});

test("a step on a bag has its messages, which replace the change of the bag", () => {
  const trace = traceOf(BAG, "Unanswered");
  expect(eventsOf(trace).sort()).toEqual([
    "1 sent 1->2 Ping",
    "2 received 1->2 Ping",
    "2 sent 2->1 Pong",
    "3 received 2->1 Pong",
  ]);
  expect(trace[1].sent).toEqual([{ network: "net", from: "1", to: "2", message: { type: "Ping" } }]);
  expect(changesBesideMessages(trace[2].state, trace[3].state, [], trace[3])).toMatchObject([{ after: 1 }]);
  expect(arrowsOf(trace)).toEqual(["1->2 1..2 received", "2->1 2..3 received"]);
});

test("a fault loses a message", () => {
  const trace = traceOf(
    BAG,
    raw`asked[2] \/ \A m \in DOMAIN net : net[m] > 0 \/ Cardinality(DOMAIN net) > 1`,
  );
  expect(eventsOf(trace)).toEqual(["1 sent 1->2 Ping", "2 lost 1->2 Ping"]);
  expect(arrowsOf(trace)).toEqual(["1->2 1..2 lost"]);
});

test("a step receives a message that stays in a set", () => {
  const trace = traceOf(setOfMessages("src", "dst"), "Unheard");
  expect(eventsOf(trace)).toEqual(["1 sent x->y Hello", "2 received x->y Hello, stays"]);
});

test("the indexes of a queue are the ends of its messages", () => {
  const trace = traceOf(QUEUES, raw`\A i \in Node : got[i] < 2 \/ i = CHOOSE j \in Node : TRUE`);
  const events = eventsOf(trace).map((event) => event.slice(2));
  expect(events.filter((event) => event.startsWith("received"))).toEqual([
    "received a->b Data 0",
    "received a->b Data 1",
  ]);
  expect(arrowsOf(trace)).toHaveLength(2);
});

test("if a network gets a value that is no message, the step shows the change of the variable", () => {
  const one = setOfMessages("src", "dst");
  const text = one.text.replace(
    "Next ==",
    raw`Next == (msgs' = msgs \cup {[type |-> "Stop", dst |-> {}]} /\ UNCHANGED seen) \/`,
  );
  const trace = traceOf(
    { text: text.replace("one.dst = j", `one.type = "Hello"`) },
    raw`\A m \in msgs : m.type # "Stop"`,
  );
  expect(eventsOf(trace)).toEqual([]);
  expect(changesBesideMessages(trace[0].state, trace[1].state, [], trace[1])).toMatchObject([
    { path: "msgs" },
  ]);
});
