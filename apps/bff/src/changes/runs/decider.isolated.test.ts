import { initialStatus, newStepRecord } from '@steward/runbooks'
import { expect, test, vi } from 'vitest'
import { createDecider } from './decider.ts'

const steps = vi.hoisted(() => [{ id: 'apply' }, { id: 'keep', confirmation: {} }, { id: 'later', confirmation: {} }])
vi.mock('@steward/runbooks', async (original) => ({ ...(await original<object>()), stepsOfRun: () => steps }))

const stepsAt = (due: string) =>
  steps.map(({ id }, at) => ({
    ...newStepRecord(id),
    ...(at < steps.findIndex((step) => step.id === due) && { state: 'done' }),
  }))

test.each([
  ['keep', 'keep', 'accepted', ['keep'], 1],
  ['keep', 'later', 'run-decision-late', [], 1],
  ['apply', 'keep', 'run-decision-late', [], 0],
])(
  'a confirmation for a run that is paused at "%s" and would ask at "%s" ends as %s',
  async (due, asksAt, outcome, confirmed, waits) => {
    const owner = initialStatus('ann', { kind: 'user' })
    const record = { ...owner, id: 1, elsewhere: {}, state: 'paused', pausedFor: 'sign-in', steps: stepsAt(due) }
    const catchUp = vi.fn(async () => Object.assign(record, { pausedFor: 'confirmation', steps: stepsAt(asksAt) }))
    const { decideOnRun } = createDecider({
      clock: { now: () => 0 },
      store: { save() {}, note() {} },
      tokens: { keep() {} },
      executor: { own: () => ({ record }), catchUp, go() {} },
    } as never)
    const result = await decideOnRun(
      { user: 'ann', cluster: { publishRun() {} } } as never,
      { record } as never,
      'confirm',
    ).then(
      () => 'accepted',
      (error) => error.code ?? error,
    )
    expect(result).toBe(outcome)
    expect(record.steps.flatMap((step) => (step.confirmed ? step.id : []))).toEqual(confirmed)
    // Waiting for a run that has yet to make its change could take minutes.
    expect(catchUp).toHaveBeenCalledTimes(waits)
  },
)
