import "./comparison.css";
import { useState } from "react";
import { t } from "../../messages/messages.js";
import { Icon } from "../../parts/icon.js";
import { LimitedInput } from "../../parts/forms/limited-field.js";
import { Loading } from "../../parts/frame/loading.js";
import { nameOf } from "../../parts/names.js";
import { regionNames } from "../../parts/text/regions-of.js";
import type { DraftField } from "../../parts/forms/use-draft.js";
import { useRoundTable } from "../chair/round-table-context.js";
import { useFormattedPaste } from "../pasting/use-formatted-paste.js";
import { Marked, ParagraphRows } from "./comparison-rows.js";
import type { Source } from "./merge.js";
import { titleIn, useMergePlan } from "./use-merge-plan.js";
import { isMergeable, type Pair, useTwins } from "./use-twins.js";

/** Two texts side by side, and what their merge would make of them. Only the chair's laptop shows it. */
export function Comparison({ pair }: { readonly pair: Pair }) {
  const { item, goTo } = useRoundTable();
  const { sources, plan, title, failure, toggle } = useMergePlan(pair);
  const { twinsOf } = useTwins(item);
  const areTwins = twinsOf(pair[0]).some(({ id }) => id === pair[1]);
  const names = sources?.map(nameOfSource) ?? [];
  const titles = plan ? plan.sources.map((source) => titleIn(source, plan.locale)) : [];
  return (
    <section className="comparison" aria-labelledby="comparison-title">
      <header className="lead">
        <h1 id="comparison-title">{t(areTwins ? "twins.title" : "twins.anyTitle")}</h1>
        <OtherText pair={pair} />
      </header>
      {!sources && <Loading {...failure} />}
      {sources && !plan && <Untranslated sources={sources} />}
      {sources && plan && (
        <table>
          <thead>
            <tr>
              <td />
              {sources.map((source, index) => (
                <th key={source.id} scope="col">
                  <bdi>{names[index]}</bdi> <TextSymbol source={source} />
                </th>
              ))}
              <th scope="col" className="is-merged">
                {t("twins.merged")}
                <span className="comparison-note">
                  {t("twins.wordsOf", { name: names[0]! })}
                  <button
                    type="button"
                    className="button is-small is-plain"
                    onClick={() => goTo({ compared: [pair[1], pair[0]] }, { replace: true })}
                  >
                    {t("twins.swap")}
                  </button>
                </span>
              </th>
            </tr>
          </thead>
          <tbody>
            <tr>
              <th scope="row" className="small quiet">
                {t("translate.title")}
              </th>
              {([0, 1] as const).map((side) => (
                <td key={side}>
                  <Marked wordings={[titles[0]!, titles[1]!]} side={side} locale={plan.locale} />
                </td>
              ))}
              <td className="is-merged">
                <MergedTitle key={pair.join()} title={title} />
              </td>
            </tr>
            <ParagraphRows plan={plan} secondName={names[1]!} onToggle={toggle} />
          </tbody>
        </table>
      )}
    </section>
  );
}

const nameOfSource = ({ originRegions, proposedBy }: Source): string =>
  regionNames(originRegions) || nameOf(proposedBy);

const TextSymbol = ({ source }: { readonly source: Source }) => (
  <span className="comparison-note">
    <bdi dir="ltr">{source.symbol}</bdi>
  </span>
);

function OtherText({ pair: [firstId, secondId] }: { readonly pair: Pair }) {
  const { item, goTo } = useRoundTable();
  const others = item!.recommendations.filter((text) => isMergeable(text) && text.id !== firstId);
  if (others.length < 2) return null;
  return (
    <label className="comparison-choice">
      {t("twins.compareWith")}
      <select
        value={secondId}
        onChange={({ target }) => goTo({ compared: [firstId, target.value] }, { replace: true })}
      >
        {others.map(({ id, title, symbol }) => (
          <option key={id} value={id}>
            {title} ({symbol.slice(symbol.lastIndexOf("/") + 1)})
          </option>
        ))}
      </select>
    </label>
  );
}

/** Each text in its original language. */
function Untranslated({ sources }: { readonly sources: readonly Source[] }) {
  return (
    <>
      <p className="notice is-warning">{t("merge.noLanguage")}</p>
      <div className="comparison-originals">
        {sources.map((source) => {
          const { title, originalLocale, paragraphs } = source.currentVersion;
          return (
            <article key={source.id}>
              <h2>
                <bdi>{nameOfSource(source)}</bdi> <TextSymbol source={source} />
              </h2>
              <div lang={originalLocale.toLowerCase()} dir="auto">
                <h3>{title}</h3>
                {paragraphs.map(({ paragraphId, texts }) => (
                  <p key={paragraphId}>{texts.find(({ locale }) => locale === originalLocale)?.text}</p>
                ))}
              </div>
            </article>
          );
        })}
      </div>
    </>
  );
}

function MergedTitle({ title }: { readonly title: DraftField }) {
  const [isEditing, setEditing] = useState(title.text !== title.present);
  const paste = useFormattedPaste(title.text, title.write);
  if (isEditing)
    return (
      <>
        <LimitedInput
          name={title.name}
          aria-label={t("translate.title")}
          limit={300}
          autoComplete="off"
          dir="auto"
          {...paste.props}
        />
        {paste.note}
      </>
    );
  const edit = (): void => {
    setEditing(true);
    requestAnimationFrame(() => document.getElementsByName(title.name)[0]?.focus());
  };
  return (
    <p className="comparison-title">
      <bdi>{title.text}</bdi>
      <button type="button" className="button is-small is-plain" aria-label={t("twins.changeTitle")} onClick={edit}>
        <Icon name="pen" />
      </button>
    </p>
  );
}
