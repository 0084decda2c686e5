import { type ReactNode, useEffect, useRef, useState } from "react";
import { JoinIsReplaced, JoinOwnRequest } from "../../api/generated/join.js";
import type { OwnRequestFragment } from "../../api/generated/types.js";
import { send, type Session } from "../../api/session.js";
import { locale, t } from "../../messages/messages.js";
import { Problem } from "../../parts/problem.js";
import { type OwnRequest, remember, requestOfTab } from "./own-requests.js";
import { type Typed, typedOf } from "./represented-fields.js";
import { useAnswer } from "./use-answer.js";

interface TicketProps {
  readonly session: Session;
  readonly request: OwnRequest;
  /** The request was refused or has expired, or its access has ended, perhaps for a new phone. */
  readonly onGone: (isReplaced: boolean) => void;
  readonly onChange: (shown: Typed) => void;
  readonly onEntered?: (roundTableId: string | null) => void;
  /** Further buttons. */
  readonly children: ReactNode;
}

/** A tab does not by itself become the person of another tab, or leave its own sign-in. */
export const asksBeforeEntering = (session: Session, { secret }: OwnRequest): boolean =>
  session.isSignedIn || requestOfTab()?.secret !== secret;

/** Waits for the decision on a request, and signs in once it is admitted. */
export function Ticket(props: TicketProps) {
  const [asksFirst, setAsksFirst] = useState(() => asksBeforeEntering(props.session, props.request));
  // The page loads while the phone waits, and not when the whole room is admitted at once.
  useEffect(() => void import("../delegate/delegate.js"), []);
  return <Following {...props} asksFirst={asksFirst} onContinue={() => setAsksFirst(false)} key={String(asksFirst)} />;
}

interface FollowingProps extends TicketProps {
  readonly asksFirst: boolean;
  readonly onContinue: () => void;
}

function Following({ session, request, asksFirst, onGone, onChange, onEntered, onContinue, children }: FollowingProps) {
  const hasWaited = useRef(false);
  // The callbacks are not called in effects: at other addresses than /join, signing in removes this component.
  const follow = async (): Promise<OwnRequestFragment | "again" | "over"> => {
    const { joinRequest } = await send(JoinOwnRequest, { secret: request.secret, locale: locale() });
    if (!joinRequest)
      return (onGone((await send(JoinIsReplaced, { secret: request.secret })).isReplacedDevice), "over");
    hasWaited.current ||= !joinRequest.isAdmitted;
    if (!joinRequest.isAdmitted || (asksFirst && !hasWaited.current)) return joinRequest;
    remember(request);
    // The admission may just have been undone.
    if ((await session.switchTo(request.secret)) !== "SIGNED_IN") return "again";
    // A new phone would be warned of the codes that it has just replaced.
    if (hasWaited.current) session.hideNewCodes();
    onEntered?.(joinRequest.roundTableId);
    return "over";
  };
  const { value, hasFailed } = useAnswer(follow, (last) => last === "again" || (last !== "over" && !last.isAdmitted));
  if (typeof value !== "object") return <p role="status">{t(hasFailed ? "join.offline" : "page.loading")}</p>;
  const { isAdmitted, title, name } = value;
  return (
    <section className="is-waiting">
      <p className="quiet" dir="auto">
        {title}
      </p>
      <h1>{t(isAdmitted ? "join.admitted" : "join.waiting")}</h1>
      {!isAdmitted && <RequestNumber request={value} />}
      <Problem message={hasFailed ? t("join.offline") : null} />
      <div className="join-bottom">
        <button
          type="button"
          className={isAdmitted ? "button is-main is-wide" : "button is-plain is-wide"}
          onClick={() => (isAdmitted ? onContinue() : onChange(typedOf(value)))}
        >
          {isAdmitted ? t("join.continueAs", { name }) : t("join.change")}
        </button>
        {children}
      </div>
    </section>
  );
}

function RequestNumber({ request }: { readonly request: OwnRequestFragment }) {
  return (
    <>
      <p className="quiet">{t("join.showNumber")}</p>
      <div className="join-ticket">
        <p className="quiet">{t("join.number")}</p>
        <p className="join-number number">{request.number}</p>
        <h2>{request.country?.name}</h2>
        <p>
          <bdi>{request.name}</bdi>
        </p>
      </div>
      <p className="quiet" role="status">
        {t("join.opensByItself")}
      </p>
    </>
  );
}
