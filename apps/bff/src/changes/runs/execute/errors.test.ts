import { PveError } from '@steward/pve-client'
import { PveUnreachable } from '@steward/runbooks'
import { expect, test } from 'vitest'
import { AppError } from '../../../runtime/app-error.ts'
import { createHangGuard } from '../../../pve/readers/scheduler/hang-guard.ts'
import { toEngineError, throwUnavailable } from './errors.ts'

test('a run waits while calls to its node are paused after a hang, and does not fail', async () => {
  const guard = createHangGuard({ now: () => 0, known: [], save: () => {} })
  const call = { node: 'attic', about: 'node', slow: false, own: false, send: () => Promise.resolve('late') }
  await guard.run({ ...call, hung: () => true })
  const refusal: unknown = await guard.run({ ...call, hung: () => false }).catch((error: unknown) => error)
  expect(refusal).toBeInstanceOf(AppError)
  const trouble = toEngineError(refusal)
  expect(trouble).toBeInstanceOf(PveUnreachable)
  // For a user who asks for a plan, the error names that node instead of saying that none is reachable.
  expect(() => throwUnavailable(trouble)).toThrow(expect.objectContaining({ code: 'pve-resting', node: 'attic' }))
})

test('other errors remain unchanged', () => {
  const defect = new AppError('internal', 'broken')
  expect(toEngineError(defect)).toBe(defect)
})

test.each([
  ['node-unreachable', 'No route to host'],
  ['failed', "hostname lookup 'pve3' failed - failed to get address info for: pve3: Name or service not known"],
] as const)('a plan calls a node offline after PVE has answered %s: %s', (kind, reason) => {
  const error = new PveError({ kind, reason, call: 'lxcStatus', path: '/nodes/pve3/lxc/211/status/current' })
  expect(() => throwUnavailable(toEngineError(error))).toThrow(expect.objectContaining({ code: 'pve-node-away' }))
})
