/** The thread that owns the warm process, so that a test can wait for a command synchronously. */
import { fork } from "node:child_process";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { workerData } from "node:worker_threads";
import { V8_FLAGS } from "../../support/v8-flags.mjs";

const { port, answered } = workerData;
const MARK = randomUUID();
const ENDING = new RegExp(`${MARK}(\\d+)\n$`);

let child = null;

function start(env) {
  const started = fork(new URL("./program.mjs", import.meta.url), [MARK], {
    env,
    execArgv: V8_FLAGS,
    stdio: ["ignore", "pipe", "pipe", "ipc"],
  });
  started.stdout.setEncoding("utf8");
  started.stderr.setEncoding("utf8");
  return { process: started, exited: once(started, "exit") };
}

/** Reads the output of one command. The code is null if the stream ended, because the process did. */
function outputOf(stream) {
  return new Promise((resolve) => {
    let text = "";
    const end = (code) => {
      stream.off("data", add).off("close", ended);
      resolve({ text: text.replace(ENDING, ""), code });
    };
    const ended = () => end(null);
    const add = (more) => {
      text += more;
      const found = ENDING.exec(text.slice(-2 * MARK.length));
      if (found !== null) end(Number(found[1]));
    };
    stream.on("data", add).on("close", ended);
  });
}

async function run(command) {
  child ??= start(command.env);
  const { process: warm, exited } = child;
  warm.send(command);
  const [stdout, stderr] = await Promise.all([outputOf(warm.stdout), outputOf(warm.stderr)]);
  let { code } = stdout;
  if (code === null) {
    child = null;
    [code] = await exited;
  }
  return { code, stdout: stdout.text, stderr: stderr.text };
}

/** Ends a command that hangs. Its own children may still hold the streams open. */
function kill() {
  child?.process.kill("SIGKILL");
  child?.process.stdout.destroy();
  child?.process.stderr.destroy();
  child = null;
}

port.on("message", async (command) => {
  if (command === "kill") return kill();
  port.postMessage(await run(command).catch((error) => error));
  // Pairs with the wait in warm-process.ts, which then reads the message.
  Atomics.store(answered, 0, 1);
  Atomics.notify(answered, 0);
});
