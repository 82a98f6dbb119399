// @ts-check
/**
 * Estimates the wall time of a check on a machine with a free core for every thread, from the lines of barrier-log.cjs.
 * A round between two barriers takes the CPU time of its slowest worker, plus that of its serial section. The time before
 * and after a search counts as measured. The estimate leaves out contention for memory, and slower clocks of busy cores.
 */

/**
 * @typedef {object} Event
 * @property {"join" | "work" | "serial"} kind a late worker has loaded, a worker has reached a barrier, or a round has ended
 * @property {number} thread
 * @property {number} seconds the CPU time that this took in the thread
 * @property {number} wall the time on the clock at its end
 */

/**
 * @typedef {object} Path The first four fields add up to `total`.
 * @property {number} outside the time before and after the search
 * @property {number} alone the rounds with one worker
 * @property {number} parallel the rounds with several workers
 * @property {number} serial
 * @property {number} total
 * @property {number[]} workers the CPU time of each worker's own thread, in the order in which they began
 */

/**
 * @param {readonly Event[]} events of a check whose searches run one after the other
 * @param {number} wallSeconds of the whole check
 * @returns {Path}
 */
export function criticalPath(events, wallSeconds) {
  const path = { outside: wallSeconds, alone: 0, parallel: 0, serial: 0 };
  /** @type {number[]} */
  let round = [];
  let roundStart = 0;
  for (const { kind, seconds, wall } of events) {
    if (kind === "work") round.push(seconds);
    if (kind !== "serial") continue;
    // The first barrier of a search ends no round.
    if (round.length > 0) {
      path.outside -= wall - roundStart;
      path[round.length === 1 ? "alone" : "parallel"] += Math.max(...round);
      path.serial += seconds;
    }
    round = [];
    roundStart = wall;
  }
  const total = path.outside + path.alone + path.parallel + path.serial;
  return { ...path, total, workers: secondsByThread(events) };
}

/** @param {readonly Event[]} events */
function secondsByThread(events) {
  /** @type {Map<number, number>} */
  const sums = new Map();
  for (const { thread, seconds } of events) sums.set(thread, (sums.get(thread) ?? 0) + seconds);
  return [...sums.values()];
}
