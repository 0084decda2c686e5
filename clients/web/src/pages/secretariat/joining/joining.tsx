import { use, useEffect } from "react";
import { JoiningOpenDocument, JoiningRegionsDocument } from "../../../api/generated/joining.js";
import { JoiningDesk } from "../../../features/joining/desk.js";
import { type Joining, useLoadedJoining } from "../../../features/joining/use-joining.js";
import { locale, t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/action.js";
import { LoadingContent } from "../../../parts/loading.js";
import { Problem } from "../../../parts/problem.js";
import { useQuery } from "../../../parts/use-query.js";
import { StructureVersion } from "../parts/structure-version.js";

/** The desk for people who arrive without a badge. */
export function JoiningPage({ id }: { readonly id: string }) {
  const { joining, error, reload } = useLoadedJoining(id, null);
  const version = use(StructureVersion);
  useEffect(() => void (version > 0 && reload()), [version, reload]);
  if (!joining) return <LoadingContent error={error} retry={reload} />;
  return (
    <>
      <h1>{t("desk.joining")}</h1>
      <p className="quiet">{t("joining.deskWords")}</p>
      <JoiningDesk joining={joining}>{joining.terms.isOpen && <NewCountries joining={joining} />}</JoiningDesk>
    </>
  );
}

/** A new country cannot choose its region, so this is not offered where regions have round tables. */
function NewCountries({ joining: { conferenceId, terms } }: { readonly joining: Joining }) {
  const [{ data }] = useQuery({ query: JoiningRegionsDocument, variables: { id: conferenceId } });
  const open = useAction(JoiningOpenDocument);
  if (data?.conference?.roundTables.some(({ kind }) => kind === "REGIONAL") !== false) return null;
  const allow = (allowsNewCountries: boolean): unknown =>
    open.run({ input: { conferenceId, allowsNewCountries }, locale: locale() });
  return (
    <>
      <label className="tick">
        <input
          type="checkbox"
          checked={terms.allowsNewCountries}
          onChange={({ target }) => void allow(target.checked)}
        />
        {t("joining.newCountries")}
      </label>
      <Problem message={open.problem} />
    </>
  );
}
