/** The options with which a user's program was started do not disturb the threads and processes of a search. */
import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";
import { inheritedArguments, inheritedEnvironment } from "../../../src/search/node-options.ts";
import { cleanEnvironment, ROOT } from "../../cli/binary.ts";

test.each([
  "--input-type=module -e code",
  "--input-type module --eval=code",
  "-p -e code",
  "--test --test-reporter tap",
  "--watch-path src --watch",
  "--inspect-brk=9229",
])("a process does not inherit %s", (words) => {
  const execArgv = ["--require", "a.cjs", ...words.split(" "), "--max-old-space-size=99"];
  expect(inheritedArguments(execArgv)).toEqual(["--require", "a.cjs", "--max-old-space-size=99"]);
});

test.each(["--input-type=module", "--input-type module", '"--input_type=commonjs"'])(
  "%s is taken out of NODE_OPTIONS",
  (option) => {
    expect(inheritedEnvironment({ A: "1", NODE_OPTIONS: `--a ${option} --b` })).toEqual({
      A: "1",
      NODE_OPTIONS: "--a --b",
    });
  },
);

const PROGRAM = `import { check, replay } from "dscheck";
const { states } = await check("specs/classic/die-hard.ts", { workers: 1, continue: true });
const { trace } = await replay("specs/classic/die-hard.ts", { steps: ["FillBig"] });
console.log(states.distinct, trace.length);`;

test.each([
  ["an argument", ["--input-type=module"], {}],
  ["NODE_OPTIONS", [], { NODE_OPTIONS: "--input-type=module --max-old-space-size=900" }],
])("check() and replay() run in a program that has --input-type in %s", (_, words, environment) => {
  const { stdout, stderr } = spawnSync(process.execPath, [...words, "-e", PROGRAM], {
    cwd: ROOT,
    env: { ...cleanEnvironment(), ...environment },
    encoding: "utf8",
  });
  expect([stdout, stderr]).toEqual(["16 2\n", ""]);
});
