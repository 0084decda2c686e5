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
	('01a2b06e-df19-70b0-949f-fe2f7dafe6dc', '01a2b06e-df14-70d9-920a-06d79c037d1e', '\x9950617dcbfea02286d8c69f87fce3d50b9f635d392ae35fe29d368f36e77572', '2026-12-26 03:39:45.819061+00', NULL, '2027-01-09 03:39:43.212+00', NULL, NULL, NULL, NULL),
	('01a2b06e-f3d5-7032-9d29-1221e09f6b94', '01a2b06e-f36b-70d8-b3ed-ab15bb2b734e', '\x3fdc72ba1e75f57fb07310094363abf8c6f8f1c26d93b31bb0c4bc34f9ddd7f8', '2026-12-26 03:39:51.126643+00', '01a2b06e-df14-70d9-920a-06d79c037d1e', '2027-01-09 03:39:50.955+00', NULL, NULL, NULL, NULL),
	('01a2b06e-f481-707b-86b9-8bf679d944bf', '01a2b06e-f36b-70c4-844d-62fcc220da7e', '\xd42cb6bb3e54b2fcd7c1f06a154a3c92997731e36368e7e8bb290aa52f101c00', '2026-12-26 03:39:51.297958+00', '01a2b06e-f36b-70d8-b3ed-ab15bb2b734e', '2027-01-09 03:39:51.281+00', NULL, NULL, NULL, NULL),
	('01a2b06e-f487-703e-86ba-fbe71ed251e6', '01a2b06e-f36b-70c6-bcc3-d7adeb8d2c70', '\xec3f9c62b225ac2e71e645c83fd4d5404a8cb24aff80d3cecdd3014e0538bb30', '2026-12-26 03:39:51.304046+00', '01a2b06e-f36b-70d8-b3ed-ab15bb2b734e', '2027-01-09 03:39:51.281+00', NULL, NULL, NULL, NULL),
	('01a2b06e-f488-7099-a98a-e66c39f75bc9', '01a2b06e-f36b-70c8-a2c4-a8d95be9cec1', '\x1994fa2b8e24c7f5dd131ef07630beca7fc1e6b2bb764159c1dcbd91cd2db6b0', '2026-12-26 03:39:51.305398+00', '01a2b06e-f36b-70d8-b3ed-ab15bb2b734e', '2027-01-09 03:39:51.281+00', NULL, NULL, NULL, NULL),
	('01a2b06e-f489-7031-be80-14b3461c0f7b', '01a2b06e-f36b-70ca-a21e-e447b1a8c571', '\xa3ff89f2458723ba5a19fd598ae4d75f24ef64125a554b7168a89fc8fc3cbec8', '2026-12-26 03:39:51.306475+00', '01a2b06e-f36b-70d8-b3ed-ab15bb2b734e', '2027-01-09 03:39:51.281+00', NULL, NULL, NULL, NULL),
	('01a2b06e-f48a-708d-999b-842db283f2bd', '01a2b06e-f36b-70cc-b4be-e3d79333133e', '\xa6de2a6575e31a096897ed14aaf3798ff4886050c8b69ed5180459fafc7c17c1', '2026-12-26 03:39:51.307298+00', '01a2b06e-f36b-70d8-b3ed-ab15bb2b734e', '2027-01-09 03:39:51.281+00', NULL, NULL, NULL, NULL),
	('01a2b06e-f48b-7080-a5f9-b862535c525d', '01a2b06e-f36b-70ce-a6a9-e8ca041c80ed', '\x9b2b7a891f2a07766dcc2cad57e981330041641afecca6c98d391a79f60bf37f', '2026-12-26 03:39:51.308103+00', '01a2b06e-f36b-70d8-b3ed-ab15bb2b734e', '2027-01-09 03:39:51.281+00', NULL, NULL, NULL, NULL),
	('01a2b06e-f48c-7013-a0d2-2876e56c3688', '01a2b06e-f36b-70d0-b04a-a77c02961cf0', '\xe2aa0838aa6f2c87d11147b5ba7743fa9d440afb520233708d8d06995007a2ff', '2026-12-26 03:39:51.308824+00', '01a2b06e-f36b-70d8-b3ed-ab15bb2b734e', '2027-01-09 03:39:51.281+00', NULL, NULL, NULL, NULL),
	('01a2b06e-f48d-708d-b04e-2e83cfd49b0a', '01a2b06e-f36b-70d2-8522-2c4232fb23a1', '\xc9d02ba75972c145e40a15108739cebcc017b27ddc61fc4290e082298a5fbdf7', '2026-12-26 03:39:51.309657+00', '01a2b06e-f36b-70d8-b3ed-ab15bb2b734e', '2027-01-09 03:39:51.281+00', NULL, NULL, NULL, NULL),
	('01a2b06e-f48d-708e-bb35-9dbe04f6d42c', '01a2b06e-f36b-70d4-bb4d-23cb044eeb49', '\xa8292330bcbe3542d696d5a557aa885ee31eaa96d350ad7556ff50492de22f7d', '2026-12-26 03:39:51.310311+00', '01a2b06e-f36b-70d8-b3ed-ab15bb2b734e', '2027-01-09 03:39:51.281+00', NULL, NULL, NULL, NULL),
	('01a2b06e-f48e-70d6-b868-9555743b74ab', '01a2b06e-f36b-70d6-b45c-4f1a62a1bc39', '\xe68f743af524cce413faf119dfd4da2d1ebde4900101243803110fe4abce7cd6', '2026-12-26 03:39:51.310971+00', '01a2b06e-f36b-70d8-b3ed-ab15bb2b734e', '2027-01-09 03:39:51.281+00', NULL, NULL, NULL, NULL),
	('01a2b06e-f48f-70ee-bdd8-55feb69e6992', '01a2b06e-f36b-70da-917b-8d045143cc1a', '\x4d6c8cc06f81469ff917fc0159d5710c47b4f73e39ced3fddc4cf74f013928da', '2026-12-26 03:39:51.311533+00', '01a2b06e-f36b-70d8-b3ed-ab15bb2b734e', '2027-01-09 03:39:51.281+00', NULL, NULL, NULL, NULL);


--
-- Data for Name: account; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.account VALUES
	('01a2b06e-df14-70d9-920a-06d79c037d1e', 'Administrator', true, '2026-12-26 03:39:45.812132+00', NULL, NULL),
	('01a2b06e-f36b-70c4-844d-62fcc220da7e', 'Head of AT', false, '2026-12-26 03:39:50.954587+00', NULL, '01a2b06e-f32b-7047-aed4-138a68192bdf'),
	('01a2b06e-f36b-70c6-bcc3-d7adeb8d2c70', 'Head of BG', false, '2026-12-26 03:39:50.954587+00', NULL, '01a2b06e-f32b-7047-aed4-138a68192bdf'),
	('01a2b06e-f36b-70c8-a2c4-a8d95be9cec1', 'Head of CH', false, '2026-12-26 03:39:50.954587+00', NULL, '01a2b06e-f32b-7047-aed4-138a68192bdf'),
	('01a2b06e-f36b-70ca-a21e-e447b1a8c571', 'Head of CZ', false, '2026-12-26 03:39:50.954587+00', NULL, '01a2b06e-f32b-7047-aed4-138a68192bdf'),
	('01a2b06e-f36b-70cc-b4be-e3d79333133e', 'Head of DE', false, '2026-12-26 03:39:50.954587+00', NULL, '01a2b06e-f32b-7047-aed4-138a68192bdf'),
	('01a2b06e-f36b-70ce-a6a9-e8ca041c80ed', 'Head of HR', false, '2026-12-26 03:39:50.954587+00', NULL, '01a2b06e-f32b-7047-aed4-138a68192bdf'),
	('01a2b06e-f36b-70d0-b04a-a77c02961cf0', 'Head of HU', false, '2026-12-26 03:39:50.954587+00', NULL, '01a2b06e-f32b-7047-aed4-138a68192bdf'),
	('01a2b06e-f36b-70d2-8522-2c4232fb23a1', 'Head of RO', false, '2026-12-26 03:39:50.954587+00', NULL, '01a2b06e-f32b-7047-aed4-138a68192bdf'),
	('01a2b06e-f36b-70d4-bb4d-23cb044eeb49', 'Head of SI', false, '2026-12-26 03:39:50.954587+00', NULL, '01a2b06e-f32b-7047-aed4-138a68192bdf'),
	('01a2b06e-f36b-70d6-b45c-4f1a62a1bc39', 'Head of SK', false, '2026-12-26 03:39:50.954587+00', NULL, '01a2b06e-f32b-7047-aed4-138a68192bdf'),
	('01a2b06e-f36b-70d8-b3ed-ab15bb2b734e', 'Secretariat', false, '2026-12-26 03:39:50.954587+00', NULL, '01a2b06e-f32b-7047-aed4-138a68192bdf'),
	('01a2b06e-f36b-70da-917b-8d045143cc1a', 'Chair', false, '2026-12-26 03:39:50.954587+00', NULL, '01a2b06e-f32b-7047-aed4-138a68192bdf');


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
	('01a2b06e-f3b5-7035-a466-e3f6c12baa8e', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 1, 'Recommendations', 'DECISION', 'UNDER_DISCUSSION', NULL, '{}', NULL);


