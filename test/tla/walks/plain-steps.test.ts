/** The walks of --simulate on plain TLA+ values: their steps, checks and schedule. */
import { describe, expect, test } from "vitest";
import type { FrontEndState } from "../../../src/spec/front-end/plain-steps.ts";
import { textOf } from "../../../src/tla/values/text.ts";
import type { TlaValue } from "../../../src/tla/values/value.ts";
import type { PlainChoice } from "../../../src/walks/plain/deliveries.ts";
import { PlainSchedule } from "../../../src/walks/plain/plain-schedule.ts";
import { PlainSystem } from "../../../src/walks/plain/plain-system.ts";
import { Random } from "../../../src/walks/random.ts";
import { drawSchedule } from "../../../src/walks/schedule.ts";
import { walk } from "../../../src/walks/walk.ts";
import { explore } from "../../support/engine.ts";
import type { TlaCase } from "../models.ts";
import { modelOf } from "../support.ts";
import { BAG, QUEUES, setOfMessages, WRAPPED } from "./specs.ts";

const { raw } = String;

function systemOf(one: TlaCase, known: readonly string[] = []) {
  const model = modelOf(one);
  const plain = model.frontEnd!.plainSteps(model.properties.map(({ name }) => name));
  return { plain, system: new PlainSystem(plain, { deadlock: true, known }) };
}

function walksOf(one: TlaCase, count: number, depth: number, known: readonly string[] = []) {
  const { plain, system } = systemOf(one, known);
  return Array.from({ length: count }, (_, number) => {
    const random = new Random(1, number);
    const schedule = new PlainSchedule(drawSchedule(random), system, plain, random);
    return walk(system, schedule, { start: 0, steps: [], failure: null }, depth);
  });
}

/** Searches all steps that walks can take, and returns the number of new states in each level. */
function levelsOf(one: TlaCase): number[] {
  const { system } = systemOf(one);
  const seen = new Set<string>();
  const isNew = ({ values }: FrontEndState): boolean =>
    seen.size < seen.add(values.map((value) => textOf(value as TlaValue)).join()).size;
  const counts: number[] = [];
  for (let level = system.starts.filter(isNew); level.length > 0;) {
    counts.push(level.length);
    level = level
      .flatMap((state) =>
        system.choices(state).flatMap((choice) => system.steps(state, choice as PlainChoice)),
      )
      .map(({ to }) => to)
      .filter(isNew);
  }
  return counts;
}

const counter = (next: string, config = "", more = ""): TlaCase => ({
  text: `, TLC\nVARIABLES x, y\nInit == x = 0 /\\ y = 0\n${more}\nNext == ${next}`,
  config,
});

const UP_AND_DOWN = raw`Up(k) == x' = (x + k) % 7
Down == x > 0 /\ x' = x - 1`;

describe("the alternatives together have the steps of Next", () => {
  test.each(
    Object.entries({
      "a wrapped choice": {
        text: raw`${WRAPPED.text}
Small == noise < 30 /\ \A i \in Node : done[i] < 2`,
        config: `${WRAPPED.config} CONSTRAINT Small`,
      },
      "a bag, and a set of nodes that changes": BAG,
      "a filtered set": setOfMessages("src", "dst"),
      queues: QUEUES,
      "a choice between guards and updates": counter(
        raw`y < 3 /\ y' = y + 1 /\ (Down \/ \E k \in 1..2 : Up(k)) /\ x' # 3`,
        "",
        UP_AND_DOWN,
      ),
      "a LET around the choice": counter(raw`LET z == x + 1 IN (Up(z) \/ Down) /\ y' = z`, "", UP_AND_DOWN),
      "a CASE whose conditions overlap": counter(
        raw`y' = x /\ CASE x > 4 -> Down [] x > 1 -> Up(3) [] OTHER -> Up(1) \/ Up(2)`,
        "",
        UP_AND_DOWN,
      ),
      "a LET inside a quantifier over a changing set": counter(
        raw`y' = x /\ \E k \in 0..x : LET z == k + 1 IN IF k = 2 THEN Down ELSE Up(z + k)`,
        "",
        UP_AND_DOWN,
      ),
      "guards with several true branches": counter(
        raw`(\A i \in 1..2 : \E k \in 0..x + 1 : k # y \/ k = i) /\ (x < 5 \/ y < 5) /\ (Up(2) \/ Down) /\ y' = x`,
        "",
        UP_AND_DOWN,
      ),
      "a recursive function that assigns": counter(
        raw`y' = x /\ LET f[k \in 0..2] == IF k = 0 THEN x' = (x + 1) % 5 ELSE f[k - 1] IN f[2]`,
      ),
      "random values": counter(raw`(Up(RandomElement(1..6)) \/ Down) /\ y' = x`, "", UP_AND_DOWN),
      "the level and an action constraint": counter(
        raw`TLCGet("level") < 4 /\ (Up(1) \/ Up(2)) /\ y' = y + 1`,
        "ACTION_CONSTRAINT Skips",
        `${UP_AND_DOWN}\nSkips == x' # 3`,
      ),
    }),
  )("%s", (_, one) => {
    const { levels } = explore(modelOf(one));
    expect(levels.length).toBeGreaterThan(2);
    expect(levelsOf(one)).toEqual(levels);
  });
});

