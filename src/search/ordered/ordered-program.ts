/** Runs the ordered search of a TLA+ spec (src/tla/run) within the limits, and converts its result to SearchData. */

import type { Engine } from "../../engine/engine.ts";
import { isOfProperty, type Violation } from "../../engine/step/trace.ts";
import { STOP } from "../../engine/stop.ts";
import { CONTROL, STATS } from "../../engine/store/memory.ts";
import type { SourceLocation } from "../../spec/call-site.ts";
import { SpecError } from "../../spec/errors.ts";
import { appliedView } from "../../spec/model/front-end.ts";
import type { Model } from "../../spec/model/model.ts";
import type { OrderedOptions, OrderedResult, TlcStatistics } from "../../spec/model/ordered.ts";
import type { WorkerTask } from "../methods/search-kind.ts";
import { isDepthFirst, sampleOf } from "../methods/search-kind.ts";
import type { SearchOptions } from "../options.ts";
import { EXIT_BOUND, type PropertyResult } from "../result.ts";
import { constraintBound, ResultData, type SearchData } from "../result-data.ts";
import { dumpFile } from "./dump-file.ts";
import { violationOf } from "./ordered-trace.ts";

/** A Map holds at most 2 ** 24 entries. This limit leaves room for the successors of the last expanded state. */
const STATES_MAX = 15_000_000;

/** Why a search is ordered if it only repeats a depth-first search. */
const REPEATED = { name: 'TLCGet("level")', location: null };

interface Order {
  readonly name: string;
  readonly location: SourceLocation | null;
}

/** Returns the option or construct that requires the ordered search, or null. */
export function orderOf({ frontEnd }: Model, task: WorkerTask | undefined): Order | null {
  const ofSpec = frontEnd?.run.order ?? null;
  if (task?.name === "tlc-walks") return { name: "-simulate", location: null };
  if (task?.name !== "ordered") return ofSpec;
  if (task.isDepthFirst && frontEnd?.hasBehaviour) return { name: "StateDeque", location: null };
  return task.dump === undefined ? ofSpec : { name: "-dump", location: null };
}

export function orderedOptions(model: Model, options: SearchOptions): Omit<OrderedOptions, "mustStop"> {
  return {
    properties: model.checkedProperties(options.properties),
    deadlock: options.deadlock && model.frontEnd!.checksDeadlock,
    isDepthFirst: isDepthFirst(options),
    keepGoing: options.keepGoing,
    usesView: appliedView(model.frontEnd, options.trustsView) !== null,
    symmetry: options.trustsSymmetry ? "trusted" : options.plan.symmetry,
    sample: sampleOf(options),
  };
}

export interface OrderedReport {
  readonly outcomes: SearchData;
  readonly violations: readonly Violation[];
}

export function searchInOrder(engine: Engine, options: SearchOptions): OrderedReport {
  const { model, memory, findings } = engine;
  const { control, stats } = memory;
  const { search } = model.frontEnd!.run;
  const mustStop = (
    { generated, distinct, queue, diameter }: TlcStatistics,
    depth: number | null,
  ): boolean => {
    stats[STATS.generated] = generated;
    stats[STATS.distinct] = distinct;
    stats[STATS.expanded] = distinct - queue;
    if (depth !== null) {
      control[CONTROL.depth] = isDepthFirst(options) ? diameter - 1 : depth;
      if (depth === options.depthMax) control[CONTROL.interrupt] ||= STOP.depth;
      if (distinct >= (options.statesMax ?? Number.POSITIVE_INFINITY))
        control[CONTROL.interrupt] ||= STOP.states;
      if (distinct >= STATES_MAX) findings.noteCapacity("states");
    }
    return control[CONTROL.interrupt] !== STOP.none;
  };
  const unwritten = new Set<string>();
  const asked = options.task?.name === "ordered" ? options.task.dump : undefined;
  const dump = asked && { ...asked, open: (file: string) => dumpFile(file, (why) => unwritten.add(why)) };
  const report = reportOf(engine, options, search({ ...orderedOptions(model, options), dump, mustStop }));
  return { ...report, outcomes: { ...report.outcomes, unwritten: [...unwritten] } };
}

