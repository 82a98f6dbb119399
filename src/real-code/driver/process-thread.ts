/** The thread that passes requests to the launcher and replies back, while the thread of launched-driver.ts is blocked. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { connect, type Socket } from "node:net";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { setTimeout } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { type MessagePort, workerData } from "node:worker_threads";
import { messageOf } from "../../spec/errors.ts";
import type { Launch, LauncherReply, LauncherRequest, Request } from "./launcher.ts";

export interface ProcessThreadSetup {
  /** A temporary directory. The threads that have the same one share a launcher. */
  readonly scratch: string;
  readonly launch: Launch;
  /** Receives a LauncherRequest, or null to end the current driver process. */
  readonly port: MessagePort;
  readonly replied: Int32Array;
  /** The number of the answer that the other thread awaits on a named pipe; 0 if it awaits none. */
  readonly wait: Int32Array;
}

const WATCH_MS = 250;

const { scratch, launch, port, replied, wait } = workerData as ProcessThreadSetup;
const address = join(process.platform === "win32" ? "\\\\?\\pipe" : "", scratch, "drivers");
let current: { readonly socket: Socket; readonly replies: AsyncIterator<string> } | null = null;

/** Connects to the launcher, and starts it if the first attempt fails. */
async function connected(attempt = 0): Promise<NonNullable<typeof current>> {
  // The system would silently cut a longer address of a socket.
  if (process.platform !== "win32" && Buffer.byteLength(address) > 103)
    throw new Error(`the path ${address} is too long for a socket; set TMPDIR to a shorter directory`);
  const socket = connect(address);
  try {
    await once(socket, "connect");
    // The launcher escapes every character at which readline might split a reply (lines.ts).
    return { socket, replies: createInterface({ input: socket })[Symbol.asyncIterator]() };
  } catch (error) {
    if (attempt === 3_000) throw error;
    const words = [fileURLToPath(new URL("./launcher.js", import.meta.url)), address, scratch];
    // Detach it, so that Ctrl-C reaches only dscheck.
    if (attempt === 0)
      await once(spawn(process.execPath, words, { detached: true, stdio: "ignore" }), "spawn");
    await setTimeout(20);
    return connected(attempt + 1);
  }
}

function send(task: LauncherRequest): void {
  current?.socket.write(`${JSON.stringify({ ...launch, ...task } satisfies Request)}\n`);
}

// A read of a named pipe has no time limit. It returns when the launcher has killed the driver.
let watched = { number: 0, ms: 0 };
setInterval(() => {
  // Pairs with the stores in launched-driver.ts.
  const number = Atomics.load(wait, 0);
  watched = { number, ms: number === watched.number ? watched.ms + WATCH_MS : 0 };
  if (number !== 0 && watched.ms >= launch.seconds * 1000) send({ do: "time out" });
}, WATCH_MS);

port.on("message", async (task: LauncherRequest | null) => {
  if (task === null) {
    current?.socket.destroy();
    current = null;
    return;
  }
  try {
    current ??= await connected();
    send(task);
    port.postMessage(JSON.parse((await current.replies.next()).value));
  } catch (error) {
    const failure = `could not be reached (${messageOf(error)})`;
    port.postMessage({ lines: [], failure, standardError: "" } satisfies LauncherReply);
  }
  // Pairs with the load in launched-driver.ts, which then takes the message.
  Atomics.store(replied, 0, 1);
  Atomics.notify(replied, 0);
});
