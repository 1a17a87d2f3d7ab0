import { parseBootStatus, reportOutput } from '@steward/pve-format'
import type { DiskLayout } from '@steward/verdicts/disks'
import { onNodes } from '../channel/manual-step.ts'
import { provenByReceipt } from '../channel/receipt.ts'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import { receiptCommand, shellLine } from '../shell-words.ts'
import type { Step } from '../step.ts'
import { touched } from '../touched.ts'

export type BootLoader = 'grub' | 'systemd-boot'

/** The loader on the other disks; null if proxmox-boot-tool does not manage them. */
export async function readBootLoader(pve: PveReader, node: string, { report }: DiskLayout): Promise<BootLoader | null> {
  const status =
    report?.boot ?? parseBootStatus(reportOutput(await pve.node.report(node), 'proxmox-boot-tool status') ?? '')
  const loaders = new Set(status?.partitions.flatMap((partition) => partition.loaders))
  if (!status) return null
  if (status.firmware === 'bios') return 'grub'
  if (loaders.size === 1) return loaders.has('grub') ? 'grub' : 'systemd-boot'
  // A node that was just switched to Secure Boot has both, and one whose only bootable disk has failed has none.
  const isSecure = (await pve.get('/nodes/{node}/status', { node }))['boot-info']?.secureboot
  return isSecure ? 'grub' : 'systemd-boot'
}

type Options = {
  node: string
  disk: string
  partition: string
  loader: BootLoader
  format: 'no' | 'if-empty' | 'always'
}

export function bootLoaderStep({ node, disk, partition, loader, format }: Options): Step {
  const tool = (...words: string[]) => shellLine(['proxmox-boot-tool', ...words])
  // Without --force it refuses an existing file system, which must not keep the user from repeating the line.
  const formatting = `${tool('format', partition)} ${format === 'always' ? '--force' : '|| true'}`
  const lines = [
    ...(format === 'no' ? [] : [formatting, 'udevadm settle']),
    tool('init', partition, ...(loader === 'grub' ? ['grub'] : [])),
    // Otherwise each kernel update warns about the partitions of disks that are gone.
    tool('clean'),
    receiptCommand('boot-loader'),
  ]
  return {
    id: 'boot-loader',
    title: say('boot-disk.step', { loader }),
    act: {
      kind: 'person',
      touches: [touched.node(node, 'storage')],
      effects: format === 'no' ? [] : [{ kind: 'erases-disk', node }],
      says: say(loader === 'grub' ? 'boot-disk.says' : 'boot-disk.says-systemd'),
      risk: say('boot-disk.risk', { disk }),
      isRisky: true,
      commands: [onNodes([node], lines)],
    },
    ...provenByReceipt(node, 'boot-loader'),
    remark: async () => say('boot-disk.firmware'),
    undo: { notPossible: say('boot-disk.undo') },
  }
}
