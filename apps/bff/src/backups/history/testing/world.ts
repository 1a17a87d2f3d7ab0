import { gib, nas, thin } from '../../../changes/runs/scenarios/safety/testing.ts'
import { openWorldOf, type RunWorld } from '../../../changes/runs/testing/world.ts'

const ageOf = (night: number) => night * 86_400 + 7200

function archive(vmid: number, night: number) {
  const [type, format] = vmid === 102 ? ['lxc', 'tar.zst'] : ['qemu', 'vma.zst']
  const name = `backup/vzdump-${type}-${vmid}-{time}.${format}`
  return { name, content: 'backup', format, size: gib, vmid, age: ageOf(night) }
}

const task = (night: number) => ({
  node: 'pve',
  type: 'vzdump',
  age: ageOf(night) + 1800,
  duration: 3600,
  status: night === 0 ? 'job errors' : 'OK',
  log: [
    'INFO: starting new backup job: vzdump --all 1 --storage nas',
    'INFO: Finished Backup of VM 101 (00:00:10)',
    night === 0
      ? 'ERROR: Backup of VM 102 failed - CT is locked (snapshot)'
      : 'INFO: Finished Backup of VM 102 (00:00:10)',
  ],
})

/**
 * One node with eight nights of a job, of which five are kept. The last backup of container 102, which tom@pve owns,
 * has failed. VM 150 has been removed.
 */
export const openBackupWorld = ({ node = {}, job = {} }: { node?: object; job?: object } = {}): Promise<RunWorld> =>
  openWorldOf(
    {
      nodes: [{ name: 'pve', ...node }],
      storages: [
        thin,
        {
          ...nas,
          volumes: [
            ...[0, 1, 2, 3, 4].map((night) => archive(101, night)),
            ...[1, 2, 3, 4].map((night) => archive(102, night)),
            archive(150, 30),
          ],
        },
      ],
      guests: [
        { vmid: 101, name: 'files', node: 'pve', run: 'stopped', config: { scsi0: 'local-lvm:vm-101-disk-0,size=1G' } },
        {
          vmid: 102,
          name: 'media',
          node: 'pve',
          type: 'lxc',
          run: 'stopped',
          config: { rootfs: 'local-lvm:vm-102-disk-0,size=1G', mp0: '/srv/media,mp=/media' },
        },
      ],
      jobs: [
        {
          id: 'nightly',
          schedule: '02:30',
          storage: 'nas',
          all: true,
          more: { 'prune-backups': 'keep-last=5', performance: 'max-workers=2', 'exclude-path': '/a\n/b' },
          ...job,
        },
      ],
      tasks: [7, 6, 5, 4, 3, 2, 1, 0].map(task),
      access: {
        users: [{ userid: 'tom@pve', password: 'steward-demo' }],
        acl: [
          { path: '/vms/102', roleid: 'PVEVMAdmin', ugid: 'tom@pve' },
          { path: '/storage', roleid: 'PVEDatastoreUser', ugid: 'tom@pve' },
        ],
      },
      life: [],
    },
    { speed: 100 },
  )
