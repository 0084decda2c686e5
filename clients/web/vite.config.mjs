import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { inLanguage, LANGUAGES } from "./page.mjs";
import { splitMessages } from "./split-messages.mjs";
import { codeSplitting } from "./split-scripts.mjs";

const here = dirname(fileURLToPath(import.meta.url));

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
      ? `export { importWithMessages as __vitePreload } from ${JSON.stringify(join(here, "src/messages/import-with-messages.ts"))};`
      : null,
});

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
    "/docs/": API,
    "/files/": API,
    "/emblems/": API,
    "/slides/": API,
    "/text-files": API,
    "/personal-data.json": API,
    "/single-sign-on": API,
  },
};

/** Preact replaces React, which would add 58 KB to each page: docs/decisions/0016-web-app.md. */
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
  plugins: [splitMessages(), page(), downloads()],
  resolve: { alias: PREACT },
  oxc: { jsx: { runtime: "automatic" } },
  server,
  build: {
    outDir: join(here, "../../dist/web.vite"),
    emptyOutDir: true,
    target: ["chrome109", "firefox121", "safari16.4"],
    sourcemap: false,
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
    reportCompressedSize: false,
    rolldownOptions: { output: { codeSplitting } },
  },
});
