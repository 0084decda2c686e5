import type { PageParts } from "../../features/chair/page-parts.js";
import { Agenda } from "./agenda.js";
import { Delegations } from "./delegations.js";
import { Header } from "./header.js";
import { StrawPolls } from "./lazy-straw-polls.js";
import { Obstacle, OtherSteps } from "./lazy-steps.js";
import { Speakers } from "./speakers.js";
import { StepButton } from "../../parts/step-button.js";
import { Steps } from "./steps.js";
import { VoteDialog } from "./vote-dialog.js";

/** A feature may not import a page, so this page hands over the parts that features show. */
export const PAGE_PARTS: PageParts = {
  Agenda,
  Delegations,
  Header,
  Obstacle,
  OtherSteps,
  Speakers,
  StepButton,
  Steps,
  StrawPolls,
  VoteDialog,
};
