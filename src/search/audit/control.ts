import { controlRange } from "../../engine/store/memory.ts";

export const AUDIT = controlRange(5, {
  /** 1 if the audit of ignored messages or of digests was stopped before its end. */
  unshown: 0,
  /** The number of states that the cross-check tested. */
  crossChecked: 1,
  /** The number of digests of a real library that workers have claimed for the audit. */
  digests: 2,
  /** One bit for each network whose messages the spec has asked for by sender; see senders.ts. */
  askedBySender: 3,
  /** The number of digests to audit; 0 before that audit. */
  digestCount: 4,
  /** The number of tasks of the cross-check that workers have claimed. */
  crossCheckTasks: 5,
  /** 1 more than the number of the first task with a disagreement; 0 if there is none. */
  firstDisagreement: 6,
});
