/**
 * Compares the public types of two versions. A wider type breaks code that reads it, and a narrower type breaks code that passes
 * it. A union of strings may grow. Type parameters and conditional types are not compared.
 */

export interface Shapes {
  readonly exports: Readonly<Record<string, { readonly type?: number; readonly value?: number }>>;
  /** Each type is a union of shapes; null if it lies too deep. All numbers are indices in this list. */
  readonly types: readonly (readonly Shape[] | null)[];
}

interface Shape {
  /** A primitive type, a quoted string, "object", "generic", or the name of a type such as `Map`. */
  readonly kind: string;
  /** Set if only dscheck makes such values. */
  readonly isProvided?: true;
  /** The type arguments, or the values of the index signatures. */
  readonly items?: readonly number[];
  readonly members?: readonly (Slot & { readonly name: string })[];
  readonly calls?: readonly Call[];
}

interface Slot {
  readonly type: number;
  readonly isRequired: boolean;
}

interface Call {
  readonly forms: readonly (readonly Slot[])[];
  readonly result: number;
}

/** The way in which the user's code uses a value. */
type Use = "read" | "passed";

/** Returns a line for each break. A break that several exports reach has only its first path. */
export function breaksBetween(released: Shapes, today: Shapes): string[] {
  const comparison = new Comparison(released, today);
  const found = Object.entries(released.exports).flatMap(([name, before]) => {
    const compared = (role: "type" | "value", use: Use): Break[] => {
      const [old, now] = [before[role], today.exports[name]?.[role]];
      if (old === undefined) return [];
      return below(name, now === undefined ? broken("is gone") : comparison.types(old, now, use));
    };
    return [...compared("type", "read"), ...compared("type", "passed"), ...compared("value", "read")];
  });
  return distinct(found).map(({ path, cause }) => `${path} ${cause.text}`);
}

interface Break {
  readonly path: string;
  /** All paths to one break share this object. */
  readonly cause: { readonly text: string };
}

const broken = (text: string): Break[] => [{ path: "", cause: { text } }];
const below = (step: string, breaks: readonly Break[]): Break[] =>
  breaks.map(({ path, cause }) => ({ path: step + path, cause }));
const distinct = (breaks: readonly Break[]): Break[] =>
  breaks.filter((one) => breaks.find(({ cause }) => cause === one.cause) === one);
const isLiteral = ({ kind }: Shape): boolean => kind.startsWith('"');

/** Returns the shapes of the same kind that share the most members. A function matches only a function. */
function counterparts(shape: Shape, shapes: readonly Shape[]): Shape[] {
  const isCallable = ({ calls = [] }: Shape): boolean => calls.length > 0;
  const names = new Set(shape.members?.map(({ name }) => name));
  const sharedBy = ({ members = [] }: Shape): number => members.filter(({ name }) => names.has(name)).length;
  const alike = shapes.filter((one) => one.kind === shape.kind && isCallable(one) === isCallable(shape));
  const most = Math.max(...alike.map(sharedBy));
  return alike.filter((one) => sharedBy(one) === most);
}

/** Returns the breaks of the alternative that fits best. */
function fewest(alternatives: readonly Break[][]): Break[] | undefined {
  return alternatives.toSorted((a, b) => a.length - b.length).at(0);
}

class Comparison {
  readonly #released: Shapes;
  readonly #today: Shapes;
  readonly #results = new Map<string, Break[]>();

  constructor(released: Shapes, today: Shapes) {
    this.#released = released;
    this.#today = today;
  }

