/**
 * Saves the JSON report of a failed check, so that `dscheck replay SPEC` can take its steps without another search.
 * The reports are in the user's cache directory, under a hash of the spec's path. So the project gets no file, and the
 * printed command is the same on every machine.
 */
import { existsSync, statSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { orElse, wrongOption } from "../../base/errors.ts";
import { Store } from "../../base/files/store.ts";
import { realPath } from "../../base/os/paths.ts";
import { shellCommand } from "../../base/os/shell.ts";
import { userCacheDirectory } from "../../base/os/user-cache.ts";
import type { ReportInput } from "../../report/formats/report-input.ts";
import { hashOf } from "../load/content-hash.ts";
import { isTla } from "../options/tla-files.ts";

const FILES_MAX = 200;
const ID_DIGITS = 6;

/**
 * Saves a failure, and sets `run.debugCommand`. Changes nothing if there are no steps of a TypeScript spec to debug, or
 * if the cache cannot be written. The command means the spec's last failure, unless `hasId` is set: the tests of one
 * spec may fail in different ways, and each needs its own command.
 */
export function withDebugCommand<Run extends Pick<ReportInput, "run" | "report">>(
  checked: Run,
  { hasId = false } = {},
): Run {
  const { run, report } = checked;
  const [first] = report.violations;
  if (!first?.trace.length || isTla(run.file) || run.implementation !== undefined) return checked;
  const id = hashOf(JSON.stringify([run.parameters, run.files, first.property, first.trace])).slice(
    0,
    ID_DIGITS,
  );
  try {
    const text = JSON.stringify(report);
    save(fileOf(run.file, null), text);
    if (hasId) save(fileOf(run.file, id), text);
  } catch {
    // A read-only home directory must not cost the user the verdict.
    return checked;
  }
  const debugCommand = shellCommand(["replay", run.file, ...(hasId ? ["--failure", id] : []), "--inspect"]);
  return { ...checked, run: { ...run, debugCommand } };
}

/** Returns the path of a spec's saved report. Without an `id`, that is the last one. */
export function savedFailure(spec: string, id: string | null): string {
  const file = fileOf(spec, id);
  if (existsSync(file)) return file;
  throw wrongOption(
    `${spec} is a spec, and has no saved failure${id === null ? "" : ` ${id}`} in ${dirname(file)}; run the failing check on this machine, or give a scenario or a JSON report`,
  );
}

function fileOf(spec: string, id: string | null): string {
  const name = `${hashOf(JSON.stringify([realPath(spec), id]))}.json`;
  return join(userCacheDirectory(process.env), "failures", name);
}

function save(file: string, text: string): void {
  const store = new Store(dirname(file), /^[0-9a-f]{64}\.json$/);
  store.prepare(0o700);
  store.write(basename(file), text);
  removeOldest(store);
}

/** Another check may remove the same files at the same time. */
function removeOldest(store: Store): void {
  const names = store.names();
  if (names.length <= FILES_MAX) return;
  const dated = names.map((name) => ({ name, time: orElse(() => statSync(store.pathOf(name)).mtimeMs, 0) }));
  dated.sort((a, b) => b.time - a.time);
  for (const { name } of dated.slice(FILES_MAX)) orElse(() => store.remove(name), undefined);
}
