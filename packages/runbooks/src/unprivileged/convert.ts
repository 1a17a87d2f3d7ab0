import { linesStep } from '../guest/config/lines-step.ts'
import type { RunCheck } from '@steward/contracts'
import { isPveTrue, parseDisks, printProperty, withOption, type ConfigValues } from '@steward/pve-format'
import * as z from 'zod'
import { block, defineRunbook, inform, listChecks, noImpact, warn } from '../define-runbook.ts'
import { takesSpace } from '../effect.ts'
import { guest as guestField, storage as storageField, Vmid } from '../form/fields.ts'
import { bestStorage } from '../form/suggest.ts'
import { diskStoragesOf, exactGib } from '../guest/backup/backup-contents.ts'
import { backupAct, backupStorageChecks, newBackupVerification, newestBackup } from '../guest/backup/backup.ts'
import { restoreStep } from '../guest/backup/restore.ts'
import { asRootStep } from '../guest/config/config-change.ts'
import { reversiblePowerStep } from '../guest/power/step.ts'
import { guestAclPath } from '../permissions.ts'
import type { GuestNow, StorageNow } from '../pve-reader.ts'
import type { Baseline } from '../reader/guest-update.ts'
import { say } from '../say.ts'
import { notTemplateChecks, unprotectedChecks } from '../shared/guest/checks.ts'
import { isExcludedFromBackup } from '../shared/guest/drive-line.ts'
import { guestTitleParams, readGuest, requireGuest, type GuestReadings } from '../shared/guest/read-guest.ts'
import { roleLinesOf } from '../shared/guest/standby.ts'
import { stopTaskAct } from '../shared/stop-task.ts'
import type { Step } from '../step.ts'
import { output } from '../text.ts'
import { compareStep, readBaseline } from './compare-step.ts'
import { handOverChecks, standbyStep, untilDone } from './hand-over.ts'
import { readDifferences, type Differences } from './losses.ts'
import {
  noReferences,
  pauseHaSteps,
  readReferences,
  referenceChecks,
  referencePermissions,
  referenceSteps,
  type References,
} from './references.ts'

const Input = z.object({
  vmid: guestField({ fits: ({ kind, template }) => kind === 'lxc' && !template }),
  storage: storageField({
    label: 'unprivileged.storage',
    fits: (row, about) => row.node === about.guest?.node && row.content.includes('backup'),
    suggest: (about) => bestStorage(about, about.guest?.node ?? '', 'backup'),
  }),
  newid: Vmid.optional().describe('The VMID of the unprivileged container. Default: the next free one'),
})
type Input = z.infer<typeof Input>
type Readings = GuestReadings &
  Differences & {
    /** Only the lines that the steps need, and so none with a secret. */
    config: ConfigValues
    hasPending: boolean
    storage: StorageNow | null
    newid: number
    references: References
    baseline: Baseline | null
    /** It was asked for its services, and named none. */
    isSilent?: true
  }

const volumesOf = (config: ConfigValues) =>
  parseDisks(config).filter(({ role, storage }) => role !== 'unused' && storage !== null)
const excludedOf = (config: ConfigValues) => volumesOf(config).filter(isExcludedFromBackup('lxc'))

