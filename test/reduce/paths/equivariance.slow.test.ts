/** The search by paths uses symmetry only if each single instance follows every renaming. Otherwise it starts again without. */
import { List, Set } from "immutable";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import type { Model, ModelValue } from "../../../src/index.ts";
import { PathsSearch } from "../../../src/reduce/paths/search.ts";
import { PassedTests } from "../../../src/reduce/paths/symmetry/passed-tests.ts";
import { type Reporter, WorkerContext } from "../../../src/search/context.ts";
import { CaseBoard, caseBoard } from "../../../src/search/methods/case-board.ts";
import { type Explored, explore, memoryFor, modelOf, searchOptions } from "../../support/engine.ts";
import { byPaths, whyNoSymmetry } from "./by-paths.ts";
import { failuresIn } from "./same-findings.ts";

type Node = ModelValue<"node">;

function upTo(count: number): number[] {
  return Array.from({ length: count }, (_, at) => at);
}

/** `Move` gives a lease to a pair of nodes. The node outside the pair then fails. */
function lease(m: Model) {
  const nodes = m.scalarset("node", 3);
  const holders = m.cell("holders", Set<Node>());
  const renews = m.perNode("renews", nodes, false);
  const moves = m.budget("moves", 1);
  m.action("Renew", { i: nodes }, (s, { i }) => {
    return s.get(holders).size > 0 && !s.get(holders).has(i) && s.set(renews, i, true);
  });
  m.invariant("OldLeaseEnds", { i: nodes }, (s, { i }) => !s.get(renews, i));
  return { nodes, holders, moves };
}

function leaseOfPairs(takes: (all: Node[], i: Node, j: Node) => boolean, isArranged = false): Model {
  return modelOf((m) => {
    const { nodes, holders, moves } = lease(m);
    const first = m.cell<Node | null>("first", null);
    if (isArranged) m.initial((s, arrange) => s.set(first, arrange(nodes)[0]));
    m.action("Move", { i: nodes, j: nodes }, (s, { i, j }) => {
      return takes([...nodes], i, j) && s.spend(moves).set(holders, Set([i, j]));
    });
  });
}

const FAILS = { violations: [{ property: "OldLeaseEnds" }] };
const MOVE_HAS_ORDER = "Move depends on the order of interchangeable ids";

