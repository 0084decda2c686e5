import { useEffect, useMemo, useState } from "react";
import { DeskTakeTaskDocument, LiveTranslationDeskDocument } from "../../api/generated/translation-desk.js";
import type { LiveTranslationDeskSubscription, Locale } from "../../api/generated/types.js";
import { tryToStore } from "../../api/try-to-store.js";
import { Store } from "../../live/stores.js";
import { uncachedSubscribe } from "../../live/uncached-subscribe.js";
import { locale, LOCALES } from "../../messages/messages.js";
import { useApp } from "../../parts/app-context.js";
import { useStore } from "../../parts/use-store.js";
import { type Desk, draftOf, findTask, keyOf, nextTask, type Task } from "./tasks.js";

const LANGUAGES_KEY = "rotunda.translatesInto";
/** The server forgets a claim after a minute. */
const CLAIM_AGAIN_MS = 25_000;
/** After a save, the next task is chosen from the queue as it is then, but the user waits no longer than this for it. */
const QUEUE_WAIT_MS = 1_500;

/** Returns the languages into which the user translates; null for all. This browser remembers them. */
export function useLanguages(): readonly [readonly Locale[] | null, (into: readonly Locale[]) => void] {
  const [stored, setStored] = useState(() => localStorage.getItem(LANGUAGES_KEY));
  const into = useMemo(() => (stored === null ? null : LOCALES.filter((one) => stored.includes(one))), [stored]);
  const choose = (chosen: readonly Locale[]): void => {
    tryToStore(localStorage, LANGUAGES_KEY, chosen.join());
    setStored(chosen.join());
  };
  return [into, choose];
}

/** Follows a desk. While other languages are loading, it keeps the earlier queue. */
export function useDesk(id: string, into: readonly Locale[] | null) {
  const { api } = useApp();
  const store = useMemo(() => {
    const subscription = {
      subscribe: uncachedSubscribe(api),
      query: LiveTranslationDeskDocument,
      variables: { id, into, locale: locale() },
    };
    return new Store<LiveTranslationDeskSubscription>({ subscription });
  }, [api, id, into]);
  const state = useStore(store);
  const [last, setLast] = useState<Desk>();
  const desk = state.data?.liveTranslationDesk;
  if (desk && desk !== last) setLast(desk);
  return { ...state, desk: desk ?? last, reload: store.reload };
}

export interface Work {
  /** As it was when it was opened, so that nothing changes under the translator's hands. */
  readonly task: Task | null;
  /** Whether the server has said that the task no longer exists. A long queue does not show that. */
  readonly isGone: boolean;
  /** Whether the next task is about to open. */
  readonly isChoosing: boolean;
  /** What the user has saved last, with the saved words. */
  readonly saved: Task | null;
  readonly open: (task: Task) => void;
  readonly skip: () => void;
  readonly finish: (saved: Task) => void;
}

/** Chooses the task to work on, and tells colleagues of it. The `unread` tasks open only on request. */
export function useWork(roundTableId: string, desk: Desk, unread: readonly Task[]): Work {
  const { drafts } = useApp().session;
  // After a reload, the user goes on with what was begun.
  const [task, open] = useState([...desk.open, ...desk.done].find((one) => drafts.get(draftOf(one))) ?? null);
  const [saved, setSaved] = useState<Task | null>(null);
  const [skipped, setSkipped] = useState<readonly string[]>([]);
  const [hasWaited, setWaited] = useState(true);
  const isSaved = (one: Task): boolean =>
    saved !== null && keyOf(one) === keyOf(saved) && one.wordingHash === saved.wordingHash;
  const isSettled = hasWaited || !desk.open.some(isSaved);
  const next =
    task === null &&
    isSettled &&
    nextTask({ ...desk, open: desk.open.filter((one) => !isSaved(one) && !unread.includes(one)) }, skipped);
  if (next) open(next);
  useEffect(() => {
    const timer = setTimeout(() => setWaited(true), QUEUE_WAIT_MS);
    return () => clearTimeout(timer);
  }, [saved]);
  const isGone = useClaim(roundTableId, task, task !== null && findTask(desk, task) !== undefined);
  return {
    task,
    isGone,
    isChoosing: !isSettled,
    saved,
    open,
    skip: () => {
      setSkipped([...skipped.filter((key) => key !== keyOf(task!)), keyOf(task!)]);
      open(null);
    },
    finish: (done) => {
      setSaved(done);
      setWaited(false);
      // The user may have opened another task while this one was being saved.
      open((now) => (now && keyOf(now) === keyOf(done) ? null : now));
    },
  };
}

/** A claim is only a courtesy, so a failure is not shown. A hidden tab lets it lapse. Returns whether the task has gone. */
function useClaim(roundTableId: string, task: Task | null, isListed: boolean): boolean {
  const [goneId, setGoneId] = useState<string>();
  const { urql } = useApp().api.uncached;
  const { subjectId, part = "", locale: into } = task ?? {};
  useEffect(() => {
    if (!subjectId || !into) return;
    const input = { roundTableId, task: { subjectId, part, locale: into } };
    const take = (): void => {
      if (document.hidden) return;
      void urql.mutation(DeskTakeTaskDocument, { input }).then(({ data }) => {
        if (data?.takeTranslationTask.__typename === "NotFound") setGoneId(subjectId + part);
      });
    };
    const timer = setInterval(take, CLAIM_AGAIN_MS);
    take();
    return () => clearInterval(timer);
  }, [urql, roundTableId, subjectId, part, into, isListed]);
  useEffect(
    () => () => void urql.mutation(DeskTakeTaskDocument, { input: { roundTableId } }).toPromise(),
    [urql, roundTableId],
  );
  return !isListed && goneId === `${subjectId}${part}`;
}
