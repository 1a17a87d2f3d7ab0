import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { api, apiQuery, invalidate, toApiError, useIsClusterAdmin, useSession, useSubmit } from '../../api/index.ts'
import { FormError, useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { Button, Notice, sanitizeInlineName, Section, StatusLabel, WithRunStrings } from '../../ui/index.ts'
import { TokenDetails } from './TokenDetails.tsx'

/** Lets an administrator create or remove the API token that lists backups while nobody is signed in. */
export function BackupTokenSection() {
  const cluster = useClusterId()
  const isAdmin = useIsClusterAdmin(cluster)
  // Without a reading token, nothing is read while nobody is signed in.
  const readsAlways = useSession()?.clusters.find(({ id }) => id === cluster)?.reading === 'token'
  return isAdmin && readsAlways ? (
    <WithRunStrings fallback={null}>
      <BackupToken />
    </WithRunStrings>
  ) : null
}

function BackupToken() {
  const t = useT()
  const params = { cluster: useClusterId() }
  const { data: plan, error } = useQuery(apiQuery('readBackupToken', { params }))
  const [refusal, setRefusal] = useState<string | null>(null)
  const change = useSubmit(async () => {
    const { results } = await api[plan?.isSetUp ? 'removeBackupToken' : 'createBackupToken']({ params })
    setRefusal(results.find(({ outcome }) => outcome === 'failed')?.message ?? null)
    await invalidate('readBackupToken')
  })
  return (
    <Section label={t('run:backupToken')}>
      <div className="grid max-w-[68ch] grid-cols-1 gap-3">
        <p className="text-ink-2">{t('run:backupTokenWhy')}</p>
        <p className="text-sm text-ink-2">{t('run:backupTokenRisk')}</p>
        {plan && <TokenDetails plan={plan.isSetUp ? { ...plan, calls: [] } : plan} />}
        <FormError error={change.error ?? (error && toApiError(error))} />
        {refusal !== null && <Notice tone="warn">{sanitizeInlineName(refusal, 300)}</Notice>}
        {plan && (
          <p className="flex flex-wrap items-center gap-3">
            {plan.isSetUp && <StatusLabel mark="ok">{t('run:backupTokenSetUp')}</StatusLabel>}
            <Button busy={change.busy} onClick={() => change.run()}>
              {t(plan.isSetUp ? 'run:backupTokenRemove' : 'run:testTokenCreate')}
            </Button>
          </p>
        )}
      </div>
    </Section>
  )
}
