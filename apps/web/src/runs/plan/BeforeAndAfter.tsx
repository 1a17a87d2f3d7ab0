import type { RunPlan, TranslatableMessage } from '@steward/contracts'
import { useT } from '../../messages/index.ts'
import { cx } from '../../ui/index.ts'
import { translateRunMessage } from '../run-strings.ts'

type Props = { changes: readonly { label: string; before: string; after: string }[]; heading?: 'setting' | 'effect' }

/** What a plan changes, in words. */
export function PlanComparison({ plan: { comparison } }: { plan: RunPlan }) {
  const t = useT()
  if (!comparison) return null
  const inWords = (parts: TranslatableMessage[]) => parts.map((part) => translateRunMessage(t, part)).join(' · ') || '–'
  const changes = comparison.map(({ label, before, after }) => ({
    label: inWords([label]),
    before: inWords(before),
    after: inWords(after),
  }))
  return <BeforeAndAfter heading="effect" changes={changes} />
}

/** The middle column of an open row. A narrow screen only shows what changes. */
export function BeforeAndAfter({ changes, heading = 'setting' }: Props) {
  const t = useT()
  const hasDifference = changes.some(({ before, after }) => before !== after)
  const areValuesShort = changes.every(({ before, after }) => Math.max(before.length, after.length) <= 4)
  return (
    <table className="w-full max-w-160 table-fixed text-sm wrap-anywhere [&_:is(th,td)]:py-1.5 [&_:is(th,td)]:pe-2 [&_th]:text-start [&_th]:font-normal">
      <thead className="text-xs text-ink-3">
        <tr>
          {([heading, 'before', 'after'] as const).map((key) => (
            <th key={key} scope="col" className={cx(areValuesShort && key !== heading && 'w-14')}>
              {t(`resources:${key}`)}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {changes.map(({ label, before, after }) => (
          <tr key={label} className={cx('border-t border-line', hasDifference && before === after && 'max-lg:hidden')}>
            <th scope="row">{label}</th>
            <td className="text-ink-3">{before}</td>
            <td className={before === after ? 'text-ink-3' : 'font-semibold'}>{after}</td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}
