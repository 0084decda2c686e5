// Written by clients/web/generate.mjs from schema/: edit the operations there, not this file.
import { gql } from "urql";
import type * as Types from "./types.js";

export const FacilitatorOpenRoundTableDocument = /* @__PURE__ */ gql<
  Types.FacilitatorOpenRoundTableMutation,
  Types.FacilitatorOpenRoundTableMutationVariables
>(
  "fragment RoundTableStateFields on RoundTable{id state resumesAt}mutation FacilitatorOpenRoundTable($input:OpenRoundTableInput!){openRoundTable(input:$input){...on OpenRoundTableSuccess{roundTable{...RoundTableStateFields}}...on QuorumNotMet{presentCount requiredCount baseCount}...ErrorFields}}fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}",
);
export const FacilitatorUndoRoundTableOpeningDocument = /* @__PURE__ */ gql<
  Types.FacilitatorUndoRoundTableOpeningMutation,
  Types.FacilitatorUndoRoundTableOpeningMutationVariables
>(
  "fragment RoundTableStateFields on RoundTable{id state resumesAt}mutation FacilitatorUndoRoundTableOpening($input:UndoRoundTableOpeningInput!){undoRoundTableOpening(input:$input){...on UndoRoundTableOpeningSuccess{roundTable{...RoundTableStateFields agendaItems{id state}}}...ErrorFields}}fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}",
);
export const FacilitatorSuspendRoundTableDocument = /* @__PURE__ */ gql<
  Types.FacilitatorSuspendRoundTableMutation,
  Types.FacilitatorSuspendRoundTableMutationVariables
>(
  "fragment RoundTableStateFields on RoundTable{id state resumesAt}mutation FacilitatorSuspendRoundTable($input:SuspendRoundTableInput!){suspendRoundTable(input:$input){...on SuspendRoundTableSuccess{roundTable{...RoundTableStateFields}}...ErrorFields}}fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}",
);
export const FacilitatorResumeRoundTableDocument = /* @__PURE__ */ gql<
  Types.FacilitatorResumeRoundTableMutation,
  Types.FacilitatorResumeRoundTableMutationVariables
>(
  "fragment RoundTableStateFields on RoundTable{id state resumesAt}mutation FacilitatorResumeRoundTable($input:ResumeRoundTableInput!){resumeRoundTable(input:$input){...on ResumeRoundTableSuccess{roundTable{...RoundTableStateFields}}...ErrorFields}}fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}",
);
export const FacilitatorCloseRoundTableDocument = /* @__PURE__ */ gql<
  Types.FacilitatorCloseRoundTableMutation,
  Types.FacilitatorCloseRoundTableMutationVariables
>(
  "fragment RoundTableStateFields on RoundTable{id state resumesAt}mutation FacilitatorCloseRoundTable($input:CloseRoundTableInput!){closeRoundTable(input:$input){...on CloseRoundTableSuccess{roundTable{...RoundTableStateFields}}...ErrorFields}}fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}",
);
export const FacilitatorTakeChairDocument = /* @__PURE__ */ gql<
  Types.FacilitatorTakeChairMutation,
  Types.FacilitatorTakeChairMutationVariables
>(
  "mutation FacilitatorTakeChair($input:TakeChairInput!){takeChair(input:$input){...on TakeChairSuccess{roundTable{id presidingOfficer{id displayName}}}...ErrorFields}}fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}",
);
export const FacilitatorTakeUpAgendaItemDocument = /* @__PURE__ */ gql<
  Types.FacilitatorTakeUpAgendaItemMutation,
  Types.FacilitatorTakeUpAgendaItemMutationVariables
>(
  "mutation FacilitatorTakeUpAgendaItem($input:TakeUpAgendaItemInput!){takeUpAgendaItem(input:$input){...on TakeUpAgendaItemSuccess{agendaItem{...AgendaItemFields}}...ErrorFields}}fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}fragment AgendaItemFields on AgendaItem{id position kind state plannedMinutes}",
);
export const FacilitatorDeferAgendaItemDocument = /* @__PURE__ */ gql<
  Types.FacilitatorDeferAgendaItemMutation,
  Types.FacilitatorDeferAgendaItemMutationVariables
