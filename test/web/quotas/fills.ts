import { expect } from "@jest/globals";
import { prepareConsultation, QUESTIONS, timeIn } from "../../support/consultation.js";
import { corrigendumInput } from "../../support/corrigenda.js";
import { recommendationOf } from "../../support/texts.js";
import { participationOf } from "../../support/delegations.js";
import { planAction } from "../../support/follow-up.js";
import { openBallot, openRoundTable } from "../../support/open-round-table.js";
import { adopt, toFirstItem } from "../../support/plenary.js";
import { expectSuccess, openPresentation } from "../../support/presentation.js";
import { copiedId, copyRows, fillWithTexts } from "../../support/quotas.js";
import { BREAKOUT_FILLS } from "./breakout-fills.js";
import { STRUCTURE_FILLS } from "./structure-fills.js";
import type { Scene } from "./scene.js";

/** Creates one more thing, and returns the result of the mutation. */
type Create = () => Promise<any>;

export interface Fill {
  /** Leaves room for exactly one more thing. */
  readonly fill: (scene: Scene, limit: number) => Promise<Create>;
  /** Checks what else must hold while the quota is used up. */
  readonly check?: (scene: Scene) => Promise<unknown>;
  /** The pages that show these things; keys of PAGES in quotas.test.ts. */
  readonly pages: readonly string[];
  /** Undoes what `check` did for these pages alone. */
  readonly cleanUp?: (scene: Scene) => Promise<unknown>;
}

/** Calls `create` until `limit` has room for one more, and returns it. Each call gets its number. */
async function repeat(limit: number, create: (n: number) => Promise<any>, existing = 0): Promise<Create> {
  let n = existing;
  while (n < limit - 1) await expectSuccess(create((n += 1)));
  return () => create((n += 1));
}

const ROOM = ["delegate", "chair", "hall"];
const TEXT = ["delegate's text", "chair's text"];
const NEW_ID = { id: copiedId("r.id") };

const draft = ({ head, plenary }: Scene, country: string, text = "Urges action.") =>
  head(country).mutate(
    "draftRecommendation",
    { agendaItemId: plenary.agendaItemId, title: "Draft", text },
    "recommendation { id }",
  );

/** 90 letters with commas between them. Each amendment changes them all, so it has the most pieces for its length. */
const letters = (letter: (index: number) => string): string =>
  Array.from({ length: 90 }, (_, index) => letter(index)).join(", ");
const amend = ({ head, ids }: Scene, country: string, n: number) =>
  head(country).mutate("proposeAmendment", {
    recommendationId: ids["text"],
    expectedVersion: 100,
    kind: "REPLACE",
    paragraphId: ids["paragraph"],
    text: letters((index) => (index === 0 ? `n${n}` : "b")),
  });

const proposeInFrench = ({ head, ids }: Scene, country: string) =>
  head(country).mutate("proposeInOwnLanguage", {
    recommendationId: ids["text"],
    expectedVersion: 100,
    locale: "FR",
    paragraphId: ids["paragraph"],
    text: "Demande davantage.",
  });

/** Shows the paragraph that has all amendments, with a position of each delegation on each of them. */
async function putFullTextOnScreens({ server, chair, ids }: Scene): Promise<void> {
  const { amendments } = await recommendationOf(chair, ids["text"]!, "amendments { id wordingHash }");
  await server.sql(
    `INSERT INTO amendment_position (amendment_id, wording_hash, delegation_id, stance, is_noted_by_staff)
     SELECT a.id, w."wordingHash", s.delegation_id, 'OPPOSE', false
     FROM json_to_recordset($1) AS w(id uuid, "wordingHash" text) JOIN amendment a USING (id) JOIN seat s USING (round_table_id)
     ON CONFLICT DO NOTHING`,
    [JSON.stringify(amendments)],
  );
  await expectSuccess(chair.mutate("focusParagraph", { recommendationId: ids["text"], paragraphId: ids["paragraph"] }));
}

