import { useEffect, useId, useState } from "react";
import type { Locale } from "../../api/generated/types.js";
import { t } from "../../messages/messages.js";
import { ErrorBoundary } from "../../parts/error-boundary.js";
import { LimitedInput } from "../../parts/forms/limited-field.js";
import type { DraftField } from "../../parts/forms/use-draft.js";
import { useFormattedPaste } from "../pasting/use-formatted-paste.js";
import { TextReading } from "../reading/text-reading.js";
import type { CorrectedText } from "../reading/use-corrected-text.js";
import { TextFromFile } from "../text-file/text-from-file.js";
import { TextArea } from "./text-area.js";
import { TopicIdeas } from "./topic-ideas.js";
import "./writing.css";

interface TextFieldsProps {
  /** Locks the fields. What is typed during a save would be merged against the old version, and so appear twice. */
  readonly isSaving?: boolean;
  readonly title: DraftField;
  readonly text: CorrectedText;
  readonly locale: Locale;
  /** The text or the private draft that is revised. */
  readonly recommendationId?: string;
  readonly privateDraftId?: string;
  /** The topic whose ideas are shown with the text. */
  readonly topicId?: string | null;
}

/** The title and the text of every text form, and how the server reads the text. */
export function TextFields(props: TextFieldsProps) {
  const { title, text, locale, recommendationId, privateDraftId, topicId, isSaving } = props;
  const lang = locale.toLowerCase();
  const [titleField, textField] = [useId(), useId()];
  // A draft that has its title from a topic or an item needs only its words.
  const [beginsInText] = useState(privateDraftId !== undefined && title.text !== "");
  useEffect(
    () => void (beginsInText && document.getElementById(textField)?.focus({ preventScroll: true })),
    [beginsInText, textField],
  );
  const paste = useFormattedPaste(title.text, title.write);
  return (
    <>
      <TextFromFile title={title} text={text} locale={locale} isLocked={isSaving ?? false}>
        <label htmlFor={titleField}>{t("writing.title")}</label>
        <LimitedInput
          id={titleField}
          name={title.name}
          limit={300}
          dir="auto"
          lang={lang}
          autoComplete="off"
          autoFocus={!beginsInText}
          readOnly={isSaving}

          {...paste.props}
        />
        {paste.note}
        <div className="with-ideas">
          <div className="stack">
            <label htmlFor={textField}>{t("writing.text")}</label>

            <TextArea
              id={textField}
              field={text}
              rows={9}
              limit={300_000}
              dir="auto"
              lang={lang}
              aria-describedby={`${textField}-hint`}
              readOnly={isSaving}
            />
            <p className="small quiet" id={`${textField}-hint`}>
              {t("writing.hint")}
            </p>
          </div>
          {topicId && <TopicIdeas topicId={topicId} text={text} />}
        </div>
      </TextFromFile>
      {text.text.trim() !== "" && (
        <ErrorBoundary>
          <TextReading
            field={text}
            locale={locale}
            recommendationId={recommendationId ?? null}
            privateDraftId={privateDraftId ?? null}
          />
        </ErrorBoundary>
      )}
    </>
  );
}

export const isComplete = ({ title, text }: Pick<TextFieldsProps, "title" | "text">): boolean =>
  title.text.trim() !== "" && text.text.trim() !== "";
