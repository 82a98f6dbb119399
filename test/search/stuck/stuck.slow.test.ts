/** The commands that meet a protocol which runs forever, but cannot finish. */
import { afterAll, expect, test } from "vitest";
import { dscheck, Scratch } from "../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

/** A job may be lost, unless `isSaved`. The heartbeats have 2^bits states. */
const jobText = ({ isSaved = false, bits = "1" }) => `import { defineSpec, integer } from "dscheck";
export default defineSpec({
  name: "job",
  parameters: { bits: integer({ default: 16, min: 1, max: 16, meaning: "heartbeats" }) },
  model(m, p) {
    const state = m.cell<string>("state", "new");
    const most = m.bound("bits", p.bits);
    const beats = m.cell<number>("beats", 0);
    m.action("Finish", (s) => s.get(state) === "new" && s.set(state, "done"));
    m.action("Lose", (s) => s.get(state) === "new" && s.set(state, "lost"));
    m.action("Beat", { k: [0, 1] }, (s, { k }) => s.within(most, 1) && s.update(beats, (n) => (2 * n + k) % 2 ** ${bits}));
    if (${isSaved}) m.action("Save", (s) => s.get(state) === "lost" && s.set(state, "new"));
    m.invariant("Known", (s) => s.get(state) !== "");
    m.final("Done", (s) => s.get(state) === "done");
  },
});
`;
scratch.write("job.ts", jobText({}));
scratch.write("unsaved.ts", jobText({ bits: "2" }));
scratch.write("saved.ts", jobText({ isSaved: true }));
scratch.write("large.ts", jobText({ bits: "p.bits" }));
scratch.write("fixed-size.ts", jobText({ bits: "16" }));

const run = (line: string) => dscheck(line.split(" "), scratch.directory);
const inOneLine = (text: string): string => text.replaceAll(/\s+/g, " ");

test("the report shows the state that cannot recover, and the remedy for a protocol that runs forever", () => {
  const { code, stdout } = run("job.ts");
  expect(code).toBe(11);
  expect(inOneLine(stdout)).toContain("DEADLOCK: the protocol is stuck after 1 step");
  expect(inOneLine(stdout)).toContain(
    "If the protocol may rightly wait or run forever from here, declare such states",
  );
});

test.each(["scenario=job.yaml", "json=job.json", "itf=job.itf.json"])(
  "replay confirms the trace in %s",
  (report) => {
    expect(run(`job.ts --report ${report}`).code).toBe(11);
    expect(run(`replay ${report.split("=")[1]}`)).toMatchObject({
      code: 0,
      stdout: expect.stringContaining("cannot reach a final state"),
    });
  },
);

test("the printed command confirms a repair, and refutes a copy without one", () => {
  const [, key] = /job-repaired\.ts --repeat (\S+)/.exec(run("job.ts").stdout)!;
  const repaired = run(`diff job.ts saved.ts --repeat ${key}`);
  expect(repaired).toMatchObject({ code: 0, stdout: expect.stringContaining("REPAIRED") });
  expect(run(`diff job.ts unsaved.ts --repeat ${key}`).code).toBe(1);
});

test("a smaller size decides if the short search is too large", { tags: "costly" }, () => {
  const { code, stdout } = run("large.ts");
  expect(code).toBe(11);
  expect(inOneLine(stdout)).toContain("This result is for the size with bits=2");
});

test("without a smaller size, there is no verdict", { tags: "costly" }, () => {
  expect(run("fixed-size.ts")).toMatchObject({
    code: 152,
    stdout: expect.stringContaining("not-checked:final-states"),
  });
});
