import { explain } from '@steward/causes'
import type { FindingRow } from '@steward/contracts'
import { toParams } from '@steward/messages'
import { expect, test } from 'vitest'
import { composeNotification, composeTestMessage } from './compose.ts'

const place = { id: 'home', name: 'Home', origin: null, now: 0 }
const finding = (rule: string, params: FindingRow['params']) =>
  ({ id: rule, rule, params, fix: 'check-start', severity: 'warning', flaps: 0 }) as FindingRow

test('the test message names the quiet hours, if there are any', async () => {
  const quiet = { from: '22:00', to: '07:00', timeZone: 'Europe/Berlin' }
  const { lines } = await composeTestMessage({ name: 'Phone', locale: 'en', quiet }, null)
  expect(lines[1]).toContain('from 22:00 to 07:00 (Europe/Berlin)')
  expect((await composeTestMessage({ name: 'Phone', locale: 'en', quiet: null }, null)).lines).toHaveLength(1)
})

test('a failed start is told with its cause and remedy, and only an unknown cause with the guide', async () => {
  const messageFor = (error: string, locale: 'en' | 'zh-CN' = 'en') => {
    const explanation = explain({ status: error, log: [] })
    const because = explanation.cause && toParams('because', explanation.cause.title)
    const problems = [
      { ...finding('guest-start-failed', { name: 'web', node: 'attic', error, ...because }), explanation },
    ]
    return composeNotification({ problems, resolved: [] } as never, { locale, quiet: null }, place)
  }
  const noBridge = "bridge 'vmbr7' does not exist"
  const { title, lines } = await messageFor(noBridge)
  expect(title).toBe('web failed to start: a network bridge is missing')
  expect(lines.join()).toMatch(/vmbr7.*Connect the card/)
  expect(lines.join()).not.toContain('How to fix')
  expect((await messageFor(noBridge, 'zh-CN')).title).toBe('web 启动失败：缺少网桥')
  expect((await messageFor('–')).lines.join()).toContain('How to fix')
})

test('the end of a locked device’s problem says that it was removed', async () => {
  const resolved = [finding('board-device-locked', { device: 'Phone' })]
  expect(
    (await composeNotification({ problems: [], resolved } as never, { locale: 'en', quiet: null }, place)).title,
  ).toBe('Phone was removed')
})

test('a cause that has gone is told without its remedy', async () => {
  const explanation = explain({ status: 'CT is locked (backup)', log: [] }, { guest: { kind: 'lxc', config: {} } })
  const problems = [{ ...finding('backup-failed', {}), explanation }]
  const { lines } = await composeNotification({ problems, resolved: [] }, { locale: 'en', quiet: null }, place)
  expect(lines).toEqual(['The cause has gone, so a retry should work', 'Cluster: Home'])
})
