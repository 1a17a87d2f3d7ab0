import {
  isMachineReadTarget,
  targetFields,
  type Notification,
  type ProblemGroup,
  type NotificationTarget,
  type TargetSettings,
  type TargetField,
  type TestNotificationReply,
  type RefusalKey,
} from '@steward/contracts'
import type { NotificationStore, StoredTarget } from '../../data/store/tables/notifications.ts'
import type { SettingsAuditor } from '../../data/store/tables/settings-auditor.ts'
import { AppError } from '../../runtime/app-error.ts'
import type { Cluster } from '../../clusters/cluster.ts'
import type { Requester } from '../../clusters/connections/service.ts'
import { composeSensorMessage, composeTestMessage } from './compose.ts'
import { DeliveryError, type MessageSender } from './deliver.ts'
import type { Notifier } from './notifier.ts'
import { deliveryAddressOf, type LinkBaseResolver } from './recipient.ts'
import type { MqttMessage } from './sensors.ts'

export type TargetInput = TargetSettings & { secrets: Record<string, string> }
type RequestOptions = { id: string; typed: TargetInput; origin: string | null }

export type TargetService = {
  list(): Promise<NotificationTarget[]>
  save(request: RequestOptions, actor: Requester): Promise<NotificationTarget>
  remove(id: string, actor: Requester): Promise<void>
  /** Sends a test message with the entered values, whether or not they are saved. */
  test(request: RequestOptions, actor: Requester): Promise<TestNotificationReply>
  notifications(): Promise<Notification[]>
  deliveries(): Promise<ProblemGroup[]>
  /** Sends the messages about a new cluster's existing problems now. */
  tellNow(cluster: string, actor: Requester): Promise<void>
}

type Deps = {
  publications: (choices: TargetSettings) => Promise<MqttMessage[]>
  auditSettings: SettingsAuditor
  store: NotificationStore
  notifier: Notifier
  deliver: MessageSender
  linkOf: LinkBaseResolver
  clusterOf: (id: string) => Pick<Cluster, 'record' | 'tellNow'>
}

const maxTargets = 30

export function createTargetService({
  auditSettings,
  store,
  notifier,
  deliver,
  publications,
  linkOf,
  clusterOf,
}: Deps): TargetService {
  const find = async (id: string) => (await store.targets()).find((target) => target.id === id) ?? null
  const noteTarget = (action: string, actor: Requester, { choices: { name, kind, settings } }: StoredTarget) =>
    auditSettings(action, actor, [name, kind, settings['server'] ?? settings['host'] ?? ''].filter(Boolean).join(' · '))
  const shown = async ({ id, choices, secrets }: StoredTarget): Promise<NotificationTarget> => ({
    ...choices,
    id,
    secrets: Object.keys(secrets),
    last: await store.lastOf(id),
  })

  /** Secrets that were not typed again are kept, unless they would be sent to another server now. */
  async function storedOf({
    id,
    typed: { secrets: typed, ...choices },
    origin,
  }: RequestOptions): Promise<StoredTarget> {
    const fields: readonly TargetField[] = targetFields[choices.kind]
    const before = await find(id)
    // The address of a webhook is a secret itself.
    const isSameUrl = (typed['url'] ?? '').trim() === '' || typed['url'] === before?.secrets['url']
    const isSamePlace = before !== null && isSameUrl && serverOf(before.choices) === serverOf(choices)
    const named = (isSecret: boolean, values: Record<string, string>) =>
      Object.fromEntries(
        fields
          .filter(({ name, secret = false }) => secret === isSecret && (values[name] ?? '').trim() !== '')
          .map(({ name }) => [name, (values[name] ?? '').trim()]),
      )
    const secrets = { ...(isSamePlace && before.secrets), ...named(true, typed) }
    const settings = named(false, choices.settings)
    refuseWrong(fields, { ...settings, ...secrets })
    return { id, choices: { ...choices, settings }, secrets, origin }
  }

  /** Sends empty messages to the broker: otherwise the sensors would stay in Home Assistant forever. */
  async function removeSensors(target: StoredTarget) {
    if (target.choices.kind !== 'homeassistant') return
    const empty = (await publications(target.choices)).map(({ topic }) => ({ topic, payload: '' }))
    await deliver(deliveryAddressOf(target), await composeSensorMessage(target.choices.locale, empty)).catch(
      (error: unknown) => {
        if (!(error instanceof DeliveryError)) throw error
      },
    )
  }

  return {
    list: async () => Promise.all((await store.targets()).map(shown)),
    async save(request, actor) {
      const target = await storedOf(request)
      const others = (await store.targets()).filter(({ id }) => id !== target.id)
      if (others.length >= maxTargets)
        throw new AppError('bad-input', `There can be ${maxTargets} notification targets at most.`, {
          reason: { key: 'too-many-targets', params: { max: maxTargets } },
        })
      await store.save(target)
      await notifier.reload()
      await noteTarget('notification-target-saved', actor, target)
      return shown(target)
    },
    async remove(id, actor) {
      const target = await find(id)
      if (!target) throw new AppError('not-found', 'There is no such notification target.')
      await store.remove(id)
      await notifier.reload()
      await removeSensors(target)
      await noteTarget('notification-target-removed', actor, target)
    },
    async test(request, actor) {
      const target = await storedOf(request)
      await noteTarget('notification-target-tested', actor, target)
      const { locale } = target.choices
      try {
        const message =
          target.choices.kind === 'homeassistant'
            ? await composeSensorMessage(locale, await publications(target.choices))
            : await composeTestMessage(target.choices, linkOf(target))
        const answer = await deliver(deliveryAddressOf(target), message)
        // Reloading also retries messages that are waiting after a failure.
        await notifier.reload()
        return { sent: true, answer }
      } catch (error) {
        if (error instanceof DeliveryError) return { sent: false, answer: error.message, isPrivate: error.isPrivate }
        throw error
      }
    },
    deliveries: () => notifier.deliveries(),
    async tellNow(id, actor) {
      const cluster = clusterOf(id)
      await cluster.tellNow()
      await auditSettings('brought-along-told', actor, cluster.record.name, { cluster: id })
    },
    async notifications() {
      const beats = new Set(
        (await store.targets()).flatMap(({ id, choices }) => (isMachineReadTarget(choices.kind) ? id : [])),
      )
      return (await store.list()).filter(({ target }) => !beats.has(target))
    },
  }
}

/**
 * Identifies the server that receives a target's secrets. A user who may change the address must not obtain the token
 * by redirecting it.
 */
const serverOf = ({ kind, settings: { server, host, port, security } }: TargetSettings) =>
  [kind, server, host, port, security].join(' ')

function refuseWrong(fields: readonly TargetField[], values: Readonly<Record<string, string>>) {
  for (const { name, optional = false, choices } of fields) {
    const value = values[name] ?? ''
    const refuse = (key: RefusalKey, wrong: string) => {
      throw new AppError('bad-input', `${name} ${wrong}.`, {
        fields: { [name]: wrong },
        reason: { key, params: { name } },
      })
    }
    if (value === '') {
      if (!optional) refuse('field-missing', 'is missing')
    } else if (choices && !choices.includes(value)) refuse('field-choice', `must be one of ${choices.join(', ')}`)
    else if (['server', 'url', 'endpoint'].includes(name) && !/^https?:$/.test(URL.parse(value)?.protocol ?? ''))
      refuse('field-url', 'must be an address like https://…')
    else if (name === 'port' && !/^[1-9]\d{0,4}$/.test(value)) refuse('field-port', 'must be a number')
  }
}
