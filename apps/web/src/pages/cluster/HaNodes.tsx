import type { PveHaRow } from '@steward/pve-format'
import { hasArmedWatchdog, isHaDisarmed } from '@steward/verdicts'
import { useClusterId } from '../../cluster/index.ts'
import { InlineRun, useOpenEditor } from '../../inline-run/index.ts'
import { useT } from '../../messages/index.ts'
import { confirmRun, useOfferedRunbooks } from '../../runs/index.ts'
import { FoldedSection, KeyValues, sanitizeInlineName, UntrustedText } from '../../ui/index.ts'

function stateOf(row: PveHaRow): 'maintenance' | 'disarm' | 'idle' | 'active' | 'unknown' {
  const named = (['maintenance', 'disarm', 'idle'] as const).find((word) => row.status?.includes(`(${word}`))
  return named ?? (hasArmedWatchdog(row) ? 'active' : 'unknown')
}

/** What HA does on each node, and the switch that arms or disarms it. */
export function HaNodes({ rows }: { rows: readonly PveHaRow[] }) {
  const t = useT()
  const cluster = useClusterId()
  const editor = useOpenEditor()
  const runbook = isHaDisarmed(rows) ? 'ha-arm' : 'ha-disarm'
  const canSwitch = useOfferedRunbooks().has(runbook) && rows.some(({ type }) => type === 'fencing')
  const master = rows.find(({ type }) => type === 'master')
  if (!master) return null
  const label = t(`system:${runbook}`)
  const summary = runbook === 'ha-arm' ? 'haDisarmed' : master.status?.includes('(active') ? 'haMaster' : 'haNoMaster'
  const action = canSwitch && (
    <button
      type="button"
      data-edit="arming"
      className="tap cursor-pointer link-action"
      onClick={() =>
        runbook === 'ha-arm' ? confirmRun(cluster, { runbook, input: {} }, label) : editor.setOpen('arming')
      }
    >
      {label}
    </button>
  )
  const agents = rows
    .filter(({ type }) => type === 'lrm')
    .map((row) => ({
      label: sanitizeInlineName(row.node ?? row.id),
      value: (
        <>
          {t(`system:agent-${stateOf(row)}`)}
          <span className="block text-xs text-ink-3">
            <UntrustedText text={row.status ?? ''} max={160} mono />
          </span>
        </>
      ),
    }))
  return (
    <>
      <FoldedSection
        label={t('shell:nodes')}
        small={t(`system:${summary}`, { node: sanitizeInlineName(master.node ?? '') })}
        action={action}
      >
        <KeyValues rows={agents} />
      </FoldedSection>
      {editor.open !== null && <InlineRun title={label} runbook="ha-disarm" label={label} onClose={editor.close} />}
    </>
  )
}
