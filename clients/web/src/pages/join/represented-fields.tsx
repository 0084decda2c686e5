import { useId, useRef } from "react";
import type { AskToJoinInput, OwnRequestFragment } from "../../api/generated/types.js";
import { t, tag } from "../../messages/messages.js";
import { LimitedInput } from "../../parts/forms/limited-field.js";

export interface Typed {
  /** The code of a country, "organisation" or "translator". */
  readonly choice: string;
  readonly organisation: string;
  readonly name: string;
}

interface RepresentedFieldsProps {
  readonly countries: readonly { readonly code: string; readonly name: string }[];
  readonly typed: Typed;
  readonly onType: (typed: Typed) => void;
  /** A finger or the mouse has made a choice that needs no further field. */
  readonly onPicked: () => void;
}

/** Asks for the country, the organisation, or whether somebody translates. */
export function RepresentedFields({ countries, typed, onType, onPicked }: RepresentedFieldsProps) {
  const id = useId();
  const isPointing = useRef(true);
  const { compare } = new Intl.Collator(tag());
  return (
    <>
      <div className="join-field">
        <label htmlFor={id}>{t("join.country")}</label>
        <select
          id={id}
          required
          value={typed.choice}
          onPointerDown={() => (isPointing.current = true)}
          onKeyDown={() => (isPointing.current = false)}
          onChange={({ target }) => {
            onType({ ...typed, choice: target.value });
            // With the keyboard, each arrow key is a change, so the focus must stay.
            if (isPointing.current && target.value !== "organisation") onPicked();
          }}
        >
          <option value="">{t("join.choose")}</option>
          <option value="organisation">{t("join.asOrganisation")}</option>
          <option value="translator">{t("join.asTranslator")}</option>
          {countries
            .toSorted((one, other) => compare(one.name, other.name))
            .map(({ code, name }) => (
              <option key={code} value={code}>
                {name}
              </option>
            ))}
        </select>
      </div>
      {typed.choice === "organisation" && (
        <div className="join-field">
          <label htmlFor={`${id}-organisation`}>{t("join.organisation")}</label>
          <LimitedInput
            id={`${id}-organisation`}
            limit={200}
            required
            dir="auto"
            autoComplete="organization"
            value={typed.organisation}
            onChange={({ target }) => onType({ ...typed, organisation: target.value })}
          />
        </div>
      )}
    </>
  );
}

const NO_COUNTRY = "ZZ";

export function inputOf({ choice, organisation, name }: Typed): Omit<AskToJoinInput, "code"> {
  if (choice === "organisation") return { countryCode: NO_COUNTRY, organisation, name };
  return choice === "translator"
    ? { countryCode: NO_COUNTRY, isTranslator: true, name }
    : { countryCode: choice, name };
}

export function typedOf({ country, organisation, representedCountryCode, name }: OwnRequestFragment): Typed {
  if (organisation) return { choice: "organisation", organisation, name };
  const code = country?.code ?? representedCountryCode ?? "";
  return { choice: code === NO_COUNTRY ? "translator" : code, organisation: "", name };
}
