import { reachOf } from '@steward/verdicts'
import { useQueries, useQuery } from '@tanstack/react-query'
import type { LinkOptions } from '@tanstack/react-router'
import { apiQuery, useIsClusterAdmin } from '../../api/index.ts'
import { useClusterId, useNodes } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { BackupTokenSection } from '../../runs/index.ts'
import { ButtonLink, PageHead, Section, StatusLabel } from '../../ui/index.ts'

/** The end of the first set-up: the optional additions. */
export function WelcomePage() {
  const t = useT()
  const cluster = useClusterId()
  const enabled = useIsClusterAdmin(cluster)
  const nodes = useNodes().rows.filter((row) => reachOf(row).isMember)
  // `readChannel` would create the key, after which only root@pam can add clusters.
  const saved = useQueries({
    queries: nodes.map(({ name }) => ({
      ...apiQuery('listSavedSettings', { params: { cluster, node: name } }),
      enabled,
      staleTime: 0,
    })),
  })
  const targets = useQuery({ ...apiQuery('listTargets'), enabled }).data
  const hasSsh = saved.length > 0 && saved.every(({ data }) => data?.sshAccess === 'proven')
  const hasTarget = Boolean(targets?.length)
  return (
    <>
      <PageHead
        title={t('setup:welcomeTitle')}
        lead={t('setup:welcomeLead')}
        aside={
          <ButtonLink {...paths.overview(cluster)} variant="primary">
            {t('setup:welcomeSkip')}
          </ButtonLink>
        }
      />
      <Offer name="ssh" to={paths.nodeShell(cluster)} isDone={hasSsh} />
      <Offer name="notifications" to={paths.notifications()} isDone={hasTarget} />
      <BackupTokenSection />
    </>
  )
}

function Offer({ name, to, isDone }: { name: 'ssh' | 'notifications'; to: LinkOptions; isDone: boolean }) {
  const t = useT()
  return (
    <Section label={t(`setup:offer-${name}`)}>
      <div className="grid max-w-[68ch] justify-items-start gap-3">
        <p className="text-ink-2">{t(`setup:offerWhy-${name}`)}</p>
        {isDone ? (
          <StatusLabel mark="ok">{t('setup:offerDone')}</StatusLabel>
        ) : (
          <ButtonLink {...to}>{t(`setup:offerGo-${name}`)}</ButtonLink>
        )}
      </div>
    </Section>
  )
}
