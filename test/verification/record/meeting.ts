import type { Client } from "../../support/client.js";
import { buildConference, type TestConference } from "../../support/conference.js";
import { issueCorrigendum } from "../../support/corrigenda.js";
import { agree, delegationIdOf, replaceWords } from "../../support/drafting.js";
import { openMotion, proposeStructuredText, voteAndDeclare } from "../../support/motions.js";
import { openBallot, type OpenRoundTable, openRoundTable } from "../../support/open-round-table.js";
import { adopt, forward } from "../../support/plenary.js";
import { expectSuccess } from "../../support/presentation.js";
import { rulesWith } from "../../support/rules.js";
import { castSecretVotes } from "../../support/secret-ballots.js";
import type { TestServer } from "../../support/server.js";
import { waitForCompleteTrail } from "../../support/verified-trail.js";

export interface Meeting {
  readonly conference: TestConference;
  readonly secretariat: Client;
  /** It is still open. */
  readonly africa: OpenRoundTable;
  /** The first conclusion. The plenary has amended "six months" to "ten years" in it. */
  readonly textId: string;
  /** The ballot that has adopted it. */
  readonly ballotId: string;
}

const PARAGRAPHS = [
  { kind: "PREAMBULAR", text: "Aware of the risk," },
  { kind: "OPERATIVE", text: "Asks members for six months:" },
  { kind: "OPERATIVE", level: "SUBPARAGRAPH", text: "to share their rosters." },
];

/** Holds a small conference with every kind of ballot, and publishes two conclusions. The first has a late Spanish translation, and its French is corrected. */
export async function holdMeeting(server: TestServer): Promise<Meeting> {
  const rules = rulesWith({ code: "RECORD", languageGate: false });
  const conference = await buildConference(server, { africanDelegations: 3, rules });
  const secretariat = await conference.as("secretariat");
  const africa = await openRoundTable(conference);
  const plenary = await openRoundTable(conference, "plenary", [...conference.africanHeads, "head-ca"]);
  const kenya = plenary.heads.get("head-ke")!;
  const send = (client: Client, mutation: string, input: object) => expectSuccess(client.mutate(mutation, input));

  const { id: regionalId } = await proposeStructuredText(africa, PARAGRAPHS);
  await adopt(africa, regionalId);
  const textId = await forward({ plenaryId: plenary.id, plenaryChair: plenary.chair }, africa, regionalId);
  const onText = { ...plenary, recommendationId: textId };
  const agreedId = await agree(plenary.chair, await replaceWords(kenya, textId, "six months", "ten years"));
  await send(plenary.chair, "recordVoteIntention", {
    ballotId: agreedId,
    choice: "FOR",
    isReservation: true,
    statement: "Nine would do.",
    onBehalfOfId: await delegationIdOf(kenya),
  });
  const french = { locale: "FR", title: "Ports", text: "Conscient,\n\nDemande :\n\nde partager.", isConformed: true };
  await send(secretariat, "fileTranslation", { recommendationId: textId, expectedVersion: 2, ...french });
  const motion = await openMotion(plenary, textId, null, { movedById: await delegationIdOf(kenya) });
  await voteAndDeclare(plenary, motion.ballotId, ["AGAINST"]);
  const consensusId = await openBallot(onText, { mode: "CONSENSUS" });
  await send(kenya, "objectToConsensus", { ballotId: consensusId, reason: "Too long." });
  await send(plenary.chair, "declareDecision", { ballotId: consensusId });
  await send(plenary.chair, "cancelBallot", { ballotId: await openBallot(onText), reason: "Too early." });
  const ballotId = await openBallot(onText);
  await voteAndDeclare(plenary, ballotId, ["FOR", "AGAINST", "FOR"]);
  await send(kenya, "recordVoteIntention", { ballotId, choice: "FOR", statement: "A slip." });
  const secretId = await openBallot(plenary, { mode: "SECRET" });
  await castSecretVotes(plenary, secretId, ["FOR", "FOR", "AGAINST"]);
  await voteAndDeclare(plenary, secretId, []);

  const spanish = { locale: "ES", title: "Puertos", text: "Consciente,\n\nPide:\n\nque compartan.", isConformed: true };
  await send(secretariat, "fileTranslation", { recommendationId: textId, expectedVersion: 2, ...spanish });

  await send(secretariat, "arrangeConclusions", {
    conferenceId: conference.id,
    expectedVersion: 0,
    recommendationIds: [textId, plenary.recommendationId],
    preamble: [{ locale: "EN", text: "The conference concludes:" }],
  });
  await send(secretariat, "publishConclusions", { conferenceId: conference.id });
  await send(secretariat, "changeConference", { conferenceId: conference.id, city: "Nairobi" });
  await issueCorrigendum(secretariat, plenary.chair, textId, { locale: "FR", words: ["Conscient", "Consciente"] });
  await waitForCompleteTrail(server, conference.id);
  return { conference, secretariat, africa, textId, ballotId };
}
