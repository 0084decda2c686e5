import type { ReactNode } from "react";
import { DelegateRegionTextsDocument } from "../../../api/generated/delegate.js";
import type { View } from "../../../features/delegation/place.js";
import type { Item, Viewer } from "../../../features/delegation/viewer.js";
import { PhoneDrafting } from "../../../features/drafting/phone.js";
import { isUndecided } from "../../../features/region-step/region-texts.js";
import { UnreadCount } from "../../../features/unread/unread-mark.js";
import { ofType } from "../../../live/event-subjects.js";
import { LONG_SPREAD } from "../../../live/round-table-feed.js";
import { locale, t } from "../../../messages/messages.js";
import { enumLabel } from "../../../parts/forms/action.js";
import { nameOf } from "../../../parts/names.js";
import { useRoundTableQuery } from "../../../parts/requests/use-round-table-query.js";

interface RegionTextsProps {
  readonly viewer: Viewer;
  readonly texts: Item["recommendations"];
  readonly isWide: boolean;
  /** The text that the user has chosen. */
  readonly chosen: View;
  readonly read: (textId: string) => void;
  /** Stands below the list. */
  readonly children: ReactNode;
}

/** All texts of a region, and one of them for comments, changes and positions. A new text comes last, so the shown one stays. */
export function RegionTexts({ viewer, texts, isWide, chosen, read, children }: RegionTextsProps) {
  const undecided = texts.filter(isUndecided);
  const shown = undecided.find(({ id }) => id === chosen.value) ?? undecided[0];
  const factsOf = useFacts(viewer.roundTable.id);
  return (
    <>
      <nav className="region-texts" aria-label={t("inRegion.texts")}>
        {texts.length === 1 && shown ? (
          <p className="small quiet">{factsOf(shown.id)}</p>
        ) : (
          <ul>
            {texts.map((text) => (
              <li key={text.id}>
                <button
                  type="button"
                  className="text-link"
                  aria-current={text === shown}
                  onClick={() => (isUndecided(text) ? chosen.replace(text.id) : read(text.id))}
                >
                  <span dir="auto">{text.title}</span>
                  <span className="small quiet">
                    {isUndecided(text) ? factsOf(text.id) : enumLabel("textState", text.state)}{" "}
                    <UnreadCount of={[text]} />
                  </span>
                </button>
              </li>
            ))}
          </ul>
        )}
        {children}
      </nav>
      {shown && <PhoneDrafting id={shown.id} viewer={viewer} isWide={isWide} read={read} key={shown.id} />}
    </>
  );
}

const changedBy = ofType(/^(Amendment|Recommendation|DecisionDeclared)/);

/** Returns a function that says who has proposed a text, and how many changes to it are open. */
function useFacts(roundTableId: string): (textId: string) => string {
  const variables = { id: roundTableId, locale: locale() };
  const item = useRoundTableQuery(DelegateRegionTextsDocument, variables, { changedBy, spread: LONG_SPREAD }).data
    ?.roundTable?.splitItem;
  return (textId) => {
    const text = item?.recommendations.find(({ id }) => id === textId);
    // The line keeps its height while it loads.
    if (!text) return "\u00a0";
    const by = text.isChairsText ? t("delegate.text.chairs") : t("delegate.text.by", { name: nameOf(text.proposedBy) });
    const count = text.amendments.filter(({ state }) => state === "PROPOSED" || state === "IN_ORDER").length;
    return count > 0 ? `${by} · ${t("drafting.changes", { count })}` : by;
  };
}
