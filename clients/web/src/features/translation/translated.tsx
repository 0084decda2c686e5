import { type ReactNode, useSyncExternalStore } from "react";
import { AskForTranslationDocument } from "../../api/generated/translations.js";
import { locale, t } from "../../messages/messages.js";
import { useAction } from "../../parts/forms/action.js";
import { writtenIn } from "../../parts/languages/written-in.js";
import { useIsTranslated } from "./is-translated.js";
import { TranslationLabel } from "./label.js";
import { isForeign, type Reading, readingOf, type Words, type Written } from "./reading.js";
import { useTranslationsOf } from "./scope.js";
import type { Parent } from "./translation-store.js";

export interface Translated extends Reading {
  readonly id: string;
  readonly isLoading: boolean;
  readonly showsOriginal: boolean;
}

/** What the user has chosen for each object. It lasts while rows move, and holds for all places that show the object. */
const chosen = new Set<string>();
const listeners = new Set<() => void>();
const onChoice = (listener: () => void) => (listeners.add(listener), () => void listeners.delete(listener));
const useChoice = (key: string): boolean => useSyncExternalStore(onChoice, () => chosen.has(key));

function choose(key: string, isChosen: boolean): void {
  chosen[isChosen ? "add" : "delete"](key);
  for (const listener of listeners) listener();
}

/** Returns words in the language of the page if they are translated, and otherwise as they were written. */
export function useTranslated(written: Written, parent: Parent | null = null): Translated {
  const { id } = written;
  const { translations, workingLanguages, isLoading } = useTranslationsOf(id, isForeign(written, locale()), parent);
  const showsOriginal = useChoice(`original ${id}`);
  const { state, from, parts } = readingOf(written, translations, locale());
  // Nobody translates into a language that the conference does not work in.
  const isAwaited = workingLanguages?.includes(locale());
  return {
    id,
    isLoading,
    showsOriginal,
    from,
    state: state === "waiting" && !isAwaited ? null : state,
    parts: showsOriginal && state !== "waiting" ? written.texts.map((text) => ({ text, locale: from })) : parts,
  };
}

/** The attributes of an element that contains these words. */
export const attributesOf = ({ locale: language }: Words) => (language ? writtenIn(language) : { dir: "auto" });

export const InLine = ({ words }: { readonly words: Words }) => <bdi {...attributesOf(words)}>{words.text}</bdi>;

interface LabelProps {
  readonly of: Translated;
  /** Whether the reader can ask the desk to translate it first. */
  readonly mayAsk?: boolean;
  /** A heading keeps no room for its label. */
  readonly isHeading?: boolean;
  readonly tabIndex?: number | undefined;
}

/** Says what has become of words in another language, and offers the original. */
export function Label({ of, mayAsk = false, isHeading = false, tabIndex }: LabelProps): ReactNode {
  const { id, state, from, showsOriginal, isLoading } = of;
  const isTranslated = useIsTranslated();
  // The empty line keeps the buttons below it in their place.
  if (isLoading && !isHeading && from) return <p className="translation-label" />;
  if (!state || !from) return null;
  const toggle = (): void => choose(`original ${id}`, !showsOriginal);
  return (
    <TranslationLabel state={state} from={from} showsOriginal={showsOriginal} onToggle={toggle} tabIndex={tabIndex}>
      {mayAsk && isTranslated && (state === "waiting" || state === "outdated") && (
        <AskFirst id={id} tabIndex={tabIndex} />
      )}
    </TranslationLabel>
  );
}

function AskFirst({ id, tabIndex }: { readonly id: string; readonly tabIndex: number | undefined }) {
  const request = useAction(AskForTranslationDocument);
  const key = `asked ${id} ${locale()}`;
  const isAsked = useChoice(key);
  const send = async (): Promise<void> => {
    if (isAsked) return;
    if ((await request.run({ input: { subjectId: id, locale: locale() } }))?.kind === "done") choose(key, true);
  };
  return (
    <>
      {"· "}
      <button type="button" aria-disabled={isAsked || request.isBusy} tabIndex={tabIndex} onClick={() => void send()}>
        {t(isAsked ? "translation.asked" : "translation.askFirst")}
      </button>
      {request.problem && <span role="alert"> {request.problem}</span>}
    </>
  );
}

interface ParagraphProps {
  readonly id: string;
  readonly locale: Written["locale"];
  readonly text: string;
  readonly className?: string;
  readonly tabIndex?: number | undefined;
}

/** An idea or a question from the floor, with its label. */
export function TranslatedParagraph({ id, locale: language, text, className, tabIndex }: ParagraphProps) {
  const translated = useTranslated({ id, locale: language, texts: [text] });
  const words = translated.parts[0]!;
  return (
    <>
      <p className={className} {...attributesOf(words)}>
        {words.text}
      </p>
      <Label of={translated} mayAsk tabIndex={tabIndex} />
    </>
  );
}

/** For a preview or a choice, which has room only for a short mark of doubtful words. */
export function TranslatedLine({ id, locale: language, text }: ParagraphProps) {
  const { parts, state, showsOriginal } = useTranslated({ id, locale: language, texts: [text] });
  const isDoubtful = (state === "machine" || state === "outdated") && !showsOriginal;
  return (
    <>
      {isDoubtful && <span className="quiet">{t(`translation.mark.${state}`)} </span>}
      <InLine words={parts[0]!} />
    </>
  );
}
