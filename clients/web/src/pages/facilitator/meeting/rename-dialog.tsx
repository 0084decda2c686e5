import { useState } from "react";
import {
  MeetingRenameDocument,
  MeetingRenameRoundTableDocument,
  MeetingTitlesDocument,
} from "../../../api/generated/people.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import { t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/forms/action.js";
import { type Closable, FormDialog } from "../../../parts/forms/form-dialog.js";
import { LimitedInput } from "../../../parts/forms/limited-field.js";
import { Loading } from "../../../parts/frame/loading.js";
import { useQuery } from "../../../parts/requests/use-query.js";

/** A quick meeting has one title for its conference and its round table, and one correction for both. */
export function RenameDialog({ onClose }: Closable) {
  const { id, conference, title: shown } = useRoundTable().roundTable;
  const [{ data, error }, refetch] = useQuery({
    query: MeetingTitlesDocument,
    variables: { id },
    requestPolicy: "network-only",
  });
  const [whole, own] = [useAction(MeetingRenameDocument), useAction(MeetingRenameRoundTableDocument)];
  const [typed, setTyped] = useState<string | null>(null);
  const stored = data?.roundTable;
  const title = typed ?? stored?.title ?? shown;
  const isShared = stored?.title === stored?.conference.title;
  const send = async () => {
    if (!stored) return null;
    return isShared
      ? whole.run({ input: { conferenceId: conference.id, title } })
      : own.run({ input: { roundTableId: id, title } });
  };
  const { isBusy, problem } = isShared ? whole : own;
  return (
    <FormDialog
      title={t("mend.renameTitle")}
      label={t("structure.save")}
      action={{ isBusy: isBusy || !stored, problem }}
      onSend={send}
      onClose={onClose}
    >
      <label>
        {t("form.title")}
        <LimitedInput limit={300} required dir="auto" value={title} onChange={({ target }) => setTyped(target.value)} />
      </label>
      {error && <Loading error={error} retry={refetch} />}
    </FormDialog>
  );
}
