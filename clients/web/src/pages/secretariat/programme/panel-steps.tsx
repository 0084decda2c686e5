import { useEffect, useRef, useState } from "react";
import { Link } from "wouter";
import { AddItemForSpeakersDocument, SpeakersPlanDocument } from "../../../api/generated/planning.js";
import type { Locale, SpeakersPlanQuery } from "../../../api/generated/types.js";
import { originalOf, readTitles, writeTitles } from "../../../features/planning/titles.js";
import { PresentationFields } from "../../../features/presentation/presentation-form.js";
import { SlidesField } from "../../../features/presentation/slides-field.js";
import {
  type Content,
  type EditedPresentation,
  usePresentationEditing,
} from "../../../features/presentation/use-presentation-editing.js";
import { list } from "../../../messages/formats.js";
import { locale, t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/forms/action.js";
import { Loading } from "../../../parts/frame/loading.js";
import { useQuery } from "../../../parts/requests/use-query.js";

type RoundTable = NonNullable<SpeakersPlanQuery["roundTable"]>;

interface PanelStepsProps {
  readonly id: string;
  readonly languages: readonly Locale[];
  /** Where the user goes after this round table. */
  readonly onward: { readonly href: string; readonly label: string };
  readonly onSaved: () => void;
}

/** Asks for the speakers of a round table, and then for their slides. */
export function PanelSteps({ id, languages, onward, onSaved }: PanelStepsProps) {
  const [{ data, error }, execute] = useQuery({
    query: SpeakersPlanDocument,
    variables: { id, locale: locale() },
    requestPolicy: "network-only",
  });
  const reload = (): void => execute({ requestPolicy: "network-only" });
  const [chosenId, choose] = useState<string | null>(null);
  const [isCorrecting, setCorrecting] = useState(false);
  const roundTable = data?.roundTable;
  const items = roundTable?.agendaItems ?? [];
  const itemId = chosenId ?? (items.find(({ presentation }) => presentation) ?? items[0])?.id;
  const editing = usePresentationEditing(itemId);
  const adding = useAction(AddItemForSpeakersDocument);
  const { presentation } = editing;
  if (!roundTable) return <Loading error={error} retry={reload} />;
  if (presentation === undefined) return <Loading error={editing.error} retry={editing.reload} />;
  if (presentation?.speakers.length && !isCorrecting)
    return (
      <SlidesStep
        presentation={presentation}
        languages={languages}
        onward={onward}
        reload={editing.reload}
        onBack={() => setCorrecting(true)}
      />
    );
  const addItem = async (): Promise<string | undefined> => {
    const outcome = await adding.run({ input: { ...firstItemOf(roundTable), idempotencyKey: adding.key() } });
    return outcome?.kind === "done" ? outcome.success.agendaItem.id : undefined;
  };
  const save = async (content: Content): Promise<boolean> => {
    const savedId = itemId ?? (await addItem());
    if (!savedId) return false;
    const isSaved = await editing.save(savedId, content);
    choose(savedId);
    setCorrecting(isCorrecting && !isSaved);
    onSaved();
    return isSaved;
  };
  return (
    <>
      {items.length > 1 && <ItemChoice items={items} value={itemId!} onChoose={choose} />}
      <div className="panel">
        <PresentationFields
          isPanel
          // New speakers follow the choice of the item, but a correction stays with its presentation.
          draftName={`presentation ${presentation?.speakers.length ? itemId : id}`}
          presentation={presentation}
          problem={adding.problem ?? editing.problem}
          save={save}
        />
      </div>
      <p className="row-of-buttons">
        <button type="submit" form="presentation" className="button is-main" disabled={adding.isBusy || editing.isBusy}>
          {t("speakerSteps.save")}
        </button>
        <Link className="button is-plain" href={onward.href}>
          {t("speakerSteps.later")}
        </Link>
      </p>
    </>
  );
}

/** Returns the item for a round table that has none. It has the title of the round table. */
function firstItemOf(roundTable: RoundTable) {
  const titles = readTitles(roundTable);
  const { title, titleTranslations } = writeTitles(titles);
  const kind = "INFORMATION" as const;
  return { roundTableId: roundTable.id, kind, title: title!, titleTranslations, titleLocale: originalOf(titles) };
}

interface ItemChoiceProps {
  readonly items: RoundTable["agendaItems"];
  readonly value: string;
  readonly onChoose: (id: string) => void;
}

function ItemChoice({ items, value, onChoose }: ItemChoiceProps) {
  return (
    <label>
      {t("speakerSteps.item")}
      <select value={value} onChange={({ target }) => onChoose(target.value)}>
        {items.map(({ id, title }) => (
          <option key={id} value={id}>
            {title}
          </option>
        ))}
      </select>
    </label>
  );
}

interface SlidesStepProps extends Pick<PanelStepsProps, "languages" | "onward"> {
  readonly presentation: EditedPresentation;
  readonly reload: () => void;
  readonly onBack: () => void;
}

function SlidesStep({ presentation, languages, onward, reload, onBack }: SlidesStepProps) {
  const [uploads, setUploads] = useState(0);
  const saved = useRef<HTMLParagraphElement>(null);
  // The button that had the focus has gone.
  useEffect(() => saved.current?.focus(), []);
  return (
    <>
      <p className="notice is-good" ref={saved} tabIndex={-1}>
        {t("speakerSteps.saved", { names: list(presentation.speakers.map(({ name }) => name)) })}
      </p>
      <div className="panel">
        <SlidesField
          presentation={presentation}
          languages={languages}
          onStart={() => setUploads((count) => count + 1)}
          onEnd={() => {
            setUploads((count) => count - 1);
            reload();
          }}
        />
      </div>
      <p className="row-of-buttons">
        {/* Whoever left during an upload would not learn that it has failed. */}
        {uploads > 0 ? (
          <button type="button" className="button is-main" disabled>
            {onward.label}
          </button>
        ) : (
          <Link className="button is-main" href={onward.href}>
            {onward.label}
          </Link>
        )}
        <button type="button" className="button is-plain" disabled={uploads > 0} onClick={onBack}>
          {t("speakerSteps.correct")}
        </button>
      </p>
    </>
  );
}
