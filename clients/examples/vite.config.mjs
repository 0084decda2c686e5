import { join } from "node:path";

/** `npm run example`. The alias stands for installing the package, which `clients/sdk/build.mjs` has built. */
export default {
  root: join(import.meta.dirname, "app"),
  resolve: { alias: { "rotunda-sdk": join(import.meta.dirname, "../../dist/sdk") } },
  oxc: { jsx: { runtime: "automatic", importSource: "preact" } },
  server: { host: "127.0.0.1", port: 4050 },
};
