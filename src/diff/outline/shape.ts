/**
 * The shape of a declaration is its code and that of its helpers, without the names of variables and functions. So a
 * renaming leaves the shape equal. A state variable keeps the name under which the model declares it.
 */
import { ParsedModule } from "../../sanitizer/lint/parsed-module.ts";
import { type Node, tokensOf } from "../../sanitizer/lint/syntax.ts";
import { cached } from "../../util/maps.ts";

export interface Names {
  /** The code of the helpers, by their names. */
  readonly helpers: ReadonlyMap<string, readonly string[]>;
  /** By the name of a variable that holds a state variable or an id set: its name in the model. */
  readonly state: ReadonlyMap<string, string>;
  /** Returns a name without the number that the bundler may have appended. */
  readonly original: (name: string) => string;
}

export interface Shape {
  readonly shape: string;
  /** The helpers that the code uses, directly or not. */
  readonly helpers: readonly string[];
}

/** Returns the text for a name that a piece of code uses, but does not declare. */
type NameText = (name: string) => string;

const OMITTED_FIELDS = new Set(["start", "end", "range", "raw", "shorthand"]);

/** These options of a declaration only affect reports. */
const WORDING_OPTIONS = new Set(["meaning", "explain"]);

export class Shapes {
  readonly #names: Names;
  /** A piece that is no JavaScript by itself, such as an entry of an object, has only its text. */
  readonly #parsed = new Map<string, ParsedModule | string>();

  constructor(names: Names) {
    this.#names = names;
  }

  /** `pieces` have the code of one declaration, whose own `name` is left out. */
  of(pieces: readonly string[], name: string): Shape {
    return this.#withHelpers((nameText) =>
      pieces.map((piece) => this.#textOf(piece, nameText).replace(JSON.stringify(name), "")),
    );
  }

  /** Returns the shape of the condition of each call of `assert`. */
  ofAssertions(pieces: readonly string[]): string[] {
    const modules = pieces.map((piece) => this.#parse(piece)).filter((one) => typeof one !== "string");
    return modules.flatMap((module) =>
      module.nodes.flatMap((node) => {
        if (node.type !== "CallExpression" || node.arguments.length === 0) return [];
        if (!/\bassert\d*\)?$/.test(module.textOf(node.callee))) return [];
        return this.#withHelpers((nameText) => [serialized(module, node.arguments[0], nameText)]).shape;
      }),
    );
  }

  #withHelpers(write: (nameText: NameText) => string[]): Shape {
    const { helpers, state, original } = this.#names;
    const used: string[] = [];
    const nameText: NameText = (name) => {
      if (!helpers.has(name)) return state.has(name) ? `state ${state.get(name)}` : original(name);
      if (!used.includes(name)) used.push(name);
      return `helper ${used.indexOf(name)}`;
    };
    const texts = write(nameText);
    // The list grows while it is read.
    for (const name of used) texts.push(...helpers.get(name)!.map((piece) => this.#textOf(piece, nameText)));
    return { shape: texts.join("\n"), helpers: used };
  }

  #textOf(piece: string, nameText: NameText): string {
    const module = this.#parse(piece);
    if (typeof module !== "string") return serialized(module, module.program, nameText);
    const words = tokensOf(piece).map(({ label, value }) =>
      label === "name"
        ? `${this.#names.original(String(value))} ${nameText(String(value))}`
        : (value ?? label),
    );
    return words.join(" ");
  }

  #parse(piece: string): ParsedModule | string {
    return cached(this.#parsed, piece, () => {
      try {
        return new ParsedModule(piece, []);
      } catch (error) {
        if (error instanceof SyntaxError) return piece;
        throw error;
      }
    });
  }
}

function serialized(module: ParsedModule, root: Node, nameText: NameText): string {
  const locals: object[] = [];
  return JSON.stringify(root, (field, part) => {
    if (OMITTED_FIELDS.has(field)) return undefined;
    if (typeof part === "bigint") return `${part}n`;
    if (field === "arguments") return withoutWording(module, part);
    if (part?.type !== "Identifier") return part;
    const variable = module.variableOf(part);
    if (variable === null)
      return module.globalNameOf(part) === null ? `field ${part.name}` : nameText(part.name);
    if (!locals.includes(variable)) locals.push(variable);
    return `local ${locals.indexOf(variable)}`;
  });
}

/** Removes the wording from the options of a declaration, which is a call at the top of its piece. */
function withoutWording(module: ParsedModule, given: readonly Node[]): readonly Node[] {
  const options = given.at(-1);
  const [call, , program] = options === undefined ? [] : module.ancestorsOf(options);
  if (options?.type !== "ObjectExpression" || call === undefined || program !== module.program) return given;
  const properties = options.properties.filter(
    (one) => one.type !== "Property" || one.key.type !== "Identifier" || !WORDING_OPTIONS.has(one.key.name),
  );
  return properties.length === 0 ? given.slice(0, -1) : [...given.slice(0, -1), { ...options, properties }];
}
