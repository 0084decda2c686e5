import { HeadSigner } from "../../audit-trail/head-signer.js";
import type { DomainModule } from "../domain-module.js";
import { ConferenceTrailResolver, TrailResolver } from "./trail.fields.js";

/** Clients see hashes and signatures, never the recorded content. */
export const auditTrailModule: DomainModule = {
  create: ({ keys }) => ({ resolvers: [new TrailResolver(new HeadSigner(keys)), new ConferenceTrailResolver()] }),
};
