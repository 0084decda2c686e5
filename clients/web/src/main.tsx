import "./older-browsers.js";
import "./blocked-storage.js";
import "./style/base.css";
import { createRoot } from "react-dom/client";
import { WebApp } from "./app.js";
import { Session } from "./api/session.js";
import { takeProviderResponse } from "./api/provider-response.js";
import { forgetGone } from "./pages/join/own-requests.js";
import { clearAnnouncements } from "./parts/announcer.js";
import { languageOfPath, takeCode } from "./parts/routes.js";
import { setLanguage } from "./messages/messages.js";

const session = new Session();
session.onChange(() => (session.isSignedIn ? forgetGone() : clearAnnouncements()));
const hasStrayResponse = takeProviderResponse(session.isSignedIn);
await setLanguage(languageOfPath(location.pathname));
// This must happen before the first render, because it removes the code from the URL.
const code = takeCode();
const isSwitching = session.isSignedIn && (code !== null || hasStrayResponse);
const invitation = takeCode("invitation");
// Text typed into the form of clients/web/page.mjs before this script had loaded.
const typed = document.querySelector<HTMLInputElement>("#early-code")?.value ?? "";
createRoot(document.getElementById("app")!).render(
  <WebApp session={session} code={code} invitation={invitation} isSwitching={isSwitching} typed={typed} />,
);
// If a link with a code is opened in a page that is already loaded, the browser only changes the hash. Reloading signs
// the user in and removes the code from the address bar.
addEventListener("hashchange", () => {
  const hash = new URLSearchParams(location.hash.slice(1));
  if (hash.has("code") || hash.has("invitation")) location.reload();
});
