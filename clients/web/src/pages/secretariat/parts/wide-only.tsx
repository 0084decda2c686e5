import { type ReactNode, useSyncExternalStore } from "react";
import { t } from "../../../messages/messages.js";

const wide = matchMedia("(min-width: 768px)");

const watch = (listener: () => void): (() => void) => {
  wide.addEventListener("change", listener);
  return () => wide.removeEventListener("change", listener);
};

/** Shows its content on wide screens only, because lists with many columns are not usable on a phone. */
export function WideOnly({ children }: { readonly children: ReactNode }) {
  const isWide = useSyncExternalStore(watch, () => wide.matches);
  return isWide ? children : <p className="notice">{t("desk.wideOnly")}</p>;
}
