import { hasCause } from '@steward/causes'
import type { RunCheck } from '@steward/contracts'
import * as z from 'zod'
import { pveshAct } from '../acts.ts'
import { block, defineRunbook, listChecks, noImpact, ok, warn, type Permission } from '../define-runbook.ts'
import * as field from '../form/fields.ts'
import type { FormContext } from '../form/field-types.ts'
import { refinementError } from '../form/form.ts'
import { bestNode, bestStorage, fieldValueOf, lastUsedKeys } from '../form/suggest.ts'
import {
  addressChecks,
  addressLocks,
  isGatewayOutsideSubnet,
  isOwnGateway,
  outsideGatewayError,
  ownGatewayError,
  readAddressConflicts,
  type AddressReadings,
} from '../guest/clone/addresses.ts'
import { createGuestStep, allocatedVmid, startNewGuestStep } from '../guest/clone/new-guest.ts'
import { allocateVmidStep, permissionsAtVmid, vmidField, vmidLocks } from '../guest/clone/vmid.ts'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'
import { fileExists, type FileLocation, volidOf } from '../storage/files.ts'
import { upgradeWithDefaults } from '../stored-readings.ts'
import { text } from '../text.ts'
import {
  placementChecks,
  readPlacement,
  spaceForGuest,
  placementReadingDefaults,
  type PlacementReadings,
} from './placement.ts'

const nodeOf = (about: FormContext) => fieldValueOf(about, 'node')
const fromList = (about: FormContext) => fieldValueOf(about, 'from') !== 'file'
const isFixed = (about: FormContext) => fieldValueOf(about, 'network') === 'fixed'

/** Either a key or a password is enough. */
const needsAccess = (_: string, about: FormContext) =>
  fieldValueOf(about, 'password') === '' && fieldValueOf(about, 'keys').trim() === '' ? say('new.ct-no-access') : null

const Input = z
  .object({
    node: field.node({ suggest: bestNode }),
    from: field
      .choice(
        [
          { value: 'list', label: 'new.ct-list', help: 'new.ct-list-why' },
          { value: 'file', label: 'new.ct-file' },
        ],
        { label: 'new.ct-from' },
      )
      .default('list'),
    source: field.storage({
      label: 'new.ct-source',
      fits: (row, about) => row.node === nodeOf(about) && row.content.includes('vztmpl'),
      suggest: (about) => bestStorage(about, nodeOf(about), 'vztmpl'),
    }),
    listed: field
      .listedTemplate({
        node: (about) => nodeOf(about) || null,
        label: 'new.ct-template',
        shown: fromList,
        refused: (name) => (name === '' ? say('rule.choose') : null),
      })
      .optional(),
    file: field
      .file({
        label: 'new.ct-template',
        shown: (about) => !fromList(about),
        refused: (volid) => (volid === '' ? say('rule.file') : null),
        to(about) {
          const [node, storage] = [nodeOf(about), fieldValueOf(about, 'source')]
          return node === '' || storage === '' ? null : { node, storage, content: 'vztmpl' }
        },
      })
      .optional(),
    name: field.guestName({
      remark: (name, { guests }) =>
        guests.some((row) => row.name === name) ? say('template.name-taken') : field.dottedNameRemark(name),
    }),
    newid: vmidField(),
    password: field
      .secret({ min: 5, label: 'new.ct-password', help: 'new.ct-password-why', refused: needsAccess })
      .optional(),
    keys: field.sshKeys({ suggest: lastUsedKeys, refused: needsAccess }).default([]),
    cores: field.number({ label: 'option.cores', min: 1, max: 128 }).default(1),
    memory: field.number({ label: 'option.memory', min: 16, max: 4_194_304, unit: 'MiB' }).default(512),
    storage: field.storage({
      label: 'template.storage',
      fits: (row, about) => row.node === nodeOf(about) && row.content.includes('rootdir'),
      suggest: (about) => bestStorage(about, nodeOf(about), 'rootdir'),
    }),
    gib: field.size({ initial: () => '8' }),
    bridge: field.bridge({ node: (about) => nodeOf(about) || null }),
    network: field
      .choice(
        [
          { value: 'dhcp', label: 'new.ct-dhcp' },
          { value: 'fixed', label: 'new.ct-fixed' },
        ],
        { label: 'new.ct-network' },
      )
      .default('dhcp'),
    address: field.address({ prefix: true, label: 'new.ct-address', shown: isFixed }).optional(),
    gateway: field
      .address({
        label: 'new.ct-gateway',
        shown: isFixed,
        gatewayOf: ({ typed }) => ({
          node: String(typed['node'] ?? '') || null,
          address: String(typed['address'] ?? ''),
        }),
      })
      .optional(),
    privileged: field
      .toggle({ label: 'new.ct-privileged', help: 'new.ct-privileged-why', advanced: true })
      .default(false),
    nesting: field.toggle({ label: 'new.ct-nesting', help: 'new.ct-nesting-why', advanced: true }).default(true),
    start: field.toggle({ label: 'new.start' }).default(true),
  })
  .refine(({ from, file }) => from === 'list' || file !== undefined, refinementError(say('rule.file'), 'file'))
  .refine(({ from, listed }) => from === 'file' || listed !== undefined, refinementError(say('rule.choose'), 'listed'))
  .refine(
    ({ password, keys }) => password !== undefined || keys.length > 0,
    refinementError(say('new.ct-no-access'), 'password'),
  )
  .refine(
    ({ network, address }) => network === 'dhcp' || address !== undefined,
    refinementError(say('rule.cidr'), 'address'),
  )
  .refine((input) => !isGatewayOutsideSubnet(input), outsideGatewayError)
  .refine((input) => !isOwnGateway(input), ownGatewayError)
