import { t } from "../../messages/messages.js";
import type { Part, Question } from "./types.js";

/** An answer to read. */
export function AnswerText({ question, part }: { readonly question: Question; readonly part: Part | undefined }) {
  const text = part ? wordsOf(question, part) : "";
  if (text === "") return <p className="quiet">{t("consultation.noAnswer")}</p>;
  return (
    <p className="consultation-answer" dir="auto">
      {text}
    </p>
  );
}

/** Returns an answer in words: the text, the chosen options, or a number of the scale. */
export function wordsOf({ kind, options }: Question, { text, choices }: Pick<Part, "text" | "choices">): string {
  if (kind === "TEXT") return text;
  if (kind === "SCALE") return choices.map((choice) => `${choice} / 5`).join("");
  const names = choices.map((choice) => options[choice - 1] ?? "?");
  return kind === "RANK" ? names.map((name, index) => `${index + 1}. ${name}`).join("\n") : names.join("");
}
