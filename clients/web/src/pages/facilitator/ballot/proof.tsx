import type { FacilitatorBallotQuery } from "../../../api/generated/types.js";
import { CopyButton } from "../../../parts/forms/copy-button.js";
import { Qr } from "../../../parts/qr-code.js";
import { t } from "../../../messages/messages.js";
import { Recount } from "./recount.js";

type DecisionProof = NonNullable<NonNullable<NonNullable<FacilitatorBallotQuery["ballot"]>["decision"]>["proof"]>;

/** The proof of a decision: the formula, the formula with its numbers, the hash, the whole record, and a recount. */
export function Proof({ ballotId, proof }: { readonly ballotId: string; readonly proof: DecisionProof }) {
  return (
    <details className="proof">
      <summary>{t("proof.title")}</summary>
      <dl>
        <dt>{t("proof.formula")}</dt>
        <dd dir="ltr">{proof.formula}</dd>
        {proof.evaluated && (
          <>
            <dt>{t("proof.evaluated")}</dt>
            <dd dir="ltr">{proof.evaluated}</dd>
          </>
        )}
        {proof.hash && proof.isIntact && (
          <>
            <dt>{t("proof.digest")}</dt>
            <dd dir="ltr" className="digest">
              {inGroups(proof.hash)} <CopyButton text={proof.hash} />
              <Qr text={proof.hash} label={t("proof.qr")} />
            </dd>
          </>
        )}
      </dl>
      <p className={proof.isIntact ? "notice is-good" : "notice is-wrong"}>
        {t(proof.isIntact ? "proof.intact" : "proof.broken")}
      </p>
      <Recount ballotId={ballotId} />
      <details>
        <summary>{t("proof.document")}</summary>
        <pre dir="ltr" tabIndex={0} aria-label={t("proof.document")}>
          {proof.document}
        </pre>
      </details>
    </details>
  );
}

/** Splits a hash into groups of four characters, which are easier to compare aloud. */
const inGroups = (hash: string): string => hash.match(/.{1,4}/g)?.join(" ") ?? hash;
