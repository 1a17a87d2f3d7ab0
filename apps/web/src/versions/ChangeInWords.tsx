import type { GuestRow, ObjectVersion } from '@steward/contracts'
import { useGuests } from '../cluster/index.ts'
import { describeConfigChange, otherKeys } from '../guest-config/index.ts'
import { loadPageStrings, useT } from '../messages/index.ts'
import { UntrustedText, WithLazyStrings } from '../ui/index.ts'
import { ChangedLines } from './ChangedLines.tsx'

type Props = { version: ObjectVersion; limit: number }

/** A guest's settings with the labels of their forms. Settings without a form keep PVE's keys. */
export function ChangeInWords({ version, limit }: Props) {
  const guest = useGuests().rows.find(({ id }) => version.kind === 'guest' && id === version.subject)
  if (!guest) return <ChangedLines changes={version.changes} limit={limit} />
  return (
    <WithLazyStrings load={loadPageStrings} fallback={null}>
      <GuestChange version={version} limit={limit} guest={guest} />
    </WithLazyStrings>
  )
}

function GuestChange({ version: { changes, settings }, limit, guest }: Props & { guest: GuestRow }) {
  const t = useT()
  const config = { ...settings, ...Object.fromEntries(changes.map(({ key, from, to }) => [key, to ?? from ?? ''])) }
  const raw = new Set(otherKeys({ t, guest, config }).map(({ key }) => key))
  const labelled = changes.filter(({ key }) => !raw.has(key))
  return (
    <div className="text-sm wrap-anywhere">
      {labelled.length > 0 && (
        <UntrustedText text={describeConfigChange(labelled, { t, guest, config: settings })} max={300} />
      )}
      {labelled.length < changes.length && (
        <ChangedLines changes={changes.filter(({ key }) => raw.has(key))} limit={limit} />
      )}
    </div>
  )
}
