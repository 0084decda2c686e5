import { type MouseEvent, useMemo, useRef } from "react";
import { RoomLanguagesDocument } from "../../api/generated/room-languages.js";
import type { Locale, RoomLanguagesSubscription } from "../../api/generated/types.js";
import { Store } from "../../live/stores.js";
import { uncachedSubscribe } from "../../live/uncached-subscribe.js";
import { list } from "../../messages/formats.js";
import { language, t } from "../../messages/messages.js";
import { useApp, useFeed } from "../../parts/app-context.js";
import { useDraft } from "../../parts/forms/use-draft.js";
import { useStore } from "../../parts/use-store.js";
import { useIsTranslated } from "./is-translated.js";

interface UnreadableProps {
  /** What the room is asked about: topics, a text or amendments. */
  readonly subjectIds?: readonly string[];
  /** Of a text, only this paragraph. */
  readonly paragraphId?: string | undefined;
  /** The language of words that the room gets only with this step, so that nobody has translated them. */
  readonly typedIn?: Locale | null | undefined;
  /** The languages into which those words are already translated. */
  readonly alsoIn?: readonly Locale[];
}

/** Returns the languages whose readers cannot read it; undefined until that is known. Only staff may ask this. */
export function useUnreadable({ subjectIds = [], paragraphId, typedIn, alsoIn = [] }: UnreadableProps) {
  const { api } = useApp();
  const { roundTableId: id } = useFeed();
  const ids = subjectIds.join(" ");
  const store = useMemo(() => {
    const variables = { id, subjectIds: ids.match(/\S+/g) ?? [], paragraphId };
    const subscription = { subscribe: uncachedSubscribe(api), query: RoomLanguagesDocument, variables };
    return new Store<RoomLanguagesSubscription>({ subscription });
  }, [api, id, ids, paragraphId]);
  return useStore(store).data?.liveTranslationDesk.languages.filter(
    ({ locale, readerCount, unreadableCount }) =>
      readerCount > 0 && (unreadableCount > 0 || (typedIn && ![typedIn, ...alsoIn].includes(locale))),
  );
}

/** Tells the chair which part of the room cannot read what it is about to be asked. */
export function Unreadable(props: UnreadableProps) {
  const { typedIn } = props;
  const { roundTableId: id } = useFeed();
  const known = useRef<ReturnType<typeof useUnreadable>>(undefined);
  // The warning stays in its place while that for other subjects loads.
  const left = (known.current = useUnreadable(props) ?? known.current);
  const isTranslated = useIsTranslated();
  if (!left?.length) return null;
  if (!isTranslated) return <NobodyTranslates />;
  const readers = list(
    left.map(({ locale, readerCount: count }) =>
      t("translation.readers", { language: t(`language.${locale}`), count }),
    ),
  );
  return (
    <p className="notice is-warning unreadable" role="status">
      {t(typedIn ? "translation.unreadableTyped" : "translation.unreadable", { readers })}{" "}
      {!typedIn && (
        <a href={`/${language()}/desk/${id}`} target="_blank" rel="noreferrer">
          {t("translation.toDesk")}
        </a>
      )}
    </p>
  );
}

/** Takes the place of all these warnings, until the chair has read it. */
function NobodyTranslates() {
  const told = useDraft("told that nobody translates");
  if (told.text) return null;
  const dismiss = ({ currentTarget }: MouseEvent<HTMLElement>): void => {
    const around = currentTarget.closest("p")!.parentElement!;
    around.tabIndex = -1;
    around.focus({ preventScroll: true });
    told.write("yes");
  };
  return (
    <p className="notice unreadable" role="status">
      {t("translation.nobody")}{" "}
      <button type="button" className="button is-small is-plain" onClick={dismiss}>
        {t("translation.understood")}
      </button>
    </p>
  );
}
