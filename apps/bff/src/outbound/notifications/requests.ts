import { createHmac } from 'node:crypto'
import type { TargetKind } from '@steward/contracts'
import type { WebRequest } from '../../runtime/web-client.ts'
import type { NotificationMessage } from './compose.ts'
import { utf8Length, truncateMessageToFit } from './truncate.ts'

/** Target kinds whose HTTP request can be built from the message alone. */
export type HttpTargetKind = Exclude<TargetKind, 'email' | 'push' | 'homeassistant'>
/** The field values that the user entered for a target, including secrets. */
export type TargetFieldValues = Readonly<Record<string, string>>

const textOf = ({ title, lines, link }: NotificationMessage) =>
  [title, ...lines, ...(link === null ? [] : [link])].join('\n')
/** The whole message as one text of limited length, in the service's own unit. */
const textWithin = (maxLength: number, measure: (text: string) => number) => (message: NotificationMessage) =>
  textOf(truncateMessageToFit(message, (short) => measure(textOf(short)) <= maxLength))
const charsOf = (text: string) => text.length

/** Priority 5 in ntfy, and 8 and above in Gotify, ring even if the phone is silent. */
const priority = {
  critical: { ntfy: 5, gotify: 8 },
  warning: { ntfy: 4, gotify: 5 },
  notice: { ntfy: 3, gotify: 4 },
  resolved: { ntfy: 2, gotify: 2 },
} as const

const json = (url: string, body: object, headers: Record<string, string> = {}): WebRequest => ({
  url,
  headers: { 'content-type': 'application/json', ...headers },
  body: JSON.stringify(body),
})

const below = (server: string, path: string) => `${server.replace(/\/+$/, '')}/${path}`

/** Slack reads these three characters as markup: a guest's name must not notify everybody in the channel. */
const escaped = (text: string) => text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;')
/** Discord and Teams read Markdown: a text from PVE must not become a misleading link. */
const withoutLinks = (text: string) => text.replaceAll('](', '] (')
/** WeCom notifies users who are named like this. */
const withoutMentions = (text: string) => text.replaceAll('<@', '< @')

/** ntfy turns a message of 4096 bytes or more into a file, which most servers refuse. */
const ntfyBytes = 4095
const telegramChars = 4096
const discordChars = 2000
const wecomBytes = 2048
/** DingTalk, Feishu and Teams accept about 20 KB in total. Matrix stores each text up to four times in 64 KB. */
const roomyBytes = 12_000

const asText = {
  slack: textWithin(roomyBytes, utf8Length),
  discord: textWithin(discordChars, (text) => charsOf(withoutLinks(text))),
  dingtalk: textWithin(roomyBytes, utf8Length),
  wecom: textWithin(wecomBytes, (text) => utf8Length(withoutMentions(text))),
  feishu: textWithin(roomyBytes, utf8Length),
  telegram: textWithin(telegramChars, charsOf),
}

/** The body in each service's format. Names in it can neither notify users nor create links. */
const formats: Readonly<Record<string, (message: NotificationMessage) => object>> = {
  json: ({ title, lines, severity, link, incident = null }) => ({
    title,
    text: lines.join('\n'),
    severity,
    link,
    from: 'Steward',
    incident,
  }),
  slack: (message) => ({ text: escaped(asText.slack(message)) }),
  discord: (message) => ({ content: withoutLinks(asText.discord(message)), allowed_mentions: { parse: [] } }),
  teams(message) {
    const { title, lines, link } = truncateMessageToFit(message, (short) => utf8Length(textOf(short)) <= roomyBytes)
    const content = {
      $schema: 'http://adaptivecards.io/schemas/adaptive-card.json',
      type: 'AdaptiveCard',
      version: '1.4',
      body: [
        { type: 'TextBlock', text: withoutLinks(title), weight: 'bolder', wrap: true },
        ...lines.map((line) => ({ type: 'TextBlock', text: withoutLinks(line), wrap: true })),
      ],
      actions: link === null ? [] : [{ type: 'Action.OpenUrl', title: 'Steward', url: link }],
    }
    return { type: 'message', attachments: [{ contentType: 'application/vnd.microsoft.card.adaptive', content }] }
  },
  // Without `html` the text is read as Markdown, where a line break becomes a space.
  matrix(message) {
    const { title, lines, link } = truncateMessageToFit(message, (short) => utf8Length(textOf(short)) <= roomyBytes)
    const address = link === null ? [] : [`<a href="${escaped(link).replaceAll('"', '&quot;')}">${escaped(link)}</a>`]
    const html = [`<strong>${escaped(title)}</strong>`, ...lines.map(escaped), ...address].join('<br>')
    return { text: textOf({ ...message, title, lines, link }), html }
  },
  dingtalk: (message) => ({ msgtype: 'text', text: { content: asText.dingtalk(message) } }),
  wecom: (message) => ({ msgtype: 'text', text: { content: withoutMentions(asText.wecom(message)) } }),
  feishu: (message) => ({ msg_type: 'text', content: { text: asText.feishu(message) } }),
}

