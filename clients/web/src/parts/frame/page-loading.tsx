import { useEffect, useState } from "react";
import { useLocation } from "wouter";
import { type Key, t } from "../../messages/messages.js";
import { Strip } from "./strip.js";

/** After this time, in milliseconds, a page that still loads says what the user can do. */
const SLOW = 8_000;

/** What each address shows. The first match counts. */
const SUBJECTS: readonly (readonly [RegExp, Key])[] = [
  [/^\/$/, "loading.lobby"],
  [/^\/(table|hall|watch)\//, "loading.roundTable"],
  [/^\/ballot\//, "loading.result"],
  [/^\/conference\/(?!new$)[^/]+(\/overview)?$/, "loading.overview"],
  [/\/programme(\/|$)/, "loading.programme"],
  [/\/consultation$/, "loading.consultation"],
  [/\/priorities$/, "loading.priorities"],
  [/\/conclusions$/, "loading.conclusions"],
  [/\/texts(\/|$)/, "loading.texts"],
  [/\/follow-up$/, "loading.followUp"],
  [/\/(files$|record\/)/, "loading.files"],
  [/\/(delegations|list|badges)(\/|$)/, "loading.people"],
  [/\/set-up$/, "loading.setUp"],
];

/** Stands for a page whose code or data has not arrived. Its header needs no request. */
export function LoadingPage() {
  return (
    <>
      <Strip />
      <main className="page">
        <PageLoading />
      </main>
    </>
  );
}

/**
 * Stands for the content of a page, and says what will appear. The address decides, so the words stay the same while first the
 * code and then the data is loaded.
 */
export function PageLoading() {
  const [path] = useLocation();
  const [isSlow, setSlow] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setSlow(true), SLOW);
    return () => clearTimeout(timer);
  }, []);
  return (
    <div className="placeholder" role="status">
      <p>{t(SUBJECTS.find(([address]) => address.test(path))?.[1] ?? "page.loading")}</p>
      {isSlow && <p>{t("loading.slow")}</p>}
    </div>
  );
}
