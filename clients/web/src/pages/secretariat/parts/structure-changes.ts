import { FrameConferenceDocument } from "../../../api/generated/frame.js";
import {
  SecretariatAccessDocument,
  SecretariatBadgeNamesDocument,
  SecretariatConferenceDocument,
  SecretariatDelegationsDocument,
  SecretariatRoundTablesDocument,
} from "../../../api/generated/secretariat.js";
import { type ReloadOptions, useReloadAfterChanges } from "../../../features/programme/use-reload-after-changes.js";
import { queryServer } from "../../../live/repeated-queries.js";
import { locale } from "../../../messages/messages.js";
import { useApp } from "../../../parts/app-context.js";
import { PEOPLE_KINDS } from "./people-kinds.js";

const KINDS: ReloadOptions["kinds"] = ["ANY_STRUCTURE", "ROUND_TABLE_CHANGED", ...PEOPLE_KINDS];

interface StructureChangesProps {
  readonly conference: NonNullable<ReloadOptions["conference"]>;
  /** The secretariat's page that is open. */
  readonly page: string;
  readonly onChange: () => void;
}

/** Loads what the open page shows of the structure into the cache after each change. */
export function StructureChanges({ conference, page, onChange }: StructureChangesProps): null {
  const { urql } = useApp().api;
  const reload = (): void => {
    const { id } = conference;
    const localised = { id, locale: locale() };
    void queryServer(urql, SecretariatConferenceDocument, { id }, Infinity);
    void queryServer(urql, FrameConferenceDocument, localised, Infinity);
    void queryServer(urql, SecretariatRoundTablesDocument, { id }, Infinity);
    if (page === "overview") void queryServer(urql, SecretariatAccessDocument, { id }, Infinity);
    if (page === "badges") void queryServer(urql, SecretariatBadgeNamesDocument, { id }, Infinity);
    if (["overview", "delegations"].includes(page))
      void queryServer(urql, SecretariatDelegationsDocument, localised, Infinity);
    onChange();
  };
  useReloadAfterChanges({ conference, kinds: KINDS, reload, isLoading: false });
  return null;
}
