import { removeCpuLimit, removeDiskLimits, removeRateLimit } from '@steward/causes/repairs'
import { isDataDisk, parseDisks, parseNetworks, type Disk } from '@steward/pve-format'
import { cause, failedOr, isExplanation, ok, settingLines, type Cause, type Outcome } from '../result.ts'
import { formatRate, mib, localize } from '../text.ts'
import { coresUsedOf, driveLoadOf, notMeasured, saturated, waitsFor, type SlowFacts } from './load.ts'

/** Use far above a limit means that the limit is newer than the measurement. */
const isAt = (used: number | undefined, limit: number, from = saturated): boolean =>
  used !== undefined && used >= limit * from && used <= limit * 1.5

function cpuLimitCauses({ guest, load }: SlowFacts): Cause[] {
  const { cpulimit, cores = guest.kind === 'lxc' ? 'Infinity' : '1', sockets = '1' } = guest.config
  const limit = Number(cpulimit)
  if (!limit || limit >= Number(cores) * Number(sockets)) return []
  const used = coresUsedOf(load)
  const isReached = isAt(used, limit, waitsFor(load, 'cpu') ? 0.6 : saturated)
  const more = { evidence: settingLines(guest, 'cpulimit', 'cores'), repairs: removeCpuLimit(guest.vmid) }
  return [cause('cpu-limit', isReached ? 'certain' : 'hint', { limit, used: used?.toFixed(2) ?? notMeasured }, more)]
}

function diskLimitCauses(facts: SlowFacts, { key, options }: Disk): Cause[] {
  const { guest, load } = facts
  const drive = driveLoadOf(facts, key)
  const limits = Object.entries(options).flatMap(([name, value]) => {
    const [, unit, direction] = /^(mbps|bps|iops)(?:_(rd|wr))?$/.exec(name) ?? []
    if (!unit || !Number(value)) return []
    const [read, write] =
      unit === 'iops'
        ? [drive?.reads, drive?.writes]
        : [drive?.readBytes ?? load['diskread'], drive?.writeBytes ?? load['diskwrite']]
    const used = direction === 'rd' ? read : direction === 'wr' || read === undefined ? write : read + (write ?? 0)
    const limit = Number(value) * (unit === 'mbps' ? mib : 1)
    const format = unit === 'iops' ? (count: number) => `${Math.round(count)} IOPS` : formatRate
    // A few large requests make a short sample coarse.
    return {
      isReached: isAt(used, limit, drive ? 0.6 : saturated),
      limit: format(limit),
      used: used === undefined ? notMeasured : format(used),
    }
  })
  const found = limits.find(({ isReached }) => isReached) ?? limits[0]
  if (!found) return []
  const more = { evidence: settingLines(guest, key), repairs: removeDiskLimits(guest.vmid, key) }
  return [
    cause(
      'disk-limit',
      found.isReached ? 'certain' : 'hint',
      { disk: key, limit: found.limit, used: found.used },
      more,
    ),
  ]
}

const rateLimitCauses = ({ guest, load: { netin, netout } }: SlowFacts): Cause[] =>
  parseNetworks(guest.config).flatMap(({ key, options }) => {
    const limit = Number(options['rate']) * mib
    if (!limit) return []
    const used = netin === undefined ? undefined : Math.max(netin, netout ?? 0)
    const values = { card: key, limit: formatRate(limit), used: used === undefined ? notMeasured : formatRate(used) }
    const more = { evidence: settingLines(guest, key), repairs: removeRateLimit(guest.vmid, key) }
    return cause('rate-limit', isAt(used, limit) ? 'certain' : 'hint', values, more)
  })

const limitCauses = (facts: SlowFacts): Cause[] => [
  ...cpuLimitCauses(facts),
  ...parseDisks(facts.guest.config)
    .filter(isDataDisk)
    .flatMap((disk) => diskLimitCauses(facts, disk)),
  ...rateLimitCauses(facts),
]

/** These come first, because waiting at a limit looks exactly like slow hardware. */
export function checkLimits(facts: SlowFacts): Outcome {
  const { guest, formerConfigs } = facts
  const lines = settingLines(guest, ...Object.keys(guest.config))
  const remedy = localize('changed-since')
  const former = formerConfigs
    ?.flatMap((config) => limitCauses({ ...facts, guest: { ...guest, config } }).filter(isExplanation))
    .map((found) => (lines.includes(found.evidence[0] ?? '') ? found : { ...found, remedy, repairs: [] }))
  return failedOr(former ?? limitCauses(facts), ok(localize('none-set')))
}
