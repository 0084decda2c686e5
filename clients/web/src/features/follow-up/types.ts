import type { FollowUpPageQuery } from "../../api/generated/types.js";

export type FollowUpConference = NonNullable<FollowUpPageQuery["conference"]>;
export type Edition = FollowUpConference["followUp"][number];
export type Conclusion = Edition["conclusions"][number];
export type Action = Conclusion["myActions"][number];

/** Which form of the page is open, by the name of its draft; empty if none is. */
export interface Forms {
  readonly open: string;
  readonly setOpen: (name: string) => void;
  /** Whether a report can be shared with a region. */
  readonly hasRegions: boolean;
}
