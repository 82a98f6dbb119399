// @ts-check
/** Decides which checks must be compared after edits of `specs`, and which files may then be recorded. */

/**
 * @typedef {import("../../src/check/stored-searches/upgrade/revision-rows.ts").Hashes} Hashes
 * @typedef {import("../../src/check/stored-searches/upgrade/revision-rows.ts").Revision} Revision
 * @typedef {{ words: readonly string[], imports: readonly string[] }} Check `imports` includes the spec's own file
 * @typedef {{ file: string, present: Hashes, released?: Hashes | undefined, row?: Revision | undefined }} SpecFile
 */

/**
 * Returns a file's row with the text of the last release.
 * @param {SpecFile} specFile
 * @param {number} engine the engine of that release
 * @returns {Revision | undefined}
 */
export function withRelease({ file, released, row }, engine) {
  if (released === undefined) return row;
  const entry = { text: released.text, engine };
  const isListed = row?.released.at(-1)?.text === released.text;
  // If the release has code that was never recorded, that code may not replace the earlier texts.
  if (row === undefined || !(isListed || row.code === released.code))
    return { file, ...released, released: [entry] };
  return { ...row, released: [...row.released.filter(({ text }) => text !== released.text), entry] };
}

/**
 * Returns the checks that import unrecorded code, unless all their code is that of the release.
 * @param {readonly SpecFile[]} files
 * @param {readonly Check[]} checks
 */
export function checksToCompare(files, checks) {
  const importsOneOf =
    (/** @type {readonly SpecFile[]} */ some) =>
    (/** @type {Check} */ { imports }) =>
      some.some(({ file }) => imports.includes(file));
  return checks
    .filter(importsOneOf(files.filter(isUnrecorded)))
    .filter(importsOneOf(files.filter(isChanged)));
}

/**
 * Returns few checks that together have each spec with each value of a parameter, each fault and each selected property.
 * @param {readonly Check[]} checks
 */
export function covering(checks) {
  const missing = new Set(checks.flatMap(settingsOf));
  const gainOf = (/** @type {Check} */ check) => settingsOf(check).filter((one) => missing.has(one)).length;
  const chosen = new Set();
  while (missing.size > 0) {
    const best = checks.reduce((one, other) => (gainOf(other) > gainOf(one) ? other : one));
    chosen.add(best);
    for (const setting of settingsOf(best)) missing.delete(setting);
  }
  return checks.filter((check) => chosen.has(check));
}

/**
 * A violation ends a search early. So a check that expects one does not stand in for a complete search.
 * @param {Check} check
 */
function settingsOf({ words }) {
  const isComplete = words.includes("holds");
  return words
    .filter((_, at) => words[at - 1] !== "--expect")
    .map((word) => `${words[0]} ${isComplete} ${word}`);
}

/**
 * Returns why a file's present code may not be recorded, or null.
 * @param {SpecFile} specFile
 * @param {{ agreeing: readonly Check[], differing: readonly Check[] }} compared
 */
export function objectionTo(specFile, { agreeing, differing }) {
  if (!isUnrecorded(specFile)) return null;
  const importsIt = (/** @type {Check} */ { imports }) => imports.includes(specFile.file);
  if (differing.some(importsIt)) return "a check that imports it has other results";
  // A stored search reaches a new file only through a changed one.
  if (specFile.released === undefined || !isChanged(specFile) || agreeing.some(importsIt)) return null;
  return "no check imports it; add one to scripts/revisions/checks.js";
}

/** @param {SpecFile} specFile */
function isUnrecorded({ present, row }) {
  return present.code !== row?.code;
}

/** @param {SpecFile} specFile */
function isChanged({ present, released }) {
  return present.code !== released?.code;
}
