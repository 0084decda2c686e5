import "./corrigenda.css";
import type { ReactNode } from "react";
import type { CorrigendumFieldsFragment } from "../../api/generated/types.js";
import { t } from "../../messages/messages.js";
import { enumLabel } from "../../parts/forms/action.js";
import { Pieces } from "../../parts/text/pieces.js";
import { writtenIn } from "../../parts/languages/written-in.js";
import { aroundChanges } from "../../parts/text/around-changes.js";

/** Like all symbols, it is the same in every language. */
export const markOf = ({ number }: { readonly number: number | null }): string => `Corr.${number}`;

/** The issued corrigenda of a text, each with its changes. */
export function Corrigenda({ corrigenda }: { readonly corrigenda: readonly CorrigendumFieldsFragment[] }) {
  return corrigenda.map((one) => <Corrigendum key={one.id} corrigendum={one} name={markOf(one)} />);
}

interface CorrigendumProps {
  readonly corrigendum: CorrigendumFieldsFragment;
  readonly name: string;
  readonly isWarning?: boolean;
  readonly children?: ReactNode;
}

export function Corrigendum({ corrigendum, name, isWarning, children }: CorrigendumProps) {
  const { locale, reason, changes, isIntact } = corrigendum;
  return (
    <div className={isWarning ? "notice is-warning corrigendum" : "notice corrigendum"} role="group" aria-label={name}>
      {!isIntact && <p className="notice is-wrong">{t("corrigenda.altered")}</p>}
      <p>
        <strong>
          <bdi>{name}</bdi>
        </strong>{" "}
        · {enumLabel("language", locale)} · <bdi className="words">{reason}</bdi>
      </p>
      <ul>
        {changes.map(({ paragraphId, paragraphNumber, pieces }) => (
          <li key={paragraphId ?? ""}>
            <span className="quiet">{nameOfPlace(paragraphId, paragraphNumber)}</span>
            <p {...writtenIn(locale)}>
              <Pieces pieces={aroundChanges(pieces)} />
            </p>
          </li>
        ))}
      </ul>
      {children}
    </div>
  );
}

export function nameOfPlace(paragraphId: string | null, number: string | null): string {
  if (paragraphId === null) return t("corrigenda.title");
  return number === null ? t("corrigenda.unnumbered") : t("corrigenda.paragraph", { number });
}
