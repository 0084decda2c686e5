import { number } from "../../../messages/formats.js";
import { t } from "../../../messages/messages.js";

export function ListProgress({ done, all }: { readonly done: number; readonly all: number }) {
  return (
    <label className="list-progress">
      {t("list.progress", { done: number(done), all: number(all) })}
      <progress max={all} value={done} />
    </label>
  );
}
