import type { Session, SessionState } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { useSession } from '../../api/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { KeyValues, SpiritLevel, PageHead, Section, StatusLabel } from '../../ui/index.ts'
import { ClusterCopyCommand, ClusterCopyDownload } from '../../world-file/index.ts'
import { ServerSections } from './ServerSections.tsx'

export function AboutPage() {
  const t = useT()
  const state = useSession()
  const version = state?.version ?? '?'
  return (
    <>
      <PageHead
        title={t('about:title')}
        size="headline"
        lead={t('about:lead')}
        aside={
          <p>
            {t('about:version')} {version}
          </p>
        }
      />
      <SpiritLevel worst="fine" label={t('about:fineWord')} />
      {state?.session?.admin && state.session.mode === 'signed-in' && <ServerSections />}
      {state?.session?.mode === 'signed-in' && <Copies state={state} session={state.session} />}
      <Section label={t('about:read')}>
        <div className="grid content-start gap-2 max-w-[68ch]">
          <p>{t('about:fine')}</p>
          <p>{t('about:unknown')}</p>
          <p>{t('about:age')}</p>
        </div>
      </Section>
      <Section label={t('about:marks')} small={t('about:marksSmall')}>
        <p className="flex flex-wrap gap-x-5.5 gap-y-2 text-sm">
          <StatusLabel mark="run">{t('facts:guest-running')}</StatusLabel>
          <StatusLabel mark="stop">{t('facts:guest-stopped')}</StatusLabel>
          <StatusLabel mark="off">{t('about:stoppedOnPurpose')}</StatusLabel>
          <StatusLabel mark="paused">{t('about:pausedWord')}</StatusLabel>
          <StatusLabel mark="busy">{t('about:working')}</StatusLabel>
          <StatusLabel mark="template">{t('facts:guestTemplate')}</StatusLabel>
          <StatusLabel mark="ok">{t('about:fineWord')}</StatusLabel>
          <StatusLabel mark="notice">{t('about:notice')}</StatusLabel>
          <StatusLabel mark="warn">{t('about:warning')}</StatusLabel>
          <StatusLabel mark="critical">{t('about:critical')}</StatusLabel>
          <StatusLabel mark="unknown">{t('facts:guest-unknown')}</StatusLabel>
          <StatusLabel mark="frozen">{t('about:frozen')}</StatusLabel>
        </p>
      </Section>
      <Section label={t('about:keys')}>
        <KeyValues
          rows={[
            { label: 'Ctrl K, ⌘ K', value: t('about:keyFind') },
            { label: 'Tab', value: t('about:keyMove') },
            { label: 'Esc', value: t('about:keyClose') },
          ]}
        />
      </Section>
      <Section label={t('about:api')}>
        <div className="grid max-w-[68ch] content-start justify-items-start gap-2">
          <p>{t('about:apiWhat')}</p>
          <Link className="link tap" {...paths.apiReference()}>
            {t('about:apiReference')}
          </Link>
        </div>
      </Section>
      <Section label={t('about:safe')}>
        <div className="grid content-start gap-2 max-w-[68ch]">
          <p>{t('about:safe1')}</p>
          <p>{t('about:safe2')}</p>
          <p>{t('about:safe3')}</p>
        </div>
      </Section>
    </>
  )
}

/** One file for each cluster that this user is signed in to. */
function Copies({ state, session }: { state: SessionState; session: Session }) {
  const t = useT()
  const own = state.clusters.filter(({ id }) => session.clusters.includes(id))
  return (
    <Section label={t('copy:title')}>
      <div className="grid max-w-[68ch] content-start justify-items-start gap-4">
        <p>{t('copy:what')}</p>
        {own.map(({ id, name }) => (
          <ClusterCopyDownload key={id} cluster={id} {...(own.length > 1 && { name })} />
        ))}
        <ClusterCopyCommand />
      </div>
    </Section>
  )
}
