import type { EntityManager } from "typeorm";
import { requireVersion } from "../../domain/require-seen.js";
import type { Transactions } from "../../event-log/transactions.js";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import { requireDistinct, requireId, requireText } from "../../platform/graphql/input.js";
import { requireTranslations } from "../../platform/graphql/translations.js";
import { uuidv7 } from "../../platform/kernel/ids.js";
import { refuse } from "../../platform/kernel/refusal.js";
import type { Viewer } from "../../domain/identity/viewer.policy.js";
import { refuseInput } from "../../domain/refusals.js";
import { Consultation, ConsultationState } from "./consultation.entity.js";
import { ThemesFiledEvent } from "./consultation.events.js";
import { MAX_THEMES } from "../../domain/conference/checks/consultation.rules.js";
import { publishStep } from "./consultation.service.js";
import { lockAsSecretariat, requireState } from "./lock-consultation.js";
import { BUREAUS } from "./record-bureaus.js";
import { countByRegion, themeGroups } from "./theme-groups.rules.js";
import { Theme, ThemeMention } from "./theme.entity.js";
import type { FileThemesInput, ThemeInput } from "./theme.inputs.js";

/** The themes of a consultation. */
export class ThemeService {
  constructor(private readonly transactions: Transactions) {}

  /** Replaces all themes with the bureaus that mentioned them. */
  file(viewer: Viewer, input: FileThemesInput): Promise<Consultation> {
    const { expectedVersion } = input;
    return this.transactions.run(viewer, async (tx) => {
      const access = await lockAsSecretariat(tx, viewer, input.consultationId, "Filing themes");
      const { consultation } = access;
      const { id: consultationId } = consultation;
      requireState(access, ConsultationState.CLOSED);
      requireVersion(expectedVersion, consultation.version, [consultation]);
      const bureaus = await bureausOf(tx, consultation);
      const themes = requireThemes(input.themes, bureaus);
      await tx.delete(Theme, { consultationId });
      for (const { delegationIds, ...theme } of themes) {
        await tx.insert(Theme, { ...theme, consultationId });
        if (delegationIds.length > 0)
          await tx.insert(
            ThemeMention,
            delegationIds.map((delegationId) => ({ themeId: theme.id, delegationId })),
          );
      }
      await tx.update(Consultation, { id: consultationId }, { version: expectedVersion + 1 });
      return publishStep(tx, consultation, ThemesFiledEvent);
    });
  }
}

/** A bureau, and whether it has submitted an answer to the consultation. */
interface Bureau {
  readonly regionId: string | null;
  readonly hasAnswered: boolean;
}

async function bureausOf(tx: EntityManager, { id }: Consultation): Promise<ReadonlyMap<string, Bureau>> {
  const rows: (Bureau & { id: string })[] = await tx.query(
    `SELECT b.delegation_id AS id, b.region_id AS "regionId", b.answer_id IS NOT NULL AS "hasAnswered"
     FROM consultation c CROSS JOIN ${BUREAUS} b WHERE c.id = $1 ORDER BY b.region_id`,
    [id],
  );
  return new Map(rows.map((row) => [row.id, row]));
}

/** Returns the themes as they are stored. Throws `NotFound` if one names a bureau that has not submitted an answer. */
function requireThemes(themes: readonly ThemeInput[], bureaus: ReadonlyMap<string, Bureau>) {
  if (themes.length > MAX_THEMES)
    refuseInput("VALUE_OUT_OF_RANGE", "themes", `A consultation has at most ${MAX_THEMES} themes.`);
  return themes.map((theme, index) => {
    const delegationIds = theme.delegationIds.map(requireId);
    requireDistinct("delegationIds", delegationIds, "Name each delegation only once for a theme.");
    if (!delegationIds.every((id) => bureaus.get(id)?.hasAnswered)) refuse(new NotFound());
    return {
      id: uuidv7(),
      position: index + 1,
      title: requireText("title", theme.title, 300),
      titleTranslations: requireTranslations("titleTranslations", theme.titleTranslations, 300),
      groups: themeGroups(countByRegion(bureaus, new Set(delegationIds))),
      delegationIds,
    };
  });
}
