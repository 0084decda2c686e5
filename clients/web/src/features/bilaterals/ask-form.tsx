import { useState } from "react";
import { AskToMeetDocument, BilateralDelegationsDocument } from "../../api/generated/bilaterals.js";
import { locale, t } from "../../messages/messages.js";
import { useAction } from "../../parts/forms/action.js";
import { nameOf, searchable, sortByName } from "../../parts/names.js";
import { Problem } from "../../parts/problem.js";
import { useQuery } from "../../parts/requests/use-query.js";

/** The number of delegations that a search shows. */
const SHOWN = 6;

interface AskFormProps {
  readonly conferenceId: string;
  /** The delegations with which there is already a request. */
  readonly askedIds: readonly string[];
}

/** Finds a delegation by its name and asks it for a meeting. */
export function AskForm({ conferenceId: id, askedIds }: AskFormProps) {
  const [search, setSearch] = useState("");
  const [isImportant, setImportant] = useState(false);
  const ask = useAction(AskToMeetDocument);
  const [{ data }] = useQuery({ query: BilateralDelegationsDocument, variables: { id, locale: locale() } });
  const ownId = data?.conference?.myParticipation?.delegation?.id;
  const wanted = searchable(search.trim());
  const found = sortByName(data?.conference?.delegations ?? [], (delegation) => delegation)
    .filter(({ id: delegationId }) => wanted !== "" && delegationId !== ownId && !askedIds.includes(delegationId))
    .filter((delegation) => searchable(nameOf(delegation)).includes(wanted));
  const send = async (delegationId: string): Promise<void> => {
    const priority = isImportant ? "MUST" : "WISH";
    const outcome = await ask.run({ input: { delegationId, priority }, locale: locale() });
    if (outcome?.kind !== "done") return;
    setSearch("");
    setImportant(false);
  };
  return (
    <div className="bilateral-ask">
      <label>
        <span>{t("bilateral.search")}</span>
        <input type="search" dir="auto" value={search} onChange={({ target }) => setSearch(target.value)} />
      </label>
      <label className="bilateral-tick">
        <input type="checkbox" checked={isImportant} onChange={({ target }) => setImportant(target.checked)} />
        <span>{t("bilateral.important")}</span>
      </label>
      <div className="row-of-buttons" aria-live="polite">
        {found.slice(0, SHOWN).map((delegation) => (
          <button
            key={delegation.id}
            type="button"
            className="button"
            disabled={ask.isBusy}
            onClick={() => void send(delegation.id)}
          >
            {t("bilateral.ask", { delegation: nameOf(delegation) })}
          </button>
        ))}
        {wanted !== "" && found.length === 0 && <p className="quiet">{t("bilateral.nobody")}</p>}
      </div>
      <Problem message={ask.problem} />
    </div>
  );
}
