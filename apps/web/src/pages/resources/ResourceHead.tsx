import type { ResourceKind, TranslatableMessage } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { resourceLabel, resourceNoun, resourceQuery, useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { translateRunMessage } from '../../runs/index.ts'
import { PageHead, WithRunStrings } from '../../ui/index.ts'

export function ResourceHead({ kind }: { kind: ResourceKind }) {
  const t = useT()
  const { data } = useQuery(resourceQuery(useClusterId(), kind))
  const total = data?.rows.length ?? 0
  const failed = data?.rows.filter(({ state }) => state?.mark === 'critical').length ?? 0
  const counts = { total, failed, noun: resourceNoun(t, kind, total) }
  const key = total === 0 ? 'none' : failed > 0 ? 'failed' : 'total'
  // The line keeps its place while it loads, so that the tabs do not move.
  const blank = '\u00A0'
  return (
    <PageHead title={data ? t(`resources:${key}`, counts) : resourceLabel(t, kind, 0)}>
      <WithRunStrings fallback={blank}>{data ? <Message says={data.purpose} /> : blank}</WithRunStrings>
    </PageHead>
  )
}

const Message = ({ says }: { says: TranslatableMessage }) => translateRunMessage(useT(), says)
