import type { FormField } from '@steward/runbooks/forms'
import { useGuests, useNodes, useStorages } from '../cluster/index.ts'
import type { ChoiceProps } from './fields/ChoiceField.tsx'

/** Whether the list that a field takes its options from has not arrived, which is not the same as an empty one. */
export function useOptionsLoadState(kind: FormField['kind']): ChoiceProps['unread'] {
  const [guests, nodes, storages] = [useGuests(), useNodes(), useStorages()]
  const lists =
    kind === 'storage'
      ? [storages, nodes]
      : kind === 'node'
        ? [nodes]
        : kind === 'guest' || kind === 'pool'
          ? [guests]
          : []
  if (lists.some(({ isLoading }) => isLoading)) return 'asking'
  return lists.some(({ error }) => error) ? 'failedTitle' : undefined
}
