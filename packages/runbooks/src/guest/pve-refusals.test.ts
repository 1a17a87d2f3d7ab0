import type { ConfigValues } from '@steward/pve-format'
import { expect, test } from 'vitest'
import type { Runbook } from '../define-runbook.ts'
import { makePlan } from '../engine/plan.ts'
import { initialFieldValues, formOf } from '../form/form.ts'
import { vmCreate } from '../new-guest/vm.ts'
import type { GuestNow, PveReader } from '../pve-reader.ts'
import { ReadRefused } from '../reader/errors.ts'
import { readerWith, type ReaderOverrides } from '../reader/testing.ts'
import { downloadChecks } from '../storage/download.ts'
import { networkAccessPermissions, mayDownloadAt } from '../storage/download-permission.ts'
import { templateCreate } from '../template/create.ts'
import { guestBackup } from './backup/backup.ts'
import { cloneSourcePermissions } from './clone/clone.ts'
import { guestClones } from './clone/clones.ts'
import { guestCloudInitSettings } from './config/cloud-init-settings.ts'
import { guestDelete } from './delete.ts'
import { guestMigrate } from './migrate/migrate.ts'
import { guestSnapshot } from './snapshot/snapshot.ts'
import { guest } from './testing/guest.ts'

const unasked = async () => Promise.reject(new Error('nothing outside is asked here'))
const refused = async () => Promise.reject(new ReadRefused('no permission'))
const noOutside = { text: unasked, find: unasked, start: unasked, refuses: async () => false }

/** A cluster of two nodes with one guest, with just the data that these plans read. */
function holding(values: ConfigValues, more: Partial<GuestNow> = {}, others: ReaderOverrides = {}): PveReader {
  const pve: ReaderOverrides = {
    self: { vmid: null, node: null },
    guest: {
      find: async () => ({ ...guest, ...more }),
      lockFile: async () => null,
      config: async () => ({ digest: 'one', values, pending: {} }),
      atNextStart: async () => values,
      vcpus: async () => 1,
      snapshots: async () => [],
      canSnapshot: async () => true,
      replicatedTo: async () => [],
      migration: async () => ({
        refused: {},
        localDisks: [],
        localDevices: [],
        mappedDevices: [],
        together: ['ct:105'],
      }),
    },
    node: { bridges: async () => null, activeTasks: async () => [] },
    cluster: {
      quorate: async () => true,
      nodes: async () =>
        ['alder', 'beech'].map((name) => ({
          name,
          isMember: true,
          answers: true,
          hasFigures: true,
          memoryFree: null,
          cpus: 8,
          version: '9.2.1',
          maintenance: false,
          hvm: null,
        })),
      usedAddresses: async () => ({ used: [], unread: [] }),
      storedTags: async (tags) => tags,
    },
    storage: { on: async () => [] },
    outside: {
      ...noOutside,
      resolve: async () => null,
      server: async () => ({ port: 0, proxies: [], sourceAddress: null, isInContainer: false }),
      greeting: async () => null,
    },
    get: () => Promise.reject(new ReadRefused('Permission check failed')),
    access: {
      dependents: async () => [],
      moveRecords: async () => true,
      countSessions: async () => 0,
      endSessions: () => Promise.reject(new Error('not in a plan')),
      guests: async () => [],
    },
    now: () => 0,
    may: () => true,
  }
  return readerWith(pve, others)
}

async function against(book: Runbook, typed: object, pve: PveReader): Promise<string[]> {
  const input = book.input.parse({ vmid: 101, ...typed })
  const checks = book.checks(input, await book.read(input, pve))
  return checks.flatMap(({ level, says }) => (level === 'ok' ? [] : [`${level} ${says.key}`]))
}

test('HA accepts a target node but no target storage, and guests with an affinity move along', async () => {
  const ha = { managed: true, state: 'started' }
  const moved = (more: Partial<GuestNow>) =>
    against(guestMigrate, { target: 'beech', storage: 'nas' }, holding({}, more, { safety: { failover: refused } }))
  expect(await moved({ ha })).toEqual(
    expect.arrayContaining(['block migrate.ha-storage', 'warning migrate.ha-along', 'warning migrate.ha-unchecked']),
  )
  expect(await moved({})).not.toContain('block migrate.ha-storage')
})

test('a snapshot of a VM with a PCI device or a shared directory cannot include its memory', async () => {
  const taken = (values: ConfigValues, memory = true) =>
    against(guestSnapshot, { name: 'before', memory }, holding(values))
  expect(await taken({ hostpci0: '01:00.0' })).toEqual(['block snapshot.memory-devices'])
  expect(await taken({ virtiofs0: 'media' })).toEqual(['block snapshot.memory-devices'])
  expect(await taken({ hostpci0: '01:00.0' }, false)).toEqual([])
  expect(await taken({ usb0: 'spice' })).toEqual([])
})

test('a clone requires permissions for everything that its source has, even if it gets something else', () => {
  const needs = cloneSourcePermissions(101, {
    scsi0: 'nas:101/vm-101-disk-0.qcow2,size=8G',
    ide2: 'iso:iso/debian.iso,media=cdrom',
    net0: 'virtio=BC:24:11:00:00:01,bridge=vmbr0,tag=20',
    hostpci0: 'mapping=gpu',
    vmstatestorage: 'fast',
  })
  expect(needs.map(({ path, privilege }) => `${privilege} ${path}`)).toEqual([
    'VM.Clone /vms/101',
    'Datastore.AllocateSpace /storage/nas',
    'Datastore.AllocateSpace /storage/fast',
    'SDN.Use /sdn/zones/localnetwork/vmbr0/20',
    'Mapping.Use /mapping/pci/gpu',
  ])
})

