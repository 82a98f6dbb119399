/** The checkout of a revision: tracked files come from the revision, and all others from the working tree. */
import { cpSync, mkdirSync, mkdtempSync, readdirSync, renameSync, rmSync, symlinkSync } from "node:fs";
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { specAtRevision } from "../../../src/changes/revisions/old-spec.ts";
import { bundleSpec } from "../../../src/check/load/bundle-spec.ts";
import { readPrinted } from "../../../src/sanitizer/printed.ts";
import { Scratch } from "../../cli/binary.ts";
import { IS_WINDOWS, NO_GIT } from "../../support/platform.ts";
import { Repository } from "../gate/repository.ts";

let scratch: Scratch;
let repository: Repository;
beforeEach(({ skip }) => {
  scratch = new Scratch();
  skip(NO_GIT);
  repository = new Repository(scratch, "origin");
});
afterEach(() => scratch.remove());

const OLD = 'export const rule = "the old rule";\n';
const NEW = 'export const rule = "the new rule";\n';
const from = (specifier: string): string => `export { rule } from ${JSON.stringify(specifier)};\n`;
const manifest = (fields: object = {}): string =>
  JSON.stringify({ name: "@team/rules", version: "1.0.0", type: "module", exports: "./index.ts", ...fields });
const at = (path: string): string => join(repository.directory, path);

function write(files: Readonly<Record<string, string>>): void {
  for (const [name, text] of Object.entries(files)) repository.write(name, text);
}

function link(path: string, target: string): void {
  mkdirSync(dirname(at(path)), { recursive: true });
  symlinkSync(at(target), at(path), "junction");
}

/** Returns the rules in the bundle that the old version of a file gives. */
async function rulesInBase(file = at("lock/spec.ts"), revision = "HEAD"): Promise<string> {
  const { path } = await specAtRevision(file, revision, mkdtempSync(join(scratch.directory, "checkout-")));
  using bundled = await bundleSpec(path, {});
  const { text } = readPrinted(bundled.file);
  return [...text.matchAll(/the (\w+) rule/g)].map(([, word]) => word).join();
}

test.each(["in a parent folder", "behind a link"])(
  "the base finds a package outside the working tree, %s",
  async (place) => {
    write({ "lock/spec.ts": from("@team/rules") });
    repository.commit("third-party package");
    const modules = place === "behind a link" ? "../cache/node_modules" : "../node_modules";
    write({ [`${modules}/@team/rules/package.json`]: manifest(), [`${modules}/@team/rules/index.ts`]: NEW });
    if (place === "behind a link") link("node_modules", modules);
    expect(await rulesInBase()).toBe("new");
  },
);

describe("in a workspace", () => {
  beforeEach(() => {
    write({ "lock/spec.ts": from("@team/rules"), "rules/package.json": manifest(), "rules/index.ts": OLD });
    repository.commit("workspace");
  });

  const STORE = "node_modules/.pnpm/rules@file+rules/node_modules/@team/rules";
  const LAYOUTS: Readonly<Record<string, (folder: string) => void>> = {
    "a link at the root": (folder) => link("node_modules/@team/rules", folder),
    "a link in the member": (folder) => link("lock/node_modules/@team/rules", folder),
    "a copy": (folder) => cpSync(at(folder), at("node_modules/@team/rules"), { recursive: true }),
    "a copy in a store": (folder) => {
      cpSync(at(folder), at(STORE), { recursive: true });
      link("lock/node_modules/@team/rules", STORE);
    },
  };

  test.each(Object.keys(LAYOUTS))("%s gives the old files and exports of a moved package", async (layout) => {
    repository.git("mv", "rules", "laws");
    repository.git("rm", "--force", "laws/index.ts");
    write({ "laws/package.json": manifest({ exports: "./main.ts" }), "laws/main.ts": NEW });
    repository.git("add", "-A");
    LAYOUTS[layout]("laws");
    expect(await rulesInBase()).toBe("old");
  });

  test("a published version of a package is not taken for a copy", async () => {
    write({ "node_modules/@team/rules/package.json": manifest(), "node_modules/@team/rules/index.ts": NEW });
    expect(await rulesInBase()).toBe("new");
  });

  test("a package that is no longer installed is found", async () => {
    repository.git("rm", "-r", "rules");
    expect(await rulesInBase()).toBe("old");
  });

  test("a dependency that now names a published version is the old local one", async () => {
    const asking = (request: string): string => JSON.stringify({ dependencies: { "@team/rules": request } });
    write({ "lock/package.json": asking("workspace:*") });
    repository.commit("dependency");
    write({ "lock/package.json": asking("2.0.0"), "lock/node_modules/@team/rules/index.js": NEW });
    expect(await rulesInBase()).toBe("old");
  });

  test("an installed package that imports a member gets the old member", async () => {
    const store = "node_modules/.pnpm/helper@1/node_modules";
    write({ "lock/spec.ts": from("helper"), [`${store}/helper/index.js`]: from("@team/rules") });
    repository.commit("helper");
    link(`${store}/@team/rules`, "rules");
    link("lock/node_modules/helper", `${store}/helper`);
    write({ "rules/index.ts": NEW });
    expect(await rulesInBase()).toBe("old");
    expect(repository.read("rules/index.ts")).toBe(NEW);
  });
});

