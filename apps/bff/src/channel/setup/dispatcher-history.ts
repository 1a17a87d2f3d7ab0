import type { SshScriptFeature } from '@steward/contracts'

/** The released dispatchers by the start of their checksums, oldest first. A test demands the current one at the end. */
export const dispatcherHistory: readonly (readonly [digest: string, ...adds: SshScriptFeature[]])[] = [
  ['00906e93a3d8', 'repairs'],
  ['5dd31468ac5b'],
  ['2b77b5211e07', 'container-updates'],
  ['a0becf0a5265'],
  ['d7f4bac27c24', 'update-checks'],
  ['68c41ac7be9b', 'interrupted-updates'],
  ['65629d7d89af', 'space'],
  ['137a2e3ae7aa', 'node-files', 'scrub'],
  ['bac4a4db39ed', 'container-inspection'],
  ['6c282fa53b4b'],
  ['b76727089b1c', 'zfs-details'],
  ['87318f47adfb'],
  ['77925d2c2553', 'attachments'],
  ['8089e9cf527f'],
  ['411c1aa5ba6c', 'applications'],
  ['57dd900b8dd0'],
  ['924774fed7fa'],
]

/** What the current dispatcher adds to the oldest of these. An unknown one counts as older than all others. */
export function featuresAddedSince(digests: readonly (string | null)[]): SshScriptFeature[] {
  const positions = digests.map((digest) => dispatcherHistory.findIndex(([start]) => digest?.startsWith(start)))
  return dispatcherHistory.slice(Math.min(...positions) + 1).flatMap(([, ...adds]) => adds)
}
