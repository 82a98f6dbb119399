/** The model of a spec that is given as text, declared in this thread. */
import * as dscheck from "dscheck";
import * as immutable from "immutable";
import type { Spec } from "../../../src/spec/define-spec.ts";
import type { Model } from "../../../src/spec/model/model.ts";

const MODULES = { dscheck, immutable };

export function modelOfText(text: string): Model {
  const body = text
    .replace(/^import (\{.*\}) from "(.*)";$/gm, 'const $1 = modules["$2"];')
    .replace("export default", "return");
  const load = new Function("modules", body) as (modules: typeof MODULES) => Spec;
  return load(MODULES).instantiate({});
}
