/**
 * The map for logs that have only the trace events of go.etcd.io/raft/v3 (state_trace.go), such as its tla/example.ndjson.
 * These logs do not say when the application saves and sends, so one Ready step does both. map.ts adds those events.
 */
import { defineMap, type EventRule, type ShownState } from "dscheck";
import type { Message } from "../../specs/systems/etcd-raft/node.ts";
import type spec from "../../specs/systems/etcd-raft.ts";

export interface TracingEvent {
  readonly name: string;
  readonly nid: string;
  readonly state: { readonly term: number; readonly vote: string; readonly commit: number };
  readonly role: keyof typeof ROLES;
  /** The index of the last log entry. */
  readonly log: number;
  readonly conf: readonly [incoming: string[], outgoing: string[]];
  readonly msg?: Omit<Message, "from" | "to" | "entries"> & { from: string; to: string; entries: number };
  readonly prop?: { readonly cc?: { newconf?: string[]; changes?: { nid: string; action: string }[] } };
  /** Only the application's events have this field. */
  readonly index?: number;
}

/** A logger may put the event into a field `event`, as in tla/example.ndjson. */
export interface Line {
  readonly event: TracingEvent;
}

export type AnyLine = Line | TracingEvent;

export function eventOf(line: AnyLine): TracingEvent {
  const event = (
    "event" in line && typeof line.event === "object" ? line.event : line
  ) as TracingEvent | null;
  if (typeof event?.name !== "string")
    throw new Error('expected a TracingEvent, but the line has no field "name" or "event.name"');
  return event;
}

type Rule = EventRule<typeof spec, AnyLine>;
type State = ShownState<typeof spec>;

const ROLES = { StateFollower: "follower", StateCandidate: "candidate", StateLeader: "leader" } as const;

const id = (nid: string): string => `n${nid}`;
export const self = (line: AnyLine) => ({ i: id(eventOf(line).nid) });
/** Returns `shown` as the value of a per-node variable at the node that wrote the line. */
export const mine = <T>(line: AnyLine, shown: T) => ({ [self(line).i]: shown });

export const stored = (line: AnyLine) => {
  const { state, log } = eventOf(line);
  return {
    currentTerm: state.term,
    votedFor: state.vote === "0" ? null : id(state.vote),
    commitIndex: state.commit,
    log: { size: log },
  };
};

const memory = (line: AnyLine): State => ({
  server: mine(line, { ...stored(line), role: ROLES[eventOf(line).role] }),
  library: mine(line, { voters: eventOf(line).conf[0].map(id) }),
});

const newVoters = (line: AnyLine): string[] => (eventOf(line).prop?.cc?.newconf ?? []).map(id);
const configuration = (line: AnyLine): State => ({ library: mine(line, { voters: newVoters(line) }) });

function message(line: AnyLine) {
  const { type, from, to, term, index, logTerm, entries, commit, reject } = eventOf(line).msg!;
  const fields = {
    type,
    from: id(from),
    to: id(to),
    term,
    index,
    entries: { size: entries },
    commit,
    reject,
  };
  // In a refusal logTerm is a hint, which the spec does not have.
  return reject ? fields : { ...fields, logTerm };
}

const queued = (line: AnyLine): State => ({
  outbox: mine(line, { has: { [message(line).to]: { has: message(line) } } }),
});
const link = (line: AnyLine) => ({ ...self(line), j: message(line).to });

/** The library writes this line before it handles the message. */
const receive = (action: string): Rule => ({ action, message, before: memory });
/** An earlier line already stands for the step that created the message, so this line only shows state. */
const answer: Rule = { state: (line) => ({ ...memory(line), ...queued(line) }) };
const applyChange: Rule = { action: "ApplyChange", arguments: self, before: memory, after: configuration };

const proposeChange = (change: string): Rule => ({
  action: "ProposeChange",
  arguments: (line) => ({ ...self(line), j: id(eventOf(line).prop!.cc!.changes![0]!.nid), change }),
  before: memory,
});

