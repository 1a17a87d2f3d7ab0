import { type FindingRow, ruleTraitsOf } from '@steward/contracts'
import { lazy, Suspense } from 'react'
import { useSession } from '../../api/index.ts'
import { loadPageStrings } from '../../messages/index.ts'
import { WithLazyStrings, WithRunStrings } from '../../ui/index.ts'

const SpaceLead = lazy(async () => ({ default: (await import('../space/index.ts')).SpaceLead }))

/** Names the file or guest behind a full storage. */
export function WhatFilled({
  row: {
    rule,
    params: { node, storage },
  },
}: {
  row: FindingRow
}) {
  const isSignedIn = useSession()?.session?.mode === 'signed-in'
  if (!isSignedIn || ruleTraitsOf(rule).metric !== 'storage' || node === undefined) return null
  return (
    <WithLazyStrings load={loadPageStrings} fallback={null}>
      <WithRunStrings fallback={null}>
        <Suspense>
          <SpaceLead node={String(node)} storage={String(storage)} />
        </Suspense>
      </WithRunStrings>
    </WithLazyStrings>
  )
}
