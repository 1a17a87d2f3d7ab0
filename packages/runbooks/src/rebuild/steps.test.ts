import { savedReplyKey } from '@steward/pve-format'
import { diskRows, member as poolMember, zfsParts, zfsPool } from '@steward/verdicts/disks/testing'
import { assert, expect, test } from 'vitest'
import { describeManualAct } from '../channel/manual-step.ts'
import { firewallOf } from '../firewall/testing/situation.ts'
import { ReadRefused } from '../reader/errors.ts'
import { disk, otherIdentity, printMounts } from '../testing/samples.ts'
import { combine, readerFor, type Situation } from '../testing/situation.ts'
import { testSkipping } from '../testing/step-tables.ts'
import { formatCall, planIn, plannedSteps, testGuard } from '../testing/tables.ts'
import { withSavedConfigs } from './guests/config-file.ts'
import { lostDisksAfter } from './summary.ts'
import {
  formerly,
  installed,
  ipAddress,
  isBack,
  localStorages,
  member,
  node,
  printCards,
  singleNode,
  summaryIn,
  survivor,
  uplink,
  withNetwork,
} from './testing/situations.ts'

/** The calls and commands of the stages that match. */
async function actsIn(stages: string, ...situations: Situation[]) {
  const steps = await plannedSteps('node-rebuild', combine(...situations))
  return steps.flatMap(({ id, act }) => {
    if (!act || !new RegExp(`^(${stages})`).test(id)) return []
    return act.kind === 'pve'
      ? formatCall(act)
      : describeManualAct(act).commands.flatMap((command) => (command.kind === 'node' ? command.line : command.lines))
  })
}

test('mounts by UUID, imports pools, and guards a directory against a missing disk', async () => {
  const tank = { storage: 'tank', type: 'zfspool', pool: 'tank/guests', content: 'images' }
  const former = formerly({
    files: { '/etc/fstab': '/dev/sdb1 /mnt/data ext4 noatime 0 2\n' },
    answers: { 'GET /storage': [...localStorages, tank] },
  })
  const [command, ...calls] = await actsIn('storages', singleNode, former)
  expect(command).toContain('{ zpool list tank || zpool import -f tank; }')
  expect(command).toContain(String.raw`'\nUUID=d4ta /mnt/data ext4 noatime,nofail 0 0\n' >> /etc/fstab`)
  expect(calls).toEqual([
    'POST /storage storage=data content=images,rootdir path=/mnt/data type=dir is_mountpoint=/mnt/data',
    'POST /storage storage=tank content=images pool=tank/guests type=zfspool',
  ])
})

test('a pool without a storage is imported too, but holds nothing up', async () => {
  const former = formerly({ outputs: { 'findmnt --ascii': printMounts('/tank tank zfs') } })
  expect(await actsIn('storages-mount', singleNode, former)).toEqual([
    expect.stringContaining('zpool import -f tank || true'),
  ])
})

test.each([
  ['has other disks', () => diskRows('c', zfsParts), true],
  ['has its disk too', () => diskRows('b', zfsParts), false],
  ['does not list its disks', () => Promise.reject(new ReadRefused('no')), false],
])('whether a pool is imported by force if another node %s', async (_, listDisks, isForced) => {
  const pool = zfsPool('tank', [poolMember('B', { name: '/dev/sdb1' })])
  const former = formerly({
    outputs: { 'findmnt --ascii': printMounts('/tank tank zfs') },
    answers: { 'GET /nodes/{node}/disks/zfs': [pool] },
    replies: {
      [savedReplyKey('/nodes/{node}/disks/list', { node, 'include-partitions': true, skipsmart: true })]: diskRows(
        'b',
        zfsParts,
      ),
      [savedReplyKey('/nodes/{node}/disks/zfs/{name}', { node, name: 'tank' })]: pool,
    },
  })
  const others = {
    'GET /nodes/{node}/disks/list': listDisks,
    'disks.health': { disks: [], readAt: null, histories: new Map() },
  }
  expect(await actsIn('storages-mount', member, former, others)).toEqual([
    expect.stringContaining(isForced ? 'zpool import -f tank' : 'zpool import tank'),
  ])
  const { checks } = (await planIn('node-rebuild', combine(member, former, others))).plan
  expect(checks.some(({ id }) => id === 'shared-pools')).toBe(!isForced)
})

