import { useState } from "react";
import { ActionMenu } from "../../../features/chair/action-menu.js";
import { numberOf } from "../../../features/chair/text-query.js";
import type { Amendment, TextDetails } from "../../../features/chair/types.js";
import { enumLabel } from "../../../parts/forms/action.js";
import { ChangeTitle } from "../amendments/change-title.js";
import { useChangeActions } from "./change-actions.js";
import { ChangeDetails, nameOfAmendment } from "./change-details.js";

interface ChangeProps {
  readonly text: TextDetails;
  readonly amendment: Amendment;
  /** Whether the round table votes on it next. */
  readonly isNext?: boolean;
}

/** An amendment in its place in the text. The one that is voted on next is open, the others can be opened. */
export function Change({ text, amendment, isNext = false }: ChangeProps) {
  const reason = isNext && text.votingOrder.find((one) => one.amendment.id === amendment.id)?.reason;
  const [isInView, setInView] = useState(isNext);
  return (
    <details
      className="change"
      open={isNext}
      data-next={isNext || undefined}
      id={`change-${amendment.id}`}
      onToggle={({ currentTarget }) => setInView(currentTarget.open)}
    >
      <summary>
        <span className="rank number">{numberOf(amendment)}</span>
        <ChangeTitle amendment={amendment} />
      </summary>
      <ChangeDetails text={text} amendment={amendment} hasEffects={isInView} />
      <div className="change-foot">
        <span>{reason || enumLabel("amendmentState", amendment.state)}</span>
        {isInView && <ChangeMenu amendment={amendment} />}
      </div>
    </details>
  );
}

function ChangeMenu({ amendment }: Pick<ChangeProps, "amendment">) {
  return <ActionMenu subject={nameOfAmendment(amendment)} actions={useChangeActions()(amendment.id)} />;
}
