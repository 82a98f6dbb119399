/**
 * Generated variants of Zab: each one replaces a rule, or reads a field of the server.
 *
 * The rules and the server's fields come from the spec. A new field gets its variants at once. A new rule is an error
 * until REPLACEMENTS has values for it, and READERS too if it gets a server.
 */
import { is } from "immutable";
import { type Change, defineZab } from "../../../specs/zab/define.ts";
import { PAPER, type Rules } from "../../../specs/zab/protocol.ts";
import { lastZxid, Server, type ServerFields, type ServerRecord } from "../../../specs/zab/server.ts";

export interface Variant {
  readonly name: string;
  readonly change: Change;
}

// --- variants that replace a rule ---

type Replacements = { readonly [Name in keyof Rules]-?: Readonly<Record<string, Required<Rules>[Name]>> };

const COUNTS = {
  "one server": (count: number) => count >= 1,
  "three servers": (count: number) => count >= 3,
};

const REPLACEMENTS: Replacements = {
  isQuorum: COUNTS,
  mayCommit: COUNTS,
  newEpoch: { "not later": (heard) => Math.max(1, heard), "in turns": (heard) => (heard % 2) + 1 },
  promised: {
    "not kept": (me) => me,
    "also as current": (me, epoch) => me.merge({ acceptedEpoch: epoch, currentEpoch: epoch }),
  },
  equalEpoch: { strict: "strict", counted: "counted" },
  isMoreRecent: {
    never: () => false,
    always: () => true,
    "by zxid": (one, other) => lastZxid(one.history) > lastZxid(other.history),
  },
  writes: {
    "answer first": [["answer"], ["history", "epoch"]],
    "epoch first": [["epoch"], ["history", "answer"]],
    "history first": [["history"], ["epoch", "answer"]],
  },
  getsProposals: { synced: (stage) => stage === "synced", always: () => true },
  committedFor: { acknowledged: (_, acked) => acked, nothing: () => 0 },
  commitsAll: { false: false },
  knowsRepetitions: { false: false },
  restarted: {
    "without a disk": () => Server(),
    "without the last transaction": (me) => PAPER.restarted(me).set("history", me.history.butLast()),
    "with what it delivered": (me) => PAPER.restarted(me).set("delivered", me.delivered),
  },
};

/** Returns the rules that `defineZab` offers to a variant. */
function offeredRules(): Rules {
  const offered: Rules[] = [];
  const rules = (old: Rules): object => {
    offered.push(old);
    return {};
  };
  const spec = defineZab({ name: "probe", change: { rules } });
  spec.instantiate(spec.resolve({}));
  return offered[0];
}

const RULE_NAMES = Object.keys(offeredRules()) as (keyof Rules)[];

export const REPLACING: readonly Variant[] = RULE_NAMES.flatMap((rule) => {
  if (!(rule in REPLACEMENTS)) throw new Error(`REPLACEMENTS has no value for the rule ${rule}`);
  return Object.entries(REPLACEMENTS[rule]).map(([name, replacement]) => ({
    name: `${rule}: ${name}`,
    change: { rules: () => ({ [rule]: replacement }) },
  }));
});

// --- variants that read a field ---

type Test = (me: ServerRecord) => boolean;
type Role = ServerFields["role"];

const FIELDS = Object.keys(Server().toObject()) as (keyof ServerFields)[];
const ROLES: readonly Role[] = ["looking", "following", "leading"];

/** Returns a server that violates EpochOrder. */
const damaged = (me: ServerRecord): ServerRecord => me.set("currentEpoch", me.acceptedEpoch + 1);
const damagedIf = (isHit: boolean, me: ServerRecord): ServerRecord => (isHit ? damaged(me) : me);
const UNKNOWN_ZXID = 9999;

interface Reader {
  /** The roles of the servers that this code gets. */
  readonly roles: readonly Role[];
  /** Returns a change that violates a property if it gets a server that passes `test`. */
  readonly change: (test: Test) => Change;
}

type RuleOfServer = {
  [Name in keyof Rules]-?: Rules[Name] extends (first: infer First, ...rest: never[]) => unknown
    ? First extends ServerRecord
      ? Name
      : never
    : never;
}[keyof Rules];

const READERS: { readonly [Name in RuleOfServer | "afterMessage" | "own action"]: Reader } = {
  promised: {
    roles: ["following"],
    change: (test) => ({
      rules: ({ promised }) => ({ promised: (me, epoch) => damagedIf(test(me), promised(me, epoch)) }),
    }),
  },
  committedFor: {
    roles: ["leading"],
    change: (test) => ({
      rules: ({ committedFor }) => ({
        committedFor: (me, acked) => (test(me) ? UNKNOWN_ZXID : committedFor(me, acked)),
      }),
    }),
  },
  restarted: {
    roles: ROLES,
    change: (test) => ({
      rules: ({ restarted }) => ({ restarted: (me) => damagedIf(test(me), restarted(me)) }),
    }),
  },
  afterMessage: {
    roles: ["following", "leading"],
    change: (test) => ({ afterMessage: (me, before) => damagedIf(test(before), me) }),
  },
  "own action": {
    roles: ROLES,
    change: (test) => ({
      declare(m, { nodes, server }) {
        const damages = m.budget("damages", 1);
        m.action(
          "Damage",
          { i: nodes },
          (s, { i }) => test(s.get(server, i)) && s.spend(damages).update(server, i, damaged),
        );
      },
    }),
  },
};

/** Returns a named test for each field and role: the field has its initial value, or it has another one. */
function testsOf(roles: readonly Role[]): (readonly [string, Test])[] {
  const testOf = (role: Role, field: keyof ServerFields, isInitial: boolean): readonly [string, Test] => [
    `${isInitial ? "the initial" : "another"} ${field} while ${role}`,
    (me) => me.role === role && is(me[field], Server()[field]) === isInitial,
  ];
  return roles.flatMap((role) =>
    FIELDS.flatMap((field) => [testOf(role, field, false), testOf(role, field, true)]),
  );
}

/** One variant for each reader, role and field, which misbehaves at that value of the field. */
export const READING: readonly Variant[] = Object.entries(READERS).flatMap(([reader, { roles, change }]) =>
  testsOf(roles).map(([name, test]) => ({ name: `${reader} reads ${name}`, change: change(test) })),
);

/** A variant with an invariant for each role and field. */
export const OWN_INVARIANTS: Variant = {
  name: "own invariants read every field",
  change: {
    declare(m, { nodes, server }) {
      for (const [name, test] of testsOf(ROLES))
        m.invariant(name.replaceAll(" ", "_"), { i: nodes }, (s, { i }) => !test(s.get(server, i)));
    },
  },
};
