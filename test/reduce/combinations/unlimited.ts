/** The watched protocols, with faults that may happen any number of times. */
import type { FaultBudgets } from "../../../src/spec/faults/add-faults.ts";
import type { Model } from "../../../src/spec/model/model.ts";
import type { Watch } from "./watch.ts";
import { withRounds } from "./with-rounds.ts";
import { withoutRounds } from "./without-rounds.ts";

const FAULTS: readonly FaultBudgets[] = [
  { restart: "any" },
  { crash: "any", restart: "any" },
  { crash: 1, restart: 1 },
  { pause: "any" },
  { partition: "any", loss: "any" },
];

export function withOutages(seed: number, watch: Watch): Model {
  return withRounds(seed, watch, FAULTS[seed % FAULTS.length]);
}

export function withUnlimitedFaults(seed: number, watch: Watch): Model {
  return withoutRounds(seed, watch, "any");
}
