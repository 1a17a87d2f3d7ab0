import { findRunbook, initialStatus, newStepRecord, say, type RunRecord } from '@steward/runbooks'
import { expect, test, vi } from 'vitest'
import { decisionsFor, eventForDecision, mayDecide } from './decisions.ts'
import { fakeActor } from './testing/fake-actor.ts'

const run = (changes: object) =>
  ({
    ...initialStatus('lena@pve', { kind: 'user' }),
    runbook: 'node-notes',
    input: { node: 'alder', before: '', notes: 'new' },
    facts: { notes: '', digest: 'd1' },
    elsewhere: {},
    steps: [newStepRecord('notes')],
    ...changes,
  }) as unknown as RunRecord

const owner = fakeActor({ user: 'lena@pve', permissions: {} })
const colleague = fakeActor({ user: 'mia@pve' })
const stranger = fakeActor({ user: 'tom@pve', lacks: 'Sys.Modify' })

const stuck = { state: 'needs-attention' }
const paused = (pausedFor: string) => ({ state: 'paused', pausedFor })
const written = (id = 'notes') => ({ steps: [{ ...newStepRecord(id), state: 'done', tries: 1 }] })
const scheduled = { planned: { hasBegun: false } }
const byToken = { user: 'steward@pve!job', actor: { kind: 'token', scope: 'power', owner: 'lena@pve' } }
const removal = {
  runbook: 'guest-delete',
  input: { vmid: 101 },
  facts: { guest: { vmid: 101, kind: 'qemu', node: 'alder' }, strayDisks: [] },
}

test.each([
  ['is running', 'cancel', 'cancel', {}],
  ['is being cancelled', '', '', { cancelling: true }],
  ['waits for a confirmation', 'confirm cancel', 'cancel takeOver', paused('confirmation')],
  ['is cancelled before its confirmation', '', 'takeOver', { ...paused('confirmation'), cancelling: true }],
  ['waits for root', 'cancel signInAsRoot', 'cancel takeOver', paused('root-sign-in')],
  ['is stuck', 'retry giveUp', 'giveUp takeOver', stuck],
  ['is stuck after a write', 'retry undo giveUp', 'giveUp takeOver', { ...stuck, ...written() }],
  ['would overwrite later edits', 'undoAnyway giveUp', 'giveUp takeOver', { ...stuck, since: [{}] }],
  ['is stuck in another cluster', 'retry giveUp', 'giveUp', { ...stuck, elsewhere: { office: 'lena@pve' } }],
  ['is stuck with a limited token', 'retry giveUp', 'giveUp', { ...stuck, ...byToken }],
  [
    'is stuck while a token cleans up',
    'retry giveUp takeOver',
    'giveUp takeOver',
    { ...stuck, ...byToken, cancelling: true },
  ],
  ['names no permissions', 'cancel', 'cancel', { runbook: 'of-a-later-release' }],
  ['has succeeded', 'undo', '', { state: 'succeeded', ...written() }],
  ['has succeeded without a write', '', '', { state: 'succeeded' }],
  ['has removed a guest', '', '', { state: 'succeeded', ...removal, ...written('destroy') }],
  ['was given up', '', '', { state: 'given-up', ...written() }],
  ['is scheduled', 'cancel startNow', 'cancel', scheduled],
  ['was cancelled before its time', '', '', { ...scheduled, state: 'cancelled' }],
  ['has met an obstacle', 'giveUp startNow keepTime', 'giveUp takeOver', { ...scheduled, ...stuck }],
  ['needs a new plan', 'giveUp', 'giveUp takeOver', { ...scheduled, ...stuck, problem: say('planned.guest-replaced') }],
])(
  'a run that %s offers its owner "%s", a user with its permissions "%s", and others nothing',
  (_, own, others, changes) => {
    const offered = [owner, colleague, stranger].map((viewer) =>
      Object.entries(decisionsFor(run(changes), viewer))
        .flatMap(([name, may]) => (may ? [name] : []))
        .join(' '),
    )
    expect(offered).toEqual([own, others, ''])
  },
)

test.each([
  [{ '/': { 'Sys.Modify': 1 } }, false],
  [{ '/vms/101': { 'VM.Allocate': 1 } }, false],
  [{ '/': { 'Sys.Modify': 1 }, '/vms/101': { 'VM.Allocate': 1 } }, true],
])('a user with %j may take over a run that needs both permissions: %s', (permissions, may) => {
  const discard = run({ ...stuck, ...removal, runbook: 'guest-discard' })
  expect(mayDecide(discard, fakeActor({ permissions }), 'take-over')).toBe(may)
})

test.each([
  ['confirm', false, { kind: 'confirm' }],
  ['cancel', false, { kind: 'cancel' }],
  ['retry', false, { kind: 'retry' }],
  ['undo', false, { kind: 'undo' }],
  ['undo-anyway', false, { kind: 'undo', overwrite: true }],
  ['give-up', true, { kind: 'give-up', at: 7 }],
  ['take-over', true, { kind: 'take-over', user: 'mia@pve', actor: { kind: 'user' } }],
  ['start-now', false, null],
  ['keep-time', false, null],
] as const)('%s is allowed on another user’s stuck run: %s, and means %j', (decision, may, event) => {
  expect(mayDecide(run(stuck), colleague, decision)).toBe(may)
  expect(eventForDecision(decision, colleague, 7)).toEqual(event)
})

test('a new guest is not removed by an undo once its run has succeeded', () => {
  const undo = { says: say('delete.step'), act: () => null, untilDone: true }
  using _ = vi.spyOn(findRunbook('node-notes')!, 'steps').mockReturnValue([
    { id: 'notes', undo },
    { id: 'start', undo: 'nothing-to-undo' },
  ] as never)
  expect(mayDecide(run({ ...stuck, ...written() }), owner, 'undo')).toBe(true)
  expect(mayDecide(run({ state: 'succeeded', ...written() }), owner, 'undo')).toBe(false)
})

test.each([
  [['before'], true],
  [['before', 'permanent'], false],
  [['before', 'permanent', 'after'], true],
])('a finished run that wrote in the steps %j offers an undo: %s', (done, may) => {
  const undo = { act: () => null }
  const planned = [
    { id: 'before', undo },
    { id: 'permanent', undo: { notPossible: {} } },
    { id: 'after', undo },
  ]
  using _ = vi.spyOn(findRunbook('node-notes')!, 'steps').mockReturnValue(planned as never)
  const steps = planned.flatMap(({ id }): object[] => (done.includes(id) ? written(id).steps : [newStepRecord(id)]))
  expect(mayDecide(run({ state: 'succeeded', steps }), owner, 'undo')).toBe(may)
})
