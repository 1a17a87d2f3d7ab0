import type { BackupJobRow, GuestAccess } from '@steward/contracts'
import { formatDateTime, formatSize } from '../../../format/index.ts'
import { localeOf, type T } from '../../../messages/index.ts'
import { sanitizeInlineName, type ResultLine } from '../../../ui/index.ts'
import { jobNameOf } from '../../backups/index.ts'
import { namesOf, type CheckedGuest, type ResultGuest } from './result-guests.ts'

export function agentLines(guests: readonly CheckedGuest[], t: T): ResultLine[] {
  // A system that has yet to be installed has no agent.
  const selected = guests.filter(({ access }) => access.agent !== null && access.installer === null)
  const silent = selected.filter(({ access }) => access.agent === 'silent')
  if (selected.length === 0) return []
  if (silent.length === 0) return [{ mark: 'ok', text: t('run:agentAnswers', namesOf(selected, t)) }]
  return silent.every(({ access }) => access.isBooting)
    ? [{ mark: 'busy', text: t('run:agentWaiting', namesOf(silent, t)), small: t('run:agentWaitingWhy') }]
    : [{ mark: 'warn', text: t('run:agentSilent', namesOf(silent, t)) }]
}

const identifiers = {
  address: ({ address }: GuestAccess) => address,
  machineId: ({ identity }: GuestAccess) => identity?.machineId,
  hostKey: ({ identity }: GuestAccess) => identity?.hostKey,
}

/** Clones of a template that was not cleaned are identical where they must differ. */
export function identityLines(guests: readonly CheckedGuest[], t: T): ResultLine[] {
  const shared = (['address', 'machineId', 'hostKey'] as const).flatMap((name) =>
    [...Map.groupBy(guests, ({ access }) => identifiers[name](access))].flatMap(([value, same]): ResultLine[] =>
      value && same.length > 1 ? [{ mark: 'warn', text: t(`run:shared-${name}`, namesOf(same, t)) }] : [],
    ),
  )
  const isKnown = guests.length > 1 && guests.every(({ access }) => access.identity && access.address)
  return shared.length === 0 && isKnown ? [{ mark: 'ok', text: t('run:ownIdentity') }] : shared
}

export const jobOfAll = (
  guests: readonly { vmid: number }[],
  jobs: readonly BackupJobRow[],
): BackupJobRow | undefined =>
  jobs.find((job) => job.isEnabled && guests.every(({ vmid }) => job.guests.includes(vmid)))

export function backupLines(guests: readonly CheckedGuest[], jobs: readonly BackupJobRow[], t: T): ResultLine[] {
  const job = guests.length > 0 ? jobOfAll(guests, jobs) : undefined
  if (!job) return []
  const small =
    job.nextRun === null ? undefined : t('run:nextBackup', { time: formatDateTime(job.nextRun, localeOf(t)) })
  return [{ mark: 'ok', text: t('run:inJob', { job: jobNameOf(job) }), small }]
}

/** Where a guest is, and what happens to a new one without the user. */
export function factsOf({ vmid, row, access }: ResultGuest, jobs: readonly BackupJobRow[], t: T): string {
  const node = access?.node ?? row?.node
  const backupAt = jobOfAll([{ vmid }], jobs)?.nextRun
  return [
    node && t('run:factNode', { node: sanitizeInlineName(node, 63) }),
    access?.settings.startsAtBoot && access.state !== 'template' && t('run:factBoot'),
    backupAt && t('run:factBackup', { time: formatDateTime(backupAt, localeOf(t)) }),
  ]
    .filter(Boolean)
    .join(' · ')
}

/** The settings that all new guests have in common. */
export function settingLines(guests: readonly CheckedGuest[], t: T): ResultLine[] {
  const [first = [], ...others] = guests.map(({ access }) => describeSettings(access.settings, t))
  return first.filter(({ text, small }) =>
    others.every((lines) => lines.some((line) => line.text === text && line.small === small)),
  )
}

function describeSettings(settings: GuestAccess['settings'], t: T): ResultLine[] {
  const { image, isLinked, cores, memoryBytes, disk, bridge, hasStaticAddress, gateway } = settings
  const lines: ResultLine[] = []
  const linked = isLinked ? t('run:linkedClone') : undefined
  if (image !== null) lines.push({ text: image, small: linked })
  else if (linked) lines.push({ text: linked })
  if (cores !== null && memoryBytes !== null)
    lines.push({
      text: t('run:coresAndMemory', { count: cores, memory: formatSize(memoryBytes) }),
      small: disk ? t('run:diskOn', { size: formatSize(disk.bytes), storage: disk.storage }) : undefined,
    })
  if (bridge !== null)
    lines.push({
      text: t(hasStaticAddress ? 'run:staticOn' : 'run:connectedTo', { bridge: sanitizeInlineName(bridge) }),
      small: gateway === null ? undefined : t('run:gatewayIs', { gateway: sanitizeInlineName(gateway) }),
    })
  return lines
}
