import { faultBudget, integer, type ParameterValues, text } from "dscheck";

export const raftParameters = {
  nodes: integer({ default: 3, min: 1, meaning: "servers" }),
  elections: integer({ default: 1, min: 1, meaning: "election timeouts" }),
  writes: integer({ default: 1, meaning: "writes of clients" }),
  reads: integer({ default: 0, meaning: "reads of clients" }),
  heartbeats: integer({ default: 0, meaning: "heartbeat timeouts" }),
};

/** The defaults let an exhaustive search finish. Under `--simulate`, every input of the driver has a budget. */
export const fullRaftParameters = {
  nodes: integer({ default: 3, min: 1, meaning: "members at the start, including learners" }),
  learners: integer({ default: 0, meaning: "how many of the nodes, from the last one, start as learners" }),
  spares: integer({ default: 1, meaning: "further nodes, which wait to be added if there are additions" }),
  without: text({ default: "", meaning: "inputs and properties to leave out, separated by commas" }),
  elections: integer({ default: 1, simulate: 12, min: 1, meaning: "election timeouts" }),
  writes: integer({ default: 1, simulate: 10, meaning: "writes of clients" }),
  reads: integer({ default: 0, simulate: 10, meaning: "reads of clients" }),
  heartbeats: integer({ default: 0, simulate: 20, meaning: "heartbeat timeouts" }),
  timers: integer({ default: 0, simulate: 8, meaning: "uses of each further input of the driver" }),
  snapshots: integer({ default: 0, simulate: 6, meaning: "snapshots that compact a log" }),
  additions: integer({ default: 0, simulate: 2, meaning: "requests to add or promote a node" }),
  removals: integer({ default: 0, simulate: 2, meaning: "requests to remove a member" }),
  transfers: integer({ default: 0, simulate: 2, meaning: "requests to transfer the leadership" }),
  progress: integer({ default: 0, simulate: 2, meaning: "tests that a write commits once faults stop" }),
  restart: faultBudget({ default: 0, simulate: 3, meaning: "restarts between two steps" }),
  disconnect: faultBudget({
    default: 0,
    simulate: 6,
    meaning: "connections that close and lose their messages",
  }),
  crashAfter: faultBudget({ default: 0, simulate: 2, meaning: "crashes inside a step, after a disk write" }),
  diskWrites: integer({
    default: 3,
    min: 1,
    max: 100,
    meaning: "crashAfter lets up to this many disk writes succeed",
  }),
};

export type BasicValues = ParameterValues<typeof raftParameters>;
export type FullValues = ParameterValues<typeof fullRaftParameters>;
