import { type GuestKind, type TranslatableMessage, propertiesOf } from '@steward/contracts'
import { findImage, parseTemplateNotes } from '@steward/images'
import {
  installsAgentAtBoot,
  isAgentEnabled,
  staticIpsOf,
  staticIpv4Of,
  isSettingEnabled,
  decodeSshKeys,
  parseDisk,
  formatDisplaySize,
  systemDisk,
  type ConfigValues,
} from '@steward/pve-format'
import * as z from 'zod'
import { pveAct, type PveAct } from '../../acts.ts'
import { receiptPermission } from '../../channel/receipt.ts'
import { containerKeysStep } from '../ssh-keys/container-step.ts'
import { detachAgentFileSteps } from '../config/detach-agent-file.ts'
import { DriveMove, moveDrivePermissions, moveDriveSteps } from '../config/move-cloud-init-drive.ts'
import { block, defineRunbook, listChecks, noImpact, type Permission } from '../../define-runbook.ts'
import { takesSpace } from '../../effect.ts'
import { secret, type Secret } from '../../form/fields.ts'
import { refinementError } from '../../form/form.ts'
import type { GuestNow, PveReader, VmidReferences } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import type { Step } from '../../step.ts'
import { findLeftoverVolumes } from '../../storage/guest-volumes.ts'
import { text } from '../../text.ts'
import { lineDifferences, writeConfigAct } from '../config/config-change.ts'
import { privilegeForKey } from '../config/config-keys.ts'
import { fileSystemNotGrownRemark, growAct, readDiskGib, diskGibOf } from '../config/disk.ts'
import { isVmDataDrive } from '../../shared/guest/drive-line.ts'
import { editableGuestChecks, qemuRespondsChecks } from '../../shared/guest/checks.ts'
import { requireGuest, readGuest, guestTitleParams, Vmid, type GuestReadings } from '../../shared/guest/read-guest.ts'
import {
  bridgePermissions,
  needsRootToCopy,
  mappingPermissions,
  uniquePermissions,
} from '../../shared/guest/vm-privileges.ts'
import { addressChecks, readAddressConflicts, type AddressReadings } from './addresses.ts'
import { readVmid, vmidChecks, type VmidReadings } from './vmid.ts'
import { vmidReferenceChecks } from './vmid-references.ts'

const Input = z
  .object({
    vmid: Vmid,
    newid: Vmid,
    name: z.string().max(253),
    copy: z.enum(['linked', 'full']).optional(),
    storage: z.string().nullish(),
    format: z.literal('qcow2').optional(),
    target: z.string().optional(),
    pool: z.string().optional(),
    /** Configuration lines that differ from the source. */
    lines: z.record(z.string(), z.string()).default({}),
    /** With `start` and `wait`: remove `cicustom` once the agent that it installs answers. */
    detachAgentFile: z.boolean().optional(),
    moveDrive: DriveMove.optional(),
    password: secret().optional(),
    /** The size of the clone's boot disk. */
    gib: z.number().int().optional(),
    start: z.boolean().default(false),
    /** Wait until the guest agent reports an address. */
    wait: z.boolean().default(false),
    keepHostKeys: z.boolean().optional(),
    /** Checks that its VMID and addresses are still free. The wizard has only done so for its own run. */
    recheck: z.literal(true).optional(),
  })
  .refine(
    ({ copy, storage, format }) => copy !== 'linked' || !(storage ?? format),
    refinementError(say('rule.linked-with-storage'), 'copy'),
  )
export type CloneInput = z.infer<typeof Input>
export type CloneReadings = GuestReadings & {
  disk: string | null
  /** Missing in a forecast, and in the runs of earlier releases. */
  references?: VmidReferences
  conflicts?: { vmid: VmidReadings | null; addresses: AddressReadings | null }
  /** PVE copies the private SSH host keys of a container. */
  renewsHostKeys?: true
  /** The source's configuration, which the clone starts with. */
  config: Readonly<Record<string, string>>
}

