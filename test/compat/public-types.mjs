/**
 * Lists the names in the public types of a built checkout: the exports of `dscheck` and of `dscheck/specs/*`, their members, their
 * parameters, and the members of objects that they take.
 *
 * An export has a list of paths. `.name` is a member, `(1)` the second parameter, `()` the result, and `="text"` a member of a union
 * of strings. A path that ends in `!` is a parameter, or a member of one, that the caller must give.
 *
 * To record a release: node test/compat/public-types.mjs CHECKOUT > DIRECTORY/types.txt
 */
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { SyntaxKind } from "typescript/unstable/ast";
import { API, ObjectFlags, SignatureKind, SymbolFlags, TypeFlags } from "typescript/unstable/sync";

const INDEX = "dist/index.d.ts";

/** How many members, parameters and results deep a path goes. */
const DEPTH_MAX = 3;

/** Types whose values come from dscheck or a packaged module, so that a new member concerns no caller. */
export const PROVIDED = [
  "Cluster",
  "Membership",
  "Progress",
  "Rules",
  "StateView",
  "Cell",
  "History",
  "PerNode",
  "PerPair",
  "Network",
];

/** Returns a Map from `file export` to a Set of paths. */
export function publicTypesOf(root) {
  return mapExports(root, pathsOf);
}

/** Returns a Map from `file export` to the result of `describe(checker, symbol)`. */
export function mapExports(root, describe) {
  const specs = readdirSync(join(root, "specs"), { recursive: true })
    .filter((name) => name.endsWith(".ts"))
    .map((name) => `specs/${name.replaceAll("\\", "/")}`)
    .sort();
  return withCompiler(root, specs, ({ program, checker }) => {
    const found = new Map();
    for (const file of [INDEX, ...specs])
      for (const symbol of checker.getExportsOfModule(
        checker.getSymbolAtLocation(program.getSourceFile(join(root, file))),
      ))
        found.set(
          `${file === INDEX ? "dscheck" : file} ${symbol.name}`,
          describe(checker, symbol.flags & SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol),
        );
    return found;
  });
}

/**
 * Compiles these specs against the built package, and returns the result of `use`.
 * @template Result
 * @param {string} root
 * @param {readonly string[]} specs
 * @param {(project: import("typescript/unstable/sync").Project) => Result} use
 * @returns {Result}
 */
export function withCompiler(root, specs, use) {
  const folder = mkdtempSync(join(tmpdir(), "dscheck-types-"));
  const config = join(folder, "tsconfig.json");
  const compilerOptions = {
    strict: true,
    target: "es2023",
    module: "nodenext",
    allowImportingTsExtensions: true,
    noEmit: true,
    paths: { dscheck: [join(root, INDEX)] },
  };
  const files = [INDEX, ...specs].map((file) => join(root, file));
  writeFileSync(config, JSON.stringify({ compilerOptions, files }));
  const api = new API({ cwd: folder });
  try {
    return use(api.updateSnapshot({ openProject: config }).getProject(config));
  } finally {
    api.close();
    rmSync(folder, { recursive: true });
  }
}

export const isForeign = ({ declarations }) =>
  declarations.length > 0 && declarations.every(({ path }) => path.includes("/node_modules/"));

function pathsOf(checker, symbol) {
  const paths = new Set();

  /** `isInput`: the caller makes a value of this type. */
  function visit(type, path, depth, isInput) {
    if (type.flags & TypeFlags.StringLiteral)
      paths.add(`${path}=${JSON.stringify(type.value).replaceAll(" ", "_")}`);
    else if (type.flags & TypeFlags.Union) {
      const options = type.getTypes();
      // No member is required if the caller can choose among several kinds of objects.
      const isOneObject =
        options.filter(({ flags }) => flags & (TypeFlags.Object | TypeFlags.Intersection)).length === 1;
      for (const option of options) visit(option, path, depth, isInput && isOneObject);
    } else if (type.flags & (TypeFlags.Object | TypeFlags.Intersection) && depth < DEPTH_MAX) {
      const owner = type.getSymbol();
      const isNamed = (owner?.flags ?? 0) & (SymbolFlags.Class | SymbolFlags.Interface);
      if (
        depth > 0 &&
        isNamed &&
        (!isInput || PROVIDED.includes(owner.name) || owner.flags & SymbolFlags.Class || isForeign(owner))
      ) {
        // It is listed under its own name. Its type arguments can be the choices of a parameter of a spec.
        if (type.objectFlags & ObjectFlags.Reference && !path.includes("("))
          for (const argument of checker.getTypeArguments(type)) visit(argument, path, DEPTH_MAX, false);
        return;
      }
      if (depth > 0 && (checker.isTupleType(type) || checker.getPropertyOfType(type, "hashCode"))) return;
      if (!path.includes("(")) visitCalls(type, path, depth);
      for (const member of checker.getPropertiesOfType(type)) {
        if (isForeign(member) || /^(#|__[#@])/.test(member.name)) continue;
        const inner = `${path}.${member.name.replaceAll(" ", "_")}`;
        paths.add(isInput && !(member.flags & SymbolFlags.Optional) ? `${inner}!` : inner);
        visit(checker.getTypeOfSymbol(member), inner, depth + 1, isInput);
      }
    }
  }

  function visitCalls(type, path, depth) {
    const overloads = checker.getSignaturesOfType(type, SignatureKind.Call).map((signature) => {
      visit(
        checker.getReturnTypeOfSignature(signature),
        `${path}()`,
        Math.max(depth + 1, DEPTH_MAX - 1),
        false,
      );
      return signature.getParameters();
    });
    const requiredCount = Math.min(...overloads.map((parameters) => parameters.filter(isRequired).length));
    for (const parameters of overloads)
      for (const [at, parameter] of parameters.entries()) {
        paths.add(`${path}(${at})${at < requiredCount ? "!" : ""}`);
        visit(checker.getTypeOfSymbol(parameter), `${path}(${at})`, depth + 1, overloads.length === 1);
      }
  }

  if (symbol.flags & SymbolFlags.Type) visit(checker.getDeclaredTypeOfSymbol(symbol), "", 0, false);
  if (symbol.flags & SymbolFlags.Value && !(symbol.flags & SymbolFlags.Class))
    visit(checker.getTypeOfSymbol(symbol), "", 0, false);
  return paths;
}

export function isRequired(parameter) {
  const node = parameter.valueDeclaration?.resolve();
  if (node?.kind !== SyntaxKind.Parameter) return false;
  return (
    node.questionToken === undefined && node.initializer === undefined && node.dotDotDotToken === undefined
  );
}

if (process.argv[1] === fileURLToPath(import.meta.url))
  for (const [name, paths] of publicTypesOf(resolve(process.argv[2])))
    console.log([name, ...paths].join(" "));
