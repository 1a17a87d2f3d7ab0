import type { RunCheck } from '@steward/contracts'
import { formatDisplaySize } from '@steward/pve-format'
import * as z from 'zod'
import { pveAct } from '../acts.ts'
import { block, defineRunbook, listChecks, noImpact, ok, warn } from '../define-runbook.ts'
import { execPrivilege } from '../shared/guest/vm-privileges.ts'
import { growthChecks, growthSteps, readDiskGrowth, type DiskGrowthReadings } from '../guest/config/disk.ts'
import { editableGuestChecks, qemuRespondsChecks } from '../shared/guest/checks.ts'
import { guestTitleParams, readGuest, requireGuest, Vmid, type GuestReadings } from '../shared/guest/read-guest.ts'
import { guestAclPath } from '../permissions.ts'
import type { FileSystemNow, GuestNow, PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'
import { growInside } from '../guest/config/grow-inside.ts'
import { touched } from '../touched.ts'
import { gibibyte, percent, targetShare } from './limits.ts'
import { findFileSystem, measureFileSystems, usedShareInside, type FoundFileSystem } from './read-filesystem.ts'

const Input = z.object({
  vmid: Vmid,
  mount: z.string().min(1).max(255).optional(),
  /** The disk's new total size. The plan fills it in. */
  gib: z.number().positive().max(131_072).optional(),
})
type Input = z.infer<typeof Input>

type Growth = DiskGrowthReadings & { disk: string; gib: number; digest: string; usesAgent: boolean }
type Readings = GuestReadings & { isSilent: boolean; found: FoundFileSystem | null; growth: Growth | null }

/** Enlarges the disk below a full file system, and then the file system. */
export const guestGrowFilesystem = defineRunbook<Input, Readings>({
  id: 'guest-grow-filesystem',
  changes: ['agent'],
  input: Input,
  read,
  resolveInput: (input, { found, growth }) =>
    found && growth ? { vmid: input.vmid, mount: found.mount, gib: growth.gib } : input,
  title: ({ vmid, mount = '/' }, { guest, found }) =>
    say('grow-fs.title', { ...guestTitleParams(vmid, guest), mount: found?.mount ?? mount }),
  checks: (input, readings) =>
    listChecks(
      editableGuestChecks(readings),
      qemuRespondsChecks(readings),
      readings.guest && fileSystemChecks(input, readings),
    ),
  steps(_, readings) {
    const { found, growth } = readings
    if (!found || !growth) throw new TypeError('steps were requested without a disk')
    const guest = requireGuest(readings)
    const diskSteps = growth.gib === growth.size ? [] : growthSteps(guest, growth, { ...growth, inside: null })
    if (found.system) return [...diskSteps, ...insideSteps(guest, found.system, growth)]
    // Only the log shows that PVE has enlarged the disk but not its file system.
    const failedInLog = (log: readonly string[]) =>
      log.find((line) => /Failed to update the container/.test(line)) ?? null
    return diskSteps.map((step) => ({ ...step, provenByTask: true, failedInLog }))
  },
  impact: () => ({ ...noImpact, says: say('disk.undo') }),
  permissions: [
    { privilege: 'VM.Config.Disk', on: guestAclPath },
    (_, { growth }) =>
      growth?.storage ? [{ path: `/storage/${growth.storage}`, privilege: 'Datastore.AllocateSpace' }] : [],
  ],
})

async function read({ vmid, mount, gib }: Input, pve: PveReader): Promise<Readings> {
  const readings = await readGuest(vmid, pve)
  const { guest } = readings
  const all = guest && (await measureFileSystems(pve, guest))
  if (!guest || !all) return { ...readings, isSilent: true, found: null, growth: null }
  const { values, digest } = await pve.guest.config(guest)
  const found = findFileSystem({ kind: guest.kind, values }, all, mount)
  if (!found?.disk) return { ...readings, isSilent: false, found, growth: null }
  const before = await readDiskGrowth(guest, found.disk, values, pve)
  const mayExec = [execPrivilege.privilege, execPrivilege.or].some((privilege) => pve.may(`/vms/${vmid}`, privilege))
  const usesAgent = guest.kind === 'qemu' && mayExec && (await pve.guest.agentRuns(guest)) === true
  const growth = {
    ...before,
    disk: found.disk,
    digest,
    usesAgent,
    gib: gib ?? suggestGib(guest, found, before.size ?? 0),
  }
  return { ...readings, isSilent: false, found, growth }
}

/** A file system offers about this share of its partition. */
const usableShare = 0.93

function suggestGib({ kind }: GuestNow, { system, siblings }: FoundFileSystem, size: number): number {
  if (system?.used === undefined) return Math.ceil(size / targetShare)
  const missing = (system.used / targetShare - system.bytes) / usableShare / gibibyte
  const taken = [system, ...siblings].reduce((sum, { bytes }) => sum + bytes, 0) / usableShare / gibibyte
  // The disk was enlarged before, but the guest has not followed.
  if (kind === 'qemu' && missing > 0 && size - taken >= missing * 0.9) return size
  return Math.ceil(size + Math.max(missing, size / 10))
}

function fileSystemChecks({ mount = '/' }: Input, { isSilent, found, growth }: Readings): RunCheck[] {
  if (isSilent) return [block('agent', say('grow-fs.silent'))]
  if (!found) return [block('mount', say('grow-fs.missing', { mount }))]
  const { system, siblings } = found
  const params = { mount: found.mount }
  if (!growth) return [block('disk', say('grow-fs.no-disk', params))]
  if (system && /^\/(?:boot|efi)(?:\/|$)/.test(found.mount)) return [block('mount', say('grow-fs.boot', params))]
  if (growth.size === 0) return [block('disk', say('grow-fs.no-limit', { storage: growth.storage }))]
  return listChecks(
    growthChecks(growth, growth),
    system ? ok('usage', usageMessage(system)) : warn('usage', say('grow-fs.unmeasured', params)),
    system &&
      !system.isMapped &&
      siblings.some((sibling) => /^\/(?!boot|efi)/.test(sibling.mount)) &&
      warn('siblings', say('grow-fs.siblings', params)),
  )
}

const usageMessage = (system: FileSystemNow) =>
  say('grow-fs.usage', {
    mount: system.mount,
    size: formatDisplaySize(system.bytes),
    percent: percent(usedShareInside(system)),
  })

function insideSteps(guest: GuestNow, before: FileSystemNow, { usesAgent }: Growth): Step[] {
  const { node, vmid, kind } = guest
  const { mount } = before
  const measure = async (pve: PveReader) =>
    (await measureFileSystems(pve, guest))?.find((filesystem) => filesystem.mount === mount)
  // The reported size is used plus available space, which wavers by the reserved blocks.
  const hasGrown = async (pve: PveReader) => ((await measure(pve))?.bytes ?? 0) > before.bytes * 1.02
  const verify = async (pve: PveReader) => ((await hasGrown(pve)) ? null : say('grow-fs.not-grown', { mount }))
  const room: Step = {
    id: 'room',
    title: say('grow-fs.check', { mount }),
    act: null,
    async verify(pve) {
      const now = await measure(pve)
      return (await verify(pve)) ?? (now && usedShareInside(now) >= 0.85 ? usageMessage(now) : null)
    },
    remark: (pve) => measure(pve).then((now) => (now ? usageMessage(now) : null)),
    undo: 'nothing-to-undo',
  }
  if (kind === 'lxc') return [room]
  const inside = growInside(before)
  const undo = { notPossible: say('disk.undo') }
  const byHand: Step = {
    id: 'by-hand',
    title: say('grow-fs.by-hand', { mount }),
    act: {
      kind: 'person',
      touches: [touched.guest(guest)],
      noEffects: 'acts only inside the guest',
      says: say('grow-fs.says', { mount, name: guest.name }),
      commands: inside ? [{ on: inside.on, lines: inside.lines }] : [],
    },
    isNeeded: async (pve) => !(await hasGrown(pve)),
    verify,
    undo,
  }
  if (!usesAgent || !inside?.isPlain) return [byHand, room]
  // growpart fails if the partition has grown already, and the file system must still follow.
  const parameters = { command: '/bin/sh', 'input-data': inside.lines.join('; ') }
  const byAgent: Step = {
    id: 'by-agent',
    title: say('grow-fs.by-agent', { mount }),
    act: pveAct('POST /nodes/{node}/qemu/{vmid}/agent/exec', { path: { node, vmid }, parameters, lists: ['command'] }),
    optional: true,
    isAlreadyDone: hasGrown,
    verify,
    undo,
  }
  return [byAgent, byHand, room]
}
