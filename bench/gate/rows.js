// @ts-check
/** All rows of bench/gate.js. */
import { CORRECT_CHANGES } from "./correct-changes.js";
import { FEATURE_TRIAL } from "./feature-trial.js";
import { FEATURES } from "./features.js";
import { MISTAKES } from "./mistakes.js";
import { TRIAL } from "./trial.js";

export const ROWS = [...CORRECT_CHANGES, ...MISTAKES, ...FEATURES, ...TRIAL, ...FEATURE_TRIAL];
