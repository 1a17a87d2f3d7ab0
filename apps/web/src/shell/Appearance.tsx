import { languages, locales } from '@steward/messages'
import { useSyncExternalStore } from 'react'
import { useLocale, useT } from '../messages/index.ts'
import { Segmented } from '../ui/index.ts'

export function LanguageChoice() {
  const { t, locale, speak } = useLocale()
  return (
    <Segmented
      label={t('shell:language')}
      value={locale}
      onChange={speak}
      options={locales.map((value) => ({ value, label: languages[value].name, lang: value }))}
    />
  )
}

export function ThemeChoice() {
  const t = useT()
  return (
    <Segmented
      label={t('shell:theme')}
      value={useTheme()}
      onChange={chooseTheme}
      options={[
        { value: 'system', label: t('shell:themeSystem') },
        { value: 'light', label: t('shell:themeLight') },
        { value: 'dark', label: t('shell:themeDark') },
      ]}
    />
  )
}

type Theme = 'system' | 'light' | 'dark'
const key = 'steward.theme'
const listeners = new Set<() => void>()

// public/theme.js has set the attribute before the first paint.
function current(): Theme {
  const forced = document.documentElement.dataset['theme']
  return forced === 'light' || forced === 'dark' ? forced : 'system'
}

function chooseTheme(theme: Theme): void {
  if (theme === 'system') delete document.documentElement.dataset['theme']
  else document.documentElement.dataset['theme'] = theme
  try {
    if (theme === 'system') localStorage.removeItem(key)
    else localStorage.setItem(key, theme)
  } catch {
    // Without storage, the choice lasts until the page is closed.
  }
  for (const listener of listeners) listener()
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener)
  return () => listeners.delete(listener)
}

const useTheme = (): Theme => useSyncExternalStore(subscribe, current)
