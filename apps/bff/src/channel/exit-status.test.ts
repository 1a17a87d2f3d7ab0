import type { ShellCommand } from '@steward/runbooks'
import { expect, test } from 'vitest'
import { interpretExitStatus } from './exit-status.ts'

const unlock: ShellCommand = { name: 'guest-unlock', kind: 'lxc', vmid: 108 }
const restart: ShellCommand = { name: 'service-restart', service: 'pvestatd' }
const end = (status: number | null, output = '', cut = false) => ({ status, output, cut, digest: '' })

test.each([
  ['exit status 0 means done', restart, end(0, 'whatever'), 'done'],
  ['a refusal of the dispatcher is certainly not done', restart, end(126, 'steward-dispatch refuses: x'), 'refused'],
  [
    'the "no" of its own command is certainly not done, whatever was printed before',
    restart,
    end(1, 'noise\nsteward-dispatch: no'),
    'refused',
  ],
  ['an error of a command without partial results means not done', unlock, end(255, "can't lock file"), 'refused'],
  ['an error of any other command leaves the result open', restart, end(1, 'Job failed'), 'doubt'],
  ['a time limit leaves the result open', unlock, end(124), 'doubt'],
  ['a time limit that had to kill the command leaves the result open', unlock, end(137), 'doubt'],
  ['a signal leaves the result open', unlock, end(null), 'doubt'],
  ['output that was cut may have ended the command', unlock, end(141, 'x', true), 'doubt'],
] as const)('%s', (_, command, ended, kind) => {
  expect(interpretExitStatus(command, ended).kind).toBe(kind)
})

test('the output of a successful command is kept', () => {
  expect(interpretExitStatus(restart, end(0, 'active'))).toEqual({ kind: 'done', status: 0, words: 'active' })
})

test('there is always a message to show', () => {
  expect(interpretExitStatus(unlock, end(1))).toMatchObject({ words: 'exit status 1', status: 1 })
})

test('a report of the guest script is not kept with the run', () => {
  const output = 'a warning of pct\n@steward app\n@logs\n|DB_PASSWORD=secret\n@end\n'
  expect(interpretExitStatus(restart, end(0, output))).toMatchObject({ words: 'a warning of pct\n' })
})
