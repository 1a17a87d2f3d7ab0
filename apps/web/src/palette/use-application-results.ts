import type { GuestRow } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { linkHostOf } from '../addresses/index.ts'
import { applicationsQuery, useClusterId } from '../cluster/index.ts'
import { type T, useT } from '../messages/index.ts'
import { paths } from '../routes/index.ts'
import { toPlanSearch } from '../runs/index.ts'
import { sanitizeInlineName } from '../ui/index.ts'
import type { SearchResult } from './result.ts'

/** The applications in guests, with their web pages and waiting updates. `other` translates into the other language. */
export function useApplicationResults(enabled: boolean, guests: readonly GuestRow[], other: T): SearchResult[] {
  const t = useT()
  const cluster = useClusterId()
  const { data } = useQuery({ ...applicationsQuery(cluster), enabled, retry: false })
  const guestNames = new Map(guests.map(({ vmid, id, name }) => [vmid, name ?? id]))
  const configurable = new Set(data?.guests.flatMap(({ vmid, mayConfigure }) => (mayConfigure ? vmid : [])))
  return (data?.applications ?? []).flatMap(({ vmid, name, kind, webPage, update }) => {
    const guest = guestNames.get(vmid)
    // An OCI container is found as a guest.
    if (guest === undefined || kind === 'oci') return []
    const key = `application ${vmid} ${kind} ${name}`
    const plain = sanitizeInlineName(name, 63)
    const about = t('applications:inGuest', { guest: sanitizeInlineName(guest, 63) })
    const results: SearchResult[] = [
      {
        key,
        kind: 'guest',
        name,
        also: [t('applications:one'), other('applications:one')],
        icon: 'grid',
        about,
        note: t('applications:one'),
        target: { link: paths.guest(cluster, String(vmid)) },
      },
    ]
    if (webPage !== null)
      results.push({
        key: `${key} page`,
        kind: 'guest',
        name: t('palette:openWeb', { host: linkHostOf(webPage) }),
        also: [name, other('palette:openWeb', { host: '' })],
        icon: 'web',
        note: t('palette:webOf', { name: plain }),
        target: { url: webPage },
      })
    if (update === 'available' && configurable.has(vmid))
      results.push({
        key: `${key} update`,
        kind: 'action',
        name: t('applications:updateName', { name: plain }),
        also: [other('applications:update')],
        icon: 'download',
        about,
        note: t('palette:opensPlan'),
        target: {
          link: paths.planRun(cluster, toPlanSearch({ runbook: 'application-update', input: { vmid, name } })),
        },
      })
    return results
  })
}
