// @ts-check
/**
 * Reads declarations in specs, with their doc comments. A type is shown as its source has it, because the compiler would expand a
 * server's type into all methods of a record.
 */
import { join } from "node:path";
import { SyntaxKind } from "typescript/ast";
import { SignatureKind, SymbolFlags, TypeFlags } from "typescript/sync";
import { ROOT } from "./package.js";

/** @typedef {import("typescript/sync").Symbol} CompilerSymbol */
/** @typedef {import("typescript/sync").Type} Type */
/** @typedef {import("typescript/ast").Node} Node */

/**
 * @typedef {object} Entry A rule, field, message, helper or type.
 * @property {string} name
 * @property {string} file The file that declares it, from the root of the repository.
 * @property {string} type The empty string if `members` describe the type.
 * @property {string} declaration The name with its type, as TypeScript.
 * @property {string} comment
 * @property {string[]} parameters The names of a function's parameters.
 * @property {Entry[]} members
 */

/**
 * These replacements shorten the text of a type for the page. They apply in this order.
 * @type {[RegExp, string][]}
 */
const SHORTER = [
  [/\/\*[\s\S]*?\*\/|\/\/.*|\breadonly /g, ""],
  [/\s+/g, " "],
  [/\bNoInfer<(\w+)>/g, "$1"],
  [/\bPart<A, ("\w+")>/g, "A[$1]"],
  [/(?<=\() |,? (?=\))|;(?= \})|^ ?(?:\| )?| $/g, ""],
];

/** The page describes these fields once, and not with each message. */
const HEADER = ["type", "from", "to", "term"];

export class Declarations {
  #program;
  #checker;
  /**
   * The types of specs that the entries so far mention.
   * @type {Set<CompilerSymbol>}
   */
  #mentioned = new Set();
  /**
   * The types that the entries so far describe in full.
   * @type {Set<CompilerSymbol | undefined>}
   */
  #described = new Set();

  /** @param {import("typescript/sync").Project} project */
  constructor({ program, checker }) {
    this.#program = program;
    this.#checker = checker;
  }

  /**
   * Returns the comment at the top of a file.
   * @param {string} file
   */
  headerOf(file) {
    const [, header = ""] = /^\/\*\*([\s\S]*?)\*\//.exec(this.#source(file).text) ?? [];
    return header.replaceAll(/^ \* ?/gm, "").trim();
  }

  /** @param {string} file */
  exportsOf(file) {
    const module = this.#checker.getSymbolAtLocation(this.#source(file));
    return module === undefined ? [] : this.#checker.getExportsOfModule(module);
  }

  /**
   * @param {string} file
   * @param {string} name
   */
  exported(file, name) {
    const found = this.exportsOf(file).find((symbol) => symbol.name === name);
    if (found === undefined) throw new Error(`${file} does not export ${name}; correct protocols.js`);
    return found;
  }

  /**
   * Returns the members of a type or a value that specs declare. The methods of a record are not among them.
   * @param {CompilerSymbol} symbol
   */
  membersOf(symbol) {
    this.#described.add(symbol);
    return this.#ownProperties(this.#typeOf(symbol));
  }

  /**
   * Returns whether a type has a member with one of these names.
   * @param {CompilerSymbol} symbol
   * @param {readonly string[]} names
   */
  hasMember(symbol, names) {
    return this.#ownProperties(this.#typeOf(symbol)).some(({ name }) => names.includes(name));
  }

  /**
   * Returns whether a value is a feature of Raft, or a function that takes part in building one.
   * @param {CompilerSymbol} symbol
   */
  buildsFeature(symbol) {
    const type = this.#checker.typeToString(this.#typeOf(symbol));
    return /\b(?:AnyFeature|Model)\b/.test(type);
  }

  /**
   * Returns the strings of a list that is declared `as const`.
   * @param {CompilerSymbol} symbol
   */
  stringsOf(symbol) {
    return [
      ...nodeOf(symbol)
        .getText()
        .matchAll(/"(\w+)"/g),
    ].map(([, text]) => text);
  }

