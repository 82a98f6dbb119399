/** Lists the faults for which a spec has a declaration or code, and which it therefore means to tolerate. */

import type { Model } from "../model/model.ts";
import { hasWord } from "../source-facts.ts";
import type { StandardFaultName } from "./index.ts";
import { declaresPersistence } from "./restart.ts";

/** Leaves out the faults that are on already. */
export function impliedFaults(model: Model): StandardFaultName[] {
  const { variables, building } = model;
  const isImplied = {
    restart: variables.some(declaresPersistence),
    powerLoss: variables.some(({ synced }) => synced),
    pause: building.clocks?.hasBusy === true,
    crash: hasWord("isDown"),
    duplication: variables.some(({ rules }) => rules?.order === "none" && rules.unrepeating === null),
  };
  const names = Object.keys(isImplied) as (keyof typeof isImplied)[];
  return names.filter((name) => isImplied[name] && !model.declared("hasFault", name));
}
