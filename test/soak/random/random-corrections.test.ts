// Covers: domain/corrigenda/ domain/drafting/ domain/forwarding/
import { setTimeout as sleep } from "node:timers/promises";
import { expect, it } from "@jest/globals";
import type { Client } from "../../support/client.js";
import { buildConference, type TestConference } from "../../support/conference.js";
import { issueCorrigendum, wordsOf } from "../../support/corrigenda.js";
import { delegationIdOf, recordOf } from "../../support/drafting.js";
import { openRoundTable, type OpenRoundTable } from "../../support/open-round-table.js";
import { adopt, forward } from "../../support/plenary.js";
import { expectSuccess } from "../../support/presentation.js";
import { volume } from "../../support/quick.mjs";
import { recountAfter } from "../../support/recount.js";
import { readSeed } from "../../support/seed.js";
import { SeededRandom } from "../../support/seeded-random.js";
import { useServer } from "../../support/server.js";
import { proposeText, recommendationOf } from "../../support/texts.js";
import { verifiedTrail } from "../../support/verified-trail.js";

const CONFERENCES = volume({ full: 20, quick: 3 });
const WAVES = 45;
const SEED = readSeed({ variable: "RANDOM_SEED" });
/** While one kind of step has never succeeded, up to this many further conferences run. */
const FURTHER_CONFERENCES = 20;

const server = useServer({ LOG_LEVEL: "warn" });

const TEXT = `id title undoableAgreement { id }
  currentVersion { number paragraphs { paragraphId text } }
  votingOrder { amendment { id text proposedBy { id } changes { changeId text } } }`;

interface Scene {
  readonly random: SeededRandom;
  readonly table: OpenRoundTable;
  readonly staff: readonly Client[];
  readonly secretariat: Client;
  readonly itemIds: readonly string[];
  readonly heads: ReadonlyMap<string, Client>;
}

/** Sends one request from the text as everybody last saw it. Null if the step does not fit that text. */
type Step = (scene: Scene, text: any) => Promise<any> | null;

const versioned = ({ id, currentVersion }: any) => ({ recommendationId: id, expectedVersion: currentVersion.number });
const someAmendment = ({ random }: Scene, { votingOrder }: any) =>
  votingOrder.length > 0 ? random.pick<any>(votingOrder).amendment : null;
const someName = ({ random, heads }: Scene) =>
  random.maybe(0.3) ? { isChairsProposal: true } : { onBehalfOfId: random.pick([...heads.keys()]) };

function reworded(random: SeededRandom, text: string): string {
  const words = text.split(" ");
  const added = words.length < 4 || random.maybe(0.8) ? [`w${random.int(0, 9_999)}`] : [];
  return words
    .toSpliced(random.int(1, Math.max(1, words.length - 1)), random.int(added.length > 0 ? 0 : 1, 1), ...added)
    .join(" ");
}

const propose: Step = (scene, text) => {
  const { random, staff, heads } = scene;
  const { paragraphId, text: words } = random.pick<any>(text.currentVersion.paragraphs.slice(2));
  const change = random.pick([
    ...Array(4).fill({ kind: "REPLACE", paragraphId, text: reworded(random, words) }),
    { kind: "ADD", afterParagraphId: paragraphId, text: reworded(random, "Asks for some more.") },
    { kind: "MOVE", paragraphId },
    { title: reworded(random, text.title) },
  ]);
  const [sender, name] = random.maybe()
    ? [random.pick([...heads.values()]), {}]
    : [random.pick(staff), someName(scene)];
  return sender.mutate("proposeAmendment", { ...versioned(text), ...change, ...name });
};

