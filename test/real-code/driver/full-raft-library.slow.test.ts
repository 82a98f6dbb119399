/** The spec raft-library, and `raftLibrary` with `full: true`, on a Raft with every input and with planted bugs. */
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { dscheck, ROOT, Scratch } from "../../cli/binary.ts";
import { type CheckOptions, type CheckReport, checked } from "../../support/check.ts";
import { seedCount, smallOrLarge } from "../../support/full.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const FIXTURES = join(ROOT, "test/real-code/driver/fixtures");

interface Case {
  readonly bug: string;
  /** Parameters, separated by spaces. There are two nodes unless they say otherwise. */
  readonly set: string;
  readonly after?: readonly string[];
  readonly links?: string;
}

function valuesOf(set: string): string[] {
  return [...(set.includes("nodes=") ? [] : ["nodes=2"]), ...set.split(" ").filter(Boolean)];
}

function run(words: readonly string[], set: string): { code: number | null; text: string; stderr: string } {
  const { code, stdout, stderr } = dscheck(
    [...words, "--workers", "1", ...valuesOf(set).flatMap((one) => ["--set", one])],
    FIXTURES,
  );
  return { code, stderr, text: (stdout + stderr).replace(/\s+/g, " ") };
}

/** The spec is outside any npm project, so this also tests the import from `dscheck/specs`. */
function specOf({ bug, after = [], links = "ordered" }: Case): string {
  return scratch.write(
    "raft.ts",
    `import { defineSpec } from "dscheck";
    import { fullRaftParameters, raftLibrary } from "dscheck/specs/raft/library.ts";
    import { fullRaft } from ${JSON.stringify(join(FIXTURES, "full-raft.mjs"))};
    export default defineSpec({ name: "full", parameters: fullRaftParameters, model(m, p) {
      raftLibrary(m, p, { driver: fullRaft("${bug}", { links: "${links}" }), full: true });
      m.startAfter(${JSON.stringify(after)});
    } });`,
  );
}

/** For the tests of what the command prints. */
const search = (given: Case, ...words: string[]) => run([specOf(given), "--no-audit", ...words], given.set);

function reportOf(given: Case, options: CheckOptions = {}): Promise<CheckReport> {
  const set = Object.fromEntries(valuesOf(given.set).map((one) => one.split("=")));
  return checked(specOf(given), { set, audit: false, ...options });
}

const PASSES = { exitCode: 0 };
const LOSES_A_WRITE = { violations: [{ kind: "invariant", property: "ReportsCommittedWrites" }] };

const command = (driverWords: string, set: string, ...words: string[]) =>
  run(["raft-library", "--set", `driver=node full-raft-driver.mjs ${driverWords}`, ...words], set);

/** The audit of a simulation's first search takes seconds. The exhaustive searches audit the same driver. */
const SIMULATE = smallOrLarge(["--simulate", "--no-audit"], ["--simulate"]);

const exchanges = (count: number, i: number, j: number): string[] =>
  Array.from({ length: count }, () => [`Deliver(n${i}->n${j})`, `Deliver(n${j}->n${i})`]).flat();

/** Node 1 sends a message at its start. It then wins a pre-vote and a vote, and commits its first entry. */
const ELECTED = ["Deliver(n1->n2)", "Timeout(n1)", ...exchanges(2, 1, 2)];
const SETTLED = [...ELECTED, ...exchanges(1, 1, 2)];
const DEPOSED = [...SETTLED, "Timeout(n2)", ...exchanges(3, 2, 3), "Write(n2)", ...exchanges(1, 2, 3)];

describe("a planted bug", () => {
  test.each<[string, Case]>([
    ["CommittedOnMajority", { bug: "rewrites-log", set: "crashAfter=1", after: SETTLED }],
    ["CommittedOnMajority", { bug: "counts-learners", set: "nodes=3 learners=1 writes=0", after: ELECTED }],
    ["CommittedOnMajority", { bug: "counts-learners", set: "spares=1 additions=1 writes=0", after: SETTLED }],
    ["TermGrows", { bug: "takes-old-term", set: "", links: "unordered" }],
    ["Linearizable", { bug: "reads-locally", set: "nodes=3 elections=2 reads=1", after: DEPOSED }],
    ["CommitGrows", { bug: "lowers-commit", set: "heartbeats=1", links: "unordered" }],
    ["MatchGrows", { bug: "lowers-match", set: "", links: "unordered" }],
    ["NextAboveMatch", { bug: "keeps-next", set: "" }],
    ["CommitsWritesOnce", { bug: "appends-twice", set: "" }],
    ["CommitsOwnTerm", { bug: "commits-old-term", set: "transfers=1 heartbeats=1", after: ELECTED }],
    ["ReportsCommittedWrites", { bug: "reports-early", set: "" }],
    ["NoCrash", { bug: "throws-at-transfer", set: "transfers=1" }],
    [
      "Progress",
      { bug: "ignores-snapshots", set: "nodes=3 snapshots=1 disconnect=1 progress=1", after: SETTLED },
    ],
    [
      "LeaderCompleteness",
      { bug: "overlaps-changes", set: "nodes=3 elections=2 removals=2", after: DEPOSED },
    ],
  ])("violates %s (case %#)", { tags: "costly" }, async (property, given) => {
    const report = await reportOf(given, { properties: [property], expect: `violated:${property}` });
    expect(report).toMatchObject(PASSES);
  });

  test.each<Case>([
    { bug: "lowers-match", set: "", links: "ordered" },
    { bug: "lowers-match", set: "without=MatchGrows", links: "unordered" },
    { bug: "appends-twice", set: "without=propose" },
  ])("is out of reach with %j", { tags: "costly" }, async (given) => {
    const report = await reportOf(given);
    expect(report).toMatchObject(PASSES);
  });
});