describe.for([false, true])("with audit=%s", (audit) => {
  test.for([1, -1])("a spend that takes each pair once, in the direction %i, gets no symmetry", (sign) => {
    const model = () => leaseOfPairs((all, i, j) => sign * (all.indexOf(i) - all.indexOf(j)) > 0);
    expect(whyNoSymmetry(model(), { audit })).toBe(MOVE_HAS_ORDER);
    expect(byPaths(model(), { audit })).toMatchObject(FAILS);
  });

  test("a loop whose order does not matter keeps the symmetry", () => {
    const model = () => leaseOfPairs((all, i, j) => all.indexOf(i) !== all.indexOf(j));
    expect(whyNoSymmetry(model(), { audit })).toBeNull();
    expect(byPaths(model(), { audit })).toMatchObject(FAILS);
  });

  test("the search cannot do without symmetry if one arrangement stands for all", () => {
    const model = leaseOfPairs((all, i, j) => all.indexOf(i) > all.indexOf(j), true);
    expect(byPaths(model, { audit })).toBe(MOVE_HAS_ORDER);
  });

  test("a range that lacks a renamed member gets no symmetry", () => {
    const model = () =>
      modelOf((m) => {
        const { nodes, holders, moves } = lease(m);
        const [, ...later] = nodes;
        m.action(
          "Move",
          { i: later, j: nodes },
          (s, { i, j }) => i !== j && s.spend(moves).set(holders, Set([i, j])),
        );
      });
    expect(whyNoSymmetry(model(), { audit })).toBe(MOVE_HAS_ORDER);
    expect(byPaths(model(), { audit })).toMatchObject(FAILS);
  });

  test("a step gets no symmetry if no parameter names its node", () => {
    const model = modelOf((m) => {
      const nodes = m.scalarset("node", 2);
      const owner = m.cell<Node | null>("owner", null);
      const hasWorked = m.perNode("hasWorked", nodes, false);
      m.initial((s) => nodes.map((i) => s.set(owner, i)));
      m.action("Work", (s) => s.set(hasWorked, s.get(owner)!, true));
    });
    expect(whyNoSymmetry(model, { audit })).toBe("Work depends on the order of interchangeable ids");
  });

  test("a step gets no symmetry if it reads its budget only for some order of the ids", () => {
    const model = modelOf((m) => {
      const nodes = m.scalarset("node", 2);
      const tries = m.budget("tries", 1);
      m.action("Try", { i: nodes }, (s, { i }) => {
        const [first] = nodes;
        return (first === i || s.left(tries) >= 0) && s.spend(tries);
      });
    });
    expect(whyNoSymmetry(model, { audit })).toBe("Try depends on the order of interchangeable ids");
  });

  test("an order may decide which key of a Map a step reads, although both keys are equal at first", () => {
    const model = modelOf((m) => {
      const nodes = m.scalarset("node", 2);
      const acked = m.perNode(
        "acked",
        nodes,
        nodes.toMap(() => 0),
      );
      const hasSeen = m.perNode("hasSeen", nodes, false);
      m.action("Ack", { i: nodes }, (s, { i }) => s.update(acked, i, (all) => all.set(i, 1)));
      m.action("Look", { i: nodes }, (s, { i }) => {
        const [, last] = nodes;
        return s.get(acked, i).get(last) === 1 && s.set(hasSeen, i, true);
      });
      m.invariant("Unseen", { i: nodes }, (s, { i }) => !s.get(hasSeen, i));
    });
    const result = byPaths(model, { audit });
    if (audit) expect(result).toContain("Look is not symmetric");
    else expect(result).toMatchObject({ violations: [{ property: "Unseen" }] });
  });
});

describe("loops that stop early", () => {
  /** Only a quorum without `i` and `j` reads the log, which may be empty. No rotation of `n1` and `n2` puts one first. */
  const withEmptyLog = (membersBefore: number): Model =>
    modelOf((m) => {
      const nodes = m.scalarset("node", 5);
      const log = m.perNode("log", nodes, List(["entry"]));
      const cuts = m.budget("cuts", 1);
      const numbers = Set(upTo(membersBefore));
      m.action("Cut", { i: nodes }, (s, { i }) => s.spend(cuts).set(log, i, List()));
      m.action("Probe", { i: nodes, j: nodes }, (s, { i, j }) => {
        if (i === j || !numbers.every((n) => n >= 0)) return;
        return nodes.subsets(3).some((q) => q.has(i) || q.has(j) || s.get(log, i).get(0)!.length > 0) && s;
      });
    });

  test.for([0, 600])("a loop stops before an error, after %i members of another loop", (membersBefore) => {
    const ordinary = explore(withEmptyLog(membersBefore), { symmetry: false, deadlock: false });
    expect(ordinary.violations).toMatchObject([{ property: "Probe" }]);
    expect(whyNoSymmetry(withEmptyLog(membersBefore), { audit: false })).toBe(
      "Probe depends on the order of interchangeable ids",
    );
    expect(byPaths(withEmptyLog(membersBefore), { audit: false })).toMatchObject({
      violations: [{ property: "Probe" }],
    });
    expect(byPaths(withEmptyLog(membersBefore), { audit: true })).toContain("Probe is not symmetric");
  });

  test("a step is kept although it throws for another order of the ids", () => {
    const model = modelOf((m) => {
      const nodes = m.scalarset("node", 2);
      const hasWorked = m.perNode("hasWorked", nodes, false);
      m.action(
        "Work",
        { i: nodes },
        (s, { i }) => nodes.some((k) => k !== i || JSON.parse("no JSON")) && s.set(hasWorked, i, true),
      );
      m.invariant("Idle", { i: nodes }, (s, { i }) => !s.get(hasWorked, i));
    });
    expect(failuresIn(byPaths(model, { audit: false, keepGoing: true }) as Explored).sort()).toEqual([
      "Idle",
      "Work",
    ]);
  });
});

