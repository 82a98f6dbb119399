/** Decides what follows if the search and the second opinion disagree about a state. */

import type { SpecErrors } from "../../engine/evaluation/spec-errors.ts";
import { Audit, auditRenamings } from "./audit.ts";
import type { AuditContext } from "./audited-evaluation.ts";
import type { Disagreement } from "./cross-check.ts";

/** It is not known which of the two is right, so there is no verdict. */
class DisagreementError extends Error {
  override readonly name = "DisagreementError";

  constructor({ what, state }: Disagreement) {
    super(`the search and the spec's own functions disagree: ${what}. The state is ${state}`);
  }
}

/** A plan that audits every run. */
const ALL = { isChosen: () => true, isSample: false };

/**
 * Audits all functions of the spec in the state. If one of them is not pure or not symmetric, it has more than one
 * answer, and the spec is refused. Otherwise the search is wrong, or the cause is one that the audit cannot see:
 * throws.
 */
export function settle(disagreement: Disagreement, context: AuditContext, specErrors: SpecErrors): void {
  const renamings = auditRenamings(context.model, context.parts.names);
  new Audit(context, renamings, ALL, specErrors).lookAt(disagreement.ids);
  if (specErrors.first === null) throw new DisagreementError(disagreement);
}