test("a generated file comes from the working tree, and imports the old files", async () => {
  write({ ".gitignore": "built\n", "lock/spec.ts": from("../built/deep/all.ts"), "rule.ts": OLD });
  repository.commit("generated");
  write({ "built/deep/all.ts": `${from("../../rule.ts")}export const more = 1;`, "rule.ts": NEW });
  expect(await rulesInBase()).toBe("old");
});

test("a file that was added does not hide the old one, and the old paths of tsconfig apply", async () => {
  const paths = (to: string): string => JSON.stringify({ compilerOptions: { paths: { rule: [to] } } });
  write({ "lock/spec.ts": from("rule"), "tsconfig.json": paths("./rule"), "rule/index.ts": OLD });
  repository.commit("paths");
  write({ "tsconfig.json": paths("./rule.ts"), "rule.ts": NEW });
  repository.git("add", "-A");
  expect(await rulesInBase()).toBe("old");
});

test("the paths of a generated tsconfig lead to the old files", async () => {
  write({
    "lock/spec.ts": from("rule"),
    "tsconfig.json": '{ "extends": "./.kit/all.json" }',
    "rule.ts": OLD,
  });
  repository.commit("paths");
  write({
    ".kit/all.json": '{ "compilerOptions": { "paths": { "rule": ["../rule.ts"] } } }',
    "rule.ts": NEW,
  });
  expect(await rulesInBase()).toBe("old");
});

test.skipIf(IS_WINDOWS)("a tracked link with an absolute target leads to the old files", async () => {
  write({ "lock/spec.ts": from("./shared/rule.ts"), "rules/rule.ts": OLD });
  link("lock/shared", "rules");
  repository.commit("link");
  write({ "rules/rule.ts": NEW });
  expect(await rulesInBase()).toBe("old");
});

test("an import by an absolute path is refused once it would give a new file", async () => {
  write({ "lock/spec.ts": from(at("rule.ts")), "rule.ts": OLD });
  repository.commit("absolute");
  expect(await rulesInBase()).toBe("old");
  write({ "rule.ts": NEW });
  await expect(rulesInBase()).rejects.toThrow(/imports .*rule\.ts from the working tree; import it by/);
});

test("files and packages outside the repository are found", async () => {
  scratch.write("beside/all.ts", from("rules"));
  scratch.write("node_modules/rules/index.js", OLD);
  write({ "lock/spec.ts": from("../../beside/all.ts") });
  repository.commit("outside");
  expect(await rulesInBase()).toBe("old");
});

test("a moved project takes its packages along", async () => {
  write({ "old/spec.ts": from("rules") });
  repository.commit("project");
  repository.git("mv", "old", "lock");
  write({ "lock/node_modules/rules/index.js": OLD });
  expect(await rulesInBase()).toBe("old");
});

