import { useEffect } from "react";
import { DelegateSetLanguageDocument } from "../../api/generated/delegate.js";
import { locale } from "../../messages/messages.js";
import { useApp, useFeed, useFeedState } from "../../parts/app-context.js";

const RETRY_MS = 5_000;

/** Tells the server the language of the page, so the chair learns who cannot read something. Tries until it arrives. */
export function useReadingLanguage(): void {
  const { urql } = useApp().api.uncached;
  const { roundTableId } = useFeed();
  const { isLoaded } = useFeedState();
  const language = locale();
  useEffect(() => {
    let isWanted = isLoaded;
    const tell = async (): Promise<void> => {
      if (!isWanted) return;
      const { error } = await urql.mutation(DelegateSetLanguageDocument, { input: { roundTableId, locale: language } });
      if (error) setTimeout(() => void tell(), RETRY_MS);
    };
    void tell();
    return () => void (isWanted = false);
  }, [urql, roundTableId, isLoaded, language]);
}
