/** Finds a JDK for a driver's build. It reads the file `release` of each candidate, and so starts no JVM. */
import { existsSync, readdirSync, readFileSync, realpathSync } from "node:fs";
import { homedir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { EXIT, orElse, UserError } from "../../base/errors.ts";

interface Jdk {
  readonly home: string;
  /** The feature release, such as 17. */
  readonly version: number;
}

export interface JdkPlaces {
  readonly environment: Readonly<Record<string, string | undefined>>;
  /** Folders that have a subfolder for each installed JDK. */
  readonly folders: readonly string[];
}

const JAVAC = process.platform === "win32" ? "javac.exe" : "javac";

/** The folders of Linux distributions, macOS, Homebrew, Windows, SDKMAN!, IntelliJ IDEA, asdf and mise. */
function usualFolders(): string[] {
  const shared = ["/usr/lib/jvm", "/usr/lib64/jvm", "/usr/java", "/opt/java"];
  const macOS = ["/Library/Java/JavaVirtualMachines", "/opt/homebrew/opt/openjdk/libexec"];
  const windows = ["Java", "Eclipse Adoptium", "Microsoft"].map((name) => `C:\\Program Files\\${name}`);
  const own = [
    "Library/Java/JavaVirtualMachines",
    ".sdkman/candidates/java",
    ".jdks",
    ".asdf/installs/java",
    ".local/share/mise/installs/java",
  ].map((folder) => join(homedir(), folder));
  return [...(process.platform === "win32" ? windows : [...shared, ...macOS]), ...own];
}

/**
 * Returns the home of a JDK of at least `versionMin`: that of JAVA_HOME, else the first on the path, else the newest in
 * the usual folders. Otherwise throws a UserError of one line, which begins with `needs`.
 */
export function findJdk(
  versionMin: number,
  needs: string,
  places: JdkPlaces = { environment: process.env, folders: usualFolders() },
): string {
  const jdks = [...namedJdks(places), ...newestFirst(installedJdks(places))];
  const suitable = jdks.find(({ version }) => version >= versionMin);
  if (suitable !== undefined) return suitable.home;
  const newest = newestFirst(jdks).at(0);
  const found = newest ? `the newest JDK found is ${newest.version}, in ${newest.home}` : "no JDK was found";
  throw new UserError(EXIT.system, `${needs}; ${found}; install one, or set JAVA_HOME to its folder`);
}

function namedJdks({ environment: { JAVA_HOME, PATH = "" } }: JdkPlaces): Jdk[] {
  const onPath = PATH.split(delimiter)
    .map((folder) => join(folder, JAVAC))
    .filter(existsSync)
    .map((javac) => dirname(dirname(realpathSync(javac))));
  return [...(JAVA_HOME ? [JAVA_HOME] : []), ...onPath].flatMap(jdkAt);
}

function installedJdks({ folders }: JdkPlaces): Jdk[] {
  return folders
    .flatMap((folder) => orElse(() => readdirSync(folder), []).map((name) => join(folder, name)))
    .flatMap((home) => [home, join(home, "Contents/Home")])
    .flatMap(jdkAt);
}

/** Returns no JDK for a mere runtime, which has no compiler. JDK 8 calls itself 1.8. */
function jdkAt(home: string): Jdk[] {
  const release = orElse(() => readFileSync(join(home, "release"), "utf8"), "");
  const version = /^JAVA_VERSION="(?:1\.)?(\d+)/m.exec(release)?.[1];
  if (version === undefined || !existsSync(join(home, "bin", JAVAC))) return [];
  return [{ home: realpathSync(home), version: Number(version) }];
}

function newestFirst(jdks: readonly Jdk[]): Jdk[] {
  return jdks.toSorted((a, b) => b.version - a.version);
}
