import "./bilaterals.css";
import { useEffect, useState } from "react";
import {
  AnswerRequestToMeetDocument,
  BilateralsDocument,
  WithdrawRequestToMeetDocument,
} from "../../api/generated/bilaterals.js";
import type { BilateralsQuery } from "../../api/generated/types.js";
import { locale, t } from "../../messages/messages.js";
import { useAction } from "../../parts/forms/action.js";
import { AnchorHeading } from "../../parts/anchor-heading.js";
import { useTimes } from "../../parts/app-context.js";
import { Confirmation } from "../../parts/forms/confirmation.js";
import { nameOf, sortByName } from "../../parts/names.js";
import { Problem } from "../../parts/problem.js";
import { useNow } from "../../parts/use-now.js";
import { useQuery } from "../../parts/requests/use-query.js";
import { AskForm } from "./ask-form.js";

type Request = NonNullable<NonNullable<BilateralsQuery["conference"]>["bilateralRequests"]>[number];

/**
 * How often the requests are loaded again, in milliseconds. They belong to no round table, and an event would show others that
 * delegations meet.
 */
const INTERVAL = 30_000;

/** The bilateral meetings of the user's delegation; nothing for people who are neither head nor alternate. */
export function Bilaterals({ conferenceId: id }: { readonly conferenceId: string }) {
  // The query of the programme has put the requests into the cache.
  const [{ data }, execute] = useQuery({
    query: BilateralsDocument,
    variables: { id, locale: locale() },
  });
  const requests = data?.conference?.bilateralRequests;
  const isOpen = requests != null;
  useEffect(() => {
    if (!isOpen) return;
    const timer = setInterval(() => {
      if (document.visibilityState === "visible") execute({ requestPolicy: "network-only" });
    }, INTERVAL);
    return () => clearInterval(timer);
  }, [execute, isOpen]);
  if (!requests) return null;
  const sorted = sortByName(requests, ({ delegation }) => delegation);
  return (
    <section className="bilaterals panel" aria-labelledby="bilaterals">
      <AnchorHeading id="bilaterals">{t("bilateral.title")}</AnchorHeading>
      <p className="quiet">{t("bilateral.words")}</p>
      <ul className="bilateral-list">
        {sorted.map((request) => (
          <RequestRow key={request.delegation.id} request={request} />
        ))}
      </ul>
      <AskForm conferenceId={id} askedIds={requests.map(({ delegation }) => delegation.id)} />
    </section>
  );
}

/** A request with its state, and what the user can do with it. */
function RequestRow({ request }: { readonly request: Request }) {
  const { delegation, isOwn, state } = request;
  const answer = useAction(AnswerRequestToMeetDocument);
  const withdraw = useAction(WithdrawRequestToMeetDocument);
  const [isAsking, setAsking] = useState(false);
  const name = nameOf(delegation);
  const input = { delegationId: delegation.id };
  const send = (isAccepted: boolean) => answer.run({ input: { ...input, isAccepted }, locale: locale() });
  const refuse = async (): Promise<void> => {
    await (isOwn ? withdraw.run({ input, locale: locale() }) : send(false));
    setAsking(false);
  };
  const button = (words: string, isPossible: boolean, act: () => void) => (
    <button
      type="button"
      className="button is-small"
      disabled={!isPossible || answer.isBusy || withdraw.isBusy}
      onClick={act}
    >
      {words}
      <span className="unseen"> {name}</span>
    </button>
  );
  const refuseOrAsk = (): void => (request.sitting ? setAsking(true) : void refuse());
  return (
    <li>
      <div>
        <strong>
          <bdi>{name}</bdi>
        </strong>
        <Status request={request} />
        <Problem message={answer.problem ?? withdraw.problem} />
      </div>
      {/* Both buttons stay in their places, so that a second click cannot do the opposite of the first. */}
      <div className="row-of-buttons">
        {!isOwn && button(t("bilateral.accept"), state !== "ACCEPTED", () => void send(true))}
        {button(t(isOwn ? "bilateral.withdraw" : "bilateral.decline"), state !== "DECLINED", refuseOrAsk)}
      </div>
      {isAsking && (
        <Confirmation
          label={t("bilateral.giveUp")}
          action={isOwn ? withdraw : answer}
          onCancel={() => setAsking(false)}
          onConfirm={() => void refuse()}
        >
          {t("bilateral.giveUpWords")}
        </Confirmation>
      )}
    </li>
  );
}

/** When and where the delegations meet, or what the request waits for. */
function Status({ request: { isOwn, state, table, sitting } }: { readonly request: Request }) {
  const times = useTimes();
  const now = useNow();
  if (!sitting || table === null)
    return <p className="quiet">{t(isOwn ? `bilateral.asked.${state}` : `bilateral.received.${state}`)}</p>;
  return (
    <p>
      {times.start(sitting.startsAt!, now)} · {t("bilateral.table", { table })}
      {sitting.room && (
        <>
          {" · "}
          <bdi>{sitting.room}</bdi>
        </>
      )}
    </p>
  );
}
