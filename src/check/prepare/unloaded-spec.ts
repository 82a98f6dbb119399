/** The spec of a check, before a worker has loaded it. */

import type { UnloadedSpec } from "../../search/options.ts";
import { type Bundle, bundleData } from "../load/bundle.ts";
import type { CheckedOptions } from "../options/options.ts";
import type { CheckRequest } from "./prepare.ts";

export interface SpecToCheck {
  readonly file: string;
  readonly bundling: Promise<Bundle>;
  /** The options as the user gave them. The searches of a simulation have other limits. */
  readonly options: CheckedOptions;
}

export function unloadedSpec({ file, bundling, options }: SpecToCheck): UnloadedSpec {
  return {
    preparedBy: new URL("./prepare.js", import.meta.url).href,
    ask: bundling.then((bundled): CheckRequest => ({ file, bundle: bundleData(bundled), options })),
  };
}
