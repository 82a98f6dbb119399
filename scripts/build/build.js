/**
 * Builds dist. `npm ci`, `npm test` and other scripts all start a build, so it does nothing if a full one is up to date.
 *
 *   node scripts/build/build.js             the full build, with a module and declarations for each source file
 *   node scripts/build/build.js --for-runs  only the files of the package, which are the same in both builds
 *
 * `npm ci` runs this file as "postprepare". As "prepare" it would also run when the first `npx dscheck` links a clone,
 * and npm would ask users who install a packed copy to approve the script.
 */
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";

// An older Node.js would fail in one of the imports below, with a message that hides the cause.
if (Number.parseInt(process.versions.node, 10) < 26) {
  console.error(`dscheck: requires Node.js 26 or later; found ${process.versions.node}`);
  process.exit(153);
}

const { isBuilt, recordBuild, sourcesHash } = await import("./build-record.js");
const root = fileURLToPath(new URL("../../", import.meta.url));
const { values } = parseArgs({ options: { "for-runs": { type: "boolean" } } });

if (isBuilt(root)) {
  console.log("dist is up to date (run npm run clean to force a rebuild)");
} else {
  const { writeDist } = await import("./dist.js");
  if (values["for-runs"]) {
    await writeDist(root, "for-runs");
  } else {
    const sources = sourcesHash(root);
    await writeDist(root, "full");
    recordBuild(root, sources);
  }
}
