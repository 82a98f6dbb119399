/**
 * A small debugger: `node debugger-client.mjs URL LINE EXPRESSION`. It sets a breakpoint on a line of spec.ts through
 * the source map, and prints each later pause as JSON.
 * With only a URL, it stays at the first pause.
 */
import { once } from "node:events";
import { SourceMap } from "node:module";

const [url, line, expression] = process.argv.slice(2);
const socket = new WebSocket(url);
const waiting = [];
let bundle;

function send(method, params = {}) {
  return new Promise((resolve) => socket.send(JSON.stringify({ id: waiting.push(resolve), method, params })));
}

function sourceOf({ lineNumber, columnNumber }) {
  const { payload } = bundle.map;
  const { originalSource, originalLine, originalColumn } = bundle.map.findEntry(lineNumber, columnNumber);
  if (!originalSource?.endsWith("/spec.ts")) return null;
  const lines = payload.sourcesContent[payload.sources.indexOf(originalSource)].split("\n");
  return { line: originalLine + 1, code: lines[originalLine].slice(originalColumn) };
}

async function setBreakpoint() {
  const start = { scriptId: bundle.scriptId, lineNumber: 0 };
  const { locations } = await send("Debugger.getPossibleBreakpoints", { start });
  const location = locations.find((one) => sourceOf(one)?.line === Number(line));
  await send("Debugger.setBreakpoint", { location });
}

async function printPause({ callFrameId, location }) {
  const { result } = await send("Debugger.evaluateOnCallFrame", {
    callFrameId,
    expression,
    returnByValue: true,
  });
  console.log(JSON.stringify({ ...sourceOf(location), value: result.value ?? result.description }));
}

socket.addEventListener("message", async ({ data }) => {
  const { id, result, method, params } = JSON.parse(data);
  if (id !== undefined) waiting[id - 1](result);
  if (method === "Debugger.scriptParsed" && params.url.endsWith("/spec.mjs")) {
    const payload = JSON.parse(Buffer.from(params.sourceMapURL.split(",")[1], "base64").toString());
    bundle = { scriptId: params.scriptId, map: new SourceMap(payload) };
  }
  if (method === "Debugger.paused") {
    if (line === undefined) return console.log("paused");
    const [frame] = params.callFrames;
    await (frame.location.scriptId === bundle.scriptId ? printPause(frame) : setBreakpoint());
    await send("Debugger.resume");
  }
});
await once(socket, "open");
await send("Debugger.enable");
void send("Runtime.runIfWaitingForDebugger");
