// Covers: migrations/ verification/ domain/conclusions/ domain/corrigenda/ domain/documents/
import { createHash } from "node:crypto";
import { afterAll, beforeAll, describe, expect, it } from "@jest/globals";
import { canonical } from "../../../src/verification/trail/canonical.js";
import { agree, replaceWords } from "../../support/drafting.js";
import { docxFooter, docxParagraphs } from "../../support/file-contents.js";
import { download, downloadRows } from "../../support/files.js";
import { expectSuccess } from "../../support/presentation.js";
import { useServer } from "../../support/server.js";
import { proposeText } from "../../support/texts.js";
import { verifiedTrail } from "../../support/verified-trail.js";
import { holdMeeting, type Meeting } from "./meeting.js";
import { Owner } from "./owner.js";

const server = useServer({ DEMO: "off" });
let meeting: Meeting;
let owner: Owner;

beforeAll(async () => {
  meeting = await holdMeeting(server);
  owner = new Owner(server, meeting.conference.id);
  await owner.connect();
});
afterAll(() => owner?.end());

const HASH = /[0-9a-f]{64}/;
const TEXT = "(SELECT recommendation_id FROM conclusion_item WHERE position = 1)";
const VERSION = `(SELECT id FROM recommendation_version WHERE recommendation_id = ${TEXT} AND number = 2)`;
const NEW_ID = "'00000000-0000-4000-8000-000000000001'";
const NOT_TO_SHARE = `UPDATE paragraph_text SET text = 'not ' || text WHERE version_id = ${VERSION} AND text LIKE 'to share%'`;

const verify = () => verifiedTrail(server, meeting.conference.id);
const whileChanged = (sql: string, look: () => Promise<void>) =>
  owner.whileChanged(sql.match(/(?<=UPDATE |INSERT INTO |DELETE FROM )\w+/g)!, () => owner.sql(sql), look);

async function pagesOf(kind: string, id: string): Promise<string> {
  const response = await download(meeting.secretariat, `/files/${kind}/${id}/en.docx`);
  const file = new Uint8Array(await response.arrayBuffer());
  return [...(await docxParagraphs(file)), await docxFooter(file)].join("\n");
}

async function readConclusions(fields = "hash paragraphsHash isIntact"): Promise<any> {
  const query = `{ conference(id: "${meeting.conference.id}") { conclusionsDocument { ${fields} } } }`;
  return (await meeting.secretariat.send(query)).data.conference.conclusionsDocument;
}

describe("published conclusions", () => {
  it("have a hash of their paragraphs, which a client can compute", async () => {
    const languages = ["AR", "EN", "ES", "FR"].map((one) => `${one}: paragraphs(locale: ${one}) { kind level text }`);
    const document = await readConclusions(`hash paragraphsHash items { texts { locale } ${languages.join(" ")} }`);
    const items = document.items.map((item: any) =>
      item.texts.map(({ locale }: any) => ({ locale, paragraphs: item[locale] })),
    );
    const { hash, paragraphsHash } = document;
    expect(createHash("sha256").update(canonical({ hash, items })).digest("hex")).toBe(paragraphsHash);
    expect(await pagesOf("conclusions", meeting.conference.id)).toMatch(
      new RegExp(`ten years.*${hash}.*${paragraphsHash}`, "s"),
    );
    const { findings, notes } = await verify();
    expect(findings).toEqual([]);
    expect(notes.join()).not.toContain("not proved");
  });

  it.each([
    ["an earlier version", `UPDATE recommendation SET current_version = 1 WHERE id = ${TEXT}`, "version 2 was adopted"],
    [
      "a new paragraph",
      `INSERT INTO recommendation_paragraph VALUES (${VERSION}, ${NEW_ID}, 4, 'OPERATIVE', '{4}');
       INSERT INTO paragraph_text VALUES (${VERSION}, ${NEW_ID}, 'EN', 'Condemns Kenya.')`,
      "the paragraphs of version 2 in EN differ",
    ],
    ["other words", NOT_TO_SHARE, "the paragraphs of version 2 in EN differ"],
    [
      "other levels",
      `UPDATE recommendation_paragraph SET level = 'PARAGRAPH' WHERE version_id = ${VERSION}`,
      "kinds and levels are not as",
    ],
    [
      "another title",
      `UPDATE recommendation SET title_translations = '{"fr": "Autre"}' WHERE id = ${TEXT}`,
      "the symbol, titles",
    ],
    ["another symbol", `UPDATE recommendation SET symbol = 'X' WHERE id = ${TEXT}`, "the symbol, titles"],
    [
      "a new language",
      `INSERT INTO recommendation_text VALUES (${VERSION}, 'ES', 'Otro.', 'CONFORMED')`,
      "no entry recorded it",
    ],
    [
      "a new origin",
      `INSERT INTO recommendation_origin SELECT recommendation_id, (SELECT recommendation_id FROM conclusion_item WHERE position = 2), 2, relation, at, by_id
       FROM recommendation_origin`,
      "origins",
    ],
    ["another preamble", "UPDATE conclusion_preamble SET text = 'Another.'", "no longer have their hash"],
    ["a missing conclusion", "DELETE FROM conclusion_item WHERE position = 2", "no longer have their hash"],
  ])("with %s are refused, and without triggers reported and shown without a hash", async (_name, sql, finding) => {
    await expect(server.sql(sql)).rejects.toMatchObject({ code: "23000" });
    await whileChanged(sql, async () => {
      expect((await verify()).findings).toContainEqual(expect.stringContaining(finding));
      expect(await readConclusions()).toEqual({ hash: null, paragraphsHash: null, isIntact: false });
      const pages = await pagesOf("conclusions", meeting.conference.id);
      expect(pages).toContain("was changed in the database");
      expect(pages).not.toMatch(HASH);
      expect((await downloadRows(meeting.secretariat, "conclusions", meeting.conference.id))[0].kind).toBe("WARNING");
    });
  });

  it("of an earlier release keep their one hash while their words are unchanged", async () => {
    await whileChanged("UPDATE conclusions SET paragraphs_hash = NULL", async () => {
      expect(await readConclusions()).toEqual({
        hash: expect.stringMatching(HASH),
        paragraphsHash: null,
        isIntact: true,
      });
      await whileChanged(NOT_TO_SHARE, async () => expect((await readConclusions()).hash).toBeNull());
    });
  });
});

