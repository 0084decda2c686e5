import { useState } from "react";
import type { Locale } from "../../../api/generated/types.js";
import { t } from "../../../messages/messages.js";
import { enumLabel } from "../../../parts/forms/action.js";
import { useDraft } from "../../../parts/forms/use-draft.js";
import { useRoundTable } from "../../chair/round-table-context.js";
import { writingLanguage } from "../../chair/writing-language.js";
import { type Closable, FormDialog } from "../../../parts/forms/form-dialog.js";
import { writtenIn } from "../../../parts/languages/written-in.js";
import { useFormattedPaste } from "../../pasting/use-formatted-paste.js";

interface WordingsDialogProps extends Closable {
  readonly title: string;
  /** The name of the draft. */
  readonly name: string;
  readonly present: Readonly<Partial<Record<Locale, string | null>>>;
  readonly action: { readonly isBusy: boolean; readonly problem: string | null };
  readonly save: (locale: Locale, text: string) => Promise<{ readonly kind: string } | null>;
}

/** A title or a question in all working languages. Only changed languages are sent, so two people can translate at once. */
export function WordingsDialog({ title, name, present, action, save, onClose }: WordingsDialogProps) {
  const { roundTable } = useRoundTable();
  const [languages] = useState(() => [
    ...new Set([writingLanguage(roundTable), ...roundTable.conference.workingLanguages]),
  ]);
  const draft = useDraft(name, "{}");
  const typed = JSON.parse(draft.text) as Partial<Record<Locale, string>>;
  const send = async (): Promise<{ readonly kind: string } | null> => {
    for (const language of languages) {
      const text = typed[language]?.trim();
      if (!text || text === present[language]) continue;
      const outcome = await save(language, text);
      if (outcome?.kind !== "done") return outcome;
    }
    draft.remove();
    return { kind: "done" };
  };
  const cancel = (): void => {
    draft.remove();
    onClose();
  };
  return (
    <FormDialog title={title} label={t("breakout.save")} action={action} onSend={send} onClose={cancel}>
      {languages.map((language) => (
        <Wording
          key={language}
          language={language}
          isRequired={Boolean(present[language])}
          text={typed[language] ?? present[language] ?? ""}
          write={(text) => draft.write(JSON.stringify({ ...typed, [language]: text }))}
        />
      ))}
    </FormDialog>
  );
}

interface WordingProps {
  readonly language: Locale;
  readonly isRequired: boolean;
  readonly text: string;
  readonly write: (text: string) => void;
}

function Wording({ language, isRequired, text, write }: WordingProps) {
  const paste = useFormattedPaste(text, write);
  return (
    <>
      <label>
        {enumLabel("language", language)}
        <input {...writtenIn(language)} autoComplete="off" required={isRequired} {...paste.props} />
      </label>
      {paste.note}
    </>
  );
}
