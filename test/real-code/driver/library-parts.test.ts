/** The parts in specs/library, on a library that is not Raft. */

import type { List } from "immutable";
import { expect, test } from "vitest";
import {
  declareCrashAfter,
  declareDisconnect,
  declareLibrary,
  declareProgress,
  declareRestart,
  type Library,
  type ProgressOptions,
  settle,
} from "../../../specs/library/index.ts";
import { runScenario } from "../../../src/engine/step/scenario.ts";
import { Stepper } from "../../../src/engine/step/stepper.ts";
import {
  type DriverFunction,
  defineSpec,
  type LibraryMessage,
  type Model,
  type OrderedId,
} from "../../../src/index.ts";
import { mapEntries, recordFields } from "../../../src/report/itf.ts";
import { correctedIn } from "../../../src/search/checkpoint/corrected.ts";

type Node = OrderedId<"node">;
type View = { readonly heard: List<string> };
type Declare = (m: Model, library: Library<Node, View>) => void;

/** A node lists its inputs and messages. The input `send` sends a Ping; the input `echo` starts an endless exchange. */
const recorder =
  (further: readonly string[]): DriverFunction =>
  ({ node, send, output }) => {
    const heard: string[] = [];
    let isFailing = false;
    const record = (input: string) => (argument?: number) => {
      heard.push(argument === undefined ? input : `${input} ${argument}`);
      if (input === "crashAfter") isFailing = true;
    };
    const inputs = {
      ...Object.fromEntries(["restart", ...further].map((input) => [input, record(input)])),
      send() {
        send({ to: 3 - node, type: "Ping" });
        if (isFailing) output({ restarted: true });
        isFailing = false;
      },
      echo: () => send({ to: 3 - node, type: "Echo" }),
      panic() {
        throw new Error("panic");
      },
    };
    return {
      inputs,
      deliver: ({ type }: { type: string }) => (type === "Echo" ? inputs.echo() : heard.push(type)),
      view: () => ({ heard: [...heard] }),
      digest: () => String(isFailing),
    };
  };

function modelOf(inputs: readonly string[], declare: Declare) {
  const spec = defineSpec({
    name: "recorded",
    parameters: {},
    model(m) {
      const nodes = m.orderedIds("node", 2);
      const network = m.network<LibraryMessage<Node>>("net", nodes, { kind: "bag" });
      const library = declareLibrary<Node, View>(m, "server", nodes, { driver: recorder(inputs), network });
      m.action("Send", { i: nodes }, (s, { i }) => library.cluster.input(s, i, "send"));
      declare(m, library);
    },
  });
  return spec.instantiate(spec.resolve({}));
}

/** Takes the steps, or throws if one is not enabled. Returns what each node has heard, and the failure of Progress. */
function after(inputs: readonly string[], declare: Declare, steps: readonly string[]) {
  const { trace, findings } = runScenario(new Stepper(modelOf(inputs, declare)), {
    initial: null,
    steps: steps.map((action) => ({ action })),
  });
  const { server, stuck } = trace.at(-1)!.state;
  const heard = mapEntries(server)!.map(([, view]) => String(recordFields(view)!.heard));
  return { heard, stuck, failed: findings.map(({ name }) => name) };
}

const ALL = ["start", "disconnect", "connect", "crashAfter"];
const NOT_ENABLED = "not-enabled";

const faults: Declare = (m, library) => {
  declareRestart(m, library, { budget: 1 });
  declareDisconnect(m, library, { budget: 1 });
};

test("a restart gives only the inputs that the driver has", () => {
  expect(after(ALL, faults, ["Restart(n1)"]).heard).toEqual([
    "start,restart,start,disconnect 2,connect 2",
    "start,disconnect 1,connect 1",
  ]);
  expect(after([], faults, ["Restart(n1)"]).heard).toEqual(["restart", ""]);
});

test("a restart loses messages only if the library has connections", () => {
  const steps = ["Send(n1)", "Restart(n1)", "Deliver(n1->n2)"];
  expect(after([], faults, steps).heard[1]).toBe("Ping");
  expect(() => after(["disconnect"], faults, steps)).toThrow(NOT_ENABLED);
});

