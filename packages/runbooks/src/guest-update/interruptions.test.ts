import { expect, test } from 'vitest'
import { guest as runningVm } from '../guest/testing/guest.ts'
import { PveUnreachable } from '../reader/errors.ts'
import { now, stopped } from '../testing/samples.ts'
import { readerFor } from '../testing/situation.ts'
import { plannedStep } from '../testing/tables.ts'
import { detectInterruption } from './interruptions.ts'
import { reported, update } from './testing/situations.ts'

const task = (type: string, isRunning = false, agoSec = 30, id = '') => ({
  type,
  id,
  isRunning,
  startedAt: now - agoSec,
})

test.each([
  ['nothing happens', false, undefined, {}, []],
  ['the node stops its guests', true, undefined, {}, [task('stopall', true)]],
  ['it has stopped them', true, undefined, stopped, [task('stopall')]],
  ['no boot has followed', false, undefined, stopped, [task('stopall', false, 1200)]],
  ['it starts them', true, 'reboot', stopped, [task('startall', true), task('stopall', false, 90)]],
  ['it has started them', false, 'reboot', { uptime: 20 }, [task('startall')]],
  ['a user starts other guests', false, undefined, { uptime: 900 }, [task('startall', true)]],
  ['the guest is being migrated', true, undefined, stopped, [task('vzmigrate', true, 5, '101')]],
  ['another one is', false, undefined, {}, [task('vzmigrate', true, 5, '102')]],
  ['the guest has moved', false, 'migration', { node: 'beech' }, []],
])('if %s, the update waits: %s, and names: %s', (_, waits, kind, change, tasks) => {
  const found = detectInterruption({ guest: { ...runningVm, ...change }, lastNode: 'alder', tasks, now })
  expect([found.isUnderWay, found.interruption?.kind]).toEqual([waits, kind])
})

test.each([
  [1200, null],
  [1201, 'alder'],
])('after %i s without an answer, the node that is given up is %s', async (elapsedSec, node) => {
  const step = await plannedStep('guest-update', 'wait', update('user'))
  const find = () => {
    throw new PveUnreachable('no route', { node: 'alder' })
  }
  const pve = readerFor({ ...reported({ awaySince: now }), elapsedSec, 'guest.find': find })
  await expect(step.verify(pve, null)).rejects.toMatchObject({ node })
})
