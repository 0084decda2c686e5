--
-- PostgreSQL database dump
--


-- Dumped from database version 15.20 (Debian 15.20-0+deb12u1)
-- Dumped by pg_dump version 15.20 (Debian 15.20-0+deb12u1)

SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;

--
-- Name: amendment_keeps_motion(); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.amendment_keeps_motion() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
      BEGIN
IF is_amendment_erasure(to_jsonb(OLD), to_jsonb(NEW)) THEN RETURN NEW; END IF;
IF TG_OP = 'UPDATE' THEN IF is_erasure(OLD.recommendation_id, to_jsonb(OLD), to_jsonb(NEW), '{"text": "[erased]", "amended_text": null, "edits": null, "changes": null, "cited": null, "before_adoption": null}') THEN RETURN NEW; END IF; END IF;
        RAISE EXCEPTION 'an amendment stays as it was moved' USING ERRCODE = 'integrity_constraint_violation';
      END $$;


--
-- Name: amendment_stays_settled(); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.amendment_stays_settled() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'public', 'pg_temp'
    AS $$
      BEGIN
IF is_amendment_erasure(to_jsonb(OLD), to_jsonb(NEW)) THEN RETURN NEW; END IF;
IF TG_OP = 'UPDATE' THEN IF is_erasure(OLD.recommendation_id, to_jsonb(OLD), to_jsonb(NEW), '{"text": "[erased]", "amended_text": null, "edits": null, "changes": null, "cited": null, "before_adoption": null}') THEN RETURN NEW; END IF; END IF;
        IF OLD.state IN ('ADOPTED', 'LAPSED') AND NEW.state IN ('PROPOSED', 'IN_ORDER') AND EXISTS (
          SELECT FROM ballot b JOIN annulment n ON n.ballot_id = b.id AND n.withdrawn_at IS NULL AND n.confirmed_at IS NULL
          WHERE b.recommendation_id = OLD.recommendation_id AND (b.amendment_id = OLD.id OR OLD.state = 'LAPSED' AND b.amendment_id IS NOT NULL)
        ) THEN RETURN NEW; END IF;
        RAISE EXCEPTION 'amendment is append-only, until a ballot is annulled' USING ERRCODE = 'integrity_constraint_violation';
      END $$;


--
-- Name: ballot_eligibility_while_open(); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.ballot_eligibility_while_open() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'public', 'pg_temp'
    AS $$
        BEGIN
          IF EXISTS (SELECT FROM ballot WHERE id IN (OLD.ballot_id, NEW.ballot_id) AND closed_at IS NOT NULL) THEN RAISE EXCEPTION 'a closed ballot keeps its list of delegations' USING ERRCODE = 'integrity_constraint_violation'; END IF;
          RETURN NEW;
        END $$;


--
-- Name: ballot_keeps_subject(); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.ballot_keeps_subject() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
      BEGIN
        RAISE EXCEPTION 'a ballot keeps its question' USING ERRCODE = 'integrity_constraint_violation';
      END $$;


--
-- Name: ballot_moves_forward(); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.ballot_moves_forward() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
      BEGIN
IF TG_OP = 'DELETE' THEN IF is_deleting_conference(TG_RELID) THEN RETURN OLD; END IF; END IF;
        IF TG_OP = 'DELETE' THEN
          RAISE EXCEPTION 'a ballot is never deleted' USING ERRCODE = 'integrity_constraint_violation';
        END IF;
        IF NOT (OLD.state IN ('OPEN', 'LOCKING') OR (OLD.state = 'CLOSED' AND NEW.state = 'DECLARED')
            OR (OLD.state IN ('CLOSED', 'DECLARED') AND NEW.state = 'ANNULLED'))
          OR (OLD.state IN ('OPEN', 'LOCKING') AND NEW.state = 'DECLARED')
          OR (NEW.mode, NEW.majority, NEW.version_hash, NEW.question, NEW.rule_set_id, NEW.tally_visibility, NEW.members, NEW.opened_at, NEW.quorum_base, NEW.supersedes_id, NEW.majority_name, NEW.round, NEW.previous_round_id)
             IS DISTINCT FROM (OLD.mode, OLD.majority, OLD.version_hash, OLD.question, OLD.rule_set_id, OLD.tally_visibility, OLD.members, OLD.opened_at, OLD.quorum_base, OLD.supersedes_id, OLD.majority_name, OLD.round, OLD.previous_round_id)
          OR (NEW.closes_at IS DISTINCT FROM OLD.closes_at AND ((OLD.state = 'OPEN' AND NEW.state = 'LOCKING' AND NEW.closes_at < coalesce(OLD.closes_at, 'infinity')) OR (OLD.state = 'LOCKING' AND NEW.state = 'OPEN' AND NEW.closes_at IS NOT DISTINCT FROM OLD.closes_at_before_countdown) OR (OLD.state = 'OPEN' AND NEW.state = 'OPEN' AND NEW.closes_at > coalesce(OLD.closes_at, '-infinity'))) IS NOT TRUE)
          OR (OLD.closed_at IS NOT NULL AND NEW.closed_at IS DISTINCT FROM OLD.closed_at) THEN
          RAISE EXCEPTION 'a ballot cannot go from % to % this way', OLD.state, NEW.state
            USING ERRCODE = 'integrity_constraint_violation';
        END IF;
        RETURN NEW;
      END $$;


--
-- Name: ballot_needs_motions(); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.ballot_needs_motions() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
      BEGIN
        RAISE EXCEPTION 'only a release that knows motions can change the state of a ballot on one'
          USING ERRCODE = 'integrity_constraint_violation';
      END $$;


--
-- Name: conclusion_item_stays(); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.conclusion_item_stays() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'public', 'pg_temp'
    AS $$
        BEGIN
          IF (NEW.conference_id IS DISTINCT FROM OLD.conference_id) THEN RAISE EXCEPTION 'a conclusion stays in its conference' USING ERRCODE = 'integrity_constraint_violation'; END IF;
          RETURN NEW;
        END $$;


--
-- Name: conclusion_preamble_stays(); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.conclusion_preamble_stays() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'public', 'pg_temp'
    AS $$
        BEGIN
          IF (NEW.conference_id IS DISTINCT FROM OLD.conference_id) THEN RAISE EXCEPTION 'a preamble stays in its conference' USING ERRCODE = 'integrity_constraint_violation'; END IF;
          RETURN NEW;
        END $$;


--
-- Name: conclusions_while_draft(); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.conclusions_while_draft() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'public', 'pg_temp'
    AS $$
      BEGIN
IF TG_OP = 'DELETE' THEN IF is_deleting_conference(TG_RELID) THEN RETURN OLD; END IF; END IF;
        IF EXISTS (SELECT FROM conclusions WHERE published_at IS NOT NULL
                   AND conference_id = CASE TG_OP WHEN 'DELETE' THEN OLD.conference_id ELSE NEW.conference_id END) THEN
          RAISE EXCEPTION 'the conclusions are published' USING ERRCODE = 'integrity_constraint_violation';
        END IF;
        RETURN CASE TG_OP WHEN 'DELETE' THEN OLD ELSE NEW END;
      END $$;


--
-- Name: delegation_keeps_country(); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.delegation_keeps_country() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'public', 'pg_temp'
    AS $$
        BEGIN
          IF (NEW.conference_id IS DISTINCT FROM OLD.conference_id OR NEW.country_code IS DISTINCT FROM OLD.country_code) THEN RAISE EXCEPTION 'a delegation keeps its country' USING ERRCODE = 'integrity_constraint_violation'; END IF;
          RETURN NEW;
        END $$;


--
-- Name: draft_of_version(uuid); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.draft_of_version(version uuid) RETURNS uuid
    LANGUAGE plpgsql STABLE
    SET search_path TO 'public', 'pg_temp'
    AS $$
  BEGIN
    RETURN (SELECT recommendation_id FROM recommendation_version WHERE id = version);
  END $$;


--
-- Name: erase_text(); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.erase_text() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
  BEGIN
    IF TG_OP = 'DELETE' AND is_deleting_conference(TG_RELID) THEN RETURN OLD; END IF;
    IF TG_OP = 'UPDATE' AND is_erasure(draft_of_version(OLD.version_id), to_jsonb(OLD), to_jsonb(NEW), '{"text": "[erased]"}') THEN RETURN NEW; END IF;
    RAISE EXCEPTION '% is append-only', TG_TABLE_NAME USING ERRCODE = 'integrity_constraint_violation';
  END $$;


--
-- Name: erase_version(); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.erase_version() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
  BEGIN
    IF is_erasure(OLD.recommendation_id, to_jsonb(OLD), to_jsonb(NEW), '{"title": "[erased]", "corrections": null}') THEN RETURN NEW; END IF;
    RAISE EXCEPTION '% is append-only', TG_TABLE_NAME USING ERRCODE = 'integrity_constraint_violation';
  END $$;


--
-- Name: intervention_moves_forward(); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.intervention_moves_forward() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
      BEGIN
IF TG_OP = 'DELETE' THEN IF is_deleting_conference(TG_RELID) THEN RETURN OLD; END IF; END IF;
        IF TG_OP = 'DELETE' OR (OLD.ended_at IS NOT NULL AND NOT (OLD.state_at_item_end IS NOT NULL AND NEW.state_at_item_end IS NULL
            AND (NEW.used_ms, NEW.seconds_allotted, NEW.started_at, NEW.ruling) IS NOT DISTINCT FROM (OLD.used_ms, OLD.seconds_allotted, OLD.started_at, OLD.ruling)
            AND (NEW.state = OLD.state_at_item_end OR (NEW.state, NEW.ended_at) = (OLD.state, OLD.ended_at)))) OR NEW.used_ms < OLD.used_ms
          OR (NEW.delegation_id, NEW.kind, NEW.number) IS DISTINCT FROM (OLD.delegation_id, OLD.kind, OLD.number) THEN
          RAISE EXCEPTION 'an intervention cannot change this way' USING ERRCODE = 'integrity_constraint_violation';
        END IF;
        RETURN NEW;
      END $$;


--
-- Name: is_amendment_erasure(jsonb, jsonb); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.is_amendment_erasure(before jsonb, after jsonb) RETURNS boolean
    LANGUAGE plpgsql STABLE
    SET search_path TO 'public', 'pg_temp'
    AS $$
  BEGIN
    IF is_erased_amendment((before ->> 'id')::uuid) THEN
      RETURN after = before || '{"amended_text": null, "edits": null, "changes": null, "cited": null, "reason": null}'
        || jsonb_build_object('text', CASE WHEN before ->> 'text' IS NOT NULL THEN '[erased]' END);
    END IF;
    RETURN after <> before
      AND after = before || jsonb_build_object('before_adoption', without_erased_amendments(nullif(before -> 'before_adoption', 'null')));
  END $$;


--
-- Name: is_deleting_conference(oid); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.is_deleting_conference(relation oid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    SET search_path TO 'public', 'pg_temp'
    AS $$
  BEGIN
    RETURN EXISTS (SELECT FROM deleted_conference WHERE deleted_at = pg_catalog.now())
      AND pg_catalog.pg_has_role((SELECT relowner FROM pg_catalog.pg_class WHERE oid = relation), 'USAGE');
  END $$;


--
-- Name: is_erased_amendment(uuid); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.is_erased_amendment(erased_id uuid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    SET search_path TO 'public', 'pg_temp'
    AS $$
  BEGIN
    IF NOT EXISTS (SELECT FROM personal_data_record WHERE subject_id = erased_id AND kind = 'AMENDMENT_ERASED')
      OR EXISTS (SELECT FROM ballot WHERE amendment_id = erased_id) THEN RETURN false; END IF;
    RETURN (SELECT state NOT IN ('ADOPTED', 'ACCEPTED_BY_SPONSORS') OR is_erased_amendment(parent_id) FROM amendment WHERE id = erased_id);
  END $$;


--
-- Name: is_erasure(uuid, jsonb, jsonb, jsonb); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.is_erasure(draft uuid, before jsonb, after jsonb, erased jsonb) RETURNS boolean
    LANGUAGE plpgsql STABLE
    SET search_path TO 'public', 'pg_temp'
    AS $$
  BEGIN
    RETURN after = before || coalesce((SELECT jsonb_object_agg(key, value) FROM jsonb_each(erased) WHERE before -> key <> 'null'), '{}')
      AND EXISTS (SELECT FROM personal_data_record WHERE subject_id = draft AND kind = 'DRAFT_ERASED')
      AND NOT EXISTS (SELECT FROM ballot WHERE recommendation_id = draft);
  END $$;


--
-- Name: marks_stay(); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.marks_stay() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
      BEGIN
        IF OLD.has_voted AND (NEW.has_voted, NEW.marked_by_id, NEW.mark_key) IS DISTINCT FROM (OLD.has_voted, OLD.marked_by_id, OLD.mark_key)
          OR NOT OLD.has_voted AND NEW.has_voted
            AND NOT EXISTS (SELECT FROM ballot WHERE id = NEW.ballot_id AND mode = 'SECRET' AND state IN ('OPEN', 'LOCKING')) THEN
          RAISE EXCEPTION 'a mark on the roll is made once, while a secret ballot is open' USING ERRCODE = 'integrity_constraint_violation';
        END IF;
        RETURN NEW;
      END $$;


--
-- Name: origin_of_a_new_text(); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.origin_of_a_new_text() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
      BEGIN
        IF EXISTS (SELECT FROM recommendation_origin WHERE origin_id = NEW.recommendation_id) THEN
          RAISE EXCEPTION 'a text that others came from gets no origins' USING ERRCODE = 'integrity_constraint_violation';
        END IF;
        RETURN NEW;
      END $$;


--
-- Name: papers_while_open(); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.papers_while_open() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
      BEGIN
        IF EXISTS (
          SELECT FROM (SELECT DISTINCT ballot_id FROM given) g
          WHERE NOT EXISTS (SELECT FROM ballot WHERE id = g.ballot_id AND mode = 'SECRET' AND (state IN ('OPEN', 'LOCKING')) = (TG_OP = 'INSERT'))
        ) THEN
          RAISE EXCEPTION 'papers come into the box of an open ballot, and leave it with its end' USING ERRCODE = 'integrity_constraint_violation';
        END IF;
        RETURN NULL;
      END $$;


--
-- Name: paragraph_text_while_draft(); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.paragraph_text_while_draft() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'public', 'pg_temp'
    AS $$
      BEGIN
IF TG_OP = 'DELETE' THEN IF is_deleting_conference(TG_RELID) THEN RETURN OLD; END IF; END IF; IF TG_OP = 'UPDATE' THEN IF is_erasure(draft_of_version(OLD.version_id), to_jsonb(OLD), to_jsonb(NEW), '{"text": "[erased]"}') THEN RETURN NEW; END IF; END IF;
        IF EXISTS (SELECT FROM recommendation_text WHERE version_id = OLD.version_id AND locale = OLD.locale AND conformity <> 'DRAFT') THEN
          RAISE EXCEPTION 'the text of a paragraph is settled' USING ERRCODE = 'integrity_constraint_violation';
        END IF;
        RETURN CASE TG_OP WHEN 'DELETE' THEN OLD ELSE NEW END;
      END $$;


--
-- Name: recommendation_keeps_symbol(); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.recommendation_keeps_symbol() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'public', 'pg_temp'
    AS $$
        BEGIN
          IF (NEW.round_table_id IS DISTINCT FROM OLD.round_table_id OR NEW.symbol IS DISTINCT FROM OLD.symbol) THEN RAISE EXCEPTION 'a text keeps its symbol' USING ERRCODE = 'integrity_constraint_violation'; END IF;
          RETURN NEW;
        END $$;


--
-- Name: recommendation_moves_forward(); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.recommendation_moves_forward() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'public', 'pg_temp'
    AS $$
        BEGIN
          IF (NEW.current_version IS DISTINCT FROM OLD.current_version)
      AND NEW.current_version IS DISTINCT FROM (SELECT max(number) FROM recommendation_version WHERE recommendation_id = OLD.id) THEN RAISE EXCEPTION 'a text shows its newest version' USING ERRCODE = 'integrity_constraint_violation'; END IF;
          RETURN NEW;
        END $$;


--
-- Name: recommendation_origin_until_adopted(); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.recommendation_origin_until_adopted() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'public', 'pg_temp'
    AS $$
        BEGIN
          IF (EXISTS (
  SELECT FROM conclusion_item i JOIN conclusions c USING (conference_id) WHERE i.recommendation_id = NEW.recommendation_id AND c.published_at IS NOT NULL) OR EXISTS (
  SELECT FROM ballot b JOIN decision d ON d.ballot_id = b.id
  WHERE b.recommendation_id = NEW.recommendation_id AND b.amendment_id IS NULL AND b.motion_id IS NULL AND b.state = 'DECLARED' AND d.outcome = 'ADOPTED')) THEN RAISE EXCEPTION 'an adopted text keeps its origins' USING ERRCODE = 'integrity_constraint_violation'; END IF;
          RETURN NEW;
        END $$;


--
-- Name: recommendation_paragraph_with_version(); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.recommendation_paragraph_with_version() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'public', 'pg_temp'
    AS $$
        BEGIN
          IF EXISTS (SELECT FROM paragraph_text WHERE version_id = ANY (ARRAY(SELECT DISTINCT version_id FROM added))) THEN RAISE EXCEPTION 'a version gets no more paragraphs' USING ERRCODE = 'integrity_constraint_violation'; END IF;
          RETURN NEW;
        END $$;


--
-- Name: recommendation_stays_adopted(); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.recommendation_stays_adopted() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'public', 'pg_temp'
    AS $$
        BEGIN
          IF (NEW.title IS DISTINCT FROM OLD.title OR NEW.title_translations IS DISTINCT FROM OLD.title_translations OR NEW.current_version IS DISTINCT FROM OLD.current_version) AND (EXISTS (
  SELECT FROM conclusion_item i JOIN conclusions c USING (conference_id) WHERE i.recommendation_id = OLD.id AND c.published_at IS NOT NULL) OR EXISTS (
  SELECT FROM ballot b JOIN decision d ON d.ballot_id = b.id
  WHERE b.recommendation_id = OLD.id AND b.amendment_id IS NULL AND b.motion_id IS NULL AND b.state = 'DECLARED' AND d.outcome = 'ADOPTED'))
      OR (NEW.state IS DISTINCT FROM OLD.state) AND EXISTS (
  SELECT FROM conclusion_item i JOIN conclusions c USING (conference_id) WHERE i.recommendation_id = OLD.id AND c.published_at IS NOT NULL) THEN RAISE EXCEPTION 'a text stays as it was adopted' USING ERRCODE = 'integrity_constraint_violation'; END IF;
          RETURN NEW;
        END $$;


--
-- Name: recommendation_text_until_adopted(); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.recommendation_text_until_adopted() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'public', 'pg_temp'
    AS $$
        BEGIN
          IF (EXISTS (
  SELECT FROM conclusion_item i JOIN conclusions c USING (conference_id) WHERE i.recommendation_id = draft_of_version(NEW.version_id) AND c.published_at IS NOT NULL) OR EXISTS (
  SELECT FROM ballot b JOIN decision d ON d.ballot_id = b.id
  WHERE b.recommendation_id = draft_of_version(NEW.version_id) AND b.amendment_id IS NULL AND b.motion_id IS NULL AND b.state = 'DECLARED' AND d.outcome = 'ADOPTED')) THEN RAISE EXCEPTION 'an adopted text keeps its languages' USING ERRCODE = 'integrity_constraint_violation'; END IF;
          RETURN NEW;
        END $$;


--
-- Name: recommendation_version_until_adopted(); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.recommendation_version_until_adopted() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'public', 'pg_temp'
    AS $$
        BEGIN
          IF (EXISTS (
  SELECT FROM conclusion_item i JOIN conclusions c USING (conference_id) WHERE i.recommendation_id = NEW.recommendation_id AND c.published_at IS NOT NULL) OR EXISTS (
  SELECT FROM ballot b JOIN decision d ON d.ballot_id = b.id
  WHERE b.recommendation_id = NEW.recommendation_id AND b.amendment_id IS NULL AND b.motion_id IS NULL AND b.state = 'DECLARED' AND d.outcome = 'ADOPTED')) THEN RAISE EXCEPTION 'an adopted text gets no new version' USING ERRCODE = 'integrity_constraint_violation'; END IF;
          RETURN NEW;
        END $$;


--
-- Name: refuse_change(); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.refuse_change() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
      BEGIN
IF TG_OP = 'DELETE' THEN IF is_deleting_conference(TG_RELID) THEN RETURN OLD; END IF; END IF;
        RAISE EXCEPTION '% is append-only', TG_TABLE_NAME USING ERRCODE = 'integrity_constraint_violation';
      END $$;


--
-- Name: search_vector(text, text); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.search_vector(source text, locale text) RETURNS tsvector
    LANGUAGE plpgsql IMMUTABLE COST 10000 PARALLEL SAFE
    AS $_$
  DECLARE
    words text := lower(left(source, 20000) COLLATE "C");
    plain text;
    stemmer regconfig;
    vector tsvector;
  BEGIN
    IF source IS NULL THEN RETURN ''; END IF;
    words := regexp_replace(words, '[\u00ad\u0640\u200c-\u200f\u061c\ufeff]', '', 'g');
    words := regexp_replace(words, '[\u0001-/:-@[-\u0060{-\u00bf\u00d7\u00f7\u060c\u061b\u061f\u066a-\u066d\u06d4\u2000-\u2bff]+', ' ', 'g');
    plain := words;
    IF octet_length(words) > length(words) THEN
      words := translate(words, 'ÀÁÂÃÄÅÆÇÈÉÊËÌÍÎÏÑÒÓÔÕÖØÙÚÛÜÝŸŒ', 'àáâãäåæçèéêëìíîïñòóôõöøùúûüýÿœ');
      plain := regexp_replace(normalize(words, NFD), '[\u0300-\u036f\u064b-\u065f\u0670]', '', 'g');
      plain := replace(translate(normalize(plain, NFC), 'ةى٠١٢٣٤٥٦٧٨٩', 'هي0123456789'), 'œ', 'oe');
    END IF;
    vector := strip(to_tsvector('simple', plain));
    FOREACH stemmer IN ARRAY CASE locale
      WHEN 'AR' THEN '{arabic}' WHEN 'EN' THEN '{english}' WHEN 'ES' THEN '{spanish}' WHEN 'FR' THEN '{french}'
      ELSE '{arabic,english,spanish,french}' END::regconfig[]
    LOOP
      vector := vector || strip(to_tsvector(stemmer, words));
      IF plain <> words THEN vector := vector || strip(to_tsvector(stemmer, plain)); END IF;
    END LOOP;
    IF source ~ '[-.\u2010\u2011]' THEN
      vector := vector || (
        SELECT strip(to_tsvector('simple', joined) || to_tsvector('english', joined) || to_tsvector('french', joined)
                     || to_tsvector('spanish', joined))
        FROM (
          SELECT coalesce(string_agg(DISTINCT translate(parts[1], E'-.\u2010\u2011', ''), ' '), '') AS joined
          FROM regexp_matches(
            lower(regexp_replace(normalize(left(source, 20000), NFKD), '[\u00ad\u0300-\u036f]', '', 'g') COLLATE "C"),
            '[a-z]+(?:[-\u2010\u2011][a-z]+)+|\m[a-z]{1,2}(?:\.[a-z]{1,2})+\M', 'g') parts
        ) compounds);
    END IF;
    IF plain ~ '[\u02bc\u0621-\u06ff\ufb00-\ufefc]' THEN
      plain := regexp_replace(normalize(plain, NFKD), '[\u0300-\u036f\u0640\u064b-\u065f\u0670]', '', 'g');
      plain := translate(left(plain, 20000), E'ةىیکٱ۰۱۲۳۴۵۶۷۸۹\u02bc', 'هييكا0123456789 ');
      plain := regexp_replace(plain, '[\u0621-\u064a]+', ' \& ', 'g');
      vector := vector || strip(to_tsvector('simple', plain)) || (
        SELECT array_to_tsvector(coalesce(array_agg(
          CASE WHEN particle ~ '^[وف]?[بلك]?$' AND particle <> '' AND length(form) < 4 THEN '~' ELSE '' END || form), '{}'))
        FROM (
          SELECT particle, substr(word, length(particle) + 1) AS rest
          FROM (SELECT DISTINCT word FROM unnest(string_to_array(plain, ' ')) word
                WHERE length(word) < 30 AND ascii(word) BETWEEN 1569 AND 1610) arabic
          JOIN unnest('{"","ب","ل","ك","ال","بال","كال","لل","و","وب","ول","وك","وال","وبال","وكال","ولل","ف","فب","فل","فك","فال","فبال","فكال","فلل"}'::text[]) particle ON starts_with(word, particle)
        ) stripped, unnest(ARRAY[rest, left(rest, 3) || regexp_replace(substr(rest, 4), 'ي?(ات|تين|تان|ت|ين|ون|ان)?(ه|ها|هم|هما|هن|نا|كم|ا)?$', '')]) form
        WHERE length(rest) > 1);
    END IF;
    RETURN vector;
  END $_$;


--
-- Name: votes_while_open(); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.votes_while_open() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
      BEGIN
        IF EXISTS (
          SELECT FROM (SELECT DISTINCT ballot_id FROM given) g
          WHERE NOT EXISTS (SELECT FROM ballot WHERE id = g.ballot_id AND state IN ('OPEN', 'LOCKING'))
        ) THEN
          RAISE EXCEPTION 'the ballot takes no votes' USING ERRCODE = 'integrity_constraint_violation';
        END IF;
        RETURN NULL;
      END $$;


--
-- Name: without_erased_amendments(jsonb); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.without_erased_amendments(saved jsonb) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    SET search_path TO 'public', 'pg_temp'
    AS $$
  BEGIN
    RETURN saved || jsonb_build_object(
      'amendments', ARRAY(SELECT a FROM jsonb_array_elements(saved -> 'amendments') a WHERE NOT is_erased_amendment((a ->> 'id')::uuid)),
      'texts', ARRAY(SELECT t FROM jsonb_array_elements(saved -> 'texts') t WHERE NOT is_erased_amendment((t ->> 'amendmentId')::uuid)));
  END $$;


SET default_tablespace = '';

SET default_table_access_method = heap;

--
-- Name: access_code; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.access_code (
    id uuid NOT NULL,
    account_id uuid NOT NULL,
    code_hash bytea NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    created_by uuid,
    expires_at timestamp with time zone NOT NULL,
    revoked_at timestamp with time zone,
    issuer text,
    subject text,
    email text,
    is_for_mail boolean DEFAULT false NOT NULL,
    CONSTRAINT access_code_identity CHECK (((issuer IS NULL) = ((subject IS NULL) AND (email IS NULL))))
);


--
-- Name: account; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.account (
    id uuid NOT NULL,
    display_name text NOT NULL,
    is_admin boolean DEFAULT false NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    suspended_at timestamp with time zone,
    conference_id uuid,
    CONSTRAINT account_administrator_outside_conferences CHECK (((NOT is_admin) OR (conference_id IS NULL))),
    CONSTRAINT account_display_name_length CHECK (((length(display_name) >= 1) AND (length(display_name) <= 200)))
);


--
-- Name: action; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.action (
    id uuid NOT NULL,
    recommendation_id uuid NOT NULL,
    country_code text NOT NULL,
    text text NOT NULL,
    agency text,
    due_on date,
    version integer DEFAULT 1 NOT NULL,
    status text DEFAULT 'PLANNED'::text NOT NULL,
    audience text DEFAULT 'SECRETARIAT'::text NOT NULL,
    CONSTRAINT action_audience CHECK ((audience = ANY (ARRAY['SECRETARIAT'::text, 'REGION'::text, 'ALL'::text]))),
    CONSTRAINT action_country_code_form CHECK ((country_code ~ '^[A-Z]{2}$'::text)),
    CONSTRAINT action_status CHECK ((status = ANY (ARRAY['PLANNED'::text, 'IN_PROGRESS'::text, 'DONE'::text, 'DROPPED'::text]))),
    CONSTRAINT action_version CHECK ((version > 0))
);


--
-- Name: agenda_conclusion; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.agenda_conclusion (
    agenda_item_id uuid NOT NULL,
    recommendation_id uuid NOT NULL
);


--
-- Name: agenda_item; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.agenda_item (
    id uuid NOT NULL,
    round_table_id uuid NOT NULL,
    "position" integer NOT NULL,
    title text NOT NULL,
    kind text NOT NULL,
    state text NOT NULL,
    minutes integer,
    title_translations jsonb DEFAULT '{}'::jsonb NOT NULL,
    sitting_id uuid,
    shows_priority_table boolean DEFAULT false NOT NULL,
    CONSTRAINT agenda_item_kind CHECK ((kind = ANY (ARRAY['INFORMATION'::text, 'DISCUSSION'::text, 'DECISION'::text]))),
    CONSTRAINT agenda_item_minutes CHECK ((minutes > 0)),
    CONSTRAINT agenda_item_position CHECK (("position" > 0)),
    CONSTRAINT agenda_item_state CHECK ((state = ANY (ARRAY['PENDING'::text, 'UNDER_DISCUSSION'::text, 'CLOSED'::text, 'DEFERRED'::text])))
);


--
-- Name: agenda_source; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.agenda_source (
    agenda_item_id uuid NOT NULL,
    theme_id uuid NOT NULL
);


--
-- Name: agreed_paragraph; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.agreed_paragraph (
    recommendation_id uuid NOT NULL,
    paragraph_id uuid NOT NULL,
    text_hash text NOT NULL
);


--
-- Name: agreement; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.agreement (
    ballot_id uuid NOT NULL,
    wording_hash text NOT NULL
);


--
-- Name: amendment; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.amendment (
    id uuid NOT NULL,
    recommendation_id uuid NOT NULL,
    round_table_id uuid NOT NULL,
    number integer NOT NULL,
    base_version integer NOT NULL,
    kind text NOT NULL,
    paragraph_id uuid,
    after_paragraph_id uuid,
    place integer[],
    paragraph_kind text,
    text text,
    amended_text text,
    parent_id uuid,
    state text NOT NULL,
    reason text,
    proposed_by_id uuid NOT NULL,
    submitted_by_id uuid,
    proposed_at timestamp with time zone DEFAULT now() NOT NULL,
    settled_at timestamp with time zone,
    edits jsonb,
    alternatives integer[] DEFAULT '{}'::integer[] NOT NULL,
    changes jsonb,
    before_adoption jsonb,
    cited jsonb,
    is_entered_by_staff boolean DEFAULT false NOT NULL,
    CONSTRAINT amendment_kind CHECK ((kind = ANY (ARRAY['ADD'::text, 'DELETE'::text, 'REPLACE'::text, 'MOVE'::text]))),
    CONSTRAINT amendment_number CHECK ((number > 0)),
    CONSTRAINT amendment_paragraph_kind CHECK ((paragraph_kind = ANY (ARRAY['PREAMBULAR'::text, 'OPERATIVE'::text]))),
    CONSTRAINT amendment_settled CHECK (((settled_at IS NULL) = (state = ANY (ARRAY['PROPOSED'::text, 'IN_ORDER'::text, 'PUT_TO_VOTE'::text])))),
    CONSTRAINT amendment_shape CHECK (
CASE
    WHEN (parent_id IS NOT NULL) THEN ((kind = 'REPLACE'::text) AND (paragraph_id IS NULL) AND (place IS NULL) AND (paragraph_kind IS NULL) AND (text IS NOT NULL))
    ELSE (((kind = 'ADD'::text) = (paragraph_id IS NULL)) AND ((kind = 'ADD'::text) = (paragraph_kind IS NOT NULL)) AND ((kind = ANY (ARRAY['ADD'::text, 'MOVE'::text])) = (place IS NOT NULL)) AND ((kind = ANY (ARRAY['ADD'::text, 'REPLACE'::text])) = (text IS NOT NULL)))
END),
    CONSTRAINT amendment_state CHECK ((state = ANY (ARRAY['PROPOSED'::text, 'IN_ORDER'::text, 'OUT_OF_ORDER'::text, 'ACCEPTED_BY_SPONSORS'::text, 'PUT_TO_VOTE'::text, 'ADOPTED'::text, 'REJECTED'::text, 'WITHDRAWN'::text, 'LAPSED'::text]))),
    CONSTRAINT amendment_text_length CHECK (((length(text) >= 1) AND (length(text) <= 300000)))
);


--
-- Name: amendment_acceptance; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.amendment_acceptance (
    amendment_id uuid NOT NULL,
    delegation_id uuid NOT NULL,
    accepted_by_id uuid NOT NULL,
    accepted_at timestamp with time zone DEFAULT now() NOT NULL
);


--
-- Name: amendment_position; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.amendment_position (
    amendment_id uuid NOT NULL,
    wording_hash text NOT NULL,
    delegation_id uuid NOT NULL,
    stance text NOT NULL,
    is_noted_by_staff boolean NOT NULL,
    taken_at timestamp with time zone DEFAULT now() NOT NULL,
    CONSTRAINT amendment_position_stance CHECK ((stance = ANY (ARRAY['SUPPORT'::text, 'OPPOSE'::text])))
);


--
-- Name: amendment_text; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.amendment_text (
    amendment_id uuid NOT NULL,
    locale text NOT NULL,
    text text NOT NULL,
    edits jsonb,
    filed_by_id uuid NOT NULL,
    changes jsonb,
    CONSTRAINT amendment_text_size CHECK (((length(text) >= 1) AND (length(text) <= 1000000)))
);


--
-- Name: amendment_withdrawal; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.amendment_withdrawal (
    amendment_id uuid NOT NULL,
    withdrawn_by_id uuid NOT NULL,
    replacement_id uuid,
    is_reworded boolean DEFAULT false NOT NULL
);


--
-- Name: announcement; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.announcement (
    id uuid NOT NULL,
    conference_id uuid NOT NULL,
    round_table_id uuid,
    original_locale text NOT NULL,
    texts jsonb NOT NULL,
    made_at timestamp with time zone DEFAULT now() NOT NULL,
    withdrawn_at timestamp with time zone
);


--
-- Name: annulment; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.annulment (
    ballot_id uuid NOT NULL,
    reason text NOT NULL,
    proposed_by_id uuid NOT NULL,
    proposed_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    confirmed_by_id uuid,
    confirmed_at timestamp with time zone,
    number integer NOT NULL,
    proposed_as text NOT NULL,
    withdrawn_at timestamp with time zone,
    undoes_agreement boolean DEFAULT false NOT NULL,
    CONSTRAINT annulment_confirmed CHECK (((confirmed_by_id IS NULL) = (confirmed_at IS NULL))),
    CONSTRAINT annulment_number CHECK ((number > 0)),
    CONSTRAINT annulment_proposed_as CHECK ((proposed_as = ANY (ARRAY['CHAIR'::text, 'SECRETARIAT'::text]))),
    CONSTRAINT annulment_reason CHECK (((length(reason) >= 1) AND (length(reason) <= 500))),
    CONSTRAINT annulment_settled_once CHECK (((confirmed_at IS NULL) OR (withdrawn_at IS NULL))),
    CONSTRAINT annulment_two_persons CHECK (((confirmed_by_id <> proposed_by_id) OR undoes_agreement))
);


--
-- Name: answer_part; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.answer_part (
    id uuid NOT NULL,
    answer_id uuid NOT NULL,
    consultation_id uuid NOT NULL,
    question_number integer NOT NULL,
    text text NOT NULL,
    choices integer[] NOT NULL,
    version integer NOT NULL,
    draft jsonb,
    CONSTRAINT answer_part_version CHECK ((version > 0))
);


--
-- Name: api_token; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.api_token (
    id uuid NOT NULL,
    name text NOT NULL,
    token_hash bytea NOT NULL,
    scopes text[] NOT NULL,
    is_for_all_conferences boolean NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    creator_id uuid,
    expires_at timestamp with time zone NOT NULL,
    revoked_at timestamp with time zone,
    last_used_at timestamp with time zone
);


--
-- Name: appointment; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.appointment (
    id uuid NOT NULL,
    round_table_id uuid NOT NULL,
    participation_id uuid NOT NULL,
    conference_id uuid NOT NULL,
    role text NOT NULL,
    appointed_at timestamp with time zone DEFAULT now() NOT NULL,
    ended_at timestamp with time zone,
    is_in_record boolean DEFAULT true NOT NULL,
    CONSTRAINT appointment_role CHECK ((role = ANY (ARRAY['FACILITATOR'::text, 'VICE_CHAIR'::text, 'RAPPORTEUR'::text, 'OBSERVER'::text])))
);


--
-- Name: arranged_row; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.arranged_row (
    id uuid NOT NULL,
    round_table_id uuid NOT NULL,
    title text NOT NULL,
    locale text,
    title_translations jsonb NOT NULL,
    theme_id uuid
);


--
-- Name: audience_question; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.audience_question (
    id uuid NOT NULL,
    round_table_id uuid NOT NULL,
    presentation_id uuid NOT NULL,
    author_id uuid NOT NULL,
    is_named boolean NOT NULL,
    text text NOT NULL,
    state text NOT NULL,
    is_shown boolean DEFAULT false NOT NULL,
    merged_into_id uuid,
    reason text,
    asked_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    locale text,
    CONSTRAINT audience_question_merged CHECK (((state = 'MERGED'::text) = (merged_into_id IS NOT NULL))),
    CONSTRAINT audience_question_reason CHECK (((state = 'SET_ASIDE'::text) = (reason IS NOT NULL))),
    CONSTRAINT audience_question_shown CHECK (((NOT is_shown) OR (state = 'OPEN'::text))),
    CONSTRAINT audience_question_state CHECK ((state = ANY (ARRAY['OPEN'::text, 'ANSWERED'::text, 'MERGED'::text, 'SET_ASIDE'::text, 'WITHDRAWN'::text]))),
    CONSTRAINT audience_question_text_length CHECK (((length(text) >= 1) AND (length(text) <= 500)))
);


--
-- Name: ballot; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.ballot (
    id uuid NOT NULL,
    round_table_id uuid NOT NULL,
    recommendation_id uuid NOT NULL,
    version_number integer NOT NULL,
    version_hash text NOT NULL,
    question text NOT NULL,
    mode text NOT NULL,
    majority text NOT NULL,
    tally_visibility text NOT NULL,
    state text NOT NULL,
    rule_set_id uuid NOT NULL,
    members integer NOT NULL,
    present_at_open integer NOT NULL,
    opened_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    opened_by_id uuid NOT NULL,
    closes_at timestamp with time zone,
    closed_at timestamp with time zone,
    closed_by_id uuid,
    declared_at timestamp with time zone,
    cancel_reason text,
    quorum_base integer,
    locking_at timestamp with time zone,
    supersedes_id uuid,
    amendment_id uuid,
    subject_hash text,
    subject text,
    majority_name text,
    round integer DEFAULT 1 NOT NULL,
    previous_round_id uuid,
    warnings text[] DEFAULT '{}'::text[] NOT NULL,
    closes_at_before_countdown timestamp with time zone,
    question_translations jsonb DEFAULT '{}'::jsonb NOT NULL,
    motion_id uuid,
    motion_kind text,
    motion_paragraph_ids uuid[],
    moved_by_id uuid,
    CONSTRAINT ballot_closed_at CHECK (((state = ANY (ARRAY['OPEN'::text, 'LOCKING'::text])) = (closed_at IS NULL))),
    CONSTRAINT ballot_locking_at CHECK (((state <> 'LOCKING'::text) OR ((locking_at IS NOT NULL) AND (closes_at IS NOT NULL)))),
    CONSTRAINT ballot_majority CHECK ((majority = ANY (ARRAY['CONSENSUS'::text, 'SIMPLE'::text, 'TWO_THIRDS'::text, 'ABSOLUTE_OF_MEMBERS'::text, 'TWO_THIRDS_OF_MEMBERS'::text, 'UNANIMITY'::text, 'OTHER'::text]))),
    CONSTRAINT ballot_majority_name CHECK (((majority = 'OTHER'::text) = (majority_name IS NOT NULL))),
    CONSTRAINT ballot_mode CHECK ((mode = ANY (ARRAY['CONSENSUS'::text, 'RECORDED'::text, 'ROLL_CALL'::text, 'SECRET'::text]))),
    CONSTRAINT ballot_motion CHECK (
CASE motion_kind
    WHEN 'NO_ACTION'::text THEN ((motion_id IS NOT NULL) AND (amendment_id IS NULL) AND (motion_paragraph_ids IS NULL))
    WHEN 'SEPARATE_VOTE'::text THEN ((motion_id IS NOT NULL) AND (amendment_id IS NULL) AND (motion_paragraph_ids IS NOT NULL))
    ELSE (num_nonnulls(motion_id, motion_kind, motion_paragraph_ids) = 0)
END),
    CONSTRAINT ballot_mover CHECK (((moved_by_id IS NULL) OR (motion_id IS NOT NULL))),
    CONSTRAINT ballot_round CHECK (((round >= 1) AND ((round = 1) = (previous_round_id IS NULL)))),
    CONSTRAINT ballot_state CHECK ((state = ANY (ARRAY['OPEN'::text, 'LOCKING'::text, 'CLOSED'::text, 'DECLARED'::text, 'CANCELLED'::text, 'ANNULLED'::text]))),
    CONSTRAINT ballot_subject CHECK (((subject IS NULL) = (subject_hash IS NULL))),
    CONSTRAINT ballot_tally_visibility CHECK ((tally_visibility = ANY (ARRAY['HIDDEN'::text, 'TURNOUT'::text, 'LIVE'::text])))
);


--
-- Name: ballot_call; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.ballot_call (
    ballot_id uuid NOT NULL,
    number integer NOT NULL,
    delegation_id uuid NOT NULL,
    called_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    called_by_id uuid NOT NULL,
    CONSTRAINT ballot_call_number CHECK ((number > 0))
);


--
-- Name: ballot_eligibility; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.ballot_eligibility (
    ballot_id uuid NOT NULL,
    delegation_id uuid NOT NULL,
    present_at_open boolean NOT NULL,
    present_at_close boolean,
    call_order integer,
    admitted_at timestamp with time zone,
    admitted_by_id uuid,
    has_voted boolean DEFAULT false NOT NULL,
    marked_by_id uuid,
    mark_key bytea,
    absent_at timestamp with time zone,
    CONSTRAINT ballot_eligibility_admitted CHECK (((admitted_at IS NULL) = (admitted_by_id IS NULL))),
    CONSTRAINT ballot_eligibility_marked CHECK (((has_voted = (marked_by_id IS NOT NULL)) AND (has_voted OR (mark_key IS NULL))))
);


--
-- Name: ballot_seal; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.ballot_seal (
    ballot_id uuid NOT NULL,
    directory_id uuid NOT NULL,
    public_key bytea NOT NULL,
    fault text,
    CONSTRAINT ballot_seal_fault CHECK ((fault = ANY (ARRAY['KEY_MISSING'::text, 'PAPERS_DIFFER'::text, 'PAPER_DAMAGED'::text])))
);


--
-- Name: bilateral_arrangement; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.bilateral_arrangement (
    conference_id uuid NOT NULL,
    started_at timestamp with time zone,
    arranged_at timestamp with time zone,
    arranged integer DEFAULT 0 NOT NULL,
    requested integer DEFAULT 0 NOT NULL,
    is_optimal boolean DEFAULT false NOT NULL,
    CONSTRAINT bilateral_arrangement_totals CHECK (((arranged >= 0) AND (arranged <= requested)))
);


--
-- Name: bilateral_attendee; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.bilateral_attendee (
    request_id uuid NOT NULL,
    is_first boolean NOT NULL,
    delegation_id uuid NOT NULL,
    sitting_id uuid NOT NULL,
    table_number integer NOT NULL,
    CONSTRAINT bilateral_attendee_table_number CHECK ((table_number > 0))
);


--
-- Name: bilateral_request; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.bilateral_request (
    id uuid NOT NULL,
    conference_id uuid NOT NULL,
    first_delegation_id uuid NOT NULL,
    second_delegation_id uuid NOT NULL,
    requester_id uuid NOT NULL,
    priority text NOT NULL,
    state text NOT NULL,
    CONSTRAINT bilateral_request_pair CHECK ((first_delegation_id < second_delegation_id)),
    CONSTRAINT bilateral_request_priority CHECK ((priority = ANY (ARRAY['MUST'::text, 'WISH'::text]))),
    CONSTRAINT bilateral_request_requester CHECK (((requester_id = first_delegation_id) OR (requester_id = second_delegation_id))),
    CONSTRAINT bilateral_request_state CHECK ((state = ANY (ARRAY['PENDING'::text, 'ACCEPTED'::text, 'DECLINED'::text])))
);


--
-- Name: breakout; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.breakout (
    id uuid NOT NULL,
    round_table_id uuid NOT NULL,
    agenda_item_id uuid NOT NULL,
    title text,
    locale text NOT NULL,
    title_translations jsonb DEFAULT '{}'::jsonb NOT NULL,
    is_open boolean NOT NULL,
    resumes_with_item boolean DEFAULT false NOT NULL,
    hides_names boolean NOT NULL,
    posted_count integer DEFAULT 0 NOT NULL,
    shown_idea_id uuid,
    shown_topic_id uuid,
    timer_ends_at timestamp with time zone
);


--
-- Name: bureau_answer; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.bureau_answer (
    id uuid NOT NULL,
    consultation_id uuid NOT NULL,
    delegation_id uuid NOT NULL,
    version integer DEFAULT 0 NOT NULL,
    submitted_at timestamp with time zone,
    reopened_at timestamp with time zone
);


--
-- Name: calendar_feed; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.calendar_feed (
    account_id uuid NOT NULL,
    secret_hash bytea NOT NULL,
    access_code_id uuid NOT NULL,
    locale text NOT NULL,
    CONSTRAINT calendar_feed_locale CHECK ((locale = ANY (ARRAY['AR'::text, 'EN'::text, 'FR'::text, 'ES'::text])))
);


--
-- Name: chair_record; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.chair_record (
    id uuid NOT NULL,
    round_table_id uuid NOT NULL,
    conference_id uuid NOT NULL,
    number integer NOT NULL,
    participation_id uuid,
    recorded_by_id uuid NOT NULL,
    at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);


--
-- Name: changed_count; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.changed_count (
    id uuid NOT NULL,
    presentation_id uuid NOT NULL,
    question_id uuid
);


--
-- Name: client_mutation; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.client_mutation (
    account_id uuid NOT NULL,
    key text NOT NULL,
    deed text NOT NULL,
    input_hash bytea NOT NULL,
    result_id uuid NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    sent_hash bytea,
    CONSTRAINT client_mutation_key_length CHECK (((length(key) >= 1) AND (length(key) <= 100)))
);


--
-- Name: comment; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.comment (
    id uuid NOT NULL,
    round_table_id uuid NOT NULL,
    recommendation_id uuid NOT NULL,
    parent_id uuid,
    author_id uuid NOT NULL,
    body text NOT NULL,
    audience text NOT NULL,
    posted_at timestamp with time zone DEFAULT now() NOT NULL,
    withdrawn_at timestamp with time zone,
    locale text,
    paragraph_id uuid,
    quote text,
    quote_locale text,
    quote_start integer,
    mentions jsonb DEFAULT '[]'::jsonb NOT NULL,
    notified_delegation_ids uuid[] DEFAULT '{}'::uuid[] NOT NULL,
    supporter_ids uuid[] DEFAULT '{}'::uuid[] NOT NULL,
    edited_at timestamp with time zone,
    resolved_at timestamp with time zone,
    CONSTRAINT comment_audience CHECK ((audience = ANY (ARRAY['BODY'::text, 'PUBLIC'::text]))),
    CONSTRAINT comment_body_length CHECK (((length(body) >= 1) AND (length(body) <= 5000)))
);


--
-- Name: comment_edit; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.comment_edit (
    id uuid NOT NULL,
    comment_id uuid NOT NULL,
    number integer NOT NULL,
    body text NOT NULL,
    edited_at timestamp with time zone NOT NULL,
    CONSTRAINT comment_edit_body_length CHECK (((length(body) >= 1) AND (length(body) <= 5000)))
);


--
-- Name: conclusion_item; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.conclusion_item (
    conference_id uuid NOT NULL,
    "position" integer NOT NULL,
    recommendation_id uuid NOT NULL,
    CONSTRAINT conclusion_item_position CHECK (("position" > 0))
);


--
-- Name: conclusion_preamble; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.conclusion_preamble (
    conference_id uuid NOT NULL,
    locale text NOT NULL,
    text text NOT NULL,
    CONSTRAINT conclusion_preamble_length CHECK (((length(text) >= 1) AND (length(text) <= 20000)))
);


--
-- Name: conclusions; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.conclusions (
    conference_id uuid NOT NULL,
    version integer NOT NULL,
    arranged_by_id uuid NOT NULL,
    arranged_at timestamp with time zone DEFAULT now() NOT NULL,
    published_at timestamp with time zone,
    published_by_id uuid,
    hash text,
    paragraphs_hash text,
    CONSTRAINT conclusions_published CHECK ((((published_at IS NULL) = (hash IS NULL)) AND ((published_at IS NULL) = (published_by_id IS NULL)))),
    CONSTRAINT conclusions_version CHECK ((version > 0))
);


--
-- Name: conference; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.conference (
    id uuid NOT NULL,
    series_id uuid NOT NULL,
    number integer NOT NULL,
    title text NOT NULL,
    theme text,
    city text NOT NULL,
    starts_on date NOT NULL,
    ends_on date NOT NULL,
    time_zone text NOT NULL,
    working_languages text[] NOT NULL,
    state text NOT NULL,
    rule_set_id uuid NOT NULL,
    officials_attended integer,
    countries_attended integer,
    is_demo boolean DEFAULT false NOT NULL,
    programme_version integer DEFAULT 1 NOT NULL,
    organisation_names jsonb DEFAULT '{}'::jsonb NOT NULL,
    requires_credentials boolean DEFAULT true NOT NULL,
    series_title text,
    title_translations jsonb DEFAULT '{}'::jsonb NOT NULL,
    conclusions_title text,
    dates_changed_at timestamp with time zone,
    is_structure_audited boolean DEFAULT false NOT NULL,
    conclusions_titles jsonb,
    CONSTRAINT conference_dates CHECK ((ends_on >= starts_on)),
    CONSTRAINT conference_number CHECK ((number > 0)),
    CONSTRAINT conference_state CHECK ((state = ANY (ARRAY['PLANNED'::text, 'IN_SESSION'::text, 'CLOSED'::text])))
);


--
-- Name: consensus_objection; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.consensus_objection (
    ballot_id uuid NOT NULL,
    delegation_id uuid NOT NULL,
    delegate_id uuid NOT NULL,
    reason text,
    recorded_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    CONSTRAINT consensus_objection_reason CHECK (((length(reason) >= 1) AND (length(reason) <= 2000)))
);


--
-- Name: consultation; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.consultation (
    id uuid NOT NULL,
    conference_id uuid NOT NULL,
    title text NOT NULL,
    title_translations jsonb DEFAULT '{}'::jsonb NOT NULL,
    opened_at timestamp with time zone,
    closes_at timestamp with time zone NOT NULL,
    published_at timestamp with time zone,
    version integer DEFAULT 1 NOT NULL,
    CONSTRAINT consultation_published_after_opening CHECK (((published_at IS NULL) OR (opened_at IS NOT NULL)))
);


--
-- Name: consultation_question; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.consultation_question (
    consultation_id uuid NOT NULL,
    number integer NOT NULL,
    kind text NOT NULL,
    text text NOT NULL,
    text_translations jsonb DEFAULT '{}'::jsonb NOT NULL,
    options jsonb NOT NULL,
    CONSTRAINT consultation_question_kind CHECK ((kind = ANY (ARRAY['TEXT'::text, 'CHOICE'::text, 'RANK'::text, 'SCALE'::text])))
);


--
-- Name: consulted_bureau; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.consulted_bureau (
    consultation_id uuid NOT NULL,
    delegation_id uuid NOT NULL,
    region_id uuid
);


--
-- Name: contact; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.contact (
    participation_id uuid NOT NULL,
    address text NOT NULL,
    language text,
    access_code_id uuid,
    CONSTRAINT contact_language CHECK ((language = ANY (ARRAY['AR'::text, 'EN'::text, 'FR'::text, 'ES'::text])))
);


--
-- Name: corrigendum; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.corrigendum (
    id uuid NOT NULL,
    recommendation_id uuid NOT NULL,
    version_id uuid NOT NULL,
    locale text NOT NULL,
    reason text NOT NULL,
    changes jsonb NOT NULL,
    origin_id uuid,
    proposed_by_id uuid NOT NULL,
    proposed_as text NOT NULL,
    proposed_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    CONSTRAINT corrigendum_proposed_as CHECK ((proposed_as = ANY (ARRAY['CHAIR'::text, 'SECRETARIAT'::text]))),
    CONSTRAINT corrigendum_reason CHECK (((length(reason) >= 1) AND (length(reason) <= 500)))
);


--
-- Name: corrigendum_outcome; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.corrigendum_outcome (
    corrigendum_id uuid NOT NULL,
    recommendation_id uuid NOT NULL,
    state text NOT NULL,
    number integer,
    is_left_behind boolean NOT NULL,
    settled_by_id uuid NOT NULL,
    settled_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    CONSTRAINT corrigendum_outcome_number CHECK ((((number IS NOT NULL) = (state = 'ISSUED'::text)) AND (number > 0))),
    CONSTRAINT corrigendum_outcome_state CHECK ((state = ANY (ARRAY['ISSUED'::text, 'WITHDRAWN'::text, 'DECLINED'::text, 'LAPSED'::text])))
);


--
-- Name: credential_decision; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.credential_decision (
    id uuid NOT NULL,
    delegation_id uuid NOT NULL,
    conference_id uuid NOT NULL,
    number integer NOT NULL,
    before text NOT NULL,
    decision text NOT NULL,
    reason text NOT NULL,
    decided_by_id uuid NOT NULL,
    at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    CONSTRAINT credential_decision_before CHECK ((before = ANY (ARRAY['PENDING'::text, 'ACCEPTED'::text, 'PROVISIONAL'::text, 'REJECTED'::text]))),
    CONSTRAINT credential_decision_word CHECK ((decision = ANY (ARRAY['ACCEPTED'::text, 'PROVISIONAL'::text, 'REJECTED'::text])))
);


--
-- Name: decision; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.decision (
    ballot_id uuid NOT NULL,
    outcome text NOT NULL,
    majority text NOT NULL,
    votes_for integer,
    votes_against integer,
    abstentions integer,
    members integer NOT NULL,
    eligible integer NOT NULL,
    present_at_open integer NOT NULL,
    present_at_close integer NOT NULL,
    quorum integer NOT NULL,
    threshold integer,
    margin integer,
    explanation text NOT NULL,
    citation text NOT NULL,
    decided_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    objections integer DEFAULT 0 NOT NULL,
    quorum_base integer,
    proof_hash text,
    roll_hash text,
    papers integer,
    counting_version smallint DEFAULT 2 NOT NULL,
    CONSTRAINT decision_counts CHECK (((votes_for >= 0) AND (votes_against >= 0) AND (abstentions >= 0) AND (((votes_for + votes_against) + abstentions) <= eligible))),
    CONSTRAINT decision_objections CHECK (((objections >= 0) AND (objections <= eligible))),
    CONSTRAINT decision_outcome CHECK ((outcome = ANY (ARRAY['ADOPTED'::text, 'NOT_ADOPTED'::text, 'NO_QUORUM'::text, 'ANNULLED'::text]))),
    CONSTRAINT decision_papers CHECK ((((papers >= 0) AND (papers <= eligible)) AND (((votes_for + votes_against) + abstentions) = papers))),
    CONSTRAINT decision_withheld CHECK (((num_nulls(votes_for, votes_against, abstentions, threshold, margin) = ANY (ARRAY[0, 5])) AND ((votes_for IS NOT NULL) OR (papers IS NOT NULL))))
);


--
-- Name: delegate; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.delegate (
    id uuid NOT NULL,
    delegation_id uuid NOT NULL,
    participation_id uuid NOT NULL,
    conference_id uuid NOT NULL,
    function text NOT NULL,
    withdrawn_at timestamp with time zone,
    CONSTRAINT delegate_function CHECK ((function = ANY (ARRAY['HEAD'::text, 'ALTERNATE'::text, 'DELEGATE'::text, 'ADVISER'::text])))
);


--
-- Name: delegation; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.delegation (
    id uuid NOT NULL,
    conference_id uuid NOT NULL,
    country_code text,
    organisation text,
    kind text NOT NULL,
    region_id uuid,
    credentials text NOT NULL,
    voting_suspended boolean DEFAULT false NOT NULL,
    country_names jsonb,
    bureau text,
    "position" integer NOT NULL,
    withdrawn_at timestamp with time zone,
    CONSTRAINT delegation_country_code_form CHECK ((country_code ~ '^[A-Z]{2}$'::text)),
    CONSTRAINT delegation_country_names CHECK (((country_code IS NULL) = (country_names IS NULL))),
    CONSTRAINT delegation_credentials CHECK ((credentials = ANY (ARRAY['PENDING'::text, 'ACCEPTED'::text, 'PROVISIONAL'::text, 'REJECTED'::text]))),
    CONSTRAINT delegation_kind CHECK ((kind = ANY (ARRAY['MEMBER'::text, 'OBSERVER'::text]))),
    CONSTRAINT delegation_member_is_country CHECK (((kind <> 'MEMBER'::text) OR (country_code IS NOT NULL))),
    CONSTRAINT delegation_represents_one CHECK (((country_code IS NULL) <> (organisation IS NULL)))
);


--
-- Name: deleted_conference; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.deleted_conference (
    id uuid NOT NULL,
    symbol text NOT NULL,
    deleted_at timestamp with time zone DEFAULT now() NOT NULL,
    last_head text NOT NULL
);


--
-- Name: disowned_amendment; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.disowned_amendment (
    amendment_id uuid NOT NULL,
    disowned_at timestamp with time zone DEFAULT now() NOT NULL
);


--
-- Name: drafting_group; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.drafting_group (
    round_table_id uuid NOT NULL,
    origin_id uuid NOT NULL,
    copy_id uuid NOT NULL,
    amendment_origins jsonb NOT NULL,
    taken_version integer NOT NULL,
    returned_version integer,
    formed_at timestamp with time zone DEFAULT now() NOT NULL,
    returned_at timestamp with time zone
);


--
-- Name: editorial_correction; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.editorial_correction (
    version_id uuid NOT NULL,
    recommendation_id uuid NOT NULL,
    version integer NOT NULL,
    paragraph_id uuid,
    paragraph_number text,
    former_words text,
    words text,
    level text,
    undone_at timestamp with time zone
);


--
-- Name: emblem; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.emblem (
    conference_id uuid NOT NULL,
    width integer NOT NULL,
    height integer NOT NULL,
    png bytea NOT NULL
);


--
-- Name: failed_attempt; Type: TABLE; Schema: public; Owner: -
--

CREATE UNLOGGED TABLE public.failed_attempt (
    key character varying(255) NOT NULL,
    points integer DEFAULT 0 NOT NULL,
    expire bigint
);


--
-- Name: hall_screen; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.hall_screen (
    round_table_id uuid NOT NULL,
    participation_id uuid NOT NULL,
    conference_id uuid NOT NULL
);


--
-- Name: idea; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.idea (
    id uuid NOT NULL,
    round_table_id uuid NOT NULL,
    breakout_id uuid NOT NULL,
    delegation_id uuid NOT NULL,
    is_entered_by_staff boolean NOT NULL,
    answer_part_id uuid,
    topic_id uuid,
    posted_at timestamp with time zone DEFAULT now() NOT NULL,
    withdrawn_at timestamp with time zone,
    original_id uuid
);


--
-- Name: idea_support; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.idea_support (
    idea_id uuid NOT NULL,
    delegation_id uuid NOT NULL
);


--
-- Name: idea_topic; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.idea_topic (
    id uuid NOT NULL,
    round_table_id uuid NOT NULL,
    breakout_id uuid NOT NULL,
    title text NOT NULL,
    locale text NOT NULL,
    title_translations jsonb DEFAULT '{}'::jsonb NOT NULL,
    is_removed boolean DEFAULT false NOT NULL,
    merged_into_id uuid
);


--
-- Name: idea_wording; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.idea_wording (
    id uuid NOT NULL,
    idea_id uuid NOT NULL,
    number integer NOT NULL,
    kind text NOT NULL,
    body text NOT NULL,
    locale text NOT NULL,
    author_id uuid NOT NULL,
    written_at timestamp with time zone DEFAULT now() NOT NULL,
    CONSTRAINT idea_wording_body_length CHECK (((length(body) >= 1) AND (length(body) <= 500))),
    CONSTRAINT idea_wording_kind CHECK ((kind = ANY (ARRAY['CHALLENGE'::text, 'GOOD_PRACTICE'::text, 'REQUEST'::text])))
);


--
-- Name: intervention; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.intervention (
    id uuid NOT NULL,
    round_table_id uuid NOT NULL,
    agenda_item_id uuid NOT NULL,
    number integer NOT NULL,
    delegation_id uuid NOT NULL,
    delegate_id uuid NOT NULL,
    kind text NOT NULL,
    state text NOT NULL,
    recommendation_id uuid,
    ballot_id uuid,
    interrupted_id uuid,
    seconds_allotted integer,
    used_ms integer DEFAULT 0 NOT NULL,
    requested_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    called_at timestamp with time zone,
    started_at timestamp with time zone,
    running_since timestamp with time zone,
    ended_at timestamp with time zone,
    is_upheld boolean,
    ruling text,
    state_at_item_end text,
    restored_number integer,
    CONSTRAINT intervention_allotted CHECK ((seconds_allotted > 0)),
    CONSTRAINT intervention_ended CHECK (((state = ANY (ARRAY['DONE'::text, 'WITHDRAWN'::text, 'SKIPPED'::text])) = (ended_at IS NOT NULL))),
    CONSTRAINT intervention_kind CHECK ((kind = ANY (ARRAY['STATEMENT'::text, 'QUESTION'::text, 'RIGHT_OF_REPLY'::text, 'POINT_OF_ORDER'::text, 'EXPLANATION_OF_VOTE_BEFORE'::text, 'EXPLANATION_OF_VOTE_AFTER'::text]))),
    CONSTRAINT intervention_ruled CHECK (((is_upheld IS NULL) = (ruling IS NULL))),
    CONSTRAINT intervention_running CHECK (((state = 'SPEAKING'::text) = (running_since IS NOT NULL))),
    CONSTRAINT intervention_state CHECK ((state = ANY (ARRAY['QUEUED'::text, 'CALLED'::text, 'SPEAKING'::text, 'PAUSED'::text, 'DONE'::text, 'WITHDRAWN'::text, 'SKIPPED'::text]))),
    CONSTRAINT intervention_state_at_item_end CHECK ((state_at_item_end = ANY (ARRAY['QUEUED'::text, 'CALLED'::text, 'SPEAKING'::text, 'PAUSED'::text]))),
    CONSTRAINT intervention_used CHECK ((used_ms >= 0))
);


--
-- Name: join_request; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.join_request (
    id uuid NOT NULL,
    conference_id uuid NOT NULL,
    secret_hash bytea NOT NULL,
    number text NOT NULL,
    country_code text NOT NULL,
    name text,
    participation_id uuid,
    is_admitted boolean DEFAULT false NOT NULL,
    has_added_delegation boolean DEFAULT false NOT NULL,
    asked_at timestamp with time zone DEFAULT now() NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    CONSTRAINT join_request_name CHECK ((((name IS NULL) = is_admitted) AND ((participation_id IS NOT NULL) = is_admitted)))
);


--
-- Name: joining; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.joining (
    conference_id uuid NOT NULL,
    code text NOT NULL,
    link_key text NOT NULL,
    is_open boolean NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    allows_new_countries boolean NOT NULL
);


--
-- Name: key_directory; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.key_directory (
    number integer NOT NULL,
    id uuid,
    adopted_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    pepper_fingerprint text,
    signing_key_fingerprint text
);


--
-- Name: live_event; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.live_event (
    scope_id uuid NOT NULL,
    topic_id uuid NOT NULL,
    seq bigint NOT NULL,
    at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    kind text NOT NULL,
    body jsonb NOT NULL,
    cuts uuid[],
    ends boolean DEFAULT false NOT NULL,
    renews uuid[],
    mark integer DEFAULT 0 NOT NULL,
    prior integer DEFAULT 0 NOT NULL,
    by uuid,
    record jsonb
);


--
-- Name: live_incarnation; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.live_incarnation (
    one boolean DEFAULT true NOT NULL,
    identity text NOT NULL,
    CONSTRAINT live_incarnation_one CHECK (one)
);


--
-- Name: live_retention; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.live_retention (
    scope_id uuid NOT NULL,
    days integer NOT NULL,
    CONSTRAINT live_retention_days CHECK ((days > 0))
);


--
-- Name: live_taken; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.live_taken (
    topic_id uuid NOT NULL,
    seq bigint NOT NULL,
    omitted integer DEFAULT 0 NOT NULL,
    CONSTRAINT live_taken_omitted CHECK ((omitted >= 0)),
    CONSTRAINT live_taken_seq CHECK ((seq >= 0))
)
WITH (fillfactor='50');


--
-- Name: live_topic; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.live_topic (
    topic_id uuid NOT NULL,
    scope_id uuid NOT NULL,
    parent_id uuid,
    epoch integer DEFAULT 1 NOT NULL,
    last_seq bigint DEFAULT 0 NOT NULL,
    low_seq bigint DEFAULT 1 NOT NULL,
    mark integer DEFAULT 0 NOT NULL,
    ended boolean DEFAULT false NOT NULL,
    is_trail_closed boolean DEFAULT false NOT NULL
)
WITH (fillfactor='50', autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='1000');


--
-- Name: mail; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.mail (
    participation_id uuid NOT NULL,
    kind text NOT NULL,
    request_id uuid NOT NULL,
    queued_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    state text DEFAULT 'PENDING'::text NOT NULL,
    attempt_count integer DEFAULT 0 NOT NULL,
    next_attempt_at timestamp with time zone DEFAULT clock_timestamp(),
    last_attempt_at timestamp with time zone,
    failure text,
    reply text,
    lease_id uuid,
    leased_until timestamp with time zone,
    CONSTRAINT mail_kind CHECK ((kind = ANY (ARRAY['INVITATION'::text, 'REMINDER'::text, 'NEW_LINK'::text]))),
    CONSTRAINT mail_pending CHECK (((state = 'PENDING'::text) = (next_attempt_at IS NOT NULL))),
    CONSTRAINT mail_state CHECK ((state = ANY (ARRAY['PENDING'::text, 'DELIVERED'::text, 'FAILED'::text])))
);


--
-- Name: mail_link; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.mail_link (
    token_hash bytea NOT NULL,
    participation_id uuid NOT NULL,
    access_code_id uuid NOT NULL,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    used_at timestamp with time zone,
    key_hash bytea
);


--
-- Name: mail_queue; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.mail_queue (
    id boolean NOT NULL,
    sender_id uuid,
    leased_until timestamp with time zone,
    next_slot_at timestamp with time zone,
    pause_reason text,
    paused_at timestamp with time zone,
    resumes_at timestamp with time zone,
    admits_untried boolean DEFAULT false NOT NULL,
    CONSTRAINT mail_queue_one_row CHECK (id)
);


--
-- Name: migration; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.migration (
    id integer NOT NULL,
    "timestamp" bigint NOT NULL,
    name character varying NOT NULL
);


--
-- Name: migration_id_seq; Type: SEQUENCE; Schema: public; Owner: -
--

CREATE SEQUENCE public.migration_id_seq
    AS integer
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: migration_id_seq; Type: SEQUENCE OWNED BY; Schema: public; Owner: -
--

ALTER SEQUENCE public.migration_id_seq OWNED BY public.migration.id;


--
-- Name: notice; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.notice (
    id uuid NOT NULL,
    participation_id uuid NOT NULL,
    kind text NOT NULL,
    round_table_id uuid,
    delegation_id uuid,
    comment_id uuid,
    amendment_id uuid,
    bilateral_request_id uuid,
    announcement_id uuid,
    sitting_ids uuid[],
    is_read boolean DEFAULT false NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    recommendation_id uuid,
    edited_comment_id uuid,
    breakout_id uuid,
    idea_id uuid,
    ballot_id uuid,
    proposal_id uuid
);


--
-- Name: one_time_code; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.one_time_code (
    code_hash bytea NOT NULL,
    link_id uuid NOT NULL,
    subject text,
    expires_at timestamp with time zone NOT NULL
);


--
-- Name: paragraph_focus; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.paragraph_focus (
    round_table_id uuid NOT NULL,
    recommendation_id uuid NOT NULL,
    paragraph_id uuid
);


--
-- Name: paragraph_origin; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.paragraph_origin (
    paragraph_id uuid NOT NULL,
    origin_version_id uuid NOT NULL,
    origin_paragraph_id uuid NOT NULL,
    version_id uuid NOT NULL
);


--
-- Name: paragraph_text; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.paragraph_text (
    version_id uuid NOT NULL,
    paragraph_id uuid NOT NULL,
    locale text NOT NULL,
    text text NOT NULL,
    CONSTRAINT paragraph_text_length CHECK (((length(text) >= 1) AND (length(text) <= 1000000)))
);


--
-- Name: participation; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.participation (
    id uuid NOT NULL,
    account_id uuid NOT NULL,
    conference_id uuid NOT NULL,
    display_name text NOT NULL,
    is_secretariat boolean DEFAULT false NOT NULL,
    is_credentials_officer boolean DEFAULT false NOT NULL,
    api_token_id uuid,
    external_id text
);


--
-- Name: personal_data_record; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.personal_data_record (
    id uuid NOT NULL,
    conference_id uuid NOT NULL,
    kind text NOT NULL,
    subject_id uuid NOT NULL,
    recorded_by_id uuid NOT NULL,
    recorded_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    renewed_hashes jsonb DEFAULT '{}'::jsonb NOT NULL,
    CONSTRAINT personal_data_record_kind CHECK ((kind = ANY (ARRAY['NAME_CORRECTED'::text, 'PERSON_ANONYMISED'::text, 'COMMENT_ERASED'::text, 'QUESTION_ERASED'::text, 'IDEA_ERASED'::text, 'DRAFT_ERASED'::text, 'AMENDMENT_ERASED'::text])))
);


--
-- Name: poll; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.poll (
    id uuid NOT NULL,
    round_table_id uuid NOT NULL,
    presentation_id uuid NOT NULL,
    kind text NOT NULL,
    question text NOT NULL,
    options text[] NOT NULL,
    allows_several boolean NOT NULL,
    state text NOT NULL,
    answer_count integer,
    results jsonb,
    locale text,
    CONSTRAINT poll_answer_count CHECK (((answer_count IS NULL) = (state = ANY (ARRAY['PREPARED'::text, 'OPEN'::text])))),
    CONSTRAINT poll_kind CHECK ((kind = ANY (ARRAY['CHOICE'::text, 'SCALE'::text, 'WORDS'::text]))),
    CONSTRAINT poll_question_length CHECK (((length(question) >= 1) AND (length(question) <= 300))),
    CONSTRAINT poll_results CHECK (((state <> 'SHOWN'::text) OR (results IS NOT NULL))),
    CONSTRAINT poll_state CHECK ((state = ANY (ARRAY['PREPARED'::text, 'OPEN'::text, 'CLOSED'::text, 'SHOWN'::text])))
);


--
-- Name: poll_answer; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.poll_answer (
    poll_id uuid NOT NULL,
    participation_id uuid NOT NULL,
    choices integer[] NOT NULL,
    words text[] NOT NULL
);


--
-- Name: presence_record; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.presence_record (
    id uuid NOT NULL,
    seat_id uuid NOT NULL,
    delegation_id uuid NOT NULL,
    delegate_id uuid NOT NULL,
    number integer NOT NULL,
    at timestamp with time zone DEFAULT now() NOT NULL,
    recorded_by uuid NOT NULL,
    source text DEFAULT 'SELF'::text NOT NULL,
    note text,
    CONSTRAINT presence_record_source CHECK ((source = ANY (ARRAY['SELF'::text, 'ROLL_CALL'::text, 'SECRETARIAT'::text, 'WITHDRAWN'::text, 'SESSION_END'::text])))
);


--
-- Name: presentation; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.presentation (
    id uuid NOT NULL,
    round_table_id uuid NOT NULL,
    agenda_item_id uuid NOT NULL,
    form text NOT NULL,
    abstract text,
    abstract_translations jsonb DEFAULT '{}'::jsonb NOT NULL,
    version integer DEFAULT 1 NOT NULL,
    is_taking_questions boolean DEFAULT false NOT NULL,
    CONSTRAINT presentation_form CHECK ((form = ANY (ARRAY['KEYNOTE'::text, 'PANEL'::text, 'BRIEFING'::text, 'INTERACTIVE'::text, 'DEMONSTRATION'::text, 'TESTIMONIAL'::text]))),
    CONSTRAINT presentation_version CHECK ((version > 0))
);


--
-- Name: presentation_feed; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.presentation_feed (
    presentation_id uuid NOT NULL,
    presenter_topic_id uuid NOT NULL,
    next_counts_at timestamp with time zone
);


--
-- Name: presentation_speaker; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.presentation_speaker (
    id uuid NOT NULL,
    presentation_id uuid NOT NULL,
    "position" integer NOT NULL,
    participation_id uuid,
    name text,
    office text,
    CONSTRAINT presentation_speaker_person CHECK (((participation_id IS NULL) = (name IS NOT NULL)))
);


--
-- Name: priority_report; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.priority_report (
    id uuid NOT NULL,
    round_table_id uuid NOT NULL,
    plenary_id uuid NOT NULL,
    breakout_id uuid NOT NULL,
    ranking_id uuid NOT NULL,
    is_current boolean NOT NULL,
    name text NOT NULL,
    name_translations jsonb NOT NULL,
    question text NOT NULL,
    question_translations jsonb NOT NULL,
    priority_count integer NOT NULL,
    answer_count integer NOT NULL,
    reported_at timestamp with time zone DEFAULT now() NOT NULL
);


--
-- Name: private_draft; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.private_draft (
    id uuid NOT NULL,
    round_table_id uuid NOT NULL,
    agenda_item_id uuid NOT NULL,
    delegation_id uuid,
    topic_id uuid,
    locale text NOT NULL,
    title text NOT NULL,
    version integer NOT NULL,
    ended_at timestamp with time zone,
    recommendation_id uuid
);


--
-- Name: private_draft_version; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.private_draft_version (
    draft_id uuid NOT NULL,
    number integer NOT NULL,
    title text NOT NULL,
    paragraphs jsonb NOT NULL,
    saved_by_id uuid NOT NULL,
    saved_at timestamp with time zone DEFAULT now() NOT NULL
);


--
-- Name: progress_report; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.progress_report (
    action_id uuid NOT NULL,
    number integer NOT NULL,
    status text NOT NULL,
    text text,
    audience text NOT NULL,
    reported_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    CONSTRAINT progress_report_audience CHECK ((audience = ANY (ARRAY['SECRETARIAT'::text, 'REGION'::text, 'ALL'::text]))),
    CONSTRAINT progress_report_status CHECK ((status = ANY (ARRAY['IN_PROGRESS'::text, 'DONE'::text, 'DROPPED'::text])))
);


--
-- Name: proposal; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.proposal (
    id uuid NOT NULL,
    recommendation_id uuid NOT NULL,
    round_table_id uuid NOT NULL,
    paragraph_id uuid,
    after_paragraph_id uuid,
    paragraph_kind text,
    locale text NOT NULL,
    text text NOT NULL,
    start_text text,
    start_original text,
    state text NOT NULL,
    lapse_cause text,
    reason text,
    amendment_id uuid,
    proposed_by_id uuid NOT NULL,
    submitted_by_id uuid NOT NULL,
    proposed_at timestamp with time zone DEFAULT now() NOT NULL,
    CONSTRAINT proposal_worded CHECK (((state = 'WORDED'::text) = (amendment_id IS NOT NULL)))
);


--
-- Name: question_support; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.question_support (
    question_id uuid NOT NULL,
    participation_id uuid NOT NULL
);


--
-- Name: ranking; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.ranking (
    id uuid NOT NULL,
    round_table_id uuid NOT NULL,
    breakout_id uuid NOT NULL,
    number integer NOT NULL,
    priority_count integer NOT NULL,
    result jsonb,
    expected_at_close integer
);


--
-- Name: ranking_answer; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.ranking_answer (
    ranking_id uuid NOT NULL,
    delegation_id uuid NOT NULL,
    topic_ids uuid[] NOT NULL
);


--
-- Name: rate_counter; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.rate_counter (
    round_table_id uuid NOT NULL,
    actor_id uuid NOT NULL,
    kind text NOT NULL,
    count integer NOT NULL,
    ends_at timestamp with time zone NOT NULL
);


--
-- Name: read_in; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.read_in (
    id uuid NOT NULL,
    ballot_id uuid NOT NULL,
    delegation_id uuid NOT NULL,
    delegate_id uuid NOT NULL,
    choice text NOT NULL,
    proposed_by_id uuid NOT NULL,
    proposed_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    confirmed_by_id uuid,
    confirmed_at timestamp with time zone,
    rejected_at timestamp with time zone,
    CONSTRAINT read_in_choice CHECK ((choice = ANY (ARRAY['FOR'::text, 'AGAINST'::text, 'ABSTAIN'::text]))),
    CONSTRAINT read_in_settled_once CHECK ((((confirmed_by_id IS NULL) = (confirmed_at IS NULL)) AND ((confirmed_at IS NULL) OR (rejected_at IS NULL)))),
    CONSTRAINT read_in_two_persons CHECK ((confirmed_by_id <> proposed_by_id))
);


--
-- Name: read_mark; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.read_mark (
    participation_id uuid NOT NULL,
    subject_id uuid NOT NULL,
    last_read_id uuid NOT NULL
);


--
-- Name: reading_language; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.reading_language (
    round_table_id uuid NOT NULL,
    participation_id uuid NOT NULL,
    locale text NOT NULL
);


--
-- Name: recommendation; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.recommendation (
    id uuid NOT NULL,
    agenda_item_id uuid NOT NULL,
    round_table_id uuid NOT NULL,
    number integer NOT NULL,
    symbol text NOT NULL,
    title text NOT NULL,
    state text NOT NULL,
    proposed_by_id uuid NOT NULL,
    submitted_by_id uuid,
    current_version integer DEFAULT 1 NOT NULL,
    proposed_at timestamp with time zone DEFAULT now() NOT NULL,
    title_translations jsonb DEFAULT '{}'::jsonb NOT NULL,
    removed_at timestamp with time zone,
    topic_id uuid,
    entered_for_id uuid,
    disowned_at timestamp with time zone,
    outdated_titles jsonb DEFAULT '{}'::jsonb NOT NULL,
    CONSTRAINT recommendation_number CHECK ((number > 0)),
    CONSTRAINT recommendation_removed CHECK (((removed_at IS NULL) OR (state = 'WITHDRAWN'::text))),
    CONSTRAINT recommendation_state CHECK ((state = ANY (ARRAY['DRAFT'::text, 'PROPOSED'::text, 'UNDER_CONSIDERATION'::text, 'ADOPTED'::text, 'NOT_ADOPTED'::text, 'DEFERRED'::text, 'WITHDRAWN'::text, 'FORWARDED'::text, 'MERGED'::text]))),
    CONSTRAINT recommendation_version CHECK ((current_version > 0))
);


--
-- Name: recommendation_move; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.recommendation_move (
    id uuid NOT NULL,
    recommendation_id uuid NOT NULL,
    from_item_id uuid,
    to_item_id uuid,
    moved_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);


--
-- Name: recommendation_origin; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.recommendation_origin (
    recommendation_id uuid NOT NULL,
    origin_id uuid NOT NULL,
    "position" integer NOT NULL,
    relation text NOT NULL,
    at timestamp with time zone DEFAULT now() NOT NULL,
    by_id uuid NOT NULL,
    CONSTRAINT recommendation_origin_other CHECK ((origin_id <> recommendation_id)),
    CONSTRAINT recommendation_origin_position CHECK (("position" > 0)),
    CONSTRAINT recommendation_origin_relation CHECK ((relation = ANY (ARRAY['FORWARDED'::text, 'MERGED'::text])))
);


--
-- Name: recommendation_paragraph; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.recommendation_paragraph (
    version_id uuid NOT NULL,
    paragraph_id uuid NOT NULL,
    "position" integer NOT NULL,
    kind text NOT NULL,
    place integer[] NOT NULL,
    level text DEFAULT 'PARAGRAPH'::text NOT NULL,
    CONSTRAINT recommendation_paragraph_kind CHECK ((kind = ANY (ARRAY['PREAMBULAR'::text, 'OPERATIVE'::text]))),
    CONSTRAINT recommendation_paragraph_place CHECK ((cardinality(place) > 0)),
    CONSTRAINT recommendation_paragraph_position CHECK (("position" > 0))
);


--
-- Name: recommendation_text; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.recommendation_text (
    version_id uuid NOT NULL,
    locale text NOT NULL,
    text text NOT NULL,
    conformity text NOT NULL,
    filed_by_id uuid,
    CONSTRAINT recommendation_text_conformity CHECK ((conformity = ANY (ARRAY['ORIGINAL'::text, 'DRAFT'::text, 'CONFORMED'::text]))),
    CONSTRAINT recommendation_text_length CHECK (((length(text) >= 1) AND (length(text) <= 1000000)))
);


--
-- Name: recommendation_version; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.recommendation_version (
    id uuid NOT NULL,
    recommendation_id uuid NOT NULL,
    number integer NOT NULL,
    title text NOT NULL,
    original_locale text NOT NULL,
    hash text NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    created_by_id uuid,
    meant_targets jsonb,
    corrections jsonb,
    CONSTRAINT recommendation_version_number CHECK ((number > 0)),
    CONSTRAINT recommendation_version_title CHECK (((length(title) >= 1) AND (length(title) <= 300)))
);


--
-- Name: refresh_token; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.refresh_token (
    id uuid NOT NULL,
    session_id uuid NOT NULL,
    token_hash bytea NOT NULL,
    issued_at timestamp with time zone DEFAULT now() NOT NULL,
    replaces_id uuid,
    replaced_at timestamp with time zone
);


--
-- Name: region; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.region (
    id uuid NOT NULL,
    code text NOT NULL,
    names jsonb NOT NULL,
    conference_id uuid NOT NULL,
    CONSTRAINT region_code_form CHECK ((code ~ '^[A-Z][A-Z0-9_]{1,39}$'::text))
);


--
-- Name: reported_topic; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.reported_topic (
    id uuid NOT NULL,
    report_id uuid NOT NULL,
    "position" integer NOT NULL,
    topic_id uuid NOT NULL,
    title text NOT NULL,
    title_translations jsonb NOT NULL,
    rank integer NOT NULL,
    count integer NOT NULL,
    row_id uuid
);


--
-- Name: roll_call; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.roll_call (
    id uuid NOT NULL,
    round_table_id uuid NOT NULL,
    conference_id uuid NOT NULL,
    number integer NOT NULL,
    members integer NOT NULL,
    present integer NOT NULL,
    called_by_id uuid NOT NULL,
    at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    CONSTRAINT roll_call_counts CHECK (((present >= 0) AND (present <= members)))
);


--
-- Name: roll_call_answer; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.roll_call_answer (
    roll_call_id uuid NOT NULL,
    delegation_id uuid NOT NULL,
    is_present boolean NOT NULL,
    note text
);


--
-- Name: round_table; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.round_table (
    id uuid NOT NULL,
    conference_id uuid NOT NULL,
    kind text NOT NULL,
    region_id uuid,
    code text NOT NULL,
    title text NOT NULL,
    "position" integer NOT NULL,
    state text NOT NULL,
    last_recommendation integer DEFAULT 0 NOT NULL,
    presiding_id uuid,
    title_translations jsonb DEFAULT '{}'::jsonb NOT NULL,
    resumes_at timestamp with time zone,
    agenda_version integer DEFAULT 1 NOT NULL,
    closed_at timestamp with time zone,
    CONSTRAINT round_table_code_form CHECK ((code ~ '^[A-Z]{2,6}$'::text)),
    CONSTRAINT round_table_kind CHECK ((kind = ANY (ARRAY['REGIONAL'::text, 'PLENARY'::text, 'DRAFTING_GROUP'::text, 'PANEL'::text]))),
    CONSTRAINT round_table_region_iff_regional CHECK (((kind = 'REGIONAL'::text) = (region_id IS NOT NULL))),
    CONSTRAINT round_table_resumes_after_suspension CHECK (((resumes_at IS NULL) OR (state = 'SUSPENDED'::text))),
    CONSTRAINT round_table_state CHECK ((state = ANY (ARRAY['SCHEDULED'::text, 'OPEN'::text, 'SUSPENDED'::text, 'CLOSED'::text, 'CANCELLED'::text])))
);


--
-- Name: rule_set; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.rule_set (
    id uuid NOT NULL,
    series_id uuid NOT NULL,
    code text NOT NULL,
    version integer NOT NULL,
    title text NOT NULL,
    citation text NOT NULL,
    rules jsonb NOT NULL,
    CONSTRAINT rule_set_version CHECK ((version > 0))
);


--
-- Name: sealed_paper; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.sealed_paper (
    ballot_id uuid NOT NULL,
    sealed bytea NOT NULL,
    CONSTRAINT sealed_paper_size CHECK ((octet_length(sealed) = 64))
);


--
-- Name: seat; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.seat (
    id uuid NOT NULL,
    round_table_id uuid NOT NULL,
    table_kind text NOT NULL,
    delegation_id uuid NOT NULL,
    conference_id uuid NOT NULL,
    delegation_kind text NOT NULL,
    began_at timestamp with time zone,
    ended_at timestamp with time zone
);


--
-- Name: series; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.series (
    id uuid NOT NULL,
    code text NOT NULL,
    title text NOT NULL,
    CONSTRAINT series_code_form CHECK ((code ~ '^[A-Z][A-Z0-9]{1,11}$'::text))
);


--
-- Name: sign_in_session; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.sign_in_session (
    id uuid NOT NULL,
    account_id uuid NOT NULL,
    access_code_id uuid NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    ended_at timestamp with time zone,
    end_reason text
);


--
-- Name: sitting; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.sitting (
    id uuid NOT NULL,
    conference_id uuid NOT NULL,
    round_table_id uuid,
    kind text NOT NULL,
    title text,
    title_translations jsonb DEFAULT '{}'::jsonb NOT NULL,
    room text,
    starts_at timestamp with time zone,
    ends_at timestamp with time zone,
    interpretation text[] DEFAULT '{}'::text[] NOT NULL,
    is_cancelled boolean DEFAULT false NOT NULL,
    changes integer DEFAULT 0 NOT NULL,
    bilateral_tables integer DEFAULT 0 NOT NULL,
    CONSTRAINT sitting_bilateral_tables CHECK (((bilateral_tables = 0) OR ((bilateral_tables > 0) AND (round_table_id IS NULL)))),
    CONSTRAINT sitting_ends_after_start CHECK (((ends_at IS NULL) OR (ends_at > starts_at))),
    CONSTRAINT sitting_has_title CHECK (((round_table_id IS NOT NULL) OR (title IS NOT NULL))),
    CONSTRAINT sitting_kind CHECK ((kind = ANY (ARRAY['MEETING'::text, 'BREAK'::text, 'CEREMONY'::text, 'RECEPTION'::text]))),
    CONSTRAINT sitting_round_table_meets CHECK (((round_table_id IS NULL) OR (kind = 'MEETING'::text)))
);


--
-- Name: slides; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.slides (
    id uuid NOT NULL,
    presentation_id uuid NOT NULL,
    locale text NOT NULL,
    size integer NOT NULL,
    uploaded_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    content bytea NOT NULL,
    CONSTRAINT slides_locale CHECK ((locale = ANY (ARRAY['AR'::text, 'EN'::text, 'FR'::text, 'ES'::text])))
);
ALTER TABLE ONLY public.slides ALTER COLUMN content SET STORAGE EXTERNAL;


--
-- Name: speakers_list; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.speakers_list (
    agenda_item_id uuid NOT NULL,
    round_table_id uuid NOT NULL,
    is_open boolean NOT NULL,
    seconds integer,
    policy text NOT NULL,
    CONSTRAINT speakers_list_policy CHECK ((policy = ANY (ARRAY['FIRST_COME'::text, 'FEWEST_FIRST'::text]))),
    CONSTRAINT speakers_list_seconds CHECK ((seconds > 0))
);


--
-- Name: sponsorship; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.sponsorship (
    id uuid NOT NULL,
    recommendation_id uuid NOT NULL,
    delegation_id uuid NOT NULL,
    number integer NOT NULL,
    sponsored_at timestamp with time zone DEFAULT now() NOT NULL,
    sponsored_by_id uuid,
    withdrawn_at timestamp with time zone,
    CONSTRAINT sponsorship_number CHECK ((number > 0))
);


--
-- Name: straw_poll; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.straw_poll (
    id uuid NOT NULL,
    round_table_id uuid NOT NULL,
    agenda_item_id uuid NOT NULL,
    version_id uuid,
    paragraph_id uuid,
    own_question text,
    own_options text[],
    locale text NOT NULL,
    opened_at timestamp with time zone DEFAULT now() NOT NULL,
    closed_at timestamp with time zone,
    corrected_question text,
    corrected_options text[],
    is_discarded boolean DEFAULT false NOT NULL,
    replaces_id uuid
);


--
-- Name: straw_poll_answer; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.straw_poll_answer (
    straw_poll_id uuid NOT NULL,
    delegation_id uuid NOT NULL,
    option integer NOT NULL
);


--
-- Name: summary_note; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.summary_note (
    section_id uuid NOT NULL,
    locale text NOT NULL,
    round_table_id uuid NOT NULL,
    agenda_item_id uuid,
    text text NOT NULL,
    version integer NOT NULL,
    saved_by_id uuid NOT NULL,
    CONSTRAINT summary_note_locale CHECK ((locale = ANY (ARRAY['AR'::text, 'EN'::text, 'FR'::text, 'ES'::text]))),
    CONSTRAINT summary_note_section CHECK ((section_id = COALESCE(agenda_item_id, round_table_id)))
);


--
-- Name: theme; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.theme (
    id uuid NOT NULL,
    consultation_id uuid NOT NULL,
    "position" integer NOT NULL,
    title text NOT NULL,
    title_translations jsonb DEFAULT '{}'::jsonb NOT NULL,
    groups jsonb NOT NULL
);


--
-- Name: theme_mention; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.theme_mention (
    theme_id uuid NOT NULL,
    delegation_id uuid NOT NULL
);


--
-- Name: trail_entry; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.trail_entry (
    scope_id uuid NOT NULL,
    number bigint NOT NULL,
    topic_id uuid,
    topic_seq bigint,
    kind text NOT NULL,
    at timestamp with time zone NOT NULL,
    by uuid,
    content text NOT NULL,
    previous bytea NOT NULL,
    hash bytea NOT NULL,
    CONSTRAINT trail_entry_hash CHECK ((length(hash) = 32)),
    CONSTRAINT trail_entry_number CHECK ((number >= 0)),
    CONSTRAINT trail_entry_previous CHECK ((length(previous) = 32))
);


--
-- Name: trail_head; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.trail_head (
    scope_id uuid NOT NULL,
    number bigint NOT NULL,
    hash bytea NOT NULL,
    signed text NOT NULL,
    at timestamp with time zone NOT NULL,
    CONSTRAINT trail_head_hash CHECK ((length(hash) = 32))
);


--
-- Name: translation; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.translation (
    subject_id uuid NOT NULL,
    part text NOT NULL,
    locale text NOT NULL,
    round_table_id uuid NOT NULL,
    is_by_machine boolean NOT NULL,
    text text NOT NULL,
    original text NOT NULL,
    original_locale text NOT NULL,
    wording_hash text,
    saved_by_id uuid,
    saved_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);


--
-- Name: translation_claim; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.translation_claim (
    subject_id uuid NOT NULL,
    part text NOT NULL,
    locale text NOT NULL,
    round_table_id uuid NOT NULL,
    participation_id uuid NOT NULL,
    ends_at timestamp with time zone NOT NULL
);


--
-- Name: translation_consent; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.translation_consent (
    conference_id uuid NOT NULL,
    destination text NOT NULL,
    failure text
);


--
-- Name: translation_job; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.translation_job (
    subject_id uuid NOT NULL,
    part text NOT NULL,
    locale text NOT NULL,
    round_table_id uuid NOT NULL,
    original text NOT NULL,
    original_locale text NOT NULL,
    wording_hash text NOT NULL,
    priority integer NOT NULL,
    queued_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    due_at timestamp with time zone,
    failure_count integer DEFAULT 0 NOT NULL
);


--
-- Name: translation_request; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.translation_request (
    subject_id uuid NOT NULL,
    part text NOT NULL,
    locale text NOT NULL,
    round_table_id uuid NOT NULL,
    participation_id uuid NOT NULL
);


--
-- Name: translation_scan; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.translation_scan (
    round_table_id uuid NOT NULL,
    seq bigint NOT NULL,
    locales text[] NOT NULL
);


--
-- Name: translator; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.translator (
    round_table_id uuid NOT NULL,
    participation_id uuid NOT NULL
);


--
-- Name: vote; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.vote (
    ballot_id uuid NOT NULL,
    delegation_id uuid NOT NULL,
    choice text NOT NULL,
    cast_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    delegate_id uuid NOT NULL,
    source text DEFAULT 'DEVICE'::text NOT NULL,
    CONSTRAINT vote_choice CHECK ((choice = ANY (ARRAY['FOR'::text, 'AGAINST'::text, 'ABSTAIN'::text]))),
    CONSTRAINT vote_source CHECK ((source = ANY (ARRAY['DEVICE'::text, 'READ_IN'::text])))
);


--
-- Name: vote_intention; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.vote_intention (
    ballot_id uuid NOT NULL,
    delegation_id uuid NOT NULL,
    delegate_id uuid NOT NULL,
    choice text NOT NULL,
    statement text,
    recorded_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    CONSTRAINT vote_intention_choice CHECK ((choice = ANY (ARRAY['FOR'::text, 'AGAINST'::text, 'ABSTAIN'::text]))),
    CONSTRAINT vote_intention_statement CHECK (((length(statement) >= 1) AND (length(statement) <= 2000)))
);


--
-- Name: vote_record; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.vote_record (
    ballot_id uuid NOT NULL,
    delegation_id uuid NOT NULL,
    number integer NOT NULL,
    choice text NOT NULL,
    at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    participation_id uuid NOT NULL,
    client_mutation_id text,
    source text DEFAULT 'DEVICE'::text NOT NULL,
    CONSTRAINT vote_record_source CHECK ((source = ANY (ARRAY['DEVICE'::text, 'READ_IN'::text])))
);


--
-- Name: voting_right_record; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.voting_right_record (
    id uuid NOT NULL,
    delegation_id uuid NOT NULL,
    conference_id uuid NOT NULL,
    number integer NOT NULL,
    reason text NOT NULL,
    decided_by_id uuid NOT NULL,
    at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);


--
-- Name: webhook; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.webhook (
    id uuid NOT NULL,
    conference_id uuid NOT NULL,
    creator_id uuid NOT NULL,
    url text NOT NULL,
    event_types text[] NOT NULL,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    positions jsonb NOT NULL,
    last_delivery integer DEFAULT 0 NOT NULL,
    lease_id uuid,
    leased_until timestamp with time zone
);


--
-- Name: webhook_delivery; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.webhook_delivery (
    id uuid NOT NULL,
    webhook_id uuid NOT NULL,
    number integer NOT NULL,
    event_type text NOT NULL,
    payload text NOT NULL,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    state text DEFAULT 'PENDING'::text NOT NULL,
    attempt_count integer DEFAULT 0 NOT NULL,
    next_attempt_at timestamp with time zone DEFAULT clock_timestamp(),
    last_attempt_at timestamp with time zone,
    response_status integer,
    failure text,
    CONSTRAINT webhook_delivery_pending CHECK (((state = 'PENDING'::text) = (next_attempt_at IS NOT NULL))),
    CONSTRAINT webhook_delivery_state CHECK ((state = ANY (ARRAY['PENDING'::text, 'DELIVERED'::text, 'FAILED'::text])))
);


--
-- Name: migration id; Type: DEFAULT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.migration ALTER COLUMN id SET DEFAULT nextval('public.migration_id_seq'::regclass);


--
-- Data for Name: access_code; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.access_code VALUES
	('01a2d32a-7114-701b-9f86-73297ad59abc', '01a2d32a-710b-7094-8008-c88128cbacec', '\x4ca12a15b8e75217579fe9fb6310841f1f645996e2f84ed59e01b4dc75a559ae', '2027-01-01 21:31:43.767333+00', NULL, '2027-01-15 21:31:09.059+00', NULL, NULL, NULL, NULL, false),
	('01a2d32b-30b5-70f4-b71b-da4546d112cc', '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '\x87b59e8761f09bc14d81e2dcb0eba3172ed50a3179ee4c041ce66020be4db29e', '2027-01-01 21:32:32.823859+00', '01a2d32a-710b-7094-8008-c88128cbacec', '2027-01-15 21:32:32.12+00', NULL, NULL, NULL, NULL, false),
	('01a2d32b-32d4-70d5-b59c-c78c8f467fe8', '01a2d32b-2ec8-70c1-b11f-c32dbc620fa4', '\x760a5a5d5d010a51a89e39d68ef70f545092b9898fed5f6169cf7979aed368d7', '2027-01-01 21:32:33.371802+00', '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '2027-01-15 21:32:33.285+00', NULL, NULL, NULL, NULL, false),
	('01a2d32b-32df-7083-ace5-de0d979193ec', '01a2d32b-2ecc-7001-96d5-75facbf53677', '\x3aeffd08f495646fe6682213b806a580ec692a0deb0d371ec6dcc1bf784d2603', '2027-01-01 21:32:33.37676+00', '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '2027-01-15 21:32:33.285+00', NULL, NULL, NULL, NULL, false),
	('01a2d32b-32e8-7049-8a0e-a62a2b13a1b4', '01a2d32b-2ecc-7003-b911-7ad4bf873992', '\x5c2cd087b8ef6882dcdccc49af087ffabb1a3f39ff9b30d274b8b39ef1d7f4da', '2027-01-01 21:32:33.386255+00', '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '2027-01-15 21:32:33.285+00', NULL, NULL, NULL, NULL, false),
	('01a2d32b-32ed-70c8-a681-f60b92da3a9c', '01a2d32b-2ecc-7005-9ddc-287b821d6071', '\x19d260f144a0ddef62a1b268ec93082a70e0e3420e7c9bd86420e5871fdc082f', '2027-01-01 21:32:33.389956+00', '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '2027-01-15 21:32:33.285+00', NULL, NULL, NULL, NULL, false),
	('01a2d32b-32ef-7021-b818-6b1dcd6fe46f', '01a2d32b-2ecc-7007-82b2-c363b6d61921', '\xb851ed4a75ae8fa98c3f2b3dff90c78b497b5cc44881f6a6af2c07b9109d8f0b', '2027-01-01 21:32:33.394163+00', '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '2027-01-15 21:32:33.285+00', NULL, NULL, NULL, NULL, false),
	('01a2d32b-32f4-70de-9d0d-070b8c68c1f5', '01a2d32b-2ecc-7009-99d1-e4e543216358', '\xdc31f15892480ccd56f2c7147095b2e8775a12d53c090c5cf9bf56b21e8d80b5', '2027-01-01 21:32:33.399727+00', '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '2027-01-15 21:32:33.285+00', NULL, NULL, NULL, NULL, false),
	('01a2d32b-32fc-70f3-a076-3e7a9cce9211', '01a2d32b-2ecc-700b-9ab3-4f015843dfca', '\xb0420c136c747b03848ec616f5d2316473d3932ada22b6477d4cc61f6151a390', '2027-01-01 21:32:33.405733+00', '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '2027-01-15 21:32:33.285+00', NULL, NULL, NULL, NULL, false),
	('01a2d32b-32fe-7094-b32a-a44c11842b6f', '01a2d32b-2ecc-700d-bf29-6691a9042da0', '\x075c4caafff7f778e219ba2bb1802b446cd692f5069cc32f47f8395062c35edd', '2027-01-01 21:32:33.406764+00', '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '2027-01-15 21:32:33.285+00', NULL, NULL, NULL, NULL, false),
	('01a2d32b-3302-700d-8685-58637ed19af8', '01a2d32b-2ecc-700f-ad82-2da8d41697bb', '\xa32d6a5b509210ea0dd74b2685228fb279e0b2d8a64b9eaadc077a43827e2ba3', '2027-01-01 21:32:33.411395+00', '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '2027-01-15 21:32:33.285+00', NULL, NULL, NULL, NULL, false),
	('01a2d32b-3309-70d0-a116-f4ee2aedc666', '01a2d32b-2ecc-7011-a721-50ce6c702b64', '\x2e8c937533d6b6e59c04fdad82ff3ccb3eb1c39b886ea297f89113d8630c79ec', '2027-01-01 21:32:33.421293+00', '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '2027-01-15 21:32:33.285+00', NULL, NULL, NULL, NULL, false),
	('01a2d32b-3310-7015-b73f-31590a6f88e3', '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '\x14eacdb2a4c7b0f7fd793f0b2ba7c36737486b388c5d8cd0b3d26a3ac65b33b3', '2027-01-01 21:32:33.424993+00', '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '2027-01-15 21:32:33.285+00', NULL, NULL, NULL, NULL, false),
	('01a2d32b-8b80-702f-acbf-021b3a7cdbb1', '01a2d32b-8b64-70f8-8b16-06a3210738f6', '\xc77f3d18158ca0d1bb4ae101bc6c8a3d0a97a2dba4af6affb453f7dd34a764f9', '2027-01-01 21:32:55.60056+00', '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '2027-01-15 21:32:56.063+00', NULL, NULL, NULL, NULL, false);


--
-- Data for Name: account; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.account VALUES
	('01a2d32a-710b-7094-8008-c88128cbacec', 'Administrator', true, '2027-01-01 21:31:43.739574+00', NULL, NULL),
	('01a2d32b-2ec8-70c1-b11f-c32dbc620fa4', 'Head of AT', false, '2027-01-01 21:32:32.064476+00', NULL, '01a2d32b-2df8-706d-baac-79e7b05a9fa9'),
	('01a2d32b-2ecc-7001-96d5-75facbf53677', 'Head of BG', false, '2027-01-01 21:32:32.064476+00', NULL, '01a2d32b-2df8-706d-baac-79e7b05a9fa9'),
	('01a2d32b-2ecc-7003-b911-7ad4bf873992', 'Head of CH', false, '2027-01-01 21:32:32.064476+00', NULL, '01a2d32b-2df8-706d-baac-79e7b05a9fa9'),
	('01a2d32b-2ecc-7005-9ddc-287b821d6071', 'Head of CZ', false, '2027-01-01 21:32:32.064476+00', NULL, '01a2d32b-2df8-706d-baac-79e7b05a9fa9'),
	('01a2d32b-2ecc-7007-82b2-c363b6d61921', 'Head of DE', false, '2027-01-01 21:32:32.064476+00', NULL, '01a2d32b-2df8-706d-baac-79e7b05a9fa9'),
	('01a2d32b-2ecc-7009-99d1-e4e543216358', 'Head of HR', false, '2027-01-01 21:32:32.064476+00', NULL, '01a2d32b-2df8-706d-baac-79e7b05a9fa9'),
	('01a2d32b-2ecc-700b-9ab3-4f015843dfca', 'Head of HU', false, '2027-01-01 21:32:32.064476+00', NULL, '01a2d32b-2df8-706d-baac-79e7b05a9fa9'),
	('01a2d32b-2ecc-700d-bf29-6691a9042da0', 'Head of RO', false, '2027-01-01 21:32:32.064476+00', NULL, '01a2d32b-2df8-706d-baac-79e7b05a9fa9'),
	('01a2d32b-2ecc-700f-ad82-2da8d41697bb', 'Head of SI', false, '2027-01-01 21:32:32.064476+00', NULL, '01a2d32b-2df8-706d-baac-79e7b05a9fa9'),
	('01a2d32b-2ecc-7011-a721-50ce6c702b64', 'Head of SK', false, '2027-01-01 21:32:32.064476+00', NULL, '01a2d32b-2df8-706d-baac-79e7b05a9fa9'),
	('01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', 'Secretariat', false, '2027-01-01 21:32:32.064476+00', NULL, '01a2d32b-2df8-706d-baac-79e7b05a9fa9'),
	('01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', 'Chair', false, '2027-01-01 21:32:32.064476+00', NULL, '01a2d32b-2df8-706d-baac-79e7b05a9fa9'),
	('01a2d32b-8b64-70f8-8b16-06a3210738f6', 'Head of RS', false, '2027-01-01 21:32:55.60056+00', NULL, '01a2d32b-2df8-706d-baac-79e7b05a9fa9'),
	('01a2d32b-94e3-7049-b507-0937b21dce6c', 'Translator', false, '2027-01-01 21:32:58.375821+00', NULL, '01a2d32b-2df8-706d-baac-79e7b05a9fa9');


--
-- Data for Name: action; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: agenda_conclusion; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: agenda_item; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.agenda_item VALUES
	('01a2d32b-2fcb-707c-bb43-5e86a4387d7f', '01a2d32b-2f85-7069-a9c7-b304754e72be', 1, 'Recommendations', 'DECISION', 'UNDER_DISCUSSION', NULL, '{}', NULL, false),
	('01a2d32b-8c16-70ce-aecf-365c7a2be819', '01a2d32b-2f85-7069-a9c7-b304754e72be', 2, 'Winter', 'DECISION', 'PENDING', NULL, '{}', NULL, false);


--
-- Data for Name: agenda_source; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: agreed_paragraph; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: agreement; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.agreement VALUES
	('01a2d32b-7d41-702d-8e87-71a5db3c70a1', '368ba4e04656587a70219f1d8654778a932a551754dcb8ea5178b4a8c3d71877');


--
-- Data for Name: amendment; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.amendment VALUES
	('01a2d32b-63bd-70fc-ae3a-f7a6bc3e37ff', '01a2d32b-3002-70b3-b55c-de8b7c0b9f72', '01a2d32b-2f85-7069-a9c7-b304754e72be', 1, 1, 'REPLACE', 'c7a54f67-8e1e-4bd0-a5c0-a42421676547', NULL, NULL, NULL, 'Urges upstream authorities to report rising water within ten minutes.', NULL, NULL, 'PROPOSED', NULL, '01a2d32b-2f06-7016-9d2f-599a5b04caae', '01a2d32b-2ecc-7002-abc1-6639ca88f05a', '2027-01-01 21:32:45.851228+00', NULL, '[{"to": 64, "from": 57, "text": "ten minutes", "order": 1}]', '{}', NULL, NULL, NULL, false),
	('01a2d32b-7c47-70c5-b4c0-90e9d9432dda', '01a2d32b-300a-70dc-8954-b3532b9b84d0', '01a2d32b-2f85-7069-a9c7-b304754e72be', 1, 1, 'REPLACE', 'a53872cf-a29f-4041-919d-7b04577b3ffa', NULL, NULL, NULL, 'Invites owners of dams to let eel, salmon and sturgeon pass.', NULL, NULL, 'ADOPTED', NULL, '01a2d32b-2f06-7017-b240-c3be9adece0d', '01a2d32b-2ecc-7004-8e58-d9800cedd214', '2027-01-01 21:32:52.126923+00', '2027-01-01 21:32:53.292387+00', '[{"to": 29, "from": 29, "text": " eel,", "order": 1}]', '{}', NULL, '{"texts": [], "amendments": [], "titleTranslations": {}}', NULL, false),
	('01a2d32b-90d3-706d-90eb-9d54d5c54e49', '01a2d32b-8cad-70fa-92fe-b3988a9869ca', '01a2d32b-2f85-7069-a9c7-b304754e72be', 1, 2, 'REPLACE', '46cba777-6078-4a38-bb2d-bbbb708f7ad3', NULL, NULL, NULL, 'Calls on ports to sell their tugs in January.', NULL, NULL, 'WITHDRAWN', NULL, '01a2d32b-2f06-7016-9d2f-599a5b04caae', '01a2d32b-2ecc-7002-abc1-6639ca88f05a', '2027-01-01 21:32:57.375343+00', '2027-01-01 21:32:57.758646+00', '[{"to": 22, "from": 18, "text": "sell", "order": 1}]', '{}', NULL, NULL, NULL, false);


--
-- Data for Name: amendment_acceptance; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: amendment_position; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.amendment_position VALUES
	('01a2d32b-63bd-70fc-ae3a-f7a6bc3e37ff', '7e02efcd45bb461f2a7ade57a7e1b3929751a6327d2d9afde1e2370c3d3e53a5', '01a2d32b-2f06-7016-9d2f-599a5b04caae', 'SUPPORT', false, '2027-01-01 21:32:46.070608+00'),
	('01a2d32b-7c47-70c5-b4c0-90e9d9432dda', '368ba4e04656587a70219f1d8654778a932a551754dcb8ea5178b4a8c3d71877', '01a2d32b-2f06-7017-b240-c3be9adece0d', 'SUPPORT', false, '2027-01-01 21:32:52.264191+00'),
	('01a2d32b-90d3-706d-90eb-9d54d5c54e49', '4b330fe248498bf9f82d3374570f508cac8303ed5e59ffb1544e92885bf9b1d9', '01a2d32b-2f06-7016-9d2f-599a5b04caae', 'SUPPORT', false, '2027-01-01 21:32:57.518628+00');


--
-- Data for Name: amendment_text; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: amendment_withdrawal; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.amendment_withdrawal VALUES
	('01a2d32b-90d3-706d-90eb-9d54d5c54e49', '01a2d32b-2ecd-7090-951b-d048c23061dc', NULL, false);


--
-- Data for Name: announcement; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: annulment; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: answer_part; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: api_token; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: appointment; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.appointment VALUES
	('01a2d32b-2fb8-708d-bd14-69d8faa77644', '01a2d32b-2f85-7069-a9c7-b304754e72be', '01a2d32b-2ecd-7090-951b-d048c23061dc', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 'FACILITATOR', '2027-01-01 21:32:32.064476+00', NULL, true);


--
-- Data for Name: arranged_row; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: audience_question; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: ballot; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.ballot VALUES
	('01a2d32b-4378-703c-96c6-d674bff13dc0', '01a2d32b-2f85-7069-a9c7-b304754e72be', '01a2d32b-2ff5-70b4-8ff6-a259f9269449', 1, '57a2e243d3c187f2b42ddd28d23a92ce44af616ff5c78643bc333e66e1c4b772', 'Shall RIVERS/1/PL/R.1, “One scale for all gauges”, be adopted?', 'RECORDED', 'SIMPLE', 'LIVE', 'DECLARED', '01a2d32b-2e64-7055-8b0c-de08cd8e6a80', 10, 10, '2027-01-01 21:32:37.962972+00', '01a2d32b-2ecd-7090-951b-d048c23061dc', NULL, '2027-01-01 21:32:39.497044+00', '01a2d32b-2ecd-7090-951b-d048c23061dc', '2027-01-01 21:32:39.785081+00', NULL, 10, NULL, NULL, NULL, '1246b4ce07f190979e07ae5469724afa7b56018c6f70b7de5ded6ffcf989e370', '[{"locale":"EN","sha256":"5a8152591f02019bc654941afe6ceb7bcd7ed567e7c845f0a241de9c199685ae"}]', NULL, 1, NULL, '{}', NULL, '{"ar": "هل يُعتمد النص RIVERS/1/PL/R.1 المعنون «One scale for all gauges»؟", "es": "¿Se aprueba el texto RIVERS/1/PL/R.1, «One scale for all gauges»?", "fr": "Faut-il adopter le texte RIVERS/1/PL/R.1, « One scale for all gauges » ?"}', NULL, NULL, NULL, NULL),
	('01a2d32b-4cf8-7051-98d8-9626b0a2d655', '01a2d32b-2f85-7069-a9c7-b304754e72be', '01a2d32b-2ff6-70cb-af91-b0a7348c5073', 1, 'f1b22c5eac03a412033de2c4d11b789504d87b0287029fa69e388fba52cd1e31', 'Shall RIVERS/1/PL/R.2, “Fees at locks”, be adopted?', 'RECORDED', 'SIMPLE', 'LIVE', 'DECLARED', '01a2d32b-2e64-7055-8b0c-de08cd8e6a80', 10, 10, '2027-01-01 21:32:40.229235+00', '01a2d32b-2ecd-7090-951b-d048c23061dc', NULL, '2027-01-01 21:32:41.54914+00', '01a2d32b-2ecd-7090-951b-d048c23061dc', '2027-01-01 21:32:41.969817+00', NULL, 10, NULL, NULL, NULL, '45f43cfcc15a61152d84529764c918b3146de9c6a736e6bb62784c3d7643284d', '[{"locale":"EN","sha256":"226de27cc5df6e01c27a08fd0ed1a7a1a6e098a79293ce504ea31d69957b5cf9"}]', NULL, 1, NULL, '{}', NULL, '{"ar": "هل يُعتمد النص RIVERS/1/PL/R.2 المعنون «Fees at locks»؟", "es": "¿Se aprueba el texto RIVERS/1/PL/R.2, «Fees at locks»?", "fr": "Faut-il adopter le texte RIVERS/1/PL/R.2, « Fees at locks » ?"}', NULL, NULL, NULL, NULL),
	('01a2d32b-5634-703f-b3b9-181618e6fc2e', '01a2d32b-2f85-7069-a9c7-b304754e72be', '01a2d32b-2ff7-7015-9492-3f1661e7516e', 1, '2e319350af311e956f75d97e410d11c4a52f996d9e1e725ee6c856b370c3e602', 'Shall RIVERS/1/PL/R.3, “Seat of the secretariat”, be adopted?', 'SECRET', 'SIMPLE', 'LIVE', 'DECLARED', '01a2d32b-2e64-7055-8b0c-de08cd8e6a80', 10, 10, '2027-01-01 21:32:42.741687+00', '01a2d32b-2ecd-7090-951b-d048c23061dc', NULL, '2027-01-01 21:32:45.141462+00', '01a2d32b-2ecd-7090-951b-d048c23061dc', '2027-01-01 21:32:45.55403+00', NULL, 10, NULL, NULL, NULL, 'b11708052fa973049002070023783f58631a82e57d26dfacb8992d1ecca38bb7', '[{"locale":"EN","sha256":"9e6fba722ccae749b5b5ae5c93947b3def08a05854d2bd1fcce94bde816fef34"}]', NULL, 1, NULL, '{}', NULL, '{"ar": "هل يُعتمد النص RIVERS/1/PL/R.3 المعنون «Seat of the secretariat»؟", "es": "¿Se aprueba el texto RIVERS/1/PL/R.3, «Seat of the secretariat»?", "fr": "Faut-il adopter le texte RIVERS/1/PL/R.3, « Seat of the secretariat » ?"}', NULL, NULL, NULL, NULL),
	('01a2d32b-751b-70c6-a29d-c88f7d7db9da', '01a2d32b-2f85-7069-a9c7-b304754e72be', '01a2d32b-300a-70dc-8954-b3532b9b84d0', 1, '3d65130f0275b1f3cf74264a3dd43efd6f715be35574708597745bc99042447a', 'Shall no action be taken on RIVERS/1/PL/R.5, “Fish ladders”?', 'RECORDED', 'SIMPLE', 'LIVE', 'DECLARED', '01a2d32b-2e64-7055-8b0c-de08cd8e6a80', 10, 10, '2027-01-01 21:32:50.46216+00', '01a2d32b-2ecd-7090-951b-d048c23061dc', NULL, '2027-01-01 21:32:51.552382+00', '01a2d32b-2ecd-7090-951b-d048c23061dc', '2027-01-01 21:32:51.832923+00', NULL, 10, NULL, NULL, NULL, '6b75dfa1dee276e7979735d744e0d15f4273c24de66f7f25e34ef76052cfdccc', '{"motion":"NO_ACTION","paragraphIds":null}', NULL, 1, NULL, '{}', NULL, '{"ar": "هل يُقرَّر عدم اتخاذ إجراء بشأن النص RIVERS/1/PL/R.5 المعنون «Fish ladders»؟", "es": "¿Se decide no adoptar medidas sobre el texto RIVERS/1/PL/R.5, «Fish ladders»?", "fr": "Faut-il renoncer à se prononcer sur le texte RIVERS/1/PL/R.5, « Fish ladders » ?"}', '01a2d32b-758b-703c-8216-e5fb7b40d364', 'NO_ACTION', NULL, NULL),
	('01a2d32b-7d41-702d-8e87-71a5db3c70a1', '01a2d32b-2f85-7069-a9c7-b304754e72be', '01a2d32b-300a-70dc-8954-b3532b9b84d0', 1, '3d65130f0275b1f3cf74264a3dd43efd6f715be35574708597745bc99042447a', 'Shall RIVERS/1/PL/R.5/A.1, an amendment to “Fish ladders”, be adopted?', 'CONSENSUS', 'CONSENSUS', 'LIVE', 'DECLARED', '01a2d32b-2e64-7055-8b0c-de08cd8e6a80', 10, 10, '2027-01-01 21:32:52.901592+00', '01a2d32b-2ecd-7090-951b-d048c23061dc', NULL, '2027-01-01 21:32:52.999812+00', '01a2d32b-2ecd-7090-951b-d048c23061dc', '2027-01-01 21:32:53.45289+00', NULL, 10, NULL, NULL, '01a2d32b-7c47-70c5-b4c0-90e9d9432dda', '6d6d329189c2d3f8cbdaee51ccf8f7492860c0343e3bca15aa6ebcb61d7c0181', '{"kind":"REPLACE","paragraphId":"a53872cf-a29f-4041-919d-7b04577b3ffa","paragraphKind":null,"parentId":null,"place":null,"text":"Invites owners of dams to let eel, salmon and sturgeon pass."}', NULL, 1, NULL, '{}', NULL, '{"ar": "هل يُعتمد التعديل RIVERS/1/PL/R.5/A.1 على النص المعنون «Fish ladders»؟", "es": "¿Se aprueba RIVERS/1/PL/R.5/A.1, una enmienda al texto «Fish ladders»?", "fr": "Faut-il adopter RIVERS/1/PL/R.5/A.1, un amendement au texte « Fish ladders » ?"}', NULL, NULL, NULL, NULL);


--
-- Data for Name: ballot_call; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: ballot_eligibility; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.ballot_eligibility VALUES
	('01a2d32b-4378-703c-96c6-d674bff13dc0', '01a2d32b-2f06-7015-81f9-acf135d76b5c', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2d32b-4378-703c-96c6-d674bff13dc0', '01a2d32b-2f06-7016-9d2f-599a5b04caae', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2d32b-4378-703c-96c6-d674bff13dc0', '01a2d32b-2f06-7017-b240-c3be9adece0d', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2d32b-4378-703c-96c6-d674bff13dc0', '01a2d32b-2f06-7018-ac4d-5b74df1b950b', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2d32b-4378-703c-96c6-d674bff13dc0', '01a2d32b-2f06-7019-9a7a-ed4104646784', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2d32b-4378-703c-96c6-d674bff13dc0', '01a2d32b-2f06-701a-b613-1ce29c065d00', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2d32b-4378-703c-96c6-d674bff13dc0', '01a2d32b-2f06-701b-b367-fdef608b7f45', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2d32b-4378-703c-96c6-d674bff13dc0', '01a2d32b-2f06-701c-b909-7f218b6e7498', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2d32b-4378-703c-96c6-d674bff13dc0', '01a2d32b-2f06-701d-9ff5-f3087165f79f', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2d32b-4378-703c-96c6-d674bff13dc0', '01a2d32b-2f06-701e-887b-4e1e4824adc2', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2d32b-4cf8-7051-98d8-9626b0a2d655', '01a2d32b-2f06-7015-81f9-acf135d76b5c', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2d32b-4cf8-7051-98d8-9626b0a2d655', '01a2d32b-2f06-7016-9d2f-599a5b04caae', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2d32b-4cf8-7051-98d8-9626b0a2d655', '01a2d32b-2f06-7017-b240-c3be9adece0d', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2d32b-4cf8-7051-98d8-9626b0a2d655', '01a2d32b-2f06-7018-ac4d-5b74df1b950b', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2d32b-4cf8-7051-98d8-9626b0a2d655', '01a2d32b-2f06-7019-9a7a-ed4104646784', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2d32b-4cf8-7051-98d8-9626b0a2d655', '01a2d32b-2f06-701a-b613-1ce29c065d00', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2d32b-4cf8-7051-98d8-9626b0a2d655', '01a2d32b-2f06-701b-b367-fdef608b7f45', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2d32b-4cf8-7051-98d8-9626b0a2d655', '01a2d32b-2f06-701c-b909-7f218b6e7498', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2d32b-4cf8-7051-98d8-9626b0a2d655', '01a2d32b-2f06-701d-9ff5-f3087165f79f', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2d32b-4cf8-7051-98d8-9626b0a2d655', '01a2d32b-2f06-701e-887b-4e1e4824adc2', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2d32b-5634-703f-b3b9-181618e6fc2e', '01a2d32b-2f06-7015-81f9-acf135d76b5c', true, true, NULL, NULL, NULL, true, '01a2d32b-2ecc-7000-b0b6-b8d9cc6f7244', NULL, NULL),
	('01a2d32b-5634-703f-b3b9-181618e6fc2e', '01a2d32b-2f06-7016-9d2f-599a5b04caae', true, true, NULL, NULL, NULL, true, '01a2d32b-2ecc-7002-abc1-6639ca88f05a', NULL, NULL),
	('01a2d32b-5634-703f-b3b9-181618e6fc2e', '01a2d32b-2f06-7017-b240-c3be9adece0d', true, true, NULL, NULL, NULL, true, '01a2d32b-2ecc-7004-8e58-d9800cedd214', NULL, NULL),
	('01a2d32b-5634-703f-b3b9-181618e6fc2e', '01a2d32b-2f06-7018-ac4d-5b74df1b950b', true, true, NULL, NULL, NULL, true, '01a2d32b-2ecc-7006-b4cd-60f26c4a5f87', NULL, NULL),
	('01a2d32b-5634-703f-b3b9-181618e6fc2e', '01a2d32b-2f06-7019-9a7a-ed4104646784', true, true, NULL, NULL, NULL, true, '01a2d32b-2ecc-7008-b86c-751b319a6fcf', NULL, NULL),
	('01a2d32b-5634-703f-b3b9-181618e6fc2e', '01a2d32b-2f06-701a-b613-1ce29c065d00', true, true, NULL, NULL, NULL, true, '01a2d32b-2ecc-700a-a9cb-c229d13559f3', NULL, NULL),
	('01a2d32b-5634-703f-b3b9-181618e6fc2e', '01a2d32b-2f06-701b-b367-fdef608b7f45', true, true, NULL, NULL, NULL, true, '01a2d32b-2ecc-700c-938e-68d06b2e9981', NULL, NULL),
	('01a2d32b-5634-703f-b3b9-181618e6fc2e', '01a2d32b-2f06-701c-b909-7f218b6e7498', true, true, NULL, NULL, NULL, true, '01a2d32b-2ecc-700e-a671-623b6ed1938e', NULL, NULL),
	('01a2d32b-5634-703f-b3b9-181618e6fc2e', '01a2d32b-2f06-701d-9ff5-f3087165f79f', true, true, NULL, NULL, NULL, true, '01a2d32b-2ecc-7010-ab59-3e877652d403', NULL, NULL),
	('01a2d32b-5634-703f-b3b9-181618e6fc2e', '01a2d32b-2f06-701e-887b-4e1e4824adc2', true, true, NULL, NULL, NULL, true, '01a2d32b-2ecc-7012-93f9-d5250a848894', NULL, NULL),
	('01a2d32b-751b-70c6-a29d-c88f7d7db9da', '01a2d32b-2f06-7015-81f9-acf135d76b5c', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2d32b-751b-70c6-a29d-c88f7d7db9da', '01a2d32b-2f06-7016-9d2f-599a5b04caae', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2d32b-751b-70c6-a29d-c88f7d7db9da', '01a2d32b-2f06-7017-b240-c3be9adece0d', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2d32b-751b-70c6-a29d-c88f7d7db9da', '01a2d32b-2f06-7018-ac4d-5b74df1b950b', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2d32b-751b-70c6-a29d-c88f7d7db9da', '01a2d32b-2f06-7019-9a7a-ed4104646784', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2d32b-751b-70c6-a29d-c88f7d7db9da', '01a2d32b-2f06-701a-b613-1ce29c065d00', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2d32b-751b-70c6-a29d-c88f7d7db9da', '01a2d32b-2f06-701b-b367-fdef608b7f45', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2d32b-751b-70c6-a29d-c88f7d7db9da', '01a2d32b-2f06-701c-b909-7f218b6e7498', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2d32b-751b-70c6-a29d-c88f7d7db9da', '01a2d32b-2f06-701d-9ff5-f3087165f79f', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2d32b-751b-70c6-a29d-c88f7d7db9da', '01a2d32b-2f06-701e-887b-4e1e4824adc2', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2d32b-7d41-702d-8e87-71a5db3c70a1', '01a2d32b-2f06-7015-81f9-acf135d76b5c', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2d32b-7d41-702d-8e87-71a5db3c70a1', '01a2d32b-2f06-7016-9d2f-599a5b04caae', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2d32b-7d41-702d-8e87-71a5db3c70a1', '01a2d32b-2f06-7017-b240-c3be9adece0d', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2d32b-7d41-702d-8e87-71a5db3c70a1', '01a2d32b-2f06-7018-ac4d-5b74df1b950b', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2d32b-7d41-702d-8e87-71a5db3c70a1', '01a2d32b-2f06-7019-9a7a-ed4104646784', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2d32b-7d41-702d-8e87-71a5db3c70a1', '01a2d32b-2f06-701a-b613-1ce29c065d00', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2d32b-7d41-702d-8e87-71a5db3c70a1', '01a2d32b-2f06-701b-b367-fdef608b7f45', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2d32b-7d41-702d-8e87-71a5db3c70a1', '01a2d32b-2f06-701c-b909-7f218b6e7498', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2d32b-7d41-702d-8e87-71a5db3c70a1', '01a2d32b-2f06-701d-9ff5-f3087165f79f', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2d32b-7d41-702d-8e87-71a5db3c70a1', '01a2d32b-2f06-701e-887b-4e1e4824adc2', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL);


--
-- Data for Name: ballot_seal; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.ballot_seal VALUES
	('01a2d32b-5634-703f-b3b9-181618e6fc2e', '762a217c-1149-b279-fb1c-aae3f970a21f', '\x4810a7ef7f232924d95eecdd4b4f6800fed7b66ded2702bfd67a6868f8f42e7b', NULL);


--
-- Data for Name: bilateral_arrangement; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: bilateral_attendee; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: bilateral_request; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: breakout; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.breakout VALUES
	('01a2d32b-6562-70c7-8858-0cf0c9701079', '01a2d32b-2f85-7069-a9c7-b304754e72be', '01a2d32b-2fcb-707c-bb43-5e86a4387d7f', 'What hinders shipping most?', 'EN', '{}', false, false, false, 2, NULL, NULL, NULL);


--
-- Data for Name: bureau_answer; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: calendar_feed; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: chair_record; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: changed_count; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: client_mutation; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: comment; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.comment VALUES
	('01a2d32b-425d-705e-9f2a-25bb17b072c8', '01a2d32b-2f85-7069-a9c7-b304754e72be', '01a2d32b-2ff5-70b4-8ff6-a259f9269449', NULL, '01a2d32b-2ecc-7000-b0b6-b8d9cc6f7244', 'Austria supports this.', 'BODY', '2027-01-01 21:32:37.288885+00', NULL, NULL, NULL, NULL, NULL, NULL, '[]', '{}', '{}', NULL, NULL),
	('01a2d32b-81b4-70e5-a749-2729971c999c', '01a2d32b-2f85-7069-a9c7-b304754e72be', '01a2d32b-300a-70dc-8954-b3532b9b84d0', NULL, '01a2d32b-2ecc-7006-b4cd-60f26c4a5f87', '[erased]', 'BODY', '2027-01-01 21:32:53.540644+00', '2027-01-01 21:32:53.619399+00', NULL, NULL, NULL, NULL, NULL, '[]', '{}', '{}', NULL, NULL),
	('01a2d32b-9753-7009-8d15-025e6d381a09', '01a2d32b-2f85-7069-a9c7-b304754e72be', '01a2d32b-8cad-70fa-92fe-b3988a9869ca', NULL, '01a2d32b-2ecc-7000-b0b6-b8d9cc6f7244', 'We have two tugs.', 'BODY', '2027-01-01 21:32:59.083947+00', NULL, 'EN', NULL, NULL, NULL, NULL, '[]', '{}', '{}', NULL, NULL),
	('01a2d32b-99e0-70cd-b710-556831bfa6dc', '01a2d32b-2f85-7069-a9c7-b304754e72be', '01a2d32b-8cad-70fa-92fe-b3988a9869ca', NULL, '01a2d32b-2ecc-7002-abc1-6639ca88f05a', 'Who pays for the fuel?', 'BODY', '2027-01-01 21:32:59.709063+00', NULL, 'EN', NULL, NULL, NULL, NULL, '[]', '{}', '{}', NULL, NULL),
	('01a2d32b-aac7-70c9-b1bb-7a8e59d2d999', '01a2d32b-2f85-7069-a9c7-b304754e72be', '01a2d32b-8cad-70fa-92fe-b3988a9869ca', NULL, '01a2d32b-2ecc-7000-b0b6-b8d9cc6f7244', 'The port that borrows them.', 'BODY', '2027-01-01 21:33:04.042421+00', NULL, 'EN', NULL, NULL, NULL, NULL, '[]', '{}', '{}', NULL, NULL);


--
-- Data for Name: comment_edit; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: conclusion_item; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.conclusion_item VALUES
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 1, '01a2d32b-2ff7-7015-9492-3f1661e7516e'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 2, '01a2d32b-2ff5-70b4-8ff6-a259f9269449');


--
-- Data for Name: conclusion_preamble; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.conclusion_preamble VALUES
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 'EN', 'The river authorities, meeting in Ljubljana, have agreed as follows.');


--
-- Data for Name: conclusions; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.conclusions VALUES
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 1, '01a2d32b-2ecd-708e-a447-587398392720', '2027-01-01 21:32:53.696891+00', '2027-01-01 21:32:53.953333+00', '01a2d32b-2ecd-708e-a447-587398392720', '6b6f9e37669816a5557d2bbbdd434441fe611ccc2c6573ec530224ae4e3ada46', '356f5e434b573d0d16eb06dfc1809755e6275e71f6ece8678ed680963c6a7186');


--
-- Data for Name: conference; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.conference VALUES
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2df8-706e-b40f-43c1de537a9b', 1, 'First Annual Meeting of River Authorities', NULL, 'Ljubljana', '2026-05-11', '2026-05-12', 'Europe/Ljubljana', '{EN,FR}', 'IN_SESSION', '01a2d32b-2e64-7055-8b0c-de08cd8e6a80', NULL, NULL, false, 1, '{}', true, 'Annual Meeting of River Authorities', '{}', NULL, NULL, true, NULL);


--
-- Data for Name: consensus_objection; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: consultation; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.consultation VALUES
	('01a2d32b-850a-7049-93fa-8a6bb502f3b4', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 'Ice', '{}', '2027-01-01 21:32:54.560633+00', '2027-01-01 21:32:54.688836+00', NULL, 1);


--
-- Data for Name: consultation_question; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.consultation_question VALUES
	('01a2d32b-850a-7049-93fa-8a6bb502f3b4', 1, 'TEXT', 'When does your river freeze?', '{}', '[]');


--
-- Data for Name: consulted_bureau; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.consulted_bureau VALUES
	('01a2d32b-850a-7049-93fa-8a6bb502f3b4', '01a2d32b-2f06-7015-81f9-acf135d76b5c', '01a2d32b-2eaf-70c2-995b-455d7b5ac2d9'),
	('01a2d32b-850a-7049-93fa-8a6bb502f3b4', '01a2d32b-2f06-7016-9d2f-599a5b04caae', '01a2d32b-2eaf-70c2-995b-455d7b5ac2d9'),
	('01a2d32b-850a-7049-93fa-8a6bb502f3b4', '01a2d32b-2f06-701a-b613-1ce29c065d00', '01a2d32b-2eaf-70c2-995b-455d7b5ac2d9'),
	('01a2d32b-850a-7049-93fa-8a6bb502f3b4', '01a2d32b-2f06-7018-ac4d-5b74df1b950b', '01a2d32b-2eaf-70c2-995b-455d7b5ac2d9'),
	('01a2d32b-850a-7049-93fa-8a6bb502f3b4', '01a2d32b-2f06-7019-9a7a-ed4104646784', '01a2d32b-2eaf-70c2-995b-455d7b5ac2d9'),
	('01a2d32b-850a-7049-93fa-8a6bb502f3b4', '01a2d32b-2f06-701b-b367-fdef608b7f45', '01a2d32b-2eaf-70c2-995b-455d7b5ac2d9'),
	('01a2d32b-850a-7049-93fa-8a6bb502f3b4', '01a2d32b-2f06-701c-b909-7f218b6e7498', '01a2d32b-2eaf-70c2-995b-455d7b5ac2d9'),
	('01a2d32b-850a-7049-93fa-8a6bb502f3b4', '01a2d32b-2f06-701e-887b-4e1e4824adc2', '01a2d32b-2eaf-70c2-995b-455d7b5ac2d9'),
	('01a2d32b-850a-7049-93fa-8a6bb502f3b4', '01a2d32b-2f06-701d-9ff5-f3087165f79f', '01a2d32b-2eaf-70c2-995b-455d7b5ac2d9'),
	('01a2d32b-850a-7049-93fa-8a6bb502f3b4', '01a2d32b-2f06-7017-b240-c3be9adece0d', '01a2d32b-2eaf-70c2-995b-455d7b5ac2d9');


--
-- Data for Name: contact; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: corrigendum; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.corrigendum VALUES
	('01a2d32b-92c9-7084-9045-3854d188d001', '01a2d32b-2ff5-70b4-8ff6-a259f9269449', '01a2d32b-2ff5-70b5-954c-7966426aa88c', 'EN', 'A word was missing.', '[{"after": "One scale for all river gauges", "before": "One scale for all gauges", "paragraphId": null}]', NULL, '01a2d32b-2ecd-7090-951b-d048c23061dc', 'CHAIR', '2027-01-01 21:32:57.980253+00');


--
-- Data for Name: corrigendum_outcome; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.corrigendum_outcome VALUES
	('01a2d32b-92c9-7084-9045-3854d188d001', '01a2d32b-2ff5-70b4-8ff6-a259f9269449', 'ISSUED', 1, false, '01a2d32b-2ecd-708e-a447-587398392720', '2027-01-01 21:32:58.236208+00');


--
-- Data for Name: credential_decision; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: decision; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.decision VALUES
	('01a2d32b-4378-703c-96c6-d674bff13dc0', 'ADOPTED', 'SIMPLE', 8, 2, 0, 10, 10, 10, 10, 6, 6, 2, 'Adopted: 8 for, 2 against, 0 abstentions, 0 of 10 entitled did not vote. More than 1/2 of the votes for and against: 8 of 10, 6 needed. 10 of 10 delegations were present; the quorum is 6.', 'Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.', '2027-01-01 21:32:39.528126+00', 0, 10, '98e40e1d2e481ded134336f0536fa75fb28d8a4804a14387ed0555079411db21', '7d1e041ec7ab1503baf07278405541517046d9b88c5af55d11680d61062a5a6c', NULL, 2),
	('01a2d32b-4cf8-7051-98d8-9626b0a2d655', 'NOT_ADOPTED', 'SIMPLE', 3, 7, 0, 10, 10, 10, 10, 6, 6, -3, 'Not adopted: 3 for, 7 against, 0 abstentions, 0 of 10 entitled did not vote. More than 1/2 of the votes for and against: 3 of 10, 6 needed. 10 of 10 delegations were present; the quorum is 6.', 'Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.', '2027-01-01 21:32:41.568477+00', 0, 10, '378eea7ea2186a6d3eef5ec828ca01c4f554635fdd0f055d4f6b668a2d38b6e1', '08c7abfd497fd6ae212eb77ddfa72dc62d23e4f209fc0f27aac98091f29f951a', NULL, 2),
	('01a2d32b-5634-703f-b3b9-181618e6fc2e', 'ADOPTED', 'SIMPLE', 7, 3, 0, 10, 10, 10, 10, 6, 6, 1, 'Adopted: 7 for, 3 against, 0 abstentions, 0 of 10 entitled did not vote. More than 1/2 of the votes for and against: 7 of 10, 6 needed. 10 of 10 delegations were present; the quorum is 6.', 'Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.', '2027-01-01 21:32:45.16927+00', 0, 10, '0f498e74ec26ff21e5c31c635b5041c95337f52ad350fd49d7bd0814e5e74653', '7f6bffc73524e364c92a3f9213c2bc0ba397928a235c186197d6efa002d1bfea', 10, 2),
	('01a2d32b-751b-70c6-a29d-c88f7d7db9da', 'NOT_ADOPTED', 'SIMPLE', 2, 8, 0, 10, 10, 10, 10, 6, 6, -4, 'Not adopted: 2 for, 8 against, 0 abstentions, 0 of 10 entitled did not vote. More than 1/2 of the votes for and against: 2 of 10, 6 needed. 10 of 10 delegations were present; the quorum is 6.', 'Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.', '2027-01-01 21:32:51.563842+00', 0, 10, '3a309d0d3513621340e0c2bfe766ca8552c34c63dcd0f7ff3badf762d38d7eff', 'b36cb989413e11dedd9df345136b9da8fd3b8e98967314e609697c678af9324b', NULL, 2),
	('01a2d32b-7d41-702d-8e87-71a5db3c70a1', 'ADOPTED', 'CONSENSUS', 0, 0, 0, 10, 10, 10, 10, 6, 0, 0, 'Adopted by consensus: Nobody objected. 10 of 10 delegations were present; the quorum is 6.', 'Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.', '2027-01-01 21:32:53.030542+00', 0, 10, '6244bc7271e6a016d0f36665a62ae5d4f2495ad0c641a1aa29d1d084986e5d63', '16360dcbe44406c93e94ff3b5439f6ada9994a966742b42f608acd372f42d8f8', NULL, 2);


--
-- Data for Name: delegate; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.delegate VALUES
	('01a2d32b-2f68-702e-979e-d49c28130ce0', '01a2d32b-2f06-7015-81f9-acf135d76b5c', '01a2d32b-2ecc-7000-b0b6-b8d9cc6f7244', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 'HEAD', NULL),
	('01a2d32b-2f68-702f-a8e5-21084bb99036', '01a2d32b-2f06-7016-9d2f-599a5b04caae', '01a2d32b-2ecc-7002-abc1-6639ca88f05a', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 'HEAD', NULL),
	('01a2d32b-2f68-7030-b19b-c63d8e0f4b54', '01a2d32b-2f06-7017-b240-c3be9adece0d', '01a2d32b-2ecc-7004-8e58-d9800cedd214', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 'HEAD', NULL),
	('01a2d32b-2f68-7031-9448-39152b9e0820', '01a2d32b-2f06-7018-ac4d-5b74df1b950b', '01a2d32b-2ecc-7006-b4cd-60f26c4a5f87', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 'HEAD', NULL),
	('01a2d32b-2f68-7032-84ae-a55b80ab2339', '01a2d32b-2f06-7019-9a7a-ed4104646784', '01a2d32b-2ecc-7008-b86c-751b319a6fcf', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 'HEAD', NULL),
	('01a2d32b-2f68-7033-940a-e5e0c3745ca7', '01a2d32b-2f06-701a-b613-1ce29c065d00', '01a2d32b-2ecc-700a-a9cb-c229d13559f3', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 'HEAD', NULL),
	('01a2d32b-2f68-7034-a43b-90099fd337c1', '01a2d32b-2f06-701b-b367-fdef608b7f45', '01a2d32b-2ecc-700c-938e-68d06b2e9981', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 'HEAD', NULL),
	('01a2d32b-2f68-7035-b11a-4e2d1d7729c3', '01a2d32b-2f06-701c-b909-7f218b6e7498', '01a2d32b-2ecc-700e-a671-623b6ed1938e', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 'HEAD', NULL),
	('01a2d32b-2f68-7036-94b7-1c7edeba3fe1', '01a2d32b-2f06-701d-9ff5-f3087165f79f', '01a2d32b-2ecc-7010-ab59-3e877652d403', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 'HEAD', NULL),
	('01a2d32b-2f68-7037-9c7d-6fea65255ffa', '01a2d32b-2f06-701e-887b-4e1e4824adc2', '01a2d32b-2ecc-7012-93f9-d5250a848894', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 'HEAD', NULL),
	('01a2d32b-8b80-702e-960c-ccaa339643bc', '01a2d32b-8a58-7049-85cd-7d1570258356', '01a2d32b-8b64-70f7-bdb3-8691275021a0', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 'HEAD', NULL);


--
-- Data for Name: delegation; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.delegation VALUES
	('01a2d32b-2f06-7015-81f9-acf135d76b5c', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 'AT', NULL, 'MEMBER', '01a2d32b-2eaf-70c2-995b-455d7b5ac2d9', 'ACCEPTED', false, '{"ar": "النمسا", "en": "Austria", "es": "Austria", "fr": "Autriche"}', NULL, 1, NULL),
	('01a2d32b-2f06-7016-9d2f-599a5b04caae', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 'BG', NULL, 'MEMBER', '01a2d32b-2eaf-70c2-995b-455d7b5ac2d9', 'ACCEPTED', false, '{"ar": "بلغاريا", "en": "Bulgaria", "es": "Bulgaria", "fr": "Bulgarie"}', NULL, 2, NULL),
	('01a2d32b-2f06-7018-ac4d-5b74df1b950b', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 'CZ', NULL, 'MEMBER', '01a2d32b-2eaf-70c2-995b-455d7b5ac2d9', 'ACCEPTED', false, '{"ar": "تشيكيا", "en": "Czechia", "es": "Chequia", "fr": "Tchéquie"}', NULL, 4, NULL),
	('01a2d32b-2f06-7019-9a7a-ed4104646784', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 'DE', NULL, 'MEMBER', '01a2d32b-2eaf-70c2-995b-455d7b5ac2d9', 'ACCEPTED', false, '{"ar": "ألمانيا", "en": "Germany", "es": "Alemania", "fr": "Allemagne"}', NULL, 5, NULL),
	('01a2d32b-2f06-701a-b613-1ce29c065d00', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 'HR', NULL, 'MEMBER', '01a2d32b-2eaf-70c2-995b-455d7b5ac2d9', 'ACCEPTED', false, '{"ar": "كرواتيا", "en": "Croatia", "es": "Croacia", "fr": "Croatie"}', NULL, 3, NULL),
	('01a2d32b-2f06-701b-b367-fdef608b7f45', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 'HU', NULL, 'MEMBER', '01a2d32b-2eaf-70c2-995b-455d7b5ac2d9', 'ACCEPTED', false, '{"ar": "هنغاريا", "en": "Hungary", "es": "Hungría", "fr": "Hongrie"}', NULL, 6, NULL),
	('01a2d32b-2f06-701c-b909-7f218b6e7498', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 'RO', NULL, 'MEMBER', '01a2d32b-2eaf-70c2-995b-455d7b5ac2d9', 'ACCEPTED', false, '{"ar": "رومانيا", "en": "Romania", "es": "Rumania", "fr": "Roumanie"}', NULL, 7, NULL),
	('01a2d32b-2f06-7017-b240-c3be9adece0d', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 'CH', NULL, 'MEMBER', '01a2d32b-2eaf-70c2-995b-455d7b5ac2d9', 'ACCEPTED', false, '{"ar": "سويسرا", "en": "Switzerland", "es": "Suiza", "fr": "Suisse"}', NULL, 11, NULL),
	('01a2d32b-2f06-701d-9ff5-f3087165f79f', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 'SI', NULL, 'MEMBER', '01a2d32b-2eaf-70c2-995b-455d7b5ac2d9', 'ACCEPTED', false, '{"ar": "سلوفينيا", "en": "Slovenia", "es": "Eslovenia", "fr": "Slovénie"}', NULL, 10, NULL),
	('01a2d32b-2f06-701e-887b-4e1e4824adc2', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 'SK', NULL, 'MEMBER', '01a2d32b-2eaf-70c2-995b-455d7b5ac2d9', 'ACCEPTED', false, '{"ar": "سلوفاكيا", "en": "Slovakia", "es": "Eslovaquia", "fr": "Slovaquie"}', NULL, 9, NULL),
	('01a2d32b-8a58-7049-85cd-7d1570258356', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 'RS', NULL, 'MEMBER', NULL, 'PENDING', false, '{"ar": "صربيا", "en": "Serbia", "es": "Serbia", "fr": "Serbie"}', NULL, 8, NULL);


--
-- Data for Name: deleted_conference; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: disowned_amendment; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: drafting_group; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: editorial_correction; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.editorial_correction VALUES
	('01a2d32b-8f16-709d-b002-b52110af02dc', '01a2d32b-8cad-70fa-92fe-b3988a9869ca', 2, NULL, NULL, 'brakers', 'breakers', NULL, NULL);


--
-- Data for Name: emblem; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: failed_attempt; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.failed_attempt VALUES
	('Dtey5PPjL_n3oHs4c5n87sfEgJS8ied-peHjcIITRbc', 2, 1798839235051);


--
-- Data for Name: hall_screen; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: idea; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.idea VALUES
	('01a2d32b-65cc-7000-8660-e1cfa32cb388', '01a2d32b-2f85-7069-a9c7-b304754e72be', '01a2d32b-6562-70c7-8858-0cf0c9701079', '01a2d32b-2f06-7015-81f9-acf135d76b5c', false, NULL, '01a2d32b-673c-709b-9556-7a0683f92115', '2027-01-01 21:32:46.391613+00', NULL, NULL),
	('01a2d32b-67c1-70a0-b02e-bdf1bedc0841', '01a2d32b-2f85-7069-a9c7-b304754e72be', '01a2d32b-6562-70c7-8858-0cf0c9701079', '01a2d32b-2f06-7016-9d2f-599a5b04caae', false, NULL, '01a2d32b-68e3-7034-be75-7611275f0bd5', '2027-01-01 21:32:46.876974+00', NULL, NULL);


--
-- Data for Name: idea_support; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.idea_support VALUES
	('01a2d32b-65cc-7000-8660-e1cfa32cb388', '01a2d32b-2f06-7017-b240-c3be9adece0d'),
	('01a2d32b-67c1-70a0-b02e-bdf1bedc0841', '01a2d32b-2f06-7017-b240-c3be9adece0d');


--
-- Data for Name: idea_topic; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.idea_topic VALUES
	('01a2d32b-673c-709b-9556-7a0683f92115', '01a2d32b-2f85-7069-a9c7-b304754e72be', '01a2d32b-6562-70c7-8858-0cf0c9701079', 'Low water', 'EN', '{}', false, NULL),
	('01a2d32b-68e3-7034-be75-7611275f0bd5', '01a2d32b-2f85-7069-a9c7-b304754e72be', '01a2d32b-6562-70c7-8858-0cf0c9701079', 'Old locks', 'EN', '{}', false, NULL);


--
-- Data for Name: idea_wording; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.idea_wording VALUES
	('01a2d32b-65ff-709f-8eca-9e3be44ab4e2', '01a2d32b-65cc-7000-8660-e1cfa32cb388', 1, 'CHALLENGE', 'Barges run half empty in August.', 'EN', '01a2d32b-2ecc-7000-b0b6-b8d9cc6f7244', '2027-01-01 21:32:46.391613+00'),
	('01a2d32b-67d6-70de-80ea-4bbdc2282478', '01a2d32b-67c1-70a0-b02e-bdf1bedc0841', 1, 'CHALLENGE', 'Repairs close our locks for weeks.', 'EN', '01a2d32b-2ecc-7002-abc1-6639ca88f05a', '2027-01-01 21:32:46.876974+00');


--
-- Data for Name: intervention; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: join_request; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.join_request VALUES
	('01a2d32b-88ee-7014-b246-6a2990bec2be', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', '\xf9f0ea418afedceef6cf0d80354e60a7738b53f02929dfed38f06a2bc776e44e', '6732', 'MD', 'Head of MD', NULL, false, false, '2027-01-01 21:32:55.387575+00', '2027-01-01 23:32:55.387575+00'),
	('01a2d32b-881e-70d4-8be7-6655d9c147ae', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', '\xc77f3d18158ca0d1bb4ae101bc6c8a3d0a97a2dba4af6affb453f7dd34a764f9', '8408', 'RS', NULL, '01a2d32b-8b64-70f7-bdb3-8691275021a0', true, true, '2027-01-01 21:32:55.077157+00', '2027-01-01 21:42:55.60056+00');


--
-- Data for Name: joining; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.joining VALUES
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 'PJPBKT', 'JKVRLNGFVQ', true, '2027-01-02 21:32:54.831588+00', true);


--
-- Data for Name: key_directory; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.key_directory VALUES
	(1, '762a217c-1149-b279-fb1c-aae3f970a21f', '2027-01-01 21:31:43.608409+00', 'e650da430ec0828446b552daa7a5e5bb', '3709265fab473e6cfad17cb3b2e1cdbd');


--
-- Data for Name: live_event; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.live_event VALUES
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 1, '2027-01-01 21:32:32.91194+00', 'CONFERENCE_LOADED', '{"isDemo": false, "people": 12, "roundTables": 1}', NULL, false, NULL, 2105857398, 0, '01a2d32a-710b-7094-8008-c88128cbacec', '{"content": [{"id": "01a2d32b-2df8-706d-baac-79e7b05a9fa9", "kind": "conference", "after": "cc7ad9ddb6ff90c358d456562f18ff3d927b3bf91476b50fbb0af13e7b626f17", "before": null}, {"id": "01a2d32b-2f06-7015-81f9-acf135d76b5c", "kind": "delegation", "after": "749013669ba7462ca5fc9e47659daa9c38ca95a7cf0f0fc0d3f91df8497e3e08", "before": null}, {"id": "01a2d32b-2f06-7016-9d2f-599a5b04caae", "kind": "delegation", "after": "73f7014b82cd5e1e90707c079d0f392bb1991fc75752a118cd13092449d15a60", "before": null}, {"id": "01a2d32b-2f06-701a-b613-1ce29c065d00", "kind": "delegation", "after": "5cca090ced803e7417248317dfed9d9f716f219ab99709142492223413369680", "before": null}, {"id": "01a2d32b-2f06-7018-ac4d-5b74df1b950b", "kind": "delegation", "after": "4f6d7f4fac5fa9f38a3098c3f0e34b6db9697b9f65632344f3353c5c90054c67", "before": null}, {"id": "01a2d32b-2f06-7019-9a7a-ed4104646784", "kind": "delegation", "after": "08448b4a55e0f0a33dedd9c0a691008db753902ef47d9e2e99d46a081929f7f6", "before": null}, {"id": "01a2d32b-2f06-701b-b367-fdef608b7f45", "kind": "delegation", "after": "69321a9cd65c2228a45f7ced493cec6a6d2de27968d9e757c68d76d798fe9c00", "before": null}, {"id": "01a2d32b-2f06-701c-b909-7f218b6e7498", "kind": "delegation", "after": "92259199c82ebb79601b131f486fe1e3fcb3f9addcb2781a00e56ab4f5219a53", "before": null}, {"id": "01a2d32b-2f06-701e-887b-4e1e4824adc2", "kind": "delegation", "after": "964b5391ee2597a49a116bbd92a1f126174ee69944dc0ea78af1af4180b8cad7", "before": null}, {"id": "01a2d32b-2f06-701d-9ff5-f3087165f79f", "kind": "delegation", "after": "73b589b43eac629b9e44e1d16659145816f88916ceb7b08716ac0ab7e2dd0760", "before": null}, {"id": "01a2d32b-2f06-7017-b240-c3be9adece0d", "kind": "delegation", "after": "604c4f852e7228d9738163e58f7a02031a771e3f7fbbc0a0766eaf0146ab424d", "before": null}, {"id": "01a2d32b-2f06-7015-81f9-acf135d76b5c", "kind": "membership", "after": "b766de3c21d1d2ff24ee6c1ea0c0daa04bdcb55ccaa68f107a0fbb9e71eac958", "before": null}, {"id": "01a2d32b-2f06-7016-9d2f-599a5b04caae", "kind": "membership", "after": "97f7b152f4026c7007bd666ae727ceb4c9ec481783fb72c7bc1d7d46848dd99d", "before": null}, {"id": "01a2d32b-2f06-701a-b613-1ce29c065d00", "kind": "membership", "after": "8fe8638b93d7c7d149e64b906a775f678593165e12ef01d54a373e3de9f6103a", "before": null}, {"id": "01a2d32b-2f06-7018-ac4d-5b74df1b950b", "kind": "membership", "after": "7ca795e690dc5202915a538cbb02c5328b609865f014198aa83916a16f440a35", "before": null}, {"id": "01a2d32b-2f06-7019-9a7a-ed4104646784", "kind": "membership", "after": "1a2fddce9779ee3d2cb1ea4983ad77bd8f18109d1ca0c0f4e16a8d172a5aff79", "before": null}, {"id": "01a2d32b-2f06-701b-b367-fdef608b7f45", "kind": "membership", "after": "e5d001df096731147310252f64383b87fcf3563c010804c1d64fcd36d225f1f5", "before": null}, {"id": "01a2d32b-2f06-701c-b909-7f218b6e7498", "kind": "membership", "after": "564acb422f698f44ec911b040b3e1feda4898df0159a0a21d1b65b94f240db2a", "before": null}, {"id": "01a2d32b-2f06-701e-887b-4e1e4824adc2", "kind": "membership", "after": "5489e09515aa9467c866d08f8c18820713d529d5dbd7da486a25808723e0ca64", "before": null}, {"id": "01a2d32b-2f06-701d-9ff5-f3087165f79f", "kind": "membership", "after": "a187642ac772c92663b3cff70217b627b0c6192c85d0f825f0c9edfe5e9d956f", "before": null}, {"id": "01a2d32b-2f06-7017-b240-c3be9adece0d", "kind": "membership", "after": "2d7ffad5be4b490e4b772e3351260cbc182741594139af2ada10acc96023cb31", "before": null}, {"id": "01a2d32b-2f85-7069-a9c7-b304754e72be", "kind": "seats", "after": "2de7662bd3e953421360824e562356417ca20312955ba7376984df03deb6fadd", "before": null}, {"id": "01a2d32b-2ff5-70b4-8ff6-a259f9269449", "kind": "text", "after": "8d50e525d7459888f2a5adaf0031e5f2e2c2ccdf0d84e2fd41f52db3f88a92e3", "before": null}, {"id": "01a2d32b-2ff6-70cb-af91-b0a7348c5073", "kind": "text", "after": "e43c1eeb2fd337ad21924a10046333a674d6be42e7e6c59218af093bac6b6384", "before": null}, {"id": "01a2d32b-2ff7-7015-9492-3f1661e7516e", "kind": "text", "after": "f7a8389f3dccac787dbaafc7699bed1a0cf099f0e2f3bc0d41e32bcc4e02b9d3", "before": null}, {"id": "01a2d32b-3002-70b3-b55c-de8b7c0b9f72", "kind": "text", "after": "b23ea86be64b79d046ed53776d58704ad956880d3e4339916560355707ebaeaa", "before": null}, {"id": "01a2d32b-300a-70dc-8954-b3532b9b84d0", "kind": "text", "after": "dfd9683a35b9e82cc426e499575b116d7eda831ea06e287cd940e086dc0c8c5b", "before": null}, {"id": "01a2d32b-3002-70b4-9b76-8432e30a9f6c", "kind": "paragraphs", "after": "d24de94ef8bb7ad18bcbc96a39262e32ec010aee821757043402fe6865cc8f03", "before": null}, {"id": "01a2d32b-300a-70dd-b114-cb2f1e0831b0", "kind": "paragraphs", "after": "0b9565f3f30527ee84d619e4b88b94f0f5a232aa81232828608147513af27ebf", "before": null}, {"id": "01a2d32b-2ff7-7016-a662-2f60e883b7b8", "kind": "paragraphs", "after": "e7c46b2289b4a7c8365b91ff98444a5feb56a68b6df1749d96d9d3030643c40f", "before": null}, {"id": "01a2d32b-2ff5-70b5-954c-7966426aa88c", "kind": "paragraphs", "after": "371f9820376348546af11c1e2c4eb88058ad5f8d451ba120dc6fd27aa5c9b16d", "before": null}, {"id": "01a2d32b-2ff6-70cc-8b66-7cf23ac7eb95", "kind": "paragraphs", "after": "d80218dc98687f8cbe7c41ed24f2925f5571d40b994145b3602b833f4d084448", "before": null}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 2, '2027-01-01 21:32:33.434282+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2d32b-2ec8-70c1-b11f-c32dbc620fa4"}', NULL, false, NULL, 1125259402, 2105857398, '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 3, '2027-01-01 21:32:33.434409+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2d32b-2ecc-7001-96d5-75facbf53677"}', NULL, false, NULL, 1855386824, 1125259402, '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 4, '2027-01-01 21:32:33.434416+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2d32b-2ecc-7003-b911-7ad4bf873992"}', NULL, false, NULL, 1376682109, 1855386824, '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 5, '2027-01-01 21:32:33.43442+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2d32b-2ecc-7005-9ddc-287b821d6071"}', NULL, false, NULL, 1782312578, 1376682109, '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 6, '2027-01-01 21:32:33.434424+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2d32b-2ecc-7007-82b2-c363b6d61921"}', NULL, false, NULL, 620373984, 1782312578, '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 7, '2027-01-01 21:32:33.434428+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2d32b-2ecc-7009-99d1-e4e543216358"}', NULL, false, NULL, 1524284455, 620373984, '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 8, '2027-01-01 21:32:33.434431+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2d32b-2ecc-700b-9ab3-4f015843dfca"}', NULL, false, NULL, 1642728990, 1524284455, '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 9, '2027-01-01 21:32:33.434435+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2d32b-2ecc-700d-bf29-6691a9042da0"}', NULL, false, NULL, 1968352999, 1642728990, '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 10, '2027-01-01 21:32:33.434438+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2d32b-2ecc-700f-ad82-2da8d41697bb"}', NULL, false, NULL, 1596199963, 1968352999, '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 11, '2027-01-01 21:32:33.434442+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2d32b-2ecc-7011-a721-50ce6c702b64"}', NULL, false, NULL, 1625583107, 1596199963, '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 12, '2027-01-01 21:32:33.434446+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2d32b-2ecd-708f-b3f4-f58b4583f7d9"}', NULL, false, NULL, 283452657, 1625583107, '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 1, '2027-01-01 21:32:34.659702+00', 'ROUND_TABLE_OPENED', '{}', NULL, false, NULL, 1827060831, 0, '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 2, '2027-01-01 21:32:34.833922+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 1, "required": 6}, "seatId": "01a2d32b-2fa7-701f-967f-e15d959c6808", "present": 1, "isPresent": true}', NULL, false, NULL, 930131371, 1827060831, '01a2d32b-2ec8-70c1-b11f-c32dbc620fa4', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 3, '2027-01-01 21:32:35.183773+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 2, "required": 6}, "seatId": "01a2d32b-2fa7-7020-8dd3-178de7a0cf61", "present": 2, "isPresent": true}', NULL, false, NULL, 417738257, 930131371, '01a2d32b-2ecc-7001-96d5-75facbf53677', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 4, '2027-01-01 21:32:35.406902+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 3, "required": 6}, "seatId": "01a2d32b-2fa7-7021-a640-5ddc503d3f5b", "present": 3, "isPresent": true}', NULL, false, NULL, 955162612, 417738257, '01a2d32b-2ecc-7003-b911-7ad4bf873992', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 5, '2027-01-01 21:32:35.6907+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 4, "required": 6}, "seatId": "01a2d32b-2fa7-7022-9155-b52677cb4a78", "present": 4, "isPresent": true}', NULL, false, NULL, 1474208156, 955162612, '01a2d32b-2ecc-7005-9ddc-287b821d6071', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 6, '2027-01-01 21:32:35.917018+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 5, "required": 6}, "seatId": "01a2d32b-2fa7-7023-a1df-49a8729b2602", "present": 5, "isPresent": true}', NULL, false, NULL, 105457952, 1474208156, '01a2d32b-2ecc-7007-82b2-c363b6d61921', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 7, '2027-01-01 21:32:36.190139+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 6, "required": 6}, "seatId": "01a2d32b-2fa7-7024-a037-38f887bb8fa7", "present": 6, "isPresent": true}', NULL, false, NULL, 385141154, 105457952, '01a2d32b-2ecc-7009-99d1-e4e543216358', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 8, '2027-01-01 21:32:36.19017+00', 'QUORUM_REACHED', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 6, "required": 6}}', NULL, false, NULL, 2135322583, 385141154, '01a2d32b-2ecc-7009-99d1-e4e543216358', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 9, '2027-01-01 21:32:36.419892+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 7, "required": 6}, "seatId": "01a2d32b-2fa7-7025-94ec-c4687d8c2270", "present": 7, "isPresent": true}', NULL, false, NULL, 1190803347, 2135322583, '01a2d32b-2ecc-700b-9ab3-4f015843dfca', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 10, '2027-01-01 21:32:36.545234+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 8, "required": 6}, "seatId": "01a2d32b-2fa7-7026-a402-0903bc883e4b", "present": 8, "isPresent": true}', NULL, false, NULL, 1988637197, 1190803347, '01a2d32b-2ecc-700d-bf29-6691a9042da0', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 11, '2027-01-01 21:32:36.674347+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 9, "required": 6}, "seatId": "01a2d32b-2fa7-7027-a92f-bbdf629cdbaf", "present": 9, "isPresent": true}', NULL, false, NULL, 637541213, 1988637197, '01a2d32b-2ecc-700f-ad82-2da8d41697bb', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 12, '2027-01-01 21:32:36.852569+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 10, "required": 6}, "seatId": "01a2d32b-2fa7-7028-b00e-77a3263cefa9", "present": 10, "isPresent": true}', NULL, false, NULL, 2097132740, 637541213, '01a2d32b-2ecc-7011-a721-50ce6c702b64', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 13, '2027-01-01 21:32:37.182327+00', 'AGENDA_ITEM_TAKEN_UP', '{"previousId": null, "agendaItemId": "01a2d32b-2fcb-707c-bb43-5e86a4387d7f"}', NULL, false, NULL, 1023875804, 2097132740, '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 14, '2027-01-01 21:32:37.441161+00', 'COMMENT_POSTED', '{"audience": "BODY", "commentId": "01a2d32b-425d-705e-9f2a-25bb17b072c8", "recommendationId": "01a2d32b-2ff5-70b4-8ff6-a259f9269449"}', NULL, false, NULL, 2075514988, 1023875804, '01a2d32b-2ec8-70c1-b11f-c32dbc620fa4', '{"comment": [{"id": "01a2d32b-425d-705e-9f2a-25bb17b072c8", "body": {"hash": "ed715652187ae9460b25d323d51c274e27e84774d63e5f92cd79684939088f0e", "salt": "0f616c38e62c9be0cf9a475661e37308"}, "quote": null, "audience": "BODY", "author_id": "01a2d32b-2ecc-7000-b0b6-b8d9cc6f7244", "parent_id": null, "posted_at": "2027-01-01T21:32:37.288885Z", "paragraph_id": null, "recommendation_id": "01a2d32b-2ff5-70b4-8ff6-a259f9269449"}], "content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-4cf8-7051-98d8-9626b0a2d655', 4, '2027-01-01 21:32:40.85331+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 3, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-4cf8-7051-98d8-9626b0a2d655", "delegationId": "01a2d32b-2f06-7017-b240-c3be9adece0d"}', NULL, false, NULL, 1579997404, 1773038751, NULL, NULL),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 15, '2027-01-01 21:32:38.197006+00', 'BALLOT_OPENED', '{"turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-4378-703c-96c6-d674bff13dc0"}', NULL, false, NULL, 1125234654, 2075514988, '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"ballot": [{"id": "01a2d32b-4378-703c-96c6-d674bff13dc0", "mode": "RECORDED", "round": 1, "members": 10, "majority": "SIMPLE", "question": "Shall RIVERS/1/PL/R.1, “One scale for all gauges”, be adopted?", "opened_at": "2027-01-01T21:32:37.962972Z", "quorum_base": 10, "rule_set_id": "01a2d32b-2e64-7055-8b0c-de08cd8e6a80", "amendment_id": null, "opened_by_id": "01a2d32b-2ecd-7090-951b-d048c23061dc", "subject_hash": "1246b4ce07f190979e07ae5469724afa7b56018c6f70b7de5ded6ffcf989e370", "version_hash": "57a2e243d3c187f2b42ddd28d23a92ce44af616ff5c78643bc333e66e1c4b772", "majority_name": null, "supersedes_id": null, "round_table_id": "01a2d32b-2f85-7069-a9c7-b304754e72be", "version_number": 1, "present_at_open": 10, "previous_round_id": null, "recommendation_id": "01a2d32b-2ff5-70b4-8ff6-a259f9269449"}], "content": [{"id": "01a2d32b-4378-703c-96c6-d674bff13dc0", "kind": "question", "after": "6fc49e65650b4fcb0b7935d29b14f56635efae5fffbbecb6618abc30d8c33956", "before": null}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-4378-703c-96c6-d674bff13dc0', 1, '2027-01-01 21:32:38.19735+00', 'BALLOT_OPENED', '{"turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-4378-703c-96c6-d674bff13dc0"}', NULL, false, NULL, 344438705, 0, NULL, NULL),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 16, '2027-01-01 21:32:38.375594+00', 'VOTE_CAST', '{"tally": {"for": 1, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 1, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-4378-703c-96c6-d674bff13dc0", "delegationId": "01a2d32b-2f06-7015-81f9-acf135d76b5c"}', NULL, false, NULL, 1411809376, 1125234654, '01a2d32b-2ec8-70c1-b11f-c32dbc620fa4', '{"content": [], "vote_record": [{"at": "2027-01-01T21:32:38.346661Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2d32b-4378-703c-96c6-d674bff13dc0", "delegate_id": "01a2d32b-2f68-702e-979e-d49c28130ce0", "delegation_id": "01a2d32b-2f06-7015-81f9-acf135d76b5c", "participation_id": "01a2d32b-2ecc-7000-b0b6-b8d9cc6f7244"}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-4378-703c-96c6-d674bff13dc0', 2, '2027-01-01 21:32:38.375636+00', 'VOTE_CAST', '{"tally": {"for": 1, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 1, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-4378-703c-96c6-d674bff13dc0", "delegationId": "01a2d32b-2f06-7015-81f9-acf135d76b5c"}', NULL, false, NULL, 1411809376, 344438705, NULL, NULL),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 17, '2027-01-01 21:32:38.490915+00', 'VOTE_CAST', '{"tally": {"for": 2, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 2, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-4378-703c-96c6-d674bff13dc0", "delegationId": "01a2d32b-2f06-7016-9d2f-599a5b04caae"}', NULL, false, NULL, 1967522837, 1411809376, '01a2d32b-2ecc-7001-96d5-75facbf53677', '{"content": [], "vote_record": [{"at": "2027-01-01T21:32:38.483971Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2d32b-4378-703c-96c6-d674bff13dc0", "delegate_id": "01a2d32b-2f68-702f-a8e5-21084bb99036", "delegation_id": "01a2d32b-2f06-7016-9d2f-599a5b04caae", "participation_id": "01a2d32b-2ecc-7002-abc1-6639ca88f05a"}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-4378-703c-96c6-d674bff13dc0', 3, '2027-01-01 21:32:38.490956+00', 'VOTE_CAST', '{"tally": {"for": 2, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 2, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-4378-703c-96c6-d674bff13dc0", "delegationId": "01a2d32b-2f06-7016-9d2f-599a5b04caae"}', NULL, false, NULL, 1967522837, 1411809376, NULL, NULL),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 18, '2027-01-01 21:32:38.559752+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 3, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-4378-703c-96c6-d674bff13dc0", "delegationId": "01a2d32b-2f06-7017-b240-c3be9adece0d"}', NULL, false, NULL, 204077041, 1967522837, '01a2d32b-2ecc-7003-b911-7ad4bf873992', '{"content": [], "vote_record": [{"at": "2027-01-01T21:32:38.555210Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2d32b-4378-703c-96c6-d674bff13dc0", "delegate_id": "01a2d32b-2f68-7030-b19b-c63d8e0f4b54", "delegation_id": "01a2d32b-2f06-7017-b240-c3be9adece0d", "participation_id": "01a2d32b-2ecc-7004-8e58-d9800cedd214"}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-4378-703c-96c6-d674bff13dc0', 4, '2027-01-01 21:32:38.559792+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 3, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-4378-703c-96c6-d674bff13dc0", "delegationId": "01a2d32b-2f06-7017-b240-c3be9adece0d"}', NULL, false, NULL, 204077041, 1967522837, NULL, NULL),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 19, '2027-01-01 21:32:38.642565+00', 'VOTE_CAST', '{"tally": {"for": 4, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 4, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-4378-703c-96c6-d674bff13dc0", "delegationId": "01a2d32b-2f06-7018-ac4d-5b74df1b950b"}', NULL, false, NULL, 1152084143, 204077041, '01a2d32b-2ecc-7005-9ddc-287b821d6071', '{"content": [], "vote_record": [{"at": "2027-01-01T21:32:38.640040Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2d32b-4378-703c-96c6-d674bff13dc0", "delegate_id": "01a2d32b-2f68-7031-9448-39152b9e0820", "delegation_id": "01a2d32b-2f06-7018-ac4d-5b74df1b950b", "participation_id": "01a2d32b-2ecc-7006-b4cd-60f26c4a5f87"}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-4378-703c-96c6-d674bff13dc0', 5, '2027-01-01 21:32:38.642599+00', 'VOTE_CAST', '{"tally": {"for": 4, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 4, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-4378-703c-96c6-d674bff13dc0", "delegationId": "01a2d32b-2f06-7018-ac4d-5b74df1b950b"}', NULL, false, NULL, 1152084143, 204077041, NULL, NULL),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 20, '2027-01-01 21:32:38.736951+00', 'VOTE_CAST', '{"tally": {"for": 5, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 5, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-4378-703c-96c6-d674bff13dc0", "delegationId": "01a2d32b-2f06-7019-9a7a-ed4104646784"}', NULL, false, NULL, 1856412034, 1152084143, '01a2d32b-2ecc-7007-82b2-c363b6d61921', '{"content": [], "vote_record": [{"at": "2027-01-01T21:32:38.715957Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2d32b-4378-703c-96c6-d674bff13dc0", "delegate_id": "01a2d32b-2f68-7032-84ae-a55b80ab2339", "delegation_id": "01a2d32b-2f06-7019-9a7a-ed4104646784", "participation_id": "01a2d32b-2ecc-7008-b86c-751b319a6fcf"}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-4378-703c-96c6-d674bff13dc0', 6, '2027-01-01 21:32:38.736989+00', 'VOTE_CAST', '{"tally": {"for": 5, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 5, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-4378-703c-96c6-d674bff13dc0", "delegationId": "01a2d32b-2f06-7019-9a7a-ed4104646784"}', NULL, false, NULL, 1856412034, 1152084143, NULL, NULL),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 21, '2027-01-01 21:32:38.887662+00', 'VOTE_CAST', '{"tally": {"for": 6, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 6, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-4378-703c-96c6-d674bff13dc0", "delegationId": "01a2d32b-2f06-701a-b613-1ce29c065d00"}', NULL, false, NULL, 381413514, 1856412034, '01a2d32b-2ecc-7009-99d1-e4e543216358', '{"content": [], "vote_record": [{"at": "2027-01-01T21:32:38.881375Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2d32b-4378-703c-96c6-d674bff13dc0", "delegate_id": "01a2d32b-2f68-7033-940a-e5e0c3745ca7", "delegation_id": "01a2d32b-2f06-701a-b613-1ce29c065d00", "participation_id": "01a2d32b-2ecc-700a-a9cb-c229d13559f3"}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-4378-703c-96c6-d674bff13dc0', 7, '2027-01-01 21:32:38.887813+00', 'VOTE_CAST', '{"tally": {"for": 6, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 6, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-4378-703c-96c6-d674bff13dc0", "delegationId": "01a2d32b-2f06-701a-b613-1ce29c065d00"}', NULL, false, NULL, 381413514, 1856412034, NULL, NULL),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 22, '2027-01-01 21:32:38.950435+00', 'VOTE_CAST', '{"tally": {"for": 7, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 7, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-4378-703c-96c6-d674bff13dc0", "delegationId": "01a2d32b-2f06-701b-b367-fdef608b7f45"}', NULL, false, NULL, 351761308, 381413514, '01a2d32b-2ecc-700b-9ab3-4f015843dfca', '{"content": [], "vote_record": [{"at": "2027-01-01T21:32:38.945854Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2d32b-4378-703c-96c6-d674bff13dc0", "delegate_id": "01a2d32b-2f68-7034-a43b-90099fd337c1", "delegation_id": "01a2d32b-2f06-701b-b367-fdef608b7f45", "participation_id": "01a2d32b-2ecc-700c-938e-68d06b2e9981"}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-4378-703c-96c6-d674bff13dc0', 8, '2027-01-01 21:32:38.950472+00', 'VOTE_CAST', '{"tally": {"for": 7, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 7, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-4378-703c-96c6-d674bff13dc0", "delegationId": "01a2d32b-2f06-701b-b367-fdef608b7f45"}', NULL, false, NULL, 351761308, 381413514, NULL, NULL),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 23, '2027-01-01 21:32:39.033562+00', 'VOTE_CAST', '{"tally": {"for": 8, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 8, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-4378-703c-96c6-d674bff13dc0", "delegationId": "01a2d32b-2f06-701c-b909-7f218b6e7498"}', NULL, false, NULL, 1627702706, 351761308, '01a2d32b-2ecc-700d-bf29-6691a9042da0', '{"content": [], "vote_record": [{"at": "2027-01-01T21:32:39.025581Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2d32b-4378-703c-96c6-d674bff13dc0", "delegate_id": "01a2d32b-2f68-7035-b11a-4e2d1d7729c3", "delegation_id": "01a2d32b-2f06-701c-b909-7f218b6e7498", "participation_id": "01a2d32b-2ecc-700e-a671-623b6ed1938e"}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-4378-703c-96c6-d674bff13dc0', 9, '2027-01-01 21:32:39.033592+00', 'VOTE_CAST', '{"tally": {"for": 8, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 8, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-4378-703c-96c6-d674bff13dc0", "delegationId": "01a2d32b-2f06-701c-b909-7f218b6e7498"}', NULL, false, NULL, 1627702706, 351761308, NULL, NULL),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 24, '2027-01-01 21:32:39.11799+00', 'VOTE_CAST', '{"tally": {"for": 8, "abstain": 0, "against": 1}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 9, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-4378-703c-96c6-d674bff13dc0", "delegationId": "01a2d32b-2f06-701d-9ff5-f3087165f79f"}', NULL, false, NULL, 1304204602, 1627702706, '01a2d32b-2ecc-700f-ad82-2da8d41697bb', '{"content": [], "vote_record": [{"at": "2027-01-01T21:32:39.109940Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2d32b-4378-703c-96c6-d674bff13dc0", "delegate_id": "01a2d32b-2f68-7036-94b7-1c7edeba3fe1", "delegation_id": "01a2d32b-2f06-701d-9ff5-f3087165f79f", "participation_id": "01a2d32b-2ecc-7010-ab59-3e877652d403"}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-4378-703c-96c6-d674bff13dc0', 10, '2027-01-01 21:32:39.118027+00', 'VOTE_CAST', '{"tally": {"for": 8, "abstain": 0, "against": 1}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 9, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-4378-703c-96c6-d674bff13dc0", "delegationId": "01a2d32b-2f06-701d-9ff5-f3087165f79f"}', NULL, false, NULL, 1304204602, 1627702706, NULL, NULL),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 25, '2027-01-01 21:32:39.204539+00', 'VOTE_CAST', '{"tally": {"for": 8, "abstain": 0, "against": 2}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-4378-703c-96c6-d674bff13dc0", "delegationId": "01a2d32b-2f06-701e-887b-4e1e4824adc2"}', NULL, false, NULL, 1592117251, 1304204602, '01a2d32b-2ecc-7011-a721-50ce6c702b64', '{"content": [], "vote_record": [{"at": "2027-01-01T21:32:39.198741Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2d32b-4378-703c-96c6-d674bff13dc0", "delegate_id": "01a2d32b-2f68-7037-9c7d-6fea65255ffa", "delegation_id": "01a2d32b-2f06-701e-887b-4e1e4824adc2", "participation_id": "01a2d32b-2ecc-7012-93f9-d5250a848894"}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-4378-703c-96c6-d674bff13dc0', 11, '2027-01-01 21:32:39.204583+00', 'VOTE_CAST', '{"tally": {"for": 8, "abstain": 0, "against": 2}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-4378-703c-96c6-d674bff13dc0", "delegationId": "01a2d32b-2f06-701e-887b-4e1e4824adc2"}', NULL, false, NULL, 1592117251, 1304204602, NULL, NULL),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 32, '2027-01-01 21:32:40.93738+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 1}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 4, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-4cf8-7051-98d8-9626b0a2d655", "delegationId": "01a2d32b-2f06-7018-ac4d-5b74df1b950b"}', NULL, false, NULL, 307556872, 1579997404, '01a2d32b-2ecc-7005-9ddc-287b821d6071', '{"content": [], "vote_record": [{"at": "2027-01-01T21:32:40.924299Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2d32b-4cf8-7051-98d8-9626b0a2d655", "delegate_id": "01a2d32b-2f68-7031-9448-39152b9e0820", "delegation_id": "01a2d32b-2f06-7018-ac4d-5b74df1b950b", "participation_id": "01a2d32b-2ecc-7006-b4cd-60f26c4a5f87"}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-4cf8-7051-98d8-9626b0a2d655', 5, '2027-01-01 21:32:40.937417+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 1}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 4, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-4cf8-7051-98d8-9626b0a2d655", "delegationId": "01a2d32b-2f06-7018-ac4d-5b74df1b950b"}', NULL, false, NULL, 307556872, 1579997404, NULL, NULL),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-751b-70c6-a29d-c88f7d7db9da', 13, '2027-01-01 21:32:51.868971+00', 'MOTION_DECLARED', '{"ballotId": "01a2d32b-751b-70c6-a29d-c88f7d7db9da", "motionId": "01a2d32b-758b-703c-8216-e5fb7b40d364", "ballotEventKind": "DECISION_DECLARED"}', NULL, false, NULL, 1389322311, 2025070067, NULL, NULL),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 26, '2027-01-01 21:32:39.582121+00', 'BALLOT_CLOSED', '{"tally": {"for": 8, "abstain": 0, "against": 2}, "outcome": "ADOPTED", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-4378-703c-96c6-d674bff13dc0"}', NULL, false, NULL, 647862665, 1592117251, '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"content": [{"id": "01a2d32b-4378-703c-96c6-d674bff13dc0", "kind": "roll", "after": "b4c968ce27002c09ce110b49ae0d3248ef6ce2f93f293b9061be1bd0e82d96af", "before": null}, {"id": "01a2d32b-4378-703c-96c6-d674bff13dc0", "kind": "result", "after": "5c21ae7f749a988ff915c434d37792906473189c8b182df51abac6b4e6108a10", "before": null}], "decision": [{"margin": 2, "papers": null, "quorum": 6, "members": 10, "outcome": "ADOPTED", "citation": "Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.", "eligible": 10, "majority": "SIMPLE", "ballot_id": "01a2d32b-4378-703c-96c6-d674bff13dc0", "roll_hash": "7d1e041ec7ab1503baf07278405541517046d9b88c5af55d11680d61062a5a6c", "threshold": 6, "votes_for": 8, "decided_at": "2027-01-01T21:32:39.528126Z", "objections": 0, "proof_hash": "98e40e1d2e481ded134336f0536fa75fb28d8a4804a14387ed0555079411db21", "abstentions": 0, "explanation": "Adopted: 8 for, 2 against, 0 abstentions, 0 of 10 entitled did not vote. More than 1/2 of the votes for and against: 8 of 10, 6 needed. 10 of 10 delegations were present; the quorum is 6.", "quorum_base": 10, "votes_against": 2, "present_at_open": 10, "counting_version": 2, "present_at_close": 10}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-4378-703c-96c6-d674bff13dc0', 12, '2027-01-01 21:32:39.582264+00', 'BALLOT_CLOSED', '{"tally": {"for": 8, "abstain": 0, "against": 2}, "outcome": "ADOPTED", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-4378-703c-96c6-d674bff13dc0"}', NULL, false, NULL, 2077968756, 1592117251, NULL, NULL),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 27, '2027-01-01 21:32:39.862814+00', 'DECISION_DECLARED', '{"ballotId": "01a2d32b-4378-703c-96c6-d674bff13dc0"}', NULL, false, NULL, 798720965, 647862665, '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"content": [{"id": "01a2d32b-4378-703c-96c6-d674bff13dc0", "kind": "result", "after": "0b8de69fc05f2c6313863096988e0076f01472e5bfc08dd3e29741bd1c60e922", "before": "5c21ae7f749a988ff915c434d37792906473189c8b182df51abac6b4e6108a10"}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-4378-703c-96c6-d674bff13dc0', 13, '2027-01-01 21:32:39.862855+00', 'DECISION_DECLARED', '{"ballotId": "01a2d32b-4378-703c-96c6-d674bff13dc0"}', NULL, false, NULL, 1262461170, 2077968756, NULL, NULL),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 28, '2027-01-01 21:32:40.30459+00', 'BALLOT_OPENED', '{"turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-4cf8-7051-98d8-9626b0a2d655"}', NULL, false, NULL, 504566920, 798720965, '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"ballot": [{"id": "01a2d32b-4cf8-7051-98d8-9626b0a2d655", "mode": "RECORDED", "round": 1, "members": 10, "majority": "SIMPLE", "question": "Shall RIVERS/1/PL/R.2, “Fees at locks”, be adopted?", "opened_at": "2027-01-01T21:32:40.229235Z", "quorum_base": 10, "rule_set_id": "01a2d32b-2e64-7055-8b0c-de08cd8e6a80", "amendment_id": null, "opened_by_id": "01a2d32b-2ecd-7090-951b-d048c23061dc", "subject_hash": "45f43cfcc15a61152d84529764c918b3146de9c6a736e6bb62784c3d7643284d", "version_hash": "f1b22c5eac03a412033de2c4d11b789504d87b0287029fa69e388fba52cd1e31", "majority_name": null, "supersedes_id": null, "round_table_id": "01a2d32b-2f85-7069-a9c7-b304754e72be", "version_number": 1, "present_at_open": 10, "previous_round_id": null, "recommendation_id": "01a2d32b-2ff6-70cb-af91-b0a7348c5073"}], "content": [{"id": "01a2d32b-4cf8-7051-98d8-9626b0a2d655", "kind": "question", "after": "147069fb11766a7bf6acb30a319fa26d6a98512b6e54de9ce98f4784b2f1ed95", "before": null}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-4cf8-7051-98d8-9626b0a2d655', 1, '2027-01-01 21:32:40.304635+00', 'BALLOT_OPENED', '{"turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-4cf8-7051-98d8-9626b0a2d655"}', NULL, false, NULL, 853573077, 0, NULL, NULL),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 29, '2027-01-01 21:32:40.486193+00', 'VOTE_CAST', '{"tally": {"for": 1, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 1, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-4cf8-7051-98d8-9626b0a2d655", "delegationId": "01a2d32b-2f06-7015-81f9-acf135d76b5c"}', NULL, false, NULL, 234040768, 504566920, '01a2d32b-2ec8-70c1-b11f-c32dbc620fa4', '{"content": [], "vote_record": [{"at": "2027-01-01T21:32:40.458144Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2d32b-4cf8-7051-98d8-9626b0a2d655", "delegate_id": "01a2d32b-2f68-702e-979e-d49c28130ce0", "delegation_id": "01a2d32b-2f06-7015-81f9-acf135d76b5c", "participation_id": "01a2d32b-2ecc-7000-b0b6-b8d9cc6f7244"}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-4cf8-7051-98d8-9626b0a2d655', 2, '2027-01-01 21:32:40.486237+00', 'VOTE_CAST', '{"tally": {"for": 1, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 1, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-4cf8-7051-98d8-9626b0a2d655", "delegationId": "01a2d32b-2f06-7015-81f9-acf135d76b5c"}', NULL, false, NULL, 234040768, 853573077, NULL, NULL),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 30, '2027-01-01 21:32:40.740962+00', 'VOTE_CAST', '{"tally": {"for": 2, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 2, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-4cf8-7051-98d8-9626b0a2d655", "delegationId": "01a2d32b-2f06-7016-9d2f-599a5b04caae"}', NULL, false, NULL, 1773038751, 234040768, '01a2d32b-2ecc-7001-96d5-75facbf53677', '{"content": [], "vote_record": [{"at": "2027-01-01T21:32:40.696294Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2d32b-4cf8-7051-98d8-9626b0a2d655", "delegate_id": "01a2d32b-2f68-702f-a8e5-21084bb99036", "delegation_id": "01a2d32b-2f06-7016-9d2f-599a5b04caae", "participation_id": "01a2d32b-2ecc-7002-abc1-6639ca88f05a"}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-4cf8-7051-98d8-9626b0a2d655', 3, '2027-01-01 21:32:40.741054+00', 'VOTE_CAST', '{"tally": {"for": 2, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 2, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-4cf8-7051-98d8-9626b0a2d655", "delegationId": "01a2d32b-2f06-7016-9d2f-599a5b04caae"}', NULL, false, NULL, 1773038751, 234040768, NULL, NULL),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 31, '2027-01-01 21:32:40.853277+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 3, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-4cf8-7051-98d8-9626b0a2d655", "delegationId": "01a2d32b-2f06-7017-b240-c3be9adece0d"}', NULL, false, NULL, 1579997404, 1773038751, '01a2d32b-2ecc-7003-b911-7ad4bf873992', '{"content": [], "vote_record": [{"at": "2027-01-01T21:32:40.845141Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2d32b-4cf8-7051-98d8-9626b0a2d655", "delegate_id": "01a2d32b-2f68-7030-b19b-c63d8e0f4b54", "delegation_id": "01a2d32b-2f06-7017-b240-c3be9adece0d", "participation_id": "01a2d32b-2ecc-7004-8e58-d9800cedd214"}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 33, '2027-01-01 21:32:41.012213+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 2}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 5, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-4cf8-7051-98d8-9626b0a2d655", "delegationId": "01a2d32b-2f06-7019-9a7a-ed4104646784"}', NULL, false, NULL, 2086890546, 307556872, '01a2d32b-2ecc-7007-82b2-c363b6d61921', '{"content": [], "vote_record": [{"at": "2027-01-01T21:32:41.008985Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2d32b-4cf8-7051-98d8-9626b0a2d655", "delegate_id": "01a2d32b-2f68-7032-84ae-a55b80ab2339", "delegation_id": "01a2d32b-2f06-7019-9a7a-ed4104646784", "participation_id": "01a2d32b-2ecc-7008-b86c-751b319a6fcf"}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-4cf8-7051-98d8-9626b0a2d655', 6, '2027-01-01 21:32:41.013021+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 2}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 5, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-4cf8-7051-98d8-9626b0a2d655", "delegationId": "01a2d32b-2f06-7019-9a7a-ed4104646784"}', NULL, false, NULL, 2086890546, 307556872, NULL, NULL),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 34, '2027-01-01 21:32:41.096442+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 3}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 6, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-4cf8-7051-98d8-9626b0a2d655", "delegationId": "01a2d32b-2f06-701a-b613-1ce29c065d00"}', NULL, false, NULL, 1692944844, 2086890546, '01a2d32b-2ecc-7009-99d1-e4e543216358', '{"content": [], "vote_record": [{"at": "2027-01-01T21:32:41.091126Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2d32b-4cf8-7051-98d8-9626b0a2d655", "delegate_id": "01a2d32b-2f68-7033-940a-e5e0c3745ca7", "delegation_id": "01a2d32b-2f06-701a-b613-1ce29c065d00", "participation_id": "01a2d32b-2ecc-700a-a9cb-c229d13559f3"}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-4cf8-7051-98d8-9626b0a2d655', 7, '2027-01-01 21:32:41.096473+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 3}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 6, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-4cf8-7051-98d8-9626b0a2d655", "delegationId": "01a2d32b-2f06-701a-b613-1ce29c065d00"}', NULL, false, NULL, 1692944844, 2086890546, NULL, NULL),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 35, '2027-01-01 21:32:41.188784+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 4}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 7, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-4cf8-7051-98d8-9626b0a2d655", "delegationId": "01a2d32b-2f06-701b-b367-fdef608b7f45"}', NULL, false, NULL, 815551648, 1692944844, '01a2d32b-2ecc-700b-9ab3-4f015843dfca', '{"content": [], "vote_record": [{"at": "2027-01-01T21:32:41.185132Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2d32b-4cf8-7051-98d8-9626b0a2d655", "delegate_id": "01a2d32b-2f68-7034-a43b-90099fd337c1", "delegation_id": "01a2d32b-2f06-701b-b367-fdef608b7f45", "participation_id": "01a2d32b-2ecc-700c-938e-68d06b2e9981"}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-4cf8-7051-98d8-9626b0a2d655', 8, '2027-01-01 21:32:41.188814+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 4}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 7, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-4cf8-7051-98d8-9626b0a2d655", "delegationId": "01a2d32b-2f06-701b-b367-fdef608b7f45"}', NULL, false, NULL, 815551648, 1692944844, NULL, NULL),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 36, '2027-01-01 21:32:41.252264+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 5}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 8, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-4cf8-7051-98d8-9626b0a2d655", "delegationId": "01a2d32b-2f06-701c-b909-7f218b6e7498"}', NULL, false, NULL, 782297452, 815551648, '01a2d32b-2ecc-700d-bf29-6691a9042da0', '{"content": [], "vote_record": [{"at": "2027-01-01T21:32:41.247440Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2d32b-4cf8-7051-98d8-9626b0a2d655", "delegate_id": "01a2d32b-2f68-7035-b11a-4e2d1d7729c3", "delegation_id": "01a2d32b-2f06-701c-b909-7f218b6e7498", "participation_id": "01a2d32b-2ecc-700e-a671-623b6ed1938e"}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-4cf8-7051-98d8-9626b0a2d655', 9, '2027-01-01 21:32:41.252295+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 5}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 8, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-4cf8-7051-98d8-9626b0a2d655", "delegationId": "01a2d32b-2f06-701c-b909-7f218b6e7498"}', NULL, false, NULL, 782297452, 815551648, NULL, NULL),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 37, '2027-01-01 21:32:41.318854+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 6}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 9, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-4cf8-7051-98d8-9626b0a2d655", "delegationId": "01a2d32b-2f06-701d-9ff5-f3087165f79f"}', NULL, false, NULL, 824058071, 782297452, '01a2d32b-2ecc-700f-ad82-2da8d41697bb', '{"content": [], "vote_record": [{"at": "2027-01-01T21:32:41.314273Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2d32b-4cf8-7051-98d8-9626b0a2d655", "delegate_id": "01a2d32b-2f68-7036-94b7-1c7edeba3fe1", "delegation_id": "01a2d32b-2f06-701d-9ff5-f3087165f79f", "participation_id": "01a2d32b-2ecc-7010-ab59-3e877652d403"}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-4cf8-7051-98d8-9626b0a2d655', 10, '2027-01-01 21:32:41.318885+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 6}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 9, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-4cf8-7051-98d8-9626b0a2d655", "delegationId": "01a2d32b-2f06-701d-9ff5-f3087165f79f"}', NULL, false, NULL, 824058071, 782297452, NULL, NULL),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 38, '2027-01-01 21:32:41.425707+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 7}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-4cf8-7051-98d8-9626b0a2d655", "delegationId": "01a2d32b-2f06-701e-887b-4e1e4824adc2"}', NULL, false, NULL, 1027644377, 824058071, '01a2d32b-2ecc-7011-a721-50ce6c702b64', '{"content": [], "vote_record": [{"at": "2027-01-01T21:32:41.407858Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2d32b-4cf8-7051-98d8-9626b0a2d655", "delegate_id": "01a2d32b-2f68-7037-9c7d-6fea65255ffa", "delegation_id": "01a2d32b-2f06-701e-887b-4e1e4824adc2", "participation_id": "01a2d32b-2ecc-7012-93f9-d5250a848894"}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-4cf8-7051-98d8-9626b0a2d655', 11, '2027-01-01 21:32:41.42573+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 7}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-4cf8-7051-98d8-9626b0a2d655", "delegationId": "01a2d32b-2f06-701e-887b-4e1e4824adc2"}', NULL, false, NULL, 1027644377, 824058071, NULL, NULL),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 39, '2027-01-01 21:32:41.626875+00', 'BALLOT_CLOSED', '{"tally": {"for": 3, "abstain": 0, "against": 7}, "outcome": "NOT_ADOPTED", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-4cf8-7051-98d8-9626b0a2d655"}', NULL, false, NULL, 902502968, 1027644377, '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"content": [{"id": "01a2d32b-4cf8-7051-98d8-9626b0a2d655", "kind": "roll", "after": "ee27878fb101bc6f66427e9f8e8a126f6c9f22cb98d5b9133e64379077dc9e0b", "before": null}, {"id": "01a2d32b-4cf8-7051-98d8-9626b0a2d655", "kind": "result", "after": "fcb9335621cb6688bdc77c17bd4539bfcf30bfeab525333341ae797a31022f62", "before": null}], "decision": [{"margin": -3, "papers": null, "quorum": 6, "members": 10, "outcome": "NOT_ADOPTED", "citation": "Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.", "eligible": 10, "majority": "SIMPLE", "ballot_id": "01a2d32b-4cf8-7051-98d8-9626b0a2d655", "roll_hash": "08c7abfd497fd6ae212eb77ddfa72dc62d23e4f209fc0f27aac98091f29f951a", "threshold": 6, "votes_for": 3, "decided_at": "2027-01-01T21:32:41.568477Z", "objections": 0, "proof_hash": "378eea7ea2186a6d3eef5ec828ca01c4f554635fdd0f055d4f6b668a2d38b6e1", "abstentions": 0, "explanation": "Not adopted: 3 for, 7 against, 0 abstentions, 0 of 10 entitled did not vote. More than 1/2 of the votes for and against: 3 of 10, 6 needed. 10 of 10 delegations were present; the quorum is 6.", "quorum_base": 10, "votes_against": 7, "present_at_open": 10, "counting_version": 2, "present_at_close": 10}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-4cf8-7051-98d8-9626b0a2d655', 12, '2027-01-01 21:32:41.626978+00', 'BALLOT_CLOSED', '{"tally": {"for": 3, "abstain": 0, "against": 7}, "outcome": "NOT_ADOPTED", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-4cf8-7051-98d8-9626b0a2d655"}', NULL, false, NULL, 1345181790, 1027644377, NULL, NULL),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 40, '2027-01-01 21:32:42.076433+00', 'DECISION_DECLARED', '{"ballotId": "01a2d32b-4cf8-7051-98d8-9626b0a2d655"}', NULL, false, NULL, 1916313408, 902502968, '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"content": [{"id": "01a2d32b-4cf8-7051-98d8-9626b0a2d655", "kind": "result", "after": "b65655126ae9bd4e4a2b3c115c4c8eb6e9eabd6fadd740d533c77a58533694b5", "before": "fcb9335621cb6688bdc77c17bd4539bfcf30bfeab525333341ae797a31022f62"}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-4cf8-7051-98d8-9626b0a2d655', 13, '2027-01-01 21:32:42.076487+00', 'DECISION_DECLARED', '{"ballotId": "01a2d32b-4cf8-7051-98d8-9626b0a2d655"}', NULL, false, NULL, 599107912, 1345181790, NULL, NULL),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 47, '2027-01-01 21:32:46.335701+00', 'BREAKOUT_OPENED', '{"locale": "EN", "question": "What hinders shipping most?", "breakoutId": "01a2d32b-6562-70c7-8858-0cf0c9701079", "hidesNames": false, "agendaItemId": "01a2d32b-2fcb-707c-bb43-5e86a4387d7f"}', NULL, false, NULL, 182200558, 245246278, '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 48, '2027-01-01 21:32:46.476221+00', 'IDEA_POSTED', '{"ideaId": "01a2d32b-65cc-7000-8660-e1cfa32cb388", "breakoutId": "01a2d32b-6562-70c7-8858-0cf0c9701079", "agendaItemId": "01a2d32b-2fcb-707c-bb43-5e86a4387d7f"}', NULL, false, NULL, 1275023370, 182200558, '01a2d32b-2ec8-70c1-b11f-c32dbc620fa4', '{"idea": [{"id": "01a2d32b-65cc-7000-8660-e1cfa32cb388", "posted_at": "2027-01-01T21:32:46.391613Z", "breakout_id": "01a2d32b-6562-70c7-8858-0cf0c9701079", "delegation_id": "01a2d32b-2f06-7015-81f9-acf135d76b5c", "is_entered_by_staff": false}], "content": [], "idea_wording": [{"id": "01a2d32b-65ff-709f-8eca-9e3be44ab4e2", "body": {"hash": "9d9397d5836ade637b45d9beb123d9a85672e297bba81c7d894182b49c0eb0fd", "salt": "a9ed186c2b4a3d55786a474025848a2c"}, "kind": "CHALLENGE", "locale": "EN", "number": 1, "idea_id": "01a2d32b-65cc-7000-8660-e1cfa32cb388", "author_id": "01a2d32b-2ecc-7000-b0b6-b8d9cc6f7244", "written_at": "2027-01-01T21:32:46.391613Z"}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 54, '2027-01-01 21:32:47.391268+00', 'RANKING_OPENED', '{"rankingId": "01a2d32b-6962-70b4-b07d-9d7403e09758", "breakoutId": "01a2d32b-6562-70c7-8858-0cf0c9701079", "agendaItemId": "01a2d32b-2fcb-707c-bb43-5e86a4387d7f", "priorityCount": 1}', NULL, false, NULL, 2053258859, 2057158886, '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 55, '2027-01-01 21:32:47.606341+00', 'RANKING_ANSWERED', '{"topicIds": ["01a2d32b-673c-709b-9556-7a0683f92115"], "rankingId": "01a2d32b-6962-70b4-b07d-9d7403e09758", "breakoutId": "01a2d32b-6562-70c7-8858-0cf0c9701079", "agendaItemId": "01a2d32b-2fcb-707c-bb43-5e86a4387d7f", "delegationId": "01a2d32b-2f06-7015-81f9-acf135d76b5c"}', NULL, false, NULL, 761808042, 2053258859, '01a2d32b-2ec8-70c1-b11f-c32dbc620fa4', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 56, '2027-01-01 21:32:47.78769+00', 'RANKING_ANSWERED', '{"topicIds": ["01a2d32b-673c-709b-9556-7a0683f92115"], "rankingId": "01a2d32b-6962-70b4-b07d-9d7403e09758", "breakoutId": "01a2d32b-6562-70c7-8858-0cf0c9701079", "agendaItemId": "01a2d32b-2fcb-707c-bb43-5e86a4387d7f", "delegationId": "01a2d32b-2f06-7016-9d2f-599a5b04caae"}', NULL, false, NULL, 162393563, 761808042, '01a2d32b-2ecc-7001-96d5-75facbf53677', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 57, '2027-01-01 21:32:47.98678+00', 'RANKING_ANSWERED', '{"topicIds": ["01a2d32b-673c-709b-9556-7a0683f92115"], "rankingId": "01a2d32b-6962-70b4-b07d-9d7403e09758", "breakoutId": "01a2d32b-6562-70c7-8858-0cf0c9701079", "agendaItemId": "01a2d32b-2fcb-707c-bb43-5e86a4387d7f", "delegationId": "01a2d32b-2f06-7017-b240-c3be9adece0d"}', NULL, false, NULL, 1935860540, 162393563, '01a2d32b-2ecc-7003-b911-7ad4bf873992', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 58, '2027-01-01 21:32:48.144405+00', 'RANKING_ANSWERED', '{"topicIds": ["01a2d32b-673c-709b-9556-7a0683f92115"], "rankingId": "01a2d32b-6962-70b4-b07d-9d7403e09758", "breakoutId": "01a2d32b-6562-70c7-8858-0cf0c9701079", "agendaItemId": "01a2d32b-2fcb-707c-bb43-5e86a4387d7f", "delegationId": "01a2d32b-2f06-7018-ac4d-5b74df1b950b"}', NULL, false, NULL, 1157661641, 1935860540, '01a2d32b-2ecc-7005-9ddc-287b821d6071', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 59, '2027-01-01 21:32:48.294428+00', 'RANKING_ANSWERED', '{"topicIds": ["01a2d32b-673c-709b-9556-7a0683f92115"], "rankingId": "01a2d32b-6962-70b4-b07d-9d7403e09758", "breakoutId": "01a2d32b-6562-70c7-8858-0cf0c9701079", "agendaItemId": "01a2d32b-2fcb-707c-bb43-5e86a4387d7f", "delegationId": "01a2d32b-2f06-7019-9a7a-ed4104646784"}', NULL, false, NULL, 533438877, 1157661641, '01a2d32b-2ecc-7007-82b2-c363b6d61921', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 60, '2027-01-01 21:32:48.515952+00', 'RANKING_ANSWERED', '{"topicIds": ["01a2d32b-673c-709b-9556-7a0683f92115"], "rankingId": "01a2d32b-6962-70b4-b07d-9d7403e09758", "breakoutId": "01a2d32b-6562-70c7-8858-0cf0c9701079", "agendaItemId": "01a2d32b-2fcb-707c-bb43-5e86a4387d7f", "delegationId": "01a2d32b-2f06-701a-b613-1ce29c065d00"}', NULL, false, NULL, 809246447, 533438877, '01a2d32b-2ecc-7009-99d1-e4e543216358', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 61, '2027-01-01 21:32:48.889512+00', 'RANKING_ANSWERED', '{"topicIds": ["01a2d32b-673c-709b-9556-7a0683f92115"], "rankingId": "01a2d32b-6962-70b4-b07d-9d7403e09758", "breakoutId": "01a2d32b-6562-70c7-8858-0cf0c9701079", "agendaItemId": "01a2d32b-2fcb-707c-bb43-5e86a4387d7f", "delegationId": "01a2d32b-2f06-701b-b367-fdef608b7f45"}', NULL, false, NULL, 1284919086, 809246447, '01a2d32b-2ecc-700b-9ab3-4f015843dfca', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 62, '2027-01-01 21:32:49.181741+00', 'RANKING_ANSWERED', '{"topicIds": ["01a2d32b-68e3-7034-be75-7611275f0bd5"], "rankingId": "01a2d32b-6962-70b4-b07d-9d7403e09758", "breakoutId": "01a2d32b-6562-70c7-8858-0cf0c9701079", "agendaItemId": "01a2d32b-2fcb-707c-bb43-5e86a4387d7f", "delegationId": "01a2d32b-2f06-701c-b909-7f218b6e7498"}', NULL, false, NULL, 1658107296, 1284919086, '01a2d32b-2ecc-700d-bf29-6691a9042da0', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 41, '2027-01-01 21:32:43.156008+00', 'BALLOT_OPENED', '{"turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-5634-703f-b3b9-181618e6fc2e"}', NULL, false, NULL, 378136030, 1916313408, '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"ballot": [{"id": "01a2d32b-5634-703f-b3b9-181618e6fc2e", "mode": "SECRET", "round": 1, "members": 10, "majority": "SIMPLE", "question": "Shall RIVERS/1/PL/R.3, “Seat of the secretariat”, be adopted?", "opened_at": "2027-01-01T21:32:42.741687Z", "quorum_base": 10, "rule_set_id": "01a2d32b-2e64-7055-8b0c-de08cd8e6a80", "amendment_id": null, "opened_by_id": "01a2d32b-2ecd-7090-951b-d048c23061dc", "subject_hash": "b11708052fa973049002070023783f58631a82e57d26dfacb8992d1ecca38bb7", "version_hash": "2e319350af311e956f75d97e410d11c4a52f996d9e1e725ee6c856b370c3e602", "majority_name": null, "supersedes_id": null, "round_table_id": "01a2d32b-2f85-7069-a9c7-b304754e72be", "version_number": 1, "present_at_open": 10, "previous_round_id": null, "recommendation_id": "01a2d32b-2ff7-7015-9492-3f1661e7516e"}], "content": [{"id": "01a2d32b-5634-703f-b3b9-181618e6fc2e", "kind": "question", "after": "b0a1abc351948e6b2d07674ab2a1117ce74de2be51eb9f375d2927cd6f37f3d8", "before": null}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-5634-703f-b3b9-181618e6fc2e', 1, '2027-01-01 21:32:43.15614+00', 'BALLOT_OPENED', '{"turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-5634-703f-b3b9-181618e6fc2e"}', NULL, false, NULL, 1928060682, 0, NULL, NULL),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 42, '2027-01-01 21:32:43.964454+00', 'TURNOUT_CHANGED', '{"turnout": {"voted": 5, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-5634-703f-b3b9-181618e6fc2e"}', NULL, false, NULL, 1671076988, 378136030, NULL, NULL),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-5634-703f-b3b9-181618e6fc2e', 2, '2027-01-01 21:32:43.964506+00', 'TURNOUT_CHANGED', '{"turnout": {"voted": 5, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-5634-703f-b3b9-181618e6fc2e"}', NULL, false, NULL, 1671076988, 1928060682, NULL, NULL),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 43, '2027-01-01 21:32:44.580049+00', 'TURNOUT_CHANGED', '{"turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-5634-703f-b3b9-181618e6fc2e"}', NULL, false, NULL, 1185984752, 1671076988, NULL, NULL),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-5634-703f-b3b9-181618e6fc2e', 3, '2027-01-01 21:32:44.580072+00', 'TURNOUT_CHANGED', '{"turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-5634-703f-b3b9-181618e6fc2e"}', NULL, false, NULL, 1185984752, 1671076988, NULL, NULL),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 44, '2027-01-01 21:32:45.263787+00', 'BALLOT_CLOSED', '{"tally": {"for": 7, "abstain": 0, "against": 3}, "outcome": "ADOPTED", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-5634-703f-b3b9-181618e6fc2e", "papersHash": "271ded7d88221941fac4b37db68340ffd42f66abe0ad85329499c124c4426731"}', NULL, false, NULL, 880182302, 1185984752, '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"content": [{"id": "01a2d32b-5634-703f-b3b9-181618e6fc2e", "kind": "roll", "after": "c0edb42812ea9677642da7286fa8d2f857b51bde3a25eb7a299351df1da7305a", "before": null}, {"id": "01a2d32b-5634-703f-b3b9-181618e6fc2e", "kind": "result", "after": "535fa82c4a27a7c7379d926dfeb6a07cc6aaeb961ade69598ed0135cf5a26561", "before": null}], "decision": [{"margin": 1, "papers": 10, "quorum": 6, "members": 10, "outcome": "ADOPTED", "citation": "Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.", "eligible": 10, "majority": "SIMPLE", "ballot_id": "01a2d32b-5634-703f-b3b9-181618e6fc2e", "roll_hash": "7f6bffc73524e364c92a3f9213c2bc0ba397928a235c186197d6efa002d1bfea", "threshold": 6, "votes_for": 7, "decided_at": "2027-01-01T21:32:45.169270Z", "objections": 0, "proof_hash": "0f498e74ec26ff21e5c31c635b5041c95337f52ad350fd49d7bd0814e5e74653", "abstentions": 0, "explanation": "Adopted: 7 for, 3 against, 0 abstentions, 0 of 10 entitled did not vote. More than 1/2 of the votes for and against: 7 of 10, 6 needed. 10 of 10 delegations were present; the quorum is 6.", "quorum_base": 10, "votes_against": 3, "present_at_open": 10, "counting_version": 2, "present_at_close": 10}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-5634-703f-b3b9-181618e6fc2e', 4, '2027-01-01 21:32:45.263832+00', 'BALLOT_CLOSED', '{"tally": {"for": 7, "abstain": 0, "against": 3}, "outcome": "ADOPTED", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-5634-703f-b3b9-181618e6fc2e", "papersHash": "271ded7d88221941fac4b37db68340ffd42f66abe0ad85329499c124c4426731"}', NULL, false, NULL, 2120793648, 1185984752, NULL, NULL),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 45, '2027-01-01 21:32:45.667987+00', 'DECISION_DECLARED', '{"ballotId": "01a2d32b-5634-703f-b3b9-181618e6fc2e"}', NULL, false, NULL, 1367956807, 880182302, '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"content": [{"id": "01a2d32b-5634-703f-b3b9-181618e6fc2e", "kind": "result", "after": "e4753b23202e785b0160ab611a58974178d9f1eecdde996a82008e2917e90519", "before": "535fa82c4a27a7c7379d926dfeb6a07cc6aaeb961ade69598ed0135cf5a26561"}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-5634-703f-b3b9-181618e6fc2e', 5, '2027-01-01 21:32:45.668034+00', 'DECISION_DECLARED', '{"ballotId": "01a2d32b-5634-703f-b3b9-181618e6fc2e"}', NULL, false, NULL, 1849796413, 2120793648, NULL, NULL);
INSERT INTO public.live_event VALUES
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 46, '2027-01-01 21:32:46.125021+00', 'AMENDMENT_PROPOSED', '{"amendmentId": "01a2d32b-63bd-70fc-ae3a-f7a6bc3e37ff", "recommendationId": "01a2d32b-3002-70b3-b55c-de8b7c0b9f72"}', NULL, false, NULL, 245246278, 1367956807, '01a2d32b-2ecc-7001-96d5-75facbf53677', '{"content": [{"id": "01a2d32b-63bd-70fc-ae3a-f7a6bc3e37ff", "kind": "amendment", "after": "c991762e7b1bc291ac226005e484221a87cb3e2c1b3561a9d1a087ac3e199a6a", "before": null}], "amendment": [{"id": "01a2d32b-63bd-70fc-ae3a-f7a6bc3e37ff", "kind": "REPLACE", "number": 1, "parent_id": null, "text_hash": "346013b11f071f566429b8317d6d35792df08d96ec0b32cddc3b7e3d42b24935", "proposed_at": "2027-01-01T21:32:45.851228Z", "paragraph_id": "c7a54f67-8e1e-4bd0-a5c0-a42421676547", "proposed_by_id": "01a2d32b-2f06-7016-9d2f-599a5b04caae", "round_table_id": "01a2d32b-2f85-7069-a9c7-b304754e72be", "submitted_by_id": "01a2d32b-2ecc-7002-abc1-6639ca88f05a", "recommendation_id": "01a2d32b-3002-70b3-b55c-de8b7c0b9f72"}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 49, '2027-01-01 21:32:46.683266+00', 'IDEA_SUPPORT_CHANGED', '{"changes": [{"ideaId": "01a2d32b-65cc-7000-8660-e1cfa32cb388", "isSupported": true, "delegationId": "01a2d32b-2f06-7017-b240-c3be9adece0d"}], "breakoutId": "01a2d32b-6562-70c7-8858-0cf0c9701079", "agendaItemId": "01a2d32b-2fcb-707c-bb43-5e86a4387d7f"}', NULL, false, NULL, 1908705034, 1275023370, NULL, '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 50, '2027-01-01 21:32:46.814977+00', 'IDEA_TOPIC_CREATED', '{"title": "Low water", "locale": "EN", "ideaIds": ["01a2d32b-65cc-7000-8660-e1cfa32cb388"], "topicId": "01a2d32b-673c-709b-9556-7a0683f92115", "breakoutId": "01a2d32b-6562-70c7-8858-0cf0c9701079", "agendaItemId": "01a2d32b-2fcb-707c-bb43-5e86a4387d7f"}', NULL, false, NULL, 348638918, 1908705034, '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 63, '2027-01-01 21:32:49.520872+00', 'RANKING_ANSWERED', '{"topicIds": ["01a2d32b-68e3-7034-be75-7611275f0bd5"], "rankingId": "01a2d32b-6962-70b4-b07d-9d7403e09758", "breakoutId": "01a2d32b-6562-70c7-8858-0cf0c9701079", "agendaItemId": "01a2d32b-2fcb-707c-bb43-5e86a4387d7f", "delegationId": "01a2d32b-2f06-701d-9ff5-f3087165f79f"}', NULL, false, NULL, 925249965, 1658107296, '01a2d32b-2ecc-700f-ad82-2da8d41697bb', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 51, '2027-01-01 21:32:46.951541+00', 'IDEA_POSTED', '{"ideaId": "01a2d32b-67c1-70a0-b02e-bdf1bedc0841", "breakoutId": "01a2d32b-6562-70c7-8858-0cf0c9701079", "agendaItemId": "01a2d32b-2fcb-707c-bb43-5e86a4387d7f"}', NULL, false, NULL, 471898207, 348638918, '01a2d32b-2ecc-7001-96d5-75facbf53677', '{"idea": [{"id": "01a2d32b-67c1-70a0-b02e-bdf1bedc0841", "posted_at": "2027-01-01T21:32:46.876974Z", "breakout_id": "01a2d32b-6562-70c7-8858-0cf0c9701079", "delegation_id": "01a2d32b-2f06-7016-9d2f-599a5b04caae", "is_entered_by_staff": false}], "content": [], "idea_wording": [{"id": "01a2d32b-67d6-70de-80ea-4bbdc2282478", "body": {"hash": "22db37205d16ef67f3981f84b988400fa0cdcb2008ad198f0775417bd7f238bf", "salt": "fc0bf36081e2ce74050a34f1a1c9ee1e"}, "kind": "CHALLENGE", "locale": "EN", "number": 1, "idea_id": "01a2d32b-67c1-70a0-b02e-bdf1bedc0841", "author_id": "01a2d32b-2ecc-7002-abc1-6639ca88f05a", "written_at": "2027-01-01T21:32:46.876974Z"}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 52, '2027-01-01 21:32:47.131285+00', 'IDEA_SUPPORT_CHANGED', '{"changes": [{"ideaId": "01a2d32b-67c1-70a0-b02e-bdf1bedc0841", "isSupported": true, "delegationId": "01a2d32b-2f06-7017-b240-c3be9adece0d"}], "breakoutId": "01a2d32b-6562-70c7-8858-0cf0c9701079", "agendaItemId": "01a2d32b-2fcb-707c-bb43-5e86a4387d7f"}', NULL, false, NULL, 1625646672, 471898207, NULL, '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 53, '2027-01-01 21:32:47.248633+00', 'IDEA_TOPIC_CREATED', '{"title": "Old locks", "locale": "EN", "ideaIds": ["01a2d32b-67c1-70a0-b02e-bdf1bedc0841"], "topicId": "01a2d32b-68e3-7034-be75-7611275f0bd5", "breakoutId": "01a2d32b-6562-70c7-8858-0cf0c9701079", "agendaItemId": "01a2d32b-2fcb-707c-bb43-5e86a4387d7f"}', NULL, false, NULL, 2057158886, 1625646672, '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 64, '2027-01-01 21:32:49.777027+00', 'RANKING_ANSWERED', '{"topicIds": ["01a2d32b-68e3-7034-be75-7611275f0bd5"], "rankingId": "01a2d32b-6962-70b4-b07d-9d7403e09758", "breakoutId": "01a2d32b-6562-70c7-8858-0cf0c9701079", "agendaItemId": "01a2d32b-2fcb-707c-bb43-5e86a4387d7f", "delegationId": "01a2d32b-2f06-701e-887b-4e1e4824adc2"}', NULL, false, NULL, 521003461, 925249965, '01a2d32b-2ecc-7011-a721-50ce6c702b64', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 65, '2027-01-01 21:32:50.141234+00', 'RANKING_CLOSED', '{"result": [{"rank": 1, "count": 7, "topicId": "01a2d32b-673c-709b-9556-7a0683f92115"}, {"rank": 2, "count": 3, "topicId": "01a2d32b-68e3-7034-be75-7611275f0bd5"}], "rankingId": "01a2d32b-6962-70b4-b07d-9d7403e09758", "breakoutId": "01a2d32b-6562-70c7-8858-0cf0c9701079", "agendaItemId": "01a2d32b-2fcb-707c-bb43-5e86a4387d7f"}', NULL, false, NULL, 158439425, 521003461, '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 66, '2027-01-01 21:32:50.257073+00', 'BREAKOUT_CLOSED', '{"breakoutId": "01a2d32b-6562-70c7-8858-0cf0c9701079", "agendaItemId": "01a2d32b-2fcb-707c-bb43-5e86a4387d7f"}', NULL, false, NULL, 203057873, 158439425, '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 67, '2027-01-01 21:32:50.532244+00', 'MOTION_OPENED', '{"turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-751b-70c6-a29d-c88f7d7db9da", "motionId": "01a2d32b-758b-703c-8216-e5fb7b40d364", "ballotEventKind": "BALLOT_OPENED"}', NULL, false, NULL, 406619246, 203057873, '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"ballot": [{"id": "01a2d32b-751b-70c6-a29d-c88f7d7db9da", "mode": "RECORDED", "round": 1, "members": 10, "majority": "SIMPLE", "question": "Shall no action be taken on RIVERS/1/PL/R.5, “Fish ladders”?", "opened_at": "2027-01-01T21:32:50.462160Z", "quorum_base": 10, "rule_set_id": "01a2d32b-2e64-7055-8b0c-de08cd8e6a80", "amendment_id": null, "opened_by_id": "01a2d32b-2ecd-7090-951b-d048c23061dc", "subject_hash": "6b75dfa1dee276e7979735d744e0d15f4273c24de66f7f25e34ef76052cfdccc", "version_hash": "3d65130f0275b1f3cf74264a3dd43efd6f715be35574708597745bc99042447a", "majority_name": null, "supersedes_id": null, "round_table_id": "01a2d32b-2f85-7069-a9c7-b304754e72be", "version_number": 1, "present_at_open": 10, "previous_round_id": null, "recommendation_id": "01a2d32b-300a-70dc-8954-b3532b9b84d0"}], "content": [{"id": "01a2d32b-751b-70c6-a29d-c88f7d7db9da", "kind": "question", "after": "171c9e3bec2beb44b21cca451f02e0a186019135432854799d03ade279ab76ac", "before": null}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 68, '2027-01-01 21:32:50.532272+00', 'RECOMMENDATION_STATE_CHANGED', '{"recommendationId": "01a2d32b-300a-70dc-8954-b3532b9b84d0"}', NULL, false, NULL, 621006535, 406619246, '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-751b-70c6-a29d-c88f7d7db9da', 1, '2027-01-01 21:32:50.532279+00', 'MOTION_OPENED', '{"turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-751b-70c6-a29d-c88f7d7db9da", "motionId": "01a2d32b-758b-703c-8216-e5fb7b40d364", "ballotEventKind": "BALLOT_OPENED"}', NULL, false, NULL, 133367494, 0, NULL, NULL),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 69, '2027-01-01 21:32:50.688178+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 1, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 1, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-751b-70c6-a29d-c88f7d7db9da", "motionId": "01a2d32b-758b-703c-8216-e5fb7b40d364", "delegationId": "01a2d32b-2f06-7015-81f9-acf135d76b5c", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 434967376, 621006535, '01a2d32b-2ec8-70c1-b11f-c32dbc620fa4', '{"content": [], "vote_record": [{"at": "2027-01-01T21:32:50.669564Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2d32b-751b-70c6-a29d-c88f7d7db9da", "delegate_id": "01a2d32b-2f68-702e-979e-d49c28130ce0", "delegation_id": "01a2d32b-2f06-7015-81f9-acf135d76b5c", "participation_id": "01a2d32b-2ecc-7000-b0b6-b8d9cc6f7244"}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-751b-70c6-a29d-c88f7d7db9da', 2, '2027-01-01 21:32:50.688205+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 1, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 1, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-751b-70c6-a29d-c88f7d7db9da", "motionId": "01a2d32b-758b-703c-8216-e5fb7b40d364", "delegationId": "01a2d32b-2f06-7015-81f9-acf135d76b5c", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 434967376, 133367494, NULL, NULL),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 70, '2027-01-01 21:32:50.808316+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 2, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 2, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-751b-70c6-a29d-c88f7d7db9da", "motionId": "01a2d32b-758b-703c-8216-e5fb7b40d364", "delegationId": "01a2d32b-2f06-7016-9d2f-599a5b04caae", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 421499467, 434967376, '01a2d32b-2ecc-7001-96d5-75facbf53677', '{"content": [], "vote_record": [{"at": "2027-01-01T21:32:50.806258Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2d32b-751b-70c6-a29d-c88f7d7db9da", "delegate_id": "01a2d32b-2f68-702f-a8e5-21084bb99036", "delegation_id": "01a2d32b-2f06-7016-9d2f-599a5b04caae", "participation_id": "01a2d32b-2ecc-7002-abc1-6639ca88f05a"}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-751b-70c6-a29d-c88f7d7db9da', 3, '2027-01-01 21:32:50.808338+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 2, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 2, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-751b-70c6-a29d-c88f7d7db9da", "motionId": "01a2d32b-758b-703c-8216-e5fb7b40d364", "delegationId": "01a2d32b-2f06-7016-9d2f-599a5b04caae", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 421499467, 434967376, NULL, NULL),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 71, '2027-01-01 21:32:50.934458+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 2, "abstain": 0, "against": 1}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 3, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-751b-70c6-a29d-c88f7d7db9da", "motionId": "01a2d32b-758b-703c-8216-e5fb7b40d364", "delegationId": "01a2d32b-2f06-7017-b240-c3be9adece0d", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 2078575251, 421499467, '01a2d32b-2ecc-7003-b911-7ad4bf873992', '{"content": [], "vote_record": [{"at": "2027-01-01T21:32:50.930441Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2d32b-751b-70c6-a29d-c88f7d7db9da", "delegate_id": "01a2d32b-2f68-7030-b19b-c63d8e0f4b54", "delegation_id": "01a2d32b-2f06-7017-b240-c3be9adece0d", "participation_id": "01a2d32b-2ecc-7004-8e58-d9800cedd214"}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-751b-70c6-a29d-c88f7d7db9da', 4, '2027-01-01 21:32:50.934622+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 2, "abstain": 0, "against": 1}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 3, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-751b-70c6-a29d-c88f7d7db9da", "motionId": "01a2d32b-758b-703c-8216-e5fb7b40d364", "delegationId": "01a2d32b-2f06-7017-b240-c3be9adece0d", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 2078575251, 421499467, NULL, NULL),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 72, '2027-01-01 21:32:51.012432+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 2, "abstain": 0, "against": 2}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 4, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-751b-70c6-a29d-c88f7d7db9da", "motionId": "01a2d32b-758b-703c-8216-e5fb7b40d364", "delegationId": "01a2d32b-2f06-7018-ac4d-5b74df1b950b", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 1766850030, 2078575251, '01a2d32b-2ecc-7005-9ddc-287b821d6071', '{"content": [], "vote_record": [{"at": "2027-01-01T21:32:51.006103Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2d32b-751b-70c6-a29d-c88f7d7db9da", "delegate_id": "01a2d32b-2f68-7031-9448-39152b9e0820", "delegation_id": "01a2d32b-2f06-7018-ac4d-5b74df1b950b", "participation_id": "01a2d32b-2ecc-7006-b4cd-60f26c4a5f87"}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-751b-70c6-a29d-c88f7d7db9da', 5, '2027-01-01 21:32:51.012469+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 2, "abstain": 0, "against": 2}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 4, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-751b-70c6-a29d-c88f7d7db9da", "motionId": "01a2d32b-758b-703c-8216-e5fb7b40d364", "delegationId": "01a2d32b-2f06-7018-ac4d-5b74df1b950b", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 1766850030, 2078575251, NULL, NULL),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 73, '2027-01-01 21:32:51.082743+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 2, "abstain": 0, "against": 3}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 5, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-751b-70c6-a29d-c88f7d7db9da", "motionId": "01a2d32b-758b-703c-8216-e5fb7b40d364", "delegationId": "01a2d32b-2f06-7019-9a7a-ed4104646784", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 590890542, 1766850030, '01a2d32b-2ecc-7007-82b2-c363b6d61921', '{"content": [], "vote_record": [{"at": "2027-01-01T21:32:51.078914Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2d32b-751b-70c6-a29d-c88f7d7db9da", "delegate_id": "01a2d32b-2f68-7032-84ae-a55b80ab2339", "delegation_id": "01a2d32b-2f06-7019-9a7a-ed4104646784", "participation_id": "01a2d32b-2ecc-7008-b86c-751b319a6fcf"}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-751b-70c6-a29d-c88f7d7db9da', 6, '2027-01-01 21:32:51.082765+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 2, "abstain": 0, "against": 3}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 5, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-751b-70c6-a29d-c88f7d7db9da", "motionId": "01a2d32b-758b-703c-8216-e5fb7b40d364", "delegationId": "01a2d32b-2f06-7019-9a7a-ed4104646784", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 590890542, 1766850030, NULL, NULL),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 74, '2027-01-01 21:32:51.147213+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 2, "abstain": 0, "against": 4}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 6, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-751b-70c6-a29d-c88f7d7db9da", "motionId": "01a2d32b-758b-703c-8216-e5fb7b40d364", "delegationId": "01a2d32b-2f06-701a-b613-1ce29c065d00", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 1188547101, 590890542, '01a2d32b-2ecc-7009-99d1-e4e543216358', '{"content": [], "vote_record": [{"at": "2027-01-01T21:32:51.138928Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2d32b-751b-70c6-a29d-c88f7d7db9da", "delegate_id": "01a2d32b-2f68-7033-940a-e5e0c3745ca7", "delegation_id": "01a2d32b-2f06-701a-b613-1ce29c065d00", "participation_id": "01a2d32b-2ecc-700a-a9cb-c229d13559f3"}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-751b-70c6-a29d-c88f7d7db9da', 7, '2027-01-01 21:32:51.147238+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 2, "abstain": 0, "against": 4}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 6, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-751b-70c6-a29d-c88f7d7db9da", "motionId": "01a2d32b-758b-703c-8216-e5fb7b40d364", "delegationId": "01a2d32b-2f06-701a-b613-1ce29c065d00", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 1188547101, 590890542, NULL, NULL),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 75, '2027-01-01 21:32:51.2245+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 2, "abstain": 0, "against": 5}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 7, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-751b-70c6-a29d-c88f7d7db9da", "motionId": "01a2d32b-758b-703c-8216-e5fb7b40d364", "delegationId": "01a2d32b-2f06-701b-b367-fdef608b7f45", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 146578092, 1188547101, '01a2d32b-2ecc-700b-9ab3-4f015843dfca', '{"content": [], "vote_record": [{"at": "2027-01-01T21:32:51.222631Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2d32b-751b-70c6-a29d-c88f7d7db9da", "delegate_id": "01a2d32b-2f68-7034-a43b-90099fd337c1", "delegation_id": "01a2d32b-2f06-701b-b367-fdef608b7f45", "participation_id": "01a2d32b-2ecc-700c-938e-68d06b2e9981"}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-751b-70c6-a29d-c88f7d7db9da', 8, '2027-01-01 21:32:51.224522+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 2, "abstain": 0, "against": 5}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 7, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-751b-70c6-a29d-c88f7d7db9da", "motionId": "01a2d32b-758b-703c-8216-e5fb7b40d364", "delegationId": "01a2d32b-2f06-701b-b367-fdef608b7f45", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 146578092, 1188547101, NULL, NULL),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 80, '2027-01-01 21:32:51.86893+00', 'MOTION_DECLARED', '{"ballotId": "01a2d32b-751b-70c6-a29d-c88f7d7db9da", "motionId": "01a2d32b-758b-703c-8216-e5fb7b40d364", "ballotEventKind": "DECISION_DECLARED"}', NULL, false, NULL, 1482641555, 119920007, '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"content": [{"id": "01a2d32b-751b-70c6-a29d-c88f7d7db9da", "kind": "result", "after": "932914cd097c93a5b9c466bf154310a57b7b208ef43d9fe7038b593bd95d3f11", "before": "590f4f36c040f713cf12994ffd6b2b8603492f5b3d1af309432b05b9d6ef9e49"}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 76, '2027-01-01 21:32:51.299006+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 2, "abstain": 0, "against": 6}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 8, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-751b-70c6-a29d-c88f7d7db9da", "motionId": "01a2d32b-758b-703c-8216-e5fb7b40d364", "delegationId": "01a2d32b-2f06-701c-b909-7f218b6e7498", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 1753662416, 146578092, '01a2d32b-2ecc-700d-bf29-6691a9042da0', '{"content": [], "vote_record": [{"at": "2027-01-01T21:32:51.296065Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2d32b-751b-70c6-a29d-c88f7d7db9da", "delegate_id": "01a2d32b-2f68-7035-b11a-4e2d1d7729c3", "delegation_id": "01a2d32b-2f06-701c-b909-7f218b6e7498", "participation_id": "01a2d32b-2ecc-700e-a671-623b6ed1938e"}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-751b-70c6-a29d-c88f7d7db9da', 9, '2027-01-01 21:32:51.29915+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 2, "abstain": 0, "against": 6}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 8, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-751b-70c6-a29d-c88f7d7db9da", "motionId": "01a2d32b-758b-703c-8216-e5fb7b40d364", "delegationId": "01a2d32b-2f06-701c-b909-7f218b6e7498", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 1753662416, 146578092, NULL, NULL),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 77, '2027-01-01 21:32:51.352692+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 2, "abstain": 0, "against": 7}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 9, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-751b-70c6-a29d-c88f7d7db9da", "motionId": "01a2d32b-758b-703c-8216-e5fb7b40d364", "delegationId": "01a2d32b-2f06-701d-9ff5-f3087165f79f", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 2003616130, 1753662416, '01a2d32b-2ecc-700f-ad82-2da8d41697bb', '{"content": [], "vote_record": [{"at": "2027-01-01T21:32:51.348774Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2d32b-751b-70c6-a29d-c88f7d7db9da", "delegate_id": "01a2d32b-2f68-7036-94b7-1c7edeba3fe1", "delegation_id": "01a2d32b-2f06-701d-9ff5-f3087165f79f", "participation_id": "01a2d32b-2ecc-7010-ab59-3e877652d403"}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-751b-70c6-a29d-c88f7d7db9da', 10, '2027-01-01 21:32:51.352718+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 2, "abstain": 0, "against": 7}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 9, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-751b-70c6-a29d-c88f7d7db9da", "motionId": "01a2d32b-758b-703c-8216-e5fb7b40d364", "delegationId": "01a2d32b-2f06-701d-9ff5-f3087165f79f", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 2003616130, 1753662416, NULL, NULL),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 78, '2027-01-01 21:32:51.419163+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 2, "abstain": 0, "against": 8}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-751b-70c6-a29d-c88f7d7db9da", "motionId": "01a2d32b-758b-703c-8216-e5fb7b40d364", "delegationId": "01a2d32b-2f06-701e-887b-4e1e4824adc2", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 1223149033, 2003616130, '01a2d32b-2ecc-7011-a721-50ce6c702b64', '{"content": [], "vote_record": [{"at": "2027-01-01T21:32:51.406074Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2d32b-751b-70c6-a29d-c88f7d7db9da", "delegate_id": "01a2d32b-2f68-7037-9c7d-6fea65255ffa", "delegation_id": "01a2d32b-2f06-701e-887b-4e1e4824adc2", "participation_id": "01a2d32b-2ecc-7012-93f9-d5250a848894"}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-751b-70c6-a29d-c88f7d7db9da', 11, '2027-01-01 21:32:51.419189+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 2, "abstain": 0, "against": 8}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-751b-70c6-a29d-c88f7d7db9da", "motionId": "01a2d32b-758b-703c-8216-e5fb7b40d364", "delegationId": "01a2d32b-2f06-701e-887b-4e1e4824adc2", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 1223149033, 2003616130, NULL, NULL),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 79, '2027-01-01 21:32:51.62616+00', 'MOTION_CLOSED', '{"tally": {"for": 2, "abstain": 0, "against": 8}, "outcome": "NOT_ADOPTED", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-751b-70c6-a29d-c88f7d7db9da", "motionId": "01a2d32b-758b-703c-8216-e5fb7b40d364", "ballotEventKind": "BALLOT_CLOSED"}', NULL, false, NULL, 119920007, 1223149033, '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"content": [{"id": "01a2d32b-751b-70c6-a29d-c88f7d7db9da", "kind": "roll", "after": "318167e77990e1e06e1966004d71c6d04a0c3c7147e81ac851cd993833a044f4", "before": null}, {"id": "01a2d32b-751b-70c6-a29d-c88f7d7db9da", "kind": "result", "after": "590f4f36c040f713cf12994ffd6b2b8603492f5b3d1af309432b05b9d6ef9e49", "before": null}], "decision": [{"margin": -4, "papers": null, "quorum": 6, "members": 10, "outcome": "NOT_ADOPTED", "citation": "Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.", "eligible": 10, "majority": "SIMPLE", "ballot_id": "01a2d32b-751b-70c6-a29d-c88f7d7db9da", "roll_hash": "b36cb989413e11dedd9df345136b9da8fd3b8e98967314e609697c678af9324b", "threshold": 6, "votes_for": 2, "decided_at": "2027-01-01T21:32:51.563842Z", "objections": 0, "proof_hash": "3a309d0d3513621340e0c2bfe766ca8552c34c63dcd0f7ff3badf762d38d7eff", "abstentions": 0, "explanation": "Not adopted: 2 for, 8 against, 0 abstentions, 0 of 10 entitled did not vote. More than 1/2 of the votes for and against: 2 of 10, 6 needed. 10 of 10 delegations were present; the quorum is 6.", "quorum_base": 10, "votes_against": 8, "present_at_open": 10, "counting_version": 2, "present_at_close": 10}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-751b-70c6-a29d-c88f7d7db9da', 12, '2027-01-01 21:32:51.626188+00', 'MOTION_CLOSED', '{"tally": {"for": 2, "abstain": 0, "against": 8}, "outcome": "NOT_ADOPTED", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-751b-70c6-a29d-c88f7d7db9da", "motionId": "01a2d32b-758b-703c-8216-e5fb7b40d364", "ballotEventKind": "BALLOT_CLOSED"}', NULL, false, NULL, 2025070067, 1223149033, NULL, NULL),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 101, '2027-01-01 21:32:57.553981+00', 'AMENDMENT_PROPOSED', '{"amendmentId": "01a2d32b-90d3-706d-90eb-9d54d5c54e49", "recommendationId": "01a2d32b-8cad-70fa-92fe-b3988a9869ca"}', NULL, false, NULL, 414850906, 2101363678, '01a2d32b-2ecc-7001-96d5-75facbf53677', '{"content": [{"id": "01a2d32b-90d3-706d-90eb-9d54d5c54e49", "kind": "amendment", "after": "f2d0b58af8d563828f2424955f53a89f217056af4a1c7ae23d7042c9a9541842", "before": null}], "amendment": [{"id": "01a2d32b-90d3-706d-90eb-9d54d5c54e49", "kind": "REPLACE", "number": 1, "parent_id": null, "text_hash": "ea8ce693c2de0b83e5f9b7b408d0efaaf215ca212edb51713294f289b08b6a40", "proposed_at": "2027-01-01T21:32:57.375343Z", "paragraph_id": "46cba777-6078-4a38-bb2d-bbbb708f7ad3", "proposed_by_id": "01a2d32b-2f06-7016-9d2f-599a5b04caae", "round_table_id": "01a2d32b-2f85-7069-a9c7-b304754e72be", "submitted_by_id": "01a2d32b-2ecc-7002-abc1-6639ca88f05a", "recommendation_id": "01a2d32b-8cad-70fa-92fe-b3988a9869ca"}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 81, '2027-01-01 21:32:52.305154+00', 'AMENDMENT_PROPOSED', '{"amendmentId": "01a2d32b-7c47-70c5-b4c0-90e9d9432dda", "recommendationId": "01a2d32b-300a-70dc-8954-b3532b9b84d0"}', NULL, false, NULL, 1816774644, 1482641555, '01a2d32b-2ecc-7003-b911-7ad4bf873992', '{"content": [{"id": "01a2d32b-7c47-70c5-b4c0-90e9d9432dda", "kind": "amendment", "after": "d2264759c28f6ce6811e609e7f2053f060c044472bd23310f0ccefc25d3d4b09", "before": null}], "amendment": [{"id": "01a2d32b-7c47-70c5-b4c0-90e9d9432dda", "kind": "REPLACE", "number": 1, "parent_id": null, "text_hash": "ba0ca1fc9f6b46041361a26e9ca15e613e46a29349f2a60ad16b34b3c812f82e", "proposed_at": "2027-01-01T21:32:52.126923Z", "paragraph_id": "a53872cf-a29f-4041-919d-7b04577b3ffa", "proposed_by_id": "01a2d32b-2f06-7017-b240-c3be9adece0d", "round_table_id": "01a2d32b-2f85-7069-a9c7-b304754e72be", "submitted_by_id": "01a2d32b-2ecc-7004-8e58-d9800cedd214", "recommendation_id": "01a2d32b-300a-70dc-8954-b3532b9b84d0"}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 82, '2027-01-01 21:32:53.505688+00', 'AMENDMENT_RULED', '{"grounds": null, "inOrder": true, "amendmentId": "01a2d32b-7c47-70c5-b4c0-90e9d9432dda", "recommendationId": "01a2d32b-300a-70dc-8954-b3532b9b84d0"}', NULL, false, NULL, 1697481762, 1816774644, '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"ballot": [{"id": "01a2d32b-7d41-702d-8e87-71a5db3c70a1", "mode": "CONSENSUS", "round": 1, "members": 10, "majority": "CONSENSUS", "question": "Shall RIVERS/1/PL/R.5/A.1, an amendment to “Fish ladders”, be adopted?", "opened_at": "2027-01-01T21:32:52.901592Z", "quorum_base": 10, "rule_set_id": "01a2d32b-2e64-7055-8b0c-de08cd8e6a80", "amendment_id": "01a2d32b-7c47-70c5-b4c0-90e9d9432dda", "opened_by_id": "01a2d32b-2ecd-7090-951b-d048c23061dc", "subject_hash": "6d6d329189c2d3f8cbdaee51ccf8f7492860c0343e3bca15aa6ebcb61d7c0181", "version_hash": "3d65130f0275b1f3cf74264a3dd43efd6f715be35574708597745bc99042447a", "majority_name": null, "supersedes_id": null, "round_table_id": "01a2d32b-2f85-7069-a9c7-b304754e72be", "version_number": 1, "present_at_open": 10, "previous_round_id": null, "recommendation_id": "01a2d32b-300a-70dc-8954-b3532b9b84d0"}], "content": [{"id": "01a2d32b-7d41-702d-8e87-71a5db3c70a1", "kind": "question", "after": "adb8252170dfee08bf1e56a0c1343eda5b7f0850af55a0c2d40e7b5104774250", "before": null}, {"id": "01a2d32b-7d41-702d-8e87-71a5db3c70a1", "kind": "roll", "after": "ff7839efdf2534508564527effe5d90fb2cc4b39c9952419bd035d45fd09ec9c", "before": null}, {"id": "01a2d32b-7d41-702d-8e87-71a5db3c70a1", "kind": "result", "after": "230073b2d8c1098dd113f82616e752f6ddb4d4f4a16bda2485a5e094e147a903", "before": null}, {"id": "01a2d32b-7c47-70c5-b4c0-90e9d9432dda", "kind": "amendment", "after": "85689e4bae3378ec78c0c838dc4ceb8c639ae0a6e494768c84031f1e175826f2", "before": "d2264759c28f6ce6811e609e7f2053f060c044472bd23310f0ccefc25d3d4b09"}, {"id": "01a2d32b-80d2-70c0-bd4a-6113aea43e0a", "kind": "paragraphs", "after": "133eb4571d51b1b012504d9b897a8253f3791baef362bcf97dcc18d34392728e", "before": null}, {"id": "01a2d32b-300a-70dc-8954-b3532b9b84d0", "kind": "text", "after": "78e1e40726c04d71288ebe03f51fe7c642b2546279f49db1b3f2d2a04d20f54c", "before": "dfd9683a35b9e82cc426e499575b116d7eda831ea06e287cd940e086dc0c8c5b"}], "decision": [{"margin": 0, "papers": null, "quorum": 6, "members": 10, "outcome": "ADOPTED", "citation": "Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.", "eligible": 10, "majority": "CONSENSUS", "ballot_id": "01a2d32b-7d41-702d-8e87-71a5db3c70a1", "roll_hash": "16360dcbe44406c93e94ff3b5439f6ada9994a966742b42f608acd372f42d8f8", "threshold": 0, "votes_for": 0, "decided_at": "2027-01-01T21:32:53.030542Z", "objections": 0, "proof_hash": "6244bc7271e6a016d0f36665a62ae5d4f2495ad0c641a1aa29d1d084986e5d63", "abstentions": 0, "explanation": "Adopted by consensus: Nobody objected. 10 of 10 delegations were present; the quorum is 6.", "quorum_base": 10, "votes_against": 0, "present_at_open": 10, "counting_version": 2, "present_at_close": 10}], "agreement": [{"ballot_id": "01a2d32b-7d41-702d-8e87-71a5db3c70a1", "wording_hash": "368ba4e04656587a70219f1d8654778a932a551754dcb8ea5178b4a8c3d71877"}], "recommendation_text": [{"locale": "EN", "text_hash": "ba0ca1fc9f6b46041361a26e9ca15e613e46a29349f2a60ad16b34b3c812f82e", "conformity": "ORIGINAL", "version_id": "01a2d32b-80d2-70c0-bd4a-6113aea43e0a", "filed_by_id": null}], "recommendation_version": [{"id": "01a2d32b-80d2-70c0-bd4a-6113aea43e0a", "hash": "b31e314136904ca169113ddc8ca3e9d394b3c7fe7ea2590880e384372bed9c64", "title": {"hash": "1dfa25fc08443e20939a8ceed16da2a5f0baacdc8fd79304ce53f3bd20eee040", "salt": "788ffcd108b9ac970744bae4b0c5b971"}, "number": 2, "created_at": "2027-01-01T21:32:52.355095Z", "created_by_id": null, "original_locale": "EN", "recommendation_id": "01a2d32b-300a-70dc-8954-b3532b9b84d0"}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 83, '2027-01-01 21:32:53.505863+00', 'BALLOT_OPENED', '{"turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-7d41-702d-8e87-71a5db3c70a1"}', NULL, false, NULL, 1819390844, 1697481762, '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 84, '2027-01-01 21:32:53.505879+00', 'BALLOT_CLOSED', '{"tally": {"for": 0, "abstain": 0, "against": 0}, "outcome": "ADOPTED", "turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-7d41-702d-8e87-71a5db3c70a1"}', NULL, false, NULL, 385805691, 1819390844, '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 85, '2027-01-01 21:32:53.505885+00', 'AMENDMENT_ADOPTED', '{"amendmentId": "01a2d32b-7c47-70c5-b4c0-90e9d9432dda", "recommendationId": "01a2d32b-300a-70dc-8954-b3532b9b84d0"}', NULL, false, NULL, 1405193705, 385805691, '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 86, '2027-01-01 21:32:53.505889+00', 'RECOMMENDATION_REVISED', '{"version": 2, "recommendationId": "01a2d32b-300a-70dc-8954-b3532b9b84d0"}', NULL, false, NULL, 1551120795, 1405193705, '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 87, '2027-01-01 21:32:53.505894+00', 'DECISION_DECLARED', '{"ballotId": "01a2d32b-7d41-702d-8e87-71a5db3c70a1"}', NULL, false, NULL, 1890703389, 1551120795, '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-7d41-702d-8e87-71a5db3c70a1', 1, '2027-01-01 21:32:53.505899+00', 'BALLOT_OPENED', '{"turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-7d41-702d-8e87-71a5db3c70a1"}', NULL, false, NULL, 1819390844, 0, NULL, NULL),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-7d41-702d-8e87-71a5db3c70a1', 2, '2027-01-01 21:32:53.505904+00', 'BALLOT_CLOSED', '{"tally": {"for": 0, "abstain": 0, "against": 0}, "outcome": "ADOPTED", "turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2d32b-7d41-702d-8e87-71a5db3c70a1"}', NULL, false, NULL, 385805691, 1819390844, NULL, NULL),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-7d41-702d-8e87-71a5db3c70a1', 3, '2027-01-01 21:32:53.505913+00', 'DECISION_DECLARED', '{"ballotId": "01a2d32b-7d41-702d-8e87-71a5db3c70a1"}', NULL, false, NULL, 1890703389, 385805691, NULL, NULL),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 88, '2027-01-01 21:32:53.565513+00', 'COMMENT_POSTED', '{"audience": "BODY", "commentId": "01a2d32b-81b4-70e5-a749-2729971c999c", "recommendationId": "01a2d32b-300a-70dc-8954-b3532b9b84d0"}', NULL, false, NULL, 1425557264, 1890703389, '01a2d32b-2ecc-7005-9ddc-287b821d6071', '{"comment": [{"id": "01a2d32b-81b4-70e5-a749-2729971c999c", "body": {"hash": "48f89750c6980a14d195424f074438590a786f4425f12d9d8723d11d7626f6de", "salt": "d8d6ec504a9e32c149cfcf9e5b01ffab"}, "quote": null, "audience": "BODY", "author_id": "01a2d32b-2ecc-7006-b4cd-60f26c4a5f87", "parent_id": null, "posted_at": "2027-01-01T21:32:53.540644Z", "paragraph_id": null, "recommendation_id": "01a2d32b-300a-70dc-8954-b3532b9b84d0"}], "content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 13, '2027-01-01 21:32:53.648266+00', 'TEXT_ERASED', '{"recordId": "01a2d32b-820a-70ed-b108-e4879afb0a8a", "subjectId": "01a2d32b-81b4-70e5-a749-2729971c999c"}', NULL, false, NULL, 1182217811, 283452657, '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"content": [], "personal_data_record": [{"id": "01a2d32b-820a-70ed-b108-e4879afb0a8a", "kind": "COMMENT_ERASED", "subject_id": "01a2d32b-81b4-70e5-a749-2729971c999c", "recorded_at": "2027-01-01T21:32:53.643906Z", "recorded_by_id": "01a2d32b-2ecd-708e-a447-587398392720", "renewed_hashes": {}}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 89, '2027-01-01 21:32:53.64829+00', 'COMMENT_WITHDRAWN', '{"audience": "BODY", "commentId": "01a2d32b-81b4-70e5-a749-2729971c999c", "recommendationId": "01a2d32b-300a-70dc-8954-b3532b9b84d0"}', NULL, false, NULL, 1707601307, 1425557264, '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 14, '2027-01-01 21:32:53.793252+00', 'CONCLUSIONS_ARRANGED', '{"version": 1}', NULL, false, NULL, 1324487667, 1182217811, '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 16, '2027-01-01 21:32:54.474371+00', 'CONSULTATION_PREPARED', '{"consultationId": "01a2d32b-850a-7049-93fa-8a6bb502f3b4"}', NULL, false, NULL, 1741936236, 237024692, '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 17, '2027-01-01 21:32:54.572766+00', 'CONSULTATION_OPENED', '{"consultationId": "01a2d32b-850a-7049-93fa-8a6bb502f3b4"}', NULL, false, NULL, 1878677846, 1741936236, '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 18, '2027-01-01 21:32:54.692676+00', 'CONSULTATION_CLOSED', '{"consultationId": "01a2d32b-850a-7049-93fa-8a6bb502f3b4"}', NULL, false, NULL, 1648341630, 1878677846, '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 19, '2027-01-01 21:32:54.960459+00', 'JOINING_OPENED', '{"conferenceId": "01a2d32b-2df8-706d-baac-79e7b05a9fa9", "allowsNewCountries": true}', NULL, false, NULL, 129290505, 1648341630, '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 92, '2027-01-01 21:32:54.960484+00', 'JOINING_OPENED', '{"conferenceId": "01a2d32b-2df8-706d-baac-79e7b05a9fa9", "allowsNewCountries": true}', NULL, false, NULL, 129290505, 888374029, '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 23, '2027-01-01 21:32:58.585684+00', 'TRANSLATOR_ASSIGNED', '{"roundTableId": "01a2d32b-2f85-7069-a9c7-b304754e72be", "participationId": "01a2d32b-94d6-70fc-8dd4-d66413f74997"}', NULL, false, NULL, 619603005, 173703675, '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 24, '2027-01-01 21:32:58.585737+00', 'STAFF_ADDED', '{"conferenceId": "01a2d32b-2df8-706d-baac-79e7b05a9fa9", "isSecretariat": false, "participationId": "01a2d32b-94d6-70fc-8dd4-d66413f74997"}', NULL, false, NULL, 1496946930, 619603005, '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 105, '2027-01-01 21:32:58.585752+00', 'STAFF_ADDED', '{"conferenceId": "01a2d32b-2df8-706d-baac-79e7b05a9fa9", "isSecretariat": false, "participationId": "01a2d32b-94d6-70fc-8dd4-d66413f74997"}', NULL, false, NULL, 1496946930, 2132908355, '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 106, '2027-01-01 21:32:59.06271+00', 'PROPOSAL_MADE', '{"proposalId": "01a2d32b-96cd-70b6-bedc-b1e97d922d27", "recommendationId": "01a2d32b-8cad-70fa-92fe-b3988a9869ca"}', NULL, false, NULL, 666719375, 1496946930, '01a2d32b-2ecc-7003-b911-7ad4bf873992', '{"content": [], "proposal": [{"id": "01a2d32b-96cd-70b6-bedc-b1e97d922d27", "text": {"hash": "af895ee60d8ab555fb9c8e6e71b6a9b88f616408eecc44f80a2970a3f3d974cc", "salt": "754c1d15416fd5ae44dfcfe56d1a97de"}, "locale": "FR", "proposed_at": "2027-01-01T21:32:58.905990Z", "paragraph_id": null, "proposed_by_id": "01a2d32b-2f06-7017-b240-c3be9adece0d", "submitted_by_id": "01a2d32b-2ecc-7004-8e58-d9800cedd214", "recommendation_id": "01a2d32b-8cad-70fa-92fe-b3988a9869ca"}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 90, '2027-01-01 21:32:54.008788+00', 'CONCLUSIONS_PUBLISHED', '{"conferenceId": "01a2d32b-2df8-706d-baac-79e7b05a9fa9"}', NULL, false, NULL, 2028335528, 1707601307, '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"content": [{"id": "01a2d32b-2df8-706d-baac-79e7b05a9fa9", "kind": "conclusions", "after": "4b1dda5bcde98d8284f6cf2b6599aeb10692089b9881178f1556da8f924a6ba4", "before": null}], "conclusions": [{"hash": "6b6f9e37669816a5557d2bbbdd434441fe611ccc2c6573ec530224ae4e3ada46", "version": 1, "published_at": "2027-01-01T21:32:53.953333Z", "conference_id": "01a2d32b-2df8-706d-baac-79e7b05a9fa9", "published_by_id": "01a2d32b-2ecd-708e-a447-587398392720"}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 15, '2027-01-01 21:32:54.293979+00', 'CONFERENCE_CHANGED', '{"conferenceId": "01a2d32b-2df8-706d-baac-79e7b05a9fa9"}', NULL, false, NULL, 237024692, 1324487667, '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"content": [{"id": "01a2d32b-2df8-706d-baac-79e7b05a9fa9", "kind": "conference", "after": "0edb2c9d7ff9fdbcf1dd9178b22a0216c09058b546ba2208f97f4a42336b7510", "before": "cc7ad9ddb6ff90c358d456562f18ff3d927b3bf91476b50fbb0af13e7b626f17"}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 91, '2027-01-01 21:32:54.294035+00', 'CONFERENCE_CHANGED', '{"conferenceId": "01a2d32b-2df8-706d-baac-79e7b05a9fa9"}', NULL, false, NULL, 888374029, 2028335528, '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 20, '2027-01-01 21:32:56.121446+00', 'DELEGATIONS_ADDED', '{"conferenceId": "01a2d32b-2df8-706d-baac-79e7b05a9fa9", "delegationIds": ["01a2d32b-8a58-7049-85cd-7d1570258356"]}', NULL, false, NULL, 1660175854, 129290505, '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"content": [{"id": "01a2d32b-8a58-7049-85cd-7d1570258356", "kind": "delegation", "after": "c295673fc5fcdba92dca3419cb22cca9cd0b025f5de209cdb7e77ad359bf763d", "before": null}, {"id": "01a2d32b-8a58-7049-85cd-7d1570258356", "kind": "membership", "after": "aa21d33336226ad33bbe90b425dfb55ce12b89c222dad44914fd62c49c35395b", "before": null}, {"id": "01a2d32b-2f85-7069-a9c7-b304754e72be", "kind": "seats", "after": "9c62eacc8aa2bec49d2eafd4e69534079da742acfd164cbb724cd9038539b2a8", "before": "2de7662bd3e953421360824e562356417ca20312955ba7376984df03deb6fadd"}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 21, '2027-01-01 21:32:56.121503+00', 'JOIN_REQUEST_ADMITTED', '{"accountId": "01a2d32b-8b64-70f8-8b16-06a3210738f6", "delegationId": "01a2d32b-8a58-7049-85cd-7d1570258356"}', NULL, false, NULL, 1489283140, 1660175854, '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 22, '2027-01-01 21:32:56.121514+00', 'DELEGATE_ADDED', '{"delegateId": "01a2d32b-8b80-702e-960c-ccaa339643bc", "delegationId": "01a2d32b-8a58-7049-85cd-7d1570258356"}', NULL, false, '{01a2d32b-8b64-70f8-8b16-06a3210738f6}', 173703675, 1489283140, '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 93, '2027-01-01 21:32:56.12153+00', 'SEATS_CHANGED', '{"quorum": {"base": 11, "basis": "MEMBERS", "present": 10, "required": 6}, "seatedIds": ["01a2d32b-8a58-7049-85cd-7d1570258356"], "unseatedIds": []}', NULL, false, NULL, 1530714533, 129290505, '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 94, '2027-01-01 21:32:56.121553+00', 'DELEGATIONS_ADDED', '{"conferenceId": "01a2d32b-2df8-706d-baac-79e7b05a9fa9", "delegationIds": ["01a2d32b-8a58-7049-85cd-7d1570258356"]}', NULL, false, NULL, 1498981331, 1530714533, '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 95, '2027-01-01 21:32:56.12156+00', 'DELEGATE_ADDED', '{"delegateId": "01a2d32b-8b80-702e-960c-ccaa339643bc", "delegationId": "01a2d32b-8a58-7049-85cd-7d1570258356"}', NULL, false, '{01a2d32b-8b64-70f8-8b16-06a3210738f6}', 865781362, 1498981331, '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-4378-703c-96c6-d674bff13dc0', 14, '2027-01-01 21:32:56.121568+00', 'DELEGATE_ADDED', '{"delegateId": "01a2d32b-8b80-702e-960c-ccaa339643bc", "delegationId": "01a2d32b-8a58-7049-85cd-7d1570258356"}', NULL, false, '{01a2d32b-8b64-70f8-8b16-06a3210738f6}', 1708309394, 1262461170, NULL, NULL),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-4cf8-7051-98d8-9626b0a2d655', 14, '2027-01-01 21:32:56.121577+00', 'DELEGATE_ADDED', '{"delegateId": "01a2d32b-8b80-702e-960c-ccaa339643bc", "delegationId": "01a2d32b-8a58-7049-85cd-7d1570258356"}', NULL, false, '{01a2d32b-8b64-70f8-8b16-06a3210738f6}', 1517653238, 599107912, NULL, NULL),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-5634-703f-b3b9-181618e6fc2e', 6, '2027-01-01 21:32:56.121585+00', 'DELEGATE_ADDED', '{"delegateId": "01a2d32b-8b80-702e-960c-ccaa339643bc", "delegationId": "01a2d32b-8a58-7049-85cd-7d1570258356"}', NULL, false, '{01a2d32b-8b64-70f8-8b16-06a3210738f6}', 1475469662, 1849796413, NULL, NULL),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-751b-70c6-a29d-c88f7d7db9da', 14, '2027-01-01 21:32:56.121598+00', 'DELEGATE_ADDED', '{"delegateId": "01a2d32b-8b80-702e-960c-ccaa339643bc", "delegationId": "01a2d32b-8a58-7049-85cd-7d1570258356"}', NULL, false, '{01a2d32b-8b64-70f8-8b16-06a3210738f6}', 755704987, 1389322311, NULL, NULL),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-7d41-702d-8e87-71a5db3c70a1', 4, '2027-01-01 21:32:56.121605+00', 'DELEGATE_ADDED', '{"delegateId": "01a2d32b-8b80-702e-960c-ccaa339643bc", "delegationId": "01a2d32b-8a58-7049-85cd-7d1570258356"}', NULL, false, '{01a2d32b-8b64-70f8-8b16-06a3210738f6}', 2103221279, 1890703389, NULL, NULL),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 96, '2027-01-01 21:32:56.25944+00', 'AGENDA_CHANGED', '{}', NULL, false, NULL, 1497919438, 865781362, '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 97, '2027-01-01 21:32:56.558951+00', 'RECOMMENDATION_PROPOSED', '{"recommendationId": "01a2d32b-8cad-70fa-92fe-b3988a9869ca"}', NULL, false, NULL, 995241642, 1497919438, '01a2d32b-2ec8-70c1-b11f-c32dbc620fa4', '{"content": [{"id": "01a2d32b-8cad-70fa-92fe-b3988a9869ca", "kind": "text", "after": "8d630a3475387ad9b9ff6243d1466844da3d7a7f28daee068a7849a904f1c7b1", "before": null}, {"id": "01a2d32b-8d00-7044-bd58-d16ad7e97d4e", "kind": "paragraphs", "after": "0bcf77a045e1e534d15b95edf64d720d34171e0e14733be9462a91783abf13b4", "before": null}], "recommendation_text": [{"locale": "EN", "text_hash": "f479c78d144e3e1fcaf7833a383c58055d59b309a57bc6ecbb64a281c704f7fd", "conformity": "ORIGINAL", "version_id": "01a2d32b-8d00-7044-bd58-d16ad7e97d4e", "filed_by_id": "01a2d32b-2ecc-7000-b0b6-b8d9cc6f7244"}], "recommendation_version": [{"id": "01a2d32b-8d00-7044-bd58-d16ad7e97d4e", "hash": "0ed6a67b1aae1f9e31d012a2da1544e89ed80dc5f157b95d3029734b061d84a2", "title": {"hash": "75c47eb54deb7e1375d60ec0621b0e0794e96771f39796c351bb9f82afe7949b", "salt": "7ef8d59fba45acfc9d64f8381ff4eab4"}, "number": 1, "created_at": "2027-01-01T21:32:56.318572Z", "created_by_id": "01a2d32b-2ecc-7000-b0b6-b8d9cc6f7244", "original_locale": "EN", "recommendation_id": "01a2d32b-8cad-70fa-92fe-b3988a9869ca"}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 98, '2027-01-01 21:32:56.755291+00', 'RECOMMENDATION_MOVED', '{"agendaItemId": "01a2d32b-8c16-70ce-aecf-365c7a2be819", "previousItemId": "01a2d32b-2fcb-707c-bb43-5e86a4387d7f", "recommendationId": "01a2d32b-8cad-70fa-92fe-b3988a9869ca"}', NULL, false, NULL, 2004264220, 995241642, '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 102, '2027-01-01 21:32:57.832802+00', 'AMENDMENT_WITHDRAWN', '{"amendmentId": "01a2d32b-90d3-706d-90eb-9d54d5c54e49", "recommendationId": "01a2d32b-8cad-70fa-92fe-b3988a9869ca"}', NULL, false, NULL, 240993220, 414850906, '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"content": [{"id": "01a2d32b-90d3-706d-90eb-9d54d5c54e49", "kind": "amendment", "after": "058c3a25ae45f03cfcdada38ae98e9738d48418eac217f08f4ffca67ded67038", "before": "f2d0b58af8d563828f2424955f53a89f217056af4a1c7ae23d7042c9a9541842"}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 99, '2027-01-01 21:32:57.276128+00', 'RECOMMENDATION_REVISED', '{"version": 2, "recommendationId": "01a2d32b-8cad-70fa-92fe-b3988a9869ca"}', NULL, false, NULL, 950495261, 2004264220, '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"content": [{"id": "01a2d32b-8f16-709d-b002-b52110af02dc", "kind": "paragraphs", "after": "22462f9418149de7a89d1ff3fa4d506e9df73fc341889657e1d4a1a54d2b1320", "before": null}, {"id": "01a2d32b-8cad-70fa-92fe-b3988a9869ca", "kind": "text", "after": "dbe7bcf3ce00bd6edd741076758ddfeae58a011c15e7f38ce56d8433b0faa729", "before": "8d630a3475387ad9b9ff6243d1466844da3d7a7f28daee068a7849a904f1c7b1"}, {"id": "01a2d32b-8f16-709d-b002-b52110af02dc", "kind": "editorial", "after": "6b8954dbafbd885dfa40896993790fb4089f6f8603406742ec2f572e56a235cb", "before": null}], "recommendation_text": [{"locale": "EN", "text_hash": "f479c78d144e3e1fcaf7833a383c58055d59b309a57bc6ecbb64a281c704f7fd", "conformity": "ORIGINAL", "version_id": "01a2d32b-8f16-709d-b002-b52110af02dc", "filed_by_id": "01a2d32b-2ecd-7090-951b-d048c23061dc"}], "recommendation_version": [{"id": "01a2d32b-8f16-709d-b002-b52110af02dc", "hash": "11ed2905103927f034a60c4854448e1bd9ca76209200ae685c1408f78d7d00b1", "title": {"hash": "e389e031917f9912e39d30a7783abd8a0a8f1a893636f1a939797b830c4b8331", "salt": "93d8694b2e843917106860477c2c8134"}, "number": 2, "created_at": "2027-01-01T21:32:56.818624Z", "created_by_id": "01a2d32b-2ecd-7090-951b-d048c23061dc", "original_locale": "EN", "recommendation_id": "01a2d32b-8cad-70fa-92fe-b3988a9869ca"}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 100, '2027-01-01 21:32:57.276289+00', 'TEXT_CORRECTED', '{"version": 2, "recommendationId": "01a2d32b-8cad-70fa-92fe-b3988a9869ca"}', NULL, false, NULL, 2101363678, 950495261, '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 108, '2027-01-01 21:32:59.637201+00', 'TRANSLATIONS_CHANGED', '{"audience": "BODY", "subjectIds": ["01a2d32b-9753-7009-8d15-025e6d381a09"], "recommendationId": "01a2d32b-8cad-70fa-92fe-b3988a9869ca"}', NULL, false, NULL, 976753863, 1711194678, '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 109, '2027-01-01 21:32:59.773282+00', 'COMMENT_POSTED', '{"audience": "BODY", "commentId": "01a2d32b-99e0-70cd-b710-556831bfa6dc", "recommendationId": "01a2d32b-8cad-70fa-92fe-b3988a9869ca"}', NULL, false, NULL, 887085311, 976753863, '01a2d32b-2ecc-7001-96d5-75facbf53677', '{"comment": [{"id": "01a2d32b-99e0-70cd-b710-556831bfa6dc", "body": {"hash": "9fb57896e8ca7e9211da22c272c3299d8ddce4814bf3711e1634fcf5d3251d88", "salt": "c5cc6f8407f12a71545244f6d965b3ab"}, "quote": null, "audience": "BODY", "author_id": "01a2d32b-2ecc-7002-abc1-6639ca88f05a", "parent_id": null, "posted_at": "2027-01-01T21:32:59.709063Z", "paragraph_id": null, "recommendation_id": "01a2d32b-8cad-70fa-92fe-b3988a9869ca"}], "content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 25, '2027-01-01 21:33:00.335622+00', 'MACHINE_TRANSLATION_SWITCHED', '{"destination": "http://127.0.0.1:37907"}', NULL, false, NULL, 1806270343, 1496946930, '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 112, '2027-01-01 21:33:03.306488+00', 'TRANSLATIONS_CHANGED', '{"audience": "BODY", "subjectIds": ["01a2d32b-99e0-70cd-b710-556831bfa6dc"], "recommendationId": "01a2d32b-8cad-70fa-92fe-b3988a9869ca"}', NULL, false, NULL, 546862793, 1473021411, NULL, '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 113, '2027-01-01 21:33:04.109478+00', 'COMMENT_POSTED', '{"audience": "BODY", "commentId": "01a2d32b-aac7-70c9-b1bb-7a8e59d2d999", "recommendationId": "01a2d32b-8cad-70fa-92fe-b3988a9869ca"}', NULL, false, NULL, 81072917, 546862793, '01a2d32b-2ec8-70c1-b11f-c32dbc620fa4', '{"comment": [{"id": "01a2d32b-aac7-70c9-b1bb-7a8e59d2d999", "body": {"hash": "15a2969b8dc97b54c749484b5e0dfbf01f1ec18ff150a505dd4d1d368b96eece", "salt": "54b7323ced0a912be7d5df102e8d8e1c"}, "quote": null, "audience": "BODY", "author_id": "01a2d32b-2ecc-7000-b0b6-b8d9cc6f7244", "parent_id": null, "posted_at": "2027-01-01T21:33:04.042421Z", "paragraph_id": null, "recommendation_id": "01a2d32b-8cad-70fa-92fe-b3988a9869ca"}], "content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 103, '2027-01-01 21:32:58.058045+00', 'CORRIGENDUM_PROPOSED', '{"corrigendumId": "01a2d32b-92c9-7084-9045-3854d188d001", "recommendationId": "01a2d32b-2ff5-70b4-8ff6-a259f9269449"}', NULL, false, NULL, 1609477852, 240993220, '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"content": [], "corrigendum": [{"id": "01a2d32b-92c9-7084-9045-3854d188d001", "locale": "EN", "reason": {"hash": "445dea14fbf8f4a5798392f68910197b60986cd953e0e0ee7364f1d614d0f652", "salt": "d01d0d9f7fe693f71756c1a1e97f3dc6"}, "origin_id": null, "version_id": "01a2d32b-2ff5-70b5-954c-7966426aa88c", "proposed_as": "CHAIR", "proposed_at": "2027-01-01T21:32:57.980253Z", "changes_hash": "6d964e267ebb1cb9e52470d97bf94bc418f5293fb86d888e1f73920ad49fc578", "proposed_by_id": "01a2d32b-2ecd-7090-951b-d048c23061dc", "recommendation_id": "01a2d32b-2ff5-70b4-8ff6-a259f9269449"}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 104, '2027-01-01 21:32:58.296175+00', 'CORRIGENDUM_ISSUED', '{"corrigendumId": "01a2d32b-92c9-7084-9045-3854d188d001", "recommendationId": "01a2d32b-2ff5-70b4-8ff6-a259f9269449"}', NULL, false, NULL, 2132908355, 1609477852, '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"content": [], "corrigendum_outcome": [{"state": "ISSUED", "number": 1, "settled_at": "2027-01-01T21:32:58.236208Z", "settled_by_id": "01a2d32b-2ecd-708e-a447-587398392720", "corrigendum_id": "01a2d32b-92c9-7084-9045-3854d188d001", "is_left_behind": false, "recommendation_id": "01a2d32b-2ff5-70b4-8ff6-a259f9269449"}]}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 110, '2027-01-01 21:33:02.457055+00', 'TRANSLATIONS_CHANGED', '{"subjectIds": ["01a2d32b-65cc-7000-8660-e1cfa32cb388", "01a2d32b-67c1-70a0-b02e-bdf1bedc0841", "01a2d32b-673c-709b-9556-7a0683f92115", "01a2d32b-68e3-7034-be75-7611275f0bd5", "01a2d32b-6562-70c7-8858-0cf0c9701079"], "agendaItemId": "01a2d32b-2fcb-707c-bb43-5e86a4387d7f"}', NULL, false, NULL, 417350533, 887085311, NULL, '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 111, '2027-01-01 21:33:02.457096+00', 'TRANSLATIONS_CHANGED', '{"audience": "BODY", "subjectIds": ["01a2d32b-425d-705e-9f2a-25bb17b072c8"], "recommendationId": "01a2d32b-2ff5-70b4-8ff6-a259f9269449"}', NULL, false, NULL, 1473021411, 417350533, NULL, '{"content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 107, '2027-01-01 21:32:59.102291+00', 'COMMENT_POSTED', '{"audience": "BODY", "commentId": "01a2d32b-9753-7009-8d15-025e6d381a09", "recommendationId": "01a2d32b-8cad-70fa-92fe-b3988a9869ca"}', NULL, false, NULL, 1711194678, 666719375, '01a2d32b-2ec8-70c1-b11f-c32dbc620fa4', '{"comment": [{"id": "01a2d32b-9753-7009-8d15-025e6d381a09", "body": {"hash": "b807a3fbc3fe2aad101f4c3e062d398b6dd9d96a5a9b6ea23aa27d54a3577dec", "salt": "e258f295a89ea91003b129af084b1c1c"}, "quote": null, "audience": "BODY", "author_id": "01a2d32b-2ecc-7000-b0b6-b8d9cc6f7244", "parent_id": null, "posted_at": "2027-01-01T21:32:59.083947Z", "paragraph_id": null, "recommendation_id": "01a2d32b-8cad-70fa-92fe-b3988a9869ca"}], "content": []}'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 26, '2027-01-01 21:33:38.490223+00', 'EVENTS_KEPT', '{"days": 36500}', NULL, false, NULL, 1557994239, 1806270343, NULL, '{"content": []}');


--
-- Data for Name: live_incarnation; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.live_incarnation VALUES
	(true, '7725946253608475044:00000001:16387');


--
-- Data for Name: live_retention; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.live_retention VALUES
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 36500);


--
-- Data for Name: live_taken; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.live_taken VALUES
	('01a2d32b-2f85-7069-a9c7-b304754e72be', 113, 0),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 26, 0);


--
-- Data for Name: live_topic; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.live_topic VALUES
	('01a2d32b-4378-703c-96c6-d674bff13dc0', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 1, 14, 1, 1708309394, false, false),
	('01a2d32b-4cf8-7051-98d8-9626b0a2d655', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 1, 14, 1, 1517653238, false, false),
	('01a2d32b-5634-703f-b3b9-181618e6fc2e', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 1, 6, 1, 1475469662, false, false),
	('01a2d32b-751b-70c6-a29d-c88f7d7db9da', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 1, 14, 1, 755704987, false, false),
	('01a2d32b-7d41-702d-8e87-71a5db3c70a1', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 1, 4, 1, 2103221279, false, false),
	('01a2d32b-2f85-7069-a9c7-b304754e72be', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', NULL, 1, 113, 1, 81072917, false, false),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', NULL, 1, 26, 1, 1557994239, false, false);


--
-- Data for Name: mail; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: mail_link; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: mail_queue; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.mail_queue VALUES
	(true, NULL, NULL, NULL, NULL, NULL, NULL, false);


--
-- Data for Name: migration; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.migration VALUES
	(1, 1764000001000, 'CreateIdentity1764000001000'),
	(2, 1764000002000, 'CreateConference1764000002000'),
	(3, 1764000003000, 'CreateDelegation1764000003000'),
	(4, 1764000004000, 'CreateRoundTable1764000004000'),
	(5, 1764000005000, 'CreateRecommendation1764000005000'),
	(6, 1764000006000, 'CreateBallot1764000006000'),
	(7, 1764000007000, 'CreateComment1764000007000'),
	(8, 1764000008000, 'GuardHistory1764000008000'),
	(9, 1764000009000, 'CreateLiveLog1764000009000'),
	(10, 1764000010000, 'AddIncarnation1764000010000'),
	(11, 1764000011000, 'MarkEvents1764000011000'),
	(12, 1764000012000, 'GuardVotesTogether1764000012000'),
	(13, 1764000013000, 'ConductBallots1764000013000'),
	(14, 1764000014000, 'CreateParagraph1764000014000'),
	(15, 1764000015000, 'SeatDelegations1764000015000'),
	(16, 1764000016000, 'GiveTheFloor1764000016000'),
	(17, 1764000017000, 'CreateLineage1764000017000'),
	(18, 1764000018000, 'PutAmendmentsToVote1764000018000'),
	(19, 1764000019000, 'TakeBackAnnulments1764000019000'),
	(20, 1764000020000, 'SealBallots1764000020000'),
	(21, 1764000021000, 'CreateTrail1764000021000'),
	(22, 1764000022000, 'OpenHallScreens1764000022000'),
	(23, 1764000023000, 'DefineMajorities1764000023000'),
	(24, 1764000024000, 'MergeAmendments1764000024000'),
	(25, 1764000025000, 'KeepNamesPerConference1764000025000'),
	(26, 1764000026000, 'SeatObserversInRegions1764000026000'),
	(27, 1764000027000, 'RepeatRefreshes1764000027000'),
	(28, 1764000029000, 'MarkAbsentDelegations1764000029000'),
	(29, 1764000030000, 'BindKeys1764000030000'),
	(30, 1764000031000, 'EncryptPapersWithHpke1764000031000'),
	(31, 1764000032000, 'CountFailedAttempts1764000032000'),
	(32, 1764000034000, 'BindAccountsToConferences1764000034000'),
	(33, 1764000036000, 'ReopenAgendaItems1764000036000'),
	(34, 1764000037000, 'ExtendBallots1764000037000'),
	(35, 1764000038000, 'TranslateTitles1764000038000'),
	(36, 1764000039000, 'IndexPeople1764000039000'),
	(37, 1764000040000, 'ResumptionTime1764000040000'),
	(38, 1764000041000, 'TranslateTextTitles1764000041000'),
	(39, 1764000042000, 'ImportAmendments1764000042000'),
	(40, 1764000050000, 'CreateSitting1764000050000'),
	(41, 1764000051000, 'CreateCalendarFeed1764000051000'),
	(42, 1764000060000, 'CreatePresentation1764000060000'),
	(43, 1764000070000, 'CreateConsultation1764000070000'),
	(44, 1764000080000, 'CreateBilateralRequest1764000080000'),
	(45, 1764000090000, 'CreateAction1764000090000'),
	(46, 1764000100000, 'CreateAgendaConclusion1764000100000'),
	(47, 1764000110000, 'CreateSummaryNote1764000110000'),
	(48, 1764000120000, 'CreateApiToken1764000120000'),
	(49, 1764000130000, 'CreateWebhook1764000130000'),
	(50, 1764000140000, 'LinkIdentities1764000140000'),
	(51, 1764000150000, 'AddQuotas1764000150000'),
	(52, 1764000160000, 'PublishCounts1764000160000'),
	(53, 1764000170000, 'CreateBreakout1764000170000'),
	(54, 1764000170100, 'ShowPriorityTable1764000170100'),
	(55, 1764000170200, 'DraftFromTopic1764000170200'),
	(56, 1764000171000, 'ExtendComments1764000171000'),
	(57, 1764000172000, 'CreateNotice1764000172000'),
	(58, 1764000173000, 'CreateStrawPoll1764000173000'),
	(59, 1764000174000, 'IndexForSearch1764000174000'),
	(60, 1764000180000, 'AddParagraphLevel1764000180000'),
	(61, 1764000180100, 'AllowLongTexts1764000180100'),
	(62, 1764000180200, 'AmendSeveralParagraphs1764000180200'),
	(63, 1764000180300, 'TranslateSeveralChanges1764000180300'),
	(64, 1764000180400, 'TrackReferences1764000180400'),
	(65, 1764000181000, 'AddMotions1764000181000'),
	(66, 1764000190000, 'DraftOnTheScreen1764000190000'),
	(67, 1764000191000, 'WriteTogether1764000191000'),
	(68, 1764000192000, 'CreateDraftingGroup1764000192000'),
	(69, 1764000200000, 'AddMasthead1764000200000'),
	(70, 1764000210000, 'SetUpConference1764000210000'),
	(71, 1764000211000, 'ContinueAsSecretariat1764000211000'),
	(72, 1764000220000, 'KeepSubmittedAnswer1764000220000'),
	(73, 1764000221000, 'DraftAnswerPart1764000221000'),
	(74, 1764000230000, 'CreateMail1764000230000'),
	(75, 1764000240000, 'AllowErasure1764000240000'),
	(76, 1764000240100, 'EraseDraftTitles1764000240100'),
	(77, 1764000240200, 'EraseDraftTexts1764000240200'),
	(78, 1764000240300, 'IndexReplacedTokens1764000240300'),
	(79, 1764000250000, 'CreateMailQueue1764000250000'),
	(80, 1764000260000, 'HashSentInput1764000260000'),
	(81, 1764000270000, 'RecordMover1764000270000'),
	(82, 1764000270010, 'KeepOfficersInRecord1764000270010'),
	(83, 1764000270020, 'CloseTopicsWithTrail1764000270020'),
	(84, 1764000280000, 'HashParagraphsOfConclusions1764000280000'),
	(85, 1764000280100, 'GuardWhatPeopleRead1764000280100'),
	(86, 1764000280200, 'EraseAmendments1764000280200'),
	(87, 1764000280300, 'IndexForeignKeys1764000280300'),
	(88, 1764000290000, 'ChangeStructure1764000290000'),
	(89, 1764000290100, 'RecordConsultedBureaus1764000290100'),
	(90, 1764000300000, 'ExternalIds1764000300000'),
	(91, 1764000300100, 'Joining1764000300100'),
	(92, 1764000310000, 'NoticeCorrections1764000310000'),
	(93, 1764000310100, 'CorrectTexts1764000310100'),
	(94, 1764000311000, 'ReportAgain1764000311000'),
	(95, 1764000311100, 'ReplaceIdeas1764000311100'),
	(96, 1764000311200, 'CorrectStrawPolls1764000311200'),
	(97, 1764000312000, 'MoveRecommendations1764000312000'),
	(98, 1764000312100, 'RestoreInterventions1764000312100'),
	(99, 1764000313000, 'CreateCorrigendum1764000313000'),
	(100, 1764000320000, 'LeadDiscussion1764000320000');
INSERT INTO public.migration VALUES
	(101, 1764000330000, 'CreateTranslation1764000330000'),
	(102, 1764000331000, 'SearchWordForms1764000331000'),
	(103, 1764000331100, 'SearchTopics1764000331100'),
	(104, 1764000331200, 'SearchTranslations1764000331200'),
	(105, 1764000332000, 'KeepOutdatedTitles1764000332000'),
	(106, 1764000332100, 'KeepPublishedTitles1764000332100'),
	(107, 1764000333000, 'CreateProposal1764000333000');


--
-- Data for Name: notice; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.notice VALUES
	('01a2d32b-6487-7002-83da-57af401fdb3c', '01a2d32b-2ecc-7000-b0b6-b8d9cc6f7244', 'AMENDMENT', '01a2d32b-2f85-7069-a9c7-b304754e72be', '01a2d32b-2f06-7015-81f9-acf135d76b5c', NULL, '01a2d32b-63bd-70fc-ae3a-f7a6bc3e37ff', NULL, NULL, NULL, false, '2027-01-01 21:32:46.096411+00', NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2d32b-7cc0-703d-92f9-fa04cf52bccf', '01a2d32b-2ecc-7000-b0b6-b8d9cc6f7244', 'AMENDMENT', '01a2d32b-2f85-7069-a9c7-b304754e72be', '01a2d32b-2f06-7015-81f9-acf135d76b5c', NULL, '01a2d32b-7c47-70c5-b4c0-90e9d9432dda', NULL, NULL, NULL, false, '2027-01-01 21:32:52.292266+00', NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2d32b-913a-7080-8497-1a6dea531a34', '01a2d32b-2ecc-7000-b0b6-b8d9cc6f7244', 'AMENDMENT', '01a2d32b-2f85-7069-a9c7-b304754e72be', '01a2d32b-2f06-7015-81f9-acf135d76b5c', NULL, '01a2d32b-90d3-706d-90eb-9d54d5c54e49', NULL, NULL, NULL, false, '2027-01-01 21:32:57.5339+00', NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2d32b-9246-707a-8acb-3f921f7aee38', '01a2d32b-2ecc-7002-abc1-6639ca88f05a', 'CHANGED_BY_STAFF', '01a2d32b-2f85-7069-a9c7-b304754e72be', '01a2d32b-2f06-7016-9d2f-599a5b04caae', NULL, '01a2d32b-90d3-706d-90eb-9d54d5c54e49', NULL, NULL, NULL, false, '2027-01-01 21:32:57.799924+00', NULL, NULL, NULL, NULL, NULL, NULL);


--
-- Data for Name: one_time_code; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: paragraph_focus; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: paragraph_origin; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: paragraph_text; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.paragraph_text VALUES
	('01a2d32b-2ff5-70b5-954c-7966426aa88c', '7ed20505-bb71-4490-8553-dbfdac1ebe1e', 'EN', 'Recommends that gauges show metres above the same datum.'),
	('01a2d32b-2ff6-70cc-8b66-7cf23ac7eb95', '24ed7741-7ab9-4bf7-8754-dde8c9bae893', 'EN', 'Asks members to double what ships pay for each passage.'),
	('01a2d32b-2ff7-7016-a662-2f60e883b7b8', 'dc6e847b-e40a-41bf-9553-0cc33d9e0d3a', 'EN', 'Decides to move its offices to Ljubljana next spring.'),
	('01a2d32b-3002-70b4-9b76-8432e30a9f6c', 'c7a54f67-8e1e-4bd0-a5c0-a42421676547', 'EN', 'Urges upstream authorities to report rising water within an hour.'),
	('01a2d32b-300a-70dd-b114-cb2f1e0831b0', 'a53872cf-a29f-4041-919d-7b04577b3ffa', 'EN', 'Invites owners of dams to let salmon and sturgeon pass.'),
	('01a2d32b-80d2-70c0-bd4a-6113aea43e0a', 'a53872cf-a29f-4041-919d-7b04577b3ffa', 'EN', 'Invites owners of dams to let eel, salmon and sturgeon pass.'),
	('01a2d32b-8d00-7044-bd58-d16ad7e97d4e', '46cba777-6078-4a38-bb2d-bbbb708f7ad3', 'EN', 'Calls on ports to lend their tugs in January.'),
	('01a2d32b-8f16-709d-b002-b52110af02dc', '46cba777-6078-4a38-bb2d-bbbb708f7ad3', 'EN', 'Calls on ports to lend their tugs in January.');


--
-- Data for Name: participation; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.participation VALUES
	('01a2d32b-2ecc-7000-b0b6-b8d9cc6f7244', '01a2d32b-2ec8-70c1-b11f-c32dbc620fa4', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 'Head of AT', false, false, NULL, NULL),
	('01a2d32b-2ecc-7002-abc1-6639ca88f05a', '01a2d32b-2ecc-7001-96d5-75facbf53677', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 'Head of BG', false, false, NULL, NULL),
	('01a2d32b-2ecc-7004-8e58-d9800cedd214', '01a2d32b-2ecc-7003-b911-7ad4bf873992', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 'Head of CH', false, false, NULL, NULL),
	('01a2d32b-2ecc-7006-b4cd-60f26c4a5f87', '01a2d32b-2ecc-7005-9ddc-287b821d6071', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 'Head of CZ', false, false, NULL, NULL),
	('01a2d32b-2ecc-7008-b86c-751b319a6fcf', '01a2d32b-2ecc-7007-82b2-c363b6d61921', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 'Head of DE', false, false, NULL, NULL),
	('01a2d32b-2ecc-700a-a9cb-c229d13559f3', '01a2d32b-2ecc-7009-99d1-e4e543216358', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 'Head of HR', false, false, NULL, NULL),
	('01a2d32b-2ecc-700c-938e-68d06b2e9981', '01a2d32b-2ecc-700b-9ab3-4f015843dfca', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 'Head of HU', false, false, NULL, NULL),
	('01a2d32b-2ecc-700e-a671-623b6ed1938e', '01a2d32b-2ecc-700d-bf29-6691a9042da0', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 'Head of RO', false, false, NULL, NULL),
	('01a2d32b-2ecc-7010-ab59-3e877652d403', '01a2d32b-2ecc-700f-ad82-2da8d41697bb', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 'Head of SI', false, false, NULL, NULL),
	('01a2d32b-2ecc-7012-93f9-d5250a848894', '01a2d32b-2ecc-7011-a721-50ce6c702b64', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 'Head of SK', false, false, NULL, NULL),
	('01a2d32b-2ecd-708e-a447-587398392720', '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 'Secretariat', true, false, NULL, NULL),
	('01a2d32b-2ecd-7090-951b-d048c23061dc', '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 'Chair', false, false, NULL, NULL),
	('01a2d32b-8b64-70f7-bdb3-8691275021a0', '01a2d32b-8b64-70f8-8b16-06a3210738f6', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 'Head of RS', false, false, NULL, NULL),
	('01a2d32b-94d6-70fc-8dd4-d66413f74997', '01a2d32b-94e3-7049-b507-0937b21dce6c', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 'Translator', false, false, NULL, NULL);


--
-- Data for Name: personal_data_record; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.personal_data_record VALUES
	('01a2d32b-820a-70ed-b108-e4879afb0a8a', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 'COMMENT_ERASED', '01a2d32b-81b4-70e5-a749-2729971c999c', '01a2d32b-2ecd-708e-a447-587398392720', '2027-01-01 21:32:53.643906+00', '{}');


--
-- Data for Name: poll; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: poll_answer; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: presence_record; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.presence_record VALUES
	('01a2d32b-3878-702e-a906-38c40e549cb8', '01a2d32b-2fa7-701f-967f-e15d959c6808', '01a2d32b-2f06-7015-81f9-acf135d76b5c', '01a2d32b-2f68-702e-979e-d49c28130ce0', 1, '2027-01-01 21:32:34.742962+00', '01a2d32b-2ec8-70c1-b11f-c32dbc620fa4', 'SELF', NULL),
	('01a2d32b-39c2-7034-8a83-5cf168715908', '01a2d32b-2fa7-7020-8dd3-178de7a0cf61', '01a2d32b-2f06-7016-9d2f-599a5b04caae', '01a2d32b-2f68-702f-a8e5-21084bb99036', 1, '2027-01-01 21:32:35.013723+00', '01a2d32b-2ecc-7001-96d5-75facbf53677', 'SELF', NULL),
	('01a2d32b-3aba-7058-a831-b33e95dc281d', '01a2d32b-2fa7-7021-a640-5ddc503d3f5b', '01a2d32b-2f06-7017-b240-c3be9adece0d', '01a2d32b-2f68-7030-b19b-c63d8e0f4b54', 1, '2027-01-01 21:32:35.304927+00', '01a2d32b-2ecc-7003-b911-7ad4bf873992', 'SELF', NULL),
	('01a2d32b-3bc2-709e-aa03-410289fa87f1', '01a2d32b-2fa7-7022-9155-b52677cb4a78', '01a2d32b-2f06-7018-ac4d-5b74df1b950b', '01a2d32b-2f68-7031-9448-39152b9e0820', 1, '2027-01-01 21:32:35.527627+00', '01a2d32b-2ecc-7005-9ddc-287b821d6071', 'SELF', NULL),
	('01a2d32b-3cc2-7013-ad6d-26e9f2fbc5d8', '01a2d32b-2fa7-7023-a1df-49a8729b2602', '01a2d32b-2f06-7019-9a7a-ed4104646784', '01a2d32b-2f68-7032-84ae-a55b80ab2339', 1, '2027-01-01 21:32:35.791078+00', '01a2d32b-2ecc-7007-82b2-c363b6d61921', 'SELF', NULL),
	('01a2d32b-3dcb-70c5-953c-64fc27486a42', '01a2d32b-2fa7-7024-a037-38f887bb8fa7', '01a2d32b-2f06-701a-b613-1ce29c065d00', '01a2d32b-2f68-7033-940a-e5e0c3745ca7', 1, '2027-01-01 21:32:36.112766+00', '01a2d32b-2ecc-7009-99d1-e4e543216358', 'SELF', NULL),
	('01a2d32b-3eaa-702a-98f3-7bd7d08a5ccd', '01a2d32b-2fa7-7025-94ec-c4687d8c2270', '01a2d32b-2f06-701b-b367-fdef608b7f45', '01a2d32b-2f68-7034-a43b-90099fd337c1', 1, '2027-01-01 21:32:36.306465+00', '01a2d32b-2ecc-700b-9ab3-4f015843dfca', 'SELF', NULL),
	('01a2d32b-3f38-701c-a42e-463ff86f7374', '01a2d32b-2fa7-7026-a402-0903bc883e4b', '01a2d32b-2f06-701c-b909-7f218b6e7498', '01a2d32b-2f68-7035-b11a-4e2d1d7729c3', 1, '2027-01-01 21:32:36.464671+00', '01a2d32b-2ecc-700d-bf29-6691a9042da0', 'SELF', NULL),
	('01a2d32b-3fb8-704c-afcb-8dbc1c46117f', '01a2d32b-2fa7-7027-a92f-bbdf629cdbaf', '01a2d32b-2f06-701d-9ff5-f3087165f79f', '01a2d32b-2f68-7036-94b7-1c7edeba3fe1', 1, '2027-01-01 21:32:36.602482+00', '01a2d32b-2ecc-700f-ad82-2da8d41697bb', 'SELF', NULL),
	('01a2d32b-405c-70a1-b970-ff6b1269ed17', '01a2d32b-2fa7-7028-b00e-77a3263cefa9', '01a2d32b-2f06-701e-887b-4e1e4824adc2', '01a2d32b-2f68-7037-9c7d-6fea65255ffa', 1, '2027-01-01 21:32:36.766087+00', '01a2d32b-2ecc-7011-a721-50ce6c702b64', 'SELF', NULL);


--
-- Data for Name: presentation; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: presentation_feed; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: presentation_speaker; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: priority_report; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: private_draft; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: private_draft_version; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: progress_report; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: proposal; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.proposal VALUES
	('01a2d32b-96cd-70b6-bedc-b1e97d922d27', '01a2d32b-8cad-70fa-92fe-b3988a9869ca', '01a2d32b-2f85-7069-a9c7-b304754e72be', NULL, NULL, 'OPERATIVE', 'FR', 'Demande un rapport.', NULL, NULL, 'WAITING', NULL, NULL, NULL, '01a2d32b-2f06-7017-b240-c3be9adece0d', '01a2d32b-2ecc-7004-8e58-d9800cedd214', '2027-01-01 21:32:58.90599+00');


--
-- Data for Name: question_support; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: ranking; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.ranking VALUES
	('01a2d32b-6962-70b4-b07d-9d7403e09758', '01a2d32b-2f85-7069-a9c7-b304754e72be', '01a2d32b-6562-70c7-8858-0cf0c9701079', 1, 1, '[{"rank": 1, "count": 7, "topicId": "01a2d32b-673c-709b-9556-7a0683f92115"}, {"rank": 2, "count": 3, "topicId": "01a2d32b-68e3-7034-be75-7611275f0bd5"}]', 10);


--
-- Data for Name: ranking_answer; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.ranking_answer VALUES
	('01a2d32b-6962-70b4-b07d-9d7403e09758', '01a2d32b-2f06-7015-81f9-acf135d76b5c', '{01a2d32b-673c-709b-9556-7a0683f92115}'),
	('01a2d32b-6962-70b4-b07d-9d7403e09758', '01a2d32b-2f06-7016-9d2f-599a5b04caae', '{01a2d32b-673c-709b-9556-7a0683f92115}'),
	('01a2d32b-6962-70b4-b07d-9d7403e09758', '01a2d32b-2f06-7017-b240-c3be9adece0d', '{01a2d32b-673c-709b-9556-7a0683f92115}'),
	('01a2d32b-6962-70b4-b07d-9d7403e09758', '01a2d32b-2f06-7018-ac4d-5b74df1b950b', '{01a2d32b-673c-709b-9556-7a0683f92115}'),
	('01a2d32b-6962-70b4-b07d-9d7403e09758', '01a2d32b-2f06-7019-9a7a-ed4104646784', '{01a2d32b-673c-709b-9556-7a0683f92115}'),
	('01a2d32b-6962-70b4-b07d-9d7403e09758', '01a2d32b-2f06-701a-b613-1ce29c065d00', '{01a2d32b-673c-709b-9556-7a0683f92115}'),
	('01a2d32b-6962-70b4-b07d-9d7403e09758', '01a2d32b-2f06-701b-b367-fdef608b7f45', '{01a2d32b-673c-709b-9556-7a0683f92115}'),
	('01a2d32b-6962-70b4-b07d-9d7403e09758', '01a2d32b-2f06-701c-b909-7f218b6e7498', '{01a2d32b-68e3-7034-be75-7611275f0bd5}'),
	('01a2d32b-6962-70b4-b07d-9d7403e09758', '01a2d32b-2f06-701d-9ff5-f3087165f79f', '{01a2d32b-68e3-7034-be75-7611275f0bd5}'),
	('01a2d32b-6962-70b4-b07d-9d7403e09758', '01a2d32b-2f06-701e-887b-4e1e4824adc2', '{01a2d32b-68e3-7034-be75-7611275f0bd5}');


--
-- Data for Name: rate_counter; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.rate_counter VALUES
	('01a2d32b-2f85-7069-a9c7-b304754e72be', '01a2d32b-2ecd-7090-951b-d048c23061dc', 'ideas', 3, '2027-01-01 21:42:46.738787+00'),
	('01a2d32b-2f85-7069-a9c7-b304754e72be', '01a2d32b-2f06-7015-81f9-acf135d76b5c', 'ideas', 2, '2027-01-01 21:42:46.391613+00'),
	('01a2d32b-2f85-7069-a9c7-b304754e72be', '01a2d32b-2f06-7016-9d2f-599a5b04caae', 'ideas', 2, '2027-01-01 21:42:46.876974+00'),
	('01a2d32b-2f85-7069-a9c7-b304754e72be', '01a2d32b-2f06-7017-b240-c3be9adece0d', 'ideas', 1, '2027-01-01 21:42:47.835595+00'),
	('01a2d32b-2f85-7069-a9c7-b304754e72be', '01a2d32b-2f06-7018-ac4d-5b74df1b950b', 'ideas', 1, '2027-01-01 21:42:48.073409+00'),
	('01a2d32b-2f85-7069-a9c7-b304754e72be', '01a2d32b-2f06-7019-9a7a-ed4104646784', 'ideas', 1, '2027-01-01 21:42:48.18418+00'),
	('01a2d32b-2f85-7069-a9c7-b304754e72be', '01a2d32b-2f06-701a-b613-1ce29c065d00', 'ideas', 1, '2027-01-01 21:42:48.38805+00'),
	('01a2d32b-2f85-7069-a9c7-b304754e72be', '01a2d32b-2f06-701b-b367-fdef608b7f45', 'ideas', 1, '2027-01-01 21:42:48.695492+00'),
	('01a2d32b-2f85-7069-a9c7-b304754e72be', '01a2d32b-2f06-701c-b909-7f218b6e7498', 'ideas', 1, '2027-01-01 21:42:48.985003+00'),
	('01a2d32b-2f85-7069-a9c7-b304754e72be', '01a2d32b-2f06-701d-9ff5-f3087165f79f', 'ideas', 1, '2027-01-01 21:42:49.30137+00'),
	('01a2d32b-2f85-7069-a9c7-b304754e72be', '01a2d32b-2f06-701e-887b-4e1e4824adc2', 'ideas', 1, '2027-01-01 21:42:49.552277+00'),
	('01a2d32b-2f85-7069-a9c7-b304754e72be', '01a2d32b-2f06-7018-ac4d-5b74df1b950b', 'comments', 1, '2027-01-01 21:42:53.540644+00'),
	('01a2d32b-2f85-7069-a9c7-b304754e72be', '01a2d32b-2f06-7015-81f9-acf135d76b5c', 'drafting', 1, '2027-01-01 21:42:56.318572+00'),
	('01a2d32b-2f85-7069-a9c7-b304754e72be', '01a2d32b-2ecd-7090-951b-d048c23061dc', 'drafting', 2, '2027-01-01 21:42:56.602075+00'),
	('01a2d32b-2f85-7069-a9c7-b304754e72be', '01a2d32b-2f06-7016-9d2f-599a5b04caae', 'drafting', 2, '2027-01-01 21:42:45.851228+00'),
	('01a2d32b-2f85-7069-a9c7-b304754e72be', '01a2d32b-2f06-7017-b240-c3be9adece0d', 'drafting', 2, '2027-01-01 21:42:52.126923+00'),
	('01a2d32b-2f85-7069-a9c7-b304754e72be', '01a2d32b-2f06-7016-9d2f-599a5b04caae', 'comments', 1, '2027-01-01 21:42:59.709063+00'),
	('01a2d32b-2f85-7069-a9c7-b304754e72be', '01a2d32b-2f06-7015-81f9-acf135d76b5c', 'comments', 3, '2027-01-01 21:42:37.288885+00');


--
-- Data for Name: read_in; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: read_mark; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: reading_language; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.reading_language VALUES
	('01a2d32b-2f85-7069-a9c7-b304754e72be', '01a2d32b-2ecc-7004-8e58-d9800cedd214', 'FR');


--
-- Data for Name: recommendation; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.recommendation VALUES
	('01a2d32b-3002-70b3-b55c-de8b7c0b9f72', '01a2d32b-2fcb-707c-bb43-5e86a4387d7f', '01a2d32b-2f85-7069-a9c7-b304754e72be', 4, 'RIVERS/1/PL/R.4', 'Flood warnings', 'PROPOSED', '01a2d32b-2f06-7015-81f9-acf135d76b5c', NULL, 1, '2027-01-01 21:32:32.064476+00', '{}', NULL, NULL, NULL, NULL, '{}'),
	('01a2d32b-2ff5-70b4-8ff6-a259f9269449', '01a2d32b-2fcb-707c-bb43-5e86a4387d7f', '01a2d32b-2f85-7069-a9c7-b304754e72be', 1, 'RIVERS/1/PL/R.1', 'One scale for all gauges', 'ADOPTED', '01a2d32b-2f06-7015-81f9-acf135d76b5c', NULL, 1, '2027-01-01 21:32:32.064476+00', '{}', NULL, NULL, NULL, NULL, '{}'),
	('01a2d32b-2ff6-70cb-af91-b0a7348c5073', '01a2d32b-2fcb-707c-bb43-5e86a4387d7f', '01a2d32b-2f85-7069-a9c7-b304754e72be', 2, 'RIVERS/1/PL/R.2', 'Fees at locks', 'NOT_ADOPTED', '01a2d32b-2f06-7015-81f9-acf135d76b5c', NULL, 1, '2027-01-01 21:32:32.064476+00', '{}', NULL, NULL, NULL, NULL, '{}'),
	('01a2d32b-2ff7-7015-9492-3f1661e7516e', '01a2d32b-2fcb-707c-bb43-5e86a4387d7f', '01a2d32b-2f85-7069-a9c7-b304754e72be', 3, 'RIVERS/1/PL/R.3', 'Seat of the secretariat', 'ADOPTED', '01a2d32b-2f06-7015-81f9-acf135d76b5c', NULL, 1, '2027-01-01 21:32:32.064476+00', '{}', NULL, NULL, NULL, NULL, '{}'),
	('01a2d32b-300a-70dc-8954-b3532b9b84d0', '01a2d32b-2fcb-707c-bb43-5e86a4387d7f', '01a2d32b-2f85-7069-a9c7-b304754e72be', 5, 'RIVERS/1/PL/R.5', 'Fish ladders', 'UNDER_CONSIDERATION', '01a2d32b-2f06-7015-81f9-acf135d76b5c', NULL, 2, '2027-01-01 21:32:32.064476+00', '{}', NULL, NULL, NULL, NULL, '{}'),
	('01a2d32b-8cad-70fa-92fe-b3988a9869ca', '01a2d32b-8c16-70ce-aecf-365c7a2be819', '01a2d32b-2f85-7069-a9c7-b304754e72be', 6, 'RIVERS/1/PL/R.6', 'Ice breakers', 'PROPOSED', '01a2d32b-2f06-7015-81f9-acf135d76b5c', '01a2d32b-2ecc-7000-b0b6-b8d9cc6f7244', 2, '2027-01-01 21:32:56.318572+00', '{}', NULL, NULL, NULL, NULL, '{}');


--
-- Data for Name: recommendation_move; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.recommendation_move VALUES
	('01a2d32b-8e02-7044-997a-46a243f430cd', '01a2d32b-8cad-70fa-92fe-b3988a9869ca', '01a2d32b-2fcb-707c-bb43-5e86a4387d7f', '01a2d32b-8c16-70ce-aecf-365c7a2be819', '2027-01-01 21:32:56.708919+00');


--
-- Data for Name: recommendation_origin; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: recommendation_paragraph; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.recommendation_paragraph VALUES
	('01a2d32b-2ff5-70b5-954c-7966426aa88c', '7ed20505-bb71-4490-8553-dbfdac1ebe1e', 1, 'OPERATIVE', '{1}', 'PARAGRAPH'),
	('01a2d32b-2ff6-70cc-8b66-7cf23ac7eb95', '24ed7741-7ab9-4bf7-8754-dde8c9bae893', 1, 'OPERATIVE', '{1}', 'PARAGRAPH'),
	('01a2d32b-2ff7-7016-a662-2f60e883b7b8', 'dc6e847b-e40a-41bf-9553-0cc33d9e0d3a', 1, 'OPERATIVE', '{1}', 'PARAGRAPH'),
	('01a2d32b-3002-70b4-9b76-8432e30a9f6c', 'c7a54f67-8e1e-4bd0-a5c0-a42421676547', 1, 'OPERATIVE', '{1}', 'PARAGRAPH'),
	('01a2d32b-300a-70dd-b114-cb2f1e0831b0', 'a53872cf-a29f-4041-919d-7b04577b3ffa', 1, 'OPERATIVE', '{1}', 'PARAGRAPH'),
	('01a2d32b-80d2-70c0-bd4a-6113aea43e0a', 'a53872cf-a29f-4041-919d-7b04577b3ffa', 1, 'OPERATIVE', '{1}', 'PARAGRAPH'),
	('01a2d32b-8d00-7044-bd58-d16ad7e97d4e', '46cba777-6078-4a38-bb2d-bbbb708f7ad3', 1, 'OPERATIVE', '{1}', 'PARAGRAPH'),
	('01a2d32b-8f16-709d-b002-b52110af02dc', '46cba777-6078-4a38-bb2d-bbbb708f7ad3', 1, 'OPERATIVE', '{1}', 'PARAGRAPH');


--
-- Data for Name: recommendation_text; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.recommendation_text VALUES
	('01a2d32b-2ff5-70b5-954c-7966426aa88c', 'EN', 'Recommends that gauges show metres above the same datum.', 'ORIGINAL', NULL),
	('01a2d32b-2ff6-70cc-8b66-7cf23ac7eb95', 'EN', 'Asks members to double what ships pay for each passage.', 'ORIGINAL', NULL),
	('01a2d32b-2ff7-7016-a662-2f60e883b7b8', 'EN', 'Decides to move its offices to Ljubljana next spring.', 'ORIGINAL', NULL),
	('01a2d32b-3002-70b4-9b76-8432e30a9f6c', 'EN', 'Urges upstream authorities to report rising water within an hour.', 'ORIGINAL', NULL),
	('01a2d32b-300a-70dd-b114-cb2f1e0831b0', 'EN', 'Invites owners of dams to let salmon and sturgeon pass.', 'ORIGINAL', NULL),
	('01a2d32b-80d2-70c0-bd4a-6113aea43e0a', 'EN', 'Invites owners of dams to let eel, salmon and sturgeon pass.', 'ORIGINAL', NULL),
	('01a2d32b-8d00-7044-bd58-d16ad7e97d4e', 'EN', 'Calls on ports to lend their tugs in January.', 'ORIGINAL', '01a2d32b-2ecc-7000-b0b6-b8d9cc6f7244'),
	('01a2d32b-8f16-709d-b002-b52110af02dc', 'EN', 'Calls on ports to lend their tugs in January.', 'ORIGINAL', '01a2d32b-2ecd-7090-951b-d048c23061dc');


--
-- Data for Name: recommendation_version; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.recommendation_version VALUES
	('01a2d32b-2ff5-70b5-954c-7966426aa88c', '01a2d32b-2ff5-70b4-8ff6-a259f9269449', 1, 'One scale for all gauges', 'EN', '57a2e243d3c187f2b42ddd28d23a92ce44af616ff5c78643bc333e66e1c4b772', '2027-01-01 21:32:32.064476+00', NULL, NULL, NULL),
	('01a2d32b-2ff6-70cc-8b66-7cf23ac7eb95', '01a2d32b-2ff6-70cb-af91-b0a7348c5073', 1, 'Fees at locks', 'EN', 'f1b22c5eac03a412033de2c4d11b789504d87b0287029fa69e388fba52cd1e31', '2027-01-01 21:32:32.064476+00', NULL, NULL, NULL),
	('01a2d32b-2ff7-7016-a662-2f60e883b7b8', '01a2d32b-2ff7-7015-9492-3f1661e7516e', 1, 'Seat of the secretariat', 'EN', '2e319350af311e956f75d97e410d11c4a52f996d9e1e725ee6c856b370c3e602', '2027-01-01 21:32:32.064476+00', NULL, NULL, NULL),
	('01a2d32b-3002-70b4-9b76-8432e30a9f6c', '01a2d32b-3002-70b3-b55c-de8b7c0b9f72', 1, 'Flood warnings', 'EN', 'f0f8f10fc85813e418a12d025d5c80b09f8c35c697622157d5741137f830b26a', '2027-01-01 21:32:32.064476+00', NULL, NULL, NULL),
	('01a2d32b-300a-70dd-b114-cb2f1e0831b0', '01a2d32b-300a-70dc-8954-b3532b9b84d0', 1, 'Fish ladders', 'EN', '3d65130f0275b1f3cf74264a3dd43efd6f715be35574708597745bc99042447a', '2027-01-01 21:32:32.064476+00', NULL, NULL, NULL),
	('01a2d32b-80d2-70c0-bd4a-6113aea43e0a', '01a2d32b-300a-70dc-8954-b3532b9b84d0', 2, 'Fish ladders', 'EN', 'b31e314136904ca169113ddc8ca3e9d394b3c7fe7ea2590880e384372bed9c64', '2027-01-01 21:32:52.355095+00', NULL, NULL, NULL),
	('01a2d32b-8d00-7044-bd58-d16ad7e97d4e', '01a2d32b-8cad-70fa-92fe-b3988a9869ca', 1, 'Ice brakers', 'EN', '0ed6a67b1aae1f9e31d012a2da1544e89ed80dc5f157b95d3029734b061d84a2', '2027-01-01 21:32:56.318572+00', '01a2d32b-2ecc-7000-b0b6-b8d9cc6f7244', NULL, NULL),
	('01a2d32b-8f16-709d-b002-b52110af02dc', '01a2d32b-8cad-70fa-92fe-b3988a9869ca', 2, 'Ice breakers', 'EN', '11ed2905103927f034a60c4854448e1bd9ca76209200ae685c1408f78d7d00b1', '2027-01-01 21:32:56.818624+00', '01a2d32b-2ecd-7090-951b-d048c23061dc', NULL, NULL);


--
-- Data for Name: refresh_token; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.refresh_token VALUES
	('01a2d32b-28a0-7051-83ab-faa2320a9df3', 'fbf7e556-365d-4b4e-8abd-2e414efd2d1e', '\x1c4c849241c7fe48c8df48f0180744666e2edf1a89b60093d1fca1b94d275148', '2027-01-01 21:32:30.750603+00', NULL, NULL),
	('01a2d32b-314a-700f-a773-3437ac8396a9', 'f363f8a2-bbd5-4bb6-8c45-9932610fbeca', '\x98374981fcacb12c25ed51cd76950709ca7728556713694e9c09ef2288a6fd16', '2027-01-01 21:32:32.969882+00', NULL, NULL),
	('01a2d32b-3370-70a5-8c85-2eba936c20bf', '1d99345a-cdc1-4791-935c-e562309c8ec5', '\x3e80acc726740d429d3f9064ae43afda586f5dbfc005bb7e029fd741942949bf', '2027-01-01 21:32:33.510796+00', NULL, NULL),
	('01a2d32b-3489-7082-b78b-0031d85c15ee', 'c80af2a2-5958-473a-8477-12dadb6bb776', '\xd141b3dd9ff0acbf7345b27d942486b8a332c7d3e89dcf747d0f506e2b159739', '2027-01-01 21:32:33.741985+00', NULL, NULL),
	('01a2d32b-3524-70b0-87e7-25f78b1dff84', 'bee8cef4-db7f-4a11-831e-9642ee45f5fb', '\x16824f1bc72f3836d07a3f3aed5549ac6d8920a58efdfede96b9d12e8a71dbd7', '2027-01-01 21:32:33.938854+00', NULL, NULL),
	('01a2d32b-3524-70b1-a8e5-a1062dc3ce9f', '77f49718-47be-46bb-a7a9-8134c4256c3a', '\x3735f9edc4e7f28531e2252accfa0248f7f0a367a98106683d10f21a26776d98', '2027-01-01 21:32:33.938854+00', NULL, NULL),
	('01a2d32b-3524-70b2-b382-0693aa5482f7', '803580c2-598c-48c1-b3e9-fb683afabeb9', '\xf1fa641baecf21aeb9dff6a99804c6afa68b7b8c0ff35b6e013e9c0a5051bc88', '2027-01-01 21:32:33.938854+00', NULL, NULL),
	('01a2d32b-3524-70b3-ab01-acfbfae1c22f', '516b59a3-070c-49bb-b96d-159368b32cdb', '\x753b912f86a8e318b43a46e52307c95c80316a1eb71e44f16f69eafbea94750d', '2027-01-01 21:32:33.938854+00', NULL, NULL),
	('01a2d32b-3524-70b4-a323-bd31e3bd12fe', 'b0aabb01-4ceb-4425-a2a2-1a6fbf3fbfbc', '\xa059d6501b2bb83c7a46c670ad27456ea584ef209af67bc705bf147fa2c648e3', '2027-01-01 21:32:33.938854+00', NULL, NULL),
	('01a2d32b-35b9-702d-8251-5ecbb7d02368', '1b1fd9d6-cfff-40d8-99d3-e37663af74d8', '\x086c66b235211e25acc3c38cab31a83f88d5a861a63d4e1357b54ea9680c4ac6', '2027-01-01 21:32:34.041922+00', NULL, NULL),
	('01a2d32b-35b9-702e-93d4-6292dd4ea0cc', 'b568c7f3-1095-4009-a01d-e3406c63f5e5', '\x4f079b725d59ef602820535a6c4b82cd3fc891dea3053fc40e03522b52969097', '2027-01-01 21:32:34.041922+00', NULL, NULL),
	('01a2d32b-35b9-702f-bee8-0996614ce83d', '46a5be79-c5e8-4e34-a5fd-3d08a23d7384', '\xfb30752b421521824d33728df1d92c602e13ed0f5f264a21a6e5bb49fa5b80d9', '2027-01-01 21:32:34.041922+00', NULL, NULL),
	('01a2d32b-3601-70d9-9ce5-67e11e110361', '0d6b4fb1-ed9a-4e1b-aebc-4f53a0a11f93', '\xa1c29e2f5c2dc6bd86f8942795f527f87d08edcc62f8fad8c6e473fc1a344584', '2027-01-01 21:32:34.149468+00', NULL, NULL),
	('01a2d32b-64d7-70c9-aa0d-21dd6d84986c', '768c0b88-966f-4f4e-832f-c6ee58054cdc', '\x3e7ad2f0ab22ffb4214fc34f464095724cce10bc6f16e9286142d818deaf2e14', '2027-01-01 21:32:46.165215+00', NULL, NULL),
	('01a2d32c-9008-70a2-a514-d36b99bdcb62', 'a012d7f0-d9f0-4589-8114-f72418bb6c87', '\xca6944e36e43a8f5822b336d9bf05dc47f4ef7a7238f73859494946a1bee7dcd', '2027-01-01 21:34:02.755355+00', NULL, NULL);


--
-- Data for Name: region; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.region VALUES
	('01a2d32b-2eaf-70c2-995b-455d7b5ac2d9', 'DANUBE', '{"en": "Danube"}', '01a2d32b-2df8-706d-baac-79e7b05a9fa9');


--
-- Data for Name: reported_topic; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: roll_call; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: roll_call_answer; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: round_table; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.round_table VALUES
	('01a2d32b-2f85-7069-a9c7-b304754e72be', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 'PLENARY', NULL, 'PL', 'Plenary', 1, 'OPEN', 6, NULL, '{}', NULL, 2, NULL);


--
-- Data for Name: rule_set; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.rule_set VALUES
	('01a2d32b-2e64-7055-8b0c-de08cd8e6a80', '01a2d32b-2df8-706e-b40f-43c1de537a9b', 'ROTUNDA-GENERIC', 1, 'Rotunda''s generic rules', 'Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.', '{"bodies": {"PANEL": {"mode": "RECORDED", "modes": ["RECORDED", "CONSENSUS", "ROLL_CALL", "SECRET"], "majority": "SIMPLE", "majorities": ["CONSENSUS", "SIMPLE", "TWO_THIRDS", "ABSOLUTE_OF_MEMBERS", "TWO_THIRDS_OF_MEMBERS", "UNANIMITY"], "languageGate": false, "tallyVisibility": "LIVE"}, "PLENARY": {"mode": "RECORDED", "modes": ["RECORDED", "CONSENSUS", "ROLL_CALL", "SECRET"], "majority": "SIMPLE", "majorities": ["CONSENSUS", "SIMPLE", "TWO_THIRDS", "ABSOLUTE_OF_MEMBERS", "TWO_THIRDS_OF_MEMBERS", "UNANIMITY"], "languageGate": true, "tallyVisibility": "LIVE"}, "REGIONAL": {"mode": "RECORDED", "modes": ["RECORDED", "CONSENSUS", "ROLL_CALL", "SECRET"], "majority": "SIMPLE", "majorities": ["CONSENSUS", "SIMPLE", "TWO_THIRDS", "ABSOLUTE_OF_MEMBERS", "TWO_THIRDS_OF_MEMBERS", "UNANIMITY"], "languageGate": false, "tallyVisibility": "LIVE"}, "DRAFTING_GROUP": {"mode": "RECORDED", "modes": ["RECORDED", "CONSENSUS", "ROLL_CALL", "SECRET"], "majority": "SIMPLE", "majorities": ["CONSENSUS", "SIMPLE", "TWO_THIRDS", "ABSOLUTE_OF_MEMBERS", "TWO_THIRDS_OF_MEMBERS", "UNANIMITY"], "languageGate": false, "tallyVisibility": "LIVE"}}, "quorum": {"strict": true, "numerator": 1, "denominator": 2}, "allowVoteChange": true}');


--
-- Data for Name: sealed_paper; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: seat; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.seat VALUES
	('01a2d32b-2fa7-701f-967f-e15d959c6808', '01a2d32b-2f85-7069-a9c7-b304754e72be', 'PLENARY', '01a2d32b-2f06-7015-81f9-acf135d76b5c', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 'MEMBER', NULL, NULL),
	('01a2d32b-2fa7-7020-8dd3-178de7a0cf61', '01a2d32b-2f85-7069-a9c7-b304754e72be', 'PLENARY', '01a2d32b-2f06-7016-9d2f-599a5b04caae', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 'MEMBER', NULL, NULL),
	('01a2d32b-2fa7-7021-a640-5ddc503d3f5b', '01a2d32b-2f85-7069-a9c7-b304754e72be', 'PLENARY', '01a2d32b-2f06-7017-b240-c3be9adece0d', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 'MEMBER', NULL, NULL),
	('01a2d32b-2fa7-7022-9155-b52677cb4a78', '01a2d32b-2f85-7069-a9c7-b304754e72be', 'PLENARY', '01a2d32b-2f06-7018-ac4d-5b74df1b950b', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 'MEMBER', NULL, NULL),
	('01a2d32b-2fa7-7023-a1df-49a8729b2602', '01a2d32b-2f85-7069-a9c7-b304754e72be', 'PLENARY', '01a2d32b-2f06-7019-9a7a-ed4104646784', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 'MEMBER', NULL, NULL),
	('01a2d32b-2fa7-7024-a037-38f887bb8fa7', '01a2d32b-2f85-7069-a9c7-b304754e72be', 'PLENARY', '01a2d32b-2f06-701a-b613-1ce29c065d00', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 'MEMBER', NULL, NULL),
	('01a2d32b-2fa7-7025-94ec-c4687d8c2270', '01a2d32b-2f85-7069-a9c7-b304754e72be', 'PLENARY', '01a2d32b-2f06-701b-b367-fdef608b7f45', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 'MEMBER', NULL, NULL),
	('01a2d32b-2fa7-7026-a402-0903bc883e4b', '01a2d32b-2f85-7069-a9c7-b304754e72be', 'PLENARY', '01a2d32b-2f06-701c-b909-7f218b6e7498', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 'MEMBER', NULL, NULL),
	('01a2d32b-2fa7-7027-a92f-bbdf629cdbaf', '01a2d32b-2f85-7069-a9c7-b304754e72be', 'PLENARY', '01a2d32b-2f06-701d-9ff5-f3087165f79f', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 'MEMBER', NULL, NULL),
	('01a2d32b-2fa7-7028-b00e-77a3263cefa9', '01a2d32b-2f85-7069-a9c7-b304754e72be', 'PLENARY', '01a2d32b-2f06-701e-887b-4e1e4824adc2', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 'MEMBER', NULL, NULL),
	('01a2d32b-8af4-7072-b854-9f2b6879069c', '01a2d32b-2f85-7069-a9c7-b304754e72be', 'PLENARY', '01a2d32b-8a58-7049-85cd-7d1570258356', '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 'MEMBER', '2027-01-01 21:32:55.93596+00', NULL);


--
-- Data for Name: series; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.series VALUES
	('01a2d32b-2df8-706e-b40f-43c1de537a9b', 'RIVERS', 'Annual Meeting of River Authorities');


--
-- Data for Name: sign_in_session; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.sign_in_session VALUES
	('fbf7e556-365d-4b4e-8abd-2e414efd2d1e', '01a2d32a-710b-7094-8008-c88128cbacec', '01a2d32a-7114-701b-9f86-73297ad59abc', '2027-01-01 21:32:30.750603+00', '2027-01-02 09:32:30.750603+00', NULL, NULL),
	('f363f8a2-bbd5-4bb6-8c45-9932610fbeca', '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '01a2d32b-30b5-70f4-b71b-da4546d112cc', '2027-01-01 21:32:32.969882+00', '2027-01-02 09:32:32.969882+00', NULL, NULL),
	('1d99345a-cdc1-4791-935c-e562309c8ec5', '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '01a2d32b-3310-7015-b73f-31590a6f88e3', '2027-01-01 21:32:33.510796+00', '2027-01-02 09:32:33.510796+00', NULL, NULL),
	('c80af2a2-5958-473a-8477-12dadb6bb776', '01a2d32b-2ec8-70c1-b11f-c32dbc620fa4', '01a2d32b-32d4-70d5-b59c-c78c8f467fe8', '2027-01-01 21:32:33.741985+00', '2027-01-02 09:32:33.741985+00', NULL, NULL),
	('bee8cef4-db7f-4a11-831e-9642ee45f5fb', '01a2d32b-2ecc-7001-96d5-75facbf53677', '01a2d32b-32df-7083-ace5-de0d979193ec', '2027-01-01 21:32:33.938854+00', '2027-01-02 09:32:33.938854+00', NULL, NULL),
	('77f49718-47be-46bb-a7a9-8134c4256c3a', '01a2d32b-2ecc-7003-b911-7ad4bf873992', '01a2d32b-32e8-7049-8a0e-a62a2b13a1b4', '2027-01-01 21:32:33.938854+00', '2027-01-02 09:32:33.938854+00', NULL, NULL),
	('803580c2-598c-48c1-b3e9-fb683afabeb9', '01a2d32b-2ecc-7005-9ddc-287b821d6071', '01a2d32b-32ed-70c8-a681-f60b92da3a9c', '2027-01-01 21:32:33.938854+00', '2027-01-02 09:32:33.938854+00', NULL, NULL),
	('516b59a3-070c-49bb-b96d-159368b32cdb', '01a2d32b-2ecc-7007-82b2-c363b6d61921', '01a2d32b-32ef-7021-b818-6b1dcd6fe46f', '2027-01-01 21:32:33.938854+00', '2027-01-02 09:32:33.938854+00', NULL, NULL),
	('b0aabb01-4ceb-4425-a2a2-1a6fbf3fbfbc', '01a2d32b-2ecc-7009-99d1-e4e543216358', '01a2d32b-32f4-70de-9d0d-070b8c68c1f5', '2027-01-01 21:32:33.938854+00', '2027-01-02 09:32:33.938854+00', NULL, NULL),
	('1b1fd9d6-cfff-40d8-99d3-e37663af74d8', '01a2d32b-2ecc-700b-9ab3-4f015843dfca', '01a2d32b-32fc-70f3-a076-3e7a9cce9211', '2027-01-01 21:32:34.041922+00', '2027-01-02 09:32:34.041922+00', NULL, NULL),
	('b568c7f3-1095-4009-a01d-e3406c63f5e5', '01a2d32b-2ecc-700d-bf29-6691a9042da0', '01a2d32b-32fe-7094-b32a-a44c11842b6f', '2027-01-01 21:32:34.041922+00', '2027-01-02 09:32:34.041922+00', NULL, NULL),
	('46a5be79-c5e8-4e34-a5fd-3d08a23d7384', '01a2d32b-2ecc-700f-ad82-2da8d41697bb', '01a2d32b-3302-700d-8685-58637ed19af8', '2027-01-01 21:32:34.041922+00', '2027-01-02 09:32:34.041922+00', NULL, NULL),
	('0d6b4fb1-ed9a-4e1b-aebc-4f53a0a11f93', '01a2d32b-2ecc-7011-a721-50ce6c702b64', '01a2d32b-3309-70d0-a116-f4ee2aedc666', '2027-01-01 21:32:34.149468+00', '2027-01-02 09:32:34.149468+00', NULL, NULL),
	('768c0b88-966f-4f4e-832f-c6ee58054cdc', '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '01a2d32b-30b5-70f4-b71b-da4546d112cc', '2027-01-01 21:32:46.165215+00', '2027-01-02 09:32:46.165215+00', NULL, NULL),
	('a012d7f0-d9f0-4589-8114-f72418bb6c87', '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '01a2d32b-3310-7015-b73f-31590a6f88e3', '2027-01-01 21:34:02.755355+00', '2027-01-02 09:34:02.755355+00', NULL, NULL);


--
-- Data for Name: sitting; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: slides; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: speakers_list; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: sponsorship; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.sponsorship VALUES
	('01a2d32b-2ff6-70ca-9b2a-eed77f5573c3', '01a2d32b-2ff5-70b4-8ff6-a259f9269449', '01a2d32b-2f06-7015-81f9-acf135d76b5c', 1, '2027-01-01 21:32:32.064476+00', NULL, NULL),
	('01a2d32b-2ff7-7014-b984-50503ca0cb69', '01a2d32b-2ff6-70cb-af91-b0a7348c5073', '01a2d32b-2f06-7015-81f9-acf135d76b5c', 1, '2027-01-01 21:32:32.064476+00', NULL, NULL),
	('01a2d32b-3001-70f6-aaad-6c68d5387f69', '01a2d32b-2ff7-7015-9492-3f1661e7516e', '01a2d32b-2f06-7015-81f9-acf135d76b5c', 1, '2027-01-01 21:32:32.064476+00', NULL, NULL),
	('01a2d32b-3002-70b5-900a-840ab072f81e', '01a2d32b-3002-70b3-b55c-de8b7c0b9f72', '01a2d32b-2f06-7015-81f9-acf135d76b5c', 1, '2027-01-01 21:32:32.064476+00', NULL, NULL),
	('01a2d32b-300a-70de-8cb0-6e996cf2586a', '01a2d32b-300a-70dc-8954-b3532b9b84d0', '01a2d32b-2f06-7015-81f9-acf135d76b5c', 1, '2027-01-01 21:32:32.064476+00', NULL, NULL),
	('01a2d32b-8d44-70ce-ab77-e0ffcbae0f92', '01a2d32b-8cad-70fa-92fe-b3988a9869ca', '01a2d32b-2f06-7015-81f9-acf135d76b5c', 1, '2027-01-01 21:32:56.318572+00', '01a2d32b-2ecc-7000-b0b6-b8d9cc6f7244', NULL);


--
-- Data for Name: straw_poll; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: straw_poll_answer; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: summary_note; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: theme; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: theme_mention; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: trail_entry; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.trail_entry VALUES
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 0, NULL, NULL, 'TRAIL_BEGUN', '2027-01-01 21:32:33.46207+00', NULL, '{"at":"2027-01-01T21:32:33.462070Z","body":{"beginnings":[],"existed":{"recommendation_text":{"each":{"01a2d32b-2ff5-70b5-954c-7966426aa88c|EN":"268b126055450dd40c53501126aa05935bdb6f8289110dfb31cfc387073f6e71","01a2d32b-2ff6-70cc-8b66-7cf23ac7eb95|EN":"7bc3d58e98277c5c5b064b43a6a0959e94b02b8cd373258a18ede0cb7b8368c4","01a2d32b-2ff7-7016-a662-2f60e883b7b8|EN":"0ef702fe4659a2e7070228a636f1468c9a06134520f771a1bd06679581feb5c9","01a2d32b-3002-70b4-9b76-8432e30a9f6c|EN":"7f8e4a66cc679a619f70d99b80718034b3d9dcb51bd072143857751f04d6d1ba","01a2d32b-300a-70dd-b114-cb2f1e0831b0|EN":"7f4670c7997840cb093d7a7b1fc6930ead92ed27060c1d3fd494a1b4f4e0ea0c"},"rows":5},"recommendation_version":{"each":{"01a2d32b-2ff5-70b5-954c-7966426aa88c":"f2d1e7ccff80ad4f4cb8ad2dfb958e268da3644624deee53cf6fbd5b09e66fa6","01a2d32b-2ff6-70cc-8b66-7cf23ac7eb95":"a3b18f4e741df66243dc1a8cc1f53c98baff74ea0e6f736a134994aa2a0df10d","01a2d32b-2ff7-7016-a662-2f60e883b7b8":"28b7181e25d5ae97291559533e1c63e9c5b377a72695663b735c2017c945e608","01a2d32b-3002-70b4-9b76-8432e30a9f6c":"a548cadd4c6857e427d3d1a152a8155b47678e12d649bba72ab5910a096973f6","01a2d32b-300a-70dd-b114-cb2f1e0831b0":"8b0f63be96df8a00a75790f949dd11478e583910db8f080af6ab7c587d80310a"},"hash":"36e35f5b59263f60509787a46bcd8fe0fb62dcd808ec720ee1ad48bff2af1ee4","keptHash":"19b9d31f586285c2cd039562661cb718bc387f39bd432f206cc99cd9da2fe243","rows":5}},"format":"rotunda-trail/2","key":{"crv":"Ed25519","kid":"jW4ufCP4sUcK32wfNnt7hMGXgqXz64UqkhyTW6UFlmE","kty":"OKP","x":"2Yeppcoat4KYzY-WTFh3s9cv3l_BJP-id-T0hAZRTFY"},"omitted":["MOTION_TURNOUT_CHANGED","TURNOUT_CHANGED"],"software":"0.4.0","timeline":1},"by":null,"kind":"TRAIL_BEGUN","number":0,"omitted":0,"random":"a7260af16d2a42972099eb91c4ce046f","record":null,"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":null,"topicNumber":null}', '\x0000000000000000000000000000000000000000000000000000000000000000', '\xf574905543bee63a15b131c5a9876f1e9d19c2c3d2563cf0c0bd6b8125fa392d'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 1, '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 1, 'CONFERENCE_LOADED', '2027-01-01 21:32:32.91194+00', '01a2d32a-710b-7094-8008-c88128cbacec', '{"at":"2027-01-01T21:32:32.911940Z","body":{"isDemo":false,"people":12,"roundTables":1},"by":"01a2d32a-710b-7094-8008-c88128cbacec","kind":"CONFERENCE_LOADED","number":1,"omitted":0,"random":"f122eb9a736f36d3970b14567eaee700","record":{"content":[{"after":"cc7ad9ddb6ff90c358d456562f18ff3d927b3bf91476b50fbb0af13e7b626f17","before":null,"id":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","kind":"conference"},{"after":"749013669ba7462ca5fc9e47659daa9c38ca95a7cf0f0fc0d3f91df8497e3e08","before":null,"id":"01a2d32b-2f06-7015-81f9-acf135d76b5c","kind":"delegation"},{"after":"73f7014b82cd5e1e90707c079d0f392bb1991fc75752a118cd13092449d15a60","before":null,"id":"01a2d32b-2f06-7016-9d2f-599a5b04caae","kind":"delegation"},{"after":"5cca090ced803e7417248317dfed9d9f716f219ab99709142492223413369680","before":null,"id":"01a2d32b-2f06-701a-b613-1ce29c065d00","kind":"delegation"},{"after":"4f6d7f4fac5fa9f38a3098c3f0e34b6db9697b9f65632344f3353c5c90054c67","before":null,"id":"01a2d32b-2f06-7018-ac4d-5b74df1b950b","kind":"delegation"},{"after":"08448b4a55e0f0a33dedd9c0a691008db753902ef47d9e2e99d46a081929f7f6","before":null,"id":"01a2d32b-2f06-7019-9a7a-ed4104646784","kind":"delegation"},{"after":"69321a9cd65c2228a45f7ced493cec6a6d2de27968d9e757c68d76d798fe9c00","before":null,"id":"01a2d32b-2f06-701b-b367-fdef608b7f45","kind":"delegation"},{"after":"92259199c82ebb79601b131f486fe1e3fcb3f9addcb2781a00e56ab4f5219a53","before":null,"id":"01a2d32b-2f06-701c-b909-7f218b6e7498","kind":"delegation"},{"after":"964b5391ee2597a49a116bbd92a1f126174ee69944dc0ea78af1af4180b8cad7","before":null,"id":"01a2d32b-2f06-701e-887b-4e1e4824adc2","kind":"delegation"},{"after":"73b589b43eac629b9e44e1d16659145816f88916ceb7b08716ac0ab7e2dd0760","before":null,"id":"01a2d32b-2f06-701d-9ff5-f3087165f79f","kind":"delegation"},{"after":"604c4f852e7228d9738163e58f7a02031a771e3f7fbbc0a0766eaf0146ab424d","before":null,"id":"01a2d32b-2f06-7017-b240-c3be9adece0d","kind":"delegation"},{"after":"b766de3c21d1d2ff24ee6c1ea0c0daa04bdcb55ccaa68f107a0fbb9e71eac958","before":null,"id":"01a2d32b-2f06-7015-81f9-acf135d76b5c","kind":"membership"},{"after":"97f7b152f4026c7007bd666ae727ceb4c9ec481783fb72c7bc1d7d46848dd99d","before":null,"id":"01a2d32b-2f06-7016-9d2f-599a5b04caae","kind":"membership"},{"after":"8fe8638b93d7c7d149e64b906a775f678593165e12ef01d54a373e3de9f6103a","before":null,"id":"01a2d32b-2f06-701a-b613-1ce29c065d00","kind":"membership"},{"after":"7ca795e690dc5202915a538cbb02c5328b609865f014198aa83916a16f440a35","before":null,"id":"01a2d32b-2f06-7018-ac4d-5b74df1b950b","kind":"membership"},{"after":"1a2fddce9779ee3d2cb1ea4983ad77bd8f18109d1ca0c0f4e16a8d172a5aff79","before":null,"id":"01a2d32b-2f06-7019-9a7a-ed4104646784","kind":"membership"},{"after":"e5d001df096731147310252f64383b87fcf3563c010804c1d64fcd36d225f1f5","before":null,"id":"01a2d32b-2f06-701b-b367-fdef608b7f45","kind":"membership"},{"after":"564acb422f698f44ec911b040b3e1feda4898df0159a0a21d1b65b94f240db2a","before":null,"id":"01a2d32b-2f06-701c-b909-7f218b6e7498","kind":"membership"},{"after":"5489e09515aa9467c866d08f8c18820713d529d5dbd7da486a25808723e0ca64","before":null,"id":"01a2d32b-2f06-701e-887b-4e1e4824adc2","kind":"membership"},{"after":"a187642ac772c92663b3cff70217b627b0c6192c85d0f825f0c9edfe5e9d956f","before":null,"id":"01a2d32b-2f06-701d-9ff5-f3087165f79f","kind":"membership"},{"after":"2d7ffad5be4b490e4b772e3351260cbc182741594139af2ada10acc96023cb31","before":null,"id":"01a2d32b-2f06-7017-b240-c3be9adece0d","kind":"membership"},{"after":"2de7662bd3e953421360824e562356417ca20312955ba7376984df03deb6fadd","before":null,"id":"01a2d32b-2f85-7069-a9c7-b304754e72be","kind":"seats"},{"after":"8d50e525d7459888f2a5adaf0031e5f2e2c2ccdf0d84e2fd41f52db3f88a92e3","before":null,"id":"01a2d32b-2ff5-70b4-8ff6-a259f9269449","kind":"text"},{"after":"e43c1eeb2fd337ad21924a10046333a674d6be42e7e6c59218af093bac6b6384","before":null,"id":"01a2d32b-2ff6-70cb-af91-b0a7348c5073","kind":"text"},{"after":"f7a8389f3dccac787dbaafc7699bed1a0cf099f0e2f3bc0d41e32bcc4e02b9d3","before":null,"id":"01a2d32b-2ff7-7015-9492-3f1661e7516e","kind":"text"},{"after":"b23ea86be64b79d046ed53776d58704ad956880d3e4339916560355707ebaeaa","before":null,"id":"01a2d32b-3002-70b3-b55c-de8b7c0b9f72","kind":"text"},{"after":"dfd9683a35b9e82cc426e499575b116d7eda831ea06e287cd940e086dc0c8c5b","before":null,"id":"01a2d32b-300a-70dc-8954-b3532b9b84d0","kind":"text"},{"after":"d24de94ef8bb7ad18bcbc96a39262e32ec010aee821757043402fe6865cc8f03","before":null,"id":"01a2d32b-3002-70b4-9b76-8432e30a9f6c","kind":"paragraphs"},{"after":"0b9565f3f30527ee84d619e4b88b94f0f5a232aa81232828608147513af27ebf","before":null,"id":"01a2d32b-300a-70dd-b114-cb2f1e0831b0","kind":"paragraphs"},{"after":"e7c46b2289b4a7c8365b91ff98444a5feb56a68b6df1749d96d9d3030643c40f","before":null,"id":"01a2d32b-2ff7-7016-a662-2f60e883b7b8","kind":"paragraphs"},{"after":"371f9820376348546af11c1e2c4eb88058ad5f8d451ba120dc6fd27aa5c9b16d","before":null,"id":"01a2d32b-2ff5-70b5-954c-7966426aa88c","kind":"paragraphs"},{"after":"d80218dc98687f8cbe7c41ed24f2925f5571d40b994145b3602b833f4d084448","before":null,"id":"01a2d32b-2ff6-70cc-8b66-7cf23ac7eb95","kind":"paragraphs"}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topicNumber":1}', '\xf574905543bee63a15b131c5a9876f1e9d19c2c3d2563cf0c0bd6b8125fa392d', '\xe2267ef03eb951e8b9752a98ef6127f2c2f2ae233dc0ec5002fcb4052dc6c2db'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 2, '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 2, 'ACCESS_CODE_ISSUED', '2027-01-01 21:32:33.434282+00', '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"at":"2027-01-01T21:32:33.434282Z","body":{"accountId":"01a2d32b-2ec8-70c1-b11f-c32dbc620fa4"},"by":"01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7","kind":"ACCESS_CODE_ISSUED","number":2,"omitted":0,"random":"c99414d87479be5da561d2ec6572a04a","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topicNumber":2}', '\xe2267ef03eb951e8b9752a98ef6127f2c2f2ae233dc0ec5002fcb4052dc6c2db', '\x5677a5af1d98faac60408361d2eacd157ee6cf3a4da35e737f4b7f3b9bb44584'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 3, '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 3, 'ACCESS_CODE_ISSUED', '2027-01-01 21:32:33.434409+00', '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"at":"2027-01-01T21:32:33.434409Z","body":{"accountId":"01a2d32b-2ecc-7001-96d5-75facbf53677"},"by":"01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7","kind":"ACCESS_CODE_ISSUED","number":3,"omitted":0,"random":"e92569ba070b7b675c5f962a1b8bad69","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topicNumber":3}', '\x5677a5af1d98faac60408361d2eacd157ee6cf3a4da35e737f4b7f3b9bb44584', '\x9e3d161b6b9cbc7d065b6bdfb592b440f4754e994d4a6c8b2517279818346267'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 4, '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 4, 'ACCESS_CODE_ISSUED', '2027-01-01 21:32:33.434416+00', '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"at":"2027-01-01T21:32:33.434416Z","body":{"accountId":"01a2d32b-2ecc-7003-b911-7ad4bf873992"},"by":"01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7","kind":"ACCESS_CODE_ISSUED","number":4,"omitted":0,"random":"6e21c9252960ff22e535eb401b10d19a","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topicNumber":4}', '\x9e3d161b6b9cbc7d065b6bdfb592b440f4754e994d4a6c8b2517279818346267', '\x08a21559a3469302209a73a0cbd1e773f4084ba64cfa06b6ea4a2af76fb246ad'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 5, '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 5, 'ACCESS_CODE_ISSUED', '2027-01-01 21:32:33.43442+00', '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"at":"2027-01-01T21:32:33.434420Z","body":{"accountId":"01a2d32b-2ecc-7005-9ddc-287b821d6071"},"by":"01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7","kind":"ACCESS_CODE_ISSUED","number":5,"omitted":0,"random":"11e830655bc49202574322a5d772e071","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topicNumber":5}', '\x08a21559a3469302209a73a0cbd1e773f4084ba64cfa06b6ea4a2af76fb246ad', '\x0e2857cdd12f11469eb42ad0fae2a70a96862496a7defcd006ca7e3d6dca5dc5'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 6, '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 6, 'ACCESS_CODE_ISSUED', '2027-01-01 21:32:33.434424+00', '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"at":"2027-01-01T21:32:33.434424Z","body":{"accountId":"01a2d32b-2ecc-7007-82b2-c363b6d61921"},"by":"01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7","kind":"ACCESS_CODE_ISSUED","number":6,"omitted":0,"random":"49913d41ac00c3854ac19c8084b239cb","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topicNumber":6}', '\x0e2857cdd12f11469eb42ad0fae2a70a96862496a7defcd006ca7e3d6dca5dc5', '\x2aefd3ddb2b2990aa1c209b2ed5a21c41c726bff4fe9ee8705b4de40ef65e8bb'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 7, '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 7, 'ACCESS_CODE_ISSUED', '2027-01-01 21:32:33.434428+00', '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"at":"2027-01-01T21:32:33.434428Z","body":{"accountId":"01a2d32b-2ecc-7009-99d1-e4e543216358"},"by":"01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7","kind":"ACCESS_CODE_ISSUED","number":7,"omitted":0,"random":"4509ba55abe57469d953b75b5f2a33ee","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topicNumber":7}', '\x2aefd3ddb2b2990aa1c209b2ed5a21c41c726bff4fe9ee8705b4de40ef65e8bb', '\x10c795ffa41886663b1ac8e253464d508cbe86df6b34182ab37eb6e1bf873532'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 8, '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 8, 'ACCESS_CODE_ISSUED', '2027-01-01 21:32:33.434431+00', '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"at":"2027-01-01T21:32:33.434431Z","body":{"accountId":"01a2d32b-2ecc-700b-9ab3-4f015843dfca"},"by":"01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7","kind":"ACCESS_CODE_ISSUED","number":8,"omitted":0,"random":"cadbdf950106df8f6cf20560cc66c5b2","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topicNumber":8}', '\x10c795ffa41886663b1ac8e253464d508cbe86df6b34182ab37eb6e1bf873532', '\x3f96ebbcc783d2f93cc7b13f29dc46a2d6337b2a32c37da53d95cefb471c8416'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 9, '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 9, 'ACCESS_CODE_ISSUED', '2027-01-01 21:32:33.434435+00', '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"at":"2027-01-01T21:32:33.434435Z","body":{"accountId":"01a2d32b-2ecc-700d-bf29-6691a9042da0"},"by":"01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7","kind":"ACCESS_CODE_ISSUED","number":9,"omitted":0,"random":"3ed966177adb254431fa3980b3ae685b","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topicNumber":9}', '\x3f96ebbcc783d2f93cc7b13f29dc46a2d6337b2a32c37da53d95cefb471c8416', '\x532eaa021bd9cc9ea62fbca3931e65c78350945988a70ea8ebfea6aa5e959b7e'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 10, '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 10, 'ACCESS_CODE_ISSUED', '2027-01-01 21:32:33.434438+00', '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"at":"2027-01-01T21:32:33.434438Z","body":{"accountId":"01a2d32b-2ecc-700f-ad82-2da8d41697bb"},"by":"01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7","kind":"ACCESS_CODE_ISSUED","number":10,"omitted":0,"random":"87cec9f6acd135a9d5ad437268997664","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topicNumber":10}', '\x532eaa021bd9cc9ea62fbca3931e65c78350945988a70ea8ebfea6aa5e959b7e', '\x9df28c92959d2c939fb573b4144e260b85d3eb177d1cce2934bd4fa82cac705c'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 11, '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 11, 'ACCESS_CODE_ISSUED', '2027-01-01 21:32:33.434442+00', '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"at":"2027-01-01T21:32:33.434442Z","body":{"accountId":"01a2d32b-2ecc-7011-a721-50ce6c702b64"},"by":"01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7","kind":"ACCESS_CODE_ISSUED","number":11,"omitted":0,"random":"d9109670d1568972eac6128db4e1bb02","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topicNumber":11}', '\x9df28c92959d2c939fb573b4144e260b85d3eb177d1cce2934bd4fa82cac705c', '\xf307da9426ff8cf0a3a91613ef4f04e2ac285ac3a539e46c2ee8f8b5a067552d'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 12, '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 12, 'ACCESS_CODE_ISSUED', '2027-01-01 21:32:33.434446+00', '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"at":"2027-01-01T21:32:33.434446Z","body":{"accountId":"01a2d32b-2ecd-708f-b3f4-f58b4583f7d9"},"by":"01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7","kind":"ACCESS_CODE_ISSUED","number":12,"omitted":0,"random":"f0a71096fd66859339c1cd0475565a4e","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topicNumber":12}', '\xf307da9426ff8cf0a3a91613ef4f04e2ac285ac3a539e46c2ee8f8b5a067552d', '\xd84ef2290335cd0178c8295e5e20f4953e5837aedce19e6129fbb4721ebe405d'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 13, '01a2d32b-2f85-7069-a9c7-b304754e72be', 1, 'ROUND_TABLE_OPENED', '2027-01-01 21:32:34.659702+00', '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"at":"2027-01-01T21:32:34.659702Z","body":{},"by":"01a2d32b-2ecd-708f-b3f4-f58b4583f7d9","kind":"ROUND_TABLE_OPENED","number":13,"omitted":0,"random":"8420898d7fe124d58b1f4bb525134085","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":1}', '\xd84ef2290335cd0178c8295e5e20f4953e5837aedce19e6129fbb4721ebe405d', '\xbdd4918cb9c3f7d42b1c805158d6a10fc5df6a76862c460c678171109dda44e6'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 14, '01a2d32b-2f85-7069-a9c7-b304754e72be', 2, 'DELEGATE_CHECKED_IN', '2027-01-01 21:32:34.833922+00', '01a2d32b-2ec8-70c1-b11f-c32dbc620fa4', '{"at":"2027-01-01T21:32:34.833922Z","body":{"isPresent":true,"present":1,"quorum":{"base":10,"basis":"MEMBERS","present":1,"required":6},"seatId":"01a2d32b-2fa7-701f-967f-e15d959c6808"},"by":"01a2d32b-2ec8-70c1-b11f-c32dbc620fa4","kind":"DELEGATE_CHECKED_IN","number":14,"omitted":0,"random":"8cda006995805eda811b991a79859f76","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":2}', '\xbdd4918cb9c3f7d42b1c805158d6a10fc5df6a76862c460c678171109dda44e6', '\x280402fccad616f1ecb00fcea3526e67524261bcd8ff6bd049427933c63a8fda'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 15, '01a2d32b-2f85-7069-a9c7-b304754e72be', 3, 'DELEGATE_CHECKED_IN', '2027-01-01 21:32:35.183773+00', '01a2d32b-2ecc-7001-96d5-75facbf53677', '{"at":"2027-01-01T21:32:35.183773Z","body":{"isPresent":true,"present":2,"quorum":{"base":10,"basis":"MEMBERS","present":2,"required":6},"seatId":"01a2d32b-2fa7-7020-8dd3-178de7a0cf61"},"by":"01a2d32b-2ecc-7001-96d5-75facbf53677","kind":"DELEGATE_CHECKED_IN","number":15,"omitted":0,"random":"85bb966492faf25e2fc2fcd08feb6eea","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":3}', '\x280402fccad616f1ecb00fcea3526e67524261bcd8ff6bd049427933c63a8fda', '\xf2a382c91316147655578234e1ab88b05dac154b6dd7081a6d7aa659712485f1'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 16, '01a2d32b-2f85-7069-a9c7-b304754e72be', 4, 'DELEGATE_CHECKED_IN', '2027-01-01 21:32:35.406902+00', '01a2d32b-2ecc-7003-b911-7ad4bf873992', '{"at":"2027-01-01T21:32:35.406902Z","body":{"isPresent":true,"present":3,"quorum":{"base":10,"basis":"MEMBERS","present":3,"required":6},"seatId":"01a2d32b-2fa7-7021-a640-5ddc503d3f5b"},"by":"01a2d32b-2ecc-7003-b911-7ad4bf873992","kind":"DELEGATE_CHECKED_IN","number":16,"omitted":0,"random":"b6bdefbd3c7abc5e21b4419e00ce20ef","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":4}', '\xf2a382c91316147655578234e1ab88b05dac154b6dd7081a6d7aa659712485f1', '\x17a9ffb1a52a1691e6099221fa3e66881e2db809f36aefd0dfcb4bf07fac4977'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 17, '01a2d32b-2f85-7069-a9c7-b304754e72be', 5, 'DELEGATE_CHECKED_IN', '2027-01-01 21:32:35.6907+00', '01a2d32b-2ecc-7005-9ddc-287b821d6071', '{"at":"2027-01-01T21:32:35.690700Z","body":{"isPresent":true,"present":4,"quorum":{"base":10,"basis":"MEMBERS","present":4,"required":6},"seatId":"01a2d32b-2fa7-7022-9155-b52677cb4a78"},"by":"01a2d32b-2ecc-7005-9ddc-287b821d6071","kind":"DELEGATE_CHECKED_IN","number":17,"omitted":0,"random":"4753567f5eae0cff565cc1df8584eb46","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":5}', '\x17a9ffb1a52a1691e6099221fa3e66881e2db809f36aefd0dfcb4bf07fac4977', '\xe754d4b9920e3a6015586d8cbf5c6475704ccef6ff50d580f7ae211e3131b983'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 18, '01a2d32b-2f85-7069-a9c7-b304754e72be', 6, 'DELEGATE_CHECKED_IN', '2027-01-01 21:32:35.917018+00', '01a2d32b-2ecc-7007-82b2-c363b6d61921', '{"at":"2027-01-01T21:32:35.917018Z","body":{"isPresent":true,"present":5,"quorum":{"base":10,"basis":"MEMBERS","present":5,"required":6},"seatId":"01a2d32b-2fa7-7023-a1df-49a8729b2602"},"by":"01a2d32b-2ecc-7007-82b2-c363b6d61921","kind":"DELEGATE_CHECKED_IN","number":18,"omitted":0,"random":"d965bc0c8e6f295f30d6ca7242c18659","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":6}', '\xe754d4b9920e3a6015586d8cbf5c6475704ccef6ff50d580f7ae211e3131b983', '\x4ce74410862802d13b66c1831027e2c25de3ac653b95d7aa62e9b39c846563c5'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 19, '01a2d32b-2f85-7069-a9c7-b304754e72be', 7, 'DELEGATE_CHECKED_IN', '2027-01-01 21:32:36.190139+00', '01a2d32b-2ecc-7009-99d1-e4e543216358', '{"at":"2027-01-01T21:32:36.190139Z","body":{"isPresent":true,"present":6,"quorum":{"base":10,"basis":"MEMBERS","present":6,"required":6},"seatId":"01a2d32b-2fa7-7024-a037-38f887bb8fa7"},"by":"01a2d32b-2ecc-7009-99d1-e4e543216358","kind":"DELEGATE_CHECKED_IN","number":19,"omitted":0,"random":"805dfcf15149c1a709ddfc0236ef5f72","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":7}', '\x4ce74410862802d13b66c1831027e2c25de3ac653b95d7aa62e9b39c846563c5', '\xb3d0ebe95753910e65ebb88d13201783dfbd6e1f408a1a29334b718195859378'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 20, '01a2d32b-2f85-7069-a9c7-b304754e72be', 8, 'QUORUM_REACHED', '2027-01-01 21:32:36.19017+00', '01a2d32b-2ecc-7009-99d1-e4e543216358', '{"at":"2027-01-01T21:32:36.190170Z","body":{"quorum":{"base":10,"basis":"MEMBERS","present":6,"required":6}},"by":"01a2d32b-2ecc-7009-99d1-e4e543216358","kind":"QUORUM_REACHED","number":20,"omitted":0,"random":"375ff400fbdbb80d31955c2a5e4e4756","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":8}', '\xb3d0ebe95753910e65ebb88d13201783dfbd6e1f408a1a29334b718195859378', '\x0f16f46e008f753e0533d9b5913bd1bd1dfd3f92e38da242e5d0b219113c52f1'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 21, '01a2d32b-2f85-7069-a9c7-b304754e72be', 9, 'DELEGATE_CHECKED_IN', '2027-01-01 21:32:36.419892+00', '01a2d32b-2ecc-700b-9ab3-4f015843dfca', '{"at":"2027-01-01T21:32:36.419892Z","body":{"isPresent":true,"present":7,"quorum":{"base":10,"basis":"MEMBERS","present":7,"required":6},"seatId":"01a2d32b-2fa7-7025-94ec-c4687d8c2270"},"by":"01a2d32b-2ecc-700b-9ab3-4f015843dfca","kind":"DELEGATE_CHECKED_IN","number":21,"omitted":0,"random":"403a6e9427bbc1a5a95dc94adb0f5e6d","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":9}', '\x0f16f46e008f753e0533d9b5913bd1bd1dfd3f92e38da242e5d0b219113c52f1', '\x21f798ba7ab2aae35091991b2be52cf03dd8a7139a24b47a7224ca2b0b673111'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 22, '01a2d32b-2f85-7069-a9c7-b304754e72be', 10, 'DELEGATE_CHECKED_IN', '2027-01-01 21:32:36.545234+00', '01a2d32b-2ecc-700d-bf29-6691a9042da0', '{"at":"2027-01-01T21:32:36.545234Z","body":{"isPresent":true,"present":8,"quorum":{"base":10,"basis":"MEMBERS","present":8,"required":6},"seatId":"01a2d32b-2fa7-7026-a402-0903bc883e4b"},"by":"01a2d32b-2ecc-700d-bf29-6691a9042da0","kind":"DELEGATE_CHECKED_IN","number":22,"omitted":0,"random":"3524e1d7481a51fc70e063c97c408c49","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":10}', '\x21f798ba7ab2aae35091991b2be52cf03dd8a7139a24b47a7224ca2b0b673111', '\xf0b4180f82f1b0c1b4f8dd763355d207eb963e7b9f112499b017319e3bd7d4fd'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 23, '01a2d32b-2f85-7069-a9c7-b304754e72be', 11, 'DELEGATE_CHECKED_IN', '2027-01-01 21:32:36.674347+00', '01a2d32b-2ecc-700f-ad82-2da8d41697bb', '{"at":"2027-01-01T21:32:36.674347Z","body":{"isPresent":true,"present":9,"quorum":{"base":10,"basis":"MEMBERS","present":9,"required":6},"seatId":"01a2d32b-2fa7-7027-a92f-bbdf629cdbaf"},"by":"01a2d32b-2ecc-700f-ad82-2da8d41697bb","kind":"DELEGATE_CHECKED_IN","number":23,"omitted":0,"random":"b86464989bd56891d3cfe3d063d6b65b","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":11}', '\xf0b4180f82f1b0c1b4f8dd763355d207eb963e7b9f112499b017319e3bd7d4fd', '\xdb05dc81a43b7520f9cd17cf55999d25121bfc8bb745b905cb05362bfa29a964'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 116, '01a2d32b-2f85-7069-a9c7-b304754e72be', 96, 'AGENDA_CHANGED', '2027-01-01 21:32:56.25944+00', '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"at":"2027-01-01T21:32:56.259440Z","body":{},"by":"01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7","kind":"AGENDA_CHANGED","number":116,"omitted":0,"random":"5a13b1f391911b812b2030c5b83238c3","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":96}', '\x96be635fce83bc332f24ee997d3e1839a5d2545c1765a305e76b2bd28c565194', '\xad43245f047c796efb0f4e07076568c6dfed546241854732b10c32a8d91e4697'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 24, '01a2d32b-2f85-7069-a9c7-b304754e72be', 12, 'DELEGATE_CHECKED_IN', '2027-01-01 21:32:36.852569+00', '01a2d32b-2ecc-7011-a721-50ce6c702b64', '{"at":"2027-01-01T21:32:36.852569Z","body":{"isPresent":true,"present":10,"quorum":{"base":10,"basis":"MEMBERS","present":10,"required":6},"seatId":"01a2d32b-2fa7-7028-b00e-77a3263cefa9"},"by":"01a2d32b-2ecc-7011-a721-50ce6c702b64","kind":"DELEGATE_CHECKED_IN","number":24,"omitted":0,"random":"f138d0c4195d55b1e06a5eaa75717a7e","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":12}', '\xdb05dc81a43b7520f9cd17cf55999d25121bfc8bb745b905cb05362bfa29a964', '\xd80e998967ac2cf618cc0b157e3f7dbad6ba8a8ef776159ddc1d7258652e4169'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 25, '01a2d32b-2f85-7069-a9c7-b304754e72be', 13, 'AGENDA_ITEM_TAKEN_UP', '2027-01-01 21:32:37.182327+00', '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"at":"2027-01-01T21:32:37.182327Z","body":{"agendaItemId":"01a2d32b-2fcb-707c-bb43-5e86a4387d7f","previousId":null},"by":"01a2d32b-2ecd-708f-b3f4-f58b4583f7d9","kind":"AGENDA_ITEM_TAKEN_UP","number":25,"omitted":0,"random":"d7194ac5939c4ca3e0016c0c7024b5b2","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":13}', '\xd80e998967ac2cf618cc0b157e3f7dbad6ba8a8ef776159ddc1d7258652e4169', '\x11c48c7b76c4937055e0d5915e461593cbff088a38989ff0cd77dc6710012044'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 26, '01a2d32b-2f85-7069-a9c7-b304754e72be', 14, 'COMMENT_POSTED', '2027-01-01 21:32:37.441161+00', '01a2d32b-2ec8-70c1-b11f-c32dbc620fa4', '{"at":"2027-01-01T21:32:37.441161Z","body":{"audience":"BODY","commentId":"01a2d32b-425d-705e-9f2a-25bb17b072c8","recommendationId":"01a2d32b-2ff5-70b4-8ff6-a259f9269449"},"by":"01a2d32b-2ec8-70c1-b11f-c32dbc620fa4","kind":"COMMENT_POSTED","number":26,"omitted":0,"random":"a5667d54199f11e97bfcba9c9c50466b","record":{"comment":[{"audience":"BODY","author_id":"01a2d32b-2ecc-7000-b0b6-b8d9cc6f7244","body":{"hash":"ed715652187ae9460b25d323d51c274e27e84774d63e5f92cd79684939088f0e","salt":"0f616c38e62c9be0cf9a475661e37308"},"id":"01a2d32b-425d-705e-9f2a-25bb17b072c8","paragraph_id":null,"parent_id":null,"posted_at":"2027-01-01T21:32:37.288885Z","quote":null,"recommendation_id":"01a2d32b-2ff5-70b4-8ff6-a259f9269449"}],"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":14}', '\x11c48c7b76c4937055e0d5915e461593cbff088a38989ff0cd77dc6710012044', '\xa7858a5446922268c2a0311283ec3b070c2b2082acc3216a441434e992de48f0'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 27, '01a2d32b-2f85-7069-a9c7-b304754e72be', 15, 'BALLOT_OPENED', '2027-01-01 21:32:38.197006+00', '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"at":"2027-01-01T21:32:38.197006Z","body":{"ballotId":"01a2d32b-4378-703c-96c6-d674bff13dc0","turnout":{"eligible":10,"present":10,"voted":0}},"by":"01a2d32b-2ecd-708f-b3f4-f58b4583f7d9","kind":"BALLOT_OPENED","number":27,"omitted":0,"random":"c00b81ec47badab7900e185f7de7ab70","record":{"ballot":[{"amendment_id":null,"id":"01a2d32b-4378-703c-96c6-d674bff13dc0","majority":"SIMPLE","majority_name":null,"members":10,"mode":"RECORDED","opened_at":"2027-01-01T21:32:37.962972Z","opened_by_id":"01a2d32b-2ecd-7090-951b-d048c23061dc","present_at_open":10,"previous_round_id":null,"question":"Shall RIVERS/1/PL/R.1, “One scale for all gauges”, be adopted?","quorum_base":10,"recommendation_id":"01a2d32b-2ff5-70b4-8ff6-a259f9269449","round":1,"round_table_id":"01a2d32b-2f85-7069-a9c7-b304754e72be","rule_set_id":"01a2d32b-2e64-7055-8b0c-de08cd8e6a80","subject_hash":"1246b4ce07f190979e07ae5469724afa7b56018c6f70b7de5ded6ffcf989e370","supersedes_id":null,"version_hash":"57a2e243d3c187f2b42ddd28d23a92ce44af616ff5c78643bc333e66e1c4b772","version_number":1}],"content":[{"after":"6fc49e65650b4fcb0b7935d29b14f56635efae5fffbbecb6618abc30d8c33956","before":null,"id":"01a2d32b-4378-703c-96c6-d674bff13dc0","kind":"question"}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":15}', '\xa7858a5446922268c2a0311283ec3b070c2b2082acc3216a441434e992de48f0', '\x2f1c6e38bcd3496b19e1dc5b02d8f8d09ff4f34e1f33e8e166600f054abfab3a'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 28, '01a2d32b-2f85-7069-a9c7-b304754e72be', 16, 'VOTE_CAST', '2027-01-01 21:32:38.375594+00', '01a2d32b-2ec8-70c1-b11f-c32dbc620fa4', '{"at":"2027-01-01T21:32:38.375594Z","body":{"ballotId":"01a2d32b-4378-703c-96c6-d674bff13dc0","choice":"FOR","delegationId":"01a2d32b-2f06-7015-81f9-acf135d76b5c","source":"DEVICE","tally":{"abstain":0,"against":0,"for":1},"turnout":{"eligible":10,"present":10,"voted":1}},"by":"01a2d32b-2ec8-70c1-b11f-c32dbc620fa4","kind":"VOTE_CAST","number":28,"omitted":0,"random":"8795d076167df3e291dca0d9bdf519e5","record":{"content":[],"vote_record":[{"at":"2027-01-01T21:32:38.346661Z","ballot_id":"01a2d32b-4378-703c-96c6-d674bff13dc0","choice":"FOR","delegate_id":"01a2d32b-2f68-702e-979e-d49c28130ce0","delegation_id":"01a2d32b-2f06-7015-81f9-acf135d76b5c","number":1,"participation_id":"01a2d32b-2ecc-7000-b0b6-b8d9cc6f7244","source":"DEVICE"}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":16}', '\x2f1c6e38bcd3496b19e1dc5b02d8f8d09ff4f34e1f33e8e166600f054abfab3a', '\x1d2c33b07fbd36291b57a4299e2e1cca4f343f35251e8e57046bb52494106691'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 29, '01a2d32b-2f85-7069-a9c7-b304754e72be', 17, 'VOTE_CAST', '2027-01-01 21:32:38.490915+00', '01a2d32b-2ecc-7001-96d5-75facbf53677', '{"at":"2027-01-01T21:32:38.490915Z","body":{"ballotId":"01a2d32b-4378-703c-96c6-d674bff13dc0","choice":"FOR","delegationId":"01a2d32b-2f06-7016-9d2f-599a5b04caae","source":"DEVICE","tally":{"abstain":0,"against":0,"for":2},"turnout":{"eligible":10,"present":10,"voted":2}},"by":"01a2d32b-2ecc-7001-96d5-75facbf53677","kind":"VOTE_CAST","number":29,"omitted":0,"random":"f35f2f071d8c8e58e44608d02264ef69","record":{"content":[],"vote_record":[{"at":"2027-01-01T21:32:38.483971Z","ballot_id":"01a2d32b-4378-703c-96c6-d674bff13dc0","choice":"FOR","delegate_id":"01a2d32b-2f68-702f-a8e5-21084bb99036","delegation_id":"01a2d32b-2f06-7016-9d2f-599a5b04caae","number":1,"participation_id":"01a2d32b-2ecc-7002-abc1-6639ca88f05a","source":"DEVICE"}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":17}', '\x1d2c33b07fbd36291b57a4299e2e1cca4f343f35251e8e57046bb52494106691', '\x3525bf6bf08c487a71b4dd7ea6cd237cbaa6afed86899a46a27778b07dea61d5'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 30, '01a2d32b-2f85-7069-a9c7-b304754e72be', 18, 'VOTE_CAST', '2027-01-01 21:32:38.559752+00', '01a2d32b-2ecc-7003-b911-7ad4bf873992', '{"at":"2027-01-01T21:32:38.559752Z","body":{"ballotId":"01a2d32b-4378-703c-96c6-d674bff13dc0","choice":"FOR","delegationId":"01a2d32b-2f06-7017-b240-c3be9adece0d","source":"DEVICE","tally":{"abstain":0,"against":0,"for":3},"turnout":{"eligible":10,"present":10,"voted":3}},"by":"01a2d32b-2ecc-7003-b911-7ad4bf873992","kind":"VOTE_CAST","number":30,"omitted":0,"random":"306dfe88d71851e0da25dcba0a1ac184","record":{"content":[],"vote_record":[{"at":"2027-01-01T21:32:38.555210Z","ballot_id":"01a2d32b-4378-703c-96c6-d674bff13dc0","choice":"FOR","delegate_id":"01a2d32b-2f68-7030-b19b-c63d8e0f4b54","delegation_id":"01a2d32b-2f06-7017-b240-c3be9adece0d","number":1,"participation_id":"01a2d32b-2ecc-7004-8e58-d9800cedd214","source":"DEVICE"}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":18}', '\x3525bf6bf08c487a71b4dd7ea6cd237cbaa6afed86899a46a27778b07dea61d5', '\x67d499a35036fc995498dccffbe9880b4b0276cdea3fcb01dfe87a4a77f9d71a'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 31, '01a2d32b-2f85-7069-a9c7-b304754e72be', 19, 'VOTE_CAST', '2027-01-01 21:32:38.642565+00', '01a2d32b-2ecc-7005-9ddc-287b821d6071', '{"at":"2027-01-01T21:32:38.642565Z","body":{"ballotId":"01a2d32b-4378-703c-96c6-d674bff13dc0","choice":"FOR","delegationId":"01a2d32b-2f06-7018-ac4d-5b74df1b950b","source":"DEVICE","tally":{"abstain":0,"against":0,"for":4},"turnout":{"eligible":10,"present":10,"voted":4}},"by":"01a2d32b-2ecc-7005-9ddc-287b821d6071","kind":"VOTE_CAST","number":31,"omitted":0,"random":"e97435770e063693106cc1e6053bd470","record":{"content":[],"vote_record":[{"at":"2027-01-01T21:32:38.640040Z","ballot_id":"01a2d32b-4378-703c-96c6-d674bff13dc0","choice":"FOR","delegate_id":"01a2d32b-2f68-7031-9448-39152b9e0820","delegation_id":"01a2d32b-2f06-7018-ac4d-5b74df1b950b","number":1,"participation_id":"01a2d32b-2ecc-7006-b4cd-60f26c4a5f87","source":"DEVICE"}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":19}', '\x67d499a35036fc995498dccffbe9880b4b0276cdea3fcb01dfe87a4a77f9d71a', '\xd83b1f7c6fd1df8225f2ad05d2cebd23e305a10365e161b2865b94de8f561870'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 32, '01a2d32b-2f85-7069-a9c7-b304754e72be', 20, 'VOTE_CAST', '2027-01-01 21:32:38.736951+00', '01a2d32b-2ecc-7007-82b2-c363b6d61921', '{"at":"2027-01-01T21:32:38.736951Z","body":{"ballotId":"01a2d32b-4378-703c-96c6-d674bff13dc0","choice":"FOR","delegationId":"01a2d32b-2f06-7019-9a7a-ed4104646784","source":"DEVICE","tally":{"abstain":0,"against":0,"for":5},"turnout":{"eligible":10,"present":10,"voted":5}},"by":"01a2d32b-2ecc-7007-82b2-c363b6d61921","kind":"VOTE_CAST","number":32,"omitted":0,"random":"0e1f31cedcdaff1bc584e5b3aca4a1bf","record":{"content":[],"vote_record":[{"at":"2027-01-01T21:32:38.715957Z","ballot_id":"01a2d32b-4378-703c-96c6-d674bff13dc0","choice":"FOR","delegate_id":"01a2d32b-2f68-7032-84ae-a55b80ab2339","delegation_id":"01a2d32b-2f06-7019-9a7a-ed4104646784","number":1,"participation_id":"01a2d32b-2ecc-7008-b86c-751b319a6fcf","source":"DEVICE"}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":20}', '\xd83b1f7c6fd1df8225f2ad05d2cebd23e305a10365e161b2865b94de8f561870', '\x5bd8f3345a4b0645f104bbe36cb8855702d9d78c60a4a599de31d01e012d6b09'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 33, '01a2d32b-2f85-7069-a9c7-b304754e72be', 21, 'VOTE_CAST', '2027-01-01 21:32:38.887662+00', '01a2d32b-2ecc-7009-99d1-e4e543216358', '{"at":"2027-01-01T21:32:38.887662Z","body":{"ballotId":"01a2d32b-4378-703c-96c6-d674bff13dc0","choice":"FOR","delegationId":"01a2d32b-2f06-701a-b613-1ce29c065d00","source":"DEVICE","tally":{"abstain":0,"against":0,"for":6},"turnout":{"eligible":10,"present":10,"voted":6}},"by":"01a2d32b-2ecc-7009-99d1-e4e543216358","kind":"VOTE_CAST","number":33,"omitted":0,"random":"197be895fa1c25d8896f0179bea28ec3","record":{"content":[],"vote_record":[{"at":"2027-01-01T21:32:38.881375Z","ballot_id":"01a2d32b-4378-703c-96c6-d674bff13dc0","choice":"FOR","delegate_id":"01a2d32b-2f68-7033-940a-e5e0c3745ca7","delegation_id":"01a2d32b-2f06-701a-b613-1ce29c065d00","number":1,"participation_id":"01a2d32b-2ecc-700a-a9cb-c229d13559f3","source":"DEVICE"}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":21}', '\x5bd8f3345a4b0645f104bbe36cb8855702d9d78c60a4a599de31d01e012d6b09', '\x1bb40bc80a310b7d0d6286ef3ff962ed3c322f9570ce99e5c618961269e7a3a0'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 34, '01a2d32b-2f85-7069-a9c7-b304754e72be', 22, 'VOTE_CAST', '2027-01-01 21:32:38.950435+00', '01a2d32b-2ecc-700b-9ab3-4f015843dfca', '{"at":"2027-01-01T21:32:38.950435Z","body":{"ballotId":"01a2d32b-4378-703c-96c6-d674bff13dc0","choice":"FOR","delegationId":"01a2d32b-2f06-701b-b367-fdef608b7f45","source":"DEVICE","tally":{"abstain":0,"against":0,"for":7},"turnout":{"eligible":10,"present":10,"voted":7}},"by":"01a2d32b-2ecc-700b-9ab3-4f015843dfca","kind":"VOTE_CAST","number":34,"omitted":0,"random":"2ca6c13c383d772656c514c8b712c9e7","record":{"content":[],"vote_record":[{"at":"2027-01-01T21:32:38.945854Z","ballot_id":"01a2d32b-4378-703c-96c6-d674bff13dc0","choice":"FOR","delegate_id":"01a2d32b-2f68-7034-a43b-90099fd337c1","delegation_id":"01a2d32b-2f06-701b-b367-fdef608b7f45","number":1,"participation_id":"01a2d32b-2ecc-700c-938e-68d06b2e9981","source":"DEVICE"}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":22}', '\x1bb40bc80a310b7d0d6286ef3ff962ed3c322f9570ce99e5c618961269e7a3a0', '\x6b33e4946f928ecb77c80c19108645e145fba6aad2ad99e33da81afd8879c774'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 35, '01a2d32b-2f85-7069-a9c7-b304754e72be', 23, 'VOTE_CAST', '2027-01-01 21:32:39.033562+00', '01a2d32b-2ecc-700d-bf29-6691a9042da0', '{"at":"2027-01-01T21:32:39.033562Z","body":{"ballotId":"01a2d32b-4378-703c-96c6-d674bff13dc0","choice":"FOR","delegationId":"01a2d32b-2f06-701c-b909-7f218b6e7498","source":"DEVICE","tally":{"abstain":0,"against":0,"for":8},"turnout":{"eligible":10,"present":10,"voted":8}},"by":"01a2d32b-2ecc-700d-bf29-6691a9042da0","kind":"VOTE_CAST","number":35,"omitted":0,"random":"5a53f5ea72b1a42f3fc4ed3b9a19f98e","record":{"content":[],"vote_record":[{"at":"2027-01-01T21:32:39.025581Z","ballot_id":"01a2d32b-4378-703c-96c6-d674bff13dc0","choice":"FOR","delegate_id":"01a2d32b-2f68-7035-b11a-4e2d1d7729c3","delegation_id":"01a2d32b-2f06-701c-b909-7f218b6e7498","number":1,"participation_id":"01a2d32b-2ecc-700e-a671-623b6ed1938e","source":"DEVICE"}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":23}', '\x6b33e4946f928ecb77c80c19108645e145fba6aad2ad99e33da81afd8879c774', '\x943bc796a6cc6be5375264940edc7d3c11e1e1083893e314d84d70de3c7466f4'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 36, '01a2d32b-2f85-7069-a9c7-b304754e72be', 24, 'VOTE_CAST', '2027-01-01 21:32:39.11799+00', '01a2d32b-2ecc-700f-ad82-2da8d41697bb', '{"at":"2027-01-01T21:32:39.117990Z","body":{"ballotId":"01a2d32b-4378-703c-96c6-d674bff13dc0","choice":"AGAINST","delegationId":"01a2d32b-2f06-701d-9ff5-f3087165f79f","source":"DEVICE","tally":{"abstain":0,"against":1,"for":8},"turnout":{"eligible":10,"present":10,"voted":9}},"by":"01a2d32b-2ecc-700f-ad82-2da8d41697bb","kind":"VOTE_CAST","number":36,"omitted":0,"random":"bceb2c1b2091575a1ca124b853e2b255","record":{"content":[],"vote_record":[{"at":"2027-01-01T21:32:39.109940Z","ballot_id":"01a2d32b-4378-703c-96c6-d674bff13dc0","choice":"AGAINST","delegate_id":"01a2d32b-2f68-7036-94b7-1c7edeba3fe1","delegation_id":"01a2d32b-2f06-701d-9ff5-f3087165f79f","number":1,"participation_id":"01a2d32b-2ecc-7010-ab59-3e877652d403","source":"DEVICE"}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":24}', '\x943bc796a6cc6be5375264940edc7d3c11e1e1083893e314d84d70de3c7466f4', '\xc3e7afed8888a06a660300c2d39afcb13dad997e7a67b82a653f4f409a870c55'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 37, '01a2d32b-2f85-7069-a9c7-b304754e72be', 25, 'VOTE_CAST', '2027-01-01 21:32:39.204539+00', '01a2d32b-2ecc-7011-a721-50ce6c702b64', '{"at":"2027-01-01T21:32:39.204539Z","body":{"ballotId":"01a2d32b-4378-703c-96c6-d674bff13dc0","choice":"AGAINST","delegationId":"01a2d32b-2f06-701e-887b-4e1e4824adc2","source":"DEVICE","tally":{"abstain":0,"against":2,"for":8},"turnout":{"eligible":10,"present":10,"voted":10}},"by":"01a2d32b-2ecc-7011-a721-50ce6c702b64","kind":"VOTE_CAST","number":37,"omitted":0,"random":"04ffb2328f0b587769891170c31af8e9","record":{"content":[],"vote_record":[{"at":"2027-01-01T21:32:39.198741Z","ballot_id":"01a2d32b-4378-703c-96c6-d674bff13dc0","choice":"AGAINST","delegate_id":"01a2d32b-2f68-7037-9c7d-6fea65255ffa","delegation_id":"01a2d32b-2f06-701e-887b-4e1e4824adc2","number":1,"participation_id":"01a2d32b-2ecc-7012-93f9-d5250a848894","source":"DEVICE"}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":25}', '\xc3e7afed8888a06a660300c2d39afcb13dad997e7a67b82a653f4f409a870c55', '\x99f8e768ce4b2d0cd7598e369dfb5c8d907bd78e3035fd5e0c10266826afcbd8'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 38, '01a2d32b-2f85-7069-a9c7-b304754e72be', 26, 'BALLOT_CLOSED', '2027-01-01 21:32:39.582121+00', '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"at":"2027-01-01T21:32:39.582121Z","body":{"ballotId":"01a2d32b-4378-703c-96c6-d674bff13dc0","outcome":"ADOPTED","tally":{"abstain":0,"against":2,"for":8},"turnout":{"eligible":10,"present":10,"voted":10}},"by":"01a2d32b-2ecd-708f-b3f4-f58b4583f7d9","kind":"BALLOT_CLOSED","number":38,"omitted":0,"random":"5e56ea6d18a1e16fb17c9e526d717cd5","record":{"content":[{"after":"b4c968ce27002c09ce110b49ae0d3248ef6ce2f93f293b9061be1bd0e82d96af","before":null,"id":"01a2d32b-4378-703c-96c6-d674bff13dc0","kind":"roll"},{"after":"5c21ae7f749a988ff915c434d37792906473189c8b182df51abac6b4e6108a10","before":null,"id":"01a2d32b-4378-703c-96c6-d674bff13dc0","kind":"result"}],"decision":[{"abstentions":0,"ballot_id":"01a2d32b-4378-703c-96c6-d674bff13dc0","citation":"Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.","counting_version":2,"decided_at":"2027-01-01T21:32:39.528126Z","eligible":10,"explanation":"Adopted: 8 for, 2 against, 0 abstentions, 0 of 10 entitled did not vote. More than 1/2 of the votes for and against: 8 of 10, 6 needed. 10 of 10 delegations were present; the quorum is 6.","majority":"SIMPLE","margin":2,"members":10,"objections":0,"outcome":"ADOPTED","papers":null,"present_at_close":10,"present_at_open":10,"proof_hash":"98e40e1d2e481ded134336f0536fa75fb28d8a4804a14387ed0555079411db21","quorum":6,"quorum_base":10,"roll_hash":"7d1e041ec7ab1503baf07278405541517046d9b88c5af55d11680d61062a5a6c","threshold":6,"votes_against":2,"votes_for":8}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":26}', '\x99f8e768ce4b2d0cd7598e369dfb5c8d907bd78e3035fd5e0c10266826afcbd8', '\xa437ced488c7220e630c1fef747ca157d3fb6d4693fe7f31d96d81518f1efb7c'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 39, '01a2d32b-2f85-7069-a9c7-b304754e72be', 27, 'DECISION_DECLARED', '2027-01-01 21:32:39.862814+00', '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"at":"2027-01-01T21:32:39.862814Z","body":{"ballotId":"01a2d32b-4378-703c-96c6-d674bff13dc0"},"by":"01a2d32b-2ecd-708f-b3f4-f58b4583f7d9","kind":"DECISION_DECLARED","number":39,"omitted":0,"random":"aabefa85c6c965d8b70300158e525326","record":{"content":[{"after":"0b8de69fc05f2c6313863096988e0076f01472e5bfc08dd3e29741bd1c60e922","before":"5c21ae7f749a988ff915c434d37792906473189c8b182df51abac6b4e6108a10","id":"01a2d32b-4378-703c-96c6-d674bff13dc0","kind":"result"}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":27}', '\xa437ced488c7220e630c1fef747ca157d3fb6d4693fe7f31d96d81518f1efb7c', '\x14d94eed45fea70fc2d51f41dbb269ea92db28216049202f2558bab51dd059a6'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 40, '01a2d32b-2f85-7069-a9c7-b304754e72be', 28, 'BALLOT_OPENED', '2027-01-01 21:32:40.30459+00', '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"at":"2027-01-01T21:32:40.304590Z","body":{"ballotId":"01a2d32b-4cf8-7051-98d8-9626b0a2d655","turnout":{"eligible":10,"present":10,"voted":0}},"by":"01a2d32b-2ecd-708f-b3f4-f58b4583f7d9","kind":"BALLOT_OPENED","number":40,"omitted":0,"random":"2c3f7780a2086ec21a2b77cc57aa709d","record":{"ballot":[{"amendment_id":null,"id":"01a2d32b-4cf8-7051-98d8-9626b0a2d655","majority":"SIMPLE","majority_name":null,"members":10,"mode":"RECORDED","opened_at":"2027-01-01T21:32:40.229235Z","opened_by_id":"01a2d32b-2ecd-7090-951b-d048c23061dc","present_at_open":10,"previous_round_id":null,"question":"Shall RIVERS/1/PL/R.2, “Fees at locks”, be adopted?","quorum_base":10,"recommendation_id":"01a2d32b-2ff6-70cb-af91-b0a7348c5073","round":1,"round_table_id":"01a2d32b-2f85-7069-a9c7-b304754e72be","rule_set_id":"01a2d32b-2e64-7055-8b0c-de08cd8e6a80","subject_hash":"45f43cfcc15a61152d84529764c918b3146de9c6a736e6bb62784c3d7643284d","supersedes_id":null,"version_hash":"f1b22c5eac03a412033de2c4d11b789504d87b0287029fa69e388fba52cd1e31","version_number":1}],"content":[{"after":"147069fb11766a7bf6acb30a319fa26d6a98512b6e54de9ce98f4784b2f1ed95","before":null,"id":"01a2d32b-4cf8-7051-98d8-9626b0a2d655","kind":"question"}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":28}', '\x14d94eed45fea70fc2d51f41dbb269ea92db28216049202f2558bab51dd059a6', '\x345fb93a01f9e57cf7485c64e00c393ab89e9580a8bf94cf0def3b736d0cf726'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 41, '01a2d32b-2f85-7069-a9c7-b304754e72be', 29, 'VOTE_CAST', '2027-01-01 21:32:40.486193+00', '01a2d32b-2ec8-70c1-b11f-c32dbc620fa4', '{"at":"2027-01-01T21:32:40.486193Z","body":{"ballotId":"01a2d32b-4cf8-7051-98d8-9626b0a2d655","choice":"FOR","delegationId":"01a2d32b-2f06-7015-81f9-acf135d76b5c","source":"DEVICE","tally":{"abstain":0,"against":0,"for":1},"turnout":{"eligible":10,"present":10,"voted":1}},"by":"01a2d32b-2ec8-70c1-b11f-c32dbc620fa4","kind":"VOTE_CAST","number":41,"omitted":0,"random":"af81da580a2639d2a6e311cae6f1edb1","record":{"content":[],"vote_record":[{"at":"2027-01-01T21:32:40.458144Z","ballot_id":"01a2d32b-4cf8-7051-98d8-9626b0a2d655","choice":"FOR","delegate_id":"01a2d32b-2f68-702e-979e-d49c28130ce0","delegation_id":"01a2d32b-2f06-7015-81f9-acf135d76b5c","number":1,"participation_id":"01a2d32b-2ecc-7000-b0b6-b8d9cc6f7244","source":"DEVICE"}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":29}', '\x345fb93a01f9e57cf7485c64e00c393ab89e9580a8bf94cf0def3b736d0cf726', '\xea81282eebf7f6e2276697efc7c464293163c2b8e59a9725695c602e7c47fd0e'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 53, '01a2d32b-2f85-7069-a9c7-b304754e72be', 41, 'BALLOT_OPENED', '2027-01-01 21:32:43.156008+00', '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"at":"2027-01-01T21:32:43.156008Z","body":{"ballotId":"01a2d32b-5634-703f-b3b9-181618e6fc2e","turnout":{"eligible":10,"present":10,"voted":0}},"by":"01a2d32b-2ecd-708f-b3f4-f58b4583f7d9","kind":"BALLOT_OPENED","number":53,"omitted":0,"random":"9647a1c04ada3f5dbea8fd4501a72e72","record":{"ballot":[{"amendment_id":null,"id":"01a2d32b-5634-703f-b3b9-181618e6fc2e","majority":"SIMPLE","majority_name":null,"members":10,"mode":"SECRET","opened_at":"2027-01-01T21:32:42.741687Z","opened_by_id":"01a2d32b-2ecd-7090-951b-d048c23061dc","present_at_open":10,"previous_round_id":null,"question":"Shall RIVERS/1/PL/R.3, “Seat of the secretariat”, be adopted?","quorum_base":10,"recommendation_id":"01a2d32b-2ff7-7015-9492-3f1661e7516e","round":1,"round_table_id":"01a2d32b-2f85-7069-a9c7-b304754e72be","rule_set_id":"01a2d32b-2e64-7055-8b0c-de08cd8e6a80","subject_hash":"b11708052fa973049002070023783f58631a82e57d26dfacb8992d1ecca38bb7","supersedes_id":null,"version_hash":"2e319350af311e956f75d97e410d11c4a52f996d9e1e725ee6c856b370c3e602","version_number":1}],"content":[{"after":"b0a1abc351948e6b2d07674ab2a1117ce74de2be51eb9f375d2927cd6f37f3d8","before":null,"id":"01a2d32b-5634-703f-b3b9-181618e6fc2e","kind":"question"}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":41}', '\x98c5c969815c7481d9389fe42426e4783a3ec000fe3b8de152410502858fcf18', '\xde52013bfbf35178c4ddf52433116633f097e9668bb9285f5328db7fbf52a53f'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 63, '01a2d32b-2f85-7069-a9c7-b304754e72be', 53, 'IDEA_TOPIC_CREATED', '2027-01-01 21:32:47.248633+00', '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"at":"2027-01-01T21:32:47.248633Z","body":{"agendaItemId":"01a2d32b-2fcb-707c-bb43-5e86a4387d7f","breakoutId":"01a2d32b-6562-70c7-8858-0cf0c9701079","ideaIds":["01a2d32b-67c1-70a0-b02e-bdf1bedc0841"],"locale":"EN","title":{"hash":"50e74b7a39c1c6baea9583c2f5ba07dcd4fa96a5b20b36cce30bab883ee67d7a","salt":"804f39bcc3b30aa3e802c2936f192f3e"},"topicId":"01a2d32b-68e3-7034-be75-7611275f0bd5"},"by":"01a2d32b-2ecd-708f-b3f4-f58b4583f7d9","kind":"IDEA_TOPIC_CREATED","number":63,"omitted":0,"random":"c67e311acb319fe88f82d45c6099002a","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":53}', '\x3719dc99417792734a6dd81bd7ee12a8f8bb55dd7eed957282045ff72ea145a7', '\xbc32fd05a1b47553d9c56e56016c58d95eeeb69a9b32344db91fd648bec87dd0'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 64, '01a2d32b-2f85-7069-a9c7-b304754e72be', 54, 'RANKING_OPENED', '2027-01-01 21:32:47.391268+00', '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"at":"2027-01-01T21:32:47.391268Z","body":{"agendaItemId":"01a2d32b-2fcb-707c-bb43-5e86a4387d7f","breakoutId":"01a2d32b-6562-70c7-8858-0cf0c9701079","priorityCount":1,"rankingId":"01a2d32b-6962-70b4-b07d-9d7403e09758"},"by":"01a2d32b-2ecd-708f-b3f4-f58b4583f7d9","kind":"RANKING_OPENED","number":64,"omitted":0,"random":"8de91b0ca68792d7da4c6ba766d9d84f","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":54}', '\xbc32fd05a1b47553d9c56e56016c58d95eeeb69a9b32344db91fd648bec87dd0', '\xd5e3737daf9bc3cff7d7ece1180d2a8160746860211f42356f59f3a4e47e7154'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 65, '01a2d32b-2f85-7069-a9c7-b304754e72be', 55, 'RANKING_ANSWERED', '2027-01-01 21:32:47.606341+00', '01a2d32b-2ec8-70c1-b11f-c32dbc620fa4', '{"at":"2027-01-01T21:32:47.606341Z","body":{"agendaItemId":"01a2d32b-2fcb-707c-bb43-5e86a4387d7f","breakoutId":"01a2d32b-6562-70c7-8858-0cf0c9701079","delegationId":"01a2d32b-2f06-7015-81f9-acf135d76b5c","rankingId":"01a2d32b-6962-70b4-b07d-9d7403e09758","topicIds":["01a2d32b-673c-709b-9556-7a0683f92115"]},"by":"01a2d32b-2ec8-70c1-b11f-c32dbc620fa4","kind":"RANKING_ANSWERED","number":65,"omitted":0,"random":"f2ccb9a432475666b3fb17b06435d7d4","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":55}', '\xd5e3737daf9bc3cff7d7ece1180d2a8160746860211f42356f59f3a4e47e7154', '\xddfab7d05f86d4d281c350fa174aba382cc60011d95adc1f0b292bcf59ea9623'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 66, '01a2d32b-2f85-7069-a9c7-b304754e72be', 56, 'RANKING_ANSWERED', '2027-01-01 21:32:47.78769+00', '01a2d32b-2ecc-7001-96d5-75facbf53677', '{"at":"2027-01-01T21:32:47.787690Z","body":{"agendaItemId":"01a2d32b-2fcb-707c-bb43-5e86a4387d7f","breakoutId":"01a2d32b-6562-70c7-8858-0cf0c9701079","delegationId":"01a2d32b-2f06-7016-9d2f-599a5b04caae","rankingId":"01a2d32b-6962-70b4-b07d-9d7403e09758","topicIds":["01a2d32b-673c-709b-9556-7a0683f92115"]},"by":"01a2d32b-2ecc-7001-96d5-75facbf53677","kind":"RANKING_ANSWERED","number":66,"omitted":0,"random":"b24e1f1edf0cc127e90fa3973928ddb5","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":56}', '\xddfab7d05f86d4d281c350fa174aba382cc60011d95adc1f0b292bcf59ea9623', '\x80794feebe7fc7a5f92e456c791ccd8ca0f9207a5063f132a9b47f7c7c5f5294'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 42, '01a2d32b-2f85-7069-a9c7-b304754e72be', 30, 'VOTE_CAST', '2027-01-01 21:32:40.740962+00', '01a2d32b-2ecc-7001-96d5-75facbf53677', '{"at":"2027-01-01T21:32:40.740962Z","body":{"ballotId":"01a2d32b-4cf8-7051-98d8-9626b0a2d655","choice":"FOR","delegationId":"01a2d32b-2f06-7016-9d2f-599a5b04caae","source":"DEVICE","tally":{"abstain":0,"against":0,"for":2},"turnout":{"eligible":10,"present":10,"voted":2}},"by":"01a2d32b-2ecc-7001-96d5-75facbf53677","kind":"VOTE_CAST","number":42,"omitted":0,"random":"6eeaf8b320d0dd6d59e122d4affda742","record":{"content":[],"vote_record":[{"at":"2027-01-01T21:32:40.696294Z","ballot_id":"01a2d32b-4cf8-7051-98d8-9626b0a2d655","choice":"FOR","delegate_id":"01a2d32b-2f68-702f-a8e5-21084bb99036","delegation_id":"01a2d32b-2f06-7016-9d2f-599a5b04caae","number":1,"participation_id":"01a2d32b-2ecc-7002-abc1-6639ca88f05a","source":"DEVICE"}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":30}', '\xea81282eebf7f6e2276697efc7c464293163c2b8e59a9725695c602e7c47fd0e', '\xb0c68e2cb9cc4314ec1fdcdb70eab4699efc583d5422a2755ea05a71da646594'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 43, '01a2d32b-2f85-7069-a9c7-b304754e72be', 31, 'VOTE_CAST', '2027-01-01 21:32:40.853277+00', '01a2d32b-2ecc-7003-b911-7ad4bf873992', '{"at":"2027-01-01T21:32:40.853277Z","body":{"ballotId":"01a2d32b-4cf8-7051-98d8-9626b0a2d655","choice":"FOR","delegationId":"01a2d32b-2f06-7017-b240-c3be9adece0d","source":"DEVICE","tally":{"abstain":0,"against":0,"for":3},"turnout":{"eligible":10,"present":10,"voted":3}},"by":"01a2d32b-2ecc-7003-b911-7ad4bf873992","kind":"VOTE_CAST","number":43,"omitted":0,"random":"1df1a19adca7b50773748c228791a550","record":{"content":[],"vote_record":[{"at":"2027-01-01T21:32:40.845141Z","ballot_id":"01a2d32b-4cf8-7051-98d8-9626b0a2d655","choice":"FOR","delegate_id":"01a2d32b-2f68-7030-b19b-c63d8e0f4b54","delegation_id":"01a2d32b-2f06-7017-b240-c3be9adece0d","number":1,"participation_id":"01a2d32b-2ecc-7004-8e58-d9800cedd214","source":"DEVICE"}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":31}', '\xb0c68e2cb9cc4314ec1fdcdb70eab4699efc583d5422a2755ea05a71da646594', '\x9d41b910a2d9ca3e1d37dd7409f8ff541b0f62fcf7f3db75344c5aebd5022cbb'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 44, '01a2d32b-2f85-7069-a9c7-b304754e72be', 32, 'VOTE_CAST', '2027-01-01 21:32:40.93738+00', '01a2d32b-2ecc-7005-9ddc-287b821d6071', '{"at":"2027-01-01T21:32:40.937380Z","body":{"ballotId":"01a2d32b-4cf8-7051-98d8-9626b0a2d655","choice":"AGAINST","delegationId":"01a2d32b-2f06-7018-ac4d-5b74df1b950b","source":"DEVICE","tally":{"abstain":0,"against":1,"for":3},"turnout":{"eligible":10,"present":10,"voted":4}},"by":"01a2d32b-2ecc-7005-9ddc-287b821d6071","kind":"VOTE_CAST","number":44,"omitted":0,"random":"55f274af2f859dff4e340cbb2760cf65","record":{"content":[],"vote_record":[{"at":"2027-01-01T21:32:40.924299Z","ballot_id":"01a2d32b-4cf8-7051-98d8-9626b0a2d655","choice":"AGAINST","delegate_id":"01a2d32b-2f68-7031-9448-39152b9e0820","delegation_id":"01a2d32b-2f06-7018-ac4d-5b74df1b950b","number":1,"participation_id":"01a2d32b-2ecc-7006-b4cd-60f26c4a5f87","source":"DEVICE"}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":32}', '\x9d41b910a2d9ca3e1d37dd7409f8ff541b0f62fcf7f3db75344c5aebd5022cbb', '\x6c6d35eeb3761b2fba0eca3b2541520dd58816a41029165d6594b6127925ef36'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 45, '01a2d32b-2f85-7069-a9c7-b304754e72be', 33, 'VOTE_CAST', '2027-01-01 21:32:41.012213+00', '01a2d32b-2ecc-7007-82b2-c363b6d61921', '{"at":"2027-01-01T21:32:41.012213Z","body":{"ballotId":"01a2d32b-4cf8-7051-98d8-9626b0a2d655","choice":"AGAINST","delegationId":"01a2d32b-2f06-7019-9a7a-ed4104646784","source":"DEVICE","tally":{"abstain":0,"against":2,"for":3},"turnout":{"eligible":10,"present":10,"voted":5}},"by":"01a2d32b-2ecc-7007-82b2-c363b6d61921","kind":"VOTE_CAST","number":45,"omitted":0,"random":"edc42e31026c323ebdc0eeb6d81d9b6b","record":{"content":[],"vote_record":[{"at":"2027-01-01T21:32:41.008985Z","ballot_id":"01a2d32b-4cf8-7051-98d8-9626b0a2d655","choice":"AGAINST","delegate_id":"01a2d32b-2f68-7032-84ae-a55b80ab2339","delegation_id":"01a2d32b-2f06-7019-9a7a-ed4104646784","number":1,"participation_id":"01a2d32b-2ecc-7008-b86c-751b319a6fcf","source":"DEVICE"}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":33}', '\x6c6d35eeb3761b2fba0eca3b2541520dd58816a41029165d6594b6127925ef36', '\xb536e200da0451d3d3403918244b43782321208294ef16bfe66eef7ae64173d3'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 46, '01a2d32b-2f85-7069-a9c7-b304754e72be', 34, 'VOTE_CAST', '2027-01-01 21:32:41.096442+00', '01a2d32b-2ecc-7009-99d1-e4e543216358', '{"at":"2027-01-01T21:32:41.096442Z","body":{"ballotId":"01a2d32b-4cf8-7051-98d8-9626b0a2d655","choice":"AGAINST","delegationId":"01a2d32b-2f06-701a-b613-1ce29c065d00","source":"DEVICE","tally":{"abstain":0,"against":3,"for":3},"turnout":{"eligible":10,"present":10,"voted":6}},"by":"01a2d32b-2ecc-7009-99d1-e4e543216358","kind":"VOTE_CAST","number":46,"omitted":0,"random":"452ab778bb1c21d2be9a70166947fcd1","record":{"content":[],"vote_record":[{"at":"2027-01-01T21:32:41.091126Z","ballot_id":"01a2d32b-4cf8-7051-98d8-9626b0a2d655","choice":"AGAINST","delegate_id":"01a2d32b-2f68-7033-940a-e5e0c3745ca7","delegation_id":"01a2d32b-2f06-701a-b613-1ce29c065d00","number":1,"participation_id":"01a2d32b-2ecc-700a-a9cb-c229d13559f3","source":"DEVICE"}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":34}', '\xb536e200da0451d3d3403918244b43782321208294ef16bfe66eef7ae64173d3', '\x3fd9d3cc659e2879cca0345f10970496c8c0d699d8fde4b46046e8b11685ec79'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 47, '01a2d32b-2f85-7069-a9c7-b304754e72be', 35, 'VOTE_CAST', '2027-01-01 21:32:41.188784+00', '01a2d32b-2ecc-700b-9ab3-4f015843dfca', '{"at":"2027-01-01T21:32:41.188784Z","body":{"ballotId":"01a2d32b-4cf8-7051-98d8-9626b0a2d655","choice":"AGAINST","delegationId":"01a2d32b-2f06-701b-b367-fdef608b7f45","source":"DEVICE","tally":{"abstain":0,"against":4,"for":3},"turnout":{"eligible":10,"present":10,"voted":7}},"by":"01a2d32b-2ecc-700b-9ab3-4f015843dfca","kind":"VOTE_CAST","number":47,"omitted":0,"random":"44a92b9238f348aacf72d55880d2fce2","record":{"content":[],"vote_record":[{"at":"2027-01-01T21:32:41.185132Z","ballot_id":"01a2d32b-4cf8-7051-98d8-9626b0a2d655","choice":"AGAINST","delegate_id":"01a2d32b-2f68-7034-a43b-90099fd337c1","delegation_id":"01a2d32b-2f06-701b-b367-fdef608b7f45","number":1,"participation_id":"01a2d32b-2ecc-700c-938e-68d06b2e9981","source":"DEVICE"}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":35}', '\x3fd9d3cc659e2879cca0345f10970496c8c0d699d8fde4b46046e8b11685ec79', '\xee8fe7e81064c66fbb46e7b53aadfb4ebdbd2a9863560f4245b222391569ebc6'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 48, '01a2d32b-2f85-7069-a9c7-b304754e72be', 36, 'VOTE_CAST', '2027-01-01 21:32:41.252264+00', '01a2d32b-2ecc-700d-bf29-6691a9042da0', '{"at":"2027-01-01T21:32:41.252264Z","body":{"ballotId":"01a2d32b-4cf8-7051-98d8-9626b0a2d655","choice":"AGAINST","delegationId":"01a2d32b-2f06-701c-b909-7f218b6e7498","source":"DEVICE","tally":{"abstain":0,"against":5,"for":3},"turnout":{"eligible":10,"present":10,"voted":8}},"by":"01a2d32b-2ecc-700d-bf29-6691a9042da0","kind":"VOTE_CAST","number":48,"omitted":0,"random":"d39d3b3065dfe4d147b2fb3f3f27f32d","record":{"content":[],"vote_record":[{"at":"2027-01-01T21:32:41.247440Z","ballot_id":"01a2d32b-4cf8-7051-98d8-9626b0a2d655","choice":"AGAINST","delegate_id":"01a2d32b-2f68-7035-b11a-4e2d1d7729c3","delegation_id":"01a2d32b-2f06-701c-b909-7f218b6e7498","number":1,"participation_id":"01a2d32b-2ecc-700e-a671-623b6ed1938e","source":"DEVICE"}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":36}', '\xee8fe7e81064c66fbb46e7b53aadfb4ebdbd2a9863560f4245b222391569ebc6', '\x96eb3941a1545a268bd07737780dd3c35f2a39199e39f55f35b778e156a686ef'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 67, '01a2d32b-2f85-7069-a9c7-b304754e72be', 57, 'RANKING_ANSWERED', '2027-01-01 21:32:47.98678+00', '01a2d32b-2ecc-7003-b911-7ad4bf873992', '{"at":"2027-01-01T21:32:47.986780Z","body":{"agendaItemId":"01a2d32b-2fcb-707c-bb43-5e86a4387d7f","breakoutId":"01a2d32b-6562-70c7-8858-0cf0c9701079","delegationId":"01a2d32b-2f06-7017-b240-c3be9adece0d","rankingId":"01a2d32b-6962-70b4-b07d-9d7403e09758","topicIds":["01a2d32b-673c-709b-9556-7a0683f92115"]},"by":"01a2d32b-2ecc-7003-b911-7ad4bf873992","kind":"RANKING_ANSWERED","number":67,"omitted":0,"random":"6baa0c40bf73af83a9aa66f89ec642e7","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":57}', '\x80794feebe7fc7a5f92e456c791ccd8ca0f9207a5063f132a9b47f7c7c5f5294', '\x29a8c0d49bad61d77bf95fc95cf93304448ef89b5a7e6df8f0404bd93150ebae'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 49, '01a2d32b-2f85-7069-a9c7-b304754e72be', 37, 'VOTE_CAST', '2027-01-01 21:32:41.318854+00', '01a2d32b-2ecc-700f-ad82-2da8d41697bb', '{"at":"2027-01-01T21:32:41.318854Z","body":{"ballotId":"01a2d32b-4cf8-7051-98d8-9626b0a2d655","choice":"AGAINST","delegationId":"01a2d32b-2f06-701d-9ff5-f3087165f79f","source":"DEVICE","tally":{"abstain":0,"against":6,"for":3},"turnout":{"eligible":10,"present":10,"voted":9}},"by":"01a2d32b-2ecc-700f-ad82-2da8d41697bb","kind":"VOTE_CAST","number":49,"omitted":0,"random":"2f76c34838ab10a61c7b142a7ae39648","record":{"content":[],"vote_record":[{"at":"2027-01-01T21:32:41.314273Z","ballot_id":"01a2d32b-4cf8-7051-98d8-9626b0a2d655","choice":"AGAINST","delegate_id":"01a2d32b-2f68-7036-94b7-1c7edeba3fe1","delegation_id":"01a2d32b-2f06-701d-9ff5-f3087165f79f","number":1,"participation_id":"01a2d32b-2ecc-7010-ab59-3e877652d403","source":"DEVICE"}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":37}', '\x96eb3941a1545a268bd07737780dd3c35f2a39199e39f55f35b778e156a686ef', '\xcf861f3d8ba854ed9fc17c88fa42577e265772692bd8744416546f763db5cf38'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 50, '01a2d32b-2f85-7069-a9c7-b304754e72be', 38, 'VOTE_CAST', '2027-01-01 21:32:41.425707+00', '01a2d32b-2ecc-7011-a721-50ce6c702b64', '{"at":"2027-01-01T21:32:41.425707Z","body":{"ballotId":"01a2d32b-4cf8-7051-98d8-9626b0a2d655","choice":"AGAINST","delegationId":"01a2d32b-2f06-701e-887b-4e1e4824adc2","source":"DEVICE","tally":{"abstain":0,"against":7,"for":3},"turnout":{"eligible":10,"present":10,"voted":10}},"by":"01a2d32b-2ecc-7011-a721-50ce6c702b64","kind":"VOTE_CAST","number":50,"omitted":0,"random":"4de69546bbcb539ba41f1ad53563ba9f","record":{"content":[],"vote_record":[{"at":"2027-01-01T21:32:41.407858Z","ballot_id":"01a2d32b-4cf8-7051-98d8-9626b0a2d655","choice":"AGAINST","delegate_id":"01a2d32b-2f68-7037-9c7d-6fea65255ffa","delegation_id":"01a2d32b-2f06-701e-887b-4e1e4824adc2","number":1,"participation_id":"01a2d32b-2ecc-7012-93f9-d5250a848894","source":"DEVICE"}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":38}', '\xcf861f3d8ba854ed9fc17c88fa42577e265772692bd8744416546f763db5cf38', '\x6a7e5fd82c1de5cd474dcaae76ff3d8ac907d4dc1209c7f368338c4f295b89ce'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 51, '01a2d32b-2f85-7069-a9c7-b304754e72be', 39, 'BALLOT_CLOSED', '2027-01-01 21:32:41.626875+00', '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"at":"2027-01-01T21:32:41.626875Z","body":{"ballotId":"01a2d32b-4cf8-7051-98d8-9626b0a2d655","outcome":"NOT_ADOPTED","tally":{"abstain":0,"against":7,"for":3},"turnout":{"eligible":10,"present":10,"voted":10}},"by":"01a2d32b-2ecd-708f-b3f4-f58b4583f7d9","kind":"BALLOT_CLOSED","number":51,"omitted":0,"random":"5f6b4dd01b343609032629c42582526b","record":{"content":[{"after":"ee27878fb101bc6f66427e9f8e8a126f6c9f22cb98d5b9133e64379077dc9e0b","before":null,"id":"01a2d32b-4cf8-7051-98d8-9626b0a2d655","kind":"roll"},{"after":"fcb9335621cb6688bdc77c17bd4539bfcf30bfeab525333341ae797a31022f62","before":null,"id":"01a2d32b-4cf8-7051-98d8-9626b0a2d655","kind":"result"}],"decision":[{"abstentions":0,"ballot_id":"01a2d32b-4cf8-7051-98d8-9626b0a2d655","citation":"Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.","counting_version":2,"decided_at":"2027-01-01T21:32:41.568477Z","eligible":10,"explanation":"Not adopted: 3 for, 7 against, 0 abstentions, 0 of 10 entitled did not vote. More than 1/2 of the votes for and against: 3 of 10, 6 needed. 10 of 10 delegations were present; the quorum is 6.","majority":"SIMPLE","margin":-3,"members":10,"objections":0,"outcome":"NOT_ADOPTED","papers":null,"present_at_close":10,"present_at_open":10,"proof_hash":"378eea7ea2186a6d3eef5ec828ca01c4f554635fdd0f055d4f6b668a2d38b6e1","quorum":6,"quorum_base":10,"roll_hash":"08c7abfd497fd6ae212eb77ddfa72dc62d23e4f209fc0f27aac98091f29f951a","threshold":6,"votes_against":7,"votes_for":3}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":39}', '\x6a7e5fd82c1de5cd474dcaae76ff3d8ac907d4dc1209c7f368338c4f295b89ce', '\xe396342b95982cb8a18524438e2f1a21360e6b09e02a43ce6929d655951c2d10'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 52, '01a2d32b-2f85-7069-a9c7-b304754e72be', 40, 'DECISION_DECLARED', '2027-01-01 21:32:42.076433+00', '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"at":"2027-01-01T21:32:42.076433Z","body":{"ballotId":"01a2d32b-4cf8-7051-98d8-9626b0a2d655"},"by":"01a2d32b-2ecd-708f-b3f4-f58b4583f7d9","kind":"DECISION_DECLARED","number":52,"omitted":0,"random":"9bcd60aabee0cf3cfcf2bb812c969e29","record":{"content":[{"after":"b65655126ae9bd4e4a2b3c115c4c8eb6e9eabd6fadd740d533c77a58533694b5","before":"fcb9335621cb6688bdc77c17bd4539bfcf30bfeab525333341ae797a31022f62","id":"01a2d32b-4cf8-7051-98d8-9626b0a2d655","kind":"result"}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":40}', '\xe396342b95982cb8a18524438e2f1a21360e6b09e02a43ce6929d655951c2d10', '\x98c5c969815c7481d9389fe42426e4783a3ec000fe3b8de152410502858fcf18'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 54, '01a2d32b-2f85-7069-a9c7-b304754e72be', 44, 'BALLOT_CLOSED', '2027-01-01 21:32:45.263787+00', '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"at":"2027-01-01T21:32:45.263787Z","body":{"ballotId":"01a2d32b-5634-703f-b3b9-181618e6fc2e","outcome":"ADOPTED","papersHash":"271ded7d88221941fac4b37db68340ffd42f66abe0ad85329499c124c4426731","tally":{"abstain":0,"against":3,"for":7},"turnout":{"eligible":10,"present":10,"voted":10}},"by":"01a2d32b-2ecd-708f-b3f4-f58b4583f7d9","kind":"BALLOT_CLOSED","number":54,"omitted":2,"random":"5ce9ad21cc9eadbafd3578bbdb45384b","record":{"content":[{"after":"c0edb42812ea9677642da7286fa8d2f857b51bde3a25eb7a299351df1da7305a","before":null,"id":"01a2d32b-5634-703f-b3b9-181618e6fc2e","kind":"roll"},{"after":"535fa82c4a27a7c7379d926dfeb6a07cc6aaeb961ade69598ed0135cf5a26561","before":null,"id":"01a2d32b-5634-703f-b3b9-181618e6fc2e","kind":"result"}],"decision":[{"abstentions":0,"ballot_id":"01a2d32b-5634-703f-b3b9-181618e6fc2e","citation":"Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.","counting_version":2,"decided_at":"2027-01-01T21:32:45.169270Z","eligible":10,"explanation":"Adopted: 7 for, 3 against, 0 abstentions, 0 of 10 entitled did not vote. More than 1/2 of the votes for and against: 7 of 10, 6 needed. 10 of 10 delegations were present; the quorum is 6.","majority":"SIMPLE","margin":1,"members":10,"objections":0,"outcome":"ADOPTED","papers":10,"present_at_close":10,"present_at_open":10,"proof_hash":"0f498e74ec26ff21e5c31c635b5041c95337f52ad350fd49d7bd0814e5e74653","quorum":6,"quorum_base":10,"roll_hash":"7f6bffc73524e364c92a3f9213c2bc0ba397928a235c186197d6efa002d1bfea","threshold":6,"votes_against":3,"votes_for":7}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":44}', '\xde52013bfbf35178c4ddf52433116633f097e9668bb9285f5328db7fbf52a53f', '\x68bf0e51ed4771e8923ab9cca5818e6a37d7859028d0d1735ecc72d7e6634506'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 55, '01a2d32b-2f85-7069-a9c7-b304754e72be', 45, 'DECISION_DECLARED', '2027-01-01 21:32:45.667987+00', '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"at":"2027-01-01T21:32:45.667987Z","body":{"ballotId":"01a2d32b-5634-703f-b3b9-181618e6fc2e"},"by":"01a2d32b-2ecd-708f-b3f4-f58b4583f7d9","kind":"DECISION_DECLARED","number":55,"omitted":0,"random":"df695421e4ed7770868d9aec83dc9506","record":{"content":[{"after":"e4753b23202e785b0160ab611a58974178d9f1eecdde996a82008e2917e90519","before":"535fa82c4a27a7c7379d926dfeb6a07cc6aaeb961ade69598ed0135cf5a26561","id":"01a2d32b-5634-703f-b3b9-181618e6fc2e","kind":"result"}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":45}', '\x68bf0e51ed4771e8923ab9cca5818e6a37d7859028d0d1735ecc72d7e6634506', '\x112883245e1a398038307c54ba05af6c8e02da393b1433b96f1da285038bbb20'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 96, '01a2d32b-2f85-7069-a9c7-b304754e72be', 86, 'RECOMMENDATION_REVISED', '2027-01-01 21:32:53.505889+00', '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"at":"2027-01-01T21:32:53.505889Z","body":{"recommendationId":"01a2d32b-300a-70dc-8954-b3532b9b84d0","version":2},"by":"01a2d32b-2ecd-708f-b3f4-f58b4583f7d9","kind":"RECOMMENDATION_REVISED","number":96,"omitted":0,"random":"7c1e0fa5a6d8854de378b008d6baef66","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":86}', '\x38faf6ce521cdd5fb50877bac31596063952dcc80db36c37985e2899448d6c63', '\xb4c7510b7d5231ac100258a6dfd65d371c488306f1926397d81fca7ee553292e'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 56, '01a2d32b-2f85-7069-a9c7-b304754e72be', 46, 'AMENDMENT_PROPOSED', '2027-01-01 21:32:46.125021+00', '01a2d32b-2ecc-7001-96d5-75facbf53677', '{"at":"2027-01-01T21:32:46.125021Z","body":{"amendmentId":"01a2d32b-63bd-70fc-ae3a-f7a6bc3e37ff","recommendationId":"01a2d32b-3002-70b3-b55c-de8b7c0b9f72"},"by":"01a2d32b-2ecc-7001-96d5-75facbf53677","kind":"AMENDMENT_PROPOSED","number":56,"omitted":0,"random":"6c3759b30ffcade85b9ddd0a48de209b","record":{"amendment":[{"id":"01a2d32b-63bd-70fc-ae3a-f7a6bc3e37ff","kind":"REPLACE","number":1,"paragraph_id":"c7a54f67-8e1e-4bd0-a5c0-a42421676547","parent_id":null,"proposed_at":"2027-01-01T21:32:45.851228Z","proposed_by_id":"01a2d32b-2f06-7016-9d2f-599a5b04caae","recommendation_id":"01a2d32b-3002-70b3-b55c-de8b7c0b9f72","round_table_id":"01a2d32b-2f85-7069-a9c7-b304754e72be","submitted_by_id":"01a2d32b-2ecc-7002-abc1-6639ca88f05a","text_hash":"346013b11f071f566429b8317d6d35792df08d96ec0b32cddc3b7e3d42b24935"}],"content":[{"after":"c991762e7b1bc291ac226005e484221a87cb3e2c1b3561a9d1a087ac3e199a6a","before":null,"id":"01a2d32b-63bd-70fc-ae3a-f7a6bc3e37ff","kind":"amendment"}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":46}', '\x112883245e1a398038307c54ba05af6c8e02da393b1433b96f1da285038bbb20', '\x8657049f1ea4471650aa80b477435dda48ec013ecbd64859fda65201bb72848a'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 57, '01a2d32b-2f85-7069-a9c7-b304754e72be', 47, 'BREAKOUT_OPENED', '2027-01-01 21:32:46.335701+00', '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"at":"2027-01-01T21:32:46.335701Z","body":{"agendaItemId":"01a2d32b-2fcb-707c-bb43-5e86a4387d7f","breakoutId":"01a2d32b-6562-70c7-8858-0cf0c9701079","hidesNames":false,"locale":"EN","question":{"hash":"627b602a35c4a3daff6f3b6614f6f50e78ad75535008f4cf7cd0b79e5f87d631","salt":"77e01d66f2a14534b3b76a86baf8e5ea"}},"by":"01a2d32b-2ecd-708f-b3f4-f58b4583f7d9","kind":"BREAKOUT_OPENED","number":57,"omitted":0,"random":"2dfa416ddcdd624f9369b26cd3ab453b","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":47}', '\x8657049f1ea4471650aa80b477435dda48ec013ecbd64859fda65201bb72848a', '\x64b90891f981924bf9153452d23452566870251568cf32da4db3ad88716213b1'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 58, '01a2d32b-2f85-7069-a9c7-b304754e72be', 48, 'IDEA_POSTED', '2027-01-01 21:32:46.476221+00', '01a2d32b-2ec8-70c1-b11f-c32dbc620fa4', '{"at":"2027-01-01T21:32:46.476221Z","body":{"agendaItemId":"01a2d32b-2fcb-707c-bb43-5e86a4387d7f","breakoutId":"01a2d32b-6562-70c7-8858-0cf0c9701079","ideaId":"01a2d32b-65cc-7000-8660-e1cfa32cb388"},"by":"01a2d32b-2ec8-70c1-b11f-c32dbc620fa4","kind":"IDEA_POSTED","number":58,"omitted":0,"random":"31578b221b09359825716ed35e9bb3a9","record":{"content":[],"idea":[{"breakout_id":"01a2d32b-6562-70c7-8858-0cf0c9701079","delegation_id":"01a2d32b-2f06-7015-81f9-acf135d76b5c","id":"01a2d32b-65cc-7000-8660-e1cfa32cb388","is_entered_by_staff":false,"posted_at":"2027-01-01T21:32:46.391613Z"}],"idea_wording":[{"author_id":"01a2d32b-2ecc-7000-b0b6-b8d9cc6f7244","body":{"hash":"9d9397d5836ade637b45d9beb123d9a85672e297bba81c7d894182b49c0eb0fd","salt":"a9ed186c2b4a3d55786a474025848a2c"},"id":"01a2d32b-65ff-709f-8eca-9e3be44ab4e2","idea_id":"01a2d32b-65cc-7000-8660-e1cfa32cb388","kind":"CHALLENGE","locale":"EN","number":1,"written_at":"2027-01-01T21:32:46.391613Z"}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":48}', '\x64b90891f981924bf9153452d23452566870251568cf32da4db3ad88716213b1', '\x69af8d7b00318073800afdbb5d6a2beb97d17a3bd8a675392858a23650ad07d5'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 59, '01a2d32b-2f85-7069-a9c7-b304754e72be', 49, 'IDEA_SUPPORT_CHANGED', '2027-01-01 21:32:46.683266+00', NULL, '{"at":"2027-01-01T21:32:46.683266Z","body":{"agendaItemId":"01a2d32b-2fcb-707c-bb43-5e86a4387d7f","breakoutId":"01a2d32b-6562-70c7-8858-0cf0c9701079","changes":[{"delegationId":"01a2d32b-2f06-7017-b240-c3be9adece0d","ideaId":"01a2d32b-65cc-7000-8660-e1cfa32cb388","isSupported":true}]},"by":null,"kind":"IDEA_SUPPORT_CHANGED","number":59,"omitted":0,"random":"2048162855e7590571202764caf3d806","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":49}', '\x69af8d7b00318073800afdbb5d6a2beb97d17a3bd8a675392858a23650ad07d5', '\x914c17a441eb503a91313a7fb482b51385c747bdb59c75cf6da300c9e581d0af'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 60, '01a2d32b-2f85-7069-a9c7-b304754e72be', 50, 'IDEA_TOPIC_CREATED', '2027-01-01 21:32:46.814977+00', '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"at":"2027-01-01T21:32:46.814977Z","body":{"agendaItemId":"01a2d32b-2fcb-707c-bb43-5e86a4387d7f","breakoutId":"01a2d32b-6562-70c7-8858-0cf0c9701079","ideaIds":["01a2d32b-65cc-7000-8660-e1cfa32cb388"],"locale":"EN","title":{"hash":"04296bdd9803cc0c3e53996b89632e538dc527a66c6c52314a9e41b778ad5e49","salt":"bc774c1c4ba33a54f151af053a68cd30"},"topicId":"01a2d32b-673c-709b-9556-7a0683f92115"},"by":"01a2d32b-2ecd-708f-b3f4-f58b4583f7d9","kind":"IDEA_TOPIC_CREATED","number":60,"omitted":0,"random":"8f779881ee425d3fe8c81834e8f3bc9b","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":50}', '\x914c17a441eb503a91313a7fb482b51385c747bdb59c75cf6da300c9e581d0af', '\x5b298b690764b8db7f9953438ba03c19433d050df309fcf1e15080b516d56cf8'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 61, '01a2d32b-2f85-7069-a9c7-b304754e72be', 51, 'IDEA_POSTED', '2027-01-01 21:32:46.951541+00', '01a2d32b-2ecc-7001-96d5-75facbf53677', '{"at":"2027-01-01T21:32:46.951541Z","body":{"agendaItemId":"01a2d32b-2fcb-707c-bb43-5e86a4387d7f","breakoutId":"01a2d32b-6562-70c7-8858-0cf0c9701079","ideaId":"01a2d32b-67c1-70a0-b02e-bdf1bedc0841"},"by":"01a2d32b-2ecc-7001-96d5-75facbf53677","kind":"IDEA_POSTED","number":61,"omitted":0,"random":"9be2224b23178acde9822c3fcfe1090b","record":{"content":[],"idea":[{"breakout_id":"01a2d32b-6562-70c7-8858-0cf0c9701079","delegation_id":"01a2d32b-2f06-7016-9d2f-599a5b04caae","id":"01a2d32b-67c1-70a0-b02e-bdf1bedc0841","is_entered_by_staff":false,"posted_at":"2027-01-01T21:32:46.876974Z"}],"idea_wording":[{"author_id":"01a2d32b-2ecc-7002-abc1-6639ca88f05a","body":{"hash":"22db37205d16ef67f3981f84b988400fa0cdcb2008ad198f0775417bd7f238bf","salt":"fc0bf36081e2ce74050a34f1a1c9ee1e"},"id":"01a2d32b-67d6-70de-80ea-4bbdc2282478","idea_id":"01a2d32b-67c1-70a0-b02e-bdf1bedc0841","kind":"CHALLENGE","locale":"EN","number":1,"written_at":"2027-01-01T21:32:46.876974Z"}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":51}', '\x5b298b690764b8db7f9953438ba03c19433d050df309fcf1e15080b516d56cf8', '\x237f47146af823e99d833e146c55824520c6b83c869772c2de27b5d45a5a98c1'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 62, '01a2d32b-2f85-7069-a9c7-b304754e72be', 52, 'IDEA_SUPPORT_CHANGED', '2027-01-01 21:32:47.131285+00', NULL, '{"at":"2027-01-01T21:32:47.131285Z","body":{"agendaItemId":"01a2d32b-2fcb-707c-bb43-5e86a4387d7f","breakoutId":"01a2d32b-6562-70c7-8858-0cf0c9701079","changes":[{"delegationId":"01a2d32b-2f06-7017-b240-c3be9adece0d","ideaId":"01a2d32b-67c1-70a0-b02e-bdf1bedc0841","isSupported":true}]},"by":null,"kind":"IDEA_SUPPORT_CHANGED","number":62,"omitted":0,"random":"d96de4767e344578d8e4eb6a818a0984","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":52}', '\x237f47146af823e99d833e146c55824520c6b83c869772c2de27b5d45a5a98c1', '\x3719dc99417792734a6dd81bd7ee12a8f8bb55dd7eed957282045ff72ea145a7'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 74, '01a2d32b-2f85-7069-a9c7-b304754e72be', 64, 'RANKING_ANSWERED', '2027-01-01 21:32:49.777027+00', '01a2d32b-2ecc-7011-a721-50ce6c702b64', '{"at":"2027-01-01T21:32:49.777027Z","body":{"agendaItemId":"01a2d32b-2fcb-707c-bb43-5e86a4387d7f","breakoutId":"01a2d32b-6562-70c7-8858-0cf0c9701079","delegationId":"01a2d32b-2f06-701e-887b-4e1e4824adc2","rankingId":"01a2d32b-6962-70b4-b07d-9d7403e09758","topicIds":["01a2d32b-68e3-7034-be75-7611275f0bd5"]},"by":"01a2d32b-2ecc-7011-a721-50ce6c702b64","kind":"RANKING_ANSWERED","number":74,"omitted":0,"random":"ab7d2b97a1a98a89e78c0ac5bd1f96f2","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":64}', '\xe7277ba13a0c0d18cc9ff679d9b146e9ddfa8a027a175c8a131792e531ae9c46', '\x27edd03b46445e2a58e73acb39f09878021188b34830a260198c6f72247ed69f'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 68, '01a2d32b-2f85-7069-a9c7-b304754e72be', 58, 'RANKING_ANSWERED', '2027-01-01 21:32:48.144405+00', '01a2d32b-2ecc-7005-9ddc-287b821d6071', '{"at":"2027-01-01T21:32:48.144405Z","body":{"agendaItemId":"01a2d32b-2fcb-707c-bb43-5e86a4387d7f","breakoutId":"01a2d32b-6562-70c7-8858-0cf0c9701079","delegationId":"01a2d32b-2f06-7018-ac4d-5b74df1b950b","rankingId":"01a2d32b-6962-70b4-b07d-9d7403e09758","topicIds":["01a2d32b-673c-709b-9556-7a0683f92115"]},"by":"01a2d32b-2ecc-7005-9ddc-287b821d6071","kind":"RANKING_ANSWERED","number":68,"omitted":0,"random":"f1f1d86af65eb060512b09f5c20e5720","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":58}', '\x29a8c0d49bad61d77bf95fc95cf93304448ef89b5a7e6df8f0404bd93150ebae', '\xe48fefbc148af4a3d1a671516a6ee6d8c8ac10095afbb1c289b889c9e8173110'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 69, '01a2d32b-2f85-7069-a9c7-b304754e72be', 59, 'RANKING_ANSWERED', '2027-01-01 21:32:48.294428+00', '01a2d32b-2ecc-7007-82b2-c363b6d61921', '{"at":"2027-01-01T21:32:48.294428Z","body":{"agendaItemId":"01a2d32b-2fcb-707c-bb43-5e86a4387d7f","breakoutId":"01a2d32b-6562-70c7-8858-0cf0c9701079","delegationId":"01a2d32b-2f06-7019-9a7a-ed4104646784","rankingId":"01a2d32b-6962-70b4-b07d-9d7403e09758","topicIds":["01a2d32b-673c-709b-9556-7a0683f92115"]},"by":"01a2d32b-2ecc-7007-82b2-c363b6d61921","kind":"RANKING_ANSWERED","number":69,"omitted":0,"random":"3462f55c8f26d1a02cbc6ddc1b6047da","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":59}', '\xe48fefbc148af4a3d1a671516a6ee6d8c8ac10095afbb1c289b889c9e8173110', '\xd170a51a69a8f9d2ecc86acc6ca0daa89074e75615d3bffc7a2c7355490efe41'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 101, '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 14, 'CONCLUSIONS_ARRANGED', '2027-01-01 21:32:53.793252+00', '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"at":"2027-01-01T21:32:53.793252Z","body":{"version":1},"by":"01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7","kind":"CONCLUSIONS_ARRANGED","number":101,"omitted":0,"random":"906b68e4a24d17b464f81501b0621f9d","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topicNumber":14}', '\x323fbf2d9713213088b0e8c2255c10d101d30151451907df0eae1ac45c74209d', '\x7f582415e84c5b1fc18eb521980bf6d07ad8232bccc4f06be1cdb593ddf340db'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 102, '01a2d32b-2f85-7069-a9c7-b304754e72be', 90, 'CONCLUSIONS_PUBLISHED', '2027-01-01 21:32:54.008788+00', '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"at":"2027-01-01T21:32:54.008788Z","body":{"conferenceId":"01a2d32b-2df8-706d-baac-79e7b05a9fa9"},"by":"01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7","kind":"CONCLUSIONS_PUBLISHED","number":102,"omitted":0,"random":"7f542fd99f214352da9ccc80beed8092","record":{"conclusions":[{"conference_id":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","hash":"6b6f9e37669816a5557d2bbbdd434441fe611ccc2c6573ec530224ae4e3ada46","published_at":"2027-01-01T21:32:53.953333Z","published_by_id":"01a2d32b-2ecd-708e-a447-587398392720","version":1}],"content":[{"after":"4b1dda5bcde98d8284f6cf2b6599aeb10692089b9881178f1556da8f924a6ba4","before":null,"id":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","kind":"conclusions"}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":90}', '\x7f582415e84c5b1fc18eb521980bf6d07ad8232bccc4f06be1cdb593ddf340db', '\x7d3d46221d9e536ac197b88a1eeeffbd91e1f5ddcdbb690eb9f8d2473f0d9993'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 103, '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 15, 'CONFERENCE_CHANGED', '2027-01-01 21:32:54.293979+00', '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"at":"2027-01-01T21:32:54.293979Z","body":{"conferenceId":"01a2d32b-2df8-706d-baac-79e7b05a9fa9"},"by":"01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7","kind":"CONFERENCE_CHANGED","number":103,"omitted":0,"random":"5105836b63eb3759715765e06428a95c","record":{"content":[{"after":"0edb2c9d7ff9fdbcf1dd9178b22a0216c09058b546ba2208f97f4a42336b7510","before":"cc7ad9ddb6ff90c358d456562f18ff3d927b3bf91476b50fbb0af13e7b626f17","id":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","kind":"conference"}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topicNumber":15}', '\x7d3d46221d9e536ac197b88a1eeeffbd91e1f5ddcdbb690eb9f8d2473f0d9993', '\x52e4dd77a09093363d023297b47eb7b0181f9af3e72fcb6512395f5444659e42'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 104, '01a2d32b-2f85-7069-a9c7-b304754e72be', 91, 'CONFERENCE_CHANGED', '2027-01-01 21:32:54.294035+00', '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"at":"2027-01-01T21:32:54.294035Z","body":{"conferenceId":"01a2d32b-2df8-706d-baac-79e7b05a9fa9"},"by":"01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7","kind":"CONFERENCE_CHANGED","number":104,"omitted":0,"random":"f7f8bfa0d8d0bd7b9c1b7da02cbc9b1f","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":91}', '\x52e4dd77a09093363d023297b47eb7b0181f9af3e72fcb6512395f5444659e42', '\x56f5e631df306b05382f64149a824e1d930ecb12ceda3dd338cc1ab59228ae5f'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 110, '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 20, 'DELEGATIONS_ADDED', '2027-01-01 21:32:56.121446+00', '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"at":"2027-01-01T21:32:56.121446Z","body":{"conferenceId":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","delegationIds":["01a2d32b-8a58-7049-85cd-7d1570258356"]},"by":"01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7","kind":"DELEGATIONS_ADDED","number":110,"omitted":0,"random":"f81ec53dfa426fd44b1df8dc539bcaa3","record":{"content":[{"after":"c295673fc5fcdba92dca3419cb22cca9cd0b025f5de209cdb7e77ad359bf763d","before":null,"id":"01a2d32b-8a58-7049-85cd-7d1570258356","kind":"delegation"},{"after":"aa21d33336226ad33bbe90b425dfb55ce12b89c222dad44914fd62c49c35395b","before":null,"id":"01a2d32b-8a58-7049-85cd-7d1570258356","kind":"membership"},{"after":"9c62eacc8aa2bec49d2eafd4e69534079da742acfd164cbb724cd9038539b2a8","before":"2de7662bd3e953421360824e562356417ca20312955ba7376984df03deb6fadd","id":"01a2d32b-2f85-7069-a9c7-b304754e72be","kind":"seats"}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topicNumber":20}', '\x1fbfec6a5084e0547b999697cf6e1c1c55b7fbb6d42592c02337ff36114a3479', '\xb76fe218e5b10b63694c79fdc06e741c7c94dc007d5af69b026dc1009da8c6e9'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 111, '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 21, 'JOIN_REQUEST_ADMITTED', '2027-01-01 21:32:56.121503+00', '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"at":"2027-01-01T21:32:56.121503Z","body":{"accountId":"01a2d32b-8b64-70f8-8b16-06a3210738f6","delegationId":"01a2d32b-8a58-7049-85cd-7d1570258356"},"by":"01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7","kind":"JOIN_REQUEST_ADMITTED","number":111,"omitted":0,"random":"d44e24f65d78318324a9e3f6ed6e1699","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topicNumber":21}', '\xb76fe218e5b10b63694c79fdc06e741c7c94dc007d5af69b026dc1009da8c6e9', '\x3171f86e9a6b7610130012b69a1286f0808f4c837f7688437f0888ff04ad3a02'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 112, '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 22, 'DELEGATE_ADDED', '2027-01-01 21:32:56.121514+00', '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"at":"2027-01-01T21:32:56.121514Z","body":{"delegateId":"01a2d32b-8b80-702e-960c-ccaa339643bc","delegationId":"01a2d32b-8a58-7049-85cd-7d1570258356"},"by":"01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7","kind":"DELEGATE_ADDED","number":112,"omitted":0,"random":"340d19de18e1329d1a114d8cd047572a","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topicNumber":22}', '\x3171f86e9a6b7610130012b69a1286f0808f4c837f7688437f0888ff04ad3a02', '\x7a191664cfd76935cca2eb883bd1d3a2b5d47cad9ee051ab77b4c6b42d8c9af1'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 113, '01a2d32b-2f85-7069-a9c7-b304754e72be', 93, 'SEATS_CHANGED', '2027-01-01 21:32:56.12153+00', '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"at":"2027-01-01T21:32:56.121530Z","body":{"quorum":{"base":11,"basis":"MEMBERS","present":10,"required":6},"seatedIds":["01a2d32b-8a58-7049-85cd-7d1570258356"],"unseatedIds":[]},"by":"01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7","kind":"SEATS_CHANGED","number":113,"omitted":0,"random":"ab118e24862790be88ecfaa490aed06e","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":93}', '\x7a191664cfd76935cca2eb883bd1d3a2b5d47cad9ee051ab77b4c6b42d8c9af1', '\xe55c0e8e6c970ae6f6cf14ed1b18125e1290614df1f68c605ff1980fc231e341'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 114, '01a2d32b-2f85-7069-a9c7-b304754e72be', 94, 'DELEGATIONS_ADDED', '2027-01-01 21:32:56.121553+00', '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"at":"2027-01-01T21:32:56.121553Z","body":{"conferenceId":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","delegationIds":["01a2d32b-8a58-7049-85cd-7d1570258356"]},"by":"01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7","kind":"DELEGATIONS_ADDED","number":114,"omitted":0,"random":"a12962ffc965832f09df51144c62ed5d","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":94}', '\xe55c0e8e6c970ae6f6cf14ed1b18125e1290614df1f68c605ff1980fc231e341', '\x97f0f976b7882f05009de1350a101461696e5378016ac774772ea828f60996a5'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 70, '01a2d32b-2f85-7069-a9c7-b304754e72be', 60, 'RANKING_ANSWERED', '2027-01-01 21:32:48.515952+00', '01a2d32b-2ecc-7009-99d1-e4e543216358', '{"at":"2027-01-01T21:32:48.515952Z","body":{"agendaItemId":"01a2d32b-2fcb-707c-bb43-5e86a4387d7f","breakoutId":"01a2d32b-6562-70c7-8858-0cf0c9701079","delegationId":"01a2d32b-2f06-701a-b613-1ce29c065d00","rankingId":"01a2d32b-6962-70b4-b07d-9d7403e09758","topicIds":["01a2d32b-673c-709b-9556-7a0683f92115"]},"by":"01a2d32b-2ecc-7009-99d1-e4e543216358","kind":"RANKING_ANSWERED","number":70,"omitted":0,"random":"05bbae8018e39dd683249341da528cfd","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":60}', '\xd170a51a69a8f9d2ecc86acc6ca0daa89074e75615d3bffc7a2c7355490efe41', '\xb2a1a360f7f5a0a577be2e7932573a2b5b701ad3a5e455af36c1033f33945113'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 71, '01a2d32b-2f85-7069-a9c7-b304754e72be', 61, 'RANKING_ANSWERED', '2027-01-01 21:32:48.889512+00', '01a2d32b-2ecc-700b-9ab3-4f015843dfca', '{"at":"2027-01-01T21:32:48.889512Z","body":{"agendaItemId":"01a2d32b-2fcb-707c-bb43-5e86a4387d7f","breakoutId":"01a2d32b-6562-70c7-8858-0cf0c9701079","delegationId":"01a2d32b-2f06-701b-b367-fdef608b7f45","rankingId":"01a2d32b-6962-70b4-b07d-9d7403e09758","topicIds":["01a2d32b-673c-709b-9556-7a0683f92115"]},"by":"01a2d32b-2ecc-700b-9ab3-4f015843dfca","kind":"RANKING_ANSWERED","number":71,"omitted":0,"random":"5780e5bc300d2b501f10c00b5a4de49f","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":61}', '\xb2a1a360f7f5a0a577be2e7932573a2b5b701ad3a5e455af36c1033f33945113', '\x035963198401b9649cf104681b2847c2423a85c23e3407fda6bc91d8dc25557b'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 72, '01a2d32b-2f85-7069-a9c7-b304754e72be', 62, 'RANKING_ANSWERED', '2027-01-01 21:32:49.181741+00', '01a2d32b-2ecc-700d-bf29-6691a9042da0', '{"at":"2027-01-01T21:32:49.181741Z","body":{"agendaItemId":"01a2d32b-2fcb-707c-bb43-5e86a4387d7f","breakoutId":"01a2d32b-6562-70c7-8858-0cf0c9701079","delegationId":"01a2d32b-2f06-701c-b909-7f218b6e7498","rankingId":"01a2d32b-6962-70b4-b07d-9d7403e09758","topicIds":["01a2d32b-68e3-7034-be75-7611275f0bd5"]},"by":"01a2d32b-2ecc-700d-bf29-6691a9042da0","kind":"RANKING_ANSWERED","number":72,"omitted":0,"random":"1234235d0e22a99c0117d6b1ad0207d3","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":62}', '\x035963198401b9649cf104681b2847c2423a85c23e3407fda6bc91d8dc25557b', '\xe091599430e1d1a6dc9714362f87a8f4c817a3ae72203840bac7e19f1c70815a'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 73, '01a2d32b-2f85-7069-a9c7-b304754e72be', 63, 'RANKING_ANSWERED', '2027-01-01 21:32:49.520872+00', '01a2d32b-2ecc-700f-ad82-2da8d41697bb', '{"at":"2027-01-01T21:32:49.520872Z","body":{"agendaItemId":"01a2d32b-2fcb-707c-bb43-5e86a4387d7f","breakoutId":"01a2d32b-6562-70c7-8858-0cf0c9701079","delegationId":"01a2d32b-2f06-701d-9ff5-f3087165f79f","rankingId":"01a2d32b-6962-70b4-b07d-9d7403e09758","topicIds":["01a2d32b-68e3-7034-be75-7611275f0bd5"]},"by":"01a2d32b-2ecc-700f-ad82-2da8d41697bb","kind":"RANKING_ANSWERED","number":73,"omitted":0,"random":"56d09b0141dd8bd8f5ba7f11971e7b22","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":63}', '\xe091599430e1d1a6dc9714362f87a8f4c817a3ae72203840bac7e19f1c70815a', '\xe7277ba13a0c0d18cc9ff679d9b146e9ddfa8a027a175c8a131792e531ae9c46'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 79, '01a2d32b-2f85-7069-a9c7-b304754e72be', 69, 'MOTION_VOTE_RECORDED', '2027-01-01 21:32:50.688178+00', '01a2d32b-2ec8-70c1-b11f-c32dbc620fa4', '{"at":"2027-01-01T21:32:50.688178Z","body":{"ballotEventKind":"VOTE_CAST","ballotId":"01a2d32b-751b-70c6-a29d-c88f7d7db9da","choice":"FOR","delegationId":"01a2d32b-2f06-7015-81f9-acf135d76b5c","motionId":"01a2d32b-758b-703c-8216-e5fb7b40d364","source":"DEVICE","tally":{"abstain":0,"against":0,"for":1},"turnout":{"eligible":10,"present":10,"voted":1}},"by":"01a2d32b-2ec8-70c1-b11f-c32dbc620fa4","kind":"MOTION_VOTE_RECORDED","number":79,"omitted":0,"random":"8de50c2e746c11611b2547c1ce1a62c8","record":{"content":[],"vote_record":[{"at":"2027-01-01T21:32:50.669564Z","ballot_id":"01a2d32b-751b-70c6-a29d-c88f7d7db9da","choice":"FOR","delegate_id":"01a2d32b-2f68-702e-979e-d49c28130ce0","delegation_id":"01a2d32b-2f06-7015-81f9-acf135d76b5c","number":1,"participation_id":"01a2d32b-2ecc-7000-b0b6-b8d9cc6f7244","source":"DEVICE"}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":69}', '\xcc194c86abc0935eb11dfb1cebb219ec62af9bf117a1a72f067cf84c6c5f35e1', '\xdca7c4a63955145b28a8e67127bf08642766f5c14fceefdf016d0457763bf118'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 80, '01a2d32b-2f85-7069-a9c7-b304754e72be', 70, 'MOTION_VOTE_RECORDED', '2027-01-01 21:32:50.808316+00', '01a2d32b-2ecc-7001-96d5-75facbf53677', '{"at":"2027-01-01T21:32:50.808316Z","body":{"ballotEventKind":"VOTE_CAST","ballotId":"01a2d32b-751b-70c6-a29d-c88f7d7db9da","choice":"FOR","delegationId":"01a2d32b-2f06-7016-9d2f-599a5b04caae","motionId":"01a2d32b-758b-703c-8216-e5fb7b40d364","source":"DEVICE","tally":{"abstain":0,"against":0,"for":2},"turnout":{"eligible":10,"present":10,"voted":2}},"by":"01a2d32b-2ecc-7001-96d5-75facbf53677","kind":"MOTION_VOTE_RECORDED","number":80,"omitted":0,"random":"c7ec130eca663d3be5f25510dfe21ded","record":{"content":[],"vote_record":[{"at":"2027-01-01T21:32:50.806258Z","ballot_id":"01a2d32b-751b-70c6-a29d-c88f7d7db9da","choice":"FOR","delegate_id":"01a2d32b-2f68-702f-a8e5-21084bb99036","delegation_id":"01a2d32b-2f06-7016-9d2f-599a5b04caae","number":1,"participation_id":"01a2d32b-2ecc-7002-abc1-6639ca88f05a","source":"DEVICE"}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":70}', '\xdca7c4a63955145b28a8e67127bf08642766f5c14fceefdf016d0457763bf118', '\xe4cb10104536dcdbb2959847c80aa92ddbfed5a66dbedcfc108a08ae75c89e2e'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 81, '01a2d32b-2f85-7069-a9c7-b304754e72be', 71, 'MOTION_VOTE_RECORDED', '2027-01-01 21:32:50.934458+00', '01a2d32b-2ecc-7003-b911-7ad4bf873992', '{"at":"2027-01-01T21:32:50.934458Z","body":{"ballotEventKind":"VOTE_CAST","ballotId":"01a2d32b-751b-70c6-a29d-c88f7d7db9da","choice":"AGAINST","delegationId":"01a2d32b-2f06-7017-b240-c3be9adece0d","motionId":"01a2d32b-758b-703c-8216-e5fb7b40d364","source":"DEVICE","tally":{"abstain":0,"against":1,"for":2},"turnout":{"eligible":10,"present":10,"voted":3}},"by":"01a2d32b-2ecc-7003-b911-7ad4bf873992","kind":"MOTION_VOTE_RECORDED","number":81,"omitted":0,"random":"1236a9cd3d413a0595e2c061fcf54729","record":{"content":[],"vote_record":[{"at":"2027-01-01T21:32:50.930441Z","ballot_id":"01a2d32b-751b-70c6-a29d-c88f7d7db9da","choice":"AGAINST","delegate_id":"01a2d32b-2f68-7030-b19b-c63d8e0f4b54","delegation_id":"01a2d32b-2f06-7017-b240-c3be9adece0d","number":1,"participation_id":"01a2d32b-2ecc-7004-8e58-d9800cedd214","source":"DEVICE"}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":71}', '\xe4cb10104536dcdbb2959847c80aa92ddbfed5a66dbedcfc108a08ae75c89e2e', '\xae90c217862c4f68adcaa0bc26f4e7001e8f744f9549cd5054a68bef8c390060'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 82, '01a2d32b-2f85-7069-a9c7-b304754e72be', 72, 'MOTION_VOTE_RECORDED', '2027-01-01 21:32:51.012432+00', '01a2d32b-2ecc-7005-9ddc-287b821d6071', '{"at":"2027-01-01T21:32:51.012432Z","body":{"ballotEventKind":"VOTE_CAST","ballotId":"01a2d32b-751b-70c6-a29d-c88f7d7db9da","choice":"AGAINST","delegationId":"01a2d32b-2f06-7018-ac4d-5b74df1b950b","motionId":"01a2d32b-758b-703c-8216-e5fb7b40d364","source":"DEVICE","tally":{"abstain":0,"against":2,"for":2},"turnout":{"eligible":10,"present":10,"voted":4}},"by":"01a2d32b-2ecc-7005-9ddc-287b821d6071","kind":"MOTION_VOTE_RECORDED","number":82,"omitted":0,"random":"214fb87e062d4a1b3e50f7f6126195cb","record":{"content":[],"vote_record":[{"at":"2027-01-01T21:32:51.006103Z","ballot_id":"01a2d32b-751b-70c6-a29d-c88f7d7db9da","choice":"AGAINST","delegate_id":"01a2d32b-2f68-7031-9448-39152b9e0820","delegation_id":"01a2d32b-2f06-7018-ac4d-5b74df1b950b","number":1,"participation_id":"01a2d32b-2ecc-7006-b4cd-60f26c4a5f87","source":"DEVICE"}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":72}', '\xae90c217862c4f68adcaa0bc26f4e7001e8f744f9549cd5054a68bef8c390060', '\x668b847f1737a12a1462f6ba425ec8ea68f54e9e69c9a7054a51380521d43cb5'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 75, '01a2d32b-2f85-7069-a9c7-b304754e72be', 65, 'RANKING_CLOSED', '2027-01-01 21:32:50.141234+00', '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"at":"2027-01-01T21:32:50.141234Z","body":{"agendaItemId":"01a2d32b-2fcb-707c-bb43-5e86a4387d7f","breakoutId":"01a2d32b-6562-70c7-8858-0cf0c9701079","rankingId":"01a2d32b-6962-70b4-b07d-9d7403e09758","result":[{"count":7,"rank":1,"topicId":"01a2d32b-673c-709b-9556-7a0683f92115"},{"count":3,"rank":2,"topicId":"01a2d32b-68e3-7034-be75-7611275f0bd5"}]},"by":"01a2d32b-2ecd-708f-b3f4-f58b4583f7d9","kind":"RANKING_CLOSED","number":75,"omitted":0,"random":"df6ecd2fdb5300018cf5151cedfc0215","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":65}', '\x27edd03b46445e2a58e73acb39f09878021188b34830a260198c6f72247ed69f', '\x4f3289a05a615535d89f160010db488ae7174628ae92b6579a15dcaf8afef407'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 76, '01a2d32b-2f85-7069-a9c7-b304754e72be', 66, 'BREAKOUT_CLOSED', '2027-01-01 21:32:50.257073+00', '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"at":"2027-01-01T21:32:50.257073Z","body":{"agendaItemId":"01a2d32b-2fcb-707c-bb43-5e86a4387d7f","breakoutId":"01a2d32b-6562-70c7-8858-0cf0c9701079"},"by":"01a2d32b-2ecd-708f-b3f4-f58b4583f7d9","kind":"BREAKOUT_CLOSED","number":76,"omitted":0,"random":"e144278f716f5ad2905ad553a4c1e2f1","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":66}', '\x4f3289a05a615535d89f160010db488ae7174628ae92b6579a15dcaf8afef407', '\x210a81f61e9bdc1a6be5cdc27eadfff7cc16836a966c1da3f0429dec5c788d34'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 77, '01a2d32b-2f85-7069-a9c7-b304754e72be', 67, 'MOTION_OPENED', '2027-01-01 21:32:50.532244+00', '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"at":"2027-01-01T21:32:50.532244Z","body":{"ballotEventKind":"BALLOT_OPENED","ballotId":"01a2d32b-751b-70c6-a29d-c88f7d7db9da","motionId":"01a2d32b-758b-703c-8216-e5fb7b40d364","turnout":{"eligible":10,"present":10,"voted":0}},"by":"01a2d32b-2ecd-708f-b3f4-f58b4583f7d9","kind":"MOTION_OPENED","number":77,"omitted":0,"random":"3d8b25cce836500689ef892f9232c0c6","record":{"ballot":[{"amendment_id":null,"id":"01a2d32b-751b-70c6-a29d-c88f7d7db9da","majority":"SIMPLE","majority_name":null,"members":10,"mode":"RECORDED","opened_at":"2027-01-01T21:32:50.462160Z","opened_by_id":"01a2d32b-2ecd-7090-951b-d048c23061dc","present_at_open":10,"previous_round_id":null,"question":"Shall no action be taken on RIVERS/1/PL/R.5, “Fish ladders”?","quorum_base":10,"recommendation_id":"01a2d32b-300a-70dc-8954-b3532b9b84d0","round":1,"round_table_id":"01a2d32b-2f85-7069-a9c7-b304754e72be","rule_set_id":"01a2d32b-2e64-7055-8b0c-de08cd8e6a80","subject_hash":"6b75dfa1dee276e7979735d744e0d15f4273c24de66f7f25e34ef76052cfdccc","supersedes_id":null,"version_hash":"3d65130f0275b1f3cf74264a3dd43efd6f715be35574708597745bc99042447a","version_number":1}],"content":[{"after":"171c9e3bec2beb44b21cca451f02e0a186019135432854799d03ade279ab76ac","before":null,"id":"01a2d32b-751b-70c6-a29d-c88f7d7db9da","kind":"question"}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":67}', '\x210a81f61e9bdc1a6be5cdc27eadfff7cc16836a966c1da3f0429dec5c788d34', '\xae2893ccebdf0a204d0bf4cc0362668c6f486760ba5785583fb5f3d0251f4518'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 78, '01a2d32b-2f85-7069-a9c7-b304754e72be', 68, 'RECOMMENDATION_STATE_CHANGED', '2027-01-01 21:32:50.532272+00', '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"at":"2027-01-01T21:32:50.532272Z","body":{"recommendationId":"01a2d32b-300a-70dc-8954-b3532b9b84d0"},"by":"01a2d32b-2ecd-708f-b3f4-f58b4583f7d9","kind":"RECOMMENDATION_STATE_CHANGED","number":78,"omitted":0,"random":"80af5aaf9af74d7a588835814c7f67d3","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":68}', '\xae2893ccebdf0a204d0bf4cc0362668c6f486760ba5785583fb5f3d0251f4518', '\xcc194c86abc0935eb11dfb1cebb219ec62af9bf117a1a72f067cf84c6c5f35e1'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 90, '01a2d32b-2f85-7069-a9c7-b304754e72be', 80, 'MOTION_DECLARED', '2027-01-01 21:32:51.86893+00', '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"at":"2027-01-01T21:32:51.868930Z","body":{"ballotEventKind":"DECISION_DECLARED","ballotId":"01a2d32b-751b-70c6-a29d-c88f7d7db9da","motionId":"01a2d32b-758b-703c-8216-e5fb7b40d364"},"by":"01a2d32b-2ecd-708f-b3f4-f58b4583f7d9","kind":"MOTION_DECLARED","number":90,"omitted":0,"random":"83db2bd45285b00a6b924615b9b2bdd0","record":{"content":[{"after":"932914cd097c93a5b9c466bf154310a57b7b208ef43d9fe7038b593bd95d3f11","before":"590f4f36c040f713cf12994ffd6b2b8603492f5b3d1af309432b05b9d6ef9e49","id":"01a2d32b-751b-70c6-a29d-c88f7d7db9da","kind":"result"}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":80}', '\x2aba5ae755619d53dcd1fe55f8558d7314c086a4512f712717081366cc4f9cb2', '\x0e8a319b626c4e4750d36abe496646e0527dd1dd496098b316935d3913897e8c'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 91, '01a2d32b-2f85-7069-a9c7-b304754e72be', 81, 'AMENDMENT_PROPOSED', '2027-01-01 21:32:52.305154+00', '01a2d32b-2ecc-7003-b911-7ad4bf873992', '{"at":"2027-01-01T21:32:52.305154Z","body":{"amendmentId":"01a2d32b-7c47-70c5-b4c0-90e9d9432dda","recommendationId":"01a2d32b-300a-70dc-8954-b3532b9b84d0"},"by":"01a2d32b-2ecc-7003-b911-7ad4bf873992","kind":"AMENDMENT_PROPOSED","number":91,"omitted":0,"random":"29d6269ab5718b9e02256b6d6734670f","record":{"amendment":[{"id":"01a2d32b-7c47-70c5-b4c0-90e9d9432dda","kind":"REPLACE","number":1,"paragraph_id":"a53872cf-a29f-4041-919d-7b04577b3ffa","parent_id":null,"proposed_at":"2027-01-01T21:32:52.126923Z","proposed_by_id":"01a2d32b-2f06-7017-b240-c3be9adece0d","recommendation_id":"01a2d32b-300a-70dc-8954-b3532b9b84d0","round_table_id":"01a2d32b-2f85-7069-a9c7-b304754e72be","submitted_by_id":"01a2d32b-2ecc-7004-8e58-d9800cedd214","text_hash":"ba0ca1fc9f6b46041361a26e9ca15e613e46a29349f2a60ad16b34b3c812f82e"}],"content":[{"after":"d2264759c28f6ce6811e609e7f2053f060c044472bd23310f0ccefc25d3d4b09","before":null,"id":"01a2d32b-7c47-70c5-b4c0-90e9d9432dda","kind":"amendment"}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":81}', '\x0e8a319b626c4e4750d36abe496646e0527dd1dd496098b316935d3913897e8c', '\xb237e6643096dba219731ed601135a6389c701c7887d079c5dd522f6e8529066'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 92, '01a2d32b-2f85-7069-a9c7-b304754e72be', 82, 'AMENDMENT_RULED', '2027-01-01 21:32:53.505688+00', '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"at":"2027-01-01T21:32:53.505688Z","body":{"amendmentId":"01a2d32b-7c47-70c5-b4c0-90e9d9432dda","grounds":null,"inOrder":true,"recommendationId":"01a2d32b-300a-70dc-8954-b3532b9b84d0"},"by":"01a2d32b-2ecd-708f-b3f4-f58b4583f7d9","kind":"AMENDMENT_RULED","number":92,"omitted":0,"random":"65a447706dd5cb2b1f2e6633761210d6","record":{"agreement":[{"ballot_id":"01a2d32b-7d41-702d-8e87-71a5db3c70a1","wording_hash":"368ba4e04656587a70219f1d8654778a932a551754dcb8ea5178b4a8c3d71877"}],"ballot":[{"amendment_id":"01a2d32b-7c47-70c5-b4c0-90e9d9432dda","id":"01a2d32b-7d41-702d-8e87-71a5db3c70a1","majority":"CONSENSUS","majority_name":null,"members":10,"mode":"CONSENSUS","opened_at":"2027-01-01T21:32:52.901592Z","opened_by_id":"01a2d32b-2ecd-7090-951b-d048c23061dc","present_at_open":10,"previous_round_id":null,"question":"Shall RIVERS/1/PL/R.5/A.1, an amendment to “Fish ladders”, be adopted?","quorum_base":10,"recommendation_id":"01a2d32b-300a-70dc-8954-b3532b9b84d0","round":1,"round_table_id":"01a2d32b-2f85-7069-a9c7-b304754e72be","rule_set_id":"01a2d32b-2e64-7055-8b0c-de08cd8e6a80","subject_hash":"6d6d329189c2d3f8cbdaee51ccf8f7492860c0343e3bca15aa6ebcb61d7c0181","supersedes_id":null,"version_hash":"3d65130f0275b1f3cf74264a3dd43efd6f715be35574708597745bc99042447a","version_number":1}],"content":[{"after":"adb8252170dfee08bf1e56a0c1343eda5b7f0850af55a0c2d40e7b5104774250","before":null,"id":"01a2d32b-7d41-702d-8e87-71a5db3c70a1","kind":"question"},{"after":"ff7839efdf2534508564527effe5d90fb2cc4b39c9952419bd035d45fd09ec9c","before":null,"id":"01a2d32b-7d41-702d-8e87-71a5db3c70a1","kind":"roll"},{"after":"230073b2d8c1098dd113f82616e752f6ddb4d4f4a16bda2485a5e094e147a903","before":null,"id":"01a2d32b-7d41-702d-8e87-71a5db3c70a1","kind":"result"},{"after":"85689e4bae3378ec78c0c838dc4ceb8c639ae0a6e494768c84031f1e175826f2","before":"d2264759c28f6ce6811e609e7f2053f060c044472bd23310f0ccefc25d3d4b09","id":"01a2d32b-7c47-70c5-b4c0-90e9d9432dda","kind":"amendment"},{"after":"133eb4571d51b1b012504d9b897a8253f3791baef362bcf97dcc18d34392728e","before":null,"id":"01a2d32b-80d2-70c0-bd4a-6113aea43e0a","kind":"paragraphs"},{"after":"78e1e40726c04d71288ebe03f51fe7c642b2546279f49db1b3f2d2a04d20f54c","before":"dfd9683a35b9e82cc426e499575b116d7eda831ea06e287cd940e086dc0c8c5b","id":"01a2d32b-300a-70dc-8954-b3532b9b84d0","kind":"text"}],"decision":[{"abstentions":0,"ballot_id":"01a2d32b-7d41-702d-8e87-71a5db3c70a1","citation":"Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.","counting_version":2,"decided_at":"2027-01-01T21:32:53.030542Z","eligible":10,"explanation":"Adopted by consensus: Nobody objected. 10 of 10 delegations were present; the quorum is 6.","majority":"CONSENSUS","margin":0,"members":10,"objections":0,"outcome":"ADOPTED","papers":null,"present_at_close":10,"present_at_open":10,"proof_hash":"6244bc7271e6a016d0f36665a62ae5d4f2495ad0c641a1aa29d1d084986e5d63","quorum":6,"quorum_base":10,"roll_hash":"16360dcbe44406c93e94ff3b5439f6ada9994a966742b42f608acd372f42d8f8","threshold":0,"votes_against":0,"votes_for":0}],"recommendation_text":[{"conformity":"ORIGINAL","filed_by_id":null,"locale":"EN","text_hash":"ba0ca1fc9f6b46041361a26e9ca15e613e46a29349f2a60ad16b34b3c812f82e","version_id":"01a2d32b-80d2-70c0-bd4a-6113aea43e0a"}],"recommendation_version":[{"created_at":"2027-01-01T21:32:52.355095Z","created_by_id":null,"hash":"b31e314136904ca169113ddc8ca3e9d394b3c7fe7ea2590880e384372bed9c64","id":"01a2d32b-80d2-70c0-bd4a-6113aea43e0a","number":2,"original_locale":"EN","recommendation_id":"01a2d32b-300a-70dc-8954-b3532b9b84d0","title":{"hash":"1dfa25fc08443e20939a8ceed16da2a5f0baacdc8fd79304ce53f3bd20eee040","salt":"788ffcd108b9ac970744bae4b0c5b971"}}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":82}', '\xb237e6643096dba219731ed601135a6389c701c7887d079c5dd522f6e8529066', '\xe8d2820392660a7a3652f05acef7bbbfae5a8f8be43709eb7cd61e7529a0a6e2'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 93, '01a2d32b-2f85-7069-a9c7-b304754e72be', 83, 'BALLOT_OPENED', '2027-01-01 21:32:53.505863+00', '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"at":"2027-01-01T21:32:53.505863Z","body":{"ballotId":"01a2d32b-7d41-702d-8e87-71a5db3c70a1","turnout":{"eligible":10,"present":10,"voted":0}},"by":"01a2d32b-2ecd-708f-b3f4-f58b4583f7d9","kind":"BALLOT_OPENED","number":93,"omitted":0,"random":"e85d7482c0ae5e428e5f354c9dd4fd9f","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":83}', '\xe8d2820392660a7a3652f05acef7bbbfae5a8f8be43709eb7cd61e7529a0a6e2', '\x7adcc59c6caacf4d1f5dd6407f2cf0e0997a2e16eeea81a41ab368d0d675f767'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 94, '01a2d32b-2f85-7069-a9c7-b304754e72be', 84, 'BALLOT_CLOSED', '2027-01-01 21:32:53.505879+00', '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"at":"2027-01-01T21:32:53.505879Z","body":{"ballotId":"01a2d32b-7d41-702d-8e87-71a5db3c70a1","outcome":"ADOPTED","tally":{"abstain":0,"against":0,"for":0},"turnout":{"eligible":10,"present":10,"voted":0}},"by":"01a2d32b-2ecd-708f-b3f4-f58b4583f7d9","kind":"BALLOT_CLOSED","number":94,"omitted":0,"random":"2414f3ede7e50e18c46095d6ff1437ce","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":84}', '\x7adcc59c6caacf4d1f5dd6407f2cf0e0997a2e16eeea81a41ab368d0d675f767', '\xb5a548f1b77cd1f439f831e2790d9a3d8435e344834da1add1fd767749a47da8'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 95, '01a2d32b-2f85-7069-a9c7-b304754e72be', 85, 'AMENDMENT_ADOPTED', '2027-01-01 21:32:53.505885+00', '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"at":"2027-01-01T21:32:53.505885Z","body":{"amendmentId":"01a2d32b-7c47-70c5-b4c0-90e9d9432dda","recommendationId":"01a2d32b-300a-70dc-8954-b3532b9b84d0"},"by":"01a2d32b-2ecd-708f-b3f4-f58b4583f7d9","kind":"AMENDMENT_ADOPTED","number":95,"omitted":0,"random":"50333f7b60fb2e19bc57bc41dd47b359","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":85}', '\xb5a548f1b77cd1f439f831e2790d9a3d8435e344834da1add1fd767749a47da8', '\x38faf6ce521cdd5fb50877bac31596063952dcc80db36c37985e2899448d6c63');
INSERT INTO public.trail_entry VALUES
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 83, '01a2d32b-2f85-7069-a9c7-b304754e72be', 73, 'MOTION_VOTE_RECORDED', '2027-01-01 21:32:51.082743+00', '01a2d32b-2ecc-7007-82b2-c363b6d61921', '{"at":"2027-01-01T21:32:51.082743Z","body":{"ballotEventKind":"VOTE_CAST","ballotId":"01a2d32b-751b-70c6-a29d-c88f7d7db9da","choice":"AGAINST","delegationId":"01a2d32b-2f06-7019-9a7a-ed4104646784","motionId":"01a2d32b-758b-703c-8216-e5fb7b40d364","source":"DEVICE","tally":{"abstain":0,"against":3,"for":2},"turnout":{"eligible":10,"present":10,"voted":5}},"by":"01a2d32b-2ecc-7007-82b2-c363b6d61921","kind":"MOTION_VOTE_RECORDED","number":83,"omitted":0,"random":"e5ce288f2c80d1495a171be9360c5391","record":{"content":[],"vote_record":[{"at":"2027-01-01T21:32:51.078914Z","ballot_id":"01a2d32b-751b-70c6-a29d-c88f7d7db9da","choice":"AGAINST","delegate_id":"01a2d32b-2f68-7032-84ae-a55b80ab2339","delegation_id":"01a2d32b-2f06-7019-9a7a-ed4104646784","number":1,"participation_id":"01a2d32b-2ecc-7008-b86c-751b319a6fcf","source":"DEVICE"}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":73}', '\x668b847f1737a12a1462f6ba425ec8ea68f54e9e69c9a7054a51380521d43cb5', '\x9e07418461f771f312240bea2163e16fcf80a7c892da798db5dad71257190a56'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 84, '01a2d32b-2f85-7069-a9c7-b304754e72be', 74, 'MOTION_VOTE_RECORDED', '2027-01-01 21:32:51.147213+00', '01a2d32b-2ecc-7009-99d1-e4e543216358', '{"at":"2027-01-01T21:32:51.147213Z","body":{"ballotEventKind":"VOTE_CAST","ballotId":"01a2d32b-751b-70c6-a29d-c88f7d7db9da","choice":"AGAINST","delegationId":"01a2d32b-2f06-701a-b613-1ce29c065d00","motionId":"01a2d32b-758b-703c-8216-e5fb7b40d364","source":"DEVICE","tally":{"abstain":0,"against":4,"for":2},"turnout":{"eligible":10,"present":10,"voted":6}},"by":"01a2d32b-2ecc-7009-99d1-e4e543216358","kind":"MOTION_VOTE_RECORDED","number":84,"omitted":0,"random":"8e2121c1dc26bc5b0d5b99c440fe5957","record":{"content":[],"vote_record":[{"at":"2027-01-01T21:32:51.138928Z","ballot_id":"01a2d32b-751b-70c6-a29d-c88f7d7db9da","choice":"AGAINST","delegate_id":"01a2d32b-2f68-7033-940a-e5e0c3745ca7","delegation_id":"01a2d32b-2f06-701a-b613-1ce29c065d00","number":1,"participation_id":"01a2d32b-2ecc-700a-a9cb-c229d13559f3","source":"DEVICE"}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":74}', '\x9e07418461f771f312240bea2163e16fcf80a7c892da798db5dad71257190a56', '\xca4135db7170666b02727558195512410cc21edf4f3c15de1ae6fe61bacc26c3'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 85, '01a2d32b-2f85-7069-a9c7-b304754e72be', 75, 'MOTION_VOTE_RECORDED', '2027-01-01 21:32:51.2245+00', '01a2d32b-2ecc-700b-9ab3-4f015843dfca', '{"at":"2027-01-01T21:32:51.224500Z","body":{"ballotEventKind":"VOTE_CAST","ballotId":"01a2d32b-751b-70c6-a29d-c88f7d7db9da","choice":"AGAINST","delegationId":"01a2d32b-2f06-701b-b367-fdef608b7f45","motionId":"01a2d32b-758b-703c-8216-e5fb7b40d364","source":"DEVICE","tally":{"abstain":0,"against":5,"for":2},"turnout":{"eligible":10,"present":10,"voted":7}},"by":"01a2d32b-2ecc-700b-9ab3-4f015843dfca","kind":"MOTION_VOTE_RECORDED","number":85,"omitted":0,"random":"c374d55b56b4ffcf58532f87e0629138","record":{"content":[],"vote_record":[{"at":"2027-01-01T21:32:51.222631Z","ballot_id":"01a2d32b-751b-70c6-a29d-c88f7d7db9da","choice":"AGAINST","delegate_id":"01a2d32b-2f68-7034-a43b-90099fd337c1","delegation_id":"01a2d32b-2f06-701b-b367-fdef608b7f45","number":1,"participation_id":"01a2d32b-2ecc-700c-938e-68d06b2e9981","source":"DEVICE"}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":75}', '\xca4135db7170666b02727558195512410cc21edf4f3c15de1ae6fe61bacc26c3', '\x2a94896849aa50f5f7f06b344a6c9e0b07670fa6164d1c3d40f186eb6433942c'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 86, '01a2d32b-2f85-7069-a9c7-b304754e72be', 76, 'MOTION_VOTE_RECORDED', '2027-01-01 21:32:51.299006+00', '01a2d32b-2ecc-700d-bf29-6691a9042da0', '{"at":"2027-01-01T21:32:51.299006Z","body":{"ballotEventKind":"VOTE_CAST","ballotId":"01a2d32b-751b-70c6-a29d-c88f7d7db9da","choice":"AGAINST","delegationId":"01a2d32b-2f06-701c-b909-7f218b6e7498","motionId":"01a2d32b-758b-703c-8216-e5fb7b40d364","source":"DEVICE","tally":{"abstain":0,"against":6,"for":2},"turnout":{"eligible":10,"present":10,"voted":8}},"by":"01a2d32b-2ecc-700d-bf29-6691a9042da0","kind":"MOTION_VOTE_RECORDED","number":86,"omitted":0,"random":"45c7053f4882c8b58a7a277e74533894","record":{"content":[],"vote_record":[{"at":"2027-01-01T21:32:51.296065Z","ballot_id":"01a2d32b-751b-70c6-a29d-c88f7d7db9da","choice":"AGAINST","delegate_id":"01a2d32b-2f68-7035-b11a-4e2d1d7729c3","delegation_id":"01a2d32b-2f06-701c-b909-7f218b6e7498","number":1,"participation_id":"01a2d32b-2ecc-700e-a671-623b6ed1938e","source":"DEVICE"}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":76}', '\x2a94896849aa50f5f7f06b344a6c9e0b07670fa6164d1c3d40f186eb6433942c', '\xc85ef36a36b579c99da8fb9b6a1cb9dc1510314c527e28ce4367d32cdb9d4ed7'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 87, '01a2d32b-2f85-7069-a9c7-b304754e72be', 77, 'MOTION_VOTE_RECORDED', '2027-01-01 21:32:51.352692+00', '01a2d32b-2ecc-700f-ad82-2da8d41697bb', '{"at":"2027-01-01T21:32:51.352692Z","body":{"ballotEventKind":"VOTE_CAST","ballotId":"01a2d32b-751b-70c6-a29d-c88f7d7db9da","choice":"AGAINST","delegationId":"01a2d32b-2f06-701d-9ff5-f3087165f79f","motionId":"01a2d32b-758b-703c-8216-e5fb7b40d364","source":"DEVICE","tally":{"abstain":0,"against":7,"for":2},"turnout":{"eligible":10,"present":10,"voted":9}},"by":"01a2d32b-2ecc-700f-ad82-2da8d41697bb","kind":"MOTION_VOTE_RECORDED","number":87,"omitted":0,"random":"3b8ff3fa6d9200aa409442d4e67e465c","record":{"content":[],"vote_record":[{"at":"2027-01-01T21:32:51.348774Z","ballot_id":"01a2d32b-751b-70c6-a29d-c88f7d7db9da","choice":"AGAINST","delegate_id":"01a2d32b-2f68-7036-94b7-1c7edeba3fe1","delegation_id":"01a2d32b-2f06-701d-9ff5-f3087165f79f","number":1,"participation_id":"01a2d32b-2ecc-7010-ab59-3e877652d403","source":"DEVICE"}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":77}', '\xc85ef36a36b579c99da8fb9b6a1cb9dc1510314c527e28ce4367d32cdb9d4ed7', '\x4f3396324c568752ee1e5167a9576ffd46a9f4614893b1b04465d5556e668871'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 88, '01a2d32b-2f85-7069-a9c7-b304754e72be', 78, 'MOTION_VOTE_RECORDED', '2027-01-01 21:32:51.419163+00', '01a2d32b-2ecc-7011-a721-50ce6c702b64', '{"at":"2027-01-01T21:32:51.419163Z","body":{"ballotEventKind":"VOTE_CAST","ballotId":"01a2d32b-751b-70c6-a29d-c88f7d7db9da","choice":"AGAINST","delegationId":"01a2d32b-2f06-701e-887b-4e1e4824adc2","motionId":"01a2d32b-758b-703c-8216-e5fb7b40d364","source":"DEVICE","tally":{"abstain":0,"against":8,"for":2},"turnout":{"eligible":10,"present":10,"voted":10}},"by":"01a2d32b-2ecc-7011-a721-50ce6c702b64","kind":"MOTION_VOTE_RECORDED","number":88,"omitted":0,"random":"acedfbb27e289ce8e558514e69797610","record":{"content":[],"vote_record":[{"at":"2027-01-01T21:32:51.406074Z","ballot_id":"01a2d32b-751b-70c6-a29d-c88f7d7db9da","choice":"AGAINST","delegate_id":"01a2d32b-2f68-7037-9c7d-6fea65255ffa","delegation_id":"01a2d32b-2f06-701e-887b-4e1e4824adc2","number":1,"participation_id":"01a2d32b-2ecc-7012-93f9-d5250a848894","source":"DEVICE"}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":78}', '\x4f3396324c568752ee1e5167a9576ffd46a9f4614893b1b04465d5556e668871', '\x4a5b1e43ca23614bda100d88866f62edaf3b8d764453c76c731d6c190637134e'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 97, '01a2d32b-2f85-7069-a9c7-b304754e72be', 87, 'DECISION_DECLARED', '2027-01-01 21:32:53.505894+00', '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"at":"2027-01-01T21:32:53.505894Z","body":{"ballotId":"01a2d32b-7d41-702d-8e87-71a5db3c70a1"},"by":"01a2d32b-2ecd-708f-b3f4-f58b4583f7d9","kind":"DECISION_DECLARED","number":97,"omitted":0,"random":"2ea67cfa8714a498b8c26e1ed6154244","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":87}', '\xb4c7510b7d5231ac100258a6dfd65d371c488306f1926397d81fca7ee553292e', '\x1fc3f4e5efb08f1ac2c52586e919b68ec7892c506f0b32609823e1aa92a2ece8'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 115, '01a2d32b-2f85-7069-a9c7-b304754e72be', 95, 'DELEGATE_ADDED', '2027-01-01 21:32:56.12156+00', '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"at":"2027-01-01T21:32:56.121560Z","body":{"delegateId":"01a2d32b-8b80-702e-960c-ccaa339643bc","delegationId":"01a2d32b-8a58-7049-85cd-7d1570258356"},"by":"01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7","kind":"DELEGATE_ADDED","number":115,"omitted":0,"random":"12d27eac54470b8c9d62a6eafd483e60","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":95}', '\x97f0f976b7882f05009de1350a101461696e5378016ac774772ea828f60996a5', '\x96be635fce83bc332f24ee997d3e1839a5d2545c1765a305e76b2bd28c565194'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 89, '01a2d32b-2f85-7069-a9c7-b304754e72be', 79, 'MOTION_CLOSED', '2027-01-01 21:32:51.62616+00', '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"at":"2027-01-01T21:32:51.626160Z","body":{"ballotEventKind":"BALLOT_CLOSED","ballotId":"01a2d32b-751b-70c6-a29d-c88f7d7db9da","motionId":"01a2d32b-758b-703c-8216-e5fb7b40d364","outcome":"NOT_ADOPTED","tally":{"abstain":0,"against":8,"for":2},"turnout":{"eligible":10,"present":10,"voted":10}},"by":"01a2d32b-2ecd-708f-b3f4-f58b4583f7d9","kind":"MOTION_CLOSED","number":89,"omitted":0,"random":"c3add5159c9c5c98c065aaeacc737486","record":{"content":[{"after":"318167e77990e1e06e1966004d71c6d04a0c3c7147e81ac851cd993833a044f4","before":null,"id":"01a2d32b-751b-70c6-a29d-c88f7d7db9da","kind":"roll"},{"after":"590f4f36c040f713cf12994ffd6b2b8603492f5b3d1af309432b05b9d6ef9e49","before":null,"id":"01a2d32b-751b-70c6-a29d-c88f7d7db9da","kind":"result"}],"decision":[{"abstentions":0,"ballot_id":"01a2d32b-751b-70c6-a29d-c88f7d7db9da","citation":"Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.","counting_version":2,"decided_at":"2027-01-01T21:32:51.563842Z","eligible":10,"explanation":"Not adopted: 2 for, 8 against, 0 abstentions, 0 of 10 entitled did not vote. More than 1/2 of the votes for and against: 2 of 10, 6 needed. 10 of 10 delegations were present; the quorum is 6.","majority":"SIMPLE","margin":-4,"members":10,"objections":0,"outcome":"NOT_ADOPTED","papers":null,"present_at_close":10,"present_at_open":10,"proof_hash":"3a309d0d3513621340e0c2bfe766ca8552c34c63dcd0f7ff3badf762d38d7eff","quorum":6,"quorum_base":10,"roll_hash":"b36cb989413e11dedd9df345136b9da8fd3b8e98967314e609697c678af9324b","threshold":6,"votes_against":8,"votes_for":2}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":79}', '\x4a5b1e43ca23614bda100d88866f62edaf3b8d764453c76c731d6c190637134e', '\x2aba5ae755619d53dcd1fe55f8558d7314c086a4512f712717081366cc4f9cb2'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 117, '01a2d32b-2f85-7069-a9c7-b304754e72be', 97, 'RECOMMENDATION_PROPOSED', '2027-01-01 21:32:56.558951+00', '01a2d32b-2ec8-70c1-b11f-c32dbc620fa4', '{"at":"2027-01-01T21:32:56.558951Z","body":{"recommendationId":"01a2d32b-8cad-70fa-92fe-b3988a9869ca"},"by":"01a2d32b-2ec8-70c1-b11f-c32dbc620fa4","kind":"RECOMMENDATION_PROPOSED","number":117,"omitted":0,"random":"8cf08032fccf9e0db09a94254d078057","record":{"content":[{"after":"8d630a3475387ad9b9ff6243d1466844da3d7a7f28daee068a7849a904f1c7b1","before":null,"id":"01a2d32b-8cad-70fa-92fe-b3988a9869ca","kind":"text"},{"after":"0bcf77a045e1e534d15b95edf64d720d34171e0e14733be9462a91783abf13b4","before":null,"id":"01a2d32b-8d00-7044-bd58-d16ad7e97d4e","kind":"paragraphs"}],"recommendation_text":[{"conformity":"ORIGINAL","filed_by_id":"01a2d32b-2ecc-7000-b0b6-b8d9cc6f7244","locale":"EN","text_hash":"f479c78d144e3e1fcaf7833a383c58055d59b309a57bc6ecbb64a281c704f7fd","version_id":"01a2d32b-8d00-7044-bd58-d16ad7e97d4e"}],"recommendation_version":[{"created_at":"2027-01-01T21:32:56.318572Z","created_by_id":"01a2d32b-2ecc-7000-b0b6-b8d9cc6f7244","hash":"0ed6a67b1aae1f9e31d012a2da1544e89ed80dc5f157b95d3029734b061d84a2","id":"01a2d32b-8d00-7044-bd58-d16ad7e97d4e","number":1,"original_locale":"EN","recommendation_id":"01a2d32b-8cad-70fa-92fe-b3988a9869ca","title":{"hash":"75c47eb54deb7e1375d60ec0621b0e0794e96771f39796c351bb9f82afe7949b","salt":"7ef8d59fba45acfc9d64f8381ff4eab4"}}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":97}', '\xad43245f047c796efb0f4e07076568c6dfed546241854732b10c32a8d91e4697', '\x2144de1ac31c826c49b08721268fa2a73311901914289f0a497c21420588662f'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 118, '01a2d32b-2f85-7069-a9c7-b304754e72be', 98, 'RECOMMENDATION_MOVED', '2027-01-01 21:32:56.755291+00', '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"at":"2027-01-01T21:32:56.755291Z","body":{"agendaItemId":"01a2d32b-8c16-70ce-aecf-365c7a2be819","previousItemId":"01a2d32b-2fcb-707c-bb43-5e86a4387d7f","recommendationId":"01a2d32b-8cad-70fa-92fe-b3988a9869ca"},"by":"01a2d32b-2ecd-708f-b3f4-f58b4583f7d9","kind":"RECOMMENDATION_MOVED","number":118,"omitted":0,"random":"819c5905c310bd5eba74b20cf1812f43","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":98}', '\x2144de1ac31c826c49b08721268fa2a73311901914289f0a497c21420588662f', '\x6dea8caf828bbd225bb86a536ab4934b568dd71f42ed5ebe89578954c6274f4e'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 98, '01a2d32b-2f85-7069-a9c7-b304754e72be', 88, 'COMMENT_POSTED', '2027-01-01 21:32:53.565513+00', '01a2d32b-2ecc-7005-9ddc-287b821d6071', '{"at":"2027-01-01T21:32:53.565513Z","body":{"audience":"BODY","commentId":"01a2d32b-81b4-70e5-a749-2729971c999c","recommendationId":"01a2d32b-300a-70dc-8954-b3532b9b84d0"},"by":"01a2d32b-2ecc-7005-9ddc-287b821d6071","kind":"COMMENT_POSTED","number":98,"omitted":0,"random":"c3949f5a36a9dea8c8ef23a34923af06","record":{"comment":[{"audience":"BODY","author_id":"01a2d32b-2ecc-7006-b4cd-60f26c4a5f87","body":{"hash":"48f89750c6980a14d195424f074438590a786f4425f12d9d8723d11d7626f6de","salt":"d8d6ec504a9e32c149cfcf9e5b01ffab"},"id":"01a2d32b-81b4-70e5-a749-2729971c999c","paragraph_id":null,"parent_id":null,"posted_at":"2027-01-01T21:32:53.540644Z","quote":null,"recommendation_id":"01a2d32b-300a-70dc-8954-b3532b9b84d0"}],"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":88}', '\x1fc3f4e5efb08f1ac2c52586e919b68ec7892c506f0b32609823e1aa92a2ece8', '\x07b82337f194a977cdaa7e222cc6d03b00f9097840636c83663a798d982bf319'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 99, '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 13, 'TEXT_ERASED', '2027-01-01 21:32:53.648266+00', '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"at":"2027-01-01T21:32:53.648266Z","body":{"recordId":"01a2d32b-820a-70ed-b108-e4879afb0a8a","subjectId":"01a2d32b-81b4-70e5-a749-2729971c999c"},"by":"01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7","kind":"TEXT_ERASED","number":99,"omitted":0,"random":"97cca3e98f54d9d3d028bb30af976645","record":{"content":[],"personal_data_record":[{"id":"01a2d32b-820a-70ed-b108-e4879afb0a8a","kind":"COMMENT_ERASED","recorded_at":"2027-01-01T21:32:53.643906Z","recorded_by_id":"01a2d32b-2ecd-708e-a447-587398392720","renewed_hashes":{},"subject_id":"01a2d32b-81b4-70e5-a749-2729971c999c"}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topicNumber":13}', '\x07b82337f194a977cdaa7e222cc6d03b00f9097840636c83663a798d982bf319', '\xc91c687ae00f42aa369c2fa150fdc3bf0233c1af55a3cad1d689c3352df85fdf'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 100, '01a2d32b-2f85-7069-a9c7-b304754e72be', 89, 'COMMENT_WITHDRAWN', '2027-01-01 21:32:53.64829+00', '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"at":"2027-01-01T21:32:53.648290Z","body":{"audience":"BODY","commentId":"01a2d32b-81b4-70e5-a749-2729971c999c","recommendationId":"01a2d32b-300a-70dc-8954-b3532b9b84d0"},"by":"01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7","kind":"COMMENT_WITHDRAWN","number":100,"omitted":0,"random":"f648235dac86f070b1000707c334b23d","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":89}', '\xc91c687ae00f42aa369c2fa150fdc3bf0233c1af55a3cad1d689c3352df85fdf', '\x323fbf2d9713213088b0e8c2255c10d101d30151451907df0eae1ac45c74209d'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 105, '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 16, 'CONSULTATION_PREPARED', '2027-01-01 21:32:54.474371+00', '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"at":"2027-01-01T21:32:54.474371Z","body":{"consultationId":"01a2d32b-850a-7049-93fa-8a6bb502f3b4"},"by":"01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7","kind":"CONSULTATION_PREPARED","number":105,"omitted":0,"random":"4a8b0ab5949ac0b06fc0817fe12f9faf","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topicNumber":16}', '\x56f5e631df306b05382f64149a824e1d930ecb12ceda3dd338cc1ab59228ae5f', '\x823814474141162c16aa6c2b37c874c7100425e3441fb90e6a54faefc5a74b38'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 106, '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 17, 'CONSULTATION_OPENED', '2027-01-01 21:32:54.572766+00', '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"at":"2027-01-01T21:32:54.572766Z","body":{"consultationId":"01a2d32b-850a-7049-93fa-8a6bb502f3b4"},"by":"01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7","kind":"CONSULTATION_OPENED","number":106,"omitted":0,"random":"fdcdc66f3449369c62e49a79764af409","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topicNumber":17}', '\x823814474141162c16aa6c2b37c874c7100425e3441fb90e6a54faefc5a74b38', '\xb62f0b7e083458d96123b90612cfe69afbc76680edb41fba2c6ebcac116ab085'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 107, '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 18, 'CONSULTATION_CLOSED', '2027-01-01 21:32:54.692676+00', '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"at":"2027-01-01T21:32:54.692676Z","body":{"consultationId":"01a2d32b-850a-7049-93fa-8a6bb502f3b4"},"by":"01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7","kind":"CONSULTATION_CLOSED","number":107,"omitted":0,"random":"fd7f832813b5e315c33ad8d73c20349c","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topicNumber":18}', '\xb62f0b7e083458d96123b90612cfe69afbc76680edb41fba2c6ebcac116ab085', '\x6ca3f1a8e1c69188a30ba6338fb4f1b65366f1ae14df5fb49962916af520ce8a'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 108, '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 19, 'JOINING_OPENED', '2027-01-01 21:32:54.960459+00', '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"at":"2027-01-01T21:32:54.960459Z","body":{"allowsNewCountries":true,"conferenceId":"01a2d32b-2df8-706d-baac-79e7b05a9fa9"},"by":"01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7","kind":"JOINING_OPENED","number":108,"omitted":0,"random":"951d5afbc5a425aa3b58b82f455b9aa0","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topicNumber":19}', '\x6ca3f1a8e1c69188a30ba6338fb4f1b65366f1ae14df5fb49962916af520ce8a', '\x16deee455836625e31b7f51d61904e468118030e0559c93d01b5ccb4d65e4206'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 109, '01a2d32b-2f85-7069-a9c7-b304754e72be', 92, 'JOINING_OPENED', '2027-01-01 21:32:54.960484+00', '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"at":"2027-01-01T21:32:54.960484Z","body":{"allowsNewCountries":true,"conferenceId":"01a2d32b-2df8-706d-baac-79e7b05a9fa9"},"by":"01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7","kind":"JOINING_OPENED","number":109,"omitted":0,"random":"ac9b486c9f5c9dcc5b2471367d772918","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":92}', '\x16deee455836625e31b7f51d61904e468118030e0559c93d01b5ccb4d65e4206', '\x1fbfec6a5084e0547b999697cf6e1c1c55b7fbb6d42592c02337ff36114a3479'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 119, '01a2d32b-2f85-7069-a9c7-b304754e72be', 99, 'RECOMMENDATION_REVISED', '2027-01-01 21:32:57.276128+00', '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"at":"2027-01-01T21:32:57.276128Z","body":{"recommendationId":"01a2d32b-8cad-70fa-92fe-b3988a9869ca","version":2},"by":"01a2d32b-2ecd-708f-b3f4-f58b4583f7d9","kind":"RECOMMENDATION_REVISED","number":119,"omitted":0,"random":"433582b1b4ddad1110c4dff70ae96701","record":{"content":[{"after":"22462f9418149de7a89d1ff3fa4d506e9df73fc341889657e1d4a1a54d2b1320","before":null,"id":"01a2d32b-8f16-709d-b002-b52110af02dc","kind":"paragraphs"},{"after":"dbe7bcf3ce00bd6edd741076758ddfeae58a011c15e7f38ce56d8433b0faa729","before":"8d630a3475387ad9b9ff6243d1466844da3d7a7f28daee068a7849a904f1c7b1","id":"01a2d32b-8cad-70fa-92fe-b3988a9869ca","kind":"text"},{"after":"6b8954dbafbd885dfa40896993790fb4089f6f8603406742ec2f572e56a235cb","before":null,"id":"01a2d32b-8f16-709d-b002-b52110af02dc","kind":"editorial"}],"recommendation_text":[{"conformity":"ORIGINAL","filed_by_id":"01a2d32b-2ecd-7090-951b-d048c23061dc","locale":"EN","text_hash":"f479c78d144e3e1fcaf7833a383c58055d59b309a57bc6ecbb64a281c704f7fd","version_id":"01a2d32b-8f16-709d-b002-b52110af02dc"}],"recommendation_version":[{"created_at":"2027-01-01T21:32:56.818624Z","created_by_id":"01a2d32b-2ecd-7090-951b-d048c23061dc","hash":"11ed2905103927f034a60c4854448e1bd9ca76209200ae685c1408f78d7d00b1","id":"01a2d32b-8f16-709d-b002-b52110af02dc","number":2,"original_locale":"EN","recommendation_id":"01a2d32b-8cad-70fa-92fe-b3988a9869ca","title":{"hash":"e389e031917f9912e39d30a7783abd8a0a8f1a893636f1a939797b830c4b8331","salt":"93d8694b2e843917106860477c2c8134"}}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":99}', '\x6dea8caf828bbd225bb86a536ab4934b568dd71f42ed5ebe89578954c6274f4e', '\x0e99b54537f3e17770c8d98e9cdf574b08e6f7280a055cea573ef63854a55f3b'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 120, '01a2d32b-2f85-7069-a9c7-b304754e72be', 100, 'TEXT_CORRECTED', '2027-01-01 21:32:57.276289+00', '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"at":"2027-01-01T21:32:57.276289Z","body":{"recommendationId":"01a2d32b-8cad-70fa-92fe-b3988a9869ca","version":2},"by":"01a2d32b-2ecd-708f-b3f4-f58b4583f7d9","kind":"TEXT_CORRECTED","number":120,"omitted":0,"random":"b59ef8241418c29efa30b0bea271b200","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":100}', '\x0e99b54537f3e17770c8d98e9cdf574b08e6f7280a055cea573ef63854a55f3b', '\x0753ba68732929f65ca6ccc8f9d7f6d2c5ff517b50dc53fd6984143f315e8770'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 121, '01a2d32b-2f85-7069-a9c7-b304754e72be', 101, 'AMENDMENT_PROPOSED', '2027-01-01 21:32:57.553981+00', '01a2d32b-2ecc-7001-96d5-75facbf53677', '{"at":"2027-01-01T21:32:57.553981Z","body":{"amendmentId":"01a2d32b-90d3-706d-90eb-9d54d5c54e49","recommendationId":"01a2d32b-8cad-70fa-92fe-b3988a9869ca"},"by":"01a2d32b-2ecc-7001-96d5-75facbf53677","kind":"AMENDMENT_PROPOSED","number":121,"omitted":0,"random":"91375b5467985b8ef0b38b82055cd44d","record":{"amendment":[{"id":"01a2d32b-90d3-706d-90eb-9d54d5c54e49","kind":"REPLACE","number":1,"paragraph_id":"46cba777-6078-4a38-bb2d-bbbb708f7ad3","parent_id":null,"proposed_at":"2027-01-01T21:32:57.375343Z","proposed_by_id":"01a2d32b-2f06-7016-9d2f-599a5b04caae","recommendation_id":"01a2d32b-8cad-70fa-92fe-b3988a9869ca","round_table_id":"01a2d32b-2f85-7069-a9c7-b304754e72be","submitted_by_id":"01a2d32b-2ecc-7002-abc1-6639ca88f05a","text_hash":"ea8ce693c2de0b83e5f9b7b408d0efaaf215ca212edb51713294f289b08b6a40"}],"content":[{"after":"f2d0b58af8d563828f2424955f53a89f217056af4a1c7ae23d7042c9a9541842","before":null,"id":"01a2d32b-90d3-706d-90eb-9d54d5c54e49","kind":"amendment"}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":101}', '\x0753ba68732929f65ca6ccc8f9d7f6d2c5ff517b50dc53fd6984143f315e8770', '\x120e8a9c4b59e909b8dd4eef6f5b1c45654452dbf68ddb36abc6ef23c9429293'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 122, '01a2d32b-2f85-7069-a9c7-b304754e72be', 102, 'AMENDMENT_WITHDRAWN', '2027-01-01 21:32:57.832802+00', '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"at":"2027-01-01T21:32:57.832802Z","body":{"amendmentId":"01a2d32b-90d3-706d-90eb-9d54d5c54e49","recommendationId":"01a2d32b-8cad-70fa-92fe-b3988a9869ca"},"by":"01a2d32b-2ecd-708f-b3f4-f58b4583f7d9","kind":"AMENDMENT_WITHDRAWN","number":122,"omitted":0,"random":"11a72e5a9a03e2fcd33178a30a609093","record":{"content":[{"after":"058c3a25ae45f03cfcdada38ae98e9738d48418eac217f08f4ffca67ded67038","before":"f2d0b58af8d563828f2424955f53a89f217056af4a1c7ae23d7042c9a9541842","id":"01a2d32b-90d3-706d-90eb-9d54d5c54e49","kind":"amendment"}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":102}', '\x120e8a9c4b59e909b8dd4eef6f5b1c45654452dbf68ddb36abc6ef23c9429293', '\xdf8c7bd285b4bc7138ff8910a89bc32a06ea3a80c657b4e227797c6a05efb4f7'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 123, '01a2d32b-2f85-7069-a9c7-b304754e72be', 103, 'CORRIGENDUM_PROPOSED', '2027-01-01 21:32:58.058045+00', '01a2d32b-2ecd-708f-b3f4-f58b4583f7d9', '{"at":"2027-01-01T21:32:58.058045Z","body":{"corrigendumId":"01a2d32b-92c9-7084-9045-3854d188d001","recommendationId":"01a2d32b-2ff5-70b4-8ff6-a259f9269449"},"by":"01a2d32b-2ecd-708f-b3f4-f58b4583f7d9","kind":"CORRIGENDUM_PROPOSED","number":123,"omitted":0,"random":"b659d0bbb6504bf7f847827ff76a561d","record":{"content":[],"corrigendum":[{"changes_hash":"6d964e267ebb1cb9e52470d97bf94bc418f5293fb86d888e1f73920ad49fc578","id":"01a2d32b-92c9-7084-9045-3854d188d001","locale":"EN","origin_id":null,"proposed_as":"CHAIR","proposed_at":"2027-01-01T21:32:57.980253Z","proposed_by_id":"01a2d32b-2ecd-7090-951b-d048c23061dc","reason":{"hash":"445dea14fbf8f4a5798392f68910197b60986cd953e0e0ee7364f1d614d0f652","salt":"d01d0d9f7fe693f71756c1a1e97f3dc6"},"recommendation_id":"01a2d32b-2ff5-70b4-8ff6-a259f9269449","version_id":"01a2d32b-2ff5-70b5-954c-7966426aa88c"}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":103}', '\xdf8c7bd285b4bc7138ff8910a89bc32a06ea3a80c657b4e227797c6a05efb4f7', '\xa98811cf52b043f62ecf00cccce4494a964643958c99d10ffe18958be54978f5'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 124, '01a2d32b-2f85-7069-a9c7-b304754e72be', 104, 'CORRIGENDUM_ISSUED', '2027-01-01 21:32:58.296175+00', '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"at":"2027-01-01T21:32:58.296175Z","body":{"corrigendumId":"01a2d32b-92c9-7084-9045-3854d188d001","recommendationId":"01a2d32b-2ff5-70b4-8ff6-a259f9269449"},"by":"01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7","kind":"CORRIGENDUM_ISSUED","number":124,"omitted":0,"random":"8e4a8588238a7fc52939636e4f5463bf","record":{"content":[],"corrigendum_outcome":[{"corrigendum_id":"01a2d32b-92c9-7084-9045-3854d188d001","is_left_behind":false,"number":1,"recommendation_id":"01a2d32b-2ff5-70b4-8ff6-a259f9269449","settled_at":"2027-01-01T21:32:58.236208Z","settled_by_id":"01a2d32b-2ecd-708e-a447-587398392720","state":"ISSUED"}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":104}', '\xa98811cf52b043f62ecf00cccce4494a964643958c99d10ffe18958be54978f5', '\xceb4ec870d1f267ce964fec843e3708dc7f0c7651d665a8cfb9c6674ebe5cc30'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 125, '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 23, 'TRANSLATOR_ASSIGNED', '2027-01-01 21:32:58.585684+00', '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"at":"2027-01-01T21:32:58.585684Z","body":{"participationId":"01a2d32b-94d6-70fc-8dd4-d66413f74997","roundTableId":"01a2d32b-2f85-7069-a9c7-b304754e72be"},"by":"01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7","kind":"TRANSLATOR_ASSIGNED","number":125,"omitted":0,"random":"50fa487ae1ea256fdc014a88c01da00c","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topicNumber":23}', '\xceb4ec870d1f267ce964fec843e3708dc7f0c7651d665a8cfb9c6674ebe5cc30', '\x4cf5301a13ca57fa12418d59af07fdf39b423aee36950914e04c4649cf30ad4e'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 126, '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 24, 'STAFF_ADDED', '2027-01-01 21:32:58.585737+00', '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"at":"2027-01-01T21:32:58.585737Z","body":{"conferenceId":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","isSecretariat":false,"participationId":"01a2d32b-94d6-70fc-8dd4-d66413f74997"},"by":"01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7","kind":"STAFF_ADDED","number":126,"omitted":0,"random":"b100e5669fa0da304b155d730180a6c4","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topicNumber":24}', '\x4cf5301a13ca57fa12418d59af07fdf39b423aee36950914e04c4649cf30ad4e', '\xe5cf0d205f5f044dd0aece989b1fe18dfdfd6e0bad894ccba02f26580ec4ee48'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 127, '01a2d32b-2f85-7069-a9c7-b304754e72be', 105, 'STAFF_ADDED', '2027-01-01 21:32:58.585752+00', '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"at":"2027-01-01T21:32:58.585752Z","body":{"conferenceId":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","isSecretariat":false,"participationId":"01a2d32b-94d6-70fc-8dd4-d66413f74997"},"by":"01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7","kind":"STAFF_ADDED","number":127,"omitted":0,"random":"47115f71fe5129726cc7999b7c8fde15","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":105}', '\xe5cf0d205f5f044dd0aece989b1fe18dfdfd6e0bad894ccba02f26580ec4ee48', '\xc2027628d1d9e0c87771e2eaf99336d8b83516c35317470e30e03434bf911090'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 128, '01a2d32b-2f85-7069-a9c7-b304754e72be', 106, 'PROPOSAL_MADE', '2027-01-01 21:32:59.06271+00', '01a2d32b-2ecc-7003-b911-7ad4bf873992', '{"at":"2027-01-01T21:32:59.062710Z","body":{"proposalId":"01a2d32b-96cd-70b6-bedc-b1e97d922d27","recommendationId":"01a2d32b-8cad-70fa-92fe-b3988a9869ca"},"by":"01a2d32b-2ecc-7003-b911-7ad4bf873992","kind":"PROPOSAL_MADE","number":128,"omitted":0,"random":"a69ad9d28785d0eab84a3b855a252bcd","record":{"content":[],"proposal":[{"id":"01a2d32b-96cd-70b6-bedc-b1e97d922d27","locale":"FR","paragraph_id":null,"proposed_at":"2027-01-01T21:32:58.905990Z","proposed_by_id":"01a2d32b-2f06-7017-b240-c3be9adece0d","recommendation_id":"01a2d32b-8cad-70fa-92fe-b3988a9869ca","submitted_by_id":"01a2d32b-2ecc-7004-8e58-d9800cedd214","text":{"hash":"af895ee60d8ab555fb9c8e6e71b6a9b88f616408eecc44f80a2970a3f3d974cc","salt":"754c1d15416fd5ae44dfcfe56d1a97de"}}]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":106}', '\xc2027628d1d9e0c87771e2eaf99336d8b83516c35317470e30e03434bf911090', '\xc934b4d15c2cf9700eaf75bd54f584fcf9d4230b04a370697a6e975359ceff6a'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 129, '01a2d32b-2f85-7069-a9c7-b304754e72be', 107, 'COMMENT_POSTED', '2027-01-01 21:32:59.102291+00', '01a2d32b-2ec8-70c1-b11f-c32dbc620fa4', '{"at":"2027-01-01T21:32:59.102291Z","body":{"audience":"BODY","commentId":"01a2d32b-9753-7009-8d15-025e6d381a09","recommendationId":"01a2d32b-8cad-70fa-92fe-b3988a9869ca"},"by":"01a2d32b-2ec8-70c1-b11f-c32dbc620fa4","kind":"COMMENT_POSTED","number":129,"omitted":0,"random":"f12b886129ec9c13ff3d49661cca07da","record":{"comment":[{"audience":"BODY","author_id":"01a2d32b-2ecc-7000-b0b6-b8d9cc6f7244","body":{"hash":"b807a3fbc3fe2aad101f4c3e062d398b6dd9d96a5a9b6ea23aa27d54a3577dec","salt":"e258f295a89ea91003b129af084b1c1c"},"id":"01a2d32b-9753-7009-8d15-025e6d381a09","paragraph_id":null,"parent_id":null,"posted_at":"2027-01-01T21:32:59.083947Z","quote":null,"recommendation_id":"01a2d32b-8cad-70fa-92fe-b3988a9869ca"}],"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":107}', '\xc934b4d15c2cf9700eaf75bd54f584fcf9d4230b04a370697a6e975359ceff6a', '\x85a22e5eb1560923ff6a8999165b1603abd3f9b615e950f7d2935e0a9a2143ea'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 130, '01a2d32b-2f85-7069-a9c7-b304754e72be', 108, 'TRANSLATIONS_CHANGED', '2027-01-01 21:32:59.637201+00', '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"at":"2027-01-01T21:32:59.637201Z","body":{"audience":"BODY","recommendationId":"01a2d32b-8cad-70fa-92fe-b3988a9869ca","subjectIds":["01a2d32b-9753-7009-8d15-025e6d381a09"]},"by":"01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7","kind":"TRANSLATIONS_CHANGED","number":130,"omitted":0,"random":"8b58f13368116466199fd2de35bce893","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":108}', '\x85a22e5eb1560923ff6a8999165b1603abd3f9b615e950f7d2935e0a9a2143ea', '\xc1a99919eb75cd045413c485b2802d8d508e7950f80e5f0e964e2e7ffab4add0'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 131, '01a2d32b-2f85-7069-a9c7-b304754e72be', 109, 'COMMENT_POSTED', '2027-01-01 21:32:59.773282+00', '01a2d32b-2ecc-7001-96d5-75facbf53677', '{"at":"2027-01-01T21:32:59.773282Z","body":{"audience":"BODY","commentId":"01a2d32b-99e0-70cd-b710-556831bfa6dc","recommendationId":"01a2d32b-8cad-70fa-92fe-b3988a9869ca"},"by":"01a2d32b-2ecc-7001-96d5-75facbf53677","kind":"COMMENT_POSTED","number":131,"omitted":0,"random":"b4af6dd4f6fda011aefad1104373293a","record":{"comment":[{"audience":"BODY","author_id":"01a2d32b-2ecc-7002-abc1-6639ca88f05a","body":{"hash":"9fb57896e8ca7e9211da22c272c3299d8ddce4814bf3711e1634fcf5d3251d88","salt":"c5cc6f8407f12a71545244f6d965b3ab"},"id":"01a2d32b-99e0-70cd-b710-556831bfa6dc","paragraph_id":null,"parent_id":null,"posted_at":"2027-01-01T21:32:59.709063Z","quote":null,"recommendation_id":"01a2d32b-8cad-70fa-92fe-b3988a9869ca"}],"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":109}', '\xc1a99919eb75cd045413c485b2802d8d508e7950f80e5f0e964e2e7ffab4add0', '\x05c9ef33ed61294c6512d85a38916f28ee52bf11621c77e5eac2635289112000'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 132, '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 25, 'MACHINE_TRANSLATION_SWITCHED', '2027-01-01 21:33:00.335622+00', '01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7', '{"at":"2027-01-01T21:33:00.335622Z","body":{"destination":{"hash":"ebb3348718d48df92036c723b6fa81ab5922175c7b9957ab41f6a31bf86fdca1","salt":"a2714203f496fc9426620fbccd8ad559"}},"by":"01a2d32b-2ecc-7013-a56c-5c4bbd92f5f7","kind":"MACHINE_TRANSLATION_SWITCHED","number":132,"omitted":0,"random":"1435703782f327ee7b23cfabb334c40d","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topicNumber":25}', '\x05c9ef33ed61294c6512d85a38916f28ee52bf11621c77e5eac2635289112000', '\x8afd2516122e0b2bd27efb70a3406f9c89887e95b25ad1e74949bc09428822bd'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 133, '01a2d32b-2f85-7069-a9c7-b304754e72be', 110, 'TRANSLATIONS_CHANGED', '2027-01-01 21:33:02.457055+00', NULL, '{"at":"2027-01-01T21:33:02.457055Z","body":{"agendaItemId":"01a2d32b-2fcb-707c-bb43-5e86a4387d7f","subjectIds":["01a2d32b-65cc-7000-8660-e1cfa32cb388","01a2d32b-67c1-70a0-b02e-bdf1bedc0841","01a2d32b-673c-709b-9556-7a0683f92115","01a2d32b-68e3-7034-be75-7611275f0bd5","01a2d32b-6562-70c7-8858-0cf0c9701079"]},"by":null,"kind":"TRANSLATIONS_CHANGED","number":133,"omitted":0,"random":"857a9016b8993ae2cba64a3413d1835e","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":110}', '\x8afd2516122e0b2bd27efb70a3406f9c89887e95b25ad1e74949bc09428822bd', '\x00bd139f2025d8b7cac2056ddc6834907e17e88c1ab31d2c72bcf5e084b2eccb'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 134, '01a2d32b-2f85-7069-a9c7-b304754e72be', 111, 'TRANSLATIONS_CHANGED', '2027-01-01 21:33:02.457096+00', NULL, '{"at":"2027-01-01T21:33:02.457096Z","body":{"audience":"BODY","recommendationId":"01a2d32b-2ff5-70b4-8ff6-a259f9269449","subjectIds":["01a2d32b-425d-705e-9f2a-25bb17b072c8"]},"by":null,"kind":"TRANSLATIONS_CHANGED","number":134,"omitted":0,"random":"99b6b4b9c27e4b573c231e9a938991c9","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":111}', '\x00bd139f2025d8b7cac2056ddc6834907e17e88c1ab31d2c72bcf5e084b2eccb', '\xd68cb0d51e9e122ce627de5da833843987459b9399ef7265742f2cbb99e697f9'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 135, '01a2d32b-2f85-7069-a9c7-b304754e72be', 112, 'TRANSLATIONS_CHANGED', '2027-01-01 21:33:03.306488+00', NULL, '{"at":"2027-01-01T21:33:03.306488Z","body":{"audience":"BODY","recommendationId":"01a2d32b-8cad-70fa-92fe-b3988a9869ca","subjectIds":["01a2d32b-99e0-70cd-b710-556831bfa6dc"]},"by":null,"kind":"TRANSLATIONS_CHANGED","number":135,"omitted":0,"random":"8986c3a16800911d067f9e4ec9001891","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":112}', '\xd68cb0d51e9e122ce627de5da833843987459b9399ef7265742f2cbb99e697f9', '\xcf84fa14b9c84bb7e024fc3b57d67be4a13fd00da04c5e05abed1f8dd383f2f4'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 136, '01a2d32b-2f85-7069-a9c7-b304754e72be', 113, 'COMMENT_POSTED', '2027-01-01 21:33:04.109478+00', '01a2d32b-2ec8-70c1-b11f-c32dbc620fa4', '{"at":"2027-01-01T21:33:04.109478Z","body":{"audience":"BODY","commentId":"01a2d32b-aac7-70c9-b1bb-7a8e59d2d999","recommendationId":"01a2d32b-8cad-70fa-92fe-b3988a9869ca"},"by":"01a2d32b-2ec8-70c1-b11f-c32dbc620fa4","kind":"COMMENT_POSTED","number":136,"omitted":0,"random":"cbf559639d0fcb9c8fd24580c1566b0b","record":{"comment":[{"audience":"BODY","author_id":"01a2d32b-2ecc-7000-b0b6-b8d9cc6f7244","body":{"hash":"15a2969b8dc97b54c749484b5e0dfbf01f1ec18ff150a505dd4d1d368b96eece","salt":"54b7323ced0a912be7d5df102e8d8e1c"},"id":"01a2d32b-aac7-70c9-b1bb-7a8e59d2d999","paragraph_id":null,"parent_id":null,"posted_at":"2027-01-01T21:33:04.042421Z","quote":null,"recommendation_id":"01a2d32b-8cad-70fa-92fe-b3988a9869ca"}],"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2f85-7069-a9c7-b304754e72be","topicNumber":113}', '\xcf84fa14b9c84bb7e024fc3b57d67be4a13fd00da04c5e05abed1f8dd383f2f4', '\x853d0fc1cdd65411509ed45eac46dcc8d92d46cc8b3d199812d75c758f67cbe3'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 137, '01a2d32b-2df8-706d-baac-79e7b05a9fa9', 26, 'EVENTS_KEPT', '2027-01-01 21:33:38.490223+00', NULL, '{"at":"2027-01-01T21:33:38.490223Z","body":{"days":36500},"by":null,"kind":"EVENTS_KEPT","number":137,"omitted":0,"random":"5dada37be04bc59b8a7c294bf9646bc9","record":{"content":[]},"scope":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topic":"01a2d32b-2df8-706d-baac-79e7b05a9fa9","topicNumber":26}', '\x853d0fc1cdd65411509ed45eac46dcc8d92d46cc8b3d199812d75c758f67cbe3', '\x2368b835316e1e10e6032fd7e415f6ecf4e6e84943b1ce13a78e593e0f7e266e');


--
-- Data for Name: trail_head; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.trail_head VALUES
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 12, '\xd84ef2290335cd0178c8295e5e20f4953e5837aedce19e6129fbb4721ebe405d', 'eyJhbGciOiJFZERTQSIsInR5cCI6InJvdHVuZGEtaGVhZCtqd3MiLCJraWQiOiJqVzR1ZkNQNHNVY0szMndmTm50N2hNR1hncVh6NjRVcWtoeVRXNlVGbG1FIn0.eyJzY29wZSI6IjAxYTJkMzJiLTJkZjgtNzA2ZC1iYWFjLTc5ZTdiMDVhOWZhOSIsIm51bWJlciI6MTIsImhhc2giOiJkODRlZjIyOTAzMzVjZDAxNzhjODI5NWU1ZTIwZjQ5NTNlNTgzN2FlZGNlMTllNjEyOWZiYjQ3MjFlYmU0MDVkIiwiYXQiOiIyMDI3LTAxLTAxVDIxOjMyOjMzLjU0NzMwN1oifQ.DDYWpPN9Y4f4TEM0PI7IHf53mNi5cTDgBsyy67zZ4Dr6BWr_mAe3DOh0jjjA3wGmoItGO26BtNm2xQ3QoG90Bg', '2027-01-01 21:32:33.547307+00'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 39, '\x14d94eed45fea70fc2d51f41dbb269ea92db28216049202f2558bab51dd059a6', 'eyJhbGciOiJFZERTQSIsInR5cCI6InJvdHVuZGEtaGVhZCtqd3MiLCJraWQiOiJqVzR1ZkNQNHNVY0szMndmTm50N2hNR1hncVh6NjRVcWtoeVRXNlVGbG1FIn0.eyJzY29wZSI6IjAxYTJkMzJiLTJkZjgtNzA2ZC1iYWFjLTc5ZTdiMDVhOWZhOSIsIm51bWJlciI6MzksImhhc2giOiIxNGQ5NGVlZDQ1ZmVhNzBmYzJkNTFmNDFkYmIyNjllYTkyZGIyODIxNjA0OTIwMmYyNTU4YmFiNTFkZDA1OWE2IiwiYXQiOiIyMDI3LTAxLTAxVDIxOjMyOjQwLjA0OTE2MVoifQ.i9JyidrBgS_hqoYF7zQTShe65GT2qpR3vWaqyGmx70JCulAMqTuEyAEgkHo3-1rrSFnUgk77L43xYilWt3XPDA', '2027-01-01 21:32:40.049161+00'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 51, '\xe396342b95982cb8a18524438e2f1a21360e6b09e02a43ce6929d655951c2d10', 'eyJhbGciOiJFZERTQSIsInR5cCI6InJvdHVuZGEtaGVhZCtqd3MiLCJraWQiOiJqVzR1ZkNQNHNVY0szMndmTm50N2hNR1hncVh6NjRVcWtoeVRXNlVGbG1FIn0.eyJzY29wZSI6IjAxYTJkMzJiLTJkZjgtNzA2ZC1iYWFjLTc5ZTdiMDVhOWZhOSIsIm51bWJlciI6NTEsImhhc2giOiJlMzk2MzQyYjk1OTgyY2I4YTE4NTI0NDM4ZTJmMWEyMTM2MGU2YjA5ZTAyYTQzY2U2OTI5ZDY1NTk1MWMyZDEwIiwiYXQiOiIyMDI3LTAxLTAxVDIxOjMyOjQxLjY4MDM5OFoifQ.Sv8jA93bhLgjZc6j6HGi1UVWpAZD9bBiUkT-t_gYyZv1XKfj3eb0c_S4A-ILQOQL-8kNu2VDpNrDdVRTtyGtBQ', '2027-01-01 21:32:41.680398+00'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 52, '\x98c5c969815c7481d9389fe42426e4783a3ec000fe3b8de152410502858fcf18', 'eyJhbGciOiJFZERTQSIsInR5cCI6InJvdHVuZGEtaGVhZCtqd3MiLCJraWQiOiJqVzR1ZkNQNHNVY0szMndmTm50N2hNR1hncVh6NjRVcWtoeVRXNlVGbG1FIn0.eyJzY29wZSI6IjAxYTJkMzJiLTJkZjgtNzA2ZC1iYWFjLTc5ZTdiMDVhOWZhOSIsIm51bWJlciI6NTIsImhhc2giOiI5OGM1Yzk2OTgxNWM3NDgxZDkzODlmZTQyNDI2ZTQ3ODNhM2VjMDAwZmUzYjhkZTE1MjQxMDUwMjg1OGZjZjE4IiwiYXQiOiIyMDI3LTAxLTAxVDIxOjMyOjQyLjYxMTI5OVoifQ.ZVGSWlc6B0l0tyTB6GnEUs5U6yTNgM27eQlf0uSwGstteKx55lMbiZyN2dtwMeKSRse_v6vFqphPljbW_tUiAQ', '2027-01-01 21:32:42.611299+00'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 54, '\x68bf0e51ed4771e8923ab9cca5818e6a37d7859028d0d1735ecc72d7e6634506', 'eyJhbGciOiJFZERTQSIsInR5cCI6InJvdHVuZGEtaGVhZCtqd3MiLCJraWQiOiJqVzR1ZkNQNHNVY0szMndmTm50N2hNR1hncVh6NjRVcWtoeVRXNlVGbG1FIn0.eyJzY29wZSI6IjAxYTJkMzJiLTJkZjgtNzA2ZC1iYWFjLTc5ZTdiMDVhOWZhOSIsIm51bWJlciI6NTQsImhhc2giOiI2OGJmMGU1MWVkNDc3MWU4OTIzYWI5Y2NhNTgxOGU2YTM3ZDc4NTkwMjhkMGQxNzM1ZWNjNzJkN2U2NjM0NTA2IiwiYXQiOiIyMDI3LTAxLTAxVDIxOjMyOjQ1LjY3OTcyOFoifQ.RbsptmRK6drAb26AcSXzDLZi4Q96Q4RVO-NPkdGcEAR2-XEN0mwXd25kh9lkSF48oMurYWuuN4_-zOAgJ_n_DQ', '2027-01-01 21:32:45.679728+00'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 55, '\x112883245e1a398038307c54ba05af6c8e02da393b1433b96f1da285038bbb20', 'eyJhbGciOiJFZERTQSIsInR5cCI6InJvdHVuZGEtaGVhZCtqd3MiLCJraWQiOiJqVzR1ZkNQNHNVY0szMndmTm50N2hNR1hncVh6NjRVcWtoeVRXNlVGbG1FIn0.eyJzY29wZSI6IjAxYTJkMzJiLTJkZjgtNzA2ZC1iYWFjLTc5ZTdiMDVhOWZhOSIsIm51bWJlciI6NTUsImhhc2giOiIxMTI4ODMyNDVlMWEzOTgwMzgzMDdjNTRiYTA1YWY2YzhlMDJkYTM5M2IxNDMzYjk2ZjFkYTI4NTAzOGJiYjIwIiwiYXQiOiIyMDI3LTAxLTAxVDIxOjMyOjQ2LjAyOTYxMVoifQ.C-TdG49p5X5cYo41k6ratx0o2K0mzpWUTs2EimrDCZ-1Aaib08tVtY2qQwmGwe3XrSXCsitDBA_tyIB63P2HBw', '2027-01-01 21:32:46.029611+00'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 89, '\x2aba5ae755619d53dcd1fe55f8558d7314c086a4512f712717081366cc4f9cb2', 'eyJhbGciOiJFZERTQSIsInR5cCI6InJvdHVuZGEtaGVhZCtqd3MiLCJraWQiOiJqVzR1ZkNQNHNVY0szMndmTm50N2hNR1hncVh6NjRVcWtoeVRXNlVGbG1FIn0.eyJzY29wZSI6IjAxYTJkMzJiLTJkZjgtNzA2ZC1iYWFjLTc5ZTdiMDVhOWZhOSIsIm51bWJlciI6ODksImhhc2giOiIyYWJhNWFlNzU1NjE5ZDUzZGNkMWZlNTVmODU1OGQ3MzE0YzA4NmE0NTEyZjcxMjcxNzA4MTM2NmNjNGY5Y2IyIiwiYXQiOiIyMDI3LTAxLTAxVDIxOjMyOjUxLjczOTgwNloifQ.0nRdpCn3hTaz14sdX3K3rxKMjQzNkD94-zd1hzfH7QL8U2YWgOErxmiwd4ZexEqLCTQ-wNg75yR8KIQBteioDA', '2027-01-01 21:32:51.739806+00'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 90, '\x0e8a319b626c4e4750d36abe496646e0527dd1dd496098b316935d3913897e8c', 'eyJhbGciOiJFZERTQSIsInR5cCI6InJvdHVuZGEtaGVhZCtqd3MiLCJraWQiOiJqVzR1ZkNQNHNVY0szMndmTm50N2hNR1hncVh6NjRVcWtoeVRXNlVGbG1FIn0.eyJzY29wZSI6IjAxYTJkMzJiLTJkZjgtNzA2ZC1iYWFjLTc5ZTdiMDVhOWZhOSIsIm51bWJlciI6OTAsImhhc2giOiIwZThhMzE5YjYyNmM0ZTQ3NTBkMzZhYmU0OTY2NDZlMDUyN2RkMWRkNDk2MDk4YjMxNjkzNWQzOTEzODk3ZThjIiwiYXQiOiIyMDI3LTAxLTAxVDIxOjMyOjUyLjAwNDQ4OVoifQ.SfU8xbiSjkZ-aNp2fuIxmJw46Huux2sJFb25v7IuGYtQ34AtkFvNQ-xcH5TA5UwWDPfTXz0j8G_PhrEQzbsmDA', '2027-01-01 21:32:52.004489+00'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 100, '\x323fbf2d9713213088b0e8c2255c10d101d30151451907df0eae1ac45c74209d', 'eyJhbGciOiJFZERTQSIsInR5cCI6InJvdHVuZGEtaGVhZCtqd3MiLCJraWQiOiJqVzR1ZkNQNHNVY0szMndmTm50N2hNR1hncVh6NjRVcWtoeVRXNlVGbG1FIn0.eyJzY29wZSI6IjAxYTJkMzJiLTJkZjgtNzA2ZC1iYWFjLTc5ZTdiMDVhOWZhOSIsIm51bWJlciI6MTAwLCJoYXNoIjoiMzIzZmJmMmQ5NzEzMjEzMDg4YjBlOGMyMjU1YzEwZDEwMWQzMDE1MTQ1MTkwN2RmMGVhZTFhYzQ1Yzc0MjA5ZCIsImF0IjoiMjAyNy0wMS0wMVQyMTozMjo1My44MDM4NTNaIn0.U7gyEVbNHz8FcrftFzssmpbEwxXgXjKbTBH0mkhQpnrFCCiczPk7ccm8lqgh4uU-B1ZStjU1u76E1eWauqK3CA', '2027-01-01 21:32:53.803853+00'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 104, '\x56f5e631df306b05382f64149a824e1d930ecb12ceda3dd338cc1ab59228ae5f', 'eyJhbGciOiJFZERTQSIsInR5cCI6InJvdHVuZGEtaGVhZCtqd3MiLCJraWQiOiJqVzR1ZkNQNHNVY0szMndmTm50N2hNR1hncVh6NjRVcWtoeVRXNlVGbG1FIn0.eyJzY29wZSI6IjAxYTJkMzJiLTJkZjgtNzA2ZC1iYWFjLTc5ZTdiMDVhOWZhOSIsIm51bWJlciI6MTA0LCJoYXNoIjoiNTZmNWU2MzFkZjMwNmIwNTM4MmY2NDE0OWE4MjRlMWQ5MzBlY2IxMmNlZGEzZGQzMzhjYzFhYjU5MjI4YWU1ZiIsImF0IjoiMjAyNy0wMS0wMVQyMTozMjo1NC4zMzI1NjJaIn0.zxAJ7KMKe4Xbrc6UA7sEf5WftzcvTujKcjshMbSVhI15hLajbU7atTGBOES7BJ5hQ5y5vbfz2HTBVb8NAdaVDQ', '2027-01-01 21:32:54.332562+00'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 116, '\xad43245f047c796efb0f4e07076568c6dfed546241854732b10c32a8d91e4697', 'eyJhbGciOiJFZERTQSIsInR5cCI6InJvdHVuZGEtaGVhZCtqd3MiLCJraWQiOiJqVzR1ZkNQNHNVY0szMndmTm50N2hNR1hncVh6NjRVcWtoeVRXNlVGbG1FIn0.eyJzY29wZSI6IjAxYTJkMzJiLTJkZjgtNzA2ZC1iYWFjLTc5ZTdiMDVhOWZhOSIsIm51bWJlciI6MTE2LCJoYXNoIjoiYWQ0MzI0NWYwNDdjNzk2ZWZiMGY0ZTA3MDc2NTY4YzZkZmVkNTQ2MjQxODU0NzMyYjEwYzMyYThkOTFlNDY5NyIsImF0IjoiMjAyNy0wMS0wMVQyMTozMjo1Ni40NjkxOTFaIn0.PqDrcbb_U-anITFaAoLfEmc-ZJlGJxBe1io-j2mLPhlyGS1HDC4c_ft0DTDE_g3fx2FVxUNJZPDrYOAXIRLABg', '2027-01-01 21:32:56.469191+00'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 124, '\xceb4ec870d1f267ce964fec843e3708dc7f0c7651d665a8cfb9c6674ebe5cc30', 'eyJhbGciOiJFZERTQSIsInR5cCI6InJvdHVuZGEtaGVhZCtqd3MiLCJraWQiOiJqVzR1ZkNQNHNVY0szMndmTm50N2hNR1hncVh6NjRVcWtoeVRXNlVGbG1FIn0.eyJzY29wZSI6IjAxYTJkMzJiLTJkZjgtNzA2ZC1iYWFjLTc5ZTdiMDVhOWZhOSIsIm51bWJlciI6MTI0LCJoYXNoIjoiY2ViNGVjODcwZDFmMjY3Y2U5NjRmZWM4NDNlMzcwOGRjN2YwYzc2NTFkNjY1YThjZmI5YzY2NzRlYmU1Y2MzMCIsImF0IjoiMjAyNy0wMS0wMVQyMTozMjo1OC4zNDY1ODlaIn0.e7KtW2_7yE45CB7AWIQasiuU3HA5CzyhIvQ5NvVMr1AmFEXwFcYfvfLZZE6low86KHdhnNe3ghLpkk7xcSR6AA', '2027-01-01 21:32:58.346589+00'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 136, '\x853d0fc1cdd65411509ed45eac46dcc8d92d46cc8b3d199812d75c758f67cbe3', 'eyJhbGciOiJFZERTQSIsInR5cCI6InJvdHVuZGEtaGVhZCtqd3MiLCJraWQiOiJqVzR1ZkNQNHNVY0szMndmTm50N2hNR1hncVh6NjRVcWtoeVRXNlVGbG1FIn0.eyJzY29wZSI6IjAxYTJkMzJiLTJkZjgtNzA2ZC1iYWFjLTc5ZTdiMDVhOWZhOSIsIm51bWJlciI6MTM2LCJoYXNoIjoiODUzZDBmYzFjZGQ2NTQxMTUwOWVkNDVlYWM0NmRjYzhkOTJkNDZjYzhiM2QxOTk4MTJkNzVjNzU4ZjY3Y2JlMyIsImF0IjoiMjAyNy0wMS0wMVQyMTozMzowNS41MDIwNDZaIn0.7Qhw0wR_uZWLdeyca1GqYU_BHqtliARkEUQWMiJzQE28YDPIlCG6Ce8fgmKYV4JfbfL7u2oQCWRKd9T1KIoxCw', '2027-01-01 21:33:05.502046+00'),
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 137, '\x2368b835316e1e10e6032fd7e415f6ecf4e6e84943b1ce13a78e593e0f7e266e', 'eyJhbGciOiJFZERTQSIsInR5cCI6InJvdHVuZGEtaGVhZCtqd3MiLCJraWQiOiJqVzR1ZkNQNHNVY0szMndmTm50N2hNR1hncVh6NjRVcWtoeVRXNlVGbG1FIn0.eyJzY29wZSI6IjAxYTJkMzJiLTJkZjgtNzA2ZC1iYWFjLTc5ZTdiMDVhOWZhOSIsIm51bWJlciI6MTM3LCJoYXNoIjoiMjM2OGI4MzUzMTZlMWUxMGU2MDMyZmQ3ZTQxNWY2ZWNmNGU2ZTg0OTQzYjFjZTEzYTc4ZTU5M2UwZjdlMjY2ZSIsImF0IjoiMjAyNy0wMS0wMVQyMTozNDowNC45Mjg5MzJaIn0.kRo6My2I4R7M7lwAKxPZ7K1sWhU1dIl7RT2vTUKQPXpBxZx5raXEQazX0_dT8EDWZrUREylTYOvBvE4fuu2wBA', '2027-01-01 21:34:04.928932+00');


--
-- Data for Name: translation; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.translation VALUES
	('01a2d32b-9753-7009-8d15-025e6d381a09', '', 'FR', '01a2d32b-2f85-7069-a9c7-b304754e72be', false, 'Nous avons deux remorqueurs.', 'We have two tugs.', 'EN', NULL, '01a2d32b-2ecd-708e-a447-587398392720', '2027-01-01 21:32:59.60657+00'),
	('01a2d32b-96cd-70b6-bedc-b1e97d922d27', '', 'EN', '01a2d32b-2f85-7069-a9c7-b304754e72be', true, 'efnboef vo sbqqpsu.', 'Demande un rapport.', 'FR', '1gkmYW_BW1Pp3eurctAffH4Dro6KJGRHMLrBwfs5xE8', NULL, '2027-01-01 21:33:01.406912+00'),
	('01a2d32b-63bd-70fc-ae3a-f7a6bc3e37ff', '', 'FR', '01a2d32b-2f85-7069-a9c7-b304754e72be', true, 'wtigu wruvtgco cwvjqtkvkgu vq tgrqtv tkukpi ycvgt ykvjkp vgp okpwvgu.', 'Urges upstream authorities to report rising water within ten minutes.', 'EN', 'qlRMW4weRyIfdDKLEB9pfnoTZVdKmRrvpn6Loi3X35Y', NULL, '2027-01-01 21:33:01.44627+00'),
	('01a2d32b-65cc-7000-8660-e1cfa32cb388', '', 'FR', '01a2d32b-2f85-7069-a9c7-b304754e72be', true, 'dctigu twp jcnh gorva kp cwiwuv.', 'Barges run half empty in August.', 'EN', 'yNo-9TO6GeGJrfdKyyqWuuFKIz4Lne-sJFbYG9-Imqo', NULL, '2027-01-01 21:33:02.332096+00'),
	('01a2d32b-67c1-70a0-b02e-bdf1bedc0841', '', 'FR', '01a2d32b-2f85-7069-a9c7-b304754e72be', true, 'tgrcktu enqug qwt nqemu hqt yggmu.', 'Repairs close our locks for weeks.', 'EN', 'DEz4x4KFiQPcJCnY68bbxmMBIniDOqdFKL27-1jsteA', NULL, '2027-01-01 21:33:02.332554+00'),
	('01a2d32b-673c-709b-9556-7a0683f92115', '', 'FR', '01a2d32b-2f85-7069-a9c7-b304754e72be', true, 'nqy ycvgt', 'Low water', 'EN', 'GiZ2v3kLh5Ng648x-tXV6bB8E9LBnnamGxKGe08n3II', NULL, '2027-01-01 21:33:02.332774+00'),
	('01a2d32b-68e3-7034-be75-7611275f0bd5', '', 'FR', '01a2d32b-2f85-7069-a9c7-b304754e72be', true, 'qnf nqemu', 'Old locks', 'EN', 'LEe3nckLgY3OQMbg6K1h92UuSQKI5tbihzSLojak5ek', NULL, '2027-01-01 21:33:02.33282+00'),
	('01a2d32b-6562-70c7-8858-0cf0c9701079', '', 'FR', '01a2d32b-2f85-7069-a9c7-b304754e72be', true, 'yjcv jkpfgtu ujkrrkpi oquv?', 'What hinders shipping most?', 'EN', 'SSSsNsuQSCBXyJxkzj2Tw5_bYXC_7umoj3F9cIlYgpU', NULL, '2027-01-01 21:33:02.332851+00'),
	('01a2d32b-425d-705e-9f2a-25bb17b072c8', '', 'FR', '01a2d32b-2f85-7069-a9c7-b304754e72be', true, 'cwuvtkc uwrrqtvu vjku.', 'Austria supports this.', 'EN', 'icJL-B5g_ffd0IvBlz0V-dbuDrhkOYxVhO1h76y_AnY', NULL, '2027-01-01 21:33:02.332894+00'),
	('01a2d32b-99e0-70cd-b710-556831bfa6dc', '', 'FR', '01a2d32b-2f85-7069-a9c7-b304754e72be', true, 'yjq rcau hqt vjg hwgn?', 'Who pays for the fuel?', 'EN', 'vrxqlxAWoIaoETAuCBfmsO7cNcZZHHS-nyyFH6kCY_k', NULL, '2027-01-01 21:33:03.275389+00'),
	('01a2d32b-3002-70b3-b55c-de8b7c0b9f72', '', 'FR', '01a2d32b-2f85-7069-a9c7-b304754e72be', true, 'hnqqf yctpkpiu', 'Flood warnings', 'EN', '788iZzYcwKyIMHceyG1QiNur7f4MJn-TrxrSTWimqfw', NULL, '2027-01-01 21:33:03.275685+00'),
	('01a2d32b-300a-70dc-8954-b3532b9b84d0', '', 'FR', '01a2d32b-2f85-7069-a9c7-b304754e72be', true, 'hkuj ncffgtu', 'Fish ladders', 'EN', 'ccRAB9SX4_A80yuh6BOqOOZpwKokoKap_99zYmMCln4', NULL, '2027-01-01 21:33:03.275731+00'),
	('01a2d32b-8cad-70fa-92fe-b3988a9869ca', '', 'FR', '01a2d32b-2f85-7069-a9c7-b304754e72be', true, 'keg dtgcmgtu', 'Ice breakers', 'EN', 'c0kFLSbj5Xznxsx_00ek7jRcfT6mRjKiWNXerVebVxs', NULL, '2027-01-01 21:33:03.275764+00'),
	('01a2d32b-3002-70b3-b55c-de8b7c0b9f72', 'c7a54f67-8e1e-4bd0-a5c0-a42421676547', 'FR', '01a2d32b-2f85-7069-a9c7-b304754e72be', true, 'wtigu wruvtgco cwvjqtkvkgu vq tgrqtv tkukpi ycvgt ykvjkp cp jqwt.', 'Urges upstream authorities to report rising water within an hour.', 'EN', '1D6PaMCKQFCml9locDsRqMAzytOs5QFly8dwUKNjuqY', NULL, '2027-01-01 21:33:03.275793+00'),
	('01a2d32b-300a-70dc-8954-b3532b9b84d0', 'a53872cf-a29f-4041-919d-7b04577b3ffa', 'FR', '01a2d32b-2f85-7069-a9c7-b304754e72be', true, 'kpxkvgu qypgtu qh fcou vq ngv ggn, ucnoqp cpf uvwtigqp rcuu.', 'Invites owners of dams to let eel, salmon and sturgeon pass.', 'EN', '74Pzc4xMytQQcEGYyqZ-VOYfBuQE2LrQFaAlWux1nTk', NULL, '2027-01-01 21:33:03.276044+00'),
	('01a2d32b-8cad-70fa-92fe-b3988a9869ca', '46cba777-6078-4a38-bb2d-bbbb708f7ad3', 'FR', '01a2d32b-2f85-7069-a9c7-b304754e72be', true, 'ecnnu qp rqtvu vq ngpf vjgkt vwiu kp lcpwcta.', 'Calls on ports to lend their tugs in January.', 'EN', 'itxXDI5fkkgIOGDO49iUD86zWS8QHo07-gxog-JulU0', NULL, '2027-01-01 21:33:03.276226+00');


--
-- Data for Name: translation_claim; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.translation_claim VALUES
	('01a2d32b-99e0-70cd-b710-556831bfa6dc', '', 'FR', '01a2d32b-2f85-7069-a9c7-b304754e72be', '01a2d32b-2ecd-708e-a447-587398392720', '2027-01-01 21:33:59.977349+00');


--
-- Data for Name: translation_consent; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.translation_consent VALUES
	('01a2d32b-2df8-706d-baac-79e7b05a9fa9', 'http://127.0.0.1:37907', NULL);


--
-- Data for Name: translation_job; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.translation_job VALUES
	('01a2d32b-aac7-70c9-b1bb-7a8e59d2d999', '', 'FR', '01a2d32b-2f85-7069-a9c7-b304754e72be', 'The port that borrows them.', 'EN', 'W33_cl_q0fsQf0Az4HdIRtQ8mJrUHQm2ktzrbFSNccw', 1, '2027-01-01 21:33:04.50085+00', '2027-01-01 21:33:04.863474+00', 0);


--
-- Data for Name: translation_request; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.translation_request VALUES
	('01a2d32b-99e0-70cd-b710-556831bfa6dc', '', 'FR', '01a2d32b-2f85-7069-a9c7-b304754e72be', '01a2d32b-2ecc-7004-8e58-d9800cedd214');


--
-- Data for Name: translation_scan; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.translation_scan VALUES
	('01a2d32b-2f85-7069-a9c7-b304754e72be', 113, '{EN,FR}');


--
-- Data for Name: translator; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.translator VALUES
	('01a2d32b-2f85-7069-a9c7-b304754e72be', '01a2d32b-94d6-70fc-8dd4-d66413f74997');


--
-- Data for Name: vote; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.vote VALUES
	('01a2d32b-4378-703c-96c6-d674bff13dc0', '01a2d32b-2f06-7015-81f9-acf135d76b5c', 'FOR', '2027-01-01 21:32:38.346661+00', '01a2d32b-2f68-702e-979e-d49c28130ce0', 'DEVICE'),
	('01a2d32b-4378-703c-96c6-d674bff13dc0', '01a2d32b-2f06-7016-9d2f-599a5b04caae', 'FOR', '2027-01-01 21:32:38.483971+00', '01a2d32b-2f68-702f-a8e5-21084bb99036', 'DEVICE'),
	('01a2d32b-4378-703c-96c6-d674bff13dc0', '01a2d32b-2f06-7017-b240-c3be9adece0d', 'FOR', '2027-01-01 21:32:38.55521+00', '01a2d32b-2f68-7030-b19b-c63d8e0f4b54', 'DEVICE'),
	('01a2d32b-4378-703c-96c6-d674bff13dc0', '01a2d32b-2f06-7018-ac4d-5b74df1b950b', 'FOR', '2027-01-01 21:32:38.64004+00', '01a2d32b-2f68-7031-9448-39152b9e0820', 'DEVICE'),
	('01a2d32b-4378-703c-96c6-d674bff13dc0', '01a2d32b-2f06-7019-9a7a-ed4104646784', 'FOR', '2027-01-01 21:32:38.715957+00', '01a2d32b-2f68-7032-84ae-a55b80ab2339', 'DEVICE'),
	('01a2d32b-4378-703c-96c6-d674bff13dc0', '01a2d32b-2f06-701a-b613-1ce29c065d00', 'FOR', '2027-01-01 21:32:38.881375+00', '01a2d32b-2f68-7033-940a-e5e0c3745ca7', 'DEVICE'),
	('01a2d32b-4378-703c-96c6-d674bff13dc0', '01a2d32b-2f06-701b-b367-fdef608b7f45', 'FOR', '2027-01-01 21:32:38.945854+00', '01a2d32b-2f68-7034-a43b-90099fd337c1', 'DEVICE'),
	('01a2d32b-4378-703c-96c6-d674bff13dc0', '01a2d32b-2f06-701c-b909-7f218b6e7498', 'FOR', '2027-01-01 21:32:39.025581+00', '01a2d32b-2f68-7035-b11a-4e2d1d7729c3', 'DEVICE'),
	('01a2d32b-4378-703c-96c6-d674bff13dc0', '01a2d32b-2f06-701d-9ff5-f3087165f79f', 'AGAINST', '2027-01-01 21:32:39.10994+00', '01a2d32b-2f68-7036-94b7-1c7edeba3fe1', 'DEVICE'),
	('01a2d32b-4378-703c-96c6-d674bff13dc0', '01a2d32b-2f06-701e-887b-4e1e4824adc2', 'AGAINST', '2027-01-01 21:32:39.198741+00', '01a2d32b-2f68-7037-9c7d-6fea65255ffa', 'DEVICE'),
	('01a2d32b-4cf8-7051-98d8-9626b0a2d655', '01a2d32b-2f06-7015-81f9-acf135d76b5c', 'FOR', '2027-01-01 21:32:40.458144+00', '01a2d32b-2f68-702e-979e-d49c28130ce0', 'DEVICE'),
	('01a2d32b-4cf8-7051-98d8-9626b0a2d655', '01a2d32b-2f06-7016-9d2f-599a5b04caae', 'FOR', '2027-01-01 21:32:40.696294+00', '01a2d32b-2f68-702f-a8e5-21084bb99036', 'DEVICE'),
	('01a2d32b-4cf8-7051-98d8-9626b0a2d655', '01a2d32b-2f06-7017-b240-c3be9adece0d', 'FOR', '2027-01-01 21:32:40.845141+00', '01a2d32b-2f68-7030-b19b-c63d8e0f4b54', 'DEVICE'),
	('01a2d32b-4cf8-7051-98d8-9626b0a2d655', '01a2d32b-2f06-7018-ac4d-5b74df1b950b', 'AGAINST', '2027-01-01 21:32:40.924299+00', '01a2d32b-2f68-7031-9448-39152b9e0820', 'DEVICE'),
	('01a2d32b-4cf8-7051-98d8-9626b0a2d655', '01a2d32b-2f06-7019-9a7a-ed4104646784', 'AGAINST', '2027-01-01 21:32:41.008985+00', '01a2d32b-2f68-7032-84ae-a55b80ab2339', 'DEVICE'),
	('01a2d32b-4cf8-7051-98d8-9626b0a2d655', '01a2d32b-2f06-701a-b613-1ce29c065d00', 'AGAINST', '2027-01-01 21:32:41.091126+00', '01a2d32b-2f68-7033-940a-e5e0c3745ca7', 'DEVICE'),
	('01a2d32b-4cf8-7051-98d8-9626b0a2d655', '01a2d32b-2f06-701b-b367-fdef608b7f45', 'AGAINST', '2027-01-01 21:32:41.185132+00', '01a2d32b-2f68-7034-a43b-90099fd337c1', 'DEVICE'),
	('01a2d32b-4cf8-7051-98d8-9626b0a2d655', '01a2d32b-2f06-701c-b909-7f218b6e7498', 'AGAINST', '2027-01-01 21:32:41.24744+00', '01a2d32b-2f68-7035-b11a-4e2d1d7729c3', 'DEVICE'),
	('01a2d32b-4cf8-7051-98d8-9626b0a2d655', '01a2d32b-2f06-701d-9ff5-f3087165f79f', 'AGAINST', '2027-01-01 21:32:41.314273+00', '01a2d32b-2f68-7036-94b7-1c7edeba3fe1', 'DEVICE'),
	('01a2d32b-4cf8-7051-98d8-9626b0a2d655', '01a2d32b-2f06-701e-887b-4e1e4824adc2', 'AGAINST', '2027-01-01 21:32:41.407858+00', '01a2d32b-2f68-7037-9c7d-6fea65255ffa', 'DEVICE'),
	('01a2d32b-751b-70c6-a29d-c88f7d7db9da', '01a2d32b-2f06-7015-81f9-acf135d76b5c', 'FOR', '2027-01-01 21:32:50.669564+00', '01a2d32b-2f68-702e-979e-d49c28130ce0', 'DEVICE'),
	('01a2d32b-751b-70c6-a29d-c88f7d7db9da', '01a2d32b-2f06-7016-9d2f-599a5b04caae', 'FOR', '2027-01-01 21:32:50.806258+00', '01a2d32b-2f68-702f-a8e5-21084bb99036', 'DEVICE'),
	('01a2d32b-751b-70c6-a29d-c88f7d7db9da', '01a2d32b-2f06-7017-b240-c3be9adece0d', 'AGAINST', '2027-01-01 21:32:50.930441+00', '01a2d32b-2f68-7030-b19b-c63d8e0f4b54', 'DEVICE'),
	('01a2d32b-751b-70c6-a29d-c88f7d7db9da', '01a2d32b-2f06-7018-ac4d-5b74df1b950b', 'AGAINST', '2027-01-01 21:32:51.006103+00', '01a2d32b-2f68-7031-9448-39152b9e0820', 'DEVICE'),
	('01a2d32b-751b-70c6-a29d-c88f7d7db9da', '01a2d32b-2f06-7019-9a7a-ed4104646784', 'AGAINST', '2027-01-01 21:32:51.078914+00', '01a2d32b-2f68-7032-84ae-a55b80ab2339', 'DEVICE'),
	('01a2d32b-751b-70c6-a29d-c88f7d7db9da', '01a2d32b-2f06-701a-b613-1ce29c065d00', 'AGAINST', '2027-01-01 21:32:51.138928+00', '01a2d32b-2f68-7033-940a-e5e0c3745ca7', 'DEVICE'),
	('01a2d32b-751b-70c6-a29d-c88f7d7db9da', '01a2d32b-2f06-701b-b367-fdef608b7f45', 'AGAINST', '2027-01-01 21:32:51.222631+00', '01a2d32b-2f68-7034-a43b-90099fd337c1', 'DEVICE'),
	('01a2d32b-751b-70c6-a29d-c88f7d7db9da', '01a2d32b-2f06-701c-b909-7f218b6e7498', 'AGAINST', '2027-01-01 21:32:51.296065+00', '01a2d32b-2f68-7035-b11a-4e2d1d7729c3', 'DEVICE'),
	('01a2d32b-751b-70c6-a29d-c88f7d7db9da', '01a2d32b-2f06-701d-9ff5-f3087165f79f', 'AGAINST', '2027-01-01 21:32:51.348774+00', '01a2d32b-2f68-7036-94b7-1c7edeba3fe1', 'DEVICE'),
	('01a2d32b-751b-70c6-a29d-c88f7d7db9da', '01a2d32b-2f06-701e-887b-4e1e4824adc2', 'AGAINST', '2027-01-01 21:32:51.406074+00', '01a2d32b-2f68-7037-9c7d-6fea65255ffa', 'DEVICE');


--
-- Data for Name: vote_intention; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: vote_record; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.vote_record VALUES
	('01a2d32b-4378-703c-96c6-d674bff13dc0', '01a2d32b-2f06-7015-81f9-acf135d76b5c', 1, 'FOR', '2027-01-01 21:32:38.346661+00', '01a2d32b-2ecc-7000-b0b6-b8d9cc6f7244', NULL, 'DEVICE'),
	('01a2d32b-4378-703c-96c6-d674bff13dc0', '01a2d32b-2f06-7016-9d2f-599a5b04caae', 1, 'FOR', '2027-01-01 21:32:38.483971+00', '01a2d32b-2ecc-7002-abc1-6639ca88f05a', NULL, 'DEVICE'),
	('01a2d32b-4378-703c-96c6-d674bff13dc0', '01a2d32b-2f06-7017-b240-c3be9adece0d', 1, 'FOR', '2027-01-01 21:32:38.55521+00', '01a2d32b-2ecc-7004-8e58-d9800cedd214', NULL, 'DEVICE'),
	('01a2d32b-4378-703c-96c6-d674bff13dc0', '01a2d32b-2f06-7018-ac4d-5b74df1b950b', 1, 'FOR', '2027-01-01 21:32:38.64004+00', '01a2d32b-2ecc-7006-b4cd-60f26c4a5f87', NULL, 'DEVICE'),
	('01a2d32b-4378-703c-96c6-d674bff13dc0', '01a2d32b-2f06-7019-9a7a-ed4104646784', 1, 'FOR', '2027-01-01 21:32:38.715957+00', '01a2d32b-2ecc-7008-b86c-751b319a6fcf', NULL, 'DEVICE'),
	('01a2d32b-4378-703c-96c6-d674bff13dc0', '01a2d32b-2f06-701a-b613-1ce29c065d00', 1, 'FOR', '2027-01-01 21:32:38.881375+00', '01a2d32b-2ecc-700a-a9cb-c229d13559f3', NULL, 'DEVICE'),
	('01a2d32b-4378-703c-96c6-d674bff13dc0', '01a2d32b-2f06-701b-b367-fdef608b7f45', 1, 'FOR', '2027-01-01 21:32:38.945854+00', '01a2d32b-2ecc-700c-938e-68d06b2e9981', NULL, 'DEVICE'),
	('01a2d32b-4378-703c-96c6-d674bff13dc0', '01a2d32b-2f06-701c-b909-7f218b6e7498', 1, 'FOR', '2027-01-01 21:32:39.025581+00', '01a2d32b-2ecc-700e-a671-623b6ed1938e', NULL, 'DEVICE'),
	('01a2d32b-4378-703c-96c6-d674bff13dc0', '01a2d32b-2f06-701d-9ff5-f3087165f79f', 1, 'AGAINST', '2027-01-01 21:32:39.10994+00', '01a2d32b-2ecc-7010-ab59-3e877652d403', NULL, 'DEVICE'),
	('01a2d32b-4378-703c-96c6-d674bff13dc0', '01a2d32b-2f06-701e-887b-4e1e4824adc2', 1, 'AGAINST', '2027-01-01 21:32:39.198741+00', '01a2d32b-2ecc-7012-93f9-d5250a848894', NULL, 'DEVICE'),
	('01a2d32b-4cf8-7051-98d8-9626b0a2d655', '01a2d32b-2f06-7015-81f9-acf135d76b5c', 1, 'FOR', '2027-01-01 21:32:40.458144+00', '01a2d32b-2ecc-7000-b0b6-b8d9cc6f7244', NULL, 'DEVICE'),
	('01a2d32b-4cf8-7051-98d8-9626b0a2d655', '01a2d32b-2f06-7016-9d2f-599a5b04caae', 1, 'FOR', '2027-01-01 21:32:40.696294+00', '01a2d32b-2ecc-7002-abc1-6639ca88f05a', NULL, 'DEVICE'),
	('01a2d32b-4cf8-7051-98d8-9626b0a2d655', '01a2d32b-2f06-7017-b240-c3be9adece0d', 1, 'FOR', '2027-01-01 21:32:40.845141+00', '01a2d32b-2ecc-7004-8e58-d9800cedd214', NULL, 'DEVICE'),
	('01a2d32b-4cf8-7051-98d8-9626b0a2d655', '01a2d32b-2f06-7018-ac4d-5b74df1b950b', 1, 'AGAINST', '2027-01-01 21:32:40.924299+00', '01a2d32b-2ecc-7006-b4cd-60f26c4a5f87', NULL, 'DEVICE'),
	('01a2d32b-4cf8-7051-98d8-9626b0a2d655', '01a2d32b-2f06-7019-9a7a-ed4104646784', 1, 'AGAINST', '2027-01-01 21:32:41.008985+00', '01a2d32b-2ecc-7008-b86c-751b319a6fcf', NULL, 'DEVICE'),
	('01a2d32b-4cf8-7051-98d8-9626b0a2d655', '01a2d32b-2f06-701a-b613-1ce29c065d00', 1, 'AGAINST', '2027-01-01 21:32:41.091126+00', '01a2d32b-2ecc-700a-a9cb-c229d13559f3', NULL, 'DEVICE'),
	('01a2d32b-4cf8-7051-98d8-9626b0a2d655', '01a2d32b-2f06-701b-b367-fdef608b7f45', 1, 'AGAINST', '2027-01-01 21:32:41.185132+00', '01a2d32b-2ecc-700c-938e-68d06b2e9981', NULL, 'DEVICE'),
	('01a2d32b-4cf8-7051-98d8-9626b0a2d655', '01a2d32b-2f06-701c-b909-7f218b6e7498', 1, 'AGAINST', '2027-01-01 21:32:41.24744+00', '01a2d32b-2ecc-700e-a671-623b6ed1938e', NULL, 'DEVICE'),
	('01a2d32b-4cf8-7051-98d8-9626b0a2d655', '01a2d32b-2f06-701d-9ff5-f3087165f79f', 1, 'AGAINST', '2027-01-01 21:32:41.314273+00', '01a2d32b-2ecc-7010-ab59-3e877652d403', NULL, 'DEVICE'),
	('01a2d32b-4cf8-7051-98d8-9626b0a2d655', '01a2d32b-2f06-701e-887b-4e1e4824adc2', 1, 'AGAINST', '2027-01-01 21:32:41.407858+00', '01a2d32b-2ecc-7012-93f9-d5250a848894', NULL, 'DEVICE'),
	('01a2d32b-751b-70c6-a29d-c88f7d7db9da', '01a2d32b-2f06-7015-81f9-acf135d76b5c', 1, 'FOR', '2027-01-01 21:32:50.669564+00', '01a2d32b-2ecc-7000-b0b6-b8d9cc6f7244', NULL, 'DEVICE'),
	('01a2d32b-751b-70c6-a29d-c88f7d7db9da', '01a2d32b-2f06-7016-9d2f-599a5b04caae', 1, 'FOR', '2027-01-01 21:32:50.806258+00', '01a2d32b-2ecc-7002-abc1-6639ca88f05a', NULL, 'DEVICE'),
	('01a2d32b-751b-70c6-a29d-c88f7d7db9da', '01a2d32b-2f06-7017-b240-c3be9adece0d', 1, 'AGAINST', '2027-01-01 21:32:50.930441+00', '01a2d32b-2ecc-7004-8e58-d9800cedd214', NULL, 'DEVICE'),
	('01a2d32b-751b-70c6-a29d-c88f7d7db9da', '01a2d32b-2f06-7018-ac4d-5b74df1b950b', 1, 'AGAINST', '2027-01-01 21:32:51.006103+00', '01a2d32b-2ecc-7006-b4cd-60f26c4a5f87', NULL, 'DEVICE'),
	('01a2d32b-751b-70c6-a29d-c88f7d7db9da', '01a2d32b-2f06-7019-9a7a-ed4104646784', 1, 'AGAINST', '2027-01-01 21:32:51.078914+00', '01a2d32b-2ecc-7008-b86c-751b319a6fcf', NULL, 'DEVICE'),
	('01a2d32b-751b-70c6-a29d-c88f7d7db9da', '01a2d32b-2f06-701a-b613-1ce29c065d00', 1, 'AGAINST', '2027-01-01 21:32:51.138928+00', '01a2d32b-2ecc-700a-a9cb-c229d13559f3', NULL, 'DEVICE'),
	('01a2d32b-751b-70c6-a29d-c88f7d7db9da', '01a2d32b-2f06-701b-b367-fdef608b7f45', 1, 'AGAINST', '2027-01-01 21:32:51.222631+00', '01a2d32b-2ecc-700c-938e-68d06b2e9981', NULL, 'DEVICE'),
	('01a2d32b-751b-70c6-a29d-c88f7d7db9da', '01a2d32b-2f06-701c-b909-7f218b6e7498', 1, 'AGAINST', '2027-01-01 21:32:51.296065+00', '01a2d32b-2ecc-700e-a671-623b6ed1938e', NULL, 'DEVICE'),
	('01a2d32b-751b-70c6-a29d-c88f7d7db9da', '01a2d32b-2f06-701d-9ff5-f3087165f79f', 1, 'AGAINST', '2027-01-01 21:32:51.348774+00', '01a2d32b-2ecc-7010-ab59-3e877652d403', NULL, 'DEVICE'),
	('01a2d32b-751b-70c6-a29d-c88f7d7db9da', '01a2d32b-2f06-701e-887b-4e1e4824adc2', 1, 'AGAINST', '2027-01-01 21:32:51.406074+00', '01a2d32b-2ecc-7012-93f9-d5250a848894', NULL, 'DEVICE');


--
-- Data for Name: voting_right_record; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: webhook; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: webhook_delivery; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Name: migration_id_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.migration_id_seq', 107, true);


--
-- Name: access_code access_code_code_hash_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.access_code
    ADD CONSTRAINT access_code_code_hash_key UNIQUE (code_hash);


--
-- Name: access_code access_code_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.access_code
    ADD CONSTRAINT access_code_id_pk PRIMARY KEY (id);


--
-- Name: account account_id_conference_id_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.account
    ADD CONSTRAINT account_id_conference_id_key UNIQUE (id, conference_id);


--
-- Name: account account_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.account
    ADD CONSTRAINT account_id_pk PRIMARY KEY (id);


--
-- Name: action action_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.action
    ADD CONSTRAINT action_id_pk PRIMARY KEY (id);


--
-- Name: agenda_conclusion agenda_conclusion_agenda_item_id_recommendation_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.agenda_conclusion
    ADD CONSTRAINT agenda_conclusion_agenda_item_id_recommendation_id_pk PRIMARY KEY (agenda_item_id, recommendation_id);


--
-- Name: agenda_item agenda_item_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.agenda_item
    ADD CONSTRAINT agenda_item_id_pk PRIMARY KEY (id);


--
-- Name: agenda_item agenda_item_id_round_table_id_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.agenda_item
    ADD CONSTRAINT agenda_item_id_round_table_id_key UNIQUE (id, round_table_id);


--
-- Name: agenda_item agenda_item_round_table_id_position_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.agenda_item
    ADD CONSTRAINT agenda_item_round_table_id_position_key UNIQUE (round_table_id, "position") DEFERRABLE INITIALLY DEFERRED;


--
-- Name: agenda_source agenda_source_agenda_item_id_theme_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.agenda_source
    ADD CONSTRAINT agenda_source_agenda_item_id_theme_id_pk PRIMARY KEY (agenda_item_id, theme_id);


--
-- Name: agreed_paragraph agreed_paragraph_recommendation_id_paragraph_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.agreed_paragraph
    ADD CONSTRAINT agreed_paragraph_recommendation_id_paragraph_id_pk PRIMARY KEY (recommendation_id, paragraph_id);


--
-- Name: agreement agreement_ballot_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.agreement
    ADD CONSTRAINT agreement_ballot_id_pk PRIMARY KEY (ballot_id);


--
-- Name: amendment_acceptance amendment_acceptance_amendment_id_delegation_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.amendment_acceptance
    ADD CONSTRAINT amendment_acceptance_amendment_id_delegation_id_pk PRIMARY KEY (amendment_id, delegation_id);


--
-- Name: amendment amendment_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.amendment
    ADD CONSTRAINT amendment_id_pk PRIMARY KEY (id);


--
-- Name: amendment amendment_id_recommendation_id_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.amendment
    ADD CONSTRAINT amendment_id_recommendation_id_key UNIQUE (id, recommendation_id);


--
-- Name: amendment_position amendment_position_amendment_id_wording_hash_delegation_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.amendment_position
    ADD CONSTRAINT amendment_position_amendment_id_wording_hash_delegation_id_pk PRIMARY KEY (amendment_id, wording_hash, delegation_id);


--
-- Name: amendment amendment_recommendation_id_number_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.amendment
    ADD CONSTRAINT amendment_recommendation_id_number_key UNIQUE (recommendation_id, number);


--
-- Name: amendment_text amendment_text_amendment_id_locale_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.amendment_text
    ADD CONSTRAINT amendment_text_amendment_id_locale_pk PRIMARY KEY (amendment_id, locale);


--
-- Name: amendment_withdrawal amendment_withdrawal_amendment_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.amendment_withdrawal
    ADD CONSTRAINT amendment_withdrawal_amendment_id_pk PRIMARY KEY (amendment_id);


--
-- Name: announcement announcement_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.announcement
    ADD CONSTRAINT announcement_id_pk PRIMARY KEY (id);


--
-- Name: annulment annulment_ballot_id_number_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.annulment
    ADD CONSTRAINT annulment_ballot_id_number_pk PRIMARY KEY (ballot_id, number);


--
-- Name: answer_part answer_part_answer_id_question_number_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.answer_part
    ADD CONSTRAINT answer_part_answer_id_question_number_key UNIQUE (answer_id, question_number);


--
-- Name: answer_part answer_part_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.answer_part
    ADD CONSTRAINT answer_part_id_pk PRIMARY KEY (id);


--
-- Name: api_token api_token_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.api_token
    ADD CONSTRAINT api_token_id_pk PRIMARY KEY (id);


--
-- Name: api_token api_token_token_hash_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.api_token
    ADD CONSTRAINT api_token_token_hash_key UNIQUE (token_hash);


--
-- Name: appointment appointment_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.appointment
    ADD CONSTRAINT appointment_id_pk PRIMARY KEY (id);


--
-- Name: arranged_row arranged_row_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.arranged_row
    ADD CONSTRAINT arranged_row_id_pk PRIMARY KEY (id);


--
-- Name: audience_question audience_question_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.audience_question
    ADD CONSTRAINT audience_question_id_pk PRIMARY KEY (id);


--
-- Name: ballot_call ballot_call_ballot_id_number_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.ballot_call
    ADD CONSTRAINT ballot_call_ballot_id_number_pk PRIMARY KEY (ballot_id, number);


--
-- Name: ballot_eligibility ballot_eligibility_ballot_id_delegation_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.ballot_eligibility
    ADD CONSTRAINT ballot_eligibility_ballot_id_delegation_id_pk PRIMARY KEY (ballot_id, delegation_id);


--
-- Name: ballot ballot_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.ballot
    ADD CONSTRAINT ballot_id_pk PRIMARY KEY (id);


--
-- Name: ballot_seal ballot_seal_ballot_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.ballot_seal
    ADD CONSTRAINT ballot_seal_ballot_id_pk PRIMARY KEY (ballot_id);


--
-- Name: bilateral_arrangement bilateral_arrangement_conference_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.bilateral_arrangement
    ADD CONSTRAINT bilateral_arrangement_conference_id_pk PRIMARY KEY (conference_id);


--
-- Name: bilateral_attendee bilateral_attendee_request_id_is_first_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.bilateral_attendee
    ADD CONSTRAINT bilateral_attendee_request_id_is_first_pk PRIMARY KEY (request_id, is_first);


--
-- Name: bilateral_attendee bilateral_attendee_sitting_id_delegation_id_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.bilateral_attendee
    ADD CONSTRAINT bilateral_attendee_sitting_id_delegation_id_key UNIQUE (sitting_id, delegation_id);


--
-- Name: bilateral_attendee bilateral_attendee_sitting_id_table_number_is_first_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.bilateral_attendee
    ADD CONSTRAINT bilateral_attendee_sitting_id_table_number_is_first_key UNIQUE (sitting_id, table_number, is_first);


--
-- Name: bilateral_request bilateral_request_first_delegation_id_second_delegation_id_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.bilateral_request
    ADD CONSTRAINT bilateral_request_first_delegation_id_second_delegation_id_key UNIQUE (first_delegation_id, second_delegation_id);


--
-- Name: bilateral_request bilateral_request_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.bilateral_request
    ADD CONSTRAINT bilateral_request_id_pk PRIMARY KEY (id);


--
-- Name: breakout breakout_agenda_item_id_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.breakout
    ADD CONSTRAINT breakout_agenda_item_id_key UNIQUE (agenda_item_id);


--
-- Name: breakout breakout_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.breakout
    ADD CONSTRAINT breakout_id_pk PRIMARY KEY (id);


--
-- Name: breakout breakout_id_round_table_id_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.breakout
    ADD CONSTRAINT breakout_id_round_table_id_key UNIQUE (id, round_table_id);


--
-- Name: bureau_answer bureau_answer_consultation_id_delegation_id_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.bureau_answer
    ADD CONSTRAINT bureau_answer_consultation_id_delegation_id_key UNIQUE (consultation_id, delegation_id);


--
-- Name: bureau_answer bureau_answer_id_consultation_id_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.bureau_answer
    ADD CONSTRAINT bureau_answer_id_consultation_id_key UNIQUE (id, consultation_id);


--
-- Name: bureau_answer bureau_answer_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.bureau_answer
    ADD CONSTRAINT bureau_answer_id_pk PRIMARY KEY (id);


--
-- Name: calendar_feed calendar_feed_account_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.calendar_feed
    ADD CONSTRAINT calendar_feed_account_id_pk PRIMARY KEY (account_id);


--
-- Name: chair_record chair_record_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.chair_record
    ADD CONSTRAINT chair_record_id_pk PRIMARY KEY (id);


--
-- Name: chair_record chair_record_round_table_id_number_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.chair_record
    ADD CONSTRAINT chair_record_round_table_id_number_key UNIQUE (round_table_id, number);


--
-- Name: changed_count changed_count_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.changed_count
    ADD CONSTRAINT changed_count_pkey PRIMARY KEY (id);


--
-- Name: client_mutation client_mutation_account_id_key_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.client_mutation
    ADD CONSTRAINT client_mutation_account_id_key_pk PRIMARY KEY (account_id, key);


--
-- Name: comment_edit comment_edit_comment_id_number_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.comment_edit
    ADD CONSTRAINT comment_edit_comment_id_number_key UNIQUE (comment_id, number);


--
-- Name: comment_edit comment_edit_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.comment_edit
    ADD CONSTRAINT comment_edit_pkey PRIMARY KEY (id);


--
-- Name: comment comment_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.comment
    ADD CONSTRAINT comment_id_pk PRIMARY KEY (id);


--
-- Name: comment comment_id_recommendation_id_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.comment
    ADD CONSTRAINT comment_id_recommendation_id_key UNIQUE (id, recommendation_id);


--
-- Name: conclusion_item conclusion_item_conference_id_position_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.conclusion_item
    ADD CONSTRAINT conclusion_item_conference_id_position_pk PRIMARY KEY (conference_id, "position");


--
-- Name: conclusion_preamble conclusion_preamble_conference_id_locale_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.conclusion_preamble
    ADD CONSTRAINT conclusion_preamble_conference_id_locale_pk PRIMARY KEY (conference_id, locale);


--
-- Name: conclusions conclusions_conference_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.conclusions
    ADD CONSTRAINT conclusions_conference_id_pk PRIMARY KEY (conference_id);


--
-- Name: conference conference_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.conference
    ADD CONSTRAINT conference_id_pk PRIMARY KEY (id);


--
-- Name: conference conference_series_id_number_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.conference
    ADD CONSTRAINT conference_series_id_number_key UNIQUE (series_id, number);


--
-- Name: consensus_objection consensus_objection_ballot_id_delegation_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.consensus_objection
    ADD CONSTRAINT consensus_objection_ballot_id_delegation_id_pk PRIMARY KEY (ballot_id, delegation_id);


--
-- Name: consultation consultation_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.consultation
    ADD CONSTRAINT consultation_id_pk PRIMARY KEY (id);


--
-- Name: consultation_question consultation_question_consultation_id_number_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.consultation_question
    ADD CONSTRAINT consultation_question_consultation_id_number_pk PRIMARY KEY (consultation_id, number);


--
-- Name: consulted_bureau consulted_bureau_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.consulted_bureau
    ADD CONSTRAINT consulted_bureau_pkey PRIMARY KEY (consultation_id, delegation_id);


--
-- Name: contact contact_participation_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.contact
    ADD CONSTRAINT contact_participation_id_pk PRIMARY KEY (participation_id);


--
-- Name: corrigendum_outcome corrigendum_outcome_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.corrigendum_outcome
    ADD CONSTRAINT corrigendum_outcome_pk PRIMARY KEY (corrigendum_id);


--
-- Name: corrigendum_outcome corrigendum_outcome_recommendation_id_number_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.corrigendum_outcome
    ADD CONSTRAINT corrigendum_outcome_recommendation_id_number_key UNIQUE (recommendation_id, number);


--
-- Name: corrigendum corrigendum_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.corrigendum
    ADD CONSTRAINT corrigendum_pk PRIMARY KEY (id);


--
-- Name: credential_decision credential_decision_delegation_id_number_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.credential_decision
    ADD CONSTRAINT credential_decision_delegation_id_number_key UNIQUE (delegation_id, number);


--
-- Name: credential_decision credential_decision_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.credential_decision
    ADD CONSTRAINT credential_decision_id_pk PRIMARY KEY (id);


--
-- Name: decision decision_ballot_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.decision
    ADD CONSTRAINT decision_ballot_id_pk PRIMARY KEY (ballot_id);


--
-- Name: delegate delegate_id_delegation_id_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.delegate
    ADD CONSTRAINT delegate_id_delegation_id_key UNIQUE (id, delegation_id);


--
-- Name: delegate delegate_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.delegate
    ADD CONSTRAINT delegate_id_pk PRIMARY KEY (id);


--
-- Name: delegation delegation_conference_id_country_code_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.delegation
    ADD CONSTRAINT delegation_conference_id_country_code_key UNIQUE (conference_id, country_code);


--
-- Name: delegation delegation_conference_id_position_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.delegation
    ADD CONSTRAINT delegation_conference_id_position_key UNIQUE (conference_id, "position");


--
-- Name: delegation delegation_id_conference_id_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.delegation
    ADD CONSTRAINT delegation_id_conference_id_key UNIQUE (id, conference_id);


--
-- Name: delegation delegation_id_kind_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.delegation
    ADD CONSTRAINT delegation_id_kind_key UNIQUE (id, kind);


--
-- Name: delegation delegation_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.delegation
    ADD CONSTRAINT delegation_id_pk PRIMARY KEY (id);


--
-- Name: deleted_conference deleted_conference_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.deleted_conference
    ADD CONSTRAINT deleted_conference_id_pk PRIMARY KEY (id);


--
-- Name: disowned_amendment disowned_amendment_amendment_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.disowned_amendment
    ADD CONSTRAINT disowned_amendment_amendment_id_pk PRIMARY KEY (amendment_id);


--
-- Name: drafting_group drafting_group_round_table_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.drafting_group
    ADD CONSTRAINT drafting_group_round_table_id_pk PRIMARY KEY (round_table_id);


--
-- Name: editorial_correction editorial_correction_recommendation_id_version_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.editorial_correction
    ADD CONSTRAINT editorial_correction_recommendation_id_version_key UNIQUE (recommendation_id, version);


--
-- Name: editorial_correction editorial_correction_version_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.editorial_correction
    ADD CONSTRAINT editorial_correction_version_id_pk PRIMARY KEY (version_id);


--
-- Name: emblem emblem_conference_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.emblem
    ADD CONSTRAINT emblem_conference_id_pk PRIMARY KEY (conference_id);


--
-- Name: failed_attempt failed_attempt_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.failed_attempt
    ADD CONSTRAINT failed_attempt_pkey PRIMARY KEY (key);


--
-- Name: hall_screen hall_screen_participation_id_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.hall_screen
    ADD CONSTRAINT hall_screen_participation_id_key UNIQUE (participation_id);


--
-- Name: hall_screen hall_screen_round_table_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.hall_screen
    ADD CONSTRAINT hall_screen_round_table_id_pk PRIMARY KEY (round_table_id);


--
-- Name: idea idea_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.idea
    ADD CONSTRAINT idea_id_pk PRIMARY KEY (id);


--
-- Name: idea_support idea_support_idea_id_delegation_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.idea_support
    ADD CONSTRAINT idea_support_idea_id_delegation_id_pk PRIMARY KEY (idea_id, delegation_id);


--
-- Name: idea_topic idea_topic_id_breakout_id_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.idea_topic
    ADD CONSTRAINT idea_topic_id_breakout_id_key UNIQUE (id, breakout_id);


--
-- Name: idea_topic idea_topic_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.idea_topic
    ADD CONSTRAINT idea_topic_id_pk PRIMARY KEY (id);


--
-- Name: idea_wording idea_wording_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.idea_wording
    ADD CONSTRAINT idea_wording_id_pk PRIMARY KEY (id);


--
-- Name: idea_wording idea_wording_idea_id_number_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.idea_wording
    ADD CONSTRAINT idea_wording_idea_id_number_key UNIQUE (idea_id, number);


--
-- Name: intervention intervention_agenda_item_id_number_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.intervention
    ADD CONSTRAINT intervention_agenda_item_id_number_key UNIQUE (agenda_item_id, number);


--
-- Name: intervention intervention_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.intervention
    ADD CONSTRAINT intervention_id_pk PRIMARY KEY (id);


--
-- Name: join_request join_request_conference_id_number_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.join_request
    ADD CONSTRAINT join_request_conference_id_number_key UNIQUE (conference_id, number);


--
-- Name: join_request join_request_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.join_request
    ADD CONSTRAINT join_request_pkey PRIMARY KEY (id);


--
-- Name: join_request join_request_secret_hash_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.join_request
    ADD CONSTRAINT join_request_secret_hash_key UNIQUE (secret_hash);


--
-- Name: joining joining_code_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.joining
    ADD CONSTRAINT joining_code_key UNIQUE (code);


--
-- Name: joining joining_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.joining
    ADD CONSTRAINT joining_pkey PRIMARY KEY (conference_id);


--
-- Name: key_directory key_directory_number_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.key_directory
    ADD CONSTRAINT key_directory_number_pk PRIMARY KEY (number);


--
-- Name: live_event live_event_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.live_event
    ADD CONSTRAINT live_event_pk PRIMARY KEY (topic_id, seq);


--
-- Name: live_incarnation live_incarnation_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.live_incarnation
    ADD CONSTRAINT live_incarnation_pk PRIMARY KEY (one);


--
-- Name: live_retention live_retention_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.live_retention
    ADD CONSTRAINT live_retention_pk PRIMARY KEY (scope_id);


--
-- Name: live_taken live_taken_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.live_taken
    ADD CONSTRAINT live_taken_pk PRIMARY KEY (topic_id);


--
-- Name: live_topic live_topic_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.live_topic
    ADD CONSTRAINT live_topic_pk PRIMARY KEY (topic_id);


--
-- Name: mail mail_kind_participation_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.mail
    ADD CONSTRAINT mail_kind_participation_id_pk PRIMARY KEY (participation_id, kind);


--
-- Name: mail_link mail_link_token_hash_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.mail_link
    ADD CONSTRAINT mail_link_token_hash_pk PRIMARY KEY (token_hash);


--
-- Name: mail_queue mail_queue_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.mail_queue
    ADD CONSTRAINT mail_queue_id_pk PRIMARY KEY (id);


--
-- Name: migration migration_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.migration
    ADD CONSTRAINT migration_id_pk PRIMARY KEY (id);


--
-- Name: notice notice_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.notice
    ADD CONSTRAINT notice_id_pk PRIMARY KEY (id);


--
-- Name: one_time_code one_time_code_code_hash_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.one_time_code
    ADD CONSTRAINT one_time_code_code_hash_pk PRIMARY KEY (code_hash);


--
-- Name: paragraph_focus paragraph_focus_round_table_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.paragraph_focus
    ADD CONSTRAINT paragraph_focus_round_table_id_pk PRIMARY KEY (round_table_id);


--
-- Name: paragraph_origin paragraph_origin_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.paragraph_origin
    ADD CONSTRAINT paragraph_origin_pk PRIMARY KEY (paragraph_id, origin_version_id, origin_paragraph_id);


--
-- Name: paragraph_text paragraph_text_version_id_paragraph_id_locale_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.paragraph_text
    ADD CONSTRAINT paragraph_text_version_id_paragraph_id_locale_pk PRIMARY KEY (version_id, paragraph_id, locale);


--
-- Name: participation participation_account_id_conference_id_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.participation
    ADD CONSTRAINT participation_account_id_conference_id_key UNIQUE (account_id, conference_id);


--
-- Name: participation participation_api_token_id_conference_id_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.participation
    ADD CONSTRAINT participation_api_token_id_conference_id_key UNIQUE (api_token_id, conference_id);


--
-- Name: participation participation_id_conference_id_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.participation
    ADD CONSTRAINT participation_id_conference_id_key UNIQUE (id, conference_id);


--
-- Name: participation participation_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.participation
    ADD CONSTRAINT participation_id_pk PRIMARY KEY (id);


--
-- Name: personal_data_record personal_data_record_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.personal_data_record
    ADD CONSTRAINT personal_data_record_id_pk PRIMARY KEY (id);


--
-- Name: poll_answer poll_answer_poll_id_participation_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.poll_answer
    ADD CONSTRAINT poll_answer_poll_id_participation_id_pk PRIMARY KEY (poll_id, participation_id);


--
-- Name: poll poll_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.poll
    ADD CONSTRAINT poll_id_pk PRIMARY KEY (id);


--
-- Name: presence_record presence_record_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.presence_record
    ADD CONSTRAINT presence_record_id_pk PRIMARY KEY (id);


--
-- Name: presentation presentation_agenda_item_id_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.presentation
    ADD CONSTRAINT presentation_agenda_item_id_key UNIQUE (agenda_item_id);


--
-- Name: presentation_feed presentation_feed_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.presentation_feed
    ADD CONSTRAINT presentation_feed_pkey PRIMARY KEY (presentation_id);


--
-- Name: presentation presentation_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.presentation
    ADD CONSTRAINT presentation_id_pk PRIMARY KEY (id);


--
-- Name: presentation presentation_id_round_table_id_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.presentation
    ADD CONSTRAINT presentation_id_round_table_id_key UNIQUE (id, round_table_id);


--
-- Name: presentation_speaker presentation_speaker_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.presentation_speaker
    ADD CONSTRAINT presentation_speaker_id_pk PRIMARY KEY (id);


--
-- Name: presentation_speaker presentation_speaker_presentation_id_position_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.presentation_speaker
    ADD CONSTRAINT presentation_speaker_presentation_id_position_key UNIQUE (presentation_id, "position");


--
-- Name: priority_report priority_report_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.priority_report
    ADD CONSTRAINT priority_report_id_pk PRIMARY KEY (id);


--
-- Name: private_draft private_draft_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.private_draft
    ADD CONSTRAINT private_draft_id_pk PRIMARY KEY (id);


--
-- Name: private_draft_version private_draft_version_draft_id_number_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.private_draft_version
    ADD CONSTRAINT private_draft_version_draft_id_number_pk PRIMARY KEY (draft_id, number);


--
-- Name: progress_report progress_report_action_id_number_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.progress_report
    ADD CONSTRAINT progress_report_action_id_number_pk PRIMARY KEY (action_id, number);


--
-- Name: proposal proposal_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.proposal
    ADD CONSTRAINT proposal_pk PRIMARY KEY (id);


--
-- Name: question_support question_support_question_id_participation_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.question_support
    ADD CONSTRAINT question_support_question_id_participation_id_pk PRIMARY KEY (question_id, participation_id);


--
-- Name: ranking_answer ranking_answer_ranking_id_delegation_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.ranking_answer
    ADD CONSTRAINT ranking_answer_ranking_id_delegation_id_pk PRIMARY KEY (ranking_id, delegation_id);


--
-- Name: ranking ranking_breakout_id_number_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.ranking
    ADD CONSTRAINT ranking_breakout_id_number_key UNIQUE (breakout_id, number);


--
-- Name: ranking ranking_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.ranking
    ADD CONSTRAINT ranking_id_pk PRIMARY KEY (id);


--
-- Name: rate_counter rate_counter_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.rate_counter
    ADD CONSTRAINT rate_counter_pkey PRIMARY KEY (round_table_id, actor_id, kind);


--
-- Name: read_in read_in_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.read_in
    ADD CONSTRAINT read_in_id_pk PRIMARY KEY (id);


--
-- Name: read_mark read_mark_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.read_mark
    ADD CONSTRAINT read_mark_pkey PRIMARY KEY (participation_id, subject_id);


--
-- Name: reading_language reading_language_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.reading_language
    ADD CONSTRAINT reading_language_pk PRIMARY KEY (round_table_id, participation_id);


--
-- Name: recommendation recommendation_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.recommendation
    ADD CONSTRAINT recommendation_id_pk PRIMARY KEY (id);


--
-- Name: recommendation recommendation_id_round_table_id_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.recommendation
    ADD CONSTRAINT recommendation_id_round_table_id_key UNIQUE (id, round_table_id);


--
-- Name: recommendation_move recommendation_move_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.recommendation_move
    ADD CONSTRAINT recommendation_move_id_pk PRIMARY KEY (id);


--
-- Name: recommendation_origin recommendation_origin_recommendation_id_origin_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.recommendation_origin
    ADD CONSTRAINT recommendation_origin_recommendation_id_origin_id_pk PRIMARY KEY (recommendation_id, origin_id);


--
-- Name: recommendation_origin recommendation_origin_recommendation_id_position_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.recommendation_origin
    ADD CONSTRAINT recommendation_origin_recommendation_id_position_key UNIQUE (recommendation_id, "position");


--
-- Name: recommendation_paragraph recommendation_paragraph_version_id_paragraph_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.recommendation_paragraph
    ADD CONSTRAINT recommendation_paragraph_version_id_paragraph_id_pk PRIMARY KEY (version_id, paragraph_id);


--
-- Name: recommendation_paragraph recommendation_paragraph_version_id_position_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.recommendation_paragraph
    ADD CONSTRAINT recommendation_paragraph_version_id_position_key UNIQUE (version_id, "position");


--
-- Name: recommendation recommendation_round_table_id_number_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.recommendation
    ADD CONSTRAINT recommendation_round_table_id_number_key UNIQUE (round_table_id, number);


--
-- Name: recommendation_text recommendation_text_version_id_locale_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.recommendation_text
    ADD CONSTRAINT recommendation_text_version_id_locale_pk PRIMARY KEY (version_id, locale);


--
-- Name: recommendation_version recommendation_version_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.recommendation_version
    ADD CONSTRAINT recommendation_version_id_pk PRIMARY KEY (id);


--
-- Name: recommendation_version recommendation_version_recommendation_id_number_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.recommendation_version
    ADD CONSTRAINT recommendation_version_recommendation_id_number_key UNIQUE (recommendation_id, number);


--
-- Name: refresh_token refresh_token_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.refresh_token
    ADD CONSTRAINT refresh_token_id_pk PRIMARY KEY (id);


--
-- Name: refresh_token refresh_token_token_hash_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.refresh_token
    ADD CONSTRAINT refresh_token_token_hash_key UNIQUE (token_hash);


--
-- Name: region region_conference_id_code_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.region
    ADD CONSTRAINT region_conference_id_code_key UNIQUE (conference_id, code);


--
-- Name: region region_id_conference_id_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.region
    ADD CONSTRAINT region_id_conference_id_key UNIQUE (id, conference_id);


--
-- Name: region region_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.region
    ADD CONSTRAINT region_id_pk PRIMARY KEY (id);


--
-- Name: reported_topic reported_topic_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.reported_topic
    ADD CONSTRAINT reported_topic_id_pk PRIMARY KEY (id);


--
-- Name: reported_topic reported_topic_report_id_position_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.reported_topic
    ADD CONSTRAINT reported_topic_report_id_position_key UNIQUE (report_id, "position");


--
-- Name: reported_topic reported_topic_row_id_report_id_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.reported_topic
    ADD CONSTRAINT reported_topic_row_id_report_id_key UNIQUE (row_id, report_id);


--
-- Name: roll_call_answer roll_call_answer_roll_call_id_delegation_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.roll_call_answer
    ADD CONSTRAINT roll_call_answer_roll_call_id_delegation_id_pk PRIMARY KEY (roll_call_id, delegation_id);


--
-- Name: roll_call roll_call_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.roll_call
    ADD CONSTRAINT roll_call_id_pk PRIMARY KEY (id);


--
-- Name: roll_call roll_call_round_table_id_number_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.roll_call
    ADD CONSTRAINT roll_call_round_table_id_number_key UNIQUE (round_table_id, number);


--
-- Name: round_table round_table_conference_id_code_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.round_table
    ADD CONSTRAINT round_table_conference_id_code_key UNIQUE (conference_id, code);


--
-- Name: round_table round_table_conference_id_region_id_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.round_table
    ADD CONSTRAINT round_table_conference_id_region_id_key UNIQUE (conference_id, region_id);


--
-- Name: round_table round_table_id_conference_id_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.round_table
    ADD CONSTRAINT round_table_id_conference_id_key UNIQUE (id, conference_id);


--
-- Name: round_table round_table_id_kind_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.round_table
    ADD CONSTRAINT round_table_id_kind_key UNIQUE (id, kind);


--
-- Name: round_table round_table_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.round_table
    ADD CONSTRAINT round_table_id_pk PRIMARY KEY (id);


--
-- Name: rule_set rule_set_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.rule_set
    ADD CONSTRAINT rule_set_id_pk PRIMARY KEY (id);


--
-- Name: rule_set rule_set_series_id_code_version_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.rule_set
    ADD CONSTRAINT rule_set_series_id_code_version_key UNIQUE (series_id, code, version);


--
-- Name: sealed_paper sealed_paper_ballot_id_sealed_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.sealed_paper
    ADD CONSTRAINT sealed_paper_ballot_id_sealed_pk PRIMARY KEY (ballot_id, sealed);


--
-- Name: seat seat_id_delegation_id_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.seat
    ADD CONSTRAINT seat_id_delegation_id_key UNIQUE (id, delegation_id);


--
-- Name: seat seat_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.seat
    ADD CONSTRAINT seat_id_pk PRIMARY KEY (id);


--
-- Name: series series_code_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.series
    ADD CONSTRAINT series_code_key UNIQUE (code);


--
-- Name: series series_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.series
    ADD CONSTRAINT series_id_pk PRIMARY KEY (id);


--
-- Name: sign_in_session sign_in_session_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.sign_in_session
    ADD CONSTRAINT sign_in_session_id_pk PRIMARY KEY (id);


--
-- Name: sitting sitting_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.sitting
    ADD CONSTRAINT sitting_id_pk PRIMARY KEY (id);


--
-- Name: sitting sitting_id_round_table_id_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.sitting
    ADD CONSTRAINT sitting_id_round_table_id_key UNIQUE (id, round_table_id);


--
-- Name: slides slides_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.slides
    ADD CONSTRAINT slides_id_pk PRIMARY KEY (id);


--
-- Name: slides slides_presentation_id_locale_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.slides
    ADD CONSTRAINT slides_presentation_id_locale_key UNIQUE (presentation_id, locale);


--
-- Name: speakers_list speakers_list_agenda_item_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.speakers_list
    ADD CONSTRAINT speakers_list_agenda_item_id_pk PRIMARY KEY (agenda_item_id);


--
-- Name: sponsorship sponsorship_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.sponsorship
    ADD CONSTRAINT sponsorship_id_pk PRIMARY KEY (id);


--
-- Name: sponsorship sponsorship_recommendation_id_number_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.sponsorship
    ADD CONSTRAINT sponsorship_recommendation_id_number_key UNIQUE (recommendation_id, number);


--
-- Name: straw_poll_answer straw_poll_answer_straw_poll_id_delegation_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.straw_poll_answer
    ADD CONSTRAINT straw_poll_answer_straw_poll_id_delegation_id_pk PRIMARY KEY (straw_poll_id, delegation_id);


--
-- Name: straw_poll straw_poll_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.straw_poll
    ADD CONSTRAINT straw_poll_id_pk PRIMARY KEY (id);


--
-- Name: summary_note summary_note_section_id_locale_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.summary_note
    ADD CONSTRAINT summary_note_section_id_locale_pk PRIMARY KEY (section_id, locale);


--
-- Name: theme theme_consultation_id_position_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.theme
    ADD CONSTRAINT theme_consultation_id_position_key UNIQUE (consultation_id, "position");


--
-- Name: theme theme_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.theme
    ADD CONSTRAINT theme_id_pk PRIMARY KEY (id);


--
-- Name: theme_mention theme_mention_theme_id_delegation_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.theme_mention
    ADD CONSTRAINT theme_mention_theme_id_delegation_id_pk PRIMARY KEY (theme_id, delegation_id);


--
-- Name: trail_entry trail_entry_once; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.trail_entry
    ADD CONSTRAINT trail_entry_once UNIQUE (topic_id, topic_seq);


--
-- Name: trail_entry trail_entry_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.trail_entry
    ADD CONSTRAINT trail_entry_pk PRIMARY KEY (scope_id, number);


--
-- Name: trail_head trail_head_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.trail_head
    ADD CONSTRAINT trail_head_pk PRIMARY KEY (scope_id, number);


--
-- Name: translation_claim translation_claim_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.translation_claim
    ADD CONSTRAINT translation_claim_pk PRIMARY KEY (round_table_id, participation_id);


--
-- Name: translation_consent translation_consent_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.translation_consent
    ADD CONSTRAINT translation_consent_pk PRIMARY KEY (conference_id);


--
-- Name: translation_job translation_job_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.translation_job
    ADD CONSTRAINT translation_job_pk PRIMARY KEY (subject_id, part, locale);


--
-- Name: translation translation_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.translation
    ADD CONSTRAINT translation_pk PRIMARY KEY (subject_id, part, locale, is_by_machine);


--
-- Name: translation_request translation_request_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.translation_request
    ADD CONSTRAINT translation_request_pk PRIMARY KEY (subject_id, part, locale, participation_id);


--
-- Name: translation_scan translation_scan_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.translation_scan
    ADD CONSTRAINT translation_scan_pk PRIMARY KEY (round_table_id);


--
-- Name: translator translator_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.translator
    ADD CONSTRAINT translator_pk PRIMARY KEY (round_table_id, participation_id);


--
-- Name: vote vote_ballot_id_delegation_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.vote
    ADD CONSTRAINT vote_ballot_id_delegation_id_pk PRIMARY KEY (ballot_id, delegation_id);


--
-- Name: vote_intention vote_intention_ballot_id_delegation_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.vote_intention
    ADD CONSTRAINT vote_intention_ballot_id_delegation_id_pk PRIMARY KEY (ballot_id, delegation_id);


--
-- Name: vote_record vote_record_ballot_id_delegation_id_number_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.vote_record
    ADD CONSTRAINT vote_record_ballot_id_delegation_id_number_pk PRIMARY KEY (ballot_id, delegation_id, number);


--
-- Name: voting_right_record voting_right_record_delegation_id_number_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.voting_right_record
    ADD CONSTRAINT voting_right_record_delegation_id_number_key UNIQUE (delegation_id, number);


--
-- Name: voting_right_record voting_right_record_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.voting_right_record
    ADD CONSTRAINT voting_right_record_id_pk PRIMARY KEY (id);


--
-- Name: webhook_delivery webhook_delivery_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.webhook_delivery
    ADD CONSTRAINT webhook_delivery_id_pk PRIMARY KEY (id);


--
-- Name: webhook_delivery webhook_delivery_webhook_id_number_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.webhook_delivery
    ADD CONSTRAINT webhook_delivery_webhook_id_number_key UNIQUE (webhook_id, number);


--
-- Name: webhook webhook_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.webhook
    ADD CONSTRAINT webhook_id_pk PRIMARY KEY (id);


--
-- Name: access_code_account_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX access_code_account_id_idx ON public.access_code USING btree (account_id);


--
-- Name: access_code_created_by_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX access_code_created_by_idx ON public.access_code USING btree (created_by);


--
-- Name: access_code_email_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX access_code_email_idx ON public.access_code USING btree (email);


--
-- Name: access_code_subject_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX access_code_subject_idx ON public.access_code USING btree (subject);


--
-- Name: action_recommendation_id_country_code_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX action_recommendation_id_country_code_idx ON public.action USING btree (recommendation_id, country_code);


--
-- Name: agenda_conclusion_recommendation_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX agenda_conclusion_recommendation_id_idx ON public.agenda_conclusion USING btree (recommendation_id);


--
-- Name: agenda_item_one_under_discussion; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX agenda_item_one_under_discussion ON public.agenda_item USING btree (round_table_id) WHERE (state = 'UNDER_DISCUSSION'::text);


--
-- Name: agenda_item_sitting_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX agenda_item_sitting_id_idx ON public.agenda_item USING btree (sitting_id);


--
-- Name: agenda_source_theme_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX agenda_source_theme_id_idx ON public.agenda_source USING btree (theme_id);


--
-- Name: amendment_acceptance_accepted_by_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX amendment_acceptance_accepted_by_id_idx ON public.amendment_acceptance USING btree (accepted_by_id);


--
-- Name: amendment_acceptance_delegation_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX amendment_acceptance_delegation_id_idx ON public.amendment_acceptance USING btree (delegation_id);


--
-- Name: amendment_one_put_to_vote; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX amendment_one_put_to_vote ON public.amendment USING btree (recommendation_id) WHERE (state = 'PUT_TO_VOTE'::text);


--
-- Name: amendment_position_delegation_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX amendment_position_delegation_id_idx ON public.amendment_position USING btree (delegation_id);


--
-- Name: amendment_proposed_by_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX amendment_proposed_by_id_idx ON public.amendment USING btree (proposed_by_id);


--
-- Name: amendment_search; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX amendment_search ON public.amendment USING gin (public.search_vector(COALESCE(amended_text, text), NULL::text));
ALTER INDEX public.amendment_search ALTER COLUMN 1 SET STATISTICS 0;


--
-- Name: INDEX amendment_search; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON INDEX public.amendment_search IS 'With word forms';


--
-- Name: amendment_submitted_by_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX amendment_submitted_by_id_idx ON public.amendment USING btree (submitted_by_id);


--
-- Name: amendment_text_filed_by_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX amendment_text_filed_by_id_idx ON public.amendment_text USING btree (filed_by_id);


--
-- Name: amendment_text_search; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX amendment_text_search ON public.amendment_text USING gin (public.search_vector(text, locale));
ALTER INDEX public.amendment_text_search ALTER COLUMN 1 SET STATISTICS 0;


--
-- Name: INDEX amendment_text_search; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON INDEX public.amendment_text_search IS 'With word forms';


--
-- Name: amendment_withdrawal_replacement_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX amendment_withdrawal_replacement_id_idx ON public.amendment_withdrawal USING btree (replacement_id);


--
-- Name: amendment_withdrawal_withdrawn_by_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX amendment_withdrawal_withdrawn_by_id_idx ON public.amendment_withdrawal USING btree (withdrawn_by_id);


--
-- Name: announcement_conference_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX announcement_conference_id_idx ON public.announcement USING btree (conference_id);


--
-- Name: announcement_round_table_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX announcement_round_table_id_idx ON public.announcement USING btree (round_table_id);


--
-- Name: annulment_confirmed_by_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX annulment_confirmed_by_id_idx ON public.annulment USING btree (confirmed_by_id);


--
-- Name: annulment_one_standing; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX annulment_one_standing ON public.annulment USING btree (ballot_id) WHERE (withdrawn_at IS NULL);


--
-- Name: annulment_proposed_by_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX annulment_proposed_by_id_idx ON public.annulment USING btree (proposed_by_id);


--
-- Name: answer_part_consultation_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX answer_part_consultation_id_idx ON public.answer_part USING btree (consultation_id);


--
-- Name: api_token_creator_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX api_token_creator_id_idx ON public.api_token USING btree (creator_id);


--
-- Name: appointment_once; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX appointment_once ON public.appointment USING btree (round_table_id, participation_id, role) WHERE (ended_at IS NULL);


--
-- Name: appointment_one_facilitator; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX appointment_one_facilitator ON public.appointment USING btree (round_table_id) WHERE ((role = 'FACILITATOR'::text) AND (ended_at IS NULL));


--
-- Name: appointment_participation_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX appointment_participation_id_idx ON public.appointment USING btree (participation_id);


--
-- Name: appointment_round_table_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX appointment_round_table_id_idx ON public.appointment USING btree (round_table_id);


--
-- Name: arranged_row_round_table_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX arranged_row_round_table_id_idx ON public.arranged_row USING btree (round_table_id);


--
-- Name: arranged_row_theme_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX arranged_row_theme_id_idx ON public.arranged_row USING btree (theme_id);


--
-- Name: audience_question_author_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX audience_question_author_id_idx ON public.audience_question USING btree (author_id);


--
-- Name: audience_question_merged_into_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX audience_question_merged_into_id_idx ON public.audience_question USING btree (merged_into_id);


--
-- Name: audience_question_one_shown; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX audience_question_one_shown ON public.audience_question USING btree (presentation_id) WHERE is_shown;


--
-- Name: audience_question_presentation_id_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX audience_question_presentation_id_id_idx ON public.audience_question USING btree (presentation_id, id);


--
-- Name: ballot_amendment_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX ballot_amendment_id_idx ON public.ballot USING btree (amendment_id);


--
-- Name: ballot_call_called_by_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX ballot_call_called_by_id_idx ON public.ballot_call USING btree (called_by_id);


--
-- Name: ballot_closed_by_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX ballot_closed_by_id_idx ON public.ballot USING btree (closed_by_id);


--
-- Name: ballot_eligibility_admitted_by_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX ballot_eligibility_admitted_by_id_idx ON public.ballot_eligibility USING btree (admitted_by_id);


--
-- Name: ballot_eligibility_called_in_order; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX ballot_eligibility_called_in_order ON public.ballot_eligibility USING btree (ballot_id, call_order) WHERE (call_order IS NOT NULL);


--
-- Name: ballot_eligibility_delegation_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX ballot_eligibility_delegation_id_idx ON public.ballot_eligibility USING btree (delegation_id);


--
-- Name: ballot_eligibility_marked_by_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX ballot_eligibility_marked_by_id_idx ON public.ballot_eligibility USING btree (marked_by_id);


--
-- Name: ballot_motion_once; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX ballot_motion_once ON public.ballot USING btree (motion_id) WHERE (motion_id IS NOT NULL);


--
-- Name: ballot_moved_by_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX ballot_moved_by_id_idx ON public.ballot USING btree (moved_by_id);


--
-- Name: ballot_one_open; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX ballot_one_open ON public.ballot USING btree (recommendation_id) WHERE (state = ANY (ARRAY['OPEN'::text, 'LOCKING'::text]));


--
-- Name: ballot_opened_by_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX ballot_opened_by_id_idx ON public.ballot USING btree (opened_by_id);


--
-- Name: ballot_previous_round_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX ballot_previous_round_id_idx ON public.ballot USING btree (previous_round_id);


--
-- Name: ballot_recommendation_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX ballot_recommendation_id_idx ON public.ballot USING btree (recommendation_id);


--
-- Name: ballot_round_table_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX ballot_round_table_id_idx ON public.ballot USING btree (round_table_id);


--
-- Name: ballot_rule_set_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX ballot_rule_set_id_idx ON public.ballot USING btree (rule_set_id);


--
-- Name: ballot_superseded_once; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX ballot_superseded_once ON public.ballot USING btree (supersedes_id);


--
-- Name: bilateral_attendee_delegation_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX bilateral_attendee_delegation_id_idx ON public.bilateral_attendee USING btree (delegation_id);


--
-- Name: bilateral_request_conference_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX bilateral_request_conference_id_idx ON public.bilateral_request USING btree (conference_id);


--
-- Name: bilateral_request_second_delegation_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX bilateral_request_second_delegation_id_idx ON public.bilateral_request USING btree (second_delegation_id);


--
-- Name: bureau_answer_delegation_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX bureau_answer_delegation_id_idx ON public.bureau_answer USING btree (delegation_id);


--
-- Name: calendar_feed_access_code_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX calendar_feed_access_code_id_idx ON public.calendar_feed USING btree (access_code_id);


--
-- Name: calendar_feed_secret_hash_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX calendar_feed_secret_hash_idx ON public.calendar_feed USING btree (secret_hash);


--
-- Name: chair_record_participation_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX chair_record_participation_id_idx ON public.chair_record USING btree (participation_id);


--
-- Name: chair_record_recorded_by_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX chair_record_recorded_by_id_idx ON public.chair_record USING btree (recorded_by_id);


--
-- Name: comment_author_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX comment_author_id_idx ON public.comment USING btree (author_id);


--
-- Name: comment_edit_search; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX comment_edit_search ON public.comment_edit USING gin (public.search_vector(body, NULL::text));
ALTER INDEX public.comment_edit_search ALTER COLUMN 1 SET STATISTICS 0;


--
-- Name: INDEX comment_edit_search; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON INDEX public.comment_edit_search IS 'With word forms';


--
-- Name: comment_recommendation_id_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX comment_recommendation_id_id_idx ON public.comment USING btree (recommendation_id, id);


--
-- Name: comment_search; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX comment_search ON public.comment USING gin (public.search_vector(body, locale));
ALTER INDEX public.comment_search ALTER COLUMN 1 SET STATISTICS 0;


--
-- Name: INDEX comment_search; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON INDEX public.comment_search IS 'With word forms';


--
-- Name: conclusion_item_recommendation_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX conclusion_item_recommendation_id_idx ON public.conclusion_item USING btree (recommendation_id);


--
-- Name: conclusions_arranged_by_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX conclusions_arranged_by_id_idx ON public.conclusions USING btree (arranged_by_id);


--
-- Name: conclusions_published_by_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX conclusions_published_by_id_idx ON public.conclusions USING btree (published_by_id);


--
-- Name: conference_rule_set_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX conference_rule_set_id_idx ON public.conference USING btree (rule_set_id);


--
-- Name: consensus_objection_delegate_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX consensus_objection_delegate_id_idx ON public.consensus_objection USING btree (delegate_id);


--
-- Name: consultation_conference_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX consultation_conference_id_idx ON public.consultation USING btree (conference_id);


--
-- Name: consulted_bureau_delegation_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX consulted_bureau_delegation_id_idx ON public.consulted_bureau USING btree (delegation_id);


--
-- Name: consulted_bureau_region_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX consulted_bureau_region_id_idx ON public.consulted_bureau USING btree (region_id);


--
-- Name: contact_access_code_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX contact_access_code_id_idx ON public.contact USING btree (access_code_id);


--
-- Name: corrigendum_origin_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX corrigendum_origin_id_idx ON public.corrigendum USING btree (origin_id);


--
-- Name: corrigendum_outcome_settled_by_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX corrigendum_outcome_settled_by_id_idx ON public.corrigendum_outcome USING btree (settled_by_id);


--
-- Name: corrigendum_proposed_by_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX corrigendum_proposed_by_id_idx ON public.corrigendum USING btree (proposed_by_id);


--
-- Name: corrigendum_recommendation_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX corrigendum_recommendation_id_idx ON public.corrigendum USING btree (recommendation_id);


--
-- Name: corrigendum_version_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX corrigendum_version_id_idx ON public.corrigendum USING btree (version_id);


--
-- Name: credential_decision_decided_by_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX credential_decision_decided_by_id_idx ON public.credential_decision USING btree (decided_by_id);


--
-- Name: delegate_delegation_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX delegate_delegation_id_idx ON public.delegate USING btree (delegation_id);


--
-- Name: delegate_one_delegation; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX delegate_one_delegation ON public.delegate USING btree (participation_id) WHERE (withdrawn_at IS NULL);


--
-- Name: delegate_one_head; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX delegate_one_head ON public.delegate USING btree (delegation_id) WHERE ((function = 'HEAD'::text) AND (withdrawn_at IS NULL));


--
-- Name: delegate_participation_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX delegate_participation_id_idx ON public.delegate USING btree (participation_id);


--
-- Name: delegation_region_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX delegation_region_id_idx ON public.delegation USING btree (region_id);


--
-- Name: drafting_group_of_copy; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX drafting_group_of_copy ON public.drafting_group USING btree (copy_id);


--
-- Name: drafting_group_of_origin; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX drafting_group_of_origin ON public.drafting_group USING btree (origin_id);


--
-- Name: drafting_group_one_at_work; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX drafting_group_one_at_work ON public.drafting_group USING btree (origin_id) WHERE (returned_at IS NULL);


--
-- Name: idea_answer_part_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idea_answer_part_id_idx ON public.idea USING btree (answer_part_id);


--
-- Name: idea_breakout_id_delegation_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idea_breakout_id_delegation_id_idx ON public.idea USING btree (breakout_id, delegation_id);


--
-- Name: idea_breakout_id_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idea_breakout_id_id_idx ON public.idea USING btree (breakout_id, id);


--
-- Name: idea_delegation_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idea_delegation_id_idx ON public.idea USING btree (delegation_id);


--
-- Name: idea_original_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idea_original_id_idx ON public.idea USING btree (original_id);


--
-- Name: idea_support_delegation_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idea_support_delegation_id_idx ON public.idea_support USING btree (delegation_id);


--
-- Name: idea_topic_breakout_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idea_topic_breakout_id_idx ON public.idea_topic USING btree (breakout_id);


--
-- Name: idea_topic_id_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idea_topic_id_id_idx ON public.idea USING btree (topic_id, id);


--
-- Name: idea_topic_merged_into_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idea_topic_merged_into_id_idx ON public.idea_topic USING btree (merged_into_id);


--
-- Name: idea_topic_search; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idea_topic_search ON public.idea_topic USING gin (public.search_vector(((((((((title || ' '::text) || COALESCE((title_translations ->> 'ar'::text), ''::text)) || ' '::text) || COALESCE((title_translations ->> 'en'::text), ''::text)) || ' '::text) || COALESCE((title_translations ->> 'es'::text), ''::text)) || ' '::text) || COALESCE((title_translations ->> 'fr'::text), ''::text)), NULL::text));
ALTER INDEX public.idea_topic_search ALTER COLUMN 1 SET STATISTICS 0;


--
-- Name: idea_wording_author_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idea_wording_author_id_idx ON public.idea_wording USING btree (author_id);


--
-- Name: idea_wording_search; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idea_wording_search ON public.idea_wording USING gin (public.search_vector(body, locale));
ALTER INDEX public.idea_wording_search ALTER COLUMN 1 SET STATISTICS 0;


--
-- Name: INDEX idea_wording_search; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON INDEX public.idea_wording_search IS 'With word forms';


--
-- Name: intervention_ballot_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX intervention_ballot_id_idx ON public.intervention USING btree (ballot_id);


--
-- Name: intervention_delegate_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX intervention_delegate_id_idx ON public.intervention USING btree (delegate_id);


--
-- Name: intervention_interrupted_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX intervention_interrupted_id_idx ON public.intervention USING btree (interrupted_id);


--
-- Name: intervention_one_speaking; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX intervention_one_speaking ON public.intervention USING btree (round_table_id) WHERE (state = 'SPEAKING'::text);


--
-- Name: intervention_one_waiting; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX intervention_one_waiting ON public.intervention USING btree (agenda_item_id, delegation_id, kind) WHERE (ended_at IS NULL);


--
-- Name: intervention_recommendation_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX intervention_recommendation_id_idx ON public.intervention USING btree (recommendation_id);


--
-- Name: intervention_round_table_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX intervention_round_table_id_idx ON public.intervention USING btree (round_table_id) WHERE (ended_at IS NULL);


--
-- Name: join_request_participation_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX join_request_participation_id_idx ON public.join_request USING btree (participation_id);


--
-- Name: live_topic_parent_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX live_topic_parent_id_idx ON public.live_topic USING btree (parent_id) WHERE (parent_id IS NOT NULL);


--
-- Name: live_topic_scope_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX live_topic_scope_id_idx ON public.live_topic USING btree (scope_id);


--
-- Name: mail_due; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX mail_due ON public.mail USING btree (next_attempt_at) WHERE (next_attempt_at IS NOT NULL);


--
-- Name: mail_link_access_code_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX mail_link_access_code_id_idx ON public.mail_link USING btree (access_code_id);


--
-- Name: mail_link_participation_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX mail_link_participation_id_idx ON public.mail_link USING btree (participation_id);


--
-- Name: notice_amendment_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX notice_amendment_id_idx ON public.notice USING btree (amendment_id);


--
-- Name: notice_ballot_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX notice_ballot_id_idx ON public.notice USING btree (ballot_id);


--
-- Name: notice_breakout_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX notice_breakout_id_idx ON public.notice USING btree (breakout_id);


--
-- Name: notice_edited_comment_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX notice_edited_comment_id_idx ON public.notice USING btree (edited_comment_id);


--
-- Name: notice_idea_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX notice_idea_id_idx ON public.notice USING btree (idea_id);


--
-- Name: notice_of_announcement; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX notice_of_announcement ON public.notice USING btree (announcement_id) WHERE (announcement_id IS NOT NULL);


--
-- Name: notice_of_person; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX notice_of_person ON public.notice USING btree (participation_id, kind, created_at);


--
-- Name: notice_of_request; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX notice_of_request ON public.notice USING btree (bilateral_request_id) WHERE (bilateral_request_id IS NOT NULL);


--
-- Name: notice_once_per_comment; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX notice_once_per_comment ON public.notice USING btree (comment_id, participation_id) WHERE (comment_id IS NOT NULL);


--
-- Name: notice_proposal_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX notice_proposal_id_idx ON public.notice USING btree (proposal_id);


--
-- Name: notice_recommendation_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX notice_recommendation_id_idx ON public.notice USING btree (recommendation_id);


--
-- Name: notice_unread; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX notice_unread ON public.notice USING btree (participation_id, id) WHERE (NOT is_read);


--
-- Name: one_time_code_link_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX one_time_code_link_id_idx ON public.one_time_code USING btree (link_id);


--
-- Name: paragraph_origin_origin_version_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX paragraph_origin_origin_version_id_idx ON public.paragraph_origin USING btree (origin_version_id);


--
-- Name: paragraph_text_search; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX paragraph_text_search ON public.paragraph_text USING gin (public.search_vector(text, locale));
ALTER INDEX public.paragraph_text_search ALTER COLUMN 1 SET STATISTICS 0;


--
-- Name: INDEX paragraph_text_search; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON INDEX public.paragraph_text_search IS 'With word forms';


--
-- Name: participation_conference_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX participation_conference_id_idx ON public.participation USING btree (conference_id);


--
-- Name: participation_external_id; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX participation_external_id ON public.participation USING btree (conference_id, external_id) WHERE (external_id IS NOT NULL);


--
-- Name: personal_data_record_conference_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX personal_data_record_conference_id_idx ON public.personal_data_record USING btree (conference_id);


--
-- Name: personal_data_record_recorded_by_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX personal_data_record_recorded_by_id_idx ON public.personal_data_record USING btree (recorded_by_id);


--
-- Name: personal_data_record_subject_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX personal_data_record_subject_id_idx ON public.personal_data_record USING btree (subject_id);


--
-- Name: poll_answer_participation_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX poll_answer_participation_id_idx ON public.poll_answer USING btree (participation_id);


--
-- Name: poll_presentation_id_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX poll_presentation_id_id_idx ON public.poll USING btree (presentation_id, id);


--
-- Name: presence_record_delegate_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX presence_record_delegate_id_idx ON public.presence_record USING btree (delegate_id);


--
-- Name: presence_record_recorded_by_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX presence_record_recorded_by_idx ON public.presence_record USING btree (recorded_by);


--
-- Name: presence_record_seat_id_delegate_id_number_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX presence_record_seat_id_delegate_id_number_idx ON public.presence_record USING btree (seat_id, delegate_id, number);


--
-- Name: presentation_speaker_participation_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX presentation_speaker_participation_id_idx ON public.presentation_speaker USING btree (participation_id);


--
-- Name: priority_report_breakout_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX priority_report_breakout_id_idx ON public.priority_report USING btree (breakout_id);


--
-- Name: priority_report_one_current; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX priority_report_one_current ON public.priority_report USING btree (breakout_id) WHERE is_current;


--
-- Name: priority_report_plenary_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX priority_report_plenary_id_idx ON public.priority_report USING btree (plenary_id);


--
-- Name: priority_report_ranking_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX priority_report_ranking_id_idx ON public.priority_report USING btree (ranking_id);


--
-- Name: private_draft_agenda_item_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX private_draft_agenda_item_id_idx ON public.private_draft USING btree (agenda_item_id);


--
-- Name: private_draft_delegation_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX private_draft_delegation_id_idx ON public.private_draft USING btree (delegation_id);


--
-- Name: private_draft_recommendation_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX private_draft_recommendation_id_idx ON public.private_draft USING btree (recommendation_id);


--
-- Name: private_draft_round_table_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX private_draft_round_table_id_idx ON public.private_draft USING btree (round_table_id) WHERE (ended_at IS NULL);


--
-- Name: private_draft_topic_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX private_draft_topic_id_idx ON public.private_draft USING btree (topic_id);


--
-- Name: private_draft_version_saved_by_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX private_draft_version_saved_by_id_idx ON public.private_draft_version USING btree (saved_by_id);


--
-- Name: proposal_amendment_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX proposal_amendment_id_idx ON public.proposal USING btree (amendment_id);


--
-- Name: proposal_proposed_by_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX proposal_proposed_by_id_idx ON public.proposal USING btree (proposed_by_id);


--
-- Name: proposal_recommendation_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX proposal_recommendation_id_idx ON public.proposal USING btree (recommendation_id);


--
-- Name: proposal_submitted_by_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX proposal_submitted_by_id_idx ON public.proposal USING btree (submitted_by_id);


--
-- Name: proposal_waiting; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX proposal_waiting ON public.proposal USING btree (round_table_id) WHERE (state = 'WAITING'::text);


--
-- Name: question_support_participation_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX question_support_participation_id_idx ON public.question_support USING btree (participation_id);


--
-- Name: ranking_answer_delegation_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX ranking_answer_delegation_id_idx ON public.ranking_answer USING btree (delegation_id);


--
-- Name: read_in_ballot_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX read_in_ballot_id_idx ON public.read_in USING btree (ballot_id);


--
-- Name: read_in_confirmed_by_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX read_in_confirmed_by_id_idx ON public.read_in USING btree (confirmed_by_id);


--
-- Name: read_in_delegate_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX read_in_delegate_id_idx ON public.read_in USING btree (delegate_id);


--
-- Name: read_in_one_pending; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX read_in_one_pending ON public.read_in USING btree (ballot_id, delegation_id) WHERE ((confirmed_at IS NULL) AND (rejected_at IS NULL));


--
-- Name: read_in_proposed_by_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX read_in_proposed_by_id_idx ON public.read_in USING btree (proposed_by_id);


--
-- Name: reading_language_participation_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX reading_language_participation_id_idx ON public.reading_language USING btree (participation_id);


--
-- Name: recommendation_agenda_item_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX recommendation_agenda_item_id_idx ON public.recommendation USING btree (agenda_item_id);


--
-- Name: recommendation_entered_for_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX recommendation_entered_for_id_idx ON public.recommendation USING btree (entered_for_id);


--
-- Name: recommendation_move_from_item_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX recommendation_move_from_item_id_idx ON public.recommendation_move USING btree (from_item_id);


--
-- Name: recommendation_move_recommendation_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX recommendation_move_recommendation_id_idx ON public.recommendation_move USING btree (recommendation_id);


--
-- Name: recommendation_move_to_item_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX recommendation_move_to_item_id_idx ON public.recommendation_move USING btree (to_item_id);


--
-- Name: recommendation_origin_by_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX recommendation_origin_by_id_idx ON public.recommendation_origin USING btree (by_id);


--
-- Name: recommendation_origin_origin_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX recommendation_origin_origin_id_idx ON public.recommendation_origin USING btree (origin_id);


--
-- Name: recommendation_paragraph_paragraph_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX recommendation_paragraph_paragraph_id_idx ON public.recommendation_paragraph USING btree (paragraph_id);


--
-- Name: recommendation_proposed_by_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX recommendation_proposed_by_id_idx ON public.recommendation USING btree (proposed_by_id);


--
-- Name: recommendation_search; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX recommendation_search ON public.recommendation USING gin (public.search_vector(((((((((title || ' '::text) || COALESCE((title_translations ->> 'ar'::text), ''::text)) || ' '::text) || COALESCE((title_translations ->> 'en'::text), ''::text)) || ' '::text) || COALESCE((title_translations ->> 'es'::text), ''::text)) || ' '::text) || COALESCE((title_translations ->> 'fr'::text), ''::text)), NULL::text));
ALTER INDEX public.recommendation_search ALTER COLUMN 1 SET STATISTICS 0;


--
-- Name: INDEX recommendation_search; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON INDEX public.recommendation_search IS 'With word forms';


--
-- Name: recommendation_submitted_by_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX recommendation_submitted_by_id_idx ON public.recommendation USING btree (submitted_by_id);


--
-- Name: recommendation_text_filed_by_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX recommendation_text_filed_by_id_idx ON public.recommendation_text USING btree (filed_by_id);


--
-- Name: recommendation_topic_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX recommendation_topic_id_idx ON public.recommendation USING btree (topic_id) WHERE (topic_id IS NOT NULL);


--
-- Name: recommendation_version_created_by_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX recommendation_version_created_by_id_idx ON public.recommendation_version USING btree (created_by_id);


--
-- Name: refresh_token_replaces_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX refresh_token_replaces_id_idx ON public.refresh_token USING btree (replaces_id);


--
-- Name: refresh_token_session_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX refresh_token_session_id_idx ON public.refresh_token USING btree (session_id);


--
-- Name: reported_topic_topic_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX reported_topic_topic_id_idx ON public.reported_topic USING btree (topic_id);


--
-- Name: roll_call_answer_delegation_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX roll_call_answer_delegation_id_idx ON public.roll_call_answer USING btree (delegation_id);


--
-- Name: roll_call_called_by_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX roll_call_called_by_id_idx ON public.roll_call USING btree (called_by_id);


--
-- Name: round_table_one_plenary; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX round_table_one_plenary ON public.round_table USING btree (conference_id) WHERE (kind = 'PLENARY'::text);


--
-- Name: round_table_region_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX round_table_region_id_idx ON public.round_table USING btree (region_id);


--
-- Name: seat_delegation_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX seat_delegation_id_idx ON public.seat USING btree (delegation_id);


--
-- Name: seat_in_one_region; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX seat_in_one_region ON public.seat USING btree (delegation_id) WHERE ((table_kind = 'REGIONAL'::text) AND (delegation_kind = 'MEMBER'::text) AND (ended_at IS NULL));


--
-- Name: seat_once; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX seat_once ON public.seat USING btree (round_table_id, delegation_id) WHERE (ended_at IS NULL);


--
-- Name: seat_round_table_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX seat_round_table_id_idx ON public.seat USING btree (round_table_id);


--
-- Name: sign_in_session_access_code_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX sign_in_session_access_code_id_idx ON public.sign_in_session USING btree (access_code_id);


--
-- Name: sign_in_session_account_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX sign_in_session_account_id_idx ON public.sign_in_session USING btree (account_id);


--
-- Name: sitting_conference_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX sitting_conference_id_idx ON public.sitting USING btree (conference_id);


--
-- Name: sitting_round_table_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX sitting_round_table_id_idx ON public.sitting USING btree (round_table_id);


--
-- Name: sponsorship_delegation_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX sponsorship_delegation_id_idx ON public.sponsorship USING btree (delegation_id);


--
-- Name: sponsorship_once; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX sponsorship_once ON public.sponsorship USING btree (recommendation_id, delegation_id) WHERE (withdrawn_at IS NULL);


--
-- Name: sponsorship_sponsored_by_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX sponsorship_sponsored_by_id_idx ON public.sponsorship USING btree (sponsored_by_id);


--
-- Name: straw_poll_agenda_item_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX straw_poll_agenda_item_id_idx ON public.straw_poll USING btree (agenda_item_id);


--
-- Name: straw_poll_answer_delegation_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX straw_poll_answer_delegation_id_idx ON public.straw_poll_answer USING btree (delegation_id);


--
-- Name: straw_poll_one_open; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX straw_poll_one_open ON public.straw_poll USING btree (round_table_id) WHERE (closed_at IS NULL);


--
-- Name: straw_poll_replaces_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX straw_poll_replaces_id_idx ON public.straw_poll USING btree (replaces_id);


--
-- Name: straw_poll_round_table_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX straw_poll_round_table_id_idx ON public.straw_poll USING btree (round_table_id);


--
-- Name: straw_poll_version_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX straw_poll_version_id_idx ON public.straw_poll USING btree (version_id);


--
-- Name: summary_note_agenda_item_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX summary_note_agenda_item_id_idx ON public.summary_note USING btree (agenda_item_id);


--
-- Name: summary_note_round_table_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX summary_note_round_table_id_idx ON public.summary_note USING btree (round_table_id);


--
-- Name: summary_note_saved_by_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX summary_note_saved_by_id_idx ON public.summary_note USING btree (saved_by_id);


--
-- Name: theme_mention_delegation_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX theme_mention_delegation_id_idx ON public.theme_mention USING btree (delegation_id);


--
-- Name: translation_claim_participation_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX translation_claim_participation_id_idx ON public.translation_claim USING btree (participation_id);


--
-- Name: translation_job_round_table_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX translation_job_round_table_id_idx ON public.translation_job USING btree (round_table_id);


--
-- Name: translation_job_waiting; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX translation_job_waiting ON public.translation_job USING btree (priority, queued_at) WHERE (due_at IS NOT NULL);


--
-- Name: translation_job_wording_hash_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX translation_job_wording_hash_idx ON public.translation_job USING btree (wording_hash);


--
-- Name: translation_request_participation_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX translation_request_participation_id_idx ON public.translation_request USING btree (participation_id);


--
-- Name: translation_request_round_table_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX translation_request_round_table_id_idx ON public.translation_request USING btree (round_table_id);


--
-- Name: translation_round_table_id_saved_at_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX translation_round_table_id_saved_at_idx ON public.translation USING btree (round_table_id, saved_at);


--
-- Name: translation_saved_by_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX translation_saved_by_id_idx ON public.translation USING btree (saved_by_id);


--
-- Name: translation_search; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX translation_search ON public.translation USING gin (public.search_vector(text, locale));
ALTER INDEX public.translation_search ALTER COLUMN 1 SET STATISTICS 0;


--
-- Name: translation_wording_hash_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX translation_wording_hash_idx ON public.translation USING btree (wording_hash) WHERE (wording_hash IS NOT NULL);


--
-- Name: translator_participation_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX translator_participation_id_idx ON public.translator USING btree (participation_id);


--
-- Name: vote_delegate_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX vote_delegate_id_idx ON public.vote USING btree (delegate_id);


--
-- Name: vote_intention_delegate_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX vote_intention_delegate_id_idx ON public.vote_intention USING btree (delegate_id);


--
-- Name: vote_record_key; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX vote_record_key ON public.vote_record USING btree (ballot_id, participation_id, client_mutation_id) WHERE (client_mutation_id IS NOT NULL);


--
-- Name: vote_record_participation_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX vote_record_participation_id_idx ON public.vote_record USING btree (participation_id);


--
-- Name: voting_right_record_decided_by_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX voting_right_record_decided_by_id_idx ON public.voting_right_record USING btree (decided_by_id);


--
-- Name: webhook_conference_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX webhook_conference_id_idx ON public.webhook USING btree (conference_id);


--
-- Name: webhook_creator_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX webhook_creator_id_idx ON public.webhook USING btree (creator_id);


--
-- Name: webhook_delivery_due; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX webhook_delivery_due ON public.webhook_delivery USING btree (next_attempt_at) WHERE (next_attempt_at IS NOT NULL);


--
-- Name: amendment amendment_keeps_motion; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER amendment_keeps_motion BEFORE UPDATE OF recommendation_id, kind, paragraph_id, paragraph_kind, text, parent_id ON public.amendment FOR EACH ROW WHEN (((((((new.recommendation_id IS DISTINCT FROM old.recommendation_id) OR (new.kind IS DISTINCT FROM old.kind)) OR (new.paragraph_id IS DISTINCT FROM old.paragraph_id)) OR (new.paragraph_kind IS DISTINCT FROM old.paragraph_kind)) OR (new.text IS DISTINCT FROM old.text)) OR (new.parent_id IS DISTINCT FROM old.parent_id))) EXECUTE FUNCTION public.amendment_keeps_motion();


--
-- Name: amendment amendment_never_deleted; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER amendment_never_deleted BEFORE DELETE OR TRUNCATE ON public.amendment FOR EACH STATEMENT EXECUTE FUNCTION public.refuse_change();


--
-- Name: amendment amendment_settled; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER amendment_settled BEFORE UPDATE ON public.amendment FOR EACH ROW WHEN (((old.settled_at IS NOT NULL) AND (NOT ((old.state = 'REJECTED'::text) AND (new.state = 'IN_ORDER'::text))))) EXECUTE FUNCTION public.amendment_stays_settled();


--
-- Name: annulment annulment_never_deleted; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER annulment_never_deleted BEFORE DELETE OR TRUNCATE ON public.annulment FOR EACH STATEMENT EXECUTE FUNCTION public.refuse_change();


--
-- Name: ballot_call ballot_call_append_only; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER ballot_call_append_only BEFORE DELETE OR UPDATE OR TRUNCATE ON public.ballot_call FOR EACH STATEMENT EXECUTE FUNCTION public.refuse_change();


--
-- Name: ballot_eligibility ballot_eligibility_marks_stay; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER ballot_eligibility_marks_stay BEFORE UPDATE OF has_voted, marked_by_id, mark_key ON public.ballot_eligibility FOR EACH ROW EXECUTE FUNCTION public.marks_stay();


--
-- Name: ballot_eligibility ballot_eligibility_never_deleted; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER ballot_eligibility_never_deleted BEFORE DELETE OR TRUNCATE ON public.ballot_eligibility FOR EACH STATEMENT EXECUTE FUNCTION public.refuse_change();


--
-- Name: ballot_eligibility ballot_eligibility_while_open; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER ballot_eligibility_while_open BEFORE INSERT OR UPDATE OF ballot_id, delegation_id, present_at_open, present_at_close, admitted_at, absent_at ON public.ballot_eligibility FOR EACH ROW EXECUTE FUNCTION public.ballot_eligibility_while_open();


--
-- Name: ballot ballot_keeps_motion; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER ballot_keeps_motion BEFORE UPDATE OF motion_id, motion_kind, motion_paragraph_ids ON public.ballot FOR EACH ROW WHEN ((((new.motion_id IS DISTINCT FROM old.motion_id) OR (new.motion_kind IS DISTINCT FROM old.motion_kind)) OR (new.motion_paragraph_ids IS DISTINCT FROM old.motion_paragraph_ids))) EXECUTE FUNCTION public.ballot_keeps_subject();


--
-- Name: ballot ballot_keeps_mover; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER ballot_keeps_mover BEFORE UPDATE OF moved_by_id ON public.ballot FOR EACH ROW WHEN ((new.moved_by_id IS DISTINCT FROM old.moved_by_id)) EXECUTE FUNCTION public.ballot_keeps_subject();


--
-- Name: ballot ballot_keeps_subject; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER ballot_keeps_subject BEFORE UPDATE OF amendment_id, subject, subject_hash, recommendation_id, version_number ON public.ballot FOR EACH ROW WHEN ((((((new.amendment_id IS DISTINCT FROM old.amendment_id) OR (new.subject IS DISTINCT FROM old.subject)) OR (new.subject_hash IS DISTINCT FROM old.subject_hash)) OR (new.recommendation_id IS DISTINCT FROM old.recommendation_id)) OR (new.version_number IS DISTINCT FROM old.version_number))) EXECUTE FUNCTION public.ballot_keeps_subject();


--
-- Name: ballot ballot_moves_forward; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER ballot_moves_forward BEFORE DELETE OR UPDATE ON public.ballot FOR EACH ROW EXECUTE FUNCTION public.ballot_moves_forward();


--
-- Name: ballot ballot_needs_motions; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER ballot_needs_motions BEFORE UPDATE OF state ON public.ballot FOR EACH ROW WHEN (((old.motion_id IS NOT NULL) AND (current_setting('rotunda.knows_motions'::text, true) IS DISTINCT FROM 'on'::text))) EXECUTE FUNCTION public.ballot_needs_motions();


--
-- Name: ballot ballot_never_deleted; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER ballot_never_deleted BEFORE TRUNCATE ON public.ballot FOR EACH STATEMENT EXECUTE FUNCTION public.refuse_change();


--
-- Name: ballot ballot_question_translations_fixed; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER ballot_question_translations_fixed BEFORE UPDATE OF question_translations ON public.ballot FOR EACH STATEMENT EXECUTE FUNCTION public.refuse_change();


--
-- Name: ballot_seal ballot_seal_never_deleted; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER ballot_seal_never_deleted BEFORE DELETE OR TRUNCATE ON public.ballot_seal FOR EACH STATEMENT EXECUTE FUNCTION public.refuse_change();


--
-- Name: chair_record chair_record_append_only; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER chair_record_append_only BEFORE DELETE OR UPDATE OR TRUNCATE ON public.chair_record FOR EACH STATEMENT EXECUTE FUNCTION public.refuse_change();


--
-- Name: conclusion_item conclusion_item_never_emptied; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER conclusion_item_never_emptied BEFORE TRUNCATE ON public.conclusion_item FOR EACH STATEMENT EXECUTE FUNCTION public.refuse_change();


--
-- Name: conclusion_item conclusion_item_stays; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER conclusion_item_stays BEFORE UPDATE OF conference_id ON public.conclusion_item FOR EACH ROW EXECUTE FUNCTION public.conclusion_item_stays();


--
-- Name: conclusion_item conclusion_item_while_draft; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER conclusion_item_while_draft BEFORE INSERT OR DELETE OR UPDATE ON public.conclusion_item FOR EACH ROW EXECUTE FUNCTION public.conclusions_while_draft();


--
-- Name: conclusion_preamble conclusion_preamble_never_emptied; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER conclusion_preamble_never_emptied BEFORE TRUNCATE ON public.conclusion_preamble FOR EACH STATEMENT EXECUTE FUNCTION public.refuse_change();


--
-- Name: conclusion_preamble conclusion_preamble_stays; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER conclusion_preamble_stays BEFORE UPDATE OF conference_id ON public.conclusion_preamble FOR EACH ROW EXECUTE FUNCTION public.conclusion_preamble_stays();


--
-- Name: conclusion_preamble conclusion_preamble_while_draft; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER conclusion_preamble_while_draft BEFORE INSERT OR DELETE OR UPDATE ON public.conclusion_preamble FOR EACH ROW EXECUTE FUNCTION public.conclusions_while_draft();


--
-- Name: conclusions conclusions_never_emptied; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER conclusions_never_emptied BEFORE TRUNCATE ON public.conclusions FOR EACH STATEMENT EXECUTE FUNCTION public.refuse_change();


--
-- Name: conclusions conclusions_published; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER conclusions_published BEFORE DELETE OR UPDATE ON public.conclusions FOR EACH ROW WHEN ((old.published_at IS NOT NULL)) EXECUTE FUNCTION public.refuse_change();


--
-- Name: consensus_objection consensus_objection_append_only; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER consensus_objection_append_only BEFORE DELETE OR UPDATE OR TRUNCATE ON public.consensus_objection FOR EACH STATEMENT EXECUTE FUNCTION public.refuse_change();


--
-- Name: corrigendum corrigendum_append_only; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER corrigendum_append_only BEFORE DELETE OR UPDATE OR TRUNCATE ON public.corrigendum FOR EACH STATEMENT EXECUTE FUNCTION public.refuse_change();


--
-- Name: corrigendum_outcome corrigendum_outcome_append_only; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER corrigendum_outcome_append_only BEFORE DELETE OR UPDATE OR TRUNCATE ON public.corrigendum_outcome FOR EACH STATEMENT EXECUTE FUNCTION public.refuse_change();


--
-- Name: credential_decision credential_decision_append_only; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER credential_decision_append_only BEFORE DELETE OR UPDATE OR TRUNCATE ON public.credential_decision FOR EACH STATEMENT EXECUTE FUNCTION public.refuse_change();


--
-- Name: decision decision_append_only; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER decision_append_only BEFORE DELETE OR UPDATE OR TRUNCATE ON public.decision FOR EACH STATEMENT EXECUTE FUNCTION public.refuse_change();


--
-- Name: delegation delegation_keeps_country; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER delegation_keeps_country BEFORE UPDATE OF conference_id, country_code ON public.delegation FOR EACH ROW EXECUTE FUNCTION public.delegation_keeps_country();


--
-- Name: deleted_conference deleted_conference_append_only; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER deleted_conference_append_only BEFORE DELETE OR UPDATE OR TRUNCATE ON public.deleted_conference FOR EACH STATEMENT EXECUTE FUNCTION public.refuse_change();


--
-- Name: intervention intervention_moves_forward; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER intervention_moves_forward BEFORE DELETE OR UPDATE ON public.intervention FOR EACH ROW EXECUTE FUNCTION public.intervention_moves_forward();


--
-- Name: intervention intervention_never_truncated; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER intervention_never_truncated BEFORE TRUNCATE ON public.intervention FOR EACH STATEMENT EXECUTE FUNCTION public.refuse_change();


--
-- Name: key_directory key_directory_never_deleted; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER key_directory_never_deleted BEFORE DELETE OR TRUNCATE ON public.key_directory FOR EACH STATEMENT EXECUTE FUNCTION public.refuse_change();


--
-- Name: live_event live_event_append_only; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER live_event_append_only BEFORE UPDATE OR TRUNCATE ON public.live_event FOR EACH STATEMENT EXECUTE FUNCTION public.refuse_change();


--
-- Name: consensus_objection objections_while_open; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER objections_while_open AFTER INSERT ON public.consensus_objection REFERENCING NEW TABLE AS given FOR EACH STATEMENT EXECUTE FUNCTION public.votes_while_open();


--
-- Name: sealed_paper papers_while_open_delete; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER papers_while_open_delete AFTER DELETE ON public.sealed_paper REFERENCING OLD TABLE AS given FOR EACH STATEMENT EXECUTE FUNCTION public.papers_while_open();


--
-- Name: sealed_paper papers_while_open_insert; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER papers_while_open_insert AFTER INSERT ON public.sealed_paper REFERENCING NEW TABLE AS given FOR EACH STATEMENT EXECUTE FUNCTION public.papers_while_open();


--
-- Name: paragraph_origin paragraph_origin_append_only; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER paragraph_origin_append_only BEFORE DELETE OR UPDATE OR TRUNCATE ON public.paragraph_origin FOR EACH STATEMENT EXECUTE FUNCTION public.refuse_change();


--
-- Name: paragraph_text paragraph_text_while_draft; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER paragraph_text_while_draft BEFORE DELETE OR UPDATE ON public.paragraph_text FOR EACH ROW EXECUTE FUNCTION public.paragraph_text_while_draft();


--
-- Name: personal_data_record personal_data_record_append_only; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER personal_data_record_append_only BEFORE DELETE OR UPDATE OR TRUNCATE ON public.personal_data_record FOR EACH STATEMENT EXECUTE FUNCTION public.refuse_change();


--
-- Name: presence_record presence_record_append_only; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER presence_record_append_only BEFORE DELETE OR UPDATE OR TRUNCATE ON public.presence_record FOR EACH STATEMENT EXECUTE FUNCTION public.refuse_change();


--
-- Name: read_in read_in_never_deleted; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER read_in_never_deleted BEFORE DELETE OR TRUNCATE ON public.read_in FOR EACH STATEMENT EXECUTE FUNCTION public.refuse_change();


--
-- Name: recommendation recommendation_keeps_symbol; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER recommendation_keeps_symbol BEFORE UPDATE OF round_table_id, symbol ON public.recommendation FOR EACH ROW EXECUTE FUNCTION public.recommendation_keeps_symbol();


--
-- Name: recommendation recommendation_moves_forward; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER recommendation_moves_forward BEFORE UPDATE OF current_version ON public.recommendation FOR EACH ROW EXECUTE FUNCTION public.recommendation_moves_forward();


--
-- Name: recommendation_origin recommendation_origin_append_only; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER recommendation_origin_append_only BEFORE DELETE OR UPDATE OR TRUNCATE ON public.recommendation_origin FOR EACH STATEMENT EXECUTE FUNCTION public.refuse_change();


--
-- Name: recommendation_origin recommendation_origin_no_circle; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER recommendation_origin_no_circle BEFORE INSERT ON public.recommendation_origin FOR EACH ROW EXECUTE FUNCTION public.origin_of_a_new_text();


--
-- Name: recommendation_origin recommendation_origin_until_adopted; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER recommendation_origin_until_adopted BEFORE INSERT ON public.recommendation_origin FOR EACH ROW EXECUTE FUNCTION public.recommendation_origin_until_adopted();


--
-- Name: recommendation_paragraph recommendation_paragraph_append_only; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER recommendation_paragraph_append_only BEFORE DELETE OR UPDATE OR TRUNCATE ON public.recommendation_paragraph FOR EACH STATEMENT EXECUTE FUNCTION public.refuse_change();


--
-- Name: recommendation_paragraph recommendation_paragraph_with_version; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER recommendation_paragraph_with_version AFTER INSERT ON public.recommendation_paragraph REFERENCING NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION public.recommendation_paragraph_with_version();


--
-- Name: recommendation recommendation_stays_adopted; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER recommendation_stays_adopted BEFORE UPDATE OF title, title_translations, current_version, state ON public.recommendation FOR EACH ROW EXECUTE FUNCTION public.recommendation_stays_adopted();


--
-- Name: recommendation_text recommendation_text_settled; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER recommendation_text_settled BEFORE DELETE OR UPDATE ON public.recommendation_text FOR EACH ROW WHEN ((old.conformity <> 'DRAFT'::text)) EXECUTE FUNCTION public.erase_text();


--
-- Name: recommendation_text recommendation_text_until_adopted; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER recommendation_text_until_adopted BEFORE INSERT OR UPDATE ON public.recommendation_text FOR EACH ROW EXECUTE FUNCTION public.recommendation_text_until_adopted();


--
-- Name: recommendation_version recommendation_version_append_only; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER recommendation_version_append_only BEFORE UPDATE ON public.recommendation_version FOR EACH ROW EXECUTE FUNCTION public.erase_version();


--
-- Name: recommendation_version recommendation_version_never_deleted; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER recommendation_version_never_deleted BEFORE DELETE OR TRUNCATE ON public.recommendation_version FOR EACH STATEMENT EXECUTE FUNCTION public.refuse_change();


--
-- Name: recommendation_version recommendation_version_until_adopted; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER recommendation_version_until_adopted BEFORE INSERT ON public.recommendation_version FOR EACH ROW EXECUTE FUNCTION public.recommendation_version_until_adopted();


--
-- Name: roll_call_answer roll_call_answer_append_only; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER roll_call_answer_append_only BEFORE DELETE OR UPDATE OR TRUNCATE ON public.roll_call_answer FOR EACH STATEMENT EXECUTE FUNCTION public.refuse_change();


--
-- Name: roll_call roll_call_append_only; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER roll_call_append_only BEFORE DELETE OR UPDATE OR TRUNCATE ON public.roll_call FOR EACH STATEMENT EXECUTE FUNCTION public.refuse_change();


--
-- Name: rule_set rule_set_append_only; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER rule_set_append_only BEFORE DELETE OR UPDATE OR TRUNCATE ON public.rule_set FOR EACH STATEMENT EXECUTE FUNCTION public.refuse_change();


--
-- Name: sealed_paper sealed_paper_never_changed; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER sealed_paper_never_changed BEFORE UPDATE OR TRUNCATE ON public.sealed_paper FOR EACH STATEMENT EXECUTE FUNCTION public.refuse_change();


--
-- Name: sponsorship sponsorship_never_deleted; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER sponsorship_never_deleted BEFORE DELETE OR TRUNCATE ON public.sponsorship FOR EACH STATEMENT EXECUTE FUNCTION public.refuse_change();


--
-- Name: trail_entry trail_entry_append_only; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER trail_entry_append_only BEFORE DELETE OR UPDATE OR TRUNCATE ON public.trail_entry FOR EACH STATEMENT EXECUTE FUNCTION public.refuse_change();


--
-- Name: trail_head trail_head_append_only; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER trail_head_append_only BEFORE DELETE OR UPDATE OR TRUNCATE ON public.trail_head FOR EACH STATEMENT EXECUTE FUNCTION public.refuse_change();


--
-- Name: vote_intention vote_intention_append_only; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER vote_intention_append_only BEFORE DELETE OR UPDATE OR TRUNCATE ON public.vote_intention FOR EACH STATEMENT EXECUTE FUNCTION public.refuse_change();


--
-- Name: vote vote_never_deleted; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER vote_never_deleted BEFORE DELETE OR TRUNCATE ON public.vote FOR EACH STATEMENT EXECUTE FUNCTION public.refuse_change();


--
-- Name: vote_record vote_record_append_only; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER vote_record_append_only BEFORE DELETE OR UPDATE OR TRUNCATE ON public.vote_record FOR EACH STATEMENT EXECUTE FUNCTION public.refuse_change();


--
-- Name: vote votes_while_open_insert; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER votes_while_open_insert AFTER INSERT ON public.vote REFERENCING NEW TABLE AS given FOR EACH STATEMENT EXECUTE FUNCTION public.votes_while_open();


--
-- Name: vote votes_while_open_update; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER votes_while_open_update AFTER UPDATE ON public.vote REFERENCING NEW TABLE AS given FOR EACH STATEMENT EXECUTE FUNCTION public.votes_while_open();


--
-- Name: voting_right_record voting_right_record_append_only; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER voting_right_record_append_only BEFORE DELETE OR UPDATE OR TRUNCATE ON public.voting_right_record FOR EACH STATEMENT EXECUTE FUNCTION public.refuse_change();


--
-- Name: access_code access_code_account_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.access_code
    ADD CONSTRAINT access_code_account_id_fk FOREIGN KEY (account_id) REFERENCES public.account(id);


--
-- Name: access_code access_code_created_by_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.access_code
    ADD CONSTRAINT access_code_created_by_fk FOREIGN KEY (created_by) REFERENCES public.account(id);


--
-- Name: action action_recommendation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.action
    ADD CONSTRAINT action_recommendation_id_fk FOREIGN KEY (recommendation_id) REFERENCES public.recommendation(id);


--
-- Name: agenda_conclusion agenda_conclusion_agenda_item_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.agenda_conclusion
    ADD CONSTRAINT agenda_conclusion_agenda_item_id_fk FOREIGN KEY (agenda_item_id) REFERENCES public.agenda_item(id) ON DELETE CASCADE;


--
-- Name: agenda_conclusion agenda_conclusion_recommendation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.agenda_conclusion
    ADD CONSTRAINT agenda_conclusion_recommendation_id_fk FOREIGN KEY (recommendation_id) REFERENCES public.recommendation(id);


--
-- Name: agenda_item agenda_item_round_table_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.agenda_item
    ADD CONSTRAINT agenda_item_round_table_id_fk FOREIGN KEY (round_table_id) REFERENCES public.round_table(id);


--
-- Name: agenda_item agenda_item_sitting_id_round_table_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.agenda_item
    ADD CONSTRAINT agenda_item_sitting_id_round_table_id_fk FOREIGN KEY (sitting_id, round_table_id) REFERENCES public.sitting(id, round_table_id);


--
-- Name: agenda_source agenda_source_agenda_item_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.agenda_source
    ADD CONSTRAINT agenda_source_agenda_item_id_fk FOREIGN KEY (agenda_item_id) REFERENCES public.agenda_item(id) ON DELETE CASCADE;


--
-- Name: agenda_source agenda_source_theme_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.agenda_source
    ADD CONSTRAINT agenda_source_theme_id_fk FOREIGN KEY (theme_id) REFERENCES public.theme(id);


--
-- Name: agreed_paragraph agreed_paragraph_recommendation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.agreed_paragraph
    ADD CONSTRAINT agreed_paragraph_recommendation_id_fk FOREIGN KEY (recommendation_id) REFERENCES public.recommendation(id);


--
-- Name: agreement agreement_ballot_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.agreement
    ADD CONSTRAINT agreement_ballot_id_fk FOREIGN KEY (ballot_id) REFERENCES public.ballot(id);


--
-- Name: amendment_acceptance amendment_acceptance_accepted_by_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.amendment_acceptance
    ADD CONSTRAINT amendment_acceptance_accepted_by_id_fk FOREIGN KEY (accepted_by_id) REFERENCES public.participation(id);


--
-- Name: amendment_acceptance amendment_acceptance_amendment_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.amendment_acceptance
    ADD CONSTRAINT amendment_acceptance_amendment_id_fk FOREIGN KEY (amendment_id) REFERENCES public.amendment(id);


--
-- Name: amendment_acceptance amendment_acceptance_delegation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.amendment_acceptance
    ADD CONSTRAINT amendment_acceptance_delegation_id_fk FOREIGN KEY (delegation_id) REFERENCES public.delegation(id);


--
-- Name: amendment amendment_parent_id_recommendation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.amendment
    ADD CONSTRAINT amendment_parent_id_recommendation_id_fk FOREIGN KEY (parent_id, recommendation_id) REFERENCES public.amendment(id, recommendation_id);


--
-- Name: amendment_position amendment_position_amendment_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.amendment_position
    ADD CONSTRAINT amendment_position_amendment_id_fk FOREIGN KEY (amendment_id) REFERENCES public.amendment(id);


--
-- Name: amendment_position amendment_position_delegation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.amendment_position
    ADD CONSTRAINT amendment_position_delegation_id_fk FOREIGN KEY (delegation_id) REFERENCES public.delegation(id);


--
-- Name: amendment amendment_proposed_by_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.amendment
    ADD CONSTRAINT amendment_proposed_by_id_fk FOREIGN KEY (proposed_by_id) REFERENCES public.delegation(id);


--
-- Name: amendment amendment_recommendation_id_round_table_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.amendment
    ADD CONSTRAINT amendment_recommendation_id_round_table_id_fk FOREIGN KEY (recommendation_id, round_table_id) REFERENCES public.recommendation(id, round_table_id);


--
-- Name: amendment amendment_submitted_by_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.amendment
    ADD CONSTRAINT amendment_submitted_by_id_fk FOREIGN KEY (submitted_by_id) REFERENCES public.participation(id);


--
-- Name: amendment_text amendment_text_amendment_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.amendment_text
    ADD CONSTRAINT amendment_text_amendment_id_fk FOREIGN KEY (amendment_id) REFERENCES public.amendment(id);


--
-- Name: amendment_text amendment_text_filed_by_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.amendment_text
    ADD CONSTRAINT amendment_text_filed_by_id_fk FOREIGN KEY (filed_by_id) REFERENCES public.participation(id);


--
-- Name: amendment_withdrawal amendment_withdrawal_amendment_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.amendment_withdrawal
    ADD CONSTRAINT amendment_withdrawal_amendment_id_fk FOREIGN KEY (amendment_id) REFERENCES public.amendment(id);


--
-- Name: amendment_withdrawal amendment_withdrawal_replacement_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.amendment_withdrawal
    ADD CONSTRAINT amendment_withdrawal_replacement_id_fk FOREIGN KEY (replacement_id) REFERENCES public.amendment(id);


--
-- Name: amendment_withdrawal amendment_withdrawal_withdrawn_by_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.amendment_withdrawal
    ADD CONSTRAINT amendment_withdrawal_withdrawn_by_id_fk FOREIGN KEY (withdrawn_by_id) REFERENCES public.participation(id);


--
-- Name: announcement announcement_conference_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.announcement
    ADD CONSTRAINT announcement_conference_id_fk FOREIGN KEY (conference_id) REFERENCES public.conference(id);


--
-- Name: announcement announcement_round_table_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.announcement
    ADD CONSTRAINT announcement_round_table_id_fk FOREIGN KEY (round_table_id) REFERENCES public.round_table(id);


--
-- Name: annulment annulment_ballot_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.annulment
    ADD CONSTRAINT annulment_ballot_id_fk FOREIGN KEY (ballot_id) REFERENCES public.ballot(id);


--
-- Name: annulment annulment_confirmed_by_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.annulment
    ADD CONSTRAINT annulment_confirmed_by_id_fk FOREIGN KEY (confirmed_by_id) REFERENCES public.participation(id);


--
-- Name: annulment annulment_proposed_by_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.annulment
    ADD CONSTRAINT annulment_proposed_by_id_fk FOREIGN KEY (proposed_by_id) REFERENCES public.participation(id);


--
-- Name: answer_part answer_part_answer_id_consultation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.answer_part
    ADD CONSTRAINT answer_part_answer_id_consultation_id_fk FOREIGN KEY (answer_id, consultation_id) REFERENCES public.bureau_answer(id, consultation_id);


--
-- Name: answer_part answer_part_consultation_id_question_number_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.answer_part
    ADD CONSTRAINT answer_part_consultation_id_question_number_fk FOREIGN KEY (consultation_id, question_number) REFERENCES public.consultation_question(consultation_id, number);


--
-- Name: api_token api_token_creator_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.api_token
    ADD CONSTRAINT api_token_creator_id_fk FOREIGN KEY (creator_id) REFERENCES public.account(id);


--
-- Name: appointment appointment_participation_id_conference_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.appointment
    ADD CONSTRAINT appointment_participation_id_conference_id_fk FOREIGN KEY (participation_id, conference_id) REFERENCES public.participation(id, conference_id);


--
-- Name: appointment appointment_round_table_id_conference_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.appointment
    ADD CONSTRAINT appointment_round_table_id_conference_id_fk FOREIGN KEY (round_table_id, conference_id) REFERENCES public.round_table(id, conference_id);


--
-- Name: arranged_row arranged_row_round_table_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.arranged_row
    ADD CONSTRAINT arranged_row_round_table_id_fk FOREIGN KEY (round_table_id) REFERENCES public.round_table(id);


--
-- Name: arranged_row arranged_row_theme_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.arranged_row
    ADD CONSTRAINT arranged_row_theme_id_fk FOREIGN KEY (theme_id) REFERENCES public.theme(id);


--
-- Name: audience_question audience_question_author_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.audience_question
    ADD CONSTRAINT audience_question_author_id_fk FOREIGN KEY (author_id) REFERENCES public.participation(id);


--
-- Name: audience_question audience_question_merged_into_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.audience_question
    ADD CONSTRAINT audience_question_merged_into_id_fk FOREIGN KEY (merged_into_id) REFERENCES public.audience_question(id);


--
-- Name: audience_question audience_question_presentation_id_round_table_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.audience_question
    ADD CONSTRAINT audience_question_presentation_id_round_table_id_fk FOREIGN KEY (presentation_id, round_table_id) REFERENCES public.presentation(id, round_table_id);


--
-- Name: ballot ballot_amendment_id_recommendation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.ballot
    ADD CONSTRAINT ballot_amendment_id_recommendation_id_fk FOREIGN KEY (amendment_id, recommendation_id) REFERENCES public.amendment(id, recommendation_id);


--
-- Name: ballot_call ballot_call_ballot_id_delegation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.ballot_call
    ADD CONSTRAINT ballot_call_ballot_id_delegation_id_fk FOREIGN KEY (ballot_id, delegation_id) REFERENCES public.ballot_eligibility(ballot_id, delegation_id);


--
-- Name: ballot_call ballot_call_called_by_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.ballot_call
    ADD CONSTRAINT ballot_call_called_by_id_fk FOREIGN KEY (called_by_id) REFERENCES public.participation(id);


--
-- Name: ballot ballot_closed_by_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.ballot
    ADD CONSTRAINT ballot_closed_by_id_fk FOREIGN KEY (closed_by_id) REFERENCES public.participation(id);


--
-- Name: ballot_eligibility ballot_eligibility_admitted_by_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.ballot_eligibility
    ADD CONSTRAINT ballot_eligibility_admitted_by_id_fk FOREIGN KEY (admitted_by_id) REFERENCES public.participation(id);


--
-- Name: ballot_eligibility ballot_eligibility_ballot_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.ballot_eligibility
    ADD CONSTRAINT ballot_eligibility_ballot_id_fk FOREIGN KEY (ballot_id) REFERENCES public.ballot(id);


--
-- Name: ballot_eligibility ballot_eligibility_delegation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.ballot_eligibility
    ADD CONSTRAINT ballot_eligibility_delegation_id_fk FOREIGN KEY (delegation_id) REFERENCES public.delegation(id);


--
-- Name: ballot_eligibility ballot_eligibility_marked_by_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.ballot_eligibility
    ADD CONSTRAINT ballot_eligibility_marked_by_id_fk FOREIGN KEY (marked_by_id) REFERENCES public.participation(id);


--
-- Name: ballot ballot_moved_by_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.ballot
    ADD CONSTRAINT ballot_moved_by_id_fk FOREIGN KEY (moved_by_id) REFERENCES public.delegation(id);


--
-- Name: ballot ballot_opened_by_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.ballot
    ADD CONSTRAINT ballot_opened_by_id_fk FOREIGN KEY (opened_by_id) REFERENCES public.participation(id);


--
-- Name: ballot ballot_previous_round_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.ballot
    ADD CONSTRAINT ballot_previous_round_id_fk FOREIGN KEY (previous_round_id) REFERENCES public.ballot(id);


--
-- Name: ballot ballot_recommendation_id_round_table_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.ballot
    ADD CONSTRAINT ballot_recommendation_id_round_table_id_fk FOREIGN KEY (recommendation_id, round_table_id) REFERENCES public.recommendation(id, round_table_id);


--
-- Name: ballot ballot_recommendation_id_version_number_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.ballot
    ADD CONSTRAINT ballot_recommendation_id_version_number_fk FOREIGN KEY (recommendation_id, version_number) REFERENCES public.recommendation_version(recommendation_id, number);


--
-- Name: ballot ballot_rule_set_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.ballot
    ADD CONSTRAINT ballot_rule_set_id_fk FOREIGN KEY (rule_set_id) REFERENCES public.rule_set(id);


--
-- Name: ballot_seal ballot_seal_ballot_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.ballot_seal
    ADD CONSTRAINT ballot_seal_ballot_id_fk FOREIGN KEY (ballot_id) REFERENCES public.ballot(id);


--
-- Name: ballot ballot_supersedes_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.ballot
    ADD CONSTRAINT ballot_supersedes_id_fk FOREIGN KEY (supersedes_id) REFERENCES public.ballot(id);


--
-- Name: bilateral_arrangement bilateral_arrangement_conference_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.bilateral_arrangement
    ADD CONSTRAINT bilateral_arrangement_conference_id_fk FOREIGN KEY (conference_id) REFERENCES public.conference(id);


--
-- Name: bilateral_attendee bilateral_attendee_delegation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.bilateral_attendee
    ADD CONSTRAINT bilateral_attendee_delegation_id_fk FOREIGN KEY (delegation_id) REFERENCES public.delegation(id);


--
-- Name: bilateral_attendee bilateral_attendee_request_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.bilateral_attendee
    ADD CONSTRAINT bilateral_attendee_request_id_fk FOREIGN KEY (request_id) REFERENCES public.bilateral_request(id) ON DELETE CASCADE;


--
-- Name: bilateral_attendee bilateral_attendee_sitting_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.bilateral_attendee
    ADD CONSTRAINT bilateral_attendee_sitting_id_fk FOREIGN KEY (sitting_id) REFERENCES public.sitting(id);


--
-- Name: bilateral_request bilateral_request_first_delegation_id_conference_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.bilateral_request
    ADD CONSTRAINT bilateral_request_first_delegation_id_conference_id_fk FOREIGN KEY (first_delegation_id, conference_id) REFERENCES public.delegation(id, conference_id);


--
-- Name: bilateral_request bilateral_request_second_delegation_id_conference_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.bilateral_request
    ADD CONSTRAINT bilateral_request_second_delegation_id_conference_id_fk FOREIGN KEY (second_delegation_id, conference_id) REFERENCES public.delegation(id, conference_id);


--
-- Name: breakout breakout_agenda_item_id_round_table_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.breakout
    ADD CONSTRAINT breakout_agenda_item_id_round_table_id_fk FOREIGN KEY (agenda_item_id, round_table_id) REFERENCES public.agenda_item(id, round_table_id);


--
-- Name: bureau_answer bureau_answer_consultation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.bureau_answer
    ADD CONSTRAINT bureau_answer_consultation_id_fk FOREIGN KEY (consultation_id) REFERENCES public.consultation(id);


--
-- Name: bureau_answer bureau_answer_delegation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.bureau_answer
    ADD CONSTRAINT bureau_answer_delegation_id_fk FOREIGN KEY (delegation_id) REFERENCES public.delegation(id);


--
-- Name: calendar_feed calendar_feed_access_code_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.calendar_feed
    ADD CONSTRAINT calendar_feed_access_code_id_fk FOREIGN KEY (access_code_id) REFERENCES public.access_code(id);


--
-- Name: calendar_feed calendar_feed_account_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.calendar_feed
    ADD CONSTRAINT calendar_feed_account_id_fk FOREIGN KEY (account_id) REFERENCES public.account(id);


--
-- Name: chair_record chair_record_participation_id_conference_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.chair_record
    ADD CONSTRAINT chair_record_participation_id_conference_id_fk FOREIGN KEY (participation_id, conference_id) REFERENCES public.participation(id, conference_id);


--
-- Name: chair_record chair_record_recorded_by_id_conference_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.chair_record
    ADD CONSTRAINT chair_record_recorded_by_id_conference_id_fk FOREIGN KEY (recorded_by_id, conference_id) REFERENCES public.participation(id, conference_id);


--
-- Name: chair_record chair_record_round_table_id_conference_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.chair_record
    ADD CONSTRAINT chair_record_round_table_id_conference_id_fk FOREIGN KEY (round_table_id, conference_id) REFERENCES public.round_table(id, conference_id);


--
-- Name: client_mutation client_mutation_account_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.client_mutation
    ADD CONSTRAINT client_mutation_account_id_fk FOREIGN KEY (account_id) REFERENCES public.account(id);


--
-- Name: comment comment_author_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.comment
    ADD CONSTRAINT comment_author_id_fk FOREIGN KEY (author_id) REFERENCES public.participation(id);


--
-- Name: comment_edit comment_edit_comment_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.comment_edit
    ADD CONSTRAINT comment_edit_comment_id_fk FOREIGN KEY (comment_id) REFERENCES public.comment(id);


--
-- Name: comment comment_parent_id_recommendation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.comment
    ADD CONSTRAINT comment_parent_id_recommendation_id_fk FOREIGN KEY (parent_id, recommendation_id) REFERENCES public.comment(id, recommendation_id);


--
-- Name: comment comment_recommendation_id_round_table_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.comment
    ADD CONSTRAINT comment_recommendation_id_round_table_id_fk FOREIGN KEY (recommendation_id, round_table_id) REFERENCES public.recommendation(id, round_table_id);


--
-- Name: conclusion_item conclusion_item_conference_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.conclusion_item
    ADD CONSTRAINT conclusion_item_conference_id_fk FOREIGN KEY (conference_id) REFERENCES public.conclusions(conference_id);


--
-- Name: conclusion_item conclusion_item_recommendation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.conclusion_item
    ADD CONSTRAINT conclusion_item_recommendation_id_fk FOREIGN KEY (recommendation_id) REFERENCES public.recommendation(id);


--
-- Name: conclusion_preamble conclusion_preamble_conference_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.conclusion_preamble
    ADD CONSTRAINT conclusion_preamble_conference_id_fk FOREIGN KEY (conference_id) REFERENCES public.conclusions(conference_id);


--
-- Name: conclusions conclusions_arranged_by_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.conclusions
    ADD CONSTRAINT conclusions_arranged_by_id_fk FOREIGN KEY (arranged_by_id) REFERENCES public.participation(id);


--
-- Name: conclusions conclusions_conference_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.conclusions
    ADD CONSTRAINT conclusions_conference_id_fk FOREIGN KEY (conference_id) REFERENCES public.conference(id);


--
-- Name: conclusions conclusions_published_by_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.conclusions
    ADD CONSTRAINT conclusions_published_by_id_fk FOREIGN KEY (published_by_id) REFERENCES public.participation(id);


--
-- Name: conference conference_rule_set_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.conference
    ADD CONSTRAINT conference_rule_set_id_fk FOREIGN KEY (rule_set_id) REFERENCES public.rule_set(id);


--
-- Name: conference conference_series_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.conference
    ADD CONSTRAINT conference_series_id_fk FOREIGN KEY (series_id) REFERENCES public.series(id);


--
-- Name: consensus_objection consensus_objection_ballot_id_delegation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.consensus_objection
    ADD CONSTRAINT consensus_objection_ballot_id_delegation_id_fk FOREIGN KEY (ballot_id, delegation_id) REFERENCES public.ballot_eligibility(ballot_id, delegation_id);


--
-- Name: consensus_objection consensus_objection_delegate_id_delegation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.consensus_objection
    ADD CONSTRAINT consensus_objection_delegate_id_delegation_id_fk FOREIGN KEY (delegate_id, delegation_id) REFERENCES public.delegate(id, delegation_id);


--
-- Name: consultation consultation_conference_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.consultation
    ADD CONSTRAINT consultation_conference_id_fk FOREIGN KEY (conference_id) REFERENCES public.conference(id);


--
-- Name: consultation_question consultation_question_consultation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.consultation_question
    ADD CONSTRAINT consultation_question_consultation_id_fk FOREIGN KEY (consultation_id) REFERENCES public.consultation(id);


--
-- Name: consulted_bureau consulted_bureau_consultation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.consulted_bureau
    ADD CONSTRAINT consulted_bureau_consultation_id_fk FOREIGN KEY (consultation_id) REFERENCES public.consultation(id);


--
-- Name: consulted_bureau consulted_bureau_delegation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.consulted_bureau
    ADD CONSTRAINT consulted_bureau_delegation_id_fk FOREIGN KEY (delegation_id) REFERENCES public.delegation(id);


--
-- Name: consulted_bureau consulted_bureau_region_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.consulted_bureau
    ADD CONSTRAINT consulted_bureau_region_id_fk FOREIGN KEY (region_id) REFERENCES public.region(id);


--
-- Name: contact contact_access_code_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.contact
    ADD CONSTRAINT contact_access_code_id_fk FOREIGN KEY (access_code_id) REFERENCES public.access_code(id);


--
-- Name: contact contact_participation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.contact
    ADD CONSTRAINT contact_participation_id_fk FOREIGN KEY (participation_id) REFERENCES public.participation(id);


--
-- Name: corrigendum corrigendum_origin_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.corrigendum
    ADD CONSTRAINT corrigendum_origin_id_fk FOREIGN KEY (origin_id) REFERENCES public.corrigendum(id);


--
-- Name: corrigendum_outcome corrigendum_outcome_corrigendum_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.corrigendum_outcome
    ADD CONSTRAINT corrigendum_outcome_corrigendum_id_fk FOREIGN KEY (corrigendum_id) REFERENCES public.corrigendum(id);


--
-- Name: corrigendum_outcome corrigendum_outcome_recommendation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.corrigendum_outcome
    ADD CONSTRAINT corrigendum_outcome_recommendation_id_fk FOREIGN KEY (recommendation_id) REFERENCES public.recommendation(id);


--
-- Name: corrigendum_outcome corrigendum_outcome_settled_by_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.corrigendum_outcome
    ADD CONSTRAINT corrigendum_outcome_settled_by_id_fk FOREIGN KEY (settled_by_id) REFERENCES public.participation(id);


--
-- Name: corrigendum corrigendum_proposed_by_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.corrigendum
    ADD CONSTRAINT corrigendum_proposed_by_id_fk FOREIGN KEY (proposed_by_id) REFERENCES public.participation(id);


--
-- Name: corrigendum corrigendum_recommendation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.corrigendum
    ADD CONSTRAINT corrigendum_recommendation_id_fk FOREIGN KEY (recommendation_id) REFERENCES public.recommendation(id);


--
-- Name: corrigendum corrigendum_version_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.corrigendum
    ADD CONSTRAINT corrigendum_version_id_fk FOREIGN KEY (version_id) REFERENCES public.recommendation_version(id);


--
-- Name: credential_decision credential_decision_decided_by_id_conference_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.credential_decision
    ADD CONSTRAINT credential_decision_decided_by_id_conference_id_fk FOREIGN KEY (decided_by_id, conference_id) REFERENCES public.participation(id, conference_id);


--
-- Name: credential_decision credential_decision_delegation_id_conference_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.credential_decision
    ADD CONSTRAINT credential_decision_delegation_id_conference_id_fk FOREIGN KEY (delegation_id, conference_id) REFERENCES public.delegation(id, conference_id);


--
-- Name: decision decision_ballot_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.decision
    ADD CONSTRAINT decision_ballot_id_fk FOREIGN KEY (ballot_id) REFERENCES public.ballot(id);


--
-- Name: delegate delegate_delegation_id_conference_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.delegate
    ADD CONSTRAINT delegate_delegation_id_conference_id_fk FOREIGN KEY (delegation_id, conference_id) REFERENCES public.delegation(id, conference_id);


--
-- Name: delegate delegate_participation_id_conference_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.delegate
    ADD CONSTRAINT delegate_participation_id_conference_id_fk FOREIGN KEY (participation_id, conference_id) REFERENCES public.participation(id, conference_id);


--
-- Name: delegation delegation_conference_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.delegation
    ADD CONSTRAINT delegation_conference_id_fk FOREIGN KEY (conference_id) REFERENCES public.conference(id);


--
-- Name: delegation delegation_region_id_conference_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.delegation
    ADD CONSTRAINT delegation_region_id_conference_id_fk FOREIGN KEY (region_id, conference_id) REFERENCES public.region(id, conference_id);


--
-- Name: disowned_amendment disowned_amendment_amendment_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.disowned_amendment
    ADD CONSTRAINT disowned_amendment_amendment_id_fk FOREIGN KEY (amendment_id) REFERENCES public.amendment(id);


--
-- Name: drafting_group drafting_group_copy_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.drafting_group
    ADD CONSTRAINT drafting_group_copy_id_fk FOREIGN KEY (copy_id) REFERENCES public.recommendation(id);


--
-- Name: drafting_group drafting_group_origin_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.drafting_group
    ADD CONSTRAINT drafting_group_origin_id_fk FOREIGN KEY (origin_id) REFERENCES public.recommendation(id);


--
-- Name: drafting_group drafting_group_round_table_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.drafting_group
    ADD CONSTRAINT drafting_group_round_table_id_fk FOREIGN KEY (round_table_id) REFERENCES public.round_table(id);


--
-- Name: editorial_correction editorial_correction_recommendation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.editorial_correction
    ADD CONSTRAINT editorial_correction_recommendation_id_fk FOREIGN KEY (recommendation_id) REFERENCES public.recommendation(id);


--
-- Name: editorial_correction editorial_correction_version_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.editorial_correction
    ADD CONSTRAINT editorial_correction_version_id_fk FOREIGN KEY (version_id) REFERENCES public.recommendation_version(id);


--
-- Name: emblem emblem_conference_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.emblem
    ADD CONSTRAINT emblem_conference_id_fk FOREIGN KEY (conference_id) REFERENCES public.conference(id);


--
-- Name: hall_screen hall_screen_participation_id_conference_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.hall_screen
    ADD CONSTRAINT hall_screen_participation_id_conference_id_fk FOREIGN KEY (participation_id, conference_id) REFERENCES public.participation(id, conference_id);


--
-- Name: hall_screen hall_screen_round_table_id_conference_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.hall_screen
    ADD CONSTRAINT hall_screen_round_table_id_conference_id_fk FOREIGN KEY (round_table_id, conference_id) REFERENCES public.round_table(id, conference_id);


--
-- Name: idea idea_answer_part_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.idea
    ADD CONSTRAINT idea_answer_part_id_fk FOREIGN KEY (answer_part_id) REFERENCES public.answer_part(id);


--
-- Name: idea idea_breakout_id_round_table_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.idea
    ADD CONSTRAINT idea_breakout_id_round_table_id_fk FOREIGN KEY (breakout_id, round_table_id) REFERENCES public.breakout(id, round_table_id);


--
-- Name: idea idea_delegation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.idea
    ADD CONSTRAINT idea_delegation_id_fk FOREIGN KEY (delegation_id) REFERENCES public.delegation(id);


--
-- Name: idea idea_original_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.idea
    ADD CONSTRAINT idea_original_id_fk FOREIGN KEY (original_id) REFERENCES public.idea(id);


--
-- Name: idea_support idea_support_delegation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.idea_support
    ADD CONSTRAINT idea_support_delegation_id_fk FOREIGN KEY (delegation_id) REFERENCES public.delegation(id);


--
-- Name: idea_support idea_support_idea_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.idea_support
    ADD CONSTRAINT idea_support_idea_id_fk FOREIGN KEY (idea_id) REFERENCES public.idea(id);


--
-- Name: idea_topic idea_topic_breakout_id_round_table_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.idea_topic
    ADD CONSTRAINT idea_topic_breakout_id_round_table_id_fk FOREIGN KEY (breakout_id, round_table_id) REFERENCES public.breakout(id, round_table_id);


--
-- Name: idea idea_topic_id_breakout_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.idea
    ADD CONSTRAINT idea_topic_id_breakout_id_fk FOREIGN KEY (topic_id, breakout_id) REFERENCES public.idea_topic(id, breakout_id);


--
-- Name: idea_topic idea_topic_merged_into_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.idea_topic
    ADD CONSTRAINT idea_topic_merged_into_id_fk FOREIGN KEY (merged_into_id) REFERENCES public.idea_topic(id);


--
-- Name: idea_wording idea_wording_author_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.idea_wording
    ADD CONSTRAINT idea_wording_author_id_fk FOREIGN KEY (author_id) REFERENCES public.participation(id);


--
-- Name: idea_wording idea_wording_idea_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.idea_wording
    ADD CONSTRAINT idea_wording_idea_id_fk FOREIGN KEY (idea_id) REFERENCES public.idea(id);


--
-- Name: intervention intervention_agenda_item_id_round_table_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.intervention
    ADD CONSTRAINT intervention_agenda_item_id_round_table_id_fk FOREIGN KEY (agenda_item_id, round_table_id) REFERENCES public.agenda_item(id, round_table_id);


--
-- Name: intervention intervention_ballot_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.intervention
    ADD CONSTRAINT intervention_ballot_id_fk FOREIGN KEY (ballot_id) REFERENCES public.ballot(id);


--
-- Name: intervention intervention_delegate_id_delegation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.intervention
    ADD CONSTRAINT intervention_delegate_id_delegation_id_fk FOREIGN KEY (delegate_id, delegation_id) REFERENCES public.delegate(id, delegation_id);


--
-- Name: intervention intervention_interrupted_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.intervention
    ADD CONSTRAINT intervention_interrupted_id_fk FOREIGN KEY (interrupted_id) REFERENCES public.intervention(id);


--
-- Name: intervention intervention_recommendation_id_round_table_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.intervention
    ADD CONSTRAINT intervention_recommendation_id_round_table_id_fk FOREIGN KEY (recommendation_id, round_table_id) REFERENCES public.recommendation(id, round_table_id);


--
-- Name: join_request join_request_conference_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.join_request
    ADD CONSTRAINT join_request_conference_id_fk FOREIGN KEY (conference_id) REFERENCES public.joining(conference_id);


--
-- Name: join_request join_request_participation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.join_request
    ADD CONSTRAINT join_request_participation_id_fk FOREIGN KEY (participation_id) REFERENCES public.participation(id);


--
-- Name: joining joining_conference_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.joining
    ADD CONSTRAINT joining_conference_id_fk FOREIGN KEY (conference_id) REFERENCES public.conference(id);


--
-- Name: live_taken live_taken_topic_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.live_taken
    ADD CONSTRAINT live_taken_topic_id_fk FOREIGN KEY (topic_id) REFERENCES public.live_topic(topic_id);


--
-- Name: live_topic live_topic_parent_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.live_topic
    ADD CONSTRAINT live_topic_parent_id_fk FOREIGN KEY (parent_id) REFERENCES public.live_topic(topic_id);


--
-- Name: mail_link mail_link_access_code_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.mail_link
    ADD CONSTRAINT mail_link_access_code_id_fk FOREIGN KEY (access_code_id) REFERENCES public.access_code(id);


--
-- Name: mail_link mail_link_participation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.mail_link
    ADD CONSTRAINT mail_link_participation_id_fk FOREIGN KEY (participation_id) REFERENCES public.participation(id);


--
-- Name: mail mail_participation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.mail
    ADD CONSTRAINT mail_participation_id_fk FOREIGN KEY (participation_id) REFERENCES public.participation(id);


--
-- Name: notice notice_amendment_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.notice
    ADD CONSTRAINT notice_amendment_id_fk FOREIGN KEY (amendment_id) REFERENCES public.amendment(id);


--
-- Name: notice notice_announcement_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.notice
    ADD CONSTRAINT notice_announcement_id_fk FOREIGN KEY (announcement_id) REFERENCES public.announcement(id);


--
-- Name: notice notice_ballot_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.notice
    ADD CONSTRAINT notice_ballot_id_fk FOREIGN KEY (ballot_id) REFERENCES public.ballot(id);


--
-- Name: notice notice_bilateral_request_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.notice
    ADD CONSTRAINT notice_bilateral_request_id_fk FOREIGN KEY (bilateral_request_id) REFERENCES public.bilateral_request(id) ON DELETE CASCADE;


--
-- Name: notice notice_breakout_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.notice
    ADD CONSTRAINT notice_breakout_id_fk FOREIGN KEY (breakout_id) REFERENCES public.breakout(id);


--
-- Name: notice notice_comment_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.notice
    ADD CONSTRAINT notice_comment_id_fk FOREIGN KEY (comment_id) REFERENCES public.comment(id);


--
-- Name: notice notice_edited_comment_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.notice
    ADD CONSTRAINT notice_edited_comment_id_fk FOREIGN KEY (edited_comment_id) REFERENCES public.comment(id);


--
-- Name: notice notice_idea_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.notice
    ADD CONSTRAINT notice_idea_id_fk FOREIGN KEY (idea_id) REFERENCES public.idea(id);


--
-- Name: notice notice_proposal_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.notice
    ADD CONSTRAINT notice_proposal_id_fk FOREIGN KEY (proposal_id) REFERENCES public.proposal(id);


--
-- Name: notice notice_recommendation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.notice
    ADD CONSTRAINT notice_recommendation_id_fk FOREIGN KEY (recommendation_id) REFERENCES public.recommendation(id);


--
-- Name: one_time_code one_time_code_link_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.one_time_code
    ADD CONSTRAINT one_time_code_link_id_fk FOREIGN KEY (link_id) REFERENCES public.access_code(id);


--
-- Name: paragraph_focus paragraph_focus_recommendation_id_round_table_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.paragraph_focus
    ADD CONSTRAINT paragraph_focus_recommendation_id_round_table_id_fk FOREIGN KEY (recommendation_id, round_table_id) REFERENCES public.recommendation(id, round_table_id);


--
-- Name: paragraph_origin paragraph_origin_origin_version_id_origin_paragraph_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.paragraph_origin
    ADD CONSTRAINT paragraph_origin_origin_version_id_origin_paragraph_id_fk FOREIGN KEY (origin_version_id, origin_paragraph_id) REFERENCES public.recommendation_paragraph(version_id, paragraph_id);


--
-- Name: paragraph_origin paragraph_origin_version_id_paragraph_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.paragraph_origin
    ADD CONSTRAINT paragraph_origin_version_id_paragraph_id_fk FOREIGN KEY (version_id, paragraph_id) REFERENCES public.recommendation_paragraph(version_id, paragraph_id);


--
-- Name: paragraph_text paragraph_text_version_id_paragraph_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.paragraph_text
    ADD CONSTRAINT paragraph_text_version_id_paragraph_id_fk FOREIGN KEY (version_id, paragraph_id) REFERENCES public.recommendation_paragraph(version_id, paragraph_id);


--
-- Name: participation participation_account_id_conference_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.participation
    ADD CONSTRAINT participation_account_id_conference_id_fk FOREIGN KEY (account_id, conference_id) REFERENCES public.account(id, conference_id);


--
-- Name: participation participation_api_token_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.participation
    ADD CONSTRAINT participation_api_token_id_fk FOREIGN KEY (api_token_id) REFERENCES public.api_token(id);


--
-- Name: participation participation_conference_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.participation
    ADD CONSTRAINT participation_conference_id_fk FOREIGN KEY (conference_id) REFERENCES public.conference(id);


--
-- Name: personal_data_record personal_data_record_conference_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.personal_data_record
    ADD CONSTRAINT personal_data_record_conference_id_fk FOREIGN KEY (conference_id) REFERENCES public.conference(id);


--
-- Name: personal_data_record personal_data_record_recorded_by_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.personal_data_record
    ADD CONSTRAINT personal_data_record_recorded_by_id_fk FOREIGN KEY (recorded_by_id) REFERENCES public.participation(id);


--
-- Name: poll_answer poll_answer_participation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.poll_answer
    ADD CONSTRAINT poll_answer_participation_id_fk FOREIGN KEY (participation_id) REFERENCES public.participation(id);


--
-- Name: poll_answer poll_answer_poll_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.poll_answer
    ADD CONSTRAINT poll_answer_poll_id_fk FOREIGN KEY (poll_id) REFERENCES public.poll(id);


--
-- Name: poll poll_presentation_id_round_table_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.poll
    ADD CONSTRAINT poll_presentation_id_round_table_id_fk FOREIGN KEY (presentation_id, round_table_id) REFERENCES public.presentation(id, round_table_id);


--
-- Name: presence_record presence_record_delegate_id_delegation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.presence_record
    ADD CONSTRAINT presence_record_delegate_id_delegation_id_fk FOREIGN KEY (delegate_id, delegation_id) REFERENCES public.delegate(id, delegation_id);


--
-- Name: presence_record presence_record_recorded_by_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.presence_record
    ADD CONSTRAINT presence_record_recorded_by_fk FOREIGN KEY (recorded_by) REFERENCES public.account(id);


--
-- Name: presence_record presence_record_seat_id_delegation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.presence_record
    ADD CONSTRAINT presence_record_seat_id_delegation_id_fk FOREIGN KEY (seat_id, delegation_id) REFERENCES public.seat(id, delegation_id);


--
-- Name: presentation presentation_agenda_item_id_round_table_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.presentation
    ADD CONSTRAINT presentation_agenda_item_id_round_table_id_fk FOREIGN KEY (agenda_item_id, round_table_id) REFERENCES public.agenda_item(id, round_table_id);


--
-- Name: presentation_speaker presentation_speaker_participation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.presentation_speaker
    ADD CONSTRAINT presentation_speaker_participation_id_fk FOREIGN KEY (participation_id) REFERENCES public.participation(id);


--
-- Name: presentation_speaker presentation_speaker_presentation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.presentation_speaker
    ADD CONSTRAINT presentation_speaker_presentation_id_fk FOREIGN KEY (presentation_id) REFERENCES public.presentation(id);


--
-- Name: priority_report priority_report_breakout_id_round_table_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.priority_report
    ADD CONSTRAINT priority_report_breakout_id_round_table_id_fk FOREIGN KEY (breakout_id, round_table_id) REFERENCES public.breakout(id, round_table_id);


--
-- Name: priority_report priority_report_plenary_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.priority_report
    ADD CONSTRAINT priority_report_plenary_id_fk FOREIGN KEY (plenary_id) REFERENCES public.round_table(id);


--
-- Name: priority_report priority_report_ranking_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.priority_report
    ADD CONSTRAINT priority_report_ranking_id_fk FOREIGN KEY (ranking_id) REFERENCES public.ranking(id);


--
-- Name: private_draft private_draft_agenda_item_id_round_table_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.private_draft
    ADD CONSTRAINT private_draft_agenda_item_id_round_table_id_fk FOREIGN KEY (agenda_item_id, round_table_id) REFERENCES public.agenda_item(id, round_table_id);


--
-- Name: private_draft private_draft_delegation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.private_draft
    ADD CONSTRAINT private_draft_delegation_id_fk FOREIGN KEY (delegation_id) REFERENCES public.delegation(id);


--
-- Name: private_draft private_draft_recommendation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.private_draft
    ADD CONSTRAINT private_draft_recommendation_id_fk FOREIGN KEY (recommendation_id) REFERENCES public.recommendation(id);


--
-- Name: private_draft private_draft_topic_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.private_draft
    ADD CONSTRAINT private_draft_topic_id_fk FOREIGN KEY (topic_id) REFERENCES public.idea_topic(id);


--
-- Name: private_draft_version private_draft_version_draft_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.private_draft_version
    ADD CONSTRAINT private_draft_version_draft_id_fk FOREIGN KEY (draft_id) REFERENCES public.private_draft(id);


--
-- Name: private_draft_version private_draft_version_saved_by_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.private_draft_version
    ADD CONSTRAINT private_draft_version_saved_by_id_fk FOREIGN KEY (saved_by_id) REFERENCES public.participation(id);


--
-- Name: progress_report progress_report_action_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.progress_report
    ADD CONSTRAINT progress_report_action_id_fk FOREIGN KEY (action_id) REFERENCES public.action(id);


--
-- Name: proposal proposal_amendment_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.proposal
    ADD CONSTRAINT proposal_amendment_id_fk FOREIGN KEY (amendment_id) REFERENCES public.amendment(id);


--
-- Name: proposal proposal_proposed_by_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.proposal
    ADD CONSTRAINT proposal_proposed_by_id_fk FOREIGN KEY (proposed_by_id) REFERENCES public.delegation(id);


--
-- Name: proposal proposal_recommendation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.proposal
    ADD CONSTRAINT proposal_recommendation_id_fk FOREIGN KEY (recommendation_id) REFERENCES public.recommendation(id);


--
-- Name: proposal proposal_submitted_by_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.proposal
    ADD CONSTRAINT proposal_submitted_by_id_fk FOREIGN KEY (submitted_by_id) REFERENCES public.participation(id);


--
-- Name: question_support question_support_participation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.question_support
    ADD CONSTRAINT question_support_participation_id_fk FOREIGN KEY (participation_id) REFERENCES public.participation(id);


--
-- Name: question_support question_support_question_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.question_support
    ADD CONSTRAINT question_support_question_id_fk FOREIGN KEY (question_id) REFERENCES public.audience_question(id);


--
-- Name: ranking_answer ranking_answer_delegation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.ranking_answer
    ADD CONSTRAINT ranking_answer_delegation_id_fk FOREIGN KEY (delegation_id) REFERENCES public.delegation(id);


--
-- Name: ranking_answer ranking_answer_ranking_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.ranking_answer
    ADD CONSTRAINT ranking_answer_ranking_id_fk FOREIGN KEY (ranking_id) REFERENCES public.ranking(id);


--
-- Name: ranking ranking_breakout_id_round_table_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.ranking
    ADD CONSTRAINT ranking_breakout_id_round_table_id_fk FOREIGN KEY (breakout_id, round_table_id) REFERENCES public.breakout(id, round_table_id);


--
-- Name: read_in read_in_ballot_id_delegation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.read_in
    ADD CONSTRAINT read_in_ballot_id_delegation_id_fk FOREIGN KEY (ballot_id, delegation_id) REFERENCES public.ballot_eligibility(ballot_id, delegation_id);


--
-- Name: read_in read_in_confirmed_by_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.read_in
    ADD CONSTRAINT read_in_confirmed_by_id_fk FOREIGN KEY (confirmed_by_id) REFERENCES public.participation(id);


--
-- Name: read_in read_in_delegate_id_delegation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.read_in
    ADD CONSTRAINT read_in_delegate_id_delegation_id_fk FOREIGN KEY (delegate_id, delegation_id) REFERENCES public.delegate(id, delegation_id);


--
-- Name: read_in read_in_proposed_by_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.read_in
    ADD CONSTRAINT read_in_proposed_by_id_fk FOREIGN KEY (proposed_by_id) REFERENCES public.participation(id);


--
-- Name: reading_language reading_language_participation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.reading_language
    ADD CONSTRAINT reading_language_participation_id_fk FOREIGN KEY (participation_id) REFERENCES public.participation(id);


--
-- Name: reading_language reading_language_round_table_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.reading_language
    ADD CONSTRAINT reading_language_round_table_id_fk FOREIGN KEY (round_table_id) REFERENCES public.round_table(id) ON DELETE CASCADE;


--
-- Name: recommendation recommendation_agenda_item_id_round_table_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.recommendation
    ADD CONSTRAINT recommendation_agenda_item_id_round_table_id_fk FOREIGN KEY (agenda_item_id, round_table_id) REFERENCES public.agenda_item(id, round_table_id);


--
-- Name: recommendation recommendation_entered_for_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.recommendation
    ADD CONSTRAINT recommendation_entered_for_id_fk FOREIGN KEY (entered_for_id) REFERENCES public.delegation(id);


--
-- Name: recommendation_move recommendation_move_from_item_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.recommendation_move
    ADD CONSTRAINT recommendation_move_from_item_id_fk FOREIGN KEY (from_item_id) REFERENCES public.agenda_item(id) ON DELETE SET NULL;


--
-- Name: recommendation_move recommendation_move_recommendation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.recommendation_move
    ADD CONSTRAINT recommendation_move_recommendation_id_fk FOREIGN KEY (recommendation_id) REFERENCES public.recommendation(id);


--
-- Name: recommendation_move recommendation_move_to_item_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.recommendation_move
    ADD CONSTRAINT recommendation_move_to_item_id_fk FOREIGN KEY (to_item_id) REFERENCES public.agenda_item(id) ON DELETE SET NULL;


--
-- Name: recommendation_origin recommendation_origin_by_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.recommendation_origin
    ADD CONSTRAINT recommendation_origin_by_id_fk FOREIGN KEY (by_id) REFERENCES public.participation(id);


--
-- Name: recommendation_origin recommendation_origin_origin_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.recommendation_origin
    ADD CONSTRAINT recommendation_origin_origin_id_fk FOREIGN KEY (origin_id) REFERENCES public.recommendation(id);


--
-- Name: recommendation_origin recommendation_origin_recommendation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.recommendation_origin
    ADD CONSTRAINT recommendation_origin_recommendation_id_fk FOREIGN KEY (recommendation_id) REFERENCES public.recommendation(id);


--
-- Name: recommendation_paragraph recommendation_paragraph_version_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.recommendation_paragraph
    ADD CONSTRAINT recommendation_paragraph_version_id_fk FOREIGN KEY (version_id) REFERENCES public.recommendation_version(id);


--
-- Name: recommendation recommendation_proposed_by_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.recommendation
    ADD CONSTRAINT recommendation_proposed_by_id_fk FOREIGN KEY (proposed_by_id) REFERENCES public.delegation(id);


--
-- Name: recommendation recommendation_submitted_by_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.recommendation
    ADD CONSTRAINT recommendation_submitted_by_id_fk FOREIGN KEY (submitted_by_id) REFERENCES public.participation(id);


--
-- Name: recommendation_text recommendation_text_filed_by_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.recommendation_text
    ADD CONSTRAINT recommendation_text_filed_by_id_fk FOREIGN KEY (filed_by_id) REFERENCES public.participation(id);


--
-- Name: recommendation_text recommendation_text_version_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.recommendation_text
    ADD CONSTRAINT recommendation_text_version_id_fk FOREIGN KEY (version_id) REFERENCES public.recommendation_version(id);


--
-- Name: recommendation recommendation_topic_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.recommendation
    ADD CONSTRAINT recommendation_topic_id_fk FOREIGN KEY (topic_id) REFERENCES public.idea_topic(id);


--
-- Name: recommendation_version recommendation_version_created_by_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.recommendation_version
    ADD CONSTRAINT recommendation_version_created_by_id_fk FOREIGN KEY (created_by_id) REFERENCES public.participation(id);


--
-- Name: recommendation_version recommendation_version_recommendation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.recommendation_version
    ADD CONSTRAINT recommendation_version_recommendation_id_fk FOREIGN KEY (recommendation_id) REFERENCES public.recommendation(id);


--
-- Name: refresh_token refresh_token_replaces_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.refresh_token
    ADD CONSTRAINT refresh_token_replaces_id_fk FOREIGN KEY (replaces_id) REFERENCES public.refresh_token(id);


--
-- Name: refresh_token refresh_token_session_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.refresh_token
    ADD CONSTRAINT refresh_token_session_id_fk FOREIGN KEY (session_id) REFERENCES public.sign_in_session(id);


--
-- Name: region region_conference_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.region
    ADD CONSTRAINT region_conference_id_fk FOREIGN KEY (conference_id) REFERENCES public.conference(id);


--
-- Name: reported_topic reported_topic_report_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.reported_topic
    ADD CONSTRAINT reported_topic_report_id_fk FOREIGN KEY (report_id) REFERENCES public.priority_report(id);


--
-- Name: reported_topic reported_topic_row_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.reported_topic
    ADD CONSTRAINT reported_topic_row_id_fk FOREIGN KEY (row_id) REFERENCES public.arranged_row(id) ON DELETE SET NULL;


--
-- Name: reported_topic reported_topic_topic_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.reported_topic
    ADD CONSTRAINT reported_topic_topic_id_fk FOREIGN KEY (topic_id) REFERENCES public.idea_topic(id);


--
-- Name: roll_call_answer roll_call_answer_delegation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.roll_call_answer
    ADD CONSTRAINT roll_call_answer_delegation_id_fk FOREIGN KEY (delegation_id) REFERENCES public.delegation(id);


--
-- Name: roll_call_answer roll_call_answer_roll_call_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.roll_call_answer
    ADD CONSTRAINT roll_call_answer_roll_call_id_fk FOREIGN KEY (roll_call_id) REFERENCES public.roll_call(id);


--
-- Name: roll_call roll_call_called_by_id_conference_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.roll_call
    ADD CONSTRAINT roll_call_called_by_id_conference_id_fk FOREIGN KEY (called_by_id, conference_id) REFERENCES public.participation(id, conference_id);


--
-- Name: roll_call roll_call_round_table_id_conference_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.roll_call
    ADD CONSTRAINT roll_call_round_table_id_conference_id_fk FOREIGN KEY (round_table_id, conference_id) REFERENCES public.round_table(id, conference_id);


--
-- Name: round_table round_table_conference_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.round_table
    ADD CONSTRAINT round_table_conference_id_fk FOREIGN KEY (conference_id) REFERENCES public.conference(id);


--
-- Name: round_table round_table_presiding_id_conference_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.round_table
    ADD CONSTRAINT round_table_presiding_id_conference_id_fk FOREIGN KEY (presiding_id, conference_id) REFERENCES public.participation(id, conference_id);


--
-- Name: round_table round_table_region_id_conference_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.round_table
    ADD CONSTRAINT round_table_region_id_conference_id_fk FOREIGN KEY (region_id, conference_id) REFERENCES public.region(id, conference_id);


--
-- Name: rule_set rule_set_series_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.rule_set
    ADD CONSTRAINT rule_set_series_id_fk FOREIGN KEY (series_id) REFERENCES public.series(id);


--
-- Name: sealed_paper sealed_paper_ballot_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.sealed_paper
    ADD CONSTRAINT sealed_paper_ballot_id_fk FOREIGN KEY (ballot_id) REFERENCES public.ballot_seal(ballot_id);


--
-- Name: seat seat_delegation_id_conference_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.seat
    ADD CONSTRAINT seat_delegation_id_conference_id_fk FOREIGN KEY (delegation_id, conference_id) REFERENCES public.delegation(id, conference_id);


--
-- Name: seat seat_delegation_id_delegation_kind_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.seat
    ADD CONSTRAINT seat_delegation_id_delegation_kind_fk FOREIGN KEY (delegation_id, delegation_kind) REFERENCES public.delegation(id, kind);


--
-- Name: seat seat_round_table_id_conference_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.seat
    ADD CONSTRAINT seat_round_table_id_conference_id_fk FOREIGN KEY (round_table_id, conference_id) REFERENCES public.round_table(id, conference_id);


--
-- Name: seat seat_round_table_id_table_kind_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.seat
    ADD CONSTRAINT seat_round_table_id_table_kind_fk FOREIGN KEY (round_table_id, table_kind) REFERENCES public.round_table(id, kind);


--
-- Name: sign_in_session sign_in_session_access_code_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.sign_in_session
    ADD CONSTRAINT sign_in_session_access_code_id_fk FOREIGN KEY (access_code_id) REFERENCES public.access_code(id);


--
-- Name: sign_in_session sign_in_session_account_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.sign_in_session
    ADD CONSTRAINT sign_in_session_account_id_fk FOREIGN KEY (account_id) REFERENCES public.account(id);


--
-- Name: sitting sitting_conference_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.sitting
    ADD CONSTRAINT sitting_conference_id_fk FOREIGN KEY (conference_id) REFERENCES public.conference(id);


--
-- Name: sitting sitting_round_table_id_conference_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.sitting
    ADD CONSTRAINT sitting_round_table_id_conference_id_fk FOREIGN KEY (round_table_id, conference_id) REFERENCES public.round_table(id, conference_id);


--
-- Name: slides slides_presentation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.slides
    ADD CONSTRAINT slides_presentation_id_fk FOREIGN KEY (presentation_id) REFERENCES public.presentation(id);


--
-- Name: speakers_list speakers_list_agenda_item_id_round_table_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.speakers_list
    ADD CONSTRAINT speakers_list_agenda_item_id_round_table_id_fk FOREIGN KEY (agenda_item_id, round_table_id) REFERENCES public.agenda_item(id, round_table_id);


--
-- Name: sponsorship sponsorship_delegation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.sponsorship
    ADD CONSTRAINT sponsorship_delegation_id_fk FOREIGN KEY (delegation_id) REFERENCES public.delegation(id);


--
-- Name: sponsorship sponsorship_recommendation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.sponsorship
    ADD CONSTRAINT sponsorship_recommendation_id_fk FOREIGN KEY (recommendation_id) REFERENCES public.recommendation(id);


--
-- Name: sponsorship sponsorship_sponsored_by_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.sponsorship
    ADD CONSTRAINT sponsorship_sponsored_by_id_fk FOREIGN KEY (sponsored_by_id) REFERENCES public.participation(id);


--
-- Name: straw_poll straw_poll_agenda_item_id_round_table_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.straw_poll
    ADD CONSTRAINT straw_poll_agenda_item_id_round_table_id_fk FOREIGN KEY (agenda_item_id, round_table_id) REFERENCES public.agenda_item(id, round_table_id);


--
-- Name: straw_poll_answer straw_poll_answer_delegation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.straw_poll_answer
    ADD CONSTRAINT straw_poll_answer_delegation_id_fk FOREIGN KEY (delegation_id) REFERENCES public.delegation(id);


--
-- Name: straw_poll_answer straw_poll_answer_straw_poll_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.straw_poll_answer
    ADD CONSTRAINT straw_poll_answer_straw_poll_id_fk FOREIGN KEY (straw_poll_id) REFERENCES public.straw_poll(id);


--
-- Name: straw_poll straw_poll_replaces_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.straw_poll
    ADD CONSTRAINT straw_poll_replaces_id_fk FOREIGN KEY (replaces_id) REFERENCES public.straw_poll(id);


--
-- Name: straw_poll straw_poll_version_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.straw_poll
    ADD CONSTRAINT straw_poll_version_id_fk FOREIGN KEY (version_id) REFERENCES public.recommendation_version(id);


--
-- Name: summary_note summary_note_agenda_item_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.summary_note
    ADD CONSTRAINT summary_note_agenda_item_id_fk FOREIGN KEY (agenda_item_id) REFERENCES public.agenda_item(id) ON DELETE CASCADE;


--
-- Name: summary_note summary_note_round_table_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.summary_note
    ADD CONSTRAINT summary_note_round_table_id_fk FOREIGN KEY (round_table_id) REFERENCES public.round_table(id);


--
-- Name: summary_note summary_note_saved_by_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.summary_note
    ADD CONSTRAINT summary_note_saved_by_id_fk FOREIGN KEY (saved_by_id) REFERENCES public.participation(id);


--
-- Name: theme theme_consultation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.theme
    ADD CONSTRAINT theme_consultation_id_fk FOREIGN KEY (consultation_id) REFERENCES public.consultation(id);


--
-- Name: theme_mention theme_mention_delegation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.theme_mention
    ADD CONSTRAINT theme_mention_delegation_id_fk FOREIGN KEY (delegation_id) REFERENCES public.delegation(id);


--
-- Name: theme_mention theme_mention_theme_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.theme_mention
    ADD CONSTRAINT theme_mention_theme_id_fk FOREIGN KEY (theme_id) REFERENCES public.theme(id) ON DELETE CASCADE;


--
-- Name: trail_head trail_head_entry_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.trail_head
    ADD CONSTRAINT trail_head_entry_fk FOREIGN KEY (scope_id, number) REFERENCES public.trail_entry(scope_id, number);


--
-- Name: translation_claim translation_claim_participation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.translation_claim
    ADD CONSTRAINT translation_claim_participation_id_fk FOREIGN KEY (participation_id) REFERENCES public.participation(id);


--
-- Name: translation_claim translation_claim_round_table_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.translation_claim
    ADD CONSTRAINT translation_claim_round_table_id_fk FOREIGN KEY (round_table_id) REFERENCES public.round_table(id) ON DELETE CASCADE;


--
-- Name: translation_consent translation_consent_conference_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.translation_consent
    ADD CONSTRAINT translation_consent_conference_id_fk FOREIGN KEY (conference_id) REFERENCES public.conference(id);


--
-- Name: translation_job translation_job_round_table_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.translation_job
    ADD CONSTRAINT translation_job_round_table_id_fk FOREIGN KEY (round_table_id) REFERENCES public.round_table(id) ON DELETE CASCADE;


--
-- Name: translation_request translation_request_participation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.translation_request
    ADD CONSTRAINT translation_request_participation_id_fk FOREIGN KEY (participation_id) REFERENCES public.participation(id);


--
-- Name: translation_request translation_request_round_table_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.translation_request
    ADD CONSTRAINT translation_request_round_table_id_fk FOREIGN KEY (round_table_id) REFERENCES public.round_table(id) ON DELETE CASCADE;


--
-- Name: translation translation_round_table_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.translation
    ADD CONSTRAINT translation_round_table_id_fk FOREIGN KEY (round_table_id) REFERENCES public.round_table(id) ON DELETE CASCADE;


--
-- Name: translation translation_saved_by_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.translation
    ADD CONSTRAINT translation_saved_by_id_fk FOREIGN KEY (saved_by_id) REFERENCES public.participation(id);


--
-- Name: translation_scan translation_scan_round_table_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.translation_scan
    ADD CONSTRAINT translation_scan_round_table_id_fk FOREIGN KEY (round_table_id) REFERENCES public.round_table(id) ON DELETE CASCADE;


--
-- Name: translator translator_participation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.translator
    ADD CONSTRAINT translator_participation_id_fk FOREIGN KEY (participation_id) REFERENCES public.participation(id);


--
-- Name: translator translator_round_table_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.translator
    ADD CONSTRAINT translator_round_table_id_fk FOREIGN KEY (round_table_id) REFERENCES public.round_table(id) ON DELETE CASCADE;


--
-- Name: vote vote_ballot_id_delegation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.vote
    ADD CONSTRAINT vote_ballot_id_delegation_id_fk FOREIGN KEY (ballot_id, delegation_id) REFERENCES public.ballot_eligibility(ballot_id, delegation_id);


--
-- Name: vote vote_delegate_id_delegation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.vote
    ADD CONSTRAINT vote_delegate_id_delegation_id_fk FOREIGN KEY (delegate_id, delegation_id) REFERENCES public.delegate(id, delegation_id);


--
-- Name: vote_intention vote_intention_ballot_id_delegation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.vote_intention
    ADD CONSTRAINT vote_intention_ballot_id_delegation_id_fk FOREIGN KEY (ballot_id, delegation_id) REFERENCES public.ballot_eligibility(ballot_id, delegation_id);


--
-- Name: vote_intention vote_intention_delegate_id_delegation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.vote_intention
    ADD CONSTRAINT vote_intention_delegate_id_delegation_id_fk FOREIGN KEY (delegate_id, delegation_id) REFERENCES public.delegate(id, delegation_id);


--
-- Name: vote_record vote_record_ballot_id_delegation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.vote_record
    ADD CONSTRAINT vote_record_ballot_id_delegation_id_fk FOREIGN KEY (ballot_id, delegation_id) REFERENCES public.ballot_eligibility(ballot_id, delegation_id);


--
-- Name: vote_record vote_record_participation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.vote_record
    ADD CONSTRAINT vote_record_participation_id_fk FOREIGN KEY (participation_id) REFERENCES public.participation(id);


--
-- Name: voting_right_record voting_right_record_decided_by_id_conference_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.voting_right_record
    ADD CONSTRAINT voting_right_record_decided_by_id_conference_id_fk FOREIGN KEY (decided_by_id, conference_id) REFERENCES public.participation(id, conference_id);


--
-- Name: voting_right_record voting_right_record_delegation_id_conference_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.voting_right_record
    ADD CONSTRAINT voting_right_record_delegation_id_conference_id_fk FOREIGN KEY (delegation_id, conference_id) REFERENCES public.delegation(id, conference_id);


--
-- Name: webhook webhook_conference_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.webhook
    ADD CONSTRAINT webhook_conference_id_fk FOREIGN KEY (conference_id) REFERENCES public.conference(id);


--
-- Name: webhook webhook_creator_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.webhook
    ADD CONSTRAINT webhook_creator_id_fk FOREIGN KEY (creator_id) REFERENCES public.account(id);


--
-- Name: webhook_delivery webhook_delivery_webhook_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.webhook_delivery
    ADD CONSTRAINT webhook_delivery_webhook_id_fk FOREIGN KEY (webhook_id) REFERENCES public.webhook(id) ON DELETE CASCADE;


--
-- PostgreSQL database dump complete
--


