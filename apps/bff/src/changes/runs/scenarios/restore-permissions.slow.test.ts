import { afterEach, expect, test } from 'vitest'
import { eventually } from '../../../testing/steward.ts'
import { cluster, openWorldOf, params, pressKey, type RunWorld } from '../testing/world.ts'
import { gib, nas, thin } from './safety/testing.ts'

let world: RunWorld
afterEach(() => world.end())

const password = 'steward-demo'
const card = 'BC:24:11:00:00:01'
const vm = { scsi0: 'local-lvm:vm-101-disk-0,size=8G', net0: `virtio=${card},bridge=vmbr0` }
const container = {
  rootfs: 'local-lvm:vm-101-disk-0,size=8G',
  net0: `name=eth0,bridge=vmbr0,hwaddr=${card}`,
  unprivileged: 1,
}

/** Plans the replacement of guest 101 by its backup, as a user who may not audit the node. */
async function planAsUser(guest: { type: 'qemu' | 'lxc'; config: object; lxc?: string[] }, mayUseBridge = true) {
  const format = guest.type === 'qemu' ? 'vma.zst' : 'tar.zst'
  const name = `backup/vzdump-${guest.type}-101-2026_01_02-03_04_05.${format}`
  const roles = [
    ['/vms', 'PVEVMAdmin'],
    ['/storage', 'PVEDatastoreUser'],
    ...(mayUseBridge ? [['/sdn', 'PVESDNUser']] : []),
  ]
  world = await openWorldOf({
    nodes: [{ name: 'pve' }],
    storages: [thin, { ...nas, volumes: [{ name, content: 'backup', format, size: gib, vmid: 101, age: 3600 }] }],
    guests: [{ vmid: 101, name: 'files', node: 'pve', run: 'stopped', ...guest }],
    access: {
      users: [{ userid: 'tom@pve', password }],
      acl: roles.map(([path, roleid]) => ({ path, roleid, ugid: 'tom@pve' })),
    },
  })
  const tom = world.steward.browser()
  await tom.signIn(cluster, 'tom@pve')
  const input = { vmid: 101, archive: `nas:${name}`, from: 'pve', over: true }
  return { tom, input, plan: await eventually(() => world.plan('guest-restore', input, tom), 'the plan') }
}

test.each([
  ['lxc.* lines', { type: 'lxc' as const, config: container, lxc: ['lxc.cap.drop: sys_time'] }, 'lxc'],
  ['a bind mount', { type: 'lxc' as const, config: { ...container, mp0: '/srv/media,mp=/media' } }, 'mp0'],
  ['a USB device', { type: 'qemu' as const, config: { ...vm, usb0: 'host=1a86:55d4' } }, 'usb0'],
])('a guest with %s is replaced with the password of root@pam, and keeps them', async (_, guest, key) => {
  const { tom, input, plan } = await planAsUser(guest)
  expect(plan.steps[0]?.act).toMatchObject({ asRoot: true })
  const body = {
    runbook: 'guest-restore',
    input,
    hash: plan.hash,
    key: pressKey(),
    confirm: 'files',
    root: { password },
  }
  const { id } = await tom.call('startRun', { params, body })
  expect(await world.settled(id)).toMatchObject({ state: 'succeeded' })
  const { guests } = await world.simulator.ask<{ guests: { config: object }[] }>('/world')
  expect(guests[0]?.config).toHaveProperty(key)
})

test('a restore needs the permission to use the bridges in the backup', async () => {
  const { plan } = await planAsUser({ type: 'qemu', config: vm }, false)
  expect([plan.blocked, plan.missing.map(({ privilege }) => privilege)]).toEqual([true, ['SDN.Use']])
})
