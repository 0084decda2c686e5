/** Event kinds of a conference, for the audit trail. They contain only the origin of the URL, because a path can be confidential. */
export const WEBHOOK_CREATED = "WEBHOOK_CREATED";
export const WEBHOOK_DELETED = "WEBHOOK_DELETED";
