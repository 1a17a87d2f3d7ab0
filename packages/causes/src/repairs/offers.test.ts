import { expect, test } from 'vitest'
import { explain } from '../explain.ts'

const repairsOf = (type: string, log: string, config: Record<string, string> = {}) =>
  explain(
    { type, log: log.split('\n') },
    { node: 'alder', vmid: 210, guest: { kind: type.startsWith('vz') ? 'lxc' : 'qemu', config } },
  ).repairs

const entry = '/dev/ttyACM0 dev/ttyACM0 none bind,create=file'
const lines = {
  'lxc.idmap': 'u 1000 1000 1',
  'lxc.prlimit.nofile': 'many',
  'lxc.mount.entry': `/dev/net dev/net none bind\n${entry}`,
}

test.each([
  [
    'newuidmap failed to write mapping "newuidmap: uid range [1000-1001) -> [1000-1001) not allowed"',
    { action: 'allow-id-ranges' },
  ],
  [
    'Failed to parse config file "/var/lib/lxc/210/config" at line "lxc.prlimit.nofile = many"',
    { action: 'disable-lxc-line', target: 'lxc.prlimit.nofile', line: 'many' },
  ],
  [
    'Unsupported config key "lxc.prlimit.nofile"\nFailed to parse config: lxc.prlimit.nofile = many',
    { action: 'disable-lxc-line', line: 'many' },
  ],
  [
    'Failed to mount "/dev/ttyACM0" on "/usr/lib/lxc/rootfs/dev/ttyACM0"\nFailed to setup mount entries',
    { action: 'make-mount-optional', line: entry },
  ],
])('“%s” offers to edit the lxc line', (log, prepare) => {
  expect(repairsOf('vzstart', log, lines)).toMatchObject([{ input: { prepare } }])
})

test.each([
  'newuidmap failed to write mapping "newuidmap: write to uid_map failed: Invalid argument"',
  'Failed to parse config: lxc.other = 1',
])('“%s” names no line that could be edited', (log) => {
  expect(repairsOf('vzstart', log, lines)).toEqual([])
})

test('a storage that is not mounted offers to mount it', () => {
  const log =
    "unable to activate storage 'usb' - directory is expected to be a mount point but is not mounted: '/mnt/a'"
  expect(repairsOf('vzdump', log)[0]).toMatchObject({ runbook: 'storage-mount', input: { storage: 'usb' } })
})

test.each(['local cdrom image', "can't live migrate attached local disks without with-local-disks option"])(
  'a local ISO (“%s”) is ejected, and then the VM is migrated',
  (reason) => {
    const log = `can't migrate local disk 'local:iso/a.iso': ${reason}`
    const drives = { ide0: 'local:iso/a.iso,media=cdrom', ide2: 'nas:iso/b.iso,media=cdrom' }
    expect(repairsOf('qmigrate', log, drives)[0]).toMatchObject({ input: { drive: 'ide0', media: 'none' } })
    expect(repairsOf('qmigrate', log, { ide2: drives.ide2 })).toMatchObject([{ runbook: 'guest-migrate' }])
  },
)
