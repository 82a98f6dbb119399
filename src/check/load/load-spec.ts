/** Bundles, imports and validates a spec file. Every failure becomes a one-line error. */
import "../../sanitizer/patches/index.ts";
import { EXIT, UserError } from "../../base/errors.ts";
import { documentPath } from "../../base/os/documents.ts";
import { displayPath } from "../../base/os/paths.ts";
import { specScope } from "../../base/spec-scope.ts";
import { withoutNondeterminism, withoutNondeterminismNow } from "../../sanitizer/patches/nondeterminism.ts";
import { asSpecCall, declarationName } from "../../search/spec-calls.ts";
import { importBundle } from "../../search/threads/import-bundle.ts";
import { Spec } from "../../spec/define-spec.ts";
import { ParameterError, SpecError } from "../../spec/errors.ts";
import type { ParameterValue } from "../../spec/parameters.ts";
import { describeThrown } from "../errors/describe-thrown.ts";
import { placedError } from "../errors/error-data.ts";
import { exitCodeOfError } from "../errors/exit-code.ts";
import type { TlaFiles } from "../options/tla-files.ts";
import { type Bundle, bundle } from "./bundle.ts";
import { bundleSpec } from "./bundle-spec.ts";
import { specPath } from "./spec-path.ts";

export interface LoadedFile extends Disposable {
  readonly spec: Spec;
  /** The spec's path, formatted for display. */
  readonly file: string;
  readonly bundle: Bundle;
  /** Checks parameter values and fills in the defaults. */
  resolve(given: Readonly<Record<string, ParameterValue>>): Record<string, ParameterValue>;
  /** Builds the model from parameter values that `resolve` returned. */
  readonly instantiate: Spec["instantiate"];
}

/** `beforeImport` gets the path of the bundle, and may change that file. */
export async function loadSpec(
  given: string | URL,
  files: TlaFiles = {},
  beforeImport?: (file: string) => void,
): Promise<LoadedFile> {
  const path = specPath(given);
  const bundled = await bundleSpec(path, files);
  try {
    beforeImport?.(bundled.file);
    return await openSpec(displayPath(path), bundled);
  } catch (error) {
    bundled[Symbol.dispose]();
    throw error;
  }
}

/** Loads the spec from a bundle. `file` is the spec's path, formatted for display. */
export async function openSpec(file: string, bundled: Bundle): Promise<LoadedFile> {
  const spec = await importSpec(file, bundled);
  return {
    spec,
    file,
    bundle: bundled,
    resolve(given) {
      try {
        return asSpecCall("an assumption about the spec's parameters", () => spec.resolve(given));
      } catch (error) {
        // Keep the exit code and the message of a ParameterError or an AssumptionError.
        if (error instanceof SpecError) throw new UserError(exitCodeOfError(error), error.message);
        throw failure(file, bundled, error, "an assumption of the spec threw an error");
      }
    },
    instantiate(values, shortcutsOff, shortcutsOn) {
      try {
        return asSpecCall(declarationName(spec), () =>
          withoutNondeterminismNow(bundled, () => spec.instantiate(values, shortcutsOff, shortcutsOn)),
        );
      } catch (error) {
        // The user asked for a fault that the model cannot have.
        if (error instanceof ParameterError) throw new UserError(exitCodeOfError(error), error.message);
        throw failure(file, bundled, error, "the spec threw an error while declaring its model");
      }
    },
    [Symbol.dispose]: bundled[Symbol.dispose],
  };
}

/** Bundles any file like a spec, and returns its default export. */
export async function loadDefaultExport(path: string): Promise<unknown> {
  using bundled = await bundle(path);
  return ((await importModule(displayPath(path), bundled)) as { default?: unknown }).default;
}

async function importSpec(file: string, bundled: Bundle): Promise<Spec> {
  const module = await importModule(file, bundled, (load) => withoutNondeterminism(bundled, load));
  if (!("default" in module))
    throw new UserError(
      EXIT.spec,
      `${file}: has no default export; write "export default defineSpec({ ... })", as in ${documentPath("language/REFERENCE.md")}`,
    );
  if (!(module.default instanceof Spec))
    throw new UserError(EXIT.spec, `${file}: the default export is not a spec; use defineSpec()`);
  return module.default;
}

const importing = specScope.variable<string | null>(null);

/** Returns the file being imported, or null. If a top-level await never settles, the error message names this file. */
export function fileBeingImported(): string | null {
  return importing.value;
}

async function importModule(
  file: string,
  bundled: Bundle,
  loading = (load: () => Promise<object>): Promise<object> => load(),
): Promise<object> {
  importing.value = file;
  const { prepareStackTrace } = Error;
  try {
    return await asSpecCall("the top level of the spec", () => loading(() => importBundle(bundled.url)));
  } catch (error) {
    // The loader of an addon replaces this function for a moment. If it throws meanwhile, no stack trace can be read.
    Error.prepareStackTrace = prepareStackTrace;
    throw failure(file, bundled, error, "the file threw an error while loading");
  } finally {
    importing.value = null;
  }
}

/** Returns a one-line error with the spec location. `when` says what the spec was doing; not shown for a SpecError. */
function failure(file: string, bundled: Bundle, error: unknown, when: string): Error {
  if (error instanceof UserError) return error;
  const placed = placedError(error);
  if (placed !== null) return placed;
  const location = bundled.locateError(error);
  const place = location === null ? null : { ...location, file: displayPath(location.file) };
  const where = place === null ? file : `${place.file}:${place.line}`;
  const what =
    error instanceof SpecError ? error.message : `${when}: ${describeThrown(error)}${hintFor(error)}`;
  return new UserError(EXIT.spec, `${where}: ${what}`, place);
}

/** If the spec called a method that does not exist, returns a hint that names the API reference; else "". */
function hintFor(error: unknown): string {
  return error instanceof TypeError && error.message.endsWith("is not a function")
    ? `; the API for specs is documented in ${documentPath("language/REFERENCE.md")}`
    : "";
}
