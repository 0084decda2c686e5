/**
 * Prints a file of clients/examples/ as one script, with the libraries in development mode, in which they warn. The second
 * argument is the folder with the built package of the SDK.
 */
import { join, resolve } from "node:path";
import { rolldown } from "rolldown";

const [file, folder] = process.argv.slice(2);
const bundle = await rolldown({
  input: join("clients/examples", file),
  platform: "browser",
  tsconfig: false,
  resolve: {
    modules: [folder, resolve("node_modules")],
    conditionNames: ["development", "browser", "import", "default"],
  },
  transform: { define: { "process.env.NODE_ENV": '"development"' } },
  logLevel: "silent",
});
const { output } = await bundle.generate({ format: "esm", codeSplitting: false });
process.stdout.write(output[0].code);
