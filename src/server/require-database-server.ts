import { type Config, ConfigError } from "../config.js";
import { packageFile } from "../platform/package-root.js";
import { IS_WINDOWS } from "../platform/shell.js";

/** Throws `ConfigError` if the embedded database would be used in production or on Windows. */
export function requireDatabaseServer({ production, databaseUrl, meeting }: Config): void {
  if (databaseUrl !== null) return;
  if (production)
    throw new ConfigError(
      "DATABASE_URL is not set. Production needs a PostgreSQL server; the embedded database is only for the demo.",
    );
  if (!IS_WINDOWS) return;
  const [variable, name] = meeting ? ["MEETING_DATABASE_URL", "meeting"] : ["DATABASE_URL", "rotunda"];
  throw new ConfigError(
    [
      `${variable} is not set. On Windows, Rotunda needs an installed PostgreSQL.`,
      "  1. Install version 15 or newer from https://www.postgresql.org/download/windows/, and note its password.",
      `  2. Open its "SQL Shell" and type: CREATE DATABASE ${name};`,
      "  3. Type this in each Command Prompt that you use, with that password, then repeat your command:",
      `       set "${variable}=postgres://postgres:PASSWORD@127.0.0.1/${name}"`,
      ...(meeting ? [] : ['     For the demo, also type: set "DEMO=on"']),
      `See ${packageFile("docs/using/one-laptop.md")}.`,
    ].join("\n"),
  );
}
