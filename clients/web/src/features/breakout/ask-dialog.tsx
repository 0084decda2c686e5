import { useState } from "react";
import { BoardOpenBreakoutDocument } from "../../api/generated/breakout-board.js";
import { t } from "../../messages/messages.js";
import { useAction } from "../../parts/action.js";
import { useDraft } from "../../parts/use-draft.js";
import { type Item, useRoundTable } from "../chair/round-table-context.js";
import { writingLanguage } from "../chair/writing-language.js";
import { type Closable, FormDialog } from "../../parts/form-dialog.js";
import { LanguageChoice, useWrittenLanguage } from "../../parts/language-choice.js";
import { Unreadable } from "../translation/unreadable.js";

/** Opens the breakout of an agenda item. One that was ended keeps its question and its ideas. */
export function AskForIdeasDialog({ item, onClose }: Closable & { readonly item: Item }) {
  const { roundTable, chooseText } = useRoundTable();
  const open = useAction(BoardOpenBreakoutDocument);
  const question = useDraft(`question of ${item.id}`);
  const language = useWrittenLanguage(question.name, question.text, { expected: writingLanguage(roundTable) });
  const [hidesNames, setHidesNames] = useState(false);
  const send = async () => {
    const asked = question.text.trim() && { question: question.text.trim(), locale: language.locale };
    const outcome = await open.run({
      input: { agendaItemId: item.id, ...(!item.breakout && { ...asked, hidesNames }) },
    });
    if (outcome?.kind !== "done") return outcome;
    question.remove();
    language.remove();
    chooseText(null);
    return outcome;
  };
  return (
    <FormDialog title={t("board.ask.title")} label={t("board.ask.title")} action={open} onSend={send} onClose={onClose}>
      <p>{t(item.breakout ? "board.ask.again" : "board.ask.words")}</p>
      {!item.breakout && (
        <>
          <label>
            {t("board.ask.question")}
            <input
              dir="auto"
              autoComplete="off"
              placeholder={item.title}
              value={question.text}
              onChange={({ target }) => question.write(target.value)}
            />
          </label>
          <LanguageChoice language={language} />
          <Unreadable typedIn={question.text.trim() === "" ? null : language.locale} />
          <label className="radio">
            <input type="checkbox" checked={hidesNames} onChange={() => setHidesNames(!hidesNames)} />
            {t("board.hideNames")}
          </label>
          <p className="small quiet">{t("board.hideNamesWords")}</p>
        </>
      )}
    </FormDialog>
  );
}
