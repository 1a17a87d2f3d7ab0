import type { PveReader } from '../../pve-reader.ts'
import { nullIfUnreadable, PveUnreachable, ReadFailed } from '../../reader/errors.ts'
import { hasBootedSince } from '../boot.ts'
import type { GuestRef, OnlineNode, Readings } from './readings.ts'

// What the steps read while nodes come and go. The last poll may be from before the shutdown, so all of it is asked of
// PVE. None of it throws an error that names a node, for which the engine would stop the run halfway.

/** `silent` leaves open whether the node is off. */
export type NodeCondition = 'same-boot' | 'new-boot' | 'silent'

export async function conditionOf({ name, boot }: OnlineNode, pve: PveReader): Promise<NodeCondition> {
  const uptime = await pve.node.uptime(name).catch(nullIfFailed)
  if (uptime === null) return 'silent'
  return hasBootedSince(boot, { uptime, at: pve.now() }) ? 'new-boot' : 'same-boot'
}

/** A node that boots or shuts down fails at calls for a while. */
export function nullIfFailed(error: unknown): null {
  if (error instanceof ReadFailed) return null
  throw error
}

/** @throws PveUnreachable while no node answers, which pauses the run */
export async function readMembers(pve: PveReader): Promise<{ online: string[]; isQuorate: boolean }> {
  const rows = await pve.get('/cluster/status').catch(nullIfUnreadable)
  if (!rows) throw new PveUnreachable('no node answers')
  return {
    online: rows.flatMap(({ type, name, online }) => (type === 'node' && online ? name : [])).toSorted(),
    isQuorate: rows.every(({ type, quorate }) => type !== 'cluster' || quorate),
  }
}

/**
 * Whether the node is still to be shut down. One that has lost power meanwhile is not, whether it is off or back: the
 * user who has just powered it on does not expect it to go down again.
 */
export async function isStillUp(node: OnlineNode, pve: PveReader): Promise<boolean> {
  const condition = await conditionOf(node, pve)
  return condition === 'silent' ? (await readMembers(pve)).online.includes(node.name) : condition === 'same-boot'
}

export async function isOnNodeThatIsUp(name: string, { nodes }: Readings, pve: PveReader): Promise<boolean> {
  const node = nodes.find((candidate) => candidate.name === name)
  return node !== undefined && isStillUp(node, pve)
}

export type ListedGuest = GuestRef & { isRunning: boolean; lock: string | null }

/** The guests of a node, without templates. */
export async function listGuests(node: string, pve: PveReader): Promise<ListedGuest[]> {
  const [qemu, lxc] = await Promise.all([
    pve.get('/nodes/{node}/qemu', { node }),
    pve.get('/nodes/{node}/lxc', { node }),
  ])
  const rows = [
    ...qemu.map((row) => ({ ...row, kind: 'qemu' as const })),
    ...lxc.map((row) => ({ ...row, kind: 'lxc' as const })),
  ]
  return rows
    .filter(({ template }) => !template)
    .map(({ vmid, kind, name = String(vmid), status, lock = null }) => ({
      vmid,
      kind,
      node,
      name,
      lock,
      isRunning: status === 'running',
    }))
}

/** Those of these guests that are not seen running on any of the nodes, with their present locks. */
export async function notRunning<Guest extends GuestRef>(
  guests: readonly Guest[],
  nodes: readonly string[],
  pve: PveReader,
): Promise<(Guest & { lock: string | null })[]> {
  const lists = await Promise.all(nodes.map((node) => listGuests(node, pve).catch(nullIfUnreadable)))
  const listed = new Map(lists.flatMap((list) => list ?? []).map((guest) => [guest.vmid, guest]))
  return guests.flatMap((guest) => {
    const now = listed.get(guest.vmid)
    return now?.isRunning ? [] : { ...guest, lock: now?.lock ?? null }
  })
}

export const haIdOf = ({ kind, vmid }: GuestRef): string => `${kind === 'qemu' ? 'vm' : 'ct'}:${vmid}`

/** HA's resources by their IDs: the requested state, and that of the manager. */
export async function readHaStates(
  pve: PveReader,
): Promise<ReadonlyMap<string, { wanted: string | undefined; state: string | undefined }>> {
  const rows = await pve.get('/cluster/ha/status/current').catch(nullIfUnreadable)
  if (!rows) throw new PveUnreachable('the state of HA cannot be read')
  return new Map(
    rows.flatMap(({ sid, request_state: wanted, crm_state: state }) => (sid ? [[sid, { wanted, state }]] : [])),
  )
}
