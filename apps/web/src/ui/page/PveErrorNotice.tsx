import type { ReactNode } from 'react'
import { useT } from '../../messages/index.ts'
import { Button } from '../Button.tsx'
import { StatusLabel } from '../graphics/StatusIcon.tsx'
import { UntrustedText } from '../UntrustedText.tsx'

type Props = { title?: string; children?: ReactNode; call?: string; said?: string | null; onAgain?: () => void }

/** Shows a PVE error with the next step, the call and PVE's own message. */
export function PveErrorNotice({ title, children, call, said, onAgain }: Props) {
  const t = useT()
  return (
    <div className="grid justify-items-start gap-2 border-s-3 border-critical-fill ps-4" role="alert">
      <p className="font-medium">
        <StatusLabel mark="critical" tone="critical">
          {title ?? t('failedTitle')}
        </StatusLabel>
      </p>
      {children !== undefined && <div className="text-sm text-ink-2">{children}</div>}
      {said && (
        <p className="text-sm">
          <UntrustedText text={said} max={600} mono />
        </p>
      )}
      {call !== undefined && <code className="text-xs text-ink-3">{call}</code>}
      {onAgain && (
        <Button icon="restart" onClick={onAgain}>
          {t('again')}
        </Button>
      )}
    </div>
  )
}