>(
  "mutation FacilitatorDeferAgendaItem($input:DeferAgendaItemInput!){deferAgendaItem(input:$input){...on DeferAgendaItemSuccess{agendaItem{...AgendaItemFields}}...ErrorFields}}fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}fragment AgendaItemFields on AgendaItem{id position kind state plannedMinutes}",
);
export const FacilitatorReopenAgendaItemDocument = /* @__PURE__ */ gql<
  Types.FacilitatorReopenAgendaItemMutation,
  Types.FacilitatorReopenAgendaItemMutationVariables
>(
  "mutation FacilitatorReopenAgendaItem($input:ReopenAgendaItemInput!){reopenAgendaItem(input:$input){...on ReopenAgendaItemSuccess{agendaItem{...AgendaItemFields}}...ErrorFields}}fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}fragment AgendaItemFields on AgendaItem{id position kind state plannedMinutes}",
);
export const FacilitatorSuspendAgendaItemDocument = /* @__PURE__ */ gql<
  Types.FacilitatorSuspendAgendaItemMutation,
  Types.FacilitatorSuspendAgendaItemMutationVariables
>(
  "mutation FacilitatorSuspendAgendaItem($input:SuspendAgendaItemInput!){suspendAgendaItem(input:$input){...on SuspendAgendaItemSuccess{agendaItem{...AgendaItemFields}}...ErrorFields}}fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}fragment AgendaItemFields on AgendaItem{id position kind state plannedMinutes}",
);
export const FacilitatorCloseAgendaItemDocument = /* @__PURE__ */ gql<
  Types.FacilitatorCloseAgendaItemMutation,
  Types.FacilitatorCloseAgendaItemMutationVariables
>(
  "mutation FacilitatorCloseAgendaItem($input:CloseAgendaItemInput!){closeAgendaItem(input:$input){...on CloseAgendaItemSuccess{agendaItem{...AgendaItemFields}}...ErrorFields}}fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}fragment AgendaItemFields on AgendaItem{id position kind state plannedMinutes}",
);
export const FacilitatorTakeUpRecommendationDocument = /* @__PURE__ */ gql<
  Types.FacilitatorTakeUpRecommendationMutation,
  Types.FacilitatorTakeUpRecommendationMutationVariables
>(
  "mutation FacilitatorTakeUpRecommendation($input:TakeUpRecommendationInput!){takeUpRecommendation(input:$input){...on TakeUpRecommendationSuccess{recommendation{...RecommendationFields}}...ErrorFields}}fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}fragment RecommendationFields on Recommendation{id symbol state agendaItem{id}ballots{id state mode openedAt}}",
);
export const FacilitatorRuleOnAmendmentDocument = /* @__PURE__ */ gql<
  Types.FacilitatorRuleOnAmendmentMutation,
  Types.FacilitatorRuleOnAmendmentMutationVariables
>(
  "fragment AmendmentStateFields on Amendment{id state symbol recommendation{id}}mutation FacilitatorRuleOnAmendment($input:RuleOnAmendmentInput!){ruleOnAmendment(input:$input){...on RuleOnAmendmentSuccess{amendment{...AmendmentStateFields}}...ErrorFields}}fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}",
);
export const FacilitatorRuleOnContradictionDocument = /* @__PURE__ */ gql<
  Types.FacilitatorRuleOnContradictionMutation,
  Types.FacilitatorRuleOnContradictionMutationVariables
>(
  "fragment AmendmentStateFields on Amendment{id state symbol recommendation{id}}mutation FacilitatorRuleOnContradiction($input:RuleOnContradictionInput!){ruleOnContradiction(input:$input){...on RuleOnContradictionSuccess{amendment{...AmendmentStateFields ...AmendmentEffects}}...ErrorFields}}fragment AmendmentEffects on Amendment{id pieces{op text}contradictions{adopted{id symbol}phrase{...ContradictedPhraseFields}}suggestion remainingPieces{op text}ifAdopted{effect phrasesToRead amendment{id symbol}contradictions{phrase{...ContradictedPhraseFields}}}possibleAlternatives{id symbol settledAt}alternatives{id}}fragment ContradictedPhraseFields on ContradictedPhrase{original adopted proposed}fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}",
);
export const FacilitatorRuleOnAlternativesDocument = /* @__PURE__ */ gql<
  Types.FacilitatorRuleOnAlternativesMutation,
  Types.FacilitatorRuleOnAlternativesMutationVariables