type Input = z.infer<typeof Input>
type Readings = PlacementReadings & {
  there: boolean
  /** Who already uses the container's address; null if it uses DHCP. */
  addresses: AddressReadings | null
}

const templateOf = ({ node, source, listed, file }: Input): FileLocation => ({
  node,
  storage: file?.split(':')[0] ?? source,
  content: 'vztmpl',
  file: file?.slice(file.indexOf('/') + 1) ?? listed ?? '',
})

/** Creates a container from a template in PVE's list, or from a file. Unprivileged by default. */
export const containerCreate = defineRunbook<Input, Readings>({
  id: 'container-create',
  input: Input,
  traits: { installsFrom: 'vztmpl' },
  form: {
    needs: 'vztmpl',
    title: 'new.ct',
    steps: [
      { title: 'new.ct-template', fields: ['name', 'node', 'from', 'source', 'listed', 'file'] },
      {
        title: 'new.ct-step',
        fields: ['newid', 'password', 'keys', 'cores', 'memory', 'storage', 'gib', 'privileged', 'nesting'],
      },
      { title: 'new.ct-network', fields: ['bridge', 'network', 'address', 'gateway', 'start'] },
    ],
  },
  locks: ({ node, newid, network, address }) => [
    { kind: 'node', id: node, shared: true },
    ...vmidLocks(newid),
    ...addressLocks(network === 'fixed' ? [address] : []),
  ],
  async read(input, pve) {
    const place = await readPlacement(input, pve)
    return {
      ...place,
      there: place.online && (await fileExists(pve, templateOf(input))),
      addresses: input.network === 'fixed' ? await readAddressConflicts([input.address ?? ''], pve) : null,
    }
  },
  stored: upgradeWithDefaults(2, { ...placementReadingDefaults, addresses: null }),
  title: ({ name }) => say('new.ct-title', { name }),
  checks: (input, readings) =>
    listChecks(
      placementChecks(input, readings, 'lxc'),
      readings.online && templateChecks(input, readings),
      readings.addresses && addressChecks(readings.addresses),
    ),
  steps: (input, readings, known) => [
    ...(readings.there ? [] : [fetchTemplate(input)]),
    allocateVmidStep({ vmid: input.newid, known }),
    createGuestStep({
      kind: 'lxc',
      node: input.node,
      name: input.name,
      title: say('new.ct-create', { name: input.name }),
      drives: {
        ostemplate: volidOf(templateOf(input)),
        rootfs: `${input.storage}:${input.gib}`,
        ...(input.password && { password: text`${input.password}` }),
        ...(input.keys.length > 0 && { 'ssh-public-keys': input.keys.join('\n') }),
      },
      options: optionsOf(input, readings),
      known,
      // Only root@pam may set features of a privileged container (pve-container: src/PVE/LXC.pm).
      asRoot: input.privileged && input.nesting,
      failure: ({ words }) => (hasCause(words, 'vmid-taken') ? say('import.vmid-taken') : null),
    }),
    ...(input.start ? [startNewGuestStep({ kind: 'lxc', node: input.node, name: input.name, known })] : []),
  ],
  effects: (input) => [spaceForGuest(input, 'lxc')],
  impact: () => noImpact,
  permissions: [
    { privilege: 'VM.Allocate' },
    (input, readings) => permissionsAtVmid(input.newid, needsOf(input, readings)),
  ],
  next: ({ name, start }) =>
    start
      ? []
      : [
          {
            runbook: 'guest-power',
            input: { vmid: allocatedVmid, action: 'start' },
            title: say('import.start', { name }),
          },
        ],
})

