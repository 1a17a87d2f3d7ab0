import { expect, test } from 'vitest'
import { loadRunStrings, loadStartupStrings } from '../../../messages/index.ts'
import { identityLines } from './guest-facts.ts'
import { sshConfigOf, sshLineOf } from './result-guests.ts'
import { resultHeadlineOf } from './result-headline.ts'

await loadRunStrings('en')
const t = await loadStartupStrings('en')

const access = {
  state: 'running',
  address: '10.0.0.5',
  user: 'lena',
  signIn: 'key',
  keys: ['laptop'],
  answersSsh: true,
  settings: {},
}
const guest = (name: string, change: object | null = {}) =>
  ({ name, state: 'created', access: change && { ...access, ...change } }) as never
const result = { outcome: { key: 'done.new.vm-title', params: { name: 'web' } }, created: [], unfinished: [] }
function headline(run: object, guests: never[] = []) {
  const found = resultHeadlineOf({ state: 'succeeded', steps: [], result, ...run } as never, guests, t)
  return found && [found.head, ...found.leads].join(' | ')
}

test.each([
  ['answers', {}, 'web is running | web answers on SSH. Sign in with the key laptop.'],
  ['boots', { answersSsh: false, isBooting: true }, 'Waiting for web to boot'],
  ['stays silent', { answersSsh: false }, 'web is running | Steward cannot reach web by SSH'],
  ['has no key', { signIn: 'password' }, 'sign in at the console'],
  ['has an installer', { answersSsh: false, installer: 'a.iso' }, 'Install the system from a.iso'],
  ['is a container without a key', { kind: 'lxc', signIn: 'unknown' }, 'No SSH key was added'],
  [
    'has a page for its setup',
    { setupPage: { system: 'HAOS', url: 'http://10.0.0.5:8123' } },
    'HAOS is running | Finish its setup at 10.0.0.5:8123',
  ],
  ['has stopped since', { state: 'stopped' }, 'VM web was created'],
  ['could not be checked', null, 'VM web was created'],
])('the headline for a new guest that %s', (_, change, text) => {
  expect(headline({}, [guest('web', change)])).toContain(text)
})

test('a failure has its cause in the headline, and the message of PVE below', () => {
  expect(headline({ state: 'failed', problem: { key: 'engine.no-space' } })).toBe(
    'The storage has no space left | Nothing was changed',
  )
  expect(headline({ state: 'failed', problem: { key: 'engine.task-failed-words', params: { words: 'a: b' } } })).toBe(
    'The task failed | a: b. Nothing was changed.',
  )
})

test('a restored guest that runs is still reported as restored', () => {
  const outcome = { key: 'done.restore.title', params: { name: 'web', target: 'alder' } }
  expect(headline({ result: { ...result, outcome } }, [guest('web')])).toBe('web was restored on alder')
})

test('a run that undid itself says why', () => {
  expect(headline({ state: 'undone', problem: { key: 'engine.no-space' } })).toBe(
    'Undone after a failure: The storage has no space left',
  )
})

test('different causes are listed with their guests, also if the last attempt left them out', () => {
  const unfinished = [
    { name: 'a', problem: { key: 'engine.no-space' } },
    { name: 'b', problem: { key: 'engine.task-failed' } },
  ]
  expect(headline({ result: { ...result, unfinished } })).toBe(
    'Not done for a and b | a: The storage has no space left | b: The task failed',
  )
})

test.each([
  [{}, 'ssh lena@10.0.0.5'],
  [{ answersSsh: false }, 'ssh lena@10.0.0.5'],
  [{ signIn: 'unknown', user: null }, 'ssh 10.0.0.5'],
  [{ signIn: 'unknown', answersSsh: false }, null],
  [{ signIn: 'password' }, null],
  [{ state: 'stopped' }, null],
  [{ kind: 'lxc', signIn: 'unknown' }, null],
  [{ answersSsh: false, refusesSsh: true }, null],
])('with %j the ssh line is %s', (change, line) => {
  expect(sshLineOf({ ...access, ...change } as never)).toBe(line)
})

test('a name cannot add options to the SSH configuration', () => {
  expect(sshConfigOf([guest('web'), guest('a\nProxyCommand b')])).toEqual([
    'Host web\n  HostName 10.0.0.5\n  User lena\n',
  ])
})

test.each([
  [{ machineId: '2', hostKey: '2' }, ['Each has its own address, machine ID and host key']],
  [{ machineId: '1', hostKey: '2' }, ['a and b have the same machine ID']],
  [null, []],
])('clones are only called distinct if that was read (%j)', (identity, lines) => {
  const guests = [
    guest('a', { identity: { machineId: '1', hostKey: '1' } }),
    guest('b', { address: '10.0.0.6', identity }),
  ]
  expect(identityLines(guests, t).map(({ text }) => text)).toEqual(lines)
})

test('a batch says that it waits for the first boot, once its guests run', () => {
  const run = { state: 'running', runs: [], result: { ...result, total: 1 } }
  const pending = (state: string) => ({ name: 'web', state: 'pending', row: { state } }) as never
  expect(headline(run, [pending('running')])).toContain('Waiting for web to boot')
  expect(headline(run, [pending('stopped')])).toBeNull()
})
