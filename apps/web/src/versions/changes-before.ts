import type { SettingsVersion } from '@steward/contracts'

/** The best known time of a change. */
export const changeTimeOf = ({ by, at }: SettingsVersion): number => by?.at ?? at

/** Changes that may have been made in the `seconds` before a moment, the newest first. */
export const changesBefore = <Version extends SettingsVersion>(
  versions: readonly Version[],
  moment: number,
  seconds: number,
): Version[] =>
  versions
    .filter((version) => (version.by?.at ?? version.after) <= moment && changeTimeOf(version) >= moment - seconds)
    .toSorted((a, b) => changeTimeOf(b) - changeTimeOf(a))
