import type { NodeLoss, NodeRow } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { currentAppPath, q, toApiError, useSession, signInHere } from '../../api/index.ts'
import { ErrorNotice, useClusterId } from '../../cluster/index.ts'
import { formatMoment } from '../../format/index.ts'
import { useSpeech, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { toSearch } from '../../runs/index.ts'
import { ButtonLink, inSentence, Loading, Notice, Section, Step, Steps } from '../../ui/index.ts'
import { useNetworkChange } from '../findings/index.ts'
import { ChangedMeanwhile } from './ChangedMeanwhile.tsx'
import { HaRecovery } from './HaRecovery.tsx'
import { canStart, isGone, isManaged, spread } from './lost-guest.ts'
import { LostGuests } from './LostGuests.tsx'

/**
 * The page content for an unresponsive node: the recovery steps in order, and the recovery options for each of its
 * guests.
 */
export function LostNode({ node }: { node: NodeRow }) {
  const t = useT()
  const cluster = useClusterId()
  const signedIn = useSession()?.session?.mode === 'signed-in'
  const { data, error, refetch } = useQuery({
    ...q('readNodeLoss', { params: { cluster, node: node.name } }),
    enabled: signedIn,
    refetchInterval: 20_000,
    // The response of an earlier outage must not be shown for this one.
    gcTime: 0,
  })
  const isReturning = useNetworkChange(node.name)?.isReturning
  // The problem shown above says to wait, and the node's guests may still be running.
  if (isReturning) return null
  if (!signedIn)
    return (
      <Section label={t('node:lostTodo')}>
        <Link {...paths.signIn({ cluster, from: currentAppPath() })} onClick={signInHere} className="link">
          {t('shell:signIn')}
        </Link>
      </Section>
    )
  if (!data)
    return (
      <Section label={t('node:lostTodo')}>
        {error ? <ErrorNotice error={toApiError(error)} onAgain={() => void refetch()} /> : <Loading rows={4} />}
      </Section>
    )
  return (
    <>
      {node.ghost ? <Leftover node={node.name} loss={data} /> : <WhatToDo node={node.name} loss={data} />}
      {data.since !== null && <ChangedMeanwhile node={node.name} since={data.since} isRemoved={node.ghost} />}
      <LostGuests node={node.name} loss={data} ghost={node.ghost} />
    </>
  )
}

type Props = { node: string; loss: NodeLoss }

function WhatToDo({ node, loss }: Props) {
  const { t, locale } = useSpeech()
  const cluster = useClusterId()
  const { life, since, quorate, guests, stopped } = loss
  // Guests that were off stay off.
  const able = guests.filter((guest) => guest.ran === true && canStart(guest))
  const managed = guests.filter(({ ha }) => isManaged(ha))
  const name = inSentence(node)
  return (
    <Section
      label={t('node:lostTodo')}
      heavy
      small={since === null ? null : t('node:lostSince', { time: formatMoment(since, locale) })}
    >
      {!isGone(life) && <Notice tone="warn">{t('node:lostAlive', { node: name })}</Notice>}
      {quorate === false && (
        <Notice tone="critical">
          {t('node:lostNoQuorum')}{' '}
          <Link {...paths.quorum(cluster)} className="link">
            {t('cluster:toQuorum')}
          </Link>
        </Notice>
      )}
      <Steps>
        <Step number={1} variant="now" title={t('node:lostBack', { node: name })}>
          {life === 'silent' && <p className="text-ink-2">{t('node:lostBackWhy')}</p>}
          {life === 'reinstalled' && <p className="text-ink-2">{t('node:lostReinstalled', { node: name })}</p>}
          {!isGone(life) && (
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
                  toSearch({ runbook: 'node-start-service', input: { node, service: stopped } }),
                )}
              >
                {t('node:lostServiceDo', { service: stopped })}
              </ButtonLink>
            </div>
          )}
          {life === 'silent' && (
            <div className="pt-3">
              <ButtonLink wrap {...paths.planRun(cluster, toSearch({ runbook: 'node-wake', input: { node } }))}>
                {t('node:lostWake')}
              </ButtonLink>
            </div>
          )}
        </Step>
        {managed.length > 0 && (
          <Step number={2} title={t('node:lostHa', { count: managed.length })}>
            <HaRecovery alive={loss.alive} />
          </Step>
        )}
        <Step number={managed.length > 0 ? 3 : 2} title={t('node:lostElsewhere')}>
          <p className="text-ink-2">{t('node:lostElsewhereWhy', { node: name })}</p>
          {able.length > 1 && isGone(life) && quorate === true && (
            <div className="pt-3">
              <ButtonLink
                wrap
                variant="primary"
                {...paths.planRun(
                  cluster,
                  toSearch({
                    runbook: 'node-start-elsewhere',
                    input: { node, guests: spread(able) },
                  }),
                )}
              >
                {t('node:lostStartAll', { count: able.length })}
              </ButtonLink>
            </div>
          )}
        </Step>
        <Step number={managed.length > 0 ? 4 : 3} variant="late" title={t('node:lostRemove', { node: name })}>
          <p className="text-ink-2">{t('node:lostRemoveWhy', { node: name })}</p>
          {isGone(life) && quorate === true && (
            <div className="pt-3">
              <ButtonLink wrap {...paths.planRun(cluster, toSearch({ runbook: 'node-remove', input: { node } }))}>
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
function Leftover({ node, loss: { life, quorate } }: Props) {
  const t = useT()
  const cluster = useClusterId()
  const name = inSentence(node)
  return (
    <Section label={t('node:lostTodo')} heavy>
      {!isGone(life) && <Notice tone="critical">{t('node:ghostAlive', { node: name })}</Notice>}
      {life === 'reinstalled' && <Notice tone="warn">{t('node:ghostReinstalled', { node: name })}</Notice>}
      <Steps>
        <Step number={1} variant="now" title={t('node:ghostGuests')}>
          <p className="text-ink-2">{t('node:ghostGuestsWhy')}</p>
        </Step>
        <Step number={2} title={t('node:ghostFolder')}>
          <p className="text-ink-2">{t('node:ghostFolderWhy', { node: name })}</p>
          {isGone(life) && quorate === true && (
            <div className="pt-3">
              <ButtonLink
                wrap
                {...paths.planRun(cluster, toSearch({ runbook: 'node-folder-remove', input: { node } }))}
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
