// @ts-check
/** Writes the model of a case of cases.js. */
import { copyFileSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { BenchError } from "../../measured-run.js";

/**
 * Writes Bench.tla, Bench.cfg and the modules that they need into `directory`.
 * @param {import("./cases.js").TlaCase} one
 * @param {{ checkouts: string, directory: string, isRepaired: boolean }} setting `checkouts` holds each repository as OWNER/NAME
 */
export function writeModel(one, { checkouts, directory, isRepaired }) {
  const original = join(checkouts, one.repository, one.file);
  if (!existsSync(original))
    throw new BenchError(`check out commit ${one.commit} in ${join(checkouts, one.repository)}`);
  mkdirSync(directory, { recursive: true });
  for (const name of readdirSync(dirname(original)))
    if (name.endsWith(".tla")) copyFileSync(join(dirname(original), name), join(directory, name));
  const module = `---- MODULE Bench ----\nEXTENDS ${basename(one.file, ".tla")}\n${one.definitions ?? ""}\n====\n`;
  const atoms = one.atoms.split(/\s+/).map((name) => `${name} = ${name}\n`);
  const config = `CONSTANTS\n${atoms.join("")}${one.config}\nINVARIANT ${one.property}\nCHECK_DEADLOCK FALSE\n`;
  writeFileSync(join(directory, "Bench.tla"), module);
  writeFileSync(join(directory, "Bench.cfg"), config);
  if (one.defect === undefined || isRepaired) return;
  const { file = basename(one.file), from, to } = one.defect;
  const text = readFileSync(join(directory, file), "utf8");
  if (!from.test(text))
    throw new BenchError(`${one.name}: ${file} lacks ${from}; check out commit ${one.commit}`);
  writeFileSync(
    join(directory, file),
    text.replace(from, () => to),
  );
}
