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
IF TG_OP = 'UPDATE' THEN IF is_erasure(OLD.recommendation_id, to_jsonb(OLD), to_jsonb(NEW), '{"text": "[erased]", "amended_text": null, "edits": null, "changes": null, "cited": null, "before_adoption": null}') THEN RETURN NEW; END IF; END IF;
        RAISE EXCEPTION 'an amendment stays as it was moved' USING ERRCODE = 'integrity_constraint_violation';
      END $$;


--
-- Name: amendment_stays_settled(); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.amendment_stays_settled() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
      BEGIN
IF TG_OP = 'UPDATE' THEN IF is_erasure(OLD.recommendation_id, to_jsonb(OLD), to_jsonb(NEW), '{"text": "[erased]", "amended_text": null, "edits": null, "changes": null, "cited": null, "before_adoption": null}') THEN RETURN NEW; END IF; END IF;
        IF OLD.state IN ('ADOPTED', 'LAPSED') AND NEW.state IN ('PROPOSED', 'IN_ORDER') AND EXISTS (
          SELECT FROM ballot b JOIN annulment n ON n.ballot_id = b.id AND n.withdrawn_at IS NULL AND n.confirmed_at IS NULL
          WHERE b.recommendation_id = OLD.recommendation_id AND (b.amendment_id = OLD.id OR OLD.state = 'LAPSED' AND b.amendment_id IS NOT NULL)
        ) THEN RETURN NEW; END IF;
        RAISE EXCEPTION 'amendment is append-only, until a ballot is annulled' USING ERRCODE = 'integrity_constraint_violation';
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
-- Name: conclusions_while_draft(); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.conclusions_while_draft() RETURNS trigger
    LANGUAGE plpgsql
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
    AS $$
      BEGIN
IF TG_OP = 'DELETE' THEN IF is_deleting_conference(TG_RELID) THEN RETURN OLD; END IF; END IF; IF TG_OP = 'UPDATE' THEN IF is_erasure(draft_of_version(OLD.version_id), to_jsonb(OLD), to_jsonb(NEW), '{"text": "[erased]"}') THEN RETURN NEW; END IF; END IF;
        IF EXISTS (SELECT FROM recommendation_text WHERE version_id = OLD.version_id AND locale = OLD.locale AND conformity <> 'DRAFT') THEN
          RAISE EXCEPTION 'the text of a paragraph is settled' USING ERRCODE = 'integrity_constraint_violation';
        END IF;
        RETURN CASE TG_OP WHEN 'DELETE' THEN OLD ELSE NEW END;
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
    AS $$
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
    RETURN vector;
  END $$;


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
    posted_count integer DEFAULT 0 NOT NULL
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
    withdrawn_at timestamp with time zone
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
    ended boolean DEFAULT false NOT NULL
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
    recommendation_id uuid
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
    api_token_id uuid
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
    CONSTRAINT personal_data_record_kind CHECK ((kind = ANY (ARRAY['NAME_CORRECTED'::text, 'PERSON_ANONYMISED'::text, 'COMMENT_ERASED'::text, 'QUESTION_ERASED'::text, 'IDEA_ERASED'::text, 'DRAFT_ERASED'::text])))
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
    CONSTRAINT recommendation_number CHECK ((number > 0)),
    CONSTRAINT recommendation_removed CHECK (((removed_at IS NULL) OR (state = 'WITHDRAWN'::text))),
    CONSTRAINT recommendation_state CHECK ((state = ANY (ARRAY['DRAFT'::text, 'PROPOSED'::text, 'UNDER_CONSIDERATION'::text, 'ADOPTED'::text, 'NOT_ADOPTED'::text, 'DEFERRED'::text, 'WITHDRAWN'::text, 'FORWARDED'::text, 'MERGED'::text]))),
    CONSTRAINT recommendation_version CHECK ((current_version > 0))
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
    delegation_kind text NOT NULL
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
    closed_at timestamp with time zone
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
	('01a2c28e-1eab-70e4-8704-30a092093162', '01a2c28e-1ea6-70e7-8fa1-aebeaed58841', '\x9bbb8140574a8b5a025b8a58c6ca611f7a6a09f6b53ec3ae09113f75f8417042', '2026-12-29 16:07:03.596688+00', NULL, '2027-01-12 16:06:58.277+00', NULL, NULL, NULL, NULL, false),
	('01a2c28e-331b-70f1-b385-14c445faff11', '01a2c28e-329d-7067-9126-260c59391ba5', '\xe4ebc090e590955698cc98cbc149b1bf05858bc3a2af941aee54526282bdd618', '2026-12-29 16:07:08.828635+00', '01a2c28e-1ea6-70e7-8fa1-aebeaed58841', '2027-01-12 16:07:08.655+00', NULL, NULL, NULL, NULL, false),
	('01a2c28e-3387-70d2-9774-06bc8866d158', '01a2c28e-329c-7065-9697-77026600a207', '\x3af44e0eaabfb74f219b81361fadb11bb30ac24fd35f978080000ff13fb58f41', '2026-12-29 16:07:08.935844+00', '01a2c28e-329d-7067-9126-260c59391ba5', '2027-01-12 16:07:08.926+00', NULL, NULL, NULL, NULL, false),
	('01a2c28e-3388-702c-aee7-d5ab7b6e1de4', '01a2c28e-329c-7067-adcb-e5dc099eaa82', '\x1ba28857988e9e39a7166b526a649224f5669cdc06c422ec1203741f8272c48b', '2026-12-29 16:07:08.936941+00', '01a2c28e-329d-7067-9126-260c59391ba5', '2027-01-12 16:07:08.926+00', NULL, NULL, NULL, NULL, false),
	('01a2c28e-3389-700b-9e63-1cda10ef872b', '01a2c28e-329c-7069-b745-03864119030d', '\xed4e87829bee0b8ed5b12836411e0b9ccf29e81da4959846f5b99210b77f35be', '2026-12-29 16:07:08.937914+00', '01a2c28e-329d-7067-9126-260c59391ba5', '2027-01-12 16:07:08.926+00', NULL, NULL, NULL, NULL, false),
	('01a2c28e-338a-70d8-b3a6-5b1b26382741', '01a2c28e-329c-706b-bede-3523604944a6', '\x2390fdf0fabfaca29702f73a5d876efe4c78d99c673d2006bf382ae2e099e849', '2026-12-29 16:07:08.93896+00', '01a2c28e-329d-7067-9126-260c59391ba5', '2027-01-12 16:07:08.926+00', NULL, NULL, NULL, NULL, false),
	('01a2c28e-338b-70ce-aaaa-a5ecda871aca', '01a2c28e-329c-706d-8f30-74f97c5d87c6', '\xb7e4d1868386c2b241d13c3ee2c3c8ba174fd759f195287ddeda40374c10d80e', '2026-12-29 16:07:08.939835+00', '01a2c28e-329d-7067-9126-260c59391ba5', '2027-01-12 16:07:08.926+00', NULL, NULL, NULL, NULL, false),
	('01a2c28e-338c-709e-abae-ead3c7dcd3b7', '01a2c28e-329c-706f-8a6a-2c6e214d3280', '\xc5002a68993269860af39ed852daddcdfaab600121ff929ddb4d2598f7a23813', '2026-12-29 16:07:08.940826+00', '01a2c28e-329d-7067-9126-260c59391ba5', '2027-01-12 16:07:08.926+00', NULL, NULL, NULL, NULL, false),
	('01a2c28e-338d-7086-904b-58888c9d9298', '01a2c28e-329c-7071-b9a0-5980efd0c8ef', '\xebd7b7eb4e2976475ec09d5c5f39f7ce60066ae1e8acff5ed97797e50c11c4ab', '2026-12-29 16:07:08.941568+00', '01a2c28e-329d-7067-9126-260c59391ba5', '2027-01-12 16:07:08.926+00', NULL, NULL, NULL, NULL, false),
	('01a2c28e-338d-7087-8751-670cd82cbcf6', '01a2c28e-329d-7061-8319-24339c186207', '\x61bb2d2ab29172c57b0b214470714040dd14478e88f00507baed02d8ce017ef4', '2026-12-29 16:07:08.942378+00', '01a2c28e-329d-7067-9126-260c59391ba5', '2027-01-12 16:07:08.926+00', NULL, NULL, NULL, NULL, false),
	('01a2c28e-338e-70ad-bd6f-ed62fff8b902', '01a2c28e-329d-7063-98f0-27b4b00ca814', '\x57b91c6fb253b5dc20bdaaaf75360b8266489a54d96c24cf412889d02b9a7f3c', '2026-12-29 16:07:08.94318+00', '01a2c28e-329d-7067-9126-260c59391ba5', '2027-01-12 16:07:08.926+00', NULL, NULL, NULL, NULL, false),
	('01a2c28e-338f-70ba-9a5e-3cb5c118744d', '01a2c28e-329d-7065-8e00-e9cd10077db9', '\xe014b3c171f26de6e6b54350865b8c3982ac82013269b6706929834caa168908', '2026-12-29 16:07:08.943918+00', '01a2c28e-329d-7067-9126-260c59391ba5', '2027-01-12 16:07:08.926+00', NULL, NULL, NULL, NULL, false),
	('01a2c28e-3390-700a-9036-1618758b2334', '01a2c28e-329d-7069-93b4-0a47ec1458ab', '\x22893afea16795f823b506974f3b7d406636a43989d7711e86d63c6ad118a8ed', '2026-12-29 16:07:08.944524+00', '01a2c28e-329d-7067-9126-260c59391ba5', '2027-01-12 16:07:08.926+00', NULL, NULL, NULL, NULL, false);


--
-- Data for Name: account; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.account VALUES
	('01a2c28e-1ea6-70e7-8fa1-aebeaed58841', 'Administrator', true, '2026-12-29 16:07:03.589306+00', NULL, NULL),
	('01a2c28e-329c-7065-9697-77026600a207', 'Head of AT', false, '2026-12-29 16:07:08.654265+00', NULL, '01a2c28e-326f-705b-acce-5fe13a523d74'),
	('01a2c28e-329c-7067-adcb-e5dc099eaa82', 'Head of BG', false, '2026-12-29 16:07:08.654265+00', NULL, '01a2c28e-326f-705b-acce-5fe13a523d74'),
	('01a2c28e-329c-7069-b745-03864119030d', 'Head of CH', false, '2026-12-29 16:07:08.654265+00', NULL, '01a2c28e-326f-705b-acce-5fe13a523d74'),
	('01a2c28e-329c-706b-bede-3523604944a6', 'Head of CZ', false, '2026-12-29 16:07:08.654265+00', NULL, '01a2c28e-326f-705b-acce-5fe13a523d74'),
	('01a2c28e-329c-706d-8f30-74f97c5d87c6', 'Head of DE', false, '2026-12-29 16:07:08.654265+00', NULL, '01a2c28e-326f-705b-acce-5fe13a523d74'),
	('01a2c28e-329c-706f-8a6a-2c6e214d3280', 'Head of HR', false, '2026-12-29 16:07:08.654265+00', NULL, '01a2c28e-326f-705b-acce-5fe13a523d74'),
	('01a2c28e-329c-7071-b9a0-5980efd0c8ef', 'Head of HU', false, '2026-12-29 16:07:08.654265+00', NULL, '01a2c28e-326f-705b-acce-5fe13a523d74'),
	('01a2c28e-329d-7061-8319-24339c186207', 'Head of RO', false, '2026-12-29 16:07:08.654265+00', NULL, '01a2c28e-326f-705b-acce-5fe13a523d74'),
	('01a2c28e-329d-7063-98f0-27b4b00ca814', 'Head of SI', false, '2026-12-29 16:07:08.654265+00', NULL, '01a2c28e-326f-705b-acce-5fe13a523d74'),
	('01a2c28e-329d-7065-8e00-e9cd10077db9', 'Head of SK', false, '2026-12-29 16:07:08.654265+00', NULL, '01a2c28e-326f-705b-acce-5fe13a523d74'),
	('01a2c28e-329d-7067-9126-260c59391ba5', 'Secretariat', false, '2026-12-29 16:07:08.654265+00', NULL, '01a2c28e-326f-705b-acce-5fe13a523d74'),
	('01a2c28e-329d-7069-93b4-0a47ec1458ab', 'Chair', false, '2026-12-29 16:07:08.654265+00', NULL, '01a2c28e-326f-705b-acce-5fe13a523d74');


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
	('01a2c28e-32c6-707f-9f48-afb34af5cff1', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 1, 'Recommendations', 'DECISION', 'UNDER_DISCUSSION', NULL, '{}', NULL, false);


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
	('01a2c28e-3db5-706f-8428-2a88c568ea41', 'bff6ab356696c8974575b444f8772049f87714445482bda475b6b46de7c3deeb');


--
-- Data for Name: amendment; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.amendment VALUES
	('01a2c28e-39ad-70c0-86a8-ea329e721664', '01a2c28e-32cf-70d4-9bb9-68da17ba5163', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 1, 1, 'REPLACE', '0332bcd8-7797-48d8-92e1-77424c9890d8', NULL, NULL, NULL, 'Urges upstream authorities to report rising water within ten minutes.', NULL, NULL, 'PROPOSED', NULL, '01a2c28e-32a6-7064-8674-5c6a7c9d27c5', '01a2c28e-329c-7068-8cab-4860fa7d57db', '2026-12-29 16:07:10.503417+00', NULL, '[{"to": 64, "from": 57, "text": "ten minutes", "order": 1}]', '{}', NULL, NULL, NULL, false),
	('01a2c28e-3d8a-70b8-ad44-1b21935f7ac8', '01a2c28e-32d0-7062-b9e4-9e799c2e642a', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 1, 1, 'REPLACE', '723bd261-2ce9-4a59-9a37-5dd0198db738', NULL, NULL, NULL, 'Invites owners of dams to let eel, salmon and sturgeon pass.', NULL, NULL, 'ADOPTED', NULL, '01a2c28e-32a6-7065-9f79-2ec6af95b7d7', '01a2c28e-329c-706a-8286-1b00e4d41fcc', '2026-12-29 16:07:11.488916+00', '2026-12-29 16:07:11.62903+00', '[{"to": 29, "from": 29, "text": " eel,", "order": 1}]', '{}', NULL, '{"texts": [], "amendments": [], "titleTranslations": {}}', NULL, false);


--
-- Data for Name: amendment_acceptance; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: amendment_position; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.amendment_position VALUES
	('01a2c28e-39ad-70c0-86a8-ea329e721664', '8dfba31bf98fcb8828abec627ed9304fb5e70a43992ed422e0d522155f844d9e', '01a2c28e-32a6-7064-8674-5c6a7c9d27c5', 'SUPPORT', false, '2026-12-29 16:07:10.528915+00'),
	('01a2c28e-3d8a-70b8-ad44-1b21935f7ac8', 'bff6ab356696c8974575b444f8772049f87714445482bda475b6b46de7c3deeb', '01a2c28e-32a6-7065-9f79-2ec6af95b7d7', 'SUPPORT', false, '2026-12-29 16:07:11.515346+00');


--
-- Data for Name: amendment_text; Type: TABLE DATA; Schema: public; Owner: -
--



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
	('01a2c28e-32c2-700d-80c4-084b32bfd32d', '01a2c28e-32b6-706f-a373-99d94c9ba72f', '01a2c28e-329d-706a-8d04-58802a170063', '01a2c28e-326f-705b-acce-5fe13a523d74', 'FACILITATOR', '2026-12-29 16:07:08.654265+00', NULL);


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
	('01a2c28e-35ec-70d6-8e6d-d9b9792088d2', '01a2c28e-32b6-706f-a373-99d94c9ba72f', '01a2c28e-32cb-7019-805a-a55b7807e3ac', 1, '57a2e243d3c187f2b42ddd28d23a92ce44af616ff5c78643bc333e66e1c4b772', 'Shall RIVERS/1/PL/R.1, “One scale for all gauges”, be adopted?', 'RECORDED', 'SIMPLE', 'LIVE', 'DECLARED', '01a2c28e-3281-7095-a341-b0f0a51992d3', 10, 10, '2026-12-29 16:07:09.597148+00', '01a2c28e-329d-706a-8d04-58802a170063', NULL, '2026-12-29 16:07:09.819815+00', '01a2c28e-329d-706a-8d04-58802a170063', '2026-12-29 16:07:09.849164+00', NULL, 10, NULL, NULL, NULL, '1246b4ce07f190979e07ae5469724afa7b56018c6f70b7de5ded6ffcf989e370', '[{"locale":"EN","sha256":"5a8152591f02019bc654941afe6ceb7bcd7ed567e7c845f0a241de9c199685ae"}]', NULL, 1, NULL, '{}', NULL, '{"ar": "هل يُعتمد النص RIVERS/1/PL/R.1 المعنون «One scale for all gauges»؟", "es": "¿Se aprueba el texto RIVERS/1/PL/R.1, «One scale for all gauges»?", "fr": "Faut-il adopter le texte RIVERS/1/PL/R.1, « One scale for all gauges » ?"}', NULL, NULL, NULL),
	('01a2c28e-3730-709d-bdb2-93ddb98a7101', '01a2c28e-32b6-706f-a373-99d94c9ba72f', '01a2c28e-32ce-70b9-8669-e04676a81db1', 1, 'f1b22c5eac03a412033de2c4d11b789504d87b0287029fa69e388fba52cd1e31', 'Shall RIVERS/1/PL/R.2, “Fees at locks”, be adopted?', 'RECORDED', 'SIMPLE', 'LIVE', 'DECLARED', '01a2c28e-3281-7095-a341-b0f0a51992d3', 10, 10, '2026-12-29 16:07:09.890856+00', '01a2c28e-329d-706a-8d04-58802a170063', NULL, '2026-12-29 16:07:10.039399+00', '01a2c28e-329d-706a-8d04-58802a170063', '2026-12-29 16:07:10.064941+00', NULL, 10, NULL, NULL, NULL, '45f43cfcc15a61152d84529764c918b3146de9c6a736e6bb62784c3d7643284d', '[{"locale":"EN","sha256":"226de27cc5df6e01c27a08fd0ed1a7a1a6e098a79293ce504ea31d69957b5cf9"}]', NULL, 1, NULL, '{}', NULL, '{"ar": "هل يُعتمد النص RIVERS/1/PL/R.2 المعنون «Fees at locks»؟", "es": "¿Se aprueba el texto RIVERS/1/PL/R.2, «Fees at locks»?", "fr": "Faut-il adopter le texte RIVERS/1/PL/R.2, « Fees at locks » ?"}', NULL, NULL, NULL),
	('01a2c28e-3802-70c2-af81-d8f2fbc8d221', '01a2c28e-32b6-706f-a373-99d94c9ba72f', '01a2c28e-32cf-70d1-922c-0749cd1e479b', 1, '2e319350af311e956f75d97e410d11c4a52f996d9e1e725ee6c856b370c3e602', 'Shall RIVERS/1/PL/R.3, “Seat of the secretariat”, be adopted?', 'SECRET', 'SIMPLE', 'LIVE', 'DECLARED', '01a2c28e-3281-7095-a341-b0f0a51992d3', 10, 10, '2026-12-29 16:07:10.135457+00', '01a2c28e-329d-706a-8d04-58802a170063', NULL, '2026-12-29 16:07:10.446968+00', '01a2c28e-329d-706a-8d04-58802a170063', '2026-12-29 16:07:10.465529+00', NULL, 10, NULL, NULL, NULL, 'b11708052fa973049002070023783f58631a82e57d26dfacb8992d1ecca38bb7', '[{"locale":"EN","sha256":"9e6fba722ccae749b5b5ae5c93947b3def08a05854d2bd1fcce94bde816fef34"}]', NULL, 1, NULL, '{}', NULL, '{"ar": "هل يُعتمد النص RIVERS/1/PL/R.3 المعنون «Seat of the secretariat»؟", "es": "¿Se aprueba el texto RIVERS/1/PL/R.3, «Seat of the secretariat»?", "fr": "Faut-il adopter le texte RIVERS/1/PL/R.3, « Seat of the secretariat » ?"}', NULL, NULL, NULL),
	('01a2c28e-3c62-70b9-b9c8-3fe9582dfb71', '01a2c28e-32b6-706f-a373-99d94c9ba72f', '01a2c28e-32d0-7062-b9e4-9e799c2e642a', 1, '3d65130f0275b1f3cf74264a3dd43efd6f715be35574708597745bc99042447a', 'Shall no action be taken on RIVERS/1/PL/R.5, “Fish ladders”?', 'RECORDED', 'SIMPLE', 'LIVE', 'DECLARED', '01a2c28e-3281-7095-a341-b0f0a51992d3', 10, 10, '2026-12-29 16:07:11.221917+00', '01a2c28e-329d-706a-8d04-58802a170063', NULL, '2026-12-29 16:07:11.412332+00', '01a2c28e-329d-706a-8d04-58802a170063', '2026-12-29 16:07:11.458289+00', NULL, 10, NULL, NULL, NULL, '6b75dfa1dee276e7979735d744e0d15f4273c24de66f7f25e34ef76052cfdccc', '{"motion":"NO_ACTION","paragraphIds":null}', NULL, 1, NULL, '{}', NULL, '{"ar": "هل يُقرَّر عدم اتخاذ إجراء بشأن النص RIVERS/1/PL/R.5 المعنون «Fish ladders»؟", "es": "¿Se decide no adoptar medidas sobre el texto RIVERS/1/PL/R.5, «Fish ladders»?", "fr": "Faut-il renoncer à se prononcer sur le texte RIVERS/1/PL/R.5, « Fish ladders » ?"}', '01a2c28e-3c71-7021-b8ab-7cd308118b08', 'NO_ACTION', NULL),
	('01a2c28e-3db5-706f-8428-2a88c568ea41', '01a2c28e-32b6-706f-a373-99d94c9ba72f', '01a2c28e-32d0-7062-b9e4-9e799c2e642a', 1, '3d65130f0275b1f3cf74264a3dd43efd6f715be35574708597745bc99042447a', 'Shall RIVERS/1/PL/R.5/A.1, an amendment to “Fish ladders”, be adopted?', 'CONSENSUS', 'CONSENSUS', 'LIVE', 'DECLARED', '01a2c28e-3281-7095-a341-b0f0a51992d3', 10, 10, '2026-12-29 16:07:11.599513+00', '01a2c28e-329d-706a-8d04-58802a170063', NULL, '2026-12-29 16:07:11.613114+00', '01a2c28e-329d-706a-8d04-58802a170063', '2026-12-29 16:07:11.645256+00', NULL, 10, NULL, NULL, '01a2c28e-3d8a-70b8-ad44-1b21935f7ac8', '7a2f20f084d468095e732e21f60ca236e1bd05d95f2b4e25ea139245acb7c01a', '{"kind":"REPLACE","paragraphId":"723bd261-2ce9-4a59-9a37-5dd0198db738","paragraphKind":null,"parentId":null,"place":null,"text":"Invites owners of dams to let eel, salmon and sturgeon pass."}', NULL, 1, NULL, '{}', NULL, '{"ar": "هل يُعتمد التعديل RIVERS/1/PL/R.5/A.1 على النص المعنون «Fish ladders»؟", "es": "¿Se aprueba RIVERS/1/PL/R.5/A.1, una enmienda al texto «Fish ladders»?", "fr": "Faut-il adopter RIVERS/1/PL/R.5/A.1, un amendement au texte « Fish ladders » ?"}', NULL, NULL, NULL);


--
-- Data for Name: ballot_call; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: ballot_eligibility; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.ballot_eligibility VALUES
	('01a2c28e-35ec-70d6-8e6d-d9b9792088d2', '01a2c28e-32a6-7063-878b-d9e396b88185', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2c28e-35ec-70d6-8e6d-d9b9792088d2', '01a2c28e-32a6-7064-8674-5c6a7c9d27c5', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2c28e-35ec-70d6-8e6d-d9b9792088d2', '01a2c28e-32a6-7068-a659-40655c28b4ec', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2c28e-35ec-70d6-8e6d-d9b9792088d2', '01a2c28e-32a6-7066-aa16-edff64b6baf5', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2c28e-35ec-70d6-8e6d-d9b9792088d2', '01a2c28e-32a6-7067-882b-5ae343a51d81', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2c28e-35ec-70d6-8e6d-d9b9792088d2', '01a2c28e-32a6-7069-b7e4-02650298adcc', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2c28e-35ec-70d6-8e6d-d9b9792088d2', '01a2c28e-32a7-70e1-9369-3c159ca867d9', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2c28e-35ec-70d6-8e6d-d9b9792088d2', '01a2c28e-32a7-70e3-873e-631cd3f4bd4a', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2c28e-35ec-70d6-8e6d-d9b9792088d2', '01a2c28e-32a7-70e2-bc88-4ae8563a896e', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2c28e-35ec-70d6-8e6d-d9b9792088d2', '01a2c28e-32a6-7065-9f79-2ec6af95b7d7', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2c28e-3730-709d-bdb2-93ddb98a7101', '01a2c28e-32a6-7063-878b-d9e396b88185', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2c28e-3730-709d-bdb2-93ddb98a7101', '01a2c28e-32a6-7064-8674-5c6a7c9d27c5', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2c28e-3730-709d-bdb2-93ddb98a7101', '01a2c28e-32a6-7068-a659-40655c28b4ec', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2c28e-3730-709d-bdb2-93ddb98a7101', '01a2c28e-32a6-7066-aa16-edff64b6baf5', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2c28e-3730-709d-bdb2-93ddb98a7101', '01a2c28e-32a6-7067-882b-5ae343a51d81', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2c28e-3730-709d-bdb2-93ddb98a7101', '01a2c28e-32a6-7069-b7e4-02650298adcc', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2c28e-3730-709d-bdb2-93ddb98a7101', '01a2c28e-32a7-70e1-9369-3c159ca867d9', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2c28e-3730-709d-bdb2-93ddb98a7101', '01a2c28e-32a7-70e3-873e-631cd3f4bd4a', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2c28e-3730-709d-bdb2-93ddb98a7101', '01a2c28e-32a7-70e2-bc88-4ae8563a896e', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2c28e-3730-709d-bdb2-93ddb98a7101', '01a2c28e-32a6-7065-9f79-2ec6af95b7d7', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2c28e-3db5-706f-8428-2a88c568ea41', '01a2c28e-32a6-7063-878b-d9e396b88185', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2c28e-3db5-706f-8428-2a88c568ea41', '01a2c28e-32a6-7064-8674-5c6a7c9d27c5', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2c28e-3db5-706f-8428-2a88c568ea41', '01a2c28e-32a6-7068-a659-40655c28b4ec', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2c28e-3db5-706f-8428-2a88c568ea41', '01a2c28e-32a6-7066-aa16-edff64b6baf5', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2c28e-3db5-706f-8428-2a88c568ea41', '01a2c28e-32a6-7067-882b-5ae343a51d81', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2c28e-3db5-706f-8428-2a88c568ea41', '01a2c28e-32a6-7069-b7e4-02650298adcc', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2c28e-3db5-706f-8428-2a88c568ea41', '01a2c28e-32a7-70e1-9369-3c159ca867d9', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2c28e-3db5-706f-8428-2a88c568ea41', '01a2c28e-32a7-70e3-873e-631cd3f4bd4a', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2c28e-3db5-706f-8428-2a88c568ea41', '01a2c28e-32a7-70e2-bc88-4ae8563a896e', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2c28e-3db5-706f-8428-2a88c568ea41', '01a2c28e-32a6-7065-9f79-2ec6af95b7d7', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2c28e-3802-70c2-af81-d8f2fbc8d221', '01a2c28e-32a6-7063-878b-d9e396b88185', true, true, NULL, NULL, NULL, true, '01a2c28e-329c-7066-abbf-d82cb24d6c37', NULL, NULL),
	('01a2c28e-3802-70c2-af81-d8f2fbc8d221', '01a2c28e-32a6-7064-8674-5c6a7c9d27c5', true, true, NULL, NULL, NULL, true, '01a2c28e-329c-7068-8cab-4860fa7d57db', NULL, NULL),
	('01a2c28e-3802-70c2-af81-d8f2fbc8d221', '01a2c28e-32a6-7068-a659-40655c28b4ec', true, true, NULL, NULL, NULL, true, '01a2c28e-329c-7070-ba88-82789cfb0639', NULL, NULL),
	('01a2c28e-3802-70c2-af81-d8f2fbc8d221', '01a2c28e-32a6-7066-aa16-edff64b6baf5', true, true, NULL, NULL, NULL, true, '01a2c28e-329c-706c-9868-94456d2f62fa', NULL, NULL),
	('01a2c28e-3802-70c2-af81-d8f2fbc8d221', '01a2c28e-32a6-7067-882b-5ae343a51d81', true, true, NULL, NULL, NULL, true, '01a2c28e-329c-706e-b23f-bc6bb25b0354', NULL, NULL),
	('01a2c28e-3802-70c2-af81-d8f2fbc8d221', '01a2c28e-32a6-7069-b7e4-02650298adcc', true, true, NULL, NULL, NULL, true, '01a2c28e-329d-7060-95f5-642f1ad0f83e', NULL, NULL),
	('01a2c28e-3802-70c2-af81-d8f2fbc8d221', '01a2c28e-32a7-70e1-9369-3c159ca867d9', true, true, NULL, NULL, NULL, true, '01a2c28e-329d-7062-a3e1-43430a81954f', NULL, NULL),
	('01a2c28e-3802-70c2-af81-d8f2fbc8d221', '01a2c28e-32a7-70e3-873e-631cd3f4bd4a', true, true, NULL, NULL, NULL, true, '01a2c28e-329d-7066-93fa-59b8b5ddb1b0', NULL, NULL),
	('01a2c28e-3802-70c2-af81-d8f2fbc8d221', '01a2c28e-32a7-70e2-bc88-4ae8563a896e', true, true, NULL, NULL, NULL, true, '01a2c28e-329d-7064-899b-68fb9cc46a6c', NULL, NULL),
	('01a2c28e-3802-70c2-af81-d8f2fbc8d221', '01a2c28e-32a6-7065-9f79-2ec6af95b7d7', true, true, NULL, NULL, NULL, true, '01a2c28e-329c-706a-8286-1b00e4d41fcc', NULL, NULL),
	('01a2c28e-3c62-70b9-b9c8-3fe9582dfb71', '01a2c28e-32a6-7063-878b-d9e396b88185', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2c28e-3c62-70b9-b9c8-3fe9582dfb71', '01a2c28e-32a6-7064-8674-5c6a7c9d27c5', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2c28e-3c62-70b9-b9c8-3fe9582dfb71', '01a2c28e-32a6-7068-a659-40655c28b4ec', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2c28e-3c62-70b9-b9c8-3fe9582dfb71', '01a2c28e-32a6-7066-aa16-edff64b6baf5', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2c28e-3c62-70b9-b9c8-3fe9582dfb71', '01a2c28e-32a6-7067-882b-5ae343a51d81', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2c28e-3c62-70b9-b9c8-3fe9582dfb71', '01a2c28e-32a6-7069-b7e4-02650298adcc', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2c28e-3c62-70b9-b9c8-3fe9582dfb71', '01a2c28e-32a7-70e1-9369-3c159ca867d9', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2c28e-3c62-70b9-b9c8-3fe9582dfb71', '01a2c28e-32a7-70e3-873e-631cd3f4bd4a', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2c28e-3c62-70b9-b9c8-3fe9582dfb71', '01a2c28e-32a7-70e2-bc88-4ae8563a896e', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2c28e-3c62-70b9-b9c8-3fe9582dfb71', '01a2c28e-32a6-7065-9f79-2ec6af95b7d7', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL);


--
-- Data for Name: ballot_seal; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.ballot_seal VALUES
	('01a2c28e-3802-70c2-af81-d8f2fbc8d221', '9c014e7c-371c-1f06-ec86-47bfe0649320', '\x2270bddf1232857180ff266e9d510b329a98e153fd60db385e0e93e4a3a36d4a', NULL);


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
	('01a2c28e-39e8-7064-867c-497a752b5fee', '01a2c28e-32b6-706f-a373-99d94c9ba72f', '01a2c28e-32c6-707f-9f48-afb34af5cff1', 'What hinders shipping most?', 'EN', '{}', false, false, false, 2);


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
	('01a2c28e-35d2-7077-9730-b4d93edbc641', '01a2c28e-32b6-706f-a373-99d94c9ba72f', '01a2c28e-32cb-7019-805a-a55b7807e3ac', NULL, '01a2c28e-329c-7066-abbf-d82cb24d6c37', 'Austria supports this.', 'BODY', '2026-12-29 16:07:09.516471+00', NULL, NULL, NULL, NULL, NULL, NULL, '[]', '{}', '{}', NULL, NULL),
	('01a2c28e-3e3c-7099-b490-30906d852fbd', '01a2c28e-32b6-706f-a373-99d94c9ba72f', '01a2c28e-32d0-7062-b9e4-9e799c2e642a', NULL, '01a2c28e-329c-706c-9868-94456d2f62fa', '[erased]', 'BODY', '2026-12-29 16:07:11.672238+00', '2026-12-29 16:07:11.750642+00', NULL, NULL, NULL, NULL, NULL, '[]', '{}', '{}', NULL, NULL);


--
-- Data for Name: comment_edit; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: conclusion_item; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.conclusion_item VALUES
	('01a2c28e-326f-705b-acce-5fe13a523d74', 1, '01a2c28e-32cf-70d1-922c-0749cd1e479b'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 2, '01a2c28e-32cb-7019-805a-a55b7807e3ac');


--
-- Data for Name: conclusion_preamble; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.conclusion_preamble VALUES
	('01a2c28e-326f-705b-acce-5fe13a523d74', 'EN', 'The river authorities, meeting in Ljubljana, have agreed as follows.');


--
-- Data for Name: conclusions; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.conclusions VALUES
	('01a2c28e-326f-705b-acce-5fe13a523d74', 1, '01a2c28e-329d-7068-a90e-5d23e66c9736', '2026-12-29 16:07:11.783971+00', '2026-12-29 16:07:11.836021+00', '01a2c28e-329d-7068-a90e-5d23e66c9736', '6b6f9e37669816a5557d2bbbdd434441fe611ccc2c6573ec530224ae4e3ada46');


--
-- Data for Name: conference; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.conference VALUES
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-326f-705c-91eb-1370306fac86', 1, 'First Annual Meeting of River Authorities', NULL, 'Ljubljana', '2026-05-11', '2026-05-12', 'Europe/Ljubljana', '{EN}', 'IN_SESSION', '01a2c28e-3281-7095-a341-b0f0a51992d3', NULL, NULL, false, 1, '{}', true, 'Annual Meeting of River Authorities');


--
-- Data for Name: consensus_objection; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: consultation; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: consultation_question; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: contact; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: credential_decision; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: decision; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.decision VALUES
	('01a2c28e-35ec-70d6-8e6d-d9b9792088d2', 'ADOPTED', 'SIMPLE', 8, 2, 0, 10, 10, 10, 10, 6, 6, 2, 'Adopted: 8 for, 2 against, 0 abstentions, 0 of 10 entitled did not vote. More than 1/2 of the votes for and against: 8 of 10, 6 needed. 10 of 10 delegations were present; the quorum is 6.', 'Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.', '2026-12-29 16:07:09.823285+00', 0, 10, 'd971b49625a4caf300a71a036ba325858fbf8e314936d8e39120b07e56aa6681', 'a4dbb74762b2b0d1b1df677d339d40eb3eadc11263f771e2490a8104c7234220', NULL, 2),
	('01a2c28e-3730-709d-bdb2-93ddb98a7101', 'NOT_ADOPTED', 'SIMPLE', 3, 7, 0, 10, 10, 10, 10, 6, 6, -3, 'Not adopted: 3 for, 7 against, 0 abstentions, 0 of 10 entitled did not vote. More than 1/2 of the votes for and against: 3 of 10, 6 needed. 10 of 10 delegations were present; the quorum is 6.', 'Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.', '2026-12-29 16:07:10.046436+00', 0, 10, 'da4c6705e00823f5ecf1fd7360d3155af8d52771359a5fdb1866665575fd0878', '7cdfe416919eded3e04cc484160c9a8e0cda89562b31101c96bf2efab2a02cf0', NULL, 2),
	('01a2c28e-3802-70c2-af81-d8f2fbc8d221', 'ADOPTED', 'SIMPLE', 7, 3, 0, 10, 10, 10, 10, 6, 6, 1, 'Adopted: 7 for, 3 against, 0 abstentions, 0 of 10 entitled did not vote. More than 1/2 of the votes for and against: 7 of 10, 6 needed. 10 of 10 delegations were present; the quorum is 6.', 'Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.', '2026-12-29 16:07:10.449136+00', 0, 10, '23b32dc60a70df080401545858424799a914e6fbc442c90d73b2d9186aa65b8d', '9dfb4511691e61293db0a3e0d5d1bb27c8cd00352090b2d0164a34b29c4ceda6', 10, 2),
	('01a2c28e-3c62-70b9-b9c8-3fe9582dfb71', 'NOT_ADOPTED', 'SIMPLE', 2, 8, 0, 10, 10, 10, 10, 6, 6, -4, 'Not adopted: 2 for, 8 against, 0 abstentions, 0 of 10 entitled did not vote. More than 1/2 of the votes for and against: 2 of 10, 6 needed. 10 of 10 delegations were present; the quorum is 6.', 'Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.', '2026-12-29 16:07:11.427527+00', 0, 10, 'ee5029dad83b8aa5aff315f94a004edc9e326a944619d101331f7f73f44755a2', 'e4bd7c5e581671e00f87a0ffdd1e6a32ed286d267aa09f0b700d94b1bac30ed8', NULL, 2),
	('01a2c28e-3db5-706f-8428-2a88c568ea41', 'ADOPTED', 'CONSENSUS', 0, 0, 0, 10, 10, 10, 10, 6, 0, 0, 'Adopted by consensus: Nobody objected. 10 of 10 delegations were present; the quorum is 6.', 'Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.', '2026-12-29 16:07:11.616339+00', 0, 10, 'ce7013f616a4d3a3f9399476efd46f4195e56163ae66fe59de9da83b2064f6ed', 'f0839e436192478e200a5d40030b2e5258e323c92b3239d62cadb617579ff93f', NULL, 2);


--
-- Data for Name: delegate; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.delegate VALUES
	('01a2c28e-32b0-7012-99e5-ef388a37ca3b', '01a2c28e-32a6-7063-878b-d9e396b88185', '01a2c28e-329c-7066-abbf-d82cb24d6c37', '01a2c28e-326f-705b-acce-5fe13a523d74', 'HEAD', NULL),
	('01a2c28e-32b0-7013-9324-98d7007ce253', '01a2c28e-32a6-7064-8674-5c6a7c9d27c5', '01a2c28e-329c-7068-8cab-4860fa7d57db', '01a2c28e-326f-705b-acce-5fe13a523d74', 'HEAD', NULL),
	('01a2c28e-32b0-7014-8aaa-1e8381ca6a57', '01a2c28e-32a6-7065-9f79-2ec6af95b7d7', '01a2c28e-329c-706a-8286-1b00e4d41fcc', '01a2c28e-326f-705b-acce-5fe13a523d74', 'HEAD', NULL),
	('01a2c28e-32b0-7015-a359-10a3231d43df', '01a2c28e-32a6-7066-aa16-edff64b6baf5', '01a2c28e-329c-706c-9868-94456d2f62fa', '01a2c28e-326f-705b-acce-5fe13a523d74', 'HEAD', NULL),
	('01a2c28e-32b0-7016-acae-50aded290757', '01a2c28e-32a6-7067-882b-5ae343a51d81', '01a2c28e-329c-706e-b23f-bc6bb25b0354', '01a2c28e-326f-705b-acce-5fe13a523d74', 'HEAD', NULL),
	('01a2c28e-32b0-7017-a6f9-488edf19ea81', '01a2c28e-32a6-7068-a659-40655c28b4ec', '01a2c28e-329c-7070-ba88-82789cfb0639', '01a2c28e-326f-705b-acce-5fe13a523d74', 'HEAD', NULL),
	('01a2c28e-32b0-7018-873b-6ee35cb893ca', '01a2c28e-32a6-7069-b7e4-02650298adcc', '01a2c28e-329d-7060-95f5-642f1ad0f83e', '01a2c28e-326f-705b-acce-5fe13a523d74', 'HEAD', NULL),
	('01a2c28e-32b0-7019-855c-c7e089909d6f', '01a2c28e-32a7-70e1-9369-3c159ca867d9', '01a2c28e-329d-7062-a3e1-43430a81954f', '01a2c28e-326f-705b-acce-5fe13a523d74', 'HEAD', NULL),
	('01a2c28e-32b0-701a-b44d-e930c41796dc', '01a2c28e-32a7-70e2-bc88-4ae8563a896e', '01a2c28e-329d-7064-899b-68fb9cc46a6c', '01a2c28e-326f-705b-acce-5fe13a523d74', 'HEAD', NULL),
	('01a2c28e-32b0-701b-84bb-76854d0307f4', '01a2c28e-32a7-70e3-873e-631cd3f4bd4a', '01a2c28e-329d-7066-93fa-59b8b5ddb1b0', '01a2c28e-326f-705b-acce-5fe13a523d74', 'HEAD', NULL);


--
-- Data for Name: delegation; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.delegation VALUES
	('01a2c28e-32a6-7063-878b-d9e396b88185', '01a2c28e-326f-705b-acce-5fe13a523d74', 'AT', NULL, 'MEMBER', '01a2c28e-3297-70a5-8db1-d3907ec73612', 'ACCEPTED', false, '{"ar": "النمسا", "en": "Austria", "es": "Austria", "fr": "Autriche"}', NULL, 1),
	('01a2c28e-32a6-7064-8674-5c6a7c9d27c5', '01a2c28e-326f-705b-acce-5fe13a523d74', 'BG', NULL, 'MEMBER', '01a2c28e-3297-70a5-8db1-d3907ec73612', 'ACCEPTED', false, '{"ar": "بلغاريا", "en": "Bulgaria", "es": "Bulgaria", "fr": "Bulgarie"}', NULL, 2),
	('01a2c28e-32a6-7068-a659-40655c28b4ec', '01a2c28e-326f-705b-acce-5fe13a523d74', 'HR', NULL, 'MEMBER', '01a2c28e-3297-70a5-8db1-d3907ec73612', 'ACCEPTED', false, '{"ar": "كرواتيا", "en": "Croatia", "es": "Croacia", "fr": "Croatie"}', NULL, 3),
	('01a2c28e-32a6-7066-aa16-edff64b6baf5', '01a2c28e-326f-705b-acce-5fe13a523d74', 'CZ', NULL, 'MEMBER', '01a2c28e-3297-70a5-8db1-d3907ec73612', 'ACCEPTED', false, '{"ar": "تشيكيا", "en": "Czechia", "es": "Chequia", "fr": "Tchéquie"}', NULL, 4),
	('01a2c28e-32a6-7067-882b-5ae343a51d81', '01a2c28e-326f-705b-acce-5fe13a523d74', 'DE', NULL, 'MEMBER', '01a2c28e-3297-70a5-8db1-d3907ec73612', 'ACCEPTED', false, '{"ar": "ألمانيا", "en": "Germany", "es": "Alemania", "fr": "Allemagne"}', NULL, 5),
	('01a2c28e-32a6-7069-b7e4-02650298adcc', '01a2c28e-326f-705b-acce-5fe13a523d74', 'HU', NULL, 'MEMBER', '01a2c28e-3297-70a5-8db1-d3907ec73612', 'ACCEPTED', false, '{"ar": "هنغاريا", "en": "Hungary", "es": "Hungría", "fr": "Hongrie"}', NULL, 6),
	('01a2c28e-32a7-70e1-9369-3c159ca867d9', '01a2c28e-326f-705b-acce-5fe13a523d74', 'RO', NULL, 'MEMBER', '01a2c28e-3297-70a5-8db1-d3907ec73612', 'ACCEPTED', false, '{"ar": "رومانيا", "en": "Romania", "es": "Rumania", "fr": "Roumanie"}', NULL, 7),
	('01a2c28e-32a7-70e3-873e-631cd3f4bd4a', '01a2c28e-326f-705b-acce-5fe13a523d74', 'SK', NULL, 'MEMBER', '01a2c28e-3297-70a5-8db1-d3907ec73612', 'ACCEPTED', false, '{"ar": "سلوفاكيا", "en": "Slovakia", "es": "Eslovaquia", "fr": "Slovaquie"}', NULL, 8),
	('01a2c28e-32a7-70e2-bc88-4ae8563a896e', '01a2c28e-326f-705b-acce-5fe13a523d74', 'SI', NULL, 'MEMBER', '01a2c28e-3297-70a5-8db1-d3907ec73612', 'ACCEPTED', false, '{"ar": "سلوفينيا", "en": "Slovenia", "es": "Eslovenia", "fr": "Slovénie"}', NULL, 9),
	('01a2c28e-32a6-7065-9f79-2ec6af95b7d7', '01a2c28e-326f-705b-acce-5fe13a523d74', 'CH', NULL, 'MEMBER', '01a2c28e-3297-70a5-8db1-d3907ec73612', 'ACCEPTED', false, '{"ar": "سويسرا", "en": "Switzerland", "es": "Suiza", "fr": "Suisse"}', NULL, 10);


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
-- Data for Name: emblem; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: failed_attempt; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: hall_screen; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: idea; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.idea VALUES
	('01a2c28e-39fa-70a2-99dd-06d5a4af3dab', '01a2c28e-32b6-706f-a373-99d94c9ba72f', '01a2c28e-39e8-7064-867c-497a752b5fee', '01a2c28e-32a6-7063-878b-d9e396b88185', false, NULL, '01a2c28e-3a82-7003-84cd-f44556f1c515', '2026-12-29 16:07:10.583522+00', NULL),
	('01a2c28e-3a9e-701d-a79c-229b2887b42b', '01a2c28e-32b6-706f-a373-99d94c9ba72f', '01a2c28e-39e8-7064-867c-497a752b5fee', '01a2c28e-32a6-7064-8674-5c6a7c9d27c5', false, NULL, '01a2c28e-3b2e-70ce-9c07-6d75918cf327', '2026-12-29 16:07:10.744529+00', NULL);


--
-- Data for Name: idea_support; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.idea_support VALUES
	('01a2c28e-39fa-70a2-99dd-06d5a4af3dab', '01a2c28e-32a6-7065-9f79-2ec6af95b7d7'),
	('01a2c28e-3a9e-701d-a79c-229b2887b42b', '01a2c28e-32a6-7065-9f79-2ec6af95b7d7');


--
-- Data for Name: idea_topic; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.idea_topic VALUES
	('01a2c28e-3a82-7003-84cd-f44556f1c515', '01a2c28e-32b6-706f-a373-99d94c9ba72f', '01a2c28e-39e8-7064-867c-497a752b5fee', 'Low water', 'EN', '{}', false, NULL),
	('01a2c28e-3b2e-70ce-9c07-6d75918cf327', '01a2c28e-32b6-706f-a373-99d94c9ba72f', '01a2c28e-39e8-7064-867c-497a752b5fee', 'Old locks', 'EN', '{}', false, NULL);


--
-- Data for Name: idea_wording; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.idea_wording VALUES
	('01a2c28e-39fd-70aa-bdf7-ed094331bd84', '01a2c28e-39fa-70a2-99dd-06d5a4af3dab', 1, 'CHALLENGE', 'Barges run half empty in August.', 'EN', '01a2c28e-329c-7066-abbf-d82cb24d6c37', '2026-12-29 16:07:10.583522+00'),
	('01a2c28e-3aa1-703d-98ee-806fef6b20e2', '01a2c28e-3a9e-701d-a79c-229b2887b42b', 1, 'CHALLENGE', 'Repairs close our locks for weeks.', 'EN', '01a2c28e-329c-7068-8cab-4860fa7d57db', '2026-12-29 16:07:10.744529+00');


--
-- Data for Name: intervention; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: key_directory; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.key_directory VALUES
	(1, '9c014e7c-371c-1f06-ec86-47bfe0649320', '2026-12-29 16:07:03.567124+00', '9731a47f5936e1dba3a7522d6fe796ab', 'dc85b00e3c45409908e4832de9a5e984');


--
-- Data for Name: live_event; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.live_event VALUES
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-326f-705b-acce-5fe13a523d74', 1, '2026-12-29 16:07:08.850037+00', 'CONFERENCE_LOADED', '{"isDemo": false, "people": 12, "roundTables": 1}', NULL, false, NULL, 26455877, 0, '01a2c28e-1ea6-70e7-8fa1-aebeaed58841', NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-326f-705b-acce-5fe13a523d74', 2, '2026-12-29 16:07:08.946636+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2c28e-329c-7065-9697-77026600a207"}', NULL, false, NULL, 260155126, 26455877, '01a2c28e-329d-7067-9126-260c59391ba5', NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-326f-705b-acce-5fe13a523d74', 3, '2026-12-29 16:07:08.946659+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2c28e-329c-7067-adcb-e5dc099eaa82"}', NULL, false, NULL, 5421142, 260155126, '01a2c28e-329d-7067-9126-260c59391ba5', NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-326f-705b-acce-5fe13a523d74', 4, '2026-12-29 16:07:08.946691+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2c28e-329c-7069-b745-03864119030d"}', NULL, false, NULL, 1895334188, 5421142, '01a2c28e-329d-7067-9126-260c59391ba5', NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-326f-705b-acce-5fe13a523d74', 5, '2026-12-29 16:07:08.946696+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2c28e-329c-706b-bede-3523604944a6"}', NULL, false, NULL, 1500416855, 1895334188, '01a2c28e-329d-7067-9126-260c59391ba5', NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-326f-705b-acce-5fe13a523d74', 6, '2026-12-29 16:07:08.946701+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2c28e-329c-706d-8f30-74f97c5d87c6"}', NULL, false, NULL, 1551851581, 1500416855, '01a2c28e-329d-7067-9126-260c59391ba5', NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-326f-705b-acce-5fe13a523d74', 7, '2026-12-29 16:07:08.946705+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2c28e-329c-706f-8a6a-2c6e214d3280"}', NULL, false, NULL, 1584144924, 1551851581, '01a2c28e-329d-7067-9126-260c59391ba5', NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-326f-705b-acce-5fe13a523d74', 8, '2026-12-29 16:07:08.94671+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2c28e-329c-7071-b9a0-5980efd0c8ef"}', NULL, false, NULL, 463800555, 1584144924, '01a2c28e-329d-7067-9126-260c59391ba5', NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-326f-705b-acce-5fe13a523d74', 9, '2026-12-29 16:07:08.946727+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2c28e-329d-7061-8319-24339c186207"}', NULL, false, NULL, 434617931, 463800555, '01a2c28e-329d-7067-9126-260c59391ba5', NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-326f-705b-acce-5fe13a523d74', 10, '2026-12-29 16:07:08.946732+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2c28e-329d-7063-98f0-27b4b00ca814"}', NULL, false, NULL, 1784572334, 434617931, '01a2c28e-329d-7067-9126-260c59391ba5', NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-326f-705b-acce-5fe13a523d74', 11, '2026-12-29 16:07:08.946736+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2c28e-329d-7065-8e00-e9cd10077db9"}', NULL, false, NULL, 62261162, 1784572334, '01a2c28e-329d-7067-9126-260c59391ba5', NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-326f-705b-acce-5fe13a523d74', 12, '2026-12-29 16:07:08.946741+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2c28e-329d-7069-93b4-0a47ec1458ab"}', NULL, false, NULL, 672358769, 62261162, '01a2c28e-329d-7067-9126-260c59391ba5', NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 1, '2026-12-29 16:07:09.140823+00', 'ROUND_TABLE_OPENED', '{}', NULL, false, NULL, 1791727854, 0, '01a2c28e-329d-7069-93b4-0a47ec1458ab', NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 2, '2026-12-29 16:07:09.198021+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 1, "required": 6}, "seatId": "01a2c28e-32bb-7091-8978-f64e634aeacc", "present": 1, "isPresent": true}', NULL, false, NULL, 1224482308, 1791727854, '01a2c28e-329c-7065-9697-77026600a207', NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 3, '2026-12-29 16:07:09.253862+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 2, "required": 6}, "seatId": "01a2c28e-32bb-7092-8f58-4833efd4ecd1", "present": 2, "isPresent": true}', NULL, false, NULL, 1690831624, 1224482308, '01a2c28e-329c-7067-adcb-e5dc099eaa82', NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 4, '2026-12-29 16:07:09.295302+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 3, "required": 6}, "seatId": "01a2c28e-32bb-7093-b297-1558ce79daaa", "present": 3, "isPresent": true}', NULL, false, NULL, 1831804292, 1690831624, '01a2c28e-329c-7069-b745-03864119030d', NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 5, '2026-12-29 16:07:09.320494+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 4, "required": 6}, "seatId": "01a2c28e-32bb-7094-bc2c-ddd156b771d5", "present": 4, "isPresent": true}', NULL, false, NULL, 1788461699, 1831804292, '01a2c28e-329c-706b-bede-3523604944a6', NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 6, '2026-12-29 16:07:09.364298+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 5, "required": 6}, "seatId": "01a2c28e-32bb-7095-80d5-d3b1e98e7cc4", "present": 5, "isPresent": true}', NULL, false, NULL, 169514429, 1788461699, '01a2c28e-329c-706d-8f30-74f97c5d87c6', NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 7, '2026-12-29 16:07:09.391549+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 6, "required": 6}, "seatId": "01a2c28e-32bb-7096-812f-f16079b27843", "present": 6, "isPresent": true}', NULL, false, NULL, 841338442, 169514429, '01a2c28e-329c-706f-8a6a-2c6e214d3280', NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 8, '2026-12-29 16:07:09.391574+00', 'QUORUM_REACHED', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 6, "required": 6}}', NULL, false, NULL, 1174535621, 841338442, '01a2c28e-329c-706f-8a6a-2c6e214d3280', NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 9, '2026-12-29 16:07:09.415057+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 7, "required": 6}, "seatId": "01a2c28e-32bb-7097-ba96-52e4bc408b3c", "present": 7, "isPresent": true}', NULL, false, NULL, 210840854, 1174535621, '01a2c28e-329c-7071-b9a0-5980efd0c8ef', NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 10, '2026-12-29 16:07:09.440031+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 8, "required": 6}, "seatId": "01a2c28e-32bb-7098-9898-0d8002faba6f", "present": 8, "isPresent": true}', NULL, false, NULL, 1319384383, 210840854, '01a2c28e-329d-7061-8319-24339c186207', NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 11, '2026-12-29 16:07:09.460155+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 9, "required": 6}, "seatId": "01a2c28e-32bb-7099-aaef-c1c5b4f39567", "present": 9, "isPresent": true}', NULL, false, NULL, 748873974, 1319384383, '01a2c28e-329d-7063-98f0-27b4b00ca814', NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 12, '2026-12-29 16:07:09.480013+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 10, "required": 6}, "seatId": "01a2c28e-32bb-709a-acdb-8f9fd078be56", "present": 10, "isPresent": true}', NULL, false, NULL, 1158444507, 748873974, '01a2c28e-329d-7065-8e00-e9cd10077db9', NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 13, '2026-12-29 16:07:09.502802+00', 'AGENDA_ITEM_TAKEN_UP', '{"previousId": null, "agendaItemId": "01a2c28e-32c6-707f-9f48-afb34af5cff1"}', NULL, false, NULL, 1453889718, 1158444507, '01a2c28e-329d-7069-93b4-0a47ec1458ab', NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 14, '2026-12-29 16:07:09.528909+00', 'COMMENT_POSTED', '{"audience": "BODY", "commentId": "01a2c28e-35d2-7077-9730-b4d93edbc641", "recommendationId": "01a2c28e-32cb-7019-805a-a55b7807e3ac"}', NULL, false, NULL, 1208685310, 1453889718, '01a2c28e-329c-7065-9697-77026600a207', '{"comment": [{"id": "01a2c28e-35d2-7077-9730-b4d93edbc641", "body": {"hash": "46586de0d7067b42fe2ae4b882160cf29927d94847bae7570d020fe0c19614d4", "salt": "ab8ab21c34500a6e04aef256678ca950"}, "quote": null, "audience": "BODY", "author_id": "01a2c28e-329c-7066-abbf-d82cb24d6c37", "parent_id": null, "posted_at": "2026-12-29T16:07:09.516471Z", "paragraph_id": null, "recommendation_id": "01a2c28e-32cb-7019-805a-a55b7807e3ac"}]}'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 15, '2026-12-29 16:07:09.608703+00', 'BALLOT_OPENED', '{"turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-35ec-70d6-8e6d-d9b9792088d2"}', NULL, false, NULL, 897824636, 1208685310, '01a2c28e-329d-7069-93b4-0a47ec1458ab', '{"ballot": [{"id": "01a2c28e-35ec-70d6-8e6d-d9b9792088d2", "mode": "RECORDED", "round": 1, "members": 10, "majority": "SIMPLE", "question": "Shall RIVERS/1/PL/R.1, “One scale for all gauges”, be adopted?", "opened_at": "2026-12-29T16:07:09.597148Z", "quorum_base": 10, "rule_set_id": "01a2c28e-3281-7095-a341-b0f0a51992d3", "amendment_id": null, "opened_by_id": "01a2c28e-329d-706a-8d04-58802a170063", "subject_hash": "1246b4ce07f190979e07ae5469724afa7b56018c6f70b7de5ded6ffcf989e370", "version_hash": "57a2e243d3c187f2b42ddd28d23a92ce44af616ff5c78643bc333e66e1c4b772", "majority_name": null, "supersedes_id": null, "round_table_id": "01a2c28e-32b6-706f-a373-99d94c9ba72f", "version_number": 1, "present_at_open": 10, "previous_round_id": null, "recommendation_id": "01a2c28e-32cb-7019-805a-a55b7807e3ac"}]}'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-35ec-70d6-8e6d-d9b9792088d2', 1, '2026-12-29 16:07:09.608731+00', 'BALLOT_OPENED', '{"turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-35ec-70d6-8e6d-d9b9792088d2"}', NULL, false, NULL, 897824636, 0, NULL, NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 16, '2026-12-29 16:07:09.652137+00', 'VOTE_CAST', '{"tally": {"for": 1, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 1, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-35ec-70d6-8e6d-d9b9792088d2", "delegationId": "01a2c28e-32a6-7063-878b-d9e396b88185"}', NULL, false, NULL, 1779998460, 897824636, '01a2c28e-329c-7065-9697-77026600a207', '{"vote_record": [{"at": "2026-12-29T16:07:09.648511Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2c28e-35ec-70d6-8e6d-d9b9792088d2", "delegate_id": "01a2c28e-32b0-7012-99e5-ef388a37ca3b", "delegation_id": "01a2c28e-32a6-7063-878b-d9e396b88185", "participation_id": "01a2c28e-329c-7066-abbf-d82cb24d6c37"}]}'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-35ec-70d6-8e6d-d9b9792088d2', 2, '2026-12-29 16:07:09.65216+00', 'VOTE_CAST', '{"tally": {"for": 1, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 1, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-35ec-70d6-8e6d-d9b9792088d2", "delegationId": "01a2c28e-32a6-7063-878b-d9e396b88185"}', NULL, false, NULL, 1779998460, 897824636, NULL, NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 17, '2026-12-29 16:07:09.667831+00', 'VOTE_CAST', '{"tally": {"for": 2, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 2, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-35ec-70d6-8e6d-d9b9792088d2", "delegationId": "01a2c28e-32a6-7064-8674-5c6a7c9d27c5"}', NULL, false, NULL, 1433169713, 1779998460, '01a2c28e-329c-7067-adcb-e5dc099eaa82', '{"vote_record": [{"at": "2026-12-29T16:07:09.665410Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2c28e-35ec-70d6-8e6d-d9b9792088d2", "delegate_id": "01a2c28e-32b0-7013-9324-98d7007ce253", "delegation_id": "01a2c28e-32a6-7064-8674-5c6a7c9d27c5", "participation_id": "01a2c28e-329c-7068-8cab-4860fa7d57db"}]}'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-35ec-70d6-8e6d-d9b9792088d2', 3, '2026-12-29 16:07:09.667856+00', 'VOTE_CAST', '{"tally": {"for": 2, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 2, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-35ec-70d6-8e6d-d9b9792088d2", "delegationId": "01a2c28e-32a6-7064-8674-5c6a7c9d27c5"}', NULL, false, NULL, 1433169713, 1779998460, NULL, NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 18, '2026-12-29 16:07:09.684894+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 3, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-35ec-70d6-8e6d-d9b9792088d2", "delegationId": "01a2c28e-32a6-7065-9f79-2ec6af95b7d7"}', NULL, false, NULL, 474753399, 1433169713, '01a2c28e-329c-7069-b745-03864119030d', '{"vote_record": [{"at": "2026-12-29T16:07:09.683694Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2c28e-35ec-70d6-8e6d-d9b9792088d2", "delegate_id": "01a2c28e-32b0-7014-8aaa-1e8381ca6a57", "delegation_id": "01a2c28e-32a6-7065-9f79-2ec6af95b7d7", "participation_id": "01a2c28e-329c-706a-8286-1b00e4d41fcc"}]}'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-35ec-70d6-8e6d-d9b9792088d2', 4, '2026-12-29 16:07:09.684914+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 3, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-35ec-70d6-8e6d-d9b9792088d2", "delegationId": "01a2c28e-32a6-7065-9f79-2ec6af95b7d7"}', NULL, false, NULL, 474753399, 1433169713, NULL, NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 19, '2026-12-29 16:07:09.704958+00', 'VOTE_CAST', '{"tally": {"for": 4, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 4, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-35ec-70d6-8e6d-d9b9792088d2", "delegationId": "01a2c28e-32a6-7066-aa16-edff64b6baf5"}', NULL, false, NULL, 446908793, 474753399, '01a2c28e-329c-706b-bede-3523604944a6', '{"vote_record": [{"at": "2026-12-29T16:07:09.703514Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2c28e-35ec-70d6-8e6d-d9b9792088d2", "delegate_id": "01a2c28e-32b0-7015-a359-10a3231d43df", "delegation_id": "01a2c28e-32a6-7066-aa16-edff64b6baf5", "participation_id": "01a2c28e-329c-706c-9868-94456d2f62fa"}]}'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-35ec-70d6-8e6d-d9b9792088d2', 5, '2026-12-29 16:07:09.704979+00', 'VOTE_CAST', '{"tally": {"for": 4, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 4, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-35ec-70d6-8e6d-d9b9792088d2", "delegationId": "01a2c28e-32a6-7066-aa16-edff64b6baf5"}', NULL, false, NULL, 446908793, 474753399, NULL, NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 20, '2026-12-29 16:07:09.727111+00', 'VOTE_CAST', '{"tally": {"for": 5, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 5, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-35ec-70d6-8e6d-d9b9792088d2", "delegationId": "01a2c28e-32a6-7067-882b-5ae343a51d81"}', NULL, false, NULL, 588559333, 446908793, '01a2c28e-329c-706d-8f30-74f97c5d87c6', '{"vote_record": [{"at": "2026-12-29T16:07:09.725633Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2c28e-35ec-70d6-8e6d-d9b9792088d2", "delegate_id": "01a2c28e-32b0-7016-acae-50aded290757", "delegation_id": "01a2c28e-32a6-7067-882b-5ae343a51d81", "participation_id": "01a2c28e-329c-706e-b23f-bc6bb25b0354"}]}'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-35ec-70d6-8e6d-d9b9792088d2', 6, '2026-12-29 16:07:09.727135+00', 'VOTE_CAST', '{"tally": {"for": 5, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 5, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-35ec-70d6-8e6d-d9b9792088d2", "delegationId": "01a2c28e-32a6-7067-882b-5ae343a51d81"}', NULL, false, NULL, 588559333, 446908793, NULL, NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 21, '2026-12-29 16:07:09.743982+00', 'VOTE_CAST', '{"tally": {"for": 6, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 6, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-35ec-70d6-8e6d-d9b9792088d2", "delegationId": "01a2c28e-32a6-7068-a659-40655c28b4ec"}', NULL, false, NULL, 1822060615, 588559333, '01a2c28e-329c-706f-8a6a-2c6e214d3280', '{"vote_record": [{"at": "2026-12-29T16:07:09.742487Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2c28e-35ec-70d6-8e6d-d9b9792088d2", "delegate_id": "01a2c28e-32b0-7017-a6f9-488edf19ea81", "delegation_id": "01a2c28e-32a6-7068-a659-40655c28b4ec", "participation_id": "01a2c28e-329c-7070-ba88-82789cfb0639"}]}'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-35ec-70d6-8e6d-d9b9792088d2', 7, '2026-12-29 16:07:09.744002+00', 'VOTE_CAST', '{"tally": {"for": 6, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 6, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-35ec-70d6-8e6d-d9b9792088d2", "delegationId": "01a2c28e-32a6-7068-a659-40655c28b4ec"}', NULL, false, NULL, 1822060615, 588559333, NULL, NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 22, '2026-12-29 16:07:09.757837+00', 'VOTE_CAST', '{"tally": {"for": 7, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 7, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-35ec-70d6-8e6d-d9b9792088d2", "delegationId": "01a2c28e-32a6-7069-b7e4-02650298adcc"}', NULL, false, NULL, 1354546492, 1822060615, '01a2c28e-329c-7071-b9a0-5980efd0c8ef', '{"vote_record": [{"at": "2026-12-29T16:07:09.756572Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2c28e-35ec-70d6-8e6d-d9b9792088d2", "delegate_id": "01a2c28e-32b0-7018-873b-6ee35cb893ca", "delegation_id": "01a2c28e-32a6-7069-b7e4-02650298adcc", "participation_id": "01a2c28e-329d-7060-95f5-642f1ad0f83e"}]}'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-35ec-70d6-8e6d-d9b9792088d2', 8, '2026-12-29 16:07:09.757944+00', 'VOTE_CAST', '{"tally": {"for": 7, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 7, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-35ec-70d6-8e6d-d9b9792088d2", "delegationId": "01a2c28e-32a6-7069-b7e4-02650298adcc"}', NULL, false, NULL, 1354546492, 1822060615, NULL, NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 23, '2026-12-29 16:07:09.771485+00', 'VOTE_CAST', '{"tally": {"for": 8, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 8, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-35ec-70d6-8e6d-d9b9792088d2", "delegationId": "01a2c28e-32a7-70e1-9369-3c159ca867d9"}', NULL, false, NULL, 669375180, 1354546492, '01a2c28e-329d-7061-8319-24339c186207', '{"vote_record": [{"at": "2026-12-29T16:07:09.770215Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2c28e-35ec-70d6-8e6d-d9b9792088d2", "delegate_id": "01a2c28e-32b0-7019-855c-c7e089909d6f", "delegation_id": "01a2c28e-32a7-70e1-9369-3c159ca867d9", "participation_id": "01a2c28e-329d-7062-a3e1-43430a81954f"}]}'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-35ec-70d6-8e6d-d9b9792088d2', 9, '2026-12-29 16:07:09.771506+00', 'VOTE_CAST', '{"tally": {"for": 8, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 8, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-35ec-70d6-8e6d-d9b9792088d2", "delegationId": "01a2c28e-32a7-70e1-9369-3c159ca867d9"}', NULL, false, NULL, 669375180, 1354546492, NULL, NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 24, '2026-12-29 16:07:09.783675+00', 'VOTE_CAST', '{"tally": {"for": 8, "abstain": 0, "against": 1}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 9, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-35ec-70d6-8e6d-d9b9792088d2", "delegationId": "01a2c28e-32a7-70e2-bc88-4ae8563a896e"}', NULL, false, NULL, 1132061273, 669375180, '01a2c28e-329d-7063-98f0-27b4b00ca814', '{"vote_record": [{"at": "2026-12-29T16:07:09.782156Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2c28e-35ec-70d6-8e6d-d9b9792088d2", "delegate_id": "01a2c28e-32b0-701a-b44d-e930c41796dc", "delegation_id": "01a2c28e-32a7-70e2-bc88-4ae8563a896e", "participation_id": "01a2c28e-329d-7064-899b-68fb9cc46a6c"}]}'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-35ec-70d6-8e6d-d9b9792088d2', 10, '2026-12-29 16:07:09.783699+00', 'VOTE_CAST', '{"tally": {"for": 8, "abstain": 0, "against": 1}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 9, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-35ec-70d6-8e6d-d9b9792088d2", "delegationId": "01a2c28e-32a7-70e2-bc88-4ae8563a896e"}', NULL, false, NULL, 1132061273, 669375180, NULL, NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 25, '2026-12-29 16:07:09.795994+00', 'VOTE_CAST', '{"tally": {"for": 8, "abstain": 0, "against": 2}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-35ec-70d6-8e6d-d9b9792088d2", "delegationId": "01a2c28e-32a7-70e3-873e-631cd3f4bd4a"}', NULL, false, NULL, 465472867, 1132061273, '01a2c28e-329d-7065-8e00-e9cd10077db9', '{"vote_record": [{"at": "2026-12-29T16:07:09.794625Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2c28e-35ec-70d6-8e6d-d9b9792088d2", "delegate_id": "01a2c28e-32b0-701b-84bb-76854d0307f4", "delegation_id": "01a2c28e-32a7-70e3-873e-631cd3f4bd4a", "participation_id": "01a2c28e-329d-7066-93fa-59b8b5ddb1b0"}]}'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-35ec-70d6-8e6d-d9b9792088d2', 11, '2026-12-29 16:07:09.796014+00', 'VOTE_CAST', '{"tally": {"for": 8, "abstain": 0, "against": 2}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-35ec-70d6-8e6d-d9b9792088d2", "delegationId": "01a2c28e-32a7-70e3-873e-631cd3f4bd4a"}', NULL, false, NULL, 465472867, 1132061273, NULL, NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 26, '2026-12-29 16:07:09.827356+00', 'BALLOT_CLOSED', '{"tally": {"for": 8, "abstain": 0, "against": 2}, "outcome": "ADOPTED", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-35ec-70d6-8e6d-d9b9792088d2"}', NULL, false, NULL, 585671080, 465472867, '01a2c28e-329d-7069-93b4-0a47ec1458ab', '{"decision": [{"margin": 2, "papers": null, "quorum": 6, "members": 10, "outcome": "ADOPTED", "citation": "Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.", "eligible": 10, "majority": "SIMPLE", "ballot_id": "01a2c28e-35ec-70d6-8e6d-d9b9792088d2", "roll_hash": "a4dbb74762b2b0d1b1df677d339d40eb3eadc11263f771e2490a8104c7234220", "threshold": 6, "votes_for": 8, "decided_at": "2026-12-29T16:07:09.823285Z", "objections": 0, "proof_hash": "d971b49625a4caf300a71a036ba325858fbf8e314936d8e39120b07e56aa6681", "abstentions": 0, "explanation": "Adopted: 8 for, 2 against, 0 abstentions, 0 of 10 entitled did not vote. More than 1/2 of the votes for and against: 8 of 10, 6 needed. 10 of 10 delegations were present; the quorum is 6.", "quorum_base": 10, "votes_against": 2, "present_at_open": 10, "counting_version": 2, "present_at_close": 10}]}'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-35ec-70d6-8e6d-d9b9792088d2', 12, '2026-12-29 16:07:09.827375+00', 'BALLOT_CLOSED', '{"tally": {"for": 8, "abstain": 0, "against": 2}, "outcome": "ADOPTED", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-35ec-70d6-8e6d-d9b9792088d2"}', NULL, false, NULL, 585671080, 465472867, NULL, NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 27, '2026-12-29 16:07:09.853574+00', 'DECISION_DECLARED', '{"ballotId": "01a2c28e-35ec-70d6-8e6d-d9b9792088d2"}', NULL, false, NULL, 1012391356, 585671080, '01a2c28e-329d-7069-93b4-0a47ec1458ab', NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-35ec-70d6-8e6d-d9b9792088d2', 13, '2026-12-29 16:07:09.853591+00', 'DECISION_DECLARED', '{"ballotId": "01a2c28e-35ec-70d6-8e6d-d9b9792088d2"}', NULL, false, NULL, 1012391356, 585671080, NULL, NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 34, '2026-12-29 16:07:09.962681+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 3}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 6, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3730-709d-bdb2-93ddb98a7101", "delegationId": "01a2c28e-32a6-7068-a659-40655c28b4ec"}', NULL, false, NULL, 1804330583, 239915902, '01a2c28e-329c-706f-8a6a-2c6e214d3280', '{"vote_record": [{"at": "2026-12-29T16:07:09.961748Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2c28e-3730-709d-bdb2-93ddb98a7101", "delegate_id": "01a2c28e-32b0-7017-a6f9-488edf19ea81", "delegation_id": "01a2c28e-32a6-7068-a659-40655c28b4ec", "participation_id": "01a2c28e-329c-7070-ba88-82789cfb0639"}]}'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 28, '2026-12-29 16:07:09.896165+00', 'BALLOT_OPENED', '{"turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3730-709d-bdb2-93ddb98a7101"}', NULL, false, NULL, 1756174062, 1012391356, '01a2c28e-329d-7069-93b4-0a47ec1458ab', '{"ballot": [{"id": "01a2c28e-3730-709d-bdb2-93ddb98a7101", "mode": "RECORDED", "round": 1, "members": 10, "majority": "SIMPLE", "question": "Shall RIVERS/1/PL/R.2, “Fees at locks”, be adopted?", "opened_at": "2026-12-29T16:07:09.890856Z", "quorum_base": 10, "rule_set_id": "01a2c28e-3281-7095-a341-b0f0a51992d3", "amendment_id": null, "opened_by_id": "01a2c28e-329d-706a-8d04-58802a170063", "subject_hash": "45f43cfcc15a61152d84529764c918b3146de9c6a736e6bb62784c3d7643284d", "version_hash": "f1b22c5eac03a412033de2c4d11b789504d87b0287029fa69e388fba52cd1e31", "majority_name": null, "supersedes_id": null, "round_table_id": "01a2c28e-32b6-706f-a373-99d94c9ba72f", "version_number": 1, "present_at_open": 10, "previous_round_id": null, "recommendation_id": "01a2c28e-32ce-70b9-8669-e04676a81db1"}]}'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-3730-709d-bdb2-93ddb98a7101', 1, '2026-12-29 16:07:09.896248+00', 'BALLOT_OPENED', '{"turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3730-709d-bdb2-93ddb98a7101"}', NULL, false, NULL, 1756174062, 0, NULL, NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 29, '2026-12-29 16:07:09.907199+00', 'VOTE_CAST', '{"tally": {"for": 1, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 1, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3730-709d-bdb2-93ddb98a7101", "delegationId": "01a2c28e-32a6-7063-878b-d9e396b88185"}', NULL, false, NULL, 1765403391, 1756174062, '01a2c28e-329c-7065-9697-77026600a207', '{"vote_record": [{"at": "2026-12-29T16:07:09.906191Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2c28e-3730-709d-bdb2-93ddb98a7101", "delegate_id": "01a2c28e-32b0-7012-99e5-ef388a37ca3b", "delegation_id": "01a2c28e-32a6-7063-878b-d9e396b88185", "participation_id": "01a2c28e-329c-7066-abbf-d82cb24d6c37"}]}'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-3730-709d-bdb2-93ddb98a7101', 2, '2026-12-29 16:07:09.907216+00', 'VOTE_CAST', '{"tally": {"for": 1, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 1, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3730-709d-bdb2-93ddb98a7101", "delegationId": "01a2c28e-32a6-7063-878b-d9e396b88185"}', NULL, false, NULL, 1765403391, 1756174062, NULL, NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 30, '2026-12-29 16:07:09.917324+00', 'VOTE_CAST', '{"tally": {"for": 2, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 2, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3730-709d-bdb2-93ddb98a7101", "delegationId": "01a2c28e-32a6-7064-8674-5c6a7c9d27c5"}', NULL, false, NULL, 799260054, 1765403391, '01a2c28e-329c-7067-adcb-e5dc099eaa82', '{"vote_record": [{"at": "2026-12-29T16:07:09.915862Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2c28e-3730-709d-bdb2-93ddb98a7101", "delegate_id": "01a2c28e-32b0-7013-9324-98d7007ce253", "delegation_id": "01a2c28e-32a6-7064-8674-5c6a7c9d27c5", "participation_id": "01a2c28e-329c-7068-8cab-4860fa7d57db"}]}'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-3730-709d-bdb2-93ddb98a7101', 3, '2026-12-29 16:07:09.917347+00', 'VOTE_CAST', '{"tally": {"for": 2, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 2, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3730-709d-bdb2-93ddb98a7101", "delegationId": "01a2c28e-32a6-7064-8674-5c6a7c9d27c5"}', NULL, false, NULL, 799260054, 1765403391, NULL, NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 31, '2026-12-29 16:07:09.931548+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 3, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3730-709d-bdb2-93ddb98a7101", "delegationId": "01a2c28e-32a6-7065-9f79-2ec6af95b7d7"}', NULL, false, NULL, 2009488092, 799260054, '01a2c28e-329c-7069-b745-03864119030d', '{"vote_record": [{"at": "2026-12-29T16:07:09.930532Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2c28e-3730-709d-bdb2-93ddb98a7101", "delegate_id": "01a2c28e-32b0-7014-8aaa-1e8381ca6a57", "delegation_id": "01a2c28e-32a6-7065-9f79-2ec6af95b7d7", "participation_id": "01a2c28e-329c-706a-8286-1b00e4d41fcc"}]}'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-3730-709d-bdb2-93ddb98a7101', 4, '2026-12-29 16:07:09.931564+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 3, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3730-709d-bdb2-93ddb98a7101", "delegationId": "01a2c28e-32a6-7065-9f79-2ec6af95b7d7"}', NULL, false, NULL, 2009488092, 799260054, NULL, NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 32, '2026-12-29 16:07:09.943061+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 1}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 4, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3730-709d-bdb2-93ddb98a7101", "delegationId": "01a2c28e-32a6-7066-aa16-edff64b6baf5"}', NULL, false, NULL, 1430492740, 2009488092, '01a2c28e-329c-706b-bede-3523604944a6', '{"vote_record": [{"at": "2026-12-29T16:07:09.942005Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2c28e-3730-709d-bdb2-93ddb98a7101", "delegate_id": "01a2c28e-32b0-7015-a359-10a3231d43df", "delegation_id": "01a2c28e-32a6-7066-aa16-edff64b6baf5", "participation_id": "01a2c28e-329c-706c-9868-94456d2f62fa"}]}'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-3730-709d-bdb2-93ddb98a7101', 5, '2026-12-29 16:07:09.943077+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 1}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 4, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3730-709d-bdb2-93ddb98a7101", "delegationId": "01a2c28e-32a6-7066-aa16-edff64b6baf5"}', NULL, false, NULL, 1430492740, 2009488092, NULL, NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 33, '2026-12-29 16:07:09.953996+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 2}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 5, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3730-709d-bdb2-93ddb98a7101", "delegationId": "01a2c28e-32a6-7067-882b-5ae343a51d81"}', NULL, false, NULL, 239915902, 1430492740, '01a2c28e-329c-706d-8f30-74f97c5d87c6', '{"vote_record": [{"at": "2026-12-29T16:07:09.953175Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2c28e-3730-709d-bdb2-93ddb98a7101", "delegate_id": "01a2c28e-32b0-7016-acae-50aded290757", "delegation_id": "01a2c28e-32a6-7067-882b-5ae343a51d81", "participation_id": "01a2c28e-329c-706e-b23f-bc6bb25b0354"}]}'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-3730-709d-bdb2-93ddb98a7101', 6, '2026-12-29 16:07:09.954014+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 2}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 5, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3730-709d-bdb2-93ddb98a7101", "delegationId": "01a2c28e-32a6-7067-882b-5ae343a51d81"}', NULL, false, NULL, 239915902, 1430492740, NULL, NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-3730-709d-bdb2-93ddb98a7101', 7, '2026-12-29 16:07:09.962702+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 3}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 6, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3730-709d-bdb2-93ddb98a7101", "delegationId": "01a2c28e-32a6-7068-a659-40655c28b4ec"}', NULL, false, NULL, 1804330583, 239915902, NULL, NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 35, '2026-12-29 16:07:09.974355+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 4}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 7, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3730-709d-bdb2-93ddb98a7101", "delegationId": "01a2c28e-32a6-7069-b7e4-02650298adcc"}', NULL, false, NULL, 1133500862, 1804330583, '01a2c28e-329c-7071-b9a0-5980efd0c8ef', '{"vote_record": [{"at": "2026-12-29T16:07:09.973419Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2c28e-3730-709d-bdb2-93ddb98a7101", "delegate_id": "01a2c28e-32b0-7018-873b-6ee35cb893ca", "delegation_id": "01a2c28e-32a6-7069-b7e4-02650298adcc", "participation_id": "01a2c28e-329d-7060-95f5-642f1ad0f83e"}]}'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-3730-709d-bdb2-93ddb98a7101', 8, '2026-12-29 16:07:09.974438+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 4}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 7, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3730-709d-bdb2-93ddb98a7101", "delegationId": "01a2c28e-32a6-7069-b7e4-02650298adcc"}', NULL, false, NULL, 1133500862, 1804330583, NULL, NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 36, '2026-12-29 16:07:09.988843+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 5}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 8, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3730-709d-bdb2-93ddb98a7101", "delegationId": "01a2c28e-32a7-70e1-9369-3c159ca867d9"}', NULL, false, NULL, 1727051085, 1133500862, '01a2c28e-329d-7061-8319-24339c186207', '{"vote_record": [{"at": "2026-12-29T16:07:09.987074Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2c28e-3730-709d-bdb2-93ddb98a7101", "delegate_id": "01a2c28e-32b0-7019-855c-c7e089909d6f", "delegation_id": "01a2c28e-32a7-70e1-9369-3c159ca867d9", "participation_id": "01a2c28e-329d-7062-a3e1-43430a81954f"}]}'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-3730-709d-bdb2-93ddb98a7101', 9, '2026-12-29 16:07:09.988862+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 5}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 8, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3730-709d-bdb2-93ddb98a7101", "delegationId": "01a2c28e-32a7-70e1-9369-3c159ca867d9"}', NULL, false, NULL, 1727051085, 1133500862, NULL, NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 37, '2026-12-29 16:07:10.003588+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 6}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 9, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3730-709d-bdb2-93ddb98a7101", "delegationId": "01a2c28e-32a7-70e2-bc88-4ae8563a896e"}', NULL, false, NULL, 832333988, 1727051085, '01a2c28e-329d-7063-98f0-27b4b00ca814', '{"vote_record": [{"at": "2026-12-29T16:07:10.002380Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2c28e-3730-709d-bdb2-93ddb98a7101", "delegate_id": "01a2c28e-32b0-701a-b44d-e930c41796dc", "delegation_id": "01a2c28e-32a7-70e2-bc88-4ae8563a896e", "participation_id": "01a2c28e-329d-7064-899b-68fb9cc46a6c"}]}'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-3730-709d-bdb2-93ddb98a7101', 10, '2026-12-29 16:07:10.003608+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 6}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 9, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3730-709d-bdb2-93ddb98a7101", "delegationId": "01a2c28e-32a7-70e2-bc88-4ae8563a896e"}', NULL, false, NULL, 832333988, 1727051085, NULL, NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 38, '2026-12-29 16:07:10.015562+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 7}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3730-709d-bdb2-93ddb98a7101", "delegationId": "01a2c28e-32a7-70e3-873e-631cd3f4bd4a"}', NULL, false, NULL, 1880997462, 832333988, '01a2c28e-329d-7065-8e00-e9cd10077db9', '{"vote_record": [{"at": "2026-12-29T16:07:10.014425Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2c28e-3730-709d-bdb2-93ddb98a7101", "delegate_id": "01a2c28e-32b0-701b-84bb-76854d0307f4", "delegation_id": "01a2c28e-32a7-70e3-873e-631cd3f4bd4a", "participation_id": "01a2c28e-329d-7066-93fa-59b8b5ddb1b0"}]}'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-3730-709d-bdb2-93ddb98a7101', 11, '2026-12-29 16:07:10.015582+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 7}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3730-709d-bdb2-93ddb98a7101", "delegationId": "01a2c28e-32a7-70e3-873e-631cd3f4bd4a"}', NULL, false, NULL, 1880997462, 832333988, NULL, NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 39, '2026-12-29 16:07:10.051564+00', 'BALLOT_CLOSED', '{"tally": {"for": 3, "abstain": 0, "against": 7}, "outcome": "NOT_ADOPTED", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3730-709d-bdb2-93ddb98a7101"}', NULL, false, NULL, 281547932, 1880997462, '01a2c28e-329d-7069-93b4-0a47ec1458ab', '{"decision": [{"margin": -3, "papers": null, "quorum": 6, "members": 10, "outcome": "NOT_ADOPTED", "citation": "Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.", "eligible": 10, "majority": "SIMPLE", "ballot_id": "01a2c28e-3730-709d-bdb2-93ddb98a7101", "roll_hash": "7cdfe416919eded3e04cc484160c9a8e0cda89562b31101c96bf2efab2a02cf0", "threshold": 6, "votes_for": 3, "decided_at": "2026-12-29T16:07:10.046436Z", "objections": 0, "proof_hash": "da4c6705e00823f5ecf1fd7360d3155af8d52771359a5fdb1866665575fd0878", "abstentions": 0, "explanation": "Not adopted: 3 for, 7 against, 0 abstentions, 0 of 10 entitled did not vote. More than 1/2 of the votes for and against: 3 of 10, 6 needed. 10 of 10 delegations were present; the quorum is 6.", "quorum_base": 10, "votes_against": 7, "present_at_open": 10, "counting_version": 2, "present_at_close": 10}]}'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-3730-709d-bdb2-93ddb98a7101', 12, '2026-12-29 16:07:10.051587+00', 'BALLOT_CLOSED', '{"tally": {"for": 3, "abstain": 0, "against": 7}, "outcome": "NOT_ADOPTED", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3730-709d-bdb2-93ddb98a7101"}', NULL, false, NULL, 281547932, 1880997462, NULL, NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 40, '2026-12-29 16:07:10.068525+00', 'DECISION_DECLARED', '{"ballotId": "01a2c28e-3730-709d-bdb2-93ddb98a7101"}', NULL, false, NULL, 91772483, 281547932, '01a2c28e-329d-7069-93b4-0a47ec1458ab', NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-3730-709d-bdb2-93ddb98a7101', 13, '2026-12-29 16:07:10.068543+00', 'DECISION_DECLARED', '{"ballotId": "01a2c28e-3730-709d-bdb2-93ddb98a7101"}', NULL, false, NULL, 91772483, 281547932, NULL, NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 41, '2026-12-29 16:07:10.163262+00', 'BALLOT_OPENED', '{"turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3802-70c2-af81-d8f2fbc8d221"}', NULL, false, NULL, 1901118194, 91772483, '01a2c28e-329d-7069-93b4-0a47ec1458ab', '{"ballot": [{"id": "01a2c28e-3802-70c2-af81-d8f2fbc8d221", "mode": "SECRET", "round": 1, "members": 10, "majority": "SIMPLE", "question": "Shall RIVERS/1/PL/R.3, “Seat of the secretariat”, be adopted?", "opened_at": "2026-12-29T16:07:10.135457Z", "quorum_base": 10, "rule_set_id": "01a2c28e-3281-7095-a341-b0f0a51992d3", "amendment_id": null, "opened_by_id": "01a2c28e-329d-706a-8d04-58802a170063", "subject_hash": "b11708052fa973049002070023783f58631a82e57d26dfacb8992d1ecca38bb7", "version_hash": "2e319350af311e956f75d97e410d11c4a52f996d9e1e725ee6c856b370c3e602", "majority_name": null, "supersedes_id": null, "round_table_id": "01a2c28e-32b6-706f-a373-99d94c9ba72f", "version_number": 1, "present_at_open": 10, "previous_round_id": null, "recommendation_id": "01a2c28e-32cf-70d1-922c-0749cd1e479b"}]}'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-3802-70c2-af81-d8f2fbc8d221', 1, '2026-12-29 16:07:10.163375+00', 'BALLOT_OPENED', '{"turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3802-70c2-af81-d8f2fbc8d221"}', NULL, false, NULL, 1901118194, 0, NULL, NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 42, '2026-12-29 16:07:10.288795+00', 'TURNOUT_CHANGED', '{"turnout": {"voted": 5, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3802-70c2-af81-d8f2fbc8d221"}', NULL, false, NULL, 814154368, 1901118194, NULL, NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-3802-70c2-af81-d8f2fbc8d221', 2, '2026-12-29 16:07:10.288815+00', 'TURNOUT_CHANGED', '{"turnout": {"voted": 5, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3802-70c2-af81-d8f2fbc8d221"}', NULL, false, NULL, 814154368, 1901118194, NULL, NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 43, '2026-12-29 16:07:10.40282+00', 'TURNOUT_CHANGED', '{"turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3802-70c2-af81-d8f2fbc8d221"}', NULL, false, NULL, 999799527, 814154368, NULL, NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-3802-70c2-af81-d8f2fbc8d221', 3, '2026-12-29 16:07:10.402836+00', 'TURNOUT_CHANGED', '{"turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3802-70c2-af81-d8f2fbc8d221"}', NULL, false, NULL, 999799527, 814154368, NULL, NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 44, '2026-12-29 16:07:10.452674+00', 'BALLOT_CLOSED', '{"tally": {"for": 7, "abstain": 0, "against": 3}, "outcome": "ADOPTED", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3802-70c2-af81-d8f2fbc8d221", "papersHash": "82d6644b3d6bbef7ca413f0032c5df3b3fe4f6a4896cbb1f05feb3eb8629c0df"}', NULL, false, NULL, 146315638, 999799527, '01a2c28e-329d-7069-93b4-0a47ec1458ab', '{"decision": [{"margin": 1, "papers": 10, "quorum": 6, "members": 10, "outcome": "ADOPTED", "citation": "Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.", "eligible": 10, "majority": "SIMPLE", "ballot_id": "01a2c28e-3802-70c2-af81-d8f2fbc8d221", "roll_hash": "9dfb4511691e61293db0a3e0d5d1bb27c8cd00352090b2d0164a34b29c4ceda6", "threshold": 6, "votes_for": 7, "decided_at": "2026-12-29T16:07:10.449136Z", "objections": 0, "proof_hash": "23b32dc60a70df080401545858424799a914e6fbc442c90d73b2d9186aa65b8d", "abstentions": 0, "explanation": "Adopted: 7 for, 3 against, 0 abstentions, 0 of 10 entitled did not vote. More than 1/2 of the votes for and against: 7 of 10, 6 needed. 10 of 10 delegations were present; the quorum is 6.", "quorum_base": 10, "votes_against": 3, "present_at_open": 10, "counting_version": 2, "present_at_close": 10}]}'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-3802-70c2-af81-d8f2fbc8d221', 4, '2026-12-29 16:07:10.452692+00', 'BALLOT_CLOSED', '{"tally": {"for": 7, "abstain": 0, "against": 3}, "outcome": "ADOPTED", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3802-70c2-af81-d8f2fbc8d221", "papersHash": "82d6644b3d6bbef7ca413f0032c5df3b3fe4f6a4896cbb1f05feb3eb8629c0df"}', NULL, false, NULL, 146315638, 999799527, NULL, NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 45, '2026-12-29 16:07:10.469857+00', 'DECISION_DECLARED', '{"ballotId": "01a2c28e-3802-70c2-af81-d8f2fbc8d221"}', NULL, false, NULL, 1800482835, 146315638, '01a2c28e-329d-7069-93b4-0a47ec1458ab', NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-3802-70c2-af81-d8f2fbc8d221', 5, '2026-12-29 16:07:10.469876+00', 'DECISION_DECLARED', '{"ballotId": "01a2c28e-3802-70c2-af81-d8f2fbc8d221"}', NULL, false, NULL, 1800482835, 146315638, NULL, NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 46, '2026-12-29 16:07:10.534611+00', 'AMENDMENT_PROPOSED', '{"amendmentId": "01a2c28e-39ad-70c0-86a8-ea329e721664", "recommendationId": "01a2c28e-32cf-70d4-9bb9-68da17ba5163"}', NULL, false, NULL, 1942861283, 1800482835, '01a2c28e-329c-7067-adcb-e5dc099eaa82', '{"amendment": [{"id": "01a2c28e-39ad-70c0-86a8-ea329e721664", "kind": "REPLACE", "number": 1, "parent_id": null, "text_hash": "346013b11f071f566429b8317d6d35792df08d96ec0b32cddc3b7e3d42b24935", "proposed_at": "2026-12-29T16:07:10.503417Z", "paragraph_id": "0332bcd8-7797-48d8-92e1-77424c9890d8", "proposed_by_id": "01a2c28e-32a6-7064-8674-5c6a7c9d27c5", "round_table_id": "01a2c28e-32b6-706f-a373-99d94c9ba72f", "submitted_by_id": "01a2c28e-329c-7068-8cab-4860fa7d57db", "recommendation_id": "01a2c28e-32cf-70d4-9bb9-68da17ba5163"}]}'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 47, '2026-12-29 16:07:10.574119+00', 'BREAKOUT_OPENED', '{"locale": "EN", "question": "What hinders shipping most?", "breakoutId": "01a2c28e-39e8-7064-867c-497a752b5fee", "hidesNames": false, "agendaItemId": "01a2c28e-32c6-707f-9f48-afb34af5cff1"}', NULL, false, NULL, 1998616864, 1942861283, '01a2c28e-329d-7069-93b4-0a47ec1458ab', NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 48, '2026-12-29 16:07:10.59223+00', 'IDEA_POSTED', '{"ideaId": "01a2c28e-39fa-70a2-99dd-06d5a4af3dab", "breakoutId": "01a2c28e-39e8-7064-867c-497a752b5fee", "agendaItemId": "01a2c28e-32c6-707f-9f48-afb34af5cff1"}', NULL, false, NULL, 1444689977, 1998616864, '01a2c28e-329c-7065-9697-77026600a207', '{"idea": [{"id": "01a2c28e-39fa-70a2-99dd-06d5a4af3dab", "posted_at": "2026-12-29T16:07:10.583522Z", "breakout_id": "01a2c28e-39e8-7064-867c-497a752b5fee", "delegation_id": "01a2c28e-32a6-7063-878b-d9e396b88185", "is_entered_by_staff": false}], "idea_wording": [{"id": "01a2c28e-39fd-70aa-bdf7-ed094331bd84", "body": {"hash": "59d31a5b4e752be49e978c2e474825e65f499aa0ebcfa8e433dbb47fe2cd12b8", "salt": "e3570d88f5550616a86cb0f62220df13"}, "kind": "CHALLENGE", "locale": "EN", "number": 1, "idea_id": "01a2c28e-39fa-70a2-99dd-06d5a4af3dab", "author_id": "01a2c28e-329c-7066-abbf-d82cb24d6c37", "written_at": "2026-12-29T16:07:10.583522Z"}]}'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 49, '2026-12-29 16:07:10.707708+00', 'IDEA_SUPPORT_CHANGED', '{"changes": [{"ideaId": "01a2c28e-39fa-70a2-99dd-06d5a4af3dab", "isSupported": true, "delegationId": "01a2c28e-32a6-7065-9f79-2ec6af95b7d7"}], "breakoutId": "01a2c28e-39e8-7064-867c-497a752b5fee", "agendaItemId": "01a2c28e-32c6-707f-9f48-afb34af5cff1"}', NULL, false, NULL, 329976257, 1444689977, NULL, NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 50, '2026-12-29 16:07:10.729727+00', 'IDEA_TOPIC_CREATED', '{"title": "Low water", "locale": "EN", "ideaIds": ["01a2c28e-39fa-70a2-99dd-06d5a4af3dab"], "topicId": "01a2c28e-3a82-7003-84cd-f44556f1c515", "breakoutId": "01a2c28e-39e8-7064-867c-497a752b5fee", "agendaItemId": "01a2c28e-32c6-707f-9f48-afb34af5cff1"}', NULL, false, NULL, 30905524, 329976257, '01a2c28e-329d-7069-93b4-0a47ec1458ab', NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 51, '2026-12-29 16:07:10.763148+00', 'IDEA_POSTED', '{"ideaId": "01a2c28e-3a9e-701d-a79c-229b2887b42b", "breakoutId": "01a2c28e-39e8-7064-867c-497a752b5fee", "agendaItemId": "01a2c28e-32c6-707f-9f48-afb34af5cff1"}', NULL, false, NULL, 621940683, 30905524, '01a2c28e-329c-7067-adcb-e5dc099eaa82', '{"idea": [{"id": "01a2c28e-3a9e-701d-a79c-229b2887b42b", "posted_at": "2026-12-29T16:07:10.744529Z", "breakout_id": "01a2c28e-39e8-7064-867c-497a752b5fee", "delegation_id": "01a2c28e-32a6-7064-8674-5c6a7c9d27c5", "is_entered_by_staff": false}], "idea_wording": [{"id": "01a2c28e-3aa1-703d-98ee-806fef6b20e2", "body": {"hash": "e81b63d7fd7596c18e6fa9853293a517b56404a936f19bbcd58fab5994168e6c", "salt": "fbbacedfdc3cb85d025b95bf23de30aa"}, "kind": "CHALLENGE", "locale": "EN", "number": 1, "idea_id": "01a2c28e-3a9e-701d-a79c-229b2887b42b", "author_id": "01a2c28e-329c-7068-8cab-4860fa7d57db", "written_at": "2026-12-29T16:07:10.744529Z"}]}'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 52, '2026-12-29 16:07:10.883951+00', 'IDEA_SUPPORT_CHANGED', '{"changes": [{"ideaId": "01a2c28e-3a9e-701d-a79c-229b2887b42b", "isSupported": true, "delegationId": "01a2c28e-32a6-7065-9f79-2ec6af95b7d7"}], "breakoutId": "01a2c28e-39e8-7064-867c-497a752b5fee", "agendaItemId": "01a2c28e-32c6-707f-9f48-afb34af5cff1"}', NULL, false, NULL, 244614730, 621940683, NULL, NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 53, '2026-12-29 16:07:10.902722+00', 'IDEA_TOPIC_CREATED', '{"title": "Old locks", "locale": "EN", "ideaIds": ["01a2c28e-3a9e-701d-a79c-229b2887b42b"], "topicId": "01a2c28e-3b2e-70ce-9c07-6d75918cf327", "breakoutId": "01a2c28e-39e8-7064-867c-497a752b5fee", "agendaItemId": "01a2c28e-32c6-707f-9f48-afb34af5cff1"}', NULL, false, NULL, 828992359, 244614730, '01a2c28e-329d-7069-93b4-0a47ec1458ab', NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 54, '2026-12-29 16:07:10.932541+00', 'RANKING_OPENED', '{"rankingId": "01a2c28e-3b4a-70a4-958f-b687b11854b3", "breakoutId": "01a2c28e-39e8-7064-867c-497a752b5fee", "agendaItemId": "01a2c28e-32c6-707f-9f48-afb34af5cff1", "priorityCount": 1}', NULL, false, NULL, 807476308, 828992359, '01a2c28e-329d-7069-93b4-0a47ec1458ab', NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 55, '2026-12-29 16:07:10.956137+00', 'RANKING_ANSWERED', '{"topicIds": ["01a2c28e-3a82-7003-84cd-f44556f1c515"], "rankingId": "01a2c28e-3b4a-70a4-958f-b687b11854b3", "breakoutId": "01a2c28e-39e8-7064-867c-497a752b5fee", "agendaItemId": "01a2c28e-32c6-707f-9f48-afb34af5cff1", "delegationId": "01a2c28e-32a6-7063-878b-d9e396b88185"}', NULL, false, NULL, 219593205, 807476308, '01a2c28e-329c-7065-9697-77026600a207', NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 56, '2026-12-29 16:07:10.97469+00', 'RANKING_ANSWERED', '{"topicIds": ["01a2c28e-3a82-7003-84cd-f44556f1c515"], "rankingId": "01a2c28e-3b4a-70a4-958f-b687b11854b3", "breakoutId": "01a2c28e-39e8-7064-867c-497a752b5fee", "agendaItemId": "01a2c28e-32c6-707f-9f48-afb34af5cff1", "delegationId": "01a2c28e-32a6-7064-8674-5c6a7c9d27c5"}', NULL, false, NULL, 1061624928, 219593205, '01a2c28e-329c-7067-adcb-e5dc099eaa82', NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 57, '2026-12-29 16:07:11.005589+00', 'RANKING_ANSWERED', '{"topicIds": ["01a2c28e-3a82-7003-84cd-f44556f1c515"], "rankingId": "01a2c28e-3b4a-70a4-958f-b687b11854b3", "breakoutId": "01a2c28e-39e8-7064-867c-497a752b5fee", "agendaItemId": "01a2c28e-32c6-707f-9f48-afb34af5cff1", "delegationId": "01a2c28e-32a6-7065-9f79-2ec6af95b7d7"}', NULL, false, NULL, 887920520, 1061624928, '01a2c28e-329c-7069-b745-03864119030d', NULL);
INSERT INTO public.live_event VALUES
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 58, '2026-12-29 16:07:11.031502+00', 'RANKING_ANSWERED', '{"topicIds": ["01a2c28e-3a82-7003-84cd-f44556f1c515"], "rankingId": "01a2c28e-3b4a-70a4-958f-b687b11854b3", "breakoutId": "01a2c28e-39e8-7064-867c-497a752b5fee", "agendaItemId": "01a2c28e-32c6-707f-9f48-afb34af5cff1", "delegationId": "01a2c28e-32a6-7066-aa16-edff64b6baf5"}', NULL, false, NULL, 192464982, 887920520, '01a2c28e-329c-706b-bede-3523604944a6', NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 59, '2026-12-29 16:07:11.042988+00', 'RANKING_ANSWERED', '{"topicIds": ["01a2c28e-3a82-7003-84cd-f44556f1c515"], "rankingId": "01a2c28e-3b4a-70a4-958f-b687b11854b3", "breakoutId": "01a2c28e-39e8-7064-867c-497a752b5fee", "agendaItemId": "01a2c28e-32c6-707f-9f48-afb34af5cff1", "delegationId": "01a2c28e-32a6-7067-882b-5ae343a51d81"}', NULL, false, NULL, 1732247091, 192464982, '01a2c28e-329c-706d-8f30-74f97c5d87c6', NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 60, '2026-12-29 16:07:11.055575+00', 'RANKING_ANSWERED', '{"topicIds": ["01a2c28e-3a82-7003-84cd-f44556f1c515"], "rankingId": "01a2c28e-3b4a-70a4-958f-b687b11854b3", "breakoutId": "01a2c28e-39e8-7064-867c-497a752b5fee", "agendaItemId": "01a2c28e-32c6-707f-9f48-afb34af5cff1", "delegationId": "01a2c28e-32a6-7068-a659-40655c28b4ec"}', NULL, false, NULL, 647565974, 1732247091, '01a2c28e-329c-706f-8a6a-2c6e214d3280', NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 61, '2026-12-29 16:07:11.069508+00', 'RANKING_ANSWERED', '{"topicIds": ["01a2c28e-3a82-7003-84cd-f44556f1c515"], "rankingId": "01a2c28e-3b4a-70a4-958f-b687b11854b3", "breakoutId": "01a2c28e-39e8-7064-867c-497a752b5fee", "agendaItemId": "01a2c28e-32c6-707f-9f48-afb34af5cff1", "delegationId": "01a2c28e-32a6-7069-b7e4-02650298adcc"}', NULL, false, NULL, 521323352, 647565974, '01a2c28e-329c-7071-b9a0-5980efd0c8ef', NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 62, '2026-12-29 16:07:11.089459+00', 'RANKING_ANSWERED', '{"topicIds": ["01a2c28e-3b2e-70ce-9c07-6d75918cf327"], "rankingId": "01a2c28e-3b4a-70a4-958f-b687b11854b3", "breakoutId": "01a2c28e-39e8-7064-867c-497a752b5fee", "agendaItemId": "01a2c28e-32c6-707f-9f48-afb34af5cff1", "delegationId": "01a2c28e-32a7-70e1-9369-3c159ca867d9"}', NULL, false, NULL, 110769819, 521323352, '01a2c28e-329d-7061-8319-24339c186207', NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 63, '2026-12-29 16:07:11.112286+00', 'RANKING_ANSWERED', '{"topicIds": ["01a2c28e-3b2e-70ce-9c07-6d75918cf327"], "rankingId": "01a2c28e-3b4a-70a4-958f-b687b11854b3", "breakoutId": "01a2c28e-39e8-7064-867c-497a752b5fee", "agendaItemId": "01a2c28e-32c6-707f-9f48-afb34af5cff1", "delegationId": "01a2c28e-32a7-70e2-bc88-4ae8563a896e"}', NULL, false, NULL, 668742662, 110769819, '01a2c28e-329d-7063-98f0-27b4b00ca814', NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 64, '2026-12-29 16:07:11.132731+00', 'RANKING_ANSWERED', '{"topicIds": ["01a2c28e-3b2e-70ce-9c07-6d75918cf327"], "rankingId": "01a2c28e-3b4a-70a4-958f-b687b11854b3", "breakoutId": "01a2c28e-39e8-7064-867c-497a752b5fee", "agendaItemId": "01a2c28e-32c6-707f-9f48-afb34af5cff1", "delegationId": "01a2c28e-32a7-70e3-873e-631cd3f4bd4a"}', NULL, false, NULL, 1716230652, 668742662, '01a2c28e-329d-7065-8e00-e9cd10077db9', NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 65, '2026-12-29 16:07:11.160583+00', 'RANKING_CLOSED', '{"result": [{"rank": 1, "count": 7, "topicId": "01a2c28e-3a82-7003-84cd-f44556f1c515"}, {"rank": 2, "count": 3, "topicId": "01a2c28e-3b2e-70ce-9c07-6d75918cf327"}], "rankingId": "01a2c28e-3b4a-70a4-958f-b687b11854b3", "breakoutId": "01a2c28e-39e8-7064-867c-497a752b5fee", "agendaItemId": "01a2c28e-32c6-707f-9f48-afb34af5cff1"}', NULL, false, NULL, 1881645802, 1716230652, '01a2c28e-329d-7069-93b4-0a47ec1458ab', NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 66, '2026-12-29 16:07:11.177924+00', 'BREAKOUT_CLOSED', '{"breakoutId": "01a2c28e-39e8-7064-867c-497a752b5fee", "agendaItemId": "01a2c28e-32c6-707f-9f48-afb34af5cff1"}', NULL, false, NULL, 1660179532, 1881645802, '01a2c28e-329d-7069-93b4-0a47ec1458ab', NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 73, '2026-12-29 16:07:11.313011+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 2, "abstain": 0, "against": 3}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 5, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3c62-70b9-b9c8-3fe9582dfb71", "motionId": "01a2c28e-3c71-7021-b8ab-7cd308118b08", "delegationId": "01a2c28e-32a6-7067-882b-5ae343a51d81", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 1754522501, 2091013415, '01a2c28e-329c-706d-8f30-74f97c5d87c6', '{"vote_record": [{"at": "2026-12-29T16:07:11.311869Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2c28e-3c62-70b9-b9c8-3fe9582dfb71", "delegate_id": "01a2c28e-32b0-7016-acae-50aded290757", "delegation_id": "01a2c28e-32a6-7067-882b-5ae343a51d81", "participation_id": "01a2c28e-329c-706e-b23f-bc6bb25b0354"}]}'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 67, '2026-12-29 16:07:11.232181+00', 'MOTION_OPENED', '{"turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3c62-70b9-b9c8-3fe9582dfb71", "motionId": "01a2c28e-3c71-7021-b8ab-7cd308118b08", "ballotEventKind": "BALLOT_OPENED"}', NULL, false, NULL, 239623281, 1660179532, '01a2c28e-329d-7069-93b4-0a47ec1458ab', '{"ballot": [{"id": "01a2c28e-3c62-70b9-b9c8-3fe9582dfb71", "mode": "RECORDED", "round": 1, "members": 10, "majority": "SIMPLE", "question": "Shall no action be taken on RIVERS/1/PL/R.5, “Fish ladders”?", "opened_at": "2026-12-29T16:07:11.221917Z", "quorum_base": 10, "rule_set_id": "01a2c28e-3281-7095-a341-b0f0a51992d3", "amendment_id": null, "opened_by_id": "01a2c28e-329d-706a-8d04-58802a170063", "subject_hash": "6b75dfa1dee276e7979735d744e0d15f4273c24de66f7f25e34ef76052cfdccc", "version_hash": "3d65130f0275b1f3cf74264a3dd43efd6f715be35574708597745bc99042447a", "majority_name": null, "supersedes_id": null, "round_table_id": "01a2c28e-32b6-706f-a373-99d94c9ba72f", "version_number": 1, "present_at_open": 10, "previous_round_id": null, "recommendation_id": "01a2c28e-32d0-7062-b9e4-9e799c2e642a"}]}'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 68, '2026-12-29 16:07:11.232282+00', 'RECOMMENDATION_STATE_CHANGED', '{"recommendationId": "01a2c28e-32d0-7062-b9e4-9e799c2e642a"}', NULL, false, NULL, 51904119, 239623281, '01a2c28e-329d-7069-93b4-0a47ec1458ab', NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-3c62-70b9-b9c8-3fe9582dfb71', 1, '2026-12-29 16:07:11.232291+00', 'MOTION_OPENED', '{"turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3c62-70b9-b9c8-3fe9582dfb71", "motionId": "01a2c28e-3c71-7021-b8ab-7cd308118b08", "ballotEventKind": "BALLOT_OPENED"}', NULL, false, NULL, 239623281, 0, NULL, NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 69, '2026-12-29 16:07:11.257844+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 1, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 1, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3c62-70b9-b9c8-3fe9582dfb71", "motionId": "01a2c28e-3c71-7021-b8ab-7cd308118b08", "delegationId": "01a2c28e-32a6-7063-878b-d9e396b88185", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 634647251, 51904119, '01a2c28e-329c-7065-9697-77026600a207', '{"vote_record": [{"at": "2026-12-29T16:07:11.254578Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2c28e-3c62-70b9-b9c8-3fe9582dfb71", "delegate_id": "01a2c28e-32b0-7012-99e5-ef388a37ca3b", "delegation_id": "01a2c28e-32a6-7063-878b-d9e396b88185", "participation_id": "01a2c28e-329c-7066-abbf-d82cb24d6c37"}]}'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-3c62-70b9-b9c8-3fe9582dfb71', 2, '2026-12-29 16:07:11.257871+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 1, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 1, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3c62-70b9-b9c8-3fe9582dfb71", "motionId": "01a2c28e-3c71-7021-b8ab-7cd308118b08", "delegationId": "01a2c28e-32a6-7063-878b-d9e396b88185", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 634647251, 239623281, NULL, NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 70, '2026-12-29 16:07:11.273009+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 2, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 2, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3c62-70b9-b9c8-3fe9582dfb71", "motionId": "01a2c28e-3c71-7021-b8ab-7cd308118b08", "delegationId": "01a2c28e-32a6-7064-8674-5c6a7c9d27c5", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 1216676563, 634647251, '01a2c28e-329c-7067-adcb-e5dc099eaa82', '{"vote_record": [{"at": "2026-12-29T16:07:11.271789Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2c28e-3c62-70b9-b9c8-3fe9582dfb71", "delegate_id": "01a2c28e-32b0-7013-9324-98d7007ce253", "delegation_id": "01a2c28e-32a6-7064-8674-5c6a7c9d27c5", "participation_id": "01a2c28e-329c-7068-8cab-4860fa7d57db"}]}'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-3c62-70b9-b9c8-3fe9582dfb71', 3, '2026-12-29 16:07:11.273031+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 2, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 2, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3c62-70b9-b9c8-3fe9582dfb71", "motionId": "01a2c28e-3c71-7021-b8ab-7cd308118b08", "delegationId": "01a2c28e-32a6-7064-8674-5c6a7c9d27c5", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 1216676563, 634647251, NULL, NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 71, '2026-12-29 16:07:11.286729+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 2, "abstain": 0, "against": 1}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 3, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3c62-70b9-b9c8-3fe9582dfb71", "motionId": "01a2c28e-3c71-7021-b8ab-7cd308118b08", "delegationId": "01a2c28e-32a6-7065-9f79-2ec6af95b7d7", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 120622518, 1216676563, '01a2c28e-329c-7069-b745-03864119030d', '{"vote_record": [{"at": "2026-12-29T16:07:11.285299Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2c28e-3c62-70b9-b9c8-3fe9582dfb71", "delegate_id": "01a2c28e-32b0-7014-8aaa-1e8381ca6a57", "delegation_id": "01a2c28e-32a6-7065-9f79-2ec6af95b7d7", "participation_id": "01a2c28e-329c-706a-8286-1b00e4d41fcc"}]}'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-3c62-70b9-b9c8-3fe9582dfb71', 4, '2026-12-29 16:07:11.286751+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 2, "abstain": 0, "against": 1}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 3, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3c62-70b9-b9c8-3fe9582dfb71", "motionId": "01a2c28e-3c71-7021-b8ab-7cd308118b08", "delegationId": "01a2c28e-32a6-7065-9f79-2ec6af95b7d7", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 120622518, 1216676563, NULL, NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 72, '2026-12-29 16:07:11.301037+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 2, "abstain": 0, "against": 2}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 4, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3c62-70b9-b9c8-3fe9582dfb71", "motionId": "01a2c28e-3c71-7021-b8ab-7cd308118b08", "delegationId": "01a2c28e-32a6-7066-aa16-edff64b6baf5", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 2091013415, 120622518, '01a2c28e-329c-706b-bede-3523604944a6', '{"vote_record": [{"at": "2026-12-29T16:07:11.299677Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2c28e-3c62-70b9-b9c8-3fe9582dfb71", "delegate_id": "01a2c28e-32b0-7015-a359-10a3231d43df", "delegation_id": "01a2c28e-32a6-7066-aa16-edff64b6baf5", "participation_id": "01a2c28e-329c-706c-9868-94456d2f62fa"}]}'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-3c62-70b9-b9c8-3fe9582dfb71', 5, '2026-12-29 16:07:11.301059+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 2, "abstain": 0, "against": 2}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 4, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3c62-70b9-b9c8-3fe9582dfb71", "motionId": "01a2c28e-3c71-7021-b8ab-7cd308118b08", "delegationId": "01a2c28e-32a6-7066-aa16-edff64b6baf5", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 2091013415, 120622518, NULL, NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-3c62-70b9-b9c8-3fe9582dfb71', 6, '2026-12-29 16:07:11.313031+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 2, "abstain": 0, "against": 3}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 5, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3c62-70b9-b9c8-3fe9582dfb71", "motionId": "01a2c28e-3c71-7021-b8ab-7cd308118b08", "delegationId": "01a2c28e-32a6-7067-882b-5ae343a51d81", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 1754522501, 2091013415, NULL, NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 74, '2026-12-29 16:07:11.333672+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 2, "abstain": 0, "against": 4}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 6, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3c62-70b9-b9c8-3fe9582dfb71", "motionId": "01a2c28e-3c71-7021-b8ab-7cd308118b08", "delegationId": "01a2c28e-32a6-7068-a659-40655c28b4ec", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 637948728, 1754522501, '01a2c28e-329c-706f-8a6a-2c6e214d3280', '{"vote_record": [{"at": "2026-12-29T16:07:11.332423Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2c28e-3c62-70b9-b9c8-3fe9582dfb71", "delegate_id": "01a2c28e-32b0-7017-a6f9-488edf19ea81", "delegation_id": "01a2c28e-32a6-7068-a659-40655c28b4ec", "participation_id": "01a2c28e-329c-7070-ba88-82789cfb0639"}]}'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-3c62-70b9-b9c8-3fe9582dfb71', 7, '2026-12-29 16:07:11.333764+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 2, "abstain": 0, "against": 4}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 6, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3c62-70b9-b9c8-3fe9582dfb71", "motionId": "01a2c28e-3c71-7021-b8ab-7cd308118b08", "delegationId": "01a2c28e-32a6-7068-a659-40655c28b4ec", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 637948728, 1754522501, NULL, NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 75, '2026-12-29 16:07:11.344988+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 2, "abstain": 0, "against": 5}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 7, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3c62-70b9-b9c8-3fe9582dfb71", "motionId": "01a2c28e-3c71-7021-b8ab-7cd308118b08", "delegationId": "01a2c28e-32a6-7069-b7e4-02650298adcc", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 127031863, 637948728, '01a2c28e-329c-7071-b9a0-5980efd0c8ef', '{"vote_record": [{"at": "2026-12-29T16:07:11.343892Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2c28e-3c62-70b9-b9c8-3fe9582dfb71", "delegate_id": "01a2c28e-32b0-7018-873b-6ee35cb893ca", "delegation_id": "01a2c28e-32a6-7069-b7e4-02650298adcc", "participation_id": "01a2c28e-329d-7060-95f5-642f1ad0f83e"}]}'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-3c62-70b9-b9c8-3fe9582dfb71', 8, '2026-12-29 16:07:11.345009+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 2, "abstain": 0, "against": 5}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 7, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3c62-70b9-b9c8-3fe9582dfb71", "motionId": "01a2c28e-3c71-7021-b8ab-7cd308118b08", "delegationId": "01a2c28e-32a6-7069-b7e4-02650298adcc", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 127031863, 637948728, NULL, NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 76, '2026-12-29 16:07:11.357791+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 2, "abstain": 0, "against": 6}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 8, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3c62-70b9-b9c8-3fe9582dfb71", "motionId": "01a2c28e-3c71-7021-b8ab-7cd308118b08", "delegationId": "01a2c28e-32a7-70e1-9369-3c159ca867d9", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 750703516, 127031863, '01a2c28e-329d-7061-8319-24339c186207', '{"vote_record": [{"at": "2026-12-29T16:07:11.356637Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2c28e-3c62-70b9-b9c8-3fe9582dfb71", "delegate_id": "01a2c28e-32b0-7019-855c-c7e089909d6f", "delegation_id": "01a2c28e-32a7-70e1-9369-3c159ca867d9", "participation_id": "01a2c28e-329d-7062-a3e1-43430a81954f"}]}'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-3c62-70b9-b9c8-3fe9582dfb71', 9, '2026-12-29 16:07:11.357814+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 2, "abstain": 0, "against": 6}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 8, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3c62-70b9-b9c8-3fe9582dfb71", "motionId": "01a2c28e-3c71-7021-b8ab-7cd308118b08", "delegationId": "01a2c28e-32a7-70e1-9369-3c159ca867d9", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 750703516, 127031863, NULL, NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 77, '2026-12-29 16:07:11.369526+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 2, "abstain": 0, "against": 7}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 9, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3c62-70b9-b9c8-3fe9582dfb71", "motionId": "01a2c28e-3c71-7021-b8ab-7cd308118b08", "delegationId": "01a2c28e-32a7-70e2-bc88-4ae8563a896e", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 1961794748, 750703516, '01a2c28e-329d-7063-98f0-27b4b00ca814', '{"vote_record": [{"at": "2026-12-29T16:07:11.367961Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2c28e-3c62-70b9-b9c8-3fe9582dfb71", "delegate_id": "01a2c28e-32b0-701a-b44d-e930c41796dc", "delegation_id": "01a2c28e-32a7-70e2-bc88-4ae8563a896e", "participation_id": "01a2c28e-329d-7064-899b-68fb9cc46a6c"}]}'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-3c62-70b9-b9c8-3fe9582dfb71', 10, '2026-12-29 16:07:11.369547+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 2, "abstain": 0, "against": 7}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 9, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3c62-70b9-b9c8-3fe9582dfb71", "motionId": "01a2c28e-3c71-7021-b8ab-7cd308118b08", "delegationId": "01a2c28e-32a7-70e2-bc88-4ae8563a896e", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 1961794748, 750703516, NULL, NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 78, '2026-12-29 16:07:11.381059+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 2, "abstain": 0, "against": 8}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3c62-70b9-b9c8-3fe9582dfb71", "motionId": "01a2c28e-3c71-7021-b8ab-7cd308118b08", "delegationId": "01a2c28e-32a7-70e3-873e-631cd3f4bd4a", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 127679296, 1961794748, '01a2c28e-329d-7065-8e00-e9cd10077db9', '{"vote_record": [{"at": "2026-12-29T16:07:11.379846Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2c28e-3c62-70b9-b9c8-3fe9582dfb71", "delegate_id": "01a2c28e-32b0-701b-84bb-76854d0307f4", "delegation_id": "01a2c28e-32a7-70e3-873e-631cd3f4bd4a", "participation_id": "01a2c28e-329d-7066-93fa-59b8b5ddb1b0"}]}'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-3c62-70b9-b9c8-3fe9582dfb71', 11, '2026-12-29 16:07:11.381085+00', 'MOTION_VOTE_RECORDED', '{"tally": {"for": 2, "abstain": 0, "against": 8}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3c62-70b9-b9c8-3fe9582dfb71", "motionId": "01a2c28e-3c71-7021-b8ab-7cd308118b08", "delegationId": "01a2c28e-32a7-70e3-873e-631cd3f4bd4a", "ballotEventKind": "VOTE_CAST"}', NULL, false, NULL, 127679296, 1961794748, NULL, NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 79, '2026-12-29 16:07:11.439676+00', 'MOTION_CLOSED', '{"tally": {"for": 2, "abstain": 0, "against": 8}, "outcome": "NOT_ADOPTED", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3c62-70b9-b9c8-3fe9582dfb71", "motionId": "01a2c28e-3c71-7021-b8ab-7cd308118b08", "ballotEventKind": "BALLOT_CLOSED"}', NULL, false, NULL, 792905063, 127679296, '01a2c28e-329d-7069-93b4-0a47ec1458ab', '{"decision": [{"margin": -4, "papers": null, "quorum": 6, "members": 10, "outcome": "NOT_ADOPTED", "citation": "Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.", "eligible": 10, "majority": "SIMPLE", "ballot_id": "01a2c28e-3c62-70b9-b9c8-3fe9582dfb71", "roll_hash": "e4bd7c5e581671e00f87a0ffdd1e6a32ed286d267aa09f0b700d94b1bac30ed8", "threshold": 6, "votes_for": 2, "decided_at": "2026-12-29T16:07:11.427527Z", "objections": 0, "proof_hash": "ee5029dad83b8aa5aff315f94a004edc9e326a944619d101331f7f73f44755a2", "abstentions": 0, "explanation": "Not adopted: 2 for, 8 against, 0 abstentions, 0 of 10 entitled did not vote. More than 1/2 of the votes for and against: 2 of 10, 6 needed. 10 of 10 delegations were present; the quorum is 6.", "quorum_base": 10, "votes_against": 8, "present_at_open": 10, "counting_version": 2, "present_at_close": 10}]}'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-3c62-70b9-b9c8-3fe9582dfb71', 12, '2026-12-29 16:07:11.439779+00', 'MOTION_CLOSED', '{"tally": {"for": 2, "abstain": 0, "against": 8}, "outcome": "NOT_ADOPTED", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3c62-70b9-b9c8-3fe9582dfb71", "motionId": "01a2c28e-3c71-7021-b8ab-7cd308118b08", "ballotEventKind": "BALLOT_CLOSED"}', NULL, false, NULL, 792905063, 127679296, NULL, NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 80, '2026-12-29 16:07:11.461373+00', 'MOTION_DECLARED', '{"ballotId": "01a2c28e-3c62-70b9-b9c8-3fe9582dfb71", "motionId": "01a2c28e-3c71-7021-b8ab-7cd308118b08", "ballotEventKind": "DECISION_DECLARED"}', NULL, false, NULL, 1691975162, 792905063, '01a2c28e-329d-7069-93b4-0a47ec1458ab', NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-3c62-70b9-b9c8-3fe9582dfb71', 13, '2026-12-29 16:07:11.461397+00', 'MOTION_DECLARED', '{"ballotId": "01a2c28e-3c62-70b9-b9c8-3fe9582dfb71", "motionId": "01a2c28e-3c71-7021-b8ab-7cd308118b08", "ballotEventKind": "DECISION_DECLARED"}', NULL, false, NULL, 1691975162, 792905063, NULL, NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 81, '2026-12-29 16:07:11.523551+00', 'AMENDMENT_PROPOSED', '{"amendmentId": "01a2c28e-3d8a-70b8-ad44-1b21935f7ac8", "recommendationId": "01a2c28e-32d0-7062-b9e4-9e799c2e642a"}', NULL, false, NULL, 2069948233, 1691975162, '01a2c28e-329c-7069-b745-03864119030d', '{"amendment": [{"id": "01a2c28e-3d8a-70b8-ad44-1b21935f7ac8", "kind": "REPLACE", "number": 1, "parent_id": null, "text_hash": "ba0ca1fc9f6b46041361a26e9ca15e613e46a29349f2a60ad16b34b3c812f82e", "proposed_at": "2026-12-29T16:07:11.488916Z", "paragraph_id": "723bd261-2ce9-4a59-9a37-5dd0198db738", "proposed_by_id": "01a2c28e-32a6-7065-9f79-2ec6af95b7d7", "round_table_id": "01a2c28e-32b6-706f-a373-99d94c9ba72f", "submitted_by_id": "01a2c28e-329c-706a-8286-1b00e4d41fcc", "recommendation_id": "01a2c28e-32d0-7062-b9e4-9e799c2e642a"}]}'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 82, '2026-12-29 16:07:11.651428+00', 'AMENDMENT_RULED', '{"grounds": null, "inOrder": true, "amendmentId": "01a2c28e-3d8a-70b8-ad44-1b21935f7ac8", "recommendationId": "01a2c28e-32d0-7062-b9e4-9e799c2e642a"}', NULL, false, NULL, 1393663929, 2069948233, '01a2c28e-329d-7069-93b4-0a47ec1458ab', '{"ballot": [{"id": "01a2c28e-3db5-706f-8428-2a88c568ea41", "mode": "CONSENSUS", "round": 1, "members": 10, "majority": "CONSENSUS", "question": "Shall RIVERS/1/PL/R.5/A.1, an amendment to “Fish ladders”, be adopted?", "opened_at": "2026-12-29T16:07:11.599513Z", "quorum_base": 10, "rule_set_id": "01a2c28e-3281-7095-a341-b0f0a51992d3", "amendment_id": "01a2c28e-3d8a-70b8-ad44-1b21935f7ac8", "opened_by_id": "01a2c28e-329d-706a-8d04-58802a170063", "subject_hash": "7a2f20f084d468095e732e21f60ca236e1bd05d95f2b4e25ea139245acb7c01a", "version_hash": "3d65130f0275b1f3cf74264a3dd43efd6f715be35574708597745bc99042447a", "majority_name": null, "supersedes_id": null, "round_table_id": "01a2c28e-32b6-706f-a373-99d94c9ba72f", "version_number": 1, "present_at_open": 10, "previous_round_id": null, "recommendation_id": "01a2c28e-32d0-7062-b9e4-9e799c2e642a"}], "decision": [{"margin": 0, "papers": null, "quorum": 6, "members": 10, "outcome": "ADOPTED", "citation": "Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.", "eligible": 10, "majority": "CONSENSUS", "ballot_id": "01a2c28e-3db5-706f-8428-2a88c568ea41", "roll_hash": "f0839e436192478e200a5d40030b2e5258e323c92b3239d62cadb617579ff93f", "threshold": 0, "votes_for": 0, "decided_at": "2026-12-29T16:07:11.616339Z", "objections": 0, "proof_hash": "ce7013f616a4d3a3f9399476efd46f4195e56163ae66fe59de9da83b2064f6ed", "abstentions": 0, "explanation": "Adopted by consensus: Nobody objected. 10 of 10 delegations were present; the quorum is 6.", "quorum_base": 10, "votes_against": 0, "present_at_open": 10, "counting_version": 2, "present_at_close": 10}], "agreement": [{"ballot_id": "01a2c28e-3db5-706f-8428-2a88c568ea41", "wording_hash": "bff6ab356696c8974575b444f8772049f87714445482bda475b6b46de7c3deeb"}], "recommendation_text": [{"locale": "EN", "text_hash": "ba0ca1fc9f6b46041361a26e9ca15e613e46a29349f2a60ad16b34b3c812f82e", "conformity": "ORIGINAL", "version_id": "01a2c28e-3e10-70c3-b6a9-46bf3faf2e60", "filed_by_id": null}], "recommendation_version": [{"id": "01a2c28e-3e10-70c3-b6a9-46bf3faf2e60", "hash": "b31e314136904ca169113ddc8ca3e9d394b3c7fe7ea2590880e384372bed9c64", "title": {"hash": "04b03279e071c6d860dfe84f9a2165889f2a9b60a2bc792a2786a809ca3e5f7a", "salt": "52e24164a2f9c1740f96f2226655a4c2"}, "number": 2, "created_at": "2026-12-29T16:07:11.533480Z", "created_by_id": null, "original_locale": "EN", "recommendation_id": "01a2c28e-32d0-7062-b9e4-9e799c2e642a"}]}'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 83, '2026-12-29 16:07:11.651989+00', 'BALLOT_OPENED', '{"turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3db5-706f-8428-2a88c568ea41"}', NULL, false, NULL, 1928721244, 1393663929, '01a2c28e-329d-7069-93b4-0a47ec1458ab', NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 84, '2026-12-29 16:07:11.651997+00', 'BALLOT_CLOSED', '{"tally": {"for": 0, "abstain": 0, "against": 0}, "outcome": "ADOPTED", "turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3db5-706f-8428-2a88c568ea41"}', NULL, false, NULL, 1742531604, 1928721244, '01a2c28e-329d-7069-93b4-0a47ec1458ab', NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 85, '2026-12-29 16:07:11.652002+00', 'AMENDMENT_ADOPTED', '{"amendmentId": "01a2c28e-3d8a-70b8-ad44-1b21935f7ac8", "recommendationId": "01a2c28e-32d0-7062-b9e4-9e799c2e642a"}', NULL, false, NULL, 1054975972, 1742531604, '01a2c28e-329d-7069-93b4-0a47ec1458ab', NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 86, '2026-12-29 16:07:11.652007+00', 'RECOMMENDATION_REVISED', '{"version": 2, "recommendationId": "01a2c28e-32d0-7062-b9e4-9e799c2e642a"}', NULL, false, NULL, 1071372178, 1054975972, '01a2c28e-329d-7069-93b4-0a47ec1458ab', NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 87, '2026-12-29 16:07:11.652012+00', 'DECISION_DECLARED', '{"ballotId": "01a2c28e-3db5-706f-8428-2a88c568ea41"}', NULL, false, NULL, 1439040747, 1071372178, '01a2c28e-329d-7069-93b4-0a47ec1458ab', NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-3db5-706f-8428-2a88c568ea41', 1, '2026-12-29 16:07:11.652018+00', 'BALLOT_OPENED', '{"turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3db5-706f-8428-2a88c568ea41"}', NULL, false, NULL, 1928721244, 0, NULL, NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-3db5-706f-8428-2a88c568ea41', 2, '2026-12-29 16:07:11.652025+00', 'BALLOT_CLOSED', '{"tally": {"for": 0, "abstain": 0, "against": 0}, "outcome": "ADOPTED", "turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2c28e-3db5-706f-8428-2a88c568ea41"}', NULL, false, NULL, 1742531604, 1928721244, NULL, NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-3db5-706f-8428-2a88c568ea41', 3, '2026-12-29 16:07:11.65203+00', 'DECISION_DECLARED', '{"ballotId": "01a2c28e-3db5-706f-8428-2a88c568ea41"}', NULL, false, NULL, 1439040747, 1742531604, NULL, NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 88, '2026-12-29 16:07:11.680255+00', 'COMMENT_POSTED', '{"audience": "BODY", "commentId": "01a2c28e-3e3c-7099-b490-30906d852fbd", "recommendationId": "01a2c28e-32d0-7062-b9e4-9e799c2e642a"}', NULL, false, NULL, 1565314328, 1439040747, '01a2c28e-329c-706b-bede-3523604944a6', '{"comment": [{"id": "01a2c28e-3e3c-7099-b490-30906d852fbd", "body": {"hash": "00504ff272cfb5750555c4b83579d616324d178e8d3290980cc7fdb5c569f872", "salt": "5bd1470fc3a0da2f37fab7bd1a807ce8"}, "quote": null, "audience": "BODY", "author_id": "01a2c28e-329c-706c-9868-94456d2f62fa", "parent_id": null, "posted_at": "2026-12-29T16:07:11.672238Z", "paragraph_id": null, "recommendation_id": "01a2c28e-32d0-7062-b9e4-9e799c2e642a"}]}'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-326f-705b-acce-5fe13a523d74', 13, '2026-12-29 16:07:11.76608+00', 'TEXT_ERASED', '{"recordId": "01a2c28e-3e8e-70bf-8afe-72b1fbf58705", "subjectId": "01a2c28e-3e3c-7099-b490-30906d852fbd"}', NULL, false, NULL, 270077132, 672358769, '01a2c28e-329d-7067-9126-260c59391ba5', NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 89, '2026-12-29 16:07:11.766166+00', 'COMMENT_WITHDRAWN', '{"audience": "BODY", "commentId": "01a2c28e-3e3c-7099-b490-30906d852fbd", "recommendationId": "01a2c28e-32d0-7062-b9e4-9e799c2e642a"}', NULL, false, NULL, 1950168979, 1565314328, '01a2c28e-329d-7067-9126-260c59391ba5', '{"personal_data_record": [{"id": "01a2c28e-3e8e-70bf-8afe-72b1fbf58705", "kind": "COMMENT_ERASED", "subject_id": "01a2c28e-3e3c-7099-b490-30906d852fbd", "recorded_at": "2026-12-29T16:07:11.760059Z", "recorded_by_id": "01a2c28e-329d-7068-a90e-5d23e66c9736", "renewed_hashes": {}}]}'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-326f-705b-acce-5fe13a523d74', 14, '2026-12-29 16:07:11.809146+00', 'CONCLUSIONS_ARRANGED', '{"version": 1}', NULL, false, NULL, 1335294277, 270077132, '01a2c28e-329d-7067-9126-260c59391ba5', NULL),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 90, '2026-12-29 16:07:11.845463+00', 'CONCLUSIONS_PUBLISHED', '{"conferenceId": "01a2c28e-326f-705b-acce-5fe13a523d74"}', NULL, false, NULL, 491446281, 1950168979, '01a2c28e-329d-7067-9126-260c59391ba5', '{"conclusions": [{"hash": "6b6f9e37669816a5557d2bbbdd434441fe611ccc2c6573ec530224ae4e3ada46", "version": 1, "published_at": "2026-12-29T16:07:11.836021Z", "conference_id": "01a2c28e-326f-705b-acce-5fe13a523d74", "published_by_id": "01a2c28e-329d-7068-a90e-5d23e66c9736"}]}'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-326f-705b-acce-5fe13a523d74', 15, '2026-12-29 16:07:15.100939+00', 'EVENTS_KEPT', '{"days": 36500}', NULL, false, NULL, 1804480587, 1335294277, NULL, NULL);


--
-- Data for Name: live_incarnation; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.live_incarnation VALUES
	(true, '7724703416312363466:00000001:16387');


--
-- Data for Name: live_retention; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.live_retention VALUES
	('01a2c28e-326f-705b-acce-5fe13a523d74', 36500);


--
-- Data for Name: live_taken; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.live_taken VALUES
	('01a2c28e-32b6-706f-a373-99d94c9ba72f', 90, 0),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 15, 0);


--
-- Data for Name: live_topic; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.live_topic VALUES
	('01a2c28e-35ec-70d6-8e6d-d9b9792088d2', '01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 1, 13, 1, 1012391356, false),
	('01a2c28e-3802-70c2-af81-d8f2fbc8d221', '01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 1, 5, 1, 1800482835, false),
	('01a2c28e-3c62-70b9-b9c8-3fe9582dfb71', '01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 1, 13, 1, 1691975162, false),
	('01a2c28e-3db5-706f-8428-2a88c568ea41', '01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 1, 3, 1, 1439040747, false),
	('01a2c28e-32b6-706f-a373-99d94c9ba72f', '01a2c28e-326f-705b-acce-5fe13a523d74', NULL, 1, 90, 1, 491446281, false),
	('01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-326f-705b-acce-5fe13a523d74', NULL, 1, 15, 1, 1804480587, false),
	('01a2c28e-3730-709d-bdb2-93ddb98a7101', '01a2c28e-326f-705b-acce-5fe13a523d74', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 1, 13, 1, 91772483, false);


--
-- Data for Name: mail; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: mail_link; Type: TABLE DATA; Schema: public; Owner: -
--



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
	(78, 1764000240300, 'IndexReplacedTokens1764000240300');


--
-- Data for Name: notice; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.notice VALUES
	('01a2c28e-39c3-70a1-9124-d18be3416e34', '01a2c28e-329c-7066-abbf-d82cb24d6c37', 'AMENDMENT', '01a2c28e-32b6-706f-a373-99d94c9ba72f', '01a2c28e-32a6-7063-878b-d9e396b88185', NULL, '01a2c28e-39ad-70c0-86a8-ea329e721664', NULL, NULL, NULL, false, '2026-12-29 16:07:10.532419+00', NULL),
	('01a2c28e-3d9f-70c7-9954-d1a0837394b7', '01a2c28e-329c-7066-abbf-d82cb24d6c37', 'AMENDMENT', '01a2c28e-32b6-706f-a373-99d94c9ba72f', '01a2c28e-32a6-7063-878b-d9e396b88185', NULL, '01a2c28e-3d8a-70b8-ad44-1b21935f7ac8', NULL, NULL, NULL, false, '2026-12-29 16:07:11.520666+00', NULL);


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
	('01a2c28e-32cb-701a-b9d8-8e69ffc305e2', 'da02fdc7-43cf-4d86-9153-bb9304b8605d', 'EN', 'Recommends that gauges show metres above the same datum.'),
	('01a2c28e-32ce-70ba-90db-d9ac04432129', 'c44173e5-b352-48af-9154-a31ffd1b76a7', 'EN', 'Asks members to double what ships pay for each passage.'),
	('01a2c28e-32cf-70d2-9984-614009d6f4ad', '017275bc-5f05-40c0-8897-f8888ef71a02', 'EN', 'Decides to move its offices to Ljubljana next spring.'),
	('01a2c28e-32cf-70d5-876d-2ab5842b4796', '0332bcd8-7797-48d8-92e1-77424c9890d8', 'EN', 'Urges upstream authorities to report rising water within an hour.'),
	('01a2c28e-32d0-7063-b519-15452c6d5b61', '723bd261-2ce9-4a59-9a37-5dd0198db738', 'EN', 'Invites owners of dams to let salmon and sturgeon pass.'),
	('01a2c28e-3e10-70c3-b6a9-46bf3faf2e60', '723bd261-2ce9-4a59-9a37-5dd0198db738', 'EN', 'Invites owners of dams to let eel, salmon and sturgeon pass.');


--
-- Data for Name: participation; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.participation VALUES
	('01a2c28e-329c-7066-abbf-d82cb24d6c37', '01a2c28e-329c-7065-9697-77026600a207', '01a2c28e-326f-705b-acce-5fe13a523d74', 'Head of AT', false, false, NULL),
	('01a2c28e-329c-7068-8cab-4860fa7d57db', '01a2c28e-329c-7067-adcb-e5dc099eaa82', '01a2c28e-326f-705b-acce-5fe13a523d74', 'Head of BG', false, false, NULL),
	('01a2c28e-329c-706a-8286-1b00e4d41fcc', '01a2c28e-329c-7069-b745-03864119030d', '01a2c28e-326f-705b-acce-5fe13a523d74', 'Head of CH', false, false, NULL),
	('01a2c28e-329c-706c-9868-94456d2f62fa', '01a2c28e-329c-706b-bede-3523604944a6', '01a2c28e-326f-705b-acce-5fe13a523d74', 'Head of CZ', false, false, NULL),
	('01a2c28e-329c-706e-b23f-bc6bb25b0354', '01a2c28e-329c-706d-8f30-74f97c5d87c6', '01a2c28e-326f-705b-acce-5fe13a523d74', 'Head of DE', false, false, NULL),
	('01a2c28e-329c-7070-ba88-82789cfb0639', '01a2c28e-329c-706f-8a6a-2c6e214d3280', '01a2c28e-326f-705b-acce-5fe13a523d74', 'Head of HR', false, false, NULL),
	('01a2c28e-329d-7060-95f5-642f1ad0f83e', '01a2c28e-329c-7071-b9a0-5980efd0c8ef', '01a2c28e-326f-705b-acce-5fe13a523d74', 'Head of HU', false, false, NULL),
	('01a2c28e-329d-7062-a3e1-43430a81954f', '01a2c28e-329d-7061-8319-24339c186207', '01a2c28e-326f-705b-acce-5fe13a523d74', 'Head of RO', false, false, NULL),
	('01a2c28e-329d-7064-899b-68fb9cc46a6c', '01a2c28e-329d-7063-98f0-27b4b00ca814', '01a2c28e-326f-705b-acce-5fe13a523d74', 'Head of SI', false, false, NULL),
	('01a2c28e-329d-7066-93fa-59b8b5ddb1b0', '01a2c28e-329d-7065-8e00-e9cd10077db9', '01a2c28e-326f-705b-acce-5fe13a523d74', 'Head of SK', false, false, NULL),
	('01a2c28e-329d-7068-a90e-5d23e66c9736', '01a2c28e-329d-7067-9126-260c59391ba5', '01a2c28e-326f-705b-acce-5fe13a523d74', 'Secretariat', true, false, NULL),
	('01a2c28e-329d-706a-8d04-58802a170063', '01a2c28e-329d-7069-93b4-0a47ec1458ab', '01a2c28e-326f-705b-acce-5fe13a523d74', 'Chair', false, false, NULL);


--
-- Data for Name: personal_data_record; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.personal_data_record VALUES
	('01a2c28e-3e8e-70bf-8afe-72b1fbf58705', '01a2c28e-326f-705b-acce-5fe13a523d74', 'COMMENT_ERASED', '01a2c28e-3e3c-7099-b490-30906d852fbd', '01a2c28e-329d-7068-a90e-5d23e66c9736', '2026-12-29 16:07:11.760059+00', '{}');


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
	('01a2c28e-3488-7065-9b3b-b4118a35f027', '01a2c28e-32bb-7091-8978-f64e634aeacc', '01a2c28e-32a6-7063-878b-d9e396b88185', '01a2c28e-32b0-7012-99e5-ef388a37ca3b', 1, '2026-12-29 16:07:09.170404+00', '01a2c28e-329c-7065-9697-77026600a207', 'SELF', NULL),
	('01a2c28e-34c2-70d0-86dd-1db57e27939f', '01a2c28e-32bb-7092-8f58-4833efd4ecd1', '01a2c28e-32a6-7064-8674-5c6a7c9d27c5', '01a2c28e-32b0-7013-9324-98d7007ce253', 1, '2026-12-29 16:07:09.227826+00', '01a2c28e-329c-7067-adcb-e5dc099eaa82', 'SELF', NULL),
	('01a2c28e-34ec-7075-913c-2fc8534908f4', '01a2c28e-32bb-7093-b297-1558ce79daaa', '01a2c28e-32a6-7065-9f79-2ec6af95b7d7', '01a2c28e-32b0-7014-8aaa-1e8381ca6a57', 1, '2026-12-29 16:07:09.278567+00', '01a2c28e-329c-7069-b745-03864119030d', 'SELF', NULL),
	('01a2c28e-3505-70b9-b3dd-8021c8383721', '01a2c28e-32bb-7094-bc2c-ddd156b771d5', '01a2c28e-32a6-7066-aa16-edff64b6baf5', '01a2c28e-32b0-7015-a359-10a3231d43df', 1, '2026-12-29 16:07:09.309255+00', '01a2c28e-329c-706b-bede-3523604944a6', 'SELF', NULL),
	('01a2c28e-352b-700e-a11c-606a8eaea8d8', '01a2c28e-32bb-7095-80d5-d3b1e98e7cc4', '01a2c28e-32a6-7067-882b-5ae343a51d81', '01a2c28e-32b0-7016-acae-50aded290757', 1, '2026-12-29 16:07:09.332035+00', '01a2c28e-329c-706d-8f30-74f97c5d87c6', 'SELF', NULL),
	('01a2c28e-354d-7036-b88f-246f1ddad444', '01a2c28e-32bb-7096-812f-f16079b27843', '01a2c28e-32a6-7068-a659-40655c28b4ec', '01a2c28e-32b0-7017-a6f9-488edf19ea81', 1, '2026-12-29 16:07:09.381587+00', '01a2c28e-329c-706f-8a6a-2c6e214d3280', 'SELF', NULL),
	('01a2c28e-3564-708a-81b0-562c97696f65', '01a2c28e-32bb-7097-ba96-52e4bc408b3c', '01a2c28e-32a6-7069-b7e4-02650298adcc', '01a2c28e-32b0-7018-873b-6ee35cb893ca', 1, '2026-12-29 16:07:09.403474+00', '01a2c28e-329c-7071-b9a0-5980efd0c8ef', 'SELF', NULL),
	('01a2c28e-357d-70cf-a1de-0a30acdca0ff', '01a2c28e-32bb-7098-9898-0d8002faba6f', '01a2c28e-32a7-70e1-9369-3c159ca867d9', '01a2c28e-32b0-7019-855c-c7e089909d6f', 1, '2026-12-29 16:07:09.429484+00', '01a2c28e-329d-7061-8319-24339c186207', 'SELF', NULL),
	('01a2c28e-3592-70eb-b758-f2d0d9df59f1', '01a2c28e-32bb-7099-aaef-c1c5b4f39567', '01a2c28e-32a7-70e2-bc88-4ae8563a896e', '01a2c28e-32b0-701a-b44d-e930c41796dc', 1, '2026-12-29 16:07:09.45331+00', '01a2c28e-329d-7063-98f0-27b4b00ca814', 'SELF', NULL),
	('01a2c28e-35a5-704e-960b-f5a6ab3b01a0', '01a2c28e-32bb-709a-acdb-8f9fd078be56', '01a2c28e-32a7-70e3-873e-631cd3f4bd4a', '01a2c28e-32b0-701b-84bb-76854d0307f4', 1, '2026-12-29 16:07:09.472617+00', '01a2c28e-329d-7065-8e00-e9cd10077db9', 'SELF', NULL);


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
-- Data for Name: question_support; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: ranking; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.ranking VALUES
	('01a2c28e-3b4a-70a4-958f-b687b11854b3', '01a2c28e-32b6-706f-a373-99d94c9ba72f', '01a2c28e-39e8-7064-867c-497a752b5fee', 1, 1, '[{"rank": 1, "count": 7, "topicId": "01a2c28e-3a82-7003-84cd-f44556f1c515"}, {"rank": 2, "count": 3, "topicId": "01a2c28e-3b2e-70ce-9c07-6d75918cf327"}]', 10);


--
-- Data for Name: ranking_answer; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.ranking_answer VALUES
	('01a2c28e-3b4a-70a4-958f-b687b11854b3', '01a2c28e-32a6-7063-878b-d9e396b88185', '{01a2c28e-3a82-7003-84cd-f44556f1c515}'),
	('01a2c28e-3b4a-70a4-958f-b687b11854b3', '01a2c28e-32a6-7064-8674-5c6a7c9d27c5', '{01a2c28e-3a82-7003-84cd-f44556f1c515}'),
	('01a2c28e-3b4a-70a4-958f-b687b11854b3', '01a2c28e-32a6-7065-9f79-2ec6af95b7d7', '{01a2c28e-3a82-7003-84cd-f44556f1c515}'),
	('01a2c28e-3b4a-70a4-958f-b687b11854b3', '01a2c28e-32a6-7066-aa16-edff64b6baf5', '{01a2c28e-3a82-7003-84cd-f44556f1c515}'),
	('01a2c28e-3b4a-70a4-958f-b687b11854b3', '01a2c28e-32a6-7067-882b-5ae343a51d81', '{01a2c28e-3a82-7003-84cd-f44556f1c515}'),
	('01a2c28e-3b4a-70a4-958f-b687b11854b3', '01a2c28e-32a6-7068-a659-40655c28b4ec', '{01a2c28e-3a82-7003-84cd-f44556f1c515}'),
	('01a2c28e-3b4a-70a4-958f-b687b11854b3', '01a2c28e-32a6-7069-b7e4-02650298adcc', '{01a2c28e-3a82-7003-84cd-f44556f1c515}'),
	('01a2c28e-3b4a-70a4-958f-b687b11854b3', '01a2c28e-32a7-70e1-9369-3c159ca867d9', '{01a2c28e-3b2e-70ce-9c07-6d75918cf327}'),
	('01a2c28e-3b4a-70a4-958f-b687b11854b3', '01a2c28e-32a7-70e2-bc88-4ae8563a896e', '{01a2c28e-3b2e-70ce-9c07-6d75918cf327}'),
	('01a2c28e-3b4a-70a4-958f-b687b11854b3', '01a2c28e-32a7-70e3-873e-631cd3f4bd4a', '{01a2c28e-3b2e-70ce-9c07-6d75918cf327}');


--
-- Data for Name: rate_counter; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.rate_counter VALUES
	('01a2c28e-32b6-706f-a373-99d94c9ba72f', '01a2c28e-32a6-7063-878b-d9e396b88185', 'comments', 1, '2026-12-29 16:17:09.516471+00'),
	('01a2c28e-32b6-706f-a373-99d94c9ba72f', '01a2c28e-32a6-7064-8674-5c6a7c9d27c5', 'drafting', 1, '2026-12-29 16:17:10.503417+00'),
	('01a2c28e-32b6-706f-a373-99d94c9ba72f', '01a2c28e-329d-706a-8d04-58802a170063', 'ideas', 3, '2026-12-29 16:17:10.719531+00'),
	('01a2c28e-32b6-706f-a373-99d94c9ba72f', '01a2c28e-32a6-7063-878b-d9e396b88185', 'ideas', 2, '2026-12-29 16:17:10.583522+00'),
	('01a2c28e-32b6-706f-a373-99d94c9ba72f', '01a2c28e-32a6-7064-8674-5c6a7c9d27c5', 'ideas', 2, '2026-12-29 16:17:10.744529+00'),
	('01a2c28e-32b6-706f-a373-99d94c9ba72f', '01a2c28e-32a6-7065-9f79-2ec6af95b7d7', 'ideas', 1, '2026-12-29 16:17:10.98272+00'),
	('01a2c28e-32b6-706f-a373-99d94c9ba72f', '01a2c28e-32a6-7066-aa16-edff64b6baf5', 'ideas', 1, '2026-12-29 16:17:11.01638+00'),
	('01a2c28e-32b6-706f-a373-99d94c9ba72f', '01a2c28e-32a6-7067-882b-5ae343a51d81', 'ideas', 1, '2026-12-29 16:17:11.038022+00'),
	('01a2c28e-32b6-706f-a373-99d94c9ba72f', '01a2c28e-32a6-7068-a659-40655c28b4ec', 'ideas', 1, '2026-12-29 16:17:11.049567+00'),
	('01a2c28e-32b6-706f-a373-99d94c9ba72f', '01a2c28e-32a6-7069-b7e4-02650298adcc', 'ideas', 1, '2026-12-29 16:17:11.063777+00'),
	('01a2c28e-32b6-706f-a373-99d94c9ba72f', '01a2c28e-32a7-70e1-9369-3c159ca867d9', 'ideas', 1, '2026-12-29 16:17:11.08311+00'),
	('01a2c28e-32b6-706f-a373-99d94c9ba72f', '01a2c28e-32a7-70e2-bc88-4ae8563a896e', 'ideas', 1, '2026-12-29 16:17:11.103124+00'),
	('01a2c28e-32b6-706f-a373-99d94c9ba72f', '01a2c28e-32a7-70e3-873e-631cd3f4bd4a', 'ideas', 1, '2026-12-29 16:17:11.126303+00'),
	('01a2c28e-32b6-706f-a373-99d94c9ba72f', '01a2c28e-32a6-7065-9f79-2ec6af95b7d7', 'drafting', 1, '2026-12-29 16:17:11.488916+00'),
	('01a2c28e-32b6-706f-a373-99d94c9ba72f', '01a2c28e-32a6-7066-aa16-edff64b6baf5', 'comments', 1, '2026-12-29 16:17:11.672238+00');


--
-- Data for Name: read_in; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: read_mark; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: recommendation; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.recommendation VALUES
	('01a2c28e-32cf-70d4-9bb9-68da17ba5163', '01a2c28e-32c6-707f-9f48-afb34af5cff1', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 4, 'RIVERS/1/PL/R.4', 'Flood warnings', 'PROPOSED', '01a2c28e-32a6-7063-878b-d9e396b88185', NULL, 1, '2026-12-29 16:07:08.654265+00', '{}', NULL, NULL, NULL, NULL),
	('01a2c28e-32cb-7019-805a-a55b7807e3ac', '01a2c28e-32c6-707f-9f48-afb34af5cff1', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 1, 'RIVERS/1/PL/R.1', 'One scale for all gauges', 'ADOPTED', '01a2c28e-32a6-7063-878b-d9e396b88185', NULL, 1, '2026-12-29 16:07:08.654265+00', '{}', NULL, NULL, NULL, NULL),
	('01a2c28e-32ce-70b9-8669-e04676a81db1', '01a2c28e-32c6-707f-9f48-afb34af5cff1', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 2, 'RIVERS/1/PL/R.2', 'Fees at locks', 'NOT_ADOPTED', '01a2c28e-32a6-7063-878b-d9e396b88185', NULL, 1, '2026-12-29 16:07:08.654265+00', '{}', NULL, NULL, NULL, NULL),
	('01a2c28e-32cf-70d1-922c-0749cd1e479b', '01a2c28e-32c6-707f-9f48-afb34af5cff1', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 3, 'RIVERS/1/PL/R.3', 'Seat of the secretariat', 'ADOPTED', '01a2c28e-32a6-7063-878b-d9e396b88185', NULL, 1, '2026-12-29 16:07:08.654265+00', '{}', NULL, NULL, NULL, NULL),
	('01a2c28e-32d0-7062-b9e4-9e799c2e642a', '01a2c28e-32c6-707f-9f48-afb34af5cff1', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 5, 'RIVERS/1/PL/R.5', 'Fish ladders', 'UNDER_CONSIDERATION', '01a2c28e-32a6-7063-878b-d9e396b88185', NULL, 2, '2026-12-29 16:07:08.654265+00', '{}', NULL, NULL, NULL, NULL);


--
-- Data for Name: recommendation_origin; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: recommendation_paragraph; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.recommendation_paragraph VALUES
	('01a2c28e-32cb-701a-b9d8-8e69ffc305e2', 'da02fdc7-43cf-4d86-9153-bb9304b8605d', 1, 'OPERATIVE', '{1}', 'PARAGRAPH'),
	('01a2c28e-32ce-70ba-90db-d9ac04432129', 'c44173e5-b352-48af-9154-a31ffd1b76a7', 1, 'OPERATIVE', '{1}', 'PARAGRAPH'),
	('01a2c28e-32cf-70d2-9984-614009d6f4ad', '017275bc-5f05-40c0-8897-f8888ef71a02', 1, 'OPERATIVE', '{1}', 'PARAGRAPH'),
	('01a2c28e-32cf-70d5-876d-2ab5842b4796', '0332bcd8-7797-48d8-92e1-77424c9890d8', 1, 'OPERATIVE', '{1}', 'PARAGRAPH'),
	('01a2c28e-32d0-7063-b519-15452c6d5b61', '723bd261-2ce9-4a59-9a37-5dd0198db738', 1, 'OPERATIVE', '{1}', 'PARAGRAPH'),
	('01a2c28e-3e10-70c3-b6a9-46bf3faf2e60', '723bd261-2ce9-4a59-9a37-5dd0198db738', 1, 'OPERATIVE', '{1}', 'PARAGRAPH');


--
-- Data for Name: recommendation_text; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.recommendation_text VALUES
	('01a2c28e-32cb-701a-b9d8-8e69ffc305e2', 'EN', 'Recommends that gauges show metres above the same datum.', 'ORIGINAL', NULL),
	('01a2c28e-32ce-70ba-90db-d9ac04432129', 'EN', 'Asks members to double what ships pay for each passage.', 'ORIGINAL', NULL),
	('01a2c28e-32cf-70d2-9984-614009d6f4ad', 'EN', 'Decides to move its offices to Ljubljana next spring.', 'ORIGINAL', NULL),
	('01a2c28e-32cf-70d5-876d-2ab5842b4796', 'EN', 'Urges upstream authorities to report rising water within an hour.', 'ORIGINAL', NULL),
	('01a2c28e-32d0-7063-b519-15452c6d5b61', 'EN', 'Invites owners of dams to let salmon and sturgeon pass.', 'ORIGINAL', NULL),
	('01a2c28e-3e10-70c3-b6a9-46bf3faf2e60', 'EN', 'Invites owners of dams to let eel, salmon and sturgeon pass.', 'ORIGINAL', NULL);


--
-- Data for Name: recommendation_version; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.recommendation_version VALUES
	('01a2c28e-32cb-701a-b9d8-8e69ffc305e2', '01a2c28e-32cb-7019-805a-a55b7807e3ac', 1, 'One scale for all gauges', 'EN', '57a2e243d3c187f2b42ddd28d23a92ce44af616ff5c78643bc333e66e1c4b772', '2026-12-29 16:07:08.654265+00', NULL, NULL, NULL),
	('01a2c28e-32ce-70ba-90db-d9ac04432129', '01a2c28e-32ce-70b9-8669-e04676a81db1', 1, 'Fees at locks', 'EN', 'f1b22c5eac03a412033de2c4d11b789504d87b0287029fa69e388fba52cd1e31', '2026-12-29 16:07:08.654265+00', NULL, NULL, NULL),
	('01a2c28e-32cf-70d2-9984-614009d6f4ad', '01a2c28e-32cf-70d1-922c-0749cd1e479b', 1, 'Seat of the secretariat', 'EN', '2e319350af311e956f75d97e410d11c4a52f996d9e1e725ee6c856b370c3e602', '2026-12-29 16:07:08.654265+00', NULL, NULL, NULL),
	('01a2c28e-32cf-70d5-876d-2ab5842b4796', '01a2c28e-32cf-70d4-9bb9-68da17ba5163', 1, 'Flood warnings', 'EN', 'f0f8f10fc85813e418a12d025d5c80b09f8c35c697622157d5741137f830b26a', '2026-12-29 16:07:08.654265+00', NULL, NULL, NULL),
	('01a2c28e-32d0-7063-b519-15452c6d5b61', '01a2c28e-32d0-7062-b9e4-9e799c2e642a', 1, 'Fish ladders', 'EN', '3d65130f0275b1f3cf74264a3dd43efd6f715be35574708597745bc99042447a', '2026-12-29 16:07:08.654265+00', NULL, NULL, NULL),
	('01a2c28e-3e10-70c3-b6a9-46bf3faf2e60', '01a2c28e-32d0-7062-b9e4-9e799c2e642a', 2, 'Fish ladders', 'EN', 'b31e314136904ca169113ddc8ca3e9d394b3c7fe7ea2590880e384372bed9c64', '2026-12-29 16:07:11.53348+00', NULL, NULL, NULL);


--
-- Data for Name: refresh_token; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.refresh_token VALUES
	('01a2c28e-31dd-7031-b28e-b4397a3d881b', '69322a82-b8c4-4331-b18c-9fc1ff2bc7e9', '\x47a354236d297e2b14aaea62899980ec5f4dafb94cd76e32f92973fc0c25780d', '2026-12-29 16:07:08.50884+00', NULL, NULL),
	('01a2c28e-3340-709b-aba4-28267036e60e', '2acab687-c21e-4e98-b35d-ef7c37afa078', '\x0afd9d15747443ceeccfc12bea3da05fb7c7c0f336031974262573d8ac45ea4b', '2026-12-29 16:07:08.864645+00', NULL, NULL),
	('01a2c28e-33a3-708e-aa07-f8403f830005', 'b7077cdd-c843-4ae4-b9e9-b0dc2f365985', '\xe8ac5861553a462d5297d54eaca9c9cd9d660647d051a61e1cb0540608640f2a', '2026-12-29 16:07:08.963459+00', NULL, NULL),
	('01a2c28e-33c5-70f7-b3d1-dd784bfc2c19', 'e86781bf-4a9c-4f87-b612-a3013b228030', '\x67b4bc7952174f62b866f3764d61e24fc4357721826b985bdf9175b390961fd2', '2026-12-29 16:07:08.990561+00', NULL, NULL),
	('01a2c28e-33d1-704a-83b8-61afcd01bf88', '198ce45a-7e4d-4f11-80e4-fa83c7deedc6', '\x6e72a8395f4e0da67ce517142de3204e04740c246ecab41061799530c1feadf6', '2026-12-29 16:07:09.006836+00', NULL, NULL),
	('01a2c28e-33d1-704b-933a-e77ef5b83a3f', 'db9d8657-d248-433e-afda-e73f7baaac2d', '\x22efca70870be28b3c1a610c08a90c5f19e06119b09220cfe8fcae93aed7e065', '2026-12-29 16:07:09.006836+00', NULL, NULL),
	('01a2c28e-33d1-704c-bb13-4162f51c4b62', 'fce48a79-e2d3-4eba-b484-df3ad7f1a568', '\x5a4c501d32f234782a1cf8e0681855b1e82236691e40e132f3c89cf40bc80b42', '2026-12-29 16:07:09.006836+00', NULL, NULL),
	('01a2c28e-33d1-704d-9d07-da553e579e26', '485a8077-58fd-4910-a410-b3dfa0305bac', '\xd2830c62d203377c583e69a6cfd89f376ae8f4edaf6dcb10fe86719761c0da64', '2026-12-29 16:07:09.006836+00', NULL, NULL),
	('01a2c28e-33d1-704e-be3d-9a84436e30ea', 'cbd0ce89-4810-441b-a977-e1d46ca893ed', '\x2981732485a3b90d663e78d3d999bf70fe2dd2da18c3c6d243408a6cd2cc523f', '2026-12-29 16:07:09.006836+00', NULL, NULL),
	('01a2c28e-33f0-7084-8a17-420f02ab58e9', 'a55dc748-64c3-4819-9f7f-f2af0055434b', '\x5b14b15a932e4ffd1dc574c28da353951f04bb5499286894014f37a70c4c471f', '2026-12-29 16:07:09.022073+00', NULL, NULL),
	('01a2c28e-33f0-7085-81e0-144e3d980318', '42bf491e-51e4-4b66-9852-881434a8a6c8', '\x5ecef9ea4b3fbf4d9730a7380ca5e5aa32c52b7abaa72f578d5cfc1e66d4782c', '2026-12-29 16:07:09.022073+00', NULL, NULL),
	('01a2c28e-33f0-7086-ad7d-e4731b27a668', '23e48b10-1130-4421-aa42-3eccaf4d25d8', '\x6ebd56712166a8657320b937d4e41da6ef1e4add8e6529ce11b5629ea64257f1', '2026-12-29 16:07:09.022073+00', NULL, NULL),
	('01a2c28e-3402-70f1-91a9-eff905d6f9e2', '3f2b2ad8-d822-44bb-9c9d-0d4bd2428bff', '\x08fe742d5df8a02699145fcdcf9bdd663d1bc0260ad139c96df293234dd06be9', '2026-12-29 16:07:09.050201+00', NULL, NULL),
	('01a2c28e-39cf-7082-a396-b887db13fd11', '210fa54a-12ed-4bad-ab0b-f75d2818d95d', '\x3596447077dd52c8420be59d2efd769547d33993e4c8bd10df6cf1319b2b4958', '2026-12-29 16:07:10.542954+00', NULL, NULL),
	('01a2c28e-578c-70bf-8bfb-30a0bf8ca694', 'db0fe4a7-1e43-47c9-a4fa-59800bb3497d', '\xff71342b0ed64038bc13eb659ab099b590294a647622b3235562c2aa83b1e221', '2026-12-29 16:07:18.156008+00', NULL, NULL);


--
-- Data for Name: region; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.region VALUES
	('01a2c28e-3297-70a5-8db1-d3907ec73612', 'DANUBE', '{"en": "Danube"}', '01a2c28e-326f-705b-acce-5fe13a523d74');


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
	('01a2c28e-32b6-706f-a373-99d94c9ba72f', '01a2c28e-326f-705b-acce-5fe13a523d74', 'PLENARY', NULL, 'PL', 'Plenary', 1, 'OPEN', 5, NULL, '{}', NULL, 1);


--
-- Data for Name: rule_set; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.rule_set VALUES
	('01a2c28e-3281-7095-a341-b0f0a51992d3', '01a2c28e-326f-705c-91eb-1370306fac86', 'ROTUNDA-GENERIC', 1, 'Rotunda''s generic rules', 'Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.', '{"bodies": {"PANEL": {"mode": "RECORDED", "modes": ["RECORDED", "CONSENSUS", "ROLL_CALL", "SECRET"], "majority": "SIMPLE", "majorities": ["CONSENSUS", "SIMPLE", "TWO_THIRDS", "ABSOLUTE_OF_MEMBERS", "TWO_THIRDS_OF_MEMBERS", "UNANIMITY"], "languageGate": false, "tallyVisibility": "LIVE"}, "PLENARY": {"mode": "RECORDED", "modes": ["RECORDED", "CONSENSUS", "ROLL_CALL", "SECRET"], "majority": "SIMPLE", "majorities": ["CONSENSUS", "SIMPLE", "TWO_THIRDS", "ABSOLUTE_OF_MEMBERS", "TWO_THIRDS_OF_MEMBERS", "UNANIMITY"], "languageGate": true, "tallyVisibility": "LIVE"}, "REGIONAL": {"mode": "RECORDED", "modes": ["RECORDED", "CONSENSUS", "ROLL_CALL", "SECRET"], "majority": "SIMPLE", "majorities": ["CONSENSUS", "SIMPLE", "TWO_THIRDS", "ABSOLUTE_OF_MEMBERS", "TWO_THIRDS_OF_MEMBERS", "UNANIMITY"], "languageGate": false, "tallyVisibility": "LIVE"}, "DRAFTING_GROUP": {"mode": "RECORDED", "modes": ["RECORDED", "CONSENSUS", "ROLL_CALL", "SECRET"], "majority": "SIMPLE", "majorities": ["CONSENSUS", "SIMPLE", "TWO_THIRDS", "ABSOLUTE_OF_MEMBERS", "TWO_THIRDS_OF_MEMBERS", "UNANIMITY"], "languageGate": false, "tallyVisibility": "LIVE"}}, "quorum": {"strict": true, "numerator": 1, "denominator": 2}, "allowVoteChange": true}');


--
-- Data for Name: sealed_paper; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: seat; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.seat VALUES
	('01a2c28e-32bb-7091-8978-f64e634aeacc', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 'PLENARY', '01a2c28e-32a6-7063-878b-d9e396b88185', '01a2c28e-326f-705b-acce-5fe13a523d74', 'MEMBER'),
	('01a2c28e-32bb-7092-8f58-4833efd4ecd1', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 'PLENARY', '01a2c28e-32a6-7064-8674-5c6a7c9d27c5', '01a2c28e-326f-705b-acce-5fe13a523d74', 'MEMBER'),
	('01a2c28e-32bb-7093-b297-1558ce79daaa', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 'PLENARY', '01a2c28e-32a6-7065-9f79-2ec6af95b7d7', '01a2c28e-326f-705b-acce-5fe13a523d74', 'MEMBER'),
	('01a2c28e-32bb-7094-bc2c-ddd156b771d5', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 'PLENARY', '01a2c28e-32a6-7066-aa16-edff64b6baf5', '01a2c28e-326f-705b-acce-5fe13a523d74', 'MEMBER'),
	('01a2c28e-32bb-7095-80d5-d3b1e98e7cc4', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 'PLENARY', '01a2c28e-32a6-7067-882b-5ae343a51d81', '01a2c28e-326f-705b-acce-5fe13a523d74', 'MEMBER'),
	('01a2c28e-32bb-7096-812f-f16079b27843', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 'PLENARY', '01a2c28e-32a6-7068-a659-40655c28b4ec', '01a2c28e-326f-705b-acce-5fe13a523d74', 'MEMBER'),
	('01a2c28e-32bb-7097-ba96-52e4bc408b3c', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 'PLENARY', '01a2c28e-32a6-7069-b7e4-02650298adcc', '01a2c28e-326f-705b-acce-5fe13a523d74', 'MEMBER'),
	('01a2c28e-32bb-7098-9898-0d8002faba6f', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 'PLENARY', '01a2c28e-32a7-70e1-9369-3c159ca867d9', '01a2c28e-326f-705b-acce-5fe13a523d74', 'MEMBER'),
	('01a2c28e-32bb-7099-aaef-c1c5b4f39567', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 'PLENARY', '01a2c28e-32a7-70e2-bc88-4ae8563a896e', '01a2c28e-326f-705b-acce-5fe13a523d74', 'MEMBER'),
	('01a2c28e-32bb-709a-acdb-8f9fd078be56', '01a2c28e-32b6-706f-a373-99d94c9ba72f', 'PLENARY', '01a2c28e-32a7-70e3-873e-631cd3f4bd4a', '01a2c28e-326f-705b-acce-5fe13a523d74', 'MEMBER');


--
-- Data for Name: series; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.series VALUES
	('01a2c28e-326f-705c-91eb-1370306fac86', 'RIVERS', 'Annual Meeting of River Authorities');


--
-- Data for Name: sign_in_session; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.sign_in_session VALUES
	('69322a82-b8c4-4331-b18c-9fc1ff2bc7e9', '01a2c28e-1ea6-70e7-8fa1-aebeaed58841', '01a2c28e-1eab-70e4-8704-30a092093162', '2026-12-29 16:07:08.50884+00', '2026-12-30 04:07:08.50884+00', NULL, NULL),
	('2acab687-c21e-4e98-b35d-ef7c37afa078', '01a2c28e-329d-7067-9126-260c59391ba5', '01a2c28e-331b-70f1-b385-14c445faff11', '2026-12-29 16:07:08.864645+00', '2026-12-30 04:07:08.864645+00', NULL, NULL),
	('b7077cdd-c843-4ae4-b9e9-b0dc2f365985', '01a2c28e-329d-7069-93b4-0a47ec1458ab', '01a2c28e-3390-700a-9036-1618758b2334', '2026-12-29 16:07:08.963459+00', '2026-12-30 04:07:08.963459+00', NULL, NULL),
	('e86781bf-4a9c-4f87-b612-a3013b228030', '01a2c28e-329c-7065-9697-77026600a207', '01a2c28e-3387-70d2-9774-06bc8866d158', '2026-12-29 16:07:08.990561+00', '2026-12-30 04:07:08.990561+00', NULL, NULL),
	('198ce45a-7e4d-4f11-80e4-fa83c7deedc6', '01a2c28e-329c-7067-adcb-e5dc099eaa82', '01a2c28e-3388-702c-aee7-d5ab7b6e1de4', '2026-12-29 16:07:09.006836+00', '2026-12-30 04:07:09.006836+00', NULL, NULL),
	('db9d8657-d248-433e-afda-e73f7baaac2d', '01a2c28e-329c-7069-b745-03864119030d', '01a2c28e-3389-700b-9e63-1cda10ef872b', '2026-12-29 16:07:09.006836+00', '2026-12-30 04:07:09.006836+00', NULL, NULL),
	('fce48a79-e2d3-4eba-b484-df3ad7f1a568', '01a2c28e-329c-706b-bede-3523604944a6', '01a2c28e-338a-70d8-b3a6-5b1b26382741', '2026-12-29 16:07:09.006836+00', '2026-12-30 04:07:09.006836+00', NULL, NULL),
	('485a8077-58fd-4910-a410-b3dfa0305bac', '01a2c28e-329c-706d-8f30-74f97c5d87c6', '01a2c28e-338b-70ce-aaaa-a5ecda871aca', '2026-12-29 16:07:09.006836+00', '2026-12-30 04:07:09.006836+00', NULL, NULL),
	('cbd0ce89-4810-441b-a977-e1d46ca893ed', '01a2c28e-329c-706f-8a6a-2c6e214d3280', '01a2c28e-338c-709e-abae-ead3c7dcd3b7', '2026-12-29 16:07:09.006836+00', '2026-12-30 04:07:09.006836+00', NULL, NULL),
	('a55dc748-64c3-4819-9f7f-f2af0055434b', '01a2c28e-329c-7071-b9a0-5980efd0c8ef', '01a2c28e-338d-7086-904b-58888c9d9298', '2026-12-29 16:07:09.022073+00', '2026-12-30 04:07:09.022073+00', NULL, NULL),
	('42bf491e-51e4-4b66-9852-881434a8a6c8', '01a2c28e-329d-7061-8319-24339c186207', '01a2c28e-338d-7087-8751-670cd82cbcf6', '2026-12-29 16:07:09.022073+00', '2026-12-30 04:07:09.022073+00', NULL, NULL),
	('23e48b10-1130-4421-aa42-3eccaf4d25d8', '01a2c28e-329d-7063-98f0-27b4b00ca814', '01a2c28e-338e-70ad-bd6f-ed62fff8b902', '2026-12-29 16:07:09.022073+00', '2026-12-30 04:07:09.022073+00', NULL, NULL),
	('3f2b2ad8-d822-44bb-9c9d-0d4bd2428bff', '01a2c28e-329d-7065-8e00-e9cd10077db9', '01a2c28e-338f-70ba-9a5e-3cb5c118744d', '2026-12-29 16:07:09.050201+00', '2026-12-30 04:07:09.050201+00', NULL, NULL),
	('210fa54a-12ed-4bad-ab0b-f75d2818d95d', '01a2c28e-329d-7067-9126-260c59391ba5', '01a2c28e-331b-70f1-b385-14c445faff11', '2026-12-29 16:07:10.542954+00', '2026-12-30 04:07:10.542954+00', NULL, NULL),
	('db0fe4a7-1e43-47c9-a4fa-59800bb3497d', '01a2c28e-329d-7069-93b4-0a47ec1458ab', '01a2c28e-3390-700a-9036-1618758b2334', '2026-12-29 16:07:18.156008+00', '2026-12-30 04:07:18.156008+00', NULL, NULL);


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
	('01a2c28e-32cc-7069-acf9-9f66d57ca3db', '01a2c28e-32cb-7019-805a-a55b7807e3ac', '01a2c28e-32a6-7063-878b-d9e396b88185', 1, '2026-12-29 16:07:08.654265+00', NULL, NULL),
	('01a2c28e-32ce-70bb-816d-c70f1f4e5fd6', '01a2c28e-32ce-70b9-8669-e04676a81db1', '01a2c28e-32a6-7063-878b-d9e396b88185', 1, '2026-12-29 16:07:08.654265+00', NULL, NULL),
	('01a2c28e-32cf-70d3-b7e8-478b4964c94d', '01a2c28e-32cf-70d1-922c-0749cd1e479b', '01a2c28e-32a6-7063-878b-d9e396b88185', 1, '2026-12-29 16:07:08.654265+00', NULL, NULL),
	('01a2c28e-32d0-7061-b267-777e968d9784', '01a2c28e-32cf-70d4-9bb9-68da17ba5163', '01a2c28e-32a6-7063-878b-d9e396b88185', 1, '2026-12-29 16:07:08.654265+00', NULL, NULL),
	('01a2c28e-32d0-7064-afe7-8c2dc404b1dc', '01a2c28e-32d0-7062-b9e4-9e799c2e642a', '01a2c28e-32a6-7063-878b-d9e396b88185', 1, '2026-12-29 16:07:08.654265+00', NULL, NULL);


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
	('01a2c28e-326f-705b-acce-5fe13a523d74', 0, NULL, NULL, 'TRAIL_BEGUN', '2026-12-29 16:07:09.230606+00', NULL, '{"at":"2026-12-29T16:07:09.230606Z","body":{"beginnings":[],"existed":{"recommendation_text":{"each":{"01a2c28e-32cb-701a-b9d8-8e69ffc305e2|EN":"17cb6fe69f1a6cbc13407bae7bbb4abe210c138e32ced551b2d9a1b813420dc0","01a2c28e-32ce-70ba-90db-d9ac04432129|EN":"04e10a61410c487aed62098ef9a2787858e0519a387681a2f96c96a03d8d6c56","01a2c28e-32cf-70d2-9984-614009d6f4ad|EN":"c1918dced4f473e0c4b1e4060f76afd42a4ffc586e6706a9c2a9865506fced78","01a2c28e-32cf-70d5-876d-2ab5842b4796|EN":"021e4f908c1c6bdf064138fc91501e201c22e7c142edb6c0bf0b57216a9ead4a","01a2c28e-32d0-7063-b519-15452c6d5b61|EN":"fbb8beed05df4c3d78d7cf4b8a49b136e98ea5edbe618a15bfecabf278fa6ae4"},"rows":5},"recommendation_version":{"each":{"01a2c28e-32cb-701a-b9d8-8e69ffc305e2":"c0634693d656e070c33783d85b6ef9a6409d706d2da2ad4dfb5e08dd5ffa4630","01a2c28e-32ce-70ba-90db-d9ac04432129":"6691f803283d20759906bcf0d98746cb7770a9e21b9829a481dd3776008621d3","01a2c28e-32cf-70d2-9984-614009d6f4ad":"80a75c242c3a09ab77fc216a87a6526d7a2623eb4e3904a0565e19484e6d126a","01a2c28e-32cf-70d5-876d-2ab5842b4796":"ed1e31e685da20488ff914f791aa9809fc76fe6e425e1d8e5f6918766eb8e2c6","01a2c28e-32d0-7063-b519-15452c6d5b61":"f0665bc186cd2f5eb6ba8eb03452a14ad331cea6dc39cd45d4e1d2b8333408d8"},"hash":"affe98c048e985dd58c24ea1a5f7ea0cf903de6bb7ea966ba92e0da78795122f","keptHash":"c4d0b351ef36aca54211c381e506fedd270ec58e5b6cd6f9fadad1f111225dcd","rows":5}},"format":"rotunda-trail/2","key":{"crv":"Ed25519","kid":"Z_flymecC92aPP50KFYyWJitw-VaH6J9ayhpnzJgFNA","kty":"OKP","x":"3urBm5xYS_u6q_BSMe9AR1pIq4UIefyT2UVQJY5U4gQ"},"omitted":["MOTION_TURNOUT_CHANGED","TURNOUT_CHANGED"],"software":"0.3.0","timeline":1},"by":null,"kind":"TRAIL_BEGUN","number":0,"omitted":0,"random":"fa666a1d05bd60f47b5413e6b1b7932d","record":null,"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":null,"topicNumber":null}', '\x0000000000000000000000000000000000000000000000000000000000000000', '\x81671e8387530fa2ad2f7c02ab7c3b5a6b2187d09226da210e14c98ea72a89be'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 1, '01a2c28e-326f-705b-acce-5fe13a523d74', 1, 'CONFERENCE_LOADED', '2026-12-29 16:07:08.850037+00', '01a2c28e-1ea6-70e7-8fa1-aebeaed58841', '{"at":"2026-12-29T16:07:08.850037Z","body":{"isDemo":false,"people":12,"roundTables":1},"by":"01a2c28e-1ea6-70e7-8fa1-aebeaed58841","kind":"CONFERENCE_LOADED","number":1,"omitted":0,"random":"2af37f7ff504a45c5c6ad0c6ab30bbce","record":null,"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-326f-705b-acce-5fe13a523d74","topicNumber":1}', '\x81671e8387530fa2ad2f7c02ab7c3b5a6b2187d09226da210e14c98ea72a89be', '\x62b9548ab57d823cafb77b97bb5126193d2c5a8b4288dccfcfaa10bf7d5581f4'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 2, '01a2c28e-326f-705b-acce-5fe13a523d74', 2, 'ACCESS_CODE_ISSUED', '2026-12-29 16:07:08.946636+00', '01a2c28e-329d-7067-9126-260c59391ba5', '{"at":"2026-12-29T16:07:08.946636Z","body":{"accountId":"01a2c28e-329c-7065-9697-77026600a207"},"by":"01a2c28e-329d-7067-9126-260c59391ba5","kind":"ACCESS_CODE_ISSUED","number":2,"omitted":0,"random":"6d0a7212b0306fbc54889ff18f8c08c9","record":null,"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-326f-705b-acce-5fe13a523d74","topicNumber":2}', '\x62b9548ab57d823cafb77b97bb5126193d2c5a8b4288dccfcfaa10bf7d5581f4', '\x4df2cf650728a858c9377b98e7524d176e478ad5644702a374cbedd9991b5bb8'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 3, '01a2c28e-326f-705b-acce-5fe13a523d74', 3, 'ACCESS_CODE_ISSUED', '2026-12-29 16:07:08.946659+00', '01a2c28e-329d-7067-9126-260c59391ba5', '{"at":"2026-12-29T16:07:08.946659Z","body":{"accountId":"01a2c28e-329c-7067-adcb-e5dc099eaa82"},"by":"01a2c28e-329d-7067-9126-260c59391ba5","kind":"ACCESS_CODE_ISSUED","number":3,"omitted":0,"random":"c59e48522efe69fd38a7ab78443a6ea6","record":null,"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-326f-705b-acce-5fe13a523d74","topicNumber":3}', '\x4df2cf650728a858c9377b98e7524d176e478ad5644702a374cbedd9991b5bb8', '\x78df00fe6ede944a98316fc495ecdbf477b0fd037db2cdf9510abbfed16a6060'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 4, '01a2c28e-326f-705b-acce-5fe13a523d74', 4, 'ACCESS_CODE_ISSUED', '2026-12-29 16:07:08.946691+00', '01a2c28e-329d-7067-9126-260c59391ba5', '{"at":"2026-12-29T16:07:08.946691Z","body":{"accountId":"01a2c28e-329c-7069-b745-03864119030d"},"by":"01a2c28e-329d-7067-9126-260c59391ba5","kind":"ACCESS_CODE_ISSUED","number":4,"omitted":0,"random":"fffa4e0417870489ce16519226128e2e","record":null,"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-326f-705b-acce-5fe13a523d74","topicNumber":4}', '\x78df00fe6ede944a98316fc495ecdbf477b0fd037db2cdf9510abbfed16a6060', '\xe5d58b1b957b85760233788683d652a6f10242f2f39fa38d062610acbc6ba9c1'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 5, '01a2c28e-326f-705b-acce-5fe13a523d74', 5, 'ACCESS_CODE_ISSUED', '2026-12-29 16:07:08.946696+00', '01a2c28e-329d-7067-9126-260c59391ba5', '{"at":"2026-12-29T16:07:08.946696Z","body":{"accountId":"01a2c28e-329c-706b-bede-3523604944a6"},"by":"01a2c28e-329d-7067-9126-260c59391ba5","kind":"ACCESS_CODE_ISSUED","number":5,"omitted":0,"random":"c0b868d0ebaa137a6cac2357e7f25ff5","record":null,"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-326f-705b-acce-5fe13a523d74","topicNumber":5}', '\xe5d58b1b957b85760233788683d652a6f10242f2f39fa38d062610acbc6ba9c1', '\xd5dd9dd3b79c400e11f8cbb2f29306fa17690e3834080f131e62a30798d0906e'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 6, '01a2c28e-326f-705b-acce-5fe13a523d74', 6, 'ACCESS_CODE_ISSUED', '2026-12-29 16:07:08.946701+00', '01a2c28e-329d-7067-9126-260c59391ba5', '{"at":"2026-12-29T16:07:08.946701Z","body":{"accountId":"01a2c28e-329c-706d-8f30-74f97c5d87c6"},"by":"01a2c28e-329d-7067-9126-260c59391ba5","kind":"ACCESS_CODE_ISSUED","number":6,"omitted":0,"random":"bef13525fb603bf5fe682298efe3871a","record":null,"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-326f-705b-acce-5fe13a523d74","topicNumber":6}', '\xd5dd9dd3b79c400e11f8cbb2f29306fa17690e3834080f131e62a30798d0906e', '\x6978e3c8677c120116fe671b73598ac0595882985c9254a72b4d8cd5c1e818da'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 7, '01a2c28e-326f-705b-acce-5fe13a523d74', 7, 'ACCESS_CODE_ISSUED', '2026-12-29 16:07:08.946705+00', '01a2c28e-329d-7067-9126-260c59391ba5', '{"at":"2026-12-29T16:07:08.946705Z","body":{"accountId":"01a2c28e-329c-706f-8a6a-2c6e214d3280"},"by":"01a2c28e-329d-7067-9126-260c59391ba5","kind":"ACCESS_CODE_ISSUED","number":7,"omitted":0,"random":"73c2a000e964014b7db29e7a6b3d1ab2","record":null,"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-326f-705b-acce-5fe13a523d74","topicNumber":7}', '\x6978e3c8677c120116fe671b73598ac0595882985c9254a72b4d8cd5c1e818da', '\x2a48b4091755a504a2a344af05601b727de13492c50fa7815a88591f811510e2'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 8, '01a2c28e-326f-705b-acce-5fe13a523d74', 8, 'ACCESS_CODE_ISSUED', '2026-12-29 16:07:08.94671+00', '01a2c28e-329d-7067-9126-260c59391ba5', '{"at":"2026-12-29T16:07:08.946710Z","body":{"accountId":"01a2c28e-329c-7071-b9a0-5980efd0c8ef"},"by":"01a2c28e-329d-7067-9126-260c59391ba5","kind":"ACCESS_CODE_ISSUED","number":8,"omitted":0,"random":"27a209d04ae4d7753458cf847bc5b123","record":null,"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-326f-705b-acce-5fe13a523d74","topicNumber":8}', '\x2a48b4091755a504a2a344af05601b727de13492c50fa7815a88591f811510e2', '\xd50bb40b80e6b978615076f3f649879e5ed9cbbf90c1a2e64fb18eb63d6f6524'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 9, '01a2c28e-326f-705b-acce-5fe13a523d74', 9, 'ACCESS_CODE_ISSUED', '2026-12-29 16:07:08.946727+00', '01a2c28e-329d-7067-9126-260c59391ba5', '{"at":"2026-12-29T16:07:08.946727Z","body":{"accountId":"01a2c28e-329d-7061-8319-24339c186207"},"by":"01a2c28e-329d-7067-9126-260c59391ba5","kind":"ACCESS_CODE_ISSUED","number":9,"omitted":0,"random":"cee0950578a599c786b478972524447e","record":null,"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-326f-705b-acce-5fe13a523d74","topicNumber":9}', '\xd50bb40b80e6b978615076f3f649879e5ed9cbbf90c1a2e64fb18eb63d6f6524', '\x860ec457335b7894addb29f91da25f675c1bbe544f538affa16c9e991a6bc5a5'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 10, '01a2c28e-326f-705b-acce-5fe13a523d74', 10, 'ACCESS_CODE_ISSUED', '2026-12-29 16:07:08.946732+00', '01a2c28e-329d-7067-9126-260c59391ba5', '{"at":"2026-12-29T16:07:08.946732Z","body":{"accountId":"01a2c28e-329d-7063-98f0-27b4b00ca814"},"by":"01a2c28e-329d-7067-9126-260c59391ba5","kind":"ACCESS_CODE_ISSUED","number":10,"omitted":0,"random":"89b6e9b686f547304175846615fac25c","record":null,"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-326f-705b-acce-5fe13a523d74","topicNumber":10}', '\x860ec457335b7894addb29f91da25f675c1bbe544f538affa16c9e991a6bc5a5', '\xc4ffd10e8d9d490c7915faadd39e2e9923b85a6bf8140c443f4469a1e6379757'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 11, '01a2c28e-326f-705b-acce-5fe13a523d74', 11, 'ACCESS_CODE_ISSUED', '2026-12-29 16:07:08.946736+00', '01a2c28e-329d-7067-9126-260c59391ba5', '{"at":"2026-12-29T16:07:08.946736Z","body":{"accountId":"01a2c28e-329d-7065-8e00-e9cd10077db9"},"by":"01a2c28e-329d-7067-9126-260c59391ba5","kind":"ACCESS_CODE_ISSUED","number":11,"omitted":0,"random":"39e7b400367791abbf0ba848e0ce0c33","record":null,"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-326f-705b-acce-5fe13a523d74","topicNumber":11}', '\xc4ffd10e8d9d490c7915faadd39e2e9923b85a6bf8140c443f4469a1e6379757', '\xa650ccf240d02e20123248455d8a066c7bf71e1e86534bc36f63c3b5692c932f'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 12, '01a2c28e-326f-705b-acce-5fe13a523d74', 12, 'ACCESS_CODE_ISSUED', '2026-12-29 16:07:08.946741+00', '01a2c28e-329d-7067-9126-260c59391ba5', '{"at":"2026-12-29T16:07:08.946741Z","body":{"accountId":"01a2c28e-329d-7069-93b4-0a47ec1458ab"},"by":"01a2c28e-329d-7067-9126-260c59391ba5","kind":"ACCESS_CODE_ISSUED","number":12,"omitted":0,"random":"8661f25dd30ce315b3abda9eb1b6d4ba","record":null,"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-326f-705b-acce-5fe13a523d74","topicNumber":12}', '\xa650ccf240d02e20123248455d8a066c7bf71e1e86534bc36f63c3b5692c932f', '\x3f2fd198d8b5bafc96293ce194e06940c4ea9efed139207da8093f0031be6de9'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 13, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 1, 'ROUND_TABLE_OPENED', '2026-12-29 16:07:09.140823+00', '01a2c28e-329d-7069-93b4-0a47ec1458ab', '{"at":"2026-12-29T16:07:09.140823Z","body":{},"by":"01a2c28e-329d-7069-93b4-0a47ec1458ab","kind":"ROUND_TABLE_OPENED","number":13,"omitted":0,"random":"aa801cb798e43d891ef2c549953e0b8a","record":null,"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":1}', '\x3f2fd198d8b5bafc96293ce194e06940c4ea9efed139207da8093f0031be6de9', '\xcc047bd2aeb37d9ce928b181cfb768dd425d05d5f56034f5eeacf14e0ba9c78d'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 14, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 2, 'DELEGATE_CHECKED_IN', '2026-12-29 16:07:09.198021+00', '01a2c28e-329c-7065-9697-77026600a207', '{"at":"2026-12-29T16:07:09.198021Z","body":{"isPresent":true,"present":1,"quorum":{"base":10,"basis":"MEMBERS","present":1,"required":6},"seatId":"01a2c28e-32bb-7091-8978-f64e634aeacc"},"by":"01a2c28e-329c-7065-9697-77026600a207","kind":"DELEGATE_CHECKED_IN","number":14,"omitted":0,"random":"aa1046f9f1fd2b7cdec3a17c7811bbc2","record":null,"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":2}', '\xcc047bd2aeb37d9ce928b181cfb768dd425d05d5f56034f5eeacf14e0ba9c78d', '\x1fcf708de829fdf670ff450a63ef105ae465cda43ddea9acb798eaf14306ed47'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 15, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 3, 'DELEGATE_CHECKED_IN', '2026-12-29 16:07:09.253862+00', '01a2c28e-329c-7067-adcb-e5dc099eaa82', '{"at":"2026-12-29T16:07:09.253862Z","body":{"isPresent":true,"present":2,"quorum":{"base":10,"basis":"MEMBERS","present":2,"required":6},"seatId":"01a2c28e-32bb-7092-8f58-4833efd4ecd1"},"by":"01a2c28e-329c-7067-adcb-e5dc099eaa82","kind":"DELEGATE_CHECKED_IN","number":15,"omitted":0,"random":"e5f9ba368b877102f11f61b6308d73c3","record":null,"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":3}', '\x1fcf708de829fdf670ff450a63ef105ae465cda43ddea9acb798eaf14306ed47', '\x2b6e95270799b412c4a758bdd7661a473e784a1b80686c5a9509df064652c636'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 16, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 4, 'DELEGATE_CHECKED_IN', '2026-12-29 16:07:09.295302+00', '01a2c28e-329c-7069-b745-03864119030d', '{"at":"2026-12-29T16:07:09.295302Z","body":{"isPresent":true,"present":3,"quorum":{"base":10,"basis":"MEMBERS","present":3,"required":6},"seatId":"01a2c28e-32bb-7093-b297-1558ce79daaa"},"by":"01a2c28e-329c-7069-b745-03864119030d","kind":"DELEGATE_CHECKED_IN","number":16,"omitted":0,"random":"e8204bbcc4e5a94a9aedc8825e7f76f8","record":null,"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":4}', '\x2b6e95270799b412c4a758bdd7661a473e784a1b80686c5a9509df064652c636', '\xb8a38533d6b300e7101edd4f601073cf3f7d0973908207284bdbd2b56dfa692d'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 17, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 5, 'DELEGATE_CHECKED_IN', '2026-12-29 16:07:09.320494+00', '01a2c28e-329c-706b-bede-3523604944a6', '{"at":"2026-12-29T16:07:09.320494Z","body":{"isPresent":true,"present":4,"quorum":{"base":10,"basis":"MEMBERS","present":4,"required":6},"seatId":"01a2c28e-32bb-7094-bc2c-ddd156b771d5"},"by":"01a2c28e-329c-706b-bede-3523604944a6","kind":"DELEGATE_CHECKED_IN","number":17,"omitted":0,"random":"5b6ba21427ab723a4c1c7b84c726a971","record":null,"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":5}', '\xb8a38533d6b300e7101edd4f601073cf3f7d0973908207284bdbd2b56dfa692d', '\xcd9e744f43fd2dcd35862a3380e0c4f815df1b10dad6158876e02ce72486c183'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 18, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 6, 'DELEGATE_CHECKED_IN', '2026-12-29 16:07:09.364298+00', '01a2c28e-329c-706d-8f30-74f97c5d87c6', '{"at":"2026-12-29T16:07:09.364298Z","body":{"isPresent":true,"present":5,"quorum":{"base":10,"basis":"MEMBERS","present":5,"required":6},"seatId":"01a2c28e-32bb-7095-80d5-d3b1e98e7cc4"},"by":"01a2c28e-329c-706d-8f30-74f97c5d87c6","kind":"DELEGATE_CHECKED_IN","number":18,"omitted":0,"random":"c83862695eab5ad75a6f864157daf54a","record":null,"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":6}', '\xcd9e744f43fd2dcd35862a3380e0c4f815df1b10dad6158876e02ce72486c183', '\x987f2aaaa7e4870d7c5389f7b0831e69421ac428e8da8967d2af6ca285fe28b1'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 19, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 7, 'DELEGATE_CHECKED_IN', '2026-12-29 16:07:09.391549+00', '01a2c28e-329c-706f-8a6a-2c6e214d3280', '{"at":"2026-12-29T16:07:09.391549Z","body":{"isPresent":true,"present":6,"quorum":{"base":10,"basis":"MEMBERS","present":6,"required":6},"seatId":"01a2c28e-32bb-7096-812f-f16079b27843"},"by":"01a2c28e-329c-706f-8a6a-2c6e214d3280","kind":"DELEGATE_CHECKED_IN","number":19,"omitted":0,"random":"c58fd36eb2737d7f3fffc1274a27cc0a","record":null,"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":7}', '\x987f2aaaa7e4870d7c5389f7b0831e69421ac428e8da8967d2af6ca285fe28b1', '\x052c1a05b5b35ea2fe317bbc8e46708b869aeb771840affac0b15c07587e784b'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 20, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 8, 'QUORUM_REACHED', '2026-12-29 16:07:09.391574+00', '01a2c28e-329c-706f-8a6a-2c6e214d3280', '{"at":"2026-12-29T16:07:09.391574Z","body":{"quorum":{"base":10,"basis":"MEMBERS","present":6,"required":6}},"by":"01a2c28e-329c-706f-8a6a-2c6e214d3280","kind":"QUORUM_REACHED","number":20,"omitted":0,"random":"2b47d9f9cc7afcb4ccd24d2b09f8cb7f","record":null,"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":8}', '\x052c1a05b5b35ea2fe317bbc8e46708b869aeb771840affac0b15c07587e784b', '\x61be742f4240b39805368f15f8c0c35f63b98b577942035e825abfa64eaf17b1'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 21, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 9, 'DELEGATE_CHECKED_IN', '2026-12-29 16:07:09.415057+00', '01a2c28e-329c-7071-b9a0-5980efd0c8ef', '{"at":"2026-12-29T16:07:09.415057Z","body":{"isPresent":true,"present":7,"quorum":{"base":10,"basis":"MEMBERS","present":7,"required":6},"seatId":"01a2c28e-32bb-7097-ba96-52e4bc408b3c"},"by":"01a2c28e-329c-7071-b9a0-5980efd0c8ef","kind":"DELEGATE_CHECKED_IN","number":21,"omitted":0,"random":"3f64ec21108547cad1a57ba9bd13ece4","record":null,"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":9}', '\x61be742f4240b39805368f15f8c0c35f63b98b577942035e825abfa64eaf17b1', '\xd249c0b837ac7c74ccaa50b37d4b6e5432a2ba9431b6044ecb758eb71be5a544'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 22, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 10, 'DELEGATE_CHECKED_IN', '2026-12-29 16:07:09.440031+00', '01a2c28e-329d-7061-8319-24339c186207', '{"at":"2026-12-29T16:07:09.440031Z","body":{"isPresent":true,"present":8,"quorum":{"base":10,"basis":"MEMBERS","present":8,"required":6},"seatId":"01a2c28e-32bb-7098-9898-0d8002faba6f"},"by":"01a2c28e-329d-7061-8319-24339c186207","kind":"DELEGATE_CHECKED_IN","number":22,"omitted":0,"random":"b2ddf2e925573ad557011ea4f3304392","record":null,"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":10}', '\xd249c0b837ac7c74ccaa50b37d4b6e5432a2ba9431b6044ecb758eb71be5a544', '\x1a490d26bbc35dca10957412d614fc30269b8c10a3c69a0307c6229084ecbb6d'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 23, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 11, 'DELEGATE_CHECKED_IN', '2026-12-29 16:07:09.460155+00', '01a2c28e-329d-7063-98f0-27b4b00ca814', '{"at":"2026-12-29T16:07:09.460155Z","body":{"isPresent":true,"present":9,"quorum":{"base":10,"basis":"MEMBERS","present":9,"required":6},"seatId":"01a2c28e-32bb-7099-aaef-c1c5b4f39567"},"by":"01a2c28e-329d-7063-98f0-27b4b00ca814","kind":"DELEGATE_CHECKED_IN","number":23,"omitted":0,"random":"4baad8e55a4fbdb88e6215ed5118b732","record":null,"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":11}', '\x1a490d26bbc35dca10957412d614fc30269b8c10a3c69a0307c6229084ecbb6d', '\x88affc759a0a142d96b390d725a5cd1b15a5066acfb7612498fbee7860a36124'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 24, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 12, 'DELEGATE_CHECKED_IN', '2026-12-29 16:07:09.480013+00', '01a2c28e-329d-7065-8e00-e9cd10077db9', '{"at":"2026-12-29T16:07:09.480013Z","body":{"isPresent":true,"present":10,"quorum":{"base":10,"basis":"MEMBERS","present":10,"required":6},"seatId":"01a2c28e-32bb-709a-acdb-8f9fd078be56"},"by":"01a2c28e-329d-7065-8e00-e9cd10077db9","kind":"DELEGATE_CHECKED_IN","number":24,"omitted":0,"random":"0f7c64edc015e39c96d34a9040dd467d","record":null,"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":12}', '\x88affc759a0a142d96b390d725a5cd1b15a5066acfb7612498fbee7860a36124', '\x13e713900ca36360fe8715c2023612401b8600fab123704b46a177cafb71fd95'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 25, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 13, 'AGENDA_ITEM_TAKEN_UP', '2026-12-29 16:07:09.502802+00', '01a2c28e-329d-7069-93b4-0a47ec1458ab', '{"at":"2026-12-29T16:07:09.502802Z","body":{"agendaItemId":"01a2c28e-32c6-707f-9f48-afb34af5cff1","previousId":null},"by":"01a2c28e-329d-7069-93b4-0a47ec1458ab","kind":"AGENDA_ITEM_TAKEN_UP","number":25,"omitted":0,"random":"85bbe59ff819335160b017c630c9cc26","record":null,"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":13}', '\x13e713900ca36360fe8715c2023612401b8600fab123704b46a177cafb71fd95', '\x0b4eac9dff0cc1b63860c6f03b3f4c67dc5c2f10928da199b73aa6d7f910ced8'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 26, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 14, 'COMMENT_POSTED', '2026-12-29 16:07:09.528909+00', '01a2c28e-329c-7065-9697-77026600a207', '{"at":"2026-12-29T16:07:09.528909Z","body":{"audience":"BODY","commentId":"01a2c28e-35d2-7077-9730-b4d93edbc641","recommendationId":"01a2c28e-32cb-7019-805a-a55b7807e3ac"},"by":"01a2c28e-329c-7065-9697-77026600a207","kind":"COMMENT_POSTED","number":26,"omitted":0,"random":"0a261d842cce64df1eeee16036392f81","record":{"comment":[{"audience":"BODY","author_id":"01a2c28e-329c-7066-abbf-d82cb24d6c37","body":{"hash":"46586de0d7067b42fe2ae4b882160cf29927d94847bae7570d020fe0c19614d4","salt":"ab8ab21c34500a6e04aef256678ca950"},"id":"01a2c28e-35d2-7077-9730-b4d93edbc641","paragraph_id":null,"parent_id":null,"posted_at":"2026-12-29T16:07:09.516471Z","quote":null,"recommendation_id":"01a2c28e-32cb-7019-805a-a55b7807e3ac"}]},"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":14}', '\x0b4eac9dff0cc1b63860c6f03b3f4c67dc5c2f10928da199b73aa6d7f910ced8', '\x895c856b89ad8e0128c21aad5cc5d2c0a958cf4c11500c78cc16c623ec15c732'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 27, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 15, 'BALLOT_OPENED', '2026-12-29 16:07:09.608703+00', '01a2c28e-329d-7069-93b4-0a47ec1458ab', '{"at":"2026-12-29T16:07:09.608703Z","body":{"ballotId":"01a2c28e-35ec-70d6-8e6d-d9b9792088d2","turnout":{"eligible":10,"present":10,"voted":0}},"by":"01a2c28e-329d-7069-93b4-0a47ec1458ab","kind":"BALLOT_OPENED","number":27,"omitted":0,"random":"952a2d2aa359b25937f02ded1a8fe2bd","record":{"ballot":[{"amendment_id":null,"id":"01a2c28e-35ec-70d6-8e6d-d9b9792088d2","majority":"SIMPLE","majority_name":null,"members":10,"mode":"RECORDED","opened_at":"2026-12-29T16:07:09.597148Z","opened_by_id":"01a2c28e-329d-706a-8d04-58802a170063","present_at_open":10,"previous_round_id":null,"question":"Shall RIVERS/1/PL/R.1, “One scale for all gauges”, be adopted?","quorum_base":10,"recommendation_id":"01a2c28e-32cb-7019-805a-a55b7807e3ac","round":1,"round_table_id":"01a2c28e-32b6-706f-a373-99d94c9ba72f","rule_set_id":"01a2c28e-3281-7095-a341-b0f0a51992d3","subject_hash":"1246b4ce07f190979e07ae5469724afa7b56018c6f70b7de5ded6ffcf989e370","supersedes_id":null,"version_hash":"57a2e243d3c187f2b42ddd28d23a92ce44af616ff5c78643bc333e66e1c4b772","version_number":1}]},"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":15}', '\x895c856b89ad8e0128c21aad5cc5d2c0a958cf4c11500c78cc16c623ec15c732', '\x5e2ad8b20fd29f1d0326835fce6ebabaca38f908cb81cc61793f14c466a67731'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 28, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 16, 'VOTE_CAST', '2026-12-29 16:07:09.652137+00', '01a2c28e-329c-7065-9697-77026600a207', '{"at":"2026-12-29T16:07:09.652137Z","body":{"ballotId":"01a2c28e-35ec-70d6-8e6d-d9b9792088d2","choice":"FOR","delegationId":"01a2c28e-32a6-7063-878b-d9e396b88185","source":"DEVICE","tally":{"abstain":0,"against":0,"for":1},"turnout":{"eligible":10,"present":10,"voted":1}},"by":"01a2c28e-329c-7065-9697-77026600a207","kind":"VOTE_CAST","number":28,"omitted":0,"random":"0ac75dd404ac0c0837ca41bcb2c6ebd6","record":{"vote_record":[{"at":"2026-12-29T16:07:09.648511Z","ballot_id":"01a2c28e-35ec-70d6-8e6d-d9b9792088d2","choice":"FOR","delegate_id":"01a2c28e-32b0-7012-99e5-ef388a37ca3b","delegation_id":"01a2c28e-32a6-7063-878b-d9e396b88185","number":1,"participation_id":"01a2c28e-329c-7066-abbf-d82cb24d6c37","source":"DEVICE"}]},"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":16}', '\x5e2ad8b20fd29f1d0326835fce6ebabaca38f908cb81cc61793f14c466a67731', '\xf06bb61fa5fae8eec6dd5d7332176aea3972424ca3f6924ba32e9377a3dd1f85'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 29, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 17, 'VOTE_CAST', '2026-12-29 16:07:09.667831+00', '01a2c28e-329c-7067-adcb-e5dc099eaa82', '{"at":"2026-12-29T16:07:09.667831Z","body":{"ballotId":"01a2c28e-35ec-70d6-8e6d-d9b9792088d2","choice":"FOR","delegationId":"01a2c28e-32a6-7064-8674-5c6a7c9d27c5","source":"DEVICE","tally":{"abstain":0,"against":0,"for":2},"turnout":{"eligible":10,"present":10,"voted":2}},"by":"01a2c28e-329c-7067-adcb-e5dc099eaa82","kind":"VOTE_CAST","number":29,"omitted":0,"random":"0c48c22a0a36b25b440563173eeb4895","record":{"vote_record":[{"at":"2026-12-29T16:07:09.665410Z","ballot_id":"01a2c28e-35ec-70d6-8e6d-d9b9792088d2","choice":"FOR","delegate_id":"01a2c28e-32b0-7013-9324-98d7007ce253","delegation_id":"01a2c28e-32a6-7064-8674-5c6a7c9d27c5","number":1,"participation_id":"01a2c28e-329c-7068-8cab-4860fa7d57db","source":"DEVICE"}]},"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":17}', '\xf06bb61fa5fae8eec6dd5d7332176aea3972424ca3f6924ba32e9377a3dd1f85', '\x2356eaa2354ff27010e1d287e6e36d0360da6967a3818df85c2b5aefb876e402'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 30, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 18, 'VOTE_CAST', '2026-12-29 16:07:09.684894+00', '01a2c28e-329c-7069-b745-03864119030d', '{"at":"2026-12-29T16:07:09.684894Z","body":{"ballotId":"01a2c28e-35ec-70d6-8e6d-d9b9792088d2","choice":"FOR","delegationId":"01a2c28e-32a6-7065-9f79-2ec6af95b7d7","source":"DEVICE","tally":{"abstain":0,"against":0,"for":3},"turnout":{"eligible":10,"present":10,"voted":3}},"by":"01a2c28e-329c-7069-b745-03864119030d","kind":"VOTE_CAST","number":30,"omitted":0,"random":"dccf68c3016533d780ee985b225f33ba","record":{"vote_record":[{"at":"2026-12-29T16:07:09.683694Z","ballot_id":"01a2c28e-35ec-70d6-8e6d-d9b9792088d2","choice":"FOR","delegate_id":"01a2c28e-32b0-7014-8aaa-1e8381ca6a57","delegation_id":"01a2c28e-32a6-7065-9f79-2ec6af95b7d7","number":1,"participation_id":"01a2c28e-329c-706a-8286-1b00e4d41fcc","source":"DEVICE"}]},"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":18}', '\x2356eaa2354ff27010e1d287e6e36d0360da6967a3818df85c2b5aefb876e402', '\x5103060ee0e635b1a50673a2a10871f1d4b0f8477e5c355d585a438e1a875e81'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 31, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 19, 'VOTE_CAST', '2026-12-29 16:07:09.704958+00', '01a2c28e-329c-706b-bede-3523604944a6', '{"at":"2026-12-29T16:07:09.704958Z","body":{"ballotId":"01a2c28e-35ec-70d6-8e6d-d9b9792088d2","choice":"FOR","delegationId":"01a2c28e-32a6-7066-aa16-edff64b6baf5","source":"DEVICE","tally":{"abstain":0,"against":0,"for":4},"turnout":{"eligible":10,"present":10,"voted":4}},"by":"01a2c28e-329c-706b-bede-3523604944a6","kind":"VOTE_CAST","number":31,"omitted":0,"random":"d92332948c03dcbad27eceb207ef3b1f","record":{"vote_record":[{"at":"2026-12-29T16:07:09.703514Z","ballot_id":"01a2c28e-35ec-70d6-8e6d-d9b9792088d2","choice":"FOR","delegate_id":"01a2c28e-32b0-7015-a359-10a3231d43df","delegation_id":"01a2c28e-32a6-7066-aa16-edff64b6baf5","number":1,"participation_id":"01a2c28e-329c-706c-9868-94456d2f62fa","source":"DEVICE"}]},"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":19}', '\x5103060ee0e635b1a50673a2a10871f1d4b0f8477e5c355d585a438e1a875e81', '\xaf0e50fb32d53485203a34dbc4d8c196d91600e73db8d437c9138a5ee389df99'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 32, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 20, 'VOTE_CAST', '2026-12-29 16:07:09.727111+00', '01a2c28e-329c-706d-8f30-74f97c5d87c6', '{"at":"2026-12-29T16:07:09.727111Z","body":{"ballotId":"01a2c28e-35ec-70d6-8e6d-d9b9792088d2","choice":"FOR","delegationId":"01a2c28e-32a6-7067-882b-5ae343a51d81","source":"DEVICE","tally":{"abstain":0,"against":0,"for":5},"turnout":{"eligible":10,"present":10,"voted":5}},"by":"01a2c28e-329c-706d-8f30-74f97c5d87c6","kind":"VOTE_CAST","number":32,"omitted":0,"random":"27a36e6e65eb43bc81c3ee6354051c27","record":{"vote_record":[{"at":"2026-12-29T16:07:09.725633Z","ballot_id":"01a2c28e-35ec-70d6-8e6d-d9b9792088d2","choice":"FOR","delegate_id":"01a2c28e-32b0-7016-acae-50aded290757","delegation_id":"01a2c28e-32a6-7067-882b-5ae343a51d81","number":1,"participation_id":"01a2c28e-329c-706e-b23f-bc6bb25b0354","source":"DEVICE"}]},"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":20}', '\xaf0e50fb32d53485203a34dbc4d8c196d91600e73db8d437c9138a5ee389df99', '\xa5ef102c62295ad47625b50ac828814c9b258dc8b3011ffb8b89a098294daff8'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 33, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 21, 'VOTE_CAST', '2026-12-29 16:07:09.743982+00', '01a2c28e-329c-706f-8a6a-2c6e214d3280', '{"at":"2026-12-29T16:07:09.743982Z","body":{"ballotId":"01a2c28e-35ec-70d6-8e6d-d9b9792088d2","choice":"FOR","delegationId":"01a2c28e-32a6-7068-a659-40655c28b4ec","source":"DEVICE","tally":{"abstain":0,"against":0,"for":6},"turnout":{"eligible":10,"present":10,"voted":6}},"by":"01a2c28e-329c-706f-8a6a-2c6e214d3280","kind":"VOTE_CAST","number":33,"omitted":0,"random":"b65f336d122afd3eb04455032bc2a4ca","record":{"vote_record":[{"at":"2026-12-29T16:07:09.742487Z","ballot_id":"01a2c28e-35ec-70d6-8e6d-d9b9792088d2","choice":"FOR","delegate_id":"01a2c28e-32b0-7017-a6f9-488edf19ea81","delegation_id":"01a2c28e-32a6-7068-a659-40655c28b4ec","number":1,"participation_id":"01a2c28e-329c-7070-ba88-82789cfb0639","source":"DEVICE"}]},"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":21}', '\xa5ef102c62295ad47625b50ac828814c9b258dc8b3011ffb8b89a098294daff8', '\xc3d5874432188fceed71153497151e5c58401e6687a096d985981b7454cc55c3'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 34, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 22, 'VOTE_CAST', '2026-12-29 16:07:09.757837+00', '01a2c28e-329c-7071-b9a0-5980efd0c8ef', '{"at":"2026-12-29T16:07:09.757837Z","body":{"ballotId":"01a2c28e-35ec-70d6-8e6d-d9b9792088d2","choice":"FOR","delegationId":"01a2c28e-32a6-7069-b7e4-02650298adcc","source":"DEVICE","tally":{"abstain":0,"against":0,"for":7},"turnout":{"eligible":10,"present":10,"voted":7}},"by":"01a2c28e-329c-7071-b9a0-5980efd0c8ef","kind":"VOTE_CAST","number":34,"omitted":0,"random":"67e0e7c0074a9140bc8edea509849228","record":{"vote_record":[{"at":"2026-12-29T16:07:09.756572Z","ballot_id":"01a2c28e-35ec-70d6-8e6d-d9b9792088d2","choice":"FOR","delegate_id":"01a2c28e-32b0-7018-873b-6ee35cb893ca","delegation_id":"01a2c28e-32a6-7069-b7e4-02650298adcc","number":1,"participation_id":"01a2c28e-329d-7060-95f5-642f1ad0f83e","source":"DEVICE"}]},"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":22}', '\xc3d5874432188fceed71153497151e5c58401e6687a096d985981b7454cc55c3', '\xbfbacc2d8afd002c54003aef35efcdb0332eb25729e7d60d5790c74b92c64e33'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 35, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 23, 'VOTE_CAST', '2026-12-29 16:07:09.771485+00', '01a2c28e-329d-7061-8319-24339c186207', '{"at":"2026-12-29T16:07:09.771485Z","body":{"ballotId":"01a2c28e-35ec-70d6-8e6d-d9b9792088d2","choice":"FOR","delegationId":"01a2c28e-32a7-70e1-9369-3c159ca867d9","source":"DEVICE","tally":{"abstain":0,"against":0,"for":8},"turnout":{"eligible":10,"present":10,"voted":8}},"by":"01a2c28e-329d-7061-8319-24339c186207","kind":"VOTE_CAST","number":35,"omitted":0,"random":"44dc1d80a33359fd97fd729793bfffac","record":{"vote_record":[{"at":"2026-12-29T16:07:09.770215Z","ballot_id":"01a2c28e-35ec-70d6-8e6d-d9b9792088d2","choice":"FOR","delegate_id":"01a2c28e-32b0-7019-855c-c7e089909d6f","delegation_id":"01a2c28e-32a7-70e1-9369-3c159ca867d9","number":1,"participation_id":"01a2c28e-329d-7062-a3e1-43430a81954f","source":"DEVICE"}]},"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":23}', '\xbfbacc2d8afd002c54003aef35efcdb0332eb25729e7d60d5790c74b92c64e33', '\xc41455ebe59c52f756e477077360ca477cb65446230b6803b10776244f33f4cd'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 36, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 24, 'VOTE_CAST', '2026-12-29 16:07:09.783675+00', '01a2c28e-329d-7063-98f0-27b4b00ca814', '{"at":"2026-12-29T16:07:09.783675Z","body":{"ballotId":"01a2c28e-35ec-70d6-8e6d-d9b9792088d2","choice":"AGAINST","delegationId":"01a2c28e-32a7-70e2-bc88-4ae8563a896e","source":"DEVICE","tally":{"abstain":0,"against":1,"for":8},"turnout":{"eligible":10,"present":10,"voted":9}},"by":"01a2c28e-329d-7063-98f0-27b4b00ca814","kind":"VOTE_CAST","number":36,"omitted":0,"random":"02ef8dc51ddf04677ebe0ef7d83b814b","record":{"vote_record":[{"at":"2026-12-29T16:07:09.782156Z","ballot_id":"01a2c28e-35ec-70d6-8e6d-d9b9792088d2","choice":"AGAINST","delegate_id":"01a2c28e-32b0-701a-b44d-e930c41796dc","delegation_id":"01a2c28e-32a7-70e2-bc88-4ae8563a896e","number":1,"participation_id":"01a2c28e-329d-7064-899b-68fb9cc46a6c","source":"DEVICE"}]},"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":24}', '\xc41455ebe59c52f756e477077360ca477cb65446230b6803b10776244f33f4cd', '\x07caeeba84f752dcf9baaafbef56fb51aa9f02338e96caf34f51b0564cb66530'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 37, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 25, 'VOTE_CAST', '2026-12-29 16:07:09.795994+00', '01a2c28e-329d-7065-8e00-e9cd10077db9', '{"at":"2026-12-29T16:07:09.795994Z","body":{"ballotId":"01a2c28e-35ec-70d6-8e6d-d9b9792088d2","choice":"AGAINST","delegationId":"01a2c28e-32a7-70e3-873e-631cd3f4bd4a","source":"DEVICE","tally":{"abstain":0,"against":2,"for":8},"turnout":{"eligible":10,"present":10,"voted":10}},"by":"01a2c28e-329d-7065-8e00-e9cd10077db9","kind":"VOTE_CAST","number":37,"omitted":0,"random":"d989b4e4e67dc0d678c0d87b9ec1a3b3","record":{"vote_record":[{"at":"2026-12-29T16:07:09.794625Z","ballot_id":"01a2c28e-35ec-70d6-8e6d-d9b9792088d2","choice":"AGAINST","delegate_id":"01a2c28e-32b0-701b-84bb-76854d0307f4","delegation_id":"01a2c28e-32a7-70e3-873e-631cd3f4bd4a","number":1,"participation_id":"01a2c28e-329d-7066-93fa-59b8b5ddb1b0","source":"DEVICE"}]},"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":25}', '\x07caeeba84f752dcf9baaafbef56fb51aa9f02338e96caf34f51b0564cb66530', '\x5d20b3106c4f83f4a6e6c0afe6b4e081b6b7b3e1b291f82d0e1ebc11e10ad18f'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 38, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 26, 'BALLOT_CLOSED', '2026-12-29 16:07:09.827356+00', '01a2c28e-329d-7069-93b4-0a47ec1458ab', '{"at":"2026-12-29T16:07:09.827356Z","body":{"ballotId":"01a2c28e-35ec-70d6-8e6d-d9b9792088d2","outcome":"ADOPTED","tally":{"abstain":0,"against":2,"for":8},"turnout":{"eligible":10,"present":10,"voted":10}},"by":"01a2c28e-329d-7069-93b4-0a47ec1458ab","kind":"BALLOT_CLOSED","number":38,"omitted":0,"random":"f0131dca2ee95e026be2f0858f4f07ee","record":{"decision":[{"abstentions":0,"ballot_id":"01a2c28e-35ec-70d6-8e6d-d9b9792088d2","citation":"Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.","counting_version":2,"decided_at":"2026-12-29T16:07:09.823285Z","eligible":10,"explanation":"Adopted: 8 for, 2 against, 0 abstentions, 0 of 10 entitled did not vote. More than 1/2 of the votes for and against: 8 of 10, 6 needed. 10 of 10 delegations were present; the quorum is 6.","majority":"SIMPLE","margin":2,"members":10,"objections":0,"outcome":"ADOPTED","papers":null,"present_at_close":10,"present_at_open":10,"proof_hash":"d971b49625a4caf300a71a036ba325858fbf8e314936d8e39120b07e56aa6681","quorum":6,"quorum_base":10,"roll_hash":"a4dbb74762b2b0d1b1df677d339d40eb3eadc11263f771e2490a8104c7234220","threshold":6,"votes_against":2,"votes_for":8}]},"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":26}', '\x5d20b3106c4f83f4a6e6c0afe6b4e081b6b7b3e1b291f82d0e1ebc11e10ad18f', '\xbdd2f5026e434fa8270f912d6b48de146b3bfde867c3a506a534fe340c579abf'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 39, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 27, 'DECISION_DECLARED', '2026-12-29 16:07:09.853574+00', '01a2c28e-329d-7069-93b4-0a47ec1458ab', '{"at":"2026-12-29T16:07:09.853574Z","body":{"ballotId":"01a2c28e-35ec-70d6-8e6d-d9b9792088d2"},"by":"01a2c28e-329d-7069-93b4-0a47ec1458ab","kind":"DECISION_DECLARED","number":39,"omitted":0,"random":"6d9e77a9c4a84d29dd469bb55db3b9cf","record":null,"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":27}', '\xbdd2f5026e434fa8270f912d6b48de146b3bfde867c3a506a534fe340c579abf', '\xfad514a27b04fc50b7e3b4fccbf3b3e4989236b58ffd78afef176f46b0f5934f'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 62, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 52, 'IDEA_SUPPORT_CHANGED', '2026-12-29 16:07:10.883951+00', NULL, '{"at":"2026-12-29T16:07:10.883951Z","body":{"agendaItemId":"01a2c28e-32c6-707f-9f48-afb34af5cff1","breakoutId":"01a2c28e-39e8-7064-867c-497a752b5fee","changes":[{"delegationId":"01a2c28e-32a6-7065-9f79-2ec6af95b7d7","ideaId":"01a2c28e-3a9e-701d-a79c-229b2887b42b","isSupported":true}]},"by":null,"kind":"IDEA_SUPPORT_CHANGED","number":62,"omitted":0,"random":"8ca793c54dbf86147703a8cd4296b1c7","record":null,"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":52}', '\x50dd4a0814a94cd0922521e410c46acffb213208d37aaf853108f40fe8a07c24', '\x91fb30fe5ced064e7da247408ec5d1c6abb15a0f7b4f657e942c75d68f80244c'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 40, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 28, 'BALLOT_OPENED', '2026-12-29 16:07:09.896165+00', '01a2c28e-329d-7069-93b4-0a47ec1458ab', '{"at":"2026-12-29T16:07:09.896165Z","body":{"ballotId":"01a2c28e-3730-709d-bdb2-93ddb98a7101","turnout":{"eligible":10,"present":10,"voted":0}},"by":"01a2c28e-329d-7069-93b4-0a47ec1458ab","kind":"BALLOT_OPENED","number":40,"omitted":0,"random":"499a1c11e9afafb07c32059bb60ce8a6","record":{"ballot":[{"amendment_id":null,"id":"01a2c28e-3730-709d-bdb2-93ddb98a7101","majority":"SIMPLE","majority_name":null,"members":10,"mode":"RECORDED","opened_at":"2026-12-29T16:07:09.890856Z","opened_by_id":"01a2c28e-329d-706a-8d04-58802a170063","present_at_open":10,"previous_round_id":null,"question":"Shall RIVERS/1/PL/R.2, “Fees at locks”, be adopted?","quorum_base":10,"recommendation_id":"01a2c28e-32ce-70b9-8669-e04676a81db1","round":1,"round_table_id":"01a2c28e-32b6-706f-a373-99d94c9ba72f","rule_set_id":"01a2c28e-3281-7095-a341-b0f0a51992d3","subject_hash":"45f43cfcc15a61152d84529764c918b3146de9c6a736e6bb62784c3d7643284d","supersedes_id":null,"version_hash":"f1b22c5eac03a412033de2c4d11b789504d87b0287029fa69e388fba52cd1e31","version_number":1}]},"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":28}', '\xfad514a27b04fc50b7e3b4fccbf3b3e4989236b58ffd78afef176f46b0f5934f', '\x9cd779b06cf784e3826c1f1ae83adeeb15f7ab4e1ccddc32d25eb34ef17b14e0'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 41, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 29, 'VOTE_CAST', '2026-12-29 16:07:09.907199+00', '01a2c28e-329c-7065-9697-77026600a207', '{"at":"2026-12-29T16:07:09.907199Z","body":{"ballotId":"01a2c28e-3730-709d-bdb2-93ddb98a7101","choice":"FOR","delegationId":"01a2c28e-32a6-7063-878b-d9e396b88185","source":"DEVICE","tally":{"abstain":0,"against":0,"for":1},"turnout":{"eligible":10,"present":10,"voted":1}},"by":"01a2c28e-329c-7065-9697-77026600a207","kind":"VOTE_CAST","number":41,"omitted":0,"random":"090002cb19067dc667ae719c5e49b195","record":{"vote_record":[{"at":"2026-12-29T16:07:09.906191Z","ballot_id":"01a2c28e-3730-709d-bdb2-93ddb98a7101","choice":"FOR","delegate_id":"01a2c28e-32b0-7012-99e5-ef388a37ca3b","delegation_id":"01a2c28e-32a6-7063-878b-d9e396b88185","number":1,"participation_id":"01a2c28e-329c-7066-abbf-d82cb24d6c37","source":"DEVICE"}]},"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":29}', '\x9cd779b06cf784e3826c1f1ae83adeeb15f7ab4e1ccddc32d25eb34ef17b14e0', '\x9a86cf4b62123d78dd66a029351f099cda0cb590d038762b1acc9f1e3d88bb18'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 42, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 30, 'VOTE_CAST', '2026-12-29 16:07:09.917324+00', '01a2c28e-329c-7067-adcb-e5dc099eaa82', '{"at":"2026-12-29T16:07:09.917324Z","body":{"ballotId":"01a2c28e-3730-709d-bdb2-93ddb98a7101","choice":"FOR","delegationId":"01a2c28e-32a6-7064-8674-5c6a7c9d27c5","source":"DEVICE","tally":{"abstain":0,"against":0,"for":2},"turnout":{"eligible":10,"present":10,"voted":2}},"by":"01a2c28e-329c-7067-adcb-e5dc099eaa82","kind":"VOTE_CAST","number":42,"omitted":0,"random":"f94edcd4f7d0932f2299e5d3378e1e02","record":{"vote_record":[{"at":"2026-12-29T16:07:09.915862Z","ballot_id":"01a2c28e-3730-709d-bdb2-93ddb98a7101","choice":"FOR","delegate_id":"01a2c28e-32b0-7013-9324-98d7007ce253","delegation_id":"01a2c28e-32a6-7064-8674-5c6a7c9d27c5","number":1,"participation_id":"01a2c28e-329c-7068-8cab-4860fa7d57db","source":"DEVICE"}]},"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":30}', '\x9a86cf4b62123d78dd66a029351f099cda0cb590d038762b1acc9f1e3d88bb18', '\x03303423af34c18a6b328a5486baf9afba8332d3bddb2d9b5c1f67b49d3d409d'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 43, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 31, 'VOTE_CAST', '2026-12-29 16:07:09.931548+00', '01a2c28e-329c-7069-b745-03864119030d', '{"at":"2026-12-29T16:07:09.931548Z","body":{"ballotId":"01a2c28e-3730-709d-bdb2-93ddb98a7101","choice":"FOR","delegationId":"01a2c28e-32a6-7065-9f79-2ec6af95b7d7","source":"DEVICE","tally":{"abstain":0,"against":0,"for":3},"turnout":{"eligible":10,"present":10,"voted":3}},"by":"01a2c28e-329c-7069-b745-03864119030d","kind":"VOTE_CAST","number":43,"omitted":0,"random":"70c9c18c3dacec895ae23fafb279db59","record":{"vote_record":[{"at":"2026-12-29T16:07:09.930532Z","ballot_id":"01a2c28e-3730-709d-bdb2-93ddb98a7101","choice":"FOR","delegate_id":"01a2c28e-32b0-7014-8aaa-1e8381ca6a57","delegation_id":"01a2c28e-32a6-7065-9f79-2ec6af95b7d7","number":1,"participation_id":"01a2c28e-329c-706a-8286-1b00e4d41fcc","source":"DEVICE"}]},"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":31}', '\x03303423af34c18a6b328a5486baf9afba8332d3bddb2d9b5c1f67b49d3d409d', '\x2fe6185bd745b877640e3580188defc5bacfc3f372a82414e99cea69a38b2e44'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 44, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 32, 'VOTE_CAST', '2026-12-29 16:07:09.943061+00', '01a2c28e-329c-706b-bede-3523604944a6', '{"at":"2026-12-29T16:07:09.943061Z","body":{"ballotId":"01a2c28e-3730-709d-bdb2-93ddb98a7101","choice":"AGAINST","delegationId":"01a2c28e-32a6-7066-aa16-edff64b6baf5","source":"DEVICE","tally":{"abstain":0,"against":1,"for":3},"turnout":{"eligible":10,"present":10,"voted":4}},"by":"01a2c28e-329c-706b-bede-3523604944a6","kind":"VOTE_CAST","number":44,"omitted":0,"random":"922a4837d1387219dcc4f3c11339685d","record":{"vote_record":[{"at":"2026-12-29T16:07:09.942005Z","ballot_id":"01a2c28e-3730-709d-bdb2-93ddb98a7101","choice":"AGAINST","delegate_id":"01a2c28e-32b0-7015-a359-10a3231d43df","delegation_id":"01a2c28e-32a6-7066-aa16-edff64b6baf5","number":1,"participation_id":"01a2c28e-329c-706c-9868-94456d2f62fa","source":"DEVICE"}]},"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":32}', '\x2fe6185bd745b877640e3580188defc5bacfc3f372a82414e99cea69a38b2e44', '\xacb531d473d9eba685025cc8b386fc73f7a1c32748efa16920e162ac39fe3245'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 45, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 33, 'VOTE_CAST', '2026-12-29 16:07:09.953996+00', '01a2c28e-329c-706d-8f30-74f97c5d87c6', '{"at":"2026-12-29T16:07:09.953996Z","body":{"ballotId":"01a2c28e-3730-709d-bdb2-93ddb98a7101","choice":"AGAINST","delegationId":"01a2c28e-32a6-7067-882b-5ae343a51d81","source":"DEVICE","tally":{"abstain":0,"against":2,"for":3},"turnout":{"eligible":10,"present":10,"voted":5}},"by":"01a2c28e-329c-706d-8f30-74f97c5d87c6","kind":"VOTE_CAST","number":45,"omitted":0,"random":"4049f1cb0368132cfe07a3ecb44d22e2","record":{"vote_record":[{"at":"2026-12-29T16:07:09.953175Z","ballot_id":"01a2c28e-3730-709d-bdb2-93ddb98a7101","choice":"AGAINST","delegate_id":"01a2c28e-32b0-7016-acae-50aded290757","delegation_id":"01a2c28e-32a6-7067-882b-5ae343a51d81","number":1,"participation_id":"01a2c28e-329c-706e-b23f-bc6bb25b0354","source":"DEVICE"}]},"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":33}', '\xacb531d473d9eba685025cc8b386fc73f7a1c32748efa16920e162ac39fe3245', '\x520bcaa242f8e2b43a6c869260ea6bc44d6cf74e4fcdd48207a2ef18ed177f9c'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 46, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 34, 'VOTE_CAST', '2026-12-29 16:07:09.962681+00', '01a2c28e-329c-706f-8a6a-2c6e214d3280', '{"at":"2026-12-29T16:07:09.962681Z","body":{"ballotId":"01a2c28e-3730-709d-bdb2-93ddb98a7101","choice":"AGAINST","delegationId":"01a2c28e-32a6-7068-a659-40655c28b4ec","source":"DEVICE","tally":{"abstain":0,"against":3,"for":3},"turnout":{"eligible":10,"present":10,"voted":6}},"by":"01a2c28e-329c-706f-8a6a-2c6e214d3280","kind":"VOTE_CAST","number":46,"omitted":0,"random":"528874877047fba99758d9c7f1363c45","record":{"vote_record":[{"at":"2026-12-29T16:07:09.961748Z","ballot_id":"01a2c28e-3730-709d-bdb2-93ddb98a7101","choice":"AGAINST","delegate_id":"01a2c28e-32b0-7017-a6f9-488edf19ea81","delegation_id":"01a2c28e-32a6-7068-a659-40655c28b4ec","number":1,"participation_id":"01a2c28e-329c-7070-ba88-82789cfb0639","source":"DEVICE"}]},"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":34}', '\x520bcaa242f8e2b43a6c869260ea6bc44d6cf74e4fcdd48207a2ef18ed177f9c', '\xd7e70253af41a0caf74d841e7b3b0505b7a69e6eebace23bab54b723934e81bf'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 47, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 35, 'VOTE_CAST', '2026-12-29 16:07:09.974355+00', '01a2c28e-329c-7071-b9a0-5980efd0c8ef', '{"at":"2026-12-29T16:07:09.974355Z","body":{"ballotId":"01a2c28e-3730-709d-bdb2-93ddb98a7101","choice":"AGAINST","delegationId":"01a2c28e-32a6-7069-b7e4-02650298adcc","source":"DEVICE","tally":{"abstain":0,"against":4,"for":3},"turnout":{"eligible":10,"present":10,"voted":7}},"by":"01a2c28e-329c-7071-b9a0-5980efd0c8ef","kind":"VOTE_CAST","number":47,"omitted":0,"random":"27e01c53d2edab642d06c97506366c49","record":{"vote_record":[{"at":"2026-12-29T16:07:09.973419Z","ballot_id":"01a2c28e-3730-709d-bdb2-93ddb98a7101","choice":"AGAINST","delegate_id":"01a2c28e-32b0-7018-873b-6ee35cb893ca","delegation_id":"01a2c28e-32a6-7069-b7e4-02650298adcc","number":1,"participation_id":"01a2c28e-329d-7060-95f5-642f1ad0f83e","source":"DEVICE"}]},"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":35}', '\xd7e70253af41a0caf74d841e7b3b0505b7a69e6eebace23bab54b723934e81bf', '\xf5831c8c320127a24cd75924737fd6090ec197e271eedd754a750d99349f4562'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 48, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 36, 'VOTE_CAST', '2026-12-29 16:07:09.988843+00', '01a2c28e-329d-7061-8319-24339c186207', '{"at":"2026-12-29T16:07:09.988843Z","body":{"ballotId":"01a2c28e-3730-709d-bdb2-93ddb98a7101","choice":"AGAINST","delegationId":"01a2c28e-32a7-70e1-9369-3c159ca867d9","source":"DEVICE","tally":{"abstain":0,"against":5,"for":3},"turnout":{"eligible":10,"present":10,"voted":8}},"by":"01a2c28e-329d-7061-8319-24339c186207","kind":"VOTE_CAST","number":48,"omitted":0,"random":"587a69dbfeadb6275b1164b07b392baa","record":{"vote_record":[{"at":"2026-12-29T16:07:09.987074Z","ballot_id":"01a2c28e-3730-709d-bdb2-93ddb98a7101","choice":"AGAINST","delegate_id":"01a2c28e-32b0-7019-855c-c7e089909d6f","delegation_id":"01a2c28e-32a7-70e1-9369-3c159ca867d9","number":1,"participation_id":"01a2c28e-329d-7062-a3e1-43430a81954f","source":"DEVICE"}]},"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":36}', '\xf5831c8c320127a24cd75924737fd6090ec197e271eedd754a750d99349f4562', '\x23783ff0629f3aa42f00f0eabf574eb9504224d5cd75bac324bc7709292fb92b'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 49, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 37, 'VOTE_CAST', '2026-12-29 16:07:10.003588+00', '01a2c28e-329d-7063-98f0-27b4b00ca814', '{"at":"2026-12-29T16:07:10.003588Z","body":{"ballotId":"01a2c28e-3730-709d-bdb2-93ddb98a7101","choice":"AGAINST","delegationId":"01a2c28e-32a7-70e2-bc88-4ae8563a896e","source":"DEVICE","tally":{"abstain":0,"against":6,"for":3},"turnout":{"eligible":10,"present":10,"voted":9}},"by":"01a2c28e-329d-7063-98f0-27b4b00ca814","kind":"VOTE_CAST","number":49,"omitted":0,"random":"0a218141ef5e5dc49e4181464269b55e","record":{"vote_record":[{"at":"2026-12-29T16:07:10.002380Z","ballot_id":"01a2c28e-3730-709d-bdb2-93ddb98a7101","choice":"AGAINST","delegate_id":"01a2c28e-32b0-701a-b44d-e930c41796dc","delegation_id":"01a2c28e-32a7-70e2-bc88-4ae8563a896e","number":1,"participation_id":"01a2c28e-329d-7064-899b-68fb9cc46a6c","source":"DEVICE"}]},"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":37}', '\x23783ff0629f3aa42f00f0eabf574eb9504224d5cd75bac324bc7709292fb92b', '\xc988f773da7b00552142912f186a3aa05dda2bce50c824c5331e49763a1b0855'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 50, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 38, 'VOTE_CAST', '2026-12-29 16:07:10.015562+00', '01a2c28e-329d-7065-8e00-e9cd10077db9', '{"at":"2026-12-29T16:07:10.015562Z","body":{"ballotId":"01a2c28e-3730-709d-bdb2-93ddb98a7101","choice":"AGAINST","delegationId":"01a2c28e-32a7-70e3-873e-631cd3f4bd4a","source":"DEVICE","tally":{"abstain":0,"against":7,"for":3},"turnout":{"eligible":10,"present":10,"voted":10}},"by":"01a2c28e-329d-7065-8e00-e9cd10077db9","kind":"VOTE_CAST","number":50,"omitted":0,"random":"596f9a301134694254ac0f2c71de95bb","record":{"vote_record":[{"at":"2026-12-29T16:07:10.014425Z","ballot_id":"01a2c28e-3730-709d-bdb2-93ddb98a7101","choice":"AGAINST","delegate_id":"01a2c28e-32b0-701b-84bb-76854d0307f4","delegation_id":"01a2c28e-32a7-70e3-873e-631cd3f4bd4a","number":1,"participation_id":"01a2c28e-329d-7066-93fa-59b8b5ddb1b0","source":"DEVICE"}]},"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":38}', '\xc988f773da7b00552142912f186a3aa05dda2bce50c824c5331e49763a1b0855', '\xe5f32657e08e63c2f6df4706b96e73c44f1800f4ae98eb40d0788f180ce558a4'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 51, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 39, 'BALLOT_CLOSED', '2026-12-29 16:07:10.051564+00', '01a2c28e-329d-7069-93b4-0a47ec1458ab', '{"at":"2026-12-29T16:07:10.051564Z","body":{"ballotId":"01a2c28e-3730-709d-bdb2-93ddb98a7101","outcome":"NOT_ADOPTED","tally":{"abstain":0,"against":7,"for":3},"turnout":{"eligible":10,"present":10,"voted":10}},"by":"01a2c28e-329d-7069-93b4-0a47ec1458ab","kind":"BALLOT_CLOSED","number":51,"omitted":0,"random":"886a5f4ce87cfbb0d4d1df46a0874dea","record":{"decision":[{"abstentions":0,"ballot_id":"01a2c28e-3730-709d-bdb2-93ddb98a7101","citation":"Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.","counting_version":2,"decided_at":"2026-12-29T16:07:10.046436Z","eligible":10,"explanation":"Not adopted: 3 for, 7 against, 0 abstentions, 0 of 10 entitled did not vote. More than 1/2 of the votes for and against: 3 of 10, 6 needed. 10 of 10 delegations were present; the quorum is 6.","majority":"SIMPLE","margin":-3,"members":10,"objections":0,"outcome":"NOT_ADOPTED","papers":null,"present_at_close":10,"present_at_open":10,"proof_hash":"da4c6705e00823f5ecf1fd7360d3155af8d52771359a5fdb1866665575fd0878","quorum":6,"quorum_base":10,"roll_hash":"7cdfe416919eded3e04cc484160c9a8e0cda89562b31101c96bf2efab2a02cf0","threshold":6,"votes_against":7,"votes_for":3}]},"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":39}', '\xe5f32657e08e63c2f6df4706b96e73c44f1800f4ae98eb40d0788f180ce558a4', '\x2b794208912c592310b5743e7df4c17a764d98c4e7a602aa0afa19a3768a39c6'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 52, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 40, 'DECISION_DECLARED', '2026-12-29 16:07:10.068525+00', '01a2c28e-329d-7069-93b4-0a47ec1458ab', '{"at":"2026-12-29T16:07:10.068525Z","body":{"ballotId":"01a2c28e-3730-709d-bdb2-93ddb98a7101"},"by":"01a2c28e-329d-7069-93b4-0a47ec1458ab","kind":"DECISION_DECLARED","number":52,"omitted":0,"random":"43411e509f3009affed6ab6fb57beb0e","record":null,"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":40}', '\x2b794208912c592310b5743e7df4c17a764d98c4e7a602aa0afa19a3768a39c6', '\xa3fb8cc49aa95cde670e3a7eb985f0f19b71a9ba935f77788dca653c1d52dc3f'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 53, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 41, 'BALLOT_OPENED', '2026-12-29 16:07:10.163262+00', '01a2c28e-329d-7069-93b4-0a47ec1458ab', '{"at":"2026-12-29T16:07:10.163262Z","body":{"ballotId":"01a2c28e-3802-70c2-af81-d8f2fbc8d221","turnout":{"eligible":10,"present":10,"voted":0}},"by":"01a2c28e-329d-7069-93b4-0a47ec1458ab","kind":"BALLOT_OPENED","number":53,"omitted":0,"random":"a04ab907aafd688bfebda7cf7988c498","record":{"ballot":[{"amendment_id":null,"id":"01a2c28e-3802-70c2-af81-d8f2fbc8d221","majority":"SIMPLE","majority_name":null,"members":10,"mode":"SECRET","opened_at":"2026-12-29T16:07:10.135457Z","opened_by_id":"01a2c28e-329d-706a-8d04-58802a170063","present_at_open":10,"previous_round_id":null,"question":"Shall RIVERS/1/PL/R.3, “Seat of the secretariat”, be adopted?","quorum_base":10,"recommendation_id":"01a2c28e-32cf-70d1-922c-0749cd1e479b","round":1,"round_table_id":"01a2c28e-32b6-706f-a373-99d94c9ba72f","rule_set_id":"01a2c28e-3281-7095-a341-b0f0a51992d3","subject_hash":"b11708052fa973049002070023783f58631a82e57d26dfacb8992d1ecca38bb7","supersedes_id":null,"version_hash":"2e319350af311e956f75d97e410d11c4a52f996d9e1e725ee6c856b370c3e602","version_number":1}]},"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":41}', '\xa3fb8cc49aa95cde670e3a7eb985f0f19b71a9ba935f77788dca653c1d52dc3f', '\x5dc1b68758245be8c869f399f7443116f5449b8a651ef51ea69afb39bce4bacf'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 54, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 44, 'BALLOT_CLOSED', '2026-12-29 16:07:10.452674+00', '01a2c28e-329d-7069-93b4-0a47ec1458ab', '{"at":"2026-12-29T16:07:10.452674Z","body":{"ballotId":"01a2c28e-3802-70c2-af81-d8f2fbc8d221","outcome":"ADOPTED","papersHash":"82d6644b3d6bbef7ca413f0032c5df3b3fe4f6a4896cbb1f05feb3eb8629c0df","tally":{"abstain":0,"against":3,"for":7},"turnout":{"eligible":10,"present":10,"voted":10}},"by":"01a2c28e-329d-7069-93b4-0a47ec1458ab","kind":"BALLOT_CLOSED","number":54,"omitted":2,"random":"67a7c938f94dd38886474bec9d601409","record":{"decision":[{"abstentions":0,"ballot_id":"01a2c28e-3802-70c2-af81-d8f2fbc8d221","citation":"Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.","counting_version":2,"decided_at":"2026-12-29T16:07:10.449136Z","eligible":10,"explanation":"Adopted: 7 for, 3 against, 0 abstentions, 0 of 10 entitled did not vote. More than 1/2 of the votes for and against: 7 of 10, 6 needed. 10 of 10 delegations were present; the quorum is 6.","majority":"SIMPLE","margin":1,"members":10,"objections":0,"outcome":"ADOPTED","papers":10,"present_at_close":10,"present_at_open":10,"proof_hash":"23b32dc60a70df080401545858424799a914e6fbc442c90d73b2d9186aa65b8d","quorum":6,"quorum_base":10,"roll_hash":"9dfb4511691e61293db0a3e0d5d1bb27c8cd00352090b2d0164a34b29c4ceda6","threshold":6,"votes_against":3,"votes_for":7}]},"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":44}', '\x5dc1b68758245be8c869f399f7443116f5449b8a651ef51ea69afb39bce4bacf', '\xeac9f0098545ae7c5af36d700572898e7960fc49d4922618aeb6a030e46ac737'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 55, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 45, 'DECISION_DECLARED', '2026-12-29 16:07:10.469857+00', '01a2c28e-329d-7069-93b4-0a47ec1458ab', '{"at":"2026-12-29T16:07:10.469857Z","body":{"ballotId":"01a2c28e-3802-70c2-af81-d8f2fbc8d221"},"by":"01a2c28e-329d-7069-93b4-0a47ec1458ab","kind":"DECISION_DECLARED","number":55,"omitted":0,"random":"539fb684c07c1961a9feb85e6e133042","record":null,"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":45}', '\xeac9f0098545ae7c5af36d700572898e7960fc49d4922618aeb6a030e46ac737', '\xa6c2225b7e9c2026ad90b32901bb51072d5fd44bea40374f67f34caaea3509ba'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 56, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 46, 'AMENDMENT_PROPOSED', '2026-12-29 16:07:10.534611+00', '01a2c28e-329c-7067-adcb-e5dc099eaa82', '{"at":"2026-12-29T16:07:10.534611Z","body":{"amendmentId":"01a2c28e-39ad-70c0-86a8-ea329e721664","recommendationId":"01a2c28e-32cf-70d4-9bb9-68da17ba5163"},"by":"01a2c28e-329c-7067-adcb-e5dc099eaa82","kind":"AMENDMENT_PROPOSED","number":56,"omitted":0,"random":"bbd758b4248076c29db118f453ffc004","record":{"amendment":[{"id":"01a2c28e-39ad-70c0-86a8-ea329e721664","kind":"REPLACE","number":1,"paragraph_id":"0332bcd8-7797-48d8-92e1-77424c9890d8","parent_id":null,"proposed_at":"2026-12-29T16:07:10.503417Z","proposed_by_id":"01a2c28e-32a6-7064-8674-5c6a7c9d27c5","recommendation_id":"01a2c28e-32cf-70d4-9bb9-68da17ba5163","round_table_id":"01a2c28e-32b6-706f-a373-99d94c9ba72f","submitted_by_id":"01a2c28e-329c-7068-8cab-4860fa7d57db","text_hash":"346013b11f071f566429b8317d6d35792df08d96ec0b32cddc3b7e3d42b24935"}]},"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":46}', '\xa6c2225b7e9c2026ad90b32901bb51072d5fd44bea40374f67f34caaea3509ba', '\x04f50fcbf0bd9f2c99351891141b181bd5fc20963e0b3f930f8b3376b3016e25'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 57, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 47, 'BREAKOUT_OPENED', '2026-12-29 16:07:10.574119+00', '01a2c28e-329d-7069-93b4-0a47ec1458ab', '{"at":"2026-12-29T16:07:10.574119Z","body":{"agendaItemId":"01a2c28e-32c6-707f-9f48-afb34af5cff1","breakoutId":"01a2c28e-39e8-7064-867c-497a752b5fee","hidesNames":false,"locale":"EN","question":{"hash":"971d7c9acbf746093c588f97bf757546a02ed798b7596f51da4cf5577fca5ddc","salt":"919130d589c1d195ed83d4238f88c01d"}},"by":"01a2c28e-329d-7069-93b4-0a47ec1458ab","kind":"BREAKOUT_OPENED","number":57,"omitted":0,"random":"08ea3c4856028380dd2663c52c6040d1","record":null,"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":47}', '\x04f50fcbf0bd9f2c99351891141b181bd5fc20963e0b3f930f8b3376b3016e25', '\xb7f7d64ae0e015b199a3bfaa395eb2d58243ed833e5fa39f4bc6ab76587de4b8'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 58, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 48, 'IDEA_POSTED', '2026-12-29 16:07:10.59223+00', '01a2c28e-329c-7065-9697-77026600a207', '{"at":"2026-12-29T16:07:10.592230Z","body":{"agendaItemId":"01a2c28e-32c6-707f-9f48-afb34af5cff1","breakoutId":"01a2c28e-39e8-7064-867c-497a752b5fee","ideaId":"01a2c28e-39fa-70a2-99dd-06d5a4af3dab"},"by":"01a2c28e-329c-7065-9697-77026600a207","kind":"IDEA_POSTED","number":58,"omitted":0,"random":"b0e697764682b37b7ab548d220caf227","record":{"idea":[{"breakout_id":"01a2c28e-39e8-7064-867c-497a752b5fee","delegation_id":"01a2c28e-32a6-7063-878b-d9e396b88185","id":"01a2c28e-39fa-70a2-99dd-06d5a4af3dab","is_entered_by_staff":false,"posted_at":"2026-12-29T16:07:10.583522Z"}],"idea_wording":[{"author_id":"01a2c28e-329c-7066-abbf-d82cb24d6c37","body":{"hash":"59d31a5b4e752be49e978c2e474825e65f499aa0ebcfa8e433dbb47fe2cd12b8","salt":"e3570d88f5550616a86cb0f62220df13"},"id":"01a2c28e-39fd-70aa-bdf7-ed094331bd84","idea_id":"01a2c28e-39fa-70a2-99dd-06d5a4af3dab","kind":"CHALLENGE","locale":"EN","number":1,"written_at":"2026-12-29T16:07:10.583522Z"}]},"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":48}', '\xb7f7d64ae0e015b199a3bfaa395eb2d58243ed833e5fa39f4bc6ab76587de4b8', '\x86b73856e2a1c81dc363da012c407fa831738e1e44f94c8932284c72b34c5801'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 59, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 49, 'IDEA_SUPPORT_CHANGED', '2026-12-29 16:07:10.707708+00', NULL, '{"at":"2026-12-29T16:07:10.707708Z","body":{"agendaItemId":"01a2c28e-32c6-707f-9f48-afb34af5cff1","breakoutId":"01a2c28e-39e8-7064-867c-497a752b5fee","changes":[{"delegationId":"01a2c28e-32a6-7065-9f79-2ec6af95b7d7","ideaId":"01a2c28e-39fa-70a2-99dd-06d5a4af3dab","isSupported":true}]},"by":null,"kind":"IDEA_SUPPORT_CHANGED","number":59,"omitted":0,"random":"2be4b8abcda81f0968a1995594ffdedf","record":null,"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":49}', '\x86b73856e2a1c81dc363da012c407fa831738e1e44f94c8932284c72b34c5801', '\x2f4724b2ec5e55ec8e2d26cdddfe9347140089eba3d6f57e2a8035c9b7664454'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 60, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 50, 'IDEA_TOPIC_CREATED', '2026-12-29 16:07:10.729727+00', '01a2c28e-329d-7069-93b4-0a47ec1458ab', '{"at":"2026-12-29T16:07:10.729727Z","body":{"agendaItemId":"01a2c28e-32c6-707f-9f48-afb34af5cff1","breakoutId":"01a2c28e-39e8-7064-867c-497a752b5fee","ideaIds":["01a2c28e-39fa-70a2-99dd-06d5a4af3dab"],"locale":"EN","title":{"hash":"f5465658237ba75f8d4ab5c00ba30a98d5e98de22ef8904174b1eed2e635c454","salt":"bd88cd3e1e7402003ed8d43be5830330"},"topicId":"01a2c28e-3a82-7003-84cd-f44556f1c515"},"by":"01a2c28e-329d-7069-93b4-0a47ec1458ab","kind":"IDEA_TOPIC_CREATED","number":60,"omitted":0,"random":"e8408ecd9671b508152901ca22fb7f89","record":null,"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":50}', '\x2f4724b2ec5e55ec8e2d26cdddfe9347140089eba3d6f57e2a8035c9b7664454', '\xc48ad92aa324e31207a401bd7e89d67516b966346f0fa0b97c8f5d03d62f7463'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 61, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 51, 'IDEA_POSTED', '2026-12-29 16:07:10.763148+00', '01a2c28e-329c-7067-adcb-e5dc099eaa82', '{"at":"2026-12-29T16:07:10.763148Z","body":{"agendaItemId":"01a2c28e-32c6-707f-9f48-afb34af5cff1","breakoutId":"01a2c28e-39e8-7064-867c-497a752b5fee","ideaId":"01a2c28e-3a9e-701d-a79c-229b2887b42b"},"by":"01a2c28e-329c-7067-adcb-e5dc099eaa82","kind":"IDEA_POSTED","number":61,"omitted":0,"random":"587dbefdd61d85780bf6c4acef4b6bab","record":{"idea":[{"breakout_id":"01a2c28e-39e8-7064-867c-497a752b5fee","delegation_id":"01a2c28e-32a6-7064-8674-5c6a7c9d27c5","id":"01a2c28e-3a9e-701d-a79c-229b2887b42b","is_entered_by_staff":false,"posted_at":"2026-12-29T16:07:10.744529Z"}],"idea_wording":[{"author_id":"01a2c28e-329c-7068-8cab-4860fa7d57db","body":{"hash":"e81b63d7fd7596c18e6fa9853293a517b56404a936f19bbcd58fab5994168e6c","salt":"fbbacedfdc3cb85d025b95bf23de30aa"},"id":"01a2c28e-3aa1-703d-98ee-806fef6b20e2","idea_id":"01a2c28e-3a9e-701d-a79c-229b2887b42b","kind":"CHALLENGE","locale":"EN","number":1,"written_at":"2026-12-29T16:07:10.744529Z"}]},"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":51}', '\xc48ad92aa324e31207a401bd7e89d67516b966346f0fa0b97c8f5d03d62f7463', '\x50dd4a0814a94cd0922521e410c46acffb213208d37aaf853108f40fe8a07c24'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 63, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 53, 'IDEA_TOPIC_CREATED', '2026-12-29 16:07:10.902722+00', '01a2c28e-329d-7069-93b4-0a47ec1458ab', '{"at":"2026-12-29T16:07:10.902722Z","body":{"agendaItemId":"01a2c28e-32c6-707f-9f48-afb34af5cff1","breakoutId":"01a2c28e-39e8-7064-867c-497a752b5fee","ideaIds":["01a2c28e-3a9e-701d-a79c-229b2887b42b"],"locale":"EN","title":{"hash":"c3058d078d410abe43e0dc8c980d8df2d4da7192df346fb4b857e4d8f4794687","salt":"a36cf611ae6c13950f5d413f8bc04081"},"topicId":"01a2c28e-3b2e-70ce-9c07-6d75918cf327"},"by":"01a2c28e-329d-7069-93b4-0a47ec1458ab","kind":"IDEA_TOPIC_CREATED","number":63,"omitted":0,"random":"b3daf859b0930e53e98784b69b6f5f5e","record":null,"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":53}', '\x91fb30fe5ced064e7da247408ec5d1c6abb15a0f7b4f657e942c75d68f80244c', '\x3bf629237f319b3ec41288253a3681759a056a9fd1540fbcb0c6e035e4a3ceae'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 64, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 54, 'RANKING_OPENED', '2026-12-29 16:07:10.932541+00', '01a2c28e-329d-7069-93b4-0a47ec1458ab', '{"at":"2026-12-29T16:07:10.932541Z","body":{"agendaItemId":"01a2c28e-32c6-707f-9f48-afb34af5cff1","breakoutId":"01a2c28e-39e8-7064-867c-497a752b5fee","priorityCount":1,"rankingId":"01a2c28e-3b4a-70a4-958f-b687b11854b3"},"by":"01a2c28e-329d-7069-93b4-0a47ec1458ab","kind":"RANKING_OPENED","number":64,"omitted":0,"random":"b1140b99308a3e00a53a6b235042d9c4","record":null,"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":54}', '\x3bf629237f319b3ec41288253a3681759a056a9fd1540fbcb0c6e035e4a3ceae', '\x844f5f4743971a5970c73e327ba3dc89454835c0e8b114ce92e0f3cecdede9b3'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 65, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 55, 'RANKING_ANSWERED', '2026-12-29 16:07:10.956137+00', '01a2c28e-329c-7065-9697-77026600a207', '{"at":"2026-12-29T16:07:10.956137Z","body":{"agendaItemId":"01a2c28e-32c6-707f-9f48-afb34af5cff1","breakoutId":"01a2c28e-39e8-7064-867c-497a752b5fee","delegationId":"01a2c28e-32a6-7063-878b-d9e396b88185","rankingId":"01a2c28e-3b4a-70a4-958f-b687b11854b3","topicIds":["01a2c28e-3a82-7003-84cd-f44556f1c515"]},"by":"01a2c28e-329c-7065-9697-77026600a207","kind":"RANKING_ANSWERED","number":65,"omitted":0,"random":"d99c0007cf750f51cf6dd89f1cef5df2","record":null,"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":55}', '\x844f5f4743971a5970c73e327ba3dc89454835c0e8b114ce92e0f3cecdede9b3', '\x13580e391b28ef4403b3ac26dc918c538e7d93a456589706965d625b37bdf003'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 66, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 56, 'RANKING_ANSWERED', '2026-12-29 16:07:10.97469+00', '01a2c28e-329c-7067-adcb-e5dc099eaa82', '{"at":"2026-12-29T16:07:10.974690Z","body":{"agendaItemId":"01a2c28e-32c6-707f-9f48-afb34af5cff1","breakoutId":"01a2c28e-39e8-7064-867c-497a752b5fee","delegationId":"01a2c28e-32a6-7064-8674-5c6a7c9d27c5","rankingId":"01a2c28e-3b4a-70a4-958f-b687b11854b3","topicIds":["01a2c28e-3a82-7003-84cd-f44556f1c515"]},"by":"01a2c28e-329c-7067-adcb-e5dc099eaa82","kind":"RANKING_ANSWERED","number":66,"omitted":0,"random":"81af3f8c35b6b55129cad1800e43f8e2","record":null,"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":56}', '\x13580e391b28ef4403b3ac26dc918c538e7d93a456589706965d625b37bdf003', '\x5938358de29d4aa9166b77ac94fc049684cf4e1e1fb727b09bfc7c3f95028450'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 67, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 57, 'RANKING_ANSWERED', '2026-12-29 16:07:11.005589+00', '01a2c28e-329c-7069-b745-03864119030d', '{"at":"2026-12-29T16:07:11.005589Z","body":{"agendaItemId":"01a2c28e-32c6-707f-9f48-afb34af5cff1","breakoutId":"01a2c28e-39e8-7064-867c-497a752b5fee","delegationId":"01a2c28e-32a6-7065-9f79-2ec6af95b7d7","rankingId":"01a2c28e-3b4a-70a4-958f-b687b11854b3","topicIds":["01a2c28e-3a82-7003-84cd-f44556f1c515"]},"by":"01a2c28e-329c-7069-b745-03864119030d","kind":"RANKING_ANSWERED","number":67,"omitted":0,"random":"0b8ce4d2c91a7ea4982a2ee07c7b6218","record":null,"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":57}', '\x5938358de29d4aa9166b77ac94fc049684cf4e1e1fb727b09bfc7c3f95028450', '\xe0ee08ac1b193d2f89fa44e2d53201a53ee90532bd81760efb6dde9221f0c3c6'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 68, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 58, 'RANKING_ANSWERED', '2026-12-29 16:07:11.031502+00', '01a2c28e-329c-706b-bede-3523604944a6', '{"at":"2026-12-29T16:07:11.031502Z","body":{"agendaItemId":"01a2c28e-32c6-707f-9f48-afb34af5cff1","breakoutId":"01a2c28e-39e8-7064-867c-497a752b5fee","delegationId":"01a2c28e-32a6-7066-aa16-edff64b6baf5","rankingId":"01a2c28e-3b4a-70a4-958f-b687b11854b3","topicIds":["01a2c28e-3a82-7003-84cd-f44556f1c515"]},"by":"01a2c28e-329c-706b-bede-3523604944a6","kind":"RANKING_ANSWERED","number":68,"omitted":0,"random":"d0de368ea97c613ad98e666658504d05","record":null,"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":58}', '\xe0ee08ac1b193d2f89fa44e2d53201a53ee90532bd81760efb6dde9221f0c3c6', '\x8b088be89abdf3fb6791d2ff0bf5775283a7466f68298167e30b60b07e84551d'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 69, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 59, 'RANKING_ANSWERED', '2026-12-29 16:07:11.042988+00', '01a2c28e-329c-706d-8f30-74f97c5d87c6', '{"at":"2026-12-29T16:07:11.042988Z","body":{"agendaItemId":"01a2c28e-32c6-707f-9f48-afb34af5cff1","breakoutId":"01a2c28e-39e8-7064-867c-497a752b5fee","delegationId":"01a2c28e-32a6-7067-882b-5ae343a51d81","rankingId":"01a2c28e-3b4a-70a4-958f-b687b11854b3","topicIds":["01a2c28e-3a82-7003-84cd-f44556f1c515"]},"by":"01a2c28e-329c-706d-8f30-74f97c5d87c6","kind":"RANKING_ANSWERED","number":69,"omitted":0,"random":"e6b802bacf7fe880a1f02fb72b1e9093","record":null,"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":59}', '\x8b088be89abdf3fb6791d2ff0bf5775283a7466f68298167e30b60b07e84551d', '\x82e162ef63d27e157173e90fdf2e2002241741e29e4a378c74fd50734e244043'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 70, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 60, 'RANKING_ANSWERED', '2026-12-29 16:07:11.055575+00', '01a2c28e-329c-706f-8a6a-2c6e214d3280', '{"at":"2026-12-29T16:07:11.055575Z","body":{"agendaItemId":"01a2c28e-32c6-707f-9f48-afb34af5cff1","breakoutId":"01a2c28e-39e8-7064-867c-497a752b5fee","delegationId":"01a2c28e-32a6-7068-a659-40655c28b4ec","rankingId":"01a2c28e-3b4a-70a4-958f-b687b11854b3","topicIds":["01a2c28e-3a82-7003-84cd-f44556f1c515"]},"by":"01a2c28e-329c-706f-8a6a-2c6e214d3280","kind":"RANKING_ANSWERED","number":70,"omitted":0,"random":"dd8bf32a1f36b78cc5c7ba91ce162de5","record":null,"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":60}', '\x82e162ef63d27e157173e90fdf2e2002241741e29e4a378c74fd50734e244043', '\x8abbe8c21a339ef46fe110baf849d30829c1d57bc7ee82336a0a20d75d8ad1de'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 71, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 61, 'RANKING_ANSWERED', '2026-12-29 16:07:11.069508+00', '01a2c28e-329c-7071-b9a0-5980efd0c8ef', '{"at":"2026-12-29T16:07:11.069508Z","body":{"agendaItemId":"01a2c28e-32c6-707f-9f48-afb34af5cff1","breakoutId":"01a2c28e-39e8-7064-867c-497a752b5fee","delegationId":"01a2c28e-32a6-7069-b7e4-02650298adcc","rankingId":"01a2c28e-3b4a-70a4-958f-b687b11854b3","topicIds":["01a2c28e-3a82-7003-84cd-f44556f1c515"]},"by":"01a2c28e-329c-7071-b9a0-5980efd0c8ef","kind":"RANKING_ANSWERED","number":71,"omitted":0,"random":"8de7eec71fcfb1980260d3569feec43b","record":null,"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":61}', '\x8abbe8c21a339ef46fe110baf849d30829c1d57bc7ee82336a0a20d75d8ad1de', '\x696ff2b9c9bdf0d18dedae049d1b80320e60be96183ba29d2a566d87a85907aa'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 72, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 62, 'RANKING_ANSWERED', '2026-12-29 16:07:11.089459+00', '01a2c28e-329d-7061-8319-24339c186207', '{"at":"2026-12-29T16:07:11.089459Z","body":{"agendaItemId":"01a2c28e-32c6-707f-9f48-afb34af5cff1","breakoutId":"01a2c28e-39e8-7064-867c-497a752b5fee","delegationId":"01a2c28e-32a7-70e1-9369-3c159ca867d9","rankingId":"01a2c28e-3b4a-70a4-958f-b687b11854b3","topicIds":["01a2c28e-3b2e-70ce-9c07-6d75918cf327"]},"by":"01a2c28e-329d-7061-8319-24339c186207","kind":"RANKING_ANSWERED","number":72,"omitted":0,"random":"4986b461bd570be7ca488e7258a59878","record":null,"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":62}', '\x696ff2b9c9bdf0d18dedae049d1b80320e60be96183ba29d2a566d87a85907aa', '\x9944c68ebb1fdb2bcf6ecf97f47bd240930eed670333f54d24d2d3e492222cae'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 73, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 63, 'RANKING_ANSWERED', '2026-12-29 16:07:11.112286+00', '01a2c28e-329d-7063-98f0-27b4b00ca814', '{"at":"2026-12-29T16:07:11.112286Z","body":{"agendaItemId":"01a2c28e-32c6-707f-9f48-afb34af5cff1","breakoutId":"01a2c28e-39e8-7064-867c-497a752b5fee","delegationId":"01a2c28e-32a7-70e2-bc88-4ae8563a896e","rankingId":"01a2c28e-3b4a-70a4-958f-b687b11854b3","topicIds":["01a2c28e-3b2e-70ce-9c07-6d75918cf327"]},"by":"01a2c28e-329d-7063-98f0-27b4b00ca814","kind":"RANKING_ANSWERED","number":73,"omitted":0,"random":"dd22a1ce11f1a0c754ee4cced52bb9cf","record":null,"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":63}', '\x9944c68ebb1fdb2bcf6ecf97f47bd240930eed670333f54d24d2d3e492222cae', '\x90e6242dd65633c984e0fd45b56b9378e5850c6084544a088ced2eb2eec934ac'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 74, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 64, 'RANKING_ANSWERED', '2026-12-29 16:07:11.132731+00', '01a2c28e-329d-7065-8e00-e9cd10077db9', '{"at":"2026-12-29T16:07:11.132731Z","body":{"agendaItemId":"01a2c28e-32c6-707f-9f48-afb34af5cff1","breakoutId":"01a2c28e-39e8-7064-867c-497a752b5fee","delegationId":"01a2c28e-32a7-70e3-873e-631cd3f4bd4a","rankingId":"01a2c28e-3b4a-70a4-958f-b687b11854b3","topicIds":["01a2c28e-3b2e-70ce-9c07-6d75918cf327"]},"by":"01a2c28e-329d-7065-8e00-e9cd10077db9","kind":"RANKING_ANSWERED","number":74,"omitted":0,"random":"d11694a0191a4f79c64494e7c3bc6238","record":null,"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":64}', '\x90e6242dd65633c984e0fd45b56b9378e5850c6084544a088ced2eb2eec934ac', '\x486c6dae8f2cd46be4dfd19e24e3608dc9c8ab895c4b743f5f01595a7a30c6ba'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 75, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 65, 'RANKING_CLOSED', '2026-12-29 16:07:11.160583+00', '01a2c28e-329d-7069-93b4-0a47ec1458ab', '{"at":"2026-12-29T16:07:11.160583Z","body":{"agendaItemId":"01a2c28e-32c6-707f-9f48-afb34af5cff1","breakoutId":"01a2c28e-39e8-7064-867c-497a752b5fee","rankingId":"01a2c28e-3b4a-70a4-958f-b687b11854b3","result":[{"count":7,"rank":1,"topicId":"01a2c28e-3a82-7003-84cd-f44556f1c515"},{"count":3,"rank":2,"topicId":"01a2c28e-3b2e-70ce-9c07-6d75918cf327"}]},"by":"01a2c28e-329d-7069-93b4-0a47ec1458ab","kind":"RANKING_CLOSED","number":75,"omitted":0,"random":"0018238412b1b956abbb82f6b35974e6","record":null,"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":65}', '\x486c6dae8f2cd46be4dfd19e24e3608dc9c8ab895c4b743f5f01595a7a30c6ba', '\x241dc6b1ff420d780511efed958b5b2dead6da9d50afa269a7e27df1a2166994'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 76, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 66, 'BREAKOUT_CLOSED', '2026-12-29 16:07:11.177924+00', '01a2c28e-329d-7069-93b4-0a47ec1458ab', '{"at":"2026-12-29T16:07:11.177924Z","body":{"agendaItemId":"01a2c28e-32c6-707f-9f48-afb34af5cff1","breakoutId":"01a2c28e-39e8-7064-867c-497a752b5fee"},"by":"01a2c28e-329d-7069-93b4-0a47ec1458ab","kind":"BREAKOUT_CLOSED","number":76,"omitted":0,"random":"36f648016d2138c58dbce13beee1e692","record":null,"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":66}', '\x241dc6b1ff420d780511efed958b5b2dead6da9d50afa269a7e27df1a2166994', '\x06bc4da483b940759f7e3cc50d14a64077a773a01f3cc72f0bced428d6e34c37'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 77, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 67, 'MOTION_OPENED', '2026-12-29 16:07:11.232181+00', '01a2c28e-329d-7069-93b4-0a47ec1458ab', '{"at":"2026-12-29T16:07:11.232181Z","body":{"ballotEventKind":"BALLOT_OPENED","ballotId":"01a2c28e-3c62-70b9-b9c8-3fe9582dfb71","motionId":"01a2c28e-3c71-7021-b8ab-7cd308118b08","turnout":{"eligible":10,"present":10,"voted":0}},"by":"01a2c28e-329d-7069-93b4-0a47ec1458ab","kind":"MOTION_OPENED","number":77,"omitted":0,"random":"ab8d3a4e840a0b4e0f30eb219218b728","record":{"ballot":[{"amendment_id":null,"id":"01a2c28e-3c62-70b9-b9c8-3fe9582dfb71","majority":"SIMPLE","majority_name":null,"members":10,"mode":"RECORDED","opened_at":"2026-12-29T16:07:11.221917Z","opened_by_id":"01a2c28e-329d-706a-8d04-58802a170063","present_at_open":10,"previous_round_id":null,"question":"Shall no action be taken on RIVERS/1/PL/R.5, “Fish ladders”?","quorum_base":10,"recommendation_id":"01a2c28e-32d0-7062-b9e4-9e799c2e642a","round":1,"round_table_id":"01a2c28e-32b6-706f-a373-99d94c9ba72f","rule_set_id":"01a2c28e-3281-7095-a341-b0f0a51992d3","subject_hash":"6b75dfa1dee276e7979735d744e0d15f4273c24de66f7f25e34ef76052cfdccc","supersedes_id":null,"version_hash":"3d65130f0275b1f3cf74264a3dd43efd6f715be35574708597745bc99042447a","version_number":1}]},"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":67}', '\x06bc4da483b940759f7e3cc50d14a64077a773a01f3cc72f0bced428d6e34c37', '\x3a46fb8d4cc65276802218f180630072b041836a2c7589e6c8946a7f6cbe4d52'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 78, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 68, 'RECOMMENDATION_STATE_CHANGED', '2026-12-29 16:07:11.232282+00', '01a2c28e-329d-7069-93b4-0a47ec1458ab', '{"at":"2026-12-29T16:07:11.232282Z","body":{"recommendationId":"01a2c28e-32d0-7062-b9e4-9e799c2e642a"},"by":"01a2c28e-329d-7069-93b4-0a47ec1458ab","kind":"RECOMMENDATION_STATE_CHANGED","number":78,"omitted":0,"random":"9c4f9723f093a53f66de70e1c0a68448","record":null,"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":68}', '\x3a46fb8d4cc65276802218f180630072b041836a2c7589e6c8946a7f6cbe4d52', '\x4150be38305c5fa2cb63d66e6c50eae0ade8bf64ea4cdfb4d962d9811581bb8d'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 79, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 69, 'MOTION_VOTE_RECORDED', '2026-12-29 16:07:11.257844+00', '01a2c28e-329c-7065-9697-77026600a207', '{"at":"2026-12-29T16:07:11.257844Z","body":{"ballotEventKind":"VOTE_CAST","ballotId":"01a2c28e-3c62-70b9-b9c8-3fe9582dfb71","choice":"FOR","delegationId":"01a2c28e-32a6-7063-878b-d9e396b88185","motionId":"01a2c28e-3c71-7021-b8ab-7cd308118b08","source":"DEVICE","tally":{"abstain":0,"against":0,"for":1},"turnout":{"eligible":10,"present":10,"voted":1}},"by":"01a2c28e-329c-7065-9697-77026600a207","kind":"MOTION_VOTE_RECORDED","number":79,"omitted":0,"random":"9717bb6d1bd7aa36d22165da7e2b5d2f","record":{"vote_record":[{"at":"2026-12-29T16:07:11.254578Z","ballot_id":"01a2c28e-3c62-70b9-b9c8-3fe9582dfb71","choice":"FOR","delegate_id":"01a2c28e-32b0-7012-99e5-ef388a37ca3b","delegation_id":"01a2c28e-32a6-7063-878b-d9e396b88185","number":1,"participation_id":"01a2c28e-329c-7066-abbf-d82cb24d6c37","source":"DEVICE"}]},"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":69}', '\x4150be38305c5fa2cb63d66e6c50eae0ade8bf64ea4cdfb4d962d9811581bb8d', '\xa5e21d569a5f496515b9a91291e100281d8bc5b713a5591e9d5e5f2b0bf6356f'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 80, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 70, 'MOTION_VOTE_RECORDED', '2026-12-29 16:07:11.273009+00', '01a2c28e-329c-7067-adcb-e5dc099eaa82', '{"at":"2026-12-29T16:07:11.273009Z","body":{"ballotEventKind":"VOTE_CAST","ballotId":"01a2c28e-3c62-70b9-b9c8-3fe9582dfb71","choice":"FOR","delegationId":"01a2c28e-32a6-7064-8674-5c6a7c9d27c5","motionId":"01a2c28e-3c71-7021-b8ab-7cd308118b08","source":"DEVICE","tally":{"abstain":0,"against":0,"for":2},"turnout":{"eligible":10,"present":10,"voted":2}},"by":"01a2c28e-329c-7067-adcb-e5dc099eaa82","kind":"MOTION_VOTE_RECORDED","number":80,"omitted":0,"random":"604e149fe4abd6e08c187a7e9285774b","record":{"vote_record":[{"at":"2026-12-29T16:07:11.271789Z","ballot_id":"01a2c28e-3c62-70b9-b9c8-3fe9582dfb71","choice":"FOR","delegate_id":"01a2c28e-32b0-7013-9324-98d7007ce253","delegation_id":"01a2c28e-32a6-7064-8674-5c6a7c9d27c5","number":1,"participation_id":"01a2c28e-329c-7068-8cab-4860fa7d57db","source":"DEVICE"}]},"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":70}', '\xa5e21d569a5f496515b9a91291e100281d8bc5b713a5591e9d5e5f2b0bf6356f', '\xfcab4603ce37326ad91cc94e6e4dc78a18c7a156e0c7d28c4a0a1fcbee82e981'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 81, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 71, 'MOTION_VOTE_RECORDED', '2026-12-29 16:07:11.286729+00', '01a2c28e-329c-7069-b745-03864119030d', '{"at":"2026-12-29T16:07:11.286729Z","body":{"ballotEventKind":"VOTE_CAST","ballotId":"01a2c28e-3c62-70b9-b9c8-3fe9582dfb71","choice":"AGAINST","delegationId":"01a2c28e-32a6-7065-9f79-2ec6af95b7d7","motionId":"01a2c28e-3c71-7021-b8ab-7cd308118b08","source":"DEVICE","tally":{"abstain":0,"against":1,"for":2},"turnout":{"eligible":10,"present":10,"voted":3}},"by":"01a2c28e-329c-7069-b745-03864119030d","kind":"MOTION_VOTE_RECORDED","number":81,"omitted":0,"random":"f5d4e0b8b69c180bef9be696d1ba3f48","record":{"vote_record":[{"at":"2026-12-29T16:07:11.285299Z","ballot_id":"01a2c28e-3c62-70b9-b9c8-3fe9582dfb71","choice":"AGAINST","delegate_id":"01a2c28e-32b0-7014-8aaa-1e8381ca6a57","delegation_id":"01a2c28e-32a6-7065-9f79-2ec6af95b7d7","number":1,"participation_id":"01a2c28e-329c-706a-8286-1b00e4d41fcc","source":"DEVICE"}]},"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":71}', '\xfcab4603ce37326ad91cc94e6e4dc78a18c7a156e0c7d28c4a0a1fcbee82e981', '\x08496bbf68e55570481e3ffac5a168541b8080588b1f68a3aa8fd956b54b33de'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 82, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 72, 'MOTION_VOTE_RECORDED', '2026-12-29 16:07:11.301037+00', '01a2c28e-329c-706b-bede-3523604944a6', '{"at":"2026-12-29T16:07:11.301037Z","body":{"ballotEventKind":"VOTE_CAST","ballotId":"01a2c28e-3c62-70b9-b9c8-3fe9582dfb71","choice":"AGAINST","delegationId":"01a2c28e-32a6-7066-aa16-edff64b6baf5","motionId":"01a2c28e-3c71-7021-b8ab-7cd308118b08","source":"DEVICE","tally":{"abstain":0,"against":2,"for":2},"turnout":{"eligible":10,"present":10,"voted":4}},"by":"01a2c28e-329c-706b-bede-3523604944a6","kind":"MOTION_VOTE_RECORDED","number":82,"omitted":0,"random":"4c10b29c4614949a6af24c75ed32a28b","record":{"vote_record":[{"at":"2026-12-29T16:07:11.299677Z","ballot_id":"01a2c28e-3c62-70b9-b9c8-3fe9582dfb71","choice":"AGAINST","delegate_id":"01a2c28e-32b0-7015-a359-10a3231d43df","delegation_id":"01a2c28e-32a6-7066-aa16-edff64b6baf5","number":1,"participation_id":"01a2c28e-329c-706c-9868-94456d2f62fa","source":"DEVICE"}]},"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":72}', '\x08496bbf68e55570481e3ffac5a168541b8080588b1f68a3aa8fd956b54b33de', '\x6712e615e331928e0414dbcf5c5e5ac207cd11c0fc16dee3841e520d69106f67'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 83, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 73, 'MOTION_VOTE_RECORDED', '2026-12-29 16:07:11.313011+00', '01a2c28e-329c-706d-8f30-74f97c5d87c6', '{"at":"2026-12-29T16:07:11.313011Z","body":{"ballotEventKind":"VOTE_CAST","ballotId":"01a2c28e-3c62-70b9-b9c8-3fe9582dfb71","choice":"AGAINST","delegationId":"01a2c28e-32a6-7067-882b-5ae343a51d81","motionId":"01a2c28e-3c71-7021-b8ab-7cd308118b08","source":"DEVICE","tally":{"abstain":0,"against":3,"for":2},"turnout":{"eligible":10,"present":10,"voted":5}},"by":"01a2c28e-329c-706d-8f30-74f97c5d87c6","kind":"MOTION_VOTE_RECORDED","number":83,"omitted":0,"random":"0873b3092294ca0322e6cf6e2af94659","record":{"vote_record":[{"at":"2026-12-29T16:07:11.311869Z","ballot_id":"01a2c28e-3c62-70b9-b9c8-3fe9582dfb71","choice":"AGAINST","delegate_id":"01a2c28e-32b0-7016-acae-50aded290757","delegation_id":"01a2c28e-32a6-7067-882b-5ae343a51d81","number":1,"participation_id":"01a2c28e-329c-706e-b23f-bc6bb25b0354","source":"DEVICE"}]},"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":73}', '\x6712e615e331928e0414dbcf5c5e5ac207cd11c0fc16dee3841e520d69106f67', '\xfffed53d7cdef787949d77c25f61c43dfd0f6147f639a8391ef85e3324ff590b'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 84, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 74, 'MOTION_VOTE_RECORDED', '2026-12-29 16:07:11.333672+00', '01a2c28e-329c-706f-8a6a-2c6e214d3280', '{"at":"2026-12-29T16:07:11.333672Z","body":{"ballotEventKind":"VOTE_CAST","ballotId":"01a2c28e-3c62-70b9-b9c8-3fe9582dfb71","choice":"AGAINST","delegationId":"01a2c28e-32a6-7068-a659-40655c28b4ec","motionId":"01a2c28e-3c71-7021-b8ab-7cd308118b08","source":"DEVICE","tally":{"abstain":0,"against":4,"for":2},"turnout":{"eligible":10,"present":10,"voted":6}},"by":"01a2c28e-329c-706f-8a6a-2c6e214d3280","kind":"MOTION_VOTE_RECORDED","number":84,"omitted":0,"random":"b1d3051fa45b54c0b3acf7405d15e530","record":{"vote_record":[{"at":"2026-12-29T16:07:11.332423Z","ballot_id":"01a2c28e-3c62-70b9-b9c8-3fe9582dfb71","choice":"AGAINST","delegate_id":"01a2c28e-32b0-7017-a6f9-488edf19ea81","delegation_id":"01a2c28e-32a6-7068-a659-40655c28b4ec","number":1,"participation_id":"01a2c28e-329c-7070-ba88-82789cfb0639","source":"DEVICE"}]},"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":74}', '\xfffed53d7cdef787949d77c25f61c43dfd0f6147f639a8391ef85e3324ff590b', '\x3dd6453356b1292779926e869bfc36d34f30d96b4b9db76da9df7050e61f63b4'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 85, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 75, 'MOTION_VOTE_RECORDED', '2026-12-29 16:07:11.344988+00', '01a2c28e-329c-7071-b9a0-5980efd0c8ef', '{"at":"2026-12-29T16:07:11.344988Z","body":{"ballotEventKind":"VOTE_CAST","ballotId":"01a2c28e-3c62-70b9-b9c8-3fe9582dfb71","choice":"AGAINST","delegationId":"01a2c28e-32a6-7069-b7e4-02650298adcc","motionId":"01a2c28e-3c71-7021-b8ab-7cd308118b08","source":"DEVICE","tally":{"abstain":0,"against":5,"for":2},"turnout":{"eligible":10,"present":10,"voted":7}},"by":"01a2c28e-329c-7071-b9a0-5980efd0c8ef","kind":"MOTION_VOTE_RECORDED","number":85,"omitted":0,"random":"2ce777bef60abfc6a0ad25c2f6b2dda1","record":{"vote_record":[{"at":"2026-12-29T16:07:11.343892Z","ballot_id":"01a2c28e-3c62-70b9-b9c8-3fe9582dfb71","choice":"AGAINST","delegate_id":"01a2c28e-32b0-7018-873b-6ee35cb893ca","delegation_id":"01a2c28e-32a6-7069-b7e4-02650298adcc","number":1,"participation_id":"01a2c28e-329d-7060-95f5-642f1ad0f83e","source":"DEVICE"}]},"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":75}', '\x3dd6453356b1292779926e869bfc36d34f30d96b4b9db76da9df7050e61f63b4', '\x5ced24700546d1ed6a68ffa758e64efb78a2b1f5f613cd4640447c57f7fc5a97'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 86, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 76, 'MOTION_VOTE_RECORDED', '2026-12-29 16:07:11.357791+00', '01a2c28e-329d-7061-8319-24339c186207', '{"at":"2026-12-29T16:07:11.357791Z","body":{"ballotEventKind":"VOTE_CAST","ballotId":"01a2c28e-3c62-70b9-b9c8-3fe9582dfb71","choice":"AGAINST","delegationId":"01a2c28e-32a7-70e1-9369-3c159ca867d9","motionId":"01a2c28e-3c71-7021-b8ab-7cd308118b08","source":"DEVICE","tally":{"abstain":0,"against":6,"for":2},"turnout":{"eligible":10,"present":10,"voted":8}},"by":"01a2c28e-329d-7061-8319-24339c186207","kind":"MOTION_VOTE_RECORDED","number":86,"omitted":0,"random":"9c76226fd1df50e0988580a9671f6c03","record":{"vote_record":[{"at":"2026-12-29T16:07:11.356637Z","ballot_id":"01a2c28e-3c62-70b9-b9c8-3fe9582dfb71","choice":"AGAINST","delegate_id":"01a2c28e-32b0-7019-855c-c7e089909d6f","delegation_id":"01a2c28e-32a7-70e1-9369-3c159ca867d9","number":1,"participation_id":"01a2c28e-329d-7062-a3e1-43430a81954f","source":"DEVICE"}]},"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":76}', '\x5ced24700546d1ed6a68ffa758e64efb78a2b1f5f613cd4640447c57f7fc5a97', '\x0e2b26c788b93d9043dee5e5d1ea81d006fcca34873fad45c8a9f964ec8a5298'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 87, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 77, 'MOTION_VOTE_RECORDED', '2026-12-29 16:07:11.369526+00', '01a2c28e-329d-7063-98f0-27b4b00ca814', '{"at":"2026-12-29T16:07:11.369526Z","body":{"ballotEventKind":"VOTE_CAST","ballotId":"01a2c28e-3c62-70b9-b9c8-3fe9582dfb71","choice":"AGAINST","delegationId":"01a2c28e-32a7-70e2-bc88-4ae8563a896e","motionId":"01a2c28e-3c71-7021-b8ab-7cd308118b08","source":"DEVICE","tally":{"abstain":0,"against":7,"for":2},"turnout":{"eligible":10,"present":10,"voted":9}},"by":"01a2c28e-329d-7063-98f0-27b4b00ca814","kind":"MOTION_VOTE_RECORDED","number":87,"omitted":0,"random":"6bc68aff0052ea28f9b448e27d7a8565","record":{"vote_record":[{"at":"2026-12-29T16:07:11.367961Z","ballot_id":"01a2c28e-3c62-70b9-b9c8-3fe9582dfb71","choice":"AGAINST","delegate_id":"01a2c28e-32b0-701a-b44d-e930c41796dc","delegation_id":"01a2c28e-32a7-70e2-bc88-4ae8563a896e","number":1,"participation_id":"01a2c28e-329d-7064-899b-68fb9cc46a6c","source":"DEVICE"}]},"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":77}', '\x0e2b26c788b93d9043dee5e5d1ea81d006fcca34873fad45c8a9f964ec8a5298', '\x127c659548b8bea96830957d2b028c18120358f95c9bcfd09ff6369dd6628827'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 88, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 78, 'MOTION_VOTE_RECORDED', '2026-12-29 16:07:11.381059+00', '01a2c28e-329d-7065-8e00-e9cd10077db9', '{"at":"2026-12-29T16:07:11.381059Z","body":{"ballotEventKind":"VOTE_CAST","ballotId":"01a2c28e-3c62-70b9-b9c8-3fe9582dfb71","choice":"AGAINST","delegationId":"01a2c28e-32a7-70e3-873e-631cd3f4bd4a","motionId":"01a2c28e-3c71-7021-b8ab-7cd308118b08","source":"DEVICE","tally":{"abstain":0,"against":8,"for":2},"turnout":{"eligible":10,"present":10,"voted":10}},"by":"01a2c28e-329d-7065-8e00-e9cd10077db9","kind":"MOTION_VOTE_RECORDED","number":88,"omitted":0,"random":"535ddf5b543ba946ddbff9a480ae0ff7","record":{"vote_record":[{"at":"2026-12-29T16:07:11.379846Z","ballot_id":"01a2c28e-3c62-70b9-b9c8-3fe9582dfb71","choice":"AGAINST","delegate_id":"01a2c28e-32b0-701b-84bb-76854d0307f4","delegation_id":"01a2c28e-32a7-70e3-873e-631cd3f4bd4a","number":1,"participation_id":"01a2c28e-329d-7066-93fa-59b8b5ddb1b0","source":"DEVICE"}]},"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":78}', '\x127c659548b8bea96830957d2b028c18120358f95c9bcfd09ff6369dd6628827', '\x6e7ac18dacef63e9b9914d65ac2f9a829e370feeb647da37e993189f5afee973'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 99, '01a2c28e-326f-705b-acce-5fe13a523d74', 13, 'TEXT_ERASED', '2026-12-29 16:07:11.76608+00', '01a2c28e-329d-7067-9126-260c59391ba5', '{"at":"2026-12-29T16:07:11.766080Z","body":{"recordId":"01a2c28e-3e8e-70bf-8afe-72b1fbf58705","subjectId":"01a2c28e-3e3c-7099-b490-30906d852fbd"},"by":"01a2c28e-329d-7067-9126-260c59391ba5","kind":"TEXT_ERASED","number":99,"omitted":0,"random":"2146e8ee20b84f8927db11ba483e7abd","record":null,"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-326f-705b-acce-5fe13a523d74","topicNumber":13}', '\xb472ac1e1deaf4f0afa239b02083277ba479ecca3d44be60dd066da5fe4129fd', '\xc4edf288272f339cb4e8e28ff7d5e9d4033b21b2c7aa36dccda09d591d082ebc'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 100, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 89, 'COMMENT_WITHDRAWN', '2026-12-29 16:07:11.766166+00', '01a2c28e-329d-7067-9126-260c59391ba5', '{"at":"2026-12-29T16:07:11.766166Z","body":{"audience":"BODY","commentId":"01a2c28e-3e3c-7099-b490-30906d852fbd","recommendationId":"01a2c28e-32d0-7062-b9e4-9e799c2e642a"},"by":"01a2c28e-329d-7067-9126-260c59391ba5","kind":"COMMENT_WITHDRAWN","number":100,"omitted":0,"random":"829ce75ae7dc34e95df5daea850675d5","record":{"personal_data_record":[{"id":"01a2c28e-3e8e-70bf-8afe-72b1fbf58705","kind":"COMMENT_ERASED","recorded_at":"2026-12-29T16:07:11.760059Z","recorded_by_id":"01a2c28e-329d-7068-a90e-5d23e66c9736","renewed_hashes":{},"subject_id":"01a2c28e-3e3c-7099-b490-30906d852fbd"}]},"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":89}', '\xc4edf288272f339cb4e8e28ff7d5e9d4033b21b2c7aa36dccda09d591d082ebc', '\xffcbd134fed92315fd777c16747474205acb3c81d3cf401a6077435f76be278b'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 101, '01a2c28e-326f-705b-acce-5fe13a523d74', 14, 'CONCLUSIONS_ARRANGED', '2026-12-29 16:07:11.809146+00', '01a2c28e-329d-7067-9126-260c59391ba5', '{"at":"2026-12-29T16:07:11.809146Z","body":{"version":1},"by":"01a2c28e-329d-7067-9126-260c59391ba5","kind":"CONCLUSIONS_ARRANGED","number":101,"omitted":0,"random":"b386f51bd202d20d24699d4061ed94d0","record":null,"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-326f-705b-acce-5fe13a523d74","topicNumber":14}', '\xffcbd134fed92315fd777c16747474205acb3c81d3cf401a6077435f76be278b', '\xa21094ad10eccac9d3921dc805bd4ce7aba4b4fbeb36276cb0e0f464584dcc51'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 102, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 90, 'CONCLUSIONS_PUBLISHED', '2026-12-29 16:07:11.845463+00', '01a2c28e-329d-7067-9126-260c59391ba5', '{"at":"2026-12-29T16:07:11.845463Z","body":{"conferenceId":"01a2c28e-326f-705b-acce-5fe13a523d74"},"by":"01a2c28e-329d-7067-9126-260c59391ba5","kind":"CONCLUSIONS_PUBLISHED","number":102,"omitted":0,"random":"77d8c1ba712708a889939f7ec88dfc6b","record":{"conclusions":[{"conference_id":"01a2c28e-326f-705b-acce-5fe13a523d74","hash":"6b6f9e37669816a5557d2bbbdd434441fe611ccc2c6573ec530224ae4e3ada46","published_at":"2026-12-29T16:07:11.836021Z","published_by_id":"01a2c28e-329d-7068-a90e-5d23e66c9736","version":1}]},"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":90}', '\xa21094ad10eccac9d3921dc805bd4ce7aba4b4fbeb36276cb0e0f464584dcc51', '\xafadc0a625673d43ad98aea5ea77d9e5ae797ff2e929f060db96977f89939575'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 89, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 79, 'MOTION_CLOSED', '2026-12-29 16:07:11.439676+00', '01a2c28e-329d-7069-93b4-0a47ec1458ab', '{"at":"2026-12-29T16:07:11.439676Z","body":{"ballotEventKind":"BALLOT_CLOSED","ballotId":"01a2c28e-3c62-70b9-b9c8-3fe9582dfb71","motionId":"01a2c28e-3c71-7021-b8ab-7cd308118b08","outcome":"NOT_ADOPTED","tally":{"abstain":0,"against":8,"for":2},"turnout":{"eligible":10,"present":10,"voted":10}},"by":"01a2c28e-329d-7069-93b4-0a47ec1458ab","kind":"MOTION_CLOSED","number":89,"omitted":0,"random":"a63c53bb678e056f45f6945eeb200f74","record":{"decision":[{"abstentions":0,"ballot_id":"01a2c28e-3c62-70b9-b9c8-3fe9582dfb71","citation":"Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.","counting_version":2,"decided_at":"2026-12-29T16:07:11.427527Z","eligible":10,"explanation":"Not adopted: 2 for, 8 against, 0 abstentions, 0 of 10 entitled did not vote. More than 1/2 of the votes for and against: 2 of 10, 6 needed. 10 of 10 delegations were present; the quorum is 6.","majority":"SIMPLE","margin":-4,"members":10,"objections":0,"outcome":"NOT_ADOPTED","papers":null,"present_at_close":10,"present_at_open":10,"proof_hash":"ee5029dad83b8aa5aff315f94a004edc9e326a944619d101331f7f73f44755a2","quorum":6,"quorum_base":10,"roll_hash":"e4bd7c5e581671e00f87a0ffdd1e6a32ed286d267aa09f0b700d94b1bac30ed8","threshold":6,"votes_against":8,"votes_for":2}]},"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":79}', '\x6e7ac18dacef63e9b9914d65ac2f9a829e370feeb647da37e993189f5afee973', '\xa1055489b6b0470907c4565aaeebb87e4101f88a8a281ee3b6bd293d4c3b7648'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 90, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 80, 'MOTION_DECLARED', '2026-12-29 16:07:11.461373+00', '01a2c28e-329d-7069-93b4-0a47ec1458ab', '{"at":"2026-12-29T16:07:11.461373Z","body":{"ballotEventKind":"DECISION_DECLARED","ballotId":"01a2c28e-3c62-70b9-b9c8-3fe9582dfb71","motionId":"01a2c28e-3c71-7021-b8ab-7cd308118b08"},"by":"01a2c28e-329d-7069-93b4-0a47ec1458ab","kind":"MOTION_DECLARED","number":90,"omitted":0,"random":"c7f45d176445d979596274f23f39bb28","record":null,"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":80}', '\xa1055489b6b0470907c4565aaeebb87e4101f88a8a281ee3b6bd293d4c3b7648', '\x5e37af537d9048c7d67a4ff373d5331cc138426b3b776a67bcd2bd83a6e08136'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 91, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 81, 'AMENDMENT_PROPOSED', '2026-12-29 16:07:11.523551+00', '01a2c28e-329c-7069-b745-03864119030d', '{"at":"2026-12-29T16:07:11.523551Z","body":{"amendmentId":"01a2c28e-3d8a-70b8-ad44-1b21935f7ac8","recommendationId":"01a2c28e-32d0-7062-b9e4-9e799c2e642a"},"by":"01a2c28e-329c-7069-b745-03864119030d","kind":"AMENDMENT_PROPOSED","number":91,"omitted":0,"random":"274ac6e0a8e42416d3e2c09d87cd29d4","record":{"amendment":[{"id":"01a2c28e-3d8a-70b8-ad44-1b21935f7ac8","kind":"REPLACE","number":1,"paragraph_id":"723bd261-2ce9-4a59-9a37-5dd0198db738","parent_id":null,"proposed_at":"2026-12-29T16:07:11.488916Z","proposed_by_id":"01a2c28e-32a6-7065-9f79-2ec6af95b7d7","recommendation_id":"01a2c28e-32d0-7062-b9e4-9e799c2e642a","round_table_id":"01a2c28e-32b6-706f-a373-99d94c9ba72f","submitted_by_id":"01a2c28e-329c-706a-8286-1b00e4d41fcc","text_hash":"ba0ca1fc9f6b46041361a26e9ca15e613e46a29349f2a60ad16b34b3c812f82e"}]},"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":81}', '\x5e37af537d9048c7d67a4ff373d5331cc138426b3b776a67bcd2bd83a6e08136', '\x32ac89c6a74780784a2640399f48877af140ea078d3ef0ce5c7f9bc9b9c70441'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 92, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 82, 'AMENDMENT_RULED', '2026-12-29 16:07:11.651428+00', '01a2c28e-329d-7069-93b4-0a47ec1458ab', '{"at":"2026-12-29T16:07:11.651428Z","body":{"amendmentId":"01a2c28e-3d8a-70b8-ad44-1b21935f7ac8","grounds":null,"inOrder":true,"recommendationId":"01a2c28e-32d0-7062-b9e4-9e799c2e642a"},"by":"01a2c28e-329d-7069-93b4-0a47ec1458ab","kind":"AMENDMENT_RULED","number":92,"omitted":0,"random":"9b0197033dd7c90b9b9fe72edaeb5d7a","record":{"agreement":[{"ballot_id":"01a2c28e-3db5-706f-8428-2a88c568ea41","wording_hash":"bff6ab356696c8974575b444f8772049f87714445482bda475b6b46de7c3deeb"}],"ballot":[{"amendment_id":"01a2c28e-3d8a-70b8-ad44-1b21935f7ac8","id":"01a2c28e-3db5-706f-8428-2a88c568ea41","majority":"CONSENSUS","majority_name":null,"members":10,"mode":"CONSENSUS","opened_at":"2026-12-29T16:07:11.599513Z","opened_by_id":"01a2c28e-329d-706a-8d04-58802a170063","present_at_open":10,"previous_round_id":null,"question":"Shall RIVERS/1/PL/R.5/A.1, an amendment to “Fish ladders”, be adopted?","quorum_base":10,"recommendation_id":"01a2c28e-32d0-7062-b9e4-9e799c2e642a","round":1,"round_table_id":"01a2c28e-32b6-706f-a373-99d94c9ba72f","rule_set_id":"01a2c28e-3281-7095-a341-b0f0a51992d3","subject_hash":"7a2f20f084d468095e732e21f60ca236e1bd05d95f2b4e25ea139245acb7c01a","supersedes_id":null,"version_hash":"3d65130f0275b1f3cf74264a3dd43efd6f715be35574708597745bc99042447a","version_number":1}],"decision":[{"abstentions":0,"ballot_id":"01a2c28e-3db5-706f-8428-2a88c568ea41","citation":"Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.","counting_version":2,"decided_at":"2026-12-29T16:07:11.616339Z","eligible":10,"explanation":"Adopted by consensus: Nobody objected. 10 of 10 delegations were present; the quorum is 6.","majority":"CONSENSUS","margin":0,"members":10,"objections":0,"outcome":"ADOPTED","papers":null,"present_at_close":10,"present_at_open":10,"proof_hash":"ce7013f616a4d3a3f9399476efd46f4195e56163ae66fe59de9da83b2064f6ed","quorum":6,"quorum_base":10,"roll_hash":"f0839e436192478e200a5d40030b2e5258e323c92b3239d62cadb617579ff93f","threshold":0,"votes_against":0,"votes_for":0}],"recommendation_text":[{"conformity":"ORIGINAL","filed_by_id":null,"locale":"EN","text_hash":"ba0ca1fc9f6b46041361a26e9ca15e613e46a29349f2a60ad16b34b3c812f82e","version_id":"01a2c28e-3e10-70c3-b6a9-46bf3faf2e60"}],"recommendation_version":[{"created_at":"2026-12-29T16:07:11.533480Z","created_by_id":null,"hash":"b31e314136904ca169113ddc8ca3e9d394b3c7fe7ea2590880e384372bed9c64","id":"01a2c28e-3e10-70c3-b6a9-46bf3faf2e60","number":2,"original_locale":"EN","recommendation_id":"01a2c28e-32d0-7062-b9e4-9e799c2e642a","title":{"hash":"04b03279e071c6d860dfe84f9a2165889f2a9b60a2bc792a2786a809ca3e5f7a","salt":"52e24164a2f9c1740f96f2226655a4c2"}}]},"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":82}', '\x32ac89c6a74780784a2640399f48877af140ea078d3ef0ce5c7f9bc9b9c70441', '\xf0860b9011756195116639e32988351a98d9a6799f912ceb978005c4e237c1f4'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 93, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 83, 'BALLOT_OPENED', '2026-12-29 16:07:11.651989+00', '01a2c28e-329d-7069-93b4-0a47ec1458ab', '{"at":"2026-12-29T16:07:11.651989Z","body":{"ballotId":"01a2c28e-3db5-706f-8428-2a88c568ea41","turnout":{"eligible":10,"present":10,"voted":0}},"by":"01a2c28e-329d-7069-93b4-0a47ec1458ab","kind":"BALLOT_OPENED","number":93,"omitted":0,"random":"00658ab095904ce9081ea011afdbe9c9","record":null,"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":83}', '\xf0860b9011756195116639e32988351a98d9a6799f912ceb978005c4e237c1f4', '\x9b58de5b39740de144696c2e82ff88fb879bc95fe29b30a28cec80e526d29c6f'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 94, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 84, 'BALLOT_CLOSED', '2026-12-29 16:07:11.651997+00', '01a2c28e-329d-7069-93b4-0a47ec1458ab', '{"at":"2026-12-29T16:07:11.651997Z","body":{"ballotId":"01a2c28e-3db5-706f-8428-2a88c568ea41","outcome":"ADOPTED","tally":{"abstain":0,"against":0,"for":0},"turnout":{"eligible":10,"present":10,"voted":0}},"by":"01a2c28e-329d-7069-93b4-0a47ec1458ab","kind":"BALLOT_CLOSED","number":94,"omitted":0,"random":"29ac7644798072703de33ea49f199ca2","record":null,"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":84}', '\x9b58de5b39740de144696c2e82ff88fb879bc95fe29b30a28cec80e526d29c6f', '\x4c150a02508d47b2b9798bc39fd3ae4c28a152c3f319387ec74b7a7163fff122'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 95, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 85, 'AMENDMENT_ADOPTED', '2026-12-29 16:07:11.652002+00', '01a2c28e-329d-7069-93b4-0a47ec1458ab', '{"at":"2026-12-29T16:07:11.652002Z","body":{"amendmentId":"01a2c28e-3d8a-70b8-ad44-1b21935f7ac8","recommendationId":"01a2c28e-32d0-7062-b9e4-9e799c2e642a"},"by":"01a2c28e-329d-7069-93b4-0a47ec1458ab","kind":"AMENDMENT_ADOPTED","number":95,"omitted":0,"random":"d70e7c001d412c14e107bd395ceae858","record":null,"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":85}', '\x4c150a02508d47b2b9798bc39fd3ae4c28a152c3f319387ec74b7a7163fff122', '\x456c551b1c33364023f62d57cd18e877b58d46d7da049d8e8a9ae0954ddda7a9');
INSERT INTO public.trail_entry VALUES
	('01a2c28e-326f-705b-acce-5fe13a523d74', 96, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 86, 'RECOMMENDATION_REVISED', '2026-12-29 16:07:11.652007+00', '01a2c28e-329d-7069-93b4-0a47ec1458ab', '{"at":"2026-12-29T16:07:11.652007Z","body":{"recommendationId":"01a2c28e-32d0-7062-b9e4-9e799c2e642a","version":2},"by":"01a2c28e-329d-7069-93b4-0a47ec1458ab","kind":"RECOMMENDATION_REVISED","number":96,"omitted":0,"random":"d5b2fb46cf88be6afa7f4b333a1ecb38","record":null,"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":86}', '\x456c551b1c33364023f62d57cd18e877b58d46d7da049d8e8a9ae0954ddda7a9', '\x2fc4acb111b1d8bd3fdfa789d3210089cd9820ced082e35ecdef77ff8072d93d'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 97, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 87, 'DECISION_DECLARED', '2026-12-29 16:07:11.652012+00', '01a2c28e-329d-7069-93b4-0a47ec1458ab', '{"at":"2026-12-29T16:07:11.652012Z","body":{"ballotId":"01a2c28e-3db5-706f-8428-2a88c568ea41"},"by":"01a2c28e-329d-7069-93b4-0a47ec1458ab","kind":"DECISION_DECLARED","number":97,"omitted":0,"random":"5f436729b3576268007b5310cdac741b","record":null,"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":87}', '\x2fc4acb111b1d8bd3fdfa789d3210089cd9820ced082e35ecdef77ff8072d93d', '\x56dcad738a6531a3c7b86a8a347fdc6c215e3ffb4b7bc200a81133a9c24c14bc'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 98, '01a2c28e-32b6-706f-a373-99d94c9ba72f', 88, 'COMMENT_POSTED', '2026-12-29 16:07:11.680255+00', '01a2c28e-329c-706b-bede-3523604944a6', '{"at":"2026-12-29T16:07:11.680255Z","body":{"audience":"BODY","commentId":"01a2c28e-3e3c-7099-b490-30906d852fbd","recommendationId":"01a2c28e-32d0-7062-b9e4-9e799c2e642a"},"by":"01a2c28e-329c-706b-bede-3523604944a6","kind":"COMMENT_POSTED","number":98,"omitted":0,"random":"e9ee29294a2f0a522da156099d445039","record":{"comment":[{"audience":"BODY","author_id":"01a2c28e-329c-706c-9868-94456d2f62fa","body":{"hash":"00504ff272cfb5750555c4b83579d616324d178e8d3290980cc7fdb5c569f872","salt":"5bd1470fc3a0da2f37fab7bd1a807ce8"},"id":"01a2c28e-3e3c-7099-b490-30906d852fbd","paragraph_id":null,"parent_id":null,"posted_at":"2026-12-29T16:07:11.672238Z","quote":null,"recommendation_id":"01a2c28e-32d0-7062-b9e4-9e799c2e642a"}]},"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-32b6-706f-a373-99d94c9ba72f","topicNumber":88}', '\x56dcad738a6531a3c7b86a8a347fdc6c215e3ffb4b7bc200a81133a9c24c14bc', '\xb472ac1e1deaf4f0afa239b02083277ba479ecca3d44be60dd066da5fe4129fd'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 103, '01a2c28e-326f-705b-acce-5fe13a523d74', 15, 'EVENTS_KEPT', '2026-12-29 16:07:15.100939+00', NULL, '{"at":"2026-12-29T16:07:15.100939Z","body":{"days":36500},"by":null,"kind":"EVENTS_KEPT","number":103,"omitted":0,"random":"e8c528922fba14ef4ff47289b06aa06f","record":null,"scope":"01a2c28e-326f-705b-acce-5fe13a523d74","topic":"01a2c28e-326f-705b-acce-5fe13a523d74","topicNumber":15}', '\xafadc0a625673d43ad98aea5ea77d9e5ae797ff2e929f060db96977f89939575', '\xbbb6a1ec90bdad8e6acc43acf765a35a428f3dd58a0516e42cd2f963fc30bc33');


--
-- Data for Name: trail_head; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.trail_head VALUES
	('01a2c28e-326f-705b-acce-5fe13a523d74', 14, '\x1fcf708de829fdf670ff450a63ef105ae465cda43ddea9acb798eaf14306ed47', 'eyJhbGciOiJFZERTQSIsInR5cCI6InJvdHVuZGEtaGVhZCtqd3MiLCJraWQiOiJaX2ZseW1lY0M5MmFQUDUwS0ZZeVdKaXR3LVZhSDZKOWF5aHBuekpnRk5BIn0.eyJzY29wZSI6IjAxYTJjMjhlLTMyNmYtNzA1Yi1hY2NlLTVmZTEzYTUyM2Q3NCIsIm51bWJlciI6MTQsImhhc2giOiIxZmNmNzA4ZGU4MjlmZGY2NzBmZjQ1MGE2M2VmMTA1YWU0NjVjZGE0M2RkZWE5YWNiNzk4ZWFmMTQzMDZlZDQ3IiwiYXQiOiIyMDI2LTEyLTI5VDE2OjA3OjA5LjI1OTgxNloifQ.nSCrwqK18aOrmbufyFhbaDFZwUipVP2zoauSwZ99L06EPK4CHguOJGI0csstIn_GpYQun3s-ivN0pwyIX8FiDw', '2026-12-29 16:07:09.259816+00'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 52, '\xa3fb8cc49aa95cde670e3a7eb985f0f19b71a9ba935f77788dca653c1d52dc3f', 'eyJhbGciOiJFZERTQSIsInR5cCI6InJvdHVuZGEtaGVhZCtqd3MiLCJraWQiOiJaX2ZseW1lY0M5MmFQUDUwS0ZZeVdKaXR3LVZhSDZKOWF5aHBuekpnRk5BIn0.eyJzY29wZSI6IjAxYTJjMjhlLTMyNmYtNzA1Yi1hY2NlLTVmZTEzYTUyM2Q3NCIsIm51bWJlciI6NTIsImhhc2giOiJhM2ZiOGNjNDlhYTk1Y2RlNjcwZTNhN2ViOTg1ZjBmMTliNzFhOWJhOTM1Zjc3Nzg4ZGNhNjUzYzFkNTJkYzNmIiwiYXQiOiIyMDI2LTEyLTI5VDE2OjA3OjEwLjA5ODYxMloifQ.zYMeoN1X9hL-snRQjD3EGb54ecvOJI-Fbc8tDXo90ygcWczMkwPksk4auiih3Tf0f0ZsOsQatrN01GOfyUdfDg', '2026-12-29 16:07:10.098612+00'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 59, '\x2f4724b2ec5e55ec8e2d26cdddfe9347140089eba3d6f57e2a8035c9b7664454', 'eyJhbGciOiJFZERTQSIsInR5cCI6InJvdHVuZGEtaGVhZCtqd3MiLCJraWQiOiJaX2ZseW1lY0M5MmFQUDUwS0ZZeVdKaXR3LVZhSDZKOWF5aHBuekpnRk5BIn0.eyJzY29wZSI6IjAxYTJjMjhlLTMyNmYtNzA1Yi1hY2NlLTVmZTEzYTUyM2Q3NCIsIm51bWJlciI6NTksImhhc2giOiIyZjQ3MjRiMmVjNWU1NWVjOGUyZDI2Y2RkZGZlOTM0NzE0MDA4OWViYTNkNmY1N2UyYTgwMzVjOWI3NjY0NDU0IiwiYXQiOiIyMDI2LTEyLTI5VDE2OjA3OjEwLjcyNzcyMVoifQ.v_YTddGgk0e_-KOKk60vaLAFXs7if6eg6C83yFzXKXqjTvpANlEvVwZ6gA4G-gxJblDLMS_rc5LdTUyJU5VNDw', '2026-12-29 16:07:10.727721+00'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 98, '\xb472ac1e1deaf4f0afa239b02083277ba479ecca3d44be60dd066da5fe4129fd', 'eyJhbGciOiJFZERTQSIsInR5cCI6InJvdHVuZGEtaGVhZCtqd3MiLCJraWQiOiJaX2ZseW1lY0M5MmFQUDUwS0ZZeVdKaXR3LVZhSDZKOWF5aHBuekpnRk5BIn0.eyJzY29wZSI6IjAxYTJjMjhlLTMyNmYtNzA1Yi1hY2NlLTVmZTEzYTUyM2Q3NCIsIm51bWJlciI6OTgsImhhc2giOiJiNDcyYWMxZTFkZWFmNGYwYWZhMjM5YjAyMDgzMjc3YmE0NzllY2NhM2Q0NGJlNjBkZDA2NmRhNWZlNDEyOWZkIiwiYXQiOiIyMDI2LTEyLTI5VDE2OjA3OjExLjcwMjcyNVoifQ.pYUz2eNCGwLqudGRtAuhVFbIDK_xBzArDOZ0UZcP--vZTtaIFUyQabFpc9RDRExjx7OdCwnhwNFddAT3gjNFCQ', '2026-12-29 16:07:11.702725+00'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 102, '\xafadc0a625673d43ad98aea5ea77d9e5ae797ff2e929f060db96977f89939575', 'eyJhbGciOiJFZERTQSIsInR5cCI6InJvdHVuZGEtaGVhZCtqd3MiLCJraWQiOiJaX2ZseW1lY0M5MmFQUDUwS0ZZeVdKaXR3LVZhSDZKOWF5aHBuekpnRk5BIn0.eyJzY29wZSI6IjAxYTJjMjhlLTMyNmYtNzA1Yi1hY2NlLTVmZTEzYTUyM2Q3NCIsIm51bWJlciI6MTAyLCJoYXNoIjoiYWZhZGMwYTYyNTY3M2Q0M2FkOThhZWE1ZWE3N2Q5ZTVhZTc5N2ZmMmU5MjlmMDYwZGI5Njk3N2Y4OTkzOTU3NSIsImF0IjoiMjAyNi0xMi0yOVQxNjowNzoxMi4wMjUwNjNaIn0.DpwpZzZqXsqnAT6sj3P-Q2qBGly-3MyyyWU8zndIgyBSyDA3V0VScnBvBG_t1SRiYNQeCwN0g86W4MxSb6xpBw', '2026-12-29 16:07:12.025063+00'),
	('01a2c28e-326f-705b-acce-5fe13a523d74', 103, '\xbbb6a1ec90bdad8e6acc43acf765a35a428f3dd58a0516e42cd2f963fc30bc33', 'eyJhbGciOiJFZERTQSIsInR5cCI6InJvdHVuZGEtaGVhZCtqd3MiLCJraWQiOiJaX2ZseW1lY0M5MmFQUDUwS0ZZeVdKaXR3LVZhSDZKOWF5aHBuekpnRk5BIn0.eyJzY29wZSI6IjAxYTJjMjhlLTMyNmYtNzA1Yi1hY2NlLTVmZTEzYTUyM2Q3NCIsIm51bWJlciI6MTAzLCJoYXNoIjoiYmJiNmExZWM5MGJkYWQ4ZTZhY2M0M2FjZjc2NWEzNWE0MjhmM2RkNThhMDUxNmU0MmNkMmY5NjNmYzMwYmMzMyIsImF0IjoiMjAyNi0xMi0yOVQxNjowNzoxOS4wNTI0OTJaIn0.xLRFi7pN2mEUmr8Fjq51W6mhJJjFudJis73t5In9D-q6qXmX1FvMMU9sZ8Ebn12T4uPwOgmCAX16o1QQ4abKBw', '2026-12-29 16:07:19.052492+00');


--
-- Data for Name: vote; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.vote VALUES
	('01a2c28e-35ec-70d6-8e6d-d9b9792088d2', '01a2c28e-32a6-7063-878b-d9e396b88185', 'FOR', '2026-12-29 16:07:09.648511+00', '01a2c28e-32b0-7012-99e5-ef388a37ca3b', 'DEVICE'),
	('01a2c28e-35ec-70d6-8e6d-d9b9792088d2', '01a2c28e-32a6-7064-8674-5c6a7c9d27c5', 'FOR', '2026-12-29 16:07:09.66541+00', '01a2c28e-32b0-7013-9324-98d7007ce253', 'DEVICE'),
	('01a2c28e-35ec-70d6-8e6d-d9b9792088d2', '01a2c28e-32a6-7065-9f79-2ec6af95b7d7', 'FOR', '2026-12-29 16:07:09.683694+00', '01a2c28e-32b0-7014-8aaa-1e8381ca6a57', 'DEVICE'),
	('01a2c28e-35ec-70d6-8e6d-d9b9792088d2', '01a2c28e-32a6-7066-aa16-edff64b6baf5', 'FOR', '2026-12-29 16:07:09.703514+00', '01a2c28e-32b0-7015-a359-10a3231d43df', 'DEVICE'),
	('01a2c28e-35ec-70d6-8e6d-d9b9792088d2', '01a2c28e-32a6-7067-882b-5ae343a51d81', 'FOR', '2026-12-29 16:07:09.725633+00', '01a2c28e-32b0-7016-acae-50aded290757', 'DEVICE'),
	('01a2c28e-35ec-70d6-8e6d-d9b9792088d2', '01a2c28e-32a6-7068-a659-40655c28b4ec', 'FOR', '2026-12-29 16:07:09.742487+00', '01a2c28e-32b0-7017-a6f9-488edf19ea81', 'DEVICE'),
	('01a2c28e-35ec-70d6-8e6d-d9b9792088d2', '01a2c28e-32a6-7069-b7e4-02650298adcc', 'FOR', '2026-12-29 16:07:09.756572+00', '01a2c28e-32b0-7018-873b-6ee35cb893ca', 'DEVICE'),
	('01a2c28e-35ec-70d6-8e6d-d9b9792088d2', '01a2c28e-32a7-70e1-9369-3c159ca867d9', 'FOR', '2026-12-29 16:07:09.770215+00', '01a2c28e-32b0-7019-855c-c7e089909d6f', 'DEVICE'),
	('01a2c28e-35ec-70d6-8e6d-d9b9792088d2', '01a2c28e-32a7-70e2-bc88-4ae8563a896e', 'AGAINST', '2026-12-29 16:07:09.782156+00', '01a2c28e-32b0-701a-b44d-e930c41796dc', 'DEVICE'),
	('01a2c28e-35ec-70d6-8e6d-d9b9792088d2', '01a2c28e-32a7-70e3-873e-631cd3f4bd4a', 'AGAINST', '2026-12-29 16:07:09.794625+00', '01a2c28e-32b0-701b-84bb-76854d0307f4', 'DEVICE'),
	('01a2c28e-3730-709d-bdb2-93ddb98a7101', '01a2c28e-32a6-7063-878b-d9e396b88185', 'FOR', '2026-12-29 16:07:09.906191+00', '01a2c28e-32b0-7012-99e5-ef388a37ca3b', 'DEVICE'),
	('01a2c28e-3730-709d-bdb2-93ddb98a7101', '01a2c28e-32a6-7064-8674-5c6a7c9d27c5', 'FOR', '2026-12-29 16:07:09.915862+00', '01a2c28e-32b0-7013-9324-98d7007ce253', 'DEVICE'),
	('01a2c28e-3730-709d-bdb2-93ddb98a7101', '01a2c28e-32a6-7065-9f79-2ec6af95b7d7', 'FOR', '2026-12-29 16:07:09.930532+00', '01a2c28e-32b0-7014-8aaa-1e8381ca6a57', 'DEVICE'),
	('01a2c28e-3730-709d-bdb2-93ddb98a7101', '01a2c28e-32a6-7066-aa16-edff64b6baf5', 'AGAINST', '2026-12-29 16:07:09.942005+00', '01a2c28e-32b0-7015-a359-10a3231d43df', 'DEVICE'),
	('01a2c28e-3730-709d-bdb2-93ddb98a7101', '01a2c28e-32a6-7067-882b-5ae343a51d81', 'AGAINST', '2026-12-29 16:07:09.953175+00', '01a2c28e-32b0-7016-acae-50aded290757', 'DEVICE'),
	('01a2c28e-3730-709d-bdb2-93ddb98a7101', '01a2c28e-32a6-7068-a659-40655c28b4ec', 'AGAINST', '2026-12-29 16:07:09.961748+00', '01a2c28e-32b0-7017-a6f9-488edf19ea81', 'DEVICE'),
	('01a2c28e-3730-709d-bdb2-93ddb98a7101', '01a2c28e-32a6-7069-b7e4-02650298adcc', 'AGAINST', '2026-12-29 16:07:09.973419+00', '01a2c28e-32b0-7018-873b-6ee35cb893ca', 'DEVICE'),
	('01a2c28e-3730-709d-bdb2-93ddb98a7101', '01a2c28e-32a7-70e1-9369-3c159ca867d9', 'AGAINST', '2026-12-29 16:07:09.987074+00', '01a2c28e-32b0-7019-855c-c7e089909d6f', 'DEVICE'),
	('01a2c28e-3730-709d-bdb2-93ddb98a7101', '01a2c28e-32a7-70e2-bc88-4ae8563a896e', 'AGAINST', '2026-12-29 16:07:10.00238+00', '01a2c28e-32b0-701a-b44d-e930c41796dc', 'DEVICE'),
	('01a2c28e-3730-709d-bdb2-93ddb98a7101', '01a2c28e-32a7-70e3-873e-631cd3f4bd4a', 'AGAINST', '2026-12-29 16:07:10.014425+00', '01a2c28e-32b0-701b-84bb-76854d0307f4', 'DEVICE'),
	('01a2c28e-3c62-70b9-b9c8-3fe9582dfb71', '01a2c28e-32a6-7063-878b-d9e396b88185', 'FOR', '2026-12-29 16:07:11.254578+00', '01a2c28e-32b0-7012-99e5-ef388a37ca3b', 'DEVICE'),
	('01a2c28e-3c62-70b9-b9c8-3fe9582dfb71', '01a2c28e-32a6-7064-8674-5c6a7c9d27c5', 'FOR', '2026-12-29 16:07:11.271789+00', '01a2c28e-32b0-7013-9324-98d7007ce253', 'DEVICE'),
	('01a2c28e-3c62-70b9-b9c8-3fe9582dfb71', '01a2c28e-32a6-7065-9f79-2ec6af95b7d7', 'AGAINST', '2026-12-29 16:07:11.285299+00', '01a2c28e-32b0-7014-8aaa-1e8381ca6a57', 'DEVICE'),
	('01a2c28e-3c62-70b9-b9c8-3fe9582dfb71', '01a2c28e-32a6-7066-aa16-edff64b6baf5', 'AGAINST', '2026-12-29 16:07:11.299677+00', '01a2c28e-32b0-7015-a359-10a3231d43df', 'DEVICE'),
	('01a2c28e-3c62-70b9-b9c8-3fe9582dfb71', '01a2c28e-32a6-7067-882b-5ae343a51d81', 'AGAINST', '2026-12-29 16:07:11.311869+00', '01a2c28e-32b0-7016-acae-50aded290757', 'DEVICE'),
	('01a2c28e-3c62-70b9-b9c8-3fe9582dfb71', '01a2c28e-32a6-7068-a659-40655c28b4ec', 'AGAINST', '2026-12-29 16:07:11.332423+00', '01a2c28e-32b0-7017-a6f9-488edf19ea81', 'DEVICE'),
	('01a2c28e-3c62-70b9-b9c8-3fe9582dfb71', '01a2c28e-32a6-7069-b7e4-02650298adcc', 'AGAINST', '2026-12-29 16:07:11.343892+00', '01a2c28e-32b0-7018-873b-6ee35cb893ca', 'DEVICE'),
	('01a2c28e-3c62-70b9-b9c8-3fe9582dfb71', '01a2c28e-32a7-70e1-9369-3c159ca867d9', 'AGAINST', '2026-12-29 16:07:11.356637+00', '01a2c28e-32b0-7019-855c-c7e089909d6f', 'DEVICE'),
	('01a2c28e-3c62-70b9-b9c8-3fe9582dfb71', '01a2c28e-32a7-70e2-bc88-4ae8563a896e', 'AGAINST', '2026-12-29 16:07:11.367961+00', '01a2c28e-32b0-701a-b44d-e930c41796dc', 'DEVICE'),
	('01a2c28e-3c62-70b9-b9c8-3fe9582dfb71', '01a2c28e-32a7-70e3-873e-631cd3f4bd4a', 'AGAINST', '2026-12-29 16:07:11.379846+00', '01a2c28e-32b0-701b-84bb-76854d0307f4', 'DEVICE');


--
-- Data for Name: vote_intention; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: vote_record; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.vote_record VALUES
	('01a2c28e-35ec-70d6-8e6d-d9b9792088d2', '01a2c28e-32a6-7063-878b-d9e396b88185', 1, 'FOR', '2026-12-29 16:07:09.648511+00', '01a2c28e-329c-7066-abbf-d82cb24d6c37', NULL, 'DEVICE'),
	('01a2c28e-35ec-70d6-8e6d-d9b9792088d2', '01a2c28e-32a6-7064-8674-5c6a7c9d27c5', 1, 'FOR', '2026-12-29 16:07:09.66541+00', '01a2c28e-329c-7068-8cab-4860fa7d57db', NULL, 'DEVICE'),
	('01a2c28e-35ec-70d6-8e6d-d9b9792088d2', '01a2c28e-32a6-7065-9f79-2ec6af95b7d7', 1, 'FOR', '2026-12-29 16:07:09.683694+00', '01a2c28e-329c-706a-8286-1b00e4d41fcc', NULL, 'DEVICE'),
	('01a2c28e-35ec-70d6-8e6d-d9b9792088d2', '01a2c28e-32a6-7066-aa16-edff64b6baf5', 1, 'FOR', '2026-12-29 16:07:09.703514+00', '01a2c28e-329c-706c-9868-94456d2f62fa', NULL, 'DEVICE'),
	('01a2c28e-35ec-70d6-8e6d-d9b9792088d2', '01a2c28e-32a6-7067-882b-5ae343a51d81', 1, 'FOR', '2026-12-29 16:07:09.725633+00', '01a2c28e-329c-706e-b23f-bc6bb25b0354', NULL, 'DEVICE'),
	('01a2c28e-35ec-70d6-8e6d-d9b9792088d2', '01a2c28e-32a6-7068-a659-40655c28b4ec', 1, 'FOR', '2026-12-29 16:07:09.742487+00', '01a2c28e-329c-7070-ba88-82789cfb0639', NULL, 'DEVICE'),
	('01a2c28e-35ec-70d6-8e6d-d9b9792088d2', '01a2c28e-32a6-7069-b7e4-02650298adcc', 1, 'FOR', '2026-12-29 16:07:09.756572+00', '01a2c28e-329d-7060-95f5-642f1ad0f83e', NULL, 'DEVICE'),
	('01a2c28e-35ec-70d6-8e6d-d9b9792088d2', '01a2c28e-32a7-70e1-9369-3c159ca867d9', 1, 'FOR', '2026-12-29 16:07:09.770215+00', '01a2c28e-329d-7062-a3e1-43430a81954f', NULL, 'DEVICE'),
	('01a2c28e-35ec-70d6-8e6d-d9b9792088d2', '01a2c28e-32a7-70e2-bc88-4ae8563a896e', 1, 'AGAINST', '2026-12-29 16:07:09.782156+00', '01a2c28e-329d-7064-899b-68fb9cc46a6c', NULL, 'DEVICE'),
	('01a2c28e-35ec-70d6-8e6d-d9b9792088d2', '01a2c28e-32a7-70e3-873e-631cd3f4bd4a', 1, 'AGAINST', '2026-12-29 16:07:09.794625+00', '01a2c28e-329d-7066-93fa-59b8b5ddb1b0', NULL, 'DEVICE'),
	('01a2c28e-3730-709d-bdb2-93ddb98a7101', '01a2c28e-32a6-7063-878b-d9e396b88185', 1, 'FOR', '2026-12-29 16:07:09.906191+00', '01a2c28e-329c-7066-abbf-d82cb24d6c37', NULL, 'DEVICE'),
	('01a2c28e-3730-709d-bdb2-93ddb98a7101', '01a2c28e-32a6-7064-8674-5c6a7c9d27c5', 1, 'FOR', '2026-12-29 16:07:09.915862+00', '01a2c28e-329c-7068-8cab-4860fa7d57db', NULL, 'DEVICE'),
	('01a2c28e-3730-709d-bdb2-93ddb98a7101', '01a2c28e-32a6-7065-9f79-2ec6af95b7d7', 1, 'FOR', '2026-12-29 16:07:09.930532+00', '01a2c28e-329c-706a-8286-1b00e4d41fcc', NULL, 'DEVICE'),
	('01a2c28e-3730-709d-bdb2-93ddb98a7101', '01a2c28e-32a6-7066-aa16-edff64b6baf5', 1, 'AGAINST', '2026-12-29 16:07:09.942005+00', '01a2c28e-329c-706c-9868-94456d2f62fa', NULL, 'DEVICE'),
	('01a2c28e-3730-709d-bdb2-93ddb98a7101', '01a2c28e-32a6-7067-882b-5ae343a51d81', 1, 'AGAINST', '2026-12-29 16:07:09.953175+00', '01a2c28e-329c-706e-b23f-bc6bb25b0354', NULL, 'DEVICE'),
	('01a2c28e-3730-709d-bdb2-93ddb98a7101', '01a2c28e-32a6-7068-a659-40655c28b4ec', 1, 'AGAINST', '2026-12-29 16:07:09.961748+00', '01a2c28e-329c-7070-ba88-82789cfb0639', NULL, 'DEVICE'),
	('01a2c28e-3730-709d-bdb2-93ddb98a7101', '01a2c28e-32a6-7069-b7e4-02650298adcc', 1, 'AGAINST', '2026-12-29 16:07:09.973419+00', '01a2c28e-329d-7060-95f5-642f1ad0f83e', NULL, 'DEVICE'),
	('01a2c28e-3730-709d-bdb2-93ddb98a7101', '01a2c28e-32a7-70e1-9369-3c159ca867d9', 1, 'AGAINST', '2026-12-29 16:07:09.987074+00', '01a2c28e-329d-7062-a3e1-43430a81954f', NULL, 'DEVICE'),
	('01a2c28e-3730-709d-bdb2-93ddb98a7101', '01a2c28e-32a7-70e2-bc88-4ae8563a896e', 1, 'AGAINST', '2026-12-29 16:07:10.00238+00', '01a2c28e-329d-7064-899b-68fb9cc46a6c', NULL, 'DEVICE'),
	('01a2c28e-3730-709d-bdb2-93ddb98a7101', '01a2c28e-32a7-70e3-873e-631cd3f4bd4a', 1, 'AGAINST', '2026-12-29 16:07:10.014425+00', '01a2c28e-329d-7066-93fa-59b8b5ddb1b0', NULL, 'DEVICE'),
	('01a2c28e-3c62-70b9-b9c8-3fe9582dfb71', '01a2c28e-32a6-7063-878b-d9e396b88185', 1, 'FOR', '2026-12-29 16:07:11.254578+00', '01a2c28e-329c-7066-abbf-d82cb24d6c37', NULL, 'DEVICE'),
	('01a2c28e-3c62-70b9-b9c8-3fe9582dfb71', '01a2c28e-32a6-7064-8674-5c6a7c9d27c5', 1, 'FOR', '2026-12-29 16:07:11.271789+00', '01a2c28e-329c-7068-8cab-4860fa7d57db', NULL, 'DEVICE'),
	('01a2c28e-3c62-70b9-b9c8-3fe9582dfb71', '01a2c28e-32a6-7065-9f79-2ec6af95b7d7', 1, 'AGAINST', '2026-12-29 16:07:11.285299+00', '01a2c28e-329c-706a-8286-1b00e4d41fcc', NULL, 'DEVICE'),
	('01a2c28e-3c62-70b9-b9c8-3fe9582dfb71', '01a2c28e-32a6-7066-aa16-edff64b6baf5', 1, 'AGAINST', '2026-12-29 16:07:11.299677+00', '01a2c28e-329c-706c-9868-94456d2f62fa', NULL, 'DEVICE'),
	('01a2c28e-3c62-70b9-b9c8-3fe9582dfb71', '01a2c28e-32a6-7067-882b-5ae343a51d81', 1, 'AGAINST', '2026-12-29 16:07:11.311869+00', '01a2c28e-329c-706e-b23f-bc6bb25b0354', NULL, 'DEVICE'),
	('01a2c28e-3c62-70b9-b9c8-3fe9582dfb71', '01a2c28e-32a6-7068-a659-40655c28b4ec', 1, 'AGAINST', '2026-12-29 16:07:11.332423+00', '01a2c28e-329c-7070-ba88-82789cfb0639', NULL, 'DEVICE'),
	('01a2c28e-3c62-70b9-b9c8-3fe9582dfb71', '01a2c28e-32a6-7069-b7e4-02650298adcc', 1, 'AGAINST', '2026-12-29 16:07:11.343892+00', '01a2c28e-329d-7060-95f5-642f1ad0f83e', NULL, 'DEVICE'),
	('01a2c28e-3c62-70b9-b9c8-3fe9582dfb71', '01a2c28e-32a7-70e1-9369-3c159ca867d9', 1, 'AGAINST', '2026-12-29 16:07:11.356637+00', '01a2c28e-329d-7062-a3e1-43430a81954f', NULL, 'DEVICE'),
	('01a2c28e-3c62-70b9-b9c8-3fe9582dfb71', '01a2c28e-32a7-70e2-bc88-4ae8563a896e', 1, 'AGAINST', '2026-12-29 16:07:11.367961+00', '01a2c28e-329d-7064-899b-68fb9cc46a6c', NULL, 'DEVICE'),
	('01a2c28e-3c62-70b9-b9c8-3fe9582dfb71', '01a2c28e-32a7-70e3-873e-631cd3f4bd4a', 1, 'AGAINST', '2026-12-29 16:07:11.379846+00', '01a2c28e-329d-7066-93fa-59b8b5ddb1b0', NULL, 'DEVICE');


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

SELECT pg_catalog.setval('public.migration_id_seq', 78, true);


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
-- Name: contact contact_participation_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.contact
    ADD CONSTRAINT contact_participation_id_pk PRIMARY KEY (participation_id);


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
-- Name: priority_report priority_report_ranking_id_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.priority_report
    ADD CONSTRAINT priority_report_ranking_id_key UNIQUE (ranking_id);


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
-- Name: seat seat_round_table_id_delegation_id_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.seat
    ADD CONSTRAINT seat_round_table_id_delegation_id_key UNIQUE (round_table_id, delegation_id);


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
-- Name: amendment_one_put_to_vote; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX amendment_one_put_to_vote ON public.amendment USING btree (recommendation_id) WHERE (state = 'PUT_TO_VOTE'::text);


--
-- Name: amendment_search; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX amendment_search ON public.amendment USING gin (public.search_vector(COALESCE(amended_text, text), NULL::text));
ALTER INDEX public.amendment_search ALTER COLUMN 1 SET STATISTICS 0;


--
-- Name: amendment_text_search; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX amendment_text_search ON public.amendment_text USING gin (public.search_vector(text, locale));
ALTER INDEX public.amendment_text_search ALTER COLUMN 1 SET STATISTICS 0;


--
-- Name: announcement_conference_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX announcement_conference_id_idx ON public.announcement USING btree (conference_id);


--
-- Name: annulment_one_standing; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX annulment_one_standing ON public.annulment USING btree (ballot_id) WHERE (withdrawn_at IS NULL);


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
-- Name: arranged_row_round_table_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX arranged_row_round_table_id_idx ON public.arranged_row USING btree (round_table_id);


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
-- Name: ballot_eligibility_called_in_order; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX ballot_eligibility_called_in_order ON public.ballot_eligibility USING btree (ballot_id, call_order) WHERE (call_order IS NOT NULL);


--
-- Name: ballot_motion_once; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX ballot_motion_once ON public.ballot USING btree (motion_id) WHERE (motion_id IS NOT NULL);


--
-- Name: ballot_one_open; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX ballot_one_open ON public.ballot USING btree (recommendation_id) WHERE (state = ANY (ARRAY['OPEN'::text, 'LOCKING'::text]));


--
-- Name: ballot_round_table_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX ballot_round_table_id_idx ON public.ballot USING btree (round_table_id);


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
-- Name: comment_author_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX comment_author_id_idx ON public.comment USING btree (author_id);


--
-- Name: comment_edit_search; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX comment_edit_search ON public.comment_edit USING gin (public.search_vector(body, NULL::text));
ALTER INDEX public.comment_edit_search ALTER COLUMN 1 SET STATISTICS 0;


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
-- Name: conclusion_item_recommendation_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX conclusion_item_recommendation_id_idx ON public.conclusion_item USING btree (recommendation_id);


--
-- Name: conference_rule_set_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX conference_rule_set_id_idx ON public.conference USING btree (rule_set_id);


--
-- Name: consultation_conference_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX consultation_conference_id_idx ON public.consultation USING btree (conference_id);


--
-- Name: contact_access_code_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX contact_access_code_id_idx ON public.contact USING btree (access_code_id);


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
-- Name: idea_topic_breakout_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idea_topic_breakout_id_idx ON public.idea_topic USING btree (breakout_id);


--
-- Name: idea_topic_id_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idea_topic_id_id_idx ON public.idea USING btree (topic_id, id);


--
-- Name: idea_wording_search; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idea_wording_search ON public.idea_wording USING gin (public.search_vector(body, locale));
ALTER INDEX public.idea_wording_search ALTER COLUMN 1 SET STATISTICS 0;


--
-- Name: intervention_delegate_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX intervention_delegate_id_idx ON public.intervention USING btree (delegate_id);


--
-- Name: intervention_one_speaking; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX intervention_one_speaking ON public.intervention USING btree (round_table_id) WHERE (state = 'SPEAKING'::text);


--
-- Name: intervention_one_waiting; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX intervention_one_waiting ON public.intervention USING btree (agenda_item_id, delegation_id, kind) WHERE (ended_at IS NULL);


--
-- Name: intervention_round_table_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX intervention_round_table_id_idx ON public.intervention USING btree (round_table_id) WHERE (ended_at IS NULL);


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
-- Name: notice_unread; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX notice_unread ON public.notice USING btree (participation_id, id) WHERE (NOT is_read);


--
-- Name: one_time_code_link_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX one_time_code_link_id_idx ON public.one_time_code USING btree (link_id);


--
-- Name: paragraph_text_search; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX paragraph_text_search ON public.paragraph_text USING gin (public.search_vector(text, locale));
ALTER INDEX public.paragraph_text_search ALTER COLUMN 1 SET STATISTICS 0;


--
-- Name: participation_conference_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX participation_conference_id_idx ON public.participation USING btree (conference_id);


--
-- Name: personal_data_record_conference_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX personal_data_record_conference_id_idx ON public.personal_data_record USING btree (conference_id);


--
-- Name: personal_data_record_subject_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX personal_data_record_subject_id_idx ON public.personal_data_record USING btree (subject_id);


--
-- Name: poll_presentation_id_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX poll_presentation_id_id_idx ON public.poll USING btree (presentation_id, id);


--
-- Name: presence_record_seat_id_delegate_id_number_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX presence_record_seat_id_delegate_id_number_idx ON public.presence_record USING btree (seat_id, delegate_id, number);


--
-- Name: presentation_speaker_participation_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX presentation_speaker_participation_id_idx ON public.presentation_speaker USING btree (participation_id);


--
-- Name: priority_report_one_current; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX priority_report_one_current ON public.priority_report USING btree (breakout_id) WHERE is_current;


--
-- Name: priority_report_plenary_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX priority_report_plenary_id_idx ON public.priority_report USING btree (plenary_id);


--
-- Name: private_draft_round_table_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX private_draft_round_table_id_idx ON public.private_draft USING btree (round_table_id) WHERE (ended_at IS NULL);


--
-- Name: question_support_participation_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX question_support_participation_id_idx ON public.question_support USING btree (participation_id);


--
-- Name: read_in_one_pending; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX read_in_one_pending ON public.read_in USING btree (ballot_id, delegation_id) WHERE ((confirmed_at IS NULL) AND (rejected_at IS NULL));


--
-- Name: recommendation_agenda_item_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX recommendation_agenda_item_id_idx ON public.recommendation USING btree (agenda_item_id);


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
-- Name: recommendation_topic_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX recommendation_topic_id_idx ON public.recommendation USING btree (topic_id) WHERE (topic_id IS NOT NULL);


--
-- Name: refresh_token_replaces_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX refresh_token_replaces_id_idx ON public.refresh_token USING btree (replaces_id);


--
-- Name: refresh_token_session_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX refresh_token_session_id_idx ON public.refresh_token USING btree (session_id);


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
-- Name: seat_one_region; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX seat_one_region ON public.seat USING btree (delegation_id) WHERE ((table_kind = 'REGIONAL'::text) AND (delegation_kind = 'MEMBER'::text));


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
-- Name: straw_poll_agenda_item_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX straw_poll_agenda_item_id_idx ON public.straw_poll USING btree (agenda_item_id);


--
-- Name: straw_poll_one_open; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX straw_poll_one_open ON public.straw_poll USING btree (round_table_id) WHERE (closed_at IS NULL);


--
-- Name: straw_poll_round_table_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX straw_poll_round_table_id_idx ON public.straw_poll USING btree (round_table_id);


--
-- Name: summary_note_agenda_item_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX summary_note_agenda_item_id_idx ON public.summary_note USING btree (agenda_item_id);


--
-- Name: theme_mention_delegation_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX theme_mention_delegation_id_idx ON public.theme_mention USING btree (delegation_id);


--
-- Name: vote_record_key; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX vote_record_key ON public.vote_record USING btree (ballot_id, participation_id, client_mutation_id) WHERE (client_mutation_id IS NOT NULL);


--
-- Name: webhook_conference_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX webhook_conference_id_idx ON public.webhook USING btree (conference_id);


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
-- Name: ballot ballot_keeps_motion; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER ballot_keeps_motion BEFORE UPDATE OF motion_id, motion_kind, motion_paragraph_ids ON public.ballot FOR EACH ROW WHEN ((((new.motion_id IS DISTINCT FROM old.motion_id) OR (new.motion_kind IS DISTINCT FROM old.motion_kind)) OR (new.motion_paragraph_ids IS DISTINCT FROM old.motion_paragraph_ids))) EXECUTE FUNCTION public.ballot_keeps_subject();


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
-- Name: conclusion_item conclusion_item_while_draft; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER conclusion_item_while_draft BEFORE INSERT OR DELETE OR UPDATE ON public.conclusion_item FOR EACH ROW EXECUTE FUNCTION public.conclusions_while_draft();


--
-- Name: conclusion_preamble conclusion_preamble_never_emptied; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER conclusion_preamble_never_emptied BEFORE TRUNCATE ON public.conclusion_preamble FOR EACH STATEMENT EXECUTE FUNCTION public.refuse_change();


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
-- Name: credential_decision credential_decision_append_only; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER credential_decision_append_only BEFORE DELETE OR UPDATE OR TRUNCATE ON public.credential_decision FOR EACH STATEMENT EXECUTE FUNCTION public.refuse_change();


--
-- Name: decision decision_append_only; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER decision_append_only BEFORE DELETE OR UPDATE OR TRUNCATE ON public.decision FOR EACH STATEMENT EXECUTE FUNCTION public.refuse_change();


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
-- Name: recommendation_origin recommendation_origin_append_only; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER recommendation_origin_append_only BEFORE DELETE OR UPDATE OR TRUNCATE ON public.recommendation_origin FOR EACH STATEMENT EXECUTE FUNCTION public.refuse_change();


--
-- Name: recommendation_origin recommendation_origin_no_circle; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER recommendation_origin_no_circle BEFORE INSERT ON public.recommendation_origin FOR EACH ROW EXECUTE FUNCTION public.origin_of_a_new_text();


--
-- Name: recommendation_paragraph recommendation_paragraph_append_only; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER recommendation_paragraph_append_only BEFORE DELETE OR UPDATE OR TRUNCATE ON public.recommendation_paragraph FOR EACH STATEMENT EXECUTE FUNCTION public.refuse_change();


--
-- Name: recommendation_text recommendation_text_settled; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER recommendation_text_settled BEFORE DELETE OR UPDATE ON public.recommendation_text FOR EACH ROW WHEN ((old.conformity <> 'DRAFT'::text)) EXECUTE FUNCTION public.erase_text();


--
-- Name: recommendation_version recommendation_version_append_only; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER recommendation_version_append_only BEFORE UPDATE ON public.recommendation_version FOR EACH ROW EXECUTE FUNCTION public.erase_version();


--
-- Name: recommendation_version recommendation_version_never_deleted; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER recommendation_version_never_deleted BEFORE DELETE OR TRUNCATE ON public.recommendation_version FOR EACH STATEMENT EXECUTE FUNCTION public.refuse_change();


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
-- Name: notice notice_bilateral_request_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.notice
    ADD CONSTRAINT notice_bilateral_request_id_fk FOREIGN KEY (bilateral_request_id) REFERENCES public.bilateral_request(id) ON DELETE CASCADE;


--
-- Name: notice notice_comment_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.notice
    ADD CONSTRAINT notice_comment_id_fk FOREIGN KEY (comment_id) REFERENCES public.comment(id);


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


