import { expect, test } from 'vitest'
import { rules } from '../rules/index.ts'
import { confirmSecOf, isPersistentProblem } from './confirmation.ts'

test('every rule or its input says whether the problem can pass by itself', () => {
  expect(rules.filter((rule) => isPersistentProblem(rule) === null).map(({ id }) => id)).toEqual([])
})

test('a rule that names its own timing does not also claim to be lasting', () => {
  const timed = rules.filter(({ confirmSec, atOnce, secondReading }) => confirmSec ?? atOnce ?? secondReading)
  expect(timed.filter(({ lasting }) => lasting !== undefined).map(({ id }) => id)).toEqual([])
})

test('a rule that only needs lists of objects is undecided', () => {
  expect(isPersistentProblem({ needs: ['guests', 'tasks'] })).toBeNull()
})

test.each([
  ['cloud-init-disk-tiny', 0],
  ['repository-none-enabled', 0],
  ['guest-start-failed', 0],
  ['node-offline', 0],
  ['guest-agent-silent', 30],
  ['interface-inactive', 30],
  ['node-cpu-high', 300],
])('%s is shown after %i seconds', (id, seconds) => {
  expect(rules.filter((rule) => rule.id === id).map(confirmSecOf)).toEqual([seconds])
})
