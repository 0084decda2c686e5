import { randomUUID } from "node:crypto";
import { beforeAll, describe, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import {
  adoptWithSlip,
  corrigendumInput,
  ENGLISH,
  FRENCH,
  issueCorrigendum,
  MONTHS,
  proposeCorrigendum,
  proposeWithSlip,
  wordsOf,
} from "../support/corrigenda.js";
import { eventsDuring } from "../support/events.js";
import { openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { adopt, propose } from "../support/plenary.js";
import { expectSuccess } from "../support/presentation.js";
import { recountAfter } from "../support/recount.js";
import { useServer } from "../support/server.js";
import { recommendationOf } from "../support/texts.js";
import { verifiedTrail } from "../support/verified-trail.js";

const server = useServer();
let conference: TestConference;
let africa: OpenRoundTable;
let chair: Client, secretariat: Client, zambia: Client;
beforeAll(async () => {
  conference = await buildConference(server, { africanDelegations: 3 });
  africa = await openRoundTable(conference);
  [chair, secretariat, zambia] = [africa.chair, await conference.as("secretariat"), africa.heads.get("head-zm")!];
});

const adopted = () => adoptWithSlip(conference, africa);
const confirm = (by: Client, corrigendumId: string) =>
  by.mutate("confirmCorrigendum", { corrigendumId }, "corrigendum { number }");
const withdraw = (by: Client, corrigendumId: string) =>
  by.mutate("withdrawCorrigendum", { corrigendumId }, "corrigendum { state }");
const nodeOf = async (client: Client, id: string) =>
  (await client.send(`{ node(id: "${id}") { ... on Corrigendum { state } } }`)).data.node;

it("corrects paragraphs and titles of one language at a time, and leaves the adopted words as they are", async () => {
  const id = await adopted();
  const stored = "versions { hash paragraphsHash texts { text } languages { title } }";
  const before = await recommendationOf(zambia, id, stored);
  const first = await issueCorrigendum(secretariat, chair, id, { ...MONTHS, title: "Les réponses", reason: "Misread" });
  await issueCorrigendum(chair, secretariat, id, { words: ["every", "each"], title: "Answers" });
  await issueCorrigendum(chair, secretariat, id, { locale: "FR", words: ["Demande", "Prie"] });
  expect(first.symbol).toMatch(/\/AFR\/R\.\d+\/Corr\.1$/);
  expect(await recommendationOf(zambia, id, stored)).toEqual(before);
  expect(await wordsOf(zambia, id, "FR", "paragraphs")).toEqual(FRENCH);
  expect(await wordsOf(zambia, id, "FR")).toEqual(["Prie une réponse dans les trois mois ;", FRENCH[1]]);
  expect(await wordsOf(zambia, id, "EN")).toEqual([ENGLISH[0], "Decides to meet each year."]);
  const shown = await recommendationOf(
    zambia,
    id,
    `title text(locale: FR) fr: title(locale: FR) es: title(locale: ES) currentVersion { languages { correctedTitle } }
     corrigenda { number locale reason proposedBy changes { paragraphNumber pieces { op text } } }`,
  );
  expect(shown).toMatchObject({ title: "Answers", fr: "Les réponses", es: "Respuestas" });
  expect(shown.text).toBe(`Prie une réponse dans les trois mois ;\n\n${FRENCH[1]}`);
  expect(shown.currentVersion.languages).toContainEqual({ correctedTitle: "Les réponses" });
  expect(shown.corrigenda).toMatchObject([
    {
      number: 1,
      locale: "FR",
      reason: "Misread",
      proposedBy: null,
      changes: [{ paragraphNumber: null }, { paragraphNumber: "1" }],
    },
    { number: 2, locale: "EN" },
    { number: 3, locale: "FR" },
  ]);
  expect(shown.corrigenda[0].changes[1].pieces).toContainEqual({ op: "DELETE", text: "six" });
});

it("shows a proposal only to staff, and changes no words before it is confirmed", async () => {
  const id = await adopted();
  const corrigendumId = await proposeCorrigendum(secretariat, id, MONTHS);
  const fields = "mayProposeCorrigendum corrigenda { id } proposedCorrigenda { isOwn mayConfirm lacksSecondPerson }";
  const seenBy = (client: Client) => recommendationOf(client, id, fields);
  expect(await seenBy(zambia)).toEqual({ mayProposeCorrigendum: false, corrigenda: [], proposedCorrigenda: [] });
  expect((await seenBy(secretariat)).proposedCorrigenda).toEqual([
    { isOwn: true, mayConfirm: false, lacksSecondPerson: false },
  ]);
  expect(await seenBy(chair)).toMatchObject({
    mayProposeCorrigendum: true,
    proposedCorrigenda: [{ mayConfirm: true }],
  });
  expect(await wordsOf(zambia, id, "FR")).toEqual(FRENCH);
  expect([await nodeOf(zambia, corrigendumId), await nodeOf(chair, corrigendumId)]).toEqual([
    null,
    { state: "PROPOSED" },
  ]);
  expect(await confirm(zambia, corrigendumId)).toMatchObject({ code: "NOT_FOUND" });
  expect(await confirm(secretariat, corrigendumId)).toMatchObject({ code: "SECOND_PERSON_NEEDED" });
  await expectSuccess(confirm(chair, corrigendumId));
  expect(await nodeOf(zambia, corrigendumId)).toEqual({ state: "ISSUED" });
  expect(await nodeOf(await conference.as("head-ca"), corrigendumId)).toBeNull();
});

it("can be withdrawn or declined, which uses up no number, but not once it is issued", async () => {
  const id = await adopted();
  const events = await eventsDuring(africa, async () => {
    const own = await proposeCorrigendum(chair, id);
    expect(await withdraw(chair, own)).toMatchObject({ corrigendum: { state: "WITHDRAWN" } });
    expect(await withdraw(chair, own)).toMatchObject({ corrigendum: { state: "WITHDRAWN" } });
    expect(await confirm(secretariat, own)).toMatchObject({ reason: "CORRIGENDUM_STATE" });
    expect(await withdraw(secretariat, await proposeCorrigendum(chair, id))).toMatchObject({
      corrigendum: { state: "DECLINED" },
    });
    const issued = await issueCorrigendum(chair, secretariat, id);
    expect(issued.number).toBe(1);
    expect(await confirm(secretariat, issued.id)).toMatchObject({ corrigendum: { number: 1 } });
    expect(await withdraw(chair, issued.id)).toMatchObject({ reason: "CORRIGENDUM_STATE" });
  });
  expect(events.map(({ __typename }) => __typename.replace(/Corrigendum|Event/g, "")).join()).toBe(
    "Proposed,Withdrawn,Proposed,Withdrawn,Proposed,Issued",
  );
});

it("is either confirmed or withdrawn if both are sent at once", async () => {
  const corrigendumId = await proposeCorrigendum(chair, await adopted());
  const results = await Promise.all([confirm(secretariat, corrigendumId), withdraw(chair, corrigendumId)]);
  expect(results.flatMap(({ reason }) => reason ?? [])).toEqual(["CORRIGENDUM_STATE"]);
});

it("answers a retry with the first proposal, and lets one wait for each language", async () => {
  const id = await adopted();
  const input = { ...(await corrigendumInput(chair, id, MONTHS)), idempotencyKey: randomUUID() };
  const send = (values: object) => chair.mutate("proposeCorrigendum", values, "corrigendum { id }");
  const first = await expectSuccess(send(input));
  expect(await send(input)).toEqual(first);
  expect(await send({ ...input, idempotencyKey: null })).toMatchObject({ reason: "CORRIGENDUM_PROPOSED" });
  await proposeCorrigendum(chair, id);
  await expectSuccess(confirm(secretariat, first.corrigendum.id));
  expect(await send({ ...input, idempotencyKey: null })).toMatchObject({ code: "STALE_VERSION" });
});

it("names what is wrong with a proposal", async () => {
  const input = await corrigendumInput(chair, await adopted(), MONTHS);
  const [change] = input.changes;
  const untranslated = await propose(africa, "head-zm", { title: "Plain", text: "Asks for more." });
  await adopt(africa, untranslated);
  const cases: [string, object][] = [
    ["VALUE_MISSING", { changes: [] }],
    ["VALUE_MISSING", { reason: " " }],
    ["VALUE_REPEATED", { changes: [change, change] }],
    ["VALUE_UNKNOWN", { changes: [{ ...change, paragraphId: randomUUID() }] }],
    ["VALUE_INVALID", { changes: [{ ...change, text: FRENCH[0] }] }],
    ["VALUE_INVALID", { changes: [{ ...change, text: "Un.\n\nDeux." }] }],
    ["VALUE_INVALID", { changes: [{ text: "x".repeat(301) }] }],
    ["TRANSLATION_MISSING", { recommendationId: untranslated, changes: [{ text: "Simple" }] }],
    ["RECOMMENDATION_STATE", { recommendationId: await proposeWithSlip(conference, africa) }],
  ];
  for (const [reason, values] of cases)
    expect([values, (await chair.mutate("proposeCorrigendum", { ...input, ...values })).reason]).toEqual([
      values,
      reason,
    ]);
  expect(await zambia.mutate("proposeCorrigendum", input)).toMatchObject({ reason: "CHAIR_ONLY" });
});

it("takes 50 proposals for a text", async () => {
  const input = await corrigendumInput(chair, await adopted());
  const send = () => chair.mutate("proposeCorrigendum", input, "corrigendum { id }");
  for (let count = 0; count < 50; count += 1) await withdraw(chair, (await send()).corrigendum.id);
  expect(await send()).toMatchObject({ reason: "QUOTA_REACHED" });
});

describe("after the adoption is annulled", () => {
  it("the corrected words are a new version, on which the round table votes again", async () => {
    const id = await adopted();
    await issueCorrigendum(secretariat, chair, id, MONTHS);
    await issueCorrigendum(secretariat, chair, id, { words: ["every", "each"], title: "Answers" });
    const waiting = await proposeCorrigendum(chair, id, { locale: "ES", words: ["tres", "dos"] });
    const ballotId = (await recommendationOf(chair, id, "ballots { id }")).ballots[0].id;
    await expectSuccess(chair.mutate("proposeAnnulment", { ballotId, reason: "Miscounted" }));
    await expectSuccess(secretariat.mutate("confirmAnnulment", { ballotId }));

    const fields = "title es: title(locale: ES) corrigenda { id } currentVersion { number languages { isChecked } }";
    expect(await recommendationOf(zambia, id, fields)).toEqual({
      title: "Answers",
      es: "Answers",
      corrigenda: [],
      currentVersion: { number: 2, languages: [false, true, false, false].map((isChecked) => ({ isChecked })) },
    });
    expect((await wordsOf(zambia, id, "FR", "paragraphs"))[0]).toContain("trois mois");
    expect((await wordsOf(zambia, id, "EN", "paragraphs"))[1]).toContain("each year");
    expect((await wordsOf(zambia, id, "ES", "paragraphs"))[0]).toContain("tres");
    expect(await nodeOf(chair, waiting)).toEqual({ state: "LAPSED" });
    await adopt(africa, id);
    expect((await issueCorrigendum(chair, secretariat, id)).number).toBe(3);
    const record = `{ roundTable(id: "${africa.id}") { summaryRecord { sections { corrigenda } } } }`;
    expect(JSON.stringify((await zambia.send(record)).data)).toContain("The adoption was then annulled");
    expect((await verifiedTrail(server, conference.id)).findings).toEqual([]);
    expect((await recountAfter(server, conference.id)).findings).toEqual([]);
  });
});
