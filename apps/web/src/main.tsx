import './styles/index.css'
import { loadPopoverPolyfill } from './polyfills.ts'
import { QueryClientProvider } from '@tanstack/react-query'
import { RouterProvider } from '@tanstack/react-router'
import { StrictMode } from 'react'
import { createRoot } from 'react-dom/client'
import { basePath, apiQuery, queryClient } from './api/index.ts'
import { initialLocale, loadStartupStrings, LocaleProvider } from './messages/index.ts'
import { router } from './router.tsx'

async function start(): Promise<void> {
  // Prefetch the session while the strings load.
  void queryClient.prefetchQuery(apiQuery('readSession'))
  await loadPopoverPolyfill()
  const locale = initialLocale()
  document.documentElement.lang = locale
  const t = await loadStartupStrings(locale)
  const place = document.getElementById('root')
  if (!place) throw new Error('index.html has no #root')
  createRoot(place).render(
    <StrictMode>
      <LocaleProvider first={{ locale, t }}>
        <QueryClientProvider client={queryClient}>
          <RouterProvider router={router} />
        </QueryClientProvider>
      </LocaleProvider>
    </StrictMode>,
  )
  if (import.meta.env.PROD && 'serviceWorker' in navigator)
    // Browsers refuse a service worker if they do not trust the certificate. The app then only lacks its offline copy.
    navigator.serviceWorker.register(`${basePath}/sw.js`).catch(() => {})
}

// In an unsupported browser, public/theme.js shows a message instead of the app.
if (!document.documentElement.hasAttribute('data-old-browser')) void start()
