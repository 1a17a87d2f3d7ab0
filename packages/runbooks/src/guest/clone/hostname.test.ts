import { expect, test } from 'vitest'
import { renameHostnameNotice } from './hostname.ts'

const drive = { scsi1: 'nas:114/vm-114-cloudinit.raw,media=cdrom' }

test.each([
  ['cloud-init gets the name up to the first dot', 'qemu', drive, 'rename.cloud-init'],
  [
    'a file with user data keeps its own name',
    'qemu',
    { ...drive, cicustom: 'user=local:snippets/u.yaml' },
    'rename.kept',
  ],
  [
    'a file that only adds to it does not',
    'qemu',
    { ...drive, cicustom: 'vendor=local:snippets/v.yaml' },
    'rename.cloud-init',
  ],
  ['an installed Linux is not touched', 'qemu', { ostype: 'l26' }, 'rename.kept'],
  ['nor is Windows, which has no hostnamectl', 'qemu', { ostype: 'win11' }, 'rename.kept-windows'],
  ['PVE writes it into a container', 'lxc', { ostype: 'debian' }, 'rename.container'],
] as const)('%s', (_, kind, config, key) => {
  expect(renameHostnameNotice('shop.lan', kind, config)).toMatchObject({
    key,
    ...(key !== 'rename.kept-windows' && { params: { host: 'shop' } }),
  })
})
