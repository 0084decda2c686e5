import { Column, Entity, ForeignKey, Index, PrimaryColumn } from "typeorm";
import { Delegation } from "../../domain/conference/delegations/delegation.entity.js";
import { Region } from "../../domain/conference/regions/region.entity.js";
import { Consultation } from "./consultation.entity.js";

/** A bureau with its region at the close of a consultation. Only stored if delegations change afterwards. */
@Entity("consulted_bureau")
export class ConsultedBureau {
  @ForeignKey(() => Consultation)
  @PrimaryColumn({ type: "uuid" })
  consultationId!: string;

  @Index()
  @ForeignKey(() => Delegation)
  @PrimaryColumn({ type: "uuid" })
  delegationId!: string;

  @Index()
  @ForeignKey(() => Region)
  @Column({ type: "uuid", nullable: true })
  regionId!: string | null;
}
