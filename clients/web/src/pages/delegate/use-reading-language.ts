import { useEffect, useRef } from "react";
import { DelegateSetLanguageDocument } from "../../api/generated/delegate.js";
import { locale } from "../../messages/messages.js";
import { useApp, useFeed, useFeedState } from "../../parts/app-context.js";

/** Tells the server the language of the page, so the chair learns who cannot read something. It tries again after a cut. */
export function useReadingLanguage(): void {
  const { urql } = useApp().api.uncached;
  const { roundTableId } = useFeed();
  const { isCurrent } = useFeedState();
  const told = useRef("");
  const language = locale();
  useEffect(() => {
    if (!isCurrent || told.current === language) return;
    told.current = language;
    const input = { roundTableId, locale: language };
    void urql.mutation(DelegateSetLanguageDocument, { input }).then(({ error }) => error && (told.current = ""));
  }, [urql, roundTableId, isCurrent, language]);
}
