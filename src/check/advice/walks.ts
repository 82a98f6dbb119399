/** Advises a simulation while a search runs that shows no sign of ending, and that has no better advice. */
import type { RunInfo } from "../../report/run-info.ts";
import type { SearchHooks } from "../../search/options.ts";
import type { Progress } from "../../search/result.ts";
import type { CheckedOptions } from "../options/options.ts";
import { simulateCommand } from "../options/simulate-command.ts";

/** A search prints only its first advice, so this one waits for both counts. By then, any other advice has been found. */
const HUGE = { states: 5_000_000, seconds: 60 };

const REASON =
  "The levels still grow, so the search may take long. Lower the bounds, or look for bugs by simulation:";

export function withWalksAdvice(hooks: SearchHooks, options: CheckedOptions): SearchHooks {
  const { printsText, seed, search } = options;
  if (!printsText || seed !== null || search.depthMax !== null) return hooks;
  let run: RunInfo | null = null;
  return {
    ...hooks,
    onLoaded(loaded) {
      run = loaded as RunInfo;
      hooks.onLoaded?.(loaded);
    },
    onProgress(progress) {
      if (run === null || !isWalkable(run) || !seemsEndless(progress)) hooks.onProgress?.(progress);
      else hooks.onProgress?.({ advice: `${REASON} ${simulateCommand(run, options)}`, ...progress });
    },
  };
}

/** In TLA+ and on a library, walks cannot check every property. */
function isWalkable({ declared, implementation }: RunInfo): boolean {
  return declared.notation === undefined && implementation === undefined;
}

function seemsEndless({ distinct, seconds, levels }: Progress): boolean {
  const grows = levels.length >= 2 && levels.at(-1)! > levels.at(-2)!;
  return grows && distinct >= HUGE.states && seconds >= HUGE.seconds;
}
