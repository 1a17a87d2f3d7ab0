import { findRunbook } from '@steward/runbooks'
import { expect, test } from 'vitest'
import { parseInput } from './parse-input.ts'

const power = { runbook: 'guest-power', input: { vmid: 101, action: 'stop', acton: 'x' } }

test.each([
  ['backup-prune', { vmid: 101 }, 'vmid', 'vmids'],
  ['node-update', { guests: 'shutdown' }, 'guests', 'runningGuests'],
  ['guest-clone', { full: { storage: null } }, 'full', 'copy'],
  ['guest-clone', { moveDrive: { form: 'ide2' } }, 'moveDrive.form', 'from'],
  ['many', { runs: [power] }, 'runs.0.input.acton', 'action'],
  ['prepared-change', { first: 'unlock', ...power }, 'input.acton', 'action'],
])('%s refuses %j', (runbook, input, name, nearest) => {
  expect(() => parseInput(findRunbook(runbook) ?? expect.fail(runbook), input)).toThrow(
    expect.objectContaining({
      code: 'bad-input',
      reason: { key: 'field-unknown', params: { name, nearest } },
    }),
  )
})
