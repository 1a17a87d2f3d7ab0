import { describe, expect, test } from 'vitest'
import { guest, node, now, quorum, testReading, storage, task } from '../testing/inputs.ts'
import type { ActiveTask, StuckInputs } from './inputs.ts'
import { diagnoseStuckGuest } from './why-stuck.ts'

const active = (values: Partial<ActiveTask> = {}): ActiveTask => ({
  upid: 'UPID:alder:1:1:1:qmshutdown:100:lena@pve:',
  type: 'qmshutdown',
  id: '100',
  user: 'lena@pve',
  startedAt: now - 250,
  lastLine: null,
  ...values,
})
const facts = (values: Partial<StuckInputs> = {}): StuckInputs => ({
  now,
  guest: guest(100),
  node: node('alder'),
  quorum: quorum(),
  ha: { service: null, manager: null },
  activeTasks: testReading([]),
  seesAllTasks: true,
  current: testReading({ status: 'running', qmpstatus: 'running', qemuAnswers: true, lock: null }),
  config: testReading({ agent: '1' }),
  agent: testReading({ answers: true, message: null }),
  storages: [storage('alder', 'local-lvm')],
  recent: [],
  elsewhere: [],
  seesElsewhere: true,
  awayNodes: [],
  lockSince: null,
  lockHolders: null,
  ...values,
})
const locked = (lock: string, values: Partial<StuckInputs> = {}) =>
  facts({
    guest: guest(100, { lock, state: 'stopped' }),
    config: testReading({ agent: '1', lock }),
    lockSince: now - 7200,
    ...values,
  })
const missing = { reason: 'no-right', message: 'Permission check failed (/nodes/alder, Sys.Audit)' } as const

describe('a waiting shutdown', () => {
  test('is not received by the guest, because its agent does not answer', () => {
    const answer = diagnoseStuckGuest(
      facts({
        activeTasks: testReading([active()]),
        agent: testReading({ answers: false, message: 'QEMU guest agent is not running' }),
      }),
    )
    expect(answer).toMatchObject({
      verdict: 'guest-ignores-request',
      fix: 'end-waiting-shutdown',
      params: { user: 'lena@pve', seconds: 250 },
    })
    expect(answer.stations.find((station) => station.state === 'cause')?.name).toBe('agent')
  })
  test('has only just begun, so there is nothing to fix', () => {
    const fresh = diagnoseStuckGuest(
      facts({
        activeTasks: testReading([active({ startedAt: now - 10 })]),
        agent: testReading({ answers: false, message: '' }),
      }),
    )
    expect(fresh).toMatchObject({ verdict: 'shutting-down', fix: null })
    expect(fresh.stations.filter(({ state }) => state === 'held' || state === 'cause')).toEqual([])
  })
  test('is being carried out, because the agent answers', () => {
    expect(diagnoseStuckGuest(facts({ activeTasks: testReading([active()]) })).verdict).toBe('waiting-shutdown')
  })
})

describe('a config lock', () => {
  test('with a running owner is in use, and never left over', () => {
    expect(
      diagnoseStuckGuest(locked('backup', { activeTasks: testReading([active({ type: 'vzdump' })]) })).verdict,
    ).toBe('held-by-task')
    // A backup of many guests does not name them.
    expect(
      diagnoseStuckGuest(locked('backup', { activeTasks: testReading([active({ type: 'vzdump', id: '' })]) })).verdict,
    ).toBe('held-by-task')
    // PVE lists a clone under its source.
    expect(
      diagnoseStuckGuest(locked('clone', { activeTasks: testReading([active({ type: 'qmclone', id: '900' })]) }))
        .verdict,
    ).toBe('held-by-task')
  })
  test('is only left over if everything is proven', () => {
    expect(diagnoseStuckGuest(locked('backup'))).toMatchObject({
      verdict: 'left-over-lock',
      params: { lock: 'backup', seconds: 7200 },
      missing: [],
    })
    expect(diagnoseStuckGuest(locked('backup', { seesAllTasks: false }))).toMatchObject({
      verdict: 'cannot-tell',
      missing: ['others-tasks'],
    })
    expect(diagnoseStuckGuest(locked('backup', { activeTasks: missing })).verdict).toBe('cannot-tell')
    expect(diagnoseStuckGuest(locked('backup', { config: missing })).verdict).toBe('cannot-tell')
    expect(
      diagnoseStuckGuest(
        locked('migrate', {
          ha: { service: { id: 'service:vm:100', type: 'service', crm_state: 'migrate' }, manager: null },
        }),
      ).verdict,
    ).toBe('cannot-tell')
  })
  test('"suspended" means hibernated and "mounted" means a mounted container: neither is stuck', () => {
    expect(diagnoseStuckGuest(locked('suspended')).verdict).toBe('hibernated')
    expect(diagnoseStuckGuest(locked('mounted')).verdict).toBe('mounted-container')
  })
})

