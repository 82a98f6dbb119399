/** The corrections of engine 14. Each looks for its construct in the stored model and in the spec's code. */
import { keyName, type ParsedModule, propertyName } from "../../../sanitizer/lint/parsed-module.ts";
import { isFunction, type NodeOf, type SyntaxNode } from "../../../sanitizer/lint/syntax.ts";
import type { Correction, Evidence } from "./evidence.ts";
import { mayCompareIdSets } from "./id-set-flow.ts";

export const OF_ENGINE_14: readonly Correction[] = [
  { subject: "a spec's own faults at a crashed, paused or partitioned node", affects: hindersOwnFault },
  { subject: "a variant's own restarts in the Raft modules", affects: hasOwnRestartInRaft },
  { subject: "the healing of overlapping one-way partitions", affects: hasOverlappingCuts },
  { subject: "restarts of the clients of m.linearizable", affects: restartsClients },
  { subject: "comparisons of sets of ids", affects: ({ module }) => mayCompareIdSets(module) },
  { subject: "arrange with m.startAfter", affects: startsAfterArranging },
  { subject: "sort() of ordered ids", affects: sortsIdsByName },
  { subject: "networks and m.linearizable in a refinement", affects: refinesNetworkOrOperations },
  { subject: "the data that a driver receives", affects: ({ module }) => calls(module, /^implementation$/) },
  { subject: "the text of ToJson", affects: convertsToOtherJson },
  { subject: "false violations", affects: mayHaveFalseViolation },
];

/** The variables and actions of built-in faults. A name that the spec has taken gets the suffix " fault". */
const HINDERING = /^(down|paused|cut|sides)( fault)*$/;
const RESTARTING = /^(Restart|LoseDisk|LosePower|Corrupt)( fault)*$/;

const NODE_FAULTS = ["crash", "restart", "amnesia", "corruption", "clock-jump"];

/** An action with the option `fault`. A field is null if the spec computes it. */
interface OwnFault {
  readonly action: string | null;
  readonly kind: string | null;
}

function hindersOwnFault(evidence: Evidence): boolean {
  const { search, module } = evidence;
  if (!search.model.variables.some(([name, role]) => role === "cell" && HINDERING.test(name))) return false;
  const outcomes = callsOf(module, /^asFault$/).flatMap((call) => call.arguments.map(literalOf));
  return ownNodeFaults(evidence).length > 0 || outcomes.some(mayBeNodeFault);
}

/** The modules now ask `m.hasFaultAction`. Without `declareModules`, a budget `restart` already gave the same answer. */
function hasOwnRestartInRaft(evidence: Evidence): boolean {
  const { search, module } = evidence;
  const knewRestarts = search.model.limits.includes("restart") && !module.text.includes("declareModules");
  const isNew = ({ action, kind }: OwnFault): boolean =>
    !(knewRestarts && action === "Restart" && kind === "restart");
  return calls(module, /^hasFaultAction$/) && ownNodeFaults(evidence).some(isNew);
}

/** A budget in the spec's code is not seen here. Such a search restarts when it loads, because its model has a new action. */
function hasOverlappingCuts({ words }: Evidence): boolean {
  return words.some((word) => Number(/\boneWayPartition=(\d+)/.exec(word)?.[1]) > 1);
}

/** The text has changed for ToJsonObject, and for the data of a JSON file. */
function convertsToOtherJson({ tla }: Evidence): boolean {
  return tla !== null && (/ToJsonObject/.test(tla) || (/ToJson/.test(tla) && /JsonDeserialize/.test(tla)));
}

function restartsClients(evidence: Evidence): boolean {
  const hasBuiltIn = evidence.search.model.actions.some((name) => RESTARTING.test(name));
  return hasMonitor(evidence) && (hasBuiltIn || ownNodeFaults(evidence).length > 0);
}

function startsAfterArranging({ module }: Evidence): boolean {
  const mayArrange = (make: SyntaxNode): boolean => !isFunction(make) || make.params.length > 1;
  const makers = callsOf(module, /^initial$/).flatMap((call) => call.arguments);
  return calls(module, /^startAfter$/) && makers.some(mayArrange);
}

/** The default names n1 to n9 sort like their numbers. But a variable may hold a list of names, so only a literal is safe. */
function sortsIdsByName({ module }: Evidence): boolean {
  const sizes = callsOf(module, /^orderedIds$/).flatMap((call) => call.arguments.slice(1).map(literalOf));
  const sorts = callsOf(module, /^(sort|toSorted)$/);
  return (
    sizes.some((size) => size === null || Number(size) > 9) &&
    sorts.some((call) => call.arguments.length === 0)
  );
}

function refinesNetworkOrOperations({ words, module }: Evidence): boolean {
  return words.includes("--refines") && calls(module, /^(mailbox|unignored|sent|linearizable)$/);
}

/** A checkpoint keeps its violations and errors. Those of `m.linearizable`, `--refines`, Raft and Zab could be false. */
function mayHaveFalseViolation(evidence: Evidence): boolean {
  const { model, tables } = evidence.search;
  const violated = model.checks.filter(
    ([kind], at) => (kind === "invariant" || kind === "step") && tables["found by check"][at] !== 0,
  );
  if (!hasMonitor(evidence) && !evidence.words.includes("--refines"))
    return evidence.tla === null && violated.some(([, name]) => /^(Commit|Delivered)Monotonic$/.test(name));
  return (
    violated.length > 0 || [...tables["check threw"], ...tables["action threw"]].some((depth) => depth !== 0)
  );
}

/** `m.linearizable` declares a history and an invariant with one name. */
function hasMonitor({ search: { model } }: Evidence): boolean {
  return model.variables.some(
    ([name, role]) => role === "history" && model.checks.some(([, check]) => check === name),
  );
}

/** Returns the spec's actions that may be faults of a node, except those that the stored model lacks. */
function ownNodeFaults({ search: { model }, module }: Evidence): OwnFault[] {
  return module.nodes
    .filter((node) => node.type === "Property")
    .filter(({ key, computed }) => keyName(key, computed) === "fault")
    .map((option) => ownFaultOf(module, option))
    .filter(
      ({ action, kind }) => mayBeNodeFault(kind) && (action === null || model.actions.includes(action)),
    );
}

function ownFaultOf(module: ParsedModule, option: NodeOf<"Property">): OwnFault {
  const [, call] = module.ancestorsOf(option);
  const isDeclaration =
    call.type === "CallExpression" && /^(action|receive)$/.test(propertyName(call.callee) ?? "");
  const action = isDeclaration ? literalOf(call.arguments[0]) : null;
  const kind = literalOf(option.value);
  // A fault without a kind is a restart if it has the name of the built-in one.
  const isByName = (kind === "true" || kind === "other") && (action === null || action === "Restart");
  return isByName ? { action: "Restart", kind: "restart" } : { action, kind };
}

function mayBeNodeFault(kind: string | null): boolean {
  return kind === null || NODE_FAULTS.includes(kind);
}

function literalOf(node: SyntaxNode): string | null {
  return keyName(node, true);
}

function calls(module: ParsedModule, method: RegExp): boolean {
  return callsOf(module, method).length > 0;
}

function callsOf(module: ParsedModule, method: RegExp): NodeOf<"CallExpression">[] {
  return module.nodes
    .filter((node) => node.type === "CallExpression")
    .filter(({ callee }) => method.test(propertyName(callee) ?? ""));
}
