/**
 * The data source of a report page. It shows the embedded run, or another run opened from a file or the URL fragment.
 * No data reaches a server, because the page makes no requests and browsers do not send the fragment.
 */

import { decoded } from "../report/decoded.ts";
import { type PackedSnapshot, packSnapshot, unpackSnapshot } from "./pack.ts";
import { ReportFileError, snapshotOfReport } from "./report-file.ts";
import { LINK, type Opened, type ReportCommands, type Snapshot, type TraceSource } from "./source.ts";

/** The maximum length of a trace in a link. Chat and mail programs truncate longer URLs. */
const LINK_MAX = 60_000;

export class ReportSource implements TraceSource {
  readonly commands = null;
  readonly #own: Snapshot;
  readonly #listeners = new Set<() => void>();
  #shown: Snapshot;

  constructor(own: Snapshot) {
    this.#own = own;
    this.#shown = own;
  }

  current(): Snapshot {
    return this.#shown;
  }

  subscribe(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  readonly reports: ReportCommands = {
    open: async (file) => {
      try {
        this.#show(snapshotOfReport(decoded(new Uint8Array(await file.arrayBuffer()))), {
          from: file.name,
          error: null,
        });
      } catch (error) {
        const why = error instanceof ReportFileError ? error.message : "the file could not be read";
        this.#show(this.#shown, { from: null, error: `Cannot open ${file.name}: ${why}.` });
      }
    },
    openLink: async (text) => {
      try {
        this.#show(unpackSnapshot(await fromText(text)), { from: LINK, error: null });
      } catch {
        const error =
          "The trace in the link cannot be read: the link was truncated, or is from another version of dscheck.";
        this.#show(this.#own, { from: null, error });
      }
    },
    close: () => this.#show(this.#own, null),
    link: async (trace) => {
      const { traces, ...rest } = this.#shown;
      const text = await toText(packSnapshot({ ...rest, traces: [traces[trace]] }));
      return text.length > LINK_MAX ? null : text;
    },
  };

  #show(snapshot: Snapshot, opened: Opened | null): void {
    const { opened: before, ...rest } = snapshot;
    // If a file fails to open, the previously opened run stays on the page.
    const from = opened?.from ?? (opened === null ? null : (before?.from ?? null));
    this.#shown = opened === null ? rest : { ...rest, opened: { ...opened, from } };
    for (const listener of this.#listeners) listener();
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
