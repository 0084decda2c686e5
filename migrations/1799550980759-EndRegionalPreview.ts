import type { QueryRunner } from "typeorm";
import { revealsPart, type Unknown } from "./1799550980759-EndRegionalPreview/other-regions.rules.js";

/**
 * `has_regional_preview` stays true only where chairs could see figures, which was after the close. Themes lose their figure for
 * the other regions together where it gives an answer away; releases up to 0.5.0 stored such figures.
 */
export class EndRegionalPreview1799550980759 {
  name = "EndRegionalPreview1799550980759";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query("ALTER TABLE consultation ALTER COLUMN has_regional_preview SET DEFAULT false");
    await runner.query(`UPDATE consultation SET has_regional_preview = false
      WHERE published_at IS NULL AND (opened_at IS NULL OR closes_at > clock_timestamp())`);
    // A figure is only taken away. One that is counted again could differ from the known one by a single answer.
    const themes: StoredTheme[] = await runner.query(THEMES);
    for (const { id, groups } of themes.filter(isRevealing))
      await runner.query("UPDATE theme SET groups = $2 WHERE id = $1", [
        id,
        JSON.stringify(groups.filter(({ regionId }) => regionId !== null)),
      ]);
  }
}

interface StoredTheme {
  readonly id: string;
  readonly groups: readonly { readonly regionId: string | null; readonly bureauCount: number }[];
  readonly regions: readonly { readonly regionId: string | null; readonly bureaus: number }[];
}

/** The themes with a figure for the other regions, and how many delegations each region had for their consultation. */
const THEMES = `
  SELECT t.id, t.groups, r.regions FROM consultation c
  CROSS JOIN LATERAL (
    SELECT coalesce(jsonb_agg(jsonb_build_object('regionId', region_id, 'bureaus', bureaus)), '[]') AS regions FROM (
      SELECT CASE WHEN b.delegation_id IS NULL THEN d.region_id ELSE b.region_id END AS region_id, count(*) AS bureaus
      FROM delegation d
      LEFT JOIN consulted_bureau b ON b.consultation_id = c.id AND b.delegation_id = d.id
      LEFT JOIN bureau_answer a ON a.consultation_id = c.id AND a.delegation_id = d.id AND a.submitted_at IS NOT NULL
      WHERE d.conference_id = c.conference_id AND d.kind = 'MEMBER' AND (b.delegation_id IS NOT NULL OR a.id IS NOT NULL
        OR d.withdrawn_at IS NULL AND NOT EXISTS (SELECT FROM consulted_bureau WHERE consultation_id = c.id))
      GROUP BY 1) sizes) r
  JOIN theme t ON t.consultation_id = c.id
  WHERE c.figures = 'REGIONS' AND t.groups @> '[{"regionId": null}]'`;

/** A region has a figure of its own if at least so many of its delegations mentioned the theme, and as many did not. */
const MIN_BUREAUS = 5;

function isRevealing({ groups, regions }: StoredTheme): boolean {
  const shown = new Map(groups.map(({ regionId, bureauCount }) => [regionId, bureauCount]));
  const hidden = regions.filter(({ regionId }) => regionId === null || !shown.has(regionId));
  const large = hidden.filter(({ regionId, bureaus }) => regionId !== null && bureaus >= 2 * MIN_BUREAUS);
  const small = hidden.filter((region) => !large.includes(region)).reduce((sum, { bureaus }) => sum + bureaus, 0);
  const upTo = (bureaus: number): number[] => Array.from({ length: bureaus + 1 }, (_, count) => count);
  const parts: Unknown[] = large.map(({ bureaus }) => ({
    bureaus,
    possible: upTo(bureaus).filter((count) => count < MIN_BUREAUS || bureaus - count < MIN_BUREAUS),
  }));
  if (small > 0) parts.push({ bureaus: small, possible: upTo(small) });
  return revealsPart(parts, [shown.get(null)!]);
}
