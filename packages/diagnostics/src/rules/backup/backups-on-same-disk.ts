import { addBackupStorage, editJob, showDisks } from '@steward/causes/repairs'
import { forecastLoss, isStorageOn, storagesServedBy, type GuestData } from '@steward/verdicts/disks'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { jobCoversGuest } from '../../helpers/backup-jobs.ts'
import { nodeSubject, readingsOfOnlineNodes } from '../../helpers/nodes.ts'
import { joinSorted } from '../../helpers/numbers.ts'
import { isGoodBackupEntry } from '../../helpers/newest-backups.ts'

/** On a default installation, `local` and `local-lvm` are the same disk. A mirror survives, and is not reported. */
export const backupsOnSameDisk = defineRule({
  id: 'backups-on-same-disk',
  area: 'backup',
  severity: 'warning',
  impact: 'advice',
  causedBy: ['backup-jobs', 'storage-access'],
  effects: { optOut: { from: 'all', reason: 'the backups protect against everything that a change can do' } },
  needs: ['nodes', 'guests', 'guestConfigs', 'storageConfig', 'backupJobs', 'newestBackups', 'nodeLayout'],
  onlyInTests: 'backups are hidden from the token that reads the simulated worlds',
  fix: 'back-up-elsewhere',
  repairs: [editJob, addBackupStorage, showDisks],
  check({ nodes, guests, guestConfigs, storageConfig, backupJobs, newestBackups, nodeLayout }) {
    const listBackups = () =>
      [...newestBackups.read].flatMap(([id, { value }]) =>
        value.filter(isGoodBackupEntry).map((entry) => ({ ...entry, id })),
      )
    // Most large clusters back up to another machine, and never need this.
    let byVmid: Map<number, ReturnType<typeof listBackups>> | undefined
    const backupsOf = (guest: number) => (byVmid ??= Map.groupBy(listBackups(), ({ vmid }) => vmid)).get(guest) ?? []
    const byNode = Map.groupBy(guests.value, ({ node }) => node)
    return readingsOfOnlineNodes(nodeLayout, nodes).flatMap(({ node: { name: node }, part }) => {
      const targets = storageConfig.value.filter(
        (storage) => isStorageOn(storage, node) && storage.content?.includes('backup'),
      )
      // A storage that could not be listed, such as a sleeping Backup Server, may have further backups.
      if (
        targets.some(({ storage }) => !newestBackups.read.has(storage) && !newestBackups.read.has(`${node}/${storage}`))
      )
        return []
      const own = byNode.get(node) ?? []
      const dataOf = (guest: (typeof own)[number]): GuestData => ({
        vmid: guest.vmid,
        name: guest.name ?? guest.id,
        config: guestConfigs.read.get(guest.id)?.value.values ?? null,
        serves: storagesServedBy(guest, targets),
        backups: backupsOf(guest.vmid).map(({ id, takenAt }) => ({
          volid: `${id.split('/').at(-1)}:backup`,
          takenAt,
          isOnOtherNode: id.includes('/') && !id.startsWith(`${node}/`),
        })),
      })
      const serving = own.filter((guest) => storagesServedBy(guest, targets).length > 0)
      const servers = serving.map(dataOf)
      return part.value.disks.flatMap((disk) => {
        const lost = forecastLoss(part.value, [disk.id], servers).storages.flatMap(({ id, survival }) =>
          survival === 'lost' ? id : [],
        )
        const storages = targets.flatMap(({ storage }) => (lost.includes(storage) ? storage : []))
        const holding = storages
          .flatMap((id) => [id, `${node}/${id}`])
          .flatMap((id) => newestBackups.read.get(id)?.value ?? [])
        if (holding.length === 0) return []
        const vmids = new Set(holding.map(({ vmid }) => vmid))
        const candidates = own.filter(({ vmid }) => vmids.has(vmid))
        const loss = forecastLoss(part.value, [disk.id], [...new Set([...serving, ...candidates])].map(dataOf))
        const exposed = loss.guests.filter(
          ({ vmid, state }) => state === 'lost' && loss.backups.some((entry) => entry.vmid === vmid && entry.areAll),
        )
        const first = own.find(({ vmid }) => vmid === exposed[0]?.vmid)
        if (!first) return []
        // Editing the job only helps if there is another storage to choose.
        const job =
          storages.length < targets.length
            ? backupJobs.value.find((candidate) => jobCoversGuest(candidate, first))
            : undefined
        return {
          subject: nodeSubject(node, `backups-${disk.id.replace('/dev/', '')}`),
          params: {
            node,
            disk: disk.devpath,
            count: exposed.length,
            storages: joinSorted(storages),
            ...(job && { job: job.id }),
          },
          evidence: [evidenceFrom(part, disk.devpath, joinSorted(lost))],
        }
      })
    })
  },
})
