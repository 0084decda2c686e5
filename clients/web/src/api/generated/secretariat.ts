// Written by clients/web/generate.mjs from schema/: edit the operations there, not this file.
import { gql } from "urql";
import type * as Types from "./types.js";

export const SecretariatConferenceDocument = /* @__PURE__ */ gql<
  Types.SecretariatConferenceQuery,
  Types.SecretariatConferenceQueryVariables
>(
  "query SecretariatConference($id:ID!){viewer{id displayName isAdmin}conference(id:$id){...ConferenceFields myParticipation{id displayName isSecretariat isCredentialsOfficer}}}fragment ConferenceFields on Conference{id isDemo allowsWebhooks ruleSet{id mayCast}number title city state startsOn endsOn timeZone workingLanguages}",
);
export const SecretariatViewerDocument = /* @__PURE__ */ gql<
  Types.SecretariatViewerQuery,
  Types.SecretariatViewerQueryVariables
>("query SecretariatViewer{viewer{id displayName isAdmin}}");
export const SecretariatNewConferenceDocument = /* @__PURE__ */ gql<
  Types.SecretariatNewConferenceQuery,
  Types.SecretariatNewConferenceQueryVariables
>("query SecretariatNewConference($locale:Locale!){lastEditions countries{code name(locale:$locale)}}");
export const SecretariatRoundTablesDocument = /* @__PURE__ */ gql<
  Types.SecretariatRoundTablesQuery,
  Types.SecretariatRoundTablesQueryVariables
>(
  "query SecretariatRoundTables($id:ID!){conference(id:$id){id roundTables{id kind}ruleSet{id bodies{kind hasLanguageGate}}}}",
);
export const SecretariatRoundTableDocument = /* @__PURE__ */ gql<
  Types.SecretariatRoundTableQuery,
  Types.SecretariatRoundTableQueryVariables
>(
  "fragment CountryName on Country{code name(locale:$locale)}fragment DelegationName on Delegation{id kind organisation country{...CountryName}}fragment QuorumFields on QuorumState{basis baseCount requiredCount presentCount margin isMet}fragment RecommendationFields on Recommendation{id symbol state agendaItem{id}ballots{id state mode openedAt}}fragment AgendaItemFields on AgendaItem{id position kind state plannedMinutes}query SecretariatRoundTable($id:ID!$locale:Locale!){roundTable(id:$id){id liveCursor title(locale:$locale)state startsAt resumesAt presentCount quorum{...QuorumFields}presidingOfficer{id}region{id name(locale:$locale)}speaker{id state delegation{...DelegationName}}agendaItems{...AgendaItemFields title(locale:$locale)recommendations{...RecommendationFields title(locale:$locale)}}}}",
);
export const SecretariatTranslationsDocument = /* @__PURE__ */ gql<
  Types.SecretariatTranslationsQuery,
  Types.SecretariatTranslationsQueryVariables
>(
  "query SecretariatTranslations($id:ID!$locale:Locale!){roundTable(id:$id){id agendaItems{id recommendations{id title(locale:$locale)state currentVersion{id languages{locale conformity}}}}}}",
);
export const SecretariatSeatsDocument = /* @__PURE__ */ gql<
  Types.SecretariatSeatsQuery,
  Types.SecretariatSeatsQueryVariables
>(
  "fragment CountryName on Country{code name(locale:$locale)}fragment DelegationName on Delegation{id kind organisation country{...CountryName}}query SecretariatSeats($id:ID!$locale:Locale!){roundTable(id:$id){id seats{id isPresent delegation{...DelegationName}}}}",
);
export const SecretariatBallotDocument = /* @__PURE__ */ gql<
  Types.SecretariatBallotQuery,
  Types.SecretariatBallotQueryVariables
>("query SecretariatBallot($id:ID!){ballot(id:$id){id state closesAt turnout{voted eligible present}}}");
export const SecretariatSetUpDocument = /* @__PURE__ */ gql<
  Types.SecretariatSetUpQuery,
  Types.SecretariatSetUpQueryVariables
