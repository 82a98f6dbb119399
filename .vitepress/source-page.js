/**
 * Shows a source file as a static page. VitePress would need minutes to highlight and compile hundreds of such pages;
 * highlight.js needs seconds.
 */
import { readFileSync } from "node:fs";
import { posix } from "node:path";
import highlighter from "highlight.js";

const themeOf = (name) =>
  readFileSync(new URL(import.meta.resolve(`highlight.js/styles/${name}.min.css`)), "utf8");

const STYLE = `
:root { color-scheme: light dark; }
body { margin: 0 auto; padding: 24px; max-width: 1120px; font: 16px system-ui, sans-serif; }
header { display: flex; flex-wrap: wrap; gap: 24px; }
h1 { flex: 1; margin: 0; font-size: inherit; }
pre { font: 14px / 1.5 ui-monospace, monospace; white-space: pre-wrap; overflow-wrap: anywhere; }
${themeOf("github")}
@media (prefers-color-scheme: dark) { ${themeOf("github-dark")} }`;

/** Returns HTML in which all of `text` is escaped. */
function highlighted(text, extension = "txt") {
  const language = highlighter.getLanguage(extension) === undefined ? "txt" : extension;
  return highlighter.highlight(text, { language, ignoreIllegals: true }).value;
}

/** `path` is the file's path in the site. The unchanged file is at that path with `.txt`. */
export function sourcePage(path, text) {
  const title = highlighted(path);
  const home = posix.relative(posix.dirname(`/${path}`), "/docs/index.html");
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<link rel="icon" href="data:,">
<title>${title} | dscheck</title>
<style>${STYLE}</style>
<body class="hljs">
<header>
<h1>${title}</h1>
<a href="${encodeURIComponent(posix.basename(path))}.txt">Plain text</a>
<a href="${home}">Manual</a>
</header>
<pre>${highlighted(text, posix.extname(path).slice(1))}</pre>
</body>
</html>
`;
}
