import type { ZfsPoolDetails } from '../replies.ts'
import { parseZfsSize } from './zfs-datasets.ts'

type Row = NonNullable<ZfsPoolDetails['children']>[number]

export type ZfsMember = {
  /** What `zpool` calls it: a path, or the GUID of a missing disk. */
  name: string
  /** For a missing disk, its former path. */
  path: string
  state: string
  /** PVE turns `1.2K` into 1.2, so the counts say no more than this. */
  hasErrors: boolean
  /** Whether it is still being filled. */
  isResilvering: boolean
}

export type ZfsVdev = {
  /** `single`, `mirror`, `raidz1` and so on. */
  kind: string
  /** The pool survives without its log, cache and spares. */
  role: 'data' | 'logs' | 'cache' | 'spares'
  /** How many of its slots may fail. */
  parity: number
  /** A slot has several members while a disk is being replaced or a spare is in use. */
  slots: ZfsMember[][]
}

export const formerPathIn = (msg: string): string | undefined => /\bwas (\/\S+)/.exec(msg)?.[1]

function membersOf({ name, state = '', msg = '', read = 0, write = 0, cksum = 0, children = [] }: Row): ZfsMember[] {
  // ZFS only marks the new disk once it has written to it.
  if (name.startsWith('replacing-'))
    return children.flatMap(membersOf).map((member, index) => ({ ...member, isResilvering: index > 0 }))
  if (children.length > 0) return children.flatMap(membersOf)
  const path = formerPathIn(msg) ?? name
  return [{ name, path, state, hasErrors: read + write + cksum > 0, isResilvering: msg.includes('resilver') }]
}

function vdevOf(row: Row, role: ZfsVdev['role']): ZfsVdev {
  const [kind, level] = /^(?:mirror|(?:raidz|draid)(\d))/.exec(row.name) ?? []
  if (kind === undefined || !row.children) return { kind: 'single', role, parity: 0, slots: [membersOf(row)] }
  return { kind, role, parity: Number(level ?? row.children.length - 1), slots: row.children.map(membersOf) }
}

/** The first section is the pool itself. `special` and `dedup` hold data that it cannot do without. */
export const parseZfsVdevs = ({ children = [] }: Pick<ZfsPoolDetails, 'children'>): ZfsVdev[] =>
  children.flatMap((section, index) => {
    const role = (['logs', 'cache', 'spares'] as const).find((name) => index > 0 && name === section.name)
    return (section.children ?? []).map((row) => vdevOf(row, role ?? 'data'))
  })

/** A pool only remembers its last scrub or resilver. */
export type ZfsScan = {
  kind: 'scrub' | 'resilver'
  state: 'running' | 'paused' | 'canceled' | 'finished'
  /** When it reached this state. */
  at: number | null
  /** What could not be repaired. */
  errors: number | null
  /** What a scrub has rewritten from a good copy. */
  repairedBytes: number | null
  percent: number | null
}

const months = 'JanFebMarAprMayJunJulAugSepOctNovDec'

function timeIn(text: string, utcOffsetSec: number): number | null {
  const [, month = '', day, time, year] = /(?:on|since) \w{3} (\w{3}) +(\d\d?) ([\d:]{8}) (\d{4})/.exec(text) ?? []
  const monthNumber = String(months.indexOf(month) / 3 + 1).padStart(2, '0')
  const local = Date.parse(`${year}-${monthNumber}-${day?.padStart(2, '0')}T${time}Z`)
  return Number.isNaN(local) ? null : local / 1000 - utcOffsetSec
}

/** The `scan` of `zpool status`, whose times are the node's local ones. null if it is not understood. */
export function parseZfsScan(text: string | undefined, utcOffsetSec = 0): ZfsScan | 'never' | null {
  if (text === undefined || text.startsWith('none requested')) return 'never'
  const [, kind, verb] = /^(scrub|resilver)(?: \(\S+\))?(ed| repaired| in progress| paused| canceled)/.exec(text) ?? []
  if (verb === undefined) return null
  const stopped = (['paused', 'canceled'] as const).find((state) => verb.endsWith(state))
  const errors = / with (\d+) errors/.exec(text)?.[1]
  const percent = / (\d+)(?:[.,]\d+)?% done/.exec(text)?.[1]
  return {
    kind: kind === 'scrub' ? 'scrub' : 'resilver',
    state: stopped ?? (verb === ' in progress' ? 'running' : 'finished'),
    at: timeIn(text, utcOffsetSec),
    errors: errors === undefined ? null : Number(errors),
    repairedBytes: parseZfsSize(/^scrub repaired (\S+)/.exec(text)?.[1] ?? /(\S+) repaired,/.exec(text)?.[1]),
    // Data that is written meanwhile can take it past 100.
    percent: percent === undefined ? null : Math.min(100, Number(percent)),
  }
}

/** Whether the `errors` of `zpool status` say that data is lost. The pool stays ONLINE then. */
export const hasLostZfsData = (errors: string | undefined): boolean =>
  /^(?:[1-9]\d* data errors?|Permanent errors)/.test(errors ?? '')

/** Whether a storage's error says that PVE could not import its pool. */
export const isImportError = (error = ''): boolean => /cannot import|can be imported|no such pool/.test(error)

/** Whether that is because another system used the pool last. */
export const isForeignPoolError = (error: string | null): boolean =>
  /from another system|can be imported/.test(error ?? '')
