/** Loads specifications that tests write as texts. */
import { readFileSync } from "node:fs";
import { Model } from "../../src/spec/model.ts";
import { NoValue, TlaError } from "../../src/tla/errors.ts";
import { declareModel } from "../../src/tla/model/declare.ts";
import { loadProgram, type Program } from "../../src/tla/program.ts";
import { filesOf, type TlaCase } from "./models.ts";

export function recorded(name: string): Record<string, string> {
  return JSON.parse(readFileSync(new URL(`recorded/${name}.json`, import.meta.url), "utf8"));
}

export function programOf(text: string, config = ""): Program {
  return loadProgram({ modules: [{ file: "M.tla", text }], config: { file: "M.cfg", text: config } });
}

export function modelOf(one: TlaCase, cut = true): Model {
  const [config, ...modules] = Object.entries(filesOf(one)).map(([file, text]) => ({ file, text }));
  const program = loadProgram({ modules, config: config! });
  program.checkAssumptions();
  return declareModel(new Model(), program, { cut }).model.seal();
}

/** Returns line, column and message of the error that is thrown, or null. Errors that are not about the text pass. */
export function errorOf(run: () => unknown): string | null {
  try {
    run();
    return null;
  } catch (error) {
    if (!(error instanceof TlaError || error instanceof NoValue)) throw error;
    return `${error.at!.line}:${error.at!.column} ${error.message}`;
  }
}
