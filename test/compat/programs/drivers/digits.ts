/** A tiny library with levels too wide for the first search of a simulation. Only a sample can cover it. */
import { defineSpec, type InProcessDriver, type LibraryMessage, type OrderedId } from "dscheck";

type Node = OrderedId<"node">;

const driver: InProcessDriver = () => {
  let number = 0;
  const push = (digit: unknown): void => {
    number = (11 * number + Number(digit)) % 401;
  };
  return { inputs: { push }, deliver() {}, view: () => ({ number }), digest: () => String(number) };
};

export default defineSpec({
  name: "digits",
  parameters: {},
  model(m) {
    const nodes = m.orderedIds("node", 1);
    const network = m.network<LibraryMessage<Node>>("net", nodes, { kind: "bag" });
    const cluster = m.implementation<Node, { number: number }>("digits", nodes, { driver, network });
    m.action("Push", { i: nodes, digit: [1, 2, 3, 4, 5, 6] }, (s, { i, digit }) =>
      cluster.input(s, i, "push", digit),
    );
    m.invariant("Natural", { i: nodes }, (s, { i }) => cluster.view(s, i).number >= 0);
  },
});
