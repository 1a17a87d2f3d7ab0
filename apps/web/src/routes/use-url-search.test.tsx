import { act } from '@testing-library/react'
import { expect, test } from 'vitest'
import { renderPage } from '../testing/render-page.tsx'
import { useUrlSearch } from './use-url-search.ts'

test('a page changes only its own URL, also when its dialog closes after the user has left', async () => {
  const changes: ReturnType<typeof useUrlSearch>['change'][] = []
  function Page() {
    changes.push(useUrlSearch().change)
    return null
  }
  const { router } = await renderPage(Page, { path: '/c/$cluster' })
  await act(async () => changes.at(-1)?.({ do: 'freeze' }))
  expect(router.history.location.href).toBe('/c/home?do=freeze')

  const ofPreviousPage = changes.at(-1)
  await act(async () => router.history.push('/c/office?q=mail'))
  await act(async () => ofPreviousPage?.({ do: undefined }))
  expect(router.history.location.href).toBe('/c/office?q=mail')

  await act(async () => changes.at(-1)?.({ q: 'web' }))
  expect(router.history.location.href).toBe('/c/office?q=web')
})
