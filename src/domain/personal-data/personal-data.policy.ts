import type { Policy } from "../../platform/graphql/policy.js";
import type { Conference } from "../conference/conference.entity.js";
import { participationIn } from "../conference/conference.loaders.js";
import { mayManage } from "../conference/conference.policy.js";

/** Only the people of the secretariat, and no API token. */
export const mayManagePersonalData: Policy<Conference> = {
  name: "mayManagePersonalData",
  otherwise: "null",
  check: async (context, { id }) => {
    const participation = await participationIn(context, id);
    return mayManage(participation) && participation.apiTokenId === null;
  },
};
