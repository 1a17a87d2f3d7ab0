import type { GuestAccess } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { GuestRowActions } from '../../../actions/index.ts'
import { GuestStateText, useClusterId } from '../../../cluster/index.ts'
import { useT } from '../../../messages/index.ts'
import { paths } from '../../../routes/index.ts'
import { CopyButton, sanitizeInlineName, StatusLabel, UntrustedText } from '../../../ui/index.ts'
import { factsOf } from './guest-facts.ts'
import { GuestTable } from './GuestTable.tsx'
import { sshLineOf, type ResultGuest } from './result-guests.ts'
import { useBackupJobs } from './use-backup-jobs.ts'

const cellClass = 'min-w-0 wrap-anywhere md:py-2 md:pe-3'

/** The guests that a run has created or changed, each with its way in. */
export function ResultGuestTable({ guests }: { guests: readonly ResultGuest[] }) {
  const t = useT()
  const isSingle = guests.length === 1
  const jobs = useBackupJobs(isSingle ? guests : [])
  if (guests.length === 0) return null
  const hasSignIn = guests.some(({ access }) => access && sshLineOf(access) !== null)
  return (
    <GuestTable
      className="mb-6"
      hidesHead={isSingle}
      columns={[
        { label: t('run:columnGuest') },
        { label: t('run:columnNode') },
        { label: t('run:columnAddress') },
        { label: t(hasSignIn ? 'run:signIn' : 'run:columnState'), className: 'w-2/5' },
      ]}
    >
      {guests.map((guest) => (
        <Row key={guest.vmid} facts={isSingle ? factsOf(guest, jobs ?? [], t) : null} guest={guest} />
      ))}
    </GuestTable>
  )
}

/** `facts`: a single guest is one line without column heads, so its words must stand alone. */
function Row({ guest, facts }: { guest: ResultGuest; facts: string | null }) {
  const t = useT()
  const cluster = useClusterId()
  const { vmid, name, row, access } = guest
  const label = <UntrustedText text={row?.name ?? name} max={63} />
  const node = access?.node ?? row?.node
  const address = access ? access.address : guest.state === 'changed' ? row?.address?.text : null
  return (
    <tr className="border-b border-line last:border-b-0 max-md:grid max-md:grid-cols-[minmax(0,1fr)_auto] max-md:items-center max-md:gap-2 max-md:py-3 md:h-14">
      <th scope="row" className={`${cellClass} text-start text-lg font-medium`}>
        {row ? <Link {...paths.guest(cluster, row.id)}>{label}</Link> : label}{' '}
        <span className="ms-1 text-xs font-normal whitespace-nowrap text-ink-3">
          {vmid}
          {node && <span className="md:hidden"> · {sanitizeInlineName(node, 20)}</span>}
        </span>
      </th>
      <td className={`${cellClass} max-md:hidden`}>{facts ?? <UntrustedText text={node ?? '–'} max={63} />}</td>
      <td className={`${cellClass} tabular-nums max-md:hidden`}>{address ?? (facts === null && '–')}</td>
      <td className={`${cellClass} max-md:order-1 max-md:col-span-full`}>
        <WayIn guest={guest} />
        {access && <WhyNoWayIn access={access} />}
      </td>
      <td>
        <span className="flex items-center justify-end gap-4 whitespace-nowrap">
          {row?.webPage && row.state === 'running' && (
            <a href={row.webPage} target="_blank" rel="noreferrer noopener" className="link-action tap">
              {t('run:webPage')}
            </a>
          )}
          {row && (access ?? row).state === 'running' && (
            <Link {...paths.console(cluster, row.id)} className="link-action tap">
              {t('actions:console')}
            </Link>
          )}
          {row && <GuestRowActions guest={{ ...row, name: row.name ?? name }} menuOnly />}
        </span>
      </td>
    </tr>
  )
}

function WhyNoWayIn({ access: { isBooting, installer, whyNoAddress, refusesSsh, signIn } }: { access: GuestAccess }) {
  const t = useT()
  const reason = whyNoAddress ?? (refusesSsh && signIn === 'key' ? 'ssh-closed' : null)
  if (reason === null || isBooting || installer !== null) return null
  return <p className="text-xs text-ink-2">{t(`run:why-${reason}`)}</p>
}

const marks = { pending: 'busy', incomplete: 'warn', 'not-created': 'warn', removed: 'off' } as const

function WayIn({ guest: { state, row, access } }: { guest: ResultGuest }) {
  const t = useT()
  if (state !== 'created' && state !== 'changed')
    return (
      <StatusLabel mark={marks[state]} tone={marks[state] === 'warn' ? 'warn' : 'plain'} wrap>
        {t(state === 'pending' && row?.state === 'running' ? 'run:guest-booting' : `run:guest-${state}`)}
      </StatusLabel>
    )
  const line = access ? sshLineOf(access) : null
  if (access && line !== null)
    return (
      <>
        <span className="flex items-center justify-between gap-3 rounded-md bg-sunk py-1.5 ps-3 pe-1.5 md:max-w-90">
          <code className="font-mono text-xs">{line}</code>
          <CopyButton text={line} short />
        </span>
        {!access.answersSsh && (
          <span className="text-xs text-ink-3">{t(access.isBooting ? 'run:sshWaiting' : 'run:sshSilent')}</span>
        )}
      </>
    )
  if (access?.isBooting) return <StatusLabel mark="busy">{t('run:guest-booting')}</StatusLabel>
  if (access?.state === 'template') return t('run:guest-template')
  if (row && (!access || access.state === row.state || access.state === 'paused')) return <GuestStateText guest={row} />
  return (
    <StatusLabel mark={access === null ? 'unknown' : 'busy'}>
      {t(access === null ? 'run:guest-unchecked' : 'run:guest-checking')}
    </StatusLabel>
  )
}
