import { configuredGuestName } from '@steward/pve-format'
import {
  guestNamedBy,
  outdatedBy,
  PveUnreachable,
  ReadRefused,
  resolveKnownOutputs,
  say,
  type EnginePorts,
  type PveReader,
  type RunRecord,
  type SeenGuest,
} from '@steward/runbooks'
import { reachOf } from '@steward/verdicts'
import { serializeGuestIdentity } from '../../../data/store/tables/guest-identities.ts'
import type { Cluster } from '../../../clusters/cluster.ts'

type Place = NonNullable<ReturnType<typeof guestNamedBy>>

/** Keeps a run's writes to the guests that it began with, however long it waits, and whenever it is undone. */
export function writtenGuests(
  cluster: Cluster,
  pve: PveReader,
): Pick<EnginePorts, 'replacedGuest' | 'noteWrittenGuest'> {
  const pollerOf = (run: RunRecord) => cluster.clusterView(run.user)?.poller ?? cluster.anyPoller()

  /** null if the guest does not exist, is hidden from the actor, or is on a node that is off. */
  async function read(run: RunRecord, place: Place): Promise<SeenGuest | null> {
    const state = pollerOf(run)?.clusterState()
    const { node, kind } = { ...state?.guests.get(String(place.vmid)), ...place }
    if (!node || !kind || (state?.nodes.has(node) && !reachOf(state.nodes.get(node)).answers)) return null
    try {
      const { values } = await pve.guest.config({ vmid: place.vmid, node, kind })
      // PVE empties the configuration of a guest that it removes, and fills that of a restored one only at the end.
      if (values['lock'] === 'destroyed' || values['lock'] === 'create') return null
      return { kind, name: configuredGuestName(values), config: serializeGuestIdentity(values), at: pve.now() }
    } catch (error) {
      // A write to the same node waits until the guest can be compared.
      const isNeeded = place.node !== undefined && run.guests?.[place.vmid] !== undefined
      if (error instanceof ReadRefused || (error instanceof PveUnreachable && !isNeeded)) return null
      throw error
    }
  }

  function note(run: RunRecord, vmid: number, guest: SeenGuest | null): void {
    if (guest) run.guests = { ...run.guests, [vmid]: guest }
  }

  return {
    async replacedGuest(run, act) {
      const place = guestNamedBy(resolveKnownOutputs(run, act))
      const now = place && (await read(run, place))
      if (!place || !now) return null
      const [vmid, seen, poller] = [String(place.vmid), run.guests?.[place.vmid], pollerOf(run)]
      const isReplaced = seen
        ? poller && cluster.identities.isReplaced(poller, vmid, { seen, now })
        : !run.guests && run.id <= cluster.identities.originOf(vmid).lastRun
      if (isReplaced) return say('engine.guest-replaced', { vmid, name: now.name ?? vmid })
      note(run, place.vmid, now)
      return null
    },
    async noteWrittenGuest(run, act) {
      const named = guestNamedBy(act)
      const { readings, values } = outdatedBy(act)
      const { newid, target } = values
      const isCreation = act.kind === 'pve' && act.parameters['vmid'] !== undefined && named?.kind !== undefined
      if (!named || !(newid || isCreation || readings.includes('guestConfigs'))) return
      const place = newid === undefined ? named : { ...named, vmid: Number(newid), ...(target && { node: target }) }
      note(run, place.vmid, await read({ ...run, guests: {} }, place))
    },
  }
}
