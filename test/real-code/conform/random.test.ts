/** The search, with its narrow passes and its reduction, against one that tries every order and every unseen step. */
import { expect, test } from "vitest";
import { instancesOf } from "../../../src/engine/evaluation/instances.ts";
import { startsOf } from "../../../src/engine/step/starts.ts";
import { type Parts, Stepper, type Successor } from "../../../src/engine/step/stepper.ts";
import { defineSpec, type OrderedId, type State, value } from "../../../src/index.ts";
import { type AnyMap, eventReader } from "../../../src/real-code/conform/claims.ts";
import { explainerOf } from "../../../src/real-code/conform/explain.ts";
import { mergedLog } from "../../../src/real-code/conform/logs/logs.ts";
import { failureFinder } from "../../../src/real-code/conform/properties.ts";
import { search } from "../../../src/real-code/conform/search.ts";
import { StepMatcher } from "../../../src/real-code/conform/steps.ts";
import type { Model } from "../../../src/spec/model/model.ts";
import { NETWORK_KINDS } from "../../../src/spec/networks.ts";
import { seedCount } from "../../support/full.ts";

type Node = OrderedId<"node">;
type Dice = (sides: number) => number;

interface Event {
  readonly action: string;
  readonly node: string;
  /** The node's number after the step, and the content of its message; null if the line does not show it. */
  readonly own: number | null;
  readonly content: number | null;
}

const ACTIONS = ["A", "B", "C", "Take"];
const SEEDS = Number(process.env.DSCHECK_RANDOM ?? seedCount(150, 300));

function diceOf(seed: number): Dice {
  let state = Math.imul(seed, 0x9e3779b1);
  return (sides) => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return Math.floor((state / 2 ** 32) * sides);
  };
}

/** What a step does depends on its node's number, so that some interference shows only in some orders. */
function randomModel(dice: Dice): Model {
  const model = (m: Model): void => {
    const nodes = m.orderedIds("node", 2 + dice(2));
    const own = m.perNode("own", nodes, value({ n: 0 }));
    const shared = m.cell("shared", 0);
    const kind = NETWORK_KINDS[dice(NETWORK_KINDS.length)]!;
    const net = m.network<{ from: Node; to: Node; content: number }>("net", nodes, { kind });
    const kinds = dice(2) === 0 ? 5 : 12;
    const effect = () => {
      const [which, n, distance] = [dice(kinds), dice(3), dice(3)];
      return (s: State, i: Node) => {
        const to = nodes.members[(i.number + distance) % nodes.size]!;
        const message = { from: i, to, content: s.get(own, i).n };
        const next = s.set(own, i, value({ n }));
        if (which < 3) return next.send(net, message);
        if (which === 3) return next;
        if (which === 4) return [next, s];
        if (which === 5) return next.set(shared, n);
        if (which === 6) return next.set(own, i, value({ n: s.get(shared) }));
        if (which === 7) return s.get(own, to).n !== distance && next;
        if (which === 8) return next.sendOnce(net, message);
        if (which === 9) return next.clear(net, to, i);
        if (which === 10) return next.discard(net, { from: to, to: i, content: n });
        return s.mailbox(net, i).isEmpty() && next;
      };
    };
    for (const name of ACTIONS) {
      const effects = [effect(), effect(), effect()];
      if (name !== "Take") m.action(name, { i: nodes }, (s, { i }) => effects[s.get(own, i).n]!(s, i));
      else m.receive(name, net, (s, { to, content }) => effects[(s.get(own, to).n + content) % 3]!(s, to));
    }
    const [sum, jump] = [1 + dice(8), 1 + dice(8)];
    m.invariant("Sum", (s) => nodes.reduce((all, i) => all + s.get(own, i).n, 0) !== sum);
    m.stepProperty("Jump", { i: nodes }, (s, t, { i }) => s.get(own, i).n - t.get(own, i).n !== jump);
    m.stepProperty("Taken", (_, __, { Take }) => Take?.content !== jump - 5, { sees: { Take: ["content"] } });
  };
  return defineSpec({ name: "random", parameters: {}, model }).instantiate({});
}

function eventOf({ instance, argument, parts }: Successor): Event {
  const { i, to, content = null } = { ...(argument as { i?: Node; to?: Node; content?: number }) };
  const node = (i ?? to)!;
  return {
    action: instance.action.name,
    node: node.name,
    own: (parts[node.number - 1] as { n: number }).n,
    content,
  };
}

function randomLog(stepper: Stepper, unseen: readonly string[], dice: Dice): Event[] {
  const events: Event[] = [];
  let parts = stepper.initialStates()[0]!;
  for (let count = 0; count < 8; count++) {
    const { successors } = stepper.expand(parts);
    const takes = successors.filter(({ text }) => text.startsWith("Take"));
    const among = takes.length > 0 && dice(3) === 0 ? takes : successors;
    const step = among[dice(among.length)];
    if (step === undefined) break;
    parts = step.parts;
    const event = eventOf(step);
    const own = dice(8) === 0 ? dice(3) : dice(3) === 0 ? null : event.own;
    if (!unseen.includes(event.action))
      events.push({ ...event, own, content: dice(2) === 0 ? null : event.content });
  }
  return events;
}

