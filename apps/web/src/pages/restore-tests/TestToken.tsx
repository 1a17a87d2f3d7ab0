import { useQuery } from '@tanstack/react-query'
import { api, apiQuery, invalidate, useIsClusterAdmin, useSubmit } from '../../api/index.ts'
import { FormError, useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { TokenDetails } from '../../runs/index.ts'
import { Button } from '../../ui/index.ts'

/** The existing token of restore tests. */
export function TestToken() {
  const t = useT()
  const params = { cluster: useClusterId() }
  const isAdmin = useIsClusterAdmin(params.cluster)
  const plan = useQuery({ ...apiQuery('planRestoreTestToken', { params }), enabled: isAdmin }).data
  const remove = useSubmit(async () => {
    await api.removeRestoreTestToken({ params })
    await invalidate('listRestoreTests')
  })
  return (
    <div className="grid max-w-[78ch] grid-cols-1 gap-3 text-sm">
      <p className="text-ink-2">{t('run:testTokenWhy')}</p>
      <p className="text-ink-2">{t('run:testTokenRisk')}</p>
      {plan && <TokenDetails plan={{ ...plan, calls: [] }} />}
      <FormError error={remove.error} />
      {isAdmin && (
        <p className="flex flex-wrap items-center gap-3 text-ink-2">
          <Button size="small" busy={remove.busy} onClick={() => remove.run()}>
            {t('restoreTests:tokenRemove')}
          </Button>
          {t('restoreTests:tokenRemoveWhy')}
        </p>
      )}
    </div>
  )
}
