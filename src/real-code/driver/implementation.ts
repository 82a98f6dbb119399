/**
 * Implements `m.implementation`. A node's value in the state is the driver's view, plus a hidden field that names the
 * node's state in the LibraryGraph. A step reads only that node and one message, so the engine memoizes it like any other.
 *
 * Start here to read `src/real-code`, which connects real code to a spec: a library's steps (driver/), a trace on a library
 * (replay/), logs (conform/) and tests from traces (trace-tests/). This folder may not know the gate or the commands.
 */

import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { specScope } from "../../base/spec-scope.ts";
import { supposing } from "../../engine/evaluation/evaluate-spec.ts";
import { DRIVER_STEPS } from "../../search/checkpoint/file-names.ts";
import { callSite } from "../../spec/call-site.ts";
import { assert, RuleError, SpecError } from "../../spec/errors.ts";
import { checkOptions } from "../../spec/model/declared.ts";
import {
  type DriverHello,
  type DriverHooks,
  type DriverOptions,
  type Implementation,
  type ImplementationOptions,
  type LibraryMessage,
  provideImplementation,
} from "../../spec/model/implementation.ts";
import type { Model } from "../../spec/model/model.ts";
import { factsAt } from "../../spec/source-facts.ts";
import { State } from "../../spec/state/state.ts";
import { type Id, type IdSet, membersOf } from "../../spec/values/ids.ts";
import { HIDDEN, value } from "../../spec/values/value.ts";
import { Confinement } from "./confinement.ts";
import { declareNoCrash } from "./crashes.ts";
import { auditDigests, expectSameLibrary, expectSteps } from "./digest-audit.ts";
import { connectInProcess } from "./in-process.ts";
import { doubtsOfListedNames } from "./listed-names.ts";
import { LiveNodes } from "./live/live-nodes.ts";
import { CRASHED, LibraryGraph, type LibraryStep, prepareShared } from "./node-graph.ts";
import { startDriver } from "./process.ts";
import { type Connection, Driver } from "./protocol.ts";
import { refusalOf } from "./refusal.ts";
import { stateValue } from "./state-values.ts";
import { startTrial } from "./trial.ts";
import { type NodeValue, nodeValue, viewOf, visibleFieldsOf } from "./views.ts";
import { type AnyWatchOptions, declareWatch, type WatchHistory, watchEvent } from "./watch.ts";

type Options = ImplementationOptions<Id, object, object>;

/** The driver processes of this thread. A thread may declare a model several times. */
const processes = specScope.collection(new Map<string, Connection>());

/** Connects to the driver. `file` is the spec's bundle. */
function connect(
  { driver, answerSeconds, directory: place }: DriverOptions,
  nodes: number,
  file: string,
): Connection {
  if (typeof driver === "function") return connectInProcess(driver, nodes);
  if (factsAt({ file }) === null)
    throw new SpecError("a driver process needs a spec that dscheck has loaded itself");
  const directory = place === "current" ? process.cwd() : dirname(readFileSync(`${file}.entry`, "utf8"));
  return processes.getOrInsertComputed(`${file} ${driver}`, () =>
    startDriver(driver, directory, dirname(file), answerSeconds),
  );
}

type Rule = readonly [holds: boolean, rule: string];
const DRIVER_OPTIONS = ["driver", "answerSeconds", "directory"];

function driverRules(options: DriverOptions): Rule[] {
  const { driver, answerSeconds, directory } = options ?? {};
  const isProcess = typeof driver === "string";
  return [
    [isProcess || typeof driver === "function", 'requires the option "driver": a command or a function'],
    [
      answerSeconds === undefined || (isProcess && answerSeconds > 0),
      "takes answerSeconds > 0 only with a command",
    ],
    [
      directory === undefined || (isProcess && ["spec", "current"].includes(directory)),
      'takes the directory "spec" or "current", and only with a command',
    ],
  ];
}

function expectRules(call: string, rules: readonly Rule[]): void {
  const broken = rules.find(([holds]) => !holds);
  if (broken !== undefined) throw new SpecError(`${call} ${broken[1]}`);
}

