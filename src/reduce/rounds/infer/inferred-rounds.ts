/** A declaration of `m.rounds` that dscheck has guessed. The search completes it (round-fields.ts), and tests it like a written one. */

import { isRecord } from "immutable";
import { groups } from "../../../base/maps.ts";
import { EvaluationError, messageOf, SpecError } from "../../../spec/errors.ts";
import { partOf } from "../../../spec/faults/restart.ts";
import type { RoundsDefinition } from "../../../spec/model/definitions.ts";
import type { Model } from "../../../spec/model/model.ts";
import type { StateVariable } from "../../../spec/state/state-variable.ts";
import { breaksRounds } from "../../reduce-off.ts";
import { fieldOf, fieldsOf, isControl } from "../fields.ts";
import { type ClockGuess, carriersOf, guessClock } from "./clock-guess.ts";
import { quietly } from "./sample-walk.ts";

export const NO_CLOCK =
  "a random walk showed no growing number that the nodes keep and their messages carry; declare it with m.rounds and its option renumber";

type Role = readonly [field: string, value: string | boolean];

/** Gives the model a guessed declaration, in place of one without `renumber`. Throws an objection if there is none. */
export function inferRounds(model: Model): InferredRounds {
  model.roundsDefinition = null;
  const guess = guessOrRefuse(model);
  if (guess === null) throw breaksRounds(NO_CLOCK);
  const inferred = new InferredRounds(guess);
  model.roundsDefinition = inferred.definition;
  return inferred;
}

function guessOrRefuse(model: Model): ClockGuess | null {
  try {
    return quietly(model, () => guessClock(model));
  } catch (error) {
    if (!(error instanceof SpecError || error instanceof EvaluationError)) throw error;
    throw breaksRounds(`the spec failed in a random walk: ${messageOf(error).split("\n", 1)[0]}`);
  }
}

export class InferredRounds {
  readonly definition: RoundsDefinition;
  readonly fields: Set<string>;
  readonly byRound: StateVariable[] = [];
  readonly #roundField: string;
  /** A message's round is in the first of these fields that it has. */
  readonly #stamps: readonly string[];
  /** The initial record of a node. */
  readonly #initial: unknown;
  readonly #leading: Role | null;

  /** Throws an objection if no declaration can describe the clock. */
  constructor(guess: ClockGuess) {
    const { variable, path } = guess;
    const [roundField] = path;
    const network = carriersOf(guess).find(({ fields }) => fields.length > 0)?.send.kind;
    if (path.length !== 1)
      throw breaksRounds("the round is not a number in a node's record", null, variable.place);
    if (network?.owners.every((set) => set === variable.owners[0]) !== true)
      throw breaksRounds(`no network connects the nodes of ${variable.name} with each other`);
    const stamps = stampsOf(guess);
    const leading = leadingRole(guess);
    this.#roundField = roundField;
    this.#initial = guess.steps[0].from[variable.firstSlot];
    this.#stamps = stamps;
    this.#leading = leading;
    this.fields = new Set([roundField, ...stamps]);
    const read = (me: unknown, name: string): unknown => (me as Record<string, unknown>)[name];
    this.definition = {
      variable: partOf(variable),
      network,
      of: (me) => read(me, roundField),
      ofMessage: (message) => stamps.map((name) => fieldOf(message, name)).find((one) => one !== undefined),
      forget: null,
      renumber: {
        fields: this.fields,
        byRound: this.byRound,
        keepsRound: leading && ((me) => read(me, leading[0]) === leading[1]),
      },
      isInferred: true,
    };
  }

  /** Returns the declaration as source code. It takes the names of the variables for their identifiers. */
  text(keptFields: ReadonlySet<string>): string {
    const { variable, network } = this.definition;
    const { kind } = variable;
    const forgotten = fieldsOf(this.#initial)
      .filter(([name]) => !keptFields.has(name))
      .map(([name]) => `${name}: ${kind.name}.initialOf(i).${name}`);
    const stamp = this.#stamps
      .slice(0, -1)
      .reduceRight((rest, name) => `"${name}" in x ? x.${name} : ${rest}`, `x.${this.#stamps.at(-1)}`);
    return [
      `m.rounds(${kind.name}, ${network.name}, {`,
      `  of: (me) => me.${this.#roundField},`,
      `  ofMessage: (x) => ${stamp},`,
      ...(forgotten.length === 0 ? [] : this.#forgetLines(forgotten)),
      ...this.#renumberLines(),
      "});",
    ].join("\n");
  }

  #renumberLines(): string[] {
    const leading = this.#leading;
    return [
      "  renumber: {",
      `    fields: [${[...this.fields].map((name) => JSON.stringify(name)).join(", ")}],`,
      ...(this.byRound.length === 0
        ? []
        : [`    byRound: [${this.byRound.map(({ name }) => name).join(", ")}],`]),
      ...(leading === null
        ? []
        : [`    keepsRound: (me) => me.${leading[0]} === ${JSON.stringify(leading[1])},`]),
      "  },",
    ];
  }

  #forgetLines(resets: readonly string[]): string[] {
    const opening = isRecord(this.#initial) ? "me.merge({" : "value({ ...me,";
    return [`  forget: (me, i) => ${opening}`, ...resets.map((reset) => `    ${reset},`), "  }),"];
  }
}

/** Returns the fields that most often carry the sender's round, until each message has one. */
function stampsOf(guess: ClockGuess): string[] {
  const stamps: string[] = [];
  let left = carriersOf(guess).filter(({ fields }) => fields.length > 0);
  while (left.length > 0) {
    const names = left.flatMap(({ fields }) => fields);
    const [[name]] = groups(names, (one) => one).sort((one, other) => other.length - one.length);
    stamps.push(name);
    left = left.filter(({ send }) => fieldOf(send.operand, name) === undefined);
  }
  return stamps;
}

/** Returns the role that appeared last among those that no two nodes have had in one round. compact/deposed.ts tests it. */
function leadingRole({ variable, path, steps }: ClockGuess): Role | null {
  const holders = new Map<string, number>();
  const roles = new Map<string, Role | null>();
  for (const state of [steps[0].from, ...steps.map(({ parts }) => parts)])
    for (const slot of variable.slots)
      for (const [name, one] of fieldsOf(state[slot])) {
        if (!isControl(one) || roles.get(`${name} ${one}`) === null) continue;
        const holder = holders.getOrInsert(`${name} ${one} ${fieldOf(state[slot], path[0])}`, slot);
        roles.set(`${name} ${one}`, holder === slot ? [name, one] : null);
      }
  return [...roles.values()].findLast((role) => role !== null) ?? null;
}
