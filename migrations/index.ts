import { CreateIdentity1764000001000 } from "./1764000001000-CreateIdentity.js";
import { CreateConference1764000002000 } from "./1764000002000-CreateConference.js";
import { CreateDelegation1764000003000 } from "./1764000003000-CreateDelegation.js";
import { CreateRoundTable1764000004000 } from "./1764000004000-CreateRoundTable.js";
import { CreateRecommendation1764000005000 } from "./1764000005000-CreateRecommendation.js";
import { CreateBallot1764000006000 } from "./1764000006000-CreateBallot.js";
import { CreateComment1764000007000 } from "./1764000007000-CreateComment.js";
import { GuardHistory1764000008000 } from "./1764000008000-GuardHistory.js";
import { CreateLiveLog1764000009000 } from "./1764000009000-CreateLiveLog.js";
import { AddIncarnation1764000010000 } from "./1764000010000-AddIncarnation.js";
import { MarkEvents1764000011000 } from "./1764000011000-MarkEvents.js";
import { GuardVotesTogether1764000012000 } from "./1764000012000-GuardVotesTogether.js";
import { ConductBallots1764000013000 } from "./1764000013000-ConductBallots.js";
import { CreateParagraph1764000014000 } from "./1764000014000-CreateParagraph.js";
import { SeatDelegations1764000015000 } from "./1764000015000-SeatDelegations.js";
import { GiveTheFloor1764000016000 } from "./1764000016000-GiveTheFloor.js";
import { CreateLineage1764000017000 } from "./1764000017000-CreateLineage.js";
import { PutAmendmentsToVote1764000018000 } from "./1764000018000-PutAmendmentsToVote.js";
import { TakeBackAnnulments1764000019000 } from "./1764000019000-TakeBackAnnulments.js";
import { SealBallots1764000020000 } from "./1764000020000-SealBallots.js";
import { CreateTrail1764000021000 } from "./1764000021000-CreateTrail.js";
import { OpenHallScreens1764000022000 } from "./1764000022000-OpenHallScreens.js";
import { DefineMajorities1764000023000 } from "./1764000023000-DefineMajorities.js";
import { MergeAmendments1764000024000 } from "./1764000024000-MergeAmendments.js";
import { KeepNamesPerConference1764000025000 } from "./1764000025000-KeepNamesPerConference.js";
import { SeatObserversInRegions1764000026000 } from "./1764000026000-SeatObserversInRegions.js";
import { RepeatRefreshes1764000027000 } from "./1764000027000-RepeatRefreshes.js";
import { MarkAbsentDelegations1764000029000 } from "./1764000029000-MarkAbsentDelegations.js";
import { BindKeys1764000030000 } from "./1764000030000-BindKeys.js";
import { EncryptPapersWithHpke1764000031000 } from "./1764000031000-EncryptPapersWithHpke.js";
import { CountFailedAttempts1764000032000 } from "./1764000032000-CountFailedAttempts.js";
import { BindAccountsToConferences1764000034000 } from "./1764000034000-BindAccountsToConferences.js";
import { ReopenAgendaItems1764000036000 } from "./1764000036000-ReopenAgendaItems.js";
import { ExtendBallots1764000037000 } from "./1764000037000-ExtendBallots.js";
import { TranslateTitles1764000038000 } from "./1764000038000-TranslateTitles.js";
import { IndexPeople1764000039000 } from "./1764000039000-IndexPeople.js";
import { ResumptionTime1764000040000 } from "./1764000040000-ResumptionTime.js";
import { TranslateTextTitles1764000041000 } from "./1764000041000-TranslateTextTitles.js";
import { ImportAmendments1764000042000 } from "./1764000042000-ImportAmendments.js";
import { CreateSitting1764000050000 } from "./1764000050000-CreateSitting.js";
import { CreateCalendarFeed1764000051000 } from "./1764000051000-CreateCalendarFeed.js";
import { CreatePresentation1764000060000 } from "./1764000060000-CreatePresentation.js";
import { CreateConsultation1764000070000 } from "./1764000070000-CreateConsultation.js";
import { CreateBilateralRequest1764000080000 } from "./1764000080000-CreateBilateralRequest.js";
import { CreateAction1764000090000 } from "./1764000090000-CreateAction.js";
import { CreateAgendaConclusion1764000100000 } from "./1764000100000-CreateAgendaConclusion.js";
import { CreateSummaryNote1764000110000 } from "./1764000110000-CreateSummaryNote.js";
import { CreateApiToken1764000120000 } from "./1764000120000-CreateApiToken.js";
import { CreateWebhook1764000130000 } from "./1764000130000-CreateWebhook.js";
import { LinkIdentities1764000140000 } from "./1764000140000-LinkIdentities.js";
import { AddQuotas1764000150000 } from "./1764000150000-AddQuotas.js";
import { PublishCounts1764000160000 } from "./1764000160000-PublishCounts.js";
import { CreateBreakout1764000170000 } from "./1764000170000-CreateBreakout.js";
import { ShowPriorityTable1764000170100 } from "./1764000170100-ShowPriorityTable.js";
import { DraftFromTopic1764000170200 } from "./1764000170200-DraftFromTopic.js";
import { ExtendComments1764000171000 } from "./1764000171000-ExtendComments.js";
import { CreateNotice1764000172000 } from "./1764000172000-CreateNotice.js";
import { CreateStrawPoll1764000173000 } from "./1764000173000-CreateStrawPoll.js";
import { IndexForSearch1764000174000 } from "./1764000174000-IndexForSearch.js";
import { AddParagraphLevel1764000180000 } from "./1764000180000-AddParagraphLevel.js";
import { AllowLongTexts1764000180100 } from "./1764000180100-AllowLongTexts.js";
import { AmendSeveralParagraphs1764000180200 } from "./1764000180200-AmendSeveralParagraphs.js";
import { TranslateSeveralChanges1764000180300 } from "./1764000180300-TranslateSeveralChanges.js";
import { TrackReferences1764000180400 } from "./1764000180400-TrackReferences.js";
import { AddMotions1764000181000 } from "./1764000181000-AddMotions.js";
import { DraftOnTheScreen1764000190000 } from "./1764000190000-DraftOnTheScreen.js";
import { WriteTogether1764000191000 } from "./1764000191000-WriteTogether.js";
import { CreateDraftingGroup1764000192000 } from "./1764000192000-CreateDraftingGroup.js";
import { AddMasthead1764000200000 } from "./1764000200000-AddMasthead.js";
import { SetUpConference1764000210000 } from "./1764000210000-SetUpConference.js";
import { ContinueAsSecretariat1764000211000 } from "./1764000211000-ContinueAsSecretariat.js";
import { KeepSubmittedAnswer1764000220000 } from "./1764000220000-KeepSubmittedAnswer.js";
import { DraftAnswerPart1764000221000 } from "./1764000221000-DraftAnswerPart.js";
import { CreateMail1764000230000 } from "./1764000230000-CreateMail.js";
import { AllowErasure1764000240000 } from "./1764000240000-AllowErasure.js";
import { EraseDraftTitles1764000240100 } from "./1764000240100-EraseDraftTitles.js";
import { EraseDraftTexts1764000240200 } from "./1764000240200-EraseDraftTexts.js";
import { IndexReplacedTokens1764000240300 } from "./1764000240300-IndexReplacedTokens.js";
import { CreateMailQueue1764000250000 } from "./1764000250000-CreateMailQueue.js";
import { HashSentInput1764000260000 } from "./1764000260000-HashSentInput.js";
import { RecordMover1764000270000 } from "./1764000270000-RecordMover.js";
import { KeepOfficersInRecord1764000270010 } from "./1764000270010-KeepOfficersInRecord.js";
import { CloseTopicsWithTrail1764000270020 } from "./1764000270020-CloseTopicsWithTrail.js";
import { HashParagraphsOfConclusions1764000280000 } from "./1764000280000-HashParagraphsOfConclusions.js";
import { GuardWhatPeopleRead1764000280100 } from "./1764000280100-GuardWhatPeopleRead.js";
import { EraseAmendments1764000280200 } from "./1764000280200-EraseAmendments.js";
import { IndexForeignKeys1764000280300 } from "./1764000280300-IndexForeignKeys.js";
import { ChangeStructure1764000290000 } from "./1764000290000-ChangeStructure.js";
import { RecordConsultedBureaus1764000290100 } from "./1764000290100-RecordConsultedBureaus.js";
import { ExternalIds1764000300000 } from "./1764000300000-ExternalIds.js";
import { Joining1764000300100 } from "./1764000300100-Joining.js";
import { NoticeCorrections1764000310000 } from "./1764000310000-NoticeCorrections.js";
import { CorrectTexts1764000310100 } from "./1764000310100-CorrectTexts.js";
import { ReportAgain1764000311000 } from "./1764000311000-ReportAgain.js";
import { ReplaceIdeas1764000311100 } from "./1764000311100-ReplaceIdeas.js";
import { CorrectStrawPolls1764000311200 } from "./1764000311200-CorrectStrawPolls.js";
import { MoveRecommendations1764000312000 } from "./1764000312000-MoveRecommendations.js";
import { RestoreInterventions1764000312100 } from "./1764000312100-RestoreInterventions.js";
import { CreateCorrigendum1764000313000 } from "./1764000313000-CreateCorrigendum.js";
import { LeadDiscussion1764000320000 } from "./1764000320000-LeadDiscussion.js";
import { CreateTranslation1764000330000 } from "./1764000330000-CreateTranslation.js";
import { SearchWordForms1764000331000 } from "./1764000331000-SearchWordForms.js";
import { SearchTopics1764000331100 } from "./1764000331100-SearchTopics.js";
import { SearchTranslations1764000331200 } from "./1764000331200-SearchTranslations.js";
import { KeepOutdatedTitles1764000332000 } from "./1764000332000-KeepOutdatedTitles.js";
import { KeepPublishedTitles1764000332100 } from "./1764000332100-KeepPublishedTitles.js";
import { CreateProposal1764000333000 } from "./1764000333000-CreateProposal.js";

