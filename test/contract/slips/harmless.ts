/** Mutations of the web app that need neither a way back nor a question, each with the reason. */
export const HARMLESS: Readonly<Record<string, string>> = {
  CommentsMarkRead: "It only moves the user's own read mark.",
  UnreadMarkIdeas: "It only moves the user's own read mark.",
  MarkOwnNoticesRead: "The notices stay in the list.",
  FacilitatorExtendTime: "The chair can end the turn at any time.",
  FacilitatorCallNextDelegation:
    "A delegation that was passed over is called again, and the chair can call it by name.",
  FacilitatorAdmitToBallot: "It only lets a present delegation vote that has the right to.",
  ArrangeMeetings: "It only places meetings that both sides want, and can be repeated.",
  SecretariatOpenConference: "It only allows the chairs to open their round tables.",
  SecretariatPreviewConferenceImport: "It stores nothing.",
  SecretariatRedeliverWebhook: "Receivers must expect any delivery twice.",
  ContinueAsSecretariat: "It only signs the user in.",
  DelegateSetLanguage: "It only tells the chair which language the user reads.",
  AskForTranslation: "It only moves something up in the queue of the translation desk.",
  DeskTakeTask: "It only tells colleagues which task is open.",
  JoinAsk: "A request gives no access, and can be refused.",
  WebRequestMailLink: "It only sends a new link to the invited person.",
  WebSessionEnd: "It only asks why a sign-in has ended.",
};
