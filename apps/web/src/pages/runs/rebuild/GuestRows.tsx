import type { RebuildGuest } from '@steward/contracts'
import type { ReactNode } from 'react'
import { useT } from '../../../messages/index.ts'
import { translateRunMessage } from '../../../runs/index.ts'
import { StatusLabel, UntrustedText } from '../../../ui/index.ts'

type Cells = { name?: ReactNode; data: ReactNode; state: ReactNode; action?: ReactNode }
type Props = { guests: readonly RebuildGuest[]; stateLabel: string; cellsOf: (guest: RebuildGuest) => Cells }

const headClass = 'py-2 pe-3 text-start text-xs font-normal text-ink-3'
const cellClass = 'min-w-0 align-top wrap-anywhere md:py-3 md:pe-3'

/** Each guest with the age of its data, in a plan and in a result. */
export function GuestRows({ guests, stateLabel, cellsOf }: Props) {
  const t = useT()
  if (guests.length === 0) return <p className="py-2 text-sm text-ink-2">{t('rebuild:noGuests')}</p>
  return (
    <table aria-label={t('shell:guests')} className="w-full text-sm max-md:block">
      <thead className="border-b border-line-2 max-md:sr-only">
        <tr>
          <th className={`${headClass} w-1/5`}>{t('run:columnGuest')}</th>
          <th className={`${headClass} w-2/5`}>{t('rebuild:columnData')}</th>
          <th className={headClass}>{stateLabel}</th>
          <th>
            <span className="sr-only">{t('run:columnActions')}</span>
          </th>
        </tr>
      </thead>
      <tbody className="max-md:block">
        {guests.map((guest) => (
          <Row key={guest.formerVmid} guest={guest} {...cellsOf(guest)} />
        ))}
      </tbody>
    </table>
  )
}

function Row({ guest, name, data, state, action }: Cells & { guest: RebuildGuest }) {
  const t = useT()
  const [notes = [], obstacles = []] = [guest.notes, guest.obstacles].map((list) => [
    ...new Set(list.map((says) => translateRunMessage(t, says))),
  ])
  return (
    <tr className="border-b border-line last:border-b-0 max-md:grid max-md:grid-cols-[minmax(0,1fr)_auto] max-md:items-center max-md:gap-x-2 max-md:gap-y-1 max-md:py-2.5">
      <th scope="row" className={`${cellClass} text-start font-medium`}>
        {name ?? <UntrustedText text={guest.name} max={63} />}{' '}
        <span className="ms-1 text-xs font-normal whitespace-nowrap text-ink-3">{guest.vmid}</span>
      </th>
      <td className={`${cellClass} max-md:order-1 max-md:col-span-full`}>
        {guest.way === 'lost' ? (
          <StatusLabel mark="critical" tone="critical" wrap>
            {data}
          </StatusLabel>
        ) : (
          data
        )}
        {notes.map((text) => (
          <p key={text} className="pt-0.5 text-xs text-ink-3">
            {text}
          </p>
        ))}
      </td>
      <td className={`${cellClass} max-md:order-1 max-md:col-span-full`}>
        {state}
        {obstacles.map((text) => (
          <p key={text} className="pt-0.5">
            <StatusLabel mark="warn" tone="warn" wrap>
              {text}
            </StatusLabel>
          </p>
        ))}
      </td>
      <td className="align-top whitespace-nowrap md:py-2.5">
        <div className="flex justify-end">{action}</div>
      </td>
    </tr>
  )
}