function validate(m: Model, nodes: IdSet, options: Options): void {
  checkOptions("m.implementation()", options, [
    ...DRIVER_OPTIONS,
    "network",
    "observe",
    "accepts",
    "members",
    "indexes",
    "routine",
    "direct",
  ]);
  const network = options?.network;
  const isNames = (list: unknown = []): boolean =>
    Array.isArray(list) && list.every((name) => typeof name === "string");
  const isAmongNodes = network?.kind?.rules != null && network.kind.owners.every((set) => set === nodes);
  expectRules("m.implementation()", [
    [m.driverHooks === null, "can be called only once in a spec"],
    [nodes?.ordered === true, "requires ids from m.orderedIds(), because a library can tell its nodes apart"],
    ...driverRules(options),
    [
      options?.indexes === undefined || Number.isInteger(options.indexes.first),
      'takes "indexes" with a whole number as "first"',
    ],
    [isNames(options?.routine), 'takes a list of the names of actions as "routine"'],
    [isNames(options?.direct), 'takes a list of the names of properties and actions as "direct"'],
    [isAmongNodes, 'requires the option "network": a network among the same nodes'],
  ]);
}

/** Returns what a driver offers, so that a model can adapt to it. A driver function is created as node 1 of `nodes`. */
export function driverHello(options: DriverOptions, nodes: number): DriverHello {
  checkOptions("driverHello()", options, DRIVER_OPTIONS);
  expectRules("driverHello()", driverRules(options));
  return new Driver(connect(options, nodes, callSite()!.file), nodes).hello;
}

/** The initial state and the restart faults set only the node's variable, so these steps may do nothing else. */
function silent(step: LibraryStep, what: string): LibraryStep {
  if (step.result.sent.length + step.result.outputs.length === 0) return step;
  throw new RuleError(
    `the driver's answer to ${what} has messages or outputs; give the node another input for that work, such as "start" in a Raft driver`,
  );
}

function aboutLibrary(
  { library }: Driver,
  { hasDigests }: LibraryGraph,
  options: Options,
): DriverHooks["about"] {
  return {
    library,
    routine: options.routine ?? [],
    direct: options.direct ?? [],
    isCacheable: typeof options.driver !== "string",
    ...(!hasDigests && { lacksDigests: true }),
  };
}

