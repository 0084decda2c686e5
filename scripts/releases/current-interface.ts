import "reflect-metadata";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Command, Option } from "commander";
import { buildSchema, printSchema } from "graphql";
import { z } from "zod";
import { OPTIONS as REHEARSE_OPTIONS } from "../../clients/rehearsal/options.js";
import { Environment } from "../../src/config.js";
import { DEMO_PATH } from "../../src/platform/http/playground.js";
import { MANUAL_PATH } from "../../src/platform/http/manual/contents.js";
import { REFERENCE_PATH } from "../../src/platform/http/reference.js";
import { FIXED_PATHS } from "../../src/platform/http/request-handler.js";
import { packageRoot } from "../../src/platform/package-root.js";
import type { Infrastructure } from "../../src/server/infrastructure.js";
import { buildRotundaSchema } from "../../src/server/schema.js";
import { createServices } from "../../src/server/services.js";
import { program } from "../../src/cli/program.js";
import type { PublicInterface, Version } from "./breaking-changes.js";

/** Files that the documentation tells people to run with `node`. */
const ENTRY_FILES = ["dist/src/main.js", "scripts/rotunda.mjs"];
/** The npm scripts that the promise does not cover: hooks, which only npm runs, and benchmarks. */
const NOT_PROMISED = /^(pre(pare|pack|test|rehearse|bench|measure-)|bench|measure-)/;

/** Reads what programs and people can use from the code itself, so that no rename can go unnoticed. */
export function currentInterface(): Version {
  // Without a database. With an identity provider, the routes of single sign-on exist too.
  const services = createServices({ identityProvider: { settings: {} } } as Infrastructure, () => undefined, null);
  const schema = buildRotundaSchema(services.resolvers);
  const routes = services.routes({ schema, contextOf: () => undefined as never });
  const commands = commandsBelow(program);
  const options = commands.flatMap(({ command }) => command.options);
  const names: PublicInterface = {
    programs: programs(),
    commands: [...commands.flatMap(usesOf), ...usesOfRehearse()],
    required: commands.flatMap(requirementsOf),
    variables: [...variables(), ...options.flatMap(({ envVar }) => envVar ?? [])],
    routes: [
      ...FIXED_PATHS,
      DEMO_PATH,
      MANUAL_PATH,
      REFERENCE_PATH,
      ...routes.map(({ method, template }) => `${method} ${template}`),
      ...pages(),
    ],
  };
  // As text, like the schemas of the releases: in the code, enums have other values than their names.
  return { schema: buildSchema(printSchema(schema)), names };
}

function programs(): string[] {
  const { bin, scripts } = JSON.parse(read("package.json")) as Record<"bin" | "scripts", Record<string, string>>;
  const typed = Object.keys(scripts).filter((name) => !NOT_PROMISED.test(name));
  const files = ENTRY_FILES.filter((path) => existsSync(join(packageRoot(), path)));
  return [...Object.keys(bin), ...typed.map((name) => `npm run ${name}`), ...files.map((path) => `node ${path}`)];
}

interface NamedCommand {
  /** The words that select it, such as `admin list`. */
  readonly words: string;
  readonly command: Command;
}

/** A command appears once for each of its names. */
function commandsBelow(parent: Command, prefix = ""): NamedCommand[] {
  return parent.commands.flatMap((command) =>
    [command.name(), ...command.aliases()].flatMap((name) => [
      { words: `${prefix}${name}`, command },
      ...commandsBelow(command, `${prefix}${name} `),
    ]),
  );
}

function usesOf({ words, command }: NamedCommand): string[] {
  const positions = command.registeredArguments.map((_, index) => `<argument ${index + 1}>`);
  const choices = command.options.flatMap(({ long, argChoices = [] }) => argChoices.map((one) => `${long} ${one}`));
  return [words, ...[...positions, ...command.options.flatMap(flagsOf), ...choices].map((use) => `${words} ${use}`)];
}

function requirementsOf({ words, command }: NamedCommand): string[] {
  const positions = command.registeredArguments.flatMap(({ required }, index) =>
    required ? [`<argument ${index + 1}>`] : [],
  );
  const flags = command.options.filter(({ mandatory }) => mandatory).flatMap(flagsOf);
  return [...positions, ...flags].map((use) => `${words} ${use}`);
}

function flagsOf({ long, short, required }: Option): string[] {
  return [long, short].flatMap((flag) => (flag ? [required ? `${flag} <value>` : flag] : []));
}

function usesOfRehearse(): string[] {
  const flags = Object.entries(REHEARSE_OPTIONS).map(
    ([name, { type }]) => `--${name}${type === "string" ? " <value>" : ""}`,
  );
  return ["rehearse", ...flags.map((flag) => `rehearse ${flag}`)];
}

/** Returns each name, and `NAME=value` for each value if there is a fixed list of them. */
function variables(): string[] {
  const { properties = {} } = z.toJSONSchema(Environment, { io: "input" });
  const names = Object.keys(properties).map((name) => [name, name] as const);
  return names.flatMap(([name, current]) => {
    const property = properties[current];
    if (typeof property !== "object") return [];
    return [name, ...(property.enum ?? []).map((value) => `${name}=${String(value)}`)];
  });
}

/** Returns the pages of the web app, to which people keep links. Only its source knows them. */
function pages(): string[] {
  const paths = [...read("clients/web/src/signed-in.tsx").matchAll(/<Route path="([^"]+)"/g)].map(([, path]) => path!);
  return paths.map((path) => `GET /{language}${path.replace(/\/(\*\?)?$/, "").replaceAll(/:(\w+)/g, "{$1}")}`);
}

function read(path: string): string {
  return readFileSync(join(packageRoot(), path), "utf8");
}
