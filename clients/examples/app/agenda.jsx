import { useState } from "preact/compat";
import { mutate, newKey, useSubmit } from "./actions.js";
import postComment from "./post-comment.graphql?raw";

export function Agenda({ session, items }) {
  // Kept here, so that typed words also survive when the chair moves a text to another item.
  const [drafts, setDrafts] = useState({});
  return (
    <section id="agenda">
      <h2>Agenda</h2>
      {items.map((item, index) => (
        <section key={item.id}>
          <h3>
            {index + 1}. <bdi>{item.title}</bdi> <State value={item.state} />
          </h3>
          {item.recommendations.map((text) => (
            <Text
              key={text.id}
              session={session}
              text={text}
              draft={drafts[text.id]}
              setDraft={(draft) => setDrafts((all) => ({ ...all, [text.id]: draft }))}
            />
          ))}
        </section>
      ))}
    </section>
  );
}

export const State = ({ value }) => <small data-state={value}>{value.toLowerCase().replaceAll("_", " ")}</small>;

export const counts = (tally) => `${tally.for} for, ${tally.against} against, ${tally.abstain} abstaining`;

export const Paragraphs = ({ paragraphs }) =>
  paragraphs.map(({ paragraphId, label, text }) => (
    <p key={paragraphId} dir="auto">
      {label} {text}
    </p>
  ));

function Decision({ outcome, tally }) {
  // A secret ballot may withhold its tally, and a consensus has only zeros.
  const hasCounts = tally && tally.for + tally.against + tally.abstain > 0;
  return (
    <p>
      <b>Result:</b> <State value={outcome} /> {hasCounts && counts(tally)}
    </p>
  );
}

function Text({ session, text, draft, setDraft }) {
  const { nodes, totalCount } = text.comments;
  const { onSubmit, isBusy, message } = useSubmit(async () => {
    await mutate(session, postComment, { recommendationId: text.id, ...draft });
    setDraft(undefined);
  });
  // The key changes only with the words, so posting them again after a lost response makes no second comment.
  const type = ({ target }) => setDraft({ body: target.value, idempotencyKey: newKey() });
  return (
    <article className="card">
      <h4>
        {text.symbol}: <bdi>{text.title}</bdi> <State value={text.state} />
      </h4>
      {text.decision && <Decision {...text.decision} />}
      <Paragraphs paragraphs={text.currentVersion.paragraphs} />
      <h5>Comments ({nodes.length < totalCount ? `the last ${nodes.length} of ${totalCount}` : totalCount})</h5>
      <ul>
        {nodes.map(({ id, author, body }) => (
          <li key={id}>
            <b>{author.displayName}</b>
            <p dir="auto">{body ?? <i>Withdrawn</i>}</p>
          </li>
        ))}
      </ul>
      <form onSubmit={onSubmit}>
        <label>
          Your comment
          <textarea required dir="auto" readOnly={isBusy} value={draft?.body ?? ""} onChange={type} />
        </label>
        <button disabled={isBusy}>Post</button> <output>{message}</output>
      </form>
    </article>
  );
}
