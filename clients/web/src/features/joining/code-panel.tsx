import "./joining.css";
import { type ReactNode, useId, useState } from "react";
import { JoiningCloseDocument, JoiningOpenDocument } from "../../api/generated/joining.js";
import { locale, t } from "../../messages/messages.js";
import { useAction } from "../../parts/forms/action.js";
import { Confirmation } from "../../parts/forms/confirmation.js";
import { CopyButton } from "../../parts/forms/copy-button.js";
import { Problem } from "../../parts/problem.js";
import { Qr } from "../../parts/qr-code.js";
import { addressOf } from "./address.js";
import type { JoiningProps } from "./waiting.js";

interface CodePanelProps extends JoiningProps {
  readonly showsQr: boolean;
  /** Stands beside the heading. */
  readonly children?: ReactNode;
}

/** The joining code, and the buttons that close joining, open it and replace the code. */
export function CodePanel({ joining: { conferenceId, terms }, showsQr, children }: CodePanelProps) {
  const open = useAction(JoiningOpenDocument);
  const close = useAction(JoiningCloseDocument);
  const [isReplacing, setReplacing] = useState(false);
  const heading = useId();
  const { link, typed, code, isLocal } = addressOf(terms);
  const reopen = async (replacesCode: boolean): Promise<void> => {
    const input = { conferenceId, replacesCode, idempotencyKey: replacesCode ? open.key() : null };
    if ((await open.run({ input, locale: locale() }))?.kind === "done") setReplacing(false);
  };
  const toggle = (): unknown =>
    terms.isOpen ? close.run({ input: { conferenceId }, locale: locale() }) : reopen(false);
  return (
    <section className="joining-panel" aria-labelledby={heading}>
      <div className="waiting-top">
        <h2 id={heading}>{t(terms.isOpen ? "joining.isOpen" : "joining.isClosed")}</h2>
        {children}
      </div>
      <div className="panel">
        {terms.isOpen && (
          <>
            {showsQr && <Qr text={link} label={t("joining.qr")} />}
            <p className="waiting-top">
              <bdi className="quiet">{typed}</bdi> <CopyButton text={link} label={t("joining.copy")} />
            </p>
            <p className="joining-code">
              <bdi>{code}</bdi>
            </p>
          </>
        )}
        <p className="row-of-buttons">
          <button type="button" className="button" disabled={open.isBusy || close.isBusy} onClick={() => void toggle()}>
            {t(terms.isOpen ? "joining.close" : "joining.open")}
          </button>
          {terms.isOpen && (
            <button type="button" className="button is-plain" onClick={() => setReplacing(true)}>
              {t("joining.newCode")} …
            </button>
          )}
        </p>
      </div>
      {isReplacing ? (
        <Confirmation
          label={t("joining.newCode")}
          action={open}
          onCancel={() => setReplacing(false)}
          onConfirm={() => void reopen(true)}
        >
          {t("joining.newCodeWords")}
        </Confirmation>
      ) : (
        <Problem message={open.problem ?? close.problem} />
      )}
      {terms.isOpen && isLocal && <p className="notice is-warning small">{t("joining.onlyHere")}</p>}
      <p className="small quiet">{t(terms.isOpen ? "joining.closeWords" : "joining.openWords")}</p>
    </section>
  );
}
