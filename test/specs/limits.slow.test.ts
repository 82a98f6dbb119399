/** A report of a packaged spec names every limit under `Bounds`, and every shortcut under `Assumed`. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import checks from "../../specs/manifest.ts";
import { SWITCHES } from "../../specs/raft/modules/index.ts";
import type { ParameterAssignment } from "../../src/search/bounds/declare.ts";
import { limitsOf } from "../../src/search/bounds/sizes.ts";
import type { Spec } from "../../src/spec/define-spec.ts";
import type { Model } from "../../src/spec/model/model.ts";

const ROOT = join(import.meta.dirname, "../..");
const PAPERS = ["paxos", "raft", "raft-thesis", "vr", "zab"].map((name) => `examples/paper/${name}.ts`);
const FILES = [
  ...new Set([...checks.flatMap(({ spec }) => (spec.endsWith(".ts") ? join("specs", spec) : [])), ...PAPERS]),
];

/** These numbers choose a protocol or a cluster. A higher value gives another system, and not more of the same one. */
const SETTINGS = [
  "nodes",
  "founders",
  "outsiders",
  "faulty",
  "ackQuorum",
  "margin",
  "waitingMax",
  "timeout",
  "limit",
];

/** These specs declare no limit, so their reports list every number. */
const FINITE = ["linearizable-memory", "zookeeper-election"];

const specOf = async (file: string): Promise<Spec> => (await import(join(ROOT, file))).default;
const modelOf = (spec: Spec, values: ParameterAssignment = {}): Model =>
  spec.instantiate(spec.resolve(values));

function shortcutsOf({ shortcutsOn, simplifications, shortcutMeanings }: Model) {
  const names = [...shortcutsOn.keys(), ...simplifications];
  return Object.fromEntries(names.map((name) => [name, shortcutMeanings.get(name)]));
}

/** Returns the models in which one parameter has another value. A spec refuses that if the parameter's module is off. */
function neighboursOf(spec: Spec, given: ParameterAssignment, name: string): Model[] {
  const value = Number(spec.resolve(given)[name]);
  return [value + 1, value - 1].flatMap((other) => {
    try {
      return modelOf(spec, { ...given, [name]: other });
    } catch {
      return [];
    }
  });
}

const ALL_MODULES = {
  ...Object.fromEntries(Object.keys(SWITCHES).map((name) => [name, true])),
  ...{ compaction: true, chunks: 2, tornWrites: true },
};
const MODELS: [string, ParameterAssignment][] = [
  ...FILES.map((file): [string, ParameterAssignment] => [file, {}]),
  ["specs/raft-modules.ts", ALL_MODULES],
];

describe.each(MODELS)("%s", (file, given) => {
  test("has a parameter for each limit, and a limit for each number", async () => {
    const spec = await specOf(file);
    const model = modelOf(spec, given);
    const limits = limitsOf(model);
    const unset = new Set(limits.keys());
    const unreported: string[] = [];
    for (const [name, declared] of Object.entries(spec.parameters)) {
      // The value 0 switches the module of chunks off.
      if (declared.type !== "integer" || (name === "chunks" && !limits.has(name))) continue;
      const others = neighboursOf(spec, given, name);
      const changed = others.flatMap((other) =>
        [...limitsOf(other)].flatMap(([limit, value]) => (limits.get(limit) === value ? [] : limit)),
      );
      for (const limit of changed) unset.delete(limit);
      // Without the parameter `nodes`, a report lists the sizes of all id sets.
      const isListed =
        !("nodes" in spec.parameters) &&
        others.some(({ idSets }) => idSets.some(({ size }, at) => size !== model.idSets[at]?.size));
      const isExempt = declared.fault || SETTINGS.includes(name) || FINITE.includes(spec.name);
      if (others.length > 0 && !changed.some((limit) => limits.has(limit)) && !isListed && !isExempt)
        unreported.push(name);
    }
    const faults = model.variables.filter(({ fault }) => fault).map(({ name }) => name);
    const fixed = [...unset].filter((name) => !faults.includes(name) && limits.get(name) !== 0);
    expect({ unreported, fixed }).toEqual({ unreported: [], fixed: [] });
  });

  test("explains its shortcuts, and declares some if its header leaves something out", async () => {
    const model = modelOf(await specOf(file), given);
    const shortcuts = shortcutsOf(model);
    for (const [name, sentence] of Object.entries(shortcuts)) expect(sentence, name).toMatch(/^[A-Z].*\.$/);
    const [header] = readFileSync(join(ROOT, file), "utf8").split("*/");
    if (/Left out:|Abstracted away:|[aA]bstractions/.test(header) && !file.endsWith("die-hard.ts"))
      expect(Object.keys(shortcuts)).not.toEqual([]);
  });
});

test("a Raft module adds its own shortcuts, and removes those that it makes needless", async () => {
  const spec = await specOf("specs/raft-modules.ts");
  const namesWith = (values: ParameterAssignment) => [...modelOf(spec, values).simplifications];
  expect(namesWith({})).toContain("no pipelining");
  expect(namesWith({ pipelining: true })).not.toContain("no pipelining");
  expect(namesWith({ snapshots: true })).toEqual(expect.arrayContaining(["kept entries", "whole snapshots"]));
  const real = namesWith({ snapshots: true, compaction: true, chunks: 2 });
  expect(real.filter((name) => /entries|snapshots|chunk/.test(name))).toEqual(["one chunk"]);
});