function oracle(
  stepper: Stepper,
  machines: readonly Event[][],
  unseen: readonly string[],
  unseenMax: number,
) {
  const seen = new Set<string>();
  const expanded = new Map<string, readonly Successor[]>();
  const answer = { verdict: "mismatch", lines: 0 };
  const visit = (parts: Parts, at: number[], gap: number, isClean: boolean): void => {
    const state = stepper.keyOf(parts);
    const key = `${at} ${gap} ${isClean} ${state}`;
    if (seen.has(key) || answer.verdict === "conforms") return;
    seen.add(key);
    answer.lines = Math.max(
      answer.lines,
      at.reduce((sum, one) => sum + one),
    );
    if (machines.every((events, machine) => at[machine] === events.length)) {
      answer.verdict = isClean ? "conforms" : "violated";
      return;
    }
    if (!expanded.has(state)) expanded.set(state, stepper.expand(parts).successors);
    for (const step of expanded.get(state)!) {
      const made = eventOf(step);
      const stays = () =>
        isClean &&
        stepper.violatedInvariants(step.parts).length + stepper.violatedSteps(parts, step).length === 0;
      for (const [machine, events] of machines.entries()) {
        const event = events[at[machine]!];
        if (
          event &&
          Object.entries(event).every(([field, one]) => one === null || one === made[field as keyof Event])
        )
          visit(step.parts, at.with(machine, at[machine]! + 1), 0, stays());
      }
      if (unseen.includes(made.action) && gap < unseenMax) visit(step.parts, at, gap + 1, stays());
    }
  };
  visit(
    stepper.initialStates()[0]!,
    machines.map(() => 0),
    0,
    true,
  );
  return answer;
}

function searched(
  stepper: Stepper,
  machines: readonly Event[][],
  unseen: readonly string[],
  unseenMax: number,
) {
  const { model, codec } = stepper;
  const after = ({ node, own }: Event) => (own === null ? {} : { own: { [node]: { n: own } } });
  const message = ({ node: to, content }: Event) => (content === null ? { to } : { to, content });
  const rules = ACTIONS.map((action) => [
    action,
    action === "Take"
      ? { action, after, message }
      : { action, after, arguments: (e: Event) => ({ i: e.node }) },
  ]);
  const map = { kind: (e: Event) => e.action, events: Object.fromEntries(rules), unseen };
  const reader = eventReader(model, map as AnyMap);
  const files = machines.map((events, file) =>
    events.map((event, line) => ({ file: `${file}`, line, text: "", event })),
  );
  const log = mergedLog(files, reader, null);
  const steps = new StepMatcher(model);
  const { stuck, frontier, lineCount, stoppedBy } = search({
    log,
    steps,
    codec,
    unseenMax,
    starts: startsOf(stepper),
    failureAt: failureFinder(model.properties, steps, codec),
    unseen: instancesOf(reader.unseen),
    statesMax: null,
    onLine: () => {},
    onBroken: () => {},
  });
  expect(stoppedBy).toBeNull();
  const explainer = explainerOf(stepper, steps, { place: () => null, conditionsOf: () => [] });
  for (const { mismatch } of stuck.length === 0 ? [] : explainer.mismatches(stuck, log))
    if (mismatch.cause === "result") expect(mismatch.differences).not.toEqual([]);
  return {
    verdict: stuck.length > 0 ? "mismatch" : frontier[0]!.broken ? "violated" : "conforms",
    lines: lineCount,
  };
}

test("the verdict and the number of explained lines equal those of brute force", {
  timeout: 600 * SEEDS,
}, () => {
  const met = new Set<string>();
  for (let seed = 1; seed <= SEEDS; seed++) {
    const dice = diceOf(seed);
    const stepper = new Stepper(randomModel(dice), { isPlain: true });
    const isMerged = dice(3) > 0;
    const unseen = [[], [], ["Take"], ["A"]][dice(isMerged ? 3 : 4)]!;
    const unseenMax = dice(unseen[0] === "A" ? 2 : 3);
    const events = randomLog(stepper, unseen, dice).slice(0, unseen.length > 0 ? 4 : 8);
    const machines = isMerged
      ? ["n1", "n2", "n3"].map((node) => events.filter((e) => e.node === node))
      : [events];
    const expected = oracle(stepper, machines, unseen, unseenMax);
    expect(searched(stepper, machines, unseen, unseenMax), `seed ${seed}`).toEqual(expected);
    met.add(`${expected.verdict} ${isMerged} ${unseen.length}`);
  }
  // Each verdict, in one order and in several, with and without unseen steps.
  expect(met.size).toBe(12);
});

test("a line that matches a message in flight may mean one that another machine sends later", () => {
  const model = (m: Model): void => {
    const nodes = m.orderedIds("node", 2);
    const own = m.perNode("own", nodes, value({ n: 0 }));
    const net = m.network<{ from: Node; to: Node; content: number }>("net", nodes, { kind: "bag" });
    for (const [content, name] of ["A", "B", "C"].entries())
      m.action(name, { i: nodes }, (s, { i }) => s.send(net, { from: i, to: nodes.members[0]!, content }));
    m.receive("Take", net, (s, { to, content }) => s.set(own, to, value({ n: content })));
  };
  const stepper = new Stepper(defineSpec({ name: "late", parameters: {}, model }).instantiate({}));
  const line = (node: string, action: string, own: number | null = null) => ({
    node,
    action,
    own,
    content: null,
  });
  const machines = [
    [line("n1", "Take"), line("n1", "A", 1)],
    [line("n2", "A"), line("n2", "B")],
  ];
  expect(searched(stepper, machines, [], 0)).toEqual({ verdict: "conforms", lines: 4 });
});
