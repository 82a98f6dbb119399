/** The modules for numbers. As in TLC, integers have 32 bits, and overflow is an error. */

import { specScope } from "../../base/spec-scope.ts";
import { fail } from "../errors.ts";
import { apply, DefinedFunction, fromEntries } from "../values/functions.ts";
import { expected, integer, type LazyValue } from "../values/lazy.ts";
import { DescribedSet, Interval, noMember } from "../values/sets.ts";
import { isString } from "../values/value.ts";
import type { Host, LibraryModule } from "./native.ts";

export function fitting(number: number): number {
  return (number | 0) === number ? number | 0 : fail(`overflow: ${number} does not fit in a 32-bit integer`);
}

export function atoi(digits: LazyValue): number {
  return isString(digits) && /^[+-]?\d+$/.test(digits.text)
    ? fitting(Number(digits.text))
    : expected("a string of digits", digits);
}

const NAT = specScope.object(
  () => new DescribedSet((n) => (typeof n === "number" ? n >= 0 : noMember("an integer", n)), "Nat"),
);
const INT = specScope.object(
  () => new DescribedSet((n) => typeof n === "number" || noMember("an integer", n), "Int"),
);

export const Naturals: LibraryModule = {
  isStandard: true,
  operators: {
    Nat: () => NAT,
    "+": (a, b) => fitting(integer(a) + integer(b)),
    "-": (a, b) => fitting(integer(a) - integer(b)),
    "*": (a, b) => fitting(integer(a) * integer(b)),
    "<": (a, b) => integer(a) < integer(b),
    ">": (a, b) => integer(a) > integer(b),
    "<=": (a, b) => integer(a) <= integer(b),
    ">=": (a, b) => integer(a) >= integer(b),
    "..": (a, b) => new Interval(integer(a), integer(b), true),
    "\\div": (a, b) => (b === 0 ? fail("division by 0") : fitting(Math.floor(integer(a) / integer(b)))),
    "%"(a, b) {
      const divisor = integer(b);
      if (divisor <= 0) fail(`expected a positive divisor after %, found ${divisor}`);
      return (((integer(a) % divisor) + divisor) % divisor) | 0;
    },
    "^"(a, b) {
      const [base, exponent] = [integer(a), integer(b)];
      if (exponent < 0 || (base === 0 && exponent === 0)) fail(`${base} ^ ${exponent} is undefined`);
      return fitting(Math.round(base ** exponent));
    },
  },
};

export const Integers: LibraryModule = {
  isStandard: true,
  extended: ["Naturals"],
  operators: { Int: () => INT, "-.": (a) => fitting(0 - integer(a)) },
};

export const Reals: LibraryModule = {
  isStandard: true,
  extended: ["Integers"],
  refused: { "use integers, or override this operator in the .cfg file": "Real/ Infinity/ //00" },
};

export const Bitwise: LibraryModule = {
  hastened: "& | ^^ Not shiftR",
  operators: {
    "&": (a, b) => integer(a) & integer(b),
    "|": (a, b) => integer(a) | integer(b),
    "^^": (a, b) => integer(a) ^ integer(b),
    Not: (a) => (integer(a) < 0 ? 0 : 2 ** (32 - Math.clz32(integer(a))) - 1 - integer(a)),
    shiftR: (a, by) => (integer(a) >>> integer(by)) | 0,
  },
};

function factorial(n: number): number {
  let product = 1;
  for (let factor = 2; factor <= n; factor++) product = fitting(product * factor);
  return product;
}

export const Combinatorics: LibraryModule = {
  extended: ["Naturals"],
  operators: {
    factorial: () => new DefinedFunction(NAT, (n) => factorial(integer(n))),
    choose(all, some) {
      const [n, k] = [integer(all), integer(some)];
      if (k < 0 || n < 0) fail(`choose(${n}, ${k}) is undefined; the arguments must not be negative`);
      if (k > n) return 0;
      let count = 1;
      for (let at = 0; at < Math.min(k, n - k); at++) count = fitting((count * (n - at)) / (at + 1));
      return count;
    },
  },
};

function fraction({ names }: Host, numerator: number, denominator: number): LazyValue {
  const divisorOf = (a: number, b: number): number => (b === 0 ? Math.abs(a) : divisorOf(b, a % b));
  const divisor = divisorOf(fitting(numerator), fitting(denominator));
  return fromEntries([
    [names.string("num"), fitting(numerator / divisor)],
    [names.string("den"), fitting(denominator / divisor)],
  ]);
}

function partsOf({ names }: Host, number: LazyValue): [number, number] {
  return [integer(apply(number, names.string("num"))), integer(apply(number, names.string("den")))];
}

export const DyadicRationals: LibraryModule = {
  operators: {
    Zero() {
      return fraction(this, 0, 1);
    },
    One() {
      return fraction(this, 1, 1);
    },
    IsDyadicRational(p) {
      const [, below] = partsOf(this, p);
      return below > 0 && (below & (below - 1)) === 0;
    },
    Add(p, q) {
      const [[a, b], [c, d]] = [partsOf(this, p), partsOf(this, q)];
      const common = Math.max(b, d);
      return a === 0 && b === 1
        ? q
        : fraction(this, a * Math.floor(common / b) + c * Math.floor(common / d), common);
    },
    Half(p) {
      const [above, below] = partsOf(this, p);
      return fraction(this, above, 2 * below);
    },
    PrettyPrint(p) {
      return this.names.string(
        partsOf(this, p)
          .join("/")
          .replace(/^([01])\/1$/, "$1"),
      );
    },
  },
};
