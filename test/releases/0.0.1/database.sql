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
        RAISE EXCEPTION 'an amendment stays as it was moved' USING ERRCODE = 'integrity_constraint_violation';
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
        IF TG_OP = 'DELETE' THEN
          RAISE EXCEPTION 'a ballot is never deleted' USING ERRCODE = 'integrity_constraint_violation';
        END IF;
        IF NOT (OLD.state IN ('OPEN', 'LOCKING') OR (OLD.state = 'CLOSED' AND NEW.state = 'DECLARED') OR (OLD.state IN ('CLOSED', 'DECLARED') AND NEW.state = 'ANNULLED'))
          OR (OLD.state IN ('OPEN', 'LOCKING') AND NEW.state = 'DECLARED')
          OR (NEW.mode, NEW.majority, NEW.version_hash, NEW.question, NEW.rule_set_id, NEW.tally_visibility, NEW.members, NEW.opened_at, NEW.quorum_base, NEW.supersedes_id)
             IS DISTINCT FROM (OLD.mode, OLD.majority, OLD.version_hash, OLD.question, OLD.rule_set_id, OLD.tally_visibility, OLD.members, OLD.opened_at, OLD.quorum_base, OLD.supersedes_id)
          OR (NEW.closes_at IS DISTINCT FROM OLD.closes_at AND NOT (OLD.state = 'OPEN' AND NEW.state = 'LOCKING' AND NEW.closes_at < coalesce(OLD.closes_at, 'infinity')))
          OR (OLD.closed_at IS NOT NULL AND NEW.closed_at IS DISTINCT FROM OLD.closed_at) THEN
          RAISE EXCEPTION 'a ballot cannot go from % to % this way', OLD.state, NEW.state
            USING ERRCODE = 'integrity_constraint_violation';
        END IF;
        RETURN NEW;
      END $$;


--
-- Name: conclusions_while_draft(); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.conclusions_while_draft() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
      BEGIN
        IF EXISTS (SELECT FROM conclusions WHERE published_at IS NOT NULL
                   AND conference_id = CASE TG_OP WHEN 'DELETE' THEN OLD.conference_id ELSE NEW.conference_id END) THEN
          RAISE EXCEPTION 'the conclusions are published' USING ERRCODE = 'integrity_constraint_violation';
        END IF;
        RETURN CASE TG_OP WHEN 'DELETE' THEN OLD ELSE NEW END;
      END $$;


--
-- Name: intervention_moves_forward(); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.intervention_moves_forward() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
      BEGIN
        IF TG_OP = 'DELETE' OR OLD.ended_at IS NOT NULL OR NEW.used_ms < OLD.used_ms
          OR (NEW.delegation_id, NEW.kind, NEW.number) IS DISTINCT FROM (OLD.delegation_id, OLD.kind, OLD.number) THEN
          RAISE EXCEPTION 'an intervention cannot change this way' USING ERRCODE = 'integrity_constraint_violation';
        END IF;
        RETURN NEW;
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
        RAISE EXCEPTION '% is append-only', TG_TABLE_NAME USING ERRCODE = 'integrity_constraint_violation';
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
    revoked_at timestamp with time zone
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
    CONSTRAINT account_display_name_length CHECK (((length(display_name) >= 1) AND (length(display_name) <= 200)))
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
    CONSTRAINT agenda_item_kind CHECK ((kind = ANY (ARRAY['INFORMATION'::text, 'DISCUSSION'::text, 'DECISION'::text]))),
    CONSTRAINT agenda_item_minutes CHECK ((minutes > 0)),
    CONSTRAINT agenda_item_position CHECK (("position" > 0)),
    CONSTRAINT agenda_item_state CHECK ((state = ANY (ARRAY['PENDING'::text, 'UNDER_DISCUSSION'::text, 'CLOSED'::text, 'DEFERRED'::text])))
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
    submitted_by_id uuid NOT NULL,
    proposed_at timestamp with time zone DEFAULT now() NOT NULL,
    settled_at timestamp with time zone,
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
    CONSTRAINT amendment_text_length CHECK (((length(text) >= 1) AND (length(text) <= 20000)))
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
    CONSTRAINT annulment_confirmed CHECK (((confirmed_by_id IS NULL) = (confirmed_at IS NULL))),
    CONSTRAINT annulment_number CHECK ((number > 0)),
    CONSTRAINT annulment_proposed_as CHECK ((proposed_as = ANY (ARRAY['CHAIR'::text, 'SECRETARIAT'::text]))),
    CONSTRAINT annulment_reason CHECK (((length(reason) >= 1) AND (length(reason) <= 500))),
    CONSTRAINT annulment_settled_once CHECK (((confirmed_at IS NULL) OR (withdrawn_at IS NULL))),
    CONSTRAINT annulment_two_persons CHECK ((confirmed_by_id <> proposed_by_id))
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
    CONSTRAINT ballot_closed_at CHECK (((state = ANY (ARRAY['OPEN'::text, 'LOCKING'::text])) = (closed_at IS NULL))),
    CONSTRAINT ballot_locking_at CHECK (((state <> 'LOCKING'::text) OR ((locking_at IS NOT NULL) AND (closes_at IS NOT NULL)))),
    CONSTRAINT ballot_majority CHECK ((majority = ANY (ARRAY['CONSENSUS'::text, 'SIMPLE'::text, 'TWO_THIRDS'::text, 'ABSOLUTE_OF_MEMBERS'::text, 'TWO_THIRDS_OF_MEMBERS'::text, 'UNANIMITY'::text]))),
    CONSTRAINT ballot_mode CHECK ((mode = ANY (ARRAY['CONSENSUS'::text, 'RECORDED'::text, 'ROLL_CALL'::text, 'SECRET'::text]))),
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
    CONSTRAINT comment_audience CHECK ((audience = ANY (ARRAY['BODY'::text, 'PUBLIC'::text]))),
    CONSTRAINT comment_body_length CHECK (((length(body) >= 1) AND (length(body) <= 5000)))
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
-- Name: country; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.country (
    code text NOT NULL,
    alpha3 text NOT NULL,
    bureau text,
    CONSTRAINT country_alpha3_form CHECK ((alpha3 ~ '^[A-Z]{3}$'::text)),
    CONSTRAINT country_code_form CHECK ((code ~ '^[A-Z]{2}$'::text))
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
    CONSTRAINT delegation_credentials CHECK ((credentials = ANY (ARRAY['PENDING'::text, 'ACCEPTED'::text, 'PROVISIONAL'::text, 'REJECTED'::text]))),
    CONSTRAINT delegation_kind CHECK ((kind = ANY (ARRAY['MEMBER'::text, 'OBSERVER'::text]))),
    CONSTRAINT delegation_member_is_country CHECK (((kind <> 'MEMBER'::text) OR (country_code IS NOT NULL))),
    CONSTRAINT delegation_represents_one CHECK (((country_code IS NULL) <> (organisation IS NULL)))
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
    CONSTRAINT intervention_allotted CHECK ((seconds_allotted > 0)),
    CONSTRAINT intervention_ended CHECK (((state = ANY (ARRAY['DONE'::text, 'WITHDRAWN'::text, 'SKIPPED'::text])) = (ended_at IS NOT NULL))),
    CONSTRAINT intervention_kind CHECK ((kind = ANY (ARRAY['STATEMENT'::text, 'QUESTION'::text, 'RIGHT_OF_REPLY'::text, 'POINT_OF_ORDER'::text, 'EXPLANATION_OF_VOTE_BEFORE'::text, 'EXPLANATION_OF_VOTE_AFTER'::text]))),
    CONSTRAINT intervention_ruled CHECK (((is_upheld IS NULL) = (ruling IS NULL))),
    CONSTRAINT intervention_running CHECK (((state = 'SPEAKING'::text) = (running_since IS NOT NULL))),
    CONSTRAINT intervention_state CHECK ((state = ANY (ARRAY['QUEUED'::text, 'CALLED'::text, 'SPEAKING'::text, 'PAUSED'::text, 'DONE'::text, 'WITHDRAWN'::text, 'SKIPPED'::text]))),
    CONSTRAINT intervention_used CHECK ((used_ms >= 0))
);


--
-- Name: key_directory; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.key_directory (
    number integer NOT NULL,
    id uuid NOT NULL,
    adopted_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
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
    CONSTRAINT paragraph_text_length CHECK (((length(text) >= 1) AND (length(text) <= 20000)))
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
    is_credentials_officer boolean DEFAULT false NOT NULL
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
    CONSTRAINT recommendation_number CHECK ((number > 0)),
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
    CONSTRAINT recommendation_text_length CHECK (((length(text) >= 1) AND (length(text) <= 200000)))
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
    used_at timestamp with time zone
);


