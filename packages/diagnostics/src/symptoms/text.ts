import type { LocalizedText } from '@steward/contracts'
import { inEachLanguage, localizeString, mapText, type Localize } from '@steward/messages'
import { replaceUnprintable, formatDisplaySize } from '@steward/pve-format'
import type { TopologyGuest } from '@steward/verdicts/dependencies'
import { symptomStrings } from '../messages/symptoms.ts'

export type SymptomKey = keyof typeof symptomStrings.en

/** Names and log lines come from guests, and end up in terminals and notifications. */
export const printable = (value: string): string => replaceUnprintable(value, ' ').slice(0, 400)

/** Names, addresses and numbers are the same in all languages. */
export const text = (value: string): LocalizedText => inEachLanguage(() => printable(value))

export const localize: Localize<typeof symptomStrings.en> = (key, ...[values]) =>
  mapText(localizeString(symptomStrings, key, values), printable)

export const nameOf = ({ name, isHidden }: Pick<TopologyGuest, 'name' | 'isHidden'>): LocalizedText =>
  isHidden ? localize('another-guest') : text(name)

export const mib = 1024 ** 2
export const formatRate = (bytesPerSec: number): string => `${formatDisplaySize(bytesPerSec)}/s`
export const percentOf = (share: number): number => Math.round(share * 100)
