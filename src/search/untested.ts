/**
 * Notes what a search that has found nothing has not tested. Each rule says that something never happens, so it needs a
 * complete search that has seen all evaluations. Runs in the serial section.
 */
import type { Engine } from "../engine/engine.ts";
import { ask, supposing } from "../engine/evaluation/evaluate-spec.ts";
import { Recorder } from "../engine/evaluation/observe.ts";
import { overdueIn, typeOf } from "../engine/parts/client-calls.ts";
import type { Check } from "../engine/properties/check.ts";
import { type Parts, Stepper, type Successor } from "../engine/step/stepper.ts";
import { FinalSearch } from "../engine/stuck/final-search.ts";
import { raiseDoubt } from "../spec/doubts.ts";
import type { Monitor } from "../spec/linearizable/monitor.ts";
import { isOnlyRead } from "../spec/source-facts.ts";
import type { StateVariable } from "../spec/state/state-variable.ts";
import { initialStates } from "./bfs/initial-states.ts";

export function noteUntested(engine: Engine, check: Check): void {
  if (check.kind !== "invariant" || engine.model.frontEnd !== null) return;
  noteUnwritten(engine, check);
  noteUnreturned(engine, check);
  noteLeftOpen(engine, check);
}

function noteUnwritten(engine: Engine, check: Check): void {
  for (const variable of variablesReadBy(engine, check)) {
    // A variable that differs between nodes or initial states is a constant of the model.
    if (!isOnlyRead(variable) || variable.partOf !== null || engine.parts.countOf(variable.ordinal) > 1)
      continue;
    const { name, role, place } = variable;
    const [verb, remedy] =
      role === "history"
        ? ["records", "Call s.record() where its event happens"]
        : ["writes", "Write it where it should change, or replace it with a constant"];
    raiseDoubt(
      "unwritten",
      name,
      `Invariant ${check.name} reads ${name}, but no action ${verb} ${name}, so only its initial value was tested. ${remedy}`,
      place,
    );
  }
}

function variablesReadBy({ model, parts, checks }: Engine, { instances }: Check): StateVariable[] {
  const slots = instances.flatMap((instance) => checks.reads.slotsOf(instance));
  const ordinals = new Set(slots.map((slot) => parts.kindAt[slot]));
  return model.variables.filter(({ ordinal }) => ordinals.has(ordinal));
}

/** A protocol may never answer its writes, so this is no error. */
function noteUnreturned(engine: Engine, { name, property }: Check): void {
  const types = engine.parts.clientCalls.unreturned(name);
  if (types.length === 0) return;
  raiseDoubt(
    "unreturned",
    name,
    `No operation of type ${types.join(" or ")} ever returns, so ${name} checks no result of that type. If such operations should return, call returns() where they end`,
    property!.location,
  );
}

/** Notes the types of operation that return in some behaviours, and stay open in others. */
function noteLeftOpen(engine: Engine, { name, property }: Check): void {
  const { clientCalls } = engine.parts;
  const unreturned = clientCalls.unreturned(name);
  const sometimesReturns = (type: string): boolean => !unreturned.includes(type);
  const atEnd = clientCalls.openAtEnd(name, "final").filter(sometimesReturns);
  const atBound = clientCalls.openAtEnd(name, "bound").filter(sometimesReturns);
  let types = atEnd;
  if (atEnd.length > 0 ? clientCalls.hasUncountedFault : atBound.length > 0)
    types =
      supposing(() => openWithoutFaults(new Stepper(engine.values.declared), name, [...atEnd, ...atBound])) ??
      [];
  if (types.length === 0) return;
  raiseDoubt(
    "left-open",
    name,
    `An operation of type ${types.join(" or ")} stays open forever, although no fault has happened, so ${name} checks no result on that path. End the operation there with returns(), timesOut() or fails(), or declare the step that interrupts it as a fault`,
    property!.location,
  );
}

/**
 * Looks for a behaviour without faults that ends with open operations of some of `types`, and returns those types. If it
 * ends at a limit, the operation must also stay open in a short search beyond that limit.
 */
