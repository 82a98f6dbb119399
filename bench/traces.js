// @ts-check
/**
 * Measures the steps per second that `assertFollows` gives to code that does nothing: node bench/traces.js.
 * The time runs from the end of loading the spec to the last step.
 */
import { fileURLToPath } from "node:url";

/** @type {typeof import("../src/index.ts")} */
const { assertFollows } = await import(new URL("../dist/index.js", import.meta.url).href);

/** @type {typeof import("../src/real-code/trace-tests/keys.ts")} */
const { keyOf } = await import(new URL("../dist/real-code/trace-tests/keys.js", import.meta.url).href);

const RAFT = { parameters: { maxTerm: 4, requests: 3 }, faults: { restart: 1 } };

/** @type {readonly (readonly [string, import("../src/index.ts").TraceOptions])[]} */
const MODELS = [
  ["examples/backup/spec.ts", {}],
  ["examples/paper/raft.ts", RAFT],
  ["examples/paper/raft.ts", { ...RAFT, nodes: 5 }],
  ["examples/paper/zab.ts", {}],
  ["examples/paper/vr.ts", {}],
  ["examples/paper/paxos.ts", {}],
  ["specs/raft.ts", { nodes: 5 }],
  ["specs/zab.ts", { nodes: 5 }],
];

for (const [spec, options] of MODELS) {
  const times = { first: 0, last: 0 };
  const { stepCount } = await assertFollows(fileURLToPath(new URL(`../${spec}`, import.meta.url)), {
    ...options,
    // This empty trace comes as soon as the spec has loaded, before any walk.
    repeat: keyOf({ guide: "0", events: [] }),
    start: (initial) => {
      times.first ||= performance.now();
      return { state: initial };
    },
    step: (system, { state }) => {
      system.state = state;
      times.last = performance.now();
    },
    read: ({ state }) => Object.fromEntries(Object.entries(state).slice(0, 1)),
  });
  const rate = Math.round((1000 * stepCount) / (times.last - times.first));
  console.log(`${spec} ${JSON.stringify(options)}: ${stepCount} steps, ${rate} a second`);
}
