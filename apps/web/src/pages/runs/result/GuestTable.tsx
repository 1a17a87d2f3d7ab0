import type { ReactNode } from 'react'
import { useT } from '../../../messages/index.ts'

type Props = {
  columns: readonly { label: string; className?: string }[]
  className?: string
  hidesHead?: boolean
  children: ReactNode
}

/** The frame for a run's guests, with a last column for actions. On a phone, its rows are blocks. */
export function GuestTable({ columns, className = '', hidesHead = false, children }: Props) {
  const t = useT()
  return (
    <table aria-label={t('shell:guests')} className={`w-full text-sm max-md:block ${className}`}>
      <thead className={hidesHead ? 'sr-only' : 'border-b border-line-2 max-md:sr-only'}>
        <tr>
          {columns.map((column) => (
            <th
              key={column.label}
              className={`py-2 pe-3 text-start text-xs font-normal text-ink-3 ${column.className ?? ''}`}
            >
              {column.label}
            </th>
          ))}
          <th>
            <span className="sr-only">{t('run:columnActions')}</span>
          </th>
        </tr>
      </thead>
      <tbody className="max-md:block">{children}</tbody>
    </table>
  )
}