test('backups are searched for a guest that has lost one of its disks and has no known backup', async () => {
  const former = formerly({ config: { scsi1: survivor }, guest: { backups: [] } })
  expect((await plannedSteps('node-rebuild', combine(singleNode, former))).map(({ id }) => id)).toContain(
    'backups-search-101',
  )
})

test('a restore never gets a surviving volume or directory', async () => {
  const config = {
    rootfs: `${disk},size=8G`,
    mp0: `${survivor},mp=/data,size=4T`,
    mp1: '/mnt/data/films,mp=/films',
    protection: '1',
  }
  expect(await actsIn('backups', singleNode, formerly({ guest: { kind: 'lxc' }, config }))).toEqual([
    'POST /nodes/alder/lxc vmid=101 ostemplate=<volume> restore=1 rootfs=fast:8 protection=0 onboot=0',
    `PUT /nodes/alder/lxc/101/config mp0=${config.mp0} mp1=${config.mp1}`,
    'PUT /nodes/alder/lxc/101/config protection=1',
  ])
})

test('a configuration is written with its snapshots and passwords, which the run does not store', async () => {
  const config = {
    scsi0: survivor,
    onboot: '1',
    lock: 'suspended',
    vmstate: 'fast:vm-101-state',
    runningcpu: 'host',
    cipassword: 'it’s $ecret',
  }
  const situation = combine(singleNode, formerly({ config, sections: '\n[before]\nonboot: 1\n' }))
  expect(JSON.stringify((await planIn('node-rebuild', situation)).plan)).not.toContain('ecret')
  const [line] = await actsIn('guests', situation)
  const saved = await readerFor(situation).node.savedSettings(node)
  assert(line && saved)
  const filled = withSavedConfigs(line, saved)
  expect(filled).toMatch(/^\{ test -e (\S+101.conf) \|\| printf %b '.*' > \1; \}/)
  expect(filled).toContain(String.raw`memory: 1024\ncipassword: it\0342\0200\0231s $ecret\n\n[before]\nonboot: 1\n'`)
})

test('root gets the IDs that a container maps', async () => {
  const sections = 'lxc.idmap: u 0 100000 1005\nlxc.idmap = u 1005 1005 1\nlxc.idmap: g 44 44 2\n'
  const [line] = await actsIn(
    'guests',
    singleNode,
    formerly({ guest: { kind: 'lxc' }, config: { rootfs: survivor }, sections }),
  )
  expect(line).toMatch(/^usermod --add-subuids 1005-1005 --add-subgids 44-45 root && /)
})

const withAccess: Situation = {
  'GET /access/users': [{ userid: 'mia@pve' }, { userid: 'steward@pve' }, { userid: 'tom@ldap' }],
  'GET /access/roles': [{ roleid: 'Watcher', privs: 'VM.Audit,VM.Monitor' }],
  'GET /access/acl': ['mia@pve', 'steward@pve', 'tom@ldap'].map((ugid) => ({
    ugid,
    path: '/vms/101',
    roleid: 'Watcher',
  })),
  'GET /cluster/backup': [{ id: 'nightly', storage: 'nas', vmid: '101' }],
}