/** PVE cannot change the option, but an archive has the IDs as they are seen inside (pve-container: src/PVE/VZDump/LXC.pm). */
export const containerUnprivileged = defineRunbook<Input, Readings>({
  id: 'container-unprivileged',
  input: Input,
  form: { title: 'unprivileged.title' },
  changes: ['backups', 'ha', 'ha-rule', 'job', 'permission'],
  locks: (_, { newid }) => [{ kind: 'guest', id: String(newid) }],
  async read({ vmid, storage, newid: wanted }, pve) {
    const readings = await readGuest(vmid, pve)
    const { guest } = readings
    const unread = { config: {}, hasPending: false, storage: null, newid: 0, references: noReferences, baseline: null }
    if (guest?.kind !== 'lxc') return { ...readings, ...unread, features: '', mounts: {}, checks: [] }
    const { values, pending } = await pve.guest.config(guest)
    const found = (await pve.storage.on(guest.node)).find((row) => row.storage === storage)
    const { baseline, hasDocker, wasAsked } = await readBaseline(guest, pve)
    const [newid = 0] = await pve.cluster.freeVmids(1, wanted, { isChosen: true })
    const needed = Object.entries(values).filter(([key]) => /^(?:rootfs|mp\d+|unprivileged|protection)$/.test(key))
    return {
      ...readings,
      ...(await readDifferences(guest, values, hasDocker, pve)),
      config: { ...Object.fromEntries(needed), ...roleLinesOf(values) },
      hasPending: Object.keys(pending).length > 0,
      storage: found ? { ...found, content: [...found.content] } : null,
      references: await readReferences(guest, pve),
      newid,
      baseline,
      ...(wasAsked && !baseline && { isSilent: true }),
    }
  },
  resolveInput: (input, { newid }) => (newid > 0 ? { ...input, newid } : input),
  title: ({ vmid }, { guest, newid }) =>
    say('unprivileged.title', { ...guestTitleParams(vmid, guest), newid: newid ?? '' }),
  checks: (input, readings) =>
    listChecks(handOverChecks(readings), readings.guest && ownChecks(input, readings, readings.guest)),
  steps: (input, readings) => stepsOf(input, readings).map(untilDone),
  automaticRollback: () => ({
    says: say('unprivileged.rollback'),
    onFailureOf: ['backup', 'restore', 'finish', 'start'],
    withinSec: 7 * 86_400,
  }),
  next: ({ vmid }, { newid }, remarks) =>
    [...remarks].some((key) => /broken|differs|unseen/.test(key))
      ? []
      : [
          {
            title: say('unprivileged.remove-original', { vmid }),
            runbook: 'guest-delete',
            input: { vmid, replacedBy: newid },
          },
        ],
  revertRun: ({ vmid }, { newid }) => ({
    title: say('hand-over.back', { vmid }),
    runbook: 'container-hand-over',
    input: { vmid: newid, to: vmid },
  }),
  impact: (_, { guest }) => ({
    ...noImpact,
    downtime: guest?.status === 'running' ? 'restart' : 'none',
    says: say('unprivileged.costs'),
  }),
  permissions: [
    { privilege: 'Permissions.Modify', on: '/' },
    { privilege: 'VM.Backup', on: guestAclPath },
    ({ storage }, { newid, references }) => [
      { path: `/storage/${storage}`, privilege: 'Datastore.Allocate' },
      { path: `/vms/${newid}`, privilege: 'VM.Allocate' },
      ...referencePermissions(references),
    ],
  ],
})

function ownChecks({ storage }: Input, readings: Readings, guest: GuestNow): RunCheck[] {
  const { config, newid, baseline } = readings
  const whyUncompared = readings.isSilent ? 'silent' : 'uncompared'
  if (guest.kind !== 'lxc') return [block('kind', say('setting.only-containers'))]
  if (isPveTrue(config['unprivileged'])) return [block('state', say('unprivileged.already', { name: guest.name }))]
  return listChecks(
    notTemplateChecks(readings),
    readings.hasPending && block('pending', say('unprivileged.pending')),
    volumesOf(config).every(({ key }) => key !== 'rootfs') && block('root', say('unprivileged.no-volume')),
    excludedOf(config).length > 0 && unprotectedChecks(isPveTrue(config['protection'])),
    backupStorageChecks(storage, { storage: readings.storage, running: null }),
    readings.checks,
    inform('vmid', say('unprivileged.new-vmid', { vmid: newid })),
    inform('standby', say('hand-over.standby', { vmid: guest.vmid })),
    referenceChecks(readings.references, newid),
    !baseline && {
      ...warn('compare', say(`unprivileged.${guest.status === 'running' ? whyUncompared : 'stopped'}`)),
      unchecked: true,
    },
  )
}

