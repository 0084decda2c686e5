import { PARAGRAPHS } from "../texts.js";

/**
 * Mutations with their example inputs. Each `<placeholder>` is the id of the newest such object. `input` replaces parts of
 * the example, `by` names the sender if not anybody may be it, and `then` renames ids for the later steps.
 */
export interface Step {
  readonly name: string;
  readonly input?: object;
  readonly by?: string;
  readonly then?: Readonly<Record<string, string>>;
}

const names = (text: string): string[] => text.trim().split(/\s+/);
const each = (text: string): Step[] => names(text).map((name) => ({ name }));
const step = (name: string, input: object, more: Partial<Step> = {}): Step => ({ name, input, ...more });

const newText = (input = {}) => step("proposeRecommendation", { text: null, paragraphs: PARAGRAPHS, ...input });
const amend = (words: string, input = {}) =>
  step("proposeAmendment", { text: `Requests ${words} on progress at the next conference.`, ...input }, { by: "ke" });
const forZambia = { onBehalfOfId: "<otherDelegationId>" };
const checkIns = ["zm", "ke", "ng"].map((by) => step("checkIn", {}, { by }));
const adoption = each("openBallot castVote closeBallot declareDecision");

const SET_UP: Step[] = [
  ...each(`openConference changeConference setOrganisationName changeRules createRegion changeRegion`),
  step("createRoundTable", {}, { then: { newRoundTableId: "roundTableId", roundTableId: "africaId" } }),
  step("removeRoundTable", { roundTableId: "<newRoundTableId>" }),
  step("removeRegion", {}, { then: { regionId: "africanRegionId" } }),
  step("addDelegations", { delegations: [{ countryCode: "AW", regionId: "<regionId>" }] }),
  ...each("changeDelegation changeSeats"),
  step("withdrawDelegation", {}, { then: { delegationId: "nigeriaId" } }),
  ...each(`changeRoundTable changeProgramme addStaff changeStaff removeStaff addDelegate`),
  step("changeDelegateFunction", {}, { then: { addedDelegateId: "delegateId" } }),
  ...each(`acceptCredentials decideCredentials suspendVotingRights restoreVotingRights enrolDelegates`),
  step("handOverHead", { toDelegateId: "<delegateId>" }),
  step("handOverHead", { toDelegateId: "<nigerianHeadId>" }),
  step("withdrawDelegate", { delegateId: "<addedDelegateId>" }),
  ...each("openJoining askToJoin openJoining"),
  step("admitJoinRequests", { checkInAt: null, function: "ADVISER" }),
  ...each("undoJoinAdmissions closeJoining admitWithoutDevice"),
  step("changeCountry", { participationId: "<newcomerId>" }),
  step("withdrawDelegation", { delegationId: "<newCountryId>" }, { then: { delegationId: "nigeriaId" } }),
  ...each(`addStaff appointCredentialsOfficer dismissCredentialsOfficer correctName`),
  ...each(`prepareConsultation openConsultation saveAnswerPart submitAnswer closeConsultation`),
  step("fileThemes", { themes: [{ title: "Borders", delegationIds: ["<otherDelegationId>"] }] }),
  ...each("publishThemes"),
  step("setAgendaItemSources", { themeIds: [] }),
  ...each(`changeAgenda changeAgendaItem addAgendaItem`),
  step("removeAgendaItem", {}, { then: { agendaItemId: "africanItemId" } }),
];

const SITTING: Step[] = [
  ...each("openRoundTable undoRoundTableOpening openRoundTable openHallScreen checkIn checkOut"),
  ...checkIns,
  ...each("callAttendance"),
  ...each(`appoint handOverChair takeChair endAppointment anonymisePerson suspendRoundTable resumeRoundTable
    takeUpAgendaItem suspendAgendaItem takeUpAgendaItem deferAgendaItem reopenAgendaItem openSpeakersList requestFloor withdrawRequest requestFloor
    skipSpeaker restoreIntervention callSpeaker startSpeaking extendTime pauseSpeaker resumeSpeaker endSpeech`),
  step("requestFloor", { kind: "POINT_OF_ORDER" }),
  ...each(`ruleOnPointOfOrder closeSpeakersList setPresentation eraseName removeSlides openQuestions`),
  step("askQuestion", {}, { then: { otherQuestionId: "questionId" } }),
  ...each("askQuestion"),
  ...["supportQuestion", "withdrawQuestionSupport"].map((name) => step(name, {}, { by: "ke" })),
  ...each(`showQuestion hideQuestion markQuestionAnswered reopenQuestion setQuestionAside reopenQuestion mergeQuestion
    askQuestion withdrawQuestion closeQuestions preparePoll deletePoll preparePoll openPoll`),
  ...["chair", "secretariat", "zm", "ke", "ng"].map((by) => step("answerPoll", {}, { by })),
  ...each(`closePoll showPollResults openStrawPoll correctStrawPoll answerStrawPoll closeStrawPoll discardStrawPoll`),
];

