/** A new name stands for an old one only if it has taken that name's place. */
import { expect, test } from "vitest";
import type { Declaration, Outline } from "../../../../src/changes/diff/outline/change.ts";
import { formerNames, halfRenamed, nameGroupsIn } from "../../../../src/changes/diff/outline/renaming.ts";
import { Shapes } from "../../../../src/changes/diff/outline/shape.ts";

function outlineOf(data: string, formula: string): Outline {
  const text = `m.invariant("Safe", (me) => ${formula})`;
  const { shape, names } = new Shapes({ helpers: new Map(), state: new Map(), original: String }).of(
    [text],
    "Safe",
  );
  const declarations = [{ kind: "property", name: "Safe", shape, names }];
  return { declarations, nameGroups: nameGroupsIn(`${data}; ${text}`) } as unknown as Outline;
}

const BEFORE = outlineOf(
  'f({ term: 0, role: "leader" }, { term: 1 })',
  'me.log.every(() => me.term > 0 && me.role === "leader")',
);

test.for<[string, string, string, Record<string, string>]>([
  [
    "a field of one record",
    'f({ now: 0, role: "leader" }, { term: 1 })',
    'me.log.every(() => me.now > 0 && me.role === "leader")',
    { now: "term" },
  ],
  [
    "a constant",
    'f({ term: 0, role: "Chief" }, { term: 1 })',
    'me.log.every(() => me.term > 0 && me.role === "Chief")',
    { Chief: "leader" },
  ],
  [
    "a second field",
    'f({ term: 0, now: 0, role: "leader" })',
    'me.log.every(() => me.now > 0 && me.role === "leader")',
    {},
  ],
  [
    "a field that a spread adds",
    'f({ ...{ term: 0, role: "leader" }, now: 0 }, { term: 1 })',
    'me.log.every(() => me.now > 0 && me.role === "leader")',
    {},
  ],
  [
    "a constant only in the property",
    'f({ term: 0, role: "leader" }, { term: 1 })',
    'me.log.every(() => me.term > 0 && me.role === "Chief")',
    {},
  ],
  [
    "another method",
    'f({ term: 0, role: "leader" }, { term: 1 })',
    'me.log.some(() => me.term > 0 && me.role === "leader")',
    {},
  ],
  [
    "another old field",
    'f({ term: 0, role: "leader" }, { term: 1 })',
    'me.log.every(() => me.role > 0 && me.role === "leader")',
    {},
  ],
])("%s", ([, data, formula, former]) => {
  expect(Object.fromEntries(formerNames([BEFORE], [outlineOf(data, formula)]))).toEqual(former);
});

test("a string that only the actions have renamed changes the meaning of a property", () => {
  const using = (inAction: string, inProperty: string) =>
    [
      { kind: "action", name: "Read", shape: "a", names: [inAction] },
      { kind: "property", name: "Mutex", shape: "p", names: [inProperty] },
    ] as unknown as Declaration[];
  expect(halfRenamed(using("read", "read"), using("reading", "read"))).toMatchObject([
    { name: "Mutex", isWeaker: true },
  ]);
  expect(halfRenamed(using("read", "read"), using("reading", "reading"))).toEqual([]);
});
