/**
 * The loader gives a spec these exports in place of those of `immutable`. `Record` registers each record type when it
 * is created. `update` and `updateIn` detect results that equal the default value (equal-defaults.ts).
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