const BREAKOUT: Step[] = [
  ...each(`openBreakout changeBreakout setBreakoutTimer extendBreakoutTimer stopBreakoutTimer postIdea showInBreakout
    saveTranslation changeOriginalLanguage editIdea`),
  step("supportIdea", {}, { by: "ke" }),
  step("createIdeaTopic", { title: "First" }, { then: { otherTopicId: "topicId" } }),
  ...each(`createIdeaTopic deleteIdeaTopic createIdeaTopic moveIdea mergeIdeaTopics createIdeaTopic renameIdeaTopic`),
  step("openRanking", { priorityCount: 1 }),
  ...each(`namePriorities closeRanking reportPriorities withdrawIdea closeBreakout`),
];

const TEXTS: Step[] = [
  ...each(`draftRecommendation reviseRecommendation proposeDraft withdrawRecommendation`),
  step("takeUpRecommendation", {}, { by: "ke" }),
  ...each(`createPrivateDraft revisePrivateDraft proposePrivateDraft`),
  step("fileTranslation", { text: "نص.\n\nنص." }),
  step("moveRecommendation", { agendaItemId: "<lastItemId>" }),
  step("removeRecommendation", {}, { then: { agendaItemId: "africanItemId" } }),
  newText(forZambia),
  ...each("disownRecommendation"),
  newText(),
  ...["sponsorRecommendation", "withdrawSponsorship"].map((name) => step(name, {}, { by: "ke" })),
  ...each("postComment editComment"),
  step("supportComment", {}, { by: "ke" }),
  ...each(`resolveComment reopenComment withdrawComment postComment eraseText correctText undoTextCorrection
    focusParagraph markParagraph proposeInOwnLanguage withdrawProposal proposeInOwnLanguage declineProposal`),
  step("proposeAmendment", forZambia),
  ...each("correctAmendment disownAmendment"),
  step("fileTranslation", { locale: "FR", text: PARAGRAPHS.map(() => "Texte.").join("\n\n") }),
  amend("a note"),
  ...each("fileAmendmentTranslation takePosition agreeAmendment undoAgreement withdrawAmendment"),
  amend("a study"),
  step("ruleOnAmendment", {}, { then: { otherAmendmentId: "amendmentId" } }),
  amend("a survey"),
  step("ruleOnAlternatives", { areAlternatives: false }, { then: { laterAmendmentId: "amendmentId" } }),
  step("acceptAmendment", { amendmentId: "<otherAmendmentId>" }, { then: { amendmentId: "laterAmendmentId" } }),
  ...each("ruleOnContradiction"),
  amend("a letter"),
  step("ruleOnAmendment", { isInOrder: false, reason: "Too late." }),
  ...each("endFocus formDraftingGroup returnFromDraftingGroup"),
];

