import { expect, test } from 'vitest'
import { pveAct, type Act } from '@steward/runbooks'
import { PveError } from '@steward/pve-client'
import { createPorts } from './ports.ts'

const stop = pveAct('POST /nodes/{node}/{kind}/{vmid}/status/stop', {
  path: { node: 'ash', kind: 'qemu', vmid: '101' },
})
const asRoot = { ...stop, asRoot: true } as Act
const inOffice = { ...stop, at: { cluster: 'office' } } as Act
const shell: Act = { kind: 'shell', node: 'ash', command: { name: 'pvecm-status' } }
const token = (scope: string, more = {}) => ({ actor: { kind: 'token', scope, ...more } })

type Situation = {
  run?: object
  frozen?: string
  signedOut?: string
  rootGivenBy?: string
  isReplaced?: boolean
  error?: PveError
  replies?: Record<string, unknown>
  storedTasks?: string[]
}
function setUp({ run, frozen, signedOut, rootGivenBy, isReplaced, error, replies, storedTasks }: Situation) {
  const sent: string[] = []
  const applied: string[] = []
  const logged: string[] = []
  const apiAs = (name: string) => ({
    call: async (call: string) => ({ data: replies?.[call] }),
    callRaw: async () => (error ? Promise.reject(error) : { data: sent.push(name) }),
  })
  const owner = { cluster: 'lab', user: 'ann', actor: { kind: 'user' }, elsewhere: { office: 'bob' } }
  const record = { id: 1, parent: null, steps: [], viaSsh: ['ash'], ...owner, ...run } as never
  const deps = {
    findCluster: (id: string) => ({
      record: { endpoints: [] },
      freeze: id === frozen,
      userAccess: new Map(),
      clusterView: () => null,
      api: apiAs,
      noteWritten() {},
    }),
    authOf: ({ cluster, user }: typeof owner) => (`${user} in ${cluster}` === signedOut ? null : {}),
    apiOf: ({ cluster, user }: typeof owner) => apiAs(`${user} in ${cluster}`),
    roots: { of: (id: number, user: string) => (id === 1 && user === rootGivenBy ? 'root' : null) },
    channel: { send: async (cluster: string, node: string) => ({ status: sent.push(`SSH to ${node} in ${cluster}`) }) },
    directConnections: { reach: async () => ({ api: () => apiAs('a direct connection') }) },
    wire: { call: (_: unknown, text: string) => logged.push(text), answer() {} },
    watch: { wait: async () => ({ words: 'bad hunter2' }) },
    guestUpdatesOf: () => ({}),
    accessChanges: () => ({ afterWrite: (_: unknown, { by }: { by: string }) => applied.push(by) }),
    isBusy: () => false,
    clock: { now: () => 1_001_000 },
    store: { tasksSince: async (at: number) => (at < 1000 ? storedTasks : []) },
  }
  const secrets = { textOf: () => 'hunter2', hide: (text: string) => text.replace('hunter2', '***') }
  const overtaken = isReplaced ? AbortSignal.abort(new Error('replaced')) : new AbortController().signal
  const ports = createPorts(deps as never, { record, secrets, overtaken, follower: apiAs('the reader') } as never)
  return { ports, record, sent, logged, applied }
}

test.each<[string, Act, Situation, string[]]>([
  ['an ordinary call', stop, { rootGivenBy: 'ann' }, ['ann in lab']],
  ['a call that needs root', asRoot, { rootGivenBy: 'ann' }, ['root']],
  ['a call to another cluster', inOffice, {}, ['bob in office']],
  ['a call with a lost secret', { ...stop, parameters: { args: '********(lost)' } }, {}, []],
  ['a stop by a board', stop, { run: token('power') }, []],
  ['a stop of a real guest by a restore test', stop, { run: token('restore-test') }, []],
  ['a command of root', shell, { run: { user: 'root@pam' } }, ['SSH to ash in lab']],
  ['a command that was planned as manual', shell, { run: { user: 'root@pam', viaSsh: ['elm'] } }, []],
  ['a command after a take-over', shell, {}, []],
  ['a command of another node’s schedule', shell, { run: token('all', { owner: 'root@pam', sshNodes: ['elm'] }) }, []],
])('%s is sent with its own credentials or not at all', async (_, act, situation, expected) => {
  const { ports, record, sent } = setUp(situation)
  await ports.send(record, act)
  expect(sent).toEqual(expected)
})

test.each<[string, Act, Situation]>([
  ['replaced', stop, { isReplaced: true }],
  ['ticket of root@pam', asRoot, { rootGivenBy: 'bob' }],
  ['Sys.Modify', { ...stop, at: { stranger: {} } } as Act, {}],
])('a call fails with "%s" before it is sent', async (message, act, situation) => {
  const { ports, record, sent } = setUp(situation)
  await expect(ports.send(record, act)).rejects.toThrow(message)
  expect(sent).toEqual([])
})

test.each<[Situation, string | null, Act]>([
  [{ frozen: 'office' }, null, stop],
  [{ frozen: 'lab' }, 'freeze', shell],
  [{ frozen: 'office' }, 'freeze', inOffice],
  [{ signedOut: 'ann in lab' }, 'sign-in', shell],
  [{ signedOut: 'bob in office' }, 'sign-in', inOffice],
  [{ rootGivenBy: 'bob' }, 'root-sign-in', asRoot],
])('with %j, a write waits for: %s', (situation, reason, act) => {
  const { ports, record } = setUp(situation)
  expect(ports.gate(record, act)).toBe(reason)
})

test('a password is hidden in the log of calls and in the result of a task', async () => {
  const { ports, record, logged } = setUp({})
  await ports.send(record, pveAct('POST /storage', { parameters: { password: [{ secret: 'password', id: 'a' }] } }))
  expect(logged).toEqual(['POST /storage password=****'])
  expect(await ports.waitTask('task', () => false, null)).toEqual({ words: 'bad ***' })
})

test.each<[string, Act, Situation, string[]]>([
  ['accepted', stop, {}, ['ann']],
  ['refused', stop, { error: new PveError({ kind: 'forbidden', reason: '', call: 'raw', path: '' }) }, []],
  ['unanswered', stop, { error: new PveError({ kind: 'timeout', reason: '', call: 'raw', path: '' }) }, ['ann']],
  ['for another cluster', inOffice, {}, []],
])('whether a write that was %s can end sessions', async (_, act, situation, expected) => {
  const { ports, record, applied } = setUp(situation)
  await ports.send(record, act)
  expect(applied).toEqual(expected)
})

test('a call without an answer does not take the task that another run started a second earlier', async () => {
  const task = { upid: 'UPID:ash:1', type: 'qmstop', id: '101', user: 'ann', starttime: 999 }
  const replies = { nodeTime: { time: 1001 }, nodeTasks: [task] }
  const intent = { at: 1000, user: 'ann', act: { ...stop, node: 'ash', task: { types: ['qmstop'], id: '101' } } }
  const find = (storedTasks: string[]) => setUp({ replies, storedTasks }).ports.findTask(intent as never, [])
  expect([await find([]), await find([task.upid])]).toEqual([task.upid, null])
})
