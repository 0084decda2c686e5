import type { LobbyQuery } from "../../api/generated/types.js";

export type Participation = LobbyQuery["viewer"]["participations"][number];
export type Conference = Participation["conference"];
export type RoundTable = Conference["roundTables"][number];
