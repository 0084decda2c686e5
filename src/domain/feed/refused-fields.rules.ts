/**
 * Returns why `liveRoundTable` and `liveMyRoundTable` refuse a field such as `Ballot.myVote`, and what to use instead;
 * undefined if the field is live. A test requires that each field under `RoundTable` is `@shareable` or listed here.
 */
export function adviceFor(field: string, isShareable: boolean): string | undefined {
  const listed = REFUSED_FIELDS.find(({ fields }) => fields.includes(field))?.advice;
  const isOfConference = !isShareable && field.startsWith("Conference.");
  return listed ?? (isOfConference ? "is not part of the round table. Use the query `conference`." : undefined);
}

const fieldsOf = (type: string, names: string): string[] => names.split(" ").map((name) => `${type}.${name}`);

export const REFUSED_FIELDS: readonly { readonly advice: string; readonly fields: readonly string[] }[] = [
  {
    advice:
      "depends on the viewer. Use the query `ballot`, and `myBallotEvents` for later changes. Or select `myVotes` of `liveMyRoundTable`.",
    fields: ["Ballot.myVote"],
  },
  {
    advice: "depends on the viewer. Use the query `ballot`, and `myBallotEvents` for later changes.",
    fields: fieldsOf("Ballot", "isMyVoteByHead isEligible"),
  },
  {
    advice: "depends on the viewer. Load it with the query `roundTable`.",
    fields: [
      ...fieldsOf("AgendaItem", "unreadCount regionalItems"),
      ...fieldsOf("Annulment", "mayConfirm"),
      ...fieldsOf("AudienceQuestion", "mergedInto"),
      ...fieldsOf("Ballot", "hasVoted receipt"),
      ...fieldsOf("Breakout", "ourIdeaIds supportedIdeaIds unreadIdeaCount unreadIdeaIds"),
      ...fieldsOf("Corrigendum", "proposedBy confirmedBy isOwn mayConfirm lacksSecondPerson"),
      ...fieldsOf("Decision", "recount"),
      ...fieldsOf("Delegation", "credentialDecisions votingRightRecords"),
      ...fieldsOf("Idea", "isOurs isSupportedByUs answerPart"),
      ...fieldsOf("Participation", "hasAccessCode externalId appointments identityLink translatedRoundTableIds"),
      ...fieldsOf("Poll", "myAnswer"),
      ...fieldsOf("Presentation", "myQuestions supportedQuestionIds preparedPolls mayRun"),
      ...fieldsOf("Ranking", "ourPriorities ourEarlierPriorities hasOurChoiceLostTopic myEnteredPriorities"),
      ...fieldsOf("Recommendation", "unreadCommentCount unreadCommentIds mayProposeCorrigendum lacksSecondPerson"),
      ...fieldsOf("RoundTable", "myAdmission earlyCheckIns translators summaryRecord lastReopening"),
      ...fieldsOf("Sitting", "isMine myBilateralTable"),
      ...fieldsOf("StrawPoll", "ourAnswer"),
    ],
  },
  {
    advice: "depends on what happens outside of this round table. Load it with the query `roundTable`.",
    fields: [
      ...fieldsOf("AgendaItem", "conclusions earlierConclusions"),
      ...fieldsOf("Corrigendum", "recommendation"),
      ...fieldsOf("DraftingGroup", "roundTable origin copy"),
      ...fieldsOf("Paragraph", "origins similar"),
      ...fieldsOf("PriorityRow", "theme"),
      ...fieldsOf("Ranking", "canBeReported"),
      ...fieldsOf("Recommendation", "conclusions forwardingTargets origins derived lineage takesLateTranslations"),
      ...fieldsOf("Region", "roundTable meetingRoom"),
      ...fieldsOf("RoundTable", "splitProgress isPrivate"),
      ...fieldsOf("Sitting", "bilateralTablesInUse"),
      ...fieldsOf("Theme", "delegations agendaItems"),
      ...fieldsOf("VersionLanguage", "outdatedElsewhere"),
    ],
  },
  {
    advice: "changes with the clock. Select `sittings { room startsAt endsAt }`.",
    fields: fieldsOf("RoundTable", "room startsAt"),
  },
  {
    advice: "changes with the clock. Select `endsAt` or `startedAt`, and compare it with the query `serverTime`.",
    fields: fieldsOf("Intervention", "secondsUsed"),
  },
  { advice: "changes with the clock. Use the query `conference`.", fields: fieldsOf("Conference", "joining") },
];
