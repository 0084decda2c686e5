import { readConfig } from "../../src/config.js";
import { MOST_DELEGATES } from "../../src/domain/accreditation/enrolment.rules.js";
import { MAXIMUM_MUSTS, MAXIMUM_REQUESTS } from "../../src/extensions/bilaterals/bilateral-request.service.js";
import { MAXIMUM_VALID_TOKENS } from "../../src/domain/conference/access/api-tokens.service.js";
import { MOST } from "../../src/domain/conference/structure.rules.js";
import { MAX_CONSULTATIONS } from "../../src/domain/conference/checks/consultation.rules.js";
import { MAX_CORRIGENDA } from "../../src/domain/corrigenda/corrigendum.inputs.js";
import type { ErrorReason } from "../../src/domain/error-reason.enums.js";
import { MAXIMUM_ACTIONS, MAXIMUM_REPORTS } from "../../src/extensions/follow-up/follow-up.service.js";
import { MAX_ASKED, MAX_OPEN } from "../../src/domain/presentations/audience-question.service.js";
import { MAX_POLLS } from "../../src/domain/presentations/poll.service.js";
import { AMENDMENT_QUOTAS, QUOTAS, RATES } from "../../src/domain/quotas.rules.js";
import { MAX_VERSIONS } from "../../src/domain/recommendation/recommendation.service.js";
import { MAX_EQUAL_VERSIONS } from "../../src/domain/translation-desk/translate-version.js";
import { MAXIMUM_WEBHOOKS } from "../../src/extensions/webhooks/webhook.service.js";
import { code, markdownTable } from "./markdown.js";

/** The tables of quotas and rates in docs/reference/limits.md. */
export function quotaTables(): Record<string, string> {
  const rates: Record<string, number> = { comments: readConfig({}).commentRate, ...RATES };
  return {
    quotas: markdownTable(
      ["what", "limit", "reason"],
      QUOTA_ROWS.map(([what, limit, reason = "QUOTA_REACHED"]) => [what, limit, code(reason)]),
    ),
    rates: markdownTable(
      ["what", "limit"],
      Object.entries(RATE_WORDS).map(([key, what]) => [what, rates[key]!]),
    ),
    amendments: markdownTable(
      ["in the amendments to one text", "of a delegation", "open ones", "all, with settled ones"],
      Object.entries(AMENDMENT_QUOTAS).map(([key, { own, open, stored }]) => [
        AMENDMENT_WORDS[key as keyof typeof AMENDMENT_QUOTAS],
        own,
        open,
        stored,
      ]),
    ),
  };
}