test('the task of an offline node is only listed as running', () => {
  const away = node('alder', { state: 'offline' })
  expect(
    diagnoseStuckGuest(
      facts({ node: away, recent: [task({ state: 'running', endedAt: null, unconfirmed: true, type: 'qmshutdown' })] }),
    ).verdict,
  ).toBe('task-unconfirmed')
  expect(diagnoseStuckGuest(facts({ node: away })).verdict).toBe('node-away')
})

test('nothing can be started without quorum', () => {
  expect(diagnoseStuckGuest(facts({ quorum: quorum({ state: 'lost', present: 1 }) })).verdict).toBe('no-quorum')
})

test('a start waits for a dead storage', () => {
  const answer = diagnoseStuckGuest(
    facts({
      activeTasks: testReading([active({ type: 'qmstart' })]),
      storages: [storage('alder', 'nas', { state: 'unknown' })],
    }),
  )
  expect(answer).toMatchObject({ verdict: 'storage-hangs', params: { storage: 'nas' } })
})

test('reports a frozen QEMU, a full storage and a pause', () => {
  expect(
    diagnoseStuckGuest(
      facts({ current: testReading({ status: 'running', qmpstatus: 'running', qemuAnswers: false, lock: null }) }),
    ).verdict,
  ).toBe('qemu-frozen')
  expect(
    diagnoseStuckGuest(
      facts({
        current: testReading({ status: 'running', qmpstatus: 'io-error', qemuAnswers: true, lock: null }),
        storages: [storage('alder', 'local-lvm', { used: 1e12, max: 1e12 })],
      }),
    ),
  ).toMatchObject({ verdict: 'storage-full', params: { storage: 'local-lvm' } })
  expect(
    diagnoseStuckGuest(
      facts({ current: testReading({ status: 'running', qmpstatus: 'paused', qemuAnswers: true, lock: null }) }),
    ).verdict,
  ).toBe('paused')
})

test.each(['guest-panicked', 'internal-error'])('a VM in the state %s has crashed, and is restarted', (qmpstatus) => {
  const current = testReading({ status: 'running', qmpstatus, qemuAnswers: true, lock: null })
  expect(diagnoseStuckGuest(facts({ current }))).toMatchObject({ verdict: 'crashed', fix: 'restart-broken-guest' })
})

test('right after a stop, PVE’s own clean-up may hold the lock file', () => {
  const failed = task({
    state: 'failed',
    endedAt: now - 12,
    exit: "can't lock file '/var/lock/qemu-server/lock-100.conf' - got timeout",
  })
  const stopped = task({ type: 'qmstop', endedAt: now - 20 })
  expect(diagnoseStuckGuest(facts({ recent: [failed, stopped] })).verdict).toBe('cleanup-after-stop')
  // No guest was stopped, so there is nothing to clean up.
  expect(diagnoseStuckGuest(facts({ recent: [failed] })).verdict).toBe('lock-file-held')
  expect(diagnoseStuckGuest(facts({ recent: [{ ...failed, endedAt: now - 900 }] })).verdict).toBe('cannot-tell')
})

test('the node names PVE’s clean-up as “qm”, which is no fault right after a stop', () => {
  const verdictOf = (command: string, stoppedAgo: number) =>
    diagnoseStuckGuest(
      facts({
        recent: [task({ type: 'qmstop', endedAt: now - stoppedAgo })],
        lockHolders: testReading([{ pid: 9, command }]),
      }),
    ).verdict
  expect([verdictOf('qm', 5), verdictOf('qm', 300), verdictOf('sleep', 5)]).toEqual([
    'cleanup-after-stop',
    'held-by-process',
    'held-by-process',
  ])
})

test('later, if all tasks are visible and none is running, another process holds the lock file, and only the node can name it', () => {
  const failed = task({
    state: 'failed',
    endedAt: now - 300,
    exit: "can't lock file '/var/lock/qemu-server/lock-100.conf' - got timeout",
  })
  expect(diagnoseStuckGuest(facts({ recent: [failed] }))).toMatchObject({
    verdict: 'lock-file-held',
    fix: 'name-lock-holder',
  })
  expect(diagnoseStuckGuest(facts({ recent: [failed], seesAllTasks: false })).verdict).toBe('cannot-tell')
})

test('if the node has named the holder of the lock file, that counts more than an earlier failure', () => {
  const failed = task({
    state: 'failed',
    endedAt: now - 300,
    exit: "can't lock file '/var/lock/qemu-server/lock-100.conf' - got timeout",
  })
  const holder = { pid: 899, command: 'sleep' }
  expect(diagnoseStuckGuest(facts({ lockHolders: testReading([holder]) }))).toMatchObject({
    verdict: 'held-by-process',
    params: holder,
    fix: 'end-lock-holder',
  })
  expect(diagnoseStuckGuest(facts({ recent: [failed], lockHolders: testReading([]) }))).toMatchObject({
    verdict: 'not-stuck',
    fix: null,
  })
})

