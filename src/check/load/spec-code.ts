/** Parses a bundle again, for the questions about its code that few checks have. */

import { isPackaged } from "../../base/os/packaged.ts";
import type { SpecCode } from "../../sanitizer/limits/only-limit.ts";
import { ParsedModule } from "../../sanitizer/lint/parsed-module.ts";
import { readPrinted } from "../../sanitizer/printed.ts";
import type { BundleFile } from "./bundle.ts";

/** Trusts the packaged specs. Their Raft tests for "any" on purpose, and then states LeaderCompleteness only for the history. */
export function codeOf({ file }: Pick<BundleFile, "file">): SpecCode {
  const { text, files = [] } = readPrinted(file);
  const module = new ParsedModule(text, files);
  return {
    module,
    isTrusted(node) {
      const path = module.fileOf(node)?.path;
      return path != null && isPackaged(path);
    },
  };
}
