import { findRunbook, upgradeReadings } from '@steward/runbooks'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { openWorld, type RunWorld } from '../testing/world.ts'

let world: RunWorld
beforeAll(async () => {
  world = await openWorld('healthy', 50)
})
afterAll(() => world.end())

const grow = async (gib: number) => {
  const run = await world.run('guest-disk-grow', { vmid: 101, disk: 'scsi0', gib })
  expect(run, JSON.stringify(run.steps)).toMatchObject({ state: 'succeeded' })
  return run.told
}

test('after a disk has grown, the file system follows at the next boot, and until then the plan explains how to do it', async () => {
  expect(await grow(64)).toMatchObject({
    key: 'disk.run-inside',
    params: { mount: '/', commands: 'TMPDIR=/run growpart /dev/sda 1 && resize2fs /dev/sda1' },
  })
  expect(await grow(65)).toMatchObject({ key: 'disk.run-inside' })
  await world.run('guest-power', { vmid: 101, action: 'stop' })
  await world.run('guest-power', { vmid: 101, action: 'start' })
  expect(await grow(65)).toMatchObject({ key: 'disk.followed', params: { mount: '/' } })
})

test('the checks of a plan have the size as `gib` too, as in earlier releases', async () => {
  const { checks } = await world.plan('guest-disk-grow', { vmid: 101, disk: 'scsi0', gib: 1 })
  expect(checks.find(({ id }) => id === 'disk')?.says).toEqual({
    key: 'disk.smaller',
    params: { gib: expect.any(Number), size: expect.stringMatching(/GiB$/) },
  })
})

test("a run of an earlier release, which did not check the guest's file system, ends with its own steps", () => {
  const book = findRunbook('guest-disk-grow') ?? expect.fail()
  const guest = { vmid: 101, kind: 'qemu', name: 'web', node: 'alder', status: 'running', lock: null }
  const stored = { guest, quorate: true, size: 32, storage: 'local-lvm', free: null, digest: 'x' }
  const input = { vmid: 101, disk: 'scsi0', gib: 64 }
  const readings = upgradeReadings(book, stored, { version: 1, input })
  expect(book.steps(input, readings, () => expect.fail()).map(({ id }) => id)).toEqual(['grow'])
})