it.each([
  "UPDATE delegation SET country_code = 'AQ' WHERE country_code = 'KE'",
  "UPDATE ballot_eligibility SET present_at_close = true",
  `UPDATE recommendation SET state = 'PROPOSED' WHERE id = ${TEXT}`,
  `INSERT INTO recommendation_version SELECT ${NEW_ID}, recommendation_id, 3, title, original_locale, hash FROM recommendation_version WHERE id = ${VERSION}`,
  `UPDATE conclusion_item SET conference_id = ${NEW_ID}`,
  `UPDATE conclusion_preamble SET conference_id = ${NEW_ID}`,
  "CREATE TEMP TABLE conclusions (LIKE conclusions) ON COMMIT DROP; DELETE FROM conclusion_item",
  `CREATE TEMP TABLE recommendation_text (LIKE recommendation_text) ON COMMIT DROP; ${NOT_TO_SHARE}`,
])("a trigger refuses %s", async (sql) => {
  await expect(server.sql(sql)).rejects.toMatchObject({ code: "23000" });
});

it("a result sheet has no hash after a vote was changed", async () => {
  expect(await pagesOf("ballot-result", meeting.ballotId)).toMatch(HASH);
  await whileChanged("UPDATE vote SET choice = 'FOR'", async () => {
    const pages = await pagesOf("ballot-result", meeting.ballotId);
    expect(pages).toContain("was changed in the database");
    expect(pages).not.toMatch(HASH);
  });
});

describe("an amendment whose second target was changed", () => {
  async function retargeted() {
    const { heads, agendaItemId } = meeting.africa;
    const kenya = heads.get("head-ke")!;
    const { id: textId, paragraphIds } = await proposeText(heads.get("head-zm")!, agendaItemId);
    const changes = [
      { kind: "REPLACE", paragraphId: paragraphIds[0], text: "Recalling the resolutions of all conferences," },
      { kind: "DELETE", paragraphId: paragraphIds[3] },
    ];
    const input = { recommendationId: textId, expectedVersion: 1, changes };
    const { id } = (await expectSuccess(kenya.mutate("proposeAmendment", input, "amendment { id }"))).amendment;
    const aimAt = (index: number) =>
      owner.sql(
        `UPDATE amendment SET changes = jsonb_set(changes, '{1,paragraphId}', '"${paragraphIds[index]}"') WHERE id = '${id}'`,
      );
    await aimAt(4);
    const about = async (list: "findings" | "notes") => (await verify())[list].filter((one) => one.includes(id));
    expect(await about("findings")).toEqual([expect.stringContaining("their targets and the outcome are not as")]);
    return { id, textId, kenya, aimAt, about };
  }

  it("stays reported after it has followed another adoption", async () => {
    const { textId, kenya, about } = await retargeted();
    await agree(meeting.africa.chair, await replaceWords(kenya, textId, "Recalling", "Reaffirming"));
    expect(await about("findings")).toHaveLength(1);
  });

  it("stays reported if it is changed back after its adoption", async () => {
    const { id, aimAt, about } = await retargeted();
    await agree(meeting.africa.chair, id);
    await aimAt(3);
    expect(await about("findings")).toHaveLength(1);
  });

  it("is only noted if a server of an earlier release has worked on its text since it was last recorded", async () => {
    const [own, other] = [await retargeted(), await retargeted()];
    await server.sql(`
      CREATE FUNCTION as_earlier_release() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN NEW.record = NEW.record - 'content'; RETURN NEW; END $$;
      CREATE TRIGGER as_earlier_release BEFORE INSERT ON live_event FOR EACH ROW EXECUTE FUNCTION as_earlier_release()`);
    await agree(meeting.africa.chair, await replaceWords(own.kenya, own.textId, "Recalling", "Reaffirming"));
    await server.sql("DROP FUNCTION as_earlier_release CASCADE");
    expect(await own.about("notes")).toEqual([expect.stringContaining("are not proved")]);
    expect(await other.about("findings")).toHaveLength(1);
    const [{ symbol }] = await server.sql("SELECT symbol FROM recommendation WHERE id = $1", [own.textId]);
    expect((await verify()).findings.join()).not.toContain(symbol);

    await agree(meeting.africa.chair, own.id);
    expect(await own.about("findings")).toEqual([]);
    await own.aimAt(3);
    expect(await own.about("findings")).toHaveLength(1);
  });
});
