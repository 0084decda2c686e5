/** Loads the pages that few people open. In signed-in.tsx, the names of their scripts would add to every page. */
import { withMessages } from "../messages/messages.js";

export const loadWatch = () => withMessages("demo", withMessages("hall", import("./demo/watch-page.js")));
export const loadResultSheet = () => withMessages("files", import("./result-sheet/result-sheet.js"));
export const loadOwnData = () => withMessages("privacy", import("./own-data/own-data.js"));
export const loadDesk = () => withMessages("queue", withMessages("upload", import("./translation-desk/desk-page.js")));
export const loadSearch = () => withMessages("search", withMessages("corrigenda", import("./search/search-page.js")));
export const loadStart = () => withMessages("start", withMessages("conference", import("./start/start.js")));
export const loadAgenda = () => {
  const page = withMessages("planning", import("./agenda/agenda-page.js"));
  return withMessages("conference", withMessages("programme", page));
};
