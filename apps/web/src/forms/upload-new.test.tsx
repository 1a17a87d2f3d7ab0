import { QueryClientProvider } from '@tanstack/react-query'
import { cleanup, fireEvent, render, screen } from '@testing-library/react'
import { afterEach, expect, test, vi } from 'vitest'
import { queryClient } from '../api/index.ts'
import { ClusterContext } from '../cluster/index.ts'
import { loadRunStrings, loadStartupStrings, LocaleProvider } from '../messages/index.ts'
import { FileUploader } from './upload/FileUploader.tsx'

afterEach(() => {
  cleanup()
  // All web tests share the query client.
  queryClient.clear()
  vi.unstubAllGlobals()
})

async function show(content: 'iso' | 'import') {
  await loadRunStrings('en')
  const t = await loadStartupStrings('en')
  render(
    <LocaleProvider first={{ locale: 'en', t }}>
      <QueryClientProvider client={queryClient}>
        <ClusterContext value="home">
          <FileUploader place={{ node: 'ash', storage: 'local', content }} onDone={() => {}} isListed />
        </ClusterContext>
      </QueryClientProvider>
    </LocaleProvider>,
  )
}
const choose = (file: string | File) =>
  fireEvent.change(screen.getByLabelText('Choose file'), {
    target: { files: [typeof file === 'string' ? new File(['x'], file) : file] },
  })

test('what PVE said of one file is gone once another one was chosen', async () => {
  const says = { name: { key: 'upload.there', params: { name: 'first.iso' } } }
  vi.stubGlobal('fetch', async (path: string) =>
    path.endsWith('/uploads')
      ? Response.json({ code: 'bad-input', message: 'taken', requestId: 'r', says }, { status: 400 })
      : Response.json({ code: 'not-found', message: 'none', requestId: 'r' }, { status: 404 }),
  )
  await show('iso')
  choose('first.iso')
  fireEvent.click(await screen.findByRole('button', { name: 'Upload' }))
  expect((await screen.findByRole('alert')).textContent).toBe(
    'first.iso is already on this storage. Choose it in the list.',
  )
  choose('second.iso')
  await screen.findByText('second.iso')
  expect(screen.queryByRole('alert')).toBeNull()
})

test('a file that is slow to examine does not replace the one that was chosen after it', async () => {
  vi.stubGlobal('fetch', async () => Response.json({ code: 'not-found', message: '', requestId: 'r' }, { status: 404 }))
  await show('import')
  const read = Promise.withResolvers<ArrayBuffer>()
  const slow = new File(['x'], 'slow.raw')
  slow.slice = () => Object.assign(new Blob(), { arrayBuffer: () => read.promise })
  choose(slow)
  choose('quick.raw')
  await screen.findByText('quick.raw')
  read.resolve(new ArrayBuffer(1))
  await new Promise((done) => setTimeout(done, 20))
  expect(screen.queryByText('slow.raw')).toBeNull()
  expect(screen.queryByText('quick.raw')).not.toBeNull()
})
