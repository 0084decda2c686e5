import { lazy, Suspense, useEffect, useMemo } from "react";
import { Provider } from "urql";
import { Route, Switch } from "wouter";
import { openApi } from "./live/client.js";
import type { Session } from "./api/session.js";
import { ServerClock } from "./live/clock.js";
import { AppProvider } from "./parts/app-context.js";
import { keepFieldsInPlace } from "./parts/forms/keep-fields-in-place.js";
import { useVisit } from "./parts/demo-visit.js";
import { ErrorBoundary } from "./parts/error-boundary.js";
import { LoadingPage } from "./parts/frame/page-loading.js";
import { ignoreDroppedFiles } from "./parts/files/ignore-dropped-files.js";
import { MissingPage } from "./features/frame/missing-page.js";
import { Hall, RoundTablePage } from "./pages/round-table-page.js";

const Lobby = lazy(() => import("./pages/lobby/lobby.js"));
const ResultSheet = lazy(() => import("./pages/result-sheet/result-sheet.js"));
const OwnData = lazy(() => import("./pages/own-data/own-data.js"));
const Desk = lazy(() => import("./pages/translation-desk/desk-page.js"));
const Search = lazy(() => import("./pages/search/search-page.js"));
const Start = lazy(() => import("./pages/start/start.js"));
const ConferencePage = lazy(() => import("./pages/conference-page.js"));
const DemoCaption = lazy(() => import("./pages/demo/demo-caption.js"));
const Agenda = lazy(() => import("./pages/agenda/agenda-page.js"));

/** Everything that needs a signed-in user: the API client, the server's clock and the routes to the pages. */
export default function SignedIn({ session }: { readonly session: Session }) {
  const app = useMemo(() => {
    const api = openApi(session);
    return { session, api, clock: new ServerClock(api.urql) };
  }, [session]);
  const visit = useVisit(session);
  useEffect(ignoreDroppedFiles, []);
  useEffect(keepFieldsInPlace, []);
  useEffect(() => {
    app.clock.start();
    const off = app.api.sockets.on("connected", () => void app.clock.measure());
    return () => {
      off();
      app.clock.stop();
      app.api.dispose();
    };
  }, [app]);
  return (
    <AppProvider value={app}>
      <Provider value={app.api.urql}>
        <ErrorBoundary>
          <Suspense fallback={null}>{visit && <DemoCaption session={session} visit={visit} />}</Suspense>
          <Suspense fallback={<LoadingPage />}>
            <Switch>
              <Route path="/table/:id">{({ id }) => <RoundTablePage id={id} key={id} />}</Route>
              <Route path="/table/:id/text/:text">
                {({ id, text }) => <RoundTablePage id={id} textId={text} key={id} />}
              </Route>
              <Route path="/table/:id/agenda">{({ id }) => <Agenda id={id} key={id} />}</Route>
              <Route path="/ballot/:id">{({ id }) => <ResultSheet id={id} key={id} />}</Route>
              <Route path="/hall/:id">{({ id }) => <Hall id={id} key={id} />}</Route>
              <Route path="/desk/:id">{({ id }) => <Desk id={id} key={id} />}</Route>
              <Route path="/conference/:id">{({ id }) => <ConferencePage id={id} key={id} />}</Route>
              <Route path="/conference/:id/:page/*?">
                {({ id, page, "*": path }) => <ConferencePage id={id} page={page} path={path} key={id} />}
              </Route>
              <Route path="/start">
                <Start />
              </Route>
              <Route path="/my-data">
                <OwnData />
              </Route>
              <Route path="/search">
                <Search />
              </Route>
              <Route path="/">
                <Lobby />
              </Route>
              <Route>
                <MissingPage isLoading={false} error={undefined} reason="page.nothing" />
              </Route>
            </Switch>
          </Suspense>
        </ErrorBoundary>
      </Provider>
    </AppProvider>
  );
}
