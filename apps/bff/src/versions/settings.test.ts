import { hiddenLine } from '@steward/pve-format'
import { expect, test } from 'vitest'
import { changesBetween, guestSettings, isAnotherGuest } from './settings.ts'

test('passwords, keys and tokens are never kept, and neither is what PVE itself moves', () => {
  const kept = {
    memory: '2048',
    net0: 'virtio=BC:24:11:00:00:01,bridge=vmbr0',
    tags: 'password',
    hookscript: 'local:a',
  }
  expect(
    guestSettings({
      ...kept,
      cipassword: '$5$x',
      sshkeys: 'ssh-ed25519%20AAAA',
      args: '-object secret,id=a,password=b',
      env: 'TOKEN=1',
      description: '-----BEGIN OPENSSH PRIVATE KEY-----',
      lock: 'backup',
      digest: '1',
      vmgenid: '2',
    }),
  ).toEqual({ ...kept, args: hiddenLine })
})

test('a container with a new MAC address keeps its versions, a new guest with its number does not', () => {
  const before = { hostname: 'dns', net0: 'name=eth0,bridge=vmbr0,hwaddr=BC:24:11:00:00:01' }
  const net0 = 'name=eth0,bridge=vmbr0,hwaddr=BC:24:11:00:00:02'
  expect(isAnotherGuest(before, { ...before, net0 })).toBe(false)
  expect(isAnotherGuest(before, { hostname: 'web', net0 })).toBe(true)
})

test('a guest that follows a removed one is another, unless it is its backup', () => {
  const before = { hostname: 'dns', rootfs: 'local:1', net0: 'name=eth0,hwaddr=BC:24:11:00:00:01' }
  expect(isAnotherGuest(before, { ...before, net0: 'name=eth0,hwaddr=BC:24:11:00:00:02' }, true)).toBe(true)
  expect(isAnotherGuest(before, { hostname: 'web', rootfs: 'local:1' }, true)).toBe(true)
  expect(isAnotherGuest(before, { ...before, rootfs: 'nas:1' }, true)).toBe(false)
})

test('a container never inherits the versions of a VM, even with the same name', () => {
  expect(isAnotherGuest({ name: 'dns', memory: '32' }, { hostname: 'dns', rootfs: 'local:1' })).toBe(true)
})

test('only what differs is a change', () => {
  expect(changesBetween({ a: '1', b: '2', c: '3' }, { a: '1', b: '4', d: '5' })).toEqual([
    { key: 'b', from: '2', to: '4' },
    { key: 'c', from: '3', to: null },
    { key: 'd', from: null, to: '5' },
  ])
})
