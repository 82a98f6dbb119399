import { wrongOption } from "../../base/errors.ts";
import type { CommandArguments } from "./arguments.ts";

/** Returns the value of `--port`. 0 means any free port. */
export function portOf({ values }: CommandArguments, defaultPort: number): number {
  const text = values.get("port")?.[0] ?? String(defaultPort);
  if (!/^\d{1,5}$/.test(text) || Number(text) > 65_535)
    throw wrongOption(
      `--port: expected a number from 1 to 65535, or 0 for any free port, got ${JSON.stringify(text)}`,
    );
  return Number(text);
}
