import { findRunbook, formOf, type Json } from '@steward/runbooks'
import {
  fieldsOf,
  parseForm,
  initialFieldValues,
  isShown,
  updateSuggestions,
  type FormContext,
  type FormField,
  type RunForm,
  type FieldValue,
} from '@steward/runbooks/forms'
import {
  isDataDisk,
  lacksSecureBootCertificates,
  parseDisks,
  parseNetworks,
  type ConfigValues,
} from '@steward/pve-format'
import type { SimulatorState } from './broken-promises.ts'
import type { Rows } from './context.ts'
import { NothingToChoose, type SeededRandom } from './draw.ts'

/** A possible change: a runbook with an input that its form accepts or a page's button sends. */
export type RandomRequest = { runbook: string; input: Json }

export type World = Rows & {
  /** Configurations by VMID. */
  configs: ReadonlyMap<string, ConfigValues>
  snapshots: ReadonlyMap<string, readonly string[]>
  /** All volume ids on storages. */
  files: readonly string[]
  pools: readonly string[]
  offline: readonly { node: string; storage: string }[]
  /** The IDs of the proposals on the storages' pages, once `readWorldFor` has read them. */
  space?: readonly { node: string; storage: string; proposals: readonly string[] }[]
  /** The physical disks, which `readWorldFor` reads too. */
  disks?: readonly { node: string; serial: string }[]
}

export const worldOf = (rows: Rows, { guests, storages }: SimulatorState): World => ({
  ...rows,
  configs: new Map(
    guests.map(({ vmid, config }) => [
      String(vmid),
      Object.fromEntries(Object.entries(config).map(([key, value]) => [key, String(value)])),
    ]),
  ),
  snapshots: new Map(
    guests.flatMap(({ vmid, snapshots }) => (snapshots.length > 0 ? [[String(vmid), snapshots]] : [])),
  ),
  // PVE lets a guest's owner restore from a storage that they cannot list, but no page can offer such a backup.
  files: storages.flatMap(({ id, volumes }) =>
    volumes
      .filter(({ name }) => !name.startsWith('backup/') || rows.storages.some(({ storage }) => storage === id))
      .map(({ name }) => `${id}:${name}`),
  ),
  offline: storages.flatMap(({ id, offlineOn = [] }) => offlineOn.map((node) => ({ node, storage: id }))),
  pools: [...new Set(rows.guests.flatMap(({ pool }) => pool ?? []))],
})

const key = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIP7fYeNjc0gbEUaXCES6rYvs76Zj5H709ORetY8UyO+n lena@laptop'

