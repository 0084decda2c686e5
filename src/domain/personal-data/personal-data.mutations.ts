import { Resolver } from "type-graphql";
import { InvalidInput, InvalidState } from "../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult, safeToRepeat } from "../../platform/graphql/mutation.js";
import { Conference } from "../conference/conference.entity.js";
import { Participation } from "../conference/participation.entity.js";
import { currentViewer, type Viewer } from "../identity/viewer.policy.js";
import type { ErasureService } from "./erasure.service.js";
import type { PersonService } from "./person.service.js";
import { PersonalDataRecord } from "./personal-data.entity.js";
import {
  AnonymisePersonInput,
  CorrectNameInput,
  EraseNameInput,
  EraseTextInput,
  SetExternalIdInput,
} from "./personal-data.inputs.js";

const CorrectName = mutationResult(
  "correctName",
  "The name was corrected.",
  { participation: [Participation, "The person."] },
  [InvalidInput],
);

const SetExternalId = mutationResult(
  "setExternalId",
  "The external id is stored or removed.",
  { participation: [Participation, "The person."] },
  [InvalidInput],
);

const AnonymisePerson = mutationResult(
  "anonymisePerson",
  "The person was anonymised.",
  {
    participation: [Participation, "The person, without a name."],
  },
  [InvalidInput],
);

const EraseName = mutationResult("eraseName", "The name was erased.", { conference: [Conference, "The conference."] }, [
  InvalidInput,
]);

const EraseText = mutationResult(
  "eraseText",
  "The text was erased.",
  { record: [PersonalDataRecord, "The record of the erasure."] },
  [InvalidState],
);

@Resolver()
export class PersonalDataMutations {
  constructor(
    private readonly people: PersonService,
    private readonly erasures: ErasureService,
  ) {}

  @mutation(
    CorrectName,
    "Replaces the name of a participant, also in files and earlier contributions. The old name is not kept. Only the secretariat may do this.",
  )
  async correctName(@input(CorrectNameInput) input: CorrectNameInput, @currentViewer viewer: Viewer) {
    const participation = await this.people.correctName(viewer, input.participationId, input.name);
    return CorrectName.success({ participation });
  }

  @mutation(
    SetExternalId,
    "Sets, changes or removes the id that a participant has in another system. Only the people of the secretariat may do this; API tokens give ids with `enrolDelegates`.",
  )
  async setExternalId(@input(SetExternalIdInput) input: SetExternalIdInput, @currentViewer viewer: Viewer) {
    const participation = await this.people.setExternalId(viewer, input.participationId, input.externalId);
    return SetExternalId.success({ participation });
  }

  @safeToRepeat
  @mutation(
    AnonymisePerson,
    "Erases the name, the external id, the e-mail address and the linked identity of a participant, does what `eraseName` does with that name, and ends the person's functions and access, also in the practice copies of the conference on this server. Texts, the votes of the delegation and appointments at closed round tables stay. Only another member of the secretariat may do this. Cannot be undone.",
  )
  async anonymisePerson(@input(AnonymisePersonInput) input: AnonymisePersonInput, @currentViewer viewer: Viewer) {
    return AnonymisePerson.success({ participation: await this.people.anonymise(viewer, input) });
  }

  @safeToRepeat
  @mutation(
    EraseName,
    "Replaces a name by `[erased]` in all `Conference.nameMentions` but the record, also in the practice copies on this server. It is for people who are no participants, and for other spellings. Only the secretariat may do this, also after the close. Cannot be undone.",
  )
  async eraseName(@input(EraseNameInput) input: EraseNameInput, @currentViewer viewer: Viewer) {
    return EraseName.success({ conference: await this.people.eraseName(viewer, input) });
  }

  @safeToRepeat
  @mutation(
    EraseText,
    "Withdraws a comment, question or idea, or removes a recommendation on which no ballot was opened, and erases all its wordings from the database. With a recommendation, its amendments, its comments and the copies of drafting groups are erased. An amendment that had no ballot and changed no text or other amendment can be erased by itself, with its copies and the amendments to it. Only the secretariat may do this, also after the close. Cannot be undone.",
  )
  async eraseText(@input(EraseTextInput) { textId }: EraseTextInput, @currentViewer viewer: Viewer) {
    return EraseText.success({ record: await this.erasures.erase(viewer, textId) });
  }
}
