/** The type checks of `dscheck ci`. They also run for cached results, because a cache key does not cover all types. */

import { withTypes } from "../check/types/beside-search.ts";
import { checkTypes } from "../check/types/check-types.ts";
import { typeRequest } from "../check/types/type-request.ts";
import { type TypeCheck, type TypesMode, typeFailure } from "../report/type-check.ts";
import { cached } from "../util/maps.ts";
import type { CiRow } from "./gate-text.ts";
import { notePolicyOf } from "./notes.ts";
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
    const { path, files = {}, types } = check;
    const options = { types: null, files, caller: "program", notePolicy: notePolicyOf(check) } as const;
    const request = typeRequest(path, options, flag ?? types ?? config);
    if (request === null) return undefined;
    const compile = async (): Promise<TypeCheck> => (await checkTypes(request, signal)).types;
    return { ...(await cached(known, JSON.stringify(request.roots), compile)), mode: request.mode };
  };
}

export function rowWithTypes(row: CiRow, types: TypeCheck | undefined): CiRow {
  if (row.input === null || types === undefined) return row;
  const input = withTypes(row.input, types);
  const failure = typeFailure(types);
  if (failure === null) return { ...row, input };
  return { ...row, input, good: false, differences: [...row.differences, failure] };
}
