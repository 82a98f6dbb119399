/**
 * The thread program that answers questions about a spec. They declare its model with other parameters, which must not happen
 * in a worker of the search: the spec could keep them in a module variable.
 */

import { mute } from "../../sanitizer/patches/spec-console.ts";
import { type BundleFile, openBundle } from "../load/bundle.ts";
import { openSpec } from "../load/load-spec.ts";
import type { AskedModel } from "./question.ts";

/** Most checks ask one question at most, so each is loaded on demand. */
const QUESTIONS = {
  profile: async () => (await import("./profile.ts")).profileOf,
  needed: async () => (await import("./needed.ts")).neededParameters,
  diffArguments: async () => (await import("./repair.ts")).diffArguments,
};

export type QuestionName = keyof typeof QUESTIONS;

type FunctionOf<Name extends QuestionName> = Awaited<ReturnType<(typeof QUESTIONS)[Name]>>;
export type RequestOf<Name extends QuestionName> =
  Parameters<FunctionOf<Name>> extends [unknown, infer Request] ? Request : null;
export type AnswerOf<Name extends QuestionName> = ReturnType<FunctionOf<Name>>;

export interface AskedSpec extends Omit<AskedModel, "loaded"> {
  readonly file: string;
  readonly bundle: BundleFile;
}

export async function answer(name: QuestionName, { file, bundle, ...model }: AskedSpec, request: unknown) {
  mute(true);
  const loaded = await openSpec(file, openBundle(bundle));
  const question = (await QUESTIONS[name]()) as (model: AskedModel, request: unknown) => unknown;
  return question({ ...model, loaded }, request);
}
