/**
 * The Node.js options that the threads and processes of a search inherit. Options that describe how the user's program
 * was started are dropped: they would make a search fail, run that program again, or wait for a debugger.
 */

const OF_THE_PROGRAM =
  /^(?:-[epic]|-pe|--(?:input.type|eval|print|interactive|check|run|entry.url|(?:experimental.)?test|watch|inspect|debug.port)(?:[-_=].*)?)$/s;

/** Returns the options for a child process. V8 options, such as the heap size, are inherited. */
export function inheritedArguments(execArgv: readonly string[]): string[] {
  let isInherited = true;
  return execArgv.filter((word) => {
    // A word without a dash is the value of the option before it.
    if (word.startsWith("-")) isInherited = !OF_THE_PROGRAM.test(word);
    return isInherited;
  });
}

const INPUT_TYPE = /(?:^|\s)"?--input[-_]type(?:=|"?\s+)"?[\w-]+"?/g;

/** Returns `environment` without `--input-type` in NODE_OPTIONS; the same object if there is nothing to remove. */
export function inheritedEnvironment(environment: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  const inherited = environment.NODE_OPTIONS?.replaceAll(INPUT_TYPE, "");
  return inherited === environment.NODE_OPTIONS ? environment : { ...environment, NODE_OPTIONS: inherited };
}

/** Returns options for `new Worker`. `execArgv` can be empty, because a thread inherits the V8 options anyway. */
export function threadOptions(): { execArgv: string[]; env?: NodeJS.ProcessEnv } {
  const env = inheritedEnvironment(process.env);
  return env === process.env ? { execArgv: [] } : { execArgv: [], env };
}

/** Returns a text that is equal for equal environments. A thread or process serves only the one that it started with. */
export function environmentKey(environment: NodeJS.ProcessEnv): string {
  return JSON.stringify(environment);
}
