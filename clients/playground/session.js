import { rememberIds } from "./known-ids.js";
import { token } from "./token.js";

/** An access token is valid for ten minutes. */
const RENEWAL_MS = 8 * 60_000;
const RETRY_MS = 10_000;

/**
 * Signs in, and renews the token for as long as the page is open. The refresh token is only in memory.
 *
 * @param {{ transport: object, subscriptions: object, bar: object, examples: object[] }} page
 */
export function createSession({ transport, subscriptions, bar, examples }) {
  let renewal;

  /** Sends an example without the token, which may have expired. Without a result, it returns only `{ message }`. */
  async function send(name, input) {
    const { query, field } = examples.find((example) => example.name === name);
    try {
      const { data, errors } = await transport.post({ query, variables: { input } }, null);
      rememberIds(data);
      return data?.[field] ?? { message: errors?.[0]?.message };
    } catch (failure) {
      return { message: failure.message };
    }
  }

  function keep({ accessToken, refreshToken }, name, options) {
    token.set(accessToken, options);
    bar.person(name);
    clearTimeout(renewal);
    const renew = async () => {
      if (token.get() !== accessToken) return;
      const result = await send("RefreshSession", { refreshToken });
      if (token.get() !== accessToken) return;
      if (result.accessToken) keep(result, name, { isRenewal: true });
      else if (!result.__typename) renewal = setTimeout(renew, RETRY_MS); // it has failed, but was not refused
    };
    if (refreshToken) renewal = setTimeout(renew, RENEWAL_MS);
  }

  /** Goes on with the tokens of a response. Returns `{ name }` of the person. */
  function signedIn(tokens, name = tokens.viewer?.displayName) {
    keep(tokens, name);
    bar.notice(`Signed in${name ? ` as ${name}` : ""}.`, "good");
    return { name: name ?? "signed in" };
  }

  return {
    signedIn,
    /** Returns `{ name }` of the person, or `{ failure }` with a message. */
    async signIn(accessCode) {
      const result = await send("SignIn", { accessCode });
      if (result.accessToken) return signedIn(result);
      const failure = result.message ?? "Signing in failed.";
      bar.notice(failure, "warning");
      return { failure };
    },
    signOut() {
      token.set("");
      subscriptions.stopAll();
      transport.closeSockets();
    },
  };
}
