/**
 * The entry of a worker: loads the spec, runs the program of the search's kind and posts its results. The first worker
 * also reserves the shared memory, because the sizes depend on the loaded model.
 *
 * This file lies above all layers, because it chooses among the programs of `search`, `walks` and `reduce`. No file imports it:
 * search/search.ts starts it by its URL.
 */

import { specScope } from "./base/spec-scope.ts";
import { off } from "./engine/ignore/ignore-off.ts";
import { CapacityError } from "./engine/parts/capacity-error.ts";
import { splitModel } from "./engine/split/split-model.ts";
import { buffersOf, CONTROL, memoryOf, type SharedMemory } from "./engine/store/memory.ts";
import { outerChanges } from "./sanitizer/outer-changes.ts";
import { watchEnvironment } from "./sanitizer/patches/environment-reads.ts";
import { mute } from "./sanitizer/patches/spec-console.ts";
import type { Halt } from "./search/attempt/outcome.ts";
import { beginSpecThread } from "./search/begin-spec-thread.ts";
import { openCheckpoint } from "./search/checkpoint/checkpoint-file.ts";
import type { Reporter, WorkerSetup } from "./search/context.ts";
import { DirectoryStorage } from "./search/disk/directory-storage.ts";
import { failureOf } from "./search/failure-of.ts";
import { holding } from "./search/memory/reserved.ts";
import { methodOn } from "./search/methods/method-on-model.ts";
import { hasTrait, kindOf, type WalkBatchKind } from "./search/methods/search-kind.ts";
import type { LoadedSpec } from "./search/options.ts";
import { orderOf } from "./search/ordered/ordered-program.ts";
import { prepareWalker, type WalkLink } from "./search/ordered/walk-program.ts";
import { splitsOf } from "./search/plan/plan.ts";
import { reserve } from "./search/reserve.ts";
import { asSpecCall, declarationName } from "./search/spec-calls.ts";
import { importBundle } from "./search/threads/import-bundle.ts";
import type { JobPort } from "./search/threads/protocol.ts";
import { memoryNeeds, WorkerProgram } from "./search/worker.ts";
import type { Prepared, WorkerData, WorkerMessage } from "./search/worker-messages.ts";
import { bundlePath, COPY } from "./spec/call-site.ts";
import type { Spec } from "./spec/define-spec.ts";
import { listenToDoubts } from "./spec/doubts.ts";
import { refuseAllEqualDefaults } from "./spec/equal-defaults.ts";
import type { Model } from "./spec/model/model.ts";
import type { WalkerResults } from "./spec/model/ordered.ts";
import { copyingTypes } from "./spec/values/record-types.ts";
import type { WalkBatch } from "./walks/batch.ts";

/** The cross-check is too short for more workers, because each runs its own copy of the spec without a warm-up. */
const CROSS_CHECKERS_MAX = 4;

type OneWorkerProgram = new (
  model: Model,
  setup: WorkerSetup & Pick<WorkerData, "board">,
  reporter: Reporter,
) => { run(): void; reportCauses(): void };

interface Begun {
  readonly spec: LoadedSpec;
  readonly memory: SharedMemory;
}

export function run(setup: WorkerData, port: JobPort<WorkerMessage>): Promise<void> {
  beginSpecThread(setup.calls, setup.worker);
  listenToDoubts((observation) => port.post({ type: "observed", observation }));
  if (setup.options.task?.name === "tlc-walks") prepareWalker(setup.options, setup.worker);
  return new WorkerJob(setup, port).run();
}

class WorkerJob {
  readonly #setup: WorkerData;
  readonly #port: JobPort<WorkerMessage>;
  /** Null until the spec is loaded. */
  #model: Model | null = null;
  /** A second instance of the model, from a copy of the module. The cross-check uses it. */
  #copy: Model | null = null;

