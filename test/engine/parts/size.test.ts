/** Models that are too large to begin with. */
import { expect, test } from "vitest";
import { refuseTooLarge } from "../../../src/engine/parts/size.ts";
import { Model } from "../../../src/spec/model/model.ts";

function network(size: number): Model {
  const m = new Model();
  const nodes = m.orderedIds("node", size);
  const net = m.network("net", nodes, { kind: "bag" });
  m.receive("Take", net, (s) => s);
  return m;
}

test("a network of 180 nodes is accepted, and one of 200 is too large", () => {
  expect(() => refuseTooLarge(network(180))).not.toThrow();
  expect(() => refuseTooLarge(network(200))).toThrow(
    "it has 40,000 action instances (combinations of an action and its arguments) and 40,000 values per state (a network has one value per link)",
  );
});

test("an action or a property may not have too many instances", () => {
  const actions = new Model();
  const nodes = actions.orderedIds("node", 110);
  actions.action("Go", { i: nodes, j: nodes, k: nodes }, (s) => s);
  expect(() => refuseTooLarge(actions)).toThrow(
    /its actions have 1,331,000 instances .* Go alone has 1,331,000/,
  );
  const properties = new Model();
  const all = properties.orderedIds("node", 110);
  properties.invariant("Same", { i: all, j: all, k: all }, () => true);
  expect(() => refuseTooLarge(properties)).toThrow("its properties have 1,331,000 instances");
});

test("a network of 100,000 nodes is refused before its links are listed", () => {
  expect(() => network(100_000)).toThrow(
    /has 10,000,000,000 values per state, .* use fewer nodes \(about 180/,
  );
});
