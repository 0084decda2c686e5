import { useMemo, useState } from "react";
import { number } from "../../../messages/formats.js";
import { t } from "../../../messages/messages.js";
import { Icon } from "../../../parts/icon.js";
import { Menu } from "../../../parts/menu.js";
import { nameOf, searchable } from "../../../parts/names.js";
import { AddDelegationDialog } from "./add-delegation-dialog.js";
import { MoveDialog, NamesDialog, WithdrawDialog } from "./delegation-dialogs.js";
import { DialogButton } from "./dialog-button.js";
import { DelegationSeatsDialog } from "./seat-dialogs.js";
import { type Delegation, nameOfRegion, nameOfSeats, type Region, useStructure } from "./structure.js";

const PAGE = 12;

/** The delegations with their regions and seats, a page at a time. */
export function Delegations() {
  const { conference, delegations, mayRearrange, onChanged } = useStructure();
  const [search, setSearch] = useState("");
  const found = useFound(search);
  const searchLabel = t(conference.regions.length > 0 ? "structure.find" : "structure.findWithoutRegions");
  const add = (close: () => void) => (
    <AddDelegationDialog conferenceId={conference.id} onAdded={onChanged} onClose={close} />
  );
  return (
    <section aria-label={t("desk.delegations")}>
      <div className="structure-heading">
        <h2>
          {t("desk.delegations")} <span className="quiet number">{number(delegations.length)}</span>
        </h2>
        <div className="structure-search">
          <Icon name="search" />
          <input
            type="search"
            aria-label={searchLabel}
            placeholder={searchLabel}
            value={search}
            onChange={({ target }) => setSearch(target.value)}
          />
        </div>
        {mayRearrange && (
          <DialogButton dialog={add}>
            <Icon name="plus" /> {t("joining.title")}
          </DialogButton>
        )}
      </div>
      <div className="sheet structure-delegations">
        {found.length > 0 ? (
          <Table key={search} delegations={found} />
        ) : (
          <p className="structure-empty quiet" role="status">
            {t(delegations.length > 0 ? "people.none" : "structure.noDelegations")}
          </p>
        )}
      </div>
    </section>
  );
}

function useFound(search: string): readonly Delegation[] {
  const { conference, delegations } = useStructure();
  const { regions } = conference;
  const texts = useMemo(() => {
    const names = new Map(regions.map((region) => [region.id, nameOfRegion(region)]));
    const wordsOf = (one: Delegation) => [nameOf(one), names.get(one.region?.id ?? ""), ...peopleOf(one)];
    return delegations.map((one) => searchable(wordsOf(one).join("\n")));
  }, [regions, delegations]);
  const wanted = searchable(search.trim());
  return delegations.filter(
    (one, index) => texts[index]!.includes(wanted) || one.country?.code.toLowerCase() === wanted,
  );
}

const peopleOf = ({ delegates }: Delegation): string[] =>
  delegates.flatMap(({ withdrawnAt, participation }) => (withdrawnAt ? [] : participation.displayName));

function Table({ delegations }: { readonly delegations: readonly Delegation[] }) {
  const [wanted, turnTo] = useState(0);
  const last = Math.ceil(delegations.length / PAGE) - 1;
  const page = Math.min(wanted, last);
  const shown = delegations.slice(page * PAGE, (page + 1) * PAGE);
  const range = { first: page * PAGE + 1, last: page * PAGE + shown.length, all: delegations.length };
  const turn = (to: number, label: string) => (
    <button
      type="button"
      className="button is-plain is-small"
      aria-disabled={to < 0 || to > last}
      onClick={() => turnTo(Math.max(0, Math.min(to, last)))}
    >
      {label}
    </button>
  );
  return (
    <>
      <table className="list">
        <thead>
          <tr>
            <th scope="col">{t("structure.delegation")}</th>
            <th scope="col">{t("form.region")}</th>
            <th scope="col">{t("seats.title")}</th>
            <th scope="col">{t("people.title")}</th>
            <th scope="col">
              <span className="unseen">{t("stage.label")}</span>
            </th>
          </tr>
        </thead>
        <tbody>
          {shown.map((one) => (
            <Row key={one.id} delegation={one} />
          ))}
        </tbody>
      </table>
      <div className="structure-pages">
        <span className="small quiet" role="status">
          {t("structure.range", range)}
        </span>
        {last > 0 && turn(page - 1, t("structure.previous"))}
        {last > 0 && turn(page + 1, t("structure.next"))}
      </div>
    </>
  );
}

interface OfDelegation {
  readonly delegation: Delegation;
}

function Row({ delegation }: OfDelegation) {
  const { conference, seats, isSecretariat, mayRearrange } = useStructure();
  const region = conference.regions.find(({ id }) => id === delegation.region?.id);
  const places = conference.roundTables.filter(({ id }) => seats.get(id)?.has(delegation.id));
  return (
    <tr>
      <th scope="row">
        <bdi>{nameOf(delegation)}</bdi> {delegation.kind === "OBSERVER" && <small>{t("role.OBSERVER")}</small>}
      </th>
      <td data-label={t("form.region")}>{region && <bdi>{nameOfRegion(region)}</bdi>}</td>
      <td data-label={t("seats.title")} className="quiet">
        {places.length > 0 ? nameOfSeats(places, conference) : t("seats.hasNot")}
      </td>
      <td data-label={t("people.title")} className="number">
        {number(peopleOf(delegation).length)}
      </td>
      <td>
        <div className="structure-steps">
          {mayRearrange && <MoveMenu delegation={delegation} />}
          {isSecretariat && <MoreMenu delegation={delegation} />}
        </div>
      </td>
    </tr>
  );
}

function MoveMenu({ delegation }: OfDelegation) {
  const { regions, roundTables } = useStructure().conference;
  const mayHaveNone = delegation.kind === "OBSERVER" || roundTables.every(({ region }) => !region);
  const targets: (Region | null)[] = [...regions, ...(mayHaveNone ? [null] : [])].filter(
    (one) => one?.id !== delegation.region?.id,
  );
  if (targets.length === 0) return null;
  const label = (
    <>
      {t("move.menu")}
      <span className="unseen">: {nameOf(delegation)}</span>
    </>
  );
  return (
    <Menu label={label}>
      {targets.map((region) => (
        <DialogButton
          key={region?.id ?? ""}
          className="button is-plain"
          dialog={(close) => <MoveDialog delegation={delegation} region={region} onClose={close} />}
        >
          <bdi>{region ? nameOfRegion(region) : t("form.noRegion")}</bdi>
        </DialogButton>
      ))}
    </Menu>
  );
}

function MoreMenu({ delegation }: OfDelegation) {
  const { mayRearrange } = useStructure();
  const label = (
    <>
      <Icon name="more" />
      <span className="unseen">{t("structure.more", { name: nameOf(delegation) })}</span>
    </>
  );
  const steps = [
    [true, t("names.correct"), NamesDialog],
    [mayRearrange, t("seats.title"), DelegationSeatsDialog],
    [mayRearrange, t("withdraw.menu"), WithdrawDialog],
  ] as const;
  return (
    <Menu label={label}>
      {steps.map(
        ([isOffered, text, Step]) =>
          isOffered && (
            <DialogButton
              key={text}
              className="button is-plain"
              dialog={(close) => <Step delegation={delegation} onClose={close} />}
            >
              {text} …
            </DialogButton>
          ),
      )}
    </Menu>
  );
}
