import { expect, test } from 'vitest'
import { replayOutage } from './testing/outage.ts'

const onBoot = [111, 112, 211]

test.each([
  {
    name: 'power-loss',
    titles: [
      'pve3 is offline',
      'pve3 is offline · HA started ha-app on pve1 after 3 min',
      'Still off after the outage: manual',
    ],
    last: ['Over: pve3 is offline', 'Still off: manual', 'HA started ha-app on pve1 after 3 min'],
  },
  {
    name: 'fenced',
    titles: ['Cluster is split: HA resets pve1 within a minute', 'Resolved: Cluster is split, no quorum on pve1'],
    last: [
      'Cause: HA reset pve1 after it lost quorum (booted at 13:40 UTC)',
      'Back after 55 s: dns',
      'Back after 3 min: ha-app',
    ],
  },
  {
    name: 'blackout',
    titles: ['Cluster lab is unreachable', 'pve3 is offline', 'Still off after the outage: manual'],
    last: ['From 13:48 UTC to 13:54 UTC (6 min)', 'Still off: manual', 'Back after 2 min: dns, stubborn, web'],
  },
])('the recorded outage $name is told as one incident', async ({ name, titles, last }) => {
  const { messages, incidents } = await replayOutage(name, onBoot)
  expect(messages.map(({ title }) => title)).toEqual(titles)
  expect(messages.at(-1)?.lines).toEqual(expect.arrayContaining(last))
  expect(incidents).toHaveLength(1)
})
