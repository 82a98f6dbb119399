/**
 * From the plain command, the first advice leads to the trace of a bug, or to a verdict in which every action has run. Each
 * search has one worker. The log has each command with its result.
 */
// Resumes at any test.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { afterAll, expect, test } from "vitest";
import { MISTAKES, sourceOf } from "../../bench/find/paper/mistakes.js";
import { ETCD, NATS, RAFT_RS, TARANTOOL, WITNESS } from "../../bench/paths/variants.js";
import { BINARY, cleanEnvironment, Scratch } from "../cli/binary.ts";

/** The number of advised commands or edits after the plain command. */
const STEPS_MAX = 3;

/**
 * The user waits this long for a search that prints no advice. A simulation's own limit is one minute, in which a slow or
 * busy machine misses the bug of the witness.
 */
function patienceFor(words: readonly string[]): string[] {
  const isTimed = words.some((word) => word === "--simulate" || word === "--reduce" || word.endsWith("=any"));
  return isTimed ? ["--max-seconds", "600"] : ["--max-states", "3000000"];
}

const scratch = new Scratch();
afterAll(() => scratch.remove());

interface Case {
  readonly name: string;
  readonly text: string;
  readonly words: readonly string[];
  readonly hasBug: boolean;
}

function bothVersions(name: string, text: string, flag: "bug" | "fixed", words: string[] = []): Case[] {
  const switched = [...words, "--set", `${flag}=true`];
  return [
    { name: `${name} with its bug`, text, words: flag === "bug" ? switched : words, hasBug: true },
    { name: `${name} without it`, text, words: flag === "bug" ? words : switched, hasBug: false },
  ];
}

const CASES: Case[] = [
  ...bothVersions("isr", readFileSync(new URL("../fixtures/isr.ts", import.meta.url), "utf8"), "bug"),
  ...bothVersions("witness", sourceOf(WITNESS), "bug"),
  ...bothVersions("tarantool-7253", sourceOf(TARANTOOL), "fixed"),
  ...bothVersions("nats-5975", sourceOf(NATS), "fixed"),
  ...bothVersions("etcd-7280", sourceOf(ETCD), "fixed"),
  // A server that is added again loses its log, so both versions violate LeaderCompleteness.
  ...bothVersions("raft-rs-571", sourceOf(RAFT_RS), "fixed", ["--property", "FollowerCatchesUp"]),
  ...["raft", "zab", "vr", "paxos", "raft-thesis"].map(
    (name): Case => ({ name, text: sourceOf({ name, spec: name, edits: [] }), words: [], hasBug: false }),
  ),
  ...MISTAKES.filter(({ name }) => ["team-early-change", "team-drop-log", "mypaxos-18"].includes(name)).map(
    (mistake): Case => ({ name: mistake.name, text: sourceOf(mistake), words: [], hasBug: true }),
  ),
];

interface Outcome {
  /** Null if the progress has printed advice, at which the user stops the search. */
  readonly verdict: string | null;
  readonly hasDeadAction: boolean;
  /** The output from the first advice on. */
  readonly advice: string;
}

/** The user lets a search run while it may still end. */
const ADVICE = /^(?:Found|Next) +(?! |This search may still end)/m;

async function untilAdvice(words: readonly string[]): Promise<Outcome> {
  const child = spawn(process.execPath, [BINARY, ...words, ...patienceFor(words), "--workers", "1"], {
    cwd: scratch.directory,
    env: cleanEnvironment(),
  });
  let [report, progress] = ["", ""];
  child.stdout.on("data", (chunk) => {
    report += chunk;
  });
  child.stderr.on("data", (chunk) => {
    progress += chunk;
    if (ADVICE.test(progress)) child.kill("SIGKILL");
  });
  await once(child, "close");
  const output = report === "" ? progress : report;
  return {
    verdict: /^Verdict +([A-Z ]+[A-Z])/m.exec(report)?.[1] ?? null,
    hasDeadAction: report.includes("is never enabled"),
    advice: output.slice(output.search(ADVICE)),
  };
}

/** The row `Command` only repeats the search that has just run. */
function advisedWords(advice: string): string[] {
  const command = /^ +npx dscheck (.+)/m.exec(advice);
  return command?.[1].split(" ") ?? expect.fail(`the advice has no command:\n${advice}`);
}

test.for(CASES)("the advice leads somewhere for $name", async (one) => {
  let { text } = one;
  let words = ["spec.ts", ...one.words];
  const started = performance.now();
  for (let step = 0; step <= STEPS_MAX; step++) {
    scratch.write("spec.ts", text);
    const { verdict, hasDeadAction, advice } = await untilAdvice(words);
    const seconds = Math.round((performance.now() - started) / 1000);
    console.log(
      `${seconds} s: dscheck ${words.join(" ")}: ${verdict ?? "running"}. ${advice.split(/\n +npx/, 1)[0].replaceAll(/\s+/g, " ")}`,
    );
    if (verdict === "VIOLATED") return expect(one.hasBug).toBe(true);
    const isPass = verdict?.startsWith("HOLDS") === true;
    if (isPass) expect(hasDeadAction).toBe(false);
    const isLast = isPass || /^Next +dscheck found no smaller model/.test(advice);
    if (isLast && !one.hasBug) return;
    if (/^Next +Add m\.ignore\(net\)/.test(advice))
      text = text.replace(/^ {4}m\.invariant\(/m, "    m.ignore(net);\n$&");
    else words = advisedWords(advice);
  }
  expect.fail(`no end after ${STEPS_MAX} pieces of advice`);
});
