import { act } from '@testing-library/react'
import { expect, test } from 'vitest'
import { renderPage } from '../testing/render-page.tsx'
import { useNavigateInPage, useUrlSearch } from './use-url-search.ts'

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

test('a form that was closed does not change the URL of another form on the same path', async () => {
  const forms = new Map<string | undefined, ReturnType<typeof useNavigateInPage>>()
  function Form({ name }: { name: string | undefined }) {
    forms.set(name, useNavigateInPage())
    return null
  }
  function Page() {
    const { q } = useUrlSearch().search
    return <Form key={q} name={q} />
  }
  const { router } = await renderPage(Page, { path: '/c/$cluster' })
  const nameDraft = (form: string) => act(async () => forms.get(form)?.({ search: (now) => ({ ...now, draft: form }) }))
  await act(async () => router.history.push('/c/home?q=first'))
  await act(async () => router.history.push('/c/home?q=second'))

  await nameDraft('second')
  await nameDraft('first')
  expect(router.history.location.href).toBe('/c/home?q=second&draft=second')
})
