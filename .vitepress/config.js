/** The configuration of VitePress. build.js writes its input to the folder `input`. */
import { fileURLToPath } from "node:url";
import { defineConfig } from "vitepress";
import { anchorOf } from "./links.js";
import { sidebarOf } from "./sidebar.js";

/** Source pages are static files, which the router of VitePress does not know. It ignores a link that has a target. */
function linkSourcePages(markdown) {
  const render = markdown.renderer.rules.link_open;
  markdown.renderer.rules.link_open = (tokens, at, ...rest) => {
    if (/^\.\/.*\.html$/.test(tokens[at].attrGet("href"))) tokens[at].attrSet("target", "_self");
    return render(tokens, at, ...rest);
  };
}

export default defineConfig({
  title: "dscheck",
  description: "A model checker for consensus protocols such as Raft and Zab",
  srcDir: ".vitepress/input",
  base: process.env.DSCHECK_SITE_BASE ?? "/",
  // Without an icon, browsers request one that does not exist.
  head: [["link", { rel: "icon", href: "data:," }]],
  // The search index is one large chunk, which loads only when the search opens.
  vite: { build: { chunkSizeWarningLimit: 2000 } },
  markdown: {
    anchor: { slugify: anchorOf },
    // This extension would swallow text such as {n1, n2}.
    attrs: { disable: true },
    config: linkSourcePages,
  },
  themeConfig: {
    search: { provider: "local", options: { detailedView: true } },
    nav: [
      { text: "Manual", link: "/docs/" },
      { text: "Reference", link: "/docs/language/REFERENCE" },
      { text: "Specs", link: "/specs/" },
      { text: "Architecture", link: "/ARCHITECTURE" },
      { text: "Changelog", link: "/CHANGELOG" },
      { text: "Contributing", link: "/CONTRIBUTING" },
    ],
    sidebar: sidebarOf(fileURLToPath(new URL("..", import.meta.url))),
    outline: [2, 3],
  },
});
