import { openSet } from "./editors.js";
import { forgetIds } from "./known-ids.js";
import { enterLiveMeeting, LIVE_ROLE } from "./live-role.js";

/**
 * Creates the function that switches to a role. If the server has demo data, it signs in with the role's demo code, else it requests an
 * access code. Then it opens the role's tabs. Each tab gets its ids from the responses of the tabs to its left.
 *
 * @param {{ signIn(code: string): Promise<{ name?: string, failure?: string }>, signOut(): void, standIns: object, bar: object, examples: object[] }} page
 */
export function createRoleSwitch({ signIn, signOut, standIns, bar, examples }) {
  /** `opened`: the tabs of the role are already open. */
  return async function switchRole(role, { opened = false } = {}) {
    bar.role(role.title, { isSignedIn: false });
    forgetIds();
    const isDemo = await hasDemoData();
    const code = isDemo && role === LIVE_ROLE ? await enterLiveMeeting() : role.code;
    if (!code) return bar.notice("This server has no simulated meeting: choose another role.", "warning");
    // The person who was signed in before has another role.
    if (!isDemo) signOut();
    const { name, failure } = isDemo ? await signIn(code) : {};
    if (name) bar.role(role.title, { isSignedIn: true });
    const tabs = tabsOf(role, isDemo).map((tab) => examples.find((example) => example.name === tab));
    await openSet(tabs, { examples, opened });
    if (name) await standIns.join(role);
    if (name) bar.notice(`You are ${name}. ${tabs.length} tabs are ready. ${HOW_TO_RUN}`, "good");
    else askForCode(bar, role, failure);
  };
}

/** Says whose access code the tabs of a role need. `failure`: why the code of the demo did not work. */
export function askForCode(bar, role, failure) {
  const noun = role.person ?? role.title.toLowerCase();
  const person = `${/^[aeiou]/.test(noun) ? "an" : "a"} ${noun}`;
  const source = noun === "administrator" ? "The command “admin create-admin” prints one." : "";
  const request = `Enter the access code of ${person} and press “Sign in”.`;
  const sentences = [failure, request, source, "The tabs are ready.", HOW_TO_RUN];
  bar.notice(sentences.filter(Boolean).join(" "), "warning");
  bar.askForCode();
}

const HOW_TO_RUN = "Run them from left to right; ids are filled in automatically.";

/** @type {(role: { tabs: string[], demoTabs?: string[] }, isDemo: boolean) => string[]} */
export const tabsOf = (role, isDemo) => (isDemo && role.demoTabs) || role.tabs;

/** Returns false also if the server does not respond. */
export async function hasDemoData() {
  try {
    const response = await fetch("/playground/demo", { credentials: "omit" });
    return response.ok && (await response.json()).demo === true;
  } catch {
    return false;
  }
}
