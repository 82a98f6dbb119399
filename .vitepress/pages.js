// @ts-check
/**
 * Collects the pages of the site: README.md, the generated pages, and everything that their links reach, such as specs and
 * examples. A folder's page is its README, or a list of its files.
 */
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join, posix } from "node:path";
import { deadLinksOf, readText, withTargets } from "./links.js";

/** Old entries, and the parameters that all variants share, would crowd the manual out of the search results. */
const UNSEARCHED = ["CHANGELOG.md", "reference/variants.md"];

const IMAGE = /\.(?:png|svg)$/;

/** A folder's page lists only these kinds of file, because a folder may also hold the output of a build. */
const LISTED = /\.(?:c|cfg|go|java|json|m?js|md|py|rs|sh|tla|toml|ts|xml|ya?ml)$/;

/**
 * @typedef {object} Site
 * @property {Map<string, string | Uint8Array>} files The input of VitePress, by path.
 * @property {Map<string, string>} sources The texts to highlight, by path. Links lead to that path with `.html`.
 * @property {string[]} deadLinks One message for each.
 */

/**
 * @param {string} root
 * @param {ReadonlyMap<string, string>} generated The Markdown of pages that have no file, by path.
 * @returns {Site}
 */
export function siteOf(root, generated = new Map()) {
  /** @type {Site} */
  const site = { files: new Map(), sources: new Map(), deadLinks: [] };
  // The loop also visits the paths that it adds.
  const reached = new Set(["README.md", ...generated.keys()]);
  for (const path of reached) {
    if (!generated.has(path) && !existsSync(join(root, path))) continue;
    const address = addressOf(root, path);
    if (!address.endsWith(".md")) {
      addFile(site, address, readFileSync(join(root, path)));
      continue;
    }
    const text = generated.get(path) ?? (isFolder(root, path) ? listingOf(root, path) : readText(root, path));
    if (path.endsWith(".md"))
      site.deadLinks.push(
        ...deadLinksOf(root, path, text).map((link) => `${path}: the link to ${link} is dead`),
      );
    const page = withTargets(text, path, (link) => {
      const readme = posix.join(link.path, "README.md");
      const target = existsSync(join(root, readme)) ? readme : link.path;
      reached.add(target);
      return linkTo(addressOf(root, target), address) + link.hash;
    });
    site.files.set(address, forVitePress(page, path));
  }
  return site;
}

/**
 * Adds an image or a source file. VitePress bundles the images of a page, and copies the folder `public`.
 * @param {Site} site
 * @param {string} address
 * @param {Uint8Array} content
 */
function addFile({ files, sources }, address, content) {
  if (IMAGE.test(address)) {
    files.set(address, content);
    return;
  }
  const path = address.replace(/\.html$/, "");
  files.set(`public/${path}.txt`, content);
  sources.set(path, new TextDecoder().decode(content));
}

/**
 * @param {string} page
 * @param {string} path
 * @returns {string}
 */
function forVitePress(page, path) {
  const options = UNSEARCHED.includes(path) ? "---\nsearch: false\n---\n\n" : "";
  const withFileNames = page.replaceAll(/^(```\w+) file=(\S+)$/gm, "**$2**\n\n$1");
  // Without v-pre, Vue would read `{{` in the text as a template.
  return `${options}::: v-pre\n\n${withFileNames}\n\n:::\n`;
}

/**
 * Returns the path in the site.
 * @param {string} root
 * @param {string} path
 * @returns {string}
 */
function addressOf(root, path) {
  // VitePress and most servers hide a folder such as .github.
  const visible = path.replace(/^\./, "");
  if (isFolder(root, path)) return `${visible}/index.md`;
  if (path.endsWith(".md")) return visible.replace(/README\.md$/, "index.md");
  return IMAGE.test(path) ? visible : `${visible}.html`;
}

/**
 * Returns a relative link, so that the site works below any path.
 * @param {string} address
 * @param {string} page
 * @returns {string}
 */
function linkTo(address, page) {
  return `./${posix.relative(posix.dirname(`/${page}`), `/${address}`)}`;
}

/**
 * @param {string} root
 * @param {string} path
 * @returns {boolean}
 */
function isFolder(root, path) {
  return statSync(join(root, path), { throwIfNoEntry: false })?.isDirectory() ?? false;
}

/**
 * @param {string} root
 * @param {string} folder
 * @returns {string}
 */
function listingOf(root, folder) {
  const items = readdirSync(join(root, folder))
    .filter((name) => LISTED.test(name))
    .map((name) => `- [${name}](${posix.basename(folder)}/${name})`);
  return [`# ${folder}`, "", ...items].join("\n");
}
