import { list } from "../../messages/formats.js";
import { t } from "../../messages/messages.js";
import { nameOf } from "../../parts/names.js";
import type { Seat } from "../chair/round-table-context.js";
import { InLine } from "../translation/translated.js";
import { askedAmong, Bar, turnoutOf, usePollWords } from "./parts.js";
import { countsOf, type StrawPoll } from "./straw-poll-store.js";

/** The bars of a straw poll for the staff, with the delegations behind each, and those that have not answered. */
export function Answers({ poll, seats }: { readonly poll: StrawPoll; readonly seats: readonly Seat[] }) {
  const asked = askedAmong(seats, poll);
  const { options } = usePollWords(poll);
  const counts = countsOf(poll);
  const namesOf = (option: number | undefined): string =>
    list(asked.flatMap(({ delegation }) => (poll.answers.get(delegation.id) === option ? [nameOf(delegation)] : [])));
  const missing = namesOf(undefined);
  return (
    <>
      <p className="small quiet">{turnoutOf(poll, seats)}</p>
      <ul className="straw-options straw-named">
        {options.map((label, index) => (
          <li key={index}>
            <Bar count={counts[index]!} total={poll.isOpen ? asked.length : poll.answers.size}>
              <InLine words={label} />
            </Bar>
            <p className="small quiet">{namesOf(index + 1)}</p>
          </li>
        ))}
      </ul>
      {poll.isOpen && missing && <p className="small straw-missing">{t("strawPoll.missing", { names: missing })}</p>}
    </>
  );
}
