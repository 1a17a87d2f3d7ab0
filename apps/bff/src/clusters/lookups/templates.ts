import type { GuestRow, TemplateClone, TemplateRow, TemplatesReply } from '@steward/contracts'
import { parseTemplateNotes, detectTemplateOrigin } from '@steward/images'
import { PveError, type PveApi } from '@steward/pve-client'
import { baseTemplateVmid, isDataDisk, parseDisks, parseProperty, type ConfigValues } from '@steward/pve-format'
import type { ClusterView } from '../views.ts'

type RequestOptions = { clusterView: ClusterView; api: PveApi }
type Config = { row: GuestRow; values: ConfigValues }

/** This many configurations are read at a time: a node has only three workers for all its users. */
const atOnce = 4

/** All visible templates, each with the data from its notes and its clones. */
export async function listTemplates({ clusterView, api }: RequestOptions): Promise<TemplatesReply> {
  const { poller, view } = clusterView
  const { guests, storages } = poller.clusterState()
  const seen = [...guests.values()].flatMap((row) => view.access.row.guests(row) ?? [])
  const others = seen.filter(({ template }) => !template)
  const known = poller.gathered().inputs.guestConfigs.read
  const configs = others.flatMap((row): Config[] => {
    const config = known.get(row.id)
    return config ? [{ row, values: config.value.values }] : []
  })
  const templates = await readAll(
    seen.filter(({ template }) => template).toSorted((guest, other) => guest.vmid - other.vmid),
    api,
  )
  const thin = new Set([...storages.values()].flatMap(({ storage, kind }) => (kind === 'lvmthin' ? [storage] : [])))
  const clonesOf = findClones(configs, { templates, thin })
  return {
    unreadGuests: others.length - configs.length,
    rows: templates.map((template) => {
      const { row, values, unread } = template
      return {
        id: row.id,
        vmid: row.vmid,
        name: row.name,
        kind: row.kind,
        node: row.node,
        unread,
        ...aboutDisks(values ?? {}),
        origin: values && originOf(values, row),
        createdAt: values && createdAt(values),
        clones: clonesOf(template),
      }
    }),
  }
}

type Template = { row: GuestRow; values: ConfigValues | null; unread: TemplateRow['unread'] }

async function readAll(rows: readonly GuestRow[], api: PveApi): Promise<Template[]> {
  const read: Template[] = []
  for (let from = 0; from < rows.length; from += atOnce)
    read.push(
      ...(await Promise.all(
        rows.slice(from, from + atOnce).map(async (row) => ({ row, ...(await readOwn(row, api)) })),
      )),
    )
  return read
}

type Among = { templates: readonly Template[]; thin: ReadonlySet<string> }

/** Linked clones name the template's disk, and full copies share an identity with their template. */
function findClones(configs: readonly Config[], { templates, thin }: Among): (template: Template) => TemplateClone[] {
  const linked = Map.groupBy(configs, ({ values }) => baseIn(values))
  const copies = Map.groupBy(
    configs.filter(({ values }) => baseIn(values) === null),
    ({ values }) => identityOf(values),
  )
  const identities = Map.groupBy(templates, ({ values }) => values && identityOf(values))
  return ({ row, values }) => {
    const identity = values && identityOf(values)
    // If two templates share an identity, the origin of a copy is not known.
    const isOnly = identity !== null && identities.get(identity)?.length === 1
    return [
      ...(linked.get(row.vmid) ?? []).map((guest) => toClone(guest, 'linked')),
      ...((isOnly && copies.get(identity)) || []).map((guest) =>
        toClone(guest, isOnThin(guest, thin) ? 'unknown' : 'full'),
      ),
    ]
  }
}

async function readOwn(
  { kind, node, vmid, unknown }: GuestRow,
  api: PveApi,
): Promise<{ values: ConfigValues | null; unread: TemplateRow['unread'] }> {
  if (unknown === 'node-offline' || unknown === 'node-silent') return { values: null, unread: 'offline' }
  try {
    const { data } = await api.call(kind === 'qemu' ? 'qemuConfig' : 'lxcConfig', { node, vmid })
    const values = Object.entries(data).flatMap(([key, value]) => (typeof value === 'string' ? [[key, value]] : []))
    return { values: Object.fromEntries(values), unread: null }
  } catch (error) {
    if (!(error instanceof PveError) || error.kind === 'unauthorized') throw error
    return { values: null, unread: error.kind === 'forbidden' ? 'no-right' : 'failed' }
  }
}

function originOf(values: ConfigValues, { name }: GuestRow): TemplateRow['origin'] {
  const origin = detectTemplateOrigin(values['description'] ?? '', name ?? '')
  if (!origin) return null
  const { created: _, ...rest } = origin
  return rest
}

/** PVE has stored a VM's creation time since 7.1. A date in the notes is the template's own. */
function createdAt(values: ConfigValues): number | null {
  const noted = Date.parse(parseTemplateNotes(values['description'] ?? '')?.created ?? '')
  if (!Number.isNaN(noted)) return noted / 1000
  return Number(parseProperty(values['meta'] ?? '').options['ctime'] ?? 0) || null
}

function aboutDisks(values: ConfigValues): Pick<TemplateRow, 'storages' | 'bytes'> {
  const disks = parseDisks(values).filter(isDataDisk)
  return {
    storages: [...new Set(disks.flatMap(({ storage }) => storage ?? []))],
    bytes: disks.length === 0 ? null : disks.reduce((sum, { size }) => sum + (size ?? 0), 0),
  }
}

/**
 * An identity that copies share with their template: PVE copies the notes and, if there are none, the creation time of
 * the first one (docs/dev/pve-behaviour.md §10.4).
 */
function identityOf(values: ConfigValues): string | null {
  const notes = parseTemplateNotes(values['description'] ?? '')
  return notes ? JSON.stringify(notes) : (parseProperty(values['meta'] ?? '').options['ctime'] ?? null)
}

const baseIn = (values: ConfigValues): number | null =>
  parseDisks(values).reduce<number | null>((found, { volume }) => found ?? baseTemplateVmid(volume), null)

const isOnThin = ({ values }: Config, thin: ReadonlySet<string>) =>
  parseDisks(values).some((disk) => isDataDisk(disk) && thin.has(disk.storage ?? ''))

const toClone = ({ row: { vmid, name } }: Config, how: TemplateClone['how']): TemplateClone => ({ vmid, name, how })
