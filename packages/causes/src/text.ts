import type { LocalizedText } from '@steward/contracts'
import { replaceUnprintable } from '@steward/pve-format'
import type { Values } from './context.ts'

export type Translations = readonly [en: string, zh: string]

const maxValueLength = 120
const placeholder = /\{\{(\w+)\}\}/g

/** Replaces each `{{name}}` once, so that a value that looks like a placeholder stays text. */
const fill = (template: string, values: Values): string =>
  template.replaceAll(placeholder, (_, name: string) =>
    replaceUnprintable(String(values[name] ?? '?'), '').slice(0, maxValueLength),
  )

export const localize = ([en, zh]: Translations, values: Values = {}): LocalizedText => ({
  en: fill(en, values),
  'zh-CN': fill(zh, values),
})

/** A value that a shell could read as an option or as syntax is replaced by its name in capitals. */
export const fillCommand = (template: string, values: Values): string =>
  template.replaceAll(placeholder, (_, name: string) => {
    const value = String(values[name] ?? '')
    return /^[\w/][\w/.:@+-]{0,200}$/.test(value) && !value.includes('..') ? value : name.toUpperCase()
  })

/** A text as parameters of a message. Translators pick the language; see `localizeParams`. */
export const toParams = (name: string, text: LocalizedText): Record<string, string> => ({
  [name]: text.en,
  [`${name}.zh-CN`]: text['zh-CN'],
})
