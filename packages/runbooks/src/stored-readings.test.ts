import { expect, test } from 'vitest'
import { outputLookupFor } from './engine/record.ts'
import { findRunbook } from './registry.ts'
import { upgradeReadings } from './stored-readings.ts'
import type { Json } from './text.ts'

/** Readings as version 1 stored them, upgraded, with the ids of the steps that they lead to. */
function load(id: string, input: object, old: Json) {
  const book = findRunbook(id) ?? expect.fail(`no runbook ${id}`)
  const readings = upgradeReadings(book, old, { version: 1, input })
  const stepIds = () => book.steps(input, readings, outputLookupFor({ steps: [] })).map((step) => step.id)
  return { book, readings, stepIds }
}

const guest = {
  vmid: 101,
  kind: 'qemu',
  node: 'pve1',
  name: 'web',
  status: 'running',
  lock: null,
  template: false,
  ha: { managed: false, state: null },
}

test('stored values are kept, and only missing ones get a default', () => {
  const { readings } = load('guest-config', { vmid: 101 }, { guest, cpus: 8 })
  expect(readings).toEqual({ guest, cpus: 8, addresses: null, cards: [], memoryAfter: {}, cpusAfter: {}, machine: [] })
})

test('the readings of a reboot are upgraded with those of its change', () => {
  const { readings } = load('guest-config', { vmid: 101, reboot: true }, { guest, reboot: { guest, atWork: null } })
  expect(readings).toMatchObject({ cpus: null, reboot: { guest, atWorkSec: null } })
})

test('clones whose tags were not read get the tags as typed', () => {
  const input = { vmid: 101, tags: ['b', 'a'] }
  const storages = { local: { shared: false, linkable: true } }
  expect(load('guest-clones', input, { storages }).readings).toMatchObject({
    tags: 'b;a',
    storages: { local: { qcow2: null } },
  })
  expect(load('guest-clones', input, { storages, tags: 'a;b' }).readings).toMatchObject({ tags: 'a;b' })
})

test('a save point without claims gets no clean-up, and its snapshots are upgraded', () => {
  const input = { label: 'before', vmids: [101], keepDays: 3 }
  const old = { name: 'point', able: [{ vmid: 101, facts: { guest, snapshots: [] }, notes: [] }], leftOut: [] }
  const { book, readings } = load('save-point', input, old)
  const ended = { state: 'succeeded', steps: [], endedAt: 0 } as const
  expect(book.cleanUp?.(input, readings, ended)).toBeNull()
  expect(book.batch?.(input, readings).runs[0]?.forecast).toMatchObject({ guest, able: null, gone: [] })

  const later = load('save-point', input, { ...old, claims: [{ storage: 'local', place: 'pve1', bytes: 1 }] }).readings
  expect(book.cleanUp?.(input, later, ended)).toMatchObject({ runbook: 'save-point-remove' })
  expect(book.effects?.(input, later)).toEqual([])
})

test('returning to a save point does not start a guest whose former state was not read', () => {
  const input = { name: 'point', vmids: [101] }
  const able = [{ vmid: 101, facts: { guest, snapshots: [] }, runs: false, newer: [] }]
  const { book, readings } = load('save-point-return', input, { able })
  expect(book.batch?.(input, readings).runs).toMatchObject([
    { input: { start: false }, forecast: { byHa: null, replication: null } },
  ])
})

test('discarding a guest turns off its protection only if the flag was read', () => {
  const input = { vmid: 101, by: 'pve2' }
  const stepsWith = (more: object) =>
    load('guest-discard', input, { guest: { ...guest, disks: [], ...more } }).stepIds()
  expect(stepsWith({})).not.toContain('unprotect')
  expect(stepsWith({ isProtected: false })).toContain('unprotect')
})

test('growing a disk looks inside the guest only if its file systems were read', () => {
  const input = { vmid: 101, disk: 'scsi0', gib: 40 }
  const old = { guest, size: 32, storage: 'local', digest: 'd' }
  expect(load('guest-disk-grow', input, old).stepIds()).toEqual(['grow'])
  expect(load('guest-disk-grow', input, { ...old, inside: 0 }).stepIds()).toEqual(['grow', 'inside'])
})

test('a backup leaves pruning to PVE if the retention was not read', () => {
  const input = { vmid: 101, storage: 'nas', mode: 'snapshot' }
  const actWith = (more: object) => {
    const { book, readings } = load('guest-backup', input, { guest, ...more })
    return book.steps(input, readings, outputLookupFor({ steps: [] }))[0]?.act
  }
  expect(actWith({})).not.toHaveProperty('parameters.remove')
  expect(actWith({ kept: { most: 3, count: 1, deletes: [] } })).toHaveProperty('parameters.remove', '0')
})

test('a restore keeps the stored contents of its backup', () => {
  const contents = { places: { storage: 'local' }, startsAtBoot: true }
  expect(load('guest-restore', {}, { guest }).readings).toMatchObject({ contents: null })
  expect(load('guest-restore', {}, { guest, contents }).readings).toMatchObject({
    contents: { ...contents, identity: null },
  })
})

test('a restore from version 2 keeps the number of snapshots whose names were not read', () => {
  const book = findRunbook('guest-restore') ?? expect.fail('no runbook')
  const readings = upgradeReadings(book, { guest, contents: null, snapshots: 2 }, { version: 2, input: {} })
  expect(readings).toMatchObject({ contents: null, snapshots: 2, snapshotNames: [] })
})

test('the guests of every joining node are recognized by name if their identity was not read', () => {
  const joining = { name: 'pve2', luggage: { passengers: [{ guest }] } }
  const upgraded = { former: null, luggage: { room: null, passengers: [{ identity: { name: 'web' }, places: {} }] } }
  const { readings } = load('cluster-join', {}, { joining, others: [{ joining }, { joining: null }] })
  expect(readings).toMatchObject({ joining: upgraded, others: [{ joining: upgraded }, { joining: null }] })
})

test('retiring a node upgrades the forecast of its shutdown', () => {
  const { readings } = load('node-retire', { node: 'pve1' }, { moves: [], shutdown: { guests: [] } })
  expect(readings).toEqual({ moves: [], losses: [], shutdown: { guests: [], ceph: null } })
})
