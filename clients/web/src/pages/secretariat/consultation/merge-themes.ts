import { isSame } from "../../../parts/forms/rebase.js";
import type { ThemeValues } from "../../../features/consultation/types.js";

/**
 * Lays the user's changes over the themes that a colleague has saved meanwhile. Two themes are the same if their titles are. If both
 * have changed a theme, nothing that one of them has added is lost.
 */
export function mergeThemes(
  seen: readonly ThemeValues[],
  mine: readonly ThemeValues[],
  present: readonly ThemeValues[],
): readonly ThemeValues[] {
  if (isSame(seen, present)) return mine;
  const same = (themes: readonly ThemeValues[], { titles }: ThemeValues): ThemeValues | undefined =>
    themes.find((one) => isSame(one.titles, titles));
  const merged = mine.flatMap((theme) => {
    const [before, now] = [same(seen, theme), same(present, theme)];
    // A colleague has removed the theme. It stays if the user has changed it.
    if (!now) return before && isSame(before, theme) ? [] : [theme];
    const seenIds = before?.delegationIds ?? [];
    const added = theme.delegationIds.filter((id) => !seenIds.includes(id) && !now.delegationIds.includes(id));
    const kept = now.delegationIds.filter((id) => !seenIds.includes(id) || theme.delegationIds.includes(id));
    return [{ ...theme, delegationIds: [...kept, ...added] }];
  });
  const others = present.filter((theme) => !same(mine, theme) && !isSame(same(seen, theme), theme));
  return [...merged, ...others];
}
