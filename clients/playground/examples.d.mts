/** Types for tests; the page itself is plain JavaScript. */
export function readExamples(): readonly {
  readonly name: string;
  readonly group: string;
  readonly about: string;
  readonly kind: string;
  readonly field: string;
  readonly query: string;
  readonly variables: string;
}[];
