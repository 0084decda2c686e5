import { createHash } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { compileMessageOrThrow } from "@lingui/message-utils/compileMessage";
import { inLanguage, LANGUAGES } from "./page.mjs";

const here = dirname(fileURLToPath(import.meta.url));

/**
 * Compiles the ICU messages of clients/web/messages/ at build time, so that the web app does not need a message
 * parser.
 */
function messages() {
  const compile = (part, language) => {
    const icu = Object.entries(JSON.parse(readFileSync(join(here, "messages", part, `${language}.json`), "utf8")));
    return JSON.stringify(Object.fromEntries(icu.map(([key, text]) => [key, compileMessageOrThrow(text)])));
  };
  const parts = readdirSync(join(here, "messages"), { withFileTypes: true }).filter((entry) => entry.isDirectory());
  const files = parts.flatMap(({ name }) => LANGUAGES.map((one) => [`${name}.${one}`, compile(name, one)]));
  const hash = createHash("sha256").update(files.join()).digest("base64url").slice(0, 8);
  return {
    name: "rotunda-messages",
    config: () => ({ define: { MESSAGES_HASH: JSON.stringify(hash) } }),
    generateBundle() {
      for (const [name, source] of files)
        this.emitFile({ type: "asset", fileName: `assets/messages.${name}-${hash}.json`, source });
    },
    configureServer({ middlewares }) {
      middlewares.use(({ url }, response, next) => {
        const [, part, language] = /^\/web\/assets\/messages\.(\w+)\.(\w+)-/.exec(url) ?? [];
        return part ? response.end(compile(part, language)) : next();
      });
    },
  };
}

/** Fills in the page for the development server. The build makes one page per language instead. */
const page = () => ({
  name: "rotunda-page",
  apply: "serve",
  transformIndexHtml(html, { originalUrl }) {
    const language = (originalUrl ?? "").split("/")[1];
    return inLanguage(html, LANGUAGES.includes(language) ? language : "en");
  },
});

/** Replaces the function with which Vite wraps each `import()`. Its own has no time limit and repeats nothing. */
const downloads = () => ({
  name: "rotunda-downloads",
  apply: "build",
  enforce: "pre",
  load: (id) =>
    id === "\0vite/preload-helper.js"
      ? `export { download as __vitePreload } from ${JSON.stringify(join(here, "src/api/downloads.ts"))};`
      : null,
});

/**
 * What the sign-in page imports is needed on every page, and what signed-in.tsx imports on every other one. In one file each,
 * it compresses better than in many small ones. The same holds for the small modules that the pages of a round table share.
 */
const codeSplitting = {
  groups: [
    { name: "shell", tags: ["$initial"], test: (id) => !/(main\.tsx|\.html|\.css)$/.test(id) },
    {
      name: "signed-in",
      test: /\/(signed-in|lazy-notices|parts\/(names|action|use-query|use-now|use-text-link|use-round-table-\w+|use-store|countdown|ballot\/majority-label))\.tsx?$/,
    },
    { name: "controls", test: /\/parts\/(problem|loading|use-draft|use-held|status-strip)\.tsx?$/ },
    {
      name: "matter",
      test: /\/(tally-bars|turnout|pieces|voting-order|change-of|text\/(focus|paragraphs)|event-subjects|speaking-time|decision-sentences|separated-lines|paragraph-line|use-straw-poll-id)\.tsx?$/,
    },
    {
      name: "dialogs",
      test: /\/(parts\/(dialog|reason-dialog|select|announcer|absent|use-polled-query)|generated\/private-drafts|lazy-table|amendment-words)\.tsx?$/,
    },
    { name: "language", test: /\/parts\/(language-choice|detect-language|written-in|topic-title)\.tsx?$/ },
    { name: "scenes", test: /\/hall\/(pagination|hall-languages|speaker-scene|subject|seats|figures)\.tsx$/ },
    // A group also takes what its modules import, so what other pages share with the chair must stand in an earlier group.
    {
      name: "chair",
      test: /\/(chair\/(round-table-context|undo|text-query|open-poll)|facilitator\/(vote-dialog|ballot-panel|use-go-to-item|lazy-dialogs)|step-button)\.tsx?$/,
    },
    { name: "seat", test: /\/delegation\/(viewer|ballot-query|place|use-report|asked-facts|use-fresh-result)\.ts$/ },
  ],
};

/**
 * The development server serves the web app at `/` and forwards API requests to a Rotunda server on port 4000. That
 * server rejects WebSockets from other origins, so the `origin` header is replaced.
 */
const API = "http://127.0.0.1:4000";
const server = {
  port: 4040,
  strictPort: true,
  proxy: {
    "/graphql": { target: API, ws: true, changeOrigin: true, headers: { origin: API } },
    "/files/": API,
    "/emblems/": API,
    "/slides/": API,
    "/text-files": API,
    "/personal-data.json": API,
    "/single-sign-on": API,
  },
};

/** Preact replaces React, which would add 58 KB to each page: docs/decisions/0024-preact.md. */
const PREACT = {
  "react-dom/client": "preact/compat/client",
  "react-dom": "preact/compat",
  "react/jsx-runtime": "preact/jsx-runtime",
  react: "preact/compat",
};

/** Configuration for build.mjs and for the development server (`npm run web`). */
export default ({ command }) => ({
  root: here,
  base: command === "build" ? "/web/" : "/",
  configFile: false,
  appType: "spa",
  plugins: [messages(), page(), downloads()],
  resolve: { alias: PREACT },
  oxc: { jsx: { runtime: "automatic" } },
  server,
  build: {
    outDir: join(here, "../../dist/web.vite"),
    emptyOutDir: true,
    target: ["chrome109", "firefox121", "safari16.4"],
    sourcemap: false,
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false, resolveDependencies: (file, all) => (all.length > 0 ? all : [file]) },
    reportCompressedSize: false,
    // Scripts list the names of hundreds of files, and hexadecimal hashes compress better.
    rolldownOptions: { output: { codeSplitting, hashCharacters: "hex" } },
  },
});
