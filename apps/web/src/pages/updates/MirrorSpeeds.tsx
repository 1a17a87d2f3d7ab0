import type { MirrorSpeed } from '@steward/contracts'
import { packageMirrors } from '@steward/images'
import { useState } from 'react'
import { api, useSubmit } from '../../api/index.ts'
import { FormError, useClusterId } from '../../cluster/index.ts'
import { formatCount, rateQuantity } from '../../format/index.ts'
import { useT } from '../../messages/index.ts'
import { translateRunMessage } from '../../runs/index.ts'
import { Button, QuantityText, sanitizeInlineName, Loading, WithRunStrings, StatusLabel } from '../../ui/index.ts'

type Measured = { id: string; name: string; speed: MirrorSpeed }

const byTime = (entry: Measured, other: Measured) => (entry.speed.ms ?? Infinity) - (other.speed.ms ?? Infinity)

/** Measures each mirror once, one after another, and only on request. */
export function MirrorSpeeds({ node }: { node: string }) {
  const t = useT()
  const cluster = useClusterId()
  const [measured, setMeasured] = useState<readonly Measured[]>([])
  const submit = useSubmit(async () => {
    setMeasured([])
    for (const { id, name } of packageMirrors) {
      // Measure one at a time, or the requests would compete for the same connection.
      // oxlint-disable-next-line no-await-in-loop -- side by side they would share the line
      const speed = await api.measureMirror({ params: { cluster, node, mirror: id } })
      setMeasured((before) => [...before, { id, name, speed }].toSorted(byTime))
    }
  })
  const bySteward = measured.some(({ speed }) => speed.from === 'steward')
  return (
    <div className="grid justify-items-start gap-2">
      <Button busy={submit.busy} onClick={() => submit.run()}>
        {t('node:mirrorMeasure')}
      </Button>
      {measured.length > 0 && (
        <WithRunStrings fallback={<Loading rows={1} />}>
          <ul className="grid gap-1" aria-label={t('node:mirrorSpeeds')}>
            {measured.map((entry) => (
              <Row key={entry.id} measured={entry} />
            ))}
          </ul>
          <p className="text-xs text-ink-3">
            {bySteward ? t('node:mirrorBySteward') : t('node:mirrorByNode', { node: sanitizeInlineName(node, 63) })}
          </p>
        </WithRunStrings>
      )}
      <FormError error={submit.error} />
    </div>
  )
}

function Row({ measured: { name, speed } }: { measured: Measured }) {
  const t = useT()
  if (speed.trouble)
    return (
      <li>
        <StatusLabel mark="unknown" tone="unknown" wrap>
          {name}: {translateRunMessage(t, speed.trouble)}
        </StatusLabel>
      </li>
    )
  return (
    <li className="tabular-nums">
      {name}: {formatCount(speed.ms ?? 0)} ms
      {speed.bytesPerSec !== null && (
        <>
          {' · '}
          <QuantityText quantity={rateQuantity(speed.bytesPerSec)} />
        </>
      )}
    </li>
  )
}
