import { useEffect, useRef, useState } from "react";
import {
  PriorityCreateRowDocument,
  PriorityDeleteRowDocument,
  PriorityPlaceTopicDocument,
  PriorityRenameRowDocument,
} from "../../../api/generated/priority-desk.js";
import type { Locale, PriorityRowsFieldsFragment } from "../../../api/generated/types.js";
import { locale, t } from "../../../messages/messages.js";
import { enumLabel, useAction } from "../../../parts/forms/action.js";
import { useDraft } from "../../../parts/forms/use-draft.js";
import { type Closable, FormDialog } from "../../../parts/forms/form-dialog.js";

type Table = NonNullable<PriorityRowsFieldsFragment["priorityTable"]>;
type Topic = Table["reports"][number]["topics"][number];
type Titles = Readonly<Partial<Record<Locale, string>>>;
type Sent = Promise<{ readonly kind: string } | null>;
export type Row = Table["rows"][number];

/** The limits of the API, whose refusal does not name them. A row with an idea can have the longer title. */
const MAX_TITLE_LENGTH = 200;
const MAX_WITH_IDEA = 1_500;

export interface Desk {
  readonly plenaryId: string;
  /** The working languages. */
  readonly languages: readonly Locale[];
  readonly table: Table;
  readonly isOver: boolean;
}

interface PlaceDialogProps extends Closable {
  readonly desk: Desk;
  /** The place of the topic's report in the table. */
  readonly column: number;
  readonly topic: Topic;
}

/** Puts a topic into a row that has none of its region, or into a new row that takes its titles. */
export function PlaceDialog({ desk, column, topic, onClose }: PlaceDialogProps) {
  const place = useAction(PriorityPlaceTopicDocument);
  const newRow = useNewRow(desk, topic);
  const rows = desk.table.rows.filter(
    ({ isArranged, cells }) => isArranged && (cells[column] ?? topic).id === topic.id,
  );
  const likely = rows.find(({ cells }) => cells[column]) ?? rows.find(({ title }) => title === topic[locale()]);
  const [rowId, setRowId] = useState(likely?.id ?? "");
  return (
    <FormDialog
      title={t("priorities.desk.placeTitle", { title: topic[locale()], name: desk.table.reports[column]!.name })}
      label={t("priorities.desk.placeSend")}
      action={rowId ? place : newRow}
      onSend={() => (rowId ? place.run({ input: { topicId: topic.id, rowId } }) : newRow.run())}
      onClose={onClose}
    >
      <label className="row-field">
        {t("priorities.desk.row")}
        <select value={rowId} onChange={({ target }) => setRowId(target.value)}>
          <option value="">{t("priorities.desk.newRow")}</option>
          {rows.map(({ id, title }) => (
            <option key={id} value={id}>
              {title}
            </option>
          ))}
        </select>
      </label>
      <p className="small quiet">{t("priorities.desk.oneOfEach")}</p>
    </FormDialog>
  );
}

/** Creates a row and copies the translations of the topic. After a failure, `run` continues with the same row. */
function useNewRow({ plenaryId, languages }: Desk, topic: Topic) {
  const create = useAction(PriorityCreateRowDocument);
  const rename = useRename();
  const rowId = useRef<string | undefined>(undefined);
  const first = languages.includes(locale()) ? locale() : languages[0]!;
  const run = async (): Sent => {
    if (!rowId.current) {
      const input = { roundTableId: plenaryId, title: topic[first], locale: first, topicIds: [topic.id] };
      const outcome = await create.run({ input: { ...input, idempotencyKey: create.key() } });
      if (outcome?.kind !== "done") return outcome;
      const { rows } = outcome.success.priorityTable;
      rowId.current = rows.find(({ cells }) => cells.some((cell) => cell?.id === topic.id))?.id;
    }
    const translated = languages.filter((language) => topic[language] !== topic[first]);
    return rowId.current ? rename.run(rowId.current, translated, topic) : { kind: "done" };
  };
  return { run, isBusy: create.isBusy || rename.isBusy, problem: create.problem ?? rename.problem };
}

/** Writes the titles of a row in these languages, one after the other, and stops at the first failure. */
function useRename() {
  const rename = useAction(PriorityRenameRowDocument);
  const run = async (rowId: string, languages: readonly Locale[], titles: Titles): Sent => {
    for (const language of languages) {
      const outcome = await rename.run({ input: { rowId, locale: language, title: titles[language]! } });
      if (outcome?.kind !== "done") return outcome;
    }
    return { kind: "done" };
  };
  return { ...rename, run };
}

/** Only changed languages are sent, so two people can translate at once. */
export function TitlesDialog({ desk, row, onClose }: Closable & { readonly desk: Desk; readonly row: Row }) {
  const rename = useRename();
  const draft = useDraft(`priority-row.${row.id}`, "{}");
  const typed = JSON.parse(draft.text) as Titles;
  const changed = desk.languages.filter((language) => (typed[language] ?? row[language]) !== row[language]);
  const hasLongIdea = desk.languages.some((language) => [...row[language]].length > MAX_TITLE_LENGTH);
  const max = hasLongIdea ? MAX_WITH_IDEA : MAX_TITLE_LENGTH;
  const isTooLong = changed.some((language) => [...typed[language]!.trim()].length > max);
  const send = async (): Sent => {
    if (isTooLong) return null;
    const outcome = await rename.run(row.id, changed, typed);
    if (outcome?.kind === "done") draft.remove();
    return outcome;
  };
  const cancel = (): void => {
    draft.remove();
    onClose();
  };
  return (
    <FormDialog
      title={t("priorities.desk.titles")}
      label={t("priorities.desk.save")}
      action={isTooLong ? { ...rename, problem: t("priorities.desk.tooLong", { max }) } : rename}
      onSend={send}
      onClose={cancel}
    >
      {desk.languages.map((language) => (
        <label key={language} className="row-field">
          {enumLabel("language", language)}
          <input
            lang={language.toLowerCase()}
            dir="auto"
            autoComplete="off"
            required
            value={typed[language] ?? row[language]}
            onChange={({ target }) => draft.write(JSON.stringify({ ...typed, [language]: target.value }))}
          />
        </label>
      ))}
      <p className="small quiet">{t("priorities.desk.fallback")}</p>
    </FormDialog>
  );
}

export function DeleteDialog({ row, onClose }: Closable & { readonly row: Row }) {
  const remove = useAction(PriorityDeleteRowDocument);
  const isDeleted = useRef(false);
  // The button that opened the dialog goes with its row, so the focus cannot return to it.
  useEffect(() => () => void (isDeleted.current && document.getElementById("rows")?.focus()), []);
  const send = async (): Sent => {
    const outcome = await remove.run({ input: { rowId: row.id } });
    isDeleted.current = outcome?.kind === "done";
    return outcome;
  };
  return (
    <FormDialog
      title={t("priorities.desk.deleteTitle", { title: row.title })}
      label={t("priorities.desk.deleteSend")}
      action={remove}
      onSend={send}
      onClose={onClose}
    >
      <p>{t("priorities.desk.deleteWords")}</p>
    </FormDialog>
  );
}
