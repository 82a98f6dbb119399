import { describe, expect, test } from "vitest";
import { watchCalls } from "../../../src/engine/evaluation/call-frame.ts";
import { ask, evaluateAction, isFinal } from "../../../src/engine/evaluation/evaluate-spec.ts";
import { instancesOf } from "../../../src/engine/evaluation/instances.ts";
import { runScenario } from "../../../src/engine/step/scenario.ts";
import { Stepper } from "../../../src/engine/step/stepper.ts";
import type { Model, Outcome, State } from "../../../src/index.ts";
import { membersOf } from "../../../src/spec/values/ids.ts";
import { explore, modelOf } from "../../support/engine.ts";
import { Reference } from "../../support/reference.ts";

/** What is thrown, as a text. */
function thrownBy(run: () => unknown): string {
  try {
    run();
  } catch (error) {
    return String(error);
  }
  return "nothing";
}

/** A function that orders interchangeable nodes, and hides that it may not. */
function misuse(m: Model): () => void {
  const [a, b] = membersOf(m.scalarset("node", 2));
  return () => {
    try {
      void ((a as never) < (b as never));
    } catch {}
  };
}

const TOLD = "uses a model value of node as a number or with <";

describe("the search and the stepper give the same error for a misuse that a `try` hides", () => {
  const specs: Record<string, { says: string; declare: (m: Model) => void }> = {
    "in m.initial": {
      says: "initial state:",
      declare: (m) => {
        const hide = misuse(m);
        m.cell("x", 0);
        m.initial((s) => {
          hide();
          return s;
        });
      },
    },
    "in the start of a node": {
      says: "initial state:",
      declare: (m) => {
        const hide = misuse(m);
        m.perNode("x", m.scalarset("other", 1), () => {
          hide();
          return 0;
        });
      },
    },
    "in an action": {
      says: "action Try:",
      declare: (m) => {
        const hide = misuse(m);
        m.cell("x", 0);
        m.action("Try", {}, hide as () => Outcome);
      },
    },
    "in a computed range": {
      says: "action Try:",
      declare: (m) => {
        const hide = misuse(m);
        m.cell("x", 0);
        const range = () => {
          hide();
          return [1];
        };
        m.action("Try", {}, { range }, (s: State) => s);
      },
    },
    "in an invariant": {
      says: "Fine:",
      declare: (m) => {
        const hide = misuse(m);
        m.cell("x", 0);
        m.invariant("Fine", () => {
          hide();
          return true;
        });
      },
    },
    "in a premise": {
      says: "Fine:",
      declare: (m) => {
        const hide = misuse(m);
        m.cell("x", 0);
        const premise = () => {
          hide();
          return true;
        };
        m.invariant("Fine", () => true, { premise });
      },
    },
    "in a constraint": {
      says: "small:",
      declare: (m) => {
        const hide = misuse(m);
        m.cell("x", 0);
        m.constraint("small", () => {
          hide();
          return true;
        });
      },
    },
    "in a final test": {
      says: "final end:",
      declare: (m) => {
        const hide = misuse(m);
        m.cell("x", 0);
        m.final("end", () => {
          hide();
          return true;
        });
      },
    },
    "in what appends to a history": {
      says: "history h: append",
      declare: (m) => {
        const hide = misuse(m);
        const append = (h: number): number => {
          hide();
          return h;
        };
        const h = m.history("h", 0, append);
        m.action("Note", {}, (s) => s.record(h, 1));
      },
    },
  };
  for (const [where, { says, declare }] of Object.entries(specs))
    test(where, () => {
      const told = thrownBy(() => explore(modelOf(declare)));
      expect(told).toContain(`RuleError: ${says} ${TOLD}`);
      const walk = () => runScenario(new Stepper(modelOf(declare)), { initial: null, steps: [] });
      expect(thrownBy(walk)).toBe(told);
    });
});

test("a search and the stepper report an error at the start alike", () => {
  const declare = (m: Model): void => {
    m.perNode("x", m.scalarset("node", 2), () => {
      throw new Error("no start");
    });
  };
  for (const run of [
    () => explore(modelOf(declare)),
    () => new Stepper(modelOf(declare)).initialStates(),
    () => new Reference(modelOf(declare)).run(),
  ])
    expect(thrownBy(run)).toBe("EvaluationError: initial state: no start");
});

test("a value that cannot be part of a state is reported alike, with its origin", () => {
  const declare = (m: Model): void => {
    const box = m.cell<unknown>("box", 0);
    m.action("Fill", {}, (s) => s.set(box, Number.NaN));
  };
  const told = thrownBy(() => explore(modelOf(declare)));
  expect(told).toMatch(/^RuleError: action Fill: box is NaN/);
  const stepper = new Stepper(modelOf(declare));
  expect(thrownBy(() => stepper.expand(stepper.initialStates()[0]!))).toBe(told);
});

test("a watcher gets the kind and name of the running function, and learns when none runs", () => {
  const model = modelOf((m) => {
    const x = m.cell("x", 0);
    m.action("Up", {}, (s) => s.set(x, 1));
    m.invariant("Small", (s) => s.get(x) < 2, { premise: () => true });
    m.final("end", () => true);
  });
  const calls: string[] = [];
  watchCalls({ begins: (kind, name) => calls.push(`${kind} ${name}`), ends: () => calls.push("") });
  try {
    const [up] = instancesOf(model.actions);
    const [small] = model.properties;
    evaluateAction(up!, null, () => 0);
    ask({ kind: "invariant", of: small! }, {}, () => 0);
    ask({ kind: "premise", of: small! }, {}, () => 0);
    isFinal(model, () => 0);
  } finally {
    watchCalls(null);
  }
  expect(calls).toEqual(["action Up", "", "invariant Small", "", "premise Small", "", "final end", ""]);
});
