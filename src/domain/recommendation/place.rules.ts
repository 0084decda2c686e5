/**
 * The sort key of a paragraph among the paragraphs of the same kind: a list of numbers, compared one by one. [1] comes
 * before [1, 5], and [1, 5] before [2]. A place is created between two neighbours and never changes when other
 * paragraphs are added or removed. Therefore amendments give the same text in whatever order they are adopted.
 *
 * An addition keeps its place when the paragraph before it moves. After a revision by the sponsor, it follows the nearest
 * earlier paragraph that still exists.
 */
export type Place = readonly number[];

export function comparePlaces(one: Place, other: Place): number {
  const length = Math.min(one.length, other.length);
  for (let index = 0; index < length; index += 1) {
    const difference = one[index]! - other[index]!;
    if (difference !== 0) return difference;
  }
  return one.length - other.length;
}

/**
 * Returns a place between `left` and `right`; null means the start or the end. The last number is the number of the
 * amendment. So no two amendments get the same place, and at the same point the lower number comes first.
 */
export function placeBetween(left: Place | null, right: Place | null, number: number): Place {
  if (!left && !right) return [0, number];
  const start = left ?? [];
  const rightExtendsLeft =
    right !== null && right.length > start.length && start.every((part, index) => part === right[index]);
  return rightExtendsLeft ? [...start, right[start.length]! - 1, number] : [...start, number];
}

/**
 * Returns places that follow `place` directly. They come before `next`, and before all places that `placeBetween()` has
 * created after `place` for pending amendments.
 */
export function placesBehind(place: Place, next: Place | null, count: number): Place[] {
  const isExtended = next !== null && next.length > place.length && place.every((part, index) => part === next[index]);
  const gap = Math.min(0, isExtended ? next[place.length]! : 0) - 1_000;
  return Array.from({ length: Math.max(0, count) }, (_, index) => [...place, gap, index]);
}