>(
  "mutation FacilitatorRuleOnAlternatives($input:RuleOnAlternativesInput!){ruleOnAlternatives(input:$input){...on RuleOnAlternativesSuccess{amendment{...AmendmentEffects}}...ErrorFields}}fragment AmendmentEffects on Amendment{id pieces{op text}contradictions{adopted{id symbol}phrase{...ContradictedPhraseFields}}suggestion remainingPieces{op text}ifAdopted{effect phrasesToRead amendment{id symbol}contradictions{phrase{...ContradictedPhraseFields}}}possibleAlternatives{id symbol settledAt}alternatives{id}}fragment ContradictedPhraseFields on ContradictedPhrase{original adopted proposed}fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}",
);
export const FacilitatorOpenBallotDocument = /* @__PURE__ */ gql<
  Types.FacilitatorOpenBallotMutation,
  Types.FacilitatorOpenBallotMutationVariables
>(
  "mutation FacilitatorOpenBallot($input:OpenBallotInput!){openBallot(input:$input){...on OpenBallotSuccess{warnings ballot{...BallotFields recommendation{...RecommendationFields}}}...on LanguageGateClosed{missing}...on QuorumNotMet{presentCount requiredCount baseCount}...on TooFewSponsors{requiredCount sponsorCount}...on ModeNotAvailable{mode}...ErrorFields}}fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}fragment DecisionFields on Decision{outcome majority tally{for against abstain}objectionCount paperCount eligibleCount memberCount threshold margin quorum quorumBase quorumMeasure quorumCount presentCountAtOpen presentCountAtClose citation decidedAt}fragment MajorityFields on MajorityRule{name numerator denominator base isStrict}fragment BallotFields on Ballot{id question mode majority majorityRule{...MajorityFields}round state tallyVisibility openedAt closesAt closedAt declaredAt lockingAt outlook version cancelReason turnout{voted eligible present}tally{for against abstain}amendment{id symbol kind}recommendation{id symbol state}decision{...DecisionFields}}fragment RecommendationFields on Recommendation{id symbol state agendaItem{id}ballots{id state mode openedAt}}",
);
export const FacilitatorLockBallotDocument = /* @__PURE__ */ gql<
  Types.FacilitatorLockBallotMutation,
  Types.FacilitatorLockBallotMutationVariables
>(
  "mutation FacilitatorLockBallot($input:LockBallotInput!){lockBallot(input:$input){...on LockBallotSuccess{ballot{...BallotFields}}...on BallotClosed{closedAt}...ErrorFields}}fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}fragment DecisionFields on Decision{outcome majority tally{for against abstain}objectionCount paperCount eligibleCount memberCount threshold margin quorum quorumBase quorumMeasure quorumCount presentCountAtOpen presentCountAtClose citation decidedAt}fragment MajorityFields on MajorityRule{name numerator denominator base isStrict}fragment BallotFields on Ballot{id question mode majority majorityRule{...MajorityFields}round state tallyVisibility openedAt closesAt closedAt declaredAt lockingAt outlook version cancelReason turnout{voted eligible present}tally{for against abstain}amendment{id symbol kind}recommendation{id symbol state}decision{...DecisionFields}}",
);
export const FacilitatorExtendBallotDocument = /* @__PURE__ */ gql<
  Types.FacilitatorExtendBallotMutation,
  Types.FacilitatorExtendBallotMutationVariables
>(
  "mutation FacilitatorExtendBallot($input:ExtendBallotInput!){extendBallot(input:$input){...on ExtendBallotSuccess{ballot{...BallotFields}}...on BallotClosed{closedAt}...ErrorFields}}fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}fragment DecisionFields on Decision{outcome majority tally{for against abstain}objectionCount paperCount eligibleCount memberCount threshold margin quorum quorumBase quorumMeasure quorumCount presentCountAtOpen presentCountAtClose citation decidedAt}fragment MajorityFields on MajorityRule{name numerator denominator base isStrict}fragment BallotFields on Ballot{id question mode majority majorityRule{...MajorityFields}round state tallyVisibility openedAt closesAt closedAt declaredAt lockingAt outlook version cancelReason turnout{voted eligible present}tally{for against abstain}amendment{id symbol kind}recommendation{id symbol state}decision{...DecisionFields}}",
);
export const FacilitatorStopCountdownDocument = /* @__PURE__ */ gql<
  Types.FacilitatorStopCountdownMutation,
  Types.FacilitatorStopCountdownMutationVariables
