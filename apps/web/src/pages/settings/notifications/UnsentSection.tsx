import type { NotificationTarget, ProblemGroup } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { useState } from 'react'
import { api, invalidate, apiQuery, useSubmit } from '../../../api/index.ts'
import { badgeKindBySeverity, FormError, translateRuleString } from '../../../cluster/index.ts'
import { useT } from '../../../messages/index.ts'
import { paths } from '../../../routes/index.ts'
import {
  Button,
  cleanText,
  Disclosure,
  Entries,
  Entry,
  StatusListItem,
  StatusList,
  UntrustedText,
  WithRuleStrings,
  Section,
  UnknownValue,
} from '../../../ui/index.ts'

type Props = {
  targets: readonly Pick<NotificationTarget, 'id' | 'name'>[]
  /** The cluster names, by id. */
  clusters: ReadonlyMap<string, string>
  when: (at: number) => string
}

/** The open problems that were not sent to a target, each with its reason. */
export function UnsentSection({ targets, clusters, when }: Props) {
  const t = useT()
  const query = useQuery({ ...apiQuery('listProblemFates'), refetchInterval: 5000 })
  const [released, setReleased] = useState<readonly string[]>([])
  const groups = (query.data ?? []).filter(({ delivery }) => delivery !== 'sent')
  const waiting = groups.filter(({ delivery }) => delivery === 'preexisting')
  const held = [...new Set([...waiting.map(({ cluster }) => cluster), ...released])]
  const unknown = query.isError && query.data === undefined
  if (groups.length + held.length === 0 && !unknown) return null
  const nameOf = (cluster: string) => cleanText(clusters.get(cluster) ?? cluster, 60).plain
  return (
    <Section label={t('notifications:unsent')}>
      {unknown && <UnknownValue why={t('notifications:unsentUnknown')} />}
      <Entries>
        {held.map((cluster) => (
          <Held
            key={cluster}
            cluster={{ id: cluster, name: nameOf(cluster) }}
            groups={waiting.filter((group) => group.cluster === cluster)}
            when={when}
            onSent={() => setReleased([...released, cluster])}
          />
        ))}
        {targets.map(({ id, name }) => {
          const own = groups.filter(({ target }) => target === id)
          return (
            own.length > 0 && (
              <Entry key={id}>
                <p className="font-medium">
                  <UntrustedText text={name} max={60} />
                </p>
                {own.map((group) => (
                  <Group
                    key={`${group.cluster} ${group.delivery}`}
                    group={group}
                    cluster={clusters.size > 1 ? nameOf(group.cluster) : null}
                    when={when}
                  />
                ))}
              </Entry>
            )
          )
        })}
      </Entries>
    </Section>
  )
}

type HeldProps = {
  cluster: { id: string; name: string }
  /** The held problems, one group per target; empty once they are sent. */
  groups: readonly ProblemGroup[]
  when: Props['when']
  onSent: () => void
}

/** Problems that are older than the connection. The button stays after it was pressed, so that the keyboard focus is not lost. */
function Held({ cluster: { id, name }, groups, when, onSent }: HeldProps) {
  const t = useT()
  const submit = useSubmit(async () => {
    await api.tellNow({ params: { cluster: id } })
    onSent()
    await invalidate('listProblemFates')
  })
  const count = Math.max(0, ...groups.map((group) => group.count))
  const until = Math.max(0, ...groups.map((group) => group.until ?? 0))
  return (
    <Entry
      aside={
        <Button busy={submit.busy} off={count === 0 ? '' : null} onClick={() => submit.run()}>
          {t('notifications:sendNow')}
        </Button>
      }
    >
      <div role="status">
        <p className="font-medium">
          {count === 0
            ? t('notifications:heldNone', { cluster: name })
            : t('notifications:held', { count, cluster: name, time: when(until) })}
        </p>
        <p className="text-sm text-ink-2">{t(count === 0 ? 'notifications:heldSent' : 'notifications:heldWhy')}</p>
      </div>
      <FormError error={submit.error} />
    </Entry>
  )
}

type GroupProps = { group: ProblemGroup; cluster: string | null; when: Props['when'] }

function Group({ group, cluster, when }: GroupProps) {
  const t = useT()
  const { delivery, until, count } = group
  const why = t(`notifications:delivery-${delivery === 'sent' ? 'due' : delivery}`, {
    time: until === null ? '' : when(until),
  })
  return (
    <Disclosure summary={`${cluster === null ? '' : `${cluster}: `}${t('notifications:unsentSome', { count, why })}`}>
      <WithRuleStrings rows={2}>
        <Headlines group={group} />
      </WithRuleStrings>
    </Disclosure>
  )
}

function Headlines({ group: { cluster, count, problems } }: Pick<GroupProps, 'group'>) {
  const t = useT()
  const more = count - problems.length
  return (
    <>
      <StatusList>
        {problems.map(({ id, rule, severity, params }) => (
          <StatusListItem key={id} mark={badgeKindBySeverity[severity]}>
            <Link className="link" {...paths.finding(cluster, id)}>
              {translateRuleString(t, rule, 'says', params)}
            </Link>
          </StatusListItem>
        ))}
      </StatusList>
      {more > 0 && <p className="text-sm text-ink-2">{t('notifications:unsentMore', { count: more })}</p>}
    </>
  )
}
