import type { ResourceRow, TranslatableMessage } from '@steward/contracts'
import { editAction, rowAction, rowState, say, type ListView } from '../resource/index.ts'
import { namesOf, type HaCluster } from './cluster.ts'
import { eitherOf } from './forecast.ts'
import { activeGuestsOf, firstChoiceOf, parseGroup, resolveRule, type Rule } from './placement.ts'
import { readGroups, readHaForList } from './read.ts'
import { haPage } from './resource-list.ts'

function meaningOf(ha: HaCluster, rule: Rule): TranslatableMessage[] {
  const { keep, sids, isStrict, priorities } = rule
  const params = { names: namesOf(ha, sids), ...eitherOf([...priorities.keys()]) }
  if (keep !== 'nodes') return [say(`ha-rule.says-${keep}`, params)]
  if (rule.avoided)
    return [
      say(isStrict ? 'ha-rule.says-never' : 'ha-rule.says-avoid', { names: params.names, ...eitherOf(rule.avoided) }),
    ]
  const first = firstChoiceOf(rule)
  return [
    say(sids.length === 0 ? 'ha-group.unused' : isStrict ? 'ha-rule.says-only' : 'ha-rule.says-prefer', params),
    ...(first.length > 0 ? [say('ha-rule.says-first', eitherOf(first))] : []),
  ]
}

function stateOf(ha: HaCluster, { keep, sids, priorities }: Rule): ResourceRow['state'] {
  if (sids.some((sid) => !ha.guests[sid])) return rowState('unknown', say('resource.state-unread'))
  const guests = activeGuestsOf(ha, sids)
  const misplaced = guests.find((guest) =>
    keep === 'nodes'
      ? !priorities.has(guest.node)
      : guests.some((other) => other !== guest && (other.node === guest.node) === (keep === 'apart')),
  )
  if (misplaced) return rowState('warn', say('ha-rule.unmet', { name: misplaced.name, node: misplaced.node }))
  return guests.length > 0 ? rowState('ok', say('ha-rule.met')) : rowState('off', say('ha-rule.idle'))
}

export const ruleList: ListView = {
  ...haPage,
  purpose: 'ha-rule.purpose',
  columns: ['column.rule', 'column.now'],
  addLabel: 'ha-rule.add',
  exists: async (context) => (await readGroups(context)) === null,
  whyUnavailable: ({ guests }) => (guests.some(({ ha }) => ha !== null) ? null : say('ha-rule.no-guests')),
  async describe({ id, settings }, context) {
    const ha = await readHaForList(context)
    const rule = resolveRule(ha, id, settings)
    const isDisabled = settings['disable'] === '1'
    const applied = Object.hasOwn(ha.ruleErrors, id)
      ? rowState('warn', say('ha-rule.invalid'), ha.ruleErrors[id])
      : stateOf(ha, rule)
    return {
      meaning: meaningOf(ha, rule),
      state: isDisabled ? rowState('off', say('ha-rule.disabled')) : applied,
      actions: [
        editAction('ha-rule-edit', { rule: id }),
        rowAction(isDisabled ? 'ha-rule.enable' : 'ha-rule.disable', 'ha-rule-edit', { rule: id, enabled: isDisabled }),
        rowAction('resource.verb-remove', 'ha-rule-remove', { rule: id }),
      ],
    }
  },
}

export const groupList: ListView = {
  ...haPage,
  purpose: 'ha-group.purpose',
  columns: ['column.rule', 'column.now'],
  exists: async (context) => (await readGroups(context)) !== null,
  async describe({ id: group, settings }, context) {
    const ha = await readHaForList(context)
    const rule = parseGroup(ha, group, settings)
    return {
      meaning: meaningOf(ha, rule),
      state: stateOf(ha, rule),
      actions: [
        editAction('ha-group-edit', { group }),
        rowAction('resource.verb-remove', 'ha-group-remove', { group }),
      ],
    }
  },
}