>(
  "fragment MajorityFields on MajorityRule{name numerator denominator base isStrict}fragment ConferenceFields on Conference{id isDemo allowsWebhooks ruleSet{id mayCast}number title city state startsOn endsOn timeZone workingLanguages}query SecretariatSetUp($id:ID!$locale:Locale!){conference(id:$id){...ConferenceFields series{id code title}ruleSet{id title citation version lockSeconds allowsLateAdmission allowsVoteChange headMayOverride minimumSponsors mayCast quorum{basis numerator denominator isStrict number measure at}majorities{...MajorityFields}bodies{kind mode majority tallyVisibility hasLanguageGate}speaking{seconds}}roundTables{id title(locale:$locale)kind startsAt quorum{baseCount requiredCount}agendaItems{id position title(locale:$locale)plannedMinutes}}}}",
);
export const SecretariatDelegationsDocument = /* @__PURE__ */ gql<
  Types.SecretariatDelegationsQuery,
  Types.SecretariatDelegationsQueryVariables
>(
  "fragment VotingRights on Delegation{id credentials mayVote votingSuspended}fragment CountryName on Country{code name(locale:$locale)}fragment DelegationName on Delegation{id kind organisation country{...CountryName}}query SecretariatDelegations($id:ID!$locale:Locale!){conference(id:$id){id delegations{...DelegationName ...VotingRights delegates{...DelegateFields}}}}fragment DelegateFields on Delegate{id function withdrawnAt participation{id displayName}}",
);
export const SecretariatCredentialDecisionsDocument = /* @__PURE__ */ gql<
  Types.SecretariatCredentialDecisionsQuery,
  Types.SecretariatCredentialDecisionsQueryVariables
>(
  "query SecretariatCredentialDecisions($id:ID!){conference(id:$id){id delegations{id credentialDecisions{id at decision reason decidedBy{id displayName}}}}}",
);
export const SecretariatParticipantsDocument = /* @__PURE__ */ gql<
  Types.SecretariatParticipantsQuery,
  Types.SecretariatParticipantsQueryVariables
>(
  "query SecretariatParticipants($id:ID!$first:Int!$after:String){conference(id:$id){id participants(first:$first after:$after){edges{node{id displayName isSecretariat isCredentialsOfficer hasAccessCode identityLink{email subject}delegate{id function delegation{id}}appointments{id role roundTable{id}}}}pageInfo{hasNextPage endCursor}}}}",
);
export const SecretariatBadgeNamesDocument = /* @__PURE__ */ gql<
  Types.SecretariatBadgeNamesQuery,
  Types.SecretariatBadgeNamesQueryVariables
>(
  "query SecretariatBadgeNames($id:ID!){conference(id:$id){id hasSingleSignOn title delegations{id organisation country{code names{locale name}}}roundTables{id title state}}}",
);
export const SecretariatIssueAccessCodesDocument = /* @__PURE__ */ gql<
  Types.SecretariatIssueAccessCodesMutation,
  Types.SecretariatIssueAccessCodesMutationVariables
>(
  "fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}mutation SecretariatIssueAccessCodes($input:IssueAccessCodesInput!){issueAccessCodes(input:$input){...on IssueAccessCodesSuccess{codes{accessCode expiresAt participation{id}}}...ErrorFields}}",
);
export const SecretariatOpenHallScreenDocument = /* @__PURE__ */ gql<
  Types.SecretariatOpenHallScreenMutation,
  Types.SecretariatOpenHallScreenMutationVariables
>(
  "fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}mutation SecretariatOpenHallScreen($input:OpenHallScreenInput!){openHallScreen(input:$input){...on OpenHallScreenSuccess{accessCode expiresAt}...ErrorFields}}",
);
export const SecretariatOpenConferenceDocument = /* @__PURE__ */ gql<
  Types.SecretariatOpenConferenceMutation,
  Types.SecretariatOpenConferenceMutationVariables
>(
  "fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}mutation SecretariatOpenConference($input:OpenConferenceInput!){openConference(input:$input){...on OpenConferenceSuccess{conference{id state}}...ErrorFields}}",
);
export const SecretariatCloseConferenceDocument = /* @__PURE__ */ gql<
  Types.SecretariatCloseConferenceMutation,
  Types.SecretariatCloseConferenceMutationVariables
>(
  "fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}mutation SecretariatCloseConference($input:CloseConferenceInput!){closeConference(input:$input){...on CloseConferenceSuccess{conference{id state}}...ErrorFields}}",
);
export const SecretariatDecideCredentialsDocument = /* @__PURE__ */ gql<
  Types.SecretariatDecideCredentialsMutation,
  Types.SecretariatDecideCredentialsMutationVariables