const STEPS: Readonly<Record<string, Step>> = {
  propose,
  "propose more": propose,
  reword(scene, text) {
    const amendment = someAmendment(scene, text);
    const change = amendment?.changes.find((one: any) => one.text);
    if (!change) return null;
    const sender = scene.random.pick([...scene.staff, scene.heads.get(amendment.proposedBy.id) ?? scene.table.chair]);
    const wordings = [{ changeId: change.changeId, text: reworded(scene.random, change.text) }];
    return sender.mutate("correctAmendment", {
      amendmentId: amendment.id,
      expectedVersion: text.currentVersion.number,
      wordings,
    });
  },
  rename(scene, text) {
    const amendment = someAmendment(scene, text);
    const input = { amendmentId: amendment?.id, expectedVersion: text.currentVersion.number, ...someName(scene) };
    return amendment && scene.table.chair.mutate("correctAmendment", input);
  },
  withdraw(scene, text) {
    const amendment = someAmendment(scene, text);
    return amendment && scene.random.maybe() ? withdraw(scene, amendment) : null;
  },
  correct({ random, staff }, text) {
    const { paragraphId, text: words } = random.pick<any>(text.currentVersion.paragraphs);
    const change = random.maybe(0.2)
      ? { title: reworded(random, text.title) }
      : { paragraphId, text: reworded(random, words) };
    return random.pick(staff).mutate("correctText", { ...versioned(text), ...change });
  },
  level({ random, staff }, text) {
    const { paragraphId } = random.pick<any>(text.currentVersion.paragraphs.slice(3));
    const level = random.pick(["PARAGRAPH", "SUBPARAGRAPH"]);
    return random.pick(staff).mutate("correctText", { ...versioned(text), paragraphId, level });
  },
  "undo a correction": ({ table }, { id, currentVersion }) =>
    table.chair.mutate("undoTextCorrection", { recommendationId: id, version: currentVersion.number }),
  agree(scene, text) {
    const amendment = someAmendment(scene, text);
    const input = { amendmentId: amendment?.id, expectedVersion: text.currentVersion.number };
    return amendment && decided(text, amendment, scene.table.chair.mutate("agreeAmendment", input, BALLOT));
  },
  "undo an agreement": ({ table }, { undoableAgreement }) =>
    undoableAgreement && table.chair.mutate("undoAgreement", { ballotId: undoableAgreement.id }),
  translate({ random, secretariat }, text) {
    const paragraphs = text.currentVersion.paragraphs.map(({ paragraphId }: any) => ({
      paragraphId,
      text: reworded(random, "Demande un rapport chaque année."),
    }));
    const replacesConformed = random.maybe();
    const input = { ...versioned(text), locale: "FR", paragraphs, isConformed: !replacesConformed, replacesConformed };
    return secretariat.mutate("fileTranslation", input);
  },
  move: ({ random, table, itemIds }, { id }) =>
    random.maybe(0.3) ? moveAndReturn(table, id, random.pick(itemIds)) : null,
  vote(scene, text) {
    const amendment = someAmendment(scene, text);
    return amendment && vote(scene, text, amendment);
  },
};

const BALLOT = "ballot { id version subject }";

/** What is decided is what was shown. */
async function decided(text: any, amendment: any, opening: Promise<any>): Promise<any> {
  const result = await opening;
  if (!result.ballot) return result;
  const { version, subject } = result.ballot;
  expect([version, JSON.parse(subject).text]).toEqual([text.currentVersion.number, amendment.text]);
  return result;
}

async function vote({ table: { chair }, heads, random }: Scene, text: any, amendment: any): Promise<any> {
  const input = { ...versioned(text), amendmentId: amendment.id };
  const result = await decided(text, amendment, chair.mutate("openBallot", input, BALLOT));
  if (!result.ballot) return result;
  const ballotId = result.ballot.id;
  const choice = random.pick(["FOR", "AGAINST"]);
  await Promise.all([...heads.values()].map((head) => head.mutate("castVote", { ballotId, choice })));
  for (const name of ["closeBallot", "declareDecision"]) await expectSuccess(chair.mutate(name, { ballotId }));
  return result;
}

