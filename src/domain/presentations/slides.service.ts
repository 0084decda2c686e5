import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import type { IncomingMessage, ServerResponse } from "node:http";
import type { Transactions } from "../../event-log/transactions.js";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import { RequestError } from "../../platform/graphql/errors.js";
import { requireId } from "../../platform/graphql/input.js";
import { Locale } from "../../platform/graphql/locale.js";
import type { HttpRoute, RouteRequest } from "../../platform/http/routes.js";
import { uuidv7 } from "../../platform/kernel/ids.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { Semaphore } from "../../platform/kernel/semaphore.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { findAdmission, lockRow } from "../round-table/access.js";
import { Presentation, PresentationSpeaker, Slides } from "./presentation.entity.js";
import { requireMayRun } from "./presentation.policy.js";
import { publishChange } from "./presentation.service.js";
import { ApiTokenScope } from "../identity/api-token.enums.js";

const MAX_BYTES = 50 * 1024 * 1024;
/** Enough for the largest file with 1 Mbit/s, because the Wi-Fi of a conference can be slow. */
export const UPLOAD_MS = 450_000;
/** Downloads read a file in parts of this size, so that hundreds of them fit into the memory. */
const PART_BYTES = 256 * 1024;
/** A download ends if the client reads nothing for this time. */
const STALLED_MS = 30_000;

const PATH = "/slides/:presentationId/:locale(ar|en|fr|es)";

/** Uploads and downloads the slides of presentations: PDF files, one for each language. */
export class SlidesService {
  /** Storing a file needs three more copies of it in memory, so a server stores one at a time. */
  private readonly storing = new Semaphore(1, 30_000);

  constructor(private readonly transactions: Transactions) {}

  /** An upload keeps its whole file in memory. */
  readonly routes: readonly HttpRoute[] = [
    {
      method: "GET",
      path: PATH,
      access: "token",
      parallelRequests: 100,
      handle: (request, response) => this.download(request, response),
    },
    {
      method: "PUT",
      path: PATH,
      access: "token",
      parallelRequests: 4,
      scope: ApiTokenScope.PROGRAMME,
      requestTimeout: UPLOAD_MS,
      handle: (request, response) => this.upload(request, response),
    },
  ];

  private async upload({ message, parameters, principal }: RouteRequest, response: ServerResponse): Promise<void> {
    const presentationId = requireId(parameters["presentationId"]!);
    const locale = localeOf(parameters["locale"]!);
    const viewer = principal as Viewer;
    await this.requireMayUpload(viewer, presentationId); // before the file is read
    const parts = await readPdf(message);
    await this.storing.run(() => this.store(viewer, presentationId, locale, Buffer.concat(parts.splice(0))));
    response.writeHead(204).end();
  }

  private async store(viewer: Viewer, presentationId: string, locale: Locale, content: Buffer): Promise<void> {
    // The end marker is in the last kilobyte. Without it, the file is incomplete.
    if (!content.subarray(-1024).includes("%%EOF")) throw notPdf();
    await this.transactions.run(viewer, async (tx) => {
      const { row: presentation, admission } = await lockRow(tx, viewer, Presentation, presentationId);
      requireMayRun(admission, await tx.findBy(PresentationSpeaker, { presentationId }));
      await tx.delete(Slides, { presentationId, locale });
      await tx.insert(Slides, { id: uuidv7(), presentationId, locale, size: content.length, content });
      publishChange(tx, presentation);
    });
  }

  private async requireMayUpload(viewer: Viewer, presentationId: string): Promise<void> {
    await this.transactions.read(async (tx) => {
      const presentation = await tx.findOneBy(Presentation, { id: presentationId });
      const admission = presentation && (await findAdmission(tx, viewer, presentation.roundTableId));
      if (!admission) return refuse(new NotFound());
      requireMayRun(admission, await tx.findBy(PresentationSpeaker, { presentationId }));
    });
  }

  private async download({ message, parameters, principal }: RouteRequest, response: ServerResponse): Promise<void> {
    const slides = await this.findSlides(
      principal as Viewer,
      requireId(parameters["presentationId"]!),
      localeOf(parameters["locale"]!),
    );
    response.writeHead(200, {
      "Content-Type": "application/pdf",
      "Content-Length": slides.size,
      "Content-Disposition": `attachment; filename="slides-${parameters["locale"]}.pdf"`,
      "Content-Security-Policy": "default-src 'none'; sandbox",
      "X-Content-Type-Options": "nosniff",
      "Cross-Origin-Resource-Policy": "same-origin",
      "Cache-Control": "private, no-store",
    });
    if (message.method === "HEAD") {
      response.end();
      return;
    }
    response.setTimeout(STALLED_MS);
    await pipeline(Readable.from(this.partsOf(slides), { objectMode: false }), response).catch((error: unknown) => {
      // The client has disconnected, or was too slow.
      if ((error as { code?: unknown }).code !== "ERR_STREAM_PREMATURE_CLOSE") throw error;
    });
  }

  private async findSlides(viewer: Viewer, presentationId: string, locale: Locale): Promise<Slides> {
    return this.transactions.read(async (tx) => {
      const presentation = await tx.findOneBy(Presentation, { id: presentationId });
      const isAdmitted = presentation && (await findAdmission(tx, viewer, presentation.roundTableId));
      const slides = isAdmitted && (await tx.findOneBy(Slides, { presentationId, locale }));
      return slides || refuse(new NotFound());
    });
  }

  /** Reads the file in parts. Fails if it was replaced meanwhile, so that a client never gets a mixture of two files. */
  private async *partsOf({ id, size }: Slides): AsyncGenerator<Buffer> {
    for (let start = 0; start < size; start += PART_BYTES) {
      const [row]: { part: Buffer }[] = await this.transactions.read((tx) =>
        tx.query("SELECT substring(content FROM $2 FOR $3) AS part FROM slides WHERE id = $1", [
          id,
          start + 1,
          PART_BYTES,
        ]),
      );
      if (!row) throw Object.assign(new Error("The slides were replaced."), { code: "ERR_STREAM_PREMATURE_CLOSE" });
      yield row.part;
    }
  }
}

const localeOf = (tag: string): Locale => Locale[tag.toUpperCase() as keyof typeof Locale];

/** Reads a PDF file from a request. Stops reading at the first part that shows that it is none, or that it is too large. */
async function readPdf(message: IncomingMessage): Promise<Buffer[]> {
  const parts: Buffer[] = [];
  let size = 0;
  if (Number(message.headers["content-length"]) > MAX_BYTES) throw tooLarge();
  for await (const part of message.iterator({ destroyOnReturn: false }) as AsyncIterable<Buffer>) {
    parts.push(part);
    size += part.length;
    if (size > MAX_BYTES) throw tooLarge();
    if (size >= START.length && !isPdfStart(parts)) throw notPdf();
  }
  return parts;
}

const START = "%PDF-";

function isPdfStart([first, ...others]: readonly Buffer[]): boolean {
  const start = first!.length >= START.length ? first! : Buffer.concat([first!, ...others]);
  return start.subarray(0, START.length).toString("latin1") === START;
}

const tooLarge = (): RequestError =>
  new RequestError("LIMIT_EXCEEDED", "The file is larger than 50 MB. Send a smaller PDF.");
const notPdf = (): RequestError => new RequestError("BAD_REQUEST", "This is not a complete PDF file. Send a PDF.");
