// @ts-check
/** Makes inputs of any size. */

/**
 * Returns the counterexample of inputs/relay.ts with `--set steps=count`.
 * @param {number} count
 */
export function relaySteps(count) {
  /** @param {number} step */
  const nodeOf = (step) => `n${(step % 3) + 1}`;
  return Array.from({ length: count }, (_, at) =>
    at === 0 ? "Start(n1)" : `Pass(${nodeOf(at - 1)}->${nodeOf(at)})`,
  );
}

/** @param {number} count */
export function relayScenario(count) {
  const steps = relaySteps(count).map((step) => `  - ${step}\n`);
  return `spec: ./relay.ts\nparameters:\n  steps: ${count}\nsteps:\n${steps.join("")}expect: violated:NotArrived\n`;
}

/**
 * Returns a log of examples/backup, with four lines for each write. The acknowledgements are not logged.
 * @param {number} writeCount
 */
export function backupLog(writeCount) {
  const events = [
    { event: "write", node: "p1" },
    { event: "store", node: "b1" },
    { event: "store", node: "b2" },
    { event: "confirm", node: "p1" },
  ];
  const lines = Array.from({ length: writeCount }, (_, at) =>
    events.map((event) => JSON.stringify({ ...event, number: at + 1 })),
  );
  return `${lines.flat().join("\n")}\n`;
}

/**
 * Returns a configuration of `dscheck ci` with different checks of the lock service.
 * @param {string} spec
 * @param {number} checkCount at most 20
 */
export function lockChecks(spec, checkCount) {
  const checks = Array.from({ length: checkCount }, (_, at) => ({
    name: `lock-${at}`,
    spec,
    parameters: { fencing: true, grants: 2 + (at % 5), expiries: 1 + Math.floor(at / 5) },
  }));
  return `import { defineConfig } from "dscheck";\nexport default defineConfig(${JSON.stringify({ checks })});\n`;
}
