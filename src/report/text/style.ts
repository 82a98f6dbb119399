/** Terminal colours, named by their meaning. This is the only importer of chalk. */
import { Chalk } from "chalk";

export interface Paint {
  readonly good: (text: string) => string;
  readonly bad: (text: string) => string;
  readonly unsure: (text: string) => string;
  readonly strong: (text: string) => string;
  readonly faint: (text: string) => string;
}

export interface Style {
  readonly paint: Paint;
  readonly width: number;
  /** Fold repeated rows, and omit passed checks. In a long trace, show only the main causes in full. */
  readonly compact?: boolean;
}

export function paintFor(colour: boolean): Paint {
  const chalk = new Chalk({ level: colour ? 1 : 0 });
  // The wrappers take one argument, because chalk would also print the extra arguments that map() passes.
  return {
    good: (text: string) => chalk.green.bold(text),
    bad: (text: string) => chalk.red.bold(text),
    unsure: (text: string) => chalk.yellow.bold(text),
    strong: (text: string) => chalk.bold(text),
    faint: (text: string) => chalk.dim(text),
  };
}

/** Whether to use colour: only on a terminal, and not if NO_COLOR (no-color.org) is set or TERM is "dumb". */
export function wantsColour(
  stream: { readonly isTTY?: boolean | undefined },
  environment: Readonly<Record<string, string | undefined>>,
): boolean {
  const { NO_COLOR, TERM } = environment;
  return stream.isTTY === true && (NO_COLOR === undefined || NO_COLOR === "") && TERM !== "dumb";
}
