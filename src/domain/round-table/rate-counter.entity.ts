import { Column, Entity, PrimaryColumn } from "typeorm";

/** How often somebody has done one kind of thing at a round table in the current period. Losing a row does no harm. */
@Entity("rate_counter")
export class RateCounter {
  @PrimaryColumn({ type: "uuid" })
  roundTableId!: string;

  /** A delegation, or the participation of somebody without a seat. */
  @PrimaryColumn({ type: "uuid" })
  actorId!: string;

  @PrimaryColumn({ type: "text" })
  kind!: string;

  @Column({ type: "integer" })
  count!: number;

  @Column({ type: "timestamptz" })
  endsAt!: Date;
}
