// @ts-check
/**
 * `npm run shortcuts` tests the shortcuts of the packaged specs whose code has changed, and writes
 * specs/tested-sources.json. A spec stays out of that record if its test finds a failure. The exit code is then 1.
 */
import { writeFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { specsWithShortcuts } from "./shortcuts/sources.js";

const ROOT = fileURLToPath(new URL("..", import.meta.url));

// The imports are by URL, so that the types can be checked where nothing is built.
const built = (/** @type {string} */ file) => new URL(`../dist/${file}`, import.meta.url);
/** @type {typeof import("../src/check/shortcuts/record.ts")} */
const { RECORD_FILE, readRecord, sourcesHash } = await import(built("check/shortcuts/record.js").href);
/** @type {typeof import("../src/check/load/compile.ts")} */
const { bareCode } = await import(built("check/load/compile.js").href);
/** @type {typeof import("../src/check/load/bundle.ts")} */
const { bundle } = await import(built("check/load/bundle.js").href);
/** @type {typeof import("../src/check/shortcuts/run-test.ts")} */
const { testInThreads } = await import(built("check/shortcuts/run-test.js").href);
/** @type {typeof import("../src/report/shortcuts.ts")} */
const { NEEDED_TO_START } = await import(built("report/shortcuts.js").href);

/**
 * Runs the test that follows a pass of this check, and returns a line for each objection.
 * @param {import("../src/index.ts").RecordedCheck} check
 */
async function objectionsTo({ spec, faults, parameters, properties, deadlock = true }) {
  using bundled = await bundle(join(ROOT, "specs", spec));
  const request = {
    parameters: { ...parameters, ...faults },
    claim: {
      properties: properties ?? null,
      deadlock,
      symmetry: true,
      memoryBytesMax: Infinity,
      checksTemporal: false,
      violations: [],
      unreached: [],
    },
    states: null,
    isAudited: true,
  };
  const limits = { workers: availableParallelism(), isSearching: () => false };
  const tested = await testInThreads(spec, bundled, request, limits);
  if (tested === null) throw new Error("interrupted");
  const { hidden, untested } = tested;
  // A variant with startAfter names its shortcuts as an assumption in any case.
  const open = untested.filter(({ because }) => because !== NEEDED_TO_START);
  return [
    ...hidden.map(({ shortcuts, text }) => `${shortcuts.join("+")} hides ${text}`),
    ...open.map(
      ({ shortcut, group = [shortcut], because }) => `${group.join("+")} is not tested: ${because}`,
    ),
  ];
}

/** @param {object} record */
function write(record) {
  writeFileSync(RECORD_FILE, `${JSON.stringify(record, null, 2)}\n`);
}

const earlier = readRecord();
const rows = [];
for (const { spec, files, check } of await specsWithShortcuts(ROOT)) {
  const hashes = { text: sourcesHash(files), code: sourcesHash(files, bareCode) };
  const isTested = earlier[spec]?.code === hashes.code;
  if (!isTested) console.log(`testing ${check.words.join(" ")}`);
  const objections = isTested ? [] : await objectionsTo(check);
  for (const objection of objections) console.log(`  NOT RECORDED, because ${objection}`);
  if (objections.length === 0) rows.push([spec, hashes]);
  else process.exitCode = 1;
  // All tests together take many minutes, so an interrupt must not lose the finished ones.
  if (!isTested) write({ ...earlier, ...Object.fromEntries(rows) });
}
write(Object.fromEntries(rows));
console.log(`specs/tested-sources.json has ${rows.length} specs`);