/** One clone of a guest, with its own name, address and size. */
export const guestClone = defineRunbook<CloneInput, CloneReadings>({
  id: 'guest-clone',
  input: Input,
  traits: {
    makesClone: true,
    batchTitle(inputs) {
      const { name } = propertiesOf(inputs[0])
      return inputs.length === 1 && typeof name === 'string'
        ? say('many.title-create', { name })
        : say('many.title-clone', { count: inputs.length })
    },
  },
  subject: ({ newid }) => ({ kind: 'guest', id: String(newid) }),
  locks: ({ vmid }) => [{ kind: 'guest', id: String(vmid), shared: true }],
  async read({ vmid, newid, lines, recheck, keepHostKeys }, pve) {
    const readings = await readGuest(vmid, pve)
    const config = readings.guest ? (await pve.guest.config(readings.guest)).values : {}
    const references = await pve.cluster.vmidReferences([newid], { unlessInBatch: true })
    const isInUse = references.found.length > 0 && (await pve.guest.ownerOf(newid, { fresh: true })) !== null
    const addresses = staticIpsOf({ ...config, ...lines })
    const conflicts = recheck && {
      vmid: await readVmid(newid, pve),
      addresses: addresses.length > 0 ? await readAddressConflicts(addresses, pve) : null,
    }
    return {
      ...readings,
      ...(conflicts && { conflicts }),
      config,
      disk: systemDisk(config),
      ...(!isInUse && { references }),
      ...(readings.guest?.kind === 'lxc' && !keepHostKeys && { renewsHostKeys: true }),
    }
  },
  title: ({ vmid, newid, name }, { guest }) =>
    say('clone.title-one', { source: guestTitleParams(vmid, guest).name, name, vmid: newid }),
  checks: ({ newid, start }, { conflicts, ...readings }) =>
    listChecks(
      editableGuestChecks(readings),
      qemuRespondsChecks(readings),
      conflicts
        ? vmidChecks(newid, conflicts.vmid, readings.guest?.kind)
        : vmidReferenceChecks(readings.references, readings.guest?.kind ?? 'qemu'),
      conflicts?.addresses && addressChecks(conflicts.addresses),
      readings.renewsHostKeys && !start && block('start', say('clone.keys-need-start')),
    ),
  steps(wanted, readings) {
    const source = requireGuest(readings)
    const made = { ...source, vmid: wanted.newid, name: wanted.name, node: wanted.target ?? source.node }
    const { disk, config } = readings
    return [
      copyStep(source, made, { wanted, config }),
      ...(Object.keys(wanted.lines).length > 0 || wanted.password || isSettingEnabled(config, 'protection')
        ? [configureStep(made, wanted, config)]
        : []),
      ...(wanted.moveDrive
        ? moveDriveSteps(made, wanted.moveDrive).map((step): Step => ({ ...step, undo: 'nothing-to-undo' }))
        : []),
      ...(wanted.gib !== undefined && disk !== null
        ? [growStep(made, { disk, gib: wanted.gib, now: diskGibOf(config[disk]) })]
        : []),
      ...(wanted.start ? [startStep(made, signInLater(wanted, config)), ...addressStep(made, wanted, config)] : []),
      ...(readings.renewsHostKeys
        ? [containerKeysStep({ node: made.node, guests: [made], user: 'root', keys: [], renewsHostKeys: true })]
        : []),
      ...(wanted.detachAgentFile ? detachAgentFileSteps(made) : []),
    ]
  },
  // The wizard counts the space of all its clones together.
  effects: (wanted, readings) =>
    disksToCopy(readings.config).map(({ storage }) =>
      takesSpace({ node: requireGuest(readings).node, storage: wanted.storage ?? storage }, 'growth', null),
    ),
  impact: () => noImpact,
  permissions: [
    clonePermissions,
    ({ target }, { guest, renewsHostKeys }) =>
      renewsHostKeys && guest ? [receiptPermission(target ?? guest.node)] : [],
  ],
  next: ({ newid, name, lines, start }, { config }) =>
    start && staticIpv4Of({ ...config, ...lines }) !== null && imageIgnoringFirstAddress(config) !== null
      ? [
          {
            runbook: 'guest-power',
            input: { vmid: newid, action: 'reboot' },
            title: say('power.title-reboot', { name, vmid: newid }),
          },
        ]
      : [],
})

