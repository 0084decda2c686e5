import { existsSync } from "node:fs";
import type { IncomingMessage, ServerResponse } from "node:http";
import { join } from "node:path";
import { fileSender, quality } from "./assets.js";

/** The web app: a page at `/`, `/start`, `/join` and below each language (`/ar/…`), and its files under `/web/`. */
export interface WebApp {
  /** Responds and returns true if the request is for the web app. Otherwise does nothing and returns false. */
  handle(req: IncomingMessage, res: ServerResponse): boolean;
}

/** The first one is the default. */
const LANGUAGES = ["en", "ar", "fr", "es"];
/** The home page, and the addresses that are printed for people of all languages. */
const WITHOUT_LANGUAGE = /^\/(start\/?|join(\/.*)?)?$/;
const FILE = /^\/web\/(assets\/\w[\w.-]{0,200})$/;

/** Returns null if the web app was not built. `isDemo`: its pages begin with the start page of the demo. */
export function loadWebApp(directory: string, isDemo = false): WebApp | null {
  if (!existsSync(join(directory, "index.en.html"))) return null;
  const send = fileSender(directory);
  return {
    handle(req, res) {
      if (req.method !== "GET" && req.method !== "HEAD") return false;
      const [path] = (req.url ?? "/").split("?", 1) as [string];
      const language = WITHOUT_LANGUAGE.test(path) ? preferredLanguage(req) : (path.split("/", 2)[1] ?? "");
      const file = LANGUAGES.includes(language)
        ? `${isDemo ? "demo" : "index"}.${language}.html`
        : FILE.exec(path)?.[1];
      if (file) send(req, res, file);
      return file !== undefined;
    },
  };
}

function preferredLanguage({ headers }: IncomingMessage): string {
  const accepted = (headers["accept-language"] ?? "").replaceAll(/-\w+/g, "");
  const preference = (language: string): number => quality(accepted, language) ?? 0;
  return LANGUAGES.toSorted((a, b) => preference(b) - preference(a))[0]!;
}
