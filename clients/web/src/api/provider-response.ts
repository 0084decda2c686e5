import { tryToStore } from "./try-to-store.js";

/** Keys in sessionStorage: the page on which single sign-on began, and the query string with which the provider responded. */
export const RETURN_PATH_KEY = "rotunda.sso-path";
export const RESPONSE_KEY = "rotunda.sso-response";

/**
 * If the identity provider has sent the browser back, moves its response out of the address bar and returns to the page on
 * which this tab began. Nothing in the address decides where the user goes. Returns true if it has dropped the response,
 * because only a tab that is not signed in asks for one.
 */
export function takeProviderResponse(isSignedIn: boolean): boolean {
  if (location.pathname !== "/" || !new URLSearchParams(location.search).has("state")) return false;
  if (!isSignedIn) tryToStore(sessionStorage, RESPONSE_KEY, location.search);
  history.replaceState(null, "", sessionStorage.getItem(RETURN_PATH_KEY) ?? "/");
  return isSignedIn;
}
