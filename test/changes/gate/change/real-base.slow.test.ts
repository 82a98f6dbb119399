/** `dscheck ci` runs the base with the base's own files, and notices a configuration that is gone. */
import { mkdirSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { dscheck, type Ran } from "../../../cli/binary.ts";
import { configOf, LARGE, QUEUE, queueRepository, SMALL, unwrapped } from "../queue.ts";
import { OUTSIDE, type Repository } from "../repository.ts";

const FITS = "const fits = (size: number) => size <= 2;";
const PULL_REQUEST = { pull_request: { labels: [] } };

/** Runs the gate as the workflow of `init` does, in a project's folder. */
function gate(repository: Repository, folder = ".", event: object = PULL_REQUEST): Ran {
  repository.write(".git/event.json", JSON.stringify(event));
  const ran = dscheck(
    ["ci", "--workers", "1", "--weaker-label", "weaker"],
    join(repository.directory, folder),
    {
      ...OUTSIDE,
      GITHUB_EVENT_NAME: Object.keys(event)[0],
      GITHUB_EVENT_PATH: join(repository.directory, ".git/event.json"),
      GITHUB_BASE_REF: "pull_request" in event ? "main" : "",
    },
  );
  return { ...ran, stdout: unwrapped(ran.stdout) };
}

const weaker = (text: string) => ({ code: 1, stdout: expect.stringContaining(`WEAKER ${text}`) });

function importingFits(specifier: string): Repository {
  const repository = queueRepository([LARGE]);
  repository.write("queue.ts", QUEUE.replace(FITS, `import { fits } from "${specifier}";`));
  return repository;
}

test("a property that another package of the workspace weakens needs the label", () => {
  const repository = importingFits("rules");
  repository.write("rules/index.ts", `export ${FITS}`);
  repository.commit("workspace");
  mkdirSync(join(repository.directory, "node_modules"));
  symlinkSync(
    join(repository.directory, "rules"),
    join(repository.directory, "node_modules/rules"),
    "junction",
  );
  repository.write("rules/index.ts", `export ${FITS.replace("2", "9")}`);
  expect(gate(repository)).toMatchObject(weaker("changed property Fits"));
});

test("an installed package is the same in the base, but --changed-only does not skip its check", () => {
  const repository = importingFits("rules");
  repository.commit("package");
  repository.write("node_modules/rules/index.js", "exports.fits = (size) => size <= 2;");
  expect(gate(repository)).toMatchObject({ code: 0, stderr: "" });
  expect(repository.checks(["--base", "main", "--changed-only"])).toMatchObject([{ changed: true }]);
});

test("a generated file gets a warning, because it is not compared", () => {
  const repository = importingFits("./built.ts");
  repository.commit("generated");
  repository.write("built.ts", `export ${FITS}`);
  expect(gate(repository)).toMatchObject({ code: 0, stderr: expect.stringContaining("not track built.ts") });
});

test.each(['"./" + name', "resolve(name)"])(
  "a configuration that lists files as %s sees the old ones",
  (spec) => {
    const repository = queueRepository([LARGE]);
    repository.write("queue-2.ts", QUEUE);
    repository.write(
      "dscheck.config.ts",
      `import { readdirSync } from "node:fs";
    import { resolve } from "node:path";
    import { defineConfig } from "dscheck";
    const names = readdirSync(".").filter((name) => name.startsWith("queue"));
    export default defineConfig({ checks: names.map((name) => ({ name, spec: ${spec} })) });`,
    );
    repository.commit("all specs");
    repository.git("rm", "queue-2.ts");
    expect(gate(repository)).toMatchObject(weaker("removed check queue-2.ts 1 check in"));
  },
);

test("a configuration that asks git for its specs gets those of the base", () => {
  const repository = queueRepository([LARGE]);
  repository.write("queue-2.ts", QUEUE);
  repository.write(
    "dscheck.config.ts",
    `import { execSync } from "node:child_process";
    import { defineConfig } from "dscheck";
    const names = String(execSync("git ls-files")).match(/^queue.*/gm);
    export default defineConfig({ checks: names.map((spec) => ({ spec })) });`,
  );
  repository.commit("all specs");
  repository.git("rm", "queue-2.ts");
  expect(gate(repository)).toMatchObject(weaker("removed check queue-2.ts 1 check in"));
});

test("an edit of a data file that the spec reads needs the label", () => {
  const repository = queueRepository([LARGE]);
  const reading =
    'import { readFileSync } from "node:fs"; const most = Number(readFileSync("most.txt", "utf8"));';
  repository.write("queue.ts", QUEUE.replace(FITS, reading + FITS.replace("2", "most")));
  repository.write("most.txt", "2");
  repository.commit("data");
  expect(gate(repository).code).toBe(0);
  repository.write("most.txt", "9");
  expect(gate(repository)).toMatchObject(weaker("changed data file most.txt"));
});

test("a file that a module reads through import.meta.url is a data file, whatever its ending", () => {
  const repository = queueRepository([LARGE]);
  repository.write(
    "lib/most.ts",
    `import { readFileSync } from "node:fs";
    export const most = Number(readFileSync(new URL("./most.cfg", import.meta.url), "utf8"));`,
  );
  const importing = 'import { most } from "./lib/most.ts";\n';
  repository.write("queue.ts", importing + QUEUE.replace(FITS, FITS.replace("2", "most")));
  repository.write("lib/most.cfg", "2");
  repository.commit("data");
  expect(gate(repository).code).toBe(0);
  repository.write("lib/most.cfg", "9");
  expect(gate(repository)).toMatchObject(weaker("changed data file lib/most.cfg"));
});

test("a TLA+ module in a library comes from the base", () => {
  const repository = queueRepository([{ spec: "Bit.tla", config: "models/Bit.cfg", library: ["lib"] }]);
  const limits = (limit: number): string => `---- MODULE Limits ----\nLimit == ${limit}\n====\n`;
  const body = "VARIABLE x\nInit == x = 0\nNext == x' = 1 - x\nLow == x < Limit";
  repository.write("Bit.tla", `---- MODULE Bit ----\nEXTENDS Naturals, Limits\n${body}\n====\n`);
  repository.write("models/Bit.cfg", "INIT Init\nNEXT Next\nINVARIANT Low\n");
  repository.write("lib/Limits.tla", limits(2));
  repository.commit("bit");
  repository.write("lib/Limits.tla", limits(3));
  expect(gate(repository)).toMatchObject(weaker("changed property Low"));
});

function withProjects(...folders: string[]): Repository {
  const repository = queueRepository([LARGE]);
  for (const folder of folders) {
    repository.write(`${folder}/queue.ts`, QUEUE);
    repository.write(`${folder}/dscheck.config.ts`, configOf([LARGE, SMALL]));
  }
  repository.commit("projects");
  return repository;
}

test("a project that moves with another one is compared with itself", () => {
  const repository = withProjects("lock", "line");
  mkdirSync(join(repository.directory, "services"));
  repository.git("mv", "lock", "line", "services");
  repository.write("services/lock/dscheck.config.ts", configOf([LARGE]));
  expect(gate(repository, "services/lock")).toMatchObject(weaker("removed check small 1 check in"));
});

test("a removed configuration needs the label, in an old project and in a new one", () => {
  const repository = withProjects("lock", "line");
  repository.git("rm", "-r", "lock", "line");
  expect(gate(repository)).toMatchObject(
    weaker("removed configuration line/dscheck.config.ts, lock/dscheck.config.ts"),
  );
  repository.write("new/dscheck.config.ts", configOf([{ spec: "../queue.ts", maxSeconds: 50 }]));
  expect(gate(repository, "new")).toMatchObject({
    code: 151,
    stderr: expect.stringContaining("may replace line/dscheck.config.ts"),
  });
});

test("a new configuration that hides an old one needs the label", () => {
  const repository = queueRepository([LARGE, SMALL]);
  repository.git("mv", "dscheck.config.ts", "dscheck.config.js");
  repository.commit("JavaScript");
  repository.write("dscheck.config.ts", configOf([LARGE]));
  expect(gate(repository)).toMatchObject({
    code: 151,
    stderr: expect.stringContaining("may replace dscheck.config.js"),
  });
});

test("a project outside a sparse checkout is neither removed nor moved", () => {
  const repository = withProjects("lock");
  repository.write("new/dscheck.config.ts", configOf([{ spec: "../queue.ts", ...LARGE }]));
  repository.git("add", "-A");
  repository.git("sparse-checkout", "set", "new");
  expect(gate(repository, "new").code).toBe(0);
});

test("a merge queue lists the changes since its target branch, and needs no label", () => {
  const repository = queueRepository([LARGE, SMALL]);
  repository.write("dscheck.config.ts", configOf([LARGE]));
  expect(gate(repository, ".", { merge_group: { base_ref: "refs/heads/main" } })).toMatchObject({
    code: 0,
    stdout: expect.stringContaining("Changes since main WEAKER removed check small"),
  });
});
