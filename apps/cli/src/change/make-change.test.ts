import type { RunCheck, RunImpact, RunPlan } from '@steward/contracts'
import { describe, expect, test } from 'vitest'
import { NoResponse } from './exit-status.ts'
import { printableLine } from './terminal.ts'
import { changeIn, configStep, finishedRun, message, type Scene } from './testing/session.ts'

const flags = { yes: true }
const blockedBy = (...ids: string[]) => ({
  blocked: true,
  checks: ids.map((id): RunCheck => ({ id, level: 'block', says: message(id) })),
})
const removal = (vmid: number, key: string, from: string) =>
  configStep(vmid, { delete: `net1,${key}` }, [{ what: key, from, to: null }])
const rewrite = (to: string) => configStep(101, { scsi0: to }, [{ what: 'scsi0', from: 'nas:a', to }])
const impact = (data: RunImpact['data']): RunImpact => ({ downtime: 'none', data, says: null })

test.each<[string, Scene, number, string]>([
  ['a dry run', { flags: { dryRun: true, yes: true } }, 0, 'cores: 1 → 2'],
  ['no difference', { flags, plan: blockedBy('same') }, 0, 'nothing to do'],
  ['a block', { flags, plan: blockedBy('same', '101/lock') }, 2, 'Blocked: [101]'],
  [
    'a missing permission',
    { flags, plan: { blocked: true, missing: [{ path: '/', privilege: 'VM.Clone', command: 'pveum' }] } },
    2,
    'lacks VM.Clone',
  ],
  [
    'one blocked guest',
    {
      plan: {
        blocked: true,
        input: { guests: { 101: {} } },
        checks: [{ id: '101/lock', level: 'warning', says: message('Locked') }],
      },
      guestPlan: blockedBy('lock'),
    },
    2,
    'Blocked: [101] Locked',
  ],
  ['another run', { flags, plan: { busyWith: 3 } }, 2, 'R-3'],
  ['no terminal', {}, 3, 'Add --yes'],
  ['an empty answer', { answer: '' }, 3, 'Nothing was changed'],
])('nothing starts with %s', async (_, scene, status, text) => {
  expect(await changeIn(scene)).toEqual({ status, output: expect.stringContaining(text), starts: [] })
})

test.each<[string, Scene]>([
  ['a typed yes', { answer: 'Y' }],
  ['a removed CD drive', { flags, plan: { steps: [removal(101, 'ide2', 'none,media=cdrom')] } }],
  ['a new option of a disk', { flags, plan: { steps: [rewrite('nas:a,ssd=1')] } }],
])('%s needs no name', async (_, scene) => {
  expect(await changeIn(scene)).toMatchObject({ status: 0, starts: [{ hash: 'h' }] })
})

describe.each<[string, Partial<RunPlan>, string]>([
  [
    'detaches disks in two child runs',
    { steps: [removal(101, 'scsi1', 'nas:a'), removal(102, 'mp0', 'nas:b')] },
    'web,db',
  ],
  ['leaves out a network card', { steps: [removal(101, 'net0', 'virtio')] }, 'web'],
  ['replaces a volume', { steps: [rewrite('nas:b')] }, 'web'],
  ['deletes a snapshot', { effects: [{ kind: 'deletes-snapshot', id: '101' }] }, 'web'],
  ['prunes backups', { impact: impact('old-backups'), subject: { kind: 'guest', id: '101' } }, 'web'],
  ['loses other data', { impact: impact('lost') }, 'home'],
  ['has its own confirmation', { confirm: 'alder' }, 'alder'],
])('a plan that %s', (_, plan, name) => {
  test.each<Scene>([{ flags }, { flags, answer: name }, { flags: { yes: true, confirm: 'mail' } }, { answer: 'y' }])(
    'does not start with %j',
    async (scene) => expect(await changeIn({ plan, ...scene })).toMatchObject({ status: 3, starts: [] }),
  )
  test.each<Scene>([{ flags: { confirm: name } }, { answer: name }])('starts with %j', async (scene) => {
    expect(await changeIn({ plan, ...scene })).toMatchObject({
      status: 0,
      starts: [plan.confirm ? { confirm: name } : {}],
    })
  })
})

