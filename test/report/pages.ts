/** Reads back the data of an HTML report. */
import { inflateRawSync } from "node:zlib";
import { type PackedSnapshot, unpackSnapshot } from "../../src/report/formats/packed-page-data.ts";
import type { Snapshot } from "../../src/report/formats/page-data.ts";

export function shownBy(page: string): Snapshot {
  const [, data] = /<script type="application\/json" id="data">"([^"]*)"<\/script>/.exec(page)!;
  const packed = inflateRawSync(Buffer.from(data, "base64url")).toString();
  return unpackSnapshot(JSON.parse(packed) as PackedSnapshot);
}
