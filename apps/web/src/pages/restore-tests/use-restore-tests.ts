import type { RestoreTestRow, RestoreTestsReply } from '@steward/contracts'
import { decidingTest } from '@steward/verdicts'
import { useQuery } from '@tanstack/react-query'
import { apiQuery, toApiError } from '../../api/index.ts'
import { useClusterId } from '../../cluster/index.ts'

/** Cached, because each row of a long table asks for its guest. */
const grouped = new WeakMap<RestoreTestsReply, ReadonlyMap<number, RestoreTestRow[]>>()

function failureFirst(tests: RestoreTestRow[]): RestoreTestRow[] {
  const deciding = decidingTest(tests)
  return deciding?.result === 'failed' ? [deciding, ...tests.filter((test) => test !== deciding)] : tests
}

function testsByGuest(reply: RestoreTestsReply): ReadonlyMap<number, RestoreTestRow[]> {
  const tests =
    grouped.get(reply) ??
    new Map([...Map.groupBy(reply.tests, ({ vmid }) => vmid)].map(([vmid, own]) => [vmid, failureFirst(own)]))
  grouped.set(reply, tests)
  return tests
}

export function useRestoreTests() {
  const query = useQuery({
    ...apiQuery('listRestoreTests', { params: { cluster: useClusterId() } }),
    staleTime: 30_000,
    // A copy that a user has removed leaves the list only with the next reading of the guests.
    refetchInterval: ({ state }) => (state.data?.leftovers.length ? 10_000 : false),
  })
  const { data } = query
  return {
    data,
    /** Newest first, but after a failure that still counts. */
    testsOf: (vmid: number): readonly RestoreTestRow[] => (data && testsByGuest(data).get(vmid)) ?? [],
    isLoading: data === undefined,
    error: data === undefined && query.error ? toApiError(query.error) : null,
    again: () => void query.refetch(),
  }
}
