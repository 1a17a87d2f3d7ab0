import type { FormContext } from '@steward/runbooks/forms'
import { useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { translateRunMessage, useOfferedRunbooks } from '../../runs/index.ts'
import { ButtonLink } from '../../ui/index.ts'

/** The sources of a new VM that need no installer. They are another runbook's, whose form gets the typed name. */
export function VmSources({ about: { typed } }: { about: FormContext }) {
  const t = useT()
  const cluster = useClusterId()
  const mayImport = useOfferedRunbooks().has('disk-import')
  if (!mayImport) return null
  const name = String(typed['name'] ?? '')
  return (
    <nav
      aria-label={t('run:otherSources')}
      className="col-span-full grid gap-x-4 gap-y-3 border-b border-line pb-5 sm:grid-cols-2"
    >
      {(['system', 'file'] as const).map((from) => (
        <div key={from} className="grid content-start gap-1.5">
          <ButtonLink
            wrap
            {...paths.askRun(cluster, { runbook: 'disk-import', given: { from, ...(name !== '' && { name }) } })}
          >
            {t(`run:source-${from}`)}
          </ButtonLink>
          <p className="text-xs text-ink-3">{translateRunMessage(t, { key: `import.from-${from}-why` })}</p>
        </div>
      ))}
    </nav>
  )
}
