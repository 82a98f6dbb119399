/** The line `Size` of a stopped search. */
import { afterAll, expect, test } from "vitest";
import { dscheck, Scratch } from "../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

/** Each state is a subset of 16 steps: one switches a lamp on, and each of the others sends one message. */
const CHATTER = scratch.write(
  "chatter.ts",
  `import { defineSpec, value } from "dscheck";
export default defineSpec({
  name: "chatter",
  model(m) {
    const nodes = m.orderedIds("node", 2);
    const [from, to] = nodes.members;
    const lamp = m.cell("lamp", value({ isOn: false, watts: 40 }));
    const net = m.network("net", nodes, { kind: "set" });
    m.action("Greet", (s) => s.send(net, { from, to, word: -1 }));
    m.action("Chat", { word: Array.from({ length: 14 }, (_, at) => at) }, (s, { word }) => s.send(net, { from, to, word }));
    m.action("Switch", (s) => s.set(lamp, value({ isOn: true, watts: 40 })));
  },
});`,
);

function report(...words: string[]): string {
  return dscheck([CHATTER, "--types", "off", "--workers", "1", ...words], scratch.directory).stdout.replace(
    /\s+/g,
    " ",
  );
}

test("a stopped search names its largest variables and its busiest sender", () => {
  // The subsets of at most six among 16 steps, and among the 15 messages.
  const text = report("--max-depth", "6", "--verbose");
  expect(text).toContain("Size In the first 14,893 states, net has 9,949 values, and lamp has 2.");
  expect(text).toMatch(
    /99% differ from another only in their messages. Chat \(chatter.ts:10\) sends 9\d% of/,
  );
  expect(text).toContain("Distinct values net 9,949 lamp 2 .isOn 2 .watts 1 ");
});

test("a search that ends, or stops early, has no such line", () => {
  expect(report()).toMatch(/65,536 distinct, 0 queued; depth 16 Next/);
  expect(report("--max-depth", "3")).toMatch(/queued; depth 3 Time/);
});
