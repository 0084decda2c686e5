import { Field, ObjectType } from "type-graphql";
import { Node } from "../../../platform/graphql/node.js";
import { guard, inherited } from "../../../platform/graphql/policy.js";
import { AgendaItem } from "../../round-table/agenda-item.entity.js";
import type { RoundTable } from "../../round-table/round-table.entity.js";
import type { Wording } from "../wording.js";

@guard(inherited)
@ObjectType({
  description:
    "What happened at a round table, in one language. The server writes it from the stored data. Everybody admitted reads the same text, so it contains only decisions that were declared.",
})
export class SummaryRecord {
  roundTable!: RoundTable;
  wording!: Wording;
}

@guard(inherited)
@ObjectType({ description: "A section of the summary record." })
export class SummarySection {
  record!: SummaryRecord;

  @Field(() => String, { description: "The heading." })
  title!: string;

  @Field(() => AgendaItem, { nullable: true, description: "The agenda item; null for the first section." })
  agendaItem!: AgendaItem | null;
}

@guard(inherited)
@ObjectType({ description: "A generated sentence of the summary record. Nobody can edit it." })
export class SummarySentence {
  @Field(() => String, {
    description: "Plain text. Names that run in the other direction stand between Unicode isolates (U+2066 to U+2069).",
  })
  text!: string;

  @Field(() => Node, { description: "The object from which the sentence was written, for example a ballot." })
  source!: { readonly id: string };
}
