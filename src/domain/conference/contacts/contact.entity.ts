import { Check, Column, Entity, ForeignKey, Index, PrimaryColumn } from "typeorm";
import type { Locale } from "../../../platform/graphql/locale.js";
import { Participation } from "../participation.entity.js";
import { AccessCode } from "../../identity/access-code.entity.js";

/** The e-mail address of a participant. Only `storeContacts` changes it. No event, trail entry or log contains it. */
@Entity("contact")
@Check("contact_language", "language IN ('AR', 'EN', 'FR', 'ES')")
export class Contact {
  @ForeignKey(() => Participation)
  @PrimaryColumn({ type: "uuid" })
  participationId!: string;

  @Column({ type: "text" })
  address!: string;

  /** Null: English or, if that is no working language, the first working language. */
  @Column({ type: "text", nullable: true })
  language!: Locale | null;

  /** The code behind all links to this address; null until the first invitation to it. */
  @Index()
  @ForeignKey(() => AccessCode)
  @Column({ type: "uuid", nullable: true })
  accessCodeId!: string | null;
}
