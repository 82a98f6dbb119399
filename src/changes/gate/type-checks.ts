/** The type checks of `dscheck ci`. They also run for cached results, because a cache key does not cover all types. */

import { checkTypes } from "../../check/types/check-types.ts";
import { typeRequest } from "../../check/types/type-request.ts";
import type { TypeCheck, TypesMode } from "../../report/type-check.ts";
import type { CiCheck } from "./recorded-check.ts";

/** Resolves to the types of a check's spec; to undefined if they are off, or the spec is not TypeScript. */
export type CheckTypesOf = (check: CiCheck) => Promise<TypeCheck | undefined>;

interface Modes {
  /** The value of `--types`. It overrides the configuration. */
  readonly flag: TypesMode | null;
  /** The configuration's mode for checks that have none. */
  readonly config: TypesMode | null;
}

/** The returned function compiles a spec once, however many checks name it. */
export function ciTypes({ flag, config }: Modes, signal: AbortSignal): CheckTypesOf {
  const known = new Map<string, Promise<TypeCheck>>();
  return async (check) => {
    const { path, files = {}, types, strict = true } = check;
    const options = {
      types: null,
      files,
      caller: "program",
      notePolicy: { isStrict: strict, allowed: [] },
    } as const;
    const request = typeRequest(path, options, flag ?? types ?? config);
    if (request === null) return undefined;
    const compile = async (): Promise<TypeCheck> => (await checkTypes(request, signal)).types;
    return {
      ...(await known.getOrInsertComputed(JSON.stringify(request.roots), compile)),
      mode: request.mode,
    };
  };
}
