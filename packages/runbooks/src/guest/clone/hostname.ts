import type { GuestKind, TranslatableMessage } from '@steward/contracts'
import type { ConfigValues } from '@steward/pve-format'
import { say } from '../../say.ts'
import { isCloudInitDrive } from '../../shared/guest/drive-line.ts'

/**
 * The future host name of a renamed guest. Cloud-init gets the name up to the first dot (docs/dev/pve-behaviour.md §10.3),
 * unless its user data comes from a file; without cloud-init, PVE does not change the system in a VM.
 */
export function renameHostnameNotice(name: string, kind: GuestKind, config: ConfigValues): TranslatableMessage | null {
  const host = name.split('.')[0] ?? name
  // PVE does not write into a container with an unknown system.
  if (kind === 'lxc') return say(config['ostype'] === 'unmanaged' ? 'rename.kept' : 'rename.container', { host })
  const isSetByCloudInit = Object.values(config).some(isCloudInitDrive) && !/(^|,)user=/.test(config['cicustom'] ?? '')
  if (isSetByCloudInit) return say('rename.cloud-init', { host })
  return (config['ostype'] ?? '').startsWith('w') ? say('rename.kept-windows') : say('rename.kept', { host })
}
