import { PveError, type PveApi } from '@steward/pve-client'
import type { GuestNow, GuestLocation } from '@steward/runbooks'
import { interpretGuestStatus } from '../../../../pve/readers/guest-status.ts'
import type { ReaderContext } from '../reader-context.ts'

type GuestAt = (place: GuestLocation) => Promise<GuestNow>

export const guestStatusReader =
  ({ api }: ReaderContext, onGuest: (guest: GuestNow) => void): GuestAt =>
  async ({ kind, node, vmid }) => {
    const guest = await (kind === 'qemu' ? readVm(api(), { node, vmid }) : readContainer(api(), { node, vmid }))
    onGuest(guest)
    return guest
  }

/** Finds a guest on the node where it was last seen, or else wherever PVE lists it now. */
export async function findGuest(
  { api, clusterState }: ReaderContext,
  readAt: GuestAt,
  vmid: number,
): Promise<GuestNow | null> {
  const row = clusterState().guests.get(String(vmid))
  // The guest may have been moved away from a node that cannot be queried.
  const isAsked = row !== undefined && clusterState().nodes.get(row.node)?.state !== 'offline'
  const first = isAsked ? await readAt(row).catch(nullIfNotOnNode) : null
  if (first) return first
  const { data } = await api().call('clusterResources', { type: 'vm' })
  const now = data.find((guest) => guest.vmid === vmid)
  if (!now?.node || (now.type !== 'qemu' && now.type !== 'lxc')) return null
  return readAt({ kind: now.type, node: now.node, vmid }).catch(nullIfNotOnNode)
}

/**
 * Returns null for the error (status 500) with which PVE reports that a guest is not on that node
 * (docs/dev/pve-behaviour.md §1.4).
 */
export function nullIfNotOnNode(error: unknown): null {
  if (error instanceof PveError && /Configuration file .* does not exist/.test(error.reason)) return null
  throw error
}

async function readVm(api: PveApi, at: { node: string; vmid: number }): Promise<GuestNow> {
  const { data, ms } = await api.call('qemuStatus', at)
  return {
    ...at,
    ...shared(data, at.vmid),
    kind: 'qemu',
    qmp: data.qmpstatus ?? null,
    qemuAnswers: interpretGuestStatus(data, ms).qemuAnswers,
  }
}

async function readContainer(api: PveApi, at: { node: string; vmid: number }): Promise<GuestNow> {
  const { data } = await api.call('lxcStatus', at)
  return { ...at, ...shared(data, at.vmid), kind: 'lxc', qmp: null, qemuAnswers: true }
}

type Status = {
  name?: string | undefined
  status: string
  lock?: string | undefined
  template?: 0 | 1 | undefined
  uptime?: number | undefined
  ha?: { managed?: 0 | 1 | undefined; state?: string | undefined } | undefined
  maxmem?: number | undefined
  tags?: string | undefined
}

const shared = (data: Status, vmid: number) => ({
  name: data.name ?? String(vmid),
  status: data.status,
  lock: data.lock ?? null,
  template: data.template === 1,
  uptime: data.uptime ?? 0,
  ha: { managed: data.ha?.managed === 1, state: data.ha?.state ?? null },
  memory: data.maxmem ?? 0,
  tags: data.tags ?? '',
})
