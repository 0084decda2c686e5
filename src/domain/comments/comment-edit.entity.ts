import { Check, Column, Entity, ForeignKey, PrimaryColumn, Unique } from "typeorm";
import { Comment } from "./comment.entity.js";

/** A later wording of a comment. Rows never change, so the audit trail proves each wording. */
@Entity("comment_edit")
@Unique(["commentId", "number"])
@Check("comment_edit_body_length", "length(body) BETWEEN 1 AND 5000")
export class CommentEdit {
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @ForeignKey(() => Comment)
  @Column({ type: "uuid" })
  commentId!: string;

  /** Starts at 1 for each comment. The highest number has the current wording. */
  @Column({ type: "integer" })
  number!: number;

  @Column({ type: "text" })
  body!: string;

  @Column({ type: "timestamptz" })
  editedAt!: Date;
}
