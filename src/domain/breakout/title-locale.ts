import { Arg } from "type-graphql";
import { Locale } from "../../platform/graphql/locale.js";

/** The argument of a field whose text can be written in several languages. */
export const titleLocale = Arg("locale", () => Locale, {
  nullable: true,
  description: "The language; the first one in which the text was written if omitted.",
}) as ParameterDecorator;
