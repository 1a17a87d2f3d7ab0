import { chooseLocale, isLocale, type Locale } from '@steward/messages'
import { createContext, type ReactNode, use, useCallback, useMemo, useState } from 'react'
import { loadPageStrings, loadStartupStrings } from './load-strings.ts'
import type { T } from './translator.ts'

const storageKey = 'steward.locale'

/** The initial language: the user's stored choice, or else the browser's. */
export function initialLocale(): Locale {
  const chosen = remembered()
  return isLocale(chosen) ? chosen : chooseLocale(navigator.languages)
}

function remembered(): string | null {
  try {
    return localStorage.getItem(storageKey)
  } catch {
    // Storage may be blocked, in which case nothing is remembered.
    return null
  }
}

type Speech = { locale: Locale; t: T; speak: (locale: Locale) => void }
const SpeechContext = createContext<Speech | null>(null)

export function LocaleProvider({ first, children }: { first: { locale: Locale; t: T }; children: ReactNode }) {
  const [now, setNow] = useState(first)
  const speak = useCallback((locale: Locale) => {
    // Load the strings of all pages, because any of them may be open.
    void Promise.all([loadStartupStrings(locale), loadPageStrings(locale)]).then(([t]) => {
      document.documentElement.lang = locale
      try {
        localStorage.setItem(storageKey, locale)
      } catch {
        // Without storage, the choice lasts until the page is closed.
      }
      setNow({ locale, t })
    })
  }, [])
  const speech = useMemo(() => ({ ...now, speak }), [now, speak])
  return <SpeechContext value={speech}>{children}</SpeechContext>
}

export function useLocale(): Speech {
  const speech = use(SpeechContext)
  if (!speech) throw new Error('LocaleProvider is missing')
  return speech
}

export const useT = (): T => useLocale().t
