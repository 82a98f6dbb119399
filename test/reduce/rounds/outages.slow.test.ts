/** Crashes, pauses and partitions keep the rounds only if they do nothing but disable steps. */
import { expect, test } from "vitest";
import { assert, type Environment, type Model, type State } from "../../../src/index.ts";
import type { FaultBudgets } from "../../../src/spec/faults/add-faults.ts";
import { agreed, tracedIn } from "../agreement.ts";
import { searched } from "../reduced.ts";
import { type Node, type Terms, terms } from "../terms.ts";

type Declared = Terms & { readonly environment: Environment };
type More = (m: Model, declared: Declared) => unknown;

function faulty(faults: FaultBudgets, more: More = () => {}, startCount = 1): Model {
  return terms(
    (m, declared) => {
      const { nodes, server } = declared;
      more(m, { ...declared, environment: m.faults(nodes, faults) });
      m.invariant("NoData", { i: nodes }, (s, { i }) => s.get(server, i).data === 0);
    },
    { startCount },
  );
}

/** Adds an action in which node i watches another node j. */
function watching(react: (s: State, given: Declared & { i: Node; j: Node }) => State | false): More {
  return (m, declared) => {
    const pairs = { i: declared.nodes, j: declared.nodes };
    m.action("Watch", pairs, (s, { i, j }) => i !== j && react(s, { ...declared, i, j }));
  };
}

function writingIf(isDue: (environment: Environment, s: State, i: Node, j: Node) => boolean): More {
  return watching((s, { environment, server, i, j }) =>
    s.update(server, i, (me) => me.set("data", isDue(environment, s, i, j) ? 1 : 0)),
  );
}

/** Like the restart of Raft, it happens to a node with nothing to lose only if that node is down. */
function declareRestart(m: Model, { nodes, server, environment }: Declared) {
  const restarts = m.faultBudget("restarts", 1);
  const restart = (s: State, { i }: { i: Node }) => {
    const me = s.get(server, i);
    return (me.leads || environment.isDown(s, i)) && s.spend(restarts).set(server, i, me.set("leads", false));
  };
  m.action("Restart", { i: nodes }, restart, { fault: "restart" });
  return restarts;
}

test.for<FaultBudgets>([
  { crash: 1 },
  { pause: "any" },
  { partition: 1, crash: "any" },
  { isolation: "any" },
  { oneWayPartition: "any" },
])("%o adds no set", (faults) => {
  const { distinct } = searched(faulty({}, undefined, 2));
  expect(agreed(faulty(faults, undefined, 2), { audit: true })).toMatchObject({ hasRounds: true, distinct });
});

test.for<[string, More]>([
  ["a restart only ends a crash", declareRestart],
  [
    "an action waits for a running peer",
    watching((s, { environment, once, j }) => !environment.isDown(s, j) && s.spend(once)),
  ],
  [
    "an action asks the same question twice",
    writingIf(({ isDown }, s, _, j) => isDown(s, j) && !isDown(s, j)),
  ],
])("the rounds apply if %s", ([, more]) => {
  expect(agreed(faulty({ crash: 1 }, more)).hasRounds).toBe(true);
});

test("a violation has a trace without an outage", () => {
  const { hasRounds, violations } = agreed(
    faulty(
      { crash: "any" },
      writingIf(() => true),
    ),
  );
  expect([hasRounds, violations[0].trace.at(-1)!.actionName]).toEqual([true, "Watch"]);
});

const NEEDS = "has a step that needs a crash";

/** The case, the reason why the rounds are off, the failure that they would hide, and the declarations. */
const HIDDEN: [string, string, string, More][] = [
  ["a step needs a crash", NEEDS, "NoData", writingIf(({ isDown }, s, _, j) => isDown(s, j))],
  ["a step needs a pause", NEEDS, "NoData", writingIf(({ isPaused }, s, _, j) => isPaused(s, j))],
  [
    "a step needs two outages",
    NEEDS,
    "NoData",
    writingIf(({ isCut, isDown }, s, i, j) => isCut(s, i, j) && isDown(s, j)),
  ],
  [
    "an assertion fails during a crash",
    "may fail during a crash",
    "Watch",
    watching((s, { environment, j }) => {
      assert(!environment.isDown(s, j), "the peer runs");
      return s;
    }),
  ],
  [
    "a crash lets a step spend an ordinary budget",
    NEEDS,
    "Unspent",
    (m, declared) => {
      watching((s, { environment, once, j }) => (environment.isDown(s, j) ? s.spend(once) : s))(m, declared);
      m.invariant("Unspent", (s) => s.left(declared.once) === 1);
    },
  ],
  [
    "a property asks about a crash",
    "Up reads down",
    "Up",
    (m, { nodes, environment }) => m.invariant("Up", { i: nodes }, (s, { i }) => !environment.isDown(s, i)),
  ],
  [
    "a property reads a fault budget",
    "Late reads restarts",
    "Late",
    (m, declared) => {
      const restarts = declareRestart(m, declared);
      m.invariant("Late", (s) => s.left(restarts) >= s.left(declared.starts));
    },
  ],
  [
    "a step property forbids the step of a crash",
    "Never fails if its node does not change",
    "Never",
    (m) => m.stepProperty("Never", () => false, { except: ["Start", "Follow"] }),
  ],
];

test.for(HIDDEN)("the rounds are off if %s", ([, because, failure, more]) => {
  const found = agreed(faulty({ crash: "any", pause: "any", partition: "any" }, more));
  expect(found.roundsOff).toContain(because);
  expect(tracedIn(found)).toEqual([failure]);
});

test("a stale message that has an effect only during a crash is found", () => {
  const more: More = (m, { net, server, environment }) =>
    m.receive("Late", net, (s, { from, to, term }) => {
      const me = s.get(server, to);
      if (term > me.term) return s.set(server, to, me.merge({ term, votes: 0 }));
      return term < me.term && environment.isDown(s, from) && s.set(server, to, me.set("data", 1));
    });
  const found = agreed(faulty({ crash: 1 }, more, 2));
  expect([found.roundsOff, tracedIn(found)]).toEqual([expect.stringContaining(NEEDS), ["NoData"]]);
});

test.for<[string, More]>([
  ["is enabled only during a crash", watching((s, { environment, j }) => environment.isDown(s, j) && s)],
  [
    "an initial state has a crash",
    (m, { nodes, environment }) => m.initial((s) => s.set(environment.down!, nodes.toSet())),
  ],
  ["reads down", (m) => m.stepProperty("Any", () => true, { only: ["Crash"] })],
])("the coverage stays exact: the rounds are off with the words '%s'", ([because, more]) => {
  expect(agreed(faulty({ crash: 1 }, more)).roundsOff).toContain(because);
});

test("m.startAfter may begin and end an outage", () => {
  const paused: More = (m) => m.startAfter(["Pause(n1)", "Resume(n1)"]);
  expect(agreed(faulty({ pause: 1 }, paused)).roundsOff).toContain("reads paused");
});

test("a damaged disk switches the rounds off", () => {
  const stored: More = (m, { nodes }) => m.perNode("disk", nodes, 0, { persistent: true });
  expect(agreed(faulty({ detectedCorruption: 1 }, stored)).roundsOff).toContain("reads down");
});
