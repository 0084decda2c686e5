import "./moving.css";
import { useEffect } from "react";
import { Link } from "wouter";
import { t } from "../../messages/messages.js";
import { UnsentWords } from "../../parts/forms/unsent-words.js";
import { useDraft } from "../../parts/forms/use-draft.js";
import { isLeftBehind, showsWay } from "./destination.js";
import { changeMoves, useMoves } from "./moves.js";
import type { MovingRoundTable } from "./use-moving.js";

interface MoveNoticesProps {
  readonly roundTable: MovingRoundTable & {
    readonly title: string;
    readonly room: string | null;
    readonly splitItem: object | null;
    readonly region?: { readonly name: string } | null;
  };
  /** Whether a ballot is open, which goes first. */
  readonly isVoting: boolean;
  /** Whether to say where the page has arrived. The notice goes for good once this is false. */
  readonly greets: boolean;
}

/** Where the page has arrived, what the user was typing when it moved, and the way to where the others are. */
export function MoveNotices({ roundTable, isVoting, greets }: MoveNoticesProps) {
  const { id, conference } = roundTable;
  const { arrivedAt, left } = useMoves(conference.id);
  const own = conference.myRoundTable;
  const close = (): void => changeMoves(conference.id, { arrivedAt: null });
  useEffect(() => void ((isVoting || !greets) && arrivedAt === id && close()));
  if (isVoting) return null;
  // Whoever comes to a split plenary has lost their region, and the others are not back.
  const isLeftOut = roundTable.kind === "PLENARY" && roundTable.splitItem !== null;
  return (
    <>
      {own && showsWay(roundTable, own, arrivedAt === own.id) && (
        <p className="notice moved">
          {t(own.kind === "REGIONAL" ? "moving.regionMeets" : "moving.plenaryMeets")}
          <Link
            className={isLeftBehind(roundTable, own) ? "button is-small is-main" : "button is-small"}
            href={`/table/${own.id}`}
          >
            {t("moving.goTo", { title: own.title })}
          </Link>
        </p>
      )}
      {greets && arrivedAt === id && own?.id === id && !isLeftOut && (
        <Arrival roundTable={roundTable} onClose={close} />
      )}
      {left.map(({ name, roundTableId }) => roundTableId !== id && <LeftWords key={name} name={name} />)}
    </>
  );
}

function Arrival({ roundTable, onClose }: Pick<MoveNoticesProps, "roundTable"> & { readonly onClose: () => void }) {
  const { kind, title, room, region } = roundTable;
  const isRegion = kind === "REGIONAL";
  return (
    <div className="notice moved is-arrival" role="status">
      <div>
        <strong>{isRegion ? t("moving.inRegion", { title: region?.name ?? title }) : t("moving.back")}</strong>
        {room && <strong>{t("moving.room", { room })}</strong>}
        {isRegion && <p className="small">{t("moving.whoReads")}</p>}
      </div>
      <button type="button" className="button is-small" onClick={onClose}>
        {t("page.close")}
      </button>
    </div>
  );
}

function LeftWords({ name }: { readonly name: string }) {
  const { text, remove } = useDraft(name);
  return text !== "" && <UnsentWords text={text} why={t("moving.unsent")} onDiscard={remove} />;
}
