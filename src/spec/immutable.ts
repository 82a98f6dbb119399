/**
 * `immutable` as a spec file sees it: the library itself, with a `Record` that registers every type when
 * it is made, and with the functions `update` and `updateIn` of equal-defaults.ts. The loader gives a spec these in place of
 * the library's.
 */
import { Record as OriginalRecord, update as originalUpdate, updateIn as originalUpdateIn } from "immutable";
import { watchingDefault } from "./equal-defaults.ts";
import { registerRecordType } from "./values/record-types.ts";

type Factory = (fields?: Record<string, unknown>) => Parameters<typeof registerRecordType>[0];

function registered(factory: unknown): unknown {
  registerRecordType((factory as Factory)());
  return factory;
}

const RegisteringRecord: typeof OriginalRecord = new Proxy(OriginalRecord, {
  apply: (target, self, given) => registered(Reflect.apply(target as never, self, given)),
  construct: (target, given) => registered(Reflect.construct(target as never, given)) as object,
});

export { RegisteringRecord as Record };

export const update: typeof originalUpdate = watchingDefault("update", originalUpdate, 2);
export const updateIn: typeof originalUpdateIn = watchingDefault("updateIn", originalUpdateIn, 2);
