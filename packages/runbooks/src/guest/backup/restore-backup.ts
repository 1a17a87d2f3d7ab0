import type { RunCheck } from '@steward/contracts'
import { parseBackupName } from '@steward/pve-format'
import { reachOf } from '@steward/verdicts'
import * as z from 'zod'
import { block, defineRunbook, listChecks, noImpact, inform, warn } from '../../define-runbook.ts'
import type { FormContext } from '../../form/field-types.ts'
import { backup as backupField, freeVmid, guestName, node, storage, toggle } from '../../form/fields.ts'
import { fieldValueOf } from '../../form/suggest.ts'
import type { GuestNow, NodeNow, PveReader, VmidReferences } from '../../pve-reader.ts'
import { diskContentType } from '../../shared/guest/disk-content.ts'
import { ageWithUnit } from '../../shared/age.ts'
import { nodeBoundDeviceChecks, withNodeBoundDevices } from '../../shared/guest/node-bound-devices.ts'
import { say } from '../../say.ts'
import { quorateCheck } from '../../shared/quorum.ts'
import type { WithOptional } from '../../stored-readings.ts'
import { vmidReferenceChecks } from '../clone/vmid-references.ts'
import { powerStep } from '../power/step.ts'
import {
  restorePermissions,
  backupOwnerChecks,
  readBackupContents,
  restoreStorageChecks,
  upgradeBackupContents,
  type BackupContents,
} from './backup-contents.ts'
import { restoreWithMounts, restoredStartOptions, disablesStartAtBoot, restoredCopyChecks } from './restore.ts'

const ownerOf = parseBackupName

/** The original guest of the backup, if a guest with its VMID exists. */
const originalIn = (about: FormContext) => {
  const owner = ownerOf(fieldValueOf(about, 'archive'))
  return owner && about.guests.find((row) => row.vmid === owner.vmid)
}

const Input = z.object({
  /** The node that lists the backup. */
  from: node({ given: true }),
  archive: backupField({ label: 'restore.archive', node: (about) => fieldValueOf(about, 'from') || null }),
  target: node({
    label: 'restore.target',
    fits: (row) => reachOf(row).isMember && !row.ghost,
    suggest: (about) => fieldValueOf(about, 'from') || null,
  }),
  vmid: freeVmid({
    help: 'restore.vmid-why',
    suggest(about) {
      const owner = ownerOf(fieldValueOf(about, 'archive'))
      return owner && !originalIn(about) ? String(owner.vmid) : null
    },
  }).optional(),
  name: guestName({ help: 'restore.name-why' }).optional(),
  storage: storage({
    label: 'migrate.storage',
    none: 'restore.storage-same',
    fits: (row, about) =>
      row.node === fieldValueOf(about, 'target') &&
      row.content.includes(diskContentType(ownerOf(fieldValueOf(about, 'archive'))?.kind ?? 'qemu')),
  }).optional(),
  /** By default, the guest gets new MAC addresses and a new UUID if the original exists. */
  unique: toggle({
    label: 'restore.unique',
    help: 'restore.unique-why',
    suggest: (about) => Boolean(originalIn(about)),
    ifOmitted: 'planned',
  }).optional(),
  start: toggle({ label: 'new.start' }).default(false),
})
type Input = z.infer<typeof Input>

type Readings = {
  target: NodeNow | null
  quorate: boolean | null
  isInReach: boolean
  isThere: boolean
  ageSec: number | null
  vmid: number
  isTaken: boolean
  /** Only read for a chosen VMID other than that of the backup, where the guest gets back what was its own. */
  references?: VmidReferences
  /** Name of the guest that now has the VMID in the backup. */
  owner: string | null
  ownerNode: string | null
  contents: BackupContents | null
  takenBy: string | null
  unique: boolean | null
  maySetOptions: boolean | null
}

