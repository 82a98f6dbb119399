/**
 * A replicated log: the service that Raft and Zab implement, without leaders, terms or messages.
 *
 * There is one committed log, which only grows. Each node has learned a prefix of it. A node learns more, or forgets
 * everything in a restart; it never changes or drops single entries. Entries are the numbers from 1 to `values`.
 *
 * replicated-log/raft.ts and replicated-log/zab.ts are the maps that show that these protocols refine this spec:
 *   dscheck diff raft --refines replicated-log.ts --map replicated-log/raft.ts
 */
import { defineSpec, integer } from "dscheck";
import { List, Range } from "immutable";

export default defineSpec({
  name: "replicated-log",
  summary: "A committed log that only grows, of which each node knows a prefix; Raft and Zab refine it",
  parameters: {
    nodes: integer({ default: 3, min: 1, max: 9, meaning: "number of nodes" }),
    values: integer({ default: 2, max: 99, meaning: "number of different entries" }),
    length: integer({ default: 2, max: 20, meaning: "the most entries that the log may have" }),
  },
  model(m, p) {
    const nodes = m.scalarset("node", p.nodes);
    const log = m.cell("log", List<number>());
    const learned = m.perNode("learned", nodes, List<number>());
    const length = m.bound("length", p.length);

    /** Returns the numbers that are greater than `after`, up to `last`. */
    const upTo = (after: number, last: number): number[] => Range(after + 1, last + 1, 1).toArray();

    /** Returns every log that has more entries than `start`, and begins with them. */
    const extensions = (start: List<number>): List<number>[] =>
      upTo(0, start.size < p.length ? p.values : 0)
        .map((entry) => start.push(entry))
        .flatMap((longer) => [longer, ...extensions(longer)]);

    // Node i commits one or more entries at the end of the log, and learns the whole log.
    m.action("Commit", { i: nodes }, (s, { i }) => {
      if (!s.within(length, s.get(log).size + 1)) return;
      return extensions(s.get(log)).map((longer) => s.set(log, longer).set(learned, i, longer));
    });

    // Node i learns a longer prefix of the log.
    m.action(
      "Learn",
      { i: nodes },
      { size: (s, { i }) => upTo(s.get(learned, i).size, s.get(log).size) },
      (s, { i, size }) => s.set(learned, i, s.get(log).take(size)),
    );

    // Node i restarts, and forgets what it has learned.
    m.action("Forget", { i: nodes }, (s, { i }) => !s.get(learned, i).isEmpty() && s.set(learned, i, List()));

    m.invariant(
      "LearnedIsPrefix",
      { i: nodes },
      (s, { i }) => s.get(log).take(s.get(learned, i).size).equals(s.get(learned, i)),
      {
        meaning: "the entries that a node has learned are a prefix of the committed log",
      },
    );

    m.stepProperty(
      "LogOnlyGrows",
      (before, after) => after.get(log).take(before.get(log).size).equals(before.get(log)),
      {
        meaning: "a committed entry is never changed or removed",
      },
    );

    m.limit("values", p.values);

    return { log, learned };
  },
});