test('a download requires Sys.AccessNetwork on the node, or the two permissions on everything', () => {
  const may = (...held: string[]) =>
    mayDownloadAt({ may: (path, privilege) => held.includes(`${privilege} ${path}`) }, '/nodes/alder')
  expect(may('Sys.AccessNetwork /nodes/alder')).toBe(true)
  expect(may('Sys.Modify /nodes/alder')).toBe(false)
  expect(may('Sys.Modify /', 'Sys.Audit /')).toBe(true)
  expect(may('Sys.Modify /')).toBe(false)
  expect(networkAccessPermissions('/nodes/alder', false)).toEqual([
    { path: '/nodes/alder', privilege: 'Sys.AccessNetwork' },
  ])
})

const linesOf = async (typed: object, values: ConfigValues) => {
  const input = guestCloudInitSettings.input.parse({ vmid: 101, ...typed })
  const drive = { ide2: 'nas:101/vm-101-cloudinit.qcow2,media=cdrom' }
  return guestCloudInitSettings.read(input, holding({ ...drive, ...values }))
}

test('cloud-init gets addresses and gateways under the keys of their family', async () => {
  const v6 = { ip: '2001:db8::5/64', gateway: 'fe80::1' }
  expect(await linesOf(v6, {})).toHaveProperty('wanted.ipconfig0', 'ip6=2001:db8::5/64,gw6=fe80::1')
  expect(await linesOf({ gateway: 'fe80::2' }, { ipconfig0: 'ip6=2001:db8::5/64,gw6=fe80::1' })).toHaveProperty(
    'wanted.ipconfig0',
    'ip6=2001:db8::5/64,gw6=fe80::2',
  )
  expect(await linesOf({ nameserver: '192.168.1.2, 1.1.1.1' }, {})).toHaveProperty(
    'wanted.nameserver',
    '192.168.1.2 1.1.1.1',
  )
})

test('keys with a Latin-1 comment do not prevent a form from opening', () => {
  const config = { sshkeys: 'ssh-ed25519%20AAAA%20J%F6rg' }
  for (const book of [guestCloudInitSettings, guestClones]) {
    const form = formOf(book)
    if (!form) throw new Error('no form')
    expect(() => initialFieldValues(form, { config }, 0)).not.toThrow()
  }
})

test('a file name may contain spaces, and there may be a second DNS server', () => {
  const isWrong = (book: Runbook, typed: Record<string, string>, name: string) =>
    book.input.safeParse(typed).error?.issues.some(({ path }) => path[0] === name) ?? false
  expect(isWrong(vmCreate, { iso: 'nas:iso/Win 10.iso' }, 'iso')).toBe(false)
  expect(isWrong(vmCreate, { iso: 'nas:iso/a,b.iso' }, 'iso')).toBe(true)
  expect(isWrong(templateCreate, { dns: '192.168.1.2 1.1.1.1' }, 'dns')).toBe(false)
  expect(isWrong(templateCreate, { dns: 'router' }, 'dns')).toBe(true)
})

test('a guest that HA keeps off can be backed up in stop mode', async () => {
  const saved = (state: string) =>
    against(
      guestBackup,
      { storage: 'nas', mode: 'stop' },
      holding({}, { ha: { managed: true, state }, status: 'stopped' }),
    )
  expect(await saved('started')).toContain('block backup.no-stop-ha')
  expect(await saved('stopped')).not.toContain('block backup.no-stop-ha')
})

test('a disk that another guest also uses is reported before its owner is removed', async () => {
  const volume = 'nas:101/vm-101-disk-1.qcow2'
  const removed = async (users: number[]) => {
    const { checks } = await makePlan(
      guestDelete,
      { vmid: 101 },
      holding(
        { scsi1: `${volume},shared=1,size=8G` },
        { status: 'stopped' },
        {
          storage: { usersOf: async () => users, unreadGuests: async () => [], files: async () => [] },
          guest: { lastBackup: async () => null, ownerOf: async () => ({ name: 'other' }) },
          safety: { storageTraits: async () => new Map(), problems: async () => ({ open: [], unchecked: [] }) },
        },
      ),
    )
    return checks.map(({ level, says }) => `${level} ${says.key}`)
  }
  expect(await removed([101, 305])).toContain('block delete.disk-used')
  expect(await removed([101])).not.toContain('block delete.disk-used')
})

test('an uncompressed container template can be downloaded from PVE 9 on', async () => {
  const place = { node: 'alder', storage: 'nas', content: 'vztmpl' as const }
  const readings = {
    found: null,
    trouble: null,
    other: null,
    isThere: false,
    now: null,
    content: ['vztmpl'],
    mayFetch: true,
    quorate: true,
  }
  const said = (version: string, file: string) =>
    downloadChecks({ url: `https://example.org/${file}`, ...place }, { ...readings, version, file }).map(
      ({ says }) => says.key,
    )
  expect(said('8.4.1', 'debian.tar')).toContain('upload.name-vztmpl')
  expect(said('8.4.1', 'debian.tar.zst')).not.toContain('upload.name-vztmpl')
  expect(said('9.0.3', 'debian.tar')).not.toContain('upload.name-vztmpl')
})
