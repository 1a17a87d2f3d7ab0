import { defineRunbook, type Need, type NextRun, type Step } from '../define-runbook.ts'
import { createGuest, growDisk, made } from '../guest/clone/new-guest.ts'
import { allocate, atVmid, vmidHolds } from '../guest/clone/vmid.ts'
import { attachStep } from '../guest/config/attach.ts'
import { present, titleParams } from '../guest/shared/read-guest.ts'
import { createVmPrivileges } from '../guest/shared/vm-privileges.ts'
import type { TaskEndNow } from '../pve-reader.ts'
import { say } from '../say.ts'
import { allowContent } from '../storage/content.ts'
import { fetchNeeds } from '../storage/fetch-right.ts'
import { download, fetchedVolume, placeOf } from '../storage/files.ts'
import { isFetched } from '../template/image-source.ts'
import type { Known } from '../text.ts'
import { checksOf, neededOn, spaceFor } from './checks.ts'
import { Input } from './input.ts'
import { bootFrom, drivesFor, optionsFor, placesFor, sourceName } from './machine.ts'
import { readFacts, type Facts } from './read.ts'

/** Turns a disk image, an appliance or another guest's disk into a new VM, or adds it to an existing one. */
export const diskImport = defineRunbook<Input, Facts>({
  id: 'disk-import',
  rights: [{ privilege: 'VM.Allocate', or: 'VM.Config.Disk' }],
  input: Input,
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
          ...(['storage', 'bridge', 'boot', 'kvm', 'gib', 'bus'] as const),
        ],
      },
    ],
  },
  subject: ({ to, vmid, node = '' }) =>
    to === 'existing' ? { kind: 'guest', id: String(vmid) } : { kind: 'node', id: node },
  holds: (input, { node, from, owner }) => [
    { kind: 'node', id: node, shared: true },
    ...vmidHolds(input.to === 'new' ? input.newid : undefined),
    ...(from ? [{ kind: 'storage' as const, id: from.storage, shared: true }] : []),
    // PVE copies one disk of a guest at a time.
    ...(owner && owner.vmid !== input.vmid ? [{ kind: 'guest' as const, id: String(owner.vmid) }] : []),
  ],
  read: readFacts,
  settled: (input, { unpackOn }) => ({ ...input, ...(unpackOn !== null && { unpackOn }) }),
  title: (input, facts) =>
    input.to === 'existing'
      ? say('import.title-add', titleParams(input.vmid ?? 0, facts.guest))
      : say('import.title-new', { name: input.name ?? '' }),
  checks: checksOf,
  steps: (input, facts, known) => [
    ...prepare(facts, known),
    ...(input.to === 'existing'
      ? [attach(input, facts)]
      : [
          allocate({ vmid: input.newid, node: facts.node, known }),
          create(input, facts, known),
          ...grow(input, facts, known),
        ]),
  ],
  effects: spaceFor,
  impact: () => ({ downtime: 'none', data: 'none', says: null }),
  needs: (input, facts) => atVmid(input.newid, needsOf(input, facts)),
  next: (input, facts) => [
    ...(input.to === 'new'
      ? [
          {
            runbook: 'guest-power',
            input: { vmid: made, action: 'start' },
            title: say('import.start', { name: input.name ?? '' }),
          },
        ]
      : []),
    ...cleanUp(input, facts),
  ],
  otherwise: (input, facts) => [
    { runbook: 'disk-import', input, title: say('template.again') },
    ...cleanUp(input, facts),
  ],
})

/** The file is no longer needed after its disk was copied, and is left over after a failure. */
function cleanUp(input: Input, { node, fetched }: Facts): NextRun[] {
  const file = fetched ? `${input.source}:import/${fetched.file}` : (input.file ?? '')
  const place = placeOf(node, file)
  return place === null
    ? []
    : [
        {
          runbook: 'storage-file-delete',
          input: { node, volid: fetched ? fetchedVolume(place) : file },
          title: say('storage.remove', { file: place.file }),
        },
      ]
}

