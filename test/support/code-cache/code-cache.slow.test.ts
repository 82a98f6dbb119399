/** No other test would notice if V8 rejected the code cache: the tests would only be slower. */
import { once } from "node:events";
import { Worker } from "node:worker_threads";
import { expect, test } from "vitest";
import { threadOptions } from "../../../src/search/node-options.ts";
import { IS_FULL } from "../full.ts";

const INDEX = new URL("../../../dist/index.js", import.meta.url);

/** Imports dscheck, and sends for each script whether V8 has rejected its bytecode. */
const PROGRAM = `const vm = require("node:vm");
const rejections = [];
vm.Script = class extends vm.Script {
  constructor(text, options) {
    super(text, options);
    rejections.push(this.cachedDataRejected);
  }
};
import(${JSON.stringify(INDEX)}).then(() => require("node:worker_threads").parentPort.postMessage(rejections));`;

test("a thread runs the cached bytecode, except in the full form", async () => {
  const [rejections] = await once(new Worker(PROGRAM, { eval: true, ...threadOptions() }), "message");
  expect([...new Set(rejections)]).toEqual(IS_FULL ? [] : [false]);
});
