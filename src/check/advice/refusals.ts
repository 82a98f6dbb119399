/** Says which lines keep `m.ignore` from dropping a message. Its learner drops only messages that a handler consumes. */
import { readFileSync } from "node:fs";
import { orElse } from "../../base/errors.ts";
import { listed } from "../../base/text/layout.ts";
import type { SourceLocation } from "../../spec/call-site.ts";
import type { Handler } from "../trials/questions/ignore.ts";

interface Line {
  readonly file: string;
  readonly line: number;
}

const BARE_RETURN = /\breturn(?: +(?:undefined|null|false))? *(?:;|}|$)/;

/** The call of a method such as `m.receive` ends the text of the handler before it. */
const DECLARATION = /^\s*\w+\.(?:receive|action|invariant|reachable|step|constraint)\(/;

export function refusalsInWords(
  handlers: readonly Handler[],
  inSource: (location: SourceLocation | null) => Line | null,
): string {
  const places = handlers.map(({ name, location }) => {
    const start = inSource(location);
    return start === null ? name : `${name} (${start.file}:${lineOfReturn(start)})`;
  });
  return `m.ignore cannot drop a message that a handler refuses with "return". If the message is stale, write "return s" in ${listed(places)}.`;
}

/** Returns the first line of a handler that returns no state; the handler's own line if there is none. */
function lineOfReturn({ file, line }: Line): number {
  const lines = orElse(() => readFileSync(file, "utf8").split(/\r?\n/), []).slice(line - 1);
  const end = lines.findIndex((text, index) => index > 0 && DECLARATION.test(text));
  const offset = lines.slice(0, end < 0 ? undefined : end).findIndex((text) => BARE_RETURN.test(text));
  return line + Math.max(0, offset);
}
