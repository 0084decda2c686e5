import { registerEnumType } from "type-graphql";

export enum MailKind {
  INVITATION = "INVITATION",
  REMINDER = "REMINDER",
  NEW_LINK = "NEW_LINK",
}
registerEnumType(MailKind, {
  name: "MailKind",
  description: "Why a mail is sent. Each has a link for signing in.",
  valuesConfig: {
    INVITATION: { description: "The secretariat invites a person." },
    REMINDER: { description: "The secretariat reminds an invited person." },
    NEW_LINK: { description: "An invited person has asked for a new link. The secretariat does not see these mails." },
  },
});

export enum MailState {
  PENDING = "PENDING",
  DELIVERED = "DELIVERED",
  FAILED = "FAILED",
}

export enum MailFailure {
  REFUSED = "REFUSED",
  DEFERRED = "DEFERRED",
  SERVER_REFUSED = "SERVER_REFUSED",
  CONNECTION_FAILED = "CONNECTION_FAILED",
  TIMED_OUT = "TIMED_OUT",
}
registerEnumType(MailFailure, {
  name: "MailFailure",
  description: "Why the mail server has not accepted a mail.",
  valuesConfig: {
    REFUSED: { description: "It refuses this address or this mail for good." },
    DEFERRED: { description: "It has asked to try this mail again later, or its reply has paused the queue." },
    SERVER_REFUSED: { description: "It refuses the connection, the password or the sender. The operator must act." },
    CONNECTION_FAILED: { description: "The connection failed or was lost, or the TLS certificate is not valid." },
    TIMED_OUT: { description: "It did not respond in time." },
  },
});

export enum MailPauseReason {
  LIMIT_REACHED = "LIMIT_REACHED",
  SIGN_IN_FAILED = "SIGN_IN_FAILED",
  SENDER_REFUSED = "SENDER_REFUSED",
  SERVER_UNAVAILABLE = "SERVER_UNAVAILABLE",
}
registerEnumType(MailPauseReason, {
  name: "MailPauseReason",
  description: "Why the mail server takes no mails at present.",
  valuesConfig: {
    LIMIT_REACHED: { description: "The sending account has reached a limit, such as that of a minute or a day." },
    SIGN_IN_FAILED: { description: "The password or OAuth 2 of the sending account fails. The operator must act." },
    SENDER_REFUSED: { description: "It refuses this server or the sender's address. The operator must act." },
    SERVER_UNAVAILABLE: { description: "It cannot be reached, or asks to try later." },
  },
});

export enum RecipientStatus {
  NO_ADDRESS = "NO_ADDRESS",
  NOT_INVITED = "NOT_INVITED",
  WAITING = "WAITING",
  DELIVERED = "DELIVERED",
  FAILED = "FAILED",
  ACCESS_ENDED = "ACCESS_ENDED",
  LEFT = "LEFT",
}
registerEnumType(RecipientStatus, {
  name: "RecipientStatus",
  description: "Whether the mails of the secretariat reach a person. Nothing that the person does changes it.",
  valuesConfig: {
    NO_ADDRESS: { description: "The person has no e-mail address." },
    NOT_INVITED: { description: "No invitation was sent to this address." },
    WAITING: { description: "The last mail is being sent, or waits for its next attempt." },
    DELIVERED: { description: "The mail server has accepted the last mail. It can still return it to the sender." },
    FAILED: { description: "The mail server has refused the last mail, or has put it off for three days." },
    ACCESS_ENDED: {
      description: "The person's codes were revoked or replaced, or the invitation has expired. No link works.",
    },
    LEFT: { description: "The person has no function left." },
  },
});
