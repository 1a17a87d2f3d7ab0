import type { Said } from '@steward/contracts'
import { defineRunbook, type Permission } from '../define-runbook.ts'
import { takesSpace } from '../effects/effect.ts'
import { createGuest, growDisk, made } from '../guest/clone/new-guest.ts'
import { allocate, atVmid, vmidLocks } from '../guest/clone/vmid.ts'
import { formatOn } from '../guest/config/slots.ts'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'
import { allowContent } from '../storage/content.ts'
import { fetchNeeds } from '../storage/fetch-right.ts'
import { download, fetchedVolume, placeOf } from '../storage/files.ts'
import type { Before } from '../stored-readings.ts'
import { path, text, type Known } from '../text.ts'
import { installsAgent, writeAgentSnippet } from './agent-snippet.ts'
import { call } from './calls.ts'
import { checksOf } from './checks.ts'
import { isFetched, upgradeImageSource } from './image-source.ts'
import { Input } from './input.ts'
import { likeTemplate } from './like.ts'
import { optionsOf } from './machine.ts'
import { readTemplate, type TemplateReadings } from './read.ts'

/** Creates a template from a cloud image, entirely through the API, without a shell. */
export const templateCreate = defineRunbook<Input, TemplateReadings>({
  id: 'template-create',
  input: Input,
  form: {
    title: 'template.form',
    like: likeTemplate,
    steps: [
      // Every field without a default is on the first page.
      {
        title: 'template.step-image',
        fields: ['image', 'url', 'checksum', 'keys', 'github', 'password', 'mirror', 'gitlab'],
      },
      { title: 'template.step-place', fields: ['node', 'storage', 'source', 'file'] },
      {
        title: 'template.step-machine',
        fields: ['name', 'newid', 'cores', 'memory', 'gib', 'bridge', 'vlan', 'firmware', 'kvm', 'cpu'],
      },
      {
        title: 'template.step-access',
        fields: ['user', 'agent', 'dns', 'domain', 'upgrade'],
      },
    ],
  },
  subject: ({ node }) => ({ kind: 'node', id: node }),
  // Other runs may use the node too, but must not restart it meanwhile.
  locks: ({ node, source, newid }) => [
    { kind: 'node', id: node, shared: true },
    ...vmidLocks(newid),
    { kind: 'storage', id: source, shared: true },
  ],
  read: readTemplate,
  stored: {
    version: 2,
    upgrade: (old: Before<TemplateReadings, 'hvm' | 'number'>) => ({
      hvm: null,
      number: null,
      ...old,
      source: old.source && upgradeImageSource(old.source),
    }),
  },
  title: ({ name }) => say('template.title', { name }),
  checks: checksOf,
  steps: stepsOf,
  effects: ({ node, source: files, storage, gib }, { source }) => [
    ...(source !== null && isFetched(source) ? [takesSpace({ node, storage: files }, 'file', source.bytes)] : []),
    takesSpace({ node, storage }, 'template', gib * 1024 ** 3),
  ],
  impact: ({ source: storage }, { source }) => ({
    downtime: 'none',
    data: 'none',
    says: source && isFetched(source) ? say('template.keeps', { storage }) : null,
  }),
  permissions: [{ privilege: 'VM.Allocate' }, (input, readings) => atVmid(input.newid, needsOf(input, readings))],
  next: ({ name }) => [
    {
      runbook: 'template-test',
      input: { vmid: { output: 'vmid', of: 'allocate' } },
      title: say('template.test-title', { name }),
      ask: true,
    },
    {
      runbook: 'guest-clones',
      input: { vmid: { output: 'vmid', of: 'allocate' } },
      title: say('clone.form', { name }),
      ask: true,
    },
  ],
  // The vendor may have published a new build since, so the checksum is read again. Typed secrets are no longer
  // available.
  alternatives: (input) =>
    input.password === undefined
      ? [{ runbook: 'template-create', input, title: say('template.again'), ...(input.checksum && { ask: true }) }]
      : [],
})