>(
  "mutation FacilitatorStopCountdown($input:StopCountdownInput!){stopCountdown(input:$input){...on StopCountdownSuccess{ballot{...BallotFields}}...on BallotClosed{closedAt}...ErrorFields}}fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}fragment DecisionFields on Decision{outcome majority tally{for against abstain}objectionCount paperCount eligibleCount memberCount threshold margin quorum quorumBase quorumMeasure quorumCount presentCountAtOpen presentCountAtClose citation decidedAt}fragment MajorityFields on MajorityRule{name numerator denominator base isStrict}fragment BallotFields on Ballot{id question mode majority majorityRule{...MajorityFields}round state tallyVisibility openedAt closesAt closedAt declaredAt lockingAt outlook version cancelReason turnout{voted eligible present}tally{for against abstain}amendment{id symbol kind}recommendation{id symbol state}decision{...DecisionFields}}",
);
export const FacilitatorCloseBallotDocument = /* @__PURE__ */ gql<
  Types.FacilitatorCloseBallotMutation,
  Types.FacilitatorCloseBallotMutationVariables
>(
  "mutation FacilitatorCloseBallot($input:CloseBallotInput!){closeBallot(input:$input){...on CloseBallotSuccess{ballot{...BallotFields}}...on BallotClosed{closedAt}...on BallotSealFaulty{fault}...ErrorFields}}fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}fragment DecisionFields on Decision{outcome majority tally{for against abstain}objectionCount paperCount eligibleCount memberCount threshold margin quorum quorumBase quorumMeasure quorumCount presentCountAtOpen presentCountAtClose citation decidedAt}fragment MajorityFields on MajorityRule{name numerator denominator base isStrict}fragment BallotFields on Ballot{id question mode majority majorityRule{...MajorityFields}round state tallyVisibility openedAt closesAt closedAt declaredAt lockingAt outlook version cancelReason turnout{voted eligible present}tally{for against abstain}amendment{id symbol kind}recommendation{id symbol state}decision{...DecisionFields}}",
);
export const FacilitatorCancelBallotDocument = /* @__PURE__ */ gql<
  Types.FacilitatorCancelBallotMutation,
  Types.FacilitatorCancelBallotMutationVariables
>(
  "mutation FacilitatorCancelBallot($input:CancelBallotInput!){cancelBallot(input:$input){...on CancelBallotSuccess{ballot{...BallotFields}}...on BallotClosed{closedAt}...ErrorFields}}fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}fragment DecisionFields on Decision{outcome majority tally{for against abstain}objectionCount paperCount eligibleCount memberCount threshold margin quorum quorumBase quorumMeasure quorumCount presentCountAtOpen presentCountAtClose citation decidedAt}fragment MajorityFields on MajorityRule{name numerator denominator base isStrict}fragment BallotFields on Ballot{id question mode majority majorityRule{...MajorityFields}round state tallyVisibility openedAt closesAt closedAt declaredAt lockingAt outlook version cancelReason turnout{voted eligible present}tally{for against abstain}amendment{id symbol kind}recommendation{id symbol state}decision{...DecisionFields}}",
);
export const FacilitatorDeclareDecisionDocument = /* @__PURE__ */ gql<
  Types.FacilitatorDeclareDecisionMutation,
  Types.FacilitatorDeclareDecisionMutationVariables
>(
  "mutation FacilitatorDeclareDecision($input:DeclareDecisionInput!){declareDecision(input:$input){...on DeclareDecisionSuccess{ballot{...BallotFields}}...ErrorFields}}fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}fragment DecisionFields on Decision{outcome majority tally{for against abstain}objectionCount paperCount eligibleCount memberCount threshold margin quorum quorumBase quorumMeasure quorumCount presentCountAtOpen presentCountAtClose citation decidedAt}fragment MajorityFields on MajorityRule{name numerator denominator base isStrict}fragment BallotFields on Ballot{id question mode majority majorityRule{...MajorityFields}round state tallyVisibility openedAt closesAt closedAt declaredAt lockingAt outlook version cancelReason turnout{voted eligible present}tally{for against abstain}amendment{id symbol kind}recommendation{id symbol state}decision{...DecisionFields}}",
);
export const FacilitatorCallNextDelegationDocument = /* @__PURE__ */ gql<
  Types.FacilitatorCallNextDelegationMutation,
  Types.FacilitatorCallNextDelegationMutationVariables
