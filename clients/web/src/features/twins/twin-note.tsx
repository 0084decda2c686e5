import { list } from "../../messages/formats.js";
import { t } from "../../messages/messages.js";
import { Icon } from "../../parts/icon.js";
import { useRoundTable } from "../chair/round-table-context.js";
import { useTwins } from "./use-twins.js";

/** The warning before a ballot on a text: it names the twins that remain, or says that it could not be compared. */
export function TwinNote({ textId }: { readonly textId: string }) {
  const { agendaItems } = useRoundTable().roundTable;
  const item = agendaItems.find(({ recommendations }) => recommendations.some(({ id }) => id === textId));
  const { twinsOf, notCompared } = useTwins(item);
  const names = twinsOf(textId).map(({ title, isAdopted }) =>
    t(isAdopted ? "twins.adopted" : "twins.named", { title }),
  );
  if (names.length === 0)
    return notCompared.has(textId) && <p className="twin-note small quiet">{t("twins.notCompared")}</p>;
  return (
    <p className="twin-note obstacle">
      <Icon name="warning" />
      {t("twins.similarTo", { texts: list(names) })}
    </p>
  );
}
