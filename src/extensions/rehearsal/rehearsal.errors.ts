import { DomainError, domainError } from "../../platform/graphql/domain-errors.js";

@domainError("This server has no demo data, so it cannot run simulated conferences.")
export class RehearsalUnavailable extends DomainError {
  override code = "REHEARSAL_UNAVAILABLE";
  override message = "Simulated conferences run only on a server with demo data. Start one with an empty DATA_DIR.";
}
