/** How drivers are built, started and ended on Windows. These tests run on any system. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readdirSync } from "node:fs";
import { afterAll, describe, expect, test, vi } from "vitest";
import { recipeOf } from "../../../src/cli/bugs/driver-build.ts";
import { nameExecutable, windowsCommands } from "../../../src/cli/bugs/windows-build.ts";
import {
  killTree,
  type SpawnArguments,
  windowsStart,
} from "../../../src/real-code/driver/windows-processes.ts";
import { Scratch } from "../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

describe("a build", () => {
  test.each([
    ["microraft", "0.5"],
    ["zookeeper", "3.9.1"],
  ])("of %s changes only the colon of the class path", (folder, version) => {
    const { build, run } = recipeOf(folder, version);
    expect(run).toContain("classes:");
    expect(windowsCommands({ build, run })).toEqual({ build, run: run.replace("classes:", "classes;") });
  });

  test("keeps the drives in a class path", () => {
    const commands = { build: [["javac", "-cp", "a:lib/*:C:/x"]], run: 'java -cp "C:\\a;D:\\b" Driver' };
    expect(windowsCommands(commands)).toEqual({ ...commands, build: [["javac", "-cp", "a;lib/*;C:/x"]] });
  });

  test("uses the installed Python, and the Scripts folder of its virtual environment", () => {
    const { build, run } = windowsCommands(recipeOf("pysyncobj", "0.3.11"), () => "py");
    expect(build.map(([program]) => program)).toEqual(["py", "py", "py"]);
    expect(run).toBe('"{directory}/venv/Scripts/python" -S "{directory}/driver.py"');
  });

  test("adds .exe to the program that Go wrote, once", () => {
    scratch.write("driver", "");
    const { run } = recipeOf("etcd", "v3.7.0");
    nameExecutable(run, scratch.directory);
    nameExecutable(run, scratch.directory);
    expect(readdirSync(scratch.directory)).toEqual(["driver.exe"]);
  });
});

describe("a driver's command", () => {
  const files = [
    "C:\\work\\driver.exe",
    "C:\\work\\run.cmd",
    "C:\\shims\\python.bat",
    "C:\\a b\\python.exe",
    "C:\\a b\\node.exe",
  ];
  const place = { cwd: "C:\\work", env: { Path: 'C:\\shims;"C:\\a b";', PATHEXT: ".EXE;.BAT;.CMD" } };
  const startOf = (command: string): SpawnArguments =>
    windowsStart(command, place, (file) => files.includes(file));

  test.each([
    ["./driver", "C:\\work\\driver.exe", ""],
    ["driver.exe -v", "C:\\work\\driver.exe", "-v"],
    ['node "R&D/a.js" 1', "C:\\a b\\node.exe", '"R&D/a.js" 1'],
    ['"C:\\a b/python" a.py', "C:\\a b\\python.exe", "a.py"],
  ])("%s runs without cmd.exe, and opens no window", (command, program, rest) => {
    const options = { argv0: `"${program}"`, windowsVerbatimArguments: true, windowsHide: true };
    expect(startOf(command)).toMatchObject([program, [rest], options]);
  });

  test.each([
    ["./run a/b", ".\\run a/b"],
    ["./driver 2>log", ".\\driver 2>log"],
    ["python a.py", "python a.py"],
    ['node "%DRIVER%"', 'node "%DRIVER%"'],
    ["cd a && node a.js", "cd a && node a.js"],
  ])("%s runs in cmd.exe, and opens no window", (command, line) => {
    expect(startOf(command)).toMatchObject([line, [], { shell: true, windowsHide: true }]);
  });
});

test("taskkill gets a running driver's tree once, and the driver ends even if taskkill does nothing", async () => {
  const child = spawn(process.execPath, ["-e", "setTimeout(() => {}, 60_000)"]);
  const run = vi.fn();
  killTree(child, run);
  const [, signal] = await once(child, "exit");
  killTree(child, run);
  expect(signal).toBe("SIGKILL");
  expect(run.mock.calls.map(([, words]) => words)).toEqual([["/F", "/T", "/PID", `${child.pid}`]]);
});
