/**
 * SQL: a region of any edition, as the conference of the delegation `d` has it. Editions know their regions by the same
 * code. If it has no such region, this is the present one of `d`.
 */
export const regionAsKnown = (regionId: string): string => `coalesce((
  SELECT known.id FROM region former JOIN region known ON known.code = former.code AND known.conference_id = d.conference_id
  WHERE former.id = ${regionId}), d.region_id)`;

/** SQL: the region in which the country of the delegation `d` counts for the conclusions of an edition. */
export const regionForEdition = (editionId: string): string =>
  regionAsKnown(`(SELECT coalesce(conclusions_region_id, region_id) FROM delegation
    WHERE conference_id = ${editionId} AND country_code = d.country_code)`);
