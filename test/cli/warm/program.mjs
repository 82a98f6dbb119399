/**
 * The warm process: runs one command after the other. After each command it writes a mark to both output streams.
 * If a command leaves a busy thread, the process exits with the command's code instead, as the real command does.
 */
import { setImmediate as immediate } from "node:timers/promises";
import { fileURLToPath } from "node:url";

const [mark] = process.argv.slice(2);

const { runAndReturn } = await import("../../../dist/cli/main.js");

/** The pool marks an idle thread with `unref`. */
const busy = new Set();
process.on("worker", (thread) => {
  const { ref, unref } = thread;
  busy.add(thread);
  thread.ref = () => {
    if (thread.threadId >= 0) busy.add(thread);
    ref.call(thread);
  };
  thread.unref = () => {
    busy.delete(thread);
    unref.call(thread);
  };
  thread.once("exit", () => busy.delete(thread));
});

const written = (stream, text) => new Promise((done) => stream.write(text, done));

process.on("message", async ({ words, cwd, env }) => {
  process.chdir(cwd);
  for (const name of Object.keys(process.env)) delete process.env[name];
  for (const [name, value] of Object.entries(env)) if (value !== undefined) process.env[name] = value;
  // The open channel would hide a command that waits forever.
  process.channel.unref();
  const code = await runAndReturn(words);
  process.channel.ref();
  await immediate();
  // Windows cannot remove the working directory of a process.
  process.chdir(fileURLToPath(new URL(".", import.meta.url)));
  const text = busy.size === 0 ? `${mark}${code}\n` : "";
  await Promise.all([written(process.stdout, text), written(process.stderr, text)]);
  if (busy.size > 0) process.exit(code);
});
process.on("disconnect", () => process.exit());