  types(old: number, now: number, use: Use): Break[] {
    const [before, after] = [this.#released.types[old], this.#today.types[now]];
    if (before === null || after === null) return [];
    const key = `${old} ${now} ${use}`;
    if (!this.#results.has(key)) {
      // A recursive type finds this entry.
      this.#results.set(key, []);
      this.#results.set(key, distinct(this.#unions(before, after, use)));
    }
    // Unrelated members share a type such as `boolean`, so each gets its own cause.
    return this.#results.get(key)!.flatMap((one) => (one.path === "" ? broken(one.cause.text) : one));
  }

  /** Each shape that one side may produce needs a shape that the other side accepts. */
  #unions(before: readonly Shape[], after: readonly Shape[], use: Use): Break[] {
    const [produced, accepted] = use === "read" ? [after, before] : [before, after];
    const accepts = (wanted: string): boolean => accepted.some(({ kind }) => kind === wanted);
    if (accepts("unknown") || [...before, ...after].some(({ kind }) => kind === "any")) return [];
    const acceptsLiterals = accepts("string") || (use === "read" && accepted.some(isLiteral));
    return produced.flatMap((shape) => {
      if (shape.kind === "generic" || (isLiteral(shape) && acceptsLiterals)) return [];
      const alternatives = counterparts(shape, accepted).map((other) =>
        use === "read" ? this.#shapes(other, shape, use) : this.#shapes(shape, other, use),
      );
      return (
        fewest(alternatives) ?? broken(`${use === "read" ? "may now be" : "no longer takes"} ${shape.kind}`)
      );
    });
  }

  #shapes(old: Shape, now: Shape, use: Use): Break[] {
    if (old.isProvided && use === "passed") return [];
    const items = (old.items ?? []).flatMap((item, at) =>
      now.items?.[at] === undefined ? broken("is gone") : this.types(item, now.items[at], use),
    );
    return [...below("[]", items), ...this.#members(old, now, use), ...this.#overloads(old, now, use)];
  }

  #members({ members: before = [] }: Shape, { members: after = [] }: Shape, use: Use): Break[] {
    const changed = before.flatMap(({ name, type }) => {
      const now = after.find((one) => one.name === name);
      return below(`.${name}`, now === undefined ? broken("is gone") : this.types(type, now.type, use));
    });
    if (use === "read") return changed;
    const required = after.filter(
      ({ name, isRequired }) => isRequired && !before.find((one) => one.name === name)?.isRequired,
    );
    return [...changed, ...required.flatMap(({ name }) => below(`.${name}`, broken("is required")))];
  }

  #overloads({ calls: before = [] }: Shape, { calls: after = [] }: Shape, use: Use): Break[] {
    if (before.length === 0) return [];
    // A function of the user must fit every overload.
    if (use === "passed")
      return after.flatMap((now) => fewest(before.map((old) => this.#calls(old, now, use)))!);
    const breaks = before.flatMap((old) => fewest(after.map((now) => this.#calls(old, now, use)))!);
    if (breaks.length > 0) return breaks;
    if (this.#calls(before.at(-1)!, after.at(-1)!, use).length > 0)
      return broken("has another last overload, which Parameters and ReturnType see");
    const losesIndex = takesIndex(before, this.#released) && !takesIndex(after, this.#today);
    return losesIndex ? broken("is no longer a callback for the methods of an array") : [];
  }

  #calls(old: Call, now: Call, use: Use): Break[] {
    return [
      ...old.forms.flatMap(
        (before) => fewest(now.forms.map((after) => this.#parameters(before, after, use)))!,
      ),
      ...below("()", this.types(old.result, now.result, use)),
    ];
  }

  /** The user passes the arguments of a function that the user reads, and reads those of a callback. */
  #parameters(before: readonly Slot[], after: readonly Slot[], use: Use): Break[] {
    const opposite = use === "read" ? "passed" : "read";
    const changed = before.flatMap(({ type }, at) =>
      below(`(${at})`, at < after.length ? this.types(type, after[at].type, opposite) : broken("is gone")),
    );
    const required = after.flatMap(({ isRequired }, at) =>
      use === "read" && isRequired && !before.at(at)?.isRequired
        ? below(`(${at})`, broken("is required"))
        : [],
    );
    return [...changed, ...required];
  }
}

/** Whether a function can take an item and its index, as `map` and `find` pass them. */
function takesIndex(calls: readonly Call[], { types }: Shapes): boolean {
  return calls
    .flatMap(({ forms }) => forms)
    .some(
      (form) =>
        form.length === 1 ||
        (form.length === 2 &&
          (types[form[1].type]?.some(({ kind }) => ["number", "unknown", "any", "generic"].includes(kind)) ??
            true)),
    );
}
