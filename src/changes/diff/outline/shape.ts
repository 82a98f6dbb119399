/**
 * The shape of a declaration is its code and that of its helpers, without the names of variables and functions. So a
 * renaming leaves the shape equal. Its state variables, fields and strings form a list beside it (renaming.ts).
 */

import { ParsedModule } from "../../../sanitizer/lint/parsed-module.ts";
import { type NodeOf, type SyntaxNode, tokensOf } from "../../../sanitizer/lint/syntax.ts";
import { stateName } from "../../mutate/evidence/former-names.ts";

export interface ShapeNames {
  /** The code of the helpers, by their names. */
  readonly helpers: ReadonlyMap<string, readonly string[]>;
  /** By the name of a variable that holds a state variable or an id set: its name in the model. */
  readonly state: ReadonlyMap<string, string>;
  /** Returns a name without the number that the bundler may have appended. */
  readonly original: (name: string) => string;
}

export interface DeclarationShape {
  readonly shape: string;
  readonly names: readonly string[];
  /** The helpers that the code uses, directly or not. */
  readonly helpers: readonly string[];
}

/** Collects the shape of one declaration. */
interface ShapeWriter {
  /** Returns the text for a name that a piece of code uses, but does not declare. */
  readonly nameText: (name: string) => string;
  readonly names: string[];
}

const OMITTED_FIELDS = new Set(["start", "end", "range", "raw", "shorthand"]);

/** These options of a declaration only affect reports. */
const WORDING_OPTIONS = new Set(["meaning", "explain"]);

export class Shapes {
  readonly #names: ShapeNames;
  /** A piece that is no JavaScript by itself, such as an entry of an object, has only its text. */
  readonly #parsed = new Map<string, ParsedModule | string>();

  constructor(names: ShapeNames) {
    this.#names = names;
  }

  /** `pieces` have the code of one declaration. Its own `name` is left out, if it is a literal of that code. */
  of(pieces: readonly string[], name: string): DeclarationShape {
    const literal = JSON.stringify(name);
    const computed = pieces.some((piece) => piece.includes(literal)) ? [] : [name];
    const withoutName = (piece: string, writer: ShapeWriter): string => {
      const before = writer.names.length;
      const text = this.#textOf(piece, writer);
      const at = writer.names.indexOf(name, before);
      if (at >= 0) writer.names.splice(at, 1);
      return text;
    };
    return this.#withHelpers((writer) => [...pieces.map((piece) => withoutName(piece, writer)), ...computed]);
  }

  /** Returns the shape of the condition of each call of `assert`. */
  ofAssertions(pieces: readonly string[]): string[] {
    const modules = pieces.map((piece) => this.#parse(piece)).filter((one) => typeof one !== "string");
    return modules.flatMap((module) =>
      module.nodes.flatMap((node) => {
        if (node.type !== "CallExpression" || node.arguments.length === 0) return [];
        if (!/\bassert\d*\)?$/.test(module.textOf(node.callee))) return [];
        const { shape, names } = this.#withHelpers((writer) => [
          serialized(module, node.arguments[0], writer),
        ]);
        return JSON.stringify([shape, names]);
      }),
    );
  }

  #withHelpers(write: (writer: ShapeWriter) => string[]): DeclarationShape {
    const { helpers, state, original } = this.#names;
    const used: string[] = [];
    const names: string[] = [];
    const nameText = (name: string): string => {
      if (helpers.has(name)) {
        if (!used.includes(name)) used.push(name);
        return `helper ${used.indexOf(name)}`;
      }
      if (state.has(name)) names.push(stateName(state.get(name)!));
      return state.has(name) ? "state" : original(name);
    };
    const writer = { nameText, names };
    const texts = write(writer);
    // The list grows while it is read.
    for (const name of used) texts.push(...helpers.get(name)!.map((piece) => this.#textOf(piece, writer)));
    return { shape: texts.join("\n"), names, helpers: used };
  }

  #textOf(piece: string, writer: ShapeWriter): string {
    const module = this.#parse(piece);
    if (typeof module !== "string") return serialized(module, module.program, writer);
    const words = tokensOf(piece).map(({ label, value }) =>
      label === "name"
        ? `${this.#names.original(String(value))} ${writer.nameText(String(value))}`
        : (value ?? label),
    );
    return words.join(" ");
  }

  #parse(piece: string): ParsedModule | string {
    return this.#parsed.getOrInsertComputed(piece, () => {
      try {
        return new ParsedModule(piece, []);
      } catch (error) {
        if (error instanceof SyntaxError) return piece;
        throw error;
      }
    });
  }
}

function serialized(module: ParsedModule, root: SyntaxNode, { nameText, names }: ShapeWriter): string {
  const locals: object[] = [];
  const textOf = (identifier: NodeOf<"Identifier">): string => {
    const variable = module.variableOf(identifier);
    if (variable === null) {
      if (module.globalNameOf(identifier) !== null) return nameText(identifier.name);
      names.push(identifier.name);
      return "field";
    }
    if (!locals.includes(variable)) locals.push(variable);
    return `local ${locals.indexOf(variable)}`;
  };
  return JSON.stringify(root, (field, part) => {
    if (OMITTED_FIELDS.has(field)) return undefined;
    if (typeof part === "bigint") return `${part}n`;
    if (field === "arguments") return withoutWording(module, part);
    if (part?.type === "Identifier") return textOf(part);
    if (part?.type === "Literal" && typeof part.value === "string") {
      names.push(part.value);
      return "string";
    }
    return part;
  });
}

/** Removes the wording from the options of a declaration, which is a call at the top of its piece. */
function withoutWording(module: ParsedModule, given: readonly SyntaxNode[]): readonly SyntaxNode[] {
  const options = given.at(-1);
  const [call, , program] = options === undefined ? [] : module.ancestorsOf(options);
  if (options?.type !== "ObjectExpression" || call === undefined || program !== module.program) return given;
  const properties = options.properties.filter(
    (one) => one.type !== "Property" || one.key.type !== "Identifier" || !WORDING_OPTIONS.has(one.key.name),
  );
  return properties.length === 0 ? given.slice(0, -1) : [...given.slice(0, -1), { ...options, properties }];
}
