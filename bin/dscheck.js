#!/usr/bin/env node
// Imports dscheck only where it can run: an old Node.js would end with an error in one of the packages.
const entry = new URL("../dist/cli/start.js", import.meta.url);

// The versions of "engines" in package.json.
if (Number.parseInt(process.versions.node, 10) < 26) {
  refuse(`requires Node.js 26 or later; found ${process.versions.node}`);
} else if (process.versions.pnp !== undefined) {
  refuse("Yarn Plug'n'Play is not supported; run yarn config set nodeLinker node-modules, then yarn install");
} else if (exists(entry)) {
  const { start } = await import(entry.href);
  await start(process.argv.slice(2));
} else if (exists(new URL("../src/", import.meta.url))) {
  refuse("the package is not built; run npm ci in the dscheck directory");
} else {
  // npm builds a package that it installs from git, unless scripts are disabled.
  refuse(
    "the package was installed without being built; uninstall it, then install it with --ignore-scripts=false",
  );
}

/**
 * An `import` of node:fs would also load all its lazy parts.
 * @param {URL} url
 */
function exists(url) {
  return process.getBuiltinModule("node:fs").existsSync(url);
}

/** @param {string} why */
function refuse(why) {
  process.stderr.write(`dscheck: ${why}\n`);
  process.exitCode = 153;
}
