/** The directories in which dscheck keeps files beside the user's: checkpoints, and the reports and cache of `ci`. */
import { readdirSync, statSync, symlinkSync, utimesSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { Store } from "../../../src/base/files/store.ts";
import { hashOf } from "../../../src/check/load/content-hash.ts";
import { manifestText, readManifest } from "../../../src/search/checkpoint/checkpoint-file.ts";
import { IS_WINDOWS } from "../../support/platform.ts";
import { counterText, MINE, Project } from "./project.ts";

const STOPPED = "counter.ts --set max=3 --checkpoint data --max-states 2";

const config = (fields: string): string =>
  `import { defineConfig } from "dscheck";\nexport default defineConfig({ ${fields} });\n`;
const CHECKS = 'checks: [{ spec: "counter.ts" }]';

test("a store refuses a name that is not its own", () => {
  const project = new Project();
  const store = new Store(project.directory, /^own$/);
  expect(() => store.remove("counter.ts")).toThrow("a store uses only its own names");
  expect([store.names(), project.names()]).toEqual([[], ["counter.ts"]]);
});

describe("the directory of a checkpoint", () => {
  test.each(["--checkpoint", "--disk"])("keeps the user's files with %s", (option) => {
    const names = ["checkpoint.json.bak", "checkpoint.lock.old", "sorted-old.bin", "states-old.bin"];
    const project = new Project(Object.fromEntries(names.map((name) => [`data/${name}`, MINE])));
    expect(project.run(STOPPED.replace("--checkpoint", option)).code).toBe(152);
    expect([project.run("resume data").code, project.names("data")]).toEqual([0, names]);
  });

  test.each(["checkpoint.json", "checkpoint.lock", "driver-steps.txt", "sorted-1-0.bin"])(
    "is refused if the user has a file %s there",
    (name) => {
      const project = new Project({ [`data/${name}`]: MINE });
      utimesSync(project.path(`data/${name}`), 0, 0);
      const { code, stderr } = project.run(STOPPED);
      expect(stderr).toContain(`${name}: dscheck would overwrite a file that`);
      expect([code, project.names("data"), project.read(`data/${name}`)]).toEqual([151, [name], MINE]);
    },
  );

  test("is used again after a search was killed before its first checkpoint", () => {
    const lock = JSON.stringify({ pid: 1, host: "gone", place: "gone" });
    const project = new Project({ "data/checkpoint.lock": lock, "data/sorted-1-0.bin": "states" });
    utimesSync(project.path("data/checkpoint.lock"), 0, 0);
    expect([project.run("counter.ts --set max=3 --disk data").code, project.names()]).toEqual([
      0,
      ["counter.ts"],
    ]);
  });

  test("keeps its checkpoint if a new search of a broken spec is given it", () => {
    const project = new Project({ "broken.ts": counterText({ model: 'throw new Error("no");' }) });
    project.run(STOPPED);
    expect(project.run("broken.ts --checkpoint data").code).not.toBe(0);
    expect(project.run("resume data").code).toBe(0);
  });
});

describe("the reports of ci", () => {
  test("a pass removes the earlier traces, but keeps the scenario and says so once", {
    tags: "costly",
  }, () => {
    const project = new Project({ "dscheck.config.ts": config(CHECKS) });
    for (const _ of [1, 2]) expect(project.run("ci --no-cache")).toMatchObject({ code: 1, stderr: "" });
    project.write("counter.ts", counterText().replace("default: 2", "default: 3"));
    const told =
      "dscheck: dscheck-report/traces/1-counter.yaml is from an earlier run, and stays until you remove it\n";
    for (const stderr of [told, ""]) expect(project.run("ci --no-cache")).toMatchObject({ code: 0, stderr });
    expect(project.names("dscheck-report/traces")).toEqual(["1-counter.yaml"]);
  });

  test("need no checksum in dscheck-report, but an edited scenario stays", () => {
    const old = ["summary.md", "traces/1-counter.html", "traces/2-gone.html", "traces/1-counter.yaml"];
    const project = new Project({
      "dscheck.config.ts": config(CHECKS),
      "dscheck-report/files.json": JSON.stringify(old),
      ...Object.fromEntries(old.map((name) => [`dscheck-report/${name}`, MINE])),
    });
    expect(project.run("ci --no-cache").code).toBe(1);
    expect(project.names("dscheck-report/traces")).toEqual(
      ["-new.yaml", ".html", ".itf.json", ".yaml"].map((ending) => `1-counter${ending}`),
    );
    expect(project.read("dscheck-report/summary.md")).toContain("# dscheck: ");
    expect(project.read("dscheck-report/traces/1-counter.yaml")).toBe(MINE);
  });

  test.skipIf(IS_WINDOWS)("do not replace the target of a link that leaves dscheck-report", () => {
    const project = new Project({ "dscheck.config.ts": config(CHECKS), "dscheck-report/a": "", notes: MINE });
    symlinkSync("../notes", project.path("dscheck-report/summary.md"));
    expect([project.run("ci --no-cache").code, project.read("notes")]).toEqual([151, MINE]);
  });

  test("replace those of the last run in a directory that the user names", () => {
    const project = new Project({ "dscheck.config.ts": config(`${CHECKS}, reportDirectory: "."`) });
    for (const _ of [1, 2]) expect(project.run("ci --no-cache")).toMatchObject({ code: 1, stderr: "" });
  });

  test.each([
    ["files.json", '["counter.ts"]'],
    ["summary.md", "# Summary\n"],
  ])("the user's %s is not replaced", (name, text) => {
    const project = new Project({
      "dscheck.config.ts": config(`${CHECKS}, reportDirectory: "."`),
      [name]: text,
    });
    const { code, stderr } = project.run("ci --no-cache");
    expect(stderr).toContain(`${name} (reportDirectory): dscheck would overwrite`);
    expect([code, project.read(name), project.read("counter.ts")]).toEqual([151, text, counterText()]);
  });
});

describe("the environment of a stored search", () => {
  const SECRET = { MY_PIN: "1234" };
  const PLAIN = { environment: hashOf("1234"), variablesRead: hashOf('"1234"') };
  const spec = counterText({ before: 'if (process.env.MY_PIN === "") console.log("none");' });

  function textsIn(project: Project, folder: string): string {
    return readdirSync(project.path(folder), { recursive: true, encoding: "utf8" })
      .map((name) => `${folder}/${name}`)
      .map((name) => (statSync(project.path(name)).isFile() ? project.read(name) : ""))
      .join();
  }

  function expectResumesOnlyWithSecret(project: Project): void {
    expect(project.run("resume data", { MY_PIN: "1235" }).stderr).toContain(
      "the environment variable MY_PIN changed",
    );
    expect(project.run("resume data", SECRET).code).toBe(0);
  }

  test("a checkpoint has no plain hash of a variable, and still notices a change", () => {
    const project = new Project({ "counter.ts": spec });
    project.run(STOPPED, SECRET);
    expect(project.read("data/checkpoint.json").match(/"MY_PIN","scrypt:/g)).toHaveLength(2);
    for (const hash of Object.values(PLAIN)) expect(textsIn(project, "data")).not.toContain(hash);
    expectResumesOnlyWithSecret(project);
  });

  test.each([{}, { version: "0.9.9" }])("a checkpoint with plain hashes resumes: %j", (release) => {
    const project = new Project({ "counter.ts": spec });
    project.run(STOPPED, SECRET);
    const manifest = readManifest(project.path("data"))!;
    const hashes = Object.fromEntries(
      Object.entries(PLAIN).map(([field, hash]) => [field, [["MY_PIN", hash]]]),
    );
    const about = { ...(manifest.about as object), ...hashes, ...release };
    project.write("data/checkpoint.json", manifestText({ ...manifest, about }));
    expectResumesOnlyWithSecret(project);
  });

  test("the cache has no plain hash of a variable, and serves another process", { tags: "costly" }, () => {
    const project = new Project({ "counter.ts": spec, "dscheck.config.ts": config(CHECKS) });
    const isCached = (environment: object): boolean =>
      JSON.parse(project.run("ci --cache cache --format json", { TZ: "UTC", ...environment }).stdout)
        .checks[0].cached;
    expect([SECRET, SECRET, { MY_PIN: "1235" }].map(isCached)).toEqual([false, true, false]);
    for (const hash of Object.values(PLAIN)) expect(textsIn(project, "cache")).not.toContain(hash);
    const regions = [{ TZ: "Asia/Tokyo" }, { LC_ALL: "sv_SE.UTF-8" }];
    expect(regions.map((region) => isCached({ ...SECRET, ...region }))).toEqual([false, false]);
  });

  test.each([
    ["a spec with dates does not resume", "const zone = new Date(0).getTimezoneOffset();", 151],
    ["a spec with Temporal does not resume", "const zone = Temporal.Now.timeZoneId();", 151],
    ["a spec with navigator does not resume", "const { language } = navigator;", 151],
    ["any other spec resumes", "", 0],
  ])("in another time zone, %s", { tags: "costly" }, (_, before, code) => {
    const project = new Project({ "counter.ts": counterText({ before }) });
    project.run(STOPPED, { TZ: "UTC" });
    expect(project.run("resume data", { TZ: "Asia/Tokyo" }).code).toBe(code);
  });
});
