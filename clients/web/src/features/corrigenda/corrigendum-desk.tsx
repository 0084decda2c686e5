import { CorrigendumConfirmDocument, CorrigendumWithdrawDocument } from "../../api/generated/corrigendum-desk.js";
import type { CorrigendumDeskFieldsFragment, Locale } from "../../api/generated/types.js";
import { locale, t } from "../../messages/messages.js";
import { useAction } from "../../parts/forms/action.js";
import { useDialogs } from "../../parts/forms/dialog.js";
import { Problem } from "../../parts/problem.js";
import { AddPersonLink } from "./add-person-link.js";
import { Corrigendum } from "./corrigenda.js";
import { CorrigendumDialog } from "./corrigendum-dialog.js";

interface CorrigendumDeskProps {
  readonly text: CorrigendumDeskFieldsFragment;
  readonly conferenceId: string;
  readonly language?: Locale | undefined;
  /** For a page without events. It is called after each answer to a confirmation or withdrawal. */
  readonly onAnswer?: () => void;
  /** Tells the button from those of other texts on the page. */
  readonly title?: string;
  /** Leaves out the button that proposes a new one. */
  readonly hidesOffer?: boolean;
}

/** What staff can do about an adopted text: propose a corrigendum, and confirm or end the proposed ones. */
export function CorrigendumDesk({ text, language = locale(), title, hidesOffer, ...props }: CorrigendumDeskProps) {
  const openDialog = useDialogs();
  return (
    <>
      {text.proposedCorrigenda.map((one) => (
        <Proposal key={one.id} proposal={one} mayAct={text.mayProposeCorrigendum} {...props} />
      ))}
      {text.mayProposeCorrigendum && !hidesOffer && (
        <p className="corrigendum-offer">
          <button
            type="button"
            className="button is-small"
            onClick={() =>
              openDialog((close) => (
                <CorrigendumDialog
                  textId={text.id}
                  conferenceId={props.conferenceId}
                  language={language}
                  onClose={close}
                />
              ))
            }
          >
            {t("corrigenda.propose")}
            {title && <span className="unseen"> {title}</span>}
          </button>
        </p>
      )}
    </>
  );
}

interface ProposalProps extends Pick<CorrigendumDeskProps, "conferenceId" | "onAnswer"> {
  readonly proposal: CorrigendumDeskFieldsFragment["proposedCorrigenda"][number];
  readonly mayAct: boolean;
}

function Proposal({ proposal, mayAct, conferenceId, onAnswer }: ProposalProps) {
  const confirm = useAction(CorrigendumConfirmDocument);
  const withdraw = useAction(CorrigendumWithdrawDocument);
  const { id: corrigendumId, proposedBy, isOwn, mayConfirm, lacksSecondPerson } = proposal;
  const run = (action: typeof confirm | typeof withdraw) => () =>
    void action.run({ input: { corrigendumId } }).then(onAnswer);
  const state = lacksSecondPerson ? "corrigenda.alone" : mayConfirm ? "corrigenda.yours" : "corrigenda.waiting";
  return (
    <Corrigendum corrigendum={proposal} name={t("corrigenda.proposed")} isWarning>
      <p>{t(state, { name: proposedBy ?? "" })}</p>
      {mayAct && (
        <p className="row-of-buttons">
          {mayConfirm && (
            <button type="button" className="button is-small is-grave" disabled={confirm.isBusy} onClick={run(confirm)}>
              {t("corrigenda.confirm")}
            </button>
          )}
          <button type="button" className="button is-small" disabled={withdraw.isBusy} onClick={run(withdraw)}>
            {t(isOwn ? "corrigenda.withdraw" : "corrigenda.decline")}
          </button>
          {lacksSecondPerson && <AddPersonLink conferenceId={conferenceId} />}
        </p>
      )}
      <Problem message={confirm.problem ?? withdraw.problem} />
    </Corrigendum>
  );
}
