/**
 * Returns the example input of a mutation. The playground and the reference show it, and the tests of limits, retries and
 * the closed audit trail send it. Ids are placeholders such as `<ballotId>`.
 *
 * @param {import("graphql").GraphQLSchema} schema
 * @param {string} mutation
 * @returns {Record<string, unknown>}
 */
export function exampleInput(schema, mutation) {
  const [input] = schema.getMutationType().getFields()[mutation].args;
  return withRequiredIds(Object.values(input?.type.ofType.getFields() ?? {}), INPUTS[mutation]);
}

/**
 * Adds a placeholder for each required id that `values` lacks.
 *
 * @param {{ name: string, type: unknown }[]} fields the fields of an input, or the variables of an operation
 * @param {Record<string, unknown>} values
 * @returns {Record<string, unknown>}
 */
export function withRequiredIds(fields, values = {}) {
  const missing = fields.filter(({ name, type }) => String(type) === "ID!" && !(name in values));
  return { ...Object.fromEntries(missing.map(({ name }) => [name, `<${name}>`])), ...values };
}

const CONFERENCE_FILE = JSON.stringify({
  format: "rotunda-conference/1",
  series: { code: "TRYOUT", title: "For trying the import" },
  conference: {
    number: 1,
    title: "First tryout",
    city: "Lyon",
    startsOn: "2027-05-11",
    endsOn: "2027-05-12",
    timeZone: "Europe/Paris",
    workingLanguages: ["en"],
  },
  regions: [{ code: "NORTH", names: { en: "North" } }],
  delegations: [
    {
      ref: "no",
      country: "NO",
      region: "NORTH",
      delegates: [{ ref: "head-no", name: "Head of delegation", function: "HEAD" }],
    },
  ],
  staff: [{ ref: "secretariat", name: "Secretariat", roles: [{ role: "SECRETARIAT" }] }],
  roundTables: [
    {
      ref: "north",
      code: "NOR",
      kind: "REGIONAL",
      region: "NORTH",
      title: "North",
      seats: "REGION",
      agenda: [{ title: "Snow", kind: "DECISION" }],
    },
  ],
});

