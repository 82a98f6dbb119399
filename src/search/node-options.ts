/**
 * The options of Node.js that threads and processes of a search inherit. Some options describe only how the user's
 * program was started, and would make a search fail, run that program again, or wait for a debugger.
 */

const OF_THE_PROGRAM =
  /^(?:-[epic]|-pe|--(?:input.type|eval|print|interactive|check|run|entry.url|(?:experimental.)?test|watch|inspect|debug.port)(?:[-_=].*)?)$/s;

/** Returns the options for a process. Those of V8, such as the size of the heap, are kept. */
export function inheritedArguments(execArgv: readonly string[]): string[] {
  let isInherited = true;
  return execArgv.filter((word) => {
    // Any other word is the value of the option before it.
    if (word.startsWith("-")) isInherited = !OF_THE_PROGRAM.test(word);
    return isInherited;
  });
}

const INPUT_TYPE = /(?:^|\s)"?--input[-_]type(?:=|"?\s+)"?[\w-]+"?/g;

/** Returns the environment for a process or a thread: the given object, unless NODE_OPTIONS has `--input-type`. */
export function inheritedEnvironment(environment: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  const inherited = environment.NODE_OPTIONS?.replaceAll(INPUT_TYPE, "");
  return inherited === environment.NODE_OPTIONS ? environment : { ...environment, NODE_OPTIONS: inherited };
}

/** Returns options for `new Worker`. A thread has the options of V8 anyway. */
export function threadOptions(): { execArgv: string[]; env?: NodeJS.ProcessEnv } {
  const env = inheritedEnvironment(process.env);
  return env === process.env ? { execArgv: [] } : { execArgv: [], env };
}
