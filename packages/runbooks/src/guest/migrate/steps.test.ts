import { expect, test } from 'vitest'
import { PveUnreachable } from '../../reader/errors.ts'
import { stopped, task } from '../../testing/samples.ts'
import { readerFor, type Situation } from '../../testing/situation.ts'
import { testCalls, testVerify, testWarnings } from '../../testing/step-tables.ts'
import { migrateStep } from './migrate.ts'

const migration: Situation = { input: { vmid: 101, target: 'beech' } }

testCalls('guest-migrate', migration, [
  ['a VM runs', {}, ['POST /nodes/alder/qemu/101/migrate target=beech online=1']],
  ['a container runs', { guest: { kind: 'lxc' } }, ['POST /nodes/alder/lxc/101/migrate target=beech restart=1']],
  ['it is stopped', { guest: { ...stopped, kind: 'lxc' } }, ['POST /nodes/alder/lxc/101/migrate target=beech']],
])

testWarnings('guest-migrate', migration, [
  ['a container restarts', { guest: { kind: 'lxc' } }, 'migrate.lxc-restart'],
  ['the target’s memory is not known', { beech: { memoryFree: null } }, 'config.memory-unchecked'],
  ['the target lacks memory', { beech: { memoryFree: 0 } }, 'migrate.memory'],
])

testVerify('guest-migrate', 'migrate', migration, [
  ['the guest runs on the target', { guest: { node: 'beech' } }, 'succeeds'],
  ['it has not moved', {}, 'fails'],
  ['it is still locked', { guest: { node: 'beech', lock: 'migrate' } }, 'fails'],
  ['it has stopped', { guest: { ...stopped, node: 'beech' } }, 'fails'],
])

test('a guest that HA has moved back at once has still arrived', async () => {
  const onward = task('qmigrate')
  const pve = readerFor({ 'guest.lastTask': onward })
  const moveBack = { rule: 'home', nodes: ['alder'] } as never
  const step = migrateStep(
    { target: 'beech', storage: null },
    { allowed: null, moveBack },
    (await pve.guest.find(101))!,
  )
  expect(await step.verify(pve, '')).toBeNull()
  expect(await step.verify(pve, onward.upid)).toMatchObject({ key: 'migrate.not-moved' })
  const withDeadTarget = {
    ...pve,
    guest: { ...pve.guest, lastTask: () => Promise.reject(new PveUnreachable('no route')) },
  }
  expect(await step.verify(withDeadTarget, '')).toMatchObject({ key: 'migrate.not-moved' })
})