test('permissions and jobs follow a guest to its new VMID, and jobs are disabled', async () => {
  expect(
    await actsIn('users|jobs', singleNode, formerly({ answers: withAccess }), installed({}, { 101: otherIdentity })),
  ).toEqual([
    'POST /access/roles roleid=Watcher privs=VM.Audit',
    'POST /access/users userid=mia@pve',
    'PUT /access/acl path=/vms/102 roles=Watcher users=mia@pve propagate=1',
    'POST /cluster/backup id=nightly storage=nas vmid=102 enabled=0',
  ])
})

test('nothing refers to the VMID of a lost guest', async () => {
  expect(
    (await actsIn('', singleNode, formerly({ answers: withAccess, guest: { backups: [] } }))).join(),
  ).not.toContain('101')
})

const withRules = formerly({
  config: { onboot: '1' },
  answers: firewallOf('datacenter', { rules: 'IN ACCEPT -i eno1\nIN SMB(DROP)' }),
})

test.each([
  [[node], undefined],
  [[], 'firewall-trial'],
])('the user confirms the firewall unless Steward can test it on %j', async (nodes, since) => {
  const steps = await plannedSteps(
    'node-rebuild',
    combine(singleNode, withRules, { 'firewall.connectableNodes': nodes }),
  )
  expect(steps.filter(({ id }) => id === 'firewall-keep').map(({ confirmation }) => confirmation?.since)).toEqual([
    since,
  ])
})

test('guests start after the firewall’s trial, and a second rebuild adds only the missing rules', async () => {
  const halfDone = firewallOf('datacenter', { enable: '0', rules: 'IN SMB(DROP)' })
  expect(
    await actsIn(
      'firewall|start',
      singleNode,
      withRules,
      halfDone,
      installed({ [ipAddress]: printCards({ nic0: 1 }) }),
      withNetwork(['nic0']),
    ),
  ).toEqual([
    'POST /cluster/firewall/rules action=ACCEPT enable=1 iface=nic0 type=in',
    'PUT /cluster/firewall/options enable=2',
    'PUT /cluster/firewall/options enable=1',
    'POST /nodes/alder/qemu/101/status/start',
    'PUT /nodes/alder/qemu/101/config onboot=1',
  ])
})

test('rules that the user has written meanwhile stay', async () => {
  expect(
    await actsIn('firewall', singleNode, withRules, firewallOf('datacenter', { enable: '0', rules: 'IN SSH(ACCEPT)' })),
  ).toEqual([])
})

test('a member pauses HA and its own jobs, and joins with force', async () => {
  const cluster: Situation = {
    'GET /cluster/ha/resources': [{ sid: 'vm:101' }],
    'GET /cluster/replication': [
      { id: '105-0', target: node },
      { id: '106-0', target: 'cedar' },
    ],
    jobs: { own: { vmid: '101' }, all: { all: '1' } },
  }
  expect(await actsIn('cluster|backups|start', member, cluster)).toEqual([
    'PUT /cluster/ha/resources/vm:101 state=ignored',
    'PUT /cluster/backup/own enabled=0',
    'PUT /cluster/replication/105-0 disable=1',
    'POST /cluster/config/join hostname=192.0.2.2 fingerprint=AA password=<secret> link0=192.0.2.1 force=1',
    'POST /nodes/alder/qemu vmid=101 archive=<volume> storage=fast onboot=0',
    'POST /nodes/alder/qemu/101/status/start',
    'PUT /cluster/ha/resources/vm:101 state=started',
  ])
})

test('a member’s guest that stays off does not start at the next boot either', async () => {
  const former = formerly({ config: { scsi0: survivor, onboot: '1' }, ownVmid: 101 })
  expect(await actsIn('cluster-hold|start', member, former)).toEqual(['PUT /nodes/alder/qemu/101/config onboot=0'])
})

const twoCards = (...interfaces: object[]) =>
  combine(
    formerly({
      outputs: { [ipAddress]: printCards({ eno1: 1, eno2: 2 }) },
      answers: {
        'GET /nodes/{node}/network': [{ iface: 'eno1', type: 'eth' }, { iface: 'eno2', type: 'eth' }, ...interfaces],
      },
    }),
    installed({ [ipAddress]: printCards({ eno2: 1, eno1: 2 }) }),
    withNetwork(['eno2', 'eno1']),
  )

