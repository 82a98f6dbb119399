/** The first members with which raft-library starts. */
import { expect, test } from "vitest";
import { fullRaftParameters, raftLibrary } from "../../../specs/raft/library.ts";
import librarySpec from "../../../specs/raft-library.ts";
import { checkOptions } from "../../../src/check/options/options.ts";
import { givenParameters } from "../../../src/check/options/options-for-spec.ts";
import { Stepper } from "../../../src/engine/step/stepper.ts";
import { type DriverFunction, defineSpec, type Spec } from "../../../src/index.ts";
import { mapEntries, recordFields } from "../../../src/report/itf.ts";

const { fullRaft } = (await import(new URL("./fixtures/full-raft.mjs", import.meta.url).href)) as {
  fullRaft: (bug: string, hello: object) => DriverFunction;
};

/** Returns the shape of each initial state, and the voters and learners that node 1 has in it. */
function startsWith(given: Record<string, number | string>, hello = {}, votersMin = 1): string[] {
  const driver: DriverFunction = (host) => {
    if ((host.voters?.length ?? host.nodes) < votersMin) throw new Error("too few voters");
    return fullRaft("none", hello)(host);
  };
  const spec = defineSpec({
    name: "shaped",
    parameters: fullRaftParameters,
    model: (m, p) => raftLibrary(m, p, { driver, full: true, shapes: true }),
  });
  const stepper = new Stepper(spec.instantiate(spec.resolve(given)));
  return stepper.initialStates().map((parts) => {
    const { shape = "given", server } = stepper.stateOf(parts);
    const { voters, learners } = recordFields(mapEntries(server)![0][1])!;
    return `${shape}: ${voters} / ${learners}`;
  });
}

test("the given shape comes first, so that a key of a run without shapes names the same start", () => {
  expect(startsWith({ additions: 1 })).toEqual([
    "3 voters: 1,2,3 / ",
    "1 voter: 1 / ",
    "2 voters: 1,2 / ",
    "2 voters and 1 learner: 1,2 / 3",
    "3 voters and 1 learner: 1,2,3 / 4",
    "4 voters: 1,2,3,4 / ",
  ]);
});

test("no shape has a learner without the input addLearner", () => {
  expect(startsWith({ additions: 1, without: "addLearner" }).join()).not.toContain("learner");
});

test("a driver that starts only voters keeps the given shape", () => {
  expect(startsWith({ removals: 1 }, { members: false })).toEqual(["given: 1,2,3 / "]);
});

test("a shape is omitted if the driver function throws, but never the given shape", () => {
  expect(startsWith({ removals: 1 }, {}, 2)).toEqual(["3 voters: 1,2,3 / ", "2 voters: 1,2 / "]);
  expect(() => startsWith({ removals: 1 }, {}, 4)).toThrow("too few voters");
});

test.each([
  [{ simulate: true }, 1],
  [{ simulate: true, nodes: 3 }, undefined],
  [{ simulate: true, set: ["learners=1"] }, undefined],
  [{}, undefined],
])("the options %j give shapes the value %s", (options, shapes) => {
  expect(givenParameters(librarySpec as unknown as Spec, checkOptions(options, "command")).shapes).toBe(
    shapes,
  );
});
