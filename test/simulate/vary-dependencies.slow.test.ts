/** `--vary` only warns of a failure that a fixed quorum or a removed retry explains. All other failures stand. */
import { afterAll, describe, expect, test } from "vitest";
import { dscheck, Scratch } from "../cli/binary.ts";
import { type CheckOptions, checked } from "../support/check.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const GATE = { simulate: true, vary: true, maxStates: 1000, expect: "nothing-found" };

const simulated = (text: string, options: CheckOptions = {}) =>
  checked(scratch.write("spec.ts", text), { ...GATE, workers: 1, ...options });

/** Each server votes once. `needed` is the expression for the votes that elect. */
function election(needed: string): string {
  return `import { defineSpec, integer } from "dscheck";
  export default defineSpec({
    name: "election",
    parameters: { servers: integer({ default: 3 }), quorum: integer({ default: 2 }), f: integer({ default: 1 }) },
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
    ["p.quorum", "quorum", [2, 3, 4, 5]],
    ["p.f + 1", "f", [1, 2, 3]],
  ])(
    "with the fixed quorum %s passes, and the walks scale it",
    { tags: "costly" },
    async (needed, parameter, tried) => {
      expect(await simulated(election(needed))).toMatchObject({
        exitCode: 0,
        parameters: { servers: 3 },
        violations: [],
        simulation: {
          explained: [
            { failure: "OneLeader", cause: "fixed-quorum", needs: [parameter], parameters: { servers: 4 } },
          ],
          varied: { servers: [3, 4, 5, 7], [parameter]: tried },
        },
      });
    },
  );

  test.each<[string, string, CheckOptions]>([
    ["the computed quorum is wrong", "Math.ceil(p.servers / 2)", {}],
    ["a real bug lies behind the fixed quorum", "Math.min(p.quorum, 3)", {}],
    ["the user names the size", "p.quorum", { vary: ["servers"] }],
    ["the user expects the failure", "p.quorum", { expect: "violated:OneLeader" }],
  ])("fails if %s", async (_, needed, options) => {
    expect((await simulated(election(needed), options)).verdict).toBe("violated");
  });

  test("passes a strict gate with a warning, whose command shows the failure", { tags: "costly" }, () => {
    scratch.write("spec.ts", election("p.quorum"));
    const config = { strict: true, types: "off", checks: [{ spec: "spec.ts", ...GATE }] };
    scratch.write(
      "dscheck.config.ts",
      `import { defineConfig } from "dscheck"; export default defineConfig(${JSON.stringify(config)});`,
    );
    const { code, stdout, stderr } = dscheck(["ci", "--workers", "1"], scratch.directory);
    expect(code, stdout + stderr).toBe(0);
    expect(stdout).toContain("WARNING: a failure (OneLeader)");
    const [, words] = /npx dscheck (.*--repeat.*)/.exec(stdout)!;
    expect(dscheck(words.split(" "), scratch.directory).stdout).toContain("VIOLATED");
  });
});

/** A request may be lost, and a retry sends it again. */
function request({ resent = '"sent"', kind = "true", more = "" } = {}): string {
  return `import { defineSpec, faultBudget } from "dscheck";
  export default defineSpec({
    name: "request",
    parameters: { loss: faultBudget({ default: 1 }), retry: faultBudget({ default: 1 }) },
    model(m, p) {
      const phase = m.cell("phase", "sent");
      const [loss, retry] = [m.faultBudget("loss", p.loss), m.faultBudget("retry", p.retry)];
      const isSent = (s) => s.get(phase) === "sent";
      m.action("Serve", (s) => isSent(s) && s.set(phase, "served"));
      if (p.loss > 0) m.action("Lose", (s) => isSent(s) && s.spend(loss).set(phase, "lost"), { fault: "loss" });
      if (p.retry > 0)
        m.action("Retry", (s) => s.get(phase) !== "served" && s.spend(retry).set(phase, ${resent}), { fault: ${kind} });
      m.final("Served", (s) => s.get(phase) === "served");
      ${more}
    },
  });`;
}

describe("a deadlock without the retry", () => {
  test.each([
    ["a walk", 1000, /--repeat w/],
    ["a neighbour", 16, /--repeat x/],
  ])("is a warning if %s finds it after a loss", async (_, maxStates, key) => {
    expect(await simulated(request(), { maxStates })).toMatchObject({
      exitCode: 0,
      parameters: { retry: 1 },
      simulation: {
        explained: [{ cause: "missing-retry", needs: ["retry"], command: expect.stringMatching(key) }],
      },
    });
  });

  test.each([
    ["the retry does not help", { resent: "s.get(phase)" }],
    ["only a restart helps", { kind: '"restart"' }],
    [
      "it also occurs without a loss",
      { more: 'm.action("Forget", (s) => isSent(s) && s.set(phase, "forgotten"));' },
    ],
  ])("fails if %s", async (_, parts) => {
    expect((await simulated(request(parts))).verdict).toBe("deadlock");
  });

  test("fails if only a fault helps whose name says that it is a crash", async () => {
    expect((await simulated(request().replaceAll("retry", "crashes"))).verdict).toBe("deadlock");
  });
});
