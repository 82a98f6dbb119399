/**
 * The parts of the random protocols. Each part needs one rule of the relaxed search, and leaves marks that no other part
 * leaves. So a search that loses the steps of a part misses a mark.
 */
import { Record, Set } from "immutable";
import type { Model } from "../../../../src/spec/model/model.ts";
import type { Outcome, State } from "../../../../src/spec/state/state.ts";
import type { Budget } from "../../../../src/spec/state/variables.ts";
import type { Message, Node } from "../../combinations/watch.ts";

/** `term` and `last` hold rounds. No property reads `hidden`, `flag` or `votes`, and nothing reads `junk`. */
export const Server = Record({
  term: 0,
  last: 0,
  role: "follower",
  mark: 0,
  hidden: 0,
  flag: false,
  votes: Set<Node>(),
  junk: 0,
});
export type Server = ReturnType<typeof Server>;

/** One step of node `i`, whose record is `me`. */
export interface Turn {
  readonly s: State;
  readonly i: Node;
  readonly me: Server;
}

/** A message without `to` is sent to all other nodes. It has the sender's new round unless it names another. */
export type Letter = Pick<Message, "type"> & Partial<Message>;
export type Changes = Partial<ReturnType<Server["toObject"]>>;
export type Handler = (turn: Turn, message: Message) => Outcome;

export interface Kit {
  readonly m: Model;
  /** Returns an option that depends only on the seed and the question. */
  pick<Option>(question: string, options: readonly Option[]): Option;
  act(name: string, run: (turn: Turn) => Outcome): void;
  /** Before `handle`, the receiver enters the round of the message. Without `handleStale`, it drops a stale message. */
  on(type: string, handle: Handler, handleStale?: Handler): void;
  /** Handles only the messages of the receiver's own round. */
  onOwnRound(type: string, handle: Handler): void;
  step(turn: Turn, changes: Changes, letter?: Letter): State;
  /** Like `step`, but into the next round. */
  open(turn: Turn, changes: Changes, letter?: Letter): State;
  /** Limits the free sends of the bounded model, which would otherwise fill its search. */
  limited(turn: Turn): Turn;
}

const GLANCES: readonly ((me: Server) => boolean)[] = [
  () => false,
  (me) => me.hidden === 1,
  (me) => me.flag,
  (me) => me.role === "follower",
  (me) => me.mark === 0,
  (me) => me.votes.isEmpty(),
  (me) => me.last === me.term,
];

const EDITS: readonly Changes[] = [{}, {}, { hidden: 1 }, { flag: true }, { junk: 1 }, { role: "follower" }];

/** Returns one bit of a record. */
const glance = ({ pick }: Kit, name: string, me: Server): number => Number(pick(`${name} sees`, GLANCES)(me));
const marked = ({ pick }: Kit, mark: number): Changes => ({ ...pick(`edit ${mark}`, EDITS), mark });
const spending = (turn: Turn, budget: Budget, amount = 1): Turn => ({
  ...turn,
  s: turn.s.spend(budget, amount),
});

/** Each protocol has this part. A candidate asks the others, and the other parts may add answers. */
export function election(kit: Kit, parts: readonly Part[]): void {
  const { pick, step } = kit;
  kit.act("Start", (turn) => {
    if (parts.includes("jumps") && turn.me.role === "candidate") return false;
    const changes = parts.includes("jumps") ? { mark: glance(kit, "Start", turn.me) } : {};
    return kit.open(turn, { ...changes, role: "candidate" }, { type: "Ask" });
  });
  const follow: Handler = (turn, { from }) =>
    step(
      turn,
      pick("follow", [...EDITS, { mark: 2 }]),
      parts.includes("leader") ? { type: "Ok", to: from } : undefined,
    );
  const reject: Handler = (turn, { from, term }) => {
    const letter = { to: from, n: glance(kit, "Reject", turn.me) };
    return [
      parts.includes("answers") && step(turn, {}, { ...letter, type: "No" }),
      parts.includes("echoes") && step(turn, {}, { ...letter, type: "Echo", term }),
    ];
  };
  kit.on("Ask", follow, parts.includes("answers") || parts.includes("echoes") ? reject : undefined);
}

function leader(kit: Kit): void {
  kit.on("Ok", (turn, { from }) => {
    const { me } = turn;
    if (me.role !== "candidate") return kit.step(turn, {});
    const changes = kit.pick("win", [{ last: me.term }, { votes: Set([from]) }, { junk: 1 }]);
    return kit.step(turn, { ...changes, role: "leader", mark: 10 + glance(kit, "Ok", me) });
  });
}

/** The mark 22 needs two deliveries. */
function heartbeats(kit: Kit): void {
  const { step } = kit;
  kit.act("Rise", (turn) => turn.me.role === "candidate" && step(turn, { role: "beating" }));
  kit.act("Tire", (turn) => turn.me.role === "beating" && step(turn, { role: "follower", mark: 23 }));
  kit.act(
    "Beat",
    (turn) =>
      turn.me.role === "beating" &&
      step(kit.limited(turn), {}, { type: "Beat", n: glance(kit, "Beat", turn.me) }),
  );
  kit.on("Beat", (turn, { n }) => step(turn, marked(kit, turn.me.mark === 20 + n ? 22 : 20 + n)));
}

/** An answer may be stale too, and get an answer of its own. */
function answers(kit: Kit): void {
  const again: Handler = (turn, { from }) => kit.step(turn, {}, { type: "Never", to: from });
  const handleStale = kit.pick("answers again", [again, undefined]);
  kit.on("No", (turn, { n }) => kit.step(turn, marked(kit, 30 + n)), handleStale);
  if (handleStale !== undefined) kit.on("Never", (turn) => kit.step(turn, { mark: 32 }));
}