/** It deletes no older backup, whatever the storage's rules say. */
function backupStep({ vmid, node, name }: GuestNow, storage: string): Step {
  const place = { vmid, node, storage }
  const options = {
    storage,
    mode: 'stop',
    compress: 'zstd',
    remove: '0',
    'prune-backups': 'keep-all=1',
    stdexcludes: '0',
  }
  return {
    id: 'backup',
    title: say('guest-update.step-backup', { storage }),
    act: backupAct(place, { ...options, 'notes-template': 'Steward, before making it unprivileged' }),
    effects: [takesSpace({ node, storage }, 'backup', null)],
    ...newBackupVerification(place),
    // Whatever a running container writes afterwards would be lost.
    guard: async (pve) => ((await pve.guest.find(vmid))?.status === 'stopped' ? null : say('restore.runs')),
    stopTask: (upid) => stopTaskAct(node, upid),
    outputs: { volume: async (pve) => (await newestBackup(pve, place)) ?? '' },
    leavesBackup: { name, storage },
    undo: 'nothing-to-undo',
  }
}

/** Paths of the node are added afterwards: see `splitNodeMounts`. */
function restoreSteps(copy: GuestNow, { config, features, mounts }: Readings): Step[] {
  const volumes = volumesOf(config).map(({ key, storage, size, options }) => {
    const { size: _size, quota: _quota, ...kept } = options
    return [key, printProperty({ first: `${storage}:${exactGib(size ?? 0)}`, options: kept })]
  })
  const places = { ...Object.fromEntries(volumes), unprivileged: '1', features, protection: '0' }
  const contents = { places, storages: diskStoragesOf(config), hasFolders: false, isForRoot: true }
  const lines = { ...mounts, ...(isPveTrue(config['onboot']) && { onboot: '1' }) }
  return [
    restoreStep(copy, [output('backup', 'volume')], { contents, staysOff: true }),
    ...linesStep(copy, { onboot: '0' }, lines, {
      id: 'finish',
      title: say('hand-over.step-activate', { vmid: copy.vmid }),
    }).map(asRootStep),
  ]
}

/** The restore would refuse too, but only after the downtime of a backup. */
const whileFree = (vmid: number, step: Step): Step => ({
  ...step,
  guard: async (pve) =>
    (await pve.guest.find(vmid)) ? say('clone.taken', { vmid }) : ((await step.guard?.(pve)) ?? null),
})

function stepsOf({ storage }: Input, readings: Readings): Step[] {
  const { config, references, baseline, newid } = readings
  const guest = requireGuest(readings)
  const copy: GuestNow = { ...guest, vmid: newid, status: 'stopped', uptime: 0, ha: { ...guest.ha, managed: false } }
  const runs = guest.status === 'running'
  const included = Object.fromEntries(
    excludedOf(config).map(({ key }) => [key, withOption(config[key] ?? '', 'backup', '1')]),
  )
  const excluded = Object.fromEntries(Object.keys(included).map((key) => [key, config[key] ?? '']))
  const protection = isPveTrue(config['protection']) ? { protection: '1' } : {}
  const preparation = [
    ...pauseHaSteps(references, guest),
    ...(runs ? [reversiblePowerStep('shutdown', guest)] : []),
    ...linesStep(guest, config, included, { id: 'include', title: say('unprivileged.step-include') }),
    backupStep(guest, storage),
    ...linesStep(guest, included, excluded, { id: 'exclude', title: say('unprivileged.step-exclude') }),
  ]
  return [
    ...preparation.map((step) => whileFree(newid, step)),
    ...standbyStep(guest, roleLinesOf(config)),
    ...restoreSteps(copy, readings),
    ...(runs ? [reversiblePowerStep('start', copy, { config: { values: {} } })] : []),
    ...linesStep(copy, { protection: '0' }, protection, { id: 'protect', title: say('unprivileged.step-protect') }),
    ...referenceSteps(references, guest, copy),
    ...(baseline ? [compareStep(copy, baseline)] : []),
  ]
}
