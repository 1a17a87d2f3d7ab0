import type { RebuildGuest } from '@steward/contracts'
import type { ReactNode } from 'react'
import { useT } from '../../../messages/index.ts'
import { translateRunMessage } from '../../../runs/index.ts'
import { StatusLabel, UntrustedText } from '../../../ui/index.ts'
import { GuestTable } from '../result/GuestTable.tsx'

type Cells = { name?: ReactNode; data: ReactNode; state: ReactNode; action?: ReactNode }
type Props = { guests: readonly RebuildGuest[]; stateLabel: string; cellsOf: (guest: RebuildGuest) => Cells }

const cellClass = 'min-w-0 align-top wrap-anywhere md:py-3 md:pe-3'

/** Each guest with the age of its data, in a plan and in a result. */
export function GuestRows({ guests, stateLabel, cellsOf }: Props) {
  const t = useT()
  if (guests.length === 0) return <p className="py-2 text-sm text-ink-2">{t('rebuild:noGuests')}</p>
  return (
    <GuestTable
      columns={[
        { label: t('run:columnGuest'), className: 'w-1/5' },
        { label: t('rebuild:columnData'), className: 'w-2/5' },
        { label: stateLabel },
      ]}
    >
      {guests.map((guest) => (
        <Row key={guest.formerVmid} guest={guest} {...cellsOf(guest)} />
      ))}
    </GuestTable>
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
