import { Mark } from "../../../parts/ballot/mark.js";
import { CHOICES } from "../../../parts/ballot/tally-bars.js";
import { number } from "../../../messages/formats.js";
import { t } from "../../../messages/messages.js";

interface FiguresProps {
  readonly tally: { readonly for: number; readonly against: number; readonly abstain: number };
  /** In one line with other text. */
  readonly isInline?: boolean;
}

/** The number of votes for each choice. */
export function Figures({ tally, isInline = false }: FiguresProps) {
  const counts = { FOR: tally.for, AGAINST: tally.against, ABSTAIN: tally.abstain };
  return (
    <dl className="hall-figures" data-inline={isInline || undefined}>
      {CHOICES.map((choice) => (
        <div key={choice}>
          <dt data-mark={choice}>
            <Mark kind={choice} /> {t(`choice.${choice}`)}
          </dt>
          <dd className="number">{number(counts[choice])}</dd>
        </div>
      ))}
    </dl>
  );
}
