import { registerEnumType } from "type-graphql";

export enum SessionEndReason {
  SIGNED_OUT = "SIGNED_OUT",
  EXPIRED = "EXPIRED",
  CODE_EXPIRED = "CODE_EXPIRED",
  CODE_REVOKED = "CODE_REVOKED",
  ACCESS_ENDED = "ACCESS_ENDED",
  NEW_DEVICE = "NEW_DEVICE",
}
registerEnumType(SessionEndReason, {
  name: "SessionEndReason",
  description: "Why a sign-in has ended.",
  valuesConfig: {
    SIGNED_OUT: { description: "The person has signed out, perhaps in another tab." },
    EXPIRED: { description: "It has lasted its twelve hours. The person can sign in again in the same way." },
    CODE_EXPIRED: { description: "Its access code, invitation or identity link has expired." },
    CODE_REVOKED: {
      description: "Its access code, invitation or identity link was revoked. The person has another one.",
    },
    ACCESS_ENDED: {
      description: "The person has no function left, or the access was revoked and nothing replaces it.",
    },
    NEW_DEVICE: { description: "The secretariat has given the person's access to another device that asked to join." },
  },
});
