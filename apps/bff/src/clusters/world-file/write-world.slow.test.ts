import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { killChildOnExit } from '@steward/testing/end-with-parent'
import type { SimulatorInfo, Simulator } from '@steward/testing/start-simulator'
import { acquireSimulatorWithSsh } from '../../testing/acquire-simulator.ts'
import { unixSeconds, systemClock } from '../../runtime/clock.ts'
import { loadWorldIntoSimulator, problemsOf, readWorld, withAnonymizedNames } from './testing/helpers.ts'
import { exportAnonymizedWorld } from './write-world.ts'

const simulatorScript = join(import.meta.dirname, '../../../../../packages/pve-simulator/src/main.ts')

let simulator: Simulator
beforeAll(async () => {
  simulator = await acquireSimulatorWithSsh(['--quiet'])
})
afterAll(() => simulator.stop())

/** Problems that a copy cannot show, and why. */
const lost: Readonly<Record<string, readonly string[]>> = {
  // The demo reads with its own account, which has the necessary permissions.
  'poor-token': ['reading-account-tasks-blind steward/tasks warning'],
  // The fingerprint of a key identifies an installation, so an anonymized copy has none. It also omits the firewall.
  neglected: [
    'backup-key-not-saved storage/storage-3/8c:2f:5e:0d:41:7a:93:b6 warning',
    'firewall-rule-invalid cluster/firewall warning',
    'firewall-rules-inactive cluster/firewall warning',
  ],
}

describe('a copy has the problems of its original', () => {
  test.each([
    'home-lab',
    'broken-everything',
    'neglected',
    'worn',
    'split',
    'three-nodes-one-dead',
    'half-repaired',
    'ghost-node',
    'hung-shutdown',
    'stale-locks',
    'dead-storage',
    'maintenance',
    'poor-token',
  ])('%s', async (name) => {
    const source = await readWorld(await simulator.ask<SimulatorInfo>('/scenario', { name, quiet: true }))
    const { file, names } = exportAnonymizedWorld(source, unixSeconds(systemClock))
    const expected = withAnonymizedNames(problemsOf(source), names).filter((line) => !(lost[name] ?? []).includes(line))
    const copy = await loadWorldIntoSimulator(simulator, file.world, file.pve)
    expect(problemsOf(await readWorld(copy))).toEqual(expected)
  })
})

test('a missing OSD of Ceph is also missing in the copy', async () => {
  const healthy = await simulator.ask<SimulatorInfo>('/scenario', { name: 'healthy', quiet: true })
  await simulator.event('ceph-set', { status: 'HEALTH_WARN', check: 'OSD_DOWN', message: '1 osds down', up: 5 })
  const { file } = exportAnonymizedWorld(await readWorld(healthy), unixSeconds(systemClock))
  expect(file.world['ceph']).toEqual({ health: 'HEALTH_WARN', checks: ['OSD_DOWN', 'PG_DEGRADED'], osds: 6, osdsUp: 5 })
  const copy = await readWorld(await loadWorldIntoSimulator(simulator, file.world, file.pve))
  expect(problemsOf(copy)).toEqual(['ceph-unhealthy cluster/ceph warning'])
})

/** Each text is in a different place, and none is a word that PVE knows. */
const secret = (what: string) => `zq${what}`

