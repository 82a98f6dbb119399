/** The exit codes that the help lists for each command. */

import { EXIT } from "../../base/errors.ts";
import type { Command } from "../../check/options/option-table.ts";

type Codes = readonly (readonly [code: string, meaning: string])[];

const CODES_OF_CHECK: Codes = [
  [`${EXIT.ok}`, "every property holds within the reported bounds, or the outcome matches --expect"],
  [`${EXIT.different}`, "the outcome does not match --expect"],
  [`${EXIT.deadlock}`, "a deadlock was found"],
  [`${EXIT.invariant}`, "an invariant is violated"],
  [`${EXIT.step}`, "a step property, a temporal property or a refinement is violated"],
  [`${EXIT.assertion}`, "an assertion in an action failed"],
  [`${EXIT.unreached}`, "a goal was not reached, or an action or a property was not tested"],
  [`${EXIT.actionThrew} to ${EXIT.temporalThrew}`, "an action or a property threw an error"],
  [`${EXIT.rule}`, "the spec is impure or treats interchangeable ids differently, or a driver failed"],
  [
    `${EXIT.stopped}`,
    "no verdict: the search hit a limit, a simulation found nothing, or a property is undecided",
  ],
  [`${EXIT.interrupted}`, "the search was interrupted, without a verdict"],
  [`${EXIT.assumption}`, "invalid combination of parameters, or a false ASSUME or POSTCONDITION"],
  [`${EXIT.spec}`, "the spec is invalid, or has a type error or another likely mistake"],
];

const INVALID_SPEC: Codes = [
  [`${EXIT.assumption}`, "invalid combination of parameters"],
  [`${EXIT.spec}`, "the spec is invalid"],
];

/** The codes of a command that evaluates a spec's functions. */
const FAILING_SPEC: Codes = [
  ...INVALID_SPEC,
  [`${EXIT.actionThrew} to ${EXIT.rule}`, "the spec threw an error, or is impure or asymmetric"],
];

const NOTED_SPEC: Codes = [[`${EXIT.spec}`, "the spec is invalid, or has a likely mistake"]];

const AS_RECORDED: Codes = [
  [`${EXIT.ok}`, "every result is as recorded"],
  [`${EXIT.different}`, "a result differs from the record"],
];

const CODES_OF_ALL: Codes = [
  [`${EXIT.interrupted}`, "the run was interrupted"],
  [`${EXIT.option}`, "an option is invalid, or the system refuses a path"],
  [`${EXIT.system}`, "system error, such as a file that cannot be written"],
  [`${EXIT.internal}`, "internal error in dscheck"],
];