test('with HA, an error waits for a user, and a dead manager for its node', () => {
  const service = { id: 'service:vm:100', type: 'service', crm_state: 'error', status: 'vm:100 (alder, error)' }
  expect(diagnoseStuckGuest(facts({ ha: { service, manager: null } })).verdict).toBe('ha-error')
  expect(
    diagnoseStuckGuest(
      facts({
        ha: {
          service: { ...service, crm_state: 'request_stop' },
          manager: { id: 'lrm:alder', type: 'lrm', status: 'alder (old timestamp - dead?)' },
        },
      }),
    ).verdict,
  ).toBe('ha-waits')
})

test('nothing is wrong, and no input is missing', () => {
  expect(diagnoseStuckGuest(facts())).toMatchObject({ verdict: 'not-stuck', missing: [] })
})

describe('a lock whose owner is running on another node', () => {
  const elsewhere = (values: Parameters<typeof task>[0] = {}) =>
    task({ node: 'birch', type: 'qmigrate', subject: '100', state: 'running', endedAt: null, exit: null, ...values })
  test('a migration: the guest is already on its new node, while the task is still running on the old one', () => {
    expect(diagnoseStuckGuest(locked('migrate', { elsewhere: [elsewhere()] }))).toMatchObject({
      verdict: 'held-by-task',
      params: { type: 'qmigrate' },
    })
  })
  test('a clone is listed under its source, and runs on the source’s node', () => {
    const clone = elsewhere({ type: 'qmclone', subject: '900' })
    expect(diagnoseStuckGuest(locked('clone', { elsewhere: [clone] })).verdict).toBe('held-by-task')
  })
  test('if the node is offline or tasks are hidden, nothing is proven', () => {
    const gone = elsewhere({ unconfirmed: true })
    expect(diagnoseStuckGuest(locked('migrate', { elsewhere: [gone], awayNodes: ['birch'] }))).toMatchObject({
      verdict: 'task-unconfirmed',
      params: { node: 'birch' },
    })
    expect(diagnoseStuckGuest(locked('migrate', { awayNodes: ['birch'] }))).toMatchObject({
      verdict: 'cannot-tell',
      missing: ['away-nodes'],
    })
    expect(diagnoseStuckGuest(locked('migrate', { seesElsewhere: false })).missing).toEqual(['tasks-elsewhere'])
    expect(diagnoseStuckGuest(locked('backup', { seesElsewhere: false, awayNodes: ['birch'] })).verdict).toBe(
      'left-over-lock',
    )
  })
  test('a backup of many guests on another node does not matter', () => {
    const other = elsewhere({ type: 'vzdump', subject: '' })
    expect(diagnoseStuckGuest(locked('backup', { elsewhere: [other] })).verdict).toBe('left-over-lock')
  })
})

test('removing the lock does not repair a guest whose creation has failed', () => {
  for (const word of ['create', 'clone', 'import'])
    expect(diagnoseStuckGuest(locked(word))).toMatchObject({ verdict: 'half-made', fix: 'remove-half-made-guest' })
})

test('an open console holds no lock', () => {
  const console = active({ type: 'vncproxy', startedAt: now - 4000 })
  expect(diagnoseStuckGuest(facts({ activeTasks: testReading([console]) })).verdict).toBe('not-stuck')
  expect(diagnoseStuckGuest(facts({ activeTasks: testReading([console, active()]) })).verdict).toBe('waiting-shutdown')
})

test('an io-error is only explained by a full storage if there is one', () => {
  const current = testReading({ status: 'running', qmpstatus: 'io-error', qemuAnswers: true, lock: null })
  expect(diagnoseStuckGuest(facts({ current })).verdict).toBe('io-error')
})

test('with HA, an ignored service is not managed, and one whose error is being cleared has no error', () => {
  const of = (state: string) => ({
    service: { id: 'service:vm:100', type: 'service', crm_state: 'error', state },
    manager: null,
  })
  expect(diagnoseStuckGuest(facts({ ha: of('ignored') })).verdict).toBe('not-stuck')
  expect(diagnoseStuckGuest(facts({ ha: of('clearing error flag') })).verdict).toBe('ha-waits')
})

test('an agent that was not asked is described by a translatable key', () => {
  const { stations } = diagnoseStuckGuest(facts({ agent: { reason: 'not-read-yet', message: 'not asked' } }))
  expect(stations.find(({ name }) => name === 'agent')).toMatchObject({ state: 'not-checked', say: 'not-asked' })
})
