import { useState } from "react";
import type { Locale } from "../../api/generated/types.js";
import { t } from "../../messages/messages.js";
import { Dialog } from "../../parts/forms/dialog.js";
import { Loading } from "../../parts/frame/loading.js";
import { PresentationFields } from "./presentation-form.js";
import { SlidesField } from "./slides-field.js";
import { usePresentationEditing } from "./use-presentation-editing.js";

interface PresentationDialogProps {
  readonly agendaItemId: string;
  readonly title: string;
  readonly languages: readonly Locale[];
  readonly onClose: () => void;
}

/** Makes an agenda item a presentation, or changes its speakers, abstract and slides. */
export function PresentationDialog({ agendaItemId, title, languages, onClose }: PresentationDialogProps) {
  const { presentation, error, reload, save, isBusy, problem } = usePresentationEditing(agendaItemId);
  const [isSaved, setSaved] = useState(false);
  const isLoaded = presentation !== undefined;
  return (
    <Dialog
      wide
      title={t("presentation.edit.title", { title })}
      onClose={onClose}
      actions={
        <>
          <button type="button" className="button" onClick={onClose}>
            {t("page.close")}
          </button>
          <button type="submit" form="presentation" className="button is-main" disabled={!isLoaded || isBusy}>
            {t("presentation.edit.save")}
          </button>
        </>
      }
    >
      {isLoaded ? (
        <PresentationFields
          draftName={`presentation ${agendaItemId}`}
          presentation={presentation}
          problem={problem}
          onEdit={() => setSaved(false)}
          save={async (content) => {
            const isDone = await save(agendaItemId, content);
            setSaved(isDone);
            return isDone;
          }}
        />
      ) : (
        <Loading error={error} retry={reload} />
      )}
      {isSaved && (
        <p className="notice is-good" role="status">
          {t("presentation.edit.saved")}
        </p>
      )}
      {presentation && <SlidesField presentation={presentation} languages={languages} onEnd={reload} />}
      {presentation === null && <p className="quiet">{t("presentation.edit.slidesLater")}</p>}
    </Dialog>
  );
}
