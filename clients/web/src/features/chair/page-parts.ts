import type { ComponentType, ReactNode } from "react";
import type { StepButton } from "../../parts/step-button.js";
import type { BreakoutSituation, BreakoutStep } from "./next-step.js";
import type { Obstacle } from "./questions.js";
import type { RoundTable } from "./round-table-context.js";
import type { Ballot, OtherStep, TextDetails } from "./types.js";

export interface WithPageParts {
  readonly page: PageParts;
}

/** The parts of the facilitator page that the board of a breakout and the drafting screen arrange in their own way. */
export interface PageParts {
  readonly Agenda: ComponentType<{ readonly roundTable: RoundTable; readonly onChoose: () => void }>;
  readonly Delegations: ComponentType<{ readonly roundTable: RoundTable }>;
  readonly Header: ComponentType<{ readonly roundTable: RoundTable; readonly children?: ReactNode }>;
  readonly Obstacle: ComponentType<ObstacleProps>;
  readonly OtherSteps: ComponentType<OtherStepsProps>;
  readonly Speakers: ComponentType<{ readonly roundTable: RoundTable }>;
  readonly StepButton: typeof StepButton;
  readonly Steps: ComponentType<StepsProps>;
  readonly StrawPolls: ComponentType;
  readonly VoteDialog: ComponentType<VoteDialogProps>;
}

export interface StepsProps {
  readonly roundTable: RoundTable;
  /** Given by the board of an open breakout, which brings its own steps. */
  readonly breakout?:
    | {
        readonly situation: BreakoutSituation;
        readonly track: (step: BreakoutStep, place: number) => ReactNode;
        readonly otherSteps: readonly OtherStep[];
      }
    | undefined;
}

export interface OtherStepsProps {
  readonly roundTable: RoundTable;
  /** The ballot that is open or not announced yet. */
  readonly ballot: Ballot | null;
  readonly text: TextDetails | null;
  /** Steps of the screen that is shown, which stand first. */
  readonly first: readonly OtherStep[];
  /** The steps of the breakout, if its board is shown. */
  readonly ofBoard: readonly OtherStep[] | undefined;
}

export interface ObstacleProps {
  readonly obstacle: Obstacle;
  readonly text: TextDetails | null;
}

export interface VoteDialogProps {
  readonly text: TextDetails;
  /** Null for a vote on the text. */
  readonly amendmentId: string | null;
  readonly onClose: () => void;
}
