/** Gives the declarations of a spec their places in its source files, in place of those in the bundle. */
import type { Declared } from "../report/run-info.ts";
import { type Bundle, sourcePlace } from "./load/bundle.ts";

export function placed(declared: Declared, bundle: Pick<Bundle, "locate">): Declared {
  const inSource = <T extends Declared["actions" | "properties"][number]>(one: T): T => ({
    ...one,
    location: sourcePlace(one.location, bundle),
  });
  return {
    ...declared,
    actions: declared.actions.map(inSource),
    properties: declared.properties.map(inSource),
  };
}
