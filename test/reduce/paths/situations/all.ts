import { FORMULAS } from "./formulas.ts";
import { LOCAL_STEPS } from "./local-steps.ts";
import { SHARED } from "./shared.ts";
import { SPENDS } from "./spends.ts";

export const SITUATIONS = { ...LOCAL_STEPS, ...SPENDS, ...FORMULAS, ...SHARED };

export type SituationName = keyof typeof SITUATIONS;
