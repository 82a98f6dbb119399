/** Uniform random walks on the stepping of `--simulate`, as a baseline. Arguments: SPEC SETTINGS PROPERTY SEED SECONDS. */
import type { Spec } from "dscheck";
import dqlite from "../../specs/dqlite.ts";
import raft from "../../specs/raft.ts";
import modules from "../../specs/raft-modules.ts";
import zab from "../../specs/zab.ts";
import { reserve } from "../../src/search/reserve.ts";
import { memoryNeeds } from "../../src/search/worker.ts";
import { ModelSystem } from "../../src/walks/model-system.ts";
import { Random } from "../../src/walks/random.ts";
import { UniformSchedule } from "../../src/walks/schedule.ts";
import { walk } from "../../src/walks/walk.ts";

const DEPTH_MAX = 200;

const [name, settings, property, seed, seconds] = process.argv.slice(2);
const specs: Pick<Spec, "name" | "resolve" | "instantiate">[] = [raft, modules, zab, dqlite];
const spec = specs.find((one) => one.name === name)!;
const model = spec.instantiate(
  spec.resolve(Object.fromEntries(settings.split(" ").map((one) => one.split("=")))),
);
const memory = reserve(2 ** 32, 1, memoryNeeds(model));
const system = new ModelSystem(model, memory, { properties: [property], deadlock: true, known: [] });
const violations: { property: string; trace: null[] }[] = [];
for (let number = 0; violations.length === 0 && performance.now() < 1000 * Number(seconds); number++) {
  const schedule = new UniformSchedule(new Random(Number(seed), number));
  const { failure, steps } = walk(system, schedule, { start: 0, steps: [], failure: null }, DEPTH_MAX);
  if (failure !== null) violations.push({ property: failure, trace: Array(steps.length + 1).fill(null) });
}
console.log(JSON.stringify({ verdict: violations.length > 0 ? "violated" : "stopped", violations }));