describe("a correct library", { tags: "costly" }, () => {
  test.each<[string]>([
    ["removals=1 restart=1 writes=0"],
    ["crashAfter=1 reads=1"],
    ["spares=1 additions=2 writes=0"],
  ])("raises no alarm with %s", async (set) => {
    const report = await reportOf({ bug: "none", set: `${set} progress=1`, after: SETTLED });
    expect(report).toMatchObject(PASSES);
  });

  test.each(["ordered", "unordered"])(
    "gets every input in a simulation with %s links",
    (links) => {
      const states = String(seedCount(3000, 8000));
      const { text } = search({ bug: "none", set: "nodes=3", links }, "--simulate", "--max-states", states);
      expect(text).toContain("Verdict NOTHING FOUND");
      expect(text).toContain("every action was taken");
    },
    300_000,
  );

  test("is reported if it elects no second leader and installs no snapshot", () => {
    const { text } = search({ bug: "none", set: "elections=2 snapshots=1 writes=0", after: SETTLED });
    expect(text).toMatch(/Verdict .*SecondLeader.*SnapshotInstalled/);
  });

  test("gets a verdict that names the unused inputs", () => {
    expect(search({ bug: "none", set: "" }).text).toContain(
      'the inputs without a budget do not matter ("heartbeat",',
    );
  });
});

describe("a write that is reported just before a crash in the same step", { tags: "costly" }, () => {
  test("must survive", async () => {
    const report = await reportOf({ bug: "reports-before-disk", set: "nodes=1 crashAfter=1" });
    expect(report).toMatchObject(LOSES_A_WRITE);
  });

  test("raises no alarm if it is on the disk", async () => {
    const report = await reportOf({ bug: "writes-after-report", set: "nodes=1 crashAfter=1 writes=2" });
    // A single node receives no message, which is a doubt.
    expect(report).toMatchObject({ verdict: "in-doubt", violations: [] });
  });
});

describe("the entries that are read just before a crash in the same step", () => {
  const set = "nodes=1 crashAfter=1 reads=1";

  test("must survive", { tags: "costly" }, async () => {
    const report = await reportOf({ bug: "reads-before-disk", set });
    expect(report).toMatchObject(LOSES_A_WRITE);
  });

  test("must survive in a check without writes too", async () => {
    const report = await reportOf({ bug: "reads-before-disk", set: `${set} writes=0` });
    expect(report).toMatchObject(LOSES_A_WRITE);
  });

  test("raise no alarm if they are on the disk", async () => {
    // A single node sends nothing, and has no follower.
    const report = await reportOf(
      { bug: "writes-after-read", set },
      { allowNotes: ["never-enabled:Deliver", "vacuous:MatchGrows", "vacuous:NextAboveMatch"] },
    );
    expect(report).toMatchObject(PASSES);
  });
});

