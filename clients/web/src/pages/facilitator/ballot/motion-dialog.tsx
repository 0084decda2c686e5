import { type FormEvent, useState } from "react";
import {
  FacilitatorOpenMotionDocument,
  MotionDivisionDocument,
  MotionParagraphsDocument,
} from "../../../api/generated/motions.js";
import type { BallotMode, MotionKind, TallyVisibility } from "../../../api/generated/types.js";
import { majorityFor } from "../../../features/chair/questions.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import { changesText } from "../../../features/chair/text-query.js";
import type { TextDetails } from "../../../features/chair/types.js";
import { locale, t } from "../../../messages/messages.js";
import { idempotencyKey, useAction } from "../../../parts/forms/action.js";
import { Dialog } from "../../../parts/forms/dialog.js";
import type { Closable } from "../../../parts/forms/form-dialog.js";
import { Loading } from "../../../parts/frame/loading.js";
import { nameOf } from "../../../parts/names.js";
import { Problem } from "../../../parts/problem.js";
import { useQuery } from "../../../parts/requests/use-query.js";
import { useRoundTableQuery } from "../../../parts/requests/use-round-table-query.js";
import { Shifts } from "../amendments/references.js";
import {
  ApplicableRules,
  Deadlines,
  hasDeadline,
  Terms,
  termsOf,
  useDeadline,
  useIsRefused,
  useRules,
} from "./ballot-terms.js";
import { useChangedMeanwhile } from "./changed-meanwhile.js";
import { NobodyMayVoteDialog, useNobodyMayVote } from "./nobody-may-vote-dialog.js";
import { trackOpenings } from "./track-openings.js";
import "./motion-dialog.css";

const KINDS: readonly MotionKind[] = ["NO_ACTION", "SEPARATE_VOTE"];

/** The most paragraphs that the server accepts in one separate vote. */
const MAX_PARAGRAPHS = 50;

interface MotionDialogProps extends Closable {
  readonly text: TextDetails;
  /** With these, it begins as a separate vote. */
  readonly paragraphIds?: readonly string[];
}

/** The dialog in which the chair puts a motion to the vote. It says what Yes will do. */
export function MotionDialog({ text, paragraphIds: first, onClose }: MotionDialogProps) {
  const open = useAction(FacilitatorOpenMotionDocument);
  const [hasOpened] = useState(trackOpenings);
  const [kind, setKind] = useState<MotionKind>(first ? "SEPARATE_VOTE" : "NO_ACTION");
  const [chosen, choose] = useState(first ?? []);
  const [movedById, setMover] = useState<string | null>(null);
  const [isChanging, change] = useState(false);
  const { ruleSet, rules, terms, setters, deadline } = useTerms(kind);
  const { mode, majority, tallyVisibility } = terms;
  const isRefused = useIsRefused(mode);
  if (isRefused && !isChanging) change(true);
  // The same key opens the same motion again only if the same values were chosen.
  const [keys] = useState(() => new Map<string, string>());
  const { notice, seenVersion } = useChangedMeanwhile(text);
  if (useNobodyMayVote()) return <NobodyMayVoteDialog onClose={onClose} />;
  const submit = async (event: FormEvent): Promise<void> => {
    event.preventDefault();
    const closesAt = hasDeadline(mode) ? deadline.closesAt() : null;
    const paragraphIds = kind === "SEPARATE_VOTE" ? [...chosen] : null;
    const input = {
      recommendationId: text.id,
      expectedVersion: seenVersion,
      kind,
      paragraphIds,
      movedById,
      closesAt,
      ...termsOf(mode, majority, tallyVisibility),
    };
    const values = JSON.stringify(input);
    keys.set(values, keys.get(values) ?? idempotencyKey());
    const outcome = await open.run({ input: { ...input, idempotencyKey: keys.get(values)! } });
    if (hasOpened(input, outcome)) onClose();
  };
  const isOff = open.isBusy || isRefused || (kind === "SEPARATE_VOTE" && chosen.length === 0);
  return (
    <Dialog
      title={t("motions.title")}
      onClose={onClose}
      actions={
        <>
          {!isChanging && (
            <button type="button" className="button is-plain first" onClick={() => change(true)}>
              {t("opening.another")}
            </button>
          )}
          <button type="button" className="button" onClick={onClose}>
            {t("page.cancel")}
          </button>
          <button type="submit" form="motion" className="button is-main" disabled={isOff}>
            {t(`opening.open.${mode}`)}
          </button>
        </>
      }
    >
      <form id="motion" className="form" onSubmit={(event) => void submit(event)}>
        {notice}
        <Kinds title={text.title} kind={kind} onChoose={setKind} />
        <p className="notice">{t(mode === "CONSENSUS" ? `motions.consensus.${kind}` : `motions.yes.${kind}`)}</p>
        <Mover id={movedById} onChoose={setMover} />
        {kind === "SEPARATE_VOTE" && <ParagraphChoice textId={text.id} chosen={chosen} onChoose={choose} />}
        {isChanging && (
          <Terms terms={terms} rules={rules} ruleSet={ruleSet} isAnotherRound={false} {...setters}>
            {hasDeadline(mode) && <Deadlines minutes={deadline.minutes} onChoose={deadline.choose} />}
          </Terms>
        )}
        <ApplicableRules
          ruleSet={ruleSet}
          text={text}
          mode={mode}
          majority={majority}
          visibility={tallyVisibility}
          minutes={deadline.minutes}
          isNewAmendment={false}
          hasLanguageGate={false}
          isMotion
        />
        <Problem message={open.problem} />
      </form>
    </Dialog>
  );
}

