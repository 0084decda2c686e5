import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "@jest/globals";
import ts from "typescript";
import { packageRoot } from "../../src/platform/package-root.js";

const root = packageRoot();
const read = (path: string): string => readFileSync(join(root, path), "utf8");
const README = read("clients/sdk/README.md");
const files = readdirSync(join(root, "clients/sdk")).filter((file) => file.endsWith(".ts"));

describe("clients/sdk/README.md", () => {
  const shown = [...README.matchAll(/^<!-- (\S+) -->\n\n```ts\n([\s\S]*?)^```$/gm)].map(([, path, code]) => [
    path!,
    code!,
  ]);

  it("has one complete example for each client", () => {
    expect(shown.map(([path]) => path)).toEqual(
      ["app", "graphql-ws", "apollo", "urql"].map((name) => `test/client/examples/${name}.ts`),
    );
  });

  it.each(shown)("quotes %s exactly", (path, code) => {
    expect(code).toBe(read(path).replace(/"(\.\.\/)+clients\/sdk\/([\w-]+)\.js"/g, '"rotunda-sdk/$2"'));
  });

  it("lists all files", () => {
    expect(files.filter((file) => !README.includes(`\`${file}\``))).toEqual([]);
  });

  it("explains each state and each end reason", () => {
    const types = read("clients/sdk/types.ts");
    const names = ["LiveState", "EndReason"].flatMap((type) => {
      const [, union] = new RegExp(`export type ${type} =([^;]*);`).exec(types)!;
      return [...union!.matchAll(/"([^"]+)"/g)].map(([, name]) => name!);
    });
    expect(names.length).toBe(12);
    expect(names.filter((name) => !README.includes(`| \`${name}\` |`))).toEqual([]);
  });
});

describe("the folder clients/sdk/", () => {
  it("can be copied: it imports no file from outside, and packages only where the README says so", () => {
    const imports = files.flatMap((file) =>
      [...read(`clients/sdk/${file}`).matchAll(/^(?:import|export) (type )?.*? ?from "([^"]+)";$/gms)].map(
        ([, type, from]) => `${type ?? ""}${from}`,
      ),
    );
    expect(imports.length).toBeGreaterThan(15);
    expect(imports.filter((from) => !/^(type )?\.\/[\w-]+\.js$/.test(from) && !from.startsWith("type "))).toEqual([
      "graphql",
      "graphql",
      "graphql-ws",
    ]);
    expect(imports.filter((from) => from.includes("../"))).toEqual([]);
  });

  it("compiles for a browser with the strictest settings and without the types of Node.js", () => {
    const program = ts.createProgram(
      files.map((file) => join(root, "clients/sdk", file)),
      {
        target: ts.ScriptTarget.ES2022,
        module: ts.ModuleKind.ESNext,
        lib: ["lib.es2022.d.ts", "lib.dom.d.ts"],
        moduleResolution: ts.ModuleResolutionKind.Bundler,
        types: [],
        skipLibCheck: true,
        noEmit: true,
        strict: true,
        noUncheckedIndexedAccess: true,
        exactOptionalPropertyTypes: true,
        isolatedModules: true,
        noImplicitOverride: true,
        noPropertyAccessFromIndexSignature: true,
        verbatimModuleSyntax: true,
      },
    );
    const errors = ts.getPreEmitDiagnostics(program).map(({ file, messageText }) => {
      return `${file?.fileName}: ${ts.flattenDiagnosticMessageText(messageText, "\n")}`;
    });
    expect(errors).toEqual([]);
  }, 60_000);
});