const hostile = {
  cluster: { name: secret('cluster'), qdevice: { host: '203.0.113.77:5403' } },
  nodes: ['a', 'b'].map((name, index) => ({
    name: secret(`node${name}`),
    ip: `172.23.45.${index + 5}`,
    secondIp: `fd12:3456:789a:1::${index + 5}`,
    model: `${secret('cpu')} AMD`,
    kernel: `6.1.0-${secret('kernel')}`,
    timezone: `Europe/${secret('zone')}`,
    disks: [
      { devpath: `/dev/${secret('dev')}`, size: 1e12, model: secret('model'), serial: secret('serial'), type: 'ssd' },
    ],
    zfs: [{ name: secret('zpool'), size: 1e12, alloc: 1e11 }],
    thinPools: [{ lv: secret('lv'), vg: secret('vg'), size: 1e12, used: 1e11, metadataSize: 1e9, metadataUsed: 1e8 }],
    network: [
      {
        iface: secret('if'),
        type: 'bridge',
        active: 1,
        autostart: 1,
        method: 'static',
        address: '172.23.45.5',
        cidr: '172.23.45.5/24',
        gateway: '172.23.45.1',
        bridge_ports: `enx00e04c68dead ${secret('port')}`,
        comments: secret('comment'),
      },
    ],
    networkChanges: `--- a\n+++ b\n+iface ${secret('if')} inet manual # ${secret('change')}\n`,
    repositories: { broken: [{ path: `/etc/apt/${secret('list')}`, error: secret('error') }] },
    subscription: { status: 'active', key: secret('key'), message: secret('message'), productname: secret('product') },
  })),
  storages: [
    {
      id: secret('store'),
      type: 'nfs',
      content: 'images,backup,snippets,iso',
      total: 1e12,
      path: `/mnt/${secret('path')}`,
      config: { server: `${secret('server')}.example.org`, export: `/${secret('export')}` },
    },
  ],
  guests: [
    {
      vmid: 101,
      name: secret('guest'),
      node: secret('nodea'),
      addresses: ['172.23.45.200'],
      fsinfo: [
        { name: 'sda1', mountpoint: `/srv/${secret('mount')}`, type: 'ext4', 'total-bytes': 1e9, 'used-bytes': 1e8 },
      ],
      kernel: `6.1.0-${secret('inner')}`,
      snapshots: [{ name: secret('snap'), description: secret('snapnote') }],
      config: {
        agent: 1,
        description: `${secret('note')}\nhttps://${secret('url')}.example.org`,
        tags: `${secret('tag')};prod`,
        scsi0: `${secret('store')}:101/vm-101-disk-0.qcow2,serial=${secret('diskserial')},size=8G`,
        scsi1: `/dev/disk/by-id/${secret('byid')},size=8G`,
        ide2: `${secret('store')}:iso/${secret('iso')}.iso,media=cdrom,size=4M`,
        ide0: `${secret('store')}:101/vm-101-cloudinit.qcow2,media=cdrom,size=4M`,
        net0: `virtio=DE:AD:BE:EF:12:34,bridge=${secret('if')},tag=7`,
        ipconfig0: 'ip=172.23.45.200/24,gw=172.23.45.1,ip6=fd12:3456:789a:1:dead:beff:feef:1234/64',
        nameserver: '172.23.45.1,9.9.9.9',
        searchdomain: `${secret('domain')}.example.org`,
        ciuser: secret('login'),
        cipassword: secret('password'),
        sshkeys: encodeURIComponent(`ssh-ed25519 AAAAC3Nza${secret('sshkey')} me@${secret('host')}`),
        cicustom: `user=${secret('store')}:snippets/${secret('snippet')}.yaml`,
        smbios1: `uuid=12345678-1234-4321-8765-123456789abc,serial=${secret('smbios')}`,
        vmgenid: '87654321-1234-4321-8765-123456789abc',
        args: `-device ${secret('args')}`,
        hookscript: `${secret('store')}:snippets/${secret('hook')}.pl`,
        hostpci0: `mapping=${secret('mapping')}`,
        usb0: `host=1a86:55d4`,
        [secret('option')]: secret('value'),
      },
      pending: { name: secret('pendingname'), ciuser: secret('pendinglogin') },
    },
    {
      vmid: 102,
      type: 'lxc',
      name: `${secret('ct')}.example.org`,
      node: secret('nodeb'),
      config: {
        rootfs: `${secret('store')}:102/vm-102-disk-0.raw,size=8G`,
        mp0: `/srv/${secret('bind')},mp=/${secret('inside')}`,
        net0: `name=eth0,bridge=vmbr0,hwaddr=DE:AD:BE:EF:12:34,ip=172.23.45.201/24,type=veth`,
        timezone: `Europe/${secret('ctzone')}`,
      },
    },
  ],
  access: {
    pools: [{ poolid: secret('pool'), comment: secret('poolnote'), guests: [101] }],
    users: [{ userid: `${secret('user')}@pve`, comment: secret('person'), email: `${secret('mail')}@example.org` }],
  },
  ha: { resources: [{ sid: 'vm:101', comment: secret('hanote') }] },
  jobs: [
    {
      id: secret('job'),
      schedule: '02:00',
      storage: secret('store'),
      vmid: '101',
      comment: secret('jobnote'),
      more: { mailto: `${secret('to')}@example.org`, pool: secret('pool') },
    },
  ],
  replications: [
    {
      id: '101-0',
      guest: 101,
      source: secret('nodea'),
      target: secret('nodeb'),
      fail_count: 3,
      error: secret('failure'),
    },
  ],
  tasks: [
    {
      node: secret('nodea'),
      type: 'vzdump',
      user: `${secret('worker')}@pve`,
      age: 60,
      duration: 5,
      status: secret('exit'),
      log: [secret('log')],
    },
    { node: secret('nodea'), type: 'download', id: secret('download'), age: 60, duration: 5, status: 'OK' },
  ],
}

test("the file contains nothing of the owner's data", async () => {
  const source = await readWorld(await loadWorldIntoSimulator(simulator, hostile, '9.2'))
  const { file } = exportAnonymizedWorld(source, unixSeconds(systemClock))
  const text = JSON.stringify(file).toLowerCase()
  const read = JSON.stringify([source.readings(), source.gathered()], (_, value: unknown) =>
    value instanceof Map ? [...value] : value,
  )
  // Most of the texts have reached Steward.
  expect(new Set(read.match(/zq[a-z]+/g)).size).toBeGreaterThan(45)
  expect(text.match(/zq[a-z]+/g)).toBeNull()
  for (const number of [
    '172.23.',
    '203.0.113.',
    '9.9.9.9',
    'fd12:',
    'de:ad:be',
    '00e04c68dead',
    'feef:1234',
    '12345678-',
    '87654321-',
  ])
    expect(text, number).not.toContain(number)
  expect(file.world).toMatchObject({ guests: [{ vmid: 101, config: { tags: 'tag-1;tag-2' } }, { vmid: 102 }] })
})

test('the simulator can load the file without a warning', async () => {
  const source = await readWorld(await simulator.ask<SimulatorInfo>('/scenario', { name: 'home-lab', quiet: true }))
  const directory = mkdtempSync(join(tmpdir(), 'steward-world-'))
  const path = join(directory, 'my-home.json')
  writeFileSync(path, JSON.stringify(exportAnonymizedWorld(source, unixSeconds(systemClock)).file))
  const child = spawn(process.execPath, [simulatorScript, '--world', path], { stdio: ['ignore', 'pipe', 'pipe'] })
  killChildOnExit(child)
  let complaints = ''
  child.stderr.on('data', (chunk: Buffer) => (complaints += chunk.toString()))
  const [line] = await once(child.stdout, 'data')
  expect(JSON.parse(String(line))).toMatchObject({ scenario: 'my-home', nodes: [{ name: 'node-1' }, {}, {}] })
  expect(complaints).toBe('')
  child.kill()
  rmSync(directory, { recursive: true })
})
