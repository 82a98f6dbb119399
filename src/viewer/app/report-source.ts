/**
 * The data source of a report page. It shows the embedded run, or another run opened from a file or the URL fragment.
 * No data reaches a server, because the page makes no requests and browsers do not send the fragment.
 */

import { type Signal, signal } from "@preact/signals";
import { decoded, EncodingError } from "../../base/text/decoded.ts";
import { type PackedSnapshot, packSnapshot, unpackSnapshot } from "../../report/formats/packed-page-data.ts";
import type { OpenedRun, Snapshot } from "../../report/formats/page-data.ts";
import { ReportFileError, snapshotOfReport } from "./report-file.ts";

/** The maximum length of a trace in a link. Chat and mail programs truncate longer URLs. */
const LINK_MAX = 60_000;

export interface ReportSource {
  readonly snapshot: Signal<Snapshot>;
  /** Shows the JSON report in a file. */
  open(file: File): Promise<void>;
  /** Shows a trace that was embedded in a URL. */
  openLink(text: string): Promise<void>;
  /** Shows the page's own run, and says that the URL belongs to a file. A page cannot open a file by its name. */
  lackFile(name: string): void;
  /** Shows the page's own run again. */
  close(): void;
  /** Encodes one trace for embedding in a URL. Returns null if the result is too long. */
  link(trace: number): Promise<string | null>;
}

/** The source's functions never throw, but set `opened.error` in the next snapshot. */
export function reportSource(own: Snapshot): ReportSource {
  const snapshot = signal(own);
  return { snapshot, open, openLink, lackFile, close, link };

  async function open(file: File): Promise<void> {
    try {
      const text = decoded(new Uint8Array(await file.arrayBuffer()));
      show(snapshotOfReport(text), { file: file.name });
    } catch (error) {
      const hasCause = error instanceof ReportFileError || error instanceof EncodingError;
      const why = hasCause ? error.message : "the file could not be read";
      // The previously opened run stays on the page.
      show(snapshot.value, { ...snapshot.value.opened, error: `Cannot open ${file.name}: ${why}.` });
    }
  }

  async function openLink(text: string): Promise<void> {
    try {
      show(unpackSnapshot(await fromText(text)), { carried: text });
    } catch {
      const error =
        "The trace in the link cannot be read: the link was truncated, or is from another version of dscheck.";
      show(own, { error });
    }
  }

  function lackFile(name: string): void {
    show(own, { error: `This is the page's own report, and not ${name}. To see that file, open it again.` });
  }

  function close(): void {
    snapshot.value = own;
  }

  async function link(trace: number): Promise<string | null> {
    const { traces, ...rest } = snapshot.value;
    const text = await toText(packSnapshot({ ...rest, traces: [traces[trace]] }));
    return text.length > LINK_MAX ? null : text;
  }

  function show(run: Snapshot, opened: OpenedRun): void {
    snapshot.value = { ...run, opened };
  }
}

/** Compresses a snapshot and encodes it as URL-safe base64. */
async function toText(packed: PackedSnapshot): Promise<string> {
  const stream = new Blob([JSON.stringify(packed)])
    .stream()
    .pipeThrough(new CompressionStream("deflate-raw"));
  const bytes = new Uint8Array(await new Response(stream).arrayBuffer());
  let binary = "";
  for (const byte of bytes) binary += String.fromCharCode(byte);
  return btoa(binary).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}

/** Decodes the result of `toText`. The data embedded in a page has the same format. */
export async function fromText(text: string): Promise<PackedSnapshot> {
  const binary = atob(text.replaceAll("-", "+").replaceAll("_", "/"));
  const bytes = Uint8Array.from(binary, (letter) => letter.charCodeAt(0));
  const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("deflate-raw"));
  const packed = JSON.parse(await new Response(stream).text()) as PackedSnapshot;
  if (packed.format !== 1) throw new Error("unsupported trace format");
  return packed;
}
