import { readFileSync } from "node:fs";

/** Each of these can also be read from the file that NAME_FILE names. */
export const SECRET_NAMES = [
  "DATABASE_URL",
  "REDIS_URL",
  "METRICS_TOKEN",
  "OIDC_CLIENT_SECRET",
  "SMTP_URL",
  "SMTP_OAUTH_CLIENT_SECRET",
  "SMTP_OAUTH_REFRESH_TOKEN",
  "TRANSLATION_KEY",
] as const;

/** Adds the contents of the files to `given`. The problems never quote a file, because it contains a secret. */
export function readSecretFiles(given: NodeJS.ProcessEnv): { variable: string; message: string }[] {
  return SECRET_NAMES.flatMap((name) => {
    const variable = `${name}_FILE`;
    const path = given[variable];
    if (path === undefined) return [];
    if (given[name] !== undefined) return [{ variable, message: `cannot be set together with ${name}` }];
    try {
      const secret = readFileSync(path, "utf8").trim();
      if (secret === "") return [{ variable, message: "names an empty file" }];
      given[name] = secret;
      return [];
    } catch (error) {
      // Not even the path is shown: it may be the secret itself, set in the wrong variable.
      const { code } = error as NodeJS.ErrnoException;
      const reason = code === "ENOENT" ? "does not exist" : `this user cannot read (${code})`;
      return [{ variable, message: `names a file that ${reason}` }];
    }
  });
}
