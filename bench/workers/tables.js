// @ts-check
/** The tables of bench/workers.js. Every figure is a median over the rounds, and ratios are taken within a round. */
import { median } from "../ratios.js";

/** @typedef {import("./logged-check.js").LoggedCheck} LoggedCheck */
/** @typedef {{ workers: number, runs: LoggedCheck[], others: LoggedCheck[] }} Series `others`: the other clone's runs */
/** @typedef {(run: LoggedCheck, round: number) => number} Figure */

/** @type {Readonly<Record<string, Figure>>} */
const TIMES = {
  "wall time": (run) => run.wallSeconds,
  "CPU time": (run) => run.cpuSeconds,
  "estimated path": (run) => run.path.total,
};

/** @type {Readonly<Record<string, Figure>>} */
const PARTS_OF_PATH = {
  "  start and end": (run) => run.path.outside,
  "  one worker alone": (run) => run.path.alone,
  "  slowest of several": (run) => run.path.parallel,
  "  serial sections": (run) => run.path.serial,
};

/** @type {(label: string, cells: readonly (string | number)[]) => string} */
const line = (label, cells) =>
  label.padEnd(28) +
  cells.map((cell) => (typeof cell === "string" ? cell : cell.toFixed(2)).padStart(9)).join("");

/** @param {readonly Series[]} all */
export function secondsTable(all) {
  const alone = all.find(({ workers }) => workers === 1);
  const figures = {
    ...TIMES,
    ...PARTS_OF_PATH,
    ...(alone && { "repeated by each worker": repeatedWork(alone) }),
  };
  return [
    line(
      "seconds with --workers",
      all.map(({ workers }) => `${workers}`),
    ),
    ...Object.entries(figures).map(([label, figure]) =>
      line(
        label,
        all.map(({ runs }) => median(runs.map(figure))),
      ),
    ),
    ...threadLines(all),
  ].join("\n");
}

/**
 * The CPU time that each further worker adds, including that of V8's compiler threads.
 * @param {Series} alone
 * @returns {Figure}
 */
function repeatedWork(alone) {
  return ({ cpuSeconds, path }, round) => {
    const further = path.workers.length - 1;
    return further === 0 ? 0 : (cpuSeconds - alone.runs[round].cpuSeconds) / further;
  };
}

/** @param {readonly Series[]} all */
function threadLines(all) {
  const count = Math.max(...all.flatMap(({ runs }) => runs.map(({ path }) => path.workers.length)));
  return Array.from({ length: count }, (_, worker) => {
    const cells = all.map(({ runs }) => median(runs.map(({ path }) => path.workers[worker] ?? 0)) || "");
    return line(`thread of worker ${worker + 1}`, cells);
  });
}

/** @param {Series} series */
export function pairsTable({ workers, runs, others }) {
  const lines = Object.entries(TIMES).map(([label, figure]) => {
    const [ours, theirs] = [runs.map(figure), others.map(figure)];
    const ratios = ours.map((seconds, round) => seconds / theirs[round]);
    return line(label, [
      median(ours),
      median(theirs),
      median(ratios),
      Math.min(...ratios),
      Math.max(...ratios),
    ]);
  });
  return [line(`--workers ${workers}`, ["this s", "other s", "ratio", "min", "max"]), ...lines].join("\n");
}
