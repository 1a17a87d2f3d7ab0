import { isDeepStrictEqual } from 'node:util'
import type { CallReply } from '@steward/pve-client'
import { agentEnabled, type GuestConfig } from '@steward/diagnostics'
import {
  staticIpsOf,
  isSettingEnabled,
  isRawLxcKey,
  guessWebPageFromNotes,
  configuredGuestName,
  groupRawLxcSettings,
  defaultAppUrl,
  findWebPageInNotes,
  type ConfigValues,
} from '@steward/pve-format'
import type { GuestConfigSummary, ClusterState } from '@steward/cluster-state'
import { readingDefinitions, intervalsOf } from '../reading-definitions.ts'
import { recordMissingReading, recordReading, RetrySoonError } from '../reading-store.ts'
import type { RoundResults } from '../round-results.ts'
import { forbiddenRetryMs } from '../scheduler/backoff.ts'
import type { PollingRound, RoundContext, PollTarget } from '../scheduler/round.ts'
import { isNodeReadable } from '../sources/node-views.ts'
import { isGuestRunningSteward } from '../sources/own-machine.ts'

/** PVE has no call that lists configurations, so they are read one by one. */
export const configRound: PollingRound = {
  id: 'guestConfigs',
  section: 'guestConfigs',
  // A change that PVE has a task for is read at once.
  everySec: intervalsOf(readingDefinitions.guestConfigs),
  // PVE has no task for a change of a container, so that it is only noticed here.
  everySecOfFew: { watched: readingDefinitions.guestConfigs.everySec, idle: readingDefinitions.guestConfigs.everySec },
  refusedRetryMs: forbiddenRetryMs * 10,
  targets: ({ clusterState, gathered }) => configTargets(clusterState, gathered),
  read: readConfig,
}

/**
 * `/pending` returns both the current configuration and the changes that wait for the next start. "off on purpose"
 * needs the first, the rules need both.
 */
export async function fetchGuestConfig(
  { api, signal }: Pick<RoundContext, 'api' | 'signal'>,
  { kind, node, vmid }: { kind: 'qemu' | 'lxc'; node: string; vmid: number },
  last: GuestConfig | undefined,
  rows?: CallReply<'qemuPending'>,
): Promise<GuestConfig> {
  const at = { node, vmid }
  const found = parsePendingConfig(
    rows ?? (await api.call(kind === 'qemu' ? 'qemuPending' : 'lxcPending', at, { signal })).data,
  )
  if (kind === 'qemu') return found
  // `/pending` leaves out a container's raw lines, so they need a second request whenever its file has changed.
  const raw =
    unchangedRawLines(last?.values, found.values) ??
    groupRawLxcSettings((await api.call('lxcConfig', at, { signal })).data.lxc ?? [])
  return { ...found, values: { ...found.values, ...raw } }
}

async function readConfig({ id, due = '' }: PollTarget, { api, signal, clusterState, gathered, nowSec }: RoundContext) {
  const guest = clusterState.guests.get(id)
  if (!guest) return
  const readingSet = gathered.inputs.guestConfigs
  const last = readingSet.read.get(id)?.value
  const verified = gathered.verifiedConfigs.get(id)
  gathered.verifiedConfigs.delete(id)
  const rows = verified?.readAt === nowSec() ? verified.rows : undefined
  const config = await fetchGuestConfig({ api, signal }, guest, last, rows).catch((error: unknown) => {
    recordMissingReading(readingSet, id, error)
    throw error
  })
  const { values } = config
  if (isIncompleteConfigLock(values['lock'])) throw new RetrySoonError(`${id} is still being created`)
  recordReading(readingSet, id, {
    value: config,
    readAt: nowSec(),
    call: `GET /nodes/${guest.node}/${guest.kind}/${id}/pending`,
  })
  gathered.configReadAs.set(id, due)
  const addresses = (guest.template ? [] : staticIpsOf(values)).map((text) => ({ text, toldAt: null }))
  // What the guest reported before this change must not hide its new address.
  if (!isDeepStrictEqual(gathered.guestConfigs.get(id)?.addresses ?? addresses, addresses))
    gathered.reportedAddresses.delete(id)
  gathered.guestConfigs.set(id, {
    startsAtBoot: !guest.template && isSettingEnabled(values, 'onboot'),
    addresses,
    webPage: guest.template ? undefined : webPageHints(values),
    runsSteward: isGuestRunningSteward(values),
    readAt: nowSec(),
  })
  if (agentEnabled(config) && !guest.template) gathered.agentEnabled.add(id)
  else gathered.agentEnabled.delete(id)
}

