/** @import { OperationDefinitionNode } from "graphql" */
import { describeChanges, describeEvent } from "./changes.js";
import { showResponse } from "./editors.js";
import { rememberIds } from "./known-ids.js";
import { livePanel } from "./live-panel.js";

/** How many results of a subscription its tab shows. */
const RECENT_RESULTS = 20;
/** These root fields send a state, and the others events. */
const LIVE_QUERY = /^(live[A-Z]|ballotTally$)/;
const WAITING = "Nothing has arrived yet. The subscription goes on while you use other tabs.";

/**
 * @typedef {object} Subscription
 * @property {string} name
 * @property {string} field the root field
 * @property {number} received
 * @property {{ data?: object, errors?: { message: string }[] }[]} newestFirst
 * @property {string} [ended] why it has ended
 * @property {(reason: string) => void} end
 */

/**
 * Runs the subscriptions, at most one for each tab. GraphiQL would stop an operation when its tab is left, so it gets only the first
 * response, and later ones are written into its editor.
 *
 * @param {{ subscribe(params: object, sink: object): () => void }} transport
 */
export function createSubscriptions(transport) {
  /** @type {Map<string, Subscription>} by the id of the tab */
  const subscriptions = new Map();
  let activeTabId;

  const isShown = (subscription) => subscriptions.get(activeTabId) === subscription;
  const show = (subscription) => isShown(subscription) && showResponse(responseOf(subscription));
  function remove(tabId) {
    const subscription = subscriptions.get(tabId);
    subscriptions.delete(tabId);
    subscription?.end("Stopped.");
  }

  return {
    /** @type {(params: object, operation: OperationDefinitionNode) => object} Returns the first response of the active tab. */
    start(params, operation) {
      const field = operation.selectionSet.selections[0].name?.value ?? "";
      const subscription = { name: operation.name?.value ?? field, field, received: 0, newestFirst: [] };
      const row = livePanel.addSubscription(subscription.name, () => subscription.end("Stopped."));
      subscription.end = (reason) => {
        if (subscription.ended) return;
        subscription.ended = reason;
        unsubscribe();
        row.remove();
        livePanel.report(subscription.name, [reason]);
        show(subscription);
      };
      const next = (result) => {
        receive(subscription, result, isShown(subscription));
        row.count(subscription.received);
        show(subscription);
      };
      const unsubscribe = transport.subscribe(params, { next, end: subscription.end });
      subscriptions.set(activeTabId, subscription);
      return responseOf(subscription);
    },
    /** Call this before the active tab runs an operation. */
    clearActiveTab: () => remove(activeTabId),
    stopAll: () => subscriptions.forEach(({ end }) => end("Stopped.")),
    /** @type {(state: { tabs: { id: string }[], activeTabIndex: number }) => void} GraphiQL also calls this after each edit. */
    onTabChange({ tabs, activeTabIndex }) {
      for (const tabId of subscriptions.keys()) if (!tabs.some(({ id }) => id === tabId)) remove(tabId);
      if (activeTabId === tabs[activeTabIndex].id) return;
      activeTabId = tabs[activeTabIndex].id;
      if (subscriptions.has(activeTabId)) show(subscriptions.get(activeTabId));
    },
  };
}

/** @type {(subscription: Subscription) => object} */
function responseOf({ ended, received, newestFirst }) {
  return { ended, waiting: received === 0 && !ended ? WAITING : undefined, received, newestFirst };
}

/** @type {(subscription: Subscription, result: object, isShown: boolean) => void} */
function receive(subscription, result, isShown) {
  const [before, after] = [subscription.newestFirst[0], result].map((sent) => Object.values(sent?.data ?? {})[0]);
  subscription.received += 1;
  subscription.newestFirst = [result, ...subscription.newestFirst].slice(0, RECENT_RESULTS);
  // Results that nobody has asked for must not change the ids that other tabs send, except for a new ballot.
  if (isShown && !(before && LIVE_QUERY.test(subscription.field))) rememberIds(result.data);
  if (isShown || subscription.field === "liveMyRoundTable") rememberIds({ ballot: newBallot(before, after) });
  const errors = (result.errors ?? []).map(({ message }) => message);
  const lines = [...errors, ...(after ? describe(subscription.field, before, after) : [])];
  livePanel.report(subscription.name, lines.length > 0 ? lines : ["The selected fields show nothing new."]);
}

/** @type {(field: string, before: object | undefined, after: object) => string[]} */
function describe(field, before, after) {
  if (!LIVE_QUERY.test(field)) return describeEvent(after);
  return before ? describeChanges(before, after) : ["The first result is in the tab. Changes appear here."];
}

/** @type {(before: object | undefined, after: object | undefined) => object | undefined} */
function newBallot(before, after) {
  const [earlier, open] = [before, after].map((state) => (state?.roundTable ?? state)?.openBallots ?? []);
  return open.findLast((ballot) => !earlier.some(({ id }) => id === ballot.id));
}
