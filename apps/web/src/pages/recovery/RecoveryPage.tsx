import type { RecoveryPlan } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { Link, useParams } from '@tanstack/react-router'
import { api, apiQuery, invalidate, toApiError, useSubmit } from '../../api/index.ts'
import { ErrorNotice, FormError, useClusterId } from '../../cluster/index.ts'
import { useLocale } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { Button, Crumbs, Icon, Loading, Notice, PageHead, sanitizeInlineName } from '../../ui/index.ts'
import { DownloadSection, ShareGuide } from '../settings/index.ts'
import { fullDate } from './full-date.ts'
import { RecoveryFacts } from './RecoveryFacts.tsx'
import { RecoverySteps } from './RecoverySteps.tsx'
import { SavedFiles } from './SavedFiles.tsx'

const isAtRisk = ({ copy: { state } }: RecoveryPlan): boolean => ['none', 'outdated', 'unknown'].includes(state)

/** What to do when a node's boot disk has failed. It is meant for paper, because Steward may be gone too. */
export function RecoveryPage() {
  const { t, locale } = useLocale()
  const cluster = useClusterId()
  const { node = '' } = useParams({ strict: false })
  const params = { cluster, node }
  const status = useQuery({ ...apiQuery('listSavedSettings', { params }), refetchInterval: 30_000 })
  const hasCopies = (status.data?.copies.length ?? 0) > 0
  const query = useQuery({
    ...apiQuery('readRecoveryPlan', { params }),
    enabled: hasCopies,
    // A download ends without an event in the page.
    refetchInterval: 5000,
  })
  const save = useSubmit(async () => {
    await api.saveNodeSettings({ params })
    await invalidate('listSavedSettings', 'readRecoveryPlan', 'readSavedSettings')
  })
  const [plan, error, failure] = [query.data, status.error ?? query.error, status.data?.failure]
  const name = sanitizeInlineName(node)
  const backup = (
    <div className="print:hidden">
      <DownloadSection />
      <ShareGuide />
    </div>
  )
  return (
    <div data-printable>
      <div className="print:hidden">
        <Crumbs label={t('shell:nodes')}>
          <Link {...paths.nodes(cluster)}>{t('shell:nodes')}</Link>
          <Icon name="right" size={12} />
          <Link {...paths.node(cluster, node, 'disks')}>{name}</Link>
        </Crumbs>
      </div>
      <PageHead
        title={t('recovery:title', { node: name })}
        size="headline"
        lead={plan && t('recovery:lead', { time: fullDate(plan.savedAt, locale) })}
        aside={
          <div className="flex flex-wrap content-start gap-2 sm:justify-end print:hidden">
            {status.data?.isPossible && (
              <Button busy={save.busy} onClick={() => save.run()}>
                {t('recovery:saveNow')}
              </Button>
            )}
            {plan && (
              <Button variant="primary" onClick={() => window.print()}>
                {t('recovery:print')}
              </Button>
            )}
          </div>
        }
      />
      <FormError error={save.error} />
      {failure && (
        <Notice tone="warn">
          {t(`reinstalled:failure-${failure.reason}`, { detail: sanitizeInlineName(failure.detail, 200) })}
        </Notice>
      )}
      {plan?.isFormer && <Notice tone="warn">{t('recovery:formerPlan')}</Notice>}
      {status.data && !hasCopies && (
        <Notice>{t(status.data.isPossible ? 'recovery:notYet' : 'recovery:needsToken')}</Notice>
      )}
      {!plan && error && (
        <ErrorNotice
          error={toApiError(error)}
          onAgain={() => void invalidate('listSavedSettings', 'readRecoveryPlan')}
        />
      )}
      {(status.isLoading || query.isLoading) && <Loading rows={8} />}
      {plan && (
        <>
          {isAtRisk(plan) && (
            <div className="pb-4">
              <Notice tone="warn">{t(`recovery:copy-${plan.copy.state}`)}</Notice>
            </div>
          )}
          {isAtRisk(plan) && backup}
          <div className="mt-3 grid grid-cols-1 gap-x-12 border-t-2 border-ink pt-2 md:grid-cols-2 print:grid-cols-2 print:gap-x-8">
            <RecoverySteps node={name} plan={plan} />
            <RecoveryFacts plan={plan} />
          </div>
          {!isAtRisk(plan) && backup}
          <div className="print:hidden">
            <SavedFiles node={node} savedAt={plan.savedAt} />
          </div>
        </>
      )}
    </div>
  )
}
