/** Event kinds in the topic of the conference. They name the account, but neither the subject nor the email address. */
export const IDENTITY_LINKED = "IDENTITY_LINKED";
export const IDENTITY_UNLINKED = "IDENTITY_UNLINKED";
