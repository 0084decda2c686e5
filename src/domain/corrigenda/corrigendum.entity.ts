import { Check, Column, Entity, ForeignKey, Index, PrimaryColumn, Unique } from "typeorm";
import type { Locale } from "../../platform/graphql/locale.js";
import type { AnnullingOffice } from "../ballot/procedure/procedure.enums.js";
import { Participation } from "../conference/participation.entity.js";
import { RecommendationVersion } from "../recommendation/versions/recommendation-version.entity.js";
import { Recommendation } from "../recommendation/recommendation.entity.js";
import type { CorrigendumState } from "./corrigendum.enums.js";
import type { Change } from "./corrigendum.rules.js";

/** A corrigendum as it was proposed. Rows never change. */
@Entity("corrigendum")
@Check("corrigendum_reason", "length(reason) BETWEEN 1 AND 500")
@Check("corrigendum_proposed_as", "proposed_as IN ('CHAIR', 'SECRETARIAT')")
export class CorrigendumProposal {
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @Index()
  @ForeignKey(() => Recommendation)
  @Column({ type: "uuid" })
  recommendationId!: string;

  /** The adopted version. */
  @Index()
  @ForeignKey(() => RecommendationVersion)
  @Column({ type: "uuid" })
  versionId!: string;

  @Column({ type: "text" })
  locale!: Locale;

  @Column({ type: "text" })
  reason!: string;

  /** In the order of the text. */
  @Column({ type: "jsonb" })
  changes!: readonly Change[];

  /** The corrigendum that this one repeats, of a text from which this one was forwarded or merged. */
  @Index()
  @ForeignKey(() => CorrigendumProposal)
  @Column({ type: "uuid", nullable: true })
  originId!: string | null;

  @Index()
  @ForeignKey(() => Participation)
  @Column({ type: "uuid" })
  proposedById!: string;

  @Column({ type: "text" })
  proposedAs!: AnnullingOffice;

  @Column({ type: "timestamptz", default: () => "clock_timestamp()" })
  proposedAt!: Date;

  @Column({ type: "text" })
  hash!: string;
}

/** What became of a proposal. Rows never change. */
@Entity("corrigendum_outcome")
@Unique(["recommendationId", "number"])
@Check("corrigendum_outcome_state", "state IN ('ISSUED', 'WITHDRAWN', 'DECLINED', 'LAPSED')")
@Check("corrigendum_outcome_number", "(number IS NOT NULL) = (state = 'ISSUED') AND number > 0")
export class CorrigendumOutcome {
  @ForeignKey(() => CorrigendumProposal)
  @PrimaryColumn({ type: "uuid" })
  corrigendumId!: string;

  @ForeignKey(() => Recommendation)
  @Column({ type: "uuid" })
  recommendationId!: string;

  @Column({ type: "text" })
  state!: CorrigendumState;

  /** Starts at 1 for each text, and goes on after an annulment, so that no symbol is used twice. */
  @Column({ type: "integer", nullable: true })
  number!: number | null;

  /** Whether the text had a copy in the plenary that could not take all changes. */
  @Column({ type: "boolean" })
  isLeftBehind!: boolean;

  @Index()
  @ForeignKey(() => Participation)
  @Column({ type: "uuid" })
  settledById!: string;

  @Column({ type: "timestamptz", default: () => "clock_timestamp()" })
  settledAt!: Date;
}
