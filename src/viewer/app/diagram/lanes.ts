/**
 * Chooses the lanes of a trace and computes their contents. Each node gets a lane, as does each relevant shared
 * variable; one more lane takes all other steps. The role of a node is guessed from the values of its fields.
 */

import type { Itf, TraceStep } from "../../../engine/step/trace.ts";
import { changesOf, isSetChange, itemTexts, type StateChange } from "../../../report/changes.ts";
import type { PageHeader, ShownFailure } from "../../../report/formats/page-data.ts";
import { format, isPartOf, recordFields } from "../../../report/itf.ts";
import { networksIn } from "../../../report/messages.ts";
import { entriesByNode } from "../../../report/node-table.ts";

export interface Lane {
  readonly name: string;
  /** A `variable` lane shows a variable that belongs to no node. The `outside` lane takes all remaining steps. */
  readonly kind: "node" | "variable" | "outside";
}

/** The maximum number of variable lanes. More would leave too little room for the nodes. */
const VARIABLES_MAX = 4;

/**
 * Returns the shared variables that get a lane: those that changed and mattered to the failure. If there are too many,
 * the variables that the failure read are preferred, and then the variables that its latest causes changed. If the
 * causes are unknown, any `cell` variable that changed qualifies.
 */
export function sharedVariables(
  steps: readonly TraceStep[],
  { declared }: PageHeader,
  failure: ShownFailure | null,
): string[] {
  const networks = networksIn(steps);
  const shared = declared.variables.filter(
    ({ name, owners }) => owners.length === 0 && !networks.includes(name),
  );
  const cells = shared.filter(({ role }) => role === "cell").map(({ name }) => name);
  const hasChanged = (name: string): boolean =>
    steps.some(({ state }, at) => at > 0 && state[name] !== steps[at - 1].state[name]);
  const paths = [...(failure?.reads ?? []), ...(failure?.causes ?? [])].map(({ what }) => what);
  const rank = (name: string): number => paths.findIndex((what) => isPartOf(what, name));
  const mattered = shared
    .filter(({ name, role }) => role !== "budget" && rank(name) >= 0)
    .map(({ name }) => name)
    .sort((a, b) => rank(a) - rank(b));
  const chosen = (failure?.causes === undefined ? cells : mattered)
    .filter(hasChanged)
    .slice(0, VARIABLES_MAX);
  return shared.map(({ name }) => name).filter((name) => chosen.includes(name));
}

/** Summarizes how a step changed a variable; null if it did not. Returns the whole value for the initial state. */
export function valueChange(name: string, before: TraceStep | null, after: TraceStep): string | null {
  const [was, is] = [before?.state[name], after.state[name]];
  if (is === undefined || was === is) return null;
  if (was === undefined) return format(is);
  const whole = format(is);
  const changes = changesOf({ "": was }, { "": is });
  if (changes.length === 0) return null;
  if (whole.length <= BRIEF && !changes.some(isSetChange)) return whole;
  return changes
    .map((change) => `${change.path.replace(/^\./, "")} ${changeText(change, "")}`.trimStart())
    .join(", ");
}

/** Describes a change briefly: `+n1 −n2`, `removed`, or the new value after `arrow`. */
export function changeText(change: StateChange, arrow = "→ "): string {
  if (isSetChange(change))
    return [
      ...itemTexts(change, "added").map((text) => `+${text}`),
      ...itemTexts(change, "removed").map((text) => `−${text}`),
    ].join(" ");
  return change.after === undefined ? "removed" : arrow + format(change.after);
}

/** A value of up to this many characters is shown whole. */
const BRIEF = 14;

/** The role of each node over time, such as follower or leader. */
export interface RoleBands {
  /** The field that holds the role, such as `server.role`. */
  readonly what: string;
  /** All roles, in order of first appearance, each with the number of its pattern and colour. 0 is a plain lane. */
  readonly bands: ReadonlyMap<string, number>;
  /** For each node: its successive roles, each with the trace position at which it began. */
  readonly of: ReadonlyMap<string, readonly RoleSince[]>;
}

