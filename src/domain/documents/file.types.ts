import { ArgsType, Field, ObjectType } from "type-graphql";
import { Locale } from "../../platform/graphql/locale.js";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { formatsOf, pathSegment } from "./available-files.js";
import { FileFormat, FileKind } from "./file.enums.js";

@guard(inherited)
@shareable
@ObjectType({
  description:
    "A file to download. It is written when it is requested, and contains only what the API shows to the same viewer.",
})
export class DocumentFile {
  @Field(() => FileKind, { description: "What the file contains." })
  kind!: FileKind;

  @Field(() => FileFormat, { description: "The format." })
  format!: FileFormat;

  @Field(() => String, {
    description:
      "The address of the file on this server. GET downloads it, with the access token in the header `Authorization`.",
  })
  path!: string;
}

@ArgsType()
export class FilesArgs {
  @Field(() => Locale, { defaultValue: Locale.EN, description: "The language of the files." })
  locale!: Locale;
}

export function filesOf(kinds: readonly FileKind[], id: string, locale: Locale): DocumentFile[] {
  return kinds.flatMap((kind) =>
    formatsOf(kind).map((format) => ({
      kind,
      format,
      path: `/files/${pathSegment(kind)}/${id}/${pathSegment(locale)}.${pathSegment(format)}`,
    })),
  );
}
