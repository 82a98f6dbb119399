/**
 * Writes the declarations of Immutable.js that the type check of a spec uses (src/check/types). They differ from the
 * package's own only by `out` on the type parameters of the collections. Without these annotations, the compiler
 * spends seconds on inferring that the collections are covariant.
 */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

const COLLECTION =
  /^( *interface (?:List|Map|OrderedMap|Set|OrderedSet|Stack|Keyed|Indexed|Seq|Collection|OrderedCollection))<([\w, ]+)>/gm;

/** `Keyed`, `Indexed` and `Set` are declared in several namespaces. */
const COLLECTION_COUNT = 15;

/**
 * Marks each type parameter of a collection as covariant, unless it is already marked.
 * @param {string} declarations
 */
export function withVariance(declarations) {
  const count = declarations.match(COLLECTION)?.length ?? 0;
  if (count !== COLLECTION_COUNT)
    throw new Error(
      `Immutable.js declares ${count} collections instead of ${COLLECTION_COUNT}; update scripts/build/immutable-types.js`,
    );
  return declarations.replace(
    COLLECTION,
    (_, head, parameters) => `${head}<${parameters.replaceAll(/(?:out )?(\w+)/g, "out $1")}>`,
  );
}

/** @param {string} root */
export function writeImmutableTypes(root) {
  const directory = join(root, "node_modules/immutable");
  const licence = readFileSync(join(directory, "LICENSE"), "utf8");
  const declarations = readFileSync(join(directory, "dist/immutable.d.ts"), "utf8");
  mkdirSync(join(root, "dist/check/types"), { recursive: true });
  // The declarations describe a CommonJS module, which needs this extension in a package of ES modules.
  writeFileSync(
    join(root, "dist/check/types/immutable.d.cts"),
    `/*\n${licence}*/\n${withVariance(declarations)}`,
  );
}
