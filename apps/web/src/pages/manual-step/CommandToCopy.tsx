import { useT } from '../../messages/index.ts'
import { CodeLine, sanitizeInlineName } from '../../ui/index.ts'

/** The way without Steward's terminal. */
export function CommandToCopy({ node, command }: { node: string | null; command: string }) {
  const t = useT()
  return (
    <div className="text-sm">
      <p className="text-ink-2">
        {t('console:runYourself', { name: node === null ? t('console:anyNode') : sanitizeInlineName(node) })}
      </p>
      <CodeLine command={command} />
    </div>
  )
}
