import { useMutation } from '@tanstack/react-query'
import { type ApiError, toApiError } from './client.ts'
import { queryClient } from './query.ts'

/** Wraps a form's submit action, and tracks whether it is pending and its last error. */
export function useSubmit<Args extends readonly unknown[]>(action: (...args: Args) => Promise<void>) {
  const { isPending, error, mutate, reset } = useMutation<void, ApiError, Args>(
    {
      mutationFn: (args) =>
        action(...args).catch((error: unknown) => {
          throw toApiError(error)
        }),
      // Steward can be reachable without an internet connection.
      networkMode: 'always',
    },
    queryClient,
  )
  return { busy: isPending, error, run: (...args: Args) => mutate(args), forget: reset }
}
