import type { PveApi } from '@steward/pve-client'
import { emptyClusterState } from '@steward/cluster-state'
import { emptyRoundResults } from '../round-results.ts'
import type { RoundContext } from '../scheduler/round.ts'

type Reply = { data?: unknown; ms?: number }

/** A context without any readings. `call` answers the requests to PVE; a test needs to answer only those of its round. */
export const roundContext = <Args>(
  call: (name: string, args: Args, options: { answerMs?: number }) => Promise<Reply>,
  more: Partial<RoundContext> = {},
): RoundContext => ({
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion
  api: { call } as unknown as PveApi,
  backupViewerOf: () => null,
  signal: new AbortController().signal,
  nowSec: () => 10_000,
  clusterState: emptyClusterState,
  readAt: 10_000,
  gathered: emptyRoundResults(),
  endpoints: new Set(),
  answeredBefore: new Set(),
  reaches: async () => true,
  isSlow: () => false,
  removed: [],
  mainEndpoint: null,
  ...more,
})
