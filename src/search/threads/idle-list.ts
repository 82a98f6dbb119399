import { clearTimeout, setTimeout } from "node:timers";

/** How long an idle thread or process waits for work before it gives its memory back. */
const IDLE_MS = 10_000;

/** Holds idle threads or processes, and ends each after a while. Its timers keep no process alive. */
export class IdleList<Member extends { end(): Promise<void> }> {
  readonly #timers = new Map<Member, NodeJS.Timeout>();

  get size(): number {
    return this.#timers.size;
  }

  add(member: Member): void {
    this.#timers.set(member, setTimeout(() => this.#end(member), IDLE_MS).unref());
  }

  /** Removes and returns the suitable member that was added last. */
  take(suits: (member: Member) => boolean): Member | undefined {
    const found = [...this.#timers.keys()].findLast(suits);
    if (found !== undefined) this.remove(found);
    return found;
  }

  remove(member: Member): void {
    clearTimeout(this.#timers.get(member));
    this.#timers.delete(member);
  }

  async endAll(): Promise<void> {
    await Promise.all([...this.#timers.keys()].map((member) => this.#end(member)));
  }

  #end(member: Member): Promise<void> {
    this.remove(member);
    return member.end();
  }
}
