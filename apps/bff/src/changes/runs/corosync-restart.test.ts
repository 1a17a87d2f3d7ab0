import { expect, test } from 'vitest'
import { createCorosyncRestarts } from './corosync-restart.ts'

test.each([
  ['running', 'restart-alder', { run: 7, at: 50 }],
  ['running', 'write', null],
  ['running', 'apply', null],
  ['needs-attention', 'restart-alder', null],
])('a run in state %s that has sent %s gives the restart %j', (state, sent, expected) => {
  const steps = ['write', 'copied', 'restart-alder', 'quorate', 'apply'].map((id) => ({
    id,
    intent: id === sent ? { at: 50 } : null,
  }))
  const restartOf = createCorosyncRestarts(() => [{ id: 7, cluster: 'home', state, steps } as never])
  expect(restartOf('home').value).toEqual(expected)
  expect(restartOf('other').value).toBeNull()
})
