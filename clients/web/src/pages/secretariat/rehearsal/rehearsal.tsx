import { useEffect } from "react";
import {
  SecretariatStartRehearsalDocument,
  SecretariatStopRehearsalDocument,
  SecretariatRehearsalDocument,
} from "../../../api/generated/secretariat.js";
import type { RehearsalFieldsFragment } from "../../../api/generated/types.js";
import { enumLabel, useAction } from "../../../parts/forms/action.js";
import { number } from "../../../messages/formats.js";
import { language, t } from "../../../messages/messages.js";
import { Problem } from "../../../parts/problem.js";
import { pathIn, signInLink } from "../../../parts/routes.js";
import { useQuery } from "../../../parts/requests/use-query.js";

/** A small, fast conference that people can watch. */
const SIZE = { delegationCount: 24, agendaItemsPerRoundTable: 2, speed: 10 };

/**
 * Starts and stops a simulated conference. Its delegations are invented, and the public API is used for everything.
 * People can watch it and take part.
 */
export function Rehearsal() {
  const [{ data }, refetch] = useQuery({ query: SecretariatRehearsalDocument, requestPolicy: "cache-and-network" });
  const start = useAction(SecretariatStartRehearsalDocument);
  const stop = useAction(SecretariatStopRehearsalDocument);
  const rehearsal = data?.rehearsal;
  const isRunning = rehearsal?.state === "RUNNING";
  // The progress has no events, and the simulated conference does not admit the person who has started it.
  useEffect(() => {
    if (!isRunning) return;
    const timer = setInterval(() => refetch({ requestPolicy: "network-only" }), 2_000);
    return () => clearInterval(timer);
  }, [isRunning, refetch]);
  const begin = async (): Promise<void> => {
    await start.run({ input: { ...SIZE, seed: Math.floor(Math.random() * 1_000_000) } });
    refetch({ requestPolicy: "network-only" });
  };
  const problem = start.problem ?? stop.problem;
  return (
    <>
      <h1>{t("rehearsal.title")}</h1>
      <p>{t("rehearsal.words")}</p>
      {rehearsal && <Progress rehearsal={rehearsal} />}
      {isRunning ? (
        <button
          type="button"
          className="button"
          disabled={stop.isBusy}
          onClick={() => void stop.run({ input: { rehearsalId: rehearsal.id } })}
        >
          {t("rehearsal.stop")}
        </button>
      ) : (
        <button type="button" className="button is-main" disabled={start.isBusy} onClick={() => void begin()}>
          {t("rehearsal.start", { delegations: SIZE.delegationCount })}
        </button>
      )}
      <Problem message={problem} />
    </>
  );
}

/** The roles of a simulated conference that work on its secretariat page, with the page that they open. */
const SECRETARIAT = "Secretariat";
const PAGES: Readonly<Record<string, string>> = { [SECRETARIAT]: "", "Credentials officer": "/delegations" };

function Progress({ rehearsal }: { readonly rehearsal: RehearsalFieldsFragment }) {
  const { conference, access } = rehearsal;
  // Only its participants can see a conference, so each link signs in to it. Each tab has its own sign-in.
  const link = (role: string, accessCode: string): string => {
    const page = PAGES[role];
    const path = conference && page !== undefined ? `/conference/${conference.id}${page}` : "/";
    return signInLink(accessCode, pathIn(language(), path));
  };
  const secretariat = access.find(({ role }) => role === SECRETARIAT);
  return (
    <>
      <p role="status">
        <span className="state-mark">{enumLabel("rehearsalState", rehearsal.state)}</span>{" "}
        {t("rehearsal.progress", { actions: rehearsal.mutationCount, errors: rehearsal.errorCount })}
      </p>
      <progress max={1} value={rehearsal.progress} aria-label={t("rehearsal.share")} />
      <p className="quiet" lang="en">
        {rehearsal.message}
      </p>
      {conference && secretariat && (
        <a
          className="button"
          href={link(SECRETARIAT, secretariat.accessCode)}
          target="_blank"
          rel="noopener noreferrer"
        >
          {t("rehearsal.watch")}
        </a>
      )}
      <details>
        <summary>{t("rehearsal.codes", { count: number(access.length) })}</summary>
        <dl className="codes">
          {access.map(({ role, accessCode }) => (
            <div key={accessCode}>
              <dt lang="en">{role}</dt>
              <dd>
                <a href={link(role, accessCode)} target="_blank" rel="noopener noreferrer">
                  <code dir="ltr">{accessCode}</code>
                </a>
              </dd>
            </div>
          ))}
        </dl>
      </details>
    </>
  );
}
