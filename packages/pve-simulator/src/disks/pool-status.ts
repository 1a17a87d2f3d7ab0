import { mib, type Member, type Pool } from './model.ts'

type Row = {
  name: string
  state: string
  read: number
  write: number
  cksum: number
  msg: string
  leaf: number
  children?: Row[]
}

export const isScanning = ({ scan }: Pool, now: number): boolean => scan !== null && now < scan.until

function printTime(time: number): string {
  const [weekday = '', day, month, year, clock] = new Date(time).toUTCString().split(' ')
  return `${weekday.slice(0, 3)} ${month} ${String(Number(day)).padStart(2)} ${clock} ${year}`
}

export function scanText({ scan, alloc, errors = '', repaired }: Pool, now: number): string | undefined {
  if (!scan) return undefined
  const { kind, from, until } = scan
  const size = (share: number) => `${((alloc * share) / 1024 ** 3).toFixed(0)}G`
  if (now >= until) {
    const result =
      kind === 'scrub' ? `scrub repaired ${repaired ? `${Math.ceil(repaired / mib)}M` : '0B'}` : `resilvered ${size(1)}`
    const duration = new Date(until - from).toISOString().slice(11, 19)
    return `${result} in ${duration} with ${Number.parseInt(errors) || 0} errors on ${printTime(until)}`
  }
  const share = (now - from) / (until - from)
  const work = kind === 'scrub' ? '0B repaired' : `${size(share)} resilvered`
  return `${kind} in progress since ${printTime(from)} ${size(1)} / ${size(1)} scanned, ${size(share)} / ${size(1)} issued at 180M/s ${work}, ${(share * 100).toFixed(2)}% done, no estimated completion time`
}

const leaf = (member: Omit<Member, 'replacement'>): Row => ({
  read: 0,
  write: 0,
  cksum: 0,
  msg: '',
  ...member,
  leaf: 1,
})
const branch = (name: string, state: string, children: Row[]): Row => ({ ...leaf({ name, state }), leaf: 0, children })

/** The `config` of `zpool status -P`, as PVE parses it. */
export function vdevTree({ name, health, members, layout = 'mirror' }: Pool): Row {
  const rows = members.map(({ replacement, ...member }, index) =>
    replacement === undefined
      ? leaf(member)
      : branch(`replacing-${index}`, health, [leaf(member), leaf({ name: replacement, state: 'ONLINE' })]),
  )
  return branch(name, health, rows.length < 2 || layout === 'stripe' ? rows : [branch(`${layout}-0`, health, rows)])
}

const printRow = (row: Row, indent: string): string[] => [
  `\t${(indent + row.name.replace(/.*\//, '')).padEnd(56)} ${row.state.padEnd(8)} ${[row.read, row.write, row.cksum].join('     ')}  ${row.msg}`.trimEnd(),
  ...(row.children ?? []).flatMap((child) => printRow(child, `${indent}  `)),
]

export const printPoolStatus = (pool: Pool, now: number, isVerbose = false): string =>
  [
    `  pool: ${pool.name}`,
    ` state: ${pool.health}`,
    ...(pool.scan ? [`  scan: ${scanText(pool, now)}`] : []),
    `config:\n\n\t${'NAME'.padEnd(56)} STATE READ WRITE CKSUM`,
    ...printRow(vdevTree(pool), ''),
    isVerbose && pool.damaged?.length
      ? `\nerrors: Permanent errors have been detected in the following files:\n\n${pool.damaged.map((path) => `        ${path}\n`).join('')}`
      : `\nerrors: ${pool.errors ?? 'No known data errors'}\n`,
  ].join('\n')

export const foreignPoolError = ({ name }: Pool): string =>
  `cannot import '${name}': pool was previously in use from another system.`
