import { createBar } from "./bar.js";
import { activeTab, endLiveOperationWithItsTab, openInNewTab, whenLoaded, wrapLongLines } from "./editors.js";
import { examples, roles } from "./generated.js";
import { rememberIds } from "./known-ids.js";
import { fillPlaceholders } from "./placeholders.js";
import { storage } from "./storage.js";
import { LIVE_ROLE } from "./live-role.js";
import { createRoleSwitch, hasDemoData } from "./role-switch.js";
import { readLink, token } from "./token.js";
import { createTransport } from "./transport.js";

/** The tabs of the first visit. Later visits restore the person's own tabs. */
const FIRST_TABS = ["SignIn", "Me", "Conferences", "Room", "RoomEvents"];
const HOW_TO_GET_A_TOKEN =
  "Not signed in, or the token has expired: enter your access code and press “Sign in”, or run SignIn and the token is filled in.";

const transport = createTransport({ onResult, onSocket: (state, detail) => bar.socket(state, detail) });
const bar = createBar({
  examples,
  roles,
  token,
  signIn,
  signOut,
  open: openInNewTab,
  takeRole: (role) => switchRole(role),
  activeTab,
});
const switchRole = createRoleSwitch({ signIn, signOut, bar, examples });

function signOut() {
  token.set("");
  transport.closeSockets();
}

function onResult(result, operationName) {
  const isUnauthenticated = needsToken(result);
  if (isUnauthenticated) bar.notice(HOW_TO_GET_A_TOKEN, "warning");
  if (operationName === "IntrospectionQuery") {
    isSchemaMissing = !result.data;
    return;
  }
  rememberIds(result.data);
  const tokens = result.data?.signIn ?? result.data?.refreshSession;
  if (tokens?.accessToken) signedIn(tokens);
  else if (!isUnauthenticated) bar.clearWarning();
}

/** UNAUTHENTICATED comes as an error of the request or, from a mutation, as a domain error in the data. */
function needsToken(result) {
  const codes = [
    ...(result.errors ?? []).map((error) => error.extensions?.code),
    ...Object.values(result.data ?? {}).map((field) => field?.code),
  ];
  return codes.includes("UNAUTHENTICATED");
}

/** Returns `{ name }` of the person, or `{ failure }` with a message. */
async function signIn(accessCode) {
  const query = examples.find(({ name }) => name === "SignIn").query;
  try {
    const { data, errors } = await transport.post({ query, variables: { input: { accessCode } } });
    rememberIds(data);
    if (data?.signIn?.accessToken) return signedIn(data.signIn);
    return notSignedIn(data?.signIn?.message ?? errors?.[0]?.message ?? "Signing in failed.");
  } catch (failure) {
    return notSignedIn(failure.message);
  }
}

function notSignedIn(failure) {
  bar.notice(failure, "warning");
  return { failure };
}

function signedIn({ accessToken, accessTokenExpiresAt, viewer }) {
  token.set(accessToken);
  const until = accessTokenExpiresAt ? ` until ${new Date(accessTokenExpiresAt).toLocaleTimeString()}` : "";
  bar.notice(`Signed in${viewer?.displayName ? ` as ${viewer.displayName}` : ""}${until}.`, "good");
  return { name: viewer?.displayName ?? "signed in" };
}

/** A server may allow introspection only with a token. Then the schema is loaded again after the sign-in. */
let isSchemaMissing = false;
token.onChange((value) => {
  if (value && isSchemaMissing) document.querySelector('button[aria-label^="Re-fetch GraphQL schema"]')?.click();
});

/** Uses the token, the access code and the example in the link. Returns the role in the link, if there is one. */
function useLink() {
  const link = readLink();
  if (link.token) {
    token.set(link.token);
    bar.notice("The token was taken from the link and removed from the address bar.", "good");
  } else if (link.code) void signIn(link.code);
  if (link.role && !roleOf(link.role))
    bar.notice(`There is no role “${link.role}”: choose one from the menu.`, "warning");
  if (link.example) void openExample(link.example);
  return roleOf(link.role);
}

async function openExample(wanted) {
  const example = examples.find(({ name }) => name === wanted);
  if (!example) return bar.notice(`There is no example “${wanted}”: choose one from the menu.`, "warning");
  await whenLoaded();
  await openInNewTab(example);
}

const roleOf = (wanted) => [...roles, LIVE_ROLE].find(({ id }) => id === wanted);

endLiveOperationWithItsTab();
const role = useLink();
addEventListener("hashchange", () => {
  const linkedRole = useLink();
  if (linkedRole) void switchRole(linkedRole);
});

const firstVisit = storage.getItem("graphiql:tabState") === null;
const firstTabs = (role?.tabs ?? FIRST_TABS).flatMap((wanted) => examples.filter(({ name }) => name === wanted));

globalThis.YogaGraphiQL.renderYogaGraphiQL(document.querySelector("#root"), {
  title: "Rotunda",
  logo: " ",
  fetcher(params, options) {
    if (params.operationName === "IntrospectionQuery") return transport.fetcher(params, options);
    const { variables, filled } = fillPlaceholders(params.variables);
    if (filled.length > 0) bar.notice(`Filled in from an earlier response: ${filled.join(", ")}.`, "good");
    return transport.fetcher({ ...params, variables }, options);
  },
  defaultTabs: firstTabs,
  // GraphiQL shows the first default tab without its variables. On later visits this option would open another tab.
  ...(firstVisit ? { variables: firstTabs[0]?.variables } : {}),
  storage,
  // The token has its own field. Headers from GraphiQL's editor would not apply to WebSockets.
  isHeadersEditorEnabled: false,
  shouldPersistHeaders: false,
  // `undefined` selects GraphiQL's default, the history plugin. Yoga's own list does not contain it (graphql/graphiql#4224).
  plugins: undefined,
  // By default Yoga writes the query to `?query=` in the address, and the server does not serve this page at such an address.
  onEditQuery: () => undefined,
});
void wrapLongLines();
void hasDemoData().then((isDemo) => isDemo && bar.addRole(LIVE_ROLE));
if (role) void switchRole(role, { opened: firstVisit });
