/** The schedule of walks on live nodes, on a system in which a node pings its peers and they answer. */
import { describe, expect, test } from "vitest";
import { progressText } from "../../../src/report/progress/progress.ts";
import { crashName } from "../../../src/walks/failure-names.ts";
import { OutageSchedule } from "../../../src/walks/live/outages.ts";
import { drawOutage } from "../../../src/walks/live/stretches.ts";
import { Random } from "../../../src/walks/random.ts";
import type { ActionInstance, Choice, System, WalkStep } from "../../../src/walks/system.ts";
import { walk } from "../../../src/walks/walk.ts";

const KIND = { ping: 0, rare: 1, request: 2, answer: 3, crash: 4 };
const NODES = [0, 1, 2];
type Messages = readonly Choice[];

function choiceOf(kind: number, from: number, to: number, content = 0): Choice {
  const role = kind === KIND.crash ? "fault" : kind < KIND.request ? "local" : "delivery";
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

function walked(number: number, crashes = 0): { steps: readonly WalkStep<Messages>[]; evaluations: number } {
  let evaluations = 0;
  const kinds = [KIND.ping, KIND.rare, ...(crashes > 0 ? [KIND.crash] : [])];
  const events = NODES.flatMap((node) => kinds.map((kind) => choiceOf(kind, node, node)));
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
    new OutageSchedule(new Random(1, number), crashes),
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

describe("an aimed crash", () => {
  const crashes = Array.from({ length: 100 }, (_, number) => {
    const { steps } = walked(number, 1);
    const at = steps.findIndex(({ choice }) => choice.instance.kind === KIND.crash);
    const ofNode = (some: typeof steps) =>
      some.filter(({ node }) => node === steps[at].node).map(({ choice }) => choice);
    return { others: steps.slice(0, at), after: ofNode(steps.slice(at + 1)), node: steps[at].node };
  });

  test("often follows several rare events of other nodes", () => {
    const isRare = ({ choice }: WalkStep<Messages>): boolean => choice.instance.kind === KIND.rare;
    const following = crashes.filter(({ others, node }) =>
      others.slice(-3).every((step) => isRare(step) && step.node !== node),
    );
    expect(following.length).toBeGreaterThan(35);
  });

  test("lets a node catch up from its newest message", () => {
    const backlogs = crashes
      .map(({ after }) =>
        after
          .slice(
            0,
            after.findIndex(({ instance }) => instance.role !== "delivery"),
          )
          .map(({ content }) => content),
      )
      .filter((contents) => contents.length > 1);
    expect(backlogs.length).toBeGreaterThan(5);
    for (const contents of backlogs) expect(contents).toEqual(contents.toSorted((a, b) => b - a));
  });

  test("then lets the node act before it gets another message", () => {
    for (const { after } of crashes) {
      const roles = after.map(({ instance }) => instance.role);
      const first = roles.indexOf("local");
      expect(roles.slice(first, first + 3)).toEqual(["local", "local", "local"]);
    }
  });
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
