import { useState } from "react";
import { Link } from "wouter";
import {
  SecretariatSetMachineTranslationDocument,
  SecretariatTranslationDocument,
} from "../../../api/generated/translation-desk.js";
import { locale, t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/forms/action.js";
import { Confirmation } from "../../../parts/forms/confirmation.js";
import { Loading } from "../../../parts/frame/loading.js";
import { Problem } from "../../../parts/problem.js";
import { usePolledQuery } from "../../../parts/requests/use-polled-query.js";
import { type Conference, Translators } from "./translators.js";

/** The state of the engine has no events. */
const RELOAD_SECONDS = 5;

/** The secretariat opens the desks, assigns translators, and turns machine translation on or off. */
export function Translation({ id }: { readonly id: string }) {
  const { data, error, reload } = usePolledQuery(
    SecretariatTranslationDocument,
    { id, locale: locale() },
    RELOAD_SECONDS,
  );
  const conference = data?.conference;
  const roundTables = conference?.roundTables.filter(({ state }) => state !== "CLOSED" && state !== "CANCELLED") ?? [];
  return (
    <>
      <h1>{t("desk.translation")}</h1>
      <p>{t("translators.words")}</p>
      {!conference && <Loading error={error} retry={reload} />}
      {roundTables.length > 0 && (
        <section className="panel desk-part" aria-labelledby="desks">
          <h2 id="desks">{t("translators.desks")}</h2>
          <p className="row-of-buttons">
            {roundTables.map((one) => (
              <Link key={one.id} className="button is-small" href={`/desk/${one.id}`} dir="auto">
                {one.title}
              </Link>
            ))}
          </p>
        </section>
      )}
      {conference && <Translators conference={{ ...conference, roundTables }} onAdded={reload} />}
      {conference && <Machine conference={conference} />}
    </>
  );
}

function Machine({ conference }: { readonly conference: Conference }) {
  const { isOn, destination, problem, waitingCount } = conference.machineTranslation;
  const set = useAction(SecretariatSetMachineTranslationDocument);
  /** The address that the user is reading. */
  const [asked, setAsked] = useState<string | null>(null);
  const turn = async (to: string | null): Promise<void> => {
    if ((await set.run({ input: { conferenceId: conference.id, destination: to } }))?.kind === "done") setAsked(null);
  };
  return (
    <section className="panel desk-part" aria-labelledby="machine">
      <h2 id="machine">{t("machine.title")}</h2>
      <p role="status">
        {destination === null ? t("machine.none") : t(isOn ? "machine.on" : "machine.off", { destination })}{" "}
        {isOn && Boolean(waitingCount) && t("queue.waiting", { count: waitingCount! })}
      </p>
      {problem && <p className="notice is-warning">{t(`machine.problem.${problem}`)}</p>}
      {destination !== null && asked === null && (
        <p>
          <button
            type="button"
            className="button"
            disabled={set.isBusy}
            onClick={() => (isOn ? void turn(null) : setAsked(destination))}
          >
            {isOn ? t("machine.turnOff") : `${t("machine.turnOn")} …`}
          </button>
        </p>
      )}
      {asked === null ? (
        <Problem message={set.problem} />
      ) : (
        <Confirmation
          label={t("machine.turnOn")}
          action={set}
          onCancel={() => setAsked(null)}
          onConfirm={() => void turn(asked)}
        >
          {t("machine.consent", { destination: asked })} {asked.startsWith("http:") && t("machine.unencrypted")}
        </Confirmation>
      )}
    </section>
  );
}
