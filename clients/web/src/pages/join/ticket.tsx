import { useEffect, useState } from "react";
import { JoinOwnRequest } from "../../api/generated/join.js";
import type { OwnRequestFragment } from "../../api/generated/types.js";
import { send, type Session } from "../../api/session.js";
import { locale, t } from "../../messages/messages.js";
import { Problem } from "../../parts/problem.js";
import type { Typed } from "./ask-form.js";
import { type OwnRequest, remember } from "./own-requests.js";
import { useAnswer } from "./use-answer.js";

interface TicketProps {
  readonly session: Session;
  readonly request: OwnRequest;
  /** The request was refused or has expired, or its access has ended. */
  readonly onGone: () => void;
  readonly onChange: (shown: Typed) => void;
  readonly onEntered?: (roundTableId: string | null) => void;
  /** Set if another tab has sent the request. Then an admitted person is asked before the tab signs in. */
  readonly onOtherPerson?: (() => void) | undefined;
}

/** Waits for the decision on a request, and signs in once it is admitted. */
export function Ticket({ session, request, onGone, onChange, onEntered, onOtherPerson }: TicketProps) {
  const [asksFirst, setAsksFirst] = useState(onOtherPerson !== undefined);
  const { value, hasFailed } = useAnswer(
    async (): Promise<OwnRequestFragment | null> => {
      const { joinRequest } = await send(JoinOwnRequest, { secret: request.secret, locale: locale() });
      if (joinRequest && !joinRequest.isAdmitted) setAsksFirst(false);
      return joinRequest;
    },
    (answer) => answer?.isAdmitted === false,
  );
  // eslint-disable-next-line react-hooks/exhaustive-deps -- once, when it has gone
  useEffect(() => void (value === null && onGone()), [value]);
  if (!value) return <p role="status">{t(hasFailed ? "join.offline" : "page.loading")}</p>;
  if (value.isAdmitted && !asksFirst)
    return (
      <Entering session={session} request={request} onGone={onGone} onEntered={() => onEntered?.(value.roundTableId)} />
    );
  return (
    <section className="is-waiting">
      <p className="quiet" dir="auto">
        {value.title}
      </p>
      <h1>{t(value.isAdmitted ? "join.admitted" : "join.waiting")}</h1>
      {!value.isAdmitted && <RequestNumber request={value} />}
      <Problem message={hasFailed ? t("join.offline") : null} />
      <div className="join-bottom">
        <button
          type="button"
          className={value.isAdmitted ? "button is-main is-wide" : "button is-plain is-wide"}
          onClick={() =>
            value.isAdmitted ? setAsksFirst(false) : onChange({ countryCode: value.country!.code, name: value.name })
          }
        >
          {value.isAdmitted ? t("join.continueAs", { name: value.name }) : t("join.change")}
        </button>
        {onOtherPerson && (
          <button type="button" className="button is-plain is-wide" onClick={onOtherPerson}>
            {t("join.otherPerson")}
          </button>
        )}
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

function Entering({ session, request, onGone, onEntered }: Pick<TicketProps, "session" | "request" | "onGone"> & Done) {
  const { hasFailed } = useAnswer(
    async () => {
      remember(request);
      // Not in an effect: at other addresses than /join, signing in removes this component.
      if ((await session.switchTo(request.secret)) === "SIGNED_IN") onEntered();
      else onGone();
    },
    () => false,
  );
  return <p role="status">{t(hasFailed ? "join.offline" : "page.loading")}</p>;
}

interface Done {
  readonly onEntered: () => void;
}
