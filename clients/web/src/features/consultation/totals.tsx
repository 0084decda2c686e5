import { t } from "../../messages/messages.js";
import { GroupList } from "./themes.js";
import type { Consultation, Question, ReviewedConsultation } from "./types.js";

interface TotalsProps {
  readonly consultation: Pick<Consultation, "questions" | "totals">;
  /** All answers, which only the secretariat can count. */
  readonly answers?: ReviewedConsultation["answers"];
}

/** How many bureaus chose each option, by question and region. Small groups are not in the data. */
export function Totals({ consultation: { questions, totals }, answers = [] }: TotalsProps) {
  const counted = questions
    .map((question) => ({ question, options: optionsOf(question, totals, answers) }))
    .filter(({ options }) => options.some(({ count, groups }) => count + groups.length > 0));
  if (counted.length === 0) return null;
  return (
    <div className="consultation">
      <h3>{t("consultation.totals")}</h3>
      {counted.map(({ question: { number, kind, text }, options }) => (
        <section key={number} className="consultation-question">
          <h4 dir="auto">{text}</h4>
          {kind === "RANK" && <p className="small quiet">{t("consultation.firstPlaces")}</p>}
          <ul className="consultation-themes">
            {options.map(({ label, count, groups }, index) => (
              <li key={index}>
                <strong dir="auto">{label}</strong> {answers.length > 0 && t("consultation.bureaus", { count })}
                <GroupList groups={groups} />
              </li>
            ))}
          </ul>
        </section>
      ))}
      <p className="small quiet">{t("consultation.smallGroups")}</p>
    </div>
  );
}

/** Returns the options of a question, with the number of answers that name them first and the numbers by region. */
function optionsOf(
  { number, kind, options }: Question,
  totals: Consultation["totals"],
  answers: ReviewedConsultation["answers"],
) {
  if (kind === "TEXT") return [];
  const labels = kind === "SCALE" ? [1, 2, 3, 4, 5].map((one) => `${one} / 5`) : options;
  const parts = answers.flatMap((answer) => answer.parts.filter(({ questionNumber }) => questionNumber === number));
  return labels.map((label, index) => ({
    label,
    count: parts.filter(({ choices }) => choices[0] === index + 1).length,
    groups: totals.filter(({ questionNumber, option }) => questionNumber === number && option === index + 1),
  }));
}
