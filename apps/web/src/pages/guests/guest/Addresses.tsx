import type { GuestRow } from '@steward/contracts'
import type { AgentInterfaces, GuestInterface } from '@steward/pve-format'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { pveQuery, toApiError, useNow } from '../../../api/index.ts'
import { PveQueryBoundary, useClusterId } from '../../../cluster/index.ts'
import { formatAge, formatClock } from '../../../format/index.ts'
import { type T, useLocale, useT } from '../../../messages/index.ts'
import { Button, CopyButton, sanitizeInlineName, KeyValues, UntrustedText, UnknownValue } from '../../../ui/index.ts'
import { parseReportedInterfaces, agentRefusalOf, type ReportedInterface } from './agent.ts'
import { guestPathParams } from './use-guest.ts'

/** All known addresses with their age. On request the guest is asked now, which also shows why it reports none. */
export function Addresses({ guest }: { guest: GuestRow }) {
  const t = useT()
  const [isRequested, setIsRequested] = useState(false)
  return (
    <div className="grid grid-cols-1 content-start gap-x-4 gap-y-1 border-t border-line py-2 sm:grid-cols-[8.125rem_minmax(0,1fr)] sm:*:not-first:col-start-2">
      <h3 className="text-sm text-ink-3 sm:pt-1">{t('guest:addresses')}</h3>
      {isRequested ? (
        <Answer guest={guest} />
      ) : (
        <>
          {guest.addresses.length > 0 && <Known guest={guest} />}
          <div>
            <Button size="small" icon="restart" onClick={() => setIsRequested(true)} off={whyNot(guest, t)}>
              {t('guest:askNow')}
            </Button>
          </div>
        </>
      )}
    </div>
  )
}

function Known({ guest }: { guest: GuestRow }) {
  const t = useT()
  const { locale } = useLocale()
  const now = useNow()
  return (
    <ul className="grid gap-1 text-sm touch:gap-4.5 touch:pb-3.5">
      {guest.addresses.map(({ text, toldAt }) => (
        <li key={text} className="flex flex-wrap items-center gap-x-1.5 tabular-nums wrap-anywhere">
          {text}
          <CopyButton text={text} short />
          <span className="text-xs text-ink-3">
            {toldAt === null
              ? t('addresses:configured')
              : t('addresses:reported', { age: formatAge(now - toldAt, locale) })}
          </span>
        </li>
      ))}
    </ul>
  )
}

/** Why a guest cannot report its addresses. Only a running guest can; a paused or crashed one does not respond. */
function whyNot({ state }: GuestRow, t: T): string | null {
  // A guest without statistics may well answer.
  if (state === 'running' || state === 'unknown') return null
  return t(state === 'stopped' || state === 'suspended' ? 'guest:agentNo-guestOff' : 'guest:agentNo-standing')
}

function Answer({ guest }: { guest: GuestRow }) {
  const t = useT()
  const cluster = useClusterId()
  const { node, vmid, kind } = guestPathParams(guest)
  const once = { retry: false, staleTime: 60_000 } as const
  const agent = useQuery({
    ...pveQuery(cluster, 'guestAgentNetwork', { node, vmid }),
    ...once,
    enabled: kind === 'qemu',
  })
  const container = useQuery({
    ...pveQuery(cluster, 'containerInterfaces', { node, vmid }),
    ...once,
    enabled: kind === 'lxc',
  })
  const query = kind === 'qemu' ? agent : container
  const refusal = query.error ? agentRefusalOf(toApiError(query.error)) : null
  const again = (
    <Button size="small" icon="restart" busy={query.isFetching} onClick={() => void query.refetch()}>
      {t('again')}
    </Button>
  )
  if (refusal)
    return (
      <>
        <UnknownValue why={t(`guest:agentNo-${refusal}`)} />
        <div className="flex flex-wrap items-center gap-2">{again}</div>
      </>
    )
  const path = `/vms/${guest.id}`
  const right =
    kind === 'qemu'
      ? { privilege: 'VM.GuestAgent.Audit', path, role: 'PVEVMUser' }
      : { privilege: 'VM.Audit', path, role: 'PVEAuditor' }
  const show = (data: AgentInterfaces | readonly GuestInterface[]) => {
    const reported = parseReportedInterfaces(data)
    if (reported === 'blocked') return <UnknownValue why={t('guest:agentNo-blocked')} />
    return <InterfaceList reported={reported} />
  }
  return (
    <>
      {kind === 'qemu' ? (
        <PveQueryBoundary query={agent} right={right}>
          {show}
        </PveQueryBoundary>
      ) : (
        <PveQueryBoundary query={container} right={right}>
          {show}
        </PveQueryBoundary>
      )}
      {query.data && (
        <div className="flex flex-wrap items-center gap-2">
          {again}
          <time className="text-xs text-ink-3">{formatClock(query.data.readAt, true)}</time>
        </div>
      )}
    </>
  )
}

function InterfaceList({ reported }: { reported: readonly ReportedInterface[] }) {
  const t = useT()
  const found = reported.filter(({ addresses }) => addresses.length > 0)
  if (found.length === 0) return <p className="text-sm text-ink-2">{t('guest:askedNone')}</p>
  return (
    <KeyValues
      rows={found.map(({ name, mac, addresses }) => ({
        label: sanitizeInlineName(name, 40),
        value: addresses.map((address) => (
          <span key={address} className="flex flex-wrap items-center gap-x-2">
            <UntrustedText text={address} max={64} mono />
            <CopyButton text={address.replace(/\/\d+$/, '')} short />
          </span>
        )),
        raw: sanitizeInlineName(mac ?? '', 40),
      }))}
    />
  )
}
