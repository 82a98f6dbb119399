/** Says what makes a model large, or its search slow. */

import { columns, grouped, plural } from "../../base/text/layout.ts";
import type { Place } from "../../engine/step/trace.ts";
import type { Bottleneck, Census, TimeSpent } from "../../search/result.ts";

/** `placeOf` returns the declaration of an action. */
export function sizeInWords(census: Census, placeOf: (action: string) => Place | null): string {
  const { states, withoutMessages, variables, sender } = census;
  const [most, second] = variables;
  const values = `${most.name} has ${plural(most.values, "value")}${second ? `, and ${second.name} has ${grouped(second.values)}` : ""}`;
  const sentences = [`In the first ${plural(states, "state")}, ${values}.`];
  if (withoutMessages !== undefined && withoutMessages < states)
    sentences.push(`${percent(1 - withoutMessages / states)} differ from another only in their messages.`);
  if (sender !== undefined) {
    const name = placed(sender.action, placeOf(sender.action));
    sentences.push(`${name} sends ${percent(sender.share)} of the messages in flight.`);
  }
  return sentences.join(" ");
}

export function bottleneckInWords({ seconds, action, variable }: Bottleneck): string {
  const share = (part: TimeSpent): string => percent(part.seconds / seconds);
  const sentences: string[] = [];
  if (action !== undefined)
    sentences.push(`${placed(action.name, action.location)} took ${share(action)} of the time.`);
  if (variable !== undefined)
    sentences.push(
      `Actions that read ${placed(variable.name, variable.location)} took ${share(variable)} of the time. It has many values, and each new one makes them run again.`,
    );
  return sentences.join(" ");
}

function placed(name: string, place: Place | null): string {
  return place === null ? name : `${name} (${place.file}:${place.line})`;
}

/** Rounds down, so that 100% means all. */
function percent(share: number): string {
  return share < 0.01 ? "Under 1%" : `${Math.floor(100 * share)}%`;
}

export function valueTableLines({ variables }: Census, width: number): string[] {
  const rows = variables.flatMap(({ name, values, fields }) => [
    [name, grouped(values)],
    ...fields.map((field) => [`  .${field.name}`, grouped(field.values)]),
  ]);
  return columns(rows, "  ", width);
}
