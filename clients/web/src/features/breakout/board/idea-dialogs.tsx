import { useId, useState } from "react";
import { BreakoutWithdrawIdeaDocument } from "../../../api/generated/breakout.js";
import { t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/forms/action.js";
import { Dialog } from "../../../parts/forms/dialog.js";
import { nameOf } from "../../../parts/names.js";
import { Problem } from "../../../parts/problem.js";
import { useDraft } from "../../../parts/forms/use-draft.js";
import { AbsentNotice } from "../../chair/absent-notice.js";
import { useRoundTable } from "../../chair/round-table-context.js";
import { useBoard } from "./board-context.js";
import type { Idea } from "../state/breakout-state.js";
import { usePostIdea } from "../state/use-post-idea.js";
import { type Closable, FormDialog } from "../../../parts/forms/form-dialog.js";
import { EditIdea, IdeaFields, useIdeaDraft } from "../participation/idea-form.js";
import { IdeaText } from "../participation/idea-parts.js";
import { Participation } from "../participation/participation.js";

/** Enters an idea for a delegation that has said it aloud. */
export function AloudDialog({ onClose }: Closable) {
  const { breakout, placed } = useBoard();
  const { roundTable, seats } = useRoundTable();
  const { speaker } = roundTable;
  const id = useId();
  const post = usePostIdea(breakout);
  const draft = useIdeaDraft(`idea said in ${breakout.id}`);
  const delegation = useDraft(`delegation of idea said in ${breakout.id}`);
  /** A delegation that was left without words belongs to no idea. */
  const [leftKey] = useState(draft.length === 0 ? delegation.key : null);
  const chosenId = delegation.key === leftKey ? "" : delegation.text;
  // The speaker can change while the user types, so the first letter fixes the delegation.
  const delegationId = chosenId || (speaker?.delegation.id ?? "");
  const send = async (): Promise<boolean> => {
    const ideaId = await post.send({ delegationId, ...draft.input, idempotencyKey: `${draft.key} ${delegation.key}` });
    if (ideaId === null) return false;
    placed.add(ideaId);
    delegation.remove();
    onClose();
    return true;
  };
  const actions = (
    <>
      <button type="button" className="button" onClick={onClose}>
        {t("page.cancel")}
      </button>
      <button type="submit" form={id} className="button is-main" aria-disabled={post.isBusy}>
        {t("board.aloud.send")}
      </button>
    </>
  );
  return (
    <Dialog title={t("board.aloud.title")} onClose={onClose} actions={actions}>
      <form id={id} className="idea-form" onSubmit={draft.submit(send)}>
        <DelegationField value={delegationId} onChoose={delegation.write} />
        {post.problem && <AbsentNotice delegation={seats.get(delegationId)?.delegation} />}
        <div className="idea-form" onInput={() => chosenId || delegation.write(delegationId)}>
          <IdeaFields draft={draft} legend={t("board.aloud.idea")} shownAs={t("breakout.form.writtenIn")} />
        </div>
        <Problem message={post.problem} />
      </form>
    </Dialog>
  );
}

export function EditDialog({ idea, onClose }: Closable & { readonly idea: Idea }) {
  const { authorOf, placed } = useBoard();
  const present = { id: idea.delegation!.id, name: authorOf(idea) };
  const [chosenId, choose] = useState(present.id);
  return (
    <Dialog title={t("board.editIdea")} onClose={onClose} actions={null}>
      <EditIdea
        idea={idea}
        delegationId={chosenId === present.id ? null : chosenId}
        onSaved={(id) => id !== idea.id && placed.add(id)}
        onClose={onClose}
      >
        <DelegationField value={chosenId} present={present} onChoose={choose} />
      </EditIdea>
    </Dialog>
  );
}

interface DelegationFieldProps {
  readonly value: string;
  /** The delegation that the idea has. It is offered even if its seat has ended. */
  readonly present?: { readonly id: string; readonly name: string | undefined };
  readonly onChoose: (id: string) => void;
}

function DelegationField({ value, present, onChoose }: DelegationFieldProps) {
  const id = useId();
  const { seats } = useRoundTable().roundTable;
  const members = seats.map(({ delegation }) => delegation).filter(({ kind }) => kind === "MEMBER");
  const first = present ?? { id: "", name: t("form.choose") };
  return (
    <>
      <label htmlFor={id}>{t("board.aloud.delegation")}</label>
      <select id={id} required value={value} onChange={({ target }) => onChoose(target.value)}>
        {!members.some((member) => member.id === first.id) && <option value={first.id}>{first.name}</option>}
        {members.map((member) => (
          <option key={member.id} value={member.id}>
            {nameOf(member)}
          </option>
        ))}
      </select>
    </>
  );
}

export function WithdrawDialog({ idea, onClose }: Closable & { readonly idea: Idea }) {
  const { authorOf } = useBoard();
  const withdraw = useAction(BreakoutWithdrawIdeaDocument);
  return (
    <FormDialog
      title={t("breakout.withdrawNow")}
      label={t("breakout.withdrawNow")}
      action={withdraw}
      onSend={() => withdraw.run({ input: { ideaId: idea.id } })}
      onClose={onClose}
    >
      <div className="idea panel">
        <IdeaText idea={idea} author={authorOf(idea)} />
      </div>
      <p>{t("breakout.withdrawWords")}</p>
    </FormDialog>
  );
}

/** What a phone shows, for a member of staff who also belongs to a delegation at this round table. */
export function TakePartDialog({ name, onClose }: Closable & { readonly name: string }) {
  const { breakout, change, sendAnswer, item } = useBoard();
  const { isOpen } = breakout;
  const { seats } = useRoundTable().roundTable;
  const actions = (
    <button type="button" className="button" onClick={onClose}>
      {t("page.close")}
    </button>
  );
  return (
    <Dialog title={t("board.takePart", { name })} onClose={onClose} actions={actions}>
      <Participation
        participant={{ breakout, change, sendAnswer, item, seats, name, mayPost: isOpen, mayRank: isOpen }}
      />
    </Dialog>
  );
}
