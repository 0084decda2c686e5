import { Field, ID, InputType, Int, ObjectType } from "type-graphql";
import { domainError, DomainError } from "../../platform/graphql/domain-errors.js";
import { guard, inherited } from "../../platform/graphql/policy.js";
import type { Conflict } from "./writing/merge-edits.rules.js";

@ObjectType({ description: "The title or a paragraph that two people have changed in different ways." })
@guard(inherited)
class WordingConflict implements Conflict {
  @Field(() => ID, { description: "Identifies the conflict in `resolutions`. It changes with `saved`." })
  key!: string;
  @Field(() => Boolean, { description: "Whether this is about the title." })
  isTitle!: boolean;
  @Field(() => String, { description: "The wording from which both started." })
  base!: string;
  @Field(() => String, { nullable: true, description: "The wording that is saved; null if it was deleted." })
  saved!: string | null;
  @Field(() => String, { nullable: true, description: "The wording that was sent; null if it deletes the paragraph." })
  sent!: string | null;
}

@domainError("Somebody else has changed the same paragraphs, or the title, in another way. Nothing was saved.")
export class ConcurrentEdit extends DomainError {
  override code = "CONCURRENT_EDIT";
  override message =
    "Somebody else has changed the same paragraphs. Send the edit again with `resolutions` that say which wordings count.";
  @Field(() => Int, { description: "The number of the current version." })
  currentVersion: number;
  @Field(() => [WordingConflict], { description: "The conflicts that are not resolved, in the order of the text." })
  conflicts: readonly Conflict[];
  constructor(currentVersion: number, conflicts: readonly Conflict[]) {
    super();
    this.currentVersion = currentVersion;
    this.conflicts = conflicts;
  }
}

@InputType({ description: "Says which wording counts where two edits conflict." })
export class ConflictResolutionInput {
  @Field(() => ID, { description: "`WordingConflict.key`. A key that names no conflict is ignored." })
  key!: string;

  @Field(() => Boolean, { description: "True if the saved wording stays, false if the sent one replaces it." })
  keepsSaved!: boolean;
}
