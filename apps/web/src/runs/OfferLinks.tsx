import { uncheckedRequest } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { q } from '../api/index.ts'
import { useClusterId } from '../cluster/index.ts'
import { useT } from '../messages/index.ts'
import { paths } from '../routes/index.ts'
import { ButtonLink, Icon } from '../ui/index.ts'
import { toSearch } from './run-request.ts'
import { sayRun } from './say-run.ts'

type Props = {
  fixes: readonly [guide: string, rule?: string]
  about: { vmid: string } | { node: string; service: string }
  snapshot?: string
}

/** Links to the runs that the server offers for a guide. Renders nothing if there are none. */
export function OfferLinks({ fixes: [guide, rule], about, snapshot }: Props) {
  const t = useT()
  const cluster = useClusterId()
  const asked = {
    guide,
    ...about,
    ...(rule !== undefined && { rule }),
    ...(snapshot !== undefined && { snapshot }),
  }
  const { data = [] } = useQuery({ ...q('listOffers', { params: { cluster }, query: asked }), staleTime: Infinity })
  if (data.length === 0) return null
  return (
    <div className="flex flex-wrap items-center gap-2">
      {data.map((offer) => (
        <ButtonLink key={JSON.stringify(offer)} wrap {...paths.planRun(cluster, toSearch(uncheckedRequest(offer)))}>
          {sayRun(t, offer.title)}
          <Icon name="arrow" size={14} />
        </ButtonLink>
      ))}
    </div>
  )
}