/**
 * The name of the template's image, if its clones only use a static address from their second boot on
 * (canonical/cloud-init#6887); otherwise null.
 */
export function imageIgnoringFirstAddress(config: ConfigValues): string | null {
  const image = findImage(parseTemplateNotes(config['description'] ?? '')?.image ?? '')
  return image?.trouble === 'static-address' ? image.name : null
}

/**
 * PVE requires permissions for everything that the source has, even if the clone gets something else (qemu-server:
 * src/PVE/API2/Qemu.pm, clone_vm).
 */
export function cloneSourcePermissions(vmid: number, config: ConfigValues, to?: string): Permission[] {
  const storages = to === undefined ? disksToCopy(config).map(({ storage }) => storage) : [to]
  const state = config['vmstatestorage']
  return uniquePermissions([
    { path: `/vms/${vmid}`, privilege: 'VM.Clone' },
    ...[...storages, ...(state === undefined ? [] : [state])].map((storage) => ({
      path: `/storage/${storage}`,
      privilege: 'Datastore.AllocateSpace',
    })),
    ...bridgePermissions(Object.entries(config).map(([key, line]) => (/^net\d+$/.test(key) ? line : null))),
    ...mappingPermissions(config),
  ])
}

export function clonePermissions(
  { vmid, newid, storage, lines, password, gib, start, pool, moveDrive }: CloneInput,
  readings: CloneReadings,
): Permission[] {
  const { config, guest } = readings
  const set = [...Object.keys(lines), ...(password === undefined ? [] : ['ciuser'])]
  return uniquePermissions([
    ...cloneSourcePermissions(vmid, config, storage ?? undefined),
    ...(pool === undefined
      ? [{ path: `/vms/${newid}`, privilege: 'VM.Allocate' }]
      : [{ path: `/pool/${pool}`, privilege: 'VM.Allocate', orOn: `/vms/${newid}` }]),
    ...(moveDrive && pool === undefined ? moveDrivePermissions(newid, moveDrive) : []),
    // In a pool, the pool's permissions apply to the new guest.
    ...(pool === undefined
      ? [
          ...set.flatMap((key) => privilegeForKey(guest?.kind ?? 'qemu', key) ?? []),
          ...(gib === undefined ? [] : [{ privilege: 'VM.Config.Disk' }]),
          ...(start ? [{ privilege: 'VM.PowerMgmt' }] : []),
        ].map((right) => ({ path: `/vms/${newid}`, ...right }))
      : []),
  ])
}

/** Whether the cloud-init settings allow anybody to sign in. */
export const allowsSignIn = (config: Readonly<Record<string, string>>): boolean =>
  'sshkeys' in config || 'cipassword' in config || /(^|,)user=/.test(config['cicustom'] ?? '')

const tool = (kind: GuestKind) => (kind === 'qemu' ? 'qm' : 'pct')

