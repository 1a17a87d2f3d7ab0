import { Link, type LinkOptions, useRouter } from '@tanstack/react-router'
import { signOutAndClear, useSession, useSubmit } from '../../api/index.ts'
import { FormError } from '../../cluster/index.ts'
import { formatDateTime } from '../../format/index.ts'
import { useLocale, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { LanguageChoice, ThemeChoice } from '../../shell/index.ts'
import { Button, Icon, KeyValues, PageHead, UntrustedText, Section } from '../../ui/index.ts'
import { OwnSessions } from './OwnSessions.tsx'

export function SettingsPage() {
  const { t, locale } = useLocale()
  const state = useSession()
  const session = state?.session
  const pages: readonly { name: string; about: string; link: LinkOptions }[] = [
    { name: t('settings:clusters'), about: t('settings:clustersAbout'), link: paths.clusterSettings() },
    { name: t('boards:title'), about: t('boards:about'), link: paths.boards() },
    { name: t('notifications:title'), about: t('notifications:about'), link: paths.notifications() },
    { name: t('settings:certificate'), about: t('settings:certificateAbout'), link: paths.certificate() },
    { name: t('ownData:title'), about: t('ownData:about'), link: paths.ownBackup() },
    { name: t('settings:audit'), about: t('settings:auditAbout'), link: paths.audit() },
    { name: t('about:updates'), about: t('about:updatesSmall'), link: paths.about() },
  ]
  return (
    <>
      <PageHead title={t('settings:title')} />
      <Section label="Steward" heavy>
        <ul>
          {pages.map(({ name, about, link }) => (
            <li
              key={name}
              className="relative flex min-h-11 items-center gap-x-4 border-line py-1.5 not-first:border-t hover:bg-hover"
            >
              <span className="grid flex-1 items-baseline gap-x-4 sm:grid-cols-[12rem_1fr]">
                <Link {...link} className="font-medium after:absolute after:inset-0">
                  {name}
                </Link>
                <span className="text-sm text-ink-3">{about}</span>
              </span>
              <Icon name="right" size={14} />
            </li>
          ))}
        </ul>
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
                { label: t('settings:sessionUser'), value: <UntrustedText text={session.user} /> },
                { label: t('settings:sessionMode'), value: t(`settings:mode-${session.mode}`) },
                { label: t('settings:sessionIdle'), value: formatDateTime(session.idleExpiresAt, locale) },
                { label: t('settings:sessionEnds'), value: formatDateTime(session.expiresAt, locale) },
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
    await signOutAndClear(everywhere, () => router.navigate(paths.signIn()))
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
