import type { HallRoundTableQuery } from "../../api/generated/types.js";

export type HallRoundTable = NonNullable<HallRoundTableQuery["roundTable"]>;
