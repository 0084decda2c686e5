import "./notices.css";

export { Bell } from "./bell.js";
export { LatestNotice } from "./latest-notice.js";
export { PresentDelegations } from "./present-delegations.js";
