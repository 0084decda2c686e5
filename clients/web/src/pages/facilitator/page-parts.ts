import { Agenda } from "./agenda.js";
import { Delegations } from "./delegations.js";
import { Header } from "./header.js";
import { StrawPolls } from "./lazy-straw-polls.js";
import { OtherSteps } from "./other-steps.js";
import { Speakers } from "./speakers.js";
import { StepButton } from "./step-button.js";
import { Steps } from "./steps.js";
import { VoteDialog } from "./vote-dialog.js";

/**
 * The parts of this page that the board of a breakout and the drafting screen arrange in their own way. If those imported
 * them, the build would split the page into more files, which are 2 KB larger together.
 */
export const PAGE_PARTS = {
  Agenda,
  Delegations,
  Header,
  OtherSteps,
  Speakers,
  StepButton,
  Steps,
  StrawPolls,
  VoteDialog,
};

export interface WithPageParts {
  readonly page: typeof PAGE_PARTS;
}
