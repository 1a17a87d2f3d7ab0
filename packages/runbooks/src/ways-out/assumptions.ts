import type { Assumptions, PveReader } from '../pve-reader.ts'

/** A reader for the preview of a child run, which sees what the child runs before it will have done. */
export function withAssumptions(pve: PveReader, assumed: Assumptions): PveReader {
  const { stopped, unlocked, isHaDisarmed } = assumed
  return {
    ...pve,
    assumed,
    guest: {
      ...pve.guest,
      async find(vmid) {
        const guest = await pve.guest.find(vmid)
        return (
          guest && {
            ...guest,
            ...(vmid === stopped && { status: 'stopped', qmp: null, uptime: 0 }),
            ...(vmid === unlocked && { lock: null }),
          }
        )
      },
    },
    safety: isHaDisarmed ? { ...pve.safety, ha: async () => ({ resources: [], watched: [] }) } : pve.safety,
  }
}