/** Runbooks that pages offer without a form. */
const buttons: Readonly<Record<string, (draw: SeededRandom, world: World) => Json>> = {
  'guest-power': (draw, world) => ({
    vmid: anyGuest(draw, world),
    action: draw.one(['start', 'shutdown', 'stop', 'reboot', 'reset', 'pause', 'hibernate', 'resume']),
  }),
  'guest-delete': (draw, world) => ({ vmid: anyGuest(draw, world) }),
  'guest-rollback': (draw, world) => {
    const [vmid, names] = draw.one([...world.snapshots])
    return { vmid: Number(vmid), name: draw.one(names) }
  },
  'guest-snapshot-delete': (draw, world) => {
    const [vmid, names] = draw.one([...world.snapshots])
    return { vmid: Number(vmid), name: draw.one(names) }
  },
  'guest-snapshot-rotate': (draw, world) => ({
    vmid: anyGuest(draw, world),
    series: 'a1b2',
    label: draw.one(['20261226-2300', '20261227-2300']),
    'keep-last': 1,
  }),
  'guest-disk-delete': (draw, world) => unusedDisk(draw, world),
  'guest-disk-attach': (draw, world) => unusedDisk(draw, world),
  'guest-restore': (draw, world) => {
    const archive = draw.one(world.files.filter((file) => /:backup\//.test(file)))
    const vmid = Number(/(?:vzdump-\w+-|backup\/vm\/)(\d+)/.exec(archive)?.[1])
    const row = world.guests.find(({ id }) => id === String(vmid))
    return { vmid, archive, from: row?.node ?? draw.one(world.nodes).name, over: draw.chance(0.5) }
  },
  'storage-file-delete': (draw, world) => {
    const volid = draw.one(world.files.filter((file) => /:(?:iso|vztmpl)\//.test(file)))
    return { node: draw.one(world.nodes).name, volid }
  },
  'backup-protect': (draw, world) => ({ ...anyBackup(draw, world), protected: draw.chance(0.7) }),
  'backup-note': (draw, world) => ({ ...anyBackup(draw, world), notes: 'before the upgrade' }),
  'backup-delete': anyBackup,
  'backup-protect-former': (draw, world) => ({ vmid: anyGuest(draw, world) }),
  'guest-boot-order': (draw, world) => {
    const guest = draw.one(world.guests.filter(({ kind }) => kind === 'qemu'))
    const disks = parseDisks(world.configs.get(guest.id) ?? {}).filter(isDataDisk)
    return { vmid: Number(guest.id), disk: draw.one(disks).key }
  },
  'firewall-rule-create': (draw, world) => ({
    scope: draw.one(['datacenter', `node/${anyNode(draw, world).node}`, `guest/${anyGuest(draw, world)}`]),
    macro: draw.one(['SSH', 'Web']),
  }),
  'guest-cloudinit-move': (draw, world) => ({ vmid: anyGuest(draw, world) }),
  'guest-repair-start': (draw, world) => ({ vmid: anyGuest(draw, world), debug: draw.one([false, true]) }),
  'guest-repair-boot': (draw, world) => ({
    vmid: anyGuest(draw, world),
    ...draw.one([{ bootDisk: 'scsi0' }, { sataDisk: 'scsi0' }, { bios: 'ovmf' }, { controller: 'lsi' }]),
  }),
  'guest-repair-network': (draw, world) => ({
    vmid: anyGuest(draw, world),
    nic: 'net0',
    ...draw.one([{ replug: true }, { vlan: 20 }, { model: 'e1000' }, { ip: 'dhcp' }]),
  }),
  'guest-like-template': (draw, world) => ({ vmid: anyGuest(draw, world) }),
  'guest-cloudinit': (draw, world) => ({ vmid: anyGuest(draw, world) }),
  'guest-grow-filesystem': (draw, world) => ({ vmid: anyGuest(draw, world) }),
  'free-space': (draw, { space = [] }) => {
    const { proposals, ...place } = draw.one(space.filter((page) => page.proposals.length > 0))
    const first = draw.one(proposals)
    return { ...place, proposals: proposals.filter((id) => id === first || draw.chance(0.5)) }
  },
  'guest-agent': (draw, world) => ({ vmid: anyGuest(draw, world) }),
  'guest-secure-boot-certificates': (draw, { guests, configs }) => ({
    vmid: draw.one(guests.filter(({ id }) => lacksSecureBootCertificates(configs.get(id)?.['efidisk0']))).vmid,
  }),
  'guest-own-address': (draw, { guests, configs }) => {
    const { id, vmid } = draw.one(guests)
    const twins = guests.filter(
      (other) => other.id !== id && configs.get(other.id)?.['net0'] === configs.get(id)?.['net0'],
    )
    return { vmid, other: draw.one(twins).vmid }
  },
  'container-fsck': (draw, { guests, configs }) => ({
    vmid: draw.one(guests.filter(({ id }) => /[:/]vm-/.test(configs.get(id)?.['rootfs'] ?? ''))).vmid,
  }),
  'node-start-delay': (draw, { guests }) => {
    const { node, vmid } = draw.one(guests)
    return { node, vmids: [vmid] }
  },
  'backup-tmpdir': anyNode,
  'certificate-renew': (draw, world) => ({ ...anyNode(draw, world), file: 'pve-ssl.pem' }),
  'network-offloading-off': (draw, world) => ({ ...anyNode(draw, world), card: 'nic0' }),
  'storage-mount': (draw, { offline }) => draw.one(offline),
  'journal-access': () => ({}),
  'disk-wipe': (draw, { disks = [] }) => draw.one(disks),
  'disk-use': (draw, { disks = [] }) => ({
    ...draw.one(disks),
    storage: 'added',
    type: draw.one(['lvmthin', 'zfspool', 'dir']),
  }),
}

function anyNode(draw: SeededRandom, { nodes }: World) {
  return { node: draw.one(nodes).name }
}

const anyGuest = (draw: SeededRandom, { guests }: World): number => Number(draw.one(guests).id)

function anyBackup(draw: SeededRandom, { files, nodes }: World) {
  return { node: draw.one(nodes).name, volid: draw.one(files.filter((file) => /:backup\//.test(file))) }
}

function unusedDisk(draw: SeededRandom, { configs }: World): Json {
  const all = [...configs].flatMap(([vmid, config]) =>
    Object.keys(config).flatMap((disk) => (disk.startsWith('unused') ? [{ vmid: Number(vmid), disk }] : [])),
  )
  return draw.one(all)
}

/** These runbooks have forms; others need something that random worlds do not have. */
const forms = [
  'guest-snapshot',
  'guest-backup',
  'backup-job-create',
  'guest-migrate',
  'guest-config',
  'guest-disk-grow',
  'guest-disk-add',
  'guest-disk-move',
  'guest-disk-detach',
  'guest-cd',
  'guest-network',
  'guest-network-remove',
  'firewall-card',
  'guest-cloudinit-settings',
  'guest-cloudinit-custom',
  'vm-create',
  'container-create',
  'template-create',
  'storage-download',
  'replication-create',
  'guest-clones',
  'backup-restore',
  'template-from-guest',
  'template-test',
  'guest-cpu-limit',
  'guest-features',
  'guest-disk-options',
  'guest-system-drive',
  'guest-pool',
  'ha-create',
] as const

export const offeredRunbookIds: readonly string[] = [...Object.keys(buttons), ...forms]

/** Changes to a node or to many guests, and repairs in its terminal. They take long, so they are only planned. */
export const nodeRequests = (node: string, draw: SeededRandom, world: World): RandomRequest[] => [
  { runbook: 'node-power', input: { node, command: 'reboot' } },
  { runbook: 'node-maintenance', input: { node, on: true } },
  { runbook: 'thin-pool-repair', input: { node, pool: 'pve/data' } },
  { runbook: 'network-interface-up', input: { node, name: 'vmbr1' } },
  ...['node-empty', 'node-update', 'cluster-update', 'save-point', 'network-bridge', 'network-vlan'].flatMap(
    (runbook) =>
      randomRequestFor(runbook, draw, { ...world, nodes: world.nodes.filter(({ name }) => name === node) }) ?? [],
  ),
]

/** A random change for this runbook; null if the world offers nothing suitable, or if the form finds an error. */
export function randomRequestFor(runbook: string, draw: SeededRandom, world: World): RandomRequest | null {
  try {
    const button = buttons[runbook]
    if (button) return { runbook, input: button(draw, world) }
    const book = findRunbook(runbook)
    const form = book && formOf(book)
    return form ? filled(form, draw, world) : null
  } catch (error) {
    if (error instanceof NothingToChoose) return null
    throw error
  }
}

function filled(form: RunForm, draw: SeededRandom, world: World): RandomRequest | null {
  const fields = fieldsOf(form)
  const guestField = fields.find(({ kind }) => kind === 'guest')
  const typed: Record<string, FieldValue> = {}
  const about = (): FormContext => {
    const vmid = String(guestField ? (typed[guestField.name] ?? '') : '')
    return {
      guests: world.guests,
      nodes: world.nodes,
      storages: world.storages,
      typed,
      guest: world.guests.find(({ id }) => id === vmid) ?? null,
      config: world.configs.get(vmid) ?? null,
      inside: null,
    }
  }
  if (guestField) typed[guestField.name] = String(choose(guestField, draw, { world, about: about() }) ?? '')
  Object.assign(typed, { ...initialFieldValues(form, about(), Date.now()), ...typed })
  for (const field of fields) {
    if (field === guestField || !isShown(field, about())) continue
    const suggested = updateSuggestions(form, about(), { written: new Set(), before: new Map() }).get(field.name)?.value
    if (suggested !== undefined) typed[field.name] = suggested
    const isEmpty = typed[field.name] === undefined || typed[field.name] === ''
    // Most users leave most fields unchanged.
    if ((isEmpty && !field.optional) || draw.chance(field.advanced ? 0.15 : 0.35)) {
      const value = choose(field, draw, { world, about: about() })
      if (value !== undefined) typed[field.name] = value
    }
  }
  const { input, problems } = parseForm(form, about())
  if (Object.keys(problems).length > 0) return null
  // The form has checked the input as JSON, in which it is sent to the server.
  const sent: Json = JSON.parse(JSON.stringify(input))
  return { runbook: form.runbook, input: sent }
}

type Choosing = { world: World; about: FormContext }

function choose(field: FormField, draw: SeededRandom, { world, about }: Choosing): FieldValue | undefined {
  const { guests, nodes, storages } = world
  switch (field.kind) {
    case 'choice':
      return draw.one(field.choices).value
    case 'guest':
      return draw.one(guests.filter((row) => field.fits?.(row, about) ?? true)).id
    case 'guests':
      return guests.filter((row) => (field.fits?.(row, about) ?? true) && draw.chance(0.5)).map(({ id }) => id)
    case 'checklist':
      return field.options(about).flatMap(({ value }) => (draw.chance(0.5) ? [value] : []))
    case 'node':
      return draw.one(nodes.filter((row) => field.fits?.(row, about) ?? true)).name
    case 'storage':
      return draw.one(storages.filter((row) => field.fits?.(row, about) ?? true)).storage
    case 'disk':
      return draw.one(parseDisks(about.config ?? {}).filter(isDataDisk)).key
    case 'nic':
      return draw.one(parseNetworks(about.config ?? {})).key
    case 'pool':
      return draw.one(world.pools)
    case 'bridge':
      return draw.one(['vmbr0', ...vnetsIn(world)])
    case 'switch':
      return draw.chance(0.5)
    case 'number':
      return String(draw.one([field.min, Math.min(field.max, field.min + 3), Math.min(field.max, 16)]))
    case 'vmid':
      return String(draw.one([300, 9000]))
    case 'name':
      return draw.one(['web', 'web-1', 'db.home.arpa'])
    case 'tags':
      return draw.one(['prod', 'prod web'])
    case 'keys':
      return key
    case 'secret':
      return 'correct horse'
    case 'address':
      return draw.one(['192.168.1.240/24', '2001:db8::240/64', '192.168.1.1', '1.1.1.1'])
    case 'image':
      return 'debian-13'
    case 'backup':
      return draw.one(world.files.filter((file) => /:backup\//.test(file)))
    case 'file':
      return chooseFile(field, draw, { world, about })
    case 'text':
      return chooseText(field, draw)
    case 'boot-order':
      return draw.one(parseDisks(about.config ?? {}).filter(isDataDisk)).key
    case 'date':
    case 'acl-path':
    case 'entry':
    case 'entries':
    case 'listed-template':
    case 'ports':
    case 'interface':
    case 'device':
    case 'own-address':
    case 'certificate':
    case 'connected-node':
    case 'more-nodes':
      return undefined
  }
}

/** The VNets that guests are connected to. */
const vnetsIn = ({ configs }: World): string[] =>
  [...configs.values()]
    .flatMap(parseNetworks)
    .flatMap(({ bridge }) => (bridge === null || bridge.startsWith('vmbr') ? [] : [bridge]))

function chooseFile(field: FormField & { kind: 'file' }, draw: SeededRandom, { world, about }: Choosing) {
  const to = field.to(about)
  const there = world.files.filter((file) => to !== null && file.startsWith(`${to.storage}:${to.content}/`))
  return draw.one(there)
}

const chooseText = ({ name }: FormField, draw: SeededRandom): string | undefined =>
  ({
    name: draw.one(['before', 'vor-dem-update']),
    description: 'before the update, 100 %',
    time: draw.one(['02:30', '23:00']),
    label: 'Before the update',
    user: 'lena',
    nameserver: draw.one(['1.1.1.1', '192.168.1.2 1.1.1.1']),
    url: 'https://downloads.example.org/some.iso',
    limit: '1.5',
    path: '/srv/more',
  })[name]
