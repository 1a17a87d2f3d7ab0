import { expect, test } from 'vitest'
import { isTypable, phaseAfterInput, phaseAfterOutput } from './prompt.ts'

test.each([
  ['waiting', 'root@alder:~# ', 'typed'],
  ['waiting', '[root@alder ~]# ', 'typed'],
  ['login', 'root@login:~# ', 'typed'],
  ['waiting', '', 'waiting'],
  ['waiting', 'alder login: ', 'login'],
  ['login', 'alder login: # ', 'login'],
  ['login', 'Password: ', 'login'],
  ['waiting', "root@192.0.2.1's password: ", 'login'],
  ['login', 'lena@alder:~$ ', 'unknown'],
  ['waiting', '######## ', 'unknown'],
  ['waiting', 'root@alder:~# rm ', 'unknown'],
  ['running', 'Do you want to continue? [Y/n] ', 'running'],
  ['running', 'root@alder:~# ', 'ended'],
  ['running', 'root@alder:~# asdf', 'ended'],
  ['running', 'root@alder:~# pvecm st', 'running'],
  ['ended', 'root@alder:~# ', 'ended'],
] as const)('%s, at “%s”, becomes %s', (phase, line, next) => {
  expect(phaseAfterOutput(phase, line, 'pvecm status')).toBe(next)
})

test.each([
  ['typed', '\r', 'running'],
  ['typed', 'x', 'typed'],
  ['typed', '\u0003', 'ended'],
  ['login', '\r', 'login'],
] as const)('%s, after the key %j, becomes %s', (phase, input, next) => {
  expect(phaseAfterInput(phase, input)).toBe(next)
})

test('a command with a control character is never typed', () => {
  expect(isTypable(`printf %b 'a\\n' > b`)).toBe(true)
  expect(['ls\n', 'ls\r', 'l\ts', '\u001b[A', 'ls\u0085', 'ls\u202e'].filter(isTypable)).toEqual([])
})
