/** Who has a function in a conference. Each condition is SQL, and takes the alias of a participation. */

// OFFSET 0 keeps PostgreSQL from reading the whole table once instead of using its index.
const has = (table: string, person: string, condition = "true"): string =>
  `EXISTS (SELECT FROM ${table} WHERE participation_id = ${person}.id AND ${condition} OFFSET 0)`;

/** The secretariat, credentials officers, translators, and people with an appointment. */
export const isOnStaff = (person: string): string =>
  `(${person}.is_secretariat OR ${person}.is_credentials_officer
    OR ${has("appointment", person, "ended_at IS NULL")} OR ${has("translator", person)})`;

/** Staff and delegates. Nobody else can sign in, however the last function has ended. */
export const hasFunction = (person: string): string =>
  `(${has("delegate", person, "withdrawn_at IS NULL")} OR ${isOnStaff(person)})`;
