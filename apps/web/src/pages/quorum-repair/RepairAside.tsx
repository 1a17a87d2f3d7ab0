import type { LostGuest, QuorumStatus } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import type { ReactNode } from 'react'
import { formatNameList, useClusterId, useGuests, useNodes } from '../../cluster/index.ts'
import { formatDateTime } from '../../format/index.ts'
import { useLocale, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { toPlanSearch } from '../../runs/index.ts'
import { CodeLine, sanitizeInlineName, Section, StatusList, StatusListItem } from '../../ui/index.ts'
import { canStartElsewhere, isHaManaged } from '../nodes/index.ts'
import { joinNames } from './join-names.ts'

const namesOf = (guests: readonly { name: string | null; id: string }[]): string[] =>
  guests.map(({ name, id }) => name ?? id)

/** `lost`: the guests of the offline nodes, which PVE's own list may no longer name. */
export function NodeList({ quorum, lost }: { quorum: QuorumStatus; lost: ReadonlyMap<string, readonly LostGuest[]> }) {
  const { t, locale } = useLocale()
  const cluster = useClusterId()
  const nodes = useNodes().rows
  const guests = useGuests().rows
  return (
    <Section
      bare
      label={t('quorum:nodes')}
      small={t('quorum:nodesVotes', { present: quorum.present ?? '?', total: quorum.expected ?? '?' })}
    >
      <StatusList>
        {quorum.votes.map(({ node, present }) => {
          const own = guests.filter((guest) => guest.node === node)
          const since = nodes.find(({ name }) => name === node)?.downSince
          const running = t('quorum:works-guests', { count: own.filter(({ state }) => state === 'running').length })
          return (
            <StatusListItem
              key={node}
              mark={present ? 'run' : 'critical'}
              small={present ? running : formatNameList(t, namesOf(lost.get(node) ?? own))}
            >
              <Link {...paths.node(cluster, node)} className="link-quiet font-medium">
                {sanitizeInlineName(node)}
              </Link>{' '}
              {present
                ? t('quorum:present')
                : since
                  ? t('quorum:back-since', { time: formatDateTime(since, locale) })
                  : t('quorum:gone')}
            </StatusListItem>
          )
        })}
      </StatusList>
    </Section>
  )
}

const Row = ({ small, children }: { small: string; children: ReactNode }) => (
  <li className="border-t border-line py-2 text-sm wrap-anywhere">
    {children}
    <span className="block text-xs text-ink-3">{small}</span>
  </li>
)

export function Afterwards({ guests, online }: { guests: readonly LostGuest[]; online: readonly string[] }) {
  const t = useT()
  const movable = guests.filter(canStartElsewhere)
  const managed = guests.filter(({ ha }) => isHaManaged(ha))
  const others = guests.filter((guest) => !guest.template && !movable.includes(guest) && !managed.includes(guest))
  const unknown = others.filter(({ local }) => local === null)
  const groups = [
    ['movable', movable],
    ['managed', managed],
    ['stranded', others.filter(({ local }) => local !== null)],
    ['unknown', unknown],
  ] as const
  const names = joinNames(t, online)
  return (
    <Section bare label={t('quorum:afterwards')}>
      <ul>
        {groups.map(
          ([kind, group]) =>
            group.length > 0 && (
              <Row key={kind} small={formatNameList(t, namesOf(group))}>
                {t(`quorum:after-${kind}`, { count: group.length, names })}
              </Row>
            ),
        )}
        <Row small={t('quorum:noUndoWhy', { names })}>{t('quorum:noUndo')}</Row>
      </ul>
    </Section>
  )
}

export function OtherWays({ offline, isQuorate }: { offline: readonly string[]; isQuorate: boolean }) {
  const t = useT()
  const cluster = useClusterId()
  return (
    <Section bare label={t('quorum:otherWays')}>
      <Way when={t('quorum:wayRunning')} verb={t('quorum:wayNetwork')}>
        <p>{t('quorum:step-networkWhy')}</p>
        <CodeLine command="corosync-cfgtool -s" />
      </Way>
      {!isQuorate && (
        <Way when={t('quorum:wayGone')} verb={t('quorum:wayRemove')}>
          {t('quorum:wayRemoveLater')}
        </Way>
      )}
      {isQuorate &&
        offline.map((node) => (
          <Link
            key={node}
            className={wayClass}
            {...paths.planRun(cluster, toPlanSearch({ runbook: 'node-remove', input: { node } }))}
          >
            {t('quorum:wayNodeGone', { node: sanitizeInlineName(node) })}{' '}
            <span className="link-action flex-none">{t('quorum:wayRemove')}</span>
          </Link>
        ))}
    </Section>
  )
}

const wayClass =
  'flex cursor-pointer items-center justify-between gap-3 border-t border-line py-2 text-sm wrap-anywhere touch:min-h-touch'

const Way = ({ when, verb, children }: { when: string; verb: string; children: ReactNode }) => (
  <details>
    <summary className={wayClass}>
      {when} <span className="link-action flex-none">{verb}</span>
    </summary>
    <div className="pb-3 text-sm text-ink-2">{children}</div>
  </details>
)
