import { QueryClientProvider } from '@tanstack/react-query'
import { act, cleanup, render, screen } from '@testing-library/react'
import { afterEach, expect, test, vi } from 'vitest'
import { ApiError, queryClient, useLiveStream } from '../api/index.ts'
import { loadStartupStrings, LocaleProvider } from '../messages/index.ts'
import { FormError } from './FormError.tsx'

afterEach(() => {
  // All web tests share the query client.
  queryClient.clear()
  cleanup()
  vi.unstubAllGlobals()
})

function Page() {
  useLiveStream('home', 'root@pam')
  return <FormError error={new ApiError('steward-away', 'POST /x')} />
}

test('the warning that Steward may be off disappears when it is back', async () => {
  const stream = Object.assign(new EventTarget(), { close() {} })
  vi.stubGlobal('EventSource', function EventSource() {
    return stream
  })
  const t = await loadStartupStrings('en')
  render(
    <LocaleProvider first={{ locale: 'en', t }}>
      <QueryClientProvider client={queryClient}>
        <Page />
      </QueryClientProvider>
    </LocaleProvider>,
  )
  const emit = (event: string) => act(() => void stream.dispatchEvent(new Event(event)))
  // The request may fail before the stream does, so an open stream proves nothing.
  emit('open')
  expect(screen.queryByText(/Check that Steward is running/)).not.toBeNull()
  emit('error')
  expect(screen.queryByText(/Check that Steward is running/)).not.toBeNull()
  emit('open')
  expect(screen.queryByText(/Check that Steward is running/)).toBeNull()
  expect(screen.queryByText(/Connected again/)).not.toBeNull()
})