/** In the order in which test/web/quotas/fills.ts fills them. */
const QUOTA_ROWS: readonly (readonly [what: string, limit: number, reason?: ErrorReason])[] = [
  [
    "texts that a delegation writes at a round table, with drafts and withdrawn ones",
    QUOTAS.textsOfDelegation,
    "TOO_MANY_OWN_TEXTS",
  ],
  [
    "private drafts of a delegation, or of the staff, at a round table",
    QUOTAS.privateDrafts,
    "TOO_MANY_PRIVATE_DRAFTS",
  ],
  ["texts of a round table", QUOTAS.textsOfRoundTable, "TOO_MANY_TEXTS"],
  ["texts of the plenary, when one is forwarded or merged", QUOTAS.textsWithForwarded, "TOO_MANY_TEXTS"],
  ["versions of a text, when its proposer revises it", MAX_VERSIONS, "TOO_MANY_VERSIONS"],
  [
    "versions of a text with the same original, when a checked translation is replaced",
    MAX_EQUAL_VERSIONS,
    "TOO_MANY_VERSIONS",
  ],
  ["corrigenda to a text, with those that were not issued", MAX_CORRIGENDA],
  ["proposals of a delegation to a text in its own language, without worded ones", QUOTAS.proposalsOfDelegation],
  ["proposals to a text that wait for their wording", QUOTAS.waitingProposals],
  [
    "amendments of a delegation to a text, without adopted ones",
    AMENDMENT_QUOTAS.amendments.own,
    "TOO_MANY_OWN_AMENDMENTS",
  ],
  ["open amendments to a text", AMENDMENT_QUOTAS.amendments.open, "TOO_MANY_AMENDMENTS"],
  ["amendments to a text, with settled ones", AMENDMENT_QUOTAS.amendments.stored, "TOO_MANY_AMENDMENTS"],
  [
    "characters in the amendments of a delegation to a text, without adopted ones",
    AMENDMENT_QUOTAS.characters.own,
    "TOO_MANY_OWN_AMENDMENTS",
  ],
  ["editorial corrections of a text, with undone ones", QUOTAS.editorialCorrections],
  [
    "open requests for the floor of a delegation at a round table",
    QUOTAS.floorRequestsOfDelegation,
    "TOO_MANY_FLOOR_REQUESTS",
  ],
  [
    "open requests for the floor at a round table; points of order stay possible",
    QUOTAS.floorRequestsOfRoundTable,
    "TOO_MANY_FLOOR_REQUESTS",
  ],
  ["ideas of a delegation on an agenda item, with withdrawn ones", QUOTAS.ideasOfDelegation],
  ["ideas on an agenda item, with withdrawn ones", QUOTAS.ideasOfBreakout],
  ["topics of an agenda item", QUOTAS.topicsOfBreakout],
  ["agenda items on which a round table reports to the plenary, without those of splits", QUOTAS.reportsOfRoundTable],
  ["rows that the secretariat arranges in a table of priorities", QUOTAS.priorityRows],
  ["straw polls of a round table, with discarded ones", QUOTAS.strawPolls],
  ["drafting groups that chairs form at a conference", QUOTAS.draftingGroups],
  ["ballots of a round table", QUOTAS.ballots],
  ["times that a person casts or changes one vote", QUOTAS.votesOfPerson, "TOO_MANY_VOTE_CHANGES"],
  ["read-in votes of a ballot", QUOTAS.readIns],
  ["attendance calls of a round table", QUOTAS.attendanceCalls],
  ["open questions of a person on a presentation", MAX_OPEN, "TOO_MANY_QUESTIONS"],
  ["questions of a person on a presentation", MAX_ASKED, "TOO_MANY_QUESTIONS"],
  ["polls of a presentation", MAX_POLLS, "TOO_MANY_POLLS"],
  ["delegates of a delegation", MOST_DELEGATES, "DELEGATION_FULL"],
  ["delegates of a delegation with those who have left, for `addDelegate`", QUOTAS.delegatesEverAdded],
  ["delegates of a conference", QUOTAS.delegatesOfConference],
  ["decisions on the credentials of a delegation; a rejection stays possible", QUOTAS.credentialDecisions],
  ["changes of the voting rights of a delegation", QUOTAS.votingRightRecords],
  ["appointments of a person", QUOTAS.appointmentsOfPerson],
  [
    "requests of a delegation for bilateral meetings with the priority `MUST`",
    MAXIMUM_MUSTS,
    "TOO_MANY_BILATERAL_MUSTS",
  ],
  ["requests of a delegation for bilateral meetings", MAXIMUM_REQUESTS, "TOO_MANY_BILATERAL_REQUESTS"],
  ["consultations of a conference (`INVALID_INPUT`)", MAX_CONSULTATIONS, "VALUE_OUT_OF_RANGE"],
  ["valid API tokens of a conference", MAXIMUM_VALID_TOKENS, "TOO_MANY_API_TOKENS"],
  ["announcements of a conference, with withdrawn ones", QUOTAS.announcements, "TOO_MANY_ANNOUNCEMENTS"],
  ["webhooks of a conference", MAXIMUM_WEBHOOKS, "TOO_MANY_WEBHOOKS"],
  ["actions of a country for a conclusion", MAXIMUM_ACTIONS, "TOO_MANY_ACTIONS"],
  ["actions of a country in a series", QUOTAS.actionsOfCountry],
  ["progress reports of an action", MAXIMUM_REPORTS, "TOO_MANY_REPORTS"],
  ["regions of a conference", MOST.regions],
  ["delegations of a conference, with those that have left", MOST.delegations],
  ["round tables of a conference, without the drafting groups of chairs", MOST.roundTables],
  ["seats of a round table, with those that have ended", QUOTAS.seatsOfRoundTable],
  ["items of an agenda, for `addAgendaItem`", MOST.agendaItems],
  ["staff of a conference, with those who have left", MOST.staff],
  ["versions of a rule set in a series", QUOTAS.versionsOfRules],
];

const RATE_WORDS: Record<"comments" | keyof typeof RATES, string> = {
  comments:
    "comments of a delegation and their edits, or of a person or API token without one; `COMMENT_RATE` changes it",
  commentReactions:
    "reactions to comments (support, resolve, reopen) of a delegation, or of a person or API token without one",
  drafting: "texts, versions, amendments and sponsorships of a delegation; for a chair, also moves of texts",
  ideas:
    "ideas, their edits, support that is taken back, new topics, rankings, priorities, corrected reports, showing an idea or topic, and setting or extending a timer, of a delegation, or of a person without one",
  strawPollAnswers: "answers of a delegation to straw polls, with changes",
  positions: "positions of a delegation, or those that one member of staff notes",
  paragraphSteps: "paragraphs that a chair takes up, marks or reopens",
  floorRequests:
    "requests for the floor of a delegation; for a chair, those restored after a skip or the end of a speech",
  spokenEntries: "[entries for delegations](../api/procedures.md#what-is-said-aloud) of a member of staff",
  checkIns: "check-ins of a person",
};

const AMENDMENT_WORDS: Record<keyof typeof AMENDMENT_QUOTAS, string> = {
  amendments: "amendments",
  changes: "changes",
  phrases: "phrases that they change",
  characters: "characters; a change counts with its whole paragraph",
};
