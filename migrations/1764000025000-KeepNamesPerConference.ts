import type { MigrationInterface, QueryRunner } from "typeorm";
import { alpha3, countryNames, type NamesByTag } from "./1764000025000-KeepNamesPerConference/country-names.js";
import { orderLanguage, sortDelegations } from "./1764000025000-KeepNamesPerConference/delegation-order.js";

/**
 * Makes the names of countries, regions and bureaus part of each conference, so that a later conference cannot change
 * those of an earlier one. Also stores the order of the delegations.
 */
export class KeepNamesPerConference1764000025000 implements MigrationInterface {
  name = "KeepNamesPerConference1764000025000";

  async up(runner: QueryRunner): Promise<void> {
    await divideRegions(runner);
    await runner.query(`
      ALTER TABLE delegation ADD country_names jsonb, ADD bureau text, ADD position integer`);
    // The shared bureau is the only one that was stored, so every conference keeps the one that it shows today.
    await runner.query(`
      UPDATE delegation d SET bureau = c.bureau FROM country c WHERE c.code = d.country_code AND c.bureau IS NOT NULL`);
    await nameAndSort(runner);
    await runner.query(`
      ALTER TABLE delegation ALTER position SET NOT NULL, DROP CONSTRAINT delegation_country_code_fk,
        ADD CONSTRAINT delegation_conference_id_position_key UNIQUE (conference_id, position),
        ADD CONSTRAINT delegation_country_code_form CHECK (country_code ~ '^[A-Z]{2}$'),
        ADD CONSTRAINT delegation_country_names CHECK ((country_code IS NULL) = (country_names IS NULL))`);
    await runner.query("DROP TABLE country");
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query(`
      CREATE TABLE country (
        code text NOT NULL,
        alpha3 text NOT NULL,
        bureau text,
        CONSTRAINT country_alpha3_form CHECK (alpha3 ~ '^[A-Z]{3}$'),
        CONSTRAINT country_code_form CHECK (code ~ '^[A-Z]{2}$'),
        CONSTRAINT country_code_pk PRIMARY KEY (code)
      )`);
    const countries: { code: string; bureau: string | null }[] = await runner.query(`
      SELECT country_code AS code, (array_agg(bureau ORDER BY conference_id) FILTER (WHERE bureau IS NOT NULL))[1] AS bureau
      FROM delegation WHERE country_code IS NOT NULL GROUP BY country_code`);
    await runner.query(
      "INSERT INTO country (code, alpha3, bureau) SELECT * FROM unnest($1::text[], $2::text[], $3::text[])",
      [
        countries.map(({ code }) => code),
        countries.map(({ code }) => alpha3(code)),
        countries.map(({ bureau }) => bureau),
      ],
    );
    await runner.query(`
      ALTER TABLE delegation DROP country_names, DROP bureau, DROP position, DROP CONSTRAINT delegation_country_code_form,
        ADD CONSTRAINT delegation_country_code_fk FOREIGN KEY (country_code) REFERENCES country (code)`);
    await uniteRegions(runner);
  }
}

/** The tables that refer to a region. */
const REGIONAL = ["delegation", "round_table"];

