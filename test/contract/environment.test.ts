import { afterAll, describe, expect, it } from "@jest/globals";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { ConfigError, readConfig } from "../../src/config.js";
import { packageRoot } from "../../src/platform/package-root.js";

/** Returns the variables of .env.example with their defaults; null if the line is commented out. */
function documentedVariables(): Map<string, string | null> {
  const lines = readFileSync(join(packageRoot(), ".env.example"), "utf8").split("\n");
  const found = lines.flatMap((line) => {
    const [, comment, name, value] = /^(# )?([A-Z][A-Z_]+)=(.*)$/.exec(line) ?? [];
    return name === undefined ? [] : [[name, comment ? null : value!] as const];
  });
  return new Map(found);
}

/** Returns the variables in src/config.ts. It reads the source, because the schema is not exported. */
function knownVariables(): string[] {
  const source = readFileSync(join(packageRoot(), "src/config.ts"), "utf8");
  const [, body] = /const Environment = z\.object\(\{\n([\s\S]*?)\n\}\);/.exec(source) ?? [];
  return [...(body ?? "").matchAll(/^ {2}([A-Z][A-Z_]+):/gm)].map(([, name]) => name!);
}

/** Returns the error message for a configuration, or an empty string if it is valid. */
function errorFor(environment: Record<string, string>): string {
  try {
    readConfig(environment);
    return "";
  } catch (error) {
    expect(error).toBeInstanceOf(ConfigError);
    return (error as Error).message;
  }
}

describe(".env.example", () => {
  it("lists exactly the variables of the configuration, in the same order", () => {
    expect(knownVariables().length).toBeGreaterThan(10);
    expect([...documentedVariables().keys()]).toEqual(knownVariables());
  });

  it("shows the actual defaults", () => {
    const defaults = Object.fromEntries([...documentedVariables()].filter(([, value]) => value !== null)) as Record<
      string,
      string
    >;
    expect(readConfig(defaults)).toEqual(readConfig({}));
    for (const name of Object.keys(defaults).filter((one) => defaults[one] !== "")) {
      // An unused variable would pass the check above, so an invalid value must have an effect.
      expect([name, errorFor({ [name]: "\u0000 nonsense" }) || readConfig({ [name]: "\u0000 nonsense" })]).not.toEqual([
        name,
        readConfig({}),
      ]);
    }
  });

  it("explains each variable in the lines above it", () => {
    const text = readFileSync(join(packageRoot(), ".env.example"), "utf8");
    for (const name of documentedVariables().keys())
      expect(text).toMatch(new RegExp(`\\n# [A-Za-z].{20,}\\.\\n(# )?${name}=`));
  });
});

describe("the configuration", () => {
  it("reports all problems at once, with their variables", () => {
    const message = errorFor({ PORT: "seventy", DATABASE_URL: "mysql://db/rotunda", DEMO: "maybe", MAX_SOCKETS: "0" });
    const named = [...message.matchAll(/^ {2}([A-Z_]+): \S/gm)].map(([, name]) => name);
    expect(named.sort()).toEqual(["DATABASE_URL", "DEMO", "MAX_SOCKETS", "PORT"]);
    expect(message).toContain(".env.example");
  });

  it("treats an empty value as not set", () => {
    const empty = Object.fromEntries(knownVariables().map((name) => [name, ""]));
    expect(readConfig(empty)).toEqual(readConfig({}));
  });

  it.each([
    { NODE_ENV: "production" },
    { HOST: "0.0.0.0" },
    { HOST: "192.0.2.7" },
    { HOST: "::" },
    { TRUST_PROXY: "on" },
    { PUBLIC_URL: "https://rotunda.example.org" },
  ])("rejects DEMO=on with %j, and switches the tools off", (where) => {
    expect(errorFor({ DEMO: "on", ...where } as Record<string, string>)).toMatch(/DEMO: must not be on/);
    const tools = { playground: false, introspection: false, metrics: false };
    expect(readConfig(where as unknown as Record<string, string>)).toMatchObject({ isLocal: false, ...tools });
  });

  it.each(["127.0.0.1", "localhost", "::1", "127.8.8.8"])("allows DEMO=on on the loopback address %s", (HOST) => {
    expect(readConfig({ DEMO: "on", HOST })).toMatchObject({ demo: "on", host: HOST });
  });

  it("lets variables switch playground and introspection", () => {
    expect(readConfig({ INTROSPECTION: "off" }).introspection).toBe(false);
    const production = { NODE_ENV: "production", PLAYGROUND: "on", INTROSPECTION: "on" };
    expect(readConfig(production)).toMatchObject({ playground: true, introspection: true });
  });

  it("shows the request log by default only in production", () => {
    const environments = [{}, { NODE_ENV: "production" }, { NODE_ENV: "production", LOG_LEVEL: "warn" }];
    expect(environments.map((one) => readConfig(one).logLevel)).toEqual(["warn", "info", "warn"]);
  });

  it("accepts only complete and secure settings for single sign-on", () => {
    const valid = {
      OIDC_ISSUER: "https://login.example.org",
      OIDC_CLIENT_ID: "rotunda",
      OIDC_CLIENT_SECRET: "secret",
      OIDC_REDIRECT_URI: "https://rotunda.example.org",
    };
    expect(readConfig({}).identityProvider).toBeNull();
    expect(readConfig(valid).identityProvider).toMatchObject({
      name: "login.example.org",
      redirectUri: "https://rotunda.example.org/",
    });
    for (const [name, value] of [
      ["OIDC_CLIENT_SECRET", ""],
      ["OIDC_ISSUER", "login.example.org"],
      ["OIDC_ISSUER", "http://login.example.org"],
      ["OIDC_ISSUER", "https://login.example.org/.well-known/openid-configuration"],
      ["OIDC_REDIRECT_URI", "http://rotunda.example.org/"],
      ["OIDC_REDIRECT_URI", "https://rotunda.example.org/callback"],
    ] as const)
      expect(errorFor({ ...valid, [name]: value })).toContain(name);
  });

  it("stores the keys in the data directory unless KEY_DIR is set", () => {
    expect(readConfig({ DATA_DIR: "somewhere" }).keyDir).toBe(resolve("somewhere/keys"));
    expect(readConfig({ DATA_DIR: "somewhere", KEY_DIR: "elsewhere" }).keyDir).toBe(resolve("elsewhere"));
  });
});

describe("a secret in a file", () => {
  const folder = mkdtempSync(join(tmpdir(), "rotunda-secrets-"));
  afterAll(() => rmSync(folder, { recursive: true }));
  const file = (name: string, content: string): string => {
    writeFileSync(join(folder, name), content, { mode: 0o440 });
    return join(folder, name);
  };

  it("has the same effect as the variable, without the line break at its end", () => {
    const secrets = {
      DATABASE_URL: "postgres://rotunda:word@db/rotunda",
      REDIS_URL: "redis://:word@redis",
      METRICS_TOKEN: "sixteen or more characters",
      OIDC_CLIENT_SECRET: "word",
    };
    const others = { OIDC_ISSUER: "https://a.example", OIDC_CLIENT_ID: "a", OIDC_REDIRECT_URI: "https://b.example" };
    const files = Object.entries(secrets).map(([name, secret]) => [`${name}_FILE`, file(name, `${secret}\r\n`)]);
    expect(readConfig({ ...others, ...Object.fromEntries(files) })).toEqual(readConfig({ ...others, ...secrets }));
  });

  it("is refused if it is missing, empty, invalid or also set directly, and is never quoted", () => {
    const message = errorFor({
      DATABASE_URL_FILE: "postgres://rotunda:hidden@db/rotunda",
      REDIS_URL_FILE: file("invalid", "hidden"),
      METRICS_TOKEN_FILE: file("empty", "\n"),
      OIDC_CLIENT_SECRET: "hidden",
      OIDC_CLIENT_SECRET_FILE: file("second", "hidden"),
    });
    expect(message).toContain("DATABASE_URL_FILE: names a file that does not exist");
    expect(message).toContain("REDIS_URL: must be a URL");
    expect(message).toContain("METRICS_TOKEN_FILE: names an empty file");
    expect(message).toContain("OIDC_CLIENT_SECRET_FILE: cannot be set together with OIDC_CLIENT_SECRET");
    expect(message).not.toContain("hidden");
  });
});
