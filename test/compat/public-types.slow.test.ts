/**
 * The public types of every release against today's: no name disappears, and nothing that a caller could leave out becomes
 * required. public-types.mjs explains the paths, and records a release. 990d50c has the types of 1ed564e.
 */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, expect, test } from "vitest";
import { ROOT } from "../cli/binary.ts";
import { publicTypesOf } from "./public-types.mjs";

type Types = ReadonlyMap<string, ReadonlySet<string>>;

const FOLDER = join(ROOT, "test/compat/types");

function read(file: string): Types {
  const lines = readFileSync(join(FOLDER, file), "utf8").trim().split(/\r?\n/);
  return new Map(
    lines
      .map((line) => line.split(" "))
      .map(([module, name, ...paths]) => [`${module} ${name}`, new Set(paths)]),
  );
}

/** Names that today's types lack, each with the reason why no program breaks. */
const EXEMPT: readonly (readonly [RegExp, string])[] = [
  [/^dscheck Outcome\./, "An Unordered of outcomes is an Iterable of them, which the type still accepts."],
  [
    /^specs\/raft\.ts default\.parameters\.(sending|refusals)\b/,
    "They are accepted, and stand for values of unreduced.",
  ],
  [
    /^dscheck (IdSet\.ordinal|Model\.(actions|bounds|constraints|finals|idSets|initializers|kinds|locationCount|properties|seal)) /,
    "These members belong to the engine. No manual named them, and they still exist at run time.",
  ],
  [
    /\.cluster\.(reset|watch) is required$/,
    "Only m.implementation makes a cluster, and it gives these methods.",
  ],
];

const has = (paths: ReadonlySet<string>, path: string): boolean => paths.has(path) || paths.has(`${path}!`);

function breaks(released: Types, today: Types): string[] {
  return [...released].flatMap(([name, before]) => {
    const now = today.get(name);
    if (now === undefined) return [`${name} is gone`];
    const gone = [...before].map((path) => path.replace(/!$/, "")).filter((path) => !has(now, path));
    const required = [...now].filter((path) => {
      if (!path.endsWith("!") || before.has(path)) return false;
      const parent = path.replace(/(\.[^.(]+|\(\d+\))!$/, "");
      if (path.endsWith(")!")) return parent === "" || has(before, parent);
      // A member concerns no earlier caller if the object is new, such as a new optional parameter.
      return [...before].some((earlier) => earlier.startsWith(`${parent}.`));
    });
    return [
      ...gone.map((path) => `${name}${path} is gone`),
      ...required.map((path) => `${name}${path.slice(0, -1)} is required`),
    ];
  });
}

let today: Types;
beforeAll(() => {
  today = publicTypesOf(ROOT);
}, 120_000);

test.each(readdirSync(FOLDER))("today's types have all that %s lists", (file) => {
  const found = breaks(read(file), today);
  expect(found.filter((one) => !EXEMPT.some(([pattern]) => pattern.test(one)))).toEqual([]);
});

test("a removed name and a newly required option or parameter are found", () => {
  const types = (...paths: string[]): Types => new Map([["f", new Set(paths)]]);
  const released = types("(0)!", "(0).a!", "(0).b", "(0).c");
  expect(breaks(released, types("(0)", "(0).a", "(0).b", "(0).c", "(0).d", "(1)", "(1).e!"))).toEqual([]);
  expect(breaks(released, new Map())).toEqual(["f is gone"]);
  expect(breaks(released, types("(0)!", "(0).a!", "(0).b!", "(0).d!", "(1)!"))).toEqual([
    "f(0).c is gone",
    "f(0).b is required",
    "f(0).d is required",
    "f(1) is required",
  ]);
});
