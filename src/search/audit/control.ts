import { controlRange } from "../../engine/store/memory.ts";

export const AUDIT = controlRange(5, {
  /** 1 if the audit of ignored messages was stopped before it had checked every `m.ignore`. */
  unshown: 0,
  /** The number of states that the cross-check tested. */
  crossChecked: 1,
});
