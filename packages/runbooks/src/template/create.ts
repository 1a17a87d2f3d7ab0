import type { TranslatableMessage } from '@steward/contracts'
import { pveshAct } from '../acts.ts'
import { defineRunbook, noImpact, type Permission } from '../define-runbook.ts'
import { takesSpace } from '../effect.ts'
import { createGuestStep, growNewDiskStep, allocatedVmid } from '../guest/clone/new-guest.ts'
import { allocateVmidStep, permissionsAtVmid, vmidLocks } from '../guest/clone/vmid.ts'
import { formatOptionFor } from '../guest/config/slots.ts'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'
import { allowContentSteps } from '../storage/content.ts'
import { networkAccessPermissions } from '../storage/download-permission.ts'
import { downloadFileStep, downloadedVolume, fileLocationOf } from '../storage/files.ts'
import type { WithOptional } from '../stored-readings.ts'
import { text, type OutputLookup } from '../text.ts'
import { customSettingNames } from '../cloud-init/fields.ts'
import { snippetPermissions, writeSnippetSteps } from '../cloud-init/snippet.ts'
import { agentFile } from '../cloud-init/snippet-file.ts'
import { installsAgent } from './first-boot.ts'
import { templateChecks } from './checks.ts'
import { formValuesFromTemplate } from './copy-settings.ts'
import { isDownloadedImage, upgradeImageSource } from './image-source.ts'
import { TemplateInput } from './input.ts'
import { templateVmOptions } from './machine.ts'
import { readTemplate, type TemplateReadings } from './read.ts'

