/** Finds misspelt names in the options `routine` and `direct` of `m.implementation`. */
import type { SourceLocation } from "../../spec/call-site.ts";
import { isNear } from "../../spec/did-you-mean.ts";
import type { Doubt } from "../../spec/doubts.ts";
import type { Model } from "../../spec/model/model.ts";

interface Lists {
  readonly routine?: readonly string[];
  readonly direct?: readonly string[];
}

/** A correct list may name what only other parameters declare. So only a near miss of an unlisted name gets a doubt. */
export function doubtsOfListedNames(m: Model, lists: Lists, location: SourceLocation | null): Doubt[] {
  const actions = m.actions.map(({ name }) => name);
  const declared = { routine: actions, direct: [...m.properties.map(({ name }) => name), ...actions] };
  return (["routine", "direct"] as const).flatMap((option) => {
    const listed = lists[option] ?? [];
    const unlisted = declared[option].filter((name) => !listed.includes(name));
    return listed.flatMap((name) => {
      const meant = unlisted.find((other) => isMisspelling(name, other));
      if (meant === undefined || declared[option].includes(name)) return [];
      const message = `The option "${option}" of m.implementation() names ${name}, which the model does not declare. If you meant ${meant}, correct the name`;
      return { kind: "misspelt", name, message, location };
    });
  });
}

function isMisspelling(name: string, other: string): boolean {
  const [one, two] = [name.toLowerCase(), other.toLowerCase()];
  return one === two || isNear(one, two);
}
