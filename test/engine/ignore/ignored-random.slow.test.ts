/** What is said of ignored messages in random specs is refused, or changes no verdict. */
import { expect, test } from "vitest";
import { RuleError } from "../../../src/spec/errors.ts";
import type { Model } from "../../../src/spec/model/model.ts";
import type { State } from "../../../src/spec/state/state.ts";
import type { ModelValue } from "../../../src/spec/values/ids.ts";
import { explore, modelOf } from "../../support/engine.ts";

type Node = ModelValue<"node">;
interface Message {
  readonly type: "A" | "B";
  readonly from: Node;
  readonly to: Node;
}

/** Numbers from 0 to below a limit, the same for the same seed. */
function dice(seed: number): (limit: number) => number {
  let state = seed * 2654435761 + 12345;
  return (limit) => {
    state = (Math.imul(state, 1103515245) + 12345) & 0x7fffffff;
    return (state >>> 8) % limit;
  };
}

const KINDS = ["bag", "set", "fifo", "fifo-no-repeat"] as const;
const LEVELS = 3;
/** What a spec has that could see ignored messages. */
const FORMS = ["nothing", "temporal", "network", "nothing", "budget", "step"] as const;

/** Tables say what everything does, by the level of a node and by a cell; most claims are meant to be true. */
function randomModel(seed: number, ignores: boolean): Model {
  const roll = dice(seed);
  const table = (length: number, limit: number): number[] => Array.from({ length }, () => roll(limit));
  const kind = KINDS[roll(KINDS.length)]!;
  const isIgnored = table(2 * LEVELS, 3).map((n) => n > 0);
  for (const type of [0, 1])
    for (let level = 1; level < LEVELS; level++)
      if (roll(8) > 0) isIgnored[type * LEVELS + level] ||= isIgnored[type * LEVELS + level - 1]!;
  const does = table(2 * LEVELS * 2, 7).map((what, at) => (isIgnored[at >> 1]! && roll(12) > 0 ? 0 : what));
  const looks = table(2, 7);
  const starts = roll(3);
  const readsCell = roll(2) === 0;
  const form = FORMS[seed % FORMS.length]!;
  const per = (["instance", "action", "group"] as const)[roll(3)]!;
  const about = ["Send", "TakeA", "Rise", "Look"][roll(4)]!;
  return modelOf((m) => {
    const nodes = m.scalarset("node", 2);
    const level = m.perNode("level", nodes, 0);
    const cell = m.cell("cell", 0);
    const bad = m.cell("bad", 0);
    const loss = m.faultBudget("loss", form === "budget" ? 1 : 0);
    const net = m.network<Message>("net", nodes, { kind, loss });
    const sends = m.budget("sends", 2);
    if (ignores) m.ignore(net, level, (mine, { type }) => isIgnored[(type === "A" ? 0 : 1) * LEVELS + mine]!);
    m.action("Send", { from: nodes, to: nodes, type: ["A", "B"] }, (s, { from, to, type }) =>
      s.spend(sends).send(net, { type: type as "A" | "B", from, to }),
    );
    m.action("Rise", { i: nodes }, (s, { i }) =>
      s.get(level, i) < LEVELS - 1 && (starts === 0 || s.get(cell) === 1)
        ? s.set(level, i, s.get(level, i) + 1)
        : undefined,
    );
    m.action("Turn", (s) => (s.get(cell) === 0 ? s.set(cell, 1) : undefined));
    for (const [at, type] of (["A", "B"] as const).entries())
      m.receive(`Take${type}`, net, type, (s, { to }) => {
        const mine = s.get(level, to);
        const other = readsCell ? s.get(cell) : 0;
        switch (does[(at * LEVELS + mine) * 2 + other]) {
          case 1:
            return undefined;
          case 2:
            return s.set(bad, 1);
          case 3:
            return s.set(level, to, Math.min(mine + 1, LEVELS - 1));
          case 4:
            return s.set(cell, 1);
          default:
            return s;
        }
      });
    const held = (s: State, i: Node): number => {
      const mailbox = s.mailbox(net, i);
      switch (looks[0]) {
        case 1:
          return mailbox.isEmpty() ? 2 : 0;
        case 2:
          return mailbox.isEmpty() ? 0 : 3;
        case 3:
          return mailbox.some((_, { type }) => type === "A") ? 4 : 0;
        case 4:
          return mailbox.every((_, { type }) => type === "A") ? 5 : 0;
        case 5:
          return mailbox.size === 1 ? 6 : 0;
        default:
          return 0;
      }
    };
    m.action("Look", { i: nodes }, (s, { i }) => {
      if (looks[1]! < 3 || s.get(bad) !== 0) return;
      if (looks[1] === 4 && s.left(sends) > 0) return;
      const found = held(s, i);
      return found === 0 || (looks[1] === 3 && s.get(level, i) === 0) ? undefined : s.set(bad, found);
    });
    for (let value = 1; value < 7; value++) m.invariant(`Not${value}`, (s) => s.get(bad) !== value);
    if (form === "temporal") {
      m.fair("weak", ["TakeA", "TakeB", "Rise", "Turn", "Look"], { per });
      m.eventually("Looked", (s) => s.get(bad) !== 0);
      m.eventuallyAlways("Quiet", (s) => nodes.every((i) => s.mailbox(net, i).isEmpty()));
    } else if (form === "network")
      m.invariant("Old", { i: nodes }, (s, { i }) => s.get(level, i) < 2 || s.mailbox(net, i).isEmpty());
    else if (form === "budget")
      m.action("Lost", (s) => s.left(loss) === 0 && s.get(bad) === 0 && s.set(bad, 1));
    else if (form === "step")
      m.stepProperty("Rises", (a, b) => nodes.some((i) => a.get(level, i) < b.get(level, i)), {
        only: [about],
      });
  });
}

function verdictOf(model: Model): string | null {
  try {
    const { violations } = explore(model, { keepGoing: true });
    return violations
      .map(({ kind, property }) => `${kind} ${property}`)
      .sort()
      .join();
  } catch (error) {
    if (error instanceof RuleError) return null;
    throw error;
  }
}

test("random claims are refused, or change no verdict", { tags: "costly" }, () => {
  const counts = { refused: 0, accepted: 0 };
  const wrong: unknown[] = [];
  for (let seed = 0; seed < 60; seed++) {
    const said = verdictOf(randomModel(seed, true));
    if (said === null) counts.refused++;
    else {
      counts.accepted++;
      const is = verdictOf(randomModel(seed, false));
      if (said !== is) wrong.push({ seed, said, is });
    }
  }
  expect(wrong).toEqual([]);
  expect(Math.min(counts.refused, counts.accepted)).toBeGreaterThan(10);
});
