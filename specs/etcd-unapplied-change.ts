/**
 * etcd: a membership change takes effect when a server applies it, and a server applies entries in the background. So a
 * candidate can count votes among the voters of a configuration that it knows to be replaced.
 */
import { flag, integer } from "dscheck";
import { defineRaft } from "./raft/define.ts";
import { appliedChanges, waitForChanges } from "./raft/features/applied-changes.ts";

const parameters = {
  fixed: flag({ default: false, meaning: "a server applies all committed changes before it campaigns" }),
  addition: flag({ default: false, meaning: "one server starts outside the cluster, and may be added" }),
  removals: integer({ default: 2, max: 6, meaning: "number of removals that may start" }),
};

export default defineRaft({
  name: "etcd-unapplied-change",
  summary: "etcd: a candidate counts votes before it has applied a committed membership change",
  source: "etcd-io/etcd issue #7280",
  parameters,
  modules: ({ fixed, addition, removals }) => [
    appliedChanges(addition ? 1 : 0, removals),
    ...(fixed ? [waitForChanges] : []),
  ],
});
