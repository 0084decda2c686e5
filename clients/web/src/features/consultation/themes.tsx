import { t } from "../../messages/messages.js";
import type { Consultation } from "./types.js";

/** The themes with the number of bureaus that mentioned them, by region. Small groups are not in the data. */
export function Themes({ themes }: Pick<Consultation, "themes">) {
  if (themes.length === 0) return null;
  return (
    <div className="consultation">
      <h3>{t("consultation.themes")}</h3>
      <ul className="consultation-themes">
        {themes.map(({ id, title, groups }) => (
          <li key={id}>
            <strong dir="auto">{title}</strong>
            <GroupList groups={groups} />
          </li>
        ))}
      </ul>
      <p className="small quiet">{t("consultation.smallGroups")}</p>
    </div>
  );
}

interface GroupListProps {
  readonly groups: readonly Omit<Consultation["themes"][number]["groups"][number], "__typename">[];
}

/** The number of bureaus in each region. */
export function GroupList({ groups }: GroupListProps) {
  if (groups.length === 0) return null;
  return (
    <ul className="small">
      {groups.map(({ region, bureauCount }) => (
        <li key={region?.id ?? "others"}>
          <bdi>{region?.name ?? t("consultation.otherRegions")}</bdi>{" "}
          {t("consultation.bureaus", { count: bureauCount })}
        </li>
      ))}
    </ul>
  );
}
