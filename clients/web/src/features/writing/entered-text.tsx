import { useState } from "react";
import { WritingDisownTextDocument } from "../../api/generated/writing.js";
import { t } from "../../messages/messages.js";
import { useAction } from "../../parts/forms/action.js";
import { Confirmation } from "../../parts/forms/confirmation.js";
import { nameOf } from "../../parts/names.js";
import type { Text } from "../delegation/text-query.js";

/** Says that staff typed a text. `delegationId`: the delegation for which the user may speak, which can disown its own. */
export function EnteredText({ text, delegationId }: { readonly text: Text; readonly delegationId: string | null }) {
  const disown = useAction(WritingDisownTextDocument);
  const [isAsked, ask] = useState(false);
  const values = { by: text.enteredBy!, name: nameOf(text.enteredFor!) };
  if (text.disownedAt) return <p className="notice">{t("writing.disowned", values)}</p>;
  if (isAsked)
    return (
      <Confirmation
        label={t("writing.disown")}
        action={disown}
        onCancel={() => ask(false)}
        onConfirm={() => void disown.run({ input: { recommendationId: text.id } })}
      >
        {t("writing.disownWords")}
      </Confirmation>
    );
  return (
    <p className="notice">
      {t("writing.entered", values)}{" "}
      {text.enteredFor!.id === delegationId && (
        <button type="button" className="button is-small" onClick={() => ask(true)}>
          {t("writing.disown")} …
        </button>
      )}
    </p>
  );
}
