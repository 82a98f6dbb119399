/** Compiles every function in dist/chunks, and writes the bytecode to the file that its argument names. */
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { serialize, setFlagsFromString } from "node:v8";
import { chunkScript } from "./code-cache.cjs";

const CHUNKS = new URL("../../../dist/chunks/", import.meta.url);

const urls = readdirSync(CHUNKS)
  .filter((name) => /^[A-Z\d]+\.js$/.test(name))
  .map((name) => new URL(name, CHUNKS));

setFlagsFromString("--no-lazy");
const scripts = urls.map((url) => [url.href, chunkScript(url.href, readFileSync(url, "utf8"))]);
// The bytecode records the flags, which must be those of its readers.
setFlagsFromString("--lazy");

const bytecode = new Map(scripts.map(([url, script]) => [url, script.createCachedData()]));
writeFileSync(process.argv[2], serialize(bytecode));