describe("with a submodule whose pointer has moved", () => {
  const addLibrary = (library: Repository, ...options: string[]): void => {
    const url = pathToFileURL(library.directory).href;
    repository.git("-c", "protocol.file.allow=always", "submodule", "add", ...options, url, "lib");
  };
  let library: Repository;
  beforeEach(() => {
    library = new Repository(scratch, "library");
    library.write("rule.ts", OLD);
    library.write("Rule.tla", "---- MODULE Rule ----\nLimit == 1\n====\n");
    library.commit("old");
    addLibrary(library);
    write({ "lock/spec.ts": from("../lib/rule.ts") });
    repository.commit("submodule");
    library.write("rule.ts", NEW);
    library.commit("new");
    repository.git("-C", "lib", "pull", "--ff-only");
  });

  test("the old commit gives the files, even after the submodule is removed", async () => {
    expect(await rulesInBase()).toBe("old");
    repository.git("rm", "--force", "lib");
    expect(await rulesInBase()).toBe("old");
  });

  test("an absent commit is an error only for a spec that needs it", async () => {
    repository.git("rm", "--force", "lib");
    rmSync(at(".git/modules"), { recursive: true });
    addLibrary(library, "--depth=1");
    await expect(rulesInBase()).rejects.toThrow(
      /lacks the commit \w+ of the submodule .*lib; run git -C .*lib fetch origin \w{40}/,
    );
    expect(await rulesInBase(at("specs/limits.ts"))).toBe("");
  });
});

describe("in a partial and sparse clone", () => {
  let clone: string;
  const inClone = (): Promise<string> => rulesInBase(join(clone, "lock/spec.ts"), "HEAD~");
  const packCount = (): number =>
    readdirSync(join(clone, ".git/objects/pack")).filter((name) => name.endsWith(".pack")).length;
  const cloneAfter = (edits: Readonly<Record<string, string>>): void => {
    write({ "lock/spec.ts": from("./rule.ts"), "lock/rule.ts": OLD, "lock/README.md": "old" });
    repository.commit("project");
    write(edits);
    repository.commit("edit");
    repository.git("config", "uploadpack.allowFilter", "true");
    clone = join(scratch.directory, "clone");
    repository.git(
      "clone",
      "--filter=blob:none",
      "--sparse",
      pathToFileURL(repository.directory).href,
      clone,
    );
    repository.git("-C", clone, "sparse-checkout", "set", "lock");
  };
  const loseRemote = (): void => renameSync(repository.directory, join(scratch.directory, "gone"));

  test("git fetches only the files that the spec needs", async () => {
    cloneAfter({ "lock/rule.ts": NEW, "lock/README.md": "new" });
    const before = packCount();
    expect(await inClone()).toBe("old");
    expect(packCount()).toBe(before + 1);
  });

  test("an edit of another file needs no remote", async () => {
    cloneAfter({ "lock/README.md": "new" });
    loseRemote();
    expect(await inClone()).toBe("old");
  });

  test("a needed file that git cannot fetch is named", async () => {
    cloneAfter({ "lock/rule.ts": NEW });
    loseRemote();
    await expect(inClone()).rejects.toThrow(
      /lacks the old content of .*rule\.ts \(git failed: .+\); let git/,
    );
  });
});

test("a filter runs only for the files that the spec needs", async () => {
  write({ ".gitattributes": "lock/* filter=edit\n*.bin filter=broken\n", "large.bin": "data" });
  write({ "lock/spec.ts": from("./rule.ts"), "lock/rule.ts": OLD });
  repository.commit("filters");
  repository.git("config", "filter.edit.smudge", "sed s/old/filtered/");
  repository.git("config", "filter.broken.required", "true");
  write({ "lock/rule.ts": NEW });
  expect(await rulesInBase()).toBe("filtered");
});

test("an unchanged file with a filter comes from the working tree", async () => {
  write({ ".gitattributes": "*.bin filter=broken\n", "large.bin": "data", "lock/rule.ts": OLD });
  write({ "lock/spec.ts": `import "node:fs";\n${from("./rule.ts")}` });
  repository.commit("filters");
  repository.git("config", "filter.broken.clean", "cat");
  repository.git("config", "filter.broken.required", "true");
  expect(await rulesInBase()).toBe("old");
  write({ "large.bin": "other data" });
  await expect(rulesInBase()).rejects.toThrow(/lacks the old content of .*large\.bin/);
});
