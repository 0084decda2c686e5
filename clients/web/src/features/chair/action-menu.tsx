import { t } from "../../messages/messages.js";
import { Icon } from "../../parts/icon.js";
import { Menu } from "../../parts/menu.js";
import { type ChairAction, labelOfAction } from "./actions.js";

interface ActionMenuProps {
  /** What the actions concern, for screen readers. */
  readonly subject: string;
  readonly actions: readonly ChairAction[];
}

/** The "…" on a thing, with what can be done with it now. */
export function ActionMenu({ subject, actions }: ActionMenuProps) {
  if (actions.every(({ lack }) => lack)) return null;
  const label = (
    <>
      <Icon name="more" />
      <span className="unseen">{t("menu.of", { subject })}</span>
    </>
  );
  return (
    <Menu className="dots" label={label}>
      {() => <ActionButtons actions={actions} />}
    </Menu>
  );
}

export function ActionButtons({ actions }: Pick<ActionMenuProps, "actions">) {
  return actions
    .filter(({ lack }) => !lack)
    .map((entry) => (
      <button key={entry.name} type="button" className="button is-plain" onClick={() => void entry.run()}>
        {labelOfAction(entry)}
      </button>
    ));
}
