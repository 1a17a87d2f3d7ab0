import type { GuestRow } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { pveQuery } from '../../../api/index.ts'
import { guestAuditPermission, PveQueryBoundary, useClusterId } from '../../../cluster/index.ts'
import { useT } from '../../../messages/index.ts'
import { CodeBlock, Disclosure } from '../../../ui/index.ts'
import { guestPathParams } from './use-guest.ts'

/** The files that PVE generates from a VM's cloud-init settings. */
export function CloudInitData({ guest }: { guest: GuestRow }) {
  const t = useT()
  return (
    <div className="grid grid-cols-1 gap-3 border-t border-line py-3">
      <p className="max-w-[80ch] text-sm text-ink-3">{t('guest:ciWhen')}</p>
      <Disclosure summary={t('guest:ciGenerated')}>
        {(['user', 'network', 'meta'] as const).map((type) => (
          <Generated key={type} guest={guest} type={type} />
        ))}
      </Disclosure>
    </div>
  )
}

function Generated({ guest, type }: { guest: GuestRow; type: 'user' | 'network' | 'meta' }) {
  const t = useT()
  const cluster = useClusterId()
  const query = useQuery(pveQuery(cluster, 'cloudInitDump', guestPathParams(guest), { type }))
  return (
    <PveQueryBoundary query={query} right={guestAuditPermission(guest.id)}>
      {(text) => (
        <div className="grid gap-1.5">
          <h3 className="text-sm text-ink-2">{t(`guest:ciDump-${type}`)}</h3>
          <CodeBlock label={t(`guest:ciDump-${type}`)} text={text} />
        </div>
      )}
    </PveQueryBoundary>
  )
}
