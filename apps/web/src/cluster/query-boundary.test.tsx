import { QueryClient, QueryClientProvider } from '@tanstack/react-query'
import { cleanup, fireEvent, render, screen } from '@testing-library/react'
import type { ReactNode } from 'react'
import { afterEach, expect, test, vi } from 'vitest'
import { ApiError } from '../api/index.ts'
import { loadStartupStrings, LocaleProvider } from '../messages/index.ts'
import { allOf, QueryBoundary } from './QueryBoundary.tsx'

const first = { locale: 'en', t: await loadStartupStrings('en') } as const
const offline = new QueryClient({ defaultOptions: { queries: { enabled: false } } })
const wrapper = ({ children }: { children: ReactNode }) => (
  <QueryClientProvider client={offline}>
    <LocaleProvider first={first}>{children}</LocaleProvider>
  </QueryClientProvider>
)
const error = new ApiError('internal', 'GET /x')
afterEach(cleanup)

test('content needs the data of all queries, and an error is shown in its place or above it', () => {
  const [refetchFine, refetch] = [vi.fn(), vi.fn()]
  const boundary = (data: string | undefined, failure: Error | null, keepsContent = false) => (
    <QueryBoundary
      query={allOf([
        { data: 'alder', error: null, refetch: refetchFine },
        { data, error: failure, refetch },
      ])}
      keepsContent={keepsContent}
    >
      {(names) => <p>{names.join(' and ')}</p>}
    </QueryBoundary>
  )
  const { container, rerender } = render(boundary(undefined, null), { wrapper })
  const shown = () =>
    Object.entries({ loading: '[aria-busy]', error: '[role=alert]', content: ':scope > p' })
      .filter(([, selector]) => container.querySelector(selector))
      .map(([name]) => name)
  expect(shown()).toEqual(['loading'])

  rerender(boundary(undefined, error))
  expect(shown()).toEqual(['error'])
  fireEvent.click(screen.getByRole('button'))
  expect([refetchFine.mock.calls.length, refetch.mock.calls.length]).toEqual([0, 1])

  rerender(boundary('birch', null))
  expect(shown()).toEqual(['content'])
  const content = screen.getByText('alder and birch')

  rerender(boundary('birch', error, true))
  expect(shown()).toEqual(['error', 'content'])
  expect(screen.getByText('alder and birch')).toBe(content)

  rerender(boundary('birch', error))
  expect(shown()).toEqual(['error'])
})
