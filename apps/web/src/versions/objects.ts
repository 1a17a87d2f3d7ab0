import { isGuestVersionKind, isResourceKind, type VersionKind } from '@steward/contracts'
import { guestName, resourceLabel, useClusterId, useGuests } from '../cluster/index.ts'
import { useT } from '../messages/index.ts'
import { paths } from '../routes/index.ts'
import { sanitizeInlineName } from '../ui/index.ts'

type Named = { kind: VersionKind; subject: string }

/** The name of an object with its kind, such as "Storage nas", and the address of its versions. */
export function useVersionedObjectLabels() {
  const t = useT()
  const cluster = useClusterId()
  const guests = useGuests().rows
  return {
    nameOf: ({ kind, subject }: Named): string => {
      if (isResourceKind(kind)) return `${resourceLabel(t, kind)} ${sanitizeInlineName(subject, 63)}`
      const guest = isGuestVersionKind(kind) ? guests.find(({ id }) => id === subject) : undefined
      const name = sanitizeInlineName(guest ? guestName(guest) : subject, 63)
      return guest && kind === 'guest' ? name : t(`versions:kind-${kind}`, { name })
    },
    pageOf: ({ kind, subject }: Named) =>
      kind === 'network' || kind === 'packages'
        ? paths.versions(cluster, 'node', subject, kind)
        : paths.versions(cluster, kind, subject),
  }
}
