/** The chair's page loads the cards only after a return. */
import { lazy, Suspense } from "react";
import { t } from "../../messages/messages.js";
import { NextButton } from "../chair/next-button.js";
import type { ChairCardsProps } from "./chair-cards.js";

const load = () => import("./chair-cards.js");
const LazyCards = lazy(load);
const LazyStep = lazy(async () => ({ default: (await load()).ShowTableStep }));

export const ChairCards = (props: ChairCardsProps) => (
  <Suspense fallback={<p>{t("page.loading")}</p>}>
    <LazyCards {...props} />
  </Suspense>
);

export const ShowTableStep = () => (
  <Suspense fallback={<NextButton label={t("page.loading")} />}>
    <LazyStep />
  </Suspense>
);