const BALLOTS: Step[] = [
  step("openMotion", { kind: "NO_ACTION", paragraphIds: null }),
  ...each("castVote cancelBallot"),
  step("openBallot", { mode: "CONSENSUS" }),
  ...each("objectToConsensus declareDecision"),
  step("openBallot", { mode: "ROLL_CALL" }),
  ...each("callNextDelegation castVote"),
  step("callNextDelegation", { lastCall: 1 }),
  ...each("cancelBallot"),
  step("openBallot", { mode: "SECRET" }),
  ...each("castSecretVote castSecretVote castSecretVote closeBallot proposeAnnulment withdrawAnnulment"),
  ...each("proposeAnnulment confirmAnnulment"),
  step("checkOut", {}, { by: "ng" }),
  ...each("openBallot"),
  step("checkIn", {}, { by: "ng", then: { delegateId: "nigerianHeadId", delegationId: "nigeriaId" } }),
  ...each(`admitToBallot castVote changeVote proposeReadIn rejectReadIn proposeReadIn confirmReadIn`),
  step("lockBallot", { seconds: 60 }),
  ...each(`stopCountdown extendBallot closeBallot recordVoteIntention declareDecision`),
  step(
    "forwardRecommendation",
    { agendaItemId: "<plenaryItemId>" },
    { by: "secretariat", then: { earlierForwardedId: "forwardedId" } },
  ),
  ...each(`proposeCorrigendum withdrawCorrigendum proposeCorrigendum confirmCorrigendum`),
  newText({ title: "Second" }),
  ...adoption,
  step("forwardRecommendation", { agendaItemId: "<plenaryItemId>" }, { by: "secretariat" }),
  ...each("deferAgendaItem closeRoundTable reopenRoundTable resumeRoundTable"),
  step("closeRoundTable", {}, { then: { roundTableId: "plenaryId", agendaItemId: "plenaryItemId" } }),
];

const AT_AFRICA = { roundTableId: "<africaId>" };

/** Africa meets again, on the item of the plenary. */
const SPLIT: Step[] = [
  step("cancelRoundTable", { roundTableId: "<americasId>" }),
  step("reopenRoundTable", AT_AFRICA),
  ...each("splitByRegion"),
  ...each("changeSplit"),
  step("changeSplit", { minutes: null, removesLimit: true }),
  step("callChair", AT_AFRICA, { by: "ke" }),
  step("callChair", { ...AT_AFRICA, reason: null }, { by: "ke" }),
  step("callChair", AT_AFRICA, { by: "ke" }),
  step("createIdeaTopic", { title: "First" }),
  ...each("createIdeaTopic postIdea createTopicFromIdea postIdea"),
  step("openRanking", { includesIdeas: true }),
  ...each("namePriorities returnToPlenary"),
  step("withdrawIdea", {}, { by: "secretariat" }),
  step("resumeRoundTable", AT_AFRICA),
  step("closeRoundTable", AT_AFRICA, { then: { roundTableId: "plenaryId" } }),
];

const PLENARY: Step[] = [
  ...each("openRoundTable takeUpAgendaItem"),
  ...checkIns,
  step("createPriorityRow", { topicIds: ["<reportedTopicId>"] }),
  ...each("showPriorityTable renamePriorityRow placeReportedTopic deletePriorityRow"),
  ...SPLIT,
  step("mergeRecommendations", { recommendationIds: ["<forwardedId>", "<earlierForwardedId>"] }),
  ...adoption,
  ...each("arrangeConclusions deferAgendaItem addAgendaItem"),
  ...each("takeUpAgendaItem closeAgendaItem closeRoundTable closeConference reopenConference publishConclusions"),
];

/** One conference from its opening to its conclusions. */
export const STEPS: readonly Step[] = [SET_UP, SITTING, BREAKOUT, TEXTS, BALLOTS, PLENARY].flat();

/** The mutations that are no step, by their reason. */
export const NOT_PLAYED: Readonly<Record<string, readonly string[]>> = {
  "changes only sessions, secrets and addresses": names(`
    continueAsSecretariat createApiToken createCalendar createWebhook deleteCalendar deleteWebhook issueAccessCode
    issueAccessCodes linkIdentities redeliverWebhook refreshSession reissueAccessCode requestMailLink revokeAccessCodes
    revokeApiToken revokeEarlierAccessCodes sendInvitations sendReminders setContact setExternalId signIn signOut
    removeStarterSecret unlinkIdentity`),
  "creates another conference, or sends other mutations": names(`
    createConference importConference startRehearsal startRoundTable stopRehearsal`),
  "changes only fields that liveRoundTable refuses or does not reach": names(`
    answerBilateralRequest arrangeBilateralMeetings assignTranslator changeAction discardPrivateDraft extendConsultation
    makeAnnouncement markCommentsRead markIdeasRead markNoticesRead planAction refuseJoinRequests removeEmblem
    reopenAnswer reportProgress requestBilateralMeeting requestTranslation saveSummaryNote
    setMachineTranslation setReadingLanguage takeTranslationTask withdrawAnnouncement
    withdrawBilateralRequest`),
  "needs a text with shifted references; its own tests expect its event": ["correctReferences"],
};
