import { createHmac } from 'node:crypto'
import { expect, test } from 'vitest'
import type { NotificationMessage } from './compose.ts'
import { buildNotificationRequest, type HttpTargetKind, type TargetFieldValues } from './requests.ts'

const now = 1_767_225_600_123
const message: NotificationMessage = {
  title: '[Steward] Storage nas is 99 % full',
  lines: ['Remove <old> backups', 'Cluster: home'],
  severity: 'critical',
  link: 'https://steward.lan/c/home/findings?id=nas&all',
}
const bodyOf = (kind: HttpTargetKind, typed: TargetFieldValues, said = message) =>
  JSON.parse(String(buildNotificationRequest(kind, typed, said, now).body))
const webhook = (format: string, said = message, more: TargetFieldValues = {}) =>
  bodyOf('webhook', { url: 'https://bot.example/send', format, ...more }, said)

test('the address for DingTalk contains time and signature', () => {
  const typed = { url: 'https://bot.example/send?access_token=abc', format: 'dingtalk', signing: 'SEC1' }
  const { url, body } = buildNotificationRequest('webhook', typed, message, now)
  const query = new URL(url).searchParams
  expect(query.get('access_token')).toBe('abc')
  expect(query.get('timestamp')).toBe(String(now))
  expect(query.get('sign')).toBe(createHmac('sha256', 'SEC1').update(`${now}\nSEC1`).digest('base64'))
  expect(String(body)).not.toContain('SEC1')
})

test('the message for Feishu contains them, in seconds', () => {
  const sign = createHmac('sha256', '1767225600\nabc').update('').digest('base64')
  expect(webhook('feishu', message, { signing: 'abc' })).toMatchObject({ timestamp: '1767225600', sign })
  expect(webhook('feishu')).not.toHaveProperty('sign')
})

test('Matrix keeps the line breaks, and does not read names as formatting', () => {
  expect(webhook('matrix').html).toBe(
    '<strong>[Steward] Storage nas is 99 % full</strong><br>Remove &lt;old&gt; backups<br>Cluster: home<br>' +
      '<a href="https://steward.lan/c/home/findings?id=nas&amp;all">https://steward.lan/c/home/findings?id=nas&amp;all</a>',
  )
})

test("a guest's name cannot notify users in WeCom", () => {
  expect(webhook('wecom', { ...message, title: '<@all> is off' }).text.content).not.toContain('<@')
})

test('messages from PVE do not become links in Discord or Teams', () => {
  const odd = { ...message, title: '[Sign in](https://evil.example)' }
  expect(webhook('discord', odd).content).not.toContain('](')
  expect(JSON.stringify(webhook('teams', odd))).not.toContain('](')
})

test("a long message is cut to each service's limit, and still names the place and the problem", () => {
  const lines = Array.from({ length: 12 }, (_, line) => `${line}${'🙂存储'.repeat(150)}`)
  const long = { ...message, lines: [...lines, 'Cluster: home'] }
  const texts: [string, string, number][] = [
    ['wecom', webhook('wecom', long).text.content, 2048],
    ['ntfy', bodyOf('ntfy', { server: 'https://ntfy.example', topic: 'home' }, long).message, 4095],
    ['dingtalk', webhook('dingtalk', long).text.content, 20_000],
  ]
  for (const [service, text, most] of texts) {
    expect(Buffer.byteLength(text), service).toBeLessThanOrEqual(most)
    expect(text, service).toContain('Cluster: home')
    expect(text, service).not.toContain('\uFFFD')
  }
  const discord: string = webhook('discord', long).content
  expect(discord.length).toBeLessThanOrEqual(2000)
  expect(discord).toContain(message.title)
  expect(discord).toContain(message.link)
})
