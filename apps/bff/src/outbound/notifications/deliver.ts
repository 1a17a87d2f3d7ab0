import type { TargetKind } from '@steward/contracts'
import { ExternalError } from '@steward/runbooks'
import { toPrintableText } from '../../runtime/printable-text.ts'
import { createWebClient, isPrivateAddressRefusal, type WebClient, type WebRequest } from '../../runtime/web-client.ts'
import type { NotificationMessage } from './compose.ts'
import { parseDeliveryRefusal, type DeliveryRefusal } from './delivery-refusals.ts'
import { publishToMqtt, tlsServerNameOption } from './mqtt.ts'
import type { PushKeys } from './push.ts'
import { buildNotificationRequest, type TargetFieldValues } from './requests.ts'

type Why = Partial<DeliveryRefusal> & { isPrivate?: boolean; isPartly?: boolean }

/** The message was not delivered; the error message is the service's own response, or the reason why there was none. */
export class DeliveryError extends Error {
  override readonly name = 'DeliveryError'
  readonly isPrivate: boolean
  readonly trouble: DeliveryRefusal['trouble']
  readonly waitSec: number
  /** Whether some recipients already got the message, so that a retry would duplicate it. */
  readonly isPartly: boolean
  constructor(answer: string, { trouble = 'away', waitSec = 0, isPrivate = false, isPartly = false }: Why = {}) {
    super(answer)
    this.isPrivate = isPrivate
    this.trouble = trouble
    this.waitSec = waitSec
    this.isPartly = isPartly
  }
}

export type DeliveryTarget = { kind: TargetKind; typed: TargetFieldValues; isPrivate: boolean }
/** Sends a message to a target and returns the service's response. */
export type MessageSender = (address: DeliveryTarget, message: NotificationMessage) => Promise<string>

const timeoutMs = 15_000

type Deps = {
  /** A proxy that simulates the internet. Addresses in the private network are reached directly. */
  proxy: string | null
  pushKeys: PushKeys
  /** The current time (milliseconds), which services compare with the time in a signature. */
  now?: () => number
}

export function createMessageSender({ proxy, pushKeys, now = Date.now }: Deps): MessageSender {
  async function post(web: WebClient, { kind, typed }: DeliveryTarget, request: WebRequest): Promise<string> {
    const answer = await web.send(request)
    const responseText = `${answer.status} ${answer.text}`.trim()
    const refusal = parseDeliveryRefusal(kind, typed, answer, now())
    if (refusal) throw new DeliveryError(responseText, refusal)
    return responseText
  }

  return async (address, message) => {
    const { kind, typed, isPrivate } = address
    const host = hostOf(kind, typed)
    const web = createWebClient({ hosts: isPrivate ? [host] : [], proxy: isPrivate ? null : proxy, timeoutMs })
    const said = named(address, message)
    try {
      const answer =
        kind === 'email'
          ? await mail(web, { typed, proxy: isPrivate ? null : proxy }, said)
          : kind === 'homeassistant'
            ? await publishToMqtt(web, typed, said.publications ?? [])
            : await post(
                web,
                address,
                kind === 'push'
                  ? await pushKeys.request(typed, said)
                  : buildNotificationRequest(kind, typed, said, now()),
              )
      return shown(answer, typed)
    } catch (error) {
      const responseText = error instanceof Error ? error.message : String(error)
      const name = error instanceof ExternalError && !responseText.includes(error.host) ? `${error.host}: ` : ''
      const { trouble, waitSec, isPartly } = error instanceof DeliveryError ? error : new DeliveryError(responseText)
      const why = { trouble, waitSec, isPartly, isPrivate: !isPrivate && isPrivateAddressRefusal(error) }
      throw new DeliveryError(shown(`${name}${responseText}`, typed), why)
    }
  }
}

/**
 * Prefixes the message with a fixed keyword, because some chat bots only accept messages that contain one. Scripts get
 * it in a separate field.
 */
function named(
  { kind, typed: { format = 'json' } }: DeliveryTarget,
  message: NotificationMessage,
): NotificationMessage {
  const isForScripts = kind === 'webhook' && format === 'json'
  return isForScripts ? message : { ...message, title: `[Steward] ${message.title}` }
}

/** Removes secrets from a service's response, which may echo a URL that contains a key. */
function shown(responseText: string, typed: TargetFieldValues): string {
  const fragments = Object.values(typed).flatMap((text) => [text, ...text.split(/[/?&=]/)])
  const secrets = fragments.filter((text) => text.length >= 8).toSorted((a, b) => b.length - a.length)
  return toPrintableText(
    secrets.reduce((text, secret) => text.replaceAll(secret, '…'), responseText),
    300,
  )
}

/** The host of a webhook or of a user's own server; '' for services with a fixed public address. */
const hostOf = (kind: TargetKind, { host = '', server = '', url = server, endpoint = url }: TargetFieldValues) =>
  kind === 'email' || kind === 'homeassistant' ? host : (URL.parse(endpoint)?.hostname ?? '')

type Mailbox = { typed: TargetFieldValues; proxy: string | null }

async function mail(
  web: WebClient,
  { typed, proxy }: Mailbox,
  { title, lines, link }: NotificationMessage,
): Promise<string> {
  const { host = '', port = '', security, user = '', password = '', from = '', to = '' } = typed
  const { createTransport, parseMailboxes } = await import('./mailer.ts')
  const transport = createTransport({
    // The host is checked before connecting, like every user-supplied address.
    host: await web.addressOf(host),
    port: Number(port),
    secure: security === 'tls',
    requireTLS: security === 'starttls',
    ignoreTLS: security === 'none',
    tls: tlsServerNameOption(host),
    connectionTimeout: timeoutMs,
    greetingTimeout: timeoutMs,
    socketTimeout: timeoutMs,
    ...(proxy === null ? {} : { proxy }),
    ...(user === '' ? {} : { auth: { user, pass: password } }),
  })
  try {
    const text = [...lines, ...(link === null ? [] : ['', link])].join('\n')
    const content = { from: parseMailboxes(from)[0], to: parseMailboxes(to), subject: title, text }
    const { response, rejected, rejectedErrors = [] } = await transport.sendMail(content)
    const why = rejectedErrors.map((error) => error.message).join(' · ')
    if (rejected.length > 0)
      throw new DeliveryError(`${response} · not for ${rejected.join(', ')}: ${why}`, { isPartly: true })
    return response
  } finally {
    transport.close()
  }
}
