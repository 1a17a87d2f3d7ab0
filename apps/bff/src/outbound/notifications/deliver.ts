import type { TargetKind } from '@steward/contracts'
import { OutsideError } from '@steward/runbooks'
import { safeText } from '../../pve/diagnosis/safe-text.ts'
import { createOutside, isForbiddenHome, type Web, type WebMessage } from '../internet/outside.ts'
import { refusalIn, type Refusal } from './answers.ts'
import type { Message } from './compose.ts'
import { publish, serverName } from './mqtt.ts'
import type { PushKeys } from './push.ts'
import { requestFor, type Typed } from './requests.ts'

type Why = Partial<Refusal> & { isPrivate?: boolean; isPartly?: boolean }

/** The message was not delivered; the error message is the service's own response, or the reason why there was none. */
export class NotDelivered extends Error {
  override readonly name = 'NotDelivered'
  readonly isPrivate: boolean
  readonly trouble: Refusal['trouble']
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

export type Address = { kind: TargetKind; typed: Typed; isPrivate: boolean }
/** Sends a message to a target and returns the service's response. */
export type Deliver = (address: Address, message: Message) => Promise<string>

const timeoutMs = 15_000

type Deps = {
  /** A proxy that simulates the internet. Addresses in the private network are reached directly. */
  proxy: string | null
  pushKeys: PushKeys
  /** The current time (milliseconds), which services compare with the time in a signature. */
  now?: () => number
}

export function createDeliver({ proxy, pushKeys, now = Date.now }: Deps): Deliver {
  async function post(web: Web, { kind, typed }: Address, request: WebMessage): Promise<string> {
    const answer = await web.send(request)
    const responseText = `${answer.status} ${answer.text}`.trim()
    const refusal = refusalIn(kind, typed, answer, now())
    if (refusal) throw new NotDelivered(responseText, refusal)
    return responseText
  }

  return async (address, message) => {
    const { kind, typed, isPrivate } = address
    const host = hostOf(kind, typed)
    const web = createOutside({ hosts: isPrivate ? [host] : [], proxy: isPrivate ? null : proxy, timeoutMs })
    const said = named(address, message)
    try {
      const answer =
        kind === 'email'
          ? await mail(web, { typed, proxy: isPrivate ? null : proxy }, said)
          : kind === 'homeassistant'
            ? await publish(web, typed, said.publications ?? [])
            : await post(
                web,
                address,
                kind === 'push' ? await pushKeys.request(typed, said) : requestFor(kind, typed, said, now()),
              )
      return shown(answer, typed)
    } catch (error) {
      const responseText = error instanceof Error ? error.message : String(error)
      const name = error instanceof OutsideError && !responseText.includes(error.host) ? `${error.host}: ` : ''
      const { trouble, waitSec, isPartly } = error instanceof NotDelivered ? error : new NotDelivered(responseText)
      const why = { trouble, waitSec, isPartly, isPrivate: !isPrivate && isForbiddenHome(error) }
      throw new NotDelivered(shown(`${name}${responseText}`, typed), why)
    }
  }
}

/**
 * Prefixes the message with a fixed keyword, because some chat bots only accept messages that contain one. Scripts get
 * it in a separate field.
 */
function named({ kind, typed: { format = 'json' } }: Address, message: Message): Message {
  const isForScripts = kind === 'webhook' && format === 'json'
  return isForScripts ? message : { ...message, title: `[Steward] ${message.title}` }
}

/** Removes secrets from a service's response, which may echo a URL that contains a key. */
function shown(responseText: string, typed: Typed): string {
  const fragments = Object.values(typed).flatMap((text) => [text, ...text.split(/[/?&=]/)])
  const secrets = fragments.filter((text) => text.length >= 8).toSorted((a, b) => b.length - a.length)
  return safeText(
    secrets.reduce((text, one) => text.replaceAll(one, '…'), responseText),
    300,
  )
}

/** The host of a webhook or of a user's own server; '' for services with a fixed public address. */
const hostOf = (kind: TargetKind, { host = '', server = '', url = server, endpoint = url }: Typed) =>
  kind === 'email' || kind === 'homeassistant' ? host : (URL.parse(endpoint)?.hostname ?? '')

type Mailbox = { typed: Typed; proxy: string | null }

async function mail(web: Web, { typed, proxy }: Mailbox, { title, lines, link }: Message): Promise<string> {
  const { host = '', port = '', security, user = '', password = '', from, to } = typed
  const { createTransport } = await import('nodemailer')
  const transport = createTransport({
    // The host is checked before connecting, like every user-supplied address.
    host: await web.addressOf(host),
    port: Number(port),
    secure: security === 'tls',
    requireTLS: security === 'starttls',
    ignoreTLS: security === 'none',
    tls: serverName(host),
    connectionTimeout: timeoutMs,
    greetingTimeout: timeoutMs,
    socketTimeout: timeoutMs,
    ...(proxy === null ? {} : { proxy }),
    ...(user === '' ? {} : { auth: { user, pass: password } }),
  })
  try {
    const text = [...lines, ...(link === null ? [] : ['', link])].join('\n')
    const { response, rejected, rejectedErrors = [] } = await transport.sendMail({ from, to, subject: title, text })
    const why = rejectedErrors.map((error) => error.message).join(' · ')
    if (rejected.length > 0)
      throw new NotDelivered(`${response} · not for ${rejected.join(', ')}: ${why}`, { isPartly: true })
    return response
  } finally {
    transport.close()
  }
}
