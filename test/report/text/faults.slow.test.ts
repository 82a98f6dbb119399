/** What the command tells of faults: what each was applied to, and what may be a deadlock behind one. */
import { expect, test } from "vitest";
import type { CheckReport } from "../../../src/report/formats/json.ts";
import { dscheck } from "../../cli/binary.ts";

const fixture = (name: string): string => `test/fixtures/faults/${name}.ts`;
const words = (text: string): string => text.replaceAll(/\s+/g, " ");

test("the report names what each fault was applied to, and what it leaves alone", () => {
  const faults = ["--faults", "loss=1,crash=1"];
  const { stdout } = dscheck([fixture("loss-of-requests"), ...faults, "--verbose"]);
  expect(words(stdout)).toContain(
    "Faults loss=1: on net, requests crash=1: while a server is down, these actions are disabled: Ping, Pong, Serve; the fault does not affect Ask (its first argument is not a server)",
  );
  const json = dscheck([fixture("loss-of-requests"), ...faults, "--format", "json"]);
  expect((JSON.parse(json.stdout) as CheckReport).faults).toEqual([
    { name: "loss", limit: 1, networks: ["net", "requests"], spares: [] },
    {
      name: "crash",
      limit: 1,
      nodes: "server",
      stops: ["Ping", "Pong", "Serve"],
      spares: [{ name: "Ask", because: "its first argument is not a server" }],
    },
  ]);
});

test("an action that is never enabled is reported with the reason", () => {
  const { stdout, code } = dscheck([fixture("never-enabled"), "--faults", "crash=1"]);
  expect(code).toBe(15);
  expect(words(stdout)).toContain("Action Try is never enabled: the budget that it spends is 0 (tries=0)");
  expect(words(stdout)).toContain(
    "Action Never is never enabled: its guard is false in every reachable state",
  );
});

test("a deadlock and a doubt name the option by, if a crash disables the action that removes the node", () => {
  const spec = [fixture("removes-crashed"), "--one-model"];
  const stuck = dscheck(spec);
  expect(stuck.code).toBe(11);
  expect(words(stuck.stdout)).toContain("give the action the option by, such as { by: null }.");
  const inDoubt = dscheck([...spec, "--no-deadlock"]);
  expect(inDoubt.code).toBe(15);
  expect(words(inDoubt.stdout)).toContain(
    "Action Remove is never enabled: its guard is false in every reachable state in which no fault disables it (without the option by, the first node among its arguments must be up).",
  );
  expect(dscheck([...spec, "--set", "byMaster=true"]).code).toBe(0);
});

test("a standard fault that is never enabled is named, but is no doubt", () => {
  const { stdout, code } = dscheck([
    fixture("nothing-to-lose"),
    "--faults",
    "restart=1,disconnect=1",
    "--no-properties",
  ]);
  expect(code).toBe(0);
  expect(words(stdout)).toContain("built-in steps that were never possible: Restart, Disconnect");
});

test("a possible restart hides no deadlock", () => {
  expect(dscheck([fixture("deadlock-after-fault")]).code).toBe(11);
});

test.each(["raft-members", "raft-pre-vote", "dqlite"])("%s can have losses and duplicates", (spec) => {
  const { code, stdout } = dscheck([
    `specs/${spec}.ts`,
    "--faults",
    "loss=1,duplication=1",
    "--max-depth",
    "2",
    "--verbose",
  ]);
  expect(code).toBe(152);
  expect(words(stdout)).toMatch(/Faults loss=1: on network\b.* duplication=1: on network\b/);
});
