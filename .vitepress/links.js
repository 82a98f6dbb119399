// @ts-check
/** Reads the links and headings of a Markdown file, by GitHub's rules. The site and the tests of the manual use this. */
import { existsSync, readFileSync } from "node:fs";
import { join, posix } from "node:path";

const FENCE = /^ *(?<fence>`{3,})[\s\S]*?^ *\k<fence>$/gm;

/** Code comes first among the alternatives, so that `list[0](x)` is not taken for a link. */
const CODE_OR_LINK = new RegExp(`${FENCE.source}|\`[^\`\\n]*\`|\\]\\((?<target>[^)\\s]+)\\)`, "gm");

/**
 * @typedef {object} Link
 * @property {string} path The linked file or folder, from the root of the repository.
 * @property {string} hash The anchor with its `#`, or the empty string.
 */

/**
 * Replaces the target of each link into the repository.
 * @param {string} text
 * @param {string} file The path of the text, from the root of the repository.
 * @param {(link: Link) => string} targetFor
 * @returns {string}
 */
export function withTargets(text, file, targetFor) {
  return text.replace(CODE_OR_LINK, (whole, _fence, target) => {
    if (target === undefined || /^[a-z]+:/.test(target)) return whole;
    const [relative, anchor] = target.split("#");
    const path = relative === "" ? file : posix.join(posix.dirname(file), relative).replace(/\/$/, "");
    return `](${targetFor({ path, hash: anchor === undefined ? "" : `#${anchor}` })})`;
  });
}

/**
 * Returns the links of a Markdown file that lead to no file, or to no heading.
 * @param {string} root
 * @param {string} file
 * @param {string} text
 * @returns {string[]}
 */
export function deadLinksOf(root, file, text = readText(root, file)) {
  /** @type {string[]} */
  const dead = [];
  withTargets(text, file, (link) => {
    if (!isAlive(root, link)) dead.push(link.path + link.hash);
    return "";
  });
  return dead;
}

/**
 * @param {string} root
 * @param {Link} link
 * @returns {boolean}
 */
function isAlive(root, { path, hash }) {
  if (path.startsWith("..") || !existsSync(join(root, path))) return false;
  if (hash === "") return true;
  if (!path.endsWith(".md")) return false;
  const headings = readText(root, path)
    .replace(FENCE, "")
    .matchAll(/^#+ (.*)$/gm);
  return [...headings].some(([, title]) => `#${anchorOf(title)}` === hash);
}

/**
 * @param {string} heading
 * @returns {string}
 */
export function anchorOf(heading) {
  return heading
    .toLowerCase()
    .replaceAll(/[^\w\- ]/g, "")
    .replaceAll(" ", "-");
}

/**
 * Reads a file without a byte order mark, and with Unix line ends.
 * @param {string} root
 * @param {string} file
 * @returns {string}
 */
export function readText(root, file) {
  return new TextDecoder().decode(readFileSync(join(root, file))).replaceAll("\r\n", "\n");
}