function templateChecks(input: Input, { there }: Readings): RunCheck[] {
  const { file, storage } = templateOf(input)
  return listChecks(
    there || input.from === 'list'
      ? ok('template', say(there ? 'new.ct-there' : 'new.ct-will-load', { file, storage }))
      : block('template', say('import.not-read', { file })),
    input.privileged && warn('privileged', say('new.ct-privileged-risk')),
  )
}

/** PVE knows the addresses and checksums of the templates in its list. */
function fetchTemplate(input: Input): Step {
  const place = templateOf(input)
  const { node, storage, file } = place
  const has = (pve: PveReader) => fileExists(pve, place)
  return {
    id: 'template',
    title: say('storage.download', { file }),
    act: pveshAct('POST /nodes/{node}/aplinfo', {
      path: { node },
      parameters: { storage, template: file },
      task: { types: ['download'], id: file },
    }),
    isAlreadyDone: has,
    provenByTask: true,
    verify: async (pve) => ((await has(pve)) ? null : say('storage.not-downloaded', { file })),
    undo: 'nothing-to-undo',
  }
}

function optionsOf(input: Input, { today }: Readings): Record<string, string> {
  const { name, cores, memory, bridge, network, address = '', gateway, privileged, nesting } = input
  const family = address.includes(':') ? '6' : ''
  const ip = network === 'dhcp' ? 'ip=dhcp' : `ip${family}=${address}${gateway ? `,gw${family}=${gateway}` : ''}`
  return {
    hostname: name,
    cores: String(cores),
    memory: String(memory),
    swap: String(Math.min(memory, 512)),
    net0: `name=eth0,bridge=${bridge},firewall=1,${ip},type=veth`,
    unprivileged: privileged ? '0' : '1',
    ...(nesting && { features: 'nesting=1' }),
    description: `Created ${today}`,
  }
}

function needsOf(input: Input, { there }: Readings): Permission[] {
  const { storage, bridge, start, privileged } = input
  const source = templateOf(input).storage
  const ofContainer = [
    'VM.Allocate',
    'VM.Config.CPU',
    'VM.Config.Disk',
    'VM.Config.Memory',
    'VM.Config.Network',
    'VM.Config.Options',
  ]
  return [
    ...ofContainer.map((privilege) => ({ path: '/vms', privilege })),
    ...(start ? [{ path: '/vms', privilege: 'VM.PowerMgmt' }] : []),
    ...(privileged ? [{ path: '/', privilege: 'Sys.Modify' }] : []),
    { path: `/storage/${storage}`, privilege: 'Datastore.AllocateSpace' },
    { path: `/storage/${source}`, privilege: there ? 'Datastore.Audit' : 'Datastore.AllocateTemplate' },
    { path: `/sdn/zones/localnetwork/${bridge}`, privilege: 'SDN.Use' },
  ]
}
