import type { FindingRow } from '@steward/contracts'
import { expect, test } from 'vitest'
import { composeNotification, composeTestMessage } from './compose.ts'

const place = { id: 'home', name: 'Home', origin: null }
const finding = (rule: string, params: FindingRow['params']) =>
  ({ id: rule, rule, params, fix: 'look-at-start', severity: 'warning', flaps: 0 }) as FindingRow

test('the test message names the quiet hours, if there are any', async () => {
  const quiet = { from: '22:00', to: '07:00', timeZone: 'Europe/Berlin' }
  const { lines } = await composeTestMessage({ name: 'Phone', locale: 'en', quiet }, null)
  expect(lines[1]).toContain('from 22:00 to 07:00 (Europe/Berlin)')
  expect((await composeTestMessage({ name: 'Phone', locale: 'en', quiet: null }, null)).lines).toHaveLength(1)
})

test('a message that quotes why a start has failed does not ask to find that out', async () => {
  const textFor = async (error: string) => {
    const problems = [finding('guest-start-failed', { name: 'web', node: 'attic', error })]
    return (await composeNotification({ problems, resolved: [] } as never, 'en', place)).lines.join()
  }
  expect(await textFor('KVM is not available')).not.toContain('How to fix')
  expect(await textFor('–')).toContain('How to fix')
})

test('the end of a locked device’s problem says that it was removed', async () => {
  const resolved = [finding('board-device-locked', { device: 'Phone' })]
  expect((await composeNotification({ problems: [], resolved } as never, 'en', place)).title).toBe('Phone was removed')
})