function stepsOf(input: Input, readings: TemplateReadings, known: Known): Step[] {
  const { source, content, from } = readings
  if (!source || !from || !content) return []
  const agent = installsAgent(input)
  const volid = input.file ?? `${from.storage}:import/${source.file}`
  const place = placeOf(input.node, volid)
  return [
    ...allowContent(from.storage, content, agent ? ['import', 'snippets'] : ['import']),
    ...(agent ? [writeAgentSnippet({ node: input.node, storage: from.storage })] : []),
    ...(place && isFetched(source) ? [download(place, source, known)] : []),
    allocate({ vmid: input.newid, node: input.node, known }),
    createGuest({
      node: input.node,
      name: input.name,
      title: say('template.create', { name: input.name }),
      drives: {
        scsi0: text`${input.storage}:0,import-from=${place && isFetched(source) ? fetchedVolume(place) : volid}${formatOn(readings.to?.kind ?? null)},iothread=1,discard=on,ssd=1`,
      },
      options: optionsOf(input, readings, source),
      known,
    }),
    growDisk({ node: input.node, place: 'scsi0', gib: input.gib, known }),
    ...(input.password ? [setPassword(input, known)] : []),
    convert(input, known),
  ]
}

/** PVE stores a password in plain text if it comes with the first configuration; this way it only stores the hash. */
function setPassword({ node, password }: Input, known: Known): Step {
  const kept = async (pve: PveReader) =>
    'cipassword' in (await pve.guest.config({ kind: 'qemu', node, vmid: known(made) })).values
  return {
    id: 'password',
    title: say('template.password'),
    act: call('POST', path`/nodes/${node}/qemu/${made}/config`, {
      node,
      parameters: { cipassword: password ? text`${password}` : '' },
      task: { types: ['qmconfig'], id: text`${made}` },
    }),
    verify: async (pve) => ((await kept(pve)) ? null : say('template.no-password')),
    undo: 'nothing-to-undo',
  }
}

function convert({ node, name }: Input, known: Known): Step {
  const isTemplate = async (pve: PveReader) => (await pve.guest.find(known(made)))?.template ?? false
  return {
    id: 'convert',
    title: say('template.convert', { name }),
    act: call('POST', path`/nodes/${node}/qemu/${made}/template`, {
      node,
      task: { types: ['qmtemplate'], id: text`${made}` },
    }),
    isAlreadyDone: isTemplate,
    verify: async (pve): Promise<Said | null> => ((await isTemplate(pve)) ? null : say('template.not-converted')),
    undo: 'nothing-to-undo',
  }
}

const createVmPrivileges = [
  'VM.Allocate',
  'VM.Config.CPU',
  'VM.Config.Cloudinit',
  'VM.Config.Disk',
  'VM.Config.HWType',
  'VM.Config.Memory',
  'VM.Config.Network',
  'VM.Config.Options',
]

function needsOf(
  { node, source: from, storage, bridge }: Input,
  { source, content, mayFetch }: TemplateReadings,
): Permission[] {
  return [
    ...createVmPrivileges.map((privilege) => ({ path: '/vms', privilege })),
    { path: `/storage/${storage}`, privilege: 'Datastore.AllocateSpace' },
    { path: `/sdn/zones/localnetwork/${bridge}`, privilege: 'SDN.Use' },
    ...(content?.includes('import') === false ? [{ path: '/storage', privilege: 'Datastore.Allocate' }] : []),
    ...(source && isFetched(source)
      ? [
          { path: `/storage/${from}`, privilege: 'Datastore.AllocateTemplate' },
          ...fetchNeeds(`/nodes/${node}`, mayFetch),
        ]
      : [{ path: `/storage/${from}`, privilege: 'Datastore.Audit', or: 'Datastore.AllocateSpace' }]),
  ]
}
