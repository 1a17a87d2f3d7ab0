import type { LocalizedText } from '@steward/contracts'
import { fill, inEachLanguage, localizerOf, mapText } from '@steward/messages'
import { replaceUnprintable } from '@steward/pve-format'
import type { Values } from './context.ts'
import { explanations, repairLabels } from './messages/index.ts'

export const localize = localizerOf(explanations)

const maxValueLength = 120

/** Fills in values that come from a log, and are therefore cleaned and shortened. */
export const fillText = (template: LocalizedText, values: Values): LocalizedText =>
  mapText(template, (text) =>
    fill(text, (name) => replaceUnprintable(String(values[name] ?? '?'), '').slice(0, maxValueLength)),
  )

export type RepairLabel = keyof typeof repairLabels.en

export const localizeLabel = (label: RepairLabel, values: Values = {}): LocalizedText =>
  fillText(
    inEachLanguage((locale) => repairLabels[locale][label]),
    values,
  )

/** A value that a shell could read as an option or as syntax is replaced by its name in capitals. */
export const fillCommand = (template: string, values: Values): string =>
  fill(template, (name) => {
    const value = String(values[name] ?? '')
    return /^[\w/][\w/.:@+-]{0,200}$/.test(value) && !value.includes('..') ? value : name.toUpperCase()
  })