async function moveAndReturn({ chair, agendaItemId }: OpenRoundTable, recommendationId: string, to: string) {
  const result = await chair.mutate("moveRecommendation", { recommendationId, agendaItemId: to });
  if (!result.reason) await expectSuccess(chair.mutate("moveRecommendation", { recommendationId, agendaItemId }));
  return result;
}

/** The plenary gets the corrected words, whether a corrigendum comes before or after the forwarding. */
async function forwardWithCorrigenda({ random, table, secretariat }: Scene, conference: TestConference, id: string) {
  const { hash } = (await recommendationOf(table.chair, id, "currentVersion { hash }")).currentVersion;
  const issue = async (): Promise<void> => {
    const [first, second] = random.maybe() ? [table.chair, secretariat] : [secretariat, table.chair];
    for (let left = random.int(0, 2); left > 0; left -= 1) await issueCorrigendum(first, second, id);
  };
  await issue();
  const plenary = { plenaryId: conference.roundTableIds.get("plenary")!, plenaryChair: secretariat };
  const copyId = await forward(plenary, table, id);
  await issue();
  expect(await wordsOf(secretariat, copyId, "EN", "paragraphs")).toEqual(await wordsOf(secretariat, id, "EN"));
  expect((await recommendationOf(table.chair, id, "currentVersion { hash }")).currentVersion.hash).toBe(hash);
}

const withdraw = ({ table }: Scene, { id, proposedBy }: any) =>
  table.chair.mutate("withdrawAmendment", { amendmentId: id, onBehalfOfId: proposedBy.id });

it(`${CONFERENCES} random conferences whose corrections race with decisions pass the recount and the audit (RANDOM_SEED=${SEED})`, async () => {
  const done = new Set<string>();
  const missing = () => Object.keys(STEPS).filter((name) => !done.has(name));
  for (let number = 0; number < CONFERENCES + (missing().length > 0 ? FURTHER_CONFERENCES : 0); number += 1) {
    const conference = await buildConference(server, { africanDelegations: 4 });
    const table = await openRoundTable(conference);
    const heads = new Map<string, Client>();
    for (const head of table.heads.values()) heads.set(await delegationIdOf(head), head);
    const [rapporteur, secretariat] = [await conference.as("rapporteur-africa"), await conference.as("secretariat")];
    const random = new SeededRandom(SEED * 1000 + number);
    const items = await server.sql("SELECT id FROM agenda_item WHERE round_table_id = $1 ORDER BY position", [
      table.id,
    ]);
    const scene = {
      random,
      table,
      itemIds: items.map((one) => one.id as string),
      heads,
      secretariat,
      staff: [table.chair, rapporteur],
    };
    const { id } = await proposeText(table.heads.get("head-zm")!, table.agendaItemId);
    const read = () => recommendationOf(table.chair, id, TEXT);
    for (let wave = 0; wave < WAVES; wave += 1) {
      const text = await read();
      const take = async (name: string): Promise<void> => {
        await sleep(random.int(0, 10));
        if ((await STEPS[name]!(scene, text))?.__typename.endsWith("Success")) done.add(name);
      };
      await Promise.all(Array.from({ length: random.int(1, 3) }, () => take(random.pick(Object.keys(STEPS)))));
    }
    for (const { amendment } of (await read()).votingOrder) await expectSuccess(withdraw(scene, amendment));
    await adopt(table, id);
    await forwardWithCorrigenda(scene, conference, id);

    expect([number, (await recountAfter(server, conference.id)).findings]).toEqual([number, []]);
    expect([number, (await verifiedTrail(server, conference.id)).findings]).toEqual([number, []]);
    expect((await recordOf(table.chair, table.id)).filter((one) => /\b(undefined|null)\b|^Chair /.test(one))).toEqual(
      [],
    );
  }
  expect(missing()).toEqual([]);
  expect(server.logged.filter((line) => /deadlock|"level":50/.test(line))).toEqual([]);
}, 900_000);
