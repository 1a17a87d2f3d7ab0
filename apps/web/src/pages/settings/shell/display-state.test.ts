import { expect, test } from 'vitest'
import { currentSteps, sshDisplayStateOf, parseSshProblem } from './display-state.ts'

const node = { state: 'unproven', problem: null, seenHostKey: null } as const

test('a node that cannot be reached is not shown as merely unproven', () => {
  expect(sshDisplayStateOf(node)).toBe('unproven')
  expect(sshDisplayStateOf({ ...node, problem: 'unreachable: connect ECONNREFUSED' })).toBe('away')
  expect(sshDisplayStateOf({ ...node, problem: 'key-refused: All configured authentication methods failed' })).toBe(
    'key-refused',
  )
  expect(sshDisplayStateOf({ ...node, state: 'unconfirmed', problem: 'timeout: no sign-in' })).toBe('away')
})

test('a try without a response does not take a proof away, nor hide a changed key', () => {
  expect(sshDisplayStateOf({ ...node, state: 'proven', problem: 'unreachable: connect ECONNREFUSED' })).toBe('proven')
  const changed = {
    ...node,
    state: 'host-key-changed',
    problem: 'host-key-changed: the server shows another key',
  } as const
  expect(sshDisplayStateOf(changed)).toBe('host-key-changed')
  expect(parseSshProblem(changed)).toBeNull()
})

test('values of an unknown kind are shown unchanged', () => {
  expect(parseSshProblem({ ...node, problem: 'unreachable: EHOSTUNREACH' })).toEqual({
    kind: 'unreachable',
    message: 'EHOSTUNREACH',
  })
  expect(parseSshProblem({ ...node, problem: 'new-kind: words' })).toEqual({ kind: null, message: 'new-kind: words' })
})

test('the key comes after the address that shows one', () => {
  expect(currentSteps({ state: 'unconfirmed', seenHostKey: null })).toEqual(['address'])
  expect(currentSteps({ state: 'unconfirmed', seenHostKey: 'SHA256:x' })).toEqual(['key'])
  expect(currentSteps({ state: 'host-key-changed', seenHostKey: 'SHA256:x' })).toEqual(['key'])
  expect(currentSteps({ state: 'outdated', seenHostKey: null })).toEqual(['install', 'prove'])
})
