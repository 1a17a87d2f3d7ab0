import type { RunCheck, TranslatableMessage } from '@steward/contracts'
import {
  isAgentEnabled,
  isHostPath,
  parseDisk,
  formatDisplaySize,
  type ConfigValues,
  parseSizeInput,
  toAscii,
} from '@steward/pve-format'
import * as z from 'zod'
import { pveAct, type PveAct } from '../../acts.ts'
import { block, defineRunbook, noImpact, ok } from '../../define-runbook.ts'
import { takesSpace } from '../../effect.ts'
import { disk as diskField, guest as guestField, size } from '../../form/fields.ts'
import { guestAclPath } from '../../permissions.ts'
import type { FileSystemNow, GuestNow, PveReader } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import { quorateCheck } from '../../shared/quorum.ts'
import { growInside } from './grow-inside.ts'
import type { Step } from '../../step.ts'
import { upgradeWithDefaults } from '../../stored-readings.ts'
import { guestExistsCheck, qemuRespondsChecks, unlockedChecks } from '../../shared/guest/checks.ts'
import { retryAfterCleanUp } from '../../shared/guest/lock-file.ts'
import { requireGuest, readGuest, guestTitleParams, type GuestReadings } from '../../shared/guest/read-guest.ts'

const Input = z.object({
  vmid: guestField(),
  disk: diskField(),
  /** The new total size, so that a repeated request does not grow it twice. */
  gib: size({
    label: 'disk.size',
    help: 'disk.size-why',
    expand(value, { typed, config }) {
      const added = parseSizeInput(/^\+(.+)/.exec(toAscii(value))?.[1] ?? '', 'GiB')
      const now = diskGibOf(config?.[String(typed['disk'])])
      return added === null || now === null ? null : { gib: String(Math.ceil(now + added / 1024 ** 3)) }
    },
    refused(gib, { typed, config }) {
      const disk = String(typed['disk'])
      const found = parseDisk(disk, config?.[disk] ?? '')
      if (isHostPath(found)) return say('hardware.host-path', { disk, path: found.volume })
      const now = diskGibOf(config?.[disk])
      return now !== null && Number(gib) <= now ? say('disk.larger', { gib: Math.ceil(now) }) : null
    },
  }),
})
/** The state of a disk before it grows. */
export type DiskGrowthReadings = {
  /** Size of the disk's largest file system in bytes; null without a guest agent. */
  inside: number | null
  size: number | null
  storage: string
  /** The path of a physical disk or a bind mount. */
  hostPath?: string
}
type Readings = GuestReadings & DiskGrowthReadings & { digest: string }
type Growth = { disk: string; gib: number }

/** Enlarges a disk. PVE cannot shrink one. */
export const guestDiskGrow = defineRunbook<z.infer<typeof Input>, Readings>({
  id: 'guest-disk-grow',
  input: Input,
  form: { title: 'disk.form' },
  async read({ vmid, disk }, pve) {
    const readings = await readGuest(vmid, pve)
    if (!readings.guest) return { ...readings, inside: null, size: null, storage: '', digest: '' }
    const { values, digest } = await pve.guest.config(readings.guest)
    return { ...readings, ...(await readDiskGrowth(readings.guest, disk, values, pve)), digest }
  },
  stored: upgradeWithDefaults(2, { inside: null }),
  title: ({ vmid, disk, gib }, { guest }) => say('disk.title', { ...guestTitleParams(vmid, guest), disk, gib }),
  checks: (growth, readings) => [
    guestExistsCheck(readings),
    quorateCheck(readings),
    ...unlockedChecks(readings),
    ...qemuRespondsChecks(readings),
    ...growthChecks(growth, readings),
  ],
  steps: (growth, readings) => growthSteps(requireGuest(readings), growth, readings),
  impact: (_, { guest }) => ({ ...noImpact, says: guest?.kind === 'qemu' ? say('disk.inside') : null }),
  permissions: [
    { privilege: 'VM.Config.Disk', on: guestAclPath },

    (_, { storage }) => (storage === '' ? [] : [{ path: `/storage/${storage}`, privilege: 'Datastore.AllocateSpace' }]),
  ],
})

const gibibyte = 1024 ** 3

export async function readDiskGrowth(
  guest: GuestNow,
  disk: string,
  values: ConfigValues,
  pve: PveReader,
): Promise<DiskGrowthReadings> {
  const found = parseDisk(disk, values[disk] ?? '')
  if (isHostPath(found)) return { inside: null, size: null, storage: '', hostPath: found.volume }
  const storage = found.storage ?? ''
  const hasAgent = isAgentEnabled(values['agent'])
  const isAsked = guest.kind === 'qemu' && guest.status === 'running' && hasAgent
  const inside = isAsked ? (largestOn(disk, (await pve.guest.fileSystems(guest)) ?? [])?.bytes ?? 0) : null
  return { inside, size: diskGibOf(values[disk]), storage }
}

