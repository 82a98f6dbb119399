/** The fairness of a network, the unfair actions in a report, and the deadlocks that a fault would end. */
import { afterAll, expect, test } from "vitest";
import { ANSWERED, FINAL, pingText, WIDE } from "../../changes/gate/ping.ts";
import { dscheck, Scratch } from "../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

function reportOf(text: string, words = "") {
  const file = scratch.write("spec.ts", text);
  return JSON.parse(dscheck([file, ...`--workers 1 --format json ${words}`.trim().split(" ")]).stdout);
}

test("a fair network covers later handlers, but no fault and no handler with its own fairness", () => {
  const before = 'm.fair("strong", [net, "Ask"], { per: "action" });';
  const after = 'm.fair("weak", "HandlePing"); m.receive("Drop", net, (s) => s, { fault: "loss" });';
  const file = scratch.write("spec.ts", pingText({ before, after }));
  const { stdout } = dscheck(["describe", file, "--faults", "duplication=1", "--format", "json"]);
  expect(JSON.parse(stdout).fairness).toEqual([
    { strength: "strong", actions: ["Ask", "HandlePong"], per: "action" },
    { strength: "weak", actions: ["HandlePing"], per: "instance" },
  ]);
});

test("a handler cannot leave the group of its network", () => {
  const before = 'm.fair("weak", net, { per: "group" }); m.fair("weak", "HandlePing");';
  expect(reportOf(pingText({ before })).error.message).toContain("names the action HandlePing twice");
});

test("a network cannot be fair twice", () => {
  expect(reportOf(pingText({ after: "m.fair(net);" })).error.message).toContain(
    "names the network net twice",
  );
});

const BLINK = 'const on = m.cell("on", false); m.action("Tick", (s) => s.update(on, (is) => !is));';
const RETRY = 'm.action("Tick", (s) => isIn("waiting")(s) && s.spend(tries));';
const SIMULATE = "--simulate --require-progress --max-states 100";

test.each([
  ["a dead end", 'm.fair("weak", "HandlePing");', "--faults restart=1", "temporal"],
  ["a loop", `${BLINK} m.fair("weak", ["HandlePing", "Tick"]);`, "", "temporal"],
  ["the loop of a walk", `${WIDE} ${BLINK} m.fair("weak", ["HandlePing", "Tick"]);`, SIMULATE, "temporal"],
  ["a stall", `${RETRY} m.fair("weak", ["HandlePing", "Tick"]);`, SIMULATE, "no-progress"],
])("the report of %s names the handler that is not fair", (_, before, words, kind) => {
  const expected = kind === "temporal" ? "violated" : kind;
  const { violations } = reportOf(
    pingText({ before, after: FINAL + ANSWERED }),
    `--expect ${expected} ${words}`,
  );
  expect(violations[0].kind).toBe(kind);
  expect(violations[0].story[0]).toBe(
    "HandlePong is not declared fair. With weak fairness for it, Answered holds in this model.",
  );
});

const VARY = "--simulate --vary --expect deadlock --max-states";

test.each([
  ["restart=any", ""],
  ["restart=1,loss=1", FINAL],
])("a simulation with %s finds a deadlock that a restart would end", (faults, after) => {
  const words = `--faults ${faults} --simulate --expect deadlock --max-states 400`;
  expect(reportOf(pingText({ after }), words).verdict).toBe("deadlock");
});

test("a crash is never tried without the restart that ends it", () => {
  const { verdict, simulation } = reportOf(
    pingText({ after: FINAL }),
    `--faults restart=1,crash=1 ${VARY} 400`,
  );
  expect(verdict).toBe("stopped");
  expect(simulation.varied).toMatchObject({ restart: [1, 2, 0], crash: [1, 2, 0] });
});
