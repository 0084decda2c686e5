import "./references.css";
import { useEffect, useState } from "react";
import {
  AmendmentReferencesDocument,
  FacilitatorCorrectReferencesDocument,
  TextReferencesDocument,
} from "../../../api/generated/references.js";
import type { ReferenceCorrectionInput, ShiftedReferenceFieldsFragment } from "../../../api/generated/types.js";
import { t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/forms/action.js";
import { Loading } from "../../../parts/frame/loading.js";
import { Problem } from "../../../parts/problem.js";
import { Select } from "../../../parts/forms/select.js";
import { useRoundTableQuery } from "../../../parts/requests/use-round-table-query.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import { changesText } from "../../../features/chair/text-query.js";
import type { TextDetails } from "../../../features/chair/types.js";
import { withErrorBoundary } from "../../../parts/error-boundary.js";

type Reference = ShiftedReferenceFieldsFragment;

interface ReferencesProps {
  readonly text: TextDetails;
  /** Shows what the adoption of this amendment would shift. Without it, shows what the chair has yet to correct. */
  readonly amendmentId?: string | null;
}

/** The references that an amendment would shift, or that the chair has yet to correct. */
export const References = withErrorBoundary(function References({ text, amendmentId }: ReferencesProps) {
  if (amendmentId) return <ShiftsOfAmendment text={text} id={amendmentId} />;
  return text.currentVersion.shiftedReferences.length > 0 && <OpenReferences text={text} />;
});

function ShiftsOfAmendment({ text, id }: { readonly text: TextDetails; readonly id: string }) {
  const options = { changedBy: changesText(text.id) };
  const { data, error, refetch } = useRoundTableQuery(AmendmentReferencesDocument, { id }, options);
  if (error) return <Loading error={error} retry={refetch} />;
  return <Shifts title={t("references.ifAdopted")} references={data?.amendment?.shiftedReferences ?? []} />;
}

/** The references that a decision would shift or break. */
export function Shifts({ title, references }: { readonly title: string; readonly references: readonly Reference[] }) {
  if (references.length === 0) return null;
  return (
    <div className="notice is-warning references">
      <p>{title}</p>
      <ul>
        {references.map((one) => (
          <li key={one.referenceId}>
            <Shift reference={one} />
          </li>
        ))}
      </ul>
    </div>
  );
}

function Shift({ reference: { paragraphNumber, phrase, cited, corrected } }: { readonly reference: Reference }) {
  return (
    <p>
      {paragraphNumber && <b>{t("references.in", { number: paragraphNumber })} </b>}
      <q dir="auto">{phrase}</q>{" "}
      <strong>
        {corrected === null ? t("references.broken", { cited }) : t("references.shifted", { cited, corrected })}
      </strong>
    </p>
  );
}

const KEEP = "keep";
/** The most that the server takes at once. The others stay in the list. */
const MAX_CORRECTIONS = 500;

/**
 * A choice outlasts a new version while the words around its reference stay the same. The id of the reference is not enough,
 * because it is only a position in a paragraph.
 */
interface Choice {
  readonly phrase: string;
  readonly value: string;
  /** Whether its reference has left the list. One that gets the same id later is another one. */
  readonly isLost?: boolean;
}

/** Lets the chair correct the numbers that decisions have shifted. A broken reference waits for a choice. */
function OpenReferences({ text }: { readonly text: TextDetails }) {
  const { mayPreside, isVoting } = useRoundTable();
  const changedBy = changesText(text.id);
  const { data, error, refetch } = useRoundTableQuery(TextReferencesDocument, { id: text.id }, { changedBy });
  const correct = useAction(FacilitatorCorrectReferencesDocument);
  const version = data?.recommendation?.currentVersion;
  const { choices, choose, forget } = useChoices(version?.shiftedReferences);
  if (!version) return <Loading error={error} retry={refetch} />;
  if (version.shiftedReferences.length === 0) return null;
  const rows = version.shiftedReferences.map((reference) => {
    const options = optionsFor(text, reference);
    const made = choices.get(reference.referenceId);
    const isValid =
      made?.phrase === reference.phrase && !made.isLost && options.some(({ value }) => value === made.value);
    return { reference, options, choice: isValid ? made.value : "" };
  });
  const corrections = rows.flatMap(({ reference: { referenceId, corrected }, choice }): ReferenceCorrectionInput[] => {
    if (choice) return [{ referenceId, ...(choice === KEEP ? { isKept: true } : { targetParagraphId: choice }) }];
    return corrected === null ? [] : [{ referenceId }];
  });
  const input = {
    recommendationId: text.id,
    expectedVersion: version.number,
    corrections: corrections.slice(0, MAX_CORRECTIONS),
  };
  const mayCorrect = mayPreside && !isVoting && (text.state === "PROPOSED" || text.state === "UNDER_CONSIDERATION");
  // The options and the references come from two queries. After a change, one of them is answered first.
  const isSameVersion = version.number === text.currentVersion.number;
  const chosenIds = rows.flatMap(({ reference, choice }) => (choice ? reference.referenceId : []));
  const dropped = isSameVersion && !correct.isBusy ? [...choices].filter(([id]) => !chosenIds.includes(id)) : [];
  const send = async (): Promise<void> => {
    const settled = [...input.corrections.map(({ referenceId }) => referenceId), ...dropped.map(([id]) => id)];
    if ((await correct.run({ input }))?.kind === "done") forget(settled);
  };
  return (
    <div className="notice is-warning references">
      <p>
        {t("references.open")} {mayCorrect && t("references.until")}
      </p>
      <ul>
        {rows.map(({ reference, options, choice }) => (
          <li key={reference.referenceId}>
            <Shift reference={reference} />
            {mayCorrect && (
              <label>
                {t("references.choice")}{" "}
                <Select value={choice} options={options} onChoose={(value) => choose(reference, value)} />
              </label>
            )}
          </li>
        ))}
      </ul>
      <Problem message={dropped.map(([, { phrase }]) => t("references.dropped", { phrase })).join(" ") || null} />
      {mayCorrect && (
        <button
          type="button"
          className="button is-small"
          disabled={correct.isBusy || !isSameVersion || corrections.length === 0}
          onClick={() => void send()}
        >
          {t("references.correct")}
        </button>
      )}
      <Problem message={correct.problem} />
    </div>
  );
}

/** The choices by the id of their reference. One that no longer fits stays, so that the page can say so. */
function useChoices(references: readonly Reference[] | undefined) {
  const [choices, setChoices] = useState<ReadonlyMap<string, Choice>>(new Map());
  useEffect(() => {
    if (!references) return;
    const listed = new Set(references.map(({ referenceId }) => referenceId));
    setChoices((all) => new Map([...all].map(([id, one]) => [id, listed.has(id) ? one : { ...one, isLost: true }])));
  }, [references]);
  const forget = (ids: readonly string[]): void =>
    setChoices((all) => new Map([...all].filter(([id]) => !ids.includes(id))));
  const choose = ({ referenceId, phrase }: Reference, value: string): void =>
    value === "" ? forget([referenceId]) : setChoices((all) => new Map(all).set(referenceId, { phrase, value }));
  return { choices, choose, forget };
}

/** Other paragraphs are offered only for a broken reference. The server knows the right one for all others. */
function optionsFor({ currentVersion }: TextDetails, { cited, corrected }: Reference) {
  const first = corrected === null ? t("references.undecided") : t("references.to", { number: corrected });
  const targets = (corrected === null ? currentVersion.original : []).flatMap(({ paragraphId, label, text }, index) => {
    const { number, level } = currentVersion.paragraphs[index]!;
    const name = level === "HEADING" || level === "ANNEX" ? label : number;
    if (!name || !mayStandFor(cited, number)) return [];
    return { value: paragraphId, label: `${t("references.to", { number: name })} · ${text?.slice(0, 40)} …` };
  });
  return [{ value: "", label: first }, { value: KEEP, label: t("references.keep", { cited }) }, ...targets];
}

/** Whether a paragraph is on the level that a reference cites. Headings and annexes have no `number`, and are cited in words. */
function mayStandFor(cited: string, number: string | null): boolean {
  const levelOf = (words: string): number => words.split(/[)‘]/).length;
  if (!/[\p{Nd})]/u.test(cited) || number === null) return number === null && !/[\p{Nd})]/u.test(cited);
  return /^\p{Nd}/u.test(cited) ? levelOf(number) === levelOf(cited) : levelOf(number) > 1;
}
