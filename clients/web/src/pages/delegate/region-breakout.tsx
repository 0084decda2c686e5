import { useBreakout } from "../../features/breakout/state/use-breakout.js";
import { useView } from "../../features/delegation/place.js";
import type { Item, Viewer } from "../../features/delegation/viewer.js";
import { currentTexts } from "../../features/region-step/region-texts.js";
import { t } from "../../messages/messages.js";
import { announceNow } from "../../parts/announcer.js";
import { Breakout } from "./breakout.js";
import { CallButtons } from "./region/chair-call.js";
import { RegionTexts } from "./region/region-texts.js";

interface RegionBreakoutProps {
  readonly viewer: Viewer;
  readonly item: Item;
  readonly isWide: boolean;
  readonly read: (textId: string) => void;
  readonly onSent: (textId: string) => void;
}

/** The breakout of a region during a split. While its plan is at the text, the texts take the place of the result. */
export function RegionBreakout({ viewer, item, isWide, read, onSent }: RegionBreakoutProps) {
  const { breakout } = useBreakout(item, viewer.delegation.id);
  const result = useView(`result ${item.id}`);
  const form = useView(`topic ${item.id}`);
  const chosen = useView(`text ${item.id}`);
  const name = viewer.roundTable.region?.name ?? viewer.roundTable.title;
  const current = currentTexts(item.recommendations, breakout?.ranking?.id);
  const hasText = current.length > 0;
  const isAtText = breakout?.plannedStep === "TEXT" && viewer.roundTable.state === "OPEN";
  const showSent = (id: string): void => {
    form.close();
    chosen.replace(id);
    announceNow(t("delegate.write.sent"));
  };
  const texts = isAtText && hasText && !result.value && (
    <RegionTexts viewer={viewer} texts={current} isWide={isWide} chosen={chosen} read={read}>
      <button type="button" className="button is-plain is-small" onClick={() => result.open(item.id)}>
        {t("breakout.toResult")}
      </button>
    </RegionTexts>
  );
  const foot = (
    <div className="breakout-bottom region-foot">
      {result.value ? (
        <button type="button" className="button is-main" autoFocus onClick={result.close}>
          {t("inRegion.toTexts")}
        </button>
      ) : (
        <CallButtons />
      )}
    </div>
  );
  const region = { name, hasText, texts, foot };
  return <Breakout viewer={viewer} item={item} isWide={isWide} region={region} onSent={isAtText ? showSent : onSent} />;
}
