import { Field, ID, InputType, Int } from "type-graphql";
import { TranslationInput } from "../../platform/graphql/translations.js";
import { MAX_THEMES } from "../../domain/conference/checks/consultation.rules.js";

@InputType({ description: "A theme with the bureaus that mentioned it." })
export class ThemeInput {
  @Field(() => String, {
    description:
      "The title, up to 300 characters. Once published, everybody sees it, so it must not identify a bureau.",
  })
  title!: string;

  @Field(() => [TranslationInput], { nullable: true, description: "The title in other languages." })
  titleTranslations?: TranslationInput[] | null;

  @Field(() => [ID], {
    description: "The delegations of the bureaus that mentioned the theme. They must have submitted an answer.",
  })
  delegationIds!: string[];
}

@InputType({ description: "Input for filing the themes of a consultation." })
export class FileThemesInput {
  @Field(() => ID, { description: "The consultation. It must be CLOSED." })
  consultationId!: string;

  @Field(() => Int, {
    description:
      "`Consultation.version` as the user has seen it. If it has changed since, the mutation returns `StaleVersion`.",
  })
  expectedVersion!: number;

  @Field(() => [ThemeInput], {
    description: `All themes in their order, at most ${MAX_THEMES}. They replace the earlier ones.`,
  })
  themes!: ThemeInput[];
}
