/** Reads a variable of the environment only in a state that the short audit before Spark does not reach. */
import { defineSpec } from "dscheck";

/** Four cells with these values or 0 give 234,256 states. */
const VALUES = Array.from({ length: 21 }, (_, at) => at + 1);

const computed = (name: string): string | undefined => process.env[`COUNT_${name}`];

export default defineSpec({
  name: "late-read",
  parameters: {},
  model(m) {
    const cells = ["a", "b", "c", "d"].map((name) => m.cell<number>(name, 0));
    const isRead = m.cell<boolean>("isRead", false);
    for (const [at, cell] of cells.entries())
      m.action(`Choose${at}`, { value: VALUES }, (s, { value }) => s.set(cell, s.get(cell) || value));
    m.action("Read", {}, (s) => {
      const areAllOne = cells.every((cell) => s.get(cell) === 1);
      return s.set(isRead, areAllOne);
    });
    m.invariant("Unset", (s) => !s.get(isRead) || computed("LATE") === undefined);
    m.final("Chosen", (s) => cells.every((cell) => s.get(cell) > 0));
  },
});
