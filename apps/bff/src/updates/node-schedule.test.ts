import { expect, test } from 'vitest'
import { fireNodeUpdates } from './node-schedule.ts'

test.each<[{ guest?: object; since?: number; child?: object }, string]>([
  [{}, 'start'],
  [{ guest: { vmid: 102, state: 'stopped' } }, 'start'],
  [{ guest: { vmid: 102 } }, 'failed'],
  [{ guest: { vmid: 102, state: 'unknown' } }, 'failed'],
  [{ guest: { vmid: 102, state: 'paused' } }, 'failed'],
  [{ since: 101 }, 'failed'],
  [{ child: { blocked: true } }, 'failed'],
  [{ child: { busyWith: 7 } }, 'wait'],
  [{ child: { steps: [{ act: { kind: 'shell', by: 'hand' } }] } }, 'failed'],
])('a node update that was confirmed for guest 101 finds %j: %s', async ({ guest, since = 0, child }, expected) => {
  const guests = new Map([['101', { id: '101', vmid: 101, node: 'ash', state: 'running', ...guest }]])
  const plan = { subject: { id: 'ash' }, checks: [], missing: [], steps: [], busyWith: null }
  const firing = {
    schedule: { recurring: { confirmedGuests: [101], savedAt: 100 } },
    actor: {
      cluster: { identities: { originOf: () => ({ since }) } },
      clusterView: { poller: { clusterState: () => ({ guests }) } },
    },
    mayWait: true,
    makePlan: async () => ({ plan, children: [{ plan: { ...plan, ...child } }] }),
  }
  expect((await fireNodeUpdates(firing as never, { nodes: ['ash'] } as never)).kind).toBe(expected)
})
