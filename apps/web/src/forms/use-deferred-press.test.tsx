import { QueryClient, QueryClientProvider, useQuery } from '@tanstack/react-query'
import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/react'
import { afterEach, expect, test } from 'vitest'
import { useDeferredPress } from './use-deferred-press.ts'

afterEach(cleanup)

test('a press while a node is asked counts once, when it has answered', async () => {
  const answer = Promise.withResolvers<string[]>()
  const seen: (string | undefined)[] = []
  function Form() {
    const { data } = useQuery({ queryKey: ['pve', 'home', 'nodeNetwork'], queryFn: () => answer.promise })
    const { press, waits } = useDeferredPress(() => void seen.push(data?.[0]))
    return (
      <button type="button" onClick={press}>
        {waits ? 'waits' : 'Next'}
      </button>
    )
  }
  render(
    <QueryClientProvider client={new QueryClient()}>
      <Form />
    </QueryClientProvider>,
  )
  fireEvent.click(screen.getByRole('button'))
  await screen.findByText('waits')
  expect(seen).toEqual([])
  answer.resolve(['vmbr0'])
  await waitFor(() => expect(seen).toEqual(['vmbr0']))
  fireEvent.click(await screen.findByText('Next'))
  expect(seen).toEqual(['vmbr0', 'vmbr0'])
})
