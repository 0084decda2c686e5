import { t } from "../../messages/messages.js";

interface ItemChoiceProps {
  readonly items: readonly { readonly id: string; readonly position: number; readonly title: string }[];
  readonly chosen: string | null;
  readonly onChoose: (id: string) => void;
}

/** Asks under which item of the plenary's agenda a text belongs. */
export function ItemChoice({ items, chosen, onChoose }: ItemChoiceProps) {
  return (
    <div className="form">
      <fieldset>
        <legend>{t("forward.item")}</legend>
        {items.map(({ id, position, title }) => (
          <label key={id} className="radio">
            <input type="radio" name="item" checked={id === chosen} onChange={() => onChoose(id)} />
            <span className="number">{position}</span> <bdi>{title}</bdi>
          </label>
        ))}
      </fieldset>
    </div>
  );
}
