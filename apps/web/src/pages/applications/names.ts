import type { GuestRow } from '@steward/contracts'
import type { T } from '../../messages/index.ts'
import { sanitizeInlineName } from '../../ui/index.ts'

const maxNames = 6

export const inline = (name: string): string => sanitizeInlineName(name, 80)

export const guestNameOf = ({ name, id }: Pick<GuestRow, 'name' | 'id'>): string => inline(name ?? id)

/** A longer list ends with a count. */
export const listNames = (names: readonly string[], t: T, max = maxNames): string =>
  names.slice(0, max).map(inline).join(t('comma')) + (names.length > max ? ` +${names.length - max}` : '')