>(
  "fragment VotingRights on Delegation{id credentials mayVote votingSuspended}fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}mutation SecretariatDecideCredentials($input:DecideCredentialsInput!){decideCredentials(input:$input){...on DecideCredentialsSuccess{delegation{...VotingRights}}...ErrorFields}}",
);
export const SecretariatSuspendVotingRightsDocument = /* @__PURE__ */ gql<
  Types.SecretariatSuspendVotingRightsMutation,
  Types.SecretariatSuspendVotingRightsMutationVariables
>(
  "fragment VotingRights on Delegation{id credentials mayVote votingSuspended}fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}mutation SecretariatSuspendVotingRights($input:SuspendVotingRightsInput!){suspendVotingRights(input:$input){...on SuspendVotingRightsSuccess{delegation{...VotingRights}}...ErrorFields}}",
);
export const SecretariatRestoreVotingRightsDocument = /* @__PURE__ */ gql<
  Types.SecretariatRestoreVotingRightsMutation,
  Types.SecretariatRestoreVotingRightsMutationVariables
>(
  "fragment VotingRights on Delegation{id credentials mayVote votingSuspended}fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}mutation SecretariatRestoreVotingRights($input:RestoreVotingRightsInput!){restoreVotingRights(input:$input){...on RestoreVotingRightsSuccess{delegation{...VotingRights}}...ErrorFields}}",
);
export const SecretariatAddDelegateDocument = /* @__PURE__ */ gql<
  Types.SecretariatAddDelegateMutation,
  Types.SecretariatAddDelegateMutationVariables
>(
  "fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}fragment DelegateFields on Delegate{id function withdrawnAt participation{id displayName}}mutation SecretariatAddDelegate($input:AddDelegateInput!){addDelegate(input:$input){...on AddDelegateSuccess{delegate{...DelegateFields delegation{id delegates{...DelegateFields}}}}...ErrorFields}}",
);
export const SecretariatWithdrawDelegateDocument = /* @__PURE__ */ gql<
  Types.SecretariatWithdrawDelegateMutation,
  Types.SecretariatWithdrawDelegateMutationVariables
>(
  "fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}fragment DelegateFields on Delegate{id function withdrawnAt participation{id displayName}}mutation SecretariatWithdrawDelegate($input:WithdrawDelegateInput!){withdrawDelegate(input:$input){...on WithdrawDelegateSuccess{delegate{...DelegateFields delegation{id delegates{...DelegateFields}}}}...ErrorFields}}",
);
export const SecretariatChangeDelegateFunctionDocument = /* @__PURE__ */ gql<
  Types.SecretariatChangeDelegateFunctionMutation,
  Types.SecretariatChangeDelegateFunctionMutationVariables
>(
  "fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}fragment DelegateFields on Delegate{id function withdrawnAt participation{id displayName}}mutation SecretariatChangeDelegateFunction($input:ChangeDelegateFunctionInput!){changeDelegateFunction(input:$input){...on ChangeDelegateFunctionSuccess{delegate{...DelegateFields}}...ErrorFields}}",
);
export const SecretariatHandOverHeadDocument = /* @__PURE__ */ gql<
  Types.SecretariatHandOverHeadMutation,
  Types.SecretariatHandOverHeadMutationVariables
>(
  "fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}fragment DelegateFields on Delegate{id function withdrawnAt participation{id displayName}}mutation SecretariatHandOverHead($input:HandOverHeadInput!){handOverHead(input:$input){...on HandOverHeadSuccess{delegate{...DelegateFields delegation{id delegates{...DelegateFields}}}}...ErrorFields}}",
);
export const SecretariatReadDelegateListDocument = /* @__PURE__ */ gql<
  Types.SecretariatReadDelegateListQuery,
  Types.SecretariatReadDelegateListQueryVariables
>(
  "fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}fragment CountryName on Country{code name(locale:$locale)}fragment DelegationName on Delegation{id kind organisation country{...CountryName}}query SecretariatReadDelegateList($id:ID!$locale:Locale!$input:ReadDelegateListInput!){readDelegateList(input:$input){__typename ...on ReadDelegateListSuccess{list{columns{number heading samples content}people{line name country function}unknownFunctions{text lines}unknownCountries{text lines candidates{...DelegationName}}linesWithoutCountry linesWithoutName}}...ErrorFields}conference(id:$id){id delegations{...DelegationName}}}",
);
export const SecretariatEnrolDelegatesDocument = /* @__PURE__ */ gql<
  Types.SecretariatEnrolDelegatesMutation,
  Types.SecretariatEnrolDelegatesMutationVariables
