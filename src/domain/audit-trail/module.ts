import { HeadSigner } from "../../audit-trail/head-signer.js";
import type { DomainModule } from "../domain-module.js";
import { ConferenceTrailResolver, TrailResolver } from "./trail.fields.js";

export const auditTrailModule: DomainModule = {
  create: ({ keys }) => ({ resolvers: [new TrailResolver(new HeadSigner(keys)), new ConferenceTrailResolver()] }),
};
