/**
 * Runs the command line in its argument with cmd.exe, for .ci/wine. Under Wine, Node.js cannot open a Linux pipe as
 * `process.stdout`. The command therefore gets Windows pipes, and this process copies their bytes.
 */
const { spawn } = require("node:child_process");
const { writeSync } = require("node:fs");

// Node.js opens process.stderr whenever it closes a pipe, only to compare the two.
Object.defineProperty(process, "stderr", { value: null });

const child = spawn(process.argv[2], { shell: true, stdio: ["ignore", "pipe", "pipe"] });
child.stdout.on("data", (bytes) => writeSync(1, bytes));
child.stderr.on("data", (bytes) => writeSync(2, bytes));
// Linux keeps only the lowest byte of an exit code, which is 0 for some crashes.
child.on("close", (code) => process.exit(code === null || code > 255 ? 255 : code));
