import { readFile } from "node:fs/promises";
import type { IncomingMessage, ServerResponse } from "node:http";
import { extname, join } from "node:path";
import { Overloaded } from "../../kernel/semaphore.js";
import { securityHeaders } from "../assets.js";
import { endCompressed } from "../compression.js";
import { type Contents, isPage, MANUAL_PATH, readContents, SEARCH_PATH } from "./contents.js";
import type { Site } from "./site.js";
import { POLICY } from "./style.js";
import { LANGUAGES } from "./words.js";

/** The manual at `/docs/`. A page is made from its Markdown file at its first request, so no build or start waits for it. */
export class Manual {
  private contents?: Contents;
  private site?: Site;

  /** `root` is the folder of the package. */
  constructor(
    private readonly root: string,
    private readonly introspection: boolean,
    private readonly hasWebApp: boolean,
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
    const { Site } = await import("./site.js");
    const site = (this.site ??= new Site(contents, this.hasWebApp));
    const sendPage = (page: string): Promise<void> =>
      endCompressed(response.setHeader("content-type", "text/html; charset=utf-8"), page);
    const explainOverload = (error: unknown): string => {
      if (!(error instanceof Overloaded)) throw error;
      response.setHeader("retry-after", "5").statusCode = 503;
      return site.busyPage(language);
    };
    if (pathname === SEARCH_PATH)
      return sendPage(await site.search(searchParams.get("q") ?? "", language).catch(explainOverload));
    response.statusCode = file ? 200 : 404;
    await sendPage(file ? site.page(file, language) : site.missingPage(language));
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