  readonly #reporter: Reporter = {
    restart: (why) => this.#port.post({ type: "restart", why }),
    beganAgain: (objection) => this.#port.post({ type: "began again", objection }),
    discarded: (effort) => this.#port.post({ type: "discarded", effort }),
    costliest: (costliest) => this.#port.post({ type: "costliest", costliest }),
    wantsTester: () => this.#port.post({ type: "wants tester" }),
    growing: (growing) => this.#port.post({ type: "growing", growing }),
    found: (names) => this.#port.post({ type: "found", names }),
    outcomes: (outcomes) => this.#port.post({ type: "outcomes", outcomes }),
    violation: (place, violation) => this.#port.post({ type: "violation", place, violation }),
    causes: (place, causes) => this.#port.post({ type: "causes", place, causes }),
    refusal: ({ place, error }) =>
      this.#port.post({ type: "refusal", place, failure: this.#failureOf(error) }),
  };

  constructor(setup: WorkerData, port: JobPort<WorkerMessage>) {
    this.#setup = setup;
    this.#port = port;
  }

  async run(): Promise<void> {
    try {
      const begun = await this.#begin();
      if (begun === null) return;
      // A promise that the spec has rejected while loading must fail the thread before any other mistake does.
      await new Promise((resume) => setImmediate(resume));
      await this.#work(begun);
      // Yield to the event loop, so that an unhandled rejection or a due timer of the spec always fails the thread
      // before it reports "finished".
      await new Promise((resume) => setTimeout(resume));
      this.#port.post({ type: "finished" });
    } catch (error) {
      if (error instanceof CapacityError) this.#port.post({ type: "capacity", full: error.full });
      else this.#port.post({ type: "failed", failure: this.#failureOf(error) });
    }
  }

  #failureOf(error: unknown): Halt {
    const failure = failureOf(error, this.#model);
    if (failure.kind === "internal" || failure.kind === "system") specScope.retireThread();
    return failure;
  }

  /** The first worker has shown that loading ends. A later worker that still loads at a limit is only slow, not stuck. */
  #asLoading<Result>(name: string, call: () => Result): Result {
    return this.#setup.worker === 0 ? asSpecCall(name, call) : call();
  }

  async #load(spec: LoadedSpec): Promise<Model> {
    watchEnvironment(bundlePath(spec.moduleUrl));
    const { default: loaded } = await this.#asLoading(
      "the top level of the spec",
      () => importBundle(spec.moduleUrl) as Promise<{ default: Spec }>,
    );
    return this.#keepingMessages(
      this.#asLoading(declarationName(loaded), () => loaded.instantiate(spec.parameters)),
    );
  }

  /** Switches off each `m.ignore` that this search does not apply. */
  #keepingMessages(model: Model): Model {
    const { plan, task } = this.#setup.options;
    model.switchIgnoreOff(plan.ignoreOff);
    if (task?.name !== "sample" || !task.skipsLearning) return model;
    return model.switchIgnoreOff(off([...model.learnedNetworks], "this sample learns no test"));
  }

  /** Loads a second copy of the spec's module, so that the cross-check starts with unchanged module variables. */
  async #loadCopy(spec: LoadedSpec): Promise<Model> {
    mute(true);
    try {
      return await copyingTypes(() => this.#load({ ...spec, moduleUrl: spec.moduleUrl + COPY }));
    } finally {
      mute(false);
    }
  }

  /** Whether a later worker loads a copy too. That of a TLA+ spec or of a real library would cost more than it saves. */
  #sharesCrossCheck({ frontEnd, driverHooks }: Model): boolean {
    const { worker, options } = this.#setup;
    return (
      kindOf(options).name === "levels" && worker < CROSS_CHECKERS_MAX && frontEnd === null && !driverHooks
    );
  }

  async #prepare(spec: WorkerData["spec"]): Promise<Prepared> {
    if ("moduleUrl" in spec) return { spec, model: await this.#load(spec), loadInfo: null };
    const { prepare: prepareSpec } = (await import(spec.preparedBy)) as {
      readonly prepare: (ask: unknown) => Promise<Prepared>;
    };
    const prepared = await prepareSpec(await this.#port.receive());
    if ("model" in prepared) this.#keepingMessages(prepared.model);
    return prepared;
  }

  /** Connects a model's library to this search. The trace of a walk shows the warnings on its way, even if none is checked. */
  #beginLibrary(of: Model, isFirst: boolean): void {
    const { checkpoint, task, properties } = this.#setup.options;
    of.driverHooks?.beginSearch(checkpoint, isFirst);
    const isOfWalks = task?.name === "walk-batch" || task?.name === "guided";
    if (!isOfWalks && !of.checkedProperties(properties).some(({ isWarning }) => isWarning))
      of.driverHooks?.stopWatching();
  }

  /** Loads the model and gets the shared memory. Returns null if the spec is refused. */
  async #begin(): Promise<Begun | null> {
    if (this.#setup.buffers !== null) {
      this.#model = splitModel(
        await this.#load(this.#setup.spec as LoadedSpec),
        splitsOf(this.#setup.options.plan),
      );
      this.#beginLibrary(this.#model, false);
      if (this.#sharesCrossCheck(this.#model))
        this.#copy = await this.#loadCopy(this.#setup.spec as LoadedSpec);
      return { spec: this.#setup.spec as LoadedSpec, memory: holding(memoryOf(this.#setup.buffers)) };
    }
    const prepared = await this.#prepare(this.#setup.spec);
    if ("refused" in prepared) {
      this.#port.post({ type: "refused", why: prepared.refused });
      return null;
    }
    this.#model = splitModel(prepared.model, splitsOf(this.#setup.options.plan));
    const { actions } = this.#model;
    const { heapUsed, external } = process.memoryUsage();
    const { memoryBytesMax, workers, checkpoint } = this.#setup.options;
    const needs = memoryNeeds(this.#model, checkpoint?.isDisk === true ? workers : 0);
    const reserved = reserve(memoryBytesMax, workers, needs);
    const memory = { ...reserved, control: new Int32Array(this.#setup.control) };
    const { spec, loadInfo } = prepared;
    const method = methodOn(this.#model, this.#setup.options);
    const isOrdered = orderOf(this.#model, this.#setup.options.task) !== null;
    if (!isOrdered && hasTrait(this.#setup.options, "loads-copy")) this.#copy = await this.#loadCopy(spec);
    for (const one of [this.#model, this.#copy]) if (one) this.#beginLibrary(one, one === this.#model);
    this.#port.post({
      type: "loaded",
      loaded: {
        spec,
        buffers: buffersOf(memory),
        actions: actions.map(({ name }) => name),
        loadInfo,
        isOrdered,
        method: isOrdered && method === "levels" ? "ordered" : method,
        threadBytes: heapUsed + external,
      },
    });
    return { spec, memory };
  }

  async #work(begun: Begun): Promise<void> {
    const kind = kindOf(this.#setup.options);
    switch (kind.name) {
      case "levels":
      case "sample":
      case "ordered":
        return this.#runProgram(begun, (program) => program.run());
      case "reduced":
        if (this.#setup.worker > 0) return this.#testForReduced(begun);
        return this.#runAlone(begun, (await import("./reduce/program.ts")).ReducedProgram);
      case "paths":
        return this.#solveCases(begun);
      case "refuting":
        return this.#runAlone(begun, (await import("./reduce/refute/program.ts")).RefutingProgram);
      case "guided": {
        const { followGuide } = await import("./walks/guide.ts");
        const { hashes, violation } = followGuide(this.#model!, kind, this.#setup.options);
        if (violation !== null) this.#port.post({ type: "stuck", violation });
        return this.#runProgram(begun, (program) => program.run(), hashes);
      }
      case "tlc-walks":
        return this.#runProgram(begun, (program) => program.walk(kind.walks, this.#walkLink()));
      case "walk-batch":
        return this.#takeWalks(begun, kind);
      default:
        return kind satisfies never;
    }
  }

  /** Creates this worker's program, lets `run` run it, and reports its results. `guided`: see WorkerSetup. */
  async #runProgram(
    { memory }: Begun,
    run: (program: WorkerProgram) => void | Promise<void>,
    guided: ReadonlySet<number> | null = null,
  ): Promise<void> {
    const { options, worker } = this.#setup;
    const { checkpoint } = options;
    const storage = checkpoint?.isDisk === true ? new DirectoryStorage(checkpoint.directory) : null;
    specScope.defer(() => storage?.close());
    const open = checkpoint?.resume === true ? () => openCheckpoint(checkpoint.directory) : null;
    const program = new WorkerProgram(
      this.#model!,
      { memory, options, worker, storage, openCheckpoint: open, copy: this.#copy, guided },
      this.#reporter,
    );
    if (worker === 0 && checkpoint !== undefined) this.#port.post({ type: "schema", schema: program.schema });
    if (splitsOf(options.plan) !== undefined) refuseAllEqualDefaults();
    await run(program);
    this.#port.post({ type: "reported", worker, changes: outerChanges() });
    this.#model!.driverHooks?.confineTo(null);
    program.reportCauses();
  }

  #runAlone({ memory }: Begun, Program: OneWorkerProgram): void {
    const { options, worker, board } = this.#setup;
    const program = new Program(this.#model!, { memory, options, worker, board }, this.#reporter);
    program.run();
    this.#port.post({ type: "reported", worker, changes: outerChanges() });
    program.reportCauses();
  }

  async #solveCases(begun: Begun): Promise<void> {
    const { PathsProgram } = await import("./reduce/paths/program.ts");
    // Pairs with the load in search.ts. If the main thread has missed this, the search is over, and no case is left.
    if (this.#setup.worker > 0) Atomics.add(begun.memory.control, CONTROL.joined, 1);
    this.#runAlone(begun, PathsProgram);
  }

  async #testForReduced({ memory }: Begun): Promise<void> {
    const { options, worker } = this.#setup;
    const { testSentCases } = await import("./reduce/rounds/apart/second-worker.ts");
    // Pairs with the load in search.ts. If the main thread has missed this, the search is over, and sends no case.
    Atomics.add(memory.control, CONTROL.joined, 1);
    testSentCases(this.#model!, options, memory.control);
    this.#port.post({ type: "reported", worker, changes: outerChanges() });
  }

  #walkLink(): WalkLink {
    return {
      worker: this.#setup.worker,
      board: this.#setup.board,
      send: (report) => this.#port.post({ type: "walked", report }),
      receive: () => this.#port.receive() as Promise<readonly WalkerResults[]>,
    };
  }

  async #takeWalks(
    { memory, spec: { moduleUrl, parameters } }: Begun,
    { batch, keepsIgnored }: WalkBatchKind,
  ): Promise<void> {
    const { options, worker } = this.#setup;
    const { walkBatch } = await import("./walks/walker.ts");
    const { default: spec } = (await importBundle(moduleUrl)) as { default: Spec };
    const given = { parameters, model: this.#model! };
    // Pairs with the load in search.ts. If the main thread has missed this, the batch is closed, and no walk follows.
    if (worker > 0) Atomics.add(memory.control, CONTROL.joined, 1);
    walkBatch(
      {
        spec,
        given,
        memory,
        worker,
        options,
        keepsIgnored,
        post: (report) => this.#port.post({ type: "walks", report }),
      },
      batch as WalkBatch,
    );
  }
}
