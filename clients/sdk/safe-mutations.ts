/** The mutations that the schema marks as safe to repeat. Made by `npm run schema`. */
export const SAFE_MUTATIONS: readonly string[] = [
  "anonymisePerson",
  "eraseName",
  "eraseText",
  "markCommentsRead",
  "markIdeasRead",
  "markNoticesRead",
  "publishConclusions",
  "revokeApiToken",
  "withdrawQuestion",
];
