import { expect, test } from 'vitest'
import { outputLookupFor } from '../../engine/record.ts'
import { permissionsForPlan } from '../../permissions.ts'
import { guest } from '../testing/guest.ts'
import { guestForceStop } from './force-stop.ts'

const readings = {
  guest,
  quorate: true,
  self: false,
  stuck: null,
  waiting: null,
  others: [],
  own: false,
  overrule: false,
  agentOn: false,
}
const input = { vmid: 101, after: 'off' }
const planned = (more: object) => ({
  blocked: guestForceStop.checks(input, { ...readings, ...more }).some(({ level }) => level === 'block'),
  steps: guestForceStop.steps(input, { ...readings, ...more }, outputLookupFor({ steps: [] })).map(({ id }) => id),
  needs: permissionsForPlan(guestForceStop, input, { ...readings, ...more }).map(({ privilege }) => privilege),
})

test('a QEMU process that no longer responds is ended, even if no shutdown waits for it', () => {
  expect(planned({ guest: { ...guest, qemuAnswers: false } })).toEqual({
    blocked: false,
    steps: ['stop', 'stays-off'],
    needs: ['VM.PowerMgmt'],
  })
  expect(planned({})).toMatchObject({ blocked: true, steps: [] })
  expect(planned({ guest: { ...guest, status: 'stopped', qemuAnswers: false } })).toMatchObject({ blocked: true })
})

test.each(['guest-panicked', 'internal-error'])('a VM in the state %s is stopped without a waiting shutdown', (qmp) => {
  expect(planned({ guest: { ...guest, qmp } })).toMatchObject({ blocked: false, steps: ['stop', 'stays-off'] })
  expect(guestForceStop.checks(input, { ...readings, guest: { ...guest, qmp } })[0]?.says.key).toBe(
    'check.guest-on-node',
  )
})
