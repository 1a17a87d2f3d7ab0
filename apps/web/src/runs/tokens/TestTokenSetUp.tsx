import type { RunCheck } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { api, apiQuery, invalidate, toApiError, useIsClusterAdmin, useSubmit } from '../../api/index.ts'
import { FormError, useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { Button, Notice, sanitizeInlineName } from '../../ui/index.ts'
import { TokenDetails } from './TokenDetails.tsx'

export const needsTestToken = (checks: readonly RunCheck[]): boolean =>
  checks.some(({ id }) => id.endsWith('restore-test-token'))

/** Explains the API token of restore tests, and lets an administrator create it. */
export function TestTokenSetUp() {
  const t = useT()
  const cluster = useClusterId()
  const params = { cluster }
  const isAdmin = useIsClusterAdmin(cluster)
  const plan = useQuery({ ...apiQuery('planRestoreTestToken', { params }), enabled: isAdmin })
  const [refusal, setRefusal] = useState<string | null>(null)
  const create = useSubmit(async () => {
    const { results } = await api.createRestoreTestToken({ params })
    setRefusal(results.find(({ outcome }) => outcome === 'failed')?.message ?? null)
    await invalidate('planRun', 'planSchedule', 'listRestoreTests')
  })
  return (
    <div className="grid max-w-[78ch] grid-cols-1 gap-3 text-sm">
      <p className="text-ink-2">{t('run:testTokenWhy')}</p>
      <Notice tone="warn">{t('run:testTokenRisk')}</Notice>
      {plan.data && <TokenDetails plan={plan.data} />}
      <FormError error={create.error ?? (plan.error && toApiError(plan.error))} />
      {refusal !== null && (
        <Notice tone="warn">{t('run:testTokenFailed', { words: sanitizeInlineName(refusal, 300) })}</Notice>
      )}
      <p>
        <Button busy={create.busy} off={isAdmin ? null : t('run:testTokenAdmin')} onClick={() => create.run()}>
          {t('run:testTokenCreate')}
        </Button>
      </p>
    </div>
  )
}