  /**
   * Describes a member or an exported value.
   * @param {CompilerSymbol} symbol
   * @returns {Entry}
   */
  entry(symbol) {
    const type = this.#checker.getNonNullableType(this.#typeOf(symbol));
    const [call] = type === undefined ? [] : this.#checker.getSignaturesOfType(type, SignatureKind.Call);
    // The compiler names a destructured parameter __0.
    const parameters = (call?.getParameters() ?? [])
      .map(({ name }) => name)
      .filter((name) => !/^_/.test(name));
    const signature = this.#functionText(nodeOf(symbol));
    const shown = signature ?? this.#typeText(symbol);
    const name = symbol.name + (symbol.flags & SymbolFlags.Optional ? "?" : "");
    const declaration = signature === null ? `${name}: ${shown}` : `function ${name}${signature}`;
    return { ...this.#named(symbol), type: shown, declaration, parameters };
  }

  /**
   * Describes the messages of a union, or the one that a member of a module's `messages` names.
   * @param {CompilerSymbol} symbol
   * @returns {Entry[]}
   */
  messages(symbol) {
    this.#described.add(symbol);
    return optionsOf(this.#typeOf(symbol)).flatMap((message) => {
      const owner = message.getAliasSymbol() ?? message.getSymbol();
      this.#described.add(owner);
      const fields = this.#ownProperties(message);
      const tag = fields.find(({ name }) => name === "type");
      if (tag === undefined) throw new Error(`a message of ${symbol.name} has no field \`type\``);
      // A message without a name of its own has its comment at the field `type`.
      const commented = [symbol.flags & SymbolFlags.Property ? symbol : tag, owner];
      const comment = commented.map((one) => one?.getDocumentationComment(this.#checker)).find(Boolean) ?? "";
      const members = fields.filter(({ name }) => !HEADER.includes(name)).map((field) => this.entry(field));
      const names = optionsOf(this.#typeOf(tag)).map((name) => JSON.parse(this.#checker.typeToString(name)));
      return { ...this.#named(symbol), name: names.join(", "), comment, members };
    });
  }

  /**
   * Describes the types that the entries so far mention but do not describe, and the types that those mention.
   * @param {readonly string[]} omitted
   * @returns {Entry[]}
   */
  mentionedTypes(omitted) {
    const entries = [];
    // The loop also visits the types that it adds.
    for (const symbol of this.#mentioned) {
      if (this.#described.has(symbol) || omitted.includes(symbol.name)) continue;
      const isUnion = this.#typeOf(symbol).flags & TypeFlags.Union;
      const members = isUnion ? [] : this.membersOf(symbol).map((member) => this.entry(member));
      entries.push({
        ...this.#named(symbol),
        type: members.length > 0 ? "" : this.#typeText(symbol),
        members,
      });
    }
    return entries.sort((a, b) => a.name.localeCompare(b.name, "en"));
  }

  /** @param {CompilerSymbol} symbol */
  commentOf(symbol) {
    return symbol.getDocumentationComment(this.#checker);
  }

  /**
   * @param {CompilerSymbol} symbol
   * @returns {Entry}
   */
  #named(symbol) {
    const { name } = symbol;
    const comment = this.commentOf(symbol);
    return { name, file: fileOf(symbol), type: "", declaration: name, comment, parameters: [], members: [] };
  }

  /** @param {string} file */
  #source(file) {
    const source = this.#program.getSourceFile(join(ROOT, file));
    if (source === undefined) throw new Error(`${file} does not exist; correct protocols.js`);
    return source;
  }

  /** @param {CompilerSymbol} symbol */
  #typeOf(symbol) {
    if (!(symbol.flags & SymbolFlags.Value)) return this.#checker.getDeclaredTypeOfSymbol(symbol);
    return this.#checker.getTypeOfSymbol(symbol) ?? this.#checker.getUnknownType();
  }

  /** @param {Type} type */
  #ownProperties(type) {
    return this.#checker.getPropertiesOfType(type).filter((member) => fileOf(member) !== "");
  }

  /**
   * Returns the type that a declaration states, or else the type that the compiler infers.
   * @param {CompilerSymbol} symbol
   */
  #typeText(symbol) {
    const stated = childOf(nodeOf(symbol), "type");
    if (stated === undefined) {
      // The fields of a record name their types only in their initial values, as in `List<Command>()`.
      const initial = childOf(nodeOf(symbol), "initializer");
      if (initial !== undefined && symbol.flags & SymbolFlags.Property) this.#noteTypes(initial);
      return shortened(this.#checker.typeToString(this.#typeOf(symbol)));
    }
    // The source of a union such as `(typeof LEMMAS)[number]` does not show its members.
    if (/\btypeof\b/.test(stated.getText()))
      return optionsOf(this.#typeOf(symbol))
        .map((option) => this.#checker.typeToString(option))
        .join(" | ");
    this.#noteTypes(stated);
    return shortened(stated.getText());
  }

  /**
   * Returns the parameters and the result of a function that has a body, or null for any other declaration.
   * @param {Node} declaration
   */
  #functionText(declaration) {
    const node = childOf(declaration, "initializer") ?? declaration;
    const body = childOf(node, "body");
    if (body === undefined) return null;
    node.forEachChild((child) => {
      if (child.end <= body.pos) this.#noteTypes(child);
    });
    const head = node.getSourceFile().text.slice(node.getStart(), body.pos);
    return shortened(head.replace(/^[^(<]*/, "").replace(/=>\s*$/, ""));
  }

  /** @param {Node} node */
  #noteTypes(node) {
    const name = node.kind === SyntaxKind.TypeReference ? childOf(node, "typeName") : undefined;
    const found = name && this.#checker.getSymbolAtLocation(name);
    const symbol = found && found.flags & SymbolFlags.Alias ? this.#checker.getAliasedSymbol(found) : found;
    if (symbol && symbol.flags & (SymbolFlags.Interface | SymbolFlags.TypeAlias) && fileOf(symbol) !== "")
      this.#mentioned.add(symbol);
    node.forEachChild((child) => {
      this.#noteTypes(child);
    });
  }
}

/**
 * Returns the file in specs that declares a symbol, or the empty string if it comes from elsewhere.
 * @param {CompilerSymbol} symbol
 */
export function fileOf({ declarations }) {
  return (
    /(?<=\/)specs\/(?:(?:raft|zab|variant)\/(?:\w+\/)?)?[\w-]+\.ts$/.exec(declarations[0]?.path ?? "")?.[0] ??
    ""
  );
}

/** @param {CompilerSymbol} symbol */
function nodeOf({ name, declarations }) {
  const node = declarations[0]?.resolve();
  if (node === undefined) throw new Error(`${name} has no declaration`);
  return node;
}

/** @type {(node: Node, name: string) => Node | undefined} */
const childOf = (node, name) => Reflect.get(node, name);

/** @type {(type: Type) => readonly Type[]} */
const optionsOf = (type) => (type.isUnionType() ? type.getTypes() : [type]);

/** @type {(text: string) => string} */
const shortened = (text) => SHORTER.reduce((short, [long, instead]) => short.replaceAll(long, instead), text);
