import type { GuestRow, NodeRow } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { nodeStateDisplay, useClusterId } from '../../cluster/index.ts'
import { formatCount } from '../../format/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { UntrustedText, StatusLabel } from '../../ui/index.ts'
import { stateFilters } from './filter.ts'
import type { Grouping } from './sort-and-group.ts'

const nameClass = 'text-base font-semibold text-ink'

export type GroupHeadProps = {
  group: string
  members: readonly GuestRow[]
  grouping: Grouping
  node: NodeRow | undefined
}

/** A group's name, its size, and why its values are unknown when they are. */
export function GroupHead({ group, members, grouping, node }: GroupHeadProps) {
  const t = useT()
  const said = node && grouping === 'node' ? nodeStateDisplay(node, t) : null
  return (
    <span className="flex flex-wrap items-baseline gap-x-2.5 gap-y-0.5">
      <GroupName group={group} grouping={grouping} />
      <span className="text-ink-3">
        {t('guests:groupCount', { count: members.length, all: formatCount(members.length) })}
      </span>
      {said && said.mark !== 'ok' && (
        <StatusLabel mark={said.mark} tone={said.tone}>
          {said.word}
          {said.reason !== null && `: ${said.reason}`}
        </StatusLabel>
      )}
    </span>
  )
}

function GroupName({ group, grouping }: { group: string; grouping: Grouping }) {
  const t = useT()
  const cluster = useClusterId()
  if (group === '') return <span className={nameClass}>{t(grouping === 'tag' ? 'guests:noTag' : 'guests:noPool')}</span>
  const state = grouping === 'state' ? stateFilters.find((filter) => filter === group) : undefined
  if (state) return <span className={nameClass}>{t(`guests:state-${state}`)}</span>
  if (grouping !== 'node')
    return (
      <span className={nameClass}>
        <UntrustedText text={group} max={63} />
      </span>
    )
  return (
    <Link {...paths.node(cluster, group)} className={`${nameClass} link-quiet`}>
      <UntrustedText text={group} max={63} />
    </Link>
  )
}
