/** A user's project with a counter, which fails by default and holds with `--set max=3`. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { onTestFinished } from "vitest";
import { dscheck, type Ran, Scratch } from "../../cli/binary.ts";

export const MINE = "written by hand\n";

export function counterText({ before = "", model = "" } = {}): string {
  return `import { defineSpec, integer } from "dscheck";
${before}
export default defineSpec({
  name: "counter",
  parameters: { max: integer({ default: 2, meaning: "the highest safe count" }) },
  model(m, p) {
    const count = m.cell("count", 0);
    m.action("Add", (s) => s.get(count) < 3 && s.update(count, (n) => n + 1));
    m.invariant("Small", (s) => s.get(count) <= p.max);
    m.final("Done", (s) => s.get(count) === 3);
    ${model}
  },
});
`;
}

export class Project extends Scratch {
  /** Call it in a test, whose end removes the project. */
  constructor(files: Readonly<Record<string, string>> = {}) {
    super();
    onTestFinished(() => this.remove());
    for (const [name, text] of Object.entries({ "counter.ts": counterText(), ...files }))
      this.write(name, text);
  }

  run(line: string, environment: NodeJS.ProcessEnv = {}): Ran {
    const searches = !/^(?:replay|conform|diff) /.test(line);
    return dscheck(
      [...line.split(" "), ...(searches ? ["--workers", "1"] : [])],
      this.directory,
      environment,
    );
  }

  path(name: string): string {
    return join(this.directory, name);
  }

  read(name: string): string {
    return readFileSync(this.path(name), "utf8");
  }

  names(folder = "."): string[] {
    return readdirSync(this.path(folder)).sort();
  }
}
