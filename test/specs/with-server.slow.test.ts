/** The second form of a rule, which gets the deciding server. */
import { assert } from "dscheck";
import { describe, expect, test } from "vitest";
import { defineRaft, type Variant } from "../../specs/raft/define.ts";
import { feature, SERVERLESS } from "../../specs/raft/feature.ts";
import type { Compaction } from "../../specs/raft/modules/compaction.ts";
import { defineZab } from "../../specs/zab/define.ts";
import { SERVERLESS as ZAB_SERVERLESS } from "../../specs/zab/protocol.ts";
import type { Spec } from "../../src/spec/define-spec.ts";
import { explore } from "../support/engine.ts";

type Values = Record<string, number | string | boolean>;
type Rules = Record<string, (...given: unknown[]) => unknown>;

const modelOf = (spec: unknown, values: Values) =>
  (spec as Spec).instantiate((spec as Spec).resolve({ nodes: 2, ...values }));
const searched = (spec: unknown, values: Values = {}) =>
  explore(modelOf(spec, values), { audit: false, deadlock: false });
const firstFailure = (spec: unknown, values: Values = {}) => searched(spec, values).violations[0];

/** A change whose rule fails an assertion that says which role its first argument has. */
const failing = (name: string) =>
  ({
    rules: (): Rules => ({
      [`${name}WithServer`]: (me) => assert(false, `called by a ${(me as { role: string }).role} server`),
    }),
  }) as never;

describe("in Raft", () => {
  const ROLES = {
    peers: "candidate",
    isUpToDate: "follower",
    appended: "follower",
    stored: "follower",
    newCommit: "follower",
    laterCommit: "follower",
    laterMatch: "leader",
    nextAfterSuccess: "leader",
    executes: "leader",
    restored: "candidate",
  };
  const MODULES: Record<string, Values> = {
    nextAfterSuccess: { pipelining: true },
    executes: { sessions: true },
    restored: { sessions: true, snapshots: true, restart: 1 },
  };

  test.each(SERVERLESS)("%s gets the deciding server", (name) => {
    const spec = defineRaft({ name: "mine", change: failing(name) });
    expect(firstFailure(spec, { maxElections: 1, ...MODULES[name] }).message).toContain(
      `a ${ROLES[name]} server`,
    );
  });

  test("a pre-vote applies it too", () => {
    const spec = defineRaft({ name: "mine", change: failing("isUpToDate") });
    expect(firstFailure(spec, { preVote: true }).trace.map(({ action }) => action)).not.toContain("Timeout");
  });

  test("a rule with a default argument does not get the server", () => {
    const spec = defineRaft({
      name: "mine",
      change: {
        rules: () => ({ laterCommit: (known, received, least = 0) => Math.max(known, received, least) }),
      },
    });
    expect(searched(spec, { maxElections: 1 }).violations).toEqual([]);
  });

  test("a change must replace the second form of a module, and can call it", () => {
    const tooHigh = feature({
      name: "too high",
      rules: () => ({ laterMatchWithServer: (_me, _known, received) => received + 1 }),
    });
    const withChange = (change: NonNullable<Variant<unknown>["change"]>) =>
      defineRaft({ name: "mine", modules: [tooHigh], change });
    expect(() => modelOf(withChange({ rules: () => ({ laterMatch: Math.min }) }), {})).toThrow(
      "an earlier feature has defined laterMatchWithServer, which takes its place",
    );
    const passing = withChange({
      rules: (old) => ({ laterMatchWithServer: (...given) => old.laterMatchWithServer!(...given) }),
    });
    expect(searched(passing).violations).toHaveLength(1);
  });

  test("it switches off the shortcuts of its rule, and heartbeats", () => {
    const offWith = (name: string) =>
      [...modelOf(defineRaft({ name: "mine", change: failing(name) }), {}).shortcutsOff].sort();
    expect(offWith("isUpToDate")).toEqual(["heartbeats", "steps"]);
    expect(offWith("appended")).toEqual(["entries", "heartbeats", "sending", "steps"]);
  });

  test("it cannot read a compacted entry through the server", () => {
    const spec = defineRaft<Compaction>({
      name: "mine",
      change: {
        rules: () => ({
          isUpToDateWithServer: (me) => me.log.every((entry) => typeof entry === "number" || entry.term > 0),
        }),
      },
    });
    const { message } = firstFailure(spec, { snapshots: true, compaction: true });
    expect(message).toContain("a rule reads log entry 1, which its server has compacted");
  });

  test("a rule that gets the server, or whose module is off, has no second form", () => {
    for (const name of ["mayStand", "executes"])
      expect(() => modelOf(defineRaft({ name: "mine", change: failing(name) }), {})).toThrow(
        `replaces the rule ${name}WithServer, which does not exist`,
      );
  });
});

describe("in Zab", () => {
  test.each(ZAB_SERVERLESS)("%s gets the deciding server", (name) => {
    expect(firstFailure(defineZab({ name: "mine", change: failing(name) })).message).toContain(
      "a leading server",
    );
  });

  test("the fast election applies it, and the coarse one refuses it", () => {
    const spec = defineZab({ name: "mine", change: failing("isQuorum") });
    expect(firstFailure(spec, { election: "fast" }).message).toContain("a looking server");
    expect(() => modelOf(spec, { election: "coarse" })).toThrow("would ignore the changed rule isQuorum");
  });

  test("a note says that the properties use the plain isQuorum, unless that is replaced too", () => {
    const isQuorumWithServer = (_: unknown, count: number) => count >= 2;
    const notesWith = (rules: object) =>
      modelOf(defineZab({ name: "mine", change: { rules: () => rules } }), {}).notes.map(({ name }) => name);
    expect(notesWith({ isQuorumWithServer })).toEqual(["isQuorum"]);
    expect(notesWith({ isQuorumWithServer, isQuorum: (count: number) => count >= 2 })).toEqual([]);
  });

  test("a leader acts alone only in the states in which the rule accepts that", () => {
    const from = (epoch: number) =>
      defineZab({
        name: "mine",
        change: {
          rules: (old) => ({
            mayCommitWithServer: (me, count) => me.currentEpoch >= epoch || old.mayCommit(count),
          }),
        },
      });
    const { property, trace } = firstFailure(from(2), { maxEpoch: 2 });
    expect([property, trace.at(-1)!.action]).toEqual([
      "CommittedOnQuorum",
      expect.stringContaining("CommitAlone"),
    ]);
    expect(searched(from(3), { maxEpoch: 2 }).violations).toEqual([]);
  });
});