--
-- Data for Name: agenda_source; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: amendment; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.amendment VALUES
	('01a2b06e-fc63-7013-98dc-c6a59351968b', '01a2b06e-f3bc-70cd-8547-6cad39cce0d3', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 1, 1, 'REPLACE', '4cf514d1-830d-410c-9e79-74c0aa39721d', NULL, NULL, NULL, 'Urges upstream authorities to report rising water within ten minutes.', NULL, NULL, 'PROPOSED', NULL, '01a2b06e-f387-707b-87fc-7d4054fadeec', '01a2b06e-f36b-70c7-834e-b8f27e23443a', '2026-12-26 03:39:53.292516+00', NULL, '[{"to": 64, "from": 57, "text": "ten minutes", "order": 1}]', '{}');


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
	('01a2b06e-f3b1-700b-bfb8-5f478ec256c1', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', '01a2b06e-f36c-707b-b548-1255b935ff0f', '01a2b06e-f32b-7047-aed4-138a68192bdf', 'FACILITATOR', '2026-12-26 03:39:50.954587+00', NULL);


--
-- Data for Name: audience_question; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: ballot; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.ballot VALUES
	('01a2b06e-f6d8-7058-a77b-6659d7b59dd9', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', '01a2b06e-f3ba-70e1-ba83-1808a46522f0', 1, '57a2e243d3c187f2b42ddd28d23a92ce44af616ff5c78643bc333e66e1c4b772', 'Shall RIVERS/1/PL/R.1, “One scale for all gauges”, be adopted?', 'RECORDED', 'SIMPLE', 'LIVE', 'DECLARED', '01a2b06e-f352-70b0-804a-fc45049f83d2', 10, 10, '2026-12-26 03:39:51.92286+00', '01a2b06e-f36c-707b-b548-1255b935ff0f', NULL, '2026-12-26 03:39:52.353005+00', '01a2b06e-f36c-707b-b548-1255b935ff0f', '2026-12-26 03:39:52.398393+00', NULL, 10, NULL, NULL, NULL, '1246b4ce07f190979e07ae5469724afa7b56018c6f70b7de5ded6ffcf989e370', '[{"locale":"EN","sha256":"5a8152591f02019bc654941afe6ceb7bcd7ed567e7c845f0a241de9c199685ae"}]', NULL, 1, NULL, '{}', NULL, '{"ar": "هل يُعتمد النص RIVERS/1/PL/R.1 المعنون «One scale for all gauges»؟", "es": "¿Se aprueba el texto RIVERS/1/PL/R.1, «One scale for all gauges»?", "fr": "Faut-il adopter le texte RIVERS/1/PL/R.1, « One scale for all gauges » ?"}'),
	('01a2b06e-f8e8-70d5-9d56-c53762e60b0d', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', '01a2b06e-f3bb-70f4-b21e-fe4513dfb323', 1, 'f1b22c5eac03a412033de2c4d11b789504d87b0287029fa69e388fba52cd1e31', 'Shall RIVERS/1/PL/R.2, “Fees at locks”, be adopted?', 'RECORDED', 'SIMPLE', 'LIVE', 'DECLARED', '01a2b06e-f352-70b0-804a-fc45049f83d2', 10, 10, '2026-12-26 03:39:52.444623+00', '01a2b06e-f36c-707b-b548-1255b935ff0f', NULL, '2026-12-26 03:39:52.66072+00', '01a2b06e-f36c-707b-b548-1255b935ff0f', '2026-12-26 03:39:52.699498+00', NULL, 10, NULL, NULL, NULL, '45f43cfcc15a61152d84529764c918b3146de9c6a736e6bb62784c3d7643284d', '[{"locale":"EN","sha256":"226de27cc5df6e01c27a08fd0ed1a7a1a6e098a79293ce504ea31d69957b5cf9"}]', NULL, 1, NULL, '{}', NULL, '{"ar": "هل يُعتمد النص RIVERS/1/PL/R.2 المعنون «Fees at locks»؟", "es": "¿Se aprueba el texto RIVERS/1/PL/R.2, «Fees at locks»?", "fr": "Faut-il adopter le texte RIVERS/1/PL/R.2, « Fees at locks » ?"}'),
	('01a2b06e-fa2d-70da-9d9d-d4416c5be37e', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', '01a2b06e-f3bc-70ca-acf2-8f79ff70f1be', 1, '2e319350af311e956f75d97e410d11c4a52f996d9e1e725ee6c856b370c3e602', 'Shall RIVERS/1/PL/R.3, “Seat of the secretariat”, be adopted?', 'SECRET', 'SIMPLE', 'LIVE', 'DECLARED', '01a2b06e-f352-70b0-804a-fc45049f83d2', 10, 10, '2026-12-26 03:39:52.78406+00', '01a2b06e-f36c-707b-b548-1255b935ff0f', NULL, '2026-12-26 03:39:53.188952+00', '01a2b06e-f36c-707b-b548-1255b935ff0f', '2026-12-26 03:39:53.222284+00', NULL, 10, NULL, NULL, NULL, 'b11708052fa973049002070023783f58631a82e57d26dfacb8992d1ecca38bb7', '[{"locale":"EN","sha256":"9e6fba722ccae749b5b5ae5c93947b3def08a05854d2bd1fcce94bde816fef34"}]', NULL, 1, NULL, '{}', NULL, '{"ar": "هل يُعتمد النص RIVERS/1/PL/R.3 المعنون «Seat of the secretariat»؟", "es": "¿Se aprueba el texto RIVERS/1/PL/R.3, «Seat of the secretariat»?", "fr": "Faut-il adopter le texte RIVERS/1/PL/R.3, « Seat of the secretariat » ?"}');


--
-- Data for Name: ballot_call; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: ballot_eligibility; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.ballot_eligibility VALUES
	('01a2b06e-f6d8-7058-a77b-6659d7b59dd9', '01a2b06e-f387-707a-b7dd-22de52606243', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2b06e-f6d8-7058-a77b-6659d7b59dd9', '01a2b06e-f387-707b-87fc-7d4054fadeec', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2b06e-f6d8-7058-a77b-6659d7b59dd9', '01a2b06e-f387-707f-a20a-5f26e368b69b', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2b06e-f6d8-7058-a77b-6659d7b59dd9', '01a2b06e-f387-707d-96de-b9dd543a1eec', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2b06e-f6d8-7058-a77b-6659d7b59dd9', '01a2b06e-f387-707e-91b7-84cf44f1d7fa', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2b06e-f6d8-7058-a77b-6659d7b59dd9', '01a2b06e-f387-7080-8c60-d3979fdb7e89', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2b06e-f6d8-7058-a77b-6659d7b59dd9', '01a2b06e-f387-7081-94a4-e42ad4870b9a', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2b06e-f6d8-7058-a77b-6659d7b59dd9', '01a2b06e-f387-7083-a50a-0038b11fecc7', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2b06e-f6d8-7058-a77b-6659d7b59dd9', '01a2b06e-f387-7082-b3e3-92c49b422c1b', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2b06e-f6d8-7058-a77b-6659d7b59dd9', '01a2b06e-f387-707c-a92e-446797ae1e39', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2b06e-f8e8-70d5-9d56-c53762e60b0d', '01a2b06e-f387-707a-b7dd-22de52606243', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2b06e-f8e8-70d5-9d56-c53762e60b0d', '01a2b06e-f387-707b-87fc-7d4054fadeec', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2b06e-f8e8-70d5-9d56-c53762e60b0d', '01a2b06e-f387-707f-a20a-5f26e368b69b', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2b06e-f8e8-70d5-9d56-c53762e60b0d', '01a2b06e-f387-707d-96de-b9dd543a1eec', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2b06e-f8e8-70d5-9d56-c53762e60b0d', '01a2b06e-f387-707e-91b7-84cf44f1d7fa', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2b06e-f8e8-70d5-9d56-c53762e60b0d', '01a2b06e-f387-7080-8c60-d3979fdb7e89', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2b06e-f8e8-70d5-9d56-c53762e60b0d', '01a2b06e-f387-7081-94a4-e42ad4870b9a', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2b06e-f8e8-70d5-9d56-c53762e60b0d', '01a2b06e-f387-7083-a50a-0038b11fecc7', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2b06e-f8e8-70d5-9d56-c53762e60b0d', '01a2b06e-f387-7082-b3e3-92c49b422c1b', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2b06e-f8e8-70d5-9d56-c53762e60b0d', '01a2b06e-f387-707c-a92e-446797ae1e39', true, true, NULL, NULL, NULL, false, NULL, NULL, NULL),
	('01a2b06e-fa2d-70da-9d9d-d4416c5be37e', '01a2b06e-f387-707a-b7dd-22de52606243', true, true, NULL, NULL, NULL, true, '01a2b06e-f36b-70c5-8352-34eaaf0ebf68', NULL, NULL),
	('01a2b06e-fa2d-70da-9d9d-d4416c5be37e', '01a2b06e-f387-707b-87fc-7d4054fadeec', true, true, NULL, NULL, NULL, true, '01a2b06e-f36b-70c7-834e-b8f27e23443a', NULL, NULL),
	('01a2b06e-fa2d-70da-9d9d-d4416c5be37e', '01a2b06e-f387-707f-a20a-5f26e368b69b', true, true, NULL, NULL, NULL, true, '01a2b06e-f36b-70cf-a320-d22d5d56de81', NULL, NULL),
	('01a2b06e-fa2d-70da-9d9d-d4416c5be37e', '01a2b06e-f387-707d-96de-b9dd543a1eec', true, true, NULL, NULL, NULL, true, '01a2b06e-f36b-70cb-bd3e-11a7a554aa0e', NULL, NULL),
	('01a2b06e-fa2d-70da-9d9d-d4416c5be37e', '01a2b06e-f387-707e-91b7-84cf44f1d7fa', true, true, NULL, NULL, NULL, true, '01a2b06e-f36b-70cd-a411-03d4c047332d', NULL, NULL),
	('01a2b06e-fa2d-70da-9d9d-d4416c5be37e', '01a2b06e-f387-7080-8c60-d3979fdb7e89', true, true, NULL, NULL, NULL, true, '01a2b06e-f36b-70d1-b6c4-640753125f83', NULL, NULL),
	('01a2b06e-fa2d-70da-9d9d-d4416c5be37e', '01a2b06e-f387-7081-94a4-e42ad4870b9a', true, true, NULL, NULL, NULL, true, '01a2b06e-f36b-70d3-850f-66b9d0cd7513', NULL, NULL),
	('01a2b06e-fa2d-70da-9d9d-d4416c5be37e', '01a2b06e-f387-7083-a50a-0038b11fecc7', true, true, NULL, NULL, NULL, true, '01a2b06e-f36b-70d7-bc61-7e2509ada500', NULL, NULL),
	('01a2b06e-fa2d-70da-9d9d-d4416c5be37e', '01a2b06e-f387-7082-b3e3-92c49b422c1b', true, true, NULL, NULL, NULL, true, '01a2b06e-f36b-70d5-86f2-99e294727cd7', NULL, NULL),
	('01a2b06e-fa2d-70da-9d9d-d4416c5be37e', '01a2b06e-f387-707c-a92e-446797ae1e39', true, true, NULL, NULL, NULL, true, '01a2b06e-f36b-70c9-8f8f-a21d3ec5833a', NULL, NULL);


--
-- Data for Name: ballot_seal; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.ballot_seal VALUES
	('01a2b06e-fa2d-70da-9d9d-d4416c5be37e', '4e72af43-8455-ed86-143b-8c8cdb8b8d60', '\x97f821b01492e33c1a49783a98c5f0bf45b94332d67dd3d771ea43ea9753da13', NULL);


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
	('01a2b06e-f6ad-704c-8649-891e01c117be', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', '01a2b06e-f3ba-70e1-ba83-1808a46522f0', NULL, '01a2b06e-f36b-70c5-8352-34eaaf0ebf68', 'Austria supports this.', 'BODY', '2026-12-26 03:39:51.844321+00', NULL);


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
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f32b-7048-bba7-6bc83cad7f15', 1, 'First Annual Meeting of River Authorities', NULL, 'Ljubljana', '2026-05-11', '2026-05-12', 'Europe/Ljubljana', '{EN}', 'IN_SESSION', '01a2b06e-f352-70b0-804a-fc45049f83d2', NULL, NULL, false, 1);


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
	('01a2b06e-f6d8-7058-a77b-6659d7b59dd9', 'ADOPTED', 'SIMPLE', 8, 2, 0, 10, 10, 10, 10, 6, 6, 2, 'Adopted: 8 for, 2 against, 0 abstentions, 0 of 10 entitled did not vote. More than 1/2 of the votes for and against: 8 of 10, 6 needed. 10 of 10 delegations were present; the quorum is 6.', 'Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.', '2026-12-26 03:39:52.358422+00', 0, 10, 'fc1ea43212ad6a9a9ac7660430ff8ebed484f1057d649681801c3adf27ff55ec', '29ca78a69c5d4673571070b16d86043e71b8f0318ffb0bb1f0744ccd3457c6d3', NULL, 2),
	('01a2b06e-f8e8-70d5-9d56-c53762e60b0d', 'NOT_ADOPTED', 'SIMPLE', 3, 7, 0, 10, 10, 10, 10, 6, 6, -3, 'Not adopted: 3 for, 7 against, 0 abstentions, 0 of 10 entitled did not vote. More than 1/2 of the votes for and against: 3 of 10, 6 needed. 10 of 10 delegations were present; the quorum is 6.', 'Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.', '2026-12-26 03:39:52.664687+00', 0, 10, '170bd5f526cbb835a79dbbc517d5ca78f9b18e6c0765858403ef92baf0fb7c9b', 'c820ddfed38e11453efa1ee71f9570e3ce5b42a2e3e27fefc8d49c51b85179b9', NULL, 2),
	('01a2b06e-fa2d-70da-9d9d-d4416c5be37e', 'ADOPTED', 'SIMPLE', 7, 3, 0, 10, 10, 10, 10, 6, 6, 1, 'Adopted: 7 for, 3 against, 0 abstentions, 0 of 10 entitled did not vote. More than 1/2 of the votes for and against: 7 of 10, 6 needed. 10 of 10 delegations were present; the quorum is 6.', 'Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.', '2026-12-26 03:39:53.192674+00', 0, 10, 'cde70c4919f2a41c28ff8acb0a402eea258faef1dc1930f541dca85bef4dd124', '4937b5769d29658551123c3c78778506f9a003b82f106de3a538fc7b6ab7870b', 10, 2);


--
-- Data for Name: delegate; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.delegate VALUES
	('01a2b06e-f39c-70cf-bc74-443acd25b6fc', '01a2b06e-f387-707a-b7dd-22de52606243', '01a2b06e-f36b-70c5-8352-34eaaf0ebf68', '01a2b06e-f32b-7047-aed4-138a68192bdf', 'HEAD', NULL),
	('01a2b06e-f39c-70d0-831e-72c0d5deabf9', '01a2b06e-f387-707b-87fc-7d4054fadeec', '01a2b06e-f36b-70c7-834e-b8f27e23443a', '01a2b06e-f32b-7047-aed4-138a68192bdf', 'HEAD', NULL),
	('01a2b06e-f39c-70d1-87c1-9a282ffc41f2', '01a2b06e-f387-707c-a92e-446797ae1e39', '01a2b06e-f36b-70c9-8f8f-a21d3ec5833a', '01a2b06e-f32b-7047-aed4-138a68192bdf', 'HEAD', NULL),
	('01a2b06e-f39c-70d2-9c57-76fa321aab48', '01a2b06e-f387-707d-96de-b9dd543a1eec', '01a2b06e-f36b-70cb-bd3e-11a7a554aa0e', '01a2b06e-f32b-7047-aed4-138a68192bdf', 'HEAD', NULL),
	('01a2b06e-f39c-70d3-903a-db1b85de996f', '01a2b06e-f387-707e-91b7-84cf44f1d7fa', '01a2b06e-f36b-70cd-a411-03d4c047332d', '01a2b06e-f32b-7047-aed4-138a68192bdf', 'HEAD', NULL),
	('01a2b06e-f39c-70d4-be1e-2366dd817d41', '01a2b06e-f387-707f-a20a-5f26e368b69b', '01a2b06e-f36b-70cf-a320-d22d5d56de81', '01a2b06e-f32b-7047-aed4-138a68192bdf', 'HEAD', NULL),
	('01a2b06e-f39c-70d5-883a-f9f366c26fa9', '01a2b06e-f387-7080-8c60-d3979fdb7e89', '01a2b06e-f36b-70d1-b6c4-640753125f83', '01a2b06e-f32b-7047-aed4-138a68192bdf', 'HEAD', NULL),
	('01a2b06e-f39c-70d6-bf84-a040975d3c7f', '01a2b06e-f387-7081-94a4-e42ad4870b9a', '01a2b06e-f36b-70d3-850f-66b9d0cd7513', '01a2b06e-f32b-7047-aed4-138a68192bdf', 'HEAD', NULL),
	('01a2b06e-f39c-70d7-a4a1-e9abd4536789', '01a2b06e-f387-7082-b3e3-92c49b422c1b', '01a2b06e-f36b-70d5-86f2-99e294727cd7', '01a2b06e-f32b-7047-aed4-138a68192bdf', 'HEAD', NULL),
	('01a2b06e-f39c-70d8-934e-bbc71bf87735', '01a2b06e-f387-7083-a50a-0038b11fecc7', '01a2b06e-f36b-70d7-bc61-7e2509ada500', '01a2b06e-f32b-7047-aed4-138a68192bdf', 'HEAD', NULL);


--
-- Data for Name: delegation; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.delegation VALUES
	('01a2b06e-f387-707a-b7dd-22de52606243', '01a2b06e-f32b-7047-aed4-138a68192bdf', 'AT', NULL, 'MEMBER', '01a2b06e-f360-70de-88ad-928c1e128b1c', 'ACCEPTED', false, '{"ar": "النمسا", "en": "Austria", "es": "Austria", "fr": "Autriche"}', NULL, 1),
	('01a2b06e-f387-707b-87fc-7d4054fadeec', '01a2b06e-f32b-7047-aed4-138a68192bdf', 'BG', NULL, 'MEMBER', '01a2b06e-f360-70de-88ad-928c1e128b1c', 'ACCEPTED', false, '{"ar": "بلغاريا", "en": "Bulgaria", "es": "Bulgaria", "fr": "Bulgarie"}', NULL, 2),
	('01a2b06e-f387-707f-a20a-5f26e368b69b', '01a2b06e-f32b-7047-aed4-138a68192bdf', 'HR', NULL, 'MEMBER', '01a2b06e-f360-70de-88ad-928c1e128b1c', 'ACCEPTED', false, '{"ar": "كرواتيا", "en": "Croatia", "es": "Croacia", "fr": "Croatie"}', NULL, 3),
	('01a2b06e-f387-707d-96de-b9dd543a1eec', '01a2b06e-f32b-7047-aed4-138a68192bdf', 'CZ', NULL, 'MEMBER', '01a2b06e-f360-70de-88ad-928c1e128b1c', 'ACCEPTED', false, '{"ar": "تشيكيا", "en": "Czechia", "es": "Chequia", "fr": "Tchéquie"}', NULL, 4),
	('01a2b06e-f387-707e-91b7-84cf44f1d7fa', '01a2b06e-f32b-7047-aed4-138a68192bdf', 'DE', NULL, 'MEMBER', '01a2b06e-f360-70de-88ad-928c1e128b1c', 'ACCEPTED', false, '{"ar": "ألمانيا", "en": "Germany", "es": "Alemania", "fr": "Allemagne"}', NULL, 5),
	('01a2b06e-f387-7080-8c60-d3979fdb7e89', '01a2b06e-f32b-7047-aed4-138a68192bdf', 'HU', NULL, 'MEMBER', '01a2b06e-f360-70de-88ad-928c1e128b1c', 'ACCEPTED', false, '{"ar": "هنغاريا", "en": "Hungary", "es": "Hungría", "fr": "Hongrie"}', NULL, 6),
	('01a2b06e-f387-7081-94a4-e42ad4870b9a', '01a2b06e-f32b-7047-aed4-138a68192bdf', 'RO', NULL, 'MEMBER', '01a2b06e-f360-70de-88ad-928c1e128b1c', 'ACCEPTED', false, '{"ar": "رومانيا", "en": "Romania", "es": "Rumania", "fr": "Roumanie"}', NULL, 7),
	('01a2b06e-f387-7083-a50a-0038b11fecc7', '01a2b06e-f32b-7047-aed4-138a68192bdf', 'SK', NULL, 'MEMBER', '01a2b06e-f360-70de-88ad-928c1e128b1c', 'ACCEPTED', false, '{"ar": "سلوفاكيا", "en": "Slovakia", "es": "Eslovaquia", "fr": "Slovaquie"}', NULL, 8),
	('01a2b06e-f387-7082-b3e3-92c49b422c1b', '01a2b06e-f32b-7047-aed4-138a68192bdf', 'SI', NULL, 'MEMBER', '01a2b06e-f360-70de-88ad-928c1e128b1c', 'ACCEPTED', false, '{"ar": "سلوفينيا", "en": "Slovenia", "es": "Eslovenia", "fr": "Slovénie"}', NULL, 9),
	('01a2b06e-f387-707c-a92e-446797ae1e39', '01a2b06e-f32b-7047-aed4-138a68192bdf', 'CH', NULL, 'MEMBER', '01a2b06e-f360-70de-88ad-928c1e128b1c', 'ACCEPTED', false, '{"ar": "سويسرا", "en": "Switzerland", "es": "Suiza", "fr": "Suisse"}', NULL, 10);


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
	(1, '4e72af43-8455-ed86-143b-8c8cdb8b8d60', '2026-12-26 03:39:45.778597+00', '022e86fbd2a27187ded18da2f54460da', 'fa1ff7707ab9f9d5185d1e4396c91581');


--
-- Data for Name: live_event; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.live_event VALUES
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f32b-7047-aed4-138a68192bdf', 1, '2026-12-26 03:39:51.138803+00', 'CONFERENCE_LOADED', '{"isDemo": false, "people": 12, "roundTables": 1}', NULL, false, NULL, 58833943, 0, '01a2b06e-df14-70d9-920a-06d79c037d1e', NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f32b-7047-aed4-138a68192bdf', 2, '2026-12-26 03:39:51.313797+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2b06e-f36b-70c4-844d-62fcc220da7e"}', NULL, false, NULL, 2019901464, 58833943, '01a2b06e-f36b-70d8-b3ed-ab15bb2b734e', NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f32b-7047-aed4-138a68192bdf', 3, '2026-12-26 03:39:51.313829+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2b06e-f36b-70c6-bcc3-d7adeb8d2c70"}', NULL, false, NULL, 1040024711, 2019901464, '01a2b06e-f36b-70d8-b3ed-ab15bb2b734e', NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f32b-7047-aed4-138a68192bdf', 4, '2026-12-26 03:39:51.313836+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2b06e-f36b-70c8-a2c4-a8d95be9cec1"}', NULL, false, NULL, 1028965856, 1040024711, '01a2b06e-f36b-70d8-b3ed-ab15bb2b734e', NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f32b-7047-aed4-138a68192bdf', 5, '2026-12-26 03:39:51.313842+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2b06e-f36b-70ca-a21e-e447b1a8c571"}', NULL, false, NULL, 8622023, 1028965856, '01a2b06e-f36b-70d8-b3ed-ab15bb2b734e', NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f32b-7047-aed4-138a68192bdf', 6, '2026-12-26 03:39:51.313848+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2b06e-f36b-70cc-b4be-e3d79333133e"}', NULL, false, NULL, 800943704, 8622023, '01a2b06e-f36b-70d8-b3ed-ab15bb2b734e', NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f32b-7047-aed4-138a68192bdf', 7, '2026-12-26 03:39:51.313853+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2b06e-f36b-70ce-a6a9-e8ca041c80ed"}', NULL, false, NULL, 1082576153, 800943704, '01a2b06e-f36b-70d8-b3ed-ab15bb2b734e', NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f32b-7047-aed4-138a68192bdf', 8, '2026-12-26 03:39:51.313858+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2b06e-f36b-70d0-b04a-a77c02961cf0"}', NULL, false, NULL, 1497362691, 1082576153, '01a2b06e-f36b-70d8-b3ed-ab15bb2b734e', NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f32b-7047-aed4-138a68192bdf', 9, '2026-12-26 03:39:51.313863+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2b06e-f36b-70d2-8522-2c4232fb23a1"}', NULL, false, NULL, 2022912439, 1497362691, '01a2b06e-f36b-70d8-b3ed-ab15bb2b734e', NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f32b-7047-aed4-138a68192bdf', 10, '2026-12-26 03:39:51.313885+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2b06e-f36b-70d4-bb4d-23cb044eeb49"}', NULL, false, NULL, 2096892790, 2022912439, '01a2b06e-f36b-70d8-b3ed-ab15bb2b734e', NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f32b-7047-aed4-138a68192bdf', 11, '2026-12-26 03:39:51.31389+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2b06e-f36b-70d6-b45c-4f1a62a1bc39"}', NULL, false, NULL, 638685810, 2096892790, '01a2b06e-f36b-70d8-b3ed-ab15bb2b734e', NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f32b-7047-aed4-138a68192bdf', 12, '2026-12-26 03:39:51.313896+00', 'ACCESS_CODE_ISSUED', '{"accountId": "01a2b06e-f36b-70da-917b-8d045143cc1a"}', NULL, false, NULL, 486093268, 638685810, '01a2b06e-f36b-70d8-b3ed-ab15bb2b734e', NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 1, '2026-12-26 03:39:51.569569+00', 'ROUND_TABLE_OPENED', '{}', NULL, false, NULL, 1859006581, 0, '01a2b06e-f36b-70da-917b-8d045143cc1a', NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 2, '2026-12-26 03:39:51.603067+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 1, "required": 6}, "seatId": "01a2b06e-f3a9-70d9-b624-fab7f4d4e121", "present": 1, "isPresent": true}', NULL, false, NULL, 549648509, 1859006581, '01a2b06e-f36b-70c4-844d-62fcc220da7e', NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 3, '2026-12-26 03:39:51.625796+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 2, "required": 6}, "seatId": "01a2b06e-f3aa-70fc-a729-a348e2b236bc", "present": 2, "isPresent": true}', NULL, false, NULL, 2137832209, 549648509, '01a2b06e-f36b-70c6-bcc3-d7adeb8d2c70', NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 4, '2026-12-26 03:39:51.646204+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 3, "required": 6}, "seatId": "01a2b06e-f3aa-70fd-866e-ecf948a126a8", "present": 3, "isPresent": true}', NULL, false, NULL, 639731467, 2137832209, '01a2b06e-f36b-70c8-a2c4-a8d95be9cec1', NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 5, '2026-12-26 03:39:51.663035+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 4, "required": 6}, "seatId": "01a2b06e-f3aa-70fe-8beb-b11b7b713420", "present": 4, "isPresent": true}', NULL, false, NULL, 1854612936, 639731467, '01a2b06e-f36b-70ca-a21e-e447b1a8c571', NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 6, '2026-12-26 03:39:51.679832+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 5, "required": 6}, "seatId": "01a2b06e-f3aa-70ff-8b9e-af0284856e68", "present": 5, "isPresent": true}', NULL, false, NULL, 721494232, 1854612936, '01a2b06e-f36b-70cc-b4be-e3d79333133e', NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 7, '2026-12-26 03:39:51.698393+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 6, "required": 6}, "seatId": "01a2b06e-f3aa-7100-a7fd-1891ecd35120", "present": 6, "isPresent": true}', NULL, false, NULL, 1804993195, 721494232, '01a2b06e-f36b-70ce-a6a9-e8ca041c80ed', NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 8, '2026-12-26 03:39:51.698412+00', 'QUORUM_REACHED', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 6, "required": 6}}', NULL, false, NULL, 1838818143, 1804993195, '01a2b06e-f36b-70ce-a6a9-e8ca041c80ed', NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 9, '2026-12-26 03:39:51.725482+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 7, "required": 6}, "seatId": "01a2b06e-f3aa-7101-8234-8bc67978d1cf", "present": 7, "isPresent": true}', NULL, false, NULL, 82085828, 1838818143, '01a2b06e-f36b-70d0-b04a-a77c02961cf0', NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 10, '2026-12-26 03:39:51.749649+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 8, "required": 6}, "seatId": "01a2b06e-f3aa-7102-951f-6307511b882c", "present": 8, "isPresent": true}', NULL, false, NULL, 665732349, 82085828, '01a2b06e-f36b-70d2-8522-2c4232fb23a1', NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 11, '2026-12-26 03:39:51.781018+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 9, "required": 6}, "seatId": "01a2b06e-f3aa-7103-9d63-5424e377f217", "present": 9, "isPresent": true}', NULL, false, NULL, 1955711129, 665732349, '01a2b06e-f36b-70d4-bb4d-23cb044eeb49', NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 12, '2026-12-26 03:39:51.798694+00', 'DELEGATE_CHECKED_IN', '{"quorum": {"base": 10, "basis": "MEMBERS", "present": 10, "required": 6}, "seatId": "01a2b06e-f3aa-7104-b08a-4e0ade4ab8a2", "present": 10, "isPresent": true}', NULL, false, NULL, 431923769, 1955711129, '01a2b06e-f36b-70d6-b45c-4f1a62a1bc39', NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 13, '2026-12-26 03:39:51.831685+00', 'AGENDA_ITEM_TAKEN_UP', '{"previousId": null, "agendaItemId": "01a2b06e-f3b5-7035-a466-e3f6c12baa8e"}', NULL, false, NULL, 4421394, 431923769, '01a2b06e-f36b-70da-917b-8d045143cc1a', NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 14, '2026-12-26 03:39:51.867349+00', 'COMMENT_POSTED', '{"audience": "BODY", "commentId": "01a2b06e-f6ad-704c-8649-891e01c117be", "recommendationId": "01a2b06e-f3ba-70e1-ba83-1808a46522f0"}', NULL, false, NULL, 1718265103, 4421394, '01a2b06e-f36b-70c4-844d-62fcc220da7e', '{"comment": [{"id": "01a2b06e-f6ad-704c-8649-891e01c117be", "body": {"hash": "8dd315a8f6a63b8468d6e4b85666da8cc25246542b37df4fcb9336e48fac8434", "salt": "b32203124be8d48d4568c42d584171c8"}, "audience": "BODY", "author_id": "01a2b06e-f36b-70c5-8352-34eaaf0ebf68", "parent_id": null, "posted_at": "2026-12-26T03:39:51.844321Z", "recommendation_id": "01a2b06e-f3ba-70e1-ba83-1808a46522f0"}]}'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 15, '2026-12-26 03:39:51.961883+00', 'BALLOT_OPENED', '{"turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-f6d8-7058-a77b-6659d7b59dd9"}', NULL, false, NULL, 705660790, 1718265103, '01a2b06e-f36b-70da-917b-8d045143cc1a', '{"ballot": [{"id": "01a2b06e-f6d8-7058-a77b-6659d7b59dd9", "mode": "RECORDED", "round": 1, "members": 10, "majority": "SIMPLE", "question": "Shall RIVERS/1/PL/R.1, “One scale for all gauges”, be adopted?", "opened_at": "2026-12-26T03:39:51.922860Z", "quorum_base": 10, "rule_set_id": "01a2b06e-f352-70b0-804a-fc45049f83d2", "amendment_id": null, "opened_by_id": "01a2b06e-f36c-707b-b548-1255b935ff0f", "subject_hash": "1246b4ce07f190979e07ae5469724afa7b56018c6f70b7de5ded6ffcf989e370", "version_hash": "57a2e243d3c187f2b42ddd28d23a92ce44af616ff5c78643bc333e66e1c4b772", "majority_name": null, "supersedes_id": null, "round_table_id": "01a2b06e-f3a4-70d1-965f-3ba338b2bead", "version_number": 1, "present_at_open": 10, "previous_round_id": null, "recommendation_id": "01a2b06e-f3ba-70e1-ba83-1808a46522f0"}]}'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f6d8-7058-a77b-6659d7b59dd9', 1, '2026-12-26 03:39:51.961913+00', 'BALLOT_OPENED', '{"turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-f6d8-7058-a77b-6659d7b59dd9"}', NULL, false, NULL, 705660790, 0, NULL, NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 16, '2026-12-26 03:39:52.011142+00', 'VOTE_CAST', '{"tally": {"for": 1, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 1, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-f6d8-7058-a77b-6659d7b59dd9", "delegationId": "01a2b06e-f387-707a-b7dd-22de52606243"}', NULL, false, NULL, 342464156, 705660790, '01a2b06e-f36b-70c4-844d-62fcc220da7e', '{"vote_record": [{"at": "2026-12-26T03:39:52.002981Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2b06e-f6d8-7058-a77b-6659d7b59dd9", "delegate_id": "01a2b06e-f39c-70cf-bc74-443acd25b6fc", "delegation_id": "01a2b06e-f387-707a-b7dd-22de52606243", "participation_id": "01a2b06e-f36b-70c5-8352-34eaaf0ebf68"}]}'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f6d8-7058-a77b-6659d7b59dd9', 2, '2026-12-26 03:39:52.011183+00', 'VOTE_CAST', '{"tally": {"for": 1, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 1, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-f6d8-7058-a77b-6659d7b59dd9", "delegationId": "01a2b06e-f387-707a-b7dd-22de52606243"}', NULL, false, NULL, 342464156, 705660790, NULL, NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 17, '2026-12-26 03:39:52.038501+00', 'VOTE_CAST', '{"tally": {"for": 2, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 2, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-f6d8-7058-a77b-6659d7b59dd9", "delegationId": "01a2b06e-f387-707b-87fc-7d4054fadeec"}', NULL, false, NULL, 659056787, 342464156, '01a2b06e-f36b-70c6-bcc3-d7adeb8d2c70', '{"vote_record": [{"at": "2026-12-26T03:39:52.036890Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2b06e-f6d8-7058-a77b-6659d7b59dd9", "delegate_id": "01a2b06e-f39c-70d0-831e-72c0d5deabf9", "delegation_id": "01a2b06e-f387-707b-87fc-7d4054fadeec", "participation_id": "01a2b06e-f36b-70c7-834e-b8f27e23443a"}]}'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f6d8-7058-a77b-6659d7b59dd9', 3, '2026-12-26 03:39:52.038525+00', 'VOTE_CAST', '{"tally": {"for": 2, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 2, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-f6d8-7058-a77b-6659d7b59dd9", "delegationId": "01a2b06e-f387-707b-87fc-7d4054fadeec"}', NULL, false, NULL, 659056787, 342464156, NULL, NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 18, '2026-12-26 03:39:52.061657+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 3, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-f6d8-7058-a77b-6659d7b59dd9", "delegationId": "01a2b06e-f387-707c-a92e-446797ae1e39"}', NULL, false, NULL, 538139458, 659056787, '01a2b06e-f36b-70c8-a2c4-a8d95be9cec1', '{"vote_record": [{"at": "2026-12-26T03:39:52.058631Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2b06e-f6d8-7058-a77b-6659d7b59dd9", "delegate_id": "01a2b06e-f39c-70d1-87c1-9a282ffc41f2", "delegation_id": "01a2b06e-f387-707c-a92e-446797ae1e39", "participation_id": "01a2b06e-f36b-70c9-8f8f-a21d3ec5833a"}]}'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f6d8-7058-a77b-6659d7b59dd9', 4, '2026-12-26 03:39:52.061704+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 3, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-f6d8-7058-a77b-6659d7b59dd9", "delegationId": "01a2b06e-f387-707c-a92e-446797ae1e39"}', NULL, false, NULL, 538139458, 659056787, NULL, NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 19, '2026-12-26 03:39:52.112927+00', 'VOTE_CAST', '{"tally": {"for": 4, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 4, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-f6d8-7058-a77b-6659d7b59dd9", "delegationId": "01a2b06e-f387-707d-96de-b9dd543a1eec"}', NULL, false, NULL, 522471051, 538139458, '01a2b06e-f36b-70ca-a21e-e447b1a8c571', '{"vote_record": [{"at": "2026-12-26T03:39:52.102630Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2b06e-f6d8-7058-a77b-6659d7b59dd9", "delegate_id": "01a2b06e-f39c-70d2-9c57-76fa321aab48", "delegation_id": "01a2b06e-f387-707d-96de-b9dd543a1eec", "participation_id": "01a2b06e-f36b-70cb-bd3e-11a7a554aa0e"}]}'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f6d8-7058-a77b-6659d7b59dd9', 5, '2026-12-26 03:39:52.112987+00', 'VOTE_CAST', '{"tally": {"for": 4, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 4, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-f6d8-7058-a77b-6659d7b59dd9", "delegationId": "01a2b06e-f387-707d-96de-b9dd543a1eec"}', NULL, false, NULL, 522471051, 538139458, NULL, NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 20, '2026-12-26 03:39:52.161354+00', 'VOTE_CAST', '{"tally": {"for": 5, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 5, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-f6d8-7058-a77b-6659d7b59dd9", "delegationId": "01a2b06e-f387-707e-91b7-84cf44f1d7fa"}', NULL, false, NULL, 1305264848, 522471051, '01a2b06e-f36b-70cc-b4be-e3d79333133e', '{"vote_record": [{"at": "2026-12-26T03:39:52.159447Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2b06e-f6d8-7058-a77b-6659d7b59dd9", "delegate_id": "01a2b06e-f39c-70d3-903a-db1b85de996f", "delegation_id": "01a2b06e-f387-707e-91b7-84cf44f1d7fa", "participation_id": "01a2b06e-f36b-70cd-a411-03d4c047332d"}]}'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f6d8-7058-a77b-6659d7b59dd9', 6, '2026-12-26 03:39:52.161379+00', 'VOTE_CAST', '{"tally": {"for": 5, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 5, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-f6d8-7058-a77b-6659d7b59dd9", "delegationId": "01a2b06e-f387-707e-91b7-84cf44f1d7fa"}', NULL, false, NULL, 1305264848, 522471051, NULL, NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 21, '2026-12-26 03:39:52.199527+00', 'VOTE_CAST', '{"tally": {"for": 6, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 6, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-f6d8-7058-a77b-6659d7b59dd9", "delegationId": "01a2b06e-f387-707f-a20a-5f26e368b69b"}', NULL, false, NULL, 507416100, 1305264848, '01a2b06e-f36b-70ce-a6a9-e8ca041c80ed', '{"vote_record": [{"at": "2026-12-26T03:39:52.192729Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2b06e-f6d8-7058-a77b-6659d7b59dd9", "delegate_id": "01a2b06e-f39c-70d4-be1e-2366dd817d41", "delegation_id": "01a2b06e-f387-707f-a20a-5f26e368b69b", "participation_id": "01a2b06e-f36b-70cf-a320-d22d5d56de81"}]}'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f6d8-7058-a77b-6659d7b59dd9', 7, '2026-12-26 03:39:52.19956+00', 'VOTE_CAST', '{"tally": {"for": 6, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 6, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-f6d8-7058-a77b-6659d7b59dd9", "delegationId": "01a2b06e-f387-707f-a20a-5f26e368b69b"}', NULL, false, NULL, 507416100, 1305264848, NULL, NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 22, '2026-12-26 03:39:52.229882+00', 'VOTE_CAST', '{"tally": {"for": 7, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 7, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-f6d8-7058-a77b-6659d7b59dd9", "delegationId": "01a2b06e-f387-7080-8c60-d3979fdb7e89"}', NULL, false, NULL, 1325145010, 507416100, '01a2b06e-f36b-70d0-b04a-a77c02961cf0', '{"vote_record": [{"at": "2026-12-26T03:39:52.228145Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2b06e-f6d8-7058-a77b-6659d7b59dd9", "delegate_id": "01a2b06e-f39c-70d5-883a-f9f366c26fa9", "delegation_id": "01a2b06e-f387-7080-8c60-d3979fdb7e89", "participation_id": "01a2b06e-f36b-70d1-b6c4-640753125f83"}]}'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f6d8-7058-a77b-6659d7b59dd9', 8, '2026-12-26 03:39:52.23009+00', 'VOTE_CAST', '{"tally": {"for": 7, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 7, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-f6d8-7058-a77b-6659d7b59dd9", "delegationId": "01a2b06e-f387-7080-8c60-d3979fdb7e89"}', NULL, false, NULL, 1325145010, 507416100, NULL, NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 23, '2026-12-26 03:39:52.24741+00', 'VOTE_CAST', '{"tally": {"for": 8, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 8, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-f6d8-7058-a77b-6659d7b59dd9", "delegationId": "01a2b06e-f387-7081-94a4-e42ad4870b9a"}', NULL, false, NULL, 1826477110, 1325145010, '01a2b06e-f36b-70d2-8522-2c4232fb23a1', '{"vote_record": [{"at": "2026-12-26T03:39:52.246030Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2b06e-f6d8-7058-a77b-6659d7b59dd9", "delegate_id": "01a2b06e-f39c-70d6-bf84-a040975d3c7f", "delegation_id": "01a2b06e-f387-7081-94a4-e42ad4870b9a", "participation_id": "01a2b06e-f36b-70d3-850f-66b9d0cd7513"}]}'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f6d8-7058-a77b-6659d7b59dd9', 9, '2026-12-26 03:39:52.247436+00', 'VOTE_CAST', '{"tally": {"for": 8, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 8, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-f6d8-7058-a77b-6659d7b59dd9", "delegationId": "01a2b06e-f387-7081-94a4-e42ad4870b9a"}', NULL, false, NULL, 1826477110, 1325145010, NULL, NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 24, '2026-12-26 03:39:52.269081+00', 'VOTE_CAST', '{"tally": {"for": 8, "abstain": 0, "against": 1}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 9, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-f6d8-7058-a77b-6659d7b59dd9", "delegationId": "01a2b06e-f387-7082-b3e3-92c49b422c1b"}', NULL, false, NULL, 985871507, 1826477110, '01a2b06e-f36b-70d4-bb4d-23cb044eeb49', '{"vote_record": [{"at": "2026-12-26T03:39:52.267470Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2b06e-f6d8-7058-a77b-6659d7b59dd9", "delegate_id": "01a2b06e-f39c-70d7-a4a1-e9abd4536789", "delegation_id": "01a2b06e-f387-7082-b3e3-92c49b422c1b", "participation_id": "01a2b06e-f36b-70d5-86f2-99e294727cd7"}]}'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f6d8-7058-a77b-6659d7b59dd9', 10, '2026-12-26 03:39:52.269106+00', 'VOTE_CAST', '{"tally": {"for": 8, "abstain": 0, "against": 1}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 9, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-f6d8-7058-a77b-6659d7b59dd9", "delegationId": "01a2b06e-f387-7082-b3e3-92c49b422c1b"}', NULL, false, NULL, 985871507, 1826477110, NULL, NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 25, '2026-12-26 03:39:52.300937+00', 'VOTE_CAST', '{"tally": {"for": 8, "abstain": 0, "against": 2}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-f6d8-7058-a77b-6659d7b59dd9", "delegationId": "01a2b06e-f387-7083-a50a-0038b11fecc7"}', NULL, false, NULL, 1434193956, 985871507, '01a2b06e-f36b-70d6-b45c-4f1a62a1bc39', '{"vote_record": [{"at": "2026-12-26T03:39:52.299509Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2b06e-f6d8-7058-a77b-6659d7b59dd9", "delegate_id": "01a2b06e-f39c-70d8-934e-bbc71bf87735", "delegation_id": "01a2b06e-f387-7083-a50a-0038b11fecc7", "participation_id": "01a2b06e-f36b-70d7-bc61-7e2509ada500"}]}'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f6d8-7058-a77b-6659d7b59dd9', 11, '2026-12-26 03:39:52.300982+00', 'VOTE_CAST', '{"tally": {"for": 8, "abstain": 0, "against": 2}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-f6d8-7058-a77b-6659d7b59dd9", "delegationId": "01a2b06e-f387-7083-a50a-0038b11fecc7"}', NULL, false, NULL, 1434193956, 985871507, NULL, NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 26, '2026-12-26 03:39:52.364307+00', 'BALLOT_CLOSED', '{"tally": {"for": 8, "abstain": 0, "against": 2}, "outcome": "ADOPTED", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-f6d8-7058-a77b-6659d7b59dd9"}', NULL, false, NULL, 1349244218, 1434193956, '01a2b06e-f36b-70da-917b-8d045143cc1a', '{"decision": [{"margin": 2, "papers": null, "quorum": 6, "members": 10, "outcome": "ADOPTED", "citation": "Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.", "eligible": 10, "majority": "SIMPLE", "ballot_id": "01a2b06e-f6d8-7058-a77b-6659d7b59dd9", "roll_hash": "29ca78a69c5d4673571070b16d86043e71b8f0318ffb0bb1f0744ccd3457c6d3", "threshold": 6, "votes_for": 8, "decided_at": "2026-12-26T03:39:52.358422Z", "objections": 0, "proof_hash": "fc1ea43212ad6a9a9ac7660430ff8ebed484f1057d649681801c3adf27ff55ec", "abstentions": 0, "explanation": "Adopted: 8 for, 2 against, 0 abstentions, 0 of 10 entitled did not vote. More than 1/2 of the votes for and against: 8 of 10, 6 needed. 10 of 10 delegations were present; the quorum is 6.", "quorum_base": 10, "votes_against": 2, "present_at_open": 10, "counting_version": 2, "present_at_close": 10}]}'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f6d8-7058-a77b-6659d7b59dd9', 12, '2026-12-26 03:39:52.364337+00', 'BALLOT_CLOSED', '{"tally": {"for": 8, "abstain": 0, "against": 2}, "outcome": "ADOPTED", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-f6d8-7058-a77b-6659d7b59dd9"}', NULL, false, NULL, 1349244218, 1434193956, NULL, NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 27, '2026-12-26 03:39:52.404563+00', 'DECISION_DECLARED', '{"ballotId": "01a2b06e-f6d8-7058-a77b-6659d7b59dd9"}', NULL, false, NULL, 436234621, 1349244218, '01a2b06e-f36b-70da-917b-8d045143cc1a', NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f6d8-7058-a77b-6659d7b59dd9', 13, '2026-12-26 03:39:52.404619+00', 'DECISION_DECLARED', '{"ballotId": "01a2b06e-f6d8-7058-a77b-6659d7b59dd9"}', NULL, false, NULL, 436234621, 1349244218, NULL, NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 34, '2026-12-26 03:39:52.575703+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 3}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 6, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-f8e8-70d5-9d56-c53762e60b0d", "delegationId": "01a2b06e-f387-707f-a20a-5f26e368b69b"}', NULL, false, NULL, 1486534990, 1626906265, '01a2b06e-f36b-70ce-a6a9-e8ca041c80ed', '{"vote_record": [{"at": "2026-12-26T03:39:52.574537Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2b06e-f8e8-70d5-9d56-c53762e60b0d", "delegate_id": "01a2b06e-f39c-70d4-be1e-2366dd817d41", "delegation_id": "01a2b06e-f387-707f-a20a-5f26e368b69b", "participation_id": "01a2b06e-f36b-70cf-a320-d22d5d56de81"}]}'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 28, '2026-12-26 03:39:52.46157+00', 'BALLOT_OPENED', '{"turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-f8e8-70d5-9d56-c53762e60b0d"}', NULL, false, NULL, 604502577, 436234621, '01a2b06e-f36b-70da-917b-8d045143cc1a', '{"ballot": [{"id": "01a2b06e-f8e8-70d5-9d56-c53762e60b0d", "mode": "RECORDED", "round": 1, "members": 10, "majority": "SIMPLE", "question": "Shall RIVERS/1/PL/R.2, “Fees at locks”, be adopted?", "opened_at": "2026-12-26T03:39:52.444623Z", "quorum_base": 10, "rule_set_id": "01a2b06e-f352-70b0-804a-fc45049f83d2", "amendment_id": null, "opened_by_id": "01a2b06e-f36c-707b-b548-1255b935ff0f", "subject_hash": "45f43cfcc15a61152d84529764c918b3146de9c6a736e6bb62784c3d7643284d", "version_hash": "f1b22c5eac03a412033de2c4d11b789504d87b0287029fa69e388fba52cd1e31", "majority_name": null, "supersedes_id": null, "round_table_id": "01a2b06e-f3a4-70d1-965f-3ba338b2bead", "version_number": 1, "present_at_open": 10, "previous_round_id": null, "recommendation_id": "01a2b06e-f3bb-70f4-b21e-fe4513dfb323"}]}'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f8e8-70d5-9d56-c53762e60b0d', 1, '2026-12-26 03:39:52.4618+00', 'BALLOT_OPENED', '{"turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-f8e8-70d5-9d56-c53762e60b0d"}', NULL, false, NULL, 604502577, 0, NULL, NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 29, '2026-12-26 03:39:52.493037+00', 'VOTE_CAST', '{"tally": {"for": 1, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 1, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-f8e8-70d5-9d56-c53762e60b0d", "delegationId": "01a2b06e-f387-707a-b7dd-22de52606243"}', NULL, false, NULL, 1292059788, 604502577, '01a2b06e-f36b-70c4-844d-62fcc220da7e', '{"vote_record": [{"at": "2026-12-26T03:39:52.491262Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2b06e-f8e8-70d5-9d56-c53762e60b0d", "delegate_id": "01a2b06e-f39c-70cf-bc74-443acd25b6fc", "delegation_id": "01a2b06e-f387-707a-b7dd-22de52606243", "participation_id": "01a2b06e-f36b-70c5-8352-34eaaf0ebf68"}]}'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f8e8-70d5-9d56-c53762e60b0d', 2, '2026-12-26 03:39:52.493063+00', 'VOTE_CAST', '{"tally": {"for": 1, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 1, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-f8e8-70d5-9d56-c53762e60b0d", "delegationId": "01a2b06e-f387-707a-b7dd-22de52606243"}', NULL, false, NULL, 1292059788, 604502577, NULL, NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 30, '2026-12-26 03:39:52.513928+00', 'VOTE_CAST', '{"tally": {"for": 2, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 2, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-f8e8-70d5-9d56-c53762e60b0d", "delegationId": "01a2b06e-f387-707b-87fc-7d4054fadeec"}', NULL, false, NULL, 1658178730, 1292059788, '01a2b06e-f36b-70c6-bcc3-d7adeb8d2c70', '{"vote_record": [{"at": "2026-12-26T03:39:52.512671Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2b06e-f8e8-70d5-9d56-c53762e60b0d", "delegate_id": "01a2b06e-f39c-70d0-831e-72c0d5deabf9", "delegation_id": "01a2b06e-f387-707b-87fc-7d4054fadeec", "participation_id": "01a2b06e-f36b-70c7-834e-b8f27e23443a"}]}'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f8e8-70d5-9d56-c53762e60b0d', 3, '2026-12-26 03:39:52.513951+00', 'VOTE_CAST', '{"tally": {"for": 2, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 2, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-f8e8-70d5-9d56-c53762e60b0d", "delegationId": "01a2b06e-f387-707b-87fc-7d4054fadeec"}', NULL, false, NULL, 1658178730, 1292059788, NULL, NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 31, '2026-12-26 03:39:52.526348+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 3, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-f8e8-70d5-9d56-c53762e60b0d", "delegationId": "01a2b06e-f387-707c-a92e-446797ae1e39"}', NULL, false, NULL, 133702346, 1658178730, '01a2b06e-f36b-70c8-a2c4-a8d95be9cec1', '{"vote_record": [{"at": "2026-12-26T03:39:52.525205Z", "choice": "FOR", "number": 1, "source": "DEVICE", "ballot_id": "01a2b06e-f8e8-70d5-9d56-c53762e60b0d", "delegate_id": "01a2b06e-f39c-70d1-87c1-9a282ffc41f2", "delegation_id": "01a2b06e-f387-707c-a92e-446797ae1e39", "participation_id": "01a2b06e-f36b-70c9-8f8f-a21d3ec5833a"}]}'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f8e8-70d5-9d56-c53762e60b0d', 4, '2026-12-26 03:39:52.526394+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 0}, "choice": "FOR", "source": "DEVICE", "turnout": {"voted": 3, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-f8e8-70d5-9d56-c53762e60b0d", "delegationId": "01a2b06e-f387-707c-a92e-446797ae1e39"}', NULL, false, NULL, 133702346, 1658178730, NULL, NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 32, '2026-12-26 03:39:52.545291+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 1}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 4, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-f8e8-70d5-9d56-c53762e60b0d", "delegationId": "01a2b06e-f387-707d-96de-b9dd543a1eec"}', NULL, false, NULL, 727340233, 133702346, '01a2b06e-f36b-70ca-a21e-e447b1a8c571', '{"vote_record": [{"at": "2026-12-26T03:39:52.543684Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2b06e-f8e8-70d5-9d56-c53762e60b0d", "delegate_id": "01a2b06e-f39c-70d2-9c57-76fa321aab48", "delegation_id": "01a2b06e-f387-707d-96de-b9dd543a1eec", "participation_id": "01a2b06e-f36b-70cb-bd3e-11a7a554aa0e"}]}'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f8e8-70d5-9d56-c53762e60b0d', 5, '2026-12-26 03:39:52.545314+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 1}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 4, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-f8e8-70d5-9d56-c53762e60b0d", "delegationId": "01a2b06e-f387-707d-96de-b9dd543a1eec"}', NULL, false, NULL, 727340233, 133702346, NULL, NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 33, '2026-12-26 03:39:52.563909+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 2}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 5, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-f8e8-70d5-9d56-c53762e60b0d", "delegationId": "01a2b06e-f387-707e-91b7-84cf44f1d7fa"}', NULL, false, NULL, 1626906265, 727340233, '01a2b06e-f36b-70cc-b4be-e3d79333133e', '{"vote_record": [{"at": "2026-12-26T03:39:52.562834Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2b06e-f8e8-70d5-9d56-c53762e60b0d", "delegate_id": "01a2b06e-f39c-70d3-903a-db1b85de996f", "delegation_id": "01a2b06e-f387-707e-91b7-84cf44f1d7fa", "participation_id": "01a2b06e-f36b-70cd-a411-03d4c047332d"}]}'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f8e8-70d5-9d56-c53762e60b0d', 6, '2026-12-26 03:39:52.563931+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 2}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 5, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-f8e8-70d5-9d56-c53762e60b0d", "delegationId": "01a2b06e-f387-707e-91b7-84cf44f1d7fa"}', NULL, false, NULL, 1626906265, 727340233, NULL, NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f8e8-70d5-9d56-c53762e60b0d', 7, '2026-12-26 03:39:52.575729+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 3}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 6, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-f8e8-70d5-9d56-c53762e60b0d", "delegationId": "01a2b06e-f387-707f-a20a-5f26e368b69b"}', NULL, false, NULL, 1486534990, 1626906265, NULL, NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 35, '2026-12-26 03:39:52.586606+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 4}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 7, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-f8e8-70d5-9d56-c53762e60b0d", "delegationId": "01a2b06e-f387-7080-8c60-d3979fdb7e89"}', NULL, false, NULL, 1121099987, 1486534990, '01a2b06e-f36b-70d0-b04a-a77c02961cf0', '{"vote_record": [{"at": "2026-12-26T03:39:52.585468Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2b06e-f8e8-70d5-9d56-c53762e60b0d", "delegate_id": "01a2b06e-f39c-70d5-883a-f9f366c26fa9", "delegation_id": "01a2b06e-f387-7080-8c60-d3979fdb7e89", "participation_id": "01a2b06e-f36b-70d1-b6c4-640753125f83"}]}'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f8e8-70d5-9d56-c53762e60b0d', 8, '2026-12-26 03:39:52.586745+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 4}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 7, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-f8e8-70d5-9d56-c53762e60b0d", "delegationId": "01a2b06e-f387-7080-8c60-d3979fdb7e89"}', NULL, false, NULL, 1121099987, 1486534990, NULL, NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 36, '2026-12-26 03:39:52.602791+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 5}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 8, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-f8e8-70d5-9d56-c53762e60b0d", "delegationId": "01a2b06e-f387-7081-94a4-e42ad4870b9a"}', NULL, false, NULL, 1602126836, 1121099987, '01a2b06e-f36b-70d2-8522-2c4232fb23a1', '{"vote_record": [{"at": "2026-12-26T03:39:52.601671Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2b06e-f8e8-70d5-9d56-c53762e60b0d", "delegate_id": "01a2b06e-f39c-70d6-bf84-a040975d3c7f", "delegation_id": "01a2b06e-f387-7081-94a4-e42ad4870b9a", "participation_id": "01a2b06e-f36b-70d3-850f-66b9d0cd7513"}]}'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f8e8-70d5-9d56-c53762e60b0d', 9, '2026-12-26 03:39:52.602809+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 5}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 8, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-f8e8-70d5-9d56-c53762e60b0d", "delegationId": "01a2b06e-f387-7081-94a4-e42ad4870b9a"}', NULL, false, NULL, 1602126836, 1121099987, NULL, NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 37, '2026-12-26 03:39:52.617096+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 6}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 9, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-f8e8-70d5-9d56-c53762e60b0d", "delegationId": "01a2b06e-f387-7082-b3e3-92c49b422c1b"}', NULL, false, NULL, 2019751758, 1602126836, '01a2b06e-f36b-70d4-bb4d-23cb044eeb49', '{"vote_record": [{"at": "2026-12-26T03:39:52.616027Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2b06e-f8e8-70d5-9d56-c53762e60b0d", "delegate_id": "01a2b06e-f39c-70d7-a4a1-e9abd4536789", "delegation_id": "01a2b06e-f387-7082-b3e3-92c49b422c1b", "participation_id": "01a2b06e-f36b-70d5-86f2-99e294727cd7"}]}'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f8e8-70d5-9d56-c53762e60b0d', 10, '2026-12-26 03:39:52.617115+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 6}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 9, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-f8e8-70d5-9d56-c53762e60b0d", "delegationId": "01a2b06e-f387-7082-b3e3-92c49b422c1b"}', NULL, false, NULL, 2019751758, 1602126836, NULL, NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 38, '2026-12-26 03:39:52.635514+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 7}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-f8e8-70d5-9d56-c53762e60b0d", "delegationId": "01a2b06e-f387-7083-a50a-0038b11fecc7"}', NULL, false, NULL, 813016077, 2019751758, '01a2b06e-f36b-70d6-b45c-4f1a62a1bc39', '{"vote_record": [{"at": "2026-12-26T03:39:52.634320Z", "choice": "AGAINST", "number": 1, "source": "DEVICE", "ballot_id": "01a2b06e-f8e8-70d5-9d56-c53762e60b0d", "delegate_id": "01a2b06e-f39c-70d8-934e-bbc71bf87735", "delegation_id": "01a2b06e-f387-7083-a50a-0038b11fecc7", "participation_id": "01a2b06e-f36b-70d7-bc61-7e2509ada500"}]}'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f8e8-70d5-9d56-c53762e60b0d', 11, '2026-12-26 03:39:52.635533+00', 'VOTE_CAST', '{"tally": {"for": 3, "abstain": 0, "against": 7}, "choice": "AGAINST", "source": "DEVICE", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-f8e8-70d5-9d56-c53762e60b0d", "delegationId": "01a2b06e-f387-7083-a50a-0038b11fecc7"}', NULL, false, NULL, 813016077, 2019751758, NULL, NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 39, '2026-12-26 03:39:52.671667+00', 'BALLOT_CLOSED', '{"tally": {"for": 3, "abstain": 0, "against": 7}, "outcome": "NOT_ADOPTED", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-f8e8-70d5-9d56-c53762e60b0d"}', NULL, false, NULL, 791339754, 813016077, '01a2b06e-f36b-70da-917b-8d045143cc1a', '{"decision": [{"margin": -3, "papers": null, "quorum": 6, "members": 10, "outcome": "NOT_ADOPTED", "citation": "Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.", "eligible": 10, "majority": "SIMPLE", "ballot_id": "01a2b06e-f8e8-70d5-9d56-c53762e60b0d", "roll_hash": "c820ddfed38e11453efa1ee71f9570e3ce5b42a2e3e27fefc8d49c51b85179b9", "threshold": 6, "votes_for": 3, "decided_at": "2026-12-26T03:39:52.664687Z", "objections": 0, "proof_hash": "170bd5f526cbb835a79dbbc517d5ca78f9b18e6c0765858403ef92baf0fb7c9b", "abstentions": 0, "explanation": "Not adopted: 3 for, 7 against, 0 abstentions, 0 of 10 entitled did not vote. More than 1/2 of the votes for and against: 3 of 10, 6 needed. 10 of 10 delegations were present; the quorum is 6.", "quorum_base": 10, "votes_against": 7, "present_at_open": 10, "counting_version": 2, "present_at_close": 10}]}'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f8e8-70d5-9d56-c53762e60b0d', 12, '2026-12-26 03:39:52.67169+00', 'BALLOT_CLOSED', '{"tally": {"for": 3, "abstain": 0, "against": 7}, "outcome": "NOT_ADOPTED", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-f8e8-70d5-9d56-c53762e60b0d"}', NULL, false, NULL, 791339754, 813016077, NULL, NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 40, '2026-12-26 03:39:52.705931+00', 'DECISION_DECLARED', '{"ballotId": "01a2b06e-f8e8-70d5-9d56-c53762e60b0d"}', NULL, false, NULL, 1813636809, 791339754, '01a2b06e-f36b-70da-917b-8d045143cc1a', NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f8e8-70d5-9d56-c53762e60b0d', 13, '2026-12-26 03:39:52.705982+00', 'DECISION_DECLARED', '{"ballotId": "01a2b06e-f8e8-70d5-9d56-c53762e60b0d"}', NULL, false, NULL, 1813636809, 791339754, NULL, NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 41, '2026-12-26 03:39:52.823839+00', 'BALLOT_OPENED', '{"turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-fa2d-70da-9d9d-d4416c5be37e"}', NULL, false, NULL, 131909607, 1813636809, '01a2b06e-f36b-70da-917b-8d045143cc1a', '{"ballot": [{"id": "01a2b06e-fa2d-70da-9d9d-d4416c5be37e", "mode": "SECRET", "round": 1, "members": 10, "majority": "SIMPLE", "question": "Shall RIVERS/1/PL/R.3, “Seat of the secretariat”, be adopted?", "opened_at": "2026-12-26T03:39:52.784060Z", "quorum_base": 10, "rule_set_id": "01a2b06e-f352-70b0-804a-fc45049f83d2", "amendment_id": null, "opened_by_id": "01a2b06e-f36c-707b-b548-1255b935ff0f", "subject_hash": "b11708052fa973049002070023783f58631a82e57d26dfacb8992d1ecca38bb7", "version_hash": "2e319350af311e956f75d97e410d11c4a52f996d9e1e725ee6c856b370c3e602", "majority_name": null, "supersedes_id": null, "round_table_id": "01a2b06e-f3a4-70d1-965f-3ba338b2bead", "version_number": 1, "present_at_open": 10, "previous_round_id": null, "recommendation_id": "01a2b06e-f3bc-70ca-acf2-8f79ff70f1be"}]}'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-fa2d-70da-9d9d-d4416c5be37e', 1, '2026-12-26 03:39:52.82404+00', 'BALLOT_OPENED', '{"turnout": {"voted": 0, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-fa2d-70da-9d9d-d4416c5be37e"}', NULL, false, NULL, 131909607, 0, NULL, NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 42, '2026-12-26 03:39:53.012893+00', 'TURNOUT_CHANGED', '{"turnout": {"voted": 5, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-fa2d-70da-9d9d-d4416c5be37e"}', NULL, false, NULL, 1003528273, 131909607, NULL, NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-fa2d-70da-9d9d-d4416c5be37e', 2, '2026-12-26 03:39:53.012919+00', 'TURNOUT_CHANGED', '{"turnout": {"voted": 5, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-fa2d-70da-9d9d-d4416c5be37e"}', NULL, false, NULL, 1003528273, 131909607, NULL, NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 43, '2026-12-26 03:39:53.124531+00', 'TURNOUT_CHANGED', '{"turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-fa2d-70da-9d9d-d4416c5be37e"}', NULL, false, NULL, 433785068, 1003528273, NULL, NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-fa2d-70da-9d9d-d4416c5be37e', 3, '2026-12-26 03:39:53.124555+00', 'TURNOUT_CHANGED', '{"turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-fa2d-70da-9d9d-d4416c5be37e"}', NULL, false, NULL, 433785068, 1003528273, NULL, NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 44, '2026-12-26 03:39:53.198843+00', 'BALLOT_CLOSED', '{"tally": {"for": 7, "abstain": 0, "against": 3}, "outcome": "ADOPTED", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-fa2d-70da-9d9d-d4416c5be37e", "papersHash": "20092a3583441ebdca487afadbc612dfb03e009ecd176a2c3ffa2053acf683f1"}', NULL, false, NULL, 471630339, 433785068, '01a2b06e-f36b-70da-917b-8d045143cc1a', '{"decision": [{"margin": 1, "papers": 10, "quorum": 6, "members": 10, "outcome": "ADOPTED", "citation": "Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.", "eligible": 10, "majority": "SIMPLE", "ballot_id": "01a2b06e-fa2d-70da-9d9d-d4416c5be37e", "roll_hash": "4937b5769d29658551123c3c78778506f9a003b82f106de3a538fc7b6ab7870b", "threshold": 6, "votes_for": 7, "decided_at": "2026-12-26T03:39:53.192674Z", "objections": 0, "proof_hash": "cde70c4919f2a41c28ff8acb0a402eea258faef1dc1930f541dca85bef4dd124", "abstentions": 0, "explanation": "Adopted: 7 for, 3 against, 0 abstentions, 0 of 10 entitled did not vote. More than 1/2 of the votes for and against: 7 of 10, 6 needed. 10 of 10 delegations were present; the quorum is 6.", "quorum_base": 10, "votes_against": 3, "present_at_open": 10, "counting_version": 2, "present_at_close": 10}]}'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-fa2d-70da-9d9d-d4416c5be37e', 4, '2026-12-26 03:39:53.198875+00', 'BALLOT_CLOSED', '{"tally": {"for": 7, "abstain": 0, "against": 3}, "outcome": "ADOPTED", "turnout": {"voted": 10, "present": 10, "eligible": 10}, "ballotId": "01a2b06e-fa2d-70da-9d9d-d4416c5be37e", "papersHash": "20092a3583441ebdca487afadbc612dfb03e009ecd176a2c3ffa2053acf683f1"}', NULL, false, NULL, 471630339, 433785068, NULL, NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 45, '2026-12-26 03:39:53.227458+00', 'DECISION_DECLARED', '{"ballotId": "01a2b06e-fa2d-70da-9d9d-d4416c5be37e"}', NULL, false, NULL, 1473704998, 471630339, '01a2b06e-f36b-70da-917b-8d045143cc1a', NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-fa2d-70da-9d9d-d4416c5be37e', 5, '2026-12-26 03:39:53.227484+00', 'DECISION_DECLARED', '{"ballotId": "01a2b06e-fa2d-70da-9d9d-d4416c5be37e"}', NULL, false, NULL, 1473704998, 471630339, NULL, NULL),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 46, '2026-12-26 03:39:53.360148+00', 'AMENDMENT_PROPOSED', '{"amendmentId": "01a2b06e-fc63-7013-98dc-c6a59351968b", "recommendationId": "01a2b06e-f3bc-70cd-8547-6cad39cce0d3"}', NULL, false, NULL, 769756435, 1473704998, '01a2b06e-f36b-70c6-bcc3-d7adeb8d2c70', '{"amendment": [{"id": "01a2b06e-fc63-7013-98dc-c6a59351968b", "kind": "REPLACE", "number": 1, "parent_id": null, "text_hash": "346013b11f071f566429b8317d6d35792df08d96ec0b32cddc3b7e3d42b24935", "proposed_at": "2026-12-26T03:39:53.292516Z", "paragraph_id": "4cf514d1-830d-410c-9e79-74c0aa39721d", "proposed_by_id": "01a2b06e-f387-707b-87fc-7d4054fadeec", "round_table_id": "01a2b06e-f3a4-70d1-965f-3ba338b2bead", "submitted_by_id": "01a2b06e-f36b-70c7-834e-b8f27e23443a", "recommendation_id": "01a2b06e-f3bc-70cd-8547-6cad39cce0d3"}]}'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f32b-7047-aed4-138a68192bdf', 13, '2026-12-26 03:39:56.123781+00', 'EVENTS_KEPT', '{"days": 36500}', NULL, false, NULL, 870879781, 486093268, NULL, NULL);


