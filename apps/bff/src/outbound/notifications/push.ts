import type { PushKeyStore, VapidKeys } from '../../data/store/tables/push-keys.ts'
import type { WebRequest } from '../../runtime/web-client.ts'
import type { NotificationMessage } from './compose.ts'
import type { TargetFieldValues } from './requests.ts'
import { utf8Length, truncateMessageToFit } from './truncate.ts'

export type PushKeys = {
  publicKey(): Promise<string>
  /** Builds a push request, encrypted for one browser so that the push service cannot read it. */
  request(subscription: TargetFieldValues, message: NotificationMessage): Promise<WebRequest>
}

/** Push services accept 4096 bytes. Mozilla's counts them for Android after encryption and base64. */
const maxBytes = 2800
/** How long the push service keeps an undelivered message. After a day it is outdated. */
const keptSec = 86_400
/** Push services want a contact for misbehaving senders, and some refuse domains that do not exist. */
const contact = 'mailto:steward@example.org'

export function createPushKeys(store: PushKeyStore): PushKeys {
  let held: Promise<VapidKeys> | null = null
  async function makeOrRead(): Promise<VapidKeys> {
    const known = await store.read()
    if (known) return known
    const { generateVAPIDKeys } = await import('web-push')
    const made = generateVAPIDKeys()
    await store.save(made)
    return made
  }
  const keys = () => (held ??= makeOrRead())

  return {
    publicKey: async () => (await keys()).publicKey,
    async request({ endpoint = '', p256dh = '', auth = '' }, message) {
      const { generateRequestDetails } = await import('web-push')
      const { body, headers } = generateRequestDetails({ endpoint, keys: { p256dh, auth } }, pushPayloadOf(message), {
        vapidDetails: { subject: contact, ...(await keys()) },
        TTL: keptSec,
        urgency: message.severity === 'critical' ? 'high' : 'normal',
      })
      const texts = Object.entries(headers).map(([name, value]) => [name.toLowerCase(), String(value)])
      return { url: endpoint, headers: Object.fromEntries(texts), body }
    },
  }
}

export function pushPayloadOf(message: NotificationMessage): string {
  return payload(truncateMessageToFit(message, (short) => utf8Length(payload(short)) <= maxBytes))
}

const payload = ({ title, lines, severity, link }: NotificationMessage) =>
  JSON.stringify({
    title,
    body: lines.join('\n'),
    // The address of Steward for the service worker.
    link: link ?? './',
    // A later message about the same subject replaces the earlier one.
    tag: link ?? title,
    isLoud: severity === 'critical',
  })
