import type { ClusterState } from '@steward/cluster-state'
import type { Clock } from '../runtime/clock.ts'

export const stateSaveMs = 5 * 60_000

/** Decides when the cluster state is saved. `save` must not reject. */
export function createStateSaver(clock: Clock, save: () => Promise<void>) {
  // Saved within the first minute, so that an early power cut does not cost the names of a dead node's guests.
  let savedAtMs = -Infinity
  let savedOutages = ''

  function saveInBackground() {
    savedAtMs = clock.monotonic()
    void save()
  }

  return {
    saveIfDue() {
      if (clock.monotonic() - savedAtMs > stateSaveMs) saveInBackground()
    },
    saveIfOutagesChanged({ nodes, storages }: ClusterState, unreadableSince: number | null) {
      // A power cut may take Steward next, and the start of the outage cannot be read again.
      const outages = [
        unreadableSince,
        ...[...nodes.values()].flatMap(({ downSince, stalledSince }) => downSince ?? stalledSince ?? []),
        ...[...storages.values()].flatMap(({ id: storage, fault }) => (fault?.reason === 'hangs' ? storage : [])),
      ].join()
      if (outages === savedOutages) return
      savedOutages = outages
      saveInBackground()
    },
  }
}
