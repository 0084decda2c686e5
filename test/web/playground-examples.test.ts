// Covers: schema/operations/ clients/playground/
import { describe, expect, it } from "@jest/globals";
import { fillIn, forgetIds, rememberIds } from "../../clients/playground/known-ids.js";
import { readRoles } from "../../clients/playground/roles.mjs";
import { asRead } from "../support/as-read.js";
import { useServer } from "../support/server.js";
import { step } from "../support/step.js";
import type { Client } from "../support/client.js";
import { exampleOperations, exampleVariables } from "../support/operations.js";

/**
 * Runs the examples of the playground in order at the demo's practice conference. Like the page, the test replaces placeholders with ids
 * from earlier responses; only the person changes.
 */
const server = useServer({ DEMO: "on" });

describe("the examples of the playground, run in order", () => {
  const people = new Map<string, Client>();

  /** Runs an example. `change` contains the edits that a person would make in its variables. */
  const run = async (who: string, name: string, change: object = {}): Promise<any> => {
    if (!people.has(who)) people.set(who, await server.signIn(`demo-rehearsal-${who}`));
    const { variables, missing } = fillIn(exampleVariables[name]);
    expect([name, missing]).toEqual([name, []]);
    const input = variables["input"] ? { input: { ...variables["input"], ...change } } : {};
    const { text } = exampleOperations.find((one) => one.name === name)!;
    const { data, errors } = await people.get(who)!.send(text, { ...variables, ...input }, name);
    expect([name, errors]).toEqual([name, undefined]);
    rememberIds(data);
    return Object.values(data)[0];
  };
  const succeed = async (who: string, name: string, change?: object): Promise<any> => {
    const answer = await asRead(change ?? {}, (edits) => run(who, name, edits));
    expect([name, answer.__typename, answer.message]).toEqual([name, expect.stringMatching(/Success$/), undefined]);
    return answer;
  };
  const CHAIR = "facilitator-africa";

  it("cover the whole procedure of a round table", async () => {
    await step("accept credentials and open a sitting with a quorum", async () => {
      await run("credentials-officer", "Conferences");
      await run("credentials-officer", "Accreditation");
      await succeed("credentials-officer", "DecideCredentials", { decision: "ACCEPTED" });
      const { ruleSet } = await run("credentials-officer", "RuleSet");
      expect(ruleSet.code).toBe("ROTUNDA-HNCB");
      await run(CHAIR, "Me");
      expect(await run(CHAIR, "OpenRoundTable")).toMatchObject({ code: "QUORUM_NOT_MET" });
      for (const who of ["zm", "ke", "ng"]) await succeed(who, "CheckIn");
      await succeed(CHAIR, "OpenRoundTable");
      await run(CHAIR, "Room");
      await succeed(CHAIR, "TakeUpAgendaItem");
      expect((await run(CHAIR, "Quorum")).quorum).toMatchObject({ isMet: true, presentCount: 3 });
      await succeed(CHAIR, "TakeChair");
      await succeed(CHAIR, "CallAttendance");
    });

    await step("gather ideas, rank their topics, report them, and ask the room", async () => {
      for (const name of ["OpenBreakout", "ChangeBreakout"]) await succeed(CHAIR, name);
      for (const name of ["PostIdea", "WithdrawIdea", "PostIdea", "EditIdea"]) await succeed("zm", name);
      for (const name of ["SupportIdea", "MarkIdeasRead"]) await succeed("ke", name);
      const create = "CreateIdeaTopic";
      for (const name of [
        create,
        "DeleteIdeaTopic",
        create,
        create,
        "MergeIdeaTopics",
        create,
        "RenameIdeaTopic",
        "MoveIdea",
        "ShowInBreakout",
        "SetBreakoutTimer",
        "ExtendBreakoutTimer",
        "StopBreakoutTimer",
        "OpenRanking",
      ])
        await succeed(CHAIR, name);
      await succeed("zm", "NamePriorities");
      for (const name of ["CloseRanking", "ReportPriorities", "CloseBreakout", "OpenStrawPoll"])
        await succeed(CHAIR, name);
      await succeed("ke", "AnswerStrawPoll");
      expect((await run("zm", "StrawPollNow")).strawPoll.counts).toEqual([1, 0, 0]);
      await succeed(CHAIR, "CloseStrawPoll");
      expect((await run("ng", "Search")).counts).toContainEqual({ kind: "IDEA", count: 1 });

      for (const name of ["Me", "Room"]) await run("facilitator-plenary", name);
      await succeed("facilitator-plenary", "ShowPriorityTable");
      for (const name of ["CreatePriorityRow", "PlaceReportedTopic"]) await succeed("secretariat", name);
      expect((await run("zm", "RegionPriorities")).priorityTable.rows[0]).toMatchObject({
        title: "Access to databases",
        total: 1,
      });
      await run(CHAIR, "Me");
      expect((await run("ke", "Breakouts")).agendaItems[0].breakout.ranking.answerCount).toBe(1);
    });

    await step("comment on a paragraph, and support, resolve and read the comment", async () => {
      await run(CHAIR, "Room");
      await run("zm", "Text");
      await succeed("zm", "CommentOnParagraph");
      for (const name of ["EditComment", "ResolveComment", "ReopenComment"]) await succeed("zm", name);
      expect((await succeed("ke", "SupportComment")).comment.supportCount).toBe(1);
      expect((await succeed("ke", "MarkCommentsRead")).recommendation.unreadCommentCount).toBe(0);
      expect((await run("ng", "CommentThreads")).unreadCommentCount).toBeGreaterThan(0);
    });

    await step("propose an amendment and vote on it", async () => {
      await run(CHAIR, "Room");
      await run("zm", "Text");
      await succeed("zm", "ProposeAmendment");
      await succeed(CHAIR, "RuleOnAmendment");
      expect((await run("zm", "VotingOrder")).votingOrder).toHaveLength(1);
      await run("zm", "AmendmentPreview");
      await succeed(CHAIR, "PutAmendmentToVote");
      for (const who of ["zm", "ke"]) await succeed(who, "CastVote");
      await succeed("zm", "ChangeVote", { choice: "FOR" });
      expect((await succeed(CHAIR, "CloseBallot")).ballot.decision.outcome).toBe("ADOPTED");
      await succeed(CHAIR, "DeclareDecision");
      expect((await run("zm", "TextChanges")).currentVersion.number).toBe(2);
    });

    await step("retain a paragraph in a separate vote, and defeat a motion to take no action", async () => {
      await run("zm", "Text");
      expect((await run(CHAIR, "SeparateVotePreview")).division.separated).toHaveLength(1);
      for (const [name, choice] of [
        ["OpenSeparateVote", "FOR"],
        ["MoveNoAction", "AGAINST"],
      ] as const) {
        await succeed(CHAIR, name);
        await succeed("zm", "CastVote", { choice });
        for (const next of ["CloseBallot", "DeclareDecision"]) await succeed(CHAIR, next);
      }
      expect((await run("zm", "Motions")).motions).toMatchObject([{ result: "RETAINED" }, { result: "DEFEATED" }]);
    });

    await step("ask for consensus, object, and hold a roll-call vote", async () => {
      await succeed(CHAIR, "AskForConsensus");
      await succeed("zm", "ObjectToConsensus");
      expect((await run("zm", "BallotConduct")).objections).toHaveLength(1);
      await succeed(CHAIR, "DeclareDecision");
      await succeed(CHAIR, "OpenRollCall");
      const called = (await succeed(CHAIR, "CallNextDelegation")).ballot.calledDelegations[0].delegation.country
        .code as string;
      await succeed(called.toLowerCase(), "CastVote");
      await succeed(CHAIR, "CancelBallot");
    });

    await step("admit a delegation to an open ballot, read in a vote, lock the ballot and annul it", async () => {
      await run("secretariat", "Room");
      await succeed("secretariat", "SuspendVotingRights");
      await succeed(CHAIR, "OpenBallot");
      await succeed("secretariat", "RestoreVotingRights");
      await succeed(CHAIR, "AdmitToBallot");
      await run(CHAIR, "BallotConduct");
      for (const second of ["RejectReadIn", "ConfirmReadIn"]) {
        await succeed(CHAIR, "ProposeReadIn");
        await succeed("secretariat", second);
      }
      await succeed("ke", "CastVote");
      await succeed(CHAIR, "LockBallot", { seconds: 3 });
      for (let state = "LOCKING"; state === "LOCKING";) {
        await new Promise((resolve) => setTimeout(resolve, 500));
        state = (await run(CHAIR, "BallotConduct")).state;
      }
      await succeed(CHAIR, "DeclareDecision");
      await succeed("ng", "RecordVoteIntention");
      await succeed(CHAIR, "ProposeAnnulment");
      await succeed("secretariat", "ConfirmAnnulment");
    });

    await step("give the floor", async () => {
      await run(CHAIR, "Room");
      await succeed(CHAIR, "OpenSpeakersList");
      await succeed("zm", "RequestFloor");
      expect((await run("ke", "SpeakersLists")).agendaItems[0].speakersList.queue).toHaveLength(1);
      await succeed(CHAIR, "CallSpeaker");
      await succeed(CHAIR, "StartSpeaking");
      await succeed("ke", "RequestFloor", { kind: "POINT_OF_ORDER" });
      await succeed(CHAIR, "RuleOnPointOfOrder");
      await run(CHAIR, "SpeakersLists");
    });

    await step("write a draft, sponsor it and propose it", async () => {
      await succeed("zm", "DraftRecommendation");
      await succeed("ke", "SponsorRecommendation");
      await succeed("zm", "ReviseRecommendation");
      await succeed("zm", "ProposeDraft");
      await succeed("ke", "PostComment");
      await succeed("ke", "WithdrawSponsorship");
      await succeed("zm", "ProposeRecommendation");
    });

    await step("add a delegate and hand over the head of delegation", async () => {
      await run("zm", "Me");
      await succeed("zm", "AddDelegate");
      await run("secretariat", "Accreditation");
      await run("zm", "Me");
      await succeed("secretariat", "HandOverHead");
      await succeed("secretariat", "AppointCredentialsOfficer");
    });

    await step("adopt two texts, forward and merge them, publish the conclusions and recount all ballots", async () => {
      for (let text = 0; text < 2; text += 1) {
        await run(CHAIR, "Room");
        await succeed(CHAIR, "AskForConsensus");
        await succeed(CHAIR, "CloseBallot");
        expect((await succeed(CHAIR, "DeclareDecision")).ballot.decision.outcome).toBe("ADOPTED");
        await succeed(CHAIR, "ForwardRecommendation");
      }
      await run("facilitator-plenary", "Me");
      for (const who of ["zm", "ke", "ng", "ca", "mx", "ar", "bt", "fj"]) await succeed(who, "CheckIn");
      await succeed("facilitator-plenary", "OpenRoundTable");
      await run("facilitator-plenary", "Room");
      await succeed("facilitator-plenary", "TakeUpAgendaItem");
      await run("facilitator-plenary", "Room");
      await succeed("facilitator-plenary", "MergeRecommendations");
      await run("zm", "TextLineage");
      expect(await run("facilitator-plenary", "AskForConsensus")).toMatchObject({ code: "LANGUAGE_GATE_CLOSED" });
      const { languages } = (await run("secretariat", "Text")).currentVersion;
      for (const { locale, missingParagraphs } of languages.filter((one: any) => one.missingParagraphs.length > 0)) {
        const paragraphs = missingParagraphs.map(({ paragraphId }: any) => ({ paragraphId, text: `In ${locale}.` }));
        await succeed("secretariat", "FileTranslation", { locale, text: null, paragraphs });
      }
      await succeed("facilitator-plenary", "AskForConsensus");
      await succeed("facilitator-plenary", "CloseBallot");
      await succeed("facilitator-plenary", "DeclareDecision");
      expect((await run("zm", "BallotDecision")).decision).toMatchObject({
        proof: { isIntact: true },
        recount: { isConsistent: true },
      });
      await run("secretariat", "Conferences");
      await succeed("secretariat", "ArrangeConclusions");
      await succeed("secretariat", "PublishConclusions");
      expect((await run("zm", "ConclusionsDocument")).conclusionsDocument.items).toHaveLength(1);
      expect(await run("secretariat", "RecountConference")).toMatchObject({ isConsistent: true });
    });

    await step("go through a chair's text with a change said aloud, and agree it", async () => {
      for (const name of ["Me", "Room"]) await run(CHAIR, name);
      for (const name of ["ProposeChairsText", "FocusParagraph"]) await succeed(CHAIR, name);
      await run("ke", "Me");
      await succeed(CHAIR, "EnterAmendment");
      await succeed("ke", "DisownAmendment");
      await succeed(CHAIR, "EnterAmendment");
      const { pieces } = (await run("zm", "NegotiatingText")).negotiatingText.paragraphs[1];
      expect(pieces[1]).toMatchObject({ text: "six", options: [{ text: "three" }] });
      expect((await succeed("ng", "TakePosition")).amendment.positions).toHaveLength(2);
      await succeed(CHAIR, "AgreeAmendment");
      expect((await succeed(CHAIR, "MarkParagraph")).recommendation.agreedParagraphIds).toHaveLength(1);
      for (const name of ["UndoAgreement", "EndFocus"]) await succeed(CHAIR, name);
    });

    await step("write a private draft, propose it, and hand it to a drafting group", async () => {
      for (const name of ["CreatePrivateDraft", "RevisePrivateDraft", "ProposePrivateDraft"]) await succeed("ke", name);
      for (const who of ["ng", "ke"]) await run(who, "Me");
      for (const name of ["FormDraftingGroup", "ReturnFromDraftingGroup"]) await succeed(CHAIR, name);
    });
  }, 60_000);
});

