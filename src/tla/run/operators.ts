/** The operators of TLC and TLCExt that read or change TLC's run-time state, such as registers and statistics. */
import type { Frame } from "../compile/frame.ts";
import { BeyondLimits, fail } from "../errors.ts";
import { type Callback, type Host, having, type Native, type NativeDefinition } from "../library/native.ts";
import { apply, fromEntries, itemsOf } from "../values/functions.ts";
import { expected, force, type LazyValue, truth } from "../values/lazy.ts";
import { setOf } from "../values/order.ts";
import { members } from "../values/sets.ts";
import { textOf } from "../values/text.ts";
import { isString, type TlaValue, tupleOf } from "../values/value.ts";

class OutsideSearch extends BeyondLimits {}

function expectKnown({ run }: Host, what: string): void {
  if (!run.isKnown)
    throw new OutsideSearch(
      `${what} cannot be evaluated here. Its value depends on the order in which TLC visits states, and only a search by \`dscheck check\` can reproduce that order. To see the states of a counterexample, run \`dscheck check\` with --full-states`,
    );
}

function recordOf({ names }: Host, fields: Readonly<Record<string, TlaValue>>): TlaValue {
  return fromEntries(Object.entries(fields).map(([name, value]) => [names.string(name), value]));
}

function stateOf(host: Host, values: readonly TlaValue[]): TlaValue {
  return recordOf(host, Object.fromEntries(host.variables.map(({ name, index }) => [name, values[index]])));
}

function keyOf(given: LazyValue): TlaValue {
  if (typeof given === "number" ? given >= 0 : isString(given) && given.text.startsWith("s:"))
    return given as TlaValue;
  if (!isString(given)) return expected("a register number (0 or greater)", given);
  throw new BeyondLimits(
    `computing the key ${textOf(given)} of TLCGet or TLCSet is not supported; write the key as a string literal`,
  );
}

function read(host: Host, key: LazyValue): TlaValue | undefined {
  if (host.run.writesRegisters) expectKnown(host, `register ${textOf(keyOf(key))}`);
  const value = host.run.registers.get(keyOf(key));
  // A symmetric model value in a register breaks symmetry. `readsOrder` ignores a list of one value, so pass it twice.
  if (value !== undefined) host.readsOrder([value, value]);
  return value;
}

/** Writes a register. Outside the search, the write is skipped and an OutsideSearch error from `value` is ignored. */
function write({ run }: Host, key: LazyValue, value: () => LazyValue): true {
  try {
    const entry = [keyOf(key), force(value())] as const;
    if (run.isLive) run.registers = new Map(run.registers).set(...entry);
  } catch (error) {
    if (!(error instanceof OutsideSearch)) throw error;
  }
  return true;
}

function statistics(host: Host) {
  const { counts, now, startedAt, worker } = host.run;
  return { ...counts, duration: Math.floor((now - startedAt) / 1000), worker };
}

/** Returns the numbered or the named registers. Each value is a sequence with an item for each worker that has set it. */
function allOf(host: Host, areNamed: boolean): TlaValue {
  const { registers, otherRegisters, worker } = host.run;
  const keys = new Set([registers, ...otherRegisters].flatMap((one) => [...one.keys()]));
  const valuesOf = (key: TlaValue): TlaValue[] =>
    otherRegisters
      .map((one) => one.get(key))
      .toSpliced(worker, 0, read(host, key))
      .filter((value) => value !== undefined);
  return fromEntries(
    [...keys].filter((key) => isString(key) === areNamed).map((key) => [key, tupleOf(valuesOf(key))]),
  );
}

function getter(
  key: string,
  effects: Native["effects"],
  valueIn: (host: Host) => TlaValue,
): [string, Native] {
  const name = `TLCGet("${key}")`;
  function run(this: Host): TlaValue {
    expectKnown(this, name);
    return valueIn(this);
  }
  return [key, { name, arities: [], effects: effects!, run }];
}

export const GETTERS: ReadonlyMap<string, Native> = new Map([
  ["level", { name: 'TLCGet("level")', arities: [], effects: ["level"], run: (state: Frame) => state.level }],
  ...(["generated", "distinct", "queue", "diameter"] as const).map((key) =>
    getter(key, ["count"], (host) => statistics(host)[key]),
  ),
  getter("duration", ["count", "ordered"], (host) => statistics(host).duration),
  getter("stats", ["count"], (host) => recordOf(host, statistics(host))),
  getter("all", ["count", "get"], (host) => allOf(host, false)),
  getter("all:named", ["count", "get"], (host) => allOf(host, true)),
]);

export const GET_REGISTER: Native = {
  name: "TLCGet of a register",
  arities: [0],
  effects: ["get"],
  run(key: LazyValue) {
    return (
      read(this, key) ??
      fail(`TLCGet(${textOf(keyOf(key))}) has no value; call TLCSet first, for example in an ASSUME`)
    );
  },
};

/** TLCSet of a register. The value is passed as a function without parameters, so that it is evaluated lazily. */
export const SET_REGISTER: Native = {
  name: "TLCSet",
  arities: [0, 0],
  effects: ["set"],
  run(key: LazyValue, value: Callback) {
    return write(this, key, value);
  },
};

export const EXIT: Native = {
  name: 'TLCSet("exit")',
  arities: [0, 0],
  effects: ["set", "ordered"],
  run(_: LazyValue, isOver: Callback) {
    if (this.run.isLive && truth(isOver())) this.run.mustExit = true;
    return true;
  },
};

export const JavaTime = having(["ordered"], function () {
  return Math.floor(this.run.now / 1000);
});

export const EXTENDED: Readonly<Record<string, NativeDefinition>> = {
  TLCGetOrDefault: having(["get"], function (key, otherwise) {
    return read(this, key) ?? otherwise;
  }),
  TLCGetAndSet: {
    arities: [0, 2, 0, 0],
    effects: ["get", "set"],
    run(key: LazyValue, change: Callback, value: LazyValue, otherwise: LazyValue) {
      const old = read(this, key) ?? otherwise;
      return write(this, key, () => change(old, value)) && old;
    },
  },
  Trace: {
    arities: [],
    effects: ["level", "count"],
    run(state: Frame) {
      if (this.run.trace === null) expectKnown(this, "Trace");
      const last = this.variables.map((variable) => force(state.get(variable)));
      const before = this.run.trace?.().slice(0, Math.max(0, state.level - 1)) ?? [];
      return tupleOf([...before, last].map((values) => stateOf(this, values)));
    },
  },
  CounterExample: having(["count", "ordered"], function () {
    const steps = this.run.counterexample;
    const states = steps.map(({ values }, at) => tupleOf([at + 1, stateOf(this, values)]));
    const edges = steps.slice(1).map(({ action }, at) => {
      return tupleOf([states[at], recordOf(this, { name: this.names.string(action) }), states[at + 1]]);
    });
    return recordOf(this, { action: setOf(edges), state: setOf(states) });
  }),
  ToTrace(counterexample) {
    const states = members(apply(counterexample, this.names.string("state")));
    this.readsOrder(states);
    return tupleOf(states.map((one) => itemsOf(one)[1]));
  },
};
