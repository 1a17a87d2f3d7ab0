import { form, moveDisk } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { dataDisksOf } from '../../helpers/guest-config.ts'
import { activeHaServicesOf } from '../../helpers/ha.ts'
import { joinSorted } from '../../helpers/numbers.ts'

/**
 * HA would start a guest with local disks on a node that does not have them. A replicated guest is fine, because the
 * other node has a copy.
 */
export const haGuestOnLocalStorage = defineRule({
  id: 'ha-guest-on-local-storage',
  area: 'ha',
  severity: 'warning',
  causedBy: ['ha', 'guest-disks', 'storage-access', 'replication'],
  needs: ['ha', 'guests', 'guestConfigs', 'storages', 'nodeReplication'],
  lasting: true,
  fix: 'share-ha-disks',
  repairs: [moveDisk, form('set-up-replication', 'replication-create', { vmid: 'vmid' })],
  alsoRepairedBy: ['guest-disk-move', 'guest-disk-detach', 'guest-cd'],
  learnMore: 'https://pve.proxmox.com/wiki/High_Availability#_requirements',
  check: ({ ha, guests, guestConfigs, storages, nodeReplication }) => {
    const replicated = new Set(
      [...nodeReplication.read.values()].flatMap((part) =>
        part.value.filter((job) => !job.disable).map((job) => String(job.guest ?? job.id.split('-')[0])),
      ),
    )
    const isLocal = new Set(storages.value.filter((row) => !row.shared).map((row) => row.id))
    if (new Set(storages.value.map((row) => row.node)).size < 2) return []
    return activeHaServicesOf(ha.value).flatMap((service) => {
      const config = guestConfigs.read.get(service.vmid)
      const node = guests.value.find((row) => row.id === service.vmid)?.node
      if (!config || node === undefined || replicated.has(service.vmid)) return []
      const local = dataDisksOf(config.value).filter(
        (disk) => disk.storage !== null && isLocal.has(`${node}/${disk.storage}`),
      )
      if (local.length === 0) return []
      const names = new Set(local.flatMap((disk) => disk.storage ?? []))
      return [
        {
          subject: service.subject,
          params: { guest: service.vmid, storages: joinSorted(names), disks: local.length },
          evidence: [
            ...local.map((disk) => evidenceFrom(config, disk.key, config.value.values[disk.key] ?? '')),
            evidenceFrom(storages, 'shared', false),
            evidenceFrom(ha, service.sid, service.state),
          ],
        },
      ]
    })
  },
})
