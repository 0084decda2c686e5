import { lazy, Suspense, useEffect, useState, useSyncExternalStore } from "react";
import { Redirect, Router, useLocation } from "wouter";
import { JOINED_KEY, type Session } from "./api/session.js";
import { languageOfPath, pathIn } from "./parts/routes.js";
import { SignIn } from "./pages/sign-in/sign-in.js";
import { isDemo, useVisit } from "./parts/demo-visit.js";
import { DownloadNotice } from "./parts/files/download-notice.js";
import { ErrorBoundary } from "./parts/error-boundary.js";
import { LoadingPage } from "./parts/frame/page-loading.js";
import { StripMenu, VisitorStrip } from "./parts/frame/strip.js";
import { language, setLanguage } from "./messages/messages.js";
import { Invitation } from "./pages/sign-in/invitation.js";
import { Join } from "./pages/join/join.js";
import { goneRequest } from "./pages/join/own-requests.js";
import { LinkSignIn } from "./pages/sign-in/link-sign-in.js";
import { NewCodes } from "./pages/sign-in/new-codes.js";

const loadSignedIn = () => import("./signed-in.js");
/**
 * The part of the web app that needs a signed-in user. It is a separate download, so that the sign-in page appears
 * sooner.
 */
const SignedIn = lazy(loadSignedIn);
const StartPage = lazy(() => import("./pages/demo/start-page.js"));
const DemoMenu = lazy(() => import("./pages/demo/demo-menu.js"));

interface AppProps {
  readonly session: Session;
  /** The access code from the link that was opened; null if the link had none. */
  readonly code: string | null;
  /** Text typed into the sign-in form before this script had loaded. */
  readonly typed: string;
}

interface WebAppProps extends AppProps {
  /** The token from the link of a mail; null if another address was opened. */
  readonly invitation: string | null;
  /** Whether a link that signs in was opened in a tab that is signed in. */
  readonly isSwitching: boolean;
}

/** The whole web app in the language that the URL names. Changing the language does not reload the page. */
export function WebApp({ typed: typedBefore, invitation: opened, isSwitching, ...props }: WebAppProps) {
  const [isAtLink, setAtLink] = useState(isSwitching);
  const [invitation, setInvitation] = useState(opened);
  const [typed, setTyped] = useState(typedBefore);
  const [path] = useLocation();
  const chosen = languageOfPath(path);
  const [loaded, setLoaded] = useState(language());
  useEffect(() => {
    if (chosen !== loaded) void setLanguage(chosen).then(() => setLoaded(chosen));
  }, [chosen, loaded]);
  if (path.split("/")[1] !== chosen) return <Redirect to={pathIn(chosen, path)} replace />;
  return (
    <Router base={`/${chosen}`} key={loaded}>
      <DownloadNotice />
      <ErrorBoundary>
        {isAtLink ? (
          <LinkSignIn {...props} onDone={() => setAtLink(false)} />
        ) : invitation === null ? (
          <Content {...props} code={isSwitching ? null : props.code} typed={typed} onType={setTyped} />
        ) : (
          <Invitation session={props.session} token={invitation} onDone={() => setInvitation(null)} />
        )}
      </ErrorBoundary>
    </Router>
  );
}

function Content({ session, code, typed, onType }: AppProps & { readonly onType: (text: string) => void }) {
  const subscribe = (listener: () => void): (() => void) => session.onChange(listener);
  const isSignedIn = useSyncExternalStore(subscribe, () => session.isSignedIn);
  const newCodes = useSyncExternalStore(subscribe, () => session.newCodes);
  const switchCount = useSyncExternalStore(subscribe, () => session.switchCount);
  const [path] = useLocation();
  // Loads the rest of the web app while the user signs in.
  useEffect(() => void loadSignedIn(), []);
  // Most people with a link to a round table are delegates. Their page would otherwise wait for the admission.
  const hasLinkToTable = Boolean(code) && /^\/table\/[^/]+(\/text\/|$)/.test(path);
  useEffect(() => void (hasLinkToTable && import("./pages/delegate/delegate.js")), [hasLinkToTable]);
  const visit = useVisit(session);
  const form = { session, code, typed, onType };
  // A screen has no home of its own, so the logo and the browser's Back button lead its visitor to the start page.
  const isScreen = visit?.role === "watch" || visit?.role === "hall";
  if (isDemo && path === "/" && (isSignedIn ? isScreen : code === null))
    return (
      <Suspense fallback={<VisitorStrip />}>
        <StartPage {...form} />
      </Suspense>
    );
  const mayReturn = !isSignedIn && code === null && !path.startsWith("/hall/");
  const hasJoined = mayReturn && (localStorage.getItem(JOINED_KEY) || goneRequest());
  if (hasJoined || path.startsWith("/join"))
    return <Join session={session} signIn={(more) => <SignIn {...form}>{more}</SignIn>} />;
  if (!isSignedIn) return <SignIn {...form} />;
  // Nobody reads a notice on a hall screen, and each screen has a code of its own.
  if (newCodes.length > 0 && !path.startsWith("/hall/") && !visit) return <NewCodes session={session} />;
  const menu = visit && (
    <Suspense fallback={null}>
      <DemoMenu session={session} />
    </Suspense>
  );
  return (
    <StripMenu.Provider value={menu}>
      <Suspense fallback={<LoadingPage />}>
        <SignedIn session={session} key={`${visit?.id} ${switchCount}`} />
      </Suspense>
    </StripMenu.Provider>
  );
}
