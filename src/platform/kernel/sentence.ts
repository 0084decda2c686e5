/** A sentence for people, or a part of one, in all working languages. */
export type Sentence = Readonly<Record<Language, string>>;

/**
 * Declares a sentence with values, which stand in it as `{name}`. The type checker refuses a language whose names differ from the
 * English ones.
 */
export function withValues<const Template extends Sentence>(
  template: Template & SameNames<Template>,
): (values: Readonly<Record<Names<Template["en"]>, Value>>) => Sentence {
  return (values: Readonly<Record<string, Value>>) =>
    inEachLanguage((language) =>
      template[language].replace(/\{(\w+)\}/g, (_, name: string) => written(values[name]!, language)),
    );
}

/** Lists texts as `a, b or c`. */
export function oneOf(texts: readonly string[]): Sentence {
  return inEachLanguage((language) => {
    const items = texts.map((text) => written(text, language));
    const last = items.pop() ?? "";
    return items.length === 0 ? last : `${items.join(language === "ar" ? "، " : ", ")} ${OR[language]} ${last}`;
  });
}

const OR: Sentence = { en: "or", fr: "ou", es: "o", ar: "أو" };

type Language = "ar" | "en" | "fr" | "es";
type Value = string | number | Sentence;
type Names<Text> = Text extends `${string}{${infer Name}}${infer Rest}` ? Name | Names<Rest> : never;
type SameNames<Template extends Sentence> = {
  [Tag in Language]: [Names<Template[Tag]>, Names<Template["en"]>] extends [Names<Template["en"]>, Names<Template[Tag]>]
    ? unknown
    : never;
};

function inEachLanguage(write: (language: Language) => string): Sentence {
  return { ar: write("ar"), en: write("en"), fr: write("fr"), es: write("es") };
}

/**
 * A value that may run in the other direction is isolated (U+2068, U+2069), so that it does not change the order of the sentence.
 * Never in English, which programs and terminals read.
 */
function written(value: Value, language: Language): string {
  if (typeof value === "object") return value[language];
  const text = String(value);
  const isIsolated = language === "ar" || (language !== "en" && /[^ -~]/.test(text));
  return isIsolated ? `\u2068${text}\u2069` : text;
}
