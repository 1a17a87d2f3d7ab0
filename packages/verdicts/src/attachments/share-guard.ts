import type { ConfigValues, StorageConfig } from '@steward/pve-format'
import { attachmentsOf, type Attachment } from './attachment.ts'
import { sharePathOf } from './file-systems.ts'

/** Where a node mounts a whole share for containers. It is empty after a boot, so there is nothing to bind. */
export const wholeSharesAt = '/run/pve-shares'

/**
 * Refuses a container's start unless its whole shares are mounted. PVE creates the mount point as soon as an NFS server
 * answers, even if the mount then fails (pve-storage: src/PVE/Storage/NFSPlugin.pm, activate_storage). The line names
 * no share, so it stays right when one is added or removed.
 */
export const shareGuard = {
  key: 'lxc.hook.pre-start',
  value: String.raw`/bin/sh -c 'pct config $LXC_NAME | grep -Po "^mp\d+: \K${wholeSharesAt}/[^,/]+" | xargs -rn1 mountpoint'`,
} as const

export const hasShareGuard = (config: ConfigValues): boolean =>
  config[shareGuard.key]?.split('\n').includes(shareGuard.value) ?? false

/** The NFS shares without which the container would start, with an empty directory in their place. */
export const unguardedShares = (config: ConfigValues, storages: readonly StorageConfig[]): Attachment[] =>
  hasShareGuard(config)
    ? []
    : attachmentsOf(config).filter(
        ({ key, source }) =>
          key.startsWith('mp') &&
          source.startsWith(`${wholeSharesAt}/`) &&
          storages.some((storage) => storage.type === 'nfs' && sharePathOf(storage) === source),
      )
