import type { RunCheck } from '@steward/contracts'
import { isPveTrue } from '@steward/pve-format'
import { block, listChecks, warn, type Permission } from '../define-runbook.ts'
import type { Effect } from '../effect.ts'
import { attachStep } from '../guest/config/attach.ts'
import { bootOrderStep } from '../guest/config/boot-order.ts'
import {
  configChecks,
  readConfigChange,
  readGuestConfig,
  configReadingDefaults,
  type ConfigReadings,
} from '../guest/config/config.ts'
import { configChangeStep, noChange, withoutSizes, withoutUnchangedLines } from '../guest/config/config-change.ts'
import { isDrive } from '../guest/config/config-keys.ts'
import { growthChecks, growthSteps, readDiskGrowth, type DiskGrowthReadings } from '../guest/config/disk.ts'
import { isCdrom } from '../shared/guest/drive-line.ts'
import { notTemplateChecks, unprotectedChecks } from '../shared/guest/checks.ts'
import { requireGuest } from '../shared/guest/read-guest.ts'
import { spaceForDisk, newDiskStorageChecks } from '../hardware/add-disk.ts'
import type { PveReader, StorageNow } from '../pve-reader.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'
import type { WithOptional } from '../stored-readings.ts'
import { diffDesiredState, keysNeedingRestart, type DesiredStateDifference, type NewDisk } from './difference.ts'
import type { DesiredGuestRequest } from './schema.ts'
import { diskOptions, guestDocumentOf, networkOptions } from './state.ts'

export type DesiredStateReadings = ConfigReadings & {
  grow: readonly (DiskGrowthReadings & { disk: string; gib: number })[]
  add: readonly (NewDisk & { to: StorageNow | null })[]
  order: string | null
  orderNow: string | null
  refused: DesiredStateDifference['refused']
  /** The guest was changed since the document was made. */
  isOld: boolean
  isProtected: boolean
  /** Lines that a running guest only applies at its next start. */
  later: readonly string[]
}

export const upgradeDesiredState = (
  old: WithOptional<DesiredStateReadings, keyof typeof configReadingDefaults>,
): DesiredStateReadings => ({
  ...configReadingDefaults,
  ...old,
  grow: old.grow.map((disk: WithOptional<DesiredStateReadings['grow'][number], 'inside'>) => ({
    inside: null,
    ...disk,
  })),
})

export async function readDesiredState(
  { vmid, digest, ...wanted }: DesiredGuestRequest,
  pve: PveReader,
): Promise<DesiredStateReadings> {
  const found = await readGuestConfig(vmid, pve)
  const { guest, next: config } = found
  const { change, grow, add, order, refused }: DesiredStateDifference = guest
    ? diffDesiredState(guest, config, wanted)
    : { change: noChange, grow: [], add: [], order: null, refused: [] }
  const readings = withoutUnchangedLines(await readConfigChange(found, change, pve))
  const storages = guest && add.length > 0 ? await pve.storage.on(guest.node) : []
  const placeOf = (disk: NewDisk): StorageNow | null => {
    const to = storages.find(({ storage }) => storage === disk.storage)
    return to ? { ...to, content: [...to.content] } : null
  }
  return {
    ...readings,
    grow: guest
      ? await Promise.all(
          grow.map(async (entry) => ({ ...entry, ...(await readDiskGrowth(guest, entry.disk, config, pve)) })),
        )
      : [],
    add: add.map((disk) => ({ ...disk, to: placeOf(disk) })),
    order,
    orderNow: config['boot'] ?? null,
    refused,
    isOld: guest !== null && digest !== undefined && digest !== guestDocumentOf(guest.kind, config, guest.node).digest,
    isProtected: isPveTrue(config['protection']),
    later:
      guest?.status === 'running'
        ? [...keysNeedingRestart(guest.kind, readings, config), ...(order === null ? [] : ['boot'])]
        : [],
  }
}

export const differsFromDesiredState = ({ wanted, grow, add, order, refused }: DesiredStateReadings): boolean =>
  Object.keys(wanted).length + grow.length + add.length + refused.length > 0 || order !== null

export const settingsEffects = (readings: DesiredStateReadings): Effect[] =>
  readings.add.map((disk) => spaceForDisk(requireGuest(readings), disk))

export const settingsChecks = (readings: DesiredStateReadings): RunCheck[] => [
  ...configChecks(readings).filter(({ id }) => id !== 'same'),
  ...differenceChecks(readings),
]

export const detachedDisksOf = ({ wanted, before }: DesiredStateReadings): string[] =>
  Object.keys(wanted).filter((key) => wanted[key] === null && isDrive(key) && !isCdrom(before[key] ?? ''))

const listedOptions: ReadonlySet<string> = new Set([...networkOptions, ...diskOptions])
const nameOf = (option: string): string => option.replace(/=.*/, '')

