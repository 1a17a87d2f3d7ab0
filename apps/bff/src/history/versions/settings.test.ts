import { maskedValue } from '@steward/pve-format'
import { expect, test } from 'vitest'
import { changesBetween, guestSettings } from './settings.ts'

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
  ).toEqual({ ...kept, args: maskedValue })
})

test('only what differs is a change', () => {
  expect(changesBetween({ a: '1', b: '2', c: '3' }, { a: '1', b: '4', d: '5' })).toEqual([
    { key: 'b', from: '2', to: '4' },
    { key: 'c', from: '3', to: null },
    { key: 'd', from: null, to: '5' },
  ])
})

test('the uid that a guest gains with its first write is no change', () => {
  const changes = changesBetween({ memory: '1', meta: 'ctime=1' }, { memory: '2', meta: 'ctime=1,rtime=2,uid=a' })
  expect(changes).toEqual([{ key: 'memory', from: '1', to: '2' }])
})
