import type { EntityManager } from "typeorm";
import { insertInBatches } from "../../../platform/database/batch-insert.js";
import { uuidv7 } from "../../../platform/kernel/ids.js";
import { Presentation, PresentationForm, PresentationSpeaker } from "../../presentations/presentation.entity.js";
import type { ConferenceFile } from "../file/conference-file.rules.js";
import type { ImportedParticipants } from "./import-participants.js";
import type { Path } from "../../conference/checks/problem.rules.js";

type FilePresentation = NonNullable<ConferenceFile["roundTables"][number]["agenda"][number]["presentation"]>;

/** The presentation of an agenda item in the file. */
export interface PresentationToImport {
  readonly path: Path;
  readonly agendaItemId: string;
  readonly roundTableId: string;
  readonly presentation: FilePresentation;
}

/** Creates the presentations with their speakers. Their lists of questions are closed. */
export async function importPresentations(
  tx: EntityManager,
  { people }: ImportedParticipants,
  toImport: readonly PresentationToImport[],
): Promise<void> {
  const presentations = toImport.map((one) => ({ ...one, id: uuidv7() }));
  await insertInBatches(
    tx,
    Presentation,
    presentations.map(({ path, id, agendaItemId, roundTableId, presentation }) => ({
      path,
      row: {
        id,
        agendaItemId,
        roundTableId,
        form: PresentationForm[presentation.form],
        ...abstractOf(presentation),
      },
    })),
  );
  const participants = new Map(people.map(({ ref, participationId }) => [ref, participationId]));
  const speakers = presentations.flatMap(({ path, id: presentationId, presentation }) =>
    presentation.speakers.map(({ ref, name = null, office = null }, index) => ({
      path: [...path, "speakers", index],
      row: {
        id: uuidv7(),
        presentationId,
        position: index + 1,
        participationId: ref === undefined ? null : participants.get(ref)!,
        name,
        office,
      },
    })),
  );
  await insertInBatches(tx, PresentationSpeaker, speakers);
}

function abstractOf({ abstract = {} }: FilePresentation): Pick<Presentation, "abstract" | "abstractTranslations"> {
  return { abstract: originalOf(abstract), abstractTranslations: abstract };
}

/** Returns the original of a text in several languages: the English text, or the first of the others; null if there is none. */
export function originalOf(texts: NonNullable<FilePresentation["abstract"]>): string | null {
  return texts.en ?? texts.ar ?? texts.fr ?? texts.es ?? null;
}
