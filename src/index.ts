/** The package's main export: the API for writing specs, and the functions for tests, such as `assertHolds`. */
import "./sanitizer/patches/index.ts";
import "./real-code/driver/implementation.ts";

export {
  type Allowances,
  type CheckConfig,
  type CiConfig,
  type CiReport,
  defineConfig,
  type ExpectedCounts,
  type RecordedCheck,
} from "./changes/gate/config.ts";
export { defineRefinement, type Refinement, type RefinementMap } from "./check/refinement/map.ts";
export { assertHolds, type CheckOptions, type CheckReport, check } from "./check.ts";
export type { Pattern } from "./cli/bugs/patterns.ts";
export type { BugRun, PublishedBug } from "./cli/bugs/registry.ts";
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
export {
  defineMap,
  type EventRule,
  type LogMap,
  type Shown,
  type ShownState,
} from "./real-code/conform/map.ts";
export { driverHello } from "./real-code/driver/implementation.ts";
export { type DriverClock, installClock } from "./real-code/driver/serve/clock.ts";
export { serveDriver } from "./real-code/driver/serve/serve.ts";
export {
  type Cluster,
  type DriveMap,
  defineDriveMap,
  type RealMessage,
  type RealStep,
  type ScriptStep,
} from "./real-code/replay/map.ts";
export { type Replay, type ReplayedStep, type ReplayOptions, type ReplayStep, replay } from "./replay.ts";
export { byzantineQuorum } from "./spec/byzantine.ts";
export * from "./spec/index.ts";
