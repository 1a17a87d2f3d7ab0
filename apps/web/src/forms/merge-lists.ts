/** Applies the user's ticks to the latest list, so that what others have added or removed meanwhile stays so. */
export function mergeLists(
  first: readonly string[],
  chosen: readonly string[],
  latest: readonly string[],
): readonly string[] {
  const kept = chosen.filter((item) => !first.includes(item) || latest.includes(item))
  return [...new Set([...kept, ...latest.filter((item) => !first.includes(item))])]
}
