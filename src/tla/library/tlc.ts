/** The modules that come with TLC. terms/answers.ts translates the supported calls of TLCGet and TLCSet. */

import { specScope } from "../../base/spec-scope.ts";
import { FalseAssertion } from "../errors.ts";
import { EXTENDED, GETTERS, JavaTime } from "../run/operators.ts";
import { itemsOf, merge } from "../values/functions.ts";
import { equals, expected, force, Lazy, truth } from "../values/lazy.ts";
import { DescribedSet, isListable, members } from "../values/sets.ts";
import { ordersOf } from "../values/spaces.ts";
import { textOf } from "../values/text.ts";
import { FiniteSet, isString, mappingOf } from "../values/value.ts";
import { type LibraryModule, printing, taking } from "./native.ts";
import { RandomElement } from "./random.ts";
import { sorted } from "./sequences.ts";
import { ToString } from "./to-string.ts";

const OF_THE_RUN = "this operator depends on TLC's internals, so remove it, or override it in the .cfg file";

const ANY = specScope.object(() => new DescribedSet(() => true, "Any"));

export const TLC: LibraryModule = {
  isStandard: true,
  refused: {
    'the first argument must be a register (a number or "s:name") or "exit"': "TLCSet/00",
    [`the argument must be a register (a number or "s:name") or one of "${[...GETTERS.keys()].join('", "')}". TLCGet("config").mode and TLCGet("config").worker are also supported`]:
      "TLCGet/0",
  },
  operators: {
    ":>": (key, value) => mappingOf([force(key)], [force(value)]),
    "@@": merge,
    JavaTime,
    RandomElement,
    Any: () => ANY,
    TLCEval: (value) => (value instanceof Lazy && !value.isView && isListable(value) ? force(value) : value),
    Permutations: (set) =>
      new FiniteSet(ordersOf(members(set)).map((order) => mappingOf(members(set), order))),
    SortSeq: taking([0, 2], (s, isBefore) => sorted(itemsOf(s), isBefore)),
    Assert: printing(1, [], (condition, message) => {
      if (truth(condition)) return true;
      throw new FalseAssertion(isString(message) ? message.text : textOf(force(message)));
    }),
    Print: printing(0, ["print"], function (out, value) {
      this.print(force(out));
      return value;
    }),
    PrintT: printing(0, ["print"], function (out) {
      this.print(force(out));
      return true;
    }),
    ToString,
  },
};

export const TLCExt: LibraryModule = {
  overridden: "*",
  refused: {
    [OF_THE_RUN]: "AssertError/00 TLCDefer/0 PickSuccessor/0 TLCFP/0 TLCEvalDefinition/0",
  },
  operators: {
    ...EXTENDED,
    AssertEq: equals,
    TLCNoOp: (value) => value,
    TLCCache: (value, _closure) => value,
    TLCModelValue(name) {
      if (!isString(name) || !/^(?!TRUE$|FALSE$)\w*[a-zA-Z]\w*$/.test(name.text))
        return expected("a string that is a valid model value name", name);
      const atom = this.names.modelValue(name.text);
      // Naming a symmetric model value breaks symmetry. `readsOrder` ignores a list of one value, so pass it twice.
      this.readsOrder([atom, atom]);
      return atom;
    },
  },
};

export const Toolbox: LibraryModule = { refused: { [OF_THE_RUN]: "_TETrace/ _TEPosition/" } };
