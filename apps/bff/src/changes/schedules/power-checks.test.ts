import { expect, test } from 'vitest'
import { nextStartChecks } from './power-checks.ts'

test.each([
  ['running', 'reboot', 'power.no-media', true],
  ['stopped', 'start', 'power.no-path', true],
  ['stopped', 'start', 'check.quorum-lost', false],
])('a %s guest whose %s is blocked by %s gets a warning: %s', async (state, action, key, warns) => {
  const makePlan = async (_: unknown, { input }: { input: { action: string } }) => ({
    plan: { checks: input.action === action ? [{ id: 'a', level: 'block', says: { key } }] : [] },
  })
  const checks = await nextStartChecks({} as never, [{ vmid: 101, name: 'shop', state } as never], makePlan as never)
  expect(checks.map(({ level, says }) => `${level} ${says.key}`)).toEqual(
    warns ? ['warning schedule.may-not-start', `warning ${key}`] : [],
  )
})