/** If a list has a code twice, the later meaning applies. */
const CODES: Readonly<Record<Command, Codes>> = {
  bugs: [
    [`${EXIT.ok}`, "a bug or a pattern matches all words"],
    [`${EXIT.different}`, "nothing matches all words"],
  ],
  reproduce: [
    ...AS_RECORDED,
    [
      `${EXIT.stopped}`,
      "with --real: the search ended without a counterexample; with --max-nodes: undecided",
    ],
  ],
  suite: AS_RECORDED,
  init: [[`${EXIT.ok}`, "the files were created, or already existed"]],
  describe: [[`${EXIT.ok}`, "the spec was loaded"], ...INVALID_SPEC],
  explore: [[`${EXIT.ok}`, "Ctrl-C stopped the server"], ...INVALID_SPEC],
  repl: [
    [`${EXIT.ok}`, "the session ended, even if a property was violated"],
    [`${EXIT.different}`, "a command of a script failed"],
    ...FAILING_SPEC,
  ],
  mutate: [
    [`${EXIT.ok}`, "the changes were tried, even if some caused no failure"],
    [`${EXIT.different}`, "the unchanged spec does not hold, or its search failed"],
    ...INVALID_SPEC,
    ...NOTED_SPEC,
  ],
  tlc: [
    ...CODES_OF_CHECK,
    [`${EXIT.ok}`, "no error was found; after -simulate or stopAfter, this is no verdict"],
    [`${EXIT.different}`, "a TLC option is invalid or not supported"],
    [`${EXIT.option}`, "the configuration or an option of dscheck is invalid"],
  ],
  check: [
    ...CODES_OF_CHECK,
    [
      `${EXIT.rule}`,
      'the spec is impure or treats interchangeable ids differently, a driver failed, or "any" number of rounds was refused',
    ],
    [`${EXIT.different}`, "the outcome does not match --expect, or --minimal-faults found a violation"],
    [`${EXIT.noProgress}`, "a simulation found no progress towards a temporal property"],
  ],
  resume: [
    ...CODES_OF_CHECK,
    [`${EXIT.stopped}`, "no verdict: the search hit a limit, or liveness is undecided"],
  ],
  spark: [
    ...CODES_OF_CHECK,
    [`${EXIT.step}`, "a step property is violated"],
    [`${EXIT.stopped}`, "no verdict: the search hit a limit"],
  ],
  ci: [
    [`${EXIT.ok}`, "every check that ran had the expected result"],
    [
      `${EXIT.different}`,
      "a check had an unexpected result, passed vacuously or did not finish, or --fail-on-weaker or --weaker-label applies",
    ],
    [`${EXIT.spec}`, "the configuration cannot be loaded"],
    [`${EXIT.option}`, "the configuration or an option is invalid, or the system refuses a path"],
    [`${EXIT.system}`, "a report or the cache cannot be written"],
  ],
  conform: [
    ...FAILING_SPEC,
    [`${EXIT.ok}`, "every log conforms to the spec"],
    [`${EXIT.mismatch}`, "a log has a line that matches no behaviour of the spec"],
    [`${EXIT.invariant}, ${EXIT.step}`, "a log conforms, but violates an invariant or a step property"],
    [`${EXIT.spec}`, "the spec or the --map file is invalid, or has a likely mistake"],
    [`${EXIT.option}`, "an option is invalid, or a path or a log line cannot be read"],
    [`${EXIT.stopped}`, "the search stopped at a limit, without a verdict"],
  ],
  drive: [
    [`${EXIT.ok}`, "not reproduced: the library took all steps without the failure"],
    [`${EXIT.invariant}`, "reproduced: the library has the failure"],
    [`${EXIT.mismatch}`, "the library cannot follow a step"],
    [
      `${EXIT.rule}`,
      "the driver ended, hung or gave an invalid answer, or the library crashed in another way",
    ],
    [`${EXIT.spec}`, "the --map file is invalid, or has a likely mistake"],
  ],
  diff: [
    ...FAILING_SPEC,
    ...NOTED_SPEC,
    [
      `${EXIT.ok}`,
      "both versions have the same behaviours and verdicts; with --max-nodes or a trace: repaired",
    ],
    [
      `${EXIT.different}`,
      "the behaviours or the verdicts differ; with --max-nodes or a trace: the repair fails",
    ],
    [
      `${EXIT.stopped}`,
      "undecided: the comparison stopped at a limit, or a size does not count for the repair",
    ],
  ],
  replay: [
    ...FAILING_SPEC,
    ...NOTED_SPEC,
    [`${EXIT.option}`, "the file or an option is invalid, a path is refused, or a step is ambiguous"],
    [`${EXIT.ok}`, "all steps were replayed, and any outcome that the file expects occurred"],
    [`${EXIT.different}`, "a step is not enabled, or the outcome is not as expected"],
  ],
};

/** Returns the exit codes of a command, in ascending order. */
export function exitCodesOf(command: Command): Codes {
  const meanings = new Map([...CODES_OF_ALL, ...CODES[command]]);
  return [...meanings].sort(([a], [b]) => Number.parseInt(a, 10) - Number.parseInt(b, 10));
}