function openWithoutFaults(stepper: Stepper, property: string, types: readonly string[]): string[] {
  const { firstSlot } = [...stepper.model.monitors].find(({ name }) => name === property)!;
  const searches = new Map<unknown, FinalSearch>();
  const staysOpen = (client: unknown, parts: Parts): boolean => {
    const hasEnded = (later: Parts): boolean => !(later[firstSlot] as Monitor).open.has(client);
    const search = searches.getOrInsertComputed(client, () => new FinalSearch(stepper, hasEnded));
    return search.reachFrom(parts) === "stuck";
  };
  for (const visit of visits(stepper, ({ fault }) => fault === null)) {
    if (visit === null) break;
    const { parts } = visit;
    const overdue = overdueIn(parts[firstSlot] as Monitor).filter(([, one]) => types.includes(typeOf(one)));
    const end = overdue.length > 0 ? stepper.deadlocks.standstillIn(parts) : null;
    const open = overdue.filter(
      ([client]) => end === "final" || (end === "bound" && staysOpen(client, parts)),
    );
    if (open.length > 0) return [...new Set(open.map(([, operation]) => typeOf(operation)))].sort();
  }
  return [];
}

/** Call this if the spec reaches no final state without faults. Only a test for the time after crashes expects that. */
export function noteNeverFinal(engine: Engine): void {
  for (const check of engine.checks.all) {
    if (check.kind !== "final" || isOnlyForCrashes(engine, check)) continue;
    raiseDoubt(
      "never-final",
      check.name,
      `Without faults, no reachable state passes the test ${check.name} of m.final(), so the protocol may never finish. Repair the protocol or the test, or raise the bounds`,
      check.question.of.location,
    );
  }
}

/** Whether the test only counts the nodes that are down. Without crashes, `isDown` reads no variable. */
function isOnlyForCrashes(engine: Engine, { question }: Check): boolean {
  const stepper = new Stepper(engine.values.declared);
  const start = engine.values.whole(initialStates(engine)[0]);
  const environment = engine.model.building.faults?.environment;
  const down = environment?.down?.kind;
  const isOfDown = (slot: number): boolean => stepper.variableAt(slot).name === down?.name;
  // A test may read further variables only with some number of nodes down.
  const nodes = environment?.context.nodes.toSet();
  const recorder = new Recorder();
  for (let count = 0; count <= (nodes?.size ?? 0); count++) {
    const parts = (slot: number): unknown => (isOfDown(slot) ? nodes!.take(count) : start(slot));
    supposing(() => ask(question, {}, parts, parts, recorder));
  }
  const read = recorder.reads.map(({ slot }) => stepper.variableAt(slot));
  return read.every((one) => (one.partOf ?? one).name === down?.name);
}

/** Notes the constraints that end every behaviour at its first step. */
export function noteCuttingConstraints({ model, values, checks, findings }: Engine): void {
  const hit = checks.all.filter((check) => check.kind === "constraint" && findings.excluded(check));
  if (model.frontEnd !== null || hit.length === 0) return;
  const cutting = supposing(() => constraintsCuttingAll(new Stepper(values.declared))) ?? [];
  for (const { name, question } of hit.filter((check) => cutting.includes(check.name)))
    raiseDoubt(
      "constraint",
      name,
      `Every first step of the protocol leaves the constraints, so no behaviour was explored beyond that step. Loosen the constraint ${name}`,
      question.of.location,
    );
}

/**
 * Returns the constraints that the first steps of the protocol break; none if one that changes the state breaks none.
 * Faults and ticks may come before such a step.
 */
function constraintsCuttingAll(stepper: Stepper): string[] {
  const tick = stepper.model.building.clocks?.tick;
  const isOfProtocol = ({ fault, instance: { action } }: Successor): boolean =>
    fault === null && action.isStandardFault !== true && action.name !== tick;
  const cutting = new Set<string>();
  for (const visit of visits(stepper, (step) => !isOfProtocol(step))) {
    if (visit === null) return [];
    for (const { parts } of visit.successors.filter(isOfProtocol)) {
      const broken = stepper.constraintsBroken(parts);
      if (broken.length === 0 && stepper.keyOf(parts) !== stepper.keyOf(visit.parts)) return [];
      for (const name of broken) cutting.add(name);
    }
  }
  return [...cutting];
}

/** The stepper is slow, so a rule gives up after this many states. */
const VISITS_MAX = 1000;

interface Visit {
  readonly parts: Parts;
  readonly successors: readonly Successor[];
}

/** Yields the states within the constraints that the chosen steps reach, depth first. Yields null if it gives up. */
function* visits(stepper: Stepper, isChosen: (step: Successor) => boolean): Generator<Visit | null> {
  const seen = new Set<string>();
  const waiting = stepper.initialStates();
  for (let parts = waiting.pop(); parts !== undefined; parts = waiting.pop()) {
    const key = stepper.keyOf(parts);
    if (seen.has(key) || !stepper.isInside(parts)) continue;
    if (seen.add(key).size > VISITS_MAX) return yield null;
    const { successors } = stepper.expand(parts);
    yield { parts, successors };
    for (const step of successors) if (isChosen(step)) waiting.push(step.parts);
  }
}
