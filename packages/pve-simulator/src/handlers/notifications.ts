import type { Matcher, Webhook } from '../notifications/matcher.ts'
import { sendToWebhook } from '../notifications/send.ts'
import type { ApiCall, Handlers } from '../protocol/context.ts'
import { badParamsError, serverError, noQuorumError } from '../protocol/errors.ts'

type Row = Record<string, unknown>

/** Parses a list parameter whose entries have the form `name=<name>,value=<base64>`. */
function pairs(call: ApiCall, parameter: string): Record<string, string> | undefined {
  const value = call.params[parameter]
  if (value === undefined) return undefined
  return Object.fromEntries(
    [value].flat().map((item) => {
      const [, name, encoded] = /^name=([^,]+),value=([A-Za-z0-9+/]*={0,2})$/.exec(String(item)) ?? []
      if (name === undefined || encoded === undefined)
        throw badParamsError({ [parameter]: 'invalid format - format error\n' })
      return [name, Buffer.from(encoded, 'base64').toString()]
    }),
  )
}

const encoded = (values: Readonly<Record<string, string>>): string[] =>
  Object.entries(values).map(([name, value]) => `name=${name},value=${Buffer.from(value).toString('base64')}`)

const hookRow = (hook: Webhook): Row => ({
  name: hook.name,
  url: hook.url,
  method: hook.method,
  body: Buffer.from(hook.body).toString('base64'),
  header: encoded(hook.headers),
  // PVE returns only the names of secrets.
  secret: Object.keys(hook.secrets).map((name) => `name=${name}`),
  ...(hook.comment === undefined ? {} : { comment: hook.comment }),
  ...(hook.disable ? { disable: 1 } : {}),
})
const matcherRow = ({ name, targets, comment, disable }: Matcher): Row => ({
  name,
  mode: 'all',
  target: targets,
  ...(comment === undefined ? {} : { comment }),
  ...(disable ? { disable: 1 } : {}),
  origin: 'user-created',
})

function found<Item>(items: ReadonlyMap<string, Item>, call: ApiCall, what: string): Item {
  const item = items.get(call.needed('name'))
  if (!item) throw serverError(`${what} '${call.needed('name')}' does not exist`)
  return item
}

function saveHook(call: ApiCall, before?: Webhook): null {
  if (!call.world.isWritable(call.node)) throw noQuorumError()
  const name = call.needed('name')
  const body = call.text('body')
  if (!before && (call.world.webhooks.has(name) || call.world.matchers.has(name)))
    throw badParamsError({ name: `endpoint or matcher with name '${name}' already exists` })
  call.world.webhooks.set(name, {
    name,
    url: call.text('url') ?? before?.url ?? '',
    method: call.text('method') ?? before?.method ?? 'post',
    body: body === undefined ? (before?.body ?? '') : Buffer.from(body, 'base64').toString(),
    headers: pairs(call, 'header') ?? before?.headers ?? {},
    secrets: pairs(call, 'secret') ?? before?.secrets ?? {},
    comment: call.text('comment') ?? before?.comment,
    disable: call.params['disable'] === undefined ? (before?.disable ?? false) : call.flag('disable'),
  })
  return null
}

function removeHook(call: ApiCall): null {
  if (!call.world.isWritable(call.node)) throw noQuorumError()
  const { name } = found(call.world.webhooks, call, 'webhook endpoint')
  const users = [...call.world.matchers.values()].filter(({ targets }) => targets.includes(name))
  if (users.length > 0)
    throw serverError(`cannot delete '${name}', referenced by: ${users.map((user) => user.name).join(', ')}`)
  call.world.webhooks.delete(name)
  return null
}

function saveMatcher(call: ApiCall, before?: Matcher): null {
  if (!call.world.isWritable(call.node)) throw noQuorumError()
  const name = call.needed('name')
  if (!before && (call.world.webhooks.has(name) || call.world.matchers.has(name)))
    throw badParamsError({ name: `endpoint or matcher with name '${name}' already exists` })
  const targets = call.params['target'] === undefined ? (before?.targets ?? []) : call.list('target')
  for (const target of targets)
    if (!call.world.webhooks.has(target) && target !== 'mail-to-root') throw serverError(`'${target}' does not exist`)
  call.world.matchers.set(name, {
    name,
    targets,
    comment: call.text('comment') ?? before?.comment,
    disable: call.params['disable'] === undefined ? (before?.disable ?? false) : call.flag('disable'),
  })
  return null
}

/** PVE sends the notification before it answers, and returns the reason of a failure. */
async function test(call: ApiCall): Promise<null> {
  const hook = found(call.world.webhooks, call, 'endpoint')
  const message = `This is a test of the notification target '${hook.name}'.`
  try {
    await sendToWebhook(call.world, hook, { title: 'Test notification', message, severity: 'info', fields: {} })
  } catch (error) {
    const text = error instanceof Error ? error.message : String(error)
    throw serverError(`could not notify via endpoint(s): ${hook.name}: ${text}`)
  }
  return null
}

export const notificationHandlers: Handlers = {
  'GET /cluster/notifications': () =>
    ['endpoints', 'matcher-field-values', 'matcher-fields', 'matchers', 'targets'].map((name) => ({ name })),
  'GET /cluster/notifications/endpoints': () => ['gotify', 'sendmail', 'smtp', 'webhook'].map((name) => ({ name })),
  'GET /cluster/notifications/endpoints/webhook': ({ world }) =>
    [...world.webhooks.values()].map((hook) => ({ ...hookRow(hook), origin: 'user-created' })),
  'POST /cluster/notifications/endpoints/webhook': (call) => saveHook(call),
  'GET /cluster/notifications/endpoints/webhook/{name}': (call) =>
    hookRow(found(call.world.webhooks, call, 'webhook endpoint')),
  'PUT /cluster/notifications/endpoints/webhook/{name}': (call) =>
    saveHook(call, found(call.world.webhooks, call, 'webhook endpoint')),
  'DELETE /cluster/notifications/endpoints/webhook/{name}': removeHook,
  'GET /cluster/notifications/targets': ({ world }) =>
    [...world.webhooks.keys()].map((name) => ({ name, type: 'webhook', origin: 'user-created' })),
  'POST /cluster/notifications/targets/{name}/test': test,
  'GET /cluster/notifications/matchers': ({ world }) => [...world.matchers.values()].map(matcherRow),
  'POST /cluster/notifications/matchers': (call) => saveMatcher(call),
  'GET /cluster/notifications/matchers/{name}': (call) => matcherRow(found(call.world.matchers, call, 'matcher')),
  'PUT /cluster/notifications/matchers/{name}': (call) =>
    saveMatcher(call, found(call.world.matchers, call, 'matcher')),
  'DELETE /cluster/notifications/matchers/{name}'(call) {
    if (!call.world.isWritable(call.node)) throw noQuorumError()
    call.world.matchers.delete(found(call.world.matchers, call, 'matcher').name)
    return null
  },
}
