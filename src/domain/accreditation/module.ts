import type { DomainModule } from "../domain-module.js";
import { AcceptCredentialsMutations } from "./accept-credentials.mutations.js";
import { AccreditationMutations } from "./accreditation.mutations.js";
import { CredentialsOfficerService } from "./credentials-officer.service.js";
import { CredentialsService } from "./credentials.service.js";
import { DelegateListResolver } from "./delegate-list/delegate-list.fields.js";
import { DelegateListService } from "./delegate-list/delegate-list.service.js";
import { ListProblemResolver } from "./delegate-list/list-problem.fields.js";
import { DelegateService } from "./delegate.service.js";
import { EnrolmentService } from "./enrolment.service.js";
import { ConferenceExternalIdResolver, ParticipationExternalIdResolver } from "./external-id.fields.js";
import * as accreditationEvents from "./accreditation.events.js";

/**
 * A change never affects who may vote in an open ballot.
 *
 * A list of delegates is read on the server, so that no client repeats the rules and the names of countries. A function
 * or a country counts only if the list names it exactly. Otherwise the reader asks: one wrong guess lets an adviser
 * vote, and nobody checks 5,000 guessed lines. It keeps no state, so the client sends the file again with the answers.
 *
 * `read-excel-file` trusts the sizes in a ZIP file and fills the rectangle up to the last value, so a workbook is first
 * unpacked and measured. The package `xlsx` is no longer updated on npm.
 */
export const accreditationModule: DomainModule = {
  events: [accreditationEvents],
  resultFields: { "EnrolDelegatesSuccess.rows": () => [] },
  create: ({ database, transactions, codes }) => ({
    resolvers: [
      new AcceptCredentialsMutations(new CredentialsService(transactions)),
      new AccreditationMutations(
        new CredentialsService(transactions),
        new CredentialsOfficerService(transactions),
        new DelegateService(transactions, codes),
        new EnrolmentService(transactions, codes),
      ),
      new DelegateListResolver(new DelegateListService(database)),
      new ListProblemResolver(),
      new ConferenceExternalIdResolver(),
      new ParticipationExternalIdResolver(),
    ],
  }),
};
