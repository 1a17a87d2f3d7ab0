/** Joins class names, skipping falsy values. */
export const cx = (...classNames: readonly (string | false | null | undefined)[]): string =>
  classNames.filter(Boolean).join(' ')
