import { useEffect, useState } from "react";
import { useLocation } from "wouter";
import { WebStartedMeetings } from "../../api/generated/sign-in.js";
import type { WebStartedMeetingsQuery } from "../../api/generated/types.js";
import { send, type Session, type SignInResult } from "../../api/session.js";
import { t } from "../../messages/messages.js";
import { errorMessage } from "../forms/action.js";
import { useTimes } from "../app-context.js";
import { Problem } from "../problem.js";

type StartedMeeting = WebStartedMeetingsQuery["startedMeetings"][number];

const RETRY_MS = 2_000;

/** The meetings with which this browser can continue, the newest first. Undefined while they load. */
export function useStartedMeetings({ starterSecret: secret }: Session): readonly StartedMeeting[] | undefined {
  const [meetings, setMeetings] = useState<readonly StartedMeeting[]>();
  useEffect(() => {
    let isShown = true;
    const load = (): void => {
      if (!isShown || !secret) return;
      send(WebStartedMeetings, { secret }).then(
        ({ startedMeetings }) => setMeetings(startedMeetings),
        () => setTimeout(load, RETRY_MS),
      );
    };
    load();
    return () => void (isShown = false);
  }, [secret]);
  return secret ? meetings : [];
}

export const mayStartAnother = (
  meetings: readonly StartedMeeting[] | undefined,
  viewerId: string | undefined,
): boolean => meetings?.some((meeting) => meeting.viewerId === viewerId && meeting.mayStartAnother) ?? false;

interface ContinueProps {
  readonly session: Session;
  readonly meeting: StartedMeeting;
  readonly isNextStep?: boolean;
}

/** Signs in as the chair of a meeting, but only on a click: the next tab on a laptop may be meant for the projector. */
export function ContinueMeeting({ session, meeting, isNextStep }: ContinueProps) {
  const { conferenceId, roundTableId, title, chairName } = meeting;
  const [path, navigate] = useLocation();
  const times = useTimes();
  const [isBusy, setBusy] = useState(false);
  const [problem, setProblem] = useState<string | null>(null);
  const enter = async (): Promise<void> => {
    setBusy(true);
    const result = await session
      .switchTo(session.starterSecret ?? "", conferenceId)
      .catch((): SignInResult => ({ code: "UNANSWERED" }));
    setBusy(false);
    if (result !== "SIGNED_IN")
      setProblem(result.code === "UNANSWERED" ? errorMessage(result.code, result, times) : t("signIn.notRemembered"));
    else if (![conferenceId, roundTableId].some((id) => id && path.includes(id)))
      navigate(roundTableId ? `/table/${roundTableId}` : "/");
  };
  return (
    <div className="panel started-meeting" role="group" aria-label={title}>
      <strong dir="auto">{title}</strong>
      <button
        type="button"
        className={isNextStep ? "button is-main" : "button"}
        disabled={isBusy}
        onClick={() => void enter()}
      >
        {t("join.continueAs", { name: chairName })}
      </button>
      <Problem message={problem} />
    </div>
  );
}
