import "./regions.css";

interface TextsToDecideProps {
  readonly heading: string;
  /** `from` names the region that has adopted it. */
  readonly texts: readonly { readonly id: string; readonly title: string; readonly from?: string }[];
  readonly onChoose: (id: string) => void;
}

/** The texts that wait below the priorities of the regions. */
export function TextsToDecide({ heading, texts, onChoose }: TextsToDecideProps) {
  if (texts.length === 0) return null;
  return (
    <section className="regions-texts">
      <h2>{heading}</h2>
      <ul>
        {texts.map(({ id, title, from }) => (
          <li key={id}>
            <button type="button" onClick={() => onChoose(id)}>
              {from && <bdi className="small quiet">{from}</bdi>} <strong dir="auto">{title}</strong>
            </button>
          </li>
        ))}
      </ul>
    </section>
  );
}
