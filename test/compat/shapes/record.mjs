/**
 * Records the structure of the public types of a built checkout, as a graph; compare.ts has its format. The compiler cannot compare
 * two releases itself, because it takes their classes and branded types for different ones.
 *
 * To record a release: node test/compat/shapes/record.mjs CHECKOUT > DIRECTORY/shapes.json.gz
 */
import { resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { gzipSync } from "node:zlib";
import { ObjectFlags, SignatureKind, SymbolFlags, TypeFlags } from "typescript/unstable/sync";
import { isForeign, isRequired, mapExports, PROVIDED } from "../public-types.mjs";

/** Generic types can expand without end, so the graph ends this many types below an export. */
const DEPTH_MAX = 7;

const PRIMITIVES = {
  string: TypeFlags.String | TypeFlags.TemplateLiteral,
  number: TypeFlags.Number | TypeFlags.NumberLiteral,
  boolean: TypeFlags.BooleanLiteral,
  bigint: TypeFlags.BigInt,
  null: TypeFlags.Null,
  undefined: TypeFlags.Undefined | TypeFlags.Void,
  any: TypeFlags.Any,
  unknown: TypeFlags.Unknown,
};

/** @returns {import("./compare.ts").Shapes} */
export function shapesOf(root) {
  let graph;
  const found = mapExports(root, (checker, symbol) => {
    graph ??= new Graph(checker);
    const isValue = symbol.flags & SymbolFlags.Value && !(symbol.flags & SymbolFlags.Class);
    return {
      ...(symbol.flags & SymbolFlags.Type && { type: graph.add(checker.getDeclaredTypeOfSymbol(symbol), 0) }),
      ...(isValue && { value: graph.add(checker.getTypeOfSymbol(symbol), 0) }),
    };
  });
  return { exports: Object.fromEntries(found), types: graph.types };
}

class Graph {
  types = [];
  #checker;
  /** The index of each type, and the least depth at which it was described. */
  #known = new Map();

  constructor(checker) {
    this.#checker = checker;
  }

  /** Returns the index of a type. */
  add(type, depth) {
    const known = this.#known.get(type.id) ?? { index: this.types.push(null) - 1, depth: DEPTH_MAX };
    this.#known.set(type.id, known);
    if (depth < known.depth) {
      known.depth = depth;
      const options = type.flags & TypeFlags.Union ? type.getTypes() : [type];
      this.types[known.index] = options.map((option) => this.#shapeOf(option, depth + 1));
    }
    return known.index;
  }

  #shapeOf(type, depth) {
    const checker = this.#checker;
    if (type.flags & TypeFlags.StringLiteral) return { kind: JSON.stringify(type.value) };
    const primitive = Object.keys(PRIMITIVES).find((kind) => type.flags & PRIMITIVES[kind]);
    if (primitive !== undefined) return { kind: primitive };
    if (!(type.flags & (TypeFlags.Object | TypeFlags.Intersection))) return { kind: "generic" };
    const owner = type.getSymbol();
    const isNamed = (owner?.flags ?? 0) & (SymbolFlags.Class | SymbolFlags.Interface);
    const isProvided = isNamed && (owner.flags & SymbolFlags.Class || PROVIDED.includes(owner.name));
    const isReference = type.objectFlags & ObjectFlags.Reference;
    if ((isNamed && isForeign(owner)) || (isReference && owner === undefined)) {
      const items = isReference ? checker.getTypeArguments(type).map((item) => this.add(item, depth)) : [];
      return { kind: owner?.name ?? "tuple", items };
    }
    // The members of a generic class are the same in all its instances.
    if (isProvided && isReference && type.getTarget().id !== type.id)
      return { kind: owner.name, items: [this.add(type.getTarget(), 0)] };
    return { kind: "object", ...(isProvided && { isProvided: true }), ...this.#structureOf(type, depth) };
  }

  #structureOf(type, depth) {
    const checker = this.#checker;
    const members = checker
      .getPropertiesOfType(type)
      .filter((member) => !isForeign(member) && !/^(#|__[#@])/.test(member.name))
      .map((member) => ({
        name: member.name,
        type: this.add(checker.getTypeOfSymbol(member), depth),
        isRequired: !(member.flags & SymbolFlags.Optional),
      }));
    const items = checker.getIndexInfosOfType(type).map(({ valueType }) => this.add(valueType, depth));
    const calls = checker.getSignaturesOfType(type, SignatureKind.Call).map((signature) => ({
      forms: this.#formsOf(signature, depth),
      result: this.add(checker.getReturnTypeOfSignature(signature), depth),
    }));
    return { members, items, calls };
  }

  /** Returns the lists of parameters. There are several if a rest parameter is a union of tuples. */
  #formsOf(signature, depth) {
    const checker = this.#checker;
    const parameters = signature.getParameters();
    const types = parameters.map((parameter) => checker.getTypeOfSymbol(parameter));
    if (signature.hasRestParameter && types.length === 1 && types[0].flags & TypeFlags.Union)
      return types[0].getTypes().map((tuple) =>
        checker.getTypeArguments(tuple).map((type, at) => ({
          type: this.add(type, depth),
          isRequired: !(checker.getPropertyOfType(tuple, String(at))?.flags & SymbolFlags.Optional),
        })),
      );
    return [
      types.map((type, at) => ({ type: this.add(type, depth), isRequired: isRequired(parameters[at]) })),
    ];
  }
}

if (process.argv[1] === fileURLToPath(import.meta.url))
  process.stdout.write(gzipSync(JSON.stringify(shapesOf(resolve(process.argv[2])))));
