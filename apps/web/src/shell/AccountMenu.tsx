import { Link, useRouter } from '@tanstack/react-router'
import { signOutAndClear, useSession, useSubmit, openSignInDialog } from '../api/index.ts'
import { formatApiError, useCurrentClusterId } from '../cluster/index.ts'
import { useT } from '../messages/index.ts'
import { paths } from '../routes/index.ts'
import { Icon, Popover, popoverItemClass, UntrustedText } from '../ui/index.ts'
import { LanguageChoice, ThemeChoice } from './Appearance.tsx'

export function AccountMenu() {
  const t = useT()
  const router = useRouter()
  const state = useSession()
  const cluster = useCurrentClusterId()
  const submit = useSubmit((everywhere: boolean) => signOutAndClear(everywhere, () => router.navigate(paths.signIn())))
  const session = state?.session
  if (!state || !session) return null
  const others = state.otherSessions
  return (
    <Popover
      side="start"
      className="tap flex h-7 min-w-0 cursor-pointer items-center text-xs text-ink-2 hover:text-ink"
      label={t('shell:account', { user: session.user })}
      trigger={
        <>
          <span className="lg:hidden">
            <Icon name="user" size={20} />
          </span>
          <span className="truncate max-lg:hidden">
            <UntrustedText text={session.user} max={80} />
          </span>
        </>
      }
    >
      {(close) => (
        <>
          <p className="grid gap-1.5 px-2.5 py-2 font-medium">
            <UntrustedText text={session.user} max={80} />
          </p>
          <div className="grid gap-1.5 px-2.5 py-2">
            <span className="text-ink-3">{t('shell:language')}</span>
            <LanguageChoice />
          </div>
          <div className="grid gap-1.5 px-2.5 py-2">
            <span className="text-ink-3">{t('shell:theme')}</span>
            <ThemeChoice />
          </div>
          <hr className="mx-2.5 my-1.5 border-t border-line" />
          <Link {...paths.settings()} className={popoverItemClass} onClick={close}>
            {t('shell:settings')}
          </Link>
          {cluster !== null && (
            <Link {...paths.permissions(cluster)} className={popoverItemClass} onClick={close}>
              {t('shell:permissions')}
            </Link>
          )}
          <Link {...paths.about()} className={popoverItemClass} onClick={close}>
            {t('shell:about')}
          </Link>
          <hr className="mx-2.5 my-1.5 border-t border-line" />
          {session.mode !== 'signed-in' && (
            <Link
              {...paths.signIn()}
              className={popoverItemClass}
              onClick={(event) => {
                openSignInDialog(event)
                close()
              }}
            >
              {t('shell:signIn')}
            </Link>
          )}
          <button type="button" className={popoverItemClass} onClick={() => submit.run(false)}>
            {t('shell:signOut')}
          </button>
          {submit.error && (
            <p className="grid gap-1.5 px-2.5 py-2 text-critical" role="alert">
              {formatApiError(submit.error, t)}
            </p>
          )}
          {others > 0 && (
            <button type="button" className={popoverItemClass} onClick={() => submit.run(true)}>
              {t('shell:signOutEverywhere')}
              <span className="text-ink-3">{t('shell:otherSessions', { count: others })}</span>
            </button>
          )}
        </>
      )}
    </Popover>
  )
}
