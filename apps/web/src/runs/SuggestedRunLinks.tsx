import { uncheckedRequest } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { apiQuery } from '../api/index.ts'
import { useClusterId } from '../cluster/index.ts'
import { useT } from '../messages/index.ts'
import { paths } from '../routes/index.ts'
import { ButtonLink, Icon } from '../ui/index.ts'
import { toPlanSearch } from './run-request.ts'
import { translateRunMessage } from './run-strings.ts'

type Props = {
  guide: string
  about: { node: string; service: string }
}

/** Links to the runs that the server offers for a guide. Renders nothing if there are none. */
export function SuggestedRunLinks({ guide, about }: Props) {
  const t = useT()
  const cluster = useClusterId()
  const { data = [] } = useQuery({
    ...apiQuery('listOffers', { params: { cluster }, query: { guide, ...about } }),
    staleTime: Infinity,
  })
  if (data.length === 0) return null
  return (
    <div className="flex flex-wrap items-center gap-2">
      {data.map((offer) => (
        <ButtonLink key={JSON.stringify(offer)} wrap {...paths.planRun(cluster, toPlanSearch(uncheckedRequest(offer)))}>
          {translateRunMessage(t, offer.title)}
          <Icon name="arrow" size={14} />
        </ButtonLink>
      ))}
    </div>
  )
}
