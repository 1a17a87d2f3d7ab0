import type { FindingRow } from '@steward/contracts'
import { useClusterId, useGuests } from '../../../cluster/index.ts'
import { useT } from '../../../messages/index.ts'
import { paths } from '../../../routes/index.ts'
import { runLabel, useOfferedRunbooks } from '../../../runs/index.ts'
import { ButtonLink } from '../../../ui/index.ts'

/**
 * A link to the restore form. The old storage may be why the restore failed, so the form lets the user choose another.
 */
export function RestoreLink({ params: { name, archive, node, vmid, run, here } }: Pick<FindingRow, 'params'>) {
  const t = useT()
  const cluster = useClusterId()
  const isTaken = useGuests().rows.some((row) => row.vmid === vmid)
  if (!useOfferedRunbooks().has('backup-restore')) return null
  if (here !== 1)
    return (
      <ButtonLink {...paths.run(cluster, Number(run))}>
        {t('findings:openRun', { run: runLabel(Number(run)) })}
      </ButtonLink>
    )
  // Another guest may have its number by now; the form then proposes a free one.
  const number = isTaken ? {} : { vmid: String(vmid) }
  const given = { archive: String(archive), from: String(node), target: String(node), ...number }
  return (
    <ButtonLink variant="primary" wrap {...paths.askRun(cluster, { runbook: 'backup-restore', given })}>
      {t('findings:restoreRemoved', { name: String(name) })}
    </ButtonLink>
  )
}
