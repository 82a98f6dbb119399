/** Finds the strings with which a spec may open files. It parses the spec, so a comment never counts. */
import { dirname, join } from "node:path";
import { bundleSpec } from "../../../check/load/bundle-spec.ts";
import { codeOf } from "../../../check/load/spec-code.ts";
import { isTla } from "../../../check/options/tla-files.ts";
import type { SpecCode } from "../../../sanitizer/limits/only-limit.ts";
import type { ParsedModule } from "../../../sanitizer/lint/parsed-module.ts";
import type { SyntaxNode } from "../../../sanitizer/lint/syntax.ts";
import type { CiCheck } from "../recorded-check.ts";
import { isOnlyForDriver } from "./driver-strings.ts";

export interface PossibleFile {
  readonly text: string;
  /** Whether only a driver gets this string. The answer is costly, and few strings need it. */
  readonly isOfDriver: () => boolean;
}

/** Returns the strings in the spec's own code; none if the spec cannot open files. */
export async function possiblePaths(check: CiCheck): Promise<PossibleFile[]> {
  if (isTla(check.path)) {
    const { possiblePathsInTla } = await import("../../../check/load/tla-bundle.ts");
    return possiblePathsInTla(check.path, check.files ?? {}).map((text) => ({
      text,
      isOfDriver: () => false,
    }));
  }
  const code = await codeIfReading(check);
  if (code === null) return [];
  const { module } = code;
  const runsCommands = module.nodes.some((node) => /^(node:)?child_process$/.test(stringOf(node) ?? ""));
  return module.nodes.flatMap((node) => {
    const whole = stringOf(node);
    if (whole === null || !module.isOwn(node) || isKeyOfImport(module, node, whole)) return [];
    // A command may quote the path of its input.
    const texts = new Set([whole, ...(runsCommands ? whole.split(/["']/) : [])]);
    return [...texts].map((text) => ({ text, isOfDriver: () => isOnlyForDriver(code, node) }));
  });
}

/** Returns the spec's own modules that use `import.meta`, `__dirname`, `__filename` or a computed import. */
export async function placedModules(check: CiCheck): Promise<string[]> {
  const code = isTla(check.path) ? null : await codeIfReading(check);
  if (code === null) return [];
  const { module } = code;
  const uses = module.nodes.filter((node) => usesPlace(module, node) && module.isOwn(node));
  return [...new Set(uses.flatMap((node) => module.fileOf(node)?.path ?? []))];
}

async function codeIfReading({ path, files = {} }: CiCheck): Promise<SpecCode | null> {
  using bundled = await bundleSpec(path, files);
  return bundled.readers.length === 0 ? null : codeOf(bundled);
}

function stringOf(node: SyntaxNode): string | null {
  if (node.type === "TemplateElement") return node.value.cooked ?? null;
  return node.type === "Literal" && typeof node.value === "string" ? node.value : null;
}

/** For an import by a pattern, esbuild writes a table of the files. They are compared as code. */
function isKeyOfImport(module: ParsedModule, node: SyntaxNode, text: string): boolean {
  const parent = module.parentOf(node);
  if (parent?.type !== "Property" || parent.key !== node) return false;
  const named = join(dirname(module.fileOf(node)!.path!), text);
  return module.files.some(({ file }) => file.path === named);
}

function usesPlace(module: ParsedModule, node: SyntaxNode): boolean {
  if (node.type === "MetaProperty") return node.meta.name === "import";
  if (node.type === "ImportExpression") return true;
  return ["__dirname", "__filename"].includes(module.globalNameOf(node) ?? "");
}
