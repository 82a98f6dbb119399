/**
 * Notes what a search that has found nothing has not tested. Each rule says that something never happens, so it needs a
 * complete search that has seen all evaluations. Runs in the serial section.
 */
import type { Engine } from "../engine/engine.ts";
import { supposing } from "../engine/evaluation/evaluate-spec.ts";
import type { Check } from "../engine/properties/check.ts";
import { note } from "../spec/notes.ts";
import { isOnlyRead } from "../spec/source-facts.ts";
import type { StateVariable } from "../spec/state/state-variable.ts";
import { Stepper } from "../step/stepper.ts";

export function noteUntested(engine: Engine, check: Check): void {
  if (check.kind !== "invariant" || engine.model.frontEnd !== null) return;
  noteUnwritten(engine, check);
  noteUnreturned(engine, check);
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
    note(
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
  const { clientCalls } = engine.parts;
  const never = clientCalls.unreturned(name);
  const open = clientCalls.openAtEnd(name);
  if (never.length > 0)
    note(
      "unreturned",
      name,
      `No operation of type ${never.join(" or ")} ever returns, so ${name} checks no result of that type. If such operations should return, call returns() where they end`,
      property!.location,
    );
  else if (open.length > 0)
    note(
      "unreturned",
      name,
      `An operation of type ${open.join(" or ")} is still open in a final state, although no fault has happened, so ${name} checks no result on that path. End the operation there with returns(), timesOut() or fails(), or declare the step that interrupts it as a fault`,
      property!.location,
    );
}

/** Notes the constraints that end every behaviour at its first step. */
export function noteCuttingConstraints({ model, values, checks, findings }: Engine): void {
  const hit = checks.all.filter((check) => check.kind === "constraint" && findings.excluded(check));
  if (model.frontEnd !== null || hit.length === 0) return;
  const cutting = supposing(() => constraintsCuttingAll(new Stepper(values.declared))) ?? [];
  for (const { name, question } of hit.filter((check) => cutting.includes(check.name)))
    note(
      "constraint",
      name,
      `Every step from an initial state leaves the constraints, so no behaviour was explored beyond its first step. Loosen the constraint ${name}`,
      question.of.location,
    );
}

/** Returns the constraints that the first steps break; none if a step that changes the state breaks none. */
function constraintsCuttingAll(stepper: Stepper): string[] {
  const cutting = new Set<string>();
  for (const initial of stepper.initialStates()) {
    if (!stepper.isInside(initial)) continue;
    for (const { parts } of stepper.expand(initial).successors) {
      const broken = stepper.constraintsBroken(parts);
      if (broken.length === 0 && stepper.keyOf(parts) !== stepper.keyOf(initial)) return [];
      for (const name of broken) cutting.add(name);
    }
  }
  return [...cutting];
}
