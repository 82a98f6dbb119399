/** Everything an author of a spec imports. */

export type { SpecCheck } from "./checks.ts";
export { defineSpec, Spec, type SpecDefinition } from "./define-spec.ts";
export { assert, ParameterError } from "./errors.ts";
export type { FaultAmount } from "./faults/amounts.ts";
export type { Environment } from "./faults/environment.ts";
export type { StandardFaultName } from "./faults/index.ts";
export type { FaultKind } from "./faults/kinds.ts";
export type { Operations } from "./linearizable/declare.ts";
export {
  type BlockingObject,
  type KeyValueOperation,
  keyValueStore,
  type RegisterOperation,
  register,
  type SequentialObject,
} from "./linearizable/objects.ts";
export type { Clock } from "./model/clock.ts";
export type {
  AsyncDriver,
  DriverFunction,
  DriverHello,
  DriverOptions,
  Implementation,
  ImplementationOptions,
  InProcessDriver,
  LibraryMessage,
  NodeStep,
  Trial,
  WatchedStep,
} from "./model/implementation.ts";
export type { Model } from "./model/model.ts";
export type { NetworkOptions } from "./model/options.ts";
export type { NetworkKind } from "./networks.ts";
export {
  type ChoiceParameter,
  choice,
  type FlagParameter,
  faultBudget,
  flag,
  type IntegerParameter,
  integer,
  type ParameterValues,
  type TextParameter,
  text,
} from "./parameters.ts";
export { restarted } from "./state/restart.ts";
export type { Outcome, State, StateView } from "./state/state.ts";
export type {
  Addressed,
  Bound,
  Budget,
  Cell,
  Change,
  History,
  Network,
  PerNode,
  PerPair,
} from "./state/variables.ts";
export { anyOf } from "./values/any-of.ts";
export type { IdSet, ModelValue, OrderedId, OrderedIdSet } from "./values/ids.ts";
export type { Unordered } from "./values/unordered.ts";
export { changed, type Value, value } from "./values/value.ts";
