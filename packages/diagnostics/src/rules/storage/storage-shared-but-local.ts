import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'

/**
 * `shared 1` promises that every node sees the same files, so PVE does not copy disks when it migrates a guest. Among
 * the storage types that are always local, only Btrfs accepts the option (pve-storage: src/PVE/Storage/BTRFSPlugin.pm;
 * the others do not list it). A plain directory may be a mounted network file system.
 */
export const storageSharedButLocal = defineRule({
  id: 'storage-shared-but-local',
  area: 'storage',
  severity: 'warning',
  causedBy: ['storage-access'],
  needs: ['storageConfig', 'nodes'],
  fix: 'unshare-storage',
  repairs: { manual: 'only the user knows whether the nodes should mount the same share there' },
  alsoRepairedBy: ['storage-edit', 'storage-remove', 'settings-put-back'],
  check: ({ storageConfig, nodes }) =>
    nodes.value.filter((node) => !node.ghost).length < 2
      ? []
      : storageConfig.value
          .filter((storage) => storage.type === 'btrfs' && storage.shared === 1)
          .map((storage) => ({
            subject: { kind: 'storage' as const, id: storage.storage },
            params: { storage: storage.storage, type: storage.type },
            evidence: [
              evidenceFrom(storageConfig, `type of ${storage.storage}`, storage.type),
              evidenceFrom(storageConfig, `shared of ${storage.storage}`, storage.shared),
            ],
          })),
})
