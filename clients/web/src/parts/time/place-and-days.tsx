import { days } from "../../messages/formats.js";

interface PlaceAndDaysProps {
  /** Empty if the conference has none. */
  readonly city: string;
  readonly startsOn: string;
  readonly endsOn: string;
}

/** Where and when a conference takes place. */
export function PlaceAndDays({ city, startsOn, endsOn }: PlaceAndDaysProps) {
  return (
    <>
      {city && (
        <>
          <bdi>{city}</bdi>
          {" · "}
        </>
      )}
      {days(startsOn, endsOn)}
    </>
  );
}
