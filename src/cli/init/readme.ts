/** The README that `dscheck init` writes: what each check is for, and what to do after a change of the spec. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { posixWord } from "../../base/os/shell.ts";
import { isTla } from "../../check/options/tla-files.ts";
import { escaped } from "../../report/formats/markdown.ts";
import type { Starter } from "./start.ts";
import { WEAKER_LABEL } from "./workflow.ts";

export const SKILL_PATH = ".agents/skills/dscheck/SKILL.md";

/** A project's own README stays as it is, so the text then gets another file. */
export function readmePath(directory: string): string {
  return existsSync(join(directory, "README.md")) ? "DSCHECK.md" : "README.md";
}

const AFTER_TYPESCRIPT = `- **An action.** Some check must enable it. If none does, the failure says which bound to raise. If the action can repeat forever,
  give it a budget, and a generous value for that budget in the walks. If the real system must take it, add it to \`m.fair\`.
- **A message.** Add its type and a handler, which is an action too. If the spec gives \`m.ignore\` a test, that test must not match
  the message while it can still have an effect.
- **A property.** It joins each check that has no list of \`properties\`, and whose field \`only\` fits it. A temporal property must
  allow for the faults of these checks, such as a crashed server. Break the spec once, to see the property fail.`;

const AFTER_TLA = `- **An action.** Add it to the next-state relation. Some check must enable it, so raise a constant if none does.
- **A message.** Add it to the type invariant, and add an action that receives it.
- **A property.** List it in the \`.cfg\` file, or no check covers it. Break the spec once, to see the property fail.`;

function sizesText(spec: string, run: string): string {
  return `A check with a number or \`oneModel\` searches one size. Any other search has the sizes of \`${run} dscheck ${posixWord(spec)}\`.\n`;
}

/** `run` starts a command of a package, such as `npx`. */
export function readmeText({ spec, purposes }: Starter, run: string): string {
  return `# Checks of the specs

\`\`\`sh
# Run all checks of dscheck.config.ts.
${run} dscheck ci
# Run one check.
${run} dscheck ci ${posixWord(purposes[0].name)}
# Also list what your branch has changed, and the changed code that no check runs.
${run} dscheck ci --base main
\`\`\`

| check | purpose |
|---|---|
${purposes.map(({ name, purpose }) => `| ${escaped(name)} | ${purpose} |`).join("\n")}

A search covers every behaviour within its bounds. Random walks go further, but can miss a bug.
${isTla(spec) ? "" : sizesText(spec, run)}
## After you add something

${isTla(spec) ? AFTER_TLA : AFTER_TYPESCRIPT}

## After a failure

The log shows the trace, and the command that tests a repair. It also says how to keep the trace as a regression check.
Do not lower a bound or remove a fault to get a pass.

On GitHub, a pull request fails if it may weaken the checks, for example if they no longer catch a mistake. If that is intended, add
the label \`${WEAKER_LABEL}\` to it. To test this before you push, run \`${run} dscheck ci --base main --fail-on-weaker\`.

The full guide is node_modules/dscheck/docs/guides/CI.md. A coding agent should first read ${SKILL_PATH}.
`;
}
