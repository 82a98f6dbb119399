/**
 * Client sessions (Ongaro's dissertation, section 6.3): each command has a client and a serial number, and the state
 * machine executes it once, even if the log contains it several times. The session table is part of the state machine
 * and of its snapshots.
 *
 * Every client has a session from the start, and at most one outstanding command. A leader ends a session by appending
 * a special log entry. After applying that entry, the state machine rejects the session's commands. A server applies an
 * entry in the step in which it learns of the commit.
 */
import { type Model, type ModelValue, type State, type Value, value } from "dscheck";
import { List, Map, Record } from "immutable";
import { decide, seesServer } from "../../variant/with-server.ts";
import { revealed } from "../compacted.ts";
import { COUNTER } from "../counter.ts";
import { type AnyFeature, allReductions, feature, type RulesWith, type ServerWith } from "../feature.ts";
import { withEntry } from "../protocol.ts";
import { packaged } from "../rule-view.ts";
import type { Entry, Node } from "../server.ts";

/** The id of a client. */
type Client = ModelValue<"client">;
/** A client's command. */
type Command = Value<{
  /** The client that issued the command. */
  readonly client: Client;
  /** The number of the command among those of its client, from 1. */
  readonly serial: number;
}>;
/** The serial number of the client's last executed command, or "expired". */
type Session = number | "expired";
type Content = { readonly command?: Command; readonly expires?: Client };

const Machine = Record(
  {
    /** The index of the last applied entry. */
    lastApplied: 0,
    /** Each client's session. A client that is missing has the session 0. */
    sessions: Map<Client, Session>(),
    /** The executed commands, in their order. */
    executed: List<Command>(),
  },
  "StateMachine",
);
/** A state machine, as an immutable record. */
type MachineRecord = ReturnType<typeof Machine>;

/** Switch this module on with `sessions=true`. */
export interface Sessions {
  readonly fields: {
    /** The server's state machine. */
    readonly machine: MachineRecord;
  };
  readonly rules: {
    /** Returns whether the state machine executes a command with this serial number, given its client's session. */
    readonly executes: (session: Session, serial: number) => boolean;
    /** Returns the state machine that a server loads from a snapshot of `machine`. */
    readonly restored: (machine: MachineRecord) => MachineRecord;
  };
}

const contentOf = (entry: Entry): Content & { readonly term?: number } =>
  typeof entry === "number" ? {} : entry;

type Me = ServerWith<Sessions>;

function applied(before: MachineRecord, entry: Entry, me: Me, rules: RulesWith<Sessions>): MachineRecord {
  const machine = before.set("lastApplied", before.lastApplied + 1);
  const { command, expires } = contentOf(entry);
  const { sessions, executed } = machine;
  const deciding = seesServer(rules, "executes") ? me.set("machine", before) : me;
  if (expires !== undefined) return machine.set("sessions", sessions.set(expires, "expired"));
  if (
    command === undefined ||
    !decide(rules, "executes", deciding, sessions.get(command.client, 0), command.serial)
  )
    return machine;
  return machine.merge({
    sessions: sessions.set(command.client, command.serial),
    executed: executed.push(command),
  });
}

/** Returns the state machine `from`, after it has applied the log of `me` up to `index`. */
function appliedUpTo(me: Me, index: number, from: MachineRecord, rules: RulesWith<Sessions>): MachineRecord {
  return revealed(me.log)
    .slice(from.lastApplied, index)
    .reduce((made, entry) => applied(made, entry, me, rules), from);
}

/** Returns the state machine that these rules make of the first `index` entries of a server's log, without a snapshot. */
export const machineFromLog = (me: Me, index: number, rules: RulesWith<Sessions>): MachineRecord =>
  appliedUpTo(me, index, Machine(), packaged(rules));

