import type { FindingRow } from '@steward/contracts'
import { api, useIsClusterAdmin, useSubmit } from '../../api/index.ts'
import { FormError, useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { Button } from '../../ui/index.ts'

/** Closes problems about past events. Nothing is shown for other problems. */
export function MarkSeenButton({ rows }: { rows: readonly FindingRow[] }) {
  const t = useT()
  const cluster = useClusterId()
  const mark = useSubmit(async () => {
    for (const { id } of rows) await api.markFindingSeen({ params: { cluster }, body: { id } })
  })
  if (!useIsClusterAdmin(cluster) || rows.some(({ eventAt }) => eventAt === undefined)) return null
  return (
    <>
      <Button busy={mark.busy} onClick={() => mark.run()}>
        {t('findings:markSeen')}
      </Button>
      <FormError error={mark.error} />
    </>
  )
}
