import { formatString, type Strings } from './format.ts'
import type { Locale } from './locales.ts'

/** The names of a string's placeholders, such as `{{name}}` and `{{count, number}}`. */
export type PlaceholderNames<Text> = Text extends `${string}{{${infer P}}}${infer Rest}`
  ? (P extends `${infer Name},${string}` ? Name : P) | PlaceholderNames<Rest>
  : never

/**
 * A valid translation: it has every English key except the `_one` forms (Chinese has no plural), no other keys, and no
 * placeholder that English lacks.
 */
export type CheckedTranslation<English, Other> = {
  [K in Exclude<keyof English, `${string}_one`>]: K extends keyof Other
    ? [PlaceholderNames<Other[K]>] extends [PlaceholderNames<English[K]>]
      ? string
      : never
    : string
} & { [K in Exclude<keyof Other, keyof English>]: never }

/** Checks a translation at compile time: a missing key, an unknown key or an unknown placeholder is an error. */
export const translationOf =
  <English extends Record<string, string>>() =>
  <const Other extends CheckedTranslation<English, Other>>(texts: Other): Other =>
    texts

type Stem<Key> = Key extends `${infer Head}_${infer Rest}` ? Head | `${Head}_${Stem<Rest>}` : never

/** The keys by which strings are asked for, with and without their context and plural form. */
export type KeyOf<English> = (keyof English & string) | Stem<keyof English>

/** The placeholders of the string for a key. */
export type PlaceholdersOf<English, Key extends string> = PlaceholderNames<
  English[(Key | `${Key}_other`) & keyof English]
>

/** The arguments after a key: a value for each placeholder, and perhaps `count` and `context`. */
export type ValueArguments<Names extends string, Value = unknown> = [Names] extends [never]
  ? [values?: Readonly<Record<string, Value>>]
  : [values: Readonly<Record<Names, Value>> & Readonly<Record<string, Value>>]

export type Translate<English> = <Key extends KeyOf<English>>(
  key: Key,
  ...values: ValueArguments<PlaceholdersOf<English, Key>>
) => string

/** Returns the function that writes these strings in one language. */
export const translatorOf =
  <English extends Strings>(strings: { en: English } & Record<Locale, Strings>, locale: Locale): Translate<English> =>
  (key, ...[values = {}]) =>
    formatString(strings[locale], key, values, locale)