>(
  "fragment CallFields on Ballot{calledDelegations{number calledAt delegation{id}}}mutation FacilitatorCallNextDelegation($input:CallNextDelegationInput!){callNextDelegation(input:$input){...on CallNextDelegationSuccess{ballot{id ...CallFields}}...on BallotClosed{closedAt}...ErrorFields}}fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}",
);
export const FacilitatorAdmitToBallotDocument = /* @__PURE__ */ gql<
  Types.FacilitatorAdmitToBallotMutation,
  Types.FacilitatorAdmitToBallotMutationVariables
>(
  "fragment TurnoutFields on Turnout{voted eligible present}mutation FacilitatorAdmitToBallot($input:AdmitToBallotInput!){admitToBallot(input:$input){...on AdmitToBallotSuccess{ballot{id turnout{...TurnoutFields}eligibleDelegations{...VoterFields}}}...on BallotClosed{closedAt}...ErrorFields}}fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}fragment VoterFields on EligibleDelegation{id delegation{id}callOrder hasVoted wasPresentAtOpen admittedAt vote{choice}}",
);
export const FacilitatorProposeReadInDocument = /* @__PURE__ */ gql<
  Types.FacilitatorProposeReadInMutation,
  Types.FacilitatorProposeReadInMutationVariables
>(
  "mutation FacilitatorProposeReadIn($input:ProposeReadInInput!){proposeReadIn(input:$input){...on ProposeReadInSuccess{readIn{id}}...on BallotClosed{closedAt}...ErrorFields}}fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}",
);
export const FacilitatorConfirmReadInDocument = /* @__PURE__ */ gql<
  Types.FacilitatorConfirmReadInMutation,
  Types.FacilitatorConfirmReadInMutationVariables
>(
  "mutation FacilitatorConfirmReadIn($input:ConfirmReadInInput!){confirmReadIn(input:$input){...on ConfirmReadInSuccess{ballot{...BallotFields}}...on BallotClosed{closedAt}...ErrorFields}}fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}fragment DecisionFields on Decision{outcome majority tally{for against abstain}objectionCount paperCount eligibleCount memberCount threshold margin quorum quorumBase quorumMeasure quorumCount presentCountAtOpen presentCountAtClose citation decidedAt}fragment MajorityFields on MajorityRule{name numerator denominator base isStrict}fragment BallotFields on Ballot{id question mode majority majorityRule{...MajorityFields}round state tallyVisibility openedAt closesAt closedAt declaredAt lockingAt outlook version cancelReason turnout{voted eligible present}tally{for against abstain}amendment{id symbol kind}recommendation{id symbol state}decision{...DecisionFields}}",
);
export const FacilitatorRejectReadInDocument = /* @__PURE__ */ gql<
  Types.FacilitatorRejectReadInMutation,
  Types.FacilitatorRejectReadInMutationVariables
>(
  "mutation FacilitatorRejectReadIn($input:RejectReadInInput!){rejectReadIn(input:$input){...on RejectReadInSuccess{ballot{id}}...ErrorFields}}fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}",
);
export const FacilitatorProposeAnnulmentDocument = /* @__PURE__ */ gql<
  Types.FacilitatorProposeAnnulmentMutation,
  Types.FacilitatorProposeAnnulmentMutationVariables
