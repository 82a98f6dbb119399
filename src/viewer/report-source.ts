/**
 * The source of a report's page: the run that is in the page, or another one that was opened in it, from a file or out of
 * the page's address. Nothing is asked of any server, and none learns of it: what follows the # stays in the browser.
 */

import { decoded } from "../report/decoded.ts";
import { type PackedSnapshot, packSnapshot, unpackSnapshot } from "./pack.ts";
import { ReportFileError, snapshotOfReport } from "./report-file.ts";
import { LINK, type Opened, type ReportCommands, type Snapshot, type TraceSource } from "./source.ts";

/** Longer addresses are cut by what people send them with. */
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
        const why = error instanceof ReportFileError ? error.message : "it could not be read";
        this.#show(this.#shown, { from: null, error: `${file.name} is not shown: ${why}.` });
      }
    },
    openLink: async (text) => {
      try {
        this.#show(unpackSnapshot(await fromText(text)), { from: LINK, error: null });
      } catch {
        const error =
          "The trace in the link cannot be read: it was cut, or is from another version of dscheck.";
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
    // What is wrong with one file does not take away another that is shown.
    const from = opened?.from ?? (opened === null ? null : (before?.from ?? null));
    this.#shown = opened === null ? rest : { ...rest, opened: { ...opened, from } };
    for (const listener of this.#listeners) listener();
  }
}

/** As letters that an address may have. */
async function toText(packed: PackedSnapshot): Promise<string> {
  const stream = new Blob([JSON.stringify(packed)])
    .stream()
    .pipeThrough(new CompressionStream("deflate-raw"));
  const bytes = new Uint8Array(await new Response(stream).arrayBuffer());
  let binary = "";
  for (const byte of bytes) binary += String.fromCharCode(byte);
  return btoa(binary).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}

/** Of a page's own data, and of what an address holds. */
export async function fromText(text: string): Promise<PackedSnapshot> {
  const binary = atob(text.replaceAll("-", "+").replaceAll("_", "/"));
  const bytes = Uint8Array.from(binary, (letter) => letter.charCodeAt(0));
  const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("deflate-raw"));
  const packed = JSON.parse(await new Response(stream).text()) as PackedSnapshot;
  if (packed.format !== 1) throw new Error("another format");
  return packed;
}
