import { api, useSubmit } from '../api/index.ts'
import { useT } from '../messages/index.ts'
import { Button, Card, sanitizeInlineName, UnknownValue } from '../ui/index.ts'
import { useClusterId } from './cluster-context.ts'
import { FormError } from './FormError.tsx'

/** A notice that slow calls to this node are paused, with a button to resume them once the cause is fixed. */
export function SlowCallsPausedNotice({ node, onAgain }: { node: string; onAgain: () => void }) {
  const t = useT()
  const cluster = useClusterId()
  const again = useSubmit(async () => {
    await api.askNodeAgain({ params: { cluster, node } })
    onAgain()
  })
  return (
    <Card variant="empty">
      <UnknownValue why={t('restingTitle')} />
      <p className="text-sm text-ink-2 max-w-[68ch]">{t('resting', { node: sanitizeInlineName(node) })}</p>
      <FormError error={again.error} />
      <Button size="small" icon="restart" busy={again.busy} onClick={() => again.run()}>
        {t('again')}
      </Button>
    </Card>
  )
}
