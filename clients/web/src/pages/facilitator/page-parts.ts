import type { PageParts } from "../../features/chair/page-parts.js";
import { Agenda } from "./meeting/agenda.js";
import { Delegations } from "./people/delegations.js";
import { Header } from "./header.js";
import { Speakers } from "./people/speakers.js";
import { StepButton } from "../../parts/step-button.js";
import { Steps } from "./steps.js";
import { VoteDialog } from "./ballot/vote-dialog.js";
import { StrawPolls } from "../../features/straw-poll/chair.js";
import { Obstacle } from "./ballot/obstacle.js";
import { OtherSteps } from "./other-steps.js";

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
