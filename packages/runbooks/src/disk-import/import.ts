import { hasCause } from '@steward/causes'
import { allowedContentOf } from '@steward/pve-format'
import { defineRunbook, noImpact, type Permission, type NextRun } from '../define-runbook.ts'
import { createGuestStep, growNewDiskStep, allocatedVmid, startNewGuestStep } from '../guest/clone/new-guest.ts'
import { allocateVmidStep, permissionsAtVmid, vmidLocks } from '../guest/clone/vmid.ts'
import { attachStep } from '../guest/config/attach.ts'
import { requireGuest, guestTitleParams } from '../shared/guest/read-guest.ts'
import { createVmPrivileges } from '../shared/guest/vm-privileges.ts'
import type { TaskEndNow } from '../pve-reader.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'
import { allowContentSteps } from '../storage/content.ts'
import { networkAccessPermissions } from '../storage/download-permission.ts'
import { downloadFileStep, downloadedVolume, fileLocationOf } from '../storage/files.ts'
import type { WithOptional } from '../stored-readings.ts'
import { isDownloadedImage, upgradeImageSource } from '../template/image-source.ts'
import type { OutputLookup } from '../text.ts'
import { importChecks, neededContentTypes, spaceForImport } from './checks.ts'
import { ImportInput } from './input.ts'
import { bootOrderWithDisk, importDriveLines, importedVmOptions, importSlots, importSourceName } from './machine.ts'
import { readImport, type ImportReadings } from './read.ts'

/** Turns a disk image, an appliance or another guest's disk into a new VM, or adds it to an existing one. */
export const diskImport = defineRunbook<ImportInput, ImportReadings>({
  id: 'disk-import',
  input: ImportInput,
  form: {
    title: 'import.form',
    steps: [
      {
        title: 'import.step-disk',
        fields: ['to', 'vmid', 'node', 'from', 'appliance', 'url', 'checksum', 'source', 'file', 'of', 'disk'],
      },
      {
        title: 'template.step-machine',
        fields: [
          ...(['name', 'newid', 'system', 'cores', 'memory', 'firmware'] as const),
          ...(['storage', 'bridge', 'boot', 'start', 'onboot', 'kvm', 'gib', 'bus'] as const),
        ],
      },
    ],
  },
  subject: ({ to, vmid, node = '' }) =>
    to === 'existing' ? { kind: 'guest', id: String(vmid) } : { kind: 'node', id: node },
  locks: (input, { node, from, owner }) => [
    { kind: 'node', id: node, shared: true },
    ...vmidLocks(input.to === 'new' ? input.newid : undefined),
    ...(from ? [{ kind: 'storage' as const, id: from.storage, shared: true }] : []),
    // PVE copies one disk of a guest at a time.
    ...(owner && owner.vmid !== input.vmid ? [{ kind: 'guest' as const, id: String(owner.vmid) }] : []),
  ],
  read: readImport,
  resolveInput: (input, { unpackOn }) => ({ ...input, ...(unpackOn !== null && { unpackOn }) }),
  stored: {
    version: 2,
    upgrade: (old: WithOptional<ImportReadings, 'hvm' | 'number'>) => ({
      hvm: null,
      number: null,
      ...old,
      fetched: old.fetched && upgradeImageSource(old.fetched),
    }),
  },
  title: (input, readings) =>
    input.to === 'existing'
      ? say('import.title-add', guestTitleParams(input.vmid ?? 0, readings.guest))
      : say(input.from === 'system' ? 'new.vm-title' : 'import.title-new', { name: input.name ?? '' }),
  checks: importChecks,
  steps: (input, readings, known) => [
    ...prepare(readings, known),
    ...(input.to === 'existing'
      ? [attach(input, readings)]
      : [
          allocateVmidStep({ vmid: input.newid, known }),
          create(input, readings, known),
          ...grow(input, readings, known),
          ...(input.start ? [startNewGuestStep({ node: readings.node, name: input.name ?? '', known })] : []),
        ]),
  ],
  effects: spaceForImport,
  impact: () => noImpact,
  permissions: [
    { privilege: 'VM.Allocate', or: 'VM.Config.Disk' },
    (input, readings) => permissionsAtVmid(input.newid, needsOf(input, readings)),
  ],
  next: (input, readings) => [
    ...(input.to === 'new' && !input.start
      ? [
          {
            runbook: 'guest-power' as const,
            input: { vmid: allocatedVmid, action: 'start' as const },
            title: say('import.start', { name: input.name ?? '' }),
          },
        ]
      : []),
    ...cleanUp(input, readings),
  ],
  alternatives: (input, readings) => [
    { runbook: 'disk-import' as const, input, title: say('template.again') },
    ...cleanUp(input, readings),
  ],
})