function declare(m: Model, name: string, nodes: IdSet, options: Options): Implementation<Id, object> {
  validate(m, nodes, options);
  const { network, observe, accepts } = options;
  const members = membersOf(nodes);
  const location = callSite()!;
  const { file } = location;
  const driver = new Driver(connect(options, nodes.size, file), nodes.size);
  const graph = new LibraryGraph(driver, nodes.size, options.members);
  let live: LiveNodes | null = null;
  let steps: LibraryGraph | LiveNodes = graph;
  /** The step that produced each node value. It lets a trace be repeated with its own commands. */
  const stepOf = new WeakMap<object, LibraryStep>();

  // A crash is a state and not an error, because a budget may still disable the step. The node keeps its last view.
  const nodeAfter = (step: LibraryStep, before = {}): NodeValue => {
    const { crashed, view } = step.result;
    const fields = crashed === null ? (stateValue(view) as object) : value({ ...before, crashed });
    const made = nodeValue(fields, step.to.id);
    if (steps === graph) stepOf.set(made, step);
    return made;
  };
  const hasCrashed = (node: NodeValue): boolean => node[HIDDEN].startsWith(CRASHED);
  const restart = (before: NodeValue): NodeValue =>
    hasCrashed(before)
      ? before
      : nodeAfter(
          silent(steps.step(before[HIDDEN], driver.input("restart")), "restart"),
          visibleFieldsOf(before),
        );
  const initial = (i: Id): NodeValue => nodeAfter(silent(graph.resets[members.indexOf(i)], "reset"));
  const variable = m.perNode(name, nodes, initial, { persistent: restart });

  let watch: WatchHistory | null = null;

  const take = (s: State, node: Id, command: string, received: LibraryMessage | null = null): State => {
    const old = s.get(variable, node);
    if (hasCrashed(old)) return s;
    const [before, step] = [viewOf(node, old), steps.step(old[HIDDEN], command)];
    const made = nodeAfter(step, before);
    const sent = step.result.sent.map((message) => {
      const fields: Record<string, unknown> = {};
      for (const name in message) if (name !== "wire") fields[name] = stateValue(message[name]);
      fields.from = node;
      fields.to = members[message.to - 1];
      fields[HIDDEN] = driver.deliver(step.to.node, message);
      return value(fields) as unknown as LibraryMessage;
    });
    let next = s.set(variable, node, made).send(network, ...sent);
    if ((observe === undefined && watch === null) || hasCrashed(made)) return next;
    const outputs = step.result.outputs.map((output) => stateValue(output)) as object[];
    const seen = { node, before, after: viewOf(node, made), outputs };
    if (watch !== null) next = next.record(watch, watchEvent(seen, command, received, sent));
    const observed = observe === undefined ? next : observe(next, seen);
    if (typeof observed === "object" && observed !== null) return observed;
    throw new RuleError("observe must return a state");
  };
  m.receive("Deliver", network, (s, message) => {
    if (accepts !== undefined && !accepts(s, message)) return;
    if (HIDDEN in message) return take(s, message.to, message[HIDDEN] as string, message);
    throw new RuleError(
      `got a message that the library did not send; use another network than ${network.kind.name}`,
    );
  });
  const reportedCrashes = declareNoCrash(m, nodes, (s, i) =>
    hasCrashed(s.get(variable, i)) ? String(s.get(variable, i).crashed) : null,
  );

  m.driverHooks = {
    about: aboutLibrary(driver, graph, options),
    variables: { views: name, network: network.kind.name, firstIndex: options.indexes?.first ?? 0 },
    indexFields: options.indexes?.fields ?? [],
    inputs: driver.hello.inputs,
    reportedCrashes,
    notes: () => doubtsOfListedNames(m, options, location),
    beginSearch(checkpoint, isFirst) {
      const shared = checkpoint ? join(checkpoint.directory, DRIVER_STEPS) : `${file}.${DRIVER_STEPS}`;
      if (isFirst && checkpoint) prepareShared(checkpoint.directory, !checkpoint.resume);
      graph.share(shared);
      if (isFirst && checkpoint?.resume) expectSameLibrary(graph);
    },
    stopWatching() {
      watch = null;
    },
    beginWalks() {
      live ??= new LiveNodes(graph, variable.kind);
      steps = live;
      return live;
    },
    endWalks() {
      steps = graph;
    },
    confineTo(follow) {
      const isActive = (): boolean => graph.confinement !== null;
      graph.confinement =
        follow && new Confinement(m.actions, isActive).record(() => graph.stepsDuring(follow));
    },
    unconfined(evaluate) {
      const { confinement } = graph;
      graph.confinement = null;
      try {
        return evaluate();
      } finally {
        graph.confinement = confinement;
      }
    },
    assumed() {
      // If a shared answer is invalid, the worker that got it reports that.
      supposing(() => graph.readShared());
      return [...driver.assumed].sort();
    },
    audit: (claim, mustStop) => auditDigests(graph, claim, mustStop),
    expectTrace(operations, evaluateLast) {
      const taken = operations.flatMap(({ operand }) => stepOf.get(operand as object) ?? []);
      const further = graph.stepsDuring(evaluateLast).filter((step) => !taken.includes(step));
      expectSteps(graph, [...taken, ...further]);
    },
  };
  return {
    input: (s, node, input, argument) => take(s, node, driver.input(input, argument)),
    reset(s, node, first) {
      const at = members.indexOf(node);
      const step = silent(steps.step(graph.resets[at].to.id, driver.reset(at + 1, first)), "reset");
      return s.set(variable, node, nodeAfter(step, visibleFieldsOf(s.get(variable, node))));
    },
    refusal: (first) => refusalOf(m, driver, first, nodes.size),
    trial: (s) =>
      startTrial(s, {
        driver,
        members,
        network,
        valueAt: (i) => s.get(variable, i),
        step: (id, command) => steps.step(id, command),
      }),
    watch(rules) {
      if (watch !== null) throw new SpecError("watch() can be called only once; give it all rules");
      watch = declareWatch(m, rules as unknown as AnyWatchOptions);
    },
    view(s, node) {
      const now = s.get(variable, node);
      // An action could mistake the unchanged view for a refused input, and drop the state that has the crash.
      const isNew = State.operationsOf(s as State).some(({ operand }) => operand === now);
      if (isNew && hasCrashed(now)) assert(false, `the library crashed: ${now.crashed}`);
      return viewOf(node, now);
    },
  };
}

provideImplementation(declare);
