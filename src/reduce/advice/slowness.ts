/** Explains why a reduced search is slow, while it runs. It counts work instead of time, so every run says the same. */
import type { Engine } from "../../engine/engine.ts";
import type { Check } from "../../engine/properties/check.ts";
import { REDUCE } from "../../search/methods/reduce-control.ts";
import { keptNetworks } from "../sets/checks/kept-messages.ts";
import { AuditedLoops } from "./audited-loops.ts";
import type { EndlessGrowth } from "./growth.ts";
import { atPlace } from "./place.ts";

/** Work is counted in visits of a memoized answer. A call of the spec costs about this many. */
const EVALUATION_WORK = 200;

/** A property is slow if its work exceeds about a second, plus the usual cost of a whole box for each box. */
const WORK_MIN = 2_000_000;
const BOX_WORK = 2000;

/** A search with fewer boxes ends within seconds. */
const BOXES_MIN = 5000;

/** The explanation is renewed after this much work. */
const INTERVAL_WORK = 200_000;

export class Slowness {
  readonly #engine: Engine;
  readonly #report: (explanation: string) => void;
  readonly #loops: AuditedLoops;
  #growth: EndlessGrowth | null;
  /** By the ordinal of a check. */
  readonly #work: Float64Array;
  #boxCount = 0;
  #workLeft = INTERVAL_WORK;
  #reported = "";
  #unfit: readonly string[] = [];

  /** `report` gets each new explanation, and "" if the last one no longer applies. */
  constructor(engine: Engine, report: (explanation: string) => void, growth: EndlessGrowth | null = null) {
    this.#engine = engine;
    this.#report = report;
    this.#loops = new AuditedLoops(engine, () => this.#renew());
    this.#growth = growth;
    this.#work = new Float64Array(engine.checks.all.length);
  }

  /** The search has ended by itself, so a value that grew has a bound. */
  noteComplete(): void {
    if (!this.#growth?.explain().length) return;
    this.#growth = null;
    this.#renew();
  }

  /** `advice` says why a faster method does not fit. */
  noteUnfit(advice: string): void {
    this.#unfit = [advice];
    this.#renew();
  }

  noteBox(): void {
    this.#boxCount++;
    this.#loops.noteBox();
    this.#advance(BOX_WORK);
  }

  noteAnswer({ ordinal }: Check): void {
    this.#work[ordinal]++;
    this.#advance(1);
  }

  noteEvaluation({ ordinal }: Check): void {
    this.#work[ordinal] += EVALUATION_WORK;
    this.#advance(EVALUATION_WORK);
  }

  #advance(work: number): void {
    this.#workLeft -= work;
    if (this.#workLeft <= 0) this.#renew();
  }

  #renew(): void {
    this.#workLeft = INTERVAL_WORK;
    const explanation = [
      ...(this.#growth?.explain() ?? []),
      ...this.#loops.explain(),
      ...this.#ofProperties(),
      ...this.#ofBroadcasts(),
      ...this.#ofKeptMessages(),
      ...this.#unfit,
    ].join(" ");
    if (explanation !== this.#reported) this.#report(explanation);
    this.#reported = explanation;
  }

  #ofProperties(): string[] {
    const workMax = WORK_MIN + BOX_WORK * this.#boxCount;
    const slow = this.#engine.checks.all.filter(({ ordinal }) => this.#work[ordinal] > workMax);
    if (slow.length === 0) return [];
    const names = [...new Set(slow.map(({ name }) => name))].join(", ");
    return [
      `--reduce spends much of its time on ${names}, because it tries each combination of the values that a property reads. Read fewer nodes and fields in one call, or check such a property without --reduce.`,
    ];
  }

  #ofKeptMessages(): string[] {
    const { model } = this.#engine;
    const kept = model.variables.find(({ name }) => keptNetworks(model).includes(name));
    if (kept === undefined || this.#boxCount < BOXES_MIN) return [];
    return [
      `--reduce keeps all messages of ${kept.name}${atPlace(kept.place)}, because its m.ignore has no test. Write the test, or check without --reduce, which learns it.`,
    ];
  }

  #ofBroadcasts(): string[] {
    const { memory, model } = this.#engine;
    const relay = memory.control[REDUCE.relay];
    if (relay === 0 || this.#boxCount < BOXES_MIN) return [];
    // Inferred rounds gain far more than such a protocol loses.
    if (model.roundsDefinition?.isInferred) return [];
    return [
      `Action ${model.actions[relay - 1].name} answers a broadcast with a broadcast. Sets of states gain little in such an all-to-all protocol, so the search may be faster without --reduce.`,
    ];
  }
}
