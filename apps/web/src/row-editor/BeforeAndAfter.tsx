import { useT } from '../messages/index.ts'
import { cx } from '../ui/index.ts'

/** The middle column of an open row. A narrow screen only shows what changes. */
export function BeforeAndAfter({ changes }: { changes: readonly { label: string; before: string; after: string }[] }) {
  const t = useT()
  return (
    <table className="w-full table-fixed wrap-anywhere [&_:is(th,td)]:py-1.5 [&_:is(th,td)]:pe-2 [&_th]:text-start [&_th]:font-normal">
      <thead className="text-xs text-ink-3">
        <tr>
          {(['setting', 'before', 'after'] as const).map((key) => (
            <th key={key} scope="col">
              {t(`resources:${key}`)}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {changes.map(({ label, before, after }) => (
          <tr key={label} className={cx('border-t border-line', before === after && 'max-lg:hidden')}>
            <th scope="row">{label}</th>
            <td className="text-ink-3">{before}</td>
            <td className={before === after ? 'text-ink-3' : 'font-semibold'}>{after}</td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}
