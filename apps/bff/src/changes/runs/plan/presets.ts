import { readPresets, type Runbook } from '@steward/runbooks'
import { isGuestHidden, type Actor } from '../../../users/access/actor.ts'
import type { ReaderDeps } from '../reader/reader-context.ts'
import { isRecord } from '../../../runtime/unknown-fields.ts'
import { createPlanReader, type PlanReaderDeps } from './plan-reader.ts'

/** The form's presets for the fields that a client has omitted, from what this user may see. */
export async function presetsFor(
  deps: PlanReaderDeps,
  actor: Actor,
  book: Runbook,
  { input, ...reading }: { input: unknown } & Pick<ReaderDeps, 'shared' | 'cache'>,
): Promise<object> {
  if (!book.form || !isRecord(input)) return {}
  const { pve } = await createPlanReader(deps, actor, null, reading)
  const { guests, nodes, storages } = actor.clusterView.poller.clusterState()
  const visible = [...guests.values()].filter(({ id }) => !isGuestHidden(actor, id))
  const find = async (vmid: number) => (isGuestHidden(actor, String(vmid)) ? null : pve.guest.find(vmid))
  const cluster = { guests: visible, nodes: [...nodes.values()], storages: [...storages.values()] }
  return readPresets(book, input, cluster, { ...pve, guest: { ...pve.guest, find } })
}