const kinds: Readonly<
  Record<HttpTargetKind, (typed: TargetFieldValues, message: NotificationMessage, nowMs: number) => WebRequest>
> = {
  // JSON sent to the server itself: headers can contain neither Chinese nor arbitrary names of guests.
  ntfy({ server = '', topic, token = '' }, message) {
    const { title, lines, severity, link } = truncateMessageToFit(
      message,
      (short) => utf8Length(short.lines.join('\n')) <= ntfyBytes,
    )
    return json(
      below(server, ''),
      { topic, title, message: lines.join('\n'), priority: priority[severity].ntfy, ...(link && { click: link }) },
      token === '' ? {} : { authorization: `Bearer ${token}` },
    )
  },
  gotify: ({ server = '', token = '' }, { title, lines, severity, link }) =>
    json(
      below(server, 'message'),
      {
        title,
        message: lines.join('\n'),
        priority: priority[severity].gotify,
        ...(link && { extras: { 'client::notification': { click: { url: link } } } }),
      },
      { 'x-gotify-key': token },
    ),
  telegram: ({ token = '', chat }, message) =>
    json(`https://api.telegram.org/bot${encodeURIComponent(token)}/sendMessage`, {
      chat_id: chat,
      text: asText.telegram(message),
      link_preview_options: { is_disabled: true },
    }),
  // A heartbeat is a plain GET of the configured URL.
  heartbeat: ({ url = '' }) => ({ url, headers: {}, body: null }),
  webhook({ url = '', format = 'json', signing = '' }, message, nowMs) {
    const body = (formats[format] ?? textOnly)(message)
    if (signing === '') return json(url, body)
    if (format === 'dingtalk') return json(signedForDingtalk(url, signing, nowMs), body)
    return json(url, format === 'feishu' ? { ...signedForFeishu(signing, nowMs), ...body } : body)
  },
}
const textOnly = (message: NotificationMessage) => ({ text: textOf(message) })

export const buildNotificationRequest = (
  kind: HttpTargetKind,
  typed: TargetFieldValues,
  message: NotificationMessage,
  nowMs: number,
): WebRequest => kinds[kind](typed, message, nowMs)

const hmac = (key: string, text: string) => createHmac('sha256', key).update(text).digest('base64')

/** Signs a DingTalk webhook: an HMAC of the time and the secret, added to the URL with the time. */
function signedForDingtalk(address: string, secret: string, nowMs: number): string {
  const url = new URL(address)
  url.searchParams.set('timestamp', String(nowMs))
  url.searchParams.set('sign', hmac(secret, `${nowMs}\n${secret}`))
  return url.href
}

/** Signs a Feishu webhook: an HMAC of an empty string, keyed with the time and the secret. */
function signedForFeishu(secret: string, nowMs: number): { timestamp: string; sign: string } {
  const timestamp = String(Math.floor(nowMs / 1000))
  return { timestamp, sign: hmac(`${timestamp}\n${secret}`, '') }
}
