import type { RestoreSteps } from '@steward/contracts'

/** Such a path needs no quoting in a shell, a unit file or PVE's options. */
export const isPlainPath = (path: string): boolean => /^(?:\/[\w.-]+)+\/?$/.test(path)

const units = '/etc/systemd/system/steward.service.d'
const configureService = (directory: string): string[] => [
  `echo STEWARD_BACKUP_DIR=${directory} >> /etc/default/steward`,
  `mkdir -p ${units}`,
  String.raw`printf "[Service]\nReadWritePaths=-${directory}\n" > ${units}/backup.conf`,
]

export function shareCommands(where: RestoreSteps['where'], share: string, container: number | null): string[] {
  const directory = `${share.replace(/\/$/, '')}/steward`
  // A share maps users in its own way, and the backups are encrypted.
  const create = `mountpoint ${share} && install -d -m 1777 ${directory}`
  const id = container ?? 'CTID'
  switch (where) {
    case 'lxc':
      // PVE takes no snapshots of a container with an `mp` line for a directory, and does not start it without the share.
      return [
        `${create} && sed -i '0,/^rootfs:/s||lxc.mount.entry: ${directory} mnt/backups none bind,create=dir,optional\\n&|' /etc/pve/lxc/${id}.conf`,
        `pct exec ${id} -- sh -c '${configureService('/mnt/backups').join(' && ')}' && pct reboot ${id}`,
      ]
    case 'service':
      return [
        [create, ...configureService(directory), 'systemctl daemon-reload', 'systemctl restart steward'].join(' && '),
      ]
    case 'docker':
      return [
        `${create} && test ! -e docker-compose.override.yml && echo 'services: { steward: { volumes: ["${directory}:/backups"], environment: { STEWARD_BACKUP_DIR: /backups } } }' > docker-compose.override.yml && docker compose up -d`,
      ]
    case 'shell':
      return [`export STEWARD_BACKUP_DIR=${directory}`]
  }
}