describe("the examples of the structure, run in order", () => {
  it("build a conference from nothing, and change it", async () => {
    forgetIds();
    let client = await server.administrator();
    const refusals: Record<string, string> = {};
    const names = exampleOperations.map(({ name }) => name);
    for (const name of names.slice(names.indexOf("CreateConference"), names.indexOf("ReopenConference") + 1)) {
      const { text, definition } = exampleOperations.find((one) => one.name === name)!;
      if (definition.operation === "subscription") continue;
      const { variables, missing } = fillIn(exampleVariables[name]);
      const { data, errors } = await client.send(text, variables, name);
      expect([name, missing, errors]).toEqual([name, [], undefined]);
      rememberIds(data);
      const [answer] = Object.values<any>(data);
      if (answer.accessCode) client = await server.signIn(answer.accessCode);
      if (answer.reason) refusals[name] = answer.reason;
    }
    // The region has a delegation, the round table is removed, and the conference is not closed.
    expect(refusals).toEqual({
      RemoveRegion: "REGION_IN_USE",
      ReopenRoundTable: "NOT_FOUND",
      ReopenConference: "CONFERENCE_STATE",
    });
  });
});

/** playground-main-job.test.ts runs the tabs of the facilitator and the delegate. */
describe("the tabs of the roles at the 15th conference, run from left to right", () => {
  /** Returns the result type of each mutation. */
  const runTabs = async (id: string): Promise<Record<string, string>> => {
    const role = readRoles(exampleOperations).find((one) => one.id === id)!;
    const client = await server.signIn(role.code);
    forgetIds();
    const results: Record<string, string> = {};
    for (const name of role.tabs) {
      const { text, definition } = exampleOperations.find((one) => one.name === name)!;
      const { variables, missing } = fillIn(exampleVariables[name]);
      if (missing.length > 0) results[name] = `${missing.join()} unknown`;
      if (missing.length > 0 || definition.operation === "subscription") continue;
      const { data, errors } = await client.send(text, variables, name);
      expect([name, errors]).toEqual([name, undefined]);
      rememberIds(data);
      const [answer] = Object.values(data) as { __typename?: string }[];
      if (definition.operation === "mutation") results[name] = answer!.__typename!;
    }
    return results;
  };

  it("know all ids, except that of a ballot that is not open yet", async () => {
    expect(await runTabs("observer")).toEqual({ BallotTally: "ballotId unknown" });
    expect(await runTabs("secretariat")).toEqual({});
    expect(await runTabs("credentials-officer")).toEqual({ DecideCredentials: "DecideCredentialsSuccess" });
  }, 60_000);
});
