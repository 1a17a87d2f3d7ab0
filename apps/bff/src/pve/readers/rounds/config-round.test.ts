import { expect, test } from 'vitest'
import { emptyRoundResults } from '../round-results.ts'
import { configRound } from './config-round.ts'

test.each([
  ['was left off by the boot', 'stopped', 90, '90'],
  ['still waits for its turn', 'stopped', null, undefined],
  ['was started', 'running', 90, undefined],
])('a guest that should start at boot %s', (_, state, endedAt, due) => {
  const gathered = emptyRoundResults()
  gathered.guestConfigs.set('101', { startsAtBoot: true, readAt: 10 } as never)
  const clusterState = {
    nodes: new Map([['alder', { state: 'online', unknown: null }]]),
    guests: new Map([['101', { id: '101', node: 'alder', state, lock: null, lostWithNode: true }]]),
    tasks: new Map([['upid', { type: 'startall', node: 'alder', subject: '', endedAt }]]),
  }
  expect(configRound.targets({ clusterState, gathered } as never)).toEqual([{ id: '101', due }])
})