>(
  "mutation FacilitatorProposeAnnulment($input:ProposeAnnulmentInput!){proposeAnnulment(input:$input){...on ProposeAnnulmentSuccess{ballot{...BallotFields}}...ErrorFields}}fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}fragment DecisionFields on Decision{outcome majority tally{for against abstain}objectionCount paperCount eligibleCount memberCount threshold margin quorum quorumBase quorumMeasure quorumCount presentCountAtOpen presentCountAtClose citation decidedAt}fragment MajorityFields on MajorityRule{name numerator denominator base isStrict}fragment BallotFields on Ballot{id question mode majority majorityRule{...MajorityFields}round state tallyVisibility openedAt closesAt closedAt declaredAt lockingAt outlook version cancelReason turnout{voted eligible present}tally{for against abstain}amendment{id symbol kind}recommendation{id symbol state}decision{...DecisionFields}}",
);
export const FacilitatorConfirmAnnulmentDocument = /* @__PURE__ */ gql<
  Types.FacilitatorConfirmAnnulmentMutation,
  Types.FacilitatorConfirmAnnulmentMutationVariables
>(
  "mutation FacilitatorConfirmAnnulment($input:ConfirmAnnulmentInput!){confirmAnnulment(input:$input){...on ConfirmAnnulmentSuccess{ballot{...BallotFields}}...ErrorFields}}fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}fragment DecisionFields on Decision{outcome majority tally{for against abstain}objectionCount paperCount eligibleCount memberCount threshold margin quorum quorumBase quorumMeasure quorumCount presentCountAtOpen presentCountAtClose citation decidedAt}fragment MajorityFields on MajorityRule{name numerator denominator base isStrict}fragment BallotFields on Ballot{id question mode majority majorityRule{...MajorityFields}round state tallyVisibility openedAt closesAt closedAt declaredAt lockingAt outlook version cancelReason turnout{voted eligible present}tally{for against abstain}amendment{id symbol kind}recommendation{id symbol state}decision{...DecisionFields}}",
);
export const FacilitatorWithdrawAnnulmentDocument = /* @__PURE__ */ gql<
  Types.FacilitatorWithdrawAnnulmentMutation,
  Types.FacilitatorWithdrawAnnulmentMutationVariables
>(
  "mutation FacilitatorWithdrawAnnulment($input:WithdrawAnnulmentInput!){withdrawAnnulment(input:$input){...on WithdrawAnnulmentSuccess{ballot{id}}...ErrorFields}}fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}",
);
export const FacilitatorCallAttendanceDocument = /* @__PURE__ */ gql<
  Types.FacilitatorCallAttendanceMutation,
  Types.FacilitatorCallAttendanceMutationVariables
>(
  "mutation FacilitatorCallAttendance($input:CallAttendanceInput!){callAttendance(input:$input){...on CallAttendanceSuccess{attendanceCall{entries{isPresent delegation{id}}}}...ErrorFields}}fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}",
);
export const FacilitatorOpenSpeakersListDocument = /* @__PURE__ */ gql<
  Types.FacilitatorOpenSpeakersListMutation,
  Types.FacilitatorOpenSpeakersListMutationVariables
>(
  "fragment SpeakersListUpdate on AgendaItem{id speakersList{isOpen seconds policy queue{id kind state position requestedAt delegation{id}}}}mutation FacilitatorOpenSpeakersList($input:OpenSpeakersListInput!){openSpeakersList(input:$input){...on OpenSpeakersListSuccess{agendaItem{...SpeakersListUpdate}}...ErrorFields}}fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}",
);
export const FacilitatorCloseSpeakersListDocument = /* @__PURE__ */ gql<
  Types.FacilitatorCloseSpeakersListMutation,
  Types.FacilitatorCloseSpeakersListMutationVariables
>(
  "fragment SpeakersListUpdate on AgendaItem{id speakersList{isOpen seconds policy queue{id kind state position requestedAt delegation{id}}}}mutation FacilitatorCloseSpeakersList($input:CloseSpeakersListInput!){closeSpeakersList(input:$input){...on CloseSpeakersListSuccess{agendaItem{...SpeakersListUpdate}}...ErrorFields}}fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}",
);
export const FacilitatorCallSpeakerDocument = /* @__PURE__ */ gql<
  Types.FacilitatorCallSpeakerMutation,
  Types.FacilitatorCallSpeakerMutationVariables
>(
  "fragment InterventionFields on Intervention{id kind state secondsAllotted secondsUsed startedAt endsAt ruling isUpheld delegation{id}agendaItem{id}}mutation FacilitatorCallSpeaker($input:CallSpeakerInput!){callSpeaker(input:$input){...on CallSpeakerSuccess{intervention{...InterventionFields}}...on InvalidState{state}...ErrorFields}}fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}",
);
export const FacilitatorStartSpeakingDocument = /* @__PURE__ */ gql<
  Types.FacilitatorStartSpeakingMutation,
  Types.FacilitatorStartSpeakingMutationVariables