function copyStep(
  source: GuestNow,
  made: GuestNow,
  { wanted, config }: { wanted: CloneInput; config: ConfigValues },
): Step {
  const { format, target, pool } = wanted
  const full = wanted.copy === 'full' || Boolean(wanted.storage) || format !== undefined
  const { node, kind, vmid } = source
  const options = {
    [kind === 'qemu' ? 'name' : 'hostname']: made.name,
    full: full ? '1' : '0',
    ...(wanted.storage && { storage: wanted.storage }),
    ...(format && { format }),
    ...(target !== undefined && target !== node && { target }),
    ...(pool !== undefined && { pool }),
  }
  return {
    id: 'copy',
    createsGuest: made,
    title: say(full ? 'clone.copy-full' : 'clone.copy-linked'),
    act: pveAct('POST /nodes/{node}/{kind}/{vmid}/clone', {
      path: { node, kind, vmid },
      parameters: { newid: made.vmid, ...options },
      shell: [
        tool(kind),
        'clone',
        String(vmid),
        String(made.vmid),
        ...Object.entries(options).flatMap(([name, value]) => [`--${name}`, value]),
      ],
      asRoot: kind === 'qemu' && needsRootToCopy(config),
      // Several clones of one source may run at the same time, and all their tasks have the source's VMID.
      task: { types: ['qmclone', 'vzclone'], id: String(vmid), logs: `with ID ${made.vmid}` },
    }),
    guard: async (pve) => ((await pve.guest.find(made.vmid)) === null ? null : say('clone.taken', { vmid: made.vmid })),
    async verify(pve) {
      const now = await pve.guest.find(made.vmid)
      return now?.lock === null && now.name === made.name && now.node === made.node
        ? null
        : say('clone.not-there', { vmid: made.vmid })
    },
    leftoverVolumes(pve, since) {
      const storages = disksToCopy(config).map(({ storage }) => wanted.storage ?? storage)
      return findLeftoverVolumes(pve, { node, storages, vmid: made.vmid }, since)
    },
    // PVE waits only one second for the source's lock file, and cloning a large disk may hold it for an hour.
    retry: async ({ words }) =>
      /can't lock file .* - got timeout/.test(words) ? { says: say('clone.again'), afterSec: 10, times: 360 } : null,
    undo: {
      says: say('clone.undo', { name: made.name, vmid: made.vmid }),
      act: () =>
        pveAct('DELETE /nodes/{node}/{kind}/{vmid}', {
          path: { node: made.node, kind, vmid: made.vmid },
          parameters: { purge: true },
          shell: [tool(kind), 'destroy', String(made.vmid), '--purge', '1'],
          task: { types: ['qmdestroy', 'vzdestroy'], id: String(made.vmid) },
        }),
      // If this VMID was taken by another guest first, that guest is not touched.
      verify: async (pve) => ((await pve.guest.find(made.vmid))?.name === made.name ? say('delete.still-there') : null),
      effects: () => [{ kind: 'deletes-disks', guest: made, by: 'undo' }],
      untilDone: true,
    },
  }
}

/** Each setting is read back and compared. */
function configureStep(made: GuestNow, { lines: own, password }: CloneInput, before: CloneReadings['config']): Step {
  // A clone inherits the protection of its source, and could not be removed again.
  const lines = { ...own, ...(isSettingEnabled(before, 'protection') && { protection: null }) }
  return {
    id: 'configure',
    title: say('clone.configure'),
    act: withPassword(writeConfigAct(made, lines, null), password),
    change: Object.entries(lines)
      .map(([what, line]) => ({ what, from: shownLine(what, before[what] ?? null), to: shownLine(what, line) }))
      .filter(({ from, to }) => from?.trim() !== to?.trim()),
    async verify(pve) {
      const other = await lineDifferences(pve, made, lines)
      const hasPassword = password === undefined || 'cipassword' in (await pve.guest.config(made)).values
      const missing = [...other, ...(hasPassword ? [] : ['cipassword'])]
      return missing.length === 0 ? null : say('config.not-so', { keys: missing.join(', ') })
    },
    undo: 'nothing-to-undo',
  }
}

const shownLine = (key: string, line: string | null) =>
  key === 'sshkeys' && line !== null ? decodeSshKeys(line) : line

export function withPassword(act: PveAct, password: Secret | undefined): PveAct {
  if (!password) return act
  const cipassword = text`${password}`
  return {
    ...act,
    parameters: { ...act.parameters, cipassword },
    shell: act.shell && [...act.shell, '--cipassword', cipassword],
  }
}

type Growth = { disk: string; gib: number; now: number | null }