describe("the command", () => {
  test("names the properties, goals and budgets that tested nothing", { tags: "costly" }, () => {
    const hello = '{"inputs":["start","timeout","propose","forget"]}';
    const { text } = command(`shows-little '${hello}'`, "restart=3", "--no-audit");
    for (const name of ["MatchGrows", "NextAboveMatch", "ReportsCommittedWrites"])
      expect(text).toContain(`${name} is vacuous`);
    expect(text).toMatch(/not checked, because .*SecondLeader, SnapshotInstalled/);
    expect(text).toContain('the budgets that no input can spend do not matter ("restart=3")');
  });

  test("calls no property vacuous if the driver shows everything", { tags: "costly" }, () => {
    expect(command("none", "", "--no-audit").text).toMatch(/^(?!.*vacuous).*14 more properties hold/);
  });

  test("saves a walk as a scenario that says which message of a link arrives", {
    tags: "costly",
    timeout: 180_000,
  }, () => {
    const scenario = join(scratch.directory, "reordered.yaml");
    const words = [...SIMULATE, "--seed", "1", "--report", `scenario=${scenario}`];
    expect(command("lowers-match", "progress=0 crashAfter=0", ...words).text).toMatch(
      /--repeat w.*MatchGrows/,
    );
    const replay = (...more: string[]) => dscheck(["replay", scenario, ...more], FIXTURES);
    expect(replay()).toMatchObject({ code: 0, stderr: "" });
    expect(replay("--set", "driver=node full-raft-driver.mjs none").code).toBe(1);
  });

  test("reports a warning without failing, and prints a command that fails for it", {
    tags: "costly",
    timeout: 180_000,
  }, () => {
    const set = "without=Linearizable";
    const walks = [...SIMULATE, "--seed", "1", "--max-states", "300"];
    const { code, text } = command("reads-locally", `nodes=3 ${set}`, ...walks, "--expect", "nothing-found");
    expect(code, text).toBe(0);
    expect(text).toContain("Also seen, WARNING: the library breaks ReadHasQuorum");
    const key = /--property ReadHasQuorum .*?--repeat (\S+)/.exec(text)![1];
    const again = [...SIMULATE, "--property", "ReadHasQuorum", "--repeat", key];
    expect(command("reads-locally", `nodes=3 ${set}`, ...again).text).toContain(
      "VIOLATED: step property ReadHasQuorum",
    );
  });

  test("gives a search that checks no warning the same states with warnings=1, and a trace that replays", {
    tags: "costly",
  }, () => {
    const report = join(scratch.directory, "unwatched.json");
    const statesWith = (set: string, ...words: string[]) =>
      /States .*? distinct/.exec(
        command("needs-no-votes", `elections=2 writes=0 ${set}`, "--no-audit", ...words).text,
      )![0];
    expect(statesWith("warnings=1", "--report", `json=${report}`)).toBe(statesWith("warnings=0"));
    const replayed = dscheck(["replay", report], FIXTURES);
    expect(replayed).toMatchObject({ code: 0, stderr: "" });
    expect(replayed.stdout).toContain("warnings.ElectedByMajority");
  });

  test("does not blame the library for the term of a corrupted disk", { tags: "costly" }, () => {
    const words = ["--property", "TermGrows", "--no-audit"];
    const { code, text } = command(
      `needs-no-start '{"inputs":["timeout","forget","restart"]}'`,
      "corruption=1",
      ...words,
    );
    expect(code, text).toBe(0);
  });

  test("does not report an earlier crash as a failure of Progress", { tags: "costly" }, () => {
    const given = { bug: "throws-at-transfer", set: "transfers=1 writes=0 progress=1" };
    const { text } = search(
      { ...given, after: [...SETTLED, "Transfer(n1, n2)", "Deliver(n1->n2)"] },
      "--continue",
    );
    expect(text).toContain("VIOLATED: invariant NoCrash");
    expect(text).not.toContain("Progress is violated");
  });

  test("reports spent budgets with which a search finds the violation", { tags: "costly" }, () => {
    const { text } = command("keeps-next", "", ...SIMULATE, "--seed", "1", "--format", "json");
    const { parameters } = JSON.parse(text).simulation.exhaustive;
    const spent = Object.entries(parameters)
      .map((entry) => entry.join("="))
      .join(" ");
    expect(spent).toContain("timers=0");
    expect(command("keeps-next", spent).text).toContain("VIOLATED: invariant NextAboveMatch");
  });

  test("keeps the budget that the shape of a trace needs in the command of the exhaustive search", {
    tags: "costly",
    timeout: 180_000,
  }, () => {
    const { stdout } = dscheck(
      [
        ...[
          "raft-library",
          "--set",
          "driver=node full-raft-driver.mjs counts-learners",
          "--set",
          "without=add",
        ],
        ...[
          "--property",
          "CommittedOnMajority",
          ...SIMULATE,
          "--repeat",
          "w3.g.1.4.1.4.2-2.8",
          "--workers",
          "1",
        ],
      ],
      FIXTURES,
    );
    expect(stdout).toContain('"2 voters and 1 learner"');
    expect(stdout).toMatch(/--set additions=1 .*--set shapes=1/);
  });

  test("reports each failed property with --continue", { tags: "costly" }, () => {
    const { text } = command("appends-twice,reports-early", "", "--continue", "--no-audit");
    expect(text).toContain("CommitsWritesOnce(n1) is violated");
    expect(text).toContain("ReportsCommittedWrites is violated");
  });

  test("runs the driver in the current directory, and says which node is stuck and what was tried", {
    tags: "costly",
  }, () => {
    const { code, text } = command("never-reconnects", "restart=1 progress=1", "--no-audit");
    expect(code, text).toBe(12);
    expect(text).toContain("no leader is elected");
    expect(text).toContain("n1 ends as pre-candidate in term 0");
    expect(text).toMatch(/tried \d+ x timeout at n1, n2/);
  });

  test.each([
    [`none '{"members":false}'`, "learners=1", 'its hello needs "members":true'],
    ["none", "without=reads", 'parameter without: cannot leave out "reads"; choose from'],
    [`none '{"inputs":["timeout","forget"]}'`, "reads=1", "1 has no effect without the driver's input read"],
    ["none", "amnesia=1", "the fault amnesia cannot"],
    ["none", "corruption=1", "the fault corruption cannot"],
  ])("refuses %s %s in one line", (driverWords, set, message) => {
    const { code, stderr } = command(driverWords, set);
    expect(code).not.toBe(0);
    expect(stderr.trim().split("\n")).toEqual([expect.stringContaining(message)]);
    expect(stderr).not.toContain("threw");
  });
});
