/** Counts up to `top`, plus a number from the environment. `read` says when and how the spec reads that number. */
import { choice, defineSpec, integer } from "dscheck";

const computed = (name: string): string | undefined => process.env[`COUNT_${name}`];
const LOADED = computed("LOADED");

const READS = {
  never: () => undefined,
  loaded: () => LOADED,
  named: () => process.env.COUNT_NAMED,
  computed: () => computed("LATE"),
  unset: () => computed("EXECUTOR"),
};

export default defineSpec({
  name: "count",
  parameters: {
    top: integer({ default: 1, min: 1, max: 2, meaning: "the last count" }),
    read: choice(["never", "loaded", "named", "computed", "unset"], {
      default: "never",
      meaning: "how the variable is read",
    }),
  },
  model(m, { top, read }) {
    const count = m.cell<number>("count", 0);
    m.action("Count", {}, (s) => s.set(count, Math.min(top + Number(READS[read]() ?? 0), s.get(count) + 1)));
    m.invariant("Small", (s) => s.get(count) < 2);
    m.final("Counted", (s) => s.get(count) >= top);
  },
});
