import './styles/index.css'
import { QueryClientProvider } from '@tanstack/react-query'
import { RouterProvider } from '@tanstack/react-router'
import { StrictMode } from 'react'
import { createRoot } from 'react-dom/client'
import { ownPath, q, queryClient } from './api/index.ts'
import { firstLocale, loadTexts, LocaleProvider } from './messages/index.ts'
import { router } from './router.tsx'

async function start(): Promise<void> {
  // Prefetch the session while the strings load.
  void queryClient.prefetchQuery(q('readSession'))
  const locale = firstLocale()
  document.documentElement.lang = locale
  const t = await loadTexts(locale)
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
    navigator.serviceWorker.register(`${ownPath}/sw.js`).catch(() => {})
}

void start()
