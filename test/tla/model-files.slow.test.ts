/** Configurations that are not in a `.cfg` file. Counts are those of TLC. */
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { dscheck, type Ran, Scratch } from "../cli/binary.ts";
import { type CheckOptions, checked } from "../support/check.ts";
import { LAUNCHED, launchOf } from "./launches.ts";

const { raw } = String;
const scratch = new Scratch();
afterAll(() => scratch.remove());

const run = (words: string): Ran => dscheck([...words.split(" "), "--workers", "1"], scratch.directory);
const pathOf = (name: string): string => join(scratch.directory, name);
const statesOf = async (name: string, options: CheckOptions = {}) =>
  (await checked(pathOf(name), options)).states;

describe("a configuration in the file of the module", () => {
  const write = (name: string, below: string): void =>
    void scratch.write(
      `${name}.tla`,
      raw`---- MODULE ${name} ----
EXTENDS Naturals
CONSTANT N
VARIABLE n
Init == n = 0
Next == n' = (n + 1) % N
====
${below}`.replaceAll("\n", "\r\n"),
    );
  const section = (name: string, text: string): string => `---- CONFIG ${name} ----\n${text}\n====\n`;

  test("is used unless there is a .cfg, or if --config names the file", async () => {
    write("One", `${section("Other", "N")}${section("One", "CONSTANT N = 4 INIT Init NEXT Next")}Notes?`);
    expect(await statesOf("One.tla")).toMatchObject({ generated: 5, distinct: 4 });
    scratch.write("One.cfg", "CONSTANT N = 2 INIT Init NEXT Next");
    expect(await statesOf("One.tla")).toMatchObject({ distinct: 2 });
    expect(await statesOf("One.tla", { config: pathOf("One.tla") })).toMatchObject({ distinct: 4 });
  });

  test("has errors with the lines of the file", async () => {
    write("Wrong", section("Wrong", "CONSTANT N = 4\nINIT Start NEXT Next"));
    await expect(statesOf("Wrong.tla")).rejects.toMatchObject({
      code: 150,
      message: expect.stringContaining("Wrong.tla:10:6: Start is"),
    });
  });

  test("is refused if it has another name", async () => {
    write("Named", section("Other", "CONSTANT N = 4 INIT Init NEXT Next"));
    await expect(statesOf("Named.tla", { config: pathOf("Named.tla") })).rejects.toMatchObject({
      code: 150,
      message: expect.stringContaining("between the lines ---- CONFIG Named ---- and ===="),
    });
  });
});

test("a model of the Toolbox is checked and replayed, and places are those of its file", () => {
  const launch = "Tickets.toolbox/Tickets___Small.launch";
  for (const [name, text] of Object.entries(LAUNCHED)) scratch.write(name, text);
  scratch.write(launch, launchOf({ modelCorrectnessInvariants: ["1next < 2"] }));
  expect(run(`Tickets.tla --config ${launch} --report json=r.json`)).toMatchObject({
    code: 12,
    stdout: expect.stringMatching(/model_invariant_1\s+\(\S+Small.launch:15\)\s+read/),
  });
  expect(dscheck(["replay", "r.json"], scratch.directory)).toMatchObject({
    code: 0,
    stdout: expect.stringContaining("model_invariant_1"),
  });
  expect(run(launch).stderr).toContain(`run dscheck MODULE.tla --config ${launch}`);
});
