import { Fragment, useState } from "react";
import type { TextDetails } from "../../../features/chair/types.js";
import { t } from "../../../messages/messages.js";
import { enumLabel } from "../../../parts/forms/action.js";
import { isOpen, numberOf } from "../../../parts/text/voting-order.js";
import { BallotPanel } from "../ballot/ballot-panel.js";
import { Change } from "./changes.js";
import { Versions } from "./versions.js";

/** What was decided on a text, its translations and its versions. `shownId` is a ballot that the page shows already. */
export function TextHistory({ text, shownId }: { readonly text: TextDetails; readonly shownId?: string | undefined }) {
  // A replaced amendment is left out, because it has the wrong words or names the wrong delegation.
  const settled = text.amendments.filter((amendment) => !isOpen(amendment) && !amendment.replacement);
  const last = text.ballots.findLast(
    ({ state, isAgreement }) => (state === "DECLARED" || state === "ANNULLED") && !isAgreement,
  );
  const others = text.ballots.filter(({ id, annulment }) => id !== shownId && !annulment?.mayConfirm);
  const earlier = others.filter((ballot) => ballot.state === "DECLARED" && ballot !== last);
  return (
    <div className="text-more">
      {last && others.includes(last) && <EarlierVote id={last.id} name={t("text.lastVote")} />}
      {earlier.map(({ id, motion }) => motion && <EarlierVote key={id} id={id} name={motion.ballot.localQuestion} />)}
      {settled.length > 0 && (
        <details>
          <summary>{t("amendments.settled", { count: settled.length })}</summary>
          {settled.map((amendment) => {
            const ballot = earlier.findLast((candidate) => candidate.amendment?.id === amendment.id);
            return (
              <Fragment key={amendment.id}>
                <Change text={text} amendment={amendment} />
                {ballot && <EarlierVote id={ballot.id} name={t("text.itsVote", { symbol: numberOf(amendment) })} />}
              </Fragment>
            );
          })}
        </details>
      )}
      <Versions text={text} />
      <Languages text={text} />
    </div>
  );
}

/** The ballot that decided an amendment or a motion, where the chair can annul it. */
function EarlierVote({ id, name }: { readonly id: string; readonly name: string }) {
  const [isShown, show] = useState(false);
  return (
    <details onToggle={({ currentTarget }) => show(currentTarget.open)}>
      <summary>{name}</summary>
      {isShown && <BallotPanel id={id} />}
    </details>
  );
}

/** Which translations of the text exist and are approved. `missingParagraphs` ignores those that came after the adoption. */
function Languages({ text }: { readonly text: TextDetails }) {
  return (
    <ul className="text-languages" aria-label={t("text.languages")}>
      {text.currentVersion.languages.map(({ locale: one, conformity, marks, missingParagraphs }) => (
        <li key={one} data-conformity={conformity ?? "missing"}>
          <span aria-hidden="true">{conformity === "ORIGINAL" || conformity === "CONFORMED" ? "✓" : "…"}</span>{" "}
          {conformityOf(
            enumLabel("language", one),
            t(
              `conformity.${conformity === "DRAFT" && marks.includes("OUTDATED") ? "outdated" : (conformity ?? "missing")}`,
            ),
            conformity === null && !marks.includes("AFTER_ADOPTION") ? missingParagraphs.length : 0,
          )}
        </li>
      ))}
    </ul>
  );
}

function conformityOf(name: string, conformity: string, count: number): string {
  if (count === 0) return t("text.conformity", { language: name, conformity });
  return t("text.conformityMissing", { language: name, conformity, missing: t("text.missing", { count }) });
}
