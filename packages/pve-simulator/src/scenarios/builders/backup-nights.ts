import type { GuestDescription, TaskDescription, VolumeDescription } from '../../world/description.ts'
import { backupVolume, day, gib } from './common.ts'

type Nights = {
  guests: readonly GuestDescription[]
  storage: string
  nights: number
  /** Seconds since the job last began. */
  newestAge: number
  /** Why a guest's backup failed in the night that is `back` nights ago. */
  failure?: (guest: GuestDescription, back: number) => string | null
}

const secondsPerGuest = 95

function archiveBytes({ vmid, config = {} }: GuestDescription, back: number): number {
  const diskGib = Number(/size=(\d+)G/.exec(String(config['scsi0'] ?? config['rootfs']))?.[1] ?? 8)
  return Math.floor(diskGib * gib * (0.2 + (vmid % 5) * 0.07) * (1 - back * 0.002))
}

/** The tasks and archives of a nightly job. Each node backs up its guests one after the other, as PVE does. */
export function backupNights({ guests, storage, nights, newestAge, failure }: Nights) {
  const tasks: TaskDescription[] = []
  const volumes: (VolumeDescription & { back: number })[] = []
  for (let back = nights - 1; back >= 0; back -= 1)
    for (const [node, here] of Map.groupBy(guests, (guest) => guest.node)) {
      const age = newestAge + back * day
      const log = [`INFO: starting new backup job: vzdump --all 1 --storage ${storage} --mode snapshot --quiet 1`]
      // A node with many guests still finishes within minutes.
      const stepSec = Math.min(secondsPerGuest, Math.floor(540 / here.length))
      for (const [index, guest] of here.entries()) {
        const reason = failure?.(guest, back) ?? null
        log.push(
          `INFO: Starting Backup of VM ${guest.vmid} (${guest.type ?? 'qemu'})`,
          `INFO: status = ${guest.run ?? 'running'}`,
          'INFO: backup mode: snapshot',
          reason === null
            ? `INFO: Finished Backup of VM ${guest.vmid} (00:01:31)`
            : `ERROR: Backup of VM ${guest.vmid} failed - ${reason}`,
        )
        const volume = backupVolume(guest, storage, age - index * stepSec)
        if (reason === null) volumes.push({ ...volume, size: archiveBytes(guest, back), back })
      }
      const hasFailed = log.some((line) => line.startsWith('ERROR'))
      log.push(`INFO: Backup job finished ${hasFailed ? 'with errors' : 'successfully'}`)
      tasks.push({
        node,
        type: 'vzdump',
        age,
        duration: here.length * stepSec,
        log,
        ...(hasFailed && { status: 'job errors' }),
      })
    }
  return {
    tasks,
    /** The archives of the nights that the retention has kept. */
    volumesOf: (isKept: (back: number) => boolean): VolumeDescription[] =>
      volumes.flatMap(({ back, ...volume }) => (isKept(back) ? [volume] : [])),
  }
}