export function declareSessions(
  m: Model,
  counts: {
    readonly clients: number;
    readonly resends: number;
    readonly expiries: number;
    readonly linearizable?: boolean;
  },
): AnyFeature {
  const clients = m.scalarset("client", counts.clients);
  m.limit("clients", counts.clients);
  /** Per client: the serial number of its last issued command, and (`answered`) of its last committed command. */
  const issued = m.cell("issued", Map<Client, number>());
  const answered = m.cell("answered", Map<Client, number>());
  const ops = counts.linearizable ? m.linearizable("LinearizableCommands", COUNTER) : null;

  /** The leader that first commits a command answers it. It refuses the command if the session has expired. */
  const respond = (s: State, command: Command, { executed }: MachineRecord): State => {
    if (ops === null || s.get(answered).get(command.client, 0) >= command.serial) return s;
    const count = executed.indexOf(command) + 1;
    return count === 0 ? ops.fails(s, command.client) : ops.returns(s, command.client, count);
  };

  return feature<Sessions>({
    name: "sessions",
    simplifies: {
      "fixed sessions": "Every client has a session from the start, and at most one open command.",
    },
    fields: { machine: Machine() },
    ownRules: () => ({
      executes: (session, serial) => session !== "expired" && serial > session,
      restored: (machine) => machine,
    }),
    settles: (me, { rules }) => {
      // A snapshot holds the state machine. The model rebuilds it from the compacted entries.
      const offset = rules.offset(me);
      const start =
        me.machine.lastApplied < offset
          ? decide(rules, "restored", me, machineFromLog(me, offset, rules))
          : me.machine;
      return me.set("machine", appliedUpTo(me, me.commitIndex, start, rules));
    },
    committed: (s, _, entry, leader) => {
      const { command } = contentOf(entry);
      if (command === undefined) return s;
      return (leader ? respond(s, command, leader.machine) : s).update(answered, (all) =>
        all.update(command.client, 0, (last) => Math.max(last, command.serial)),
      );
    },
    // All reductions stay sound, because no rule of the protocol reads the state machine.
    keeps: allReductions(),
    declare(_, { nodes, server, requests, rules, become }) {
      const resends = m.budget("resends", counts.resends);
      const expiries = m.budget("expiries", counts.expiries);
      // Without a budget, no action tries to spend it.
      if (counts.expiries === 0) m.limit("expiries", 0);
      const two = { i: nodes, client: clients };
      const accepts = (s: State, i: Node): boolean =>
        s.get(server, i).role === "leader" && rules.mayAppend(s.get(server, i));
      const append = (s: State, i: Node, content: Content): State => {
        const me = s.get(server, i);
        return become(s, i, withEntry(me, value({ term: me.currentTerm, ...content })));
      };

      // A client sends leader i its next command.
      m.action("Submit", two, (s, { i, client }) => {
        if (!accepts(s, i)) return;
        const serial = s.get(issued).get(client, 0) + 1;
        if (s.get(answered).get(client, 0) < serial - 1) return;
        const next = s.spend(requests).update(issued, (all) => all.set(client, serial));
        return append(ops?.call(next, client, "increment") ?? next, i, {
          command: value({ client, serial }),
        });
      });

      // A client retries one of its commands at leader i. Retries may arrive late, so it can be any earlier command.
      m.action(
        "Resubmit",
        two,
        {
          serial: (s, { client }) => Array.from({ length: s.get(issued).get(client, 0) }, (_, at) => at + 1),
        },
        (s, { i, client, serial }) =>
          accepts(s, i) && append(s.spend(resends), i, { command: value({ client, serial }) }),
      );

      if (counts.expiries > 0)
        m.action(
          "ExpireSession",
          two,
          (s, { i, client }) => accepts(s, i) && append(s.spend(expiries), i, { expires: client }),
        );

      m.invariant(
        "ExecutedOnce",
        { i: nodes },
        (s, { i }) => {
          const { executed } = s.get(server, i).machine;
          return executed.toSet().size === executed.size;
        },
        {
          premise: (s, { i }) => !s.get(server, i).machine.executed.isEmpty(),
          meaning: "no state machine executes a command twice",
        },
      );

      m.invariant(
        "SessionsAgree",
        { i: nodes, j: nodes },
        (s, { i, j }) => {
          const [ours, theirs] = [s.get(server, i).machine, s.get(server, j).machine];
          return ours.lastApplied !== theirs.lastApplied || ours.equals(theirs);
        },
        { meaning: "servers that have applied the same number of entries have the same sessions and data" },
      );
    },
  });
}
