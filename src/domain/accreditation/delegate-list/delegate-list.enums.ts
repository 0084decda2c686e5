import { registerEnumType } from "type-graphql";

export enum ColumnContent {
  DELEGATION = "DELEGATION",
  NAME = "NAME",
  FIRST_NAME = "FIRST_NAME",
  LAST_NAME = "LAST_NAME",
  FUNCTION = "FUNCTION",
  EMAIL = "EMAIL",
  LANGUAGE = "LANGUAGE",
  OTHER = "OTHER",
}
registerEnumType(ColumnContent, {
  name: "DelegateListColumnContent",
  description: "What a column of a list of delegates contains.",
  valuesConfig: {
    DELEGATION: { description: "The country or the observer organisation." },
    NAME: { description: "The name of the person." },
    FIRST_NAME: { description: "The first name, if the family name has its own column." },
    LAST_NAME: { description: "The family name, if the first name has its own column." },
    FUNCTION: { description: "The function in the delegation." },
    EMAIL: { description: "The person's own e-mail address." },
    LANGUAGE: { description: "The language of mails to the person." },
    OTHER: { description: "Something that is not needed." },
  },
});
