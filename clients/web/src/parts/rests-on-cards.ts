interface Item {
  readonly regionsThatMet: readonly unknown[];
  readonly showsPriorityTable: boolean;
  readonly breakout: { readonly isOpen: boolean } | null;
}

/** Whether the cards of the regions are what an item shows while no text, ballot or poll is on the screens. */
export const restsOnCards = (item: Item | undefined): boolean =>
  item !== undefined && item.regionsThatMet.length > 0 && !item.showsPriorityTable && !item.breakout?.isOpen;

interface ItemWithTexts extends Item {
  readonly recommendations: readonly { readonly state: string; readonly ballots: readonly unknown[] }[];
}

/** Whether the room has not gone on from the cards to merging the texts or deciding on them. */
export const isHearingRegions = (item: ItemWithTexts | undefined): boolean =>
  restsOnCards(item) && item!.recommendations.every(({ state, ballots }) => state !== "MERGED" && ballots.length === 0);