export function reportOf(engine: Engine, options: SearchOptions, found: OrderedResult): OrderedReport {
  const { model } = engine;
  const { control } = engine.memory;
  const isWalks = options.task?.name === "tlc-walks";
  const wasDepthFirst = found.isDepthFirst === true;
  const searched =
    options.task?.name === "ordered" ? { ...options.task, isDepthFirst: wasDepthFirst } : options.task;
  const order = orderOf(model, searched) ?? REPEATED;
  const { counts, levels, end } = found;
  if ((counts.traces ?? counts.distinct) === 0 && found.findings.length === 0)
    throw new SpecError("no state is explored: no state satisfies the initial predicate and the constraints");
  const isSampled = levels.some((width) => width > (sampleOf(options)?.width ?? width));
  const isOpen = options.keepGoing || found.findings.every(({ kind }) => kind === "temporal");
  const asked = end === "stopped" ? control[CONTROL.interrupt] : STOP.none;
  // Random walks normally run until the time limit, so that limit does not count as an early stop.
  const limit = isWalks && asked === STOP.seconds ? STOP.none : asked;
  const stop =
    (isWalks || isSampled) && isOpen && (limit === STOP.none || limit === STOP.depth) ? STOP.sample : limit;
  // From here on, a limit does not stop the building of traces.
  control[CONTROL.explored] = 1;
  control[CONTROL.interrupt] = STOP.none;
  const base = new ResultData(engine, options, "checks and actions").outcomes({
    growing: "",
    storedBytes: 0,
    isOnDisk: false,
    audit: null,
    crossChecked: null,
  });
  const verdictOf = ({ name, kind }: PropertyResult): PropertyResult["verdict"] => {
    if (found.findings.some((one) => isOfProperty(one, name))) return "violated";
    if (stop !== STOP.none || !isOpen || end === "periodic") return "undecided";
    return kind === "temporal" ? (found.decisions.get(name) ?? "undecided") : "holds";
  };
  const cause = found.asymmetry
    ? `${found.asymmetry.construct} may distinguish the members of a symmetry set; use --trust-symmetry to apply SYMMETRY anyway`
    : `the spec uses ${order.name}. For such a spec, dscheck applies SYMMETRY only if no temporal property is checked. If the spec prints output or writes data, you must also pass --trust-symmetry`;
  const message = `SYMMETRY is not applied, so the search may count more states than TLC: ${cause}`;
  const lacksSymmetry = !isWalks && base.symmetry.length > 0 && !found.isSymmetric;
  const outcomes: SearchData = {
    ...base,
    stop,
    levels,
    isSampled,
    actions: found.actions,
    inOrder: order.name,
    ...(wasDepthFirst && { isDepthFirst: true }),
    hasFindings: found.findings.length > 0,
    generated: counts.generated,
    distinct: counts.distinct,
    queued: counts.queue,
    depth: found.longest ?? counts.diameter - 1,
    walkCount: counts.traces ?? 0,
    properties: base.properties.map(({ why, ...one }) => ({ ...one, verdict: verdictOf(one) })),
    bounds: [
      ...base.bounds.map((bound) => (found.cutting.has(bound.name) ? constraintBound(bound.name) : bound)),
      ...(end === "exit" ? [constraintBound(EXIT_BOUND)] : []),
    ],
    symmetry: found.isSymmetric ? base.symmetry : [],
    specWarnings: lacksSymmetry
      ? [
          ...base.specWarnings,
          { kind: "field", name: "SYMMETRY", message, location: found.asymmetry?.place ?? order.location },
        ]
      : base.specWarnings,
    ...(end === "periodic" && {
      failure: { kind: "condition", message: "_PERIODIC is false", action: null, location: order.location },
    }),
  };
  return { outcomes, violations: found.findings.map((finding) => violationOf(model, finding)) };
}