--
-- Name: region; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.region (
    id uuid NOT NULL,
    series_id uuid NOT NULL,
    code text NOT NULL,
    names jsonb NOT NULL,
    CONSTRAINT region_code_form CHECK ((code ~ '^[A-Z][A-Z0-9_]{1,39}$'::text))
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
    room text,
    starts_at timestamp with time zone,
    "position" integer NOT NULL,
    state text NOT NULL,
    last_recommendation integer DEFAULT 0 NOT NULL,
    presiding_id uuid,
    CONSTRAINT round_table_code_form CHECK ((code ~ '^[A-Z]{2,6}$'::text)),
    CONSTRAINT round_table_kind CHECK ((kind = ANY (ARRAY['REGIONAL'::text, 'PLENARY'::text, 'DRAFTING_GROUP'::text, 'PANEL'::text]))),
    CONSTRAINT round_table_region_iff_regional CHECK (((kind = 'REGIONAL'::text) = (region_id IS NOT NULL))),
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
    conference_id uuid NOT NULL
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
-- Name: migration id; Type: DEFAULT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.migration ALTER COLUMN id SET DEFAULT nextval('public.migration_id_seq'::regclass);


--
-- Data for Name: access_code; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.access_code VALUES
	('01a2b06e-d669-7081-860f-ca5344622e7a', '01a2b06e-d665-70cf-b874-36a271f1e951', '\x124adfa2ad4a6011a30131721bf0027a90fc8e51032ca483e8b702c3796c0620', '2026-12-26 03:39:43.589512+00', NULL, '2027-01-09 03:39:41.433+00', NULL),
	('01a2b06e-e38e-70b8-8770-a4559fdf7d1c', '01a2b06e-e320-709b-abde-711ded8e4ea8', '\x2f395d2aa2bc3b3ac933df2a5b22837468159004edbd1ad10c7ea7633f1e418b', '2026-12-26 03:39:46.805948+00', NULL, '2027-01-09 03:39:46.811+00', NULL),
	('01a2b06e-e390-703b-b18b-65a17b209c55', '01a2b06e-e320-709d-a740-71ce53fc6c28', '\x3c9c9e677d7e6013e2a2bf9ae067e21520e278aa19f300b7e65a04ad5378d2b5', '2026-12-26 03:39:46.805948+00', NULL, '2027-01-09 03:39:46.811+00', NULL),
	('01a2b06e-e392-7077-a719-2fd231f1ec84', '01a2b06e-e320-709f-aa82-7aafc7c8ee8e', '\x71150bf964f6d55f363f493723ab850d0dd5ef30a07d6278c17fdcbd3e93684d', '2026-12-26 03:39:46.805948+00', NULL, '2027-01-09 03:39:46.811+00', NULL),
	('01a2b06e-e393-7045-9011-d7d75d87f3cb', '01a2b06e-e320-70a1-beda-01b52f15b6e8', '\x45701bf211cb2b1bc075efe008f187d5b799e43519844f12e1e9f934bfa7a904', '2026-12-26 03:39:46.805948+00', NULL, '2027-01-09 03:39:46.811+00', NULL),
	('01a2b06e-e394-708d-b1ea-1cf1924e1690', '01a2b06e-e320-70a3-a48c-6629914d01a6', '\x26a6b42950aad00211158a16cdb0a16e1ea2d930a7e058803fa458cd15ceb904', '2026-12-26 03:39:46.805948+00', NULL, '2027-01-09 03:39:46.811+00', NULL),
	('01a2b06e-e395-70dd-afdb-23efd1cfc9e7', '01a2b06e-e321-70e6-86c0-6d2e340a190e', '\xeba02c27bbfad7a5385d37c9e2a38531af6eac02fc9bfc386c2edf74b8f0060d', '2026-12-26 03:39:46.805948+00', NULL, '2027-01-09 03:39:46.811+00', NULL),
	('01a2b06e-e396-70d4-aefe-bf26293662e2', '01a2b06e-e321-70e8-94b9-2b96cff7bc0b', '\x25c7dd0781e8d71dc5ae3354d95f088f84bd2f1eb4acb0eb8e09d6f9efd7cf9f', '2026-12-26 03:39:46.805948+00', NULL, '2027-01-09 03:39:46.811+00', NULL),
	('01a2b06e-e397-7091-b6c8-85b19ebca07f', '01a2b06e-e321-70ea-80a0-39ec802e4418', '\x0c1d86bcf2b6f927f275f78fde62893ea1be894d8ae0b3314389c3544e912200', '2026-12-26 03:39:46.805948+00', NULL, '2027-01-09 03:39:46.811+00', NULL),
	('01a2b06e-e398-707c-9ae7-343bba8fa36d', '01a2b06e-e321-70ec-8c3d-8d5248d4ce44', '\xb41d362815ce8009f687dd926188b458ef349f8f69f3ae1ab11f51133c906dfd', '2026-12-26 03:39:46.805948+00', NULL, '2027-01-09 03:39:46.811+00', NULL),
	('01a2b06e-e399-70d4-a744-6fb3737bb44a', '01a2b06e-e321-70ee-955f-ffda7bcf0d17', '\x4c60b4990f94dd3607c53589761cf1b686347d464dafd71d083f1124384155ee', '2026-12-26 03:39:46.805948+00', NULL, '2027-01-09 03:39:46.811+00', NULL),
	('01a2b06e-e39a-7046-806f-550a08af1f50', '01a2b06e-e321-70f0-bc19-0480424ac461', '\xaaeadc5a5d10f7d939b78a2901573b7b95d8bb60566c36869abdb47b5e3ca9e2', '2026-12-26 03:39:46.805948+00', NULL, '2027-01-09 03:39:46.811+00', NULL),
	('01a2b06e-e39a-7047-b1f3-ac7e4660a4ab', '01a2b06e-e321-70f2-93e4-6245f1561f44', '\x21b246e1ab0774d03da0fc630dab8e3fb8abfdec3bb8495a0927c99333184128', '2026-12-26 03:39:46.805948+00', NULL, '2027-01-09 03:39:46.811+00', NULL),
	('01a2b06e-e40d-70a1-bcc2-51000c81e5ff', '01a2b06e-e320-709b-abde-711ded8e4ea8', '\x75db050af4173abfd7ea3484105fad8f9f7f441120181bffc7aaaa9c8021577a', '2026-12-26 03:39:47.072883+00', '01a2b06e-e321-70f0-bc19-0480424ac461', '2027-01-09 03:39:47.071+00', NULL),
	('01a2b06e-e414-7002-ab09-40a9a546c475', '01a2b06e-e320-709d-a740-71ce53fc6c28', '\x1e9422945373a2e545100a3485bf1d70399d703450c0a5b7b9918cef2d795e72', '2026-12-26 03:39:47.072883+00', '01a2b06e-e321-70f0-bc19-0480424ac461', '2027-01-09 03:39:47.071+00', NULL),
	('01a2b06e-e415-70ef-883d-45d72ccfcc13', '01a2b06e-e320-709f-aa82-7aafc7c8ee8e', '\xa72df8e068e23ff210b7cf65cc6d3b91aacbd7b2bc5c0786688d9297e0c38b93', '2026-12-26 03:39:47.072883+00', '01a2b06e-e321-70f0-bc19-0480424ac461', '2027-01-09 03:39:47.071+00', NULL),
	('01a2b06e-e417-70c2-a230-c0ad99a7802e', '01a2b06e-e320-70a1-beda-01b52f15b6e8', '\xd1d6c6fae77f8f5a4cf924671d7f1d19d7f1f3e04755eaa0fd674e44401c8b2a', '2026-12-26 03:39:47.072883+00', '01a2b06e-e321-70f0-bc19-0480424ac461', '2027-01-09 03:39:47.071+00', NULL),
	('01a2b06e-e419-70bb-a0aa-17bb41022b6a', '01a2b06e-e320-70a3-a48c-6629914d01a6', '\x071a656be8f7142c2797da75095784df8ed5c243a907de62012e1fc7769f0bbd', '2026-12-26 03:39:47.072883+00', '01a2b06e-e321-70f0-bc19-0480424ac461', '2027-01-09 03:39:47.071+00', NULL),
	('01a2b06e-e41a-7000-b7fb-0ee127473be7', '01a2b06e-e321-70e6-86c0-6d2e340a190e', '\xcb4ca4f44242d648d4df16ee58c8b2d54d1e74e934f7c01a7d69d66ebcc346cb', '2026-12-26 03:39:47.072883+00', '01a2b06e-e321-70f0-bc19-0480424ac461', '2027-01-09 03:39:47.071+00', NULL),
	('01a2b06e-e41c-7012-a5cf-3c3309d95816', '01a2b06e-e321-70e8-94b9-2b96cff7bc0b', '\xbea5332c0839c2aa7a4aa056d128fe760b043cde5c179a0535911ce4ff2f6b84', '2026-12-26 03:39:47.072883+00', '01a2b06e-e321-70f0-bc19-0480424ac461', '2027-01-09 03:39:47.071+00', NULL),
	('01a2b06e-e41d-70ac-a6f2-38ae11e91ed8', '01a2b06e-e321-70ea-80a0-39ec802e4418', '\x9d7657ccab49546809114b42115227f7ac32f8bd3d4f57e4652ff8eba78458ad', '2026-12-26 03:39:47.072883+00', '01a2b06e-e321-70f0-bc19-0480424ac461', '2027-01-09 03:39:47.071+00', NULL),
	('01a2b06e-e41e-70b5-8c93-6dece794d2ee', '01a2b06e-e321-70ec-8c3d-8d5248d4ce44', '\x15f6386027db3d92e49d9b0481edb1f236ef9487df4610f2edd143036648368c', '2026-12-26 03:39:47.072883+00', '01a2b06e-e321-70f0-bc19-0480424ac461', '2027-01-09 03:39:47.071+00', NULL),
	('01a2b06e-e41f-705f-997e-5ffa7db7274e', '01a2b06e-e321-70ee-955f-ffda7bcf0d17', '\x6187b8135d86093f758b7bc12c792bc5867613aba47496ac17e8533e7f6b279a', '2026-12-26 03:39:47.072883+00', '01a2b06e-e321-70f0-bc19-0480424ac461', '2027-01-09 03:39:47.071+00', NULL),
	('01a2b06e-e420-70ab-9cfd-0712cf34deb6', '01a2b06e-e321-70f2-93e4-6245f1561f44', '\x00e57358bb47f33f4f46bed36c584dbe7e3b717cda357a62416ba3588f9e3343', '2026-12-26 03:39:47.072883+00', '01a2b06e-e321-70f0-bc19-0480424ac461', '2027-01-09 03:39:47.071+00', NULL),
	('01a2b06e-f61d-7068-994a-2a63a9377679', '01a2b06e-f5e8-7014-92c6-34e4e0429f89', '\x10ce22d7340dbb7db2cb33c3524a5ec2dcda91b1f82c84caed559aa461546b4d', '2026-12-26 03:39:51.630061+00', NULL, '2027-05-11 00:00:00+00', NULL),
	('01a2b06e-f625-7078-86ca-597904a209e8', '01a2b06e-f5e9-70bf-87bf-b0a11024894a', '\x7db6e74437347339d1f477f2e9023bfef7d1da94a8bcf809094d124a3983567d', '2026-12-26 03:39:51.630061+00', NULL, '2027-05-11 00:00:00+00', NULL),
	('01a2b06e-f62a-7040-b848-6a5ec26b06d8', '01a2b06e-f5e9-70c1-b45e-d4c68b23beb2', '\x36249577f941d200a715801a23626afadc9d5ac9f65c3b7a491754f3cf6642cf', '2026-12-26 03:39:51.630061+00', NULL, '2027-05-11 00:00:00+00', NULL),
	('01a2b06e-f62d-7029-9c3c-854c03ffa5d5', '01a2b06e-f5e9-70c3-8951-7fbb815818cd', '\x1ef3f494419008b5f11489787c9907c1e94a49c57c26965295fc959cbc11b898', '2026-12-26 03:39:51.630061+00', NULL, '2027-05-11 00:00:00+00', NULL),
	('01a2b06e-f62f-70f6-87b4-e2141e556d2d', '01a2b06e-f5e9-70c5-86dd-6b07f000ef35', '\xaf7ed53796243bfc1b081985834c3ddb5e8246aa21c3537ac388046d3bdf4464', '2026-12-26 03:39:51.630061+00', NULL, '2027-05-11 00:00:00+00', NULL),
	('01a2b06e-f630-7056-bf22-bf9c511002d0', '01a2b06e-f5e9-70c7-ab74-adc64e4f2520', '\x29f4f3819573cc7cb19df0e13052fa849e1260efc4561f3f1a849d44b4d6cdf5', '2026-12-26 03:39:51.630061+00', NULL, '2027-05-11 00:00:00+00', NULL),
	('01a2b06e-f632-709f-ab08-72dbf5be48d7', '01a2b06e-f5e9-70c9-89e1-b972613d30aa', '\x5823bd855e043e6702ca13c6fde8ed0f4db88e0d1aa8dc8944248791bd51c9a4', '2026-12-26 03:39:51.630061+00', NULL, '2027-05-11 00:00:00+00', NULL),
	('01a2b06e-f633-70c7-9f05-7120af07990c', '01a2b06e-f5e9-70cb-972d-5d774ff4d6a8', '\xdd22480895622303812a6b32bfd2dd34b4c86dcfe8669ea49e328a0aae647136', '2026-12-26 03:39:51.630061+00', NULL, '2027-05-11 00:00:00+00', NULL),
	('01a2b06e-f634-7057-8322-2ad4390c018d', '01a2b06e-f5e9-70cd-92ef-a4a10bd2fec3', '\x0d31bfdb6ce5835e57b60656e2ee9a5cb2caa559a322c9c839350429eaf466f7', '2026-12-26 03:39:51.630061+00', NULL, '2027-05-11 00:00:00+00', NULL),
	('01a2b06e-f635-7012-8522-8ba4d8f4f972', '01a2b06e-f5e9-70cf-808d-62f55472a9a3', '\x728beef75217fce4358715e440fadfeb5a09b83da775a016fe2907964191c9f6', '2026-12-26 03:39:51.630061+00', NULL, '2027-05-11 00:00:00+00', NULL),
	('01a2b06e-f636-70d7-be0f-61cfb95e1db8', '01a2b06e-f5e9-70d2-8e74-25e478d7609e', '\x638568585fd8fe43d624dbcdc4a3131b86fcea18f1c8259c97561b7d2cca3794', '2026-12-26 03:39:51.630061+00', NULL, '2027-05-11 00:00:00+00', NULL);


--
-- Data for Name: account; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.account VALUES
	('01a2b06e-d665-70cf-b874-36a271f1e951', 'Administrator', true, '2026-12-26 03:39:43.589512+00', NULL),
	('01a2b06e-e320-709b-abde-711ded8e4ea8', 'Head of AT', false, '2026-12-26 03:39:46.805948+00', NULL),
	('01a2b06e-e320-709d-a740-71ce53fc6c28', 'Head of BG', false, '2026-12-26 03:39:46.805948+00', NULL),
	('01a2b06e-e320-709f-aa82-7aafc7c8ee8e', 'Head of CH', false, '2026-12-26 03:39:46.805948+00', NULL),
	('01a2b06e-e320-70a1-beda-01b52f15b6e8', 'Head of CZ', false, '2026-12-26 03:39:46.805948+00', NULL),
	('01a2b06e-e320-70a3-a48c-6629914d01a6', 'Head of DE', false, '2026-12-26 03:39:46.805948+00', NULL),
	('01a2b06e-e321-70e6-86c0-6d2e340a190e', 'Head of HR', false, '2026-12-26 03:39:46.805948+00', NULL),
	('01a2b06e-e321-70e8-94b9-2b96cff7bc0b', 'Head of HU', false, '2026-12-26 03:39:46.805948+00', NULL),
	('01a2b06e-e321-70ea-80a0-39ec802e4418', 'Head of RO', false, '2026-12-26 03:39:46.805948+00', NULL),
	('01a2b06e-e321-70ec-8c3d-8d5248d4ce44', 'Head of SI', false, '2026-12-26 03:39:46.805948+00', NULL),
	('01a2b06e-e321-70ee-955f-ffda7bcf0d17', 'Head of SK', false, '2026-12-26 03:39:46.805948+00', NULL),
	('01a2b06e-e321-70f0-bc19-0480424ac461', 'Secretariat', false, '2026-12-26 03:39:46.805948+00', NULL),
	('01a2b06e-e321-70f2-93e4-6245f1561f44', 'Chair', false, '2026-12-26 03:39:46.805948+00', NULL),
	('01a2b06e-f5e8-7014-92c6-34e4e0429f89', 'Head of AT', false, '2026-12-26 03:39:51.630061+00', NULL),
	('01a2b06e-f5e9-70bf-87bf-b0a11024894a', 'Head of BG', false, '2026-12-26 03:39:51.630061+00', NULL),
	('01a2b06e-f5e9-70c1-b45e-d4c68b23beb2', 'Head of CH', false, '2026-12-26 03:39:51.630061+00', NULL),
	('01a2b06e-f5e9-70c3-8951-7fbb815818cd', 'Head of CZ', false, '2026-12-26 03:39:51.630061+00', NULL),
	('01a2b06e-f5e9-70c5-86dd-6b07f000ef35', 'Head of DE', false, '2026-12-26 03:39:51.630061+00', NULL),
	('01a2b06e-f5e9-70c7-ab74-adc64e4f2520', 'Head of HR', false, '2026-12-26 03:39:51.630061+00', NULL),
	('01a2b06e-f5e9-70c9-89e1-b972613d30aa', 'Head of HU', false, '2026-12-26 03:39:51.630061+00', NULL),
	('01a2b06e-f5e9-70cb-972d-5d774ff4d6a8', 'Head of RO', false, '2026-12-26 03:39:51.630061+00', NULL),
	('01a2b06e-f5e9-70cd-92ef-a4a10bd2fec3', 'Head of SI', false, '2026-12-26 03:39:51.630061+00', NULL),
	('01a2b06e-f5e9-70cf-808d-62f55472a9a3', 'Head of SK', false, '2026-12-26 03:39:51.630061+00', NULL),
	('01a2b06e-f5e9-70d2-8e74-25e478d7609e', 'Chair', false, '2026-12-26 03:39:51.630061+00', NULL);


--
-- Data for Name: agenda_item; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.agenda_item VALUES
	('01a2b06e-e360-70d7-b878-8774c377043c', '01a2b06e-e340-706d-b8ae-52ae445e6018', 1, 'Recommendations', 'DECISION', 'UNDER_DISCUSSION', NULL),
	('01a2b06e-f608-7072-9387-4a996141c7e9', '01a2b06e-f5fa-702e-9c4c-321a53c43479', 1, 'Recommendations', 'DECISION', 'PENDING', NULL);


--
-- Data for Name: amendment; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.amendment VALUES
	('01a2b06e-ed0c-70bb-91df-129ffd95a16b', '01a2b06e-e369-7023-a0d3-308bd02aa32d', '01a2b06e-e340-706d-b8ae-52ae445e6018', 1, 1, 'REPLACE', 'c4e61ae0-85a5-4a97-9e6d-8f1c9d63f123', NULL, NULL, NULL, 'Urges upstream authorities to report rising water within ten minutes.', NULL, NULL, 'PROPOSED', NULL, '01a2b06e-e331-7041-9ccd-5c636331cdad', '01a2b06e-e320-709e-8704-897f19dd59a2', '2026-12-26 03:39:49.376742+00', NULL);


--
-- Data for Name: amendment_acceptance; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: annulment; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: appointment; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.appointment VALUES
	('01a2b06e-e357-7045-832b-69537f36a17c', '01a2b06e-e340-706d-b8ae-52ae445e6018', '01a2b06e-e321-70f3-bb53-7f968578cea4', '01a2b06e-e2fa-700a-879e-993312394b17', 'FACILITATOR', '2026-12-26 03:39:46.805948+00', NULL),
	('01a2b06e-f605-7012-93f1-274b92903f21', '01a2b06e-f5fa-702e-9c4c-321a53c43479', '01a2b06e-f5e9-70d3-a3f9-86247061d35f', '01a2b06e-f5ce-702c-aed4-1e4e37d964e1', 'FACILITATOR', '2026-12-26 03:39:51.630061+00', NULL);


--
-- Data for Name: ballot; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.ballot VALUES
	('01a2b06e-e750-701c-9b5f-c60fe303b6c1', '01a2b06e-e340-706d-b8ae-52ae445e6018', '01a2b06e-e368-7014-a671-3aa26903b3cd', 1, '57a2e243d3c187f2b42ddd28d23a92ce44af616ff5c78643bc333e66e1c4b772', 'Shall RIVERS/1/PL/R.1, “One scale for all gauges”, be adopted?', 'RECORDED', 'SIMPLE', 'LIVE', 'DECLARED', '01a2b06e-e317-70d9-8374-a9969111d653', 10, 10, '2026-12-26 03:39:47.94846+00', '01a2b06e-e321-70f3-bb53-7f968578cea4', NULL, '2026-12-26 03:39:48.320359+00', '01a2b06e-e321-70f3-bb53-7f968578cea4', '2026-12-26 03:39:48.387788+00', NULL, 10, NULL, NULL, NULL, '1246b4ce07f190979e07ae5469724afa7b56018c6f70b7de5ded6ffcf989e370', '[{"locale":"EN","sha256":"5a8152591f02019bc654941afe6ceb7bcd7ed567e7c845f0a241de9c199685ae"}]'),
	('01a2b06e-e947-709a-828e-16160e38d2d9', '01a2b06e-e340-706d-b8ae-52ae445e6018', '01a2b06e-e369-701d-8f69-745bf9d16d78', 1, 'f1b22c5eac03a412033de2c4d11b789504d87b0287029fa69e388fba52cd1e31', 'Shall RIVERS/1/PL/R.2, “Fees at locks”, be adopted?', 'RECORDED', 'SIMPLE', 'LIVE', 'DECLARED', '01a2b06e-e317-70d9-8374-a9969111d653', 10, 10, '2026-12-26 03:39:48.435418+00', '01a2b06e-e321-70f3-bb53-7f968578cea4', NULL, '2026-12-26 03:39:48.767719+00', '01a2b06e-e321-70f3-bb53-7f968578cea4', '2026-12-26 03:39:48.796076+00', NULL, 10, NULL, NULL, NULL, '45f43cfcc15a61152d84529764c918b3146de9c6a736e6bb62784c3d7643284d', '[{"locale":"EN","sha256":"226de27cc5df6e01c27a08fd0ed1a7a1a6e098a79293ce504ea31d69957b5cf9"}]'),
	('01a2b06e-eacc-7046-ab0a-594680211324', '01a2b06e-e340-706d-b8ae-52ae445e6018', '01a2b06e-e369-7020-989b-de4b5dca8789', 1, '2e319350af311e956f75d97e410d11c4a52f996d9e1e725ee6c856b370c3e602', 'Shall RIVERS/1/PL/R.3, “Seat of the secretariat”, be adopted?', 'SECRET', 'SIMPLE', 'LIVE', 'DECLARED', '01a2b06e-e317-70d9-8374-a9969111d653', 10, 10, '2026-12-26 03:39:48.830831+00', '01a2b06e-e321-70f3-bb53-7f968578cea4', NULL, '2026-12-26 03:39:49.230295+00', '01a2b06e-e321-70f3-bb53-7f968578cea4', '2026-12-26 03:39:49.304809+00', NULL, 10, NULL, NULL, NULL, 'b11708052fa973049002070023783f58631a82e57d26dfacb8992d1ecca38bb7', '[{"locale":"EN","sha256":"9e6fba722ccae749b5b5ae5c93947b3def08a05854d2bd1fcce94bde816fef34"}]');


--
-- Data for Name: ballot_call; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: ballot_eligibility; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.ballot_eligibility VALUES
	('01a2b06e-e750-701c-9b5f-c60fe303b6c1', '01a2b06e-e331-7040-8487-011d82a9a6b0', true, true, NULL, NULL, NULL, false, NULL, NULL),
	('01a2b06e-e750-701c-9b5f-c60fe303b6c1', '01a2b06e-e331-7041-9ccd-5c636331cdad', true, true, NULL, NULL, NULL, false, NULL, NULL),
	('01a2b06e-e750-701c-9b5f-c60fe303b6c1', '01a2b06e-e331-7042-921c-46527f57384f', true, true, NULL, NULL, NULL, false, NULL, NULL),
	('01a2b06e-e750-701c-9b5f-c60fe303b6c1', '01a2b06e-e331-7043-8c46-fae70b98f9fe', true, true, NULL, NULL, NULL, false, NULL, NULL),
	('01a2b06e-e750-701c-9b5f-c60fe303b6c1', '01a2b06e-e331-7044-b77d-2ed326f6aa4f', true, true, NULL, NULL, NULL, false, NULL, NULL),
	('01a2b06e-e750-701c-9b5f-c60fe303b6c1', '01a2b06e-e331-7045-8994-bb71ce5475d7', true, true, NULL, NULL, NULL, false, NULL, NULL),
	('01a2b06e-e750-701c-9b5f-c60fe303b6c1', '01a2b06e-e331-7046-a8ad-27931845d6c2', true, true, NULL, NULL, NULL, false, NULL, NULL),
	('01a2b06e-e750-701c-9b5f-c60fe303b6c1', '01a2b06e-e331-7047-af02-2d244f274697', true, true, NULL, NULL, NULL, false, NULL, NULL),
	('01a2b06e-e750-701c-9b5f-c60fe303b6c1', '01a2b06e-e331-7048-b0e9-aad82077c226', true, true, NULL, NULL, NULL, false, NULL, NULL),
	('01a2b06e-e750-701c-9b5f-c60fe303b6c1', '01a2b06e-e331-7049-84b7-90dfe449cc07', true, true, NULL, NULL, NULL, false, NULL, NULL),
	('01a2b06e-e947-709a-828e-16160e38d2d9', '01a2b06e-e331-7040-8487-011d82a9a6b0', true, true, NULL, NULL, NULL, false, NULL, NULL),
	('01a2b06e-e947-709a-828e-16160e38d2d9', '01a2b06e-e331-7041-9ccd-5c636331cdad', true, true, NULL, NULL, NULL, false, NULL, NULL),
	('01a2b06e-e947-709a-828e-16160e38d2d9', '01a2b06e-e331-7042-921c-46527f57384f', true, true, NULL, NULL, NULL, false, NULL, NULL),
	('01a2b06e-e947-709a-828e-16160e38d2d9', '01a2b06e-e331-7043-8c46-fae70b98f9fe', true, true, NULL, NULL, NULL, false, NULL, NULL),
	('01a2b06e-e947-709a-828e-16160e38d2d9', '01a2b06e-e331-7044-b77d-2ed326f6aa4f', true, true, NULL, NULL, NULL, false, NULL, NULL),
	('01a2b06e-e947-709a-828e-16160e38d2d9', '01a2b06e-e331-7045-8994-bb71ce5475d7', true, true, NULL, NULL, NULL, false, NULL, NULL),
	('01a2b06e-e947-709a-828e-16160e38d2d9', '01a2b06e-e331-7046-a8ad-27931845d6c2', true, true, NULL, NULL, NULL, false, NULL, NULL),
	('01a2b06e-e947-709a-828e-16160e38d2d9', '01a2b06e-e331-7047-af02-2d244f274697', true, true, NULL, NULL, NULL, false, NULL, NULL),
	('01a2b06e-e947-709a-828e-16160e38d2d9', '01a2b06e-e331-7048-b0e9-aad82077c226', true, true, NULL, NULL, NULL, false, NULL, NULL),
	('01a2b06e-e947-709a-828e-16160e38d2d9', '01a2b06e-e331-7049-84b7-90dfe449cc07', true, true, NULL, NULL, NULL, false, NULL, NULL),
	('01a2b06e-eacc-7046-ab0a-594680211324', '01a2b06e-e331-7040-8487-011d82a9a6b0', true, true, NULL, NULL, NULL, true, '01a2b06e-e320-709c-94a7-1048814045f3', NULL),
	('01a2b06e-eacc-7046-ab0a-594680211324', '01a2b06e-e331-7041-9ccd-5c636331cdad', true, true, NULL, NULL, NULL, true, '01a2b06e-e320-709e-8704-897f19dd59a2', NULL),
	('01a2b06e-eacc-7046-ab0a-594680211324', '01a2b06e-e331-7042-921c-46527f57384f', true, true, NULL, NULL, NULL, true, '01a2b06e-e320-70a0-a25e-c13b305c7891', NULL),
	('01a2b06e-eacc-7046-ab0a-594680211324', '01a2b06e-e331-7043-8c46-fae70b98f9fe', true, true, NULL, NULL, NULL, true, '01a2b06e-e320-70a2-93f2-a072c3252bab', NULL),
	('01a2b06e-eacc-7046-ab0a-594680211324', '01a2b06e-e331-7044-b77d-2ed326f6aa4f', true, true, NULL, NULL, NULL, true, '01a2b06e-e320-70a4-a975-10edc11c65f0', NULL),
	('01a2b06e-eacc-7046-ab0a-594680211324', '01a2b06e-e331-7045-8994-bb71ce5475d7', true, true, NULL, NULL, NULL, true, '01a2b06e-e321-70e7-9d9c-863e78be2c9e', NULL),
	('01a2b06e-eacc-7046-ab0a-594680211324', '01a2b06e-e331-7046-a8ad-27931845d6c2', true, true, NULL, NULL, NULL, true, '01a2b06e-e321-70e9-8ec0-f1d8d43fdaff', NULL),
	('01a2b06e-eacc-7046-ab0a-594680211324', '01a2b06e-e331-7047-af02-2d244f274697', true, true, NULL, NULL, NULL, true, '01a2b06e-e321-70eb-910e-8d826399b37e', NULL),
	('01a2b06e-eacc-7046-ab0a-594680211324', '01a2b06e-e331-7048-b0e9-aad82077c226', true, true, NULL, NULL, NULL, true, '01a2b06e-e321-70ed-bfba-a84b3c4badac', NULL),
	('01a2b06e-eacc-7046-ab0a-594680211324', '01a2b06e-e331-7049-84b7-90dfe449cc07', true, true, NULL, NULL, NULL, true, '01a2b06e-e321-70ef-a39b-a094566613a2', NULL);


--
-- Data for Name: ballot_seal; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.ballot_seal VALUES
	('01a2b06e-eacc-7046-ab0a-594680211324', 'ad904a39-458b-2f70-a39e-f7e02067988a', '\x8c5c320c5f95f47a16d8ca78d5903974f921d92e14007de59d1b8b649c602a7f', NULL);


--
-- Data for Name: chair_record; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: client_mutation; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: comment; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.comment VALUES
	('01a2b06e-e726-70ab-9537-f5f48b6547ae', '01a2b06e-e340-706d-b8ae-52ae445e6018', '01a2b06e-e368-7014-a671-3aa26903b3cd', NULL, '01a2b06e-e320-709c-94a7-1048814045f3', 'Austria supports this.', 'BODY', '2026-12-26 03:39:47.871043+00', NULL);


--
-- Data for Name: conclusion_item; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: conclusion_preamble; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: conclusions; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: conference; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.conference VALUES
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e2fb-70af-af6e-616bf179a76f', 1, 'First Annual Meeting of River Authorities', NULL, 'Ljubljana', '2026-05-11', '2026-05-12', 'Europe/Ljubljana', '{EN}', 'IN_SESSION', '01a2b06e-e317-70d9-8374-a9969111d653', NULL, NULL, false),
	('01a2b06e-f5ce-702c-aed4-1e4e37d964e1', '01a2b06e-e2fb-70af-af6e-616bf179a76f', 2, 'Second Annual Meeting of River Authorities', NULL, 'Ljubljana', '2027-05-10', '2027-05-11', 'Europe/Ljubljana', '{EN}', 'IN_SESSION', '01a2b06e-e317-70d9-8374-a9969111d653', NULL, NULL, false);


--
-- Data for Name: consensus_objection; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: country; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.country VALUES
	('AT', 'AUT', NULL),
	('BG', 'BGR', NULL),
	('CH', 'CHE', NULL),
	('CZ', 'CZE', NULL),
	('DE', 'DEU', NULL),
	('HR', 'HRV', NULL),
	('HU', 'HUN', NULL),
	('RO', 'ROU', NULL),
	('SI', 'SVN', NULL),
	('SK', 'SVK', NULL);


--
-- Data for Name: credential_decision; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: decision; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.decision VALUES
	('01a2b06e-e750-701c-9b5f-c60fe303b6c1', 'ADOPTED', 'SIMPLE', 8, 2, 0, 10, 10, 10, 10, 6, 3, 5, 'Adopted: 8 for, 2 against, 0 abstentions, 0 of 10 entitled did not vote. Simple majority: 8 > 2. 10 of 10 delegations were present; the quorum is 6.', 'Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.', '2026-12-26 03:39:48.326339+00', 0, 10, '3f961e3c079c2b142a49e1d772bd3ce45948a2286712451000767a950e1f0b3b', 'ae1c9ef25b9bac63fadba14727315ef36352472c4c7225cf8961e4c7e790865b', NULL),
	('01a2b06e-e947-709a-828e-16160e38d2d9', 'NOT_ADOPTED', 'SIMPLE', 3, 7, 0, 10, 10, 10, 10, 6, 8, -5, 'Not adopted: 3 for, 7 against, 0 abstentions, 0 of 10 entitled did not vote. Simple majority: 3 < 7. 10 of 10 delegations were present; the quorum is 6.', 'Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.', '2026-12-26 03:39:48.771603+00', 0, 10, 'cc77b973dc88cd6ac44b4f1317961b3ce45cee64675eb94e3486c8d1ea395673', 'c75ab25a9be3d0e89c2b1510f6a363cf4dc79baa21cf0e75270dc57a5fd5492e', NULL),
	('01a2b06e-eacc-7046-ab0a-594680211324', 'ADOPTED', 'SIMPLE', 7, 3, 0, 10, 10, 10, 10, 6, 4, 3, 'Adopted: 7 for, 3 against, 0 abstentions, 0 of 10 entitled did not vote. Simple majority: 7 > 3. 10 of 10 delegations were present; the quorum is 6.', 'Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.', '2026-12-26 03:39:49.234339+00', 0, 10, '74943d2bc1b37300cbd493d131ca8d3e562d59345c4452851314e7eb4463260b', '682fe2ec77581563d62ef04ed75414a62bb543a04a47ae300f6e8c44aa9c4851', 10);


--
-- Data for Name: delegate; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.delegate VALUES
	('01a2b06e-e339-707c-8860-ffa9acaaa28d', '01a2b06e-e331-7040-8487-011d82a9a6b0', '01a2b06e-e320-709c-94a7-1048814045f3', '01a2b06e-e2fa-700a-879e-993312394b17', 'HEAD', NULL),
	('01a2b06e-e339-707d-bc80-52442c7fe0b0', '01a2b06e-e331-7041-9ccd-5c636331cdad', '01a2b06e-e320-709e-8704-897f19dd59a2', '01a2b06e-e2fa-700a-879e-993312394b17', 'HEAD', NULL),
	('01a2b06e-e339-707e-aa4d-510937228fb1', '01a2b06e-e331-7042-921c-46527f57384f', '01a2b06e-e320-70a0-a25e-c13b305c7891', '01a2b06e-e2fa-700a-879e-993312394b17', 'HEAD', NULL),
	('01a2b06e-e339-707f-883f-f723b916ed46', '01a2b06e-e331-7043-8c46-fae70b98f9fe', '01a2b06e-e320-70a2-93f2-a072c3252bab', '01a2b06e-e2fa-700a-879e-993312394b17', 'HEAD', NULL),
	('01a2b06e-e339-7080-b990-4082e29361eb', '01a2b06e-e331-7044-b77d-2ed326f6aa4f', '01a2b06e-e320-70a4-a975-10edc11c65f0', '01a2b06e-e2fa-700a-879e-993312394b17', 'HEAD', NULL),
	('01a2b06e-e339-7081-a98e-ff425f024f99', '01a2b06e-e331-7045-8994-bb71ce5475d7', '01a2b06e-e321-70e7-9d9c-863e78be2c9e', '01a2b06e-e2fa-700a-879e-993312394b17', 'HEAD', NULL),
	('01a2b06e-e339-7082-b43b-0667408dc815', '01a2b06e-e331-7046-a8ad-27931845d6c2', '01a2b06e-e321-70e9-8ec0-f1d8d43fdaff', '01a2b06e-e2fa-700a-879e-993312394b17', 'HEAD', NULL),
	('01a2b06e-e339-7083-9a9a-16e53adbf452', '01a2b06e-e331-7047-af02-2d244f274697', '01a2b06e-e321-70eb-910e-8d826399b37e', '01a2b06e-e2fa-700a-879e-993312394b17', 'HEAD', NULL),
	('01a2b06e-e339-7084-8845-8a95ab17d825', '01a2b06e-e331-7048-b0e9-aad82077c226', '01a2b06e-e321-70ed-bfba-a84b3c4badac', '01a2b06e-e2fa-700a-879e-993312394b17', 'HEAD', NULL),
	('01a2b06e-e339-7085-bf59-63e0760afb8a', '01a2b06e-e331-7049-84b7-90dfe449cc07', '01a2b06e-e321-70ef-a39b-a094566613a2', '01a2b06e-e2fa-700a-879e-993312394b17', 'HEAD', NULL),
	('01a2b06e-f5f6-70bb-8006-a58d2f27601f', '01a2b06e-f5f1-7033-bd3f-47490c654811', '01a2b06e-f5e9-70be-8955-0dd33ddefcef', '01a2b06e-f5ce-702c-aed4-1e4e37d964e1', 'HEAD', NULL),
	('01a2b06e-f5f6-70bc-bdef-fbeaed20019f', '01a2b06e-f5f1-7034-9a5b-2de0e9ef903f', '01a2b06e-f5e9-70c0-973b-efaf50358a29', '01a2b06e-f5ce-702c-aed4-1e4e37d964e1', 'HEAD', NULL),
	('01a2b06e-f5f6-70bd-8a8a-3bf8550c4a41', '01a2b06e-f5f1-7035-8912-e28ea8d72b6a', '01a2b06e-f5e9-70c2-b810-7c8b7b52c317', '01a2b06e-f5ce-702c-aed4-1e4e37d964e1', 'HEAD', NULL),
	('01a2b06e-f5f6-70be-9dac-066cb45c0aa9', '01a2b06e-f5f1-7036-a27f-13685e240603', '01a2b06e-f5e9-70c4-9147-aeea85d54c5c', '01a2b06e-f5ce-702c-aed4-1e4e37d964e1', 'HEAD', NULL),
	('01a2b06e-f5f6-70bf-bfb9-7bf80bb7c5ef', '01a2b06e-f5f1-7037-a8c3-4105da91dc0f', '01a2b06e-f5e9-70c6-aab7-d9548f17b554', '01a2b06e-f5ce-702c-aed4-1e4e37d964e1', 'HEAD', NULL),
	('01a2b06e-f5f6-70c0-b3b9-b9a25d590bc3', '01a2b06e-f5f1-7038-820f-c1e8aa845848', '01a2b06e-f5e9-70c8-8384-5ded2ae4bdb2', '01a2b06e-f5ce-702c-aed4-1e4e37d964e1', 'HEAD', NULL),
	('01a2b06e-f5f6-70c1-8b01-0a878c808020', '01a2b06e-f5f1-7039-9a28-4a3c96fab9ea', '01a2b06e-f5e9-70ca-9855-e89e2e0e36ae', '01a2b06e-f5ce-702c-aed4-1e4e37d964e1', 'HEAD', NULL),
	('01a2b06e-f5f6-70c2-9761-f6a3f2cbee90', '01a2b06e-f5f1-703a-9fda-97115419cc6b', '01a2b06e-f5e9-70cc-8ca7-c42bc87a15c2', '01a2b06e-f5ce-702c-aed4-1e4e37d964e1', 'HEAD', NULL),
	('01a2b06e-f5f6-70c3-96b3-da06f9d2dec2', '01a2b06e-f5f1-703b-b953-502410cf2662', '01a2b06e-f5e9-70ce-a0c4-b0ab7d108467', '01a2b06e-f5ce-702c-aed4-1e4e37d964e1', 'HEAD', NULL),
	('01a2b06e-f5f6-70c4-a02c-865eef193701', '01a2b06e-f5f1-703c-873a-0fd540348001', '01a2b06e-f5e9-70d0-9a00-6236ff598f14', '01a2b06e-f5ce-702c-aed4-1e4e37d964e1', 'HEAD', NULL);


--
-- Data for Name: delegation; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.delegation VALUES
	('01a2b06e-e331-7040-8487-011d82a9a6b0', '01a2b06e-e2fa-700a-879e-993312394b17', 'AT', NULL, 'MEMBER', '01a2b06e-e307-70ce-8035-d6af997c2788', 'ACCEPTED', false),
	('01a2b06e-e331-7041-9ccd-5c636331cdad', '01a2b06e-e2fa-700a-879e-993312394b17', 'BG', NULL, 'MEMBER', '01a2b06e-e307-70ce-8035-d6af997c2788', 'ACCEPTED', false),
	('01a2b06e-e331-7042-921c-46527f57384f', '01a2b06e-e2fa-700a-879e-993312394b17', 'CH', NULL, 'MEMBER', '01a2b06e-e307-70ce-8035-d6af997c2788', 'ACCEPTED', false),
	('01a2b06e-e331-7043-8c46-fae70b98f9fe', '01a2b06e-e2fa-700a-879e-993312394b17', 'CZ', NULL, 'MEMBER', '01a2b06e-e307-70ce-8035-d6af997c2788', 'ACCEPTED', false),
	('01a2b06e-e331-7044-b77d-2ed326f6aa4f', '01a2b06e-e2fa-700a-879e-993312394b17', 'DE', NULL, 'MEMBER', '01a2b06e-e307-70ce-8035-d6af997c2788', 'ACCEPTED', false),
	('01a2b06e-e331-7045-8994-bb71ce5475d7', '01a2b06e-e2fa-700a-879e-993312394b17', 'HR', NULL, 'MEMBER', '01a2b06e-e307-70ce-8035-d6af997c2788', 'ACCEPTED', false),
	('01a2b06e-e331-7046-a8ad-27931845d6c2', '01a2b06e-e2fa-700a-879e-993312394b17', 'HU', NULL, 'MEMBER', '01a2b06e-e307-70ce-8035-d6af997c2788', 'ACCEPTED', false),
	('01a2b06e-e331-7047-af02-2d244f274697', '01a2b06e-e2fa-700a-879e-993312394b17', 'RO', NULL, 'MEMBER', '01a2b06e-e307-70ce-8035-d6af997c2788', 'ACCEPTED', false),
	('01a2b06e-e331-7048-b0e9-aad82077c226', '01a2b06e-e2fa-700a-879e-993312394b17', 'SI', NULL, 'MEMBER', '01a2b06e-e307-70ce-8035-d6af997c2788', 'ACCEPTED', false),
	('01a2b06e-e331-7049-84b7-90dfe449cc07', '01a2b06e-e2fa-700a-879e-993312394b17', 'SK', NULL, 'MEMBER', '01a2b06e-e307-70ce-8035-d6af997c2788', 'ACCEPTED', false),
	('01a2b06e-f5f1-7033-bd3f-47490c654811', '01a2b06e-f5ce-702c-aed4-1e4e37d964e1', 'AT', NULL, 'MEMBER', '01a2b06e-e307-70ce-8035-d6af997c2788', 'ACCEPTED', false),
	('01a2b06e-f5f1-7034-9a5b-2de0e9ef903f', '01a2b06e-f5ce-702c-aed4-1e4e37d964e1', 'BG', NULL, 'MEMBER', '01a2b06e-e307-70ce-8035-d6af997c2788', 'ACCEPTED', false),
	('01a2b06e-f5f1-7035-8912-e28ea8d72b6a', '01a2b06e-f5ce-702c-aed4-1e4e37d964e1', 'CH', NULL, 'MEMBER', '01a2b06e-e307-70ce-8035-d6af997c2788', 'ACCEPTED', false),
	('01a2b06e-f5f1-7036-a27f-13685e240603', '01a2b06e-f5ce-702c-aed4-1e4e37d964e1', 'CZ', NULL, 'MEMBER', '01a2b06e-e307-70ce-8035-d6af997c2788', 'ACCEPTED', false),
	('01a2b06e-f5f1-7037-a8c3-4105da91dc0f', '01a2b06e-f5ce-702c-aed4-1e4e37d964e1', 'DE', NULL, 'MEMBER', '01a2b06e-e307-70ce-8035-d6af997c2788', 'ACCEPTED', false),
	('01a2b06e-f5f1-7038-820f-c1e8aa845848', '01a2b06e-f5ce-702c-aed4-1e4e37d964e1', 'HR', NULL, 'MEMBER', '01a2b06e-e307-70ce-8035-d6af997c2788', 'ACCEPTED', false),
	('01a2b06e-f5f1-7039-9a28-4a3c96fab9ea', '01a2b06e-f5ce-702c-aed4-1e4e37d964e1', 'HU', NULL, 'MEMBER', '01a2b06e-e307-70ce-8035-d6af997c2788', 'ACCEPTED', false),
	('01a2b06e-f5f1-703a-9fda-97115419cc6b', '01a2b06e-f5ce-702c-aed4-1e4e37d964e1', 'RO', NULL, 'MEMBER', '01a2b06e-e307-70ce-8035-d6af997c2788', 'ACCEPTED', false),
	('01a2b06e-f5f1-703b-b953-502410cf2662', '01a2b06e-f5ce-702c-aed4-1e4e37d964e1', 'SI', NULL, 'MEMBER', '01a2b06e-e307-70ce-8035-d6af997c2788', 'ACCEPTED', false),
	('01a2b06e-f5f1-703c-873a-0fd540348001', '01a2b06e-f5ce-702c-aed4-1e4e37d964e1', 'SK', NULL, 'MEMBER', '01a2b06e-e307-70ce-8035-d6af997c2788', 'ACCEPTED', false);


--
-- Data for Name: hall_screen; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: intervention; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: key_directory; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.key_directory VALUES
	(1, 'ad904a39-458b-2f70-a39e-f7e02067988a', '2026-12-26 03:39:45.999488+00');


--
-- Data for Name: live_event; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.live_event VALUES
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e2fa-700a-879e-993312394b17', 1, '2026-12-26 03:39:46.977409+00', 'CONFERENCE_LOADED', '{"isDemo": false, "people": 12, "roundTables": 1}', NULL, false, NULL, 948114414, 0, '01a2b06e-d665-70cf-b874-36a271f1e951', NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e2fa-700a-879e-993312394b17', 2, '2026-12-26 03:39:47.108744+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2b06e-e320-709b-abde-711ded8e4ea8"}', NULL, false, NULL, 1814379985, 948114414, '01a2b06e-e321-70f0-bc19-0480424ac461', NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e2fa-700a-879e-993312394b17', 3, '2026-12-26 03:39:47.108795+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2b06e-e320-709d-a740-71ce53fc6c28"}', NULL, false, NULL, 1965528199, 1814379985, '01a2b06e-e321-70f0-bc19-0480424ac461', NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e2fa-700a-879e-993312394b17', 4, '2026-12-26 03:39:47.108805+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2b06e-e320-709f-aa82-7aafc7c8ee8e"}', NULL, false, NULL, 237747937, 1965528199, '01a2b06e-e321-70f0-bc19-0480424ac461', NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e2fa-700a-879e-993312394b17', 5, '2026-12-26 03:39:47.108811+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2b06e-e320-70a1-beda-01b52f15b6e8"}', NULL, false, NULL, 651015701, 237747937, '01a2b06e-e321-70f0-bc19-0480424ac461', NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e2fa-700a-879e-993312394b17', 6, '2026-12-26 03:39:47.108817+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2b06e-e320-70a3-a48c-6629914d01a6"}', NULL, false, NULL, 177764869, 651015701, '01a2b06e-e321-70f0-bc19-0480424ac461', NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e2fa-700a-879e-993312394b17', 7, '2026-12-26 03:39:47.108822+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2b06e-e321-70e6-86c0-6d2e340a190e"}', NULL, false, NULL, 263011570, 177764869, '01a2b06e-e321-70f0-bc19-0480424ac461', NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e2fa-700a-879e-993312394b17', 8, '2026-12-26 03:39:47.108849+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2b06e-e321-70e8-94b9-2b96cff7bc0b"}', NULL, false, NULL, 2102188074, 263011570, '01a2b06e-e321-70f0-bc19-0480424ac461', NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e2fa-700a-879e-993312394b17', 9, '2026-12-26 03:39:47.108857+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2b06e-e321-70ea-80a0-39ec802e4418"}', NULL, false, NULL, 535818100, 2102188074, '01a2b06e-e321-70f0-bc19-0480424ac461', NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e2fa-700a-879e-993312394b17', 10, '2026-12-26 03:39:47.108862+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2b06e-e321-70ec-8c3d-8d5248d4ce44"}', NULL, false, NULL, 373969293, 535818100, '01a2b06e-e321-70f0-bc19-0480424ac461', NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e2fa-700a-879e-993312394b17', 11, '2026-12-26 03:39:47.10887+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2b06e-e321-70ee-955f-ffda7bcf0d17"}', NULL, false, NULL, 1020514347, 373969293, '01a2b06e-e321-70f0-bc19-0480424ac461', NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e2fa-700a-879e-993312394b17', 12, '2026-12-26 03:39:47.108876+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2b06e-e321-70f2-93e4-6245f1561f44"}', NULL, false, NULL, 854579174, 1020514347, '01a2b06e-e321-70f0-bc19-0480424ac461', NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e340-706d-b8ae-52ae445e6018', 1, '2026-12-26 03:39:47.484988+00', 'ROUND_TABLE_OPENED', '{}', NULL, false, NULL, 2120335668, 0, '01a2b06e-e321-70f2-93e4-6245f1561f44', NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e340-706d-b8ae-52ae445e6018', 2, '2026-12-26 03:39:47.527597+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 1, "required": 6}, "seatId": "01a2b06e-e34c-7092-80df-b40e2fc0b5ec", "present": 1, "isPresent": true}', NULL, false, NULL, 1741932687, 2120335668, '01a2b06e-e320-709b-abde-711ded8e4ea8', NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e340-706d-b8ae-52ae445e6018', 3, '2026-12-26 03:39:47.555635+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 2, "required": 6}, "seatId": "01a2b06e-e34c-7093-a094-14915152b359", "present": 2, "isPresent": true}', NULL, false, NULL, 1698170122, 1741932687, '01a2b06e-e320-709d-a740-71ce53fc6c28', NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e340-706d-b8ae-52ae445e6018', 4, '2026-12-26 03:39:47.593648+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 3, "required": 6}, "seatId": "01a2b06e-e34c-7094-9df7-069a1622567f", "present": 3, "isPresent": true}', NULL, false, NULL, 1913960773, 1698170122, '01a2b06e-e320-709f-aa82-7aafc7c8ee8e', NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e340-706d-b8ae-52ae445e6018', 5, '2026-12-26 03:39:47.631522+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 4, "required": 6}, "seatId": "01a2b06e-e34c-7095-80d9-2ea49230746a", "present": 4, "isPresent": true}', NULL, false, NULL, 261318442, 1913960773, '01a2b06e-e320-70a1-beda-01b52f15b6e8', NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e340-706d-b8ae-52ae445e6018', 6, '2026-12-26 03:39:47.656597+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 5, "required": 6}, "seatId": "01a2b06e-e34c-7096-a566-cf2040ca2715", "present": 5, "isPresent": true}', NULL, false, NULL, 1849042451, 261318442, '01a2b06e-e320-70a3-a48c-6629914d01a6', NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e340-706d-b8ae-52ae445e6018', 7, '2026-12-26 03:39:47.687825+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 6, "required": 6}, "seatId": "01a2b06e-e34c-7097-8ae6-f8e3225490f6", "present": 6, "isPresent": true}', NULL, false, NULL, 1581095196, 1849042451, '01a2b06e-e321-70e6-86c0-6d2e340a190e', NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e340-706d-b8ae-52ae445e6018', 8, '2026-12-26 03:39:47.687846+00', 'QUORUM_REACHED', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 6, "required": 6}}', NULL, false, NULL, 1366643506, 1581095196, '01a2b06e-e321-70e6-86c0-6d2e340a190e', NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e340-706d-b8ae-52ae445e6018', 9, '2026-12-26 03:39:47.737472+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 7, "required": 6}, "seatId": "01a2b06e-e34c-7098-adbb-11456e0364b9", "present": 7, "isPresent": true}', NULL, false, NULL, 595913765, 1366643506, '01a2b06e-e321-70e8-94b9-2b96cff7bc0b', NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e340-706d-b8ae-52ae445e6018', 10, '2026-12-26 03:39:47.770828+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 8, "required": 6}, "seatId": "01a2b06e-e34c-7099-b2fb-4dbb4a03a5c4", "present": 8, "isPresent": true}', NULL, false, NULL, 1909777706, 595913765, '01a2b06e-e321-70ea-80a0-39ec802e4418', NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e340-706d-b8ae-52ae445e6018', 11, '2026-12-26 03:39:47.806542+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 9, "required": 6}, "seatId": "01a2b06e-e34c-709a-a007-598e10fb9a9b", "present": 9, "isPresent": true}', NULL, false, NULL, 1179186551, 1909777706, '01a2b06e-e321-70ec-8c3d-8d5248d4ce44', NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e340-706d-b8ae-52ae445e6018', 12, '2026-12-26 03:39:47.832387+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 10, "required": 6}, "seatId": "01a2b06e-e34c-709b-b96a-7776c997ef38", "present": 10, "isPresent": true}', NULL, false, NULL, 590009921, 1179186551, '01a2b06e-e321-70ee-955f-ffda7bcf0d17', NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e340-706d-b8ae-52ae445e6018', 13, '2026-12-26 03:39:47.856755+00', 'AGENDA_ITEM_TAKEN_UP', '{"previousId": null, "agendaItemId": "01a2b06e-e360-70d7-b878-8774c377043c"}', NULL, false, NULL, 382270268, 590009921, '01a2b06e-e321-70f2-93e4-6245f1561f44', NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e340-706d-b8ae-52ae445e6018', 14, '2026-12-26 03:39:47.883583+00', 'COMMENT_POSTED', '{"audience": "BODY", "commentId": "01a2b06e-e726-70ab-9537-f5f48b6547ae", "recommendationId": "01a2b06e-e368-7014-a671-3aa26903b3cd"}', NULL, false, NULL, 1626416954, 382270268, '01a2b06e-e320-709b-abde-711ded8e4ea8', '{"comment": [{"id": "01a2b06e-e726-70ab-9537-f5f48b6547ae", "body": {"hash": "2db9f3c448e19468b8691eaca946785f1031e0e5246ad9bb5e7722d1064f1736", "salt": "e657674a8690d9b923ab98b061c2ade2"}, "audience": "BODY", "author_id": "01a2b06e-e320-709c-94a7-1048814045f3", "parent_id": null, "posted_at": "2026-12-26T03:39:47.871043Z", "recommendation_id": "01a2b06e-e368-7014-a671-3aa26903b3cd"}]}'),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e340-706d-b8ae-52ae445e6018', 15, '2026-12-26 03:39:47.963733+00', 'BALLOT_OPENED', '{"turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-e750-701c-9b5f-c60fe303b6c1"}', NULL, false, NULL, 378490631, 1626416954, '01a2b06e-e321-70f2-93e4-6245f1561f44', '{"ballot": [{"id": "01a2b06e-e750-701c-9b5f-c60fe303b6c1", "mode": "RECORDED", "members": 10, "majority": "SIMPLE", "question": "Shall RIVERS/1/PL/R.1, “One scale for all gauges”, be adopted?", "opened_at": "2026-12-26T03:39:47.948460Z", "quorum_base": 10, "rule_set_id": "01a2b06e-e317-70d9-8374-a9969111d653", "amendment_id": null, "opened_by_id": "01a2b06e-e321-70f3-bb53-7f968578cea4", "subject_hash": "1246b4ce07f190979e07ae5469724afa7b56018c6f70b7de5ded6ffcf989e370", "version_hash": "57a2e243d3c187f2b42ddd28d23a92ce44af616ff5c78643bc333e66e1c4b772", "supersedes_id": null, "round_table_id": "01a2b06e-e340-706d-b8ae-52ae445e6018", "version_number": 1, "present_at_open": 10, "recommendation_id": "01a2b06e-e368-7014-a671-3aa26903b3cd"}]}'),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e750-701c-9b5f-c60fe303b6c1', 1, '2026-12-26 03:39:47.96377+00', 'BALLOT_OPENED', '{"turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-e750-701c-9b5f-c60fe303b6c1"}', NULL, false, NULL, 378490631, 0, NULL, NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e340-706d-b8ae-52ae445e6018', 16, '2026-12-26 03:39:48.031094+00', 'VOTE_CAST', '{"tally": {"for": 1, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 1, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-e750-701c-9b5f-c60fe303b6c1", "delegationId": "01a2b06e-e331-7040-8487-011d82a9a6b0"}', NULL, false, NULL, 1431883771, 378490631, '01a2b06e-e320-709b-abde-711ded8e4ea8', '{"vote_record": [{"at": "2026-12-26T03:39:48.024985Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2b06e-e750-701c-9b5f-c60fe303b6c1", "delegate_id": "01a2b06e-e339-707c-8860-ffa9acaaa28d", "delegation_id": "01a2b06e-e331-7040-8487-011d82a9a6b0", "participation_id": "01a2b06e-e320-709c-94a7-1048814045f3"}]}'),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e750-701c-9b5f-c60fe303b6c1', 2, '2026-12-26 03:39:48.031125+00', 'VOTE_CAST', '{"tally": {"for": 1, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 1, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-e750-701c-9b5f-c60fe303b6c1", "delegationId": "01a2b06e-e331-7040-8487-011d82a9a6b0"}', NULL, false, NULL, 1431883771, 378490631, NULL, NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e340-706d-b8ae-52ae445e6018', 17, '2026-12-26 03:39:48.066516+00', 'VOTE_CAST', '{"tally": {"for": 2, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 2, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-e750-701c-9b5f-c60fe303b6c1", "delegationId": "01a2b06e-e331-7041-9ccd-5c636331cdad"}', NULL, false, NULL, 124844498, 1431883771, '01a2b06e-e320-709d-a740-71ce53fc6c28', '{"vote_record": [{"at": "2026-12-26T03:39:48.064151Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2b06e-e750-701c-9b5f-c60fe303b6c1", "delegate_id": "01a2b06e-e339-707d-bc80-52442c7fe0b0", "delegation_id": "01a2b06e-e331-7041-9ccd-5c636331cdad", "participation_id": "01a2b06e-e320-709e-8704-897f19dd59a2"}]}'),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e750-701c-9b5f-c60fe303b6c1', 3, '2026-12-26 03:39:48.066543+00', 'VOTE_CAST', '{"tally": {"for": 2, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 2, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-e750-701c-9b5f-c60fe303b6c1", "delegationId": "01a2b06e-e331-7041-9ccd-5c636331cdad"}', NULL, false, NULL, 124844498, 1431883771, NULL, NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e340-706d-b8ae-52ae445e6018', 18, '2026-12-26 03:39:48.091925+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 3, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-e750-701c-9b5f-c60fe303b6c1", "delegationId": "01a2b06e-e331-7042-921c-46527f57384f"}', NULL, false, NULL, 1431500340, 124844498, '01a2b06e-e320-709f-aa82-7aafc7c8ee8e', '{"vote_record": [{"at": "2026-12-26T03:39:48.089640Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2b06e-e750-701c-9b5f-c60fe303b6c1", "delegate_id": "01a2b06e-e339-707e-aa4d-510937228fb1", "delegation_id": "01a2b06e-e331-7042-921c-46527f57384f", "participation_id": "01a2b06e-e320-70a0-a25e-c13b305c7891"}]}'),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e750-701c-9b5f-c60fe303b6c1', 4, '2026-12-26 03:39:48.091951+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 3, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-e750-701c-9b5f-c60fe303b6c1", "delegationId": "01a2b06e-e331-7042-921c-46527f57384f"}', NULL, false, NULL, 1431500340, 124844498, NULL, NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e340-706d-b8ae-52ae445e6018', 19, '2026-12-26 03:39:48.116725+00', 'VOTE_CAST', '{"tally": {"for": 4, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 4, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-e750-701c-9b5f-c60fe303b6c1", "delegationId": "01a2b06e-e331-7043-8c46-fae70b98f9fe"}', NULL, false, NULL, 1407338398, 1431500340, '01a2b06e-e320-70a1-beda-01b52f15b6e8', '{"vote_record": [{"at": "2026-12-26T03:39:48.114532Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2b06e-e750-701c-9b5f-c60fe303b6c1", "delegate_id": "01a2b06e-e339-707f-883f-f723b916ed46", "delegation_id": "01a2b06e-e331-7043-8c46-fae70b98f9fe", "participation_id": "01a2b06e-e320-70a2-93f2-a072c3252bab"}]}'),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e750-701c-9b5f-c60fe303b6c1', 5, '2026-12-26 03:39:48.116757+00', 'VOTE_CAST', '{"tally": {"for": 4, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 4, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-e750-701c-9b5f-c60fe303b6c1", "delegationId": "01a2b06e-e331-7043-8c46-fae70b98f9fe"}', NULL, false, NULL, 1407338398, 1431500340, NULL, NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e340-706d-b8ae-52ae445e6018', 20, '2026-12-26 03:39:48.157078+00', 'VOTE_CAST', '{"tally": {"for": 5, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 5, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-e750-701c-9b5f-c60fe303b6c1", "delegationId": "01a2b06e-e331-7044-b77d-2ed326f6aa4f"}', NULL, false, NULL, 866387783, 1407338398, '01a2b06e-e320-70a3-a48c-6629914d01a6', '{"vote_record": [{"at": "2026-12-26T03:39:48.154813Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2b06e-e750-701c-9b5f-c60fe303b6c1", "delegate_id": "01a2b06e-e339-7080-b990-4082e29361eb", "delegation_id": "01a2b06e-e331-7044-b77d-2ed326f6aa4f", "participation_id": "01a2b06e-e320-70a4-a975-10edc11c65f0"}]}'),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e750-701c-9b5f-c60fe303b6c1', 6, '2026-12-26 03:39:48.157101+00', 'VOTE_CAST', '{"tally": {"for": 5, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 5, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-e750-701c-9b5f-c60fe303b6c1", "delegationId": "01a2b06e-e331-7044-b77d-2ed326f6aa4f"}', NULL, false, NULL, 866387783, 1407338398, NULL, NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e340-706d-b8ae-52ae445e6018', 21, '2026-12-26 03:39:48.185491+00', 'VOTE_CAST', '{"tally": {"for": 6, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 6, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-e750-701c-9b5f-c60fe303b6c1", "delegationId": "01a2b06e-e331-7045-8994-bb71ce5475d7"}', NULL, false, NULL, 353047574, 866387783, '01a2b06e-e321-70e6-86c0-6d2e340a190e', '{"vote_record": [{"at": "2026-12-26T03:39:48.183101Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2b06e-e750-701c-9b5f-c60fe303b6c1", "delegate_id": "01a2b06e-e339-7081-a98e-ff425f024f99", "delegation_id": "01a2b06e-e331-7045-8994-bb71ce5475d7", "participation_id": "01a2b06e-e321-70e7-9d9c-863e78be2c9e"}]}'),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e750-701c-9b5f-c60fe303b6c1', 7, '2026-12-26 03:39:48.18552+00', 'VOTE_CAST', '{"tally": {"for": 6, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 6, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-e750-701c-9b5f-c60fe303b6c1", "delegationId": "01a2b06e-e331-7045-8994-bb71ce5475d7"}', NULL, false, NULL, 353047574, 866387783, NULL, NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e340-706d-b8ae-52ae445e6018', 22, '2026-12-26 03:39:48.203707+00', 'VOTE_CAST', '{"tally": {"for": 7, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 7, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-e750-701c-9b5f-c60fe303b6c1", "delegationId": "01a2b06e-e331-7046-a8ad-27931845d6c2"}', NULL, false, NULL, 1850539070, 353047574, '01a2b06e-e321-70e8-94b9-2b96cff7bc0b', '{"vote_record": [{"at": "2026-12-26T03:39:48.202099Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2b06e-e750-701c-9b5f-c60fe303b6c1", "delegate_id": "01a2b06e-e339-7082-b43b-0667408dc815", "delegation_id": "01a2b06e-e331-7046-a8ad-27931845d6c2", "participation_id": "01a2b06e-e321-70e9-8ec0-f1d8d43fdaff"}]}'),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e750-701c-9b5f-c60fe303b6c1', 8, '2026-12-26 03:39:48.203918+00', 'VOTE_CAST', '{"tally": {"for": 7, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 7, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-e750-701c-9b5f-c60fe303b6c1", "delegationId": "01a2b06e-e331-7046-a8ad-27931845d6c2"}', NULL, false, NULL, 1850539070, 353047574, NULL, NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e340-706d-b8ae-52ae445e6018', 23, '2026-12-26 03:39:48.225528+00', 'VOTE_CAST', '{"tally": {"for": 8, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 8, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-e750-701c-9b5f-c60fe303b6c1", "delegationId": "01a2b06e-e331-7047-af02-2d244f274697"}', NULL, false, NULL, 1848231481, 1850539070, '01a2b06e-e321-70ea-80a0-39ec802e4418', '{"vote_record": [{"at": "2026-12-26T03:39:48.222637Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2b06e-e750-701c-9b5f-c60fe303b6c1", "delegate_id": "01a2b06e-e339-7083-9a9a-16e53adbf452", "delegation_id": "01a2b06e-e331-7047-af02-2d244f274697", "participation_id": "01a2b06e-e321-70eb-910e-8d826399b37e"}]}'),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e750-701c-9b5f-c60fe303b6c1', 9, '2026-12-26 03:39:48.225553+00', 'VOTE_CAST', '{"tally": {"for": 8, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 8, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-e750-701c-9b5f-c60fe303b6c1", "delegationId": "01a2b06e-e331-7047-af02-2d244f274697"}', NULL, false, NULL, 1848231481, 1850539070, NULL, NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e340-706d-b8ae-52ae445e6018', 24, '2026-12-26 03:39:48.24995+00', 'VOTE_CAST', '{"tally": {"for": 8, "abstain": 0, "against": 1}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 9, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-e750-701c-9b5f-c60fe303b6c1", "delegationId": "01a2b06e-e331-7048-b0e9-aad82077c226"}', NULL, false, NULL, 1634804603, 1848231481, '01a2b06e-e321-70ec-8c3d-8d5248d4ce44', '{"vote_record": [{"at": "2026-12-26T03:39:48.246053Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2b06e-e750-701c-9b5f-c60fe303b6c1", "delegate_id": "01a2b06e-e339-7084-8845-8a95ab17d825", "delegation_id": "01a2b06e-e331-7048-b0e9-aad82077c226", "participation_id": "01a2b06e-e321-70ed-bfba-a84b3c4badac"}]}'),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e750-701c-9b5f-c60fe303b6c1', 10, '2026-12-26 03:39:48.249983+00', 'VOTE_CAST', '{"tally": {"for": 8, "abstain": 0, "against": 1}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 9, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-e750-701c-9b5f-c60fe303b6c1", "delegationId": "01a2b06e-e331-7048-b0e9-aad82077c226"}', NULL, false, NULL, 1634804603, 1848231481, NULL, NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e340-706d-b8ae-52ae445e6018', 25, '2026-12-26 03:39:48.270135+00', 'VOTE_CAST', '{"tally": {"for": 8, "abstain": 0, "against": 2}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-e750-701c-9b5f-c60fe303b6c1", "delegationId": "01a2b06e-e331-7049-84b7-90dfe449cc07"}', NULL, false, NULL, 1804499813, 1634804603, '01a2b06e-e321-70ee-955f-ffda7bcf0d17', '{"vote_record": [{"at": "2026-12-26T03:39:48.268359Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2b06e-e750-701c-9b5f-c60fe303b6c1", "delegate_id": "01a2b06e-e339-7085-bf59-63e0760afb8a", "delegation_id": "01a2b06e-e331-7049-84b7-90dfe449cc07", "participation_id": "01a2b06e-e321-70ef-a39b-a094566613a2"}]}'),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e750-701c-9b5f-c60fe303b6c1', 11, '2026-12-26 03:39:48.270161+00', 'VOTE_CAST', '{"tally": {"for": 8, "abstain": 0, "against": 2}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-e750-701c-9b5f-c60fe303b6c1", "delegationId": "01a2b06e-e331-7049-84b7-90dfe449cc07"}', NULL, false, NULL, 1804499813, 1634804603, NULL, NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e340-706d-b8ae-52ae445e6018', 26, '2026-12-26 03:39:48.332558+00', 'BALLOT_CLOSED', '{"tally": {"for": 8, "abstain": 0, "against": 2}, "outcome": "ADOPTED", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-e750-701c-9b5f-c60fe303b6c1"}', NULL, false, NULL, 712037562, 1804499813, '01a2b06e-e321-70f2-93e4-6245f1561f44', '{"decision": [{"margin": 5, "papers": null, "quorum": 6, "members": 10, "outcome": "ADOPTED", "citation": "Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.", "eligible": 10, "majority": "SIMPLE", "ballot_id": "01a2b06e-e750-701c-9b5f-c60fe303b6c1", "roll_hash": "ae1c9ef25b9bac63fadba14727315ef36352472c4c7225cf8961e4c7e790865b", "threshold": 3, "votes_for": 8, "decided_at": "2026-12-26T03:39:48.326339Z", "objections": 0, "proof_hash": "3f961e3c079c2b142a49e1d772bd3ce45948a2286712451000767a950e1f0b3b", "abstentions": 0, "explanation": "Adopted: 8 for, 2 against, 0 abstentions, 0 of 10 entitled did not vote. Simple majority: 8 > 2. 10 of 10 delegations were present; the quorum is 6.", "quorum_base": 10, "votes_against": 2, "present_at_open": 10, "present_at_close": 10}]}'),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e750-701c-9b5f-c60fe303b6c1', 12, '2026-12-26 03:39:48.332589+00', 'BALLOT_CLOSED', '{"tally": {"for": 8, "abstain": 0, "against": 2}, "outcome": "ADOPTED", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-e750-701c-9b5f-c60fe303b6c1"}', NULL, false, NULL, 712037562, 1804499813, NULL, NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e340-706d-b8ae-52ae445e6018', 27, '2026-12-26 03:39:48.39474+00', 'DECISION_DECLARED', '{"ballotId": "01a2b06e-e750-701c-9b5f-c60fe303b6c1"}', NULL, false, NULL, 2101325943, 712037562, '01a2b06e-e321-70f2-93e4-6245f1561f44', NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e750-701c-9b5f-c60fe303b6c1', 13, '2026-12-26 03:39:48.39477+00', 'DECISION_DECLARED', '{"ballotId": "01a2b06e-e750-701c-9b5f-c60fe303b6c1"}', NULL, false, NULL, 2101325943, 712037562, NULL, NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e340-706d-b8ae-52ae445e6018', 32, '2026-12-26 03:39:48.574521+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 1}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 4, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-e947-709a-828e-16160e38d2d9", "delegationId": "01a2b06e-e331-7043-8c46-fae70b98f9fe"}', NULL, false, NULL, 614559145, 1674650092, '01a2b06e-e320-70a1-beda-01b52f15b6e8', '{"vote_record": [{"at": "2026-12-26T03:39:48.569437Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2b06e-e947-709a-828e-16160e38d2d9", "delegate_id": "01a2b06e-e339-707f-883f-f723b916ed46", "delegation_id": "01a2b06e-e331-7043-8c46-fae70b98f9fe", "participation_id": "01a2b06e-e320-70a2-93f2-a072c3252bab"}]}'),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e340-706d-b8ae-52ae445e6018', 28, '2026-12-26 03:39:48.447937+00', 'BALLOT_OPENED', '{"turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-e947-709a-828e-16160e38d2d9"}', NULL, false, NULL, 1072163880, 2101325943, '01a2b06e-e321-70f2-93e4-6245f1561f44', '{"ballot": [{"id": "01a2b06e-e947-709a-828e-16160e38d2d9", "mode": "RECORDED", "members": 10, "majority": "SIMPLE", "question": "Shall RIVERS/1/PL/R.2, “Fees at locks”, be adopted?", "opened_at": "2026-12-26T03:39:48.435418Z", "quorum_base": 10, "rule_set_id": "01a2b06e-e317-70d9-8374-a9969111d653", "amendment_id": null, "opened_by_id": "01a2b06e-e321-70f3-bb53-7f968578cea4", "subject_hash": "45f43cfcc15a61152d84529764c918b3146de9c6a736e6bb62784c3d7643284d", "version_hash": "f1b22c5eac03a412033de2c4d11b789504d87b0287029fa69e388fba52cd1e31", "supersedes_id": null, "round_table_id": "01a2b06e-e340-706d-b8ae-52ae445e6018", "version_number": 1, "present_at_open": 10, "recommendation_id": "01a2b06e-e369-701d-8f69-745bf9d16d78"}]}'),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e947-709a-828e-16160e38d2d9', 1, '2026-12-26 03:39:48.448208+00', 'BALLOT_OPENED', '{"turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-e947-709a-828e-16160e38d2d9"}', NULL, false, NULL, 1072163880, 0, NULL, NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e340-706d-b8ae-52ae445e6018', 29, '2026-12-26 03:39:48.48027+00', 'VOTE_CAST', '{"tally": {"for": 1, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 1, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-e947-709a-828e-16160e38d2d9", "delegationId": "01a2b06e-e331-7040-8487-011d82a9a6b0"}', NULL, false, NULL, 1295047550, 1072163880, '01a2b06e-e320-709b-abde-711ded8e4ea8', '{"vote_record": [{"at": "2026-12-26T03:39:48.478847Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2b06e-e947-709a-828e-16160e38d2d9", "delegate_id": "01a2b06e-e339-707c-8860-ffa9acaaa28d", "delegation_id": "01a2b06e-e331-7040-8487-011d82a9a6b0", "participation_id": "01a2b06e-e320-709c-94a7-1048814045f3"}]}'),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e947-709a-828e-16160e38d2d9', 2, '2026-12-26 03:39:48.480294+00', 'VOTE_CAST', '{"tally": {"for": 1, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 1, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-e947-709a-828e-16160e38d2d9", "delegationId": "01a2b06e-e331-7040-8487-011d82a9a6b0"}', NULL, false, NULL, 1295047550, 1072163880, NULL, NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e340-706d-b8ae-52ae445e6018', 30, '2026-12-26 03:39:48.499226+00', 'VOTE_CAST', '{"tally": {"for": 2, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 2, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-e947-709a-828e-16160e38d2d9", "delegationId": "01a2b06e-e331-7041-9ccd-5c636331cdad"}', NULL, false, NULL, 477226132, 1295047550, '01a2b06e-e320-709d-a740-71ce53fc6c28', '{"vote_record": [{"at": "2026-12-26T03:39:48.497722Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2b06e-e947-709a-828e-16160e38d2d9", "delegate_id": "01a2b06e-e339-707d-bc80-52442c7fe0b0", "delegation_id": "01a2b06e-e331-7041-9ccd-5c636331cdad", "participation_id": "01a2b06e-e320-709e-8704-897f19dd59a2"}]}'),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e947-709a-828e-16160e38d2d9', 3, '2026-12-26 03:39:48.499251+00', 'VOTE_CAST', '{"tally": {"for": 2, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 2, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-e947-709a-828e-16160e38d2d9", "delegationId": "01a2b06e-e331-7041-9ccd-5c636331cdad"}', NULL, false, NULL, 477226132, 1295047550, NULL, NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e340-706d-b8ae-52ae445e6018', 31, '2026-12-26 03:39:48.520231+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 3, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-e947-709a-828e-16160e38d2d9", "delegationId": "01a2b06e-e331-7042-921c-46527f57384f"}', NULL, false, NULL, 1674650092, 477226132, '01a2b06e-e320-709f-aa82-7aafc7c8ee8e', '{"vote_record": [{"at": "2026-12-26T03:39:48.518599Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2b06e-e947-709a-828e-16160e38d2d9", "delegate_id": "01a2b06e-e339-707e-aa4d-510937228fb1", "delegation_id": "01a2b06e-e331-7042-921c-46527f57384f", "participation_id": "01a2b06e-e320-70a0-a25e-c13b305c7891"}]}'),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e947-709a-828e-16160e38d2d9', 4, '2026-12-26 03:39:48.520257+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 3, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-e947-709a-828e-16160e38d2d9", "delegationId": "01a2b06e-e331-7042-921c-46527f57384f"}', NULL, false, NULL, 1674650092, 477226132, NULL, NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e947-709a-828e-16160e38d2d9', 5, '2026-12-26 03:39:48.574578+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 1}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 4, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-e947-709a-828e-16160e38d2d9", "delegationId": "01a2b06e-e331-7043-8c46-fae70b98f9fe"}', NULL, false, NULL, 614559145, 1674650092, NULL, NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e340-706d-b8ae-52ae445e6018', 33, '2026-12-26 03:39:48.608212+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 2}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 5, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-e947-709a-828e-16160e38d2d9", "delegationId": "01a2b06e-e331-7044-b77d-2ed326f6aa4f"}', NULL, false, NULL, 396226146, 614559145, '01a2b06e-e320-70a3-a48c-6629914d01a6', '{"vote_record": [{"at": "2026-12-26T03:39:48.604420Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2b06e-e947-709a-828e-16160e38d2d9", "delegate_id": "01a2b06e-e339-7080-b990-4082e29361eb", "delegation_id": "01a2b06e-e331-7044-b77d-2ed326f6aa4f", "participation_id": "01a2b06e-e320-70a4-a975-10edc11c65f0"}]}'),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e947-709a-828e-16160e38d2d9', 6, '2026-12-26 03:39:48.608239+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 2}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 5, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-e947-709a-828e-16160e38d2d9", "delegationId": "01a2b06e-e331-7044-b77d-2ed326f6aa4f"}', NULL, false, NULL, 396226146, 614559145, NULL, NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e340-706d-b8ae-52ae445e6018', 34, '2026-12-26 03:39:48.636112+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 3}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 6, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-e947-709a-828e-16160e38d2d9", "delegationId": "01a2b06e-e331-7045-8994-bb71ce5475d7"}', NULL, false, NULL, 1798649329, 396226146, '01a2b06e-e321-70e6-86c0-6d2e340a190e', '{"vote_record": [{"at": "2026-12-26T03:39:48.633977Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2b06e-e947-709a-828e-16160e38d2d9", "delegate_id": "01a2b06e-e339-7081-a98e-ff425f024f99", "delegation_id": "01a2b06e-e331-7045-8994-bb71ce5475d7", "participation_id": "01a2b06e-e321-70e7-9d9c-863e78be2c9e"}]}'),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e947-709a-828e-16160e38d2d9', 7, '2026-12-26 03:39:48.636134+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 3}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 6, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-e947-709a-828e-16160e38d2d9", "delegationId": "01a2b06e-e331-7045-8994-bb71ce5475d7"}', NULL, false, NULL, 1798649329, 396226146, NULL, NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e340-706d-b8ae-52ae445e6018', 35, '2026-12-26 03:39:48.656691+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 4}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 7, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-e947-709a-828e-16160e38d2d9", "delegationId": "01a2b06e-e331-7046-a8ad-27931845d6c2"}', NULL, false, NULL, 682903399, 1798649329, '01a2b06e-e321-70e8-94b9-2b96cff7bc0b', '{"vote_record": [{"at": "2026-12-26T03:39:48.654977Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2b06e-e947-709a-828e-16160e38d2d9", "delegate_id": "01a2b06e-e339-7082-b43b-0667408dc815", "delegation_id": "01a2b06e-e331-7046-a8ad-27931845d6c2", "participation_id": "01a2b06e-e321-70e9-8ec0-f1d8d43fdaff"}]}'),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e947-709a-828e-16160e38d2d9', 8, '2026-12-26 03:39:48.656718+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 4}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 7, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-e947-709a-828e-16160e38d2d9", "delegationId": "01a2b06e-e331-7046-a8ad-27931845d6c2"}', NULL, false, NULL, 682903399, 1798649329, NULL, NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e340-706d-b8ae-52ae445e6018', 36, '2026-12-26 03:39:48.677996+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 5}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 8, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-e947-709a-828e-16160e38d2d9", "delegationId": "01a2b06e-e331-7047-af02-2d244f274697"}', NULL, false, NULL, 1985956015, 682903399, '01a2b06e-e321-70ea-80a0-39ec802e4418', '{"vote_record": [{"at": "2026-12-26T03:39:48.676374Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2b06e-e947-709a-828e-16160e38d2d9", "delegate_id": "01a2b06e-e339-7083-9a9a-16e53adbf452", "delegation_id": "01a2b06e-e331-7047-af02-2d244f274697", "participation_id": "01a2b06e-e321-70eb-910e-8d826399b37e"}]}'),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e947-709a-828e-16160e38d2d9', 9, '2026-12-26 03:39:48.678021+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 5}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 8, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-e947-709a-828e-16160e38d2d9", "delegationId": "01a2b06e-e331-7047-af02-2d244f274697"}', NULL, false, NULL, 1985956015, 682903399, NULL, NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e340-706d-b8ae-52ae445e6018', 37, '2026-12-26 03:39:48.708759+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 6}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 9, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-e947-709a-828e-16160e38d2d9", "delegationId": "01a2b06e-e331-7048-b0e9-aad82077c226"}', NULL, false, NULL, 1269194284, 1985956015, '01a2b06e-e321-70ec-8c3d-8d5248d4ce44', '{"vote_record": [{"at": "2026-12-26T03:39:48.707015Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2b06e-e947-709a-828e-16160e38d2d9", "delegate_id": "01a2b06e-e339-7084-8845-8a95ab17d825", "delegation_id": "01a2b06e-e331-7048-b0e9-aad82077c226", "participation_id": "01a2b06e-e321-70ed-bfba-a84b3c4badac"}]}'),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e947-709a-828e-16160e38d2d9', 10, '2026-12-26 03:39:48.708785+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 6}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 9, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-e947-709a-828e-16160e38d2d9", "delegationId": "01a2b06e-e331-7048-b0e9-aad82077c226"}', NULL, false, NULL, 1269194284, 1985956015, NULL, NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e340-706d-b8ae-52ae445e6018', 38, '2026-12-26 03:39:48.734245+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 7}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-e947-709a-828e-16160e38d2d9", "delegationId": "01a2b06e-e331-7049-84b7-90dfe449cc07"}', NULL, false, NULL, 1047778963, 1269194284, '01a2b06e-e321-70ee-955f-ffda7bcf0d17', '{"vote_record": [{"at": "2026-12-26T03:39:48.732486Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2b06e-e947-709a-828e-16160e38d2d9", "delegate_id": "01a2b06e-e339-7085-bf59-63e0760afb8a", "delegation_id": "01a2b06e-e331-7049-84b7-90dfe449cc07", "participation_id": "01a2b06e-e321-70ef-a39b-a094566613a2"}]}'),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e947-709a-828e-16160e38d2d9', 11, '2026-12-26 03:39:48.734269+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 7}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-e947-709a-828e-16160e38d2d9", "delegationId": "01a2b06e-e331-7049-84b7-90dfe449cc07"}', NULL, false, NULL, 1047778963, 1269194284, NULL, NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e340-706d-b8ae-52ae445e6018', 39, '2026-12-26 03:39:48.776519+00', 'BALLOT_CLOSED', '{"tally": {"for": 3, "abstain": 0, "against": 7}, "outcome": "NOT_ADOPTED", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-e947-709a-828e-16160e38d2d9"}', NULL, false, NULL, 1817553629, 1047778963, '01a2b06e-e321-70f2-93e4-6245f1561f44', '{"decision": [{"margin": -5, "papers": null, "quorum": 6, "members": 10, "outcome": "NOT_ADOPTED", "citation": "Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.", "eligible": 10, "majority": "SIMPLE", "ballot_id": "01a2b06e-e947-709a-828e-16160e38d2d9", "roll_hash": "c75ab25a9be3d0e89c2b1510f6a363cf4dc79baa21cf0e75270dc57a5fd5492e", "threshold": 8, "votes_for": 3, "decided_at": "2026-12-26T03:39:48.771603Z", "objections": 0, "proof_hash": "cc77b973dc88cd6ac44b4f1317961b3ce45cee64675eb94e3486c8d1ea395673", "abstentions": 0, "explanation": "Not adopted: 3 for, 7 against, 0 abstentions, 0 of 10 entitled did not vote. Simple majority: 3 < 7. 10 of 10 delegations were present; the quorum is 6.", "quorum_base": 10, "votes_against": 7, "present_at_open": 10, "present_at_close": 10}]}'),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e947-709a-828e-16160e38d2d9', 12, '2026-12-26 03:39:48.776704+00', 'BALLOT_CLOSED', '{"tally": {"for": 3, "abstain": 0, "against": 7}, "outcome": "NOT_ADOPTED", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-e947-709a-828e-16160e38d2d9"}', NULL, false, NULL, 1817553629, 1047778963, NULL, NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e340-706d-b8ae-52ae445e6018', 40, '2026-12-26 03:39:48.798084+00', 'DECISION_DECLARED', '{"ballotId": "01a2b06e-e947-709a-828e-16160e38d2d9"}', NULL, false, NULL, 835204875, 1817553629, '01a2b06e-e321-70f2-93e4-6245f1561f44', NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e947-709a-828e-16160e38d2d9', 13, '2026-12-26 03:39:48.798109+00', 'DECISION_DECLARED', '{"ballotId": "01a2b06e-e947-709a-828e-16160e38d2d9"}', NULL, false, NULL, 835204875, 1817553629, NULL, NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e340-706d-b8ae-52ae445e6018', 41, '2026-12-26 03:39:48.85026+00', 'BALLOT_OPENED', '{"turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-eacc-7046-ab0a-594680211324"}', NULL, false, NULL, 269214780, 835204875, '01a2b06e-e321-70f2-93e4-6245f1561f44', '{"ballot": [{"id": "01a2b06e-eacc-7046-ab0a-594680211324", "mode": "SECRET", "members": 10, "majority": "SIMPLE", "question": "Shall RIVERS/1/PL/R.3, “Seat of the secretariat”, be adopted?", "opened_at": "2026-12-26T03:39:48.830831Z", "quorum_base": 10, "rule_set_id": "01a2b06e-e317-70d9-8374-a9969111d653", "amendment_id": null, "opened_by_id": "01a2b06e-e321-70f3-bb53-7f968578cea4", "subject_hash": "b11708052fa973049002070023783f58631a82e57d26dfacb8992d1ecca38bb7", "version_hash": "2e319350af311e956f75d97e410d11c4a52f996d9e1e725ee6c856b370c3e602", "supersedes_id": null, "round_table_id": "01a2b06e-e340-706d-b8ae-52ae445e6018", "version_number": 1, "present_at_open": 10, "recommendation_id": "01a2b06e-e369-7020-989b-de4b5dca8789"}]}'),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-eacc-7046-ab0a-594680211324', 1, '2026-12-26 03:39:48.850289+00', 'BALLOT_OPENED', '{"turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-eacc-7046-ab0a-594680211324"}', NULL, false, NULL, 269214780, 0, NULL, NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e340-706d-b8ae-52ae445e6018', 42, '2026-12-26 03:39:49.024548+00', 'TURNOUT_CHANGED', '{"turnout": {"voted": 5, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-eacc-7046-ab0a-594680211324"}', NULL, false, NULL, 2059835476, 269214780, NULL, NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-eacc-7046-ab0a-594680211324', 2, '2026-12-26 03:39:49.024575+00', 'TURNOUT_CHANGED', '{"turnout": {"voted": 5, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-eacc-7046-ab0a-594680211324"}', NULL, false, NULL, 2059835476, 269214780, NULL, NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e340-706d-b8ae-52ae445e6018', 43, '2026-12-26 03:39:49.163114+00', 'TURNOUT_CHANGED', '{"turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-eacc-7046-ab0a-594680211324"}', NULL, false, NULL, 103963658, 2059835476, NULL, NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-eacc-7046-ab0a-594680211324', 3, '2026-12-26 03:39:49.163136+00', 'TURNOUT_CHANGED', '{"turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-eacc-7046-ab0a-594680211324"}', NULL, false, NULL, 103963658, 2059835476, NULL, NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e340-706d-b8ae-52ae445e6018', 44, '2026-12-26 03:39:49.239259+00', 'BALLOT_CLOSED', '{"tally": {"for": 7, "abstain": 0, "against": 3}, "outcome": "ADOPTED", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-eacc-7046-ab0a-594680211324", "papersHash": "61dffb53d1268d8f198de2bc3d920180f2403259397858a7b27ae77d512ba557"}', NULL, false, NULL, 38262508, 103963658, '01a2b06e-e321-70f2-93e4-6245f1561f44', '{"decision": [{"margin": 3, "papers": 10, "quorum": 6, "members": 10, "outcome": "ADOPTED", "citation": "Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.", "eligible": 10, "majority": "SIMPLE", "ballot_id": "01a2b06e-eacc-7046-ab0a-594680211324", "roll_hash": "682fe2ec77581563d62ef04ed75414a62bb543a04a47ae300f6e8c44aa9c4851", "threshold": 4, "votes_for": 7, "decided_at": "2026-12-26T03:39:49.234339Z", "objections": 0, "proof_hash": "74943d2bc1b37300cbd493d131ca8d3e562d59345c4452851314e7eb4463260b", "abstentions": 0, "explanation": "Adopted: 7 for, 3 against, 0 abstentions, 0 of 10 entitled did not vote. Simple majority: 7 > 3. 10 of 10 delegations were present; the quorum is 6.", "quorum_base": 10, "votes_against": 3, "present_at_open": 10, "present_at_close": 10}]}'),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-eacc-7046-ab0a-594680211324', 4, '2026-12-26 03:39:49.239293+00', 'BALLOT_CLOSED', '{"tally": {"for": 7, "abstain": 0, "against": 3}, "outcome": "ADOPTED", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-eacc-7046-ab0a-594680211324", "papersHash": "61dffb53d1268d8f198de2bc3d920180f2403259397858a7b27ae77d512ba557"}', NULL, false, NULL, 38262508, 103963658, NULL, NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e340-706d-b8ae-52ae445e6018', 45, '2026-12-26 03:39:49.320641+00', 'DECISION_DECLARED', '{"ballotId": "01a2b06e-eacc-7046-ab0a-594680211324"}', NULL, false, NULL, 1500820587, 38262508, '01a2b06e-e321-70f2-93e4-6245f1561f44', NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-eacc-7046-ab0a-594680211324', 5, '2026-12-26 03:39:49.320715+00', 'DECISION_DECLARED', '{"ballotId": "01a2b06e-eacc-7046-ab0a-594680211324"}', NULL, false, NULL, 1500820587, 38262508, NULL, NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e340-706d-b8ae-52ae445e6018', 46, '2026-12-26 03:39:49.403473+00', 'AMENDMENT_PROPOSED', '{"amendmentId": "01a2b06e-ed0c-70bb-91df-129ffd95a16b", "recommendationId": "01a2b06e-e369-7023-a0d3-308bd02aa32d"}', NULL, false, NULL, 702558042, 1500820587, '01a2b06e-e320-709d-a740-71ce53fc6c28', '{"amendment": [{"id": "01a2b06e-ed0c-70bb-91df-129ffd95a16b", "kind": "REPLACE", "number": 1, "parent_id": null, "text_hash": "346013b11f071f566429b8317d6d35792df08d96ec0b32cddc3b7e3d42b24935", "proposed_at": "2026-12-26T03:39:49.376742Z", "paragraph_id": "c4e61ae0-85a5-4a97-9e6d-8f1c9d63f123", "proposed_by_id": "01a2b06e-e331-7041-9ccd-5c636331cdad", "round_table_id": "01a2b06e-e340-706d-b8ae-52ae445e6018", "submitted_by_id": "01a2b06e-e320-709e-8704-897f19dd59a2", "recommendation_id": "01a2b06e-e369-7023-a0d3-308bd02aa32d"}]}'),
	('01a2b06e-f5ce-702c-aed4-1e4e37d964e1', '01a2b06e-f5ce-702c-aed4-1e4e37d964e1', 1, '2026-12-26 03:39:51.741021+00', 'CONFERENCE_LOADED', '{"isDemo": false, "people": 12, "roundTables": 1}', NULL, false, NULL, 1698713222, 0, NULL, NULL),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e2fa-700a-879e-993312394b17', 13, '2026-12-26 03:39:53.048341+00', 'EVENTS_KEPT', '{"days": 36500}', NULL, false, NULL, 189378354, 854579174, NULL, NULL),
	('01a2b06e-f5ce-702c-aed4-1e4e37d964e1', '01a2b06e-f5ce-702c-aed4-1e4e37d964e1', 2, '2026-12-26 03:39:54.609091+00', 'EVENTS_KEPT', '{"days": 36500}', NULL, false, NULL, 1664895839, 1698713222, NULL, NULL);


--
-- Data for Name: live_incarnation; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.live_incarnation VALUES
	(true, '7723447811180898724:00000001:24953');


--
-- Data for Name: live_retention; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.live_retention VALUES
	('01a2b06e-e2fa-700a-879e-993312394b17', 36500),
	('01a2b06e-f5ce-702c-aed4-1e4e37d964e1', 36500);


--
-- Data for Name: live_taken; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.live_taken VALUES
	('01a2b06e-e340-706d-b8ae-52ae445e6018', 46, 0),
	('01a2b06e-e2fa-700a-879e-993312394b17', 13, 0),
	('01a2b06e-f5ce-702c-aed4-1e4e37d964e1', 2, 0);


--
-- Data for Name: live_topic; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.live_topic VALUES
	('01a2b06e-e750-701c-9b5f-c60fe303b6c1', '01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e340-706d-b8ae-52ae445e6018', 1, 13, 1, 2101325943, false),
	('01a2b06e-eacc-7046-ab0a-594680211324', '01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e340-706d-b8ae-52ae445e6018', 1, 5, 1, 1500820587, false),
	('01a2b06e-e340-706d-b8ae-52ae445e6018', '01a2b06e-e2fa-700a-879e-993312394b17', NULL, 1, 46, 1, 702558042, false),
	('01a2b06e-f5fa-702e-9c4c-321a53c43479', '01a2b06e-f5ce-702c-aed4-1e4e37d964e1', NULL, 1, 0, 1, 0, false),
	('01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e2fa-700a-879e-993312394b17', NULL, 1, 13, 1, 189378354, false),
	('01a2b06e-f5ce-702c-aed4-1e4e37d964e1', '01a2b06e-f5ce-702c-aed4-1e4e37d964e1', NULL, 1, 2, 1, 1664895839, false),
	('01a2b06e-e947-709a-828e-16160e38d2d9', '01a2b06e-e2fa-700a-879e-993312394b17', '01a2b06e-e340-706d-b8ae-52ae445e6018', 1, 13, 1, 835204875, false);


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
	(22, 1764000022000, 'OpenHallScreens1764000022000');


--
-- Data for Name: paragraph_origin; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: paragraph_text; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.paragraph_text VALUES
	('01a2b06e-e368-7015-ab13-ec9ac55ed0ea', '18a4198e-85de-4eec-a08d-40593a834969', 'EN', 'Recommends that gauges show metres above the same datum.'),
	('01a2b06e-e369-701e-9961-be43bbe43378', 'e253aebc-10cb-49a8-946b-8aceeed21743', 'EN', 'Asks members to double what ships pay for each passage.'),
	('01a2b06e-e369-7021-b8d9-56f6a33a850b', 'a2e7480c-2ce1-494e-b650-3c951396e1e4', 'EN', 'Decides to move its offices to Ljubljana next spring.'),
	('01a2b06e-e369-7024-bc9b-41cde7262e2b', 'c4e61ae0-85a5-4a97-9e6d-8f1c9d63f123', 'EN', 'Urges upstream authorities to report rising water within an hour.'),
	('01a2b06e-e369-7027-9075-770e9c6e4245', 'e0575bb8-038a-4df1-b2de-30586204da6b', 'EN', 'Invites owners of dams to let salmon and sturgeon pass.'),
	('01a2b06e-f60b-70a0-aaa7-29f3805a3ff2', '0fe45b67-16bc-4f93-a27a-44f79e2921dd', 'EN', 'Recommends that gauges show metres above the same datum.'),
	('01a2b06e-f60c-70ce-86e6-8c8f6c0c3ddc', 'cb17398f-3da6-442f-ba7a-5ecf862cbacc', 'EN', 'Asks members to double what ships pay for each passage.'),
	('01a2b06e-f60c-70d1-a149-4aaef9dd6b58', '1f320e18-4650-4713-a5a2-07d8e5bb0b05', 'EN', 'Decides to move its offices to Ljubljana next spring.'),
	('01a2b06e-f60c-70d4-8366-7a724ba6611e', '1bbd6eb2-f012-482d-a84f-bd9bf8d2c647', 'EN', 'Urges upstream authorities to report rising water within an hour.'),
	('01a2b06e-f60d-706f-8700-a28c05cc94c3', 'c832d10d-b406-4195-a7d9-47c41aa2ed18', 'EN', 'Invites owners of dams to let salmon and sturgeon pass.');


--
-- Data for Name: participation; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.participation VALUES
	('01a2b06e-e320-709c-94a7-1048814045f3', '01a2b06e-e320-709b-abde-711ded8e4ea8', '01a2b06e-e2fa-700a-879e-993312394b17', 'Head of AT', false, false),
	('01a2b06e-e320-709e-8704-897f19dd59a2', '01a2b06e-e320-709d-a740-71ce53fc6c28', '01a2b06e-e2fa-700a-879e-993312394b17', 'Head of BG', false, false),
	('01a2b06e-e320-70a0-a25e-c13b305c7891', '01a2b06e-e320-709f-aa82-7aafc7c8ee8e', '01a2b06e-e2fa-700a-879e-993312394b17', 'Head of CH', false, false),
	('01a2b06e-e320-70a2-93f2-a072c3252bab', '01a2b06e-e320-70a1-beda-01b52f15b6e8', '01a2b06e-e2fa-700a-879e-993312394b17', 'Head of CZ', false, false),
	('01a2b06e-e320-70a4-a975-10edc11c65f0', '01a2b06e-e320-70a3-a48c-6629914d01a6', '01a2b06e-e2fa-700a-879e-993312394b17', 'Head of DE', false, false),
	('01a2b06e-e321-70e7-9d9c-863e78be2c9e', '01a2b06e-e321-70e6-86c0-6d2e340a190e', '01a2b06e-e2fa-700a-879e-993312394b17', 'Head of HR', false, false),
	('01a2b06e-e321-70e9-8ec0-f1d8d43fdaff', '01a2b06e-e321-70e8-94b9-2b96cff7bc0b', '01a2b06e-e2fa-700a-879e-993312394b17', 'Head of HU', false, false),
	('01a2b06e-e321-70eb-910e-8d826399b37e', '01a2b06e-e321-70ea-80a0-39ec802e4418', '01a2b06e-e2fa-700a-879e-993312394b17', 'Head of RO', false, false),
	('01a2b06e-e321-70ed-bfba-a84b3c4badac', '01a2b06e-e321-70ec-8c3d-8d5248d4ce44', '01a2b06e-e2fa-700a-879e-993312394b17', 'Head of SI', false, false),
	('01a2b06e-e321-70ef-a39b-a094566613a2', '01a2b06e-e321-70ee-955f-ffda7bcf0d17', '01a2b06e-e2fa-700a-879e-993312394b17', 'Head of SK', false, false),
	('01a2b06e-e321-70f1-9c15-987d21579e82', '01a2b06e-e321-70f0-bc19-0480424ac461', '01a2b06e-e2fa-700a-879e-993312394b17', 'Secretariat', true, false),
	('01a2b06e-e321-70f3-bb53-7f968578cea4', '01a2b06e-e321-70f2-93e4-6245f1561f44', '01a2b06e-e2fa-700a-879e-993312394b17', 'Chair', false, false),
	('01a2b06e-f5e9-70be-8955-0dd33ddefcef', '01a2b06e-f5e8-7014-92c6-34e4e0429f89', '01a2b06e-f5ce-702c-aed4-1e4e37d964e1', 'Head of AT', false, false),
	('01a2b06e-f5e9-70c0-973b-efaf50358a29', '01a2b06e-f5e9-70bf-87bf-b0a11024894a', '01a2b06e-f5ce-702c-aed4-1e4e37d964e1', 'Head of BG', false, false),
	('01a2b06e-f5e9-70c2-b810-7c8b7b52c317', '01a2b06e-f5e9-70c1-b45e-d4c68b23beb2', '01a2b06e-f5ce-702c-aed4-1e4e37d964e1', 'Head of CH', false, false),
	('01a2b06e-f5e9-70c4-9147-aeea85d54c5c', '01a2b06e-f5e9-70c3-8951-7fbb815818cd', '01a2b06e-f5ce-702c-aed4-1e4e37d964e1', 'Head of CZ', false, false),
	('01a2b06e-f5e9-70c6-aab7-d9548f17b554', '01a2b06e-f5e9-70c5-86dd-6b07f000ef35', '01a2b06e-f5ce-702c-aed4-1e4e37d964e1', 'Head of DE', false, false),
	('01a2b06e-f5e9-70c8-8384-5ded2ae4bdb2', '01a2b06e-f5e9-70c7-ab74-adc64e4f2520', '01a2b06e-f5ce-702c-aed4-1e4e37d964e1', 'Head of HR', false, false),
	('01a2b06e-f5e9-70ca-9855-e89e2e0e36ae', '01a2b06e-f5e9-70c9-89e1-b972613d30aa', '01a2b06e-f5ce-702c-aed4-1e4e37d964e1', 'Head of HU', false, false),
	('01a2b06e-f5e9-70cc-8ca7-c42bc87a15c2', '01a2b06e-f5e9-70cb-972d-5d774ff4d6a8', '01a2b06e-f5ce-702c-aed4-1e4e37d964e1', 'Head of RO', false, false),
	('01a2b06e-f5e9-70ce-a0c4-b0ab7d108467', '01a2b06e-f5e9-70cd-92ef-a4a10bd2fec3', '01a2b06e-f5ce-702c-aed4-1e4e37d964e1', 'Head of SI', false, false),
	('01a2b06e-f5e9-70d0-9a00-6236ff598f14', '01a2b06e-f5e9-70cf-808d-62f55472a9a3', '01a2b06e-f5ce-702c-aed4-1e4e37d964e1', 'Head of SK', false, false),
	('01a2b06e-f5e9-70d1-9c2f-309a428e2270', '01a2b06e-e321-70f0-bc19-0480424ac461', '01a2b06e-f5ce-702c-aed4-1e4e37d964e1', 'Secretariat', true, false),
	('01a2b06e-f5e9-70d3-a3f9-86247061d35f', '01a2b06e-f5e9-70d2-8e74-25e478d7609e', '01a2b06e-f5ce-702c-aed4-1e4e37d964e1', 'Chair', false, false);


--
-- Data for Name: presence_record; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.presence_record VALUES
	('01a2b06e-e5be-70ed-8a5b-85786cb25267', '01a2b06e-e34c-7092-80df-b40e2fc0b5ec', '01a2b06e-e331-7040-8487-011d82a9a6b0', '01a2b06e-e339-707c-8860-ffa9acaaa28d', 1, '2026-12-26 03:39:47.503931+00', '01a2b06e-e320-709b-abde-711ded8e4ea8', 'SELF', NULL),
	('01a2b06e-e5de-70a7-8c0c-c8fb11af1c63', '01a2b06e-e34c-7093-a094-14915152b359', '01a2b06e-e331-7041-9ccd-5c636331cdad', '01a2b06e-e339-707d-bc80-52442c7fe0b0', 1, '2026-12-26 03:39:47.540505+00', '01a2b06e-e320-709d-a740-71ce53fc6c28', 'SELF', NULL),
	('01a2b06e-e602-7048-b6f9-b2cd3a719a48', '01a2b06e-e34c-7094-9df7-069a1622567f', '01a2b06e-e331-7042-921c-46527f57384f', '01a2b06e-e339-707e-aa4d-510937228fb1', 1, '2026-12-26 03:39:47.571072+00', '01a2b06e-e320-709f-aa82-7aafc7c8ee8e', 'SELF', NULL),
	('01a2b06e-e626-70f1-96f6-464807ee7626', '01a2b06e-e34c-7095-80d9-2ea49230746a', '01a2b06e-e331-7043-8c46-fae70b98f9fe', '01a2b06e-e339-707f-883f-f723b916ed46', 1, '2026-12-26 03:39:47.61023+00', '01a2b06e-e320-70a1-beda-01b52f15b6e8', 'SELF', NULL),
	('01a2b06e-e644-7001-a6a6-edb194e7f08b', '01a2b06e-e34c-7096-a566-cf2040ca2715', '01a2b06e-e331-7044-b77d-2ed326f6aa4f', '01a2b06e-e339-7080-b990-4082e29361eb', 1, '2026-12-26 03:39:47.644475+00', '01a2b06e-e320-70a3-a48c-6629914d01a6', 'SELF', NULL),
	('01a2b06e-e661-7014-8c4f-36a2c38fd56f', '01a2b06e-e34c-7097-8ae6-f8e3225490f6', '01a2b06e-e331-7045-8994-bb71ce5475d7', '01a2b06e-e339-7081-a98e-ff425f024f99', 1, '2026-12-26 03:39:47.668257+00', '01a2b06e-e321-70e6-86c0-6d2e340a190e', 'SELF', NULL),
	('01a2b06e-e68e-7010-bef9-587783869fa8', '01a2b06e-e34c-7098-adbb-11456e0364b9', '01a2b06e-e331-7046-a8ad-27931845d6c2', '01a2b06e-e339-7082-b43b-0667408dc815', 1, '2026-12-26 03:39:47.70104+00', '01a2b06e-e321-70e8-94b9-2b96cff7bc0b', 'SELF', NULL),
	('01a2b06e-e6b5-7098-a711-cfcaad53cdd0', '01a2b06e-e34c-7099-b2fb-4dbb4a03a5c4', '01a2b06e-e331-7047-af02-2d244f274697', '01a2b06e-e339-7083-9a9a-16e53adbf452', 1, '2026-12-26 03:39:47.752865+00', '01a2b06e-e321-70ea-80a0-39ec802e4418', 'SELF', NULL),
	('01a2b06e-e6d8-700d-ad10-3e3c753713a1', '01a2b06e-e34c-709a-a007-598e10fb9a9b', '01a2b06e-e331-7048-b0e9-aad82077c226', '01a2b06e-e339-7084-8845-8a95ab17d825', 1, '2026-12-26 03:39:47.789705+00', '01a2b06e-e321-70ec-8c3d-8d5248d4ce44', 'SELF', NULL),
	('01a2b06e-e6f3-70ac-9c3a-c0ef5bc9e3bc', '01a2b06e-e34c-709b-b96a-7776c997ef38', '01a2b06e-e331-7049-84b7-90dfe449cc07', '01a2b06e-e339-7085-bf59-63e0760afb8a', 1, '2026-12-26 03:39:47.816375+00', '01a2b06e-e321-70ee-955f-ffda7bcf0d17', 'SELF', NULL);


--
-- Data for Name: read_in; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: recommendation; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.recommendation VALUES
	('01a2b06e-e369-7023-a0d3-308bd02aa32d', '01a2b06e-e360-70d7-b878-8774c377043c', '01a2b06e-e340-706d-b8ae-52ae445e6018', 4, 'RIVERS/1/PL/R.4', 'Flood warnings', 'PROPOSED', '01a2b06e-e331-7040-8487-011d82a9a6b0', NULL, 1, '2026-12-26 03:39:46.805948+00'),
	('01a2b06e-e369-7026-93d0-ceae1fddd42e', '01a2b06e-e360-70d7-b878-8774c377043c', '01a2b06e-e340-706d-b8ae-52ae445e6018', 5, 'RIVERS/1/PL/R.5', 'Fish ladders', 'PROPOSED', '01a2b06e-e331-7040-8487-011d82a9a6b0', NULL, 1, '2026-12-26 03:39:46.805948+00'),
	('01a2b06e-e368-7014-a671-3aa26903b3cd', '01a2b06e-e360-70d7-b878-8774c377043c', '01a2b06e-e340-706d-b8ae-52ae445e6018', 1, 'RIVERS/1/PL/R.1', 'One scale for all gauges', 'ADOPTED', '01a2b06e-e331-7040-8487-011d82a9a6b0', NULL, 1, '2026-12-26 03:39:46.805948+00'),
	('01a2b06e-e369-701d-8f69-745bf9d16d78', '01a2b06e-e360-70d7-b878-8774c377043c', '01a2b06e-e340-706d-b8ae-52ae445e6018', 2, 'RIVERS/1/PL/R.2', 'Fees at locks', 'NOT_ADOPTED', '01a2b06e-e331-7040-8487-011d82a9a6b0', NULL, 1, '2026-12-26 03:39:46.805948+00'),
	('01a2b06e-e369-7020-989b-de4b5dca8789', '01a2b06e-e360-70d7-b878-8774c377043c', '01a2b06e-e340-706d-b8ae-52ae445e6018', 3, 'RIVERS/1/PL/R.3', 'Seat of the secretariat', 'ADOPTED', '01a2b06e-e331-7040-8487-011d82a9a6b0', NULL, 1, '2026-12-26 03:39:46.805948+00'),
	('01a2b06e-f60a-7063-ac89-64d5b90cefe7', '01a2b06e-f608-7072-9387-4a996141c7e9', '01a2b06e-f5fa-702e-9c4c-321a53c43479', 1, 'RIVERS/2/PL/R.1', 'One scale for all gauges', 'PROPOSED', '01a2b06e-f5f1-7033-bd3f-47490c654811', NULL, 1, '2026-12-26 03:39:51.630061+00'),
	('01a2b06e-f60c-70cd-ad5d-88a6cd6f698a', '01a2b06e-f608-7072-9387-4a996141c7e9', '01a2b06e-f5fa-702e-9c4c-321a53c43479', 2, 'RIVERS/2/PL/R.2', 'Fees at locks', 'PROPOSED', '01a2b06e-f5f1-7033-bd3f-47490c654811', NULL, 1, '2026-12-26 03:39:51.630061+00'),
	('01a2b06e-f60c-70d0-8f2c-0d548703e610', '01a2b06e-f608-7072-9387-4a996141c7e9', '01a2b06e-f5fa-702e-9c4c-321a53c43479', 3, 'RIVERS/2/PL/R.3', 'Seat of the secretariat', 'PROPOSED', '01a2b06e-f5f1-7033-bd3f-47490c654811', NULL, 1, '2026-12-26 03:39:51.630061+00'),
	('01a2b06e-f60c-70d3-b3c9-15457639cc45', '01a2b06e-f608-7072-9387-4a996141c7e9', '01a2b06e-f5fa-702e-9c4c-321a53c43479', 4, 'RIVERS/2/PL/R.4', 'Flood warnings', 'PROPOSED', '01a2b06e-f5f1-7033-bd3f-47490c654811', NULL, 1, '2026-12-26 03:39:51.630061+00'),
	('01a2b06e-f60d-706e-b06e-381a91339054', '01a2b06e-f608-7072-9387-4a996141c7e9', '01a2b06e-f5fa-702e-9c4c-321a53c43479', 5, 'RIVERS/2/PL/R.5', 'Fish ladders', 'PROPOSED', '01a2b06e-f5f1-7033-bd3f-47490c654811', NULL, 1, '2026-12-26 03:39:51.630061+00');


--
-- Data for Name: recommendation_origin; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: recommendation_paragraph; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.recommendation_paragraph VALUES
	('01a2b06e-e368-7015-ab13-ec9ac55ed0ea', '18a4198e-85de-4eec-a08d-40593a834969', 1, 'OPERATIVE', '{1}'),
	('01a2b06e-e369-701e-9961-be43bbe43378', 'e253aebc-10cb-49a8-946b-8aceeed21743', 1, 'OPERATIVE', '{1}'),
	('01a2b06e-e369-7021-b8d9-56f6a33a850b', 'a2e7480c-2ce1-494e-b650-3c951396e1e4', 1, 'OPERATIVE', '{1}'),
	('01a2b06e-e369-7024-bc9b-41cde7262e2b', 'c4e61ae0-85a5-4a97-9e6d-8f1c9d63f123', 1, 'OPERATIVE', '{1}'),
	('01a2b06e-e369-7027-9075-770e9c6e4245', 'e0575bb8-038a-4df1-b2de-30586204da6b', 1, 'OPERATIVE', '{1}'),
	('01a2b06e-f60b-70a0-aaa7-29f3805a3ff2', '0fe45b67-16bc-4f93-a27a-44f79e2921dd', 1, 'OPERATIVE', '{1}'),
	('01a2b06e-f60c-70ce-86e6-8c8f6c0c3ddc', 'cb17398f-3da6-442f-ba7a-5ecf862cbacc', 1, 'OPERATIVE', '{1}'),
	('01a2b06e-f60c-70d1-a149-4aaef9dd6b58', '1f320e18-4650-4713-a5a2-07d8e5bb0b05', 1, 'OPERATIVE', '{1}'),
	('01a2b06e-f60c-70d4-8366-7a724ba6611e', '1bbd6eb2-f012-482d-a84f-bd9bf8d2c647', 1, 'OPERATIVE', '{1}'),
	('01a2b06e-f60d-706f-8700-a28c05cc94c3', 'c832d10d-b406-4195-a7d9-47c41aa2ed18', 1, 'OPERATIVE', '{1}');


--
-- Data for Name: recommendation_text; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.recommendation_text VALUES
	('01a2b06e-e368-7015-ab13-ec9ac55ed0ea', 'EN', 'Recommends that gauges show metres above the same datum.', 'ORIGINAL', NULL),
	('01a2b06e-e369-701e-9961-be43bbe43378', 'EN', 'Asks members to double what ships pay for each passage.', 'ORIGINAL', NULL),
	('01a2b06e-e369-7021-b8d9-56f6a33a850b', 'EN', 'Decides to move its offices to Ljubljana next spring.', 'ORIGINAL', NULL),
	('01a2b06e-e369-7024-bc9b-41cde7262e2b', 'EN', 'Urges upstream authorities to report rising water within an hour.', 'ORIGINAL', NULL),
	('01a2b06e-e369-7027-9075-770e9c6e4245', 'EN', 'Invites owners of dams to let salmon and sturgeon pass.', 'ORIGINAL', NULL),
	('01a2b06e-f60b-70a0-aaa7-29f3805a3ff2', 'EN', 'Recommends that gauges show metres above the same datum.', 'ORIGINAL', NULL),
	('01a2b06e-f60c-70ce-86e6-8c8f6c0c3ddc', 'EN', 'Asks members to double what ships pay for each passage.', 'ORIGINAL', NULL),
	('01a2b06e-f60c-70d1-a149-4aaef9dd6b58', 'EN', 'Decides to move its offices to Ljubljana next spring.', 'ORIGINAL', NULL),
	('01a2b06e-f60c-70d4-8366-7a724ba6611e', 'EN', 'Urges upstream authorities to report rising water within an hour.', 'ORIGINAL', NULL),
	('01a2b06e-f60d-706f-8700-a28c05cc94c3', 'EN', 'Invites owners of dams to let salmon and sturgeon pass.', 'ORIGINAL', NULL);


--
-- Data for Name: recommendation_version; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.recommendation_version VALUES
	('01a2b06e-e368-7015-ab13-ec9ac55ed0ea', '01a2b06e-e368-7014-a671-3aa26903b3cd', 1, 'One scale for all gauges', 'EN', '57a2e243d3c187f2b42ddd28d23a92ce44af616ff5c78643bc333e66e1c4b772', '2026-12-26 03:39:46.805948+00', NULL),
	('01a2b06e-e369-701e-9961-be43bbe43378', '01a2b06e-e369-701d-8f69-745bf9d16d78', 1, 'Fees at locks', 'EN', 'f1b22c5eac03a412033de2c4d11b789504d87b0287029fa69e388fba52cd1e31', '2026-12-26 03:39:46.805948+00', NULL),
	('01a2b06e-e369-7021-b8d9-56f6a33a850b', '01a2b06e-e369-7020-989b-de4b5dca8789', 1, 'Seat of the secretariat', 'EN', '2e319350af311e956f75d97e410d11c4a52f996d9e1e725ee6c856b370c3e602', '2026-12-26 03:39:46.805948+00', NULL),
	('01a2b06e-e369-7024-bc9b-41cde7262e2b', '01a2b06e-e369-7023-a0d3-308bd02aa32d', 1, 'Flood warnings', 'EN', 'f0f8f10fc85813e418a12d025d5c80b09f8c35c697622157d5741137f830b26a', '2026-12-26 03:39:46.805948+00', NULL),
	('01a2b06e-e369-7027-9075-770e9c6e4245', '01a2b06e-e369-7026-93d0-ceae1fddd42e', 1, 'Fish ladders', 'EN', '3d65130f0275b1f3cf74264a3dd43efd6f715be35574708597745bc99042447a', '2026-12-26 03:39:46.805948+00', NULL),
	('01a2b06e-f60b-70a0-aaa7-29f3805a3ff2', '01a2b06e-f60a-7063-ac89-64d5b90cefe7', 1, 'One scale for all gauges', 'EN', '57a2e243d3c187f2b42ddd28d23a92ce44af616ff5c78643bc333e66e1c4b772', '2026-12-26 03:39:51.630061+00', NULL),
	('01a2b06e-f60c-70ce-86e6-8c8f6c0c3ddc', '01a2b06e-f60c-70cd-ad5d-88a6cd6f698a', 1, 'Fees at locks', 'EN', 'f1b22c5eac03a412033de2c4d11b789504d87b0287029fa69e388fba52cd1e31', '2026-12-26 03:39:51.630061+00', NULL),
	('01a2b06e-f60c-70d1-a149-4aaef9dd6b58', '01a2b06e-f60c-70d0-8f2c-0d548703e610', 1, 'Seat of the secretariat', 'EN', '2e319350af311e956f75d97e410d11c4a52f996d9e1e725ee6c856b370c3e602', '2026-12-26 03:39:51.630061+00', NULL),
	('01a2b06e-f60c-70d4-8366-7a724ba6611e', '01a2b06e-f60c-70d3-b3c9-15457639cc45', 1, 'Flood warnings', 'EN', 'f0f8f10fc85813e418a12d025d5c80b09f8c35c697622157d5741137f830b26a', '2026-12-26 03:39:51.630061+00', NULL),
	('01a2b06e-f60d-706f-8700-a28c05cc94c3', '01a2b06e-f60d-706e-b06e-381a91339054', 1, 'Fish ladders', 'EN', '3d65130f0275b1f3cf74264a3dd43efd6f715be35574708597745bc99042447a', '2026-12-26 03:39:51.630061+00', NULL);


--
-- Data for Name: refresh_token; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.refresh_token VALUES
	('01a2b06e-e219-700b-b816-9f26d825bf6f', 'aa77b106-41cc-4125-8e37-d6e2a5a38316', '\x4061d7077138e084e1d4479c7220671774af2833cfe84a5f7497548b06264009', '2026-12-26 03:39:46.582563+00', NULL),
	('01a2b06e-e3c3-7061-9708-3b8d45d99593', '6c7ed4bf-fe41-4d50-a60d-7c7673eec4c5', '\xca0f8875c61713ed45198aae2edfca6410102c536b08bf4a07f6179d9de37e57', '2026-12-26 03:39:47.005595+00', NULL),
	('01a2b06e-e432-7007-b5c6-84693aa78bde', '2476ce17-0176-402c-b2d1-38ea30bc7b08', '\xafea6de45411f264c95c741f425baed3e2a18dd70c3be8e09c812860ea18b285', '2026-12-26 03:39:47.121115+00', NULL),
	('01a2b06e-e458-7003-a94f-bc125b80cfc0', 'a0898e33-0a10-4c3c-a6da-7fd721ea0fde', '\x1a7279bef8a6eba11d6f5fb0a23ed813ffeb5a397aff49e8d273154f868e1386', '2026-12-26 03:39:47.148589+00', NULL),
	('01a2b06e-e4a9-704b-acbb-5b48542d5d25', '0888f830-7c45-454b-bd09-c71ed0da119c', '\xacc51bc809f1d492e61606ecb07655ffbe904ffaf68d9a10257697ee0467231c', '2026-12-26 03:39:47.209023+00', NULL),
	('01a2b06e-e4bc-709a-86d6-59702a70fb38', '65133a3c-b956-4231-b055-7695052709c4', '\xbe4e214a8e2e32caa7e3ab15f8a146967a32bcf9cf1af6218fb6335f9eeddfcd', '2026-12-26 03:39:47.224601+00', NULL),
	('01a2b06e-e4bf-7013-a685-1ead5a52276e', '7a27156a-d0d7-4e50-b2c2-87881fc6441e', '\x5af59248d8c67c719414bbb140465089fb59799c655128e05d91a8a0f2b58825', '2026-12-26 03:39:47.225319+00', NULL),
	('01a2b06e-e4df-70eb-8bde-09fb116ba0e5', '5d444253-72be-494f-a317-f61b7de5810a', '\x0d816e10acafe177b1ccf8e29404640357599cb455d0a2ca2acbdf659c4d94ab', '2026-12-26 03:39:47.244227+00', NULL),
	('01a2b06e-e4e1-70bf-b439-db92db7df287', '230e52de-237e-4c86-9f01-ef11921eb2b6', '\x19b7d18d872c067b9f8d31dee1d952325e2110ee52d3651bc459187c460caff2', '2026-12-26 03:39:47.246229+00', NULL),
	('01a2b06e-e4fd-70ff-9595-433b52840985', 'f9fe303d-d6a2-446a-824a-fabaef786980', '\x168dea9eba5f9551690ab23231ab40bc16c808d7106d2dbc002ff37814f798b8', '2026-12-26 03:39:47.298581+00', NULL),
	('01a2b06e-e502-70c8-9313-37d5e797065a', 'ae27aaa5-d924-42a6-b96d-0b3185dabd35', '\xea44fb896d1709476656c4536cce8ae07cf348a4b34ef88027dc1bce988bbd49', '2026-12-26 03:39:47.319656+00', NULL),
	('01a2b06e-e50f-707f-b11c-c64c00137fe5', 'a0bae684-0683-41fa-8c8a-6aa029e7f202', '\xc3eaeff1d3e327eea818257cc7c05321df2f7e910f0474886a0dd357f213944e', '2026-12-26 03:39:47.330556+00', NULL),
	('01a2b06e-e523-7040-8403-fcef5d3b3a21', 'bbaccdc9-003c-4b3b-ba7e-f14d3ceba57b', '\x9df27c18e723cb80d726c2e3b1d3a248bb7749fc4b0ff27f51bc31fecb7d0c08', '2026-12-26 03:39:47.346652+00', NULL),
	('01a2b06f-0dc3-7048-9345-034cf9f845c9', '71b4db35-819a-4fae-902f-950be6d9ffc9', '\x08177942704d06b3ffb613378c18a2908d054527e9023fb556b437b6560ccdad', '2026-12-26 03:39:57.758538+00', NULL);


--
-- Data for Name: region; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.region VALUES
	('01a2b06e-e307-70ce-8035-d6af997c2788', '01a2b06e-e2fb-70af-af6e-616bf179a76f', 'DANUBE', '{"en": "Danube"}');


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
	('01a2b06e-e340-706d-b8ae-52ae445e6018', '01a2b06e-e2fa-700a-879e-993312394b17', 'PLENARY', NULL, 'PL', 'Plenary', NULL, NULL, 1, 'OPEN', 5, NULL),
	('01a2b06e-f5fa-702e-9c4c-321a53c43479', '01a2b06e-f5ce-702c-aed4-1e4e37d964e1', 'PLENARY', NULL, 'PL', 'Plenary', NULL, NULL, 1, 'SCHEDULED', 5, NULL);


--
-- Data for Name: rule_set; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.rule_set VALUES
	('01a2b06e-e317-70d9-8374-a9969111d653', '01a2b06e-e2fb-70af-af6e-616bf179a76f', 'ROTUNDA-GENERIC', 1, 'Rotunda''s generic rules', 'Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.', '{"bodies": {"PANEL": {"mode": "RECORDED", "modes": ["RECORDED", "CONSENSUS", "ROLL_CALL", "SECRET"], "majority": "SIMPLE", "majorities": ["CONSENSUS", "SIMPLE", "TWO_THIRDS", "ABSOLUTE_OF_MEMBERS", "TWO_THIRDS_OF_MEMBERS", "UNANIMITY"], "languageGate": false, "tallyVisibility": "LIVE"}, "PLENARY": {"mode": "RECORDED", "modes": ["RECORDED", "CONSENSUS", "ROLL_CALL", "SECRET"], "majority": "SIMPLE", "majorities": ["CONSENSUS", "SIMPLE", "TWO_THIRDS", "ABSOLUTE_OF_MEMBERS", "TWO_THIRDS_OF_MEMBERS", "UNANIMITY"], "languageGate": true, "tallyVisibility": "LIVE"}, "REGIONAL": {"mode": "RECORDED", "modes": ["RECORDED", "CONSENSUS", "ROLL_CALL", "SECRET"], "majority": "SIMPLE", "majorities": ["CONSENSUS", "SIMPLE", "TWO_THIRDS", "ABSOLUTE_OF_MEMBERS", "TWO_THIRDS_OF_MEMBERS", "UNANIMITY"], "languageGate": false, "tallyVisibility": "LIVE"}, "DRAFTING_GROUP": {"mode": "RECORDED", "modes": ["RECORDED", "CONSENSUS", "ROLL_CALL", "SECRET"], "majority": "SIMPLE", "majorities": ["CONSENSUS", "SIMPLE", "TWO_THIRDS", "ABSOLUTE_OF_MEMBERS", "TWO_THIRDS_OF_MEMBERS", "UNANIMITY"], "languageGate": false, "tallyVisibility": "LIVE"}}, "quorum": {"strict": true, "numerator": 1, "denominator": 2}, "allowVoteChange": true}');


--
-- Data for Name: sealed_paper; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: seat; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.seat VALUES
	('01a2b06e-e34c-7092-80df-b40e2fc0b5ec', '01a2b06e-e340-706d-b8ae-52ae445e6018', 'PLENARY', '01a2b06e-e331-7040-8487-011d82a9a6b0', '01a2b06e-e2fa-700a-879e-993312394b17'),
	('01a2b06e-e34c-7093-a094-14915152b359', '01a2b06e-e340-706d-b8ae-52ae445e6018', 'PLENARY', '01a2b06e-e331-7041-9ccd-5c636331cdad', '01a2b06e-e2fa-700a-879e-993312394b17'),
	('01a2b06e-e34c-7094-9df7-069a1622567f', '01a2b06e-e340-706d-b8ae-52ae445e6018', 'PLENARY', '01a2b06e-e331-7042-921c-46527f57384f', '01a2b06e-e2fa-700a-879e-993312394b17'),
	('01a2b06e-e34c-7095-80d9-2ea49230746a', '01a2b06e-e340-706d-b8ae-52ae445e6018', 'PLENARY', '01a2b06e-e331-7043-8c46-fae70b98f9fe', '01a2b06e-e2fa-700a-879e-993312394b17'),
	('01a2b06e-e34c-7096-a566-cf2040ca2715', '01a2b06e-e340-706d-b8ae-52ae445e6018', 'PLENARY', '01a2b06e-e331-7044-b77d-2ed326f6aa4f', '01a2b06e-e2fa-700a-879e-993312394b17'),
	('01a2b06e-e34c-7097-8ae6-f8e3225490f6', '01a2b06e-e340-706d-b8ae-52ae445e6018', 'PLENARY', '01a2b06e-e331-7045-8994-bb71ce5475d7', '01a2b06e-e2fa-700a-879e-993312394b17'),
	('01a2b06e-e34c-7098-adbb-11456e0364b9', '01a2b06e-e340-706d-b8ae-52ae445e6018', 'PLENARY', '01a2b06e-e331-7046-a8ad-27931845d6c2', '01a2b06e-e2fa-700a-879e-993312394b17'),
	('01a2b06e-e34c-7099-b2fb-4dbb4a03a5c4', '01a2b06e-e340-706d-b8ae-52ae445e6018', 'PLENARY', '01a2b06e-e331-7047-af02-2d244f274697', '01a2b06e-e2fa-700a-879e-993312394b17'),
	('01a2b06e-e34c-709a-a007-598e10fb9a9b', '01a2b06e-e340-706d-b8ae-52ae445e6018', 'PLENARY', '01a2b06e-e331-7048-b0e9-aad82077c226', '01a2b06e-e2fa-700a-879e-993312394b17'),
	('01a2b06e-e34c-709b-b96a-7776c997ef38', '01a2b06e-e340-706d-b8ae-52ae445e6018', 'PLENARY', '01a2b06e-e331-7049-84b7-90dfe449cc07', '01a2b06e-e2fa-700a-879e-993312394b17'),
	('01a2b06e-f601-7045-9f56-9c51f435f0e2', '01a2b06e-f5fa-702e-9c4c-321a53c43479', 'PLENARY', '01a2b06e-f5f1-7033-bd3f-47490c654811', '01a2b06e-f5ce-702c-aed4-1e4e37d964e1'),
	('01a2b06e-f601-7046-a7ef-75c180210d1d', '01a2b06e-f5fa-702e-9c4c-321a53c43479', 'PLENARY', '01a2b06e-f5f1-7034-9a5b-2de0e9ef903f', '01a2b06e-f5ce-702c-aed4-1e4e37d964e1'),
	('01a2b06e-f601-7047-82d5-89313e9e8aa5', '01a2b06e-f5fa-702e-9c4c-321a53c43479', 'PLENARY', '01a2b06e-f5f1-7035-8912-e28ea8d72b6a', '01a2b06e-f5ce-702c-aed4-1e4e37d964e1'),
	('01a2b06e-f601-7048-ab04-fc356118fde2', '01a2b06e-f5fa-702e-9c4c-321a53c43479', 'PLENARY', '01a2b06e-f5f1-7036-a27f-13685e240603', '01a2b06e-f5ce-702c-aed4-1e4e37d964e1'),
	('01a2b06e-f601-7049-a055-1b62cb8f1a04', '01a2b06e-f5fa-702e-9c4c-321a53c43479', 'PLENARY', '01a2b06e-f5f1-7037-a8c3-4105da91dc0f', '01a2b06e-f5ce-702c-aed4-1e4e37d964e1'),
	('01a2b06e-f601-704a-a390-fe0954f67618', '01a2b06e-f5fa-702e-9c4c-321a53c43479', 'PLENARY', '01a2b06e-f5f1-7038-820f-c1e8aa845848', '01a2b06e-f5ce-702c-aed4-1e4e37d964e1'),
	('01a2b06e-f601-704b-9af2-aef462e846ab', '01a2b06e-f5fa-702e-9c4c-321a53c43479', 'PLENARY', '01a2b06e-f5f1-7039-9a28-4a3c96fab9ea', '01a2b06e-f5ce-702c-aed4-1e4e37d964e1'),
	('01a2b06e-f601-704c-ae62-a78024a17033', '01a2b06e-f5fa-702e-9c4c-321a53c43479', 'PLENARY', '01a2b06e-f5f1-703a-9fda-97115419cc6b', '01a2b06e-f5ce-702c-aed4-1e4e37d964e1'),
	('01a2b06e-f601-704d-9fdb-8ed113978520', '01a2b06e-f5fa-702e-9c4c-321a53c43479', 'PLENARY', '01a2b06e-f5f1-703b-b953-502410cf2662', '01a2b06e-f5ce-702c-aed4-1e4e37d964e1'),
	('01a2b06e-f601-704e-9d65-c09611b038b9', '01a2b06e-f5fa-702e-9c4c-321a53c43479', 'PLENARY', '01a2b06e-f5f1-703c-873a-0fd540348001', '01a2b06e-f5ce-702c-aed4-1e4e37d964e1');


--
-- Data for Name: series; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.series VALUES
	('01a2b06e-e2fb-70af-af6e-616bf179a76f', 'RIVERS', 'Annual Meeting of River Authorities');


--
-- Data for Name: sign_in_session; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.sign_in_session VALUES
	('aa77b106-41cc-4125-8e37-d6e2a5a38316', '01a2b06e-d665-70cf-b874-36a271f1e951', '01a2b06e-d669-7081-860f-ca5344622e7a', '2026-12-26 03:39:46.582563+00', '2026-12-26 15:39:46.582563+00', NULL, NULL),
	('6c7ed4bf-fe41-4d50-a60d-7c7673eec4c5', '01a2b06e-e321-70f0-bc19-0480424ac461', '01a2b06e-e39a-7046-806f-550a08af1f50', '2026-12-26 03:39:47.005595+00', '2026-12-26 15:39:47.005595+00', NULL, NULL),
	('2476ce17-0176-402c-b2d1-38ea30bc7b08', '01a2b06e-e321-70f2-93e4-6245f1561f44', '01a2b06e-e420-70ab-9cfd-0712cf34deb6', '2026-12-26 03:39:47.121115+00', '2026-12-26 15:39:47.121115+00', NULL, NULL),
	('a0898e33-0a10-4c3c-a6da-7fd721ea0fde', '01a2b06e-e320-709b-abde-711ded8e4ea8', '01a2b06e-e40d-70a1-bcc2-51000c81e5ff', '2026-12-26 03:39:47.148589+00', '2026-12-26 15:39:47.148589+00', NULL, NULL),
	('0888f830-7c45-454b-bd09-c71ed0da119c', '01a2b06e-e320-709d-a740-71ce53fc6c28', '01a2b06e-e414-7002-ab09-40a9a546c475', '2026-12-26 03:39:47.209023+00', '2026-12-26 15:39:47.209023+00', NULL, NULL),
	('65133a3c-b956-4231-b055-7695052709c4', '01a2b06e-e320-70a1-beda-01b52f15b6e8', '01a2b06e-e417-70c2-a230-c0ad99a7802e', '2026-12-26 03:39:47.224601+00', '2026-12-26 15:39:47.224601+00', NULL, NULL),
	('7a27156a-d0d7-4e50-b2c2-87881fc6441e', '01a2b06e-e320-709f-aa82-7aafc7c8ee8e', '01a2b06e-e415-70ef-883d-45d72ccfcc13', '2026-12-26 03:39:47.225319+00', '2026-12-26 15:39:47.225319+00', NULL, NULL),
	('230e52de-237e-4c86-9f01-ef11921eb2b6', '01a2b06e-e321-70e8-94b9-2b96cff7bc0b', '01a2b06e-e41c-7012-a5cf-3c3309d95816', '2026-12-26 03:39:47.246229+00', '2026-12-26 15:39:47.246229+00', NULL, NULL),
	('5d444253-72be-494f-a317-f61b7de5810a', '01a2b06e-e320-70a3-a48c-6629914d01a6', '01a2b06e-e419-70bb-a0aa-17bb41022b6a', '2026-12-26 03:39:47.244227+00', '2026-12-26 15:39:47.244227+00', NULL, NULL),
	('f9fe303d-d6a2-446a-824a-fabaef786980', '01a2b06e-e321-70e6-86c0-6d2e340a190e', '01a2b06e-e41a-7000-b7fb-0ee127473be7', '2026-12-26 03:39:47.298581+00', '2026-12-26 15:39:47.298581+00', NULL, NULL),
	('ae27aaa5-d924-42a6-b96d-0b3185dabd35', '01a2b06e-e321-70ea-80a0-39ec802e4418', '01a2b06e-e41d-70ac-a6f2-38ae11e91ed8', '2026-12-26 03:39:47.319656+00', '2026-12-26 15:39:47.319656+00', NULL, NULL),
	('a0bae684-0683-41fa-8c8a-6aa029e7f202', '01a2b06e-e321-70ec-8c3d-8d5248d4ce44', '01a2b06e-e41e-70b5-8c93-6dece794d2ee', '2026-12-26 03:39:47.330556+00', '2026-12-26 15:39:47.330556+00', NULL, NULL),
	('bbaccdc9-003c-4b3b-ba7e-f14d3ceba57b', '01a2b06e-e321-70ee-955f-ffda7bcf0d17', '01a2b06e-e41f-705f-997e-5ffa7db7274e', '2026-12-26 03:39:47.346652+00', '2026-12-26 15:39:47.346652+00', NULL, NULL),
	('71b4db35-819a-4fae-902f-950be6d9ffc9', '01a2b06e-e321-70f2-93e4-6245f1561f44', '01a2b06e-e420-70ab-9cfd-0712cf34deb6', '2026-12-26 03:39:57.758538+00', '2026-12-26 15:39:57.758538+00', NULL, NULL);


--
-- Data for Name: speakers_list; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: sponsorship; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.sponsorship VALUES
	('01a2b06e-e368-7016-b258-1fff1e9880f3', '01a2b06e-e368-7014-a671-3aa26903b3cd', '01a2b06e-e331-7040-8487-011d82a9a6b0', 1, '2026-12-26 03:39:46.805948+00', NULL, NULL),
	('01a2b06e-e369-701f-9781-3b046a614b32', '01a2b06e-e369-701d-8f69-745bf9d16d78', '01a2b06e-e331-7040-8487-011d82a9a6b0', 1, '2026-12-26 03:39:46.805948+00', NULL, NULL),
	('01a2b06e-e369-7022-b02b-89a135b3f46f', '01a2b06e-e369-7020-989b-de4b5dca8789', '01a2b06e-e331-7040-8487-011d82a9a6b0', 1, '2026-12-26 03:39:46.805948+00', NULL, NULL),
	('01a2b06e-e369-7025-ac08-f604d3231ce6', '01a2b06e-e369-7023-a0d3-308bd02aa32d', '01a2b06e-e331-7040-8487-011d82a9a6b0', 1, '2026-12-26 03:39:46.805948+00', NULL, NULL),
	('01a2b06e-e369-7028-9970-7fce3b57e7f6', '01a2b06e-e369-7026-93d0-ceae1fddd42e', '01a2b06e-e331-7040-8487-011d82a9a6b0', 1, '2026-12-26 03:39:46.805948+00', NULL, NULL),
	('01a2b06e-f60b-70a1-b872-3c6d5819982b', '01a2b06e-f60a-7063-ac89-64d5b90cefe7', '01a2b06e-f5f1-7033-bd3f-47490c654811', 1, '2026-12-26 03:39:51.630061+00', NULL, NULL),
	('01a2b06e-f60c-70cf-ae49-049dc53d70cc', '01a2b06e-f60c-70cd-ad5d-88a6cd6f698a', '01a2b06e-f5f1-7033-bd3f-47490c654811', 1, '2026-12-26 03:39:51.630061+00', NULL, NULL),
	('01a2b06e-f60c-70d2-971d-57c10f06052a', '01a2b06e-f60c-70d0-8f2c-0d548703e610', '01a2b06e-f5f1-7033-bd3f-47490c654811', 1, '2026-12-26 03:39:51.630061+00', NULL, NULL),
	('01a2b06e-f60c-70d5-920c-9bb06700bd55', '01a2b06e-f60c-70d3-b3c9-15457639cc45', '01a2b06e-f5f1-7033-bd3f-47490c654811', 1, '2026-12-26 03:39:51.630061+00', NULL, NULL),
	('01a2b06e-f60d-7070-b249-deb98c6ce8e4', '01a2b06e-f60d-706e-b06e-381a91339054', '01a2b06e-f5f1-7033-bd3f-47490c654811', 1, '2026-12-26 03:39:51.630061+00', NULL, NULL);


--
-- Data for Name: trail_entry; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.trail_entry VALUES
	('01a2b06e-e2fa-700a-879e-993312394b17', 0, NULL, NULL, 'TRAIL_BEGUN', '2026-12-26 03:39:47.385006+00', NULL, '{"at":"2026-12-26T03:39:47.385006Z","body":{"beginnings":[],"existed":{"recommendation_text":{"each":{"01a2b06e-e368-7015-ab13-ec9ac55ed0ea|EN":"c774d24e3be9e302e6447f28d73699ae20cbc24e68473f144b2da0d0814fd00f","01a2b06e-e369-701e-9961-be43bbe43378|EN":"8b09d59702feaee107cb4fcc2871e48593473f7ed5d43cec179a5a7a7a3a8572","01a2b06e-e369-7021-b8d9-56f6a33a850b|EN":"02f95262d08d74ca638be00e1ad7d21874feccd7d1fb36e64518d84dd6865626","01a2b06e-e369-7024-bc9b-41cde7262e2b|EN":"04285b873a7ca0aebad881f13ca4025aea0071ca766003faa6a48d1c67ab028d","01a2b06e-e369-7027-9075-770e9c6e4245|EN":"060af61b2648bc6154eb56dee09c2591045d6cdd47ef7d88b9f5ba6bcc007a32"},"rows":5},"recommendation_version":{"hash":"9fe3ab3ce8e58634cfce5a601c07bdde0f61741f719a7755b04aa56c87873ef1","rows":5}},"format":"rotunda-trail/1","key":{"crv":"Ed25519","kid":"YveadElzwKdU8HQl_mNYlp8aHZNVvKfVIKLrpJyHFLg","kty":"OKP","x":"LIFxpubOySOvQIRwjB0SUACmCEsOEgpnx4jYjTFJ_us"},"omitted":["TURNOUT_CHANGED"],"software":"0.1.0"},"by":null,"kind":"TRAIL_BEGUN","number":0,"omitted":0,"record":null,"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":null,"topicNumber":null}', '\x0000000000000000000000000000000000000000000000000000000000000000', '\x8177912b55ff05b2c90ee0efe418648b1a43e89961e5784d113f5278c394dcad'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 1, '01a2b06e-e2fa-700a-879e-993312394b17', 1, 'CONFERENCE_LOADED', '2026-12-26 03:39:46.977409+00', '01a2b06e-d665-70cf-b874-36a271f1e951', '{"at":"2026-12-26T03:39:46.977409Z","body":{"isDemo":false,"people":12,"roundTables":1},"by":"01a2b06e-d665-70cf-b874-36a271f1e951","kind":"CONFERENCE_LOADED","number":1,"omitted":0,"record":null,"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":"01a2b06e-e2fa-700a-879e-993312394b17","topicNumber":1}', '\x8177912b55ff05b2c90ee0efe418648b1a43e89961e5784d113f5278c394dcad', '\xe8756c4d55456653d104935392558da95bac68cd74f76a562150447d15199ded'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 2, '01a2b06e-e2fa-700a-879e-993312394b17', 2, 'ACCESS_CODE_ISSUED', '2026-12-26 03:39:47.108744+00', '01a2b06e-e321-70f0-bc19-0480424ac461', '{"at":"2026-12-26T03:39:47.108744Z","body":{"accountId":"01a2b06e-e320-709b-abde-711ded8e4ea8"},"by":"01a2b06e-e321-70f0-bc19-0480424ac461","kind":"ACCESS_CODE_ISSUED","number":2,"omitted":0,"record":null,"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":"01a2b06e-e2fa-700a-879e-993312394b17","topicNumber":2}', '\xe8756c4d55456653d104935392558da95bac68cd74f76a562150447d15199ded', '\xb8f9ecbbefda1f3d3c1adac4d1104695065a26545cee3eed637446473ee05953'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 3, '01a2b06e-e2fa-700a-879e-993312394b17', 3, 'ACCESS_CODE_ISSUED', '2026-12-26 03:39:47.108795+00', '01a2b06e-e321-70f0-bc19-0480424ac461', '{"at":"2026-12-26T03:39:47.108795Z","body":{"accountId":"01a2b06e-e320-709d-a740-71ce53fc6c28"},"by":"01a2b06e-e321-70f0-bc19-0480424ac461","kind":"ACCESS_CODE_ISSUED","number":3,"omitted":0,"record":null,"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":"01a2b06e-e2fa-700a-879e-993312394b17","topicNumber":3}', '\xb8f9ecbbefda1f3d3c1adac4d1104695065a26545cee3eed637446473ee05953', '\x9d8f5ce9467fba104783effb71ac570c74ec0da4e1d1f866c5a6a4142cb8aa9d'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 4, '01a2b06e-e2fa-700a-879e-993312394b17', 4, 'ACCESS_CODE_ISSUED', '2026-12-26 03:39:47.108805+00', '01a2b06e-e321-70f0-bc19-0480424ac461', '{"at":"2026-12-26T03:39:47.108805Z","body":{"accountId":"01a2b06e-e320-709f-aa82-7aafc7c8ee8e"},"by":"01a2b06e-e321-70f0-bc19-0480424ac461","kind":"ACCESS_CODE_ISSUED","number":4,"omitted":0,"record":null,"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":"01a2b06e-e2fa-700a-879e-993312394b17","topicNumber":4}', '\x9d8f5ce9467fba104783effb71ac570c74ec0da4e1d1f866c5a6a4142cb8aa9d', '\x63c5a39a55e8ae76713a8a495adc417aa5168aba8e7f3fd2fc2e8ce18875c56a'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 5, '01a2b06e-e2fa-700a-879e-993312394b17', 5, 'ACCESS_CODE_ISSUED', '2026-12-26 03:39:47.108811+00', '01a2b06e-e321-70f0-bc19-0480424ac461', '{"at":"2026-12-26T03:39:47.108811Z","body":{"accountId":"01a2b06e-e320-70a1-beda-01b52f15b6e8"},"by":"01a2b06e-e321-70f0-bc19-0480424ac461","kind":"ACCESS_CODE_ISSUED","number":5,"omitted":0,"record":null,"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":"01a2b06e-e2fa-700a-879e-993312394b17","topicNumber":5}', '\x63c5a39a55e8ae76713a8a495adc417aa5168aba8e7f3fd2fc2e8ce18875c56a', '\x38b9e82df9958af860cadf34f36248785a2969a65ad437c8cd4573228abc8bc9'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 6, '01a2b06e-e2fa-700a-879e-993312394b17', 6, 'ACCESS_CODE_ISSUED', '2026-12-26 03:39:47.108817+00', '01a2b06e-e321-70f0-bc19-0480424ac461', '{"at":"2026-12-26T03:39:47.108817Z","body":{"accountId":"01a2b06e-e320-70a3-a48c-6629914d01a6"},"by":"01a2b06e-e321-70f0-bc19-0480424ac461","kind":"ACCESS_CODE_ISSUED","number":6,"omitted":0,"record":null,"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":"01a2b06e-e2fa-700a-879e-993312394b17","topicNumber":6}', '\x38b9e82df9958af860cadf34f36248785a2969a65ad437c8cd4573228abc8bc9', '\xfe9510f432b9d9c5bb173aaf4e93205dcd8384e93701c3bcb339b1a3450c362f'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 7, '01a2b06e-e2fa-700a-879e-993312394b17', 7, 'ACCESS_CODE_ISSUED', '2026-12-26 03:39:47.108822+00', '01a2b06e-e321-70f0-bc19-0480424ac461', '{"at":"2026-12-26T03:39:47.108822Z","body":{"accountId":"01a2b06e-e321-70e6-86c0-6d2e340a190e"},"by":"01a2b06e-e321-70f0-bc19-0480424ac461","kind":"ACCESS_CODE_ISSUED","number":7,"omitted":0,"record":null,"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":"01a2b06e-e2fa-700a-879e-993312394b17","topicNumber":7}', '\xfe9510f432b9d9c5bb173aaf4e93205dcd8384e93701c3bcb339b1a3450c362f', '\x7d6b2508f19a234c1beaf1c89cbe33262c3ab081705c0dbb78b8b7b5134dae2e'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 8, '01a2b06e-e2fa-700a-879e-993312394b17', 8, 'ACCESS_CODE_ISSUED', '2026-12-26 03:39:47.108849+00', '01a2b06e-e321-70f0-bc19-0480424ac461', '{"at":"2026-12-26T03:39:47.108849Z","body":{"accountId":"01a2b06e-e321-70e8-94b9-2b96cff7bc0b"},"by":"01a2b06e-e321-70f0-bc19-0480424ac461","kind":"ACCESS_CODE_ISSUED","number":8,"omitted":0,"record":null,"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":"01a2b06e-e2fa-700a-879e-993312394b17","topicNumber":8}', '\x7d6b2508f19a234c1beaf1c89cbe33262c3ab081705c0dbb78b8b7b5134dae2e', '\xe0a2f25ff1b66d94aacda91b90da8a872d46a74bef4fdd95ef8e905ceec50b21'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 9, '01a2b06e-e2fa-700a-879e-993312394b17', 9, 'ACCESS_CODE_ISSUED', '2026-12-26 03:39:47.108857+00', '01a2b06e-e321-70f0-bc19-0480424ac461', '{"at":"2026-12-26T03:39:47.108857Z","body":{"accountId":"01a2b06e-e321-70ea-80a0-39ec802e4418"},"by":"01a2b06e-e321-70f0-bc19-0480424ac461","kind":"ACCESS_CODE_ISSUED","number":9,"omitted":0,"record":null,"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":"01a2b06e-e2fa-700a-879e-993312394b17","topicNumber":9}', '\xe0a2f25ff1b66d94aacda91b90da8a872d46a74bef4fdd95ef8e905ceec50b21', '\xa053d6200b0c4dc550c5f5a39c6a21d64b1fea607554a921be75cf18f850b446'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 10, '01a2b06e-e2fa-700a-879e-993312394b17', 10, 'ACCESS_CODE_ISSUED', '2026-12-26 03:39:47.108862+00', '01a2b06e-e321-70f0-bc19-0480424ac461', '{"at":"2026-12-26T03:39:47.108862Z","body":{"accountId":"01a2b06e-e321-70ec-8c3d-8d5248d4ce44"},"by":"01a2b06e-e321-70f0-bc19-0480424ac461","kind":"ACCESS_CODE_ISSUED","number":10,"omitted":0,"record":null,"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":"01a2b06e-e2fa-700a-879e-993312394b17","topicNumber":10}', '\xa053d6200b0c4dc550c5f5a39c6a21d64b1fea607554a921be75cf18f850b446', '\x23fc2e130a823c24b9d31f41d164920b277db2b09ed4d3177c39ae801cd101f2'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 11, '01a2b06e-e2fa-700a-879e-993312394b17', 11, 'ACCESS_CODE_ISSUED', '2026-12-26 03:39:47.10887+00', '01a2b06e-e321-70f0-bc19-0480424ac461', '{"at":"2026-12-26T03:39:47.108870Z","body":{"accountId":"01a2b06e-e321-70ee-955f-ffda7bcf0d17"},"by":"01a2b06e-e321-70f0-bc19-0480424ac461","kind":"ACCESS_CODE_ISSUED","number":11,"omitted":0,"record":null,"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":"01a2b06e-e2fa-700a-879e-993312394b17","topicNumber":11}', '\x23fc2e130a823c24b9d31f41d164920b277db2b09ed4d3177c39ae801cd101f2', '\x2d631ee8990d277779bb0ba4006febf82e0c3fc8fbac266fcfed2dec476fb550'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 12, '01a2b06e-e2fa-700a-879e-993312394b17', 12, 'ACCESS_CODE_ISSUED', '2026-12-26 03:39:47.108876+00', '01a2b06e-e321-70f0-bc19-0480424ac461', '{"at":"2026-12-26T03:39:47.108876Z","body":{"accountId":"01a2b06e-e321-70f2-93e4-6245f1561f44"},"by":"01a2b06e-e321-70f0-bc19-0480424ac461","kind":"ACCESS_CODE_ISSUED","number":12,"omitted":0,"record":null,"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":"01a2b06e-e2fa-700a-879e-993312394b17","topicNumber":12}', '\x2d631ee8990d277779bb0ba4006febf82e0c3fc8fbac266fcfed2dec476fb550', '\x6ceb8c3984c47352bb2b7994dc92fca5154279888c475883d8e7e1ee5dafe6fa'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 13, '01a2b06e-e340-706d-b8ae-52ae445e6018', 1, 'ROUND_TABLE_OPENED', '2026-12-26 03:39:47.484988+00', '01a2b06e-e321-70f2-93e4-6245f1561f44', '{"at":"2026-12-26T03:39:47.484988Z","body":{},"by":"01a2b06e-e321-70f2-93e4-6245f1561f44","kind":"ROUND_TABLE_OPENED","number":13,"omitted":0,"record":null,"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":"01a2b06e-e340-706d-b8ae-52ae445e6018","topicNumber":1}', '\x6ceb8c3984c47352bb2b7994dc92fca5154279888c475883d8e7e1ee5dafe6fa', '\x4d568b6feb0a81a502da61c56b96ae319175bb1e8158fe927d29581904a4c6e5'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 14, '01a2b06e-e340-706d-b8ae-52ae445e6018', 2, 'DELEGATE_CHECKED_IN', '2026-12-26 03:39:47.527597+00', '01a2b06e-e320-709b-abde-711ded8e4ea8', '{"at":"2026-12-26T03:39:47.527597Z","body":{"isPresent":true,"present":1,"quorum":{"base":10,"basis":"MEMBERS","present":1,"required":6},"seatId":"01a2b06e-e34c-7092-80df-b40e2fc0b5ec"},"by":"01a2b06e-e320-709b-abde-711ded8e4ea8","kind":"DELEGATE_CHECKED_IN","number":14,"omitted":0,"record":null,"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":"01a2b06e-e340-706d-b8ae-52ae445e6018","topicNumber":2}', '\x4d568b6feb0a81a502da61c56b96ae319175bb1e8158fe927d29581904a4c6e5', '\x340435df7193d17e853fd184c27b96e5b93367e8b2b7331a3ad91922c2a24b32'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 15, '01a2b06e-e340-706d-b8ae-52ae445e6018', 3, 'DELEGATE_CHECKED_IN', '2026-12-26 03:39:47.555635+00', '01a2b06e-e320-709d-a740-71ce53fc6c28', '{"at":"2026-12-26T03:39:47.555635Z","body":{"isPresent":true,"present":2,"quorum":{"base":10,"basis":"MEMBERS","present":2,"required":6},"seatId":"01a2b06e-e34c-7093-a094-14915152b359"},"by":"01a2b06e-e320-709d-a740-71ce53fc6c28","kind":"DELEGATE_CHECKED_IN","number":15,"omitted":0,"record":null,"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":"01a2b06e-e340-706d-b8ae-52ae445e6018","topicNumber":3}', '\x340435df7193d17e853fd184c27b96e5b93367e8b2b7331a3ad91922c2a24b32', '\x4bf641aeec2037c03b1ad55fc3ab3b49bda82c3a81128920796343ab77a65886'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 16, '01a2b06e-e340-706d-b8ae-52ae445e6018', 4, 'DELEGATE_CHECKED_IN', '2026-12-26 03:39:47.593648+00', '01a2b06e-e320-709f-aa82-7aafc7c8ee8e', '{"at":"2026-12-26T03:39:47.593648Z","body":{"isPresent":true,"present":3,"quorum":{"base":10,"basis":"MEMBERS","present":3,"required":6},"seatId":"01a2b06e-e34c-7094-9df7-069a1622567f"},"by":"01a2b06e-e320-709f-aa82-7aafc7c8ee8e","kind":"DELEGATE_CHECKED_IN","number":16,"omitted":0,"record":null,"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":"01a2b06e-e340-706d-b8ae-52ae445e6018","topicNumber":4}', '\x4bf641aeec2037c03b1ad55fc3ab3b49bda82c3a81128920796343ab77a65886', '\x30e64db47a72c6c7af2f22695e8a3d5e12f57f245825c74a9234efc578084c9a'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 17, '01a2b06e-e340-706d-b8ae-52ae445e6018', 5, 'DELEGATE_CHECKED_IN', '2026-12-26 03:39:47.631522+00', '01a2b06e-e320-70a1-beda-01b52f15b6e8', '{"at":"2026-12-26T03:39:47.631522Z","body":{"isPresent":true,"present":4,"quorum":{"base":10,"basis":"MEMBERS","present":4,"required":6},"seatId":"01a2b06e-e34c-7095-80d9-2ea49230746a"},"by":"01a2b06e-e320-70a1-beda-01b52f15b6e8","kind":"DELEGATE_CHECKED_IN","number":17,"omitted":0,"record":null,"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":"01a2b06e-e340-706d-b8ae-52ae445e6018","topicNumber":5}', '\x30e64db47a72c6c7af2f22695e8a3d5e12f57f245825c74a9234efc578084c9a', '\xd7bb80b52fed329d81ad41f915116f5cfd0926e259118e58d8fb1cf1d8ede4ce'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 18, '01a2b06e-e340-706d-b8ae-52ae445e6018', 6, 'DELEGATE_CHECKED_IN', '2026-12-26 03:39:47.656597+00', '01a2b06e-e320-70a3-a48c-6629914d01a6', '{"at":"2026-12-26T03:39:47.656597Z","body":{"isPresent":true,"present":5,"quorum":{"base":10,"basis":"MEMBERS","present":5,"required":6},"seatId":"01a2b06e-e34c-7096-a566-cf2040ca2715"},"by":"01a2b06e-e320-70a3-a48c-6629914d01a6","kind":"DELEGATE_CHECKED_IN","number":18,"omitted":0,"record":null,"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":"01a2b06e-e340-706d-b8ae-52ae445e6018","topicNumber":6}', '\xd7bb80b52fed329d81ad41f915116f5cfd0926e259118e58d8fb1cf1d8ede4ce', '\x0e1c67dcdbf6cb40458bc22ab0c6cf194fd032a20dc176a687ec4fc4977abe8a'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 19, '01a2b06e-e340-706d-b8ae-52ae445e6018', 7, 'DELEGATE_CHECKED_IN', '2026-12-26 03:39:47.687825+00', '01a2b06e-e321-70e6-86c0-6d2e340a190e', '{"at":"2026-12-26T03:39:47.687825Z","body":{"isPresent":true,"present":6,"quorum":{"base":10,"basis":"MEMBERS","present":6,"required":6},"seatId":"01a2b06e-e34c-7097-8ae6-f8e3225490f6"},"by":"01a2b06e-e321-70e6-86c0-6d2e340a190e","kind":"DELEGATE_CHECKED_IN","number":19,"omitted":0,"record":null,"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":"01a2b06e-e340-706d-b8ae-52ae445e6018","topicNumber":7}', '\x0e1c67dcdbf6cb40458bc22ab0c6cf194fd032a20dc176a687ec4fc4977abe8a', '\x2a1a4a23066536f21ce1ed3c62d83a06e7d44488a433ce3d71d8c7970662cd50'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 20, '01a2b06e-e340-706d-b8ae-52ae445e6018', 8, 'QUORUM_REACHED', '2026-12-26 03:39:47.687846+00', '01a2b06e-e321-70e6-86c0-6d2e340a190e', '{"at":"2026-12-26T03:39:47.687846Z","body":{"quorum":{"base":10,"basis":"MEMBERS","present":6,"required":6}},"by":"01a2b06e-e321-70e6-86c0-6d2e340a190e","kind":"QUORUM_REACHED","number":20,"omitted":0,"record":null,"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":"01a2b06e-e340-706d-b8ae-52ae445e6018","topicNumber":8}', '\x2a1a4a23066536f21ce1ed3c62d83a06e7d44488a433ce3d71d8c7970662cd50', '\x0c5f3348dc61d6df36c1c9f414d32bb5fe5a88ea9226f8768c1375f73a4cf504'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 21, '01a2b06e-e340-706d-b8ae-52ae445e6018', 9, 'DELEGATE_CHECKED_IN', '2026-12-26 03:39:47.737472+00', '01a2b06e-e321-70e8-94b9-2b96cff7bc0b', '{"at":"2026-12-26T03:39:47.737472Z","body":{"isPresent":true,"present":7,"quorum":{"base":10,"basis":"MEMBERS","present":7,"required":6},"seatId":"01a2b06e-e34c-7098-adbb-11456e0364b9"},"by":"01a2b06e-e321-70e8-94b9-2b96cff7bc0b","kind":"DELEGATE_CHECKED_IN","number":21,"omitted":0,"record":null,"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":"01a2b06e-e340-706d-b8ae-52ae445e6018","topicNumber":9}', '\x0c5f3348dc61d6df36c1c9f414d32bb5fe5a88ea9226f8768c1375f73a4cf504', '\x0d29338712c910cff59d76cf61f48d0d7ae1eeceba72f0f6f659b035118b3ae6'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 22, '01a2b06e-e340-706d-b8ae-52ae445e6018', 10, 'DELEGATE_CHECKED_IN', '2026-12-26 03:39:47.770828+00', '01a2b06e-e321-70ea-80a0-39ec802e4418', '{"at":"2026-12-26T03:39:47.770828Z","body":{"isPresent":true,"present":8,"quorum":{"base":10,"basis":"MEMBERS","present":8,"required":6},"seatId":"01a2b06e-e34c-7099-b2fb-4dbb4a03a5c4"},"by":"01a2b06e-e321-70ea-80a0-39ec802e4418","kind":"DELEGATE_CHECKED_IN","number":22,"omitted":0,"record":null,"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":"01a2b06e-e340-706d-b8ae-52ae445e6018","topicNumber":10}', '\x0d29338712c910cff59d76cf61f48d0d7ae1eeceba72f0f6f659b035118b3ae6', '\xddd9115474b2c626c36a48a7c67c00856cad75bfa0fbd202ea1f72b00f7b9a3e'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 23, '01a2b06e-e340-706d-b8ae-52ae445e6018', 11, 'DELEGATE_CHECKED_IN', '2026-12-26 03:39:47.806542+00', '01a2b06e-e321-70ec-8c3d-8d5248d4ce44', '{"at":"2026-12-26T03:39:47.806542Z","body":{"isPresent":true,"present":9,"quorum":{"base":10,"basis":"MEMBERS","present":9,"required":6},"seatId":"01a2b06e-e34c-709a-a007-598e10fb9a9b"},"by":"01a2b06e-e321-70ec-8c3d-8d5248d4ce44","kind":"DELEGATE_CHECKED_IN","number":23,"omitted":0,"record":null,"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":"01a2b06e-e340-706d-b8ae-52ae445e6018","topicNumber":11}', '\xddd9115474b2c626c36a48a7c67c00856cad75bfa0fbd202ea1f72b00f7b9a3e', '\xcaf739520810e3ae608ad0850f1033a299b415ca79fac887b9341f353f6942cb'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 24, '01a2b06e-e340-706d-b8ae-52ae445e6018', 12, 'DELEGATE_CHECKED_IN', '2026-12-26 03:39:47.832387+00', '01a2b06e-e321-70ee-955f-ffda7bcf0d17', '{"at":"2026-12-26T03:39:47.832387Z","body":{"isPresent":true,"present":10,"quorum":{"base":10,"basis":"MEMBERS","present":10,"required":6},"seatId":"01a2b06e-e34c-709b-b96a-7776c997ef38"},"by":"01a2b06e-e321-70ee-955f-ffda7bcf0d17","kind":"DELEGATE_CHECKED_IN","number":24,"omitted":0,"record":null,"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":"01a2b06e-e340-706d-b8ae-52ae445e6018","topicNumber":12}', '\xcaf739520810e3ae608ad0850f1033a299b415ca79fac887b9341f353f6942cb', '\x3be2e9885077010dd9e4e5fcba0948291bae54d7d8da239f73025ce37ef4b294'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 25, '01a2b06e-e340-706d-b8ae-52ae445e6018', 13, 'AGENDA_ITEM_TAKEN_UP', '2026-12-26 03:39:47.856755+00', '01a2b06e-e321-70f2-93e4-6245f1561f44', '{"at":"2026-12-26T03:39:47.856755Z","body":{"agendaItemId":"01a2b06e-e360-70d7-b878-8774c377043c","previousId":null},"by":"01a2b06e-e321-70f2-93e4-6245f1561f44","kind":"AGENDA_ITEM_TAKEN_UP","number":25,"omitted":0,"record":null,"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":"01a2b06e-e340-706d-b8ae-52ae445e6018","topicNumber":13}', '\x3be2e9885077010dd9e4e5fcba0948291bae54d7d8da239f73025ce37ef4b294', '\x81e30ef9aece2aa73bbbd04a2cbf3fb7a64c15855ea9b61a9e44298b600f2aa0'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 26, '01a2b06e-e340-706d-b8ae-52ae445e6018', 14, 'COMMENT_POSTED', '2026-12-26 03:39:47.883583+00', '01a2b06e-e320-709b-abde-711ded8e4ea8', '{"at":"2026-12-26T03:39:47.883583Z","body":{"audience":"BODY","commentId":"01a2b06e-e726-70ab-9537-f5f48b6547ae","recommendationId":"01a2b06e-e368-7014-a671-3aa26903b3cd"},"by":"01a2b06e-e320-709b-abde-711ded8e4ea8","kind":"COMMENT_POSTED","number":26,"omitted":0,"record":{"comment":[{"audience":"BODY","author_id":"01a2b06e-e320-709c-94a7-1048814045f3","body":{"hash":"2db9f3c448e19468b8691eaca946785f1031e0e5246ad9bb5e7722d1064f1736","salt":"e657674a8690d9b923ab98b061c2ade2"},"id":"01a2b06e-e726-70ab-9537-f5f48b6547ae","parent_id":null,"posted_at":"2026-12-26T03:39:47.871043Z","recommendation_id":"01a2b06e-e368-7014-a671-3aa26903b3cd"}]},"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":"01a2b06e-e340-706d-b8ae-52ae445e6018","topicNumber":14}', '\x81e30ef9aece2aa73bbbd04a2cbf3fb7a64c15855ea9b61a9e44298b600f2aa0', '\x96d76c5c0c7d075b7210daf9f43c86895a985274f6b4d3c7f11dfde4cd918e65'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 27, '01a2b06e-e340-706d-b8ae-52ae445e6018', 15, 'BALLOT_OPENED', '2026-12-26 03:39:47.963733+00', '01a2b06e-e321-70f2-93e4-6245f1561f44', '{"at":"2026-12-26T03:39:47.963733Z","body":{"ballotId":"01a2b06e-e750-701c-9b5f-c60fe303b6c1","turnout":{"eligible":10,"present":10,"voted":0}},"by":"01a2b06e-e321-70f2-93e4-6245f1561f44","kind":"BALLOT_OPENED","number":27,"omitted":0,"record":{"ballot":[{"amendment_id":null,"id":"01a2b06e-e750-701c-9b5f-c60fe303b6c1","majority":"SIMPLE","members":10,"mode":"RECORDED","opened_at":"2026-12-26T03:39:47.948460Z","opened_by_id":"01a2b06e-e321-70f3-bb53-7f968578cea4","present_at_open":10,"question":"Shall RIVERS/1/PL/R.1, “One scale for all gauges”, be adopted?","quorum_base":10,"recommendation_id":"01a2b06e-e368-7014-a671-3aa26903b3cd","round_table_id":"01a2b06e-e340-706d-b8ae-52ae445e6018","rule_set_id":"01a2b06e-e317-70d9-8374-a9969111d653","subject_hash":"1246b4ce07f190979e07ae5469724afa7b56018c6f70b7de5ded6ffcf989e370","supersedes_id":null,"version_hash":"57a2e243d3c187f2b42ddd28d23a92ce44af616ff5c78643bc333e66e1c4b772","version_number":1}]},"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":"01a2b06e-e340-706d-b8ae-52ae445e6018","topicNumber":15}', '\x96d76c5c0c7d075b7210daf9f43c86895a985274f6b4d3c7f11dfde4cd918e65', '\x5ffb3ac81632af754380c90525ec01951ece1ede96843c36c0d72fffeeaa4306'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 28, '01a2b06e-e340-706d-b8ae-52ae445e6018', 16, 'VOTE_CAST', '2026-12-26 03:39:48.031094+00', '01a2b06e-e320-709b-abde-711ded8e4ea8', '{"at":"2026-12-26T03:39:48.031094Z","body":{"ballotId":"01a2b06e-e750-701c-9b5f-c60fe303b6c1","choice":"FOR","delegationId":"01a2b06e-e331-7040-8487-011d82a9a6b0","source":"DEVICE","tally":{"abstain":0,"against":0,"for":1},"turnout":{"eligible":10,"present":10,"voted":1}},"by":"01a2b06e-e320-709b-abde-711ded8e4ea8","kind":"VOTE_CAST","number":28,"omitted":0,"record":{"vote_record":[{"at":"2026-12-26T03:39:48.024985Z","ballot_id":"01a2b06e-e750-701c-9b5f-c60fe303b6c1","choice":"FOR","delegate_id":"01a2b06e-e339-707c-8860-ffa9acaaa28d","delegation_id":"01a2b06e-e331-7040-8487-011d82a9a6b0","number":1,"participation_id":"01a2b06e-e320-709c-94a7-1048814045f3","source":"DEVICE"}]},"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":"01a2b06e-e340-706d-b8ae-52ae445e6018","topicNumber":16}', '\x5ffb3ac81632af754380c90525ec01951ece1ede96843c36c0d72fffeeaa4306', '\xe2037075704c59369c424afce86061fff1a694d2f4c0d30e5cbeb4ee9ef1fcc3'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 29, '01a2b06e-e340-706d-b8ae-52ae445e6018', 17, 'VOTE_CAST', '2026-12-26 03:39:48.066516+00', '01a2b06e-e320-709d-a740-71ce53fc6c28', '{"at":"2026-12-26T03:39:48.066516Z","body":{"ballotId":"01a2b06e-e750-701c-9b5f-c60fe303b6c1","choice":"FOR","delegationId":"01a2b06e-e331-7041-9ccd-5c636331cdad","source":"DEVICE","tally":{"abstain":0,"against":0,"for":2},"turnout":{"eligible":10,"present":10,"voted":2}},"by":"01a2b06e-e320-709d-a740-71ce53fc6c28","kind":"VOTE_CAST","number":29,"omitted":0,"record":{"vote_record":[{"at":"2026-12-26T03:39:48.064151Z","ballot_id":"01a2b06e-e750-701c-9b5f-c60fe303b6c1","choice":"FOR","delegate_id":"01a2b06e-e339-707d-bc80-52442c7fe0b0","delegation_id":"01a2b06e-e331-7041-9ccd-5c636331cdad","number":1,"participation_id":"01a2b06e-e320-709e-8704-897f19dd59a2","source":"DEVICE"}]},"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":"01a2b06e-e340-706d-b8ae-52ae445e6018","topicNumber":17}', '\xe2037075704c59369c424afce86061fff1a694d2f4c0d30e5cbeb4ee9ef1fcc3', '\xdeef1715197f0f1a688115f00fc917758578013e99b3e9e74437769a9dab0cdd'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 30, '01a2b06e-e340-706d-b8ae-52ae445e6018', 18, 'VOTE_CAST', '2026-12-26 03:39:48.091925+00', '01a2b06e-e320-709f-aa82-7aafc7c8ee8e', '{"at":"2026-12-26T03:39:48.091925Z","body":{"ballotId":"01a2b06e-e750-701c-9b5f-c60fe303b6c1","choice":"FOR","delegationId":"01a2b06e-e331-7042-921c-46527f57384f","source":"DEVICE","tally":{"abstain":0,"against":0,"for":3},"turnout":{"eligible":10,"present":10,"voted":3}},"by":"01a2b06e-e320-709f-aa82-7aafc7c8ee8e","kind":"VOTE_CAST","number":30,"omitted":0,"record":{"vote_record":[{"at":"2026-12-26T03:39:48.089640Z","ballot_id":"01a2b06e-e750-701c-9b5f-c60fe303b6c1","choice":"FOR","delegate_id":"01a2b06e-e339-707e-aa4d-510937228fb1","delegation_id":"01a2b06e-e331-7042-921c-46527f57384f","number":1,"participation_id":"01a2b06e-e320-70a0-a25e-c13b305c7891","source":"DEVICE"}]},"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":"01a2b06e-e340-706d-b8ae-52ae445e6018","topicNumber":18}', '\xdeef1715197f0f1a688115f00fc917758578013e99b3e9e74437769a9dab0cdd', '\xe822e93db471987e21e0908b2698f04809177be6e7d3693c4ab59ea8329d3d2c'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 31, '01a2b06e-e340-706d-b8ae-52ae445e6018', 19, 'VOTE_CAST', '2026-12-26 03:39:48.116725+00', '01a2b06e-e320-70a1-beda-01b52f15b6e8', '{"at":"2026-12-26T03:39:48.116725Z","body":{"ballotId":"01a2b06e-e750-701c-9b5f-c60fe303b6c1","choice":"FOR","delegationId":"01a2b06e-e331-7043-8c46-fae70b98f9fe","source":"DEVICE","tally":{"abstain":0,"against":0,"for":4},"turnout":{"eligible":10,"present":10,"voted":4}},"by":"01a2b06e-e320-70a1-beda-01b52f15b6e8","kind":"VOTE_CAST","number":31,"omitted":0,"record":{"vote_record":[{"at":"2026-12-26T03:39:48.114532Z","ballot_id":"01a2b06e-e750-701c-9b5f-c60fe303b6c1","choice":"FOR","delegate_id":"01a2b06e-e339-707f-883f-f723b916ed46","delegation_id":"01a2b06e-e331-7043-8c46-fae70b98f9fe","number":1,"participation_id":"01a2b06e-e320-70a2-93f2-a072c3252bab","source":"DEVICE"}]},"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":"01a2b06e-e340-706d-b8ae-52ae445e6018","topicNumber":19}', '\xe822e93db471987e21e0908b2698f04809177be6e7d3693c4ab59ea8329d3d2c', '\x272a28a890b4692621e1cd8195f0a58a8a49b263612257c155e176547d06e378'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 32, '01a2b06e-e340-706d-b8ae-52ae445e6018', 20, 'VOTE_CAST', '2026-12-26 03:39:48.157078+00', '01a2b06e-e320-70a3-a48c-6629914d01a6', '{"at":"2026-12-26T03:39:48.157078Z","body":{"ballotId":"01a2b06e-e750-701c-9b5f-c60fe303b6c1","choice":"FOR","delegationId":"01a2b06e-e331-7044-b77d-2ed326f6aa4f","source":"DEVICE","tally":{"abstain":0,"against":0,"for":5},"turnout":{"eligible":10,"present":10,"voted":5}},"by":"01a2b06e-e320-70a3-a48c-6629914d01a6","kind":"VOTE_CAST","number":32,"omitted":0,"record":{"vote_record":[{"at":"2026-12-26T03:39:48.154813Z","ballot_id":"01a2b06e-e750-701c-9b5f-c60fe303b6c1","choice":"FOR","delegate_id":"01a2b06e-e339-7080-b990-4082e29361eb","delegation_id":"01a2b06e-e331-7044-b77d-2ed326f6aa4f","number":1,"participation_id":"01a2b06e-e320-70a4-a975-10edc11c65f0","source":"DEVICE"}]},"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":"01a2b06e-e340-706d-b8ae-52ae445e6018","topicNumber":20}', '\x272a28a890b4692621e1cd8195f0a58a8a49b263612257c155e176547d06e378', '\xacf7e53dd77a51126830d64d078d880f5ef4767250a507bc86cd79c58f9a5ce0'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 33, '01a2b06e-e340-706d-b8ae-52ae445e6018', 21, 'VOTE_CAST', '2026-12-26 03:39:48.185491+00', '01a2b06e-e321-70e6-86c0-6d2e340a190e', '{"at":"2026-12-26T03:39:48.185491Z","body":{"ballotId":"01a2b06e-e750-701c-9b5f-c60fe303b6c1","choice":"FOR","delegationId":"01a2b06e-e331-7045-8994-bb71ce5475d7","source":"DEVICE","tally":{"abstain":0,"against":0,"for":6},"turnout":{"eligible":10,"present":10,"voted":6}},"by":"01a2b06e-e321-70e6-86c0-6d2e340a190e","kind":"VOTE_CAST","number":33,"omitted":0,"record":{"vote_record":[{"at":"2026-12-26T03:39:48.183101Z","ballot_id":"01a2b06e-e750-701c-9b5f-c60fe303b6c1","choice":"FOR","delegate_id":"01a2b06e-e339-7081-a98e-ff425f024f99","delegation_id":"01a2b06e-e331-7045-8994-bb71ce5475d7","number":1,"participation_id":"01a2b06e-e321-70e7-9d9c-863e78be2c9e","source":"DEVICE"}]},"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":"01a2b06e-e340-706d-b8ae-52ae445e6018","topicNumber":21}', '\xacf7e53dd77a51126830d64d078d880f5ef4767250a507bc86cd79c58f9a5ce0', '\x775d20007156ff116182683ed3afbfa5b8077e226efcd735311353a55b722a35'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 34, '01a2b06e-e340-706d-b8ae-52ae445e6018', 22, 'VOTE_CAST', '2026-12-26 03:39:48.203707+00', '01a2b06e-e321-70e8-94b9-2b96cff7bc0b', '{"at":"2026-12-26T03:39:48.203707Z","body":{"ballotId":"01a2b06e-e750-701c-9b5f-c60fe303b6c1","choice":"FOR","delegationId":"01a2b06e-e331-7046-a8ad-27931845d6c2","source":"DEVICE","tally":{"abstain":0,"against":0,"for":7},"turnout":{"eligible":10,"present":10,"voted":7}},"by":"01a2b06e-e321-70e8-94b9-2b96cff7bc0b","kind":"VOTE_CAST","number":34,"omitted":0,"record":{"vote_record":[{"at":"2026-12-26T03:39:48.202099Z","ballot_id":"01a2b06e-e750-701c-9b5f-c60fe303b6c1","choice":"FOR","delegate_id":"01a2b06e-e339-7082-b43b-0667408dc815","delegation_id":"01a2b06e-e331-7046-a8ad-27931845d6c2","number":1,"participation_id":"01a2b06e-e321-70e9-8ec0-f1d8d43fdaff","source":"DEVICE"}]},"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":"01a2b06e-e340-706d-b8ae-52ae445e6018","topicNumber":22}', '\x775d20007156ff116182683ed3afbfa5b8077e226efcd735311353a55b722a35', '\xb9bb3d9c8ed7d7e9e5fb7fb7118e5d02b84777ecb384a9a35a419ac18173c847'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 35, '01a2b06e-e340-706d-b8ae-52ae445e6018', 23, 'VOTE_CAST', '2026-12-26 03:39:48.225528+00', '01a2b06e-e321-70ea-80a0-39ec802e4418', '{"at":"2026-12-26T03:39:48.225528Z","body":{"ballotId":"01a2b06e-e750-701c-9b5f-c60fe303b6c1","choice":"FOR","delegationId":"01a2b06e-e331-7047-af02-2d244f274697","source":"DEVICE","tally":{"abstain":0,"against":0,"for":8},"turnout":{"eligible":10,"present":10,"voted":8}},"by":"01a2b06e-e321-70ea-80a0-39ec802e4418","kind":"VOTE_CAST","number":35,"omitted":0,"record":{"vote_record":[{"at":"2026-12-26T03:39:48.222637Z","ballot_id":"01a2b06e-e750-701c-9b5f-c60fe303b6c1","choice":"FOR","delegate_id":"01a2b06e-e339-7083-9a9a-16e53adbf452","delegation_id":"01a2b06e-e331-7047-af02-2d244f274697","number":1,"participation_id":"01a2b06e-e321-70eb-910e-8d826399b37e","source":"DEVICE"}]},"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":"01a2b06e-e340-706d-b8ae-52ae445e6018","topicNumber":23}', '\xb9bb3d9c8ed7d7e9e5fb7fb7118e5d02b84777ecb384a9a35a419ac18173c847', '\xc2b39fd882678e7e65e8b09d19d91d8b6ce8fe478f09da5b0267f1981552060d'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 36, '01a2b06e-e340-706d-b8ae-52ae445e6018', 24, 'VOTE_CAST', '2026-12-26 03:39:48.24995+00', '01a2b06e-e321-70ec-8c3d-8d5248d4ce44', '{"at":"2026-12-26T03:39:48.249950Z","body":{"ballotId":"01a2b06e-e750-701c-9b5f-c60fe303b6c1","choice":"AGAINST","delegationId":"01a2b06e-e331-7048-b0e9-aad82077c226","source":"DEVICE","tally":{"abstain":0,"against":1,"for":8},"turnout":{"eligible":10,"present":10,"voted":9}},"by":"01a2b06e-e321-70ec-8c3d-8d5248d4ce44","kind":"VOTE_CAST","number":36,"omitted":0,"record":{"vote_record":[{"at":"2026-12-26T03:39:48.246053Z","ballot_id":"01a2b06e-e750-701c-9b5f-c60fe303b6c1","choice":"AGAINST","delegate_id":"01a2b06e-e339-7084-8845-8a95ab17d825","delegation_id":"01a2b06e-e331-7048-b0e9-aad82077c226","number":1,"participation_id":"01a2b06e-e321-70ed-bfba-a84b3c4badac","source":"DEVICE"}]},"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":"01a2b06e-e340-706d-b8ae-52ae445e6018","topicNumber":24}', '\xc2b39fd882678e7e65e8b09d19d91d8b6ce8fe478f09da5b0267f1981552060d', '\x2df084abd0a5cfa4f876cca95db99192579782c3b4571afafe48bc9f689c5ecb'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 37, '01a2b06e-e340-706d-b8ae-52ae445e6018', 25, 'VOTE_CAST', '2026-12-26 03:39:48.270135+00', '01a2b06e-e321-70ee-955f-ffda7bcf0d17', '{"at":"2026-12-26T03:39:48.270135Z","body":{"ballotId":"01a2b06e-e750-701c-9b5f-c60fe303b6c1","choice":"AGAINST","delegationId":"01a2b06e-e331-7049-84b7-90dfe449cc07","source":"DEVICE","tally":{"abstain":0,"against":2,"for":8},"turnout":{"eligible":10,"present":10,"voted":10}},"by":"01a2b06e-e321-70ee-955f-ffda7bcf0d17","kind":"VOTE_CAST","number":37,"omitted":0,"record":{"vote_record":[{"at":"2026-12-26T03:39:48.268359Z","ballot_id":"01a2b06e-e750-701c-9b5f-c60fe303b6c1","choice":"AGAINST","delegate_id":"01a2b06e-e339-7085-bf59-63e0760afb8a","delegation_id":"01a2b06e-e331-7049-84b7-90dfe449cc07","number":1,"participation_id":"01a2b06e-e321-70ef-a39b-a094566613a2","source":"DEVICE"}]},"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":"01a2b06e-e340-706d-b8ae-52ae445e6018","topicNumber":25}', '\x2df084abd0a5cfa4f876cca95db99192579782c3b4571afafe48bc9f689c5ecb', '\x288cb88f65ba61fabdb59d651266434449ace58193228a8ead614d7b6aad154e'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 38, '01a2b06e-e340-706d-b8ae-52ae445e6018', 26, 'BALLOT_CLOSED', '2026-12-26 03:39:48.332558+00', '01a2b06e-e321-70f2-93e4-6245f1561f44', '{"at":"2026-12-26T03:39:48.332558Z","body":{"ballotId":"01a2b06e-e750-701c-9b5f-c60fe303b6c1","outcome":"ADOPTED","tally":{"abstain":0,"against":2,"for":8},"turnout":{"eligible":10,"present":10,"voted":10}},"by":"01a2b06e-e321-70f2-93e4-6245f1561f44","kind":"BALLOT_CLOSED","number":38,"omitted":0,"record":{"decision":[{"abstentions":0,"ballot_id":"01a2b06e-e750-701c-9b5f-c60fe303b6c1","citation":"Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.","decided_at":"2026-12-26T03:39:48.326339Z","eligible":10,"explanation":"Adopted: 8 for, 2 against, 0 abstentions, 0 of 10 entitled did not vote. Simple majority: 8 > 2. 10 of 10 delegations were present; the quorum is 6.","majority":"SIMPLE","margin":5,"members":10,"objections":0,"outcome":"ADOPTED","papers":null,"present_at_close":10,"present_at_open":10,"proof_hash":"3f961e3c079c2b142a49e1d772bd3ce45948a2286712451000767a950e1f0b3b","quorum":6,"quorum_base":10,"roll_hash":"ae1c9ef25b9bac63fadba14727315ef36352472c4c7225cf8961e4c7e790865b","threshold":3,"votes_against":2,"votes_for":8}]},"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":"01a2b06e-e340-706d-b8ae-52ae445e6018","topicNumber":26}', '\x288cb88f65ba61fabdb59d651266434449ace58193228a8ead614d7b6aad154e', '\x93e0a0bb77728802382589cde571cd6d731f82f0083747835287dc567076f4f1'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 39, '01a2b06e-e340-706d-b8ae-52ae445e6018', 27, 'DECISION_DECLARED', '2026-12-26 03:39:48.39474+00', '01a2b06e-e321-70f2-93e4-6245f1561f44', '{"at":"2026-12-26T03:39:48.394740Z","body":{"ballotId":"01a2b06e-e750-701c-9b5f-c60fe303b6c1"},"by":"01a2b06e-e321-70f2-93e4-6245f1561f44","kind":"DECISION_DECLARED","number":39,"omitted":0,"record":null,"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":"01a2b06e-e340-706d-b8ae-52ae445e6018","topicNumber":27}', '\x93e0a0bb77728802382589cde571cd6d731f82f0083747835287dc567076f4f1', '\x02d8afb7b1b8252b95db0494435195d3ac64ddfe6456c46d076f50a734058bec'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 40, '01a2b06e-e340-706d-b8ae-52ae445e6018', 28, 'BALLOT_OPENED', '2026-12-26 03:39:48.447937+00', '01a2b06e-e321-70f2-93e4-6245f1561f44', '{"at":"2026-12-26T03:39:48.447937Z","body":{"ballotId":"01a2b06e-e947-709a-828e-16160e38d2d9","turnout":{"eligible":10,"present":10,"voted":0}},"by":"01a2b06e-e321-70f2-93e4-6245f1561f44","kind":"BALLOT_OPENED","number":40,"omitted":0,"record":{"ballot":[{"amendment_id":null,"id":"01a2b06e-e947-709a-828e-16160e38d2d9","majority":"SIMPLE","members":10,"mode":"RECORDED","opened_at":"2026-12-26T03:39:48.435418Z","opened_by_id":"01a2b06e-e321-70f3-bb53-7f968578cea4","present_at_open":10,"question":"Shall RIVERS/1/PL/R.2, “Fees at locks”, be adopted?","quorum_base":10,"recommendation_id":"01a2b06e-e369-701d-8f69-745bf9d16d78","round_table_id":"01a2b06e-e340-706d-b8ae-52ae445e6018","rule_set_id":"01a2b06e-e317-70d9-8374-a9969111d653","subject_hash":"45f43cfcc15a61152d84529764c918b3146de9c6a736e6bb62784c3d7643284d","supersedes_id":null,"version_hash":"f1b22c5eac03a412033de2c4d11b789504d87b0287029fa69e388fba52cd1e31","version_number":1}]},"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":"01a2b06e-e340-706d-b8ae-52ae445e6018","topicNumber":28}', '\x02d8afb7b1b8252b95db0494435195d3ac64ddfe6456c46d076f50a734058bec', '\x7a4d03a16d900ca355585530653d5aff4160434cad4b2da5715552e7bf1b371b'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 41, '01a2b06e-e340-706d-b8ae-52ae445e6018', 29, 'VOTE_CAST', '2026-12-26 03:39:48.48027+00', '01a2b06e-e320-709b-abde-711ded8e4ea8', '{"at":"2026-12-26T03:39:48.480270Z","body":{"ballotId":"01a2b06e-e947-709a-828e-16160e38d2d9","choice":"FOR","delegationId":"01a2b06e-e331-7040-8487-011d82a9a6b0","source":"DEVICE","tally":{"abstain":0,"against":0,"for":1},"turnout":{"eligible":10,"present":10,"voted":1}},"by":"01a2b06e-e320-709b-abde-711ded8e4ea8","kind":"VOTE_CAST","number":41,"omitted":0,"record":{"vote_record":[{"at":"2026-12-26T03:39:48.478847Z","ballot_id":"01a2b06e-e947-709a-828e-16160e38d2d9","choice":"FOR","delegate_id":"01a2b06e-e339-707c-8860-ffa9acaaa28d","delegation_id":"01a2b06e-e331-7040-8487-011d82a9a6b0","number":1,"participation_id":"01a2b06e-e320-709c-94a7-1048814045f3","source":"DEVICE"}]},"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":"01a2b06e-e340-706d-b8ae-52ae445e6018","topicNumber":29}', '\x7a4d03a16d900ca355585530653d5aff4160434cad4b2da5715552e7bf1b371b', '\xfa0197257f4ef48bed047d5df1acb1e24068d1a6d91df743bc1c15c571c19bd5'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 42, '01a2b06e-e340-706d-b8ae-52ae445e6018', 30, 'VOTE_CAST', '2026-12-26 03:39:48.499226+00', '01a2b06e-e320-709d-a740-71ce53fc6c28', '{"at":"2026-12-26T03:39:48.499226Z","body":{"ballotId":"01a2b06e-e947-709a-828e-16160e38d2d9","choice":"FOR","delegationId":"01a2b06e-e331-7041-9ccd-5c636331cdad","source":"DEVICE","tally":{"abstain":0,"against":0,"for":2},"turnout":{"eligible":10,"present":10,"voted":2}},"by":"01a2b06e-e320-709d-a740-71ce53fc6c28","kind":"VOTE_CAST","number":42,"omitted":0,"record":{"vote_record":[{"at":"2026-12-26T03:39:48.497722Z","ballot_id":"01a2b06e-e947-709a-828e-16160e38d2d9","choice":"FOR","delegate_id":"01a2b06e-e339-707d-bc80-52442c7fe0b0","delegation_id":"01a2b06e-e331-7041-9ccd-5c636331cdad","number":1,"participation_id":"01a2b06e-e320-709e-8704-897f19dd59a2","source":"DEVICE"}]},"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":"01a2b06e-e340-706d-b8ae-52ae445e6018","topicNumber":30}', '\xfa0197257f4ef48bed047d5df1acb1e24068d1a6d91df743bc1c15c571c19bd5', '\x51963598ff82276dd2a51c8b6b32fe905c7df786704c75f09ef11998c2bbba55'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 55, '01a2b06e-e340-706d-b8ae-52ae445e6018', 45, 'DECISION_DECLARED', '2026-12-26 03:39:49.320641+00', '01a2b06e-e321-70f2-93e4-6245f1561f44', '{"at":"2026-12-26T03:39:49.320641Z","body":{"ballotId":"01a2b06e-eacc-7046-ab0a-594680211324"},"by":"01a2b06e-e321-70f2-93e4-6245f1561f44","kind":"DECISION_DECLARED","number":55,"omitted":0,"record":null,"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":"01a2b06e-e340-706d-b8ae-52ae445e6018","topicNumber":45}', '\xeccf99745c3465e48cecf30325eff834e394def37d5bbacc1c39b11d79a65198', '\xf8419dd551b6da1ea0a1465ce771a042ca73edc5cb0e8d6e5291909432721bed'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 56, '01a2b06e-e340-706d-b8ae-52ae445e6018', 46, 'AMENDMENT_PROPOSED', '2026-12-26 03:39:49.403473+00', '01a2b06e-e320-709d-a740-71ce53fc6c28', '{"at":"2026-12-26T03:39:49.403473Z","body":{"amendmentId":"01a2b06e-ed0c-70bb-91df-129ffd95a16b","recommendationId":"01a2b06e-e369-7023-a0d3-308bd02aa32d"},"by":"01a2b06e-e320-709d-a740-71ce53fc6c28","kind":"AMENDMENT_PROPOSED","number":56,"omitted":0,"record":{"amendment":[{"id":"01a2b06e-ed0c-70bb-91df-129ffd95a16b","kind":"REPLACE","number":1,"paragraph_id":"c4e61ae0-85a5-4a97-9e6d-8f1c9d63f123","parent_id":null,"proposed_at":"2026-12-26T03:39:49.376742Z","proposed_by_id":"01a2b06e-e331-7041-9ccd-5c636331cdad","recommendation_id":"01a2b06e-e369-7023-a0d3-308bd02aa32d","round_table_id":"01a2b06e-e340-706d-b8ae-52ae445e6018","submitted_by_id":"01a2b06e-e320-709e-8704-897f19dd59a2","text_hash":"346013b11f071f566429b8317d6d35792df08d96ec0b32cddc3b7e3d42b24935"}]},"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":"01a2b06e-e340-706d-b8ae-52ae445e6018","topicNumber":46}', '\xf8419dd551b6da1ea0a1465ce771a042ca73edc5cb0e8d6e5291909432721bed', '\x53c572677a727074be161fae59c16c8ac40ad6f524ff960d2e275bbccb3d9993'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 43, '01a2b06e-e340-706d-b8ae-52ae445e6018', 31, 'VOTE_CAST', '2026-12-26 03:39:48.520231+00', '01a2b06e-e320-709f-aa82-7aafc7c8ee8e', '{"at":"2026-12-26T03:39:48.520231Z","body":{"ballotId":"01a2b06e-e947-709a-828e-16160e38d2d9","choice":"FOR","delegationId":"01a2b06e-e331-7042-921c-46527f57384f","source":"DEVICE","tally":{"abstain":0,"against":0,"for":3},"turnout":{"eligible":10,"present":10,"voted":3}},"by":"01a2b06e-e320-709f-aa82-7aafc7c8ee8e","kind":"VOTE_CAST","number":43,"omitted":0,"record":{"vote_record":[{"at":"2026-12-26T03:39:48.518599Z","ballot_id":"01a2b06e-e947-709a-828e-16160e38d2d9","choice":"FOR","delegate_id":"01a2b06e-e339-707e-aa4d-510937228fb1","delegation_id":"01a2b06e-e331-7042-921c-46527f57384f","number":1,"participation_id":"01a2b06e-e320-70a0-a25e-c13b305c7891","source":"DEVICE"}]},"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":"01a2b06e-e340-706d-b8ae-52ae445e6018","topicNumber":31}', '\x51963598ff82276dd2a51c8b6b32fe905c7df786704c75f09ef11998c2bbba55', '\xab29f9edb0d6558c0416bd09357ab079cea5ec85439631e19e48666e8acc21c6'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 44, '01a2b06e-e340-706d-b8ae-52ae445e6018', 32, 'VOTE_CAST', '2026-12-26 03:39:48.574521+00', '01a2b06e-e320-70a1-beda-01b52f15b6e8', '{"at":"2026-12-26T03:39:48.574521Z","body":{"ballotId":"01a2b06e-e947-709a-828e-16160e38d2d9","choice":"AGAINST","delegationId":"01a2b06e-e331-7043-8c46-fae70b98f9fe","source":"DEVICE","tally":{"abstain":0,"against":1,"for":3},"turnout":{"eligible":10,"present":10,"voted":4}},"by":"01a2b06e-e320-70a1-beda-01b52f15b6e8","kind":"VOTE_CAST","number":44,"omitted":0,"record":{"vote_record":[{"at":"2026-12-26T03:39:48.569437Z","ballot_id":"01a2b06e-e947-709a-828e-16160e38d2d9","choice":"AGAINST","delegate_id":"01a2b06e-e339-707f-883f-f723b916ed46","delegation_id":"01a2b06e-e331-7043-8c46-fae70b98f9fe","number":1,"participation_id":"01a2b06e-e320-70a2-93f2-a072c3252bab","source":"DEVICE"}]},"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":"01a2b06e-e340-706d-b8ae-52ae445e6018","topicNumber":32}', '\xab29f9edb0d6558c0416bd09357ab079cea5ec85439631e19e48666e8acc21c6', '\xecb00698c8540396d42a8ae612a02c83762e92406221f5e48ea705b575c6b2a6'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 45, '01a2b06e-e340-706d-b8ae-52ae445e6018', 33, 'VOTE_CAST', '2026-12-26 03:39:48.608212+00', '01a2b06e-e320-70a3-a48c-6629914d01a6', '{"at":"2026-12-26T03:39:48.608212Z","body":{"ballotId":"01a2b06e-e947-709a-828e-16160e38d2d9","choice":"AGAINST","delegationId":"01a2b06e-e331-7044-b77d-2ed326f6aa4f","source":"DEVICE","tally":{"abstain":0,"against":2,"for":3},"turnout":{"eligible":10,"present":10,"voted":5}},"by":"01a2b06e-e320-70a3-a48c-6629914d01a6","kind":"VOTE_CAST","number":45,"omitted":0,"record":{"vote_record":[{"at":"2026-12-26T03:39:48.604420Z","ballot_id":"01a2b06e-e947-709a-828e-16160e38d2d9","choice":"AGAINST","delegate_id":"01a2b06e-e339-7080-b990-4082e29361eb","delegation_id":"01a2b06e-e331-7044-b77d-2ed326f6aa4f","number":1,"participation_id":"01a2b06e-e320-70a4-a975-10edc11c65f0","source":"DEVICE"}]},"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":"01a2b06e-e340-706d-b8ae-52ae445e6018","topicNumber":33}', '\xecb00698c8540396d42a8ae612a02c83762e92406221f5e48ea705b575c6b2a6', '\x0eade2f0a417fc4a1b7569d82076f3118f09883c1b8fc3b17d06bd027829e500'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 46, '01a2b06e-e340-706d-b8ae-52ae445e6018', 34, 'VOTE_CAST', '2026-12-26 03:39:48.636112+00', '01a2b06e-e321-70e6-86c0-6d2e340a190e', '{"at":"2026-12-26T03:39:48.636112Z","body":{"ballotId":"01a2b06e-e947-709a-828e-16160e38d2d9","choice":"AGAINST","delegationId":"01a2b06e-e331-7045-8994-bb71ce5475d7","source":"DEVICE","tally":{"abstain":0,"against":3,"for":3},"turnout":{"eligible":10,"present":10,"voted":6}},"by":"01a2b06e-e321-70e6-86c0-6d2e340a190e","kind":"VOTE_CAST","number":46,"omitted":0,"record":{"vote_record":[{"at":"2026-12-26T03:39:48.633977Z","ballot_id":"01a2b06e-e947-709a-828e-16160e38d2d9","choice":"AGAINST","delegate_id":"01a2b06e-e339-7081-a98e-ff425f024f99","delegation_id":"01a2b06e-e331-7045-8994-bb71ce5475d7","number":1,"participation_id":"01a2b06e-e321-70e7-9d9c-863e78be2c9e","source":"DEVICE"}]},"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":"01a2b06e-e340-706d-b8ae-52ae445e6018","topicNumber":34}', '\x0eade2f0a417fc4a1b7569d82076f3118f09883c1b8fc3b17d06bd027829e500', '\x9f097d21c272d1a597ebcc83a66c430419f99b0c40568b1befd23b531890bf68'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 47, '01a2b06e-e340-706d-b8ae-52ae445e6018', 35, 'VOTE_CAST', '2026-12-26 03:39:48.656691+00', '01a2b06e-e321-70e8-94b9-2b96cff7bc0b', '{"at":"2026-12-26T03:39:48.656691Z","body":{"ballotId":"01a2b06e-e947-709a-828e-16160e38d2d9","choice":"AGAINST","delegationId":"01a2b06e-e331-7046-a8ad-27931845d6c2","source":"DEVICE","tally":{"abstain":0,"against":4,"for":3},"turnout":{"eligible":10,"present":10,"voted":7}},"by":"01a2b06e-e321-70e8-94b9-2b96cff7bc0b","kind":"VOTE_CAST","number":47,"omitted":0,"record":{"vote_record":[{"at":"2026-12-26T03:39:48.654977Z","ballot_id":"01a2b06e-e947-709a-828e-16160e38d2d9","choice":"AGAINST","delegate_id":"01a2b06e-e339-7082-b43b-0667408dc815","delegation_id":"01a2b06e-e331-7046-a8ad-27931845d6c2","number":1,"participation_id":"01a2b06e-e321-70e9-8ec0-f1d8d43fdaff","source":"DEVICE"}]},"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":"01a2b06e-e340-706d-b8ae-52ae445e6018","topicNumber":35}', '\x9f097d21c272d1a597ebcc83a66c430419f99b0c40568b1befd23b531890bf68', '\xf401e594ce4f77b495e18549107692eb6332b33f60fcf29977a2168b73d0bbf8'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 48, '01a2b06e-e340-706d-b8ae-52ae445e6018', 36, 'VOTE_CAST', '2026-12-26 03:39:48.677996+00', '01a2b06e-e321-70ea-80a0-39ec802e4418', '{"at":"2026-12-26T03:39:48.677996Z","body":{"ballotId":"01a2b06e-e947-709a-828e-16160e38d2d9","choice":"AGAINST","delegationId":"01a2b06e-e331-7047-af02-2d244f274697","source":"DEVICE","tally":{"abstain":0,"against":5,"for":3},"turnout":{"eligible":10,"present":10,"voted":8}},"by":"01a2b06e-e321-70ea-80a0-39ec802e4418","kind":"VOTE_CAST","number":48,"omitted":0,"record":{"vote_record":[{"at":"2026-12-26T03:39:48.676374Z","ballot_id":"01a2b06e-e947-709a-828e-16160e38d2d9","choice":"AGAINST","delegate_id":"01a2b06e-e339-7083-9a9a-16e53adbf452","delegation_id":"01a2b06e-e331-7047-af02-2d244f274697","number":1,"participation_id":"01a2b06e-e321-70eb-910e-8d826399b37e","source":"DEVICE"}]},"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":"01a2b06e-e340-706d-b8ae-52ae445e6018","topicNumber":36}', '\xf401e594ce4f77b495e18549107692eb6332b33f60fcf29977a2168b73d0bbf8', '\xa5882883cba5195d8336777d9b69e5675f31386007db353866c858d16481e51c'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 49, '01a2b06e-e340-706d-b8ae-52ae445e6018', 37, 'VOTE_CAST', '2026-12-26 03:39:48.708759+00', '01a2b06e-e321-70ec-8c3d-8d5248d4ce44', '{"at":"2026-12-26T03:39:48.708759Z","body":{"ballotId":"01a2b06e-e947-709a-828e-16160e38d2d9","choice":"AGAINST","delegationId":"01a2b06e-e331-7048-b0e9-aad82077c226","source":"DEVICE","tally":{"abstain":0,"against":6,"for":3},"turnout":{"eligible":10,"present":10,"voted":9}},"by":"01a2b06e-e321-70ec-8c3d-8d5248d4ce44","kind":"VOTE_CAST","number":49,"omitted":0,"record":{"vote_record":[{"at":"2026-12-26T03:39:48.707015Z","ballot_id":"01a2b06e-e947-709a-828e-16160e38d2d9","choice":"AGAINST","delegate_id":"01a2b06e-e339-7084-8845-8a95ab17d825","delegation_id":"01a2b06e-e331-7048-b0e9-aad82077c226","number":1,"participation_id":"01a2b06e-e321-70ed-bfba-a84b3c4badac","source":"DEVICE"}]},"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":"01a2b06e-e340-706d-b8ae-52ae445e6018","topicNumber":37}', '\xa5882883cba5195d8336777d9b69e5675f31386007db353866c858d16481e51c', '\xfa18e40bcace2b040caccda29a38862a2da0c2edc35f2ec35c3e9adca5004e2a'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 50, '01a2b06e-e340-706d-b8ae-52ae445e6018', 38, 'VOTE_CAST', '2026-12-26 03:39:48.734245+00', '01a2b06e-e321-70ee-955f-ffda7bcf0d17', '{"at":"2026-12-26T03:39:48.734245Z","body":{"ballotId":"01a2b06e-e947-709a-828e-16160e38d2d9","choice":"AGAINST","delegationId":"01a2b06e-e331-7049-84b7-90dfe449cc07","source":"DEVICE","tally":{"abstain":0,"against":7,"for":3},"turnout":{"eligible":10,"present":10,"voted":10}},"by":"01a2b06e-e321-70ee-955f-ffda7bcf0d17","kind":"VOTE_CAST","number":50,"omitted":0,"record":{"vote_record":[{"at":"2026-12-26T03:39:48.732486Z","ballot_id":"01a2b06e-e947-709a-828e-16160e38d2d9","choice":"AGAINST","delegate_id":"01a2b06e-e339-7085-bf59-63e0760afb8a","delegation_id":"01a2b06e-e331-7049-84b7-90dfe449cc07","number":1,"participation_id":"01a2b06e-e321-70ef-a39b-a094566613a2","source":"DEVICE"}]},"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":"01a2b06e-e340-706d-b8ae-52ae445e6018","topicNumber":38}', '\xfa18e40bcace2b040caccda29a38862a2da0c2edc35f2ec35c3e9adca5004e2a', '\x4a40f2c7e1a90f77ed7a755d407bfc49f237d9ffd8ae6c2fbfdad870bd728573'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 51, '01a2b06e-e340-706d-b8ae-52ae445e6018', 39, 'BALLOT_CLOSED', '2026-12-26 03:39:48.776519+00', '01a2b06e-e321-70f2-93e4-6245f1561f44', '{"at":"2026-12-26T03:39:48.776519Z","body":{"ballotId":"01a2b06e-e947-709a-828e-16160e38d2d9","outcome":"NOT_ADOPTED","tally":{"abstain":0,"against":7,"for":3},"turnout":{"eligible":10,"present":10,"voted":10}},"by":"01a2b06e-e321-70f2-93e4-6245f1561f44","kind":"BALLOT_CLOSED","number":51,"omitted":0,"record":{"decision":[{"abstentions":0,"ballot_id":"01a2b06e-e947-709a-828e-16160e38d2d9","citation":"Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.","decided_at":"2026-12-26T03:39:48.771603Z","eligible":10,"explanation":"Not adopted: 3 for, 7 against, 0 abstentions, 0 of 10 entitled did not vote. Simple majority: 3 < 7. 10 of 10 delegations were present; the quorum is 6.","majority":"SIMPLE","margin":-5,"members":10,"objections":0,"outcome":"NOT_ADOPTED","papers":null,"present_at_close":10,"present_at_open":10,"proof_hash":"cc77b973dc88cd6ac44b4f1317961b3ce45cee64675eb94e3486c8d1ea395673","quorum":6,"quorum_base":10,"roll_hash":"c75ab25a9be3d0e89c2b1510f6a363cf4dc79baa21cf0e75270dc57a5fd5492e","threshold":8,"votes_against":7,"votes_for":3}]},"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":"01a2b06e-e340-706d-b8ae-52ae445e6018","topicNumber":39}', '\x4a40f2c7e1a90f77ed7a755d407bfc49f237d9ffd8ae6c2fbfdad870bd728573', '\xd206ab8d7ba0b5d476548a7fadaf329fd53b1cb4e17a690550e33ccfe0c2afc3'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 52, '01a2b06e-e340-706d-b8ae-52ae445e6018', 40, 'DECISION_DECLARED', '2026-12-26 03:39:48.798084+00', '01a2b06e-e321-70f2-93e4-6245f1561f44', '{"at":"2026-12-26T03:39:48.798084Z","body":{"ballotId":"01a2b06e-e947-709a-828e-16160e38d2d9"},"by":"01a2b06e-e321-70f2-93e4-6245f1561f44","kind":"DECISION_DECLARED","number":52,"omitted":0,"record":null,"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":"01a2b06e-e340-706d-b8ae-52ae445e6018","topicNumber":40}', '\xd206ab8d7ba0b5d476548a7fadaf329fd53b1cb4e17a690550e33ccfe0c2afc3', '\x0d10bb480cb7326caf67a7c3089828a82c8f8564e6af47811f51a7ae41e4816c'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 53, '01a2b06e-e340-706d-b8ae-52ae445e6018', 41, 'BALLOT_OPENED', '2026-12-26 03:39:48.85026+00', '01a2b06e-e321-70f2-93e4-6245f1561f44', '{"at":"2026-12-26T03:39:48.850260Z","body":{"ballotId":"01a2b06e-eacc-7046-ab0a-594680211324","turnout":{"eligible":10,"present":10,"voted":0}},"by":"01a2b06e-e321-70f2-93e4-6245f1561f44","kind":"BALLOT_OPENED","number":53,"omitted":0,"record":{"ballot":[{"amendment_id":null,"id":"01a2b06e-eacc-7046-ab0a-594680211324","majority":"SIMPLE","members":10,"mode":"SECRET","opened_at":"2026-12-26T03:39:48.830831Z","opened_by_id":"01a2b06e-e321-70f3-bb53-7f968578cea4","present_at_open":10,"question":"Shall RIVERS/1/PL/R.3, “Seat of the secretariat”, be adopted?","quorum_base":10,"recommendation_id":"01a2b06e-e369-7020-989b-de4b5dca8789","round_table_id":"01a2b06e-e340-706d-b8ae-52ae445e6018","rule_set_id":"01a2b06e-e317-70d9-8374-a9969111d653","subject_hash":"b11708052fa973049002070023783f58631a82e57d26dfacb8992d1ecca38bb7","supersedes_id":null,"version_hash":"2e319350af311e956f75d97e410d11c4a52f996d9e1e725ee6c856b370c3e602","version_number":1}]},"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":"01a2b06e-e340-706d-b8ae-52ae445e6018","topicNumber":41}', '\x0d10bb480cb7326caf67a7c3089828a82c8f8564e6af47811f51a7ae41e4816c', '\xa46a26a450f12186f3c8fb36d191ee201c3acac64c69781f7888e688f2ece0ff'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 54, '01a2b06e-e340-706d-b8ae-52ae445e6018', 44, 'BALLOT_CLOSED', '2026-12-26 03:39:49.239259+00', '01a2b06e-e321-70f2-93e4-6245f1561f44', '{"at":"2026-12-26T03:39:49.239259Z","body":{"ballotId":"01a2b06e-eacc-7046-ab0a-594680211324","outcome":"ADOPTED","papersHash":"61dffb53d1268d8f198de2bc3d920180f2403259397858a7b27ae77d512ba557","tally":{"abstain":0,"against":3,"for":7},"turnout":{"eligible":10,"present":10,"voted":10}},"by":"01a2b06e-e321-70f2-93e4-6245f1561f44","kind":"BALLOT_CLOSED","number":54,"omitted":2,"record":{"decision":[{"abstentions":0,"ballot_id":"01a2b06e-eacc-7046-ab0a-594680211324","citation":"Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.","decided_at":"2026-12-26T03:39:49.234339Z","eligible":10,"explanation":"Adopted: 7 for, 3 against, 0 abstentions, 0 of 10 entitled did not vote. Simple majority: 7 > 3. 10 of 10 delegations were present; the quorum is 6.","majority":"SIMPLE","margin":3,"members":10,"objections":0,"outcome":"ADOPTED","papers":10,"present_at_close":10,"present_at_open":10,"proof_hash":"74943d2bc1b37300cbd493d131ca8d3e562d59345c4452851314e7eb4463260b","quorum":6,"quorum_base":10,"roll_hash":"682fe2ec77581563d62ef04ed75414a62bb543a04a47ae300f6e8c44aa9c4851","threshold":4,"votes_against":3,"votes_for":7}]},"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":"01a2b06e-e340-706d-b8ae-52ae445e6018","topicNumber":44}', '\xa46a26a450f12186f3c8fb36d191ee201c3acac64c69781f7888e688f2ece0ff', '\xeccf99745c3465e48cecf30325eff834e394def37d5bbacc1c39b11d79a65198'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 57, '01a2b06e-e2fa-700a-879e-993312394b17', 13, 'EVENTS_KEPT', '2026-12-26 03:39:53.048341+00', NULL, '{"at":"2026-12-26T03:39:53.048341Z","body":{"days":36500},"by":null,"kind":"EVENTS_KEPT","number":57,"omitted":0,"record":null,"scope":"01a2b06e-e2fa-700a-879e-993312394b17","topic":"01a2b06e-e2fa-700a-879e-993312394b17","topicNumber":13}', '\x53c572677a727074be161fae59c16c8ac40ad6f524ff960d2e275bbccb3d9993', '\x07977d3d1598a33ce19147b443155cfa30015919401324761adf3f6d78465cfb'),
	('01a2b06e-f5ce-702c-aed4-1e4e37d964e1', 0, NULL, NULL, 'TRAIL_BEGUN', '2026-12-26 03:39:58.226738+00', NULL, '{"at":"2026-12-26T03:39:58.226738Z","body":{"beginnings":[],"existed":{"recommendation_text":{"each":{"01a2b06e-f60b-70a0-aaa7-29f3805a3ff2|EN":"10ba9675f5423690d144daf12e7b7365d2390a99dfa767686869e29cba571716","01a2b06e-f60c-70ce-86e6-8c8f6c0c3ddc|EN":"70476480ec3d60f9666acb9aeda05c629cfba48ac8dc02b9e837ab257be5d69f","01a2b06e-f60c-70d1-a149-4aaef9dd6b58|EN":"dcdf86cd7f157a4811a5f1c41cb3c0197bcc6f4ab430194e4339ce0f9271695c","01a2b06e-f60c-70d4-8366-7a724ba6611e|EN":"6351198967c554ff7ef07373f78202689d510dfd9e83640619fc71a35bfc3916","01a2b06e-f60d-706f-8700-a28c05cc94c3|EN":"26f86b01f1259c3530f1728a6c85091c01b1b49de4313d930f1b39a7d8dd449b"},"rows":5},"recommendation_version":{"hash":"0bc1b201822c205a0e0fcf40d9dc24b5fac48d551a6a8c0b46c2a9375691fd46","rows":5}},"format":"rotunda-trail/1","key":{"crv":"Ed25519","kid":"YveadElzwKdU8HQl_mNYlp8aHZNVvKfVIKLrpJyHFLg","kty":"OKP","x":"LIFxpubOySOvQIRwjB0SUACmCEsOEgpnx4jYjTFJ_us"},"omitted":["TURNOUT_CHANGED"],"software":"0.1.0"},"by":null,"kind":"TRAIL_BEGUN","number":0,"omitted":0,"record":null,"scope":"01a2b06e-f5ce-702c-aed4-1e4e37d964e1","topic":null,"topicNumber":null}', '\x0000000000000000000000000000000000000000000000000000000000000000', '\x622f0d18ecffe94c15fb7f3545328af5c2af52ca833712825468294f1292802b'),
	('01a2b06e-f5ce-702c-aed4-1e4e37d964e1', 1, '01a2b06e-f5ce-702c-aed4-1e4e37d964e1', 1, 'CONFERENCE_LOADED', '2026-12-26 03:39:51.741021+00', NULL, '{"at":"2026-12-26T03:39:51.741021Z","body":{"isDemo":false,"people":12,"roundTables":1},"by":null,"kind":"CONFERENCE_LOADED","number":1,"omitted":0,"record":null,"scope":"01a2b06e-f5ce-702c-aed4-1e4e37d964e1","topic":"01a2b06e-f5ce-702c-aed4-1e4e37d964e1","topicNumber":1}', '\x622f0d18ecffe94c15fb7f3545328af5c2af52ca833712825468294f1292802b', '\xbb431f68cd57c7e0a5eabf7b8ebd0adf243def80dd50f4e5f990c56431d8abaf'),
	('01a2b06e-f5ce-702c-aed4-1e4e37d964e1', 2, '01a2b06e-f5ce-702c-aed4-1e4e37d964e1', 2, 'EVENTS_KEPT', '2026-12-26 03:39:54.609091+00', NULL, '{"at":"2026-12-26T03:39:54.609091Z","body":{"days":36500},"by":null,"kind":"EVENTS_KEPT","number":2,"omitted":0,"record":null,"scope":"01a2b06e-f5ce-702c-aed4-1e4e37d964e1","topic":"01a2b06e-f5ce-702c-aed4-1e4e37d964e1","topicNumber":2}', '\xbb431f68cd57c7e0a5eabf7b8ebd0adf243def80dd50f4e5f990c56431d8abaf', '\xa1066445492af258049dada724d961400d9497a6181cc5c2acd33ea9e17bc311');


--
-- Data for Name: trail_head; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.trail_head VALUES
	('01a2b06e-e2fa-700a-879e-993312394b17', 12, '\x6ceb8c3984c47352bb2b7994dc92fca5154279888c475883d8e7e1ee5dafe6fa', 'eyJhbGciOiJFZERTQSIsInR5cCI6InJvdHVuZGEtaGVhZCtqd3MiLCJraWQiOiJZdmVhZEVsendLZFU4SFFsX21OWWxwOGFIWk5WdktmVklLTHJwSnlIRkxnIn0.eyJzY29wZSI6IjAxYTJiMDZlLWUyZmEtNzAwYS04NzllLTk5MzMxMjM5NGIxNyIsIm51bWJlciI6MTIsImhhc2giOiI2Y2ViOGMzOTg0YzQ3MzUyYmIyYjc5OTRkYzkyZmNhNTE1NDI3OTg4OGM0NzU4ODNkOGU3ZTFlZTVkYWZlNmZhIiwiYXQiOiIyMDI2LTEyLTI2VDAzOjM5OjQ3LjQzMzc4NFoifQ.hLKeTvXPNvTelsV6wN--O8XOp3-jkxmV2-MB4D3wsD4d-l6_u1QSM8QSE9gcf6bbL4K6yL3d5k39iqy6xlqWCw', '2026-12-26 03:39:47.433784+00'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 42, '\x51963598ff82276dd2a51c8b6b32fe905c7df786704c75f09ef11998c2bbba55', 'eyJhbGciOiJFZERTQSIsInR5cCI6InJvdHVuZGEtaGVhZCtqd3MiLCJraWQiOiJZdmVhZEVsendLZFU4SFFsX21OWWxwOGFIWk5WdktmVklLTHJwSnlIRkxnIn0.eyJzY29wZSI6IjAxYTJiMDZlLWUyZmEtNzAwYS04NzllLTk5MzMxMjM5NGIxNyIsIm51bWJlciI6NDIsImhhc2giOiI1MTk2MzU5OGZmODIyNzZkZDJhNTFjOGI2YjMyZmU5MDVjN2RmNzg2NzA0Yzc1ZjA5ZWYxMTk5OGMyYmJiYTU1IiwiYXQiOiIyMDI2LTEyLTI2VDAzOjM5OjQ4LjUxMzgzMVoifQ.cd3uHf2lyJgVah6Yef_ItfhAqSPMNRfI3Ou9h4iMKzJGA3w4KsXdT-aK_u-7RFz2KgwXbn1_DW9KSGKcpHroDQ', '2026-12-26 03:39:48.513831+00'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 53, '\xa46a26a450f12186f3c8fb36d191ee201c3acac64c69781f7888e688f2ece0ff', 'eyJhbGciOiJFZERTQSIsInR5cCI6InJvdHVuZGEtaGVhZCtqd3MiLCJraWQiOiJZdmVhZEVsendLZFU4SFFsX21OWWxwOGFIWk5WdktmVklLTHJwSnlIRkxnIn0.eyJzY29wZSI6IjAxYTJiMDZlLWUyZmEtNzAwYS04NzllLTk5MzMxMjM5NGIxNyIsIm51bWJlciI6NTMsImhhc2giOiJhNDZhMjZhNDUwZjEyMTg2ZjNjOGZiMzZkMTkxZWUyMDFjM2FjYWM2NGM2OTc4MWY3ODg4ZTY4OGYyZWNlMGZmIiwiYXQiOiIyMDI2LTEyLTI2VDAzOjM5OjQ4Ljg4NTQ0MloifQ.dYvem-mOsyti-eicipkh4bWMATm94F1md9bOyYJOgTramI-dS0HrJduMRoNmyDjXg71Vy2aDZQfSoA1V95vKAw', '2026-12-26 03:39:48.885442+00'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 54, '\xeccf99745c3465e48cecf30325eff834e394def37d5bbacc1c39b11d79a65198', 'eyJhbGciOiJFZERTQSIsInR5cCI6InJvdHVuZGEtaGVhZCtqd3MiLCJraWQiOiJZdmVhZEVsendLZFU4SFFsX21OWWxwOGFIWk5WdktmVklLTHJwSnlIRkxnIn0.eyJzY29wZSI6IjAxYTJiMDZlLWUyZmEtNzAwYS04NzllLTk5MzMxMjM5NGIxNyIsIm51bWJlciI6NTQsImhhc2giOiJlY2NmOTk3NDVjMzQ2NWU0OGNlY2YzMDMyNWVmZjgzNGUzOTRkZWYzN2Q1YmJhY2MxYzM5YjExZDc5YTY1MTk4IiwiYXQiOiIyMDI2LTEyLTI2VDAzOjM5OjQ5LjMxNDg4NloifQ.vMj4cm_omXKj8qqf1et4Iad3pOiQEdHSXyuZ4UnQ5vty7HEolTysyBcdesEu0LDPr0QWI_M-Ry6LGg9Q7XOeBg', '2026-12-26 03:39:49.314886+00'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 56, '\x53c572677a727074be161fae59c16c8ac40ad6f524ff960d2e275bbccb3d9993', 'eyJhbGciOiJFZERTQSIsInR5cCI6InJvdHVuZGEtaGVhZCtqd3MiLCJraWQiOiJZdmVhZEVsendLZFU4SFFsX21OWWxwOGFIWk5WdktmVklLTHJwSnlIRkxnIn0.eyJzY29wZSI6IjAxYTJiMDZlLWUyZmEtNzAwYS04NzllLTk5MzMxMjM5NGIxNyIsIm51bWJlciI6NTYsImhhc2giOiI1M2M1NzI2NzdhNzI3MDc0YmUxNjFmYWU1OWMxNmM4YWM0MGFkNmY1MjRmZjk2MGQyZTI3NWJiY2NiM2Q5OTkzIiwiYXQiOiIyMDI2LTEyLTI2VDAzOjM5OjQ5LjQzODUwM1oifQ.ovH1GCEOjLee9GgoDLWbvzIPa0wo-dnosnb-18sziwo4pgRh_dgiqZczEZmZdifLz-525gWn2pC2aVMfUob4Cw', '2026-12-26 03:39:49.438503+00'),
	('01a2b06e-e2fa-700a-879e-993312394b17', 57, '\x07977d3d1598a33ce19147b443155cfa30015919401324761adf3f6d78465cfb', 'eyJhbGciOiJFZERTQSIsInR5cCI6InJvdHVuZGEtaGVhZCtqd3MiLCJraWQiOiJZdmVhZEVsendLZFU4SFFsX21OWWxwOGFIWk5WdktmVklLTHJwSnlIRkxnIn0.eyJzY29wZSI6IjAxYTJiMDZlLWUyZmEtNzAwYS04NzllLTk5MzMxMjM5NGIxNyIsIm51bWJlciI6NTcsImhhc2giOiIwNzk3N2QzZDE1OThhMzNjZTE5MTQ3YjQ0MzE1NWNmYTMwMDE1OTE5NDAxMzI0NzYxYWRmM2Y2ZDc4NDY1Y2ZiIiwiYXQiOiIyMDI2LTEyLTI2VDAzOjM5OjU4LjIzOTgxOVoifQ.DVC63ZVkcebee7BcmJ3nzC8us68ItTkyyd7y0JARdMTr6HhILj2XCBmQITAOYLOZjegPDAgJ7QgZgtZHj6muDg', '2026-12-26 03:39:58.239819+00'),
	('01a2b06e-f5ce-702c-aed4-1e4e37d964e1', 2, '\xa1066445492af258049dada724d961400d9497a6181cc5c2acd33ea9e17bc311', 'eyJhbGciOiJFZERTQSIsInR5cCI6InJvdHVuZGEtaGVhZCtqd3MiLCJraWQiOiJZdmVhZEVsendLZFU4SFFsX21OWWxwOGFIWk5WdktmVklLTHJwSnlIRkxnIn0.eyJzY29wZSI6IjAxYTJiMDZlLWY1Y2UtNzAyYy1hZWQ0LTFlNGUzN2Q5NjRlMSIsIm51bWJlciI6MiwiaGFzaCI6ImExMDY2NDQ1NDkyYWYyNTgwNDlkYWRhNzI0ZDk2MTQwMGQ5NDk3YTYxODFjYzVjMmFjZDMzZWE5ZTE3YmMzMTEiLCJhdCI6IjIwMjYtMTItMjZUMDM6Mzk6NTguMjQ1MzM2WiJ9.OTx3Cr9GTxjaI8-sz08Mr9tB__dA8k-XtiLJ73kkA94-5a-O5Lc6GOKi6Nlm1dxxnbcJHInwY8FxK1orDA9qDg', '2026-12-26 03:39:58.245336+00');


--
-- Data for Name: vote; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.vote VALUES
	('01a2b06e-e750-701c-9b5f-c60fe303b6c1', '01a2b06e-e331-7040-8487-011d82a9a6b0', 'FOR', '2026-12-26 03:39:48.024985+00', '01a2b06e-e339-707c-8860-ffa9acaaa28d', 'DEVICE'),
	('01a2b06e-e750-701c-9b5f-c60fe303b6c1', '01a2b06e-e331-7041-9ccd-5c636331cdad', 'FOR', '2026-12-26 03:39:48.064151+00', '01a2b06e-e339-707d-bc80-52442c7fe0b0', 'DEVICE'),
	('01a2b06e-e750-701c-9b5f-c60fe303b6c1', '01a2b06e-e331-7042-921c-46527f57384f', 'FOR', '2026-12-26 03:39:48.08964+00', '01a2b06e-e339-707e-aa4d-510937228fb1', 'DEVICE'),
	('01a2b06e-e750-701c-9b5f-c60fe303b6c1', '01a2b06e-e331-7043-8c46-fae70b98f9fe', 'FOR', '2026-12-26 03:39:48.114532+00', '01a2b06e-e339-707f-883f-f723b916ed46', 'DEVICE'),
	('01a2b06e-e750-701c-9b5f-c60fe303b6c1', '01a2b06e-e331-7044-b77d-2ed326f6aa4f', 'FOR', '2026-12-26 03:39:48.154813+00', '01a2b06e-e339-7080-b990-4082e29361eb', 'DEVICE'),
	('01a2b06e-e750-701c-9b5f-c60fe303b6c1', '01a2b06e-e331-7045-8994-bb71ce5475d7', 'FOR', '2026-12-26 03:39:48.183101+00', '01a2b06e-e339-7081-a98e-ff425f024f99', 'DEVICE'),
	('01a2b06e-e750-701c-9b5f-c60fe303b6c1', '01a2b06e-e331-7046-a8ad-27931845d6c2', 'FOR', '2026-12-26 03:39:48.202099+00', '01a2b06e-e339-7082-b43b-0667408dc815', 'DEVICE'),
	('01a2b06e-e750-701c-9b5f-c60fe303b6c1', '01a2b06e-e331-7047-af02-2d244f274697', 'FOR', '2026-12-26 03:39:48.222637+00', '01a2b06e-e339-7083-9a9a-16e53adbf452', 'DEVICE'),
	('01a2b06e-e750-701c-9b5f-c60fe303b6c1', '01a2b06e-e331-7048-b0e9-aad82077c226', 'AGAINST', '2026-12-26 03:39:48.246053+00', '01a2b06e-e339-7084-8845-8a95ab17d825', 'DEVICE'),
	('01a2b06e-e750-701c-9b5f-c60fe303b6c1', '01a2b06e-e331-7049-84b7-90dfe449cc07', 'AGAINST', '2026-12-26 03:39:48.268359+00', '01a2b06e-e339-7085-bf59-63e0760afb8a', 'DEVICE'),
	('01a2b06e-e947-709a-828e-16160e38d2d9', '01a2b06e-e331-7040-8487-011d82a9a6b0', 'FOR', '2026-12-26 03:39:48.478847+00', '01a2b06e-e339-707c-8860-ffa9acaaa28d', 'DEVICE'),
	('01a2b06e-e947-709a-828e-16160e38d2d9', '01a2b06e-e331-7041-9ccd-5c636331cdad', 'FOR', '2026-12-26 03:39:48.497722+00', '01a2b06e-e339-707d-bc80-52442c7fe0b0', 'DEVICE'),
	('01a2b06e-e947-709a-828e-16160e38d2d9', '01a2b06e-e331-7042-921c-46527f57384f', 'FOR', '2026-12-26 03:39:48.518599+00', '01a2b06e-e339-707e-aa4d-510937228fb1', 'DEVICE'),
	('01a2b06e-e947-709a-828e-16160e38d2d9', '01a2b06e-e331-7043-8c46-fae70b98f9fe', 'AGAINST', '2026-12-26 03:39:48.569437+00', '01a2b06e-e339-707f-883f-f723b916ed46', 'DEVICE'),
	('01a2b06e-e947-709a-828e-16160e38d2d9', '01a2b06e-e331-7044-b77d-2ed326f6aa4f', 'AGAINST', '2026-12-26 03:39:48.60442+00', '01a2b06e-e339-7080-b990-4082e29361eb', 'DEVICE'),
	('01a2b06e-e947-709a-828e-16160e38d2d9', '01a2b06e-e331-7045-8994-bb71ce5475d7', 'AGAINST', '2026-12-26 03:39:48.633977+00', '01a2b06e-e339-7081-a98e-ff425f024f99', 'DEVICE'),
	('01a2b06e-e947-709a-828e-16160e38d2d9', '01a2b06e-e331-7046-a8ad-27931845d6c2', 'AGAINST', '2026-12-26 03:39:48.654977+00', '01a2b06e-e339-7082-b43b-0667408dc815', 'DEVICE'),
	('01a2b06e-e947-709a-828e-16160e38d2d9', '01a2b06e-e331-7047-af02-2d244f274697', 'AGAINST', '2026-12-26 03:39:48.676374+00', '01a2b06e-e339-7083-9a9a-16e53adbf452', 'DEVICE'),
	('01a2b06e-e947-709a-828e-16160e38d2d9', '01a2b06e-e331-7048-b0e9-aad82077c226', 'AGAINST', '2026-12-26 03:39:48.707015+00', '01a2b06e-e339-7084-8845-8a95ab17d825', 'DEVICE'),
	('01a2b06e-e947-709a-828e-16160e38d2d9', '01a2b06e-e331-7049-84b7-90dfe449cc07', 'AGAINST', '2026-12-26 03:39:48.732486+00', '01a2b06e-e339-7085-bf59-63e0760afb8a', 'DEVICE');


--
-- Data for Name: vote_intention; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: vote_record; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.vote_record VALUES
	('01a2b06e-e750-701c-9b5f-c60fe303b6c1', '01a2b06e-e331-7040-8487-011d82a9a6b0', 1, 'FOR', '2026-12-26 03:39:48.024985+00', '01a2b06e-e320-709c-94a7-1048814045f3', NULL, 'DEVICE'),
	('01a2b06e-e750-701c-9b5f-c60fe303b6c1', '01a2b06e-e331-7041-9ccd-5c636331cdad', 1, 'FOR', '2026-12-26 03:39:48.064151+00', '01a2b06e-e320-709e-8704-897f19dd59a2', NULL, 'DEVICE'),
	('01a2b06e-e750-701c-9b5f-c60fe303b6c1', '01a2b06e-e331-7042-921c-46527f57384f', 1, 'FOR', '2026-12-26 03:39:48.08964+00', '01a2b06e-e320-70a0-a25e-c13b305c7891', NULL, 'DEVICE'),
	('01a2b06e-e750-701c-9b5f-c60fe303b6c1', '01a2b06e-e331-7043-8c46-fae70b98f9fe', 1, 'FOR', '2026-12-26 03:39:48.114532+00', '01a2b06e-e320-70a2-93f2-a072c3252bab', NULL, 'DEVICE'),
	('01a2b06e-e750-701c-9b5f-c60fe303b6c1', '01a2b06e-e331-7044-b77d-2ed326f6aa4f', 1, 'FOR', '2026-12-26 03:39:48.154813+00', '01a2b06e-e320-70a4-a975-10edc11c65f0', NULL, 'DEVICE'),
	('01a2b06e-e750-701c-9b5f-c60fe303b6c1', '01a2b06e-e331-7045-8994-bb71ce5475d7', 1, 'FOR', '2026-12-26 03:39:48.183101+00', '01a2b06e-e321-70e7-9d9c-863e78be2c9e', NULL, 'DEVICE'),
	('01a2b06e-e750-701c-9b5f-c60fe303b6c1', '01a2b06e-e331-7046-a8ad-27931845d6c2', 1, 'FOR', '2026-12-26 03:39:48.202099+00', '01a2b06e-e321-70e9-8ec0-f1d8d43fdaff', NULL, 'DEVICE'),
	('01a2b06e-e750-701c-9b5f-c60fe303b6c1', '01a2b06e-e331-7047-af02-2d244f274697', 1, 'FOR', '2026-12-26 03:39:48.222637+00', '01a2b06e-e321-70eb-910e-8d826399b37e', NULL, 'DEVICE'),
	('01a2b06e-e750-701c-9b5f-c60fe303b6c1', '01a2b06e-e331-7048-b0e9-aad82077c226', 1, 'AGAINST', '2026-12-26 03:39:48.246053+00', '01a2b06e-e321-70ed-bfba-a84b3c4badac', NULL, 'DEVICE'),
	('01a2b06e-e750-701c-9b5f-c60fe303b6c1', '01a2b06e-e331-7049-84b7-90dfe449cc07', 1, 'AGAINST', '2026-12-26 03:39:48.268359+00', '01a2b06e-e321-70ef-a39b-a094566613a2', NULL, 'DEVICE'),
	('01a2b06e-e947-709a-828e-16160e38d2d9', '01a2b06e-e331-7040-8487-011d82a9a6b0', 1, 'FOR', '2026-12-26 03:39:48.478847+00', '01a2b06e-e320-709c-94a7-1048814045f3', NULL, 'DEVICE'),
	('01a2b06e-e947-709a-828e-16160e38d2d9', '01a2b06e-e331-7041-9ccd-5c636331cdad', 1, 'FOR', '2026-12-26 03:39:48.497722+00', '01a2b06e-e320-709e-8704-897f19dd59a2', NULL, 'DEVICE'),
	('01a2b06e-e947-709a-828e-16160e38d2d9', '01a2b06e-e331-7042-921c-46527f57384f', 1, 'FOR', '2026-12-26 03:39:48.518599+00', '01a2b06e-e320-70a0-a25e-c13b305c7891', NULL, 'DEVICE'),
	('01a2b06e-e947-709a-828e-16160e38d2d9', '01a2b06e-e331-7043-8c46-fae70b98f9fe', 1, 'AGAINST', '2026-12-26 03:39:48.569437+00', '01a2b06e-e320-70a2-93f2-a072c3252bab', NULL, 'DEVICE'),
	('01a2b06e-e947-709a-828e-16160e38d2d9', '01a2b06e-e331-7044-b77d-2ed326f6aa4f', 1, 'AGAINST', '2026-12-26 03:39:48.60442+00', '01a2b06e-e320-70a4-a975-10edc11c65f0', NULL, 'DEVICE'),
	('01a2b06e-e947-709a-828e-16160e38d2d9', '01a2b06e-e331-7045-8994-bb71ce5475d7', 1, 'AGAINST', '2026-12-26 03:39:48.633977+00', '01a2b06e-e321-70e7-9d9c-863e78be2c9e', NULL, 'DEVICE'),
	('01a2b06e-e947-709a-828e-16160e38d2d9', '01a2b06e-e331-7046-a8ad-27931845d6c2', 1, 'AGAINST', '2026-12-26 03:39:48.654977+00', '01a2b06e-e321-70e9-8ec0-f1d8d43fdaff', NULL, 'DEVICE'),
	('01a2b06e-e947-709a-828e-16160e38d2d9', '01a2b06e-e331-7047-af02-2d244f274697', 1, 'AGAINST', '2026-12-26 03:39:48.676374+00', '01a2b06e-e321-70eb-910e-8d826399b37e', NULL, 'DEVICE'),
	('01a2b06e-e947-709a-828e-16160e38d2d9', '01a2b06e-e331-7048-b0e9-aad82077c226', 1, 'AGAINST', '2026-12-26 03:39:48.707015+00', '01a2b06e-e321-70ed-bfba-a84b3c4badac', NULL, 'DEVICE'),
	('01a2b06e-e947-709a-828e-16160e38d2d9', '01a2b06e-e331-7049-84b7-90dfe449cc07', 1, 'AGAINST', '2026-12-26 03:39:48.732486+00', '01a2b06e-e321-70ef-a39b-a094566613a2', NULL, 'DEVICE');


--
-- Data for Name: voting_right_record; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Name: migration_id_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.migration_id_seq', 22, true);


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
-- Name: account account_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.account
    ADD CONSTRAINT account_id_pk PRIMARY KEY (id);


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
    ADD CONSTRAINT agenda_item_round_table_id_position_key UNIQUE (round_table_id, "position");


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
-- Name: amendment amendment_recommendation_id_number_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.amendment
    ADD CONSTRAINT amendment_recommendation_id_number_key UNIQUE (recommendation_id, number);


--
-- Name: annulment annulment_ballot_id_number_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.annulment
    ADD CONSTRAINT annulment_ballot_id_number_pk PRIMARY KEY (ballot_id, number);


--
-- Name: appointment appointment_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.appointment
    ADD CONSTRAINT appointment_id_pk PRIMARY KEY (id);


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
-- Name: client_mutation client_mutation_account_id_key_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.client_mutation
    ADD CONSTRAINT client_mutation_account_id_key_pk PRIMARY KEY (account_id, key);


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
-- Name: country country_code_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.country
    ADD CONSTRAINT country_code_pk PRIMARY KEY (code);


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
-- Name: delegation delegation_id_conference_id_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.delegation
    ADD CONSTRAINT delegation_id_conference_id_key UNIQUE (id, conference_id);


--
-- Name: delegation delegation_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.delegation
    ADD CONSTRAINT delegation_id_pk PRIMARY KEY (id);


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
-- Name: migration migration_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.migration
    ADD CONSTRAINT migration_id_pk PRIMARY KEY (id);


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
-- Name: presence_record presence_record_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.presence_record
    ADD CONSTRAINT presence_record_id_pk PRIMARY KEY (id);


--
-- Name: read_in read_in_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.read_in
    ADD CONSTRAINT read_in_id_pk PRIMARY KEY (id);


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
-- Name: region region_id_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.region
    ADD CONSTRAINT region_id_pk PRIMARY KEY (id);


--
-- Name: region region_series_id_code_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.region
    ADD CONSTRAINT region_series_id_code_key UNIQUE (series_id, code);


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
-- Name: access_code_account_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX access_code_account_id_idx ON public.access_code USING btree (account_id);


--
-- Name: agenda_item_one_under_discussion; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX agenda_item_one_under_discussion ON public.agenda_item USING btree (round_table_id) WHERE (state = 'UNDER_DISCUSSION'::text);


--
-- Name: amendment_one_put_to_vote; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX amendment_one_put_to_vote ON public.amendment USING btree (recommendation_id) WHERE (state = 'PUT_TO_VOTE'::text);


--
-- Name: annulment_one_standing; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX annulment_one_standing ON public.annulment USING btree (ballot_id) WHERE (withdrawn_at IS NULL);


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
-- Name: ballot_eligibility_called_in_order; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX ballot_eligibility_called_in_order ON public.ballot_eligibility USING btree (ballot_id, call_order) WHERE (call_order IS NOT NULL);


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
-- Name: comment_recommendation_id_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX comment_recommendation_id_id_idx ON public.comment USING btree (recommendation_id, id);


--
-- Name: conclusion_item_recommendation_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX conclusion_item_recommendation_id_idx ON public.conclusion_item USING btree (recommendation_id);


--
-- Name: conference_rule_set_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX conference_rule_set_id_idx ON public.conference USING btree (rule_set_id);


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
-- Name: delegation_region_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX delegation_region_id_idx ON public.delegation USING btree (region_id);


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
-- Name: participation_conference_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX participation_conference_id_idx ON public.participation USING btree (conference_id);


--
-- Name: presence_record_seat_id_delegate_id_number_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX presence_record_seat_id_delegate_id_number_idx ON public.presence_record USING btree (seat_id, delegate_id, number);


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

CREATE UNIQUE INDEX seat_one_region ON public.seat USING btree (delegation_id) WHERE (table_kind = 'REGIONAL'::text);


--
-- Name: sign_in_session_access_code_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX sign_in_session_access_code_id_idx ON public.sign_in_session USING btree (access_code_id);


--
-- Name: sign_in_session_account_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX sign_in_session_account_id_idx ON public.sign_in_session USING btree (account_id);


--
-- Name: sponsorship_delegation_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX sponsorship_delegation_id_idx ON public.sponsorship USING btree (delegation_id);


--
-- Name: sponsorship_once; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX sponsorship_once ON public.sponsorship USING btree (recommendation_id, delegation_id) WHERE (withdrawn_at IS NULL);


--
-- Name: vote_record_key; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX vote_record_key ON public.vote_record USING btree (ballot_id, participation_id, client_mutation_id) WHERE (client_mutation_id IS NOT NULL);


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

CREATE TRIGGER amendment_settled BEFORE UPDATE ON public.amendment FOR EACH ROW WHEN (((old.settled_at IS NOT NULL) AND (NOT ((old.state = 'REJECTED'::text) AND (new.state = 'IN_ORDER'::text))))) EXECUTE FUNCTION public.refuse_change();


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
-- Name: ballot ballot_keeps_subject; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER ballot_keeps_subject BEFORE UPDATE OF amendment_id, subject, subject_hash, recommendation_id, version_number ON public.ballot FOR EACH ROW WHEN ((((((new.amendment_id IS DISTINCT FROM old.amendment_id) OR (new.subject IS DISTINCT FROM old.subject)) OR (new.subject_hash IS DISTINCT FROM old.subject_hash)) OR (new.recommendation_id IS DISTINCT FROM old.recommendation_id)) OR (new.version_number IS DISTINCT FROM old.version_number))) EXECUTE FUNCTION public.ballot_keeps_subject();


--
-- Name: ballot ballot_moves_forward; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER ballot_moves_forward BEFORE DELETE OR UPDATE ON public.ballot FOR EACH ROW EXECUTE FUNCTION public.ballot_moves_forward();


--
-- Name: ballot ballot_never_deleted; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER ballot_never_deleted BEFORE TRUNCATE ON public.ballot FOR EACH STATEMENT EXECUTE FUNCTION public.refuse_change();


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

CREATE TRIGGER recommendation_text_settled BEFORE DELETE OR UPDATE ON public.recommendation_text FOR EACH ROW WHEN ((old.conformity <> 'DRAFT'::text)) EXECUTE FUNCTION public.refuse_change();


--
-- Name: recommendation_version recommendation_version_append_only; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER recommendation_version_append_only BEFORE DELETE OR UPDATE OR TRUNCATE ON public.recommendation_version FOR EACH STATEMENT EXECUTE FUNCTION public.refuse_change();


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
-- Name: agenda_item agenda_item_round_table_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.agenda_item
    ADD CONSTRAINT agenda_item_round_table_id_fk FOREIGN KEY (round_table_id) REFERENCES public.round_table(id);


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
-- Name: delegation delegation_country_code_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.delegation
    ADD CONSTRAINT delegation_country_code_fk FOREIGN KEY (country_code) REFERENCES public.country(code);


--
-- Name: delegation delegation_region_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.delegation
    ADD CONSTRAINT delegation_region_id_fk FOREIGN KEY (region_id) REFERENCES public.region(id);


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
-- Name: participation participation_account_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.participation
    ADD CONSTRAINT participation_account_id_fk FOREIGN KEY (account_id) REFERENCES public.account(id);


--
-- Name: participation participation_conference_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.participation
    ADD CONSTRAINT participation_conference_id_fk FOREIGN KEY (conference_id) REFERENCES public.conference(id);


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
-- Name: refresh_token refresh_token_session_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.refresh_token
    ADD CONSTRAINT refresh_token_session_id_fk FOREIGN KEY (session_id) REFERENCES public.sign_in_session(id);


--
-- Name: region region_series_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.region
    ADD CONSTRAINT region_series_id_fk FOREIGN KEY (series_id) REFERENCES public.series(id);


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
-- Name: round_table round_table_region_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.round_table
    ADD CONSTRAINT round_table_region_id_fk FOREIGN KEY (region_id) REFERENCES public.region(id);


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
-- PostgreSQL database dump complete
--


