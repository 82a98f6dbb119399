/** The guessed nodes and networks of TLA+ specs, and the messages that traces then show. */
import { expect, test } from "vitest";
import type { TraceStep } from "../../../src/engine/step/trace.ts";
import { changesBesideMessages } from "../../../src/report/changes.ts";
import { MESSAGE_WORDS } from "../../../src/report/itf.ts";
import { fateOf, followMessages } from "../../../src/report/messages.ts";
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
    networks: [{ name: "net", form: "bag", from: "msource", to: "mdest", indexes: [] }],
    faults: ["DropMessage"],
    budgeted: ["Ask", "Replace"],
  });
  expect(guessesOf(setOfMessages("src", "dst"))).toMatchObject({
    nodes: ["x", "y"],
    networks: [{ name: "msgs", form: "set", from: "src", to: "dst" }],
  });
  expect(guessesOf(QUEUES).networks).toEqual([
    { name: "link", form: "queue", from: null, to: null, indexes: ["from", "to"] },
  ]);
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

/** A spec that takes the given steps in order. Each step names the variables that it changes. */
function script(initial: Record<string, string>, steps: Record<string, string>): TlaCase {
  const variables = Object.entries({ ...initial, st: "[n \\in Node |-> 0]" });
  // The counter is named like one of faults, so that it does not count as an effect of a step.
  const actions = Object.entries(steps).map(([name, body], at) => {
    const kept = variables.map(([one]) => one).filter((one) => !body.includes(`${one}'`));
    return raw`${name} == budget = ${at} /\ budget' = ${at + 1} /\ UNCHANGED <<${kept.join(", ")}>> /\ ${body}`;
  });
  return {
    text: raw`, TLC
CONSTANTS a, b, c
VARIABLES budget, ${variables.map(([name]) => name).join(", ")}
Node == {a, b, c}
M(i, j, n) == [from |-> i, to |-> j, n |-> n]
Init == budget = 0 ${variables.map(([name, value]) => raw`/\ ${name} = ${value}`).join(" ")}
${actions.join("\n")}
Next == ${Object.keys(steps).join(raw` \/ `)}
Unfinished == budget < ${actions.length}`,
    config: "CONSTANTS a = a b = b c = c",
  };
}

const eventsIn = (one: TlaCase): string[] => eventsOf(traceOf(one, "Unfinished"));
const acts = (node: string): string => raw`st' = [st EXCEPT ![${node}] = @ + 1]`;
const CHANNELS = { q: raw`[i \in Node |-> [j \in Node |-> <<>>]]` };
const INBOXES = { box: raw`[i \in Node |-> {}]` };

test.each([
  ["a", "b", ["1 sent a->b 7", "2 received a->b 7"], ["to", "from"]],
  ["b", "a", ["1 sent b->a 7", "2 received b->a 7"], ["from", "to"]],
  ["a", "a", [], null],
  ["c", "c", [], null],
])("the direction of q[b][a] if %s appends and %s removes", (sender, receiver, events, indexes) => {
  const one = script(CHANNELS, {
    Put: raw`q' = [q EXCEPT ![b][a] = Append(@, [n |-> 7])] /\ ${acts(sender)}`,
    Get: raw`q' = [q EXCEPT ![b][a] = Tail(@)] /\ ${acts(receiver)}`,
  });
  expect(eventsIn(one)).toEqual(events);
  expect(modelOf(one).frontEnd!.guesses().networks).toMatchObject([{ indexes }]);
});

test.each([
  ["changes the receiver", raw`net' = net \ {m} /\ ${acts("b")}`, ["2 received a->b 1"]],
  ["replies", "net' = {M(b, a, 2)}", ["2 received a->b 1", "2 sent b->a 2"]],
  ["only counts", raw`net' = net \ {m} /\ drops' = [drops EXCEPT ![b] = 1]`, ["2 lost a->b 1"]],
  ["changes another node", raw`net' = net \ {m} /\ ${acts("c")}`, []],
  ["changes a global variable", raw`net' = net \ {m} /\ term' = 1`, []],
])("an action with the name of a fault removes a message and %s", (_, body, events) => {
  const one = script(
    { net: "{}", term: "0", drops: raw`[i \in Node |-> 0]` },
    { Put: "net' = {M(a, b, 1)}", StepDown: raw`\E m \in net : ${body}` },
  );
  expect(eventsIn(one).sort()).toEqual(["1 sent a->b 1", ...events]);
});

test("a crash that clears a network does not receive its message", () => {
  const one = script({ net: "{M(a, b, 1)}" }, { Crash: raw`net' = {} /\ ${acts("b")}` });
  expect(eventsIn(one)).toEqual([]);
});

test.each(["<<q[2], q[1], q[3]>>", "<<q[1], q[3]>>", "<<q[1], q[2]>>", "<<M(a, b, 9)>> \\o q"])(
  "q' = %s is shown as a change of the queue",
  (value) => {
    const one = script(
      { q: "<<M(a, b, 0), M(a, b, 1), M(a, b, 2), M(a, b, 3)>>" },
      { Get: "q' = Tail(q)", Change: `q' = ${value}` },
    );
    expect(eventsIn(one)).toEqual(["1 received a->b 0"]);
  },
);

test("a message in the inbox of another node than its receiver is shown as a change of the inbox", () => {
  const one = script(INBOXES, {
    Put: "box' = [box EXCEPT ![b] = {M(a, c, 1)}]",
    Forward: raw`\E m \in box[b] : box' = [box EXCEPT ![b] = {}, ![c] = {m}]`,
    Get: raw`\E m \in box[c] : box' = [box EXCEPT ![c] = {}]`,
  });
  expect(eventsIn(one)).toEqual(["3 received a->c 1"]);
});

test("the index of an outbox is the sender", () => {
  const one = script(INBOXES, {
    Put: "box' = [box EXCEPT ![a] = {M(a, c, 1)}]",
    Get: raw`\E m \in box[a] : box' = [box EXCEPT ![a] = {}]`,
  });
  expect(eventsIn(one)).toEqual(["1 sent a->c 1", "2 received a->c 1"]);
});

test("a move between two networks is shown as the changes of both", () => {
  const one = script(
    { pending: "{}", net: "{}" },
    {
      Put: "pending' = {M(a, b, 1)}",
      Flush: raw`\E m \in pending : pending' = {} /\ net' = {m}`,
      Get: raw`\E m \in net : net' = {}`,
    },
  );
  const trace = traceOf(one, "Unfinished");
  expect(eventsOf(trace)).toEqual(["1 sent a->b 1", "3 received a->b 1"]);
  // The message has left `pending`, so no diagram may show it in flight there.
  expect(arrowsOf(trace)).toEqual(["a->b 3..3 received"]);
  expect(modelOf(one).frontEnd!.hasSeveralNetworks()).toBe(true);
});

test("a key that enters or leaves a bag is shown if no message explains it", () => {
  const one = script(
    { net: "<<>>" },
    {
      AddSpent: "net' = (M(a, b, 1) :> 1) @@ (M(a, b, 2) :> 0)",
      RemoveSpent: "net' = (M(a, b, 1) :> 1) @@ (M(a, b, 3) :> 1)",
      Get: raw`\E m \in DOMAIN net : m.n = 1 /\ net' = [net EXCEPT ![m] = 0]`,
      RemoveKey: "net' = (M(a, b, 1) :> 0)",
    },
  );
  expect(eventsIn(one)).toEqual(["3 received a->b 1"]);
});
