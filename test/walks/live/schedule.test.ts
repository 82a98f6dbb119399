/** The schedule of walks on live nodes, on a system in which a node pings its peers and they answer. */
import { expect, test } from "vitest";
import { progressText } from "../../../src/report/progress/progress.ts";
import { crashName } from "../../../src/walks/failure-names.ts";
import { drawOutage, OutageSchedule } from "../../../src/walks/live/outages.ts";
import { Random } from "../../../src/walks/random.ts";
import type { ActionInstance, Choice, System, WalkStep } from "../../../src/walks/system.ts";
import { walk } from "../../../src/walks/walk.ts";

const KIND = { ping: 0, rare: 1, request: 2, answer: 3 };
const NODES = [0, 1, 2];
type Messages = readonly Choice[];

function choiceOf(kind: number, from: number, to: number, content = 0): Choice {
  const role = kind < KIND.request ? "local" : "delivery";
  return {
    instance: { ordinal: 9 * kind + 3 * from + to, kind, role, from, to, words: [] },
    message: -1,
    content,
  };
}

/** The content of a message is 100 times the number of the step that sent it. */
function sentBy({ kind, from, to }: ActionInstance, step: number): Choice[] {
  if (kind === KIND.request) return [choiceOf(KIND.answer, to, from, 100 * step)];
  const peers = kind === KIND.ping ? NODES.filter((peer) => peer !== from) : [];
  return peers.map((peer) => choiceOf(KIND.request, from, peer, 100 * step));
}

function walked(number: number): { steps: readonly WalkStep<Messages>[]; evaluations: number } {
  let evaluations = 0;
  const events = NODES.flatMap((node) => [choiceOf(KIND.ping, node, node), choiceOf(KIND.rare, node, node)]);
  const system: System<Messages> = {
    nodes: NODES.map(String),
    instances: [],
    starts: [[]],
    choices: (messages) => [...events, ...messages],
    choicesOf: (messages, instance) =>
      system.choices(messages).filter((choice) => choice.instance === instance),
    budgetOf: (_, { instance }) => (instance.kind === KIND.ping ? 100 : 1),
    steps(messages, choice) {
      const to = [...messages.filter((one) => one !== choice), ...sentBy(choice.instance, evaluations++)];
      return [
        {
          choice,
          outcome: 0,
          to,
          node: choice.instance.to,
          isFault: false,
          spendsBudget: true,
          threw: false,
        },
      ];
    },
    check: () => "inside",
    checkEnd: () => null,
  };
  const { steps } = walk(
    system,
    new OutageSchedule(new Random(1, number)),
    { start: 0, steps: [], failure: null },
    200,
  );
  return { steps, evaluations };
}

const WALKS = Array.from({ length: 100 }, (_, number) => walked(number));

test("a walk depends only on its seed, and takes every step that it evaluates", () => {
  expect(walked(7)).toEqual(WALKS[7]);
  expect(WALKS.filter(({ steps, evaluations }) => steps.length !== 200 || evaluations !== 200)).toEqual([]);
});

test("most walks deliver an answer long after it was sent", () => {
  const isOld = ({ choice }: WalkStep<Messages>, at: number) =>
    choice.instance.kind === KIND.answer && at - choice.content / 100 > 30;
  expect(WALKS.filter(({ steps }) => steps.some(isOld)).length).toBeGreaterThan(50);
});

test("most walks, but not all, leave out a kind with a small budget", () => {
  const using = WALKS.filter(
    ({ steps }) => steps.filter(({ choice }) => choice.instance.kind === KIND.rare).length > 2,
  );
  expect(using.length).toBeGreaterThan(3);
  expect(using.length).toBeLessThan(30);
});

test("an outage cuts off the given node with at most half of the nodes", () => {
  const sizes = WALKS.map((_, number) => {
    const { hold } = drawOutage(new Random(1, number), 3, 5).at(-1)!;
    return [0, 1, 2, 3, 4].filter((peer) => !hold(choiceOf(KIND.request, 3, peer))).length;
  });
  expect(new Set(sizes)).toEqual(new Set([1, 2]));
});

test("crashes that differ only in numbers have one name", () => {
  expect(crashName("index 7 of [1 2] at 0xc0af")).toBe(crashName("index 12 of [3] at 0xbe01"));
  expect(crashName("index 7 is missing")).not.toBe(crashName("term 7 is missing"));
});

test("the audit of a driver shows its progress", () => {
  const search = {
    depth: 9,
    levels: [],
    generated: 9,
    distinct: 9,
    queued: 0,
    seconds: 5,
    memoryBytes: 0,
    growing: "",
  };
  expect(progressText({ ...search, audited: { done: 12, count: 340 } }, 0)).toContain(
    "auditing the driver: 12 of 340 node states",
  );
});
