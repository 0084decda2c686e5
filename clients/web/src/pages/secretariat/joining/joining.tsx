import { use, useEffect } from "react";
import { JoiningOpenDocument } from "../../../api/generated/joining.js";
import { JoiningDesk } from "../../../features/joining/desk.js";
import { type Joining, useLoadedJoining } from "../../../features/joining/use-joining.js";
import { locale, t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/forms/action.js";
import { LoadingContent } from "../../../parts/frame/loading.js";
import { Problem } from "../../../parts/problem.js";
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

function NewCountries({ joining: { conferenceId, terms } }: { readonly joining: Joining }) {
  const open = useAction(JoiningOpenDocument);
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
