import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { diffChars } from "diff";
import { type Config, VARIABLE_NAMES } from "../../config.js";
import { PDF_FONTS, PDF_MISSING } from "../../domain/documents/available-files.js";
import { isClone, packageFile, packageRoot } from "../../platform/package-root.js";
import { isPrivateFile, privacyRemedy } from "../../platform/sealing/private-files.js";
import { SECRET_NAMES } from "../../secret-variables.js";
import { error, type Findings, warning } from "./finding.js";
import { checkNodeVersion } from "./node-version.js";

export function* checkInstallation({ web, maxSockets }: Config): Findings {
  yield checkNodeVersion(process.versions.node, new Date());
  if (web && !existsSync(join(packageRoot(), "dist/clients/web"))) {
    const remedy = isClone() ? `Run \`npm run build\` in ${packageRoot()}` : "Install Rotunda again";
    yield error("WEB", `The web app was not built. ${remedy}, or set WEB=off.`);
  }
  if (!PDF_FONTS) yield warning("installation", `${PDF_MISSING} See ${packageFile("docs/reference/formats.md")}.`);
  const limits = existsSync("/proc/self/limits") ? readFileSync("/proc/self/limits", "utf8") : "";
  const allowed = Number(/^Max open files +(\d+)/m.exec(limits)?.[1] ?? Infinity);
  const needed = 2 * maxSockets + 500; // WebSockets, other connections, and the server's own files
  if (allowed < needed)
    yield warning("MAX_SOCKETS", `It needs ${needed} open files, but ${allowed} are allowed. Raise this limit.`);
}

/** Finds settings that the server accepts, but that are probably mistakes. */
export function* checkSettings(config: Config, environment: NodeJS.ProcessEnv): Findings {
  for (const name of Object.keys(environment).filter((one) => !VARIABLE_NAMES.includes(one))) {
    const meant = VARIABLE_NAMES.find((known) => isMisspelling(name, known));
    if (meant) yield warning(name, `Rotunda does not read this variable. Did you mean ${meant}?`);
  }
  for (const name of SECRET_NAMES) {
    const path = environment[`${name}_FILE`];
    if (path && existsSync(path) && !isPrivateFile(path))
      yield warning(`${name}_FILE`, `Other users may be able to read or change ${path}. ${privacyRemedy(path)}`);
  }
  for (const origin of config.allowedOrigins.filter((one) => !URL.canParse(one) || new URL(one).origin !== one))
    yield error("ALLOWED_ORIGINS", `${origin} matches no page. Write it like https://example.org, without a path.`);
  if (!config.meeting && config.encryption === "none")
    yield warning(
      "TRUST_PROXY",
      "It is off, so secret ballots are refused, and others on the network may read every request. Put a proxy with TLS in front of the server, and set it to on.",
    );
  else if (config.production && !config.trustProxy)
    yield warning(
      "TRUST_PROXY",
      "It is off. Behind a reverse proxy, set it to on; otherwise everybody shares the limits of the proxy's address.",
    );
}

/** Short names are too similar to variables of other programs: HOST and HOME, for example. */
function isMisspelling(name: string, known: string): boolean {
  const changes = diffChars(known, name).filter(({ added, removed }) => added || removed);
  return known.length >= 7 && changes.reduce((sum, { count }) => sum + count, 0) <= 2;
}
