// Written by clients/web/generate.mjs from schema/: edit the operations there, not this file.
import type { Text } from "../text.js";
import type * as Types from "./types.js";

export const WebSignIn: Text<Types.WebSignInMutation, Types.WebSignInMutationVariables> =
  "fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}mutation WebSignIn($input:SignInInput!){signIn(input:$input){...on SignInSuccess{accessToken refreshToken viewer{id}newAccessCodes{issuedAt issuedBy identity}}...on TooManyAttempts{retryAfterSeconds}...ErrorFields}}";
export const WebRefreshSession: Text<Types.WebRefreshSessionMutation, Types.WebRefreshSessionMutationVariables> =
  "fragment ErrorFields on DomainError{__typename code reason message objects{id ...on Amendment{symbol}...on Recommendation{title}...on AgendaItem{title}...on RoundTable{title}...on Ballot{question}}}mutation WebRefreshSession($input:RefreshSessionInput!){refreshSession(input:$input){...on RefreshSessionSuccess{accessToken refreshToken}...ErrorFields}}";
export const WebSignOut: Text<Types.WebSignOutMutation, Types.WebSignOutMutationVariables> =
  "mutation WebSignOut{signOut{signedOut}}";