test("a restart at a given moment spends the same budget, and needs both conditions", () => {
  const aimed: Declare = (m, library) =>
    declareRestart(m, library, {
      budget: 1,
      when: (_, i) => i.number === 2,
      moments: [
        { name: "Late", when: (s, i) => !library.cluster.view(s, i).heard.isEmpty(), meaning: "late" },
      ],
    });
  const exchange = ["Send(n1)", "Send(n2)", "Deliver(n1->n2)", "Deliver(n2->n1)"];
  expect(after([], aimed, [...exchange, "Late(n2)"]).heard[1]).toBe("Ping,restart");
  for (const steps of [["Late(n2)"], [...exchange, "Late(n1)"], [...exchange, "Restart(n2)", "Late(n2)"]])
    expect(() => after([], aimed, steps)).toThrow(NOT_ENABLED);
});

test("a closed connection holds messages until Connect, if the driver has that input", () => {
  const closing = ["Disconnect(n1, n2)", "Send(n1)"];
  expect(after(["disconnect"], faults, [...closing, "Deliver(n1->n2)"]).heard[1]).toBe("disconnect 1,Ping");
  expect(() => after(ALL, faults, [...closing, "Deliver(n1->n2)"])).toThrow(NOT_ENABLED);
  expect(after(ALL, faults, [...closing, "Connect(n1, n2)", "Deliver(n1->n2)"]).heard[1]).toBe(
    "start,disconnect 1,connect 1,Ping",
  );
});

test("an idle connection closes if the library can notice that, even only when it opens again", () => {
  const steps = ["Disconnect(n1, n2)", "Connect(n1, n2)"];
  expect(after(["connect"], faults, steps).heard).toEqual(["connect 2", "connect 1"]);
  expect(() => after([], faults, ["Disconnect(n1, n2)"])).toThrow(NOT_ENABLED);
});

test.each([
  [["connect"], ["closing the idle connections of a library"]],
  [["connect", "disconnect"], []],
])("with the inputs %j, a stored search of 0.4.0 lacks the corrections %j", (inputs, corrected) => {
  expect(correctedIn(modelOf(inputs, faults))).toEqual(corrected);
});

test("a node that crashes inside a step gets no message until it starts", () => {
  const crashes: Declare = (m, library) => declareCrashAfter(m, library, { budget: 1, diskWrites: 2 });
  const crashing = ["CrashAfter(n1, 2)", "Send(n1)", "Send(n2)"];
  expect(() => after(["crashAfter"], crashes, [...crashing, "Deliver(n2->n1)"])).toThrow(NOT_ENABLED);
  expect(after(["crashAfter"], crashes, [...crashing, "Start(n1)", "Deliver(n2->n1)"]).heard[0]).toBe(
    "crashAfter 2,Ping",
  );
  expect(() => modelOf([], crashes)).toThrow("the driver lacks the input crashAfter");
});

test.each(["restart", "amnesia"])("the built-in fault %s is refused if the driver needs start", (fault) => {
  expect(() => modelOf(["start"], (m, { nodes }) => m.faults(nodes, { [fault]: 1 }))).toThrow(
    "cannot give the driver's input start",
  );
});

type Recover = (first: Node) => ProgressOptions<Node, View>["recover"];

function tested(recover: Recover, steps: readonly string[] = []) {
  const declare: Declare = (m, library) => {
    const [first] = library.nodes;
    faults(m, library);
    declareProgress(m, library, { budget: 1, meaning: "it recovers", recover: recover(first) });
  };
  return after(ALL, declare, [...steps, "StopFaults"]);
}

test("the test of progress opens the connections of its copy, and leaves the cluster unchanged", () => {
  const lastInput: Recover = (first) => (trial) => ({ symptom: trial.view(first).heard.last("") });
  expect(tested(lastInput, ["Disconnect(n1, n2)"])).toEqual({
    heard: ["start,disconnect 2", "start,disconnect 1"],
    stuck: "connect 2",
    failed: ["Progress"],
  });
});

test("a crash during the schedule violates Progress, even if the schedule overlooks it", () => {
  const panics: Recover = (first) => (trial) => {
    trial.input(first, "panic");
    return null;
  };
  expect(tested(panics)).toMatchObject({ stuck: expect.stringContaining("panic"), failed: ["Progress"] });
});

test.each([
  ["send", 1, []],
  ["send", 0, ["Progress"]],
  ["echo", 10, ["Progress"]],
])("settle reports whether the messages after %s end within %i steps", (input, stepsMax, failed) => {
  const settles: Recover = (first) => (trial) => {
    trial.input(first, input);
    return settle(trial, stepsMax) ? null : { symptom: "restless" };
  };
  expect(tested(settles).failed).toEqual(failed);
});
