/** Zab's quorum rules get the servers. */
import { assert } from "dscheck";
import { Set } from "immutable";
import { expect, test } from "vitest";
import { defineZab } from "../../specs/zab/define.ts";
import type { QuorumTest } from "../../specs/zab/protocol.ts";
import type { Node } from "../../specs/zab/server.ts";
import { firstFailure, type Values } from "../nightly/comparison.ts";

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

test.each([
  ["a number", (count: number, size = 2) => count >= size],
  ["a flag", (count: number, isLax = false) => isLax || count >= 2],
  ["the servers", (_: number, servers = Set<Node>()) => servers.size >= 2],
])("a rule may have a default argument for %s", (_, mayCommit) => {
  const spec = defineZab({ name: "mine", change: { rules: () => ({ mayCommit }) } });
  expect(firstFailure(spec, { nodes: 2, requests: 1, disconnect: 0 })).toBeNull();
});

test("a commit quorum that misses an election quorum is reported", () => {
  const spec = withQuorums(including(2), including(1));
  expect(firstFailure(spec, {}, ["CommittedOnQuorum"])).toBe("CommittedOnQuorum");
});