const lost = new NoResponse('noAccess', 'ECONNRESET')
const paused = { state: 'paused', endedAt: null }
const manual = {
  ...paused,
  pausedFor: 'person',
  manual: { commands: [{ kind: 'node', node: 'alder', line: 'qm unlock 101' }] },
}
const undecided = { id: 8, state: 'needs-attention', endedAt: null, may: { retry: true, giveUp: true } }
const oneOfTwo: RunCheck = { id: 'many', level: 'ok', says: { key: 'many.can', params: { can: 1, count: 2 } } }

test.each<[string, Scene, number, string]>([
  ['fails', { polls: [{ state: 'failed', problem: message('Storage full') }] }, 4, 'Storage full'],
  ['leaves out a guest', { plan: { checks: [oneOfTwo] } }, 4, 'left out'],
  ['needs a decision', { polls: [undecided] }, 5, 'steward follow 8 --decide retry | give-up'],
  [
    'has a child run that needs one',
    { polls: [{ state: 'partly', runs: [{ ...finishedRun, ...undecided }] }, undecided] },
    5,
    'follow 8',
  ],
  ['has a manual step, in a script', { polls: [manual] }, 5, 'qm unlock 101'],
  ['has a manual step, in a terminal', { polls: [manual, {}], answer: '' }, 0, 'qm unlock 101'],
  ['waits for PVE', { polls: [{ ...paused, pausedFor: 'pve' }, {}] }, 0, 'Waiting for PVE'],
  ['outlives a restart of Steward', { polls: [lost, lost, {}] }, 0, 'Trying again'],
  ['can no longer be read', { polls: [lost] }, 6, 'steward follow 7'],
  ['may not have started', { startErrors: Array(100).fill(lost) }, 6, 'may have started'],
])('a run that %s', async (_, scene, status, text) => {
  expect(await changeIn({ flags, ...scene })).toMatchObject({ status, output: expect.stringContaining(text) })
})

test('a start without a response is repeated with the same key', async () => {
  const { status, starts } = await changeIn({ flags, startErrors: [lost] })
  expect([status, ...starts]).toEqual([0, expect.objectContaining({ key: expect.any(String) }), starts[0]])
})

test('text from PVE cannot control the terminal or add a line', () => {
  expect(printableLine('  web\u001b[2J\nDone')).toBe('  web Done')
})

test.each([
  ['api-token-create', true],
  ['user-password', false],
] as const)('after %s, the secret is printed: %s', async (runbook, isPrinted) => {
  const { status, output } = await changeIn({ flags, plan: { runbook } })
  expect([status, output.includes('new-secret')]).toEqual([0, isPrinted])
})

test('the impact names what is affected', async () => {
  const affected = [{ how: 'removed' as const, name: 'web' }]
  const { output } = await changeIn({ plan: { impact: { ...impact('lost'), downtime: 'for-good', affected } } })
  expect(output).toContain('Deleted permanently: web')
  expect(output).not.toMatch(/Stopped permanently|can destroy data/)
})

test('a block is followed by its ways out', async () => {
  const waysOut: RunCheck['waysOut'] = [
    {
      kind: 'steps',
      label: message('Unlock'),
      runbook: 'prepared-change',
      input: { first: 'unlock', input: { vmid: 101 } },
    },
    { kind: 'field', label: message('Edit'), field: 'storage', hasForm: true },
  ]
  const { output } = await changeIn({
    plan: { blocked: true, checks: [{ id: 'lock', level: 'block', says: message('Locked'), waysOut }] },
  })
  expect(output).toContain(`→ Unlock: steward run prepared-change first=unlock 'input={"vmid":101}'\n  → Edit: storage`)
})
