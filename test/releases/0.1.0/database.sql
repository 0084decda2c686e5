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
        IF TG_OP = 'DELETE' OR (OLD.ended_at IS NOT NULL AND NOT (OLD.state_at_item_end IS NOT NULL AND NEW.state_at_item_end IS NULL
            AND (NEW.used_ms, NEW.seconds_allotted, NEW.started_at, NEW.ruling) IS NOT DISTINCT FROM (OLD.used_ms, OLD.seconds_allotted, OLD.started_at, OLD.ruling)
            AND (NEW.state = OLD.state_at_item_end OR (NEW.state, NEW.ended_at) = (OLD.state, OLD.ended_at)))) OR NEW.used_ms < OLD.used_ms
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
    revoked_at timestamp with time zone,
    issuer text,
    subject text,
    email text,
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
-- Name: amendment_text; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.amendment_text (
    amendment_id uuid NOT NULL,
    locale text NOT NULL,
    text text NOT NULL,
    edits jsonb,
    filed_by_id uuid NOT NULL,
    CONSTRAINT amendment_text_size CHECK (((length(text) >= 1) AND (length(text) <= 200000)))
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
    CONSTRAINT ballot_closed_at CHECK (((state = ANY (ARRAY['OPEN'::text, 'LOCKING'::text])) = (closed_at IS NULL))),
    CONSTRAINT ballot_locking_at CHECK (((state <> 'LOCKING'::text) OR ((locking_at IS NOT NULL) AND (closes_at IS NOT NULL)))),
    CONSTRAINT ballot_majority CHECK ((majority = ANY (ARRAY['CONSENSUS'::text, 'SIMPLE'::text, 'TWO_THIRDS'::text, 'ABSOLUTE_OF_MEMBERS'::text, 'TWO_THIRDS_OF_MEMBERS'::text, 'UNANIMITY'::text, 'OTHER'::text]))),
    CONSTRAINT ballot_majority_name CHECK (((majority = 'OTHER'::text) = (majority_name IS NOT NULL))),
    CONSTRAINT ballot_mode CHECK ((mode = ANY (ARRAY['CONSENSUS'::text, 'RECORDED'::text, 'ROLL_CALL'::text, 'SECRET'::text]))),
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
-- Name: bureau_answer; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.bureau_answer (
    id uuid NOT NULL,
    consultation_id uuid NOT NULL,
    delegation_id uuid NOT NULL,
    version integer DEFAULT 0 NOT NULL,
    submitted_at timestamp with time zone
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
    programme_version integer DEFAULT 1 NOT NULL,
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
-- Name: one_time_code; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.one_time_code (
    code_hash bytea NOT NULL,
    link_id uuid NOT NULL,
    subject text NOT NULL,
    expires_at timestamp with time zone NOT NULL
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
    CONSTRAINT paragraph_text_length CHECK (((length(text) >= 1) AND (length(text) <= 200000)))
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
    title_translations jsonb DEFAULT '{}'::jsonb NOT NULL,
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
	('01a2ae7a-ef83-709b-a7a3-693f2cefdf8e', '01a2ae7a-ef81-7097-afc5-9f7280aac965', '\x76577a11c8985666d9341a118a0c180411dabd1ad418ff0e032781641d183a4e', '2026-12-25 18:33:42.021573+00', NULL, '2027-01-08 18:33:40.363+00', NULL, NULL, NULL, NULL),
	('01a2ae7a-f9d8-70b2-9b77-af4bfc7dd3ca', '01a2ae7a-f98a-70ab-ad88-edc157d62276', '\x03d7b80ea6c2d3b60fdf74153f4cf35a57b776dd6145e31d18efa28d8983b3e7', '2026-12-25 18:33:44.665378+00', '01a2ae7a-ef81-7097-afc5-9f7280aac965', '2027-01-08 18:33:44.564+00', NULL, NULL, NULL, NULL),
	('01a2ae7a-fa19-7035-880e-cf8590019914', '01a2ae7a-f98a-7097-bd75-544bc8a47bbe', '\xebc1d9b0357d25823b88747b1810b167ae3fb437ae3bab298a7512100e8b5369', '2026-12-25 18:33:44.730332+00', '01a2ae7a-f98a-70ab-ad88-edc157d62276', '2027-01-08 18:33:44.725+00', NULL, NULL, NULL, NULL),
	('01a2ae7a-fa1a-701a-a9fd-d51a7d28df35', '01a2ae7a-f98a-7099-854e-ce623eed089c', '\x122d3c13e523441ec50d012f9b7adf014e4baadafd793aa4c21000cc1faa915b', '2026-12-25 18:33:44.730836+00', '01a2ae7a-f98a-70ab-ad88-edc157d62276', '2027-01-08 18:33:44.725+00', NULL, NULL, NULL, NULL),
	('01a2ae7a-fa1b-704a-a837-7401f0502664', '01a2ae7a-f98a-709b-bba9-d689c66f8e15', '\xe05f3f4706922142750ffc24c3030df6e3f981129900ce74404b0f1a01b7767b', '2026-12-25 18:33:44.731429+00', '01a2ae7a-f98a-70ab-ad88-edc157d62276', '2027-01-08 18:33:44.725+00', NULL, NULL, NULL, NULL),
	('01a2ae7a-fa1b-704b-851a-abc191b763c7', '01a2ae7a-f98a-709d-b3b4-1dbd8be3be5f', '\x997209b142fa9151802d78eab93138afe21e0660cf675409a60e4f91c4c9bbb7', '2026-12-25 18:33:44.731904+00', '01a2ae7a-f98a-70ab-ad88-edc157d62276', '2027-01-08 18:33:44.725+00', NULL, NULL, NULL, NULL),
	('01a2ae7a-fa1c-704d-a197-e3de1431cff2', '01a2ae7a-f98a-709f-9996-4aa22109dbd9', '\x201f42006955705ed0aaf9c514f997bb570c519b9f5ef877ff1ac7f843a8874e', '2026-12-25 18:33:44.732465+00', '01a2ae7a-f98a-70ab-ad88-edc157d62276', '2027-01-08 18:33:44.725+00', NULL, NULL, NULL, NULL),
	('01a2ae7a-fa1c-704e-a071-1ba386c2466b', '01a2ae7a-f98a-70a1-99dc-4f13b377aadf', '\x19e5d11aeba9544ed915e62466ee44fdac7733f433da2af9e374826a1da08128', '2026-12-25 18:33:44.732961+00', '01a2ae7a-f98a-70ab-ad88-edc157d62276', '2027-01-08 18:33:44.725+00', NULL, NULL, NULL, NULL),
	('01a2ae7a-fa1d-70ee-8eef-6b988c4dd50c', '01a2ae7a-f98a-70a3-a79f-9b82004fd6c1', '\xdccb0fd6d9a9c8b4ce77129e3453532a704b896d4959ba4bed8c96f847d9af35', '2026-12-25 18:33:44.733453+00', '01a2ae7a-f98a-70ab-ad88-edc157d62276', '2027-01-08 18:33:44.725+00', NULL, NULL, NULL, NULL),
	('01a2ae7a-fa1d-70ef-bac0-3d510c895f30', '01a2ae7a-f98a-70a5-ba35-90669ba4477a', '\xe7d85002c46dfca9bd16a0dfe02b3809b0a2576c05586be1438f0846cb79ba61', '2026-12-25 18:33:44.73397+00', '01a2ae7a-f98a-70ab-ad88-edc157d62276', '2027-01-08 18:33:44.725+00', NULL, NULL, NULL, NULL),
	('01a2ae7a-fa1e-708c-9980-f0da5d47dd03', '01a2ae7a-f98a-70a7-bd3b-511f1f08c993', '\x2946b24e9596518cfaed1a9a55959b3eca3105696c56e18a830766293836b080', '2026-12-25 18:33:44.734455+00', '01a2ae7a-f98a-70ab-ad88-edc157d62276', '2027-01-08 18:33:44.725+00', NULL, NULL, NULL, NULL),
	('01a2ae7a-fa1e-708d-8d6b-d74ab37c6a5c', '01a2ae7a-f98a-70a9-b900-a5aedec0e90a', '\xec3c5acb8ce72867bcb5914181eb234123bca95db38adeb1be6b35ce6f096e79', '2026-12-25 18:33:44.734894+00', '01a2ae7a-f98a-70ab-ad88-edc157d62276', '2027-01-08 18:33:44.725+00', NULL, NULL, NULL, NULL),
	('01a2ae7a-fa1f-7033-86ab-4b80a01cba4f', '01a2ae7a-f98a-70ad-8ba7-11ef7b562a71', '\x537f4a039ad84b47b48d7c61c1eb7f087d83db083c8875c384929e553a0c448f', '2026-12-25 18:33:44.735205+00', '01a2ae7a-f98a-70ab-ad88-edc157d62276', '2027-01-08 18:33:44.725+00', NULL, NULL, NULL, NULL);


--
-- Data for Name: account; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.account VALUES
	('01a2ae7a-ef81-7097-afc5-9f7280aac965', 'Administrator', true, '2026-12-25 18:33:42.016331+00', NULL, NULL),
	('01a2ae7a-f98a-7097-bd75-544bc8a47bbe', 'Head of AT', false, '2026-12-25 18:33:44.561899+00', NULL, '01a2ae7a-f974-70bc-b568-ab9121da1289'),
	('01a2ae7a-f98a-7099-854e-ce623eed089c', 'Head of BG', false, '2026-12-25 18:33:44.561899+00', NULL, '01a2ae7a-f974-70bc-b568-ab9121da1289'),
	('01a2ae7a-f98a-709b-bba9-d689c66f8e15', 'Head of CH', false, '2026-12-25 18:33:44.561899+00', NULL, '01a2ae7a-f974-70bc-b568-ab9121da1289'),
	('01a2ae7a-f98a-709d-b3b4-1dbd8be3be5f', 'Head of CZ', false, '2026-12-25 18:33:44.561899+00', NULL, '01a2ae7a-f974-70bc-b568-ab9121da1289'),
	('01a2ae7a-f98a-709f-9996-4aa22109dbd9', 'Head of DE', false, '2026-12-25 18:33:44.561899+00', NULL, '01a2ae7a-f974-70bc-b568-ab9121da1289'),
	('01a2ae7a-f98a-70a1-99dc-4f13b377aadf', 'Head of HR', false, '2026-12-25 18:33:44.561899+00', NULL, '01a2ae7a-f974-70bc-b568-ab9121da1289'),
	('01a2ae7a-f98a-70a3-a79f-9b82004fd6c1', 'Head of HU', false, '2026-12-25 18:33:44.561899+00', NULL, '01a2ae7a-f974-70bc-b568-ab9121da1289'),
	('01a2ae7a-f98a-70a5-ba35-90669ba4477a', 'Head of RO', false, '2026-12-25 18:33:44.561899+00', NULL, '01a2ae7a-f974-70bc-b568-ab9121da1289'),
	('01a2ae7a-f98a-70a7-bd3b-511f1f08c993', 'Head of SI', false, '2026-12-25 18:33:44.561899+00', NULL, '01a2ae7a-f974-70bc-b568-ab9121da1289'),
	('01a2ae7a-f98a-70a9-b900-a5aedec0e90a', 'Head of SK', false, '2026-12-25 18:33:44.561899+00', NULL, '01a2ae7a-f974-70bc-b568-ab9121da1289'),
	('01a2ae7a-f98a-70ab-ad88-edc157d62276', 'Secretariat', false, '2026-12-25 18:33:44.561899+00', NULL, '01a2ae7a-f974-70bc-b568-ab9121da1289'),
	('01a2ae7a-f98a-70ad-8ba7-11ef7b562a71', 'Chair', false, '2026-12-25 18:33:44.561899+00', NULL, '01a2ae7a-f974-70bc-b568-ab9121da1289');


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
	('01a2ae7a-f9b9-7018-9a3f-ea1f21b26daf', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 1, 'Recommendations', 'DECISION', 'UNDER_DISCUSSION', NULL, '{}', NULL);


--
-- Data for Name: agenda_source; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: amendment; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: amendment_acceptance; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: amendment_text; Type: TABLE DATA; Schema: public; Owner: -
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
	('01a2ae7a-f9b4-709b-a74a-ff8fb2484eab', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', '01a2ae7a-f98a-70ae-9ed9-51ef58cd3465', '01a2ae7a-f974-70bc-b568-ab9121da1289', 'FACILITATOR', '2026-12-25 18:33:44.561899+00', NULL);


--
-- Data for Name: audience_question; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: ballot; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.ballot VALUES
	('01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', '01a2ae7a-f9c1-706f-ab72-edd8b44eb89b', 1, '57a2e243d3c187f2b42ddd28d23a92ce44af616ff5c78643bc333e66e1c4b772', 'Shall RIVERS/1/PL/R.1, “One scale for all gauges”, be adopted?', 'RECORDED', 'SIMPLE', 'LIVE', 'DECLARED', '01a2ae7a-f97e-7064-82c2-ab56637d318f', 10, 10, '2026-12-25 18:33:45.183055+00', '01a2ae7a-f98a-70ae-9ed9-51ef58cd3465', NULL, '2026-12-25 18:33:45.450808+00', '01a2ae7a-f98a-70ae-9ed9-51ef58cd3465', '2026-12-25 18:33:45.477758+00', NULL, 10, NULL, NULL, NULL, '1246b4ce07f190979e07ae5469724afa7b56018c6f70b7de5ded6ffcf989e370', '[{"locale":"EN","sha256":"5a8152591f02019bc654941afe6ceb7bcd7ed567e7c845f0a241de9c199685ae"}]', NULL, 1, NULL, '{}', NULL, '{"ar": "هل يُعتمد النص RIVERS/1/PL/R.1 المعنون «One scale for all gauges»؟", "es": "¿Se aprueba el texto RIVERS/1/PL/R.1, «One scale for all gauges»?", "fr": "Faut-il adopter le texte RIVERS/1/PL/R.1, « One scale for all gauges » ?"}'),
	('01a2ae7a-fd21-7042-adf0-53ce6df27c64', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', '01a2ae7a-f9c1-7072-81b5-66edfd01a8f1', 1, 'f1b22c5eac03a412033de2c4d11b789504d87b0287029fa69e388fba52cd1e31', 'Shall RIVERS/1/PL/R.2, “Fees at locks”, be adopted?', 'RECORDED', 'SIMPLE', 'LIVE', 'DECLARED', '01a2ae7a-f97e-7064-82c2-ab56637d318f', 10, 10, '2026-12-25 18:33:45.517251+00', '01a2ae7a-f98a-70ae-9ed9-51ef58cd3465', NULL, '2026-12-25 18:33:45.689038+00', '01a2ae7a-f98a-70ae-9ed9-51ef58cd3465', '2026-12-25 18:33:45.709687+00', NULL, 10, NULL, NULL, NULL, '45f43cfcc15a61152d84529764c918b3146de9c6a736e6bb62784c3d7643284d', '[{"locale":"EN","sha256":"226de27cc5df6e01c27a08fd0ed1a7a1a6e098a79293ce504ea31d69957b5cf9"}]', NULL, 1, NULL, '{}', NULL, '{"ar": "هل يُعتمد النص RIVERS/1/PL/R.2 المعنون «Fees at locks»؟", "es": "¿Se aprueba el texto RIVERS/1/PL/R.2, «Fees at locks»?", "fr": "Faut-il adopter le texte RIVERS/1/PL/R.2, « Fees at locks » ?"}'),
	('01a2ae7a-fe02-7065-b9d8-4945cc8382a6', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', '01a2ae7a-f9c1-7075-ad2f-b14eb74e3428', 1, '2e319350af311e956f75d97e410d11c4a52f996d9e1e725ee6c856b370c3e602', 'Shall RIVERS/1/PL/R.3, “Seat of the secretariat”, be adopted?', 'SECRET', 'SIMPLE', 'LIVE', 'DECLARED', '01a2ae7a-f97e-7064-82c2-ab56637d318f', 10, 10, '2026-12-25 18:33:45.750736+00', '01a2ae7a-f98a-70ae-9ed9-51ef58cd3465', NULL, '2026-12-25 18:33:46.109287+00', '01a2ae7a-f98a-70ae-9ed9-51ef58cd3465', '2026-12-25 18:33:46.134818+00', NULL, 10, NULL, NULL, NULL, 'b11708052fa973049002070023783f58631a82e57d26dfacb8992d1ecca38bb7', '[{"locale":"EN","sha256":"9e6fba722ccae749b5b5ae5c93947b3def08a05854d2bd1fcce94bde816fef34"}]', NULL, 1, NULL, '{}', NULL, '{"ar": "هل يُعتمد النص RIVERS/1/PL/R.3 المعنون «Seat of the secretariat»؟", "es": "¿Se aprueba el texto RIVERS/1/PL/R.3, «Seat of the secretariat»?", "fr": "Faut-il adopter le texte RIVERS/1/PL/R.3, « Seat of the secretariat » ?"}');


--
-- Data for Name: ballot_call; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: ballot_eligibility; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.ballot_eligibility VALUES
	('01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26', '01a2ae7a-f998-70dd-8996-a2fa2aff43c8', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26', '01a2ae7a-f998-70de-843f-b5141b3f351a', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26', '01a2ae7a-f998-70e2-ac63-642667d69905', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26', '01a2ae7a-f998-70e0-ab9b-ea86fd1c3868', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26', '01a2ae7a-f998-70e1-910a-4118ee7a6d5a', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26', '01a2ae7a-f998-70e3-98b7-2f938859ee75', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26', '01a2ae7a-f998-70e4-9b59-66ccd3283c7f', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26', '01a2ae7a-f998-70e6-9956-46aaa688f046', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26', '01a2ae7a-f998-70e5-b413-bae6198c4705', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26', '01a2ae7a-f998-70df-ba51-e4b52f1e44bb', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2ae7a-fd21-7042-adf0-53ce6df27c64', '01a2ae7a-f998-70dd-8996-a2fa2aff43c8', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2ae7a-fd21-7042-adf0-53ce6df27c64', '01a2ae7a-f998-70de-843f-b5141b3f351a', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2ae7a-fd21-7042-adf0-53ce6df27c64', '01a2ae7a-f998-70e2-ac63-642667d69905', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2ae7a-fd21-7042-adf0-53ce6df27c64', '01a2ae7a-f998-70e0-ab9b-ea86fd1c3868', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2ae7a-fd21-7042-adf0-53ce6df27c64', '01a2ae7a-f998-70e1-910a-4118ee7a6d5a', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2ae7a-fd21-7042-adf0-53ce6df27c64', '01a2ae7a-f998-70e3-98b7-2f938859ee75', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2ae7a-fd21-7042-adf0-53ce6df27c64', '01a2ae7a-f998-70e4-9b59-66ccd3283c7f', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2ae7a-fd21-7042-adf0-53ce6df27c64', '01a2ae7a-f998-70e6-9956-46aaa688f046', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2ae7a-fd21-7042-adf0-53ce6df27c64', '01a2ae7a-f998-70e5-b413-bae6198c4705', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2ae7a-fd21-7042-adf0-53ce6df27c64', '01a2ae7a-f998-70df-ba51-e4b52f1e44bb', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2ae7a-fe02-7065-b9d8-4945cc8382a6', '01a2ae7a-f998-70dd-8996-a2fa2aff43c8', true, true, NULL, NULL, NULL, true, '01a2ae7a-f98a-7098-8063-67c437c7c2c5', NULL, NULL),
	('01a2ae7a-fe02-7065-b9d8-4945cc8382a6', '01a2ae7a-f998-70de-843f-b5141b3f351a', true, true, NULL, NULL, NULL, true, '01a2ae7a-f98a-709a-819a-bb962e637704', NULL, NULL),
	('01a2ae7a-fe02-7065-b9d8-4945cc8382a6', '01a2ae7a-f998-70e2-ac63-642667d69905', true, true, NULL, NULL, NULL, true, '01a2ae7a-f98a-70a2-b6d8-4827b444c167', NULL, NULL),
	('01a2ae7a-fe02-7065-b9d8-4945cc8382a6', '01a2ae7a-f998-70e0-ab9b-ea86fd1c3868', true, true, NULL, NULL, NULL, true, '01a2ae7a-f98a-709e-aeea-8ff894826bf2', NULL, NULL),
	('01a2ae7a-fe02-7065-b9d8-4945cc8382a6', '01a2ae7a-f998-70e1-910a-4118ee7a6d5a', true, true, NULL, NULL, NULL, true, '01a2ae7a-f98a-70a0-9f1b-b13ef77947db', NULL, NULL),
	('01a2ae7a-fe02-7065-b9d8-4945cc8382a6', '01a2ae7a-f998-70e3-98b7-2f938859ee75', true, true, NULL, NULL, NULL, true, '01a2ae7a-f98a-70a4-8e3e-bfa2df800c74', NULL, NULL),
	('01a2ae7a-fe02-7065-b9d8-4945cc8382a6', '01a2ae7a-f998-70e4-9b59-66ccd3283c7f', true, true, NULL, NULL, NULL, true, '01a2ae7a-f98a-70a6-bb78-ba2e9200dcda', NULL, NULL),
	('01a2ae7a-fe02-7065-b9d8-4945cc8382a6', '01a2ae7a-f998-70e6-9956-46aaa688f046', true, true, NULL, NULL, NULL, true, '01a2ae7a-f98a-70aa-ad9c-37af760b821d', NULL, NULL),
	('01a2ae7a-fe02-7065-b9d8-4945cc8382a6', '01a2ae7a-f998-70e5-b413-bae6198c4705', true, true, NULL, NULL, NULL, true, '01a2ae7a-f98a-70a8-8fbf-f3bab58fd407', NULL, NULL),
	('01a2ae7a-fe02-7065-b9d8-4945cc8382a6', '01a2ae7a-f998-70df-ba51-e4b52f1e44bb', true, true, NULL, NULL, NULL, true, '01a2ae7a-f98a-709c-a4d0-fd66571d9765', NULL, NULL);


--
-- Data for Name: ballot_seal; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.ballot_seal VALUES
	('01a2ae7a-fe02-7065-b9d8-4945cc8382a6', 'ece89ab5-9e20-cd76-f465-78734c670682', '\x198f8a59b2e13f4d2d524064ede1919b16ed4750577f5080f2ff924eada61c3b', NULL);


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
-- Data for Name: bureau_answer; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: calendar_feed; Type: TABLE DATA; Schema: public; Owner: -
--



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
	('01a2ae7a-fba7-70bf-b550-a6436db31bb0', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', '01a2ae7a-f9c1-706f-ab72-edd8b44eb89b', NULL, '01a2ae7a-f98a-7098-8063-67c437c7c2c5', 'Austria supports this.', 'BODY', '2026-12-25 18:33:45.121001+00', NULL);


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
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f975-70e9-a336-9a67e496ab0c', 1, 'First Annual Meeting of River Authorities', NULL, 'Ljubljana', '2026-05-11', '2026-05-12', 'Europe/Ljubljana', '{EN}', 'IN_SESSION', '01a2ae7a-f97e-7064-82c2-ab56637d318f', NULL, NULL, false, 1);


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
-- Data for Name: credential_decision; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: decision; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.decision VALUES
	('01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26', 'ADOPTED', 'SIMPLE', 8, 2, 0, 10, 10, 10, 10, 6, 6, 2, 'Adopted: 8 for, 2 against, 0 abstentions, 0 of 10 entitled did not vote. More than 1/2 of the votes for and against: 8 of 10, 6 needed. 10 of 10 delegations were present; the quorum is 6.', 'Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.', '2026-12-25 18:33:45.45382+00', 0, 10, '21ec7a8a3f327cff552c40e59092d56db1b0d4ccb75858c94e275f2725c66989', 'def376f4bf64117b604c818a5a85d7626afcc0ade0e67089984026b51c10b0ff', NULL, 2),
	('01a2ae7a-fd21-7042-adf0-53ce6df27c64', 'NOT_ADOPTED', 'SIMPLE', 3, 7, 0, 10, 10, 10, 10, 6, 6, -3, 'Not adopted: 3 for, 7 against, 0 abstentions, 0 of 10 entitled did not vote. More than 1/2 of the votes for and against: 3 of 10, 6 needed. 10 of 10 delegations were present; the quorum is 6.', 'Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.', '2026-12-25 18:33:45.691792+00', 0, 10, '0a20426fe7157dec393a24beb0e763c3342f6509087947a75039d143212a0ce0', 'bb62d13955ba9d11209a9d4ec32d5f2a2bc2aeef227958ed1e2126b15112e4a8', NULL, 2),
	('01a2ae7a-fe02-7065-b9d8-4945cc8382a6', 'ADOPTED', 'SIMPLE', 7, 3, 0, 10, 10, 10, 10, 6, 6, 1, 'Adopted: 7 for, 3 against, 0 abstentions, 0 of 10 entitled did not vote. More than 1/2 of the votes for and against: 7 of 10, 6 needed. 10 of 10 delegations were present; the quorum is 6.', 'Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.', '2026-12-25 18:33:46.112005+00', 0, 10, 'c9fb004f7cbd97ed69dca001ebffb5af8bce8408dac867582ad1ff1baa0181ab', 'a9ba01ce8d6a22f59a1096e70f091f185cbc17d9bfe8c65d7e168b891f9afe35', 10, 2);


--
-- Data for Name: delegate; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.delegate VALUES
	('01a2ae7a-f9a5-704f-baba-7b07b97ec35a', '01a2ae7a-f998-70dd-8996-a2fa2aff43c8', '01a2ae7a-f98a-7098-8063-67c437c7c2c5', '01a2ae7a-f974-70bc-b568-ab9121da1289', 'HEAD', NULL),
	('01a2ae7a-f9a5-7050-acef-1868d420ecad', '01a2ae7a-f998-70de-843f-b5141b3f351a', '01a2ae7a-f98a-709a-819a-bb962e637704', '01a2ae7a-f974-70bc-b568-ab9121da1289', 'HEAD', NULL),
	('01a2ae7a-f9a5-7051-ad1e-95cee1227b42', '01a2ae7a-f998-70df-ba51-e4b52f1e44bb', '01a2ae7a-f98a-709c-a4d0-fd66571d9765', '01a2ae7a-f974-70bc-b568-ab9121da1289', 'HEAD', NULL),
	('01a2ae7a-f9a5-7052-ad42-fd88c20e6fb0', '01a2ae7a-f998-70e0-ab9b-ea86fd1c3868', '01a2ae7a-f98a-709e-aeea-8ff894826bf2', '01a2ae7a-f974-70bc-b568-ab9121da1289', 'HEAD', NULL),
	('01a2ae7a-f9a5-7053-a630-e75ed31774cd', '01a2ae7a-f998-70e1-910a-4118ee7a6d5a', '01a2ae7a-f98a-70a0-9f1b-b13ef77947db', '01a2ae7a-f974-70bc-b568-ab9121da1289', 'HEAD', NULL),
	('01a2ae7a-f9a5-7054-9a25-9758e7b4573c', '01a2ae7a-f998-70e2-ac63-642667d69905', '01a2ae7a-f98a-70a2-b6d8-4827b444c167', '01a2ae7a-f974-70bc-b568-ab9121da1289', 'HEAD', NULL),
	('01a2ae7a-f9a5-7055-9b03-d19dbd99f5f7', '01a2ae7a-f998-70e3-98b7-2f938859ee75', '01a2ae7a-f98a-70a4-8e3e-bfa2df800c74', '01a2ae7a-f974-70bc-b568-ab9121da1289', 'HEAD', NULL),
	('01a2ae7a-f9a5-7056-9a22-d8e5030c7804', '01a2ae7a-f998-70e4-9b59-66ccd3283c7f', '01a2ae7a-f98a-70a6-bb78-ba2e9200dcda', '01a2ae7a-f974-70bc-b568-ab9121da1289', 'HEAD', NULL),
	('01a2ae7a-f9a5-7057-8dd7-7e60f93012d7', '01a2ae7a-f998-70e5-b413-bae6198c4705', '01a2ae7a-f98a-70a8-8fbf-f3bab58fd407', '01a2ae7a-f974-70bc-b568-ab9121da1289', 'HEAD', NULL),
	('01a2ae7a-f9a5-7058-8fce-c3ca00baaea7', '01a2ae7a-f998-70e6-9956-46aaa688f046', '01a2ae7a-f98a-70aa-ad9c-37af760b821d', '01a2ae7a-f974-70bc-b568-ab9121da1289', 'HEAD', NULL);


--
-- Data for Name: delegation; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.delegation VALUES
	('01a2ae7a-f998-70dd-8996-a2fa2aff43c8', '01a2ae7a-f974-70bc-b568-ab9121da1289', 'AT', NULL, 'MEMBER', '01a2ae7a-f987-7013-bb4c-2c9ccf22ab32', 'ACCEPTED', false, '{"ar": "النمسا", "en": "Austria", "es": "Austria", "fr": "Autriche"}', NULL, 1),
	('01a2ae7a-f998-70de-843f-b5141b3f351a', '01a2ae7a-f974-70bc-b568-ab9121da1289', 'BG', NULL, 'MEMBER', '01a2ae7a-f987-7013-bb4c-2c9ccf22ab32', 'ACCEPTED', false, '{"ar": "بلغاريا", "en": "Bulgaria", "es": "Bulgaria", "fr": "Bulgarie"}', NULL, 2),
	('01a2ae7a-f998-70e2-ac63-642667d69905', '01a2ae7a-f974-70bc-b568-ab9121da1289', 'HR', NULL, 'MEMBER', '01a2ae7a-f987-7013-bb4c-2c9ccf22ab32', 'ACCEPTED', false, '{"ar": "كرواتيا", "en": "Croatia", "es": "Croacia", "fr": "Croatie"}', NULL, 3),
	('01a2ae7a-f998-70e0-ab9b-ea86fd1c3868', '01a2ae7a-f974-70bc-b568-ab9121da1289', 'CZ', NULL, 'MEMBER', '01a2ae7a-f987-7013-bb4c-2c9ccf22ab32', 'ACCEPTED', false, '{"ar": "تشيكيا", "en": "Czechia", "es": "Chequia", "fr": "Tchéquie"}', NULL, 4),
	('01a2ae7a-f998-70e1-910a-4118ee7a6d5a', '01a2ae7a-f974-70bc-b568-ab9121da1289', 'DE', NULL, 'MEMBER', '01a2ae7a-f987-7013-bb4c-2c9ccf22ab32', 'ACCEPTED', false, '{"ar": "ألمانيا", "en": "Germany", "es": "Alemania", "fr": "Allemagne"}', NULL, 5),
	('01a2ae7a-f998-70e3-98b7-2f938859ee75', '01a2ae7a-f974-70bc-b568-ab9121da1289', 'HU', NULL, 'MEMBER', '01a2ae7a-f987-7013-bb4c-2c9ccf22ab32', 'ACCEPTED', false, '{"ar": "هنغاريا", "en": "Hungary", "es": "Hungría", "fr": "Hongrie"}', NULL, 6),
	('01a2ae7a-f998-70e4-9b59-66ccd3283c7f', '01a2ae7a-f974-70bc-b568-ab9121da1289', 'RO', NULL, 'MEMBER', '01a2ae7a-f987-7013-bb4c-2c9ccf22ab32', 'ACCEPTED', false, '{"ar": "رومانيا", "en": "Romania", "es": "Rumania", "fr": "Roumanie"}', NULL, 7),
	('01a2ae7a-f998-70e6-9956-46aaa688f046', '01a2ae7a-f974-70bc-b568-ab9121da1289', 'SK', NULL, 'MEMBER', '01a2ae7a-f987-7013-bb4c-2c9ccf22ab32', 'ACCEPTED', false, '{"ar": "سلوفاكيا", "en": "Slovakia", "es": "Eslovaquia", "fr": "Slovaquie"}', NULL, 8),
	('01a2ae7a-f998-70e5-b413-bae6198c4705', '01a2ae7a-f974-70bc-b568-ab9121da1289', 'SI', NULL, 'MEMBER', '01a2ae7a-f987-7013-bb4c-2c9ccf22ab32', 'ACCEPTED', false, '{"ar": "سلوفينيا", "en": "Slovenia", "es": "Eslovenia", "fr": "Slovénie"}', NULL, 9),
	('01a2ae7a-f998-70df-ba51-e4b52f1e44bb', '01a2ae7a-f974-70bc-b568-ab9121da1289', 'CH', NULL, 'MEMBER', '01a2ae7a-f987-7013-bb4c-2c9ccf22ab32', 'ACCEPTED', false, '{"ar": "سويسرا", "en": "Switzerland", "es": "Suiza", "fr": "Suisse"}', NULL, 10);


--
-- Data for Name: failed_attempt; Type: TABLE DATA; Schema: public; Owner: -
--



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
	(1, 'ece89ab5-9e20-cd76-f465-78734c670682', '2026-12-25 18:33:42.00173+00', 'fbb58fa920a539a9d4602bbf4c594397', 'f9647cde4a052f5da407f463e075c904');


--
-- Data for Name: live_event; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.live_event VALUES
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f974-70bc-b568-ab9121da1289', 1, '2026-12-25 18:33:44.673553+00', 'CONFERENCE_LOADED', '{"isDemo": false, "people": 12, "roundTables": 1}', NULL, false, NULL, 1230863305, 0, '01a2ae7a-ef81-7097-afc5-9f7280aac965', NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f974-70bc-b568-ab9121da1289', 2, '2026-12-25 18:33:44.736347+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2ae7a-f98a-7097-bd75-544bc8a47bbe"}', NULL, false, NULL, 885756647, 1230863305, '01a2ae7a-f98a-70ab-ad88-edc157d62276', NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f974-70bc-b568-ab9121da1289', 3, '2026-12-25 18:33:44.736362+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2ae7a-f98a-7099-854e-ce623eed089c"}', NULL, false, NULL, 604874124, 885756647, '01a2ae7a-f98a-70ab-ad88-edc157d62276', NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f974-70bc-b568-ab9121da1289', 4, '2026-12-25 18:33:44.736366+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2ae7a-f98a-709b-bba9-d689c66f8e15"}', NULL, false, NULL, 2053031612, 604874124, '01a2ae7a-f98a-70ab-ad88-edc157d62276', NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f974-70bc-b568-ab9121da1289', 5, '2026-12-25 18:33:44.736368+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2ae7a-f98a-709d-b3b4-1dbd8be3be5f"}', NULL, false, NULL, 194241521, 2053031612, '01a2ae7a-f98a-70ab-ad88-edc157d62276', NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f974-70bc-b568-ab9121da1289', 6, '2026-12-25 18:33:44.73637+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2ae7a-f98a-709f-9996-4aa22109dbd9"}', NULL, false, NULL, 187521009, 194241521, '01a2ae7a-f98a-70ab-ad88-edc157d62276', NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f974-70bc-b568-ab9121da1289', 7, '2026-12-25 18:33:44.736372+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2ae7a-f98a-70a1-99dc-4f13b377aadf"}', NULL, false, NULL, 2111124361, 187521009, '01a2ae7a-f98a-70ab-ad88-edc157d62276', NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f974-70bc-b568-ab9121da1289', 8, '2026-12-25 18:33:44.736374+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2ae7a-f98a-70a3-a79f-9b82004fd6c1"}', NULL, false, NULL, 774423080, 2111124361, '01a2ae7a-f98a-70ab-ad88-edc157d62276', NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f974-70bc-b568-ab9121da1289', 9, '2026-12-25 18:33:44.736376+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2ae7a-f98a-70a5-ba35-90669ba4477a"}', NULL, false, NULL, 122160740, 774423080, '01a2ae7a-f98a-70ab-ad88-edc157d62276', NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f974-70bc-b568-ab9121da1289', 10, '2026-12-25 18:33:44.736377+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2ae7a-f98a-70a7-bd3b-511f1f08c993"}', NULL, false, NULL, 529712735, 122160740, '01a2ae7a-f98a-70ab-ad88-edc157d62276', NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f974-70bc-b568-ab9121da1289', 11, '2026-12-25 18:33:44.736379+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2ae7a-f98a-70a9-b900-a5aedec0e90a"}', NULL, false, NULL, 627921280, 529712735, '01a2ae7a-f98a-70ab-ad88-edc157d62276', NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f974-70bc-b568-ab9121da1289', 12, '2026-12-25 18:33:44.736381+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2ae7a-f98a-70ad-8ba7-11ef7b562a71"}', NULL, false, NULL, 59614285, 627921280, '01a2ae7a-f98a-70ab-ad88-edc157d62276', NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 1, '2026-12-25 18:33:44.853931+00', 'ROUND_TABLE_OPENED', '{}', NULL, false, NULL, 498810113, 0, '01a2ae7a-f98a-70ad-8ba7-11ef7b562a71', NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 2, '2026-12-25 18:33:44.878652+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 1, "required": 6}, "seatId": "01a2ae7a-f9ad-708f-84bb-c2a788a08861", "present": 1, "isPresent": true}', NULL, false, NULL, 1748080023, 498810113, '01a2ae7a-f98a-7097-bd75-544bc8a47bbe', NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 3, '2026-12-25 18:33:44.903098+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 2, "required": 6}, "seatId": "01a2ae7a-f9ad-7090-ad82-00b52f9694a2", "present": 2, "isPresent": true}', NULL, false, NULL, 286014297, 1748080023, '01a2ae7a-f98a-7099-854e-ce623eed089c', NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 4, '2026-12-25 18:33:44.921867+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 3, "required": 6}, "seatId": "01a2ae7a-f9ad-7091-b040-1fa2c51473be", "present": 3, "isPresent": true}', NULL, false, NULL, 1177362075, 286014297, '01a2ae7a-f98a-709b-bba9-d689c66f8e15', NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 5, '2026-12-25 18:33:44.960938+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 4, "required": 6}, "seatId": "01a2ae7a-f9ad-7092-863f-b3c097c77322", "present": 4, "isPresent": true}', NULL, false, NULL, 60774691, 1177362075, '01a2ae7a-f98a-709d-b3b4-1dbd8be3be5f', NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 6, '2026-12-25 18:33:44.983918+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 5, "required": 6}, "seatId": "01a2ae7a-f9ad-7093-b31b-ffd5e3d6d492", "present": 5, "isPresent": true}', NULL, false, NULL, 77102308, 60774691, '01a2ae7a-f98a-709f-9996-4aa22109dbd9', NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 7, '2026-12-25 18:33:45.010741+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 6, "required": 6}, "seatId": "01a2ae7a-f9ad-7094-9a08-c87518695cbc", "present": 6, "isPresent": true}', NULL, false, NULL, 1555887283, 77102308, '01a2ae7a-f98a-70a1-99dc-4f13b377aadf', NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 8, '2026-12-25 18:33:45.010756+00', 'QUORUM_REACHED', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 6, "required": 6}}', NULL, false, NULL, 178609468, 1555887283, '01a2ae7a-f98a-70a1-99dc-4f13b377aadf', NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 9, '2026-12-25 18:33:45.033863+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 7, "required": 6}, "seatId": "01a2ae7a-f9ad-7095-80f8-b26107833b2f", "present": 7, "isPresent": true}', NULL, false, NULL, 431363269, 178609468, '01a2ae7a-f98a-70a3-a79f-9b82004fd6c1', NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 10, '2026-12-25 18:33:45.055254+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 8, "required": 6}, "seatId": "01a2ae7a-f9ad-7096-a862-9f6f5f01abb3", "present": 8, "isPresent": true}', NULL, false, NULL, 351492299, 431363269, '01a2ae7a-f98a-70a5-ba35-90669ba4477a', NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 11, '2026-12-25 18:33:45.071739+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 9, "required": 6}, "seatId": "01a2ae7a-f9ad-7097-bbfd-b6cc129a9513", "present": 9, "isPresent": true}', NULL, false, NULL, 103529996, 351492299, '01a2ae7a-f98a-70a7-bd3b-511f1f08c993', NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 12, '2026-12-25 18:33:45.086137+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 10, "required": 6}, "seatId": "01a2ae7a-f9ad-7098-9adb-af5f26c11170", "present": 10, "isPresent": true}', NULL, false, NULL, 722613156, 103529996, '01a2ae7a-f98a-70a9-b900-a5aedec0e90a', NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 13, '2026-12-25 18:33:45.110579+00', 'AGENDA_ITEM_TAKEN_UP', '{"previousId": null, "agendaItemId": "01a2ae7a-f9b9-7018-9a3f-ea1f21b26daf"}', NULL, false, NULL, 728944600, 722613156, '01a2ae7a-f98a-70ad-8ba7-11ef7b562a71', NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 14, '2026-12-25 18:33:45.133597+00', 'COMMENT_POSTED', '{"audience": "BODY", "commentId": "01a2ae7a-fba7-70bf-b550-a6436db31bb0", "recommendationId": "01a2ae7a-f9c1-706f-ab72-edd8b44eb89b"}', NULL, false, NULL, 1303237015, 728944600, '01a2ae7a-f98a-7097-bd75-544bc8a47bbe', '{"comment": [{"id": "01a2ae7a-fba7-70bf-b550-a6436db31bb0", "body": {"hash": "872ce16c457738e74743148db07e66b90ad48039b5c2f9c48af8c57e06c3a2ae", "salt": "5f503e41d36b593cb5fa5cb649231dc0"}, "audience": "BODY", "author_id": "01a2ae7a-f98a-7098-8063-67c437c7c2c5", "parent_id": null, "posted_at": "2026-12-25T18:33:45.121001Z", "recommendation_id": "01a2ae7a-f9c1-706f-ab72-edd8b44eb89b"}]}'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 15, '2026-12-25 18:33:45.192965+00', 'BALLOT_OPENED', '{"turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26"}', NULL, false, NULL, 1709205413, 1303237015, '01a2ae7a-f98a-70ad-8ba7-11ef7b562a71', '{"ballot": [{"id": "01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26", "mode": "RECORDED", "round": 1, "members": 10, "majority": "SIMPLE", "question": "Shall RIVERS/1/PL/R.1, “One scale for all gauges”, be adopted?", "opened_at": "2026-12-25T18:33:45.183055Z", "quorum_base": 10, "rule_set_id": "01a2ae7a-f97e-7064-82c2-ab56637d318f", "amendment_id": null, "opened_by_id": "01a2ae7a-f98a-70ae-9ed9-51ef58cd3465", "subject_hash": "1246b4ce07f190979e07ae5469724afa7b56018c6f70b7de5ded6ffcf989e370", "version_hash": "57a2e243d3c187f2b42ddd28d23a92ce44af616ff5c78643bc333e66e1c4b772", "majority_name": null, "supersedes_id": null, "round_table_id": "01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83", "version_number": 1, "present_at_open": 10, "previous_round_id": null, "recommendation_id": "01a2ae7a-f9c1-706f-ab72-edd8b44eb89b"}]}'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26', 1, '2026-12-25 18:33:45.192987+00', 'BALLOT_OPENED', '{"turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26"}', NULL, false, NULL, 1709205413, 0, NULL, NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 16, '2026-12-25 18:33:45.235414+00', 'VOTE_CAST', '{"tally": {"for": 1, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 1, "present": 10, "eligible": 10}, "ballotId": "01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26", "delegationId": "01a2ae7a-f998-70dd-8996-a2fa2aff43c8"}', NULL, false, NULL, 4409342, 1709205413, '01a2ae7a-f98a-7097-bd75-544bc8a47bbe', '{"vote_record": [{"at": "2026-12-25T18:33:45.225533Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26", "delegate_id": "01a2ae7a-f9a5-704f-baba-7b07b97ec35a", "delegation_id": "01a2ae7a-f998-70dd-8996-a2fa2aff43c8", "participation_id": "01a2ae7a-f98a-7098-8063-67c437c7c2c5"}]}'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26', 2, '2026-12-25 18:33:45.235436+00', 'VOTE_CAST', '{"tally": {"for": 1, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 1, "present": 10, "eligible": 10}, "ballotId": "01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26", "delegationId": "01a2ae7a-f998-70dd-8996-a2fa2aff43c8"}', NULL, false, NULL, 4409342, 1709205413, NULL, NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 17, '2026-12-25 18:33:45.254189+00', 'VOTE_CAST', '{"tally": {"for": 2, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 2, "present": 10, "eligible": 10}, "ballotId": "01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26", "delegationId": "01a2ae7a-f998-70de-843f-b5141b3f351a"}', NULL, false, NULL, 691517505, 4409342, '01a2ae7a-f98a-7099-854e-ce623eed089c', '{"vote_record": [{"at": "2026-12-25T18:33:45.253024Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26", "delegate_id": "01a2ae7a-f9a5-7050-acef-1868d420ecad", "delegation_id": "01a2ae7a-f998-70de-843f-b5141b3f351a", "participation_id": "01a2ae7a-f98a-709a-819a-bb962e637704"}]}'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26', 3, '2026-12-25 18:33:45.254207+00', 'VOTE_CAST', '{"tally": {"for": 2, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 2, "present": 10, "eligible": 10}, "ballotId": "01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26", "delegationId": "01a2ae7a-f998-70de-843f-b5141b3f351a"}', NULL, false, NULL, 691517505, 4409342, NULL, NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 18, '2026-12-25 18:33:45.27993+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 3, "present": 10, "eligible": 10}, "ballotId": "01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26", "delegationId": "01a2ae7a-f998-70df-ba51-e4b52f1e44bb"}', NULL, false, NULL, 1686242086, 691517505, '01a2ae7a-f98a-709b-bba9-d689c66f8e15', '{"vote_record": [{"at": "2026-12-25T18:33:45.278829Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26", "delegate_id": "01a2ae7a-f9a5-7051-ad1e-95cee1227b42", "delegation_id": "01a2ae7a-f998-70df-ba51-e4b52f1e44bb", "participation_id": "01a2ae7a-f98a-709c-a4d0-fd66571d9765"}]}'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26', 4, '2026-12-25 18:33:45.279948+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 3, "present": 10, "eligible": 10}, "ballotId": "01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26", "delegationId": "01a2ae7a-f998-70df-ba51-e4b52f1e44bb"}', NULL, false, NULL, 1686242086, 691517505, NULL, NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 19, '2026-12-25 18:33:45.299216+00', 'VOTE_CAST', '{"tally": {"for": 4, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 4, "present": 10, "eligible": 10}, "ballotId": "01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26", "delegationId": "01a2ae7a-f998-70e0-ab9b-ea86fd1c3868"}', NULL, false, NULL, 1458069347, 1686242086, '01a2ae7a-f98a-709d-b3b4-1dbd8be3be5f', '{"vote_record": [{"at": "2026-12-25T18:33:45.298081Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26", "delegate_id": "01a2ae7a-f9a5-7052-ad42-fd88c20e6fb0", "delegation_id": "01a2ae7a-f998-70e0-ab9b-ea86fd1c3868", "participation_id": "01a2ae7a-f98a-709e-aeea-8ff894826bf2"}]}'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26', 5, '2026-12-25 18:33:45.299235+00', 'VOTE_CAST', '{"tally": {"for": 4, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 4, "present": 10, "eligible": 10}, "ballotId": "01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26", "delegationId": "01a2ae7a-f998-70e0-ab9b-ea86fd1c3868"}', NULL, false, NULL, 1458069347, 1686242086, NULL, NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 20, '2026-12-25 18:33:45.318717+00', 'VOTE_CAST', '{"tally": {"for": 5, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 5, "present": 10, "eligible": 10}, "ballotId": "01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26", "delegationId": "01a2ae7a-f998-70e1-910a-4118ee7a6d5a"}', NULL, false, NULL, 762809219, 1458069347, '01a2ae7a-f98a-709f-9996-4aa22109dbd9', '{"vote_record": [{"at": "2026-12-25T18:33:45.317417Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26", "delegate_id": "01a2ae7a-f9a5-7053-a630-e75ed31774cd", "delegation_id": "01a2ae7a-f998-70e1-910a-4118ee7a6d5a", "participation_id": "01a2ae7a-f98a-70a0-9f1b-b13ef77947db"}]}'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26', 6, '2026-12-25 18:33:45.318736+00', 'VOTE_CAST', '{"tally": {"for": 5, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 5, "present": 10, "eligible": 10}, "ballotId": "01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26", "delegationId": "01a2ae7a-f998-70e1-910a-4118ee7a6d5a"}', NULL, false, NULL, 762809219, 1458069347, NULL, NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 21, '2026-12-25 18:33:45.33739+00', 'VOTE_CAST', '{"tally": {"for": 6, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 6, "present": 10, "eligible": 10}, "ballotId": "01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26", "delegationId": "01a2ae7a-f998-70e2-ac63-642667d69905"}', NULL, false, NULL, 1014521029, 762809219, '01a2ae7a-f98a-70a1-99dc-4f13b377aadf', '{"vote_record": [{"at": "2026-12-25T18:33:45.334968Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26", "delegate_id": "01a2ae7a-f9a5-7054-9a25-9758e7b4573c", "delegation_id": "01a2ae7a-f998-70e2-ac63-642667d69905", "participation_id": "01a2ae7a-f98a-70a2-b6d8-4827b444c167"}]}'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26', 7, '2026-12-25 18:33:45.337411+00', 'VOTE_CAST', '{"tally": {"for": 6, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 6, "present": 10, "eligible": 10}, "ballotId": "01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26", "delegationId": "01a2ae7a-f998-70e2-ac63-642667d69905"}', NULL, false, NULL, 1014521029, 762809219, NULL, NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 22, '2026-12-25 18:33:45.351653+00', 'VOTE_CAST', '{"tally": {"for": 7, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 7, "present": 10, "eligible": 10}, "ballotId": "01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26", "delegationId": "01a2ae7a-f998-70e3-98b7-2f938859ee75"}', NULL, false, NULL, 2062751257, 1014521029, '01a2ae7a-f98a-70a3-a79f-9b82004fd6c1', '{"vote_record": [{"at": "2026-12-25T18:33:45.350588Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26", "delegate_id": "01a2ae7a-f9a5-7055-9b03-d19dbd99f5f7", "delegation_id": "01a2ae7a-f998-70e3-98b7-2f938859ee75", "participation_id": "01a2ae7a-f98a-70a4-8e3e-bfa2df800c74"}]}'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26', 8, '2026-12-25 18:33:45.351746+00', 'VOTE_CAST', '{"tally": {"for": 7, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 7, "present": 10, "eligible": 10}, "ballotId": "01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26", "delegationId": "01a2ae7a-f998-70e3-98b7-2f938859ee75"}', NULL, false, NULL, 2062751257, 1014521029, NULL, NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 23, '2026-12-25 18:33:45.367891+00', 'VOTE_CAST', '{"tally": {"for": 8, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 8, "present": 10, "eligible": 10}, "ballotId": "01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26", "delegationId": "01a2ae7a-f998-70e4-9b59-66ccd3283c7f"}', NULL, false, NULL, 1585932258, 2062751257, '01a2ae7a-f98a-70a5-ba35-90669ba4477a', '{"vote_record": [{"at": "2026-12-25T18:33:45.366670Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26", "delegate_id": "01a2ae7a-f9a5-7056-9a22-d8e5030c7804", "delegation_id": "01a2ae7a-f998-70e4-9b59-66ccd3283c7f", "participation_id": "01a2ae7a-f98a-70a6-bb78-ba2e9200dcda"}]}'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26', 9, '2026-12-25 18:33:45.367909+00', 'VOTE_CAST', '{"tally": {"for": 8, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 8, "present": 10, "eligible": 10}, "ballotId": "01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26", "delegationId": "01a2ae7a-f998-70e4-9b59-66ccd3283c7f"}', NULL, false, NULL, 1585932258, 2062751257, NULL, NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 24, '2026-12-25 18:33:45.391604+00', 'VOTE_CAST', '{"tally": {"for": 8, "abstain": 0, "against": 1}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 9, "present": 10, "eligible": 10}, "ballotId": "01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26", "delegationId": "01a2ae7a-f998-70e5-b413-bae6198c4705"}', NULL, false, NULL, 1592915613, 1585932258, '01a2ae7a-f98a-70a7-bd3b-511f1f08c993', '{"vote_record": [{"at": "2026-12-25T18:33:45.383549Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26", "delegate_id": "01a2ae7a-f9a5-7057-8dd7-7e60f93012d7", "delegation_id": "01a2ae7a-f998-70e5-b413-bae6198c4705", "participation_id": "01a2ae7a-f98a-70a8-8fbf-f3bab58fd407"}]}'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26', 10, '2026-12-25 18:33:45.391631+00', 'VOTE_CAST', '{"tally": {"for": 8, "abstain": 0, "against": 1}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 9, "present": 10, "eligible": 10}, "ballotId": "01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26", "delegationId": "01a2ae7a-f998-70e5-b413-bae6198c4705"}', NULL, false, NULL, 1592915613, 1585932258, NULL, NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 25, '2026-12-25 18:33:45.42359+00', 'VOTE_CAST', '{"tally": {"for": 8, "abstain": 0, "against": 2}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26", "delegationId": "01a2ae7a-f998-70e6-9956-46aaa688f046"}', NULL, false, NULL, 1877379056, 1592915613, '01a2ae7a-f98a-70a9-b900-a5aedec0e90a', '{"vote_record": [{"at": "2026-12-25T18:33:45.422471Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26", "delegate_id": "01a2ae7a-f9a5-7058-8fce-c3ca00baaea7", "delegation_id": "01a2ae7a-f998-70e6-9956-46aaa688f046", "participation_id": "01a2ae7a-f98a-70aa-ad9c-37af760b821d"}]}'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26', 11, '2026-12-25 18:33:45.423609+00', 'VOTE_CAST', '{"tally": {"for": 8, "abstain": 0, "against": 2}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26", "delegationId": "01a2ae7a-f998-70e6-9956-46aaa688f046"}', NULL, false, NULL, 1877379056, 1592915613, NULL, NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 26, '2026-12-25 18:33:45.456789+00', 'BALLOT_CLOSED', '{"tally": {"for": 8, "abstain": 0, "against": 2}, "outcome": "ADOPTED", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26"}', NULL, false, NULL, 98593117, 1877379056, '01a2ae7a-f98a-70ad-8ba7-11ef7b562a71', '{"decision": [{"margin": 2, "papers": null, "quorum": 6, "members": 10, "outcome": "ADOPTED", "citation": "Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.", "eligible": 10, "majority": "SIMPLE", "ballot_id": "01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26", "roll_hash": "def376f4bf64117b604c818a5a85d7626afcc0ade0e67089984026b51c10b0ff", "threshold": 6, "votes_for": 8, "decided_at": "2026-12-25T18:33:45.453820Z", "objections": 0, "proof_hash": "21ec7a8a3f327cff552c40e59092d56db1b0d4ccb75858c94e275f2725c66989", "abstentions": 0, "explanation": "Adopted: 8 for, 2 against, 0 abstentions, 0 of 10 entitled did not vote. More than 1/2 of the votes for and against: 8 of 10, 6 needed. 10 of 10 delegations were present; the quorum is 6.", "quorum_base": 10, "votes_against": 2, "present_at_open": 10, "counting_version": 2, "present_at_close": 10}]}'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26', 12, '2026-12-25 18:33:45.456804+00', 'BALLOT_CLOSED', '{"tally": {"for": 8, "abstain": 0, "against": 2}, "outcome": "ADOPTED", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26"}', NULL, false, NULL, 98593117, 1877379056, NULL, NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 27, '2026-12-25 18:33:45.481873+00', 'DECISION_DECLARED', '{"ballotId": "01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26"}', NULL, false, NULL, 438693453, 98593117, '01a2ae7a-f98a-70ad-8ba7-11ef7b562a71', NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26', 13, '2026-12-25 18:33:45.481892+00', 'DECISION_DECLARED', '{"ballotId": "01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26"}', NULL, false, NULL, 438693453, 98593117, NULL, NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 34, '2026-12-25 18:33:45.623984+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 3}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 6, "present": 10, "eligible": 10}, "ballotId": "01a2ae7a-fd21-7042-adf0-53ce6df27c64", "delegationId": "01a2ae7a-f998-70e2-ac63-642667d69905"}', NULL, false, NULL, 26817288, 1001042317, '01a2ae7a-f98a-70a1-99dc-4f13b377aadf', '{"vote_record": [{"at": "2026-12-25T18:33:45.623059Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2ae7a-fd21-7042-adf0-53ce6df27c64", "delegate_id": "01a2ae7a-f9a5-7054-9a25-9758e7b4573c", "delegation_id": "01a2ae7a-f998-70e2-ac63-642667d69905", "participation_id": "01a2ae7a-f98a-70a2-b6d8-4827b444c167"}]}'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 28, '2026-12-25 18:33:45.523936+00', 'BALLOT_OPENED', '{"turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2ae7a-fd21-7042-adf0-53ce6df27c64"}', NULL, false, NULL, 610416819, 438693453, '01a2ae7a-f98a-70ad-8ba7-11ef7b562a71', '{"ballot": [{"id": "01a2ae7a-fd21-7042-adf0-53ce6df27c64", "mode": "RECORDED", "round": 1, "members": 10, "majority": "SIMPLE", "question": "Shall RIVERS/1/PL/R.2, “Fees at locks”, be adopted?", "opened_at": "2026-12-25T18:33:45.517251Z", "quorum_base": 10, "rule_set_id": "01a2ae7a-f97e-7064-82c2-ab56637d318f", "amendment_id": null, "opened_by_id": "01a2ae7a-f98a-70ae-9ed9-51ef58cd3465", "subject_hash": "45f43cfcc15a61152d84529764c918b3146de9c6a736e6bb62784c3d7643284d", "version_hash": "f1b22c5eac03a412033de2c4d11b789504d87b0287029fa69e388fba52cd1e31", "majority_name": null, "supersedes_id": null, "round_table_id": "01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83", "version_number": 1, "present_at_open": 10, "previous_round_id": null, "recommendation_id": "01a2ae7a-f9c1-7072-81b5-66edfd01a8f1"}]}'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-fd21-7042-adf0-53ce6df27c64', 1, '2026-12-25 18:33:45.52409+00', 'BALLOT_OPENED', '{"turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2ae7a-fd21-7042-adf0-53ce6df27c64"}', NULL, false, NULL, 610416819, 0, NULL, NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 29, '2026-12-25 18:33:45.536563+00', 'VOTE_CAST', '{"tally": {"for": 1, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 1, "present": 10, "eligible": 10}, "ballotId": "01a2ae7a-fd21-7042-adf0-53ce6df27c64", "delegationId": "01a2ae7a-f998-70dd-8996-a2fa2aff43c8"}', NULL, false, NULL, 501152520, 610416819, '01a2ae7a-f98a-7097-bd75-544bc8a47bbe', '{"vote_record": [{"at": "2026-12-25T18:33:45.534720Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2ae7a-fd21-7042-adf0-53ce6df27c64", "delegate_id": "01a2ae7a-f9a5-704f-baba-7b07b97ec35a", "delegation_id": "01a2ae7a-f998-70dd-8996-a2fa2aff43c8", "participation_id": "01a2ae7a-f98a-7098-8063-67c437c7c2c5"}]}'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-fd21-7042-adf0-53ce6df27c64', 2, '2026-12-25 18:33:45.53658+00', 'VOTE_CAST', '{"tally": {"for": 1, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 1, "present": 10, "eligible": 10}, "ballotId": "01a2ae7a-fd21-7042-adf0-53ce6df27c64", "delegationId": "01a2ae7a-f998-70dd-8996-a2fa2aff43c8"}', NULL, false, NULL, 501152520, 610416819, NULL, NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 30, '2026-12-25 18:33:45.55207+00', 'VOTE_CAST', '{"tally": {"for": 2, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 2, "present": 10, "eligible": 10}, "ballotId": "01a2ae7a-fd21-7042-adf0-53ce6df27c64", "delegationId": "01a2ae7a-f998-70de-843f-b5141b3f351a"}', NULL, false, NULL, 1009921147, 501152520, '01a2ae7a-f98a-7099-854e-ce623eed089c', '{"vote_record": [{"at": "2026-12-25T18:33:45.550606Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2ae7a-fd21-7042-adf0-53ce6df27c64", "delegate_id": "01a2ae7a-f9a5-7050-acef-1868d420ecad", "delegation_id": "01a2ae7a-f998-70de-843f-b5141b3f351a", "participation_id": "01a2ae7a-f98a-709a-819a-bb962e637704"}]}'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-fd21-7042-adf0-53ce6df27c64', 3, '2026-12-25 18:33:45.552085+00', 'VOTE_CAST', '{"tally": {"for": 2, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 2, "present": 10, "eligible": 10}, "ballotId": "01a2ae7a-fd21-7042-adf0-53ce6df27c64", "delegationId": "01a2ae7a-f998-70de-843f-b5141b3f351a"}', NULL, false, NULL, 1009921147, 501152520, NULL, NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 31, '2026-12-25 18:33:45.573293+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 3, "present": 10, "eligible": 10}, "ballotId": "01a2ae7a-fd21-7042-adf0-53ce6df27c64", "delegationId": "01a2ae7a-f998-70df-ba51-e4b52f1e44bb"}', NULL, false, NULL, 1954187219, 1009921147, '01a2ae7a-f98a-709b-bba9-d689c66f8e15', '{"vote_record": [{"at": "2026-12-25T18:33:45.572089Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2ae7a-fd21-7042-adf0-53ce6df27c64", "delegate_id": "01a2ae7a-f9a5-7051-ad1e-95cee1227b42", "delegation_id": "01a2ae7a-f998-70df-ba51-e4b52f1e44bb", "participation_id": "01a2ae7a-f98a-709c-a4d0-fd66571d9765"}]}'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-fd21-7042-adf0-53ce6df27c64', 4, '2026-12-25 18:33:45.573315+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 3, "present": 10, "eligible": 10}, "ballotId": "01a2ae7a-fd21-7042-adf0-53ce6df27c64", "delegationId": "01a2ae7a-f998-70df-ba51-e4b52f1e44bb"}', NULL, false, NULL, 1954187219, 1009921147, NULL, NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 32, '2026-12-25 18:33:45.588517+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 1}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 4, "present": 10, "eligible": 10}, "ballotId": "01a2ae7a-fd21-7042-adf0-53ce6df27c64", "delegationId": "01a2ae7a-f998-70e0-ab9b-ea86fd1c3868"}', NULL, false, NULL, 205700651, 1954187219, '01a2ae7a-f98a-709d-b3b4-1dbd8be3be5f', '{"vote_record": [{"at": "2026-12-25T18:33:45.587338Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2ae7a-fd21-7042-adf0-53ce6df27c64", "delegate_id": "01a2ae7a-f9a5-7052-ad42-fd88c20e6fb0", "delegation_id": "01a2ae7a-f998-70e0-ab9b-ea86fd1c3868", "participation_id": "01a2ae7a-f98a-709e-aeea-8ff894826bf2"}]}'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-fd21-7042-adf0-53ce6df27c64', 5, '2026-12-25 18:33:45.588535+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 1}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 4, "present": 10, "eligible": 10}, "ballotId": "01a2ae7a-fd21-7042-adf0-53ce6df27c64", "delegationId": "01a2ae7a-f998-70e0-ab9b-ea86fd1c3868"}', NULL, false, NULL, 205700651, 1954187219, NULL, NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 33, '2026-12-25 18:33:45.60999+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 2}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 5, "present": 10, "eligible": 10}, "ballotId": "01a2ae7a-fd21-7042-adf0-53ce6df27c64", "delegationId": "01a2ae7a-f998-70e1-910a-4118ee7a6d5a"}', NULL, false, NULL, 1001042317, 205700651, '01a2ae7a-f98a-709f-9996-4aa22109dbd9', '{"vote_record": [{"at": "2026-12-25T18:33:45.605994Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2ae7a-fd21-7042-adf0-53ce6df27c64", "delegate_id": "01a2ae7a-f9a5-7053-a630-e75ed31774cd", "delegation_id": "01a2ae7a-f998-70e1-910a-4118ee7a6d5a", "participation_id": "01a2ae7a-f98a-70a0-9f1b-b13ef77947db"}]}'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-fd21-7042-adf0-53ce6df27c64', 6, '2026-12-25 18:33:45.61001+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 2}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 5, "present": 10, "eligible": 10}, "ballotId": "01a2ae7a-fd21-7042-adf0-53ce6df27c64", "delegationId": "01a2ae7a-f998-70e1-910a-4118ee7a6d5a"}', NULL, false, NULL, 1001042317, 205700651, NULL, NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-fd21-7042-adf0-53ce6df27c64', 7, '2026-12-25 18:33:45.624005+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 3}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 6, "present": 10, "eligible": 10}, "ballotId": "01a2ae7a-fd21-7042-adf0-53ce6df27c64", "delegationId": "01a2ae7a-f998-70e2-ac63-642667d69905"}', NULL, false, NULL, 26817288, 1001042317, NULL, NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 35, '2026-12-25 18:33:45.636051+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 4}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 7, "present": 10, "eligible": 10}, "ballotId": "01a2ae7a-fd21-7042-adf0-53ce6df27c64", "delegationId": "01a2ae7a-f998-70e3-98b7-2f938859ee75"}', NULL, false, NULL, 1929876355, 26817288, '01a2ae7a-f98a-70a3-a79f-9b82004fd6c1', '{"vote_record": [{"at": "2026-12-25T18:33:45.635094Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2ae7a-fd21-7042-adf0-53ce6df27c64", "delegate_id": "01a2ae7a-f9a5-7055-9b03-d19dbd99f5f7", "delegation_id": "01a2ae7a-f998-70e3-98b7-2f938859ee75", "participation_id": "01a2ae7a-f98a-70a4-8e3e-bfa2df800c74"}]}'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-fd21-7042-adf0-53ce6df27c64', 8, '2026-12-25 18:33:45.636162+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 4}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 7, "present": 10, "eligible": 10}, "ballotId": "01a2ae7a-fd21-7042-adf0-53ce6df27c64", "delegationId": "01a2ae7a-f998-70e3-98b7-2f938859ee75"}', NULL, false, NULL, 1929876355, 26817288, NULL, NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 36, '2026-12-25 18:33:45.646547+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 5}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 8, "present": 10, "eligible": 10}, "ballotId": "01a2ae7a-fd21-7042-adf0-53ce6df27c64", "delegationId": "01a2ae7a-f998-70e4-9b59-66ccd3283c7f"}', NULL, false, NULL, 1390824267, 1929876355, '01a2ae7a-f98a-70a5-ba35-90669ba4477a', '{"vote_record": [{"at": "2026-12-25T18:33:45.645517Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2ae7a-fd21-7042-adf0-53ce6df27c64", "delegate_id": "01a2ae7a-f9a5-7056-9a22-d8e5030c7804", "delegation_id": "01a2ae7a-f998-70e4-9b59-66ccd3283c7f", "participation_id": "01a2ae7a-f98a-70a6-bb78-ba2e9200dcda"}]}'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-fd21-7042-adf0-53ce6df27c64', 9, '2026-12-25 18:33:45.646565+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 5}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 8, "present": 10, "eligible": 10}, "ballotId": "01a2ae7a-fd21-7042-adf0-53ce6df27c64", "delegationId": "01a2ae7a-f998-70e4-9b59-66ccd3283c7f"}', NULL, false, NULL, 1390824267, 1929876355, NULL, NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 37, '2026-12-25 18:33:45.657079+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 6}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 9, "present": 10, "eligible": 10}, "ballotId": "01a2ae7a-fd21-7042-adf0-53ce6df27c64", "delegationId": "01a2ae7a-f998-70e5-b413-bae6198c4705"}', NULL, false, NULL, 1027835665, 1390824267, '01a2ae7a-f98a-70a7-bd3b-511f1f08c993', '{"vote_record": [{"at": "2026-12-25T18:33:45.655995Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2ae7a-fd21-7042-adf0-53ce6df27c64", "delegate_id": "01a2ae7a-f9a5-7057-8dd7-7e60f93012d7", "delegation_id": "01a2ae7a-f998-70e5-b413-bae6198c4705", "participation_id": "01a2ae7a-f98a-70a8-8fbf-f3bab58fd407"}]}'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-fd21-7042-adf0-53ce6df27c64', 10, '2026-12-25 18:33:45.657098+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 6}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 9, "present": 10, "eligible": 10}, "ballotId": "01a2ae7a-fd21-7042-adf0-53ce6df27c64", "delegationId": "01a2ae7a-f998-70e5-b413-bae6198c4705"}', NULL, false, NULL, 1027835665, 1390824267, NULL, NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 38, '2026-12-25 18:33:45.667916+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 7}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2ae7a-fd21-7042-adf0-53ce6df27c64", "delegationId": "01a2ae7a-f998-70e6-9956-46aaa688f046"}', NULL, false, NULL, 1806269212, 1027835665, '01a2ae7a-f98a-70a9-b900-a5aedec0e90a', '{"vote_record": [{"at": "2026-12-25T18:33:45.666956Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2ae7a-fd21-7042-adf0-53ce6df27c64", "delegate_id": "01a2ae7a-f9a5-7058-8fce-c3ca00baaea7", "delegation_id": "01a2ae7a-f998-70e6-9956-46aaa688f046", "participation_id": "01a2ae7a-f98a-70aa-ad9c-37af760b821d"}]}'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-fd21-7042-adf0-53ce6df27c64', 11, '2026-12-25 18:33:45.667935+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 7}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2ae7a-fd21-7042-adf0-53ce6df27c64", "delegationId": "01a2ae7a-f998-70e6-9956-46aaa688f046"}', NULL, false, NULL, 1806269212, 1027835665, NULL, NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 39, '2026-12-25 18:33:45.69696+00', 'BALLOT_CLOSED', '{"tally": {"for": 3, "abstain": 0, "against": 7}, "outcome": "NOT_ADOPTED", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2ae7a-fd21-7042-adf0-53ce6df27c64"}', NULL, false, NULL, 81755282, 1806269212, '01a2ae7a-f98a-70ad-8ba7-11ef7b562a71', '{"decision": [{"margin": -3, "papers": null, "quorum": 6, "members": 10, "outcome": "NOT_ADOPTED", "citation": "Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.", "eligible": 10, "majority": "SIMPLE", "ballot_id": "01a2ae7a-fd21-7042-adf0-53ce6df27c64", "roll_hash": "bb62d13955ba9d11209a9d4ec32d5f2a2bc2aeef227958ed1e2126b15112e4a8", "threshold": 6, "votes_for": 3, "decided_at": "2026-12-25T18:33:45.691792Z", "objections": 0, "proof_hash": "0a20426fe7157dec393a24beb0e763c3342f6509087947a75039d143212a0ce0", "abstentions": 0, "explanation": "Not adopted: 3 for, 7 against, 0 abstentions, 0 of 10 entitled did not vote. More than 1/2 of the votes for and against: 3 of 10, 6 needed. 10 of 10 delegations were present; the quorum is 6.", "quorum_base": 10, "votes_against": 7, "present_at_open": 10, "counting_version": 2, "present_at_close": 10}]}'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-fd21-7042-adf0-53ce6df27c64', 12, '2026-12-25 18:33:45.696981+00', 'BALLOT_CLOSED', '{"tally": {"for": 3, "abstain": 0, "against": 7}, "outcome": "NOT_ADOPTED", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2ae7a-fd21-7042-adf0-53ce6df27c64"}', NULL, false, NULL, 81755282, 1806269212, NULL, NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 40, '2026-12-25 18:33:45.711765+00', 'DECISION_DECLARED', '{"ballotId": "01a2ae7a-fd21-7042-adf0-53ce6df27c64"}', NULL, false, NULL, 420903012, 81755282, '01a2ae7a-f98a-70ad-8ba7-11ef7b562a71', NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-fd21-7042-adf0-53ce6df27c64', 13, '2026-12-25 18:33:45.711784+00', 'DECISION_DECLARED', '{"ballotId": "01a2ae7a-fd21-7042-adf0-53ce6df27c64"}', NULL, false, NULL, 420903012, 81755282, NULL, NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 41, '2026-12-25 18:33:45.796406+00', 'BALLOT_OPENED', '{"turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2ae7a-fe02-7065-b9d8-4945cc8382a6"}', NULL, false, NULL, 1719216311, 420903012, '01a2ae7a-f98a-70ad-8ba7-11ef7b562a71', '{"ballot": [{"id": "01a2ae7a-fe02-7065-b9d8-4945cc8382a6", "mode": "SECRET", "round": 1, "members": 10, "majority": "SIMPLE", "question": "Shall RIVERS/1/PL/R.3, “Seat of the secretariat”, be adopted?", "opened_at": "2026-12-25T18:33:45.750736Z", "quorum_base": 10, "rule_set_id": "01a2ae7a-f97e-7064-82c2-ab56637d318f", "amendment_id": null, "opened_by_id": "01a2ae7a-f98a-70ae-9ed9-51ef58cd3465", "subject_hash": "b11708052fa973049002070023783f58631a82e57d26dfacb8992d1ecca38bb7", "version_hash": "2e319350af311e956f75d97e410d11c4a52f996d9e1e725ee6c856b370c3e602", "majority_name": null, "supersedes_id": null, "round_table_id": "01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83", "version_number": 1, "present_at_open": 10, "previous_round_id": null, "recommendation_id": "01a2ae7a-f9c1-7075-ad2f-b14eb74e3428"}]}'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-fe02-7065-b9d8-4945cc8382a6', 1, '2026-12-25 18:33:45.796494+00', 'BALLOT_OPENED', '{"turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2ae7a-fe02-7065-b9d8-4945cc8382a6"}', NULL, false, NULL, 1719216311, 0, NULL, NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 42, '2026-12-25 18:33:45.909988+00', 'TURNOUT_CHANGED', '{"turnout": {"voted": 5, "present": 10, "eligible": 10}, "ballotId": "01a2ae7a-fe02-7065-b9d8-4945cc8382a6"}', NULL, false, NULL, 1529443520, 1719216311, NULL, NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-fe02-7065-b9d8-4945cc8382a6', 2, '2026-12-25 18:33:45.910008+00', 'TURNOUT_CHANGED', '{"turnout": {"voted": 5, "present": 10, "eligible": 10}, "ballotId": "01a2ae7a-fe02-7065-b9d8-4945cc8382a6"}', NULL, false, NULL, 1529443520, 1719216311, NULL, NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 43, '2026-12-25 18:33:46.026785+00', 'TURNOUT_CHANGED', '{"turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2ae7a-fe02-7065-b9d8-4945cc8382a6"}', NULL, false, NULL, 1429994717, 1529443520, NULL, NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-fe02-7065-b9d8-4945cc8382a6', 3, '2026-12-25 18:33:46.02681+00', 'TURNOUT_CHANGED', '{"turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2ae7a-fe02-7065-b9d8-4945cc8382a6"}', NULL, false, NULL, 1429994717, 1529443520, NULL, NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 44, '2026-12-25 18:33:46.118736+00', 'BALLOT_CLOSED', '{"tally": {"for": 7, "abstain": 0, "against": 3}, "outcome": "ADOPTED", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2ae7a-fe02-7065-b9d8-4945cc8382a6", "papersHash": "91cd00d03400b9aa51c6d6895617227eaceddcd19dc0f7407d88533018528150"}', NULL, false, NULL, 1534110530, 1429994717, '01a2ae7a-f98a-70ad-8ba7-11ef7b562a71', '{"decision": [{"margin": 1, "papers": 10, "quorum": 6, "members": 10, "outcome": "ADOPTED", "citation": "Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.", "eligible": 10, "majority": "SIMPLE", "ballot_id": "01a2ae7a-fe02-7065-b9d8-4945cc8382a6", "roll_hash": "a9ba01ce8d6a22f59a1096e70f091f185cbc17d9bfe8c65d7e168b891f9afe35", "threshold": 6, "votes_for": 7, "decided_at": "2026-12-25T18:33:46.112005Z", "objections": 0, "proof_hash": "c9fb004f7cbd97ed69dca001ebffb5af8bce8408dac867582ad1ff1baa0181ab", "abstentions": 0, "explanation": "Adopted: 7 for, 3 against, 0 abstentions, 0 of 10 entitled did not vote. More than 1/2 of the votes for and against: 7 of 10, 6 needed. 10 of 10 delegations were present; the quorum is 6.", "quorum_base": 10, "votes_against": 3, "present_at_open": 10, "counting_version": 2, "present_at_close": 10}]}'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-fe02-7065-b9d8-4945cc8382a6', 4, '2026-12-25 18:33:46.118757+00', 'BALLOT_CLOSED', '{"tally": {"for": 7, "abstain": 0, "against": 3}, "outcome": "ADOPTED", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2ae7a-fe02-7065-b9d8-4945cc8382a6", "papersHash": "91cd00d03400b9aa51c6d6895617227eaceddcd19dc0f7407d88533018528150"}', NULL, false, NULL, 1534110530, 1429994717, NULL, NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 45, '2026-12-25 18:33:46.13744+00', 'DECISION_DECLARED', '{"ballotId": "01a2ae7a-fe02-7065-b9d8-4945cc8382a6"}', NULL, false, NULL, 1389945986, 1534110530, '01a2ae7a-f98a-70ad-8ba7-11ef7b562a71', NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-fe02-7065-b9d8-4945cc8382a6', 5, '2026-12-25 18:33:46.137459+00', 'DECISION_DECLARED', '{"ballotId": "01a2ae7a-fe02-7065-b9d8-4945cc8382a6"}', NULL, false, NULL, 1389945986, 1534110530, NULL, NULL),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f974-70bc-b568-ab9121da1289', 13, '2026-12-25 18:33:47.339284+00', 'EVENTS_KEPT', '{"days": 36500}', NULL, false, NULL, 2085465719, 59614285, NULL, NULL);


--
-- Data for Name: live_incarnation; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.live_incarnation VALUES
	(true, '7723307235093313987:00000001:20326');


--
-- Data for Name: live_retention; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.live_retention VALUES
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 36500);


--
-- Data for Name: live_taken; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.live_taken VALUES
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 12, 0),
	('01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 45, 0);


--
-- Data for Name: live_topic; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.live_topic VALUES
	('01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', '01a2ae7a-f974-70bc-b568-ab9121da1289', NULL, 1, 45, 1, 1389945986, false),
	('01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26', '01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 1, 13, 1, 438693453, false),
	('01a2ae7a-fe02-7065-b9d8-4945cc8382a6', '01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 1, 5, 1, 1389945986, false),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f974-70bc-b568-ab9121da1289', NULL, 1, 13, 1, 2085465719, false),
	('01a2ae7a-fd21-7042-adf0-53ce6df27c64', '01a2ae7a-f974-70bc-b568-ab9121da1289', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 1, 13, 1, 420903012, false);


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
	(50, 1764000140000, 'LinkIdentities1764000140000');


--
-- Data for Name: one_time_code; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: paragraph_origin; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: paragraph_text; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.paragraph_text VALUES
	('01a2ae7a-f9c1-7070-ab88-281fb2becfea', '64418aa4-0b7c-4450-9830-11948880f1a1', 'EN', 'Recommends that gauges show metres above the same datum.'),
	('01a2ae7a-f9c1-7073-98f5-30c982908ca2', '7466c678-5012-4196-ae86-daccaa2d50da', 'EN', 'Asks members to double what ships pay for each passage.'),
	('01a2ae7a-f9c1-7076-a505-4bf5436e2f1b', '91b429cd-631d-4d03-9e7b-f23bb8a58583', 'EN', 'Decides to move its offices to Ljubljana next spring.'),
	('01a2ae7a-f9c1-7079-b9db-d7e663f1db95', 'f6bed1ed-d252-46a4-b78d-f6adb548fbae', 'EN', 'Urges upstream authorities to report rising water within an hour.'),
	('01a2ae7a-f9c1-707c-880c-8b38e7e27da1', '6755f22c-f573-4672-b254-ab2ee3f0e2fb', 'EN', 'Invites owners of dams to let salmon and sturgeon pass.');


--
-- Data for Name: participation; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.participation VALUES
	('01a2ae7a-f98a-7098-8063-67c437c7c2c5', '01a2ae7a-f98a-7097-bd75-544bc8a47bbe', '01a2ae7a-f974-70bc-b568-ab9121da1289', 'Head of AT', false, false, NULL),
	('01a2ae7a-f98a-709a-819a-bb962e637704', '01a2ae7a-f98a-7099-854e-ce623eed089c', '01a2ae7a-f974-70bc-b568-ab9121da1289', 'Head of BG', false, false, NULL),
	('01a2ae7a-f98a-709c-a4d0-fd66571d9765', '01a2ae7a-f98a-709b-bba9-d689c66f8e15', '01a2ae7a-f974-70bc-b568-ab9121da1289', 'Head of CH', false, false, NULL),
	('01a2ae7a-f98a-709e-aeea-8ff894826bf2', '01a2ae7a-f98a-709d-b3b4-1dbd8be3be5f', '01a2ae7a-f974-70bc-b568-ab9121da1289', 'Head of CZ', false, false, NULL),
	('01a2ae7a-f98a-70a0-9f1b-b13ef77947db', '01a2ae7a-f98a-709f-9996-4aa22109dbd9', '01a2ae7a-f974-70bc-b568-ab9121da1289', 'Head of DE', false, false, NULL),
	('01a2ae7a-f98a-70a2-b6d8-4827b444c167', '01a2ae7a-f98a-70a1-99dc-4f13b377aadf', '01a2ae7a-f974-70bc-b568-ab9121da1289', 'Head of HR', false, false, NULL),
	('01a2ae7a-f98a-70a4-8e3e-bfa2df800c74', '01a2ae7a-f98a-70a3-a79f-9b82004fd6c1', '01a2ae7a-f974-70bc-b568-ab9121da1289', 'Head of HU', false, false, NULL),
	('01a2ae7a-f98a-70a6-bb78-ba2e9200dcda', '01a2ae7a-f98a-70a5-ba35-90669ba4477a', '01a2ae7a-f974-70bc-b568-ab9121da1289', 'Head of RO', false, false, NULL),
	('01a2ae7a-f98a-70a8-8fbf-f3bab58fd407', '01a2ae7a-f98a-70a7-bd3b-511f1f08c993', '01a2ae7a-f974-70bc-b568-ab9121da1289', 'Head of SI', false, false, NULL),
	('01a2ae7a-f98a-70aa-ad9c-37af760b821d', '01a2ae7a-f98a-70a9-b900-a5aedec0e90a', '01a2ae7a-f974-70bc-b568-ab9121da1289', 'Head of SK', false, false, NULL),
	('01a2ae7a-f98a-70ac-8a47-5c91ada008fc', '01a2ae7a-f98a-70ab-ad88-edc157d62276', '01a2ae7a-f974-70bc-b568-ab9121da1289', 'Secretariat', true, false, NULL),
	('01a2ae7a-f98a-70ae-9ed9-51ef58cd3465', '01a2ae7a-f98a-70ad-8ba7-11ef7b562a71', '01a2ae7a-f974-70bc-b568-ab9121da1289', 'Chair', false, false, NULL);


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
	('01a2ae7a-faa9-70d4-9cb3-c1da3c403e3a', '01a2ae7a-f9ad-708f-84bb-c2a788a08861', '01a2ae7a-f998-70dd-8996-a2fa2aff43c8', '01a2ae7a-f9a5-704f-baba-7b07b97ec35a', 1, '2026-12-25 18:33:44.864595+00', '01a2ae7a-f98a-7097-bd75-544bc8a47bbe', 'SELF', NULL),
	('01a2ae7a-fac5-70db-942f-b672ddeed75d', '01a2ae7a-f9ad-7090-ad82-00b52f9694a2', '01a2ae7a-f998-70de-843f-b5141b3f351a', '01a2ae7a-f9a5-7050-acef-1868d420ecad', 1, '2026-12-25 18:33:44.896023+00', '01a2ae7a-f98a-7099-854e-ce623eed089c', 'SELF', NULL),
	('01a2ae7a-fad7-70c7-9068-a6a7f486c77e', '01a2ae7a-f9ad-7091-b040-1fa2c51473be', '01a2ae7a-f998-70df-ba51-e4b52f1e44bb', '01a2ae7a-f9a5-7051-ad1e-95cee1227b42', 1, '2026-12-25 18:33:44.914041+00', '01a2ae7a-f98a-709b-bba9-d689c66f8e15', 'SELF', NULL),
	('01a2ae7a-fafc-70c0-8963-7169362b4860', '01a2ae7a-f9ad-7092-863f-b3c097c77322', '01a2ae7a-f998-70e0-ab9b-ea86fd1c3868', '01a2ae7a-f9a5-7052-ad42-fd88c20e6fb0', 1, '2026-12-25 18:33:44.948611+00', '01a2ae7a-f98a-709d-b3b4-1dbd8be3be5f', 'SELF', NULL),
	('01a2ae7a-fb16-70cb-b07e-68fc4a3fdafa', '01a2ae7a-f9ad-7093-b31b-ffd5e3d6d492', '01a2ae7a-f998-70e1-910a-4118ee7a6d5a', '01a2ae7a-f9a5-7053-a630-e75ed31774cd', 1, '2026-12-25 18:33:44.977035+00', '01a2ae7a-f98a-709f-9996-4aa22109dbd9', 'SELF', NULL),
	('01a2ae7a-fb2f-7027-85c4-97565584c895', '01a2ae7a-f9ad-7094-9a08-c87518695cbc', '01a2ae7a-f998-70e2-ac63-642667d69905', '01a2ae7a-f9a5-7054-9a25-9758e7b4573c', 1, '2026-12-25 18:33:45.000872+00', '01a2ae7a-f98a-70a1-99dc-4f13b377aadf', 'SELF', NULL),
	('01a2ae7a-fb46-70ab-86f9-cd05a243bba4', '01a2ae7a-f9ad-7095-80f8-b26107833b2f', '01a2ae7a-f998-70e3-98b7-2f938859ee75', '01a2ae7a-f9a5-7055-9b03-d19dbd99f5f7', 1, '2026-12-25 18:33:45.025827+00', '01a2ae7a-f98a-70a3-a79f-9b82004fd6c1', 'SELF', NULL),
	('01a2ae7a-fb5d-7087-bcbd-dad98891e9d2', '01a2ae7a-f9ad-7096-a862-9f6f5f01abb3', '01a2ae7a-f998-70e4-9b59-66ccd3283c7f', '01a2ae7a-f9a5-7056-9a22-d8e5030c7804', 1, '2026-12-25 18:33:45.046446+00', '01a2ae7a-f98a-70a5-ba35-90669ba4477a', 'SELF', NULL),
	('01a2ae7a-fb6e-70e3-ac91-72b7d1c36d84', '01a2ae7a-f9ad-7097-bbfd-b6cc129a9513', '01a2ae7a-f998-70e5-b413-bae6198c4705', '01a2ae7a-f9a5-7057-8dd7-7e60f93012d7', 1, '2026-12-25 18:33:45.065026+00', '01a2ae7a-f98a-70a7-bd3b-511f1f08c993', 'SELF', NULL),
	('01a2ae7a-fb7c-7041-9bc1-79cd80d82fd4', '01a2ae7a-f9ad-7098-9adb-af5f26c11170', '01a2ae7a-f998-70e6-9956-46aaa688f046', '01a2ae7a-f9a5-7058-8fce-c3ca00baaea7', 1, '2026-12-25 18:33:45.080075+00', '01a2ae7a-f98a-70a9-b900-a5aedec0e90a', 'SELF', NULL);


--
-- Data for Name: presentation; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: presentation_speaker; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: progress_report; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: question_support; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: read_in; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: recommendation; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.recommendation VALUES
	('01a2ae7a-f9c1-7078-8009-38c34af2906c', '01a2ae7a-f9b9-7018-9a3f-ea1f21b26daf', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 4, 'RIVERS/1/PL/R.4', 'Flood warnings', 'PROPOSED', '01a2ae7a-f998-70dd-8996-a2fa2aff43c8', NULL, 1, '2026-12-25 18:33:44.561899+00', '{}'),
	('01a2ae7a-f9c1-707b-92b2-4a89d5e58690', '01a2ae7a-f9b9-7018-9a3f-ea1f21b26daf', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 5, 'RIVERS/1/PL/R.5', 'Fish ladders', 'PROPOSED', '01a2ae7a-f998-70dd-8996-a2fa2aff43c8', NULL, 1, '2026-12-25 18:33:44.561899+00', '{}'),
	('01a2ae7a-f9c1-706f-ab72-edd8b44eb89b', '01a2ae7a-f9b9-7018-9a3f-ea1f21b26daf', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 1, 'RIVERS/1/PL/R.1', 'One scale for all gauges', 'ADOPTED', '01a2ae7a-f998-70dd-8996-a2fa2aff43c8', NULL, 1, '2026-12-25 18:33:44.561899+00', '{}'),
	('01a2ae7a-f9c1-7072-81b5-66edfd01a8f1', '01a2ae7a-f9b9-7018-9a3f-ea1f21b26daf', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 2, 'RIVERS/1/PL/R.2', 'Fees at locks', 'NOT_ADOPTED', '01a2ae7a-f998-70dd-8996-a2fa2aff43c8', NULL, 1, '2026-12-25 18:33:44.561899+00', '{}'),
	('01a2ae7a-f9c1-7075-ad2f-b14eb74e3428', '01a2ae7a-f9b9-7018-9a3f-ea1f21b26daf', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 3, 'RIVERS/1/PL/R.3', 'Seat of the secretariat', 'ADOPTED', '01a2ae7a-f998-70dd-8996-a2fa2aff43c8', NULL, 1, '2026-12-25 18:33:44.561899+00', '{}');


--
-- Data for Name: recommendation_origin; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: recommendation_paragraph; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.recommendation_paragraph VALUES
	('01a2ae7a-f9c1-7070-ab88-281fb2becfea', '64418aa4-0b7c-4450-9830-11948880f1a1', 1, 'OPERATIVE', '{1}'),
	('01a2ae7a-f9c1-7073-98f5-30c982908ca2', '7466c678-5012-4196-ae86-daccaa2d50da', 1, 'OPERATIVE', '{1}'),
	('01a2ae7a-f9c1-7076-a505-4bf5436e2f1b', '91b429cd-631d-4d03-9e7b-f23bb8a58583', 1, 'OPERATIVE', '{1}'),
	('01a2ae7a-f9c1-7079-b9db-d7e663f1db95', 'f6bed1ed-d252-46a4-b78d-f6adb548fbae', 1, 'OPERATIVE', '{1}'),
	('01a2ae7a-f9c1-707c-880c-8b38e7e27da1', '6755f22c-f573-4672-b254-ab2ee3f0e2fb', 1, 'OPERATIVE', '{1}');


--
-- Data for Name: recommendation_text; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.recommendation_text VALUES
	('01a2ae7a-f9c1-7070-ab88-281fb2becfea', 'EN', 'Recommends that gauges show metres above the same datum.', 'ORIGINAL', NULL),
	('01a2ae7a-f9c1-7073-98f5-30c982908ca2', 'EN', 'Asks members to double what ships pay for each passage.', 'ORIGINAL', NULL),
	('01a2ae7a-f9c1-7076-a505-4bf5436e2f1b', 'EN', 'Decides to move its offices to Ljubljana next spring.', 'ORIGINAL', NULL),
	('01a2ae7a-f9c1-7079-b9db-d7e663f1db95', 'EN', 'Urges upstream authorities to report rising water within an hour.', 'ORIGINAL', NULL),
	('01a2ae7a-f9c1-707c-880c-8b38e7e27da1', 'EN', 'Invites owners of dams to let salmon and sturgeon pass.', 'ORIGINAL', NULL);


--
-- Data for Name: recommendation_version; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.recommendation_version VALUES
	('01a2ae7a-f9c1-7070-ab88-281fb2becfea', '01a2ae7a-f9c1-706f-ab72-edd8b44eb89b', 1, 'One scale for all gauges', 'EN', '57a2e243d3c187f2b42ddd28d23a92ce44af616ff5c78643bc333e66e1c4b772', '2026-12-25 18:33:44.561899+00', NULL),
	('01a2ae7a-f9c1-7073-98f5-30c982908ca2', '01a2ae7a-f9c1-7072-81b5-66edfd01a8f1', 1, 'Fees at locks', 'EN', 'f1b22c5eac03a412033de2c4d11b789504d87b0287029fa69e388fba52cd1e31', '2026-12-25 18:33:44.561899+00', NULL),
	('01a2ae7a-f9c1-7076-a505-4bf5436e2f1b', '01a2ae7a-f9c1-7075-ad2f-b14eb74e3428', 1, 'Seat of the secretariat', 'EN', '2e319350af311e956f75d97e410d11c4a52f996d9e1e725ee6c856b370c3e602', '2026-12-25 18:33:44.561899+00', NULL),
	('01a2ae7a-f9c1-7079-b9db-d7e663f1db95', '01a2ae7a-f9c1-7078-8009-38c34af2906c', 1, 'Flood warnings', 'EN', 'f0f8f10fc85813e418a12d025d5c80b09f8c35c697622157d5741137f830b26a', '2026-12-25 18:33:44.561899+00', NULL),
	('01a2ae7a-f9c1-707c-880c-8b38e7e27da1', '01a2ae7a-f9c1-707b-92b2-4a89d5e58690', 1, 'Fish ladders', 'EN', '3d65130f0275b1f3cf74264a3dd43efd6f715be35574708597745bc99042447a', '2026-12-25 18:33:44.561899+00', NULL);


--
-- Data for Name: refresh_token; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.refresh_token VALUES
	('01a2ae7a-f90e-7018-9b87-4e5671b092d3', '2d3c9b33-c383-4552-a9e5-e332e3b25015', '\x1c5601b0b9e8a5353b457bb3ee2102f390da1db96ac816f766b8cf4e027bd87d', '2026-12-25 18:33:44.46165+00', NULL, NULL),
	('01a2ae7a-f9f0-70df-94dd-3ce710c39214', 'ada5ea1b-245f-449a-864c-6b34fba05cf7', '\x7401bfe8c85aa8f3dcf9216ff7205b58f9eae1c476e1099f4c365b2bb2e42d85', '2026-12-25 18:33:44.688256+00', NULL, NULL),
	('01a2ae7a-fa27-7047-bb35-c4aa4d77219f', 'e08b07ee-4021-47e1-8531-e2206b1dfca7', '\x509549997aebc08222526b54a71bcb91f3429579eb34193c18bb7c5a05303e0e', '2026-12-25 18:33:44.742724+00', NULL, NULL),
	('01a2ae7a-fa3a-706a-ae0c-b5d0429bcbaa', 'fba4a653-ddc9-4591-a24f-cd4f1ddb6abe', '\x7bf93dc111da77294d8a665ada7c80322ab9afd575ce3768c80f25214b29685a', '2026-12-25 18:33:44.758429+00', NULL, NULL),
	('01a2ae7a-fa47-7008-9371-bbe8227dba01', '99e94569-5e47-4053-8c8f-6756918d11d8', '\x52fb157a4bca9562b6b1184b3486195211b0047c41425275b39c3464498d5c21', '2026-12-25 18:33:44.774057+00', NULL, NULL),
	('01a2ae7a-fa47-7009-b37d-be8ae884c6cc', '8d3c3508-c8eb-4855-966e-f06a0dea84e1', '\xd18722f84cc67c105bd24110e89b4e84ad38f68e54ec7750461e50e3d5fadc29', '2026-12-25 18:33:44.774057+00', NULL, NULL),
	('01a2ae7a-fa47-700a-a150-24d41c1b74d8', 'eaebcfea-320e-4cd1-a5de-1e316d2d40eb', '\x4b851b0cc28efecc10e315c393663f5a7b1e5fa84cd14cfa7c159e0dff829dbe', '2026-12-25 18:33:44.774057+00', NULL, NULL),
	('01a2ae7a-fa47-700b-9a42-75676f729d76', '7b09fa0b-cea4-4f89-be0b-f5f5e7c363ee', '\xf2f47492c1311f9587793a254f6dc7e5df5743e86700525a78f81cc6ecd8ee44', '2026-12-25 18:33:44.774057+00', NULL, NULL),
	('01a2ae7a-fa47-700c-91f5-ac68c843cfb9', '52dbe76f-7b2d-4a92-b70d-421dd38d50df', '\xa494bebe9795ea3f8fd7f3aa3e1395c6b5621285e38cb081b47e756f3b9e12d6', '2026-12-25 18:33:44.774057+00', NULL, NULL),
	('01a2ae7a-fa47-700d-9713-d1c63c3f165b', 'bee3d47c-39fa-4151-88f0-b6753c3d51cc', '\x5e0d3e0e0d13eec0a17e02b0fab6752b2f116978a5f6ae308bca1095cf29d76b', '2026-12-25 18:33:44.774057+00', NULL, NULL),
	('01a2ae7a-fa52-707b-b6a8-7a07c0e8fa22', '83ea17c1-53c0-45bd-959a-1dbc07d37ce7', '\xd71c4d74de64672e9b8f341af205b19f597dd7af3a5c9c367b0d1107a174125d', '2026-12-25 18:33:44.785948+00', NULL, NULL),
	('01a2ae7a-fa52-707c-a397-ab4888dcb789', '52002998-b413-491c-b87f-597593aa329d', '\x27e8053b59b5a88955b3063e90e2f61a7e49120f659fed748212bf437be0c32d', '2026-12-25 18:33:44.785948+00', NULL, NULL),
	('01a2ae7a-fa67-7063-8b2b-f4c8fbffd729', '4eab4c28-8da7-4145-b5d5-363a278cbab7', '\xcb32a71d1df1c1d6f6cdb8b403e68bf5745fd77b7202b051c5955468bb0aacbd', '2026-12-25 18:33:44.805601+00', NULL, NULL);


--
-- Data for Name: region; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.region VALUES
	('01a2ae7a-f987-7013-bb4c-2c9ccf22ab32', 'DANUBE', '{"en": "Danube"}', '01a2ae7a-f974-70bc-b568-ab9121da1289');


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
	('01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', '01a2ae7a-f974-70bc-b568-ab9121da1289', 'PLENARY', NULL, 'PL', 'Plenary', 1, 'OPEN', 5, NULL, '{}', NULL, 1);


--
-- Data for Name: rule_set; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.rule_set VALUES
	('01a2ae7a-f97e-7064-82c2-ab56637d318f', '01a2ae7a-f975-70e9-a336-9a67e496ab0c', 'ROTUNDA-GENERIC', 1, 'Rotunda''s generic rules', 'Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.', '{"bodies": {"PANEL": {"mode": "RECORDED", "modes": ["RECORDED", "CONSENSUS", "ROLL_CALL", "SECRET"], "majority": "SIMPLE", "majorities": ["CONSENSUS", "SIMPLE", "TWO_THIRDS", "ABSOLUTE_OF_MEMBERS", "TWO_THIRDS_OF_MEMBERS", "UNANIMITY"], "languageGate": false, "tallyVisibility": "LIVE"}, "PLENARY": {"mode": "RECORDED", "modes": ["RECORDED", "CONSENSUS", "ROLL_CALL", "SECRET"], "majority": "SIMPLE", "majorities": ["CONSENSUS", "SIMPLE", "TWO_THIRDS", "ABSOLUTE_OF_MEMBERS", "TWO_THIRDS_OF_MEMBERS", "UNANIMITY"], "languageGate": true, "tallyVisibility": "LIVE"}, "REGIONAL": {"mode": "RECORDED", "modes": ["RECORDED", "CONSENSUS", "ROLL_CALL", "SECRET"], "majority": "SIMPLE", "majorities": ["CONSENSUS", "SIMPLE", "TWO_THIRDS", "ABSOLUTE_OF_MEMBERS", "TWO_THIRDS_OF_MEMBERS", "UNANIMITY"], "languageGate": false, "tallyVisibility": "LIVE"}, "DRAFTING_GROUP": {"mode": "RECORDED", "modes": ["RECORDED", "CONSENSUS", "ROLL_CALL", "SECRET"], "majority": "SIMPLE", "majorities": ["CONSENSUS", "SIMPLE", "TWO_THIRDS", "ABSOLUTE_OF_MEMBERS", "TWO_THIRDS_OF_MEMBERS", "UNANIMITY"], "languageGate": false, "tallyVisibility": "LIVE"}}, "quorum": {"strict": true, "numerator": 1, "denominator": 2}, "allowVoteChange": true}');


--
-- Data for Name: sealed_paper; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: seat; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.seat VALUES
	('01a2ae7a-f9ad-708f-84bb-c2a788a08861', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 'PLENARY', '01a2ae7a-f998-70dd-8996-a2fa2aff43c8', '01a2ae7a-f974-70bc-b568-ab9121da1289', 'MEMBER'),
	('01a2ae7a-f9ad-7090-ad82-00b52f9694a2', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 'PLENARY', '01a2ae7a-f998-70de-843f-b5141b3f351a', '01a2ae7a-f974-70bc-b568-ab9121da1289', 'MEMBER'),
	('01a2ae7a-f9ad-7091-b040-1fa2c51473be', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 'PLENARY', '01a2ae7a-f998-70df-ba51-e4b52f1e44bb', '01a2ae7a-f974-70bc-b568-ab9121da1289', 'MEMBER'),
	('01a2ae7a-f9ad-7092-863f-b3c097c77322', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 'PLENARY', '01a2ae7a-f998-70e0-ab9b-ea86fd1c3868', '01a2ae7a-f974-70bc-b568-ab9121da1289', 'MEMBER'),
	('01a2ae7a-f9ad-7093-b31b-ffd5e3d6d492', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 'PLENARY', '01a2ae7a-f998-70e1-910a-4118ee7a6d5a', '01a2ae7a-f974-70bc-b568-ab9121da1289', 'MEMBER'),
	('01a2ae7a-f9ad-7094-9a08-c87518695cbc', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 'PLENARY', '01a2ae7a-f998-70e2-ac63-642667d69905', '01a2ae7a-f974-70bc-b568-ab9121da1289', 'MEMBER'),
	('01a2ae7a-f9ad-7095-80f8-b26107833b2f', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 'PLENARY', '01a2ae7a-f998-70e3-98b7-2f938859ee75', '01a2ae7a-f974-70bc-b568-ab9121da1289', 'MEMBER'),
	('01a2ae7a-f9ad-7096-a862-9f6f5f01abb3', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 'PLENARY', '01a2ae7a-f998-70e4-9b59-66ccd3283c7f', '01a2ae7a-f974-70bc-b568-ab9121da1289', 'MEMBER'),
	('01a2ae7a-f9ad-7097-bbfd-b6cc129a9513', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 'PLENARY', '01a2ae7a-f998-70e5-b413-bae6198c4705', '01a2ae7a-f974-70bc-b568-ab9121da1289', 'MEMBER'),
	('01a2ae7a-f9ad-7098-9adb-af5f26c11170', '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 'PLENARY', '01a2ae7a-f998-70e6-9956-46aaa688f046', '01a2ae7a-f974-70bc-b568-ab9121da1289', 'MEMBER');


--
-- Data for Name: series; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.series VALUES
	('01a2ae7a-f975-70e9-a336-9a67e496ab0c', 'RIVERS', 'Annual Meeting of River Authorities');


--
-- Data for Name: sign_in_session; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.sign_in_session VALUES
	('2d3c9b33-c383-4552-a9e5-e332e3b25015', '01a2ae7a-ef81-7097-afc5-9f7280aac965', '01a2ae7a-ef83-709b-a7a3-693f2cefdf8e', '2026-12-25 18:33:44.46165+00', '2026-12-26 06:33:44.46165+00', NULL, NULL),
	('ada5ea1b-245f-449a-864c-6b34fba05cf7', '01a2ae7a-f98a-70ab-ad88-edc157d62276', '01a2ae7a-f9d8-70b2-9b77-af4bfc7dd3ca', '2026-12-25 18:33:44.688256+00', '2026-12-26 06:33:44.688256+00', NULL, NULL),
	('e08b07ee-4021-47e1-8531-e2206b1dfca7', '01a2ae7a-f98a-70ad-8ba7-11ef7b562a71', '01a2ae7a-fa1f-7033-86ab-4b80a01cba4f', '2026-12-25 18:33:44.742724+00', '2026-12-26 06:33:44.742724+00', NULL, NULL),
	('fba4a653-ddc9-4591-a24f-cd4f1ddb6abe', '01a2ae7a-f98a-7097-bd75-544bc8a47bbe', '01a2ae7a-fa19-7035-880e-cf8590019914', '2026-12-25 18:33:44.758429+00', '2026-12-26 06:33:44.758429+00', NULL, NULL),
	('99e94569-5e47-4053-8c8f-6756918d11d8', '01a2ae7a-f98a-7099-854e-ce623eed089c', '01a2ae7a-fa1a-701a-a9fd-d51a7d28df35', '2026-12-25 18:33:44.774057+00', '2026-12-26 06:33:44.774057+00', NULL, NULL),
	('8d3c3508-c8eb-4855-966e-f06a0dea84e1', '01a2ae7a-f98a-709b-bba9-d689c66f8e15', '01a2ae7a-fa1b-704a-a837-7401f0502664', '2026-12-25 18:33:44.774057+00', '2026-12-26 06:33:44.774057+00', NULL, NULL),
	('eaebcfea-320e-4cd1-a5de-1e316d2d40eb', '01a2ae7a-f98a-709d-b3b4-1dbd8be3be5f', '01a2ae7a-fa1b-704b-851a-abc191b763c7', '2026-12-25 18:33:44.774057+00', '2026-12-26 06:33:44.774057+00', NULL, NULL),
	('7b09fa0b-cea4-4f89-be0b-f5f5e7c363ee', '01a2ae7a-f98a-709f-9996-4aa22109dbd9', '01a2ae7a-fa1c-704d-a197-e3de1431cff2', '2026-12-25 18:33:44.774057+00', '2026-12-26 06:33:44.774057+00', NULL, NULL),
	('52dbe76f-7b2d-4a92-b70d-421dd38d50df', '01a2ae7a-f98a-70a1-99dc-4f13b377aadf', '01a2ae7a-fa1c-704e-a071-1ba386c2466b', '2026-12-25 18:33:44.774057+00', '2026-12-26 06:33:44.774057+00', NULL, NULL),
	('bee3d47c-39fa-4151-88f0-b6753c3d51cc', '01a2ae7a-f98a-70a3-a79f-9b82004fd6c1', '01a2ae7a-fa1d-70ee-8eef-6b988c4dd50c', '2026-12-25 18:33:44.774057+00', '2026-12-26 06:33:44.774057+00', NULL, NULL),
	('83ea17c1-53c0-45bd-959a-1dbc07d37ce7', '01a2ae7a-f98a-70a5-ba35-90669ba4477a', '01a2ae7a-fa1d-70ef-bac0-3d510c895f30', '2026-12-25 18:33:44.785948+00', '2026-12-26 06:33:44.785948+00', NULL, NULL),
	('52002998-b413-491c-b87f-597593aa329d', '01a2ae7a-f98a-70a7-bd3b-511f1f08c993', '01a2ae7a-fa1e-708c-9980-f0da5d47dd03', '2026-12-25 18:33:44.785948+00', '2026-12-26 06:33:44.785948+00', NULL, NULL),
	('4eab4c28-8da7-4145-b5d5-363a278cbab7', '01a2ae7a-f98a-70a9-b900-a5aedec0e90a', '01a2ae7a-fa1e-708d-8d6b-d74ab37c6a5c', '2026-12-25 18:33:44.805601+00', '2026-12-26 06:33:44.805601+00', NULL, NULL);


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
	('01a2ae7a-f9c1-7071-95bc-e7b77592a188', '01a2ae7a-f9c1-706f-ab72-edd8b44eb89b', '01a2ae7a-f998-70dd-8996-a2fa2aff43c8', 1, '2026-12-25 18:33:44.561899+00', NULL, NULL),
	('01a2ae7a-f9c1-7074-a444-b74b0fdd9b4a', '01a2ae7a-f9c1-7072-81b5-66edfd01a8f1', '01a2ae7a-f998-70dd-8996-a2fa2aff43c8', 1, '2026-12-25 18:33:44.561899+00', NULL, NULL),
	('01a2ae7a-f9c1-7077-b375-a3445fb08adc', '01a2ae7a-f9c1-7075-ad2f-b14eb74e3428', '01a2ae7a-f998-70dd-8996-a2fa2aff43c8', 1, '2026-12-25 18:33:44.561899+00', NULL, NULL),
	('01a2ae7a-f9c1-707a-89eb-b65b8ef8208c', '01a2ae7a-f9c1-7078-8009-38c34af2906c', '01a2ae7a-f998-70dd-8996-a2fa2aff43c8', 1, '2026-12-25 18:33:44.561899+00', NULL, NULL),
	('01a2ae7a-f9c1-707d-8a4a-dbc2b13d19cd', '01a2ae7a-f9c1-707b-92b2-4a89d5e58690', '01a2ae7a-f998-70dd-8996-a2fa2aff43c8', 1, '2026-12-25 18:33:44.561899+00', NULL, NULL);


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
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 0, NULL, NULL, 'TRAIL_BEGUN', '2026-12-25 18:33:44.98574+00', NULL, '{"at":"2026-12-25T18:33:44.985740Z","body":{"beginnings":[],"existed":{"recommendation_text":{"each":{"01a2ae7a-f9c1-7070-ab88-281fb2becfea|EN":"8092f671a5d1a6e1257c3f1181900e0329ed95a4020f369723b7f7e1c832d10a","01a2ae7a-f9c1-7073-98f5-30c982908ca2|EN":"6387e787df093ed0cfd5e7027869ac896fc022fcade8d2bab84c9ee27c2665cd","01a2ae7a-f9c1-7076-a505-4bf5436e2f1b|EN":"16ef6b070edc1f495b369520bd9fa43d8ac6fa91b68555202c6e23a532af01a6","01a2ae7a-f9c1-7079-b9db-d7e663f1db95|EN":"ebd556260cd9861ef6eb557b57289888578fd066d02f61429ccdd863ed5e0a24","01a2ae7a-f9c1-707c-880c-8b38e7e27da1|EN":"1043df995621d0438e628aa35918f3e791fee2ab3745403e48e82143f7bab890"},"rows":5},"recommendation_version":{"hash":"f6b05d78552eeb8f79bd9bf2dd01da686552f192de568c7458e80a217a3ab453","rows":5}},"format":"rotunda-trail/2","key":{"crv":"Ed25519","kid":"fdeuzY3hSesISw2oxJw312kJ3jGXqcrUvO_4RsmMWJA","kty":"OKP","x":"tHx_fR8yY4iaFcir5rknOvGbauj7NhhM4IySAmkvX-c"},"omitted":["TURNOUT_CHANGED"],"software":"0.1.0"},"by":null,"kind":"TRAIL_BEGUN","number":0,"omitted":0,"random":"c28d47c5366c33abcb30769cb9f6703d","record":null,"scope":"01a2ae7a-f974-70bc-b568-ab9121da1289","topic":null,"topicNumber":null}', '\x0000000000000000000000000000000000000000000000000000000000000000', '\x43ebe5f548e94ad44004af99de537c70a94f4e88551b20d46f126482442cefa6'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 1, '01a2ae7a-f974-70bc-b568-ab9121da1289', 1, 'CONFERENCE_LOADED', '2026-12-25 18:33:44.673553+00', '01a2ae7a-ef81-7097-afc5-9f7280aac965', '{"at":"2026-12-25T18:33:44.673553Z","body":{"isDemo":false,"people":12,"roundTables":1},"by":"01a2ae7a-ef81-7097-afc5-9f7280aac965","kind":"CONFERENCE_LOADED","number":1,"omitted":0,"random":"c3ac4547fcdf3cde90db10d77728cb81","record":null,"scope":"01a2ae7a-f974-70bc-b568-ab9121da1289","topic":"01a2ae7a-f974-70bc-b568-ab9121da1289","topicNumber":1}', '\x43ebe5f548e94ad44004af99de537c70a94f4e88551b20d46f126482442cefa6', '\x3378e3fd971ca3fa1e0fef7c70d96112b1a75975681d0dbf7f1d4f8a091872d7'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 2, '01a2ae7a-f974-70bc-b568-ab9121da1289', 2, 'ACCESS_CODE_ISSUED', '2026-12-25 18:33:44.736347+00', '01a2ae7a-f98a-70ab-ad88-edc157d62276', '{"at":"2026-12-25T18:33:44.736347Z","body":{"accountId":"01a2ae7a-f98a-7097-bd75-544bc8a47bbe"},"by":"01a2ae7a-f98a-70ab-ad88-edc157d62276","kind":"ACCESS_CODE_ISSUED","number":2,"omitted":0,"random":"2c9194ae3601e0d29e8062928ed6649a","record":null,"scope":"01a2ae7a-f974-70bc-b568-ab9121da1289","topic":"01a2ae7a-f974-70bc-b568-ab9121da1289","topicNumber":2}', '\x3378e3fd971ca3fa1e0fef7c70d96112b1a75975681d0dbf7f1d4f8a091872d7', '\xc9e2d8573c2f2e054577f0f9bb8a05f61d2f5bd7539d9f15f26a661b1761c265'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 3, '01a2ae7a-f974-70bc-b568-ab9121da1289', 3, 'ACCESS_CODE_ISSUED', '2026-12-25 18:33:44.736362+00', '01a2ae7a-f98a-70ab-ad88-edc157d62276', '{"at":"2026-12-25T18:33:44.736362Z","body":{"accountId":"01a2ae7a-f98a-7099-854e-ce623eed089c"},"by":"01a2ae7a-f98a-70ab-ad88-edc157d62276","kind":"ACCESS_CODE_ISSUED","number":3,"omitted":0,"random":"893be083e2dc91f944441f5f8b7f1940","record":null,"scope":"01a2ae7a-f974-70bc-b568-ab9121da1289","topic":"01a2ae7a-f974-70bc-b568-ab9121da1289","topicNumber":3}', '\xc9e2d8573c2f2e054577f0f9bb8a05f61d2f5bd7539d9f15f26a661b1761c265', '\x14851f33ffe876754c3aa25fe83ff3f1d6201ed1b982ff2690148de92843d67f'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 4, '01a2ae7a-f974-70bc-b568-ab9121da1289', 4, 'ACCESS_CODE_ISSUED', '2026-12-25 18:33:44.736366+00', '01a2ae7a-f98a-70ab-ad88-edc157d62276', '{"at":"2026-12-25T18:33:44.736366Z","body":{"accountId":"01a2ae7a-f98a-709b-bba9-d689c66f8e15"},"by":"01a2ae7a-f98a-70ab-ad88-edc157d62276","kind":"ACCESS_CODE_ISSUED","number":4,"omitted":0,"random":"1ccf345cd43741a4a7eb7d5edac0c9b5","record":null,"scope":"01a2ae7a-f974-70bc-b568-ab9121da1289","topic":"01a2ae7a-f974-70bc-b568-ab9121da1289","topicNumber":4}', '\x14851f33ffe876754c3aa25fe83ff3f1d6201ed1b982ff2690148de92843d67f', '\xde53e298e507b94a576157c733f2b0e8875349d1524feaf166e28755305ed675'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 5, '01a2ae7a-f974-70bc-b568-ab9121da1289', 5, 'ACCESS_CODE_ISSUED', '2026-12-25 18:33:44.736368+00', '01a2ae7a-f98a-70ab-ad88-edc157d62276', '{"at":"2026-12-25T18:33:44.736368Z","body":{"accountId":"01a2ae7a-f98a-709d-b3b4-1dbd8be3be5f"},"by":"01a2ae7a-f98a-70ab-ad88-edc157d62276","kind":"ACCESS_CODE_ISSUED","number":5,"omitted":0,"random":"57ebdb01ba8ff0bfe074ea046684731a","record":null,"scope":"01a2ae7a-f974-70bc-b568-ab9121da1289","topic":"01a2ae7a-f974-70bc-b568-ab9121da1289","topicNumber":5}', '\xde53e298e507b94a576157c733f2b0e8875349d1524feaf166e28755305ed675', '\xfd73557fe52d0c879db8101b9726c032029ecb69860153fa7af04808246b775f'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 6, '01a2ae7a-f974-70bc-b568-ab9121da1289', 6, 'ACCESS_CODE_ISSUED', '2026-12-25 18:33:44.73637+00', '01a2ae7a-f98a-70ab-ad88-edc157d62276', '{"at":"2026-12-25T18:33:44.736370Z","body":{"accountId":"01a2ae7a-f98a-709f-9996-4aa22109dbd9"},"by":"01a2ae7a-f98a-70ab-ad88-edc157d62276","kind":"ACCESS_CODE_ISSUED","number":6,"omitted":0,"random":"96307af9ae2d9b014fe7f05cc1f23cf4","record":null,"scope":"01a2ae7a-f974-70bc-b568-ab9121da1289","topic":"01a2ae7a-f974-70bc-b568-ab9121da1289","topicNumber":6}', '\xfd73557fe52d0c879db8101b9726c032029ecb69860153fa7af04808246b775f', '\x5a319d30d5d39755d90049f03993c321399552d3fe22f9ca98115746b6817bb7'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 7, '01a2ae7a-f974-70bc-b568-ab9121da1289', 7, 'ACCESS_CODE_ISSUED', '2026-12-25 18:33:44.736372+00', '01a2ae7a-f98a-70ab-ad88-edc157d62276', '{"at":"2026-12-25T18:33:44.736372Z","body":{"accountId":"01a2ae7a-f98a-70a1-99dc-4f13b377aadf"},"by":"01a2ae7a-f98a-70ab-ad88-edc157d62276","kind":"ACCESS_CODE_ISSUED","number":7,"omitted":0,"random":"cbb354681b4bb85a1fc53c4ed03d4a06","record":null,"scope":"01a2ae7a-f974-70bc-b568-ab9121da1289","topic":"01a2ae7a-f974-70bc-b568-ab9121da1289","topicNumber":7}', '\x5a319d30d5d39755d90049f03993c321399552d3fe22f9ca98115746b6817bb7', '\x5070d58a9e3cb30ba17a6f6bd766081b31b45e620610feaa29afabc4b5e01586'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 8, '01a2ae7a-f974-70bc-b568-ab9121da1289', 8, 'ACCESS_CODE_ISSUED', '2026-12-25 18:33:44.736374+00', '01a2ae7a-f98a-70ab-ad88-edc157d62276', '{"at":"2026-12-25T18:33:44.736374Z","body":{"accountId":"01a2ae7a-f98a-70a3-a79f-9b82004fd6c1"},"by":"01a2ae7a-f98a-70ab-ad88-edc157d62276","kind":"ACCESS_CODE_ISSUED","number":8,"omitted":0,"random":"3bdffaff5d550c3bf19bbaa7fe8c5c5d","record":null,"scope":"01a2ae7a-f974-70bc-b568-ab9121da1289","topic":"01a2ae7a-f974-70bc-b568-ab9121da1289","topicNumber":8}', '\x5070d58a9e3cb30ba17a6f6bd766081b31b45e620610feaa29afabc4b5e01586', '\x8bfd8a70faddb956d9c2753de2a25e26f19fa321b3caf35ba36816015de27bfd'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 9, '01a2ae7a-f974-70bc-b568-ab9121da1289', 9, 'ACCESS_CODE_ISSUED', '2026-12-25 18:33:44.736376+00', '01a2ae7a-f98a-70ab-ad88-edc157d62276', '{"at":"2026-12-25T18:33:44.736376Z","body":{"accountId":"01a2ae7a-f98a-70a5-ba35-90669ba4477a"},"by":"01a2ae7a-f98a-70ab-ad88-edc157d62276","kind":"ACCESS_CODE_ISSUED","number":9,"omitted":0,"random":"bbe63981c829cdbad4deb40b85db9346","record":null,"scope":"01a2ae7a-f974-70bc-b568-ab9121da1289","topic":"01a2ae7a-f974-70bc-b568-ab9121da1289","topicNumber":9}', '\x8bfd8a70faddb956d9c2753de2a25e26f19fa321b3caf35ba36816015de27bfd', '\x7d7a497e45c3fe8697f1def5f8101655d5fb2422cef72a4c364547d0799d46dd'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 10, '01a2ae7a-f974-70bc-b568-ab9121da1289', 10, 'ACCESS_CODE_ISSUED', '2026-12-25 18:33:44.736377+00', '01a2ae7a-f98a-70ab-ad88-edc157d62276', '{"at":"2026-12-25T18:33:44.736377Z","body":{"accountId":"01a2ae7a-f98a-70a7-bd3b-511f1f08c993"},"by":"01a2ae7a-f98a-70ab-ad88-edc157d62276","kind":"ACCESS_CODE_ISSUED","number":10,"omitted":0,"random":"2a56302654a29dd85c857b1dc96447c9","record":null,"scope":"01a2ae7a-f974-70bc-b568-ab9121da1289","topic":"01a2ae7a-f974-70bc-b568-ab9121da1289","topicNumber":10}', '\x7d7a497e45c3fe8697f1def5f8101655d5fb2422cef72a4c364547d0799d46dd', '\x9a64efe6081bbe3df046131e08c775381226fc8c83a253345cbc700d206412a9'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 11, '01a2ae7a-f974-70bc-b568-ab9121da1289', 11, 'ACCESS_CODE_ISSUED', '2026-12-25 18:33:44.736379+00', '01a2ae7a-f98a-70ab-ad88-edc157d62276', '{"at":"2026-12-25T18:33:44.736379Z","body":{"accountId":"01a2ae7a-f98a-70a9-b900-a5aedec0e90a"},"by":"01a2ae7a-f98a-70ab-ad88-edc157d62276","kind":"ACCESS_CODE_ISSUED","number":11,"omitted":0,"random":"0a2c27c8a90d8bccecd4286d8646ed72","record":null,"scope":"01a2ae7a-f974-70bc-b568-ab9121da1289","topic":"01a2ae7a-f974-70bc-b568-ab9121da1289","topicNumber":11}', '\x9a64efe6081bbe3df046131e08c775381226fc8c83a253345cbc700d206412a9', '\x35ebc0e5701954cd0e551fad6bcd94db9606f57dfb10965abd4447f639fdfbf4'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 12, '01a2ae7a-f974-70bc-b568-ab9121da1289', 12, 'ACCESS_CODE_ISSUED', '2026-12-25 18:33:44.736381+00', '01a2ae7a-f98a-70ab-ad88-edc157d62276', '{"at":"2026-12-25T18:33:44.736381Z","body":{"accountId":"01a2ae7a-f98a-70ad-8ba7-11ef7b562a71"},"by":"01a2ae7a-f98a-70ab-ad88-edc157d62276","kind":"ACCESS_CODE_ISSUED","number":12,"omitted":0,"random":"3412cdf7b181ade180dc78cbef63137d","record":null,"scope":"01a2ae7a-f974-70bc-b568-ab9121da1289","topic":"01a2ae7a-f974-70bc-b568-ab9121da1289","topicNumber":12}', '\x35ebc0e5701954cd0e551fad6bcd94db9606f57dfb10965abd4447f639fdfbf4', '\x53092c546673c65fe5730c9282a9a3c7b370e638c10cfca466d927835aee5ccd'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 13, '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 1, 'ROUND_TABLE_OPENED', '2026-12-25 18:33:44.853931+00', '01a2ae7a-f98a-70ad-8ba7-11ef7b562a71', '{"at":"2026-12-25T18:33:44.853931Z","body":{},"by":"01a2ae7a-f98a-70ad-8ba7-11ef7b562a71","kind":"ROUND_TABLE_OPENED","number":13,"omitted":0,"random":"890eedf53cbffcf1229d44444e1e80aa","record":null,"scope":"01a2ae7a-f974-70bc-b568-ab9121da1289","topic":"01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83","topicNumber":1}', '\x53092c546673c65fe5730c9282a9a3c7b370e638c10cfca466d927835aee5ccd', '\x30298a9e7d04e694bfe7d68cd329588493234512d9c3b7880a3c97803a9cc544'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 14, '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 2, 'DELEGATE_CHECKED_IN', '2026-12-25 18:33:44.878652+00', '01a2ae7a-f98a-7097-bd75-544bc8a47bbe', '{"at":"2026-12-25T18:33:44.878652Z","body":{"isPresent":true,"present":1,"quorum":{"base":10,"basis":"MEMBERS","present":1,"required":6},"seatId":"01a2ae7a-f9ad-708f-84bb-c2a788a08861"},"by":"01a2ae7a-f98a-7097-bd75-544bc8a47bbe","kind":"DELEGATE_CHECKED_IN","number":14,"omitted":0,"random":"150b648ee8488fed39948f517851933d","record":null,"scope":"01a2ae7a-f974-70bc-b568-ab9121da1289","topic":"01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83","topicNumber":2}', '\x30298a9e7d04e694bfe7d68cd329588493234512d9c3b7880a3c97803a9cc544', '\x340ea70161c931175d37ca1016886a4d0c0e2a0d0332f6220988e7fcdeafab51'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 15, '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 3, 'DELEGATE_CHECKED_IN', '2026-12-25 18:33:44.903098+00', '01a2ae7a-f98a-7099-854e-ce623eed089c', '{"at":"2026-12-25T18:33:44.903098Z","body":{"isPresent":true,"present":2,"quorum":{"base":10,"basis":"MEMBERS","present":2,"required":6},"seatId":"01a2ae7a-f9ad-7090-ad82-00b52f9694a2"},"by":"01a2ae7a-f98a-7099-854e-ce623eed089c","kind":"DELEGATE_CHECKED_IN","number":15,"omitted":0,"random":"6043500085ef7b0db93d2290b5f188c8","record":null,"scope":"01a2ae7a-f974-70bc-b568-ab9121da1289","topic":"01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83","topicNumber":3}', '\x340ea70161c931175d37ca1016886a4d0c0e2a0d0332f6220988e7fcdeafab51', '\x67ff546fc794235f3b5a2bcd76313be226788f3196df42d02b40af620c99097c'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 16, '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 4, 'DELEGATE_CHECKED_IN', '2026-12-25 18:33:44.921867+00', '01a2ae7a-f98a-709b-bba9-d689c66f8e15', '{"at":"2026-12-25T18:33:44.921867Z","body":{"isPresent":true,"present":3,"quorum":{"base":10,"basis":"MEMBERS","present":3,"required":6},"seatId":"01a2ae7a-f9ad-7091-b040-1fa2c51473be"},"by":"01a2ae7a-f98a-709b-bba9-d689c66f8e15","kind":"DELEGATE_CHECKED_IN","number":16,"omitted":0,"random":"13807fa4fca276c44c5355fce8c7bbfa","record":null,"scope":"01a2ae7a-f974-70bc-b568-ab9121da1289","topic":"01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83","topicNumber":4}', '\x67ff546fc794235f3b5a2bcd76313be226788f3196df42d02b40af620c99097c', '\xa19f2fca47edef709bcd9c25a400fdd774597710f38e4e56ab2041d7050fb6ba'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 17, '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 5, 'DELEGATE_CHECKED_IN', '2026-12-25 18:33:44.960938+00', '01a2ae7a-f98a-709d-b3b4-1dbd8be3be5f', '{"at":"2026-12-25T18:33:44.960938Z","body":{"isPresent":true,"present":4,"quorum":{"base":10,"basis":"MEMBERS","present":4,"required":6},"seatId":"01a2ae7a-f9ad-7092-863f-b3c097c77322"},"by":"01a2ae7a-f98a-709d-b3b4-1dbd8be3be5f","kind":"DELEGATE_CHECKED_IN","number":17,"omitted":0,"random":"e2bee7355b20f5c0a6ed80cc578031e7","record":null,"scope":"01a2ae7a-f974-70bc-b568-ab9121da1289","topic":"01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83","topicNumber":5}', '\xa19f2fca47edef709bcd9c25a400fdd774597710f38e4e56ab2041d7050fb6ba', '\x2fec325631845afb9e7cc1893d4f21c574bfb4fa502b3823ced4b57e84cd2c6b'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 18, '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 6, 'DELEGATE_CHECKED_IN', '2026-12-25 18:33:44.983918+00', '01a2ae7a-f98a-709f-9996-4aa22109dbd9', '{"at":"2026-12-25T18:33:44.983918Z","body":{"isPresent":true,"present":5,"quorum":{"base":10,"basis":"MEMBERS","present":5,"required":6},"seatId":"01a2ae7a-f9ad-7093-b31b-ffd5e3d6d492"},"by":"01a2ae7a-f98a-709f-9996-4aa22109dbd9","kind":"DELEGATE_CHECKED_IN","number":18,"omitted":0,"random":"83e5948a5ae935453de5e5b990cd7846","record":null,"scope":"01a2ae7a-f974-70bc-b568-ab9121da1289","topic":"01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83","topicNumber":6}', '\x2fec325631845afb9e7cc1893d4f21c574bfb4fa502b3823ced4b57e84cd2c6b', '\xea82b23c28ca2538173e821f305cfe2828540bf9847978096e34532047d6d312'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 19, '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 7, 'DELEGATE_CHECKED_IN', '2026-12-25 18:33:45.010741+00', '01a2ae7a-f98a-70a1-99dc-4f13b377aadf', '{"at":"2026-12-25T18:33:45.010741Z","body":{"isPresent":true,"present":6,"quorum":{"base":10,"basis":"MEMBERS","present":6,"required":6},"seatId":"01a2ae7a-f9ad-7094-9a08-c87518695cbc"},"by":"01a2ae7a-f98a-70a1-99dc-4f13b377aadf","kind":"DELEGATE_CHECKED_IN","number":19,"omitted":0,"random":"2fd19485707d0039212cd960e0178bdb","record":null,"scope":"01a2ae7a-f974-70bc-b568-ab9121da1289","topic":"01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83","topicNumber":7}', '\xea82b23c28ca2538173e821f305cfe2828540bf9847978096e34532047d6d312', '\x065f67460dc4b48ab5a167e234551321e772b7a239ac333d4acf3a849863fa9e'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 20, '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 8, 'QUORUM_REACHED', '2026-12-25 18:33:45.010756+00', '01a2ae7a-f98a-70a1-99dc-4f13b377aadf', '{"at":"2026-12-25T18:33:45.010756Z","body":{"quorum":{"base":10,"basis":"MEMBERS","present":6,"required":6}},"by":"01a2ae7a-f98a-70a1-99dc-4f13b377aadf","kind":"QUORUM_REACHED","number":20,"omitted":0,"random":"85e93018a013011a615172f900ca5142","record":null,"scope":"01a2ae7a-f974-70bc-b568-ab9121da1289","topic":"01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83","topicNumber":8}', '\x065f67460dc4b48ab5a167e234551321e772b7a239ac333d4acf3a849863fa9e', '\xae3e4dbe7d03b0baa1991f4270ec69c8255642b32873e3345ef1513b9db4144a'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 21, '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 9, 'DELEGATE_CHECKED_IN', '2026-12-25 18:33:45.033863+00', '01a2ae7a-f98a-70a3-a79f-9b82004fd6c1', '{"at":"2026-12-25T18:33:45.033863Z","body":{"isPresent":true,"present":7,"quorum":{"base":10,"basis":"MEMBERS","present":7,"required":6},"seatId":"01a2ae7a-f9ad-7095-80f8-b26107833b2f"},"by":"01a2ae7a-f98a-70a3-a79f-9b82004fd6c1","kind":"DELEGATE_CHECKED_IN","number":21,"omitted":0,"random":"a436b0a26c1f367b3a9bc5c36844b893","record":null,"scope":"01a2ae7a-f974-70bc-b568-ab9121da1289","topic":"01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83","topicNumber":9}', '\xae3e4dbe7d03b0baa1991f4270ec69c8255642b32873e3345ef1513b9db4144a', '\x0ed2933b41a382b26a4e91de5006e5108e4ad860b015bcefceaf3e3d6e6a43d2'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 22, '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 10, 'DELEGATE_CHECKED_IN', '2026-12-25 18:33:45.055254+00', '01a2ae7a-f98a-70a5-ba35-90669ba4477a', '{"at":"2026-12-25T18:33:45.055254Z","body":{"isPresent":true,"present":8,"quorum":{"base":10,"basis":"MEMBERS","present":8,"required":6},"seatId":"01a2ae7a-f9ad-7096-a862-9f6f5f01abb3"},"by":"01a2ae7a-f98a-70a5-ba35-90669ba4477a","kind":"DELEGATE_CHECKED_IN","number":22,"omitted":0,"random":"836719b1524c8f262073f4b72cca460c","record":null,"scope":"01a2ae7a-f974-70bc-b568-ab9121da1289","topic":"01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83","topicNumber":10}', '\x0ed2933b41a382b26a4e91de5006e5108e4ad860b015bcefceaf3e3d6e6a43d2', '\x52b0c874c3fc2fe87f723c3d5abdb7699d40f224d6e6bd4f5ba5f12e82e07491'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 23, '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 11, 'DELEGATE_CHECKED_IN', '2026-12-25 18:33:45.071739+00', '01a2ae7a-f98a-70a7-bd3b-511f1f08c993', '{"at":"2026-12-25T18:33:45.071739Z","body":{"isPresent":true,"present":9,"quorum":{"base":10,"basis":"MEMBERS","present":9,"required":6},"seatId":"01a2ae7a-f9ad-7097-bbfd-b6cc129a9513"},"by":"01a2ae7a-f98a-70a7-bd3b-511f1f08c993","kind":"DELEGATE_CHECKED_IN","number":23,"omitted":0,"random":"ed014d7fa8c54fdb7bd4ab6bd7a92561","record":null,"scope":"01a2ae7a-f974-70bc-b568-ab9121da1289","topic":"01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83","topicNumber":11}', '\x52b0c874c3fc2fe87f723c3d5abdb7699d40f224d6e6bd4f5ba5f12e82e07491', '\x446a6bf3b1f2c6f0e4d80ebe012eda9e79e85fe02735cb80f81c19123859bcf8'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 24, '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 12, 'DELEGATE_CHECKED_IN', '2026-12-25 18:33:45.086137+00', '01a2ae7a-f98a-70a9-b900-a5aedec0e90a', '{"at":"2026-12-25T18:33:45.086137Z","body":{"isPresent":true,"present":10,"quorum":{"base":10,"basis":"MEMBERS","present":10,"required":6},"seatId":"01a2ae7a-f9ad-7098-9adb-af5f26c11170"},"by":"01a2ae7a-f98a-70a9-b900-a5aedec0e90a","kind":"DELEGATE_CHECKED_IN","number":24,"omitted":0,"random":"c35771a256f959529070ac39a7cac401","record":null,"scope":"01a2ae7a-f974-70bc-b568-ab9121da1289","topic":"01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83","topicNumber":12}', '\x446a6bf3b1f2c6f0e4d80ebe012eda9e79e85fe02735cb80f81c19123859bcf8', '\x6d7b8a7309d80e0c15657a901f5aeb52df7b46f24f104e214fb186396154a9f1'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 25, '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 13, 'AGENDA_ITEM_TAKEN_UP', '2026-12-25 18:33:45.110579+00', '01a2ae7a-f98a-70ad-8ba7-11ef7b562a71', '{"at":"2026-12-25T18:33:45.110579Z","body":{"agendaItemId":"01a2ae7a-f9b9-7018-9a3f-ea1f21b26daf","previousId":null},"by":"01a2ae7a-f98a-70ad-8ba7-11ef7b562a71","kind":"AGENDA_ITEM_TAKEN_UP","number":25,"omitted":0,"random":"80b1e5932f342d6f75da393db60f4d59","record":null,"scope":"01a2ae7a-f974-70bc-b568-ab9121da1289","topic":"01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83","topicNumber":13}', '\x6d7b8a7309d80e0c15657a901f5aeb52df7b46f24f104e214fb186396154a9f1', '\x29cbebbd95d5d8fc157b6d502c8a739f9b0c5072b585502236a762e3a33295fd'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 26, '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 14, 'COMMENT_POSTED', '2026-12-25 18:33:45.133597+00', '01a2ae7a-f98a-7097-bd75-544bc8a47bbe', '{"at":"2026-12-25T18:33:45.133597Z","body":{"audience":"BODY","commentId":"01a2ae7a-fba7-70bf-b550-a6436db31bb0","recommendationId":"01a2ae7a-f9c1-706f-ab72-edd8b44eb89b"},"by":"01a2ae7a-f98a-7097-bd75-544bc8a47bbe","kind":"COMMENT_POSTED","number":26,"omitted":0,"random":"818f0bf00098b5f08b9bc9bee31199a6","record":{"comment":[{"audience":"BODY","author_id":"01a2ae7a-f98a-7098-8063-67c437c7c2c5","body":{"hash":"872ce16c457738e74743148db07e66b90ad48039b5c2f9c48af8c57e06c3a2ae","salt":"5f503e41d36b593cb5fa5cb649231dc0"},"id":"01a2ae7a-fba7-70bf-b550-a6436db31bb0","parent_id":null,"posted_at":"2026-12-25T18:33:45.121001Z","recommendation_id":"01a2ae7a-f9c1-706f-ab72-edd8b44eb89b"}]},"scope":"01a2ae7a-f974-70bc-b568-ab9121da1289","topic":"01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83","topicNumber":14}', '\x29cbebbd95d5d8fc157b6d502c8a739f9b0c5072b585502236a762e3a33295fd', '\x853810bea97062d815fbb4241e5f86c6bb78367f68cd5604b03615fa3d25c9f1'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 27, '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 15, 'BALLOT_OPENED', '2026-12-25 18:33:45.192965+00', '01a2ae7a-f98a-70ad-8ba7-11ef7b562a71', '{"at":"2026-12-25T18:33:45.192965Z","body":{"ballotId":"01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26","turnout":{"eligible":10,"present":10,"voted":0}},"by":"01a2ae7a-f98a-70ad-8ba7-11ef7b562a71","kind":"BALLOT_OPENED","number":27,"omitted":0,"random":"240b04b8917b1da26fd42e91adad31fc","record":{"ballot":[{"amendment_id":null,"id":"01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26","majority":"SIMPLE","majority_name":null,"members":10,"mode":"RECORDED","opened_at":"2026-12-25T18:33:45.183055Z","opened_by_id":"01a2ae7a-f98a-70ae-9ed9-51ef58cd3465","present_at_open":10,"previous_round_id":null,"question":"Shall RIVERS/1/PL/R.1, “One scale for all gauges”, be adopted?","quorum_base":10,"recommendation_id":"01a2ae7a-f9c1-706f-ab72-edd8b44eb89b","round":1,"round_table_id":"01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83","rule_set_id":"01a2ae7a-f97e-7064-82c2-ab56637d318f","subject_hash":"1246b4ce07f190979e07ae5469724afa7b56018c6f70b7de5ded6ffcf989e370","supersedes_id":null,"version_hash":"57a2e243d3c187f2b42ddd28d23a92ce44af616ff5c78643bc333e66e1c4b772","version_number":1}]},"scope":"01a2ae7a-f974-70bc-b568-ab9121da1289","topic":"01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83","topicNumber":15}', '\x853810bea97062d815fbb4241e5f86c6bb78367f68cd5604b03615fa3d25c9f1', '\xe2d893784643442929eb5e0a9df7971643071e93dadeb0562f9fd336a065b603'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 28, '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 16, 'VOTE_CAST', '2026-12-25 18:33:45.235414+00', '01a2ae7a-f98a-7097-bd75-544bc8a47bbe', '{"at":"2026-12-25T18:33:45.235414Z","body":{"ballotId":"01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26","choice":"FOR","delegationId":"01a2ae7a-f998-70dd-8996-a2fa2aff43c8","source":"DEVICE","tally":{"abstain":0,"against":0,"for":1},"turnout":{"eligible":10,"present":10,"voted":1}},"by":"01a2ae7a-f98a-7097-bd75-544bc8a47bbe","kind":"VOTE_CAST","number":28,"omitted":0,"random":"df518f20cbbcbacf66fb419c44e8d229","record":{"vote_record":[{"at":"2026-12-25T18:33:45.225533Z","ballot_id":"01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26","choice":"FOR","delegate_id":"01a2ae7a-f9a5-704f-baba-7b07b97ec35a","delegation_id":"01a2ae7a-f998-70dd-8996-a2fa2aff43c8","number":1,"participation_id":"01a2ae7a-f98a-7098-8063-67c437c7c2c5","source":"DEVICE"}]},"scope":"01a2ae7a-f974-70bc-b568-ab9121da1289","topic":"01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83","topicNumber":16}', '\xe2d893784643442929eb5e0a9df7971643071e93dadeb0562f9fd336a065b603', '\xf388fa832e6026b9144101f964ac6a90ed3914b98e070658ef5c61f52f3d9d0c'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 29, '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 17, 'VOTE_CAST', '2026-12-25 18:33:45.254189+00', '01a2ae7a-f98a-7099-854e-ce623eed089c', '{"at":"2026-12-25T18:33:45.254189Z","body":{"ballotId":"01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26","choice":"FOR","delegationId":"01a2ae7a-f998-70de-843f-b5141b3f351a","source":"DEVICE","tally":{"abstain":0,"against":0,"for":2},"turnout":{"eligible":10,"present":10,"voted":2}},"by":"01a2ae7a-f98a-7099-854e-ce623eed089c","kind":"VOTE_CAST","number":29,"omitted":0,"random":"782fe96932f78c9046232597b6a481a1","record":{"vote_record":[{"at":"2026-12-25T18:33:45.253024Z","ballot_id":"01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26","choice":"FOR","delegate_id":"01a2ae7a-f9a5-7050-acef-1868d420ecad","delegation_id":"01a2ae7a-f998-70de-843f-b5141b3f351a","number":1,"participation_id":"01a2ae7a-f98a-709a-819a-bb962e637704","source":"DEVICE"}]},"scope":"01a2ae7a-f974-70bc-b568-ab9121da1289","topic":"01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83","topicNumber":17}', '\xf388fa832e6026b9144101f964ac6a90ed3914b98e070658ef5c61f52f3d9d0c', '\x03c7bbc7f0bfa5d0bdb25b63b7dfc1831419012fceb62855af9ff2ce43a1a74e'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 30, '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 18, 'VOTE_CAST', '2026-12-25 18:33:45.27993+00', '01a2ae7a-f98a-709b-bba9-d689c66f8e15', '{"at":"2026-12-25T18:33:45.279930Z","body":{"ballotId":"01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26","choice":"FOR","delegationId":"01a2ae7a-f998-70df-ba51-e4b52f1e44bb","source":"DEVICE","tally":{"abstain":0,"against":0,"for":3},"turnout":{"eligible":10,"present":10,"voted":3}},"by":"01a2ae7a-f98a-709b-bba9-d689c66f8e15","kind":"VOTE_CAST","number":30,"omitted":0,"random":"be71074b165cf533e24dbd1f075435ff","record":{"vote_record":[{"at":"2026-12-25T18:33:45.278829Z","ballot_id":"01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26","choice":"FOR","delegate_id":"01a2ae7a-f9a5-7051-ad1e-95cee1227b42","delegation_id":"01a2ae7a-f998-70df-ba51-e4b52f1e44bb","number":1,"participation_id":"01a2ae7a-f98a-709c-a4d0-fd66571d9765","source":"DEVICE"}]},"scope":"01a2ae7a-f974-70bc-b568-ab9121da1289","topic":"01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83","topicNumber":18}', '\x03c7bbc7f0bfa5d0bdb25b63b7dfc1831419012fceb62855af9ff2ce43a1a74e', '\xbf359403dfc409747e01bd4c71863b685e68e77664f5c61b39b04c93bf2b8834'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 31, '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 19, 'VOTE_CAST', '2026-12-25 18:33:45.299216+00', '01a2ae7a-f98a-709d-b3b4-1dbd8be3be5f', '{"at":"2026-12-25T18:33:45.299216Z","body":{"ballotId":"01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26","choice":"FOR","delegationId":"01a2ae7a-f998-70e0-ab9b-ea86fd1c3868","source":"DEVICE","tally":{"abstain":0,"against":0,"for":4},"turnout":{"eligible":10,"present":10,"voted":4}},"by":"01a2ae7a-f98a-709d-b3b4-1dbd8be3be5f","kind":"VOTE_CAST","number":31,"omitted":0,"random":"54319e017054eb4c7e9385f07b03d13b","record":{"vote_record":[{"at":"2026-12-25T18:33:45.298081Z","ballot_id":"01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26","choice":"FOR","delegate_id":"01a2ae7a-f9a5-7052-ad42-fd88c20e6fb0","delegation_id":"01a2ae7a-f998-70e0-ab9b-ea86fd1c3868","number":1,"participation_id":"01a2ae7a-f98a-709e-aeea-8ff894826bf2","source":"DEVICE"}]},"scope":"01a2ae7a-f974-70bc-b568-ab9121da1289","topic":"01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83","topicNumber":19}', '\xbf359403dfc409747e01bd4c71863b685e68e77664f5c61b39b04c93bf2b8834', '\x1c0cd49fa307f12028c023b6573778fb762319ea367d47da0993091c3d10eabf'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 32, '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 20, 'VOTE_CAST', '2026-12-25 18:33:45.318717+00', '01a2ae7a-f98a-709f-9996-4aa22109dbd9', '{"at":"2026-12-25T18:33:45.318717Z","body":{"ballotId":"01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26","choice":"FOR","delegationId":"01a2ae7a-f998-70e1-910a-4118ee7a6d5a","source":"DEVICE","tally":{"abstain":0,"against":0,"for":5},"turnout":{"eligible":10,"present":10,"voted":5}},"by":"01a2ae7a-f98a-709f-9996-4aa22109dbd9","kind":"VOTE_CAST","number":32,"omitted":0,"random":"6372aaae19e92a09b9e5f29f95c0f9d5","record":{"vote_record":[{"at":"2026-12-25T18:33:45.317417Z","ballot_id":"01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26","choice":"FOR","delegate_id":"01a2ae7a-f9a5-7053-a630-e75ed31774cd","delegation_id":"01a2ae7a-f998-70e1-910a-4118ee7a6d5a","number":1,"participation_id":"01a2ae7a-f98a-70a0-9f1b-b13ef77947db","source":"DEVICE"}]},"scope":"01a2ae7a-f974-70bc-b568-ab9121da1289","topic":"01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83","topicNumber":20}', '\x1c0cd49fa307f12028c023b6573778fb762319ea367d47da0993091c3d10eabf', '\xc37df4cd208a79b6c9cacf5b6bfb018ae9c5da909516e8908d6ac770d8887546'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 33, '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 21, 'VOTE_CAST', '2026-12-25 18:33:45.33739+00', '01a2ae7a-f98a-70a1-99dc-4f13b377aadf', '{"at":"2026-12-25T18:33:45.337390Z","body":{"ballotId":"01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26","choice":"FOR","delegationId":"01a2ae7a-f998-70e2-ac63-642667d69905","source":"DEVICE","tally":{"abstain":0,"against":0,"for":6},"turnout":{"eligible":10,"present":10,"voted":6}},"by":"01a2ae7a-f98a-70a1-99dc-4f13b377aadf","kind":"VOTE_CAST","number":33,"omitted":0,"random":"23e7a52950d7d79214e89c80be945d10","record":{"vote_record":[{"at":"2026-12-25T18:33:45.334968Z","ballot_id":"01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26","choice":"FOR","delegate_id":"01a2ae7a-f9a5-7054-9a25-9758e7b4573c","delegation_id":"01a2ae7a-f998-70e2-ac63-642667d69905","number":1,"participation_id":"01a2ae7a-f98a-70a2-b6d8-4827b444c167","source":"DEVICE"}]},"scope":"01a2ae7a-f974-70bc-b568-ab9121da1289","topic":"01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83","topicNumber":21}', '\xc37df4cd208a79b6c9cacf5b6bfb018ae9c5da909516e8908d6ac770d8887546', '\x0e3a7d0dea818bdebceb35e2d99176c3e71b22b7fec42b6d5227784f512aef36'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 34, '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 22, 'VOTE_CAST', '2026-12-25 18:33:45.351653+00', '01a2ae7a-f98a-70a3-a79f-9b82004fd6c1', '{"at":"2026-12-25T18:33:45.351653Z","body":{"ballotId":"01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26","choice":"FOR","delegationId":"01a2ae7a-f998-70e3-98b7-2f938859ee75","source":"DEVICE","tally":{"abstain":0,"against":0,"for":7},"turnout":{"eligible":10,"present":10,"voted":7}},"by":"01a2ae7a-f98a-70a3-a79f-9b82004fd6c1","kind":"VOTE_CAST","number":34,"omitted":0,"random":"da41db94158f5b3895e6b7d0571c8fca","record":{"vote_record":[{"at":"2026-12-25T18:33:45.350588Z","ballot_id":"01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26","choice":"FOR","delegate_id":"01a2ae7a-f9a5-7055-9b03-d19dbd99f5f7","delegation_id":"01a2ae7a-f998-70e3-98b7-2f938859ee75","number":1,"participation_id":"01a2ae7a-f98a-70a4-8e3e-bfa2df800c74","source":"DEVICE"}]},"scope":"01a2ae7a-f974-70bc-b568-ab9121da1289","topic":"01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83","topicNumber":22}', '\x0e3a7d0dea818bdebceb35e2d99176c3e71b22b7fec42b6d5227784f512aef36', '\x67daa660759493efa61ed6c306dfcae09e5d108076545d4e68b7dbc4871ca946'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 35, '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 23, 'VOTE_CAST', '2026-12-25 18:33:45.367891+00', '01a2ae7a-f98a-70a5-ba35-90669ba4477a', '{"at":"2026-12-25T18:33:45.367891Z","body":{"ballotId":"01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26","choice":"FOR","delegationId":"01a2ae7a-f998-70e4-9b59-66ccd3283c7f","source":"DEVICE","tally":{"abstain":0,"against":0,"for":8},"turnout":{"eligible":10,"present":10,"voted":8}},"by":"01a2ae7a-f98a-70a5-ba35-90669ba4477a","kind":"VOTE_CAST","number":35,"omitted":0,"random":"da9587d09ff3bd05164a1b0400c52d41","record":{"vote_record":[{"at":"2026-12-25T18:33:45.366670Z","ballot_id":"01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26","choice":"FOR","delegate_id":"01a2ae7a-f9a5-7056-9a22-d8e5030c7804","delegation_id":"01a2ae7a-f998-70e4-9b59-66ccd3283c7f","number":1,"participation_id":"01a2ae7a-f98a-70a6-bb78-ba2e9200dcda","source":"DEVICE"}]},"scope":"01a2ae7a-f974-70bc-b568-ab9121da1289","topic":"01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83","topicNumber":23}', '\x67daa660759493efa61ed6c306dfcae09e5d108076545d4e68b7dbc4871ca946', '\x4b1b021e0a1da0a65e5cb22691947fb3d489e7809e9ba2538c8c213ce9c0afe7'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 36, '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 24, 'VOTE_CAST', '2026-12-25 18:33:45.391604+00', '01a2ae7a-f98a-70a7-bd3b-511f1f08c993', '{"at":"2026-12-25T18:33:45.391604Z","body":{"ballotId":"01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26","choice":"AGAINST","delegationId":"01a2ae7a-f998-70e5-b413-bae6198c4705","source":"DEVICE","tally":{"abstain":0,"against":1,"for":8},"turnout":{"eligible":10,"present":10,"voted":9}},"by":"01a2ae7a-f98a-70a7-bd3b-511f1f08c993","kind":"VOTE_CAST","number":36,"omitted":0,"random":"a591d704ad727567f475c9fe9ceeb807","record":{"vote_record":[{"at":"2026-12-25T18:33:45.383549Z","ballot_id":"01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26","choice":"AGAINST","delegate_id":"01a2ae7a-f9a5-7057-8dd7-7e60f93012d7","delegation_id":"01a2ae7a-f998-70e5-b413-bae6198c4705","number":1,"participation_id":"01a2ae7a-f98a-70a8-8fbf-f3bab58fd407","source":"DEVICE"}]},"scope":"01a2ae7a-f974-70bc-b568-ab9121da1289","topic":"01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83","topicNumber":24}', '\x4b1b021e0a1da0a65e5cb22691947fb3d489e7809e9ba2538c8c213ce9c0afe7', '\xded86900bbc0712cca304eea7ba950ea56f733dbb6c039b914fea9ff343db550'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 37, '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 25, 'VOTE_CAST', '2026-12-25 18:33:45.42359+00', '01a2ae7a-f98a-70a9-b900-a5aedec0e90a', '{"at":"2026-12-25T18:33:45.423590Z","body":{"ballotId":"01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26","choice":"AGAINST","delegationId":"01a2ae7a-f998-70e6-9956-46aaa688f046","source":"DEVICE","tally":{"abstain":0,"against":2,"for":8},"turnout":{"eligible":10,"present":10,"voted":10}},"by":"01a2ae7a-f98a-70a9-b900-a5aedec0e90a","kind":"VOTE_CAST","number":37,"omitted":0,"random":"397c097ab7f6ca6e14ffa7cb3cbb6053","record":{"vote_record":[{"at":"2026-12-25T18:33:45.422471Z","ballot_id":"01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26","choice":"AGAINST","delegate_id":"01a2ae7a-f9a5-7058-8fce-c3ca00baaea7","delegation_id":"01a2ae7a-f998-70e6-9956-46aaa688f046","number":1,"participation_id":"01a2ae7a-f98a-70aa-ad9c-37af760b821d","source":"DEVICE"}]},"scope":"01a2ae7a-f974-70bc-b568-ab9121da1289","topic":"01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83","topicNumber":25}', '\xded86900bbc0712cca304eea7ba950ea56f733dbb6c039b914fea9ff343db550', '\xdb0be326b2a2406ed238d811752b58daf5ece44e01e9c61ed23feb581350ecb7'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 38, '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 26, 'BALLOT_CLOSED', '2026-12-25 18:33:45.456789+00', '01a2ae7a-f98a-70ad-8ba7-11ef7b562a71', '{"at":"2026-12-25T18:33:45.456789Z","body":{"ballotId":"01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26","outcome":"ADOPTED","tally":{"abstain":0,"against":2,"for":8},"turnout":{"eligible":10,"present":10,"voted":10}},"by":"01a2ae7a-f98a-70ad-8ba7-11ef7b562a71","kind":"BALLOT_CLOSED","number":38,"omitted":0,"random":"c327293817cc8dbf0d3c631c79665131","record":{"decision":[{"abstentions":0,"ballot_id":"01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26","citation":"Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.","counting_version":2,"decided_at":"2026-12-25T18:33:45.453820Z","eligible":10,"explanation":"Adopted: 8 for, 2 against, 0 abstentions, 0 of 10 entitled did not vote. More than 1/2 of the votes for and against: 8 of 10, 6 needed. 10 of 10 delegations were present; the quorum is 6.","majority":"SIMPLE","margin":2,"members":10,"objections":0,"outcome":"ADOPTED","papers":null,"present_at_close":10,"present_at_open":10,"proof_hash":"21ec7a8a3f327cff552c40e59092d56db1b0d4ccb75858c94e275f2725c66989","quorum":6,"quorum_base":10,"roll_hash":"def376f4bf64117b604c818a5a85d7626afcc0ade0e67089984026b51c10b0ff","threshold":6,"votes_against":2,"votes_for":8}]},"scope":"01a2ae7a-f974-70bc-b568-ab9121da1289","topic":"01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83","topicNumber":26}', '\xdb0be326b2a2406ed238d811752b58daf5ece44e01e9c61ed23feb581350ecb7', '\x5fdb369f66751285d48853f74d5257c318417eb909c62502cb600e8f4a77154f'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 39, '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 27, 'DECISION_DECLARED', '2026-12-25 18:33:45.481873+00', '01a2ae7a-f98a-70ad-8ba7-11ef7b562a71', '{"at":"2026-12-25T18:33:45.481873Z","body":{"ballotId":"01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26"},"by":"01a2ae7a-f98a-70ad-8ba7-11ef7b562a71","kind":"DECISION_DECLARED","number":39,"omitted":0,"random":"d22a830236793355d67050bbb3c40bdb","record":null,"scope":"01a2ae7a-f974-70bc-b568-ab9121da1289","topic":"01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83","topicNumber":27}', '\x5fdb369f66751285d48853f74d5257c318417eb909c62502cb600e8f4a77154f', '\x9f7624d4b99cfab9fce50592f71b2f698677c95b3d858ce33b2ff2fe8dd89b95'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 40, '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 28, 'BALLOT_OPENED', '2026-12-25 18:33:45.523936+00', '01a2ae7a-f98a-70ad-8ba7-11ef7b562a71', '{"at":"2026-12-25T18:33:45.523936Z","body":{"ballotId":"01a2ae7a-fd21-7042-adf0-53ce6df27c64","turnout":{"eligible":10,"present":10,"voted":0}},"by":"01a2ae7a-f98a-70ad-8ba7-11ef7b562a71","kind":"BALLOT_OPENED","number":40,"omitted":0,"random":"5beec333b71659b9a7e5fe3462e786ac","record":{"ballot":[{"amendment_id":null,"id":"01a2ae7a-fd21-7042-adf0-53ce6df27c64","majority":"SIMPLE","majority_name":null,"members":10,"mode":"RECORDED","opened_at":"2026-12-25T18:33:45.517251Z","opened_by_id":"01a2ae7a-f98a-70ae-9ed9-51ef58cd3465","present_at_open":10,"previous_round_id":null,"question":"Shall RIVERS/1/PL/R.2, “Fees at locks”, be adopted?","quorum_base":10,"recommendation_id":"01a2ae7a-f9c1-7072-81b5-66edfd01a8f1","round":1,"round_table_id":"01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83","rule_set_id":"01a2ae7a-f97e-7064-82c2-ab56637d318f","subject_hash":"45f43cfcc15a61152d84529764c918b3146de9c6a736e6bb62784c3d7643284d","supersedes_id":null,"version_hash":"f1b22c5eac03a412033de2c4d11b789504d87b0287029fa69e388fba52cd1e31","version_number":1}]},"scope":"01a2ae7a-f974-70bc-b568-ab9121da1289","topic":"01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83","topicNumber":28}', '\x9f7624d4b99cfab9fce50592f71b2f698677c95b3d858ce33b2ff2fe8dd89b95', '\x4758fe530e311e018797c26284b5dc7d8b2c088f3b2063bbe48b695b1df0ee93'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 41, '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 29, 'VOTE_CAST', '2026-12-25 18:33:45.536563+00', '01a2ae7a-f98a-7097-bd75-544bc8a47bbe', '{"at":"2026-12-25T18:33:45.536563Z","body":{"ballotId":"01a2ae7a-fd21-7042-adf0-53ce6df27c64","choice":"FOR","delegationId":"01a2ae7a-f998-70dd-8996-a2fa2aff43c8","source":"DEVICE","tally":{"abstain":0,"against":0,"for":1},"turnout":{"eligible":10,"present":10,"voted":1}},"by":"01a2ae7a-f98a-7097-bd75-544bc8a47bbe","kind":"VOTE_CAST","number":41,"omitted":0,"random":"fe70c51f1c3e1f5a2809d1a06fadeec8","record":{"vote_record":[{"at":"2026-12-25T18:33:45.534720Z","ballot_id":"01a2ae7a-fd21-7042-adf0-53ce6df27c64","choice":"FOR","delegate_id":"01a2ae7a-f9a5-704f-baba-7b07b97ec35a","delegation_id":"01a2ae7a-f998-70dd-8996-a2fa2aff43c8","number":1,"participation_id":"01a2ae7a-f98a-7098-8063-67c437c7c2c5","source":"DEVICE"}]},"scope":"01a2ae7a-f974-70bc-b568-ab9121da1289","topic":"01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83","topicNumber":29}', '\x4758fe530e311e018797c26284b5dc7d8b2c088f3b2063bbe48b695b1df0ee93', '\x1ce03460ac67e42d2c58c720e1a20dfa4f3d3bc85e1c8ddf4c0d6681f8b2cede'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 42, '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 30, 'VOTE_CAST', '2026-12-25 18:33:45.55207+00', '01a2ae7a-f98a-7099-854e-ce623eed089c', '{"at":"2026-12-25T18:33:45.552070Z","body":{"ballotId":"01a2ae7a-fd21-7042-adf0-53ce6df27c64","choice":"FOR","delegationId":"01a2ae7a-f998-70de-843f-b5141b3f351a","source":"DEVICE","tally":{"abstain":0,"against":0,"for":2},"turnout":{"eligible":10,"present":10,"voted":2}},"by":"01a2ae7a-f98a-7099-854e-ce623eed089c","kind":"VOTE_CAST","number":42,"omitted":0,"random":"e87984717d698965048e50761f55e267","record":{"vote_record":[{"at":"2026-12-25T18:33:45.550606Z","ballot_id":"01a2ae7a-fd21-7042-adf0-53ce6df27c64","choice":"FOR","delegate_id":"01a2ae7a-f9a5-7050-acef-1868d420ecad","delegation_id":"01a2ae7a-f998-70de-843f-b5141b3f351a","number":1,"participation_id":"01a2ae7a-f98a-709a-819a-bb962e637704","source":"DEVICE"}]},"scope":"01a2ae7a-f974-70bc-b568-ab9121da1289","topic":"01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83","topicNumber":30}', '\x1ce03460ac67e42d2c58c720e1a20dfa4f3d3bc85e1c8ddf4c0d6681f8b2cede', '\x12b7674e18aa2438bde45d40ded145cf12c1c9e5901132fb8b7f4d080cf9c6a9'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 43, '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 31, 'VOTE_CAST', '2026-12-25 18:33:45.573293+00', '01a2ae7a-f98a-709b-bba9-d689c66f8e15', '{"at":"2026-12-25T18:33:45.573293Z","body":{"ballotId":"01a2ae7a-fd21-7042-adf0-53ce6df27c64","choice":"FOR","delegationId":"01a2ae7a-f998-70df-ba51-e4b52f1e44bb","source":"DEVICE","tally":{"abstain":0,"against":0,"for":3},"turnout":{"eligible":10,"present":10,"voted":3}},"by":"01a2ae7a-f98a-709b-bba9-d689c66f8e15","kind":"VOTE_CAST","number":43,"omitted":0,"random":"1f6ae72f6910e0f0b6bb6fa8d14d831f","record":{"vote_record":[{"at":"2026-12-25T18:33:45.572089Z","ballot_id":"01a2ae7a-fd21-7042-adf0-53ce6df27c64","choice":"FOR","delegate_id":"01a2ae7a-f9a5-7051-ad1e-95cee1227b42","delegation_id":"01a2ae7a-f998-70df-ba51-e4b52f1e44bb","number":1,"participation_id":"01a2ae7a-f98a-709c-a4d0-fd66571d9765","source":"DEVICE"}]},"scope":"01a2ae7a-f974-70bc-b568-ab9121da1289","topic":"01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83","topicNumber":31}', '\x12b7674e18aa2438bde45d40ded145cf12c1c9e5901132fb8b7f4d080cf9c6a9', '\x82af37cd117b845a9942d5ddc7d8a96b8487abcdbaadc6eb689d0ba8e4ee90a4'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 44, '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 32, 'VOTE_CAST', '2026-12-25 18:33:45.588517+00', '01a2ae7a-f98a-709d-b3b4-1dbd8be3be5f', '{"at":"2026-12-25T18:33:45.588517Z","body":{"ballotId":"01a2ae7a-fd21-7042-adf0-53ce6df27c64","choice":"AGAINST","delegationId":"01a2ae7a-f998-70e0-ab9b-ea86fd1c3868","source":"DEVICE","tally":{"abstain":0,"against":1,"for":3},"turnout":{"eligible":10,"present":10,"voted":4}},"by":"01a2ae7a-f98a-709d-b3b4-1dbd8be3be5f","kind":"VOTE_CAST","number":44,"omitted":0,"random":"7cf585e8de8165be4cb1b18dd1476ba3","record":{"vote_record":[{"at":"2026-12-25T18:33:45.587338Z","ballot_id":"01a2ae7a-fd21-7042-adf0-53ce6df27c64","choice":"AGAINST","delegate_id":"01a2ae7a-f9a5-7052-ad42-fd88c20e6fb0","delegation_id":"01a2ae7a-f998-70e0-ab9b-ea86fd1c3868","number":1,"participation_id":"01a2ae7a-f98a-709e-aeea-8ff894826bf2","source":"DEVICE"}]},"scope":"01a2ae7a-f974-70bc-b568-ab9121da1289","topic":"01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83","topicNumber":32}', '\x82af37cd117b845a9942d5ddc7d8a96b8487abcdbaadc6eb689d0ba8e4ee90a4', '\xa547b64db535d332af68a400e75461aa1a89eb29ed9543c9542ed81e36765a20'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 45, '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 33, 'VOTE_CAST', '2026-12-25 18:33:45.60999+00', '01a2ae7a-f98a-709f-9996-4aa22109dbd9', '{"at":"2026-12-25T18:33:45.609990Z","body":{"ballotId":"01a2ae7a-fd21-7042-adf0-53ce6df27c64","choice":"AGAINST","delegationId":"01a2ae7a-f998-70e1-910a-4118ee7a6d5a","source":"DEVICE","tally":{"abstain":0,"against":2,"for":3},"turnout":{"eligible":10,"present":10,"voted":5}},"by":"01a2ae7a-f98a-709f-9996-4aa22109dbd9","kind":"VOTE_CAST","number":45,"omitted":0,"random":"659224df01b0990e3e83fc68e8dc550a","record":{"vote_record":[{"at":"2026-12-25T18:33:45.605994Z","ballot_id":"01a2ae7a-fd21-7042-adf0-53ce6df27c64","choice":"AGAINST","delegate_id":"01a2ae7a-f9a5-7053-a630-e75ed31774cd","delegation_id":"01a2ae7a-f998-70e1-910a-4118ee7a6d5a","number":1,"participation_id":"01a2ae7a-f98a-70a0-9f1b-b13ef77947db","source":"DEVICE"}]},"scope":"01a2ae7a-f974-70bc-b568-ab9121da1289","topic":"01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83","topicNumber":33}', '\xa547b64db535d332af68a400e75461aa1a89eb29ed9543c9542ed81e36765a20', '\x433ee13f168b0a8598068c1c63ec9740721599f4e65c7285b7ac6cd2fb282a8a'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 46, '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 34, 'VOTE_CAST', '2026-12-25 18:33:45.623984+00', '01a2ae7a-f98a-70a1-99dc-4f13b377aadf', '{"at":"2026-12-25T18:33:45.623984Z","body":{"ballotId":"01a2ae7a-fd21-7042-adf0-53ce6df27c64","choice":"AGAINST","delegationId":"01a2ae7a-f998-70e2-ac63-642667d69905","source":"DEVICE","tally":{"abstain":0,"against":3,"for":3},"turnout":{"eligible":10,"present":10,"voted":6}},"by":"01a2ae7a-f98a-70a1-99dc-4f13b377aadf","kind":"VOTE_CAST","number":46,"omitted":0,"random":"aed5bea1cde0d406599bc8a85b38929f","record":{"vote_record":[{"at":"2026-12-25T18:33:45.623059Z","ballot_id":"01a2ae7a-fd21-7042-adf0-53ce6df27c64","choice":"AGAINST","delegate_id":"01a2ae7a-f9a5-7054-9a25-9758e7b4573c","delegation_id":"01a2ae7a-f998-70e2-ac63-642667d69905","number":1,"participation_id":"01a2ae7a-f98a-70a2-b6d8-4827b444c167","source":"DEVICE"}]},"scope":"01a2ae7a-f974-70bc-b568-ab9121da1289","topic":"01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83","topicNumber":34}', '\x433ee13f168b0a8598068c1c63ec9740721599f4e65c7285b7ac6cd2fb282a8a', '\x5fbc0b194dffb7c5c8c24cac64313ebb20679d92ada6407eb899d48f9e87425a'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 47, '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 35, 'VOTE_CAST', '2026-12-25 18:33:45.636051+00', '01a2ae7a-f98a-70a3-a79f-9b82004fd6c1', '{"at":"2026-12-25T18:33:45.636051Z","body":{"ballotId":"01a2ae7a-fd21-7042-adf0-53ce6df27c64","choice":"AGAINST","delegationId":"01a2ae7a-f998-70e3-98b7-2f938859ee75","source":"DEVICE","tally":{"abstain":0,"against":4,"for":3},"turnout":{"eligible":10,"present":10,"voted":7}},"by":"01a2ae7a-f98a-70a3-a79f-9b82004fd6c1","kind":"VOTE_CAST","number":47,"omitted":0,"random":"548372afddf1ab4298e120770282cb91","record":{"vote_record":[{"at":"2026-12-25T18:33:45.635094Z","ballot_id":"01a2ae7a-fd21-7042-adf0-53ce6df27c64","choice":"AGAINST","delegate_id":"01a2ae7a-f9a5-7055-9b03-d19dbd99f5f7","delegation_id":"01a2ae7a-f998-70e3-98b7-2f938859ee75","number":1,"participation_id":"01a2ae7a-f98a-70a4-8e3e-bfa2df800c74","source":"DEVICE"}]},"scope":"01a2ae7a-f974-70bc-b568-ab9121da1289","topic":"01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83","topicNumber":35}', '\x5fbc0b194dffb7c5c8c24cac64313ebb20679d92ada6407eb899d48f9e87425a', '\x0dbca0cc208b1e1c58a4920feb019676c2ddae932f67ad5cfb682c850e616880'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 48, '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 36, 'VOTE_CAST', '2026-12-25 18:33:45.646547+00', '01a2ae7a-f98a-70a5-ba35-90669ba4477a', '{"at":"2026-12-25T18:33:45.646547Z","body":{"ballotId":"01a2ae7a-fd21-7042-adf0-53ce6df27c64","choice":"AGAINST","delegationId":"01a2ae7a-f998-70e4-9b59-66ccd3283c7f","source":"DEVICE","tally":{"abstain":0,"against":5,"for":3},"turnout":{"eligible":10,"present":10,"voted":8}},"by":"01a2ae7a-f98a-70a5-ba35-90669ba4477a","kind":"VOTE_CAST","number":48,"omitted":0,"random":"f3ed1587634d79ec6d593447d718f09e","record":{"vote_record":[{"at":"2026-12-25T18:33:45.645517Z","ballot_id":"01a2ae7a-fd21-7042-adf0-53ce6df27c64","choice":"AGAINST","delegate_id":"01a2ae7a-f9a5-7056-9a22-d8e5030c7804","delegation_id":"01a2ae7a-f998-70e4-9b59-66ccd3283c7f","number":1,"participation_id":"01a2ae7a-f98a-70a6-bb78-ba2e9200dcda","source":"DEVICE"}]},"scope":"01a2ae7a-f974-70bc-b568-ab9121da1289","topic":"01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83","topicNumber":36}', '\x0dbca0cc208b1e1c58a4920feb019676c2ddae932f67ad5cfb682c850e616880', '\xb281209e79413895899c6d96946a0b3de4a00d94fc01ccd88108cb13ae141042'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 49, '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 37, 'VOTE_CAST', '2026-12-25 18:33:45.657079+00', '01a2ae7a-f98a-70a7-bd3b-511f1f08c993', '{"at":"2026-12-25T18:33:45.657079Z","body":{"ballotId":"01a2ae7a-fd21-7042-adf0-53ce6df27c64","choice":"AGAINST","delegationId":"01a2ae7a-f998-70e5-b413-bae6198c4705","source":"DEVICE","tally":{"abstain":0,"against":6,"for":3},"turnout":{"eligible":10,"present":10,"voted":9}},"by":"01a2ae7a-f98a-70a7-bd3b-511f1f08c993","kind":"VOTE_CAST","number":49,"omitted":0,"random":"72a49253bfe57053754844f5bfdfe050","record":{"vote_record":[{"at":"2026-12-25T18:33:45.655995Z","ballot_id":"01a2ae7a-fd21-7042-adf0-53ce6df27c64","choice":"AGAINST","delegate_id":"01a2ae7a-f9a5-7057-8dd7-7e60f93012d7","delegation_id":"01a2ae7a-f998-70e5-b413-bae6198c4705","number":1,"participation_id":"01a2ae7a-f98a-70a8-8fbf-f3bab58fd407","source":"DEVICE"}]},"scope":"01a2ae7a-f974-70bc-b568-ab9121da1289","topic":"01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83","topicNumber":37}', '\xb281209e79413895899c6d96946a0b3de4a00d94fc01ccd88108cb13ae141042', '\x36234323701a1721cc0798589144208d19d304eb5142e95314fd90e83cd32101'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 50, '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 38, 'VOTE_CAST', '2026-12-25 18:33:45.667916+00', '01a2ae7a-f98a-70a9-b900-a5aedec0e90a', '{"at":"2026-12-25T18:33:45.667916Z","body":{"ballotId":"01a2ae7a-fd21-7042-adf0-53ce6df27c64","choice":"AGAINST","delegationId":"01a2ae7a-f998-70e6-9956-46aaa688f046","source":"DEVICE","tally":{"abstain":0,"against":7,"for":3},"turnout":{"eligible":10,"present":10,"voted":10}},"by":"01a2ae7a-f98a-70a9-b900-a5aedec0e90a","kind":"VOTE_CAST","number":50,"omitted":0,"random":"9ca9fd8149eaba994b6bd0de0212f49f","record":{"vote_record":[{"at":"2026-12-25T18:33:45.666956Z","ballot_id":"01a2ae7a-fd21-7042-adf0-53ce6df27c64","choice":"AGAINST","delegate_id":"01a2ae7a-f9a5-7058-8fce-c3ca00baaea7","delegation_id":"01a2ae7a-f998-70e6-9956-46aaa688f046","number":1,"participation_id":"01a2ae7a-f98a-70aa-ad9c-37af760b821d","source":"DEVICE"}]},"scope":"01a2ae7a-f974-70bc-b568-ab9121da1289","topic":"01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83","topicNumber":38}', '\x36234323701a1721cc0798589144208d19d304eb5142e95314fd90e83cd32101', '\xf736593919eb24cd779ff1553bb84225880bf88ef483ae207835098944a651c9'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 51, '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 39, 'BALLOT_CLOSED', '2026-12-25 18:33:45.69696+00', '01a2ae7a-f98a-70ad-8ba7-11ef7b562a71', '{"at":"2026-12-25T18:33:45.696960Z","body":{"ballotId":"01a2ae7a-fd21-7042-adf0-53ce6df27c64","outcome":"NOT_ADOPTED","tally":{"abstain":0,"against":7,"for":3},"turnout":{"eligible":10,"present":10,"voted":10}},"by":"01a2ae7a-f98a-70ad-8ba7-11ef7b562a71","kind":"BALLOT_CLOSED","number":51,"omitted":0,"random":"b7e7feddc0b31904f658d7c42fce87a5","record":{"decision":[{"abstentions":0,"ballot_id":"01a2ae7a-fd21-7042-adf0-53ce6df27c64","citation":"Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.","counting_version":2,"decided_at":"2026-12-25T18:33:45.691792Z","eligible":10,"explanation":"Not adopted: 3 for, 7 against, 0 abstentions, 0 of 10 entitled did not vote. More than 1/2 of the votes for and against: 3 of 10, 6 needed. 10 of 10 delegations were present; the quorum is 6.","majority":"SIMPLE","margin":-3,"members":10,"objections":0,"outcome":"NOT_ADOPTED","papers":null,"present_at_close":10,"present_at_open":10,"proof_hash":"0a20426fe7157dec393a24beb0e763c3342f6509087947a75039d143212a0ce0","quorum":6,"quorum_base":10,"roll_hash":"bb62d13955ba9d11209a9d4ec32d5f2a2bc2aeef227958ed1e2126b15112e4a8","threshold":6,"votes_against":7,"votes_for":3}]},"scope":"01a2ae7a-f974-70bc-b568-ab9121da1289","topic":"01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83","topicNumber":39}', '\xf736593919eb24cd779ff1553bb84225880bf88ef483ae207835098944a651c9', '\xe26f395bc6d5512b8dbd1f90b35c293e30fd731f9069641632838a7620dd620e'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 52, '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 40, 'DECISION_DECLARED', '2026-12-25 18:33:45.711765+00', '01a2ae7a-f98a-70ad-8ba7-11ef7b562a71', '{"at":"2026-12-25T18:33:45.711765Z","body":{"ballotId":"01a2ae7a-fd21-7042-adf0-53ce6df27c64"},"by":"01a2ae7a-f98a-70ad-8ba7-11ef7b562a71","kind":"DECISION_DECLARED","number":52,"omitted":0,"random":"6cd6d48d135f0143f907f5ce29537cc9","record":null,"scope":"01a2ae7a-f974-70bc-b568-ab9121da1289","topic":"01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83","topicNumber":40}', '\xe26f395bc6d5512b8dbd1f90b35c293e30fd731f9069641632838a7620dd620e', '\xc0b673f30a415e7968ea11de78cf7efedb7603cb7b43b8923fdd6bddcde14f1a'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 53, '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 41, 'BALLOT_OPENED', '2026-12-25 18:33:45.796406+00', '01a2ae7a-f98a-70ad-8ba7-11ef7b562a71', '{"at":"2026-12-25T18:33:45.796406Z","body":{"ballotId":"01a2ae7a-fe02-7065-b9d8-4945cc8382a6","turnout":{"eligible":10,"present":10,"voted":0}},"by":"01a2ae7a-f98a-70ad-8ba7-11ef7b562a71","kind":"BALLOT_OPENED","number":53,"omitted":0,"random":"f667503da1abb989c1eeaabcc9f4101f","record":{"ballot":[{"amendment_id":null,"id":"01a2ae7a-fe02-7065-b9d8-4945cc8382a6","majority":"SIMPLE","majority_name":null,"members":10,"mode":"SECRET","opened_at":"2026-12-25T18:33:45.750736Z","opened_by_id":"01a2ae7a-f98a-70ae-9ed9-51ef58cd3465","present_at_open":10,"previous_round_id":null,"question":"Shall RIVERS/1/PL/R.3, “Seat of the secretariat”, be adopted?","quorum_base":10,"recommendation_id":"01a2ae7a-f9c1-7075-ad2f-b14eb74e3428","round":1,"round_table_id":"01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83","rule_set_id":"01a2ae7a-f97e-7064-82c2-ab56637d318f","subject_hash":"b11708052fa973049002070023783f58631a82e57d26dfacb8992d1ecca38bb7","supersedes_id":null,"version_hash":"2e319350af311e956f75d97e410d11c4a52f996d9e1e725ee6c856b370c3e602","version_number":1}]},"scope":"01a2ae7a-f974-70bc-b568-ab9121da1289","topic":"01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83","topicNumber":41}', '\xc0b673f30a415e7968ea11de78cf7efedb7603cb7b43b8923fdd6bddcde14f1a', '\x7357aead52f6158648c5f1a57155e84a062a7078dd043ade919bb698d1bf19c3'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 54, '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 44, 'BALLOT_CLOSED', '2026-12-25 18:33:46.118736+00', '01a2ae7a-f98a-70ad-8ba7-11ef7b562a71', '{"at":"2026-12-25T18:33:46.118736Z","body":{"ballotId":"01a2ae7a-fe02-7065-b9d8-4945cc8382a6","outcome":"ADOPTED","papersHash":"91cd00d03400b9aa51c6d6895617227eaceddcd19dc0f7407d88533018528150","tally":{"abstain":0,"against":3,"for":7},"turnout":{"eligible":10,"present":10,"voted":10}},"by":"01a2ae7a-f98a-70ad-8ba7-11ef7b562a71","kind":"BALLOT_CLOSED","number":54,"omitted":2,"random":"ab598e9703262bb2ec8679a10cf39db1","record":{"decision":[{"abstentions":0,"ballot_id":"01a2ae7a-fe02-7065-b9d8-4945cc8382a6","citation":"Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.","counting_version":2,"decided_at":"2026-12-25T18:33:46.112005Z","eligible":10,"explanation":"Adopted: 7 for, 3 against, 0 abstentions, 0 of 10 entitled did not vote. More than 1/2 of the votes for and against: 7 of 10, 6 needed. 10 of 10 delegations were present; the quorum is 6.","majority":"SIMPLE","margin":1,"members":10,"objections":0,"outcome":"ADOPTED","papers":10,"present_at_close":10,"present_at_open":10,"proof_hash":"c9fb004f7cbd97ed69dca001ebffb5af8bce8408dac867582ad1ff1baa0181ab","quorum":6,"quorum_base":10,"roll_hash":"a9ba01ce8d6a22f59a1096e70f091f185cbc17d9bfe8c65d7e168b891f9afe35","threshold":6,"votes_against":3,"votes_for":7}]},"scope":"01a2ae7a-f974-70bc-b568-ab9121da1289","topic":"01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83","topicNumber":44}', '\x7357aead52f6158648c5f1a57155e84a062a7078dd043ade919bb698d1bf19c3', '\xcbb60a4d8fd36ea3a255d063c84c0ac0f088f4169185747bf75133fbe6cf0bc7'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 55, '01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83', 45, 'DECISION_DECLARED', '2026-12-25 18:33:46.13744+00', '01a2ae7a-f98a-70ad-8ba7-11ef7b562a71', '{"at":"2026-12-25T18:33:46.137440Z","body":{"ballotId":"01a2ae7a-fe02-7065-b9d8-4945cc8382a6"},"by":"01a2ae7a-f98a-70ad-8ba7-11ef7b562a71","kind":"DECISION_DECLARED","number":55,"omitted":0,"random":"c418ecde5fe9f69885fb4326bb478e9b","record":null,"scope":"01a2ae7a-f974-70bc-b568-ab9121da1289","topic":"01a2ae7a-f9a8-70fc-b9b9-896b78d0ad83","topicNumber":45}', '\xcbb60a4d8fd36ea3a255d063c84c0ac0f088f4169185747bf75133fbe6cf0bc7', '\x1f4647f4c40412335fa59a0f65bd2f950f1051df7473ab64b8363fcd88ea3cfd');


--
-- Data for Name: trail_head; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.trail_head VALUES
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 18, '\xea82b23c28ca2538173e821f305cfe2828540bf9847978096e34532047d6d312', 'eyJhbGciOiJFZERTQSIsInR5cCI6InJvdHVuZGEtaGVhZCtqd3MiLCJraWQiOiJmZGV1elkzaFNlc0lTdzJveEp3MzEya0ozakdYcWNyVXZPXzRSc21NV0pBIn0.eyJzY29wZSI6IjAxYTJhZTdhLWY5NzQtNzBiYy1iNTY4LWFiOTEyMWRhMTI4OSIsIm51bWJlciI6MTgsImhhc2giOiJlYTgyYjIzYzI4Y2EyNTM4MTczZTgyMWYzMDVjZmUyODI4NTQwYmY5ODQ3OTc4MDk2ZTM0NTMyMDQ3ZDZkMzEyIiwiYXQiOiIyMDI2LTEyLTI1VDE4OjMzOjQ1LjAwOTMxOFoifQ.EsKXknkUisecBrBK_xWeMvJu6t1tGc7YZMAnchsaWRND2lL-S7Be4I7aE30fJTLZ21EPuRJtm6BIlnAni1UhBg', '2026-12-25 18:33:45.009318+00'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 39, '\x9f7624d4b99cfab9fce50592f71b2f698677c95b3d858ce33b2ff2fe8dd89b95', 'eyJhbGciOiJFZERTQSIsInR5cCI6InJvdHVuZGEtaGVhZCtqd3MiLCJraWQiOiJmZGV1elkzaFNlc0lTdzJveEp3MzEya0ozakdYcWNyVXZPXzRSc21NV0pBIn0.eyJzY29wZSI6IjAxYTJhZTdhLWY5NzQtNzBiYy1iNTY4LWFiOTEyMWRhMTI4OSIsIm51bWJlciI6MzksImhhc2giOiI5Zjc2MjRkNGI5OWNmYWI5ZmNlNTA1OTJmNzFiMmY2OTg2NzdjOTViM2Q4NThjZTMzYjJmZjJmZThkZDg5Yjk1IiwiYXQiOiIyMDI2LTEyLTI1VDE4OjMzOjQ1LjUxNTkxN1oifQ.CQgMrSMWtlQlD9fQyuKnoqiKDVs7gwbx7L9zEz2pC7hzoYPOFQTEA8V-RAMp7156F34RgY3v_5iNZ8L6VC-7BA', '2026-12-25 18:33:45.515917+00'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 52, '\xc0b673f30a415e7968ea11de78cf7efedb7603cb7b43b8923fdd6bddcde14f1a', 'eyJhbGciOiJFZERTQSIsInR5cCI6InJvdHVuZGEtaGVhZCtqd3MiLCJraWQiOiJmZGV1elkzaFNlc0lTdzJveEp3MzEya0ozakdYcWNyVXZPXzRSc21NV0pBIn0.eyJzY29wZSI6IjAxYTJhZTdhLWY5NzQtNzBiYy1iNTY4LWFiOTEyMWRhMTI4OSIsIm51bWJlciI6NTIsImhhc2giOiJjMGI2NzNmMzBhNDE1ZTc5NjhlYTExZGU3OGNmN2VmZWRiNzYwM2NiN2I0M2I4OTIzZmRkNmJkZGNkZTE0ZjFhIiwiYXQiOiIyMDI2LTEyLTI1VDE4OjMzOjQ1Ljc5NDQyMloifQ.W7lySxAVA-cxN1R3p5vN35Tu0VEk9YlQELd-kZsRz5zI4-1fvkgps2TKaP1HE9lmwdxeuLWBrwh-7z4gsNE8Bg', '2026-12-25 18:33:45.794422+00'),
	('01a2ae7a-f974-70bc-b568-ab9121da1289', 55, '\x1f4647f4c40412335fa59a0f65bd2f950f1051df7473ab64b8363fcd88ea3cfd', 'eyJhbGciOiJFZERTQSIsInR5cCI6InJvdHVuZGEtaGVhZCtqd3MiLCJraWQiOiJmZGV1elkzaFNlc0lTdzJveEp3MzEya0ozakdYcWNyVXZPXzRSc21NV0pBIn0.eyJzY29wZSI6IjAxYTJhZTdhLWY5NzQtNzBiYy1iNTY4LWFiOTEyMWRhMTI4OSIsIm51bWJlciI6NTUsImhhc2giOiIxZjQ2NDdmNGM0MDQxMjMzNWZhNTlhMGY2NWJkMmY5NTBmMTA1MWRmNzQ3M2FiNjRiODM2M2ZjZDg4ZWEzY2ZkIiwiYXQiOiIyMDI2LTEyLTI1VDE4OjMzOjQ2LjE1ODQ2NloifQ.05ZpwD1RVJrPkREKh3hpJJeRIRVOvxerZefiX0bWL6Fo3Otl09876e8p7u_sm0ffkyG4M1QNd1_UlsPLFwBUBg', '2026-12-25 18:33:46.158466+00');


--
-- Data for Name: vote; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.vote VALUES
	('01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26', '01a2ae7a-f998-70dd-8996-a2fa2aff43c8', 'FOR', '2026-12-25 18:33:45.225533+00', '01a2ae7a-f9a5-704f-baba-7b07b97ec35a', 'DEVICE'),
	('01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26', '01a2ae7a-f998-70de-843f-b5141b3f351a', 'FOR', '2026-12-25 18:33:45.253024+00', '01a2ae7a-f9a5-7050-acef-1868d420ecad', 'DEVICE'),
	('01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26', '01a2ae7a-f998-70df-ba51-e4b52f1e44bb', 'FOR', '2026-12-25 18:33:45.278829+00', '01a2ae7a-f9a5-7051-ad1e-95cee1227b42', 'DEVICE'),
	('01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26', '01a2ae7a-f998-70e0-ab9b-ea86fd1c3868', 'FOR', '2026-12-25 18:33:45.298081+00', '01a2ae7a-f9a5-7052-ad42-fd88c20e6fb0', 'DEVICE'),
	('01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26', '01a2ae7a-f998-70e1-910a-4118ee7a6d5a', 'FOR', '2026-12-25 18:33:45.317417+00', '01a2ae7a-f9a5-7053-a630-e75ed31774cd', 'DEVICE'),
	('01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26', '01a2ae7a-f998-70e2-ac63-642667d69905', 'FOR', '2026-12-25 18:33:45.334968+00', '01a2ae7a-f9a5-7054-9a25-9758e7b4573c', 'DEVICE'),
	('01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26', '01a2ae7a-f998-70e3-98b7-2f938859ee75', 'FOR', '2026-12-25 18:33:45.350588+00', '01a2ae7a-f9a5-7055-9b03-d19dbd99f5f7', 'DEVICE'),
	('01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26', '01a2ae7a-f998-70e4-9b59-66ccd3283c7f', 'FOR', '2026-12-25 18:33:45.36667+00', '01a2ae7a-f9a5-7056-9a22-d8e5030c7804', 'DEVICE'),
	('01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26', '01a2ae7a-f998-70e5-b413-bae6198c4705', 'AGAINST', '2026-12-25 18:33:45.383549+00', '01a2ae7a-f9a5-7057-8dd7-7e60f93012d7', 'DEVICE'),
	('01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26', '01a2ae7a-f998-70e6-9956-46aaa688f046', 'AGAINST', '2026-12-25 18:33:45.422471+00', '01a2ae7a-f9a5-7058-8fce-c3ca00baaea7', 'DEVICE'),
	('01a2ae7a-fd21-7042-adf0-53ce6df27c64', '01a2ae7a-f998-70dd-8996-a2fa2aff43c8', 'FOR', '2026-12-25 18:33:45.53472+00', '01a2ae7a-f9a5-704f-baba-7b07b97ec35a', 'DEVICE'),
	('01a2ae7a-fd21-7042-adf0-53ce6df27c64', '01a2ae7a-f998-70de-843f-b5141b3f351a', 'FOR', '2026-12-25 18:33:45.550606+00', '01a2ae7a-f9a5-7050-acef-1868d420ecad', 'DEVICE'),
	('01a2ae7a-fd21-7042-adf0-53ce6df27c64', '01a2ae7a-f998-70df-ba51-e4b52f1e44bb', 'FOR', '2026-12-25 18:33:45.572089+00', '01a2ae7a-f9a5-7051-ad1e-95cee1227b42', 'DEVICE'),
	('01a2ae7a-fd21-7042-adf0-53ce6df27c64', '01a2ae7a-f998-70e0-ab9b-ea86fd1c3868', 'AGAINST', '2026-12-25 18:33:45.587338+00', '01a2ae7a-f9a5-7052-ad42-fd88c20e6fb0', 'DEVICE'),
	('01a2ae7a-fd21-7042-adf0-53ce6df27c64', '01a2ae7a-f998-70e1-910a-4118ee7a6d5a', 'AGAINST', '2026-12-25 18:33:45.605994+00', '01a2ae7a-f9a5-7053-a630-e75ed31774cd', 'DEVICE'),
	('01a2ae7a-fd21-7042-adf0-53ce6df27c64', '01a2ae7a-f998-70e2-ac63-642667d69905', 'AGAINST', '2026-12-25 18:33:45.623059+00', '01a2ae7a-f9a5-7054-9a25-9758e7b4573c', 'DEVICE'),
	('01a2ae7a-fd21-7042-adf0-53ce6df27c64', '01a2ae7a-f998-70e3-98b7-2f938859ee75', 'AGAINST', '2026-12-25 18:33:45.635094+00', '01a2ae7a-f9a5-7055-9b03-d19dbd99f5f7', 'DEVICE'),
	('01a2ae7a-fd21-7042-adf0-53ce6df27c64', '01a2ae7a-f998-70e4-9b59-66ccd3283c7f', 'AGAINST', '2026-12-25 18:33:45.645517+00', '01a2ae7a-f9a5-7056-9a22-d8e5030c7804', 'DEVICE'),
	('01a2ae7a-fd21-7042-adf0-53ce6df27c64', '01a2ae7a-f998-70e5-b413-bae6198c4705', 'AGAINST', '2026-12-25 18:33:45.655995+00', '01a2ae7a-f9a5-7057-8dd7-7e60f93012d7', 'DEVICE'),
	('01a2ae7a-fd21-7042-adf0-53ce6df27c64', '01a2ae7a-f998-70e6-9956-46aaa688f046', 'AGAINST', '2026-12-25 18:33:45.666956+00', '01a2ae7a-f9a5-7058-8fce-c3ca00baaea7', 'DEVICE');


--
-- Data for Name: vote_intention; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: vote_record; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.vote_record VALUES
	('01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26', '01a2ae7a-f998-70dd-8996-a2fa2aff43c8', 1, 'FOR', '2026-12-25 18:33:45.225533+00', '01a2ae7a-f98a-7098-8063-67c437c7c2c5', NULL, 'DEVICE'),
	('01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26', '01a2ae7a-f998-70de-843f-b5141b3f351a', 1, 'FOR', '2026-12-25 18:33:45.253024+00', '01a2ae7a-f98a-709a-819a-bb962e637704', NULL, 'DEVICE'),
	('01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26', '01a2ae7a-f998-70df-ba51-e4b52f1e44bb', 1, 'FOR', '2026-12-25 18:33:45.278829+00', '01a2ae7a-f98a-709c-a4d0-fd66571d9765', NULL, 'DEVICE'),
	('01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26', '01a2ae7a-f998-70e0-ab9b-ea86fd1c3868', 1, 'FOR', '2026-12-25 18:33:45.298081+00', '01a2ae7a-f98a-709e-aeea-8ff894826bf2', NULL, 'DEVICE'),
	('01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26', '01a2ae7a-f998-70e1-910a-4118ee7a6d5a', 1, 'FOR', '2026-12-25 18:33:45.317417+00', '01a2ae7a-f98a-70a0-9f1b-b13ef77947db', NULL, 'DEVICE'),
	('01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26', '01a2ae7a-f998-70e2-ac63-642667d69905', 1, 'FOR', '2026-12-25 18:33:45.334968+00', '01a2ae7a-f98a-70a2-b6d8-4827b444c167', NULL, 'DEVICE'),
	('01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26', '01a2ae7a-f998-70e3-98b7-2f938859ee75', 1, 'FOR', '2026-12-25 18:33:45.350588+00', '01a2ae7a-f98a-70a4-8e3e-bfa2df800c74', NULL, 'DEVICE'),
	('01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26', '01a2ae7a-f998-70e4-9b59-66ccd3283c7f', 1, 'FOR', '2026-12-25 18:33:45.36667+00', '01a2ae7a-f98a-70a6-bb78-ba2e9200dcda', NULL, 'DEVICE'),
	('01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26', '01a2ae7a-f998-70e5-b413-bae6198c4705', 1, 'AGAINST', '2026-12-25 18:33:45.383549+00', '01a2ae7a-f98a-70a8-8fbf-f3bab58fd407', NULL, 'DEVICE'),
	('01a2ae7a-fbc4-70d2-b09b-f00f7a6eaa26', '01a2ae7a-f998-70e6-9956-46aaa688f046', 1, 'AGAINST', '2026-12-25 18:33:45.422471+00', '01a2ae7a-f98a-70aa-ad9c-37af760b821d', NULL, 'DEVICE'),
	('01a2ae7a-fd21-7042-adf0-53ce6df27c64', '01a2ae7a-f998-70dd-8996-a2fa2aff43c8', 1, 'FOR', '2026-12-25 18:33:45.53472+00', '01a2ae7a-f98a-7098-8063-67c437c7c2c5', NULL, 'DEVICE'),
	('01a2ae7a-fd21-7042-adf0-53ce6df27c64', '01a2ae7a-f998-70de-843f-b5141b3f351a', 1, 'FOR', '2026-12-25 18:33:45.550606+00', '01a2ae7a-f98a-709a-819a-bb962e637704', NULL, 'DEVICE'),
	('01a2ae7a-fd21-7042-adf0-53ce6df27c64', '01a2ae7a-f998-70df-ba51-e4b52f1e44bb', 1, 'FOR', '2026-12-25 18:33:45.572089+00', '01a2ae7a-f98a-709c-a4d0-fd66571d9765', NULL, 'DEVICE'),
	('01a2ae7a-fd21-7042-adf0-53ce6df27c64', '01a2ae7a-f998-70e0-ab9b-ea86fd1c3868', 1, 'AGAINST', '2026-12-25 18:33:45.587338+00', '01a2ae7a-f98a-709e-aeea-8ff894826bf2', NULL, 'DEVICE'),
	('01a2ae7a-fd21-7042-adf0-53ce6df27c64', '01a2ae7a-f998-70e1-910a-4118ee7a6d5a', 1, 'AGAINST', '2026-12-25 18:33:45.605994+00', '01a2ae7a-f98a-70a0-9f1b-b13ef77947db', NULL, 'DEVICE'),
	('01a2ae7a-fd21-7042-adf0-53ce6df27c64', '01a2ae7a-f998-70e2-ac63-642667d69905', 1, 'AGAINST', '2026-12-25 18:33:45.623059+00', '01a2ae7a-f98a-70a2-b6d8-4827b444c167', NULL, 'DEVICE'),
	('01a2ae7a-fd21-7042-adf0-53ce6df27c64', '01a2ae7a-f998-70e3-98b7-2f938859ee75', 1, 'AGAINST', '2026-12-25 18:33:45.635094+00', '01a2ae7a-f98a-70a4-8e3e-bfa2df800c74', NULL, 'DEVICE'),
	('01a2ae7a-fd21-7042-adf0-53ce6df27c64', '01a2ae7a-f998-70e4-9b59-66ccd3283c7f', 1, 'AGAINST', '2026-12-25 18:33:45.645517+00', '01a2ae7a-f98a-70a6-bb78-ba2e9200dcda', NULL, 'DEVICE'),
	('01a2ae7a-fd21-7042-adf0-53ce6df27c64', '01a2ae7a-f998-70e5-b413-bae6198c4705', 1, 'AGAINST', '2026-12-25 18:33:45.655995+00', '01a2ae7a-f98a-70a8-8fbf-f3bab58fd407', NULL, 'DEVICE'),
	('01a2ae7a-fd21-7042-adf0-53ce6df27c64', '01a2ae7a-f998-70e6-9956-46aaa688f046', 1, 'AGAINST', '2026-12-25 18:33:45.666956+00', '01a2ae7a-f98a-70aa-ad9c-37af760b821d', NULL, 'DEVICE');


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

SELECT pg_catalog.setval('public.migration_id_seq', 50, true);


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
-- Name: amendment_text amendment_text_amendment_id_locale_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.amendment_text
    ADD CONSTRAINT amendment_text_amendment_id_locale_pk PRIMARY KEY (amendment_id, locale);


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
-- Name: one_time_code one_time_code_code_hash_pk; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.one_time_code
    ADD CONSTRAINT one_time_code_code_hash_pk PRIMARY KEY (code_hash);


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
-- Name: consultation_conference_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX consultation_conference_id_idx ON public.consultation USING btree (conference_id);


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
-- Name: one_time_code_link_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX one_time_code_link_id_idx ON public.one_time_code USING btree (link_id);


--
-- Name: participation_conference_id_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX participation_conference_id_idx ON public.participation USING btree (conference_id);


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
-- Name: one_time_code one_time_code_link_id_fk; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.one_time_code
    ADD CONSTRAINT one_time_code_link_id_fk FOREIGN KEY (link_id) REFERENCES public.access_code(id);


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