test("alternatives get the names of the innermost actions, and roles from the guesses", () => {
  const rolesOf = (one: TlaCase) => [
    ...new Set(systemOf(one).system.instances.map(({ words, role }) => `${words[0]}: ${role}`)),
  ];
  expect(rolesOf(WRAPPED)).toEqual(["Next > Work: local", "Next > Never: local", "Next > Crash: fault"]);
  expect(rolesOf(BAG)).toEqual([
    ...["Ask: local", "Replace: local", "Reset: local"],
    ...["Receive > OnPing: delivery", "Receive > OnPong: delivery", "Echo: delivery", "DropMessage: fault"],
  ]);
});

test("a delivery has the link of its message, also between numbered nodes", () => {
  const steps = walksOf(BAG, 30, 10).flatMap((path) => path.steps);
  const pings = steps.filter(({ choice }) => choice.instance.words[0] === "Receive > OnPing");
  const links = pings.map(({ choice: { instance }, node }) => `${instance.from}->${instance.to} at ${node}`);
  expect(new Set(links)).toEqual(new Set(["0->1 at 1", "1->0 at 0"]));
  expect(steps.map(({ choice }) => choice.instance.words[0])).toContain("Echo");
});

describe("a guard with several true branches", () => {
  const stepsOf = (guard: string) => {
    const { system } = systemOf(counter(raw`${guard} /\ x' = 1 /\ y' = y`));
    const [start] = system.starts;
    return system.choices(start).flatMap((choice) => system.steps(start, choice as PlainChoice));
  };

  test("gives one step, where TLC generates one for each combination", () => {
    expect(stepsOf(raw`(\A i \in 1..5 : \E k \in 1..4 : k > x)`)).toHaveLength(1);
  });

  test("keeps the error of a later branch", () => {
    expect(stepsOf(raw`(x = 0 \/ <<TRUE>>[x])`)).toMatchObject([{ threw: true }]);
  });
});

describe("a step outside a constraint", () => {
  const next = raw`(\E k \in 1..40 : x' = k /\ y' = y) \/ (x' = x /\ y' = y + 1)`;
  const limits = "Zero == x = 0\nBelow == x < 40";

  test("is disabled, and does not end a walk", () => {
    const lengths = walksOf(counter(next, "CONSTRAINT Zero", limits), 20, 50).map(
      ({ steps }) => steps.length,
    );
    // Some walks leave the second action out.
    expect(new Set([0, ...lengths])).toEqual(new Set([0, 50]));
  });

  test("is still checked", () => {
    const paths = walksOf(counter(next, "CONSTRAINT Zero INVARIANT Below", limits), 20, 50);
    expect(paths.map(({ failure }) => failure)).toContain("Below");
  });
});

test.each([
  ["no step", raw`x < 3 /\ x' = x + 1 /\ y' = y`, "", "deadlock"],
  ["a stuttering step", raw`x' = (IF x < 3 THEN x + 1 ELSE x) /\ y' = y`, "", null],
  ["a step outside a constraint", raw`x' = x + 1 /\ y' = y`, "CONSTRAINT Low", null],
  ["an evaluation error", raw`x' = <<1, 2, 3>>[x + 1] /\ y' = y`, "", "Next"],
  ["a false action property", raw`x' = x + 1 /\ y' = y`, "PROPERTY Slow", "Slow"],
])("a walk that reaches %s ends with the right failure", (_, next, config, failure) => {
  const one = counter(next, config, "Low == x <= 3\nSlow == [][x' < 3]_x");
  expect(walksOf(one, 1, 10)).toMatchObject([{ steps: { length: failure === "Next" ? 4 : 3 }, failure }]);
});

test("after an action's error is reported, walks take no step of that action where it has the error", () => {
  const one = counter(
    raw`(Up(1) \/ Bad) /\ y' = y`,
    "",
    raw`${UP_AND_DOWN}
Bad == x = 2 /\ x' = Head(<<>>)`,
  );
  expect(Math.max(...walksOf(one, 10, 10, ["Next"]).map(({ steps }) => steps.length))).toBe(2);
});

test("some walks prefer the outcome that sends, and complete an exchange that any loss would end", () => {
  const lossy = {
    text: raw`VARIABLES net, round
Init == net = {0} /\ round = 0
Next == round \in net /\ round' = round + 1 /\ \E sent \in SUBSET {round + 1, -1} : net' = sent`,
  };
  const complete = walksOf(lossy, 40, 40).filter(({ steps }) => steps.length === 40);
  expect(complete.length).toBeGreaterThan(2);
});