export interface RoleSince {
  readonly since: number;
  readonly value: string;
}

/** A field with more distinct values than this is not considered a role. */
const ROLES_MAX = 6;
const USUAL_NAMES = ["role", "state", "status", "phase", "mode"];

/**
 * Guesses the per-node field that holds the role: it has a few distinct string values, and none of them is an id.
 * Prefers a field with a usual name, then the field with the fewest values. Returns null if no such field ever changes.
 */
export function rolesOf(
  steps: readonly TraceStep[],
  { declared }: PageHeader,
  nodes: readonly string[],
): RoleBands | null {
  const ids = new Set(declared.idSets.flatMap(({ members }) => members));
  const fields = new Map<string, Map<string, RoleSince[]>>();
  const refuted = new Set<string>();
  const variables = declared.variables.filter(({ role }) => role === "perNode").map(({ name }) => name);
  const note = (what: string, node: string, since: number, value: Itf): void => {
    if (typeof value !== "string" || ids.has(value)) {
      refuted.add(what);
      return;
    }
    const byNode = fields.getOrInsertComputed(what, () => new Map<string, RoleSince[]>());
    const own = byNode.getOrInsertComputed(node, (): RoleSince[] => []);
    if (own.at(-1)?.value !== value) own.push({ since, value });
  };
  for (const [at, { state }] of steps.entries())
    for (const variable of variables) {
      const before = steps[at - 1]?.state[variable];
      if (state[variable] === undefined || state[variable] === before) continue;
      for (const [owner, value] of entriesByNode(state[variable]!) ?? []) {
        if (typeof owner !== "string" || !nodes.includes(owner)) continue;
        const parts = recordFields(value);
        if (parts === null) note(variable, owner, at, value);
        else for (const [field, part] of Object.entries(parts)) note(`${variable}.${field}`, owner, at, part);
      }
    }
  const found = [...fields].flatMap(([what, of]): RoleBands[] => {
    if (refuted.has(what)) return [];
    const changes = [...of.values()];
    const inOrder = changes.flat().sort((a, b) => a.since - b.since);
    const values = [...new Set(inOrder.map(({ value }) => value))];
    return values.length <= ROLES_MAX && changes.some((own) => own.length > 1)
      ? [{ what, bands: bandsOf(values), of }]
      : [];
  });
  const rank = ({ what }: RoleBands): number => {
    const at = USUAL_NAMES.indexOf(what.replace(/^.*\./, "").toLowerCase());
    return at < 0 ? USUAL_NAMES.length : at;
  };
  return found.sort((a, b) => rank(a) - rank(b) || a.bands.size - b.bands.size)[0] ?? null;
}

/** The bands of the roles that most protocols have, so that a leader looks the same in every diagram. */
const USUAL_BANDS: readonly (readonly [name: RegExp, band: number])[] = [
  [/^(leader|leading|primary|master)$/i, 2],
  [/^(candidate|looking|electing)$/i, 1],
];

/** Gives each role its own band. Of the other roles, the first has none, and the rest avoid the usual bands if they can. */
function bandsOf(values: readonly string[]): Map<string, number> {
  const bands = new Map<string, number>();
  for (const [name, band] of USUAL_BANDS) {
    const value = values.find((one) => name.test(one));
    if (value !== undefined) bands.set(value, band);
  }
  const order = bands.size === 0 ? [0, 1, 2, 3, 4, 5] : [0, 3, 4, 5, 1, 2];
  const free = order.filter((band) => ![...bands.values()].includes(band));
  return new Map(values.map((value) => [value, bands.get(value) ?? free.shift()!]));
}

export function roleAt(roles: RoleBands, node: string, position: number): string | null {
  return roles.of.get(node)?.findLast(({ since }) => since <= position)?.value ?? null;
}
