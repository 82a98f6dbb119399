/** The two named pipes of a driver process, which a worker writes and reads with blocking calls. */
import { closeSync, readSync, writeSync } from "node:fs";
import { StringDecoder } from "node:string_decoder";
import { jsonLines } from "../lines.ts";
import { openEnd } from "./pipe-end.ts";

/** The paths of the driver's standard input and standard output. */
export type PipeFiles = readonly [input: string, output: string];

export class Pipes {
  readonly #input: number;
  readonly #output: number;
  readonly #buffer = Buffer.allocUnsafe(2 ** 16);
  readonly #decoder = new StringDecoder();
  #unread = "";

  constructor([input, output]: PipeFiles) {
    this.#input = openEnd(input, "w");
    this.#output = openEnd(output, "r");
  }

  /** The text that the driver has printed beyond the lines that were read, as far as it has arrived with them. */
  get surplus(): string {
    return this.#unread.trim();
  }

  write(commands: readonly string[]): void {
    const text = jsonLines(commands);
    const size = Buffer.byteLength(text);
    try {
      // Only a signal cuts a blocking write short.
      for (let at = writeSync(this.#input, text); at < size;)
        at += writeSync(this.#input, Buffer.from(text), at);
    } catch (error) {
      // The driver has ended, which the next read reports.
      if ((error as NodeJS.ErrnoException).code !== "EPIPE") throw error;
    }
  }

  /** Returns the next line that is not blank; null if the driver has ended. */
  readLine(): string | null {
    for (;;) {
      const end = this.#unread.indexOf("\n");
      if (end === -1 && !this.#readMore()) return null;
      if (end === -1) continue;
      const line = this.#unread.slice(0, end).trim();
      this.#unread = this.#unread.slice(end + 1);
      if (line !== "") return line;
    }
  }

  close(): void {
    closeSync(this.#input);
    closeSync(this.#output);
  }

  #readMore(): boolean {
    try {
      const size = readSync(this.#output, this.#buffer, 0, this.#buffer.length, null);
      this.#unread += this.#decoder.write(this.#buffer.subarray(0, size));
      return size > 0;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === "EINTR") return true;
      throw error;
    }
  }
}
