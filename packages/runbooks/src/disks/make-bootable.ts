import { disksOf, rootPoolOf, type DiskLayout } from '@steward/verdicts/disks'
import * as z from 'zod'
import { receiptPermission } from '../channel/receipt.ts'
import { block, defineRunbook, listChecks, noImpact } from '../define-runbook.ts'
import { say } from '../say.ts'
import { nodeName } from '../shared/node/node-off.ts'
import { bootLoaderStep, readBootLoader, type BootLoader } from './boot-loader.ts'
import { describeDisk, Serial } from './describe.ts'
import { readLayout } from '../shared/node/disk-layout.ts'
import { stableLinkOf } from './stable-link.ts'
import { diskLocks, diskPermissions } from './target.ts'

const Input = z.object({ node: nodeName, serial: Serial.describe('The serial number of a disk of the root pool') })
type EfiPartition = { disk: string; partition: string; format: 'no' | 'if-empty' }

function efiPartitionOf(layout: DiskLayout, serial: string): EfiPartition | null {
  const disk = layout.disks.find((candidate) => candidate.serial === serial)
  const efi = disk?.partitions.find(({ used, isMounted }) => used === 'EFI' && !isMounted)
  const link = disk && stableLinkOf(layout, disk)
  if (!efi || !link || !rootPoolOf(layout) || !disksOf(layout.root).includes(serial)) return null
  const hasFileSystem = Object.entries(layout.links).some(
    ([path, device]) => path.includes('/by-uuid/') && device.disk === serial && device.partition === efi.number,
  )
  return { disk: describeDisk(disk), partition: `${link}-part${efi.number}`, format: hasFileSystem ? 'no' : 'if-empty' }
}

/** For a disk of the root pool that got its partitions when it was replaced, but no boot loader. */
export const diskMakeBootable = defineRunbook<
  z.infer<typeof Input>,
  { efi: EfiPartition | null; loader: BootLoader | null }
>({
  id: 'disk-make-bootable',
  changes: ['disks'],
  input: Input.describe('Install the boot loader on a disk of the root pool'),
  async read({ node, serial }, pve) {
    const layout = await readLayout(pve, node)
    const efi = efiPartitionOf(layout, serial)
    return { efi, loader: efi && (await readBootLoader(pve, node, layout)) }
  },
  title: (input) => say('boot-disk.title', input),
  checks: (input, { efi, loader }) =>
    listChecks(
      !efi && block('partition', say('boot-disk.no-partition', input)),
      efi && !loader && block('loader', say('boot-disk.no-loader', input)),
    ),
  locks: ({ node, serial }) => diskLocks(node, [serial]),
  steps({ node, serial }, { efi, loader }) {
    if (!efi || !loader) throw new TypeError('steps were requested without an EFI partition')
    return [
      {
        ...bootLoaderStep({ node, ...efi, loader }),
        guard: async (pve) =>
          efiPartitionOf(await readLayout(pve, node), serial) ? null : say('boot-disk.no-partition', { serial }),
      },
    ]
  },
  impact: () => ({ ...noImpact, irreversible: true, says: say('boot-disk.says') }),
  permissions: [...diskPermissions, ({ node }) => [receiptPermission(node)]],
})