/** How the delegations decide. The majority follows the kind of motion, as on the server, until the chair chooses one. */
function useTerms(kind: MotionKind) {
  const { ruleSet, rules } = useRules();
  const [mode = rules?.mode ?? "RECORDED", onMode] = useState<BallotMode>();
  const [chosen, onMajority] = useState<string | null>(null);
  const [tallyVisibility = rules?.tallyVisibility ?? "TURNOUT", onVisibility] = useState<TallyVisibility>();
  const isSimple = kind === "NO_ACTION" && rules?.majorities.includes("SIMPLE");
  const majority = chosen ?? (isSimple ? "SIMPLE" : majorityFor(null, rules));
  const setters = { onMode, onMajority, onVisibility };
  return { ruleSet, rules, terms: { mode, majority, tallyVisibility }, setters, deadline: useDeadline() };
}

function Kinds(props: {
  readonly title: string;
  readonly kind: MotionKind;
  readonly onChoose: (kind: MotionKind) => void;
}) {
  return (
    <fieldset className="motion-choice">
      <legend dir="auto">{props.title}</legend>
      {KINDS.map((one) => (
        <label key={one}>
          <input type="radio" name="kind" checked={props.kind === one} onChange={() => props.onChoose(one)} />
          {t(`motion.${one}`)}
        </label>
      ))}
    </fieldset>
  );
}

function Mover({ id, onChoose }: { readonly id: string | null; readonly onChoose: (id: string | null) => void }) {
  const { seats } = useRoundTable().roundTable;
  const members = seats.map(({ delegation }) => delegation).filter(({ kind }) => kind === "MEMBER");
  return (
    <label>
      {t("sheet.movedBy")}
      <select value={id ?? ""} onChange={({ target }) => onChoose(target.value || null)}>
        <option value="">{t("motions.noMover")}</option>
        {members.map((delegation) => (
          <option key={delegation.id} value={delegation.id}>
            {nameOf(delegation)}
          </option>
        ))}
      </select>
    </label>
  );
}

interface ParagraphChoiceProps {
  readonly textId: string;
  readonly chosen: readonly string[];
  readonly onChoose: (paragraphIds: readonly string[]) => void;
}

/** The paragraphs with a box each. The server says which sub-paragraphs go with the chosen ones. */
function ParagraphChoice({ textId: id, chosen, onChoose }: ParagraphChoiceProps) {
  const { data, error, refetch } = useRoundTableQuery(
    MotionParagraphsDocument,
    { id, locale: locale() },
    { changedBy: changesText(id) },
  );
  const [preview] = useQuery({
    query: MotionDivisionDocument,
    variables: { id, paragraphIds: [...chosen] },
    pause: chosen.length === 0,
    requestPolicy: "network-only",
  });
  const version = data?.recommendation?.currentVersion;
  if (!version) return <Loading error={error} retry={refetch} />;
  const division = chosen.length > 0 && !preview.fetching ? preview.data?.recommendation?.division : undefined;
  const separated = new Set(division?.separated.map(({ paragraphId }) => paragraphId));
  // A paragraph that has left the text meanwhile has no box, so the next choice drops it.
  const current = chosen.filter((one) => version.paragraphs.some(({ paragraphId }) => paragraphId === one));
  return (
    <>
      <fieldset className="motion-choice motion-paragraphs">
        <legend>{t("motions.paragraphs", { count: MAX_PARAGRAPHS })}</legend>
        {version.paragraphs.map(({ paragraphId, level, label, text }, index) => {
          const isChosen = current.includes(paragraphId);
          const isIncluded = !isChosen && separated.has(paragraphId);
          return (
            <label key={paragraphId} data-level={level}>
              <input
                type="checkbox"
                checked={isChosen || isIncluded}
                disabled={isIncluded || (!isChosen && current.length >= MAX_PARAGRAPHS)}
                onChange={() =>
                  onChoose(isChosen ? current.filter((one) => one !== paragraphId) : [...current, paragraphId])
                }
              />
              {label && <span className="motion-label">{label}</span>}{" "}
              <span dir="auto">{text ?? version.original[index]?.text}</span>
            </label>
          );
        })}
      </fieldset>
      <Shifts title={t("references.ifRemoved")} references={division?.shiftedReferences ?? []} />
      {division?.hasOperativeParagraph === false && (
        <p className="notice is-warning" role="status">
          {t("motions.nothingRemains")}
        </p>
      )}
    </>
  );
}
