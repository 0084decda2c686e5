const FUNCTIONS: Readonly<Record<string, string>> = {
  HEAD: "Head of delegation",
  ALTERNATE: "Alternate",
  DELEGATE: "Delegate",
  ADVISER: "Adviser",
};

const APPOINTMENTS: Readonly<Record<string, string>> = {
  FACILITATOR: "Facilitator",
  VICE_CHAIR: "Vice-chair",
  RAPPORTEUR: "Rapporteur",
  OBSERVER: "Observer",
  TRANSLATOR: "Translator",
};

/** Names of roles that apply to the whole conference. */
export const CONFERENCE_ROLES = { SECRETARIAT: "Secretariat", CREDENTIALS_OFFICER: "Credentials officer" } as const;

/** Returns for example "Head of delegation, Zambia". `represented`: the English name of the country or organisation. */
export function delegateRole(delegateFunction: string, represented: string): string {
  return `${FUNCTIONS[delegateFunction] ?? delegateFunction}, ${represented}`;
}

/** Returns for example "Facilitator of AFR". */
export function appointmentRole(role: string, roundTableCode: string): string {
  return `${APPOINTMENTS[role] ?? role} of ${roundTableCode}`;
}
