/**
 * The four ways of docs/guides/INSTALL.md to install dscheck without `init`, each with the latest npm or pnpm:
 * `npm run test:nightly -- install-steps`. The git URL names the last commit.
 */
import { spawnSync } from "node:child_process";
import { mkdirSync, readFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, beforeAll, expect, test } from "vitest";
import { ROOT, Scratch, usersEnvironment } from "../cli/binary.ts";

const MANAGERS = "npm@12.2.3 pnpm@12.32.0";

const textOf = (name: string): string => readFileSync(join(ROOT, name), "utf8");
const { vitest } = JSON.parse(textOf("package.json")).devDependencies;
const [section] = /^## Install without.*?^## /ms.exec(textOf("docs/guides/INSTALL.md"))!;
const STEPS = [...section.matchAll(/```sh\n(.*?)```/gs)].map(([, steps]) => steps);
const ELECTION = textOf("examples/election.ts");

const TESTS = `import { assertHolds } from "dscheck";
import { test } from "vitest";

for (const name of ["election.ts", "repaired.ts"])
  test(name, () => assertHolds(new URL(name, import.meta.url), { faults: { restart: 1 } }), 120_000);
`;

const scratch = new Scratch();
afterAll(() => scratch.remove());

function ran(cwd: string, script: string): { readonly code: number | null; readonly output: string } {
  const environment = usersEnvironment();
  const PATH = join(scratch.directory, "managers/node_modules/.bin") + delimiter + environment.PATH;
  const commit = spawnSync("git", ["rev-parse", "HEAD"], { cwd: ROOT, encoding: "utf8" }).stdout.trim();
  const env = { ...environment, PATH, URL: `git+${pathToFileURL(ROOT).href.replace(/\/$/, "")}#${commit}` };
  const { status, stdout, stderr } = spawnSync("sh", ["-ec", script], { cwd, env, encoding: "utf8" });
  return { code: status, output: stdout + stderr };
}

beforeAll(() => {
  mkdirSync(join(scratch.directory, "dscheck"));
  expect(ran(ROOT, `npm pack --pack-destination '${scratch.directory}/dscheck'`)).toMatchObject({ code: 0 });
  expect(ran(scratch.directory, `npm install --prefix managers ${MANAGERS}`)).toMatchObject({ code: 0 });
}, 900_000);

test("the page has the steps for a file and for a git URL, with npm and with pnpm", () => {
  expect(STEPS.map((steps) => [steps.split(" ")[0], steps.includes("$URL")])).toEqual([
    ["npm", false],
    ["pnpm", false],
    ["npm", true],
    ["pnpm", true],
  ]);
});

test.each(STEPS.map((steps, at) => [steps, `project-${at}`]))(
  "the README's spec fails in the command and in vitest, and its repair holds, after %s",
  (steps, name) => {
    const project = join(scratch.directory, name);
    scratch.write(`${name}/package.json`, '{ "name": "mine", "private": true, "type": "module" }');
    scratch.write(`${name}/election.ts`, ELECTION);
    scratch.write(`${name}/repaired.ts`, ELECTION.replace("persistent: false", "persistent: true"));
    scratch.write(`${name}/election.test.ts`, TESTS);
    const [add, run] = steps.startsWith("pnpm") ? ["pnpm add", "pnpm exec"] : ["npm install", "npx --no --"];
    expect(ran(project, `${steps}${add} --save-dev vitest@${vitest}`)).toMatchObject({ code: 0 });
    expect(ran(project, `${run} dscheck election.ts`)).toEqual({
      code: 12,
      output: expect.stringContaining("VIOLATED: invariant OneLeader after 7 steps"),
    });
    const { output } = ran(project, `${run} vitest run --no-color`);
    expect(output).toContain("1 failed | 1 passed");
    expect(output).toContain("VIOLATED: invariant OneLeader");
  },
);
