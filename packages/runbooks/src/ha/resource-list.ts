import type { ResourceAction, TranslatableMessage } from '@steward/contracts'
import type { Headline, ListContext } from '../resource/define-resource.ts'
import { editAction, rowAction, rowState, say, type ListView } from '../resource/index.ts'
import { namesOf, requestOf, vmidOfSid, withEntry, type HaCluster, type HaGuest } from './cluster.ts'
import { eitherOf, forecastFailover } from './forecast.ts'
import { readLastFailure } from './last-failure.ts'
import { readHaForList } from './read.ts'

export const haPage = { page: 'cluster/ha', audit: { path: '/', privilege: 'Sys.Audit' } } as const

/** pve-ha-manager: src/PVE/HA/Tools.pm, get_verbose_service_state */
const states = [
  ['started', /^started$/],
  ['stopped', /^stopped$/],
  ['disabled', /^(disabled|clearing error flag)$/],
  ['ignored', /^ignored?$/],
  ['queued', /^(queued|deleting)$/],
  ['starting', /^(starting|request_start)/],
  ['stopping', /^(stopping|request_stop)$/],
  ['moving', /^(migrate|relocate)$/],
  ['frozen', /^freeze$/],
  ['fence', /^fence$/],
  ['recovery', /^recovery$/],
  ['error', /^error$/],
] as const

function sayState(ha: HaCluster, { node, state }: HaGuest): TranslatableMessage {
  const [known] = states.find(([, pattern]) => pattern.test(state ?? 'queued')) ?? []
  // HA calls a guest started for a minute after its node has failed.
  const isLost = known === 'started' && ha.nodes.some(({ name, online }) => name === node && !online)
  return say(`ha.state-${isLost ? 'fence' : (known ?? 'other')}`, { node, state: state ?? '' })
}

const marks = { restarts: 'ok', uncertain: 'warn', 'stays-off': 'warn', unknown: 'unknown', inactive: 'off' } as const

const clearError = (vmid: number, wanted: 'started' | 'stopped'): ResourceAction =>
  rowAction(`ha.verb-clear-${wanted}`, 'ha-clear-error', { vmid, wanted })

function actionsOf(ha: HaCluster, sid: string): ResourceAction[] {
  const [vmid, resource] = [vmidOfSid(sid), ha.resources[sid]]
  if (!resource) return [editAction('ha-create', { vmid }, 'ha.verb-add')]
  const remove = rowAction('ha.verb-remove', 'ha-remove', { sid })
  if (ha.guests[sid]?.state === 'error') return [clearError(vmid, 'started'), clearError(vmid, 'stopped'), remove]
  const state = requestOf(resource) === 'started' ? 'disabled' : 'started'
  return [
    editAction('ha-edit', { sid, usesGroups: ha.groups !== null }),
    rowAction(`ha.verb-${state}`, 'ha-edit', { sid, state }),
    remove,
  ]
}

async function headlineOf(ha: HaCluster, context: ListContext): Promise<Headline> {
  const forecasts = Object.keys(ha.resources).map((sid) => ({ sid, ...forecastFailover(ha, sid) }))
  const isOffline = (node: string) => ha.nodes.some(({ name, online }) => name === node && !online)
  const failed = Object.values(ha.guests).find(({ state }) => state === 'error')
  if (failed)
    return {
      headline: say('ha.head-error', { name: failed.name }),
      lead: (await readLastFailure(ha, failed, context))?.says ?? sayState(ha, failed),
      action: clearError(failed.vmid, 'started'),
    }
  if (ha.isDisarmed)
    return {
      headline: say('failover.disarmed'),
      lead: say('ha.disarmed-lead'),
      action: rowAction('ha.arm', 'ha-arm', {}),
    }
  const lost = forecasts
    .flatMap(({ sid, outcome }) => (outcome === 'inactive' ? [] : (ha.guests[sid] ?? [])))
    .find(({ node }) => isOffline(node))
  if (lost) return { headline: say('ha.head-lost', { name: lost.name, node: lost.node }), lead: sayState(ha, lost) }
  for (const outcome of ['stays-off', 'uncertain', 'unknown'] as const) {
    const found = forecasts.filter((forecast) => forecast.outcome === outcome)
    const lead = found.length === 1 && found[0]?.reasons[0]
    if (found.length > 0)
      return {
        headline: say(`ha.would-${outcome}`, {
          names: namesOf(
            ha,
            found.map(({ sid }) => sid),
          ),
        }),
        ...(lead && { lead }),
      }
  }
  const count = forecasts.filter(({ outcome }) => outcome === 'restarts').length
  return { headline: count === 0 ? say('ha.head-none') : say('ha.head-protected', { count }) }
}

export const resourceList: ListView = {
  ...haPage,
  purpose: 'ha.purpose',
  columns: ['column.state', 'column.failover'],
  addLabel: 'ha.add',
  // The headline already reports an error state and disarmed HA, with their repairs.
  rules: [
    'ha-service-stuck',
    'ha-request-unfulfilled',
    'ha-guest-on-local-storage',
    'ha-master-missing',
    'ha-manager-of-node-dead',
    'ha-with-two-nodes',
  ],
  headline: async (_, context) => headlineOf(await readHaForList(context), context),
  async describe({ id: sid }, context) {
    const ha = await readHaForList(context)
    const [guest, actions] = [ha.guests[sid], actionsOf(ha, sid)]
    if (!guest) return { actions, state: rowState('unknown', say('check.guest-missing')) }
    const isManaged = sid in ha.resources
    const { outcome, nodes, reasons } = forecastFailover(
      isManaged ? ha : withEntry(ha, 'resources', { id: sid, to: {} }),
      sid,
    )
    const hasFailed = ha.nodes.some(({ name, online }) => name === guest.node && !online)
    const params = { node: guest.node, ...eitherOf(nodes) }
    const failure = guest.state === 'error' ? await readLastFailure(ha, guest, context) : null
    return {
      ...(failure && { failedTask: failure.upid }),
      name: guest.name === String(guest.vmid) ? sid : `${guest.name} (${guest.vmid})`,
      guests: [guest.vmid],
      meaning: [isManaged ? sayState(ha, guest) : say('ha.state-unmanaged', params), ...reasons],
      state:
        isManaged || outcome === 'inactive'
          ? rowState(
              guest.state === 'error' ? 'critical' : marks[outcome],
              say(hasFailed ? `failover.${outcome}` : `ha.row-${outcome}`, params),
            )
          : rowState(outcome === 'restarts' ? 'ok' : 'off', say(`ha.could-${outcome}`, params)),
      actions,
    }
  },
}