describe("an error around the quantifier over messages", () => {
  const mail = (receive: string, last = "{}"): TlaCase => ({
    text: raw`VARIABLES box, net, at
Mail == {[from |-> 1, to |-> 2]}
Init == box = [n \in 1..2 |-> {}] /\ net = {} /\ at = 1
Send == at = 1 /\ box' = [box EXCEPT ![1] = Mail] /\ net' = Mail /\ at' = 2
Leave == at = 2 /\ at' = 0 /\ box' = box /\ net' = ${last}
Stay == UNCHANGED <<box, net, at>>
Receive == ${receive}
Next == Send \/ Leave \/ Receive \/ Stay`,
  });

  test.each([
    ["in its set", mail(raw`\E m \in box[at] : Stay`), "Receive"],
    ["in a filter", mail(raw`\E m \in {k \in box[1] : at > 0 \/ k.term > 0} : Stay`), "Receive"],
    ["in a variable that is no longer a set", mail(raw`\E m \in net : Stay`, "7"), "Receive"],
    ["in a guard before an empty set", mail(raw`box[at] = {} /\ \E m \in net : Stay`), "Receive"],
    ["that a guard prevents", mail(raw`at > 0 /\ \E m \in box[at] : Stay`), null],
  ])("%s", (_, one, failure) => {
    const ends = walksOf(one, 10, 10).filter(({ steps }) => steps.length >= 2);
    expect(new Set(ends.map((path) => path.failure))).toEqual(new Set([failure]));
  });
});

test.each([raw`f \in [1..8 -> 1..9]`, "f = <<1, 2>>[3]"])(
  "the guesses do not list the states of %s",
  (init) => {
    const model = modelOf({ text: `VARIABLE f\nInit == ${init}\nCrash == f' = f\nNext == Crash` });
    expect(model.frontEnd!.guesses().faults).toEqual(["Crash"]);
  },
);

describe("named actions inside an action", () => {
  const alternativesOf = (one: TlaCase) => systemOf(one).plain.calls.map(({ alternative }) => alternative);
  const handlers = (receive: string): TlaCase => ({
    text: raw`VARIABLES net, got
Init == net = {} /\ got = [n \in 1..2 |-> 0]
Send == net' = {[type |-> "a", from |-> 1, to |-> 2]} /\ got' = got
A(n, m) == m.type = "a" /\ net' = {} /\ got' = [got EXCEPT ![n] = 1]
B(n, m) == m.type = "b" /\ net' = {} /\ got' = [got EXCEPT ![n] = 2]
Receive == ${receive}
Next == Send \/ Receive`,
  });
  const takenIn = (one: TlaCase) =>
    new Set(walksOf(one, 10, 10).flatMap(({ steps }) => steps.map(({ choice }) => choice.instance.words[0])));

  test.each([
    raw`\E m \in net : \E n \in 1..2 : A(n, m) \/ B(n, m)`,
    raw`\E m \in net, n \in 1..2 : A(n, m) \/ B(n, m)`,
    raw`\E m \in net : CASE m.type = "a" -> A(m.to, m) [] m.type = "b" -> B(m.to, m)`,
    raw`\E m \in net : IF m.type = "a" THEN A(m.to, m) ELSE B(m.to, m)`,
  ])("are counted separately in %s", (receive) => {
    const all = alternativesOf(handlers(receive));
    expect(all.map(({ name }) => name)).toEqual(["Send", "Receive > A", "Receive > B"]);
    expect(all.filter(({ isUndivided }) => isUndivided)).toEqual([]);
    expect(takenIn(handlers(receive))).toEqual(new Set(["Send", "Receive > A"]));
  });

  test("keep the error of a CASE without a true condition", () => {
    const one = handlers(raw`\E m \in net : CASE m.to = 0 -> A(1, m) [] m.to = 1 -> B(1, m)`);
    expect(walksOf(one, 5, 10).map(({ failure }) => failure)).toContain("Receive");
  });

  test("do not include the arms of a helper that updates one variable", () => {
    const helper = `${UP_AND_DOWN}\nMove(k) == IF k > 9 THEN Down ELSE Up(k)`;
    const all = alternativesOf(counter(raw`Move(1) /\ y' = x`, "", helper));
    expect(all).toMatchObject([{ name: "Next", isUndivided: false }]);
  });

  test("are counted for a member that joins the nodes", () => {
    const text = raw`VARIABLES members, c
Init == members = 1..2 /\ c = [n \in 1..2 |-> 0]
Tick(n) == n < 3 /\ c' = [c EXCEPT ![n] = 1 - @] /\ members' = 1..3
Leave(n) == n = 3 /\ members' = 1..2 /\ c' = c
Next == \E n \in members : Tick(n) \/ Leave(n)`;
    expect(takenIn({ text })).toEqual(new Set(["Next > Tick", "Next > Leave"]));
  });

  test.each([
    raw`(Up(RandomElement(1..6)) \/ Down) /\ y' = x`,
    raw`(Up(1) \/ Down) /\ (Keep \/ y' = x)`,
    raw`y' = x /\ IF x > 9 THEN Down ELSE x' = 1`,
  ])("are marked as undivided in %s", (next) => {
    const all = alternativesOf(counter(next, "", `${UP_AND_DOWN}\nKeep == y' = y`));
    expect(new Set(all.map(({ isUndivided }) => isUndivided))).toEqual(new Set([true]));
  });
});
