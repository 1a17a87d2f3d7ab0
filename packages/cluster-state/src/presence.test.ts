import type { NodeRow } from '@steward/contracts'
import { expect, test } from 'vitest'
import { updateNodePresence } from './presence.ts'

const nobody = new Set<string>()
const birch = new Set(['birch'])
const seen = (state: NodeRow['state']) => new Map([['birch', { name: 'birch', state, unknown: null }]])
const follow = (
  before: Parameters<typeof updateNodePresence>[0],
  state: NodeRow['state'],
  now: number,
  how: { mute?: Set<string>; off?: Set<string> } = {},
) => updateNodePresence(before, seen(state), { now, selfReported: new Map(), mute: nobody, off: nobody, ...how })

test('a node that was off has booted, though its API is still silent when it is back', () => {
  const there = follow(new Map(), 'online', 1)
  const off = follow(there, 'offline', 10, { off: birch })
  const back = follow(off, 'online', 30, { mute: birch })
  expect(back.get('birch')).toMatchObject({ online: true, since: 30, stayedUp: false })
  expect(follow(back, 'online', 33, { mute: birch }).get('birch')).toMatchObject({ stayedUp: false })
})

test('a node that accepted connections while it was lost has not booted', () => {
  const there = follow(new Map(), 'online', 1)
  const lost = follow(there, 'offline', 10, { mute: birch })
  expect(follow(lost, 'online', 30).get('birch')).toMatchObject({ online: true, stayedUp: true })
})
