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
    const isStarting = String(context.values['taskType']).endsWith('start')
    return isStarting && context.guest !== undefined && keysUsing(context, value).length === 0
  }

/** For `refine`: adds `key`, if only one setting of this kind exists, or only one contains the captured `device`. */
export const withOnlyKey =
  (kind: RegExp) =>
  ({ guest, values }: Context): Values => {
    if (values['key'] !== undefined) return {}
    const all = Object.entries(guest?.config ?? {}).filter(([key, line]) => kind.test(key) && line !== 'socket')
    // PVE reports a PCI address with its domain and function, which the setting may leave out.
    const device = String(values['device'] ?? '').replaceAll(/^0000:|\.\d$/g, '')
    const [only, ...others] = all.filter(([, line]) => line.includes(device))
    return only && others.length === 0 ? { key: only[0] } : {}
  }

/** For `isGone`: the guest has no setting of this kind any more. */
export const hasNo =
  (kind: RegExp) =>
  ({ guest }: Knowledge): boolean =>
    guest !== undefined && !Object.keys(guest.config).some((key) => kind.test(key))
