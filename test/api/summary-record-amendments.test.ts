import { beforeAll, describe, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference } from "../support/conference.js";
import { agree, replaceWords } from "../support/drafting.js";
import { openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { expectSuccess } from "../support/presentation.js";
import { useServer } from "../support/server.js";
import { PARAGRAPHS, proposeText, recommendationOf } from "../support/texts.js";

const server = useServer();
let table: OpenRoundTable;
let chair: Client, secretariat: Client, zambia: Client, kenya: Client;
beforeAll(async () => {
  const conference = await buildConference(server, { africanDelegations: 2 });
  table = await openRoundTable(conference);
  secretariat = await conference.as("secretariat");
  [chair, zambia, kenya] = [table.chair, table.heads.get("head-zm")!, table.heads.get("head-ke")!];
});

const propose = () => proposeText(zambia, table.agendaItemId);

async function amend(recommendationId: string, change: object, by = kenya): Promise<string> {
  const { currentVersion } = await recommendationOf(by, recommendationId, "currentVersion { number }");
  const input = { recommendationId, expectedVersion: currentVersion.number, ...change };
  return (await expectSuccess(by.mutate("proposeAmendment", input, "amendment { id }"))).amendment.id;
}

async function sentencesOn(id: string, locale = "EN"): Promise<{ text: string; source: string }[]> {
  const { symbol } = await recommendationOf(zambia, id, "symbol");
  const fields = "text source { __typename }";
  const query = `{ roundTable(id: "${table.id}") { summaryRecord(locale: ${locale}) { sections { sentences { ${fields} } } } } }`;
  const { data, errors } = await zambia.send(query);
  expect(errors).toBeUndefined();
  return data.roundTable.summaryRecord.sections
    .flatMap(({ sentences }: any) => sentences)
    .filter(({ text }: any) => text.includes(`${symbol}/A.`))
    .map(({ text, source }: any) => ({ text: text.replaceAll(`${symbol}/`, ""), source: source.__typename }));
}
const recordOn = async (id: string, locale?: string) => (await sentencesOn(id, locale)).map(({ text }) => text);

describe("the summary record on amendments", () => {
  it("says in one sentence what each kind changes", async () => {
    const { id, paragraphIds } = await propose();
    const [recalling, noting, first, second, third] = paragraphIds;
    await replaceWords(kenya, id, "every year", "twice a year");
    await replaceWords(kenya, id, "a report", "a written report");
    await replaceWords(kenya, id, "frontline ", "");
    await replaceWords(chair, id, "Recalling", "Reaffirming", { isChairsProposal: true });
    await amend(id, { kind: "ADD", afterParagraphId: second, text: "Thanks the host." });
    await amend(id, { kind: "DELETE", paragraphId: noting });
    await amend(id, { kind: "MOVE", paragraphId: third });
    await amend(id, { title: "Access for all" });
    await amend(id, { kind: "REPLACE", paragraphId: third, text: "Remains seized of this matter." });
    const reworded = "Urges that frontline officers have access to the databases by 2030.";
    const changes = [
      { kind: "REPLACE", paragraphId: first, text: reworded },
      { kind: "DELETE", paragraphId: recalling },
    ];
    await amend(id, { changes });
    expect(await recordOn(id)).toEqual([
      "Kenya proposed to replace “every” by “twice a” in paragraph 2 (A.1).",
      "Kenya proposed to insert “written” after “Requests a” in paragraph 3 (A.2).",
      "Kenya proposed to delete “frontline” in paragraph 1 (A.3).",
      "The chair proposed to replace “Recalling” by “Reaffirming” in paragraph 1 of the preamble (A.4).",
      "Kenya proposed to add after paragraph 2: “Thanks the host.” (A.5).",
      `Kenya proposed to delete paragraph 2 of the preamble, “${PARAGRAPHS[1].text}” (A.6).`,
      "Kenya proposed to move paragraph 3 to the beginning of the operative part (A.7).",
      "Kenya proposed to reword the title to read “Access for all” (A.8).",
      "Kenya proposed to reword paragraph 3 to read “Remains seized of this matter.” (A.9).",
      "Kenya proposed to replace “Recommends” by “Urges” and to insert “by 2030” after “to the databases” in paragraph 1; " +
        `to delete paragraph 1 of the preamble, “${PARAGRAPHS[0].text}” (A.10).`,
    ]);
    for (const locale of ["AR", "ES", "FR"]) expect((await recordOn(id, locale)).join()).not.toMatch(/undefined|[{}]/);
  });

  it("keeps the words and numbers of that time, and a sentence of its own for each proposal and each end", async () => {
    const { id, paragraphIds } = await propose();
    const monthly = await replaceWords(kenya, id, "every year", "monthly");
    const weekly = await replaceWords(zambia, id, "every year", "weekly");
    const deletion = await amend(id, { kind: "DELETE", paragraphId: paragraphIds[2] });
    await agree(chair, monthly);
    await expectSuccess(zambia.mutate("withdrawAmendment", { amendmentId: weekly }));
    await expectSuccess(chair.mutate("ruleOnAmendment", { amendmentId: deletion, isInOrder: true }));
    const terms = { recommendationId: id, amendmentId: deletion };
    const ballotId = (await expectSuccess(chair.mutate("openBallot", terms, "ballot { id }"))).ballot.id;
    for (const head of [kenya, zambia]) await head.execute("CastVote", { ballotId, choice: "FOR" });
    await expectSuccess(chair.mutate("closeBallot", { ballotId }));
    expect((await recordOn(id)).join()).not.toContain("Adopted");
    await expectSuccess(chair.mutate("declareDecision", { ballotId }));
    await replaceWords(kenya, id, "Invites", "Urges");
    const sentences = await sentencesOn(id);
    expect(sentences.map(({ text }) => text)).toEqual([
      "Kenya proposed to replace “every year” by “monthly” in paragraph 2 (A.1).",
      "Zambia proposed to replace “every year” by “weekly” in paragraph 2 (A.2).",
      `Kenya proposed to delete paragraph 1, “${PARAGRAPHS[2].text}” (A.3).`,
      "As no delegation opposed it, A.1 was agreed without a vote.",
      "A.2 was withdrawn.",
      expect.stringMatching(/A\.3.*Adopted: 2 for, 0 against, 0 abstaining\.$/),
      "Kenya proposed to replace “Invites” by “Urges” in paragraph 1 (A.4).",
    ]);
    expect(sentences.map(({ source }) => source)).toEqual([
      "Amendment",
      "Amendment",
      "Amendment",
      "Ballot",
      "Amendment",
      "Ballot",
      "Amendment",
    ]);
  });

  it("does not give a delegation the words of an amendment to its amendment", async () => {
    const { id, paragraphIds } = await propose();
    const added = { kind: "ADD", afterParagraphId: paragraphIds[4], text: "Offers training for two years." };
    const parentId = await amend(id, added);
    await agree(chair, await amend(id, { kind: "REPLACE", parentId, text: "Offers training for five years." }, zambia));
    expect(await recordOn(id)).toEqual([
      "Kenya proposed to add after paragraph 3: “Offers training for five years.” (A.1, as amended by A.2).",
      "Zambia proposed to replace “two” by “five” in the amendment A.1 (A.2).",
      "As no delegation opposed it, A.2 was agreed without a vote.",
    ]);
  });

  it("quotes the translation of an amendment, or else its original", async () => {
    const { id } = await propose();
    const french = ["Rappelant,", "Notant,", "Recommande un accès.", "Invite à partager chaque année.", "Demande."];
    const translation = { locale: "FR", title: "Accès", text: french.join("\n\n"), isConformed: false };
    await expectSuccess(
      secretariat.mutate("fileTranslation", { recommendationId: id, expectedVersion: 1, ...translation }),
    );
    const amendmentId = await replaceWords(kenya, id, "year", "month");
    const text = "Invite à partager chaque mois.";
    await expectSuccess(secretariat.mutate("fileAmendmentTranslation", { amendmentId, locale: "FR", text }));
    await agree(chair, amendmentId);
    await replaceWords(kenya, id, "Requests", "Demands");
    expect((await recordOn(id, "FR")).map((one) => one.replaceAll("\u00a0", " "))).toEqual([
      expect.stringContaining("a proposé de remplacer « année » par « mois » dans le paragraphe 2 (A.1)."),
      expect.stringContaining("A.1"),
      "Une délégation (Kenya) a proposé de remplacer « Requests » par « Demands » dans le paragraphe 3 (A.2).",
    ]);
  });

  it("shortens long wordings, and counts the changes that it does not list", async () => {
    const { id, paragraphIds } = await propose();
    await amend(id, { kind: "ADD", afterParagraphId: paragraphIds[4], text: `Decides ${"very ".repeat(2_000)}much.` });
    const changes = paragraphIds.flatMap((paragraphId, index) => [
      { kind: "REPLACE", paragraphId, text: `Also ${PARAGRAPHS[index]!.text}` },
      {
        kind: "ADD",
        afterParagraphId: paragraphId,
        paragraphKind: PARAGRAPHS[index]!.kind,
        text: `Adds point ${index}.`,
      },
    ]);
    await amend(id, { changes });
    const [long, many] = await recordOn(id);
    expect(long).toMatch(/“Decides very [a-z ]{200,300} \[…\] [a-z ]{50,100} much\.” \(A\.1\)\.$/);
    expect(many).toMatch(/“Adds point 3\.”; to make further changes \(2\) \(A\.2\)\.$/);
  });

  it("has no erased words, and reads an amendment that an early release stored without its phrases", async () => {
    const { id } = await propose();
    const textId = await replaceWords(kenya, id, "every year", "with Mr Secret");
    await expectSuccess(secretariat.mutate("eraseText", { textId }));
    const early = await replaceWords(kenya, id, "Requests", "Demands");
    await server.sql("UPDATE amendment SET edits = NULL WHERE id = $1", [early]);
    expect(await recordOn(id)).toEqual([
      "Kenya proposed the amendment A.1. Its words were erased.",
      "A.1 was withdrawn.",
      "Kenya proposed to replace “Requests” by “Demands” in paragraph 3 (A.2).",
    ]);
  });
});
