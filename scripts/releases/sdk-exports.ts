import { readdirSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join, posix } from "node:path";
import type TypeScript from "typescript";

// An import would first scan the whole compiler for the names of its exports, which takes longer than the rest.
const ts = createRequire(import.meta.url)("typescript") as typeof TypeScript;

/** For each entry point, such as `rotunda-sdk/live`, its exports, such as `value resume` and `type LiveOptions`. */
export type SdkExports = Readonly<Record<string, readonly string[]>>;

interface Manifest {
  readonly name: string;
  readonly exports: Readonly<Record<string, string | { readonly default?: string } | null>>;
}

/**
 * Reads what programs can import from the sources of the SDK in `folder`. The entry points that are generated from the
 * schema have no sources. Their lists are empty, because the schema is compared anyway.
 */
export function sdkExportsIn(folder: string): SdkExports {
  const manifest = JSON.parse(readFileSync(join(folder, "package.json"), "utf8")) as Manifest;
  const files = readdirSync(folder).filter((file) => file.endsWith(".ts"));
  const sources = new Map(files.sort().map((file) => [file.replace(/(\.d)?\.ts$/, ""), join(folder, file)]));
  // Names need neither the standard library nor other packages.
  const program = ts.createProgram([...sources.values()], { noLib: true, noResolve: true, types: [] });
  const entryPoints = Object.entries(manifest.exports).flatMap(([path, target]): [string, string[]][] => {
    if (target === null) return [];
    const output = typeof target === "string" ? target : (target.default ?? "");
    // An exact path takes precedence over a pattern.
    const matches = [...sources.keys()].filter((name) => !(path.replace("*", name) in manifest.exports));
    return (path.includes("*") ? matches : [""]).map((name) => {
      const source = sources.get(output.replace("*", name).replace(/^\.\/|\.js$/g, ""));
      return [posix.join(manifest.name, path.replace("*", name)), source ? exportsOf(program, source) : []];
    });
  });
  return Object.fromEntries(entryPoints);
}

/** A class is both a value and a type. After `export type`, it is only a type. */
function exportsOf(program: TypeScript.Program, source: string): string[] {
  const checker = program.getTypeChecker();
  const module = checker.getSymbolAtLocation(program.getSourceFile(source)!);
  if (!module) return [];
  const names = checker.getExportsOfModule(module).flatMap((symbol) => {
    const { flags } = symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol;
    return [
      ...(checker.getPropertyOfType(checker.getTypeOfSymbol(module), symbol.name) ? [`value ${symbol.name}`] : []),
      ...(flags & ts.SymbolFlags.Type ? [`type ${symbol.name}`] : []),
    ];
  });
  return names.sort();
}

/** Returns a sentence for each import that no longer works. */
export function removedExports(released: SdkExports, current: SdkExports): string[] {
  return Object.entries(released).flatMap(([entryPoint, names]) => {
    const present = current[entryPoint];
    if (!present) return [`The entry point \`${entryPoint}\` was removed.`];
    const missing = names.filter((name) => !present.includes(name));
    return missing.map((name) => `\`${entryPoint}\` no longer exports the ${name}.`);
  });
}
