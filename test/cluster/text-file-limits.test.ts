// Covers: extensions/text-files/ domain/recommendation/ pages/secretariat/texts/
import { expect, it } from "@jest/globals";
import { docxOf, longFile, swellingPdf } from "../support/built-files.js";
import { buildConference } from "../support/conference.js";
import { openBallot, openRoundTable } from "../support/open-round-table.js";
import { useServer } from "../support/server.js";
import { postTextFile } from "../support/text-files.js";
import { HEAP_CAP } from "./limits/page.js";

const server = useServer(HEAP_CAP);

it.each([
  ["a PDF that unpacks to 2 GiB", swellingPdf, "TEXT_FILE_TOO_COMPLEX"],
  ["a Word file that unpacks to 33 MiB", () => docxOf(" ".repeat(33 * 2 ** 20)), "TEXT_FILE_TOO_COMPLEX"],
  ["a Word file with five million paragraphs", () => docxOf("<w:p/>".repeat(5_000_000)), "TEXT_FILE_TOO_MUCH_TEXT"],
  ["a Word file with 201 pages", () => longFile("DOCX", 201), "TEXT_FILE_TOO_MANY_PAGES"],
])("records a vote while it refuses %s, and then reads the next file", async (_, file, reason) => {
  const roundTable = await openRoundTable(await buildConference(server, { africanDelegations: 3 }));
  const [ballotId, head] = [await openBallot(roundTable), roundTable.heads.get("head-zm")!];
  const [answer, vote] = await Promise.all([
    postTextFile(head, file()),
    head.mutate("castVote", { ballotId, choice: "FOR" }),
  ]);
  expect(vote.__typename).toBe("CastVoteSuccess");
  expect(JSON.parse(answer.text).errors[0].extensions).toEqual({ code: "LIMIT_EXCEEDED", reason });
  expect((await postTextFile(head, longFile("PDF", 1))).status).toBe(200);
});

it.each(["DOCX", "PDF"] as const)(
  "reads 200 full pages of %s, and says that a text must be shorter",
  async (format) => {
    const head = await (await buildConference(server, { africanDelegations: 1 })).as("head-zm");
    const { paragraphs, notes } = JSON.parse((await postTextFile(head, longFile(format, 200))).text);
    expect(paragraphs).toHaveLength(800);
    expect(notes).toMatchObject([{ kind: "TOO_LONG" }]);
  },
);