>(
  "fragment InterventionFields on Intervention{id kind state secondsAllotted secondsUsed startedAt endsAt ruling isUpheld delegation{id}agendaItem{id}}mutation FacilitatorStartSpeaking($input:StartSpeakingInput!){startSpeaking(input:$input){...on StartSpeakingSuccess{intervention{...InterventionFields}}...ErrorFields}}fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}",
);
export const FacilitatorPauseSpeakerDocument = /* @__PURE__ */ gql<
  Types.FacilitatorPauseSpeakerMutation,
  Types.FacilitatorPauseSpeakerMutationVariables
>(
  "fragment InterventionFields on Intervention{id kind state secondsAllotted secondsUsed startedAt endsAt ruling isUpheld delegation{id}agendaItem{id}}mutation FacilitatorPauseSpeaker($input:PauseSpeakerInput!){pauseSpeaker(input:$input){...on PauseSpeakerSuccess{intervention{...InterventionFields}}...ErrorFields}}fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}",
);
export const FacilitatorResumeSpeakerDocument = /* @__PURE__ */ gql<
  Types.FacilitatorResumeSpeakerMutation,
  Types.FacilitatorResumeSpeakerMutationVariables
>(
  "fragment InterventionFields on Intervention{id kind state secondsAllotted secondsUsed startedAt endsAt ruling isUpheld delegation{id}agendaItem{id}}mutation FacilitatorResumeSpeaker($input:ResumeSpeakerInput!){resumeSpeaker(input:$input){...on ResumeSpeakerSuccess{intervention{...InterventionFields}}...ErrorFields}}fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}",
);
export const FacilitatorEndSpeechDocument = /* @__PURE__ */ gql<
  Types.FacilitatorEndSpeechMutation,
  Types.FacilitatorEndSpeechMutationVariables
>(
  "fragment InterventionFields on Intervention{id kind state secondsAllotted secondsUsed startedAt endsAt ruling isUpheld delegation{id}agendaItem{id}}mutation FacilitatorEndSpeech($input:EndSpeechInput!){endSpeech(input:$input){...on EndSpeechSuccess{intervention{...InterventionFields}}...ErrorFields}}fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}",
);
export const FacilitatorExtendTimeDocument = /* @__PURE__ */ gql<
  Types.FacilitatorExtendTimeMutation,
  Types.FacilitatorExtendTimeMutationVariables
>(
  "fragment InterventionFields on Intervention{id kind state secondsAllotted secondsUsed startedAt endsAt ruling isUpheld delegation{id}agendaItem{id}}mutation FacilitatorExtendTime($input:ExtendTimeInput!){extendTime(input:$input){...on ExtendTimeSuccess{intervention{...InterventionFields}}...ErrorFields}}fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}",
);
export const FacilitatorSkipSpeakerDocument = /* @__PURE__ */ gql<
  Types.FacilitatorSkipSpeakerMutation,
  Types.FacilitatorSkipSpeakerMutationVariables
>(
  "fragment InterventionFields on Intervention{id kind state secondsAllotted secondsUsed startedAt endsAt ruling isUpheld delegation{id}agendaItem{id}}mutation FacilitatorSkipSpeaker($input:SkipSpeakerInput!){skipSpeaker(input:$input){...on SkipSpeakerSuccess{intervention{...InterventionFields}}...ErrorFields}}fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}",
);
export const FacilitatorRuleOnPointOfOrderDocument = /* @__PURE__ */ gql<
  Types.FacilitatorRuleOnPointOfOrderMutation,
  Types.FacilitatorRuleOnPointOfOrderMutationVariables
>(
  "fragment InterventionFields on Intervention{id kind state secondsAllotted secondsUsed startedAt endsAt ruling isUpheld delegation{id}agendaItem{id}}mutation FacilitatorRuleOnPointOfOrder($input:RuleOnPointOfOrderInput!){ruleOnPointOfOrder(input:$input){...on RuleOnPointOfOrderSuccess{intervention{...InterventionFields}}...ErrorFields}}fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}",
);
