// @ts-check
/** Calls an export of a built clone as a test would, and prints the result: node call-export.js DIRECTORY NAME SPEC SIZE. */
import { relaySteps } from "./generated.js";
import { packageIn } from "./package.js";

const [tree, name, spec, sizeText] = process.argv.slice(2);
const size = Number(sizeText);
const dscheck = await packageIn(tree);

/** @type {Record<string, () => Promise<string>>} */
const CALLS = {
  async check() {
    const report = await dscheck.check(spec, { nodes: size, symmetry: false, oneModel: true });
    return `${report.verdict}: ${report.states.distinct} distinct`;
  },
  async assertHolds() {
    for (let call = 1; call <= size; call++)
      await dscheck.assertHolds(spec, { parameters: { fencing: true, grants: 2 + (call % 5) } });
    return "holds";
  },
  async replay() {
    const { failed, trace } = await dscheck.replay(spec, { set: { steps: size }, steps: relaySteps(size) });
    return `${failed} after ${trace.length - 1} steps`;
  },
  async passingTraces() {
    const { traces } = await dscheck.passingTraces(spec, { walks: size });
    return `${traces.length} traces with ${traces.flatMap(({ steps }) => steps).length} steps`;
  },
  /** The code under test only stores the spec's state, so all time is that of dscheck. */
  async assertFollows() {
    const { traceCount, stepCount } = await dscheck.assertFollows(spec, {
      nodes: 5,
      walks: size,
      start: (state) => ({ state }),
      step: (system, { state }) => Object.assign(system, { state }),
      read: ({ state }) => Object.fromEntries(Object.entries(state).slice(0, 1)),
    });
    return `${traceCount} traces with ${stepCount} steps`;
  },
};

console.log(await CALLS[name]());