function prepare(facts: Facts, known: Known): Step[] {
  const { fetched, content, from, node } = facts
  if (!from || content === null) return []
  return [
    ...allowContent(from.storage, content, neededOn(facts)),
    ...(fetched && isFetched(fetched)
      ? [download({ node, storage: from.storage, content: 'import', file: fetched.file }, fetched, known)]
      : []),
  ]
}

/** PVE accepts a path of the node only from root. */
const asRoot = ({ disks }: Facts): boolean => disks.some(({ volume }) => volume.startsWith('/'))

function failureOf({ storage }: Input) {
  return ({ words }: TaskEndNow) => {
    if (/No space left|out of space|insufficient free space/i.test(words)) return say('storage.ran-full', { storage })
    if (/backing file|data-file|multiple children/.test(words)) return say('import.is-part')
    return /already exists on node/.test(words) ? say('import.vmid-taken') : null
  }
}

const create = (input: Input, facts: Facts, known: Known): Step =>
  createGuest({
    node: facts.node,
    name: input.name ?? '',
    title: say('import.create', { name: input.name ?? '', source: sourceName(input, facts) }),
    drives: {
      ...drivesFor(input, facts),
      ...(facts.unpackOn !== null && { 'import-working-storage': facts.unpackOn }),
    },
    options: optionsFor(input, facts),
    known,
    asRoot: asRoot(facts),
    failure: failureOf(input),
  })

function grow(input: Input, facts: Facts, known: Known): Step[] {
  const [place = ''] = placesFor(input, facts)
  return input.gib === undefined ? [] : [growDisk({ node: facts.node, place, gib: input.gib, known })]
}

function attach(input: Input, facts: Facts): Step {
  const guest = present(facts)
  const { unpackOn, digest } = facts
  const drives = drivesFor(input, facts)
  const [first = ''] = Object.keys(drives)
  return attachStep({
    guest,
    digest,
    drives,
    parameters: unpackOn === null ? {} : { 'import-working-storage': unpackOn },
    others: input.boot ? { boot: bootFrom(first, facts) } : {},
    title: say('import.attach', { name: guest.name, place: Object.keys(drives).join(', ') }),
    source: sourceName(input, facts),
    asRoot: asRoot(facts),
    failure: failureOf(input),
  })
}

function needsOf(input: Input, facts: Facts): Need[] {
  const { to, vmid, storage, bridge = '', from, of } = input
  const source = facts.from?.storage
  return [
    ...(to === 'new'
      ? [
          ...createVmPrivileges.map((privilege) => ({ path: '/vms', privilege })),
          { path: `/sdn/zones/localnetwork/${bridge}`, privilege: 'SDN.Use' },
        ]
      : [{ path: `/vms/${vmid}`, privilege: 'VM.Config.Disk' }]),
    { path: `/storage/${storage}`, privilege: 'Datastore.AllocateSpace' },
    ...(facts.unpackOn === null ? [] : [{ path: `/storage/${facts.unpackOn}`, privilege: 'Datastore.AllocateSpace' }]),
    ...(from === 'guest' ? [{ path: `/vms/${of}`, privilege: 'VM.Clone' }] : []),
    ...(source === undefined
      ? []
      : [{ path: `/storage/${source}`, privilege: 'Datastore.Audit', or: 'Datastore.AllocateSpace' }]),
    ...(neededOn(facts).every((kind) => facts.content?.includes(kind))
      ? []
      : [{ path: '/storage', privilege: 'Datastore.Allocate' }]),
    ...(facts.fetched
      ? [
          { path: `/storage/${source}`, privilege: 'Datastore.AllocateTemplate' },
          ...fetchNeeds(`/nodes/${facts.node}`, facts.mayFetch),
        ]
      : []),
  ]
}
