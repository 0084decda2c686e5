import { useEffect, useRef } from "react";
import { DelegateOwnVoteDocument } from "../../api/generated/delegate.js";
import { queryServer } from "../../live/repeated-queries.js";
import { announce, announceNow } from "../../parts/announcer.js";
import { useApp, useTimes } from "../../parts/app-context.js";
import { decisionSentence } from "../../parts/ballot/decision-sentences.js";
import { useSecondsUntil } from "../../parts/time/countdown.js";
import { t } from "../../messages/messages.js";
import { useWatchedBallot } from "../../features/delegation/ballot-query.js";
import {
  type Ballot,
  currentBallots,
  isTakingVotes,
  listedBallots,
  type Viewer,
} from "../../features/delegation/viewer.js";
import { submissionMessage } from "./voting/submission-message.js";
import { voteSenderOf } from "./voting/vote-sender.js";

/** Remaining seconds that are announced. */
const ANNOUNCED_SECONDS = [60, 30, 10];

/**
 * Tells the user about an open ballot by the page title, vibration and screen reader announcements, and keeps the
 * screen awake. Returns the id of the newest open ballot, and the first of `currentBallots` once it has loaded.
 */
export function useNotifications({ roundTable }: Viewer): {
  readonly opened: string | null;
  readonly newest: Ballot | undefined;
} {
  const newest = useWatchedBallot(currentBallots(roundTable)[0]);
  const ballots = roundTable.agendaItems.flatMap(({ recommendations }) =>
    recommendations.flatMap((one) => one.ballots),
  );
  const open = ballots.filter(isTakingVotes).toSorted((a, b) => Date.parse(b.openedAt) - Date.parse(a.openedAt));
  // A list calls once, also when one of its texts is taken out.
  const opened = open[0] ? (listedBallots(roundTable)[0] ?? open[0]).id : null;
  useTitle(open.length, roundTable.title);
  useAwake(opened !== null);
  useVoteAnnouncements();
  const before = useRef(opened);
  const isCancelled = ballots.some(({ id, state }) => id === before.current && state === "CANCELLED");
  useEffect(() => {
    if (opened === before.current) return;
    if (opened) {
      announceNow(t("delegate.say.opened"));
      vibrate();
    } else announce("say-politely", t(isCancelled ? "delegate.result.cancelled" : "delegate.say.locked"));
    before.current = opened;
  }, [opened, isCancelled]);
  const seconds = useSecondsUntil(opened && newest?.id === opened ? newest.closesAt : null);
  useEffect(() => {
    if (seconds !== null && ANNOUNCED_SECONDS.includes(seconds))
      announce("say-politely", t("delegate.say.left", { seconds }));
  }, [seconds]);
  const listed = listedBallots(roundTable);
  const ofOne = newest?.decision && newest.declaredAt ? decisionSentence(newest.decision, newest) : null;
  const sentence = ofOne && listed.length > 0 ? t("endorse.results") : ofOne;
  const announced = useRef({ id: newest?.id, sentence });
  useEffect(() => {
    const isNews = announced.current.id === newest?.id && announced.current.sentence === null && sentence !== null;
    announced.current = { id: newest?.id, sentence };
    if (isNews) announce("say-politely", sentence);
  }, [newest?.id, sentence]);
  return { opened, newest };
}

/** Vibrates, if the device can. Browsers allow it only after the user has touched the page. */
export function vibrate(): void {
  if (navigator.userActivation?.hasBeenActive) navigator.vibrate?.([200, 100, 200]);
}

/** Announces at once whether a vote was recorded, whatever tab is open. */
function useVoteAnnouncements(): void {
  const { session, api, clock } = useApp();
  const times = useTimes();
  useEffect(() => {
    const sender = voteSenderOf(session);
    sender.onResult = (id, result) => {
      const { submission } = sender.formOf(id);
      if (result === "notRecorded" && submission)
        return announceNow(submissionMessage(submission, times, (ticks) => clock.now() - (performance.now() - ticks)));
      void recordedMessage().then(announceNow);
      async function recordedMessage(): Promise<string> {
        let ballot = (await api.urql.query(DelegateOwnVoteDocument, { id }, { requestPolicy: "cache-only" })).data
          ?.ballot;
        // After a change of language, the result is in the cache of the previous language.
        if (!ballot?.myVote && !ballot?.hasVoted)
          ballot = (await queryServer(api.urql, DelegateOwnVoteDocument, { id })).data?.ballot;
        return ballot?.myVote ? t(`delegate.vote.recorded.${ballot.myVote.choice}`) : t("delegate.secret.recorded");
      }
    };
    return () => void (sender.onResult = () => undefined);
  }, [session, api, clock, times]);
}

function useTitle(open: number, title: string): void {
  useEffect(() => {
    const before = document.title;
    document.title = open > 0 ? `(${open}) ${t("delegate.say.opened")} · ${title}` : title;
    return () => void (document.title = before);
  }, [open, title]);
}

/**
 * Keeps the screen awake if the device supports it. Browsers release the lock when the page is hidden, so it is
 * requested again.
 */
function useAwake(wanted: boolean): void {
  useEffect(() => {
    if (!wanted || !("wakeLock" in navigator)) return;
    let lock: WakeLockSentinel | undefined;
    let isOver = false;
    const request = (): void => {
      if (document.visibilityState !== "visible") return;
      navigator.wakeLock.request("screen").then(
        (got) => (isOver ? void got.release() : (lock = got)),
        () => undefined,
      );
    };
    request();
    document.addEventListener("visibilitychange", request);
    return () => {
      isOver = true;
      document.removeEventListener("visibilitychange", request);
      void lock?.release();
    };
  }, [wanted]);
}