/** Replaces each region of a series by one region for each conference that uses it. Nothing refers to the others. */
async function divideRegions(runner: QueryRunner): Promise<void> {
  for (const table of REGIONAL)
    await runner.query(`
      ALTER TABLE ${table} DROP CONSTRAINT ${table}_region_id_fk`);
  await runner.query(`
      ALTER TABLE region ADD conference_id uuid, DROP CONSTRAINT region_series_id_code_key`);
  await runner.query(`
      INSERT INTO region (id, series_id, conference_id, code, names)
      SELECT gen_random_uuid(), r.series_id, u.conference_id, r.code, r.names FROM region r
      JOIN (SELECT region_id, conference_id FROM delegation UNION SELECT region_id, conference_id FROM round_table) u ON u.region_id = r.id`);
  for (const table of REGIONAL)
    await runner.query(`
      UPDATE ${table} t SET region_id = own.id FROM region shared, region own
      WHERE shared.id = t.region_id AND own.conference_id = t.conference_id AND own.code = shared.code`);
  await runner.query("DELETE FROM region WHERE conference_id IS NULL");
  await runner.query(`
      ALTER TABLE region ALTER conference_id SET NOT NULL, DROP series_id,
        ADD CONSTRAINT region_conference_id_code_key UNIQUE (conference_id, code),
        ADD CONSTRAINT region_id_conference_id_key UNIQUE (id, conference_id),
        ADD CONSTRAINT region_conference_id_fk FOREIGN KEY (conference_id) REFERENCES conference (id)`);
  for (const table of REGIONAL)
    await runner.query(`
      ALTER TABLE ${table} ADD CONSTRAINT ${table}_region_id_conference_id_fk
        FOREIGN KEY (region_id, conference_id) REFERENCES region (id, conference_id)`);
}

/** Shares the regions within a series again. The names of the newest conference remain. */
async function uniteRegions(runner: QueryRunner): Promise<void> {
  for (const table of REGIONAL)
    await runner.query(`
      ALTER TABLE ${table} DROP CONSTRAINT ${table}_region_id_conference_id_fk`);
  await runner.query(`
      ALTER TABLE region ADD series_id uuid`);
  await runner.query(`
      UPDATE region r SET series_id = c.series_id FROM conference c WHERE c.id = r.conference_id`);
  await runner.query(`
      CREATE TEMP TABLE shared_region ON COMMIT DROP AS
      SELECT id, first_value(id) OVER (PARTITION BY series_id, code ORDER BY conference_id DESC) AS shared_id FROM region`);
  for (const table of REGIONAL)
    await runner.query(`
      UPDATE ${table} t SET region_id = s.shared_id FROM shared_region s WHERE s.id = t.region_id`);
  await runner.query("DELETE FROM region r USING shared_region s WHERE s.id = r.id AND s.shared_id <> r.id");
  await runner.query(`
      ALTER TABLE region ALTER series_id SET NOT NULL, DROP conference_id,
        ADD CONSTRAINT region_series_id_code_key UNIQUE (series_id, code),
        ADD CONSTRAINT region_series_id_fk FOREIGN KEY (series_id) REFERENCES series (id)`);
  for (const table of REGIONAL)
    await runner.query(`
      ALTER TABLE ${table} ADD CONSTRAINT ${table}_region_id_fk FOREIGN KEY (region_id) REFERENCES region (id)`);
}

interface ExistingDelegation {
  readonly id: string;
  readonly kind: string;
  readonly countryNames: NamesByTag | null;
  readonly organisation: string | null;
}

/** Gives existing delegations the official short names of their countries, and their position. */
async function nameAndSort(runner: QueryRunner): Promise<void> {
  const conferences: { id: string; languages: string[]; rule: string | null }[] = await runner.query(`
      SELECT c.id, c.working_languages AS languages, r.rules ->> 'alphabeticalOrder' AS rule
      FROM conference c JOIN rule_set r ON r.id = c.rule_set_id`);
  for (const { id, languages, rule } of conferences) {
    const rows: (Omit<ExistingDelegation, "countryNames"> & { country: string | null })[] = await runner.query(
      "SELECT id, kind, country_code AS country, organisation FROM delegation WHERE conference_id = $1 ORDER BY id",
      [id],
    );
    const named = rows.map((row) => ({ ...row, countryNames: row.country ? countryNames(row.country) : null }));
    const language = orderLanguage(
      rule ?? undefined,
      languages.map((one) => one.toLowerCase()),
    );
    const sorted = sortDelegations(named, language);
    await runner.query(
      `UPDATE delegation d SET country_names = s.names, position = s.position
       FROM unnest($1::uuid[], $2::jsonb[]) WITH ORDINALITY AS s (id, names, position) WHERE d.id = s.id`,
      [sorted.map((one) => one.id), sorted.map((one) => one.countryNames && JSON.stringify(one.countryNames))],
    );
  }
}
