import { useQuery } from '@tanstack/react-query'
import type { LinkOptions } from '@tanstack/react-router'
import { apiQuery, useIsClusterAdmin } from '../../api/index.ts'
import { useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { ButtonLink, PageHead, Section, StatusLabel } from '../../ui/index.ts'

/** The end of the first set-up: two optional additions. */
export function WelcomePage() {
  const t = useT()
  const cluster = useClusterId()
  const enabled = useIsClusterAdmin(cluster)
  // Only what another page has read: the first reading creates the key, after which only root@pam can add clusters.
  const ssh = useQuery({ ...apiQuery('readChannel', { params: { cluster } }), enabled: false }).data
  const targets = useQuery({ ...apiQuery('listTargets'), enabled }).data
  const hasSsh = ssh?.nodes.some(({ state }) => state === 'proven') ?? false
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
