import type { World } from '../world/world.ts'
import type { Webhook } from './matcher.ts'

export interface Notification {
  readonly title: string
  readonly message: string
  readonly severity: 'info' | 'notice' | 'warning' | 'error' | 'unknown'
  readonly fields: Readonly<Record<string, string>>
}

type Data = Readonly<Record<string, unknown>>

function valueAt(data: Data, path: string): unknown {
  const [first = '', ...rest] = path.split('.')
  const value = data[first]
  return rest.length === 0 || typeof value !== 'object' || value === null
    ? value
    : Object.entries(value).find(([name]) => name === rest.join('.'))?.[1]
}

/** Renders the subset of PVE's Handlebars templates that is documented for webhooks: values and three helpers. */
export const renderWebhookTemplate = (template: string, data: Data): string =>
  template.replace(/\{\{\s*(?:(json|escape|url-encode)\s+)?([\w.-]+)\s*\}\}/g, (_, helper: string, path: string) => {
    const value = valueAt(data, path)
    if (helper === 'json') return JSON.stringify(value ?? null)
    const text = typeof value === 'string' || typeof value === 'number' ? String(value) : ''
    if (helper === 'escape') return JSON.stringify(text).slice(1, -1)
    return helper === 'url-encode' ? encodeURIComponent(text) : text
  })

const isHere = (url: URL) => ['127.0.0.1', 'localhost', '[::1]'].includes(url.hostname)

/**
 * Sends a notification to a webhook, and throws PVE's error on failure. Requests never leave this machine: other
 * addresses count as delivered.
 */
export async function sendToWebhook(world: World, hook: Webhook, notification: Notification): Promise<void> {
  const data = { ...notification, timestamp: world.seconds(), secrets: hook.secrets }
  const url = URL.parse(renderWebhookTemplate(hook.url, data))
  if (!url) throw new Error('invalid uri')
  if (!isHere(url)) return
  const headers = Object.fromEntries(
    Object.entries(hook.headers).map(([name, value]) => [name, renderWebhookTemplate(value, data)]),
  )
  const reply = await fetch(url, {
    method: hook.method.toUpperCase(),
    headers,
    signal: AbortSignal.timeout(10_000),
    ...(hook.method === 'get' ? {} : { body: new TextEncoder().encode(renderWebhookTemplate(hook.body, data)) }),
  })
  await reply.arrayBuffer()
  if (!reply.ok) throw new Error(`http status: ${reply.status}`)
}

/** Sends a notification to the targets of all matchers; here, all matchers match. Failures are not reported. */
export async function notifyAllTargets(world: World, notification: Notification): Promise<void> {
  const names = new Set([...world.matchers.values()].flatMap(({ targets, disable }) => (disable ? [] : targets)))
  const hooks = [...world.webhooks.values()].filter(({ name, disable }) => names.has(name) && !disable)
  await Promise.allSettled(hooks.map((hook) => sendToWebhook(world, hook, notification)))
}
