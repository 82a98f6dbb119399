/**
 * The reduced search cannot learn the test of an `m.ignore`, so it keeps the messages of that network. This usually costs
 * few sets. But the model may be finite only without those messages, and the ordinary search must then take over. Such a
 * model has finitely many different messages, so some link collects ever more copies of one of them.
 */
import type { Engine } from "../../../engine/engine.ts";
import { needsMessages, off, reducedNetworks } from "../../../engine/ignore/ignore-off.ts";
import type { Model } from "../../../spec/model/model.ts";
import type { StateVariable } from "../../../spec/state/state-variable.ts";
import { unfitSteps } from "../../reduce-off.ts";

const BECAUSE = "--reduce does not learn its test";

/**
 * Retries and equal replies put a few copies on a link of a finite model. The number of sets that an infinite model
 * needs to exceed this limit is exponential in the limit.
 */
const COPIES_MAX = 6;

/** Asks for a restart without each `m.ignore` that has no test. */
export function expectNoLearning({ learnedNetworks }: Model): void {
  if (learnedNetworks.size > 0) throw needsMessages(off([...learnedNetworks], BECAUSE));
}

/** Asks a search for any number of rounds to restart without any `m.ignore`. */
export function expectNoIgnore(model: Model, because: string): void {
  const networks = reducedNetworks(model);
  if (networks.length > 0)
    throw needsMessages(off(networks, `the number of rounds is unlimited, and ${because}`));
}

/** Returns the names of the networks on which only the ordinary search drops messages. */
export function keptNetworks({ ignoreOff }: Model): string[] {
  return ignoreOff.filter(({ because }) => because === BECAUSE).map(({ network }) => network);
}

/** Returns the number of copies of each message on a link. */
export function copiesIn({ parts }: Engine, variable: StateVariable, part: number): number[] {
  const words = parts.content(parts.kinds[variable.ordinal], part);
  // A queue lists its messages. Any other link has pairs of a message and its number of copies.
  return variable.role === "channel"
    ? words.map((message) => words.filter((other) => other === message).length)
    : words.filter((_, at) => at % 2 === 1);
}

/** Ends the reduced search if `part`, a new value of `variable`, is a link on which kept messages pile up. */
export function expectFewCopies(engine: Engine, variable: StateVariable, part: number): void {
  const { model } = engine;
  if (model.ignoreOff.length === 0 || !keptNetworks(model).includes(variable.name)) return;
  if (copiesIn(engine, variable, part).some((count) => count > COPIES_MAX))
    throw unfitSteps(`copies of a message pile up, and m.ignore(${variable.name}) has no test`);
}

/** Ends a reduced search that has reached `--max-states` with kept messages. The ordinary search may fit that limit. */
export function expectNoKeptMessages(model: Model): void {
  const [network] = keptNetworks(model);
  if (network !== undefined)
    throw unfitSteps(`the sets reached --max-states, and m.ignore(${network}) has no test`);
}