export const growthChecks = ({ disk, gib }: Growth, { size, hostPath }: DiskGrowthReadings): RunCheck[] => [
  hostPath !== undefined
    ? block('disk', say('hardware.host-path', { disk, path: hostPath }))
    : size === null
      ? block('disk', say('disk.missing', { disk }))
      : size > gib
        ? block('disk', say('disk.smaller', { gib: size, size: formatDisplaySize(size * gibibyte) }))
        : ok('disk', say('disk.now', { disk, gib: size, size: formatDisplaySize(size * gibibyte) })),
]

/** The steps that enlarge a disk. Leave out `digest` if the same run has changed the configuration before. */
export const growthSteps = (
  guest: GuestNow,
  { disk, gib }: Growth,
  before: DiskGrowthReadings & { digest?: string },
): Step[] => [
  {
    id: 'grow',
    title: say('disk.step'),
    act: growAct(guest, { disk, gib, ...(before.digest !== undefined && { digest: before.digest }) }),
    effects: [
      {
        ...takesSpace({ node: guest.node, storage: before.storage }, 'growth', (gib - (before.size ?? gib)) * gibibyte),
        grown: { guest, key: disk },
      },
    ],
    change: [
      { what: disk, from: before.size === null ? '?' : formatDisplaySize(before.size * gibibyte), to: `${gib} GiB` },
    ],
    isAlreadyDone: async (pve) => (await readDiskGib(pve, guest, disk)) === gib,
    verify: async (pve) => ((await readDiskGib(pve, guest, disk)) === gib ? null : say('disk.not-grown')),
    isUnchanged: async (pve) => (await readDiskGib(pve, guest, disk)) === before.size,
    retry: retryAfterCleanUp(guest),
    remark: (pve, upid) => fileSystemNotGrownRemark(guest, pve, upid),
    undo: { notPossible: say('disk.undo') },
  },
  ...(before.inside === null ? [] : [insideStep(guest, { disk, gib }, before)]),
]

/**
 * Reports a container whose file system did not grow. PVE resizes it itself, and reports success even if that failed.
 */
export async function fileSystemNotGrownRemark(
  { kind }: GuestNow,
  pve: PveReader,
  upid: string | null,
): Promise<TranslatableMessage | null> {
  if (kind !== 'lxc' || upid === null) return null
  const log = await pve.task.log(upid)
  return log.some((line) => /Failed to update the container's filesystem/.test(line)) ? say('disk.only-outside') : null
}

/** The disk grows at once; the guest agent reports the size of its file system. */
const insideStep = (guest: GuestNow, { disk, gib }: Growth, before: DiskGrowthReadings): Step => ({
  id: 'inside',
  title: say('disk.look-inside'),
  act: null,
  verify: async () => null,
  async remark(pve) {
    const all = await pve.guest.fileSystems(guest)
    if (all === null) return say('disk.agent-silent')
    const largest = largestOn(disk, all)
    if (!largest) return say('disk.nothing-inside', { disk })
    const params = { mount: largest.mount, size: formatDisplaySize(largest.bytes) }
    // Partition tables and journals take a small share of every disk.
    const isFull = before.size === gib && largest.bytes > gib * gibibyte * 0.9
    if (isFull || largest.bytes > (before.inside ?? 0)) return say('disk.followed', params)
    const inside = growInside(largest)
    const commands = inside?.isPlain ? inside.lines.join(' && ') : null
    return commands === null ? say('disk.not-followed', params) : say('disk.run-inside', { ...params, commands })
  },
  undo: 'nothing-to-undo',
})

/** Small boot partitions are ignored, because they keep their size. */
const largestOn = (disk: string, all: readonly FileSystemNow[]): FileSystemNow | undefined =>
  all.filter((other) => other.disk === disk).toSorted((candidate, other) => other.bytes - candidate.bytes)[0]

export const growAct = (
  { node, kind, vmid }: GuestNow,
  { disk, gib, digest }: { disk: string; gib: number; digest?: string },
): PveAct =>
  pveAct('PUT /nodes/{node}/{kind}/{vmid}/resize', {
    path: { node, kind, vmid },
    parameters: { disk, size: `${gib}G`, ...(digest !== undefined && { digest }) },
    shell: [...(kind === 'qemu' ? ['qm', 'disk', 'resize'] : ['pct', 'resize']), String(vmid), disk, `${gib}G`],
    task: { types: ['resize'], id: String(vmid) },
  })

export const readDiskGib = async (pve: PveReader, guest: GuestNow, disk: string): Promise<number | null> =>
  diskGibOf((await pve.guest.config(guest)).values[disk])

/** The size in GiB from `local-lvm:vm-101-disk-0,size=32G`. */
export function diskGibOf(drive: string | undefined): number | null {
  const match = /(?:^|,)size=(\d+(?:\.\d+)?)([KMGT]?)(?:,|$)/.exec(drive ?? '')
  const unit = { K: 1 / 1024 ** 2, M: 1 / 1024, G: 1, T: 1024, '': 1 / 1024 ** 3 }[match?.[2] ?? '']
  return match && unit !== undefined ? Number(match[1]) * unit : null
}
