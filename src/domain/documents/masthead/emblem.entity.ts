import { Field, Int, ObjectType } from "type-graphql";
import { Column, Entity, ForeignKey, PrimaryColumn } from "typeorm";
import { guard, inherited } from "../../../platform/graphql/policy.js";
import { Conference } from "../../conference/conference.entity.js";

@guard(inherited)
@ObjectType({ description: "The picture in the masthead of the files of a conference." })
@Entity("emblem")
export class Emblem {
  @ForeignKey(() => Conference)
  @PrimaryColumn({ type: "uuid" })
  conferenceId!: string;

  @Field(() => Int, { description: "The width in pixels." })
  @Column({ type: "integer" })
  width!: number;

  @Field(() => Int, { description: "The height in pixels." })
  @Column({ type: "integer" })
  height!: number;

  /** Never the uploaded file, but what `convertEmblem()` made of it. */
  @Column({ type: "bytea" })
  png!: Buffer;
}
