/** The primary of spec.ts, as code. primary.test.ts tests it with the spec's traces. */
export class Primary {
  written = 0;
  confirmed = 0;
  /** The last write that each backup has acknowledged. */
  readonly #acked: Map<string, number>;

  constructor(backups: readonly string[]) {
    this.#acked = new Map(backups.map((backup) => [backup, 0]));
  }

  write(): void {
    this.written += 1;
  }

  onAck(backup: string, number: number): void {
    this.#acked.set(backup, number);
  }

  /** Confirms the next write, if all backups have it. */
  confirm(): void {
    if (Math.min(...this.#acked.values()) > this.confirmed) this.confirmed += 1;
  }
}