/** Creates a template from a cloud image. Only its cloud-init file needs a shell. */
export const templateCreate = defineRunbook<TemplateInput, TemplateReadings>({
  id: 'template-create',
  input: TemplateInput,
  form: {
    title: 'template.form',
    like: formValuesFromTemplate,
    steps: [
      // Every field without a default is on the first page.
      {
        title: 'template.step-image',
        fields: ['name', 'image', 'url', 'checksum', 'mirror', 'mirrorUrl', 'keys', 'github', 'password', 'gitlab'],
      },
      { title: 'template.step-place', fields: ['node', 'storage', 'source', 'file'] },
      {
        title: 'template.step-machine',
        fields: ['newid', 'cores', 'memory', 'gib', 'bridge', 'vlan', 'firmware', 'kvm', 'cpu'],
      },
      {
        title: 'template.step-access',
        fields: ['user', 'agent', 'cicustom', ...customSettingNames, 'dns', 'domain', 'upgrade'],
      },
    ],
  },
  // Other runs may use the node too, but must not restart it meanwhile.
  locks: ({ node, source, newid }) => [
    { kind: 'node', id: node, shared: true },
    ...vmidLocks(newid),
    { kind: 'storage', id: source, shared: true },
  ],
  read: readTemplate,
  stored: {
    version: 3,
    beforeStart: { writesUpgrade: true },
    upgrade: (
      old: WithOptional<TemplateReadings, 'hvm' | 'number' | 'snippet' | 'missingFiles' | 'writesUpgrade'>,
      { input },
    ) => ({
      hvm: null,
      number: null,
      snippet: installsAgent(input)
        ? {
            file: agentFile,
            problem: null,
            warnings: [],
            storage: input.source,
            content: old.content,
            writeOn: [input.node],
            presentOn: [input.node],
            absentOn: [],
          }
        : null,
      missingFiles: [],
      writesUpgrade: false,
      ...old,
      source: old.source && upgradeImageSource(old.source),
    }),
  },
  title: ({ name }) => say('template.title', { name }),
  checks: templateChecks,
  steps: stepsOf,
  effects: ({ node, source: files, storage, gib }, { source }) => [
    ...(source !== null && isDownloadedImage(source)
      ? [takesSpace({ node, storage: files }, 'file', source.bytes)]
      : []),
    takesSpace({ node, storage }, 'template', gib * 1024 ** 3),
  ],
  impact: ({ source: storage }, { source }) => ({
    ...noImpact,
    says: source && isDownloadedImage(source) ? say('template.keeps', { storage }) : null,
  }),
  permissions: [
    { privilege: 'VM.Allocate' },
    (input, readings) => permissionsAtVmid(input.newid, needsOf(input, readings)),
  ],
  next: ({ name }) => [
    {
      runbook: 'guest-clones',
      input: { vmid: { output: 'vmid', of: 'allocate' } },
      title: say('clone.form', { name }),
      ask: true,
    },
    {
      runbook: 'template-test',
      input: { vmid: { output: 'vmid', of: 'allocate' } },
      title: say('template.test-title', { name }),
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

function stepsOf(input: TemplateInput, readings: TemplateReadings, known: OutputLookup): Step[] {
  const { source, content, from, snippet } = readings
  if (!source || !from || !content) return []
  const sharesStorage = snippet?.storage === from.storage
  const volid = input.file ?? `${from.storage}:import/${source.file}`
  const place = fileLocationOf(input.node, volid)
  return [
    ...allowContentSteps(from.storage, content, sharesStorage ? ['import', 'snippets'] : ['import']),
    ...(snippet?.content && !sharesStorage ? allowContentSteps(snippet.storage, snippet.content, ['snippets']) : []),
    ...writeSnippetSteps(snippet),
    ...(place && isDownloadedImage(source) ? [downloadFileStep(place, source, known)] : []),
    allocateVmidStep({ vmid: input.newid, known }),
    createGuestStep({
      node: input.node,
      name: input.name,
      title: say('template.create', { name: input.name }),
      drives: {
        scsi0: text`${input.storage}:0,import-from=${place && isDownloadedImage(source) ? downloadedVolume(place) : volid}${formatOptionFor(readings.to?.kind ?? null)},iothread=1,discard=on,ssd=1`,
      },
      options: templateVmOptions(input, readings, source),
      known,
    }),
    growNewDiskStep({ node: input.node, place: 'scsi0', gib: input.gib, known }),
    ...(input.password ? [setPassword(input, known)] : []),
    convert(input, known),
  ]
}

/** PVE stores a password in plain text if it comes with the first configuration; this way it only stores the hash. */
function setPassword({ node, password }: TemplateInput, known: OutputLookup): Step {
  const kept = async (pve: PveReader) =>
    'cipassword' in (await pve.guest.config({ kind: 'qemu', node, vmid: known(allocatedVmid) })).values
  return {
    id: 'password',
    title: say('template.password'),
    act: pveshAct('POST /nodes/{node}/qemu/{vmid}/config', {
      path: { node, vmid: allocatedVmid },
      parameters: { cipassword: password ? text`${password}` : '' },
      task: { types: ['qmconfig'], id: text`${allocatedVmid}` },
    }),
    verify: async (pve) => ((await kept(pve)) ? null : say('template.no-password')),
    undo: 'nothing-to-undo',
  }
}

function convert({ node, name }: TemplateInput, known: OutputLookup): Step {
  const isTemplate = async (pve: PveReader) => (await pve.guest.find(known(allocatedVmid)))?.template ?? false
  return {
    id: 'convert',
    title: say('template.convert', { name }),
    act: pveshAct('POST /nodes/{node}/{kind}/{vmid}/template', {
      path: { node, kind: 'qemu', vmid: allocatedVmid },
      task: { types: ['qmtemplate'], id: text`${allocatedVmid}` },
    }),
    isAlreadyDone: isTemplate,
    verify: async (pve): Promise<TranslatableMessage | null> =>
      (await isTemplate(pve)) ? null : say('template.not-converted'),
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
  { node, source: from, storage, bridge }: TemplateInput,
  { source, content, mayFetch, snippet }: TemplateReadings,
): Permission[] {
  return [
    ...createVmPrivileges.map((privilege) => ({ path: '/vms', privilege })),
    { path: `/storage/${storage}`, privilege: 'Datastore.AllocateSpace' },
    { path: `/sdn/zones/localnetwork/${bridge}`, privilege: 'SDN.Use' },
    ...snippetPermissions(snippet),
    ...(content?.includes('import') === false ? [{ path: '/storage', privilege: 'Datastore.Allocate' }] : []),
    ...(source && isDownloadedImage(source)
      ? [
          { path: `/storage/${from}`, privilege: 'Datastore.AllocateTemplate' },
          ...networkAccessPermissions(`/nodes/${node}`, mayFetch),
        ]
      : [{ path: `/storage/${from}`, privilege: 'Datastore.Audit', or: 'Datastore.AllocateSpace' }]),
  ]
}
