import type { NodeLoss, NodeRow } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { type ReactNode, useEffect } from 'react'
import { currentAppPath, apiQuery, useSession, openSignInDialog } from '../../api/index.ts'
import { useCluster, useClusterId, QueryBoundary } from '../../cluster/index.ts'
import { formatDateTime } from '../../format/index.ts'
import { useLocale, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { confirmRun, toPlanSearch } from '../../runs/index.ts'
import { Button, ButtonLink, sanitizeInlineName, Notice, Section, Step, Steps } from '../../ui/index.ts'
import { useNetworkChange } from '../findings/index.ts'
import { ChangesWhileOffline } from './ChangesWhileOffline.tsx'
import { HaRecovery } from './HaRecovery.tsx'
import { canStartElsewhere, isNodeInstallationGone, isHaManaged, assignTargetNodes } from './lost-guest.ts'
import { LostGuests } from './LostGuests.tsx'

/**
 * The page content for an unresponsive node: the recovery steps in order, and the recovery options for each of its
 * guests.
 */
export function LostNode({ node }: { node: NodeRow }) {
  const t = useT()
  const cluster = useClusterId()
  const signedIn = useSession()?.session?.mode === 'signed-in'
  const query = useQuery({
    ...apiQuery('readNodeLoss', { params: { cluster, node: node.name } }),
    enabled: signedIn,
    refetchInterval: 20_000,
    // The response of an earlier outage must not be shown for this one.
    gcTime: 0,
  })
  const { data, error, refetch } = query
  const quorum = useCluster().clusterStatus?.quorum.state ?? 'unknown'
  const quorate = quorum === 'unknown' ? null : quorum !== 'lost'
  const isOutdated = data !== undefined && data.quorate !== quorate
  useEffect(() => {
    if (isOutdated) void refetch()
  }, [isOutdated, refetch])
  const isReturning = useNetworkChange(node.name)?.isReturning
  // The problem shown above says to wait, and the node's guests may still be running.
  if (isReturning) return null
  if (!signedIn)
    return (
      <Section label={t('node:lostTodo')}>
        <Link {...paths.signIn({ cluster, from: currentAppPath() })} onClick={openSignInDialog} className="link">
          {t('shell:signIn')}
        </Link>
      </Section>
    )
  // Every plan checks for itself, so the steps can be offered without knowing the guests.
  if (!data && error && !node.ghost)
    return (
      <>
        <WhatToDo
          node={node.name}
          loss={{ life: 'silent', since: node.downSince, quorate, unread: [], alive: [], guests: [] }}
        />
        <QueryBoundary query={query} />
      </>
    )
  if (!data)
    return (
      <Section label={t('node:lostTodo')}>
        <QueryBoundary query={query} rows={4} />
      </Section>
    )
  const Recovery = node.ghost ? Leftover : WhatToDo
  return (
    <>
      <Recovery node={node.name} loss={data}>
        <LostGuests node={node.name} loss={data} ghost={node.ghost} />
      </Recovery>
      {data.since !== null && data.life !== 'reinstalled' && (
        <ChangesWhileOffline node={node.name} since={data.since} isRemoved={node.ghost} />
      )}
    </>
  )
}

/** `children`: the node's guests. */
type Props = { node: string; loss: NodeLoss; children?: ReactNode }

function WhatToDo({ node, loss, children }: Props) {
  const { t, locale } = useLocale()
  const cluster = useClusterId()
  const { life, since, quorate, guests, stopped } = loss
  // To lower the expected votes, the user has confirmed that this node stays off.
  const staysOff = useCluster().clusterStatus?.quorum.expectedLowered === true && life === 'silent'
  // Guests that were off stay off.
  const able = guests.filter((guest) => guest.ran === true && canStartElsewhere(guest))
  const managed = guests.filter(({ ha }) => isHaManaged(ha))
  const name = sanitizeInlineName(node)
  return (
    <Section
      label={t('node:lostTodo')}
      heavy
      small={since === null ? null : t('node:lostSince', { time: formatDateTime(since, locale) })}
    >
      {!isNodeInstallationGone(life) && <Notice tone="warn">{t('node:lostAlive', { node: name })}</Notice>}
      {quorate === false && (
        <Notice tone="critical">
          {t('node:lostNoQuorum')}{' '}
          <Link {...paths.cluster(cluster, 'quorum')} className="link">
            {t('cluster:toQuorum')}
          </Link>
        </Notice>
      )}
      <Steps>
        <Step number={1} {...(!staysOff && { variant: 'now' })} title={t('node:lostBack', { node: name })}>
          {life === 'silent' && <p className="text-ink-2">{t('node:lostBackWhy')}</p>}
          {life === 'reinstalled' && <p className="text-ink-2">{t('node:lostReinstalled', { node: name })}</p>}
          {!isNodeInstallationGone(life) && (
            <p className="text-ink-2">
              {stopped ? t('node:lostService', { service: stopped }) : t('node:lostAliveWhy')}
            </p>
          )}
          {stopped && (
            <div className="pt-3">
              <ButtonLink
                wrap
                variant="primary"
                {...paths.planRun(
                  cluster,
                  toPlanSearch({ runbook: 'node-start-service', input: { node, service: stopped } }),
                )}
              >
                {t('node:lostServiceDo', { service: stopped })}
              </ButtonLink>
            </div>
          )}
          {life === 'silent' && (
            <div className="pt-3">
              <Button
                wrap
                variant={staysOff ? 'plain' : 'primary'}
                onClick={() => confirmRun(cluster, { runbook: 'node-wake', input: { node } }, t('node:lostWake'))}
              >
                {t('node:lostWake')}
              </Button>
            </div>
          )}
        </Step>
        {managed.length > 0 && (
          <Step number={2} title={t('node:lostHa', { count: managed.length })}>
            <HaRecovery alive={loss.alive} />
          </Step>
        )}
        <Step number={managed.length > 0 ? 3 : 2} {...(staysOff && { variant: 'now' })} title={t('node:lostElsewhere')}>
          <p className="text-ink-2">{t('node:lostElsewhereWhy', { node: name })}</p>
          {able.length > 1 && isNodeInstallationGone(life) && quorate === true && (
            <div className="pt-3">
              <ButtonLink
                wrap
                {...paths.planRun(
                  cluster,
                  toPlanSearch({
                    runbook: 'node-start-elsewhere',
                    input: { node, guests: assignTargetNodes(able) },
                  }),
                )}
              >
                {t('node:lostStartAll', { count: able.length })}
              </ButtonLink>
            </div>
          )}
          {children}
        </Step>
        <Step number={managed.length > 0 ? 4 : 3} variant="late" title={t('node:lostRemove', { node: name })}>
          <p className="text-ink-2">{t('node:lostRemoveWhy', { node: name })}</p>
          {isNodeInstallationGone(life) && quorate === true && (
            <div className="pt-3">
              <ButtonLink wrap {...paths.planRun(cluster, toPlanSearch({ runbook: 'node-remove', input: { node } }))}>
                {t('node:lostRemoveDo')}
              </ButtonLink>
            </div>
          )}
        </Step>
      </Steps>
    </Section>
  )
}

/** The clean-up of a removed node: its guests are moved or removed one by one, and then its directory. */
function Leftover({ node, loss: { life, quorate }, children }: Props) {
  const t = useT()
  const cluster = useClusterId()
  const name = sanitizeInlineName(node)
  return (
    <Section label={t('node:lostTodo')} heavy>
      {!isNodeInstallationGone(life) && <Notice tone="critical">{t('node:ghostAlive', { node: name })}</Notice>}
      {life === 'reinstalled' && <Notice tone="warn">{t('node:ghostReinstalled', { node: name })}</Notice>}
      <Steps>
        <Step number={1} variant="now" title={t('node:ghostGuests')}>
          <p className="text-ink-2">{t('node:ghostGuestsWhy')}</p>
          {children}
        </Step>
        <Step number={2} title={t('node:ghostFolder')}>
          <p className="text-ink-2">{t('node:ghostFolderWhy', { node: name })}</p>
          {isNodeInstallationGone(life) && quorate === true && (
            <div className="pt-3">
              <ButtonLink
                wrap
                {...paths.planRun(cluster, toPlanSearch({ runbook: 'node-folder-remove', input: { node } }))}
              >
                {t('node:ghostFolderDo')}
              </ButtonLink>
            </div>
          )}
        </Step>
      </Steps>
    </Section>
  )
}
