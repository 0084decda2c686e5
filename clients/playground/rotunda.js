import { createBar } from "./bar.js";
import { activeTab, openInNewTab, reloadSchema, whenLoaded, wrapLongLines } from "./editors.js";
import { element } from "./elements.js";
import { examples, roles } from "./generated.js";
import { rememberIds } from "./known-ids.js";
import { livePanel } from "./live-panel.js";
import { LIVE_ROLE } from "./live-role.js";
import { fillPlaceholders } from "./placeholders.js";
import { askForCode, createRoleSwitch, hasDemoData, tabsOf } from "./role-switch.js";
import { createSchemaView } from "./schema-view.js";
import { createSession } from "./session.js";
import { createStandIns } from "./stand-ins.js";
import { storage } from "./storage.js";
import { createSubscriptions } from "./subscriptions.js";
import { readLink, token } from "./token.js";
import { createTransport } from "./transport.js";

/** The tabs of the first visit to a server with demo data. Later visits restore the person's own tabs. */
const FIRST_TABS = ["SignIn", "Regions", "LiveRoundTable", "LiveComments", "LiveVotes"];
const HOW_TO_GET_A_TOKEN =
  "Not signed in, or the token has expired: enter your access code and press “Sign in”, or run SignIn and the token is filled in.";

const transport = createTransport({
  onErrors: (errors) => onResult({ errors }),
  onSocket: (state, detail) => bar.socket(state, detail),
});
const subscriptions = createSubscriptions(transport);
const standIns = createStandIns(transport);
const toChosenView = createSchemaView();
const bar = createBar({
  examples,
  roles,
  token,
  signIn: (accessCode) => signIn(accessCode),
  signOut: () => signOut(),
  open: openInNewTab,
  takeRole: (role) => switchRole(role),
  activeTab,
});
const { signIn, signedIn, signOut } = createSession({ transport, subscriptions, bar, examples });
const switchRole = createRoleSwitch({ signIn, signOut, standIns, bar, examples });

/** GraphiQL's fetcher. */
async function run(params, { documentAST } = {}) {
  const { operationName } = params;
  if (!documentAST && operationName === "IntrospectionQuery") return introspect(params);
  subscriptions.clearActiveTab();
  const operations = (documentAST?.definitions ?? []).filter(({ kind }) => kind === "OperationDefinition");
  const operation = operations.find(({ name }) => name?.value === operationName) ?? operations[0];
  const isSubscription = operation?.operation === "subscription";
  // A subscription starts at once, while its tab is still the active one.
  if (!isSubscription) await standIns.before(operationName);
  const { variables, filled } = fillPlaceholders(params.variables);
  if (filled.length > 0) bar.notice(`Filled in from an earlier response: ${filled.join(", ")}.`, "good");
  if (isSubscription) {
    bar.clearWarning();
    return subscriptions.start({ ...params, variables }, operation);
  }
  const result = await transport.post({ ...params, variables });
  onResult(result);
  standIns.after(operationName, result);
  return result;
}

async function introspect(params) {
  const result = await transport.post(params);
  isSchemaMissing = !result.data;
  if (needsToken(result)) bar.notice(HOW_TO_GET_A_TOKEN, "warning");
  return toChosenView(result);
}

function onResult(result) {
  const isUnauthenticated = needsToken(result);
  if (isUnauthenticated) bar.notice(HOW_TO_GET_A_TOKEN, "warning");
  rememberIds(result.data);
  const tokens = result.data?.signIn ?? result.data?.refreshSession;
  if (tokens?.accessToken) signedIn(tokens);
  else if (result.data?.startRoundTable?.accessToken) signedIn(result.data.startRoundTable, "the chair");
  else if (result.data?.createConference?.accessToken) signedIn(result.data.createConference, "the secretariat");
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

/** A server may allow introspection only with a token. Then the schema is loaded again after the sign-in. */
let isSchemaMissing = false;
token.onChange((value) => {
  if (value && isSchemaMissing) reloadSchema();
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

/** Only a server with demo data mentions its codes and its simulated meeting. Returns `hasDemo`. */
function showDemoData(hasDemo) {
  if (hasDemo) {
    bar.addRole(LIVE_ROLE);
    bar.suggestCode("demo-…");
  } else {
    const example = examples.find(({ name }) => name === "SignIn");
    example.variables = example.variables.replace(/demo-[\w-]+/, "");
  }
  return hasDemo;
}

const roleOf = (wanted) => [...roles, LIVE_ROLE].find(({ id }) => id === wanted);

element("close-live").addEventListener("click", () => {
  subscriptions.stopAll();
  livePanel.close();
});
const role = useLink();
addEventListener("hashchange", () => {
  const linkedRole = useLink();
  if (linkedRole) void switchRole(linkedRole);
});

const firstVisit = storage.getItem("graphiql:tabState") === null;
const isDemo = hasDemoData().then(showDemoData);
/** Without demo data there may be no conference yet, so the first visit begins by creating one. */
const firstRole = role ?? (firstVisit && !(await isDemo) ? roleOf("administrator") : undefined);
const firstNames = firstRole ? tabsOf(firstRole, await isDemo) : FIRST_TABS;
const firstTabs = firstNames.flatMap((wanted) => examples.filter(({ name }) => name === wanted));

globalThis.YogaGraphiQL.renderYogaGraphiQL(document.querySelector("#root"), {
  title: "Rotunda",
  logo: " ",
  fetcher: run,
  onTabChange: subscriptions.onTabChange,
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
if (role) void switchRole(role, { opened: firstVisit });
else if (firstRole) {
  bar.role(firstRole.title, { isSignedIn: false });
  if (!token.get() && !bar.hasNotice()) askForCode(bar, firstRole);
}