>(
  "fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}mutation SecretariatEnrolDelegates($input:EnrolDelegatesInput!){enrolDelegates(input:$input){__typename ...on EnrolDelegatesSuccess{dryRun rows{...EnrolmentRowFields}}...on EnrolmentHasProblems{rows{...EnrolmentRowFields}}...ErrorFields}}fragment EnrolmentRowFields on EnrolmentRow{number action before field message delegate{id function}}",
);
export const SecretariatPreviewConferenceImportDocument = /* @__PURE__ */ gql<
  Types.SecretariatPreviewConferenceImportMutation,
  Types.SecretariatPreviewConferenceImportMutationVariables
>(
  "fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}mutation SecretariatPreviewConferenceImport($file:String!){importConference(input:{file:$file dryRun:true}){__typename ...on ImportConferenceSuccess{preview{seriesCode seriesExists number editionExists title city startsOn endsOn workingLanguages delegationCount personCount roundTableCount agendaItemCount recommendationCount warnings}}...on ConferenceFileRejected{problems{path message}}...ErrorFields}}",
);
export const SecretariatImportConferenceDocument = /* @__PURE__ */ gql<
  Types.SecretariatImportConferenceMutation,
  Types.SecretariatImportConferenceMutationVariables
>(
  "fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}fragment ConferenceFields on Conference{id isDemo allowsWebhooks ruleSet{id mayCast}number title city state startsOn endsOn timeZone workingLanguages}mutation SecretariatImportConference($input:ImportConferenceInput!){importConference(input:$input){__typename ...on ImportConferenceSuccess{access{accessCode name role participationId}conference{...ConferenceFields}}...on ConferenceFileRejected{problems{path message}}...ErrorFields}}",
);
export const SecretariatRehearsalDocument = /* @__PURE__ */ gql<
  Types.SecretariatRehearsalQuery,
  Types.SecretariatRehearsalQueryVariables
>(
  "query SecretariatRehearsal{rehearsal{...RehearsalFields}}fragment RehearsalFields on Rehearsal{id state delegationCount speed mutationCount progress message errorCount startedAt endedAt conference{id title}access{role accessCode}}",
);
export const SecretariatStartRehearsalDocument = /* @__PURE__ */ gql<
  Types.SecretariatStartRehearsalMutation,
  Types.SecretariatStartRehearsalMutationVariables
>(
  "fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}fragment RehearsalFields on Rehearsal{id state delegationCount speed mutationCount progress message errorCount startedAt endedAt conference{id title}access{role accessCode}}mutation SecretariatStartRehearsal($input:StartRehearsalInput!){startRehearsal(input:$input){...on StartRehearsalSuccess{rehearsal{...RehearsalFields}}...ErrorFields}}",
);
export const SecretariatStopRehearsalDocument = /* @__PURE__ */ gql<
  Types.SecretariatStopRehearsalMutation,
  Types.SecretariatStopRehearsalMutationVariables
>(
  "fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}fragment RehearsalFields on Rehearsal{id state delegationCount speed mutationCount progress message errorCount startedAt endedAt conference{id title}access{role accessCode}}mutation SecretariatStopRehearsal($input:StopRehearsalInput!){stopRehearsal(input:$input){...on StopRehearsalSuccess{rehearsal{...RehearsalFields}}...ErrorFields}}",
);
export const SecretariatAppointDocument = /* @__PURE__ */ gql<
  Types.SecretariatAppointMutation,
  Types.SecretariatAppointMutationVariables
>(
  "fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}mutation SecretariatAppoint($input:AppointInput!){appoint(input:$input){...on AppointSuccess{appointment{id}}...ErrorFields}}",
);
export const SecretariatEndAppointmentDocument = /* @__PURE__ */ gql<
  Types.SecretariatEndAppointmentMutation,
  Types.SecretariatEndAppointmentMutationVariables
>(
  "fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}mutation SecretariatEndAppointment($input:EndAppointmentInput!){endAppointment(input:$input){...on EndAppointmentSuccess{appointment{id}}...ErrorFields}}",
);