const growStep = (made: GuestNow, { disk, gib, now }: Growth): Step => ({
  id: 'grow',
  title: say('disk.step'),
  act: growAct(made, { disk, gib }),
  change: [{ what: disk, from: now === null ? null : formatDisplaySize(now * 1024 ** 3), to: `${gib} GiB` }],
  isAlreadyDone: async (pve) => ((await readDiskGib(pve, made, disk)) ?? 0) >= gib,
  verify: async (pve) => ((await readDiskGib(pve, made, disk)) === gib ? null : say('disk.not-grown')),
  remark: (pve, upid) => fileSystemNotGrownRemark(made, pve, upid),
  undo: 'nothing-to-undo',
})

const sshLine = (user: string | undefined, address: string): string =>
  user === undefined ? `ssh ${address}` : `ssh ${user}@${address}`

/** With a static address, there is no need to ask the guest agent. */
function addressStep(
  made: GuestNow,
  { lines, wait, detachAgentFile }: CloneInput,
  config: CloneReadings['config'],
): Step[] {
  const values = { ...config, ...lines }
  if ((staticIpv4Of(values) !== null && !detachAgentFile) || !wait || !isAgentEnabled(values['agent'])) return []
  const address = async (pve: PveReader) => (await pve.guest.addresses(made))?.[0] ?? null
  return [
    {
      id: 'address',
      title: say('clone.address'),
      act: null,
      verify: async (pve) => ((await address(pve)) === null ? say('clone.no-address') : null),
      async remark(pve) {
        const found = await address(pve)
        return found === null || !('sshkeys' in values)
          ? null
          : say('clone.sign-in', { line: sshLine(values['ciuser'], found) })
      },
      // Cloud-init upgrades all packages before it installs the agent.
      waitSec: installsAgentAtBoot(values) ? 600 : 180,
      abortReason: async (pve) => ((await pve.guest.find(made.vmid)) === null ? say('migrate.nowhere') : null),
      optional: true,
      undo: 'nothing-to-undo',
    },
  ]
}

/** QEMU runs at once, but the system inside needs time before its SSH server answers. */
function signInLater({ lines }: CloneInput, config: CloneReadings['config']): TranslatableMessage | null {
  const values = { ...config, ...lines }
  const address = staticIpv4Of(values)
  // Only a key from cloud-init is known to open SSH: most systems take a password only at the console.
  if (address === null || !('sshkeys' in values)) return null
  const line = sshLine(values['ciuser'], address)
  return say(imageIgnoringFirstAddress(config) === null ? 'clone.sign-in-soon' : 'clone.sign-in-rebooted', { line })
}

const startStep = ({ node, kind, vmid }: GuestNow, remark: TranslatableMessage | null): Step => ({
  id: 'start',
  title: say('clone.start'),
  act: pveAct('POST /nodes/{node}/{kind}/{vmid}/status/start', {
    path: { node, kind, vmid },
    shell: [tool(kind), 'start', String(vmid)],
    task: { types: ['qmstart', 'vzstart'], id: String(vmid) },
  }),
  effects: [{ kind: 'starts-guest', node, guest: null }],
  isAlreadyDone: async (pve) => (await pve.guest.find(vmid))?.status === 'running',
  verify: async (pve) => ((await pve.guest.find(vmid))?.status === 'running' ? null : say('clone.not-running')),
  remark: async () => remark,
  // PVE does not remove a running guest, and undoing must not stop it for that.
  undo: 'nothing-to-undo',
})

/** Storage and size of each disk that a full clone copies; `grown`: new sizes in the clone. */
export const disksToCopy = (
  values: Readonly<Record<string, string>>,
  grown: Readonly<Record<string, number>> = {},
): { storage: string; bytes: number }[] =>
  Object.entries(values)
    .filter(([key, line]) => key === 'rootfs' || /^mp\d+$/.test(key) || isVmDataDrive(key, line))
    .flatMap(([key, line]) => {
      const { storage, size } = parseDisk(key, line)
      return storage === null ? [] : [{ storage, bytes: Math.max(size ?? 0, grown[key] ?? 0) }]
    })
