/** Computed ranges that yield records of the state. The search gives a spec proxies of these records. */
import { List, Map, Record, Set } from "immutable";
import { describe, expect, test } from "vitest";
import { assert, type Model, type StateView, value } from "../../../src/index.ts";
import { explore, modelOf } from "../../support/engine.ts";

const Box = Record({ n: 0, isOpen: true }, "ArgumentBox");
const Wrapper = Record<{ inner: unknown }>({ inner: null }, "ArgumentWrapper");

describe.each([
  ["a Record", (n: number) => Box({ n })],
  ["a value", (n: number) => value({ n, isOpen: true })],
])("%s of the state", (_, boxOf) => {
  describe.each<[string, (box: unknown) => unknown]>([
    ["as an argument", (box) => box],
    ["in an array and an object", (box) => [{ box }]],
    ["in collections", (box) => List([Set([box]), Map([[box, box]])])],
    ["in a Record and a value", (box) => Wrapper({ inner: value({ box }) })],
  ])("%s", (_, wrap) => {
    function declareBox(m: Model) {
      const box = m.cell("box", boxOf(0));
      const looked = m.cell("looked", false);
      m.action("Fill", (s) => !s.get(looked) && s.set(box, boxOf(7)));
      // The range does not read `n`, but the trace must show its value.
      const at = (s: StateView) => (s.get(box).isOpen ? [wrap(s.get(box))] : []);
      return { box, looked, at };
    }
    const violationsOf = (declare: (m: Model) => void) =>
      explore(modelOf(declare), { deadlock: false }).violations;

    test("appears in a trace", () => {
      const [{ trace }] = violationsOf((m) => {
        const { box, looked, at } = declareBox(m);
        m.action("Look", {}, { at }, (s) => s.set(looked, true));
        m.invariant("Unseen", (s) => !s.get(looked) || s.get(box).n === 0);
      });
      expect(trace.slice(1).map(({ action }) => action)).toEqual(["Fill", expect.stringMatching(/^Look.*7/)]);
    });

    test("appears in a failed assertion", () => {
      const violations = violationsOf((m) => {
        const { box, at } = declareBox(m);
        m.action("Look", {}, { at }, (s) => {
          assert(s.get(box).n === 0, "the box is full");
          return s;
        });
      });
      expect(violations).toMatchObject([{ kind: "assertion", instance: expect.stringContaining("7") }]);
    });

    test("identifies a fair step that a bound refuses", () => {
      const violations = violationsOf((m) => {
        const { box, looked, at } = declareBox(m);
        const limit = m.bound("limit", 1);
        m.action("Look", {}, { at }, (s) => s.within(limit, s.get(box).n) && s.set(looked, true));
        m.fair("weak", ["Look"]);
        m.eventually("Filled", (s) => s.get(box).n === 7);
      });
      expect(violations.map(({ property }) => property)).toEqual(["Filled"]);
    });
  });
});
