import { gib, snapshot, stopped } from '../testing/samples.ts'
import { combine, type Situation } from '../testing/situation.ts'
import { testChecks } from '../testing/tables.ts'
import { withDatasets } from '../testing/zfs.ts'

const storage = (kind: string, sparse: boolean): Situation => ({
  fast: { kind, free: 4 * gib },
  'safety.usage': new Map(),
  'safety.storageTraits': new Map([['fast', { kind, sparse, chained: false, pool: 'tank' }]]),
})
const [thin, thick] = [storage('zfspool', true), storage('zfspool', false)]
const reserved = withDatasets({ own: 8 * gib, reservation: 32 * gib })

testChecks('guest-snapshot', { input: { vmid: 101, name: 'new' }, ...thin }, [
  ['the disk has a reservation although its storage is thin', reserved, 'safety.reserved-too-much'],
  [
    'little was written since its last snapshot',
    withDatasets({ own: 8 * gib, reservation: 32 * gib, written: gib }),
    null,
  ],
  ['its reservation was released on a thick storage', combine(thick, withDatasets({ own: 8 * gib })), null],
])

testChecks('guest-disk-grow', { input: { vmid: 101, disk: 'scsi0', gib: 100 }, ...thin }, [
  ['the disk has a reservation', reserved, 'safety.growth-too-much'],
  ['its storage is thick, and there is no SSH access', thick, 'safety.growth-too-much'],
  ['it is on LVM', storage('lvm', false), 'safety.growth-too-much'],
  ['the growth fits', combine(reserved, { fast: { free: 200 * gib } }), null],
  ['its reservation was released', combine(thick, withDatasets({})), null],
])

const held = withDatasets({ snapshots: ['old!', 'new'] })
testChecks(
  'guest-snapshot-delete',
  { input: { vmid: 101, name: 'new' }, 'guest.snapshots': [snapshot('old'), snapshot('new')], ...held },
  [
    ['it has a hold', { input: { name: 'old' } }, 'safety.zfs-held'],
    ['it only leaves the configuration, by force', { input: { name: 'old', force: true } }, null],
  ],
)
testChecks('guest-delete', { input: { vmid: 101 }, guest: stopped }, [
  ['a snapshot of its disk has a hold', held, 'safety.zfs-held'],
])
