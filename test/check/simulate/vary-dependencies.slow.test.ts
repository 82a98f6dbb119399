/** Every failure that `--vary` finds counts. A spec ties its parameters to each other with assumptions. */
import { afterAll, describe, expect, test } from "vitest";
import { dscheck, Scratch } from "../../cli/binary.ts";
import { type CheckOptions, checked } from "../../support/check.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const GATE = { simulate: true, vary: true, maxStates: 1000, expect: "nothing-found" };

const simulated = (text: string, options: CheckOptions = {}) =>
  checked(scratch.write("spec.ts", text), { ...GATE, workers: 1, ...options });

/** Each server votes once. `needed` is the expression for the votes that elect. */
function election(needed: string, assumption = "true"): string {
  return `import { defineSpec, integer } from "dscheck";
  export default defineSpec({
    name: "election",
    parameters: { servers: integer({ default: 3 }), quorum: integer({ default: 2 }), f: integer({ default: 1 }) },
    assumptions: [{ holds: (p) => ${assumption}, meaning: "quorums overlap" }],
    model(m, p) {
      const servers = m.scalarset("server", p.servers);
      const vote = m.perNode("vote", servers, 0);
      const votesFor = (s, v) => servers.count((i) => s.get(vote, i) === v);
      m.action("Vote", { i: servers, v: [1, 2] }, (s, { i, v }) => s.get(vote, i) === 0 && s.set(vote, i, v));
      m.final("AllVoted", (s) => votesFor(s, 0) === 0);
      m.invariant("OneLeader", (s) => [1, 2].some((v) => votesFor(s, v) < ${needed}));
    },
  });`;
}

describe("a larger cluster", () => {
  test.each([
    ["is a parameter", "p.quorum"],
    ["follows from a parameter", "p.f + 1"],
    ["is computed wrongly", "Math.ceil(p.servers / 2)"],
  ])("fails if the quorum %s", async (_, needed) => {
    expect(await simulated(election(needed))).toMatchObject({
      verdict: "violated",
      parameters: { servers: 4 },
    });
  });

  test("is skipped if it breaks an assumption", async () => {
    const text = election("p.quorum", "2 * p.quorum > p.servers").replace("default: 2", "default: 3");
    expect(await simulated(text)).toMatchObject({
      exitCode: 0,
      simulation: { varied: { servers: [3, 4, 5] } },
    });
  });

  test("fails the gate, which names the remedy", () => {
    scratch.write("spec.ts", election("p.quorum"));
    const config = { types: "off", checks: [{ spec: "spec.ts", ...GATE }] };
    scratch.write(
      "dscheck.config.ts",
      `import { defineConfig } from "dscheck"; export default defineConfig(${JSON.stringify(config)});`,
    );
    const { code, stdout, stderr } = dscheck(["ci", "--workers", "1"], scratch.directory);
    expect(code, stdout + stderr).toBe(1);
    expect(stdout.replaceAll(/\s+/g, " ")).toMatch(/servers=4 instead of 3\. .* as in assumptions: /);
  });
});

/** A request may be lost, and a retry sends it again. */
function request(assumption: string): string {
  return `import { defineSpec, faultBudget } from "dscheck";
  export default defineSpec({
    name: "request",
    parameters: { loss: faultBudget({ default: 1 }), retry: faultBudget({ default: 1 }) },
    assumptions: [{ holds: (p) => ${assumption}, meaning: "a loss needs a retry" }],
    model(m, p) {
      const phase = m.cell("phase", "sent");
      const loss = m.faultBudget("loss", p.loss);
      m.faultBudget("retry", p.retry);
      const isSent = (s) => s.get(phase) === "sent";
      m.action("Serve", (s) => isSent(s) && s.set(phase, "served"));
      if (p.loss > 0) m.action("Lose", (s) => isSent(s) && s.spend(loss).set(phase, "lost"), { fault: "loss" });
      if (p.retry > 0)
        m.action("Retry", (s) => s.get(phase) === "lost" && s.set(phase, "sent"));
      m.invariant("Known", (s) => s.get(phase) !== "");
      m.final("Served", (s) => s.get(phase) === "served");
    },
  });`;
}

describe("a deadlock without the retry", () => {
  test("fails if a walk finds it", async () => {
    expect(await simulated(request("true"))).toMatchObject({
      verdict: "deadlock",
      parameters: { retry: 0 },
    });
  });

  test("is skipped if it breaks an assumption", async () => {
    expect((await simulated(request("p.loss === 0 || p.retry > 0"))).exitCode).toBe(0);
  });
});
