import type { MessagePort } from "node:worker_threads";

/**
 * Queues the messages of a port for one reader. The port keeps the thread alive only while the reader waits, so the
 * event loop drains if a spec awaits a promise that never settles.
 */
export class PortQueue<Message> {
  readonly #port: MessagePort;
  readonly #arrived: Message[] = [];
  #wake: () => void = () => {};

  constructor(port: MessagePort) {
    this.#port = port;
    port.on("message", (message: Message) => {
      this.#arrived.push(message);
      this.#wake();
    });
  }

  async next(): Promise<Message> {
    if (this.#arrived.length === 0) {
      this.#port.ref();
      await new Promise<void>((wake) => {
        this.#wake = wake;
      });
    }
    this.#port.unref();
    return this.#arrived.shift()!;
  }
}