test("an evaluation with too many renamings gets no symmetry", () => {
  const model = modelOf((m) => {
    const nodes = m.scalarset("node", 8);
    const ring = m.cell<List<Node>>("ring", List([...nodes]));
    m.action("Idle", (s) => s);
    m.invariant("Whole", (s) => s.get(ring).size === 8);
  });
  expect(whyNoSymmetry(model, { audit: false })).toBe("Whole has too many renamings to test");
});

describe("a worker that knows the passed tests of another", () => {
  /** Lets all searches from now on share their passed tests. Returns the answers that they get. */
  function sharePassedTests(): boolean[] {
    const keys = new globalThis.Set<string>();
    const answers: boolean[] = [];
    vi.spyOn(PassedTests.prototype, "add").mockImplementation((key) => void keys.add(key));
    vi.spyOn(PassedTests.prototype, "has").mockImplementation((key) => {
      answers.push(keys.has(key));
      return keys.has(key);
    });
    onTestFinished(() => void vi.restoreAllMocks());
    return answers;
  }

  test("skips them, and gets the same result", () => {
    const model = () => leaseOfPairs((_, i, j) => i !== j);
    const answers = sharePassedTests();
    const first = byPaths(model()) as Explored;
    expect(answers.splice(0)).not.toContain(true);
    const second = byPaths(model()) as Explored;
    expect(answers.filter(Boolean).length).toBeGreaterThan(answers.length / 2);
    expect([second.violations, second.paths]).toEqual([first.violations, first.paths]);
  });

  test("still tests an evaluation that has failed there", () => {
    const model = () => leaseOfPairs((all, i, j) => all.indexOf(i) > all.indexOf(j));
    sharePassedTests();
    expect([whyNoSymmetry(model()), whyNoSymmetry(model())]).toEqual([MOVE_HAS_ORDER, MOVE_HAS_ORDER]);
  });
});

test("only the first case, whose evaluations count as work, repeats the tests that another worker has passed", () => {
  const twoStarts = () =>
    modelOf((m) => {
      const nodes = m.scalarset("node", 3);
      const count = m.perNode("count", nodes, 0);
      const mode = m.cell("mode", 0);
      m.initial((s) => [s.set(mode, 0), s.set(mode, 1)]);
      m.action("Count", { i: nodes }, (s, { i }) => s.get(count, i) < 5 && s.update(count, i, (n) => n + 1));
      m.invariant("Small", { i: nodes }, (s, { i }) => s.get(count, i) < 9);
    });
  /** Lets a new worker solve a case, and counts its evaluations. */
  const evaluationsFor = (index: number, board: CaseBoard): number => {
    const model = twoStarts();
    const options = searchOptions({ deadlock: false, method: "paths", audit: false });
    const context = new WorkerContext(
      model,
      { memory: memoryFor(model), options, worker: 0 },
      {} as Reporter,
    );
    const { solver, worklist } = new PathsSearch(context, board, () => false);
    const during = vi.spyOn(solver.subject.evaluator, "during");
    solver.solve(worklist.jobAt(index)!);
    return during.mock.calls.length;
  };
  const boards = [0, 1].map(() => new CaseBoard(caseBoard(2 ** 26)));
  const alone = boards.map((board, index) => evaluationsFor(index, board));
  expect(evaluationsFor(0, boards[1])).toBe(alone[0]);
  expect(evaluationsFor(1, boards[0])).toBeLessThan(alone[1]);
});
