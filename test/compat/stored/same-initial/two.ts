/** Two sets of ids with one initial, and one of them ordered, so that its names are part of the state. */
import { defineSpec, type ModelValue } from "dscheck";

export default defineSpec({
  name: "same-initial",
  model(m) {
    const brokers = m.scalarset("broker", 2);
    const bookies = m.orderedIds("bookie", 2);
    const writer = m.perNode("writer", bookies, null as ModelValue<"broker"> | null);
    const written = m.cell<string>("written", "");
    const writes = m.budget("writes", 4);
    m.action("Write", { from: brokers, to: bookies }, (s, { from, to }) =>
      s.spend(writes).set(writer, to, from).set(written, `${s.get(written)}${to};`),
    );
    m.invariant("FewWrites", (s) => s.get(written).split(";").length <= 4);
  },
});
