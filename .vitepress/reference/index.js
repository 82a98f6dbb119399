// @ts-check
/** Generates the reference pages from the built package. They exist only on the site. */
import { actionBlocks } from "./action.js";
import { commandBlocks } from "./commands.js";
import { parameterBlocks } from "./parameters.js";
import { protocolBlocks } from "./protocol-page.js";
import { readProtocols } from "./protocols.js";
import { REFERENCE_TITLES } from "./titles.js";
import { configBlocks, exportBlocks, readExports } from "./types.js";

/**
 * Returns the Markdown of each page, by its path.
 * @returns {Promise<Map<string, string>>}
 */
export async function referencePages() {
  const exports = readExports();
  const { raft, zab } = readProtocols();
  return new Map([
    page("reference/commands.md", commandBlocks()),
    page("reference/configuration.md", configBlocks(exports)),
    page("reference/action.md", actionBlocks()),
    page("reference/parameters.md", await parameterBlocks((file) => !file.includes("/reports/"))),
    page("reference/variants.md", await parameterBlocks((file) => file.includes("/reports/"))),
    page("reference/raft.md", protocolBlocks(raft)),
    page("reference/zab.md", protocolBlocks(zab)),
    page("reference/exports.md", exportBlocks(exports)),
  ]);
}

/**
 * @param {keyof typeof REFERENCE_TITLES} path
 * @param {string[]} blocks
 * @returns {[string, string]}
 */
function page(path, blocks) {
  return [path, [`# ${REFERENCE_TITLES[path]}`, ...blocks].join("\n\n")];
}