/** Returns the kind of a line. The library uses some event names for several purposes, so the name is not enough. */
function kind(line: AnyLine): string {
  const { name, msg, state, log, conf, prop } = eventOf(line);
  if (msg !== undefined) return `${name.startsWith("Send") ? "Send" : "Receive"} ${msg.type}`;
  if (name === "ChangeConf") return `ChangeConf ${prop!.cc!.changes!.map(({ action }) => action).join()}`;
  if (name === "BecomeFollower" && state.term === 1 && log === 0) return "Bootstrapping";
  if (name !== "ApplyConfChange") return name;
  if (state.term === 1 && conf[0].length < log)
    return newVoters(line).length < log ? "Founder" : "Last founder";
  return conf[0].length === 0 ? "First configuration" : name;
}

export default defineMap<typeof spec, AnyLine>({
  // A budget above 0 counts as unlimited when a log is checked.
  parameters: {
    founders: 0,
    proposals: 1,
    heartbeats: 1,
    changes: 1,
    snapshots: 1,
    batching: true,
    atomicReady: true,
  },
  kind,
  machine: (line) => eventOf(line).nid,
  unseen: [],
  events: {
    // Logged before the hard state is read, so the term is 0 and the commit index is the snapshot's index.
    InitState: {
      action: "Restart",
      arguments: self,
      before: (line) => ({
        disk: mine(line, { log: { size: eventOf(line).log }, snapshot: eventOf(line).state.commit }),
      }),
    },
    Bootstrapping: "ignore",
    // Bootstrap writes a line for each founder; so does a node that applies the founding entries after a restart.
    Founder: [{ state: (line) => ({ server: mine(line, { currentTerm: 0 }) }) }, applyChange],
    "Last founder": [
      { action: "Bootstrap", arguments: (line) => ({ ...self(line), peers: newVoters(line) }) },
      applyChange,
    ],
    // Caused by a restart or a snapshot (both have their own lines), or by applying the first entry.
    "First configuration": [{ state: configuration }, applyChange],
    ApplyConfChange: applyChange,
    "ChangeConf AddNewServer": proposeChange("add"),
    "ChangeConf RemoveServer": proposeChange("remove"),

    BecomeCandidate: { action: "Campaign", arguments: self, after: memory },
    BecomeLeader: { state: memory },
    // Logged in the middle of a step: vote, log and commit index may still change.
    BecomeFollower: {
      state: (line) => ({ server: mine(line, { currentTerm: eventOf(line).state.term, role: "follower" }) }),
    },
    Replicate: { action: "Propose", arguments: self, before: memory },
    Commit: { state: memory },
    Ready: { action: "Ready", arguments: self, before: memory },

    "Send MsgApp": {
      action: "SendAppend",
      arguments: (line) => {
        const { index, entries } = message(line);
        return { ...link(line), index, last: index + entries.size };
      },
      before: memory,
      after: queued,
    },
    "Send MsgHeartbeat": { action: "SendHeartbeat", arguments: link, before: memory, after: queued },
    "Send MsgSnap": { action: "SendSnapshot", arguments: link, before: memory, after: queued },
    "Send MsgVote": answer,
    // Logged before the vote is set.
    "Send MsgVoteResp": {
      state: (line) => {
        const { votedFor: _, ...rest } = stored(line);
        return { ...queued(line), server: mine(line, { ...rest, role: ROLES[eventOf(line).role] }) };
      },
    },
    "Send MsgAppResp": answer,
    "Send MsgHeartbeatResp": answer,

    "Receive MsgVote": receive("HandleMsgVote"),
    "Receive MsgVoteResp": receive("HandleMsgVoteResp"),
    "Receive MsgApp": receive("HandleMsgApp"),
    "Receive MsgAppResp": receive("HandleMsgAppResp"),
    "Receive MsgHeartbeat": receive("HandleMsgHeartbeat"),
    "Receive MsgHeartbeatResp": receive("HandleMsgHeartbeatResp"),
    "Receive MsgSnap": receive("HandleMsgSnap"),
  },
});
