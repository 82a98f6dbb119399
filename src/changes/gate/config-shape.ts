/** The shape of the argument of `defineConfig`. The options of a check are validated later, as those of `check()` are. */
import * as v from "valibot";
import {
  choiceOf,
  expected,
  FLAG,
  fieldsOf,
  nonEmptyText,
  OBJECT,
  type OptionSchema,
} from "../../check/options/shapes.ts";
import { TYPES_MODES } from "../../report/type-check.ts";
import type { CiReport } from "./config.ts";
import { ALLOWANCES } from "./coverage/coverage.ts";
import { CHECK_FIELDS } from "./recorded-check.ts";

export const REPORT_DIRECTORY = "dscheck-report";

const CI_REPORTS: readonly CiReport[] = ["junit", "sarif", "markdown", "html", "itf", "scenario"];

const NO_COUNT = expected("a whole number");
const COUNT = v.pipe(v.number(NO_COUNT), v.safeInteger(NO_COUNT), v.minValue(0, NO_COUNT));

const NO_NAME = expected('one line that does not start with "-", such as "restart"');
const NAMES = v.array(v.string(expected("a name")), expected("a list of names"));
const FILE = v.string(expected("a file name"));

const CHECK = fieldsOf({
  ...each(CHECK_FIELDS, v.unknown()),
  name: v.optional(v.pipe(v.string(NO_NAME), v.regex(/^(?!-|\s*$)\P{Cc}+$/u, NO_NAME))),
  spec: FILE,
  sizes: v.optional(choiceOf(["all"])),
  parameters: v.optional(OBJECT),
  counts: v.optional(fieldsOf(each(["distinct", "generated", "depth", "traceLength"], COUNT))),
  allow: v.optional(fieldsOf(each(ALLOWANCES, NAMES))),
});

const NO_CHECKS = expected("a list of at least one check");

const CONFIG = fieldsOf({
  checks: v.pipe(v.array(CHECK, NO_CHECKS), v.nonEmpty(NO_CHECKS)),
  scenarios: v.nullish(v.array(FILE, expected("a list of file names")), []),
  types: v.optional(choiceOf(TYPES_MODES)),
  strict: v.optional(FLAG),
  reportDirectory: v.optional(nonEmptyText(expected("a directory name")), REPORT_DIRECTORY),
  reports: v.optional(v.array(choiceOf(CI_REPORTS), expected("a list")), CI_REPORTS),
});

export type ShapedCheck = v.InferOutput<typeof CHECK>;

/** `what` names the wrong field. `landmark` is a string or a field name that the configuration has in the same line. */
type Wrong = (what: string, message: string, landmark: unknown) => Error;

/** Returns the configuration with its defaults, or throws the error that `wrong` makes. */
export function shapedConfig(given: unknown, wrong: Wrong): v.InferOutput<typeof CONFIG> {
  const { success, output, issues } = v.safeParse(CONFIG, given);
  if (success) return output;
  // A misspelt field explains why another one is missing.
  const unknown = issues.find((issue) => issue.expected === "never");
  const { path = [], message, input } = unknown ?? issues[0];
  const keys = path.map(({ key }) => (typeof key === "number" ? `[${key}]` : `: ${key}`));
  const what = (unknown ? keys.slice(0, -1) : keys).join("").slice(2) || "defineConfig()";
  const spec = (path[1]?.value as Partial<ShapedCheck> | undefined)?.spec;
  throw wrong(what, message, unknown ? input : (spec ?? path[0]?.key));
}

/** Returns optional fields that all have one shape. */
function each<Value>(names: readonly string[], shape: OptionSchema<Value>) {
  return v.entriesFromList(names, v.exactOptional(shape));
}
