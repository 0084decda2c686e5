import { t } from "../../messages/messages.js";
import { useDelegationField } from "../chair/delegation-field.js";
import WordDialog from "./word-dialog.js";

/** Staff upload the file of a delegation. It has rarely come from the one that has the floor, so the field begins empty. */
export default function StaffWordDialog({ id, onClose }: { readonly id: string; readonly onClose: () => void }) {
  const { field, delegation } = useDelegationField({ first: "" });
  return (
    <WordDialog title={t("other.fromWord")} textId={id} onBehalf={{ field, id: delegation?.id }} onClose={onClose} />
  );
}
