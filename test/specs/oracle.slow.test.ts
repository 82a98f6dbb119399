/** Small instances of the packaged specs, whole, by the search and by an oracle that runs their functions in every state. */
import { expect, test } from "vitest";
import zabProtocol from "../../specs/classic/zab-protocol.ts";
import dqlite from "../../specs/dqlite.ts";
import dqliteDemotion from "../../specs/dqlite-demotion.ts";
import etcdCheckQuorum from "../../specs/etcd-check-quorum.ts";
import etcdJoin from "../../specs/etcd-join.ts";
import etcdPreVote from "../../specs/etcd-pre-vote.ts";
import raft from "../../specs/raft.ts";
import raftClients from "../../specs/raft-clients.ts";
import raftDisruption from "../../specs/raft-disruption.ts";
import raftMembers from "../../specs/raft-members.ts";
import raftModules from "../../specs/raft-modules.ts";
import raftPreVote from "../../specs/raft-pre-vote.ts";
import redisFailover from "../../specs/redis-failover.ts";
import redisLink from "../../specs/redis-link.ts";
import zab from "../../specs/zab.ts";
import zookeeper from "../../specs/zookeeper.ts";
import zookeeperDiskError from "../../specs/zookeeper-disk-error.ts";
import zookeeperElection from "../../specs/zookeeper-election.ts";
import zookeeperStartup from "../../specs/zookeeper-startup.ts";
import type { Spec } from "../../src/spec/define-spec.ts";
import type { ParameterValue } from "../../src/spec/parameters.ts";
import { expectAgreement } from "../support/agreement.ts";

type AnySpec = Pick<Spec, "name" | "resolve" | "instantiate">;

type Case = readonly [AnySpec, Readonly<Record<string, ParameterValue>>];

const cases: readonly Case[] = [
  [raft, { nodes: 2, requests: 1, restart: 1 }],
  [dqlite, { nodes: 2, requests: 1 }],
  [dqlite, { nodes: 2, snapshots: 0, restart: 0, writeError: 1, defect: "failed-write-kept" }],
  [dqlite, { nodes: 2, maxElections: 1, lostSegment: 1 }],
  [raftMembers, { nodes: 2, founders: 2, does: "remove-itself", writes: "late-asserting" }],
  [raftClients, { nodes: 2, maxElections: 1, retries: 1, partition: 1 }],
  [raftModules, { nodes: 2, maxElections: 1, readIndex: true, leaderWrites: true, checkQuorum: true }],
  [raftPreVote, { nodes: 2, forgets: true }],
  [redisFailover, { failovers: 2 }],
  [redisLink, {}],
  [etcdJoin, { joiners: 3 }],
  [etcdPreVote, {}],
  [etcdCheckQuorum, {}],
  [dqliteDemotion, {}],
  [raftDisruption, {}],
  [zab, { nodes: 2, restart: 1 }],
  [zabProtocol, { nodes: 2, maxRestarts: 1 }],
  [zookeeper, { restart: 0, disconnect: 0, version: "hole-in-memory" }],
  [zookeeper, { files: true, restart: 0, requests: 0 }],
  [zookeeperElection, { nodes: 2, epochs: 2, comparesEpochs: false }],
  [zookeeperDiskError, { permanent: true, turns: true }],
  [zookeeperStartup, { start: "always" }],
  [zab, { election: "fast", disconnect: 0 }],
  [raftMembers, { nodes: 2, founders: 1, does: "add", effective: "commit", crash: 1, operator: true }],
  [dqlite, { nodes: 2, defect: "no-barrier" }],
  [raft, { nodes: 2, requests: 1, partition: 1 }],
  [raftClients, { nodes: 2, retries: 1, partition: 1 }],
  [zab, { requests: 0, split: true, equalEpoch: "counted", giveUp: false }],
  [zab, { nodes: 2, restart: 1, unreduced: "forgetting", bug: "answer-before-write" }],
  [zab, { election: "coarse", requests: 0 }],
  [zab, { nodes: 2, election: "fast", restart: 1, lazy: true }],
  [zab, { nodes: 2, calm: true, lazy: true }],
];

test.each(cases.map(([spec, parameters]) => [spec.name, parameters, spec] as const))(
  "%s %j",
  { tags: "costly" },
  (_, parameters, spec) => {
    const model = spec.instantiate(spec.resolve(parameters));
    expect(expectAgreement(model, 8000).initial.length).toBeGreaterThan(0);
  },
);
