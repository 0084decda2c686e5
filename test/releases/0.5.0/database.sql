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
    region_id uuid,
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
    plenary_item_id uuid,
    title_locale text,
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
-- Name: consensus_reservation; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.consensus_reservation (
    id uuid NOT NULL,
    ballot_id uuid NOT NULL,
    delegation_id uuid NOT NULL,
    number integer NOT NULL,
    delegate_id uuid NOT NULL,
    statement text,
    recorded_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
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
-- Name: copied_person; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.copied_person (
    participation_id uuid NOT NULL,
    original_id uuid NOT NULL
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
    hash text,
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
    conclusions_region_id uuid,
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
-- Name: former_venue; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.former_venue (
    id uuid NOT NULL,
    conference_id uuid NOT NULL,
    city text NOT NULL,
    starts_on date NOT NULL,
    ends_on date NOT NULL,
    time_zone text NOT NULL,
    replaced_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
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
    original_id uuid,
    corrected_locale text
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
-- Name: join_admission; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.join_admission (
    delegate_id uuid NOT NULL,
    has_added_delegation boolean DEFAULT false NOT NULL,
    is_void boolean DEFAULT false NOT NULL,
    void_seat_ids uuid[] DEFAULT '{}'::uuid[] NOT NULL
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
    organisation text,
    is_new_device boolean DEFAULT false NOT NULL,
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
-- Name: late_translation; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.late_translation (
    version_id uuid NOT NULL,
    locale text NOT NULL,
    words jsonb NOT NULL,
    is_checked boolean NOT NULL,
    filed_by_id uuid NOT NULL,
    filed_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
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
    proposal_id uuid,
    spoken_entry_id uuid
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
-- Name: practice_copy; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.practice_copy (
    conference_id uuid NOT NULL,
    series_code text NOT NULL,
    number integer NOT NULL,
    original_id uuid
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
    region_id uuid,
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
-- Name: replaced_title; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.replaced_title (
    version_id uuid NOT NULL,
    locale text NOT NULL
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
    row_id uuid,
    machine_titles jsonb DEFAULT '{}'::jsonb NOT NULL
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
    split_item_id uuid,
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
-- Name: spoken_entry; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.spoken_entry (
    id uuid NOT NULL,
    round_table_id uuid NOT NULL,
    delegation_id uuid NOT NULL,
    kind text NOT NULL,
    subject_id uuid NOT NULL,
    state text NOT NULL,
    entered_by_id uuid NOT NULL,
    entered_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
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
-- Name: starter_secret; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.starter_secret (
    secret_hash bytea NOT NULL,
    access_code_id uuid NOT NULL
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
-- Name: used_key; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.used_key (
    key_hash text NOT NULL,
    request_hash text NOT NULL,
    result jsonb NOT NULL,
    expires_at timestamp with time zone NOT NULL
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
    leased_until timestamp with time zone,
    change_types text[] DEFAULT '{}'::text[] NOT NULL,
    change_positions jsonb DEFAULT '{}'::jsonb NOT NULL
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
	('01a2e210-9d0d-70fb-8d2f-170bfad6cb69', '01a2e210-9d0b-70cf-b8d6-0e1f9931845d', '\xe9811106c4ebcd04efcb9eed662e1b876beaad7b49863ff328287db047375a64', '2027-01-04 18:57:49.326581+00', NULL, '2027-01-18 18:57:39.09+00', NULL, NULL, NULL, NULL, false),
	('01a2e210-b342-7036-b457-5696b6745fdd', '01a2e210-b2e8-7088-97f2-da2b4f991243', '\xa2a0e8713877f5883aa3e4263f0d769d9caaa67bdecae51839cf3f24d01ba0a4', '2027-01-04 18:57:55.010928+00', '01a2e210-9d0b-70cf-b8d6-0e1f9931845d', '2027-01-18 18:57:54.85+00', NULL, NULL, NULL, NULL, false),
	('01a2e210-b388-705e-866a-9707e0d8d7aa', '01a2e210-b2e7-7038-8c55-1a00556e683a', '\xc760bd0f02fcb49f949aa46affe16d01efe4f6277b144d196c770e883ed48ff9', '2027-01-04 18:57:55.081161+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '2027-01-18 18:57:55.074+00', NULL, NULL, NULL, NULL, false),
	('01a2e210-b389-7082-aea1-f026fbb0ee17', '01a2e210-b2e7-703a-be62-3ede925195ab', '\xcec4901acb2cd6324bcd6fa3acb4b8890f6fa2cbe2928bca9621084605103c77', '2027-01-04 18:57:55.081753+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '2027-01-18 18:57:55.074+00', NULL, NULL, NULL, NULL, false),
	('01a2e210-b389-7083-81dd-07c364f8a52c', '01a2e210-b2e7-703c-b5d5-56af59089e2e', '\x26ebbf7c08d7bbf6c1b41701f435c79a9b94fef84dc5bf50927aa1af5f20978b', '2027-01-04 18:57:55.082262+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '2027-01-18 18:57:55.074+00', NULL, NULL, NULL, NULL, false),
	('01a2e210-b38a-70b3-84dc-6e17e65e41be', '01a2e210-b2e8-707a-8b66-b43e905041b9', '\xaf742fa8561148857ee2ae32d06f42839f47dc02fd5bd36b556d4a787976e4c1', '2027-01-04 18:57:55.082766+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '2027-01-18 18:57:55.074+00', NULL, NULL, NULL, NULL, false),
	('01a2e210-b38a-70b4-b25b-c44b14c3c4c9', '01a2e210-b2e8-707c-a2b8-5dafe683a433', '\x433807a7b6b804a0de01319ead11cb707685069281dce9338aa78369f16f87b2', '2027-01-04 18:57:55.083248+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '2027-01-18 18:57:55.074+00', NULL, NULL, NULL, NULL, false),
	('01a2e210-b38b-703c-91eb-a706f44b37d8', '01a2e210-b2e8-707e-a449-54c4816500eb', '\x04721b64970d8470530f06510d2c137045704a7920aebb8cc9592269869286f5', '2027-01-04 18:57:55.083709+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '2027-01-18 18:57:55.074+00', NULL, NULL, NULL, NULL, false),
	('01a2e210-b38b-703d-84a9-b15bd55b4b7a', '01a2e210-b2e8-7080-9c72-022436d3bbc5', '\xbdaae1b706fb0559f46fee44423fb1815242d15ce6f491878d95eb8916aa5588', '2027-01-04 18:57:55.084101+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '2027-01-18 18:57:55.074+00', NULL, NULL, NULL, NULL, false),
	('01a2e210-b38c-70ac-9390-40f620684156', '01a2e210-b2e8-7082-8d0d-371ff4cc10b3', '\x6bd114263686e79ff24f86bf0707bc18a34a28d570527bd8aa057a6abe6ef852', '2027-01-04 18:57:55.084583+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '2027-01-18 18:57:55.074+00', NULL, NULL, NULL, NULL, false),
	('01a2e210-b38c-70ad-b987-639b5b300001', '01a2e210-b2e8-7084-a929-bd615967c521', '\x7fbea67a43ad7e44d02c0b384564a2b9b9817f5db4907f4f5ffcd565fe4cc516', '2027-01-04 18:57:55.085042+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '2027-01-18 18:57:55.074+00', NULL, NULL, NULL, NULL, false),
	('01a2e210-b38d-70d3-8269-0c4189edb1b6', '01a2e210-b2e8-7086-8dd8-ec346261a8bb', '\x1bb47a2b98a278f7d13400866cc28df2559c0d273dd1a9d78af40faa38d9cac6', '2027-01-04 18:57:55.085509+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '2027-01-18 18:57:55.074+00', NULL, NULL, NULL, NULL, false),
	('01a2e210-b38d-70d4-961d-682269c7c8ae', '01a2e210-b2e8-708a-a419-df1e95a13057', '\x22864359d4aaf1ed054036c195bdaaaf1c5765c7a034aba484b6c65d4f45c10e', '2027-01-04 18:57:55.085929+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '2027-01-18 18:57:55.074+00', NULL, NULL, NULL, NULL, false),
	('01a2e210-c479-70d8-8acb-4d98ea00dabb', '01a2e210-c413-70a1-a281-eb6e7e47939f', '\xad9e7e58634e8571f0adb49dec0e64210da8746d17bab2ffd71af66c7d368bae', '2027-01-04 18:57:59.28525+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '2027-01-18 18:57:59.417+00', NULL, NULL, NULL, NULL, false),
	('01a2e210-d3d8-700e-a755-5ffc090a11a0', '01a2e210-d3c9-70ba-b72b-d9fb18c6a1d9', '\x8dfef045eaf0878bd67ff001617f647bc478489e24ebc5f85274d15d76d15dbb', '2027-01-04 18:58:03.352655+00', '01a2e210-9d0b-70cf-b8d6-0e1f9931845d', '2027-01-19 00:00:00+00', NULL, NULL, NULL, NULL, false),
	('01a2e210-d43b-7097-8a03-042eb2dccd0a', '01a2e210-d412-7085-a683-5c44fc1670c1', '\x2e4ff88f6170301a9b2d050d46067a3e3fc18358a6b8dd4b39a7c8cc50fe24c7', '2027-01-04 18:58:03.452271+00', '01a2e210-9d0b-70cf-b8d6-0e1f9931845d', '2027-01-18 18:58:03.399+00', NULL, NULL, NULL, NULL, false);


--
-- Data for Name: account; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.account VALUES
	('01a2e210-9d0b-70cf-b8d6-0e1f9931845d', 'Administrator', true, '2027-01-04 18:57:49.323505+00', NULL, NULL),
	('01a2e210-b2e7-7038-8c55-1a00556e683a', 'Head of AT', false, '2027-01-04 18:57:54.844747+00', NULL, '01a2e210-b2a2-7005-91df-11b183365b36'),
	('01a2e210-b2e7-703a-be62-3ede925195ab', 'Head of BG', false, '2027-01-04 18:57:54.844747+00', NULL, '01a2e210-b2a2-7005-91df-11b183365b36'),
	('01a2e210-b2e7-703c-b5d5-56af59089e2e', 'Head of CH', false, '2027-01-04 18:57:54.844747+00', NULL, '01a2e210-b2a2-7005-91df-11b183365b36'),
	('01a2e210-b2e8-707a-8b66-b43e905041b9', 'Head of CZ', false, '2027-01-04 18:57:54.844747+00', NULL, '01a2e210-b2a2-7005-91df-11b183365b36'),
	('01a2e210-b2e8-707c-a2b8-5dafe683a433', 'Head of DE', false, '2027-01-04 18:57:54.844747+00', NULL, '01a2e210-b2a2-7005-91df-11b183365b36'),
	('01a2e210-b2e8-707e-a449-54c4816500eb', 'Head of HR', false, '2027-01-04 18:57:54.844747+00', NULL, '01a2e210-b2a2-7005-91df-11b183365b36'),
	('01a2e210-b2e8-7080-9c72-022436d3bbc5', 'Head of HU', false, '2027-01-04 18:57:54.844747+00', NULL, '01a2e210-b2a2-7005-91df-11b183365b36'),
	('01a2e210-b2e8-7082-8d0d-371ff4cc10b3', 'Head of RO', false, '2027-01-04 18:57:54.844747+00', NULL, '01a2e210-b2a2-7005-91df-11b183365b36'),
	('01a2e210-b2e8-7084-a929-bd615967c521', 'Head of SI', false, '2027-01-04 18:57:54.844747+00', NULL, '01a2e210-b2a2-7005-91df-11b183365b36'),
	('01a2e210-b2e8-7086-8dd8-ec346261a8bb', 'Head of SK', false, '2027-01-04 18:57:54.844747+00', NULL, '01a2e210-b2a2-7005-91df-11b183365b36'),
	('01a2e210-b2e8-7088-97f2-da2b4f991243', 'Secretariat', false, '2027-01-04 18:57:54.844747+00', NULL, '01a2e210-b2a2-7005-91df-11b183365b36'),
	('01a2e210-b2e8-708a-a419-df1e95a13057', 'Chair', false, '2027-01-04 18:57:54.844747+00', NULL, '01a2e210-b2a2-7005-91df-11b183365b36'),
	('01a2e210-c413-70a1-a281-eb6e7e47939f', 'Head of RS', false, '2027-01-04 18:57:59.28525+00', NULL, '01a2e210-b2a2-7005-91df-11b183365b36'),
	('01a2e210-c661-700b-9fd1-d4b460aa2eb7', 'Translator', false, '2027-01-04 18:57:59.881123+00', NULL, '01a2e210-b2a2-7005-91df-11b183365b36'),
	('01a2e210-d2ca-70ce-9ced-44f020390818', 'Head of UA', false, '2027-01-04 18:58:02.983256+00', NULL, '01a2e210-b2a2-7005-91df-11b183365b36'),
	('01a2e210-d3c9-70ba-b72b-d9fb18c6a1d9', 'Ferry master', false, '2027-01-04 18:58:03.316871+00', NULL, '01a2e210-d3b5-7048-ba05-01f50cc2e23c'),
	('01a2e210-d412-7071-94d8-fd87d305fde8', 'Head of AT', false, '2027-01-04 18:58:03.399607+00', NULL, '01a2e210-d407-7065-ae29-09d862459a8f'),
	('01a2e210-d412-7073-a7d9-97f3867c56fa', 'Head of BG', false, '2027-01-04 18:58:03.399607+00', NULL, '01a2e210-d407-7065-ae29-09d862459a8f'),
	('01a2e210-d412-7075-91df-65b52d129048', 'Head of CH', false, '2027-01-04 18:58:03.399607+00', NULL, '01a2e210-d407-7065-ae29-09d862459a8f'),
	('01a2e210-d412-7077-bb3f-d0cb74930866', 'Head of CZ', false, '2027-01-04 18:58:03.399607+00', NULL, '01a2e210-d407-7065-ae29-09d862459a8f'),
	('01a2e210-d412-7079-9f82-cc3bdda2b706', 'Head of DE', false, '2027-01-04 18:58:03.399607+00', NULL, '01a2e210-d407-7065-ae29-09d862459a8f'),
	('01a2e210-d412-707b-ad74-bf42fdb150ee', 'Head of HR', false, '2027-01-04 18:58:03.399607+00', NULL, '01a2e210-d407-7065-ae29-09d862459a8f'),
	('01a2e210-d412-707d-a2b9-054581f3b014', 'Head of HU', false, '2027-01-04 18:58:03.399607+00', NULL, '01a2e210-d407-7065-ae29-09d862459a8f'),
	('01a2e210-d412-707f-9098-e7e99cadc359', 'Head of RO', false, '2027-01-04 18:58:03.399607+00', NULL, '01a2e210-d407-7065-ae29-09d862459a8f'),
	('01a2e210-d412-7081-9499-24cb8aaba4c8', 'Head of SI', false, '2027-01-04 18:58:03.399607+00', NULL, '01a2e210-d407-7065-ae29-09d862459a8f'),
	('01a2e210-d412-7083-9ead-f3e3b0eda51b', 'Head of SK', false, '2027-01-04 18:58:03.399607+00', NULL, '01a2e210-d407-7065-ae29-09d862459a8f'),
	('01a2e210-d412-7085-a683-5c44fc1670c1', 'Secretariat', false, '2027-01-04 18:58:03.399607+00', NULL, '01a2e210-d407-7065-ae29-09d862459a8f'),
	('01a2e210-d412-7087-9302-d23e7a309e4a', 'Chair', false, '2027-01-04 18:58:03.399607+00', NULL, '01a2e210-d407-7065-ae29-09d862459a8f');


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
	('01a2e210-c4a1-7018-8342-65fbc5661ef4', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 2, 'Winter', 'DECISION', 'PENDING', NULL, '{}', NULL, false, NULL, NULL),
	('01a2e210-cf09-7006-8ad8-9a16208e3698', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 1, 'Droughts', 'DECISION', 'CLOSED', NULL, '{}', NULL, false, '01a2e210-ce96-70c7-90ba-28e3baf9d4c0', 'EN'),
	('01a2e210-ce96-70c7-90ba-28e3baf9d4c0', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 3, 'Droughts', 'DECISION', 'PENDING', NULL, '{}', NULL, true, NULL, 'EN'),
	('01a2e210-b31f-7067-a993-56a315d66723', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 1, 'Recommendations', 'DECISION', 'UNDER_DISCUSSION', NULL, '{}', NULL, false, NULL, NULL),
	('01a2e210-d3d6-70db-a7c9-cad49bc52c52', '01a2e210-d3d3-700e-b6ba-e2d697998b3e', 1, 'Ferries', 'DECISION', 'PENDING', NULL, '{}', NULL, false, NULL, NULL),
	('01a2e210-d425-7030-a872-9bfc4d11c3e7', '01a2e210-d421-7088-8047-4475be6ac2af', 1, 'Recommendations', 'DECISION', 'PENDING', NULL, '{}', NULL, false, NULL, NULL);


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
	('01a2e210-c06d-70a4-a90e-f80f1fbe2d8e', 'a7ed8e8f3d052a77e37223887e728fc78e28e7e87fc33699ac32b4969b026e6d');


--
-- Data for Name: amendment; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.amendment VALUES
	('01a2e210-ba6e-70c7-a15f-571d81f322e9', '01a2e210-b324-707e-b0bd-0db945761c60', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 1, 1, 'REPLACE', '369390f1-5ec2-41cc-b054-b98166d5be06', NULL, NULL, NULL, 'Urges upstream authorities to report rising water within ten minutes.', NULL, NULL, 'PROPOSED', NULL, '01a2e210-b2f5-708d-b57b-481c61e8dc2d', '01a2e210-b2e7-703b-9cc0-60ae29369082', '2027-01-04 18:57:56.825486+00', NULL, '[{"to": 64, "from": 57, "text": "ten minutes", "order": 1}]', '{}', NULL, NULL, NULL, false),
	('01a2e210-c02a-7018-ba10-09c67e195e4e', '01a2e210-b325-7096-a65e-35e402e4cdc4', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 1, 1, 'REPLACE', '247b5a2f-0496-4470-bc16-a3375d68bf7c', NULL, NULL, NULL, 'Invites owners of dams to let eel, salmon and sturgeon pass.', NULL, NULL, 'ADOPTED', NULL, '01a2e210-b2f5-708e-af97-644c0b09d4e8', '01a2e210-b2e8-7079-b06d-df5f7e5ffb61', '2027-01-04 18:57:58.305098+00', '2027-01-04 18:57:58.472162+00', '[{"to": 29, "from": 29, "text": " eel,", "order": 1}]', '{}', NULL, '{"texts": [], "amendments": [], "titleTranslations": {}}', NULL, false),
	('01a2e210-c567-7080-818c-c71bf17182c1', '01a2e210-c4c0-7039-b7ae-9ac755969a7f', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 1, 2, 'REPLACE', '9f660dee-a45b-4c06-bdbc-81bdc70f9d4c', NULL, NULL, NULL, 'Calls on ports to sell their tugs in January.', NULL, NULL, 'WITHDRAWN', NULL, '01a2e210-b2f5-708d-b57b-481c61e8dc2d', '01a2e210-b2e7-703b-9cc0-60ae29369082', '2027-01-04 18:57:59.640562+00', '2027-01-04 18:57:59.72794+00', '[{"to": 22, "from": 18, "text": "sell", "order": 1}]', '{}', NULL, NULL, NULL, false);


--
-- Data for Name: amendment_acceptance; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: amendment_position; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.amendment_position VALUES
	('01a2e210-ba6e-70c7-a15f-571d81f322e9', '2ce3ade11b9fa570bbcfc7603c4a2799d3526bceefd1214adbdafbf29af1a4cf', '01a2e210-b2f5-708d-b57b-481c61e8dc2d', 'SUPPORT', false, '2027-01-04 18:57:56.901946+00'),
	('01a2e210-c02a-7018-ba10-09c67e195e4e', 'a7ed8e8f3d052a77e37223887e728fc78e28e7e87fc33699ac32b4969b026e6d', '01a2e210-b2f5-708e-af97-644c0b09d4e8', 'SUPPORT', false, '2027-01-04 18:57:58.334725+00'),
	('01a2e210-c567-7080-818c-c71bf17182c1', '167c1d6b30d08c05c613439c7bba78f061956d97e0221dfcd080fd9b3ece9894', '01a2e210-b2f5-708d-b57b-481c61e8dc2d', 'SUPPORT', false, '2027-01-04 18:57:59.672592+00');


--
-- Data for Name: amendment_text; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: amendment_withdrawal; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.amendment_withdrawal VALUES
	('01a2e210-c567-7080-818c-c71bf17182c1', '01a2e210-b2e8-708b-a7e2-0031d48b84ed', NULL, false);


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
	('01a2e210-b31d-70c2-bbce-16683bb316fe', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', '01a2e210-b2e8-708b-a7e2-0031d48b84ed', '01a2e210-b2a2-7005-91df-11b183365b36', 'FACILITATOR', '2027-01-04 18:57:54.844747+00', NULL, true),
	('01a2e210-d3d5-70e5-9946-f13d202ba2e2', '01a2e210-d3d3-700e-b6ba-e2d697998b3e', '01a2e210-d3c9-70bb-8b8f-cda4a7dcbf5b', '01a2e210-d3b5-7048-ba05-01f50cc2e23c', 'FACILITATOR', '2027-01-04 18:58:03.316871+00', NULL, true),
	('01a2e210-d424-705d-b34c-0f5a152d2859', '01a2e210-d421-7088-8047-4475be6ac2af', '01a2e210-d412-7088-8482-868734e2be90', '01a2e210-d407-7065-ae29-09d862459a8f', 'FACILITATOR', '2027-01-04 18:58:03.399607+00', NULL, true);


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
	('01a2e210-b53a-7049-98be-3a3bfe14681c', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', '01a2e210-b322-7041-9b99-b34069ade0e1', 1, '57a2e243d3c187f2b42ddd28d23a92ce44af616ff5c78643bc333e66e1c4b772', 'Shall RIVERS/1/PL/R.1, “One scale for all gauges”, be adopted?', 'RECORDED', 'SIMPLE', 'LIVE', 'DECLARED', '01a2e210-b2cd-7059-8154-92c120c3e925', 10, 10, '2027-01-04 18:57:55.539757+00', '01a2e210-b2e8-708b-a7e2-0031d48b84ed', NULL, '2027-01-04 18:57:55.829126+00', '01a2e210-b2e8-708b-a7e2-0031d48b84ed', '2027-01-04 18:57:55.881925+00', NULL, 10, NULL, NULL, NULL, '1246b4ce07f190979e07ae5469724afa7b56018c6f70b7de5ded6ffcf989e370', '[{"locale":"EN","sha256":"5a8152591f02019bc654941afe6ceb7bcd7ed567e7c845f0a241de9c199685ae"}]', NULL, 1, NULL, '{}', NULL, '{"ar": "هل يُعتمد النص RIVERS/1/PL/R.1 المعنون «One scale for all gauges»؟", "es": "¿Se aprueba el texto RIVERS/1/PL/R.1, «One scale for all gauges»?", "fr": "Faut-il adopter le texte RIVERS/1/PL/R.1, « One scale for all gauges » ?"}', NULL, NULL, NULL, NULL),
	('01a2e210-b6c1-7092-a7a9-10f2635418c4', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', '01a2e210-b323-707a-8aa6-e50fc1eab9bc', 1, 'f1b22c5eac03a412033de2c4d11b789504d87b0287029fa69e388fba52cd1e31', 'Shall RIVERS/1/PL/R.2, “Fees at locks”, be adopted?', 'RECORDED', 'SIMPLE', 'LIVE', 'DECLARED', '01a2e210-b2cd-7059-8154-92c120c3e925', 10, 10, '2027-01-04 18:57:55.934046+00', '01a2e210-b2e8-708b-a7e2-0031d48b84ed', NULL, '2027-01-04 18:57:56.211223+00', '01a2e210-b2e8-708b-a7e2-0031d48b84ed', '2027-01-04 18:57:56.235305+00', NULL, 10, NULL, NULL, NULL, '45f43cfcc15a61152d84529764c918b3146de9c6a736e6bb62784c3d7643284d', '[{"locale":"EN","sha256":"226de27cc5df6e01c27a08fd0ed1a7a1a6e098a79293ce504ea31d69957b5cf9"}]', NULL, 1, NULL, '{}', NULL, '{"ar": "هل يُعتمد النص RIVERS/1/PL/R.2 المعنون «Fees at locks»؟", "es": "¿Se aprueba el texto RIVERS/1/PL/R.2, «Fees at locks»?", "fr": "Faut-il adopter le texte RIVERS/1/PL/R.2, « Fees at locks » ?"}', NULL, NULL, NULL, NULL),
	('01a2e210-b826-70b5-bf50-0f1a0ade8f54', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', '01a2e210-b323-707d-9c85-79fbea752e21', 1, '2e319350af311e956f75d97e410d11c4a52f996d9e1e725ee6c856b370c3e602', 'Shall RIVERS/1/PL/R.3, “Seat of the secretariat”, be adopted?', 'SECRET', 'SIMPLE', 'LIVE', 'DECLARED', '01a2e210-b2cd-7059-8154-92c120c3e925', 10, 10, '2027-01-04 18:57:56.290189+00', '01a2e210-b2e8-708b-a7e2-0031d48b84ed', NULL, '2027-01-04 18:57:56.693698+00', '01a2e210-b2e8-708b-a7e2-0031d48b84ed', '2027-01-04 18:57:56.753343+00', NULL, 10, NULL, NULL, NULL, 'b11708052fa973049002070023783f58631a82e57d26dfacb8992d1ecca38bb7', '[{"locale":"EN","sha256":"9e6fba722ccae749b5b5ae5c93947b3def08a05854d2bd1fcce94bde816fef34"}]', NULL, 1, NULL, '{}', NULL, '{"ar": "هل يُعتمد النص RIVERS/1/PL/R.3 المعنون «Seat of the secretariat»؟", "es": "¿Se aprueba el texto RIVERS/1/PL/R.3, «Seat of the secretariat»?", "fr": "Faut-il adopter le texte RIVERS/1/PL/R.3, « Seat of the secretariat » ?"}', NULL, NULL, NULL, NULL),
	('01a2e210-bea0-70a4-9601-9d00f397856e', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', '01a2e210-b325-7096-a65e-35e402e4cdc4', 1, '3d65130f0275b1f3cf74264a3dd43efd6f715be35574708597745bc99042447a', 'Shall no action be taken on RIVERS/1/PL/R.5, “Fish ladders”?', 'RECORDED', 'SIMPLE', 'LIVE', 'DECLARED', '01a2e210-b2cd-7059-8154-92c120c3e925', 10, 10, '2027-01-04 18:57:57.954781+00', '01a2e210-b2e8-708b-a7e2-0031d48b84ed', NULL, '2027-01-04 18:57:58.206138+00', '01a2e210-b2e8-708b-a7e2-0031d48b84ed', '2027-01-04 18:57:58.254939+00', NULL, 10, NULL, NULL, NULL, '6b75dfa1dee276e7979735d744e0d15f4273c24de66f7f25e34ef76052cfdccc', '{"motion":"NO_ACTION","paragraphIds":null}', NULL, 1, NULL, '{}', NULL, '{"ar": "هل يُقرَّر عدم اتخاذ إجراء بشأن النص RIVERS/1/PL/R.5 المعنون «Fish ladders»؟", "es": "¿Se decide no adoptar medidas sobre el texto RIVERS/1/PL/R.5, «Fish ladders»?", "fr": "Faut-il renoncer à se prononcer sur le texte RIVERS/1/PL/R.5, « Fish ladders » ?"}', '01a2e210-beb7-7013-8a7e-ec6dbd4a18c4', 'NO_ACTION', NULL, NULL),
	('01a2e210-c06d-70a4-a90e-f80f1fbe2d8e', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', '01a2e210-b325-7096-a65e-35e402e4cdc4', 1, '3d65130f0275b1f3cf74264a3dd43efd6f715be35574708597745bc99042447a', 'Shall RIVERS/1/PL/R.5/A.1, an amendment to “Fish ladders”, be adopted?', 'CONSENSUS', 'CONSENSUS', 'LIVE', 'DECLARED', '01a2e210-b2cd-7059-8154-92c120c3e925', 10, 10, '2027-01-04 18:57:58.427551+00', '01a2e210-b2e8-708b-a7e2-0031d48b84ed', NULL, '2027-01-04 18:57:58.446712+00', '01a2e210-b2e8-708b-a7e2-0031d48b84ed', '2027-01-04 18:57:58.504541+00', NULL, 10, NULL, NULL, '01a2e210-c02a-7018-ba10-09c67e195e4e', 'bc5a96a735ec63c92a12b431a2faa453f2dadee44eeae713b7ef70505ff8a576', '{"kind":"REPLACE","paragraphId":"247b5a2f-0496-4470-bc16-a3375d68bf7c","paragraphKind":null,"parentId":null,"place":null,"text":"Invites owners of dams to let eel, salmon and sturgeon pass."}', NULL, 1, NULL, '{}', NULL, '{"ar": "هل يُعتمد التعديل RIVERS/1/PL/R.5/A.1 على النص المعنون «Fish ladders»؟", "es": "¿Se aprueba RIVERS/1/PL/R.5/A.1, una enmienda al texto «Fish ladders»?", "fr": "Faut-il adopter RIVERS/1/PL/R.5/A.1, un amendement au texte « Fish ladders » ?"}', NULL, NULL, NULL, NULL),
	('01a2e210-d13b-708f-9c56-049e35bf8558', '01a2e210-ced5-7035-809f-bb1dee1eb07f', '01a2e210-d037-7058-a7e0-fd115dab37a9', 2, '5334314f6d151b14cddb48465d4c5532d7db4bda666c36166e0bd195ed4bf4ca', 'Shall RIVERS/1/DAN/R.1, “Shared reservoirs”, be adopted?', 'CONSENSUS', 'CONSENSUS', 'LIVE', 'DECLARED', '01a2e210-b2cd-7059-8154-92c120c3e925', 10, 10, '2027-01-04 18:58:02.705984+00', '01a2e210-b2e8-7089-bd71-035d374f3724', NULL, '2027-01-04 18:58:02.765724+00', '01a2e210-b2e8-7089-bd71-035d374f3724', '2027-01-04 18:58:02.846913+00', NULL, 10, NULL, NULL, NULL, '16a97b7fe8b4d66ec0c3adfdaa2a354897ca2046259ab1e89eaf4ee5ad4dedd6', '[{"locale":"EN","sha256":"5e8eab4e21de94851c076586d8a6324731a988554158a4188657ebde7ce5d918"},{"locale":"FR","sha256":"782e300ecbb953c1729aadeaec34d2241c7fd0feda8937637d61f09a16abb58f"}]', NULL, 1, NULL, '{}', NULL, '{"ar": "هل يُعتمد النص RIVERS/1/DAN/R.1 المعنون «Shared reservoirs»؟", "es": "¿Se aprueba el texto RIVERS/1/DAN/R.1, «Shared reservoirs»?", "fr": "Faut-il adopter le texte RIVERS/1/DAN/R.1, « Réservoirs partagés » ?"}', NULL, NULL, NULL, NULL);


--
-- Data for Name: ballot_call; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: ballot_eligibility; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.ballot_eligibility VALUES
	('01a2e210-b53a-7049-98be-3a3bfe14681c', '01a2e210-b2f5-708c-8c54-5195724e605c', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2e210-b53a-7049-98be-3a3bfe14681c', '01a2e210-b2f5-708d-b57b-481c61e8dc2d', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2e210-b53a-7049-98be-3a3bfe14681c', '01a2e210-b2f5-708e-af97-644c0b09d4e8', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2e210-b53a-7049-98be-3a3bfe14681c', '01a2e210-b2f5-708f-9040-4b2bc6067c08', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2e210-b53a-7049-98be-3a3bfe14681c', '01a2e210-b2f5-7090-b4af-697031791f8b', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2e210-b53a-7049-98be-3a3bfe14681c', '01a2e210-b2f5-7091-85d6-ad43c53c2bda', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2e210-b53a-7049-98be-3a3bfe14681c', '01a2e210-b2f5-7092-a1c1-17de6ceaa40a', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2e210-b53a-7049-98be-3a3bfe14681c', '01a2e210-b2f5-7093-8162-8b6b612341e6', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2e210-b53a-7049-98be-3a3bfe14681c', '01a2e210-b2f5-7094-bd1a-bcb1205ee1f0', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2e210-b53a-7049-98be-3a3bfe14681c', '01a2e210-b2f5-7095-9833-39c78bfb3349', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2e210-b6c1-7092-a7a9-10f2635418c4', '01a2e210-b2f5-708c-8c54-5195724e605c', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2e210-b6c1-7092-a7a9-10f2635418c4', '01a2e210-b2f5-708d-b57b-481c61e8dc2d', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2e210-b6c1-7092-a7a9-10f2635418c4', '01a2e210-b2f5-708e-af97-644c0b09d4e8', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2e210-b6c1-7092-a7a9-10f2635418c4', '01a2e210-b2f5-708f-9040-4b2bc6067c08', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2e210-b6c1-7092-a7a9-10f2635418c4', '01a2e210-b2f5-7090-b4af-697031791f8b', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2e210-b6c1-7092-a7a9-10f2635418c4', '01a2e210-b2f5-7091-85d6-ad43c53c2bda', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2e210-b6c1-7092-a7a9-10f2635418c4', '01a2e210-b2f5-7092-a1c1-17de6ceaa40a', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2e210-b6c1-7092-a7a9-10f2635418c4', '01a2e210-b2f5-7093-8162-8b6b612341e6', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2e210-b6c1-7092-a7a9-10f2635418c4', '01a2e210-b2f5-7094-bd1a-bcb1205ee1f0', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2e210-b6c1-7092-a7a9-10f2635418c4', '01a2e210-b2f5-7095-9833-39c78bfb3349', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2e210-b826-70b5-bf50-0f1a0ade8f54', '01a2e210-b2f5-708c-8c54-5195724e605c', true, true, NULL, NULL, NULL, true, '01a2e210-b2e7-7039-b18c-ce30a52fecf8', NULL, NULL),
	('01a2e210-b826-70b5-bf50-0f1a0ade8f54', '01a2e210-b2f5-708d-b57b-481c61e8dc2d', true, true, NULL, NULL, NULL, true, '01a2e210-b2e7-703b-9cc0-60ae29369082', NULL, NULL),
	('01a2e210-b826-70b5-bf50-0f1a0ade8f54', '01a2e210-b2f5-708e-af97-644c0b09d4e8', true, true, NULL, NULL, NULL, true, '01a2e210-b2e8-7079-b06d-df5f7e5ffb61', NULL, NULL),
	('01a2e210-b826-70b5-bf50-0f1a0ade8f54', '01a2e210-b2f5-708f-9040-4b2bc6067c08', true, true, NULL, NULL, NULL, true, '01a2e210-b2e8-707b-aad8-31c04cfd58d8', NULL, NULL),
	('01a2e210-b826-70b5-bf50-0f1a0ade8f54', '01a2e210-b2f5-7090-b4af-697031791f8b', true, true, NULL, NULL, NULL, true, '01a2e210-b2e8-707d-b34a-a9b0bd8b2adf', NULL, NULL),
	('01a2e210-b826-70b5-bf50-0f1a0ade8f54', '01a2e210-b2f5-7091-85d6-ad43c53c2bda', true, true, NULL, NULL, NULL, true, '01a2e210-b2e8-707f-adb1-4781f4d1c087', NULL, NULL),
	('01a2e210-b826-70b5-bf50-0f1a0ade8f54', '01a2e210-b2f5-7092-a1c1-17de6ceaa40a', true, true, NULL, NULL, NULL, true, '01a2e210-b2e8-7081-9b74-6fbefa990ee1', NULL, NULL),
	('01a2e210-b826-70b5-bf50-0f1a0ade8f54', '01a2e210-b2f5-7093-8162-8b6b612341e6', true, true, NULL, NULL, NULL, true, '01a2e210-b2e8-7083-afef-523bbe2c5d0b', NULL, NULL),
	('01a2e210-b826-70b5-bf50-0f1a0ade8f54', '01a2e210-b2f5-7094-bd1a-bcb1205ee1f0', true, true, NULL, NULL, NULL, true, '01a2e210-b2e8-7085-9cb3-6e1eae152dc0', NULL, NULL),
	('01a2e210-b826-70b5-bf50-0f1a0ade8f54', '01a2e210-b2f5-7095-9833-39c78bfb3349', true, true, NULL, NULL, NULL, true, '01a2e210-b2e8-7087-8833-54bf9dfb3e15', NULL, NULL),
	('01a2e210-bea0-70a4-9601-9d00f397856e', '01a2e210-b2f5-708c-8c54-5195724e605c', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2e210-bea0-70a4-9601-9d00f397856e', '01a2e210-b2f5-708d-b57b-481c61e8dc2d', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2e210-bea0-70a4-9601-9d00f397856e', '01a2e210-b2f5-708e-af97-644c0b09d4e8', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2e210-bea0-70a4-9601-9d00f397856e', '01a2e210-b2f5-708f-9040-4b2bc6067c08', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2e210-bea0-70a4-9601-9d00f397856e', '01a2e210-b2f5-7090-b4af-697031791f8b', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2e210-bea0-70a4-9601-9d00f397856e', '01a2e210-b2f5-7091-85d6-ad43c53c2bda', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2e210-bea0-70a4-9601-9d00f397856e', '01a2e210-b2f5-7092-a1c1-17de6ceaa40a', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2e210-bea0-70a4-9601-9d00f397856e', '01a2e210-b2f5-7093-8162-8b6b612341e6', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2e210-bea0-70a4-9601-9d00f397856e', '01a2e210-b2f5-7094-bd1a-bcb1205ee1f0', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2e210-bea0-70a4-9601-9d00f397856e', '01a2e210-b2f5-7095-9833-39c78bfb3349', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2e210-c06d-70a4-a90e-f80f1fbe2d8e', '01a2e210-b2f5-708c-8c54-5195724e605c', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2e210-c06d-70a4-a90e-f80f1fbe2d8e', '01a2e210-b2f5-708d-b57b-481c61e8dc2d', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2e210-c06d-70a4-a90e-f80f1fbe2d8e', '01a2e210-b2f5-708e-af97-644c0b09d4e8', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2e210-c06d-70a4-a90e-f80f1fbe2d8e', '01a2e210-b2f5-708f-9040-4b2bc6067c08', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2e210-c06d-70a4-a90e-f80f1fbe2d8e', '01a2e210-b2f5-7090-b4af-697031791f8b', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2e210-c06d-70a4-a90e-f80f1fbe2d8e', '01a2e210-b2f5-7091-85d6-ad43c53c2bda', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2e210-c06d-70a4-a90e-f80f1fbe2d8e', '01a2e210-b2f5-7092-a1c1-17de6ceaa40a', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2e210-c06d-70a4-a90e-f80f1fbe2d8e', '01a2e210-b2f5-7093-8162-8b6b612341e6', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2e210-c06d-70a4-a90e-f80f1fbe2d8e', '01a2e210-b2f5-7094-bd1a-bcb1205ee1f0', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2e210-c06d-70a4-a90e-f80f1fbe2d8e', '01a2e210-b2f5-7095-9833-39c78bfb3349', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2e210-d13b-708f-9c56-049e35bf8558', '01a2e210-b2f5-708c-8c54-5195724e605c', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2e210-d13b-708f-9c56-049e35bf8558', '01a2e210-b2f5-708d-b57b-481c61e8dc2d', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2e210-d13b-708f-9c56-049e35bf8558', '01a2e210-b2f5-708e-af97-644c0b09d4e8', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2e210-d13b-708f-9c56-049e35bf8558', '01a2e210-b2f5-708f-9040-4b2bc6067c08', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2e210-d13b-708f-9c56-049e35bf8558', '01a2e210-b2f5-7090-b4af-697031791f8b', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2e210-d13b-708f-9c56-049e35bf8558', '01a2e210-b2f5-7091-85d6-ad43c53c2bda', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2e210-d13b-708f-9c56-049e35bf8558', '01a2e210-b2f5-7092-a1c1-17de6ceaa40a', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2e210-d13b-708f-9c56-049e35bf8558', '01a2e210-b2f5-7093-8162-8b6b612341e6', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2e210-d13b-708f-9c56-049e35bf8558', '01a2e210-b2f5-7094-bd1a-bcb1205ee1f0', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2e210-d13b-708f-9c56-049e35bf8558', '01a2e210-b2f5-7095-9833-39c78bfb3349', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL);


--
-- Data for Name: ballot_seal; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.ballot_seal VALUES
	('01a2e210-b826-70b5-bf50-0f1a0ade8f54', '772e49df-4d4d-d053-5316-774d9fad3585', '\xd3f9422e324a2a16c45a3a8f0078874651049572f11c557378ca979fe3245e49', NULL);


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
	('01a2e210-bafe-7070-af3e-d7cfd43bd971', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', '01a2e210-b31f-7067-a993-56a315d66723', 'What hinders shipping most?', 'EN', '{}', false, false, false, 2, NULL, NULL, NULL),
	('01a2e210-cf10-7090-a394-b2667cf44cea', '01a2e210-ced5-7035-809f-bb1dee1eb07f', '01a2e210-cf09-7006-8ad8-9a16208e3698', 'What helps in a dry summer?', 'EN', '{}', false, false, false, 2, NULL, NULL, NULL);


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
	('01a2e210-b524-7009-955a-a7e96316d769', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', '01a2e210-b322-7041-9b99-b34069ade0e1', NULL, '01a2e210-b2e7-7039-b18c-ce30a52fecf8', 'Austria supports this.', 'BODY', '2027-01-04 18:57:55.488488+00', NULL, NULL, NULL, NULL, NULL, NULL, '[]', '{}', '{}', NULL, NULL),
	('01a2e210-c137-7009-85dd-306bf67126b2', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', '01a2e210-b325-7096-a65e-35e402e4cdc4', NULL, '01a2e210-b2e8-707b-aad8-31c04cfd58d8', '[erased]', 'BODY', '2027-01-04 18:57:58.571491+00', '2027-01-04 18:57:58.61842+00', NULL, NULL, NULL, NULL, NULL, '[]', '{}', '{}', NULL, NULL),
	('01a2e210-c6c5-7002-bdb7-6017455e5259', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', '01a2e210-c4c0-7039-b7ae-9ac755969a7f', NULL, '01a2e210-b2e7-7039-b18c-ce30a52fecf8', 'We have two tugs.', 'BODY', '2027-01-04 18:57:59.997391+00', NULL, 'EN', NULL, NULL, NULL, NULL, '[]', '{}', '{}', NULL, NULL),
	('01a2e210-c759-7035-9d1d-3b1f51a280a8', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', '01a2e210-c4c0-7039-b7ae-9ac755969a7f', NULL, '01a2e210-b2e7-703b-9cc0-60ae29369082', 'Who pays for the fuel?', 'BODY', '2027-01-04 18:58:00.146518+00', NULL, 'EN', NULL, NULL, NULL, NULL, '[]', '{}', '{}', NULL, NULL),
	('01a2e210-cc6e-706f-89ba-d1f8c14f94db', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', '01a2e210-c4c0-7039-b7ae-9ac755969a7f', NULL, '01a2e210-b2e7-7039-b18c-ce30a52fecf8', 'The port that borrows them.', 'BODY', '2027-01-04 18:58:01.452496+00', NULL, 'EN', NULL, NULL, NULL, NULL, '[]', '{}', '{}', NULL, NULL);


--
-- Data for Name: comment_edit; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: conclusion_item; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.conclusion_item VALUES
	('01a2e210-b2a2-7005-91df-11b183365b36', 1, '01a2e210-b323-707d-9c85-79fbea752e21'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 2, '01a2e210-b322-7041-9b99-b34069ade0e1');


--
-- Data for Name: conclusion_preamble; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.conclusion_preamble VALUES
	('01a2e210-b2a2-7005-91df-11b183365b36', 'EN', 'The river authorities, meeting in Ljubljana, have agreed as follows.');


--
-- Data for Name: conclusions; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.conclusions VALUES
	('01a2e210-b2a2-7005-91df-11b183365b36', 1, '01a2e210-b2e8-7089-bd71-035d374f3724', '2027-01-04 18:57:58.871252+00', '2027-01-04 18:57:58.939418+00', '01a2e210-b2e8-7089-bd71-035d374f3724', '6b6f9e37669816a5557d2bbbdd434441fe611ccc2c6573ec530224ae4e3ada46', '356f5e434b573d0d16eb06dfc1809755e6275e71f6ece8678ed680963c6a7186');


--
-- Data for Name: conference; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.conference VALUES
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b2a2-7006-9a12-bf5769ec151f', 1, 'First Annual Meeting of River Authorities', NULL, 'Maribor', '2026-05-11', '2026-05-12', 'Europe/Ljubljana', '{EN,FR}', 'IN_SESSION', '01a2e210-b2cd-7059-8154-92c120c3e925', NULL, NULL, false, 1, '{}', true, 'Annual Meeting of River Authorities', '{}', NULL, NULL, true, NULL),
	('01a2e210-d3b5-7048-ba05-01f50cc2e23c', '01a2e210-d3bd-70ba-ab8e-082f9daba412', 1, 'Ferries', NULL, '', '2027-01-04', '2027-01-04', 'UTC', '{EN}', 'IN_SESSION', '01a2e210-d3bf-70a0-a22b-da4a589d8218', NULL, NULL, false, 1, '{}', false, 'Ferries', '{}', NULL, NULL, true, NULL),
	('01a2e210-d407-7065-ae29-09d862459a8f', '01a2e210-d409-7065-ad3d-5050937a4d0c', 1, 'Practice copy: First Annual Meeting of River Authorities', NULL, 'Ljubljana', '2026-05-11', '2026-05-12', 'Europe/Ljubljana', '{EN}', 'IN_SESSION', '01a2e210-d40e-70f0-98d6-1b8837e52dbc', NULL, NULL, false, 1, '{}', true, 'Practice copy: Annual Meeting of River Authorities', '{}', NULL, NULL, true, NULL);


--
-- Data for Name: consensus_objection; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: consensus_reservation; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.consensus_reservation VALUES
	('01a2e210-d1ce-7046-bba3-64c441c34e35', '01a2e210-d13b-708f-9c56-049e35bf8558', '01a2e210-b2f5-7095-9833-39c78bfb3349', 1, '01a2e210-b30a-7080-91c2-c9715c70fdcf', 'We need the water for our fields.', '2027-01-04 18:58:02.831511+00');


--
-- Data for Name: consultation; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.consultation VALUES
	('01a2e210-c2de-70e8-8397-b4edb6793971', '01a2e210-b2a2-7005-91df-11b183365b36', 'Ice', '{}', '2027-01-04 18:57:59.03867+00', '2027-01-04 18:57:59.066415+00', NULL, 1);


--
-- Data for Name: consultation_question; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.consultation_question VALUES
	('01a2e210-c2de-70e8-8397-b4edb6793971', 1, 'TEXT', 'When does your river freeze?', '{}', '[]');


--
-- Data for Name: consulted_bureau; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.consulted_bureau VALUES
	('01a2e210-c2de-70e8-8397-b4edb6793971', '01a2e210-b2f5-708c-8c54-5195724e605c', '01a2e210-b2de-709d-9190-1337db10c35b'),
	('01a2e210-c2de-70e8-8397-b4edb6793971', '01a2e210-b2f5-708d-b57b-481c61e8dc2d', '01a2e210-b2de-709d-9190-1337db10c35b'),
	('01a2e210-c2de-70e8-8397-b4edb6793971', '01a2e210-b2f5-7091-85d6-ad43c53c2bda', '01a2e210-b2de-709d-9190-1337db10c35b'),
	('01a2e210-c2de-70e8-8397-b4edb6793971', '01a2e210-b2f5-708f-9040-4b2bc6067c08', '01a2e210-b2de-709d-9190-1337db10c35b'),
	('01a2e210-c2de-70e8-8397-b4edb6793971', '01a2e210-b2f5-7090-b4af-697031791f8b', '01a2e210-b2de-709d-9190-1337db10c35b'),
	('01a2e210-c2de-70e8-8397-b4edb6793971', '01a2e210-b2f5-7092-a1c1-17de6ceaa40a', '01a2e210-b2de-709d-9190-1337db10c35b'),
	('01a2e210-c2de-70e8-8397-b4edb6793971', '01a2e210-b2f5-7093-8162-8b6b612341e6', '01a2e210-b2de-709d-9190-1337db10c35b'),
	('01a2e210-c2de-70e8-8397-b4edb6793971', '01a2e210-b2f5-7095-9833-39c78bfb3349', '01a2e210-b2de-709d-9190-1337db10c35b'),
	('01a2e210-c2de-70e8-8397-b4edb6793971', '01a2e210-b2f5-7094-bd1a-bcb1205ee1f0', '01a2e210-b2de-709d-9190-1337db10c35b'),
	('01a2e210-c2de-70e8-8397-b4edb6793971', '01a2e210-b2f5-708e-af97-644c0b09d4e8', '01a2e210-b2de-709d-9190-1337db10c35b');


--
-- Data for Name: contact; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: copied_person; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.copied_person VALUES
	('01a2e210-d412-7072-bf78-0fe65c0dadbe', '01a2e210-b2e7-7039-b18c-ce30a52fecf8'),
	('01a2e210-d412-7074-81a8-c20266939057', '01a2e210-b2e7-703b-9cc0-60ae29369082'),
	('01a2e210-d412-7076-8295-5f5c5586974f', '01a2e210-b2e8-7079-b06d-df5f7e5ffb61'),
	('01a2e210-d412-7078-af1f-4ba1a0bcea3a', '01a2e210-b2e8-707b-aad8-31c04cfd58d8'),
	('01a2e210-d412-707a-af78-193c7383320a', '01a2e210-b2e8-707d-b34a-a9b0bd8b2adf'),
	('01a2e210-d412-707c-8a01-0626c38d408b', '01a2e210-b2e8-707f-adb1-4781f4d1c087'),
	('01a2e210-d412-707e-a4eb-2b2082aeb09a', '01a2e210-b2e8-7081-9b74-6fbefa990ee1'),
	('01a2e210-d412-7080-80ea-c580d6b1d8fa', '01a2e210-b2e8-7083-afef-523bbe2c5d0b'),
	('01a2e210-d412-7082-9ab5-814942a355f3', '01a2e210-b2e8-7085-9cb3-6e1eae152dc0'),
	('01a2e210-d412-7084-8f2f-19ff504284bf', '01a2e210-b2e8-7087-8833-54bf9dfb3e15'),
	('01a2e210-d412-7086-9368-eecce8ae999e', '01a2e210-b2e8-7089-bd71-035d374f3724'),
	('01a2e210-d412-7088-8482-868734e2be90', '01a2e210-b2e8-708b-a7e2-0031d48b84ed');


--
-- Data for Name: corrigendum; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.corrigendum VALUES
	('01a2e210-c5e0-70ba-ba98-9bf81535ff9a', '01a2e210-b322-7041-9b99-b34069ade0e1', '01a2e210-b322-7042-81bf-d4b11822cee0', 'EN', 'A word was missing.', '[{"after": "One scale for all river gauges", "before": "One scale for all gauges", "paragraphId": null}]', NULL, '01a2e210-b2e8-708b-a7e2-0031d48b84ed', 'CHAIR', '2027-01-04 18:57:59.807381+00', '6b05a9f4a80a2e39559a5194f77c602e6706ba8d13ef23c378d4de05b2d7213b');


--
-- Data for Name: corrigendum_outcome; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.corrigendum_outcome VALUES
	('01a2e210-c5e0-70ba-ba98-9bf81535ff9a', '01a2e210-b322-7041-9b99-b34069ade0e1', 'ISSUED', 1, false, '01a2e210-b2e8-7089-bd71-035d374f3724', '2027-01-04 18:57:59.85965+00');


--
-- Data for Name: credential_decision; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: decision; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.decision VALUES
	('01a2e210-b53a-7049-98be-3a3bfe14681c', 'ADOPTED', 'SIMPLE', 8, 2, 0, 10, 10, 10, 10, 6, 6, 2, 'Adopted: 8 for, 2 against, 0 abstentions, 0 of 10 entitled did not vote. More than 1/2 of the votes for and against: 8 of 10, 6 needed. 10 of 10 delegations were present; the quorum is 6.', 'Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.', '2027-01-04 18:57:55.83297+00', 0, 10, '421cd87e56b920fab76dbd86b883e756a1a3e5fa878dfddc372a7cd999b495aa', '2a756bcec419822dd6e86c54e2e59d37f2e878cf7ca1a4772d4165f64899934c', NULL, 2),
	('01a2e210-b6c1-7092-a7a9-10f2635418c4', 'NOT_ADOPTED', 'SIMPLE', 3, 7, 0, 10, 10, 10, 10, 6, 6, -3, 'Not adopted: 3 for, 7 against, 0 abstentions, 0 of 10 entitled did not vote. More than 1/2 of the votes for and against: 3 of 10, 6 needed. 10 of 10 delegations were present; the quorum is 6.', 'Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.', '2027-01-04 18:57:56.213737+00', 0, 10, '115706987313959ceefc3149e0ee6aa47de3c1522bbff7ce1302649bac4fc928', '602c042282984eb825fc0b29722edf2c64fb3aba0eda16aa8010005656afe886', NULL, 2),
	('01a2e210-b826-70b5-bf50-0f1a0ade8f54', 'ADOPTED', 'SIMPLE', 7, 3, 0, 10, 10, 10, 10, 6, 6, 1, 'Adopted: 7 for, 3 against, 0 abstentions, 0 of 10 entitled did not vote. More than 1/2 of the votes for and against: 7 of 10, 6 needed. 10 of 10 delegations were present; the quorum is 6.', 'Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.', '2027-01-04 18:57:56.695828+00', 0, 10, '89b3c686eb68681313bb4005c7ab4618afe2fc036ddbd9fe65cd43703a21446a', 'd86f4d827842055087b48035356ad5c3d0ecfb4e0bce48fb63b034bd58fc1736', 10, 2),
	('01a2e210-bea0-70a4-9601-9d00f397856e', 'NOT_ADOPTED', 'SIMPLE', 2, 8, 0, 10, 10, 10, 10, 6, 6, -4, 'Not adopted: 2 for, 8 against, 0 abstentions, 0 of 10 entitled did not vote. More than 1/2 of the votes for and against: 2 of 10, 6 needed. 10 of 10 delegations were present; the quorum is 6.', 'Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.', '2027-01-04 18:57:58.225732+00', 0, 10, 'dd6e6a0448fe6f9849297c05a53f9c4c40d0c4f45f77bb61dbe7c9a58e380b6d', '23deb1a3b78a77d3327de4d5e9603f416b77fab9976ead6e26fab27e77f44450', NULL, 2),
	('01a2e210-c06d-70a4-a90e-f80f1fbe2d8e', 'ADOPTED', 'CONSENSUS', 0, 0, 0, 10, 10, 10, 10, 6, 0, 0, 'Adopted by consensus: Nobody objected. 10 of 10 delegations were present; the quorum is 6.', 'Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.', '2027-01-04 18:57:58.451382+00', 0, 10, '72be30364e101da545bd841ae5ba8bfd91ae1bfbba4218521ba9e8e500c19cdc', '9f987430ce44c3d226378b99fa22f6c8a96c5d8e3dc35ccd3ea12158f430a5c1', NULL, 2),
	('01a2e210-d13b-708f-9c56-049e35bf8558', 'ADOPTED', 'CONSENSUS', 0, 0, 0, 10, 10, 10, 10, 6, 0, 0, 'Adopted by consensus: Nobody objected. 10 of 10 delegations were present; the quorum is 6.', 'Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.', '2027-01-04 18:58:02.76794+00', 0, 10, '7ea8c6fefca7b71195abcaf6fd4a4dd56a546ac663bee8a3f799ce5aec81bf85', '9f987430ce44c3d226378b99fa22f6c8a96c5d8e3dc35ccd3ea12158f430a5c1', NULL, 2);


--
-- Data for Name: delegate; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.delegate VALUES
	('01a2e210-b30a-7077-8845-2316b424f153', '01a2e210-b2f5-708c-8c54-5195724e605c', '01a2e210-b2e7-7039-b18c-ce30a52fecf8', '01a2e210-b2a2-7005-91df-11b183365b36', 'HEAD', NULL),
	('01a2e210-b30a-7078-9caa-8837a3fd1480', '01a2e210-b2f5-708d-b57b-481c61e8dc2d', '01a2e210-b2e7-703b-9cc0-60ae29369082', '01a2e210-b2a2-7005-91df-11b183365b36', 'HEAD', NULL),
	('01a2e210-b30a-7079-87a0-1a0e2d5637be', '01a2e210-b2f5-708e-af97-644c0b09d4e8', '01a2e210-b2e8-7079-b06d-df5f7e5ffb61', '01a2e210-b2a2-7005-91df-11b183365b36', 'HEAD', NULL),
	('01a2e210-b30a-707a-86cd-a4d3e1a6f93e', '01a2e210-b2f5-708f-9040-4b2bc6067c08', '01a2e210-b2e8-707b-aad8-31c04cfd58d8', '01a2e210-b2a2-7005-91df-11b183365b36', 'HEAD', NULL),
	('01a2e210-b30a-707b-8363-3adacb766832', '01a2e210-b2f5-7090-b4af-697031791f8b', '01a2e210-b2e8-707d-b34a-a9b0bd8b2adf', '01a2e210-b2a2-7005-91df-11b183365b36', 'HEAD', NULL),
	('01a2e210-b30a-707c-bc1a-5cd2e59cca54', '01a2e210-b2f5-7091-85d6-ad43c53c2bda', '01a2e210-b2e8-707f-adb1-4781f4d1c087', '01a2e210-b2a2-7005-91df-11b183365b36', 'HEAD', NULL),
	('01a2e210-b30a-707d-89b6-4dc5f774f290', '01a2e210-b2f5-7092-a1c1-17de6ceaa40a', '01a2e210-b2e8-7081-9b74-6fbefa990ee1', '01a2e210-b2a2-7005-91df-11b183365b36', 'HEAD', NULL),
	('01a2e210-b30a-707e-9f02-6fe7549f37e7', '01a2e210-b2f5-7093-8162-8b6b612341e6', '01a2e210-b2e8-7083-afef-523bbe2c5d0b', '01a2e210-b2a2-7005-91df-11b183365b36', 'HEAD', NULL),
	('01a2e210-b30a-707f-9b60-7f4e339560d8', '01a2e210-b2f5-7094-bd1a-bcb1205ee1f0', '01a2e210-b2e8-7085-9cb3-6e1eae152dc0', '01a2e210-b2a2-7005-91df-11b183365b36', 'HEAD', NULL),
	('01a2e210-b30a-7080-91c2-c9715c70fdcf', '01a2e210-b2f5-7095-9833-39c78bfb3349', '01a2e210-b2e8-7087-8833-54bf9dfb3e15', '01a2e210-b2a2-7005-91df-11b183365b36', 'HEAD', NULL),
	('01a2e210-c474-7071-be9c-abb4ea9e04c9', '01a2e210-c426-70ae-ba61-e6a1eb4c45ae', '01a2e210-c413-70a0-aa0c-2e2cae7e7c45', '01a2e210-b2a2-7005-91df-11b183365b36', 'HEAD', NULL),
	('01a2e210-d379-7054-9b41-d71c88c11b19', '01a2e210-d35b-709e-bb2d-a3b345940ac7', '01a2e210-d2ca-70cd-b90b-eca3be6fda16', '01a2e210-b2a2-7005-91df-11b183365b36', 'HEAD', NULL),
	('01a2e210-d419-70b6-9dd4-178dc2fb60af', '01a2e210-d415-70d7-adee-fbdb7c021b59', '01a2e210-d412-7072-bf78-0fe65c0dadbe', '01a2e210-d407-7065-ae29-09d862459a8f', 'HEAD', NULL),
	('01a2e210-d419-70b7-9525-8da73741fcce', '01a2e210-d415-70d8-b09b-4dfc0035d270', '01a2e210-d412-7074-81a8-c20266939057', '01a2e210-d407-7065-ae29-09d862459a8f', 'HEAD', NULL),
	('01a2e210-d419-70b8-a378-dc66b0e835b2', '01a2e210-d415-70d9-957f-d18cafda3b51', '01a2e210-d412-7076-8295-5f5c5586974f', '01a2e210-d407-7065-ae29-09d862459a8f', 'HEAD', NULL),
	('01a2e210-d419-70b9-b7a1-5a0a839cb62f', '01a2e210-d415-70da-bbac-8309544e31c4', '01a2e210-d412-7078-af1f-4ba1a0bcea3a', '01a2e210-d407-7065-ae29-09d862459a8f', 'HEAD', NULL),
	('01a2e210-d419-70ba-92e9-7721fbf32bf9', '01a2e210-d415-70db-a17e-c420298600ec', '01a2e210-d412-707a-af78-193c7383320a', '01a2e210-d407-7065-ae29-09d862459a8f', 'HEAD', NULL),
	('01a2e210-d419-70bb-bcf7-4d72a809eb07', '01a2e210-d415-70dc-8e26-53a5d1dcfd8b', '01a2e210-d412-707c-8a01-0626c38d408b', '01a2e210-d407-7065-ae29-09d862459a8f', 'HEAD', NULL),
	('01a2e210-d419-70bc-bab1-7f5a8986ec96', '01a2e210-d415-70dd-8aaf-cd7e5dd81dfc', '01a2e210-d412-707e-a4eb-2b2082aeb09a', '01a2e210-d407-7065-ae29-09d862459a8f', 'HEAD', NULL),
	('01a2e210-d419-70bd-baae-af1359285f06', '01a2e210-d415-70de-9dfd-a79dae0fad3e', '01a2e210-d412-7080-80ea-c580d6b1d8fa', '01a2e210-d407-7065-ae29-09d862459a8f', 'HEAD', NULL),
	('01a2e210-d419-70be-92c8-6ceca05177d3', '01a2e210-d415-70df-89c7-95e62a2994cb', '01a2e210-d412-7082-9ab5-814942a355f3', '01a2e210-d407-7065-ae29-09d862459a8f', 'HEAD', NULL),
	('01a2e210-d419-70bf-b679-f88f80e36da4', '01a2e210-d415-70e0-9ecf-cef74b9e844e', '01a2e210-d412-7084-8f2f-19ff504284bf', '01a2e210-d407-7065-ae29-09d862459a8f', 'HEAD', NULL);


--
-- Data for Name: delegation; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.delegation VALUES
	('01a2e210-b2f5-708c-8c54-5195724e605c', '01a2e210-b2a2-7005-91df-11b183365b36', 'AT', NULL, 'MEMBER', '01a2e210-b2de-709d-9190-1337db10c35b', 'ACCEPTED', false, '{"ar": "النمسا", "en": "Austria", "es": "Austria", "fr": "Autriche"}', NULL, 1, NULL, NULL),
	('01a2e210-b2f5-708d-b57b-481c61e8dc2d', '01a2e210-b2a2-7005-91df-11b183365b36', 'BG', NULL, 'MEMBER', '01a2e210-b2de-709d-9190-1337db10c35b', 'ACCEPTED', false, '{"ar": "بلغاريا", "en": "Bulgaria", "es": "Bulgaria", "fr": "Bulgarie"}', NULL, 2, NULL, NULL),
	('01a2e210-b2f5-708f-9040-4b2bc6067c08', '01a2e210-b2a2-7005-91df-11b183365b36', 'CZ', NULL, 'MEMBER', '01a2e210-b2de-709d-9190-1337db10c35b', 'ACCEPTED', false, '{"ar": "تشيكيا", "en": "Czechia", "es": "Chequia", "fr": "Tchéquie"}', NULL, 4, NULL, NULL),
	('01a2e210-b2f5-7090-b4af-697031791f8b', '01a2e210-b2a2-7005-91df-11b183365b36', 'DE', NULL, 'MEMBER', '01a2e210-b2de-709d-9190-1337db10c35b', 'ACCEPTED', false, '{"ar": "ألمانيا", "en": "Germany", "es": "Alemania", "fr": "Allemagne"}', NULL, 5, NULL, NULL),
	('01a2e210-b2f5-7091-85d6-ad43c53c2bda', '01a2e210-b2a2-7005-91df-11b183365b36', 'HR', NULL, 'MEMBER', '01a2e210-b2de-709d-9190-1337db10c35b', 'ACCEPTED', false, '{"ar": "كرواتيا", "en": "Croatia", "es": "Croacia", "fr": "Croatie"}', NULL, 3, NULL, NULL),
	('01a2e210-b2f5-7092-a1c1-17de6ceaa40a', '01a2e210-b2a2-7005-91df-11b183365b36', 'HU', NULL, 'MEMBER', '01a2e210-b2de-709d-9190-1337db10c35b', 'ACCEPTED', false, '{"ar": "هنغاريا", "en": "Hungary", "es": "Hungría", "fr": "Hongrie"}', NULL, 6, NULL, NULL),
	('01a2e210-b2f5-7093-8162-8b6b612341e6', '01a2e210-b2a2-7005-91df-11b183365b36', 'RO', NULL, 'MEMBER', '01a2e210-b2de-709d-9190-1337db10c35b', 'ACCEPTED', false, '{"ar": "رومانيا", "en": "Romania", "es": "Rumania", "fr": "Roumanie"}', NULL, 7, NULL, NULL),
	('01a2e210-b2f5-708e-af97-644c0b09d4e8', '01a2e210-b2a2-7005-91df-11b183365b36', 'CH', NULL, 'MEMBER', '01a2e210-b2de-709d-9190-1337db10c35b', 'ACCEPTED', false, '{"ar": "سويسرا", "en": "Switzerland", "es": "Suiza", "fr": "Suisse"}', NULL, 11, NULL, NULL),
	('01a2e210-b2f5-7094-bd1a-bcb1205ee1f0', '01a2e210-b2a2-7005-91df-11b183365b36', 'SI', NULL, 'MEMBER', '01a2e210-b2de-709d-9190-1337db10c35b', 'ACCEPTED', false, '{"ar": "سلوفينيا", "en": "Slovenia", "es": "Eslovenia", "fr": "Slovénie"}', NULL, 10, NULL, NULL),
	('01a2e210-b2f5-7095-9833-39c78bfb3349', '01a2e210-b2a2-7005-91df-11b183365b36', 'SK', NULL, 'MEMBER', '01a2e210-b2de-709d-9190-1337db10c35b', 'ACCEPTED', false, '{"ar": "سلوفاكيا", "en": "Slovakia", "es": "Eslovaquia", "fr": "Slovaquie"}', NULL, 9, NULL, NULL),
	('01a2e210-c426-70ae-ba61-e6a1eb4c45ae', '01a2e210-b2a2-7005-91df-11b183365b36', 'RS', NULL, 'MEMBER', NULL, 'PENDING', false, '{"ar": "صربيا", "en": "Serbia", "es": "Serbia", "fr": "Serbie"}', NULL, 8, NULL, NULL),
	('01a2e210-d35b-709e-bb2d-a3b345940ac7', '01a2e210-b2a2-7005-91df-11b183365b36', 'UA', NULL, 'MEMBER', NULL, 'PENDING', false, '{"ar": "أوكرانيا", "en": "Ukraine", "es": "Ucrania", "fr": "Ukraine"}', NULL, 12, NULL, NULL),
	('01a2e210-d415-70d7-adee-fbdb7c021b59', '01a2e210-d407-7065-ae29-09d862459a8f', 'AT', NULL, 'MEMBER', '01a2e210-d411-704f-a9cb-655e6ccd81e9', 'ACCEPTED', false, '{"ar": "النمسا", "en": "Austria", "es": "Austria", "fr": "Autriche"}', NULL, 1, NULL, NULL),
	('01a2e210-d415-70d8-b09b-4dfc0035d270', '01a2e210-d407-7065-ae29-09d862459a8f', 'BG', NULL, 'MEMBER', '01a2e210-d411-704f-a9cb-655e6ccd81e9', 'ACCEPTED', false, '{"ar": "بلغاريا", "en": "Bulgaria", "es": "Bulgaria", "fr": "Bulgarie"}', NULL, 2, NULL, NULL),
	('01a2e210-d415-70d9-957f-d18cafda3b51', '01a2e210-d407-7065-ae29-09d862459a8f', 'CH', NULL, 'MEMBER', '01a2e210-d411-704f-a9cb-655e6ccd81e9', 'ACCEPTED', false, '{"ar": "سويسرا", "en": "Switzerland", "es": "Suiza", "fr": "Suisse"}', NULL, 10, NULL, NULL),
	('01a2e210-d415-70da-bbac-8309544e31c4', '01a2e210-d407-7065-ae29-09d862459a8f', 'CZ', NULL, 'MEMBER', '01a2e210-d411-704f-a9cb-655e6ccd81e9', 'ACCEPTED', false, '{"ar": "تشيكيا", "en": "Czechia", "es": "Chequia", "fr": "Tchéquie"}', NULL, 4, NULL, NULL),
	('01a2e210-d415-70db-a17e-c420298600ec', '01a2e210-d407-7065-ae29-09d862459a8f', 'DE', NULL, 'MEMBER', '01a2e210-d411-704f-a9cb-655e6ccd81e9', 'ACCEPTED', false, '{"ar": "ألمانيا", "en": "Germany", "es": "Alemania", "fr": "Allemagne"}', NULL, 5, NULL, NULL),
	('01a2e210-d415-70dc-8e26-53a5d1dcfd8b', '01a2e210-d407-7065-ae29-09d862459a8f', 'HR', NULL, 'MEMBER', '01a2e210-d411-704f-a9cb-655e6ccd81e9', 'ACCEPTED', false, '{"ar": "كرواتيا", "en": "Croatia", "es": "Croacia", "fr": "Croatie"}', NULL, 3, NULL, NULL),
	('01a2e210-d415-70dd-8aaf-cd7e5dd81dfc', '01a2e210-d407-7065-ae29-09d862459a8f', 'HU', NULL, 'MEMBER', '01a2e210-d411-704f-a9cb-655e6ccd81e9', 'ACCEPTED', false, '{"ar": "هنغاريا", "en": "Hungary", "es": "Hungría", "fr": "Hongrie"}', NULL, 6, NULL, NULL),
	('01a2e210-d415-70de-9dfd-a79dae0fad3e', '01a2e210-d407-7065-ae29-09d862459a8f', 'RO', NULL, 'MEMBER', '01a2e210-d411-704f-a9cb-655e6ccd81e9', 'ACCEPTED', false, '{"ar": "رومانيا", "en": "Romania", "es": "Rumania", "fr": "Roumanie"}', NULL, 7, NULL, NULL),
	('01a2e210-d415-70df-89c7-95e62a2994cb', '01a2e210-d407-7065-ae29-09d862459a8f', 'SI', NULL, 'MEMBER', '01a2e210-d411-704f-a9cb-655e6ccd81e9', 'ACCEPTED', false, '{"ar": "سلوفينيا", "en": "Slovenia", "es": "Eslovenia", "fr": "Slovénie"}', NULL, 9, NULL, NULL),
	('01a2e210-d415-70e0-9ecf-cef74b9e844e', '01a2e210-d407-7065-ae29-09d862459a8f', 'SK', NULL, 'MEMBER', '01a2e210-d411-704f-a9cb-655e6ccd81e9', 'ACCEPTED', false, '{"ar": "سلوفاكيا", "en": "Slovakia", "es": "Eslovaquia", "fr": "Slovaquie"}', NULL, 8, NULL, NULL);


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
	('01a2e210-c519-70dc-8c98-19b2ea198773', '01a2e210-c4c0-7039-b7ae-9ac755969a7f', 2, NULL, NULL, 'brakers', 'breakers', NULL, NULL);


--
-- Data for Name: emblem; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: failed_attempt; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.failed_attempt VALUES
	('monHtXKT9FDAKyhRumWP5DudpECjKT_lHe0NtCe3YlU', 2, 1799089139142);


--
-- Data for Name: former_venue; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.former_venue VALUES
	('01a2e210-d39a-70e4-ad3c-b365dd8b0a50', '01a2e210-b2a2-7005-91df-11b183365b36', 'Ljubljana', '2026-05-11', '2026-05-12', 'Europe/Ljubljana', '2027-01-04 18:58:03.290904+00');


--
-- Data for Name: hall_screen; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: idea; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.idea VALUES
	('01a2e210-bb45-7077-9eb8-6182f4a10f48', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', '01a2e210-bafe-7070-af3e-d7cfd43bd971', '01a2e210-b2f5-708c-8c54-5195724e605c', false, NULL, '01a2e210-bbf9-707c-a9b8-89dabc6981de', '2027-01-04 18:57:57.04549+00', NULL, NULL, NULL),
	('01a2e210-bc2a-703d-a378-57b061c63ceb', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', '01a2e210-bafe-7070-af3e-d7cfd43bd971', '01a2e210-b2f5-708d-b57b-481c61e8dc2d', false, NULL, '01a2e210-bcc6-70cd-b339-0d7e16644d7c', '2027-01-04 18:57:57.265361+00', NULL, NULL, NULL),
	('01a2e210-cf39-7027-b7fc-2b91489287d2', '01a2e210-ced5-7035-809f-bb1dee1eb07f', '01a2e210-cf10-7090-a394-b2667cf44cea', '01a2e210-b2f5-708c-8c54-5195724e605c', false, NULL, '01a2e210-cf55-700f-a0de-ff7fbe191cb5', '2027-01-04 18:58:02.160953+00', NULL, NULL, NULL),
	('01a2e210-cf75-7055-8b79-98571beb886f', '01a2e210-ced5-7035-809f-bb1dee1eb07f', '01a2e210-cf10-7090-a394-b2667cf44cea', '01a2e210-b2f5-708d-b57b-481c61e8dc2d', false, NULL, '01a2e210-cf8d-70d9-94bc-aa89dc49920d', '2027-01-04 18:58:02.215487+00', NULL, NULL, NULL);


--
-- Data for Name: idea_support; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.idea_support VALUES
	('01a2e210-bb45-7077-9eb8-6182f4a10f48', '01a2e210-b2f5-708e-af97-644c0b09d4e8'),
	('01a2e210-bc2a-703d-a378-57b061c63ceb', '01a2e210-b2f5-708e-af97-644c0b09d4e8');


--
-- Data for Name: idea_topic; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.idea_topic VALUES
	('01a2e210-bbf9-707c-a9b8-89dabc6981de', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', '01a2e210-bafe-7070-af3e-d7cfd43bd971', 'Low water', 'EN', '{}', false, NULL),
	('01a2e210-bcc6-70cd-b339-0d7e16644d7c', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', '01a2e210-bafe-7070-af3e-d7cfd43bd971', 'Old locks', 'EN', '{}', false, NULL),
	('01a2e210-cf55-700f-a0de-ff7fbe191cb5', '01a2e210-ced5-7035-809f-bb1dee1eb07f', '01a2e210-cf10-7090-a394-b2667cf44cea', 'Reservoirs', 'EN', '{}', false, NULL),
	('01a2e210-cf8d-70d9-94bc-aa89dc49920d', '01a2e210-ced5-7035-809f-bb1dee1eb07f', '01a2e210-cf10-7090-a394-b2667cf44cea', 'Dredging', 'EN', '{}', false, NULL);


--
-- Data for Name: idea_wording; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.idea_wording VALUES
	('01a2e210-bb45-7078-bad5-1f8302b0b84e', '01a2e210-bb45-7077-9eb8-6182f4a10f48', 1, 'CHALLENGE', 'Barges run half empty in August.', 'EN', '01a2e210-b2e7-7039-b18c-ce30a52fecf8', '2027-01-04 18:57:57.04549+00'),
	('01a2e210-bc2a-703e-883a-24c87b55d80a', '01a2e210-bc2a-703d-a378-57b061c63ceb', 1, 'CHALLENGE', 'Repairs close our locks for weeks.', 'EN', '01a2e210-b2e7-703b-9cc0-60ae29369082', '2027-01-04 18:57:57.265361+00'),
	('01a2e210-cf39-7028-ade3-1d11e6e94be1', '01a2e210-cf39-7027-b7fc-2b91489287d2', 1, 'CHALLENGE', 'Reservoirs cost too much.', 'EN', '01a2e210-b2e7-7039-b18c-ce30a52fecf8', '2027-01-04 18:58:02.160953+00'),
	('01a2e210-cf75-7056-8690-c180592021c4', '01a2e210-cf75-7055-8b79-98571beb886f', 1, 'CHALLENGE', 'Dredging cost too much.', 'EN', '01a2e210-b2e7-703b-9cc0-60ae29369082', '2027-01-04 18:58:02.215487+00');


--
-- Data for Name: intervention; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: join_admission; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.join_admission VALUES
	('01a2e210-c474-7071-be9c-abb4ea9e04c9', true, false, '{}'),
	('01a2e210-d379-7054-9b41-d71c88c11b19', true, false, '{}');


--
-- Data for Name: join_request; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.join_request VALUES
	('01a2e210-c398-70c8-b92a-c590392fc2fd', '01a2e210-b2a2-7005-91df-11b183365b36', '\x584826a60b3a8c9e9a33c93f3f5608822cdfe9c37f5e247e5d70f3bff0b825ea', '8682', 'MD', 'Head of MD', NULL, false, false, '2027-01-04 18:57:59.185931+00', '2027-01-04 20:57:59.185931+00', NULL, false),
	('01a2e210-c378-7043-a90d-a9583584d08c', '01a2e210-b2a2-7005-91df-11b183365b36', '\xad9e7e58634e8571f0adb49dec0e64210da8746d17bab2ffd71af66c7d368bae', '1274', 'RS', NULL, '01a2e210-c413-70a0-aa0c-2e2cae7e7c45', true, true, '2027-01-04 18:57:59.145145+00', '2027-01-04 19:07:59.28525+00', NULL, false);


--
-- Data for Name: joining; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.joining VALUES
	('01a2e210-b2a2-7005-91df-11b183365b36', 'BNDCQQ', 'HFLQGDKDGH', true, '2027-01-05 18:57:59.088379+00', true),
	('01a2e210-d3b5-7048-ba05-01f50cc2e23c', 'XBTVXQ', 'PFHVBHLNVT', true, '2027-01-05 18:58:03.316871+00', true);


--
-- Data for Name: key_directory; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.key_directory VALUES
	(1, '772e49df-4d4d-d053-5316-774d9fad3585', '2027-01-04 18:57:49.303436+00', '65d73edcdf5804712ee5b1967d409fcf', 'b95b14363ff6a654e8e8ef859d286d92');


--
-- Data for Name: late_translation; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.late_translation VALUES
	('01a2e210-b323-707e-a100-f260c222b616', 'FR', '[{"text": "Décide de s’installer à Ljubljana au printemps.", "original": "Decides to move its offices to Ljubljana next spring.", "paragraphId": "294e781b-4cbd-4476-9ddf-63cd52afe99f", "afterCorrigendum": 0}, {"text": "Siège du secrétariat", "original": "Seat of the secretariat", "paragraphId": null, "afterCorrigendum": 0}]', true, '01a2e210-b2e8-7089-bd71-035d374f3724', '2027-01-04 18:57:58.84209+00');


--
-- Data for Name: live_event; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.live_event VALUES
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b2a2-7005-91df-11b183365b36', 1, '2027-01-04 18:57:55.02714+00', 'CONFERENCE_LOADED', '{"isDemo": false, "people": 12, "roundTables": 1}', NULL, false, NULL, 678062874, 0, '01a2e210-9d0b-70cf-b8d6-0e1f9931845d', '{"content": [{"id": "01a2e210-b2a2-7005-91df-11b183365b36", "kind": "conference", "after": "23675fbb94ccd4a0defca1a21ee0ed44d75e2430128aa48409d7a33b5d29db1e", "before": null}, {"id": "01a2e210-b2f5-708c-8c54-5195724e605c", "kind": "delegation", "after": "1bb3fe3e2f0a64f170d73da4c844a2faff640ab5d0a6db9d92ebcc3422ed9807", "before": null}, {"id": "01a2e210-b2f5-708d-b57b-481c61e8dc2d", "kind": "delegation", "after": "90e0bec3ed0bfc1fe98da7a2011ae4f4aed85e623cedf6dac094bc57469486aa", "before": null}, {"id": "01a2e210-b2f5-7091-85d6-ad43c53c2bda", "kind": "delegation", "after": "27b3a3bf11853808d596833e72093ae27ff523c8a86aa6f18ede1c824404e65e", "before": null}, {"id": "01a2e210-b2f5-708f-9040-4b2bc6067c08", "kind": "delegation", "after": "8ac598b7aa4e22f4d7145e68a4723ddfddf94d45ead8499be047a555dc7c066c", "before": null}, {"id": "01a2e210-b2f5-7090-b4af-697031791f8b", "kind": "delegation", "after": "8a447618e0183bdb4a1c003780d7ed923929d511a4cd591579667f4c9743aa00", "before": null}, {"id": "01a2e210-b2f5-7092-a1c1-17de6ceaa40a", "kind": "delegation", "after": "c28b23af0598bc7ee6c2cb672a8dc0aca124ddea66f3b033173c867c6693ab51", "before": null}, {"id": "01a2e210-b2f5-7093-8162-8b6b612341e6", "kind": "delegation", "after": "844188537917b666a0d02d70ab2e851a40eb9843705550c93da354cc93c6ca63", "before": null}, {"id": "01a2e210-b2f5-7095-9833-39c78bfb3349", "kind": "delegation", "after": "846123c67685b85b71faaac17d2eb3b0c3bf89b05d2a1076770a433490b6891b", "before": null}, {"id": "01a2e210-b2f5-7094-bd1a-bcb1205ee1f0", "kind": "delegation", "after": "59a7e8fa9f8dd6f57e5f8afbc2e4e615e1bacbb53f3e8e376d08d4fd4140dd17", "before": null}, {"id": "01a2e210-b2f5-708e-af97-644c0b09d4e8", "kind": "delegation", "after": "cf43d98c162ef9f13521f5bf3a517a381ced155a22d44c4da630ba15f06808ed", "before": null}, {"id": "01a2e210-b2f5-708c-8c54-5195724e605c", "kind": "membership", "after": "5333d915fc2fb24b7e7d286ea53459f4185ac6c5447d27ea82dcfa54f198af8e", "before": null}, {"id": "01a2e210-b2f5-708d-b57b-481c61e8dc2d", "kind": "membership", "after": "8d364634bfa4c597b68a54d690d21f51b18dd406f89db0aaded45d372bde8adb", "before": null}, {"id": "01a2e210-b2f5-7091-85d6-ad43c53c2bda", "kind": "membership", "after": "b805e384640c38d57cf9c4d00e5073e65ae9bcf70b88554df3742d550476370b", "before": null}, {"id": "01a2e210-b2f5-708f-9040-4b2bc6067c08", "kind": "membership", "after": "1f3f769ac467ec300f9d7039988f2b2cac96963355bf9d6f94d6c36b27ddae9b", "before": null}, {"id": "01a2e210-b2f5-7090-b4af-697031791f8b", "kind": "membership", "after": "052af143de6314d65bf0685db994984834b05098856fea75a65d8e2ea9c0a040", "before": null}, {"id": "01a2e210-b2f5-7092-a1c1-17de6ceaa40a", "kind": "membership", "after": "96375c5d78e4b5929d62888bf168374b20ce602a7e3efbf532838b67a7d40caf", "before": null}, {"id": "01a2e210-b2f5-7093-8162-8b6b612341e6", "kind": "membership", "after": "827702621271a28c86505ae4765c63e002a865bf8e1689705dbbabb72927bb22", "before": null}, {"id": "01a2e210-b2f5-7095-9833-39c78bfb3349", "kind": "membership", "after": "64db1a3196b4a4adbd46a32597d1b9c0e97d81f96ccd43d01089603e4ca77469", "before": null}, {"id": "01a2e210-b2f5-7094-bd1a-bcb1205ee1f0", "kind": "membership", "after": "0d8e318cb39b569c5e3b62281e74503f8dd78588d0f8ad4245089f70d46ad17b", "before": null}, {"id": "01a2e210-b2f5-708e-af97-644c0b09d4e8", "kind": "membership", "after": "eb02b6b39c7c9d37186cacd6e574afdd6e83c87cb87a7953711fd23aee55f4cb", "before": null}, {"id": "01a2e210-b315-70a9-95b8-9afc88b8ef8d", "kind": "seats", "after": "ac9d6edff38dd013a6936455d7dd86aae91715fe2b161d330088032fa3a9ad41", "before": null}, {"id": "01a2e210-b322-7041-9b99-b34069ade0e1", "kind": "text", "after": "fef40dd672af440ce26a6de12841a5dc13a3d0ff913d3cc9130f3000d0e3bac2", "before": null}, {"id": "01a2e210-b323-707a-8aa6-e50fc1eab9bc", "kind": "text", "after": "3772c7f5240f98faa0da1e911f2c53ea8f1ebc14d20f7e46a02ee46e3f45d33d", "before": null}, {"id": "01a2e210-b323-707d-9c85-79fbea752e21", "kind": "text", "after": "b2dbea6fd793ce91b18910c04b57f8c51b323aaaf603e68a4aeb452407a0eba0", "before": null}, {"id": "01a2e210-b324-707e-b0bd-0db945761c60", "kind": "text", "after": "af8cb5b745cd28a87b6e8386436e87ee88e1b83d0ea0503b7745c77b5dd004ea", "before": null}, {"id": "01a2e210-b325-7096-a65e-35e402e4cdc4", "kind": "text", "after": "304aa6b3dd7569f79275c2dd0f7043594f17ccbd36283f5fa742df468e321ac3", "before": null}, {"id": "01a2e210-b322-7042-81bf-d4b11822cee0", "kind": "paragraphs", "after": "a487533461497fe560d451a28f5a15432c33b2107f914a20a2b6b58f5475a9f5", "before": null}, {"id": "01a2e210-b324-707f-985f-d6823bbb1af9", "kind": "paragraphs", "after": "aef7fae545f82f81d2a238270d2f482eeee1938d9b0dd4552af2d4a89ec21439", "before": null}, {"id": "01a2e210-b323-707e-a100-f260c222b616", "kind": "paragraphs", "after": "c711ee8fe8381a8769e22c2eb0905a755c2fa0e3e0d39f889f6dba35692ee50a", "before": null}, {"id": "01a2e210-b323-707b-935c-edd3b158dfee", "kind": "paragraphs", "after": "691853af1a40b34bb126341d47be89b6349aff218b629da2c5e5bdc0508061f2", "before": null}, {"id": "01a2e210-b325-7097-b6fb-a6d6a407aac6", "kind": "paragraphs", "after": "0aa5c286dcd8c5be02c25a7065984e1d71ae5d0e2dd7771f3484628200482232", "before": null}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b2a2-7005-91df-11b183365b36', 2, '2027-01-04 18:57:55.087197+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2e210-b2e7-7038-8c55-1a00556e683a"}', NULL, false, NULL, 1487523989, 678062874, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b2a2-7005-91df-11b183365b36', 3, '2027-01-04 18:57:55.087213+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2e210-b2e7-703a-be62-3ede925195ab"}', NULL, false, NULL, 337033447, 1487523989, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b2a2-7005-91df-11b183365b36', 4, '2027-01-04 18:57:55.087217+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2e210-b2e7-703c-b5d5-56af59089e2e"}', NULL, false, NULL, 2016747407, 337033447, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b2a2-7005-91df-11b183365b36', 5, '2027-01-04 18:57:55.08722+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2e210-b2e8-707a-8b66-b43e905041b9"}', NULL, false, NULL, 401745323, 2016747407, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b2a2-7005-91df-11b183365b36', 6, '2027-01-04 18:57:55.087223+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2e210-b2e8-707c-a2b8-5dafe683a433"}', NULL, false, NULL, 1947445984, 401745323, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b2a2-7005-91df-11b183365b36', 7, '2027-01-04 18:57:55.087225+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2e210-b2e8-707e-a449-54c4816500eb"}', NULL, false, NULL, 1743845655, 1947445984, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b2a2-7005-91df-11b183365b36', 8, '2027-01-04 18:57:55.087228+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2e210-b2e8-7080-9c72-022436d3bbc5"}', NULL, false, NULL, 1673100355, 1743845655, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b2a2-7005-91df-11b183365b36', 9, '2027-01-04 18:57:55.08723+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2e210-b2e8-7082-8d0d-371ff4cc10b3"}', NULL, false, NULL, 851458570, 1673100355, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b2a2-7005-91df-11b183365b36', 10, '2027-01-04 18:57:55.087233+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2e210-b2e8-7084-a929-bd615967c521"}', NULL, false, NULL, 683817318, 851458570, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b2a2-7005-91df-11b183365b36', 11, '2027-01-04 18:57:55.087241+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2e210-b2e8-7086-8dd8-ec346261a8bb"}', NULL, false, NULL, 976533771, 683817318, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b2a2-7005-91df-11b183365b36', 12, '2027-01-04 18:57:55.087243+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2e210-b2e8-708a-a419-df1e95a13057"}', NULL, false, NULL, 1231588665, 976533771, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 1, '2027-01-04 18:57:55.218915+00', 'ROUND_TABLE_OPENED', '{}', NULL, false, NULL, 2086820316, 0, '01a2e210-b2e8-708a-a419-df1e95a13057', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 2, '2027-01-04 18:57:55.240293+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 1, "required": 6}, "seatId": "01a2e210-b319-704e-b0fc-30c65c20be3b", "present": 1, "isPresent": true}', NULL, false, NULL, 1562966859, 2086820316, '01a2e210-b2e7-7038-8c55-1a00556e683a', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 3, '2027-01-04 18:57:55.267989+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 2, "required": 6}, "seatId": "01a2e210-b319-704f-bfd1-3d49c142cee2", "present": 2, "isPresent": true}', NULL, false, NULL, 508543371, 1562966859, '01a2e210-b2e7-703a-be62-3ede925195ab', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 4, '2027-01-04 18:57:55.290695+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 3, "required": 6}, "seatId": "01a2e210-b319-7050-b10b-3e42bcd00596", "present": 3, "isPresent": true}', NULL, false, NULL, 73111345, 508543371, '01a2e210-b2e7-703c-b5d5-56af59089e2e', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 5, '2027-01-04 18:57:55.31855+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 4, "required": 6}, "seatId": "01a2e210-b319-7051-9555-1e7df021ac19", "present": 4, "isPresent": true}', NULL, false, NULL, 2111250244, 73111345, '01a2e210-b2e8-707a-8b66-b43e905041b9', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 6, '2027-01-04 18:57:55.336391+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 5, "required": 6}, "seatId": "01a2e210-b319-7052-83e2-4a1a413c853f", "present": 5, "isPresent": true}', NULL, false, NULL, 1636177090, 2111250244, '01a2e210-b2e8-707c-a2b8-5dafe683a433', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 7, '2027-01-04 18:57:55.366467+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 6, "required": 6}, "seatId": "01a2e210-b319-7053-a08a-c62beda1d42c", "present": 6, "isPresent": true}', NULL, false, NULL, 1100500544, 1636177090, '01a2e210-b2e8-707e-a449-54c4816500eb', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 8, '2027-01-04 18:57:55.366483+00', 'QUORUM_REACHED', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 6, "required": 6}}', NULL, false, NULL, 1323931265, 1100500544, '01a2e210-b2e8-707e-a449-54c4816500eb', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 9, '2027-01-04 18:57:55.389037+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 7, "required": 6}, "seatId": "01a2e210-b319-7054-aced-fa71138e7aaf", "present": 7, "isPresent": true}', NULL, false, NULL, 1468879029, 1323931265, '01a2e210-b2e8-7080-9c72-022436d3bbc5', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 10, '2027-01-04 18:57:55.413287+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 8, "required": 6}, "seatId": "01a2e210-b319-7055-954a-e265094722f4", "present": 8, "isPresent": true}', NULL, false, NULL, 1034937666, 1468879029, '01a2e210-b2e8-7082-8d0d-371ff4cc10b3', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 11, '2027-01-04 18:57:55.425786+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 9, "required": 6}, "seatId": "01a2e210-b319-7056-9e4c-157cd4703304", "present": 9, "isPresent": true}', NULL, false, NULL, 1381745973, 1034937666, '01a2e210-b2e8-7084-a929-bd615967c521', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 12, '2027-01-04 18:57:55.436101+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 10, "required": 6}, "seatId": "01a2e210-b319-7057-928a-9800aebcbb53", "present": 10, "isPresent": true}', NULL, false, NULL, 1336087931, 1381745973, '01a2e210-b2e8-7086-8dd8-ec346261a8bb', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 13, '2027-01-04 18:57:55.47418+00', 'AGENDA_ITEM_TAKEN_UP', '{"previousId": null, "agendaItemId": "01a2e210-b31f-7067-a993-56a315d66723"}', NULL, false, NULL, 1160946066, 1336087931, '01a2e210-b2e8-708a-a419-df1e95a13057', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 14, '2027-01-04 18:57:55.496428+00', 'COMMENT_POSTED', '{"audience": "BODY", "commentId": "01a2e210-b524-7009-955a-a7e96316d769", "recommendationId": "01a2e210-b322-7041-9b99-b34069ade0e1"}', NULL, false, NULL, 353379695, 1160946066, '01a2e210-b2e7-7038-8c55-1a00556e683a', '{"comment": [{"id": "01a2e210-b524-7009-955a-a7e96316d769", "body": {"hash": "7c3e2566e1214adef0ab5d80cb7b72a7f7bb32fd08b0519d7ecfbbcc573eedcd", "salt": "ceb4ae381bb97d095528f509071826ae"}, "quote": null, "audience": "BODY", "author_id": "01a2e210-b2e7-7039-b18c-ce30a52fecf8", "parent_id": null, "posted_at": "2027-01-04T18:57:55.488488Z", "paragraph_id": null, "recommendation_id": "01a2e210-b322-7041-9b99-b34069ade0e1"}], "content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b6c1-7092-a7a9-10f2635418c4', 4, '2027-01-04 18:57:56.003206+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 3, "present": 10, "eligible": 10}, "ballotId": "01a2e210-b6c1-7092-a7a9-10f2635418c4", "delegationId": "01a2e210-b2f5-708e-af97-644c0b09d4e8"}', NULL, false, NULL, 700517863, 2024757452, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 15, '2027-01-04 18:57:55.553818+00', 'BALLOT_OPENED', '{"turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2e210-b53a-7049-98be-3a3bfe14681c"}', NULL, false, NULL, 2139988353, 353379695, '01a2e210-b2e8-708a-a419-df1e95a13057', '{"ballot": [{"id": "01a2e210-b53a-7049-98be-3a3bfe14681c", "mode": "RECORDED", "round": 1, "members": 10, "majority": "SIMPLE", "question": "Shall RIVERS/1/PL/R.1, “One scale for all gauges”, be adopted?", "opened_at": "2027-01-04T18:57:55.539757Z", "quorum_base": 10, "rule_set_id": "01a2e210-b2cd-7059-8154-92c120c3e925", "amendment_id": null, "opened_by_id": "01a2e210-b2e8-708b-a7e2-0031d48b84ed", "subject_hash": "1246b4ce07f190979e07ae5469724afa7b56018c6f70b7de5ded6ffcf989e370", "version_hash": "57a2e243d3c187f2b42ddd28d23a92ce44af616ff5c78643bc333e66e1c4b772", "majority_name": null, "supersedes_id": null, "round_table_id": "01a2e210-b315-70a9-95b8-9afc88b8ef8d", "version_number": 1, "present_at_open": 10, "previous_round_id": null, "recommendation_id": "01a2e210-b322-7041-9b99-b34069ade0e1"}], "content": [{"id": "01a2e210-b53a-7049-98be-3a3bfe14681c", "kind": "question", "after": "1d71c34dd21924dee48ec7520bed69ab57b69c2de055f489cf5890d36f6a05d2", "before": null}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b53a-7049-98be-3a3bfe14681c', 1, '2027-01-04 18:57:55.554399+00', 'BALLOT_OPENED', '{"turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2e210-b53a-7049-98be-3a3bfe14681c"}', NULL, false, NULL, 322620113, 0, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 16, '2027-01-04 18:57:55.585047+00', 'VOTE_CAST', '{"tally": {"for": 1, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 1, "present": 10, "eligible": 10}, "ballotId": "01a2e210-b53a-7049-98be-3a3bfe14681c", "delegationId": "01a2e210-b2f5-708c-8c54-5195724e605c"}', NULL, false, NULL, 2020755355, 2139988353, '01a2e210-b2e7-7038-8c55-1a00556e683a', '{"content": [], "vote_record": [{"at": "2027-01-04T18:57:55.581505Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2e210-b53a-7049-98be-3a3bfe14681c", "delegate_id": "01a2e210-b30a-7077-8845-2316b424f153", "delegation_id": "01a2e210-b2f5-708c-8c54-5195724e605c", "participation_id": "01a2e210-b2e7-7039-b18c-ce30a52fecf8"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b53a-7049-98be-3a3bfe14681c', 2, '2027-01-04 18:57:55.585061+00', 'VOTE_CAST', '{"tally": {"for": 1, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 1, "present": 10, "eligible": 10}, "ballotId": "01a2e210-b53a-7049-98be-3a3bfe14681c", "delegationId": "01a2e210-b2f5-708c-8c54-5195724e605c"}', NULL, false, NULL, 2020755355, 322620113, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 17, '2027-01-04 18:57:55.607906+00', 'VOTE_CAST', '{"tally": {"for": 2, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 2, "present": 10, "eligible": 10}, "ballotId": "01a2e210-b53a-7049-98be-3a3bfe14681c", "delegationId": "01a2e210-b2f5-708d-b57b-481c61e8dc2d"}', NULL, false, NULL, 652897458, 2020755355, '01a2e210-b2e7-703a-be62-3ede925195ab', '{"content": [], "vote_record": [{"at": "2027-01-04T18:57:55.607020Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2e210-b53a-7049-98be-3a3bfe14681c", "delegate_id": "01a2e210-b30a-7078-9caa-8837a3fd1480", "delegation_id": "01a2e210-b2f5-708d-b57b-481c61e8dc2d", "participation_id": "01a2e210-b2e7-703b-9cc0-60ae29369082"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b53a-7049-98be-3a3bfe14681c', 3, '2027-01-04 18:57:55.607918+00', 'VOTE_CAST', '{"tally": {"for": 2, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 2, "present": 10, "eligible": 10}, "ballotId": "01a2e210-b53a-7049-98be-3a3bfe14681c", "delegationId": "01a2e210-b2f5-708d-b57b-481c61e8dc2d"}', NULL, false, NULL, 652897458, 2020755355, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 18, '2027-01-04 18:57:55.626493+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 3, "present": 10, "eligible": 10}, "ballotId": "01a2e210-b53a-7049-98be-3a3bfe14681c", "delegationId": "01a2e210-b2f5-708e-af97-644c0b09d4e8"}', NULL, false, NULL, 1481536584, 652897458, '01a2e210-b2e7-703c-b5d5-56af59089e2e', '{"content": [], "vote_record": [{"at": "2027-01-04T18:57:55.625611Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2e210-b53a-7049-98be-3a3bfe14681c", "delegate_id": "01a2e210-b30a-7079-87a0-1a0e2d5637be", "delegation_id": "01a2e210-b2f5-708e-af97-644c0b09d4e8", "participation_id": "01a2e210-b2e8-7079-b06d-df5f7e5ffb61"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b53a-7049-98be-3a3bfe14681c', 4, '2027-01-04 18:57:55.626505+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 3, "present": 10, "eligible": 10}, "ballotId": "01a2e210-b53a-7049-98be-3a3bfe14681c", "delegationId": "01a2e210-b2f5-708e-af97-644c0b09d4e8"}', NULL, false, NULL, 1481536584, 652897458, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 19, '2027-01-04 18:57:55.699855+00', 'VOTE_CAST', '{"tally": {"for": 4, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 4, "present": 10, "eligible": 10}, "ballotId": "01a2e210-b53a-7049-98be-3a3bfe14681c", "delegationId": "01a2e210-b2f5-708f-9040-4b2bc6067c08"}', NULL, false, NULL, 1142289276, 1481536584, '01a2e210-b2e8-707a-8b66-b43e905041b9', '{"content": [], "vote_record": [{"at": "2027-01-04T18:57:55.692575Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2e210-b53a-7049-98be-3a3bfe14681c", "delegate_id": "01a2e210-b30a-707a-86cd-a4d3e1a6f93e", "delegation_id": "01a2e210-b2f5-708f-9040-4b2bc6067c08", "participation_id": "01a2e210-b2e8-707b-aad8-31c04cfd58d8"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b53a-7049-98be-3a3bfe14681c', 5, '2027-01-04 18:57:55.699899+00', 'VOTE_CAST', '{"tally": {"for": 4, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 4, "present": 10, "eligible": 10}, "ballotId": "01a2e210-b53a-7049-98be-3a3bfe14681c", "delegationId": "01a2e210-b2f5-708f-9040-4b2bc6067c08"}', NULL, false, NULL, 1142289276, 1481536584, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 20, '2027-01-04 18:57:55.719807+00', 'VOTE_CAST', '{"tally": {"for": 5, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 5, "present": 10, "eligible": 10}, "ballotId": "01a2e210-b53a-7049-98be-3a3bfe14681c", "delegationId": "01a2e210-b2f5-7090-b4af-697031791f8b"}', NULL, false, NULL, 1676388187, 1142289276, '01a2e210-b2e8-707c-a2b8-5dafe683a433', '{"content": [], "vote_record": [{"at": "2027-01-04T18:57:55.718836Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2e210-b53a-7049-98be-3a3bfe14681c", "delegate_id": "01a2e210-b30a-707b-8363-3adacb766832", "delegation_id": "01a2e210-b2f5-7090-b4af-697031791f8b", "participation_id": "01a2e210-b2e8-707d-b34a-a9b0bd8b2adf"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b53a-7049-98be-3a3bfe14681c', 6, '2027-01-04 18:57:55.719819+00', 'VOTE_CAST', '{"tally": {"for": 5, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 5, "present": 10, "eligible": 10}, "ballotId": "01a2e210-b53a-7049-98be-3a3bfe14681c", "delegationId": "01a2e210-b2f5-7090-b4af-697031791f8b"}', NULL, false, NULL, 1676388187, 1142289276, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 21, '2027-01-04 18:57:55.733228+00', 'VOTE_CAST', '{"tally": {"for": 6, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 6, "present": 10, "eligible": 10}, "ballotId": "01a2e210-b53a-7049-98be-3a3bfe14681c", "delegationId": "01a2e210-b2f5-7091-85d6-ad43c53c2bda"}', NULL, false, NULL, 825504203, 1676388187, '01a2e210-b2e8-707e-a449-54c4816500eb', '{"content": [], "vote_record": [{"at": "2027-01-04T18:57:55.731904Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2e210-b53a-7049-98be-3a3bfe14681c", "delegate_id": "01a2e210-b30a-707c-bc1a-5cd2e59cca54", "delegation_id": "01a2e210-b2f5-7091-85d6-ad43c53c2bda", "participation_id": "01a2e210-b2e8-707f-adb1-4781f4d1c087"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b53a-7049-98be-3a3bfe14681c', 7, '2027-01-04 18:57:55.73329+00', 'VOTE_CAST', '{"tally": {"for": 6, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 6, "present": 10, "eligible": 10}, "ballotId": "01a2e210-b53a-7049-98be-3a3bfe14681c", "delegationId": "01a2e210-b2f5-7091-85d6-ad43c53c2bda"}', NULL, false, NULL, 825504203, 1676388187, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 22, '2027-01-04 18:57:55.752594+00', 'VOTE_CAST', '{"tally": {"for": 7, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 7, "present": 10, "eligible": 10}, "ballotId": "01a2e210-b53a-7049-98be-3a3bfe14681c", "delegationId": "01a2e210-b2f5-7092-a1c1-17de6ceaa40a"}', NULL, false, NULL, 254230147, 825504203, '01a2e210-b2e8-7080-9c72-022436d3bbc5', '{"content": [], "vote_record": [{"at": "2027-01-04T18:57:55.751602Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2e210-b53a-7049-98be-3a3bfe14681c", "delegate_id": "01a2e210-b30a-707d-89b6-4dc5f774f290", "delegation_id": "01a2e210-b2f5-7092-a1c1-17de6ceaa40a", "participation_id": "01a2e210-b2e8-7081-9b74-6fbefa990ee1"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b53a-7049-98be-3a3bfe14681c', 8, '2027-01-04 18:57:55.752608+00', 'VOTE_CAST', '{"tally": {"for": 7, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 7, "present": 10, "eligible": 10}, "ballotId": "01a2e210-b53a-7049-98be-3a3bfe14681c", "delegationId": "01a2e210-b2f5-7092-a1c1-17de6ceaa40a"}', NULL, false, NULL, 254230147, 825504203, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 23, '2027-01-04 18:57:55.766017+00', 'VOTE_CAST', '{"tally": {"for": 8, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 8, "present": 10, "eligible": 10}, "ballotId": "01a2e210-b53a-7049-98be-3a3bfe14681c", "delegationId": "01a2e210-b2f5-7093-8162-8b6b612341e6"}', NULL, false, NULL, 664730694, 254230147, '01a2e210-b2e8-7082-8d0d-371ff4cc10b3', '{"content": [], "vote_record": [{"at": "2027-01-04T18:57:55.765137Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2e210-b53a-7049-98be-3a3bfe14681c", "delegate_id": "01a2e210-b30a-707e-9f02-6fe7549f37e7", "delegation_id": "01a2e210-b2f5-7093-8162-8b6b612341e6", "participation_id": "01a2e210-b2e8-7083-afef-523bbe2c5d0b"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b53a-7049-98be-3a3bfe14681c', 9, '2027-01-04 18:57:55.766028+00', 'VOTE_CAST', '{"tally": {"for": 8, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 8, "present": 10, "eligible": 10}, "ballotId": "01a2e210-b53a-7049-98be-3a3bfe14681c", "delegationId": "01a2e210-b2f5-7093-8162-8b6b612341e6"}', NULL, false, NULL, 664730694, 254230147, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 24, '2027-01-04 18:57:55.778997+00', 'VOTE_CAST', '{"tally": {"for": 8, "abstain": 0, "against": 1}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 9, "present": 10, "eligible": 10}, "ballotId": "01a2e210-b53a-7049-98be-3a3bfe14681c", "delegationId": "01a2e210-b2f5-7094-bd1a-bcb1205ee1f0"}', NULL, false, NULL, 869828420, 664730694, '01a2e210-b2e8-7084-a929-bd615967c521', '{"content": [], "vote_record": [{"at": "2027-01-04T18:57:55.778101Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2e210-b53a-7049-98be-3a3bfe14681c", "delegate_id": "01a2e210-b30a-707f-9b60-7f4e339560d8", "delegation_id": "01a2e210-b2f5-7094-bd1a-bcb1205ee1f0", "participation_id": "01a2e210-b2e8-7085-9cb3-6e1eae152dc0"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b53a-7049-98be-3a3bfe14681c', 10, '2027-01-04 18:57:55.77901+00', 'VOTE_CAST', '{"tally": {"for": 8, "abstain": 0, "against": 1}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 9, "present": 10, "eligible": 10}, "ballotId": "01a2e210-b53a-7049-98be-3a3bfe14681c", "delegationId": "01a2e210-b2f5-7094-bd1a-bcb1205ee1f0"}', NULL, false, NULL, 869828420, 664730694, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 25, '2027-01-04 18:57:55.792736+00', 'VOTE_CAST', '{"tally": {"for": 8, "abstain": 0, "against": 2}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2e210-b53a-7049-98be-3a3bfe14681c", "delegationId": "01a2e210-b2f5-7095-9833-39c78bfb3349"}', NULL, false, NULL, 594730512, 869828420, '01a2e210-b2e8-7086-8dd8-ec346261a8bb', '{"content": [], "vote_record": [{"at": "2027-01-04T18:57:55.791807Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2e210-b53a-7049-98be-3a3bfe14681c", "delegate_id": "01a2e210-b30a-7080-91c2-c9715c70fdcf", "delegation_id": "01a2e210-b2f5-7095-9833-39c78bfb3349", "participation_id": "01a2e210-b2e8-7087-8833-54bf9dfb3e15"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b53a-7049-98be-3a3bfe14681c', 11, '2027-01-04 18:57:55.792749+00', 'VOTE_CAST', '{"tally": {"for": 8, "abstain": 0, "against": 2}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2e210-b53a-7049-98be-3a3bfe14681c", "delegationId": "01a2e210-b2f5-7095-9833-39c78bfb3349"}', NULL, false, NULL, 594730512, 869828420, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 32, '2027-01-04 18:57:56.030374+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 1}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 4, "present": 10, "eligible": 10}, "ballotId": "01a2e210-b6c1-7092-a7a9-10f2635418c4", "delegationId": "01a2e210-b2f5-708f-9040-4b2bc6067c08"}', NULL, false, NULL, 1415312496, 700517863, '01a2e210-b2e8-707a-8b66-b43e905041b9', '{"content": [], "vote_record": [{"at": "2027-01-04T18:57:56.026143Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2e210-b6c1-7092-a7a9-10f2635418c4", "delegate_id": "01a2e210-b30a-707a-86cd-a4d3e1a6f93e", "delegation_id": "01a2e210-b2f5-708f-9040-4b2bc6067c08", "participation_id": "01a2e210-b2e8-707b-aad8-31c04cfd58d8"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b6c1-7092-a7a9-10f2635418c4', 5, '2027-01-04 18:57:56.030396+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 1}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 4, "present": 10, "eligible": 10}, "ballotId": "01a2e210-b6c1-7092-a7a9-10f2635418c4", "delegationId": "01a2e210-b2f5-708f-9040-4b2bc6067c08"}', NULL, false, NULL, 1415312496, 700517863, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 45, '2027-01-04 18:57:56.763079+00', 'DECISION_DECLARED', '{"ballotId": "01a2e210-b826-70b5-bf50-0f1a0ade8f54"}', NULL, false, NULL, 689792219, 478043612, '01a2e210-b2e8-708a-a419-df1e95a13057', '{"content": [{"id": "01a2e210-b826-70b5-bf50-0f1a0ade8f54", "kind": "result", "after": "2ad58a45c910839d6515a234d3c683efa6fbd80d084b729219eda37945149ae1", "before": "039647bfadecb3df17f9e5ddcd5f3a7e1c16dd92ada91adef1356ab238693369"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 26, '2027-01-04 18:57:55.854466+00', 'BALLOT_CLOSED', '{"tally": {"for": 8, "abstain": 0, "against": 2}, "outcome": "ADOPTED", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2e210-b53a-7049-98be-3a3bfe14681c"}', NULL, false, NULL, 975193302, 594730512, '01a2e210-b2e8-708a-a419-df1e95a13057', '{"content": [{"id": "01a2e210-b53a-7049-98be-3a3bfe14681c", "kind": "roll", "after": "cf75ed9e94453f2b20a573549c4a5eba2a27df447747fb8d320b808ac979b67d", "before": null}, {"id": "01a2e210-b53a-7049-98be-3a3bfe14681c", "kind": "result", "after": "a5d4c181adebee02e1ecf4e27b910b186fef91dfd6625909aad5eb7b9f96f505", "before": null}], "decision": [{"margin": 2, "papers": null, "quorum": 6, "members": 10, "outcome": "ADOPTED", "citation": "Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.", "eligible": 10, "majority": "SIMPLE", "ballot_id": "01a2e210-b53a-7049-98be-3a3bfe14681c", "roll_hash": "2a756bcec419822dd6e86c54e2e59d37f2e878cf7ca1a4772d4165f64899934c", "threshold": 6, "votes_for": 8, "decided_at": "2027-01-04T18:57:55.832970Z", "objections": 0, "proof_hash": "421cd87e56b920fab76dbd86b883e756a1a3e5fa878dfddc372a7cd999b495aa", "abstentions": 0, "explanation": "Adopted: 8 for, 2 against, 0 abstentions, 0 of 10 entitled did not vote. More than 1/2 of the votes for and against: 8 of 10, 6 needed. 10 of 10 delegations were present; the quorum is 6.", "quorum_base": 10, "votes_against": 2, "present_at_open": 10, "counting_version": 2, "present_at_close": 10}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b53a-7049-98be-3a3bfe14681c', 12, '2027-01-04 18:57:55.85453+00', 'BALLOT_CLOSED', '{"tally": {"for": 8, "abstain": 0, "against": 2}, "outcome": "ADOPTED", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2e210-b53a-7049-98be-3a3bfe14681c"}', NULL, false, NULL, 1420116180, 594730512, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 27, '2027-01-04 18:57:55.885132+00', 'DECISION_DECLARED', '{"ballotId": "01a2e210-b53a-7049-98be-3a3bfe14681c"}', NULL, false, NULL, 1176936467, 975193302, '01a2e210-b2e8-708a-a419-df1e95a13057', '{"content": [{"id": "01a2e210-b53a-7049-98be-3a3bfe14681c", "kind": "result", "after": "29745f1e500c457656912e250cdc9670fa8ec69a9c017f97ab54656a9fdfcd4f", "before": "a5d4c181adebee02e1ecf4e27b910b186fef91dfd6625909aad5eb7b9f96f505"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b53a-7049-98be-3a3bfe14681c', 13, '2027-01-04 18:57:55.885148+00', 'DECISION_DECLARED', '{"ballotId": "01a2e210-b53a-7049-98be-3a3bfe14681c"}', NULL, false, NULL, 1910455638, 1420116180, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 28, '2027-01-04 18:57:55.94439+00', 'BALLOT_OPENED', '{"turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2e210-b6c1-7092-a7a9-10f2635418c4"}', NULL, false, NULL, 1907102170, 1176936467, '01a2e210-b2e8-708a-a419-df1e95a13057', '{"ballot": [{"id": "01a2e210-b6c1-7092-a7a9-10f2635418c4", "mode": "RECORDED", "round": 1, "members": 10, "majority": "SIMPLE", "question": "Shall RIVERS/1/PL/R.2, “Fees at locks”, be adopted?", "opened_at": "2027-01-04T18:57:55.934046Z", "quorum_base": 10, "rule_set_id": "01a2e210-b2cd-7059-8154-92c120c3e925", "amendment_id": null, "opened_by_id": "01a2e210-b2e8-708b-a7e2-0031d48b84ed", "subject_hash": "45f43cfcc15a61152d84529764c918b3146de9c6a736e6bb62784c3d7643284d", "version_hash": "f1b22c5eac03a412033de2c4d11b789504d87b0287029fa69e388fba52cd1e31", "majority_name": null, "supersedes_id": null, "round_table_id": "01a2e210-b315-70a9-95b8-9afc88b8ef8d", "version_number": 1, "present_at_open": 10, "previous_round_id": null, "recommendation_id": "01a2e210-b323-707a-8aa6-e50fc1eab9bc"}], "content": [{"id": "01a2e210-b6c1-7092-a7a9-10f2635418c4", "kind": "question", "after": "f886b4bd7d0d6b217ed5574ac979651cac609bb2f5a4ea188466b1b79ded445f", "before": null}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b6c1-7092-a7a9-10f2635418c4', 1, '2027-01-04 18:57:55.944404+00', 'BALLOT_OPENED', '{"turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2e210-b6c1-7092-a7a9-10f2635418c4"}', NULL, false, NULL, 803694872, 0, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 29, '2027-01-04 18:57:55.960785+00', 'VOTE_CAST', '{"tally": {"for": 1, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 1, "present": 10, "eligible": 10}, "ballotId": "01a2e210-b6c1-7092-a7a9-10f2635418c4", "delegationId": "01a2e210-b2f5-708c-8c54-5195724e605c"}', NULL, false, NULL, 1726958980, 1907102170, '01a2e210-b2e7-7038-8c55-1a00556e683a', '{"content": [], "vote_record": [{"at": "2027-01-04T18:57:55.959910Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2e210-b6c1-7092-a7a9-10f2635418c4", "delegate_id": "01a2e210-b30a-7077-8845-2316b424f153", "delegation_id": "01a2e210-b2f5-708c-8c54-5195724e605c", "participation_id": "01a2e210-b2e7-7039-b18c-ce30a52fecf8"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b6c1-7092-a7a9-10f2635418c4', 2, '2027-01-04 18:57:55.960799+00', 'VOTE_CAST', '{"tally": {"for": 1, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 1, "present": 10, "eligible": 10}, "ballotId": "01a2e210-b6c1-7092-a7a9-10f2635418c4", "delegationId": "01a2e210-b2f5-708c-8c54-5195724e605c"}', NULL, false, NULL, 1726958980, 803694872, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 30, '2027-01-04 18:57:55.976812+00', 'VOTE_CAST', '{"tally": {"for": 2, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 2, "present": 10, "eligible": 10}, "ballotId": "01a2e210-b6c1-7092-a7a9-10f2635418c4", "delegationId": "01a2e210-b2f5-708d-b57b-481c61e8dc2d"}', NULL, false, NULL, 2024757452, 1726958980, '01a2e210-b2e7-703a-be62-3ede925195ab', '{"content": [], "vote_record": [{"at": "2027-01-04T18:57:55.975974Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2e210-b6c1-7092-a7a9-10f2635418c4", "delegate_id": "01a2e210-b30a-7078-9caa-8837a3fd1480", "delegation_id": "01a2e210-b2f5-708d-b57b-481c61e8dc2d", "participation_id": "01a2e210-b2e7-703b-9cc0-60ae29369082"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b6c1-7092-a7a9-10f2635418c4', 3, '2027-01-04 18:57:55.976823+00', 'VOTE_CAST', '{"tally": {"for": 2, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 2, "present": 10, "eligible": 10}, "ballotId": "01a2e210-b6c1-7092-a7a9-10f2635418c4", "delegationId": "01a2e210-b2f5-708d-b57b-481c61e8dc2d"}', NULL, false, NULL, 2024757452, 1726958980, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 31, '2027-01-04 18:57:56.00319+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 3, "present": 10, "eligible": 10}, "ballotId": "01a2e210-b6c1-7092-a7a9-10f2635418c4", "delegationId": "01a2e210-b2f5-708e-af97-644c0b09d4e8"}', NULL, false, NULL, 700517863, 2024757452, '01a2e210-b2e7-703c-b5d5-56af59089e2e', '{"content": [], "vote_record": [{"at": "2027-01-04T18:57:56.002237Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2e210-b6c1-7092-a7a9-10f2635418c4", "delegate_id": "01a2e210-b30a-7079-87a0-1a0e2d5637be", "delegation_id": "01a2e210-b2f5-708e-af97-644c0b09d4e8", "participation_id": "01a2e210-b2e8-7079-b06d-df5f7e5ffb61"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b826-70b5-bf50-0f1a0ade8f54', 5, '2027-01-04 18:57:56.763099+00', 'DECISION_DECLARED', '{"ballotId": "01a2e210-b826-70b5-bf50-0f1a0ade8f54"}', NULL, false, NULL, 1299286452, 106806732, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 53, '2027-01-04 18:58:03.29839+00', 'CONFERENCE_CHANGED', '{"conferenceId": "01a2e210-b2a2-7005-91df-11b183365b36"}', NULL, false, NULL, 1856417145, 956048707, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 33, '2027-01-04 18:57:56.046442+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 2}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 5, "present": 10, "eligible": 10}, "ballotId": "01a2e210-b6c1-7092-a7a9-10f2635418c4", "delegationId": "01a2e210-b2f5-7090-b4af-697031791f8b"}', NULL, false, NULL, 83261318, 1415312496, '01a2e210-b2e8-707c-a2b8-5dafe683a433', '{"content": [], "vote_record": [{"at": "2027-01-04T18:57:56.045349Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2e210-b6c1-7092-a7a9-10f2635418c4", "delegate_id": "01a2e210-b30a-707b-8363-3adacb766832", "delegation_id": "01a2e210-b2f5-7090-b4af-697031791f8b", "participation_id": "01a2e210-b2e8-707d-b34a-a9b0bd8b2adf"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b6c1-7092-a7a9-10f2635418c4', 6, '2027-01-04 18:57:56.046505+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 2}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 5, "present": 10, "eligible": 10}, "ballotId": "01a2e210-b6c1-7092-a7a9-10f2635418c4", "delegationId": "01a2e210-b2f5-7090-b4af-697031791f8b"}', NULL, false, NULL, 83261318, 1415312496, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 34, '2027-01-04 18:57:56.062891+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 3}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 6, "present": 10, "eligible": 10}, "ballotId": "01a2e210-b6c1-7092-a7a9-10f2635418c4", "delegationId": "01a2e210-b2f5-7091-85d6-ad43c53c2bda"}', NULL, false, NULL, 1487681439, 83261318, '01a2e210-b2e8-707e-a449-54c4816500eb', '{"content": [], "vote_record": [{"at": "2027-01-04T18:57:56.061867Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2e210-b6c1-7092-a7a9-10f2635418c4", "delegate_id": "01a2e210-b30a-707c-bc1a-5cd2e59cca54", "delegation_id": "01a2e210-b2f5-7091-85d6-ad43c53c2bda", "participation_id": "01a2e210-b2e8-707f-adb1-4781f4d1c087"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b6c1-7092-a7a9-10f2635418c4', 7, '2027-01-04 18:57:56.062907+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 3}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 6, "present": 10, "eligible": 10}, "ballotId": "01a2e210-b6c1-7092-a7a9-10f2635418c4", "delegationId": "01a2e210-b2f5-7091-85d6-ad43c53c2bda"}', NULL, false, NULL, 1487681439, 83261318, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 35, '2027-01-04 18:57:56.076231+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 4}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 7, "present": 10, "eligible": 10}, "ballotId": "01a2e210-b6c1-7092-a7a9-10f2635418c4", "delegationId": "01a2e210-b2f5-7092-a1c1-17de6ceaa40a"}', NULL, false, NULL, 650328136, 1487681439, '01a2e210-b2e8-7080-9c72-022436d3bbc5', '{"content": [], "vote_record": [{"at": "2027-01-04T18:57:56.075247Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2e210-b6c1-7092-a7a9-10f2635418c4", "delegate_id": "01a2e210-b30a-707d-89b6-4dc5f774f290", "delegation_id": "01a2e210-b2f5-7092-a1c1-17de6ceaa40a", "participation_id": "01a2e210-b2e8-7081-9b74-6fbefa990ee1"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b6c1-7092-a7a9-10f2635418c4', 8, '2027-01-04 18:57:56.076247+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 4}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 7, "present": 10, "eligible": 10}, "ballotId": "01a2e210-b6c1-7092-a7a9-10f2635418c4", "delegationId": "01a2e210-b2f5-7092-a1c1-17de6ceaa40a"}', NULL, false, NULL, 650328136, 1487681439, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 36, '2027-01-04 18:57:56.09826+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 5}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 8, "present": 10, "eligible": 10}, "ballotId": "01a2e210-b6c1-7092-a7a9-10f2635418c4", "delegationId": "01a2e210-b2f5-7093-8162-8b6b612341e6"}', NULL, false, NULL, 1245285442, 650328136, '01a2e210-b2e8-7082-8d0d-371ff4cc10b3', '{"content": [], "vote_record": [{"at": "2027-01-04T18:57:56.097349Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2e210-b6c1-7092-a7a9-10f2635418c4", "delegate_id": "01a2e210-b30a-707e-9f02-6fe7549f37e7", "delegation_id": "01a2e210-b2f5-7093-8162-8b6b612341e6", "participation_id": "01a2e210-b2e8-7083-afef-523bbe2c5d0b"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b6c1-7092-a7a9-10f2635418c4', 9, '2027-01-04 18:57:56.098272+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 5}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 8, "present": 10, "eligible": 10}, "ballotId": "01a2e210-b6c1-7092-a7a9-10f2635418c4", "delegationId": "01a2e210-b2f5-7093-8162-8b6b612341e6"}', NULL, false, NULL, 1245285442, 650328136, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 37, '2027-01-04 18:57:56.161829+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 6}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 9, "present": 10, "eligible": 10}, "ballotId": "01a2e210-b6c1-7092-a7a9-10f2635418c4", "delegationId": "01a2e210-b2f5-7094-bd1a-bcb1205ee1f0"}', NULL, false, NULL, 2088669711, 1245285442, '01a2e210-b2e8-7084-a929-bd615967c521', '{"content": [], "vote_record": [{"at": "2027-01-04T18:57:56.157573Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2e210-b6c1-7092-a7a9-10f2635418c4", "delegate_id": "01a2e210-b30a-707f-9b60-7f4e339560d8", "delegation_id": "01a2e210-b2f5-7094-bd1a-bcb1205ee1f0", "participation_id": "01a2e210-b2e8-7085-9cb3-6e1eae152dc0"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b6c1-7092-a7a9-10f2635418c4', 10, '2027-01-04 18:57:56.161867+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 6}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 9, "present": 10, "eligible": 10}, "ballotId": "01a2e210-b6c1-7092-a7a9-10f2635418c4", "delegationId": "01a2e210-b2f5-7094-bd1a-bcb1205ee1f0"}', NULL, false, NULL, 2088669711, 1245285442, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 38, '2027-01-04 18:57:56.185648+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 7}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2e210-b6c1-7092-a7a9-10f2635418c4", "delegationId": "01a2e210-b2f5-7095-9833-39c78bfb3349"}', NULL, false, NULL, 662550508, 2088669711, '01a2e210-b2e8-7086-8dd8-ec346261a8bb', '{"content": [], "vote_record": [{"at": "2027-01-04T18:57:56.184539Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2e210-b6c1-7092-a7a9-10f2635418c4", "delegate_id": "01a2e210-b30a-7080-91c2-c9715c70fdcf", "delegation_id": "01a2e210-b2f5-7095-9833-39c78bfb3349", "participation_id": "01a2e210-b2e8-7087-8833-54bf9dfb3e15"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b6c1-7092-a7a9-10f2635418c4', 11, '2027-01-04 18:57:56.185665+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 7}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2e210-b6c1-7092-a7a9-10f2635418c4", "delegationId": "01a2e210-b2f5-7095-9833-39c78bfb3349"}', NULL, false, NULL, 662550508, 2088669711, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 90, '2027-01-04 18:57:58.721742+00', 'CONFERENCE_CHANGED', '{"conferenceId": "01a2e210-b2a2-7005-91df-11b183365b36"}', NULL, false, NULL, 1764749070, 1067492246, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 39, '2027-01-04 18:57:56.223453+00', 'BALLOT_CLOSED', '{"tally": {"for": 3, "abstain": 0, "against": 7}, "outcome": "NOT_ADOPTED", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2e210-b6c1-7092-a7a9-10f2635418c4"}', NULL, false, NULL, 1505908253, 662550508, '01a2e210-b2e8-708a-a419-df1e95a13057', '{"content": [{"id": "01a2e210-b6c1-7092-a7a9-10f2635418c4", "kind": "roll", "after": "a96134488dadd06d1ff8019756f000f02b5b59a648127f5517bb6e1f8754fa21", "before": null}, {"id": "01a2e210-b6c1-7092-a7a9-10f2635418c4", "kind": "result", "after": "d735167435d97f0a882659f3b9c5c9c4bf34077135ef7584081e55ddb5b05c92", "before": null}], "decision": [{"margin": -3, "papers": null, "quorum": 6, "members": 10, "outcome": "NOT_ADOPTED", "citation": "Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.", "eligible": 10, "majority": "SIMPLE", "ballot_id": "01a2e210-b6c1-7092-a7a9-10f2635418c4", "roll_hash": "602c042282984eb825fc0b29722edf2c64fb3aba0eda16aa8010005656afe886", "threshold": 6, "votes_for": 3, "decided_at": "2027-01-04T18:57:56.213737Z", "objections": 0, "proof_hash": "115706987313959ceefc3149e0ee6aa47de3c1522bbff7ce1302649bac4fc928", "abstentions": 0, "explanation": "Not adopted: 3 for, 7 against, 0 abstentions, 0 of 10 entitled did not vote. More than 1/2 of the votes for and against: 3 of 10, 6 needed. 10 of 10 delegations were present; the quorum is 6.", "quorum_base": 10, "votes_against": 7, "present_at_open": 10, "counting_version": 2, "present_at_close": 10}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b6c1-7092-a7a9-10f2635418c4', 12, '2027-01-04 18:57:56.22353+00', 'BALLOT_CLOSED', '{"tally": {"for": 3, "abstain": 0, "against": 7}, "outcome": "NOT_ADOPTED", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2e210-b6c1-7092-a7a9-10f2635418c4"}', NULL, false, NULL, 973656036, 662550508, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 40, '2027-01-04 18:57:56.24619+00', 'DECISION_DECLARED', '{"ballotId": "01a2e210-b6c1-7092-a7a9-10f2635418c4"}', NULL, false, NULL, 2133404166, 1505908253, '01a2e210-b2e8-708a-a419-df1e95a13057', '{"content": [{"id": "01a2e210-b6c1-7092-a7a9-10f2635418c4", "kind": "result", "after": "841f38b2a6695edf580d037f37859ad6bb2f5e12696d7787692e7ce53fa0ae4d", "before": "d735167435d97f0a882659f3b9c5c9c4bf34077135ef7584081e55ddb5b05c92"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b6c1-7092-a7a9-10f2635418c4', 13, '2027-01-04 18:57:56.246209+00', 'DECISION_DECLARED', '{"ballotId": "01a2e210-b6c1-7092-a7a9-10f2635418c4"}', NULL, false, NULL, 1011035491, 973656036, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 41, '2027-01-04 18:57:56.324694+00', 'BALLOT_OPENED', '{"turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2e210-b826-70b5-bf50-0f1a0ade8f54"}', NULL, false, NULL, 815526477, 2133404166, '01a2e210-b2e8-708a-a419-df1e95a13057', '{"ballot": [{"id": "01a2e210-b826-70b5-bf50-0f1a0ade8f54", "mode": "SECRET", "round": 1, "members": 10, "majority": "SIMPLE", "question": "Shall RIVERS/1/PL/R.3, “Seat of the secretariat”, be adopted?", "opened_at": "2027-01-04T18:57:56.290189Z", "quorum_base": 10, "rule_set_id": "01a2e210-b2cd-7059-8154-92c120c3e925", "amendment_id": null, "opened_by_id": "01a2e210-b2e8-708b-a7e2-0031d48b84ed", "subject_hash": "b11708052fa973049002070023783f58631a82e57d26dfacb8992d1ecca38bb7", "version_hash": "2e319350af311e956f75d97e410d11c4a52f996d9e1e725ee6c856b370c3e602", "majority_name": null, "supersedes_id": null, "round_table_id": "01a2e210-b315-70a9-95b8-9afc88b8ef8d", "version_number": 1, "present_at_open": 10, "previous_round_id": null, "recommendation_id": "01a2e210-b323-707d-9c85-79fbea752e21"}], "content": [{"id": "01a2e210-b826-70b5-bf50-0f1a0ade8f54", "kind": "question", "after": "767a75ba91a1382e5267a58d6ccd0f719082a47a7ba7ed347cea3a580f308940", "before": null}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b826-70b5-bf50-0f1a0ade8f54', 1, '2027-01-04 18:57:56.324722+00', 'BALLOT_OPENED', '{"turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2e210-b826-70b5-bf50-0f1a0ade8f54"}', NULL, false, NULL, 1786263279, 0, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 42, '2027-01-04 18:57:56.45138+00', 'TURNOUT_CHANGED', '{"turnout": {"voted": 5, "present": 10, "eligible": 10}, "ballotId": "01a2e210-b826-70b5-bf50-0f1a0ade8f54"}', NULL, false, NULL, 836313282, 815526477, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b826-70b5-bf50-0f1a0ade8f54', 2, '2027-01-04 18:57:56.451394+00', 'TURNOUT_CHANGED', '{"turnout": {"voted": 5, "present": 10, "eligible": 10}, "ballotId": "01a2e210-b826-70b5-bf50-0f1a0ade8f54"}', NULL, false, NULL, 836313282, 1786263279, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 43, '2027-01-04 18:57:56.603438+00', 'TURNOUT_CHANGED', '{"turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2e210-b826-70b5-bf50-0f1a0ade8f54"}', NULL, false, NULL, 2082709219, 836313282, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b826-70b5-bf50-0f1a0ade8f54', 3, '2027-01-04 18:57:56.603455+00', 'TURNOUT_CHANGED', '{"turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2e210-b826-70b5-bf50-0f1a0ade8f54"}', NULL, false, NULL, 2082709219, 836313282, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 44, '2027-01-04 18:57:56.701384+00', 'BALLOT_CLOSED', '{"tally": {"for": 7, "abstain": 0, "against": 3}, "outcome": "ADOPTED", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2e210-b826-70b5-bf50-0f1a0ade8f54", "papersHash": "3fe7893355e7cb57b54ebe687f20d7e65475255983d8bca014989ed9a6c22419"}', NULL, false, NULL, 478043612, 2082709219, '01a2e210-b2e8-708a-a419-df1e95a13057', '{"content": [{"id": "01a2e210-b826-70b5-bf50-0f1a0ade8f54", "kind": "roll", "after": "915bfb8599e56a4ae74734e849fa55f41c2b3068cd3d86a4e6d0dde14083357d", "before": null}, {"id": "01a2e210-b826-70b5-bf50-0f1a0ade8f54", "kind": "result", "after": "039647bfadecb3df17f9e5ddcd5f3a7e1c16dd92ada91adef1356ab238693369", "before": null}], "decision": [{"margin": 1, "papers": 10, "quorum": 6, "members": 10, "outcome": "ADOPTED", "citation": "Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.", "eligible": 10, "majority": "SIMPLE", "ballot_id": "01a2e210-b826-70b5-bf50-0f1a0ade8f54", "roll_hash": "d86f4d827842055087b48035356ad5c3d0ecfb4e0bce48fb63b034bd58fc1736", "threshold": 6, "votes_for": 7, "decided_at": "2027-01-04T18:57:56.695828Z", "objections": 0, "proof_hash": "89b3c686eb68681313bb4005c7ab4618afe2fc036ddbd9fe65cd43703a21446a", "abstentions": 0, "explanation": "Adopted: 7 for, 3 against, 0 abstentions, 0 of 10 entitled did not vote. More than 1/2 of the votes for and against: 7 of 10, 6 needed. 10 of 10 delegations were present; the quorum is 6.", "quorum_base": 10, "votes_against": 3, "present_at_open": 10, "counting_version": 2, "present_at_close": 10}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b826-70b5-bf50-0f1a0ade8f54', 4, '2027-01-04 18:57:56.7014+00', 'BALLOT_CLOSED', '{"tally": {"for": 7, "abstain": 0, "against": 3}, "outcome": "ADOPTED", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2e210-b826-70b5-bf50-0f1a0ade8f54", "papersHash": "3fe7893355e7cb57b54ebe687f20d7e65475255983d8bca014989ed9a6c22419"}', NULL, false, NULL, 106806732, 2082709219, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 115, '2027-01-04 18:58:01.306417+00', 'TRANSLATIONS_CHANGED', '{"audience": "BODY", "subjectIds": ["01a2e210-c759-7035-9d1d-3b1f51a280a8"], "recommendationId": "01a2e210-c4c0-7039-b7ae-9ac755969a7f"}', NULL, false, NULL, 1575987623, 152962134, NULL, '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 46, '2027-01-04 18:57:56.917577+00', 'AMENDMENT_PROPOSED', '{"amendmentId": "01a2e210-ba6e-70c7-a15f-571d81f322e9", "recommendationId": "01a2e210-b324-707e-b0bd-0db945761c60"}', NULL, false, NULL, 433070093, 689792219, '01a2e210-b2e7-703a-be62-3ede925195ab', '{"content": [{"id": "01a2e210-ba6e-70c7-a15f-571d81f322e9", "kind": "amendment", "after": "4ce1cd2cb9f859f9def4d8126ccdfcf1f5574261f1a2a639be9f21c03268ee5c", "before": null}], "amendment": [{"id": "01a2e210-ba6e-70c7-a15f-571d81f322e9", "kind": "REPLACE", "number": 1, "parent_id": null, "text_hash": "346013b11f071f566429b8317d6d35792df08d96ec0b32cddc3b7e3d42b24935", "proposed_at": "2027-01-04T18:57:56.825486Z", "paragraph_id": "369390f1-5ec2-41cc-b054-b98166d5be06", "proposed_by_id": "01a2e210-b2f5-708d-b57b-481c61e8dc2d", "round_table_id": "01a2e210-b315-70a9-95b8-9afc88b8ef8d", "submitted_by_id": "01a2e210-b2e7-703b-9cc0-60ae29369082", "recommendation_id": "01a2e210-b324-707e-b0bd-0db945761c60"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 47, '2027-01-04 18:57:57.006518+00', 'BREAKOUT_OPENED', '{"locale": "EN", "question": "What hinders shipping most?", "breakoutId": "01a2e210-bafe-7070-af3e-d7cfd43bd971", "hidesNames": false, "agendaItemId": "01a2e210-b31f-7067-a993-56a315d66723"}', NULL, false, NULL, 33295533, 433070093, '01a2e210-b2e8-708a-a419-df1e95a13057', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 48, '2027-01-04 18:57:57.076149+00', 'IDEA_POSTED', '{"ideaId": "01a2e210-bb45-7077-9eb8-6182f4a10f48", "breakoutId": "01a2e210-bafe-7070-af3e-d7cfd43bd971", "agendaItemId": "01a2e210-b31f-7067-a993-56a315d66723"}', NULL, false, NULL, 926840872, 33295533, '01a2e210-b2e7-7038-8c55-1a00556e683a', '{"idea": [{"id": "01a2e210-bb45-7077-9eb8-6182f4a10f48", "posted_at": "2027-01-04T18:57:57.045490Z", "breakout_id": "01a2e210-bafe-7070-af3e-d7cfd43bd971", "delegation_id": "01a2e210-b2f5-708c-8c54-5195724e605c", "is_entered_by_staff": false}], "content": [], "idea_wording": [{"id": "01a2e210-bb45-7078-bad5-1f8302b0b84e", "body": {"hash": "6302a471a549a1f8ed4006edbdc7d6de090fd5af4f5ce2727b450a3095a91960", "salt": "7545ba4fd4ef025338a56af078d5d8b3"}, "kind": "CHALLENGE", "locale": "EN", "number": 1, "idea_id": "01a2e210-bb45-7077-9eb8-6182f4a10f48", "author_id": "01a2e210-b2e7-7039-b18c-ce30a52fecf8", "written_at": "2027-01-04T18:57:57.045490Z"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 49, '2027-01-04 18:57:57.207954+00', 'IDEA_SUPPORT_CHANGED', '{"changes": [{"ideaId": "01a2e210-bb45-7077-9eb8-6182f4a10f48", "isSupported": true, "delegationId": "01a2e210-b2f5-708e-af97-644c0b09d4e8"}], "breakoutId": "01a2e210-bafe-7070-af3e-d7cfd43bd971", "agendaItemId": "01a2e210-b31f-7067-a993-56a315d66723"}', NULL, false, NULL, 490569427, 926840872, NULL, '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 50, '2027-01-04 18:57:57.252369+00', 'IDEA_TOPIC_CREATED', '{"title": "Low water", "locale": "EN", "ideaIds": ["01a2e210-bb45-7077-9eb8-6182f4a10f48"], "topicId": "01a2e210-bbf9-707c-a9b8-89dabc6981de", "breakoutId": "01a2e210-bafe-7070-af3e-d7cfd43bd971", "agendaItemId": "01a2e210-b31f-7067-a993-56a315d66723"}', NULL, false, NULL, 266559019, 490569427, '01a2e210-b2e8-708a-a419-df1e95a13057', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 51, '2027-01-04 18:57:57.294466+00', 'IDEA_POSTED', '{"ideaId": "01a2e210-bc2a-703d-a378-57b061c63ceb", "breakoutId": "01a2e210-bafe-7070-af3e-d7cfd43bd971", "agendaItemId": "01a2e210-b31f-7067-a993-56a315d66723"}', NULL, false, NULL, 1124145206, 266559019, '01a2e210-b2e7-703a-be62-3ede925195ab', '{"idea": [{"id": "01a2e210-bc2a-703d-a378-57b061c63ceb", "posted_at": "2027-01-04T18:57:57.265361Z", "breakout_id": "01a2e210-bafe-7070-af3e-d7cfd43bd971", "delegation_id": "01a2e210-b2f5-708d-b57b-481c61e8dc2d", "is_entered_by_staff": false}], "content": [], "idea_wording": [{"id": "01a2e210-bc2a-703e-883a-24c87b55d80a", "body": {"hash": "ef4a6c9dfd47c975fc2e75eb3ad6169c1f19ea77f70697e08e0e1b6af40c475b", "salt": "6439b829251064ed80162c2993fbf2b6"}, "kind": "CHALLENGE", "locale": "EN", "number": 1, "idea_id": "01a2e210-bc2a-703d-a378-57b061c63ceb", "author_id": "01a2e210-b2e7-703b-9cc0-60ae29369082", "written_at": "2027-01-04T18:57:57.265361Z"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 52, '2027-01-04 18:57:57.434328+00', 'IDEA_SUPPORT_CHANGED', '{"changes": [{"ideaId": "01a2e210-bc2a-703d-a378-57b061c63ceb", "isSupported": true, "delegationId": "01a2e210-b2f5-708e-af97-644c0b09d4e8"}], "breakoutId": "01a2e210-bafe-7070-af3e-d7cfd43bd971", "agendaItemId": "01a2e210-b31f-7067-a993-56a315d66723"}', NULL, false, NULL, 1607714669, 1124145206, NULL, '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 53, '2027-01-04 18:57:57.455548+00', 'IDEA_TOPIC_CREATED', '{"title": "Old locks", "locale": "EN", "ideaIds": ["01a2e210-bc2a-703d-a378-57b061c63ceb"], "topicId": "01a2e210-bcc6-70cd-b339-0d7e16644d7c", "breakoutId": "01a2e210-bafe-7070-af3e-d7cfd43bd971", "agendaItemId": "01a2e210-b31f-7067-a993-56a315d66723"}', NULL, false, NULL, 99970931, 1607714669, '01a2e210-b2e8-708a-a419-df1e95a13057', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 54, '2027-01-04 18:57:57.491301+00', 'RANKING_OPENED', '{"rankingId": "01a2e210-bcea-70af-ba48-685bc79c389c", "breakoutId": "01a2e210-bafe-7070-af3e-d7cfd43bd971", "agendaItemId": "01a2e210-b31f-7067-a993-56a315d66723", "priorityCount": 1}', NULL, false, NULL, 1135857258, 99970931, '01a2e210-b2e8-708a-a419-df1e95a13057', '{"content": []}');
INSERT INTO public.live_event VALUES
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 55, '2027-01-04 18:57:57.533839+00', 'RANKING_ANSWERED', '{"topicIds": ["01a2e210-bbf9-707c-a9b8-89dabc6981de"], "rankingId": "01a2e210-bcea-70af-ba48-685bc79c389c", "breakoutId": "01a2e210-bafe-7070-af3e-d7cfd43bd971", "agendaItemId": "01a2e210-b31f-7067-a993-56a315d66723", "delegationId": "01a2e210-b2f5-708c-8c54-5195724e605c"}', NULL, false, NULL, 1524410879, 1135857258, '01a2e210-b2e7-7038-8c55-1a00556e683a', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 56, '2027-01-04 18:57:57.579849+00', 'RANKING_ANSWERED', '{"topicIds": ["01a2e210-bbf9-707c-a9b8-89dabc6981de"], "rankingId": "01a2e210-bcea-70af-ba48-685bc79c389c", "breakoutId": "01a2e210-bafe-7070-af3e-d7cfd43bd971", "agendaItemId": "01a2e210-b31f-7067-a993-56a315d66723", "delegationId": "01a2e210-b2f5-708d-b57b-481c61e8dc2d"}', NULL, false, NULL, 264390017, 1524410879, '01a2e210-b2e7-703a-be62-3ede925195ab', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 57, '2027-01-04 18:57:57.604452+00', 'RANKING_ANSWERED', '{"topicIds": ["01a2e210-bbf9-707c-a9b8-89dabc6981de"], "rankingId": "01a2e210-bcea-70af-ba48-685bc79c389c", "breakoutId": "01a2e210-bafe-7070-af3e-d7cfd43bd971", "agendaItemId": "01a2e210-b31f-7067-a993-56a315d66723", "delegationId": "01a2e210-b2f5-708e-af97-644c0b09d4e8"}', NULL, false, NULL, 1427606474, 264390017, '01a2e210-b2e7-703c-b5d5-56af59089e2e', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 58, '2027-01-04 18:57:57.646241+00', 'RANKING_ANSWERED', '{"topicIds": ["01a2e210-bbf9-707c-a9b8-89dabc6981de"], "rankingId": "01a2e210-bcea-70af-ba48-685bc79c389c", "breakoutId": "01a2e210-bafe-7070-af3e-d7cfd43bd971", "agendaItemId": "01a2e210-b31f-7067-a993-56a315d66723", "delegationId": "01a2e210-b2f5-708f-9040-4b2bc6067c08"}', NULL, false, NULL, 875418020, 1427606474, '01a2e210-b2e8-707a-8b66-b43e905041b9', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 59, '2027-01-04 18:57:57.692338+00', 'RANKING_ANSWERED', '{"topicIds": ["01a2e210-bbf9-707c-a9b8-89dabc6981de"], "rankingId": "01a2e210-bcea-70af-ba48-685bc79c389c", "breakoutId": "01a2e210-bafe-7070-af3e-d7cfd43bd971", "agendaItemId": "01a2e210-b31f-7067-a993-56a315d66723", "delegationId": "01a2e210-b2f5-7090-b4af-697031791f8b"}', NULL, false, NULL, 238678291, 875418020, '01a2e210-b2e8-707c-a2b8-5dafe683a433', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b2a2-7005-91df-11b183365b36', 14, '2027-01-04 18:57:58.721719+00', 'CONFERENCE_CHANGED', '{"conferenceId": "01a2e210-b2a2-7005-91df-11b183365b36"}', NULL, false, NULL, 2145761262, 1602216085, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": [{"id": "01a2e210-b2a2-7005-91df-11b183365b36", "kind": "conference", "after": "cbef59f1dc9e9705be79ddc74913d3e4f74cfa26a74998743235684d54079cee", "before": "23675fbb94ccd4a0defca1a21ee0ed44d75e2430128aa48409d7a33b5d29db1e"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 60, '2027-01-04 18:57:57.734726+00', 'RANKING_ANSWERED', '{"topicIds": ["01a2e210-bbf9-707c-a9b8-89dabc6981de"], "rankingId": "01a2e210-bcea-70af-ba48-685bc79c389c", "breakoutId": "01a2e210-bafe-7070-af3e-d7cfd43bd971", "agendaItemId": "01a2e210-b31f-7067-a993-56a315d66723", "delegationId": "01a2e210-b2f5-7091-85d6-ad43c53c2bda"}', NULL, false, NULL, 1994034137, 238678291, '01a2e210-b2e8-707e-a449-54c4816500eb', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 61, '2027-01-04 18:57:57.754943+00', 'RANKING_ANSWERED', '{"topicIds": ["01a2e210-bbf9-707c-a9b8-89dabc6981de"], "rankingId": "01a2e210-bcea-70af-ba48-685bc79c389c", "breakoutId": "01a2e210-bafe-7070-af3e-d7cfd43bd971", "agendaItemId": "01a2e210-b31f-7067-a993-56a315d66723", "delegationId": "01a2e210-b2f5-7092-a1c1-17de6ceaa40a"}', NULL, false, NULL, 1022824743, 1994034137, '01a2e210-b2e8-7080-9c72-022436d3bbc5', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 62, '2027-01-04 18:57:57.782448+00', 'RANKING_ANSWERED', '{"topicIds": ["01a2e210-bcc6-70cd-b339-0d7e16644d7c"], "rankingId": "01a2e210-bcea-70af-ba48-685bc79c389c", "breakoutId": "01a2e210-bafe-7070-af3e-d7cfd43bd971", "agendaItemId": "01a2e210-b31f-7067-a993-56a315d66723", "delegationId": "01a2e210-b2f5-7093-8162-8b6b612341e6"}', NULL, false, NULL, 1091503418, 1022824743, '01a2e210-b2e8-7082-8d0d-371ff4cc10b3', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 63, '2027-01-04 18:57:57.81489+00', 'RANKING_ANSWERED', '{"topicIds": ["01a2e210-bcc6-70cd-b339-0d7e16644d7c"], "rankingId": "01a2e210-bcea-70af-ba48-685bc79c389c", "breakoutId": "01a2e210-bafe-7070-af3e-d7cfd43bd971", "agendaItemId": "01a2e210-b31f-7067-a993-56a315d66723", "delegationId": "01a2e210-b2f5-7094-bd1a-bcb1205ee1f0"}', NULL, false, NULL, 676268275, 1091503418, '01a2e210-b2e8-7084-a929-bd615967c521', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 64, '2027-01-04 18:57:57.834942+00', 'RANKING_ANSWERED', '{"topicIds": ["01a2e210-bcc6-70cd-b339-0d7e16644d7c"], "rankingId": "01a2e210-bcea-70af-ba48-685bc79c389c", "breakoutId": "01a2e210-bafe-7070-af3e-d7cfd43bd971", "agendaItemId": "01a2e210-b31f-7067-a993-56a315d66723", "delegationId": "01a2e210-b2f5-7095-9833-39c78bfb3349"}', NULL, false, NULL, 1215786554, 676268275, '01a2e210-b2e8-7086-8dd8-ec346261a8bb', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 65, '2027-01-04 18:57:57.86227+00', 'RANKING_CLOSED', '{"result": [{"rank": 1, "count": 7, "topicId": "01a2e210-bbf9-707c-a9b8-89dabc6981de"}, {"rank": 2, "count": 3, "topicId": "01a2e210-bcc6-70cd-b339-0d7e16644d7c"}], "rankingId": "01a2e210-bcea-70af-ba48-685bc79c389c", "breakoutId": "01a2e210-bafe-7070-af3e-d7cfd43bd971", "agendaItemId": "01a2e210-b31f-7067-a993-56a315d66723"}', NULL, false, NULL, 1374234341, 1215786554, '01a2e210-b2e8-708a-a419-df1e95a13057', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 66, '2027-01-04 18:57:57.899842+00', 'BREAKOUT_CLOSED', '{"breakoutId": "01a2e210-bafe-7070-af3e-d7cfd43bd971", "agendaItemId": "01a2e210-b31f-7067-a993-56a315d66723"}', NULL, false, NULL, 1417331265, 1374234341, '01a2e210-b2e8-708a-a419-df1e95a13057', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 67, '2027-01-04 18:57:57.962939+00', 'MOTION_OPENED', '{"turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2e210-bea0-70a4-9601-9d00f397856e", "motionId": "01a2e210-beb7-7013-8a7e-ec6dbd4a18c4", "ballotEventKind": "BALLOT_OPENED"}', NULL, false, NULL, 1409038795, 1417331265, '01a2e210-b2e8-708a-a419-df1e95a13057', '{"ballot": [{"id": "01a2e210-bea0-70a4-9601-9d00f397856e", "mode": "RECORDED", "round": 1, "members": 10, "majority": "SIMPLE", "question": "Shall no action be taken on RIVERS/1/PL/R.5, “Fish ladders”?", "opened_at": "2027-01-04T18:57:57.954781Z", "quorum_base": 10, "rule_set_id": "01a2e210-b2cd-7059-8154-92c120c3e925", "amendment_id": null, "opened_by_id": "01a2e210-b2e8-708b-a7e2-0031d48b84ed", "subject_hash": "6b75dfa1dee276e7979735d744e0d15f4273c24de66f7f25e34ef76052cfdccc", "version_hash": "3d65130f0275b1f3cf74264a3dd43efd6f715be35574708597745bc99042447a", "majority_name": null, "supersedes_id": null, "round_table_id": "01a2e210-b315-70a9-95b8-9afc88b8ef8d", "version_number": 1, "present_at_open": 10, "previous_round_id": null, "recommendation_id": "01a2e210-b325-7096-a65e-35e402e4cdc4"}], "content": [{"id": "01a2e210-bea0-70a4-9601-9d00f397856e", "kind": "question", "after": "8254d00ced7351c44d1fbe5d581dcdb75167795ba4a1a96efd4400a2a2498cfc", "before": null}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 68, '2027-01-04 18:57:57.962955+00', 'RECOMMENDATION_STATE_CHANGED', '{"recommendationId": "01a2e210-b325-7096-a65e-35e402e4cdc4"}', NULL, false, NULL, 664961921, 1409038795, '01a2e210-b2e8-708a-a419-df1e95a13057', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-bea0-70a4-9601-9d00f397856e', 1, '2027-01-04 18:57:57.962961+00', 'MOTION_OPENED', '{"turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2e210-bea0-70a4-9601-9d00f397856e", "motionId": "01a2e210-beb7-7013-8a7e-ec6dbd4a18c4", "ballotEventKind": "BALLOT_OPENED"}', NULL, false, NULL, 1824574629, 0, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 69, '2027-01-04 18:57:57.986429+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 1, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 1, "present": 10, "eligible": 10}, "ballotId": "01a2e210-bea0-70a4-9601-9d00f397856e", "motionId": "01a2e210-beb7-7013-8a7e-ec6dbd4a18c4", "delegationId": "01a2e210-b2f5-708c-8c54-5195724e605c", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 1492215106, 664961921, '01a2e210-b2e7-7038-8c55-1a00556e683a', '{"content": [], "vote_record": [{"at": "2027-01-04T18:57:57.985568Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2e210-bea0-70a4-9601-9d00f397856e", "delegate_id": "01a2e210-b30a-7077-8845-2316b424f153", "delegation_id": "01a2e210-b2f5-708c-8c54-5195724e605c", "participation_id": "01a2e210-b2e7-7039-b18c-ce30a52fecf8"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-bea0-70a4-9601-9d00f397856e', 2, '2027-01-04 18:57:57.986441+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 1, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 1, "present": 10, "eligible": 10}, "ballotId": "01a2e210-bea0-70a4-9601-9d00f397856e", "motionId": "01a2e210-beb7-7013-8a7e-ec6dbd4a18c4", "delegationId": "01a2e210-b2f5-708c-8c54-5195724e605c", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 1492215106, 1824574629, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 70, '2027-01-04 18:57:57.998898+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 2, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 2, "present": 10, "eligible": 10}, "ballotId": "01a2e210-bea0-70a4-9601-9d00f397856e", "motionId": "01a2e210-beb7-7013-8a7e-ec6dbd4a18c4", "delegationId": "01a2e210-b2f5-708d-b57b-481c61e8dc2d", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 1836035161, 1492215106, '01a2e210-b2e7-703a-be62-3ede925195ab', '{"content": [], "vote_record": [{"at": "2027-01-04T18:57:57.998132Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2e210-bea0-70a4-9601-9d00f397856e", "delegate_id": "01a2e210-b30a-7078-9caa-8837a3fd1480", "delegation_id": "01a2e210-b2f5-708d-b57b-481c61e8dc2d", "participation_id": "01a2e210-b2e7-703b-9cc0-60ae29369082"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-bea0-70a4-9601-9d00f397856e', 3, '2027-01-04 18:57:57.99891+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 2, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 2, "present": 10, "eligible": 10}, "ballotId": "01a2e210-bea0-70a4-9601-9d00f397856e", "motionId": "01a2e210-beb7-7013-8a7e-ec6dbd4a18c4", "delegationId": "01a2e210-b2f5-708d-b57b-481c61e8dc2d", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 1836035161, 1492215106, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 71, '2027-01-04 18:57:58.014256+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 2, "abstain": 0, "against": 1}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 3, "present": 10, "eligible": 10}, "ballotId": "01a2e210-bea0-70a4-9601-9d00f397856e", "motionId": "01a2e210-beb7-7013-8a7e-ec6dbd4a18c4", "delegationId": "01a2e210-b2f5-708e-af97-644c0b09d4e8", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 1514557644, 1836035161, '01a2e210-b2e7-703c-b5d5-56af59089e2e', '{"content": [], "vote_record": [{"at": "2027-01-04T18:57:58.013212Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2e210-bea0-70a4-9601-9d00f397856e", "delegate_id": "01a2e210-b30a-7079-87a0-1a0e2d5637be", "delegation_id": "01a2e210-b2f5-708e-af97-644c0b09d4e8", "participation_id": "01a2e210-b2e8-7079-b06d-df5f7e5ffb61"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-bea0-70a4-9601-9d00f397856e', 4, '2027-01-04 18:57:58.014308+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 2, "abstain": 0, "against": 1}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 3, "present": 10, "eligible": 10}, "ballotId": "01a2e210-bea0-70a4-9601-9d00f397856e", "motionId": "01a2e210-beb7-7013-8a7e-ec6dbd4a18c4", "delegationId": "01a2e210-b2f5-708e-af97-644c0b09d4e8", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 1514557644, 1836035161, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 72, '2027-01-04 18:57:58.03467+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 2, "abstain": 0, "against": 2}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 4, "present": 10, "eligible": 10}, "ballotId": "01a2e210-bea0-70a4-9601-9d00f397856e", "motionId": "01a2e210-beb7-7013-8a7e-ec6dbd4a18c4", "delegationId": "01a2e210-b2f5-708f-9040-4b2bc6067c08", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 19134162, 1514557644, '01a2e210-b2e8-707a-8b66-b43e905041b9', '{"content": [], "vote_record": [{"at": "2027-01-04T18:57:58.033624Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2e210-bea0-70a4-9601-9d00f397856e", "delegate_id": "01a2e210-b30a-707a-86cd-a4d3e1a6f93e", "delegation_id": "01a2e210-b2f5-708f-9040-4b2bc6067c08", "participation_id": "01a2e210-b2e8-707b-aad8-31c04cfd58d8"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-bea0-70a4-9601-9d00f397856e', 5, '2027-01-04 18:57:58.034683+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 2, "abstain": 0, "against": 2}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 4, "present": 10, "eligible": 10}, "ballotId": "01a2e210-bea0-70a4-9601-9d00f397856e", "motionId": "01a2e210-beb7-7013-8a7e-ec6dbd4a18c4", "delegationId": "01a2e210-b2f5-708f-9040-4b2bc6067c08", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 19134162, 1514557644, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 73, '2027-01-04 18:57:58.046789+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 2, "abstain": 0, "against": 3}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 5, "present": 10, "eligible": 10}, "ballotId": "01a2e210-bea0-70a4-9601-9d00f397856e", "motionId": "01a2e210-beb7-7013-8a7e-ec6dbd4a18c4", "delegationId": "01a2e210-b2f5-7090-b4af-697031791f8b", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 1593351432, 19134162, '01a2e210-b2e8-707c-a2b8-5dafe683a433', '{"content": [], "vote_record": [{"at": "2027-01-04T18:57:58.045640Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2e210-bea0-70a4-9601-9d00f397856e", "delegate_id": "01a2e210-b30a-707b-8363-3adacb766832", "delegation_id": "01a2e210-b2f5-7090-b4af-697031791f8b", "participation_id": "01a2e210-b2e8-707d-b34a-a9b0bd8b2adf"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-bea0-70a4-9601-9d00f397856e', 6, '2027-01-04 18:57:58.046801+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 2, "abstain": 0, "against": 3}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 5, "present": 10, "eligible": 10}, "ballotId": "01a2e210-bea0-70a4-9601-9d00f397856e", "motionId": "01a2e210-beb7-7013-8a7e-ec6dbd4a18c4", "delegationId": "01a2e210-b2f5-7090-b4af-697031791f8b", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 1593351432, 19134162, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 74, '2027-01-04 18:57:58.071519+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 2, "abstain": 0, "against": 4}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 6, "present": 10, "eligible": 10}, "ballotId": "01a2e210-bea0-70a4-9601-9d00f397856e", "motionId": "01a2e210-beb7-7013-8a7e-ec6dbd4a18c4", "delegationId": "01a2e210-b2f5-7091-85d6-ad43c53c2bda", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 2001279514, 1593351432, '01a2e210-b2e8-707e-a449-54c4816500eb', '{"content": [], "vote_record": [{"at": "2027-01-04T18:57:58.068042Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2e210-bea0-70a4-9601-9d00f397856e", "delegate_id": "01a2e210-b30a-707c-bc1a-5cd2e59cca54", "delegation_id": "01a2e210-b2f5-7091-85d6-ad43c53c2bda", "participation_id": "01a2e210-b2e8-707f-adb1-4781f4d1c087"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-bea0-70a4-9601-9d00f397856e', 7, '2027-01-04 18:57:58.071534+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 2, "abstain": 0, "against": 4}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 6, "present": 10, "eligible": 10}, "ballotId": "01a2e210-bea0-70a4-9601-9d00f397856e", "motionId": "01a2e210-beb7-7013-8a7e-ec6dbd4a18c4", "delegationId": "01a2e210-b2f5-7091-85d6-ad43c53c2bda", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 2001279514, 1593351432, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 75, '2027-01-04 18:57:58.092663+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 2, "abstain": 0, "against": 5}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 7, "present": 10, "eligible": 10}, "ballotId": "01a2e210-bea0-70a4-9601-9d00f397856e", "motionId": "01a2e210-beb7-7013-8a7e-ec6dbd4a18c4", "delegationId": "01a2e210-b2f5-7092-a1c1-17de6ceaa40a", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 234605037, 2001279514, '01a2e210-b2e8-7080-9c72-022436d3bbc5', '{"content": [], "vote_record": [{"at": "2027-01-04T18:57:58.091841Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2e210-bea0-70a4-9601-9d00f397856e", "delegate_id": "01a2e210-b30a-707d-89b6-4dc5f774f290", "delegation_id": "01a2e210-b2f5-7092-a1c1-17de6ceaa40a", "participation_id": "01a2e210-b2e8-7081-9b74-6fbefa990ee1"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-bea0-70a4-9601-9d00f397856e', 8, '2027-01-04 18:57:58.092677+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 2, "abstain": 0, "against": 5}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 7, "present": 10, "eligible": 10}, "ballotId": "01a2e210-bea0-70a4-9601-9d00f397856e", "motionId": "01a2e210-beb7-7013-8a7e-ec6dbd4a18c4", "delegationId": "01a2e210-b2f5-7092-a1c1-17de6ceaa40a", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 234605037, 2001279514, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 91, '2027-01-04 18:57:58.849472+00', 'TRANSLATION_FILED', '{"locale": "FR", "version": 1, "conformed": true, "recommendationId": "01a2e210-b323-707d-9c85-79fbea752e21"}', NULL, false, NULL, 428878475, 1764749070, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": [], "late_translation": [{"locale": "FR", "filed_at": "2027-01-04T18:57:58.842090Z", "is_checked": true, "version_id": "01a2e210-b323-707e-a100-f260c222b616", "words_hash": "0344e000a24f2ed9dda3bb592d35e8de3726a79f646fb7420739b1f9c58befd0", "filed_by_id": "01a2e210-b2e8-7089-bd71-035d374f3724"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b2a2-7005-91df-11b183365b36', 15, '2027-01-04 18:57:58.906627+00', 'CONCLUSIONS_ARRANGED', '{"version": 1}', NULL, false, NULL, 458690444, 2145761262, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 76, '2027-01-04 18:57:58.109753+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 2, "abstain": 0, "against": 6}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 8, "present": 10, "eligible": 10}, "ballotId": "01a2e210-bea0-70a4-9601-9d00f397856e", "motionId": "01a2e210-beb7-7013-8a7e-ec6dbd4a18c4", "delegationId": "01a2e210-b2f5-7093-8162-8b6b612341e6", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 1130523662, 234605037, '01a2e210-b2e8-7082-8d0d-371ff4cc10b3', '{"content": [], "vote_record": [{"at": "2027-01-04T18:57:58.104895Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2e210-bea0-70a4-9601-9d00f397856e", "delegate_id": "01a2e210-b30a-707e-9f02-6fe7549f37e7", "delegation_id": "01a2e210-b2f5-7093-8162-8b6b612341e6", "participation_id": "01a2e210-b2e8-7083-afef-523bbe2c5d0b"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-bea0-70a4-9601-9d00f397856e', 9, '2027-01-04 18:57:58.109805+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 2, "abstain": 0, "against": 6}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 8, "present": 10, "eligible": 10}, "ballotId": "01a2e210-bea0-70a4-9601-9d00f397856e", "motionId": "01a2e210-beb7-7013-8a7e-ec6dbd4a18c4", "delegationId": "01a2e210-b2f5-7093-8162-8b6b612341e6", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 1130523662, 234605037, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 77, '2027-01-04 18:57:58.145379+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 2, "abstain": 0, "against": 7}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 9, "present": 10, "eligible": 10}, "ballotId": "01a2e210-bea0-70a4-9601-9d00f397856e", "motionId": "01a2e210-beb7-7013-8a7e-ec6dbd4a18c4", "delegationId": "01a2e210-b2f5-7094-bd1a-bcb1205ee1f0", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 149184512, 1130523662, '01a2e210-b2e8-7084-a929-bd615967c521', '{"content": [], "vote_record": [{"at": "2027-01-04T18:57:58.142510Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2e210-bea0-70a4-9601-9d00f397856e", "delegate_id": "01a2e210-b30a-707f-9b60-7f4e339560d8", "delegation_id": "01a2e210-b2f5-7094-bd1a-bcb1205ee1f0", "participation_id": "01a2e210-b2e8-7085-9cb3-6e1eae152dc0"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-bea0-70a4-9601-9d00f397856e', 10, '2027-01-04 18:57:58.145395+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 2, "abstain": 0, "against": 7}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 9, "present": 10, "eligible": 10}, "ballotId": "01a2e210-bea0-70a4-9601-9d00f397856e", "motionId": "01a2e210-beb7-7013-8a7e-ec6dbd4a18c4", "delegationId": "01a2e210-b2f5-7094-bd1a-bcb1205ee1f0", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 149184512, 1130523662, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 78, '2027-01-04 18:57:58.158775+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 2, "abstain": 0, "against": 8}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2e210-bea0-70a4-9601-9d00f397856e", "motionId": "01a2e210-beb7-7013-8a7e-ec6dbd4a18c4", "delegationId": "01a2e210-b2f5-7095-9833-39c78bfb3349", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 1795500072, 149184512, '01a2e210-b2e8-7086-8dd8-ec346261a8bb', '{"content": [], "vote_record": [{"at": "2027-01-04T18:57:58.157908Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2e210-bea0-70a4-9601-9d00f397856e", "delegate_id": "01a2e210-b30a-7080-91c2-c9715c70fdcf", "delegation_id": "01a2e210-b2f5-7095-9833-39c78bfb3349", "participation_id": "01a2e210-b2e8-7087-8833-54bf9dfb3e15"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-bea0-70a4-9601-9d00f397856e', 11, '2027-01-04 18:57:58.15879+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 2, "abstain": 0, "against": 8}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2e210-bea0-70a4-9601-9d00f397856e", "motionId": "01a2e210-beb7-7013-8a7e-ec6dbd4a18c4", "delegationId": "01a2e210-b2f5-7095-9833-39c78bfb3349", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 1795500072, 149184512, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 79, '2027-01-04 18:57:58.236482+00', 'MOTION_CLOSED', '{"tally": {"for": 2, "abstain": 0, "against": 8}, "outcome": "NOT_ADOPTED", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2e210-bea0-70a4-9601-9d00f397856e", "motionId": "01a2e210-beb7-7013-8a7e-ec6dbd4a18c4", "ballotEventKind": "BALLOT_CLOSED"}', NULL, false, NULL, 2031213658, 1795500072, '01a2e210-b2e8-708a-a419-df1e95a13057', '{"content": [{"id": "01a2e210-bea0-70a4-9601-9d00f397856e", "kind": "roll", "after": "01f4184a67ec548c1e79d4bacd4bf91d7e07cfe47b226df566c612762780ae9f", "before": null}, {"id": "01a2e210-bea0-70a4-9601-9d00f397856e", "kind": "result", "after": "f6f2d2911213d4ea0123dbdef70b315f5a7da73e6873d40262e6d31aefaae927", "before": null}], "decision": [{"margin": -4, "papers": null, "quorum": 6, "members": 10, "outcome": "NOT_ADOPTED", "citation": "Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.", "eligible": 10, "majority": "SIMPLE", "ballot_id": "01a2e210-bea0-70a4-9601-9d00f397856e", "roll_hash": "23deb1a3b78a77d3327de4d5e9603f416b77fab9976ead6e26fab27e77f44450", "threshold": 6, "votes_for": 2, "decided_at": "2027-01-04T18:57:58.225732Z", "objections": 0, "proof_hash": "dd6e6a0448fe6f9849297c05a53f9c4c40d0c4f45f77bb61dbe7c9a58e380b6d", "abstentions": 0, "explanation": "Not adopted: 2 for, 8 against, 0 abstentions, 0 of 10 entitled did not vote. More than 1/2 of the votes for and against: 2 of 10, 6 needed. 10 of 10 delegations were present; the quorum is 6.", "quorum_base": 10, "votes_against": 8, "present_at_open": 10, "counting_version": 2, "present_at_close": 10}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-bea0-70a4-9601-9d00f397856e', 12, '2027-01-04 18:57:58.2365+00', 'MOTION_CLOSED', '{"tally": {"for": 2, "abstain": 0, "against": 8}, "outcome": "NOT_ADOPTED", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2e210-bea0-70a4-9601-9d00f397856e", "motionId": "01a2e210-beb7-7013-8a7e-ec6dbd4a18c4", "ballotEventKind": "BALLOT_CLOSED"}', NULL, false, NULL, 1265473062, 1795500072, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 80, '2027-01-04 18:57:58.264824+00', 'MOTION_DECLARED', '{"ballotId": "01a2e210-bea0-70a4-9601-9d00f397856e", "motionId": "01a2e210-beb7-7013-8a7e-ec6dbd4a18c4", "ballotEventKind": "DECISION_DECLARED"}', NULL, false, NULL, 1836617749, 2031213658, '01a2e210-b2e8-708a-a419-df1e95a13057', '{"content": [{"id": "01a2e210-bea0-70a4-9601-9d00f397856e", "kind": "result", "after": "073bef2e529f6c69e0520cf609f57d78e019f42c48ee9b6f07c610040b6e7a62", "before": "f6f2d2911213d4ea0123dbdef70b315f5a7da73e6873d40262e6d31aefaae927"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-bea0-70a4-9601-9d00f397856e', 13, '2027-01-04 18:57:58.264844+00', 'MOTION_DECLARED', '{"ballotId": "01a2e210-bea0-70a4-9601-9d00f397856e", "motionId": "01a2e210-beb7-7013-8a7e-ec6dbd4a18c4", "ballotEventKind": "DECISION_DECLARED"}', NULL, false, NULL, 1657919344, 1265473062, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b2a2-7005-91df-11b183365b36', 16, '2027-01-04 18:57:58.955082+00', 'CONFERENCE_CHANGED', '{"conferenceId": "01a2e210-b2a2-7005-91df-11b183365b36"}', NULL, false, NULL, 491780759, 458690444, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 17, '2027-01-04 18:58:02.14136+00', 'SPLIT_CHANGED', '{"isSplit": true, "conferenceId": "01a2e210-b2a2-7005-91df-11b183365b36", "plenaryItemId": "01a2e210-ce96-70c7-90ba-28e3baf9d4c0"}', NULL, false, NULL, 564747302, 941419941, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 81, '2027-01-04 18:57:58.346615+00', 'AMENDMENT_PROPOSED', '{"amendmentId": "01a2e210-c02a-7018-ba10-09c67e195e4e", "recommendationId": "01a2e210-b325-7096-a65e-35e402e4cdc4"}', NULL, false, NULL, 414233252, 1836617749, '01a2e210-b2e7-703c-b5d5-56af59089e2e', '{"content": [{"id": "01a2e210-c02a-7018-ba10-09c67e195e4e", "kind": "amendment", "after": "a9a9ab89a6d7471b4566bce7b2ae1d524b09bb834561df0f95055d979193c01b", "before": null}], "amendment": [{"id": "01a2e210-c02a-7018-ba10-09c67e195e4e", "kind": "REPLACE", "number": 1, "parent_id": null, "text_hash": "ba0ca1fc9f6b46041361a26e9ca15e613e46a29349f2a60ad16b34b3c812f82e", "proposed_at": "2027-01-04T18:57:58.305098Z", "paragraph_id": "247b5a2f-0496-4470-bc16-a3375d68bf7c", "proposed_by_id": "01a2e210-b2f5-708e-af97-644c0b09d4e8", "round_table_id": "01a2e210-b315-70a9-95b8-9afc88b8ef8d", "submitted_by_id": "01a2e210-b2e8-7079-b06d-df5f7e5ffb61", "recommendation_id": "01a2e210-b325-7096-a65e-35e402e4cdc4"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 82, '2027-01-04 18:57:58.558243+00', 'AMENDMENT_RULED', '{"grounds": null, "inOrder": true, "amendmentId": "01a2e210-c02a-7018-ba10-09c67e195e4e", "recommendationId": "01a2e210-b325-7096-a65e-35e402e4cdc4"}', NULL, false, NULL, 12291831, 414233252, '01a2e210-b2e8-708a-a419-df1e95a13057', '{"ballot": [{"id": "01a2e210-c06d-70a4-a90e-f80f1fbe2d8e", "mode": "CONSENSUS", "round": 1, "members": 10, "majority": "CONSENSUS", "question": "Shall RIVERS/1/PL/R.5/A.1, an amendment to “Fish ladders”, be adopted?", "opened_at": "2027-01-04T18:57:58.427551Z", "quorum_base": 10, "rule_set_id": "01a2e210-b2cd-7059-8154-92c120c3e925", "amendment_id": "01a2e210-c02a-7018-ba10-09c67e195e4e", "opened_by_id": "01a2e210-b2e8-708b-a7e2-0031d48b84ed", "subject_hash": "bc5a96a735ec63c92a12b431a2faa453f2dadee44eeae713b7ef70505ff8a576", "version_hash": "3d65130f0275b1f3cf74264a3dd43efd6f715be35574708597745bc99042447a", "majority_name": null, "supersedes_id": null, "round_table_id": "01a2e210-b315-70a9-95b8-9afc88b8ef8d", "version_number": 1, "present_at_open": 10, "previous_round_id": null, "recommendation_id": "01a2e210-b325-7096-a65e-35e402e4cdc4"}], "content": [{"id": "01a2e210-c06d-70a4-a90e-f80f1fbe2d8e", "kind": "question", "after": "536e521b3850e433bb4acb012b77dcc0d0aef83495e13f80eee38daefad6718c", "before": null}, {"id": "01a2e210-c06d-70a4-a90e-f80f1fbe2d8e", "kind": "roll", "after": "5b7fe66295034562af70a567286a9c15693eccac95c64b12f8f793720135b1bc", "before": null}, {"id": "01a2e210-c06d-70a4-a90e-f80f1fbe2d8e", "kind": "result", "after": "a25dd1c0721858139d7efc325cce18c259ef75f9588a9d36177fb0753de10a94", "before": null}, {"id": "01a2e210-c02a-7018-ba10-09c67e195e4e", "kind": "amendment", "after": "7c35b162a3efd653b214941b0cb62a17b8f1d7d471be0503c7a3fc95933af193", "before": "a9a9ab89a6d7471b4566bce7b2ae1d524b09bb834561df0f95055d979193c01b"}, {"id": "01a2e210-c0ca-7093-9baf-5314f7c63823", "kind": "paragraphs", "after": "1bcdf1e1b0edd06f09569ebf737b5de792ff5433a3ab0ee7f39f78bb5891bbcf", "before": null}, {"id": "01a2e210-b325-7096-a65e-35e402e4cdc4", "kind": "text", "after": "45bef9ecc90d3c41d1fc738798e7d2917fcf6917fad22d2aac138e458ee2a43e", "before": "304aa6b3dd7569f79275c2dd0f7043594f17ccbd36283f5fa742df468e321ac3"}], "decision": [{"margin": 0, "papers": null, "quorum": 6, "members": 10, "outcome": "ADOPTED", "citation": "Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.", "eligible": 10, "majority": "CONSENSUS", "ballot_id": "01a2e210-c06d-70a4-a90e-f80f1fbe2d8e", "roll_hash": "9f987430ce44c3d226378b99fa22f6c8a96c5d8e3dc35ccd3ea12158f430a5c1", "threshold": 0, "votes_for": 0, "decided_at": "2027-01-04T18:57:58.451382Z", "objections": 0, "proof_hash": "72be30364e101da545bd841ae5ba8bfd91ae1bfbba4218521ba9e8e500c19cdc", "abstentions": 0, "explanation": "Adopted by consensus: Nobody objected. 10 of 10 delegations were present; the quorum is 6.", "quorum_base": 10, "votes_against": 0, "present_at_open": 10, "counting_version": 2, "present_at_close": 10}], "agreement": [{"ballot_id": "01a2e210-c06d-70a4-a90e-f80f1fbe2d8e", "wording_hash": "a7ed8e8f3d052a77e37223887e728fc78e28e7e87fc33699ac32b4969b026e6d"}], "recommendation_text": [{"locale": "EN", "text_hash": "ba0ca1fc9f6b46041361a26e9ca15e613e46a29349f2a60ad16b34b3c812f82e", "conformity": "ORIGINAL", "version_id": "01a2e210-c0ca-7093-9baf-5314f7c63823", "filed_by_id": null}], "recommendation_version": [{"id": "01a2e210-c0ca-7093-9baf-5314f7c63823", "hash": "b31e314136904ca169113ddc8ca3e9d394b3c7fe7ea2590880e384372bed9c64", "title": {"hash": "f89bb9af523b5e7b928d1446203e38849616bbc0533f60eb552930910231d2e0", "salt": "6a50c03e7e6df18beda6651e7ac3ddc0"}, "number": 2, "created_at": "2027-01-04T18:57:58.370503Z", "created_by_id": null, "original_locale": "EN", "recommendation_id": "01a2e210-b325-7096-a65e-35e402e4cdc4"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 83, '2027-01-04 18:57:58.558366+00', 'BALLOT_OPENED', '{"turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2e210-c06d-70a4-a90e-f80f1fbe2d8e"}', NULL, false, NULL, 1338623431, 12291831, '01a2e210-b2e8-708a-a419-df1e95a13057', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 84, '2027-01-04 18:57:58.558372+00', 'BALLOT_CLOSED', '{"tally": {"for": 0, "abstain": 0, "against": 0}, "outcome": "ADOPTED", "turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2e210-c06d-70a4-a90e-f80f1fbe2d8e"}', NULL, false, NULL, 1362365469, 1338623431, '01a2e210-b2e8-708a-a419-df1e95a13057', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 85, '2027-01-04 18:57:58.558375+00', 'AMENDMENT_ADOPTED', '{"amendmentId": "01a2e210-c02a-7018-ba10-09c67e195e4e", "recommendationId": "01a2e210-b325-7096-a65e-35e402e4cdc4"}', NULL, false, NULL, 980659262, 1362365469, '01a2e210-b2e8-708a-a419-df1e95a13057', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 86, '2027-01-04 18:57:58.558379+00', 'RECOMMENDATION_REVISED', '{"version": 2, "recommendationId": "01a2e210-b325-7096-a65e-35e402e4cdc4"}', NULL, false, NULL, 688797706, 980659262, '01a2e210-b2e8-708a-a419-df1e95a13057', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 87, '2027-01-04 18:57:58.558382+00', 'DECISION_DECLARED', '{"ballotId": "01a2e210-c06d-70a4-a90e-f80f1fbe2d8e"}', NULL, false, NULL, 933216246, 688797706, '01a2e210-b2e8-708a-a419-df1e95a13057', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-c06d-70a4-a90e-f80f1fbe2d8e', 1, '2027-01-04 18:57:58.558386+00', 'BALLOT_OPENED', '{"turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2e210-c06d-70a4-a90e-f80f1fbe2d8e"}', NULL, false, NULL, 1338623431, 0, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-c06d-70a4-a90e-f80f1fbe2d8e', 2, '2027-01-04 18:57:58.558393+00', 'BALLOT_CLOSED', '{"tally": {"for": 0, "abstain": 0, "against": 0}, "outcome": "ADOPTED", "turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2e210-c06d-70a4-a90e-f80f1fbe2d8e"}', NULL, false, NULL, 1362365469, 1338623431, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-c06d-70a4-a90e-f80f1fbe2d8e', 3, '2027-01-04 18:57:58.558396+00', 'DECISION_DECLARED', '{"ballotId": "01a2e210-c06d-70a4-a90e-f80f1fbe2d8e"}', NULL, false, NULL, 933216246, 1362365469, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 88, '2027-01-04 18:57:58.590138+00', 'COMMENT_POSTED', '{"audience": "BODY", "commentId": "01a2e210-c137-7009-85dd-306bf67126b2", "recommendationId": "01a2e210-b325-7096-a65e-35e402e4cdc4"}', NULL, false, NULL, 1331470499, 933216246, '01a2e210-b2e8-707a-8b66-b43e905041b9', '{"comment": [{"id": "01a2e210-c137-7009-85dd-306bf67126b2", "body": {"hash": "b0506bb958492a185501f014364102df54b632be957b00daa04ad483a50ec817", "salt": "6dfe36aa8f75ba536b119915d5206626"}, "quote": null, "audience": "BODY", "author_id": "01a2e210-b2e8-707b-aad8-31c04cfd58d8", "parent_id": null, "posted_at": "2027-01-04T18:57:58.571491Z", "paragraph_id": null, "recommendation_id": "01a2e210-b325-7096-a65e-35e402e4cdc4"}], "content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b2a2-7005-91df-11b183365b36', 13, '2027-01-04 18:57:58.631372+00', 'TEXT_ERASED', '{"recordId": "01a2e210-c160-702b-acf2-f7b09c7837b1", "subjectId": "01a2e210-c137-7009-85dd-306bf67126b2"}', NULL, false, NULL, 1602216085, 1231588665, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": [], "personal_data_record": [{"id": "01a2e210-c160-702b-acf2-f7b09c7837b1", "kind": "COMMENT_ERASED", "subject_id": "01a2e210-c137-7009-85dd-306bf67126b2", "recorded_at": "2027-01-04T18:57:58.626335Z", "recorded_by_id": "01a2e210-b2e8-7089-bd71-035d374f3724", "renewed_hashes": {}}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 89, '2027-01-04 18:57:58.631388+00', 'COMMENT_WITHDRAWN', '{"audience": "BODY", "commentId": "01a2e210-c137-7009-85dd-306bf67126b2", "recommendationId": "01a2e210-b325-7096-a65e-35e402e4cdc4"}', NULL, false, NULL, 1067492246, 1331470499, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 92, '2027-01-04 18:57:58.95512+00', 'CONCLUSIONS_PUBLISHED', '{"conferenceId": "01a2e210-b2a2-7005-91df-11b183365b36"}', NULL, false, NULL, 1209841363, 428878475, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": [{"id": "01a2e210-b2a2-7005-91df-11b183365b36", "kind": "conclusions", "after": "3913d16d522f8e9e41865cc148af4ee5051ee9381e5d06ef508d24abc1d59b2b", "before": null}], "conclusions": [{"hash": "6b6f9e37669816a5557d2bbbdd434441fe611ccc2c6573ec530224ae4e3ada46", "version": 1, "published_at": "2027-01-04T18:57:58.939418Z", "conference_id": "01a2e210-b2a2-7005-91df-11b183365b36", "published_by_id": "01a2e210-b2e8-7089-bd71-035d374f3724"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 93, '2027-01-04 18:57:58.9552+00', 'CONFERENCE_CHANGED', '{"conferenceId": "01a2e210-b2a2-7005-91df-11b183365b36"}', NULL, false, NULL, 491780759, 1209841363, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b2a2-7005-91df-11b183365b36', 17, '2027-01-04 18:57:59.020979+00', 'CONSULTATION_PREPARED', '{"consultationId": "01a2e210-c2de-70e8-8397-b4edb6793971"}', NULL, false, NULL, 1423047944, 491780759, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b2a2-7005-91df-11b183365b36', 18, '2027-01-04 18:57:59.041157+00', 'CONSULTATION_OPENED', '{"consultationId": "01a2e210-c2de-70e8-8397-b4edb6793971"}', NULL, false, NULL, 398130730, 1423047944, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b2a2-7005-91df-11b183365b36', 19, '2027-01-04 18:57:59.06928+00', 'CONSULTATION_CLOSED', '{"consultationId": "01a2e210-c2de-70e8-8397-b4edb6793971"}', NULL, false, NULL, 1818686843, 398130730, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b2a2-7005-91df-11b183365b36', 20, '2027-01-04 18:57:59.115507+00', 'JOINING_OPENED', '{"conferenceId": "01a2e210-b2a2-7005-91df-11b183365b36", "allowsNewCountries": true}', NULL, false, NULL, 86245893, 1818686843, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 94, '2027-01-04 18:57:59.115525+00', 'JOINING_OPENED', '{"conferenceId": "01a2e210-b2a2-7005-91df-11b183365b36", "allowsNewCountries": true}', NULL, false, NULL, 86245893, 491780759, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 104, '2027-01-04 18:57:59.754329+00', 'AMENDMENT_WITHDRAWN', '{"amendmentId": "01a2e210-c567-7080-818c-c71bf17182c1", "recommendationId": "01a2e210-c4c0-7039-b7ae-9ac755969a7f"}', NULL, false, NULL, 236475002, 93900441, '01a2e210-b2e8-708a-a419-df1e95a13057', '{"content": [{"id": "01a2e210-c567-7080-818c-c71bf17182c1", "kind": "amendment", "after": "f0876b791463caee45f51ff57e11969da4c7f28d684815e3ee061c4a95663353", "before": "f63b08899dfd53191c0c4601de26b8866e8f8601a73b99e097c8424a00f8d3cf"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 105, '2027-01-04 18:57:59.828345+00', 'CORRIGENDUM_PROPOSED', '{"corrigendumId": "01a2e210-c5e0-70ba-ba98-9bf81535ff9a", "recommendationId": "01a2e210-b322-7041-9b99-b34069ade0e1"}', NULL, false, NULL, 1322951075, 236475002, '01a2e210-b2e8-708a-a419-df1e95a13057', '{"content": [], "corrigendum": [{"id": "01a2e210-c5e0-70ba-ba98-9bf81535ff9a", "locale": "EN", "reason": {"hash": "022e3953cc46e572b3f2768606ea788ddc358cb45eab6c1cad5b6d6f9f0fb9eb", "salt": "8f52894c86ea46f88f7007725751519a"}, "origin_id": null, "version_id": "01a2e210-b322-7042-81bf-d4b11822cee0", "proposed_as": "CHAIR", "proposed_at": "2027-01-04T18:57:59.807381Z", "changes_hash": "6d964e267ebb1cb9e52470d97bf94bc418f5293fb86d888e1f73920ad49fc578", "proposed_by_id": "01a2e210-b2e8-708b-a7e2-0031d48b84ed", "recommendation_id": "01a2e210-b322-7041-9b99-b34069ade0e1"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 106, '2027-01-04 18:57:59.870088+00', 'CORRIGENDUM_ISSUED', '{"corrigendumId": "01a2e210-c5e0-70ba-ba98-9bf81535ff9a", "recommendationId": "01a2e210-b322-7041-9b99-b34069ade0e1"}', NULL, false, NULL, 1474533856, 1322951075, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": [], "corrigendum_outcome": [{"state": "ISSUED", "number": 1, "settled_at": "2027-01-04T18:57:59.859650Z", "settled_by_id": "01a2e210-b2e8-7089-bd71-035d374f3724", "corrigendum_id": "01a2e210-c5e0-70ba-ba98-9bf81535ff9a", "is_left_behind": false, "recommendation_id": "01a2e210-b322-7041-9b99-b34069ade0e1"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b2a2-7005-91df-11b183365b36', 24, '2027-01-04 18:57:59.929234+00', 'TRANSLATOR_ASSIGNED', '{"roundTableId": "01a2e210-b315-70a9-95b8-9afc88b8ef8d", "participationId": "01a2e210-c660-7024-9188-1ea4b551419d"}', NULL, false, NULL, 548057534, 371763658, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b2a2-7005-91df-11b183365b36', 25, '2027-01-04 18:57:59.929256+00', 'STAFF_ADDED', '{"conferenceId": "01a2e210-b2a2-7005-91df-11b183365b36", "isSecretariat": false, "participationId": "01a2e210-c660-7024-9188-1ea4b551419d"}', NULL, false, NULL, 1141188041, 548057534, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 107, '2027-01-04 18:57:59.929261+00', 'STAFF_ADDED', '{"conferenceId": "01a2e210-b2a2-7005-91df-11b183365b36", "isSecretariat": false, "participationId": "01a2e210-c660-7024-9188-1ea4b551419d"}', NULL, false, NULL, 1141188041, 1474533856, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 108, '2027-01-04 18:57:59.98461+00', 'PROPOSAL_MADE', '{"proposalId": "01a2e210-c69f-707c-b902-a3589a4152fb", "recommendationId": "01a2e210-c4c0-7039-b7ae-9ac755969a7f"}', NULL, false, NULL, 324008567, 1141188041, '01a2e210-b2e7-703c-b5d5-56af59089e2e', '{"content": [], "proposal": [{"id": "01a2e210-c69f-707c-b902-a3589a4152fb", "text": {"hash": "37b612e110de10a458ea24a18d054ae45982524f0e5e210a74fcf11f5802929c", "salt": "98a7bc77792ce7b966586868d2a4a66c"}, "locale": "FR", "proposed_at": "2027-01-04T18:57:59.956510Z", "paragraph_id": null, "proposed_by_id": "01a2e210-b2f5-708e-af97-644c0b09d4e8", "submitted_by_id": "01a2e210-b2e8-7079-b06d-df5f7e5ffb61", "recommendation_id": "01a2e210-c4c0-7039-b7ae-9ac755969a7f"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 109, '2027-01-04 18:58:00.00929+00', 'COMMENT_POSTED', '{"audience": "BODY", "commentId": "01a2e210-c6c5-7002-bdb7-6017455e5259", "recommendationId": "01a2e210-c4c0-7039-b7ae-9ac755969a7f"}', NULL, false, NULL, 43771828, 324008567, '01a2e210-b2e7-7038-8c55-1a00556e683a', '{"comment": [{"id": "01a2e210-c6c5-7002-bdb7-6017455e5259", "body": {"hash": "020cfe0342d8e1663b1f60ae303cb6db570e19c174d4f3128fed746874d53fd2", "salt": "8a54a382011e438bdd9dd26cfd69e815"}, "quote": null, "audience": "BODY", "author_id": "01a2e210-b2e7-7039-b18c-ce30a52fecf8", "parent_id": null, "posted_at": "2027-01-04T18:57:59.997391Z", "paragraph_id": null, "recommendation_id": "01a2e210-c4c0-7039-b7ae-9ac755969a7f"}], "content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 110, '2027-01-04 18:58:00.134862+00', 'TRANSLATIONS_CHANGED', '{"audience": "BODY", "subjectIds": ["01a2e210-c6c5-7002-bdb7-6017455e5259"], "recommendationId": "01a2e210-c4c0-7039-b7ae-9ac755969a7f"}', NULL, false, NULL, 1677321766, 43771828, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 111, '2027-01-04 18:58:00.156461+00', 'COMMENT_POSTED', '{"audience": "BODY", "commentId": "01a2e210-c759-7035-9d1d-3b1f51a280a8", "recommendationId": "01a2e210-c4c0-7039-b7ae-9ac755969a7f"}', NULL, false, NULL, 160912265, 1677321766, '01a2e210-b2e7-703a-be62-3ede925195ab', '{"comment": [{"id": "01a2e210-c759-7035-9d1d-3b1f51a280a8", "body": {"hash": "1b6d28b3bff569a378fde739298ae5cef537012af736665b4bcb04f8a56cd331", "salt": "2dc49c6de93c9fc8a1921d651d05b6a5"}, "quote": null, "audience": "BODY", "author_id": "01a2e210-b2e7-703b-9cc0-60ae29369082", "parent_id": null, "posted_at": "2027-01-04T18:58:00.146518Z", "paragraph_id": null, "recommendation_id": "01a2e210-c4c0-7039-b7ae-9ac755969a7f"}], "content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 112, '2027-01-04 18:58:01.306389+00', 'TRANSLATIONS_CHANGED', '{"subjectIds": ["01a2e210-bb45-7077-9eb8-6182f4a10f48", "01a2e210-bc2a-703d-a378-57b061c63ceb", "01a2e210-bbf9-707c-a9b8-89dabc6981de", "01a2e210-bcc6-70cd-b339-0d7e16644d7c", "01a2e210-b31f-7067-a993-56a315d66723", "01a2e210-bafe-7070-af3e-d7cfd43bd971"], "agendaItemId": "01a2e210-b31f-7067-a993-56a315d66723"}', NULL, false, NULL, 1472943045, 160912265, NULL, '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b2a2-7005-91df-11b183365b36', 21, '2027-01-04 18:57:59.432706+00', 'DELEGATIONS_ADDED', '{"conferenceId": "01a2e210-b2a2-7005-91df-11b183365b36", "delegationIds": ["01a2e210-c426-70ae-ba61-e6a1eb4c45ae"]}', NULL, false, NULL, 159129250, 86245893, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": [{"id": "01a2e210-c426-70ae-ba61-e6a1eb4c45ae", "kind": "delegation", "after": "c35ef2db8b0a0c13092e91da1719bf3aa9522fe126ab1d0da4a8af7eeac1052b", "before": null}, {"id": "01a2e210-c426-70ae-ba61-e6a1eb4c45ae", "kind": "membership", "after": "55118da02831605a0c8d2fe77a654b3b0068a9e2a2821bb7b9f4e32530c65118", "before": null}, {"id": "01a2e210-b315-70a9-95b8-9afc88b8ef8d", "kind": "seats", "after": "00abd0284f4cdbac7000a077ff0aa4e7afe0bc27de47026eef3708976d2cdcd5", "before": "ac9d6edff38dd013a6936455d7dd86aae91715fe2b161d330088032fa3a9ad41"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b2a2-7005-91df-11b183365b36', 22, '2027-01-04 18:57:59.432795+00', 'JOIN_REQUEST_ADMITTED', '{"accountId": "01a2e210-c413-70a1-a281-eb6e7e47939f", "delegationId": "01a2e210-c426-70ae-ba61-e6a1eb4c45ae"}', NULL, false, NULL, 1822123566, 159129250, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b2a2-7005-91df-11b183365b36', 23, '2027-01-04 18:57:59.4328+00', 'DELEGATE_ADDED', '{"delegateId": "01a2e210-c474-7071-be9c-abb4ea9e04c9", "delegationId": "01a2e210-c426-70ae-ba61-e6a1eb4c45ae"}', NULL, false, '{01a2e210-c413-70a1-a281-eb6e7e47939f}', 371763658, 1822123566, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 95, '2027-01-04 18:57:59.432805+00', 'SEATS_CHANGED', '{"quorum": {"base": 11, "basis": "MEMBERS", "present": 10, "required": 6}, "seatedIds": ["01a2e210-c426-70ae-ba61-e6a1eb4c45ae"], "unseatedIds": []}', NULL, false, NULL, 144814807, 86245893, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 96, '2027-01-04 18:57:59.432808+00', 'DELEGATIONS_ADDED', '{"conferenceId": "01a2e210-b2a2-7005-91df-11b183365b36", "delegationIds": ["01a2e210-c426-70ae-ba61-e6a1eb4c45ae"]}', NULL, false, NULL, 822612951, 144814807, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 97, '2027-01-04 18:57:59.432811+00', 'DELEGATE_ADDED', '{"delegateId": "01a2e210-c474-7071-be9c-abb4ea9e04c9", "delegationId": "01a2e210-c426-70ae-ba61-e6a1eb4c45ae"}', NULL, false, '{01a2e210-c413-70a1-a281-eb6e7e47939f}', 371763658, 822612951, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b53a-7049-98be-3a3bfe14681c', 14, '2027-01-04 18:57:59.432814+00', 'DELEGATE_ADDED', '{"delegateId": "01a2e210-c474-7071-be9c-abb4ea9e04c9", "delegationId": "01a2e210-c426-70ae-ba61-e6a1eb4c45ae"}', NULL, false, '{01a2e210-c413-70a1-a281-eb6e7e47939f}', 284483600, 1910455638, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b6c1-7092-a7a9-10f2635418c4', 14, '2027-01-04 18:57:59.432818+00', 'DELEGATE_ADDED', '{"delegateId": "01a2e210-c474-7071-be9c-abb4ea9e04c9", "delegationId": "01a2e210-c426-70ae-ba61-e6a1eb4c45ae"}', NULL, false, '{01a2e210-c413-70a1-a281-eb6e7e47939f}', 284483600, 1011035491, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b826-70b5-bf50-0f1a0ade8f54', 6, '2027-01-04 18:57:59.432825+00', 'DELEGATE_ADDED', '{"delegateId": "01a2e210-c474-7071-be9c-abb4ea9e04c9", "delegationId": "01a2e210-c426-70ae-ba61-e6a1eb4c45ae"}', NULL, false, '{01a2e210-c413-70a1-a281-eb6e7e47939f}', 284483600, 1299286452, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-bea0-70a4-9601-9d00f397856e', 14, '2027-01-04 18:57:59.432828+00', 'DELEGATE_ADDED', '{"delegateId": "01a2e210-c474-7071-be9c-abb4ea9e04c9", "delegationId": "01a2e210-c426-70ae-ba61-e6a1eb4c45ae"}', NULL, false, '{01a2e210-c413-70a1-a281-eb6e7e47939f}', 284483600, 1657919344, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-c06d-70a4-a90e-f80f1fbe2d8e', 4, '2027-01-04 18:57:59.432831+00', 'DELEGATE_ADDED', '{"delegateId": "01a2e210-c474-7071-be9c-abb4ea9e04c9", "delegationId": "01a2e210-c426-70ae-ba61-e6a1eb4c45ae"}', NULL, false, '{01a2e210-c413-70a1-a281-eb6e7e47939f}', 284483600, 933216246, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 98, '2027-01-04 18:57:59.465321+00', 'AGENDA_CHANGED', '{}', NULL, false, NULL, 2052940828, 371763658, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 99, '2027-01-04 18:57:59.513732+00', 'RECOMMENDATION_PROPOSED', '{"recommendationId": "01a2e210-c4c0-7039-b7ae-9ac755969a7f"}', NULL, false, NULL, 1478950156, 2052940828, '01a2e210-b2e7-7038-8c55-1a00556e683a', '{"content": [{"id": "01a2e210-c4c0-7039-b7ae-9ac755969a7f", "kind": "text", "after": "e2081b1b3802ceb9407415541e21713334fbe7da793b307198ed01c4b6fcef9f", "before": null}, {"id": "01a2e210-c4cf-7025-a6cf-031a2bf1aeb2", "kind": "paragraphs", "after": "3943d9ab9b28c0f48b14fc3e9a5be0958edfaa81408e1d3ef3cd646b1c002841", "before": null}], "recommendation_text": [{"locale": "EN", "text_hash": "f479c78d144e3e1fcaf7833a383c58055d59b309a57bc6ecbb64a281c704f7fd", "conformity": "ORIGINAL", "version_id": "01a2e210-c4cf-7025-a6cf-031a2bf1aeb2", "filed_by_id": "01a2e210-b2e7-7039-b18c-ce30a52fecf8"}], "recommendation_version": [{"id": "01a2e210-c4cf-7025-a6cf-031a2bf1aeb2", "hash": "0ed6a67b1aae1f9e31d012a2da1544e89ed80dc5f157b95d3029734b061d84a2", "title": {"hash": "436892783f3d257a544243868922b2ee8a23df70450afc88967372889cbe7549", "salt": "9b34d6b32540f3ca437ee39b4a789d5c"}, "number": 1, "created_at": "2027-01-04T18:57:59.479864Z", "created_by_id": "01a2e210-b2e7-7039-b18c-ce30a52fecf8", "original_locale": "EN", "recommendation_id": "01a2e210-c4c0-7039-b7ae-9ac755969a7f"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 100, '2027-01-04 18:57:59.538791+00', 'RECOMMENDATION_MOVED', '{"agendaItemId": "01a2e210-c4a1-7018-8342-65fbc5661ef4", "previousItemId": "01a2e210-b31f-7067-a993-56a315d66723", "recommendationId": "01a2e210-c4c0-7039-b7ae-9ac755969a7f"}', NULL, false, NULL, 410356589, 1478950156, '01a2e210-b2e8-708a-a419-df1e95a13057', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 101, '2027-01-04 18:57:59.610022+00', 'RECOMMENDATION_REVISED', '{"version": 2, "recommendationId": "01a2e210-c4c0-7039-b7ae-9ac755969a7f"}', NULL, false, NULL, 1830870664, 410356589, '01a2e210-b2e8-708a-a419-df1e95a13057', '{"content": [{"id": "01a2e210-c519-70dc-8c98-19b2ea198773", "kind": "paragraphs", "after": "c06cc52b24576a8d7ba21193c61a9aaac0041b954db976326aafc8a476b43ff3", "before": null}, {"id": "01a2e210-c4c0-7039-b7ae-9ac755969a7f", "kind": "text", "after": "2de32dfe2ea6654ea48dd028be251715e8d28c6261dc8e91f962f219feecffbc", "before": "e2081b1b3802ceb9407415541e21713334fbe7da793b307198ed01c4b6fcef9f"}, {"id": "01a2e210-c519-70dc-8c98-19b2ea198773", "kind": "editorial", "after": "aaa648962d98f3f36a0f90eb129e5063be4493f9d70c5955775d81c21c458c8d", "before": null}], "recommendation_text": [{"locale": "EN", "text_hash": "f479c78d144e3e1fcaf7833a383c58055d59b309a57bc6ecbb64a281c704f7fd", "conformity": "ORIGINAL", "version_id": "01a2e210-c519-70dc-8c98-19b2ea198773", "filed_by_id": "01a2e210-b2e8-708b-a7e2-0031d48b84ed"}], "recommendation_version": [{"id": "01a2e210-c519-70dc-8c98-19b2ea198773", "hash": "11ed2905103927f034a60c4854448e1bd9ca76209200ae685c1408f78d7d00b1", "title": {"hash": "452b9ab73677fb64bb1c2f8f5e248c177dce96d0bf0e93bec1afb292e2f0201a", "salt": "8fb57a56eeb9b7927e0fd0b622ae394f"}, "number": 2, "created_at": "2027-01-04T18:57:59.553973Z", "created_by_id": "01a2e210-b2e8-708b-a7e2-0031d48b84ed", "original_locale": "EN", "recommendation_id": "01a2e210-c4c0-7039-b7ae-9ac755969a7f"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 102, '2027-01-04 18:57:59.61004+00', 'TEXT_CORRECTED', '{"version": 2, "recommendationId": "01a2e210-c4c0-7039-b7ae-9ac755969a7f"}', NULL, false, NULL, 1485233894, 1830870664, '01a2e210-b2e8-708a-a419-df1e95a13057', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 113, '2027-01-04 18:58:01.306405+00', 'TRANSLATIONS_CHANGED', '{"subjectIds": ["01a2e210-c4a1-7018-8342-65fbc5661ef4"], "agendaItemId": "01a2e210-c4a1-7018-8342-65fbc5661ef4"}', NULL, false, NULL, 1886297267, 1472943045, NULL, '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 114, '2027-01-04 18:58:01.306414+00', 'TRANSLATIONS_CHANGED', '{"audience": "BODY", "subjectIds": ["01a2e210-b524-7009-955a-a7e96316d769"], "recommendationId": "01a2e210-b322-7041-9b99-b34069ade0e1"}', NULL, false, NULL, 152962134, 1886297267, NULL, '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 103, '2027-01-04 18:57:59.687749+00', 'AMENDMENT_PROPOSED', '{"amendmentId": "01a2e210-c567-7080-818c-c71bf17182c1", "recommendationId": "01a2e210-c4c0-7039-b7ae-9ac755969a7f"}', NULL, false, NULL, 93900441, 1485233894, '01a2e210-b2e7-703a-be62-3ede925195ab', '{"content": [{"id": "01a2e210-c567-7080-818c-c71bf17182c1", "kind": "amendment", "after": "f63b08899dfd53191c0c4601de26b8866e8f8601a73b99e097c8424a00f8d3cf", "before": null}], "amendment": [{"id": "01a2e210-c567-7080-818c-c71bf17182c1", "kind": "REPLACE", "number": 1, "parent_id": null, "text_hash": "ea8ce693c2de0b83e5f9b7b408d0efaaf215ca212edb51713294f289b08b6a40", "proposed_at": "2027-01-04T18:57:59.640562Z", "paragraph_id": "9f660dee-a45b-4c06-bdbc-81bdc70f9d4c", "proposed_by_id": "01a2e210-b2f5-708d-b57b-481c61e8dc2d", "round_table_id": "01a2e210-b315-70a9-95b8-9afc88b8ef8d", "submitted_by_id": "01a2e210-b2e7-703b-9cc0-60ae29369082", "recommendation_id": "01a2e210-c4c0-7039-b7ae-9ac755969a7f"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b2a2-7005-91df-11b183365b36', 26, '2027-01-04 18:58:00.269944+00', 'MACHINE_TRANSLATION_SWITCHED', '{"destination": "http://127.0.0.1:42021"}', NULL, false, NULL, 2072432589, 1141188041, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 18, '2027-01-04 18:58:02.176569+00', 'IDEA_POSTED', '{"ideaId": "01a2e210-cf39-7027-b7fc-2b91489287d2", "breakoutId": "01a2e210-cf10-7090-a394-b2667cf44cea", "agendaItemId": "01a2e210-cf09-7006-8ad8-9a16208e3698"}', NULL, false, NULL, 1043486322, 564747302, '01a2e210-b2e7-7038-8c55-1a00556e683a', '{"idea": [{"id": "01a2e210-cf39-7027-b7fc-2b91489287d2", "posted_at": "2027-01-04T18:58:02.160953Z", "breakout_id": "01a2e210-cf10-7090-a394-b2667cf44cea", "delegation_id": "01a2e210-b2f5-708c-8c54-5195724e605c", "is_entered_by_staff": false}], "content": [], "idea_wording": [{"id": "01a2e210-cf39-7028-ade3-1d11e6e94be1", "body": {"hash": "fe4bb9120ba50862774f874b557d3d9bafafea7be36ca219476342a776fcc90e", "salt": "a86d8dc5c496d4849fdad4849116add3"}, "kind": "CHALLENGE", "locale": "EN", "number": 1, "idea_id": "01a2e210-cf39-7027-b7fc-2b91489287d2", "author_id": "01a2e210-b2e7-7039-b18c-ce30a52fecf8", "written_at": "2027-01-04T18:58:02.160953Z"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 19, '2027-01-04 18:58:02.201994+00', 'IDEA_TOPIC_CREATED', '{"title": "Reservoirs", "locale": "EN", "ideaIds": ["01a2e210-cf39-7027-b7fc-2b91489287d2"], "topicId": "01a2e210-cf55-700f-a0de-ff7fbe191cb5", "breakoutId": "01a2e210-cf10-7090-a394-b2667cf44cea", "agendaItemId": "01a2e210-cf09-7006-8ad8-9a16208e3698"}', NULL, false, NULL, 922783980, 1043486322, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 20, '2027-01-04 18:58:02.231077+00', 'IDEA_POSTED', '{"ideaId": "01a2e210-cf75-7055-8b79-98571beb886f", "breakoutId": "01a2e210-cf10-7090-a394-b2667cf44cea", "agendaItemId": "01a2e210-cf09-7006-8ad8-9a16208e3698"}', NULL, false, NULL, 378894050, 922783980, '01a2e210-b2e7-703a-be62-3ede925195ab', '{"idea": [{"id": "01a2e210-cf75-7055-8b79-98571beb886f", "posted_at": "2027-01-04T18:58:02.215487Z", "breakout_id": "01a2e210-cf10-7090-a394-b2667cf44cea", "delegation_id": "01a2e210-b2f5-708d-b57b-481c61e8dc2d", "is_entered_by_staff": false}], "content": [], "idea_wording": [{"id": "01a2e210-cf75-7056-8690-c180592021c4", "body": {"hash": "2bf1fa335c10902b4224fa4d1fe348f8215293a34c4e93710ec84f9ffdfb3611", "salt": "892949cbe6886719c2a6c8f2de1cde41"}, "kind": "CHALLENGE", "locale": "EN", "number": 1, "idea_id": "01a2e210-cf75-7055-8b79-98571beb886f", "author_id": "01a2e210-b2e7-703b-9cc0-60ae29369082", "written_at": "2027-01-04T18:58:02.215487Z"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 21, '2027-01-04 18:58:02.261792+00', 'IDEA_TOPIC_CREATED', '{"title": "Dredging", "locale": "EN", "ideaIds": ["01a2e210-cf75-7055-8b79-98571beb886f"], "topicId": "01a2e210-cf8d-70d9-94bc-aa89dc49920d", "breakoutId": "01a2e210-cf10-7090-a394-b2667cf44cea", "agendaItemId": "01a2e210-cf09-7006-8ad8-9a16208e3698"}', NULL, false, NULL, 784526157, 378894050, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 22, '2027-01-04 18:58:02.282463+00', 'RANKING_OPENED', '{"rankingId": "01a2e210-cf9f-7056-84a7-4acd1b97ade5", "breakoutId": "01a2e210-cf10-7090-a394-b2667cf44cea", "agendaItemId": "01a2e210-cf09-7006-8ad8-9a16208e3698", "priorityCount": 1}', NULL, false, NULL, 1439965188, 784526157, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}');
INSERT INTO public.live_event VALUES
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 23, '2027-01-04 18:58:02.305703+00', 'RANKING_ANSWERED', '{"topicIds": ["01a2e210-cf55-700f-a0de-ff7fbe191cb5"], "rankingId": "01a2e210-cf9f-7056-84a7-4acd1b97ade5", "breakoutId": "01a2e210-cf10-7090-a394-b2667cf44cea", "agendaItemId": "01a2e210-cf09-7006-8ad8-9a16208e3698", "delegationId": "01a2e210-b2f5-708c-8c54-5195724e605c"}', NULL, false, NULL, 588724785, 1439965188, '01a2e210-b2e7-7038-8c55-1a00556e683a', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 24, '2027-01-04 18:58:02.38162+00', 'RANKING_ANSWERED', '{"topicIds": ["01a2e210-cf55-700f-a0de-ff7fbe191cb5"], "rankingId": "01a2e210-cf9f-7056-84a7-4acd1b97ade5", "breakoutId": "01a2e210-cf10-7090-a394-b2667cf44cea", "agendaItemId": "01a2e210-cf09-7006-8ad8-9a16208e3698", "delegationId": "01a2e210-b2f5-7095-9833-39c78bfb3349"}', NULL, false, NULL, 1318912353, 588724785, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": [], "spoken_entry": [{"id": "01a2e210-cfef-70c0-9553-191a8ff93c38", "kind": "PRIORITIES", "state": "CURRENT", "entered_at": "2027-01-04T18:58:02.357312Z", "subject_id": "01a2e210-cf9f-7056-84a7-4acd1b97ade5", "delegation_id": "01a2e210-b2f5-7095-9833-39c78bfb3349", "entered_by_id": "01a2e210-b2e8-7089-bd71-035d374f3724", "round_table_id": "01a2e210-ced5-7035-809f-bb1dee1eb07f"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 25, '2027-01-04 18:58:02.483183+00', 'RECOMMENDATION_PROPOSED', '{"recommendationId": "01a2e210-d037-7058-a7e0-fd115dab37a9"}', NULL, false, NULL, 1597690161, 1318912353, '01a2e210-b2e7-7038-8c55-1a00556e683a', '{"content": [{"id": "01a2e210-d037-7058-a7e0-fd115dab37a9", "kind": "text", "after": "80257f0637f2e1adb9b145f76a44efa9285a5e07938affba94a7ef503731ecec", "before": null}, {"id": "01a2e210-d051-70b0-8490-3ca3aba76dc5", "kind": "paragraphs", "after": "3fb2f8b0660f6faab61b8c0eb605a4b29ff0f227d424c39a6abd048d5cb9b22c", "before": null}], "recommendation_text": [{"locale": "EN", "text_hash": "5e8eab4e21de94851c076586d8a6324731a988554158a4188657ebde7ce5d918", "conformity": "ORIGINAL", "version_id": "01a2e210-d051-70b0-8490-3ca3aba76dc5", "filed_by_id": "01a2e210-b2e7-7039-b18c-ce30a52fecf8"}], "recommendation_version": [{"id": "01a2e210-d051-70b0-8490-3ca3aba76dc5", "hash": "5334314f6d151b14cddb48465d4c5532d7db4bda666c36166e0bd195ed4bf4ca", "title": {"hash": "58474dfb33e81e0d7529c563a810eabedf553830d05efda1d28615c72562c096", "salt": "0ff770ab952aadf7238f6c53a8b2be68"}, "number": 1, "created_at": "2027-01-04T18:58:02.401670Z", "created_by_id": "01a2e210-b2e7-7039-b18c-ce30a52fecf8", "original_locale": "EN", "recommendation_id": "01a2e210-d037-7058-a7e0-fd115dab37a9"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 26, '2027-01-04 18:58:02.528557+00', 'TRANSLATION_FILED', '{"locale": "FR", "version": 1, "conformed": true, "recommendationId": "01a2e210-d037-7058-a7e0-fd115dab37a9"}', NULL, false, NULL, 1833407138, 1597690161, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": [{"id": "01a2e210-d051-70b0-8490-3ca3aba76dc5", "kind": "paragraphs", "after": "8d15f4b04ab877d1aad1f0b75734186b0fa009c3b9b983e0036f9e874ab70173", "before": "3fb2f8b0660f6faab61b8c0eb605a4b29ff0f227d424c39a6abd048d5cb9b22c"}, {"id": "01a2e210-d037-7058-a7e0-fd115dab37a9", "kind": "text", "after": "26a3a4284753abce3d37dd0d733598db6523cc806772a5518f6802597e77cd27", "before": "80257f0637f2e1adb9b145f76a44efa9285a5e07938affba94a7ef503731ecec"}], "recommendation_text": [{"locale": "FR", "text_hash": "782e300ecbb953c1729aadeaec34d2241c7fd0feda8937637d61f09a16abb58f", "conformity": "CONFORMED", "version_id": "01a2e210-d051-70b0-8490-3ca3aba76dc5", "filed_by_id": "01a2e210-b2e8-7089-bd71-035d374f3724"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 116, '2027-01-04 18:58:01.456613+00', 'COMMENT_POSTED', '{"audience": "BODY", "commentId": "01a2e210-cc6e-706f-89ba-d1f8c14f94db", "recommendationId": "01a2e210-c4c0-7039-b7ae-9ac755969a7f"}', NULL, false, NULL, 1584059787, 1575987623, '01a2e210-b2e7-7038-8c55-1a00556e683a', '{"comment": [{"id": "01a2e210-cc6e-706f-89ba-d1f8c14f94db", "body": {"hash": "4835d1b7304dc466496ef65f7271f4705258dd55a169f88d06d414bd94c66eeb", "salt": "d8220216486b4d201779b026be5244d5"}, "quote": null, "audience": "BODY", "author_id": "01a2e210-b2e7-7039-b18c-ce30a52fecf8", "parent_id": null, "posted_at": "2027-01-04T18:58:01.452496Z", "paragraph_id": null, "recommendation_id": "01a2e210-c4c0-7039-b7ae-9ac755969a7f"}], "content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 117, '2027-01-04 18:58:02.014985+00', 'AGENDA_CHANGED', '{}', NULL, false, NULL, 747267793, 1584059787, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b2a2-7005-91df-11b183365b36', 27, '2027-01-04 18:58:02.141273+00', 'TRANSLATOR_ASSIGNED', '{"roundTableId": "01a2e210-ced5-7035-809f-bb1dee1eb07f", "participationId": "01a2e210-c660-7024-9188-1ea4b551419d"}', NULL, false, NULL, 2004496419, 2072432589, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b2a2-7005-91df-11b183365b36', 28, '2027-01-04 18:58:02.141292+00', 'ROUND_TABLES_CHANGED', '{"conferenceId": "01a2e210-b2a2-7005-91df-11b183365b36"}', NULL, false, NULL, 297226060, 2004496419, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": [{"id": "01a2e210-ced5-7035-809f-bb1dee1eb07f", "kind": "seats", "after": "3a8a0c94c14413142310f1cff1b5f0855f26b0601940977addb0b917b9c4f8ff", "before": null}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b2a2-7005-91df-11b183365b36', 29, '2027-01-04 18:58:02.141297+00', 'SPLIT_CHANGED', '{"isSplit": true, "conferenceId": "01a2e210-b2a2-7005-91df-11b183365b36", "plenaryItemId": "01a2e210-ce96-70c7-90ba-28e3baf9d4c0"}', NULL, false, NULL, 564747302, 297226060, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 118, '2027-01-04 18:58:02.141301+00', 'AGENDA_ITEM_TAKEN_UP', '{"previousId": "01a2e210-b31f-7067-a993-56a315d66723", "agendaItemId": "01a2e210-ce96-70c7-90ba-28e3baf9d4c0"}', NULL, false, NULL, 1069238425, 747267793, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 119, '2027-01-04 18:58:02.141306+00', 'ROUND_TABLE_SUSPENDED', '{}', NULL, false, NULL, 1098272219, 1069238425, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 120, '2027-01-04 18:58:02.141309+00', 'ROUND_TABLES_CHANGED', '{"conferenceId": "01a2e210-b2a2-7005-91df-11b183365b36"}', NULL, false, NULL, 1707703762, 1098272219, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 121, '2027-01-04 18:58:02.141311+00', 'SPLIT_CHANGED', '{"isSplit": true, "conferenceId": "01a2e210-b2a2-7005-91df-11b183365b36", "plenaryItemId": "01a2e210-ce96-70c7-90ba-28e3baf9d4c0"}', NULL, false, NULL, 564747302, 1707703762, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 1, '2027-01-04 18:58:02.141315+00', 'ROUND_TABLE_CREATED', '{}', NULL, false, '{01a2e210-b2e7-7038-8c55-1a00556e683a,01a2e210-b2e7-703a-be62-3ede925195ab,01a2e210-b2e8-707a-8b66-b43e905041b9,01a2e210-b2e8-707c-a2b8-5dafe683a433,01a2e210-b2e8-707e-a449-54c4816500eb,01a2e210-b2e8-7080-9c72-022436d3bbc5,01a2e210-b2e8-7082-8d0d-371ff4cc10b3,01a2e210-b2e7-703c-b5d5-56af59089e2e,01a2e210-b2e8-7084-a929-bd615967c521,01a2e210-b2e8-7086-8dd8-ec346261a8bb,01a2e210-b2e8-7088-97f2-da2b4f991243}', 74846090, 0, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 2, '2027-01-04 18:58:02.141318+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 1, "required": 6}, "seatId": "01a2e210-cee5-70e3-8279-c3a1d5852f59", "present": 1, "isPresent": true}', NULL, false, NULL, 1062018863, 74846090, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 3, '2027-01-04 18:58:02.141321+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 2, "required": 6}, "seatId": "01a2e210-cee5-70e4-816c-3f6d6ec1feb8", "present": 2, "isPresent": true}', NULL, false, NULL, 281605953, 1062018863, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 4, '2027-01-04 18:58:02.141325+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 3, "required": 6}, "seatId": "01a2e210-cee5-70e5-b4ad-5f178392aa81", "present": 3, "isPresent": true}', NULL, false, NULL, 977251371, 281605953, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 5, '2027-01-04 18:58:02.141328+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 4, "required": 6}, "seatId": "01a2e210-cee5-70e6-8aaa-8275a861edbf", "present": 4, "isPresent": true}', NULL, false, NULL, 2041754916, 977251371, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 6, '2027-01-04 18:58:02.14133+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 5, "required": 6}, "seatId": "01a2e210-cee5-70e7-92e5-794672041612", "present": 5, "isPresent": true}', NULL, false, NULL, 1482447583, 2041754916, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 7, '2027-01-04 18:58:02.141333+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 6, "required": 6}, "seatId": "01a2e210-cee5-70e8-b2a7-2a6cae688ecf", "present": 6, "isPresent": true}', NULL, false, NULL, 1321901122, 1482447583, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 8, '2027-01-04 18:58:02.141336+00', 'QUORUM_REACHED', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 6, "required": 6}}', NULL, false, NULL, 5027580, 1321901122, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 9, '2027-01-04 18:58:02.141338+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 7, "required": 6}, "seatId": "01a2e210-cee5-70e9-bc82-522b84697979", "present": 7, "isPresent": true}', NULL, false, NULL, 630232063, 5027580, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 10, '2027-01-04 18:58:02.141341+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 8, "required": 6}, "seatId": "01a2e210-cee5-70ea-8707-a7caa71ae8e7", "present": 8, "isPresent": true}', NULL, false, NULL, 1931515323, 630232063, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 11, '2027-01-04 18:58:02.141344+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 9, "required": 6}, "seatId": "01a2e210-cee5-70eb-8384-90fce5d42db6", "present": 9, "isPresent": true}', NULL, false, NULL, 1447493972, 1931515323, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 12, '2027-01-04 18:58:02.141347+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 10, "required": 6}, "seatId": "01a2e210-cee5-70ec-be34-401597b0db3d", "present": 10, "isPresent": true}', NULL, false, NULL, 474964629, 1447493972, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 13, '2027-01-04 18:58:02.141349+00', 'AGENDA_CHANGED', '{}', NULL, false, NULL, 270500853, 474964629, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 14, '2027-01-04 18:58:02.141352+00', 'ROUND_TABLE_OPENED', '{}', NULL, false, NULL, 2091110135, 270500853, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 15, '2027-01-04 18:58:02.141355+00', 'AGENDA_ITEM_TAKEN_UP', '{"previousId": null, "agendaItemId": "01a2e210-cf09-7006-8ad8-9a16208e3698"}', NULL, false, NULL, 1600169803, 2091110135, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 16, '2027-01-04 18:58:02.141357+00', 'BREAKOUT_OPENED', '{"locale": "EN", "question": "What helps in a dry summer?", "breakoutId": "01a2e210-cf10-7090-a394-b2667cf44cea", "hidesNames": false, "agendaItemId": "01a2e210-cf09-7006-8ad8-9a16208e3698"}', NULL, false, NULL, 941419941, 1600169803, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 27, '2027-01-04 18:58:02.625406+00', 'RECOMMENDATION_REVISED', '{"version": 2, "recommendationId": "01a2e210-d037-7058-a7e0-fd115dab37a9"}', NULL, false, NULL, 739707244, 1833407138, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": [{"id": "01a2e210-d0e5-7042-856e-03d1a0b65922", "kind": "paragraphs", "after": "b7749415714187fec7c58816faef8c9bd689d4900608bd771e36928dbaa6c45e", "before": null}, {"id": "01a2e210-d037-7058-a7e0-fd115dab37a9", "kind": "text", "after": "b544c4ed97621605477e956f25ff24eb4cc20303b088365a56f2c4970f59223b", "before": "26a3a4284753abce3d37dd0d733598db6523cc806772a5518f6802597e77cd27"}], "recommendation_text": [{"locale": "EN", "text_hash": "5e8eab4e21de94851c076586d8a6324731a988554158a4188657ebde7ce5d918", "conformity": "ORIGINAL", "version_id": "01a2e210-d0e5-7042-856e-03d1a0b65922", "filed_by_id": "01a2e210-b2e8-7089-bd71-035d374f3724"}, {"locale": "FR", "text_hash": "782e300ecbb953c1729aadeaec34d2241c7fd0feda8937637d61f09a16abb58f", "conformity": "DRAFT", "version_id": "01a2e210-d0e5-7042-856e-03d1a0b65922", "filed_by_id": "01a2e210-b2e8-7089-bd71-035d374f3724"}], "recommendation_version": [{"id": "01a2e210-d0e5-7042-856e-03d1a0b65922", "hash": "5334314f6d151b14cddb48465d4c5532d7db4bda666c36166e0bd195ed4bf4ca", "title": {"hash": "f9a8009440a9dcffd41e46608f3930a1305b0cfa043aefd4a8f04f535852f00c", "salt": "e1f7d8188ace0aa83158e291d936ee99"}, "number": 2, "created_at": "2027-01-04T18:58:02.561423Z", "created_by_id": "01a2e210-b2e8-7089-bd71-035d374f3724", "original_locale": "EN", "recommendation_id": "01a2e210-d037-7058-a7e0-fd115dab37a9"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 28, '2027-01-04 18:58:02.625486+00', 'TRANSLATION_FILED', '{"locale": "FR", "version": 2, "conformed": false, "recommendationId": "01a2e210-d037-7058-a7e0-fd115dab37a9"}', NULL, false, NULL, 208891413, 739707244, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 29, '2027-01-04 18:58:02.657481+00', 'TRANSLATION_FILED', '{"locale": "FR", "version": 2, "conformed": true, "recommendationId": "01a2e210-d037-7058-a7e0-fd115dab37a9"}', NULL, false, NULL, 425210961, 208891413, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": [], "recommendation_text": [{"locale": "FR", "text_hash": "782e300ecbb953c1729aadeaec34d2241c7fd0feda8937637d61f09a16abb58f", "conformity": "CONFORMED", "version_id": "01a2e210-d0e5-7042-856e-03d1a0b65922", "filed_by_id": "01a2e210-b2e8-7089-bd71-035d374f3724"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 30, '2027-01-04 18:58:02.720899+00', 'BALLOT_OPENED', '{"turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2e210-d13b-708f-9c56-049e35bf8558"}', NULL, false, NULL, 861364696, 425210961, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"ballot": [{"id": "01a2e210-d13b-708f-9c56-049e35bf8558", "mode": "CONSENSUS", "round": 1, "members": 10, "majority": "CONSENSUS", "question": "Shall RIVERS/1/DAN/R.1, “Shared reservoirs”, be adopted?", "opened_at": "2027-01-04T18:58:02.705984Z", "quorum_base": 10, "rule_set_id": "01a2e210-b2cd-7059-8154-92c120c3e925", "amendment_id": null, "opened_by_id": "01a2e210-b2e8-7089-bd71-035d374f3724", "subject_hash": "16a97b7fe8b4d66ec0c3adfdaa2a354897ca2046259ab1e89eaf4ee5ad4dedd6", "version_hash": "5334314f6d151b14cddb48465d4c5532d7db4bda666c36166e0bd195ed4bf4ca", "majority_name": null, "supersedes_id": null, "round_table_id": "01a2e210-ced5-7035-809f-bb1dee1eb07f", "version_number": 2, "present_at_open": 10, "previous_round_id": null, "recommendation_id": "01a2e210-d037-7058-a7e0-fd115dab37a9"}], "content": [{"id": "01a2e210-d13b-708f-9c56-049e35bf8558", "kind": "question", "after": "e1af273eaa057df2046b8e3740920b3df2b185721d4a269cc771326a41e668ba", "before": null}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-d13b-708f-9c56-049e35bf8558', 1, '2027-01-04 18:58:02.720916+00', 'BALLOT_OPENED', '{"turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2e210-d13b-708f-9c56-049e35bf8558"}', NULL, false, NULL, 63472552, 0, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 31, '2027-01-04 18:58:02.7722+00', 'BALLOT_CLOSED', '{"tally": {"for": 0, "abstain": 0, "against": 0}, "outcome": "ADOPTED", "turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2e210-d13b-708f-9c56-049e35bf8558"}', NULL, false, NULL, 1555246277, 861364696, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": [{"id": "01a2e210-d13b-708f-9c56-049e35bf8558", "kind": "roll", "after": "d0f1b8cf45d2032b708b381a694656a786c6931cc63ee0b165db2389c4ba4063", "before": null}, {"id": "01a2e210-d13b-708f-9c56-049e35bf8558", "kind": "result", "after": "712f2d729c8f597d61af52f70b139c869c6b5acea1f25509a72f7a7251f885ee", "before": null}], "decision": [{"margin": 0, "papers": null, "quorum": 6, "members": 10, "outcome": "ADOPTED", "citation": "Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.", "eligible": 10, "majority": "CONSENSUS", "ballot_id": "01a2e210-d13b-708f-9c56-049e35bf8558", "roll_hash": "9f987430ce44c3d226378b99fa22f6c8a96c5d8e3dc35ccd3ea12158f430a5c1", "threshold": 0, "votes_for": 0, "decided_at": "2027-01-04T18:58:02.767940Z", "objections": 0, "proof_hash": "7ea8c6fefca7b71195abcaf6fd4a4dd56a546ac663bee8a3f799ce5aec81bf85", "abstentions": 0, "explanation": "Adopted by consensus: Nobody objected. 10 of 10 delegations were present; the quorum is 6.", "quorum_base": 10, "votes_against": 0, "present_at_open": 10, "counting_version": 2, "present_at_close": 10}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-d13b-708f-9c56-049e35bf8558', 2, '2027-01-04 18:58:02.772218+00', 'BALLOT_CLOSED', '{"tally": {"for": 0, "abstain": 0, "against": 0}, "outcome": "ADOPTED", "turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2e210-d13b-708f-9c56-049e35bf8558"}', NULL, false, NULL, 1044232150, 63472552, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 32, '2027-01-04 18:58:02.83564+00', 'VOTE_INTENTION_RECORDED', '{"ballotId": "01a2e210-d13b-708f-9c56-049e35bf8558", "delegationId": "01a2e210-b2f5-7095-9833-39c78bfb3349"}', NULL, false, NULL, 1852376905, 1555246277, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": [], "spoken_entry": [{"id": "01a2e210-d1ca-7003-b77c-45f8bc28034e", "kind": "RESERVATION", "state": "CURRENT", "entered_at": "2027-01-04T18:58:02.827055Z", "subject_id": "01a2e210-d13b-708f-9c56-049e35bf8558", "delegation_id": "01a2e210-b2f5-7095-9833-39c78bfb3349", "entered_by_id": "01a2e210-b2e8-7089-bd71-035d374f3724", "round_table_id": "01a2e210-ced5-7035-809f-bb1dee1eb07f"}], "consensus_reservation": [{"id": "01a2e210-d1ce-7046-bba3-64c441c34e35", "number": 1, "ballot_id": "01a2e210-d13b-708f-9c56-049e35bf8558", "statement": {"hash": "8e18e0cfe246e52a844bfebe0e4ad58c72676e8f5c41a99fa89e6c7700735b6d", "salt": "5028feeb0a04d4491dadc2fa7196d0c7"}, "delegate_id": "01a2e210-b30a-7080-91c2-c9715c70fdcf", "recorded_at": "2027-01-04T18:58:02.831511Z", "delegation_id": "01a2e210-b2f5-7095-9833-39c78bfb3349"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-d13b-708f-9c56-049e35bf8558', 3, '2027-01-04 18:58:02.835698+00', 'VOTE_INTENTION_RECORDED', '{"ballotId": "01a2e210-d13b-708f-9c56-049e35bf8558", "delegationId": "01a2e210-b2f5-7095-9833-39c78bfb3349"}', NULL, false, NULL, 46984897, 1044232150, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 33, '2027-01-04 18:58:02.850509+00', 'DECISION_DECLARED', '{"ballotId": "01a2e210-d13b-708f-9c56-049e35bf8558"}', NULL, false, NULL, 1854119919, 1852376905, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": [{"id": "01a2e210-d13b-708f-9c56-049e35bf8558", "kind": "result", "after": "45757de978c0f374251b454f674180a9e9c9849503cb06a9bb6776c9d2529f7b", "before": "712f2d729c8f597d61af52f70b139c869c6b5acea1f25509a72f7a7251f885ee"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-d13b-708f-9c56-049e35bf8558', 4, '2027-01-04 18:58:02.850538+00', 'DECISION_DECLARED', '{"ballotId": "01a2e210-d13b-708f-9c56-049e35bf8558"}', NULL, false, NULL, 827655619, 46984897, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b2a2-7005-91df-11b183365b36', 30, '2027-01-04 18:58:02.955694+00', 'SPLIT_CHANGED', '{"isSplit": false, "conferenceId": "01a2e210-b2a2-7005-91df-11b183365b36", "plenaryItemId": "01a2e210-ce96-70c7-90ba-28e3baf9d4c0"}', NULL, false, NULL, 1964313323, 564747302, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": [{"id": "01a2e210-d21e-7086-9976-6cec6e51303f", "kind": "text", "after": "8b6172fbfc247c72d60bedda9a28322791b5ae8b686c0f0fc268a7c50b6ad174", "before": null}, {"id": "01a2e210-d22c-70df-8768-09f01324205d", "kind": "paragraphs", "after": "2fbfc45575581c3ae391c7632aea54785aebcd598dfb4fd31fd74843aea97f38", "before": null}], "reported_topic": [{"id": "01a2e210-d219-701e-9b1e-c1ca16fa1e67", "rank": 1, "count": 2, "title": {"hash": "94b6d6a2616dc4bf3cda03abdde381d65475b56b46a6e9e49707bf9cdb823a01", "salt": "2da0f0b10409f400b1ca4d7f8e98d8a9"}, "topic_id": "01a2e210-cf55-700f-a0de-ff7fbe191cb5", "report_id": "01a2e210-d211-70bc-8a6a-e18e99fcf311"}, {"id": "01a2e210-d219-701f-9703-3436065f7259", "rank": 2, "count": 0, "title": {"hash": "19097184a81b3bb485fa5519b886bfba8cf30d153ea0a7cdf9ac8aa292b6402f", "salt": "1bff06e711663acf578287db6077ccf5"}, "topic_id": "01a2e210-cf8d-70d9-94bc-aa89dc49920d", "report_id": "01a2e210-d211-70bc-8a6a-e18e99fcf311"}], "recommendation_text": [{"locale": "EN", "text_hash": "5e8eab4e21de94851c076586d8a6324731a988554158a4188657ebde7ce5d918", "conformity": "ORIGINAL", "version_id": "01a2e210-d22c-70df-8768-09f01324205d", "filed_by_id": "01a2e210-b2e8-7089-bd71-035d374f3724"}, {"locale": "FR", "text_hash": "782e300ecbb953c1729aadeaec34d2241c7fd0feda8937637d61f09a16abb58f", "conformity": "CONFORMED", "version_id": "01a2e210-d22c-70df-8768-09f01324205d", "filed_by_id": "01a2e210-b2e8-7089-bd71-035d374f3724"}], "recommendation_version": [{"id": "01a2e210-d22c-70df-8768-09f01324205d", "hash": "5334314f6d151b14cddb48465d4c5532d7db4bda666c36166e0bd195ed4bf4ca", "title": {"hash": "55ef5101a243475e2abff4f64ccac8ed339f814c256f56ed6ee4212ef9906a89", "salt": "edf1f1338e4f3d6f2a17c410154811d7"}, "number": 1, "created_at": "2027-01-04T18:58:02.869670Z", "created_by_id": "01a2e210-b2e8-7089-bd71-035d374f3724", "original_locale": "EN", "recommendation_id": "01a2e210-d21e-7086-9976-6cec6e51303f"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 122, '2027-01-04 18:58:02.955826+00', 'PRIORITY_TABLE_CHANGED', '{"change": "REPORT", "reportId": "01a2e210-d211-70bc-8a6a-e18e99fcf311"}', NULL, false, NULL, 879450301, 564747302, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 123, '2027-01-04 18:58:02.955832+00', 'RECOMMENDATION_RECEIVED', '{"recommendationId": "01a2e210-d21e-7086-9976-6cec6e51303f"}', NULL, false, NULL, 2025583394, 879450301, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 124, '2027-01-04 18:58:02.955836+00', 'ROUND_TABLE_RESUMED', '{}', NULL, false, NULL, 1139450098, 2025583394, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 125, '2027-01-04 18:58:02.95584+00', 'PRIORITY_TABLE_SHOWN', '{"isShown": true, "agendaItemId": "01a2e210-ce96-70c7-90ba-28e3baf9d4c0"}', NULL, false, NULL, 1788415397, 1139450098, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 126, '2027-01-04 18:58:02.955843+00', 'SPLIT_CHANGED', '{"isSplit": false, "conferenceId": "01a2e210-b2a2-7005-91df-11b183365b36", "plenaryItemId": "01a2e210-ce96-70c7-90ba-28e3baf9d4c0"}', NULL, false, NULL, 2128418105, 1788415397, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 34, '2027-01-04 18:58:02.955847+00', 'RANKING_CLOSED', '{"result": [{"rank": 1, "count": 2, "topicId": "01a2e210-cf55-700f-a0de-ff7fbe191cb5"}, {"rank": 2, "count": 0, "topicId": "01a2e210-cf8d-70d9-94bc-aa89dc49920d"}], "rankingId": "01a2e210-cf9f-7056-84a7-4acd1b97ade5", "breakoutId": "01a2e210-cf10-7090-a394-b2667cf44cea", "agendaItemId": "01a2e210-cf09-7006-8ad8-9a16208e3698"}', NULL, false, NULL, 521941686, 1854119919, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 35, '2027-01-04 18:58:02.955851+00', 'BREAKOUT_CLOSED', '{"breakoutId": "01a2e210-cf10-7090-a394-b2667cf44cea", "agendaItemId": "01a2e210-cf09-7006-8ad8-9a16208e3698"}', NULL, false, NULL, 1060234518, 521941686, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 36, '2027-01-04 18:58:02.955854+00', 'PRIORITIES_REPORTED', '{"reportId": "01a2e210-d211-70bc-8a6a-e18e99fcf311", "rankingId": "01a2e210-cf9f-7056-84a7-4acd1b97ade5", "breakoutId": "01a2e210-cf10-7090-a394-b2667cf44cea", "answerCount": 2, "agendaItemId": "01a2e210-cf09-7006-8ad8-9a16208e3698"}', NULL, false, NULL, 674138895, 1060234518, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 37, '2027-01-04 18:58:02.955857+00', 'RECOMMENDATION_FORWARDED', '{"recommendationId": "01a2e210-d037-7058-a7e0-fd115dab37a9"}', NULL, false, NULL, 1051269034, 674138895, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 38, '2027-01-04 18:58:02.95586+00', 'AGENDA_ITEM_CLOSED', '{"agendaItemId": "01a2e210-cf09-7006-8ad8-9a16208e3698"}', NULL, false, NULL, 1216233012, 1051269034, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 39, '2027-01-04 18:58:02.955863+00', 'DELEGATE_CHECKED_OUT', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 9, "required": 6}, "seatId": "01a2e210-cee5-70e3-8279-c3a1d5852f59", "present": 9, "isPresent": false}', NULL, false, NULL, 1347318583, 1216233012, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 40, '2027-01-04 18:58:02.955866+00', 'DELEGATE_CHECKED_OUT', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 8, "required": 6}, "seatId": "01a2e210-cee5-70e4-816c-3f6d6ec1feb8", "present": 8, "isPresent": false}', NULL, false, NULL, 1475406131, 1347318583, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 41, '2027-01-04 18:58:02.955869+00', 'DELEGATE_CHECKED_OUT', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 7, "required": 6}, "seatId": "01a2e210-cee5-70e5-b4ad-5f178392aa81", "present": 7, "isPresent": false}', NULL, false, NULL, 1631789406, 1475406131, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 42, '2027-01-04 18:58:02.955871+00', 'DELEGATE_CHECKED_OUT', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 6, "required": 6}, "seatId": "01a2e210-cee5-70e6-8aaa-8275a861edbf", "present": 6, "isPresent": false}', NULL, false, NULL, 1271201365, 1631789406, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 43, '2027-01-04 18:58:02.955874+00', 'DELEGATE_CHECKED_OUT', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 5, "required": 6}, "seatId": "01a2e210-cee5-70e7-92e5-794672041612", "present": 5, "isPresent": false}', NULL, false, NULL, 1724544422, 1271201365, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 44, '2027-01-04 18:58:02.95592+00', 'QUORUM_LOST', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 5, "required": 6}}', NULL, false, NULL, 1750893890, 1724544422, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 45, '2027-01-04 18:58:02.955923+00', 'DELEGATE_CHECKED_OUT', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 4, "required": 6}, "seatId": "01a2e210-cee5-70e8-b2a7-2a6cae688ecf", "present": 4, "isPresent": false}', NULL, false, NULL, 2100960529, 1750893890, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 46, '2027-01-04 18:58:02.955926+00', 'DELEGATE_CHECKED_OUT', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 3, "required": 6}, "seatId": "01a2e210-cee5-70e9-bc82-522b84697979", "present": 3, "isPresent": false}', NULL, false, NULL, 866686041, 2100960529, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 47, '2027-01-04 18:58:02.955929+00', 'DELEGATE_CHECKED_OUT', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 2, "required": 6}, "seatId": "01a2e210-cee5-70ea-8707-a7caa71ae8e7", "present": 2, "isPresent": false}', NULL, false, NULL, 289905652, 866686041, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 48, '2027-01-04 18:58:02.955932+00', 'DELEGATE_CHECKED_OUT', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 1, "required": 6}, "seatId": "01a2e210-cee5-70eb-8384-90fce5d42db6", "present": 1, "isPresent": false}', NULL, false, NULL, 1822351965, 289905652, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 49, '2027-01-04 18:58:02.955934+00', 'DELEGATE_CHECKED_OUT', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 0, "required": 6}, "seatId": "01a2e210-cee5-70ec-be34-401597b0db3d", "present": 0, "isPresent": false}', NULL, false, NULL, 1510396430, 1822351965, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 50, '2027-01-04 18:58:02.955937+00', 'ROUND_TABLE_SUSPENDED', '{}', NULL, false, NULL, 1125865156, 1510396430, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 51, '2027-01-04 18:58:02.95594+00', 'SPLIT_CHANGED', '{"isSplit": false, "conferenceId": "01a2e210-b2a2-7005-91df-11b183365b36", "plenaryItemId": "01a2e210-ce96-70c7-90ba-28e3baf9d4c0"}', NULL, false, NULL, 2128418105, 1125865156, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 127, '2027-01-04 18:58:02.970076+00', 'AGENDA_ITEM_TAKEN_UP', '{"previousId": "01a2e210-ce96-70c7-90ba-28e3baf9d4c0", "agendaItemId": "01a2e210-b31f-7067-a993-56a315d66723"}', NULL, false, NULL, 1221544800, 2128418105, '01a2e210-b2e8-708a-a419-df1e95a13057', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b2a2-7005-91df-11b183365b36', 31, '2027-01-04 18:58:03.261783+00', 'DELEGATIONS_ADDED', '{"conferenceId": "01a2e210-b2a2-7005-91df-11b183365b36", "delegationIds": ["01a2e210-d35b-709e-bb2d-a3b345940ac7"]}', NULL, false, NULL, 1515121311, 1964313323, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": [{"id": "01a2e210-d35b-709e-bb2d-a3b345940ac7", "kind": "delegation", "after": "4c2316ceb5e7d099d8dd3f659169a2611c456aac129f807c3032738d8f27799f", "before": null}, {"id": "01a2e210-d35b-709e-bb2d-a3b345940ac7", "kind": "membership", "after": "078d4c28113546ae24497dbb641ba16da9a52ba5add0b49e904b1b8e02d781b2", "before": null}, {"id": "01a2e210-b315-70a9-95b8-9afc88b8ef8d", "kind": "seats", "after": "3e998f69253f76dd71f9b881754011a8a7b31ab8fc5cced89ae8b8756fe483c2", "before": "00abd0284f4cdbac7000a077ff0aa4e7afe0bc27de47026eef3708976d2cdcd5"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b2a2-7005-91df-11b183365b36', 32, '2027-01-04 18:58:03.2618+00', 'DELEGATE_ADDED', '{"delegateId": "01a2e210-d379-7054-9b41-d71c88c11b19", "delegationId": "01a2e210-d35b-709e-bb2d-a3b345940ac7"}', NULL, false, '{01a2e210-d2ca-70ce-9ced-44f020390818}', 1645947115, 1515121311, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 128, '2027-01-04 18:58:03.261805+00', 'SEATS_CHANGED', '{"quorum": {"base": 12, "basis": "MEMBERS", "present": 10, "required": 7}, "seatedIds": ["01a2e210-d35b-709e-bb2d-a3b345940ac7"], "unseatedIds": []}', NULL, false, NULL, 1070058294, 1221544800, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 129, '2027-01-04 18:58:03.261809+00', 'DELEGATIONS_ADDED', '{"conferenceId": "01a2e210-b2a2-7005-91df-11b183365b36", "delegationIds": ["01a2e210-d35b-709e-bb2d-a3b345940ac7"]}', NULL, false, NULL, 956048707, 1070058294, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 130, '2027-01-04 18:58:03.261812+00', 'DELEGATE_ADDED', '{"delegateId": "01a2e210-d379-7054-9b41-d71c88c11b19", "delegationId": "01a2e210-d35b-709e-bb2d-a3b345940ac7"}', NULL, false, '{01a2e210-d2ca-70ce-9ced-44f020390818}', 1645947115, 956048707, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b53a-7049-98be-3a3bfe14681c', 15, '2027-01-04 18:58:03.261816+00', 'DELEGATE_ADDED', '{"delegateId": "01a2e210-d379-7054-9b41-d71c88c11b19", "delegationId": "01a2e210-d35b-709e-bb2d-a3b345940ac7"}', NULL, false, '{01a2e210-d2ca-70ce-9ced-44f020390818}', 1768551311, 284483600, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b6c1-7092-a7a9-10f2635418c4', 15, '2027-01-04 18:58:03.26182+00', 'DELEGATE_ADDED', '{"delegateId": "01a2e210-d379-7054-9b41-d71c88c11b19", "delegationId": "01a2e210-d35b-709e-bb2d-a3b345940ac7"}', NULL, false, '{01a2e210-d2ca-70ce-9ced-44f020390818}', 1768551311, 284483600, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b826-70b5-bf50-0f1a0ade8f54', 7, '2027-01-04 18:58:03.261823+00', 'DELEGATE_ADDED', '{"delegateId": "01a2e210-d379-7054-9b41-d71c88c11b19", "delegationId": "01a2e210-d35b-709e-bb2d-a3b345940ac7"}', NULL, false, '{01a2e210-d2ca-70ce-9ced-44f020390818}', 1768551311, 284483600, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-bea0-70a4-9601-9d00f397856e', 15, '2027-01-04 18:58:03.26183+00', 'DELEGATE_ADDED', '{"delegateId": "01a2e210-d379-7054-9b41-d71c88c11b19", "delegationId": "01a2e210-d35b-709e-bb2d-a3b345940ac7"}', NULL, false, '{01a2e210-d2ca-70ce-9ced-44f020390818}', 1768551311, 284483600, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-c06d-70a4-a90e-f80f1fbe2d8e', 5, '2027-01-04 18:58:03.261833+00', 'DELEGATE_ADDED', '{"delegateId": "01a2e210-d379-7054-9b41-d71c88c11b19", "delegationId": "01a2e210-d35b-709e-bb2d-a3b345940ac7"}', NULL, false, '{01a2e210-d2ca-70ce-9ced-44f020390818}', 1768551311, 284483600, NULL, NULL),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 52, '2027-01-04 18:58:03.261836+00', 'DELEGATIONS_ADDED', '{"conferenceId": "01a2e210-b2a2-7005-91df-11b183365b36", "delegationIds": ["01a2e210-d35b-709e-bb2d-a3b345940ac7"]}', NULL, false, NULL, 956048707, 2128418105, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b2a2-7005-91df-11b183365b36', 33, '2027-01-04 18:58:03.298365+00', 'CONFERENCE_CHANGED', '{"conferenceId": "01a2e210-b2a2-7005-91df-11b183365b36"}', NULL, false, NULL, 1540657696, 1645947115, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": [{"id": "01a2e210-b2a2-7005-91df-11b183365b36", "kind": "conference", "after": "da736469ec98c5c68c71ffeebebd847e42626a77e1b46fc9b423405634c02aea", "before": "cbef59f1dc9e9705be79ddc74913d3e4f74cfa26a74998743235684d54079cee"}], "former_venue": [{"id": "01a2e210-d39a-70e4-ad3c-b365dd8b0a50", "city": {"hash": "81826eacfdf1cd586b37e6ddfe5b5a7db6074515e6bed3994b47445436b47082", "salt": "a6fd3691bac09090e3730c4297825b8c"}, "ends_on": "2026-05-12", "starts_on": "2026-05-11", "time_zone": "Europe/Ljubljana", "replaced_at": "2027-01-04T18:58:03.290904Z", "conference_id": "01a2e210-b2a2-7005-91df-11b183365b36"}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 131, '2027-01-04 18:58:03.298385+00', 'CONFERENCE_CHANGED', '{"conferenceId": "01a2e210-b2a2-7005-91df-11b183365b36"}', NULL, false, NULL, 1856417145, 1645947115, '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"content": []}'),
	('01a2e210-d3b5-7048-ba05-01f50cc2e23c', '01a2e210-d3b5-7048-ba05-01f50cc2e23c', 1, '2027-01-04 18:58:03.368632+00', 'CONFERENCE_LOADED', '{"isDemo": false, "people": 1, "roundTables": 1}', NULL, false, NULL, 1040066240, 0, '01a2e210-9d0b-70cf-b8d6-0e1f9931845d', '{"content": [{"id": "01a2e210-d3b5-7048-ba05-01f50cc2e23c", "kind": "conference", "after": "8bed4e0fac5e059a607e0b0aa60268eec2c688001156a348ac25291cff89837f", "before": null}, {"id": "01a2e210-d3d3-700e-b6ba-e2d697998b3e", "kind": "seats", "after": "6270323dc33ee6b5f4449d8f8fc74bcb2564eb7f11a5b88e549a01941642fd50", "before": null}]}'),
	('01a2e210-d3b5-7048-ba05-01f50cc2e23c', '01a2e210-d3b5-7048-ba05-01f50cc2e23c', 2, '2027-01-04 18:58:03.368711+00', 'JOINING_OPENED', '{"conferenceId": "01a2e210-d3b5-7048-ba05-01f50cc2e23c", "allowsNewCountries": true}', NULL, false, NULL, 1738183182, 1040066240, '01a2e210-9d0b-70cf-b8d6-0e1f9931845d', '{"content": []}'),
	('01a2e210-d3b5-7048-ba05-01f50cc2e23c', '01a2e210-d3b5-7048-ba05-01f50cc2e23c', 3, '2027-01-04 18:58:03.375173+00', 'CONTINUED_AS_SECRETARIAT', '{"accountId": "01a2e210-d3c9-70ba-b72b-d9fb18c6a1d9"}', NULL, false, NULL, 990096363, 1738183182, '01a2e210-9d0b-70cf-b8d6-0e1f9931845d', '{"content": []}'),
	('01a2e210-d407-7065-ae29-09d862459a8f', '01a2e210-d407-7065-ae29-09d862459a8f', 1, '2027-01-04 18:58:03.462574+00', 'CONFERENCE_LOADED', '{"isDemo": false, "people": 12, "roundTables": 1}', NULL, false, NULL, 1603963899, 0, '01a2e210-9d0b-70cf-b8d6-0e1f9931845d', '{"content": [{"id": "01a2e210-d407-7065-ae29-09d862459a8f", "kind": "conference", "after": "ea1aeecf57abba6a0fc7f21b9cde422359edb3021aa06025da7030a2f1dee409", "before": null}, {"id": "01a2e210-d415-70d7-adee-fbdb7c021b59", "kind": "delegation", "after": "5611f9aeef1f13e1ad42bf284523f1bb23444bc93d710776c65f316a92819c69", "before": null}, {"id": "01a2e210-d415-70d8-b09b-4dfc0035d270", "kind": "delegation", "after": "bec77fb4425d5add12d4506208393ff9f56808c0f166a44a722d01e7167bb68d", "before": null}, {"id": "01a2e210-d415-70dc-8e26-53a5d1dcfd8b", "kind": "delegation", "after": "9c4019d5bfbcc6fde262a423b0c645b81477d1f5c7c7bb1c3b74bb0ba6d058c1", "before": null}, {"id": "01a2e210-d415-70da-bbac-8309544e31c4", "kind": "delegation", "after": "aceeefbaba6b83d662606f6a9919afea9bc770e7bacb6eec82af0f5606fe80b7", "before": null}, {"id": "01a2e210-d415-70db-a17e-c420298600ec", "kind": "delegation", "after": "b3c6c060f41d3e3ea715de81c74c1024b8fb595e7b54d0bc6ad6b2f12195f26b", "before": null}, {"id": "01a2e210-d415-70dd-8aaf-cd7e5dd81dfc", "kind": "delegation", "after": "c82760ea1400e6eb7815ae0ba87f68c42a316ecfde66f7e6c93be518e4f7236c", "before": null}, {"id": "01a2e210-d415-70de-9dfd-a79dae0fad3e", "kind": "delegation", "after": "3a44360a9776ab846d2d4265f738d2a56360d63ba2fb51847f2bd930c5a0101d", "before": null}, {"id": "01a2e210-d415-70e0-9ecf-cef74b9e844e", "kind": "delegation", "after": "aed6c3c820fd0d19e06207dc11087307306ccd1ae99a98509cfbf9e47fe6fe11", "before": null}, {"id": "01a2e210-d415-70df-89c7-95e62a2994cb", "kind": "delegation", "after": "5de55bd5caffdc61d96c9e2ca54b9cfbe35eef5facc2f92d3d0daa66ff9dc9e9", "before": null}, {"id": "01a2e210-d415-70d9-957f-d18cafda3b51", "kind": "delegation", "after": "cb11b0cdf5f2c01d41180d6f551aa49f418bbcfa914f4c90c0121d1bc5d8fb6c", "before": null}, {"id": "01a2e210-d415-70d7-adee-fbdb7c021b59", "kind": "membership", "after": "14ef0f7f3d274b79f0245b45691a9e945baf3d6816cef57d6e4c490c76c88c0d", "before": null}, {"id": "01a2e210-d415-70d8-b09b-4dfc0035d270", "kind": "membership", "after": "3151a01f099b261777a6cceabc5f3178b347b33126a1ea7e94a1a8d19e1139a6", "before": null}, {"id": "01a2e210-d415-70dc-8e26-53a5d1dcfd8b", "kind": "membership", "after": "d404500490f89c08584dae2f454589e0f83da705614e16695c68a1b1d3bc9456", "before": null}, {"id": "01a2e210-d415-70da-bbac-8309544e31c4", "kind": "membership", "after": "741d1376b7171981df0428571240c90d145fc805cca0d20b660e6d2f8f8513e3", "before": null}, {"id": "01a2e210-d415-70db-a17e-c420298600ec", "kind": "membership", "after": "de212a3624e0c130089f348c0a75f99ae72ab44734d235edc7e765ba75267e96", "before": null}, {"id": "01a2e210-d415-70dd-8aaf-cd7e5dd81dfc", "kind": "membership", "after": "00db27c81fbb9d9b19fcb089e61370ff25c60afac6f331a045b36f1cc3f72b2b", "before": null}, {"id": "01a2e210-d415-70de-9dfd-a79dae0fad3e", "kind": "membership", "after": "4dae480efbc247962cafcafd0fe761db7638618d506c4be3b0bf04e812cf023b", "before": null}, {"id": "01a2e210-d415-70e0-9ecf-cef74b9e844e", "kind": "membership", "after": "45ec2b3f87225a451dad5496369f216c2eece3005baadb609cfe3a1cdd3d24c5", "before": null}, {"id": "01a2e210-d415-70df-89c7-95e62a2994cb", "kind": "membership", "after": "f1788902d43e9a40a9d92dba85ca7852d2b93349821270cae2c2a9122031d269", "before": null}, {"id": "01a2e210-d415-70d9-957f-d18cafda3b51", "kind": "membership", "after": "e4c149a29ecc84e68d6cee069c9924422fdb81c4f218aa42132412e5ba3d173a", "before": null}, {"id": "01a2e210-d421-7088-8047-4475be6ac2af", "kind": "seats", "after": "53d83919e333ac23df203635ea8697451a43894c2f0c94014a7955f9df7d8428", "before": null}, {"id": "01a2e210-d42a-70b1-94cb-c4d869a764cd", "kind": "text", "after": "81e4e87bd548d440c1a1b625943825eafb9c2ab1ee996940349a787620d3a37e", "before": null}, {"id": "01a2e210-d42a-70b4-8264-df176473cb5e", "kind": "text", "after": "5321dbb80fd8e8d56f4b351429452a7603dea74fa36d14f6571597345881f409", "before": null}, {"id": "01a2e210-d42b-7038-849e-4588a5783668", "kind": "text", "after": "5dbc096513cd72a630e2ae053430c0bb01f2a01c4c028ebc0c5c202d9724603c", "before": null}, {"id": "01a2e210-d42b-703b-80c5-6c4dc9ce1d73", "kind": "text", "after": "a7235e3036bec2289e32a265a3b763ec682065260a9b61659933865207fc65e6", "before": null}, {"id": "01a2e210-d42c-705f-98df-fa958e128b8c", "kind": "text", "after": "0014549d5409988662d15dc2e01b378935aa9c4f0d22a337dfd770edadc0ac85", "before": null}, {"id": "01a2e210-d42c-7060-92df-fd68a7dff807", "kind": "paragraphs", "after": "2b7603eb3aaab89fcbad4907a788b86cc8c3e80084031846a7080f2f8771b4a7", "before": null}, {"id": "01a2e210-d42b-703c-90de-6a827d766920", "kind": "paragraphs", "after": "8ec67cde413568ecf33fd5bdc4f82954c6284a26155f7506065246bf8f69ced4", "before": null}, {"id": "01a2e210-d42b-7039-a458-da7d5788b8e4", "kind": "paragraphs", "after": "f6e445360a144b555921bbef4ee096e9b6c33fafa93d5713529c07a5c4b1d422", "before": null}, {"id": "01a2e210-d42a-70b5-bf18-cee116c76441", "kind": "paragraphs", "after": "94426c9fa4f41b018781ebe06bb3b3555c7c901a6fa97404c5c4c3e49a95797f", "before": null}, {"id": "01a2e210-d42a-70b2-87e8-a82a136662ad", "kind": "paragraphs", "after": "0322a87000614ee2b2a904824e4eacef8709407390675a0c38784c20f1fd6082", "before": null}]}'),
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b2a2-7005-91df-11b183365b36', 34, '2027-01-04 18:58:09.232953+00', 'EVENTS_KEPT', '{"days": 36500}', NULL, false, NULL, 1850961782, 1540657696, NULL, '{"content": []}'),
	('01a2e210-d407-7065-ae29-09d862459a8f', '01a2e210-d407-7065-ae29-09d862459a8f', 2, '2027-01-04 18:58:13.549064+00', 'EVENTS_KEPT', '{"days": 36500}', NULL, false, NULL, 1978592425, 1603963899, NULL, '{"content": []}'),
	('01a2e210-d3b5-7048-ba05-01f50cc2e23c', '01a2e210-d3b5-7048-ba05-01f50cc2e23c', 4, '2027-01-04 18:58:16.910425+00', 'EVENTS_KEPT', '{"days": 36500}', NULL, false, NULL, 720025013, 990096363, NULL, '{"content": []}');


--
-- Data for Name: live_incarnation; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.live_incarnation VALUES
	(true, '7727025244481432079:00000001:26366');


--
-- Data for Name: live_retention; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.live_retention VALUES
	('01a2e210-b2a2-7005-91df-11b183365b36', 36500),
	('01a2e210-d407-7065-ae29-09d862459a8f', 36500),
	('01a2e210-d3b5-7048-ba05-01f50cc2e23c', 36500);


--
-- Data for Name: live_taken; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.live_taken VALUES
	('01a2e210-b315-70a9-95b8-9afc88b8ef8d', 131, 0),
	('01a2e210-ced5-7035-809f-bb1dee1eb07f', 53, 0),
	('01a2e210-b2a2-7005-91df-11b183365b36', 34, 0),
	('01a2e210-d3b5-7048-ba05-01f50cc2e23c', 4, 0),
	('01a2e210-d407-7065-ae29-09d862459a8f', 2, 0);


--
-- Data for Name: live_topic; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.live_topic VALUES
	('01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b2a2-7005-91df-11b183365b36', NULL, 1, 34, 1, 1850961782, false, false),
	('01a2e210-d13b-708f-9c56-049e35bf8558', '01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 1, 4, 1, 827655619, false, false),
	('01a2e210-b53a-7049-98be-3a3bfe14681c', '01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 1, 15, 1, 1768551311, false, false),
	('01a2e210-b6c1-7092-a7a9-10f2635418c4', '01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 1, 15, 1, 1768551311, false, false),
	('01a2e210-b826-70b5-bf50-0f1a0ade8f54', '01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 1, 7, 1, 1768551311, false, false),
	('01a2e210-bea0-70a4-9601-9d00f397856e', '01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 1, 15, 1, 1768551311, false, false),
	('01a2e210-c06d-70a4-a90e-f80f1fbe2d8e', '01a2e210-b2a2-7005-91df-11b183365b36', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 1, 5, 1, 1768551311, false, false),
	('01a2e210-b315-70a9-95b8-9afc88b8ef8d', '01a2e210-b2a2-7005-91df-11b183365b36', NULL, 1, 131, 1, 1856417145, false, false),
	('01a2e210-ced5-7035-809f-bb1dee1eb07f', '01a2e210-b2a2-7005-91df-11b183365b36', NULL, 1, 53, 1, 1856417145, false, false),
	('01a2e210-d3d3-700e-b6ba-e2d697998b3e', '01a2e210-d3b5-7048-ba05-01f50cc2e23c', NULL, 1, 0, 1, 0, false, false),
	('01a2e210-d421-7088-8047-4475be6ac2af', '01a2e210-d407-7065-ae29-09d862459a8f', NULL, 1, 0, 1, 0, false, false),
	('01a2e210-d407-7065-ae29-09d862459a8f', '01a2e210-d407-7065-ae29-09d862459a8f', NULL, 1, 2, 1, 1978592425, false, false),
	('01a2e210-d3b5-7048-ba05-01f50cc2e23c', '01a2e210-d3b5-7048-ba05-01f50cc2e23c', NULL, 1, 4, 1, 720025013, false, false);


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
	(107, 1764000333000, 'CreateProposal1764000333000'),
	(108, 1764000340500, 'WebhookChanges1764000340500'),
	(109, 1764000345000, 'CreateUsedKey1764000345000'),
	(110, 1764000350000, 'CopyItemsToRegions1764000350000'),
	(111, 1764000350100, 'SplitByRegion1764000350100'),
	(112, 1764000360000, 'RememberPeople1764000360000'),
	(113, 1764000370000, 'EnterWhatIsSaidAloud1764000370000'),
	(114, 1764000380000, 'TranslateAfterAdoption1764000380000'),
	(115, 1764000380100, 'NameLanguagesOfWords1764000380100'),
	(116, 1764000380200, 'ForgetTranslationsOfDiscarded1764000380200'),
	(117, 1764000390000, 'LinkPracticeCopies1764000390000'),
	(118, 1764000390100, 'KeepVenues1764000390100'),
	(119, 1764000390200, 'RecordReplacedTitles1764000390200'),
	(120, 1764000390300, 'KeepRegionsOfFollowUp1764000390300'),
	(121, 1764000390400, 'HashCorrigenda1764000390400');


--
-- Data for Name: notice; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.notice VALUES
	('01a2e210-baab-7074-9516-e4b07559c3e7', '01a2e210-b2e7-7039-b18c-ce30a52fecf8', 'AMENDMENT', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', '01a2e210-b2f5-708c-8c54-5195724e605c', NULL, '01a2e210-ba6e-70c7-a15f-571d81f322e9', NULL, NULL, NULL, false, '2027-01-04 18:57:56.909892+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2e210-c043-7060-b077-b6c332aab9ec', '01a2e210-b2e7-7039-b18c-ce30a52fecf8', 'AMENDMENT', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', '01a2e210-b2f5-708c-8c54-5195724e605c', NULL, '01a2e210-c02a-7018-ba10-09c67e195e4e', NULL, NULL, NULL, false, '2027-01-04 18:57:58.343872+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2e210-c57f-7003-96fb-5011c0d78392', '01a2e210-b2e7-7039-b18c-ce30a52fecf8', 'AMENDMENT', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', '01a2e210-b2f5-708c-8c54-5195724e605c', NULL, '01a2e210-c567-7080-818c-c71bf17182c1', NULL, NULL, NULL, false, '2027-01-04 18:57:59.681351+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2e210-c5c1-701e-9584-c59dc554b486', '01a2e210-b2e7-703b-9cc0-60ae29369082', 'CHANGED_BY_STAFF', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', '01a2e210-b2f5-708d-b57b-481c61e8dc2d', NULL, '01a2e210-c567-7080-818c-c71bf17182c1', NULL, NULL, NULL, false, '2027-01-04 18:57:59.745401+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2e210-d005-7030-a4e9-81ac3661ddb5', '01a2e210-b2e8-7087-8833-54bf9dfb3e15', 'ENTERED_BY_STAFF', '01a2e210-ced5-7035-809f-bb1dee1eb07f', '01a2e210-b2f5-7095-9833-39c78bfb3349', NULL, NULL, NULL, NULL, NULL, false, '2027-01-04 18:58:02.374679+00', NULL, NULL, NULL, NULL, NULL, NULL, '01a2e210-cfef-70c0-9553-191a8ff93c38'),
	('01a2e210-d1cd-709a-b058-a4391f293068', '01a2e210-b2e8-7087-8833-54bf9dfb3e15', 'ENTERED_BY_STAFF', '01a2e210-ced5-7035-809f-bb1dee1eb07f', '01a2e210-b2f5-7095-9833-39c78bfb3349', NULL, NULL, NULL, NULL, NULL, false, '2027-01-04 18:58:02.830191+00', NULL, NULL, NULL, NULL, NULL, NULL, '01a2e210-d1ca-7003-b77c-45f8bc28034e');


--
-- Data for Name: one_time_code; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: paragraph_focus; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: paragraph_origin; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.paragraph_origin VALUES
	('2a6c2816-4b71-4dff-bdf4-5510461c82d2', '01a2e210-d0e5-7042-856e-03d1a0b65922', 'ffb40c20-fefd-4f8e-a3e5-da90268541a8', '01a2e210-d22c-70df-8768-09f01324205d');


--
-- Data for Name: paragraph_text; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.paragraph_text VALUES
	('01a2e210-b322-7042-81bf-d4b11822cee0', '8973904e-df4c-477d-85c8-4c45f13b5e1e', 'EN', 'Recommends that gauges show metres above the same datum.'),
	('01a2e210-b323-707b-935c-edd3b158dfee', 'd2fa64f8-7afa-4630-9318-37fea66c2384', 'EN', 'Asks members to double what ships pay for each passage.'),
	('01a2e210-b323-707e-a100-f260c222b616', '294e781b-4cbd-4476-9ddf-63cd52afe99f', 'EN', 'Decides to move its offices to Ljubljana next spring.'),
	('01a2e210-b324-707f-985f-d6823bbb1af9', '369390f1-5ec2-41cc-b054-b98166d5be06', 'EN', 'Urges upstream authorities to report rising water within an hour.'),
	('01a2e210-b325-7097-b6fb-a6d6a407aac6', '247b5a2f-0496-4470-bc16-a3375d68bf7c', 'EN', 'Invites owners of dams to let salmon and sturgeon pass.'),
	('01a2e210-c0ca-7093-9baf-5314f7c63823', '247b5a2f-0496-4470-bc16-a3375d68bf7c', 'EN', 'Invites owners of dams to let eel, salmon and sturgeon pass.'),
	('01a2e210-c4cf-7025-a6cf-031a2bf1aeb2', '9f660dee-a45b-4c06-bdbc-81bdc70f9d4c', 'EN', 'Calls on ports to lend their tugs in January.'),
	('01a2e210-c519-70dc-8c98-19b2ea198773', '9f660dee-a45b-4c06-bdbc-81bdc70f9d4c', 'EN', 'Calls on ports to lend their tugs in January.'),
	('01a2e210-d051-70b0-8490-3ca3aba76dc5', 'ffb40c20-fefd-4f8e-a3e5-da90268541a8', 'EN', 'Asks members to release water in August.'),
	('01a2e210-d051-70b0-8490-3ca3aba76dc5', 'ffb40c20-fefd-4f8e-a3e5-da90268541a8', 'FR', 'Demande de lâcher de l’eau en août.'),
	('01a2e210-d0e5-7042-856e-03d1a0b65922', 'ffb40c20-fefd-4f8e-a3e5-da90268541a8', 'EN', 'Asks members to release water in August.'),
	('01a2e210-d0e5-7042-856e-03d1a0b65922', 'ffb40c20-fefd-4f8e-a3e5-da90268541a8', 'FR', 'Demande de lâcher de l’eau en août.'),
	('01a2e210-d22c-70df-8768-09f01324205d', '2a6c2816-4b71-4dff-bdf4-5510461c82d2', 'EN', 'Asks members to release water in August.'),
	('01a2e210-d22c-70df-8768-09f01324205d', '2a6c2816-4b71-4dff-bdf4-5510461c82d2', 'FR', 'Demande de lâcher de l’eau en août.'),
	('01a2e210-d42a-70b2-87e8-a82a136662ad', '79e45938-ea7e-4cb8-b913-2ed1283340fb', 'EN', 'Recommends that gauges show metres above the same datum.'),
	('01a2e210-d42a-70b5-bf18-cee116c76441', 'd83be7f5-9b09-424f-9f49-4793121a490e', 'EN', 'Asks members to double what ships pay for each passage.'),
	('01a2e210-d42b-7039-a458-da7d5788b8e4', '45ed2611-948a-48af-86a4-12a20838d5b0', 'EN', 'Decides to move its offices to Ljubljana next spring.'),
	('01a2e210-d42b-703c-90de-6a827d766920', '4a1f8ab9-1cc1-4e2f-8419-2e1b805ef290', 'EN', 'Urges upstream authorities to report rising water within an hour.'),
	('01a2e210-d42c-7060-92df-fd68a7dff807', 'c22ef819-04a7-4c0e-8e24-d2ee76e68f8b', 'EN', 'Invites owners of dams to let salmon and sturgeon pass.');


--
-- Data for Name: participation; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.participation VALUES
	('01a2e210-b2e7-7039-b18c-ce30a52fecf8', '01a2e210-b2e7-7038-8c55-1a00556e683a', '01a2e210-b2a2-7005-91df-11b183365b36', 'Head of AT', false, false, NULL, NULL),
	('01a2e210-b2e7-703b-9cc0-60ae29369082', '01a2e210-b2e7-703a-be62-3ede925195ab', '01a2e210-b2a2-7005-91df-11b183365b36', 'Head of BG', false, false, NULL, NULL),
	('01a2e210-b2e8-7079-b06d-df5f7e5ffb61', '01a2e210-b2e7-703c-b5d5-56af59089e2e', '01a2e210-b2a2-7005-91df-11b183365b36', 'Head of CH', false, false, NULL, NULL),
	('01a2e210-b2e8-707b-aad8-31c04cfd58d8', '01a2e210-b2e8-707a-8b66-b43e905041b9', '01a2e210-b2a2-7005-91df-11b183365b36', 'Head of CZ', false, false, NULL, NULL),
	('01a2e210-b2e8-707d-b34a-a9b0bd8b2adf', '01a2e210-b2e8-707c-a2b8-5dafe683a433', '01a2e210-b2a2-7005-91df-11b183365b36', 'Head of DE', false, false, NULL, NULL),
	('01a2e210-b2e8-707f-adb1-4781f4d1c087', '01a2e210-b2e8-707e-a449-54c4816500eb', '01a2e210-b2a2-7005-91df-11b183365b36', 'Head of HR', false, false, NULL, NULL),
	('01a2e210-b2e8-7081-9b74-6fbefa990ee1', '01a2e210-b2e8-7080-9c72-022436d3bbc5', '01a2e210-b2a2-7005-91df-11b183365b36', 'Head of HU', false, false, NULL, NULL),
	('01a2e210-b2e8-7083-afef-523bbe2c5d0b', '01a2e210-b2e8-7082-8d0d-371ff4cc10b3', '01a2e210-b2a2-7005-91df-11b183365b36', 'Head of RO', false, false, NULL, NULL),
	('01a2e210-b2e8-7085-9cb3-6e1eae152dc0', '01a2e210-b2e8-7084-a929-bd615967c521', '01a2e210-b2a2-7005-91df-11b183365b36', 'Head of SI', false, false, NULL, NULL),
	('01a2e210-b2e8-7087-8833-54bf9dfb3e15', '01a2e210-b2e8-7086-8dd8-ec346261a8bb', '01a2e210-b2a2-7005-91df-11b183365b36', 'Head of SK', false, false, NULL, NULL),
	('01a2e210-b2e8-7089-bd71-035d374f3724', '01a2e210-b2e8-7088-97f2-da2b4f991243', '01a2e210-b2a2-7005-91df-11b183365b36', 'Secretariat', true, false, NULL, NULL),
	('01a2e210-b2e8-708b-a7e2-0031d48b84ed', '01a2e210-b2e8-708a-a419-df1e95a13057', '01a2e210-b2a2-7005-91df-11b183365b36', 'Chair', false, false, NULL, NULL),
	('01a2e210-c413-70a0-aa0c-2e2cae7e7c45', '01a2e210-c413-70a1-a281-eb6e7e47939f', '01a2e210-b2a2-7005-91df-11b183365b36', 'Head of RS', false, false, NULL, NULL),
	('01a2e210-c660-7024-9188-1ea4b551419d', '01a2e210-c661-700b-9fd1-d4b460aa2eb7', '01a2e210-b2a2-7005-91df-11b183365b36', 'Translator', false, false, NULL, NULL),
	('01a2e210-d2ca-70cd-b90b-eca3be6fda16', '01a2e210-d2ca-70ce-9ced-44f020390818', '01a2e210-b2a2-7005-91df-11b183365b36', 'Head of UA', false, false, NULL, NULL),
	('01a2e210-d3c9-70bb-8b8f-cda4a7dcbf5b', '01a2e210-d3c9-70ba-b72b-d9fb18c6a1d9', '01a2e210-d3b5-7048-ba05-01f50cc2e23c', 'Ferry master', true, false, NULL, NULL),
	('01a2e210-d412-7072-bf78-0fe65c0dadbe', '01a2e210-d412-7071-94d8-fd87d305fde8', '01a2e210-d407-7065-ae29-09d862459a8f', 'Head of AT', false, false, NULL, NULL),
	('01a2e210-d412-7074-81a8-c20266939057', '01a2e210-d412-7073-a7d9-97f3867c56fa', '01a2e210-d407-7065-ae29-09d862459a8f', 'Head of BG', false, false, NULL, NULL),
	('01a2e210-d412-7076-8295-5f5c5586974f', '01a2e210-d412-7075-91df-65b52d129048', '01a2e210-d407-7065-ae29-09d862459a8f', 'Head of CH', false, false, NULL, NULL),
	('01a2e210-d412-7078-af1f-4ba1a0bcea3a', '01a2e210-d412-7077-bb3f-d0cb74930866', '01a2e210-d407-7065-ae29-09d862459a8f', 'Head of CZ', false, false, NULL, NULL),
	('01a2e210-d412-707a-af78-193c7383320a', '01a2e210-d412-7079-9f82-cc3bdda2b706', '01a2e210-d407-7065-ae29-09d862459a8f', 'Head of DE', false, false, NULL, NULL),
	('01a2e210-d412-707c-8a01-0626c38d408b', '01a2e210-d412-707b-ad74-bf42fdb150ee', '01a2e210-d407-7065-ae29-09d862459a8f', 'Head of HR', false, false, NULL, NULL),
	('01a2e210-d412-707e-a4eb-2b2082aeb09a', '01a2e210-d412-707d-a2b9-054581f3b014', '01a2e210-d407-7065-ae29-09d862459a8f', 'Head of HU', false, false, NULL, NULL),
	('01a2e210-d412-7080-80ea-c580d6b1d8fa', '01a2e210-d412-707f-9098-e7e99cadc359', '01a2e210-d407-7065-ae29-09d862459a8f', 'Head of RO', false, false, NULL, NULL),
	('01a2e210-d412-7082-9ab5-814942a355f3', '01a2e210-d412-7081-9499-24cb8aaba4c8', '01a2e210-d407-7065-ae29-09d862459a8f', 'Head of SI', false, false, NULL, NULL),
	('01a2e210-d412-7084-8f2f-19ff504284bf', '01a2e210-d412-7083-9ead-f3e3b0eda51b', '01a2e210-d407-7065-ae29-09d862459a8f', 'Head of SK', false, false, NULL, NULL),
	('01a2e210-d412-7086-9368-eecce8ae999e', '01a2e210-d412-7085-a683-5c44fc1670c1', '01a2e210-d407-7065-ae29-09d862459a8f', 'Secretariat', true, false, NULL, NULL),
	('01a2e210-d412-7088-8482-868734e2be90', '01a2e210-d412-7087-9302-d23e7a309e4a', '01a2e210-d407-7065-ae29-09d862459a8f', 'Chair', false, false, NULL, NULL);


--
-- Data for Name: personal_data_record; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.personal_data_record VALUES
	('01a2e210-c160-702b-acf2-f7b09c7837b1', '01a2e210-b2a2-7005-91df-11b183365b36', 'COMMENT_ERASED', '01a2e210-c137-7009-85dd-306bf67126b2', '01a2e210-b2e8-7089-bd71-035d374f3724', '2027-01-04 18:57:58.626335+00', '{}');


--
-- Data for Name: poll; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: poll_answer; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: practice_copy; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.practice_copy VALUES
	('01a2e210-d407-7065-ae29-09d862459a8f', 'RIVERS', 1, '01a2e210-b2a2-7005-91df-11b183365b36');


--
-- Data for Name: presence_record; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.presence_record VALUES
	('01a2e210-b426-7073-86f0-fe76910b0007', '01a2e210-b319-704e-b0fc-30c65c20be3b', '01a2e210-b2f5-708c-8c54-5195724e605c', '01a2e210-b30a-7077-8845-2316b424f153', 1, '2027-01-04 18:57:55.231059+00', '01a2e210-b2e7-7038-8c55-1a00556e683a', 'SELF', NULL),
	('01a2e210-b440-70b1-bf50-bf18bc1e47a0', '01a2e210-b319-704f-bfd1-3d49c142cee2', '01a2e210-b2f5-708d-b57b-481c61e8dc2d', '01a2e210-b30a-7078-9caa-8837a3fd1480', 1, '2027-01-04 18:57:55.257476+00', '01a2e210-b2e7-703a-be62-3ede925195ab', 'SELF', NULL),
	('01a2e210-b457-70db-b015-f5a6fc7907bd', '01a2e210-b319-7050-b10b-3e42bcd00596', '01a2e210-b2f5-708e-af97-644c0b09d4e8', '01a2e210-b30a-7079-87a0-1a0e2d5637be', 1, '2027-01-04 18:57:55.277753+00', '01a2e210-b2e7-703c-b5d5-56af59089e2e', 'SELF', NULL),
	('01a2e210-b471-70d6-89bd-17b82052caae', '01a2e210-b319-7051-9555-1e7df021ac19', '01a2e210-b2f5-708f-9040-4b2bc6067c08', '01a2e210-b30a-707a-86cd-a4d3e1a6f93e', 1, '2027-01-04 18:57:55.304977+00', '01a2e210-b2e8-707a-8b66-b43e905041b9', 'SELF', NULL),
	('01a2e210-b487-7094-9f4e-503aa6cefd95', '01a2e210-b319-7052-83e2-4a1a413c853f', '01a2e210-b2f5-7090-b4af-697031791f8b', '01a2e210-b30a-707b-8363-3adacb766832', 1, '2027-01-04 18:57:55.328784+00', '01a2e210-b2e8-707c-a2b8-5dafe683a433', 'SELF', NULL),
	('01a2e210-b49f-705a-b33c-dd623e8a9d8b', '01a2e210-b319-7053-a08a-c62beda1d42c', '01a2e210-b2f5-7091-85d6-ad43c53c2bda', '01a2e210-b30a-707c-bc1a-5cd2e59cca54', 1, '2027-01-04 18:57:55.347827+00', '01a2e210-b2e8-707e-a449-54c4816500eb', 'SELF', NULL),
	('01a2e210-b4b9-70ac-9e23-f53c6258ccd3', '01a2e210-b319-7054-aced-fa71138e7aaf', '01a2e210-b2f5-7092-a1c1-17de6ceaa40a', '01a2e210-b30a-707d-89b6-4dc5f774f290', 1, '2027-01-04 18:57:55.38225+00', '01a2e210-b2e8-7080-9c72-022436d3bbc5', 'SELF', NULL),
	('01a2e210-b4d4-706a-bbb5-0f0fb38535e5', '01a2e210-b319-7055-954a-e265094722f4', '01a2e210-b2f5-7093-8162-8b6b612341e6', '01a2e210-b30a-707e-9f02-6fe7549f37e7', 1, '2027-01-04 18:57:55.405134+00', '01a2e210-b2e8-7082-8d0d-371ff4cc10b3', 'SELF', NULL),
	('01a2e210-b4e0-7075-954d-bbac04913388', '01a2e210-b319-7056-9e4c-157cd4703304', '01a2e210-b2f5-7094-bd1a-bcb1205ee1f0', '01a2e210-b30a-707f-9b60-7f4e339560d8', 1, '2027-01-04 18:57:55.422069+00', '01a2e210-b2e8-7084-a929-bd615967c521', 'SELF', NULL),
	('01a2e210-b4eb-7027-b3db-224164d393c2', '01a2e210-b319-7057-928a-9800aebcbb53', '01a2e210-b2f5-7095-9833-39c78bfb3349', '01a2e210-b30a-7080-91c2-c9715c70fdcf', 1, '2027-01-04 18:57:55.432846+00', '01a2e210-b2e8-7086-8dd8-ec346261a8bb', 'SELF', NULL),
	('01a2e210-cefe-7060-864e-0860abe5e7a9', '01a2e210-cee5-70e3-8279-c3a1d5852f59', '01a2e210-b2f5-708c-8c54-5195724e605c', '01a2e210-b30a-7077-8845-2316b424f153', 1, '2027-01-04 18:58:02.028004+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', 'SECRETARIAT', NULL),
	('01a2e210-cefe-7061-80e4-7bd7a9a908ca', '01a2e210-cee5-70e4-816c-3f6d6ec1feb8', '01a2e210-b2f5-708d-b57b-481c61e8dc2d', '01a2e210-b30a-7078-9caa-8837a3fd1480', 1, '2027-01-04 18:58:02.028004+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', 'SECRETARIAT', NULL),
	('01a2e210-cefe-7062-97fa-fbf96045cb0e', '01a2e210-cee5-70e5-b4ad-5f178392aa81', '01a2e210-b2f5-7091-85d6-ad43c53c2bda', '01a2e210-b30a-707c-bc1a-5cd2e59cca54', 1, '2027-01-04 18:58:02.028004+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', 'SECRETARIAT', NULL),
	('01a2e210-cefe-7063-9686-1faf4820f8c0', '01a2e210-cee5-70e6-8aaa-8275a861edbf', '01a2e210-b2f5-708f-9040-4b2bc6067c08', '01a2e210-b30a-707a-86cd-a4d3e1a6f93e', 1, '2027-01-04 18:58:02.028004+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', 'SECRETARIAT', NULL),
	('01a2e210-cefe-7064-9d6c-cc450e4bcdad', '01a2e210-cee5-70e7-92e5-794672041612', '01a2e210-b2f5-7090-b4af-697031791f8b', '01a2e210-b30a-707b-8363-3adacb766832', 1, '2027-01-04 18:58:02.028004+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', 'SECRETARIAT', NULL),
	('01a2e210-cefe-7065-bd40-b8408eca54ea', '01a2e210-cee5-70e8-b2a7-2a6cae688ecf', '01a2e210-b2f5-7092-a1c1-17de6ceaa40a', '01a2e210-b30a-707d-89b6-4dc5f774f290', 1, '2027-01-04 18:58:02.028004+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', 'SECRETARIAT', NULL),
	('01a2e210-cefe-7066-b62e-216313e3d069', '01a2e210-cee5-70e9-bc82-522b84697979', '01a2e210-b2f5-7093-8162-8b6b612341e6', '01a2e210-b30a-707e-9f02-6fe7549f37e7', 1, '2027-01-04 18:58:02.028004+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', 'SECRETARIAT', NULL),
	('01a2e210-cefe-7067-9cf1-b84f070f26d7', '01a2e210-cee5-70ea-8707-a7caa71ae8e7', '01a2e210-b2f5-7095-9833-39c78bfb3349', '01a2e210-b30a-7080-91c2-c9715c70fdcf', 1, '2027-01-04 18:58:02.028004+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', 'SECRETARIAT', NULL),
	('01a2e210-cefe-7068-aa0d-e46f551a15ca', '01a2e210-cee5-70eb-8384-90fce5d42db6', '01a2e210-b2f5-7094-bd1a-bcb1205ee1f0', '01a2e210-b30a-707f-9b60-7f4e339560d8', 1, '2027-01-04 18:58:02.028004+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', 'SECRETARIAT', NULL),
	('01a2e210-cefe-7069-b8fd-9fa845691c8b', '01a2e210-cee5-70ec-be34-401597b0db3d', '01a2e210-b2f5-708e-af97-644c0b09d4e8', '01a2e210-b30a-7079-87a0-1a0e2d5637be', 1, '2027-01-04 18:58:02.028004+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', 'SECRETARIAT', NULL),
	('01a2e210-d240-7015-a64b-8c4d4893c243', '01a2e210-cee5-70e3-8279-c3a1d5852f59', '01a2e210-b2f5-708c-8c54-5195724e605c', '01a2e210-b30a-7077-8845-2316b424f153', 2, '2027-01-04 18:58:02.86967+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', 'SESSION_END', NULL),
	('01a2e210-d240-7016-aeae-fc5abcd888ec', '01a2e210-cee5-70e4-816c-3f6d6ec1feb8', '01a2e210-b2f5-708d-b57b-481c61e8dc2d', '01a2e210-b30a-7078-9caa-8837a3fd1480', 2, '2027-01-04 18:58:02.86967+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', 'SESSION_END', NULL),
	('01a2e210-d240-7017-9d05-ec614d6eaffd', '01a2e210-cee5-70e5-b4ad-5f178392aa81', '01a2e210-b2f5-7091-85d6-ad43c53c2bda', '01a2e210-b30a-707c-bc1a-5cd2e59cca54', 2, '2027-01-04 18:58:02.86967+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', 'SESSION_END', NULL),
	('01a2e210-d240-7018-b6ce-b0854c9c4788', '01a2e210-cee5-70e6-8aaa-8275a861edbf', '01a2e210-b2f5-708f-9040-4b2bc6067c08', '01a2e210-b30a-707a-86cd-a4d3e1a6f93e', 2, '2027-01-04 18:58:02.86967+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', 'SESSION_END', NULL),
	('01a2e210-d240-7019-a04d-77b5a7c90692', '01a2e210-cee5-70e7-92e5-794672041612', '01a2e210-b2f5-7090-b4af-697031791f8b', '01a2e210-b30a-707b-8363-3adacb766832', 2, '2027-01-04 18:58:02.86967+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', 'SESSION_END', NULL),
	('01a2e210-d240-701a-9cb8-0c8764231e95', '01a2e210-cee5-70e8-b2a7-2a6cae688ecf', '01a2e210-b2f5-7092-a1c1-17de6ceaa40a', '01a2e210-b30a-707d-89b6-4dc5f774f290', 2, '2027-01-04 18:58:02.86967+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', 'SESSION_END', NULL),
	('01a2e210-d240-701b-821a-aac8625d6955', '01a2e210-cee5-70e9-bc82-522b84697979', '01a2e210-b2f5-7093-8162-8b6b612341e6', '01a2e210-b30a-707e-9f02-6fe7549f37e7', 2, '2027-01-04 18:58:02.86967+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', 'SESSION_END', NULL),
	('01a2e210-d240-701c-a9f7-eb22a3723f4e', '01a2e210-cee5-70ea-8707-a7caa71ae8e7', '01a2e210-b2f5-7095-9833-39c78bfb3349', '01a2e210-b30a-7080-91c2-c9715c70fdcf', 2, '2027-01-04 18:58:02.86967+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', 'SESSION_END', NULL),
	('01a2e210-d240-701d-8848-a21fbf418d7b', '01a2e210-cee5-70eb-8384-90fce5d42db6', '01a2e210-b2f5-7094-bd1a-bcb1205ee1f0', '01a2e210-b30a-707f-9b60-7f4e339560d8', 2, '2027-01-04 18:58:02.86967+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', 'SESSION_END', NULL),
	('01a2e210-d240-701e-b8fd-af1544660a43', '01a2e210-cee5-70ec-be34-401597b0db3d', '01a2e210-b2f5-708e-af97-644c0b09d4e8', '01a2e210-b30a-7079-87a0-1a0e2d5637be', 2, '2027-01-04 18:58:02.86967+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', 'SESSION_END', NULL);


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

INSERT INTO public.priority_report VALUES
	('01a2e210-d211-70bc-8a6a-e18e99fcf311', '01a2e210-ced5-7035-809f-bb1dee1eb07f', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', '01a2e210-cf10-7090-a394-b2667cf44cea', '01a2e210-cf9f-7056-84a7-4acd1b97ade5', true, 'Danube', '{"en": "Danube"}', 'What helps in a dry summer?', '{}', 1, 2, '2027-01-04 18:58:02.86967+00');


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
	('01a2e210-c69f-707c-b902-a3589a4152fb', '01a2e210-c4c0-7039-b7ae-9ac755969a7f', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', NULL, NULL, 'OPERATIVE', 'FR', 'Demande un rapport.', NULL, NULL, 'WAITING', NULL, NULL, NULL, '01a2e210-b2f5-708e-af97-644c0b09d4e8', '01a2e210-b2e8-7079-b06d-df5f7e5ffb61', '2027-01-04 18:57:59.95651+00');


--
-- Data for Name: question_support; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: ranking; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.ranking VALUES
	('01a2e210-bcea-70af-ba48-685bc79c389c', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', '01a2e210-bafe-7070-af3e-d7cfd43bd971', 1, 1, '[{"rank": 1, "count": 7, "topicId": "01a2e210-bbf9-707c-a9b8-89dabc6981de"}, {"rank": 2, "count": 3, "topicId": "01a2e210-bcc6-70cd-b339-0d7e16644d7c"}]', 10),
	('01a2e210-cf9f-7056-84a7-4acd1b97ade5', '01a2e210-ced5-7035-809f-bb1dee1eb07f', '01a2e210-cf10-7090-a394-b2667cf44cea', 1, 1, '[{"rank": 1, "count": 2, "topicId": "01a2e210-cf55-700f-a0de-ff7fbe191cb5"}, {"rank": 2, "count": 0, "topicId": "01a2e210-cf8d-70d9-94bc-aa89dc49920d"}]', 10);


--
-- Data for Name: ranking_answer; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.ranking_answer VALUES
	('01a2e210-bcea-70af-ba48-685bc79c389c', '01a2e210-b2f5-708c-8c54-5195724e605c', '{01a2e210-bbf9-707c-a9b8-89dabc6981de}'),
	('01a2e210-bcea-70af-ba48-685bc79c389c', '01a2e210-b2f5-708d-b57b-481c61e8dc2d', '{01a2e210-bbf9-707c-a9b8-89dabc6981de}'),
	('01a2e210-bcea-70af-ba48-685bc79c389c', '01a2e210-b2f5-708e-af97-644c0b09d4e8', '{01a2e210-bbf9-707c-a9b8-89dabc6981de}'),
	('01a2e210-bcea-70af-ba48-685bc79c389c', '01a2e210-b2f5-708f-9040-4b2bc6067c08', '{01a2e210-bbf9-707c-a9b8-89dabc6981de}'),
	('01a2e210-bcea-70af-ba48-685bc79c389c', '01a2e210-b2f5-7090-b4af-697031791f8b', '{01a2e210-bbf9-707c-a9b8-89dabc6981de}'),
	('01a2e210-bcea-70af-ba48-685bc79c389c', '01a2e210-b2f5-7091-85d6-ad43c53c2bda', '{01a2e210-bbf9-707c-a9b8-89dabc6981de}'),
	('01a2e210-bcea-70af-ba48-685bc79c389c', '01a2e210-b2f5-7092-a1c1-17de6ceaa40a', '{01a2e210-bbf9-707c-a9b8-89dabc6981de}'),
	('01a2e210-bcea-70af-ba48-685bc79c389c', '01a2e210-b2f5-7093-8162-8b6b612341e6', '{01a2e210-bcc6-70cd-b339-0d7e16644d7c}'),
	('01a2e210-bcea-70af-ba48-685bc79c389c', '01a2e210-b2f5-7094-bd1a-bcb1205ee1f0', '{01a2e210-bcc6-70cd-b339-0d7e16644d7c}'),
	('01a2e210-bcea-70af-ba48-685bc79c389c', '01a2e210-b2f5-7095-9833-39c78bfb3349', '{01a2e210-bcc6-70cd-b339-0d7e16644d7c}'),
	('01a2e210-cf9f-7056-84a7-4acd1b97ade5', '01a2e210-b2f5-708c-8c54-5195724e605c', '{01a2e210-cf55-700f-a0de-ff7fbe191cb5}'),
	('01a2e210-cf9f-7056-84a7-4acd1b97ade5', '01a2e210-b2f5-7095-9833-39c78bfb3349', '{01a2e210-cf55-700f-a0de-ff7fbe191cb5}');


--
-- Data for Name: rate_counter; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.rate_counter VALUES
	('01a2e210-b315-70a9-95b8-9afc88b8ef8d', '01a2e210-b2e8-708b-a7e2-0031d48b84ed', 'ideas', 3, '2027-01-04 19:07:57.236345+00'),
	('01a2e210-b315-70a9-95b8-9afc88b8ef8d', '01a2e210-b2f5-708c-8c54-5195724e605c', 'ideas', 2, '2027-01-04 19:07:57.04549+00'),
	('01a2e210-b315-70a9-95b8-9afc88b8ef8d', '01a2e210-b2f5-708d-b57b-481c61e8dc2d', 'ideas', 2, '2027-01-04 19:07:57.265361+00'),
	('01a2e210-b315-70a9-95b8-9afc88b8ef8d', '01a2e210-b2f5-708e-af97-644c0b09d4e8', 'ideas', 1, '2027-01-04 19:07:57.590614+00'),
	('01a2e210-b315-70a9-95b8-9afc88b8ef8d', '01a2e210-b2f5-708f-9040-4b2bc6067c08', 'ideas', 1, '2027-01-04 19:07:57.621505+00'),
	('01a2e210-b315-70a9-95b8-9afc88b8ef8d', '01a2e210-b2f5-7090-b4af-697031791f8b', 'ideas', 1, '2027-01-04 19:07:57.662744+00'),
	('01a2e210-b315-70a9-95b8-9afc88b8ef8d', '01a2e210-b2f5-7091-85d6-ad43c53c2bda', 'ideas', 1, '2027-01-04 19:07:57.714539+00'),
	('01a2e210-b315-70a9-95b8-9afc88b8ef8d', '01a2e210-b2f5-7092-a1c1-17de6ceaa40a', 'ideas', 1, '2027-01-04 19:07:57.747336+00'),
	('01a2e210-b315-70a9-95b8-9afc88b8ef8d', '01a2e210-b2f5-7093-8162-8b6b612341e6', 'ideas', 1, '2027-01-04 19:07:57.774567+00'),
	('01a2e210-b315-70a9-95b8-9afc88b8ef8d', '01a2e210-b2f5-7094-bd1a-bcb1205ee1f0', 'ideas', 1, '2027-01-04 19:07:57.792972+00'),
	('01a2e210-b315-70a9-95b8-9afc88b8ef8d', '01a2e210-b2f5-7095-9833-39c78bfb3349', 'ideas', 1, '2027-01-04 19:07:57.823379+00'),
	('01a2e210-b315-70a9-95b8-9afc88b8ef8d', '01a2e210-b2f5-708f-9040-4b2bc6067c08', 'comments', 1, '2027-01-04 19:07:58.571491+00'),
	('01a2e210-b315-70a9-95b8-9afc88b8ef8d', '01a2e210-b2f5-708c-8c54-5195724e605c', 'drafting', 1, '2027-01-04 19:07:59.479864+00'),
	('01a2e210-b315-70a9-95b8-9afc88b8ef8d', '01a2e210-b2e8-708b-a7e2-0031d48b84ed', 'drafting', 2, '2027-01-04 19:07:59.521287+00'),
	('01a2e210-b315-70a9-95b8-9afc88b8ef8d', '01a2e210-b2f5-708d-b57b-481c61e8dc2d', 'drafting', 2, '2027-01-04 19:07:56.825486+00'),
	('01a2e210-b315-70a9-95b8-9afc88b8ef8d', '01a2e210-b2f5-708e-af97-644c0b09d4e8', 'drafting', 2, '2027-01-04 19:07:58.305098+00'),
	('01a2e210-b315-70a9-95b8-9afc88b8ef8d', '01a2e210-b2f5-708d-b57b-481c61e8dc2d', 'comments', 1, '2027-01-04 19:08:00.146518+00'),
	('01a2e210-b315-70a9-95b8-9afc88b8ef8d', '01a2e210-b2f5-708c-8c54-5195724e605c', 'comments', 3, '2027-01-04 19:07:55.488488+00'),
	('01a2e210-ced5-7035-809f-bb1dee1eb07f', '01a2e210-b2f5-708d-b57b-481c61e8dc2d', 'ideas', 1, '2027-01-04 19:08:02.215487+00'),
	('01a2e210-ced5-7035-809f-bb1dee1eb07f', '01a2e210-b2e8-7089-bd71-035d374f3724', 'ideas', 3, '2027-01-04 19:08:02.188743+00'),
	('01a2e210-ced5-7035-809f-bb1dee1eb07f', '01a2e210-b2f5-708c-8c54-5195724e605c', 'ideas', 2, '2027-01-04 19:08:02.160953+00'),
	('01a2e210-ced5-7035-809f-bb1dee1eb07f', '01a2e210-b2f5-708c-8c54-5195724e605c', 'drafting', 1, '2027-01-04 19:08:02.40167+00'),
	('01a2e210-ced5-7035-809f-bb1dee1eb07f', '01a2e210-b2e8-7089-bd71-035d374f3724', 'spokenEntries', 2, '2027-01-04 19:08:02.322475+00');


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
	('01a2e210-b315-70a9-95b8-9afc88b8ef8d', '01a2e210-b2e8-7079-b06d-df5f7e5ffb61', 'FR'),
	('01a2e210-ced5-7035-809f-bb1dee1eb07f', '01a2e210-b2e8-7079-b06d-df5f7e5ffb61', 'FR');


--
-- Data for Name: recommendation; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.recommendation VALUES
	('01a2e210-b324-707e-b0bd-0db945761c60', '01a2e210-b31f-7067-a993-56a315d66723', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 4, 'RIVERS/1/PL/R.4', 'Flood warnings', 'PROPOSED', '01a2e210-b2f5-708c-8c54-5195724e605c', NULL, 1, '2027-01-04 18:57:54.844747+00', '{}', NULL, NULL, NULL, NULL, '{}'),
	('01a2e210-b322-7041-9b99-b34069ade0e1', '01a2e210-b31f-7067-a993-56a315d66723', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 1, 'RIVERS/1/PL/R.1', 'One scale for all gauges', 'ADOPTED', '01a2e210-b2f5-708c-8c54-5195724e605c', NULL, 1, '2027-01-04 18:57:54.844747+00', '{}', NULL, NULL, NULL, NULL, '{}'),
	('01a2e210-b323-707a-8aa6-e50fc1eab9bc', '01a2e210-b31f-7067-a993-56a315d66723', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 2, 'RIVERS/1/PL/R.2', 'Fees at locks', 'NOT_ADOPTED', '01a2e210-b2f5-708c-8c54-5195724e605c', NULL, 1, '2027-01-04 18:57:54.844747+00', '{}', NULL, NULL, NULL, NULL, '{}'),
	('01a2e210-b323-707d-9c85-79fbea752e21', '01a2e210-b31f-7067-a993-56a315d66723', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 3, 'RIVERS/1/PL/R.3', 'Seat of the secretariat', 'ADOPTED', '01a2e210-b2f5-708c-8c54-5195724e605c', NULL, 1, '2027-01-04 18:57:54.844747+00', '{}', NULL, NULL, NULL, NULL, '{}'),
	('01a2e210-b325-7096-a65e-35e402e4cdc4', '01a2e210-b31f-7067-a993-56a315d66723', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 5, 'RIVERS/1/PL/R.5', 'Fish ladders', 'UNDER_CONSIDERATION', '01a2e210-b2f5-708c-8c54-5195724e605c', NULL, 2, '2027-01-04 18:57:54.844747+00', '{}', NULL, NULL, NULL, NULL, '{}'),
	('01a2e210-c4c0-7039-b7ae-9ac755969a7f', '01a2e210-c4a1-7018-8342-65fbc5661ef4', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 6, 'RIVERS/1/PL/R.6', 'Ice breakers', 'PROPOSED', '01a2e210-b2f5-708c-8c54-5195724e605c', '01a2e210-b2e7-7039-b18c-ce30a52fecf8', 2, '2027-01-04 18:57:59.479864+00', '{}', NULL, NULL, NULL, NULL, '{}'),
	('01a2e210-d21e-7086-9976-6cec6e51303f', '01a2e210-ce96-70c7-90ba-28e3baf9d4c0', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 7, 'RIVERS/1/PL/R.7', 'Shared reservoirs', 'PROPOSED', '01a2e210-b2f5-708c-8c54-5195724e605c', '01a2e210-b2e8-7089-bd71-035d374f3724', 1, '2027-01-04 18:58:02.86967+00', '{"fr": "Réservoirs partagés"}', NULL, NULL, NULL, NULL, '{}'),
	('01a2e210-d037-7058-a7e0-fd115dab37a9', '01a2e210-cf09-7006-8ad8-9a16208e3698', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 1, 'RIVERS/1/DAN/R.1', 'Shared reservoirs', 'FORWARDED', '01a2e210-b2f5-708c-8c54-5195724e605c', '01a2e210-b2e7-7039-b18c-ce30a52fecf8', 2, '2027-01-04 18:58:02.40167+00', '{"fr": "Réservoirs partagés"}', NULL, NULL, NULL, NULL, '{}'),
	('01a2e210-d42a-70b1-94cb-c4d869a764cd', '01a2e210-d425-7030-a872-9bfc4d11c3e7', '01a2e210-d421-7088-8047-4475be6ac2af', 1, 'RIVERSP1/1/PL/R.1', 'One scale for all gauges', 'PROPOSED', '01a2e210-d415-70d7-adee-fbdb7c021b59', NULL, 1, '2027-01-04 18:58:03.399607+00', '{}', NULL, NULL, NULL, NULL, '{}'),
	('01a2e210-d42a-70b4-8264-df176473cb5e', '01a2e210-d425-7030-a872-9bfc4d11c3e7', '01a2e210-d421-7088-8047-4475be6ac2af', 2, 'RIVERSP1/1/PL/R.2', 'Fees at locks', 'PROPOSED', '01a2e210-d415-70d7-adee-fbdb7c021b59', NULL, 1, '2027-01-04 18:58:03.399607+00', '{}', NULL, NULL, NULL, NULL, '{}'),
	('01a2e210-d42b-7038-849e-4588a5783668', '01a2e210-d425-7030-a872-9bfc4d11c3e7', '01a2e210-d421-7088-8047-4475be6ac2af', 3, 'RIVERSP1/1/PL/R.3', 'Seat of the secretariat', 'PROPOSED', '01a2e210-d415-70d7-adee-fbdb7c021b59', NULL, 1, '2027-01-04 18:58:03.399607+00', '{}', NULL, NULL, NULL, NULL, '{}'),
	('01a2e210-d42b-703b-80c5-6c4dc9ce1d73', '01a2e210-d425-7030-a872-9bfc4d11c3e7', '01a2e210-d421-7088-8047-4475be6ac2af', 4, 'RIVERSP1/1/PL/R.4', 'Flood warnings', 'PROPOSED', '01a2e210-d415-70d7-adee-fbdb7c021b59', NULL, 1, '2027-01-04 18:58:03.399607+00', '{}', NULL, NULL, NULL, NULL, '{}'),
	('01a2e210-d42c-705f-98df-fa958e128b8c', '01a2e210-d425-7030-a872-9bfc4d11c3e7', '01a2e210-d421-7088-8047-4475be6ac2af', 5, 'RIVERSP1/1/PL/R.5', 'Fish ladders', 'PROPOSED', '01a2e210-d415-70d7-adee-fbdb7c021b59', NULL, 1, '2027-01-04 18:58:03.399607+00', '{}', NULL, NULL, NULL, NULL, '{}');


--
-- Data for Name: recommendation_move; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.recommendation_move VALUES
	('01a2e210-c4ed-70a7-92f3-65d29492b373', '01a2e210-c4c0-7039-b7ae-9ac755969a7f', '01a2e210-b31f-7067-a993-56a315d66723', '01a2e210-c4a1-7018-8342-65fbc5661ef4', '2027-01-04 18:57:59.533936+00');


--
-- Data for Name: recommendation_origin; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.recommendation_origin VALUES
	('01a2e210-d21e-7086-9976-6cec6e51303f', '01a2e210-d037-7058-a7e0-fd115dab37a9', 1, 'FORWARDED', '2027-01-04 18:58:02.86967+00', '01a2e210-b2e8-7089-bd71-035d374f3724');


--
-- Data for Name: recommendation_paragraph; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.recommendation_paragraph VALUES
	('01a2e210-b322-7042-81bf-d4b11822cee0', '8973904e-df4c-477d-85c8-4c45f13b5e1e', 1, 'OPERATIVE', '{1}', 'PARAGRAPH'),
	('01a2e210-b323-707b-935c-edd3b158dfee', 'd2fa64f8-7afa-4630-9318-37fea66c2384', 1, 'OPERATIVE', '{1}', 'PARAGRAPH'),
	('01a2e210-b323-707e-a100-f260c222b616', '294e781b-4cbd-4476-9ddf-63cd52afe99f', 1, 'OPERATIVE', '{1}', 'PARAGRAPH'),
	('01a2e210-b324-707f-985f-d6823bbb1af9', '369390f1-5ec2-41cc-b054-b98166d5be06', 1, 'OPERATIVE', '{1}', 'PARAGRAPH'),
	('01a2e210-b325-7097-b6fb-a6d6a407aac6', '247b5a2f-0496-4470-bc16-a3375d68bf7c', 1, 'OPERATIVE', '{1}', 'PARAGRAPH'),
	('01a2e210-c0ca-7093-9baf-5314f7c63823', '247b5a2f-0496-4470-bc16-a3375d68bf7c', 1, 'OPERATIVE', '{1}', 'PARAGRAPH'),
	('01a2e210-c4cf-7025-a6cf-031a2bf1aeb2', '9f660dee-a45b-4c06-bdbc-81bdc70f9d4c', 1, 'OPERATIVE', '{1}', 'PARAGRAPH'),
	('01a2e210-c519-70dc-8c98-19b2ea198773', '9f660dee-a45b-4c06-bdbc-81bdc70f9d4c', 1, 'OPERATIVE', '{1}', 'PARAGRAPH'),
	('01a2e210-d051-70b0-8490-3ca3aba76dc5', 'ffb40c20-fefd-4f8e-a3e5-da90268541a8', 1, 'OPERATIVE', '{1}', 'PARAGRAPH'),
	('01a2e210-d0e5-7042-856e-03d1a0b65922', 'ffb40c20-fefd-4f8e-a3e5-da90268541a8', 1, 'OPERATIVE', '{1}', 'PARAGRAPH'),
	('01a2e210-d22c-70df-8768-09f01324205d', '2a6c2816-4b71-4dff-bdf4-5510461c82d2', 1, 'OPERATIVE', '{1}', 'PARAGRAPH'),
	('01a2e210-d42a-70b2-87e8-a82a136662ad', '79e45938-ea7e-4cb8-b913-2ed1283340fb', 1, 'OPERATIVE', '{1}', 'PARAGRAPH'),
	('01a2e210-d42a-70b5-bf18-cee116c76441', 'd83be7f5-9b09-424f-9f49-4793121a490e', 1, 'OPERATIVE', '{1}', 'PARAGRAPH'),
	('01a2e210-d42b-7039-a458-da7d5788b8e4', '45ed2611-948a-48af-86a4-12a20838d5b0', 1, 'OPERATIVE', '{1}', 'PARAGRAPH'),
	('01a2e210-d42b-703c-90de-6a827d766920', '4a1f8ab9-1cc1-4e2f-8419-2e1b805ef290', 1, 'OPERATIVE', '{1}', 'PARAGRAPH'),
	('01a2e210-d42c-7060-92df-fd68a7dff807', 'c22ef819-04a7-4c0e-8e24-d2ee76e68f8b', 1, 'OPERATIVE', '{1}', 'PARAGRAPH');


--
-- Data for Name: recommendation_text; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.recommendation_text VALUES
	('01a2e210-b322-7042-81bf-d4b11822cee0', 'EN', 'Recommends that gauges show metres above the same datum.', 'ORIGINAL', NULL),
	('01a2e210-b323-707b-935c-edd3b158dfee', 'EN', 'Asks members to double what ships pay for each passage.', 'ORIGINAL', NULL),
	('01a2e210-b323-707e-a100-f260c222b616', 'EN', 'Decides to move its offices to Ljubljana next spring.', 'ORIGINAL', NULL),
	('01a2e210-b324-707f-985f-d6823bbb1af9', 'EN', 'Urges upstream authorities to report rising water within an hour.', 'ORIGINAL', NULL),
	('01a2e210-b325-7097-b6fb-a6d6a407aac6', 'EN', 'Invites owners of dams to let salmon and sturgeon pass.', 'ORIGINAL', NULL),
	('01a2e210-c0ca-7093-9baf-5314f7c63823', 'EN', 'Invites owners of dams to let eel, salmon and sturgeon pass.', 'ORIGINAL', NULL),
	('01a2e210-c4cf-7025-a6cf-031a2bf1aeb2', 'EN', 'Calls on ports to lend their tugs in January.', 'ORIGINAL', '01a2e210-b2e7-7039-b18c-ce30a52fecf8'),
	('01a2e210-c519-70dc-8c98-19b2ea198773', 'EN', 'Calls on ports to lend their tugs in January.', 'ORIGINAL', '01a2e210-b2e8-708b-a7e2-0031d48b84ed'),
	('01a2e210-d051-70b0-8490-3ca3aba76dc5', 'EN', 'Asks members to release water in August.', 'ORIGINAL', '01a2e210-b2e7-7039-b18c-ce30a52fecf8'),
	('01a2e210-d051-70b0-8490-3ca3aba76dc5', 'FR', 'Demande de lâcher de l’eau en août.', 'CONFORMED', '01a2e210-b2e8-7089-bd71-035d374f3724'),
	('01a2e210-d0e5-7042-856e-03d1a0b65922', 'EN', 'Asks members to release water in August.', 'ORIGINAL', '01a2e210-b2e8-7089-bd71-035d374f3724'),
	('01a2e210-d0e5-7042-856e-03d1a0b65922', 'FR', 'Demande de lâcher de l’eau en août.', 'CONFORMED', '01a2e210-b2e8-7089-bd71-035d374f3724'),
	('01a2e210-d22c-70df-8768-09f01324205d', 'EN', 'Asks members to release water in August.', 'ORIGINAL', '01a2e210-b2e8-7089-bd71-035d374f3724'),
	('01a2e210-d22c-70df-8768-09f01324205d', 'FR', 'Demande de lâcher de l’eau en août.', 'CONFORMED', '01a2e210-b2e8-7089-bd71-035d374f3724'),
	('01a2e210-d42a-70b2-87e8-a82a136662ad', 'EN', 'Recommends that gauges show metres above the same datum.', 'ORIGINAL', NULL),
	('01a2e210-d42a-70b5-bf18-cee116c76441', 'EN', 'Asks members to double what ships pay for each passage.', 'ORIGINAL', NULL),
	('01a2e210-d42b-7039-a458-da7d5788b8e4', 'EN', 'Decides to move its offices to Ljubljana next spring.', 'ORIGINAL', NULL),
	('01a2e210-d42b-703c-90de-6a827d766920', 'EN', 'Urges upstream authorities to report rising water within an hour.', 'ORIGINAL', NULL),
	('01a2e210-d42c-7060-92df-fd68a7dff807', 'EN', 'Invites owners of dams to let salmon and sturgeon pass.', 'ORIGINAL', NULL);


--
-- Data for Name: recommendation_version; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.recommendation_version VALUES
	('01a2e210-b322-7042-81bf-d4b11822cee0', '01a2e210-b322-7041-9b99-b34069ade0e1', 1, 'One scale for all gauges', 'EN', '57a2e243d3c187f2b42ddd28d23a92ce44af616ff5c78643bc333e66e1c4b772', '2027-01-04 18:57:54.844747+00', NULL, NULL, NULL),
	('01a2e210-b323-707b-935c-edd3b158dfee', '01a2e210-b323-707a-8aa6-e50fc1eab9bc', 1, 'Fees at locks', 'EN', 'f1b22c5eac03a412033de2c4d11b789504d87b0287029fa69e388fba52cd1e31', '2027-01-04 18:57:54.844747+00', NULL, NULL, NULL),
	('01a2e210-b323-707e-a100-f260c222b616', '01a2e210-b323-707d-9c85-79fbea752e21', 1, 'Seat of the secretariat', 'EN', '2e319350af311e956f75d97e410d11c4a52f996d9e1e725ee6c856b370c3e602', '2027-01-04 18:57:54.844747+00', NULL, NULL, NULL),
	('01a2e210-b324-707f-985f-d6823bbb1af9', '01a2e210-b324-707e-b0bd-0db945761c60', 1, 'Flood warnings', 'EN', 'f0f8f10fc85813e418a12d025d5c80b09f8c35c697622157d5741137f830b26a', '2027-01-04 18:57:54.844747+00', NULL, NULL, NULL),
	('01a2e210-b325-7097-b6fb-a6d6a407aac6', '01a2e210-b325-7096-a65e-35e402e4cdc4', 1, 'Fish ladders', 'EN', '3d65130f0275b1f3cf74264a3dd43efd6f715be35574708597745bc99042447a', '2027-01-04 18:57:54.844747+00', NULL, NULL, NULL),
	('01a2e210-c0ca-7093-9baf-5314f7c63823', '01a2e210-b325-7096-a65e-35e402e4cdc4', 2, 'Fish ladders', 'EN', 'b31e314136904ca169113ddc8ca3e9d394b3c7fe7ea2590880e384372bed9c64', '2027-01-04 18:57:58.370503+00', NULL, NULL, NULL),
	('01a2e210-c4cf-7025-a6cf-031a2bf1aeb2', '01a2e210-c4c0-7039-b7ae-9ac755969a7f', 1, 'Ice brakers', 'EN', '0ed6a67b1aae1f9e31d012a2da1544e89ed80dc5f157b95d3029734b061d84a2', '2027-01-04 18:57:59.479864+00', '01a2e210-b2e7-7039-b18c-ce30a52fecf8', NULL, NULL),
	('01a2e210-c519-70dc-8c98-19b2ea198773', '01a2e210-c4c0-7039-b7ae-9ac755969a7f', 2, 'Ice breakers', 'EN', '11ed2905103927f034a60c4854448e1bd9ca76209200ae685c1408f78d7d00b1', '2027-01-04 18:57:59.553973+00', '01a2e210-b2e8-708b-a7e2-0031d48b84ed', NULL, NULL),
	('01a2e210-d051-70b0-8490-3ca3aba76dc5', '01a2e210-d037-7058-a7e0-fd115dab37a9', 1, 'Shared reservoirs', 'EN', '5334314f6d151b14cddb48465d4c5532d7db4bda666c36166e0bd195ed4bf4ca', '2027-01-04 18:58:02.40167+00', '01a2e210-b2e7-7039-b18c-ce30a52fecf8', NULL, NULL),
	('01a2e210-d0e5-7042-856e-03d1a0b65922', '01a2e210-d037-7058-a7e0-fd115dab37a9', 2, 'Shared reservoirs', 'EN', '5334314f6d151b14cddb48465d4c5532d7db4bda666c36166e0bd195ed4bf4ca', '2027-01-04 18:58:02.561423+00', '01a2e210-b2e8-7089-bd71-035d374f3724', NULL, NULL),
	('01a2e210-d22c-70df-8768-09f01324205d', '01a2e210-d21e-7086-9976-6cec6e51303f', 1, 'Shared reservoirs', 'EN', '5334314f6d151b14cddb48465d4c5532d7db4bda666c36166e0bd195ed4bf4ca', '2027-01-04 18:58:02.86967+00', '01a2e210-b2e8-7089-bd71-035d374f3724', NULL, NULL),
	('01a2e210-d42a-70b2-87e8-a82a136662ad', '01a2e210-d42a-70b1-94cb-c4d869a764cd', 1, 'One scale for all gauges', 'EN', '57a2e243d3c187f2b42ddd28d23a92ce44af616ff5c78643bc333e66e1c4b772', '2027-01-04 18:58:03.399607+00', NULL, NULL, NULL),
	('01a2e210-d42a-70b5-bf18-cee116c76441', '01a2e210-d42a-70b4-8264-df176473cb5e', 1, 'Fees at locks', 'EN', 'f1b22c5eac03a412033de2c4d11b789504d87b0287029fa69e388fba52cd1e31', '2027-01-04 18:58:03.399607+00', NULL, NULL, NULL),
	('01a2e210-d42b-7039-a458-da7d5788b8e4', '01a2e210-d42b-7038-849e-4588a5783668', 1, 'Seat of the secretariat', 'EN', '2e319350af311e956f75d97e410d11c4a52f996d9e1e725ee6c856b370c3e602', '2027-01-04 18:58:03.399607+00', NULL, NULL, NULL),
	('01a2e210-d42b-703c-90de-6a827d766920', '01a2e210-d42b-703b-80c5-6c4dc9ce1d73', 1, 'Flood warnings', 'EN', 'f0f8f10fc85813e418a12d025d5c80b09f8c35c697622157d5741137f830b26a', '2027-01-04 18:58:03.399607+00', NULL, NULL, NULL),
	('01a2e210-d42c-7060-92df-fd68a7dff807', '01a2e210-d42c-705f-98df-fa958e128b8c', 1, 'Fish ladders', 'EN', '3d65130f0275b1f3cf74264a3dd43efd6f715be35574708597745bc99042447a', '2027-01-04 18:58:03.399607+00', NULL, NULL, NULL);


--
-- Data for Name: refresh_token; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.refresh_token VALUES
	('01a2e210-b226-7099-b3c2-b81043e154c1', 'cab14f68-48f2-4282-bf4d-63c23cdefa08', '\x65667d7f7f97b45c1990a2102d218c1fc363bc5815956d773362b09d88faef6c', '2027-01-04 18:57:54.726136+00', NULL, NULL),
	('01a2e210-b35f-70ed-9af4-0c310b3e6e5a', '9293de4f-d304-4e7b-a628-e494573ad53f', '\xb28e2b97ef713f8aba98130be738c6dc82fee7e6befe339243f728d11dbe0b11', '2027-01-04 18:57:55.039276+00', NULL, NULL),
	('01a2e210-b399-7080-a48b-93bcd8502f02', 'e5e11d12-dc3f-4afa-8967-a4ac34178644', '\xcbb1ad40ae37c5abc35c6cd6142ac87852b58f0cd64f971be695a73c68f6461e', '2027-01-04 18:57:55.097216+00', NULL, NULL),
	('01a2e210-b3ae-709e-ba9c-483ca74f54f6', '1eacd9b6-bb21-45d5-9765-02af93c3f709', '\xe6c6b9a67806c38acfac93e3717357b905d5ff974759c34f4ce1e6f1d4422918', '2027-01-04 18:57:55.113731+00', NULL, NULL),
	('01a2e210-b3ba-70c7-b897-c2e62bf9fd69', '2aec2c9f-2686-4c58-8643-a7d9bace63e7', '\x03640203e199151a9bcb00d2369f54db6205cb5c216136d87393f01ad6e7c068', '2027-01-04 18:57:55.127521+00', NULL, NULL),
	('01a2e210-b3ba-70c8-add1-808effe0dcdb', '80c2f45b-5df9-4ca0-b258-e1f7d8c5f33b', '\x6bdb911ab6d98042e304f562d71e9ed854ab548ba280a06abbe63d48f748b1d2', '2027-01-04 18:57:55.127521+00', NULL, NULL),
	('01a2e210-b3cd-7050-9039-4e031df1408b', 'eeb80bf2-79ae-4caf-9505-b5bd54f745f9', '\x098c818eaad44614e3e9828271fee7cf38e610f47a95e669dabb0101bea1737b', '2027-01-04 18:57:55.148007+00', NULL, NULL),
	('01a2e210-b3cd-7051-81fb-93671b35378e', '586675ae-e382-45d5-b14c-31150c6eafef', '\x2f4f2d7613365fe3319e140207913a5df5770e5b96f41c399e55b38009661b35', '2027-01-04 18:57:55.148007+00', NULL, NULL),
	('01a2e210-b3cd-7052-a7e2-f30b54136fb9', 'e9d6fa04-285a-4d62-b1b2-80b81734ddf5', '\x65dec7087c97593ea98d944404c4f53ce772e1bfea0d6c4aa3dc1ea13c82df6c', '2027-01-04 18:57:55.148007+00', NULL, NULL),
	('01a2e210-b3cd-7053-9235-0c6ae49505ef', 'f2f8e94d-e47d-40fa-9d22-3e374724b600', '\xab06bc6c61962e90dea6398d0a1e71e2aad784f6bd110e4a636e986db452d48b', '2027-01-04 18:57:55.148007+00', NULL, NULL),
	('01a2e210-b3cd-7054-a7a8-b61b0ed87759', 'da72564e-eed7-4b2a-b02a-88f9fb3fc6b9', '\xed65a79d85df9d608a6944c20da63978488f189614fbb2740d582a9323f8c96e', '2027-01-04 18:57:55.148007+00', NULL, NULL),
	('01a2e210-b3db-70c8-a7f5-ed0ce52d5670', '33e6178b-0c92-410e-a870-56fb2c51793b', '\xfd706d4574c0a794c3ed5a0f1625526147987b969a6e85d73d21f3ebaaaf26ac', '2027-01-04 18:57:55.159803+00', NULL, NULL),
	('01a2e210-b3db-70c9-a4d4-ad5fbc97b51e', '5559629b-6e07-4855-9233-82951364d326', '\xb8bb93fd3cdf7af84b28185e6532b8662f2bdc6d08cb36bb58b8cb053249d4e5', '2027-01-04 18:57:55.159803+00', NULL, NULL),
	('01a2e210-bacb-7049-b6c8-dd1c664889b5', 'dbfa1f6b-2d9b-4ac9-93db-01fcbe1949ae', '\x63a2f0f72722182e36cba4d9b0ef3274b79792aece115e4a79bfc8e7a01c2386', '2027-01-04 18:57:56.935877+00', NULL, NULL),
	('01a2e210-d3a8-704b-8b51-717707ce1c4c', '12640d24-8535-48a7-871d-0dbbf357653c', '\xde27c79a89f2a4ff73218e1f86cfbf1589f42e65ef5d8c28d4c5b492ea6e2544', '2027-01-04 18:58:03.303806+00', NULL, NULL),
	('01a2e210-d3f5-70e7-b4f4-c560a50193fa', 'ed31a6e8-0442-4db8-b92d-548923a89096', '\xc00e5c2e7d8e584c2d29113859efe437c9ff0040c8a9fadc2b251c0f0dcad119', '2027-01-04 18:58:03.378434+00', NULL, NULL),
	('01a2e211-21b7-70f9-9f7b-81e88140d52c', '031ae285-8dd3-4d67-8a80-00ad5783aefe', '\x0760edea649d1b12941c3a08ca1016286709833e9c6c9df6501b1a25e59f7184', '2027-01-04 18:58:23.284434+00', NULL, NULL),
	('01a2e211-2388-7040-8b99-ee8168a8a7ee', '9f3d4f3b-561c-4689-afa1-35afb29b4a42', '\x64c48a6a0d97c022f40b7b52386955391b8edee66e66289c869fe50460684a30', '2027-01-04 18:58:23.752102+00', NULL, NULL);


--
-- Data for Name: region; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.region VALUES
	('01a2e210-b2de-709d-9190-1337db10c35b', 'DANUBE', '{"en": "Danube"}', '01a2e210-b2a2-7005-91df-11b183365b36'),
	('01a2e210-d411-704f-a9cb-655e6ccd81e9', 'DANUBE', '{"en": "Danube"}', '01a2e210-d407-7065-ae29-09d862459a8f');


--
-- Data for Name: replaced_title; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.replaced_title VALUES
	('01a2e210-d0e5-7042-856e-03d1a0b65922', 'FR');


--
-- Data for Name: reported_topic; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.reported_topic VALUES
	('01a2e210-d219-701e-9b1e-c1ca16fa1e67', '01a2e210-d211-70bc-8a6a-e18e99fcf311', 1, '01a2e210-cf55-700f-a0de-ff7fbe191cb5', 'Reservoirs', '{}', 1, 2, NULL, '{}'),
	('01a2e210-d219-701f-9703-3436065f7259', '01a2e210-d211-70bc-8a6a-e18e99fcf311', 2, '01a2e210-cf8d-70d9-94bc-aa89dc49920d', 'Dredging', '{}', 2, 0, NULL, '{}');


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
	('01a2e210-ced5-7035-809f-bb1dee1eb07f', '01a2e210-b2a2-7005-91df-11b183365b36', 'REGIONAL', '01a2e210-b2de-709d-9190-1337db10c35b', 'DAN', 'Danube', 2, 'SUSPENDED', 1, NULL, '{"en": "Danube"}', NULL, 2, NULL, NULL),
	('01a2e210-b315-70a9-95b8-9afc88b8ef8d', '01a2e210-b2a2-7005-91df-11b183365b36', 'PLENARY', NULL, 'PL', 'Plenary', 1, 'OPEN', 7, NULL, '{}', NULL, 3, NULL, NULL),
	('01a2e210-d3d3-700e-b6ba-e2d697998b3e', '01a2e210-d3b5-7048-ba05-01f50cc2e23c', 'PLENARY', NULL, 'RT', 'Ferries', 1, 'SCHEDULED', 0, NULL, '{}', NULL, 1, NULL, NULL),
	('01a2e210-d421-7088-8047-4475be6ac2af', '01a2e210-d407-7065-ae29-09d862459a8f', 'PLENARY', NULL, 'PL', 'Plenary', 1, 'SCHEDULED', 5, NULL, '{}', NULL, 1, NULL, NULL);


--
-- Data for Name: rule_set; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.rule_set VALUES
	('01a2e210-b2cd-7059-8154-92c120c3e925', '01a2e210-b2a2-7006-9a12-bf5769ec151f', 'ROTUNDA-GENERIC', 1, 'Rotunda''s generic rules', 'Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.', '{"bodies": {"PANEL": {"mode": "RECORDED", "modes": ["RECORDED", "CONSENSUS", "ROLL_CALL", "SECRET"], "majority": "SIMPLE", "majorities": ["CONSENSUS", "SIMPLE", "TWO_THIRDS", "ABSOLUTE_OF_MEMBERS", "TWO_THIRDS_OF_MEMBERS", "UNANIMITY"], "languageGate": false, "tallyVisibility": "LIVE"}, "PLENARY": {"mode": "RECORDED", "modes": ["RECORDED", "CONSENSUS", "ROLL_CALL", "SECRET"], "majority": "SIMPLE", "majorities": ["CONSENSUS", "SIMPLE", "TWO_THIRDS", "ABSOLUTE_OF_MEMBERS", "TWO_THIRDS_OF_MEMBERS", "UNANIMITY"], "languageGate": true, "tallyVisibility": "LIVE"}, "REGIONAL": {"mode": "RECORDED", "modes": ["RECORDED", "CONSENSUS", "ROLL_CALL", "SECRET"], "majority": "SIMPLE", "majorities": ["CONSENSUS", "SIMPLE", "TWO_THIRDS", "ABSOLUTE_OF_MEMBERS", "TWO_THIRDS_OF_MEMBERS", "UNANIMITY"], "languageGate": false, "tallyVisibility": "LIVE"}, "DRAFTING_GROUP": {"mode": "RECORDED", "modes": ["RECORDED", "CONSENSUS", "ROLL_CALL", "SECRET"], "majority": "SIMPLE", "majorities": ["CONSENSUS", "SIMPLE", "TWO_THIRDS", "ABSOLUTE_OF_MEMBERS", "TWO_THIRDS_OF_MEMBERS", "UNANIMITY"], "languageGate": false, "tallyVisibility": "LIVE"}}, "quorum": {"strict": true, "numerator": 1, "denominator": 2}, "allowVoteChange": true}'),
	('01a2e210-d3bf-70a0-a22b-da4a589d8218', '01a2e210-d3bd-70ba-ab8e-082f9daba412', 'ROTUNDA-ROUND-TABLE', 1, 'Rotunda''s rules for one round table', 'Rotunda''s own default; not the official rules of any organisation.', '{"bodies": {"PANEL": {"mode": "RECORDED", "modes": ["RECORDED", "CONSENSUS", "ROLL_CALL", "SECRET"], "majority": "SIMPLE", "majorities": ["CONSENSUS", "SIMPLE", "TWO_THIRDS", "ABSOLUTE_OF_MEMBERS", "TWO_THIRDS_OF_MEMBERS", "UNANIMITY"], "languageGate": false, "tallyVisibility": "LIVE"}, "PLENARY": {"mode": "RECORDED", "modes": ["RECORDED", "CONSENSUS", "ROLL_CALL", "SECRET"], "majority": "SIMPLE", "majorities": ["CONSENSUS", "SIMPLE", "TWO_THIRDS", "ABSOLUTE_OF_MEMBERS", "TWO_THIRDS_OF_MEMBERS", "UNANIMITY"], "languageGate": false, "tallyVisibility": "LIVE"}, "REGIONAL": {"mode": "RECORDED", "modes": ["RECORDED", "CONSENSUS", "ROLL_CALL", "SECRET"], "majority": "SIMPLE", "majorities": ["CONSENSUS", "SIMPLE", "TWO_THIRDS", "ABSOLUTE_OF_MEMBERS", "TWO_THIRDS_OF_MEMBERS", "UNANIMITY"], "languageGate": false, "tallyVisibility": "LIVE"}, "DRAFTING_GROUP": {"mode": "RECORDED", "modes": ["RECORDED", "CONSENSUS", "ROLL_CALL", "SECRET"], "majority": "SIMPLE", "majorities": ["CONSENSUS", "SIMPLE", "TWO_THIRDS", "ABSOLUTE_OF_MEMBERS", "TWO_THIRDS_OF_MEMBERS", "UNANIMITY"], "languageGate": false, "tallyVisibility": "LIVE"}}, "quorum": {"strict": true, "numerator": 1, "denominator": 2}, "allowVoteChange": true}'),
	('01a2e210-d40e-70f0-98d6-1b8837e52dbc', '01a2e210-d409-7065-ad3d-5050937a4d0c', 'ROTUNDA-GENERIC', 1, 'Rotunda''s generic rules', 'Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.', '{"bodies": {"PANEL": {"mode": "RECORDED", "modes": ["RECORDED", "CONSENSUS", "ROLL_CALL", "SECRET"], "majority": "SIMPLE", "majorities": ["CONSENSUS", "SIMPLE", "TWO_THIRDS", "ABSOLUTE_OF_MEMBERS", "TWO_THIRDS_OF_MEMBERS", "UNANIMITY"], "languageGate": false, "tallyVisibility": "LIVE"}, "PLENARY": {"mode": "RECORDED", "modes": ["RECORDED", "CONSENSUS", "ROLL_CALL", "SECRET"], "majority": "SIMPLE", "majorities": ["CONSENSUS", "SIMPLE", "TWO_THIRDS", "ABSOLUTE_OF_MEMBERS", "TWO_THIRDS_OF_MEMBERS", "UNANIMITY"], "languageGate": true, "tallyVisibility": "LIVE"}, "REGIONAL": {"mode": "RECORDED", "modes": ["RECORDED", "CONSENSUS", "ROLL_CALL", "SECRET"], "majority": "SIMPLE", "majorities": ["CONSENSUS", "SIMPLE", "TWO_THIRDS", "ABSOLUTE_OF_MEMBERS", "TWO_THIRDS_OF_MEMBERS", "UNANIMITY"], "languageGate": false, "tallyVisibility": "LIVE"}, "DRAFTING_GROUP": {"mode": "RECORDED", "modes": ["RECORDED", "CONSENSUS", "ROLL_CALL", "SECRET"], "majority": "SIMPLE", "majorities": ["CONSENSUS", "SIMPLE", "TWO_THIRDS", "ABSOLUTE_OF_MEMBERS", "TWO_THIRDS_OF_MEMBERS", "UNANIMITY"], "languageGate": false, "tallyVisibility": "LIVE"}}, "quorum": {"strict": true, "numerator": 1, "denominator": 2}, "allowVoteChange": true}');


--
-- Data for Name: sealed_paper; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: seat; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.seat VALUES
	('01a2e210-b319-704e-b0fc-30c65c20be3b', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 'PLENARY', '01a2e210-b2f5-708c-8c54-5195724e605c', '01a2e210-b2a2-7005-91df-11b183365b36', 'MEMBER', NULL, NULL),
	('01a2e210-b319-704f-bfd1-3d49c142cee2', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 'PLENARY', '01a2e210-b2f5-708d-b57b-481c61e8dc2d', '01a2e210-b2a2-7005-91df-11b183365b36', 'MEMBER', NULL, NULL),
	('01a2e210-b319-7050-b10b-3e42bcd00596', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 'PLENARY', '01a2e210-b2f5-708e-af97-644c0b09d4e8', '01a2e210-b2a2-7005-91df-11b183365b36', 'MEMBER', NULL, NULL),
	('01a2e210-b319-7051-9555-1e7df021ac19', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 'PLENARY', '01a2e210-b2f5-708f-9040-4b2bc6067c08', '01a2e210-b2a2-7005-91df-11b183365b36', 'MEMBER', NULL, NULL),
	('01a2e210-b319-7052-83e2-4a1a413c853f', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 'PLENARY', '01a2e210-b2f5-7090-b4af-697031791f8b', '01a2e210-b2a2-7005-91df-11b183365b36', 'MEMBER', NULL, NULL),
	('01a2e210-b319-7053-a08a-c62beda1d42c', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 'PLENARY', '01a2e210-b2f5-7091-85d6-ad43c53c2bda', '01a2e210-b2a2-7005-91df-11b183365b36', 'MEMBER', NULL, NULL),
	('01a2e210-b319-7054-aced-fa71138e7aaf', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 'PLENARY', '01a2e210-b2f5-7092-a1c1-17de6ceaa40a', '01a2e210-b2a2-7005-91df-11b183365b36', 'MEMBER', NULL, NULL),
	('01a2e210-b319-7055-954a-e265094722f4', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 'PLENARY', '01a2e210-b2f5-7093-8162-8b6b612341e6', '01a2e210-b2a2-7005-91df-11b183365b36', 'MEMBER', NULL, NULL),
	('01a2e210-b319-7056-9e4c-157cd4703304', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 'PLENARY', '01a2e210-b2f5-7094-bd1a-bcb1205ee1f0', '01a2e210-b2a2-7005-91df-11b183365b36', 'MEMBER', NULL, NULL),
	('01a2e210-b319-7057-928a-9800aebcbb53', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 'PLENARY', '01a2e210-b2f5-7095-9833-39c78bfb3349', '01a2e210-b2a2-7005-91df-11b183365b36', 'MEMBER', NULL, NULL),
	('01a2e210-c460-70d7-be28-b66ec566d12e', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 'PLENARY', '01a2e210-c426-70ae-ba61-e6a1eb4c45ae', '01a2e210-b2a2-7005-91df-11b183365b36', 'MEMBER', '2027-01-04 18:57:59.393677+00', NULL),
	('01a2e210-cee5-70e3-8279-c3a1d5852f59', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 'REGIONAL', '01a2e210-b2f5-708c-8c54-5195724e605c', '01a2e210-b2a2-7005-91df-11b183365b36', 'MEMBER', NULL, NULL),
	('01a2e210-cee5-70e4-816c-3f6d6ec1feb8', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 'REGIONAL', '01a2e210-b2f5-708d-b57b-481c61e8dc2d', '01a2e210-b2a2-7005-91df-11b183365b36', 'MEMBER', NULL, NULL),
	('01a2e210-cee5-70e5-b4ad-5f178392aa81', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 'REGIONAL', '01a2e210-b2f5-7091-85d6-ad43c53c2bda', '01a2e210-b2a2-7005-91df-11b183365b36', 'MEMBER', NULL, NULL),
	('01a2e210-cee5-70e6-8aaa-8275a861edbf', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 'REGIONAL', '01a2e210-b2f5-708f-9040-4b2bc6067c08', '01a2e210-b2a2-7005-91df-11b183365b36', 'MEMBER', NULL, NULL),
	('01a2e210-cee5-70e7-92e5-794672041612', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 'REGIONAL', '01a2e210-b2f5-7090-b4af-697031791f8b', '01a2e210-b2a2-7005-91df-11b183365b36', 'MEMBER', NULL, NULL),
	('01a2e210-cee5-70e8-b2a7-2a6cae688ecf', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 'REGIONAL', '01a2e210-b2f5-7092-a1c1-17de6ceaa40a', '01a2e210-b2a2-7005-91df-11b183365b36', 'MEMBER', NULL, NULL),
	('01a2e210-cee5-70e9-bc82-522b84697979', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 'REGIONAL', '01a2e210-b2f5-7093-8162-8b6b612341e6', '01a2e210-b2a2-7005-91df-11b183365b36', 'MEMBER', NULL, NULL),
	('01a2e210-cee5-70ea-8707-a7caa71ae8e7', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 'REGIONAL', '01a2e210-b2f5-7095-9833-39c78bfb3349', '01a2e210-b2a2-7005-91df-11b183365b36', 'MEMBER', NULL, NULL),
	('01a2e210-cee5-70eb-8384-90fce5d42db6', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 'REGIONAL', '01a2e210-b2f5-7094-bd1a-bcb1205ee1f0', '01a2e210-b2a2-7005-91df-11b183365b36', 'MEMBER', NULL, NULL),
	('01a2e210-cee5-70ec-be34-401597b0db3d', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 'REGIONAL', '01a2e210-b2f5-708e-af97-644c0b09d4e8', '01a2e210-b2a2-7005-91df-11b183365b36', 'MEMBER', NULL, NULL),
	('01a2e210-d36d-70ef-9e14-fad611408b15', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 'PLENARY', '01a2e210-d35b-709e-bb2d-a3b345940ac7', '01a2e210-b2a2-7005-91df-11b183365b36', 'MEMBER', '2027-01-04 18:58:03.245811+00', NULL),
	('01a2e210-d423-70f7-8997-931b8df2612b', '01a2e210-d421-7088-8047-4475be6ac2af', 'PLENARY', '01a2e210-d415-70d7-adee-fbdb7c021b59', '01a2e210-d407-7065-ae29-09d862459a8f', 'MEMBER', NULL, NULL),
	('01a2e210-d423-70f8-a5a9-d2b5611fe7ab', '01a2e210-d421-7088-8047-4475be6ac2af', 'PLENARY', '01a2e210-d415-70d8-b09b-4dfc0035d270', '01a2e210-d407-7065-ae29-09d862459a8f', 'MEMBER', NULL, NULL),
	('01a2e210-d423-70f9-8cc3-fca0bfb94e70', '01a2e210-d421-7088-8047-4475be6ac2af', 'PLENARY', '01a2e210-d415-70d9-957f-d18cafda3b51', '01a2e210-d407-7065-ae29-09d862459a8f', 'MEMBER', NULL, NULL),
	('01a2e210-d423-70fa-81b5-0837602ce288', '01a2e210-d421-7088-8047-4475be6ac2af', 'PLENARY', '01a2e210-d415-70da-bbac-8309544e31c4', '01a2e210-d407-7065-ae29-09d862459a8f', 'MEMBER', NULL, NULL),
	('01a2e210-d423-70fb-8181-8a24092d1f7d', '01a2e210-d421-7088-8047-4475be6ac2af', 'PLENARY', '01a2e210-d415-70db-a17e-c420298600ec', '01a2e210-d407-7065-ae29-09d862459a8f', 'MEMBER', NULL, NULL),
	('01a2e210-d423-70fc-945a-1543a50edba2', '01a2e210-d421-7088-8047-4475be6ac2af', 'PLENARY', '01a2e210-d415-70dc-8e26-53a5d1dcfd8b', '01a2e210-d407-7065-ae29-09d862459a8f', 'MEMBER', NULL, NULL),
	('01a2e210-d423-70fd-adbe-663010f11cf8', '01a2e210-d421-7088-8047-4475be6ac2af', 'PLENARY', '01a2e210-d415-70dd-8aaf-cd7e5dd81dfc', '01a2e210-d407-7065-ae29-09d862459a8f', 'MEMBER', NULL, NULL),
	('01a2e210-d423-70fe-bd1e-97d6812aa67d', '01a2e210-d421-7088-8047-4475be6ac2af', 'PLENARY', '01a2e210-d415-70de-9dfd-a79dae0fad3e', '01a2e210-d407-7065-ae29-09d862459a8f', 'MEMBER', NULL, NULL),
	('01a2e210-d423-70ff-a7ab-152e2cbd0d54', '01a2e210-d421-7088-8047-4475be6ac2af', 'PLENARY', '01a2e210-d415-70df-89c7-95e62a2994cb', '01a2e210-d407-7065-ae29-09d862459a8f', 'MEMBER', NULL, NULL),
	('01a2e210-d423-7100-b9d3-9a33cd971b6e', '01a2e210-d421-7088-8047-4475be6ac2af', 'PLENARY', '01a2e210-d415-70e0-9ecf-cef74b9e844e', '01a2e210-d407-7065-ae29-09d862459a8f', 'MEMBER', NULL, NULL);


--
-- Data for Name: series; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.series VALUES
	('01a2e210-b2a2-7006-9a12-bf5769ec151f', 'RIVERS', 'Annual Meeting of River Authorities'),
	('01a2e210-d3bd-70ba-ab8e-082f9daba412', 'FERRIE', 'Ferries'),
	('01a2e210-d409-7065-ad3d-5050937a4d0c', 'RIVERSP1', 'Practice copy: Annual Meeting of River Authorities');


--
-- Data for Name: sign_in_session; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.sign_in_session VALUES
	('cab14f68-48f2-4282-bf4d-63c23cdefa08', '01a2e210-9d0b-70cf-b8d6-0e1f9931845d', '01a2e210-9d0d-70fb-8d2f-170bfad6cb69', '2027-01-04 18:57:54.726136+00', '2027-01-05 06:57:54.726136+00', NULL, NULL),
	('9293de4f-d304-4e7b-a628-e494573ad53f', '01a2e210-b2e8-7088-97f2-da2b4f991243', '01a2e210-b342-7036-b457-5696b6745fdd', '2027-01-04 18:57:55.039276+00', '2027-01-05 06:57:55.039276+00', NULL, NULL),
	('e5e11d12-dc3f-4afa-8967-a4ac34178644', '01a2e210-b2e8-708a-a419-df1e95a13057', '01a2e210-b38d-70d4-961d-682269c7c8ae', '2027-01-04 18:57:55.097216+00', '2027-01-05 06:57:55.097216+00', NULL, NULL),
	('1eacd9b6-bb21-45d5-9765-02af93c3f709', '01a2e210-b2e7-7038-8c55-1a00556e683a', '01a2e210-b388-705e-866a-9707e0d8d7aa', '2027-01-04 18:57:55.113731+00', '2027-01-05 06:57:55.113731+00', NULL, NULL),
	('2aec2c9f-2686-4c58-8643-a7d9bace63e7', '01a2e210-b2e7-703a-be62-3ede925195ab', '01a2e210-b389-7082-aea1-f026fbb0ee17', '2027-01-04 18:57:55.127521+00', '2027-01-05 06:57:55.127521+00', NULL, NULL),
	('80c2f45b-5df9-4ca0-b258-e1f7d8c5f33b', '01a2e210-b2e7-703c-b5d5-56af59089e2e', '01a2e210-b389-7083-81dd-07c364f8a52c', '2027-01-04 18:57:55.127521+00', '2027-01-05 06:57:55.127521+00', NULL, NULL),
	('eeb80bf2-79ae-4caf-9505-b5bd54f745f9', '01a2e210-b2e8-707a-8b66-b43e905041b9', '01a2e210-b38a-70b3-84dc-6e17e65e41be', '2027-01-04 18:57:55.148007+00', '2027-01-05 06:57:55.148007+00', NULL, NULL),
	('586675ae-e382-45d5-b14c-31150c6eafef', '01a2e210-b2e8-707c-a2b8-5dafe683a433', '01a2e210-b38a-70b4-b25b-c44b14c3c4c9', '2027-01-04 18:57:55.148007+00', '2027-01-05 06:57:55.148007+00', NULL, NULL),
	('e9d6fa04-285a-4d62-b1b2-80b81734ddf5', '01a2e210-b2e8-707e-a449-54c4816500eb', '01a2e210-b38b-703c-91eb-a706f44b37d8', '2027-01-04 18:57:55.148007+00', '2027-01-05 06:57:55.148007+00', NULL, NULL),
	('f2f8e94d-e47d-40fa-9d22-3e374724b600', '01a2e210-b2e8-7080-9c72-022436d3bbc5', '01a2e210-b38b-703d-84a9-b15bd55b4b7a', '2027-01-04 18:57:55.148007+00', '2027-01-05 06:57:55.148007+00', NULL, NULL),
	('da72564e-eed7-4b2a-b02a-88f9fb3fc6b9', '01a2e210-b2e8-7082-8d0d-371ff4cc10b3', '01a2e210-b38c-70ac-9390-40f620684156', '2027-01-04 18:57:55.148007+00', '2027-01-05 06:57:55.148007+00', NULL, NULL),
	('33e6178b-0c92-410e-a870-56fb2c51793b', '01a2e210-b2e8-7084-a929-bd615967c521', '01a2e210-b38c-70ad-b987-639b5b300001', '2027-01-04 18:57:55.159803+00', '2027-01-05 06:57:55.159803+00', NULL, NULL),
	('5559629b-6e07-4855-9233-82951364d326', '01a2e210-b2e8-7086-8dd8-ec346261a8bb', '01a2e210-b38d-70d3-8269-0c4189edb1b6', '2027-01-04 18:57:55.159803+00', '2027-01-05 06:57:55.159803+00', NULL, NULL),
	('dbfa1f6b-2d9b-4ac9-93db-01fcbe1949ae', '01a2e210-b2e8-7088-97f2-da2b4f991243', '01a2e210-b342-7036-b457-5696b6745fdd', '2027-01-04 18:57:56.935877+00', '2027-01-05 06:57:56.935877+00', NULL, NULL),
	('12640d24-8535-48a7-871d-0dbbf357653c', '01a2e210-9d0b-70cf-b8d6-0e1f9931845d', '01a2e210-9d0d-70fb-8d2f-170bfad6cb69', '2027-01-04 18:58:03.303806+00', '2027-01-05 06:58:03.303806+00', NULL, NULL),
	('ed31a6e8-0442-4db8-b92d-548923a89096', '01a2e210-d3c9-70ba-b72b-d9fb18c6a1d9', '01a2e210-d3d8-700e-a755-5ffc090a11a0', '2027-01-04 18:58:03.378434+00', '2027-01-05 06:58:03.378434+00', NULL, NULL),
	('031ae285-8dd3-4d67-8a80-00ad5783aefe', '01a2e210-b2e8-708a-a419-df1e95a13057', '01a2e210-b38d-70d4-961d-682269c7c8ae', '2027-01-04 18:58:23.284434+00', '2027-01-05 06:58:23.284434+00', NULL, NULL),
	('9f3d4f3b-561c-4689-afa1-35afb29b4a42', '01a2e210-b2e8-7088-97f2-da2b4f991243', '01a2e210-b342-7036-b457-5696b6745fdd', '2027-01-04 18:58:23.752102+00', '2027-01-05 06:58:23.752102+00', NULL, NULL);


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
-- Data for Name: spoken_entry; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.spoken_entry VALUES
	('01a2e210-cfef-70c0-9553-191a8ff93c38', '01a2e210-ced5-7035-809f-bb1dee1eb07f', '01a2e210-b2f5-7095-9833-39c78bfb3349', 'PRIORITIES', '01a2e210-cf9f-7056-84a7-4acd1b97ade5', 'CURRENT', '01a2e210-b2e8-7089-bd71-035d374f3724', '2027-01-04 18:58:02.357312+00'),
	('01a2e210-d1ca-7003-b77c-45f8bc28034e', '01a2e210-ced5-7035-809f-bb1dee1eb07f', '01a2e210-b2f5-7095-9833-39c78bfb3349', 'RESERVATION', '01a2e210-d13b-708f-9c56-049e35bf8558', 'CURRENT', '01a2e210-b2e8-7089-bd71-035d374f3724', '2027-01-04 18:58:02.827055+00');


--
-- Data for Name: sponsorship; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.sponsorship VALUES
	('01a2e210-b322-7043-ba79-cbd47f8b1ab9', '01a2e210-b322-7041-9b99-b34069ade0e1', '01a2e210-b2f5-708c-8c54-5195724e605c', 1, '2027-01-04 18:57:54.844747+00', NULL, NULL),
	('01a2e210-b323-707c-bb77-2304a5b3ca69', '01a2e210-b323-707a-8aa6-e50fc1eab9bc', '01a2e210-b2f5-708c-8c54-5195724e605c', 1, '2027-01-04 18:57:54.844747+00', NULL, NULL),
	('01a2e210-b323-707f-be1c-c5eab123fb79', '01a2e210-b323-707d-9c85-79fbea752e21', '01a2e210-b2f5-708c-8c54-5195724e605c', 1, '2027-01-04 18:57:54.844747+00', NULL, NULL),
	('01a2e210-b324-7080-8642-4fe1b90e7ad7', '01a2e210-b324-707e-b0bd-0db945761c60', '01a2e210-b2f5-708c-8c54-5195724e605c', 1, '2027-01-04 18:57:54.844747+00', NULL, NULL),
	('01a2e210-b325-7098-84c9-99479aae9fca', '01a2e210-b325-7096-a65e-35e402e4cdc4', '01a2e210-b2f5-708c-8c54-5195724e605c', 1, '2027-01-04 18:57:54.844747+00', NULL, NULL),
	('01a2e210-c4d6-70cb-80b4-4ba9a678b6ba', '01a2e210-c4c0-7039-b7ae-9ac755969a7f', '01a2e210-b2f5-708c-8c54-5195724e605c', 1, '2027-01-04 18:57:59.479864+00', '01a2e210-b2e7-7039-b18c-ce30a52fecf8', NULL),
	('01a2e210-d065-7059-85a9-38ba34a0cdd5', '01a2e210-d037-7058-a7e0-fd115dab37a9', '01a2e210-b2f5-708c-8c54-5195724e605c', 1, '2027-01-04 18:58:02.40167+00', '01a2e210-b2e7-7039-b18c-ce30a52fecf8', NULL),
	('1a3d15c0-3787-49bc-a210-da7d80e0214f', '01a2e210-d21e-7086-9976-6cec6e51303f', '01a2e210-b2f5-708c-8c54-5195724e605c', 1, '2027-01-04 18:58:02.86967+00', '01a2e210-b2e7-7039-b18c-ce30a52fecf8', NULL),
	('01a2e210-d42a-70b3-98c9-37bcfc776260', '01a2e210-d42a-70b1-94cb-c4d869a764cd', '01a2e210-d415-70d7-adee-fbdb7c021b59', 1, '2027-01-04 18:58:03.399607+00', NULL, NULL),
	('01a2e210-d42a-70b6-8493-b325d5beff47', '01a2e210-d42a-70b4-8264-df176473cb5e', '01a2e210-d415-70d7-adee-fbdb7c021b59', 1, '2027-01-04 18:58:03.399607+00', NULL, NULL),
	('01a2e210-d42b-703a-8926-b755fd70e37e', '01a2e210-d42b-7038-849e-4588a5783668', '01a2e210-d415-70d7-adee-fbdb7c021b59', 1, '2027-01-04 18:58:03.399607+00', NULL, NULL),
	('01a2e210-d42b-703d-80df-a56cc1b65a7a', '01a2e210-d42b-703b-80c5-6c4dc9ce1d73', '01a2e210-d415-70d7-adee-fbdb7c021b59', 1, '2027-01-04 18:58:03.399607+00', NULL, NULL),
	('01a2e210-d42c-7061-9d69-926500acdfc9', '01a2e210-d42c-705f-98df-fa958e128b8c', '01a2e210-d415-70d7-adee-fbdb7c021b59', 1, '2027-01-04 18:58:03.399607+00', NULL, NULL);


--
-- Data for Name: starter_secret; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.starter_secret VALUES
	('\xe14db3b0a33252b6454268f0a2fc0b07fd5920145c9682cb963b473a968741ac', '01a2e210-d3d8-700e-a755-5ffc090a11a0');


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
	('01a2e210-b2a2-7005-91df-11b183365b36', 0, NULL, NULL, 'TRAIL_BEGUN', '2027-01-04 18:57:55.353303+00', NULL, '{"at":"2027-01-04T18:57:55.353303Z","body":{"beginnings":[],"existed":{"recommendation_text":{"each":{"01a2e210-b322-7042-81bf-d4b11822cee0|EN":"580410ae6a804dafd5a60c66f0e6d4af6c9e840aae715315f94e5f7606753941","01a2e210-b323-707b-935c-edd3b158dfee|EN":"d2d01f23fa55d53d7fd09f70e97b7d30b8f0e397b4b401b21ac241a529a395d0","01a2e210-b323-707e-a100-f260c222b616|EN":"6e2decd93e63898fa4bab02e55b85ce716a2505bca36b642b64e0cbc50eef5ae","01a2e210-b324-707f-985f-d6823bbb1af9|EN":"efdc285d457e148e8cbed31a7af9a8956088a4de362b8475735134644468830a","01a2e210-b325-7097-b6fb-a6d6a407aac6|EN":"33e0bbb48d55c05d091f855a01cd0edc20c5fb57e0555631464144025f429271"},"rows":5},"recommendation_version":{"each":{"01a2e210-b322-7042-81bf-d4b11822cee0":"c5220b196fa201bbd64a8e056ac58b0bfa6fd3206d68dad4e1d6541327689e46","01a2e210-b323-707b-935c-edd3b158dfee":"10cca3fe659ca299dfb611e9c139e3f73fbdd6bf6fc07df79d9c6f0db8aad1b4","01a2e210-b323-707e-a100-f260c222b616":"bdfdb31fc21c90ecf2bb0103e474283144296d0302fda918b997ea1189fc4f17","01a2e210-b324-707f-985f-d6823bbb1af9":"d517a737abfe4cc1de47d3c35230b9dac8c2f78dfbd1f81a1319f42af8e85863","01a2e210-b325-7097-b6fb-a6d6a407aac6":"9b9d1583914e6e6067a45b5cf8cbcdda82e35da4445f3d7f9e5bacb75852cc07"},"hash":"08086dd005cfabefaab8d131907beb251936edf67975374e649b93dd1a8f8ac8","keptHash":"cf78a24138595b3658ba745fc704289463e06ad223d8bfdb1aac9b190ad442d5","rows":5}},"format":"rotunda-trail/2","key":{"crv":"Ed25519","kid":"lFVA1q_Wxgj6dsknMAyaprzJ7kBNn_mtuh4ZXrN6ns8","kty":"OKP","x":"dn_MW2D9GKAzWsUadKWxmVSjSl02r3Iaossxf2TYGIE"},"omitted":["MOTION_TURNOUT_CHANGED","TURNOUT_CHANGED"],"software":"0.5.0","timeline":1},"by":null,"kind":"TRAIL_BEGUN","number":0,"omitted":0,"random":"56d75af590b4e160bd6ed016607f7bdc","record":null,"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":null,"topicNumber":null}', '\x0000000000000000000000000000000000000000000000000000000000000000', '\xabfcb0410f1af3b8a3bf91d3d8fc59e9d26ed845c57f66fae31a139df99433ae'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 1, '01a2e210-b2a2-7005-91df-11b183365b36', 1, 'CONFERENCE_LOADED', '2027-01-04 18:57:55.02714+00', '01a2e210-9d0b-70cf-b8d6-0e1f9931845d', '{"at":"2027-01-04T18:57:55.027140Z","body":{"isDemo":false,"people":12,"roundTables":1},"by":"01a2e210-9d0b-70cf-b8d6-0e1f9931845d","kind":"CONFERENCE_LOADED","number":1,"omitted":0,"random":"79f51861d66281f03cdd81fce0bf3594","record":{"content":[{"after":"23675fbb94ccd4a0defca1a21ee0ed44d75e2430128aa48409d7a33b5d29db1e","before":null,"id":"01a2e210-b2a2-7005-91df-11b183365b36","kind":"conference"},{"after":"1bb3fe3e2f0a64f170d73da4c844a2faff640ab5d0a6db9d92ebcc3422ed9807","before":null,"id":"01a2e210-b2f5-708c-8c54-5195724e605c","kind":"delegation"},{"after":"90e0bec3ed0bfc1fe98da7a2011ae4f4aed85e623cedf6dac094bc57469486aa","before":null,"id":"01a2e210-b2f5-708d-b57b-481c61e8dc2d","kind":"delegation"},{"after":"27b3a3bf11853808d596833e72093ae27ff523c8a86aa6f18ede1c824404e65e","before":null,"id":"01a2e210-b2f5-7091-85d6-ad43c53c2bda","kind":"delegation"},{"after":"8ac598b7aa4e22f4d7145e68a4723ddfddf94d45ead8499be047a555dc7c066c","before":null,"id":"01a2e210-b2f5-708f-9040-4b2bc6067c08","kind":"delegation"},{"after":"8a447618e0183bdb4a1c003780d7ed923929d511a4cd591579667f4c9743aa00","before":null,"id":"01a2e210-b2f5-7090-b4af-697031791f8b","kind":"delegation"},{"after":"c28b23af0598bc7ee6c2cb672a8dc0aca124ddea66f3b033173c867c6693ab51","before":null,"id":"01a2e210-b2f5-7092-a1c1-17de6ceaa40a","kind":"delegation"},{"after":"844188537917b666a0d02d70ab2e851a40eb9843705550c93da354cc93c6ca63","before":null,"id":"01a2e210-b2f5-7093-8162-8b6b612341e6","kind":"delegation"},{"after":"846123c67685b85b71faaac17d2eb3b0c3bf89b05d2a1076770a433490b6891b","before":null,"id":"01a2e210-b2f5-7095-9833-39c78bfb3349","kind":"delegation"},{"after":"59a7e8fa9f8dd6f57e5f8afbc2e4e615e1bacbb53f3e8e376d08d4fd4140dd17","before":null,"id":"01a2e210-b2f5-7094-bd1a-bcb1205ee1f0","kind":"delegation"},{"after":"cf43d98c162ef9f13521f5bf3a517a381ced155a22d44c4da630ba15f06808ed","before":null,"id":"01a2e210-b2f5-708e-af97-644c0b09d4e8","kind":"delegation"},{"after":"5333d915fc2fb24b7e7d286ea53459f4185ac6c5447d27ea82dcfa54f198af8e","before":null,"id":"01a2e210-b2f5-708c-8c54-5195724e605c","kind":"membership"},{"after":"8d364634bfa4c597b68a54d690d21f51b18dd406f89db0aaded45d372bde8adb","before":null,"id":"01a2e210-b2f5-708d-b57b-481c61e8dc2d","kind":"membership"},{"after":"b805e384640c38d57cf9c4d00e5073e65ae9bcf70b88554df3742d550476370b","before":null,"id":"01a2e210-b2f5-7091-85d6-ad43c53c2bda","kind":"membership"},{"after":"1f3f769ac467ec300f9d7039988f2b2cac96963355bf9d6f94d6c36b27ddae9b","before":null,"id":"01a2e210-b2f5-708f-9040-4b2bc6067c08","kind":"membership"},{"after":"052af143de6314d65bf0685db994984834b05098856fea75a65d8e2ea9c0a040","before":null,"id":"01a2e210-b2f5-7090-b4af-697031791f8b","kind":"membership"},{"after":"96375c5d78e4b5929d62888bf168374b20ce602a7e3efbf532838b67a7d40caf","before":null,"id":"01a2e210-b2f5-7092-a1c1-17de6ceaa40a","kind":"membership"},{"after":"827702621271a28c86505ae4765c63e002a865bf8e1689705dbbabb72927bb22","before":null,"id":"01a2e210-b2f5-7093-8162-8b6b612341e6","kind":"membership"},{"after":"64db1a3196b4a4adbd46a32597d1b9c0e97d81f96ccd43d01089603e4ca77469","before":null,"id":"01a2e210-b2f5-7095-9833-39c78bfb3349","kind":"membership"},{"after":"0d8e318cb39b569c5e3b62281e74503f8dd78588d0f8ad4245089f70d46ad17b","before":null,"id":"01a2e210-b2f5-7094-bd1a-bcb1205ee1f0","kind":"membership"},{"after":"eb02b6b39c7c9d37186cacd6e574afdd6e83c87cb87a7953711fd23aee55f4cb","before":null,"id":"01a2e210-b2f5-708e-af97-644c0b09d4e8","kind":"membership"},{"after":"ac9d6edff38dd013a6936455d7dd86aae91715fe2b161d330088032fa3a9ad41","before":null,"id":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","kind":"seats"},{"after":"fef40dd672af440ce26a6de12841a5dc13a3d0ff913d3cc9130f3000d0e3bac2","before":null,"id":"01a2e210-b322-7041-9b99-b34069ade0e1","kind":"text"},{"after":"3772c7f5240f98faa0da1e911f2c53ea8f1ebc14d20f7e46a02ee46e3f45d33d","before":null,"id":"01a2e210-b323-707a-8aa6-e50fc1eab9bc","kind":"text"},{"after":"b2dbea6fd793ce91b18910c04b57f8c51b323aaaf603e68a4aeb452407a0eba0","before":null,"id":"01a2e210-b323-707d-9c85-79fbea752e21","kind":"text"},{"after":"af8cb5b745cd28a87b6e8386436e87ee88e1b83d0ea0503b7745c77b5dd004ea","before":null,"id":"01a2e210-b324-707e-b0bd-0db945761c60","kind":"text"},{"after":"304aa6b3dd7569f79275c2dd0f7043594f17ccbd36283f5fa742df468e321ac3","before":null,"id":"01a2e210-b325-7096-a65e-35e402e4cdc4","kind":"text"},{"after":"a487533461497fe560d451a28f5a15432c33b2107f914a20a2b6b58f5475a9f5","before":null,"id":"01a2e210-b322-7042-81bf-d4b11822cee0","kind":"paragraphs"},{"after":"aef7fae545f82f81d2a238270d2f482eeee1938d9b0dd4552af2d4a89ec21439","before":null,"id":"01a2e210-b324-707f-985f-d6823bbb1af9","kind":"paragraphs"},{"after":"c711ee8fe8381a8769e22c2eb0905a755c2fa0e3e0d39f889f6dba35692ee50a","before":null,"id":"01a2e210-b323-707e-a100-f260c222b616","kind":"paragraphs"},{"after":"691853af1a40b34bb126341d47be89b6349aff218b629da2c5e5bdc0508061f2","before":null,"id":"01a2e210-b323-707b-935c-edd3b158dfee","kind":"paragraphs"},{"after":"0aa5c286dcd8c5be02c25a7065984e1d71ae5d0e2dd7771f3484628200482232","before":null,"id":"01a2e210-b325-7097-b6fb-a6d6a407aac6","kind":"paragraphs"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b2a2-7005-91df-11b183365b36","topicNumber":1}', '\xabfcb0410f1af3b8a3bf91d3d8fc59e9d26ed845c57f66fae31a139df99433ae', '\x827a0d1c7efaf4dfc782b5f20fe9e5126749295ed36cf4fbcf19f12f57374182'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 2, '01a2e210-b2a2-7005-91df-11b183365b36', 2, 'ACCESS_CODE_ISSUED', '2027-01-04 18:57:55.087197+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:57:55.087197Z","body":{"accountId":"01a2e210-b2e7-7038-8c55-1a00556e683a"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"ACCESS_CODE_ISSUED","number":2,"omitted":0,"random":"0e8198fd8d2ae3cedff1bb45b26b1c68","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b2a2-7005-91df-11b183365b36","topicNumber":2}', '\x827a0d1c7efaf4dfc782b5f20fe9e5126749295ed36cf4fbcf19f12f57374182', '\x61380916571dc0fe2c2181fb693983939a8e663e15f79ec3d49d165d6102484e'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 3, '01a2e210-b2a2-7005-91df-11b183365b36', 3, 'ACCESS_CODE_ISSUED', '2027-01-04 18:57:55.087213+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:57:55.087213Z","body":{"accountId":"01a2e210-b2e7-703a-be62-3ede925195ab"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"ACCESS_CODE_ISSUED","number":3,"omitted":0,"random":"59f7f1f9c108964bec42d37246c1b4a4","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b2a2-7005-91df-11b183365b36","topicNumber":3}', '\x61380916571dc0fe2c2181fb693983939a8e663e15f79ec3d49d165d6102484e', '\x8eaf84769facd0905c46e1b99e908ea35be17d022d469306206e4247edb88788'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 4, '01a2e210-b2a2-7005-91df-11b183365b36', 4, 'ACCESS_CODE_ISSUED', '2027-01-04 18:57:55.087217+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:57:55.087217Z","body":{"accountId":"01a2e210-b2e7-703c-b5d5-56af59089e2e"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"ACCESS_CODE_ISSUED","number":4,"omitted":0,"random":"f44529309903ea90cfdb08610183185f","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b2a2-7005-91df-11b183365b36","topicNumber":4}', '\x8eaf84769facd0905c46e1b99e908ea35be17d022d469306206e4247edb88788', '\xcf612e5f2feb7497813c6612fcb004bf9a8bf1c56ef46639f97d6ea12c368ac9'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 5, '01a2e210-b2a2-7005-91df-11b183365b36', 5, 'ACCESS_CODE_ISSUED', '2027-01-04 18:57:55.08722+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:57:55.087220Z","body":{"accountId":"01a2e210-b2e8-707a-8b66-b43e905041b9"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"ACCESS_CODE_ISSUED","number":5,"omitted":0,"random":"7d62f673539ca078f16d8dac4c6de8b7","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b2a2-7005-91df-11b183365b36","topicNumber":5}', '\xcf612e5f2feb7497813c6612fcb004bf9a8bf1c56ef46639f97d6ea12c368ac9', '\x46bf93839174e49cccf249ac6532eeb92a3d817181f96b86e506152f0ac16844'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 6, '01a2e210-b2a2-7005-91df-11b183365b36', 6, 'ACCESS_CODE_ISSUED', '2027-01-04 18:57:55.087223+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:57:55.087223Z","body":{"accountId":"01a2e210-b2e8-707c-a2b8-5dafe683a433"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"ACCESS_CODE_ISSUED","number":6,"omitted":0,"random":"a7c3e82c19fd1b1d449111ee0833159f","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b2a2-7005-91df-11b183365b36","topicNumber":6}', '\x46bf93839174e49cccf249ac6532eeb92a3d817181f96b86e506152f0ac16844', '\x9fc907bfef1cb8a1cea35f96ff31e63ec2f247ff335f0a48ebb17f5a57b19d94'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 7, '01a2e210-b2a2-7005-91df-11b183365b36', 7, 'ACCESS_CODE_ISSUED', '2027-01-04 18:57:55.087225+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:57:55.087225Z","body":{"accountId":"01a2e210-b2e8-707e-a449-54c4816500eb"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"ACCESS_CODE_ISSUED","number":7,"omitted":0,"random":"1b7ec4b462cda748766460d64e6f38e5","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b2a2-7005-91df-11b183365b36","topicNumber":7}', '\x9fc907bfef1cb8a1cea35f96ff31e63ec2f247ff335f0a48ebb17f5a57b19d94', '\xb42fb42c1c40599592b3e7d7d0d796700c564849d0f23d2537b850e8c9daa177'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 8, '01a2e210-b2a2-7005-91df-11b183365b36', 8, 'ACCESS_CODE_ISSUED', '2027-01-04 18:57:55.087228+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:57:55.087228Z","body":{"accountId":"01a2e210-b2e8-7080-9c72-022436d3bbc5"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"ACCESS_CODE_ISSUED","number":8,"omitted":0,"random":"45b282a2b4cfa434cbd6f18a5803619d","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b2a2-7005-91df-11b183365b36","topicNumber":8}', '\xb42fb42c1c40599592b3e7d7d0d796700c564849d0f23d2537b850e8c9daa177', '\x721704a9fcca6e423659bde7e4be2bd4c8111d0c22a1ecb11bb3934d5d274f7d'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 9, '01a2e210-b2a2-7005-91df-11b183365b36', 9, 'ACCESS_CODE_ISSUED', '2027-01-04 18:57:55.08723+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:57:55.087230Z","body":{"accountId":"01a2e210-b2e8-7082-8d0d-371ff4cc10b3"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"ACCESS_CODE_ISSUED","number":9,"omitted":0,"random":"38f0ed3ddd226fa61a341d16d3fe66b1","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b2a2-7005-91df-11b183365b36","topicNumber":9}', '\x721704a9fcca6e423659bde7e4be2bd4c8111d0c22a1ecb11bb3934d5d274f7d', '\xfcb0ab4f31eafcab663d4c4716c26aff14cf1d7f22a34a77b05752bb5ee02160'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 10, '01a2e210-b2a2-7005-91df-11b183365b36', 10, 'ACCESS_CODE_ISSUED', '2027-01-04 18:57:55.087233+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:57:55.087233Z","body":{"accountId":"01a2e210-b2e8-7084-a929-bd615967c521"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"ACCESS_CODE_ISSUED","number":10,"omitted":0,"random":"532389d08f8ff1e8660f3672472b8fee","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b2a2-7005-91df-11b183365b36","topicNumber":10}', '\xfcb0ab4f31eafcab663d4c4716c26aff14cf1d7f22a34a77b05752bb5ee02160', '\xa93a38e60b1630fff606db746b68cc02d599d48841d9710f57c3f6f11b168f58'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 11, '01a2e210-b2a2-7005-91df-11b183365b36', 11, 'ACCESS_CODE_ISSUED', '2027-01-04 18:57:55.087241+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:57:55.087241Z","body":{"accountId":"01a2e210-b2e8-7086-8dd8-ec346261a8bb"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"ACCESS_CODE_ISSUED","number":11,"omitted":0,"random":"0a9bcaa5e81dd17e550b0665eb883e70","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b2a2-7005-91df-11b183365b36","topicNumber":11}', '\xa93a38e60b1630fff606db746b68cc02d599d48841d9710f57c3f6f11b168f58', '\xe74ef0ce0e411ac71c7ab3f72778dbdfdd583d9b9a416ab344002356b8737cea'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 12, '01a2e210-b2a2-7005-91df-11b183365b36', 12, 'ACCESS_CODE_ISSUED', '2027-01-04 18:57:55.087243+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:57:55.087243Z","body":{"accountId":"01a2e210-b2e8-708a-a419-df1e95a13057"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"ACCESS_CODE_ISSUED","number":12,"omitted":0,"random":"f100d3dd325d175de52336012e39c7be","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b2a2-7005-91df-11b183365b36","topicNumber":12}', '\xe74ef0ce0e411ac71c7ab3f72778dbdfdd583d9b9a416ab344002356b8737cea', '\x421296836a468853f967c83b345cc275ea22d4b4da5f0fa22e6fa06b8a7a7790'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 13, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 1, 'ROUND_TABLE_OPENED', '2027-01-04 18:57:55.218915+00', '01a2e210-b2e8-708a-a419-df1e95a13057', '{"at":"2027-01-04T18:57:55.218915Z","body":{},"by":"01a2e210-b2e8-708a-a419-df1e95a13057","kind":"ROUND_TABLE_OPENED","number":13,"omitted":0,"random":"4984383491b15c53bd1ac6eeaa59e6b3","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":1}', '\x421296836a468853f967c83b345cc275ea22d4b4da5f0fa22e6fa06b8a7a7790', '\x96690002d53c6c297de90ad6c71e2c4d1a1f280754f84085662a42f36ec20f2c'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 14, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 2, 'DELEGATE_CHECKED_IN', '2027-01-04 18:57:55.240293+00', '01a2e210-b2e7-7038-8c55-1a00556e683a', '{"at":"2027-01-04T18:57:55.240293Z","body":{"isPresent":true,"present":1,"quorum":{"base":10,"basis":"MEMBERS","present":1,"required":6},"seatId":"01a2e210-b319-704e-b0fc-30c65c20be3b"},"by":"01a2e210-b2e7-7038-8c55-1a00556e683a","kind":"DELEGATE_CHECKED_IN","number":14,"omitted":0,"random":"3995f41f4efc5f59b79f732aa4b64c18","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":2}', '\x96690002d53c6c297de90ad6c71e2c4d1a1f280754f84085662a42f36ec20f2c', '\x12a298c424b133a088be311aee86cb028a4c8dd18dbc85168a3b3656687f6fb2'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 15, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 3, 'DELEGATE_CHECKED_IN', '2027-01-04 18:57:55.267989+00', '01a2e210-b2e7-703a-be62-3ede925195ab', '{"at":"2027-01-04T18:57:55.267989Z","body":{"isPresent":true,"present":2,"quorum":{"base":10,"basis":"MEMBERS","present":2,"required":6},"seatId":"01a2e210-b319-704f-bfd1-3d49c142cee2"},"by":"01a2e210-b2e7-703a-be62-3ede925195ab","kind":"DELEGATE_CHECKED_IN","number":15,"omitted":0,"random":"a61fccfb3e4f18fcba2e0904423f9782","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":3}', '\x12a298c424b133a088be311aee86cb028a4c8dd18dbc85168a3b3656687f6fb2', '\xe814edba8c7f0e74008722658967d9287f5b51aa6899f20b540c52c3f898cb9a'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 16, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 4, 'DELEGATE_CHECKED_IN', '2027-01-04 18:57:55.290695+00', '01a2e210-b2e7-703c-b5d5-56af59089e2e', '{"at":"2027-01-04T18:57:55.290695Z","body":{"isPresent":true,"present":3,"quorum":{"base":10,"basis":"MEMBERS","present":3,"required":6},"seatId":"01a2e210-b319-7050-b10b-3e42bcd00596"},"by":"01a2e210-b2e7-703c-b5d5-56af59089e2e","kind":"DELEGATE_CHECKED_IN","number":16,"omitted":0,"random":"68ca6a0b45ea1e4df50f9da933940635","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":4}', '\xe814edba8c7f0e74008722658967d9287f5b51aa6899f20b540c52c3f898cb9a', '\x2a479139fbed063ee85068bf9100ca78b4feb2e3643bc003761b58f19a495276'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 17, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 5, 'DELEGATE_CHECKED_IN', '2027-01-04 18:57:55.31855+00', '01a2e210-b2e8-707a-8b66-b43e905041b9', '{"at":"2027-01-04T18:57:55.318550Z","body":{"isPresent":true,"present":4,"quorum":{"base":10,"basis":"MEMBERS","present":4,"required":6},"seatId":"01a2e210-b319-7051-9555-1e7df021ac19"},"by":"01a2e210-b2e8-707a-8b66-b43e905041b9","kind":"DELEGATE_CHECKED_IN","number":17,"omitted":0,"random":"2b297201dc68ac167693372f1a8abd66","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":5}', '\x2a479139fbed063ee85068bf9100ca78b4feb2e3643bc003761b58f19a495276', '\xb7306332f06aad9eb7fca1cc98991c6318d5761a8616c3ecf04a7e04abd5562a'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 18, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 6, 'DELEGATE_CHECKED_IN', '2027-01-04 18:57:55.336391+00', '01a2e210-b2e8-707c-a2b8-5dafe683a433', '{"at":"2027-01-04T18:57:55.336391Z","body":{"isPresent":true,"present":5,"quorum":{"base":10,"basis":"MEMBERS","present":5,"required":6},"seatId":"01a2e210-b319-7052-83e2-4a1a413c853f"},"by":"01a2e210-b2e8-707c-a2b8-5dafe683a433","kind":"DELEGATE_CHECKED_IN","number":18,"omitted":0,"random":"6b12fa6ec63f9a2181228b380b0c58e3","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":6}', '\xb7306332f06aad9eb7fca1cc98991c6318d5761a8616c3ecf04a7e04abd5562a', '\x8443132490751b077de93c7b5f7397d0bd8280e3b598da3926f3423d2aa4cc41'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 19, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 7, 'DELEGATE_CHECKED_IN', '2027-01-04 18:57:55.366467+00', '01a2e210-b2e8-707e-a449-54c4816500eb', '{"at":"2027-01-04T18:57:55.366467Z","body":{"isPresent":true,"present":6,"quorum":{"base":10,"basis":"MEMBERS","present":6,"required":6},"seatId":"01a2e210-b319-7053-a08a-c62beda1d42c"},"by":"01a2e210-b2e8-707e-a449-54c4816500eb","kind":"DELEGATE_CHECKED_IN","number":19,"omitted":0,"random":"34edac5725813041bdcfa03758ae09b4","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":7}', '\x8443132490751b077de93c7b5f7397d0bd8280e3b598da3926f3423d2aa4cc41', '\x08041daf60b647551cc4b1dda0d108a4965e73ca4285b8169d64823dcae42864'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 20, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 8, 'QUORUM_REACHED', '2027-01-04 18:57:55.366483+00', '01a2e210-b2e8-707e-a449-54c4816500eb', '{"at":"2027-01-04T18:57:55.366483Z","body":{"quorum":{"base":10,"basis":"MEMBERS","present":6,"required":6}},"by":"01a2e210-b2e8-707e-a449-54c4816500eb","kind":"QUORUM_REACHED","number":20,"omitted":0,"random":"2701298eae90cf5e8e9d834a58148d98","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":8}', '\x08041daf60b647551cc4b1dda0d108a4965e73ca4285b8169d64823dcae42864', '\x8bf0b9f9174b9bf34460a25b11fa026138ed5478ba99b7002c1d0672f1d839ac'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 21, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 9, 'DELEGATE_CHECKED_IN', '2027-01-04 18:57:55.389037+00', '01a2e210-b2e8-7080-9c72-022436d3bbc5', '{"at":"2027-01-04T18:57:55.389037Z","body":{"isPresent":true,"present":7,"quorum":{"base":10,"basis":"MEMBERS","present":7,"required":6},"seatId":"01a2e210-b319-7054-aced-fa71138e7aaf"},"by":"01a2e210-b2e8-7080-9c72-022436d3bbc5","kind":"DELEGATE_CHECKED_IN","number":21,"omitted":0,"random":"19d2cb2feefc7d28482e358aee9f905e","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":9}', '\x8bf0b9f9174b9bf34460a25b11fa026138ed5478ba99b7002c1d0672f1d839ac', '\x039ae337a2ff0448ba1cd371111b292560c96fb21b8eae75ed94087a0f4e1e19'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 22, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 10, 'DELEGATE_CHECKED_IN', '2027-01-04 18:57:55.413287+00', '01a2e210-b2e8-7082-8d0d-371ff4cc10b3', '{"at":"2027-01-04T18:57:55.413287Z","body":{"isPresent":true,"present":8,"quorum":{"base":10,"basis":"MEMBERS","present":8,"required":6},"seatId":"01a2e210-b319-7055-954a-e265094722f4"},"by":"01a2e210-b2e8-7082-8d0d-371ff4cc10b3","kind":"DELEGATE_CHECKED_IN","number":22,"omitted":0,"random":"4cfab50ffdf3577c124590e64c543b8d","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":10}', '\x039ae337a2ff0448ba1cd371111b292560c96fb21b8eae75ed94087a0f4e1e19', '\x8e22ad376363e933b4ab66b2b2759d2ddb4dc5bba5e52adc23057612948bf153'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 23, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 11, 'DELEGATE_CHECKED_IN', '2027-01-04 18:57:55.425786+00', '01a2e210-b2e8-7084-a929-bd615967c521', '{"at":"2027-01-04T18:57:55.425786Z","body":{"isPresent":true,"present":9,"quorum":{"base":10,"basis":"MEMBERS","present":9,"required":6},"seatId":"01a2e210-b319-7056-9e4c-157cd4703304"},"by":"01a2e210-b2e8-7084-a929-bd615967c521","kind":"DELEGATE_CHECKED_IN","number":23,"omitted":0,"random":"9270f44bffd6b637dd8373c39ea55831","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":11}', '\x8e22ad376363e933b4ab66b2b2759d2ddb4dc5bba5e52adc23057612948bf153', '\xec3abb81e46ddab3c0c6cf38e5446058a6f648654a9bc16d9fc7b1f93395201d'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 141, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 117, 'AGENDA_CHANGED', '2027-01-04 18:58:02.014985+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.014985Z","body":{},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"AGENDA_CHANGED","number":141,"omitted":0,"random":"f96bbdd803b05e85e2c4e11d8fb22aa1","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":117}', '\x2132e159e3a294c94ff86dc9dc0081bbf675e8b9125d16749606d9742840b7ba', '\x7b6d8524ee19038c2285e64ab2533fe99e23b232f31ce0f9b054df4271470247'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 24, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 12, 'DELEGATE_CHECKED_IN', '2027-01-04 18:57:55.436101+00', '01a2e210-b2e8-7086-8dd8-ec346261a8bb', '{"at":"2027-01-04T18:57:55.436101Z","body":{"isPresent":true,"present":10,"quorum":{"base":10,"basis":"MEMBERS","present":10,"required":6},"seatId":"01a2e210-b319-7057-928a-9800aebcbb53"},"by":"01a2e210-b2e8-7086-8dd8-ec346261a8bb","kind":"DELEGATE_CHECKED_IN","number":24,"omitted":0,"random":"e9b18bb8b89bc52b033e429bb427dc0c","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":12}', '\xec3abb81e46ddab3c0c6cf38e5446058a6f648654a9bc16d9fc7b1f93395201d', '\x0aa38632a4d8e85fe4c1ba39b520ce67f0a8e09314976fefeccf704ca9ea9deb'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 25, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 13, 'AGENDA_ITEM_TAKEN_UP', '2027-01-04 18:57:55.47418+00', '01a2e210-b2e8-708a-a419-df1e95a13057', '{"at":"2027-01-04T18:57:55.474180Z","body":{"agendaItemId":"01a2e210-b31f-7067-a993-56a315d66723","previousId":null},"by":"01a2e210-b2e8-708a-a419-df1e95a13057","kind":"AGENDA_ITEM_TAKEN_UP","number":25,"omitted":0,"random":"4dd0782c6a1d4be689e9fb2174b02eb2","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":13}', '\x0aa38632a4d8e85fe4c1ba39b520ce67f0a8e09314976fefeccf704ca9ea9deb', '\x23049d17d11873f731cfab365605298c05132a2de59837bd2bdfd39f927f78ae'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 26, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 14, 'COMMENT_POSTED', '2027-01-04 18:57:55.496428+00', '01a2e210-b2e7-7038-8c55-1a00556e683a', '{"at":"2027-01-04T18:57:55.496428Z","body":{"audience":"BODY","commentId":"01a2e210-b524-7009-955a-a7e96316d769","recommendationId":"01a2e210-b322-7041-9b99-b34069ade0e1"},"by":"01a2e210-b2e7-7038-8c55-1a00556e683a","kind":"COMMENT_POSTED","number":26,"omitted":0,"random":"fb9d65efc4ede38c69833767eadd4195","record":{"comment":[{"audience":"BODY","author_id":"01a2e210-b2e7-7039-b18c-ce30a52fecf8","body":{"hash":"7c3e2566e1214adef0ab5d80cb7b72a7f7bb32fd08b0519d7ecfbbcc573eedcd","salt":"ceb4ae381bb97d095528f509071826ae"},"id":"01a2e210-b524-7009-955a-a7e96316d769","paragraph_id":null,"parent_id":null,"posted_at":"2027-01-04T18:57:55.488488Z","quote":null,"recommendation_id":"01a2e210-b322-7041-9b99-b34069ade0e1"}],"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":14}', '\x23049d17d11873f731cfab365605298c05132a2de59837bd2bdfd39f927f78ae', '\x82ce36330f1ad24bcb241a04f1a24abfd548db559bb0c60065c40f914be6ebf6'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 27, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 15, 'BALLOT_OPENED', '2027-01-04 18:57:55.553818+00', '01a2e210-b2e8-708a-a419-df1e95a13057', '{"at":"2027-01-04T18:57:55.553818Z","body":{"ballotId":"01a2e210-b53a-7049-98be-3a3bfe14681c","turnout":{"eligible":10,"present":10,"voted":0}},"by":"01a2e210-b2e8-708a-a419-df1e95a13057","kind":"BALLOT_OPENED","number":27,"omitted":0,"random":"6657b86a616cb3bbb649ec994f960bc7","record":{"ballot":[{"amendment_id":null,"id":"01a2e210-b53a-7049-98be-3a3bfe14681c","majority":"SIMPLE","majority_name":null,"members":10,"mode":"RECORDED","opened_at":"2027-01-04T18:57:55.539757Z","opened_by_id":"01a2e210-b2e8-708b-a7e2-0031d48b84ed","present_at_open":10,"previous_round_id":null,"question":"Shall RIVERS/1/PL/R.1, “One scale for all gauges”, be adopted?","quorum_base":10,"recommendation_id":"01a2e210-b322-7041-9b99-b34069ade0e1","round":1,"round_table_id":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","rule_set_id":"01a2e210-b2cd-7059-8154-92c120c3e925","subject_hash":"1246b4ce07f190979e07ae5469724afa7b56018c6f70b7de5ded6ffcf989e370","supersedes_id":null,"version_hash":"57a2e243d3c187f2b42ddd28d23a92ce44af616ff5c78643bc333e66e1c4b772","version_number":1}],"content":[{"after":"1d71c34dd21924dee48ec7520bed69ab57b69c2de055f489cf5890d36f6a05d2","before":null,"id":"01a2e210-b53a-7049-98be-3a3bfe14681c","kind":"question"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":15}', '\x82ce36330f1ad24bcb241a04f1a24abfd548db559bb0c60065c40f914be6ebf6', '\xbe87602462e0824ad517d3ee1e6ed46da2fd678020fca3d2a1a7d21502a178f2'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 28, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 16, 'VOTE_CAST', '2027-01-04 18:57:55.585047+00', '01a2e210-b2e7-7038-8c55-1a00556e683a', '{"at":"2027-01-04T18:57:55.585047Z","body":{"ballotId":"01a2e210-b53a-7049-98be-3a3bfe14681c","choice":"FOR","delegationId":"01a2e210-b2f5-708c-8c54-5195724e605c","source":"DEVICE","tally":{"abstain":0,"against":0,"for":1},"turnout":{"eligible":10,"present":10,"voted":1}},"by":"01a2e210-b2e7-7038-8c55-1a00556e683a","kind":"VOTE_CAST","number":28,"omitted":0,"random":"5d60d64e3542f790c9b2c5cdb72a3cfb","record":{"content":[],"vote_record":[{"at":"2027-01-04T18:57:55.581505Z","ballot_id":"01a2e210-b53a-7049-98be-3a3bfe14681c","choice":"FOR","delegate_id":"01a2e210-b30a-7077-8845-2316b424f153","delegation_id":"01a2e210-b2f5-708c-8c54-5195724e605c","number":1,"participation_id":"01a2e210-b2e7-7039-b18c-ce30a52fecf8","source":"DEVICE"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":16}', '\xbe87602462e0824ad517d3ee1e6ed46da2fd678020fca3d2a1a7d21502a178f2', '\x11fb24aa8299caf0540fd71d6d8ec49816a579d0d608ed2b4068bae9b0be48e4'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 29, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 17, 'VOTE_CAST', '2027-01-04 18:57:55.607906+00', '01a2e210-b2e7-703a-be62-3ede925195ab', '{"at":"2027-01-04T18:57:55.607906Z","body":{"ballotId":"01a2e210-b53a-7049-98be-3a3bfe14681c","choice":"FOR","delegationId":"01a2e210-b2f5-708d-b57b-481c61e8dc2d","source":"DEVICE","tally":{"abstain":0,"against":0,"for":2},"turnout":{"eligible":10,"present":10,"voted":2}},"by":"01a2e210-b2e7-703a-be62-3ede925195ab","kind":"VOTE_CAST","number":29,"omitted":0,"random":"74bdaa9c960f731f86dd2c08dd75f383","record":{"content":[],"vote_record":[{"at":"2027-01-04T18:57:55.607020Z","ballot_id":"01a2e210-b53a-7049-98be-3a3bfe14681c","choice":"FOR","delegate_id":"01a2e210-b30a-7078-9caa-8837a3fd1480","delegation_id":"01a2e210-b2f5-708d-b57b-481c61e8dc2d","number":1,"participation_id":"01a2e210-b2e7-703b-9cc0-60ae29369082","source":"DEVICE"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":17}', '\x11fb24aa8299caf0540fd71d6d8ec49816a579d0d608ed2b4068bae9b0be48e4', '\x26182daeb2975cd9e39a701a131a10b3030cb32b7a9326d5558272feb1d4113f'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 30, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 18, 'VOTE_CAST', '2027-01-04 18:57:55.626493+00', '01a2e210-b2e7-703c-b5d5-56af59089e2e', '{"at":"2027-01-04T18:57:55.626493Z","body":{"ballotId":"01a2e210-b53a-7049-98be-3a3bfe14681c","choice":"FOR","delegationId":"01a2e210-b2f5-708e-af97-644c0b09d4e8","source":"DEVICE","tally":{"abstain":0,"against":0,"for":3},"turnout":{"eligible":10,"present":10,"voted":3}},"by":"01a2e210-b2e7-703c-b5d5-56af59089e2e","kind":"VOTE_CAST","number":30,"omitted":0,"random":"5dd1a0d34f0b5b051c8899bedfc56a26","record":{"content":[],"vote_record":[{"at":"2027-01-04T18:57:55.625611Z","ballot_id":"01a2e210-b53a-7049-98be-3a3bfe14681c","choice":"FOR","delegate_id":"01a2e210-b30a-7079-87a0-1a0e2d5637be","delegation_id":"01a2e210-b2f5-708e-af97-644c0b09d4e8","number":1,"participation_id":"01a2e210-b2e8-7079-b06d-df5f7e5ffb61","source":"DEVICE"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":18}', '\x26182daeb2975cd9e39a701a131a10b3030cb32b7a9326d5558272feb1d4113f', '\x6c6b868eebe26afecaeed736e0537e00a942db1859d7bf8acab98a1cec19e56b'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 31, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 19, 'VOTE_CAST', '2027-01-04 18:57:55.699855+00', '01a2e210-b2e8-707a-8b66-b43e905041b9', '{"at":"2027-01-04T18:57:55.699855Z","body":{"ballotId":"01a2e210-b53a-7049-98be-3a3bfe14681c","choice":"FOR","delegationId":"01a2e210-b2f5-708f-9040-4b2bc6067c08","source":"DEVICE","tally":{"abstain":0,"against":0,"for":4},"turnout":{"eligible":10,"present":10,"voted":4}},"by":"01a2e210-b2e8-707a-8b66-b43e905041b9","kind":"VOTE_CAST","number":31,"omitted":0,"random":"1c40b1bbccaa16c167201d06e72d97a5","record":{"content":[],"vote_record":[{"at":"2027-01-04T18:57:55.692575Z","ballot_id":"01a2e210-b53a-7049-98be-3a3bfe14681c","choice":"FOR","delegate_id":"01a2e210-b30a-707a-86cd-a4d3e1a6f93e","delegation_id":"01a2e210-b2f5-708f-9040-4b2bc6067c08","number":1,"participation_id":"01a2e210-b2e8-707b-aad8-31c04cfd58d8","source":"DEVICE"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":19}', '\x6c6b868eebe26afecaeed736e0537e00a942db1859d7bf8acab98a1cec19e56b', '\x79f1fa00228aafdb459fef3eb52d2a204a8cb04bf508909f7017a241bf38b76b'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 32, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 20, 'VOTE_CAST', '2027-01-04 18:57:55.719807+00', '01a2e210-b2e8-707c-a2b8-5dafe683a433', '{"at":"2027-01-04T18:57:55.719807Z","body":{"ballotId":"01a2e210-b53a-7049-98be-3a3bfe14681c","choice":"FOR","delegationId":"01a2e210-b2f5-7090-b4af-697031791f8b","source":"DEVICE","tally":{"abstain":0,"against":0,"for":5},"turnout":{"eligible":10,"present":10,"voted":5}},"by":"01a2e210-b2e8-707c-a2b8-5dafe683a433","kind":"VOTE_CAST","number":32,"omitted":0,"random":"08792444886069847bef68915ee9a980","record":{"content":[],"vote_record":[{"at":"2027-01-04T18:57:55.718836Z","ballot_id":"01a2e210-b53a-7049-98be-3a3bfe14681c","choice":"FOR","delegate_id":"01a2e210-b30a-707b-8363-3adacb766832","delegation_id":"01a2e210-b2f5-7090-b4af-697031791f8b","number":1,"participation_id":"01a2e210-b2e8-707d-b34a-a9b0bd8b2adf","source":"DEVICE"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":20}', '\x79f1fa00228aafdb459fef3eb52d2a204a8cb04bf508909f7017a241bf38b76b', '\x5b69b895d39cd59af4bd390866e8de4c3af014884b6425bd36096c7474197485'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 33, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 21, 'VOTE_CAST', '2027-01-04 18:57:55.733228+00', '01a2e210-b2e8-707e-a449-54c4816500eb', '{"at":"2027-01-04T18:57:55.733228Z","body":{"ballotId":"01a2e210-b53a-7049-98be-3a3bfe14681c","choice":"FOR","delegationId":"01a2e210-b2f5-7091-85d6-ad43c53c2bda","source":"DEVICE","tally":{"abstain":0,"against":0,"for":6},"turnout":{"eligible":10,"present":10,"voted":6}},"by":"01a2e210-b2e8-707e-a449-54c4816500eb","kind":"VOTE_CAST","number":33,"omitted":0,"random":"77998277aa05b60cfa2f90acfca72966","record":{"content":[],"vote_record":[{"at":"2027-01-04T18:57:55.731904Z","ballot_id":"01a2e210-b53a-7049-98be-3a3bfe14681c","choice":"FOR","delegate_id":"01a2e210-b30a-707c-bc1a-5cd2e59cca54","delegation_id":"01a2e210-b2f5-7091-85d6-ad43c53c2bda","number":1,"participation_id":"01a2e210-b2e8-707f-adb1-4781f4d1c087","source":"DEVICE"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":21}', '\x5b69b895d39cd59af4bd390866e8de4c3af014884b6425bd36096c7474197485', '\x898846a0b0eeb754a7eb69561d0babd7d263469a05b809fc4de549df35430270'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 34, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 22, 'VOTE_CAST', '2027-01-04 18:57:55.752594+00', '01a2e210-b2e8-7080-9c72-022436d3bbc5', '{"at":"2027-01-04T18:57:55.752594Z","body":{"ballotId":"01a2e210-b53a-7049-98be-3a3bfe14681c","choice":"FOR","delegationId":"01a2e210-b2f5-7092-a1c1-17de6ceaa40a","source":"DEVICE","tally":{"abstain":0,"against":0,"for":7},"turnout":{"eligible":10,"present":10,"voted":7}},"by":"01a2e210-b2e8-7080-9c72-022436d3bbc5","kind":"VOTE_CAST","number":34,"omitted":0,"random":"6de6a808a7004a018a2056ea72d832e2","record":{"content":[],"vote_record":[{"at":"2027-01-04T18:57:55.751602Z","ballot_id":"01a2e210-b53a-7049-98be-3a3bfe14681c","choice":"FOR","delegate_id":"01a2e210-b30a-707d-89b6-4dc5f774f290","delegation_id":"01a2e210-b2f5-7092-a1c1-17de6ceaa40a","number":1,"participation_id":"01a2e210-b2e8-7081-9b74-6fbefa990ee1","source":"DEVICE"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":22}', '\x898846a0b0eeb754a7eb69561d0babd7d263469a05b809fc4de549df35430270', '\x3366e5afc2ce31476a33ec9117a5e9c2c807abff099f9c6abde71219ae97e2ff'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 35, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 23, 'VOTE_CAST', '2027-01-04 18:57:55.766017+00', '01a2e210-b2e8-7082-8d0d-371ff4cc10b3', '{"at":"2027-01-04T18:57:55.766017Z","body":{"ballotId":"01a2e210-b53a-7049-98be-3a3bfe14681c","choice":"FOR","delegationId":"01a2e210-b2f5-7093-8162-8b6b612341e6","source":"DEVICE","tally":{"abstain":0,"against":0,"for":8},"turnout":{"eligible":10,"present":10,"voted":8}},"by":"01a2e210-b2e8-7082-8d0d-371ff4cc10b3","kind":"VOTE_CAST","number":35,"omitted":0,"random":"5bd365cb08aecb311264fdff5bfb933d","record":{"content":[],"vote_record":[{"at":"2027-01-04T18:57:55.765137Z","ballot_id":"01a2e210-b53a-7049-98be-3a3bfe14681c","choice":"FOR","delegate_id":"01a2e210-b30a-707e-9f02-6fe7549f37e7","delegation_id":"01a2e210-b2f5-7093-8162-8b6b612341e6","number":1,"participation_id":"01a2e210-b2e8-7083-afef-523bbe2c5d0b","source":"DEVICE"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":23}', '\x3366e5afc2ce31476a33ec9117a5e9c2c807abff099f9c6abde71219ae97e2ff', '\x48f20a520654db7284d8310f48097f9db117344922b9a3e173c7acf9c2058a68'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 36, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 24, 'VOTE_CAST', '2027-01-04 18:57:55.778997+00', '01a2e210-b2e8-7084-a929-bd615967c521', '{"at":"2027-01-04T18:57:55.778997Z","body":{"ballotId":"01a2e210-b53a-7049-98be-3a3bfe14681c","choice":"AGAINST","delegationId":"01a2e210-b2f5-7094-bd1a-bcb1205ee1f0","source":"DEVICE","tally":{"abstain":0,"against":1,"for":8},"turnout":{"eligible":10,"present":10,"voted":9}},"by":"01a2e210-b2e8-7084-a929-bd615967c521","kind":"VOTE_CAST","number":36,"omitted":0,"random":"e0710805793e4bbcad56183c5a7e7089","record":{"content":[],"vote_record":[{"at":"2027-01-04T18:57:55.778101Z","ballot_id":"01a2e210-b53a-7049-98be-3a3bfe14681c","choice":"AGAINST","delegate_id":"01a2e210-b30a-707f-9b60-7f4e339560d8","delegation_id":"01a2e210-b2f5-7094-bd1a-bcb1205ee1f0","number":1,"participation_id":"01a2e210-b2e8-7085-9cb3-6e1eae152dc0","source":"DEVICE"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":24}', '\x48f20a520654db7284d8310f48097f9db117344922b9a3e173c7acf9c2058a68', '\x8a7933245827a3ddda2cf21a3d36091998d9bbf939c38653fd32206b67d6a16b'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 37, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 25, 'VOTE_CAST', '2027-01-04 18:57:55.792736+00', '01a2e210-b2e8-7086-8dd8-ec346261a8bb', '{"at":"2027-01-04T18:57:55.792736Z","body":{"ballotId":"01a2e210-b53a-7049-98be-3a3bfe14681c","choice":"AGAINST","delegationId":"01a2e210-b2f5-7095-9833-39c78bfb3349","source":"DEVICE","tally":{"abstain":0,"against":2,"for":8},"turnout":{"eligible":10,"present":10,"voted":10}},"by":"01a2e210-b2e8-7086-8dd8-ec346261a8bb","kind":"VOTE_CAST","number":37,"omitted":0,"random":"49677e5f34a2f00d729eaa9967e94ff6","record":{"content":[],"vote_record":[{"at":"2027-01-04T18:57:55.791807Z","ballot_id":"01a2e210-b53a-7049-98be-3a3bfe14681c","choice":"AGAINST","delegate_id":"01a2e210-b30a-7080-91c2-c9715c70fdcf","delegation_id":"01a2e210-b2f5-7095-9833-39c78bfb3349","number":1,"participation_id":"01a2e210-b2e8-7087-8833-54bf9dfb3e15","source":"DEVICE"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":25}', '\x8a7933245827a3ddda2cf21a3d36091998d9bbf939c38653fd32206b67d6a16b', '\xffa751ede17740d5dcc852828a3a60d8eece4fe9955f4b4505ea7363d6729a81'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 38, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 26, 'BALLOT_CLOSED', '2027-01-04 18:57:55.854466+00', '01a2e210-b2e8-708a-a419-df1e95a13057', '{"at":"2027-01-04T18:57:55.854466Z","body":{"ballotId":"01a2e210-b53a-7049-98be-3a3bfe14681c","outcome":"ADOPTED","tally":{"abstain":0,"against":2,"for":8},"turnout":{"eligible":10,"present":10,"voted":10}},"by":"01a2e210-b2e8-708a-a419-df1e95a13057","kind":"BALLOT_CLOSED","number":38,"omitted":0,"random":"2860e21206a75dcdd3c26258bf7508f9","record":{"content":[{"after":"cf75ed9e94453f2b20a573549c4a5eba2a27df447747fb8d320b808ac979b67d","before":null,"id":"01a2e210-b53a-7049-98be-3a3bfe14681c","kind":"roll"},{"after":"a5d4c181adebee02e1ecf4e27b910b186fef91dfd6625909aad5eb7b9f96f505","before":null,"id":"01a2e210-b53a-7049-98be-3a3bfe14681c","kind":"result"}],"decision":[{"abstentions":0,"ballot_id":"01a2e210-b53a-7049-98be-3a3bfe14681c","citation":"Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.","counting_version":2,"decided_at":"2027-01-04T18:57:55.832970Z","eligible":10,"explanation":"Adopted: 8 for, 2 against, 0 abstentions, 0 of 10 entitled did not vote. More than 1/2 of the votes for and against: 8 of 10, 6 needed. 10 of 10 delegations were present; the quorum is 6.","majority":"SIMPLE","margin":2,"members":10,"objections":0,"outcome":"ADOPTED","papers":null,"present_at_close":10,"present_at_open":10,"proof_hash":"421cd87e56b920fab76dbd86b883e756a1a3e5fa878dfddc372a7cd999b495aa","quorum":6,"quorum_base":10,"roll_hash":"2a756bcec419822dd6e86c54e2e59d37f2e878cf7ca1a4772d4165f64899934c","threshold":6,"votes_against":2,"votes_for":8}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":26}', '\xffa751ede17740d5dcc852828a3a60d8eece4fe9955f4b4505ea7363d6729a81', '\x210793c37f964e8111a360dc7ee6cb171148938836e4cd3419dd06e5a7048479'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 39, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 27, 'DECISION_DECLARED', '2027-01-04 18:57:55.885132+00', '01a2e210-b2e8-708a-a419-df1e95a13057', '{"at":"2027-01-04T18:57:55.885132Z","body":{"ballotId":"01a2e210-b53a-7049-98be-3a3bfe14681c"},"by":"01a2e210-b2e8-708a-a419-df1e95a13057","kind":"DECISION_DECLARED","number":39,"omitted":0,"random":"9d1cf8cb3181c2991bf45f938d42d996","record":{"content":[{"after":"29745f1e500c457656912e250cdc9670fa8ec69a9c017f97ab54656a9fdfcd4f","before":"a5d4c181adebee02e1ecf4e27b910b186fef91dfd6625909aad5eb7b9f96f505","id":"01a2e210-b53a-7049-98be-3a3bfe14681c","kind":"result"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":27}', '\x210793c37f964e8111a360dc7ee6cb171148938836e4cd3419dd06e5a7048479', '\x6e98f246ad631ba1292164a9bca5e3470080794753d3c3f83027cc941d03058a'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 40, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 28, 'BALLOT_OPENED', '2027-01-04 18:57:55.94439+00', '01a2e210-b2e8-708a-a419-df1e95a13057', '{"at":"2027-01-04T18:57:55.944390Z","body":{"ballotId":"01a2e210-b6c1-7092-a7a9-10f2635418c4","turnout":{"eligible":10,"present":10,"voted":0}},"by":"01a2e210-b2e8-708a-a419-df1e95a13057","kind":"BALLOT_OPENED","number":40,"omitted":0,"random":"6a9129d2f5878a607e22bfe2e0b754d6","record":{"ballot":[{"amendment_id":null,"id":"01a2e210-b6c1-7092-a7a9-10f2635418c4","majority":"SIMPLE","majority_name":null,"members":10,"mode":"RECORDED","opened_at":"2027-01-04T18:57:55.934046Z","opened_by_id":"01a2e210-b2e8-708b-a7e2-0031d48b84ed","present_at_open":10,"previous_round_id":null,"question":"Shall RIVERS/1/PL/R.2, “Fees at locks”, be adopted?","quorum_base":10,"recommendation_id":"01a2e210-b323-707a-8aa6-e50fc1eab9bc","round":1,"round_table_id":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","rule_set_id":"01a2e210-b2cd-7059-8154-92c120c3e925","subject_hash":"45f43cfcc15a61152d84529764c918b3146de9c6a736e6bb62784c3d7643284d","supersedes_id":null,"version_hash":"f1b22c5eac03a412033de2c4d11b789504d87b0287029fa69e388fba52cd1e31","version_number":1}],"content":[{"after":"f886b4bd7d0d6b217ed5574ac979651cac609bb2f5a4ea188466b1b79ded445f","before":null,"id":"01a2e210-b6c1-7092-a7a9-10f2635418c4","kind":"question"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":28}', '\x6e98f246ad631ba1292164a9bca5e3470080794753d3c3f83027cc941d03058a', '\xaaa58fd4ca3ab96fc1dace94cf7fb5161f1e2f12a0662a01acf792727f478b4a'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 41, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 29, 'VOTE_CAST', '2027-01-04 18:57:55.960785+00', '01a2e210-b2e7-7038-8c55-1a00556e683a', '{"at":"2027-01-04T18:57:55.960785Z","body":{"ballotId":"01a2e210-b6c1-7092-a7a9-10f2635418c4","choice":"FOR","delegationId":"01a2e210-b2f5-708c-8c54-5195724e605c","source":"DEVICE","tally":{"abstain":0,"against":0,"for":1},"turnout":{"eligible":10,"present":10,"voted":1}},"by":"01a2e210-b2e7-7038-8c55-1a00556e683a","kind":"VOTE_CAST","number":41,"omitted":0,"random":"d5503821fd1b31b4b0ea833a1ba75598","record":{"content":[],"vote_record":[{"at":"2027-01-04T18:57:55.959910Z","ballot_id":"01a2e210-b6c1-7092-a7a9-10f2635418c4","choice":"FOR","delegate_id":"01a2e210-b30a-7077-8845-2316b424f153","delegation_id":"01a2e210-b2f5-708c-8c54-5195724e605c","number":1,"participation_id":"01a2e210-b2e7-7039-b18c-ce30a52fecf8","source":"DEVICE"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":29}', '\xaaa58fd4ca3ab96fc1dace94cf7fb5161f1e2f12a0662a01acf792727f478b4a', '\xb74acabbdac8bf321534e64a7ad2ffccea1d41cb94cfd581f342becfa671fbb6'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 42, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 30, 'VOTE_CAST', '2027-01-04 18:57:55.976812+00', '01a2e210-b2e7-703a-be62-3ede925195ab', '{"at":"2027-01-04T18:57:55.976812Z","body":{"ballotId":"01a2e210-b6c1-7092-a7a9-10f2635418c4","choice":"FOR","delegationId":"01a2e210-b2f5-708d-b57b-481c61e8dc2d","source":"DEVICE","tally":{"abstain":0,"against":0,"for":2},"turnout":{"eligible":10,"present":10,"voted":2}},"by":"01a2e210-b2e7-703a-be62-3ede925195ab","kind":"VOTE_CAST","number":42,"omitted":0,"random":"d3c2510a1dd5cc7b12beb9f24b335897","record":{"content":[],"vote_record":[{"at":"2027-01-04T18:57:55.975974Z","ballot_id":"01a2e210-b6c1-7092-a7a9-10f2635418c4","choice":"FOR","delegate_id":"01a2e210-b30a-7078-9caa-8837a3fd1480","delegation_id":"01a2e210-b2f5-708d-b57b-481c61e8dc2d","number":1,"participation_id":"01a2e210-b2e7-703b-9cc0-60ae29369082","source":"DEVICE"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":30}', '\xb74acabbdac8bf321534e64a7ad2ffccea1d41cb94cfd581f342becfa671fbb6', '\xfe5963eae202afce4d4f73adadaac4880793f0aa4796116bda426cf87e330e22'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 43, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 31, 'VOTE_CAST', '2027-01-04 18:57:56.00319+00', '01a2e210-b2e7-703c-b5d5-56af59089e2e', '{"at":"2027-01-04T18:57:56.003190Z","body":{"ballotId":"01a2e210-b6c1-7092-a7a9-10f2635418c4","choice":"FOR","delegationId":"01a2e210-b2f5-708e-af97-644c0b09d4e8","source":"DEVICE","tally":{"abstain":0,"against":0,"for":3},"turnout":{"eligible":10,"present":10,"voted":3}},"by":"01a2e210-b2e7-703c-b5d5-56af59089e2e","kind":"VOTE_CAST","number":43,"omitted":0,"random":"0d3d4957d7ccdbfd90ac84f097dcb1d5","record":{"content":[],"vote_record":[{"at":"2027-01-04T18:57:56.002237Z","ballot_id":"01a2e210-b6c1-7092-a7a9-10f2635418c4","choice":"FOR","delegate_id":"01a2e210-b30a-7079-87a0-1a0e2d5637be","delegation_id":"01a2e210-b2f5-708e-af97-644c0b09d4e8","number":1,"participation_id":"01a2e210-b2e8-7079-b06d-df5f7e5ffb61","source":"DEVICE"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":31}', '\xfe5963eae202afce4d4f73adadaac4880793f0aa4796116bda426cf87e330e22', '\x3f33befa609ced784be45a28bbf7ca2d051efe8a597e8586aa761157a8fb2d56'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 44, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 32, 'VOTE_CAST', '2027-01-04 18:57:56.030374+00', '01a2e210-b2e8-707a-8b66-b43e905041b9', '{"at":"2027-01-04T18:57:56.030374Z","body":{"ballotId":"01a2e210-b6c1-7092-a7a9-10f2635418c4","choice":"AGAINST","delegationId":"01a2e210-b2f5-708f-9040-4b2bc6067c08","source":"DEVICE","tally":{"abstain":0,"against":1,"for":3},"turnout":{"eligible":10,"present":10,"voted":4}},"by":"01a2e210-b2e8-707a-8b66-b43e905041b9","kind":"VOTE_CAST","number":44,"omitted":0,"random":"86a7c56c86d7574d6e19d282645e9c5b","record":{"content":[],"vote_record":[{"at":"2027-01-04T18:57:56.026143Z","ballot_id":"01a2e210-b6c1-7092-a7a9-10f2635418c4","choice":"AGAINST","delegate_id":"01a2e210-b30a-707a-86cd-a4d3e1a6f93e","delegation_id":"01a2e210-b2f5-708f-9040-4b2bc6067c08","number":1,"participation_id":"01a2e210-b2e8-707b-aad8-31c04cfd58d8","source":"DEVICE"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":32}', '\x3f33befa609ced784be45a28bbf7ca2d051efe8a597e8586aa761157a8fb2d56', '\x5f54210034a9149510bf8a31dcbafee1101bfbc60dc0c3cd5c733a37df357f56'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 45, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 33, 'VOTE_CAST', '2027-01-04 18:57:56.046442+00', '01a2e210-b2e8-707c-a2b8-5dafe683a433', '{"at":"2027-01-04T18:57:56.046442Z","body":{"ballotId":"01a2e210-b6c1-7092-a7a9-10f2635418c4","choice":"AGAINST","delegationId":"01a2e210-b2f5-7090-b4af-697031791f8b","source":"DEVICE","tally":{"abstain":0,"against":2,"for":3},"turnout":{"eligible":10,"present":10,"voted":5}},"by":"01a2e210-b2e8-707c-a2b8-5dafe683a433","kind":"VOTE_CAST","number":45,"omitted":0,"random":"00526bcfe04ed9f4c7344be50c2f5fa0","record":{"content":[],"vote_record":[{"at":"2027-01-04T18:57:56.045349Z","ballot_id":"01a2e210-b6c1-7092-a7a9-10f2635418c4","choice":"AGAINST","delegate_id":"01a2e210-b30a-707b-8363-3adacb766832","delegation_id":"01a2e210-b2f5-7090-b4af-697031791f8b","number":1,"participation_id":"01a2e210-b2e8-707d-b34a-a9b0bd8b2adf","source":"DEVICE"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":33}', '\x5f54210034a9149510bf8a31dcbafee1101bfbc60dc0c3cd5c733a37df357f56', '\x43e7a208f5549784adb6800d7a7b96813711fbb9218f4967c5bfaed8dd4f2a07'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 93, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 83, 'BALLOT_OPENED', '2027-01-04 18:57:58.558366+00', '01a2e210-b2e8-708a-a419-df1e95a13057', '{"at":"2027-01-04T18:57:58.558366Z","body":{"ballotId":"01a2e210-c06d-70a4-a90e-f80f1fbe2d8e","turnout":{"eligible":10,"present":10,"voted":0}},"by":"01a2e210-b2e8-708a-a419-df1e95a13057","kind":"BALLOT_OPENED","number":93,"omitted":0,"random":"569d6fc3b0317fb661489c14ef64d38a","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":83}', '\xa4cdf7002b2a8ba9b241c24e1c60e99f2dc411ed65b0d6e60f853871f0b7cf2a', '\x6f9c407015d9e3ae724752718f959952cbe14497566d2c2acd84ab0236c9d183'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 46, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 34, 'VOTE_CAST', '2027-01-04 18:57:56.062891+00', '01a2e210-b2e8-707e-a449-54c4816500eb', '{"at":"2027-01-04T18:57:56.062891Z","body":{"ballotId":"01a2e210-b6c1-7092-a7a9-10f2635418c4","choice":"AGAINST","delegationId":"01a2e210-b2f5-7091-85d6-ad43c53c2bda","source":"DEVICE","tally":{"abstain":0,"against":3,"for":3},"turnout":{"eligible":10,"present":10,"voted":6}},"by":"01a2e210-b2e8-707e-a449-54c4816500eb","kind":"VOTE_CAST","number":46,"omitted":0,"random":"7158a01825696dd0a1756d5867991a2e","record":{"content":[],"vote_record":[{"at":"2027-01-04T18:57:56.061867Z","ballot_id":"01a2e210-b6c1-7092-a7a9-10f2635418c4","choice":"AGAINST","delegate_id":"01a2e210-b30a-707c-bc1a-5cd2e59cca54","delegation_id":"01a2e210-b2f5-7091-85d6-ad43c53c2bda","number":1,"participation_id":"01a2e210-b2e8-707f-adb1-4781f4d1c087","source":"DEVICE"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":34}', '\x43e7a208f5549784adb6800d7a7b96813711fbb9218f4967c5bfaed8dd4f2a07', '\x8ebc06dc263aee8880e2f782a2d4d509e3dcacab3610181bf05443f0b06a8d36'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 47, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 35, 'VOTE_CAST', '2027-01-04 18:57:56.076231+00', '01a2e210-b2e8-7080-9c72-022436d3bbc5', '{"at":"2027-01-04T18:57:56.076231Z","body":{"ballotId":"01a2e210-b6c1-7092-a7a9-10f2635418c4","choice":"AGAINST","delegationId":"01a2e210-b2f5-7092-a1c1-17de6ceaa40a","source":"DEVICE","tally":{"abstain":0,"against":4,"for":3},"turnout":{"eligible":10,"present":10,"voted":7}},"by":"01a2e210-b2e8-7080-9c72-022436d3bbc5","kind":"VOTE_CAST","number":47,"omitted":0,"random":"965a1b5428d688e8ffce7f7a89805624","record":{"content":[],"vote_record":[{"at":"2027-01-04T18:57:56.075247Z","ballot_id":"01a2e210-b6c1-7092-a7a9-10f2635418c4","choice":"AGAINST","delegate_id":"01a2e210-b30a-707d-89b6-4dc5f774f290","delegation_id":"01a2e210-b2f5-7092-a1c1-17de6ceaa40a","number":1,"participation_id":"01a2e210-b2e8-7081-9b74-6fbefa990ee1","source":"DEVICE"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":35}', '\x8ebc06dc263aee8880e2f782a2d4d509e3dcacab3610181bf05443f0b06a8d36', '\x48f053a414f99d5df411c3c24d93e3e40fb7b9dd4997dc3d6abc870f672bac98'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 48, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 36, 'VOTE_CAST', '2027-01-04 18:57:56.09826+00', '01a2e210-b2e8-7082-8d0d-371ff4cc10b3', '{"at":"2027-01-04T18:57:56.098260Z","body":{"ballotId":"01a2e210-b6c1-7092-a7a9-10f2635418c4","choice":"AGAINST","delegationId":"01a2e210-b2f5-7093-8162-8b6b612341e6","source":"DEVICE","tally":{"abstain":0,"against":5,"for":3},"turnout":{"eligible":10,"present":10,"voted":8}},"by":"01a2e210-b2e8-7082-8d0d-371ff4cc10b3","kind":"VOTE_CAST","number":48,"omitted":0,"random":"2a2e4cd13f690587abdb6eff0abc3ebf","record":{"content":[],"vote_record":[{"at":"2027-01-04T18:57:56.097349Z","ballot_id":"01a2e210-b6c1-7092-a7a9-10f2635418c4","choice":"AGAINST","delegate_id":"01a2e210-b30a-707e-9f02-6fe7549f37e7","delegation_id":"01a2e210-b2f5-7093-8162-8b6b612341e6","number":1,"participation_id":"01a2e210-b2e8-7083-afef-523bbe2c5d0b","source":"DEVICE"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":36}', '\x48f053a414f99d5df411c3c24d93e3e40fb7b9dd4997dc3d6abc870f672bac98', '\x005521b418116cd0fa1a611222c1e306e86cfb972642a410ac7fbb55aca36531'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 49, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 37, 'VOTE_CAST', '2027-01-04 18:57:56.161829+00', '01a2e210-b2e8-7084-a929-bd615967c521', '{"at":"2027-01-04T18:57:56.161829Z","body":{"ballotId":"01a2e210-b6c1-7092-a7a9-10f2635418c4","choice":"AGAINST","delegationId":"01a2e210-b2f5-7094-bd1a-bcb1205ee1f0","source":"DEVICE","tally":{"abstain":0,"against":6,"for":3},"turnout":{"eligible":10,"present":10,"voted":9}},"by":"01a2e210-b2e8-7084-a929-bd615967c521","kind":"VOTE_CAST","number":49,"omitted":0,"random":"332bf7f8f2bbc4dd74613b485cb28734","record":{"content":[],"vote_record":[{"at":"2027-01-04T18:57:56.157573Z","ballot_id":"01a2e210-b6c1-7092-a7a9-10f2635418c4","choice":"AGAINST","delegate_id":"01a2e210-b30a-707f-9b60-7f4e339560d8","delegation_id":"01a2e210-b2f5-7094-bd1a-bcb1205ee1f0","number":1,"participation_id":"01a2e210-b2e8-7085-9cb3-6e1eae152dc0","source":"DEVICE"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":37}', '\x005521b418116cd0fa1a611222c1e306e86cfb972642a410ac7fbb55aca36531', '\x177f53d0df28f143a1e93ccd9466b5a75af0275c6f291bfe240032e31dfd4f8e'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 50, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 38, 'VOTE_CAST', '2027-01-04 18:57:56.185648+00', '01a2e210-b2e8-7086-8dd8-ec346261a8bb', '{"at":"2027-01-04T18:57:56.185648Z","body":{"ballotId":"01a2e210-b6c1-7092-a7a9-10f2635418c4","choice":"AGAINST","delegationId":"01a2e210-b2f5-7095-9833-39c78bfb3349","source":"DEVICE","tally":{"abstain":0,"against":7,"for":3},"turnout":{"eligible":10,"present":10,"voted":10}},"by":"01a2e210-b2e8-7086-8dd8-ec346261a8bb","kind":"VOTE_CAST","number":50,"omitted":0,"random":"da1f66cab18e932cc89596c4349fbda8","record":{"content":[],"vote_record":[{"at":"2027-01-04T18:57:56.184539Z","ballot_id":"01a2e210-b6c1-7092-a7a9-10f2635418c4","choice":"AGAINST","delegate_id":"01a2e210-b30a-7080-91c2-c9715c70fdcf","delegation_id":"01a2e210-b2f5-7095-9833-39c78bfb3349","number":1,"participation_id":"01a2e210-b2e8-7087-8833-54bf9dfb3e15","source":"DEVICE"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":38}', '\x177f53d0df28f143a1e93ccd9466b5a75af0275c6f291bfe240032e31dfd4f8e', '\xc51c169476bd0c24a30e3e9c81a7a85b10932bc7446d6093f484dec59609b020'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 51, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 39, 'BALLOT_CLOSED', '2027-01-04 18:57:56.223453+00', '01a2e210-b2e8-708a-a419-df1e95a13057', '{"at":"2027-01-04T18:57:56.223453Z","body":{"ballotId":"01a2e210-b6c1-7092-a7a9-10f2635418c4","outcome":"NOT_ADOPTED","tally":{"abstain":0,"against":7,"for":3},"turnout":{"eligible":10,"present":10,"voted":10}},"by":"01a2e210-b2e8-708a-a419-df1e95a13057","kind":"BALLOT_CLOSED","number":51,"omitted":0,"random":"3573dd2f053a2d33aa2733af8eba3cf9","record":{"content":[{"after":"a96134488dadd06d1ff8019756f000f02b5b59a648127f5517bb6e1f8754fa21","before":null,"id":"01a2e210-b6c1-7092-a7a9-10f2635418c4","kind":"roll"},{"after":"d735167435d97f0a882659f3b9c5c9c4bf34077135ef7584081e55ddb5b05c92","before":null,"id":"01a2e210-b6c1-7092-a7a9-10f2635418c4","kind":"result"}],"decision":[{"abstentions":0,"ballot_id":"01a2e210-b6c1-7092-a7a9-10f2635418c4","citation":"Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.","counting_version":2,"decided_at":"2027-01-04T18:57:56.213737Z","eligible":10,"explanation":"Not adopted: 3 for, 7 against, 0 abstentions, 0 of 10 entitled did not vote. More than 1/2 of the votes for and against: 3 of 10, 6 needed. 10 of 10 delegations were present; the quorum is 6.","majority":"SIMPLE","margin":-3,"members":10,"objections":0,"outcome":"NOT_ADOPTED","papers":null,"present_at_close":10,"present_at_open":10,"proof_hash":"115706987313959ceefc3149e0ee6aa47de3c1522bbff7ce1302649bac4fc928","quorum":6,"quorum_base":10,"roll_hash":"602c042282984eb825fc0b29722edf2c64fb3aba0eda16aa8010005656afe886","threshold":6,"votes_against":7,"votes_for":3}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":39}', '\xc51c169476bd0c24a30e3e9c81a7a85b10932bc7446d6093f484dec59609b020', '\x2795ef48edbee9b7095d539b42bae46efc92b971309052cd27544a34943c50ed'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 52, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 40, 'DECISION_DECLARED', '2027-01-04 18:57:56.24619+00', '01a2e210-b2e8-708a-a419-df1e95a13057', '{"at":"2027-01-04T18:57:56.246190Z","body":{"ballotId":"01a2e210-b6c1-7092-a7a9-10f2635418c4"},"by":"01a2e210-b2e8-708a-a419-df1e95a13057","kind":"DECISION_DECLARED","number":52,"omitted":0,"random":"c0144c04b685a5df62b9b0abc1048bc1","record":{"content":[{"after":"841f38b2a6695edf580d037f37859ad6bb2f5e12696d7787692e7ce53fa0ae4d","before":"d735167435d97f0a882659f3b9c5c9c4bf34077135ef7584081e55ddb5b05c92","id":"01a2e210-b6c1-7092-a7a9-10f2635418c4","kind":"result"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":40}', '\x2795ef48edbee9b7095d539b42bae46efc92b971309052cd27544a34943c50ed', '\x0d7f0f584c013684dc3ee38a3029813ecc347fc3a61f82a0314469ed50f1aeaf'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 53, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 41, 'BALLOT_OPENED', '2027-01-04 18:57:56.324694+00', '01a2e210-b2e8-708a-a419-df1e95a13057', '{"at":"2027-01-04T18:57:56.324694Z","body":{"ballotId":"01a2e210-b826-70b5-bf50-0f1a0ade8f54","turnout":{"eligible":10,"present":10,"voted":0}},"by":"01a2e210-b2e8-708a-a419-df1e95a13057","kind":"BALLOT_OPENED","number":53,"omitted":0,"random":"a439d0ad09cec11ae089f1bd61e56935","record":{"ballot":[{"amendment_id":null,"id":"01a2e210-b826-70b5-bf50-0f1a0ade8f54","majority":"SIMPLE","majority_name":null,"members":10,"mode":"SECRET","opened_at":"2027-01-04T18:57:56.290189Z","opened_by_id":"01a2e210-b2e8-708b-a7e2-0031d48b84ed","present_at_open":10,"previous_round_id":null,"question":"Shall RIVERS/1/PL/R.3, “Seat of the secretariat”, be adopted?","quorum_base":10,"recommendation_id":"01a2e210-b323-707d-9c85-79fbea752e21","round":1,"round_table_id":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","rule_set_id":"01a2e210-b2cd-7059-8154-92c120c3e925","subject_hash":"b11708052fa973049002070023783f58631a82e57d26dfacb8992d1ecca38bb7","supersedes_id":null,"version_hash":"2e319350af311e956f75d97e410d11c4a52f996d9e1e725ee6c856b370c3e602","version_number":1}],"content":[{"after":"767a75ba91a1382e5267a58d6ccd0f719082a47a7ba7ed347cea3a580f308940","before":null,"id":"01a2e210-b826-70b5-bf50-0f1a0ade8f54","kind":"question"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":41}', '\x0d7f0f584c013684dc3ee38a3029813ecc347fc3a61f82a0314469ed50f1aeaf', '\x40aba172de1c85a95ded843eef66ab434ab8571a6c1a205be8b9a248717841b1'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 125, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 104, 'AMENDMENT_WITHDRAWN', '2027-01-04 18:57:59.754329+00', '01a2e210-b2e8-708a-a419-df1e95a13057', '{"at":"2027-01-04T18:57:59.754329Z","body":{"amendmentId":"01a2e210-c567-7080-818c-c71bf17182c1","recommendationId":"01a2e210-c4c0-7039-b7ae-9ac755969a7f"},"by":"01a2e210-b2e8-708a-a419-df1e95a13057","kind":"AMENDMENT_WITHDRAWN","number":125,"omitted":0,"random":"af5ec3bce9bf08657f7670e69ac5e079","record":{"content":[{"after":"f0876b791463caee45f51ff57e11969da4c7f28d684815e3ee061c4a95663353","before":"f63b08899dfd53191c0c4601de26b8866e8f8601a73b99e097c8424a00f8d3cf","id":"01a2e210-c567-7080-818c-c71bf17182c1","kind":"amendment"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":104}', '\x948797062ef6f1491ef60721f41b6e989f09d8a7316599c4387a6482fd09e95a', '\x94f035ed05f65f014347024cca5ea149049de44d8f013d2f03ac343aacc4ca7d'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 126, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 105, 'CORRIGENDUM_PROPOSED', '2027-01-04 18:57:59.828345+00', '01a2e210-b2e8-708a-a419-df1e95a13057', '{"at":"2027-01-04T18:57:59.828345Z","body":{"corrigendumId":"01a2e210-c5e0-70ba-ba98-9bf81535ff9a","recommendationId":"01a2e210-b322-7041-9b99-b34069ade0e1"},"by":"01a2e210-b2e8-708a-a419-df1e95a13057","kind":"CORRIGENDUM_PROPOSED","number":126,"omitted":0,"random":"e2183c7467dba64601c94650510443fc","record":{"content":[],"corrigendum":[{"changes_hash":"6d964e267ebb1cb9e52470d97bf94bc418f5293fb86d888e1f73920ad49fc578","id":"01a2e210-c5e0-70ba-ba98-9bf81535ff9a","locale":"EN","origin_id":null,"proposed_as":"CHAIR","proposed_at":"2027-01-04T18:57:59.807381Z","proposed_by_id":"01a2e210-b2e8-708b-a7e2-0031d48b84ed","reason":{"hash":"022e3953cc46e572b3f2768606ea788ddc358cb45eab6c1cad5b6d6f9f0fb9eb","salt":"8f52894c86ea46f88f7007725751519a"},"recommendation_id":"01a2e210-b322-7041-9b99-b34069ade0e1","version_id":"01a2e210-b322-7042-81bf-d4b11822cee0"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":105}', '\x94f035ed05f65f014347024cca5ea149049de44d8f013d2f03ac343aacc4ca7d', '\xa3b0ca681af3d54b90c9bd7f4d10351fb99e2e5801b314a601d34edc0a3b9154'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 127, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 106, 'CORRIGENDUM_ISSUED', '2027-01-04 18:57:59.870088+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:57:59.870088Z","body":{"corrigendumId":"01a2e210-c5e0-70ba-ba98-9bf81535ff9a","recommendationId":"01a2e210-b322-7041-9b99-b34069ade0e1"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"CORRIGENDUM_ISSUED","number":127,"omitted":0,"random":"d50396b4e180b2b90ab9a2eee8040045","record":{"content":[],"corrigendum_outcome":[{"corrigendum_id":"01a2e210-c5e0-70ba-ba98-9bf81535ff9a","is_left_behind":false,"number":1,"recommendation_id":"01a2e210-b322-7041-9b99-b34069ade0e1","settled_at":"2027-01-04T18:57:59.859650Z","settled_by_id":"01a2e210-b2e8-7089-bd71-035d374f3724","state":"ISSUED"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":106}', '\xa3b0ca681af3d54b90c9bd7f4d10351fb99e2e5801b314a601d34edc0a3b9154', '\x0558d8eaf15b34b4ca803b093d97506dcd57be58359e3c444f1e2ad20cb62f7d'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 128, '01a2e210-b2a2-7005-91df-11b183365b36', 24, 'TRANSLATOR_ASSIGNED', '2027-01-04 18:57:59.929234+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:57:59.929234Z","body":{"participationId":"01a2e210-c660-7024-9188-1ea4b551419d","roundTableId":"01a2e210-b315-70a9-95b8-9afc88b8ef8d"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"TRANSLATOR_ASSIGNED","number":128,"omitted":0,"random":"b4ec346805201aa8b73b780db0874b52","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b2a2-7005-91df-11b183365b36","topicNumber":24}', '\x0558d8eaf15b34b4ca803b093d97506dcd57be58359e3c444f1e2ad20cb62f7d', '\xa6a7910f31f649c15f03b1676e0785b068810b6ef24eb07932f253a51ec43a27'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 129, '01a2e210-b2a2-7005-91df-11b183365b36', 25, 'STAFF_ADDED', '2027-01-04 18:57:59.929256+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:57:59.929256Z","body":{"conferenceId":"01a2e210-b2a2-7005-91df-11b183365b36","isSecretariat":false,"participationId":"01a2e210-c660-7024-9188-1ea4b551419d"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"STAFF_ADDED","number":129,"omitted":0,"random":"f8dd3639f55310b1d5d4241b661d1414","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b2a2-7005-91df-11b183365b36","topicNumber":25}', '\xa6a7910f31f649c15f03b1676e0785b068810b6ef24eb07932f253a51ec43a27', '\x46a8de1537dbf454cfc19357116c1a6d9cdf4bb8a28eb2829e861c16738d349f'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 130, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 107, 'STAFF_ADDED', '2027-01-04 18:57:59.929261+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:57:59.929261Z","body":{"conferenceId":"01a2e210-b2a2-7005-91df-11b183365b36","isSecretariat":false,"participationId":"01a2e210-c660-7024-9188-1ea4b551419d"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"STAFF_ADDED","number":130,"omitted":0,"random":"d51fbea058a1c117a25f8bbfb6ee744f","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":107}', '\x46a8de1537dbf454cfc19357116c1a6d9cdf4bb8a28eb2829e861c16738d349f', '\x2b9ce500e47fc741f7fbbeaf01e425af9860add4b7bc1a03e2e483f26f9dc741'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 131, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 108, 'PROPOSAL_MADE', '2027-01-04 18:57:59.98461+00', '01a2e210-b2e7-703c-b5d5-56af59089e2e', '{"at":"2027-01-04T18:57:59.984610Z","body":{"proposalId":"01a2e210-c69f-707c-b902-a3589a4152fb","recommendationId":"01a2e210-c4c0-7039-b7ae-9ac755969a7f"},"by":"01a2e210-b2e7-703c-b5d5-56af59089e2e","kind":"PROPOSAL_MADE","number":131,"omitted":0,"random":"a30d82646fc16e132fb4fb522b5c1fd7","record":{"content":[],"proposal":[{"id":"01a2e210-c69f-707c-b902-a3589a4152fb","locale":"FR","paragraph_id":null,"proposed_at":"2027-01-04T18:57:59.956510Z","proposed_by_id":"01a2e210-b2f5-708e-af97-644c0b09d4e8","recommendation_id":"01a2e210-c4c0-7039-b7ae-9ac755969a7f","submitted_by_id":"01a2e210-b2e8-7079-b06d-df5f7e5ffb61","text":{"hash":"37b612e110de10a458ea24a18d054ae45982524f0e5e210a74fcf11f5802929c","salt":"98a7bc77792ce7b966586868d2a4a66c"}}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":108}', '\x2b9ce500e47fc741f7fbbeaf01e425af9860add4b7bc1a03e2e483f26f9dc741', '\x61e8980863d92c79c70b64fba148cea912603bfdc2aa2a97ac8a7d50e1e03d60'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 142, '01a2e210-b2a2-7005-91df-11b183365b36', 27, 'TRANSLATOR_ASSIGNED', '2027-01-04 18:58:02.141273+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.141273Z","body":{"participationId":"01a2e210-c660-7024-9188-1ea4b551419d","roundTableId":"01a2e210-ced5-7035-809f-bb1dee1eb07f"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"TRANSLATOR_ASSIGNED","number":142,"omitted":0,"random":"91334da7ef3815ee1e12dc51016a4dd1","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b2a2-7005-91df-11b183365b36","topicNumber":27}', '\x7b6d8524ee19038c2285e64ab2533fe99e23b232f31ce0f9b054df4271470247', '\xa3c2ca3722d556e94f87d7b8859f04c219b07728cc31fb4cbdf63cea55897bca'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 54, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 44, 'BALLOT_CLOSED', '2027-01-04 18:57:56.701384+00', '01a2e210-b2e8-708a-a419-df1e95a13057', '{"at":"2027-01-04T18:57:56.701384Z","body":{"ballotId":"01a2e210-b826-70b5-bf50-0f1a0ade8f54","outcome":"ADOPTED","papersHash":"3fe7893355e7cb57b54ebe687f20d7e65475255983d8bca014989ed9a6c22419","tally":{"abstain":0,"against":3,"for":7},"turnout":{"eligible":10,"present":10,"voted":10}},"by":"01a2e210-b2e8-708a-a419-df1e95a13057","kind":"BALLOT_CLOSED","number":54,"omitted":2,"random":"82da37b6a4aa5d1b8112e898269d4da0","record":{"content":[{"after":"915bfb8599e56a4ae74734e849fa55f41c2b3068cd3d86a4e6d0dde14083357d","before":null,"id":"01a2e210-b826-70b5-bf50-0f1a0ade8f54","kind":"roll"},{"after":"039647bfadecb3df17f9e5ddcd5f3a7e1c16dd92ada91adef1356ab238693369","before":null,"id":"01a2e210-b826-70b5-bf50-0f1a0ade8f54","kind":"result"}],"decision":[{"abstentions":0,"ballot_id":"01a2e210-b826-70b5-bf50-0f1a0ade8f54","citation":"Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.","counting_version":2,"decided_at":"2027-01-04T18:57:56.695828Z","eligible":10,"explanation":"Adopted: 7 for, 3 against, 0 abstentions, 0 of 10 entitled did not vote. More than 1/2 of the votes for and against: 7 of 10, 6 needed. 10 of 10 delegations were present; the quorum is 6.","majority":"SIMPLE","margin":1,"members":10,"objections":0,"outcome":"ADOPTED","papers":10,"present_at_close":10,"present_at_open":10,"proof_hash":"89b3c686eb68681313bb4005c7ab4618afe2fc036ddbd9fe65cd43703a21446a","quorum":6,"quorum_base":10,"roll_hash":"d86f4d827842055087b48035356ad5c3d0ecfb4e0bce48fb63b034bd58fc1736","threshold":6,"votes_against":3,"votes_for":7}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":44}', '\x40aba172de1c85a95ded843eef66ab434ab8571a6c1a205be8b9a248717841b1', '\xcd7099c4377b257d95b5dc88e23c2349987985723559c85e54b4ad26d50849d5'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 55, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 45, 'DECISION_DECLARED', '2027-01-04 18:57:56.763079+00', '01a2e210-b2e8-708a-a419-df1e95a13057', '{"at":"2027-01-04T18:57:56.763079Z","body":{"ballotId":"01a2e210-b826-70b5-bf50-0f1a0ade8f54"},"by":"01a2e210-b2e8-708a-a419-df1e95a13057","kind":"DECISION_DECLARED","number":55,"omitted":0,"random":"b0af87e7dffaf273bb10a426c8d79b01","record":{"content":[{"after":"2ad58a45c910839d6515a234d3c683efa6fbd80d084b729219eda37945149ae1","before":"039647bfadecb3df17f9e5ddcd5f3a7e1c16dd92ada91adef1356ab238693369","id":"01a2e210-b826-70b5-bf50-0f1a0ade8f54","kind":"result"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":45}', '\xcd7099c4377b257d95b5dc88e23c2349987985723559c85e54b4ad26d50849d5', '\xe6994209b9c0a1b6b831e24e9fd258fa0944eb58b95d7b7607d9d4b80dcb3b44'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 56, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 46, 'AMENDMENT_PROPOSED', '2027-01-04 18:57:56.917577+00', '01a2e210-b2e7-703a-be62-3ede925195ab', '{"at":"2027-01-04T18:57:56.917577Z","body":{"amendmentId":"01a2e210-ba6e-70c7-a15f-571d81f322e9","recommendationId":"01a2e210-b324-707e-b0bd-0db945761c60"},"by":"01a2e210-b2e7-703a-be62-3ede925195ab","kind":"AMENDMENT_PROPOSED","number":56,"omitted":0,"random":"93e53a13424ac3a0114bdb957d10e886","record":{"amendment":[{"id":"01a2e210-ba6e-70c7-a15f-571d81f322e9","kind":"REPLACE","number":1,"paragraph_id":"369390f1-5ec2-41cc-b054-b98166d5be06","parent_id":null,"proposed_at":"2027-01-04T18:57:56.825486Z","proposed_by_id":"01a2e210-b2f5-708d-b57b-481c61e8dc2d","recommendation_id":"01a2e210-b324-707e-b0bd-0db945761c60","round_table_id":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","submitted_by_id":"01a2e210-b2e7-703b-9cc0-60ae29369082","text_hash":"346013b11f071f566429b8317d6d35792df08d96ec0b32cddc3b7e3d42b24935"}],"content":[{"after":"4ce1cd2cb9f859f9def4d8126ccdfcf1f5574261f1a2a639be9f21c03268ee5c","before":null,"id":"01a2e210-ba6e-70c7-a15f-571d81f322e9","kind":"amendment"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":46}', '\xe6994209b9c0a1b6b831e24e9fd258fa0944eb58b95d7b7607d9d4b80dcb3b44', '\x9083cc833196f51d9e24f08bde8a23272224a3769d110501bbb71dc6f5f4ce58'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 57, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 47, 'BREAKOUT_OPENED', '2027-01-04 18:57:57.006518+00', '01a2e210-b2e8-708a-a419-df1e95a13057', '{"at":"2027-01-04T18:57:57.006518Z","body":{"agendaItemId":"01a2e210-b31f-7067-a993-56a315d66723","breakoutId":"01a2e210-bafe-7070-af3e-d7cfd43bd971","hidesNames":false,"locale":"EN","question":{"hash":"7b02f732deaa308116e054d9ec833b2386fbad111fa4c467128b03c5e947b3b5","salt":"04e2b2b469e8e7cb46a6e391973d71d6"}},"by":"01a2e210-b2e8-708a-a419-df1e95a13057","kind":"BREAKOUT_OPENED","number":57,"omitted":0,"random":"15dcceeaf0fa6158a3544f0e0d5d31b9","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":47}', '\x9083cc833196f51d9e24f08bde8a23272224a3769d110501bbb71dc6f5f4ce58', '\xcb85eeb13d2a0e53e26f498493b52378bf74ac5c53ebd69be677630613cc1caa'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 58, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 48, 'IDEA_POSTED', '2027-01-04 18:57:57.076149+00', '01a2e210-b2e7-7038-8c55-1a00556e683a', '{"at":"2027-01-04T18:57:57.076149Z","body":{"agendaItemId":"01a2e210-b31f-7067-a993-56a315d66723","breakoutId":"01a2e210-bafe-7070-af3e-d7cfd43bd971","ideaId":"01a2e210-bb45-7077-9eb8-6182f4a10f48"},"by":"01a2e210-b2e7-7038-8c55-1a00556e683a","kind":"IDEA_POSTED","number":58,"omitted":0,"random":"03480673841aa307a6acbe4dd91a3da6","record":{"content":[],"idea":[{"breakout_id":"01a2e210-bafe-7070-af3e-d7cfd43bd971","delegation_id":"01a2e210-b2f5-708c-8c54-5195724e605c","id":"01a2e210-bb45-7077-9eb8-6182f4a10f48","is_entered_by_staff":false,"posted_at":"2027-01-04T18:57:57.045490Z"}],"idea_wording":[{"author_id":"01a2e210-b2e7-7039-b18c-ce30a52fecf8","body":{"hash":"6302a471a549a1f8ed4006edbdc7d6de090fd5af4f5ce2727b450a3095a91960","salt":"7545ba4fd4ef025338a56af078d5d8b3"},"id":"01a2e210-bb45-7078-bad5-1f8302b0b84e","idea_id":"01a2e210-bb45-7077-9eb8-6182f4a10f48","kind":"CHALLENGE","locale":"EN","number":1,"written_at":"2027-01-04T18:57:57.045490Z"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":48}', '\xcb85eeb13d2a0e53e26f498493b52378bf74ac5c53ebd69be677630613cc1caa', '\x5dd3fd8ddc6193356b1ab4a92456fc57d76706bff5600091065fe7dce4de14fc'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 59, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 49, 'IDEA_SUPPORT_CHANGED', '2027-01-04 18:57:57.207954+00', NULL, '{"at":"2027-01-04T18:57:57.207954Z","body":{"agendaItemId":"01a2e210-b31f-7067-a993-56a315d66723","breakoutId":"01a2e210-bafe-7070-af3e-d7cfd43bd971","changes":[{"delegationId":"01a2e210-b2f5-708e-af97-644c0b09d4e8","ideaId":"01a2e210-bb45-7077-9eb8-6182f4a10f48","isSupported":true}]},"by":null,"kind":"IDEA_SUPPORT_CHANGED","number":59,"omitted":0,"random":"12f190bd34f54e80c453887a02aec929","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":49}', '\x5dd3fd8ddc6193356b1ab4a92456fc57d76706bff5600091065fe7dce4de14fc', '\xaa873fcc76eb5c263057701ae6acf64ad32a31949565d96222ca1c483ee08830'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 60, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 50, 'IDEA_TOPIC_CREATED', '2027-01-04 18:57:57.252369+00', '01a2e210-b2e8-708a-a419-df1e95a13057', '{"at":"2027-01-04T18:57:57.252369Z","body":{"agendaItemId":"01a2e210-b31f-7067-a993-56a315d66723","breakoutId":"01a2e210-bafe-7070-af3e-d7cfd43bd971","ideaIds":["01a2e210-bb45-7077-9eb8-6182f4a10f48"],"locale":"EN","title":{"hash":"bbf6e8194708b6797c1aeaee9522b920ba70e93b53ff1e5f97e783e17def376d","salt":"ecc0a61df10c6b059dfd31c2033c00f0"},"topicId":"01a2e210-bbf9-707c-a9b8-89dabc6981de"},"by":"01a2e210-b2e8-708a-a419-df1e95a13057","kind":"IDEA_TOPIC_CREATED","number":60,"omitted":0,"random":"6730bccac588a28cd39b8549291115ee","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":50}', '\xaa873fcc76eb5c263057701ae6acf64ad32a31949565d96222ca1c483ee08830', '\xdb1d02a5f57eadcab461a32ba767b18257a5fd57e27ab2c76e4af3bda70850e5'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 61, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 51, 'IDEA_POSTED', '2027-01-04 18:57:57.294466+00', '01a2e210-b2e7-703a-be62-3ede925195ab', '{"at":"2027-01-04T18:57:57.294466Z","body":{"agendaItemId":"01a2e210-b31f-7067-a993-56a315d66723","breakoutId":"01a2e210-bafe-7070-af3e-d7cfd43bd971","ideaId":"01a2e210-bc2a-703d-a378-57b061c63ceb"},"by":"01a2e210-b2e7-703a-be62-3ede925195ab","kind":"IDEA_POSTED","number":61,"omitted":0,"random":"b1900238fb4714b4c818e414d5020a59","record":{"content":[],"idea":[{"breakout_id":"01a2e210-bafe-7070-af3e-d7cfd43bd971","delegation_id":"01a2e210-b2f5-708d-b57b-481c61e8dc2d","id":"01a2e210-bc2a-703d-a378-57b061c63ceb","is_entered_by_staff":false,"posted_at":"2027-01-04T18:57:57.265361Z"}],"idea_wording":[{"author_id":"01a2e210-b2e7-703b-9cc0-60ae29369082","body":{"hash":"ef4a6c9dfd47c975fc2e75eb3ad6169c1f19ea77f70697e08e0e1b6af40c475b","salt":"6439b829251064ed80162c2993fbf2b6"},"id":"01a2e210-bc2a-703e-883a-24c87b55d80a","idea_id":"01a2e210-bc2a-703d-a378-57b061c63ceb","kind":"CHALLENGE","locale":"EN","number":1,"written_at":"2027-01-04T18:57:57.265361Z"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":51}', '\xdb1d02a5f57eadcab461a32ba767b18257a5fd57e27ab2c76e4af3bda70850e5', '\x983d6919c3c4f544b1abb5a625078396f2f1003ef5ba9c6ff65a0c9c3b834949'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 62, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 52, 'IDEA_SUPPORT_CHANGED', '2027-01-04 18:57:57.434328+00', NULL, '{"at":"2027-01-04T18:57:57.434328Z","body":{"agendaItemId":"01a2e210-b31f-7067-a993-56a315d66723","breakoutId":"01a2e210-bafe-7070-af3e-d7cfd43bd971","changes":[{"delegationId":"01a2e210-b2f5-708e-af97-644c0b09d4e8","ideaId":"01a2e210-bc2a-703d-a378-57b061c63ceb","isSupported":true}]},"by":null,"kind":"IDEA_SUPPORT_CHANGED","number":62,"omitted":0,"random":"0e3eaf7fad5d654f561905b7bede9a00","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":52}', '\x983d6919c3c4f544b1abb5a625078396f2f1003ef5ba9c6ff65a0c9c3b834949', '\x25397a09cfb13b43939c6268063aec0a862a8ee3efaaefef110b03b40e957bae'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 63, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 53, 'IDEA_TOPIC_CREATED', '2027-01-04 18:57:57.455548+00', '01a2e210-b2e8-708a-a419-df1e95a13057', '{"at":"2027-01-04T18:57:57.455548Z","body":{"agendaItemId":"01a2e210-b31f-7067-a993-56a315d66723","breakoutId":"01a2e210-bafe-7070-af3e-d7cfd43bd971","ideaIds":["01a2e210-bc2a-703d-a378-57b061c63ceb"],"locale":"EN","title":{"hash":"68da2655c10eeb21fefc8153745b4efa4e900826238091859bb3ddee608e3bf3","salt":"0c4669b89b2c82d68b48ce2941cc6aa5"},"topicId":"01a2e210-bcc6-70cd-b339-0d7e16644d7c"},"by":"01a2e210-b2e8-708a-a419-df1e95a13057","kind":"IDEA_TOPIC_CREATED","number":63,"omitted":0,"random":"2bef5c5530e5226315d700d1c8cc8be9","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":53}', '\x25397a09cfb13b43939c6268063aec0a862a8ee3efaaefef110b03b40e957bae', '\xcb6198f069963550220836fcba0eb4d8f37d683fb02239f7e0a7b7828f5bd228'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 64, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 54, 'RANKING_OPENED', '2027-01-04 18:57:57.491301+00', '01a2e210-b2e8-708a-a419-df1e95a13057', '{"at":"2027-01-04T18:57:57.491301Z","body":{"agendaItemId":"01a2e210-b31f-7067-a993-56a315d66723","breakoutId":"01a2e210-bafe-7070-af3e-d7cfd43bd971","priorityCount":1,"rankingId":"01a2e210-bcea-70af-ba48-685bc79c389c"},"by":"01a2e210-b2e8-708a-a419-df1e95a13057","kind":"RANKING_OPENED","number":64,"omitted":0,"random":"bb4fb61cef394b44863fc88e50e3b94d","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":54}', '\xcb6198f069963550220836fcba0eb4d8f37d683fb02239f7e0a7b7828f5bd228', '\x3fbfbf38a87620693ded9f5135846bb353bd8cfa238b0dab33d41e21c1cf7ba8'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 65, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 55, 'RANKING_ANSWERED', '2027-01-04 18:57:57.533839+00', '01a2e210-b2e7-7038-8c55-1a00556e683a', '{"at":"2027-01-04T18:57:57.533839Z","body":{"agendaItemId":"01a2e210-b31f-7067-a993-56a315d66723","breakoutId":"01a2e210-bafe-7070-af3e-d7cfd43bd971","delegationId":"01a2e210-b2f5-708c-8c54-5195724e605c","rankingId":"01a2e210-bcea-70af-ba48-685bc79c389c","topicIds":["01a2e210-bbf9-707c-a9b8-89dabc6981de"]},"by":"01a2e210-b2e7-7038-8c55-1a00556e683a","kind":"RANKING_ANSWERED","number":65,"omitted":0,"random":"7d976509a2e625919510e5e05241218b","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":55}', '\x3fbfbf38a87620693ded9f5135846bb353bd8cfa238b0dab33d41e21c1cf7ba8', '\x5dac15f82ecb50641b92294247e93dfaa7b2c0195e1634d750ff4b1487c72c61'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 66, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 56, 'RANKING_ANSWERED', '2027-01-04 18:57:57.579849+00', '01a2e210-b2e7-703a-be62-3ede925195ab', '{"at":"2027-01-04T18:57:57.579849Z","body":{"agendaItemId":"01a2e210-b31f-7067-a993-56a315d66723","breakoutId":"01a2e210-bafe-7070-af3e-d7cfd43bd971","delegationId":"01a2e210-b2f5-708d-b57b-481c61e8dc2d","rankingId":"01a2e210-bcea-70af-ba48-685bc79c389c","topicIds":["01a2e210-bbf9-707c-a9b8-89dabc6981de"]},"by":"01a2e210-b2e7-703a-be62-3ede925195ab","kind":"RANKING_ANSWERED","number":66,"omitted":0,"random":"0eb9e49bbbe6692edf46a8ce3de2c8ab","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":56}', '\x5dac15f82ecb50641b92294247e93dfaa7b2c0195e1634d750ff4b1487c72c61', '\x5afeb12bf0fbcadde43c5a1718878aeacb5df3b8d82b4ca072bfcbff368f6bca'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 67, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 57, 'RANKING_ANSWERED', '2027-01-04 18:57:57.604452+00', '01a2e210-b2e7-703c-b5d5-56af59089e2e', '{"at":"2027-01-04T18:57:57.604452Z","body":{"agendaItemId":"01a2e210-b31f-7067-a993-56a315d66723","breakoutId":"01a2e210-bafe-7070-af3e-d7cfd43bd971","delegationId":"01a2e210-b2f5-708e-af97-644c0b09d4e8","rankingId":"01a2e210-bcea-70af-ba48-685bc79c389c","topicIds":["01a2e210-bbf9-707c-a9b8-89dabc6981de"]},"by":"01a2e210-b2e7-703c-b5d5-56af59089e2e","kind":"RANKING_ANSWERED","number":67,"omitted":0,"random":"03989dff1a30fb611bd5e6193d58a190","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":57}', '\x5afeb12bf0fbcadde43c5a1718878aeacb5df3b8d82b4ca072bfcbff368f6bca', '\x1daed8909607738a11bf1e60c70713e1e0e9abfe237ed57f27362d9bad70df08'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 68, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 58, 'RANKING_ANSWERED', '2027-01-04 18:57:57.646241+00', '01a2e210-b2e8-707a-8b66-b43e905041b9', '{"at":"2027-01-04T18:57:57.646241Z","body":{"agendaItemId":"01a2e210-b31f-7067-a993-56a315d66723","breakoutId":"01a2e210-bafe-7070-af3e-d7cfd43bd971","delegationId":"01a2e210-b2f5-708f-9040-4b2bc6067c08","rankingId":"01a2e210-bcea-70af-ba48-685bc79c389c","topicIds":["01a2e210-bbf9-707c-a9b8-89dabc6981de"]},"by":"01a2e210-b2e8-707a-8b66-b43e905041b9","kind":"RANKING_ANSWERED","number":68,"omitted":0,"random":"e6c07af9302cb9f60dfc8ce5c3c1671b","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":58}', '\x1daed8909607738a11bf1e60c70713e1e0e9abfe237ed57f27362d9bad70df08', '\x8c20016b1124ac4d2a901731ae20dbda7084b8ed84a7209c46f2532a7aa98b88'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 69, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 59, 'RANKING_ANSWERED', '2027-01-04 18:57:57.692338+00', '01a2e210-b2e8-707c-a2b8-5dafe683a433', '{"at":"2027-01-04T18:57:57.692338Z","body":{"agendaItemId":"01a2e210-b31f-7067-a993-56a315d66723","breakoutId":"01a2e210-bafe-7070-af3e-d7cfd43bd971","delegationId":"01a2e210-b2f5-7090-b4af-697031791f8b","rankingId":"01a2e210-bcea-70af-ba48-685bc79c389c","topicIds":["01a2e210-bbf9-707c-a9b8-89dabc6981de"]},"by":"01a2e210-b2e8-707c-a2b8-5dafe683a433","kind":"RANKING_ANSWERED","number":69,"omitted":0,"random":"20e5f7cddf6c476f25a7f7d0494aa710","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":59}', '\x8c20016b1124ac4d2a901731ae20dbda7084b8ed84a7209c46f2532a7aa98b88', '\xb371298810bafc2c7c8a5fa7fbcf2859720ebb11c6b73a0632a1dc34e943b6d8'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 92, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 82, 'AMENDMENT_RULED', '2027-01-04 18:57:58.558243+00', '01a2e210-b2e8-708a-a419-df1e95a13057', '{"at":"2027-01-04T18:57:58.558243Z","body":{"amendmentId":"01a2e210-c02a-7018-ba10-09c67e195e4e","grounds":null,"inOrder":true,"recommendationId":"01a2e210-b325-7096-a65e-35e402e4cdc4"},"by":"01a2e210-b2e8-708a-a419-df1e95a13057","kind":"AMENDMENT_RULED","number":92,"omitted":0,"random":"6aa43a83df441fc30f952bf7aa1020bb","record":{"agreement":[{"ballot_id":"01a2e210-c06d-70a4-a90e-f80f1fbe2d8e","wording_hash":"a7ed8e8f3d052a77e37223887e728fc78e28e7e87fc33699ac32b4969b026e6d"}],"ballot":[{"amendment_id":"01a2e210-c02a-7018-ba10-09c67e195e4e","id":"01a2e210-c06d-70a4-a90e-f80f1fbe2d8e","majority":"CONSENSUS","majority_name":null,"members":10,"mode":"CONSENSUS","opened_at":"2027-01-04T18:57:58.427551Z","opened_by_id":"01a2e210-b2e8-708b-a7e2-0031d48b84ed","present_at_open":10,"previous_round_id":null,"question":"Shall RIVERS/1/PL/R.5/A.1, an amendment to “Fish ladders”, be adopted?","quorum_base":10,"recommendation_id":"01a2e210-b325-7096-a65e-35e402e4cdc4","round":1,"round_table_id":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","rule_set_id":"01a2e210-b2cd-7059-8154-92c120c3e925","subject_hash":"bc5a96a735ec63c92a12b431a2faa453f2dadee44eeae713b7ef70505ff8a576","supersedes_id":null,"version_hash":"3d65130f0275b1f3cf74264a3dd43efd6f715be35574708597745bc99042447a","version_number":1}],"content":[{"after":"536e521b3850e433bb4acb012b77dcc0d0aef83495e13f80eee38daefad6718c","before":null,"id":"01a2e210-c06d-70a4-a90e-f80f1fbe2d8e","kind":"question"},{"after":"5b7fe66295034562af70a567286a9c15693eccac95c64b12f8f793720135b1bc","before":null,"id":"01a2e210-c06d-70a4-a90e-f80f1fbe2d8e","kind":"roll"},{"after":"a25dd1c0721858139d7efc325cce18c259ef75f9588a9d36177fb0753de10a94","before":null,"id":"01a2e210-c06d-70a4-a90e-f80f1fbe2d8e","kind":"result"},{"after":"7c35b162a3efd653b214941b0cb62a17b8f1d7d471be0503c7a3fc95933af193","before":"a9a9ab89a6d7471b4566bce7b2ae1d524b09bb834561df0f95055d979193c01b","id":"01a2e210-c02a-7018-ba10-09c67e195e4e","kind":"amendment"},{"after":"1bcdf1e1b0edd06f09569ebf737b5de792ff5433a3ab0ee7f39f78bb5891bbcf","before":null,"id":"01a2e210-c0ca-7093-9baf-5314f7c63823","kind":"paragraphs"},{"after":"45bef9ecc90d3c41d1fc738798e7d2917fcf6917fad22d2aac138e458ee2a43e","before":"304aa6b3dd7569f79275c2dd0f7043594f17ccbd36283f5fa742df468e321ac3","id":"01a2e210-b325-7096-a65e-35e402e4cdc4","kind":"text"}],"decision":[{"abstentions":0,"ballot_id":"01a2e210-c06d-70a4-a90e-f80f1fbe2d8e","citation":"Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.","counting_version":2,"decided_at":"2027-01-04T18:57:58.451382Z","eligible":10,"explanation":"Adopted by consensus: Nobody objected. 10 of 10 delegations were present; the quorum is 6.","majority":"CONSENSUS","margin":0,"members":10,"objections":0,"outcome":"ADOPTED","papers":null,"present_at_close":10,"present_at_open":10,"proof_hash":"72be30364e101da545bd841ae5ba8bfd91ae1bfbba4218521ba9e8e500c19cdc","quorum":6,"quorum_base":10,"roll_hash":"9f987430ce44c3d226378b99fa22f6c8a96c5d8e3dc35ccd3ea12158f430a5c1","threshold":0,"votes_against":0,"votes_for":0}],"recommendation_text":[{"conformity":"ORIGINAL","filed_by_id":null,"locale":"EN","text_hash":"ba0ca1fc9f6b46041361a26e9ca15e613e46a29349f2a60ad16b34b3c812f82e","version_id":"01a2e210-c0ca-7093-9baf-5314f7c63823"}],"recommendation_version":[{"created_at":"2027-01-04T18:57:58.370503Z","created_by_id":null,"hash":"b31e314136904ca169113ddc8ca3e9d394b3c7fe7ea2590880e384372bed9c64","id":"01a2e210-c0ca-7093-9baf-5314f7c63823","number":2,"original_locale":"EN","recommendation_id":"01a2e210-b325-7096-a65e-35e402e4cdc4","title":{"hash":"f89bb9af523b5e7b928d1446203e38849616bbc0533f60eb552930910231d2e0","salt":"6a50c03e7e6df18beda6651e7ac3ddc0"}}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":82}', '\x872b04798f8e9f88c9f0f8bb5df227c919938ad221014ae9d18732640a408181', '\xa4cdf7002b2a8ba9b241c24e1c60e99f2dc411ed65b0d6e60f853871f0b7cf2a'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 70, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 60, 'RANKING_ANSWERED', '2027-01-04 18:57:57.734726+00', '01a2e210-b2e8-707e-a449-54c4816500eb', '{"at":"2027-01-04T18:57:57.734726Z","body":{"agendaItemId":"01a2e210-b31f-7067-a993-56a315d66723","breakoutId":"01a2e210-bafe-7070-af3e-d7cfd43bd971","delegationId":"01a2e210-b2f5-7091-85d6-ad43c53c2bda","rankingId":"01a2e210-bcea-70af-ba48-685bc79c389c","topicIds":["01a2e210-bbf9-707c-a9b8-89dabc6981de"]},"by":"01a2e210-b2e8-707e-a449-54c4816500eb","kind":"RANKING_ANSWERED","number":70,"omitted":0,"random":"2dcb2859355173259d57f659d4e2b3b2","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":60}', '\xb371298810bafc2c7c8a5fa7fbcf2859720ebb11c6b73a0632a1dc34e943b6d8', '\x26a8b7934b6e73b085d911cd805473af3cf5403d8ce3a125818a26dddf54de75'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 71, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 61, 'RANKING_ANSWERED', '2027-01-04 18:57:57.754943+00', '01a2e210-b2e8-7080-9c72-022436d3bbc5', '{"at":"2027-01-04T18:57:57.754943Z","body":{"agendaItemId":"01a2e210-b31f-7067-a993-56a315d66723","breakoutId":"01a2e210-bafe-7070-af3e-d7cfd43bd971","delegationId":"01a2e210-b2f5-7092-a1c1-17de6ceaa40a","rankingId":"01a2e210-bcea-70af-ba48-685bc79c389c","topicIds":["01a2e210-bbf9-707c-a9b8-89dabc6981de"]},"by":"01a2e210-b2e8-7080-9c72-022436d3bbc5","kind":"RANKING_ANSWERED","number":71,"omitted":0,"random":"fa6e8341b23708ffac7112573f93d888","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":61}', '\x26a8b7934b6e73b085d911cd805473af3cf5403d8ce3a125818a26dddf54de75', '\x6ec44b05d90abf9ed2e80d1448dbb41a2a973ab74c1d75492c7bcba4832b9a4e'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 72, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 62, 'RANKING_ANSWERED', '2027-01-04 18:57:57.782448+00', '01a2e210-b2e8-7082-8d0d-371ff4cc10b3', '{"at":"2027-01-04T18:57:57.782448Z","body":{"agendaItemId":"01a2e210-b31f-7067-a993-56a315d66723","breakoutId":"01a2e210-bafe-7070-af3e-d7cfd43bd971","delegationId":"01a2e210-b2f5-7093-8162-8b6b612341e6","rankingId":"01a2e210-bcea-70af-ba48-685bc79c389c","topicIds":["01a2e210-bcc6-70cd-b339-0d7e16644d7c"]},"by":"01a2e210-b2e8-7082-8d0d-371ff4cc10b3","kind":"RANKING_ANSWERED","number":72,"omitted":0,"random":"eb7781e7cd0aa9eb57a93d0e16228c25","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":62}', '\x6ec44b05d90abf9ed2e80d1448dbb41a2a973ab74c1d75492c7bcba4832b9a4e', '\x5df70eb013842ac547358a351109e652d640eea21dbe044fab0fd8aee84ac851'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 73, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 63, 'RANKING_ANSWERED', '2027-01-04 18:57:57.81489+00', '01a2e210-b2e8-7084-a929-bd615967c521', '{"at":"2027-01-04T18:57:57.814890Z","body":{"agendaItemId":"01a2e210-b31f-7067-a993-56a315d66723","breakoutId":"01a2e210-bafe-7070-af3e-d7cfd43bd971","delegationId":"01a2e210-b2f5-7094-bd1a-bcb1205ee1f0","rankingId":"01a2e210-bcea-70af-ba48-685bc79c389c","topicIds":["01a2e210-bcc6-70cd-b339-0d7e16644d7c"]},"by":"01a2e210-b2e8-7084-a929-bd615967c521","kind":"RANKING_ANSWERED","number":73,"omitted":0,"random":"714c36222b1b940946a2cba362971cb5","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":63}', '\x5df70eb013842ac547358a351109e652d640eea21dbe044fab0fd8aee84ac851', '\x1eed24c32a7923ee45d4728874fbb038f950ad2f960f365d53cc161cc1030693'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 74, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 64, 'RANKING_ANSWERED', '2027-01-04 18:57:57.834942+00', '01a2e210-b2e8-7086-8dd8-ec346261a8bb', '{"at":"2027-01-04T18:57:57.834942Z","body":{"agendaItemId":"01a2e210-b31f-7067-a993-56a315d66723","breakoutId":"01a2e210-bafe-7070-af3e-d7cfd43bd971","delegationId":"01a2e210-b2f5-7095-9833-39c78bfb3349","rankingId":"01a2e210-bcea-70af-ba48-685bc79c389c","topicIds":["01a2e210-bcc6-70cd-b339-0d7e16644d7c"]},"by":"01a2e210-b2e8-7086-8dd8-ec346261a8bb","kind":"RANKING_ANSWERED","number":74,"omitted":0,"random":"26aa9db4d549e88150ef48f160059cea","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":64}', '\x1eed24c32a7923ee45d4728874fbb038f950ad2f960f365d53cc161cc1030693', '\xad30e84f5b5a5ea871339fed63358eda0c3147634201d9c06bf9eb98529de9d6'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 75, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 65, 'RANKING_CLOSED', '2027-01-04 18:57:57.86227+00', '01a2e210-b2e8-708a-a419-df1e95a13057', '{"at":"2027-01-04T18:57:57.862270Z","body":{"agendaItemId":"01a2e210-b31f-7067-a993-56a315d66723","breakoutId":"01a2e210-bafe-7070-af3e-d7cfd43bd971","rankingId":"01a2e210-bcea-70af-ba48-685bc79c389c","result":[{"count":7,"rank":1,"topicId":"01a2e210-bbf9-707c-a9b8-89dabc6981de"},{"count":3,"rank":2,"topicId":"01a2e210-bcc6-70cd-b339-0d7e16644d7c"}]},"by":"01a2e210-b2e8-708a-a419-df1e95a13057","kind":"RANKING_CLOSED","number":75,"omitted":0,"random":"b98741be709d6bee73e79d738f46676a","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":65}', '\xad30e84f5b5a5ea871339fed63358eda0c3147634201d9c06bf9eb98529de9d6', '\xca5f2072798165a4d2d25df1afd4641bec6af0115d980ea8b4ed00fb9ac0556b'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 76, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 66, 'BREAKOUT_CLOSED', '2027-01-04 18:57:57.899842+00', '01a2e210-b2e8-708a-a419-df1e95a13057', '{"at":"2027-01-04T18:57:57.899842Z","body":{"agendaItemId":"01a2e210-b31f-7067-a993-56a315d66723","breakoutId":"01a2e210-bafe-7070-af3e-d7cfd43bd971"},"by":"01a2e210-b2e8-708a-a419-df1e95a13057","kind":"BREAKOUT_CLOSED","number":76,"omitted":0,"random":"823f91fced10cc42f9665c08ca62205c","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":66}', '\xca5f2072798165a4d2d25df1afd4641bec6af0115d980ea8b4ed00fb9ac0556b', '\xb81fedec931e0945e210c238b0b9eb05e9ad17303913dd16d4b07345a03d3454'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 77, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 67, 'MOTION_OPENED', '2027-01-04 18:57:57.962939+00', '01a2e210-b2e8-708a-a419-df1e95a13057', '{"at":"2027-01-04T18:57:57.962939Z","body":{"ballotEventKind":"BALLOT_OPENED","ballotId":"01a2e210-bea0-70a4-9601-9d00f397856e","motionId":"01a2e210-beb7-7013-8a7e-ec6dbd4a18c4","turnout":{"eligible":10,"present":10,"voted":0}},"by":"01a2e210-b2e8-708a-a419-df1e95a13057","kind":"MOTION_OPENED","number":77,"omitted":0,"random":"2bb3e07dc352d259b47f5a42d37ed9b5","record":{"ballot":[{"amendment_id":null,"id":"01a2e210-bea0-70a4-9601-9d00f397856e","majority":"SIMPLE","majority_name":null,"members":10,"mode":"RECORDED","opened_at":"2027-01-04T18:57:57.954781Z","opened_by_id":"01a2e210-b2e8-708b-a7e2-0031d48b84ed","present_at_open":10,"previous_round_id":null,"question":"Shall no action be taken on RIVERS/1/PL/R.5, “Fish ladders”?","quorum_base":10,"recommendation_id":"01a2e210-b325-7096-a65e-35e402e4cdc4","round":1,"round_table_id":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","rule_set_id":"01a2e210-b2cd-7059-8154-92c120c3e925","subject_hash":"6b75dfa1dee276e7979735d744e0d15f4273c24de66f7f25e34ef76052cfdccc","supersedes_id":null,"version_hash":"3d65130f0275b1f3cf74264a3dd43efd6f715be35574708597745bc99042447a","version_number":1}],"content":[{"after":"8254d00ced7351c44d1fbe5d581dcdb75167795ba4a1a96efd4400a2a2498cfc","before":null,"id":"01a2e210-bea0-70a4-9601-9d00f397856e","kind":"question"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":67}', '\xb81fedec931e0945e210c238b0b9eb05e9ad17303913dd16d4b07345a03d3454', '\x53741a0a0f8cb1ade1ae20899a3b94344744dbcc5d65bae25653c8bfe45168a9'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 78, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 68, 'RECOMMENDATION_STATE_CHANGED', '2027-01-04 18:57:57.962955+00', '01a2e210-b2e8-708a-a419-df1e95a13057', '{"at":"2027-01-04T18:57:57.962955Z","body":{"recommendationId":"01a2e210-b325-7096-a65e-35e402e4cdc4"},"by":"01a2e210-b2e8-708a-a419-df1e95a13057","kind":"RECOMMENDATION_STATE_CHANGED","number":78,"omitted":0,"random":"c0388d716e493b21468e610679a57e6b","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":68}', '\x53741a0a0f8cb1ade1ae20899a3b94344744dbcc5d65bae25653c8bfe45168a9', '\x56f89772b542d25a31a684e43634bd51d8dfc004b4eecd82ab5aa8fc573d4586'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 114, '01a2e210-b2a2-7005-91df-11b183365b36', 22, 'JOIN_REQUEST_ADMITTED', '2027-01-04 18:57:59.432795+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:57:59.432795Z","body":{"accountId":"01a2e210-c413-70a1-a281-eb6e7e47939f","delegationId":"01a2e210-c426-70ae-ba61-e6a1eb4c45ae"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"JOIN_REQUEST_ADMITTED","number":114,"omitted":0,"random":"031a93746fa0c8848095bd94e33053d2","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b2a2-7005-91df-11b183365b36","topicNumber":22}', '\x363df928ae4fa90aef6f68488da4d4bbf5a7a77a3e4bec9ade8161a4f3917d7f', '\x2b12f1e47fccaf3d652e32f13344d7fb962d29d8770e893663ca60caa3de8d50'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 79, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 69, 'MOTION_VOTE_RECORDED', '2027-01-04 18:57:57.986429+00', '01a2e210-b2e7-7038-8c55-1a00556e683a', '{"at":"2027-01-04T18:57:57.986429Z","body":{"ballotEventKind":"VOTE_CAST","ballotId":"01a2e210-bea0-70a4-9601-9d00f397856e","choice":"FOR","delegationId":"01a2e210-b2f5-708c-8c54-5195724e605c","motionId":"01a2e210-beb7-7013-8a7e-ec6dbd4a18c4","source":"DEVICE","tally":{"abstain":0,"against":0,"for":1},"turnout":{"eligible":10,"present":10,"voted":1}},"by":"01a2e210-b2e7-7038-8c55-1a00556e683a","kind":"MOTION_VOTE_RECORDED","number":79,"omitted":0,"random":"3bfdbc9fa3b8a4647fde5889546ce0b7","record":{"content":[],"vote_record":[{"at":"2027-01-04T18:57:57.985568Z","ballot_id":"01a2e210-bea0-70a4-9601-9d00f397856e","choice":"FOR","delegate_id":"01a2e210-b30a-7077-8845-2316b424f153","delegation_id":"01a2e210-b2f5-708c-8c54-5195724e605c","number":1,"participation_id":"01a2e210-b2e7-7039-b18c-ce30a52fecf8","source":"DEVICE"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":69}', '\x56f89772b542d25a31a684e43634bd51d8dfc004b4eecd82ab5aa8fc573d4586', '\x704de76fda61c0e2f1a6a480d46b837caee749c58e9e713e5a27623e207298f6'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 80, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 70, 'MOTION_VOTE_RECORDED', '2027-01-04 18:57:57.998898+00', '01a2e210-b2e7-703a-be62-3ede925195ab', '{"at":"2027-01-04T18:57:57.998898Z","body":{"ballotEventKind":"VOTE_CAST","ballotId":"01a2e210-bea0-70a4-9601-9d00f397856e","choice":"FOR","delegationId":"01a2e210-b2f5-708d-b57b-481c61e8dc2d","motionId":"01a2e210-beb7-7013-8a7e-ec6dbd4a18c4","source":"DEVICE","tally":{"abstain":0,"against":0,"for":2},"turnout":{"eligible":10,"present":10,"voted":2}},"by":"01a2e210-b2e7-703a-be62-3ede925195ab","kind":"MOTION_VOTE_RECORDED","number":80,"omitted":0,"random":"685e0a7edc0b336d0bdbd07f13552785","record":{"content":[],"vote_record":[{"at":"2027-01-04T18:57:57.998132Z","ballot_id":"01a2e210-bea0-70a4-9601-9d00f397856e","choice":"FOR","delegate_id":"01a2e210-b30a-7078-9caa-8837a3fd1480","delegation_id":"01a2e210-b2f5-708d-b57b-481c61e8dc2d","number":1,"participation_id":"01a2e210-b2e7-703b-9cc0-60ae29369082","source":"DEVICE"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":70}', '\x704de76fda61c0e2f1a6a480d46b837caee749c58e9e713e5a27623e207298f6', '\x732063e6dd3d41c337df2786a57f3326f31ca905a5ad14a44d2ed544bb0cafb5'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 81, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 71, 'MOTION_VOTE_RECORDED', '2027-01-04 18:57:58.014256+00', '01a2e210-b2e7-703c-b5d5-56af59089e2e', '{"at":"2027-01-04T18:57:58.014256Z","body":{"ballotEventKind":"VOTE_CAST","ballotId":"01a2e210-bea0-70a4-9601-9d00f397856e","choice":"AGAINST","delegationId":"01a2e210-b2f5-708e-af97-644c0b09d4e8","motionId":"01a2e210-beb7-7013-8a7e-ec6dbd4a18c4","source":"DEVICE","tally":{"abstain":0,"against":1,"for":2},"turnout":{"eligible":10,"present":10,"voted":3}},"by":"01a2e210-b2e7-703c-b5d5-56af59089e2e","kind":"MOTION_VOTE_RECORDED","number":81,"omitted":0,"random":"9a58b10c28481f7453550294c90ef095","record":{"content":[],"vote_record":[{"at":"2027-01-04T18:57:58.013212Z","ballot_id":"01a2e210-bea0-70a4-9601-9d00f397856e","choice":"AGAINST","delegate_id":"01a2e210-b30a-7079-87a0-1a0e2d5637be","delegation_id":"01a2e210-b2f5-708e-af97-644c0b09d4e8","number":1,"participation_id":"01a2e210-b2e8-7079-b06d-df5f7e5ffb61","source":"DEVICE"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":71}', '\x732063e6dd3d41c337df2786a57f3326f31ca905a5ad14a44d2ed544bb0cafb5', '\x8f91d9c643f3e18e9dc3bf62ef5a76583964e9628e6357ae8dc8acae8d24df5b'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 82, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 72, 'MOTION_VOTE_RECORDED', '2027-01-04 18:57:58.03467+00', '01a2e210-b2e8-707a-8b66-b43e905041b9', '{"at":"2027-01-04T18:57:58.034670Z","body":{"ballotEventKind":"VOTE_CAST","ballotId":"01a2e210-bea0-70a4-9601-9d00f397856e","choice":"AGAINST","delegationId":"01a2e210-b2f5-708f-9040-4b2bc6067c08","motionId":"01a2e210-beb7-7013-8a7e-ec6dbd4a18c4","source":"DEVICE","tally":{"abstain":0,"against":2,"for":2},"turnout":{"eligible":10,"present":10,"voted":4}},"by":"01a2e210-b2e8-707a-8b66-b43e905041b9","kind":"MOTION_VOTE_RECORDED","number":82,"omitted":0,"random":"868e694ac20dc481528d88274995cc3b","record":{"content":[],"vote_record":[{"at":"2027-01-04T18:57:58.033624Z","ballot_id":"01a2e210-bea0-70a4-9601-9d00f397856e","choice":"AGAINST","delegate_id":"01a2e210-b30a-707a-86cd-a4d3e1a6f93e","delegation_id":"01a2e210-b2f5-708f-9040-4b2bc6067c08","number":1,"participation_id":"01a2e210-b2e8-707b-aad8-31c04cfd58d8","source":"DEVICE"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":72}', '\x8f91d9c643f3e18e9dc3bf62ef5a76583964e9628e6357ae8dc8acae8d24df5b', '\xde295b646ad2ac2a91ed24e3d5576d9085aba4bfff9331d8e6b44f764c0a4760'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 83, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 73, 'MOTION_VOTE_RECORDED', '2027-01-04 18:57:58.046789+00', '01a2e210-b2e8-707c-a2b8-5dafe683a433', '{"at":"2027-01-04T18:57:58.046789Z","body":{"ballotEventKind":"VOTE_CAST","ballotId":"01a2e210-bea0-70a4-9601-9d00f397856e","choice":"AGAINST","delegationId":"01a2e210-b2f5-7090-b4af-697031791f8b","motionId":"01a2e210-beb7-7013-8a7e-ec6dbd4a18c4","source":"DEVICE","tally":{"abstain":0,"against":3,"for":2},"turnout":{"eligible":10,"present":10,"voted":5}},"by":"01a2e210-b2e8-707c-a2b8-5dafe683a433","kind":"MOTION_VOTE_RECORDED","number":83,"omitted":0,"random":"78659d745ff926c3a2728978ef5317ca","record":{"content":[],"vote_record":[{"at":"2027-01-04T18:57:58.045640Z","ballot_id":"01a2e210-bea0-70a4-9601-9d00f397856e","choice":"AGAINST","delegate_id":"01a2e210-b30a-707b-8363-3adacb766832","delegation_id":"01a2e210-b2f5-7090-b4af-697031791f8b","number":1,"participation_id":"01a2e210-b2e8-707d-b34a-a9b0bd8b2adf","source":"DEVICE"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":73}', '\xde295b646ad2ac2a91ed24e3d5576d9085aba4bfff9331d8e6b44f764c0a4760', '\xd2532dbf44be1c015a2c084d224f8780e76e75c9daf75dd4ceb3f1bca8c82d16'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 84, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 74, 'MOTION_VOTE_RECORDED', '2027-01-04 18:57:58.071519+00', '01a2e210-b2e8-707e-a449-54c4816500eb', '{"at":"2027-01-04T18:57:58.071519Z","body":{"ballotEventKind":"VOTE_CAST","ballotId":"01a2e210-bea0-70a4-9601-9d00f397856e","choice":"AGAINST","delegationId":"01a2e210-b2f5-7091-85d6-ad43c53c2bda","motionId":"01a2e210-beb7-7013-8a7e-ec6dbd4a18c4","source":"DEVICE","tally":{"abstain":0,"against":4,"for":2},"turnout":{"eligible":10,"present":10,"voted":6}},"by":"01a2e210-b2e8-707e-a449-54c4816500eb","kind":"MOTION_VOTE_RECORDED","number":84,"omitted":0,"random":"521730007cb1ee1d6a277922df161a75","record":{"content":[],"vote_record":[{"at":"2027-01-04T18:57:58.068042Z","ballot_id":"01a2e210-bea0-70a4-9601-9d00f397856e","choice":"AGAINST","delegate_id":"01a2e210-b30a-707c-bc1a-5cd2e59cca54","delegation_id":"01a2e210-b2f5-7091-85d6-ad43c53c2bda","number":1,"participation_id":"01a2e210-b2e8-707f-adb1-4781f4d1c087","source":"DEVICE"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":74}', '\xd2532dbf44be1c015a2c084d224f8780e76e75c9daf75dd4ceb3f1bca8c82d16', '\x686cedbba16169b99dae7c395324fc4394ff69ec7411cb5c6b17587eb00401fc'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 85, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 75, 'MOTION_VOTE_RECORDED', '2027-01-04 18:57:58.092663+00', '01a2e210-b2e8-7080-9c72-022436d3bbc5', '{"at":"2027-01-04T18:57:58.092663Z","body":{"ballotEventKind":"VOTE_CAST","ballotId":"01a2e210-bea0-70a4-9601-9d00f397856e","choice":"AGAINST","delegationId":"01a2e210-b2f5-7092-a1c1-17de6ceaa40a","motionId":"01a2e210-beb7-7013-8a7e-ec6dbd4a18c4","source":"DEVICE","tally":{"abstain":0,"against":5,"for":2},"turnout":{"eligible":10,"present":10,"voted":7}},"by":"01a2e210-b2e8-7080-9c72-022436d3bbc5","kind":"MOTION_VOTE_RECORDED","number":85,"omitted":0,"random":"2f5dfaa416a68d9a6def9a88cd9fae8a","record":{"content":[],"vote_record":[{"at":"2027-01-04T18:57:58.091841Z","ballot_id":"01a2e210-bea0-70a4-9601-9d00f397856e","choice":"AGAINST","delegate_id":"01a2e210-b30a-707d-89b6-4dc5f774f290","delegation_id":"01a2e210-b2f5-7092-a1c1-17de6ceaa40a","number":1,"participation_id":"01a2e210-b2e8-7081-9b74-6fbefa990ee1","source":"DEVICE"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":75}', '\x686cedbba16169b99dae7c395324fc4394ff69ec7411cb5c6b17587eb00401fc', '\x9c699a943201c1c050af45c48faa90c6d467fe5e5d6d78457bb40d48f11ef28a'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 86, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 76, 'MOTION_VOTE_RECORDED', '2027-01-04 18:57:58.109753+00', '01a2e210-b2e8-7082-8d0d-371ff4cc10b3', '{"at":"2027-01-04T18:57:58.109753Z","body":{"ballotEventKind":"VOTE_CAST","ballotId":"01a2e210-bea0-70a4-9601-9d00f397856e","choice":"AGAINST","delegationId":"01a2e210-b2f5-7093-8162-8b6b612341e6","motionId":"01a2e210-beb7-7013-8a7e-ec6dbd4a18c4","source":"DEVICE","tally":{"abstain":0,"against":6,"for":2},"turnout":{"eligible":10,"present":10,"voted":8}},"by":"01a2e210-b2e8-7082-8d0d-371ff4cc10b3","kind":"MOTION_VOTE_RECORDED","number":86,"omitted":0,"random":"93badad60ab0f2727e0f832a224a5363","record":{"content":[],"vote_record":[{"at":"2027-01-04T18:57:58.104895Z","ballot_id":"01a2e210-bea0-70a4-9601-9d00f397856e","choice":"AGAINST","delegate_id":"01a2e210-b30a-707e-9f02-6fe7549f37e7","delegation_id":"01a2e210-b2f5-7093-8162-8b6b612341e6","number":1,"participation_id":"01a2e210-b2e8-7083-afef-523bbe2c5d0b","source":"DEVICE"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":76}', '\x9c699a943201c1c050af45c48faa90c6d467fe5e5d6d78457bb40d48f11ef28a', '\xb5c7013ffb5e0381ab227b905352474a6918928ef3b6e5a6cb457940dbd5d133'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 87, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 77, 'MOTION_VOTE_RECORDED', '2027-01-04 18:57:58.145379+00', '01a2e210-b2e8-7084-a929-bd615967c521', '{"at":"2027-01-04T18:57:58.145379Z","body":{"ballotEventKind":"VOTE_CAST","ballotId":"01a2e210-bea0-70a4-9601-9d00f397856e","choice":"AGAINST","delegationId":"01a2e210-b2f5-7094-bd1a-bcb1205ee1f0","motionId":"01a2e210-beb7-7013-8a7e-ec6dbd4a18c4","source":"DEVICE","tally":{"abstain":0,"against":7,"for":2},"turnout":{"eligible":10,"present":10,"voted":9}},"by":"01a2e210-b2e8-7084-a929-bd615967c521","kind":"MOTION_VOTE_RECORDED","number":87,"omitted":0,"random":"02c9896f0c9955b05e3763fc4cc8039a","record":{"content":[],"vote_record":[{"at":"2027-01-04T18:57:58.142510Z","ballot_id":"01a2e210-bea0-70a4-9601-9d00f397856e","choice":"AGAINST","delegate_id":"01a2e210-b30a-707f-9b60-7f4e339560d8","delegation_id":"01a2e210-b2f5-7094-bd1a-bcb1205ee1f0","number":1,"participation_id":"01a2e210-b2e8-7085-9cb3-6e1eae152dc0","source":"DEVICE"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":77}', '\xb5c7013ffb5e0381ab227b905352474a6918928ef3b6e5a6cb457940dbd5d133', '\xceb3e72d66a7021d79ee1782bd880cd50f201bde83846783cf63cfb3b8dd0b4b');
INSERT INTO public.trail_entry VALUES
	('01a2e210-b2a2-7005-91df-11b183365b36', 88, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 78, 'MOTION_VOTE_RECORDED', '2027-01-04 18:57:58.158775+00', '01a2e210-b2e8-7086-8dd8-ec346261a8bb', '{"at":"2027-01-04T18:57:58.158775Z","body":{"ballotEventKind":"VOTE_CAST","ballotId":"01a2e210-bea0-70a4-9601-9d00f397856e","choice":"AGAINST","delegationId":"01a2e210-b2f5-7095-9833-39c78bfb3349","motionId":"01a2e210-beb7-7013-8a7e-ec6dbd4a18c4","source":"DEVICE","tally":{"abstain":0,"against":8,"for":2},"turnout":{"eligible":10,"present":10,"voted":10}},"by":"01a2e210-b2e8-7086-8dd8-ec346261a8bb","kind":"MOTION_VOTE_RECORDED","number":88,"omitted":0,"random":"6c8ff9dbdc0faf968569027919a96d38","record":{"content":[],"vote_record":[{"at":"2027-01-04T18:57:58.157908Z","ballot_id":"01a2e210-bea0-70a4-9601-9d00f397856e","choice":"AGAINST","delegate_id":"01a2e210-b30a-7080-91c2-c9715c70fdcf","delegation_id":"01a2e210-b2f5-7095-9833-39c78bfb3349","number":1,"participation_id":"01a2e210-b2e8-7087-8833-54bf9dfb3e15","source":"DEVICE"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":78}', '\xceb3e72d66a7021d79ee1782bd880cd50f201bde83846783cf63cfb3b8dd0b4b', '\x72bc3f05a4c71a878e51c2ebc24525e50828f8885bd19ee626af52cd85de29f8'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 89, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 79, 'MOTION_CLOSED', '2027-01-04 18:57:58.236482+00', '01a2e210-b2e8-708a-a419-df1e95a13057', '{"at":"2027-01-04T18:57:58.236482Z","body":{"ballotEventKind":"BALLOT_CLOSED","ballotId":"01a2e210-bea0-70a4-9601-9d00f397856e","motionId":"01a2e210-beb7-7013-8a7e-ec6dbd4a18c4","outcome":"NOT_ADOPTED","tally":{"abstain":0,"against":8,"for":2},"turnout":{"eligible":10,"present":10,"voted":10}},"by":"01a2e210-b2e8-708a-a419-df1e95a13057","kind":"MOTION_CLOSED","number":89,"omitted":0,"random":"79950da2b9b5ce1020c1e154390f11e1","record":{"content":[{"after":"01f4184a67ec548c1e79d4bacd4bf91d7e07cfe47b226df566c612762780ae9f","before":null,"id":"01a2e210-bea0-70a4-9601-9d00f397856e","kind":"roll"},{"after":"f6f2d2911213d4ea0123dbdef70b315f5a7da73e6873d40262e6d31aefaae927","before":null,"id":"01a2e210-bea0-70a4-9601-9d00f397856e","kind":"result"}],"decision":[{"abstentions":0,"ballot_id":"01a2e210-bea0-70a4-9601-9d00f397856e","citation":"Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.","counting_version":2,"decided_at":"2027-01-04T18:57:58.225732Z","eligible":10,"explanation":"Not adopted: 2 for, 8 against, 0 abstentions, 0 of 10 entitled did not vote. More than 1/2 of the votes for and against: 2 of 10, 6 needed. 10 of 10 delegations were present; the quorum is 6.","majority":"SIMPLE","margin":-4,"members":10,"objections":0,"outcome":"NOT_ADOPTED","papers":null,"present_at_close":10,"present_at_open":10,"proof_hash":"dd6e6a0448fe6f9849297c05a53f9c4c40d0c4f45f77bb61dbe7c9a58e380b6d","quorum":6,"quorum_base":10,"roll_hash":"23deb1a3b78a77d3327de4d5e9603f416b77fab9976ead6e26fab27e77f44450","threshold":6,"votes_against":8,"votes_for":2}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":79}', '\x72bc3f05a4c71a878e51c2ebc24525e50828f8885bd19ee626af52cd85de29f8', '\x1adfce928ef491a4a33861429f2c7c8c851d583d70b5a57bd003fb37daaa0724'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 90, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 80, 'MOTION_DECLARED', '2027-01-04 18:57:58.264824+00', '01a2e210-b2e8-708a-a419-df1e95a13057', '{"at":"2027-01-04T18:57:58.264824Z","body":{"ballotEventKind":"DECISION_DECLARED","ballotId":"01a2e210-bea0-70a4-9601-9d00f397856e","motionId":"01a2e210-beb7-7013-8a7e-ec6dbd4a18c4"},"by":"01a2e210-b2e8-708a-a419-df1e95a13057","kind":"MOTION_DECLARED","number":90,"omitted":0,"random":"f3a5f05ab1af5dc304d87fe9396a60a1","record":{"content":[{"after":"073bef2e529f6c69e0520cf609f57d78e019f42c48ee9b6f07c610040b6e7a62","before":"f6f2d2911213d4ea0123dbdef70b315f5a7da73e6873d40262e6d31aefaae927","id":"01a2e210-bea0-70a4-9601-9d00f397856e","kind":"result"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":80}', '\x1adfce928ef491a4a33861429f2c7c8c851d583d70b5a57bd003fb37daaa0724', '\xac82c00cc5effa0a189de250299a280908d406d9435cf56421506cfe412fd661'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 91, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 81, 'AMENDMENT_PROPOSED', '2027-01-04 18:57:58.346615+00', '01a2e210-b2e7-703c-b5d5-56af59089e2e', '{"at":"2027-01-04T18:57:58.346615Z","body":{"amendmentId":"01a2e210-c02a-7018-ba10-09c67e195e4e","recommendationId":"01a2e210-b325-7096-a65e-35e402e4cdc4"},"by":"01a2e210-b2e7-703c-b5d5-56af59089e2e","kind":"AMENDMENT_PROPOSED","number":91,"omitted":0,"random":"0d0c78dc7b1fd3e359cfcc0f7b5b53fc","record":{"amendment":[{"id":"01a2e210-c02a-7018-ba10-09c67e195e4e","kind":"REPLACE","number":1,"paragraph_id":"247b5a2f-0496-4470-bc16-a3375d68bf7c","parent_id":null,"proposed_at":"2027-01-04T18:57:58.305098Z","proposed_by_id":"01a2e210-b2f5-708e-af97-644c0b09d4e8","recommendation_id":"01a2e210-b325-7096-a65e-35e402e4cdc4","round_table_id":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","submitted_by_id":"01a2e210-b2e8-7079-b06d-df5f7e5ffb61","text_hash":"ba0ca1fc9f6b46041361a26e9ca15e613e46a29349f2a60ad16b34b3c812f82e"}],"content":[{"after":"a9a9ab89a6d7471b4566bce7b2ae1d524b09bb834561df0f95055d979193c01b","before":null,"id":"01a2e210-c02a-7018-ba10-09c67e195e4e","kind":"amendment"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":81}', '\xac82c00cc5effa0a189de250299a280908d406d9435cf56421506cfe412fd661', '\x872b04798f8e9f88c9f0f8bb5df227c919938ad221014ae9d18732640a408181'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 115, '01a2e210-b2a2-7005-91df-11b183365b36', 23, 'DELEGATE_ADDED', '2027-01-04 18:57:59.4328+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:57:59.432800Z","body":{"delegateId":"01a2e210-c474-7071-be9c-abb4ea9e04c9","delegationId":"01a2e210-c426-70ae-ba61-e6a1eb4c45ae"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"DELEGATE_ADDED","number":115,"omitted":0,"random":"3409c661481bce11c7153d013e821e77","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b2a2-7005-91df-11b183365b36","topicNumber":23}', '\x2b12f1e47fccaf3d652e32f13344d7fb962d29d8770e893663ca60caa3de8d50', '\x38da2919f4e86c10aa74ea254111276874db988448f2e2b7afca7ffef3ac7a11'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 94, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 84, 'BALLOT_CLOSED', '2027-01-04 18:57:58.558372+00', '01a2e210-b2e8-708a-a419-df1e95a13057', '{"at":"2027-01-04T18:57:58.558372Z","body":{"ballotId":"01a2e210-c06d-70a4-a90e-f80f1fbe2d8e","outcome":"ADOPTED","tally":{"abstain":0,"against":0,"for":0},"turnout":{"eligible":10,"present":10,"voted":0}},"by":"01a2e210-b2e8-708a-a419-df1e95a13057","kind":"BALLOT_CLOSED","number":94,"omitted":0,"random":"62bfcdfc5a551faf4f774b7fa1251412","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":84}', '\x6f9c407015d9e3ae724752718f959952cbe14497566d2c2acd84ab0236c9d183', '\xab49aa8b8dd464efab49af9567b44f1b78eeb8f92c3f3669ee1ce444cd5ae6e5'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 95, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 85, 'AMENDMENT_ADOPTED', '2027-01-04 18:57:58.558375+00', '01a2e210-b2e8-708a-a419-df1e95a13057', '{"at":"2027-01-04T18:57:58.558375Z","body":{"amendmentId":"01a2e210-c02a-7018-ba10-09c67e195e4e","recommendationId":"01a2e210-b325-7096-a65e-35e402e4cdc4"},"by":"01a2e210-b2e8-708a-a419-df1e95a13057","kind":"AMENDMENT_ADOPTED","number":95,"omitted":0,"random":"7f0db75ae520e9aea795a0f3cdbd4d85","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":85}', '\xab49aa8b8dd464efab49af9567b44f1b78eeb8f92c3f3669ee1ce444cd5ae6e5', '\x4e908e35a9c3a09dc53116231f397c5f8847e185abd334e86fae9665c0c28ca1'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 96, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 86, 'RECOMMENDATION_REVISED', '2027-01-04 18:57:58.558379+00', '01a2e210-b2e8-708a-a419-df1e95a13057', '{"at":"2027-01-04T18:57:58.558379Z","body":{"recommendationId":"01a2e210-b325-7096-a65e-35e402e4cdc4","version":2},"by":"01a2e210-b2e8-708a-a419-df1e95a13057","kind":"RECOMMENDATION_REVISED","number":96,"omitted":0,"random":"2e7f41348baff336b43307df184ad64d","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":86}', '\x4e908e35a9c3a09dc53116231f397c5f8847e185abd334e86fae9665c0c28ca1', '\x10445b5e13937dd5cf8372d7d032218d84545860b1a2c7d030a5c4c8ad366d4d'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 97, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 87, 'DECISION_DECLARED', '2027-01-04 18:57:58.558382+00', '01a2e210-b2e8-708a-a419-df1e95a13057', '{"at":"2027-01-04T18:57:58.558382Z","body":{"ballotId":"01a2e210-c06d-70a4-a90e-f80f1fbe2d8e"},"by":"01a2e210-b2e8-708a-a419-df1e95a13057","kind":"DECISION_DECLARED","number":97,"omitted":0,"random":"6a9d7afe9071753cf6d397ae6644caf9","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":87}', '\x10445b5e13937dd5cf8372d7d032218d84545860b1a2c7d030a5c4c8ad366d4d', '\xc47efb8a0873fe4cac319c8abdc555f7259b863d80bdaa5a7af66a1b10769d7f'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 98, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 88, 'COMMENT_POSTED', '2027-01-04 18:57:58.590138+00', '01a2e210-b2e8-707a-8b66-b43e905041b9', '{"at":"2027-01-04T18:57:58.590138Z","body":{"audience":"BODY","commentId":"01a2e210-c137-7009-85dd-306bf67126b2","recommendationId":"01a2e210-b325-7096-a65e-35e402e4cdc4"},"by":"01a2e210-b2e8-707a-8b66-b43e905041b9","kind":"COMMENT_POSTED","number":98,"omitted":0,"random":"af04b5bf6cb937ce30a08f33013702b5","record":{"comment":[{"audience":"BODY","author_id":"01a2e210-b2e8-707b-aad8-31c04cfd58d8","body":{"hash":"b0506bb958492a185501f014364102df54b632be957b00daa04ad483a50ec817","salt":"6dfe36aa8f75ba536b119915d5206626"},"id":"01a2e210-c137-7009-85dd-306bf67126b2","paragraph_id":null,"parent_id":null,"posted_at":"2027-01-04T18:57:58.571491Z","quote":null,"recommendation_id":"01a2e210-b325-7096-a65e-35e402e4cdc4"}],"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":88}', '\xc47efb8a0873fe4cac319c8abdc555f7259b863d80bdaa5a7af66a1b10769d7f', '\x05d6766c3a46cd4e6e177f502e4f6bfe52e6f50490ae43b83e3bb19416bafdca'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 99, '01a2e210-b2a2-7005-91df-11b183365b36', 13, 'TEXT_ERASED', '2027-01-04 18:57:58.631372+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:57:58.631372Z","body":{"recordId":"01a2e210-c160-702b-acf2-f7b09c7837b1","subjectId":"01a2e210-c137-7009-85dd-306bf67126b2"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"TEXT_ERASED","number":99,"omitted":0,"random":"6fb75c27692c43d95bea33abc453ef83","record":{"content":[],"personal_data_record":[{"id":"01a2e210-c160-702b-acf2-f7b09c7837b1","kind":"COMMENT_ERASED","recorded_at":"2027-01-04T18:57:58.626335Z","recorded_by_id":"01a2e210-b2e8-7089-bd71-035d374f3724","renewed_hashes":{},"subject_id":"01a2e210-c137-7009-85dd-306bf67126b2"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b2a2-7005-91df-11b183365b36","topicNumber":13}', '\x05d6766c3a46cd4e6e177f502e4f6bfe52e6f50490ae43b83e3bb19416bafdca', '\xa3bec11e69b95f4db3f2c3ac884c44e31526909037bcf8d4fee733c0f585c235'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 100, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 89, 'COMMENT_WITHDRAWN', '2027-01-04 18:57:58.631388+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:57:58.631388Z","body":{"audience":"BODY","commentId":"01a2e210-c137-7009-85dd-306bf67126b2","recommendationId":"01a2e210-b325-7096-a65e-35e402e4cdc4"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"COMMENT_WITHDRAWN","number":100,"omitted":0,"random":"1d6db795fd53a94ada0e6c3bfd4c5d39","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":89}', '\xa3bec11e69b95f4db3f2c3ac884c44e31526909037bcf8d4fee733c0f585c235', '\xc8652deeffedf7c48ebe27129c6856770ac42d4eaec9f4c7b2ec677ceacef335'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 101, '01a2e210-b2a2-7005-91df-11b183365b36', 14, 'CONFERENCE_CHANGED', '2027-01-04 18:57:58.721719+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:57:58.721719Z","body":{"conferenceId":"01a2e210-b2a2-7005-91df-11b183365b36"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"CONFERENCE_CHANGED","number":101,"omitted":0,"random":"4e1e42a6ca83e440bd6e1eb47a515689","record":{"content":[{"after":"cbef59f1dc9e9705be79ddc74913d3e4f74cfa26a74998743235684d54079cee","before":"23675fbb94ccd4a0defca1a21ee0ed44d75e2430128aa48409d7a33b5d29db1e","id":"01a2e210-b2a2-7005-91df-11b183365b36","kind":"conference"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b2a2-7005-91df-11b183365b36","topicNumber":14}', '\xc8652deeffedf7c48ebe27129c6856770ac42d4eaec9f4c7b2ec677ceacef335', '\x0c174a68bb1c7dcab68db95a89676379f408b1ab15e056a1d05121ca56bfadef'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 102, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 90, 'CONFERENCE_CHANGED', '2027-01-04 18:57:58.721742+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:57:58.721742Z","body":{"conferenceId":"01a2e210-b2a2-7005-91df-11b183365b36"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"CONFERENCE_CHANGED","number":102,"omitted":0,"random":"1f094b2bbff93c5e5c70fb71a3ff2141","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":90}', '\x0c174a68bb1c7dcab68db95a89676379f408b1ab15e056a1d05121ca56bfadef', '\x9323da19a5590cf16303662593dd0549ea533b5a6f21d4f894b3071842b9d077'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 180, '01a2e210-ced5-7035-809f-bb1dee1eb07f', 32, 'VOTE_INTENTION_RECORDED', '2027-01-04 18:58:02.83564+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.835640Z","body":{"ballotId":"01a2e210-d13b-708f-9c56-049e35bf8558","delegationId":"01a2e210-b2f5-7095-9833-39c78bfb3349"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"VOTE_INTENTION_RECORDED","number":180,"omitted":0,"random":"a8938482b3de9f60f69d6628ccdedd90","record":{"consensus_reservation":[{"ballot_id":"01a2e210-d13b-708f-9c56-049e35bf8558","delegate_id":"01a2e210-b30a-7080-91c2-c9715c70fdcf","delegation_id":"01a2e210-b2f5-7095-9833-39c78bfb3349","id":"01a2e210-d1ce-7046-bba3-64c441c34e35","number":1,"recorded_at":"2027-01-04T18:58:02.831511Z","statement":{"hash":"8e18e0cfe246e52a844bfebe0e4ad58c72676e8f5c41a99fa89e6c7700735b6d","salt":"5028feeb0a04d4491dadc2fa7196d0c7"}}],"content":[],"spoken_entry":[{"delegation_id":"01a2e210-b2f5-7095-9833-39c78bfb3349","entered_at":"2027-01-04T18:58:02.827055Z","entered_by_id":"01a2e210-b2e8-7089-bd71-035d374f3724","id":"01a2e210-d1ca-7003-b77c-45f8bc28034e","kind":"RESERVATION","round_table_id":"01a2e210-ced5-7035-809f-bb1dee1eb07f","state":"CURRENT","subject_id":"01a2e210-d13b-708f-9c56-049e35bf8558"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-ced5-7035-809f-bb1dee1eb07f","topicNumber":32}', '\x9029a5a8f4c0c6440301240f7b06e9a32567d24a6be2fbfed1c8c37a7f6d0336', '\x85ca793f47717a5711f2b6a533a3eb585029bcbb7ffe26c36d938b06f7ffa298'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 103, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 91, 'TRANSLATION_FILED', '2027-01-04 18:57:58.849472+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:57:58.849472Z","body":{"conformed":true,"locale":"FR","recommendationId":"01a2e210-b323-707d-9c85-79fbea752e21","version":1},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"TRANSLATION_FILED","number":103,"omitted":0,"random":"d9e6a52293f929fce50d97490b3244e5","record":{"content":[],"late_translation":[{"filed_at":"2027-01-04T18:57:58.842090Z","filed_by_id":"01a2e210-b2e8-7089-bd71-035d374f3724","is_checked":true,"locale":"FR","version_id":"01a2e210-b323-707e-a100-f260c222b616","words_hash":"0344e000a24f2ed9dda3bb592d35e8de3726a79f646fb7420739b1f9c58befd0"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":91}', '\x9323da19a5590cf16303662593dd0549ea533b5a6f21d4f894b3071842b9d077', '\xb1c08fde9161ad2b942bf8cbc282c8ea29af3d086d724978f784d6e00559b610'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 104, '01a2e210-b2a2-7005-91df-11b183365b36', 15, 'CONCLUSIONS_ARRANGED', '2027-01-04 18:57:58.906627+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:57:58.906627Z","body":{"version":1},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"CONCLUSIONS_ARRANGED","number":104,"omitted":0,"random":"2068b42c6417ab330a9d30d8294d108c","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b2a2-7005-91df-11b183365b36","topicNumber":15}', '\xb1c08fde9161ad2b942bf8cbc282c8ea29af3d086d724978f784d6e00559b610', '\x03f688c6712543c53ff41bb4911efb8756fedbdf8de26c7864f7a2e7b6756eb0'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 105, '01a2e210-b2a2-7005-91df-11b183365b36', 16, 'CONFERENCE_CHANGED', '2027-01-04 18:57:58.955082+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:57:58.955082Z","body":{"conferenceId":"01a2e210-b2a2-7005-91df-11b183365b36"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"CONFERENCE_CHANGED","number":105,"omitted":0,"random":"d78b4ebcffc4a49a8d5f7ff25df84144","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b2a2-7005-91df-11b183365b36","topicNumber":16}', '\x03f688c6712543c53ff41bb4911efb8756fedbdf8de26c7864f7a2e7b6756eb0', '\x2954cff5ca2c99325d225e8da071b663c2f38ede89086f566469a6435440e078'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 106, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 92, 'CONCLUSIONS_PUBLISHED', '2027-01-04 18:57:58.95512+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:57:58.955120Z","body":{"conferenceId":"01a2e210-b2a2-7005-91df-11b183365b36"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"CONCLUSIONS_PUBLISHED","number":106,"omitted":0,"random":"9a597a3587bebaaa762e6523842e95ef","record":{"conclusions":[{"conference_id":"01a2e210-b2a2-7005-91df-11b183365b36","hash":"6b6f9e37669816a5557d2bbbdd434441fe611ccc2c6573ec530224ae4e3ada46","published_at":"2027-01-04T18:57:58.939418Z","published_by_id":"01a2e210-b2e8-7089-bd71-035d374f3724","version":1}],"content":[{"after":"3913d16d522f8e9e41865cc148af4ee5051ee9381e5d06ef508d24abc1d59b2b","before":null,"id":"01a2e210-b2a2-7005-91df-11b183365b36","kind":"conclusions"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":92}', '\x2954cff5ca2c99325d225e8da071b663c2f38ede89086f566469a6435440e078', '\xa55b1b4cf6edff1902f4742442611fd6b3ea65f38b54b232a30207ee0e8a6bdb'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 107, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 93, 'CONFERENCE_CHANGED', '2027-01-04 18:57:58.9552+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:57:58.955200Z","body":{"conferenceId":"01a2e210-b2a2-7005-91df-11b183365b36"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"CONFERENCE_CHANGED","number":107,"omitted":0,"random":"d52f150f9e921f92b4c0aa15e01743cd","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":93}', '\xa55b1b4cf6edff1902f4742442611fd6b3ea65f38b54b232a30207ee0e8a6bdb', '\xa971bb5e40734bc8aefb711d2e54e3536781a61f6aa16aad4f3a357f61f75034'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 108, '01a2e210-b2a2-7005-91df-11b183365b36', 17, 'CONSULTATION_PREPARED', '2027-01-04 18:57:59.020979+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:57:59.020979Z","body":{"consultationId":"01a2e210-c2de-70e8-8397-b4edb6793971"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"CONSULTATION_PREPARED","number":108,"omitted":0,"random":"14f5af87f2af4a11bbf704fbe8aba48f","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b2a2-7005-91df-11b183365b36","topicNumber":17}', '\xa971bb5e40734bc8aefb711d2e54e3536781a61f6aa16aad4f3a357f61f75034', '\x12ce117cb486e869593b4d1681f00c59af69d7f579b5bdd2133d7f2cc1210d58'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 109, '01a2e210-b2a2-7005-91df-11b183365b36', 18, 'CONSULTATION_OPENED', '2027-01-04 18:57:59.041157+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:57:59.041157Z","body":{"consultationId":"01a2e210-c2de-70e8-8397-b4edb6793971"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"CONSULTATION_OPENED","number":109,"omitted":0,"random":"08298b5f5a9524b621c0dc96b78216e8","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b2a2-7005-91df-11b183365b36","topicNumber":18}', '\x12ce117cb486e869593b4d1681f00c59af69d7f579b5bdd2133d7f2cc1210d58', '\xc8477425cee1e7e4945aee60b0ecef39922dfec15c576f5e18b1ec4be84ff295'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 110, '01a2e210-b2a2-7005-91df-11b183365b36', 19, 'CONSULTATION_CLOSED', '2027-01-04 18:57:59.06928+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:57:59.069280Z","body":{"consultationId":"01a2e210-c2de-70e8-8397-b4edb6793971"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"CONSULTATION_CLOSED","number":110,"omitted":0,"random":"0e500743f7179a8a110719984eeb90dd","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b2a2-7005-91df-11b183365b36","topicNumber":19}', '\xc8477425cee1e7e4945aee60b0ecef39922dfec15c576f5e18b1ec4be84ff295', '\xc932b82deb628c4eb51423780d24d2d81297b3570615c16b2ad9e311b069b97d'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 111, '01a2e210-b2a2-7005-91df-11b183365b36', 20, 'JOINING_OPENED', '2027-01-04 18:57:59.115507+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:57:59.115507Z","body":{"allowsNewCountries":true,"conferenceId":"01a2e210-b2a2-7005-91df-11b183365b36"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"JOINING_OPENED","number":111,"omitted":0,"random":"1847cc4c95422b821049dfd4fb199717","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b2a2-7005-91df-11b183365b36","topicNumber":20}', '\xc932b82deb628c4eb51423780d24d2d81297b3570615c16b2ad9e311b069b97d', '\xa1febeb9b332e13540535463b1cf8146ed8317bd1708fa5f1967316991763a7c'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 112, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 94, 'JOINING_OPENED', '2027-01-04 18:57:59.115525+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:57:59.115525Z","body":{"allowsNewCountries":true,"conferenceId":"01a2e210-b2a2-7005-91df-11b183365b36"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"JOINING_OPENED","number":112,"omitted":0,"random":"c3f86cbd5ba3a563c71a303256473eb7","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":94}', '\xa1febeb9b332e13540535463b1cf8146ed8317bd1708fa5f1967316991763a7c', '\x89f4de96c37fc8c2eee6d0f6343e1c0f92af523df7010d541508e8884ae1b9cf'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 113, '01a2e210-b2a2-7005-91df-11b183365b36', 21, 'DELEGATIONS_ADDED', '2027-01-04 18:57:59.432706+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:57:59.432706Z","body":{"conferenceId":"01a2e210-b2a2-7005-91df-11b183365b36","delegationIds":["01a2e210-c426-70ae-ba61-e6a1eb4c45ae"]},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"DELEGATIONS_ADDED","number":113,"omitted":0,"random":"3379ddf9989bbaeb9392b22555710910","record":{"content":[{"after":"c35ef2db8b0a0c13092e91da1719bf3aa9522fe126ab1d0da4a8af7eeac1052b","before":null,"id":"01a2e210-c426-70ae-ba61-e6a1eb4c45ae","kind":"delegation"},{"after":"55118da02831605a0c8d2fe77a654b3b0068a9e2a2821bb7b9f4e32530c65118","before":null,"id":"01a2e210-c426-70ae-ba61-e6a1eb4c45ae","kind":"membership"},{"after":"00abd0284f4cdbac7000a077ff0aa4e7afe0bc27de47026eef3708976d2cdcd5","before":"ac9d6edff38dd013a6936455d7dd86aae91715fe2b161d330088032fa3a9ad41","id":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","kind":"seats"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b2a2-7005-91df-11b183365b36","topicNumber":21}', '\x89f4de96c37fc8c2eee6d0f6343e1c0f92af523df7010d541508e8884ae1b9cf', '\x363df928ae4fa90aef6f68488da4d4bbf5a7a77a3e4bec9ade8161a4f3917d7f'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 116, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 95, 'SEATS_CHANGED', '2027-01-04 18:57:59.432805+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:57:59.432805Z","body":{"quorum":{"base":11,"basis":"MEMBERS","present":10,"required":6},"seatedIds":["01a2e210-c426-70ae-ba61-e6a1eb4c45ae"],"unseatedIds":[]},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"SEATS_CHANGED","number":116,"omitted":0,"random":"87222c4c342a6f41fd63ac6436a6dd6c","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":95}', '\x38da2919f4e86c10aa74ea254111276874db988448f2e2b7afca7ffef3ac7a11', '\x90b46dffac22e4fadd7b78980f6e9197fdc554ac7ff51247acba665e9a28dec1'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 117, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 96, 'DELEGATIONS_ADDED', '2027-01-04 18:57:59.432808+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:57:59.432808Z","body":{"conferenceId":"01a2e210-b2a2-7005-91df-11b183365b36","delegationIds":["01a2e210-c426-70ae-ba61-e6a1eb4c45ae"]},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"DELEGATIONS_ADDED","number":117,"omitted":0,"random":"b8bd9d3f7ab94bc3bc198e8a063040f7","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":96}', '\x90b46dffac22e4fadd7b78980f6e9197fdc554ac7ff51247acba665e9a28dec1', '\x3cd95262f60801035bac8cf5a8b9886cc4836f5ed643ebe669f7944ef0cf4799'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 118, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 97, 'DELEGATE_ADDED', '2027-01-04 18:57:59.432811+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:57:59.432811Z","body":{"delegateId":"01a2e210-c474-7071-be9c-abb4ea9e04c9","delegationId":"01a2e210-c426-70ae-ba61-e6a1eb4c45ae"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"DELEGATE_ADDED","number":118,"omitted":0,"random":"c2a89ddca4b38adc77e5059e9d5ab413","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":97}', '\x3cd95262f60801035bac8cf5a8b9886cc4836f5ed643ebe669f7944ef0cf4799', '\xd410a83763d81f5081bad8f70754ac691a7c80a8ddcaa217b2d37e1e427caa34'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 119, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 98, 'AGENDA_CHANGED', '2027-01-04 18:57:59.465321+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:57:59.465321Z","body":{},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"AGENDA_CHANGED","number":119,"omitted":0,"random":"1129a44df89720e4e24db3a429357416","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":98}', '\xd410a83763d81f5081bad8f70754ac691a7c80a8ddcaa217b2d37e1e427caa34', '\x83b64fec97cafcc0b413fb026fb0e7d669d7258368d603b974354f06df64828c'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 120, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 99, 'RECOMMENDATION_PROPOSED', '2027-01-04 18:57:59.513732+00', '01a2e210-b2e7-7038-8c55-1a00556e683a', '{"at":"2027-01-04T18:57:59.513732Z","body":{"recommendationId":"01a2e210-c4c0-7039-b7ae-9ac755969a7f"},"by":"01a2e210-b2e7-7038-8c55-1a00556e683a","kind":"RECOMMENDATION_PROPOSED","number":120,"omitted":0,"random":"12260ffb927d22dfb2f7caf6eb1308e1","record":{"content":[{"after":"e2081b1b3802ceb9407415541e21713334fbe7da793b307198ed01c4b6fcef9f","before":null,"id":"01a2e210-c4c0-7039-b7ae-9ac755969a7f","kind":"text"},{"after":"3943d9ab9b28c0f48b14fc3e9a5be0958edfaa81408e1d3ef3cd646b1c002841","before":null,"id":"01a2e210-c4cf-7025-a6cf-031a2bf1aeb2","kind":"paragraphs"}],"recommendation_text":[{"conformity":"ORIGINAL","filed_by_id":"01a2e210-b2e7-7039-b18c-ce30a52fecf8","locale":"EN","text_hash":"f479c78d144e3e1fcaf7833a383c58055d59b309a57bc6ecbb64a281c704f7fd","version_id":"01a2e210-c4cf-7025-a6cf-031a2bf1aeb2"}],"recommendation_version":[{"created_at":"2027-01-04T18:57:59.479864Z","created_by_id":"01a2e210-b2e7-7039-b18c-ce30a52fecf8","hash":"0ed6a67b1aae1f9e31d012a2da1544e89ed80dc5f157b95d3029734b061d84a2","id":"01a2e210-c4cf-7025-a6cf-031a2bf1aeb2","number":1,"original_locale":"EN","recommendation_id":"01a2e210-c4c0-7039-b7ae-9ac755969a7f","title":{"hash":"436892783f3d257a544243868922b2ee8a23df70450afc88967372889cbe7549","salt":"9b34d6b32540f3ca437ee39b4a789d5c"}}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":99}', '\x83b64fec97cafcc0b413fb026fb0e7d669d7258368d603b974354f06df64828c', '\x7c2b8c1a34a162237661c77dc8a7b8e53a6eaf56156e8b7ce27a062a5fe7a7e0'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 121, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 100, 'RECOMMENDATION_MOVED', '2027-01-04 18:57:59.538791+00', '01a2e210-b2e8-708a-a419-df1e95a13057', '{"at":"2027-01-04T18:57:59.538791Z","body":{"agendaItemId":"01a2e210-c4a1-7018-8342-65fbc5661ef4","previousItemId":"01a2e210-b31f-7067-a993-56a315d66723","recommendationId":"01a2e210-c4c0-7039-b7ae-9ac755969a7f"},"by":"01a2e210-b2e8-708a-a419-df1e95a13057","kind":"RECOMMENDATION_MOVED","number":121,"omitted":0,"random":"f6aac7ec0957c1e4340f956a468bd2c0","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":100}', '\x7c2b8c1a34a162237661c77dc8a7b8e53a6eaf56156e8b7ce27a062a5fe7a7e0', '\xcbab7271a4b9c577089bf7a32b48d8ea2fa5354f1d2705d721eb3026a5ffc505'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 122, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 101, 'RECOMMENDATION_REVISED', '2027-01-04 18:57:59.610022+00', '01a2e210-b2e8-708a-a419-df1e95a13057', '{"at":"2027-01-04T18:57:59.610022Z","body":{"recommendationId":"01a2e210-c4c0-7039-b7ae-9ac755969a7f","version":2},"by":"01a2e210-b2e8-708a-a419-df1e95a13057","kind":"RECOMMENDATION_REVISED","number":122,"omitted":0,"random":"0d0db1d9327693a6395bca494eb32161","record":{"content":[{"after":"c06cc52b24576a8d7ba21193c61a9aaac0041b954db976326aafc8a476b43ff3","before":null,"id":"01a2e210-c519-70dc-8c98-19b2ea198773","kind":"paragraphs"},{"after":"2de32dfe2ea6654ea48dd028be251715e8d28c6261dc8e91f962f219feecffbc","before":"e2081b1b3802ceb9407415541e21713334fbe7da793b307198ed01c4b6fcef9f","id":"01a2e210-c4c0-7039-b7ae-9ac755969a7f","kind":"text"},{"after":"aaa648962d98f3f36a0f90eb129e5063be4493f9d70c5955775d81c21c458c8d","before":null,"id":"01a2e210-c519-70dc-8c98-19b2ea198773","kind":"editorial"}],"recommendation_text":[{"conformity":"ORIGINAL","filed_by_id":"01a2e210-b2e8-708b-a7e2-0031d48b84ed","locale":"EN","text_hash":"f479c78d144e3e1fcaf7833a383c58055d59b309a57bc6ecbb64a281c704f7fd","version_id":"01a2e210-c519-70dc-8c98-19b2ea198773"}],"recommendation_version":[{"created_at":"2027-01-04T18:57:59.553973Z","created_by_id":"01a2e210-b2e8-708b-a7e2-0031d48b84ed","hash":"11ed2905103927f034a60c4854448e1bd9ca76209200ae685c1408f78d7d00b1","id":"01a2e210-c519-70dc-8c98-19b2ea198773","number":2,"original_locale":"EN","recommendation_id":"01a2e210-c4c0-7039-b7ae-9ac755969a7f","title":{"hash":"452b9ab73677fb64bb1c2f8f5e248c177dce96d0bf0e93bec1afb292e2f0201a","salt":"8fb57a56eeb9b7927e0fd0b622ae394f"}}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":101}', '\xcbab7271a4b9c577089bf7a32b48d8ea2fa5354f1d2705d721eb3026a5ffc505', '\x92181133949454044dc8f7660dede65e877155f609d5ccd04618a9fb26a564fd'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 123, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 102, 'TEXT_CORRECTED', '2027-01-04 18:57:59.61004+00', '01a2e210-b2e8-708a-a419-df1e95a13057', '{"at":"2027-01-04T18:57:59.610040Z","body":{"recommendationId":"01a2e210-c4c0-7039-b7ae-9ac755969a7f","version":2},"by":"01a2e210-b2e8-708a-a419-df1e95a13057","kind":"TEXT_CORRECTED","number":123,"omitted":0,"random":"2d081366920b051368d636da89a3b993","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":102}', '\x92181133949454044dc8f7660dede65e877155f609d5ccd04618a9fb26a564fd', '\x83396deec8c403f8751048f752668e83a9abf9ec47d8779938baad1f6fad7ef2'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 132, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 109, 'COMMENT_POSTED', '2027-01-04 18:58:00.00929+00', '01a2e210-b2e7-7038-8c55-1a00556e683a', '{"at":"2027-01-04T18:58:00.009290Z","body":{"audience":"BODY","commentId":"01a2e210-c6c5-7002-bdb7-6017455e5259","recommendationId":"01a2e210-c4c0-7039-b7ae-9ac755969a7f"},"by":"01a2e210-b2e7-7038-8c55-1a00556e683a","kind":"COMMENT_POSTED","number":132,"omitted":0,"random":"d60e901f9ddd1e096a8250dd32eaa9d8","record":{"comment":[{"audience":"BODY","author_id":"01a2e210-b2e7-7039-b18c-ce30a52fecf8","body":{"hash":"020cfe0342d8e1663b1f60ae303cb6db570e19c174d4f3128fed746874d53fd2","salt":"8a54a382011e438bdd9dd26cfd69e815"},"id":"01a2e210-c6c5-7002-bdb7-6017455e5259","paragraph_id":null,"parent_id":null,"posted_at":"2027-01-04T18:57:59.997391Z","quote":null,"recommendation_id":"01a2e210-c4c0-7039-b7ae-9ac755969a7f"}],"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":109}', '\x61e8980863d92c79c70b64fba148cea912603bfdc2aa2a97ac8a7d50e1e03d60', '\x90f65c165135cb27705f02a63b91bdd1f1d47f95526f423d1bac7cc104448c05'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 124, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 103, 'AMENDMENT_PROPOSED', '2027-01-04 18:57:59.687749+00', '01a2e210-b2e7-703a-be62-3ede925195ab', '{"at":"2027-01-04T18:57:59.687749Z","body":{"amendmentId":"01a2e210-c567-7080-818c-c71bf17182c1","recommendationId":"01a2e210-c4c0-7039-b7ae-9ac755969a7f"},"by":"01a2e210-b2e7-703a-be62-3ede925195ab","kind":"AMENDMENT_PROPOSED","number":124,"omitted":0,"random":"d37a718714bdb7d55b6f94d94b0e7d7a","record":{"amendment":[{"id":"01a2e210-c567-7080-818c-c71bf17182c1","kind":"REPLACE","number":1,"paragraph_id":"9f660dee-a45b-4c06-bdbc-81bdc70f9d4c","parent_id":null,"proposed_at":"2027-01-04T18:57:59.640562Z","proposed_by_id":"01a2e210-b2f5-708d-b57b-481c61e8dc2d","recommendation_id":"01a2e210-c4c0-7039-b7ae-9ac755969a7f","round_table_id":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","submitted_by_id":"01a2e210-b2e7-703b-9cc0-60ae29369082","text_hash":"ea8ce693c2de0b83e5f9b7b408d0efaaf215ca212edb51713294f289b08b6a40"}],"content":[{"after":"f63b08899dfd53191c0c4601de26b8866e8f8601a73b99e097c8424a00f8d3cf","before":null,"id":"01a2e210-c567-7080-818c-c71bf17182c1","kind":"amendment"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":103}', '\x83396deec8c403f8751048f752668e83a9abf9ec47d8779938baad1f6fad7ef2', '\x948797062ef6f1491ef60721f41b6e989f09d8a7316599c4387a6482fd09e95a'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 133, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 110, 'TRANSLATIONS_CHANGED', '2027-01-04 18:58:00.134862+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:00.134862Z","body":{"audience":"BODY","recommendationId":"01a2e210-c4c0-7039-b7ae-9ac755969a7f","subjectIds":["01a2e210-c6c5-7002-bdb7-6017455e5259"]},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"TRANSLATIONS_CHANGED","number":133,"omitted":0,"random":"0ceb597e0f3b22afe786523063a76e65","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":110}', '\x90f65c165135cb27705f02a63b91bdd1f1d47f95526f423d1bac7cc104448c05', '\x6be825070a75a0c4523a5475cb26f6a2f83c31e4155cf2e2b1020005577ecc43'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 134, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 111, 'COMMENT_POSTED', '2027-01-04 18:58:00.156461+00', '01a2e210-b2e7-703a-be62-3ede925195ab', '{"at":"2027-01-04T18:58:00.156461Z","body":{"audience":"BODY","commentId":"01a2e210-c759-7035-9d1d-3b1f51a280a8","recommendationId":"01a2e210-c4c0-7039-b7ae-9ac755969a7f"},"by":"01a2e210-b2e7-703a-be62-3ede925195ab","kind":"COMMENT_POSTED","number":134,"omitted":0,"random":"f65fa347d87b6ef6e3bc74bee23b17a9","record":{"comment":[{"audience":"BODY","author_id":"01a2e210-b2e7-703b-9cc0-60ae29369082","body":{"hash":"1b6d28b3bff569a378fde739298ae5cef537012af736665b4bcb04f8a56cd331","salt":"2dc49c6de93c9fc8a1921d651d05b6a5"},"id":"01a2e210-c759-7035-9d1d-3b1f51a280a8","paragraph_id":null,"parent_id":null,"posted_at":"2027-01-04T18:58:00.146518Z","quote":null,"recommendation_id":"01a2e210-c4c0-7039-b7ae-9ac755969a7f"}],"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":111}', '\x6be825070a75a0c4523a5475cb26f6a2f83c31e4155cf2e2b1020005577ecc43', '\x2feaee892f0b85093666383826a0fa1697087d76da30701952ef32aea44ec774'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 135, '01a2e210-b2a2-7005-91df-11b183365b36', 26, 'MACHINE_TRANSLATION_SWITCHED', '2027-01-04 18:58:00.269944+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:00.269944Z","body":{"destination":{"hash":"1583cc6b788c568a04a2d6b332a85a328af53d001588cd28acecf1b3c772ffdf","salt":"3d06c3c2794b94161b7a6c9f97b3494e"}},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"MACHINE_TRANSLATION_SWITCHED","number":135,"omitted":0,"random":"207824f01ee8a51884927e5f5e9ba4a6","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b2a2-7005-91df-11b183365b36","topicNumber":26}', '\x2feaee892f0b85093666383826a0fa1697087d76da30701952ef32aea44ec774', '\x1e9676338f3d2bcbd494f11a81c98f674fbeedc670d6068dcd2edc0db528ee60'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 136, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 112, 'TRANSLATIONS_CHANGED', '2027-01-04 18:58:01.306389+00', NULL, '{"at":"2027-01-04T18:58:01.306389Z","body":{"agendaItemId":"01a2e210-b31f-7067-a993-56a315d66723","subjectIds":["01a2e210-bb45-7077-9eb8-6182f4a10f48","01a2e210-bc2a-703d-a378-57b061c63ceb","01a2e210-bbf9-707c-a9b8-89dabc6981de","01a2e210-bcc6-70cd-b339-0d7e16644d7c","01a2e210-b31f-7067-a993-56a315d66723","01a2e210-bafe-7070-af3e-d7cfd43bd971"]},"by":null,"kind":"TRANSLATIONS_CHANGED","number":136,"omitted":0,"random":"278d2497ad9a28cbd6e1e7f95336d4e6","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":112}', '\x1e9676338f3d2bcbd494f11a81c98f674fbeedc670d6068dcd2edc0db528ee60', '\x2cdb139f8dfc5b6c38c4714fe2f94eea022475c2694c0f1832d995c4ae9c0ed1'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 137, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 113, 'TRANSLATIONS_CHANGED', '2027-01-04 18:58:01.306405+00', NULL, '{"at":"2027-01-04T18:58:01.306405Z","body":{"agendaItemId":"01a2e210-c4a1-7018-8342-65fbc5661ef4","subjectIds":["01a2e210-c4a1-7018-8342-65fbc5661ef4"]},"by":null,"kind":"TRANSLATIONS_CHANGED","number":137,"omitted":0,"random":"274c258e401c3e68ef200de83185fbb2","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":113}', '\x2cdb139f8dfc5b6c38c4714fe2f94eea022475c2694c0f1832d995c4ae9c0ed1', '\x00bd8e358242e81e83db96ecd48dc4139d5f8d02765f096969900ad67215033c'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 138, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 114, 'TRANSLATIONS_CHANGED', '2027-01-04 18:58:01.306414+00', NULL, '{"at":"2027-01-04T18:58:01.306414Z","body":{"audience":"BODY","recommendationId":"01a2e210-b322-7041-9b99-b34069ade0e1","subjectIds":["01a2e210-b524-7009-955a-a7e96316d769"]},"by":null,"kind":"TRANSLATIONS_CHANGED","number":138,"omitted":0,"random":"dea81cc36af1a59331fc216a9db9b3b9","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":114}', '\x00bd8e358242e81e83db96ecd48dc4139d5f8d02765f096969900ad67215033c', '\x0a06670242bdd385ff1095f7596acfb8ac986d07c5a4d85a915f90c9f2dd912c'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 139, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 115, 'TRANSLATIONS_CHANGED', '2027-01-04 18:58:01.306417+00', NULL, '{"at":"2027-01-04T18:58:01.306417Z","body":{"audience":"BODY","recommendationId":"01a2e210-c4c0-7039-b7ae-9ac755969a7f","subjectIds":["01a2e210-c759-7035-9d1d-3b1f51a280a8"]},"by":null,"kind":"TRANSLATIONS_CHANGED","number":139,"omitted":0,"random":"5dc6166103fec3048fa12cef80313e1c","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":115}', '\x0a06670242bdd385ff1095f7596acfb8ac986d07c5a4d85a915f90c9f2dd912c', '\x292dc4e3497b123ab640aac0fefd2bdd874bd66f5db045cf8f5799b919219a14'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 140, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 116, 'COMMENT_POSTED', '2027-01-04 18:58:01.456613+00', '01a2e210-b2e7-7038-8c55-1a00556e683a', '{"at":"2027-01-04T18:58:01.456613Z","body":{"audience":"BODY","commentId":"01a2e210-cc6e-706f-89ba-d1f8c14f94db","recommendationId":"01a2e210-c4c0-7039-b7ae-9ac755969a7f"},"by":"01a2e210-b2e7-7038-8c55-1a00556e683a","kind":"COMMENT_POSTED","number":140,"omitted":0,"random":"0b517f2b6694b8978afc0285517e8bf5","record":{"comment":[{"audience":"BODY","author_id":"01a2e210-b2e7-7039-b18c-ce30a52fecf8","body":{"hash":"4835d1b7304dc466496ef65f7271f4705258dd55a169f88d06d414bd94c66eeb","salt":"d8220216486b4d201779b026be5244d5"},"id":"01a2e210-cc6e-706f-89ba-d1f8c14f94db","paragraph_id":null,"parent_id":null,"posted_at":"2027-01-04T18:58:01.452496Z","quote":null,"recommendation_id":"01a2e210-c4c0-7039-b7ae-9ac755969a7f"}],"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":116}', '\x292dc4e3497b123ab640aac0fefd2bdd874bd66f5db045cf8f5799b919219a14', '\x2132e159e3a294c94ff86dc9dc0081bbf675e8b9125d16749606d9742840b7ba'),
	('01a2e210-d3b5-7048-ba05-01f50cc2e23c', 2, '01a2e210-d3b5-7048-ba05-01f50cc2e23c', 2, 'JOINING_OPENED', '2027-01-04 18:58:03.368711+00', '01a2e210-9d0b-70cf-b8d6-0e1f9931845d', '{"at":"2027-01-04T18:58:03.368711Z","body":{"allowsNewCountries":true,"conferenceId":"01a2e210-d3b5-7048-ba05-01f50cc2e23c"},"by":"01a2e210-9d0b-70cf-b8d6-0e1f9931845d","kind":"JOINING_OPENED","number":2,"omitted":0,"random":"ad384fa41b7dcb51cf7d492f20e3f3e9","record":{"content":[]},"scope":"01a2e210-d3b5-7048-ba05-01f50cc2e23c","topic":"01a2e210-d3b5-7048-ba05-01f50cc2e23c","topicNumber":2}', '\x99483a3ea77f50f1926badf7583c5d659d48acd56be14e8acc0f05f72f287ef1', '\x8810d2afbbf5045a1738cb6dff0d2613be241312d0730094f39ebf2a9383dfff'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 143, '01a2e210-b2a2-7005-91df-11b183365b36', 28, 'ROUND_TABLES_CHANGED', '2027-01-04 18:58:02.141292+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.141292Z","body":{"conferenceId":"01a2e210-b2a2-7005-91df-11b183365b36"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"ROUND_TABLES_CHANGED","number":143,"omitted":0,"random":"90a792971cbb8eb27ff3d8ddecc9be29","record":{"content":[{"after":"3a8a0c94c14413142310f1cff1b5f0855f26b0601940977addb0b917b9c4f8ff","before":null,"id":"01a2e210-ced5-7035-809f-bb1dee1eb07f","kind":"seats"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b2a2-7005-91df-11b183365b36","topicNumber":28}', '\xa3c2ca3722d556e94f87d7b8859f04c219b07728cc31fb4cbdf63cea55897bca', '\x4642ede00e574e8a049ccd4cadb158dd1af1072fe59005a78d653873fda60e74'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 144, '01a2e210-b2a2-7005-91df-11b183365b36', 29, 'SPLIT_CHANGED', '2027-01-04 18:58:02.141297+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.141297Z","body":{"conferenceId":"01a2e210-b2a2-7005-91df-11b183365b36","isSplit":true,"plenaryItemId":"01a2e210-ce96-70c7-90ba-28e3baf9d4c0"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"SPLIT_CHANGED","number":144,"omitted":0,"random":"db28970f763f85a9863e5604be909b4d","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b2a2-7005-91df-11b183365b36","topicNumber":29}', '\x4642ede00e574e8a049ccd4cadb158dd1af1072fe59005a78d653873fda60e74', '\x112eed1adcf1296500683e16822494f4f039713d804b62a0a4ccee8687c32dd3'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 145, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 118, 'AGENDA_ITEM_TAKEN_UP', '2027-01-04 18:58:02.141301+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.141301Z","body":{"agendaItemId":"01a2e210-ce96-70c7-90ba-28e3baf9d4c0","previousId":"01a2e210-b31f-7067-a993-56a315d66723"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"AGENDA_ITEM_TAKEN_UP","number":145,"omitted":0,"random":"705634bab48affc90e8efc54f09150e4","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":118}', '\x112eed1adcf1296500683e16822494f4f039713d804b62a0a4ccee8687c32dd3', '\xc479468346fe6450f1d9aeb4f0af11e4d98b8aa24cc50e13a361f150e25fb4d1'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 146, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 119, 'ROUND_TABLE_SUSPENDED', '2027-01-04 18:58:02.141306+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.141306Z","body":{},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"ROUND_TABLE_SUSPENDED","number":146,"omitted":0,"random":"e4b7fcb430eb10c0cfe2dcadba94a3dd","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":119}', '\xc479468346fe6450f1d9aeb4f0af11e4d98b8aa24cc50e13a361f150e25fb4d1', '\xffb0991956d96ea073308c8f38c499c97969dd7b4a6b0c4638ab9d1e5c6e2223'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 147, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 120, 'ROUND_TABLES_CHANGED', '2027-01-04 18:58:02.141309+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.141309Z","body":{"conferenceId":"01a2e210-b2a2-7005-91df-11b183365b36"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"ROUND_TABLES_CHANGED","number":147,"omitted":0,"random":"d204cfef7819272156b0df692b008de7","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":120}', '\xffb0991956d96ea073308c8f38c499c97969dd7b4a6b0c4638ab9d1e5c6e2223', '\xfb32f8ad7024f7442303d63abd1501c9c8c3eb1b51733151a2542c77014c0288'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 148, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 121, 'SPLIT_CHANGED', '2027-01-04 18:58:02.141311+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.141311Z","body":{"conferenceId":"01a2e210-b2a2-7005-91df-11b183365b36","isSplit":true,"plenaryItemId":"01a2e210-ce96-70c7-90ba-28e3baf9d4c0"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"SPLIT_CHANGED","number":148,"omitted":0,"random":"41533eaac8b2e7a8900c9dbe9aa88f27","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":121}', '\xfb32f8ad7024f7442303d63abd1501c9c8c3eb1b51733151a2542c77014c0288', '\xf81bb595851ab52c35e2021cfaca07521f5c116ca3a1fbadf93714f7cbd909e8'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 149, '01a2e210-ced5-7035-809f-bb1dee1eb07f', 1, 'ROUND_TABLE_CREATED', '2027-01-04 18:58:02.141315+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.141315Z","body":{},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"ROUND_TABLE_CREATED","number":149,"omitted":0,"random":"70ea7d40195128adcdac8e92876e7b38","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-ced5-7035-809f-bb1dee1eb07f","topicNumber":1}', '\xf81bb595851ab52c35e2021cfaca07521f5c116ca3a1fbadf93714f7cbd909e8', '\x98ac9e3c8b20089d6f73acaf1badd585fbaba2d6bf177fc7f20a1888c7c5a3e6'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 150, '01a2e210-ced5-7035-809f-bb1dee1eb07f', 2, 'DELEGATE_CHECKED_IN', '2027-01-04 18:58:02.141318+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.141318Z","body":{"isPresent":true,"present":1,"quorum":{"base":10,"basis":"MEMBERS","present":1,"required":6},"seatId":"01a2e210-cee5-70e3-8279-c3a1d5852f59"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"DELEGATE_CHECKED_IN","number":150,"omitted":0,"random":"64ca5a05423a6c5960cfa81b3e19da1f","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-ced5-7035-809f-bb1dee1eb07f","topicNumber":2}', '\x98ac9e3c8b20089d6f73acaf1badd585fbaba2d6bf177fc7f20a1888c7c5a3e6', '\x7cf7f86696dd9a2d04c7304940187eeab7be5d0075468c49291d0566bce66b26'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 151, '01a2e210-ced5-7035-809f-bb1dee1eb07f', 3, 'DELEGATE_CHECKED_IN', '2027-01-04 18:58:02.141321+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.141321Z","body":{"isPresent":true,"present":2,"quorum":{"base":10,"basis":"MEMBERS","present":2,"required":6},"seatId":"01a2e210-cee5-70e4-816c-3f6d6ec1feb8"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"DELEGATE_CHECKED_IN","number":151,"omitted":0,"random":"5099524098e215a7343c3d707c476624","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-ced5-7035-809f-bb1dee1eb07f","topicNumber":3}', '\x7cf7f86696dd9a2d04c7304940187eeab7be5d0075468c49291d0566bce66b26', '\xf789511b2f99cd6905a6004961388c4ed8e70dcded4ee3ed3f64474b939ae288'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 152, '01a2e210-ced5-7035-809f-bb1dee1eb07f', 4, 'DELEGATE_CHECKED_IN', '2027-01-04 18:58:02.141325+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.141325Z","body":{"isPresent":true,"present":3,"quorum":{"base":10,"basis":"MEMBERS","present":3,"required":6},"seatId":"01a2e210-cee5-70e5-b4ad-5f178392aa81"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"DELEGATE_CHECKED_IN","number":152,"omitted":0,"random":"173838ad0cc335aa8a9b174ca6e6e223","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-ced5-7035-809f-bb1dee1eb07f","topicNumber":4}', '\xf789511b2f99cd6905a6004961388c4ed8e70dcded4ee3ed3f64474b939ae288', '\x8d55324333a40bbc869063dd157dad200cc4e9a6babd3081369936b1be644a7e'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 153, '01a2e210-ced5-7035-809f-bb1dee1eb07f', 5, 'DELEGATE_CHECKED_IN', '2027-01-04 18:58:02.141328+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.141328Z","body":{"isPresent":true,"present":4,"quorum":{"base":10,"basis":"MEMBERS","present":4,"required":6},"seatId":"01a2e210-cee5-70e6-8aaa-8275a861edbf"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"DELEGATE_CHECKED_IN","number":153,"omitted":0,"random":"cb9bdbfdc8767a0241d9b8dc40e5f3b1","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-ced5-7035-809f-bb1dee1eb07f","topicNumber":5}', '\x8d55324333a40bbc869063dd157dad200cc4e9a6babd3081369936b1be644a7e', '\xb7592ac065766e2dd754fbe414a04ace21902f781a6079116034a7327acd57a4'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 154, '01a2e210-ced5-7035-809f-bb1dee1eb07f', 6, 'DELEGATE_CHECKED_IN', '2027-01-04 18:58:02.14133+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.141330Z","body":{"isPresent":true,"present":5,"quorum":{"base":10,"basis":"MEMBERS","present":5,"required":6},"seatId":"01a2e210-cee5-70e7-92e5-794672041612"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"DELEGATE_CHECKED_IN","number":154,"omitted":0,"random":"1b6c2698a061787bf242af9e87cd9866","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-ced5-7035-809f-bb1dee1eb07f","topicNumber":6}', '\xb7592ac065766e2dd754fbe414a04ace21902f781a6079116034a7327acd57a4', '\x2d159e0f8c9e38df5baa57f880de4cc2095e92fd736eda717395dcedcf69895c'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 205, '01a2e210-ced5-7035-809f-bb1dee1eb07f', 51, 'SPLIT_CHANGED', '2027-01-04 18:58:02.95594+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.955940Z","body":{"conferenceId":"01a2e210-b2a2-7005-91df-11b183365b36","isSplit":false,"plenaryItemId":"01a2e210-ce96-70c7-90ba-28e3baf9d4c0"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"SPLIT_CHANGED","number":205,"omitted":0,"random":"7b3390b28af827e8f3088420a530c50b","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-ced5-7035-809f-bb1dee1eb07f","topicNumber":51}', '\x2812115ca5c8d16671f345eb4c06705b9b874ae851f1f08edbbb42b5ea2350c2', '\x403bacb3d8b08c5c8def5d8cf6a6b1d58f30d1131d959fd0596996018d4f80f9'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 155, '01a2e210-ced5-7035-809f-bb1dee1eb07f', 7, 'DELEGATE_CHECKED_IN', '2027-01-04 18:58:02.141333+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.141333Z","body":{"isPresent":true,"present":6,"quorum":{"base":10,"basis":"MEMBERS","present":6,"required":6},"seatId":"01a2e210-cee5-70e8-b2a7-2a6cae688ecf"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"DELEGATE_CHECKED_IN","number":155,"omitted":0,"random":"3fddc0ffe5943cc26ed074eca2fb1015","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-ced5-7035-809f-bb1dee1eb07f","topicNumber":7}', '\x2d159e0f8c9e38df5baa57f880de4cc2095e92fd736eda717395dcedcf69895c', '\xfc4aec5b2c15ea20844384ba8838369434ac83525dcc16402c6d124a3b700291'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 156, '01a2e210-ced5-7035-809f-bb1dee1eb07f', 8, 'QUORUM_REACHED', '2027-01-04 18:58:02.141336+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.141336Z","body":{"quorum":{"base":10,"basis":"MEMBERS","present":6,"required":6}},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"QUORUM_REACHED","number":156,"omitted":0,"random":"ad613d52d9f7218bbeb0a6d4e044e816","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-ced5-7035-809f-bb1dee1eb07f","topicNumber":8}', '\xfc4aec5b2c15ea20844384ba8838369434ac83525dcc16402c6d124a3b700291', '\x6d10c987055bb6a3a27422883da5c205036c7841038db82ac211402386d97a84'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 157, '01a2e210-ced5-7035-809f-bb1dee1eb07f', 9, 'DELEGATE_CHECKED_IN', '2027-01-04 18:58:02.141338+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.141338Z","body":{"isPresent":true,"present":7,"quorum":{"base":10,"basis":"MEMBERS","present":7,"required":6},"seatId":"01a2e210-cee5-70e9-bc82-522b84697979"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"DELEGATE_CHECKED_IN","number":157,"omitted":0,"random":"3a0f55a513d66bf4b2d09f0aa183e3fd","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-ced5-7035-809f-bb1dee1eb07f","topicNumber":9}', '\x6d10c987055bb6a3a27422883da5c205036c7841038db82ac211402386d97a84', '\xaeac622605810ca9a3ed33ddd2d4dbd70127de6022a980b63768a9721692bbf2'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 158, '01a2e210-ced5-7035-809f-bb1dee1eb07f', 10, 'DELEGATE_CHECKED_IN', '2027-01-04 18:58:02.141341+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.141341Z","body":{"isPresent":true,"present":8,"quorum":{"base":10,"basis":"MEMBERS","present":8,"required":6},"seatId":"01a2e210-cee5-70ea-8707-a7caa71ae8e7"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"DELEGATE_CHECKED_IN","number":158,"omitted":0,"random":"af4b7187cacaf4d0741e18bb327086da","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-ced5-7035-809f-bb1dee1eb07f","topicNumber":10}', '\xaeac622605810ca9a3ed33ddd2d4dbd70127de6022a980b63768a9721692bbf2', '\x05ab4e0812e8fe4f321ab4129be0fc3efd16b87ad2fe5e4b0e9a04ba76a89cd5'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 159, '01a2e210-ced5-7035-809f-bb1dee1eb07f', 11, 'DELEGATE_CHECKED_IN', '2027-01-04 18:58:02.141344+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.141344Z","body":{"isPresent":true,"present":9,"quorum":{"base":10,"basis":"MEMBERS","present":9,"required":6},"seatId":"01a2e210-cee5-70eb-8384-90fce5d42db6"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"DELEGATE_CHECKED_IN","number":159,"omitted":0,"random":"14fb2ac19535693bb0a935ecda0c6b58","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-ced5-7035-809f-bb1dee1eb07f","topicNumber":11}', '\x05ab4e0812e8fe4f321ab4129be0fc3efd16b87ad2fe5e4b0e9a04ba76a89cd5', '\xd7cba523d4c8bf05cf469dae7fb4013b8ac593aa6cbf7d19b52c6487e40c9432'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 160, '01a2e210-ced5-7035-809f-bb1dee1eb07f', 12, 'DELEGATE_CHECKED_IN', '2027-01-04 18:58:02.141347+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.141347Z","body":{"isPresent":true,"present":10,"quorum":{"base":10,"basis":"MEMBERS","present":10,"required":6},"seatId":"01a2e210-cee5-70ec-be34-401597b0db3d"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"DELEGATE_CHECKED_IN","number":160,"omitted":0,"random":"f2a3a2804c979ea4091b35514960ffec","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-ced5-7035-809f-bb1dee1eb07f","topicNumber":12}', '\xd7cba523d4c8bf05cf469dae7fb4013b8ac593aa6cbf7d19b52c6487e40c9432', '\x3681af5ccafea12e275dc4840b24e726bcc081721702f8fd97f461d2f45bd8b8'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 161, '01a2e210-ced5-7035-809f-bb1dee1eb07f', 13, 'AGENDA_CHANGED', '2027-01-04 18:58:02.141349+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.141349Z","body":{},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"AGENDA_CHANGED","number":161,"omitted":0,"random":"9a35fed01bb0b6ca671da94ef15ed132","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-ced5-7035-809f-bb1dee1eb07f","topicNumber":13}', '\x3681af5ccafea12e275dc4840b24e726bcc081721702f8fd97f461d2f45bd8b8', '\x783fbe019261dc24a5764a28889d8983f88a01a940789c6aec05a001816bbc25'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 162, '01a2e210-ced5-7035-809f-bb1dee1eb07f', 14, 'ROUND_TABLE_OPENED', '2027-01-04 18:58:02.141352+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.141352Z","body":{},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"ROUND_TABLE_OPENED","number":162,"omitted":0,"random":"e46c9b45489caaf4174617aabbd09f98","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-ced5-7035-809f-bb1dee1eb07f","topicNumber":14}', '\x783fbe019261dc24a5764a28889d8983f88a01a940789c6aec05a001816bbc25', '\xe5247b67d4eb8182bd00e66cc2e513c7371145c0fa6ea68876be00098a2029f9'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 163, '01a2e210-ced5-7035-809f-bb1dee1eb07f', 15, 'AGENDA_ITEM_TAKEN_UP', '2027-01-04 18:58:02.141355+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.141355Z","body":{"agendaItemId":"01a2e210-cf09-7006-8ad8-9a16208e3698","previousId":null},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"AGENDA_ITEM_TAKEN_UP","number":163,"omitted":0,"random":"1d2ce52cf4c62930a0083d9d8d2e21ea","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-ced5-7035-809f-bb1dee1eb07f","topicNumber":15}', '\xe5247b67d4eb8182bd00e66cc2e513c7371145c0fa6ea68876be00098a2029f9', '\x005ab80a9280a2666744cdbcc073074a3074f26d9a998e732e861082b4080f25'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 164, '01a2e210-ced5-7035-809f-bb1dee1eb07f', 16, 'BREAKOUT_OPENED', '2027-01-04 18:58:02.141357+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.141357Z","body":{"agendaItemId":"01a2e210-cf09-7006-8ad8-9a16208e3698","breakoutId":"01a2e210-cf10-7090-a394-b2667cf44cea","hidesNames":false,"locale":"EN","question":{"hash":"51350e643c6ce3adfa5cf79eda31cfa092759f52e1e5c739c274e5647e47aebc","salt":"98f8de0f6eac82a6d1cc79a0571a3082"}},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"BREAKOUT_OPENED","number":164,"omitted":0,"random":"2add8572ddbb597325c74a91aea2156f","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-ced5-7035-809f-bb1dee1eb07f","topicNumber":16}', '\x005ab80a9280a2666744cdbcc073074a3074f26d9a998e732e861082b4080f25', '\x2ccefdf24bf5c8f9c781c7735283f7cc06564bb9061d572fc3bc95a8f2d8a2d2'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 165, '01a2e210-ced5-7035-809f-bb1dee1eb07f', 17, 'SPLIT_CHANGED', '2027-01-04 18:58:02.14136+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.141360Z","body":{"conferenceId":"01a2e210-b2a2-7005-91df-11b183365b36","isSplit":true,"plenaryItemId":"01a2e210-ce96-70c7-90ba-28e3baf9d4c0"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"SPLIT_CHANGED","number":165,"omitted":0,"random":"2dba0d13125847ee9cd67f940e05cf36","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-ced5-7035-809f-bb1dee1eb07f","topicNumber":17}', '\x2ccefdf24bf5c8f9c781c7735283f7cc06564bb9061d572fc3bc95a8f2d8a2d2', '\x5c745ba24677442dbb925052bb464eabb767d2eb5367d4a7832cfdf195808415'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 166, '01a2e210-ced5-7035-809f-bb1dee1eb07f', 18, 'IDEA_POSTED', '2027-01-04 18:58:02.176569+00', '01a2e210-b2e7-7038-8c55-1a00556e683a', '{"at":"2027-01-04T18:58:02.176569Z","body":{"agendaItemId":"01a2e210-cf09-7006-8ad8-9a16208e3698","breakoutId":"01a2e210-cf10-7090-a394-b2667cf44cea","ideaId":"01a2e210-cf39-7027-b7fc-2b91489287d2"},"by":"01a2e210-b2e7-7038-8c55-1a00556e683a","kind":"IDEA_POSTED","number":166,"omitted":0,"random":"b30ed62b2f9687243831d8c8bbd7b034","record":{"content":[],"idea":[{"breakout_id":"01a2e210-cf10-7090-a394-b2667cf44cea","delegation_id":"01a2e210-b2f5-708c-8c54-5195724e605c","id":"01a2e210-cf39-7027-b7fc-2b91489287d2","is_entered_by_staff":false,"posted_at":"2027-01-04T18:58:02.160953Z"}],"idea_wording":[{"author_id":"01a2e210-b2e7-7039-b18c-ce30a52fecf8","body":{"hash":"fe4bb9120ba50862774f874b557d3d9bafafea7be36ca219476342a776fcc90e","salt":"a86d8dc5c496d4849fdad4849116add3"},"id":"01a2e210-cf39-7028-ade3-1d11e6e94be1","idea_id":"01a2e210-cf39-7027-b7fc-2b91489287d2","kind":"CHALLENGE","locale":"EN","number":1,"written_at":"2027-01-04T18:58:02.160953Z"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-ced5-7035-809f-bb1dee1eb07f","topicNumber":18}', '\x5c745ba24677442dbb925052bb464eabb767d2eb5367d4a7832cfdf195808415', '\x3864622f5076af2afe75df5c8137a6cd9c8aaaa1949f6e95671b16152a29657f'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 167, '01a2e210-ced5-7035-809f-bb1dee1eb07f', 19, 'IDEA_TOPIC_CREATED', '2027-01-04 18:58:02.201994+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.201994Z","body":{"agendaItemId":"01a2e210-cf09-7006-8ad8-9a16208e3698","breakoutId":"01a2e210-cf10-7090-a394-b2667cf44cea","ideaIds":["01a2e210-cf39-7027-b7fc-2b91489287d2"],"locale":"EN","title":{"hash":"a5755ffef662275007c37bbbaaae9ac9e28cd8650952a528f2ac0fe89251a353","salt":"e6375d0134259e9e81ce535e15d6d993"},"topicId":"01a2e210-cf55-700f-a0de-ff7fbe191cb5"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"IDEA_TOPIC_CREATED","number":167,"omitted":0,"random":"87782ca7dfec3b101b708b423273c884","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-ced5-7035-809f-bb1dee1eb07f","topicNumber":19}', '\x3864622f5076af2afe75df5c8137a6cd9c8aaaa1949f6e95671b16152a29657f', '\xc2b7a4058147efb17368ec1228a13f585c57952b871bff57d4270a1f3aa03e07'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 168, '01a2e210-ced5-7035-809f-bb1dee1eb07f', 20, 'IDEA_POSTED', '2027-01-04 18:58:02.231077+00', '01a2e210-b2e7-703a-be62-3ede925195ab', '{"at":"2027-01-04T18:58:02.231077Z","body":{"agendaItemId":"01a2e210-cf09-7006-8ad8-9a16208e3698","breakoutId":"01a2e210-cf10-7090-a394-b2667cf44cea","ideaId":"01a2e210-cf75-7055-8b79-98571beb886f"},"by":"01a2e210-b2e7-703a-be62-3ede925195ab","kind":"IDEA_POSTED","number":168,"omitted":0,"random":"bebf3e87b140da21b10d7ab693500ee7","record":{"content":[],"idea":[{"breakout_id":"01a2e210-cf10-7090-a394-b2667cf44cea","delegation_id":"01a2e210-b2f5-708d-b57b-481c61e8dc2d","id":"01a2e210-cf75-7055-8b79-98571beb886f","is_entered_by_staff":false,"posted_at":"2027-01-04T18:58:02.215487Z"}],"idea_wording":[{"author_id":"01a2e210-b2e7-703b-9cc0-60ae29369082","body":{"hash":"2bf1fa335c10902b4224fa4d1fe348f8215293a34c4e93710ec84f9ffdfb3611","salt":"892949cbe6886719c2a6c8f2de1cde41"},"id":"01a2e210-cf75-7056-8690-c180592021c4","idea_id":"01a2e210-cf75-7055-8b79-98571beb886f","kind":"CHALLENGE","locale":"EN","number":1,"written_at":"2027-01-04T18:58:02.215487Z"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-ced5-7035-809f-bb1dee1eb07f","topicNumber":20}', '\xc2b7a4058147efb17368ec1228a13f585c57952b871bff57d4270a1f3aa03e07', '\xf8e00ff40ef3487d783bf15004349cf8985cfc657f88e12e811367706a074f75'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 169, '01a2e210-ced5-7035-809f-bb1dee1eb07f', 21, 'IDEA_TOPIC_CREATED', '2027-01-04 18:58:02.261792+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.261792Z","body":{"agendaItemId":"01a2e210-cf09-7006-8ad8-9a16208e3698","breakoutId":"01a2e210-cf10-7090-a394-b2667cf44cea","ideaIds":["01a2e210-cf75-7055-8b79-98571beb886f"],"locale":"EN","title":{"hash":"9cef5beb470aea962f24b08eb2004e244a449c1191c0bd2c204c23c9e3e6148a","salt":"191c9ef5126d14bbac6b2c954981be9c"},"topicId":"01a2e210-cf8d-70d9-94bc-aa89dc49920d"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"IDEA_TOPIC_CREATED","number":169,"omitted":0,"random":"e5c21cacd990c8dcec0d0d864ac62e71","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-ced5-7035-809f-bb1dee1eb07f","topicNumber":21}', '\xf8e00ff40ef3487d783bf15004349cf8985cfc657f88e12e811367706a074f75', '\xf067f1063081fd14d3b6d95e2674e5990cfdb31a6ac89400c55f7563c3649a52'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 170, '01a2e210-ced5-7035-809f-bb1dee1eb07f', 22, 'RANKING_OPENED', '2027-01-04 18:58:02.282463+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.282463Z","body":{"agendaItemId":"01a2e210-cf09-7006-8ad8-9a16208e3698","breakoutId":"01a2e210-cf10-7090-a394-b2667cf44cea","priorityCount":1,"rankingId":"01a2e210-cf9f-7056-84a7-4acd1b97ade5"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"RANKING_OPENED","number":170,"omitted":0,"random":"7d1bdf1d85b006e2082b75db711b8456","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-ced5-7035-809f-bb1dee1eb07f","topicNumber":22}', '\xf067f1063081fd14d3b6d95e2674e5990cfdb31a6ac89400c55f7563c3649a52', '\xe3dad57deaa6e19114587875d86778eb8f028ecb1671b8f86b60dbac9a996441'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 171, '01a2e210-ced5-7035-809f-bb1dee1eb07f', 23, 'RANKING_ANSWERED', '2027-01-04 18:58:02.305703+00', '01a2e210-b2e7-7038-8c55-1a00556e683a', '{"at":"2027-01-04T18:58:02.305703Z","body":{"agendaItemId":"01a2e210-cf09-7006-8ad8-9a16208e3698","breakoutId":"01a2e210-cf10-7090-a394-b2667cf44cea","delegationId":"01a2e210-b2f5-708c-8c54-5195724e605c","rankingId":"01a2e210-cf9f-7056-84a7-4acd1b97ade5","topicIds":["01a2e210-cf55-700f-a0de-ff7fbe191cb5"]},"by":"01a2e210-b2e7-7038-8c55-1a00556e683a","kind":"RANKING_ANSWERED","number":171,"omitted":0,"random":"a40874e3c5d99cf6169535386fabd6b0","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-ced5-7035-809f-bb1dee1eb07f","topicNumber":23}', '\xe3dad57deaa6e19114587875d86778eb8f028ecb1671b8f86b60dbac9a996441', '\x35d6c0d2c8bea05f902f1aa7f7cad6ded7eb0e7950aeae913aa8a6c73d755bfe'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 172, '01a2e210-ced5-7035-809f-bb1dee1eb07f', 24, 'RANKING_ANSWERED', '2027-01-04 18:58:02.38162+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.381620Z","body":{"agendaItemId":"01a2e210-cf09-7006-8ad8-9a16208e3698","breakoutId":"01a2e210-cf10-7090-a394-b2667cf44cea","delegationId":"01a2e210-b2f5-7095-9833-39c78bfb3349","rankingId":"01a2e210-cf9f-7056-84a7-4acd1b97ade5","topicIds":["01a2e210-cf55-700f-a0de-ff7fbe191cb5"]},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"RANKING_ANSWERED","number":172,"omitted":0,"random":"2a6870cd4bd667802e00e399eccb926e","record":{"content":[],"spoken_entry":[{"delegation_id":"01a2e210-b2f5-7095-9833-39c78bfb3349","entered_at":"2027-01-04T18:58:02.357312Z","entered_by_id":"01a2e210-b2e8-7089-bd71-035d374f3724","id":"01a2e210-cfef-70c0-9553-191a8ff93c38","kind":"PRIORITIES","round_table_id":"01a2e210-ced5-7035-809f-bb1dee1eb07f","state":"CURRENT","subject_id":"01a2e210-cf9f-7056-84a7-4acd1b97ade5"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-ced5-7035-809f-bb1dee1eb07f","topicNumber":24}', '\x35d6c0d2c8bea05f902f1aa7f7cad6ded7eb0e7950aeae913aa8a6c73d755bfe', '\xeb967dd882491dc7620c40237adb405c495597db3e4b4ef495a8f53b66d3c0e7'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 173, '01a2e210-ced5-7035-809f-bb1dee1eb07f', 25, 'RECOMMENDATION_PROPOSED', '2027-01-04 18:58:02.483183+00', '01a2e210-b2e7-7038-8c55-1a00556e683a', '{"at":"2027-01-04T18:58:02.483183Z","body":{"recommendationId":"01a2e210-d037-7058-a7e0-fd115dab37a9"},"by":"01a2e210-b2e7-7038-8c55-1a00556e683a","kind":"RECOMMENDATION_PROPOSED","number":173,"omitted":0,"random":"e164611e72cd58b4f9616dfc71aeca34","record":{"content":[{"after":"80257f0637f2e1adb9b145f76a44efa9285a5e07938affba94a7ef503731ecec","before":null,"id":"01a2e210-d037-7058-a7e0-fd115dab37a9","kind":"text"},{"after":"3fb2f8b0660f6faab61b8c0eb605a4b29ff0f227d424c39a6abd048d5cb9b22c","before":null,"id":"01a2e210-d051-70b0-8490-3ca3aba76dc5","kind":"paragraphs"}],"recommendation_text":[{"conformity":"ORIGINAL","filed_by_id":"01a2e210-b2e7-7039-b18c-ce30a52fecf8","locale":"EN","text_hash":"5e8eab4e21de94851c076586d8a6324731a988554158a4188657ebde7ce5d918","version_id":"01a2e210-d051-70b0-8490-3ca3aba76dc5"}],"recommendation_version":[{"created_at":"2027-01-04T18:58:02.401670Z","created_by_id":"01a2e210-b2e7-7039-b18c-ce30a52fecf8","hash":"5334314f6d151b14cddb48465d4c5532d7db4bda666c36166e0bd195ed4bf4ca","id":"01a2e210-d051-70b0-8490-3ca3aba76dc5","number":1,"original_locale":"EN","recommendation_id":"01a2e210-d037-7058-a7e0-fd115dab37a9","title":{"hash":"58474dfb33e81e0d7529c563a810eabedf553830d05efda1d28615c72562c096","salt":"0ff770ab952aadf7238f6c53a8b2be68"}}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-ced5-7035-809f-bb1dee1eb07f","topicNumber":25}', '\xeb967dd882491dc7620c40237adb405c495597db3e4b4ef495a8f53b66d3c0e7', '\xdea46b62e164dc706640bfc5e68ed3d682613ae778f3fb2bdd7b8c893ebd8d8e'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 181, '01a2e210-ced5-7035-809f-bb1dee1eb07f', 33, 'DECISION_DECLARED', '2027-01-04 18:58:02.850509+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.850509Z","body":{"ballotId":"01a2e210-d13b-708f-9c56-049e35bf8558"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"DECISION_DECLARED","number":181,"omitted":0,"random":"4b584b2c60bd05e1bebfd22b557230ba","record":{"content":[{"after":"45757de978c0f374251b454f674180a9e9c9849503cb06a9bb6776c9d2529f7b","before":"712f2d729c8f597d61af52f70b139c869c6b5acea1f25509a72f7a7251f885ee","id":"01a2e210-d13b-708f-9c56-049e35bf8558","kind":"result"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-ced5-7035-809f-bb1dee1eb07f","topicNumber":33}', '\x85ca793f47717a5711f2b6a533a3eb585029bcbb7ffe26c36d938b06f7ffa298', '\x81784ba30e9aefccce78907962d1623eebf236457919b36cb651f6bec28af5f1'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 174, '01a2e210-ced5-7035-809f-bb1dee1eb07f', 26, 'TRANSLATION_FILED', '2027-01-04 18:58:02.528557+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.528557Z","body":{"conformed":true,"locale":"FR","recommendationId":"01a2e210-d037-7058-a7e0-fd115dab37a9","version":1},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"TRANSLATION_FILED","number":174,"omitted":0,"random":"cdd6a551f0015165c53213de379438c3","record":{"content":[{"after":"8d15f4b04ab877d1aad1f0b75734186b0fa009c3b9b983e0036f9e874ab70173","before":"3fb2f8b0660f6faab61b8c0eb605a4b29ff0f227d424c39a6abd048d5cb9b22c","id":"01a2e210-d051-70b0-8490-3ca3aba76dc5","kind":"paragraphs"},{"after":"26a3a4284753abce3d37dd0d733598db6523cc806772a5518f6802597e77cd27","before":"80257f0637f2e1adb9b145f76a44efa9285a5e07938affba94a7ef503731ecec","id":"01a2e210-d037-7058-a7e0-fd115dab37a9","kind":"text"}],"recommendation_text":[{"conformity":"CONFORMED","filed_by_id":"01a2e210-b2e8-7089-bd71-035d374f3724","locale":"FR","text_hash":"782e300ecbb953c1729aadeaec34d2241c7fd0feda8937637d61f09a16abb58f","version_id":"01a2e210-d051-70b0-8490-3ca3aba76dc5"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-ced5-7035-809f-bb1dee1eb07f","topicNumber":26}', '\xdea46b62e164dc706640bfc5e68ed3d682613ae778f3fb2bdd7b8c893ebd8d8e', '\xf5f403a67eea0b6861c120be673060e874ba9737767acd86784c71eaac43f31e'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 175, '01a2e210-ced5-7035-809f-bb1dee1eb07f', 27, 'RECOMMENDATION_REVISED', '2027-01-04 18:58:02.625406+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.625406Z","body":{"recommendationId":"01a2e210-d037-7058-a7e0-fd115dab37a9","version":2},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"RECOMMENDATION_REVISED","number":175,"omitted":0,"random":"9e747193b894b4c54091112fa90ac958","record":{"content":[{"after":"b7749415714187fec7c58816faef8c9bd689d4900608bd771e36928dbaa6c45e","before":null,"id":"01a2e210-d0e5-7042-856e-03d1a0b65922","kind":"paragraphs"},{"after":"b544c4ed97621605477e956f25ff24eb4cc20303b088365a56f2c4970f59223b","before":"26a3a4284753abce3d37dd0d733598db6523cc806772a5518f6802597e77cd27","id":"01a2e210-d037-7058-a7e0-fd115dab37a9","kind":"text"}],"recommendation_text":[{"conformity":"ORIGINAL","filed_by_id":"01a2e210-b2e8-7089-bd71-035d374f3724","locale":"EN","text_hash":"5e8eab4e21de94851c076586d8a6324731a988554158a4188657ebde7ce5d918","version_id":"01a2e210-d0e5-7042-856e-03d1a0b65922"},{"conformity":"DRAFT","filed_by_id":"01a2e210-b2e8-7089-bd71-035d374f3724","locale":"FR","text_hash":"782e300ecbb953c1729aadeaec34d2241c7fd0feda8937637d61f09a16abb58f","version_id":"01a2e210-d0e5-7042-856e-03d1a0b65922"}],"recommendation_version":[{"created_at":"2027-01-04T18:58:02.561423Z","created_by_id":"01a2e210-b2e8-7089-bd71-035d374f3724","hash":"5334314f6d151b14cddb48465d4c5532d7db4bda666c36166e0bd195ed4bf4ca","id":"01a2e210-d0e5-7042-856e-03d1a0b65922","number":2,"original_locale":"EN","recommendation_id":"01a2e210-d037-7058-a7e0-fd115dab37a9","title":{"hash":"f9a8009440a9dcffd41e46608f3930a1305b0cfa043aefd4a8f04f535852f00c","salt":"e1f7d8188ace0aa83158e291d936ee99"}}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-ced5-7035-809f-bb1dee1eb07f","topicNumber":27}', '\xf5f403a67eea0b6861c120be673060e874ba9737767acd86784c71eaac43f31e', '\x64279d758203f7e6989b5ef446b5e194a9a0509ef4722ce8b1d75d145ad7eb4e'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 176, '01a2e210-ced5-7035-809f-bb1dee1eb07f', 28, 'TRANSLATION_FILED', '2027-01-04 18:58:02.625486+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.625486Z","body":{"conformed":false,"locale":"FR","recommendationId":"01a2e210-d037-7058-a7e0-fd115dab37a9","version":2},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"TRANSLATION_FILED","number":176,"omitted":0,"random":"996beebf4fbe7d09dde367a574d44bbc","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-ced5-7035-809f-bb1dee1eb07f","topicNumber":28}', '\x64279d758203f7e6989b5ef446b5e194a9a0509ef4722ce8b1d75d145ad7eb4e', '\xb05536280c058835cba2a0fa7cadc7acdc95c6e893a55cd3c756d7b975abe330'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 177, '01a2e210-ced5-7035-809f-bb1dee1eb07f', 29, 'TRANSLATION_FILED', '2027-01-04 18:58:02.657481+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.657481Z","body":{"conformed":true,"locale":"FR","recommendationId":"01a2e210-d037-7058-a7e0-fd115dab37a9","version":2},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"TRANSLATION_FILED","number":177,"omitted":0,"random":"f1cf50de64ae66a0c9db1337aa397cfd","record":{"content":[],"recommendation_text":[{"conformity":"CONFORMED","filed_by_id":"01a2e210-b2e8-7089-bd71-035d374f3724","locale":"FR","text_hash":"782e300ecbb953c1729aadeaec34d2241c7fd0feda8937637d61f09a16abb58f","version_id":"01a2e210-d0e5-7042-856e-03d1a0b65922"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-ced5-7035-809f-bb1dee1eb07f","topicNumber":29}', '\xb05536280c058835cba2a0fa7cadc7acdc95c6e893a55cd3c756d7b975abe330', '\xc13c5528af7de394aa60928fd1765f3f5d05e899bb640a881a2001e7d86f814b'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 178, '01a2e210-ced5-7035-809f-bb1dee1eb07f', 30, 'BALLOT_OPENED', '2027-01-04 18:58:02.720899+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.720899Z","body":{"ballotId":"01a2e210-d13b-708f-9c56-049e35bf8558","turnout":{"eligible":10,"present":10,"voted":0}},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"BALLOT_OPENED","number":178,"omitted":0,"random":"76304043a7fafcc400a1f21442e198ee","record":{"ballot":[{"amendment_id":null,"id":"01a2e210-d13b-708f-9c56-049e35bf8558","majority":"CONSENSUS","majority_name":null,"members":10,"mode":"CONSENSUS","opened_at":"2027-01-04T18:58:02.705984Z","opened_by_id":"01a2e210-b2e8-7089-bd71-035d374f3724","present_at_open":10,"previous_round_id":null,"question":"Shall RIVERS/1/DAN/R.1, “Shared reservoirs”, be adopted?","quorum_base":10,"recommendation_id":"01a2e210-d037-7058-a7e0-fd115dab37a9","round":1,"round_table_id":"01a2e210-ced5-7035-809f-bb1dee1eb07f","rule_set_id":"01a2e210-b2cd-7059-8154-92c120c3e925","subject_hash":"16a97b7fe8b4d66ec0c3adfdaa2a354897ca2046259ab1e89eaf4ee5ad4dedd6","supersedes_id":null,"version_hash":"5334314f6d151b14cddb48465d4c5532d7db4bda666c36166e0bd195ed4bf4ca","version_number":2}],"content":[{"after":"e1af273eaa057df2046b8e3740920b3df2b185721d4a269cc771326a41e668ba","before":null,"id":"01a2e210-d13b-708f-9c56-049e35bf8558","kind":"question"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-ced5-7035-809f-bb1dee1eb07f","topicNumber":30}', '\xc13c5528af7de394aa60928fd1765f3f5d05e899bb640a881a2001e7d86f814b', '\x73648c7ede08ffe5ad56fea4ea9e3cf5d0af5b2baca31d3504e10fe0a91c32b3'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 179, '01a2e210-ced5-7035-809f-bb1dee1eb07f', 31, 'BALLOT_CLOSED', '2027-01-04 18:58:02.7722+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.772200Z","body":{"ballotId":"01a2e210-d13b-708f-9c56-049e35bf8558","outcome":"ADOPTED","tally":{"abstain":0,"against":0,"for":0},"turnout":{"eligible":10,"present":10,"voted":0}},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"BALLOT_CLOSED","number":179,"omitted":0,"random":"fbeaab892e5303c2911c156475bcca67","record":{"content":[{"after":"d0f1b8cf45d2032b708b381a694656a786c6931cc63ee0b165db2389c4ba4063","before":null,"id":"01a2e210-d13b-708f-9c56-049e35bf8558","kind":"roll"},{"after":"712f2d729c8f597d61af52f70b139c869c6b5acea1f25509a72f7a7251f885ee","before":null,"id":"01a2e210-d13b-708f-9c56-049e35bf8558","kind":"result"}],"decision":[{"abstentions":0,"ballot_id":"01a2e210-d13b-708f-9c56-049e35bf8558","citation":"Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.","counting_version":2,"decided_at":"2027-01-04T18:58:02.767940Z","eligible":10,"explanation":"Adopted by consensus: Nobody objected. 10 of 10 delegations were present; the quorum is 6.","majority":"CONSENSUS","margin":0,"members":10,"objections":0,"outcome":"ADOPTED","papers":null,"present_at_close":10,"present_at_open":10,"proof_hash":"7ea8c6fefca7b71195abcaf6fd4a4dd56a546ac663bee8a3f799ce5aec81bf85","quorum":6,"quorum_base":10,"roll_hash":"9f987430ce44c3d226378b99fa22f6c8a96c5d8e3dc35ccd3ea12158f430a5c1","threshold":0,"votes_against":0,"votes_for":0}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-ced5-7035-809f-bb1dee1eb07f","topicNumber":31}', '\x73648c7ede08ffe5ad56fea4ea9e3cf5d0af5b2baca31d3504e10fe0a91c32b3', '\x9029a5a8f4c0c6440301240f7b06e9a32567d24a6be2fbfed1c8c37a7f6d0336'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 182, '01a2e210-b2a2-7005-91df-11b183365b36', 30, 'SPLIT_CHANGED', '2027-01-04 18:58:02.955694+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.955694Z","body":{"conferenceId":"01a2e210-b2a2-7005-91df-11b183365b36","isSplit":false,"plenaryItemId":"01a2e210-ce96-70c7-90ba-28e3baf9d4c0"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"SPLIT_CHANGED","number":182,"omitted":0,"random":"d16003a7d0cfec910dff4885904a3490","record":{"content":[{"after":"8b6172fbfc247c72d60bedda9a28322791b5ae8b686c0f0fc268a7c50b6ad174","before":null,"id":"01a2e210-d21e-7086-9976-6cec6e51303f","kind":"text"},{"after":"2fbfc45575581c3ae391c7632aea54785aebcd598dfb4fd31fd74843aea97f38","before":null,"id":"01a2e210-d22c-70df-8768-09f01324205d","kind":"paragraphs"}],"recommendation_text":[{"conformity":"ORIGINAL","filed_by_id":"01a2e210-b2e8-7089-bd71-035d374f3724","locale":"EN","text_hash":"5e8eab4e21de94851c076586d8a6324731a988554158a4188657ebde7ce5d918","version_id":"01a2e210-d22c-70df-8768-09f01324205d"},{"conformity":"CONFORMED","filed_by_id":"01a2e210-b2e8-7089-bd71-035d374f3724","locale":"FR","text_hash":"782e300ecbb953c1729aadeaec34d2241c7fd0feda8937637d61f09a16abb58f","version_id":"01a2e210-d22c-70df-8768-09f01324205d"}],"recommendation_version":[{"created_at":"2027-01-04T18:58:02.869670Z","created_by_id":"01a2e210-b2e8-7089-bd71-035d374f3724","hash":"5334314f6d151b14cddb48465d4c5532d7db4bda666c36166e0bd195ed4bf4ca","id":"01a2e210-d22c-70df-8768-09f01324205d","number":1,"original_locale":"EN","recommendation_id":"01a2e210-d21e-7086-9976-6cec6e51303f","title":{"hash":"55ef5101a243475e2abff4f64ccac8ed339f814c256f56ed6ee4212ef9906a89","salt":"edf1f1338e4f3d6f2a17c410154811d7"}}],"reported_topic":[{"count":2,"id":"01a2e210-d219-701e-9b1e-c1ca16fa1e67","rank":1,"report_id":"01a2e210-d211-70bc-8a6a-e18e99fcf311","title":{"hash":"94b6d6a2616dc4bf3cda03abdde381d65475b56b46a6e9e49707bf9cdb823a01","salt":"2da0f0b10409f400b1ca4d7f8e98d8a9"},"topic_id":"01a2e210-cf55-700f-a0de-ff7fbe191cb5"},{"count":0,"id":"01a2e210-d219-701f-9703-3436065f7259","rank":2,"report_id":"01a2e210-d211-70bc-8a6a-e18e99fcf311","title":{"hash":"19097184a81b3bb485fa5519b886bfba8cf30d153ea0a7cdf9ac8aa292b6402f","salt":"1bff06e711663acf578287db6077ccf5"},"topic_id":"01a2e210-cf8d-70d9-94bc-aa89dc49920d"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b2a2-7005-91df-11b183365b36","topicNumber":30}', '\x81784ba30e9aefccce78907962d1623eebf236457919b36cb651f6bec28af5f1', '\x88e686b70fe19d013857f1bd838b5d9c07fe9b398ced82fd2ee591e058ed5877'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 183, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 122, 'PRIORITY_TABLE_CHANGED', '2027-01-04 18:58:02.955826+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.955826Z","body":{"change":"REPORT","reportId":"01a2e210-d211-70bc-8a6a-e18e99fcf311"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"PRIORITY_TABLE_CHANGED","number":183,"omitted":0,"random":"b026a0a80b9dc9631ef4990973f3a16d","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":122}', '\x88e686b70fe19d013857f1bd838b5d9c07fe9b398ced82fd2ee591e058ed5877', '\xf552e57dbd6e37a218d1bd899b9c056df4ef9effc39e706fd15fbbf9910dd617'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 184, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 123, 'RECOMMENDATION_RECEIVED', '2027-01-04 18:58:02.955832+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.955832Z","body":{"recommendationId":"01a2e210-d21e-7086-9976-6cec6e51303f"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"RECOMMENDATION_RECEIVED","number":184,"omitted":0,"random":"c781790d24f957ba9db4e2b7313fed9a","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":123}', '\xf552e57dbd6e37a218d1bd899b9c056df4ef9effc39e706fd15fbbf9910dd617', '\xbe1fe58df8264f8f901058e37be5e32d460836b5d77d652eb0d96ad8c485db23'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 185, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 124, 'ROUND_TABLE_RESUMED', '2027-01-04 18:58:02.955836+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.955836Z","body":{},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"ROUND_TABLE_RESUMED","number":185,"omitted":0,"random":"18027512c02fc53f203e769db5847faa","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":124}', '\xbe1fe58df8264f8f901058e37be5e32d460836b5d77d652eb0d96ad8c485db23', '\x1de52c1b833ae3d19ee67aebfd3aa77098c601bfb8881a17d06b90d8b9d33055'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 186, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 125, 'PRIORITY_TABLE_SHOWN', '2027-01-04 18:58:02.95584+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.955840Z","body":{"agendaItemId":"01a2e210-ce96-70c7-90ba-28e3baf9d4c0","isShown":true},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"PRIORITY_TABLE_SHOWN","number":186,"omitted":0,"random":"403551ed3a27e66e17921a663b7fb3ad","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":125}', '\x1de52c1b833ae3d19ee67aebfd3aa77098c601bfb8881a17d06b90d8b9d33055', '\x04d167accfb16b486ed4846d883251332c835473c4a27cd91910a70e9b0317cc'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 187, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 126, 'SPLIT_CHANGED', '2027-01-04 18:58:02.955843+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.955843Z","body":{"conferenceId":"01a2e210-b2a2-7005-91df-11b183365b36","isSplit":false,"plenaryItemId":"01a2e210-ce96-70c7-90ba-28e3baf9d4c0"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"SPLIT_CHANGED","number":187,"omitted":0,"random":"7e60a5653d1476eb242913a616d90a8d","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":126}', '\x04d167accfb16b486ed4846d883251332c835473c4a27cd91910a70e9b0317cc', '\xd7ceb61dbae475c8945b941fde1a46b95cf127a193420c6541fc6a9f136034b0'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 188, '01a2e210-ced5-7035-809f-bb1dee1eb07f', 34, 'RANKING_CLOSED', '2027-01-04 18:58:02.955847+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.955847Z","body":{"agendaItemId":"01a2e210-cf09-7006-8ad8-9a16208e3698","breakoutId":"01a2e210-cf10-7090-a394-b2667cf44cea","rankingId":"01a2e210-cf9f-7056-84a7-4acd1b97ade5","result":[{"count":2,"rank":1,"topicId":"01a2e210-cf55-700f-a0de-ff7fbe191cb5"},{"count":0,"rank":2,"topicId":"01a2e210-cf8d-70d9-94bc-aa89dc49920d"}]},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"RANKING_CLOSED","number":188,"omitted":0,"random":"36c3950c6c6be3d78993d2cdbea6af33","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-ced5-7035-809f-bb1dee1eb07f","topicNumber":34}', '\xd7ceb61dbae475c8945b941fde1a46b95cf127a193420c6541fc6a9f136034b0', '\x413f811606be474aaac04e7ab6159c6c7558fafcb754e32e8ef370389d58c9a6'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 189, '01a2e210-ced5-7035-809f-bb1dee1eb07f', 35, 'BREAKOUT_CLOSED', '2027-01-04 18:58:02.955851+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.955851Z","body":{"agendaItemId":"01a2e210-cf09-7006-8ad8-9a16208e3698","breakoutId":"01a2e210-cf10-7090-a394-b2667cf44cea"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"BREAKOUT_CLOSED","number":189,"omitted":0,"random":"d83d62fabaccceb5cd45807c720c06eb","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-ced5-7035-809f-bb1dee1eb07f","topicNumber":35}', '\x413f811606be474aaac04e7ab6159c6c7558fafcb754e32e8ef370389d58c9a6', '\xf1374391b10dbbc61f599cabe21c628bfb23ad51fe7be0cc5da60624f90215dd'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 190, '01a2e210-ced5-7035-809f-bb1dee1eb07f', 36, 'PRIORITIES_REPORTED', '2027-01-04 18:58:02.955854+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.955854Z","body":{"agendaItemId":"01a2e210-cf09-7006-8ad8-9a16208e3698","answerCount":2,"breakoutId":"01a2e210-cf10-7090-a394-b2667cf44cea","rankingId":"01a2e210-cf9f-7056-84a7-4acd1b97ade5","reportId":"01a2e210-d211-70bc-8a6a-e18e99fcf311"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"PRIORITIES_REPORTED","number":190,"omitted":0,"random":"47b05cefa5a5df118b88e4eed9c3c2f2","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-ced5-7035-809f-bb1dee1eb07f","topicNumber":36}', '\xf1374391b10dbbc61f599cabe21c628bfb23ad51fe7be0cc5da60624f90215dd', '\x958eecd79290df981825b8478b1e3e05954069acc26535cf008dcebfce5d202e'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 191, '01a2e210-ced5-7035-809f-bb1dee1eb07f', 37, 'RECOMMENDATION_FORWARDED', '2027-01-04 18:58:02.955857+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.955857Z","body":{"recommendationId":"01a2e210-d037-7058-a7e0-fd115dab37a9"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"RECOMMENDATION_FORWARDED","number":191,"omitted":0,"random":"e1639f21c35d9a2e9d89bdb4bb75cd8a","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-ced5-7035-809f-bb1dee1eb07f","topicNumber":37}', '\x958eecd79290df981825b8478b1e3e05954069acc26535cf008dcebfce5d202e', '\x74a25ac40995e04038e3202a1a7721f22d65a03a4ae6d746f262018cf38db64a'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 192, '01a2e210-ced5-7035-809f-bb1dee1eb07f', 38, 'AGENDA_ITEM_CLOSED', '2027-01-04 18:58:02.95586+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.955860Z","body":{"agendaItemId":"01a2e210-cf09-7006-8ad8-9a16208e3698"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"AGENDA_ITEM_CLOSED","number":192,"omitted":0,"random":"bf78b85a10f52242049156f19944cb58","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-ced5-7035-809f-bb1dee1eb07f","topicNumber":38}', '\x74a25ac40995e04038e3202a1a7721f22d65a03a4ae6d746f262018cf38db64a', '\x3de65c307c723446dc88db2b06d0ab535fa401403a6a2fbdc43f4bb9648145b5'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 193, '01a2e210-ced5-7035-809f-bb1dee1eb07f', 39, 'DELEGATE_CHECKED_OUT', '2027-01-04 18:58:02.955863+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.955863Z","body":{"isPresent":false,"present":9,"quorum":{"base":10,"basis":"MEMBERS","present":9,"required":6},"seatId":"01a2e210-cee5-70e3-8279-c3a1d5852f59"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"DELEGATE_CHECKED_OUT","number":193,"omitted":0,"random":"9756f8fc70a7d68e39b45fe94a8447a6","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-ced5-7035-809f-bb1dee1eb07f","topicNumber":39}', '\x3de65c307c723446dc88db2b06d0ab535fa401403a6a2fbdc43f4bb9648145b5', '\xa7419e59627f7630af32a079e3a7898a31d3223e34bcd33ec5c1c384706e557d'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 194, '01a2e210-ced5-7035-809f-bb1dee1eb07f', 40, 'DELEGATE_CHECKED_OUT', '2027-01-04 18:58:02.955866+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.955866Z","body":{"isPresent":false,"present":8,"quorum":{"base":10,"basis":"MEMBERS","present":8,"required":6},"seatId":"01a2e210-cee5-70e4-816c-3f6d6ec1feb8"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"DELEGATE_CHECKED_OUT","number":194,"omitted":0,"random":"b38ee288e34473ed930bb610f685debc","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-ced5-7035-809f-bb1dee1eb07f","topicNumber":40}', '\xa7419e59627f7630af32a079e3a7898a31d3223e34bcd33ec5c1c384706e557d', '\x3672c764ddbe1aa3278fe698cd39646349dcf6fc43597a9645922e16af443692'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 195, '01a2e210-ced5-7035-809f-bb1dee1eb07f', 41, 'DELEGATE_CHECKED_OUT', '2027-01-04 18:58:02.955869+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.955869Z","body":{"isPresent":false,"present":7,"quorum":{"base":10,"basis":"MEMBERS","present":7,"required":6},"seatId":"01a2e210-cee5-70e5-b4ad-5f178392aa81"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"DELEGATE_CHECKED_OUT","number":195,"omitted":0,"random":"c0b4fa2063522efd1b885df77883ecb3","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-ced5-7035-809f-bb1dee1eb07f","topicNumber":41}', '\x3672c764ddbe1aa3278fe698cd39646349dcf6fc43597a9645922e16af443692', '\x2c770efc81a97107379d85a13e9e61b7cdcc43e16293b7f7405e5f4486f659f7'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 196, '01a2e210-ced5-7035-809f-bb1dee1eb07f', 42, 'DELEGATE_CHECKED_OUT', '2027-01-04 18:58:02.955871+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.955871Z","body":{"isPresent":false,"present":6,"quorum":{"base":10,"basis":"MEMBERS","present":6,"required":6},"seatId":"01a2e210-cee5-70e6-8aaa-8275a861edbf"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"DELEGATE_CHECKED_OUT","number":196,"omitted":0,"random":"215909f693575d9d834d083519360e75","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-ced5-7035-809f-bb1dee1eb07f","topicNumber":42}', '\x2c770efc81a97107379d85a13e9e61b7cdcc43e16293b7f7405e5f4486f659f7', '\xd6bbdc2d0d9bc6fdc3b3b9256e1124e064d94f465bcbc3ac91f87e94785708bb'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 197, '01a2e210-ced5-7035-809f-bb1dee1eb07f', 43, 'DELEGATE_CHECKED_OUT', '2027-01-04 18:58:02.955874+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.955874Z","body":{"isPresent":false,"present":5,"quorum":{"base":10,"basis":"MEMBERS","present":5,"required":6},"seatId":"01a2e210-cee5-70e7-92e5-794672041612"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"DELEGATE_CHECKED_OUT","number":197,"omitted":0,"random":"67d4a87b7a59939746512c74e55496b2","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-ced5-7035-809f-bb1dee1eb07f","topicNumber":43}', '\xd6bbdc2d0d9bc6fdc3b3b9256e1124e064d94f465bcbc3ac91f87e94785708bb', '\x382f96ca252b3fbab1a8b67807d4405e07cad26ec2bdd413bcb8646ff597dfd0');
INSERT INTO public.trail_entry VALUES
	('01a2e210-b2a2-7005-91df-11b183365b36', 198, '01a2e210-ced5-7035-809f-bb1dee1eb07f', 44, 'QUORUM_LOST', '2027-01-04 18:58:02.95592+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.955920Z","body":{"quorum":{"base":10,"basis":"MEMBERS","present":5,"required":6}},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"QUORUM_LOST","number":198,"omitted":0,"random":"d269e78fbc00af689127b18c210796e3","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-ced5-7035-809f-bb1dee1eb07f","topicNumber":44}', '\x382f96ca252b3fbab1a8b67807d4405e07cad26ec2bdd413bcb8646ff597dfd0', '\x7e6efb5a9fad78a82410d66c1377a72fdde2c711c57db6282502a6a3db71cff4'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 199, '01a2e210-ced5-7035-809f-bb1dee1eb07f', 45, 'DELEGATE_CHECKED_OUT', '2027-01-04 18:58:02.955923+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.955923Z","body":{"isPresent":false,"present":4,"quorum":{"base":10,"basis":"MEMBERS","present":4,"required":6},"seatId":"01a2e210-cee5-70e8-b2a7-2a6cae688ecf"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"DELEGATE_CHECKED_OUT","number":199,"omitted":0,"random":"a0925fa0451e760c40b5a5e60b7e8875","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-ced5-7035-809f-bb1dee1eb07f","topicNumber":45}', '\x7e6efb5a9fad78a82410d66c1377a72fdde2c711c57db6282502a6a3db71cff4', '\x2b0d058eba4f6d686ae2175af8f6a87483660e2b13b91c93caabd92ebdb53702'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 200, '01a2e210-ced5-7035-809f-bb1dee1eb07f', 46, 'DELEGATE_CHECKED_OUT', '2027-01-04 18:58:02.955926+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.955926Z","body":{"isPresent":false,"present":3,"quorum":{"base":10,"basis":"MEMBERS","present":3,"required":6},"seatId":"01a2e210-cee5-70e9-bc82-522b84697979"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"DELEGATE_CHECKED_OUT","number":200,"omitted":0,"random":"5a709d195c4dab73c4f6e1f889d03f88","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-ced5-7035-809f-bb1dee1eb07f","topicNumber":46}', '\x2b0d058eba4f6d686ae2175af8f6a87483660e2b13b91c93caabd92ebdb53702', '\x99093b82c7b49130976e65f39bc08f38b1cb7ef923b5f06b37c66b44d5eda749'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 201, '01a2e210-ced5-7035-809f-bb1dee1eb07f', 47, 'DELEGATE_CHECKED_OUT', '2027-01-04 18:58:02.955929+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.955929Z","body":{"isPresent":false,"present":2,"quorum":{"base":10,"basis":"MEMBERS","present":2,"required":6},"seatId":"01a2e210-cee5-70ea-8707-a7caa71ae8e7"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"DELEGATE_CHECKED_OUT","number":201,"omitted":0,"random":"25ff77cf78302b7491e2b6163398f625","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-ced5-7035-809f-bb1dee1eb07f","topicNumber":47}', '\x99093b82c7b49130976e65f39bc08f38b1cb7ef923b5f06b37c66b44d5eda749', '\xe414711a72a189647bc8f6a301555be2efa7195a0c3e26706a43ccb1eb5e7388'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 202, '01a2e210-ced5-7035-809f-bb1dee1eb07f', 48, 'DELEGATE_CHECKED_OUT', '2027-01-04 18:58:02.955932+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.955932Z","body":{"isPresent":false,"present":1,"quorum":{"base":10,"basis":"MEMBERS","present":1,"required":6},"seatId":"01a2e210-cee5-70eb-8384-90fce5d42db6"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"DELEGATE_CHECKED_OUT","number":202,"omitted":0,"random":"7e29e41db23cb3716f4a3c0c3e60b030","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-ced5-7035-809f-bb1dee1eb07f","topicNumber":48}', '\xe414711a72a189647bc8f6a301555be2efa7195a0c3e26706a43ccb1eb5e7388', '\x2bfba58867ab4daaeb3fedea67141077c772d02e873f26aac9b04d889f626100'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 203, '01a2e210-ced5-7035-809f-bb1dee1eb07f', 49, 'DELEGATE_CHECKED_OUT', '2027-01-04 18:58:02.955934+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.955934Z","body":{"isPresent":false,"present":0,"quorum":{"base":10,"basis":"MEMBERS","present":0,"required":6},"seatId":"01a2e210-cee5-70ec-be34-401597b0db3d"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"DELEGATE_CHECKED_OUT","number":203,"omitted":0,"random":"5331480d92120c1a55386af86afd41b2","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-ced5-7035-809f-bb1dee1eb07f","topicNumber":49}', '\x2bfba58867ab4daaeb3fedea67141077c772d02e873f26aac9b04d889f626100', '\x99dbfb88d57346d00f8833bbf733048b73780efcaeff9b0a01e554965622d11d'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 204, '01a2e210-ced5-7035-809f-bb1dee1eb07f', 50, 'ROUND_TABLE_SUSPENDED', '2027-01-04 18:58:02.955937+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:02.955937Z","body":{},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"ROUND_TABLE_SUSPENDED","number":204,"omitted":0,"random":"fdbdf0603ded1545886a9ec71d98d58c","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-ced5-7035-809f-bb1dee1eb07f","topicNumber":50}', '\x99dbfb88d57346d00f8833bbf733048b73780efcaeff9b0a01e554965622d11d', '\x2812115ca5c8d16671f345eb4c06705b9b874ae851f1f08edbbb42b5ea2350c2'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 206, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 127, 'AGENDA_ITEM_TAKEN_UP', '2027-01-04 18:58:02.970076+00', '01a2e210-b2e8-708a-a419-df1e95a13057', '{"at":"2027-01-04T18:58:02.970076Z","body":{"agendaItemId":"01a2e210-b31f-7067-a993-56a315d66723","previousId":"01a2e210-ce96-70c7-90ba-28e3baf9d4c0"},"by":"01a2e210-b2e8-708a-a419-df1e95a13057","kind":"AGENDA_ITEM_TAKEN_UP","number":206,"omitted":0,"random":"3785421bb5ecd45fe0d3fe1b9e52ea15","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":127}', '\x403bacb3d8b08c5c8def5d8cf6a6b1d58f30d1131d959fd0596996018d4f80f9', '\xcbf25b44c298ec810c617d6376722abae54defc9d5d36e4fece115e073817659'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 207, '01a2e210-b2a2-7005-91df-11b183365b36', 31, 'DELEGATIONS_ADDED', '2027-01-04 18:58:03.261783+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:03.261783Z","body":{"conferenceId":"01a2e210-b2a2-7005-91df-11b183365b36","delegationIds":["01a2e210-d35b-709e-bb2d-a3b345940ac7"]},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"DELEGATIONS_ADDED","number":207,"omitted":0,"random":"fdf061e714f86a78e1351ac44c83efa1","record":{"content":[{"after":"4c2316ceb5e7d099d8dd3f659169a2611c456aac129f807c3032738d8f27799f","before":null,"id":"01a2e210-d35b-709e-bb2d-a3b345940ac7","kind":"delegation"},{"after":"078d4c28113546ae24497dbb641ba16da9a52ba5add0b49e904b1b8e02d781b2","before":null,"id":"01a2e210-d35b-709e-bb2d-a3b345940ac7","kind":"membership"},{"after":"3e998f69253f76dd71f9b881754011a8a7b31ab8fc5cced89ae8b8756fe483c2","before":"00abd0284f4cdbac7000a077ff0aa4e7afe0bc27de47026eef3708976d2cdcd5","id":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","kind":"seats"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b2a2-7005-91df-11b183365b36","topicNumber":31}', '\xcbf25b44c298ec810c617d6376722abae54defc9d5d36e4fece115e073817659', '\xfcf3e0836e6cefbd5fc6638f04be87bad60bcf8ab4e95b153e15d93b6662e9ac'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 208, '01a2e210-b2a2-7005-91df-11b183365b36', 32, 'DELEGATE_ADDED', '2027-01-04 18:58:03.2618+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:03.261800Z","body":{"delegateId":"01a2e210-d379-7054-9b41-d71c88c11b19","delegationId":"01a2e210-d35b-709e-bb2d-a3b345940ac7"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"DELEGATE_ADDED","number":208,"omitted":0,"random":"be42148f06e464151562b57c817a9f6c","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b2a2-7005-91df-11b183365b36","topicNumber":32}', '\xfcf3e0836e6cefbd5fc6638f04be87bad60bcf8ab4e95b153e15d93b6662e9ac', '\x560a2a0c4d2734e4015360f1223804c3439b4e96e6ae185270be37c5198d9556'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 209, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 128, 'SEATS_CHANGED', '2027-01-04 18:58:03.261805+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:03.261805Z","body":{"quorum":{"base":12,"basis":"MEMBERS","present":10,"required":7},"seatedIds":["01a2e210-d35b-709e-bb2d-a3b345940ac7"],"unseatedIds":[]},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"SEATS_CHANGED","number":209,"omitted":0,"random":"c3b55668df3711026812e28bd48d6e37","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":128}', '\x560a2a0c4d2734e4015360f1223804c3439b4e96e6ae185270be37c5198d9556', '\xe0a1c3e934a54558935e1eb5f36f39918caac6b8424d0a205a8d3aa7064b10e6'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 210, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 129, 'DELEGATIONS_ADDED', '2027-01-04 18:58:03.261809+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:03.261809Z","body":{"conferenceId":"01a2e210-b2a2-7005-91df-11b183365b36","delegationIds":["01a2e210-d35b-709e-bb2d-a3b345940ac7"]},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"DELEGATIONS_ADDED","number":210,"omitted":0,"random":"69664b92a5c66c04fb33a26b47907783","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":129}', '\xe0a1c3e934a54558935e1eb5f36f39918caac6b8424d0a205a8d3aa7064b10e6', '\x7cd4c536eede7490a75b9a691a0061974c80037f2bb1b15758ab89aba91c746c'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 211, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 130, 'DELEGATE_ADDED', '2027-01-04 18:58:03.261812+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:03.261812Z","body":{"delegateId":"01a2e210-d379-7054-9b41-d71c88c11b19","delegationId":"01a2e210-d35b-709e-bb2d-a3b345940ac7"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"DELEGATE_ADDED","number":211,"omitted":0,"random":"9a0c56e469cabf227cd060498f18afff","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":130}', '\x7cd4c536eede7490a75b9a691a0061974c80037f2bb1b15758ab89aba91c746c', '\x1d61caba8b40b9d14acc14c111797a2c12163fba7a48ac4a08a3b92240955f24'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 212, '01a2e210-ced5-7035-809f-bb1dee1eb07f', 52, 'DELEGATIONS_ADDED', '2027-01-04 18:58:03.261836+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:03.261836Z","body":{"conferenceId":"01a2e210-b2a2-7005-91df-11b183365b36","delegationIds":["01a2e210-d35b-709e-bb2d-a3b345940ac7"]},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"DELEGATIONS_ADDED","number":212,"omitted":0,"random":"29e72b052995918f2e7a49395dcdbd27","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-ced5-7035-809f-bb1dee1eb07f","topicNumber":52}', '\x1d61caba8b40b9d14acc14c111797a2c12163fba7a48ac4a08a3b92240955f24', '\x03dd9d0d8a4fb5665daec1d7a6c2398d09fc003ccd4b60823d9ed2d98963d89e'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 213, '01a2e210-b2a2-7005-91df-11b183365b36', 33, 'CONFERENCE_CHANGED', '2027-01-04 18:58:03.298365+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:03.298365Z","body":{"conferenceId":"01a2e210-b2a2-7005-91df-11b183365b36"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"CONFERENCE_CHANGED","number":213,"omitted":0,"random":"e29b1c983a08bd520e2790604c1a66a6","record":{"content":[{"after":"da736469ec98c5c68c71ffeebebd847e42626a77e1b46fc9b423405634c02aea","before":"cbef59f1dc9e9705be79ddc74913d3e4f74cfa26a74998743235684d54079cee","id":"01a2e210-b2a2-7005-91df-11b183365b36","kind":"conference"}],"former_venue":[{"city":{"hash":"81826eacfdf1cd586b37e6ddfe5b5a7db6074515e6bed3994b47445436b47082","salt":"a6fd3691bac09090e3730c4297825b8c"},"conference_id":"01a2e210-b2a2-7005-91df-11b183365b36","ends_on":"2026-05-12","id":"01a2e210-d39a-70e4-ad3c-b365dd8b0a50","replaced_at":"2027-01-04T18:58:03.290904Z","starts_on":"2026-05-11","time_zone":"Europe/Ljubljana"}]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b2a2-7005-91df-11b183365b36","topicNumber":33}', '\x03dd9d0d8a4fb5665daec1d7a6c2398d09fc003ccd4b60823d9ed2d98963d89e', '\x7b13ec1a5637d4794e8b1ae9282e9f14eca138462dc0b0fb0793595295fb0902'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 214, '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 131, 'CONFERENCE_CHANGED', '2027-01-04 18:58:03.298385+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:03.298385Z","body":{"conferenceId":"01a2e210-b2a2-7005-91df-11b183365b36"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"CONFERENCE_CHANGED","number":214,"omitted":0,"random":"5791f9f43df5a4934c913d3fa8172547","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b315-70a9-95b8-9afc88b8ef8d","topicNumber":131}', '\x7b13ec1a5637d4794e8b1ae9282e9f14eca138462dc0b0fb0793595295fb0902', '\x6463a62deb188132691491581e55973fb10f6adf5361c9ea1da7a3d0da862df2'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 215, '01a2e210-ced5-7035-809f-bb1dee1eb07f', 53, 'CONFERENCE_CHANGED', '2027-01-04 18:58:03.29839+00', '01a2e210-b2e8-7088-97f2-da2b4f991243', '{"at":"2027-01-04T18:58:03.298390Z","body":{"conferenceId":"01a2e210-b2a2-7005-91df-11b183365b36"},"by":"01a2e210-b2e8-7088-97f2-da2b4f991243","kind":"CONFERENCE_CHANGED","number":215,"omitted":0,"random":"1dc6ef38a479199a9c24f23d3644d7f7","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-ced5-7035-809f-bb1dee1eb07f","topicNumber":53}', '\x6463a62deb188132691491581e55973fb10f6adf5361c9ea1da7a3d0da862df2', '\x2ba936206835a1ed256b92da76fc4c2fddc7682bc5077000d145c0ae614c63b5'),
	('01a2e210-d3b5-7048-ba05-01f50cc2e23c', 0, NULL, NULL, 'TRAIL_BEGUN', '2027-01-04 18:58:03.569554+00', NULL, '{"at":"2027-01-04T18:58:03.569554Z","body":{"beginnings":[],"existed":{},"format":"rotunda-trail/2","key":{"crv":"Ed25519","kid":"lFVA1q_Wxgj6dsknMAyaprzJ7kBNn_mtuh4ZXrN6ns8","kty":"OKP","x":"dn_MW2D9GKAzWsUadKWxmVSjSl02r3Iaossxf2TYGIE"},"omitted":["MOTION_TURNOUT_CHANGED","TURNOUT_CHANGED"],"software":"0.5.0","timeline":1},"by":null,"kind":"TRAIL_BEGUN","number":0,"omitted":0,"random":"ee4aa76771483c691060d52928435a05","record":null,"scope":"01a2e210-d3b5-7048-ba05-01f50cc2e23c","topic":null,"topicNumber":null}', '\x0000000000000000000000000000000000000000000000000000000000000000', '\xf400358bf16768d9205c7746917bdff2b00d86221611eaa92cbc6cd1a4c7e7cf'),
	('01a2e210-d3b5-7048-ba05-01f50cc2e23c', 1, '01a2e210-d3b5-7048-ba05-01f50cc2e23c', 1, 'CONFERENCE_LOADED', '2027-01-04 18:58:03.368632+00', '01a2e210-9d0b-70cf-b8d6-0e1f9931845d', '{"at":"2027-01-04T18:58:03.368632Z","body":{"isDemo":false,"people":1,"roundTables":1},"by":"01a2e210-9d0b-70cf-b8d6-0e1f9931845d","kind":"CONFERENCE_LOADED","number":1,"omitted":0,"random":"f3b77db02b79ddad9f11b46409d1a27b","record":{"content":[{"after":"8bed4e0fac5e059a607e0b0aa60268eec2c688001156a348ac25291cff89837f","before":null,"id":"01a2e210-d3b5-7048-ba05-01f50cc2e23c","kind":"conference"},{"after":"6270323dc33ee6b5f4449d8f8fc74bcb2564eb7f11a5b88e549a01941642fd50","before":null,"id":"01a2e210-d3d3-700e-b6ba-e2d697998b3e","kind":"seats"}]},"scope":"01a2e210-d3b5-7048-ba05-01f50cc2e23c","topic":"01a2e210-d3b5-7048-ba05-01f50cc2e23c","topicNumber":1}', '\xf400358bf16768d9205c7746917bdff2b00d86221611eaa92cbc6cd1a4c7e7cf', '\x99483a3ea77f50f1926badf7583c5d659d48acd56be14e8acc0f05f72f287ef1'),
	('01a2e210-d3b5-7048-ba05-01f50cc2e23c', 3, '01a2e210-d3b5-7048-ba05-01f50cc2e23c', 3, 'CONTINUED_AS_SECRETARIAT', '2027-01-04 18:58:03.375173+00', '01a2e210-9d0b-70cf-b8d6-0e1f9931845d', '{"at":"2027-01-04T18:58:03.375173Z","body":{"accountId":"01a2e210-d3c9-70ba-b72b-d9fb18c6a1d9"},"by":"01a2e210-9d0b-70cf-b8d6-0e1f9931845d","kind":"CONTINUED_AS_SECRETARIAT","number":3,"omitted":0,"random":"e16efee8ee049120e80e466324d57d68","record":{"content":[]},"scope":"01a2e210-d3b5-7048-ba05-01f50cc2e23c","topic":"01a2e210-d3b5-7048-ba05-01f50cc2e23c","topicNumber":3}', '\x8810d2afbbf5045a1738cb6dff0d2613be241312d0730094f39ebf2a9383dfff', '\xe37448002cedadde6c3af4274446684b8a705e81c950bffd06c33a9ce9674048'),
	('01a2e210-d407-7065-ae29-09d862459a8f', 0, NULL, NULL, 'TRAIL_BEGUN', '2027-01-04 18:58:03.602484+00', NULL, '{"at":"2027-01-04T18:58:03.602484Z","body":{"beginnings":[],"existed":{"recommendation_text":{"each":{"01a2e210-d42a-70b2-87e8-a82a136662ad|EN":"eeb0ea2060e742147c27b2dac6627932fae712a0bd07c8fa0b74c2cea5eb554a","01a2e210-d42a-70b5-bf18-cee116c76441|EN":"4df6baf3bd68f769d0e13e547286bcea7ce4ffe673c3b6b8a2b8d85312feefe6","01a2e210-d42b-7039-a458-da7d5788b8e4|EN":"9aaa050327eb0660e47fa178015f00918b24974032cb72e8c23c86eb0b62dab5","01a2e210-d42b-703c-90de-6a827d766920|EN":"4915485445d3c3c05de2ba3b479c36a92e61316c085361730441b59754664af7","01a2e210-d42c-7060-92df-fd68a7dff807|EN":"185e758e8edaf5de4c683c0997fcc1ef1e7029a1266954f9614d1b8ab4f49ddd"},"rows":5},"recommendation_version":{"each":{"01a2e210-d42a-70b2-87e8-a82a136662ad":"9e48be170a1bfdf737a7ea7304e9c29a949039d501db2714164bea546207442c","01a2e210-d42a-70b5-bf18-cee116c76441":"e542c608c2824d8ebb26917fb9c5b8a0ee34326c547c0c193443eb7fdc4c1e97","01a2e210-d42b-7039-a458-da7d5788b8e4":"b59eb2184967fe75a4d5705da8cf830cceda6ba956d9a5d316758285240f2cb3","01a2e210-d42b-703c-90de-6a827d766920":"9cca976e40af0ebe3830d0b54add849d26b94cbd8e4b80d0c83e5df861bddfbe","01a2e210-d42c-7060-92df-fd68a7dff807":"2354a50d90aa27e857d2e652fae11bb2b8d88fbede782f7d405f02dd2bbf7abd"},"hash":"d7a212a97ab45c057bb53af88fa851e3e2c310230ac2daea4c8bca489fa14f43","keptHash":"fa10a92de75986093e3f87b0246ebf740653fbeef828d7dbf2952ddd55bbcb20","rows":5}},"format":"rotunda-trail/2","key":{"crv":"Ed25519","kid":"lFVA1q_Wxgj6dsknMAyaprzJ7kBNn_mtuh4ZXrN6ns8","kty":"OKP","x":"dn_MW2D9GKAzWsUadKWxmVSjSl02r3Iaossxf2TYGIE"},"omitted":["MOTION_TURNOUT_CHANGED","TURNOUT_CHANGED"],"software":"0.5.0","timeline":1},"by":null,"kind":"TRAIL_BEGUN","number":0,"omitted":0,"random":"e563879ba415ee62a5f3fc8e50303799","record":null,"scope":"01a2e210-d407-7065-ae29-09d862459a8f","topic":null,"topicNumber":null}', '\x0000000000000000000000000000000000000000000000000000000000000000', '\xc609eb7bd30831741b3f0034ff50b705fd9aa0b39db7269302081b87cd564b99'),
	('01a2e210-d407-7065-ae29-09d862459a8f', 1, '01a2e210-d407-7065-ae29-09d862459a8f', 1, 'CONFERENCE_LOADED', '2027-01-04 18:58:03.462574+00', '01a2e210-9d0b-70cf-b8d6-0e1f9931845d', '{"at":"2027-01-04T18:58:03.462574Z","body":{"isDemo":false,"people":12,"roundTables":1},"by":"01a2e210-9d0b-70cf-b8d6-0e1f9931845d","kind":"CONFERENCE_LOADED","number":1,"omitted":0,"random":"37bf0c6727386a8681ecd73b9a01fe38","record":{"content":[{"after":"ea1aeecf57abba6a0fc7f21b9cde422359edb3021aa06025da7030a2f1dee409","before":null,"id":"01a2e210-d407-7065-ae29-09d862459a8f","kind":"conference"},{"after":"5611f9aeef1f13e1ad42bf284523f1bb23444bc93d710776c65f316a92819c69","before":null,"id":"01a2e210-d415-70d7-adee-fbdb7c021b59","kind":"delegation"},{"after":"bec77fb4425d5add12d4506208393ff9f56808c0f166a44a722d01e7167bb68d","before":null,"id":"01a2e210-d415-70d8-b09b-4dfc0035d270","kind":"delegation"},{"after":"9c4019d5bfbcc6fde262a423b0c645b81477d1f5c7c7bb1c3b74bb0ba6d058c1","before":null,"id":"01a2e210-d415-70dc-8e26-53a5d1dcfd8b","kind":"delegation"},{"after":"aceeefbaba6b83d662606f6a9919afea9bc770e7bacb6eec82af0f5606fe80b7","before":null,"id":"01a2e210-d415-70da-bbac-8309544e31c4","kind":"delegation"},{"after":"b3c6c060f41d3e3ea715de81c74c1024b8fb595e7b54d0bc6ad6b2f12195f26b","before":null,"id":"01a2e210-d415-70db-a17e-c420298600ec","kind":"delegation"},{"after":"c82760ea1400e6eb7815ae0ba87f68c42a316ecfde66f7e6c93be518e4f7236c","before":null,"id":"01a2e210-d415-70dd-8aaf-cd7e5dd81dfc","kind":"delegation"},{"after":"3a44360a9776ab846d2d4265f738d2a56360d63ba2fb51847f2bd930c5a0101d","before":null,"id":"01a2e210-d415-70de-9dfd-a79dae0fad3e","kind":"delegation"},{"after":"aed6c3c820fd0d19e06207dc11087307306ccd1ae99a98509cfbf9e47fe6fe11","before":null,"id":"01a2e210-d415-70e0-9ecf-cef74b9e844e","kind":"delegation"},{"after":"5de55bd5caffdc61d96c9e2ca54b9cfbe35eef5facc2f92d3d0daa66ff9dc9e9","before":null,"id":"01a2e210-d415-70df-89c7-95e62a2994cb","kind":"delegation"},{"after":"cb11b0cdf5f2c01d41180d6f551aa49f418bbcfa914f4c90c0121d1bc5d8fb6c","before":null,"id":"01a2e210-d415-70d9-957f-d18cafda3b51","kind":"delegation"},{"after":"14ef0f7f3d274b79f0245b45691a9e945baf3d6816cef57d6e4c490c76c88c0d","before":null,"id":"01a2e210-d415-70d7-adee-fbdb7c021b59","kind":"membership"},{"after":"3151a01f099b261777a6cceabc5f3178b347b33126a1ea7e94a1a8d19e1139a6","before":null,"id":"01a2e210-d415-70d8-b09b-4dfc0035d270","kind":"membership"},{"after":"d404500490f89c08584dae2f454589e0f83da705614e16695c68a1b1d3bc9456","before":null,"id":"01a2e210-d415-70dc-8e26-53a5d1dcfd8b","kind":"membership"},{"after":"741d1376b7171981df0428571240c90d145fc805cca0d20b660e6d2f8f8513e3","before":null,"id":"01a2e210-d415-70da-bbac-8309544e31c4","kind":"membership"},{"after":"de212a3624e0c130089f348c0a75f99ae72ab44734d235edc7e765ba75267e96","before":null,"id":"01a2e210-d415-70db-a17e-c420298600ec","kind":"membership"},{"after":"00db27c81fbb9d9b19fcb089e61370ff25c60afac6f331a045b36f1cc3f72b2b","before":null,"id":"01a2e210-d415-70dd-8aaf-cd7e5dd81dfc","kind":"membership"},{"after":"4dae480efbc247962cafcafd0fe761db7638618d506c4be3b0bf04e812cf023b","before":null,"id":"01a2e210-d415-70de-9dfd-a79dae0fad3e","kind":"membership"},{"after":"45ec2b3f87225a451dad5496369f216c2eece3005baadb609cfe3a1cdd3d24c5","before":null,"id":"01a2e210-d415-70e0-9ecf-cef74b9e844e","kind":"membership"},{"after":"f1788902d43e9a40a9d92dba85ca7852d2b93349821270cae2c2a9122031d269","before":null,"id":"01a2e210-d415-70df-89c7-95e62a2994cb","kind":"membership"},{"after":"e4c149a29ecc84e68d6cee069c9924422fdb81c4f218aa42132412e5ba3d173a","before":null,"id":"01a2e210-d415-70d9-957f-d18cafda3b51","kind":"membership"},{"after":"53d83919e333ac23df203635ea8697451a43894c2f0c94014a7955f9df7d8428","before":null,"id":"01a2e210-d421-7088-8047-4475be6ac2af","kind":"seats"},{"after":"81e4e87bd548d440c1a1b625943825eafb9c2ab1ee996940349a787620d3a37e","before":null,"id":"01a2e210-d42a-70b1-94cb-c4d869a764cd","kind":"text"},{"after":"5321dbb80fd8e8d56f4b351429452a7603dea74fa36d14f6571597345881f409","before":null,"id":"01a2e210-d42a-70b4-8264-df176473cb5e","kind":"text"},{"after":"5dbc096513cd72a630e2ae053430c0bb01f2a01c4c028ebc0c5c202d9724603c","before":null,"id":"01a2e210-d42b-7038-849e-4588a5783668","kind":"text"},{"after":"a7235e3036bec2289e32a265a3b763ec682065260a9b61659933865207fc65e6","before":null,"id":"01a2e210-d42b-703b-80c5-6c4dc9ce1d73","kind":"text"},{"after":"0014549d5409988662d15dc2e01b378935aa9c4f0d22a337dfd770edadc0ac85","before":null,"id":"01a2e210-d42c-705f-98df-fa958e128b8c","kind":"text"},{"after":"2b7603eb3aaab89fcbad4907a788b86cc8c3e80084031846a7080f2f8771b4a7","before":null,"id":"01a2e210-d42c-7060-92df-fd68a7dff807","kind":"paragraphs"},{"after":"8ec67cde413568ecf33fd5bdc4f82954c6284a26155f7506065246bf8f69ced4","before":null,"id":"01a2e210-d42b-703c-90de-6a827d766920","kind":"paragraphs"},{"after":"f6e445360a144b555921bbef4ee096e9b6c33fafa93d5713529c07a5c4b1d422","before":null,"id":"01a2e210-d42b-7039-a458-da7d5788b8e4","kind":"paragraphs"},{"after":"94426c9fa4f41b018781ebe06bb3b3555c7c901a6fa97404c5c4c3e49a95797f","before":null,"id":"01a2e210-d42a-70b5-bf18-cee116c76441","kind":"paragraphs"},{"after":"0322a87000614ee2b2a904824e4eacef8709407390675a0c38784c20f1fd6082","before":null,"id":"01a2e210-d42a-70b2-87e8-a82a136662ad","kind":"paragraphs"}]},"scope":"01a2e210-d407-7065-ae29-09d862459a8f","topic":"01a2e210-d407-7065-ae29-09d862459a8f","topicNumber":1}', '\xc609eb7bd30831741b3f0034ff50b705fd9aa0b39db7269302081b87cd564b99', '\xbb411952a9d740b94d410c3ff3b7757045ed912fffa934bec50e7f3f5fbef8c6'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 216, '01a2e210-b2a2-7005-91df-11b183365b36', 34, 'EVENTS_KEPT', '2027-01-04 18:58:09.232953+00', NULL, '{"at":"2027-01-04T18:58:09.232953Z","body":{"days":36500},"by":null,"kind":"EVENTS_KEPT","number":216,"omitted":0,"random":"2cc596998697397af4c1b835b3fdeef3","record":{"content":[]},"scope":"01a2e210-b2a2-7005-91df-11b183365b36","topic":"01a2e210-b2a2-7005-91df-11b183365b36","topicNumber":34}', '\x2ba936206835a1ed256b92da76fc4c2fddc7682bc5077000d145c0ae614c63b5', '\xd2a624ce8cbf8409cfca20df68906f849e65fccb0f827d799b9ad19b371b0a06'),
	('01a2e210-d3b5-7048-ba05-01f50cc2e23c', 4, '01a2e210-d3b5-7048-ba05-01f50cc2e23c', 4, 'EVENTS_KEPT', '2027-01-04 18:58:16.910425+00', NULL, '{"at":"2027-01-04T18:58:16.910425Z","body":{"days":36500},"by":null,"kind":"EVENTS_KEPT","number":4,"omitted":0,"random":"77a3de6008da4ff6edf250fecac1d1ca","record":{"content":[]},"scope":"01a2e210-d3b5-7048-ba05-01f50cc2e23c","topic":"01a2e210-d3b5-7048-ba05-01f50cc2e23c","topicNumber":4}', '\xe37448002cedadde6c3af4274446684b8a705e81c950bffd06c33a9ce9674048', '\x4a69128a4cb789562bba4c3f04081efde0f445ade42cb2e00e50e36eef0068d2'),
	('01a2e210-d407-7065-ae29-09d862459a8f', 2, '01a2e210-d407-7065-ae29-09d862459a8f', 2, 'EVENTS_KEPT', '2027-01-04 18:58:13.549064+00', NULL, '{"at":"2027-01-04T18:58:13.549064Z","body":{"days":36500},"by":null,"kind":"EVENTS_KEPT","number":2,"omitted":0,"random":"dc41a10a59a6e17956804a8b28e03332","record":{"content":[]},"scope":"01a2e210-d407-7065-ae29-09d862459a8f","topic":"01a2e210-d407-7065-ae29-09d862459a8f","topicNumber":2}', '\xbb411952a9d740b94d410c3ff3b7757045ed912fffa934bec50e7f3f5fbef8c6', '\x3e0981496ed45f06c7eef4029295d538dfa3994387b1fae17a9fedaea6c9805e');


--
-- Data for Name: trail_head; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.trail_head VALUES
	('01a2e210-b2a2-7005-91df-11b183365b36', 18, '\x8443132490751b077de93c7b5f7397d0bd8280e3b598da3926f3423d2aa4cc41', 'eyJhbGciOiJFZERTQSIsInR5cCI6InJvdHVuZGEtaGVhZCtqd3MiLCJraWQiOiJsRlZBMXFfV3hnajZkc2tuTUF5YXByeko3a0JObl9tdHVoNFpYck42bnM4In0.eyJzY29wZSI6IjAxYTJlMjEwLWIyYTItNzAwNS05MWRmLTExYjE4MzM2NWIzNiIsIm51bWJlciI6MTgsImhhc2giOiI4NDQzMTMyNDkwNzUxYjA3N2RlOTNjN2I1ZjczOTdkMGJkODI4MGUzYjU5OGRhMzkyNmYzNDIzZDJhYTRjYzQxIiwiYXQiOiIyMDI3LTAxLTA0VDE4OjU3OjU1LjM4MDc3MFoifQ.ULClWgsOW_drzsUqRdj_IJblrXlinm1bNeeswWx_kriAy0WPY1uOS71Av66DjRFt-yFVC9Zn_yhCalZXGwMMCw', '2027-01-04 18:57:55.38077+00'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 48, '\x005521b418116cd0fa1a611222c1e306e86cfb972642a410ac7fbb55aca36531', 'eyJhbGciOiJFZERTQSIsInR5cCI6InJvdHVuZGEtaGVhZCtqd3MiLCJraWQiOiJsRlZBMXFfV3hnajZkc2tuTUF5YXByeko3a0JObl9tdHVoNFpYck42bnM4In0.eyJzY29wZSI6IjAxYTJlMjEwLWIyYTItNzAwNS05MWRmLTExYjE4MzM2NWIzNiIsIm51bWJlciI6NDgsImhhc2giOiIwMDU1MjFiNDE4MTE2Y2QwZmExYTYxMTIyMmMxZTMwNmU4NmNmYjk3MjY0MmE0MTBhYzdmYmI1NWFjYTM2NTMxIiwiYXQiOiIyMDI3LTAxLTA0VDE4OjU3OjU2LjEyODc4MVoifQ.9wdrJBOWQq1oUOHugZGEubE3YsGurTf8VagZ7roJfrUNLZ6TpZKofAMQGnwmuLNJQcGhFBc0Y7GqYHAYCQXjAg', '2027-01-04 18:57:56.128781+00'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 53, '\x40aba172de1c85a95ded843eef66ab434ab8571a6c1a205be8b9a248717841b1', 'eyJhbGciOiJFZERTQSIsInR5cCI6InJvdHVuZGEtaGVhZCtqd3MiLCJraWQiOiJsRlZBMXFfV3hnajZkc2tuTUF5YXByeko3a0JObl9tdHVoNFpYck42bnM4In0.eyJzY29wZSI6IjAxYTJlMjEwLWIyYTItNzAwNS05MWRmLTExYjE4MzM2NWIzNiIsIm51bWJlciI6NTMsImhhc2giOiI0MGFiYTE3MmRlMWM4NWE5NWRlZDg0M2VlZjY2YWI0MzRhYjg1NzFhNmMxYTIwNWJlOGI5YTI0ODcxNzg0MWIxIiwiYXQiOiIyMDI3LTAxLTA0VDE4OjU3OjU2LjQ5ODczNloifQ.nPdJvziMvDkaUrbsThw0P-aai3lYD2vFWjOttBcPabK8ZvYlrRj6AaMtA3JqM9m7lV7Rv1TgnDydc0I2aejaBQ', '2027-01-04 18:57:56.498736+00'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 56, '\x9083cc833196f51d9e24f08bde8a23272224a3769d110501bbb71dc6f5f4ce58', 'eyJhbGciOiJFZERTQSIsInR5cCI6InJvdHVuZGEtaGVhZCtqd3MiLCJraWQiOiJsRlZBMXFfV3hnajZkc2tuTUF5YXByeko3a0JObl9tdHVoNFpYck42bnM4In0.eyJzY29wZSI6IjAxYTJlMjEwLWIyYTItNzAwNS05MWRmLTExYjE4MzM2NWIzNiIsIm51bWJlciI6NTYsImhhc2giOiI5MDgzY2M4MzMxOTZmNTFkOWUyNGYwOGJkZThhMjMyNzIyMjRhMzc2OWQxMTA1MDFiYmI3MWRjNmY1ZjRjZTU4IiwiYXQiOiIyMDI3LTAxLTA0VDE4OjU3OjU2Ljk5MTczOFoifQ.4x7vfppit0dlXb2nM5JAFcXupZepKe2j8HjC4gdPkvyscPSYM5U-d2LWe5iwJ2sxojArCj5yfegmfEnnzP_VBg', '2027-01-04 18:57:56.991738+00'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 91, '\x872b04798f8e9f88c9f0f8bb5df227c919938ad221014ae9d18732640a408181', 'eyJhbGciOiJFZERTQSIsInR5cCI6InJvdHVuZGEtaGVhZCtqd3MiLCJraWQiOiJsRlZBMXFfV3hnajZkc2tuTUF5YXByeko3a0JObl9tdHVoNFpYck42bnM4In0.eyJzY29wZSI6IjAxYTJlMjEwLWIyYTItNzAwNS05MWRmLTExYjE4MzM2NWIzNiIsIm51bWJlciI6OTEsImhhc2giOiI4NzJiMDQ3OThmOGU5Zjg4YzlmMGY4YmI1ZGYyMjdjOTE5OTM4YWQyMjEwMTRhZTlkMTg3MzI2NDBhNDA4MTgxIiwiYXQiOiIyMDI3LTAxLTA0VDE4OjU3OjU4LjUzNDI0NFoifQ.GafRCn4PeDbiR6UJ5oKCwIJ8wWlNfk00kUSM5_xfj5dHzEwyWHX7OMzYP3IxPMvjzOxBmvSvHTi9plrHVlTeAw', '2027-01-04 18:57:58.534244+00'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 102, '\x9323da19a5590cf16303662593dd0549ea533b5a6f21d4f894b3071842b9d077', 'eyJhbGciOiJFZERTQSIsInR5cCI6InJvdHVuZGEtaGVhZCtqd3MiLCJraWQiOiJsRlZBMXFfV3hnajZkc2tuTUF5YXByeko3a0JObl9tdHVoNFpYck42bnM4In0.eyJzY29wZSI6IjAxYTJlMjEwLWIyYTItNzAwNS05MWRmLTExYjE4MzM2NWIzNiIsIm51bWJlciI6MTAyLCJoYXNoIjoiOTMyM2RhMTlhNTU5MGNmMTYzMDM2NjI1OTNkZDA1NDllYTUzM2I1YTZmMjFkNGY4OTRiMzA3MTg0MmI5ZDA3NyIsImF0IjoiMjAyNy0wMS0wNFQxODo1Nzo1OC43MzQ5NDZaIn0.mkW8HW_lkhtUiLjoZvSwgd46kHLeZ-tkCaIOFdXzVJeipHqSF1uMZS38s92E-aEu5jX8-cNIpFTFkCOJoAu-BQ', '2027-01-04 18:57:58.734946+00'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 112, '\x89f4de96c37fc8c2eee6d0f6343e1c0f92af523df7010d541508e8884ae1b9cf', 'eyJhbGciOiJFZERTQSIsInR5cCI6InJvdHVuZGEtaGVhZCtqd3MiLCJraWQiOiJsRlZBMXFfV3hnajZkc2tuTUF5YXByeko3a0JObl9tdHVoNFpYck42bnM4In0.eyJzY29wZSI6IjAxYTJlMjEwLWIyYTItNzAwNS05MWRmLTExYjE4MzM2NWIzNiIsIm51bWJlciI6MTEyLCJoYXNoIjoiODlmNGRlOTZjMzdmYzhjMmVlZTZkMGY2MzQzZTFjMGY5MmFmNTIzZGY3MDEwZDU0MTUwOGU4ODg0YWUxYjljZiIsImF0IjoiMjAyNy0wMS0wNFQxODo1Nzo1OS4yNTUzNzNaIn0.WShyCaTEUH3PHZ_Sf7Lw91eLeFOejV4Hf_r0uGYgHPyq8MjSft0ERRwCTYxRJ85VhedaUvV6l9hatpG9Hq99CQ', '2027-01-04 18:57:59.255373+00'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 124, '\x948797062ef6f1491ef60721f41b6e989f09d8a7316599c4387a6482fd09e95a', 'eyJhbGciOiJFZERTQSIsInR5cCI6InJvdHVuZGEtaGVhZCtqd3MiLCJraWQiOiJsRlZBMXFfV3hnajZkc2tuTUF5YXByeko3a0JObl9tdHVoNFpYck42bnM4In0.eyJzY29wZSI6IjAxYTJlMjEwLWIyYTItNzAwNS05MWRmLTExYjE4MzM2NWIzNiIsIm51bWJlciI6MTI0LCJoYXNoIjoiOTQ4Nzk3MDYyZWY2ZjE0OTFlZjYwNzIxZjQxYjZlOTg5ZjA5ZDhhNzMxNjU5OWM0Mzg3YTY0ODJmZDA5ZTk1YSIsImF0IjoiMjAyNy0wMS0wNFQxODo1Nzo1OS43MDQ0ODZaIn0.BLJlQ2JN2_6UOeasVtuPp08R_vRT18nVr0hmJH4j3WhoI8dFac-I0HSQjEp8rHhS9oBGVDDsUHH_e_in54hLCQ', '2027-01-04 18:57:59.704486+00'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 132, '\x90f65c165135cb27705f02a63b91bdd1f1d47f95526f423d1bac7cc104448c05', 'eyJhbGciOiJFZERTQSIsInR5cCI6InJvdHVuZGEtaGVhZCtqd3MiLCJraWQiOiJsRlZBMXFfV3hnajZkc2tuTUF5YXByeko3a0JObl9tdHVoNFpYck42bnM4In0.eyJzY29wZSI6IjAxYTJlMjEwLWIyYTItNzAwNS05MWRmLTExYjE4MzM2NWIzNiIsIm51bWJlciI6MTMyLCJoYXNoIjoiOTBmNjVjMTY1MTM1Y2IyNzcwNWYwMmE2M2I5MWJkZDFmMWQ0N2Y5NTUyNmY0MjNkMWJhYzdjYzEwNDQ0OGMwNSIsImF0IjoiMjAyNy0wMS0wNFQxODo1ODowMC4xMzQyMTBaIn0.W-agKOKxUcIeyUD1XIl1pKwaQHj--foREC0-i-fLY5Y_ed0DwD5SZ4o0moD_3x1VUTSg576S8NqjyNNIAC1kAA', '2027-01-04 18:58:00.13421+00'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 179, '\x9029a5a8f4c0c6440301240f7b06e9a32567d24a6be2fbfed1c8c37a7f6d0336', 'eyJhbGciOiJFZERTQSIsInR5cCI6InJvdHVuZGEtaGVhZCtqd3MiLCJraWQiOiJsRlZBMXFfV3hnajZkc2tuTUF5YXByeko3a0JObl9tdHVoNFpYck42bnM4In0.eyJzY29wZSI6IjAxYTJlMjEwLWIyYTItNzAwNS05MWRmLTExYjE4MzM2NWIzNiIsIm51bWJlciI6MTc5LCJoYXNoIjoiOTAyOWE1YThmNGMwYzY0NDAzMDEyNDBmN2IwNmU5YTMyNTY3ZDI0YTZiZTJmYmZlZDFjOGMzN2E3ZjZkMDMzNiIsImF0IjoiMjAyNy0wMS0wNFQxODo1ODowMi44MTMyNTVaIn0.20muP67zWpxtD0YjF2Flf0q4hnBwrTTqrKJ_9cfE7M1UUt5XiAgyE2IoFL_y4B3xZfkvhKJmfXFO25j0aQSDCA', '2027-01-04 18:58:02.813255+00'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 206, '\xcbf25b44c298ec810c617d6376722abae54defc9d5d36e4fece115e073817659', 'eyJhbGciOiJFZERTQSIsInR5cCI6InJvdHVuZGEtaGVhZCtqd3MiLCJraWQiOiJsRlZBMXFfV3hnajZkc2tuTUF5YXByeko3a0JObl9tdHVoNFpYck42bnM4In0.eyJzY29wZSI6IjAxYTJlMjEwLWIyYTItNzAwNS05MWRmLTExYjE4MzM2NWIzNiIsIm51bWJlciI6MjA2LCJoYXNoIjoiY2JmMjViNDRjMjk4ZWM4MTBjNjE3ZDYzNzY3MjJhYmFlNTRkZWZjOWQ1ZDM2ZTRmZWNlMTE1ZTA3MzgxNzY1OSIsImF0IjoiMjAyNy0wMS0wNFQxODo1ODowMy4xOTQ5NDRaIn0.wJUca7OHBJ8jX_hVhIBPiqlmteW_-VdDfOshpUXOiodYa_XHqBxozzE6jJe9ATyAp_IP0WfdASK7kY6yMgznAw', '2027-01-04 18:58:03.194944+00'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 215, '\x2ba936206835a1ed256b92da76fc4c2fddc7682bc5077000d145c0ae614c63b5', 'eyJhbGciOiJFZERTQSIsInR5cCI6InJvdHVuZGEtaGVhZCtqd3MiLCJraWQiOiJsRlZBMXFfV3hnajZkc2tuTUF5YXByeko3a0JObl9tdHVoNFpYck42bnM4In0.eyJzY29wZSI6IjAxYTJlMjEwLWIyYTItNzAwNS05MWRmLTExYjE4MzM2NWIzNiIsIm51bWJlciI6MjE1LCJoYXNoIjoiMmJhOTM2MjA2ODM1YTFlZDI1NmI5MmRhNzZmYzRjMmZkZGM3NjgyYmM1MDc3MDAwZDE0NWMwYWU2MTRjNjNiNSIsImF0IjoiMjAyNy0wMS0wNFQxODo1ODowMy41MzQ5NDJaIn0.pQ8tvOOZMMjHhx_jhLTvyllXxkbnlxBBZCA0Gv-54NrtVv7xMArP5F4J5nT6LJiXzVM3qLbE2ge6BMY4CLvzAg', '2027-01-04 18:58:03.534942+00'),
	('01a2e210-d3b5-7048-ba05-01f50cc2e23c', 3, '\xe37448002cedadde6c3af4274446684b8a705e81c950bffd06c33a9ce9674048', 'eyJhbGciOiJFZERTQSIsInR5cCI6InJvdHVuZGEtaGVhZCtqd3MiLCJraWQiOiJsRlZBMXFfV3hnajZkc2tuTUF5YXByeko3a0JObl9tdHVoNFpYck42bnM4In0.eyJzY29wZSI6IjAxYTJlMjEwLWQzYjUtNzA0OC1iYTA1LTAxZjUwY2MyZTIzYyIsIm51bWJlciI6MywiaGFzaCI6ImUzNzQ0ODAwMmNlZGFkZGU2YzNhZjQyNzQ0NDY2ODRiOGE3MDVlODFjOTUwYmZmZDA2YzMzYTljZTk2NzQwNDgiLCJhdCI6IjIwMjctMDEtMDRUMTg6NTg6MDMuNjA5NTczWiJ9._LFSND3fKFTjIytiIGF0HWifhnlL29sLH99jY-FRr5stmRHwXzq4axzkc_OgNEWocq0t38IexJ0lgUDrqdRjBg', '2027-01-04 18:58:03.609573+00'),
	('01a2e210-d407-7065-ae29-09d862459a8f', 1, '\xbb411952a9d740b94d410c3ff3b7757045ed912fffa934bec50e7f3f5fbef8c6', 'eyJhbGciOiJFZERTQSIsInR5cCI6InJvdHVuZGEtaGVhZCtqd3MiLCJraWQiOiJsRlZBMXFfV3hnajZkc2tuTUF5YXByeko3a0JObl9tdHVoNFpYck42bnM4In0.eyJzY29wZSI6IjAxYTJlMjEwLWQ0MDctNzA2NS1hZTI5LTA5ZDg2MjQ1OWE4ZiIsIm51bWJlciI6MSwiaGFzaCI6ImJiNDExOTUyYTlkNzQwYjk0ZDQxMGMzZmYzYjc3NTcwNDVlZDkxMmZmZmE5MzRiZWM1MGU3ZjNmNWZiZWY4YzYiLCJhdCI6IjIwMjctMDEtMDRUMTg6NTg6MDMuNjE4MDkxWiJ9.6igZluFXJqg3X6kPjN7j59JNrLOlPws9d-T0HSd4vloS6O86U8Z0e0PDcd7I4bQa4PYW40ndYk9rIe-o6_L5CA', '2027-01-04 18:58:03.618091+00'),
	('01a2e210-b2a2-7005-91df-11b183365b36', 216, '\xd2a624ce8cbf8409cfca20df68906f849e65fccb0f827d799b9ad19b371b0a06', 'eyJhbGciOiJFZERTQSIsInR5cCI6InJvdHVuZGEtaGVhZCtqd3MiLCJraWQiOiJsRlZBMXFfV3hnajZkc2tuTUF5YXByeko3a0JObl9tdHVoNFpYck42bnM4In0.eyJzY29wZSI6IjAxYTJlMjEwLWIyYTItNzAwNS05MWRmLTExYjE4MzM2NWIzNiIsIm51bWJlciI6MjE2LCJoYXNoIjoiZDJhNjI0Y2U4Y2JmODQwOWNmY2EyMGRmNjg5MDZmODQ5ZTY1ZmNjYjBmODI3ZDc5OWI5YWQxOWIzNzFiMGEwNiIsImF0IjoiMjAyNy0wMS0wNFQxODo1ODoyNC41NTAxMjJaIn0.2jirfkxQ499E3vj6VDNfyeWXYAWB0MaZyCwumt1zSZSdc-snbINeeY9fGxEDNL51Y14q234Gdqv_9DPVRlLhBw', '2027-01-04 18:58:24.550122+00'),
	('01a2e210-d407-7065-ae29-09d862459a8f', 2, '\x3e0981496ed45f06c7eef4029295d538dfa3994387b1fae17a9fedaea6c9805e', 'eyJhbGciOiJFZERTQSIsInR5cCI6InJvdHVuZGEtaGVhZCtqd3MiLCJraWQiOiJsRlZBMXFfV3hnajZkc2tuTUF5YXByeko3a0JObl9tdHVoNFpYck42bnM4In0.eyJzY29wZSI6IjAxYTJlMjEwLWQ0MDctNzA2NS1hZTI5LTA5ZDg2MjQ1OWE4ZiIsIm51bWJlciI6MiwiaGFzaCI6IjNlMDk4MTQ5NmVkNDVmMDZjN2VlZjQwMjkyOTVkNTM4ZGZhMzk5NDM4N2IxZmFlMTdhOWZlZGFlYTZjOTgwNWUiLCJhdCI6IjIwMjctMDEtMDRUMTg6NTg6MjQuNTYzMDIwWiJ9.0YRx8xk9N17_h0wHXTviDWroX6YHb-MqDLdm6ie855cLv3NGXhRTt7Uxp-tEVHdI2MNqMNbDyTBn9f7eK_lgCg', '2027-01-04 18:58:24.56302+00'),
	('01a2e210-d3b5-7048-ba05-01f50cc2e23c', 4, '\x4a69128a4cb789562bba4c3f04081efde0f445ade42cb2e00e50e36eef0068d2', 'eyJhbGciOiJFZERTQSIsInR5cCI6InJvdHVuZGEtaGVhZCtqd3MiLCJraWQiOiJsRlZBMXFfV3hnajZkc2tuTUF5YXByeko3a0JObl9tdHVoNFpYck42bnM4In0.eyJzY29wZSI6IjAxYTJlMjEwLWQzYjUtNzA0OC1iYTA1LTAxZjUwY2MyZTIzYyIsIm51bWJlciI6NCwiaGFzaCI6IjRhNjkxMjhhNGNiNzg5NTYyYmJhNGMzZjA0MDgxZWZkZTBmNDQ1YWRlNDJjYjJlMDBlNTBlMzZlZWYwMDY4ZDIiLCJhdCI6IjIwMjctMDEtMDRUMTg6NTg6MjQuNTcwMjYzWiJ9.2DuSk8w_VxbilsslNF-7z72FF3yyoobNAQbx_KPFsq_ASOvev0ZV8bwc5eF8Ufbf878nse06SJwgcDqvnf15Cg', '2027-01-04 18:58:24.570263+00');


--
-- Data for Name: translation; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.translation VALUES
	('01a2e210-c6c5-7002-bdb7-6017455e5259', '', 'FR', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', false, 'Nous avons deux remorqueurs.', 'We have two tugs.', 'EN', NULL, '01a2e210-b2e8-7089-bd71-035d374f3724', '2027-01-04 18:58:00.128202+00'),
	('01a2e210-c69f-707c-b902-a3589a4152fb', '', 'EN', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', true, 'efnboef vo sbqqpsu.', 'Demande un rapport.', 'FR', 'QHWsewjinV_4gF1zAFK4NZNq5LX-Vp7LoP8QFUBJWo0', NULL, '2027-01-04 18:58:01.30036+00'),
	('01a2e210-ba6e-70c7-a15f-571d81f322e9', '', 'FR', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', true, 'wtigu wruvtgco cwvjqtkvkgu vq tgrqtv tkukpi ycvgt ykvjkp 10 okpwvgu.', 'Urges upstream authorities to report rising water within ten minutes.', 'EN', 'y3e6Vy1CMAKB1oj42qBfpPPRoILNL27SRewbwFO9YkE', NULL, '2027-01-04 18:58:01.300755+00'),
	('01a2e210-bb45-7077-9eb8-6182f4a10f48', '', 'FR', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', true, 'dctigu twp jcnh gorva kp cwiwuv.', 'Barges run half empty in August.', 'EN', '8_usakwTPpwJDDENVhdUaV9Bxv1Cpxc-U_sLyOpo_28', NULL, '2027-01-04 18:58:01.300855+00'),
	('01a2e210-bc2a-703d-a378-57b061c63ceb', '', 'FR', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', true, 'tgrcktu enqug qwt nqemu hqt yggmu.', 'Repairs close our locks for weeks.', 'EN', 'szrDBCJYEhznjP18aZ-IS4QKAgbJvWCpkphMsyWks3o', NULL, '2027-01-04 18:58:01.300919+00'),
	('01a2e210-bbf9-707c-a9b8-89dabc6981de', '', 'FR', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', true, 'nqy ycvgt', 'Low water', 'EN', 'Dii0IpPtO0DSjAKf_Nzbf9Scmypa-6yF_FOEWeAdZOw', NULL, '2027-01-04 18:58:01.300977+00'),
	('01a2e210-bcc6-70cd-b339-0d7e16644d7c', '', 'FR', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', true, 'qnf nqemu', 'Old locks', 'EN', 'C8RFHcH0qZ-45qjbfCW5_uWE90xFpTHdhISux2EbS9Q', NULL, '2027-01-04 18:58:01.301003+00'),
	('01a2e210-b31f-7067-a993-56a315d66723', '', 'FR', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', true, 'tgeqoogpfcvkqpu', 'Recommendations', 'EN', 'HBztU3MmZwSIvec6rpZ9PABHmLhHOmi6Bu6oy1zipaU', NULL, '2027-01-04 18:58:01.301023+00'),
	('01a2e210-c4a1-7018-8342-65fbc5661ef4', '', 'FR', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', true, 'ykpvgt', 'Winter', 'EN', 'K00U-RTS5OXImMlHfTB-n-K8qOpyrQza2sm16iqEDKA', NULL, '2027-01-04 18:58:01.301041+00'),
	('01a2e210-bafe-7070-af3e-d7cfd43bd971', '', 'FR', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', true, 'yjcv jkpfgtu ujkrrkpi oquv?', 'What hinders shipping most?', 'EN', 'd7lTZbQ12lXlgpiF35matKrKVVdjN20trYEigeOn5rY', NULL, '2027-01-04 18:58:01.301057+00'),
	('01a2e210-b524-7009-955a-a7e96316d769', '', 'FR', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', true, 'cwuvtkc uwrrqtvu vjku.', 'Austria supports this.', 'EN', 'WowaCvC83Z4s-kavf8w568EDmQD5XTFP9rBpKc2tmyA', NULL, '2027-01-04 18:58:01.301082+00'),
	('01a2e210-c759-7035-9d1d-3b1f51a280a8', '', 'FR', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', true, 'yjq rcau hqt vjg hwgn?', 'Who pays for the fuel?', 'EN', 'fq_PZpgnrl2aAmYBrArPBJhXsFBeMxsUvxdBftteoVA', NULL, '2027-01-04 18:58:01.301149+00'),
	('01a2e210-b324-707e-b0bd-0db945761c60', '', 'FR', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', true, 'hnqqf yctpkpiu', 'Flood warnings', 'EN', 'inHOqP8qjr8JmOKY6k1R-7WCcBFV67IFhKLtANIVWz4', NULL, '2027-01-04 18:58:01.301184+00'),
	('01a2e210-b325-7096-a65e-35e402e4cdc4', '', 'FR', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', true, 'hkuj ncffgtu', 'Fish ladders', 'EN', '9wTWO4v3PP4hZ4g5a9TjpmjYVHlF8ABPfRdJ3-XRV3g', NULL, '2027-01-04 18:58:01.301204+00'),
	('01a2e210-c4c0-7039-b7ae-9ac755969a7f', '', 'FR', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', true, 'keg dtgcmgtu', 'Ice breakers', 'EN', '6A-Jgztex3DOd0jVR1ewNHXnot19UimpBVwNSFCD84w', NULL, '2027-01-04 18:58:01.301222+00'),
	('01a2e210-b324-707e-b0bd-0db945761c60', '369390f1-5ec2-41cc-b054-b98166d5be06', 'FR', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', true, 'wtigu wruvtgco cwvjqtkvkgu vq tgrqtv tkukpi ycvgt ykvjkp cp jqwt.', 'Urges upstream authorities to report rising water within an hour.', 'EN', 'LkU1asYzuNwalSBZsK_LmzFrMvz5E_3JoG940K3Ltas', NULL, '2027-01-04 18:58:01.30124+00'),
	('01a2e210-b325-7096-a65e-35e402e4cdc4', '247b5a2f-0496-4470-bc16-a3375d68bf7c', 'FR', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', true, 'kpxkvgu qypgtu qh fcou vq ngv ggn, ucnoqp cpf uvwtigqp rcuu.', 'Invites owners of dams to let eel, salmon and sturgeon pass.', 'EN', 'd9ow1ccWQ2hcr_8-E5AoTbHWIO2WrTP8-9b0c1xG384', NULL, '2027-01-04 18:58:01.301306+00'),
	('01a2e210-c4c0-7039-b7ae-9ac755969a7f', '9f660dee-a45b-4c06-bdbc-81bdc70f9d4c', 'FR', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', true, 'ecnnu qp rqtvu vq ngpf vjgkt vwiu kp lcpwcta.', 'Calls on ports to lend their tugs in January.', 'EN', 'ATXngoGxqiIBj3NCZCnwUVePBPiLd1hpnyTuT-tREI0', NULL, '2027-01-04 18:58:01.301376+00');


--
-- Data for Name: translation_claim; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.translation_claim VALUES
	('01a2e210-c759-7035-9d1d-3b1f51a280a8', '', 'FR', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', '01a2e210-b2e8-7089-bd71-035d374f3724', '2027-01-04 18:59:00.210932+00');


--
-- Data for Name: translation_consent; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.translation_consent VALUES
	('01a2e210-b2a2-7005-91df-11b183365b36', 'http://127.0.0.1:42021', NULL);


--
-- Data for Name: translation_job; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.translation_job VALUES
	('01a2e210-ce96-70c7-90ba-28e3baf9d4c0', '', 'FR', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 'Droughts', 'EN', 'EmxAuNJESO1Ry20d_PG1MjDOSObAzAatv52uD3Qnk70', 3, '2027-01-04 18:58:02.43943+00', '2027-01-04 18:58:02.357483+00', 0),
	('01a2e210-cf39-7027-b7fc-2b91489287d2', '', 'FR', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 'Reservoirs cost too much.', 'EN', 'DVe4HzHDnYWrpjRCH_Me4rLdSavMaqxgFopTMIrMqc4', 3, '2027-01-04 18:58:02.473739+00', '2027-01-04 18:58:02.453481+00', 0),
	('01a2e210-cf75-7055-8b79-98571beb886f', '', 'FR', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 'Dredging cost too much.', 'EN', 'y6D_8jku3Ss4h2hFwZ0uSqXX4LnyMHA4m8dPjrt1nlM', 3, '2027-01-04 18:58:02.473777+00', '2027-01-04 18:58:02.453481+00', 0),
	('01a2e210-cf8d-70d9-94bc-aa89dc49920d', '', 'FR', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 'Dredging', 'EN', 'e3ChFpMjwKAc5yzZo9C74MINuM0bEdejaGlNRd30W6E', 0, '2027-01-04 18:58:02.473795+00', '2027-01-04 18:58:02.453481+00', 0),
	('01a2e210-cf09-7006-8ad8-9a16208e3698', '', 'FR', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 'Droughts', 'EN', 'EmxAuNJESO1Ry20d_PG1MjDOSObAzAatv52uD3Qnk70', 3, '2027-01-04 18:58:02.473812+00', '2027-01-04 18:58:02.453481+00', 0),
	('01a2e210-cf10-7090-a394-b2667cf44cea', '', 'FR', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 'What helps in a dry summer?', 'EN', 'chcnSY_zCBJUrZH1O2K2xw0fe3rArQyeq9SS0zakriw', 0, '2027-01-04 18:58:02.473818+00', '2027-01-04 18:58:02.453481+00', 0),
	('01a2e210-cc6e-706f-89ba-d1f8c14f94db', '', 'FR', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', 'The port that borrows them.', 'EN', 'AFaaMYzdabCKQz4tmJmJmce9qvGaHDGh5KrxCtgoqkI', 1, '2027-01-04 18:58:01.847462+00', '2027-01-04 18:58:03.482903+00', 0),
	('01a2e210-cf55-700f-a0de-ff7fbe191cb5', '', 'FR', '01a2e210-ced5-7035-809f-bb1dee1eb07f', 'Reservoirs', 'EN', 'a9yZvUpQZCOrCrhueEq69_v5Q0ykcage7aYpeT5siW0', 0, '2027-01-04 18:58:02.473787+00', '2027-01-04 18:58:03.48791+00', 0);


--
-- Data for Name: translation_request; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.translation_request VALUES
	('01a2e210-c759-7035-9d1d-3b1f51a280a8', '', 'FR', '01a2e210-b315-70a9-95b8-9afc88b8ef8d', '01a2e210-b2e8-7079-b06d-df5f7e5ffb61');


--
-- Data for Name: translation_scan; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.translation_scan VALUES
	('01a2e210-ced5-7035-809f-bb1dee1eb07f', 51, '{EN,FR}'),
	('01a2e210-b315-70a9-95b8-9afc88b8ef8d', 127, '{EN,FR}');


--
-- Data for Name: translator; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.translator VALUES
	('01a2e210-b315-70a9-95b8-9afc88b8ef8d', '01a2e210-c660-7024-9188-1ea4b551419d'),
	('01a2e210-ced5-7035-809f-bb1dee1eb07f', '01a2e210-c660-7024-9188-1ea4b551419d');


--
-- Data for Name: used_key; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.used_key VALUES
	('qh1Qgis4KPmR0oRA-2PEZ5r4qNGW8wwSNuKwFLfl6YY', 'CjF-sDrYz67tsFFMMyrdfbGFA1R1RvlJPjcV_FRt2pA', '{"agendaItem": "01a2e210-ce96-70c7-90ba-28e3baf9d4c0"}', '2027-01-05 19:00:00+00');


--
-- Data for Name: vote; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.vote VALUES
	('01a2e210-b53a-7049-98be-3a3bfe14681c', '01a2e210-b2f5-708c-8c54-5195724e605c', 'FOR', '2027-01-04 18:57:55.581505+00', '01a2e210-b30a-7077-8845-2316b424f153', 'DEVICE'),
	('01a2e210-b53a-7049-98be-3a3bfe14681c', '01a2e210-b2f5-708d-b57b-481c61e8dc2d', 'FOR', '2027-01-04 18:57:55.60702+00', '01a2e210-b30a-7078-9caa-8837a3fd1480', 'DEVICE'),
	('01a2e210-b53a-7049-98be-3a3bfe14681c', '01a2e210-b2f5-708e-af97-644c0b09d4e8', 'FOR', '2027-01-04 18:57:55.625611+00', '01a2e210-b30a-7079-87a0-1a0e2d5637be', 'DEVICE'),
	('01a2e210-b53a-7049-98be-3a3bfe14681c', '01a2e210-b2f5-708f-9040-4b2bc6067c08', 'FOR', '2027-01-04 18:57:55.692575+00', '01a2e210-b30a-707a-86cd-a4d3e1a6f93e', 'DEVICE'),
	('01a2e210-b53a-7049-98be-3a3bfe14681c', '01a2e210-b2f5-7090-b4af-697031791f8b', 'FOR', '2027-01-04 18:57:55.718836+00', '01a2e210-b30a-707b-8363-3adacb766832', 'DEVICE'),
	('01a2e210-b53a-7049-98be-3a3bfe14681c', '01a2e210-b2f5-7091-85d6-ad43c53c2bda', 'FOR', '2027-01-04 18:57:55.731904+00', '01a2e210-b30a-707c-bc1a-5cd2e59cca54', 'DEVICE'),
	('01a2e210-b53a-7049-98be-3a3bfe14681c', '01a2e210-b2f5-7092-a1c1-17de6ceaa40a', 'FOR', '2027-01-04 18:57:55.751602+00', '01a2e210-b30a-707d-89b6-4dc5f774f290', 'DEVICE'),
	('01a2e210-b53a-7049-98be-3a3bfe14681c', '01a2e210-b2f5-7093-8162-8b6b612341e6', 'FOR', '2027-01-04 18:57:55.765137+00', '01a2e210-b30a-707e-9f02-6fe7549f37e7', 'DEVICE'),
	('01a2e210-b53a-7049-98be-3a3bfe14681c', '01a2e210-b2f5-7094-bd1a-bcb1205ee1f0', 'AGAINST', '2027-01-04 18:57:55.778101+00', '01a2e210-b30a-707f-9b60-7f4e339560d8', 'DEVICE'),
	('01a2e210-b53a-7049-98be-3a3bfe14681c', '01a2e210-b2f5-7095-9833-39c78bfb3349', 'AGAINST', '2027-01-04 18:57:55.791807+00', '01a2e210-b30a-7080-91c2-c9715c70fdcf', 'DEVICE'),
	('01a2e210-b6c1-7092-a7a9-10f2635418c4', '01a2e210-b2f5-708c-8c54-5195724e605c', 'FOR', '2027-01-04 18:57:55.95991+00', '01a2e210-b30a-7077-8845-2316b424f153', 'DEVICE'),
	('01a2e210-b6c1-7092-a7a9-10f2635418c4', '01a2e210-b2f5-708d-b57b-481c61e8dc2d', 'FOR', '2027-01-04 18:57:55.975974+00', '01a2e210-b30a-7078-9caa-8837a3fd1480', 'DEVICE'),
	('01a2e210-b6c1-7092-a7a9-10f2635418c4', '01a2e210-b2f5-708e-af97-644c0b09d4e8', 'FOR', '2027-01-04 18:57:56.002237+00', '01a2e210-b30a-7079-87a0-1a0e2d5637be', 'DEVICE'),
	('01a2e210-b6c1-7092-a7a9-10f2635418c4', '01a2e210-b2f5-708f-9040-4b2bc6067c08', 'AGAINST', '2027-01-04 18:57:56.026143+00', '01a2e210-b30a-707a-86cd-a4d3e1a6f93e', 'DEVICE'),
	('01a2e210-b6c1-7092-a7a9-10f2635418c4', '01a2e210-b2f5-7090-b4af-697031791f8b', 'AGAINST', '2027-01-04 18:57:56.045349+00', '01a2e210-b30a-707b-8363-3adacb766832', 'DEVICE'),
	('01a2e210-b6c1-7092-a7a9-10f2635418c4', '01a2e210-b2f5-7091-85d6-ad43c53c2bda', 'AGAINST', '2027-01-04 18:57:56.061867+00', '01a2e210-b30a-707c-bc1a-5cd2e59cca54', 'DEVICE'),
	('01a2e210-b6c1-7092-a7a9-10f2635418c4', '01a2e210-b2f5-7092-a1c1-17de6ceaa40a', 'AGAINST', '2027-01-04 18:57:56.075247+00', '01a2e210-b30a-707d-89b6-4dc5f774f290', 'DEVICE'),
	('01a2e210-b6c1-7092-a7a9-10f2635418c4', '01a2e210-b2f5-7093-8162-8b6b612341e6', 'AGAINST', '2027-01-04 18:57:56.097349+00', '01a2e210-b30a-707e-9f02-6fe7549f37e7', 'DEVICE'),
	('01a2e210-b6c1-7092-a7a9-10f2635418c4', '01a2e210-b2f5-7094-bd1a-bcb1205ee1f0', 'AGAINST', '2027-01-04 18:57:56.157573+00', '01a2e210-b30a-707f-9b60-7f4e339560d8', 'DEVICE'),
	('01a2e210-b6c1-7092-a7a9-10f2635418c4', '01a2e210-b2f5-7095-9833-39c78bfb3349', 'AGAINST', '2027-01-04 18:57:56.184539+00', '01a2e210-b30a-7080-91c2-c9715c70fdcf', 'DEVICE'),
	('01a2e210-bea0-70a4-9601-9d00f397856e', '01a2e210-b2f5-708c-8c54-5195724e605c', 'FOR', '2027-01-04 18:57:57.985568+00', '01a2e210-b30a-7077-8845-2316b424f153', 'DEVICE'),
	('01a2e210-bea0-70a4-9601-9d00f397856e', '01a2e210-b2f5-708d-b57b-481c61e8dc2d', 'FOR', '2027-01-04 18:57:57.998132+00', '01a2e210-b30a-7078-9caa-8837a3fd1480', 'DEVICE'),
	('01a2e210-bea0-70a4-9601-9d00f397856e', '01a2e210-b2f5-708e-af97-644c0b09d4e8', 'AGAINST', '2027-01-04 18:57:58.013212+00', '01a2e210-b30a-7079-87a0-1a0e2d5637be', 'DEVICE'),
	('01a2e210-bea0-70a4-9601-9d00f397856e', '01a2e210-b2f5-708f-9040-4b2bc6067c08', 'AGAINST', '2027-01-04 18:57:58.033624+00', '01a2e210-b30a-707a-86cd-a4d3e1a6f93e', 'DEVICE'),
	('01a2e210-bea0-70a4-9601-9d00f397856e', '01a2e210-b2f5-7090-b4af-697031791f8b', 'AGAINST', '2027-01-04 18:57:58.04564+00', '01a2e210-b30a-707b-8363-3adacb766832', 'DEVICE'),
	('01a2e210-bea0-70a4-9601-9d00f397856e', '01a2e210-b2f5-7091-85d6-ad43c53c2bda', 'AGAINST', '2027-01-04 18:57:58.068042+00', '01a2e210-b30a-707c-bc1a-5cd2e59cca54', 'DEVICE'),
	('01a2e210-bea0-70a4-9601-9d00f397856e', '01a2e210-b2f5-7092-a1c1-17de6ceaa40a', 'AGAINST', '2027-01-04 18:57:58.091841+00', '01a2e210-b30a-707d-89b6-4dc5f774f290', 'DEVICE'),
	('01a2e210-bea0-70a4-9601-9d00f397856e', '01a2e210-b2f5-7093-8162-8b6b612341e6', 'AGAINST', '2027-01-04 18:57:58.104895+00', '01a2e210-b30a-707e-9f02-6fe7549f37e7', 'DEVICE'),
	('01a2e210-bea0-70a4-9601-9d00f397856e', '01a2e210-b2f5-7094-bd1a-bcb1205ee1f0', 'AGAINST', '2027-01-04 18:57:58.14251+00', '01a2e210-b30a-707f-9b60-7f4e339560d8', 'DEVICE'),
	('01a2e210-bea0-70a4-9601-9d00f397856e', '01a2e210-b2f5-7095-9833-39c78bfb3349', 'AGAINST', '2027-01-04 18:57:58.157908+00', '01a2e210-b30a-7080-91c2-c9715c70fdcf', 'DEVICE');


--
-- Data for Name: vote_intention; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: vote_record; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.vote_record VALUES
	('01a2e210-b53a-7049-98be-3a3bfe14681c', '01a2e210-b2f5-708c-8c54-5195724e605c', 1, 'FOR', '2027-01-04 18:57:55.581505+00', '01a2e210-b2e7-7039-b18c-ce30a52fecf8', NULL, 'DEVICE'),
	('01a2e210-b53a-7049-98be-3a3bfe14681c', '01a2e210-b2f5-708d-b57b-481c61e8dc2d', 1, 'FOR', '2027-01-04 18:57:55.60702+00', '01a2e210-b2e7-703b-9cc0-60ae29369082', NULL, 'DEVICE'),
	('01a2e210-b53a-7049-98be-3a3bfe14681c', '01a2e210-b2f5-708e-af97-644c0b09d4e8', 1, 'FOR', '2027-01-04 18:57:55.625611+00', '01a2e210-b2e8-7079-b06d-df5f7e5ffb61', NULL, 'DEVICE'),
	('01a2e210-b53a-7049-98be-3a3bfe14681c', '01a2e210-b2f5-708f-9040-4b2bc6067c08', 1, 'FOR', '2027-01-04 18:57:55.692575+00', '01a2e210-b2e8-707b-aad8-31c04cfd58d8', NULL, 'DEVICE'),
	('01a2e210-b53a-7049-98be-3a3bfe14681c', '01a2e210-b2f5-7090-b4af-697031791f8b', 1, 'FOR', '2027-01-04 18:57:55.718836+00', '01a2e210-b2e8-707d-b34a-a9b0bd8b2adf', NULL, 'DEVICE'),
	('01a2e210-b53a-7049-98be-3a3bfe14681c', '01a2e210-b2f5-7091-85d6-ad43c53c2bda', 1, 'FOR', '2027-01-04 18:57:55.731904+00', '01a2e210-b2e8-707f-adb1-4781f4d1c087', NULL, 'DEVICE'),
	('01a2e210-b53a-7049-98be-3a3bfe14681c', '01a2e210-b2f5-7092-a1c1-17de6ceaa40a', 1, 'FOR', '2027-01-04 18:57:55.751602+00', '01a2e210-b2e8-7081-9b74-6fbefa990ee1', NULL, 'DEVICE'),
	('01a2e210-b53a-7049-98be-3a3bfe14681c', '01a2e210-b2f5-7093-8162-8b6b612341e6', 1, 'FOR', '2027-01-04 18:57:55.765137+00', '01a2e210-b2e8-7083-afef-523bbe2c5d0b', NULL, 'DEVICE'),
	('01a2e210-b53a-7049-98be-3a3bfe14681c', '01a2e210-b2f5-7094-bd1a-bcb1205ee1f0', 1, 'AGAINST', '2027-01-04 18:57:55.778101+00', '01a2e210-b2e8-7085-9cb3-6e1eae152dc0', NULL, 'DEVICE'),
	('01a2e210-b53a-7049-98be-3a3bfe14681c', '01a2e210-b2f5-7095-9833-39c78bfb3349', 1, 'AGAINST', '2027-01-04 18:57:55.791807+00', '01a2e210-b2e8-7087-8833-54bf9dfb3e15', NULL, 'DEVICE'),
	('01a2e210-b6c1-7092-a7a9-10f2635418c4', '01a2e210-b2f5-708c-8c54-5195724e605c', 1, 'FOR', '2027-01-04 18:57:55.95991+00', '01a2e210-b2e7-7039-b18c-ce30a52fecf8', NULL, 'DEVICE'),
	('01a2e210-b6c1-7092-a7a9-10f2635418c4', '01a2e210-b2f5-708d-b57b-481c61e8dc2d', 1, 'FOR', '2027-01-04 18:57:55.975974+00', '01a2e210-b2e7-703b-9cc0-60ae29369082', NULL, 'DEVICE'),
	('01a2e210-b6c1-7092-a7a9-10f2635418c4', '01a2e210-b2f5-708e-af97-644c0b09d4e8', 1, 'FOR', '2027-01-04 18:57:56.002237+00', '01a2e210-b2e8-7079-b06d-df5f7e5ffb61', NULL, 'DEVICE'),
	('01a2e210-b6c1-7092-a7a9-10f2635418c4', '01a2e210-b2f5-708f-9040-4b2bc6067c08', 1, 'AGAINST', '2027-01-04 18:57:56.026143+00', '01a2e210-b2e8-707b-aad8-31c04cfd58d8', NULL, 'DEVICE'),
	('01a2e210-b6c1-7092-a7a9-10f2635418c4', '01a2e210-b2f5-7090-b4af-697031791f8b', 1, 'AGAINST', '2027-01-04 18:57:56.045349+00', '01a2e210-b2e8-707d-b34a-a9b0bd8b2adf', NULL, 'DEVICE'),
	('01a2e210-b6c1-7092-a7a9-10f2635418c4', '01a2e210-b2f5-7091-85d6-ad43c53c2bda', 1, 'AGAINST', '2027-01-04 18:57:56.061867+00', '01a2e210-b2e8-707f-adb1-4781f4d1c087', NULL, 'DEVICE'),
	('01a2e210-b6c1-7092-a7a9-10f2635418c4', '01a2e210-b2f5-7092-a1c1-17de6ceaa40a', 1, 'AGAINST', '2027-01-04 18:57:56.075247+00', '01a2e210-b2e8-7081-9b74-6fbefa990ee1', NULL, 'DEVICE'),
	('01a2e210-b6c1-7092-a7a9-10f2635418c4', '01a2e210-b2f5-7093-8162-8b6b612341e6', 1, 'AGAINST', '2027-01-04 18:57:56.097349+00', '01a2e210-b2e8-7083-afef-523bbe2c5d0b', NULL, 'DEVICE'),
	('01a2e210-b6c1-7092-a7a9-10f2635418c4', '01a2e210-b2f5-7094-bd1a-bcb1205ee1f0', 1, 'AGAINST', '2027-01-04 18:57:56.157573+00', '01a2e210-b2e8-7085-9cb3-6e1eae152dc0', NULL, 'DEVICE'),
	('01a2e210-b6c1-7092-a7a9-10f2635418c4', '01a2e210-b2f5-7095-9833-39c78bfb3349', 1, 'AGAINST', '2027-01-04 18:57:56.184539+00', '01a2e210-b2e8-7087-8833-54bf9dfb3e15', NULL, 'DEVICE'),
	('01a2e210-bea0-70a4-9601-9d00f397856e', '01a2e210-b2f5-708c-8c54-5195724e605c', 1, 'FOR', '2027-01-04 18:57:57.985568+00', '01a2e210-b2e7-7039-b18c-ce30a52fecf8', NULL, 'DEVICE'),
	('01a2e210-bea0-70a4-9601-9d00f397856e', '01a2e210-b2f5-708d-b57b-481c61e8dc2d', 1, 'FOR', '2027-01-04 18:57:57.998132+00', '01a2e210-b2e7-703b-9cc0-60ae29369082', NULL, 'DEVICE'),
	('01a2e210-bea0-70a4-9601-9d00f397856e', '01a2e210-b2f5-708e-af97-644c0b09d4e8', 1, 'AGAINST', '2027-01-04 18:57:58.013212+00', '01a2e210-b2e8-7079-b06d-df5f7e5ffb61', NULL, 'DEVICE'),
	('01a2e210-bea0-70a4-9601-9d00f397856e', '01a2e210-b2f5-708f-9040-4b2bc6067c08', 1, 'AGAINST', '2027-01-04 18:57:58.033624+00', '01a2e210-b2e8-707b-aad8-31c04cfd58d8', NULL, 'DEVICE'),
	('01a2e210-bea0-70a4-9601-9d00f397856e', '01a2e210-b2f5-7090-b4af-697031791f8b', 1, 'AGAINST', '2027-01-04 18:57:58.04564+00', '01a2e210-b2e8-707d-b34a-a9b0bd8b2adf', NULL, 'DEVICE'),
	('01a2e210-bea0-70a4-9601-9d00f397856e', '01a2e210-b2f5-7091-85d6-ad43c53c2bda', 1, 'AGAINST', '2027-01-04 18:57:58.068042+00', '01a2e210-b2e8-707f-adb1-4781f4d1c087', NULL, 'DEVICE'),
	('01a2e210-bea0-70a4-9601-9d00f397856e', '01a2e210-b2f5-7092-a1c1-17de6ceaa40a', 1, 'AGAINST', '2027-01-04 18:57:58.091841+00', '01a2e210-b2e8-7081-9b74-6fbefa990ee1', NULL, 'DEVICE'),
	('01a2e210-bea0-70a4-9601-9d00f397856e', '01a2e210-b2f5-7093-8162-8b6b612341e6', 1, 'AGAINST', '2027-01-04 18:57:58.104895+00', '01a2e210-b2e8-7083-afef-523bbe2c5d0b', NULL, 'DEVICE'),
	('01a2e210-bea0-70a4-9601-9d00f397856e', '01a2e210-b2f5-7094-bd1a-bcb1205ee1f0', 1, 'AGAINST', '2027-01-04 18:57:58.14251+00', '01a2e210-b2e8-7085-9cb3-6e1eae152dc0', NULL, 'DEVICE'),
	('01a2e210-bea0-70a4-9601-9d00f397856e', '01a2e210-b2f5-7095-9833-39c78bfb3349', 1, 'AGAINST', '2027-01-04 18:57:58.157908+00', '01a2e210-b2e8-7087-8833-54bf9dfb3e15', NULL, 'DEVICE');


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

SELECT pg_catalog.setval('public.migration_id_seq', 121, true);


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
-- Name: consensus_reservation consensus_reservation_ballot_id_delegation_id_number_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.consensus_reservation
    ADD CONSTRAINT consensus_reservation_ballot_id_delegation_id_number_key UNIQUE (ballot_id, delegation_id, number);


--
-- Name: consensus_reservation consensus_reservation_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.consensus_reservation
    ADD CONSTRAINT consensus_reservation_pk PRIMARY KEY (id);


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
-- Name: copied_person copied_person_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.copied_person
    ADD CONSTRAINT copied_person_pkey PRIMARY KEY (participation_id, original_id);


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
-- Name: former_venue former_venue_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.former_venue
    ADD CONSTRAINT former_venue_pkey PRIMARY KEY (id);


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
-- Name: join_admission join_admission_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.join_admission
    ADD CONSTRAINT join_admission_pkey PRIMARY KEY (delegate_id);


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
-- Name: late_translation late_translation_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.late_translation
    ADD CONSTRAINT late_translation_pk PRIMARY KEY (version_id, locale);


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
-- Name: practice_copy practice_copy_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.practice_copy
    ADD CONSTRAINT practice_copy_pkey PRIMARY KEY (conference_id);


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
-- Name: replaced_title replaced_title_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.replaced_title
    ADD CONSTRAINT replaced_title_pkey PRIMARY KEY (version_id, locale);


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
-- Name: spoken_entry spoken_entry_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.spoken_entry
    ADD CONSTRAINT spoken_entry_pk PRIMARY KEY (id);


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
-- Name: starter_secret starter_secret_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.starter_secret
    ADD CONSTRAINT starter_secret_pkey PRIMARY KEY (secret_hash, access_code_id);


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
-- Name: used_key used_key_key_hash_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.used_key
    ADD CONSTRAINT used_key_key_hash_pk PRIMARY KEY (key_hash);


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
-- Name: agenda_item_one_copy; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX agenda_item_one_copy ON public.agenda_item USING btree (plenary_item_id, round_table_id) WHERE (plenary_item_id IS NOT NULL);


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
-- Name: consensus_reservation_delegate_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX consensus_reservation_delegate_id_idx ON public.consensus_reservation USING btree (delegate_id);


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
-- Name: former_venue_conference_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX former_venue_conference_id_idx ON public.former_venue USING btree (conference_id);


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
-- Name: late_translation_filed_by_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX late_translation_filed_by_id_idx ON public.late_translation USING btree (filed_by_id);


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
-- Name: notice_spoken_entry_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX notice_spoken_entry_id_idx ON public.notice USING btree (spoken_entry_id);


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
-- Name: spoken_entry_delegation_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX spoken_entry_delegation_id_idx ON public.spoken_entry USING btree (delegation_id);


--
-- Name: spoken_entry_entered_by_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX spoken_entry_entered_by_id_idx ON public.spoken_entry USING btree (entered_by_id);


--
-- Name: spoken_entry_round_table_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX spoken_entry_round_table_id_idx ON public.spoken_entry USING btree (round_table_id);


--
-- Name: spoken_entry_subject_id_delegation_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX spoken_entry_subject_id_delegation_id_idx ON public.spoken_entry USING btree (subject_id, delegation_id);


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
-- Name: starter_secret_access_code_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX starter_secret_access_code_id_idx ON public.starter_secret USING btree (access_code_id);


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
-- Name: used_key_expires_at_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX used_key_expires_at_idx ON public.used_key USING btree (expires_at);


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
-- Name: consensus_reservation consensus_reservation_append_only; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER consensus_reservation_append_only BEFORE DELETE OR UPDATE OR TRUNCATE ON public.consensus_reservation FOR EACH STATEMENT EXECUTE FUNCTION public.refuse_change();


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
-- Name: late_translation late_translation_never_deleted; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER late_translation_never_deleted BEFORE DELETE OR TRUNCATE ON public.late_translation FOR EACH STATEMENT EXECUTE FUNCTION public.refuse_change();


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
-- Name: spoken_entry spoken_entry_never_deleted; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER spoken_entry_never_deleted BEFORE DELETE OR TRUNCATE ON public.spoken_entry FOR EACH STATEMENT EXECUTE FUNCTION public.refuse_change();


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
-- Name: agenda_item agenda_item_plenary_item_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.agenda_item
    ADD CONSTRAINT agenda_item_plenary_item_id_fk FOREIGN KEY (plenary_item_id) REFERENCES public.agenda_item(id);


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
-- Name: consensus_reservation consensus_reservation_ballot_id_delegation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.consensus_reservation
    ADD CONSTRAINT consensus_reservation_ballot_id_delegation_id_fk FOREIGN KEY (ballot_id, delegation_id) REFERENCES public.ballot_eligibility(ballot_id, delegation_id);


--
-- Name: consensus_reservation consensus_reservation_delegate_id_delegation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.consensus_reservation
    ADD CONSTRAINT consensus_reservation_delegate_id_delegation_id_fk FOREIGN KEY (delegate_id, delegation_id) REFERENCES public.delegate(id, delegation_id);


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
-- Name: copied_person copied_person_participation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.copied_person
    ADD CONSTRAINT copied_person_participation_id_fk FOREIGN KEY (participation_id) REFERENCES public.participation(id);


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
-- Name: former_venue former_venue_conference_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.former_venue
    ADD CONSTRAINT former_venue_conference_id_fk FOREIGN KEY (conference_id) REFERENCES public.conference(id);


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
-- Name: join_admission join_admission_delegate_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.join_admission
    ADD CONSTRAINT join_admission_delegate_id_fk FOREIGN KEY (delegate_id) REFERENCES public.delegate(id);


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
-- Name: late_translation late_translation_filed_by_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.late_translation
    ADD CONSTRAINT late_translation_filed_by_id_fk FOREIGN KEY (filed_by_id) REFERENCES public.participation(id);


--
-- Name: late_translation late_translation_version_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.late_translation
    ADD CONSTRAINT late_translation_version_id_fk FOREIGN KEY (version_id) REFERENCES public.recommendation_version(id);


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
-- Name: notice notice_spoken_entry_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.notice
    ADD CONSTRAINT notice_spoken_entry_id_fk FOREIGN KEY (spoken_entry_id) REFERENCES public.spoken_entry(id);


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
-- Name: practice_copy practice_copy_conference_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.practice_copy
    ADD CONSTRAINT practice_copy_conference_id_fk FOREIGN KEY (conference_id) REFERENCES public.conference(id);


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
-- Name: replaced_title replaced_title_version_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.replaced_title
    ADD CONSTRAINT replaced_title_version_id_fk FOREIGN KEY (version_id) REFERENCES public.recommendation_version(id);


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
-- Name: round_table round_table_split_item_id_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.round_table
    ADD CONSTRAINT round_table_split_item_id_id_fk FOREIGN KEY (split_item_id, id) REFERENCES public.agenda_item(id, round_table_id);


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
-- Name: spoken_entry spoken_entry_delegation_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.spoken_entry
    ADD CONSTRAINT spoken_entry_delegation_id_fk FOREIGN KEY (delegation_id) REFERENCES public.delegation(id);


--
-- Name: spoken_entry spoken_entry_entered_by_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.spoken_entry
    ADD CONSTRAINT spoken_entry_entered_by_id_fk FOREIGN KEY (entered_by_id) REFERENCES public.participation(id);


--
-- Name: spoken_entry spoken_entry_round_table_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.spoken_entry
    ADD CONSTRAINT spoken_entry_round_table_id_fk FOREIGN KEY (round_table_id) REFERENCES public.round_table(id);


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
-- Name: starter_secret starter_secret_access_code_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.starter_secret
    ADD CONSTRAINT starter_secret_access_code_id_fk FOREIGN KEY (access_code_id) REFERENCES public.access_code(id);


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


