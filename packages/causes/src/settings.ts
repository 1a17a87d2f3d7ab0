import { type Disk, isNetworkKey, parseDisks, parseNetwork } from '@steward/pve-format'
import type { Context, Knowledge, Values } from './context.ts'

/** The drives that a start opens. */
export const disksOf = ({ guest }: Knowledge): Disk[] =>
  parseDisks(guest?.config ?? {}).filter(({ role }) => role !== 'unused')

export const cardsOf = ({ guest }: Knowledge): ReturnType<typeof parseNetwork>[] =>
  Object.entries(guest?.config ?? {}).flatMap(([key, line]) => (isNetworkKey(key) ? [parseNetwork(key, line)] : []))

/** The guest's settings that have this value as one of their parts. */
export const keysUsing = ({ guest }: Knowledge, value: string | number | undefined): string[] =>
  Object.entries(guest?.config ?? {}).flatMap(([key, line]) =>
    !/^(?:unused\d+|description|tags|name|hostname)$/.test(key) && line.split(/[,=]/).includes(String(value))
      ? [key]
      : [],
  )

/** For `refine`: adds `key`, the setting that uses a captured value. */
export const withKeyOf =
  (name: string) =>
  (context: Context): Values => {
    const [key] = keysUsing(context, context.values[name])
    return key === undefined ? {} : { key }
  }

/** For `isGone`: the missing volume or path is back, or the guest no longer uses it. */
export const isBackOrUnused =
  (name: string) =>
  (context: Context): boolean => {
    const value = String(context.values[name])
    if (context.exists?.[value]) return true
    const isStarting = /start$/.test(String(context.values['taskType']))
    return isStarting && context.guest !== undefined && keysUsing(context, value).length === 0
  }
