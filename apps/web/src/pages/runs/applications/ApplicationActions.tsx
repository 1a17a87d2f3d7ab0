import type { ApplicationDetails, ApplicationUpdateRecord, RunReply } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { useRouter } from '@tanstack/react-router'
import { type ActionTarget, usePerformAction } from '../../../actions/index.ts'
import { apiQuery, useSubmit } from '../../../api/index.ts'
import { FormError, useClusterId } from '../../../cluster/index.ts'
import { useT } from '../../../messages/index.ts'
import { paths } from '../../../routes/index.ts'
import { startIfHarmless, toPlanSearch, translateRunMessage, useOfferedRunbooks } from '../../../runs/index.ts'
import { Button, buttonClass, ButtonLink, CopyButton, Icon, Menu } from '../../../ui/index.ts'
import { reportOf, scheduleLink, type UpdateStory, type Verdict, versionsOf } from '../../applications/index.ts'
import { linkToNextRun } from '../result/next-runs.ts'

/** The ways back from an update: the `whole` guest, or the `images` alone. */
export function useWaysBack(run: RunReply, application?: ApplicationDetails, record?: ApplicationUpdateRecord) {
  const t = useT()
  const cluster = useClusterId()
  const offered = useOfferedRunbooks()
  const isBackup = record?.coverage?.method === 'backup'
  // Only the update's own run knows its backup.
  const update = useQuery({
    ...apiQuery('readRun', { params: { cluster, run: String(record?.run ?? run.id) } }),
    enabled: isBackup,
  })
  if (!application || !record || !offered.has('application-rollback')) return { whole: null, images: null }
  const input = { vmid: application.vmid, name: application.name, label: record.label }
  const planOf = (more: { imagesOnly?: true }) =>
    paths.planRun(cluster, toPlanSearch({ runbook: 'application-rollback', input: { ...input, ...more } }))
  if (!record.hasWayBack) {
    // A rollback is only complete once the tags name the old images.
    const isIncomplete = record.rollback !== null && !record.areTagsBack && application.last?.run === record.run
    return { whole: null, images: isIncomplete || record.hasOldImages ? planOf({ imagesOnly: true }) : null }
  }
  const restore = update.data?.next.find(({ runbook }) => runbook === 'guest-restore')
  const fromBackup = restore && { label: translateRunMessage(t, restore.title), link: linkToNextRun(cluster, restore) }
  return {
    whole: isBackup ? (fromBackup ?? null) : { label: t('applications:rollback'), link: planOf({}) },
    images: planOf({ imagesOnly: true }),
  }
}

type Decision = 'application-recheck' | 'application-keep'
type Props = {
  application: ApplicationDetails
  story: UpdateStory
  verdict: Verdict
  needsDecision: boolean
  headline: { head: string; leads: string[] }
  waysBack: ReturnType<typeof useWaysBack>
}

/** Beside the headline of an application's update. */
export function ApplicationActions({
  application,
  story,
  verdict,
  needsDecision,
  headline,
  waysBack: { whole, images },
}: Props) {
  const t = useT()
  const cluster = useClusterId()
  const offered = useOfferedRunbooks()
  const router = useRouter()
  const { perform } = usePerformAction()
  const { vmid, name, webPage, last } = application
  const { record } = story
  const isLatest = last?.run === record.run
  const page = webPage ?? record.checkedPage
  const { to } = versionsOf(record)
  // Its own page shows the new state, and the plan's page whatever is in the way.
  const decide = useSubmit(async (runbook: Decision) => {
    const request = { runbook, input: { vmid, name, label: record.label } }
    const id = await startIfHarmless(cluster, request)
    await (id === null
      ? router.navigate(paths.planRun(cluster, toPlanSearch(request)))
      : router.navigate(paths.run(cluster, id)))
  })
  const decision = (runbook: Decision, label: string) =>
    offered.has(runbook) && (
      <Button wrap busy={decide.busy} onClick={() => decide.run(runbook)}>
        {label}
      </Button>
    )
  const item = (label: string, target: ActionTarget) => ({ label, onChoose: () => perform({ label, target }) })
  const items = [
    ...(images
      ? [{ ...item(t('applications:imagesOnly'), { link: images }), hint: t('applications:imagesOnlyWhy') }]
      : []),
    ...(page !== null && needsDecision ? [item(t('run:openPage'), { url: page })] : []),
    item(t('applications:detailsOf', { name: story.name }), { link: paths.application(cluster, String(vmid), name) }),
    item(t('run:goTo', { place: t('shell:updates') }), { link: paths.updates(cluster) }),
  ]
  return (
    <div className="flex flex-wrap items-center gap-2 sm:justify-end">
      {needsDecision && whole && (
        <ButtonLink wrap variant="primary" {...whole.link}>
          {whole.label}
        </ButtonLink>
      )}
      {verdict === 'open' && isLatest && (
        <>
          {decision('application-recheck', t('applications:recheck'))}
          {decision('application-keep', to ? t('applications:keep', { version: to }) : t('applications:keepNew'))}
        </>
      )}
      {verdict === 'undone' &&
        record.restoredAt === null &&
        isLatest &&
        decision('application-recheck', t('applications:recheck'))}
      {!needsDecision && page !== null && (
        <a href={page} target="_blank" rel="noopener noreferrer" className={buttonClass({ variant: 'primary' })}>
          {t('run:openPage')} <Icon name="web" size={14} />
        </a>
      )}
      {verdict === 'working' && offered.has('application-update') && (
        <ButtonLink {...scheduleLink(cluster, application)}>{t('applications:weekly')}</ButtonLink>
      )}
      {verdict === 'undone' && <CopyButton plain text={reportOf(story, headline)} label={t('diagnose:copyReport')} />}
      <Menu label={t('applications:menuOf', { name: story.name })} groups={() => [{ items }]} />
      <FormError error={decide.error} />
    </div>
  )
}
