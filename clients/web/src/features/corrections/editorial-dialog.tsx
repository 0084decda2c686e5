import { useState } from "react";
import {
  MakeEditorialCorrectionDocument,
  ProposeAsChairDocument,
  TextToCorrectDocument,
} from "../../api/generated/corrections.js";
import type { ParagraphLevel, TextToCorrectQuery } from "../../api/generated/types.js";
import { ofText } from "../../live/event-subjects.js";
import { t } from "../../messages/messages.js";
import { useAction } from "../../parts/forms/action.js";
import { type Closable, FormDialog } from "../../parts/forms/form-dialog.js";
import { Problem } from "../../parts/problem.js";
import { Select } from "../../parts/forms/select.js";
import { useDraft } from "../../parts/forms/use-draft.js";
import { useHeld } from "../../parts/use-held.js";
import { useRoundTableQuery } from "../../parts/requests/use-round-table-query.js";
import { useRoundTable } from "../chair/round-table-context.js";
import { useReportChange } from "../chair/undo.js";
import { CorrectedField, showRevisionInDialog } from "./corrected-field.js";
import { LoadingDialog } from "./loading-dialog.js";

type Version = NonNullable<TextToCorrectQuery["recommendation"]>["currentVersion"];

interface EditorialDialogProps extends Closable {
  readonly textId: string;
  /** Null for the title. */
  readonly paragraphId: string | null;
}

const LEVELS = ["PARAGRAPH", "SUBPARAGRAPH", "SUB_SUBPARAGRAPH", "UNNUMBERED", "HEADING", "ANNEX"] as const;

/** Corrects a paragraph or the title at once. The same words can go to the room instead, as a proposal of the chair. */
export default function EditorialDialog(props: EditorialDialogProps) {
  const changedBy = ofText(props.textId, /^RecommendationRevised/);
  const { data, error, refetch } = useRoundTableQuery(TextToCorrectDocument, { id: props.textId }, { changedBy });
  const version = data?.recommendation?.currentVersion;
  if (!version) return <LoadingDialog error={error} retry={refetch} onClose={props.onClose} />;
  return <Form {...props} version={version} />;
}

function Form({ textId, paragraphId, version, onClose }: EditorialDialogProps & { readonly version: Version }) {
  const current = version.original.find((one) => one.paragraphId === paragraphId);
  // If the room deletes the paragraph meanwhile, the words stay on the screen, and the server says why they are refused.
  const paragraph = useHeld(current, () => !current);
  const draft = useDraft(`editorial ${textId} ${paragraphId}`, paragraph?.text ?? version.title);
  const [level = paragraph?.level, setLevel] = useState<ParagraphLevel>();
  const correct = useAction(MakeEditorialCorrectionDocument);
  const propose = useAction(ProposeAsChairDocument);
  const report = useReportChange();
  const isOpen = useRoundTable().roundTable.state === "OPEN";
  const text = { recommendationId: textId, expectedVersion: version.number };
  const words = paragraphId ? { paragraphId, text: draft.text } : { title: draft.text };
  const isSameLevel = level === paragraph?.level;
  const finish = <Outcome extends { readonly kind: string } | null>(outcome: Outcome, done: string): Outcome => {
    if (outcome?.kind !== "done") return outcome;
    draft.remove();
    report(done, null);
    onClose();
    return outcome;
  };
  const reset = (): void => (correct.reset(), propose.reset());
  const send = async () => {
    if (showRevisionInDialog()) return null;
    propose.reset();
    const input = { ...text, ...words, level, idempotencyKey: correct.key() };
    return finish(await correct.run({ input }), t("corrections.editorial.done"));
  };
  const sendToRoom = async (): Promise<void> => {
    if (showRevisionInDialog()) return;
    correct.reset();
    const change = { ...words, ...(paragraphId && { kind: "REPLACE" as const }), isChairsProposal: true };
    const input = { ...text, ...change, idempotencyKey: propose.key() };
    finish(await propose.run({ input }), t("corrections.editorial.proposed"));
  };
  return (
    <FormDialog
      title={t("corrections.editorial.title")}
      label={t("corrections.editorial.send")}
      action={correct}
      onSend={send}
      onClose={onClose}
    >
      <CorrectedField
        number={paragraph?.number}
        onWrite={reset}
        draft={draft}
        lang={version.originalLocale.toLowerCase()}
        isTitle={!paragraphId}
      />
      {level && <Level level={level} onChoose={(to) => (setLevel(to), reset())} />}
      <p className="small">{t("corrections.editorial.explanation")}</p>
      {isOpen && (
        <p>
          <button
            type="button"
            className="button is-small"
            disabled={propose.isBusy || !isSameLevel}
            onClick={() => void sendToRoom()}
          >
            {t("corrections.editorial.propose")}
          </button>
        </p>
      )}
      <Problem message={propose.problem} />
    </FormDialog>
  );
}

function Level({
  level,
  onChoose,
}: {
  readonly level: ParagraphLevel;
  readonly onChoose: (to: ParagraphLevel) => void;
}) {
  const options = LEVELS.map((value) => ({ value, label: t(`reading.level.${value}`) }));
  return (
    <label>
      {t("reading.level")}
      <Select value={level} options={options} onChoose={(chosen) => onChoose(chosen as ParagraphLevel)} />
    </label>
  );
}
