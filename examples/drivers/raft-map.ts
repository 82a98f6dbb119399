/**
 * Takes the traces of the packaged Raft specs on a real Raft library: `dscheck drive TRACE --map raft-map.ts`.
 * It needs the inputs, view and outputs that docs/real-code/DRIVERS.md lists for Raft. Each message also needs a `term`, and
 * an append needs its `entries`, in the form of `log`. Add the library's names for its message types to TYPES.
 */
import { type Cluster, defineDriveMap, type RealMessage, type ScriptStep } from "dscheck";

interface Entry {
  readonly term: number;
  readonly value: number | null;
}

interface View {
  readonly term: number;
  readonly role: string;
  readonly log: readonly Entry[];
  readonly commit: number;
}

/** The answer to a read, or to the input "read-disk". */
interface Output {
  readonly index?: number;
  readonly first?: number;
  readonly entries?: readonly Entry[];
  readonly loadError?: string;
}

interface SpecMessage {
  readonly type: string;
  readonly from: string;
  readonly to: string;
  readonly term: number;
  readonly entries?: readonly { readonly isNoOp?: boolean }[];
}

type Raft = Cluster<View, Output>;
type Step = ScriptStep<SpecMessage>;

/** The libraries' names for the spec's messages. */
const TYPES: Readonly<Record<string, readonly string[]>> = {
  RequestVote: ["MsgVote", "MsgRequestVote", "RequestVote"],
  RequestVoteResponse: ["MsgVoteResp", "MsgRequestVoteResponse", "RequestVoteResult"],
  AppendEntries: ["MsgApp", "MsgAppend", "AppendEntries"],
  AppendEntriesResponse: ["MsgAppResp", "MsgAppendResponse", "AppendEntriesResult"],
  Confirm: ["MsgHeartbeat"],
  ConfirmResponse: ["MsgHeartbeatResp", "MsgHeartbeatResponse"],
};

/** How often a link is helped along before the replay gives up. */
const HELPING_STEPS_MAX = 6;

/** Returns the messages in flight that have the type, link and term of a message of the spec. */
function candidates(raft: Raft, { type, from, to, term }: SpecMessage): RealMessage[] {
  // The spec starts in term 0, and some libraries in term 1.
  const realTerm = term + raft.steps[0].before.term;
  return raft.inFlight.filter(
    (real) =>
      TYPES[type].includes(real.type) && real.from === from && real.to === to && real.term === realTerm,
  );
}

/** Delivers the newest message that fits. */
function deliver(raft: Raft, { received: [{ message }] }: Step): void {
  const real = candidates(raft, message).at(-1);
  if (real === undefined)
    raft.cannotFollow(`${message.from} has sent no ${TYPES[message.type].join(" or ")} to ${message.to}`);
  raft.deliver(real);
}

/** Delivers entries. A library may first probe the follower, or wait for a heartbeat, so this link is helped along. */
function append(raft: Raft, { received: [{ message }] }: Step): void {
  const { from, to, entries = [] } = message;
  const commands = entries.filter(({ isNoOp }) => isNoOp !== true).length;
  const fits = (real: RealMessage): boolean =>
    ((real.entries ?? []) as Entry[]).filter(({ value }) => value !== null).length >= commands;
  for (let helped = 0; helped <= HELPING_STEPS_MAX; helped++) {
    const sent = candidates(raft, message);
    const real = sent.find(fits);
    if (real !== undefined) return raft.deliver(real);
    const [next] = [
      ...sent,
      ...candidates(raft, { ...message, type: "AppendEntriesResponse", from: to, to: from }),
    ];
    if (next === undefined || helped === 0) raft.input(from, "heartbeat");
    else raft.deliver(next);
  }
  raft.cannotFollow(`${from} does not send these entries to ${to}`);
}

const terms = (log: readonly Entry[]): string => `[${log.map(({ term }) => term).join(", ")}]`;

export default defineDriveMap<View, Output, SpecMessage>({
  actions: {
    Timeout: "timeout",
    Restart: "restart",
    LosePower: "restart",
    TakeSnapshot: "start-snapshot",
    SnapshotDone: "finish-snapshot",
    ClientRequest: (raft, { node, step }) => void raft.input(node!, "propose", step),
    Read: (raft, { node, step }) => void raft.input(node!, "read", step),
    HandleRequestVote: deliver,
    HandleRequestVoteResponse: deliver,
    HandleAppendEntries: append,
    HandleAppendEntriesResponse: deliver,
    HandleConfirm: deliver,
    HandleConfirmResponse: deliver,
    BecomeLeader: null,
    AdvanceCommit: null,
    AnswerRead: null,
  },
  properties: {
    ElectionSafety({ steps }) {
      const { node, after } = steps.at(-1)!;
      const other = steps.find(
        (one) => one.node !== node && one.after.role === "leader" && one.after.term === after.term,
      );
      return after.role === "leader" && other
        ? `${other.node} and ${node} both led term ${after.term}`
        : null;
    },
    LeaderCompleteness({ steps }) {
      const { node, after } = steps.at(-1)!;
      if (after.role !== "leader") return null;
      for (const { node: other, after: earlier } of steps.filter((one) => one.after.term < after.term)) {
        const lost = earlier.log
          .slice(0, earlier.commit)
          .findIndex(({ term, value }, at) => term !== after.log[at]?.term || value !== after.log[at].value);
        if (lost >= 0)
          return `${node} leads term ${after.term} without entry ${lost + 1}, which ${other} committed in term ${earlier.term}`;
      }
      return null;
    },
    LeaderCommitsOwnTerm({ steps }) {
      const { node, before, after } = steps.at(-1)!;
      // An entry of the library itself, such as the initial configuration, does not count.
      const entry = after.log[after.commit - 1];
      return after.role === "leader" &&
        after.commit > before.commit &&
        entry.value !== null &&
        entry.term !== after.term
        ? `${node}, the leader of term ${after.term}, committed an entry of term ${entry.term}`
        : null;
    },
    NoStaleRead({ steps }) {
      const { node, outputs } = steps.at(-1)!;
      const began = steps.findLastIndex((one) => one.node === node && one.input === "read");
      const writes = steps.slice(0, began).map(({ after }) => after.log.slice(0, after.commit));
      const mustSee = Math.max(
        0,
        ...writes.map((log) => log.findLastIndex(({ value }) => value !== null) + 1),
      );
      const stale = outputs.find(({ index }) => index! < mustSee);
      return stale
        ? `${node} answered a read at index ${stale.index}, but index ${mustSee} was committed before the read began`
        : null;
    },
    DiskIsMemory(raft, isEnd) {
      for (const node of isEnd ? raft.nodes : []) {
        const [{ first = 1, entries = [], loadError }] = raft.input(node, "read-disk");
        if (loadError !== undefined) return `${node} cannot load its disk: ${loadError}`;
        const [memory, disk] = [terms(raft.view(node).log.slice(first - 1)), terms(entries)];
        if (memory !== disk)
          return `from index ${first}, the log of ${node} has the terms ${memory} in memory, but ${disk} on disk`;
      }
      return null;
    },
  },
});