/** Restores a backup as a guest, even if the original no longer exists: with its old VMID if that is free. */
export const backupRestore = defineRunbook<Input, Readings>({
  id: 'backup-restore',
  input: Input,
  form: { title: 'restore.backup-form' },
  subject: ({ target: id }) => ({ kind: 'node', id }),
  locks: ({ target: id }, { vmid }) => [
    { kind: 'node', id, shared: true },
    { kind: 'guest', id: String(vmid) },
  ],
  async read({ archive, target: name, vmid: wanted, storage: to, unique }, pve) {
    const [id = ''] = archive.split(':')
    const [nodes, quorate, storages] = await Promise.all([
      pve.cluster.nodes(),
      pve.cluster.quorate(name),
      pve.storage.on(name),
    ])
    const target = nodes.find((candidate) => candidate.name === name) ?? null
    const isInReach = storages.some((candidate) => candidate.storage === id && candidate.active)
    const files = isInReach ? await pve.storage.files({ node: name, storage: id, content: 'backup' }) : []
    const backup = files.find((file) => file.volid === archive)
    const { vmid: number = 0, kind = 'qemu' } = ownerOf(archive) ?? {}
    const { owner, own } = await readOriginal(number, nodes, pve)
    const vmid = wanted ?? (await pve.cluster.freeVmid())
    const takenBy = await pve.guest.ownerOf(vmid, { fresh: true })
    return {
      target: target && { ...target },
      quorate,
      isInReach,
      isThere: backup !== undefined,
      ageSec: backup?.takenAt ? pve.now() - backup.takenAt : null,
      vmid,
      isTaken: takenBy !== null,
      ...(wanted !== undefined &&
        wanted !== number &&
        !takenBy && { references: await pve.cluster.vmidReferences([wanted]) }),
      takenBy: takenBy?.name ?? null,
      unique: unique ?? owner !== null,
      maySetOptions: pve.may(`/vms/${vmid}`, 'VM.Config.Options'),
      owner: owner?.name ?? null,
      ownerNode: owner?.node ?? null,
      contents: backup ? await readBackupContents(pve, { kind, node: name, volid: archive, own, to }) : null,
    }
  },
  stored: {
    version: 2,
    upgrade: (
      old: WithOptional<Readings, 'contents' | 'owner' | 'ownerNode' | 'takenBy' | 'unique' | 'maySetOptions'>,
    ) => ({
      owner: null,
      ownerNode: null,
      takenBy: null,
      unique: null,
      maySetOptions: null,
      ...old,
      contents: upgradeBackupContents(old.contents),
    }),
  },
  title: ({ archive, target }, { vmid, contents }) =>
    contents?.name
      ? say('restore.backup-title-named', { name: contents.name, vmid, target })
      : say('restore.backup-title', { owner: ownerOf(archive)?.vmid ?? '', vmid, target }),
  checks: ({ archive, target: name, start }, readings) =>
    listChecks(
      !readings.target?.isMember && block('target', say('migrate.away', { target: name })),
      quorateCheck(readings),
      backupChecks(name, readings),
      readings.isTaken
        ? block(
            'vmid',
            readings.takenBy
              ? say('rule.vmid-taken', { vmid: readings.vmid, name: readings.takenBy })
              : say('clone.taken', { vmid: readings.vmid }),
          )
        : inform('vmid', say('restore.as', { vmid: readings.vmid })),
      contentChecks({ archive, target: name }, readings),
      vmidReferenceChecks(readings.references, ownerOf(archive)?.kind ?? 'qemu'),
      identityChecks(readings),
      start && readings.contents?.isTemplate && block('start', say('restore.template-start')),
    ),
  steps({ archive, target, storage: to, name, start }, readings) {
    const { vmid, owner, contents, unique } = readings
    const guest = guestOf(archive, { vmid, node: target, name: name ?? contents?.name ?? String(vmid) })
    const before = to === undefined ? null : { places: { storage: to }, hasFolders: false }
    return [
      ...restoreWithMounts(guest, archive, {
        contents: contents ?? before,
        unique: unique === true,
        called: name,
        staysOff: owner !== null && disablesStartAtBoot(readings),
      }),
      ...(start
        ? [
            withNodeBoundDevices(
              powerStep('start', guest, restoredStartOptions(contents)),
              contents?.nodeParts ?? [],
              target,
            ),
          ]
        : []),
    ]
  },
  impact: () => noImpact,
  permissions: [
    { privilege: 'VM.Allocate' },
    ({ archive, name }, { vmid, contents }) => [
      { path: `/vms/${vmid}`, privilege: 'VM.Allocate' },
      ...(name === undefined
        ? []
        : [
            {
              path: `/vms/${vmid}`,
              privilege: ownerOf(archive)?.kind === 'lxc' ? 'VM.Config.Network' : 'VM.Config.Options',
            },
          ]),
      ...restorePermissions(contents, { archive, owner: ownerOf(archive)?.vmid ?? null, vmid }),
    ],
  ],
  next: ({ start, name }, { vmid, contents }) =>
    start || contents?.isTemplate
      ? []
      : [
          {
            runbook: 'guest-power',
            input: { vmid, action: 'start' },
            title: say('power.title-start', { name: name ?? contents?.name ?? String(vmid) }),
          },
        ],
})

/** Two guests with the same MAC address disconnect each other. */
function identityChecks({ unique, owner }: Readings): RunCheck[] {
  if (unique === null) return []
  if (unique) return [inform('identity', say('restore.new-identity'))]
  return owner ? [warn('identity', say('restore.old-identity', { name: owner }))] : []
}

function contentChecks({ archive, target }: Pick<Input, 'archive' | 'target'>, readings: Readings): RunCheck[] {
  const { owner, contents } = readings
  const kind = ownerOf(archive)?.kind ?? 'qemu'
  return listChecks(
    owner && backupOwnerChecks(contents, owner, { isOver: false }),
    owner && restoredCopyChecks(readings),
    restoreStorageChecks({ contents, kind, node: target }),
    readings.ownerNode !== target && nodeBoundDeviceChecks(contents?.nodeParts ?? [], target),
  )
}

function backupChecks(target: string, { isInReach, isThere, ageSec }: Readings): RunCheck[] {
  if (!isInReach) return [block('backup', say('restore.not-in-reach', { node: target }))]
  if (!isThere) return [block('backup', say('restore.gone'))]
  if (ageSec === null) return []
  const { unit, count } = ageWithUnit(ageSec)
  return [inform('backup', say(`restore.age-${unit}`, { count }))]
}

/** The guest after the restore. */
const guestOf = (archive: string, made: Pick<GuestNow, 'vmid' | 'node' | 'name'>): GuestNow => ({
  ...made,
  kind: ownerOf(archive)?.kind ?? 'qemu',
  lock: null,
  template: false,
  memory: 0,
  tags: '',
  ha: { managed: false, state: null },
  status: 'stopped',
  qmp: null,
  qemuAnswers: true,
  uptime: 0,
})

/** The guest with the backup's VMID. Its configuration is not known while its node is offline. */
async function readOriginal(vmid: number, nodes: readonly NodeNow[], pve: PveReader) {
  const offline = nodes.flatMap(({ name, isMember }) => (isMember ? [] : name))
  const listed = offline.length > 0 ? await pve.guest.configured(vmid) : null
  if (listed && offline.includes(listed.node)) return { owner: listed, own: null }
  const owner = await pve.guest.find(vmid)
  return { owner, own: owner && (await pve.guest.config(owner)).values }
}