function webPageHints(values: ConfigValues): GuestConfigSummary['webPage'] {
  const [notes, name] = [values['description'] ?? '', configuredGuestName(values) ?? '']
  const hints = {
    written: findWebPageInNotes(notes),
    likely: guessWebPageFromNotes(notes, name),
    usual: defaultAppUrl(name),
  }
  return (hints.written ?? hints.likely ?? hints.usual) === null ? undefined : hints
}

const unchangedRawLines = (last: ConfigValues | undefined, { digest }: ConfigValues): ConfigValues | null =>
  last && digest !== undefined && last['digest'] === digest
    ? Object.fromEntries(Object.entries(last).filter(([key]) => isRawLxcKey(key)))
    : null

/**
 * The configuration and its pending changes in the reply of `/pending`. PVE's order is random, and objects with the same
 * keys only share their structure if these come in the same order, which saves megabytes with thousands of guests.
 */
const parsePendingConfig = (rows: CallReply<'qemuPending'>): GuestConfig => ({
  values: Object.fromEntries(
    rows
      .flatMap((row): [string, string][] => (row.value === undefined ? [] : [[row.key, row.value]]))
      .toSorted(([a], [b]) => (a < b ? -1 : 1)),
  ),
  pending: rows.filter((row) => row.pending !== undefined || row.delete !== undefined),
})

/** If a boot has left a guest off, `onboot` was probably turned off since the last reading. */
function noteSkippedAtBoot({ tasks, guests }: ClusterState, { guestConfigs, changedAt }: RoundResults): void {
  for (const { id, node, state, lostWithNode } of guests.values()) {
    const config = lostWithNode && state === 'stopped' ? guestConfigs.get(id) : undefined
    if (!config?.startsAtBoot) continue
    for (const task of tasks.values())
      if (task.type === 'startall' && task.node === node && task.endedAt !== null && task.endedAt > config.readAt)
        changedAt.set(id, Math.max(task.endedAt, changedAt.get(id) ?? 0))
  }
}

function noteChanges(clusterState: ClusterState, gathered: RoundResults): void {
  const { changedAt } = gathered
  noteSkippedAtBoot(clusterState, gathered)
  for (const { type, subject, endedAt, state } of clusterState.tasks.values())
    // A start often fails because of a change that had no task.
    if (
      endedAt !== null &&
      (configChangingTaskPattern.test(type) || (state === 'failed' && /^(qm|vz)start$/.test(type)))
    )
      changedAt.set(subject, Math.max(endedAt, changedAt.get(subject) ?? 0))
}

/** Changes whenever there is a new reason to read the configuration; empty if there has been none. */
function dueOf(id: string, { changedAt, outdatedAt }: RoundResults): string {
  if (!changedAt.has(id) && !outdatedAt.has(id)) return ''
  return [changedAt.get(id), outdatedAt.get(id)].filter((at) => at !== undefined).join(' ')
}

/** Stopped guests first: only their lists show a value from the configuration. */
function configTargets(clusterState: ClusterState, gathered: RoundResults): PollTarget[] {
  noteChanges(clusterState, gathered)
  const readable = [...clusterState.guests.values()].filter(
    (guest) => !isIncompleteConfigLock(guest.lock) && isNodeReadable(clusterState.nodes.get(guest.node)),
  )
  return [
    ...readable.filter((guest) => guest.state === 'stopped'),
    ...readable.filter((guest) => guest.state !== 'stopped'),
  ].map(({ id }) => {
    const due = dueOf(id, gathered)
    return due === '' ? { id } : { id, due }
  })
}

/**
 * Whether a lock means that the guest is still being created. Its configuration is incomplete: disks, password and keys
 * are added last.
 */
export const isIncompleteConfigLock = (lock: string | null | undefined) =>
  lock === 'clone' || lock === 'create' || lock === 'restore'

/** Guests whose last configuration no longer counts: they are being made, or were changed since it was read. */
export function outdatedConfigs(clusterState: ClusterState, gathered: RoundResults): Set<string> {
  noteChanges(clusterState, gathered)
  const outdated = new Set<string>()
  for (const { id, node, lock } of clusterState.guests.values()) {
    const readAs = gathered.configReadAs.get(id)
    const hasChanged = readAs !== undefined && readAs !== dueOf(id, gathered)
    if (isIncompleteConfigLock(lock) || (hasChanged && isNodeReadable(clusterState.nodes.get(node)))) outdated.add(id)
  }
  return outdated
}

/** After one of these tasks a configuration is read at once. */
export const configChangingTaskPattern =
  /^(qmconfig|resize|move_volume|qmmove|qmtemplate|(qm|vz)(create|restore|rollback))$/