test('cards that have swapped their names are found by MAC address', async () => {
  expect(
    await actsIn('network', singleNode, twoCards(uplink, { iface: 'vmbr1', type: 'bridge', bridge_ports: 'eno2.20' })),
  ).toEqual(['POST /nodes/alder/network iface=vmbr1 type=bridge bridge_ports=eno1.20', 'PUT /nodes/alder/network'])
})

const bonded = twoCards({ ...uplink, bridge_ports: 'bond0' }, { iface: 'bond0', type: 'bond', slaves: 'eno1 eno2' })

test('the installer’s bridge releases its card for a bond, under the rollback timer', async () => {
  expect(await actsIn('network', singleNode, bonded)).toEqual([
    'PUT /nodes/alder/network/vmbr0 type=bridge cidr=192.0.2.1/24 delete=bridge_ports',
    'POST /nodes/alder/network iface=bond0 type=bond slaves=eno2 eno1',
    'PUT /nodes/alder/network/vmbr0 type=bridge cidr=192.0.2.1/24 bridge_ports=bond0',
    'PUT /nodes/alder/config description=steward-network-unconfirmed',
    expect.stringContaining('systemd-run'),
    'PUT /nodes/alder/network',
    'PUT /nodes/alder/config delete=description',
  ])
})

const withNotes = (description: string): Situation => ({ 'GET /nodes/{node}/config': { description } })

for (const [step, refusal] of [
  ['network-mark', 'config.changed'],
  ['network-apply', 'config.changed'],
  ['network-keep', 'rebuild.notes-edited'],
] as const)
  testGuard('node-rebuild', step, combine(singleNode, bonded, withNotes('rack 2\n')), [
    ['the node’s notes are edited', withNotes('rack 3\n'), refusal],
    ['only the marker is added to them', withNotes('rack 2\nsteward-network-unconfirmed\n'), null],
  ])

const withFormerNotes = combine(
  singleNode,
  formerly({ answers: { 'GET /nodes/{node}/config': { description: 'rack 1\n' } } }),
)

testGuard(
  'node-rebuild',
  'system-node',
  combine(withFormerNotes, withNotes('new disk\nsteward-network-unconfirmed\n')),
  [
    ['only the marker of an earlier rebuild is removed', withNotes('new disk\n'), null],
    ['the node’s notes are edited', withNotes('new fan\n'), 'system.changed'],
  ],
)

test.each([
  ['', ['rack 1']],
  ['new disk\n', ['rack 1\n\nnew disk']],
  ['rack 12\n', ['rack 1\n\nrack 12']],
  ['rack 1\n\nnew disk\n', []],
  ['-----BEGIN PRIVATE KEY-----\n', []],
])('the former notes are added once to those of the new installation: %j', async (notes, written) => {
  expect(await actsIn('system-node', withFormerNotes, withNotes(notes))).toEqual(
    written.map((text) => `PUT /nodes/alder/config description=${text}`),
  )
})

test.each([
  ['old', 'new', ['PUT /cluster/options description=old\n\nnew']],
  ['old', '-----BEGIN PRIVATE KEY-----', []],
  ['-----BEGIN PRIVATE KEY-----', 'new', []],
  ['-----BEGIN PRIVATE KEY-----', '', []],
])('the datacenter’s notes are joined unless one has a private key: %j, %j', async (former, present, calls) => {
  const saved = formerly({ answers: { 'GET /cluster/options': { description: former } } })
  const now = { 'GET /cluster/options': { description: present } }
  expect(await actsIn('system-datacenter', singleNode, saved, now)).toEqual(calls)
})

