import * as z from 'zod'
import { onNodes } from '../channel/manual-step.ts'
import { block, defineRunbook, noImpact } from '../define-runbook.ts'
import type { StorageConfigNow } from '../pve-reader.ts'
import { nodeName } from '../shared/node/node-off.ts'
import { say } from '../say.ts'
import { shellLine } from '../shell-words.ts'
import { accessCheckStep } from '../storage/config/node-checks.ts'
import { readStorageConfigs, storageResource } from '../storage/config/resource.ts'
import { touched } from '../touched.ts'

const Input = z.object({ node: nodeName, storage: z.string().regex(/^[A-Za-z][\w.-]{0,99}$/) })

/** `is_mountpoint` is a boolean, or the mount point if that lies above the storage's directory. */
function mountPointOf({ path, is_mountpoint: option = '' }: StorageConfigNow['settings']): string | null {
  if (option.startsWith('/')) return option
  return /^(?:1|yes|true|on)$/i.test(option) ? (path ?? null) : null
}

/** Mounts the disk of a directory storage, as the node does at boot. PVE has no call for that. */
export const storageMount = defineRunbook<z.infer<typeof Input>, { path: string | null }>({
  id: 'storage-mount',
  changes: ['storage'],
  input: Input,
  subject: ({ storage: id }) => ({ kind: 'storage', id }),
  async read({ storage }, pve) {
    const found = (await readStorageConfigs(pve)).find(({ id }) => id === storage)
    return { path: found ? mountPointOf(found.settings) : null }
  },
  title: (input) => say('storage-mount.title', input),
  checks: ({ storage }, { path }) =>
    path === null ? [block('path', say('storage-mount.no-mount-point', { storage }))] : [],
  steps(place, { path }) {
    if (path === null) throw new TypeError('steps were requested without a mount point')
    // For a disk that was set up in PVE, there is a mount unit instead of a line in /etc/fstab.
    const command = `${shellLine(['mount', path])} || ${shellLine(['systemctl', 'start', path])}`
    return [
      {
        id: 'mount',
        title: say('storage-mount.title', place),
        act: {
          kind: 'person',
          touches: [touched.storage(place), touched.node(place.node, 'storage')],
          noEffects: 'the data on the disk stays',
          says: say('storage-mount.says', { path }),
          risk: say('storage-mount.risk'),
          commands: [onNodes([place.node], [command])],
        },
        isAlreadyDone: async (pve) => (await pve.storage.whyInactive(place)) === null,
        verify: (pve) => accessCheckStep(place.storage, place.node).verify(pve, null),
        undo: { notPossible: say('storage-mount.undo', { path }) },
      },
    ]
  },
  impact: () => ({ ...noImpact, says: say('storage-mount.risk') }),
  permissions: [
    storageResource.privilege,
    ({ storage: id }) => storageResource.permissions?.({ id, from: {}, to: {} }, null) ?? [],
  ],
})