const requestFloor = ({ head, itemIds }: Scene, country: string, n: number) =>
  head(country).mutate("requestFloor", { agendaItemId: itemIds[n], kind: "STATEMENT" }, "intervention { id }");

const addDelegate = ({ secretariat, delegations }: Scene, country: string) =>
  secretariat.mutate(
    "addDelegate",
    { delegationId: delegations.get(country)!.id, name: "New", function: "ADVISER" },
    "delegate { id }",
  );

const ask = ({ head, ids }: Scene, country: string) =>
  head(country).mutate(
    "askQuestion",
    { presentationId: ids["presentation"], text: "Why?", isNamed: true },
    "question { id }",
  );

const askForMeeting = ({ head, delegations }: Scene, n: number, priority: string) =>
  head("zm").mutate("requestBilateralMeeting", {
    delegationId: [...delegations].filter(([code]) => code !== "zm")[n]![1].id,
    priority,
  });

/** By the rows of docs/reference/limits.md, in their order. Each step builds on those before it. */
export const FILLS: Readonly<Record<string, Fill>> = {
  "texts that a delegation writes at a round table, with drafts and withdrawn ones": {
    pages: [],
    async fill(scene, limit) {
      const input = { agendaItemId: scene.plenary.agendaItemId, title: "Contested", text: "Urges." };
      const { recommendation } = await scene.head("zm").mutate("proposeRecommendation", input, "recommendation { id }");
      scene.ids["text"] = recommendation.id;
      return repeat(limit, () => draft(scene, "zm"), 1);
    },
  },
  "private drafts of a delegation, or of the staff, at a round table": {
    pages: [],
    fill: ({ head, plenary }, limit) =>
      repeat(limit, () =>
        head("zm").mutate("createPrivateDraft", { agendaItemId: plenary.agendaItemId, title: "Ours" }),
      ),
  },
  "texts of a round table": {
    pages: [],
    async fill(scene, limit) {
      await fillWithTexts(scene.server, scene.plenary.recommendationId, limit - 1);
      return () => draft(scene, "ke");
    },
  },
  "texts of the plenary, when one is forwarded or merged": {
    pages: [...ROOM, "overview", "texts", "merge"],
    async fill({ server, conference, plenary, ids }, limit) {
      await fillWithTexts(server, plenary.recommendationId, limit - 1);
      const americas = await openRoundTable(conference, "americas", ["head-ca", "head-us"]);
      ids["regional text"] = americas.recommendationId;
      return async () => {
        const input = { agendaItemId: americas.agendaItemId, title: "Regional", text: "Urges." };
        const { recommendation } = await americas.heads
          .get("head-ca")!
          .mutate("proposeRecommendation", input, "recommendation { id }");
        await adopt(americas, recommendation.id);
        ids["adopted text"] = recommendation.id;
        return americas.chair.mutate("forwardRecommendation", await toFirstItem(americas.chair, recommendation.id));
      };
    },
  },
  "versions of a text, when its proposer revises it": {
    pages: [],
    fill: ({ head, ids }, limit) =>
      repeat(
        limit,
        async (n) => {
          const input = {
            recommendationId: ids["text"],
            expectedVersion: n - 1,
            text: letters((index) => (index === 0 ? `v${n}` : "a")),
          };
          const fields = "recommendation { currentVersion { paragraphs { paragraphId } } }";
          const result = await head("zm").mutate("reviseRecommendation", input, fields);
          if (result.recommendation) ids["paragraph"] = result.recommendation.currentVersion.paragraphs[0].paragraphId;
          return result;
        },
        1,
      ),
  },
  "versions of a text with the same original, when a checked translation is replaced": {
    pages: [],
    fill({ secretariat, ids }, limit) {
      const text = { recommendationId: ids["regional text"], locale: "FR" };
      const replace = async (n: number) => {
        const input = { ...text, expectedVersion: n - 1 };
        await expectSuccess(
          secretariat.mutateAsRead("fileTranslation", { ...input, text: `Prie ${n - 1}.`, isConformed: true }),
        );
        return secretariat.mutateAsRead("fileTranslation", {
          ...input,
          text: `Prie ${n}.`,
          isConformed: false,
          replacesConformed: true,
        });
      };
      return repeat(limit, replace, 1);
    },
  },
  "corrigenda to a text, with those that were not issued": {
    pages: ["texts"],
    async fill({ conference, secretariat, ids }, limit) {
      const chair = await conference.as("facilitator-americas");
      return repeat(limit, async () => {
        const input = await corrigendumInput(secretariat, ids["adopted text"]!);
        const result = await secretariat.mutate("proposeCorrigendum", input, "corrigendum { id }");
        return result.corrigendum
          ? chair.mutate("confirmCorrigendum", { corrigendumId: result.corrigendum.id })
          : result;
      });
    },
  },
  "proposals of a delegation to a text in its own language, without worded ones": {
    pages: [],
    async fill(scene, limit) {
      await expectSuccess(proposeInFrench(scene, "ke"));
      await copyRows(scene.server, "proposal", "true", [2, limit - 1], NEW_ID);
      return () => proposeInFrench(scene, "ke");
    },
  },
  "proposals to a text that wait for their wording": {
    pages: [],
    async fill(scene, limit) {
      await copyRows(
        scene.server,
        "proposal",
        "r.id = (SELECT id FROM proposal ORDER BY id LIMIT 1)",
        [101, limit - 1],
        NEW_ID,
      );
      return () => proposeInFrench(scene, "ng");
    },
  },
  "amendments of a delegation to a text, without adopted ones": {
    pages: [],
    async fill(scene, limit) {
      await expectSuccess(amend(scene, "ke", 1));
      const first = `r.recommendation_id = '${scene.ids["text"]}'`;
      await copyRows(scene.server, "amendment", first, [2, limit - 1], { ...NEW_ID, number: "n" });
      return () => amend(scene, "ke", 2);
    },
  },
  "open amendments to a text": {
    pages: [],
    async fill(scene, limit) {
      const first = `r.recommendation_id = '${scene.ids["text"]}' AND r.number = 1`;
      await copyRows(scene.server, "amendment", first, [101, limit - 1], { ...NEW_ID, number: "n" });
      const translation = {
        recommendationId: scene.ids["text"],
        expectedVersion: 100,
        locale: "FR",
        text: "Demande.",
        isConformed: false,
      };
      await expectSuccess(scene.secretariat.mutateAsRead("fileTranslation", translation));
      return () => amend(scene, "ng", 3);
    },
  },
  "amendments to a text, with settled ones": {
    pages: [...TEXT, "translation"],
    async fill(scene, limit) {
      const last = `r.recommendation_id = '${scene.ids["text"]}' AND r.number = 300`;
      await scene.server.sql(`UPDATE amendment r SET state = 'ADOPTED', settled_at = now() WHERE ${last}`);
      await copyRows(scene.server, "amendment", last, [301, limit - 1], {
        ...NEW_ID,
        number: "n",
        edits: "jsonb_build_array(r.edits -> 0)",
      });
      return () => amend(scene, "ng", 4);
    },
  },
  "characters in the amendments of a delegation to a text, without adopted ones": {
    pages: ["chair's drafting", "delegate's drafting", "hall's drafting"],
    check: putFullTextOnScreens,
    cleanUp: ({ chair, plenary }) => expectSuccess(chair.mutate("endFocus", { roundTableId: plenary.id })),
    async fill({ head, plenary: { recommendationId } }, limit) {
      const addAndWithdraw = async (length: number) => {
        const input = { recommendationId, expectedVersion: 1, kind: "ADD", text: "x".repeat(length) };
        const result = await head("gh").mutate("proposeAmendment", input, "amendment { id }");
        if (result.amendment) await head("gh").mutate("withdrawAmendment", { amendmentId: result.amendment.id });
        return result;
      };
      for (let left = limit - 1; left > 0; left -= 250_000)
        await expectSuccess(addAndWithdraw(Math.min(left, 250_000)));
      return () => addAndWithdraw(1);
    },
  },
  "editorial corrections of a text, with undone ones": {
    pages: ["delegate", "chair", "hall"],
    fill: ({ secretariat, plenary: { recommendationId } }, limit) =>
      repeat(limit, async () => {
        const { currentVersion } = await recommendationOf(secretariat, recommendationId, "currentVersion { number }");
        const input = { recommendationId, expectedVersion: currentVersion.number };
        return secretariat.mutate("correctText", { ...input, title: `Title ${currentVersion.number}` });
      }),
  },
  "open requests for the floor of a delegation at a round table": {
    pages: [],
    async fill(scene, limit) {
      for (const agendaItemId of scene.itemIds.slice(0, limit + 2))
        await scene.chair.mutate("openSpeakersList", { agendaItemId });
      return repeat(limit, (n) => requestFloor(scene, "ke", n));
    },
  },
  "open requests for the floor at a round table; points of order stay possible": {
    async check({ head, plenary }) {
      const input = { agendaItemId: plenary.agendaItemId, kind: "POINT_OF_ORDER" };
      const { intervention } = await expectSuccess(head("ke").mutate("requestFloor", input, "intervention { id }"));
      await expectSuccess(head("ke").mutate("withdrawRequest", { interventionId: intervention.id }));
    },
    pages: ROOM,
    async fill(scene, limit) {
      await scene.server.sql(
        `INSERT INTO intervention (id, round_table_id, agenda_item_id, number, delegation_id, delegate_id, kind, state)
         SELECT gen_random_uuid(), $1, item, 10 + row_number() OVER (), d.delegation_id, d.id, 'QUESTION', 'QUEUED'
         FROM unnest($2::uuid[]) item, delegate d WHERE d.conference_id = $3 AND d.delegation_id <> $4
         LIMIT $5 - (SELECT count(*) FROM intervention WHERE round_table_id = $1)`,
        [scene.plenary.id, scene.itemIds.slice(0, 11), scene.conference.id, scene.delegations.get("ng")!.id, limit - 1],
      );
      let n = 0;
      return () => requestFloor(scene, "ng", (n += 1));
    },
  },
  ...BREAKOUT_FILLS,
  "straw polls of a round table, with discarded ones": {
    pages: [...ROOM, "record"],
    async fill({ server, chair, plenary }, limit) {
      const open = async () => {
        const result = await chair.mutate("openStrawPoll", { agendaItemId: plenary.agendaItemId }, "strawPoll { id }");
        if (result.strawPoll) await expectSuccess(chair.mutate("closeStrawPoll", { strawPollId: result.strawPoll.id }));
        return result;
      };
      await copyRows(server, "straw_poll", `r.id = '${(await open()).strawPoll.id}'`, [2, limit - 1], NEW_ID);
      await server.sql(
        "INSERT INTO straw_poll_answer SELECT p.id, s.delegation_id, 1 FROM straw_poll p JOIN seat s USING (round_table_id)",
      );
      return open;
    },
  },
  "drafting groups that chairs form at a conference": {
    pages: ["overview", "programme", "texts"],
    async fill({ chair, plenary: { recommendationId }, delegations }, limit) {
      const delegationIds = ["zm", "ke"].map((country) => delegations.get(country)!.id);
      return repeat(limit, async () => {
        const result = await chair.mutate("formDraftingGroup", { recommendationId, delegationIds });
        if (!result.code) await expectSuccess(chair.mutate("returnFromDraftingGroup", { recommendationId }));
        return result;
      });
    },
  },
  "ballots of a round table": {
    pages: [...ROOM, "overview", "record"],
    async fill({ server, plenary, chair, ids }, limit) {
      const ballotId = await openBallot(plenary);
      await expectSuccess(chair.mutate("cancelBallot", { ballotId, reason: "Too early." }));
      await copyRows(server, "ballot", `r.id = '${ballotId}'`, [2, limit - 1], NEW_ID);
      return async () => {
        const result = await chair.mutateAsRead(
          "openBallot",
          { recommendationId: plenary.recommendationId },
          "ballot { id }",
        );
        if (result.ballot) ids["ballot"] = result.ballot.id;
        return result;
      };
    },
  },
  "times that a person casts or changes one vote": {
    pages: [],
    async fill({ server, head, ids }, limit) {
      const ballotId = ids["ballot"];
      await expectSuccess(head("ke").mutate("castVote", { ballotId, choice: "FOR" }));
      await copyRows(server, "vote_record", `r.ballot_id = '${ballotId}'`, [2, limit - 1], { number: "n" });
      return () => head("ke").mutate("changeVote", { ballotId, choice: "AGAINST" });
    },
  },
  "read-in votes of a ballot": {
    pages: ["chair"],
    async fill({ server, chair, delegations, ids }, limit) {
      const { delegateId } = delegations.get("tz")!.delegates.get("head")!;
      const readIn = async () => {
        const result = await chair.mutate(
          "proposeReadIn",
          { ballotId: ids["ballot"], delegateId, choice: "FOR" },
          "readIn { id }",
        );
        if (result.readIn) await expectSuccess(chair.mutate("rejectReadIn", { readInId: result.readIn.id }));
        return result;
      };
      await copyRows(server, "read_in", `r.id = '${(await readIn()).readIn.id}'`, [2, limit - 1], NEW_ID);
      return readIn;
    },
  },
  "attendance calls of a round table": {
    pages: [],
    async fill({ server, plenary, chair, delegations }, limit) {
      await copyRows(server, "roll_call", `r.round_table_id = '${plenary.id}'`, [2, limit - 1], {
        ...NEW_ID,
        number: "n",
      });
      const entries = [{ delegationId: delegations.get("zm")!.id, isPresent: true }];
      return () => chair.mutate("callAttendance", { roundTableId: plenary.id, entries });
    },
  },
  "open questions of a person on a presentation": {
    pages: [],
    async fill(scene, limit) {
      scene.ids["presentation"] = await openPresentation(scene.chair, scene.plenary.agendaItemId);
      return repeat(limit, () => ask(scene, "zm"));
    },
  },
  "questions of a person on a presentation": {
    pages: [],
    fill: (scene, limit) =>
      repeat(limit, async () => {
        const result = await ask(scene, "ke");
        if (result.question) await scene.head("ke").mutate("withdrawQuestion", { questionId: result.question.id });
        return result;
      }),
  },
  "polls of a presentation": {
    pages: ["delegate"],
    fill: ({ chair, ids }, limit) =>
      repeat(limit, () =>
        chair.mutate("preparePoll", {
          presentationId: ids["presentation"],
          kind: "CHOICE",
          question: "Well?",
          options: ["Yes", "No"],
        }),
      ),
  },
  "delegates of a delegation": { pages: [], fill: (scene, limit) => repeat(limit, () => addDelegate(scene, "zm"), 1) },
  "delegates of a delegation with those who have left, for `addDelegate`": {
    pages: [],
    async fill(scene, limit) {
      const { delegate } = await addDelegate(scene, "ke");
      await copyRows(scene.server, "delegate", `r.id = '${delegate.id}'`, [3, limit - 1], {
        ...NEW_ID,
        withdrawn_at: "now()",
      });
      return () => addDelegate(scene, "ke");
    },
  },
  "delegates of a conference": {
    async check({ secretariat, conference }) {
      const input = {
        conferenceId: conference.id,
        dryRun: false,
        rows: [{ country: "NG", name: "One more", function: "ADVISER" }],
      };
      expect(await secretariat.mutate("enrolDelegates", input)).toMatchObject({ reason: "QUOTA_REACHED" });
    },
    pages: ["delegations", "chair"],
    async fill(scene, limit) {
      const { server, conference, delegations } = scene;
      const { delegate } = await addDelegate(scene, "ng");
      const [{ count, participation, account }] = await server.sql(
        `SELECT p.id AS participation, p.account_id AS account,
                (SELECT count(*)::int FROM delegate WHERE conference_id = $2 AND withdrawn_at IS NULL) AS count
         FROM delegate d JOIN participation p ON p.id = d.participation_id WHERE d.id = $1`,
        [delegate.id, conference.id],
      );
      const numbers = [count + 1, limit - 1] as const;
      const others = [...delegations].filter(([code]) => code !== "zm").map(([, { id }]) => id);
      await copyRows(server, "account", `r.id = '${account}'`, numbers, NEW_ID);
      await copyRows(server, "participation", `r.id = '${participation}'`, numbers, {
        ...NEW_ID,
        account_id: copiedId("r.account_id"),
      });
      await copyRows(server, "delegate", `r.id = '${delegate.id}'`, numbers, {
        ...NEW_ID,
        participation_id: copiedId("r.participation_id"),
        delegation_id: `('{${others.join(",")}}'::uuid[])[1 + n % ${others.length}]`,
      });
      return () => addDelegate(scene, "ng");
    },
  },
  "decisions on the credentials of a delegation; a rejection stays possible": {
    async check({ conference, delegations }) {
      const input = { delegationId: delegations.get("ug")!.id, decision: "REJECTED", reason: "Forged." };
      await expectSuccess((await conference.as("officer")).mutateAsRead("decideCredentials", input));
    },
    pages: ["delegations"],
    async fill({ server, conference, delegations }, limit) {
      const officer = await conference.as("officer");
      const delegationId = delegations.get("ug")!.id;
      const earlier = await server.sql("SELECT FROM credential_decision WHERE delegation_id = $1", [delegationId]);
      const decide = (n: number) =>
        officer.mutateAsRead("decideCredentials", {
          delegationId,
          decision: (n - earlier.length) % 2 ? "PROVISIONAL" : "ACCEPTED",
          reason: "Checked.",
        });
      return repeat(limit, decide, earlier.length);
    },
  },
  "changes of the voting rights of a delegation": {
    pages: [],
    async fill({ server, secretariat, delegations }, limit) {
      const input = { delegationId: delegations.get("rw")!.id, reason: "Arrears." };
      await expectSuccess(secretariat.mutate("suspendVotingRights", input));
      await copyRows(server, "voting_right_record", `r.delegation_id = '${input.delegationId}'`, [2, limit - 1], {
        ...NEW_ID,
        number: "n",
      });
      return repeat(
        limit,
        (n) => secretariat.mutate(n % 2 ? "suspendVotingRights" : "restoreVotingRights", input),
        limit - 1,
      );
    },
  },
  "appointments of a person": {
    pages: ["set-up"],
    async fill({ server, conference, secretariat }, limit) {
      const participationId = await participationOf(await conference.as("observer-africa"));
      const africa = conference.roundTableIds.get("africa")!;
      const numbers = [2, Math.ceil(limit / 2) + 1] as const;
      await copyRows(server, "round_table", `r.id = '${africa}'`, numbers, {
        ...NEW_ID,
        code: "'X' || chr(65 + n / 26) || chr(65 + n % 26)",
        kind: "'PANEL'",
        region_id: "NULL",
      });
      const tables = await server.sql("SELECT id FROM round_table WHERE conference_id = $1 AND kind = 'PANEL'", [
        conference.id,
      ]);
      const appoint = (n: number) =>
        secretariat.mutate("appoint", {
          roundTableId: tables[(n - 2) >> 1].id,
          participationId,
          role: n % 2 ? "OBSERVER" : "RAPPORTEUR",
        });
      return repeat(limit, appoint, 1);
    },
  },
  "requests of a delegation for bilateral meetings with the priority `MUST`": {
    pages: [],
    fill: (scene, limit) => repeat(limit, (n) => askForMeeting(scene, n, "MUST")),
  },
  "requests of a delegation for bilateral meetings": {
    pages: ["programme"],
    fill: (scene, limit) => repeat(limit, (n) => askForMeeting(scene, n, "WISH"), 5),
  },
  "consultations of a conference (`INVALID_INPUT`)": {
    pages: ["consultation"],
    async fill({ secretariat, conference }, limit) {
      for (let n = 1; n < limit; n += 1) await prepareConsultation(secretariat, conference.id);
      const closesAt = await timeIn(secretariat, 3_600);
      const input = { conferenceId: conference.id, title: "More", closesAt, questions: QUESTIONS, expectedVersion: 0 };
      return () => secretariat.mutate("prepareConsultation", input);
    },
  },
  "valid API tokens of a conference": {
    pages: ["tokens"],
    fill: ({ secretariat, conference }, limit) =>
      repeat(limit, (n) => secretariat.mutate("createApiToken", { conferenceId: conference.id, name: `Program ${n}` })),
  },
  "announcements of a conference, with withdrawn ones": {
    pages: ["announcements"],
    fill: async ({ server, secretariat, conference }, limit) => {
      const input = { conferenceId: conference.id, texts: [{ locale: "EN", text: "Photo at noon." }] };
      const create = () => secretariat.mutate("makeAnnouncement", input, "announcement { id }");
      const { announcement } = await expectSuccess(create());
      await copyRows(server, "announcement", `r.id = '${announcement.id}'`, [2, limit - 1], NEW_ID);
      return create;
    },
  },
  "webhooks of a conference": {
    pages: ["webhooks"],
    // Nothing is published in this test, so nothing is sent.
    fill: ({ server, secretariat, conference }, limit) =>
      repeat(limit, () =>
        secretariat.mutate("createWebhook", {
          conferenceId: conference.id,
          url: server.url,
          eventTypes: ["CONCLUSIONS_PUBLISHED"],
        }),
      ),
  },
  "actions of a country for a conclusion": {
    pages: [],
    fill: ({ head, conclusionId }, limit) =>
      repeat(limit, () => head("ke").mutate("planAction", { conclusionId, text: "Train." })),
  },
  "actions of a country in a series": {
    pages: [],
    async fill({ server, head, conclusionId, plenary, ids }, limit) {
      ids["action"] = await planAction(head("zm"), conclusionId, "Train.");
      await copyRows(server, "action", `r.id = '${ids["action"]}'`, [2, limit - 1], {
        ...NEW_ID,
        recommendation_id: `'${plenary.recommendationId}'`,
      });
      return () => head("zm").mutate("planAction", { conclusionId, text: "Train more." });
    },
  },
  "progress reports of an action": {
    pages: ["follow-up"],
    async fill({ server, head, ids, conclusionId }, limit) {
      const report = (text: string) =>
        head("zm").mutate("reportProgress", { actionId: ids["action"], status: "IN_PROGRESS", audience: "ALL", text });
      await expectSuccess(report("First."));
      await copyRows(server, "progress_report", `r.action_id = '${ids["action"]}'`, [2, limit - 1], { number: "n" });
      // All 500 actions of the country get that many reports, and stand under one conclusion, which the page shows.
      await server.sql("UPDATE action SET recommendation_id = $1 WHERE country_code = 'ZM'", [conclusionId]);
      await copyRows(server, "progress_report", `r.action_id = '${ids["action"]}'`, [2, 499], {
        action_id: copiedId("r.action_id"),
      });
      let n = 0;
      return () => report(`Report ${(n += 1)}.`);
    },
  },
  ...STRUCTURE_FILLS,
};
