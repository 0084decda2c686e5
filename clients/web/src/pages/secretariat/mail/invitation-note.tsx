import { t } from "../../../messages/messages.js";
import { LimitedTextarea } from "../../../parts/forms/limited-field.js";
import { type DraftField, useDraft } from "../../../parts/forms/use-draft.js";

/** What the secretariat adds to the invitations. It stays after sending, because more people are invited later. */
export const useInvitationNote = (conferenceId: string): DraftField => useDraft(`invitation note ${conferenceId}`);

export function InvitationNote({ conferenceId }: { readonly conferenceId: string }) {
  const { name, text, write } = useInvitationNote(conferenceId);
  return (
    <div className="mail-note">
      <label>
        {t("mail.note")}
        <LimitedTextarea
          name={name}
          rows={2}
          limit={2_000}
          dir="auto"
          value={text}
          onChange={({ target }) => write(target.value)}
        />
      </label>
      <p className="small quiet">{t("mail.noteWords")}</p>
    </div>
  );
}
