import { type FormEvent, type ReactNode, useId, useRef, useState } from "react";
import { JoinAsk, JoinInvitation } from "../../api/generated/join.js";
import type { JoinInvitationQuery } from "../../api/generated/types.js";
import { newSecret } from "../../api/idempotency-key.js";
import { send } from "../../api/session.js";
import { locale, t, loadRefusals } from "../../messages/messages.js";
import { errorMessage } from "../../parts/forms/action.js";
import { useTimes } from "../../parts/app-context.js";
import { LimitedInput } from "../../parts/forms/limited-field.js";
import { Problem } from "../../parts/problem.js";
import { CodeForm } from "./code-form.js";
import { type OwnRequest, remember } from "./own-requests.js";
import { inputOf, RepresentedFields, type Typed } from "./represented-fields.js";
import { useAnswer } from "./use-answer.js";

/** In milliseconds. Only the reason of a refusal tells a newcomer what to do. */
const WAIT_FOR_REASON = 10_000;

interface AskFormProps {
  readonly code: string;
  /** The request that this one replaces. */
  readonly earlier: OwnRequest | undefined;
  readonly typed: Typed;
  readonly onType: (typed: Typed) => void;
  readonly onInvited: (conferenceId: string) => void;
  readonly onAsked: (request: OwnRequest) => void;
  readonly children: ReactNode;
}

type Invitation = Extract<JoinInvitationQuery["joiningInvitation"], { title: string }>;

/** Shows what a joining code invites to, and asks for a country and a name. */
export function AskForm(props: AskFormProps) {
  const { code, earlier, onInvited, onAsked, children } = props;
  const times = useTimes();
  const { value, hasFailed } = useAnswer(
    async () => {
      const { joiningInvitation } = await send(JoinInvitation, { code, locale: locale() });
      if ("conferenceId" in joiningInvitation) onInvited(joiningInvitation.conferenceId);
      else await loadRefusals(WAIT_FOR_REASON);
      return joiningInvitation;
    },
    (answer) => "reason" in answer && answer.reason !== "JOINING_CODE_UNKNOWN",
  );
  if (!value) return <p role="status">{t(hasFailed ? "join.offline" : "page.loading")}</p>;
  if ("title" in value) return <Fields {...props} invitation={value} />;
  const problem = errorMessage("JOINING_REFUSED", value, times);
  if (!earlier)
    return (
      <>
        {children}
        <CodeForm tried={code} problem={problem} />
      </>
    );
  return (
    <>
      <Problem message={problem} />
      <button type="button" className="button" onClick={() => onAsked(earlier)}>
        {t("join.keep")}
      </button>
    </>
  );
}

function Fields({ invitation, earlier, typed, onType, onAsked, children }: AskFormProps & { invitation: Invitation }) {
  const { ask, isBusy, problem } = useAsking(invitation, earlier, onAsked);
  const id = useId();
  const name = useRef<HTMLInputElement>(null);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (!isBusy) void ask(typed);
  };
  return (
    <form onSubmit={submit}>
      {children}
      <div>
        <p className="quiet">{t("join.joining")}</p>
        <h1 dir="auto">{invitation.title}</h1>
      </div>
      <RepresentedFields
        countries={invitation.countries}
        typed={typed}
        onType={onType}
        onPicked={() => typed.name === "" && name.current?.focus()}
      />
      <div className="join-field">
        <label htmlFor={`${id}-name`}>{t("join.name")}</label>
        <LimitedInput
          id={`${id}-name`}
          fieldRef={name}
          limit={200}
          required
          dir="auto"
          autoComplete="name"
          enterKeyHint="go"
          value={typed.name}
          onChange={({ target }) => onType({ ...typed, name: target.value })}
          aria-describedby={`${id}-hint`}
        />
        <p id={`${id}-hint`} className="small quiet">
          {t("join.nameHint")}
        </p>
      </div>
      <Problem message={problem} />
      <div className="join-bottom">
        <p className="small quiet">{t("join.noAccount")}</p>
        <button type="submit" className="button is-main is-wide" data-busy={isBusy || undefined}>
          {t("join.ask")}
        </button>
      </div>
    </form>
  );
}

/** All attempts have one secret, so a lost response makes no second request. */
function useAsking(
  { longCode: code, conferenceId }: Invitation,
  earlier: OwnRequest | undefined,
  onAsked: (request: OwnRequest) => void,
) {
  const times = useTimes();
  const [request] = useState(() => ({ code, conferenceId, secret: earlier?.secret ?? newSecret() }));
  const [isBusy, setBusy] = useState(false);
  const [problem, setProblem] = useState<string | null>(null);
  const ask = async (typed: Typed): Promise<void> => {
    if (typed.name.trim() === "") return setProblem(t("join.nameMissing"));
    setBusy(true);
    setProblem(null);
    remember(request);
    const response = await send(JoinAsk, {
      input: { code, secret: request.secret, ...inputOf(typed) },
      locale: locale(),
    }).catch(() => null);
    const result = response?.askToJoin;
    if (result && "code" in result) await loadRefusals(WAIT_FOR_REASON);
    setBusy(false);
    if (!result) setProblem(t("join.notSent"));
    else if ("joinRequest" in result) onAsked(request);
    else setProblem(errorMessage(result.code, result, times, result.message));
  };
  return { ask, isBusy, problem };
}
