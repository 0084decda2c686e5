/** What stands in place of erased words. The triggers and the verifier expect exactly this. */
export const ERASED = "[erased]";
