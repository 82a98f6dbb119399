/**
 * Builds dist: compiles, packs the modules that every run loads, and bundles the viewer. Does nothing if dist is up to
 * date, because `npm ci`, `npm test` and other scripts all start a build.
 * `npm ci` runs this file as "postprepare". As "prepare" it would also run when the first `npx dscheck` links a clone,
 * and npm would ask users who install a packed copy to approve the script.
 * This file is JavaScript because it runs on the oldest supported Node.js, before anything is compiled.
 */

import { spawnSync } from "node:child_process";
import { copyFileSync, mkdirSync } from "node:fs";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { isBuilt, recordBuild, sourcesHash } from "./build-record.js";
import { writeImmutableTypes } from "./immutable-types.js";
import { writeNativeEntry } from "./native-entry.js";

const root = fileURLToPath(new URL("../../", import.meta.url));

if (isBuilt(root)) {
  console.log("dist is up to date (run npm run clean to force a rebuild)");
} else {
  const sources = sourcesHash(root);
  // Otherwise the output of deleted source files would be packed too.
  await rm(join(root, "dist"), { recursive: true, force: true });
  const compiler = join(root, "node_modules/typescript/bin/tsc");
  // The type check would take three quarters of the compiler's time, and changes no output. `npm run types` does it.
  const { status } = spawnSync(process.execPath, [compiler, "-p", "tsconfig.build.json", "--noCheck"], {
    cwd: root,
    env: { ...process.env, GOGC: "400" },
    stdio: "inherit",
  });
  if (status !== 0) process.exit(status ?? 1);
  // The command starts the Python scripts in dist/spark. Notebooks import them from the path that the manual gives.
  for (const folder of ["dist/spark", "dist/check/spark"]) {
    mkdirSync(join(root, folder), { recursive: true });
    for (const name of ["driver.py", "expanding.py", "storage_claim.py", "storage_files.py"])
      copyFileSync(join(root, "src/spark", name), join(root, folder, name));
  }
  writeImmutableTypes(root);
  await import("./pack.js");
  writeNativeEntry(root);
  await import("./viewer.js");
  recordBuild(root, sources);
}
