// @ts-check
/** Reports of two builds, field by field, without what may differ between builds that find the same. */

/** What a run of one build measured, and the build itself. */
const MEASURED = new Set(["dscheck", "time", "memory"]);

/** A file with its line, perhaps its column, within a text. */
const PLACE = /[\w./@-]+\.[cm]?[jt]sx?:\d+(?::\d+)?/g;

/** How much of a value is shown. */
const SHOWN = 160;

/**
 * The report that a command printed, without measurements, versions and places in source files.
 * @param {string} output
 * @param {number | null} code its exit code
 * @returns {unknown}
 */
export function comparable(output, code) {
  /** @type {Record<string, unknown>} */
  let report;
  try {
    report = JSON.parse(output, (name, value) => {
      if (typeof value === "string") return value.replace(PLACE, "PLACE");
      // A simulation also reports when it last found something new.
      if (name === "lastNew" && value !== null) return { ...value, seconds: 0 };
      return name === "location" && value !== null ? "PLACE" : value;
    });
  } catch {
    return { code, output };
  }
  return { code, ...Object.fromEntries(Object.entries(report).filter(([name]) => !MEASURED.has(name))) };
}

/**
 * A line for each field that differs; none if both would be written with the same bytes.
 * @param {unknown} old
 * @param {unknown} now
 * @param {string} [path]
 * @returns {string[]}
 */
export function differencesIn(old, now, path = "") {
  const [before, after] = [old, now].map((value) => JSON.stringify(value) ?? "nothing");
  if (before === after) return [];
  if (!isRecord(old) || !isRecord(now) || Array.isArray(old) !== Array.isArray(now))
    return [`${path}: ${changed(before, after)}`];
  const names = [...new Set([...Object.keys(old), ...Object.keys(now)])];
  const differences = names.flatMap((name) =>
    differencesIn(old[name], now[name], path === "" ? name : `${path}.${name}`),
  );
  return differences.length > 0 ? differences : [`${path || "report"}: the same fields in another order`];
}

/**
 * @param {unknown} value
 * @returns {value is Record<string, unknown>}
 */
function isRecord(value) {
  return typeof value === "object" && value !== null;
}

/**
 * Long values from shortly before where they begin to differ.
 * @param {string} before
 * @param {string} after
 */
function changed(before, after) {
  let same = 0;
  while (same < before.length && before[same] === after[same]) same++;
  const start = Math.max(before.length, after.length) <= SHOWN ? 0 : Math.max(0, same - 20);
  const shown = (/** @type {string} */ text) =>
    `${start > 0 ? "..." : ""}${text.slice(start, start + SHOWN)}${text.length > start + SHOWN ? "..." : ""}`;
  return `${shown(before)} -> ${shown(after)}`;
}
