/** Zab: a variant's `change`, which says how a system differs from the packaged Zab. See docs/protocols/ZAB.md. */
import type { Model, PerNode } from "dscheck";
import { Record, type RecordOf } from "immutable";
import { type WithServer, withSecondForms } from "../variant/with-server.ts";
import type { Variation } from "../zab.ts";
import { checkCountingRules } from "./counting-rules.ts";
import type { DeclaredEnsemble } from "./ensemble.ts";
import { type Rules, SERVERLESS } from "./protocol.ts";
import { type Message, type Node, Server, type ServerFields, type Zxid } from "./server.ts";

export type NoFields = { readonly [Name in never]: never };

/** A server with the extra fields `F`. */
export type ServerWith<F extends object> = RecordOf<ServerFields & F>;

/** The rules of protocol.ts, for servers with the extra fields `F`. */
export interface RulesWith<F extends object> extends Omit<Rules, "promised" | "committedFor" | "restarted"> {
  readonly promised: (me: ServerWith<F>, epoch: number) => ServerWith<F>;
  readonly committedFor: (me: ServerWith<F>, acked: Zxid) => Zxid;
  readonly restarted: (me: ServerWith<F>) => ServerWith<F>;
}

/** The rules, and the second forms of those that get no server. */
type Replaceable<F extends object> = RulesWith<F> &
  WithServer<RulesWith<F>, (typeof SERVERLESS)[number], ServerWith<F>>;

/** The variables and functions from which a variant builds its own actions and properties. */
export interface EnsembleWith<F extends object>
  extends Pick<DeclaredEnsemble, "nodes" | "net" | "leave" | "resign"> {
  /** The servers' records. Read one with `s.get(server, i)`. */
  readonly server: PerNode<Node, ServerWith<F>>;
  /** The final rules, with those of the change. */
  readonly rules: RulesWith<F>;
}

export interface Change<F extends object = NoFields> {
  /**
   * Numbers the servers from 1, so that rules can distinguish them with `Number(id)`. The search then has no symmetry,
   * and the properties use the variant's `isQuorum` instead of majorities.
   */
  readonly orderedIds?: boolean;
  /** Extra server fields, with their initial values. */
  readonly fields?: F;
  /** The extra fields that survive a restart. The others get their initial values again. */
  readonly persistent?: readonly (keyof NoInfer<F> & string)[];
  /** Returns the rules to replace, given the unchanged rules. */
  readonly rules?: (rules: Replaceable<NoInfer<F>>) => Partial<Replaceable<NoInfer<F>>>;
  /**
   * Updates a server that has handled a message. It is not called if the server left, resigned or found an error.
   * `before` is the server before the message.
   */
  readonly afterMessage?: (
    me: ServerWith<NoInfer<F>>,
    before: ServerWith<NoInfer<F>>,
    message: Message,
  ) => ServerWith<NoInfer<F>>;
  /** Declares the variant's own variables, actions and properties. `zab` has the servers, the network and the rules. */
  readonly declare?: (m: Model, zab: EnsembleWith<NoInfer<F>>) => void;
}

const KEYS = ["fields", "persistent", "rules", "afterMessage", "declare", "orderedIds"];

/** Validates a change, and returns it in the form that zab.ts takes. `name` is the variant's name. */
export function variationOf(name: string, change: Change): Variation {
  const { fields = {}, persistent = [], afterMessage, declare, orderedIds = false } = change;
  expectKnown(`${name}: \`change\` has the key`, Object.keys(change), KEYS);
  expectKnown(`${name} has the persistent field`, persistent, Object.keys(fields));
  if (typeof orderedIds !== "boolean")
    throw new Error(`${name}: \`orderedIds\` must be true or false, got ${typeof orderedIds}`);
  const taken = Object.keys(fields).find((field) => Server().has(field));
  if (taken !== undefined)
    throw new Error(`${name} adds the field ${taken}, which every server already has; rename it`);
  const Extended = Record({ ...Server().toObject(), ...fields }, "Server");
  return {
    initial: Extended(),
    orderedIds,
    extended: (rules) => withLostFields(change, rules),
    rules: (rules) => changedRules(name, change, rules),
    ...(afterMessage && { afterMessage }),
    ...(declare && { declare: (m, zab) => m.ownNames(() => declare(m, zab)) }),
  };
}

/** Returns the rules with a restart that also resets the extra fields which are not persistent. */
function withLostFields(change: Change, rules: Rules): Rules {
  const persistent: readonly string[] = change.persistent ?? [];
  const lost = Object.fromEntries(
    Object.entries(change.fields ?? {}).filter(([field]) => !persistent.includes(field)),
  );
  return { ...rules, restarted: (me) => rules.restarted(me).merge(lost) };
}

function changedRules(name: string, change: Change, rules: Rules): Partial<Rules> {
  if (change.rules === undefined) return {};
  const old = withSecondForms(rules, SERVERLESS);
  const replaced = typeof change.rules === "function" ? change.rules(old) : null;
  if (typeof replaced !== "object" || replaced === null)
    throw new Error(
      `${name}: \`rules\` must be a function that returns an object, as in rules: () => ({ commitsAll: false })`,
    );
  expectKnown(`${name} replaces the rule`, Object.keys(replaced), Object.getOwnPropertyNames(old));
  checkRuleValues(name, replaced, old);
  if (change.orderedIds !== true) checkCountingRules(name, replaced);
  return replaced;
}

/** Refuses values that the protocol would misread. For example, it would take a function for `true`. */
function checkRuleValues(name: string, replaced: Partial<Rules>, rules: Rules): void {
  for (const [rule, given] of Object.entries(replaced)) {
    const wanted = typeof Reflect.get(rules, rule);
    if (typeof given !== wanted)
      throw new Error(
        `${name}: the rule ${rule} must have the type ${wanted}, got ${typeof given}; see zab/protocol.ts`,
      );
  }
  expectKnown(`${name} sets equalEpoch to`, [replaced.equalEpoch ?? []].flat(), [
    "strict",
    "uncounted",
    "counted",
  ]);
  expectKnown(`${name} lists the write`, replaced.writes?.flat() ?? [], ["history", "epoch", "answer"]);
}

/** Throws if a name in `given` is not in `known`. A misspelt name would leave Zab unchanged, and the check would pass. */
export function expectKnown(start: string, given: readonly string[], known: readonly string[]): void {
  const unknown = given.find((one) => !known.includes(one));
  if (unknown !== undefined)
    throw new Error(`${start} ${unknown}, which is unknown; use one of: ${known.join(", ")}`);
}
