/** Zab's quorum rules get the servers. */
import { assert } from "dscheck";
import { Set } from "immutable";
import { afterAll, expect, test } from "vitest";
import { defineZab } from "../../specs/zab/define.ts";
import type { QuorumTest } from "../../specs/zab/protocol.ts";
import type { Node } from "../../specs/zab/server.ts";
import { dscheck, Scratch } from "../cli/binary.ts";
import { firstFailure, type Values } from "../nightly/comparison.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

// This test comes first, because Linux may refuse to start a process once searches have reserved their memory.
test("the command prints the remedy for such a rule, and not the one for a comparison of sets", () => {
  const text = `import { defineZab } from "dscheck/specs/zab/define.ts";
export default defineZab({ name: "mine", change: { rules: () => ({ isQuorum: (count, size = 2) => count >= size }) } });`;
  const { code, stderr } = dscheck([scratch.write("mine.ts", text)]);
  expect([code, stderr]).toEqual([150, expect.stringContaining("make that value a constant")]);
});

const withQuorums = (isQuorum: QuorumTest, mayCommit = isQuorum) =>
  defineZab({
    name: "mine",
    defaults: { nodes: 2, requests: 1, disconnect: 1, restart: 0 },
    change: { orderedIds: true, rules: () => ({ isQuorum, mayCommit }) },
  });

const including =
  (number: number): QuorumTest =>
  (count, servers) => {
    assert(servers?.size === count, "the rule gets as many servers as the count says");
    return servers!.some((id) => Number(id) === number);
  };

test.each<Values>([{}, { lazy: true }, { election: "fast" }, { calm: true }])(
  "quorums that all include one server are safe with %j",
  (values) => {
    expect(firstFailure(withQuorums(including(2)), values)).toBeNull();
  },
);

test.each<[string, (count: number, own?: never) => boolean]>([
  ["a number", (count: number, size: number = 2) => count >= size],
  ["a flag", (count: number, isLax: boolean = false) => isLax || count >= 2],
  ["an optional number", (count: number, size?: number) => count >= (size ?? 2)],
])("a rule that takes its second argument for %s is refused", (_, mayCommit) => {
  // @ts-expect-error The compiler refuses such a rule too.
  const define = () => defineZab({ name: "mine", change: { rules: () => ({ mayCommit }) } });
  expect(() => firstFailure(define(), {})).toThrow(
    "mine: the second parameter of mayCommit gets the set of servers, but the rule uses it for another value",
  );
});

test.each<[string, QuorumTest]>([
  ["a default", (_, servers = Set<Node>()) => servers.size >= 2],
  ["the count", (count, servers) => (servers?.size ?? count) >= 2],
  ["a refusal", (count, servers) => count >= 2 && !!servers?.every((id) => id !== null)],
  ["nothing", (_, servers) => servers!.size >= 2],
])("a rule may read the servers, and replace missing ones with %s", (_, mayCommit) => {
  const spec = defineZab({ name: "mine", change: { rules: () => ({ mayCommit }) } });
  expect(firstFailure(spec, { nodes: 2, requests: 1, disconnect: 0 })).toBeNull();
});

test("a commit quorum that misses an election quorum is reported", () => {
  const spec = withQuorums(including(2), including(1));
  expect(firstFailure(spec, {}, ["CommittedOnQuorum"])).toBe("CommittedOnQuorum");
});
