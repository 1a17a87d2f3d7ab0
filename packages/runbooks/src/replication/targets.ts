import type { FormContext } from '../form/fields.ts'

/** The other nodes that have a ZFS storage of the guest's node, and no replica of the guest yet. */
export function replicationTargets(
  guest: { vmid: number; node: string },
  { storages, replicas = [] }: Pick<FormContext, 'storages' | 'replicas'>,
): string[] {
  const zfs = storages.filter(({ kind }) => kind === 'zfspool')
  const local = new Set(zfs.flatMap(({ node, storage }) => (node === guest.node ? storage : [])))
  const taken = new Set([guest.node, ...replicas.flatMap((job) => (job.guest === guest.vmid ? job.target : []))])
  return [...new Set(zfs.flatMap(({ node, storage }) => (local.has(storage) && !taken.has(node) ? node : [])))]
}
