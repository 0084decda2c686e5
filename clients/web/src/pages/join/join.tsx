import "./join.css";
import { type ReactNode, useState } from "react";
import { Link, useLocation } from "wouter";
import type { Session } from "../../api/session.js";
import { t } from "../../messages/messages.js";
import { VisitorStrip } from "../../parts/strip.js";
import { AskForm, type Typed } from "./ask-form.js";
import { CodeForm } from "./code-form.js";
import { forget, isSameCode, type OwnRequest, ownRequests, requestOfTab } from "./own-requests.js";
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
  const [request, setRequest] = useState(() => requestOfTab() ?? ownRequests()[0]);
  const [gone, setGone] = useState<OwnRequest | null>(null);
  if (!request)
    return signIn(
      gone && (
        <Link href={`/join/${gone.code}`} className="button is-wide">
          {t("join.askAgain")}
        </Link>
      ),
    );
  const end = (): void => {
    forget(request);
    setGone(request);
    setRequest(undefined);
  };
  return (
    <Page>
      <Ticket session={session} request={request} onGone={end} onChange={() => navigate(`/join/${request.code}`)}>
        <button type="button" className="button is-plain is-wide" onClick={() => setRequest(undefined)}>
          {t("join.haveBadge")}
        </button>
      </Ticket>
    </Page>
  );
}

/** What somebody has typed outlives a change of language, which replaces all components. */
let lastTyped: Typed = { countryCode: "", name: "" };

/** "first" shows the form, and changes to the ticket if this browser has asked in the same conference with an earlier code. */
type View = "first" | "ticket" | "form" | "refused";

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
        {view === "refused" && (
          <p className="notice is-warning" role="alert">
            {t("join.gone")}
          </p>
        )}
      </AskForm>
    );
  const end = (): void => {
    forget(request);
    show("refused", undefined);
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
