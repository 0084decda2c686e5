import { readFile } from "node:fs/promises";
import type { IncomingMessage, ServerResponse } from "node:http";
import { extname, join } from "node:path";
import { securityHeaders } from "../assets.js";
import { endCompressed } from "../compression.js";
import { type Contents, isPage, MANUAL_PATH, readContents } from "./contents.js";
import { type Language, LANGUAGES, missingPage, POLICY } from "./layout.js";

/** The manual at `/docs/`. A page is made from its Markdown file at its first request, so no build or start waits for it. */
export class Manual {
  private contents?: Contents;
  private readonly pages = new Map<string, string>();

  /** `root` is the folder of the package. */
  constructor(
    private readonly root: string,
    private readonly introspection: boolean,
  ) {}

  /** Responds to a GET or HEAD request for which `isManualPath()` holds. */
  async send(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { pathname, searchParams } = new URL(request.url!, "http://localhost");
    const language = LANGUAGES.find((known) => known === searchParams.get("lang")) ?? "en";
    const contents = (this.contents ??= readContents(this.root, this.introspection));
    // The path of a request is only a key, and never reaches the file system.
    const file = contents.files.get(pathname);
    const headers = { ...securityHeaders(undefined), "content-security-policy": POLICY, "cache-control": "no-cache" };
    for (const [name, value] of Object.entries(headers)) response.setHeader(name, value);
    if (file && !isPage(file)) return sendFile(response, join(this.root, file));
    const page = file ? await this.pageOf(contents, file, language) : missingPage(language);
    response.statusCode = file ? 200 : 404;
    await endCompressed(response.setHeader("content-type", "text/html; charset=utf-8"), page);
  }

  private async pageOf(contents: Contents, file: string, language: Language): Promise<string> {
    const { renderPage } = await import("./render-page.js");
    const key = `${language} ${file}`;
    if (!this.pages.has(key)) this.pages.set(key, renderPage(contents, file, language));
    return this.pages.get(key)!;
  }
}

export const isManualPath = (path: string): boolean => `${path}/`.startsWith(MANUAL_PATH);

/** Sends a picture, or an example as plain text. */
async function sendFile(response: ServerResponse, path: string): Promise<void> {
  const content = await readFile(path);
  if (extname(path) !== ".png")
    return endCompressed(response.setHeader("content-type", "text/plain; charset=utf-8"), content);
  response.setHeader("content-type", "image/png").setHeader("cache-control", "public, max-age=3600").end(content);
}
