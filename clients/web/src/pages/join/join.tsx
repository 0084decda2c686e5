import "./join.css";
import { type ReactNode, useState } from "react";
import { Link, useLocation } from "wouter";
import { JoinOwnRequest } from "../../api/generated/join.js";
import { send, type Session } from "../../api/session.js";
import { locale, t } from "../../messages/messages.js";
import { ContinueMeeting, useStartedMeetings } from "../../parts/frame/started-meetings.js";
import { VisitorStrip } from "../../parts/frame/strip.js";
import { AskForm } from "./ask-form.js";
import { CodeForm } from "./code-form.js";
import {
  forget,
  goneRequest,
  isSameCode,
  type OwnRequest,
  ownRequests,
  rememberGone,
  requestOfTab,
} from "./own-requests.js";
import { type Typed, typedOf } from "./represented-fields.js";
import { asksBeforeEntering, Ticket } from "./ticket.js";

interface JoinProps {
  readonly session: Session;
  /** The page for people who are not signed in, and have no request that could sign them in. */
  readonly signIn: (more: ReactNode) => ReactNode;
}

/**
 * `/join` and `/join/CODE`: asking to join, and waiting. At any other address, it signs a device in again that was admitted
 * before.
 */
export function Join({ session, signIn }: JoinProps) {
  const [path] = useLocation();
  const [isJoining, code = ""] = /^\/join(?:\/([^/]*))?/.exec(path) ?? [];
  if (!isJoining) return <Returning session={session} signIn={signIn} />;
  return <Page>{code ? <Joining session={session} code={code} key={code} /> : <CodeForm />}</Page>;
}

function Page({ children }: { readonly children: ReactNode }) {
  return (
    <>
      <VisitorStrip />
      <main className="join">{children}</main>
    </>
  );
}

function Returning({ session, signIn }: JoinProps) {
  const [, navigate] = useLocation();
  const [request, setRequest] = useState(() => requestOfTab() ?? (goneRequest() ? undefined : ownRequests()[0]));
  const [gone, setGone] = useState(goneRequest);
  const [started] = useStartedMeetings(session) ?? [];
  if (!request)
    return signIn(
      gone && (
        <>
          {gone.isReplaced && !session.endedToken && (
            <p className="notice is-warning" role="alert">
              {t("signedOut.NEW_DEVICE")}
            </p>
          )}
          <Link href={`/join/${gone.code}`} className="button is-wide">
            {t("join.askAgain")}
          </Link>
        </>
      ),
    );
  const end = (isReplaced: boolean): void => {
    forget(request);
    setGone(rememberGone({ code: request.code, isReplaced }));
    setRequest(undefined);
  };
  return (
    <Page>
      <Ticket session={session} request={request} onGone={end} onChange={() => navigate(`/join/${request.code}`)}>
        <button type="button" className="button is-plain is-wide" onClick={() => setRequest(undefined)}>
          {t("join.haveBadge")}
        </button>
      </Ticket>
      {started && <ContinueMeeting session={session} meeting={started} />}
    </Page>
  );
}

/** What somebody has typed outlives a change of language, which replaces all components. */
let lastTyped: Typed = { choice: "", organisation: "", name: "" };

/** "first" shows the form, and changes to the ticket if this browser has asked in the same conference with an earlier code. */
type View = "first" | "ticket" | "form" | "refused" | "replaced";

/** Prefers the request that this tab follows. */
const findRequest = (matches: (request: OwnRequest) => boolean): OwnRequest | undefined =>
  [requestOfTab(), ...ownRequests()].find((request) => request && matches(request));

function Joining({ session, code }: { readonly session: Session; readonly code: string }) {
  const [, navigate] = useLocation();
  const [request, setRequest] = useState(() => findRequest((one) => isSameCode(one.code, code)));
  const [view, setView] = useState<View>(request ? "ticket" : "first");
  const [typed, setTyped] = useState(lastTyped);
  const type = (next: Typed): void => setTyped((lastTyped = next));
  const show = (next: View, of: OwnRequest | undefined): void => {
    setView(next);
    setRequest(of);
  };
  const recognise = (conferenceId: string): void => {
    const earlier = view === "first" && findRequest((one) => one.conferenceId === conferenceId);
    if (earlier) show("ticket", earlier);
    else if (view === "first") void suggestLastPerson(type);
  };
  if (view !== "ticket" || !request)
    return (
      <AskForm
        code={code}
        earlier={request}
        typed={typed}
        onType={type}
        onInvited={recognise}
        onAsked={(asked) => show("ticket", asked)}
      >
        {(view === "refused" || view === "replaced") && (
          <p className="notice is-warning" role="alert">
            {t(view === "refused" ? "join.gone" : "signedOut.NEW_DEVICE")}
          </p>
        )}
      </AskForm>
    );
  const end = (isReplaced: boolean): void => {
    forget(request);
    show(isReplaced ? "replaced" : "refused", undefined);
  };
  return (
    <Ticket
      session={session}
      request={request}
      onGone={end}
      onChange={(shown) => (type(shown), show("form", request))}
      onEntered={(roundTableId) => navigate(roundTableId ? `/table/${roundTableId}` : "/", { replace: true })}
    >
      {asksBeforeEntering(session, request) && (
        <button type="button" className="button is-plain is-wide" onClick={() => show("form", undefined)}>
          {t("join.otherPerson")}
        </button>
      )}
    </Ticket>
  );
}

/** Fills an untouched form with the name and country that this browser had at its last meeting. */
async function suggestLastPerson(type: (typed: Typed) => void): Promise<void> {
  const [last] = ownRequests();
  const answer = last && (await send(JoinOwnRequest, { secret: last.secret, locale: locale() }).catch(() => null));
  if (answer?.joinRequest && !lastTyped.choice && !lastTyped.name) type(typedOf(answer.joinRequest));
}
