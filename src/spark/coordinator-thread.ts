/** The local thread that evaluates the spec for a search on Spark. It wraps a Coordinator. */

import { basename } from "node:path";
import { specScope } from "../base/spec-scope.ts";
import { type ErrorData, thrownFrom } from "../check/errors/error-data.ts";
import { type CheckRequest, prepare } from "../check/prepare/prepare.ts";
import type { SearchOptions } from "../search/options.ts";
import type { FrontEndRemark } from "../spec/model/front-end.ts";
import type { OperatorUse } from "../spec/model/ordered.ts";
import { type Coordinator, coordinatorOf } from "./coordinator.ts";
import type { FileCopies } from "./data-reads.ts";
import { layoutOf, reserveTables } from "./level-tables.ts";
import { refuseOnCluster } from "./refusals.ts";
import { beginSeeing } from "./seen.ts";

export { seenSoFar } from "./seen.ts";

// data-reads.ts patches the modules of Node.js.
specScope.retireThread();

let coordinator: Coordinator | null = null;

/** Loads the spec. Throws if it cannot be checked on a cluster. `loadInfo` is for the `onLoaded` hook. */
export async function open(request: CheckRequest, given: SearchOptions) {
  const copies: FileCopies = new Map();
  beginSeeing(copies);
  const prepared = await prepare(request);
  if ("refused" in prepared) throw thrownFrom(prepared.refused as ErrorData);
  const { model, loadInfo, spec } = prepared;
  refuseOnCluster(model, given.properties);
  model.switchIgnoreOff(given.plan.ignoreOff);
  const needsProof = given.plan.symmetry && given.trustsSymmetry !== true;
  const asymmetry = needsProof ? model.frontEnd?.findAsymmetry(given.properties) : null;
  /** Why the SYMMETRY of a TLA+ spec must not be applied; null if it may be, or is off anyway. */
  const symmetryOff = asymmetry ? unproved(asymmetry) : null;
  const options = symmetryOff === null ? given : { ...given, plan: { ...given.plan, symmetry: false } };
  coordinator = coordinatorOf(model, options, reserveTables(model, options.memoryBytesMax));
  return { loadInfo, parameters: spec.parameters, layout: layoutOf(model), symmetryOff, copies };
}

function unproved({ name, location }: OperatorUse): FrontEndRemark {
  const message = `SYMMETRY is not applied on Spark, because ${name} at ${basename(location.file)}:${location.line} may distinguish the members of a symmetry set. The search may count more states than TLC; if the spec is symmetric, use --trust-symmetry`;
  return { name: "SYMMETRY", message, location };
}

/** Calls a method of the Coordinator; see AskCoordinator. */
export function ask(name: keyof Coordinator, ...given: readonly unknown[]): unknown {
  return Reflect.apply(coordinator![name], coordinator, given);
}
