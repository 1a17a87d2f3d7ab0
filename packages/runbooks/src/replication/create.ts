import type { GuestRow, NodeRow } from '@steward/contracts'
import { parseDisks } from '@steward/pve-format'
import { acceptsGuests } from '@steward/verdicts'
import * as z from 'zod'
import type { FormContext } from '../form/field-types.ts'
import { guest as guestField, node as nodeField } from '../form/fields.ts'
import type { GuestNow, PveReader } from '../pve-reader.ts'
import { block, defineOperation, listChecks, listNames, inform, say, toEdits, warn } from '../resource/index.ts'
import { noImpact } from '../define-runbook.ts'
import { jobFields, replicationResource, titleParams } from './resource.ts'

/** The other nodes that have a ZFS storage of the guest's node, and no replica of the guest yet. */
export function replicationTargets(guest: GuestRow, { storages, nodes, replicas = [] }: FormContext): string[] {
  const zfs = storages.filter(({ kind }) => kind === 'zfspool')
  const local = zfs.flatMap(({ node, storage }) => (node === guest.node ? storage : []))
  const taken = [guest.node, ...replicas.flatMap((job) => (job.guest === guest.vmid ? job.target : []))]
  // A user who sees no storages may still replicate, so then only the plan decides.
  const hasPool = (name: string) =>
    storages.length === 0 || zfs.some(({ node, storage }) => node === name && local.includes(storage))
  return nodes.map(({ name }) => name).filter((name) => hasPool(name) && !taken.includes(name))
}

const isTarget = ({ name }: NodeRow, about: FormContext) =>
  !about.guest || replicationTargets(about.guest, about).includes(name)

/** qemu-server: src/PVE/QemuConfig.pm, and pve-container: src/PVE/LXC/Config.pm, get_replicatable_volumes */
async function readVolumes(guest: GuestNow, pve: PveReader) {
  const [{ values }, storages] = await Promise.all([pve.guest.config(guest), pve.storage.on(guest.node)])
  const isShared = (id: string | null) => storages.some(({ storage, shared }) => storage === id && shared)
  const disks = parseDisks(values).filter(({ role, storage }) => role !== 'cdrom' && !isShared(storage))
  return disks.map(({ key, storage }) => {
    const isSkipped = /\breplicate=(0|no|off|false)\b/.test(values[key] ?? '')
    const isZfs = pve.storage.kind(guest.node, storage ?? '') === 'zfspool'
    return { key, storage: storage ?? '', use: isSkipped ? 'skipped' : isZfs ? 'copied' : 'unsupported' }
  })
}

export const replicationCreate = defineOperation(replicationResource, 'create', {
  input: z.object({
    vmid: guestField({ fits: (guest, about) => replicationTargets(guest, about).length > 0 }),
    target: nodeField({
      label: 'replication.target',
      fits: isTarget,
      suggest: (about) =>
        about.guest && (about.nodes.find((node) => acceptsGuests(node) && isTarget(node, about))?.name ?? null),
    }),
    ...jobFields,
  }),
  form: { title: 'replication.create-form', needs: 'replicas' },
  subject: ({ vmid }) => ({ kind: 'guest', id: String(vmid) }),
  async chooseId({ vmid }, pve) {
    const taken = (await pve.get('/cluster/replication')).map(({ id }) => id)
    return taken.map((_, number) => `${vmid}-${number}`).find((id) => !taken.includes(id)) ?? `${vmid}-${taken.length}`
  },
  async read({ vmid, target }, pve, { guest, offline }) {
    const [jobs, storages] = await Promise.all([pve.get('/cluster/replication'), pve.get('/storage')])
    const found = guest && !offline.includes(guest.node) ? await pve.guest.find(vmid) : null
    const disks = found && (await readVolumes(found, pve))
    const needed = new Set(disks?.flatMap(({ storage, use }) => (use === 'copied' ? storage : [])))
    const isDisabled = (id: string) => storages.some(({ storage, disable }) => storage === id && disable)
    return {
      isTargetKnown: (await pve.cluster.nodes()).some(({ name }) => name === target),
      existing: jobs.find((job) => job.guest === vmid && job.target === target)?.id ?? null,
      disks,
      missing: [...needed].filter((id) => isDisabled(id) || pve.storage.kind(target, id) !== 'zfspool'),
    }
  },
  stored: { version: 2, added: () => ({ disks: null }) },
  title: ({ vmid, target }, readings) => say('replication.create', { ...titleParams(`${vmid}-0`, readings), target }),
  checks({ target }, { guest, isTargetKnown, disks, existing, missing, offline }) {
    if (!guest) return [block('exists', say('check.guest-missing'))]
    if (!isTargetKnown) return [block('target', say('storage-config.nodes-unknown', { nodes: target }))]
    if (target === guest.node) return [block('target', say('replication.same-node', { name: guest.name, target }))]
    if (!disks) return [block('source', say('replication.offline', { node: guest.node }))]
    const keysOf = (group: string) => listNames(disks.flatMap(({ key, use }) => (use === group ? key : [])))
    const [copied, skipped, unsupported] = ['copied', 'skipped', 'unsupported'].map(keysOf)
    return listChecks(
      existing && block('job', say('replication.exists', { id: existing, target })),
      unsupported && block('volumes', say('replication.unsupported', { keys: unsupported })),
      !unsupported && !copied && block('volumes', say('replication.no-volumes', { name: guest.name })),
      !unsupported && copied && inform('volumes', say('replication.copied', { keys: copied })),
      skipped && warn('skipped', say('replication.skipped', { keys: skipped })),
      missing.length > 0 && block('storage', say('replication.no-storage', { target, storages: listNames(missing) })),
      offline.includes(target) && warn('offline', say('replication.offline', { node: target })),
    )
  },
  edits: ({ vmid: _vmid, ...fields }) => toEdits({ type: 'local', ...fields }),
  // By then the replica may be all that is left of the guest.
  steps: (_, __, write) => [write({ undo: { notPossible: say('replication.create-undo') } })],
  impact: ({ target }) => ({ ...noImpact, says: say('replication.create-impact', { target }) }),
})
