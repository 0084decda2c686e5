import { lazy, Suspense } from "react";
import { t } from "../../messages/messages.js";
import { action, type ChairAction, unless, useNeeds } from "../chair/actions.js";
import { NextButton } from "../chair/next-button.js";
import { useRoundTable } from "../chair/round-table-context.js";
import { currentItem } from "../chair/shown.js";
import { isMergeable, type Pair, useTwins } from "./use-twins.js";

const load = () => import("./comparing.js");
const LazyScreen = lazy(async () => ({ default: (await load()).Comparison }));
const LazyStep = lazy(async () => ({ default: (await load()).MergeButton }));

/** Returns the two texts that the address compares, while both can be merged and nobody votes. The first gives the wording. */
export function useCompared(): Pair | undefined {
  const { roundTable, place, liveBallotId } = useRoundTable();
  const texts = currentItem(roundTable)?.recommendations.filter(isMergeable) ?? [];
  const [first, second] = (place.compared ?? []).filter((id) => texts.some((text) => text.id === id));
  return first && second && first !== second && !liveBallotId && roundTable.kind === "PLENARY"
    ? [first, second]
    : undefined;
}

/** The filled button while the item has twins. */
export function CompareStep() {
  const { item, goTo } = useRoundTable();
  const [pair] = useTwins(item).pairs;
  if (!pair) return <NextButton label={t("page.loading")} />;
  const [first, second] = pair.map((id) => item!.recommendations.find((text) => text.id === id)!.title);
  return (
    <NextButton
      label={t("steps.compare")}
      note={<p className="quiet">{t("wall.similar", { first: first!, second: second! })}</p>}
      onPress={() => goTo({ compared: pair })}
    />
  );
}

/** The middle of the page while `useCompared()` has two texts. */
export const CompareScreen = ({ pair }: { readonly pair: Pair }) => (
  <Suspense fallback={<p>{t("page.loading")}</p>}>
    <LazyScreen pair={pair} />
  </Suspense>
);

/** The filled button below it. */
export function MergeStep() {
  const pair = useCompared();
  const loading = <NextButton label={t("page.loading")} />;
  return <Suspense fallback={loading}>{pair ? <LazyStep key={pair.join()} pair={pair} /> : loading}</Suspense>;
}

/** Compares the shown text with its twin, or else with the next text. The screen lets the chair choose another one. */
export function useCompareAction(): ChairAction {
  const { roundTable, item, textId, goTo } = useRoundTable();
  const needs = useNeeds();
  const { twinsOf } = useTwins(item);
  const ids = item?.recommendations.filter(isMergeable).map(({ id }) => id) ?? [];
  const first = ids.find((id) => id === textId) ?? ids[0] ?? "";
  const second = [...twinsOf(first).map(({ id }) => id), ...ids].find((id) => id !== first && ids.includes(id));
  const place = unless(roundTable.kind === "PLENARY", "notPlenary") ?? needs.noSplit ?? needs.free ?? needs.item;
  return action("compareTexts", needs.chair ?? place ?? unless(second, "oneText"), () =>
    goTo({ compared: [first, second!] }),
  );
}
