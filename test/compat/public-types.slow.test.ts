/**
 * The public types of every release against today's: no name disappears, and nothing that a caller could leave out becomes
 * required. public-types.mjs explains the paths, and records a release. 0.1.0-pre.2 has the types of 0.1.0.
 */
import { existsSync, readFileSync } from "node:fs";
import { beforeAll, expect, test } from "vitest";
import { FROZEN_VERSIONS, frozen } from "../../scripts/frozen/releases.js";
import { ROOT } from "../cli/binary.ts";
import { publicTypesOf } from "./public-types.mjs";

type Types = ReadonlyMap<string, ReadonlySet<string>>;

const RELEASES = FROZEN_VERSIONS.filter((version) => existsSync(frozen(version, "types.txt")));

function read(release: string): Types {
  const lines = readFileSync(frozen(release, "types.txt"), "utf8").trim().split(/\r?\n/);
  return new Map(
    lines
      .map((line) => line.split(" "))
      .map(([module, name, ...paths]) => [`${module} ${name}`, new Set(paths)]),
  );
}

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

test.each(RELEASES)("today's types have all that %s lists", (release) => {
  expect(breaks(read(release), today)).toEqual([]);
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
