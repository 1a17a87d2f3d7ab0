import { expect, test } from 'vitest'
import { serializeGuestIdentity } from '../data/store/tables/guest-identities.ts'
import { isAnotherGuest } from '../pve/readers/compare-guests.ts'
import { createGuestIdentities } from './guest-identities.ts'

const container = (name: string, mac: string | null) => ({
  kind: 'lxc',
  name,
  config: serializeGuestIdentity({
    hostname: name,
    ...(mac !== null && { net0: `name=eth0,hwaddr=BC:24:11:00:00:${mac}` }),
  }),
})
const dns = container('dns', '01')

test('a container that gets a new MAC address or a new name stays the same guest, but not with both', () => {
  expect(isAnotherGuest(dns, container('dns', '02'), 'changed')).toBe(false)
  expect(isAnotherGuest(dns, container('web', '01'), 'changed')).toBe(false)
  expect(isAnotherGuest(dns, container('web', '02'), 'changed')).toBe(true)
})

test.each(['removed', 'unobserved'] as const)(
  'a guest that was %s is another one, unless it is its backup',
  (cause) => {
    expect(isAnotherGuest(dns, container('dns', '02'), cause)).toBe(true)
    expect(isAnotherGuest(dns, container('web', null), cause)).toBe(true)
    expect(isAnotherGuest(dns, dns, cause)).toBe(false)
  },
)

test('a container never is the VM that had its VMID', () => {
  expect(isAnotherGuest({ ...dns, kind: 'qemu' }, dns, 'changed')).toBe(true)
})

test('a guest without anything that identifies it stays the same after a restart of Steward', () => {
  const bare = { kind: 'qemu', name: null, config: '{}' }
  expect(isAnotherGuest(bare, bare, 'unobserved')).toBe(false)
  expect(isAnotherGuest(bare, bare, 'removed')).toBe(true)
})

test('a successor with the MAC address of the removed guest is another one', () => {
  const vm = (end: number) => ({
    kind: 'qemu',
    name: 'web',
    config: serializeGuestIdentity({ net0: 'virtio=BC:24:11:00:00:01', smbios1: `uuid=${end}`, meta: `ctime=${end}` }),
  })
  expect(isAnotherGuest(vm(1), vm(2), 'unobserved')).toBe(true)
  expect(isAnotherGuest(dns, container('web', '01'), 'removed')).toBe(true)
})

async function watchGuests() {
  const clock = { now: () => 1_000_000, monotonic: () => 0 }
  const store = { list: async () => [], save: async () => 0 }
  const identities = await createGuestIdentities({ cluster: 'home', clock, store, onReused() {} } as never)
  const configs = { read: new Map(), version: 0 }
  const state = { guests: new Map(), tasks: new Map(), nodes: new Map() }
  const gathered = { inputs: { guestConfigs: configs }, outdatedAt: new Map(), reportedAddresses: new Map() }
  const poller = { clusterState: () => state, readings: () => ({ resources: [] }), gathered: () => gathered } as never
  const readConfig = (name: string, values: object = { name }) => {
    configs.read.set('101', { value: { values }, readAt: 1000 })
    configs.version += 1
    identities.unconfirmed(poller)
  }
  return { identities, state, poller, readConfig }
}

test('a guest that gets its name and pool at the end of its creation has replaced no other', async () => {
  const { identities, state, poller, readConfig } = await watchGuests()
  for (const row of [
    { name: 'VM 101', pool: null, lock: 'create' },
    { name: 'web', pool: 'family', lock: null },
  ]) {
    state.guests = new Map([['101', { id: '101', kind: 'qemu', ...row }]])
    identities.unconfirmed(poller)
  }
  readConfig('web')
  expect(identities.originOf('101').since).toBe(0)
})

test('a replacement is noticed although the new configuration was read before the task that removed the old guest', async () => {
  const { identities, state, poller, readConfig } = await watchGuests()
  for (const name of ['web', 'payroll']) {
    state.guests = new Map([['101', { id: '101', kind: 'qemu', name, pool: null }]])
    identities.unconfirmed(poller)
    readConfig(name)
  }
  expect(identities.originOf('101').since).toBe(0)
  state.tasks = new Map([['a', { type: 'qmdestroy', subject: '101', state: 'ok', endedAt: 990 }]])
  identities.unconfirmed(poller)
  readConfig('payroll')
  expect(identities.originOf('101').since).toBe(1000)
})

test('a lost guest stays the same although its empty configuration is read during its restore', async () => {
  const { identities, state, poller, readConfig } = await watchGuests()
  const list = (...rows: object[]) => {
    state.guests = new Map(rows.map((row) => ['101', { id: '101', kind: 'qemu', pool: null, ...row }]))
    identities.unconfirmed(poller)
  }
  list({ name: 'web' })
  readConfig('web')
  list()
  list({ name: 'VM 101', lock: 'create' })
  readConfig('VM 101', { lock: 'create' })
  list({ name: 'web' })
  readConfig('web')
  expect([identities.originOf('101').since, identities.unconfirmed(poller).has('101')]).toEqual([0, false])
})