/** All migrations in their order. The SQL of a released migration must not be changed. */
export const MIGRATIONS = [
  CreateIdentity1764000001000,
  CreateConference1764000002000,
  CreateDelegation1764000003000,
  CreateRoundTable1764000004000,
  CreateRecommendation1764000005000,
  CreateBallot1764000006000,
  CreateComment1764000007000,
  GuardHistory1764000008000,
  CreateLiveLog1764000009000,
  AddIncarnation1764000010000,
  MarkEvents1764000011000,
  GuardVotesTogether1764000012000,
  ConductBallots1764000013000,
  CreateParagraph1764000014000,
  SeatDelegations1764000015000,
  GiveTheFloor1764000016000,
  CreateLineage1764000017000,
  PutAmendmentsToVote1764000018000,
  TakeBackAnnulments1764000019000,
  SealBallots1764000020000,
  CreateTrail1764000021000,
  OpenHallScreens1764000022000,
  DefineMajorities1764000023000,
  MergeAmendments1764000024000,
  KeepNamesPerConference1764000025000,
  SeatObserversInRegions1764000026000,
  RepeatRefreshes1764000027000,
  MarkAbsentDelegations1764000029000,
  BindKeys1764000030000,
  EncryptPapersWithHpke1764000031000,
  CountFailedAttempts1764000032000,
  BindAccountsToConferences1764000034000,
  ReopenAgendaItems1764000036000,
  ExtendBallots1764000037000,
  TranslateTitles1764000038000,
  IndexPeople1764000039000,
  ResumptionTime1764000040000,
  TranslateTextTitles1764000041000,
  ImportAmendments1764000042000,
  CreateSitting1764000050000,
  CreateCalendarFeed1764000051000,
  CreatePresentation1764000060000,
  CreateConsultation1764000070000,
  CreateBilateralRequest1764000080000,
  CreateAction1764000090000,
  CreateAgendaConclusion1764000100000,
  CreateSummaryNote1764000110000,
  CreateApiToken1764000120000,
  CreateWebhook1764000130000,
  LinkIdentities1764000140000,
  AddQuotas1764000150000,
  PublishCounts1764000160000,
  CreateBreakout1764000170000,
  ShowPriorityTable1764000170100,
  DraftFromTopic1764000170200,
  ExtendComments1764000171000,
  CreateNotice1764000172000,
  CreateStrawPoll1764000173000,
  IndexForSearch1764000174000,
  AddParagraphLevel1764000180000,
  AllowLongTexts1764000180100,
  AmendSeveralParagraphs1764000180200,
  TranslateSeveralChanges1764000180300,
  TrackReferences1764000180400,
  AddMotions1764000181000,
  DraftOnTheScreen1764000190000,
  WriteTogether1764000191000,
  CreateDraftingGroup1764000192000,
  AddMasthead1764000200000,
  SetUpConference1764000210000,
  ContinueAsSecretariat1764000211000,
  KeepSubmittedAnswer1764000220000,
  DraftAnswerPart1764000221000,
  CreateMail1764000230000,
  AllowErasure1764000240000,
  EraseDraftTitles1764000240100,
  EraseDraftTexts1764000240200,
  IndexReplacedTokens1764000240300,
  CreateMailQueue1764000250000,
  HashSentInput1764000260000,
  RecordMover1764000270000,
  KeepOfficersInRecord1764000270010,
  CloseTopicsWithTrail1764000270020,
  HashParagraphsOfConclusions1764000280000,
  GuardWhatPeopleRead1764000280100,
  EraseAmendments1764000280200,
  IndexForeignKeys1764000280300,
  ChangeStructure1764000290000,
  RecordConsultedBureaus1764000290100,
  ExternalIds1764000300000,
  Joining1764000300100,
  NoticeCorrections1764000310000,
  CorrectTexts1764000310100,
  ReportAgain1764000311000,
  ReplaceIdeas1764000311100,
  CorrectStrawPolls1764000311200,
  MoveRecommendations1764000312000,
  RestoreInterventions1764000312100,
  CreateCorrigendum1764000313000,
  LeadDiscussion1764000320000,
  CreateTranslation1764000330000,
  SearchWordForms1764000331000,
  SearchTopics1764000331100,
  SearchTranslations1764000331200,
  KeepOutdatedTitles1764000332000,
  KeepPublishedTitles1764000332100,
  CreateProposal1764000333000,
];
