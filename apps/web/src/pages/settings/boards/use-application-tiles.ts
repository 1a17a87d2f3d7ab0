import type { BoardTile } from '@steward/contracts'
import { useQueries } from '@tanstack/react-query'
import { applicationsQuery } from '../../../cluster/index.ts'
import { useT } from '../../../messages/index.ts'
import { newIdempotencyKey } from '../../../runs/index.ts'
import { cleanText, type MenuItem } from '../../../ui/index.ts'
import { applicationTileFor } from './suggest.ts'
import { useUrlTest } from './UrlTest.tsx'
import type { TileSubjectChoice } from './use-subjects.ts'

/** A menu item for each application of these guests. Choosing one tests its web page, and then adds its tile. */
export function useApplicationTiles(guests: readonly TileSubjectChoice[], onAdd: (tile: BoardTile) => void) {
  const t = useT()
  const clusters = [...new Set(guests.map(({ cluster }) => cluster))]
  const lists = useQueries({
    queries: clusters.map((cluster) => applicationsQuery(cluster)),
  })
  const test = useUrlTest<{ url: string; cluster: string; vmid: number; name: string }>((page, application) =>
    onAdd(applicationTileFor(application, page, newIdempotencyKey())),
  )
  const items = clusters.flatMap((cluster, at) =>
    (lists[at]?.data?.applications ?? []).flatMap(({ vmid, name, kind, webPage, proposedPages }): MenuItem[] => {
      const guest = guests.find((choice) => choice.cluster === cluster && choice.id === String(vmid))
      const url = webPage ?? proposedPages[0]
      if (!guest || kind === 'oci') return []
      return [
        {
          label: t('applications:nameInGuest', { name: cleanText(name, 40).plain, guest: guest.name }),
          hint: url && cleanText(url, 60).plain,
          // Its guest may run while the application does not, so only the page can tell that it works.
          off:
            url === undefined ? t(kind === 'compose' ? 'applications:noTile' : 'applications:noTileOfContainer') : null,
          onChoose: () => url !== undefined && test.start({ url, cluster, vmid, name }),
        },
      ]
    }),
  )
  return { items, outcome: test.outcome }
}