/** What each mutation needs besides its required ids. One that needs nothing else has no entry. */
export const INPUTS = {
  acceptCredentials: { delegationIds: ["<delegationId>"], reason: "The originals were received." },
  addAgendaItem: { title: "Flood warnings" },
  addDelegate: { name: "Second adviser", function: "ADVISER" },
  addDelegations: { delegations: [{ countryCode: "AW", regionId: "<regionId>" }, { organisation: "River Institute" }] },
  addStaff: { name: "Ada Banda", appointments: [{ roundTableId: "<roundTableId>", role: "RAPPORTEUR" }] },
  admitJoinRequests: { joinRequestIds: ["<joinRequestId>"], checkInAt: "<roundTableId>" },
  admitWithoutDevice: { countryCode: "TV", name: "Sina Example", checkInAt: "<roundTableId>" },
  answerBilateralRequest: { isAccepted: true },
  answerPoll: { choices: [1] },
  answerStrawPoll: { option: 1 },
  appoint: { participationId: "<participationId>", role: "VICE_CHAIR" },
  arrangeConclusions: {
    recommendationIds: ["<recommendationId>"],
    preamble: [{ locale: "EN", text: "The conference concludes:" }],
    expectedVersion: 0,
  },
  askQuestion: { text: "How long does a search take at the border?", isNamed: true },
  askToJoin: { code: "<joiningCode>", countryCode: "KE", name: "Amina Otieno" },
  assignTranslator: { participationId: "<participationId>" },
  callAttendance: { entries: [{ delegationId: "<delegationId>", isPresent: true, note: "In the second row today." }] },
  cancelBallot: { reason: "The wrong text was on the screen." },
  cancelRoundTable: { reason: "The region meets with the plenary." },
  castSecretVote: { idempotencyKey: "<a new UUID>" },
  castVote: { choice: "FOR" },
  changeAction: { expectedVersion: 1, text: "Train officers at all airports and ports.", agency: "Border police" },
  changeAgenda: {
    expectedVersion: 1,
    items: [
      { id: "<agendaItemId>", title: "Early warning", kind: "DECISION" },
      { title: "Any other business", kind: "DISCUSSION" },
    ],
  },
  changeAgendaItem: { plannedMinutes: 45 },
  changeBreakout: { question: "¿Qué frena a nuestras oficinas?", locale: "ES" },
  changeConference: { city: "Lusaka", timeZone: "Africa/Lusaka" },
  changeCountry: { countryCode: "NR" },
  changeDelegateFunction: { function: "ALTERNATE" },
  changeDelegation: { regionId: "<regionId>", dryRun: true },
  changeOriginalLanguage: { subjectId: "<ideaId>", locale: "ES" },
  changeProgramme: {
    expectedVersion: 1,
    dryRun: true,
    sittings: [
      {
        kind: "MEETING",
        roundTableId: "<roundTableId>",
        startsAt: "2027-05-04T09:00:00Z",
        endsAt: "2027-05-04T12:00:00Z",
        room: "Hall 2",
      },
    ],
  },
  changeRegion: { nameTranslations: [{ locale: "FR", text: "Haut fleuve" }] },
  changeRoundTable: { titleTranslations: [{ locale: "FR", text: "Table ronde du haut fleuve" }] },
  changeRules: { bodies: [{ majority: "TWO_THIRDS" }], dryRun: true },
  changeSeats: { unseatDelegationIds: ["<delegationId>"], dryRun: true },
  changeStaff: { isSecretariat: true },
  changeVote: { choice: "ABSTAIN" },
  correctAmendment: {
    expectedVersion: 1,
    wordings: [{ changeId: "<amendmentId>", text: "Recommends that the data is shared online." }],
  },
  correctName: { name: "Ada Banda" },
  correctReferences: { expectedVersion: 2, corrections: [{ referenceId: "<referenceId>" }] },
  correctStrawPoll: { question: "Who can live with a deadline of six months?" },
  correctText: { expectedVersion: 1, title: "Sharing data between bureaus" },
  createApiToken: { name: "Results board", scopes: [] },
  createCalendar: { locale: "EN" },
  createConference: { title: "River Commission" },
  createIdeaTopic: { title: "Databases at border posts", locale: "EN" },
  createPriorityRow: { title: "Access to databases" },
  createPrivateDraft: { title: "Mobile kits", text: "Welcomes mobile kits for posts without a fixed line." },
  createRegion: { name: "Upper river" },
  createRoundTable: { title: "Round table of the upper river", regionId: "<regionId>" },
  createWebhook: { url: "https://example.org/rotunda", eventTypes: ["DECISION_DECLARED"] },
  decideCredentials: { decision: "PROVISIONAL", reason: "The original of the letter is still under way." },
  declineProposal: { reason: "Paragraph 2 says this already." },
  discardPrivateDraft: { expectedVersion: 1 },
  draftRecommendation: {
    title: "Contacts along the routes",
    paragraphs: [
      { kind: "PREAMBULAR", text: "Convinced that officers who know each other work faster together," },
      { kind: "OPERATIVE", text: "Recommends that bureaus along a route exchange the names of their contacts;" },
      { kind: "OPERATIVE", text: "Asks the General Secretariat to keep the list." },
    ],
  },
  editComment: { body: "Could the text name who keeps the data, and for how long?" },
  editIdea: { kind: "REQUEST", body: "Connect our smaller border posts to the databases.", locale: "EN" },
  enrolDelegates: { rows: [{ country: "ZM", name: "A new adviser", function: "ADVISER" }], dryRun: true },
  eraseText: { textId: "<commentId>" },
  extendBallot: { seconds: 60 },
  extendBreakoutTimer: { seconds: 60 },
  extendConsultation: { closesAt: "2100-01-31T12:00:00Z", expectedVersion: 1 },
  extendTime: { seconds: 60 },
  fileAmendmentTranslation: { locale: "FR", text: "Recommande de partager les données dans l’heure." },
  fileThemes: { themes: [{ title: "Searches at borders", delegationIds: ["<delegationId>"] }], expectedVersion: 1 },
  fileTranslation: {
    expectedVersion: 1,
    locale: "AR",
    isConformed: true,
    text: "إن رؤساء المكاتب المركزية الوطنية،\n\nوإذ يدركون أن التدريب الذي تنظمه عدة مكاتب معاً يوفر الوقت والمال،\n\nيوصون المكاتب بأن تدرج الدورات التي تقدمها في تقويم واحد متاح لجميع المكاتب؛\n\nويوصون بأن تُعرض الأماكن الشاغرة على المكاتب المجاورة؛\n\nويطلبون إلى الأمانة العامة أن تتولى مسك هذا التقويم.",
  },
  focusParagraph: { paragraphId: "<paragraphId>" },
  formDraftingGroup: { delegationIds: ["<delegationId>", "<otherDelegationId>"] },
  handOverChair: { appointmentId: "<appointmentId>" },
  handOverHead: { toDelegateId: "<alternateId>" },
  importConference: { file: CONFERENCE_FILE },
  issueAccessCodes: { participationIds: ["<participationId>"] },
  linkIdentities: { links: [{ participationId: "<participationId>", email: "name@example.org" }] },
  lockBallot: { seconds: 10 },
  makeAnnouncement: { texts: [{ locale: "EN", text: "The group photo is taken at noon in the main hall." }] },
  markNoticesRead: { includeOlder: true },
  markParagraph: { paragraphId: "<paragraphId>", isAgreed: true, expectedVersion: 2 },
  mergeIdeaTopics: { intoTopicId: "<otherTopicId>" },
  mergeQuestion: { intoQuestionId: "<otherQuestionId>" },
  mergeRecommendations: {
    recommendationIds: ["<recommendationId>", "<otherRecommendationId>"],
    title: "One text of two",
  },
  moveIdea: { topicId: "<topicId>" },
  moveRecommendation: { agendaItemId: "<agendaItemId>" },
  namePriorities: { topicIds: ["<topicId>"] },
  objectToConsensus: { reason: "We need instructions from our capital on the second paragraph." },
  openBallot: { mode: "RECORDED" },
  openBreakout: { question: "What holds our bureaus back?" },
  openConsultation: { expectedVersion: 1 },
  openMotion: { kind: "SEPARATE_VOTE", mode: "RECORDED", paragraphIds: ["<paragraphId>"] },
  openRanking: { priorityCount: 3 },
  openSpeakersList: { seconds: 180 },
  placeReportedTopic: { topicId: "<reportedTopicId>", rowId: "<rowId>" },
  planAction: { text: "Train officers at all airports.", agency: "Border police" },
  postComment: { body: "Could the text name who keeps the data?" },
  postIdea: { kind: "CHALLENGE", body: "Our smaller border posts cannot query the databases.", locale: "EN" },
  prepareConsultation: {
    title: "What do you expect from the conference?",
    closesAt: "2099-12-31T12:00:00Z",
    questions: [
      { kind: "TEXT", text: "Which subjects should the round tables discuss?" },
      {
        kind: "SCALE",
        text: "How useful was the last conference?",
        options: [{ text: "Not at all" }, { text: "Very" }],
      },
    ],
    expectedVersion: 0,
  },
  preparePoll: {
    kind: "CHOICE",
    question: "Does your bureau search fingerprints at the border?",
    options: ["Yes", "Not yet", "No"],
  },
  proposeAmendment: {
    expectedVersion: 1,
    kind: "REPLACE",
    paragraphId: "<paragraphId>",
    text: "Recommends that bureaus give officers at borders direct access to INTERPOL's databases, day and night;",
  },
  proposeAnnulment: { reason: "The interpretation failed while the question was read out." },
  proposeCorrigendum: {
    locale: "EN",
    changes: [{ text: "Connecting border posts" }],
    reason: "The title had a typing error.",
  },
  proposeInOwnLanguage: {
    expectedVersion: 1,
    locale: "FR",
    text: "Prie le secrétariat de faire rapport chaque année.",
  },
  proposePrivateDraft: { expectedVersion: 2 },
  proposeReadIn: { choice: "FOR" },
  proposeRecommendation: {
    title: "Early warning for coastal towns",
    text: "The round table recommends that members share tide and rainfall data within the hour.",
  },
  publishThemes: { expectedVersion: 2 },
  recordVoteIntention: { choice: "FOR", statement: "Our device was out of order; we meant to vote in favour." },
  refreshSession: { refreshToken: "<refreshToken>" },
  refuseJoinRequests: { joinRequestIds: ["<joinRequestId>"] },
  removeStarterSecret: { starterSecret: "The secret that you sent with startRoundTable" },
  renameIdeaTopic: { title: "Bases de données aux frontières", locale: "FR" },
  renamePriorityRow: { locale: "EN", title: "Early warning" },
  reopenConference: { reason: "Closed by mistake." },
  reopenRoundTable: { reason: "Closed by mistake." },
  reportProgress: { status: "IN_PROGRESS", text: "Half of the officers are trained.", audience: "REGION" },
  requestBilateralMeeting: { priority: "WISH" },
  requestFloor: { kind: "STATEMENT" },
  requestMailLink: { token: "the token in the link of an invitation" },
  requestTranslation: { subjectId: "<ideaId>", locale: "FR" },
  restoreVotingRights: { reason: "The reason for the suspension is gone." },
  revisePrivateDraft: {
    baseVersion: 1,
    text: "Welcomes mobile kits for posts without a fixed line;\n\nInvites donors to pay for them.",
  },
  reviseRecommendation: {
    expectedVersion: 1,
    paragraphs: [
      { kind: "PREAMBULAR", text: "Convinced that officers who know each other work faster together," },
      {
        kind: "OPERATIVE",
        text: "Recommends that bureaus along a route exchange the names and telephone numbers of their contacts;",
      },
      { kind: "OPERATIVE", text: "Asks the General Secretariat to keep the list." },
    ],
  },
  ruleOnAlternatives: { alternativeId: "<otherAmendmentId>", areAlternatives: true },
  ruleOnAmendment: { isInOrder: true },
  ruleOnContradiction: { ruling: "LAPSE" },
  ruleOnPointOfOrder: { isUpheld: true, ruling: "The speaker will keep to the item under discussion." },
  saveAnswerPart: { questionNumber: 1, text: "Searches of fingerprints at borders.", expectedVersion: 0 },
  saveSummaryNote: { locale: "EN", text: "The debate was lively.", expectedVersion: 0 },
  saveTranslation: {
    subjectId: "<ideaId>",
    part: "",
    locale: "FR",
    wordingHash: "from TranslationQueue",
    text: "Nos postes frontières sont souvent hors ligne.",
  },
  sendInvitations: { participationIds: ["<participationId>"] },
  setAgendaItemSources: { themeIds: ["<themeId>"], expectedVersion: 1 },
  setBreakoutTimer: { seconds: 300 },
  setContact: { address: "amina.banda@example.org", language: "EN" },
  setExternalId: { externalId: "4711" },
  setOrganisationName: { names: [{ locale: "EN", text: "Coastal States Forum" }] },
  setPresentation: {
    form: "PANEL",
    abstract: "How bureaus use biometric databases in investigations.",
    speakers: [{ name: "Anna Example", office: "Head of NCB Washington" }],
    expectedVersion: 0,
  },
  setQuestionAside: { reason: "It is about another agenda item." },
  setReadingLanguage: { locale: "FR" },
  showInBreakout: { ideaId: "<ideaId>" },
  showPriorityTable: { isShown: true },
  signIn: { accessCode: "demo-facilitator-africa" },
  splitByRegion: { question: "What holds our bureaus back?", minutes: 20 },
  startRehearsal: { delegationCount: 20, speed: 10, seed: 1, agendaItemsPerRoundTable: 1 },
  startRoundTable: { title: "Early warning for coastal towns", chairName: "Maria Santos" },
  submitAnswer: { expectedVersion: 1 },
  supportComment: { isSupported: true },
  supportIdea: { isSupported: true },
  suspendVotingRights: { reason: "Decided by the plenary on its first day." },
  takePosition: { stance: "SUPPORT" },
  takeTranslationTask: { task: { subjectId: "<ideaId>", locale: "FR" } },
  undoJoinAdmissions: { joinRequestIds: ["<joinRequestId>"] },
  undoTextCorrection: { version: 2 },
  withdrawDelegation: { dryRun: true },
};
