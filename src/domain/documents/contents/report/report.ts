import type { Locale } from "../../../../platform/graphql/locale.js";
import { type Block, type Document, optionalBlock } from "../../document.js";
import { Wording } from "../../wording.js";
import { rankingBlocks } from "../breakout-report.js";
import { pagesOf, type Query, roundTableReferenceOf } from "../query.js";
import { readIsIntact } from "../summary-record.js";
import { attendanceBlocks } from "./attendance.js";
import { decisionBlocks } from "./decisions.js";
import { type Internal, readInternal } from "./internal-data.js";
import { confidentialBlocks, internalBlocks } from "./internal.js";
import { section } from "./layout.rules.js";
import { itemHeading, type Meeting, readMeeting } from "./meeting-data.js";
import { regionBlocks } from "./regions.js";
import { splitBlocks } from "./splits.js";

/**
 * The report to send is the same for all at the round table, and names no delegation and no person. The full one adds the
 * attendance list, and the ideas and unadopted texts that the reader may read.
 */
export async function readReport(query: Query, locale: Locale, isFull: boolean): Promise<Document> {
  const meeting = await readMeeting(query);
  const internal = isFull ? await readInternal(query, meeting) : null;
  const wording = new Wording(locale, meeting.conference.timeZone);
  const reference = roundTableReferenceOf(meeting);
  const title = wording.text(isFull ? "report.fullTitle" : "report.title");
  const pages = pagesOf(wording, { title, symbol: `${reference}/REP${isFull ? "/INT" : ""}` }, meeting, [
    ...optionalBlock("title", !(await readIsIntact(query)) && wording.text("record.altered")),
    ...(internal ? confidentialBlocks(internal, wording) : []),
    ...optionalBlock("small", meeting.state !== "CLOSED" && wording.text("record.provisional")),
    ...decisionBlocks(meeting, wording),
    ...ownWorkBlocks(meeting, internal, wording),
    ...splitBlocks(meeting, wording),
    ...regionBlocks(meeting, internal?.regions ?? [], wording),
    ...attendanceBlocks(meeting.attendanceRecord, internal?.seats ?? [], wording),
  ]);
  return { reference, pages };
}

/** What the round table did without splitting. */
function ownWorkBlocks(meeting: Meeting, internal: Internal | null, wording: Wording): Block[] {
  const rankings = meeting.agendaItems.flatMap(({ breakout, ...item }) =>
    breakout?.ranking?.result
      ? [
          ...optionalBlock("subheading", itemHeading(item, meeting, wording)),
          ...rankingBlocks(breakout.ranking, breakout, wording),
        ]
      : [],
  );
  return [
    ...section("heading", wording.text("breakout.ranking"), rankings),
    ...section(
      "heading",
      wording.text("report.ownWork"),
      internal ? internalBlocks(internal.own, meeting, wording) : [],
    ),
  ];
}
