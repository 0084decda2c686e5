import { CorrigendumDeskDocument } from "../../api/generated/corrigendum-desk.js";
import type { Locale } from "../../api/generated/types.js";
import { Loading } from "../../parts/frame/loading.js";
import { useRoundTableQuery } from "../../parts/requests/use-round-table-query.js";
import { CorrigendumDesk } from "./corrigendum-desk.js";
import { TextCorrigenda, changesCorrigenda } from "./text-corrigenda.js";
import { withErrorBoundary } from "../../parts/error-boundary.js";

interface StaffCorrigendaProps {
  readonly textId: string;
  readonly conferenceId: string;
  /** The language that a new corrigendum corrects at first; that of the page if omitted. */
  readonly language?: Locale;
  readonly hidesOffer?: boolean;
}

/** Like `TextCorrigenda`, with what staff can do about them. Its query is personal, so phones must not send it. */
export const StaffCorrigenda = withErrorBoundary(function StaffCorrigenda({ textId, ...props }: StaffCorrigendaProps) {
  const { data, error, refetch } = useRoundTableQuery(
    CorrigendumDeskDocument,
    { id: textId },
    { changedBy: changesCorrigenda(textId) },
  );
  const text = data?.recommendation;
  return (
    <>
      <TextCorrigenda textId={textId} isStaff />
      {text ? <CorrigendumDesk text={text} {...props} /> : error && <Loading error={error} retry={refetch} />}
    </>
  );
});