test('a network that an earlier rebuild has applied still needs its confirmation', async () => {
  const marked = { 'GET /nodes/{node}/config': { description: 'steward-network-unconfirmed\n' } }
  expect(await actsIn('network-keep', singleNode, marked)).toEqual(['PUT /nodes/alder/config delete=description'])
})

test('new hardware keeps the card and the address from the installer', async () => {
  const present = combine(
    installed({ [ipAddress]: printCards({ nic0: 7 }) }),
    withNetwork(['nic0'], { cidr: '192.0.2.9/24' }),
  )
  expect(await actsIn('network', singleNode, present)).toEqual([])
  expect((await summaryIn(singleNode, present)).todo[0]?.key).toBe('rebuild.todo-address')
})

test('former boot and mount files are compared, without what belongs to the former boot disk', async () => {
  const files = {
    '/proc/cmdline': 'BOOT_IMAGE=/vmlinuz root=/dev/mapper/pve-root ro iommu=pt\n',
    '/etc/fstab': '/dev/pve/root / ext4\nUUID=AB /boot/efi vfat\nUUID=d4ta /mnt/data ext4\nUUID=05b /mnt/usb ext4\n',
  }
  expect((await summaryIn(singleNode, formerly({ files }))).files.flatMap(({ lines }) => lines)).toEqual([
    'UUID=05b /mnt/usb ext4',
    'iommu=pt',
  ])
})

const bond = { iface: 'bond0', type: 'bond', slaves: 'eno1 eno2' }
const routed = { cidr: '192.0.2.1/24', gateway: '192.0.2.254' }

test.each([
  [
    'a VLAN on its bridge',
    [bond, { iface: 'vmbr0', type: 'bridge', bridge_ports: 'bond0' }, { iface: 'vmbr0.5', type: 'vlan', ...routed }],
    'vmbr0 bond0 vmbr0 vmbr0.5',
  ],
  [
    'a bond',
    [
      { ...bond, ...routed },
      { iface: 'vmbr0', type: 'bridge', bridge_ports: 'bond0.7' },
    ],
    'vmbr0 bond0 vmbr0',
  ],
])('address and gateway move to %s', async (_, interfaces, order) => {
  const calls = await actsIn(
    'network-(save|release)',
    singleNode,
    twoCards(...interfaces),
    withNetwork(['eno2', 'eno1'], routed),
  )
  expect(calls.map((call) => /(?:network\/|iface=)(\S+)/.exec(call)?.[1]).join(' ')).toBe(order)
})

test.each([
  ['each disk stays on its storage', { scsi1: survivor, scsi2: '/dev/disk/by-id/a,backup=0' }, ''],
  [
    'none goes beside a surviving cloud-init drive',
    { scsi1: survivor, ide2: 'data:101/vm-101-cloudinit.qcow2' },
    'storage=fast ',
  ],
])('in a VM’s restore, %s', async (_, config, place) => {
  expect(await actsIn('backups-restore', singleNode, formerly({ config }), { input: { storage: 'data' } })).toEqual([
    `POST /nodes/alder/qemu vmid=101 archive=<volume> ${place}onboot=0`,
  ])
})

test('settings are sent in the form that PVE accepts today', async () => {
  const answers: Situation = {
    'GET /cluster/options': { 'registered-tags': ['b', 'a'] },
    'GET /storage': [
      { ...localStorages[0], bwlimit: 'restore=9', maxfiles: 2 },
      { storage: 'old', type: 'dir', path: '/old', is_mountpoint: 1 },
    ],
    'GET /pools': [{ poolid: '01-prod' }],
    'GET /cluster/backup': [{ id: 'nightly', all: 1, 'notification-policy': 'always', starttime: '02:00', dow: 'sat' }],
  }
  const former = formerly({ answers, replies: { '/pools?poolid=01-prod': [] } })
  expect(await actsIn('system|storages|users|jobs', singleNode, former)).toEqual([
    'PUT /cluster/options registered-tags=a;b',
    'PUT /storage/local bwlimit=restore=9 prune-backups=keep-last=2',
    'POST /storage storage=old path=/old type=dir',
    'POST /cluster/backup id=nightly all=1 enabled=0',
  ])
})

