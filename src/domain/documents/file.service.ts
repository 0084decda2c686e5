import type { ServerResponse } from "node:http";
import { finished } from "node:stream/promises";
import { execute, type GraphQLSchema } from "graphql";
import type { Context, Principal } from "../../platform/graphql/context.js";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import { RequestError } from "../../platform/graphql/errors.js";
import { requireId } from "../../platform/graphql/input.js";
import { Locale } from "../../platform/graphql/locale.js";
import { endCompressed } from "../../platform/http/compression.js";
import type { HttpRoute, RouteRequest } from "../../platform/http/routes.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { Semaphore } from "../../platform/kernel/semaphore.js";
import { formatsOf, pathSegment, PDF_FONTS, PDF_MISSING } from "./available-files.js";
import { readAttendance } from "./contents/attendance.js";
import { readBallotResult } from "./contents/ballot-result.js";
import { readBreakoutReport } from "./contents/breakout-report.js";
import { readCleanText } from "./contents/clean-text.js";
import { readComments } from "./contents/comments.js";
import { readConclusions } from "./contents/conclusions.js";
import { readConsultation } from "./contents/consultation.js";
import { readFollowUp } from "./contents/follow-up.js";
import { readNegotiatingText } from "./contents/negotiating-text.js";
import { readPriorities } from "./contents/priorities.js";
import { readProgramme } from "./contents/programme.js";
import type { Query } from "./contents/query.js";
import { readReport } from "./contents/report/report.js";
import { readSummaryRecord } from "./contents/summary-record.js";
import { withEmblem } from "./contents/with-emblem.js";
import type { Document, Pages } from "./document.js";
import { FileFormat, FileKind } from "./file.enums.js";
import type { Renderer } from "./formats/renderer.js";
import { Wording } from "./wording.js";

/** Unless `isInternal`, a document leaves out what the viewer may read but others who can download the same file may not. */
const CONTENTS: Record<FileKind, (query: Query, locale: Locale, isInternal: boolean) => Promise<Document>> = {
  CONCLUSIONS: readConclusions,
  SUMMARY_RECORD: readSummaryRecord,
  BALLOT_RESULT: readBallotResult,
  ATTENDANCE: readAttendance,
  FOLLOW_UP: readFollowUp,
  CONSULTATION: readConsultation,
  PRIORITIES: readPriorities,
  NEGOTIATING_TEXT: readNegotiatingText,
  BREAKOUT_REPORT: readBreakoutReport,
  COMMENTS: readComments,
  CLEAN_TEXT: readCleanText,
  REPORT: readReport,
  FULL_REPORT: readReport,
  PROGRAMME: readProgramme,
  INTERNAL_PROGRAMME: readProgramme,
  INTERNAL_CONCLUSIONS: readConclusions,
  INTERNAL_FOLLOW_UP: readFollowUp,
  INTERNAL_CONSULTATION: readConsultation,
  INTERNAL_COMMENTS: readComments,
};

const MEDIA_TYPES: Record<FileFormat, string> = {
  PDF: "application/pdf",
  DOCX: "application/vnd.openxmlformats-officedocument.wordprocessingml.document",
  CSV: "text/csv; charset=utf-8",
};

/** How long a client may take to read a file. */
const DOWNLOAD_MS = 60_000;

/**
 * Serves documents as files. It has no access to the database: it reads through the GraphQL schema as the viewer, so a file cannot
 * show more than the API.
 */
export class FileService {
  /** Few files are read at the same time, so that votes find free connections when a whole conference downloads. */
  private readonly reading = new Semaphore(2, 30_000);

  constructor(
    private readonly schema: GraphQLSchema,
    private readonly contextFor: (principal: Principal) => Context,
    private readonly renderer: Renderer,
  ) {}

  readonly route: HttpRoute = {
    method: "GET",
    // If both names could have dots, matching a long path would take quadratic time.
    path: "/files/:kind/:id/:language([^\\/.]+).:format([^\\/.]+)",
    access: "token",
    parallelRequests: 200,
    handle: (request, response) => this.download(request, response),
  };

  private async download({ parameters, principal }: RouteRequest, response: ServerResponse): Promise<void> {
    const kind = requireSegment(parameters, "kind", Object.values(FileKind));
    const locale = requireSegment(parameters, "language", Object.values(Locale));
    if (parameters["format"] === "pdf" && !PDF_FONTS) throw new RequestError("BAD_REQUEST", PDF_MISSING);
    const format = requireSegment(parameters, "format", formatsOf(kind));
    const query = this.queryAs(principal!, { id: requireId(parameters["id"]!), locale });
    // In a folder of downloads, a "full report" would look like the better file to pass on.
    const label = kind === FileKind.FULL_REPORT ? "internal-record" : pathSegment(kind);
    const isInternal = label.startsWith("internal-");
    const document = await CONTENTS[kind](query, locale, isInternal);
    const pages = (format === FileFormat.DOCX && document.trackedPages) || document.pages;
    const content = await this.renderer.render(
      format === FileFormat.CSV
        ? { format, data: document.data! }
        : { format, pages: await withEmblem(query, isInternal ? markedConfidential(pages!, locale) : pages!) },
    );
    const name = [label, document.reference.replace(/\W+/g, "-"), pathSegment(locale)].join("-");
    response
      .setHeader("Content-Type", MEDIA_TYPES[format])
      .setHeader("Content-Length", content.length)
      .setHeader("Content-Disposition", `attachment; filename="${name}.${pathSegment(format)}"`)
      .setHeader("Content-Security-Policy", "default-src 'none'; sandbox")
      .setHeader("Cross-Origin-Resource-Policy", "same-origin")
      .setHeader("Cache-Control", "private, no-store");
    // The other formats are compressed already.
    if (format === FileFormat.CSV) await endCompressed(response, content);
    else response.end(content);
    // Waiting limits a person who does not read to one file in memory. It fails if the client has disconnected.
    const signal = AbortSignal.timeout(DOWNLOAD_MS);
    await finished(response, { signal }).catch(() => response.destroy());
  }

  private queryAs(principal: Principal, common: object): Query {
    return (document, variables) =>
      this.reading.run(async () => {
        const contextValue = this.contextFor(principal);
        contextValue.useSnapshot();
        try {
          const variableValues = { ...common, ...variables };
          const { data, errors } = await execute({ schema: this.schema, document, contextValue, variableValues });
          if (errors?.[0]) throw errors[0].originalError ?? errors[0];
          const [root] = Object.values(data!);
          // Some scalars become strings only in JSON.
          return root ? (JSON.parse(JSON.stringify(root)) as never) : refuse(new NotFound());
        } finally {
          await contextValue.release();
        }
      });
  }
}

function markedConfidential(pages: Pages, locale: Locale): Pages {
  const footer = new Wording(locale, "UTC").text("report.fullFooter");
  return { ...pages, smallPrint: [footer, ...(pages.smallPrint ?? [])] };
}

function requireSegment<Value extends string>(
  parameters: RouteRequest["parameters"],
  name: string,
  values: readonly Value[],
): Value {
  const found = values.find((value) => pathSegment(value) === parameters[name]);
  if (found) return found;
  throw new RequestError(
    "BAD_REQUEST",
    `The ${name} of this file must be one of: ${values.map(pathSegment).join(", ")}.`,
  );
}
