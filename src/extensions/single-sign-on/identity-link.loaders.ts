import { rowBy } from "../../platform/graphql/row-loaders.js";
import { AccessCode } from "../../domain/identity/access-code.entity.js";

/** The rows of `access_code` that are identity links and have not ended. */
export const ACTIVE_LINK = "issuer IS NOT NULL AND revoked_at IS NULL AND expires_at > now()";

export const linkOfAccount = rowBy(AccessCode, "accountId", { where: ACTIVE_LINK });
