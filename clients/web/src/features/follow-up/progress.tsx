import { t } from "../../messages/messages.js";
import type { Edition } from "./types.js";

interface ProgressProps {
  readonly editions: readonly Edition[];
  readonly isSecretariat: boolean;
}

/** For each region, how many of its countries have actions, edition by edition. The regions keep the order of the conference. */
export function Progress({ editions, isSecretariat }: ProgressProps) {
  const regions = new Map(editions.flatMap(({ progress }) => progress).map(({ region }) => [region?.id, region?.name]));
  if (regions.size === 0) return null;
  const hasRegions = [...regions.keys()].some(Boolean);
  return (
    <section className="panel follow-up" aria-labelledby="progress">
      <h2 id="progress">{t(hasRegions ? "followUp.progress" : "followUp.progressOfAll")}</h2>
      {!isSecretariat && <p className="quiet">{t("followUp.onlyVisible")}</p>}
      <div className="follow-up-regions">
        {[...regions].map(([id, name]) => (
          <section key={id ?? ""}>
            {hasRegions && <h3>{name ?? t("followUp.noRegion")}</h3>}
            <dl>
              {editions.map((edition) => (
                <EditionProgress
                  key={edition.number}
                  edition={edition}
                  isSecretariat={isSecretariat}
                  progress={edition.progress.find(({ region }) => region?.id === id)}
                />
              ))}
            </dl>
          </section>
        ))}
      </div>
    </section>
  );
}

interface EditionProgressProps {
  readonly edition: Edition;
  /** The secretariat sees all actions. Others must not conclude that a country has planned nothing. */
  readonly isSecretariat: boolean;
  readonly progress: Edition["progress"][number] | undefined;
}

function EditionProgress({ edition, isSecretariat, progress }: EditionProgressProps) {
  if (!progress) return null;
  const { actingCountryCount: acting, countryCount: countries, doneCount: done } = progress;
  const all = progress.plannedCount + progress.inProgressCount + done + progress.droppedCount;
  return (
    <div>
      <dt>
        <bdi>{edition.city}</bdi> {edition.startsOn.slice(0, 4)}
      </dt>
      <dd>
        <span className="follow-up-bar" aria-hidden>
          <i style={{ inlineSize: `${(acting / Math.max(1, countries)) * 100}%` }} />
        </span>
        {t(isSecretariat ? "followUp.countries" : "followUp.seenCountries", { acting, countries })}
        {all > 0 && (
          <>
            <br />
            {t("followUp.actionsDone", { done, all })}
          </>
        )}
      </dd>
    </div>
  );
}
