import { Link } from "wouter";
import { t } from "../../messages/messages.js";
import { useTimes } from "../../parts/app-context.js";
import { Icon } from "../../parts/icon.js";
import { findNextSitting, phaseOf } from "../../parts/time/next-sitting.js";
import { useNow } from "../../parts/use-now.js";
import type { Conference } from "./types.js";

/** The link to the programme. It says where the user has to be now, or next. */
export function NextSitting({ conference }: { readonly conference: Conference }) {
  const [times, now] = [useTimes(), useNow()];
  if (conference.sittings.length === 0) return null;
  const next = findNextSitting(conference.sittings, now);
  return (
    <Link href={`/conference/${conference.id}/programme`} className="lobby-programme">
      <strong>{t("lobby.programme")}</strong>
      {next ? (
        <>
          <span>{t(phaseOf(next, now) === "now" ? "lobby.now" : "lobby.next", { sitting: next.title })}</span>
          <b>
            {times.start(next.startsAt!, now)}
            {next.room && (
              <>
                {" · "}
                <bdi>{next.room}</bdi>
              </>
            )}
          </b>
        </>
      ) : (
        <span className="quiet">{t("lobby.programmeWords")}</span>
      )}
      <Icon name="forward" />
    </Link>
  );
}
