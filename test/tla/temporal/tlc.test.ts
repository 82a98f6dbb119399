/** Where TLA2TOOLS is the path of TLC's jar, TLC checks the cases again. With `-u` its results are recorded anew. */
import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";
import { Scratch } from "../../cli/binary.ts";
import { CASES, filesOf, type TlaCase } from "./cases.ts";

const JAR = process.env.TLA2TOOLS;

function resultOf(one: TlaCase): string {
  const scratch = new Scratch();
  for (const [name, text] of Object.entries(filesOf(one))) scratch.write(name, text);
  const words = [
    "-XX:+UseSerialGC",
    "-XX:TieredStopAtLevel=1",
    "-Xmx128m",
    "-cp",
    JAR!,
    "tlc2.TLC",
    "-noGenerateSpecTE",
    "M",
  ];
  const { status, stdout } = spawnSync("java", words, { cwd: scratch.directory, encoding: "utf8" });
  scratch.remove();
  const [, generated, distinct] = /^(\d+) states generated, (\d+) distinct/m.exec(stdout) ?? [];
  return status === 0 ? `${generated} generated, ${distinct} distinct` : `exit code ${status}`;
}

test.runIf(JAR !== undefined)("the recorded results are TLC's", { timeout: 900_000 }, async () => {
  const results = Object.fromEntries(Object.entries(CASES).map(([name, one]) => [name, resultOf(one)]));
  await expect(`${JSON.stringify(results, null, 2)}\n`).toMatchFileSnapshot("recorded.json");
});
