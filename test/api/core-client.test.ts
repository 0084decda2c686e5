import { execFile } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { preset } from "@graphql-codegen/client-preset";
import { codegen } from "@graphql-codegen/core";
import { afterAll, expect, it } from "@jest/globals";
import { buildSchema, parse, validate } from "graphql";
import { useServer } from "../support/server.js";

const server = useServer();
const run = promisify(execFile);
const FIXTURE = "test/support/core-client";

// Inside of the project, so that TypeScript and Node find the packages.
const directory = mkdtempSync(join(process.cwd(), "dist/core-client-"));
afterAll(() => rmSync(directory, { recursive: true, force: true }));

it("a client generated from /core.graphql plays the main job, from a new conference to the return", async () => {
  await generateClient(await (await fetch(new URL("/core.graphql", server.url))).text());
  writeFileSync(join(directory, "play.ts"), readFileSync(`${FIXTURE}/play.ts.txt`));
  const compilerOptions = { strict: true, skipLibCheck: true, module: "NodeNext", target: "ES2023", types: ["node"] };
  writeFileSync(join(directory, "tsconfig.json"), JSON.stringify({ compilerOptions, files: ["play.ts"] }));
  const compiled = await run(process.execPath, ["node_modules/typescript-7/bin/tsc", "-p", directory]).catch(
    (error) => error,
  );
  expect([compiled.stdout, compiled.code]).toEqual(["", undefined]);

  const { token } = await server.administrator();
  const { stdout } = await run(process.execPath, [join(directory, "play.js"), server.url, token], { timeout: 60_000 });
  expect(stdout.trim().split("\n")).toEqual([
    "Kenya is at Plenary",
    "Kenya is at Africa",
    "Kenya reads: Zambia can host the first course.",
    "Kenya voted FOR",
    "Kenya sees 2 for and 0 against",
    "Kenya sees that Joint training is ADOPTED",
    "Kenya is at Plenary",
  ]);
}, 120_000);

async function generateClient(schemaText: string): Promise<void> {
  const operations = readFileSync(`${FIXTURE}/operations.graphql`, "utf8");
  const schemaAst = buildSchema(schemaText);
  expect(validate(schemaAst, parse(operations))).toEqual([]);
  const files = await preset.buildGeneratesSection({
    baseOutputDir: `${directory}/gql/`,
    schema: parse(schemaText),
    schemaAst,
    documents: [{ location: "operations.graphql", document: parse(operations), rawSDL: operations }],
    config: { scalars: { Date: "string", DateTime: "string" }, documentMode: "string", useTypeImports: true },
    presetConfig: { fragmentMasking: false },
    plugins: [],
    pluginMap: {},
  });
  for (const file of files) {
    mkdirSync(dirname(file.filename), { recursive: true });
    writeFileSync(file.filename, await codegen(file));
  }
}