/** Names the cards and options that a document removes, which are easily overlooked in their lines. */
function omissionChecks({ wanted, before }: DesiredStateReadings): RunCheck[] {
  const cards = Object.keys(wanted).filter((key) => /^net\d+$/.test(key))
  const removed = cards.filter((key) => wanted[key] === null)
  const dropped = [...cards, ...Object.keys(wanted).filter(isDrive)].flatMap((key) => {
    const kept = wanted[key]?.split(',').map(nameOf)
    const options = (before[key] ?? '').split(',').filter((option) => listedOptions.has(nameOf(option)))
    return options.flatMap((option) => (kept && !kept.includes(nameOf(option)) ? `${key} ${option}` : []))
  })
  // Advisory, because a scheduled change has been confirmed with these very lines.
  return listChecks(
    removed.length > 0 && warn('cards', say('wanted.cards-removed', { cards: removed.join(', ') })),
    dropped.length > 0 && warn('dropped', say('wanted.options-removed', { options: dropped.join(', ') })),
  ).map((check) => ({ ...check, advisory: true }))
}

function differenceChecks(readings: DesiredStateReadings): RunCheck[] {
  if (!readings.guest) return []
  const detached = detachedDisksOf(readings)
  return listChecks(
    readings.isOld && block('digest', say('wanted.old', { name: readings.guest.name })),
    readings.refused.map(({ at, says }) => block(at, says, 'input')),
    detached.length > 0 && [
      warn('detached', say('wanted.detached', { disks: detached.join(', ') })),
      ...unprotectedChecks(readings.isProtected),
    ],
    omissionChecks(readings),
    readings.add.length > 0 && [
      ...notTemplateChecks(readings),
      ...unprotectedChecks(readings.isProtected && readings.guest.kind === 'lxc'),
    ],
    readings.grow.flatMap((entry) => named(growthChecks(entry, entry), `disks.${entry.disk}.size`)),
    readings.add.flatMap((entry) => named(newDiskStorageChecks(entry, entry.to), `disks.${entry.slot}.storage`)),
    readings.later.length > 0 && warn('later', say('wanted.later', { keys: readings.later.join(', ') })),
  )
}

/** Problems are reported with their place in the document; checks that pass are left out. */
const named = (checks: readonly RunCheck[], at: string): RunCheck[] =>
  checks.filter(({ level }) => level !== 'ok').map((check) => ({ ...check, id: at }))

/**
 * Disks grow first: PVE saves a pending line with the size that the disk had at that moment. The plan's digest only
 * applies to the first step, because each step changes it. A new guest has none.
 */
export function settingsSteps(readings: DesiredStateReadings, digest: string | null = readings.digest): Step[] {
  const guest = requireGuest(readings)
  const { grow, add, order, orderNow } = readings
  const changes = Object.keys(readings.wanted).length > 0
  const drives = Object.fromEntries(add.map(({ slot, line }) => [slot, line]))
  return [
    ...grow.flatMap((entry, at) =>
      growthSteps(guest, entry, { ...entry, ...(at === 0 && digest !== null && { digest }) }).map((step) => ({
        ...step,
        id: `${step.id}-${entry.disk}`,
      })),
    ),
    ...(changes
      ? [
          configChangeStep(
            guest,
            { ...readings, wanted: withoutSizes(readings.wanted) },
            { isFirst: grow.length === 0 },
          ),
        ]
      : []),
    ...(add.length > 0
      ? [
          attachStep({
            guest,
            digest: changes || grow.length > 0 ? null : digest,
            drives,
            title: say('hardware.add-disk', { name: guest.name }),
            source: add.map(({ storage, gib }) => `${storage}, ${gib} GiB`).join('; '),
          }),
        ]
      : []),
    ...(order === null
      ? []
      : [
          {
            ...bootOrderStep(guest, order, say('wanted.order')),
            change: [{ what: 'boot', from: orderNow, to: order }],
          },
        ]),
  ]
}

/** In addition to permissions on the guest: the storages for new disks, and the bridges for network cards. */
export function placesNeeded(
  { vmid, networks }: DesiredGuestRequest,
  { add, grow, order, wanted }: DesiredStateReadings,
): Permission[] {
  const storages = new Set([...add, ...grow].map(({ storage }) => storage))
  const bridges = new Set(Object.keys(wanted).flatMap((key) => networks?.[key]?.bridge ?? []))
  return [
    ...(storages.size > 0 || order !== null ? [{ path: `/vms/${vmid}`, privilege: 'VM.Config.Disk' }] : []),
    ...[...storages].map((id) => ({ path: `/storage/${id}`, privilege: 'Datastore.AllocateSpace' })),
    ...[...bridges].map((id) => ({ path: `/sdn/zones/localnetwork/${id}`, privilege: 'SDN.Use' })),
  ]
}
