import { ownAddress } from '../../../../packages/runbooks/src/form/fields.ts'
import { formOf } from '../../../../packages/runbooks/src/form/form.ts'
import { QueryClientProvider } from '@tanstack/react-query'
import { cleanup, render, screen } from '@testing-library/react'
import { useForm } from 'react-hook-form'
import { afterEach, expect, test, vi } from 'vitest'
import * as z from 'zod'
import { queryClient } from '../api/index.ts'
import { ClusterContext } from '../cluster/index.ts'
import { loadRunStrings, loadStartupStrings, LocaleProvider } from '../messages/index.ts'
import { FormField } from './fields/FormField.tsx'
import type { FormValues } from './form-context.ts'

afterEach(() => {
  cleanup()
  // All web tests share the query client.
  queryClient.clear()
  vi.unstubAllGlobals()
})

const form = formOf({
  id: 'toy' as never,
  input: z.object({ link0: ownAddress({ node: () => 'ash', label: 'cluster.link0' }) }),
  form: { title: 'cluster.create-form' },
})
const about = { guests: [], nodes: [], storages: [], config: null, typed: {} }

function Form() {
  const { control } = useForm<FormValues>({ defaultValues: { link0: '' } })
  const field = form?.steps[0]?.fields[0]
  return field ? <FormField field={field} control={control} about={about as never} onFill={() => {}} /> : null
}

test('a node that did not respond is not said to have no address, and is asked again', async () => {
  let answers = false
  vi.stubGlobal('fetch', async () =>
    answers
      ? Response.json({ data: [{ iface: 'vmbr0', type: 'bridge', cidr: '10.0.0.1/24' }], readAt: 1, via: 'ash' })
      : Response.json({ code: 'pve-timeout', message: 'no answer', requestId: 'r' }, { status: 504 }),
  )
  await loadRunStrings('en')
  const t = await loadStartupStrings('en')
  render(
    <LocaleProvider first={{ locale: 'en', t }}>
      <QueryClientProvider client={queryClient}>
        <ClusterContext value="home">
          <Form />
        </ClusterContext>
      </QueryClientProvider>
    </LocaleProvider>,
  )
  await screen.findByText('Could not load data', {}, { timeout: 20_000 })
  expect(screen.queryByText('none available')).toBeNull()
  answers = true
  await screen.findByText('10.0.0.1 · vmbr0', {}, { timeout: 20_000 })
})
