/**
 * Where TLA2TOOLS is the path of TLC's jar, the recorded results are compared with TLC's again; `-u` records them anew. The
 * expressions and some models need the community modules too: COMMUNITY_MODULES is their class path, with Apalache's `src/tla`.
 * ONLY_NEW=1 skips recorded models and corners.
 */

import { spawnSync } from "node:child_process";
import { delimiter } from "node:path";
import { describe, expect, test } from "vitest";
import { Scratch } from "../cli/binary.ts";
import { CORNERS, moduleOfCorner } from "./corners.ts";
import { CONSTANTS, EXPRESSIONS, moduleOf } from "./expressions.ts";
import { DIFFERENCES, moduleOfDifference } from "./grammar/differences.ts";
import { filesOf, MODELS } from "./models.ts";
import { RUNS, summaryOf } from "./runs.ts";
import { recorded } from "./support.ts";
import { moduleWith, TEXTS } from "./texts.ts";

const { TLA2TOOLS, COMMUNITY_MODULES } = process.env;

function java(files: Record<string, string>, ...words: string[]): { status: number | null; stdout: string } {
  const scratch = new Scratch();
  for (const [name, text] of Object.entries(files)) scratch.write(name, text);
  const path = [TLA2TOOLS, COMMUNITY_MODULES ?? []].flat().join(delimiter);
  const options = [
    "-XX:+UseSerialGC",
    "-XX:TieredStopAtLevel=1",
    "-Xmx128m",
    "-Dfile.encoding=UTF-8",
    "-Dtlc2.tool.impl.Tool.cdot=true",
    "-cp",
    path,
  ];
  const run = spawnSync("java", [...options, ...words], { cwd: scratch.directory, encoding: "utf8" });
  scratch.remove();
  return run;
}

const TLC = ["tlc2.TLC", "-noGenerateSpecTE", "M"];

/** Whether a case cannot run without COMMUNITY_MODULES. It then keeps its recorded result, and the log names it. */
function lacksModule(name: string, stdout: string): boolean {
  const [, missing] = /Cannot find source file for module (\w+)/.exec(stdout) ?? [];
  if (missing === undefined || COMMUNITY_MODULES !== undefined) return false;
  console.log(`"${name}" is skipped: it needs ${missing} from COMMUNITY_MODULES.`);
  return true;
}

async function expectRecorded(name: string, entries: readonly (readonly unknown[])[]): Promise<void> {
  await expect(`${JSON.stringify(Object.fromEntries(entries), null, 2)}\n`).toMatchFileSnapshot(
    `recorded/${name}.json`,
  );
}

describe.runIf(TLA2TOOLS !== undefined)(
  "the recorded results are those of the TLA+ tools",
  { timeout: 900_000 },
  () => {
    test("models", async () => {
      const before = process.env.ONLY_NEW === undefined ? {} : recorded("models");
      const results = Object.entries(MODELS).map(([name, one]) => {
        if (name in before) return [name, before[name]];
        const { status, stdout } = java(filesOf(one), ...TLC);
        if (lacksModule(name, stdout)) return [name, recorded("models")[name]];
        const [, generated, distinct] = /^(\d+) states generated, (\d+) distinct/m.exec(stdout) ?? [];
        expect(generated, stdout).toBeDefined();
        const steps = (stdout.match(/^State \d+:/gm)?.length ?? 1) - 1;
        if (status === 0) return [name, `${generated} generated, ${distinct} distinct`];
        return [
          name,
          status === 12 ? `violated after ${steps} steps` : status === 14 ? "assertion" : "error",
        ];
      });
      await expectRecorded("models", results);
    });

    test("runs", async () => {
      const before = process.env.ONLY_NEW === undefined ? {} : recorded("runs");
      const results = Object.entries(RUNS).map(([name, one]) => {
        if (name in before) return [name, before[name]];
        const queue = one.isDepthFirst ? ["-Dtlc2.tool.queue.IStateQueue=StateDeque"] : [];
        const { status, stdout } = java(filesOf(one), ...queue, ...TLC);
        if (lacksModule(name, stdout)) return [name, recorded("runs")[name]];
        const [, generated, distinct] = /^(\d+) states generated, (\d+) distinct/m.exec(stdout) ?? [];
        return [name, summaryOf(status!, `${generated} generated, ${distinct} distinct`, stdout.split("\n"))];
      });
      await expectRecorded("runs", results);
    });

    test.runIf(COMMUNITY_MODULES !== undefined)("expressions", async () => {
      const values = Object.entries(EXPRESSIONS).flatMap(([extended, texts]) => {
        const printing = texts
          .map((_, at) => `ASSUME PrintT("<") /\\ PrintT(E${at}) /\\ PrintT(">")`)
          .join("\n");
        const { stdout } = java({ "M.tla": moduleOf(extended, printing), "M.cfg": CONSTANTS }, ...TLC);
        const printed = [...stdout.matchAll(/^"<"\n(.*?)\n">"$/gms)];
        expect(printed.length, stdout.slice(-1500)).toBe(texts.length);
        return texts.map((text, at) => [text, printed[at]![1]!.replace(/\s+/g, " ")]);
      });
      await expectRecorded("expressions", values);
    });

    test.runIf(COMMUNITY_MODULES !== undefined)("corners", async () => {
      const before = process.env.ONLY_NEW === undefined ? {} : recorded("corners");
      const values = Object.entries(CORNERS).map(([name, one]) => {
        if (name in before) return [name, before[name]];
        const { stdout } = java({ "M.tla": moduleOfCorner(one), "M.cfg": one.config ?? "" }, ...TLC);
        const printed = /^"<"\n(.*?)\n">"$/ms.exec(stdout);
        expect(printed, stdout).not.toBeNull();
        return [name, printed![1]!.replace(/\s+/g, " ")];
      });
      await expectRecorded("corners", values);
    });

    test("differences", async () => {
      const values = Object.entries(DIFFERENCES).map(([name, text]) => {
        const { stdout } = java({ "M.tla": moduleOfDifference(text), "M.cfg": "" }, ...TLC);
        return [
          name,
          /Parsing or semantic analysis failed/.test(stdout)
            ? "refused"
            : /^<<"A", (.*)>>$/m.exec(stdout)![1],
        ];
      });
      await expectRecorded("differences", values);
    });

    test("texts", async () => {
      const verdicts = TEXTS.map(([text]) => {
        const { stdout } = java({ "M.tla": moduleWith(text), "M.cfg": "" }, ...TLC);
        expect(stdout).toContain("Parsing file");
        return [text, /Parsing or semantic analysis failed/.test(stdout) ? "refused" : "accepted"];
      });
      await expectRecorded("texts", verdicts);
    });
  },
);
