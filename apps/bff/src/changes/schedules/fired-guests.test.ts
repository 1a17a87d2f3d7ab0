import { testPool } from '@steward/runbooks'
import { expect, test } from 'vitest'
import { fireForGuests } from './fire-guests.ts'
import { fireGuestUpdates } from '../../updates/guests/schedule.ts'

type Case = {
  guest?: object
  guests?: object
  since?: number
  owner?: string
  confirmedGuests?: number[]
  isOff?: boolean
}

/** Whether a schedule that was saved at 100 and is due at 200 plans a change of guest 101. */
async function isPlanned(kind: string, given: Case) {
  const { guests = { all: true }, since = 0, owner = 'root@pam', confirmedGuests = [101] } = given
  const guest = {
    id: '101',
    vmid: 101,
    kind: 'lxc',
    state: 'running',
    lock: null,
    tags: ['web'],
    pool: 'lab',
    ...given.guest,
  }
  const poller = {
    clusterState: () => ({ guests: new Map([['101', guest]]) }),
    gathered: () => ({ inputs: { guestConfigs: { read: new Map() } } }),
  }
  const cluster = { identities: { originOf: () => ({ since }) } }
  const view = { access: { row: { guests: (row: object) => row } } }
  const planned = new Error('planned')
  const firing = {
    schedule: { recurring: { savedAt: 100, owner, confirmedGuests } },
    actor: { cluster, clusterView: { poller, view } },
    dueAt: 200,
    now: 400,
    mayWait: true,
    makePlan: () => Promise.reject(planned),
  } as never
  const action = { kind, guests } as never
  const fired =
    kind === 'guest-updates'
      ? fireGuestUpdates(firing, action, { guest: () => !given.isOff } as never)
      : fireForGuests(firing, action, [])
  return fired.then(
    () => false,
    (error: unknown) => error === planned || Promise.reject(error),
  )
}

test.each<[Case, boolean]>([
  [{}, true],
  [{ guests: { tag: 'WEB' } }, true],
  [{ guests: { tag: 'we' } }, false],
  [{ guests: { pool: 'lab' } }, true],
  [{ guests: { pool: 'other' } }, false],
  [{ guests: { vmids: [101] } }, true],
  [{ guests: { vmids: [102] } }, false],
  [{ guests: { vmids: [101] }, since: 101 }, false],
  [{ guest: { template: true } }, false],
  [{ guest: { pool: testPool } }, false],
  [{ guest: { state: 'stopped' } }, false],
  [{ guest: { lock: 'backup' } }, false],
])('with %j, a schedule acts on the guest: %s', async (given, expected) => {
  for (const kind of ['shutdown', 'reboot', 'guest-updates']) expect(await isPlanned(kind, given)).toBe(expected)
})

test.each([{ runsSteward: true }, { startedAt: 300 }, { state: 'unknown' }])(
  'a guest with %j is neither shut down nor rebooted',
  async (guest) => {
    for (const kind of ['shutdown', 'reboot']) expect(await isPlanned(kind, { guest })).toBe(false)
  },
)

test.each<[Case, boolean]>([
  [{ isOff: true }, false],
  [{ owner: 'ann@pve' }, false],
  [{ confirmedGuests: [] }, false],
  [{ since: 101 }, false],
  [{ guest: { kind: 'qemu' }, owner: 'ann@pve', confirmedGuests: [] }, true],
])('updates must be turned on, and in a container confirmed by root@pam: %j', async (given, expected) => {
  expect(await isPlanned('guest-updates', given)).toBe(expected)
})

/** Three VMs with the start orders 1, 2 and 2. A backup has locked the second. */
function firingForThree() {
  const rows = [1, 2, 3].map((vmid) => ({
    id: `${vmid}`,
    vmid,
    kind: 'qemu',
    state: 'running',
    lock: vmid === 2 ? 'backup' : null,
  }))
  const read = new Map(
    rows.map(({ id, vmid }) => [id, { value: { values: { startup: `order=${Math.min(vmid, 2)}` } } }]),
  )
  const poller = {
    clusterState: () => ({ guests: new Map(rows.map((row) => [row.id, row])) }),
    gathered: () => ({ inputs: { guestConfigs: { read } } }),
  }
  const plan = { checks: [], steps: [], missing: [], busyWith: null }
  return {
    schedule: { recurring: { results: [], definition: { recurrence: { timeZone: 'UTC' } } } },
    actor: { clusterView: { poller, view: { access: { row: { guests: (row: object) => row } } } } },
    dueAt: 200,
    mayWait: true,
    makePlan: async (_: unknown, { input }: { input: object }) => ({ plan, input }),
  } as never
}
const all = { all: true } as const

test('a shutdown with a busy guest starts, with a stage for each start order', async () => {
  const runs = [
    [2, 0],
    [3, 0],
    [1, 1],
  ].map(([vmid, stage]) => ({ input: { vmid }, stage }))
  expect(await fireForGuests(firingForThree(), { kind: 'shutdown', guests: all }, [])).toMatchObject({
    kind: 'start',
    made: { input: { runs } },
  })
})

test('the daily check starts although a guest is busy', async () => {
  const fired = fireGuestUpdates(firingForThree(), { kind: 'guest-update-check', guests: all }, {
    guest: () => true,
  } as never)
  expect(await fired).toMatchObject({ kind: 'start', made: { input: { vmids: [1, 2, 3], by: 'schedule' } } })
})

test('a guest that an update has left broken gets no scheduled snapshot, and is named', async () => {
  const action = { kind: 'snapshot', guests: all, 'keep-last': 1, keepDays: null } as const
  expect(await fireForGuests(firingForThree(), action, [], ({ vmid }) => vmid === 3)).toMatchObject({
    made: { input: { runs: [{ input: { vmid: 1 } }, { input: { vmid: 2 } }] } },
    omitted: { key: 'schedule.broken-by-update', params: { names: '3' } },
  })
})
