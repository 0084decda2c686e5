const PATHS = {
  check: "M5 12.5l4.5 4.5L19 7.5",
  warning: "M12 3a9 9 0 1 0 0 18a9 9 0 1 0 0-18M12 7.5v5.5M12 16.4v.1",
  forward: "M9 5l7 7-7 7",
  back: "M15 5l-7 7 7 7",
  down: "M6 9l6 6 6-6",
  plus: "M12 5v14M5 12h14",
  minus: "M5 12h14",
  more: "M5 12h.1M12 12h.1M19 12h.1",
  pen: "M4 20l1-4.5L16.5 4 20 7.5 8.5 19z",
  search: "M11 4.5a6.5 6.5 0 1 0 0 13a6.5 6.5 0 1 0 0-13M16 16l4.5 4.5",
  now: "M12 9a3 3 0 1 0 0 6a3 3 0 1 0 0-6M12 3a9 9 0 1 0 0 18a9 9 0 1 0 0-18",
  list: "M5 6.5h14M5 12h14M5 17.5h9",
  speaker: "M12 3a3 3 0 0 1 3 3v5a3 3 0 0 1-6 0V6a3 3 0 0 1 3-3M5.5 11.5a6.5 6.5 0 0 0 13 0M12 18v3",
  person: "M12 4a4 4 0 1 0 0 8a4 4 0 1 0 0-8M4.5 20.5c.7-3.8 3.7-5.5 7.5-5.5s6.8 1.7 7.5 5.5",
  people:
    "M9 5a3.5 3.5 0 1 0 0 7a3.5 3.5 0 1 0 0-7M2.5 19.5c.6-3.4 3.2-5.2 6.5-5.2s5.9 1.8 6.5 5.2M15.5 5.3a3.5 3.5 0 0 1 0 6.4M18 14.9c1.9.8 3.1 2.4 3.5 4.6",
  idea: "M9.5 20.5h5M9 17v-2a6 6 0 1 1 6 0v2z",
  bars: "M6 20v-8M12 20V4M18 20V8",
  page: "M6 3h8l4 4v14H6zM9.5 12h5M9.5 16h5",
  ballot: "M7 14V4h10v10M3.5 14h17v6h-17zM9.8 9l1.6 1.6 2.8-3.2",
  bell: "M6 16.5V11a6 6 0 0 1 12 0v5.5l1.5 2h-15zM10 21.5h4",
  download: "M12 4v11M7 10.5l5 5 5-5M5 20h14",
  calendar: "M4 6h16v14H4zM4 10.5h16M8.5 3.5v4M15.5 3.5v4",
  comment: "M4 5h16v11H10l-4 4v-4H4z",
  pause: "M9 6v12M15 6v12",
  screen: "M3.5 5h17v11h-17zM9 20h6M12 16v4",
} as const;

export type IconName = keyof typeof PATHS;

/** A symbol beside a text. It says nothing that the text does not say. */
export function Icon({ name }: { readonly name: IconName }) {
  const turns = name === "forward" || name === "back";
  return (
    <svg className={turns ? "icon turns" : "icon"} viewBox="0 0 24 24" aria-hidden="true" focusable="false">
      <path d={PATHS[name]} />
    </svg>
  );
}
