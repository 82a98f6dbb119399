/** The map for etcd's Raft library, on lines that need no Go. With real logs: test/systems. */
import { afterAll, expect, test } from "vitest";
import { dscheck, Scratch } from "../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const event = (name: string, term: number, log: number, more = {}) => ({
  name,
  nid: "1",
  state: { term, vote: "0", commit: 0 },
  role: "StateFollower",
  log,
  conf: [[], []],
  ...more,
});
const EVENTS = [
  event("BecomeFollower", 0, 0),
  event("BecomeFollower", 1, 0),
  event("ApplyConfChange", 1, 1, { prop: { cc: { newconf: ["1"] } } }),
];

test("an event may be a line, or the field `event` of a line", () => {
  const logs = {
    "1-bare": EVENTS,
    "2-wrapped": EVENTS.map((one) => ({ name: "raft", event: one })),
    "3-wrong": [event("BecomeFollower", 7, 0)],
    "4-other": [{ level: "info" }],
  };
  for (const [name, lines] of Object.entries(logs))
    scratch.write(`${name}.ndjson`, lines.map((line) => `${JSON.stringify(line)}\n`).join(""));
  const { stdout, stderr } = dscheck([
    ...["conform", `${scratch.directory}/*.ndjson`, "--map", "examples/etcd-raft/library-map.ts"],
    ...["specs/systems/etcd-raft.ts", "--workers", "1", "--format", "json"],
  ]);
  expect(JSON.parse(stdout).logs).toMatchObject([
    { verdict: "conforms", lines: 2 },
    { verdict: "conforms", lines: 2 },
    { verdict: "mismatch" },
    { verdict: "failed" },
  ]);
  expect(stderr).toContain('expected a TracingEvent, but the line has no field "name" or "event.name"');
});
