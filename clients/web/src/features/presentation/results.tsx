import { number } from "../../messages/formats.js";
import { t } from "../../messages/messages.js";
import type { Poll } from "./use-presentation.js";

/** The results of a poll as a table with bars. A full bar is the number of people who answered. */
export function Results({ poll }: { readonly poll: Pick<Poll, "question" | "results" | "answerCount"> }) {
  const { results, answerCount, question } = poll;
  if (!results || results.length === 0)
    return <p className="quiet">{t(results ? "presentation.poll.noCommonWord" : "presentation.poll.tooFew")}</p>;
  const total = Math.max(1, answerCount ?? 0);
  return (
    <>
      <table className="poll-results figures">
        <caption className="unseen">{question}</caption>
        <tbody>
          {results.map(({ label, count }, index) => (
            <tr key={index}>
              <th scope="row" dir="auto">
                {label}
              </th>
              <td aria-hidden="true">
                <span className="poll-track">
                  <i style={{ inlineSize: `${(count / total) * 100}%` }} />
                </span>
              </td>
              <td className="number">{number(count)}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <p className="small quiet">{t("presentation.poll.answers", { count: answerCount ?? 0 })}</p>
    </>
  );
}