/** The file is no longer needed after its disk was copied, and is left over after a failure. */
function cleanUp(input: ImportInput, { node, fetched }: ImportReadings): NextRun[] {
  const file = fetched ? `${input.source}:import/${fetched.file}` : (input.file ?? '')
  const place = fileLocationOf(node, file)
  return place === null
    ? []
    : [
        {
          runbook: 'storage-file-delete' as const,
          input: { node, volid: fetched ? downloadedVolume(place) : file },
          title: say('storage.remove', { file: place.file }),
        },
      ]
}

function prepare(readings: ImportReadings, known: OutputLookup): Step[] {
  const { fetched, content, from, node } = readings
  if (!from || content === null) return []
  return [
    ...allowContentSteps(from.storage, content, neededContentTypes(readings)),
    ...(fetched && isDownloadedImage(fetched)
      ? [downloadFileStep({ node, storage: from.storage, content: 'import', file: fetched.file }, fetched, known)]
      : []),
  ]
}

/** PVE accepts a path of the node only from root. */
const asRoot = ({ disks }: ImportReadings): boolean => disks.some(({ volume }) => volume.startsWith('/'))

function failureOf({ storage }: ImportInput) {
  return ({ words }: TaskEndNow) => {
    if (['storage-full', 'volume-group-full', 'zfs-pool-full'].some((id) => hasCause(words, id)))
      return say('storage.ran-full', { storage })
    if (hasCause(words, 'image-refers-to-files')) return say('import.is-part')
    return hasCause(words, 'vmid-taken') ? say('import.vmid-taken') : null
  }
}

const create = (input: ImportInput, readings: ImportReadings, known: OutputLookup): Step =>
  createGuestStep({
    node: readings.node,
    name: input.name ?? '',
    title: say('import.create', { name: input.name ?? '', source: importSourceName(input, readings) }),
    drives: {
      ...importDriveLines(input, readings),
      ...(readings.unpackOn !== null && { 'import-working-storage': readings.unpackOn }),
    },
    options: importedVmOptions(input, readings),
    known,
    asRoot: asRoot(readings),
    failure: failureOf(input),
  })

function grow(input: ImportInput, readings: ImportReadings, known: OutputLookup): Step[] {
  const [place = ''] = importSlots(input, readings)
  return input.gib === undefined ? [] : [growNewDiskStep({ node: readings.node, place, gib: input.gib, known })]
}

function attach(input: ImportInput, readings: ImportReadings): Step {
  const guest = requireGuest(readings)
  const { unpackOn, digest } = readings
  const drives = importDriveLines(input, readings)
  const [first = ''] = Object.keys(drives)
  return attachStep({
    guest,
    digest,
    drives,
    parameters: unpackOn === null ? {} : { 'import-working-storage': unpackOn },
    others: input.boot ? { boot: bootOrderWithDisk(first, readings) } : {},
    title: say('import.attach', { name: guest.name, place: Object.keys(drives).join(', ') }),
    source: importSourceName(input, readings),
    asRoot: asRoot(readings),
    failure: failureOf(input),
  })
}

function needsOf(input: ImportInput, readings: ImportReadings): Permission[] {
  const { to, vmid, storage, bridge = '', from, of } = input
  const source = readings.from?.storage
  return [
    ...(to === 'new'
      ? [
          ...createVmPrivileges.map((privilege) => ({ path: '/vms', privilege })),
          ...(input.start ? [{ path: '/vms', privilege: 'VM.PowerMgmt' }] : []),
          { path: `/sdn/zones/localnetwork/${bridge}`, privilege: 'SDN.Use' },
        ]
      : [{ path: `/vms/${vmid}`, privilege: 'VM.Config.Disk' }]),
    { path: `/storage/${storage}`, privilege: 'Datastore.AllocateSpace' },
    ...(readings.unpackOn === null
      ? []
      : [{ path: `/storage/${readings.unpackOn}`, privilege: 'Datastore.AllocateSpace' }]),
    ...(from === 'guest' ? [{ path: `/vms/${of}`, privilege: 'VM.Clone' }] : []),
    ...(source === undefined
      ? []
      : [{ path: `/storage/${source}`, privilege: 'Datastore.Audit', or: 'Datastore.AllocateSpace' }]),
    ...(neededContentTypes(readings).every((kind) => allowedContentOf(readings.content ?? []).includes(kind))
      ? []
      : [{ path: '/storage', privilege: 'Datastore.Allocate' }]),
    ...(readings.fetched
      ? [
          { path: `/storage/${source}`, privilege: 'Datastore.AllocateTemplate' },
          ...networkAccessPermissions(`/nodes/${readings.node}`, readings.mayFetch),
        ]
      : []),
  ]
}
