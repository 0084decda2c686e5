import type { ReactNode } from "react";
import { t } from "../../../messages/messages.js";
import { stateLabelOf } from "../../../parts/round-table/round-table-state.js";
import { Icon } from "../../../parts/icon.js";
import { DialogButton } from "./dialog-button.js";
import { PlaceDialog } from "./place-dialog.js";
import { RegionDialog } from "./region-dialogs.js";
import { NewRoundTableDialog } from "./round-table-dialogs.js";
import { nameOfRegion, type RoundTable, shortNameOf, useStructure } from "./structure.js";

/** The round tables, and the regions that have none. */
export function Places() {
  const { conference, delegations, seats, mayRearrange } = useStructure();
  const { regions, roundTables } = conference;
  const bare = regions.filter(({ id }) => !roundTables.some(({ region }) => region?.id === id));
  const title = t(regions.length > 0 ? "place.title" : "stage.roundTables");
  const describe = (roundTable: RoundTable): string => {
    const { id, state, quorum } = roundTable;
    const size = t("place.size", { count: seats.get(id)?.size ?? 0, quorum: quorum.requiredCount });
    return state === "SCHEDULED" ? size : `${size} · ${stateLabelOf(roundTable)}`;
  };
  return (
    <section aria-label={title}>
      <div className="structure-heading">
        <h2>{title}</h2>
      </div>
      <div className="sheet">
        {roundTables.length + bare.length === 0 && <p className="structure-empty quiet">{t("place.none")}</p>}
        <ul className="structure-entries">
          {roundTables.map((one) => (
            <Entry
              key={one.id}
              name={shortNameOf(one, conference)}
              words={describe(one)}
              dialog={(close) => <PlaceDialog roundTableId={one.id} regionId={one.region?.id} onClose={close} />}
            />
          ))}
          {bare.map((one) => (
            <Entry
              key={one.id}
              name={nameOfRegion(one)}
              words={t("place.bare", { count: delegations.filter(({ region }) => region?.id === one.id).length })}
              dialog={(close) => <PlaceDialog regionId={one.id} onClose={close} />}
            />
          ))}
        </ul>
        {mayRearrange && (
          <div className="structure-additions">
            <DialogButton
              className="button is-plain is-small"
              dialog={(close) => <NewRoundTableDialog onClose={close} />}
            >
              <Icon name="plus" /> {t("form.addTable")}
            </DialogButton>
            <DialogButton className="button is-plain is-small" dialog={(close) => <RegionDialog onClose={close} />}>
              <Icon name="plus" /> {t("form.addRegion")}
            </DialogButton>
          </div>
        )}
      </div>
    </section>
  );
}

interface EntryProps {
  readonly name: string;
  readonly words: string;
  readonly dialog: (close: () => void) => ReactNode;
}

/** A row of a list that opens a dialog. */
export function Entry({ name, words, dialog }: EntryProps) {
  return (
    <li>
      <DialogButton className="structure-entry" dialog={dialog}>
        <span>
          <strong>
            <bdi>{name}</bdi>
          </strong>{" "}
          <small>{words}</small>
        </span>
        <Icon name="forward" />
      </DialogButton>
    </li>
  );
}
