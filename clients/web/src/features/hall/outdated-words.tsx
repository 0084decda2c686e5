import type { Language } from "../../messages/messages.js";

interface OutdatedWordsProps {
  readonly words: string;
  readonly language: Language;
  /** Says in that language that they are out of date. */
  readonly note: string;
}

/** The earlier translation of a paragraph. */
export function OutdatedWords({ words, language, note }: OutdatedWordsProps) {
  return (
    <p className="hall-further words" lang={language} dir="auto" data-outdated>
      <b className="hall-state-note">{note}</b> {words}
    </p>
  );
}