test('paths outside ASCII keep their bytes', async () => {
  const path = '/mnt/B\u00C3\u00BC'
  const situation = combine(
    singleNode,
    formerly({
      guest: { kind: 'lxc' },
      config: { rootfs: survivor, mp0: `${path}/a,mp=/a` },
      outputs: {
        'findmnt --ascii': printMounts('/mnt/data /dev/sdb1 ext4', String.raw`/mnt/B\xc3\xbc /dev/sdb1 ext4`),
      },
    }),
  )
  const [mount, config = ''] = await actsIn('storages-mount|guests', situation)
  const saved = await readerFor(situation).node.savedSettings(node)
  assert(saved)
  expect(mount).toContain(String.raw`UUID=d4ta "$(printf %b '/mnt/B\0303\0274')"`)
  expect(mount).toContain(String.raw`\nUUID=d4ta /mnt/B\0303\0274 ext4`)
  expect(withSavedConfigs(config, saved)).toContain(String.raw`mp0: /mnt/B\0303\0274/a`)
})

test.each([
  ['a removed group is left out', 'GROUP gone\nIN SSH(ACCEPT)', 1, false],
  ['an SDN set waits for SDN', 'IN ACCEPT -source +sdn/home-all\nIN SSH(ACCEPT)', 0, true],
])('a firewall rule that names %s', async (_, rules, count, isTodo) => {
  const former = formerly({ answers: firewallOf('datacenter', { enable: '0', rules }) })
  expect(await actsIn('firewall', singleNode, former)).toHaveLength(count)
  expect((await summaryIn(singleNode, former)).todo.some(({ key }) => key === 'rebuild.todo-firewall-names')).toBe(
    isTodo,
  )
})

test('an HA resource in the state error is disabled before it is paused', async () => {
  const failed: Situation = {
    'GET /cluster/ha/resources': [{ sid: 'vm:101' }],
    'GET /cluster/ha/status/current': [{ type: 'service', sid: 'vm:101', crm_state: 'error' }],
  }
  expect(await actsIn('cluster-ha|start-ha', member, failed)).toEqual(
    ['disabled', 'ignored', 'started'].map((state) => `PUT /cluster/ha/resources/vm:101 state=${state}`),
  )
})

test.each([
  [
    'a member, without a backup',
    combine(member, { 'backup.files': [] }),
    { backups: [] },
    [{ vmid: 101, volumes: [disk], isWhollyLost: true }],
  ],
  ['a member, with a backup', member, {}, []],
  ['a single node, which no longer lists the guest', singleNode, { backups: [] }, []],
])('the disks that stay lost on %s', async (_, place, guest, lost) => {
  const { plan } = await planIn('node-rebuild', combine(place, formerly({ guest })))
  expect(lostDisksAfter({ runbook: 'node-rebuild', facts: plan.readings })).toMatchObject(lost)
})

test('the plan says that HA will start a guest that was not running', async () => {
  const managed: Situation = { 'GET /cluster/ha/resources': [{ sid: 'vm:101' }] }
  expect((await summaryIn(member, formerly({ guest: { wasRunning: false } }), managed)).guests[0]?.starts).toBe(true)
})

const inPool = formerly({
  answers: { 'GET /pools': [{ poolid: 'team' }] },
  replies: { [savedReplyKey('/pools', { poolid: 'team' })]: [{ poolid: 'team', members: [{ vmid: 101 }] }] },
})
testSkipping('node-rebuild', 'users-member-team-101', combine(singleNode, inPool, { 'guest.pool': null }), [
  ['the guest was restored', isBack, 'runs'],
  ['its restore has failed', {}, 'is skipped'],
])
