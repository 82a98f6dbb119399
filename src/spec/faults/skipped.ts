/** Notes the parts of a model that a fault of `--faults` skips. A spec that calls `m.faults()` has chosen that scope. */
import { firstByKey } from "../../base/maps.ts";
import type { Doubt } from "../doubts.ts";
import type { Declarations } from "../model/declarations.ts";
import type { IdSet } from "../values/ids.ts";
import { STANDARD_FAULTS, type StandardFaultName } from "./index.ts";
import { declaresPersistence } from "./restart.ts";

/** `faults` are those that are on, and `nodes` is the set that dscheck has chosen for them. */
export function doubtsOfScope(
  model: Declarations,
  nodes: IdSet,
  faults: readonly StandardFaultName[],
): Doubt[] {
  return [...skippedIds(model, nodes, faults), ...skippedNetworks(model, nodes, faults)];
}

function skippedIds({ building }: Declarations, nodes: IdSet, faults: readonly StandardFaultName[]): Doubt[] {
  const fault = faults.find((name) => ["memory", "disk"].includes(STANDARD_FAULTS[name].changes));
  if (fault === undefined) return [];
  const skipped = building.owned
    .map(({ kind }) => kind)
    .filter((variable) => variable.owners[0] !== nodes && declaresPersistence(variable));
  return firstByKey(skipped, ({ owners }) => owners[0].name).map(({ name, owners: [other], place }) => ({
    kind: "fault-scope",
    name: other.name,
    message: `The fault ${fault} hits only a ${nodes.name}, and never a ${other.name}, although ${name} has the option "persistent". Choose the id set with m.faults(), or declare both as one set`,
    location: place,
  }));
}

/** Only `disconnect` can skip a network. The other faults of networks skip a `sent-set`, which already includes them. */
function skippedNetworks(
  { variables }: Declarations,
  nodes: IdSet,
  faults: readonly StandardFaultName[],
): Doubt[] {
  if (!faults.includes("disconnect") || faults.includes("loss")) return [];
  return variables
    .filter(({ role, rules }) => role === "mailbox" && rules!.lossless === null)
    .map(({ name, network, place }) => ({
      kind: "fault-scope",
      name,
      message: `The fault disconnect loses no message on ${name}, because a ${network} has no connections. Add the fault loss, or call m.faults() for the id set ${nodes.name} to keep this scope`,
      location: place,
    }));
}
