import "./start-page.css";
import type { CSSProperties } from "react";
import { language, t } from "../../messages/messages.js";
import { Mark } from "../../parts/ballot/mark.js";
import { Icon } from "../../parts/icon.js";
import { VisitorStrip } from "../../parts/frame/strip.js";
import { AccessCodeForm, type AccessCodeFormProps } from "../sign-in/access-code-form.js";
import { useSingleSignOn } from "../sign-in/sign-in.js";
import { ROLES, useEntrance } from "./use-entrance.js";

const PICTURES = {
  facilitator: "M4.5 16V5h15v11zM2 19.5h20",
  delegate: "M6.5 2.5h11v19h-11zM11 18h2",
  secretariat: "M5.5 3h9l4 4v14h-13zM9 12h6M9 16h6",
  hall: "M2.5 4h19v12.5h-19zM12 16.5V20M8 20.5h8",
} as const;

/** The marks of the picture, as `demo.example` counts them. */
const VOTES = [
  ...Array<"FOR">(26).fill("FOR"),
  ...Array<"AGAINST">(3).fill("AGAINST"),
  ...Array<"ABSTAIN">(5).fill("ABSTAIN"),
  "none",
] as const;

/** The first page of a server with demo data. */
export default function StartPage(form: Omit<AccessCodeFormProps, "isNextStep">) {
  const { enter, state } = useEntrance(form.session);
  const singleSignOn = useSingleSignOn(form.session);
  return (
    <>
      <VisitorStrip>{t("demo.tag")}</VisitorStrip>
      <main className="start" data-state={state}>
        <section className="start-welcome">
          <div>
            <h1>{t("demo.headline")}</h1>
            <p className="start-lead">{t("demo.lead")}</p>
            <button type="button" className="button is-main" onClick={() => enter("watch")}>
              <svg className="icon" viewBox="0 0 24 24" aria-hidden="true">
                <path d="M7 4.5v15L19.5 12z" fill="currentColor" />
              </svg>
              {t("demo.role.watch")}
            </button>
            <p className={state === "failed" ? "problem" : "start-note"} role="status">
              {t(state === "failed" ? "demo.failed" : state === "waiting" ? "demo.beginning" : "demo.simulated")}
            </p>
          </div>
          <ExampleResult />
        </section>
        <section aria-labelledby="start-roles">
          <h2 id="start-roles">{t("demo.roles")}</h2>
          <ul className="start-roles">
            {ROLES.map((role) => (
              <li key={role}>
                <button type="button" onClick={() => enter(role)}>
                  <svg className="icon" viewBox="0 0 24 24" aria-hidden="true">
                    <path d={PICTURES[role]} />
                  </svg>
                  <b>{t(`demo.role.${role}`)}</b>
                  <Icon name="forward" />
                  <span>{t(`demo.about.${role}`)}</span>
                </button>
              </li>
            ))}
          </ul>
        </section>
        <div className="start-ways">
          <AccessCodeForm {...form} isNextStep={false} />
          {singleSignOn}
          <a href={`/${language()}/start#code=demo-admin`}>{t("demo.startOwn")}</a>
          <a href="/graphql#role=live">{t("demo.playground")}</a>
        </div>
      </main>
    </>
  );
}

function ExampleResult() {
  return (
    <div className="start-ring" role="img" aria-label={t("demo.example")}>
      {VOTES.map((kind, index) => (
        <i key={index} style={{ "--at": index } as CSSProperties}>
          <Mark kind={kind} />
        </i>
      ))}
      <p>
        {t("demo.exampleSubject")}
        <b>{t("demo.exampleOutcome")}</b>
        {t("demo.exampleTally")}
      </p>
    </div>
  );
}
