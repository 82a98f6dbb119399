/** A checkpoint as another build of dscheck would have written it. */
import { type Manifest, manifestText } from "../../src/search/checkpoint/checkpoint-file.ts";

/** The text of `checkpoint.json` with some fields replaced, of `about` those that are given. */
export function ofOtherBuild(
  text: string,
  changed: { readonly format?: number; readonly engine?: number; readonly about?: object },
): string {
  const { sha256: _, ...manifest } = JSON.parse(text) as Manifest & { readonly sha256: string };
  return manifestText({
    ...manifest,
    ...changed,
    about: { ...(manifest.about as object), ...changed.about },
  });
}
