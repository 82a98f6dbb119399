/** The package's main export: the API for writing specs, and the functions for tests, such as `assertHolds`. */
import "./sanitizer/patches/index.ts";
import "./driver/implementation.ts";

export { assertHolds, type CheckOptions, type CheckReport, check } from "./check.ts";
export {
  type Allowances,
  type CheckConfig,
  type CiConfig,
  type CiReport,
  defineConfig,
  type ExpectedCounts,
  type RecordedCheck,
} from "./ci-gate/config.ts";
export type { Pattern } from "./cli/bugs/patterns.ts";
export type { BugRun, PublishedBug } from "./cli/bugs/registry.ts";
export { defineMap, type EventRule, type LogMap, type Shown, type ShownState } from "./conform/map.ts";
export { defineRefinement, type RefinementMap } from "./diff/refinement/map.ts";
export {
  type Cluster,
  type DriveMap,
  defineDriveMap,
  type RealMessage,
  type RealStep,
  type ScriptStep,
} from "./drive/map.ts";
export { driverHello } from "./driver/implementation.ts";
export { type DriverClock, installClock } from "./driver/serve/clock.ts";
export { serveDriver } from "./driver/serve/serve.ts";
export { same } from "./engine/identity/same.ts";
export {
  assertFollows,
  type FollowOptions,
  type FollowResult,
  type PassingStep,
  type PassingTrace,
  type PassingTraces,
  type PlainState,
  passingTraces,
  type TraceOptions,
} from "./passing-traces.ts";
export { type Replay, type ReplayedStep, type ReplayOptions, type ReplayStep, replay } from "./replay.ts";
export { byzantineQuorum } from "./spec/byzantine.ts";
export * from "./spec/index.ts";
