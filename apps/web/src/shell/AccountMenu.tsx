import { Link, useRouter } from '@tanstack/react-router'
import { leave, useSession, useSubmit, signInHere } from '../api/index.ts'
import { errorWords, useCurrentClusterId } from '../facts/index.ts'
import { useT } from '../messages/index.ts'
import { paths } from '../routes/index.ts'
import { Popover, popoverItem, Quote } from '../ui/index.ts'
import { LanguageChoice, ThemeChoice } from './Appearance.tsx'

export function AccountMenu() {
  const t = useT()
  const router = useRouter()
  const state = useSession()
  const cluster = useCurrentClusterId()
  const submit = useSubmit((everywhere: boolean) => leave(everywhere, () => router.navigate(paths.signIn())))
  const session = state?.session
  if (!state || !session) return null
  const others = state.otherSessions
  const initials = session.user.slice(0, 2).toUpperCase()
  return (
    <Popover
      side="end"
      className="relative grid size-7 cursor-pointer place-items-center rounded-full border border-line-2 text-2xs font-medium text-ink-2 after:absolute after:-inset-2"
      // The accessible name contains the visible letters, for users of voice control.
      label={`${initials}: ${t('shell:account', { user: session.user })}`}
      trigger={initials}
    >
      {(close) => (
        <>
          <p className="grid gap-1.5 px-2.5 py-2 font-medium">
            <Quote text={session.user} max={80} />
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
          <Link {...paths.settings()} className={popoverItem} onClick={close}>
            {t('shell:settings')}
          </Link>
          {cluster !== null && (
            <Link {...paths.permissions(cluster)} className={popoverItem} onClick={close}>
              {t('shell:permissions')}
            </Link>
          )}
          <Link {...paths.about()} className={popoverItem} onClick={close}>
            {t('shell:about')}
          </Link>
          <hr className="mx-2.5 my-1.5 border-t border-line" />
          {session.mode !== 'signed-in' && (
            <Link
              {...paths.signIn()}
              className={popoverItem}
              onClick={(event) => {
                signInHere(event)
                close()
              }}
            >
              {t('shell:signIn')}
            </Link>
          )}
          <button type="button" className={popoverItem} onClick={() => submit.run(false)}>
            {t('shell:signOut')}
          </button>
          {submit.error && (
            <p className="grid gap-1.5 px-2.5 py-2 text-critical" role="alert">
              {errorWords(submit.error, t)}
            </p>
          )}
          {others > 0 && (
            <button type="button" className={popoverItem} onClick={() => submit.run(true)}>
              {t('shell:signOutEverywhere')}
              <span className="text-ink-3">{t('shell:otherSessions', { count: others })}</span>
            </button>
          )}
        </>
      )}
    </Popover>
  )
}
