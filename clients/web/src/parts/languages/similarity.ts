/**
 * Compares short texts by the runs of characters in their words, so that forms of one word match without a dictionary. It
 * notices no negation and nothing between languages: use it to order what a person chooses from, never to choose.
 */

/** Has length 1, or no entry. */
type Vector = ReadonlyMap<string, number>;

/** Returns the candidates, the closest to `examples` first. Equally close ones keep their order. */
export function orderBySimilarity<Candidate>(
  candidates: readonly Candidate[],
  textOf: (candidate: Candidate) => string,
  examples: readonly string[],
  question: string,
): Candidate[] {
  const vectors = vectorsOf([...examples, ...candidates.map(textOf)], question);
  const wanted = vectors.splice(0, examples.length);
  const scoreOf = (vector: Vector): number => wanted.reduce((sum, example) => sum + similarity(example, vector), 0);
  return candidates
    .map((candidate, index) => ({ candidate, score: scoreOf(vectors[index]!) }))
    .sort((a, b) => b.score - a.score)
    .map(({ candidate }) => candidate);
}

/** Returns all pairs of the candidates, the closest first. A score is from 0 to 1. */
export function pairsByCloseness<Candidate>(
  candidates: readonly Candidate[],
  textOf: (candidate: Candidate) => string,
  question: string,
): { pair: [Candidate, Candidate]; score: number }[] {
  const vectors = vectorsOf(candidates.map(textOf), question);
  return candidates
    .flatMap((second, right) =>
      candidates.slice(0, right).map((first, left) => ({
        pair: [first, second] as [Candidate, Candidate],
        score: similarity(vectors[left]!, vectors[right]!),
      })),
    )
    .sort((a, b) => b.score - a.score);
}

/** Returns a vector for each text. What is rare among them weighs more, and what they repeat from the question nothing. */
function vectorsOf(texts: readonly string[], question: string): Vector[] {
  const asked = runsOf(question);
  const all = texts.map((text) => [...runsOf(text)].filter((run) => !asked.has(run)));
  const counts = new Map<string, number>();
  for (const runs of all) for (const run of runs) counts.set(run, (counts.get(run) ?? 0) + 1);
  return all.map((runs) => {
    const weights = runs.map((run) => Math.log((texts.length + 1) / counts.get(run)!));
    const length = Math.sqrt(weights.reduce((sum, weight) => sum + weight * weight, 0));
    return new Map(runs.map((run, index) => [run, weights[index]! / length]));
  });
}

/** From 0 for nothing in common to 1 for the same words. */
function similarity(a: Vector, b: Vector): number {
  let sum = 0;
  for (const [run, weight] of a) sum += weight * (b.get(run) ?? 0);
  return sum;
}

/** Accents, vowel signs, invisible characters, and the line that stretches Arabic words. */
const IGNORED = /[\p{M}\p{Default_Ignorable_Code_Point}\u0640]/gu;
const RUN_LENGTHS = [3, 4, 5];

/** A space marks each end of a word. */
function runsOf(text: string): Set<string> {
  const plain = text.normalize("NFKD").replace(IGNORED, "").toLowerCase();
  const runs = new Set<string>();
  for (const [word] of plain.matchAll(/[\p{L}\p{N}]+/gu)) {
    const marked = ` ${word} `;
    for (const length of RUN_LENGTHS)
      for (let end = length; end <= marked.length; end += 1) runs.add(marked.slice(end - length, end));
  }
  return runs;
}
