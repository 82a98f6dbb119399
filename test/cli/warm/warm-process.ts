/**
 * Runs commands in one process that stays alive, which saves starting two processes and loading their modules.
 * Test files that share a process also share its warm process.
 */
import { MessageChannel, type MessagePort, receiveMessageOnPort, Worker } from "node:worker_threads";
import { commandLimitMs, hungCommand } from "../../support/command-limit.ts";

export interface Ran {
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

export interface WarmCommand {
  readonly words: readonly string[];
  readonly cwd: string;
  readonly env: NodeJS.ProcessEnv;
}

const answered = new Int32Array(new SharedArrayBuffer(4));
let port: MessagePort | null = null;

function startThread(): MessagePort {
  const { port1, port2 } = new MessageChannel();
  const workerData = { port: port2, answered };
  const options = { workerData, transferList: [port2], execArgv: [] };
  new Worker(new URL("./thread.mjs", import.meta.url), options).unref();
  return port1;
}

export function runWarm(command: WarmCommand): Ran {
  port ??= startThread();
  // Pairs with the store in thread.mjs, which follows its message.
  Atomics.store(answered, 0, 0);
  port.postMessage(command);
  const limitMs = commandLimitMs();
  if (Atomics.wait(answered, 0, 0, limitMs) === "timed-out") {
    // The killed command answers too. Take that answer, so that the next command does not receive it.
    port.postMessage("kill");
    Atomics.wait(answered, 0, 0);
    receiveMessageOnPort(port);
    throw hungCommand(["dscheck", ...command.words], limitMs);
  }
  const answer: Ran | Error = receiveMessageOnPort(port)!.message;
  if (answer instanceof Error) throw answer;
  return answer;
}