--
-- Data for Name: live_incarnation; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.live_incarnation VALUES
	(true, '7723447811180898724:00000001:24954');


--
-- Data for Name: live_retention; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.live_retention VALUES
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 36500);


--
-- Data for Name: live_taken; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.live_taken VALUES
	('01a2b06e-f3a4-70d1-965f-3ba338b2bead', 46, 0),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 13, 0);


--
-- Data for Name: live_topic; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.live_topic VALUES
	('01a2b06e-f6d8-7058-a77b-6659d7b59dd9', '01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 1, 13, 1, 436234621, false),
	('01a2b06e-fa2d-70da-9d9d-d4416c5be37e', '01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 1, 5, 1, 1473704998, false),
	('01a2b06e-f3a4-70d1-965f-3ba338b2bead', '01a2b06e-f32b-7047-aed4-138a68192bdf', NULL, 1, 46, 1, 769756435, false),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f32b-7047-aed4-138a68192bdf', NULL, 1, 13, 1, 870879781, false),
	('01a2b06e-f8e8-70d5-9d56-c53762e60b0d', '01a2b06e-f32b-7047-aed4-138a68192bdf', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 1, 13, 1, 1813636809, false);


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
	('01a2b06e-f3ba-70e2-b8d2-64ae4abb5251', '025ba4af-948e-4e0d-ac4d-cda055f82140', 'EN', 'Recommends that gauges show metres above the same datum.'),
	('01a2b06e-f3bb-70f5-8c26-71ebcc59c492', 'a72c3837-0169-450d-ad5a-6f7dd298168f', 'EN', 'Asks members to double what ships pay for each passage.'),
	('01a2b06e-f3bc-70cb-a90b-c9701b1bc08a', '36ab377b-c1d1-4882-a03d-d9dadbb5062e', 'EN', 'Decides to move its offices to Ljubljana next spring.'),
	('01a2b06e-f3bc-70ce-b6d9-c4b547860820', '4cf514d1-830d-410c-9e79-74c0aa39721d', 'EN', 'Urges upstream authorities to report rising water within an hour.'),
	('01a2b06e-f3bc-70d1-830c-ca41993f7824', 'a16ec626-0020-4dd7-b3c8-b803b4d2e483', 'EN', 'Invites owners of dams to let salmon and sturgeon pass.');


--
-- Data for Name: participation; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.participation VALUES
	('01a2b06e-f36b-70c5-8352-34eaaf0ebf68', '01a2b06e-f36b-70c4-844d-62fcc220da7e', '01a2b06e-f32b-7047-aed4-138a68192bdf', 'Head of AT', false, false, NULL),
	('01a2b06e-f36b-70c7-834e-b8f27e23443a', '01a2b06e-f36b-70c6-bcc3-d7adeb8d2c70', '01a2b06e-f32b-7047-aed4-138a68192bdf', 'Head of BG', false, false, NULL),
	('01a2b06e-f36b-70c9-8f8f-a21d3ec5833a', '01a2b06e-f36b-70c8-a2c4-a8d95be9cec1', '01a2b06e-f32b-7047-aed4-138a68192bdf', 'Head of CH', false, false, NULL),
	('01a2b06e-f36b-70cb-bd3e-11a7a554aa0e', '01a2b06e-f36b-70ca-a21e-e447b1a8c571', '01a2b06e-f32b-7047-aed4-138a68192bdf', 'Head of CZ', false, false, NULL),
	('01a2b06e-f36b-70cd-a411-03d4c047332d', '01a2b06e-f36b-70cc-b4be-e3d79333133e', '01a2b06e-f32b-7047-aed4-138a68192bdf', 'Head of DE', false, false, NULL),
	('01a2b06e-f36b-70cf-a320-d22d5d56de81', '01a2b06e-f36b-70ce-a6a9-e8ca041c80ed', '01a2b06e-f32b-7047-aed4-138a68192bdf', 'Head of HR', false, false, NULL),
	('01a2b06e-f36b-70d1-b6c4-640753125f83', '01a2b06e-f36b-70d0-b04a-a77c02961cf0', '01a2b06e-f32b-7047-aed4-138a68192bdf', 'Head of HU', false, false, NULL),
	('01a2b06e-f36b-70d3-850f-66b9d0cd7513', '01a2b06e-f36b-70d2-8522-2c4232fb23a1', '01a2b06e-f32b-7047-aed4-138a68192bdf', 'Head of RO', false, false, NULL),
	('01a2b06e-f36b-70d5-86f2-99e294727cd7', '01a2b06e-f36b-70d4-bb4d-23cb044eeb49', '01a2b06e-f32b-7047-aed4-138a68192bdf', 'Head of SI', false, false, NULL),
	('01a2b06e-f36b-70d7-bc61-7e2509ada500', '01a2b06e-f36b-70d6-b45c-4f1a62a1bc39', '01a2b06e-f32b-7047-aed4-138a68192bdf', 'Head of SK', false, false, NULL),
	('01a2b06e-f36b-70d9-8ee1-eb4a19e33b0e', '01a2b06e-f36b-70d8-b3ed-ab15bb2b734e', '01a2b06e-f32b-7047-aed4-138a68192bdf', 'Secretariat', true, false, NULL),
	('01a2b06e-f36c-707b-b548-1255b935ff0f', '01a2b06e-f36b-70da-917b-8d045143cc1a', '01a2b06e-f32b-7047-aed4-138a68192bdf', 'Chair', false, false, NULL);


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
	('01a2b06e-f5af-7068-ac70-1c89866e20dc', '01a2b06e-f3a9-70d9-b624-fab7f4d4e121', '01a2b06e-f387-707a-b7dd-22de52606243', '01a2b06e-f39c-70cf-bc74-443acd25b6fc', 1, '2026-12-26 03:39:51.587048+00', '01a2b06e-f36b-70c4-844d-62fcc220da7e', 'SELF', NULL),
	('01a2b06e-f5c7-70da-a937-9d3b515b3aee', '01a2b06e-f3aa-70fc-a729-a348e2b236bc', '01a2b06e-f387-707b-87fc-7d4054fadeec', '01a2b06e-f39c-70d0-831e-72c0d5deabf9', 1, '2026-12-26 03:39:51.617163+00', '01a2b06e-f36b-70c6-bcc3-d7adeb8d2c70', 'SELF', NULL),
	('01a2b06e-f5db-70d9-af06-487003cf56cd', '01a2b06e-f3aa-70fd-866e-ecf948a126a8', '01a2b06e-f387-707c-a92e-446797ae1e39', '01a2b06e-f39c-70d1-87c1-9a282ffc41f2', 1, '2026-12-26 03:39:51.635476+00', '01a2b06e-f36b-70c8-a2c4-a8d95be9cec1', 'SELF', NULL),
	('01a2b06e-f5ed-7098-8f11-62aedb2da970', '01a2b06e-f3aa-70fe-8beb-b11b7b713420', '01a2b06e-f387-707d-96de-b9dd543a1eec', '01a2b06e-f39c-70d2-9c57-76fa321aab48', 1, '2026-12-26 03:39:51.655701+00', '01a2b06e-f36b-70ca-a21e-e447b1a8c571', 'SELF', NULL),
	('01a2b06e-f5fe-70a5-976b-d784a838da5a', '01a2b06e-f3aa-70ff-8b9e-af0284856e68', '01a2b06e-f387-707e-91b7-84cf44f1d7fa', '01a2b06e-f39c-70d3-903a-db1b85de996f', 1, '2026-12-26 03:39:51.672562+00', '01a2b06e-f36b-70cc-b4be-e3d79333133e', 'SELF', NULL),
	('01a2b06e-f610-7038-b569-cd22374d1236', '01a2b06e-f3aa-7100-a7fd-1891ecd35120', '01a2b06e-f387-707f-a20a-5f26e368b69b', '01a2b06e-f39c-70d4-be1e-2366dd817d41', 1, '2026-12-26 03:39:51.690155+00', '01a2b06e-f36b-70ce-a6a9-e8ca041c80ed', 'SELF', NULL),
	('01a2b06e-f629-7081-a050-dab79d3b71b8', '01a2b06e-f3aa-7101-8234-8bc67978d1cf', '01a2b06e-f387-7080-8c60-d3979fdb7e89', '01a2b06e-f39c-70d5-883a-f9f366c26fa9', 1, '2026-12-26 03:39:51.707558+00', '01a2b06e-f36b-70d0-b04a-a77c02961cf0', 'SELF', NULL),
	('01a2b06e-f643-7039-bb36-8245b9ff8d2f', '01a2b06e-f3aa-7102-951f-6307511b882c', '01a2b06e-f387-7081-94a4-e42ad4870b9a', '01a2b06e-f39c-70d6-bf84-a040975d3c7f', 1, '2026-12-26 03:39:51.740627+00', '01a2b06e-f36b-70d2-8522-2c4232fb23a1', 'SELF', NULL),
	('01a2b06e-f663-7035-a0db-71c0956f02f5', '01a2b06e-f3aa-7103-9d63-5424e377f217', '01a2b06e-f387-7082-b3e3-92c49b422c1b', '01a2b06e-f39c-70d7-a4a1-e9abd4536789', 1, '2026-12-26 03:39:51.771702+00', '01a2b06e-f36b-70d4-bb4d-23cb044eeb49', 'SELF', NULL),
	('01a2b06e-f672-7020-a255-b081cf120365', '01a2b06e-f3aa-7104-b08a-4e0ade4ab8a2', '01a2b06e-f387-7083-a50a-0038b11fecc7', '01a2b06e-f39c-70d8-934e-bbc71bf87735', 1, '2026-12-26 03:39:51.789905+00', '01a2b06e-f36b-70d6-b45c-4f1a62a1bc39', 'SELF', NULL);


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
	('01a2b06e-f3bc-70cd-8547-6cad39cce0d3', '01a2b06e-f3b5-7035-a466-e3f6c12baa8e', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 4, 'RIVERS/1/PL/R.4', 'Flood warnings', 'PROPOSED', '01a2b06e-f387-707a-b7dd-22de52606243', NULL, 1, '2026-12-26 03:39:50.954587+00', '{}'),
	('01a2b06e-f3bc-70d0-bffe-c77ab14423d3', '01a2b06e-f3b5-7035-a466-e3f6c12baa8e', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 5, 'RIVERS/1/PL/R.5', 'Fish ladders', 'PROPOSED', '01a2b06e-f387-707a-b7dd-22de52606243', NULL, 1, '2026-12-26 03:39:50.954587+00', '{}'),
	('01a2b06e-f3ba-70e1-ba83-1808a46522f0', '01a2b06e-f3b5-7035-a466-e3f6c12baa8e', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 1, 'RIVERS/1/PL/R.1', 'One scale for all gauges', 'ADOPTED', '01a2b06e-f387-707a-b7dd-22de52606243', NULL, 1, '2026-12-26 03:39:50.954587+00', '{}'),
	('01a2b06e-f3bb-70f4-b21e-fe4513dfb323', '01a2b06e-f3b5-7035-a466-e3f6c12baa8e', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 2, 'RIVERS/1/PL/R.2', 'Fees at locks', 'NOT_ADOPTED', '01a2b06e-f387-707a-b7dd-22de52606243', NULL, 1, '2026-12-26 03:39:50.954587+00', '{}'),
	('01a2b06e-f3bc-70ca-acf2-8f79ff70f1be', '01a2b06e-f3b5-7035-a466-e3f6c12baa8e', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 3, 'RIVERS/1/PL/R.3', 'Seat of the secretariat', 'ADOPTED', '01a2b06e-f387-707a-b7dd-22de52606243', NULL, 1, '2026-12-26 03:39:50.954587+00', '{}');


--
-- Data for Name: recommendation_origin; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: recommendation_paragraph; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.recommendation_paragraph VALUES
	('01a2b06e-f3ba-70e2-b8d2-64ae4abb5251', '025ba4af-948e-4e0d-ac4d-cda055f82140', 1, 'OPERATIVE', '{1}'),
	('01a2b06e-f3bb-70f5-8c26-71ebcc59c492', 'a72c3837-0169-450d-ad5a-6f7dd298168f', 1, 'OPERATIVE', '{1}'),
	('01a2b06e-f3bc-70cb-a90b-c9701b1bc08a', '36ab377b-c1d1-4882-a03d-d9dadbb5062e', 1, 'OPERATIVE', '{1}'),
	('01a2b06e-f3bc-70ce-b6d9-c4b547860820', '4cf514d1-830d-410c-9e79-74c0aa39721d', 1, 'OPERATIVE', '{1}'),
	('01a2b06e-f3bc-70d1-830c-ca41993f7824', 'a16ec626-0020-4dd7-b3c8-b803b4d2e483', 1, 'OPERATIVE', '{1}');


--
-- Data for Name: recommendation_text; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.recommendation_text VALUES
	('01a2b06e-f3ba-70e2-b8d2-64ae4abb5251', 'EN', 'Recommends that gauges show metres above the same datum.', 'ORIGINAL', NULL),
	('01a2b06e-f3bb-70f5-8c26-71ebcc59c492', 'EN', 'Asks members to double what ships pay for each passage.', 'ORIGINAL', NULL),
	('01a2b06e-f3bc-70cb-a90b-c9701b1bc08a', 'EN', 'Decides to move its offices to Ljubljana next spring.', 'ORIGINAL', NULL),
	('01a2b06e-f3bc-70ce-b6d9-c4b547860820', 'EN', 'Urges upstream authorities to report rising water within an hour.', 'ORIGINAL', NULL),
	('01a2b06e-f3bc-70d1-830c-ca41993f7824', 'EN', 'Invites owners of dams to let salmon and sturgeon pass.', 'ORIGINAL', NULL);


--
-- Data for Name: recommendation_version; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.recommendation_version VALUES
	('01a2b06e-f3ba-70e2-b8d2-64ae4abb5251', '01a2b06e-f3ba-70e1-ba83-1808a46522f0', 1, 'One scale for all gauges', 'EN', '57a2e243d3c187f2b42ddd28d23a92ce44af616ff5c78643bc333e66e1c4b772', '2026-12-26 03:39:50.954587+00', NULL),
	('01a2b06e-f3bb-70f5-8c26-71ebcc59c492', '01a2b06e-f3bb-70f4-b21e-fe4513dfb323', 1, 'Fees at locks', 'EN', 'f1b22c5eac03a412033de2c4d11b789504d87b0287029fa69e388fba52cd1e31', '2026-12-26 03:39:50.954587+00', NULL),
	('01a2b06e-f3bc-70cb-a90b-c9701b1bc08a', '01a2b06e-f3bc-70ca-acf2-8f79ff70f1be', 1, 'Seat of the secretariat', 'EN', '2e319350af311e956f75d97e410d11c4a52f996d9e1e725ee6c856b370c3e602', '2026-12-26 03:39:50.954587+00', NULL),
	('01a2b06e-f3bc-70ce-b6d9-c4b547860820', '01a2b06e-f3bc-70cd-8547-6cad39cce0d3', 1, 'Flood warnings', 'EN', 'f0f8f10fc85813e418a12d025d5c80b09f8c35c697622157d5741137f830b26a', '2026-12-26 03:39:50.954587+00', NULL),
	('01a2b06e-f3bc-70d1-830c-ca41993f7824', '01a2b06e-f3bc-70d0-bffe-c77ab14423d3', 1, 'Fish ladders', 'EN', '3d65130f0275b1f3cf74264a3dd43efd6f715be35574708597745bc99042447a', '2026-12-26 03:39:50.954587+00', NULL);


--
-- Data for Name: refresh_token; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.refresh_token VALUES
	('01a2b06e-f2a4-7079-ba83-632a2ba271cd', 'c4d78c06-d460-4eae-b1e9-3bffd9fdf5d7', '\x5c5f80206f60e75209238dec782a36fc62926ea5df02e5b6945a7424a2741c49', '2026-12-26 03:39:50.820042+00', NULL, NULL),
	('01a2b06e-f404-70b9-8521-846c3e12b307', '9ed65c89-206b-494c-b654-ac207c7e9c62', '\x888c68e3369318b94ac9d5c7dfde2648243b4f3e39df8a92d3837aee42c5e1a4', '2026-12-26 03:39:51.171878+00', NULL, NULL),
	('01a2b06e-f49c-702b-9fb8-807aaf929fe9', 'c9f248e3-a316-4617-afe2-619ae458f61d', '\xa38528c4b8441d99de6c3195a8635ec2a40cf8f40f966104386152ace1815086', '2026-12-26 03:39:51.324138+00', NULL, NULL),
	('01a2b06e-f4ba-7035-8469-51c2c434689f', 'e02d7fb5-9937-4bf3-afa7-0669cfdf5d5d', '\x65c022e07bff3a4741d5b7b4395979927794754e901d991e755089fc4d69fc32', '2026-12-26 03:39:51.351869+00', NULL, NULL),
	('01a2b06e-f4ce-703d-91a2-6ccafa7db9ec', '7ace5b7b-ae4a-4e25-b4ae-3ba125daf0ad', '\x545bd32a72efb841a85720951d5203c4c79b64b81f1bfe74103851c829631d14', '2026-12-26 03:39:51.372938+00', NULL, NULL),
	('01a2b06e-f4ce-703e-b60e-38cd5205d211', 'a0e1989b-d80d-48a1-b991-7ccf6906a5a1', '\xedfe16af02d37690102e37101068b56cc96c382efd5cb0e85d7c30e0632fd419', '2026-12-26 03:39:51.372938+00', NULL, NULL),
	('01a2b06e-f4ce-703f-8ef7-d3b71d0ac426', 'e0facbeb-4377-472b-9af9-b4a02cb1aba4', '\x92cbc4434bea2cf70b3dca79a4ab3fbeccd0ced9f0a04eea6be855074a5bc96e', '2026-12-26 03:39:51.372938+00', NULL, NULL),
	('01a2b06e-f4ce-7040-b992-2b154a10f2cd', '8f52650a-daf4-4b85-a965-10332e2894bb', '\xa0e0cad33d104b118a60175e98adca91a783b6353148fb3767bf79c51025218f', '2026-12-26 03:39:51.372938+00', NULL, NULL),
	('01a2b06e-f4ce-7041-a874-2d1ec91143e1', '1aa3c471-9197-45c4-8161-723ba9d24cb6', '\xeb22c58ddd07c5ca0684285c661fc504024e91891bd864fbf20928b14af02a2f', '2026-12-26 03:39:51.372938+00', NULL, NULL),
	('01a2b06e-f4ea-704a-820d-3dead9e32067', '46cdf51c-affa-42d2-bcc6-01f0ca136067', '\x528aabd21b073bba87f0057db14eda50e82987aec470e96f85c97f6f557cd1ad', '2026-12-26 03:39:51.40024+00', NULL, NULL),
	('01a2b06e-f4ea-704b-a37c-26942fe46320', '23484dc4-6c71-4bcc-be3a-ac97efdb6b30', '\x0d90cd5612df1f216952272fabccd1fe23400c7691a1c3ecc84eccd533ef1cdc', '2026-12-26 03:39:51.40024+00', NULL, NULL),
	('01a2b06e-f4ea-704c-817f-2d5b05a0150a', 'ee85cb8f-2347-46f6-9784-a588fca9cfb7', '\xf2a184ec1ecf20f6cd8b2f85bc82d4e5f59856a4c7a307e11bd0320f2a9cbeca', '2026-12-26 03:39:51.40024+00', NULL, NULL),
	('01a2b06e-f51b-7082-ab44-253d71591874', '478ff929-a5e9-4621-8d2a-b1cc16b0bc8b', '\xa242cef7283362bc2a441f0556e924e56a712ef9e4ec7e6099126da550a0c4b4', '2026-12-26 03:39:51.44887+00', NULL, NULL),
	('01a2b06f-180d-70ae-ba58-42b5b74eb9fb', 'b583cd97-1f5a-45cb-b727-ac9651ea757e', '\xd08ddfb72bd9c5b94963d72c3070f970fc84dc858ff98bc571db1bcbf4d606b0', '2026-12-26 03:40:00.396469+00', NULL, NULL);


--
-- Data for Name: region; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.region VALUES
	('01a2b06e-f360-70de-88ad-928c1e128b1c', 'DANUBE', '{"en": "Danube"}', '01a2b06e-f32b-7047-aed4-138a68192bdf');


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
	('01a2b06e-f3a4-70d1-965f-3ba338b2bead', '01a2b06e-f32b-7047-aed4-138a68192bdf', 'PLENARY', NULL, 'PL', 'Plenary', 1, 'OPEN', 5, NULL, '{}', NULL, 1);


--
-- Data for Name: rule_set; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.rule_set VALUES
	('01a2b06e-f352-70b0-804a-fc45049f83d2', '01a2b06e-f32b-7048-bba7-6bc83cad7f15', 'ROTUNDA-GENERIC', 1, 'Rotunda''s generic rules', 'Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.', '{"bodies": {"PANEL": {"mode": "RECORDED", "modes": ["RECORDED", "CONSENSUS", "ROLL_CALL", "SECRET"], "majority": "SIMPLE", "majorities": ["CONSENSUS", "SIMPLE", "TWO_THIRDS", "ABSOLUTE_OF_MEMBERS", "TWO_THIRDS_OF_MEMBERS", "UNANIMITY"], "languageGate": false, "tallyVisibility": "LIVE"}, "PLENARY": {"mode": "RECORDED", "modes": ["RECORDED", "CONSENSUS", "ROLL_CALL", "SECRET"], "majority": "SIMPLE", "majorities": ["CONSENSUS", "SIMPLE", "TWO_THIRDS", "ABSOLUTE_OF_MEMBERS", "TWO_THIRDS_OF_MEMBERS", "UNANIMITY"], "languageGate": true, "tallyVisibility": "LIVE"}, "REGIONAL": {"mode": "RECORDED", "modes": ["RECORDED", "CONSENSUS", "ROLL_CALL", "SECRET"], "majority": "SIMPLE", "majorities": ["CONSENSUS", "SIMPLE", "TWO_THIRDS", "ABSOLUTE_OF_MEMBERS", "TWO_THIRDS_OF_MEMBERS", "UNANIMITY"], "languageGate": false, "tallyVisibility": "LIVE"}, "DRAFTING_GROUP": {"mode": "RECORDED", "modes": ["RECORDED", "CONSENSUS", "ROLL_CALL", "SECRET"], "majority": "SIMPLE", "majorities": ["CONSENSUS", "SIMPLE", "TWO_THIRDS", "ABSOLUTE_OF_MEMBERS", "TWO_THIRDS_OF_MEMBERS", "UNANIMITY"], "languageGate": false, "tallyVisibility": "LIVE"}}, "quorum": {"strict": true, "numerator": 1, "denominator": 2}, "allowVoteChange": true}');


--
-- Data for Name: sealed_paper; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: seat; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.seat VALUES
	('01a2b06e-f3a9-70d9-b624-fab7f4d4e121', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 'PLENARY', '01a2b06e-f387-707a-b7dd-22de52606243', '01a2b06e-f32b-7047-aed4-138a68192bdf', 'MEMBER'),
	('01a2b06e-f3aa-70fc-a729-a348e2b236bc', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 'PLENARY', '01a2b06e-f387-707b-87fc-7d4054fadeec', '01a2b06e-f32b-7047-aed4-138a68192bdf', 'MEMBER'),
	('01a2b06e-f3aa-70fd-866e-ecf948a126a8', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 'PLENARY', '01a2b06e-f387-707c-a92e-446797ae1e39', '01a2b06e-f32b-7047-aed4-138a68192bdf', 'MEMBER'),
	('01a2b06e-f3aa-70fe-8beb-b11b7b713420', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 'PLENARY', '01a2b06e-f387-707d-96de-b9dd543a1eec', '01a2b06e-f32b-7047-aed4-138a68192bdf', 'MEMBER'),
	('01a2b06e-f3aa-70ff-8b9e-af0284856e68', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 'PLENARY', '01a2b06e-f387-707e-91b7-84cf44f1d7fa', '01a2b06e-f32b-7047-aed4-138a68192bdf', 'MEMBER'),
	('01a2b06e-f3aa-7100-a7fd-1891ecd35120', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 'PLENARY', '01a2b06e-f387-707f-a20a-5f26e368b69b', '01a2b06e-f32b-7047-aed4-138a68192bdf', 'MEMBER'),
	('01a2b06e-f3aa-7101-8234-8bc67978d1cf', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 'PLENARY', '01a2b06e-f387-7080-8c60-d3979fdb7e89', '01a2b06e-f32b-7047-aed4-138a68192bdf', 'MEMBER'),
	('01a2b06e-f3aa-7102-951f-6307511b882c', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 'PLENARY', '01a2b06e-f387-7081-94a4-e42ad4870b9a', '01a2b06e-f32b-7047-aed4-138a68192bdf', 'MEMBER'),
	('01a2b06e-f3aa-7103-9d63-5424e377f217', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 'PLENARY', '01a2b06e-f387-7082-b3e3-92c49b422c1b', '01a2b06e-f32b-7047-aed4-138a68192bdf', 'MEMBER'),
	('01a2b06e-f3aa-7104-b08a-4e0ade4ab8a2', '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 'PLENARY', '01a2b06e-f387-7083-a50a-0038b11fecc7', '01a2b06e-f32b-7047-aed4-138a68192bdf', 'MEMBER');


--
-- Data for Name: series; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.series VALUES
	('01a2b06e-f32b-7048-bba7-6bc83cad7f15', 'RIVERS', 'Annual Meeting of River Authorities');


--
-- Data for Name: sign_in_session; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.sign_in_session VALUES
	('c4d78c06-d460-4eae-b1e9-3bffd9fdf5d7', '01a2b06e-df14-70d9-920a-06d79c037d1e', '01a2b06e-df19-70b0-949f-fe2f7dafe6dc', '2026-12-26 03:39:50.820042+00', '2026-12-26 15:39:50.820042+00', NULL, NULL),
	('9ed65c89-206b-494c-b654-ac207c7e9c62', '01a2b06e-f36b-70d8-b3ed-ab15bb2b734e', '01a2b06e-f3d5-7032-9d29-1221e09f6b94', '2026-12-26 03:39:51.171878+00', '2026-12-26 15:39:51.171878+00', NULL, NULL),
	('c9f248e3-a316-4617-afe2-619ae458f61d', '01a2b06e-f36b-70da-917b-8d045143cc1a', '01a2b06e-f48f-70ee-bdd8-55feb69e6992', '2026-12-26 03:39:51.324138+00', '2026-12-26 15:39:51.324138+00', NULL, NULL),
	('e02d7fb5-9937-4bf3-afa7-0669cfdf5d5d', '01a2b06e-f36b-70c4-844d-62fcc220da7e', '01a2b06e-f481-707b-86b9-8bf679d944bf', '2026-12-26 03:39:51.351869+00', '2026-12-26 15:39:51.351869+00', NULL, NULL),
	('7ace5b7b-ae4a-4e25-b4ae-3ba125daf0ad', '01a2b06e-f36b-70c6-bcc3-d7adeb8d2c70', '01a2b06e-f487-703e-86ba-fbe71ed251e6', '2026-12-26 03:39:51.372938+00', '2026-12-26 15:39:51.372938+00', NULL, NULL),
	('a0e1989b-d80d-48a1-b991-7ccf6906a5a1', '01a2b06e-f36b-70c8-a2c4-a8d95be9cec1', '01a2b06e-f488-7099-a98a-e66c39f75bc9', '2026-12-26 03:39:51.372938+00', '2026-12-26 15:39:51.372938+00', NULL, NULL),
	('e0facbeb-4377-472b-9af9-b4a02cb1aba4', '01a2b06e-f36b-70ca-a21e-e447b1a8c571', '01a2b06e-f489-7031-be80-14b3461c0f7b', '2026-12-26 03:39:51.372938+00', '2026-12-26 15:39:51.372938+00', NULL, NULL),
	('8f52650a-daf4-4b85-a965-10332e2894bb', '01a2b06e-f36b-70cc-b4be-e3d79333133e', '01a2b06e-f48a-708d-999b-842db283f2bd', '2026-12-26 03:39:51.372938+00', '2026-12-26 15:39:51.372938+00', NULL, NULL),
	('1aa3c471-9197-45c4-8161-723ba9d24cb6', '01a2b06e-f36b-70ce-a6a9-e8ca041c80ed', '01a2b06e-f48b-7080-a5f9-b862535c525d', '2026-12-26 03:39:51.372938+00', '2026-12-26 15:39:51.372938+00', NULL, NULL),
	('46cdf51c-affa-42d2-bcc6-01f0ca136067', '01a2b06e-f36b-70d0-b04a-a77c02961cf0', '01a2b06e-f48c-7013-a0d2-2876e56c3688', '2026-12-26 03:39:51.40024+00', '2026-12-26 15:39:51.40024+00', NULL, NULL),
	('23484dc4-6c71-4bcc-be3a-ac97efdb6b30', '01a2b06e-f36b-70d2-8522-2c4232fb23a1', '01a2b06e-f48d-708d-b04e-2e83cfd49b0a', '2026-12-26 03:39:51.40024+00', '2026-12-26 15:39:51.40024+00', NULL, NULL),
	('ee85cb8f-2347-46f6-9784-a588fca9cfb7', '01a2b06e-f36b-70d4-bb4d-23cb044eeb49', '01a2b06e-f48d-708e-bb35-9dbe04f6d42c', '2026-12-26 03:39:51.40024+00', '2026-12-26 15:39:51.40024+00', NULL, NULL),
	('478ff929-a5e9-4621-8d2a-b1cc16b0bc8b', '01a2b06e-f36b-70d6-b45c-4f1a62a1bc39', '01a2b06e-f48e-70d6-b868-9555743b74ab', '2026-12-26 03:39:51.44887+00', '2026-12-26 15:39:51.44887+00', NULL, NULL),
	('b583cd97-1f5a-45cb-b727-ac9651ea757e', '01a2b06e-f36b-70da-917b-8d045143cc1a', '01a2b06e-f48f-70ee-bdd8-55feb69e6992', '2026-12-26 03:40:00.396469+00', '2026-12-26 15:40:00.396469+00', NULL, NULL);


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
	('01a2b06e-f3bb-70f3-bbff-7e27888857b0', '01a2b06e-f3ba-70e1-ba83-1808a46522f0', '01a2b06e-f387-707a-b7dd-22de52606243', 1, '2026-12-26 03:39:50.954587+00', NULL, NULL),
	('01a2b06e-f3bc-70c9-a245-5a55169226f2', '01a2b06e-f3bb-70f4-b21e-fe4513dfb323', '01a2b06e-f387-707a-b7dd-22de52606243', 1, '2026-12-26 03:39:50.954587+00', NULL, NULL),
	('01a2b06e-f3bc-70cc-883f-e810d2ad8fdf', '01a2b06e-f3bc-70ca-acf2-8f79ff70f1be', '01a2b06e-f387-707a-b7dd-22de52606243', 1, '2026-12-26 03:39:50.954587+00', NULL, NULL),
	('01a2b06e-f3bc-70cf-bd1c-6539230db4fa', '01a2b06e-f3bc-70cd-8547-6cad39cce0d3', '01a2b06e-f387-707a-b7dd-22de52606243', 1, '2026-12-26 03:39:50.954587+00', NULL, NULL),
	('01a2b06e-f3bc-70d2-935c-6490f79d1b11', '01a2b06e-f3bc-70d0-bffe-c77ab14423d3', '01a2b06e-f387-707a-b7dd-22de52606243', 1, '2026-12-26 03:39:50.954587+00', NULL, NULL);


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
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 0, NULL, NULL, 'TRAIL_BEGUN', '2026-12-26 03:39:51.517755+00', NULL, '{"at":"2026-12-26T03:39:51.517755Z","body":{"beginnings":[],"existed":{"recommendation_text":{"each":{"01a2b06e-f3ba-70e2-b8d2-64ae4abb5251|EN":"f9ad25f00b994311e18d5fb409e189d43440093f5e360713314b0c72a9726f3b","01a2b06e-f3bb-70f5-8c26-71ebcc59c492|EN":"7e1f1226ce1b0249222999ab0cb80181540c795d2895af59118be09a9990b890","01a2b06e-f3bc-70cb-a90b-c9701b1bc08a|EN":"a08fce4d99f5ce5632cd0d3ac7b4e79eb68d9ca4ae5b23923479182e0a5080b0","01a2b06e-f3bc-70ce-b6d9-c4b547860820|EN":"dff3fb406077347d451114306eb2b3415f36eff5b61c09505b5c7f200e58d44a","01a2b06e-f3bc-70d1-830c-ca41993f7824|EN":"5c6444b5a0beaae08fce4759921e4a4c6433c2db91994549a7d5c332004779ba"},"rows":5},"recommendation_version":{"hash":"14967b287ed791ed819f8980d4219010e00cf5522f597cbd9c942f265b1dc441","rows":5}},"format":"rotunda-trail/2","key":{"crv":"Ed25519","kid":"hSAt7sOV5dE8xMxFSp8jKRLyF7VzNEvSS2DlK6lpTxA","kty":"OKP","x":"GOq791kwG2lqM6CID8XndidGfsNJxndtPx-_MsErxKQ"},"omitted":["TURNOUT_CHANGED"],"software":"0.2.0"},"by":null,"kind":"TRAIL_BEGUN","number":0,"omitted":0,"random":"7e6b71992b750184234a139aaabf92ac","record":null,"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":null,"topicNumber":null}', '\x0000000000000000000000000000000000000000000000000000000000000000', '\xb9bfeb6173f9691c2425043ef573e5d9799e3cb06f485482aeacb3def1640538'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 1, '01a2b06e-f32b-7047-aed4-138a68192bdf', 1, 'CONFERENCE_LOADED', '2026-12-26 03:39:51.138803+00', '01a2b06e-df14-70d9-920a-06d79c037d1e', '{"at":"2026-12-26T03:39:51.138803Z","body":{"isDemo":false,"people":12,"roundTables":1},"by":"01a2b06e-df14-70d9-920a-06d79c037d1e","kind":"CONFERENCE_LOADED","number":1,"omitted":0,"random":"2575d7e4b2d4eff4b07ed110b61bd9b6","record":null,"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":"01a2b06e-f32b-7047-aed4-138a68192bdf","topicNumber":1}', '\xb9bfeb6173f9691c2425043ef573e5d9799e3cb06f485482aeacb3def1640538', '\xab7c8e4dc9709b1d7fcb82554c1b01d831342bbca089396649cae46ff42661bb'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 2, '01a2b06e-f32b-7047-aed4-138a68192bdf', 2, 'ACCESS_CODE_ISSUED', '2026-12-26 03:39:51.313797+00', '01a2b06e-f36b-70d8-b3ed-ab15bb2b734e', '{"at":"2026-12-26T03:39:51.313797Z","body":{"accountId":"01a2b06e-f36b-70c4-844d-62fcc220da7e"},"by":"01a2b06e-f36b-70d8-b3ed-ab15bb2b734e","kind":"ACCESS_CODE_ISSUED","number":2,"omitted":0,"random":"0f8b359bbfcaca394d42229786ddc58e","record":null,"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":"01a2b06e-f32b-7047-aed4-138a68192bdf","topicNumber":2}', '\xab7c8e4dc9709b1d7fcb82554c1b01d831342bbca089396649cae46ff42661bb', '\x149e8ece9016d2b7d04f6b50a42467f0e283f8fde35b8d1c8e72f10f02a790f5'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 3, '01a2b06e-f32b-7047-aed4-138a68192bdf', 3, 'ACCESS_CODE_ISSUED', '2026-12-26 03:39:51.313829+00', '01a2b06e-f36b-70d8-b3ed-ab15bb2b734e', '{"at":"2026-12-26T03:39:51.313829Z","body":{"accountId":"01a2b06e-f36b-70c6-bcc3-d7adeb8d2c70"},"by":"01a2b06e-f36b-70d8-b3ed-ab15bb2b734e","kind":"ACCESS_CODE_ISSUED","number":3,"omitted":0,"random":"85a64485fbf2ec0db4e0f37080d7a6b1","record":null,"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":"01a2b06e-f32b-7047-aed4-138a68192bdf","topicNumber":3}', '\x149e8ece9016d2b7d04f6b50a42467f0e283f8fde35b8d1c8e72f10f02a790f5', '\xcd9be30cc584af63e3b0b0c2f787461d24a88f61f2bc19e0d8a86bd0655bca5c'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 4, '01a2b06e-f32b-7047-aed4-138a68192bdf', 4, 'ACCESS_CODE_ISSUED', '2026-12-26 03:39:51.313836+00', '01a2b06e-f36b-70d8-b3ed-ab15bb2b734e', '{"at":"2026-12-26T03:39:51.313836Z","body":{"accountId":"01a2b06e-f36b-70c8-a2c4-a8d95be9cec1"},"by":"01a2b06e-f36b-70d8-b3ed-ab15bb2b734e","kind":"ACCESS_CODE_ISSUED","number":4,"omitted":0,"random":"6fc007363db4a9c363957d48f6ebe3e1","record":null,"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":"01a2b06e-f32b-7047-aed4-138a68192bdf","topicNumber":4}', '\xcd9be30cc584af63e3b0b0c2f787461d24a88f61f2bc19e0d8a86bd0655bca5c', '\x49cfced1a9b6329c6ffd93244f657bc70515d1883c262fdebc58e31698d6ef5a'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 5, '01a2b06e-f32b-7047-aed4-138a68192bdf', 5, 'ACCESS_CODE_ISSUED', '2026-12-26 03:39:51.313842+00', '01a2b06e-f36b-70d8-b3ed-ab15bb2b734e', '{"at":"2026-12-26T03:39:51.313842Z","body":{"accountId":"01a2b06e-f36b-70ca-a21e-e447b1a8c571"},"by":"01a2b06e-f36b-70d8-b3ed-ab15bb2b734e","kind":"ACCESS_CODE_ISSUED","number":5,"omitted":0,"random":"403208d4fbf7b9aa1c3d2992280bedfa","record":null,"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":"01a2b06e-f32b-7047-aed4-138a68192bdf","topicNumber":5}', '\x49cfced1a9b6329c6ffd93244f657bc70515d1883c262fdebc58e31698d6ef5a', '\xcb502e1454abefd06de135fc2188f3d9f04c5be1a0f6157d88abe224d96592e5'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 6, '01a2b06e-f32b-7047-aed4-138a68192bdf', 6, 'ACCESS_CODE_ISSUED', '2026-12-26 03:39:51.313848+00', '01a2b06e-f36b-70d8-b3ed-ab15bb2b734e', '{"at":"2026-12-26T03:39:51.313848Z","body":{"accountId":"01a2b06e-f36b-70cc-b4be-e3d79333133e"},"by":"01a2b06e-f36b-70d8-b3ed-ab15bb2b734e","kind":"ACCESS_CODE_ISSUED","number":6,"omitted":0,"random":"743c74d136e81e3fae778dc2873c143e","record":null,"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":"01a2b06e-f32b-7047-aed4-138a68192bdf","topicNumber":6}', '\xcb502e1454abefd06de135fc2188f3d9f04c5be1a0f6157d88abe224d96592e5', '\xf178324b06ba3571cad8d9c26cc20f94e38e34a53e8ab1cd60fe50e5fa6abb65'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 7, '01a2b06e-f32b-7047-aed4-138a68192bdf', 7, 'ACCESS_CODE_ISSUED', '2026-12-26 03:39:51.313853+00', '01a2b06e-f36b-70d8-b3ed-ab15bb2b734e', '{"at":"2026-12-26T03:39:51.313853Z","body":{"accountId":"01a2b06e-f36b-70ce-a6a9-e8ca041c80ed"},"by":"01a2b06e-f36b-70d8-b3ed-ab15bb2b734e","kind":"ACCESS_CODE_ISSUED","number":7,"omitted":0,"random":"a0699a47523d00f5d106e43ee6f81890","record":null,"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":"01a2b06e-f32b-7047-aed4-138a68192bdf","topicNumber":7}', '\xf178324b06ba3571cad8d9c26cc20f94e38e34a53e8ab1cd60fe50e5fa6abb65', '\xa976a13cf5439f384606de9391622ba1a91b20bae69f87b88dca9d1900bb97ff'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 8, '01a2b06e-f32b-7047-aed4-138a68192bdf', 8, 'ACCESS_CODE_ISSUED', '2026-12-26 03:39:51.313858+00', '01a2b06e-f36b-70d8-b3ed-ab15bb2b734e', '{"at":"2026-12-26T03:39:51.313858Z","body":{"accountId":"01a2b06e-f36b-70d0-b04a-a77c02961cf0"},"by":"01a2b06e-f36b-70d8-b3ed-ab15bb2b734e","kind":"ACCESS_CODE_ISSUED","number":8,"omitted":0,"random":"5ec980d73728dfa2bd4e0540fc02806e","record":null,"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":"01a2b06e-f32b-7047-aed4-138a68192bdf","topicNumber":8}', '\xa976a13cf5439f384606de9391622ba1a91b20bae69f87b88dca9d1900bb97ff', '\xcf89ccaf0ed87e86726ec5aef63bd5823d1524df03d0ed89522e62aa09ac7d2b'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 9, '01a2b06e-f32b-7047-aed4-138a68192bdf', 9, 'ACCESS_CODE_ISSUED', '2026-12-26 03:39:51.313863+00', '01a2b06e-f36b-70d8-b3ed-ab15bb2b734e', '{"at":"2026-12-26T03:39:51.313863Z","body":{"accountId":"01a2b06e-f36b-70d2-8522-2c4232fb23a1"},"by":"01a2b06e-f36b-70d8-b3ed-ab15bb2b734e","kind":"ACCESS_CODE_ISSUED","number":9,"omitted":0,"random":"93b3af0ad89aee780efa79405dddb5d0","record":null,"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":"01a2b06e-f32b-7047-aed4-138a68192bdf","topicNumber":9}', '\xcf89ccaf0ed87e86726ec5aef63bd5823d1524df03d0ed89522e62aa09ac7d2b', '\xf14192a8cee789336f056a322a3fc8f10e402a6d8f360a13923735583e2627d6'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 10, '01a2b06e-f32b-7047-aed4-138a68192bdf', 10, 'ACCESS_CODE_ISSUED', '2026-12-26 03:39:51.313885+00', '01a2b06e-f36b-70d8-b3ed-ab15bb2b734e', '{"at":"2026-12-26T03:39:51.313885Z","body":{"accountId":"01a2b06e-f36b-70d4-bb4d-23cb044eeb49"},"by":"01a2b06e-f36b-70d8-b3ed-ab15bb2b734e","kind":"ACCESS_CODE_ISSUED","number":10,"omitted":0,"random":"fac77a01b4d68f0692424e1c0d2e25e4","record":null,"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":"01a2b06e-f32b-7047-aed4-138a68192bdf","topicNumber":10}', '\xf14192a8cee789336f056a322a3fc8f10e402a6d8f360a13923735583e2627d6', '\xee1c569072bdbd9798c3ea7c7a2947a6b8fa986b91953ee111eee6dfddd07e13'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 11, '01a2b06e-f32b-7047-aed4-138a68192bdf', 11, 'ACCESS_CODE_ISSUED', '2026-12-26 03:39:51.31389+00', '01a2b06e-f36b-70d8-b3ed-ab15bb2b734e', '{"at":"2026-12-26T03:39:51.313890Z","body":{"accountId":"01a2b06e-f36b-70d6-b45c-4f1a62a1bc39"},"by":"01a2b06e-f36b-70d8-b3ed-ab15bb2b734e","kind":"ACCESS_CODE_ISSUED","number":11,"omitted":0,"random":"7789f74838236cd9a8d624f821d6145e","record":null,"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":"01a2b06e-f32b-7047-aed4-138a68192bdf","topicNumber":11}', '\xee1c569072bdbd9798c3ea7c7a2947a6b8fa986b91953ee111eee6dfddd07e13', '\x21a7ea8ae4a29a68ffc7f1012fe26e2d2839cae4ad1c423c8f3d235c877bd890'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 12, '01a2b06e-f32b-7047-aed4-138a68192bdf', 12, 'ACCESS_CODE_ISSUED', '2026-12-26 03:39:51.313896+00', '01a2b06e-f36b-70d8-b3ed-ab15bb2b734e', '{"at":"2026-12-26T03:39:51.313896Z","body":{"accountId":"01a2b06e-f36b-70da-917b-8d045143cc1a"},"by":"01a2b06e-f36b-70d8-b3ed-ab15bb2b734e","kind":"ACCESS_CODE_ISSUED","number":12,"omitted":0,"random":"d60b484fc14127e8c23ac764cee6c6bc","record":null,"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":"01a2b06e-f32b-7047-aed4-138a68192bdf","topicNumber":12}', '\x21a7ea8ae4a29a68ffc7f1012fe26e2d2839cae4ad1c423c8f3d235c877bd890', '\x21eea382142c09fcf2ad0a20cfb9f5e039ae63a38b3fac72e623d20e5718d2dc'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 13, '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 1, 'ROUND_TABLE_OPENED', '2026-12-26 03:39:51.569569+00', '01a2b06e-f36b-70da-917b-8d045143cc1a', '{"at":"2026-12-26T03:39:51.569569Z","body":{},"by":"01a2b06e-f36b-70da-917b-8d045143cc1a","kind":"ROUND_TABLE_OPENED","number":13,"omitted":0,"random":"c8c68d9963c89d41b84c9dc4293cfc94","record":null,"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":"01a2b06e-f3a4-70d1-965f-3ba338b2bead","topicNumber":1}', '\x21eea382142c09fcf2ad0a20cfb9f5e039ae63a38b3fac72e623d20e5718d2dc', '\xba004b1cf86c94119367e8e422b2e92814d5e70ab4a0a01db52c0164b1e8c838'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 14, '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 2, 'DELEGATE_CHECKED_IN', '2026-12-26 03:39:51.603067+00', '01a2b06e-f36b-70c4-844d-62fcc220da7e', '{"at":"2026-12-26T03:39:51.603067Z","body":{"isPresent":true,"present":1,"quorum":{"base":10,"basis":"MEMBERS","present":1,"required":6},"seatId":"01a2b06e-f3a9-70d9-b624-fab7f4d4e121"},"by":"01a2b06e-f36b-70c4-844d-62fcc220da7e","kind":"DELEGATE_CHECKED_IN","number":14,"omitted":0,"random":"00b17fdd4dc4d7b9e43cab5b43640cfe","record":null,"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":"01a2b06e-f3a4-70d1-965f-3ba338b2bead","topicNumber":2}', '\xba004b1cf86c94119367e8e422b2e92814d5e70ab4a0a01db52c0164b1e8c838', '\x8ec75977fbcfc1cd52dd5c2c73833b4743acee355c489f4b6460f818b0b5e92e'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 15, '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 3, 'DELEGATE_CHECKED_IN', '2026-12-26 03:39:51.625796+00', '01a2b06e-f36b-70c6-bcc3-d7adeb8d2c70', '{"at":"2026-12-26T03:39:51.625796Z","body":{"isPresent":true,"present":2,"quorum":{"base":10,"basis":"MEMBERS","present":2,"required":6},"seatId":"01a2b06e-f3aa-70fc-a729-a348e2b236bc"},"by":"01a2b06e-f36b-70c6-bcc3-d7adeb8d2c70","kind":"DELEGATE_CHECKED_IN","number":15,"omitted":0,"random":"36c5c97129d90fa2e1f8f2b7cee95722","record":null,"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":"01a2b06e-f3a4-70d1-965f-3ba338b2bead","topicNumber":3}', '\x8ec75977fbcfc1cd52dd5c2c73833b4743acee355c489f4b6460f818b0b5e92e', '\xddd5d52c715daede52f99c3eff3601563c3f9626855e9e68f2b3c182188f17a9'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 16, '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 4, 'DELEGATE_CHECKED_IN', '2026-12-26 03:39:51.646204+00', '01a2b06e-f36b-70c8-a2c4-a8d95be9cec1', '{"at":"2026-12-26T03:39:51.646204Z","body":{"isPresent":true,"present":3,"quorum":{"base":10,"basis":"MEMBERS","present":3,"required":6},"seatId":"01a2b06e-f3aa-70fd-866e-ecf948a126a8"},"by":"01a2b06e-f36b-70c8-a2c4-a8d95be9cec1","kind":"DELEGATE_CHECKED_IN","number":16,"omitted":0,"random":"ee7022b788e6a5f974554dc208fde670","record":null,"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":"01a2b06e-f3a4-70d1-965f-3ba338b2bead","topicNumber":4}', '\xddd5d52c715daede52f99c3eff3601563c3f9626855e9e68f2b3c182188f17a9', '\x3e42a500750a82f11c4dbdf19a9ad24400f7138df1b25dfeb4dc88faacb4a073'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 17, '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 5, 'DELEGATE_CHECKED_IN', '2026-12-26 03:39:51.663035+00', '01a2b06e-f36b-70ca-a21e-e447b1a8c571', '{"at":"2026-12-26T03:39:51.663035Z","body":{"isPresent":true,"present":4,"quorum":{"base":10,"basis":"MEMBERS","present":4,"required":6},"seatId":"01a2b06e-f3aa-70fe-8beb-b11b7b713420"},"by":"01a2b06e-f36b-70ca-a21e-e447b1a8c571","kind":"DELEGATE_CHECKED_IN","number":17,"omitted":0,"random":"dd466a1fe95c103d53c3fd4474c10acd","record":null,"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":"01a2b06e-f3a4-70d1-965f-3ba338b2bead","topicNumber":5}', '\x3e42a500750a82f11c4dbdf19a9ad24400f7138df1b25dfeb4dc88faacb4a073', '\x955b86b5fd5f04d45403331d04056efdb5123c756087e436b235eea7abbfa523'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 18, '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 6, 'DELEGATE_CHECKED_IN', '2026-12-26 03:39:51.679832+00', '01a2b06e-f36b-70cc-b4be-e3d79333133e', '{"at":"2026-12-26T03:39:51.679832Z","body":{"isPresent":true,"present":5,"quorum":{"base":10,"basis":"MEMBERS","present":5,"required":6},"seatId":"01a2b06e-f3aa-70ff-8b9e-af0284856e68"},"by":"01a2b06e-f36b-70cc-b4be-e3d79333133e","kind":"DELEGATE_CHECKED_IN","number":18,"omitted":0,"random":"5ce1392e6e60d79db47ae0fdcfa0e0aa","record":null,"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":"01a2b06e-f3a4-70d1-965f-3ba338b2bead","topicNumber":6}', '\x955b86b5fd5f04d45403331d04056efdb5123c756087e436b235eea7abbfa523', '\xbdc82ecf9f83759ae3db67c7104b14a55525c766893516e009a777a93f7f3313'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 19, '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 7, 'DELEGATE_CHECKED_IN', '2026-12-26 03:39:51.698393+00', '01a2b06e-f36b-70ce-a6a9-e8ca041c80ed', '{"at":"2026-12-26T03:39:51.698393Z","body":{"isPresent":true,"present":6,"quorum":{"base":10,"basis":"MEMBERS","present":6,"required":6},"seatId":"01a2b06e-f3aa-7100-a7fd-1891ecd35120"},"by":"01a2b06e-f36b-70ce-a6a9-e8ca041c80ed","kind":"DELEGATE_CHECKED_IN","number":19,"omitted":0,"random":"61926e927db16dc7b46f1073e20ba305","record":null,"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":"01a2b06e-f3a4-70d1-965f-3ba338b2bead","topicNumber":7}', '\xbdc82ecf9f83759ae3db67c7104b14a55525c766893516e009a777a93f7f3313', '\x53d57f295868f8517b9fdb69ed1f54ff2151e63ee3a3415608d6649b1dd92045'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 20, '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 8, 'QUORUM_REACHED', '2026-12-26 03:39:51.698412+00', '01a2b06e-f36b-70ce-a6a9-e8ca041c80ed', '{"at":"2026-12-26T03:39:51.698412Z","body":{"quorum":{"base":10,"basis":"MEMBERS","present":6,"required":6}},"by":"01a2b06e-f36b-70ce-a6a9-e8ca041c80ed","kind":"QUORUM_REACHED","number":20,"omitted":0,"random":"3fc2548155e0b909b9d3d2b5bd20f34e","record":null,"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":"01a2b06e-f3a4-70d1-965f-3ba338b2bead","topicNumber":8}', '\x53d57f295868f8517b9fdb69ed1f54ff2151e63ee3a3415608d6649b1dd92045', '\x362962f29a0169c5fbbec3b01e9cd1f52ac39564c73875fbd6f04e65b58058c1'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 21, '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 9, 'DELEGATE_CHECKED_IN', '2026-12-26 03:39:51.725482+00', '01a2b06e-f36b-70d0-b04a-a77c02961cf0', '{"at":"2026-12-26T03:39:51.725482Z","body":{"isPresent":true,"present":7,"quorum":{"base":10,"basis":"MEMBERS","present":7,"required":6},"seatId":"01a2b06e-f3aa-7101-8234-8bc67978d1cf"},"by":"01a2b06e-f36b-70d0-b04a-a77c02961cf0","kind":"DELEGATE_CHECKED_IN","number":21,"omitted":0,"random":"d3a37494ca4d58b49bcc214713c97129","record":null,"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":"01a2b06e-f3a4-70d1-965f-3ba338b2bead","topicNumber":9}', '\x362962f29a0169c5fbbec3b01e9cd1f52ac39564c73875fbd6f04e65b58058c1', '\xb607e3fd72fb216c1fd0799dfb1340850c5d26b53e80c3a9873ee3c453ad38fc'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 22, '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 10, 'DELEGATE_CHECKED_IN', '2026-12-26 03:39:51.749649+00', '01a2b06e-f36b-70d2-8522-2c4232fb23a1', '{"at":"2026-12-26T03:39:51.749649Z","body":{"isPresent":true,"present":8,"quorum":{"base":10,"basis":"MEMBERS","present":8,"required":6},"seatId":"01a2b06e-f3aa-7102-951f-6307511b882c"},"by":"01a2b06e-f36b-70d2-8522-2c4232fb23a1","kind":"DELEGATE_CHECKED_IN","number":22,"omitted":0,"random":"a97359acf709ee6f76ac9768a5976584","record":null,"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":"01a2b06e-f3a4-70d1-965f-3ba338b2bead","topicNumber":10}', '\xb607e3fd72fb216c1fd0799dfb1340850c5d26b53e80c3a9873ee3c453ad38fc', '\xf304e7c593c82e0f33808a3314ac0405900bf6779ca1c2a2df75bb456d206c5e'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 23, '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 11, 'DELEGATE_CHECKED_IN', '2026-12-26 03:39:51.781018+00', '01a2b06e-f36b-70d4-bb4d-23cb044eeb49', '{"at":"2026-12-26T03:39:51.781018Z","body":{"isPresent":true,"present":9,"quorum":{"base":10,"basis":"MEMBERS","present":9,"required":6},"seatId":"01a2b06e-f3aa-7103-9d63-5424e377f217"},"by":"01a2b06e-f36b-70d4-bb4d-23cb044eeb49","kind":"DELEGATE_CHECKED_IN","number":23,"omitted":0,"random":"1bed960bca305d8ecd5226b8a115711a","record":null,"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":"01a2b06e-f3a4-70d1-965f-3ba338b2bead","topicNumber":11}', '\xf304e7c593c82e0f33808a3314ac0405900bf6779ca1c2a2df75bb456d206c5e', '\x682e2dc68560037df17402890d244cee7099f8542a5aec86994d0aa037386c9a'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 24, '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 12, 'DELEGATE_CHECKED_IN', '2026-12-26 03:39:51.798694+00', '01a2b06e-f36b-70d6-b45c-4f1a62a1bc39', '{"at":"2026-12-26T03:39:51.798694Z","body":{"isPresent":true,"present":10,"quorum":{"base":10,"basis":"MEMBERS","present":10,"required":6},"seatId":"01a2b06e-f3aa-7104-b08a-4e0ade4ab8a2"},"by":"01a2b06e-f36b-70d6-b45c-4f1a62a1bc39","kind":"DELEGATE_CHECKED_IN","number":24,"omitted":0,"random":"23d41ac2681390fae42af214d00488d2","record":null,"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":"01a2b06e-f3a4-70d1-965f-3ba338b2bead","topicNumber":12}', '\x682e2dc68560037df17402890d244cee7099f8542a5aec86994d0aa037386c9a', '\x3eec82ab15c9cd5331123d50506cf52ec855de0e6d210d1ce5b1131a89b63523'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 25, '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 13, 'AGENDA_ITEM_TAKEN_UP', '2026-12-26 03:39:51.831685+00', '01a2b06e-f36b-70da-917b-8d045143cc1a', '{"at":"2026-12-26T03:39:51.831685Z","body":{"agendaItemId":"01a2b06e-f3b5-7035-a466-e3f6c12baa8e","previousId":null},"by":"01a2b06e-f36b-70da-917b-8d045143cc1a","kind":"AGENDA_ITEM_TAKEN_UP","number":25,"omitted":0,"random":"0217b0cab1a2c9ce0d7f769a22f42927","record":null,"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":"01a2b06e-f3a4-70d1-965f-3ba338b2bead","topicNumber":13}', '\x3eec82ab15c9cd5331123d50506cf52ec855de0e6d210d1ce5b1131a89b63523', '\x1e121265637f5690d5a5aa772a5ef0a96ca6c381b84682bb5c3880af3fd0bfd6'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 26, '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 14, 'COMMENT_POSTED', '2026-12-26 03:39:51.867349+00', '01a2b06e-f36b-70c4-844d-62fcc220da7e', '{"at":"2026-12-26T03:39:51.867349Z","body":{"audience":"BODY","commentId":"01a2b06e-f6ad-704c-8649-891e01c117be","recommendationId":"01a2b06e-f3ba-70e1-ba83-1808a46522f0"},"by":"01a2b06e-f36b-70c4-844d-62fcc220da7e","kind":"COMMENT_POSTED","number":26,"omitted":0,"random":"4fc11e667640ab1a7259101539825d00","record":{"comment":[{"audience":"BODY","author_id":"01a2b06e-f36b-70c5-8352-34eaaf0ebf68","body":{"hash":"8dd315a8f6a63b8468d6e4b85666da8cc25246542b37df4fcb9336e48fac8434","salt":"b32203124be8d48d4568c42d584171c8"},"id":"01a2b06e-f6ad-704c-8649-891e01c117be","parent_id":null,"posted_at":"2026-12-26T03:39:51.844321Z","recommendation_id":"01a2b06e-f3ba-70e1-ba83-1808a46522f0"}]},"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":"01a2b06e-f3a4-70d1-965f-3ba338b2bead","topicNumber":14}', '\x1e121265637f5690d5a5aa772a5ef0a96ca6c381b84682bb5c3880af3fd0bfd6', '\x3b84f8050ea501073a307720d1c15b2d8247bb64d225d7e9d09361ff09d0a38e'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 27, '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 15, 'BALLOT_OPENED', '2026-12-26 03:39:51.961883+00', '01a2b06e-f36b-70da-917b-8d045143cc1a', '{"at":"2026-12-26T03:39:51.961883Z","body":{"ballotId":"01a2b06e-f6d8-7058-a77b-6659d7b59dd9","turnout":{"eligible":10,"present":10,"voted":0}},"by":"01a2b06e-f36b-70da-917b-8d045143cc1a","kind":"BALLOT_OPENED","number":27,"omitted":0,"random":"b2d7d683212feb5d148d9646c2cb0b2d","record":{"ballot":[{"amendment_id":null,"id":"01a2b06e-f6d8-7058-a77b-6659d7b59dd9","majority":"SIMPLE","majority_name":null,"members":10,"mode":"RECORDED","opened_at":"2026-12-26T03:39:51.922860Z","opened_by_id":"01a2b06e-f36c-707b-b548-1255b935ff0f","present_at_open":10,"previous_round_id":null,"question":"Shall RIVERS/1/PL/R.1, “One scale for all gauges”, be adopted?","quorum_base":10,"recommendation_id":"01a2b06e-f3ba-70e1-ba83-1808a46522f0","round":1,"round_table_id":"01a2b06e-f3a4-70d1-965f-3ba338b2bead","rule_set_id":"01a2b06e-f352-70b0-804a-fc45049f83d2","subject_hash":"1246b4ce07f190979e07ae5469724afa7b56018c6f70b7de5ded6ffcf989e370","supersedes_id":null,"version_hash":"57a2e243d3c187f2b42ddd28d23a92ce44af616ff5c78643bc333e66e1c4b772","version_number":1}]},"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":"01a2b06e-f3a4-70d1-965f-3ba338b2bead","topicNumber":15}', '\x3b84f8050ea501073a307720d1c15b2d8247bb64d225d7e9d09361ff09d0a38e', '\xa6f638ea2be6b1cc5e0c416849ebdec82b309b9a74ca4d8f8745393c5009daea'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 28, '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 16, 'VOTE_CAST', '2026-12-26 03:39:52.011142+00', '01a2b06e-f36b-70c4-844d-62fcc220da7e', '{"at":"2026-12-26T03:39:52.011142Z","body":{"ballotId":"01a2b06e-f6d8-7058-a77b-6659d7b59dd9","choice":"FOR","delegationId":"01a2b06e-f387-707a-b7dd-22de52606243","source":"DEVICE","tally":{"abstain":0,"against":0,"for":1},"turnout":{"eligible":10,"present":10,"voted":1}},"by":"01a2b06e-f36b-70c4-844d-62fcc220da7e","kind":"VOTE_CAST","number":28,"omitted":0,"random":"4da7049647287f9143f9990d8de025ff","record":{"vote_record":[{"at":"2026-12-26T03:39:52.002981Z","ballot_id":"01a2b06e-f6d8-7058-a77b-6659d7b59dd9","choice":"FOR","delegate_id":"01a2b06e-f39c-70cf-bc74-443acd25b6fc","delegation_id":"01a2b06e-f387-707a-b7dd-22de52606243","number":1,"participation_id":"01a2b06e-f36b-70c5-8352-34eaaf0ebf68","source":"DEVICE"}]},"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":"01a2b06e-f3a4-70d1-965f-3ba338b2bead","topicNumber":16}', '\xa6f638ea2be6b1cc5e0c416849ebdec82b309b9a74ca4d8f8745393c5009daea', '\x27f48f358a6bc0dab6ad5201fc486ad59f411388c22a65136e8a5b130a695dc4'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 29, '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 17, 'VOTE_CAST', '2026-12-26 03:39:52.038501+00', '01a2b06e-f36b-70c6-bcc3-d7adeb8d2c70', '{"at":"2026-12-26T03:39:52.038501Z","body":{"ballotId":"01a2b06e-f6d8-7058-a77b-6659d7b59dd9","choice":"FOR","delegationId":"01a2b06e-f387-707b-87fc-7d4054fadeec","source":"DEVICE","tally":{"abstain":0,"against":0,"for":2},"turnout":{"eligible":10,"present":10,"voted":2}},"by":"01a2b06e-f36b-70c6-bcc3-d7adeb8d2c70","kind":"VOTE_CAST","number":29,"omitted":0,"random":"0ab37261cb96d3538649b1274fe8c570","record":{"vote_record":[{"at":"2026-12-26T03:39:52.036890Z","ballot_id":"01a2b06e-f6d8-7058-a77b-6659d7b59dd9","choice":"FOR","delegate_id":"01a2b06e-f39c-70d0-831e-72c0d5deabf9","delegation_id":"01a2b06e-f387-707b-87fc-7d4054fadeec","number":1,"participation_id":"01a2b06e-f36b-70c7-834e-b8f27e23443a","source":"DEVICE"}]},"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":"01a2b06e-f3a4-70d1-965f-3ba338b2bead","topicNumber":17}', '\x27f48f358a6bc0dab6ad5201fc486ad59f411388c22a65136e8a5b130a695dc4', '\xa660602ca6cbe35f09438cee3856f6d5d72941d1a749afa56ede4dc12e9fc5d9'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 30, '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 18, 'VOTE_CAST', '2026-12-26 03:39:52.061657+00', '01a2b06e-f36b-70c8-a2c4-a8d95be9cec1', '{"at":"2026-12-26T03:39:52.061657Z","body":{"ballotId":"01a2b06e-f6d8-7058-a77b-6659d7b59dd9","choice":"FOR","delegationId":"01a2b06e-f387-707c-a92e-446797ae1e39","source":"DEVICE","tally":{"abstain":0,"against":0,"for":3},"turnout":{"eligible":10,"present":10,"voted":3}},"by":"01a2b06e-f36b-70c8-a2c4-a8d95be9cec1","kind":"VOTE_CAST","number":30,"omitted":0,"random":"6d4d47bfe283d49236b1475dc5537f70","record":{"vote_record":[{"at":"2026-12-26T03:39:52.058631Z","ballot_id":"01a2b06e-f6d8-7058-a77b-6659d7b59dd9","choice":"FOR","delegate_id":"01a2b06e-f39c-70d1-87c1-9a282ffc41f2","delegation_id":"01a2b06e-f387-707c-a92e-446797ae1e39","number":1,"participation_id":"01a2b06e-f36b-70c9-8f8f-a21d3ec5833a","source":"DEVICE"}]},"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":"01a2b06e-f3a4-70d1-965f-3ba338b2bead","topicNumber":18}', '\xa660602ca6cbe35f09438cee3856f6d5d72941d1a749afa56ede4dc12e9fc5d9', '\x6f413b766dcf6f28b098a25341032838dcfb738ad1d505d7e47164f3af1f2779'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 31, '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 19, 'VOTE_CAST', '2026-12-26 03:39:52.112927+00', '01a2b06e-f36b-70ca-a21e-e447b1a8c571', '{"at":"2026-12-26T03:39:52.112927Z","body":{"ballotId":"01a2b06e-f6d8-7058-a77b-6659d7b59dd9","choice":"FOR","delegationId":"01a2b06e-f387-707d-96de-b9dd543a1eec","source":"DEVICE","tally":{"abstain":0,"against":0,"for":4},"turnout":{"eligible":10,"present":10,"voted":4}},"by":"01a2b06e-f36b-70ca-a21e-e447b1a8c571","kind":"VOTE_CAST","number":31,"omitted":0,"random":"3a663e885cf333108cf99f7e75245771","record":{"vote_record":[{"at":"2026-12-26T03:39:52.102630Z","ballot_id":"01a2b06e-f6d8-7058-a77b-6659d7b59dd9","choice":"FOR","delegate_id":"01a2b06e-f39c-70d2-9c57-76fa321aab48","delegation_id":"01a2b06e-f387-707d-96de-b9dd543a1eec","number":1,"participation_id":"01a2b06e-f36b-70cb-bd3e-11a7a554aa0e","source":"DEVICE"}]},"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":"01a2b06e-f3a4-70d1-965f-3ba338b2bead","topicNumber":19}', '\x6f413b766dcf6f28b098a25341032838dcfb738ad1d505d7e47164f3af1f2779', '\x99d42fa4f8097a9abb861a71c1306c759b29569cf2e4d1d47ffc6ee9d266adf2'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 32, '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 20, 'VOTE_CAST', '2026-12-26 03:39:52.161354+00', '01a2b06e-f36b-70cc-b4be-e3d79333133e', '{"at":"2026-12-26T03:39:52.161354Z","body":{"ballotId":"01a2b06e-f6d8-7058-a77b-6659d7b59dd9","choice":"FOR","delegationId":"01a2b06e-f387-707e-91b7-84cf44f1d7fa","source":"DEVICE","tally":{"abstain":0,"against":0,"for":5},"turnout":{"eligible":10,"present":10,"voted":5}},"by":"01a2b06e-f36b-70cc-b4be-e3d79333133e","kind":"VOTE_CAST","number":32,"omitted":0,"random":"b120e6c33819ffe4b0544a7a00a9fc93","record":{"vote_record":[{"at":"2026-12-26T03:39:52.159447Z","ballot_id":"01a2b06e-f6d8-7058-a77b-6659d7b59dd9","choice":"FOR","delegate_id":"01a2b06e-f39c-70d3-903a-db1b85de996f","delegation_id":"01a2b06e-f387-707e-91b7-84cf44f1d7fa","number":1,"participation_id":"01a2b06e-f36b-70cd-a411-03d4c047332d","source":"DEVICE"}]},"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":"01a2b06e-f3a4-70d1-965f-3ba338b2bead","topicNumber":20}', '\x99d42fa4f8097a9abb861a71c1306c759b29569cf2e4d1d47ffc6ee9d266adf2', '\xb9f65c9bbb4c002f700a7a5626b4049917f05cb722c2b07490eb97580c35a053'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 33, '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 21, 'VOTE_CAST', '2026-12-26 03:39:52.199527+00', '01a2b06e-f36b-70ce-a6a9-e8ca041c80ed', '{"at":"2026-12-26T03:39:52.199527Z","body":{"ballotId":"01a2b06e-f6d8-7058-a77b-6659d7b59dd9","choice":"FOR","delegationId":"01a2b06e-f387-707f-a20a-5f26e368b69b","source":"DEVICE","tally":{"abstain":0,"against":0,"for":6},"turnout":{"eligible":10,"present":10,"voted":6}},"by":"01a2b06e-f36b-70ce-a6a9-e8ca041c80ed","kind":"VOTE_CAST","number":33,"omitted":0,"random":"1225521409997ad52c978d74dfd3c9a9","record":{"vote_record":[{"at":"2026-12-26T03:39:52.192729Z","ballot_id":"01a2b06e-f6d8-7058-a77b-6659d7b59dd9","choice":"FOR","delegate_id":"01a2b06e-f39c-70d4-be1e-2366dd817d41","delegation_id":"01a2b06e-f387-707f-a20a-5f26e368b69b","number":1,"participation_id":"01a2b06e-f36b-70cf-a320-d22d5d56de81","source":"DEVICE"}]},"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":"01a2b06e-f3a4-70d1-965f-3ba338b2bead","topicNumber":21}', '\xb9f65c9bbb4c002f700a7a5626b4049917f05cb722c2b07490eb97580c35a053', '\x852021dbcff32ce615c0c1ff5a0b46fca0d9e1122889ff0f24a78efefe7a2641'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 34, '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 22, 'VOTE_CAST', '2026-12-26 03:39:52.229882+00', '01a2b06e-f36b-70d0-b04a-a77c02961cf0', '{"at":"2026-12-26T03:39:52.229882Z","body":{"ballotId":"01a2b06e-f6d8-7058-a77b-6659d7b59dd9","choice":"FOR","delegationId":"01a2b06e-f387-7080-8c60-d3979fdb7e89","source":"DEVICE","tally":{"abstain":0,"against":0,"for":7},"turnout":{"eligible":10,"present":10,"voted":7}},"by":"01a2b06e-f36b-70d0-b04a-a77c02961cf0","kind":"VOTE_CAST","number":34,"omitted":0,"random":"d73fcf4da31bd84d849efabbc1f30cac","record":{"vote_record":[{"at":"2026-12-26T03:39:52.228145Z","ballot_id":"01a2b06e-f6d8-7058-a77b-6659d7b59dd9","choice":"FOR","delegate_id":"01a2b06e-f39c-70d5-883a-f9f366c26fa9","delegation_id":"01a2b06e-f387-7080-8c60-d3979fdb7e89","number":1,"participation_id":"01a2b06e-f36b-70d1-b6c4-640753125f83","source":"DEVICE"}]},"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":"01a2b06e-f3a4-70d1-965f-3ba338b2bead","topicNumber":22}', '\x852021dbcff32ce615c0c1ff5a0b46fca0d9e1122889ff0f24a78efefe7a2641', '\x2c7bf87d4307df1e2776d032898a1688bff926189c1f49ca4ebc0669874ff373'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 35, '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 23, 'VOTE_CAST', '2026-12-26 03:39:52.24741+00', '01a2b06e-f36b-70d2-8522-2c4232fb23a1', '{"at":"2026-12-26T03:39:52.247410Z","body":{"ballotId":"01a2b06e-f6d8-7058-a77b-6659d7b59dd9","choice":"FOR","delegationId":"01a2b06e-f387-7081-94a4-e42ad4870b9a","source":"DEVICE","tally":{"abstain":0,"against":0,"for":8},"turnout":{"eligible":10,"present":10,"voted":8}},"by":"01a2b06e-f36b-70d2-8522-2c4232fb23a1","kind":"VOTE_CAST","number":35,"omitted":0,"random":"2a63d83906ac0fe6a90be346204ee5f1","record":{"vote_record":[{"at":"2026-12-26T03:39:52.246030Z","ballot_id":"01a2b06e-f6d8-7058-a77b-6659d7b59dd9","choice":"FOR","delegate_id":"01a2b06e-f39c-70d6-bf84-a040975d3c7f","delegation_id":"01a2b06e-f387-7081-94a4-e42ad4870b9a","number":1,"participation_id":"01a2b06e-f36b-70d3-850f-66b9d0cd7513","source":"DEVICE"}]},"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":"01a2b06e-f3a4-70d1-965f-3ba338b2bead","topicNumber":23}', '\x2c7bf87d4307df1e2776d032898a1688bff926189c1f49ca4ebc0669874ff373', '\xd4b8cb9ee2b93f03d11ffa3ec8dbee87e84d42bf70783868c54e3d40bf6dfeee'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 36, '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 24, 'VOTE_CAST', '2026-12-26 03:39:52.269081+00', '01a2b06e-f36b-70d4-bb4d-23cb044eeb49', '{"at":"2026-12-26T03:39:52.269081Z","body":{"ballotId":"01a2b06e-f6d8-7058-a77b-6659d7b59dd9","choice":"AGAINST","delegationId":"01a2b06e-f387-7082-b3e3-92c49b422c1b","source":"DEVICE","tally":{"abstain":0,"against":1,"for":8},"turnout":{"eligible":10,"present":10,"voted":9}},"by":"01a2b06e-f36b-70d4-bb4d-23cb044eeb49","kind":"VOTE_CAST","number":36,"omitted":0,"random":"b780eb5bf1c97648d687820fd3801f56","record":{"vote_record":[{"at":"2026-12-26T03:39:52.267470Z","ballot_id":"01a2b06e-f6d8-7058-a77b-6659d7b59dd9","choice":"AGAINST","delegate_id":"01a2b06e-f39c-70d7-a4a1-e9abd4536789","delegation_id":"01a2b06e-f387-7082-b3e3-92c49b422c1b","number":1,"participation_id":"01a2b06e-f36b-70d5-86f2-99e294727cd7","source":"DEVICE"}]},"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":"01a2b06e-f3a4-70d1-965f-3ba338b2bead","topicNumber":24}', '\xd4b8cb9ee2b93f03d11ffa3ec8dbee87e84d42bf70783868c54e3d40bf6dfeee', '\x87315ce024205a649acf4f28f26fb15715da2f1971d6267fa0d9914c8f6896f9'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 37, '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 25, 'VOTE_CAST', '2026-12-26 03:39:52.300937+00', '01a2b06e-f36b-70d6-b45c-4f1a62a1bc39', '{"at":"2026-12-26T03:39:52.300937Z","body":{"ballotId":"01a2b06e-f6d8-7058-a77b-6659d7b59dd9","choice":"AGAINST","delegationId":"01a2b06e-f387-7083-a50a-0038b11fecc7","source":"DEVICE","tally":{"abstain":0,"against":2,"for":8},"turnout":{"eligible":10,"present":10,"voted":10}},"by":"01a2b06e-f36b-70d6-b45c-4f1a62a1bc39","kind":"VOTE_CAST","number":37,"omitted":0,"random":"f3b3cb6a9010706fa00eac65bf344558","record":{"vote_record":[{"at":"2026-12-26T03:39:52.299509Z","ballot_id":"01a2b06e-f6d8-7058-a77b-6659d7b59dd9","choice":"AGAINST","delegate_id":"01a2b06e-f39c-70d8-934e-bbc71bf87735","delegation_id":"01a2b06e-f387-7083-a50a-0038b11fecc7","number":1,"participation_id":"01a2b06e-f36b-70d7-bc61-7e2509ada500","source":"DEVICE"}]},"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":"01a2b06e-f3a4-70d1-965f-3ba338b2bead","topicNumber":25}', '\x87315ce024205a649acf4f28f26fb15715da2f1971d6267fa0d9914c8f6896f9', '\xeaa3c467df0cf62ca2748e486e3cec6b9bbf14219fbb3f5ff12248d476f652bd'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 38, '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 26, 'BALLOT_CLOSED', '2026-12-26 03:39:52.364307+00', '01a2b06e-f36b-70da-917b-8d045143cc1a', '{"at":"2026-12-26T03:39:52.364307Z","body":{"ballotId":"01a2b06e-f6d8-7058-a77b-6659d7b59dd9","outcome":"ADOPTED","tally":{"abstain":0,"against":2,"for":8},"turnout":{"eligible":10,"present":10,"voted":10}},"by":"01a2b06e-f36b-70da-917b-8d045143cc1a","kind":"BALLOT_CLOSED","number":38,"omitted":0,"random":"b8448eb04943ddd6eecb81692891e66c","record":{"decision":[{"abstentions":0,"ballot_id":"01a2b06e-f6d8-7058-a77b-6659d7b59dd9","citation":"Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.","counting_version":2,"decided_at":"2026-12-26T03:39:52.358422Z","eligible":10,"explanation":"Adopted: 8 for, 2 against, 0 abstentions, 0 of 10 entitled did not vote. More than 1/2 of the votes for and against: 8 of 10, 6 needed. 10 of 10 delegations were present; the quorum is 6.","majority":"SIMPLE","margin":2,"members":10,"objections":0,"outcome":"ADOPTED","papers":null,"present_at_close":10,"present_at_open":10,"proof_hash":"fc1ea43212ad6a9a9ac7660430ff8ebed484f1057d649681801c3adf27ff55ec","quorum":6,"quorum_base":10,"roll_hash":"29ca78a69c5d4673571070b16d86043e71b8f0318ffb0bb1f0744ccd3457c6d3","threshold":6,"votes_against":2,"votes_for":8}]},"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":"01a2b06e-f3a4-70d1-965f-3ba338b2bead","topicNumber":26}', '\xeaa3c467df0cf62ca2748e486e3cec6b9bbf14219fbb3f5ff12248d476f652bd', '\x4c45cada7e6d66472c5c970592f7c28ba5a0892176d0cf2276a62e418b2b4f43'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 39, '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 27, 'DECISION_DECLARED', '2026-12-26 03:39:52.404563+00', '01a2b06e-f36b-70da-917b-8d045143cc1a', '{"at":"2026-12-26T03:39:52.404563Z","body":{"ballotId":"01a2b06e-f6d8-7058-a77b-6659d7b59dd9"},"by":"01a2b06e-f36b-70da-917b-8d045143cc1a","kind":"DECISION_DECLARED","number":39,"omitted":0,"random":"28da4daf0ecfd42bb6f8b3c5c7536db6","record":null,"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":"01a2b06e-f3a4-70d1-965f-3ba338b2bead","topicNumber":27}', '\x4c45cada7e6d66472c5c970592f7c28ba5a0892176d0cf2276a62e418b2b4f43', '\x628a4bc9318d7523f420fc275cb72e4997f3411ea826e9d50c30dbff7f20e1cd'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 40, '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 28, 'BALLOT_OPENED', '2026-12-26 03:39:52.46157+00', '01a2b06e-f36b-70da-917b-8d045143cc1a', '{"at":"2026-12-26T03:39:52.461570Z","body":{"ballotId":"01a2b06e-f8e8-70d5-9d56-c53762e60b0d","turnout":{"eligible":10,"present":10,"voted":0}},"by":"01a2b06e-f36b-70da-917b-8d045143cc1a","kind":"BALLOT_OPENED","number":40,"omitted":0,"random":"572ecc4ac8224fc974b54b38adaa63df","record":{"ballot":[{"amendment_id":null,"id":"01a2b06e-f8e8-70d5-9d56-c53762e60b0d","majority":"SIMPLE","majority_name":null,"members":10,"mode":"RECORDED","opened_at":"2026-12-26T03:39:52.444623Z","opened_by_id":"01a2b06e-f36c-707b-b548-1255b935ff0f","present_at_open":10,"previous_round_id":null,"question":"Shall RIVERS/1/PL/R.2, “Fees at locks”, be adopted?","quorum_base":10,"recommendation_id":"01a2b06e-f3bb-70f4-b21e-fe4513dfb323","round":1,"round_table_id":"01a2b06e-f3a4-70d1-965f-3ba338b2bead","rule_set_id":"01a2b06e-f352-70b0-804a-fc45049f83d2","subject_hash":"45f43cfcc15a61152d84529764c918b3146de9c6a736e6bb62784c3d7643284d","supersedes_id":null,"version_hash":"f1b22c5eac03a412033de2c4d11b789504d87b0287029fa69e388fba52cd1e31","version_number":1}]},"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":"01a2b06e-f3a4-70d1-965f-3ba338b2bead","topicNumber":28}', '\x628a4bc9318d7523f420fc275cb72e4997f3411ea826e9d50c30dbff7f20e1cd', '\x8982c76977320d1b2890a41bd949a45e865ef47ce34bac01b780e472e4de0c4a'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 41, '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 29, 'VOTE_CAST', '2026-12-26 03:39:52.493037+00', '01a2b06e-f36b-70c4-844d-62fcc220da7e', '{"at":"2026-12-26T03:39:52.493037Z","body":{"ballotId":"01a2b06e-f8e8-70d5-9d56-c53762e60b0d","choice":"FOR","delegationId":"01a2b06e-f387-707a-b7dd-22de52606243","source":"DEVICE","tally":{"abstain":0,"against":0,"for":1},"turnout":{"eligible":10,"present":10,"voted":1}},"by":"01a2b06e-f36b-70c4-844d-62fcc220da7e","kind":"VOTE_CAST","number":41,"omitted":0,"random":"01a08b4d55c3945288f67e2be40c34ff","record":{"vote_record":[{"at":"2026-12-26T03:39:52.491262Z","ballot_id":"01a2b06e-f8e8-70d5-9d56-c53762e60b0d","choice":"FOR","delegate_id":"01a2b06e-f39c-70cf-bc74-443acd25b6fc","delegation_id":"01a2b06e-f387-707a-b7dd-22de52606243","number":1,"participation_id":"01a2b06e-f36b-70c5-8352-34eaaf0ebf68","source":"DEVICE"}]},"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":"01a2b06e-f3a4-70d1-965f-3ba338b2bead","topicNumber":29}', '\x8982c76977320d1b2890a41bd949a45e865ef47ce34bac01b780e472e4de0c4a', '\x6525f1bd368b4ce4bcd60881d8e1da2e12372475caff4a2d40be24278e02795b'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 42, '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 30, 'VOTE_CAST', '2026-12-26 03:39:52.513928+00', '01a2b06e-f36b-70c6-bcc3-d7adeb8d2c70', '{"at":"2026-12-26T03:39:52.513928Z","body":{"ballotId":"01a2b06e-f8e8-70d5-9d56-c53762e60b0d","choice":"FOR","delegationId":"01a2b06e-f387-707b-87fc-7d4054fadeec","source":"DEVICE","tally":{"abstain":0,"against":0,"for":2},"turnout":{"eligible":10,"present":10,"voted":2}},"by":"01a2b06e-f36b-70c6-bcc3-d7adeb8d2c70","kind":"VOTE_CAST","number":42,"omitted":0,"random":"0bcd306a591f2c6d04565ce3bc04660e","record":{"vote_record":[{"at":"2026-12-26T03:39:52.512671Z","ballot_id":"01a2b06e-f8e8-70d5-9d56-c53762e60b0d","choice":"FOR","delegate_id":"01a2b06e-f39c-70d0-831e-72c0d5deabf9","delegation_id":"01a2b06e-f387-707b-87fc-7d4054fadeec","number":1,"participation_id":"01a2b06e-f36b-70c7-834e-b8f27e23443a","source":"DEVICE"}]},"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":"01a2b06e-f3a4-70d1-965f-3ba338b2bead","topicNumber":30}', '\x6525f1bd368b4ce4bcd60881d8e1da2e12372475caff4a2d40be24278e02795b', '\xd57958c2ed7ee4afb3a91c0286e90ad2e04d2829e78e69dccb5e394d25732a26'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 43, '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 31, 'VOTE_CAST', '2026-12-26 03:39:52.526348+00', '01a2b06e-f36b-70c8-a2c4-a8d95be9cec1', '{"at":"2026-12-26T03:39:52.526348Z","body":{"ballotId":"01a2b06e-f8e8-70d5-9d56-c53762e60b0d","choice":"FOR","delegationId":"01a2b06e-f387-707c-a92e-446797ae1e39","source":"DEVICE","tally":{"abstain":0,"against":0,"for":3},"turnout":{"eligible":10,"present":10,"voted":3}},"by":"01a2b06e-f36b-70c8-a2c4-a8d95be9cec1","kind":"VOTE_CAST","number":43,"omitted":0,"random":"542284bdf6a27e6fc7ded9703bbca6be","record":{"vote_record":[{"at":"2026-12-26T03:39:52.525205Z","ballot_id":"01a2b06e-f8e8-70d5-9d56-c53762e60b0d","choice":"FOR","delegate_id":"01a2b06e-f39c-70d1-87c1-9a282ffc41f2","delegation_id":"01a2b06e-f387-707c-a92e-446797ae1e39","number":1,"participation_id":"01a2b06e-f36b-70c9-8f8f-a21d3ec5833a","source":"DEVICE"}]},"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":"01a2b06e-f3a4-70d1-965f-3ba338b2bead","topicNumber":31}', '\xd57958c2ed7ee4afb3a91c0286e90ad2e04d2829e78e69dccb5e394d25732a26', '\x9ea76f3802ba78278e69bb1691dbe02d8ef5452683cdc68fff5c54e723b63b4f'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 44, '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 32, 'VOTE_CAST', '2026-12-26 03:39:52.545291+00', '01a2b06e-f36b-70ca-a21e-e447b1a8c571', '{"at":"2026-12-26T03:39:52.545291Z","body":{"ballotId":"01a2b06e-f8e8-70d5-9d56-c53762e60b0d","choice":"AGAINST","delegationId":"01a2b06e-f387-707d-96de-b9dd543a1eec","source":"DEVICE","tally":{"abstain":0,"against":1,"for":3},"turnout":{"eligible":10,"present":10,"voted":4}},"by":"01a2b06e-f36b-70ca-a21e-e447b1a8c571","kind":"VOTE_CAST","number":44,"omitted":0,"random":"1c0fe274e53a3542075a75b942edce47","record":{"vote_record":[{"at":"2026-12-26T03:39:52.543684Z","ballot_id":"01a2b06e-f8e8-70d5-9d56-c53762e60b0d","choice":"AGAINST","delegate_id":"01a2b06e-f39c-70d2-9c57-76fa321aab48","delegation_id":"01a2b06e-f387-707d-96de-b9dd543a1eec","number":1,"participation_id":"01a2b06e-f36b-70cb-bd3e-11a7a554aa0e","source":"DEVICE"}]},"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":"01a2b06e-f3a4-70d1-965f-3ba338b2bead","topicNumber":32}', '\x9ea76f3802ba78278e69bb1691dbe02d8ef5452683cdc68fff5c54e723b63b4f', '\x4f68c1fc9cac80a8b29cdcb952adf6f158de6819b7b2429fd7c22fcfdfb7ef8c'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 45, '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 33, 'VOTE_CAST', '2026-12-26 03:39:52.563909+00', '01a2b06e-f36b-70cc-b4be-e3d79333133e', '{"at":"2026-12-26T03:39:52.563909Z","body":{"ballotId":"01a2b06e-f8e8-70d5-9d56-c53762e60b0d","choice":"AGAINST","delegationId":"01a2b06e-f387-707e-91b7-84cf44f1d7fa","source":"DEVICE","tally":{"abstain":0,"against":2,"for":3},"turnout":{"eligible":10,"present":10,"voted":5}},"by":"01a2b06e-f36b-70cc-b4be-e3d79333133e","kind":"VOTE_CAST","number":45,"omitted":0,"random":"b7ee13e057f090c641d9f27bbdf89753","record":{"vote_record":[{"at":"2026-12-26T03:39:52.562834Z","ballot_id":"01a2b06e-f8e8-70d5-9d56-c53762e60b0d","choice":"AGAINST","delegate_id":"01a2b06e-f39c-70d3-903a-db1b85de996f","delegation_id":"01a2b06e-f387-707e-91b7-84cf44f1d7fa","number":1,"participation_id":"01a2b06e-f36b-70cd-a411-03d4c047332d","source":"DEVICE"}]},"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":"01a2b06e-f3a4-70d1-965f-3ba338b2bead","topicNumber":33}', '\x4f68c1fc9cac80a8b29cdcb952adf6f158de6819b7b2429fd7c22fcfdfb7ef8c', '\xe61b3ece297d1f8fd8e29974f447637a1066d94d10a50a0c5105a1d19bc67788'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 46, '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 34, 'VOTE_CAST', '2026-12-26 03:39:52.575703+00', '01a2b06e-f36b-70ce-a6a9-e8ca041c80ed', '{"at":"2026-12-26T03:39:52.575703Z","body":{"ballotId":"01a2b06e-f8e8-70d5-9d56-c53762e60b0d","choice":"AGAINST","delegationId":"01a2b06e-f387-707f-a20a-5f26e368b69b","source":"DEVICE","tally":{"abstain":0,"against":3,"for":3},"turnout":{"eligible":10,"present":10,"voted":6}},"by":"01a2b06e-f36b-70ce-a6a9-e8ca041c80ed","kind":"VOTE_CAST","number":46,"omitted":0,"random":"c1f49ff7d044e133944065ae1fc2a99b","record":{"vote_record":[{"at":"2026-12-26T03:39:52.574537Z","ballot_id":"01a2b06e-f8e8-70d5-9d56-c53762e60b0d","choice":"AGAINST","delegate_id":"01a2b06e-f39c-70d4-be1e-2366dd817d41","delegation_id":"01a2b06e-f387-707f-a20a-5f26e368b69b","number":1,"participation_id":"01a2b06e-f36b-70cf-a320-d22d5d56de81","source":"DEVICE"}]},"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":"01a2b06e-f3a4-70d1-965f-3ba338b2bead","topicNumber":34}', '\xe61b3ece297d1f8fd8e29974f447637a1066d94d10a50a0c5105a1d19bc67788', '\xaba457728cd8bd505734d6eea962db837bc4ecd101f43e948c796fa85171fa50'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 47, '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 35, 'VOTE_CAST', '2026-12-26 03:39:52.586606+00', '01a2b06e-f36b-70d0-b04a-a77c02961cf0', '{"at":"2026-12-26T03:39:52.586606Z","body":{"ballotId":"01a2b06e-f8e8-70d5-9d56-c53762e60b0d","choice":"AGAINST","delegationId":"01a2b06e-f387-7080-8c60-d3979fdb7e89","source":"DEVICE","tally":{"abstain":0,"against":4,"for":3},"turnout":{"eligible":10,"present":10,"voted":7}},"by":"01a2b06e-f36b-70d0-b04a-a77c02961cf0","kind":"VOTE_CAST","number":47,"omitted":0,"random":"a5ecf0bb81d019f78d3c7fbfc2d51880","record":{"vote_record":[{"at":"2026-12-26T03:39:52.585468Z","ballot_id":"01a2b06e-f8e8-70d5-9d56-c53762e60b0d","choice":"AGAINST","delegate_id":"01a2b06e-f39c-70d5-883a-f9f366c26fa9","delegation_id":"01a2b06e-f387-7080-8c60-d3979fdb7e89","number":1,"participation_id":"01a2b06e-f36b-70d1-b6c4-640753125f83","source":"DEVICE"}]},"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":"01a2b06e-f3a4-70d1-965f-3ba338b2bead","topicNumber":35}', '\xaba457728cd8bd505734d6eea962db837bc4ecd101f43e948c796fa85171fa50', '\x86a9e89a35446db7d47f0fd4ab1fc3ab69bea1374bff25e2ae0e616e9425fef4'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 48, '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 36, 'VOTE_CAST', '2026-12-26 03:39:52.602791+00', '01a2b06e-f36b-70d2-8522-2c4232fb23a1', '{"at":"2026-12-26T03:39:52.602791Z","body":{"ballotId":"01a2b06e-f8e8-70d5-9d56-c53762e60b0d","choice":"AGAINST","delegationId":"01a2b06e-f387-7081-94a4-e42ad4870b9a","source":"DEVICE","tally":{"abstain":0,"against":5,"for":3},"turnout":{"eligible":10,"present":10,"voted":8}},"by":"01a2b06e-f36b-70d2-8522-2c4232fb23a1","kind":"VOTE_CAST","number":48,"omitted":0,"random":"426e5461def0efdf120b0e2df31a9699","record":{"vote_record":[{"at":"2026-12-26T03:39:52.601671Z","ballot_id":"01a2b06e-f8e8-70d5-9d56-c53762e60b0d","choice":"AGAINST","delegate_id":"01a2b06e-f39c-70d6-bf84-a040975d3c7f","delegation_id":"01a2b06e-f387-7081-94a4-e42ad4870b9a","number":1,"participation_id":"01a2b06e-f36b-70d3-850f-66b9d0cd7513","source":"DEVICE"}]},"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":"01a2b06e-f3a4-70d1-965f-3ba338b2bead","topicNumber":36}', '\x86a9e89a35446db7d47f0fd4ab1fc3ab69bea1374bff25e2ae0e616e9425fef4', '\x69f9166087a21e3a075112588e509e9a27a899dfc8bc4d268bfe32247e345266'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 49, '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 37, 'VOTE_CAST', '2026-12-26 03:39:52.617096+00', '01a2b06e-f36b-70d4-bb4d-23cb044eeb49', '{"at":"2026-12-26T03:39:52.617096Z","body":{"ballotId":"01a2b06e-f8e8-70d5-9d56-c53762e60b0d","choice":"AGAINST","delegationId":"01a2b06e-f387-7082-b3e3-92c49b422c1b","source":"DEVICE","tally":{"abstain":0,"against":6,"for":3},"turnout":{"eligible":10,"present":10,"voted":9}},"by":"01a2b06e-f36b-70d4-bb4d-23cb044eeb49","kind":"VOTE_CAST","number":49,"omitted":0,"random":"127ed77e797815f43c399a324e1ad7f2","record":{"vote_record":[{"at":"2026-12-26T03:39:52.616027Z","ballot_id":"01a2b06e-f8e8-70d5-9d56-c53762e60b0d","choice":"AGAINST","delegate_id":"01a2b06e-f39c-70d7-a4a1-e9abd4536789","delegation_id":"01a2b06e-f387-7082-b3e3-92c49b422c1b","number":1,"participation_id":"01a2b06e-f36b-70d5-86f2-99e294727cd7","source":"DEVICE"}]},"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":"01a2b06e-f3a4-70d1-965f-3ba338b2bead","topicNumber":37}', '\x69f9166087a21e3a075112588e509e9a27a899dfc8bc4d268bfe32247e345266', '\x772fc62c1d7c644d7cf889bebdc5cf74e857c47d4791eb1d6b852961237a9879'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 50, '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 38, 'VOTE_CAST', '2026-12-26 03:39:52.635514+00', '01a2b06e-f36b-70d6-b45c-4f1a62a1bc39', '{"at":"2026-12-26T03:39:52.635514Z","body":{"ballotId":"01a2b06e-f8e8-70d5-9d56-c53762e60b0d","choice":"AGAINST","delegationId":"01a2b06e-f387-7083-a50a-0038b11fecc7","source":"DEVICE","tally":{"abstain":0,"against":7,"for":3},"turnout":{"eligible":10,"present":10,"voted":10}},"by":"01a2b06e-f36b-70d6-b45c-4f1a62a1bc39","kind":"VOTE_CAST","number":50,"omitted":0,"random":"91fe5665af403919b6b9b93e10048a9b","record":{"vote_record":[{"at":"2026-12-26T03:39:52.634320Z","ballot_id":"01a2b06e-f8e8-70d5-9d56-c53762e60b0d","choice":"AGAINST","delegate_id":"01a2b06e-f39c-70d8-934e-bbc71bf87735","delegation_id":"01a2b06e-f387-7083-a50a-0038b11fecc7","number":1,"participation_id":"01a2b06e-f36b-70d7-bc61-7e2509ada500","source":"DEVICE"}]},"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":"01a2b06e-f3a4-70d1-965f-3ba338b2bead","topicNumber":38}', '\x772fc62c1d7c644d7cf889bebdc5cf74e857c47d4791eb1d6b852961237a9879', '\xfd5238a01359be6e0160ee18488726d5912ac9e8102983f94cedc9fde58d57b0'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 51, '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 39, 'BALLOT_CLOSED', '2026-12-26 03:39:52.671667+00', '01a2b06e-f36b-70da-917b-8d045143cc1a', '{"at":"2026-12-26T03:39:52.671667Z","body":{"ballotId":"01a2b06e-f8e8-70d5-9d56-c53762e60b0d","outcome":"NOT_ADOPTED","tally":{"abstain":0,"against":7,"for":3},"turnout":{"eligible":10,"present":10,"voted":10}},"by":"01a2b06e-f36b-70da-917b-8d045143cc1a","kind":"BALLOT_CLOSED","number":51,"omitted":0,"random":"2429f031522add7ef41eaddffdbadf92","record":{"decision":[{"abstentions":0,"ballot_id":"01a2b06e-f8e8-70d5-9d56-c53762e60b0d","citation":"Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.","counting_version":2,"decided_at":"2026-12-26T03:39:52.664687Z","eligible":10,"explanation":"Not adopted: 3 for, 7 against, 0 abstentions, 0 of 10 entitled did not vote. More than 1/2 of the votes for and against: 3 of 10, 6 needed. 10 of 10 delegations were present; the quorum is 6.","majority":"SIMPLE","margin":-3,"members":10,"objections":0,"outcome":"NOT_ADOPTED","papers":null,"present_at_close":10,"present_at_open":10,"proof_hash":"170bd5f526cbb835a79dbbc517d5ca78f9b18e6c0765858403ef92baf0fb7c9b","quorum":6,"quorum_base":10,"roll_hash":"c820ddfed38e11453efa1ee71f9570e3ce5b42a2e3e27fefc8d49c51b85179b9","threshold":6,"votes_against":7,"votes_for":3}]},"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":"01a2b06e-f3a4-70d1-965f-3ba338b2bead","topicNumber":39}', '\xfd5238a01359be6e0160ee18488726d5912ac9e8102983f94cedc9fde58d57b0', '\x9b0e37ef195980233ef1e6cf184f6efa3ddd6c227fbf7444fdc06ae166615f6f'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 52, '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 40, 'DECISION_DECLARED', '2026-12-26 03:39:52.705931+00', '01a2b06e-f36b-70da-917b-8d045143cc1a', '{"at":"2026-12-26T03:39:52.705931Z","body":{"ballotId":"01a2b06e-f8e8-70d5-9d56-c53762e60b0d"},"by":"01a2b06e-f36b-70da-917b-8d045143cc1a","kind":"DECISION_DECLARED","number":52,"omitted":0,"random":"e5033dc182b0ab3ec12b2a6750af3f73","record":null,"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":"01a2b06e-f3a4-70d1-965f-3ba338b2bead","topicNumber":40}', '\x9b0e37ef195980233ef1e6cf184f6efa3ddd6c227fbf7444fdc06ae166615f6f', '\x330b879d63333ef47753f540fa2eca8638db048ef34caafb776267e8d8a99685'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 53, '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 41, 'BALLOT_OPENED', '2026-12-26 03:39:52.823839+00', '01a2b06e-f36b-70da-917b-8d045143cc1a', '{"at":"2026-12-26T03:39:52.823839Z","body":{"ballotId":"01a2b06e-fa2d-70da-9d9d-d4416c5be37e","turnout":{"eligible":10,"present":10,"voted":0}},"by":"01a2b06e-f36b-70da-917b-8d045143cc1a","kind":"BALLOT_OPENED","number":53,"omitted":0,"random":"fa27884f334287334ae3cffb21905aae","record":{"ballot":[{"amendment_id":null,"id":"01a2b06e-fa2d-70da-9d9d-d4416c5be37e","majority":"SIMPLE","majority_name":null,"members":10,"mode":"SECRET","opened_at":"2026-12-26T03:39:52.784060Z","opened_by_id":"01a2b06e-f36c-707b-b548-1255b935ff0f","present_at_open":10,"previous_round_id":null,"question":"Shall RIVERS/1/PL/R.3, “Seat of the secretariat”, be adopted?","quorum_base":10,"recommendation_id":"01a2b06e-f3bc-70ca-acf2-8f79ff70f1be","round":1,"round_table_id":"01a2b06e-f3a4-70d1-965f-3ba338b2bead","rule_set_id":"01a2b06e-f352-70b0-804a-fc45049f83d2","subject_hash":"b11708052fa973049002070023783f58631a82e57d26dfacb8992d1ecca38bb7","supersedes_id":null,"version_hash":"2e319350af311e956f75d97e410d11c4a52f996d9e1e725ee6c856b370c3e602","version_number":1}]},"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":"01a2b06e-f3a4-70d1-965f-3ba338b2bead","topicNumber":41}', '\x330b879d63333ef47753f540fa2eca8638db048ef34caafb776267e8d8a99685', '\x4a9972044a05158d507240e0ede81ed9538a2d6dc87ca39db13d41b4f83f118d'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 54, '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 44, 'BALLOT_CLOSED', '2026-12-26 03:39:53.198843+00', '01a2b06e-f36b-70da-917b-8d045143cc1a', '{"at":"2026-12-26T03:39:53.198843Z","body":{"ballotId":"01a2b06e-fa2d-70da-9d9d-d4416c5be37e","outcome":"ADOPTED","papersHash":"20092a3583441ebdca487afadbc612dfb03e009ecd176a2c3ffa2053acf683f1","tally":{"abstain":0,"against":3,"for":7},"turnout":{"eligible":10,"present":10,"voted":10}},"by":"01a2b06e-f36b-70da-917b-8d045143cc1a","kind":"BALLOT_CLOSED","number":54,"omitted":2,"random":"e7c6d122ee7af43c09fc010e91dfa777","record":{"decision":[{"abstentions":0,"ballot_id":"01a2b06e-fa2d-70da-9d9d-d4416c5be37e","citation":"Rotunda''s generic rules, version 1: Rotunda''s own default, chosen for demonstrations; not the official rules of any organisation.","counting_version":2,"decided_at":"2026-12-26T03:39:53.192674Z","eligible":10,"explanation":"Adopted: 7 for, 3 against, 0 abstentions, 0 of 10 entitled did not vote. More than 1/2 of the votes for and against: 7 of 10, 6 needed. 10 of 10 delegations were present; the quorum is 6.","majority":"SIMPLE","margin":1,"members":10,"objections":0,"outcome":"ADOPTED","papers":10,"present_at_close":10,"present_at_open":10,"proof_hash":"cde70c4919f2a41c28ff8acb0a402eea258faef1dc1930f541dca85bef4dd124","quorum":6,"quorum_base":10,"roll_hash":"4937b5769d29658551123c3c78778506f9a003b82f106de3a538fc7b6ab7870b","threshold":6,"votes_against":3,"votes_for":7}]},"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":"01a2b06e-f3a4-70d1-965f-3ba338b2bead","topicNumber":44}', '\x4a9972044a05158d507240e0ede81ed9538a2d6dc87ca39db13d41b4f83f118d', '\xf3e578b25309cb81c250fba888a810431d51923c4f7b66a323ec7ac346a1ee95'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 55, '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 45, 'DECISION_DECLARED', '2026-12-26 03:39:53.227458+00', '01a2b06e-f36b-70da-917b-8d045143cc1a', '{"at":"2026-12-26T03:39:53.227458Z","body":{"ballotId":"01a2b06e-fa2d-70da-9d9d-d4416c5be37e"},"by":"01a2b06e-f36b-70da-917b-8d045143cc1a","kind":"DECISION_DECLARED","number":55,"omitted":0,"random":"d4320617c305dbd738bd319c0a8fde9d","record":null,"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":"01a2b06e-f3a4-70d1-965f-3ba338b2bead","topicNumber":45}', '\xf3e578b25309cb81c250fba888a810431d51923c4f7b66a323ec7ac346a1ee95', '\xd951f58b255d943349e5a8eb51b2e2b9c5636e8cae16eb14903a7f38755618f4'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 56, '01a2b06e-f3a4-70d1-965f-3ba338b2bead', 46, 'AMENDMENT_PROPOSED', '2026-12-26 03:39:53.360148+00', '01a2b06e-f36b-70c6-bcc3-d7adeb8d2c70', '{"at":"2026-12-26T03:39:53.360148Z","body":{"amendmentId":"01a2b06e-fc63-7013-98dc-c6a59351968b","recommendationId":"01a2b06e-f3bc-70cd-8547-6cad39cce0d3"},"by":"01a2b06e-f36b-70c6-bcc3-d7adeb8d2c70","kind":"AMENDMENT_PROPOSED","number":56,"omitted":0,"random":"7ca707e5712b00ae71ea8635a2dccb76","record":{"amendment":[{"id":"01a2b06e-fc63-7013-98dc-c6a59351968b","kind":"REPLACE","number":1,"paragraph_id":"4cf514d1-830d-410c-9e79-74c0aa39721d","parent_id":null,"proposed_at":"2026-12-26T03:39:53.292516Z","proposed_by_id":"01a2b06e-f387-707b-87fc-7d4054fadeec","recommendation_id":"01a2b06e-f3bc-70cd-8547-6cad39cce0d3","round_table_id":"01a2b06e-f3a4-70d1-965f-3ba338b2bead","submitted_by_id":"01a2b06e-f36b-70c7-834e-b8f27e23443a","text_hash":"346013b11f071f566429b8317d6d35792df08d96ec0b32cddc3b7e3d42b24935"}]},"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":"01a2b06e-f3a4-70d1-965f-3ba338b2bead","topicNumber":46}', '\xd951f58b255d943349e5a8eb51b2e2b9c5636e8cae16eb14903a7f38755618f4', '\x96ea88a5e40a58cfa66f3d3d961e9f9e0fc5baab9d061dd166b91a0d0ed1bcc0'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 57, '01a2b06e-f32b-7047-aed4-138a68192bdf', 13, 'EVENTS_KEPT', '2026-12-26 03:39:56.123781+00', NULL, '{"at":"2026-12-26T03:39:56.123781Z","body":{"days":36500},"by":null,"kind":"EVENTS_KEPT","number":57,"omitted":0,"random":"d546aaea7ebe22adadfff0afd1e0f08c","record":null,"scope":"01a2b06e-f32b-7047-aed4-138a68192bdf","topic":"01a2b06e-f32b-7047-aed4-138a68192bdf","topicNumber":13}', '\x96ea88a5e40a58cfa66f3d3d961e9f9e0fc5baab9d061dd166b91a0d0ed1bcc0', '\x4172a615009fbe34cf1d0e48e8ae9a5704c3d1504111be33ebd572bbae01f78b');


--
-- Data for Name: trail_head; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.trail_head VALUES
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 12, '\x21eea382142c09fcf2ad0a20cfb9f5e039ae63a38b3fac72e623d20e5718d2dc', 'eyJhbGciOiJFZERTQSIsInR5cCI6InJvdHVuZGEtaGVhZCtqd3MiLCJraWQiOiJoU0F0N3NPVjVkRTh4TXhGU3A4aktSTHlGN1Z6TkV2U1MyRGxLNmxwVHhBIn0.eyJzY29wZSI6IjAxYTJiMDZlLWYzMmItNzA0Ny1hZWQ0LTEzOGE2ODE5MmJkZiIsIm51bWJlciI6MTIsImhhc2giOiIyMWVlYTM4MjE0MmMwOWZjZjJhZDBhMjBjZmI5ZjVlMDM5YWU2M2EzOGIzZmFjNzJlNjIzZDIwZTU3MThkMmRjIiwiYXQiOiIyMDI2LTEyLTI2VDAzOjM5OjUxLjU0MTUwOVoifQ.ozpzJAgCzJVfxQHThb5AEP_g1C0lbQOV25LVS1mFhmwWgpgBhTWUAMdNJVYdH1y5bpays6uYzJ0qRDGqSfY3CA', '2026-12-26 03:39:51.541509+00'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 38, '\x4c45cada7e6d66472c5c970592f7c28ba5a0892176d0cf2276a62e418b2b4f43', 'eyJhbGciOiJFZERTQSIsInR5cCI6InJvdHVuZGEtaGVhZCtqd3MiLCJraWQiOiJoU0F0N3NPVjVkRTh4TXhGU3A4aktSTHlGN1Z6TkV2U1MyRGxLNmxwVHhBIn0.eyJzY29wZSI6IjAxYTJiMDZlLWYzMmItNzA0Ny1hZWQ0LTEzOGE2ODE5MmJkZiIsIm51bWJlciI6MzgsImhhc2giOiI0YzQ1Y2FkYTdlNmQ2NjQ3MmM1Yzk3MDU5MmY3YzI4YmE1YTA4OTIxNzZkMGNmMjI3NmE2MmU0MThiMmI0ZjQzIiwiYXQiOiIyMDI2LTEyLTI2VDAzOjM5OjUyLjQxMjEyMVoifQ.4gtuMus2JysFm7RUzUFcqndHD3X0ein317RXtz1pCgJS744i_Bg0lmBYmPZuR_7mFfuPzqLYwt_Gvi_nUA9LCA', '2026-12-26 03:39:52.412121+00'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 50, '\xfd5238a01359be6e0160ee18488726d5912ac9e8102983f94cedc9fde58d57b0', 'eyJhbGciOiJFZERTQSIsInR5cCI6InJvdHVuZGEtaGVhZCtqd3MiLCJraWQiOiJoU0F0N3NPVjVkRTh4TXhGU3A4aktSTHlGN1Z6TkV2U1MyRGxLNmxwVHhBIn0.eyJzY29wZSI6IjAxYTJiMDZlLWYzMmItNzA0Ny1hZWQ0LTEzOGE2ODE5MmJkZiIsIm51bWJlciI6NTAsImhhc2giOiJmZDUyMzhhMDEzNTliZTZlMDE2MGVlMTg0ODg3MjZkNTkxMmFjOWU4MTAyOTgzZjk0Y2VkYzlmZGU1OGQ1N2IwIiwiYXQiOiIyMDI2LTEyLTI2VDAzOjM5OjUyLjY3NjQxNVoifQ.5AAGsaILvLgbLVDzcsdjbZ5Zr3f25LoLq6M8hxm_q4gHS3-TPb_1XdhrBG1s7dsBamtQL5M6TOr0T-pnYp10Cg', '2026-12-26 03:39:52.676415+00'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 52, '\x330b879d63333ef47753f540fa2eca8638db048ef34caafb776267e8d8a99685', 'eyJhbGciOiJFZERTQSIsInR5cCI6InJvdHVuZGEtaGVhZCtqd3MiLCJraWQiOiJoU0F0N3NPVjVkRTh4TXhGU3A4aktSTHlGN1Z6TkV2U1MyRGxLNmxwVHhBIn0.eyJzY29wZSI6IjAxYTJiMDZlLWYzMmItNzA0Ny1hZWQ0LTEzOGE2ODE5MmJkZiIsIm51bWJlciI6NTIsImhhc2giOiIzMzBiODc5ZDYzMzMzZWY0Nzc1M2Y1NDBmYTJlY2E4NjM4ZGIwNDhlZjM0Y2FhZmI3NzYyNjdlOGQ4YTk5Njg1IiwiYXQiOiIyMDI2LTEyLTI2VDAzOjM5OjUyLjc3MjI3MloifQ.Fqor1IrF4qs7aGs_ftWPfvXYnrsouwYNaBrNi9wvQDODSrcezMqKi4LMPQtuhVRO2I7XIY2IRkIqtKbNHfMMDw', '2026-12-26 03:39:52.772272+00'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 55, '\xd951f58b255d943349e5a8eb51b2e2b9c5636e8cae16eb14903a7f38755618f4', 'eyJhbGciOiJFZERTQSIsInR5cCI6InJvdHVuZGEtaGVhZCtqd3MiLCJraWQiOiJoU0F0N3NPVjVkRTh4TXhGU3A4aktSTHlGN1Z6TkV2U1MyRGxLNmxwVHhBIn0.eyJzY29wZSI6IjAxYTJiMDZlLWYzMmItNzA0Ny1hZWQ0LTEzOGE2ODE5MmJkZiIsIm51bWJlciI6NTUsImhhc2giOiJkOTUxZjU4YjI1NWQ5NDMzNDllNWE4ZWI1MWIyZTJiOWM1NjM2ZThjYWUxNmViMTQ5MDNhN2YzODc1NTYxOGY0IiwiYXQiOiIyMDI2LTEyLTI2VDAzOjM5OjUzLjI3NjM3OFoifQ.vjJTGEJtOwOnUbsRciDjZ3AHuasuyqzrAbydNG2NAxWJ2OV-DG7F2WsFNEUxhzz-qF0h4ic-JomGm5WWvdaxBQ', '2026-12-26 03:39:53.276378+00'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 56, '\x96ea88a5e40a58cfa66f3d3d961e9f9e0fc5baab9d061dd166b91a0d0ed1bcc0', 'eyJhbGciOiJFZERTQSIsInR5cCI6InJvdHVuZGEtaGVhZCtqd3MiLCJraWQiOiJoU0F0N3NPVjVkRTh4TXhGU3A4aktSTHlGN1Z6TkV2U1MyRGxLNmxwVHhBIn0.eyJzY29wZSI6IjAxYTJiMDZlLWYzMmItNzA0Ny1hZWQ0LTEzOGE2ODE5MmJkZiIsIm51bWJlciI6NTYsImhhc2giOiI5NmVhODhhNWU0MGE1OGNmYTY2ZjNkM2Q5NjFlOWY5ZTBmYzViYWFiOWQwNjFkZDE2NmI5MWEwZDBlZDFiY2MwIiwiYXQiOiIyMDI2LTEyLTI2VDAzOjM5OjUzLjM5MjQzOVoifQ.hjP5NFSlfpDpjetyXrUf5vqesy8yxj9xq6ZCWcoS5yU0U1T5mMg0oOcJjolVSXBSFi8D0-wN0R1goOJWV3r9BA', '2026-12-26 03:39:53.392439+00'),
	('01a2b06e-f32b-7047-aed4-138a68192bdf', 57, '\x4172a615009fbe34cf1d0e48e8ae9a5704c3d1504111be33ebd572bbae01f78b', 'eyJhbGciOiJFZERTQSIsInR5cCI6InJvdHVuZGEtaGVhZCtqd3MiLCJraWQiOiJoU0F0N3NPVjVkRTh4TXhGU3A4aktSTHlGN1Z6TkV2U1MyRGxLNmxwVHhBIn0.eyJzY29wZSI6IjAxYTJiMDZlLWYzMmItNzA0Ny1hZWQ0LTEzOGE2ODE5MmJkZiIsIm51bWJlciI6NTcsImhhc2giOiI0MTcyYTYxNTAwOWZiZTM0Y2YxZDBlNDhlOGFlOWE1NzA0YzNkMTUwNDExMWJlMzNlYmQ1NzJiYmFlMDFmNzhiIiwiYXQiOiIyMDI2LTEyLTI2VDAzOjQwOjAwLjcwNTYxOVoifQ.HndNjQUeqtEx1DieAJ9kWUtkbMDRjdcsuj_yTpCet7N5e4j0U9GXQxZvhabuPEB47JMXZP_15r36U0j5gVUrCA', '2026-12-26 03:40:00.705619+00');


--
-- Data for Name: vote; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.vote VALUES
	('01a2b06e-f6d8-7058-a77b-6659d7b59dd9', '01a2b06e-f387-707a-b7dd-22de52606243', 'FOR', '2026-12-26 03:39:52.002981+00', '01a2b06e-f39c-70cf-bc74-443acd25b6fc', 'DEVICE'),
	('01a2b06e-f6d8-7058-a77b-6659d7b59dd9', '01a2b06e-f387-707b-87fc-7d4054fadeec', 'FOR', '2026-12-26 03:39:52.03689+00', '01a2b06e-f39c-70d0-831e-72c0d5deabf9', 'DEVICE'),
	('01a2b06e-f6d8-7058-a77b-6659d7b59dd9', '01a2b06e-f387-707c-a92e-446797ae1e39', 'FOR', '2026-12-26 03:39:52.058631+00', '01a2b06e-f39c-70d1-87c1-9a282ffc41f2', 'DEVICE'),
	('01a2b06e-f6d8-7058-a77b-6659d7b59dd9', '01a2b06e-f387-707d-96de-b9dd543a1eec', 'FOR', '2026-12-26 03:39:52.10263+00', '01a2b06e-f39c-70d2-9c57-76fa321aab48', 'DEVICE'),
	('01a2b06e-f6d8-7058-a77b-6659d7b59dd9', '01a2b06e-f387-707e-91b7-84cf44f1d7fa', 'FOR', '2026-12-26 03:39:52.159447+00', '01a2b06e-f39c-70d3-903a-db1b85de996f', 'DEVICE'),
	('01a2b06e-f6d8-7058-a77b-6659d7b59dd9', '01a2b06e-f387-707f-a20a-5f26e368b69b', 'FOR', '2026-12-26 03:39:52.192729+00', '01a2b06e-f39c-70d4-be1e-2366dd817d41', 'DEVICE'),
	('01a2b06e-f6d8-7058-a77b-6659d7b59dd9', '01a2b06e-f387-7080-8c60-d3979fdb7e89', 'FOR', '2026-12-26 03:39:52.228145+00', '01a2b06e-f39c-70d5-883a-f9f366c26fa9', 'DEVICE'),
	('01a2b06e-f6d8-7058-a77b-6659d7b59dd9', '01a2b06e-f387-7081-94a4-e42ad4870b9a', 'FOR', '2026-12-26 03:39:52.24603+00', '01a2b06e-f39c-70d6-bf84-a040975d3c7f', 'DEVICE'),
	('01a2b06e-f6d8-7058-a77b-6659d7b59dd9', '01a2b06e-f387-7082-b3e3-92c49b422c1b', 'AGAINST', '2026-12-26 03:39:52.26747+00', '01a2b06e-f39c-70d7-a4a1-e9abd4536789', 'DEVICE'),
	('01a2b06e-f6d8-7058-a77b-6659d7b59dd9', '01a2b06e-f387-7083-a50a-0038b11fecc7', 'AGAINST', '2026-12-26 03:39:52.299509+00', '01a2b06e-f39c-70d8-934e-bbc71bf87735', 'DEVICE'),
	('01a2b06e-f8e8-70d5-9d56-c53762e60b0d', '01a2b06e-f387-707a-b7dd-22de52606243', 'FOR', '2026-12-26 03:39:52.491262+00', '01a2b06e-f39c-70cf-bc74-443acd25b6fc', 'DEVICE'),
	('01a2b06e-f8e8-70d5-9d56-c53762e60b0d', '01a2b06e-f387-707b-87fc-7d4054fadeec', 'FOR', '2026-12-26 03:39:52.512671+00', '01a2b06e-f39c-70d0-831e-72c0d5deabf9', 'DEVICE'),
	('01a2b06e-f8e8-70d5-9d56-c53762e60b0d', '01a2b06e-f387-707c-a92e-446797ae1e39', 'FOR', '2026-12-26 03:39:52.525205+00', '01a2b06e-f39c-70d1-87c1-9a282ffc41f2', 'DEVICE'),
	('01a2b06e-f8e8-70d5-9d56-c53762e60b0d', '01a2b06e-f387-707d-96de-b9dd543a1eec', 'AGAINST', '2026-12-26 03:39:52.543684+00', '01a2b06e-f39c-70d2-9c57-76fa321aab48', 'DEVICE'),
	('01a2b06e-f8e8-70d5-9d56-c53762e60b0d', '01a2b06e-f387-707e-91b7-84cf44f1d7fa', 'AGAINST', '2026-12-26 03:39:52.562834+00', '01a2b06e-f39c-70d3-903a-db1b85de996f', 'DEVICE'),
	('01a2b06e-f8e8-70d5-9d56-c53762e60b0d', '01a2b06e-f387-707f-a20a-5f26e368b69b', 'AGAINST', '2026-12-26 03:39:52.574537+00', '01a2b06e-f39c-70d4-be1e-2366dd817d41', 'DEVICE'),
	('01a2b06e-f8e8-70d5-9d56-c53762e60b0d', '01a2b06e-f387-7080-8c60-d3979fdb7e89', 'AGAINST', '2026-12-26 03:39:52.585468+00', '01a2b06e-f39c-70d5-883a-f9f366c26fa9', 'DEVICE'),
	('01a2b06e-f8e8-70d5-9d56-c53762e60b0d', '01a2b06e-f387-7081-94a4-e42ad4870b9a', 'AGAINST', '2026-12-26 03:39:52.601671+00', '01a2b06e-f39c-70d6-bf84-a040975d3c7f', 'DEVICE'),
	('01a2b06e-f8e8-70d5-9d56-c53762e60b0d', '01a2b06e-f387-7082-b3e3-92c49b422c1b', 'AGAINST', '2026-12-26 03:39:52.616027+00', '01a2b06e-f39c-70d7-a4a1-e9abd4536789', 'DEVICE'),
	('01a2b06e-f8e8-70d5-9d56-c53762e60b0d', '01a2b06e-f387-7083-a50a-0038b11fecc7', 'AGAINST', '2026-12-26 03:39:52.63432+00', '01a2b06e-f39c-70d8-934e-bbc71bf87735', 'DEVICE');


--
-- Data for Name: vote_intention; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: vote_record; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.vote_record VALUES
	('01a2b06e-f6d8-7058-a77b-6659d7b59dd9', '01a2b06e-f387-707a-b7dd-22de52606243', 1, 'FOR', '2026-12-26 03:39:52.002981+00', '01a2b06e-f36b-70c5-8352-34eaaf0ebf68', NULL, 'DEVICE'),
	('01a2b06e-f6d8-7058-a77b-6659d7b59dd9', '01a2b06e-f387-707b-87fc-7d4054fadeec', 1, 'FOR', '2026-12-26 03:39:52.03689+00', '01a2b06e-f36b-70c7-834e-b8f27e23443a', NULL, 'DEVICE'),
	('01a2b06e-f6d8-7058-a77b-6659d7b59dd9', '01a2b06e-f387-707c-a92e-446797ae1e39', 1, 'FOR', '2026-12-26 03:39:52.058631+00', '01a2b06e-f36b-70c9-8f8f-a21d3ec5833a', NULL, 'DEVICE'),
	('01a2b06e-f6d8-7058-a77b-6659d7b59dd9', '01a2b06e-f387-707d-96de-b9dd543a1eec', 1, 'FOR', '2026-12-26 03:39:52.10263+00', '01a2b06e-f36b-70cb-bd3e-11a7a554aa0e', NULL, 'DEVICE'),
	('01a2b06e-f6d8-7058-a77b-6659d7b59dd9', '01a2b06e-f387-707e-91b7-84cf44f1d7fa', 1, 'FOR', '2026-12-26 03:39:52.159447+00', '01a2b06e-f36b-70cd-a411-03d4c047332d', NULL, 'DEVICE'),
	('01a2b06e-f6d8-7058-a77b-6659d7b59dd9', '01a2b06e-f387-707f-a20a-5f26e368b69b', 1, 'FOR', '2026-12-26 03:39:52.192729+00', '01a2b06e-f36b-70cf-a320-d22d5d56de81', NULL, 'DEVICE'),
	('01a2b06e-f6d8-7058-a77b-6659d7b59dd9', '01a2b06e-f387-7080-8c60-d3979fdb7e89', 1, 'FOR', '2026-12-26 03:39:52.228145+00', '01a2b06e-f36b-70d1-b6c4-640753125f83', NULL, 'DEVICE'),
	('01a2b06e-f6d8-7058-a77b-6659d7b59dd9', '01a2b06e-f387-7081-94a4-e42ad4870b9a', 1, 'FOR', '2026-12-26 03:39:52.24603+00', '01a2b06e-f36b-70d3-850f-66b9d0cd7513', NULL, 'DEVICE'),
	('01a2b06e-f6d8-7058-a77b-6659d7b59dd9', '01a2b06e-f387-7082-b3e3-92c49b422c1b', 1, 'AGAINST', '2026-12-26 03:39:52.26747+00', '01a2b06e-f36b-70d5-86f2-99e294727cd7', NULL, 'DEVICE'),
	('01a2b06e-f6d8-7058-a77b-6659d7b59dd9', '01a2b06e-f387-7083-a50a-0038b11fecc7', 1, 'AGAINST', '2026-12-26 03:39:52.299509+00', '01a2b06e-f36b-70d7-bc61-7e2509ada500', NULL, 'DEVICE'),
	('01a2b06e-f8e8-70d5-9d56-c53762e60b0d', '01a2b06e-f387-707a-b7dd-22de52606243', 1, 'FOR', '2026-12-26 03:39:52.491262+00', '01a2b06e-f36b-70c5-8352-34eaaf0ebf68', NULL, 'DEVICE'),
	('01a2b06e-f8e8-70d5-9d56-c53762e60b0d', '01a2b06e-f387-707b-87fc-7d4054fadeec', 1, 'FOR', '2026-12-26 03:39:52.512671+00', '01a2b06e-f36b-70c7-834e-b8f27e23443a', NULL, 'DEVICE'),
	('01a2b06e-f8e8-70d5-9d56-c53762e60b0d', '01a2b06e-f387-707c-a92e-446797ae1e39', 1, 'FOR', '2026-12-26 03:39:52.525205+00', '01a2b06e-f36b-70c9-8f8f-a21d3ec5833a', NULL, 'DEVICE'),
	('01a2b06e-f8e8-70d5-9d56-c53762e60b0d', '01a2b06e-f387-707d-96de-b9dd543a1eec', 1, 'AGAINST', '2026-12-26 03:39:52.543684+00', '01a2b06e-f36b-70cb-bd3e-11a7a554aa0e', NULL, 'DEVICE'),
	('01a2b06e-f8e8-70d5-9d56-c53762e60b0d', '01a2b06e-f387-707e-91b7-84cf44f1d7fa', 1, 'AGAINST', '2026-12-26 03:39:52.562834+00', '01a2b06e-f36b-70cd-a411-03d4c047332d', NULL, 'DEVICE'),
	('01a2b06e-f8e8-70d5-9d56-c53762e60b0d', '01a2b06e-f387-707f-a20a-5f26e368b69b', 1, 'AGAINST', '2026-12-26 03:39:52.574537+00', '01a2b06e-f36b-70cf-a320-d22d5d56de81', NULL, 'DEVICE'),
	('01a2b06e-f8e8-70d5-9d56-c53762e60b0d', '01a2b06e-f387-7080-8c60-d3979fdb7e89', 1, 'AGAINST', '2026-12-26 03:39:52.585468+00', '01a2b06e-f36b-70d1-b6c4-640753125f83', NULL, 'DEVICE'),
	('01a2b06e-f8e8-70d5-9d56-c53762e60b0d', '01a2b06e-f387-7081-94a4-e42ad4870b9a', 1, 'AGAINST', '2026-12-26 03:39:52.601671+00', '01a2b06e-f36b-70d3-850f-66b9d0cd7513', NULL, 'DEVICE'),
	('01a2b06e-f8e8-70d5-9d56-c53762e60b0d', '01a2b06e-f387-7082-b3e3-92c49b422c1b', 1, 'AGAINST', '2026-12-26 03:39:52.616027+00', '01a2b06e-f36b-70d5-86f2-99e294727cd7', NULL, 'DEVICE'),
	('01a2b06e-f8e8-70d5-9d56-c53762e60b0d', '01a2b06e-f387-7083-a50a-0038b11fecc7', 1, 'AGAINST', '2026-12-26 03:39:52.63432+00', '01a2b06e-f36b-70d7-bc61-7e2509ada500', NULL, 'DEVICE');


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


