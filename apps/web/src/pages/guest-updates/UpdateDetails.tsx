import type { GuestPackageRow, GuestUpdateDetails } from '@steward/contracts'
import { useLayoutEffect, useRef } from 'react'
import { type T, useT } from '../../messages/index.ts'
import { type Column, DataTable, Disclosure, Section, Tag, UntrustedText } from '../../ui/index.ts'
import { useGuestUpdateDetails } from './use-guest-updates.ts'

const packageColumns = (t: T): Column<GuestPackageRow>[] => [
  {
    id: 'name',
    head: t('guestUpdates:package'),
    cell: ({ name, isSecurity }) => (
      <>
        <UntrustedText text={name} max={80} /> {isSecurity && <Tag text={t('updates:security')} />}
      </>
    ),
  },
  {
    id: 'version',
    head: t('guestUpdates:version'),
    onPhone: 'below',
    cell: ({ from, to }) => <UntrustedText text={from === null ? to : `${from} → ${to}`} max={120} mono />,
  },
]

export function PackageTable({ packages }: { packages: readonly GuestPackageRow[] }) {
  const t = useT()
  return (
    <DataTable
      label={t('updates:packages')}
      rows={packages.toSorted((a, b) => Number(b.isSecurity) - Number(a.isSecurity))}
      keyOf={({ name, to }) => `${name} ${to}`}
      dense
      columns={packageColumns(t)}
    />
  )
}

/** How near the end the user must be for new lines to scroll into view, in pixels. */
const followWithin = 60

export function InstallLog({ log, label }: { log: string; label: string }) {
  const box = useRef<HTMLDivElement>(null)
  const follows = useRef(true)
  useLayoutEffect(() => {
    if (box.current && follows.current && log !== '') box.current.scrollTop = box.current.scrollHeight
  }, [log])
  return (
    <div
      ref={box}
      role="group"
      aria-label={label}
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a box that scrolls must be reachable by keyboard
      tabIndex={0}
      className="max-h-80 overflow-auto rounded-md bg-sunk px-4 py-3 text-xs leading-normal"
      onScroll={({ currentTarget: { scrollHeight, scrollTop, clientHeight } }) => {
        follows.current = scrollHeight - scrollTop - clientHeight < followWithin
      }}
    >
      {log.split('\n').map((line, index) => (
        // oxlint-disable-next-line react/no-array-index-key -- lines of a log have no identity but their place
        <div key={index}>
          <UntrustedText text={line} max={400} mono />
        </div>
      ))}
    </div>
  )
}

/** The log and the packages of one update. */
export function UpdateDetails({ update: { packages, log, error } }: { update: GuestUpdateDetails['history'][number] }) {
  const t = useT()
  return (
    <div className="grid grid-cols-1 gap-3">
      {error && (
        <p className="text-sm wrap-anywhere">
          {t('guestUpdates:serviceError')} <UntrustedText text={error} max={300} mono />
        </p>
      )}
      {log === null && <p className="text-sm text-ink-2">{t('guestUpdates:logForbidden')}</p>}
      {log && <InstallLog log={log} label={t('guestUpdates:log')} />}
      <Disclosure summary={t('updates:count', { count: packages.length })}>
        <PackageTable packages={packages} />
      </Disclosure>
    </div>
  )
}

/** On the page of an update's run, live while it installs. */
export function UpdateOfRun({ vmid, run }: { vmid: string; run: number }) {
  const t = useT()
  const update = useGuestUpdateDetails(vmid).data?.history.find((report) => report.run === run)
  if (!update || update.packages.length === 0) return null
  return (
    <Section label={t('guestUpdates:logAndPackages')}>
      <UpdateDetails update={update} />
    </Section>
  )
}
