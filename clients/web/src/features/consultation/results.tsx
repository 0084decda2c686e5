import { number } from "../../messages/formats.js";
import { t } from "../../messages/messages.js";
import { endsOf, SCALE } from "./scale.js";
import type { Figures, Question, Tally } from "./types.js";

interface ResultsProps {
  readonly questions: readonly Question[];
  readonly figures: Figures;
}

/** The themes and the answers as bars. It shows all that the server tells this reader. */
export function Results({ questions, figures }: ResultsProps) {
  const { answerCount, themes } = figures;
  const tallies = [...themes.map(({ mentions }) => mentions), ...figures.questions.flatMap(({ options }) => options)];
  return (
    <div className="consultation consultation-results">
      {answerCount !== null && <p>{t("consultation.answeredBy", { count: answerCount })}</p>}
      {themes.length > 0 && (
        <div className="consultation-question">
          <h3>{t("consultation.themes")}</h3>
          <p className="small quiet">{t("consultation.themeCounts")}</p>
          <Bars
            whole={answerCount}
            rows={themes.map(({ theme, mentions }) => ({ label: theme.title, tally: mentions }))}
          />
        </div>
      )}
      {figures.questions.map((result) => {
        const question = questions[result.questionNumber - 1];
        return question && <QuestionResult key={question.number} question={question} result={result} />;
      })}
      {tallies.some((tally) => !tally.isExact && tally.count > 0) && (
        <p className="small quiet">{t("consultation.atLeastWords")}</p>
      )}
    </div>
  );
}

interface QuestionResultProps {
  readonly question: Question;
  readonly result: Figures["questions"][number];
}

function QuestionResult({ question, result: { answerCount, options } }: QuestionResultProps) {
  const { kind, text } = question;
  const [low, high] = endsOf(question.options);
  const labels = kind === "SCALE" ? SCALE.map(String) : question.options;
  const meanings = kind === "SCALE" ? [low, "", "", "", high] : [];
  const rows = options.map((tally, index) => ({ label: labels[index] ?? "", meaning: meanings[index], tally }));
  const hasBars = options.some(isKnown);
  const notes = [
    answerCount !== null && t("consultation.answers", { count: answerCount }),
    kind === "RANK" && hasBars && t("consultation.firstPlaces"),
    kind === "TEXT" && t("consultation.textsPrivate"),
    kind !== "TEXT" && !hasBars && t("consultation.noFigures"),
  ];
  return (
    <div className="consultation-question">
      <h3 className="numbered">
        <span className="number">{question.number}.</span> <span dir="auto">{text}</span>
      </h3>
      <p className="small quiet">{notes.filter(Boolean).join(" · ")}</p>
      {hasBars && <Bars whole={answerCount} rows={rows} />}
    </div>
  );
}

interface BarsProps {
  /** The number that fills a bar. Without it, the largest one does. */
  readonly whole: number | null;
  readonly rows: readonly { readonly label: string; readonly meaning?: string | undefined; readonly tally: Tally }[];
}

function Bars({ whole, rows }: BarsProps) {
  const full = Math.max(1, whole ?? 0, ...rows.map(({ tally }) => tally.count));
  return (
    <ul className="consultation-bars">
      {rows.map(({ label, meaning, tally }, index) => (
        <li key={index}>
          <p className="consultation-figure">
            <span>
              <bdi>{label}</bdi> {meaning && <bdi className="quiet">{meaning}</bdi>}
            </span>{" "}
            <strong className={isKnown(tally) ? undefined : "small quiet"}>{countInWords(tally)}</strong>
          </p>
          <span className="consultation-bar" data-exact={tally.isExact}>
            {tally.count > 0 && <i style={{ inlineSize: `${(100 * tally.count) / full}%` }} />}
          </span>
          <Regions tally={tally} />
        </li>
      ))}
    </ul>
  );
}

const isKnown = ({ count, isExact }: Tally): boolean => isExact || count > 0;

function countInWords(tally: Tally): string {
  if (tally.isExact) return number(tally.count);
  return isKnown(tally) ? t("consultation.atLeast", { count: tally.count }) : t("consultation.notShown");
}

/** Nothing if no region is named: the rest would then only repeat the sum. */
function Regions({ tally: { regions, isExact } }: { readonly tally: Tally }) {
  if (regions.every(({ region }) => region === null)) return null;
  const rest = t(isExact ? "consultation.noRegion" : "consultation.otherRegions");
  return (
    <ul className="consultation-regions small quiet">
      {regions.map(({ region, count }) => (
        <li key={region?.id ?? "rest"}>
          <bdi>{region?.name ?? rest}</bdi> {number(count)}
        </li>
      ))}
    </ul>
  );
}
