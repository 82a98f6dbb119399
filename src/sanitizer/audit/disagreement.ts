/** Decides the outcome when the search and the cross-check disagree about a state. */

import type { SpecErrors } from "../../engine/evaluation/spec-errors.ts";
import { Audit } from "./audit.ts";
import type { AuditContext } from "./audited-evaluation.ts";
import type { Disagreement } from "./cross-check-state.ts";
import { Verified } from "./verified.ts";

/** The run has no verdict, because it is unknown whether the search or the cross-check is right. */
class DisagreementError extends Error {
  override readonly name = "DisagreementError";

  constructor({ what, state }: Disagreement) {
    super(`the cross-check (dscheck's self-test) disagrees with the search: ${what}. The state is ${state}`);
  }
}

/**
 * Audits all functions of the spec in the state. If one is impure or asymmetric, the spec is refused. Otherwise this
 * throws, because the search is wrong or the audit cannot see the cause.
 */
export function settle(disagreement: Disagreement, context: AuditContext, specErrors: SpecErrors): void {
  const all = {
    isChosen: () => true,
    isFull: true,
    isSample: false,
    verified: new Verified(new Int32Array(2)),
  };
  new Audit(context, all, specErrors).auditState(disagreement.ids);
  if (specErrors.first === null) throw new DisagreementError(disagreement);
}