function echoes(kit: Kit): void {
  const move = kit.pick("echo", [kit.step, kit.step, kit.open]);
  kit.onOwnRound("Echo", (turn, { n }) => move(turn, marked(kit, 40 + n)));
}

/** A node hands over to another, which starts the next round. A follower can do that in the initial round. */
function handover(kit: Kit): void {
  const role = kit.pick("hands over", ["candidate", "follower"]);
  kit.act(
    "Hand",
    (turn) =>
      turn.me.role === role &&
      kit.step(turn, { role: "retired" }, { type: "Go", n: glance(kit, "Hand", turn.me) }),
  );
  kit.onOwnRound("Go", (turn, { n }) =>
    kit.open(
      turn,
      marked(kit, 50 + n + 2 * glance(kit, "Go", turn.me)),
      kit.pick("Go asks", [{ type: "Ask" }, undefined]),
    ),
  );
}

/** A step into the next round reads the votes, with or without a message. */
function preVotes(kit: Kit): void {
  const { pick, step, open } = kit;
  const role = pick("offers", ["candidate", "follower"]);
  const isByMessage = pick("opens by message", [true, false]);
  const won = ({ votes }: Server, bit: number): Changes => ({
    mark: 60 + 2 * votes.size + bit,
    ...pick("clears", [{ votes: Set<Node>() }, { votes: Set<Node>() }, {}]),
  });
  kit.act("Offer", (turn) => turn.me.role === role && step(kit.limited(turn), {}, { type: "Pre" }));
  kit.onOwnRound("Pre", (turn, { from }) => {
    const { me } = turn;
    if (isByMessage && !me.votes.isEmpty()) return open(turn, won(me, Number(me.votes.has(from))));
    return step(turn, { votes: me.votes.add(from) });
  });
  if (!isByMessage)
    kit.act(
      "Stand",
      (turn) => !turn.me.votes.isEmpty() && open(turn, won(turn.me, glance(kit, "Stand", turn.me))),
    );
}

/** A node in an earlier round may draw a later id. */
function ids(kit: Kit): void {
  const { pick } = kit;
  const budget = kit.m.budget("ids", pick("ids", [2, 2, 3]));
  const move = pick("draw", [kit.step, kit.step, kit.open]);
  kit.act("Draw", (turn) => {
    const paid = spending(
      turn,
      budget,
      pick("price", [1, 1, 2]) === 2 && turn.me.role === "candidate" ? 2 : 1,
    );
    const id = pick("reads", [turn, paid]).s.left(budget);
    // Two such states differ only in the amounts that were claimed.
    const dropsId = pick("drops its id", [true, false]) && turn.me.term === 0;
    return move(
      paid,
      move === kit.step ? { mark: dropsId ? 79 : 70 + id, last: turn.me.term } : { mark: 70 + id },
    );
  });
}

function guards(kit: Kit): void {
  const budget = kit.m.budget("fuel", kit.pick("fuel", [1, 2]));
  const wanted = kit.pick("wanted", [0, 0, 1]);
  kit.act(
    "Burn",
    (turn) => turn.me.role === "candidate" && kit.step(spending(turn, budget), marked(kit, 80)),
  );
  kit.act(
    "Gauge",
    (turn) => turn.s.left(budget) === wanted && kit.step(turn, { mark: 81 + Number(turn.me.term === 0) }),
  );
}

/** A field is written in one round. Only a later round can read it, after some changes of the role. */
function leftovers(kit: Kit): void {
  const { pick, step } = kit;
  const roles = [pick("first role", ["follower", "candidate"]), "waking", "awake"].slice(
    0,
    pick("roles", [1, 2, 3, 3]),
  );
  const field = pick("leftover", ["hidden", "flag", "votes"] as const);
  kit.act("Hide", (turn) => {
    const values = { hidden: 1, flag: true, votes: Set([turn.i]) };
    return turn.me.role === "candidate" && step(turn, { role: "hiding", [field]: values[field] });
  });
  kit.act("Wake", (turn) => {
    const { me } = turn;
    const at = roles.indexOf(me.role);
    if (at < roles.length - 1) return at >= 0 && step(turn, { role: roles[at + 1] });
    return Boolean(field === "votes" ? me.votes.size : me[field]) && step(turn, { mark: 90 });
  });
}

/** Only the answer to a stale message reads a field that is left over from an earlier round. */
function probes(kit: Kit): void {
  const { step } = kit;
  kit.act(
    "Probe",
    (turn) => turn.me.role === "candidate" && step(turn, { role: "probing", hidden: 2 }, { type: "Probe" }),
  );
  const reveal: Handler = (turn, { from }) =>
    turn.me.role === "candidate" && turn.me.hidden === 2 && step(turn, {}, { type: "Found", to: from });
  kit.on("Probe", (turn) => step(turn, {}), reveal);
  kit.on("Found", (turn) => step(turn, { mark: 95 }));
}

/** A node sends one of two messages, and cannot return to its earlier record. */
function choices(kit: Kit): void {
  kit.act(
    "Choose",
    (turn) =>
      turn.me.role === "candidate" &&
      [0, 1].map((n) =>
        kit.step(turn, { ...kit.pick(`chose ${n}`, EDITS), role: "decided" }, { type: "Choice", n }),
      ),
  );
  kit.on("Choice", (turn, { n }) => kit.step(turn, marked(kit, 100 + (n ^ glance(kit, "Choice", turn.me)))));
}

export const PARTS = {
  leader,
  heartbeats,
  answers,
  echoes,
  handover,
  preVotes,
  ids,
  guards,
  leftovers,
  probes,
  choices,
};

/** The part "jumps" only changes the election. */
export type Part = keyof typeof PARTS | "jumps";
