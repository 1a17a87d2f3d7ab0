import { useRouter } from '@tanstack/react-router'
import { formatMoment } from '../../format/index.ts'
import { useSpeech, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { LanguageChoice, ThemeChoice } from '../../shell/index.ts'
import { leave, useSession, useSubmit } from '../../api/index.ts'
import { ButtonLink, Button, Icon, KeyValues, PageHead, Quote, Section } from '../../ui/index.ts'
import { OwnSessions } from './OwnSessions.tsx'
import { FormError } from '../../facts/index.ts'

export function SettingsPage() {
  const { t, locale } = useSpeech()
  const state = useSession()
  const session = state?.session
  return (
    <>
      <PageHead title={t('settings:title')} />
      <Section label={t('settings:clusters')} small={t('settings:clustersAbout')} heavy>
        <ButtonLink {...paths.clusterSettings()}>
          {t('settings:clusters')}
          <Icon name="right" size={14} />
        </ButtonLink>
      </Section>
      <Section label={t('boards:title')} small={t('boards:about')}>
        <ButtonLink {...paths.boards()}>
          {t('boards:title')}
          <Icon name="right" size={14} />
        </ButtonLink>
      </Section>
      <Section label={t('notifications:title')} small={t('notifications:about')}>
        <ButtonLink {...paths.notifications()}>
          {t('notifications:title')}
          <Icon name="right" size={14} />
        </ButtonLink>
      </Section>
      <Section label={t('settings:certificate')} small={t('settings:certificateAbout')}>
        <ButtonLink {...paths.certificate()}>
          {t('settings:certificate')}
          <Icon name="right" size={14} />
        </ButtonLink>
      </Section>
      <Section label={t('ownData:title')} small={t('ownData:about')}>
        <ButtonLink {...paths.ownBackup()}>
          {t('ownData:title')}
          <Icon name="right" size={14} />
        </ButtonLink>
      </Section>
      <Section label={t('settings:audit')} small={t('settings:auditAbout')}>
        <ButtonLink {...paths.audit()}>
          {t('settings:audit')}
          <Icon name="right" size={14} />
        </ButtonLink>
      </Section>
      <Section label={t('about:updates')} small={t('about:updatesSmall')}>
        <ButtonLink {...paths.about()}>
          {t('about:updates')}
          <Icon name="right" size={14} />
        </ButtonLink>
      </Section>
      <Section label={t('settings:thisBrowser')}>
        <KeyValues
          rows={[
            { label: t('shell:language'), value: <LanguageChoice /> },
            { label: t('shell:theme'), value: <ThemeChoice /> },
          ]}
        />
      </Section>
      {session && (
        <Section label={t('settings:session')}>
          <div className="grid content-start gap-4">
            <KeyValues
              rows={[
                { label: t('settings:sessionUser'), value: <Quote text={session.user} /> },
                { label: t('settings:sessionMode'), value: t(`settings:mode-${session.mode}`) },
                { label: t('settings:sessionIdle'), value: formatMoment(session.idleExpiresAt, locale) },
                { label: t('settings:sessionEnds'), value: formatMoment(session.expiresAt, locale) },
                { label: t('settings:sessionOthers'), value: state.otherSessions },
              ]}
            />
            <OwnSessions />
            <LeaveButtons />
          </div>
        </Section>
      )}
    </>
  )
}

function LeaveButtons() {
  const t = useT()
  const router = useRouter()
  const submit = useSubmit(async (everywhere: boolean) => {
    await leave(everywhere, () => router.navigate(paths.signIn()))
  })
  return (
    <div className="flex flex-wrap items-center gap-2">
      <Button busy={submit.busy} onClick={() => submit.run(false)}>
        {t('shell:signOut')}
      </Button>
      <Button busy={submit.busy} onClick={() => submit.run(true)}>
        {t('shell:signOutEverywhere')}
      </Button>
      <FormError error={submit.error} />
    </div>
  )
}
