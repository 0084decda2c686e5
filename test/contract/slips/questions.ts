/** Mutations of the web app before which the user reads whether there is a way back, each with the key of that message. */
export const QUESTIONS: Readonly<Record<string, string>> = {
  // The sitting and its speakers
  FacilitatorCloseRoundTable: "closeSitting.explanation",
  FacilitatorRuleOnPointOfOrder: "speakers.rulingWords",
  DelegateWithdrawRequest: "delegate.floor.withdrawWords",
  DelegateEndSpeech: "delegate.floor.finishWords",

  // Votes
  FacilitatorOpenBallot: "opening.wayBack",
  FacilitatorLockBallot: "close.afterCountdown",
  FacilitatorCloseBallot: "close.forGood",
  FacilitatorCancelBallot: "cancel.explanation",
  FacilitatorConfirmReadIn: "readIn.waiting",
  FacilitatorProposeAnnulment: "annulment.words",
  FacilitatorConfirmAnnulment: "annulment.final",
  CorrigendumConfirm: "corrigenda.yours",
  DelegateCastVote: "delegate.ballot.final",
  DelegateCastSecretVote: "delegate.ballot.final",
  DelegateObjectToConsensus: "delegate.consensus.ends",

  // Texts and comments
  WritingDiscardDraft: "writing.discardWords",
  WritingShowText: "writing.showWords",
  WritingWithdrawText: "writing.withdrawWords",
  WritingDisownText: "writing.disownWords",
  DelegateWithdrawText: "delegate.write.withdrawWords",
  DelegateWithdrawSponsorship: "delegate.write.leaveWords",
  FacilitatorRemoveText: "text.removeExplanation",
  FacilitatorCorrectReferences: "references.until",
  WebForwardRecommendation: "forward.words",
  TextsMerge: "merge.questionWords",
  CommentsWithdraw: "comments.withdrawWords",

  // Amendments and drafting
  DelegateAcceptAmendment: "delegate.amendments.sure",
  WithdrawOpenAmendment: "corrections.withdraw.final",
  FacilitatorRuleOnAmendment: "notAdmissible.explanation",
  FacilitatorRuleOnContradiction: "deciding.final",
  WithdrawOwnProposal: "proposals.withdraw.sure",
  DeclineWaitingProposal: "proposals.decline.explanation",
  DelegateDisownAmendment: "entered.disown.sure",
  FacilitatorReturnFromDraftingGroup: "group.returnExplanation",

  // Translations and conclusions
  ConclusionsPublish: "conclusions.forever",
  MastheadRemoveEmblem: "emblem.removeWords",

  // Breakouts, priorities and straw polls
  BoardMergeIdeaTopics: "board.merge.words",
  BoardDeleteIdeaTopic: "board.delete.words",
  FacilitatorDiscardStrawPoll: "strawPoll.discardWords",
  PriorityDeleteRow: "priorities.desk.deleteWords",
  BreakoutWithdrawIdea: "breakout.withdrawWords",

  // Presentations
  FacilitatorMergeQuestion: "presentation.question.mergeWords",
  FacilitatorSetQuestionAside: "presentation.question.setAsideWords",
  DelegateWithdrawQuestion: "presentation.question.withdrawWords",
  FacilitatorOpenPoll: "presentation.polls.openWords",
  FacilitatorClosePoll: "presentation.polls.closeWords",
  FacilitatorShowPollResults: "presentation.polls.showWords",
  FacilitatorDeletePoll: "presentation.polls.deleteWords",

  // Around the sittings
  DeleteCalendar: "calendar.removeWords",
  AnswerRequestToMeet: "bilateral.giveUpWords",
  WithdrawRequestToMeet: "bilateral.giveUpWords",
  SecretariatOpenConsultation: "consultation.openWords",
  SecretariatCloseConsultation: "consultation.closeWords",
  SecretariatPublishThemes: "consultation.publishWords",
  DelegateReportProgress: "followUp.sendWords",
  SecretariatWithdrawAnnouncement: "announcement.withdrawWords",

  // People and their access
  JoiningOpen: "joining.newCodeWords",
  SecretariatSendInvitations: "mail.inviteWords",
  SecretariatSendReminders: "mail.remindWords",
  SecretariatIssueAccessCodes: "badge.replaceWords",
  SecretariatRevokeEarlierAccessCodes: "earlierCodes.effect",
  SecretariatOpenHallScreen: "screen.replaceWords",
  SecretariatUnlinkIdentity: "links.unlinkWords",
  SecretariatRevokeApiToken: "token.revokeWords",
  SecretariatDeleteWebhook: "webhooks.deleteWarning",
  PersonalDataAnonymise: "privacy.anonymiseWords",
  PersonalDataEraseText: "privacy.eraseWords",

  // The structure
  SecretariatCloseConference: "closing.effectWords",
  StructureRemoveRegion: "region.removeWords",
  StructureRemoveRoundTable: "place.removeWords",
  StructureWithdrawDelegation: "withdraw.again",
  StructureRemoveStaff: "staff.removeWords",
  SecretariatSetMachineTranslation: "machine.consent",
};
