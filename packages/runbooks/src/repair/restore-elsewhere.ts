import type { RunCheck } from '@steward/contracts'
import type { ConfigValues } from '@steward/pve-format'
import { reachOf } from '@steward/verdicts'
import * as z from 'zod'
import { block, defineRunbook, listChecks, noImpact, inform, warn } from '../define-runbook.ts'
import { guest, node, storage } from '../form/fields.ts'
import { bestNode, fieldValueOf } from '../form/suggest.ts'
import {
  restorePermissions,
  backupOwnerChecks,
  readBackupContents,
  restoreStorageChecks,
  upgradeBackupContents,
  type BackupContents,
} from '../guest/backup/backup-contents.ts'
import { restoreWithMounts } from '../guest/backup/restore.ts'
import { powerStep } from '../guest/power/step.ts'
import { displayName } from '../shared/guest/read-guest.ts'
import type { BackupNow, ConfiguredGuest, GuestNow, NodeNow } from '../pve-reader.ts'
import { say } from '../say.ts'
import { quorateCheck } from '../shared/quorum.ts'
import type { WithOptional } from '../stored-readings.ts'
import { ageWithUnit } from '../shared/age.ts'
import { nodeBoundDeviceChecks, nodeBoundDevicesIn, withNodeBoundDevices } from '../shared/guest/node-bound-devices.ts'
import { guestOnTarget } from './start-elsewhere.ts'
import { upgradeConfiguredGuest } from './upgrade-configured-guest.ts'

const Input = z.object({
  vmid: guest({ fits: ({ unknown, template }) => unknown === 'node-offline' && !template }),
  target: node({
    suggest: bestNode,
    label: 'restore.target',
    fits: (row) => reachOf(row).isMember && !row.ghost,
  }),
  /** By default, each disk goes to a storage with the same name as before. */
  storage: storage({
    label: 'migrate.storage',
    none: 'migrate.storage-same',
    fits: (row, about) =>
      row.node === fieldValueOf(about, 'target') &&
      row.content.includes(about.guest?.kind === 'lxc' ? 'rootdir' : 'images'),
  }).optional(),
})
type Input = z.infer<typeof Input>

type Readings = {
  guest: ConfiguredGuest | null
  target: NodeNow | null
  quorate: boolean | null
  backup: BackupNow | null
  ageSec: number
  newid: number
  contents: BackupContents | null
  /** Directories and devices of the guest's former node. */
  nodeParts: readonly string[]
  /** The network cards in the backup. */
  cards: ConfigValues
}

/**
 * Restores the last backup of a guest whose node does not answer. It gets a new VMID and new disks, so the old guest is
 * not touched, whatever its node does later.
 */
export const guestRestoreElsewhere = defineRunbook<Input, Readings>({
  id: 'guest-restore-elsewhere',
  input: Input,
  form: { title: 'restore.form' },
  locks: ({ vmid }, { newid }) => [
    { kind: 'guest', id: String(vmid) },
    { kind: 'guest', id: String(newid) },
  ],
  async read({ vmid, target: name, storage: to }, pve) {
    const [guest, nodes, quorate, newid] = await Promise.all([
      pve.guest.configured(vmid),
      pve.cluster.nodes(),
      pve.cluster.quorate(name),
      pve.cluster.freeVmid(),
    ])
    const target = nodes.find((candidate) => candidate.name === name) ?? null
    const backup = target?.isMember ? await pve.guest.lastBackup(vmid, name) : null
    // The guest's own configuration is on the node that does not answer.
    const own = guest && { name: guest.name }
    const place = guest && backup ? { kind: guest.kind, node: name, volid: backup.volid, own, to } : null
    const held = place && (await pve.storage.backupConfig({ node: name, volid: place.volid }))
    return {
      nodeParts: held ? nodeBoundDevicesIn(held) : [],
      // The guest's disks are only created by the restore, so they cannot be checked before.
      cards: Object.fromEntries(Object.entries(held ?? {}).filter(([key]) => /^net\d+$/.test(key))),
      guest: guest && { ...guest },
      target: target && { ...target },
      quorate,
      backup,
      ageSec: backup ? pve.now() - backup.takenAt : 0,
      newid,
      contents: place && (await readBackupContents(pve, place)),
    }
  },
  stored: {
    version: 2,
    upgrade: (old: WithOptional<Readings, 'contents' | 'nodeParts' | 'cards'>) => ({
      nodeParts: [],
      cards: {},
      ...old,
      contents: upgradeBackupContents(old.contents),
      guest: old.guest && upgradeConfiguredGuest(old.guest),
    }),
  },
  title: ({ vmid, target }, { guest }) => say('restore.title', { name: displayName(vmid, guest), target }),
  checks: (input, readings) =>
    readings.guest ? checksFor(input, readings, readings.guest) : [block('exists', say('check.guest-missing'))],
  steps: (input, { guest, backup, newid, contents, nodeParts, cards }) => {
    if (!guest || !backup) return []
    const made = restored(guest, newid, input.target)
    const chosen = input.storage === undefined ? null : { places: { storage: input.storage }, hasFolders: false }
    return [
      ...restoreWithMounts(made, backup.volid, { contents: contents ?? chosen }),
      withNodeBoundDevices(
        powerStep('start', made, { config: { values: cards }, optional: true }),
        nodeParts,
        input.target,
      ),
    ]
  },
  impact: () => ({ ...noImpact, says: say('restore.costs') }),
  permissions: [
    { privilege: 'VM.Allocate' },
    ({ vmid }, { newid, backup, contents }) => [
      { path: `/vms/${newid}`, privilege: 'VM.Allocate' },
      ...(backup ? restorePermissions(contents, { archive: backup.volid, owner: vmid, vmid: newid }) : []),
    ],
  ],
})

function checksFor({ target: name }: Input, readings: Readings, guest: ConfiguredGuest): RunCheck[] {
  const { target, backup, contents, newid } = readings
  if (!target) return [block('target', say('migrate.no-target', { target: name }))]
  if (!target.isMember) return [block('target', say('migrate.away', { target: name }))]
  if (!backup) return [block('backup', say('restore.none', { target: name }))]
  const params = { ...ageWithUnit(readings.ageSec), storage: backup.storage }
  return listChecks(
    quorateCheck(readings),
    inform('backup', say(`restore.backup-${params.unit}`, params)),
    inform('vmid', say('restore.vmid', { vmid: newid })),
    backupOwnerChecks(contents, guest.name, { isOver: false }),
    restoreStorageChecks({ contents, kind: guest.kind, node: name }),
    nodeBoundDeviceChecks(readings.nodeParts, name),
    target.memoryFree !== null &&
      target.memoryFree < guest.memory &&
      warn('memory', say('migrate.memory', { target: name })),
    warn('twice', say('restore.twice', { node: guest.node })),
  )
}

const restored = (guest: ConfiguredGuest, vmid: number, target: string): GuestNow => ({
  ...guestOnTarget(guest, target),
  vmid,
  lock: null,
  ha: { managed: false, state: null },
})
