import { Field, ID, InputType } from "type-graphql";
import { TranslationInput } from "../../../platform/graphql/translations.js";

const CODE = "2 to 40 letters, digits and underscores, starting with a letter.";

@InputType({ description: "Input for creating a region." })
export class CreateRegionInput {
  @Field(() => ID, { description: "The conference. It can have 50 regions." })
  conferenceId!: string;

  @Field(() => String, { description: "The name, up to 100 characters. It is shown where a translation is missing." })
  name!: string;

  @Field(() => [TranslationInput], { nullable: true, description: "The name in other languages." })
  nameTranslations?: TranslationInput[] | null;

  @Field(() => String, { nullable: true, description: `The code: ${CODE} By default it is derived from the name.` })
  code?: string | null;
}

@InputType({ description: "Input for changing a region. A field that is omitted keeps its value." })
export class ChangeRegionInput {
  @Field(() => ID, { description: "The region." })
  regionId!: string;

  @Field(() => String, {
    nullable: true,
    description:
      "The name in English or, if that is no working language, in the first one. Up to 100 characters. Languages that had the same name follow.",
  })
  name?: string | null;

  @Field(() => [TranslationInput], { nullable: true, description: "New names in these languages. The others stay." })
  nameTranslations?: TranslationInput[] | null;

  @Field(() => String, { nullable: true, description: `The code: ${CODE}` })
  code?: string | null;
}

@InputType({ description: "Input for removing a region." })
export class RemoveRegionInput {
  @Field(() => ID, { description: "The region. No delegation, round table or closed consultation may belong to it." })
  regionId!: string;
}
