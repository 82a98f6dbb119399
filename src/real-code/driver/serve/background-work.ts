/**
 * Notices work that a library starts outside JavaScript, such as a signature in the thread pool. No answer waits for it,
 * and the tests of the driver miss a result that comes after the next reset. So the report must name it.
 *
 * It is not refused, because Node.js creates the same resources for a synchronous call, such as `gzipSync`.
 */
import { createHook } from "node:async_hooks";

export const BACKGROUND_CLAIM =
  "the library's calls of files, sockets, crypto and zlib are synchronous (no answer waits for their callbacks)";

/** The types of Node's resources for crypto, files, zlib, lookups and sockets. A log line creates none of them. */
const BACKGROUND_TYPE = /^([A-Z0-9]+REQUEST|FSREQ[A-Z]+|ZLIB|GET[A-Z]+REQWRAP|TCPWRAP|UDPWRAP)$/;

/** Calls `onStart` for each such work from now on. */
export function watchBackgroundWork(onStart: () => void): void {
  createHook({
    init(_, type) {
      if (type !== "PROMISE" && BACKGROUND_TYPE.test(type)) onStart();
    },
  }).enable();
}
