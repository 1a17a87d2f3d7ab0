import type { PveResource } from '@steward/pve-format'

/** PVE's list shows the states that pvestatd collects every 10 s, or later on a busy node (docs/dev/pve-behaviour.md §7.1). */
const lagMs = 25_000
const confirmable = new Set(['running', 'stopped', 'paused'])

/** Confirmed states of guests, which are shown until PVE's own list has caught up. */
export function createConfirmedGuestStates(now: () => number) {
  const confirmed = new Map<string, { status: string; until: number }>()
  return {
    note(vmid: number, status: string) {
      if (confirmable.has(status)) confirmed.set(String(vmid), { status, until: now() + lagMs })
    },
    /** Forgets the states that a new list has caught up with. */
    caughtUp(resources: readonly PveResource[]) {
      if (confirmed.size === 0) return
      for (const { vmid, status } of resources)
        if (confirmed.get(String(vmid))?.status === status) confirmed.delete(String(vmid))
    },
    correct(resources: readonly PveResource[]): readonly PveResource[] {
      for (const [id, { until }] of confirmed) if (until <= now()) confirmed.delete(id)
      if (confirmed.size === 0) return resources
      return resources.map((row) => {
        const status = row.vmid === undefined ? undefined : confirmed.get(String(row.vmid))?.status
        return status === undefined ? row : { ...row, status }
      })
    },
  }
}
