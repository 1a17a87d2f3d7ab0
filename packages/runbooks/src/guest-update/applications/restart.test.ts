import { expect, test } from 'vitest'
import type { DockerContainer } from '../../reader/application-reports.ts'
import { now, stopped } from '../../testing/samples.ts'
import { combine, readerFor } from '../../testing/situation.ts'
import { plannedStep, testChecks } from '../../testing/tables.ts'
import { container, updatable, withProject } from './testing/situations.ts'

const restartable = combine(updatable, { input: { service: 'web' }, 'applications.health': [container()] })

testChecks('application-restart', restartable, [
  ['the guest is gone', { guest: null }, 'check.guest-missing'],
  ['the guest is locked', { guest: { lock: 'backup' } }, 'check.lock'],
  ['applications are off', { 'applications.stored': null }, 'application.off'],
  ['the guest is stopped', { guest: stopped }, 'guest-update.not-running'],
  ['Docker does not answer', { 'applications.health': null }, 'guest-update.no-answer'],
  ['the service is unknown', { input: { service: 'db' } }, 'application-restart.no-service'],
  ['it is Steward', withProject({ isSteward: true }), 'application-restart.steward'],
])

test.each<[Partial<DockerContainer>, string | undefined]>([
  [{ uptimeSec: 9000 }, 'not-restarted'],
  [{ uptimeSec: 19 }, 'starting'],
  [{ uptimeSec: 25, restarts: 1 }, 'restarting'],
  [{ uptimeSec: 25, health: 'unhealthy' }, 'unhealthy'],
  [{ uptimeSec: null, state: 'exited' }, 'exited'],
  [{ uptimeSec: 25 }, undefined],
])('30 seconds after the restart, a container with %j is %s', async (changes, shortfall) => {
  const step = await plannedStep('application-restart', 'restart', restartable)
  const pve = readerFor(combine(restartable, { 'applications.health': [container(changes)] }))
  expect((await step.verify(pve, now - 30))?.key).toBe(shortfall && `application-restart.${shortfall}`)
})
